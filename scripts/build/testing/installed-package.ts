import { execFile } from "node:child_process";
import { hash } from "node:crypto";
import { globSync, statSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import Database from "better-sqlite3";
import { expect } from "vitest";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const run = promisify(execFile);
const SOURCES = [
  "*.json",
  "spec/example-loader.ts",
  "{clients,concordance,conformance,generated,packages,scripts/build,server,spec/examples}/**/*.*",
];
/** Folders that are not built. Tests write to some of them, which must not cause another build. */
const NO_SOURCE = /(^|\/)(node_modules|dist|python|documents)$/;
const LOCKS = join(ROOT, "node_modules/.cache");
const MAX_BUILD_MS = 280_000;

export interface PackageManifest {
  readonly name: string;
  readonly bin?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** A project outside of the repository with one of its packages installed. Dependencies are links, so that nothing is downloaded. */
export class InstalledPackage implements AsyncDisposable {
  /** Folder of the project. */
  readonly project: string;
  /** Folder of the package in the project. */
  readonly folder: string;
  readonly manifest: PackageManifest;

  private constructor(project: string, folder: string, manifest: PackageManifest) {
    this.project = project;
    this.folder = folder;
    this.manifest = manifest;
  }

  /**
   * Builds, packs and installs a package. Fails if it lacks the licence or contains code of tests.
   *
   * @param path folder of the package in the repository; empty for the root package
   */
  static async make(path = ""): Promise<InstalledPackage> {
    const source = join(ROOT, path);
    const project = await mkdtemp(join(tmpdir(), "diminuendo-installed-"));
    await pack(path, project);
    const [archive = ""] = await readdir(project);
    const { name } = await manifestOf(source);
    const folder = join(project, "node_modules", name);
    await mkdir(folder, { recursive: true });
    await run("tar", ["-xzf", join(project, archive), "-C", folder, "--strip-components=1"]);
    const files = await readdir(folder, { recursive: true });
    expect(files).toContain("LICENSE");
    expect(files.filter((file) => /\/testing\/|\.test\./.test(file))).toEqual([]);
    const manifest = await manifestOf(folder);
    for (const dependency of Object.keys(manifest.dependencies ?? {})) {
      const link = join(project, "node_modules", dependency);
      await mkdir(dirname(link), { recursive: true });
      await symlink(join(ROOT, "node_modules", dependency), link);
    }
    return new InstalledPackage(project, folder, manifest);
  }

  /** Returns the path of one of the package's commands. */
  command(name: string): string {
    const file = this.manifest.bin?.[name];
    if (file === undefined) throw new Error(`${this.manifest.name} has no command "${name}".`);
    return join(this.folder, file);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.project, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Builds and packs a package. Test runs wait for each other, because a build replaces the files that another one packs. */
async function pack(path: string, destination: string): Promise<void> {
  const cwd = join(ROOT, path);
  await mkdir(LOCKS, { recursive: true });
  // The operating system releases the lock of a database even if the test is killed.
  const lock = new Database(join(LOCKS, `build-${hash("sha1", cwd)}.lock`), { timeout: MAX_BUILD_MS });
  try {
    lock.exec("BEGIN EXCLUSIVE");
    if (path !== "" || !isRootBuilt()) await run("npm", ["run", "--silent", "build"], { cwd });
    await run("npm", ["pack", "--silent", "--ignore-scripts", "--pack-destination", destination], { cwd });
  } finally {
    lock.close();
  }
}

/** Tells whether the file that a build writes last is newer than all sources. */
function isRootBuilt(): boolean {
  const timeOf = (path: string) => statSync(join(ROOT, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const built = timeOf("dist/package.json");
  return globSync(SOURCES, { cwd: ROOT, exclude: (path) => NO_SOURCE.test(path) }).every((path) => timeOf(path) < built);
}

async function manifestOf(folder: string): Promise<PackageManifest> {
  return JSON.parse(await readFile(join(folder, "package.json"), "utf8"));
}
