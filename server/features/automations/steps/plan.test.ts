import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { StepStatus } from "../../../../generated/gateway/types.ts";
import { hasEnded, type Outcome, planRun, type StepOrder } from "./plan.ts";

type End = "succeeded" | "failed" | "rejected";

interface Workflow {
  readonly steps: readonly StepOrder[];
  /** End of each step, if it starts. */
  readonly ends: ReadonlyMap<string, End>;
}

/** Workflows of up to 8 steps, each of which waits for any of the earlier ones. */
const WORKFLOW: fc.Arbitrary<Workflow> = fc
  .array(
    fc.record({ earlier: fc.nat({ max: 255 }), end: fc.constantFrom<End>("succeeded", "succeeded", "succeeded", "failed", "rejected") }),
    {
      minLength: 1,
      maxLength: 8,
    },
  )
  .map((drawn) => ({
    steps: drawn.map(({ earlier }, index) => ({
      name: `s${index}`,
      after: drawn.flatMap((_step, other) => (other < index && (earlier >> other) & 1 ? [`s${other}`] : [])),
    })),
    ends: new Map(drawn.map(({ end }, index) => [`s${index}`, end])),
  }));

/** Runs a workflow; `next` chooses which of the running steps ends. Returns the states, and the steps in the order in which they started. */
function run({ steps, ends }: Workflow, next: (running: readonly string[]) => string) {
  const states = new Map<string, StepStatus>();
  const started: string[] = [];
  const after = new Map(steps.map((step) => [step.name, step.after]));
  for (;;) {
    const { start, skip, outcome } = planRun(steps, states);
    for (const name of start) {
      expect(after.get(name)?.every((earlier) => states.get(earlier) === "succeeded")).toBe(true);
      states.set(name, "running");
    }
    for (const name of skip) states.set(name, "skipped");
    started.push(...start);
    const running = [...states].flatMap(([name, state]) => (state === "running" ? [name] : []));
    if (outcome !== null) {
      expect(running).toEqual([]);
      return { states, started, outcome };
    }
    // Otherwise the run would never end.
    expect(running).not.toEqual([]);
    const ended = next(running);
    states.set(ended, ends.get(ended) ?? "succeeded");
  }
}

test("each step starts once, after all that it waits for, and ends; the order of parallel steps changes nothing", async () => {
  await fc.assert(
    fc.property(WORKFLOW, fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }), (workflow, choices) => {
      const any = run(workflow, (running) => running[(choices.next().value ?? 0) % running.length] ?? "");
      const first = run(workflow, ([name = ""]) => name);
      expect(new Set(any.started).size).toBe(any.started.length);
      expect([...any.states.values()].every(hasEnded)).toBe(true);
      expect(any.states.size).toBe(workflow.steps.length);
      expect(Object.fromEntries(any.states)).toEqual(Object.fromEntries(first.states));
      expect(any.outcome).toBe(first.outcome);
    }),
  );
});

test("a step is skipped exactly if one that it waits for was not successful", async () => {
  await fc.assert(
    fc.property(WORKFLOW, (workflow) => {
      const { states } = run(workflow, ([name = ""]) => name);
      for (const { name, after } of workflow.steps) {
        expect(states.get(name) === "skipped").toBe(after.some((earlier) => states.get(earlier) !== "succeeded"));
      }
    }),
  );
});

test.each<[Outcome, End, End]>([
  ["succeeded", "succeeded", "succeeded"],
  ["cancelled", "succeeded", "rejected"],
  ["failed", "rejected", "failed"],
])("a run is %s after steps that are %s and %s", (outcome, first, second) => {
  const steps = [
    { name: "a", after: [] },
    { name: "b", after: [] },
  ];
  expect(
    planRun(
      steps,
      new Map([
        ["a", first],
        ["b", second],
      ]),
    ).outcome,
  ).toBe(outcome);
});
