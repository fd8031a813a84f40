import type { JobDefinition } from "../../core/jobs/job.ts";
import type { RunResult } from "./comparison-files.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import { storeOutput } from "./comparison-store.ts";
import { lastingFailure } from "./job-failure.ts";
import { type RunInput, TEST_JOB } from "./job-types.ts";
import { isOpen, resultsOf } from "./progress.ts";
import type { ComparisonKey, Progress, StoredRun } from "./stored-comparison.ts";

/** In ms. The set-up and the test command have their own, shorter limits. */
const TIME_LIMIT_MS = 6 * 3_600_000;

/** Returns the job that runs the test command for one combination of code and tests. */
export function testJob(parts: ComparisonParts): JobDefinition<RunInput> {
  const { store, files } = parts;
  return {
    type: TEST_JOB,
    timeLimit: TIME_LIMIT_MS,
    waitsFor: "commands",
    isChain: true,
    removeWhenDone: true,
    async run({ comparisonId, runId }, context) {
      const { tenantId, signal } = context;
      const key = { tenantId, comparisonId };
      const update = (fields: Partial<StoredRun>) => (progress: Progress) => {
        progress.runs = progress.runs.map((run) => (run.id === runId && isOpen(run) ? { ...run, ...fields } : run));
      };
      const comparison = await store.change(key, update({ status: "running" }));
      const cell = comparison && resultsOf(comparison.progress).find(({ run }) => run.id === runId && isOpen(run));
      if (!cell) return;
      const deletion = watchDeletion(parts, key);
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

/** Returns a signal that is aborted when a comparison is deleted with its session, which cancels no jobs. */
function watchDeletion({ storage, store }: ComparisonParts, key: ComparisonKey): { signal: AbortSignal; close: () => void } {
  const deleted = new AbortController();
  const check = async () => {
    // After a failure, the next entry repeats the check.
    if (!(await store.exists(key).catch(() => true))) deleted.abort();
  };
  return { signal: deleted.signal, close: storage.onEntries((tenantId) => void (tenantId === key.tenantId && check())) };
}
