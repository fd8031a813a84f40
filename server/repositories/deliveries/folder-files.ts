import { constants } from "node:fs";
import { access, lstat, readdir } from "node:fs/promises";
import { pathText, toBytePath } from "../../core/util/byte-path.ts";
import { foldCase, Spellings } from "../../files/workspace/spellings.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { SUBMODULE, type TreeChange, type TreeFile } from "../../sessions/changes/tree-diff.ts";
import { decodePath } from "../../sessions/git/git.ts";

/** A symlink is a `file`. `repository` is a folder with its own `.git`. */
type Kind = "absent" | "file" | "folder" | "repository";

/** Inspects a user's folder or a workspace without following symlinks. Paths are bytes as Latin-1, because they need not be UTF-8. */
export class FolderFiles {
  readonly #root: Buffer;
  readonly #kinds = new Map<string, Promise<Kind>>();
  readonly #spellings: Spellings;
  /** Paths that the change also has in another case. */
  readonly #variants: ReadonlySet<string>;

  /** @param changed paths of a change. Of two that differ only in case, only the stored one exists, also if the file system ignores case */
  constructor(folder: string, changed: readonly { readonly bytes: Buffer }[] = []) {
    this.#root = Buffer.from(`${folder}/`);
    this.#spellings = new Spellings(folder);
    const paths = new Set(changed.flatMap(({ bytes }) => withParents(bytes.toString("latin1"))));
    const groups = Map.groupBy(paths, (path) => foldCase(pathText(path)));
    this.#variants = new Set([...groups.values()].filter((group) => group.length > 1).flat());
  }

  /** Whether a path is a file or symlink that belongs to the folder's own repository. */
  async hasFile(bytes: Buffer): Promise<boolean> {
    return (await this.kindAt(bytes.toString("latin1"))) === "file";
  }

  /** Returns `absent` also for a path below a symlink or another repository. */
  async kindAt(path: string): Promise<Kind> {
    const reached = await this.#reach(path);
    return reached.path === path && (await this.#stored(path)) === path ? reached.kind : "absent";
  }

  /** Gives written files the case of their changes. Git keeps the name of a folder that has other files. */
  async restoreCase(changes: readonly TreeChange[]): Promise<void> {
    for (const { bytes, path, after } of changes) {
      if (after !== null && this.#variants.has(bytes.toString("latin1"))) await this.#spellings.restore(path);
    }
  }

  /** Returns the path of the change under which a file is stored. */
  async #stored(path: string): Promise<string> {
    const stored = this.#variants.has(path) ? toBytePath(await this.#spellings.of(pathText(path))) : path;
    return this.#variants.has(stored) ? stored : path;
  }

  /**
   * Returns what prevents changes from being written: files that would be lost although the changes do not replace them, including ignored
   * ones, symlinks and repositories on the way, and folders that are not writable.
   */
  async obstacles(changes: readonly TreeChange[]): Promise<string[]> {
    const replaced = new Set(changes.flatMap(({ bytes, before }) => (before === null ? [] : [bytes.toString("latin1")])));
    const found: string[] = [];
    for (const { bytes, before, after } of changes) {
      const wanted = bytes.toString("latin1");
      const { path, kind } = await this.#reach(wanted);
      const parent = path.slice(0, path.lastIndexOf("/") + 1);
      // Git leaves the folder of a submodule as it is.
      if (path === wanted && kind !== "file" && (after ?? before)?.mode === SUBMODULE) continue;
      if (kind === "folder" && after !== null) found.push(...(await this.#filesIn(path)).filter((inner) => !replaced.has(inner)));
      if (kind === "repository" || (kind === "file" && !replaced.has(await this.#stored(path)))) found.push(path);
      if (!(await this.#isWritable(parent))) found.push(wanted);
    }
    return found.map((path) => decodePath(Buffer.from(path, "latin1")));
  }

  /** Follows a path while it leads through folders, and returns where it ends. */
  async #reach(path: string): Promise<{ path: string; kind: Kind }> {
    for (let end = path.indexOf("/"); end !== -1; end = path.indexOf("/", end + 1)) {
      const kind = await this.#kindOf(path.slice(0, end));
      if (kind !== "folder") return { path: path.slice(0, end), kind };
    }
    return { path, kind: await this.#kindOf(path) };
  }

  #kindOf(path: string): Promise<Kind> {
    const kind = this.#kinds.get(path) ?? this.#readKind(path);
    this.#kinds.set(path, kind);
    return kind;
  }

  async #readKind(path: string): Promise<Kind> {
    const facts = await lstat(this.absolute(path)).catch(nullIfMissing);
    if (!facts?.isDirectory()) return facts === null ? "absent" : "file";
    return (await lstat(this.absolute(`${path}/.git`)).catch(nullIfMissing)) === null ? "folder" : "repository";
  }

  async #filesIn(folder: string): Promise<string[]> {
    const files: string[] = [];
    for (const name of await readdir(this.absolute(folder), "latin1")) {
      const path = `${folder}/${name}`;
      for (const file of (await this.#kindOf(path)) === "folder" ? await this.#filesIn(path) : [path]) files.push(file);
    }
    return files;
  }

  #isWritable(folder: string): Promise<boolean> {
    return access(this.absolute(folder), constants.W_OK).then(
      () => true,
      () => false,
    );
  }

  absolute(path: string): Buffer {
    return Buffer.concat([this.#root, Buffer.from(path, "latin1")]);
  }
}

/** Returns the folders of a path, outermost first, and the path. Pure. */
export function withParents(path: string): string[] {
  return path.split("/").map((_, depth, names) => names.slice(0, depth + 1).join("/"));
}

export function isRegular(file: TreeFile | null): file is TreeFile {
  return file?.mode.startsWith("100") === true;
}
