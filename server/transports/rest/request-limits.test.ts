import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { checkRateLimits } from "../../app/commands/doctor/check-rate-limits.ts";
import { readConfig } from "../../core/config/environment.ts";
import type { Membership } from "../../core/request/membership.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { RequestLimits } from "./request-limits.ts";

test("each caller has a limit for each class of requests, and a new one every minute", async () => {
  let now = Date.now();
  const config = { readLimit: 2, writeLimit: 1 };
  const gateway = await startTestGateway({ withTokens: true, config, now: () => now });
  const get = (token: string) => gateway.request("GET", "/api/v1/me", { token });
  const [first, second, third] = [await get("acme~ada"), await get("acme~ada"), await get("acme~ada")];
  expect([first.status, second.status, third.status]).toEqual([200, 200, 429]);
  expect(first.headers.get("ratelimit-policy")).toBe('"read";q=2;w=60');
  expect(first.headers.get("ratelimit")).toBe('"read";r=1;t=60');
  expect(third.headers.get("ratelimit")).toBe('"read";r=0;t=60');
  expect(third.headers.get("retry-after")).toBe("60");
  expect(await third.json()).toMatchObject({ code: "RATE_LIMITED", retryAfterMs: 60_000 });
  expect((await get("acme~bob")).status).toBe(200);
  const create = () => gateway.request("POST", "/api/v1/sessions", { token: "acme~ada", body: { agentType: "echo" } });
  expect([(await create()).status, (await create()).status]).toEqual([201, 429]);
  now += 60_000;
  expect([(await get("acme~ada")).status, (await create()).status]).toEqual([200, 201]);
});

test("without limits, and at the health checks, responses name none", async () => {
  const gateway = await startTestGateway({ config: { writeLimit: 1 } });
  for (const path of ["/api/v1/me", "/health", "/ready"]) {
    for (let count = 0; count < 3; count++) {
      const response = await gateway.request("GET", path);
      expect([response.status, response.headers.get("ratelimit")]).toEqual([200, null]);
    }
  }
});

test("a tenant limits the requests of its own callers, below the limits of the operator only", async () => {
  let now = Date.now();
  const gateway = await startTestGateway({ withTokens: true, config: { readLimit: 1000 }, now: () => now });
  const set = async (settings: object) =>
    (await gateway.request("PATCH", "/api/v1/settings", { token: "acme~ada", body: { settings } })).status;
  const policy = async (token: string) => (await gateway.request("GET", "/api/v1/me", { token })).headers.get("ratelimit-policy");
  expect([await set({ "rateLimits.read": 0 }), await set({ "rateLimits.read": "5" })]).toEqual([400, 400]);
  expect(await set({ "rateLimits.read": 900, "rateLimits.expensive": 1 })).toBe(200);
  now += 10_000;
  await expect.poll(() => policy("acme~bob")).toBe('"read";q=900;w=60');
  expect(await policy("globex~eve")).toBe('"read";q=1000;w=60');
  const exported = async () => (await gateway.request("GET", "/api/v1/audit/export", { token: "acme~ada" })).status;
  expect([await exported(), await exported()]).toEqual([200, 429]);
  expect(await set({ "rateLimits.read": 2000, "rateLimits.expensive": null })).toBe(200);
  now += 10_000;
  await expect.poll(() => policy("acme~bob")).toBe('"read";q=1000;w=60');
  expect(await exported()).toBe(200);
});

test.each([
  ["a new installation", null, {}, 30_000],
  ["an installation from before sandboxes", "compatible\n", {}, 30_000],
  ["an installation from before default limits", "strict\n", {}, 30_000],
  ["an installation that limits another class", null, { RATE_LIMIT_WRITE: "5" }, 30_000],
  ["an installation that raises it", null, { RATE_LIMIT_READ: "50000" }, 50_000],
])("the limit of reads in production, and what doctor reports, for %s", async (_, record, env, limit) => {
  const dataDir = await temporaryFolder();
  if (record !== null) await writeFile(join(dataDir, "sandbox-defaults"), record);
  const gateway = await startTestGateway({ withTokens: true, dataDir, env });
  const { headers } = await gateway.request("GET", "/api/v1/me", { token: "acme~ada" });
  expect(headers.get("ratelimit-policy")).toBe(`"read";q=${limit};w=60`);
  expect(checkRateLimits({ ...readConfig(env), devMode: false })).toMatchObject([{ message: expect.stringContaining(`${limit} reading`) }]);
});

test("a default limit rejects requests without asking the other gateways, and a tenant can lower it", () => {
  const cluster = { ...ALONE, isCluster: true, count: vi.fn(async () => null) };
  const none = { readLimit: null, writeLimit: null, expensiveLimit: null };
  const ofTenant = { of: () => ({ read: 9, write: 1, expensive: null }) };
  const limits = new RequestLimits(none, ofTenant, () => 0, cluster, { read: 1, write: 2, expensive: 1 });
  const ada = { tenantId: "acme", actor: "user:ada" } as unknown as Membership;
  const counts = [limits.count("read", ada), limits.count("read", ada)];
  expect(counts).toMatchObject([{ rejection: null }, { rejection: { code: "RATE_LIMITED" } }]);
  expect(cluster.count).not.toHaveBeenCalled();
  return expect(limits.count("write", ada)).resolves.toMatchObject({ headers: { "ratelimit-policy": '"write";q=1;w=60' } });
});
