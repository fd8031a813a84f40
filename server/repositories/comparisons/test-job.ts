import type { JobDefinition } from "../../core/jobs/job.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import { lastingFailure } from "../jobs/job-failure.ts";
import { COMMAND_JOB } from "../jobs/job-kinds.ts";
import { runWhile } from "../jobs/job-parts.ts";
import { onTestWorker } from "../test-runs/test-worker.ts";
import type { RunResult } from "./comparison-files.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import { storeOutput } from "./comparison-store.ts";
import { type RunInput, TEST_JOB } from "./job-types.ts";
import type { Cell } from "./progress.ts";
import { isOpen, resultsOf } from "./progress.ts";
import type { Progress, StoredComparison, StoredRun } from "./stored-comparison.ts";

interface CellRun extends SessionKey {
  readonly comparison: StoredComparison;
  readonly cell: Cell;
}

/** Returns the job that runs the test command for one combination of code and tests. */
export function testJob(parts: ComparisonParts): JobDefinition<RunInput> {
  const { store, files } = parts;
  const test = onTestWorker(parts, TEST_JOB, async ({ tenantId, comparison, cell }: CellRun, signal) =>
    (await files()).test(tenantId, comparison, cell, signal),
  );
  return {
    ...COMMAND_JOB,
    type: TEST_JOB,
    async run({ comparisonId, runId }, context) {
      const { tenantId, signal } = context;
      const key = { tenantId, comparisonId };
      const update = (fields: Partial<StoredRun>) => (progress: Progress) => {
        progress.runs = progress.runs.map((run) => (run.id === runId && isOpen(run) ? { ...run, ...fields } : run));
      };
      const comparison = await store.change(key, update({ status: "running" }));
      const cell = comparison && resultsOf(comparison.progress).find(({ run }) => run.id === runId && isOpen(run));
      if (!cell) return;
      // The deletion of its session deletes a comparison, but cancels no jobs.
      const exists = () => store.exists(key);
      const request = { tenantId, sessionId: comparison.sessionId, comparison, cell };
      const { output, ...result } = await runWhile(parts, context, exists, (stop) => test(request, stop)).catch(
        (error: unknown): RunResult => ({ status: "error", message: lastingFailure(error, context, parts), output: "" }),
      );
      signal.throwIfAborted();
      const changed = await store.change(key, update(result), () => [storeOutput(comparisonId, runId, output)]);
      if (changed?.state !== "running" && changed?.state !== "testing") await (await files()).release(comparisonId);
    },
  };
}
