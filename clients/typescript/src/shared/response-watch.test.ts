import { expect, onTestFinished, test, vi } from "vitest";
import { ScriptedGateway, SESSION_ID } from "../../../testing/scripted-gateway.ts";
import { nextState, stopClock, testClient, until } from "../testing/test-client.ts";
import { ResponseWatch, SilenceLimits } from "./response-watch.ts";

test("an answer that takes long to arrive is a sign of life, though nothing else comes meanwhile", async () => {
  const gateway = await ScriptedGateway.start();
  const clock = stopClock();
  const client = testClient(gateway.url, { probeAfterMs: 100, silenceGraceMs: 400 });
  const states: string[] = [];
  void client.connect();
  const connection = await gateway.open();
  await until(() => client.state === "open");
  client.on("state", ({ state }) => states.push(state));
  const answer = client.readFile({ sessionId: SESSION_ID, path: "large" });
  const { ref } = await connection.next("read_file");
  const content = "x".repeat(20_000);
  await connection.sendSlowly({ type: "file_content", ref, sessionId: SESSION_ID, path: "large", content }, 15, () => clock.advance(100));
  expect((await answer).content).toBe(content);
  expect(states).toEqual([]);
});

test("a call that follows an answered one is given up as soon as any other", () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const events: string[] = [];
  let received = 0;
  const watch = new ResponseWatch(new SilenceLimits(5000, 4000), {
    isAwaited: () => true,
    received: () => received,
    buffered: () => 0,
    ask: () => events.push(`asked at ${performance.now() - start}`),
    died: () => events.push(`dead at ${performance.now() - start}`),
  });
  const start = performance.now();
  watch.sent(0);
  vi.advanceTimersByTime(1000);
  received = 100;
  watch.onReceived();
  watch.sent(0);
  vi.advanceTimersByTime(20_000);
  expect(events).toEqual(["asked at 6000", "dead at 10000"]);
});

test("a connection that was taken for dead is given up later when the next one is as silent", async () => {
  const gateway = await ScriptedGateway.start();
  const clock = stopClock();
  const client = testClient(gateway.url, { probeAfterMs: 50, silenceGraceMs: 100 });
  void client.connect();
  void client.listSessions().catch(() => undefined);
  for (const graceMs of [100, 200, 400]) {
    const connection = await clock.advanceUntil(gateway.open());
    await connection.next("list_sessions");
    const waiting = nextState(client, "waiting");
    clock.advance(50);
    await connection.next("ping");
    clock.advance(graceMs - 1);
    expect(client.state).toBe("open");
    clock.advance(2);
    expect((await waiting).error?.message).toBe(`Connection timed out: no data received for ${graceMs + 51} ms.`);
  }
});

test("a client that is told never to ask does not", async () => {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url, { probeAfterMs: Number.POSITIVE_INFINITY, silenceGraceMs: 1 });
  void client.connect();
  const connection = await gateway.open();
  const answer = client.listSessions();
  const { ref } = await connection.next("list_sessions");
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(connection.unread).toEqual([]);
  connection.send({ type: "session_list", ref, sessions: [], nextCursor: null });
  expect((await answer).sessions).toEqual([]);
});
