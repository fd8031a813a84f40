import { expect, test, vi } from "vitest";
import { addJob, cancelJob, runJobNow, runJobsNow } from "./add-job.ts";
import { FinalError, type JobContext, type JobDefinition, JobError, LaterError } from "./job.ts";
import { ACME, openTestJobs } from "./testing/test-jobs.ts";

/** Defines jobs of the type `test`, whose input is a text. */
const testJob = (run: (input: string, context: JobContext) => Promise<unknown>, rest: Partial<JobDefinition<string>> = {}) =>
  ({
    type: "test",
    timeLimit: 60_000,
    run: async (input: string, context: JobContext) => void (await run(input, context)),
    ...rest,
  }) as JobDefinition<never>;

const add = (input: string, rest: object = {}) => addJob({ type: "test", input, ...rest });

test("a job runs once, with its input, and its statements take effect with its end", async () => {
  const ran: unknown[] = [];
  const record: JobDefinition<{ name: string }> = {
    type: "test",
    timeLimit: 60_000,
    async run(input, { job, tenantId }) {
      ran.push([input, job.attempt, job.userId, tenantId]);
      return [{ sql: "INSERT INTO journal_sources (id, position) VALUES (?, 1)", params: [input.name] }];
    },
  };
  const { add: transact, jobs, storage } = await openTestJobs([record as JobDefinition<never>]);
  await transact(...addJob({ type: "test", input: { name: "x" }, userId: "ada" }));
  await expect.poll(async () => (await jobs())[0]?.state).toBe("done");
  expect(ran).toEqual([[{ name: "x" }, 1, "ada", "acme"]]);
  expect(await storage.query(ACME, "SELECT id FROM journal_sources", [])).toEqual([{ id: "x" }]);
});

test("jobs of a lane run one after the other, in their order, although others run beside them", async () => {
  const order: string[] = [];
  let open = 0;
  let max = 0;
  const { add: transact, jobs } = await openTestJobs([
    testJob(async (input) => {
      if (input.startsWith("lane")) max = Math.max(max, ++open);
      order.push(input);
      await new Promise((resolve) => setTimeout(resolve, 2));
      if (input.startsWith("lane")) open--;
    }),
  ]);
  const names = Array.from({ length: 20 }, (_, index) => `lane ${index}`);
  for (const name of names) await transact(...add(name, { lane: "a" }), ...add("other"));
  await expect.poll(async () => (await jobs()).filter(({ state }) => state === "done").length).toBe(40);
  expect(order.filter((name) => name.startsWith("lane"))).toEqual(names);
  expect(max).toBe(1);
});

test("a kind of jobs can leave no record of those that are done, and its lanes continue", async () => {
  const order: string[] = [];
  const { add: transact, jobs } = await openTestJobs([testJob(async (input) => void order.push(input), { removeWhenDone: true })]);
  await transact(...add("one", { lane: "a" }), ...add("two", { lane: "a" }), ...add("three", { lane: "a" }));
  await expect.poll(() => order).toEqual(["one", "two", "three"]);
  await expect.poll(jobs).toEqual([]);
});

test("the more urgent of the due jobs run first", async () => {
  const order: string[] = [];
  const gate = Promise.withResolvers<void>();
  const { add: transact, jobs } = await openTestJobs([
    testJob(async (input) => {
      if (input === "gate") return gate.promise;
      order.push(input);
    }),
  ]);
  await transact(...Array.from({ length: 8 }, () => add("gate")).flat());
  await expect.poll(async () => (await jobs()).filter(({ state }) => state === "running").length).toBe(8);
  await transact(...add("low", { priority: "low" }), ...add("normal"), ...add("high", { priority: "high" }));
  gate.resolve();
  await expect.poll(() => order).toEqual(["high", "normal", "low"]);
});

test("of open jobs with the same key only one is added", async () => {
  const { add: transact, jobs } = await openTestJobs([testJob(async () => undefined)]);
  const later = Date.now() + 60_000;
  await transact(...add("a", { dedupeKey: "k", runAt: later }), ...add("b", { dedupeKey: "k", runAt: later }));
  expect(await jobs()).toHaveLength(1);
  await transact(cancelJob({ type: "test", dedupeKey: "k" }), ...add("c", { dedupeKey: "k" }));
  await expect.poll(async () => (await jobs()).map(({ state }) => state)).toEqual(["cancelled", "done"]);
});

test("a failed job is tried again, and its attempts are counted", async () => {
  const attempts: number[] = [];
  const {
    add: transact,
    jobs,
    skipWaits,
  } = await openTestJobs([
    testJob(async (_, { job }) => {
      attempts.push(job.attempt);
      if (job.attempt < 3) throw new JobError("The endpoint answered with 500.");
    }),
  ]);
  await transact(...add("x"));
  await expect.poll(async () => (await jobs())[0]).toMatchObject({ state: "failed", error: "The endpoint answered with 500." });
  await skipWaits();
  await expect.poll(async () => (await jobs())[0]?.attempt).toBe(2);
  await expect.poll(async () => (await jobs())[0]?.state).toBe("failed");
  await skipWaits();
  await expect.poll(async () => (await jobs())[0]).toMatchObject({ state: "done", error: null });
  expect(attempts).toEqual([1, 2, 3]);
});

test("a job that failed permanently is tried again three times by itself, and then recorded", async () => {
  let attempts = 0;
  const opened = await openTestJobs([
    testJob(async () => {
      attempts++;
      throw new FinalError("No such thing.");
    }),
  ]);
  const { jobs, storage } = opened;
  const entries = () => storage.query(ACME, "SELECT type, subject, data FROM journal", []);
  await opened.add(...add("x", { id: "the-job", userId: "ada" }));
  for (const expected of [1, 2, 3, 4]) {
    await expect.poll(async () => (await jobs())[0]).toMatchObject({ state: "dead", attempt: expected, error: "No such thing." });
    expect(await entries()).toHaveLength(expected === 4 ? 1 : 0);
    await opened.skipWaits();
  }
  expect((await jobs())[0]).toMatchObject({ state: "dead", revive_at: null });
  expect(attempts).toBe(4);
  expect(await entries()).toEqual([{ type: "job.dead", subject: "jobs/the-job", data: '{"type":"test","userId":"ada"}' }]);
});

test("a job that has to wait loses no attempt", async () => {
  let calls = 0;
  const { add: transact, jobs } = await openTestJobs([
    testJob(async (_, { job }) => {
      if (++calls < 4) throw new LaterError(Date.now() + 5);
      expect(job.attempt).toBe(1);
    }),
  ]);
  await transact(...add("x"));
  await expect.poll(async () => (await jobs())[0]).toMatchObject({ state: "done", attempt: 1 });
});

test("a waiting job can be told to run now, also while it decides to wait", async () => {
  const attempts: string[] = [];
  const begun = Promise.withResolvers<void>();
  const told = Promise.withResolvers<void>();
  const { add: transact, jobs } = await openTestJobs([
    testJob(async (input) => {
      attempts.push(input);
      if (input !== "a" || attempts.length > 1) return;
      begun.resolve();
      await told.promise;
      throw new LaterError(Date.now() + 60_000);
    }),
  ]);
  await transact(...add("a", { dedupeKey: "key a" }));
  await begun.promise;
  await transact(runJobNow({ type: "test", dedupeKey: "key a" }));
  told.resolve();
  await expect.poll(async () => (await jobs())[0]?.state).toBe("done");
  const runAt = Date.now() + 60_000;
  await transact(
    ...add("b", { dedupeKey: "key b", runAt }),
    ...add("c", { dedupeKey: "key c", runAt }),
    ...add("d", { dedupeKey: "d", runAt }),
  );
  await transact(runJobsNow({ type: "test", keyPrefix: "key " }));
  await expect.poll(async () => (await jobs()).map(({ state }) => state)).toEqual(["done", "done", "done", "queued"]);
  expect(attempts).toEqual(["a", "a", "b", "c"]);
});

test("cancelling a running job aborts it, and rejects its result", async () => {
  const started = Promise.withResolvers<void>();
  const aborted = Promise.withResolvers<unknown>();
  const { add: transact, jobs } = await openTestJobs([
    testJob(async (_, { signal }) => {
      signal.addEventListener("abort", () => aborted.resolve(signal.reason));
      started.resolve();
      await aborted.promise;
    }),
  ]);
  await transact(...add("x", { dedupeKey: "k", lane: "l" }), ...add("y", { lane: "l", runAt: Date.now() + 60_000 }));
  await started.promise;
  await transact(cancelJob({ type: "test", dedupeKey: "k" }));
  expect(await aborted.promise).toMatchObject({ message: "The job was cancelled." });
  expect((await jobs())[0]).toMatchObject({ state: "cancelled" });
});

test("an attempt that exceeds its time limit is aborted", async () => {
  const { add: transact, jobs } = await openTestJobs([
    testJob((_, { signal }) => new Promise((_resolve, reject) => signal.addEventListener("abort", () => reject(new Error("aborted")))), {
      timeLimit: 20,
    }),
  ]);
  await transact(...add("x"));
  await expect
    .poll(async () => (await jobs())[0])
    .toMatchObject({ state: "failed", error: "The attempt exceeded its time limit of 0.02 s." });
});

test("a job of an unknown type is logged, delays no other job, and runs on a gateway that knows the type", async () => {
  const older = await openTestJobs([testJob(async () => undefined)]);
  await older.add(...Array.from({ length: 20 }, () => addJob({ type: "next", input: "", priority: "high" })).flat(), ...add("x"));
  await expect.poll(async () => (await older.jobs()).at(-1)?.state).toBe("done");
  expect((await older.jobs())[0]).toMatchObject({ state: "queued", attempt: 0, started_at: null });
  expect(older.warnings).toMatchObject([{ tenantId: "acme", jobTypes: ["next"] }]);
  await older.close();
  const { jobs, runner } = await openTestJobs([testJob(async () => undefined, { type: "next" })], older.root);
  await runner.openTenant("acme");
  await expect.poll(async () => new Set((await jobs()).map(({ state }) => state))).toEqual(new Set(["done"]));
});

test("a restart repeats the jobs that were interrupted, without counting the attempt", async () => {
  const started = Promise.withResolvers<void>();
  const first = await openTestJobs([
    testJob((_, { signal }) => {
      started.resolve();
      return new Promise((_resolve, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
    }),
  ]);
  await first.add(...add("x"));
  await started.promise;
  await first.close();
  const { jobs, runner } = await openTestJobs([testJob(async () => undefined)], first.root);
  await runner.openTenant("acme");
  await expect.poll(async () => (await jobs())[0]).toMatchObject({ state: "done", attempt: 1 });
});

test.each([
  ["soon after their start", 1000, [2, 4, 5, 11], [0, 0, 5000, 320_000]],
  ["long after their start", 120_000, [1, 3, 4, 10], [0, 0, 0, 0]],
])("jobs whose process has ended %s are taken over", async (_, ago, attempts, waits) => {
  const { add: transact, jobs, runner } = await openTestJobs([testJob(async () => undefined)]);
  const now = Date.now();
  for (const before of [1, 3, 4, 10]) {
    await transact(...add(String(before), { runAt: now + 3_600_000 }), {
      sql: "UPDATE jobs SET state = 'running', owner = 'killed', run_at = NULL, started_at = ?, attempt = ? WHERE input = ?",
      params: [now - ago, before, JSON.stringify(String(before))],
    });
  }
  await runner.openTenant("acme");
  const expected = attempts.map((attempt, index) =>
    waits[index] === 0 ? { state: "done", attempt } : { state: "queued", attempt: attempt - 1 },
  );
  await expect.poll(jobs).toMatchObject(expected);
  const [last = 0, wait = 0] = [(await jobs()).at(-1)?.run_at ?? now, waits.at(-1)];
  expect(last - now).toBeGreaterThanOrEqual(wait);
  expect(last - now).toBeLessThan(wait + 60_000);
});

test("a job that was given up because the gateway exited runs when it is tried again", async () => {
  const { add: transact, jobs, runner, skipWaits } = await openTestJobs([testJob(async () => undefined)]);
  await transact(...add("x", { runAt: Date.now() + 3_600_000 }), { sql: "UPDATE jobs SET attempt = 10", params: [] });
  await transact({ sql: "UPDATE jobs SET run_at = 0", params: [] });
  await runner.openTenant("acme");
  await expect.poll(async () => (await jobs())[0]).toMatchObject({ state: "dead", error: "The gateway exited whenever the job ran." });
  await skipWaits();
  await expect.poll(async () => (await jobs())[0]?.state).toBe("done");
});

test("a job that only waits for an endpoint takes no place of others, nor does one that waits for an agent", async () => {
  const gate = Promise.withResolvers<void>();
  const { add: transact, jobs } = await openTestJobs([
    testJob(async () => undefined),
    testJob(() => gate.promise, { type: "deliver", waitsFor: "endpoints" }),
    testJob(() => gate.promise, { type: "ask", waitsFor: "agents" }),
    testJob(() => gate.promise, { type: "call", waitsFor: "turns" }),
  ]);
  const running = async (type: string) => (await jobs()).filter((job) => job.type === type && job.state === "running").length;
  await transact(...Array.from({ length: 120 }, () => addJob({ type: "deliver", input: "" })).flat());
  await expect.poll(() => running("deliver")).toBe(100);
  await transact(...Array.from({ length: 250 }, () => addJob({ type: "call", input: "" })).flat());
  await expect.poll(() => running("call")).toBe(250);
  await transact(...Array.from({ length: 50 }, () => addJob({ type: "ask", input: "" })).flat());
  await expect.poll(() => running("ask")).toBe(50);
  await transact(...add("x"));
  await expect.poll(async () => (await jobs()).at(-1)?.state).toBe("done");
  gate.resolve();
});

test("a tenant with many jobs does not delay those of others", async () => {
  const gates = new Map<string, () => void>();
  const order: string[] = [];
  const { storage, runner } = await openTestJobs([
    testJob(async (input, { tenantId }) => {
      order.push(`${tenantId} ${input}`);
      await new Promise<void>((resolve) => gates.set(input, resolve));
    }),
  ]);
  const takes = vi.spyOn(storage, "transactAndRead");
  await runner.openTenant("three");
  for (const tenantId of ["one", "two"]) {
    const many = Array.from({ length: 30 }, (_, index) => add(`${tenantId} ${index}`)).flat();
    await storage.transact({ kind: "registry", tenantId }, many);
  }
  await expect.poll(() => order.length).toBe(16);
  await storage.transact({ kind: "registry", tenantId: "three" }, add("three"));
  // A tenant joins the line once the runner has found no room for its job.
  await expect.poll(() => takes.mock.settledResults.every(({ type }) => type === "fulfilled")).toBe(true);
  for (const [index, ended] of ["one 0", "one 1", "one 2"].entries()) {
    gates.get(ended)?.();
    await expect.poll(() => order.length).toBe(17 + index);
  }
  expect(order).toContain("three three");
});
