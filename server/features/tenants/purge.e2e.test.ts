import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { ConcordanceClient } from "#concordance-client";
import { ConcordanceCluster } from "../../test/fixtures/concordance-process.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { ADA, apiOf, filesWith, GIL, leaveMarks, startWithOperator, whenPurged } from "./testing/test-tenants.ts";

const MARKER = "zqmarkerofacme";

test("after a purge no file has the tenant's marker, only the states of tenants have its ID, and its neighbour has everything", async () => {
  const { gateway, operator, ada, gil } = await startWithOperator();
  const { url, dataDir } = gateway;
  await operator("POST", "tenants", { id: "acme", name: MARKER, note: MARKER }, { "idempotency-key": "first" });
  const { key } = await leaveMarks(url, ADA, MARKER);
  const neighbour = await leaveMarks(url, GIL, "zqneighbour");
  const editor = await RawClient.initialized(url, { token: GIL });
  await editor.result("config/subscribe", { scope: "tenant" });
  const before = filesWith(dataDir, MARKER).join(" ");
  const places = ["concordance/", "journal/", "platform.db", "sessions/", "registry.db", "rooms.db", "search.db", "objects/", "uploads/"];
  expect(places.filter((place) => !before.includes(place))).toEqual([]);

  expect(await operator("POST", "tenants/acme/purge", { name: "acme" })).toMatchObject({ status: 400 });
  expect(await ada("GET", "me")).toMatchObject({ status: 200 });
  expect(await operator("POST", "tenants/acme/purge", { name: MARKER })).toMatchObject({ status: 202, body: { state: "purging" } });
  expect(await ada("GET", "me")).toMatchObject({ status: 410 });
  // The configuration store is stopped for a moment, which must lose no write that it has acknowledged.
  let written = 0;
  while ((await operator("GET", "tenants/acme")).body.state === "purging") {
    const { status } = await gil("PATCH", "me/preferences", { preferences: { [`key${written}`]: true } });
    expect([200, 503]).toContain(status);
    if (status === 200) written += 1;
    await delay(50);
  }
  expect((await gil("GET", "me/preferences")).body.preferences).toMatchObject(
    Object.fromEntries(Array.from({ length: written }, (_, at) => [`key${at}`, true])),
  );
  expect(await whenPurged(operator, "acme")).toMatchObject({ name: "acme", note: "", totals: { members: 1, sessions: 2 } });

  expect(filesWith(dataDir, MARKER)).toEqual([]);
  expect(filesWith(dataDir, "acme").filter((path) => !/^(platform\.db|closed-tenants\.json)/.test(path))).toEqual([]);
  expect(await apiOf(url, key)("GET", "me")).toMatchObject({ status: 401 });
  expect(await gil("PATCH", "settings", { settings: { later: true } })).toMatchObject({ body: { settings: { kept: "zqneighbour" } } });
  await editor.next((message) => JSON.stringify(message).includes('"later"'));
  expect(JSON.stringify((await gil("GET", `sessions/${neighbour.sessionId}/events`)).body)).toContain("zqneighbour");
  expect(await apiOf(url, neighbour.key)("GET", "me")).toMatchObject({ status: 200 });

  await gateway.close();
  const next = await startWithOperator({ dataDir });
  expect(await next.ada("GET", "me")).toMatchObject({ status: 410, body: { code: "TENANT_ARCHIVED" } });
  expect(await next.operator("POST", "tenants", { id: "acme" })).toMatchObject({ status: 409 });
  expect(await next.operator("POST", "tenants/acme/resume")).toMatchObject({ status: 409 });
  expect(await next.operator("POST", "tenants/acme/purge", { name: MARKER })).toMatchObject({ status: 202, body: { state: "purged" } });
  expect(existsSync(join(dataDir, "tenants", "acme"))).toBe(false);
});

test("a purge waits for a separate configuration store that is down, and then deletes the entries of its tenant only", async () => {
  const { addresses, nodes } = await ConcordanceCluster.start(1);
  const { operator, ada } = await startWithOperator({ config: { concordance: { addresses, apiKey: "dev" } } });
  await ada("GET", "me");
  const store = new ConcordanceClient({ addresses, apiKey: "dev" });
  onTestFinished(() => store.close());
  const own = ["tenant:acme", "tenant:acme/settings", "tenant:acme/user:ada/devices/unlisted"];
  const others = ["tenant:acme-2/settings", "tenant:acme0", "tenant:acm/settings"];
  for (const namespace of [...own, ...others]) await store.set(namespace, "a", 1);
  await nodes[0]?.end("SIGKILL");

  await operator("POST", "tenants/acme/purge", { name: "acme" });
  const progress = async () => (await operator("GET", "tenants/acme")).body.purge;
  await expect.poll(progress).toEqual({ step: "configuration", error: expect.stringContaining("unavailable") });
  await nodes[0]?.start();
  await whenPurged(operator, "acme");
  const { items } = await store.mget([...own, ...others].map((namespace) => ({ namespace, key: "a" })));
  expect(items.flatMap((entry) => entry?.namespace ?? [])).toEqual(others);
});
