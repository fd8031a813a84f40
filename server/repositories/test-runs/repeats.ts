import type { TestRunResult } from "./test-run.ts";
import { failedNames } from "./verdicts/verdict-tasks.ts";

/** A test that fails every second time fails in all of these runs in one case of 64. */
const MAX_RUNS = 6;
export const MIN_RUNS = 2;
/** Time for the runs of one cell of a comparison, in ms. */
const CELL_BUDGET_MS = 10_000;

/** Returns the number of runs that have to agree. */
export function runsWithin(budgetMs: number, durationMs = 0): number {
  return Math.max(MIN_RUNS, Math.min(MAX_RUNS, Math.floor(budgetMs / durationMs)));
}

/** Repeats a failed run. Returns whether it then passes, or none of its tests fails every time. */
export async function isFlaky(tenantId: string, first: TestRunResult, run: () => Promise<TestRunResult>): Promise<boolean> {
  let names = await failedNames(tenantId, first);
  const runs = names.length > 0 ? runsWithin(CELL_BUDGET_MS, first.durationMs) : MIN_RUNS;
  for (let count = 1; count < runs; count++) {
    const next = await run();
    if (next.status !== "failed") return next.status === "passed";
    const again = new Set(await failedNames(tenantId, next));
    if (names.length === 0 || again.size === 0) continue;
    names = names.filter((name) => again.has(name));
    if (names.length === 0) return true;
  }
  return false;
}
