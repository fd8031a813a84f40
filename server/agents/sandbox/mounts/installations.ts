import { closeSync, existsSync, openSync, readSync } from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { toolchainsOf } from "../../process/toolchains.ts";
import { folderEntries, resolvePath } from "./resolve-path.ts";
import { SYSTEM_FOLDERS } from "./system-files.ts";

/** Entries that only the root of a self-contained installation has: Python's environments, conda, Go and Java. */
const INSTALLATION_MARKERS = ["pyvenv.cfg", "conda-meta", "go.env", "jmods"];
/** Folders beside `bin` that its programs need. Others may hold secrets, like `~/.cargo/credentials.toml`. */
const BESIDE_BIN = ["lib", "lib64", "libexec", "include", "share"];
const PACKAGE_MARKERS = ["package.json", "pyproject.toml"];
/** Names of scripts. */
export const SCRIPT = /\.([cm]?[jt]s|py|rb|sh|jar)$/;
/** Maximum length of a script's first line, as in Linux. */
const SHEBANG_BYTES = 256;

/** Finds the files and folders that programs need in order to run. */
export class Installations {
  readonly #ownFolders: readonly string[];
  readonly #isTooWide: (folder: string) => boolean;

  /**
   * @param ownFolders the gateway's home and working folder, and the folders of that home with sign-ins
   * @param isTooWide whether a folder holds too much else to be shown as a whole
   */
  constructor(ownFolders: readonly string[], isTooWide: (folder: string) => boolean) {
    this.#ownFolders = ownFolders;
    this.#isTooWide = isTooWide;
  }

  /** Returns the paths that the programs in a folder of `PATH` need. */
  async ofSearchFolder(folder: string): Promise<string[]> {
    const real = resolvePath(folder)?.real;
    // The programs of the distribution stay within the system's folders.
    if (real === undefined || /^(\/usr)?\/s?bin$/.test(real)) return [folder];
    const own = [folder, ...(await this.#around(real))];
    if (outermostModulesFolder(real) !== null) return own;
    const links = (await folderEntries(real)).filter((entry) => entry.isSymbolicLink());
    return [own, ...(await Promise.all(links.map(({ name }) => this.ofProgram(join(real, name)))))].flat();
  }

  /** Returns the paths that a program or script needs, with those of its interpreter. */
  async ofProgram(path: string, isInterpreter = false): Promise<string[]> {
    const found = resolvePath(path);
    if (found === null || !found.stats.isFile()) return [];
    if (SYSTEM_FOLDERS.some((folder) => isWithin(folder, found.real)) && !this.#ownFolders.some((folder) => isWithin(folder, found.real))) {
      return [path, ...installationOf(dirname(path))];
    }
    const interpreter = isInterpreter ? null : interpreterOf(found.real);
    return [
      path,
      // The interpreter of a Python environment is a symlink that leads out of it.
      ...installationOf(dirname(path)),
      ...(await this.#around(dirname(found.real))),
      ...(interpreter === null ? [] : await this.ofProgram(interpreter, true)),
    ];
  }

  /** Returns the paths that an argument of a program needs: a script's package, else only the file or folder that it names. */
  async ofArgument(path: string): Promise<string[]> {
    const mode = resolvePath(path)?.stats.mode ?? 0;
    return [path, ...(SCRIPT.test(path) || (mode & 0o111) !== 0 ? await this.ofProgram(path) : [])];
  }

  /** Returns the installation or package that a folder of programs belongs to. */
  async #around(folder: string): Promise<string[]> {
    const modules = outermostModulesFolder(folder);
    if (modules !== null) return [modules];
    if (basename(folder) === "shims") return [folder, dirname(folder)];
    const installation = installationOf(folder);
    const folders = ancestry(folder);
    const below = folders.filter((one) => !this.#isTooWide(one));
    const root = folders.find((one) => PACKAGE_MARKERS.some((name) => existsSync(join(one, name))));
    const hoisted = folders.map((one) => join(one, "node_modules"));
    if (root !== undefined && below.includes(root)) return [root, ...hoisted];
    if (installation.length > 0) return installation;
    if (root !== undefined && this.#ownFolders.includes(root)) hoisted.push(join(root, "package.json"));
    if (below.includes(folder)) return [folder, ...hoisted];
    const scripts = this.#ownFolders.includes(folder)
      ? (await folderEntries(folder)).filter(({ name }) => SCRIPT.test(name) && !name.startsWith("."))
      : [];
    return [...scripts.map(({ name }) => join(folder, name)), ...hoisted];
  }
}

/** Returns the parts of the installation that a folder `bin` belongs to; nothing for other folders. */
export function installationOf(folder: string): string[] {
  if (!/^s?bin$/.test(basename(folder))) return [];
  const prefix = dirname(folder);
  if (INSTALLATION_MARKERS.some((name) => existsSync(join(prefix, name)))) return [folder, prefix];
  // Applications keep their data and sign-ins in `~/.local/share`.
  const hasShare = basename(prefix) !== ".local" && existsSync(join(prefix, "lib"));
  const beside = BESIDE_BIN.filter((name) => name !== "share" || hasShare);
  return [folder, ...beside.map((name) => join(prefix, name)), ...toolchainsOf(folder)];
}

/** Returns the outermost `node_modules` that a folder lies in; null if there is none. */
function outermostModulesFolder(folder: string): string | null {
  return ancestry(folder).findLast((one) => basename(one) === "node_modules") ?? null;
}

/** Returns a folder, its parent and so on. */
export function ancestry(folder: string): string[] {
  return folder === dirname(folder) ? [folder] : [folder, ...ancestry(dirname(folder))];
}

/** Returns the program in the `#!` line of a script; null for other files. */
function interpreterOf(path: string): string | null {
  const start = Buffer.alloc(SHEBANG_BYTES);
  try {
    const file = openSync(path, "r");
    try {
      readSync(file, start);
    } finally {
      closeSync(file);
    }
  } catch {
    return null;
  }
  const [, interpreter] = /^#!\s*([^\s\0]+)/.exec(start.toString()) ?? [];
  return interpreter !== undefined && isAbsolute(interpreter) ? interpreter : null;
}
