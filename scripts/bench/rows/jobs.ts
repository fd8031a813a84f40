import { LIMITS } from "../../../generated/gateway/limits.ts";
import { addJob } from "../../../server/core/jobs/add-job.ts";
import { JobRunner } from "../../../server/core/jobs/job-runner.ts";
import { testLog } from "../../../server/core/observability/testing/test-log.ts";
import { BY_GATEWAY, journalEntry } from "../../../server/core/storage/journal-entry.ts";
import type { Statement } from "../../../server/core/storage/requests.ts";
import { Storage } from "../../../server/core/storage/storage.ts";
import { MIGRATIONS } from "../../../server/features/migrations.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Changes with their journal entries, jobs, and the punctuality of many schedules. A schedule is a chain of jobs, each of which adds the next
 * one.
 */

const registry = { kind: "registry", tenantId: "bench" } as const;
const CHANGES = 20_000;
/** Number of changes that are made at the same time, as by requests of clients. */
const AT_ONCE = 32;
const JOBS = 10_000;
const SCHEDULES = 10_000;
/** Each schedule fires once in this time. */
const INTERVAL_MS = 60_000;
const MEASURED_MS = 20_000;
const MAX_DELAY_MS = 50;

const change = (count: number): Statement => ({
  sql: "INSERT INTO roles (name, description, permissions) VALUES (?, '', '[]')",
  params: [String(count)],
});

const figures = await inTemporaryFolder(async (root) => {
  const { storage } = await Storage.open({
    root,
    migrations: MIGRATIONS,
    openDatabases: LIMITS.openDatabases,
    onFault: ({ error }) => fail(error),
  });
  const runner = new JobRunner({ storage, now: Date.now, logger: testLog(fail) });
  const result = [...(await changes(storage)), ...(await jobs(storage, runner)), ...(await schedules(storage, runner))];
  await runner.close();
  await storage.close();
  return result;
});
report({ row: "jobs", figures });
process.exit(0);

async function changes(storage: Storage): Promise<Figure[]> {
  let count = 0;
  const measure = async (following: (count: number) => Statement[]): Promise<number> => {
    const end = count + CHANGES;
    const start = performance.now();
    const client = async () => {
      while (count < end) {
        const current = count++;
        await storage.transact(registry, [change(current), ...following(current)]);
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, client));
    return CHANGES / ((performance.now() - start) / 1000);
  };
  await measure(() => []);
  const entry = (name: number) => journalEntry(BY_GATEWAY, { type: "role.deleted", subject: `roles/${name}`, data: {} });
  return [
    { name: "changes", value: await measure(() => []), unit: "changes/s", note: `${AT_ONCE} at a time in one tenant` },
    {
      name: "changes with journal entry",
      value: await measure((name) => [entry(name)]),
      unit: "changes/s",
      target: { at: "least", value: 2000 },
    },
  ];
}

async function jobs(storage: Storage, runner: JobRunner): Promise<Figure[]> {
  let left = JOBS;
  const done = Promise.withResolvers<void>();
  runner.defineJob({
    type: "bench.run",
    timeLimit: 60_000,
    async run() {
      if (--left === 0) done.resolve();
    },
  });
  const runAt = Date.now() + 3_600_000;
  const start = performance.now();
  for (let added = 0; added < JOBS; added += AT_ONCE) {
    const drafts = Array.from({ length: Math.min(AT_ONCE, JOBS - added) }, () => addJob({ type: "bench.run", input: {}, runAt }));
    await Promise.all(drafts.map((job) => storage.transact(registry, job)));
  }
  const added = performance.now();
  await storage.transact(registry, [{ sql: "UPDATE jobs SET run_at = 0", params: [] }]);
  await runner.openTenant(registry.tenantId);
  await done.promise;
  const ended = performance.now();
  return [
    { name: "jobs added", value: JOBS / ((added - start) / 1000), unit: "jobs/s" },
    { name: "jobs run", value: JOBS / ((ended - added) / 1000), unit: "jobs/s", target: { at: "least", value: 1000 } },
  ];
}

async function schedules(storage: Storage, runner: JobRunner): Promise<Figure[]> {
  const delays: number[] = [];
  const next = (schedule: number, runAt: number) =>
    addJob({ type: "bench.fire", input: schedule, runAt, dedupeKey: `${schedule}/${runAt}` });
  runner.defineJob({
    type: "bench.fire",
    timeLimit: 60_000,
    removeWhenDone: true,
    async run(schedule: number, { job }) {
      delays.push(Date.now() - job.plannedAt);
      return next(schedule, job.plannedAt + INTERVAL_MS);
    },
  });
  const start = Date.now() + 2000;
  await storage.transact(
    registry,
    Array.from({ length: SCHEDULES }, (_, schedule) => next(schedule, start + Math.floor((schedule * INTERVAL_MS) / SCHEDULES))).flat(),
  );
  await new Promise((resolve) => setTimeout(resolve, start + MEASURED_MS - Date.now()));
  const target = { at: "most", value: MAX_DELAY_MS } as const;
  const note = `${delays.length} starts`;
  return [
    { name: "10,000 schedules: delay of a start, p50", value: percentile(delays, 0.5), unit: "ms" },
    { name: "10,000 schedules: delay of a start, p99", value: percentile(delays, 0.99), unit: "ms", target, note },
  ];
}

function fail(error: unknown): never {
  throw error;
}
