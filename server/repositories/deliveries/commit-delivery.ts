import { resolve } from "node:path";
import type { DeliveryReceipt, NewDelivery } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { Queue } from "../../core/util/queues.ts";
import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { changedPaths, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import type { Checkpoints } from "../../sessions/git/checkpoints.ts";
import { isSessionCommit, resolveRevisions, treeOf } from "../../sessions/git/store-queries.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { Author } from "../folders/user-git.ts";
import { readCommit } from "../git-commands.ts";
import type { OutgoingCheck } from "../outgoing/outgoing-check.ts";
import type { BranchNames } from "../remotes/branch-names.ts";
import { deliverApply } from "./deliver-apply.ts";
import { deliverBranch } from "./deliver-branch.ts";
import { deliverMerge } from "./deliver-merge.ts";
import type { SessionConventions } from "./git-conventions.ts";
import { type Staging, withStaging } from "./staging.ts";

/** The folder that gets the work of a session. */
export interface Destination {
  readonly folder: string;
  /** The branch that a landing merges into. The commit is then known to be the session's. */
  readonly base?: string | undefined;
  /** Author of a merge commit. */
  readonly author: Author;
  /** Null unless the folder is that of the gateway's own user. */
  readonly conventions: SessionConventions | null;
}

/** Number of earlier deliveries by `apply` that the files of a folder are compared with. */
const MAX_APPLIED = 10;

/** Returns the warning for a merge that bypasses the session's open pull request; undefined if it has none. Pure. */
export function openPullRequestWarning({ pullRequest }: SessionRecord): string | undefined {
  if (pullRequest?.state !== "open") return undefined;
  const outlook = "Its server may mark it as merged once the base there has its commits. Otherwise, close it yourself.";
  return `The gateway has left pull request #${pullRequest.number} open. ${outlook}`;
}

/** Returns the changes of a commit whose first parent is `base`; undefined for any other. A landing has read them before. */
async function changesOnTop({ git }: CheckpointStore, commit: string, base: string | undefined): Promise<TreeChange[] | undefined> {
  const { tree, parents } = await readCommit(git, commit);
  return base !== undefined && parents[0] === base ? changedPaths(git, await treeOf(git, base), tree) : undefined;
}

/** Brings the work of sessions into folders, one delivery to a folder at a time. Reads commits only from the session's store. */
export class CommitDelivery {
  readonly #storage: Storage;
  readonly #checkpoints: Checkpoints;
  readonly #history: CheckpointHistory;
  readonly #queue: Queue;
  readonly #names: BranchNames;
  readonly #outgoing: Pick<OutgoingCheck, "check">;

  /** @param queue orders the deliveries to a folder on all gateways */
  constructor(storage: Storage, checkpoints: Checkpoints, queue: Queue, names: BranchNames, outgoing: Pick<OutgoingCheck, "check">) {
    this.#outgoing = outgoing;
    this.#names = names;
    this.#queue = queue;
    this.#storage = storage;
    this.#checkpoints = checkpoints;
    this.#history = new CheckpointHistory(storage);
  }

  /** Appends `commit.delivered`. @throws GatewayError NOT_FOUND, CONFLICT, INVALID_STATE; GitError */
  async deliver(request: NewDelivery, destination: Destination, call: SessionCall): Promise<DeliveryReceipt> {
    const { how = "branch", replaces, expectedBase } = request;
    let { commit } = request;
    const { folder, base, author, conventions } = destination;
    const { session } = call;
    const { tenantId, userId } = call.membership;
    const store = await this.#checkpoints.storeOf(tenantId, session.record);
    if (base === undefined && !(await isSessionCommit(store, commit))) {
      if ((await store.read(commit)) === null) throw new GatewayError("NOT_FOUND", `The session has no commit ${commit}.`);
      if (how !== "apply") throw new GatewayError("INVALID_STATE", "A checkpoint can only be applied. Commit the files first.");
    }
    const ofCommit = base === undefined || expectedBase === undefined ? { commit } : { commit, known: [expectedBase], isForBase: true };
    // `apply` delivers files, and none of their history.
    const work = how === "apply" ? { tree: commit, parents: (await this.#basesOf(session, store)).slice(-1) } : ofCommit;
    await this.#outgoing.check(tenantId, session, work);
    const run = async (staging: Staging): Promise<Omit<DeliveryReceipt, "how"> & { isChanged: boolean }> => {
      if (how === "merge")
        return deliverMerge(staging, await this.#names.follow(tenantId, session), commit, conventions, {
          branch: base,
          expectedBase,
          forward: base === undefined ? undefined : await changesOnTop(store, commit, expectedBase),
        });
      if (how === "apply")
        return { isChanged: await deliverApply(staging, { bases: await this.#basesOf(session, store), target: commit }) };
      const write = async (branch: string) => ({ branch, commit, isChanged: await deliverBranch(staging, branch, commit, replaces) });
      return this.#names.writeInFolder(tenantId, session, commit, write);
    };
    const { layout } = this.#storage;
    const [workspace, scratch] = [layout.workspace(session.record.id), resolve(layout.session(session.record.id), "delivery")];
    return this.#queue.run(folder, async () => {
      commit = (await conventions?.signWork(commit)) ?? commit;
      const options = { folder, workspace, scratch, store: store.path, author, mergeRules: store.mergeRules };
      const { isChanged, warning: ofHook, ...place } = await withStaging(options, run);
      const warning = [how === "merge" && openPullRequestWarning(session.record), ofHook].filter(Boolean).join(" ");
      const receipt = { how, ...place, ...(!isChanged && { unchanged: true }), ...(warning !== "" && { warning: safeMessage(warning) }) };
      if (session.deletion !== null) return receipt;
      const actor = { userId, ...(call.isOfJob && { doneBy: "gateway" as const }) };
      session.append([
        { type: "commit.delivered", commit, how, ...(receipt.branch === undefined ? {} : { branch: receipt.branch }), ...actor },
      ]);
      session.log.storeResponse(call.responseToStore({ status: 200, body: receipt }));
      return receipt;
    });
  }

  /** See `States`. */
  async #basesOf(session: SessionRuntime, { git }: CheckpointStore): Promise<string[]> {
    const [first, applied] = await Promise.all([this.#history.first(session), this.#history.delivered(session, "apply")]);
    const commits = [...[...new Set(applied)].slice(0, MAX_APPLIED), first];
    const found = await resolveRevisions(
      git,
      commits.map((commit) => `${commit}^{commit}`),
    );
    if (first === null || found.at(-1) === null) {
      throw new GatewayError("INVALID_STATE", "The first checkpoint of the session is missing. Commit the work, and merge it instead.");
    }
    return found.filter((commit) => commit !== null);
  }
}
