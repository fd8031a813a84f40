import { v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { RunError } from "../../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import { EXHAUSTED } from "../../../agents/model/requests/endpoint-limit.ts";
import { retryDelay } from "../../../core/jobs/retries.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { StoredAutomation, StoredRun } from "../automation.ts";
import { type AutomationStore, pauseAutomation } from "../automation-store.ts";
import { repeatRun, repetitionOf } from "../repeat-run.ts";
import { reportFailure, reportPause } from "../run-notices.ts";
import { endRun, expectRuns, type RunEnd, type RunStore } from "../run-store.ts";
import { dayOf } from "./daily-limits.ts";
import { countCost, countFailure, forgetFailures, type LimitStore } from "./limit-store.ts";

/** Words of providers for an overload, a rate limit or a short outage. ACP has no code for them, so agent programs pass on only the text. */
const OVERLOAD =
  /overloaded|rate[ _-]?limit|too many requests|at capacity|high demand|resource[ _]exhausted|service unavailable|transient error|throttl(?:ed|ing)|\b(?:status|code|error|HTTP)\W{1,4}(?:429|50[234]|529)\b/i;
/** Prefix of the error of a workflow. */
const STEP_PREFIX = /^Step \w+: /;

export interface FinishOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly automations: Pick<AutomationStore, "read">;
  readonly runs: Pick<RunStore, "read" | "failures">;
  readonly limitStore: Pick<LimitStore, "failures">;
}

/**
 * Ends a run, and counts it for the limits of its automation. A failure is stored at once, with what follows from it, because that depends on
 * other runs that fail at the same time.
 *
 * @returns the statements that are left for the end of the job
 */
export async function finishRun(
  options: FinishOptions,
  tenantId: string,
  { id, automationId }: StoredRun,
  end: RunEnd,
): Promise<Statement[]> {
  const { storage, automations, runs, now } = options;
  // The end of a job that was cancelled stores nothing.
  if (end.cost !== null) await storage.transact({ kind: "registry", tenantId }, countCost(id, dayOf(now()), end.cost));
  const ending = () => endRun({ id, automationId }, end, now());
  if (end.status !== "failed") return [...ending(), ...(end.status === "succeeded" ? [forgetFailures(automationId)] : [])];
  // Each conflict means that another run has ended, or that this one was cancelled.
  for (;;) {
    const run = await runs.read(tenantId, id);
    const automation = await automations.read(tenantId, automationId);
    if (run === null || automation === null || run.endedAt !== null) return [];
    const following = await afterFailure(options, tenantId, automation, run, end.error);
    try {
      await storage.transact({ kind: "registry", tenantId }, [expectRuns(1, id, run.status), ...ending(), ...following]);
      return [];
    } catch (error) {
      if (!isConditionFailure(error)) throw error;
    }
  }
}

/** Returns the statements that repeat a run after an overload, or count its failure and notify the creator of the automation. */
async function afterFailure(
  { runs, limitStore, now }: FinishOptions,
  tenantId: string,
  automation: StoredAutomation,
  run: StoredRun,
  error: RunError,
): Promise<Statement[]> {
  if (isOverload(error) && run.retries < LIMITS.automationRetries) {
    const retries = run.retries + 1;
    const repeats = { id: run.id, retries, notBefore: now() + retryDelay(retries) };
    const repetition = { ...repetitionOf(run, uuidv7(), now()), ignoresPause: run.ignoresPause, repeats };
    return repeatRun(automation, { ...run, status: "failed", keepsInput: true }, repetition);
  }
  const before = await limitStore.failures(tenantId, automation.id);
  const counted = countFailure(automation.id, before);
  const { maxFailures = LIMITS.automationFailures } = automation.definition;
  const isPaused = automation.state === "paused";
  // The summary stands for the runs that were working when it was sent, too.
  if (isPaused && before >= maxFailures && !run.ignoresPause) return [counted];
  if (isPaused || before + 1 < maxFailures) return [counted, ...reportFailure(automation, run.id, error.message)];
  const messages = [error.message, ...(await runs.failures(tenantId, automation.id, before))];
  const problem = `The automation was paused because ${before === 0 ? "a run" : `${before + 1} runs in a row`} failed.`;
  return [counted, ...pauseAutomation(automation, problem, now(), BY_GATEWAY), ...reportPause(automation, run.id, problem, messages)];
}

/** Whether a run has failed because the provider of its model accepts no requests for a while. Pure. */
export function isOverload({ code, message }: RunError): boolean {
  if (code !== "AGENT_FAILED" && code !== "AGENT_UNAVAILABLE") return false;
  return OVERLOAD.test(message.replace(STEP_PREFIX, "")) && !EXHAUSTED.test(message) && !/exceeds the quota/.test(message);
}
