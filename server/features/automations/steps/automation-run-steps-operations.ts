import type * as rest from "../../../../generated/gateway/operations.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import { runJobNow } from "../../../core/jobs/add-job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { journalEntry } from "../../../core/storage/journal-entry.ts";
import { findAutomation, findRun, runsSeenBy } from "../automation-access.ts";
import type { AutomationStore } from "../automation-store.ts";
import { toRun } from "../present-automation.ts";
import { withdrawQuestions } from "../run-notices.ts";
import { RUN_JOB, type RunStore, resumeRun } from "../run-store.ts";
import type { Decisions } from "./decisions.ts";
import { decideStep, type StepStore } from "./step-store.ts";

export interface AutomationRunStepsOperationsOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly automations: Pick<AutomationStore, "read">;
  readonly runs: Pick<RunStore, "read">;
  readonly steps: Pick<StepStore, "list">;
  readonly decisions: Decisions;
}

/** `/api/v1/automation-runs/{runId}/steps` */
export class AutomationRunStepsOperations implements rest.AutomationRunStepsOperations<Call> {
  readonly #options: AutomationRunStepsOperationsOptions;

  constructor(options: AutomationRunStepsOperationsOptions) {
    this.#options = options;
  }

  async decide({ runId, step: name, body: { approved, comment } }: rest.AutomationRunStepsDecideInput, call: Call) {
    const { storage, automations, runs, steps, decisions, now } = this.#options;
    const { tenantId, userId } = call.membership;
    const run = await findRun(runs, tenantId, runId);
    const automation = await findAutomation(automations, tenantId, run.automationId);
    const stored = await steps.list(tenantId, run.id);
    const decided = stored.find((step) => step.name === name);
    if (decided === undefined) throw new GatewayError("NOT_FOUND", "The run has no such step, or has not reached it yet.");
    if (decided.status !== "waiting") throw waitsNot();
    const time = now();
    const change = { status: approved ? "succeeded" : "rejected", comment, decidedBy: userId, endedAt: time } as const;
    const after = stored.map((step) => (step === decided ? { ...step, ...change } : step));
    const status = after.some((step) => step.status === "waiting") ? "waiting" : "running";
    const seen = await runsSeenBy(storage, call.membership, [run]);
    const answer = { status: 200, body: seen(toRun({ ...run, status }, after)) } as const;
    const entry = {
      type: "automation_run.decided",
      subject: `automations/${run.automationId}`,
      data: { runId: run.id, approved },
    } as const;
    try {
      await storage.transact({ kind: "registry", tenantId }, [
        { ...decideStep(run.id, decided.place, { approved, comment, userId }, time), expectChanges: 1 },
        journalEntry(call.actor, entry),
        resumeRun(run.id),
        ...withdrawQuestions(automation, run.id, [decided]),
        runJobNow({ type: RUN_JOB, dedupeKey: run.id }),
        ...call.storeResponse(answer),
      ]);
    } catch (error) {
      throw isConditionFailure(error) ? waitsNot() : error;
    }
    decisions.announce(run.id);
    return answer;
  }
}

function waitsNot(): GatewayError {
  return new GatewayError("INVALID_STATE", "The step does not wait for a decision.");
}
