import type { ChangedFile } from "../../../generated/gateway/types.ts";
import { type Checkpoint, EMPTY_TREE } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import type { Git } from "../git/git.ts";
import { decodePath, splitBytes } from "../git/git.ts";
import { BASE_REFS, treeOf } from "../git/store-queries.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { CheckpointHistory } from "./checkpoint-history.ts";
import { changedFiles, changedPaths, type TreeChange } from "./tree-diff.ts";

type Kind = NonNullable<ChangedFile["personal"]>;

/** The files of a checkpoint that are not the work of its session. */
export interface PersonalFiles {
  /** Files with uncommitted changes, by path. */
  readonly uncommitted: ReadonlyMap<string, Kind>;
  /** Included files in commits that the agent has made, and that nobody has pushed yet. */
  readonly committed: ReadonlyMap<string, Kind>;
}

interface Reviewed {
  readonly store: CheckpointStore;
  readonly checkpoint: Checkpoint;
  /** The commits that this one contains are not the session's; null if none is. */
  readonly since: string | null;
}

export const NO_PERSONAL_FILES: PersonalFiles = { uncommitted: new Map(), committed: new Map() };

/** Files in which agents keep the settings of one person for a project. They count in any folder. */
export const LOCAL_SETTINGS = [".claude/settings.local.json", "CLAUDE.local.md", ".gemini/.env"];

const EMPTY_FILE = "e69de29bb2d1d6434b8b29ae775ad8c2e48c5391";

/** Finds the uncommitted files that a session began with, and the local settings of agents. @throws GitError */
export async function findPersonalFiles(history: CheckpointHistory, session: SessionRuntime, reviewed: Reviewed): Promise<PersonalFiles> {
  const { store, checkpoint, since } = reviewed;
  const { git } = store;
  const head = await treeOf(git, checkpoint.head);
  const [changes, startId] = await Promise.all([changedPaths(git, head, checkpoint.tree), history.beforeWork(session)]);
  const start = startId === null ? null : await store.read(startId);
  const included = byPath(start === null ? [] : await changedPaths(git, start.head ?? EMPTY_TREE, start.tree));
  const [uncommitted, committed] = [new Map<string, Kind>(), new Map<string, Kind>()];
  if (start !== null && included.size > 0) {
    const [edited, chosen, pushed] = await Promise.all([
      changedPaths(git, start.tree, checkpoint.tree).then(byPath),
      history.committed(session),
      history.delivered(session, "push"),
    ]);
    const kindOf = (path: string) => (edited.has(path) ? "edited" : "included");
    const settled = await pathsOfCommits(git, checkpoint.head, [start.head]);
    // After a commit of a file, further edits are the session's alone.
    const isPending = (path: string) => included.has(path) && !(settled.has(path) && edited.has(path));
    for (const path of await withRenamed(git, checkpoint, changes, included, isPending)) uncommitted.set(path, kindOf(path));
    for (const path of await pathsOfCommits(git, checkpoint.head, [start.head, since, ...pushed], new Set(chosen))) {
      if (included.has(path)) committed.set(path, kindOf(path));
    }
  }
  for (const { path, after } of changes) {
    if (after !== null && LOCAL_SETTINGS.some((name) => `/${path}`.endsWith(`/${name}`))) uncommitted.set(path, "settings");
  }
  // The commit of a merge must not drop what the other side has changed.
  for (const other of uncommitted.size === 0 ? [] : (checkpoint.merging ?? [])) {
    for (const { path } of await changedPaths(git, head, other)) uncommitted.delete(path);
  }
  return { uncommitted, committed };
}

/** Returns the uncommitted paths of pending files, and those to which they were moved or copied. */
async function withRenamed(
  git: Git,
  { head, tree }: Checkpoint,
  changes: readonly TreeChange[],
  included: ReadonlyMap<string, TreeChange>,
  isPending: (path: string) => boolean,
): Promise<Set<string>> {
  const contents = new Set([...included.values()].flatMap(({ path, after }) => (after !== null && isPending(path) ? after.id : [])));
  contents.delete(EMPTY_FILE);
  const found = new Set(changes.filter(({ path, after }) => isPending(path) || contents.has(after?.id ?? "")).map(({ path }) => path));
  for (const { path, oldPath } of found.size === 0 ? [] : await changedFiles(git, head ?? EMPTY_TREE, tree)) {
    if (oldPath !== undefined && (found.has(path) || found.has(oldPath))) found.add(path).add(oldPath);
  }
  return found;
}

/** Returns the paths that the commits up to `head` change, without merges, `skipped`, and the commits that `bases` or updates contain. */
async function pathsOfCommits(git: Git, head: string | null, bases: readonly (string | null)[], skipped = new Set<string>()) {
  if (head === null || bases.includes(head)) return new Set<string>();
  const range = [head, ...bases.flatMap((base) => (base === null ? [] : `^${base}`)), ""].join("\n");
  const args = ["rev-list", "--no-merges", "--ignore-missing", "--stdin", "--not", `--glob=${BASE_REFS}*`];
  const commits = (await git.text(args, { input: range })).split("\n");
  const input = commits.flatMap((commit) => (commit === "" || skipped.has(commit) ? [] : `${commit}\n`)).join("");
  const output = await git.bytes(["diff-tree", "--stdin", "-r", "-z", "--root", "--name-only", "--no-commit-id"], { input });
  return new Set(splitBytes(output, "\0").map(decodePath));
}

function byPath(changes: readonly TreeChange[]): Map<string, TreeChange> {
  return new Map(changes.map((change) => [change.path, change]));
}
