import { expect, test } from "vitest";
import type { AuditPage, Job, JobPage } from "../../../generated/gateway/types.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { changeJob, storeJob } from "../../test/fixtures/stored-job.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";

const OWNER = "acme~ada";
const MEMBER = "acme~ben";
const JOBS = "/api/v1/jobs";

async function call<Body = Job & { code: string }>(gateway: TestGateway, token: string, method: string, path = "", body?: unknown) {
  const response = await gateway.request(method, `${JOBS}${path}`, { token, ...(body === undefined ? {} : { body }) });
  return { status: response.status, headers: response.headers, body: (await response.json()) as Body };
}

/** A gateway with an owner and a member. */
async function start() {
  const gateway = await useGateway({ withTokens: true });
  for (const token of [OWNER, MEMBER]) await call(gateway, token, "GET");
  const change = (id: string, columns: Parameters<typeof changeJob>[3]) =>
    changeJob(gateway.dataDir, gateway.tenantId("acme"), id, columns);
  return { gateway, change, store: (draft: Parameters<typeof storeJob>[2]) => storeJob(gateway.dataDir, gateway.tenantId("acme"), draft) };
}

test("members see and change only the jobs that run on their behalf", async () => {
  const { gateway, store } = await start();
  const ids = [store({ userId: "ada" }), store({ userId: "ben" }), store({})];
  const seen = async (token: string) => (await call<JobPage>(gateway, token, "GET")).body.items.map(({ id }) => id);
  expect(await seen(OWNER)).toEqual(ids.toReversed());
  expect(await seen(MEMBER)).toEqual([ids[1]]);
  for (const [method, action] of [
    ["GET", ""],
    ["POST", "/cancel"],
    ["POST", "/retry"],
  ] as const) {
    expect(await call(gateway, MEMBER, method, `/${ids[0]}${action}`)).toMatchObject({ status: 404, body: { code: "NOT_FOUND" } });
    expect((await call(gateway, MEMBER, method, `/${ids[1]}${action}`)).status).toBe(200);
  }
});

test("jobs are listed in pages, by state and by type", async () => {
  const { gateway, store, change } = await start();
  const [first, second, third] = [store({}), store({ type: "test.other" }), store({})] as const;
  change(third, { state: "done", ended_at: Date.now(), run_at: null });
  const list = async (query: string) => (await call<JobPage>(gateway, OWNER, "GET", `?${query}`)).body;
  expect((await list("state=done")).items.map(({ id }) => id)).toEqual([third]);
  expect((await list("state=queued")).items.map(({ id }) => id)).toEqual([second, first]);
  expect((await list("type=test.run&state=queued")).items.map(({ id }) => id)).toEqual([first]);
  const page = await list("limit=2");
  expect(page.items.map(({ id }) => id)).toEqual([third, second]);
  expect(await list(`limit=2&cursor=${page.nextCursor}`)).toMatchObject({ items: [{ id: first }], nextCursor: null });
});

test("a cancelled job can be run again, and both are recorded", async () => {
  const { gateway, store } = await start();
  const id = store({ type: "test.nothing" });
  const { headers, body } = await call(gateway, OWNER, "GET", `/${id}`);
  expect(body).toMatchObject({ id, state: "queued", priority: "normal", attempts: 0, progress: 0 });
  const unchanged = await gateway.request("GET", `${JOBS}/${id}`, {
    token: OWNER,
    headers: { "if-none-match": headers.get("etag") ?? "" },
  });
  expect(unchanged.status).toBe(304);
  const cancelled = await call(gateway, OWNER, "POST", `/${id.toUpperCase()}/cancel`);
  expect(cancelled.body).toMatchObject({ id, state: "cancelled", endedAt: expect.any(String) });
  expect(cancelled.body).toEqual((await call(gateway, OWNER, "GET", `/${id}`)).body);
  expect((await call(gateway, OWNER, "POST", `/${id}/cancel`)).body).toEqual(cancelled.body);
  expect((await call(gateway, OWNER, "POST", `/${id}/retry`)).body).toMatchObject({ state: "queued", runAt: expect.any(String) });
  const waiting = { state: "queued", message: "The job waits for a gateway whose version knows its type.", attempts: 0 };
  expect((await call(gateway, OWNER, "GET", `/${id}`)).body).toMatchObject(waiting);
  const audit = await gateway.request("GET", "/api/v1/audit?type=job.", { token: OWNER });
  expect(((await audit.json()) as AuditPage).items).toMatchObject([
    { type: "job.retried", actor: "user:ada", subject: `jobs/${id}`, before: { state: "cancelled" }, after: { state: "queued" } },
    { type: "job.cancelled", data: { type: "test.nothing" }, before: { state: "queued" }, after: { state: "cancelled" } },
  ]);
});

test.each([
  ["retry", { state: "running", owner: "other" }, "The job is running already."],
  ["retry", { state: "done", ended_at: Date.now() }, "The job is done already."],
  ["cancel", { state: "done", ended_at: Date.now() }, "The job is done already."],
])("%s fails for a job with %j", async (action, columns, detail) => {
  const { gateway, store, change } = await start();
  const id = store({});
  change(id, { ...columns, run_at: null });
  expect(await call(gateway, OWNER, "POST", `/${id}/${action}`)).toMatchObject({ status: 409, body: { code: "CONFLICT", detail } });
});

test("a dead job that was replaced stays dead", async () => {
  const { gateway, store, change } = await start();
  const id = store({ dedupeKey: "one" });
  change(id, { state: "dead", ended_at: Date.now(), run_at: null });
  store({ dedupeKey: "one" });
  const refused = { status: 409, body: { detail: "Another job has replaced this one." } };
  expect(await call(gateway, OWNER, "POST", `/${id}/retry`)).toMatchObject(refused);
});

test("all dead jobs of a type run again, for a member only their own", async () => {
  const { gateway, store, change } = await start();
  const ids = [store({ userId: "ada" }), store({ userId: "ben" }), store({ userId: "ben" })];
  for (const id of ids) change(id, { state: "dead", attempt: 10, ended_at: Date.now(), run_at: null });
  const retried = async (token: string, type: string) => (await call<{ count: number }>(gateway, token, "POST", "/retry", { type })).body;
  expect(await retried(OWNER, "test.other")).toEqual({ count: 0 });
  expect(await retried(MEMBER, "test.run")).toEqual({ count: 2 });
  const states = async () => (await call<JobPage>(gateway, OWNER, "GET")).body.items.map((job) => job.state);
  await expect.poll(states).toEqual(["queued", "queued", "dead"]);
});
