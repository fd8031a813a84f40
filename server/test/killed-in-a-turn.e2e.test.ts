import { expect, test } from "vitest";
import { checkEnds } from "../sessions/testing/check-ends.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

test("what a turn had started when the gateway was killed, or when it was forked, is ended in the log", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "error" } });
  const before = await TestClient.connect(gateway.url);
  const sessionId = await before.createSession("coding-agent");
  await before.join(sessionId);
  await before.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await before.next("permission_requested");
  const response = await fetch(`${gateway.url}/api/v1/sessions/${sessionId}/fork`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: "{}",
  });
  const fork = (await response.json()) as { id: string };
  await gateway.kill();
  await gateway.restart();

  const after = await TestClient.connect(gateway.url);
  for (const [id, end] of [
    [sessionId, "turn_error"],
    [fork.id, "turn_stopped"],
  ] as const) {
    const { events } = await after.request({ type: "get_events", sessionId: id }, "events");
    expect(await after.request({ type: "join_session", sessionId: id }, "state_snapshot")).toMatchObject({ pendingRequests: [] });
    checkEnds(events);
    expect(events.filter(({ type }) => type === end)).toHaveLength(1);
    expect(events.filter(({ type }) => type === "approval_resolved")).toMatchObject([{ approved: false, userId: "system" }]);
    const { messages } = await after.request({ type: "get_history", sessionId: id }, "history");
    expect(messages.at(-1)?.toolCalls?.at(-1)?.status).toBe("pending");
  }
  await after.close();
});
