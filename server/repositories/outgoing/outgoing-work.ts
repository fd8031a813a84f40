import { changedPaths, type TreeFile } from "../../sessions/changes/tree-diff.ts";
import { decodePath, type Git, splitBytes } from "../../sessions/git/git.ts";
import { treeOf } from "../../sessions/git/store-queries.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { readCommit } from "../git-commands.ts";

/** A version of a path that the work adds. A merge adds only the versions that none of its parents has. */
export interface OutgoingFile extends TreeFile {
  /** The path as clients see it. */
  readonly path: string;
  /** The path as git stores it. */
  readonly bytes: Buffer;
  /** The commit that adds the version, or its tree. */
  readonly revision: string;
}

/** Work that is about to be committed, or to leave its session. */
export interface OutgoingWork {
  readonly tenantId: string;
  readonly session: SessionRuntime;
  /** Git outside of any sandbox that has the objects of the work. */
  readonly git: Git;
  /** The newest commit, or the tree if the work has no commit yet. */
  readonly tip: string;
  /** The files that any new commit adds or changes, newest first. Later commits may have replaced or deleted them. */
  readonly files: readonly OutgoingFile[];
  /** The paths that any new commit deletes. */
  readonly deleted: readonly string[];
  readonly signal: AbortSignal;
}

type Changes = Pick<OutgoingWork, "files" | "deleted">;

/** `--ignore-missing` must precede `--stdin`. */
const LOG = ["log", "--ignore-missing", "--stdin", "--topo-order", "--format=%H", "-z", "--raw", "-c", "--root", "--no-abbrev"];

/** Returns the files of the commits that `commit` contains and `known` do not. Ignores known commits that git lacks. */
export async function filesOfCommits(git: Git, commit: string, known: readonly string[], signal: AbortSignal): Promise<Changes> {
  const input = [commit, ...known.map((id) => `^${id}`), ""].join("\n");
  const records = splitBytes(await git.bytes([...LOG, "--no-renames", "--ignore-submodules=none"], { input, signal }), "\0");
  const [files, deleted]: [OutgoingFile[], string[]] = [[], []];
  let revision = commit;
  for (let at = 0; at < records.length; at++) {
    const record = String(records[at]).trim();
    if (!record.startsWith(":")) {
      revision = record || revision;
      continue;
    }
    // A colon for each parent, the modes of the parents and the commit, their IDs, and the status.
    const [words, parents] = [record.split(" "), record.lastIndexOf(":") + 1];
    const [mode = "", id = "", bytes = Buffer.alloc(0)] = [words[parents], words.at(-2), records[++at]];
    if (Number(mode) === 0) deleted.push(decodePath(bytes));
    else files.push({ path: decodePath(bytes), bytes, mode, id, revision });
  }
  return { files, deleted };
}

/** Like `filesOfCommits`. A single commit on top of the base needs only the comparison that its review has made already. */
export async function filesBeyondBase(git: Git, commit: string, known: readonly string[], signal: AbortSignal): Promise<Changes> {
  const { tree, parents } = await readCommit(git, commit);
  const isOnTop = known.length === 1 && parents.join() === known[0];
  return isOnTop ? filesOfTree(git, tree, [await treeOf(git, known[0] ?? null)]) : filesOfCommits(git, commit, known, signal);
}

/** Returns the files of a tree that none of its parents has. */
export async function filesOfTree(git: Git, tree: string, parents: readonly string[]): Promise<Changes> {
  const [changes = [], ...others] = await Promise.all(parents.map((parent) => changedPaths(git, parent, tree)));
  const changed = others.map((each) => new Set(each.map(({ path }) => path)));
  const own = changes.filter(({ path }) => changed.every((paths) => paths.has(path)));
  return {
    files: own.flatMap(({ path, bytes, after }) => (after === null ? [] : { ...after, path, bytes, revision: tree })),
    deleted: own.flatMap(({ path, after }) => (after === null ? path : [])),
  };
}
