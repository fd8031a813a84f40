import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readlink, rename, stat, symlink, utimes } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { untilAborted } from "../../../packages/async/timeout.ts";
import type { Program } from "../../agents/agent-programs.ts";
import { SANDBOX_USER } from "../../agents/sandbox/mounts/system-files.ts";
import { startBySpawner } from "../../agents/sandbox/runner/spawner.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { syncDisk } from "../../core/util/durable-files.ts";
import { namesIn, nullIfAbsent, readIfExists, syncPath } from "../../core/util/files.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { ON_DISK, type SmallFiles } from "../../core/util/small-files.ts";
import { isOlder } from "../../core/util/versions.ts";

/** Time after its last start for which a replaced version is kept, in ms. Agents may still run it, also on other gateways. */
const UNUSED_MS = 7 * 86_400_000;
/** Age at which a temporary folder belongs to a gateway that was killed, in ms. */
const ABANDONED_MS = 3_600_000;
const COMPILE_CACHE = "compile-cache";
const TEMPORARY = "temporary-";
/** File of Alpine Linux, the usual system with musl. Others can have musl's loader beside glibc. */
const MUSL_MARKER = "/etc/alpine-release";

/** Returns the name of the build for a machine. The baseline needs no AVX2, so it runs on every gateway of a cluster. Pure. */
export function buildFor(platform: string, arch: string, isMusl: boolean): string {
  return `${platform}-${arch}${arch === "x64" ? "-baseline" : ""}${platform === "linux" && isMusl ? "-musl" : ""}`;
}

/** Returns the URL of a module with the given code. Pure. */
function moduleUrl(code: string): string {
  return `data:text/javascript,${encodeURIComponent(code)}`;
}

/** The installed versions of a program. A version appears by one rename and its code never changes, so gateways share them without a lock. */
export class ProgramFolder {
  readonly program: Program;
  /** Absolute path of the folder with the versions for this kind of machine. */
  readonly versions: string;
  /** Whether these versions lack the vendor's program, and run the user's. They have their own folder. */
  readonly isAdapterOnly: boolean;
  /** File that exists from a failed start with the user's program until the complete package has been tried. */
  readonly failureFile: string;
  readonly #root: string;
  readonly #choiceFile: string;

  constructor(layout: Layout, program: Program, { isAdapterOnly = false } = {}) {
    this.isAdapterOnly = isAdapterOnly;
    this.program = program;
    this.#root = layout.program(program.id);
    this.#choiceFile = join(this.#root, "choice.json");
    this.versions = join(this.#root, `${process.platform}-${process.arch}${isAdapterOnly ? "-adapter" : ""}`);
    this.failureFile = join(this.#root, "start-failed");
  }

  /** Returns the version that agents should run: the chosen one, until a release of the gateway tests a newer one. */
  async wantedVersion(): Promise<string> {
    return (await this.chosenVersion()) ?? this.program.version;
  }

  /** Returns the version that an operator has chosen; undefined if there is none, or it is outdated. */
  async chosenVersion(): Promise<string | undefined> {
    const { version, tested } = parsedRecord((await readIfExists(this.#choiceFile)) ?? "{}") ?? {};
    const current = this.program.version;
    return typeof version === "string" && (tested === current || isOlder(current, version)) ? version : undefined;
  }

  /** Whether an operator has ever chosen a version. */
  hasChoice(): boolean {
    return existsSync(this.#choiceFile);
  }

  /** Calls must not overlap. */
  choose(version: string, files: SmallFiles = ON_DISK): Promise<void> {
    return files.write(this.#choiceFile, JSON.stringify({ version, tested: this.program.version }));
  }

  has(version: string): boolean {
    return existsSync(this.#commandIn(join(this.versions, version)));
  }

  /** Returns the version that agents start: the wanted one if it is installed, else the last used. Undefined if there is none. */
  async currentVersion(): Promise<string | undefined> {
    const wanted = await this.wantedVersion();
    return this.has(wanted) ? wanted : (await byLastChange(this.versions)).find(({ name }) => this.has(name))?.name;
  }

  /** Records a start of an installed version, and returns the words that run it. */
  async use(version: string, now: number): Promise<string[]> {
    const folder = join(this.versions, version);
    await utimes(folder, new Date(now), new Date(now));
    const { file, nodeOptions } = await this.#programIn(folder);
    // A version manager could select the Node.js of the workspace, which may be too old.
    return nodeOptions === undefined ? [file] : [process.execPath, ...nodeOptions, file];
  }

  /** Fills the compile cache of an installed adapter, which sandboxes can only read. Runs none of the adapter's code. */
  async compile(version: string, signal: AbortSignal): Promise<void> {
    const folder = join(this.versions, version);
    const { file, nodeOptions = [] } = await this.#programIn(folder);
    if (nodeOptions.length === 0) return;
    // Node.js compiles all imports before it runs the first, and writes the cache when it exits.
    const code = [moduleUrl("process.exit()"), pathToFileURL(file).href].map((url) => `import ${JSON.stringify(url)};`).join("");
    const args = [...nodeOptions, "--input-type=module", "--eval", code];
    const node = await startBySpawner({ command: process.execPath, args, cwd: folder, env: {}, shell: false });
    for (const output of [node.stdout, node.stderr]) output.resume();
    await untilAborted(node.ended, signal).finally(() => node.kill());
    // Node.js ends the name of the cache's subfolder with the user's ID, and sandboxes have their own.
    const cache = join(folder, COMPILE_CACHE);
    for (const name of await readdir(cache)) {
      const ofSandbox = join(cache, name.replace(/-\d+$/, `-${SANDBOX_USER}`));
      if (!existsSync(ofSandbox)) await symlink(name, ofSandbox);
    }
  }

  /** Returns the variable by which an adapter finds the program of its `vendorPackage`; none for other packages. */
  vendorEnvironment(version: string): Record<string, string> {
    const { adapter, vendorPackage, vendorCommand } = this.program;
    if (adapter === undefined || vendorPackage === undefined) return {};
    return { [adapter.variable]: join(this.versions, version, "node_modules/.bin", vendorCommand) };
  }

  /** Adds a version, unless another gateway is faster. @param install fills an empty folder */
  async add(version: string, install: (folder: string) => Promise<void>): Promise<void> {
    await this.inTemporaryFolder(async (folder) => {
      await install(folder);
      if (!existsSync(this.#commandIn(folder))) throw new Error(`The package has no command ${this.program.command} for this machine.`);
      // After a power cut, empty files would count as installed.
      await syncDisk(folder);
      await mkdir(this.versions, { recursive: true });
      const publish = () =>
        rename(folder, join(this.versions, version)).catch((error: unknown) => {
          if (!this.has(version)) throw error;
        });
      // A cleaner of `node_modules` may have left the rest. Removing it in advance could remove what another gateway has just added.
      await publish().catch(() => this.#remove(version).then(publish));
      await syncPath(this.versions);
    });
  }

  /** Calls a function with an empty folder, and removes that afterwards. */
  async inTemporaryFolder<Result>(use: (folder: string) => Promise<Result>): Promise<Result> {
    const folder = join(this.#root, TEMPORARY + randomUUID());
    await mkdir(folder, { recursive: true });
    return use(folder).finally(() => removeTree(folder));
  }

  /** Removes the versions that are no longer used, and what killed gateways have left. */
  async sweep(now: number): Promise<void> {
    const current = await this.currentVersion();
    for (const { name, changedAt } of await byLastChange(this.versions)) {
      if (name !== current && now - changedAt > UNUSED_MS) await this.#remove(name);
    }
    for (const { name, changedAt } of await byLastChange(this.#root)) {
      if (name.startsWith(TEMPORARY) && now - changedAt > ABANDONED_MS) await removeTree(join(this.#root, name));
    }
  }

  /** Moves a version away first, so that no agent finds half of it. */
  async #remove(version: string): Promise<void> {
    const path = join(this.versions, version);
    if (existsSync(path)) await this.inTemporaryFolder((folder) => rename(path, join(folder, "removed")).catch(nullIfAbsent));
  }

  /** Returns the file of a version's command, and the options of Node.js if that runs it. */
  async #programIn(folder: string): Promise<{ file: string; nodeOptions?: string[] }> {
    const command = this.#commandIn(folder);
    const file = resolve(dirname(command), await readlink(command).catch(() => command));
    if (!/\.[cm]?js$/.test(file)) return { file };
    // The agent's commands would inherit `NODE_COMPILE_CACHE`.
    const enable = `process.getBuiltinModule("module").enableCompileCache(${JSON.stringify(join(folder, COMPILE_CACHE))})`;
    return { file, nodeOptions: this.program.hasManyModules ? [`--import=${moduleUrl(enable)}`] : [] };
  }

  #commandIn(folder: string): string {
    const { file, command } = this.program;
    const built = file?.replace("BUILD", buildFor(process.platform, process.arch, existsSync(MUSL_MARKER)));
    return join(folder, "node_modules", built ?? `.bin/${command}`);
  }
}

/** Lists the entries of a folder, the last changed first. */
async function byLastChange(folder: string): Promise<{ name: string; changedAt: number }[]> {
  const read = async (name: string) => ({ name, changedAt: (await stat(join(folder, name)).catch(nullIfAbsent))?.mtimeMs ?? 0 });
  return (await Promise.all((await namesIn(folder)).map(read))).sort((left, right) => right.changedAt - left.changedAt);
}
