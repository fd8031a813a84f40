import { once } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { DailySweep } from "../../app/app.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { readConfig } from "../../core/config/environment.ts";
import { addJob, cancelJob } from "../../core/jobs/add-job.ts";
import type { JobDefinition } from "../../core/jobs/job.ts";
import { JobRunner } from "../../core/jobs/job-runner.ts";
import { JournalReaders } from "../../core/jobs/journal-readers.ts";
import { SharedJobs } from "../../core/jobs/shared-jobs.ts";
import { ACME } from "../../core/jobs/testing/test-jobs.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { GatewayDatabase } from "../../core/platform/platform-database.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import { isResponsible } from "../../core/util/gateways.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { DECLARE_GONE } from "../membership/membership.ts";
import { openCluster } from "../open-cluster.ts";
import { startTestCluster, type TestCluster } from "../testing/test-cluster.ts";
import { PATIENT } from "./testing/two-gateways.ts";

/** Joins a cluster with nothing but storage, jobs and readers. */
async function join(cluster: TestCluster, define: (id: string) => JobDefinition<never>[] = () => []) {
  const dataDir = await temporaryFolder();
  const config = readConfig({ ...cluster.env, DATA_DIR: dataDir }).cluster as ClusterConfig;
  const warnings: unknown[] = [];
  const logger = testLog((line) => warnings.push(line));
  const gateways = await openCluster({
    config,
    dataDir,
    version: "0.0.0-test",
    logger: createLogger("silent"),
    onFault: (fault) => void warnings.push(fault),
  });
  const { id, storage } = gateways;
  const runner = new JobRunner({ storage, gateways, logger, now: Date.now });
  const readers = new JournalReaders({ storage, gateways, logger });
  for (const definition of define(id)) runner.defineJob(definition);
  let closed: Promise<void> | undefined;
  const close = () => {
    closed ??= Promise.all([runner.close(), readers.close()])
      .then(() => gateways.leave())
      .then(() => storage.close());
    return closed;
  };
  onTestFinished(close);
  return { id, gateways, storage, runner, readers, warnings, close };
}

type Joined = Awaited<ReturnType<typeof join>>;

const meet = (all: readonly Joined[]) => Promise.all(all.map(({ gateways }) => gateways.membership.refresh()));
const entry = (name: string) => eventEntry(BY_GATEWAY, { type: "session.updated", subject: `sessions/${name}`, data: {} });
const effect = (name: string) => ({ sql: "INSERT INTO journal_sources (id, position) VALUES (?, 1)", params: [name] });

test("three gateways share jobs and entries, each has its effect once, and a look for jobs writes nothing", async () => {
  const cluster = await startTestCluster();
  const ran: { by: string; input: number }[] = [];
  const everybodyWorks = Promise.withResolvers<void>();
  const define = (by: string): JobDefinition<never>[] => [
    {
      type: "test.run",
      timeLimit: 60_000,
      async run(input: number) {
        ran.push({ by, input });
        if (new Set(ran.map((each) => each.by)).size === 3) everybodyWorks.resolve();
        await everybodyWorks.promise;
      },
    },
  ];
  const all = await Promise.all([join(cluster, define), join(cluster, define), join(cluster, define)]);
  await meet(all);
  const [{ storage }] = all;
  const heard = all.map(({ readers }) => {
    const subjects: string[] = [];
    readers.defineReader({
      name: "test",
      // All jobs of a lane but the first become due by the end of another one.
      read: (_tenantId, entries) =>
        entries.flatMap(({ sequence }) => addJob({ type: "test.run", input: sequence, ...(sequence > 54 && { lane: "last" }) })),
      announcer: {
        prefix: "session.",
        announce: async (_tenantId, entries) => void subjects.push(...entries.map(({ subject }) => subject)),
      },
    });
    return subjects;
  });
  // The tenant does not exist before.
  await Promise.all(Array.from({ length: 60 }, (_, index) => all[index % 3]?.storage.transact(ACME, [entry(String(index))])));
  const done = async () => (await storage.query(ACME, "SELECT 1 FROM jobs WHERE state = 'done' AND attempt = 1", [])).length;
  await expect.poll(done, PATIENT).toBe(60);
  const inputs = ran.map(({ input }) => input);
  expect(inputs.toSorted((left, right) => left - right)).toEqual(Array.from({ length: 60 }, (_, index) => index + 1));
  expect(inputs.filter((input) => input > 54)).toEqual([55, 56, 57, 58, 59, 60]);
  const subjects = await storage.query<{ subject: string }>(ACME, "SELECT subject FROM journal ORDER BY sequence", []);
  await expect.poll(() => heard, PATIENT).toEqual(all.map(() => subjects.map(({ subject }) => subject)));

  const changes = () => cluster.query("SELECT number FROM changes WHERE body LIKE '%other-tenant%'");
  await storage.transact({ kind: "registry", tenantId: "other-tenant" }, addJob({ type: "test.run", input: 0, runAt: Date.now() + 1e9 }));
  const looks = vi.spyOn(SharedJobs.prototype, "share");
  onTestFinished(() => looks.mockRestore());
  await Promise.all(all.map(({ runner }) => runner.openTenant("other-tenant")));
  const hasLooked = (index: number) =>
    looks.mock.calls[index]?.[0] === "other-tenant" && looks.mock.settledResults[index]?.type === "fulfilled";
  await expect.poll(() => new Set(looks.mock.contexts.filter((_, index) => hasLooked(index))).size, PATIENT).toBe(3);
  await Promise.all(all.map(({ runner }) => runner.close()));
  expect(await changes()).toHaveLength(1);
  expect(all.flatMap(({ warnings }) => warnings)).toEqual([]);
});

test("a job stays with its gateway until that is gone or leaves, and a cancellation from anywhere reaches it", async () => {
  const cluster = await startTestCluster();
  const attempts: { by: string; signal: AbortSignal; end: () => void }[] = [];
  const define = (by: string): JobDefinition<never>[] => [
    {
      type: "test.wait",
      timeLimit: 60_000,
      async run(_input, { signal }) {
        const { promise, resolve } = Promise.withResolvers<void>();
        attempts.push({ by, signal, end: resolve });
        await Promise.race([promise, once(signal, "abort")]);
        signal.throwIfAborted();
        return [effect(by)];
      },
    },
  ];
  const runners = () => attempts.map(({ by }) => by);
  const first = await join(cluster, define);
  await first.storage.transact(ACME, addJob({ type: "test.wait", input: null, dedupeKey: "key" }));
  await expect.poll(runners, PATIENT).toEqual([first.id]);
  const others = await Promise.all([join(cluster, define), join(cluster, define), join(cluster, define)]);
  await Promise.all(others.map(({ runner }) => runner.openTenant("acme")));
  await meet(others);
  const job = async ({ storage }: Joined) => (await storage.query(ACME, "SELECT state, owner FROM jobs", []))[0];
  expect(await job(others[0])).toEqual({ state: "running", owner: expect.stringContaining(first.id) });

  await cluster.query(DECLARE_GONE, [first.id, null, first.id]);
  await meet(others);
  await expect.poll(() => attempts.length, PATIENT).toBe(2);
  // It wakes up, and stores nothing.
  attempts[0]?.end();
  await first.gateways.fence.closed;

  await others.find(({ id }) => id === attempts[1]?.by)?.runner.close();
  await expect.poll(() => attempts.length, PATIENT).toBe(3);
  const idle = others.find(({ id }) => !runners().includes(id)) as Joined;
  await idle.storage.transact(ACME, [cancelJob({ type: "test.wait", dedupeKey: "key" })]);
  await expect.poll(() => attempts[2]?.signal.aborted, PATIENT).toBe(true);
  expect([await job(idle), await idle.storage.query(ACME, "SELECT * FROM journal_sources", [])]).toEqual([
    { state: "cancelled", owner: null },
    [],
  ]);
  expect(new Set(runners()).size).toBe(attempts.length);
});

test("another gateway reads a journal when its reader is gone, and one gateway sweeps each day", async () => {
  const cluster = await startTestCluster();
  const all = await Promise.all([join(cluster), join(cluster)]);
  await meet(all);
  let [sweeps, passed] = [0, 0];
  const sweepers = all.map(
    ({ gateways, storage }) =>
      new DailySweep({
        gateways,
        platform: new GatewayDatabase(storage),
        sweep: async () => void sweeps++,
        now: () => Date.now() + passed,
      }),
  );
  const afterHours = async (hours: number) => {
    passed = hours * 3_600_000;
    await Promise.all(sweepers.map((sweeper) => sweeper.run()));
    return sweeps;
  };
  expect([await afterHours(0), await afterHours(23), await afterHours(24)]).toEqual([1, 1, 2]);

  const [reader, other] = (isResponsible(all[0].gateways, "acme") ? all : all.toReversed()) as [Joined, Joined];
  const read: number[] = [];
  other.readers.defineReader({
    name: "test",
    read(_tenantId, entries) {
      read.push(...entries.map(({ sequence }) => sequence));
      return [];
    },
  });
  // It has no readers, as if it were killed before they ran.
  await reader.storage.transact(ACME, [entry("one")]);
  await reader.close();
  await meet([other]);
  await expect.poll(() => read, PATIENT).toEqual([1]);
});
