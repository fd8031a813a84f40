import { cpSync, globSync } from "node:fs";
import { mkdtemp, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { entriesBelow } from "../../../server/core/util/files.ts";
import { type Outcome, run } from "../../../spec/protocol/test/run.ts";
import { MIGRATION_FILES } from "../lists.ts";
import { GENERATED_FOLDERS } from "../output.ts";

/** Folder of the repository. */
export const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

const COPIED = [
  "package.json",
  "tsconfig.json",
  "spec",
  "scripts",
  "clients",
  "packages",
  "generated",
  "docs/reference",
  "server/core/config/variable-definitions.ts",
  "server/features/migrations.ts",
  ...globSync(MIGRATION_FILES, { cwd: ROOT }),
];

/** A temporary copy of the generator's input and output, which a test can change. */
export class RepositoryCopy implements AsyncDisposable {
  readonly root: string;

  private constructor(root: string) {
    this.root = root;
  }

  /** @param others further files and folders to copy */
  static async make(...others: string[]): Promise<RepositoryCopy> {
    const copy = new RepositoryCopy(await mkdtemp(join(tmpdir(), "generate-")));
    for (const path of [...COPIED, ...others]) cpSync(join(ROOT, path), copy.path(path), { recursive: true, filter: isNeeded });
    await symlink(join(ROOT, "node_modules"), copy.path("node_modules"));
    return copy;
  }

  path(path: string): string {
    return join(this.root, path);
  }

  /** Runs the generator. */
  generate(...options: string[]): Promise<Outcome> {
    return this.run("scripts/generate/main.ts", ...options);
  }

  /** Type-checks the copy. A second call checks only what has changed. Several threads would repeat each other's work. */
  types(): Promise<Outcome> {
    return this.run("node_modules/typescript/bin/tsc", "--noEmit", "--incremental", "--singleThreaded");
  }

  run(script: string, ...options: string[]): Promise<Outcome> {
    return run(process.execPath, [script, ...options], this.root);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.root, { recursive: true, force: true });
  }
}

/** Lists all generated files in the repository or a copy. */
export async function generatedFiles(root: string): Promise<string[]> {
  const found = await Promise.all(
    GENERATED_FOLDERS.map(async (folder) => {
      const entries = await entriesBelow(join(root, folder));
      return entries
        .filter((entry) => entry.isFile() && !entry.parentPath.endsWith("__pycache__"))
        .map((entry) => relative(root, join(entry.parentPath, entry.name)));
    }),
  );
  // In Go, a folder is a package, so these are beside the hand-written files.
  return [...found.flat(), ...globSync("clients/go/*_generated.go", { cwd: root })].sort();
}

function isNeeded(source: string): boolean {
  const path = relative(ROOT, source);
  return !/\.test\.ts$|(^|\/)(node_modules|\.venv|java\/target|(server|scripts|conformance)\/dist|compatibility\/released)$/.test(path);
}
