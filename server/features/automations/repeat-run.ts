import { isDeepStrictEqual } from "node:util";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Definition, StoredAutomation, StoredRun } from "./automation.ts";
import { addRun, expectRuns, handOverRun, type NewRun, OPEN_RUNS, setRunDefinition } from "./run-store.ts";
import { copyStep, forgetAnswers, keepSteps } from "./steps/step-store.ts";
import { stepsBefore } from "./steps/stored-step.ts";

/** A run to be added in place of another one. */
export type Repetition = NewRun & { readonly id: string };

/** Time after which a sender should repeat a request that met a full queue. */
const RETRY_AFTER_MS = 60_000;

/** Settings on which the result of a step that has succeeded does not depend. */
const INCIDENTAL: ReadonlySet<string> = new Set<keyof Definition>([
  ...(["steps", "triggers", "overlap", "catchUp", "report", "timeoutMinutes"] as const),
  ...(["maxCost", "maxFailures", "maxRunsPerDay", "maxCostPerDay"] as const),
]);

/** Returns why a run cannot be repeated; null if it can. Pure. */
export function obstacleToRepeat({ status, endedAt, retriedBy, keepsInput, cause }: StoredRun): string | null {
  if (endedAt === null) return "The run has not ended.";
  if (status === "succeeded") return "The run has succeeded.";
  if (retriedBy !== null) return `The run was repeated already, by the run ${retriedBy}.`;
  if (status === "missed") return "The run was missed. Start a new one.";
  return keepsInput || (cause !== "webhook" && cause !== "event") ? null : "The input of the run was not kept.";
}

/** Returns the run that repeats another one. `{{time}}` stays the time for which the first one was planned. Pure. */
export function repetitionOf(run: StoredRun, id: string, now: number): Repetition {
  const { cause, plannedAt, delivery, ancestors } = run;
  const input = { time: new Date(plannedAt).toISOString(), ...run.input };
  return { id, cause, plannedAt: now, input, delivery, ancestors, waits: true, repeats: { id: run.id, retries: 0, notBefore: null } };
}

/** Returns the statements that repeat a run that has ended. They fail if it was repeated meanwhile, or if the queue is full. */
export function repeatRun(automation: StoredAutomation, run: StoredRun, repetition: Repetition, by = BY_GATEWAY): Statement[] {
  const { id, plannedAt } = repetition;
  const hasResults = run.keepsInput && run.status !== "skipped";
  const kept = hasResults ? unchangedSteps(run.definition, automation.definition) : [];
  return [
    handOverRun(run.id, id),
    ...addRun(automation, repetition, plannedAt, by),
    expectRuns(1, id, "queued"),
    ...kept.map(({ name, place }) => copyStep({ runId: run.id, name }, id, place)),
    forgetAnswers(run.id),
  ];
}

/** Returns the statements that give a queued run the current settings of its automation, and drop the results that these outdate. */
export function renewRun({ id, definition: before }: StoredRun, definition: Definition): Statement[] {
  if (isDeepStrictEqual(before, definition)) return [];
  const kept = unchangedSteps(before, definition).filter(({ name, place }) => before.steps?.[place]?.name === name);
  return [
    setRunDefinition(id, definition),
    keepSteps(
      id,
      kept.map(({ place }) => place),
    ),
  ];
}

/** Returns the steps of a workflow that are as they were, and follow only such steps. Pure. */
export function unchangedSteps(before: Definition, now: Definition): { name: string; place: number }[] {
  const settings = (definition: Definition) => Object.fromEntries(Object.entries(definition).filter(([name]) => !INCIDENTAL.has(name)));
  if (!isDeepStrictEqual(settings(before), settings(now))) return [];
  const explicit = ({ steps = [] }: Definition) => steps.map((step, place) => ({ ...step, after: stepsBefore(steps, place) }));
  const earlier = explicit(before);
  const places = new Map<string, number>();
  for (const [place, step] of explicit(now).entries()) {
    if (earlier.some((one) => isDeepStrictEqual(one, step)) && step.after.every((name) => places.has(name))) places.set(step.name, place);
  }
  return [...places].map(([name, place]) => ({ name, place }));
}

/** Returns the error for a request that meets a full queue. */
export function queueIsFull(): GatewayError {
  const message = `The automation has ${OPEN_RUNS} runs that have not ended. Send the request again later.`;
  return new GatewayError("RATE_LIMITED", message, { retryAfterMs: RETRY_AFTER_MS });
}
