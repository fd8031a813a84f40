import { expect, test } from "vitest";
import { testLog } from "../observability/testing/test-log.ts";
import { addJob } from "./add-job.ts";
import { JOB_RETENTION_MS, removeEndedJobs } from "./job-retention.ts";
import { ACME, openTestJobs } from "./testing/test-jobs.ts";

test("jobs are removed 30 days after their end, and open ones never", async () => {
  const { storage, jobs } = await openTestJobs([]);
  const now = Date.now();
  const ends = JSON.stringify([...Array.from({ length: 2500 }, () => now - JOB_RETENTION_MS - 1), now - JOB_RETENTION_MS]);
  await storage.transact(ACME, [
    {
      sql: `INSERT INTO jobs (id, type, state, priority, planned_at, input, created_at, ended_at)
        SELECT key, 'test', 'done', 1, 0, '{}', 0, CAST(value AS BIGINT) FROM json_each(?)`,
      params: [ends],
    },
    ...addJob({ type: "open", input: {}, runAt: now + 60_000 }),
  ]);
  const warnings: unknown[] = [];
  await removeEndedJobs({ storage, now: () => now, logger: testLog((line) => warnings.push(line)) }, ["acme"]);
  expect((await jobs()).map(({ type }) => type)).toEqual(["test", "open"]);
  expect(warnings).toEqual([]);
});
