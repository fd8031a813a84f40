import { existsSync } from "node:fs";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { IgnoredFolders } from "../ignored-folders.ts";
import type { CheckpointReading, CheckpointSource, TreeDifference, TreeFile } from "./checkpoint-source.ts";
import type { KnownFile } from "./known-file.ts";
import type { VersionPlaces } from "./newest-versions.ts";
import { type PresentFile, type PresentFiles, Selection, unlistedReason } from "./present-files.ts";
import type { StoredTurnStart } from "./turn-start.ts";
import { openVersion } from "./version-blobs.ts";

export interface TrackedFilesOptions extends VersionPlaces {
  readonly checkpoints: CheckpointSource;
}

/** The changes between an earlier tree and a checkpoint. */
export interface Comparison {
  readonly reading: CheckpointReading;
  readonly differences: ReadonlyMap<string, TreeDifference>;
  /** The files that the checkpoint does not describe. */
  readonly outside: Selection;
  /** The files that may have changed. */
  readonly candidates: Selection;
  /** The other files that have an entry, as the last listing has found them. */
  readonly settled: ReadonlyMap<string, PresentFile>;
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
  /** The result of `absentFiles` for the last comparison; undefined if there is none. */
  absent: ReadonlySet<string> | undefined;
  readonly #options: TrackedFilesOptions;
  /** The last comparison and its listing; undefined if all files with an entry have to be listed. */
  #last: (Pick<Comparison, "outside"> & Pick<PresentFiles, "present"> & { readonly tree: string }) | undefined;

  constructor(options: TrackedFilesOptions) {
    this.#options = options;
  }

  /** Whether files may lack an entry. */
  get mayExist(): boolean {
    const { storage, sessionId } = this.#options;
    return this.tree === undefined ? existsSync(storage.layout.checkpoints(sessionId)) : this.tree !== null;
  }

  /** The state with which another process continues a turn. */
  get stored(): Pick<StoredTurnStart, "tree" | "absent"> {
    return { tree: this.tree, absent: this.absent && [...this.absent] };
  }

  set stored({ tree, absent }) {
    this.tree = tree;
    this.absent = absent && new Set(absent);
  }

  /** Returns `tree`. For a turn that an earlier process has begun, the log has it. */
  async treeOfTurn(): Promise<string | null> {
    if (this.tree !== undefined) return this.tree;
    const { storage, sessionId } = this.#options;
    const [row] = this.mayExist ? await storage.query<{ tree: string }>({ kind: "session", sessionId }, TREE_BEFORE_TURN, []) : [];
    this.tree = row?.tree ?? null;
    return this.tree;
  }

  async compare(before: string, reading: CheckpointReading, known: ReadonlyMap<string, KnownFile>): Promise<Comparison> {
    const { checkpoints } = this.#options;
    const differences = await checkpoints.differences(before, reading.tree);
    const others = [...reading.outside, ...(await checkpoints.submodules(reading.tree))];
    const last = this.#last?.tree === before ? this.#last : undefined;
    const paths = [...others, ...reading.touched, ...differences.keys()];
    const settled = new Map<string, PresentFile>();
    for (const [path, { deleted, stamp }] of known) {
      const file = last?.present.get(path);
      // The checkpoints show each change of a file that the earlier one describes, and that had its newest version then.
      const isSettled = stamp !== null && file?.stamp === stamp && file.permissions === undefined && !last?.outside.includes(path);
      if (isSettled) settled.set(path, file);
      else if (!deleted) paths.push(path);
    }
    const candidates = new Selection(paths);
    for (const path of settled.keys()) if (candidates.includes(path)) settled.delete(path);
    return { reading, differences, outside: new Selection(others), candidates, settled };
  }

  /** Records the listing of a comparison, from which the next one continues. */
  noteListing({ reading, outside }: Comparison, listing: PresentFiles): void {
    this.#last = { tree: reading.tree, outside, present: listing.present };
    this.absent = new Set(absentFiles(reading, listing));
  }

  /** Makes the next comparison list all files with an entry. Call it if its checkpoint may lack some `touched` files. */
  forgetListing(): void {
    this.#last = undefined;
  }

  /** Records that all files have an entry. */
  release(): void {
    [this.tree, this.#last, this.absent] = [null, undefined, undefined];
  }

  /** Returns the paths of the files without an entry that were deleted. */
  async deleted(
    { reading, differences }: Comparison,
    listing: PresentFiles,
    known: ReadonlyMap<string, KnownFile>,
    ignored: IgnoredFolders,
  ): Promise<string[]> {
    const shown = [...differences].flatMap(([path, { before, after }]) => (before !== undefined && after === undefined ? [path] : []));
    // Without the earlier state, all files outside of a sparse checkout would count.
    const hidden = this.absent === undefined ? [] : absentFiles(reading, listing);
    const paths: string[] = [];
    for (const path of new Set([...shown, ...hidden])) {
      if (!known.has(path) && !this.absent?.has(path) && !(await ignored.containsFile(path))) paths.push(path);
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
    this.release();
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

  async #add(tree: string, given: ReadonlyMap<string, TreeFile>, known: Map<string, KnownFile>): Promise<Map<string, KnownFile>> {
    const { checkpoints, workspace, blobs } = this.#options;
    const files = new Map([...given].filter(([path]) => !this.absent?.has(path)));
    const added = new Map<string, KnownFile>();
    for (const [path, version] of await checkpoints.versions(tree, files, workspace, blobs)) {
      const entry = { ...version, iteration: 1, deleted: false, stamp: null, offset: null };
      added.set(path, entry);
      known.set(path, entry);
    }
    return added;
  }
}

/** Returns the files that a workspace lacks although its checkpoint may have them, because the index hides their deletion. Pure. */
function absentFiles({ outside }: CheckpointReading, listing: PresentFiles): string[] {
  return outside.filter((path) => !path.endsWith("/") && !listing.present.has(path) && unlistedReason(listing, path) === undefined);
}
