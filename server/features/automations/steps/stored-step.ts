import type { AutomationStep, ErrorCode, StepStatus } from "../../../../generated/gateway/types.ts";
import type { StoredRun } from "../automation.ts";
import type { TemplateData } from "../template.ts";

/** A stored step of a run. Times are in Unix milliseconds. */
export interface StoredStep {
  /** Position in the workflow. */
  readonly place: number;
  readonly name: string;
  readonly status: StepStatus;
  readonly sessionId: string | null;
  readonly turnId: string | null;
  /** Answer of the agent, until the run has succeeded or is repeated. */
  readonly answer: string | null;
  /** Question to the person who decides, as it was asked. */
  readonly question: string | null;
  readonly comment: string | null;
  readonly decidedBy: string | null;
  readonly decideUntil: number | null;
  readonly startedAt: number | null;
  readonly endedAt: number | null;
  /** In credits; null if it is not known. */
  readonly cost: string | null;
  readonly error: { readonly code: ErrorCode; readonly message: string } | null;
}

/** Returns the names of the steps that have to succeed before another one starts. Pure. */
export function stepsBefore(steps: readonly AutomationStep[], place: number): readonly string[] {
  const earlier = steps[place - 1];
  return steps[place]?.after ?? (earlier === undefined ? [] : [earlier.name]);
}

/** Returns the time in which at least one agent has worked, in ms. Pure. @param now Unix milliseconds */
export function workedMs(steps: readonly Pick<StoredStep, "decideUntil" | "startedAt" | "endedAt">[], now: number): number {
  return coveredMs(
    steps.flatMap(({ decideUntil, startedAt, endedAt }) =>
      decideUntil !== null || startedAt === null ? [] : [[startedAt, endedAt ?? now] as const],
    ),
  );
}

/** Returns the time that at least one of some periods covers. Pure. */
export function coveredMs(periods: readonly (readonly [from: number, to: number])[]): number {
  let covered = 0;
  let until = Number.NEGATIVE_INFINITY;
  for (const [from, to] of periods.toSorted(([left], [right]) => left - right)) {
    covered += Math.max(0, to - Math.max(from, until));
    until = Math.max(until, to);
  }
  return covered;
}

/** Returns the data for the prompts and questions of a run. Pure. */
export function templateData(
  { plannedAt, input }: Pick<StoredRun, "plannedAt" | "input">,
  steps: readonly StoredStep[] = [],
): TemplateData {
  const results = steps.map(({ name, answer, comment }) => [name, { result: answer ?? comment ?? "" }]);
  return { time: new Date(plannedAt).toISOString(), ...input, ...(steps.length === 0 ? {} : { steps: Object.fromEntries(results) }) };
}
