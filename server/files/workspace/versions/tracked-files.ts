import { existsSync } from "node:fs";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { IgnoredFolders } from "../ignored-folders.ts";
import type { CheckpointReading, CheckpointSource, TreeDifference, TreeFile } from "./checkpoint-source.ts";
import type { KnownFile } from "./known-file.ts";
import type { VersionPlaces } from "./newest-versions.ts";
import { type PresentFile, type PresentFiles, Selection } from "./present-files.ts";
import { openVersion } from "./version-blobs.ts";

export interface TrackedFilesOptions extends VersionPlaces {
  readonly checkpoints: CheckpointSource;
}

/** The changes between an earlier tree and a checkpoint. */
export interface Comparison {
  readonly differences: ReadonlyMap<string, TreeDifference>;
  /** The files that the checkpoint does not describe. */
  readonly outside: Selection;
  /** The files that may have changed, and those that have an entry. */
  readonly candidates: Selection;
}

/** The tree of the checkpoint before the last turn, or else of the newest earlier one. */
// @reads events: no other table has the checkpoints.
const TREE_BEFORE_TURN = `
  SELECT json ->> '$.tree' AS tree FROM events
  WHERE type = 'checkpoint.created'
    AND (json ->> '$.moment' = 'before_turn' OR seq < (SELECT seq FROM events WHERE type = 'turn_started' ORDER BY seq DESC LIMIT 1))
  ORDER BY seq DESC LIMIT 1`;

/** Number of entries above which those that a tree makes unnecessary are dropped. */
const MANY_ENTRIES = 1000;

/**
 * The files of a repository that need no entry among the newest versions, because the tree of a checkpoint has their only version. Such a
 * file gets its entry when it changes.
 */
export class TrackedFiles {
  /** Null if all files have an entry; undefined if that is not known yet. */
  tree: string | null | undefined;
  readonly #options: TrackedFilesOptions;

  constructor(options: TrackedFilesOptions) {
    this.#options = options;
  }

  /** Whether files may lack an entry. */
  get mayExist(): boolean {
    const { storage, sessionId } = this.#options;
    return this.tree === undefined ? existsSync(storage.layout.checkpoints(sessionId)) : this.tree !== null;
  }

  /** Returns `tree`. For a turn that an earlier process has begun, the log has it. */
  async treeOfTurn(): Promise<string | null> {
    if (this.tree !== undefined) return this.tree;
    const { storage, sessionId } = this.#options;
    const [row] = this.mayExist ? await storage.query<{ tree: string }>({ kind: "session", sessionId }, TREE_BEFORE_TURN, []) : [];
    this.tree = row?.tree ?? null;
    return this.tree;
  }

  async compare(before: string, { tree, outside, touched }: CheckpointReading, known: ReadonlyMap<string, KnownFile>): Promise<Comparison> {
    const { checkpoints } = this.#options;
    const differences = await checkpoints.differences(before, tree);
    const others = [...outside, ...(await checkpoints.submodules(tree))];
    const existing = [...known].flatMap(([path, { deleted }]) => (deleted ? [] : [path]));
    const candidates = new Selection([...others, ...touched, ...differences.keys(), ...existing]);
    return { differences, outside: new Selection(others), candidates };
  }

  /** Returns the paths of the files without an entry that were deleted. */
  async deleted({ differences }: Comparison, known: ReadonlyMap<string, KnownFile>, ignored: IgnoredFolders): Promise<string[]> {
    const paths: string[] = [];
    for (const [path, { before, after }] of differences) {
      if (before !== undefined && after === undefined && !known.has(path) && !(await ignored.containsFile(path))) paths.push(path);
    }
    return paths;
  }

  /**
   * Gives files the entry for their version in a tree, unless they have one. Returns the new entries.
   *
   * @param differences from this tree to another one, which saves looking up their paths
   */
  async addEntries(
    tree: string,
    paths: readonly string[],
    known: Map<string, KnownFile>,
    differences: Comparison["differences"] = new Map(),
  ): Promise<Map<string, KnownFile>> {
    const unknown = paths.filter((path) => !known.has(path));
    const same = await this.#options.checkpoints.files(
      tree,
      unknown.filter((path) => !differences.has(path)),
    );
    const files = new Map<string, TreeFile>();
    for (const path of unknown) {
      const file = differences.has(path) ? differences.get(path)?.before : same.get(path);
      if (file !== undefined) files.set(path, file);
    }
    return this.#add(tree, files, known);
  }

  /** Gives all files of a tree an entry, for a workspace whose changes no checkpoint shows any more. */
  async addAllEntries(tree: string, known: Map<string, KnownFile>, ignored: IgnoredFolders): Promise<void> {
    const files = await this.#options.checkpoints.files(tree);
    for (const path of files.keys()) if (known.has(path) || (await ignored.containsFile(path))) files.delete(path);
    await this.#add(tree, files, known);
    this.tree = null;
  }

  /** Drops the entries that a tree makes unnecessary if there are many, as in sessions whose baseline has all files. */
  async dropEntries(tree: string, known: Map<string, KnownFile>): Promise<void> {
    if (known.size <= MANY_ENTRIES) return;
    for (const [path, { size }] of await this.#options.checkpoints.files(tree)) {
      const file = known.get(path);
      if (file?.iteration === 1 && file.offset !== undefined && !file.deleted && file.size === size) known.delete(path);
    }
  }

  /**
   * Removes the files from a listing that need no entry, and returns the objects of the others, as far as the tree has them. An entry is
   * needed if the tree lacks something: the file, its permissions, or its bytes before git has converted them.
   *
   * @param paths the files of the listing that may differ from their newest version
   */
  async sift(
    tree: string,
    paths: readonly string[],
    { present }: PresentFiles,
    known: ReadonlyMap<string, KnownFile>,
    outside: Selection,
  ): Promise<Map<string, TreeFile>> {
    const files = await this.#options.checkpoints.files(tree, paths);
    const isDescribed = (path: string, file: PresentFile | undefined) =>
      file?.permissions === undefined && file?.size === files.get(path)?.size && !outside.includes(path);
    for (const path of paths) if (!known.has(path) && isDescribed(path, present.get(path))) present.delete(path);
    return files;
  }

  /** Adds the content of a small file to the checkpoints before the next one does, and returns its object; undefined if it is unreadable. */
  async addContent(path: string): Promise<string | undefined> {
    const file = await openVersion(this.#options.workspace, path);
    return file === null ? undefined : this.#options.checkpoints.add(await file.read(LIMITS.fileBytes));
  }

  async #add(tree: string, files: ReadonlyMap<string, TreeFile>, known: Map<string, KnownFile>): Promise<Map<string, KnownFile>> {
    const { checkpoints, workspace, blobs } = this.#options;
    const added = new Map<string, KnownFile>();
    for (const [path, version] of await checkpoints.versions(tree, files, workspace, blobs)) {
      const entry = { ...version, iteration: 1, deleted: false, stamp: null, offset: null };
      added.set(path, entry);
      known.set(path, entry);
    }
    return added;
  }
}
