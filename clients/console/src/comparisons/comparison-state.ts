import type { Comparison, TestRun } from "#sdk";

/** Names of the states of a comparison. */
export const STATE_NAMES = {
  running: "Attempts are running",
  testing: "Testing",
  ready: "Ready to compare",
  stopped: "Stopped",
  kept: "One attempt was kept",
};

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

/** Names the tests of an attempt, or without one the existing tests. Pure. */
export function testsName(attempt: string | undefined): string {
  return attempt === undefined ? "the existing tests" : `the tests of ${attempt}`;
}
