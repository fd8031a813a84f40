import { LRUCache } from "lru-cache";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { BranchComparison, BranchState, BranchUpdateReceipt, NewBranchUpdate } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { reportStep } from "../../core/request/progress.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { cached } from "../../core/util/cached.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { type Diffs, expectCloned, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { findPersonalFiles } from "../../sessions/changes/personal-files.ts";
import { tryMerge } from "../../sessions/changes/trees.ts";
import type { Checkpoint } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { MAX_NAMED_PATHS } from "../../sessions/git/store-queries.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { workspaceOf } from "../../sessions/session-record.ts";
import type { UpdateDownloads } from "../clones/update-downloads.ts";
import { authorOf } from "../deliveries/commits-operations.ts";
import type { GitConventions } from "../deliveries/git-conventions.ts";
import type { OutgoingCheck } from "../outgoing/outgoing-check.ts";
import { lackingCommits } from "../pull-requests/push/rebased-commits.ts";
import type { RepositoryTrust } from "../trust/repository-trust.ts";
import { BranchTips, type BranchTipsOptions, type Side, type Tip, type Tips } from "./branch-tips.ts";
import { BranchUpdate, type UpdateSituation } from "./branch-update.ts";
import { findUnfinished } from "./unfinished.ts";
import { actionError, UpdateWorkspace, type UpdateWorkspaceOptions } from "./update-workspace.ts";

export interface BranchOperationsOptions extends BranchTipsOptions, UpdateWorkspaceOptions {
  readonly diffs: Pick<Diffs, "current">;
  readonly conventions: Pick<GitConventions, "of">;
  readonly downloads: Pick<UpdateDownloads, "around">;
  readonly outgoing: Pick<OutgoingCheck, "check">;
  readonly trust: Pick<RepositoryTrust, "restrictedFiles">;
}

/** Choices for an update that only the gateway can make. */
interface UpdateOverrides extends Pick<UpdateSituation, "message" | "tree"> {
  /** The commit of the base to update from, which the store has. By default the newest one is fetched. */
  readonly base?: Tip | undefined;
}

type Counts = Pick<BranchComparison, "ahead" | "behind" | "conflicts">;

const SIDES = ["base", "folder", "pushed"] as const;
const CACHED_COMPARISONS = 500;

/** REST operations of `/api/v1/sessions/{sessionId}/branch`. */
export class BranchOperations implements rest.SessionBranchOperations<SessionCall> {
  readonly #options: BranchOperationsOptions;
  readonly #history: CheckpointHistory;
  readonly #tips: BranchTips;
  /** By session, side, checkpoint, commit and rules, so that polling compares nothing twice. */
  readonly #counts = new LRUCache<string, Counts>({ max: CACHED_COMPARISONS });

  constructor(options: BranchOperationsOptions) {
    this.#options = options;
    this.#history = new CheckpointHistory(options.storage);
    this.#tips = new BranchTips(options);
  }

  read({ fetch: mayFetch, takeCheckpoint }: rest.SessionBranchReadInput, call: SessionCall) {
    return reportingGitErrors(async () => {
      const { record } = call.session;
      const { checkpoints } = this.#options.git;
      const { checkpoint, warnings } = await this.#options.diffs.current(call.membership.tenantId, call.session, takeCheckpoint);
      const { head } = checkpoint;
      const { tips, lastPush } = await this.#tipsOf(call, mayFetch);
      // The fetch may have created the mirror, from which the store borrows.
      const store = await checkpoints.storeOf(call.membership.tenantId, record);
      const [base, folder, pushed] = await Promise.all(SIDES.map((side) => this.#compare(store, checkpoint, tips, side)));
      const unfinished = await findUnfinished(store, workspaceOf(this.#options.storage.layout, record), checkpoint);
      const isOutdated = tips.isFetching || tips.failure !== undefined;
      const body: BranchState = {
        head,
        isPushed: head !== null && (pushed?.ahead === 0 || (isOutdated && lastPush === head)),
        method: tips.method,
        ...omitUndefined({
          base,
          folder,
          pushed,
          missingBase: tips.missingBase,
          operation: unfinished?.view,
          isFetching: tips.isFetching || undefined,
          warning: warningOf([...warnings, tips.failure]),
        }),
      };
      return { status: 200, body } as const;
    });
  }

  async update({ body }: rest.SessionBranchUpdateInput, call: SessionCall, overrides: UpdateOverrides = {}) {
    for (const field of (body.action ?? "start") === "start" ? [] : (["from", "method"] as const)) {
      if (body[field] !== undefined) throw invalidField(`/${field}`, "is only allowed for the action start");
    }
    const { session } = call;
    await session.scope.admit(call);
    if (session.record.inPlaceFolder !== null)
      throw new GatewayError("INVALID_STATE", "The session works in your folder. Update it there.");
    expectCloned(session);
    let receipt!: BranchUpdateReceipt;
    // The commits can bring settings that a running agent would load.
    const isRestricted = await this.#options.trust.restrictedFiles(call.membership.tenantId, session.record);
    await session.betweenTurns(isRestricted !== null, async () => {
      receipt = await reportingGitErrors(() => this.#update(body, call, isRestricted, overrides));
    });
    await session.log.whenPersisted();
    return { status: 200, body: receipt } as const;
  }

  async #update(
    request: NewBranchUpdate,
    call: SessionCall,
    isRestricted: UpdateSituation["isRestricted"],
    { base, message, tree }: UpdateOverrides,
  ): Promise<BranchUpdateReceipt> {
    const { session, membership } = call;
    const isStart = (request.action ?? "start") === "start";
    const workspace = new UpdateWorkspace(this.#options, call);
    const { store, checkpoint, unfinished } = await workspace.read();
    if (isStart !== (unfinished === null)) {
      throw actionError(isStart ? "An earlier operation of git is unfinished. Continue or abort it first." : "No operation is unfinished.");
    }
    if (isStart) reportStep("Fetching");
    const { tips } = await this.#tipsOf(call, isStart && base === undefined);
    reportStep("Updating the branch");
    const update = new BranchUpdate({
      record: session.record,
      isRestricted,
      checkMerge: (tree, parents) => this.#options.outgoing.check(membership.tenantId, session, { tree, parents, ignoresWorkspace: true }),
      withDownloads: (incoming, write) => this.#options.downloads.around(membership.tenantId, session.record, incoming, write),
      message,
      tree,
      workspace,
      store,
      checkpoint,
      personal: (await findPersonalFiles(this.#history, session, { store, checkpoint, since: checkpoint.head })).uncommitted,
      author: await authorOf(call, tips.ownFolder),
      conventions: await this.#options.conventions.of(membership.tenantId, session, request),
    });
    const { event, warning, ...result } = await (unfinished === null
      ? update.start({ ...tips, base: base ?? tips.base }, request.from ?? "base", request.method ?? tips.method)
      : update.end(unfinished, request));
    const isOutdated = isStart && (tips.isFetching || tips.failure !== undefined);
    const outdated = isOutdated ? ["The update has used what was last fetched.", tips.failure] : [];
    const receipt = { ...result, ...omitUndefined({ warning: warningOf([warning, ...outdated]) }) };
    if (event === undefined) return receipt;
    const hasConflicts = receipt.outcome === "conflicts";
    const actor = { userId: membership.userId, ...(call.isOfJob && { doneBy: "gateway" as const }) };
    session.append([{ type: "branch.updated", commit: receipt.head, ...event, hasConflicts, ...actor }]);
    session.log.storeResponseToChange(call.responseToStore({ status: 200, body: receipt }));
    return receipt;
  }

  async #tipsOf({ session, membership }: SessionCall, isForced: boolean) {
    const [lastPush] = await this.#history.delivered(session, "push");
    return { lastPush, tips: await this.#tips.of(membership.tenantId, session.record, { isForced, lastPush }) };
  }

  async #compare(store: CheckpointStore, checkpoint: Checkpoint, tips: Tips, side: Side): Promise<BranchComparison | undefined> {
    const tip = tips[side];
    if (tip === undefined) return undefined;
    const rules = tip.commit === checkpoint.head ? "" : (await store.mergeRules()).fingerprint;
    const key = [store.path, side, checkpoint.id, tip.commit, rules].join(" ");
    const counts = await cached(this.#counts, key, () => countsOf(store, checkpoint, tip.commit, side));
    return { ...tip, ...counts };
  }
}

async function countsOf(store: CheckpointStore, { id, head, merging }: Checkpoint, tip: string, side: Side): Promise<Counts> {
  if (head === null) return { ahead: 0, behind: Number(await store.git.text(["rev-list", "--count", tip, "--"])) };
  if (head === tip) return { ahead: 0, behind: 0, conflicts: [] };
  const counted = await store.git.text(["rev-list", "--left-right", "--count", `${head}...${tip}`, "--"]);
  const [ahead = 0, all = 0] = counted.split("\t").map(Number);
  const behind = side === "pushed" && all > 0 ? (await lackingCommits(store, tip, head)).commits.length : all;
  if (behind === 0) return { ahead, behind, conflicts: [] };
  // The checkpoint is a commit of the working files, and contains an unfinished merge.
  const merges = await Promise.all((ahead === 0 || merging ? [id] : [id, head]).map((commit) => tryMerge(store, commit, tip, head)));
  const conflicts = [...new Set(merges.flatMap((merged) => merged?.conflicts ?? []))].sort().slice(0, MAX_NAMED_PATHS);
  return { ahead, behind, ...(!merges.includes(null) && { conflicts }) };
}

function warningOf(sentences: readonly (string | undefined)[]): string | undefined {
  const text = sentences.filter(Boolean).join(" ");
  return text === "" ? undefined : safeMessage(text);
}
