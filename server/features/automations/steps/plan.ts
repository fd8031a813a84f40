import type { StepStatus } from "../../../../generated/gateway/types.ts";

/** Place of a step in its workflow. */
export interface StepOrder {
  readonly name: string;
  /** Earlier steps that have to succeed before it starts. */
  readonly after: readonly string[];
}

/** Status of a run all of whose steps have ended. */
export type Outcome = "succeeded" | "cancelled" | "failed";

/** Changes of a run that follow from the states of its steps. */
export interface Plan {
  /** Pending steps that can start. */
  readonly start: readonly string[];
  /** Pending steps that can never start, because an earlier step was not successful. */
  readonly skip: readonly string[];
  /** Null until all steps have ended. */
  readonly outcome: Outcome | null;
}

/** Decides the next steps of a run. Pure. @param steps in an order in which each follows the steps that it waits for */
export function planRun(steps: readonly StepOrder[], states: ReadonlyMap<string, StepStatus>): Plan {
  const current = new Map(states);
  const start: string[] = [];
  const skip: string[] = [];
  for (const { name, after } of steps) {
    if (stepStatus(current, name) !== "pending") continue;
    const before = after.map((earlier) => stepStatus(current, earlier));
    if (before.every((state) => state === "succeeded")) {
      start.push(name);
    } else if (before.some((state) => hasEnded(state) && state !== "succeeded")) {
      current.set(name, "skipped");
      skip.push(name);
    }
  }
  return { start, skip, outcome: runOutcome(steps.map(({ name }) => stepStatus(current, name))) };
}

function stepStatus(states: ReadonlyMap<string, StepStatus>, name: string): StepStatus {
  return states.get(name) ?? "pending";
}

export function hasEnded(state: StepStatus): boolean {
  return state !== "pending" && state !== "running" && state !== "waiting";
}

function runOutcome(states: readonly StepStatus[]): Outcome | null {
  if (!states.every(hasEnded)) return null;
  if (states.includes("failed")) return "failed";
  return states.includes("rejected") || states.includes("cancelled") ? "cancelled" : "succeeded";
}
