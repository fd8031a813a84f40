import { join } from "node:path";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside } from "../../files/workspace/workspace-path.ts";
import { type Checkpoint, encodeCheckpoint } from "./checkpoint.ts";
import { ALTERNATES, alternatesLine, type CheckpointStore } from "./checkpoint-store.ts";
import { copyObjects, sendObjects } from "./copy-objects.ts";
import { GitError } from "./git.ts";
import type { GitPlace } from "./git-sandboxes.ts";
import { currentCopy, type IndexCopy, type IndexRequest } from "./index-copy.ts";
import { hasLfsContent, storeLfsContent } from "./lfs-content.ts";
import { type SnapshotRequest, snapshot } from "./snapshot.ts";
import { treeOf } from "./store-queries.ts";
import { openWorkTree } from "./work-tree.ts";

export interface CheckpointRequest extends SnapshotRequest {
  /** A checkpoint that the store is known to have. */
  readonly previous: Pick<Checkpoint, "id" | "head"> | null;
  /** Called when the working files have been read. */
  readonly onRead: () => void;
  /** See `ObjectCopy`. */
  readonly isPlain?: boolean;
}

/** State of a workspace whose index and files are exactly those of a commit of the mirror. */
export interface CleanCheckout extends Pick<Checkpoint, "branch"> {
  readonly head: string;
}

const MAX_ALTERNATES_BYTES = 8192;

/** Reads the state of a workspace in its sandbox, and adds it to the store. @throws GitError */
export async function takeCheckpoint(request: CheckpointRequest): ReturnType<typeof snapshot> {
  const { place, store, previous, earlier, onRead, signal } = request;
  await checkBorrowing(place);
  const git = await openWorkTree(place);
  const taken = await snapshot(request, git);
  const { checkpoint } = taken;
  onRead();
  if (checkpoint.id === previous?.id || checkpoint.id === earlier?.checkpoint.id) return taken;
  const receive = (pack: AsyncIterable<Uint8Array>) => store.receive(pack, [checkpoint.id], signal);
  // A new scratch folder lacks the earlier checkpoint. Plain packs and LFS need the list of the new objects.
  const last = earlier?.copy.scratch === place.scratch && !request.isPlain ? earlier.checkpoint : null;
  if (last !== null && differsOnlyInFiles(last, checkpoint) && !(await hasLfsContent(place.workspace))) {
    const revisions = [checkpoint.id, "--not", last.id, last.tree, last.index];
    if (await sendObjects({ from: git, revisions, receive, signal })) return taken;
  }
  // Only the store may still have the uncommitted files that were not read again.
  const options = ["--ignore-missing", ...(earlier?.stamps.size ? ["--missing=print"] : [])];
  const known = await knownCommits(store, place, previous, checkpoint, signal);
  const isCopied = await copyObjects({
    from: git,
    to: store.git,
    // The workspace may have lost commits that the store has. The store itself rejects a pack that lacks something.
    revisions: [...options, checkpoint.id, "--not", ...known.flatMap((commit) => [commit, `${commit}^{tree}`])],
    prepare: (missing) => storeLfsContent(git, place.workspace, store, missing, signal),
    receive,
    isPlain: request.isPlain,
    signal,
  });
  if (!isCopied) await store.keep([checkpoint.id], signal);
  return taken;
}

/** Does the part of a first checkpoint that reads no working file. @throws GitError */
export async function copyFirstIndex(request: IndexRequest): Promise<IndexCopy> {
  await checkBorrowing(request.place);
  return currentCopy(request, await openWorkTree(request.place), undefined);
}

/** Adds the checkpoint of a clean checkout to the store. Needs no sandbox, and reads no working file. @throws GitError */
export async function storeCheckout(store: CheckpointStore, { head, branch }: CleanCheckout, signal: AbortSignal): Promise<Checkpoint> {
  const tree = await treeOf(store.git, head);
  const { checkpoint, objects } = encodeCheckpoint({ tree, index: tree, head, branch, skipped: [], intended: [] });
  for (const { bytes } of objects) {
    await store.git.bytes(["hash-object", "-w", "-t", "commit", "--stdin"], { input: bytes.subarray(bytes.indexOf(0) + 1), signal });
  }
  await store.keep([checkpoint.id], signal);
  return checkpoint;
}

/** Whether a checkpoint adds no commits or staged files to an earlier one. The mirror may have those, and they can be many. Pure. */
function differsOnlyInFiles(earlier: Checkpoint, { head, index, merging }: Checkpoint): boolean {
  return head === earlier.head && index === earlier.index && merging === undefined;
}

/** Returns commits that the store has, and whose history therefore need not be listed. */
async function knownCommits(
  store: CheckpointStore,
  { mirror }: GitPlace,
  previous: CheckpointRequest["previous"],
  { head }: Checkpoint,
  signal: AbortSignal,
): Promise<string[]> {
  const earlier = previous?.head == null ? [] : [previous.head];
  if (head === null || head === previous?.head || mirror === null) return earlier;
  return [
    ...earlier,
    ...(await store.git.text(["rev-list", "--no-walk", "--max-count=20", "--alternate-refs", "--ignore-missing", head], { signal }))
      .split("\n")
      .filter(Boolean),
  ];
}

/**
 * Without isolation, git would read the objects of any repository that the workspace names. Corrects the path of the session's own mirror,
 * which changes when a backup with `Layout.workspaces` is restored.
 */
async function checkBorrowing({ workspace, mirror, isIsolated }: GitPlace): Promise<void> {
  if ((await statWorkspaceEntry(workspace, ALTERNATES)) === null) return;
  const line = (await readInside(workspace, ALTERNATES, MAX_ALTERNATES_BYTES).catch(nullIfOutside))?.toString().trim();
  if (mirror !== null) {
    const expected = alternatesLine(join(workspace, ".git"), mirror);
    if (line === expected.trim()) return;
    const isOwnMirror = line?.endsWith(`/tenants/${mirror.split("/").slice(-3).join("/")}/objects`) && !line.includes("\n");
    if (isOwnMirror) return writeWorkspaceFile(workspace, ALTERNATES, expected);
  }
  if (isIsolated || line === "") return;
  throw new GitError("The repository borrows objects from another one. Run `git repack -a -d`, and delete .git/objects/info/alternates.");
}
