import type { Stats } from "node:fs";
import { lstat, mkdir, readlink } from "node:fs/promises";
import { isAbsolute, join, sep } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { notFolder, OpenFolder } from "../../core/util/open-folder.ts";

/** Maximum number of symlinks in one path, as on Linux. */
const MAX_SYMLINKS = 40;
/** Maximum number of folders that are opened for one path, including those in the targets of its symlinks. */
const MAX_STEPS = 4096;
/** Maximum number of attempts to open a folder that another process keeps replacing. */
const MAX_ATTEMPTS = 4;
const ABSENT = new Set(["ENOENT", "ENOTDIR", "ELOOP", "ENAMETOOLONG", "ENXIO", "EACCES"]);

/** A name in an open folder of a workspace. */
export interface WorkspaceEntry {
  readonly folder: OpenFolder;
  readonly name: string;
  /** Path for system calls. See `OpenFolder.entry`. */
  readonly location: string;
  /** Path relative to the workspace, without symlinks in its folders. */
  readonly path: string;
  /** Result of `lstat`; null if nothing has this name. */
  readonly facts: Stats | null;
}

/**
 * A position below a root folder that moves one name at a time, from one open folder to the next. It resolves symlinks itself.
 * The kernel would look at whatever they name: the result would reveal which paths exist outside, and a symlink into `/proc` can lead to a
 * folder of another mount namespace that has the same path as one inside.
 */
export class PathWalk {
  /** Path of the root as given. Symlinks above it are the operator's, and absolute symlinks may contain them. */
  readonly #given: string;
  readonly #root: OpenFolder;
  #folder: OpenFolder;
  /** Names that lead back to the root while a symlink passes through the folders above it, which are never opened. */
  #wayBack: string[] = [];
  #links = 0;
  #steps = 0;

  private constructor(given: string, root: OpenFolder) {
    this.#given = given;
    this.#root = root;
    this.#folder = root;
  }

  /**
   * Begins at a root. The caller closes the result.
   *
   * @returns null if the root does not exist
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE if it is a symlink
   */
  static async begin(root: string, creates: boolean): Promise<PathWalk | null> {
    const folder = await OpenFolder.openUnlessLink(root).catch(nullIfMissing);
    if (folder !== null) return new PathWalk(root, folder);
    if ((await lstat(root).catch(nullIfMissing))?.isSymbolicLink()) throw outside();
    if (!creates) return null;
    await mkdir(root, { recursive: true });
    return PathWalk.begin(root, false);
  }

  /** Returns the present folder, and its path relative to the root. @throws GatewayError PATH_OUTSIDE_WORKSPACE */
  position(): { readonly folder: OpenFolder; readonly path: string } {
    if (this.#wayBack.length > 0) throw outside();
    return { folder: this.#folder, path: this.#relative(this.#folder.path) };
  }

  /**
   * Moves down a path of folders. Returns false if one does not exist.
   *
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE
   */
  async enter(names: readonly string[], follows: boolean, creates: boolean): Promise<boolean> {
    for (const name of names) if (!(await this.#enterOne(name, follows, creates))) return false;
    return true;
  }

  /**
   * Looks up a name in the present folder. Following a symlink moves to the folder of its target.
   *
   * @returns null if the name leads to the present folder itself
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE if a symlink leads out of the root, or to nothing
   */
  async entry(name: string, follows: boolean): Promise<WorkspaceEntry | null> {
    if (await this.#pass(name)) return null;
    const folder = this.#folder;
    const location = folder.entry(name);
    const facts = await lstat(location).catch(nullIfMissing);
    if (!follows || !facts?.isSymbolicLink()) return { folder, name, location, path: this.#relative(join(folder.path, name)), facts };
    if (++this.#links > MAX_SYMLINKS) throw outside();
    // If it is no longer a symlink, look at it again.
    const target = await readlink(location).catch((error: NodeJS.ErrnoException) =>
      error.code === "EINVAL" ? null : nullIfMissing(error),
    );
    return target === null ? this.entry(name, true) : this.#follow(target);
  }

  close(): void {
    this.#moveTo(this.#root);
    this.#root.close();
  }

  async #enterOne(given: string, follows: boolean, creates: boolean): Promise<boolean> {
    if (await this.#pass(given)) return true;
    for (let name = given, attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (await this.#step(this.#folder.child(name))) return true;
      const entry = await this.entry(name, follows);
      if (entry === null) return true;
      if (entry.facts === null && creates) await mkdir(entry.location).catch(ignoreExisting);
      else if (creates && follows && !entry.facts?.isDirectory()) throw notFolder();
      else if (!entry.facts?.isDirectory()) return false;
      name = entry.name;
    }
    return false;
  }

  async #follow(target: string): Promise<WorkspaceEntry | null> {
    const isBelowGiven = isWithin(this.#given, target);
    if (isAbsolute(target)) {
      this.#moveTo(this.#root);
      this.#wayBack = isBelowGiven ? [] : pathSegments(this.#root.path);
    }
    const names = pathSegments(isBelowGiven && isAbsolute(target) ? target.slice(this.#given.length) : target);
    const last = names.pop();
    if (!(await this.enter(names, true, false))) throw outside();
    const entry = last === undefined ? null : await this.entry(last, true);
    if (entry?.facts === null) throw outside();
    return entry;
  }

  /** Takes a step upwards, or one above the root. Returns false for a name in the present folder. */
  async #pass(name: string): Promise<boolean> {
    if (name !== "..") {
      if (this.#wayBack.length === 0) return false;
      if (name !== this.#wayBack.shift()) throw outside();
    } else if (this.#folder.path === this.#root.path) {
      this.#wayBack = pathSegments(this.#root.path).slice(-this.#wayBack.length - 1);
    } else if (!(await this.#step(OpenFolder.openUnlessLink(this.#folder.entry(name))))) {
      throw outside();
    }
    return true;
  }

  /** Moves to a folder. Returns false if it cannot be opened. */
  async #step(opening: Promise<OpenFolder>): Promise<boolean> {
    const folder = await opening.catch(nullIfMissing);
    if (folder !== null) this.#moveTo(folder);
    if (++this.#steps > MAX_STEPS || !isWithin(this.#root.path, this.#folder.path)) throw outside();
    return folder !== null;
  }

  #moveTo(folder: OpenFolder): void {
    if (this.#folder !== this.#root) this.#folder.close();
    this.#folder = folder;
  }

  #relative(real: string): string {
    return real.slice(this.#root.path.length + 1).replaceAll(sep, "/");
  }
}

export function pathSegments(path: string): string[] {
  return path.split(sep).filter((name) => name !== "" && name !== ".");
}

function ignoreExisting(error: NodeJS.ErrnoException): void {
  if (error.code !== "EEXIST") throw error;
}

/** Whether a resolved path is the root or below it. */
export function isWithin(root: string, real: string): boolean {
  return real === root || real.startsWith(root + sep);
}

/** Handler for file system errors: returns null if the file is missing or inaccessible, and rethrows other errors. */
export function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (ABSENT.has(error.code ?? "")) return null;
  throw error;
}

export function outside(): GatewayError {
  return new GatewayError(
    "PATH_OUTSIDE_WORKSPACE",
    'The path is outside of the session\'s workspace. Use a path relative to the workspace, without "..".',
  );
}
