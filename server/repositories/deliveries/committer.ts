import type { CommitReceipt, NewCommit } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import type { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { expectCloned, noRepository } from "../../sessions/changes/diffs.ts";
import { findPersonalFiles, type PersonalFiles } from "../../sessions/changes/personal-files.ts";
import { changedPaths } from "../../sessions/changes/tree-diff.ts";
import type { Checkpoint } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { commitSubject, MAX_NAMED_PATHS, treeOf } from "../../sessions/git/store-queries.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { Author } from "../folders/user-git.ts";
import { abbreviatedPaths, overlay, readCommit } from "../git-commands.ts";
import type { OutgoingCheck } from "../outgoing/outgoing-check.ts";
import { expectNoSubmoduleEdits, expectUpdatedSubmodules } from "../outgoing/submodules.ts";
import type { SessionConventions } from "./git-conventions.ts";
import { commitInWorkspace, mayRunHooks, type PlannedCommit } from "./workspace-commit.ts";

type Parts = Pick<SessionParts, "git" | "catalogues" | "sandboxPolicy">;

/** The files of a commit: `paths`, or else all but `omitted`. */
interface Selection {
  readonly paths: readonly string[] | undefined;
  readonly omitted: ReadonlySet<string>;
  readonly personal: PersonalFiles["uncommitted"];
}

/** Commits the reviewed files of sessions. */
export class Committer {
  readonly #parts: Parts;
  readonly #history: CheckpointHistory;
  readonly #outgoing: Pick<OutgoingCheck, "check">;

  constructor(parts: Parts, history: CheckpointHistory, outgoing: Pick<OutgoingCheck, "check">) {
    this.#outgoing = outgoing;
    this.#history = history;
    this.#parts = parts;
  }

  /** Call it between turns. Appends `commit.created`. @throws GatewayError CONFLICT, INVALID_STATE; GitError */
  async commit(request: NewCommit, author: Author, call: SessionCall, conventions: SessionConventions | null): Promise<CommitReceipt> {
    const { message, tree, paths, omitPersonal = true, skipHooks } = request;
    const { checkpoints, sandboxes } = this.#parts.git;
    const { session } = call;
    const { tenantId, userId } = call.membership;
    expectCloned(session);
    conventions?.checkHooks();
    const before = await checkpoints.take(tenantId, session);
    if (before === null) throw noRepository();
    expectReviewed(before.tree, tree);
    if (paths === undefined) expectNoSubmoduleEdits(before.skipped);
    const store = await checkpoints.storeOf(tenantId, session.record);
    await expectUpdatedSubmodules(store.git, before, paths);
    const runsHooks = !skipHooks && (await mayRunHooks(this.#parts, tenantId, session.record.agentType));
    const { uncommitted: personal } = await findPersonalFiles(this.#history, session, { store, checkpoint: before, since: before.head });
    const omitted = paths === undefined ? [...personal.keys()].filter((path) => omitPersonal || personal.get(path) === "settings") : [];
    const trees = await planTrees(store, before, { paths, omitted: new Set(omitted), personal });
    const parents = [trees.headTree, ...(before.merging ?? [])];
    await this.#outgoing.check(tenantId, session, { tree: trees.tree, parents, ignoresWorkspace: true });
    const plan = { ...trees, store: store.git, head: before.head, message, author, runsHooks, isOfUser: conventions !== null };
    if (runsHooks) await this.#parts.git.rebuild(session);
    const committing = sandboxes.useForHooks(tenantId, session.record, async (place) =>
      commitInWorkspace(place, plan, await conventions?.hookSettingsIn(place)),
    );
    const [outcome] = await Promise.allSettled([committing]);
    // Hooks may have changed files, also if they have rejected the commit.
    if (runsHooks) await session.workspace.filesPlaced("");
    // The receipt comes from the store, because hooks control what git in the workspace reports.
    const created = (await checkpoints.take(tenantId, session))?.head ?? null;
    const isRejected = outcome.status === "rejected" && outcome.reason instanceof GatewayError && outcome.reason.code === "CONFLICT";
    if (created === null || created === before.head || isRejected) {
      throw outcome.status === "rejected" ? outcome.reason : new GatewayError("INVALID_STATE", "A hook has undone the commit.");
    }
    const commit = (await conventions?.signCommit(created, before, author.email)) ?? created;
    const { tree: committed, message: stored } = await readCommit(store.git, commit);
    const receipt = {
      commit,
      tree: committed,
      ...(committed === plan.tree ? {} : { expectedTree: plan.tree }),
      ...(omitted.length > 0 && { omitted: omitted.slice(0, MAX_NAMED_PATHS) }),
    };
    const subject = commitSubject(stored);
    session.append([{ type: "commit.created", commit, subject, userId, ...(call.isOfJob && { doneBy: "gateway" }) }]);
    session.log.storeResponseToChange(call.responseToStore({ status: 200, body: receipt }));
    return receipt;
  }
}

/** Returns the trees of the commit and of the index after it. */
async function planTrees(
  store: CheckpointStore,
  checkpoint: Checkpoint,
  { paths, omitted, personal }: Selection,
): Promise<Pick<PlannedCommit, "headTree" | "tree" | "index" | "isPartial" | "omitsWork">> {
  const { git } = store;
  const headTree = await treeOf(git, checkpoint.head);
  const all = { headTree, tree: checkpoint.tree, index: checkpoint.tree, isPartial: false, omitsWork: false };
  if (paths === undefined && omitted.size === 0) return all;
  const changes = new Map((await changedPaths(git, headTree, checkpoint.tree)).map((change) => [change.path, change]));
  const named = paths?.map((path, index) => {
    const change = changes.get(normalizePath(path));
    if (change === undefined) throw invalidField(`/paths/${index}`, "must be a file with uncommitted changes");
    return change;
  });
  const chosen = named ?? [...changes.values()].filter(({ path }) => !omitted.has(path));
  for (const { path } of chosen) changes.delete(path);
  if (changes.size === 0) return all;
  if (chosen.length === 0 && checkpoint.merging === undefined) {
    const summary = `There is nothing to commit but personal files: ${abbreviatedPaths([...omitted])}. To commit one, name its path.`;
    throw new GatewayError("INVALID_STATE", safeMessage(summary));
  }
  const omitsWork = [...changes.keys()].some((path) => !personal.has(path));
  const [tree, index] = await Promise.all([overlay(store, headTree, chosen), overlay(store, checkpoint.index, chosen)]);
  return { headTree, tree, index, isPartial: true, omitsWork };
}

/** @throws GatewayError CONFLICT if a person has reviewed another tree */
export function expectReviewed(tree: string, reviewed = tree): void {
  if (tree !== reviewed) throw new GatewayError("CONFLICT", "The files have changed since they were reviewed. Review them again.");
}
