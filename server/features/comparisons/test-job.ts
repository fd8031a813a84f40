import type { JobDefinition } from "../../core/jobs/job.ts";
import type { RunResult } from "./comparison-files.ts";
import { abortUnless, type ComparisonParts } from "./comparison-parts.ts";
import { storeOutput } from "./comparison-store.ts";
import { lastingFailure } from "./job-failure.ts";
import { COMMAND_JOB, type RunInput, TEST_JOB } from "./job-types.ts";
import { isOpen, resultsOf } from "./progress.ts";
import type { Progress, StoredRun } from "./stored-comparison.ts";

/** Returns the job that runs the test command for one combination of code and tests. */
export function testJob(parts: ComparisonParts): JobDefinition<RunInput> {
  const { store, files } = parts;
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
      const deletion = abortUnless(parts, tenantId, () => store.exists(key));
      const { output, ...result } = await files()
        .then((loaded) => loaded.test(tenantId, comparison, cell, AbortSignal.any([signal, deletion.signal])))
        .catch((error: unknown): RunResult => ({ status: "error", message: lastingFailure(error, context, parts), output: "" }))
        .finally(deletion.close);
      signal.throwIfAborted();
      const changed = await store.change(key, update(result), () => [storeOutput(comparisonId, runId, output)]);
      if (changed?.state !== "running" && changed?.state !== "testing") await (await files()).release(comparisonId);
    },
  };
}
