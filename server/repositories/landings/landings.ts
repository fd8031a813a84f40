import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { LandingWay } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { found } from "../../core/request/resource.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { memberCall, requesterOf } from "../../sessions/api/background/member-call.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { gitProblem } from "../../sessions/git/git-version.ts";
import type { Intervention } from "../../sessions/runtime/session-projection.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { DEFAULT_NAME, promptTitle } from "../../sessions/session-naming.ts";
import { isFinalLandingState } from "../../sessions/session-record.ts";
import { notPushed } from "../deliveries/commit-work.ts";
import { checkCommitMessage } from "../deliveries/commits-operations.ts";
import { orElse } from "../failures.ts";
import { agreementNeeded } from "../pull-requests/host-access/own-login.ts";
import { expectRegistered, repositoryRemoved } from "../remotes/removed-repository.ts";
import { readTestSettings } from "../test-runs/test-settings.ts";
import { beginLanding } from "./landing-machine.ts";
import { type LandingParts, requireMerger } from "./landing-parts.ts";
import { hasSettings, retryProblem } from "./landing-settings.ts";
import type { Cause } from "./landing-store.ts";
import { LandingWorkspace } from "./landing-workspace.ts";
import { expectRepairsRead, hasUnclearedRepair, undoRepairs } from "./leftover-repairs.ts";
import {
  type Approval,
  checkLandingOptions,
  hasEnded,
  type LandingRequest,
  type LandingSettings,
  type StoredLanding,
  statusOf,
  type Work,
} from "./stored-landing.ts";
import { admitPredecessors } from "./tasks/release-job.ts";

type Terms = Pick<StoredLanding, "id" | "repositoryId" | "way" | "base" | "options">;

type ApprovedWork = Work & Pick<Approval, "isInAdvance">;

/** The effect of a stop on a held repair. */
interface Undoing {
  readonly message?: string;
  readonly discardId?: string;
}

const INTERVENTIONS: Readonly<Record<Intervention["type"], string>> = {
  turn_started: "A new prompt has ended the landing.",
  steered: "Guidance for the agent has ended the landing.",
  session_rewound: "A rewind has ended the landing.",
  archived: "The session was archived.",
};

/** Starts, continues and stops landings, on the owner of their session. Methods throw a GatewayError. */
export class Landings {
  readonly #parts: LandingParts;
  readonly #approvals = new SerialQueue();
  readonly #records = new SerialQueue();

  constructor(parts: LandingParts) {
    this.#parts = parts;
  }

  start(call: SessionCall, request: LandingRequest, also?: Cause["also"], automationId?: string): Promise<StoredLanding> {
    const { store, now } = this.#parts;
    const { session, membership, actor } = call;
    const { tree, confirmUnread, way: _way, ...chosen } = request;
    const { task, after } = request;
    const isInAdvance = task !== undefined || automationId !== undefined;
    return this.#approving(session, async () => {
      checkTaskOptions(request, isInAdvance);
      const concealed = after && (await admitPredecessors(this.#parts, call, after));
      session.assertChangeable();
      const ofGit = await gitProblem();
      if (ofGit !== null) throw new GatewayError("INVALID_STATE", ofGit);
      const { id: sessionId, name, source, pullRequest } = session.record;
      const latest = await store.latest(membership.tenantId, sessionId);
      if (latest?.phase === "held") throw new GatewayError("INVALID_STATE", "The session has a held landing. Approve or stop that one.");
      if (latest !== null && !hasEnded(latest.phase))
        throw new GatewayError("INVALID_STATE", "The session is already landing. Stop that first.");
      const way = await this.#wayFor(call, request);
      const open = way === "pull_request" && pullRequest?.state === "open" ? pullRequest : null;
      const needsDraft = chosen.commitMessage === undefined;
      const commitMessage = chosen.commitMessage ?? ((name === DEFAULT_NAME && promptTitle(task ?? "")) || name);
      const reviewer = await this.#reviewerFor(call, request, isInAdvance);
      const job = chosen.job ?? (latest?.phase === "stopped" ? latest.options.job : undefined);
      const options = { ...chosen, commitMessage, ...omitUndefined({ reviewer, job }) };
      const terms = { id: randomUUID(), repositoryId: source?.repositoryId ?? "", way, base: open?.base ?? source?.ref ?? "", options };
      if (needsDraft && task === undefined) Object.assign(options, await new LandingWorkspace(this.#parts, session, terms).draft(call));
      const approval = await this.#approvalOf(call, terms, async (workspace, own) => {
        if (isInAdvance) return this.#workInAdvance(call, workspace, way);
        await expectRepairsRead(this.#parts, call, workspace, confirmUnread);
        return workspace.commitApproved(own, tree, undefined);
      });
      const earlierPullRequest = pullRequest?.state === "merged" ? pullRequest.number : undefined;
      const facts = {
        sessionId,
        needsDraft: needsDraft && task !== undefined,
        ...omitUndefined({ automationId, concealed, earlierPullRequest }),
      };
      const landing = beginLanding({ ...terms, ...facts, approval }, now());
      await store.insert(membership.tenantId, landing, { actor, ...(also && { also }) });
      if (task !== undefined) await this.#parts.sessions.sessions.nameAfter(task, session, membership.tenantId);
      return landing;
    });
  }

  approve(call: SessionCall, landingId: string, tree: string | undefined, cause: Cause): Promise<StoredLanding> {
    return this.#approving(call.session, async () => {
      const before = await this.find(call, landingId);
      if (before.phase !== "held") throw notHeld();
      if (before.isTaskDue && tree !== undefined) throw invalidField("/tree", "is only allowed once the task is done");
      const approval = await this.#approvalOf(call, before, async (workspace, own) =>
        before.isTaskDue ? before.approval : workspace.commitApproved(own, tree, before.approval.head),
      );
      // A rejected approval must dismiss nothing, and the next step reads the findings.
      await this.#parts.reviews.dismiss(call, before.findings?.filter(({ effect }) => effect === "blocking") ?? []);
      const key = { tenantId: call.membership.tenantId, landingId, step: before.step };
      const after = await this.#parts.store.apply(key, { type: "approved", approval }, cause);
      if (after === null) throw notHeld();
      return after;
    });
  }

  reject(call: SessionCall, landingId: string, comment: string, cause: Cause): Promise<StoredLanding> {
    return this.#approving(call.session, async () => {
      if (comment.trim() === "") throw invalidField("/comment", "must not be blank");
      const before = await this.find(call, landingId);
      const noRepair = new GatewayError(
        "INVALID_STATE",
        "The landing is not held after a task or a repair, so there is nothing to reject.",
      );
      const isOfTask = before.phase === "held" && before.approval.isInAdvance && (before.hasWorked || !before.isTaskDue);
      if (!isOfTask && !isHeldAfterRepair(before)) throw noRepair;
      const requester = await this.#admit(call, before);
      const discardId = isOfTask ? undefined : await undoRepairs(this.#parts, call, before);
      const key = { tenantId: call.membership.tenantId, landingId, step: before.step };
      const after = await this.#parts.store.apply(key, { type: "rejected", requester, comment, discardId }, cause);
      if (after === null) throw noRepair;
      return after;
    });
  }

  review(call: SessionCall, landingId: string, wanted: string | undefined, cause: Cause): Promise<StoredLanding> {
    const { store, reviews } = this.#parts;
    return this.#approving(call.session, async () => {
      const before = await this.find(call, landingId);
      const notUnread = new GatewayError("INVALID_STATE", "The landing is not held for new code, so a reviewer cannot continue it.");
      if (before.reason !== "unread") throw notUnread;
      const requester = await this.#admit(call, before);
      const reviewer = await reviews.admitReviewer(call, wanted ?? before.options.reviewer, before.options.maxCost);
      await call.session.scope.admit(call);
      const { work } = await new LandingWorkspace(this.#parts, call.session, before).read();
      if (work.head !== before.work.head || work.files !== before.work.files)
        throw new GatewayError("CONFLICT", "The files have changed since the landing was held. Read and approve them yourself.");
      const key = { tenantId: call.membership.tenantId, landingId, step: before.step };
      const after = await store.apply(key, { type: "reviewer_chosen", reviewer, requester }, cause);
      if (after === null) throw notUnread;
      return after;
    });
  }

  retry(call: SessionCall, landingId: string, cause: Cause): Promise<StoredLanding> {
    return this.#approving(call.session, async () => {
      const before = await this.find(call, landingId);
      await this.#admit(call, before);
      const settings = await this.#settingsFor(call, before);
      expectRetriable(before, settings);
      // The key has no step, because the landing moves on meanwhile.
      const key = { tenantId: call.membership.tenantId, landingId };
      const after = found(await this.#parts.store.apply(key, { type: "retried", settings }, cause), "landing");
      if (!hasSettings(after, settings)) expectRetriable(after, settings);
      return after;
    });
  }

  async stop(call: SessionCall, landingId: string, cause: Cause): Promise<StoredLanding> {
    const end = async ({ message = "", discardId }: Undoing) => {
      const event = { type: "stop_requested", message: `It was stopped on request. ${message}`, stopsTurn: true, discardId } as const;
      return found(await this.#parts.store.apply({ tenantId: call.membership.tenantId, landingId }, event, cause), "landing");
    };
    if (isHeldAfterRepair(await this.find(call, landingId)))
      return this.#approving(call.session, async () => end(await this.#undoUnread(call, await this.find(call, landingId))));
    const landing = await end({});
    await this.updateRecord(call.session);
    return landing;
  }

  /** Stops the landing of a session in which somebody else has acted. If that fails, it is held once it finds other files. */
  interrupt({ record: { landing }, log: { tenantId } }: SessionRuntime, cause: Intervention): void {
    const { store, logger } = this.#parts;
    if (landing === null || isFinalLandingState(landing.state)) return;
    if (cause.type === "turn_started" && (cause.startedBy === "agent" || cause.clientTurnId?.startsWith(`${landing.id}.`))) return;
    store
      .apply(
        { tenantId, landingId: landing.id },
        { type: "stop_requested", message: INTERVENTIONS[cause.type], stopsTurn: cause.type !== "steered" },
      )
      .catch((error: unknown) => logger.warn({ tenantId, landingId: landing.id, error }, "stopping a landing failed"));
  }

  async find({ session, membership: { tenantId } }: SessionCall, landingId: string): Promise<StoredLanding> {
    const landing = await this.#parts.store.read({ tenantId, landingId });
    return found(landing?.sessionId === session.record.id ? landing : null, "landing");
  }

  /** Gives a session the status of its latest landing. */
  updateRecord(session: SessionRuntime): Promise<void> {
    const { store, sessions } = this.#parts;
    const { tenantId, id } = session.log;
    return this.#records.run(id, async () => {
      const latest = await store.latest(tenantId, id);
      const landing = latest && statusOf(latest);
      if (session.deletion === null && !isDeepStrictEqual(landing, session.record.landing))
        await sessions.git.setFields(tenantId, id, { landing });
    });
  }

  #approving(session: SessionRuntime, approve: () => Promise<StoredLanding>): Promise<StoredLanding> {
    return this.#approvals.run(session.record.id, async () => {
      const landing = await reportingGitErrors(approve);
      await this.updateRecord(session);
      return landing;
    });
  }

  /** A stop has to succeed even if its repair cannot be undone. */
  async #undoUnread(call: SessionCall, landing: StoredLanding): Promise<Undoing> {
    if (!isHeldAfterRepair(landing)) return {};
    try {
      return await reportingGitErrors(async () => {
        call.session.assertPlaced();
        const { git } = await new LandingWorkspace(this.#parts, call.session, landing).store();
        if (!(await hasUnclearedRepair(this.#parts, call, landing, git))) return {};
        const discardId = await undoRepairs(this.#parts, call, landing);
        return discardId === undefined ? {} : { discardId, message: "The repair is undone, and can be restored." };
      });
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      return { message: `The repair stays, and the next landing asks about it. ${error.message}` };
    }
  }

  /** The repository's reviewer is not checked for work that a person has read, because most such landings never need it. */
  async #reviewerFor(
    call: SessionCall,
    { reviewer, skipReview, maxCost }: LandingRequest,
    isInAdvance: boolean,
  ): Promise<string | undefined> {
    const { reviews, repositories } = this.#parts;
    const { source, agentType } = call.session.record;
    if (skipReview) return undefined;
    const chosen = reviewer ?? (await repositories.read(call.membership.tenantId, source?.repositoryId ?? ""))?.autoReview?.agentType;
    return reviewer !== undefined || isInAdvance ? reviews.admitReviewer(call, chosen ?? agentType, maxCost) : chosen;
  }

  async #wayFor(call: SessionCall, request: LandingRequest): Promise<LandingWay> {
    const { landingWays = [], ownLogin } = await this.#parts.ways.of(call);
    const { way = landingWays[0], commitMessage } = request;
    if (way === undefined || landingWays.length === 0) {
      await expectRegistered(this.#parts.repositories, call);
      throw new GatewayError("INVALID_STATE", "Only a session that began from a branch of a registered repository can land.");
    }
    if (!landingWays.includes(way)) {
      throw invalidField("/way", `must be one of: ${landingWays.join(", ")}`, `The repository does not offer the way ${way}.`);
    }
    if (way === "pull_request" && ownLogin !== undefined) throw agreementNeeded(ownLogin);
    checkLandingOptions({ ...request, way });
    checkCommitMessage(commitMessage, "/commitMessage");
    return way;
  }

  /** Returns the files before the task. It must not be paid for if its result could not be pushed. */
  async #workInAdvance({ session, membership }: SessionCall, workspace: LandingWorkspace, way: LandingWay): Promise<ApprovedWork> {
    const { work } = await workspace.read();
    if (way !== "folder" && (await this.#parts.diffs.ofBranch(membership.tenantId, session)).unpushed !== undefined) throw notPushed();
    return { ...work, isInAdvance: true };
  }

  /** Checks that the caller may land on these terms. */
  async #admit(call: SessionCall, terms: Terms): Promise<Approval["requester"]> {
    const { sessions } = this.#parts;
    const { session, membership } = call;
    const { tenantId, userId } = membership;
    const { options } = terms;
    const requester = { ...requesterOf(membership), isAutomatic: call.isAutomatic || membership.key !== null };
    await requireMerger(this.#parts, call, requester, terms);
    if (options.permissions === "allow") await session.turn.admitApprover(userId);
    if (options.maxCost !== undefined) (await sessions.catalogues.of(tenantId)).checkPrice(session.record.agentType, "/maxCost");
    return requester;
  }

  async #settingsFor({ membership: { tenantId } }: SessionCall, { repositoryId, way, options }: Terms): Promise<LandingSettings> {
    const { repositories } = this.#parts;
    const repository = await repositories.read(tenantId, repositoryId);
    if (repository === null) throw repositoryRemoved();
    const tests = await readTestSettings(repositories, tenantId, repositoryId);
    if (tests.command === null && (way !== "pull_request" || options.allowNoChecks)) {
      throw new GatewayError("INVALID_STATE", "The repository has no test command, so nothing would test the merge. Set one first.");
    }
    return { tests, fixCommand: repository.fixCommand ?? undefined };
  }

  /** @param commit commits the files, once the caller is admitted */
  async #approvalOf(
    call: SessionCall,
    terms: Terms,
    commit: (workspace: LandingWorkspace, own: SessionCall) => Promise<ApprovedWork>,
  ): Promise<Approval> {
    const { session } = call;
    const requester = await this.#admit(call, terms);
    const settings = await this.#settingsFor(call, terms);
    await session.scope.admit(call);
    // The commit must not store its response under the idempotency key of this request.
    const own = await memberCall(this.#parts, session, requester, terms.id);
    const workspace = new LandingWorkspace(this.#parts, session, terms);
    // A landing waits for a server that is down, but not for a branch that does not exist.
    const base = await workspace.fetchBase().catch(orElse(null, "INTEGRATION_UNAVAILABLE"));
    return { ...(await commit(workspace, own)), requester, ...settings, base: base?.commit };
  }
}

/** Whether the session has a repair on top of files that a person has approved. */
function isHeldAfterRepair({ phase, round, approval }: StoredLanding): boolean {
  return phase === "held" && round > 0 && !approval.isInAdvance;
}

/** @throws GatewayError INVALID_MESSAGE for an option that would be ignored */
function checkTaskOptions(request: LandingRequest, isInAdvance: boolean): void {
  const unused = (isInAdvance ? (["tree", "confirmUnread"] as const) : (["skipReview", "changesTests"] as const)).find(
    (field) => request[field],
  );
  if (unused !== undefined) throw invalidField(`/${unused}`, isInAdvance ? "is not allowed with a task" : "is only allowed with a task");
  if (request.task?.trim() === "") throw invalidField("/task", "must not be blank");
}

/** @throws GatewayError INVALID_STATE */
function expectRetriable(landing: StoredLanding, settings: LandingSettings): void {
  const problem = retryProblem(landing, settings);
  if (problem !== undefined) throw new GatewayError("INVALID_STATE", problem);
}

function notHeld(): GatewayError {
  return new GatewayError("INVALID_STATE", "The landing is not held, so it needs no approval.");
}
