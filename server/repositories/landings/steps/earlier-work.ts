/* Finds the work of a session in a base. */
import { resolve } from "node:path";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { mergeTree } from "../../../sessions/changes/trees.ts";
import { CheckpointStore, ONLY_CHECKPOINTS } from "../../../sessions/git/checkpoint-store.ts";
import { sendObjects } from "../../../sessions/git/copy-objects.ts";
import { GitError } from "../../../sessions/git/git.ts";
import { isAncestor, resolveRevisions } from "../../../sessions/git/store-queries.ts";
import type { Tip } from "../../branch/branch-tips.ts";
import { nameOf } from "../tasks/task-order.ts";
import { LackingWork, type Step } from "./step.ts";

/** @throws LackingWork unless the base has the work of the sessions that have landed before this one */
export async function expectEarlierWork(step: Step, base: Tip): Promise<void> {
  for (const { sessionId, commit } of step.landing.needed ?? []) {
    const [known] = await resolveRevisions((await step.workspace.store()).git, [commit]);
    const isStored = known !== null || (await copyWork(step, sessionId, commit, base.commit));
    if (!isStored || !(await hasReached(step, commit, base)))
      throw new LackingWork(
        sessionId,
        `The work of ${nameOf(sessionId, step.landing.concealed)} has landed, but ${base.name} lacks its commit ${commit.slice(0, 10)}.`,
      );
  }
}

/**
 * Whether a base has the work of a commit. A squash or a rebase makes other commits, so this looks for one to which a merge adds nothing.
 *
 * @param since a commit that is older than the merge
 */
export async function hasReached({ workspace }: Step, head: string, { commit: tip }: Tip, since = head): Promise<boolean> {
  const store = await workspace.store();
  if (await isAncestor(store.git, head, tip)) return true;
  // Later commits may have changed the same lines again.
  const log = await store.git.text(["log", "--first-parent", "--format=%H %T", tip, `^${since}`, "--"]);
  for (const line of log.split("\n").filter(Boolean)) {
    const [commit = "", tree] = line.split(" ");
    const merged = await mergeTree(store, commit, head);
    if (merged.isClean && merged.tree === tree) return true;
  }
  return false;
}

/** Copies only the commits of the work of another session, to which no ref leads. Returns false if the session was deleted. */
export async function copyWork(
  { parts, key: { tenantId }, workspace, signal }: Step,
  sessionId: string,
  head: string,
  base: string,
): Promise<boolean> {
  const to = await workspace.store();
  const copy = async (layout: Layout) => {
    const from = await CheckpointStore.open(resolve(layout.checkpoints(sessionId)), null);
    // The copy of a store from another gateway lacks the mirror.
    const git = from.git.with({ GIT_ALTERNATE_OBJECT_DIRECTORIES: JSON.stringify(resolve(to.path, "objects")) });
    const receive = (pack: AsyncIterable<Uint8Array>) => to.receive(pack, [], signal);
    return sendObjects({ from: git, revisions: [head, `^${base}`], receive, signal });
  };
  return parts.storage.files.sessions.read(tenantId, sessionId, copy, ONLY_CHECKPOINTS).catch((error: NodeJS.ErrnoException) => {
    if (error instanceof GitError || error.code === "ENOENT") return false;
    throw error;
  });
}
