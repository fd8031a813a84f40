import type { Comparison, TestRun } from "#sdk";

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
