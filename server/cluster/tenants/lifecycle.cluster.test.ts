import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { platformEntry } from "../../core/platform/platform-entry.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { ask } from "../../features/search/testing/searched-gateway.ts";
import { ADA, apiOf, filesWith, GIL, leaveMarks, whenPurged } from "../../features/tenants/testing/test-tenants.ts";
import type { TestCluster } from "../testing/test-cluster.ts";
import { startThreeGateways, statusesOf } from "./testing/three-gateways.ts";

const MARKER = "zqmarkerofacme";

/** Returns the tables of PostgreSQL in which a text occurs, also in bytes. */
async function tablesWith({ query }: TestCluster, text: string): Promise<string[]> {
  const tables = await query<{ name: string }>("SELECT tablename AS name FROM pg_tables WHERE schemaname = current_schema() ORDER BY 1");
  const forms = [`%${text}%`, `%${Buffer.from(text).toString("hex")}%`];
  const selects = tables.map(({ name }) => `SELECT '${name}' AS name FROM "${name}" AS found WHERE found::text LIKE ANY ($1)`);
  return (await query<{ name: string }>(`${selects.join(" UNION ")} ORDER BY 1`, [forms])).map(({ name }) => name);
}

test("a suspension stops the tenant at all gateways; its queued turn runs once it is resumed, also without its gateway", async () => {
  const agents = new ScriptedAgents();
  const { all, a, b, c, start } = await startThreeGateways({ catalogue: agents.catalogue });
  const [client, idle] = [await b.connect(ADA), await c.connect(ADA)];
  const sessionId = await client.createSession("scripted");
  await client.request({ type: "run_turn", sessionId, text: "first" }, "ack");
  await agents.next();
  await client.request({ type: "run_turn", sessionId, text: "second", whenBusy: "queue" }, "ack");

  expect(await a.operator("POST", "tenants/acme/suspend")).toMatchObject({ status: 200 });
  const registry = { kind: "registry", tenantId: "acme" } as const;
  const rows = await a.cluster.storage.query(registry, "SELECT status, queued_turns FROM sessions", []);
  expect(rows).toEqual([{ status: "inactive", queued_turns: 1 }]);
  expect(await statusesOf(all.map(({ ada }) => ada("GET", "me")))).toEqual([503, 503, 503]);
  expect([(await client.closed).code, (await idle.closed).code]).toEqual([CLOSE_CODES.TENANT_SUSPENDED, CLOSE_CODES.TENANT_SUSPENDED]);
  await b.close();
  const later = await start();
  await later.app.opened;
  expect([(await later.ada("GET", "me")).status, agents.started]).toEqual([503, 1]);

  expect(await c.operator("POST", "tenants/acme/resume")).toMatchObject({ status: 200 });
  expect((await agents.next()).input.text).toBe("second");
  expect(await statusesOf([a, c, later].map(({ ada }) => ada("GET", "me")))).toEqual([200, 200, 200]);

  // A gateway that is killed right after its commit does no more than this.
  const connected = await a.connect(ADA);
  const entry = platformEntry(BY_GATEWAY, { type: "tenant.suspended", subject: "tenants/acme", data: {} }, Date.now());
  await later.cluster.storage.transact({ kind: "platform" }, [{ sql: "UPDATE tenants SET state = 'suspended'", params: [] }, entry]);
  expect(await statusesOf([a, c].map(({ ada }) => ada("GET", "me")))).toEqual([503, 503]);
  expect((await connected.closed).code).toBe(CLOSE_CODES.TENANT_SUSPENDED);

  await c.operator("POST", "tenants/acme/archive");
  expect(await statusesOf([a, c, later].map(({ ada }) => ada("GET", "me")))).toEqual([410, 410, 410]);
  expect(agents.started).toBe(2);
});

test("a purge whose gateway leaves is completed by another, and leaves nothing in PostgreSQL, the shared folder or any copy", async () => {
  const { cluster, all, a, b, c, start } = await startThreeGateways();
  await a.operator("POST", "tenants", { id: "acme", name: MARKER, note: MARKER }, { "idempotency-key": "first" });
  const { key, sessionId } = await leaveMarks(b.url, ADA, MARKER);
  await a.cluster.compact();
  await c.ada("POST", "sessions", { agentType: "echo", name: MARKER });
  const neighbour = await b.connect(GIL);
  const kept = await neighbour.createSession();
  await neighbour.join(kept);
  await neighbour.runTurn(kept, "zqneighbour");
  for (const { url } of all) expect(JSON.stringify(await ask(url, "/search", { q: MARKER }))).toContain(sessionId);
  expect(await tablesWith(cluster, MARKER)).toEqual(expect.arrayContaining(["log", "registry_sessions", "tenants"]));
  await c.close();

  // The first gateway has the claim, and gets no further than a step that needs the second one.
  await a.cluster.claim({ key: "purge/acme", tenantId: "" });
  const { promise: reached, resolve } = Promise.withResolvers<void>();
  const { storage } = b.cluster;
  const { emptyWal } = storage;
  storage.emptyWal = async () => {
    resolve();
    throw new Error("Not yet.");
  };
  expect(await b.operator("POST", "tenants/acme/purge", { name: MARKER })).toMatchObject({ status: 202 });
  await reached;
  await expect
    .poll(async () => (await b.operator("GET", "tenants/acme")).body.purge)
    .toEqual({ step: "journal", error: expect.any(String) });
  await a.close();

  // A gateway starts at the worst moment: after the running ones have cleaned their copies.
  const [cleaned, started] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const compact = b.cluster.compact.bind(b.cluster);
  b.cluster.compact = () => {
    cleaned.resolve();
    return started.promise.then(compact);
  };
  storage.emptyWal = emptyWal;
  await cleaned.promise;
  const late = await start({ dataDir: a.dataDir });
  const others = [b, late];
  started.resolve();
  await whenPurged(b.operator, "acme");

  others.push(await start({ dataDir: c.dataDir }));
  expect(await tablesWith(cluster, MARKER)).toEqual([]);
  const withTenant = `SELECT table_name AS name FROM information_schema.columns
    WHERE column_name = 'tenant_id' AND table_schema = current_schema() AND table_name <> 'registries'`;
  const rows = (await cluster.query<{ name: string }>(withTenant)).map(
    ({ name }) => `SELECT '${name}' FROM ${name} WHERE tenant_id = 'acme'`,
  );
  expect(await cluster.query(rows.join(" UNION "))).toEqual([]);
  for (const folder of [cluster.filesDir, ...others.map(({ dataDir }) => dataDir)]) {
    expect([...filesWith(folder, MARKER), ...filesWith(folder, "acme")]).toEqual([]);
  }
  expect(readdirSync(`${cluster.filesDir}/sessions`).filter((id) => id !== kept)).toEqual([]);
  for (const { url, ada } of others) {
    expect([(await ada("GET", "me")).status, (await apiOf(url, key)("GET", "me")).status]).toEqual([410, 401]);
    expect(JSON.stringify(await ask(url, "/search", { q: "zqneighbour" }, GIL))).toContain(kept);
  }
});
