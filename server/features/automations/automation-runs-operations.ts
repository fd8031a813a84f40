import { v7 as uuidv7 } from "uuid";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { PendingRequest } from "../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { cancelJob } from "../../core/jobs/add-job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { retryOnConflict } from "../../core/request/resource.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";
import { isLeftOpen } from "../../sessions/api/background/request-policy.ts";
import type { ActivityFeed } from "../../sessions/directory/activity-feed.ts";
import { isHeldPause } from "../../sessions/state/pause.ts";
import { findAutomation, findRun, requireControl, requireOwn, runsSeenBy } from "./automation-access.ts";
import type { AutomationStore } from "./automation-store.ts";
import { effectivePolicy } from "./policy.ts";
import { toRun } from "./present-automation.ts";
import { obstacleToRepeat, queueIsFull, repeatRun, repetitionOf } from "./repeat-run.ts";
import { withdrawQuestions } from "./run-notices.ts";
import { asAdded, endRun, OPEN_RUNS, RUN_JOB, type RunStore, runsAhead } from "./run-store.ts";
import type { StepStore } from "./steps/step-store.ts";

export interface AutomationRunsOperationsOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly automations: Pick<AutomationStore, "read">;
  readonly runs: Pick<RunStore, "read" | "open">;
  readonly steps: Pick<StepStore, "list">;
  readonly activity: Pick<ActivityFeed, "query">;
}

/** `/api/v1/automation-runs` */
export class AutomationRunsOperations implements rest.AutomationRunsOperations<Call> {
  readonly #options: AutomationRunsOperationsOptions;

  constructor(options: AutomationRunsOperationsOptions) {
    this.#options = options;
  }

  async read({ runId }: rest.AutomationRunsReadInput, call: Call) {
    const { storage, runs, steps, activity } = this.#options;
    const { tenantId, userId } = call.membership;
    const run = await findRun(runs, tenantId, runId);
    const view = (await runsSeenBy(storage, call.membership, [run]))(toRun(run, await steps.list(tenantId, run.id)));
    const working = [view, ...(view.steps ?? [])].flatMap(({ status, sessionId }) => (status === "running" && sessionId) || []);
    // The run stays readable while another gateway is unreachable.
    const found = working.length === 0 ? [] : await activity.query(tenantId, { userId, waiting: true, including: working }).catch(() => []);
    const isOpen = (request: PendingRequest) => isLeftOpen(request, effectivePolicy(run.definition, run.input));
    const needsPerson = found.some(
      ({ session, pendingRequests, pause }) => working.includes(session.id) && (pendingRequests.some(isOpen) || isHeldPause(pause)),
    );
    return { status: 200, body: needsPerson ? { ...view, needsPerson } : view } as const;
  }

  async cancel({ runId }: rest.AutomationRunsCancelInput, call: Call) {
    const { storage, automations, runs, steps, now } = this.#options;
    const { tenantId } = call.membership;
    const run = await findRun(runs, tenantId, runId);
    const automation = await findAutomation(automations, tenantId, run.automationId);
    requireControl(automation, call.membership);
    if (run.endedAt !== null) throw hasEnded();
    const time = now();
    const [end, ...recorded] = endRun(run, { status: "cancelled", cost: null, answer: null }, time, call.actor);
    const answer = { status: 200, body: toRun({ ...run, status: "cancelled", endedAt: time, heldBy: null, keepsInput: true }) } as const;
    try {
      // The job stops the turn.
      await storage.transact({ kind: "registry", tenantId }, [
        ...(end === undefined ? [] : [{ ...end, expectChanges: 1 }]),
        ...recorded,
        cancelJob({ type: RUN_JOB, dedupeKey: run.id }),
        ...withdrawQuestions(automation, run.id, await steps.list(tenantId, run.id)),
        ...call.storeResponse(answer),
      ]);
    } catch (error) {
      throw isConditionFailure(error) ? hasEnded() : error;
    }
    return answer;
  }

  retry({ runId }: rest.AutomationRunsRetryInput, call: Call) {
    const { storage, automations, runs, now } = this.#options;
    const { tenantId } = call.membership;
    return retryOnConflict(async () => {
      const run = await findRun(runs, tenantId, runId);
      const automation = await findAutomation(automations, tenantId, run.automationId);
      requireOwn(automation, call.membership);
      const obstacle = obstacleToRepeat(run);
      if (obstacle !== null) throw new GatewayError("INVALID_STATE", obstacle);
      const ignoresPause = automation.state === "paused";
      if (runsAhead(await runs.open(tenantId, { automationId: automation.id }), ignoresPause) >= OPEN_RUNS) throw queueIsFull();
      const repetition = { ...repetitionOf(run, uuidv7(), now()), ignoresPause };
      const answer = { status: 202, body: toRun(asAdded(automation, repetition)) } as const;
      await transactAsMember(storage, tenantId, call.membership.userId, [
        ...repeatRun(automation, run, repetition, call.actor),
        ...call.storeResponse(answer),
      ]);
      return answer;
    });
  }
}

function hasEnded(): GatewayError {
  return new GatewayError("INVALID_STATE", "The run has ended already.");
}
