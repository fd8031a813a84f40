import { createHash } from "node:crypto";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { SkippedPath } from "../../../generated/gateway/types.ts";
import { parsedJson } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";

/**
 * State of a workspace's repository. In the store it is a commit of the working tree, whose parents are a commit of the index, HEAD and
 * `merging`. The commit of the index has one of `conflicts` as its parent.
 */
export interface Checkpoint {
  readonly id: string;
  /** Tree of the working files. */
  readonly tree: string;
  /** Tree of the index, without the files that have conflicts. */
  readonly index: string;
  /** Null if the branch has no commit yet. */
  readonly head: string | null;
  /** Null if HEAD is detached. */
  readonly branch: string | null;
  readonly skipped: readonly SkippedPath[];
  /** Files that the index has without content, after `git add --intent-to-add`. */
  readonly intended: readonly string[];
  /** Commits of `MERGE_HEAD`, during a merge. */
  readonly merging?: readonly string[];
  /** Tree with the unmerged entries of the index, each as `STAGE/PATH`. */
  readonly conflicts?: string;
}

/** A checkpoint that has just been taken. */
export interface TakenCheckpoint extends Checkpoint, ReadPaths {}

/** Facts about the working files that a checkpoint does not store. */
export interface ReadPaths {
  /** Files whose content git has not read: ignored ones, and `hiddenFiles`. Ignored folders end with a slash. */
  readonly ignored: readonly string[];
  /** Files that may have other bytes or permissions than at the previous checkpoint, even if the tree has the same entry. */
  readonly touched: readonly string[];
}

/** An object in the form that git hashes and stores. */
export interface GitObject {
  readonly id: string;
  readonly bytes: Buffer;
}

export const OBJECT_ID = new RegExp(SCALARS.GitObjectId.pattern);
export const EMPTY_TREE = "4b825dc642cb6eb9a060e54bf8d69288fbee4904";
/** The time is fixed, so that equal states have equal IDs. */
const AUTHOR = "Diminuendo <diminuendo@localhost> 1000000000 +0000";
const COMMIT =
  /^tree ([0-9a-f]{40})\nparent ([0-9a-f]{40})\n((?:parent [0-9a-f]{40}\n)*)author .*\ncommitter .*\n\nCheckpoint\n\n([^\n]*)\n$/;
/** Names that can be a path below `refs/heads`. Git checks the rest. */
const BRANCH = /^(?=.{1,1024}$)(?!.*\.\.)[^\0/]{1,250}(\/[^\0/]{1,250})*$/;
const SKIP_REASONS: ReadonlySet<unknown> = new Set<SkippedPath["reason"]>(["size", "repository", "submodule"]);

/** Returns the checkpoint of a state, and its commits. Pure. */
export function encodeCheckpoint(state: Omit<Checkpoint, "id">): { checkpoint: Checkpoint; objects: readonly GitObject[] } {
  const { tree, index, head, branch, skipped, intended, merging = [], conflicts } = state;
  const ofConflicts = conflicts === undefined ? [] : [encodeCommit(conflicts, [], "Conflicts")];
  const ofIndex = encodeCommit(
    index,
    ofConflicts.map(({ id }) => id),
    "Index",
  );
  const parents = head === null ? [ofIndex.id] : [ofIndex.id, head, ...merging];
  const commit = encodeCommit(tree, parents, `Checkpoint\n\n${JSON.stringify({ index, branch, skipped, intended, conflicts })}`);
  return { checkpoint: { ...state, id: commit.id }, objects: [...ofConflicts, ofIndex, commit] };
}

/** Returns null for any other commit than a checkpoint. It may come from an archive. Pure. */
export function decodeCheckpoint(id: string, commit: string): Checkpoint | null {
  const [, tree, , parents = "", json = ""] = COMMIT.exec(commit) ?? [];
  const [head = null, ...merging] = parents.match(/[0-9a-f]{40}/g) ?? [];
  const fields = parsedJson(json);
  if (tree === undefined || !isRecord(fields)) return null;
  const { index, branch, skipped, intended, conflicts } = fields;
  if (typeof index !== "string" || !OBJECT_ID.test(index)) return null;
  if (typeof branch !== "string" && (branch !== null || head === null)) return null;
  if (branch !== null && !BRANCH.test(branch)) return null;
  if (conflicts !== undefined && (typeof conflicts !== "string" || !OBJECT_ID.test(conflicts))) return null;
  if (!Array.isArray(skipped) || !skipped.every(isSkippedPath)) return null;
  if (!Array.isArray(intended) || !intended.every((path) => typeof path === "string")) return null;
  const unfinished = { ...(merging.length > 0 && { merging }), ...(conflicts !== undefined && { conflicts }) };
  const { checkpoint } = encodeCheckpoint({ tree, index, head, branch, skipped, intended, ...unfinished });
  return checkpoint.id === id ? checkpoint : null;
}

/** Returns the skipped paths that have no entry in the checkpoint's tree, as a submodule has. Pure. */
export function absentPaths(skipped: readonly SkippedPath[]): string[] {
  return skipped.filter(({ reason }) => reason !== "submodule").map(({ path }) => path);
}

function isSkippedPath(value: unknown): value is SkippedPath {
  return isRecord(value) && typeof value["path"] === "string" && SKIP_REASONS.has(value["reason"]);
}

/** Returns a commit with a fixed author and time. Pure. */
export function encodeCommit(tree: string, parents: readonly string[], message: string): GitObject {
  const lines = [
    `tree ${tree}`,
    ...parents.map((parent) => `parent ${parent}`),
    `author ${AUTHOR}`,
    `committer ${AUTHOR}`,
    "",
    message,
    "",
  ];
  const content = Buffer.from(lines.join("\n"));
  const bytes = Buffer.concat([Buffer.from(`commit ${content.length}\0`), content]);
  return { id: createHash("sha1").update(bytes).digest("hex"), bytes };
}
