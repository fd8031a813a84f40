import { expect, test } from "vitest";
import { shellAgents } from "../../test/fixtures/git-repository.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { ADA, BOB, call, startPair } from "../relay/testing/test-gateways.ts";
import { PATIENT, startTwoGateways } from "../work/testing/two-gateways.ts";

test("a session that becomes private is withdrawn from the clients of another gateway, and an administrator opens it there", async () => {
  const { agents, owner, other } = await startPair();
  const bob = await owner.connect(BOB);
  const sessionId = await bob.createSession("scripted");
  const path = `sessions/${sessionId}`;
  const [joined, watcher, own] = await Promise.all([other.connect(ADA), other.connect(ADA), other.connect(BOB)]);
  await joined.join(sessionId);
  for (const client of [watcher, own]) await client.request({ type: "watch_sessions" }, "ack");
  const stream = await SseClient.open(`${other.url}/api/v1/${path}/events`, {
    authorization: `Bearer ${ADA}`,
    accept: "text/event-stream",
  });
  await stream.next("session_synced");
  const editor = await RawClient.initialized(other.url, { token: ADA });
  await editor.result("session/load", { sessionId, cwd: "/", mcpServers: [] });

  expect((await call(other, BOB, "PATCH", path, { visibility: "private" })).status).toBe(200);
  await Promise.all([joined.next("session_deleted"), watcher.next("session_deleted"), stream.ended]);
  await call(other, BOB, "PATCH", path, { name: "secret" });
  await call(other, BOB, "POST", `${path}/turns`, { text: "secret" });
  await agents.next();
  await own.next("session_activity", ({ activeTurn }) => activeTurn !== null);
  for (const list of ["sessions", "activity"]) expect(JSON.stringify((await call(other, ADA, "GET", list)).body)).not.toContain(sessionId);
  expect((await call(other, BOB, "GET", "activity")).body["items"]).toHaveLength(1);
  expect(await joined.refusal({ type: "join_session", sessionId })).toBe("SESSION_NOT_FOUND");
  expect(await editor.refusal("session/load", { sessionId, cwd: "/", mcpServers: [] })).toBe("SESSION_NOT_FOUND");
  await watcher.isAnswering();
  expect(JSON.stringify([joined.heard, watcher.heard, stream.heard, editor.heard])).not.toContain("secret");

  expect((await call(other, ADA, "POST", `private-sessions/${sessionId}/open`)).body).toMatchObject({ members: ["ada"] });
  expect((await watcher.next("session_created")).session.name).toBe("secret");
});

test("a prepared session is taken over through another gateway, and is removed with its member", async () => {
  const { cluster, owner, worker } = await startTwoGateways({ catalogue: shellAgents(), logLevel: "error" });
  const body = { agentType: "shell" };
  const hidden = () => cluster.query<{ id: string; status: string }>("SELECT id, status FROM registry_sessions WHERE is_copying = 1");
  const prepare = async () => {
    expect((await call(owner, BOB, "PUT", "prepared-session", body)).status).toBe(204);
    await expect.poll(hidden, PATIENT).toMatchObject([{ status: "ready" }]);
    return (await hidden())[0]?.id;
  };
  await call(worker, ADA, "GET", "sessions");

  const id = await prepare();
  const client = await worker.connect(BOB);
  expect(await client.createSession("shell")).toBe(id);
  expect((await call(worker, ADA, "GET", "sessions")).body["items"]).toMatchObject([{ id, status: "ready" }]);

  await prepare();
  expect((await call(worker, ADA, "DELETE", "members/bob")).status).toBe(204);
  await expect.poll(hidden, PATIENT).toEqual([]);
});
