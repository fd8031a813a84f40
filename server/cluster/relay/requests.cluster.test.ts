import { expect, test } from "vitest";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { LINK_PATH } from "./link-protocol.ts";
import { REQUEST_PATH } from "./request-protocol.ts";
import { ADA, BOB, call, cuttable, startPair } from "./testing/test-gateways.ts";

test("a relayed request is answered as a direct one, counts once against the limits of its client, and needs the peer port and key", async () => {
  const { agents, owner, other, direct, sessionId } = await startPair({ config: { writeLimit: 3 } });
  const path = `sessions/${sessionId}`;
  const headers = { "idempotency-key": "once", "x-request-id": "request-1" };
  const started = await call(other, BOB, "POST", `${path}/turns`, { text: "go" }, headers);
  const repeated = await call(other, BOB, "POST", `${path}/turns`, { text: "go" }, headers);
  expect([started.status, repeated.body, repeated.headers.get("idempotency-replayed")]).toEqual([202, started.body, "true"]);
  await direct.join(sessionId);
  const turn = await agents.next();
  turn.output.text("é".repeat(200_000));
  turn.complete();
  await direct.next("turn_complete");
  const conflict = await call(other, BOB, "PATCH", path, { name: "second" }, { "x-request-id": "request-1", "if-match": '"7"' });
  expect(conflict.body).toMatchObject({ status: 409, code: "VERSION_CONFLICT", instance: "request-1" });
  expect((await call(other, BOB, "PATCH", path, { name: "second" })).status).toBe(429);
  expect((await call(owner, BOB, "PATCH", path, { name: "second" })).status).toBe(429);
  expect((await call(other, ADA, "PATCH", path, { name: "second" })).headers.get("ratelimit")).toContain("r=2");

  const reads = [
    ["GET", ""],
    ["GET", "/export"],
    ["HEAD", "/export"],
    ["GET", "/events?limit=2"],
    ["GET", "/files/content?path=none"],
  ] as const;
  for (const [method, rest] of reads) {
    const read = async (gateway: typeof owner) => {
      const response = await gateway.request(method, `/api/v1/${path}${rest}`, { token: ADA, headers });
      const { date: _date, ratelimit: _left, ...same } = Object.fromEntries(response.headers);
      return { status: response.status, headers: same, body: await response.text() };
    };
    expect(await read(other)).toEqual(await read(owner));
  }
  expect((await call(other, ADA, "GET", path, undefined, { "if-none-match": '"2"' })).status).toBe(304);
  expect((await call(other, "other~eve", "GET", path)).status).toBe(404);

  // The relay is not served on the public port, and not without the key.
  const { address, headers: peer } = owner.cluster.peerServer;
  expect((await other.request("POST", REQUEST_PATH, { headers: peer })).status).toBe(404);
  expect((await other.request("GET", `/api/v1/sessions/${sessionId}`, { headers: peer })).status).toBe(401);
  expect((await fetch(`${address}${REQUEST_PATH}`, { method: "POST", headers: { authorization: `Bearer ${ADA}` } })).status).toBe(401);
  for (const client of [TestClient.open(`${other.url}${LINK_PATH}?`, peer), TestClient.open(`${address}${LINK_PATH}?`)]) {
    expect([(await client.closed).code, client.heard]).toEqual([1006, []]);
  }
});

test("a relayed stream ends whole when its access ends, when its relay breaks, and when its gateway shuts down", async () => {
  const { cluster, agents, owner, other, direct, sessionId } = await startPair();
  const proxy = await cuttable(cluster, owner);
  const open = async (token: string, more = {}) => {
    const stream = await SseClient.open(`${other.url}/api/v1/sessions/${sessionId}/events`, { authorization: `Bearer ${token}`, ...more });
    await stream.next("session_synced");
    return stream;
  };
  const [removed, broken] = [await open(BOB), await open(ADA)];
  await direct.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const turn = await agents.next();
  await removed.next("turn_started");
  await direct.request({ type: "manage_members", action: "remove", userId: "bob" }, "member_list");
  expect(await removed.ended).toEqual({ whole: true });
  const { id } = await broken.next("turn_started");
  proxy.cut();
  expect(await broken.ended).toEqual({ whole: true });
  turn.complete();
  proxy.restore();
  const resumed = await open(ADA, { "last-event-id": id });
  await resumed.next("turn_complete");
  expect(resumed.heard.find((event) => event.id !== "")?.id).toBe(String(Number(id) + 1));
  await other.close();
  expect([await resumed.ended, resumed.heard.at(-1)?.type]).toEqual([{ whole: true }, "server_shutdown"]);
});

test("a request that its owner has not begun is repeated, and one that it has begun only with a key", async () => {
  const { cluster, owner, other, direct, sessionId } = await startPair();
  const proxy = await cuttable(cluster, owner);
  const path = `sessions/${sessionId}`;
  const swallowed = proxy.swallowAnswers();
  const renamed = call(other, ADA, "PATCH", path, { name: "second" });
  await swallowed;
  expect((await call(owner, ADA, "GET", path)).body).toMatchObject({ name: "first" });
  proxy.restore();
  expect((await renamed).headers.get("etag")).toBe('"2"');

  // The owner announces a change before it answers.
  const cutOnce = () => {
    const publish = owner.cluster.publish.bind(owner.cluster);
    owner.cluster.publish = (topic, data) => {
      owner.cluster.publish = publish;
      proxy.cut();
      proxy.restore();
      return publish(topic, data);
    };
  };
  cutOnce();
  expect((await call(other, ADA, "PATCH", path, { name: "third" })).body).toMatchObject({ status: 502, code: "OUTCOME_UNKNOWN" });
  cutOnce();
  const archived = await call(other, ADA, "POST", `${path}/archive`, undefined, { "idempotency-key": "once" });
  expect([archived.status, archived.headers.get("etag")]).toEqual([200, '"4"']);
  await direct.next("session_archived");
});
