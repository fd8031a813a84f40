import type { CommitSummary, NewCommit } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { Diffs } from "../../sessions/changes/diffs.ts";
import { changedPaths } from "../../sessions/changes/tree-diff.ts";
import { absentPaths } from "../../sessions/git/checkpoint.ts";
import { isAncestor, treeOf } from "../../sessions/git/store-queries.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { expectNoSubmoduleEdits } from "../outgoing/submodules.ts";
import type { CommitsOperations } from "./commits-operations.ts";
import { expectReviewed } from "./committer.ts";

export interface CommitWorkParts {
  readonly diffs: Pick<Diffs, "ofBranch" | "personalFiles">;
  readonly commits: Pick<CommitsOperations, "create">;
}

export type SkippedSteps = Pick<NewCommit, "skipHooks" | "skipSigning">;

export interface WorkCommit extends SkippedSteps {
  readonly message: string;
  /** Tree of the working files, if a person has reviewed them. */
  readonly reviewed?: string | undefined;
  /** Whether the commit is going to be pushed. */
  readonly isPublished: boolean;
  /** The commit of an earlier approval. `reviewed` then covers only the changes since, which leave out new commits of the folder. */
  readonly approved?: string | undefined;
  /** Whether the caller has just taken a checkpoint. */
  readonly isRead?: boolean;
}

export function needsReview(cause: string, advice = "Review the changes of the session, and deliver them yourself."): GatewayError {
  return new GatewayError("INVALID_STATE", safeMessage(`${cause} ${advice}`));
}

export function notPushed(): GatewayError {
  return needsReview(
    "The work builds on commits of the folder that are not pushed.",
    "Push those first, or review what would be published.",
  );
}

/** Rejects work without a review if it would arrive in part. @param absent see `absentPaths` @throws GatewayError INVALID_STATE */
export function expectNoneAbsent(absent: readonly string[]): void {
  if (absent.length === 0) return;
  const cause = `Nested repositories, worktrees and very large or unreadable files cannot be committed: ${abbreviatedPaths(absent)}.`;
  throw needsReview(cause, "Have the agent merge, remove or ignore them. To continue without them, approve the reviewed tree.");
}

/**
 * Commits what the agent has not, without personal files. Returns the latest commit; null if the session has changed no files.
 *
 * @throws GatewayError INVALID_STATE if a user's own work would be delivered without a review; GitError
 */
export async function commitWork({ diffs, commits }: CommitWorkParts, call: SessionCall, request: WorkCommit): Promise<string | null> {
  const { reviewed, isPublished, approved, isRead, ...fields } = request;
  const { session, membership } = call;
  // What a push would publish depends on a fresh mirror, which only a new checkpoint guarantees.
  const diff = await diffs.ofBranch(membership.tenantId, session, "branch", true, isPublished || !isRead);
  const { store, from, checkpoint, unpushed, failure } = diff;
  if (failure !== undefined) throw failure;
  const { tree, head } = checkpoint;
  expectReviewed(tree, reviewed);
  // Also if nothing else has changed.
  expectNoSubmoduleEdits(checkpoint.skipped);
  if (reviewed === undefined && approved === undefined) expectNoneAbsent(absentPaths(checkpoint.skipped));
  const headTree = await treeOf(store.git, head);
  if (tree === from) return null;
  const { uncommitted, committed } = await diffs.personalFiles(session, diff);
  const edited = [...uncommitted.keys()].filter((path) => uncommitted.get(path) === "edited");
  const mixed = reviewed === undefined ? [...committed.keys(), ...edited] : edited;
  if (mixed.length > 0) throw needsReview(`The work contains uncommitted changes of the folder: ${abbreviatedPaths(mixed)}.`);
  const isCommitted = (await changedPaths(store.git, headTree, tree)).every(({ path }) => uncommitted.has(path));
  if (isCommitted && headTree === from) return null;
  const isSeen = async ([newest]: readonly CommitSummary[]) =>
    approved === undefined ? reviewed !== undefined : isAncestor(store.git, newest?.commit ?? approved, approved);
  if (isPublished && unpushed !== undefined && !(await isSeen(unpushed.commits))) throw notPushed();
  if (isCommitted) return head;
  const body = { ...fields, tree, omitPersonal: true };
  const { commit, expectedTree } = (await commits.create({ sessionId: session.record.id, body }, call)).body;
  // The next owner may have to deliver it.
  await session.workspace.storeFolder();
  if (reviewed !== undefined && expectedTree !== undefined)
    throw new GatewayError("CONFLICT", "A hook has changed the commit. Review the files again.");
  return commit;
}
