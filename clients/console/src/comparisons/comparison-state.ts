import type { Attempt, Comparison, TestRun } from "#sdk";

/** Whether attempts or tests still run. Pure. */
export function isActive({ state }: Comparison): boolean {
  return state === "running" || state === "testing";
}

/** Whether a test run has not ended. Pure. */
export function isUnfinished({ status }: TestRun): boolean {
  return status === "pending" || status === "running";
}

/** Returns the name of an attempt; undefined for `base`. Pure. */
export function attemptName({ attempts }: Comparison, side: string): string | undefined {
  return attempts.find(({ sessionId }) => sessionId === side)?.name;
}

/** Returns all test runs, each with the name of the attempt whose code it tests. Pure. */
export function runsOf({ base, attempts }: Comparison): { run: TestRun; code: string | undefined }[] {
  return [{ ...base, name: undefined }, ...attempts].flatMap(({ name, tests }) => tests.map((run) => ({ run, code: name })));
}

/** Returns the failed runs that count against an attempt: those of tests that pass with the code that they were written for. Pure. */
export function provenFailures({ base, attempts }: Comparison, { tests }: Attempt): TestRun[] {
  const authors = [{ ...base, sessionId: "base" }, ...attempts.filter(({ verdict }) => verdict?.ownTests !== "none")];
  const sound = authors.flatMap(({ sessionId, tests }) => tests.filter(({ of, passed }) => of === sessionId && passed));
  return tests.filter((run) => run.passed === false && sound.some(({ of }) => of === run.of));
}
