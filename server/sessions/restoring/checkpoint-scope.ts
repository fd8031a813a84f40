import { createHash } from "node:crypto";
import type { FileMode } from "../../../generated/gateway/types.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { IgnoreRules } from "../../files/workspace/ignore-rules.ts";
import { readRules } from "../../files/workspace/ignored-folders.ts";
import { presentFile } from "../../files/workspace/versions/present-files.ts";
import { openVersion } from "../../files/workspace/versions/version-blobs.ts";
import { listFolder, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { SUBMODULE, type TreeFile } from "../changes/tree-diff.ts";
import type { Checkpoint } from "../git/checkpoint.ts";
import type { Git } from "../git/git.ts";

type Tree = ReadonlyMap<string, TreeFile>;

const GIT_MODES = { file: "100644", executable: "100755", link: "120000" } as const;
const RULES_FILE = ".gitignore";
/** Maximum number of entries of a workspace that are listed. */
const MAX_ENTRIES = 1_000_000;

/** The paths of a workspace whose state a checkpoint determines: those that it contains, and those that it would have contained. */
export class CheckpointScope {
  /** See `keepOlderFiles` and `protectIgnoredFiles`. */
  readonly kept = new Set<string>();
  readonly #git: Git;
  readonly #workspace: string;
  readonly #target: Tree;
  readonly #present: Tree | null;
  /** Skipped paths and submodules. */
  readonly #foreign: ReadonlySet<string>;
  readonly #globalRules: IgnoreRules;
  /** Cached rules by the path of their file. */
  readonly #rules = new Map<string, Promise<IgnoreRules | null>>();

  private constructor(
    git: Git,
    workspace: string,
    target: Tree,
    present: Tree | null,
    skipped: readonly string[],
    globalRules: IgnoreRules,
  ) {
    this.#globalRules = globalRules;
    this.#git = git;
    this.#workspace = workspace;
    this.#target = target;
    this.#present = present;
    const submodules = [...target, ...(present ?? [])].flatMap(([path, { mode }]) => (mode === SUBMODULE ? [path] : []));
    this.#foreign = new Set([...skipped, ...submodules]);
  }

  /**
   * @param git git on the store of both checkpoints
   * @param present state of the workspace now; null if it is unknown
   * @param globalRules see `globalIgnoreRules`
   */
  static async read(
    git: Git,
    workspace: string,
    target: Checkpoint,
    present: Checkpoint | null,
    globalRules: string,
  ): Promise<CheckpointScope> {
    const [before, now] = await Promise.all([readTree(git, target.tree), present && readTree(git, present.tree)]);
    const skipped = [...target.skipped, ...(present?.skipped ?? [])].map(({ path }) => path);
    return new CheckpointScope(git, workspace, before, now, skipped, await IgnoreRules.parse(globalRules));
  }

  /** Whether the checkpoint contains a file. */
  has(path: string): boolean {
    return this.#target.has(path);
  }

  /** Whether the present checkpoint contains a file. */
  isSaved(path: string): boolean {
    return this.#present?.has(path) === true;
  }

  /** Returns a file of the checkpoint as git stores it; null if it lacks the file. */
  async contentOf(path: string): Promise<{ bytes: Buffer; mode: FileMode } | null> {
    const entry = this.#target.get(path);
    const mode = (["file", "executable", "link"] as const).find((one) => GIT_MODES[one] === entry?.mode);
    return entry && mode ? { bytes: await this.#git.bytes(["cat-file", "blob", entry.id]), mode } : null;
  }

  /** Whether restoring the checkpoint gives a file its earlier state. */
  async covers(path: string): Promise<boolean> {
    if (this.#target.has(path) && !this.#foreign.has(path)) return true;
    if (this.kept.has(path)) return false;
    const names = path.split("/");
    for (let depth = 1; depth <= names.length; depth++) if (await this.#excludes(names.slice(0, depth), depth < names.length)) return false;
    return true;
  }

  /** Returns those of the paths that git has not read which the present checkpoint has all the same. Only versions restore them. */
  hidden(unread: readonly string[]): Set<string> {
    return new Set(unread.filter((path) => this.#present?.has(path)));
  }

  /** Returns the files that restoring the checkpoint writes. */
  async written(): Promise<string[]> {
    const paths: string[] = [];
    for (const [path, entry] of this.#target) {
      if (entry.mode === SUBMODULE) continue;
      const now = this.#present?.get(path);
      // A file that is ignored now may still be there.
      if (!isSame(entry, now ?? (await this.#entryOf(path)))) paths.push(path);
    }
    return paths;
  }

  /** Returns the files that restoring the checkpoint deletes. */
  async deleted(): Promise<string[]> {
    const paths: string[] = [];
    for (const path of await this.#candidates()) if (!this.#target.has(path) && (await this.covers(path))) paths.push(path);
    return paths;
  }

  /**
   * Takes the files out of the scope that are older than the checkpoint, but whose content it lacks. They were ignored then, and have been
   * moved since, so deleting them would destroy them.
   *
   * @param takenAt Unix milliseconds
   * @param versioned files that their versions restore or delete
   */
  async keepOlderFiles(takenAt: number, versioned: ReadonlySet<string>): Promise<void> {
    const contents = new Set([...this.#target.values()].map(({ id }) => id));
    const isInTheWay = (path: string) => path.split("/").some((_, depth, names) => this.#target.has(names.slice(0, depth).join("/")));
    for (const path of await this.deleted()) {
      const facts = versioned.has(path) || isInTheWay(path) ? null : await statWorkspaceEntry(this.#workspace, path);
      if (facts === null || (presentFile(facts).createdAt ?? takenAt) >= takenAt) continue;
      const entry = this.#present?.get(path) ?? (await this.#entryOf(path));
      if (entry === undefined || !contents.has(entry.id)) this.kept.add(path);
    }
  }

  /**
   * Returns the submodules that restoring does not return to their commit.
   *
   * @param isInPlace whether the workspace is a user's folder, whose submodules stay at their commits
   */
  stayingSubmodules(isInPlace: boolean): string[] {
    return [...this.#foreign].filter((path) => {
      const [before, now] = [this.#target.get(path), this.#present?.get(path)];
      if (!isInPlace && before?.mode === SUBMODULE && now?.mode === SUBMODULE) return false;
      return this.#present !== null && (before?.mode === SUBMODULE || now?.mode === SUBMODULE) && !isSame(before, now);
    });
  }

  /** Returns the present files. If the rules have changed, the present checkpoint lacks some that the earlier ones do not ignore. */
  async #candidates(): Promise<Iterable<string>> {
    const present = this.#present;
    const hasOtherRules = (path: string) => path.split("/").at(-1) === RULES_FILE && !isSame(this.#target.get(path), present?.get(path));
    if (present !== null && ![...present.keys(), ...this.#target.keys()].some(hasOtherRules)) return present.keys();
    const opens = async (folder: string) => !(await this.#excludes(folder.split("/"), true));
    const entries = await listFolder(this.#workspace, "", Number.POSITIVE_INFINITY, MAX_ENTRIES, opens);
    return entries.flatMap(({ path, type }) => (type === "directory" ? [] : [path]));
  }

  /** Whether the checkpoint leaves out an entry whose folders it does not leave out. */
  async #excludes(names: readonly string[], isFolder: boolean): Promise<boolean> {
    await yieldIfBusy();
    if (names.at(-1) === ".git" || this.#foreign.has(names.join("/"))) return true;
    // As in git, the rules of the nearest folder with a matching pattern apply, then those of the repository, and last the global ones.
    for (let depth = names.length - 1; depth >= -1; depth--) {
      const rules = await this.#rulesIn(depth < 0 ? ".git/info/exclude" : [...names.slice(0, depth), RULES_FILE].join("/"));
      const isIgnored = rules && (await rules.test(names.slice(Math.max(depth, 0)).join("/"), isFolder));
      if (isIgnored !== null) return isIgnored;
    }
    return (await this.#globalRules.test(names.join("/"), isFolder)) ?? false;
  }

  #rulesIn(path: string): Promise<IgnoreRules | null> {
    const read = async () => {
      const entry = this.#target.get(path);
      // A file in neither checkpoint is ignored itself, and stays.
      const stored = entry && entry.mode !== SUBMODULE ? this.#git.bytes(["cat-file", "blob", entry.id]) : undefined;
      const text = await (stored ?? (this.#present?.has(path) ? null : readRules(this.#workspace, path)));
      return text === null ? null : IgnoreRules.parse(text.toString());
    };
    const rules = this.#rules.get(path) ?? read();
    this.#rules.set(path, rules);
    return rules;
  }

  /** Returns the entry that a file of the workspace would have in a tree; undefined if it does not exist. */
  async #entryOf(path: string): Promise<TreeFile | undefined> {
    const file = await openVersion(this.#workspace, path);
    if (file === null) return undefined;
    const hash = createHash("sha1").update(`blob ${file.size}\0`);
    for await (const piece of file.pieces()) hash.update(piece);
    return { mode: GIT_MODES[file.mode], id: hash.digest("hex") };
  }
}

function isSame(one: TreeFile | undefined, other: TreeFile | undefined): boolean {
  return one?.id === other?.id && one?.mode === other?.mode;
}

async function readTree(git: Git, tree: string): Promise<Tree> {
  const entries = new Map<string, TreeFile>();
  for (const line of await git.records(["ls-tree", "-r", "-z", tree])) {
    await yieldIfBusy();
    const [, mode, id, path] = /^(\d+) \w+ (\w+)\t(.+)$/s.exec(line) ?? [];
    if (mode !== undefined && id !== undefined && path !== undefined) entries.set(path, { mode, id });
  }
  return entries;
}
