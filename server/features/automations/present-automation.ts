import type { Automation, AutomationStep, RecordedRun, RecordedStep } from "../../../generated/gateway/types.ts";
import { omitNull } from "../../core/util/objects.ts";
import { isoTime } from "../../core/util/text.ts";
import type { StoredAutomation, StoredRun } from "./automation.ts";
import { effectivePolicy, statedPolicy } from "./policy.ts";
import { toPost } from "./posts/stored-post.ts";
import { obstacleToRepeat } from "./repeat-run.ts";
import { type StoredStep, stepsBefore } from "./steps/stored-step.ts";

/**
 * Converts an automation to the representation sent to clients.
 *
 * @param webhookUrl null if there is none, or if the client must not know it
 */
export function toAutomation(automation: StoredAutomation, lastRun: RecordedRun | null, webhookUrl: string | null): Automation {
  const { id, name, definition, state, problem, nextAt, createdBy, createdAt, updatedAt } = automation;
  const { steps, ...rest } = definition;
  return {
    id,
    name,
    ...rest,
    ...(steps === undefined ? {} : { steps: [...steps] }),
    policy: statedPolicy(definition),
    effectivePolicy: effectivePolicy(definition),
    triggers: [...definition.triggers],
    state,
    ...omitNull({ problem, webhookUrl, nextRunAt: timeOrNull(nextAt), lastRun }),
    createdBy,
    createdAt: isoTime(createdAt),
    updatedAt: isoTime(updatedAt),
  };
}

/** Converts a run to the representation sent to clients. @param steps those of a workflow; omitted in lists */
export function toRun(run: StoredRun, steps?: readonly StoredStep[]): RecordedRun {
  const { id, automationId, status, cause, plannedAt, sessionId, turnId, startedAt, endedAt, cost, error, answer, definition } = run;
  const { heldBy, retryOf, retriedBy, github } = run;
  return {
    id,
    automationId,
    status,
    cause,
    plannedAt: isoTime(plannedAt),
    ...omitNull({ heldBy, retryOf, retriedBy, sessionId, turnId }),
    ...(obstacleToRepeat(run) === null ? { retryable: true } : {}),
    ...(steps === undefined || definition.steps === undefined ? {} : { steps: toSteps(definition.steps, steps) }),
    ...(run.nothingToReport ? { nothingToReport: true } : {}),
    ...omitNull({ answer, github: github && toPost(github), startedAt: timeOrNull(startedAt), endedAt: timeOrNull(endedAt), cost, error }),
  };
}

/** Converts the steps of a run to the representation sent to clients. */
function toSteps(steps: readonly AutomationStep[], stored: readonly StoredStep[]): RecordedStep[] {
  const awaited = stored.flatMap(({ status, place }) => (status === "waiting" ? stepsBefore(steps, place) : []));
  return steps.map(({ name, type }, place) => {
    const step = stored.find((each) => each.place === place);
    return {
      ...{ name, type, after: [...stepsBefore(steps, place)], status: "pending" },
      ...toStepFields(step),
      ...(step?.answer && awaited.includes(name) && { answer: step.answer }),
    };
  });
}

function toStepFields(step: StoredStep | undefined): Partial<RecordedStep> {
  if (step === undefined) return {};
  const { status, sessionId, turnId, question, comment, decidedBy, decideUntil, startedAt, endedAt, cost, error } = step;
  return {
    status,
    ...omitNull({ sessionId, turnId, question, comment: comment || null, decidedBy, decideUntil: timeOrNull(decideUntil) }),
    ...omitNull({ startedAt: timeOrNull(startedAt), endedAt: timeOrNull(endedAt), cost, error }),
  };
}

function timeOrNull(time: number | null): string | null {
  return time === null ? null : isoTime(time);
}
