import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import type { AutomationReview, RunError } from "../../../generated/gateway/types.ts";
import { type JobDefinition, LaterError } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Member } from "../../core/request/membership.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { textAt } from "../../core/util/objects.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { EMPTY_PROMPT, reportedPrompt } from "./answer.ts";
import type { StoredAutomation, StoredRun } from "./automation.ts";
import { pauseAutomation, setOwnSession } from "./automation-store.ts";
import type { LandRun } from "./land-run.ts";
import { type AdmissionOptions, admitRun } from "./limits/admit-run.ts";
import { watchDailyCost } from "./limits/daily-costs.ts";
import { blameDailyLimit, dayOf } from "./limits/daily-limits.ts";
import { type FinishOptions, finishRun } from "./limits/finish-run.ts";
import { countCost, holdDuringPause } from "./limits/limit-store.ts";
import { RunAgents, type RunAgentsOptions } from "./limits/run-agents.ts";
import { agentTerms, fitsOwnSession, sessionMetadata } from "./policy.ts";
import { postResult } from "./posts/post-result.ts";
import { giveUpRun, reportRun } from "./run-notices.ts";
import { assignRunTurn, endRun, RUN_JOB, type RunEnd, type RunInput, setRunSession } from "./run-store.ts";
import { watchDeadline } from "./steps/run-deadline.ts";
import { templateData } from "./steps/stored-step.ts";
import { type WorkflowOptions, WorkflowRun } from "./steps/workflow-run.ts";
import type { AgentTurn } from "./turns/agent-turns.ts";
import type { ReviewRun } from "./turns/review-run.ts";

export type RunJobOptions = WorkflowOptions &
  AdmissionOptions &
  FinishOptions &
  RunAgentsOptions & {
    readonly members: Pick<MemberDirectory, "current">;
    readonly reviewRun: ReviewRun;
    readonly landRun: LandRun;
  };

/** Reason for pausing the automations of somebody who has left. */
export const WITHOUT_OWNER = "The creator of the automation is not a member of the tenant any more.";

const MINUTE_MS = 60_000;
/** Longest duration of a run, with its waits for weekly usage limits, in ms. */
const TIME_LIMIT_MS = 21 * 24 * 60 * MINUTE_MS;
/** Delay before a run is tried again that could not start, in ms. */
const TRY_AGAIN_MS = 30_000;

/** Returns the jobs that do the work of runs. */
export function runJob(options: RunJobOptions): JobDefinition<RunInput> {
  const { automations, runs, now } = options;
  return {
    type: RUN_JOB,
    timeLimit: TIME_LIMIT_MS,
    waitsFor: "agents",
    givenUp: (input, { userId }, outcome) => giveUpRun(input, userId, outcome, now()),
    async run({ runId }, { tenantId, signal }) {
      const queued = await runs.read(tenantId, runId);
      const automation = queued === null ? null : await automations.read(tenantId, queued.automationId);
      if (queued === null || automation === null || queued.endedAt !== null) return [];
      const owner = await options.members.current(tenantId, automation.createdBy);
      if (owner === null) return withoutOwner(queued, automation, now());
      const run = await admitRun(options, tenantId, automation, queued);
      if (run === null) return holdDuringPause(queued);
      const { steps } = run.definition;
      const agents = new RunAgents(options);
      const onWaiting = (cost: string) => countCost(runId, dayOf(now()), cost);
      const checkDay = watchDailyCost(options, tenantId, automation, run);
      const end =
        steps === undefined
          ? work({ ...options, agents }, run, automation, owner, signal)
          : new WorkflowRun({ ...options, agents }, { run, steps, automation, owner, onWaiting, checkDay, signal }).end();
      // Agents outlast a gateway that shuts down.
      const outcome = await end.finally(() => (signal.reason instanceof LaterError ? undefined : agents.close(tenantId, runId)));
      const ended = blameDailyLimit(outcome, automation.definition, run.definition.maxCost);
      const ending = [
        ...(await finishRun(options, tenantId, run, ended)),
        ...reportRun(automation, run, ended),
        ...postResult(automation, run, ended, now()),
      ];
      const lands = ended.status === "succeeded" && run.definition.policy?.land !== undefined;
      const sessionId = lands ? (await runs.read(tenantId, runId))?.sessionId : null;
      try {
        return sessionId && (await options.landRun({ tenantId, sessionId, runId, ending }, signal)) ? [] : ending;
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof GatewayError)) throw error;
        const [field] = error.code === "INVALID_MESSAGE" ? (error.data.details ?? []) : [];
        const cause = field === undefined ? error.message : `Its option ${field.path.split("/").at(-1)} ${field.message}.`;
        const message = safeMessage(`The landing could not start. ${cause}`);
        return finishRun(options, tenantId, run, { ...ended, status: "failed", error: { code: error.code, message } });
      }
    },
  };
}

/** Runs the turn of a run without steps. @throws LaterError if the run has to be continued later */
async function work(
  options: RunJobOptions,
  run: StoredRun & { startedAt: number },
  automation: StoredAutomation,
  owner: Member,
  signal: AbortSignal,
): Promise<RunEnd> {
  const { agents, now } = options;
  const { prompt = "", agentType, projectId, session, timeoutMinutes, maxCost, report, github, review } = run.definition;
  const deadline = run.startedAt + timeoutMinutes * MINUTE_MS;
  const text = await reportedPrompt(prompt, templateData(run), review ? "never" : report, review ? undefined : github);
  if (text === "") return { status: "failed", cost: null, answer: null, error: EMPTY_PROMPT };
  // The automation may have been changed since the run was added.
  const isOwn = session === "own" && fitsOwnSession(run, automation.definition);
  const limit = new AbortController();
  const checkDay = watchDailyCost(options, owner.tenantId, automation, run);
  /** Counts if the turn has no end, for example because its session was deleted. */
  let spent: string | null = null;
  const cancelTimeout = watchDeadline(options, owner.tenantId, run, run.startedAt, (error) => limit.abort(error));
  try {
    const turn: AgentTurn = {
      owner,
      prompt: text,
      clientTurnId: run.id,
      terms: agentTerms(run),
      sessionId: run.sessionId ?? (isOwn ? automation.sessionId : null),
      newSession: { name: automation.name, agentType, projectId, metadata: sessionMetadata(run) },
      onCreated: ({ id }) => [setRunSession(run.id, id), ...(isOwn ? [setOwnSession(automation, id)] : [])],
      assignment: assignRunTurn(run.id),
      correlationId: run.id,
      maxCost: maxCost ?? null,
      onSpent(credits) {
        spent = credits;
        checkDay(credits, limit);
      },
      signal: AbortSignal.any([signal, limit.signal]),
    };
    const { outcome, text: answer, cost, error } = await (review ? reviewPullRequest(options, run, review, turn) : agents.run(turn));
    if (outcome === "completed") return { status: "succeeded", cost, answer };
    if (limit.signal.aborted) return { status: "failed", cost, answer: null, error: limit.signal.reason as RunError };
    return error === null ? { status: "cancelled", cost, answer: null } : { status: "failed", cost, answer: answer || null, error };
  } catch (error) {
    if (limit.signal.aborted) return { status: "failed", cost: spent, answer: null, error: limit.signal.reason as RunError };
    if (!(error instanceof GatewayError)) throw error;
    const again = now() + Math.max(TRY_AGAIN_MS, error.data.retryAfterMs ?? 0);
    if (ERROR_CODES[error.code].retryable && again < deadline) throw new LaterError(again, error.message);
    return { status: "failed", cost: spent, answer: null, error: { code: error.code, message: error.message } };
  } finally {
    cancelTimeout();
  }
}

/** Reviews the pull request of a run's webhook. It is named by its page, so that one of another repository fails. */
async function reviewPullRequest(
  { agents, reviewRun }: RunJobOptions,
  run: StoredRun,
  { repositoryId }: AutomationReview,
  turn: AgentTurn,
): ReturnType<ReviewRun> {
  const pullRequest = textAt(run.input["body"], "pull_request.html_url") || textAt(run.input["body"], "object_attributes.url");
  if (pullRequest === "") throw new GatewayError("INVALID_MESSAGE", "No webhook about a pull request has started the run.");
  const sessionId = await agents.open({ ...turn, newSession: { ...turn.newSession, source: { repositoryId, pullRequest } } });
  return reviewRun(sessionId, turn, run.definition.report);
}

/** Returns the statements that end a run whose automation belongs to nobody, and pause the automation. */
function withoutOwner(run: StoredRun, automation: StoredAutomation, now: number): Statement[] {
  return [
    ...endRun(run, { status: "failed", cost: null, answer: null, error: { code: "FORBIDDEN", message: WITHOUT_OWNER } }, now),
    ...pauseAutomation(automation, WITHOUT_OWNER, now, BY_GATEWAY),
  ];
}
