import { onTestFinished } from "vitest";
import { testLog } from "../../observability/testing/test-log.ts";
import type { Statement } from "../../storage/requests.ts";
import { openTestStorage } from "../../storage/testing/test-storage.ts";
import type { JobDefinition } from "../job.ts";
import { JobRunner } from "../job-runner.ts";

export const ACME = { kind: "registry", tenantId: "acme" } as const;

/** Row of a job, with the columns that tests look at. */
export interface JobRow {
  id: string;
  type: string;
  state: string;
  attempt: number;
  run_at: number | null;
  revive_at: number | null;
  progress: number;
  message: string | null;
  error: string | null;
}

/** Opens a runner with storage. Both are closed at the end of the test. The clock can be moved forward. */
export async function openTestJobs(definitions: readonly JobDefinition<never>[], root?: string) {
  const test = await openTestStorage(root);
  const { storage } = test;
  const warnings: unknown[] = [];
  const clock = { ahead: 0 };
  const runner = new JobRunner({
    storage,
    logger: testLog((line) => warnings.push(line)),
    now: () => Date.now() + clock.ahead,
  });
  for (const definition of definitions) runner.defineJob(definition);
  const close = async () => {
    await runner.close();
    await test.close();
  };
  onTestFinished(close);
  return {
    ...test,
    close,
    runner,
    warnings,
    clock,
    /** Moves the clock to the next attempt of all jobs. */
    async skipWaits() {
      clock.ahead += 24 * 60 * 60 * 1000;
      await runner.openTenant("acme");
    },
    add: (...statements: Statement[]) => storage.transact(ACME, statements),
    jobs: () => storage.query<JobRow>(ACME, "SELECT * FROM jobs ORDER BY number", []),
  };
}
