import { expect, test } from "vitest";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("after a crash, a session with a turn is taken over before idle ones, which are listed as inactive and keep their order", async () => {
  const cluster = await startTestCluster();
  const killed = await cluster.spawn();
  const client = await TestClient.connect(killed.url);
  for (let count = 0; count < 16; count++) {
    const sessionId = await client.createSession();
    await client.join(sessionId);
    await client.runTurn(sessionId, "Hello");
  }
  const working = await client.createSession("coding-agent");
  await client.join(working);
  await client.request({ type: "run_turn", sessionId: working, text: "go" }, "ack");
  await client.next("permission_requested");
  const idleOf = async (caller: TestClient) => {
    const { sessions } = await caller.request({ type: "list_sessions" }, "session_list");
    return sessions.filter(({ id }) => id !== working).map(({ id, status, updatedAt }) => ({ id, status, updatedAt }));
  };
  const survivor = await cluster.start();
  const other = await survivor.connect();
  const before = await idleOf(other);
  expect(new Set(before.map(({ status }) => status))).toEqual(new Set(["ready"]));
  const inactive = before.map((session) => ({ ...session, status: "inactive" }));

  survivor.cluster.adoption.stop();
  await killed.kill();
  await cluster.declareGone(killed);
  expect(await idleOf(other)).toEqual(inactive);
  await survivor.cluster.adoption.start();
  expect(survivor.cluster.claims.keys.find((key) => key.startsWith("session/"))).toBe(`session/${working}`);
  const { events } = await other.request({ type: "get_events", sessionId: working }, "events");
  expect(events.slice(-2)).toMatchObject([{ code: "GATEWAY_RESTARTED" }, { reason: "gateway_restarted" }]);
  expect(await idleOf(other)).toEqual(inactive);
});
