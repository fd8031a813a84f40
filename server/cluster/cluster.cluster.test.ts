import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { SECTION, type SectionKind } from "../../packages/event-log/wal-format.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { BY_GATEWAY } from "../core/storage/journal-entry.ts";
import { OwnedElsewhereError } from "../core/util/gateways.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { type ClusterGateway, startTestCluster } from "./testing/test-cluster.ts";

const sessionOf = async (gateway: ClusterGateway, id: string) => {
  const { sessions } = await (await gateway.connect()).request({ type: "list_sessions" }, "session_list");
  return sessions.find((session) => session.id === id);
};

test("a session continues on another gateway with the same epoch and the same bytes, until it is deleted", async () => {
  const cluster = await startTestCluster();
  const [first, second] = await Promise.all([cluster.start(), cluster.start()]);
  const client = await first.connect();
  const id = await client.createSession();
  const { epoch } = await client.join(id);
  const end = await client.runTurn(id, "Hello");
  expect(await sessionOf(second, id)).toMatchObject({ usage: { inputTokens: expect.any(Number) } });
  expect((await sessionOf(second, id))?.lastSeq).toBeGreaterThanOrEqual(end.seq);
  // The name is stored in the background.
  await expect.poll(() => sessionOf(second, id), { interval: 250 }).toMatchObject({ name: "Hello" });
  await expect(second.cluster.claim({ key: `session/${id}`, tenantId: "dev" })).rejects.toBeInstanceOf(OwnedElsewhereError);

  await first.close();
  const later = await second.connect();
  expect(await later.join(id, { afterSeq: 0, epoch })).toMatchObject({ resume: "continued", epoch });
  expect(later.eventsOf(id)).toEqual(client.eventsOf(id));
  expect((await later.runTurn(id, "Again")).type).toBe("turn_complete");
  const journal = "SELECT type FROM journal WHERE type LIKE 'turn.%'";
  const types = await second.cluster.storage.query<{ type: string }>({ kind: "registry", tenantId: "dev" }, journal, []);
  expect(types.map(({ type }) => type)).toEqual(["turn.started", "turn.completed", "turn.started", "turn.completed"]);

  const { layout } = second.cluster.storage;
  expect([layout.session(id), layout.sessionDatabase(id)].map(existsSync)).toEqual([true, true]);
  await later.request({ type: "delete_session", sessionId: id }, "session_deleted");
  expect([layout.session(id), layout.sessionDatabase(id)].map(existsSync)).toEqual([false, false]);
  expect(await cluster.query("SELECT FROM log")).toEqual([]);
  expect(await sessionOf(second, id)).toBeUndefined();
});

test("requests that race with the deletion of their session cost no gateway, and no credits stay reserved", async () => {
  const cluster = await startTestCluster();
  const gateway = await cluster.start();
  const client = await gateway.connect();
  for (let round = 0; round < 5; round++) {
    const path = `/api/v1/sessions/${await client.createSession()}`;
    const remove = () => gateway.request("DELETE", path);
    const [, ...removals] = await Promise.all([gateway.request("POST", `${path}/turns`, { body: { text: "Hello" } }), remove(), remove()]);
    expect([
      [204, 204],
      [204, 404],
    ]).toContainEqual(removals.map(({ status }) => status).sort());
  }
  const { sessions, storage } = gateway.cluster;
  const sessionId = await client.createSession();
  const section = (kind: SectionKind) => ({ kind, tenantId: "dev", logId: sessionId, firstSeq: 0, texts: [JSON.stringify(BY_GATEWAY)] });
  const registry = { kind: "registry", tenantId: "dev" } as const;
  const reserve = `INSERT INTO credit_ledger (kind, amount, session_id, turn_id, user_id, turn_time, created_at)
    VALUES ('reservation', -5, ?, 'queued', 'dev', 0, 0)`;
  await storage.transact(registry, [{ sql: reserve, params: [sessionId] }]);
  // A gateway that is killed right after this commit does no more.
  await storage.commit([section(SECTION.deleted)]);
  expect(await storage.query(registry, "SELECT sum(amount) AS balance FROM credit_ledger", [])).toEqual([{ balance: 0 }]);
  await sessions.release("dev", sessionId);
  await Promise.race([storage.commit([section(SECTION.turn)]), gateway.cluster.fence.closed]);
  expect(gateway.cluster.fence.isClosed).toBe(false);
  expect(await cluster.query("SELECT FROM log")).toEqual([]);
});

test("a request of another tenant for a session does not release it", async () => {
  const gateway = await (await startTestCluster()).start({ withTokens: true });
  const client = await gateway.connect("acme~ada");
  const id = await client.createSession();
  await client.join(id);
  expect(await (await gateway.connect("other~bob")).refusal({ type: "join_session", sessionId: id })).toBe("SESSION_NOT_FOUND");
  expect((await client.runTurn(id, "Hello")).type).toBe("turn_complete");
});

test("queues exclude each other, news arrives before a sync ends, calls pass errors on, and wrong folders are rejected", async () => {
  const cluster = await startTestCluster();
  const [{ cluster: first }, { cluster: second }] = await Promise.all([cluster.start(), cluster.start()]);
  let running = 0;
  const task = async () => {
    const others = running++;
    await first.sync();
    running--;
    return others;
  };
  const overlaps = await Promise.all([first, second].flatMap((gateway) => [1, 2, 3, 4].map(() => gateway.queue("test").run("key", task))));
  expect(overlaps).toEqual([0, 0, 0, 0, 0, 0, 0, 0]);

  const heard: unknown[] = [];
  for (const gateway of [first, second]) gateway.subscribe("test", (data, from) => heard.push([gateway.id, data, from]));
  await first.publish("test", { text: "a\0\ud800" });
  await second.sync();
  expect(heard).toEqual([[second.id, { text: "a\0\ud800" }, first.id]]);

  first.serve<number>("half", (number) => {
    if (number % 2 === 1) throw new GatewayError("CONFLICT", "It is odd.");
    return number / 2;
  });
  const [peer] = second.others;
  if (peer === undefined) throw new Error("The other gateway is unknown.");
  expect(await second.call(peer, "half", 8)).toBe(4);
  await expect(second.call(peer, "half", 7)).rejects.toMatchObject({ code: "CONFLICT", message: "It is odd." });
  for (const headers of [{}, { "diminuendo-peer-key": "wrong" }]) {
    expect((await fetch(`${peer.address}/peer/calls/half`, { method: "POST", headers, body: "{}" })).status).toBe(401);
  }

  // A gateway rejects a folder that the others do not use, and one of another database.
  const other = await startTestCluster();
  await expect(cluster.start({ env: { FILES_DIR: await temporaryFolder() } })).rejects.toThrow("Check that it is mounted.");
  await expect(other.start({ env: { FILES_DIR: cluster.filesDir } })).rejects.toThrow("FILES_DIR belongs to another database.");
});

test("work of a gateway that is gone is tried again if it cannot be continued at first", async () => {
  const cluster = await startTestCluster();
  const [first, second] = await Promise.all([cluster.start(), cluster.start()]);
  const claim = { key: "test/1", tenantId: "dev" };
  const continued = Promise.withResolvers<string[]>();
  let attempts = 0;
  second.cluster.adopt("test", async () => {
    if (++attempts > 1) return continued.resolve([...second.cluster.claims.keys]);
    await second.cluster.release(claim.key);
    throw new Error("The shared folder is away.");
  });
  await first.cluster.claim(claim);
  await first.close();
  expect(await continued.promise).toContain(claim.key);
});
