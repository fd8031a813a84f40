import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import type { ChangedFile, FileDiff } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { decodeCursor, encodeCursor, paginate } from "../../core/request/paging.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { SessionFiles } from "../../core/storage/file-store/session-files.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { type DiffPaths, diffPaths, pathDiff, SNIFFED_BYTES } from "../../sessions/changes/file-diff.ts";
import { markGenerated } from "../../sessions/changes/generated-files.ts";
import { changedFiles, changedPaths, changeTotals, fingerprintedFiles, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import { ONLY_CHECKPOINTS } from "../../sessions/git/checkpoint-store.ts";
import { decodeLines, Git } from "../../sessions/git/git.ts";
import { objectHeaders, readObjects } from "../../sessions/git/read-objects.ts";
import { resolvePaths, resolveRevisions } from "../../sessions/git/store-queries.ts";
import type { FileChange } from "./verdicts/file-change.ts";

export const MAX_TEXT_BYTES = 2 * 1024 * 1024;
const MAX_TOTAL_BYTES = 32 * 1024 * 1024;

/** Files in the checkpoint store of a session. */
export interface DiffSide {
  readonly sessionId: string;
  /** ID of a checkpoint, or of its tree. */
  readonly checkpoint: string;
}

/**
 * The difference between checkpoints of two sessions. It only reads their stores, so it works on any gateway and loads no session. The
 * caller checks access to both. All methods can throw a GitError.
 */
export class CheckpointDiff {
  readonly #git: Git;
  readonly #from: string;
  readonly #to: string;
  #paths: Promise<TreeChange[]> | undefined;

  private constructor(git: Git, from: string, to: string) {
    this.#git = git;
    this.#from = from;
    this.#to = to;
  }

  /** Like `open`, for sessions that any gateway may own. The difference can be read until `use` has ended. */
  static read<T>(
    files: Pick<SessionFiles, "read">,
    tenantId: string,
    [from, to]: readonly [DiffSide, DiffSide],
    use: (diff: CheckpointDiff) => Promise<T>,
  ): Promise<T> {
    const withStore = ({ sessionId }: DiffSide, next: (path: string) => Promise<T>) =>
      files.read(tenantId, sessionId, (layout) => next(layout.checkpoints(sessionId)), ONLY_CHECKPOINTS);
    return withStore(from, (before) =>
      withStore(to, async (after) =>
        use(await CheckpointDiff.open({ checkpoints: (id) => (id === to.sessionId ? after : before) }, from, to)),
      ),
    );
  }

  /** @throws GatewayError NOT_FOUND if a session or its checkpoint was deleted */
  static async open(layout: Pick<Layout, "checkpoints">, from: DiffSide, to: DiffSide): Promise<CheckpointDiff> {
    const [other, store] = [layout.checkpoints(from.sessionId), layout.checkpoints(to.sessionId)];
    if (!existsSync(other) || !existsSync(store)) throw missingCheckpoint();
    // The path is relative, because git splits the variable at colons, which the data folder may have.
    const git = Git.outside(store, { GIT_DIR: store, GIT_ALTERNATE_OBJECT_DIRECTORIES: relative(store, join(other, "objects")) });
    const [before, after] = await resolveRevisions(git, [`${from.checkpoint}^{tree}`, `${to.checkpoint}^{tree}`]);
    if (!before || !after) throw missingCheckpoint();
    return new CheckpointDiff(git, before, after);
  }

  /** Returns the files that differ, sorted by path. */
  files(): Promise<ChangedFile[]> {
    return changedFiles(this.#git, this.#from, this.#to);
  }

  /** Returns the paths that differ with the IDs of their contents, without detecting renames. */
  paths(): Promise<TreeChange[]> {
    this.#paths ??= changedPaths(this.#git, this.#from, this.#to);
    return this.#paths;
  }

  /** Returns a page of the files for a review, and the totals of all. @throws GatewayError INVALID_MESSAGE for a cursor of other checkpoints */
  async page(limit: number, cursor?: string) {
    const range = `${this.#from}..${this.#to}`;
    const [ofRange, offset] = cursor === undefined ? [range, 0] : decodeCursor<[string, number]>(cursor, ["string", "number"]);
    if (ofRange !== range) throw invalidField("/cursor", "belongs to other files", "The compared files have changed. List them again.");
    const files = await markGenerated(this.#git, null, await fingerprintedFiles(this.#git, this.#from, this.#to));
    return { ...paginate(files.slice(offset), limit, () => encodeCursor([range, offset + limit])), totals: changeTotals(files) };
  }

  /** @throws GatewayError FILE_NOT_FOUND, PATH_OUTSIDE_WORKSPACE */
  async diff(paths: DiffPaths): Promise<FileDiff> {
    return pathDiff(this.#git, await this.paths(), diffPaths(paths));
  }

  /** Returns both texts of some of `files`. Both are empty if `readTexts` leaves one out. */
  async contents(files: readonly DiffPaths[]): Promise<FileChange[]> {
    if (files.length === 0) return [];
    const changes = new Map((await this.paths()).map((change) => [change.path, change]));
    const pairs = files.map(({ path, oldPath }) => ({
      paths: { path, ...(oldPath !== undefined && { oldPath }) },
      ids: [changes.get(oldPath ?? path)?.before?.id, changes.get(path)?.after?.id],
    }));
    const texts = await readTexts(this.#git, new Set(pairs.flatMap(({ ids }) => ids).filter((id) => id !== undefined)));
    return pairs.map(({ paths, ids }) => {
      const found = ids.map((id) => (id === undefined ? null : texts.get(id)));
      const [oldText = null, newText = null] = found.includes(undefined) ? found.map((text) => (text === null ? null : "")) : found;
      return { ...paths, oldText, newText };
    });
  }
}

function missingCheckpoint(): GatewayError {
  return new GatewayError("NOT_FOUND", "The files of one of the compared sessions are no longer stored.");
}

/** Returns the text of a file in a tree; empty if it is missing, or if `readTexts` leaves it out. */
export async function readText(git: Git, tree: string, path: string): Promise<string> {
  const [id] = await resolvePaths(git, tree, [path]);
  return (id && (await readTexts(git, new Set([id]))).get(id)) ?? "";
}

/** Returns the texts of blobs by their IDs. Leaves out binary and oversized ones, and the largest ones if all together are too large. */
export async function readTexts(git: Git, ids: ReadonlySet<string>): Promise<Map<string, string>> {
  const blobs = (await objectHeaders(git, [...ids])).filter(({ type }) => type === "blob");
  let total = 0;
  const wanted = blobs
    .sort((one, other) => one.size - other.size)
    .filter(({ size }) => {
      total += size;
      return size <= MAX_TEXT_BYTES && total <= MAX_TOTAL_BYTES;
    })
    .map(({ id }) => id);
  const texts = new Map<string, string>();
  for (const [id, bytes] of await readObjects(git, wanted)) {
    await yieldIfBusy();
    if (!bytes.subarray(0, SNIFFED_BYTES).includes(0)) texts.set(id, decodeLines(bytes));
  }
  return texts;
}
