import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ADA, BOB, call, cuttable, startPair } from "./testing/test-gateways.ts";

test("a relayed client gets the same events as a direct one, its replies in order, and each announcement once", async () => {
  const { agents, start, other, direct, sessionId } = await startPair();
  const [relayed, bystander, stranger] = [await other.connect(BOB), await (await start()).connect(ADA), await other.connect("other~eve")];
  await direct.join(sessionId);
  const own = await relayed.createSession("echo");
  const first = relayed.heard.length;
  relayed.send({ type: "join_session", sessionId, ref: "1" });
  relayed.send({ type: "ping", ref: "2" });
  relayed.send({ type: "get_events", sessionId: own, ref: "3" });
  relayed.send({ type: "stop_turn", sessionId, ref: "4" });
  await relayed.request({ type: "rename_session", sessionId, name: "second" }, "session_updated");
  const types = relayed.heard.slice(first).map(({ type }) => type);
  expect(types).toEqual(["state_snapshot", "session_synced", "pong", "events", "error", "session_updated"]);
  expect(relayed.heard[first]).toMatchObject({ participants: 2 });
  expect(await stranger.refusal({ type: "join_session", sessionId })).toBe("SESSION_NOT_FOUND");

  const ended = relayed.runTurn(sessionId, "go");
  const turn = await agents.next();
  turn.output.text("Hello");
  turn.complete();
  await ended;
  const late = await other.connect(ADA);
  await late.join(sessionId, { afterSeq: 0 });
  await late.request({ type: "delete_session", sessionId }, "session_deleted");
  for (const client of [direct, relayed, late, bystander, stranger]) await client.ask({ type: "list_sessions" });
  expect(relayed.eventsOf(sessionId)).toContainEqual(expect.objectContaining({ type: "turn_started", userId: "bob" }));
  for (const client of [relayed, late]) expect(client.eventsOf(sessionId)).toEqual(direct.eventsOf(sessionId));
  const counts = (type: string) =>
    [direct, relayed, late, bystander, stranger].map(({ heard }) => heard.filter((one) => one.type === type).length);
  expect(counts("session_updated")).toEqual([1, 1, 0, 1, 0]);
  expect(counts("session_deleted")).toEqual([1, 1, 1, 1, 0]);
});

test("the access of a relayed client is that of its key or token, and follows renewals and revocations", async () => {
  const { owner, other, direct, sessionId } = await startPair();
  const keyOf = async (permissions: string[]) => (await call(owner, ADA, "POST", "api-keys", { name: "CI", permissions })).body;
  const [writer, blind] = [await keyOf(["session:read", "session:write"]), await keyOf(["member:read"])];
  const [client, weakened] = [await other.connect(writer["key"]), await other.connect(ADA)];
  await client.join(sessionId);
  await weakened.join(sessionId);
  await client.request({ type: "rename_session", sessionId, name: "by key" }, "session_updated");
  expect(await client.refusal({ type: "delete_session", sessionId })).toBe("FORBIDDEN");
  const { body: audit } = await call(owner, ADA, "GET", "audit?limit=100");
  const { clientId } = await client.next("connected");
  expect(audit["items"]).toContainEqual(
    expect.objectContaining({ actor: `key:${writer["id"]}`, address: "127.0.0.1", correlationid: clientId }),
  );

  await weakened.request({ type: "authenticate", token: blind["key"] }, "authenticated");
  await call(owner, ADA, "DELETE", `api-keys/${writer["id"]}`);
  expect(await client.closed).toMatchObject({ code: 4401 });
  await expect.poll(async () => (await direct.join(sessionId)).participants, { interval: 500 }).toBe(1);
  expect(await weakened.refusal({ type: "join_session", sessionId })).toBe("FORBIDDEN");
});

test("a slow relayed client is closed by its own gateway, and gets a long replay and a large reply at its own pace", async () => {
  const { agents, other, direct, sessionId } = await startPair();
  const slow = await other.connect(BOB);
  await Promise.all([slow.join(sessionId), direct.join(sessionId)]);
  slow.socket.pause();
  // How much the kernel buffers differs between machines.
  for (let turns = 0; turns < 12 && (await direct.join(sessionId)).participants > 1; turns++) {
    const ended = direct.runTurn(sessionId, "go");
    const turn = await agents.next();
    turn.output.text("x".repeat(900 * 1024));
    turn.complete();
    await ended;
  }
  slow.socket.resume();
  // The close frame is lost if the client has not read it within two seconds.
  expect([4408, 1006]).toContain((await slow.closed).code);

  const back = await other.connect(ADA);
  back.socket.pause();
  const joined = back.join(sessionId, { afterSeq: 0 });
  await (await other.connect(ADA)).join(sessionId, { afterSeq: 0 });
  back.socket.resume();
  await joined;
  const page = await back.request({ type: "get_events", sessionId }, "events");
  expect(JSON.stringify(page).length).toBeGreaterThan(LIMITS.eventBytes);
  expect(back.eventsOf(sessionId).length).toBe(direct.eventsOf(sessionId).length);
});

test("a broken relay closes only the clients that lose something, and nothing unsafe is repeated", async () => {
  const { cluster, owner, other, direct, sessionId } = await startPair();
  const proxy = await cuttable(cluster, owner);
  const [joined, idle, writer, reader] = [
    await other.connect(ADA),
    await other.connect(ADA),
    await other.connect(ADA),
    await other.connect(ADA),
  ];
  await joined.join(sessionId);
  for (const client of [idle, writer, reader]) await client.request({ type: "get_events", sessionId }, "events");

  void proxy.swallowAnswers();
  const read = reader.request({ type: "get_history", sessionId }, "history");
  const written = writer.refusal({ type: "rename_session", sessionId, name: "second" });
  await direct.next("session_updated");
  proxy.cut();
  expect(await written).toBe("OUTCOME_UNKNOWN");
  expect(await joined.closed).toMatchObject({ code: 1001 });
  const waiting = writer.request({ type: "archive_session", sessionId }, "session_archived");
  await idle.request({ type: "list_sessions" }, "session_list");
  proxy.restore();
  await Promise.all([read, waiting]);
  expect((await call(owner, ADA, "GET", `sessions/${sessionId}`)).headers.get("etag")).toBe('"3"');
});

test("a client resumes at the next owner when the owner shuts down in a turn", async () => {
  const { agents, owner, other, sessionId } = await startPair();
  const client = await other.connect(ADA);
  const { epoch } = await client.join(sessionId);
  const ended = client.runTurn(sessionId, "go");
  await agents.next();
  const closing = owner.close();
  await client.next("server_shutdown");
  const back = await other.connect(ADA);
  const resumed = back.join(sessionId, { afterSeq: client.eventsOf(sessionId).length, epoch });
  expect(await client.closed).toMatchObject({ code: 1001 });
  expect(await ended).not.toMatchObject({ type: "turn_complete" });
  expect(await resumed).toMatchObject({ resume: "continued", epoch });
  await closing;
});
