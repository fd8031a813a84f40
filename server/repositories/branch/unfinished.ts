import { join } from "node:path";
import type { UnfinishedOperation } from "../../../generated/gateway/types.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { withCheckedOut } from "../../sessions/changes/merge-repository.ts";
import { changedPaths, SUBMODULE } from "../../sessions/changes/tree-diff.ts";
import { type Checkpoint, EMPTY_TREE } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { expectSuccess, splitRecords } from "../../sessions/git/git.ts";
import { MAX_NAMED_PATHS } from "../../sessions/git/store-queries.ts";
import { OPERATIONS } from "../git-commands.ts";
import { resolvePrompt } from "./prompts.ts";

/** The last update that has left conflicts. */
interface StoppedUpdate {
  /** IDs of the checkpoints around it. */
  readonly before: string;
  readonly after: string;
  /** Message of its merge commit. */
  readonly message: string;
}

/** A `StoppedUpdate` that is still unfinished. */
interface OwnUpdate {
  readonly before: Checkpoint;
  readonly after: Checkpoint;
  readonly message: string;
  /** The files that it has left unmerged. */
  readonly conflicts: ReadonlySet<string>;
}

/** An operation that has stopped in a workspace. */
export interface Unfinished {
  readonly view: UnfinishedOperation;
  /** All unmerged files. */
  readonly conflicts: readonly string[];
  /** The conflicting files that still have conflict markers. */
  readonly marked: readonly string[];
  /** The marked files, and the unmerged ones that are still as the gateway has written them. Not every conflict leaves markers. */
  readonly unresolved: readonly string[];
  /** Set if the gateway has begun it. */
  readonly own: OwnUpdate | null;
}

/** File of a store with its `StoppedUpdate`. */
const RECORD = "update.json";
/** The first marker of the gateway's own merges, whose attributes may have had another size. */
const OWN_MARKER = "^<+ [0-9a-f]{40}";
const DEFAULT_MARKER_SIZE = 7;

/** Records an update that leaves conflicts, so that it can be continued and aborted. */
export function recordStopped(store: CheckpointStore, update: StoppedUpdate): Promise<void> {
  return replaceFile(join(store.path, RECORD), JSON.stringify(update));
}

/** Returns the operation that has stopped in a workspace; null if there is none. Runs no git in it. */
export async function findUnfinished(store: CheckpointStore, workspace: string, checkpoint: Checkpoint): Promise<Unfinished | null> {
  const kind = await kindOf(workspace, checkpoint);
  if (kind === null) return null;
  const { paths: conflicts, hasSubmodules } = await readUnmerged(store, checkpoint);
  const own = kind === "merge" || kind === "uncommitted" ? await ownUpdate(store, checkpoint) : null;
  const marked = await markedPaths(store, checkpoint.tree, conflicts);
  const view = {
    kind,
    conflicts: conflicts.slice(0, MAX_NAMED_PATHS),
    hasMarkers: marked.length > 0,
    canAbort: own !== null || kind !== "uncommitted",
    prompt: resolvePrompt(kind, conflicts, hasSubmodules, own?.message),
  };
  const edited = own && new Set((await changedPaths(store.git, own.after.tree, checkpoint.tree)).map(({ path }) => path));
  const unresolved = [...new Set([...marked, ...conflicts.filter((path) => edited?.has(path) === false)])];
  return { view, conflicts, marked, unresolved, own };
}

async function kindOf(workspace: string, { merging, conflicts }: Checkpoint): Promise<UnfinishedOperation["kind"] | null> {
  for (const [entry, kind] of Object.entries(OPERATIONS)) if ((await statWorkspaceEntry(workspace, `.git/${entry}`)) !== null) return kind;
  if (merging !== undefined) return "merge";
  return conflicts === undefined ? null : "uncommitted";
}

async function readUnmerged({ git }: CheckpointStore, { conflicts }: Checkpoint): Promise<{ paths: string[]; hasSubmodules: boolean }> {
  const entries = conflicts === undefined ? [] : await git.records(["ls-tree", "-r", "-z", conflicts]);
  const paths = entries.map((entry) => entry.slice(entry.indexOf("\t") + "\t1/".length));
  return { paths: [...new Set(paths)].sort(), hasSubmodules: entries.some((entry) => entry.startsWith(SUBMODULE)) };
}

/** Returns those of some paths that have conflict markers in a tree. */
export async function markedPaths(store: CheckpointStore, tree: string, paths: readonly string[]): Promise<string[]> {
  if (paths.length === 0) return [];
  const input = paths.map((path) => `${path}\0`).join("");
  const sizes = await withCheckedOut(store, tree, (git) => git.records(["check-attr", "-z", "--stdin", "conflict-marker-size"], { input }));
  const marked: string[] = [];
  for (const [size, all] of Map.groupBy(paths, (_, at) => markerSize(sizes[at * 3 + 2]))) {
    const search = ["--literal-pathspecs", "grep", "-l", "-z", "-E", `^(<{${size}}|>{${size}}) |${OWN_MARKER}`, tree, "--"];
    for (let at = 0; at < all.length; at += MAX_NAMED_PATHS) {
      const found = await store.git.run([...search, ...all.slice(at, at + MAX_NAMED_PATHS)]);
      if (found.exitCode !== 1) expectSuccess(found);
      marked.push(...splitRecords(found.output).map((entry) => entry.slice(`${tree}:`.length)));
    }
  }
  return marked;
}

/** Regular expressions on macOS count only up to 255. Pure. */
function markerSize(attribute = ""): number {
  const size = Number.parseInt(attribute, 10);
  return size > 0 && size <= 255 ? size : DEFAULT_MARKER_SIZE;
}

async function ownUpdate(store: CheckpointStore, { head, branch, merging, conflicts = EMPTY_TREE }: Checkpoint): Promise<OwnUpdate | null> {
  const text = await readIfExists(join(store.path, RECORD));
  if (text === null) return null;
  const stopped = JSON.parse(text) as StoppedUpdate;
  const [before, after] = await Promise.all([store.read(stopped.before), store.read(stopped.after)]);
  if (before === null || after?.head !== head || after.branch !== branch || String(after.merging) !== String(merging)) return null;
  // A later operation, such as `git stash pop`, can leave other conflicts in the same files.
  const stages = await changedPaths(store.git, after.conflicts ?? EMPTY_TREE, conflicts);
  if (stages.some((stage) => stage.after !== null)) return null;
  return { before, after, message: stopped.message, conflicts: new Set((await readUnmerged(store, after)).paths) };
}
