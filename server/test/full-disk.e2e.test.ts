import { readdir, readlink } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { limitFiles } from "./fixtures/file-limit.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

testWith("prlimit")("without room every write is rejected and changes nothing, and with room everything continues", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("echo", { name: "Before" });
  await client.join(sessionId);
  await client.runTurn(sessionId, "There is room");
  const { lastSeq } = await client.request({ type: "get_events", sessionId }, "events");

  limitFiles(gateway.pid, 1);
  for (const message of [
    { type: "run_turn", sessionId, text: "No room" },
    { type: "rename_session", sessionId, name: "After" },
    { type: "create_session", agentType: "echo" },
    { type: "manage_members", action: "add", userId: "new", role: "viewer" },
  ]) {
    expect(await client.ask(message)).toMatchObject({ type: "error", code: "INTERNAL", retryAfterMs: expect.any(Number) });
  }
  const form = new FormData();
  form.append("file", new Blob(["x".repeat(100_000)]), "a.txt");
  const upload = await fetch(`${gateway.url}/api/v1/files`, { method: "POST", body: form });
  expect([upload.status, await upload.json()]).toMatchObject([500, { code: "INTERNAL", retryAfterMs: expect.any(Number) }]);
  expect(await readdir(join(gateway.dataDir, "incoming"))).toEqual([]);
  expect(await client.ask({ type: "ping" })).toMatchObject({ type: "pong" });
  expect(await client.ask({ type: "get_events", sessionId })).toMatchObject({ type: "events", lastSeq });

  limitFiles(gateway.pid, "unlimited");
  const { sessions } = await client.request({ type: "list_sessions" }, "session_list");
  expect(sessions).toMatchObject([{ name: "Before" }]);
  expect((await client.runTurn(sessionId, "Room again")).type).toBe("turn_complete");
  const seqs = client.eventsOf(sessionId).map(({ seq }) => seq);
  expect(seqs).toEqual(seqs.map((_, index) => index + 1));
});

testWith("prlimit")("a disk that fills up in the middle of a turn holds the turn up, tells who watches, and loses nothing", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("coding-agent");
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Write a greeting" }, "ack");
  const first = await client.nextMatching(
    (event): event is Extract<typeof event, { type: "permission_requested" | "question_requested" }> =>
      event.type === "permission_requested" || event.type === "question_requested",
  );

  limitFiles(gateway.pid, 1);
  const answered = client.ask({ type: "answer_question", sessionId, requestId: first.requestId, dismissed: true });
  expect(await client.next("error", ({ ref }) => ref === undefined)).toMatchObject({ code: "INTERNAL" });
  expect(await answered).toMatchObject({ type: "error", code: "INTERNAL", messageType: "answer_question" });
  expect(await client.ask({ type: "ping" })).toMatchObject({ type: "pong" });
  const ready = await fetch(`${gateway.url}/ready`);
  expect(ready.status).toBe(503);
  expect((await fetch(`${gateway.url}/health`)).status).toBe(200);
  expect(await client.refusal({ type: "steer", sessionId, content: "left" })).toBe("INTERNAL");

  const late = await TestClient.connect(gateway.url);
  expect(await late.refusal({ type: "join_session", sessionId })).toBe("INTERNAL");
  expect(await late.ask({ type: "ping" })).toMatchObject({ type: "pong" });

  limitFiles(gateway.pid, "unlimited");
  // The answer was kept: once there is room it is done, exactly once.
  await client.next("approval_resolved", ({ requestId }) => requestId === first.requestId);
  expect(await client.refusal({ type: "answer_question", sessionId, requestId: first.requestId, dismissed: true })).toBe(
    "QUESTION_NOT_FOUND",
  );
  for (;;) {
    const event = await client.nextMatching(
      (
        heard,
      ): heard is Extract<
        typeof heard,
        { type: "permission_requested" | "question_requested" | "turn_complete" | "turn_error" | "turn_stopped" }
      > => ["permission_requested", "question_requested", "turn_complete", "turn_error", "turn_stopped"].includes(heard.type),
    );
    if (event.type !== "permission_requested" && event.type !== "question_requested") {
      expect(event).toMatchObject({ type: "turn_complete", turnId });
      break;
    }
    await client.request({ type: "answer_question", sessionId, requestId: event.requestId, dismissed: true }, "ack");
  }
  const seqs = client.eventsOf(sessionId).map(({ seq }) => seq);
  expect(seqs).toEqual(seqs.map((_, index) => index + 1));
  await gateway.kill();
  await gateway.restart();
  const again = await TestClient.connect(gateway.url);
  await again.join(sessionId, { afterSeq: 0 });
  expect(again.eventsOf(sessionId).slice(0, seqs.length)).toEqual(client.eventsOf(sessionId));
});

testWith("prlimit")("without room everything is read that was said, of sessions in use and of those that rest", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  let client = await TestClient.connect(gateway.url);
  const talk = async (text: string) => {
    const sessionId = await client.createSession("echo");
    await client.join(sessionId);
    await client.runTurn(sessionId, text);
    return sessionId;
  };
  const resting = await talk("Long ago");
  // What is closed in order leaves nothing beside its database that another one could use.
  await gateway.end("SIGTERM");
  await gateway.restart();
  client = await TestClient.connect(gateway.url);
  const used = await talk("Just now");
  limitFiles(gateway.pid, 1);

  for (const [sessionId, text] of [
    [used, "Just now"],
    [resting, "Long ago"],
  ] as const) {
    const { events, lastSeq } = await client.request({ type: "get_events", sessionId }, "events");
    expect(events.map(({ seq }) => seq)).toEqual(Array.from({ length: lastSeq }, (_, index) => index + 1));
    const { messages } = await client.request({ type: "get_history", sessionId }, "history");
    expect(messages.map((message) => message.text)).toEqual([text, text]);
    const late = await TestClient.connect(gateway.url);
    await late.join(sessionId, { afterSeq: 0 });
    expect(late.eventsOf(sessionId)).toEqual(events);
    for (const path of ["", "/events", "/messages", "/files", "/export"]) {
      const response = await fetch(`${gateway.url}/api/v1/sessions/${sessionId}${path}`);
      expect([path, response.status]).toEqual([path, 200]);
      await response.arrayBuffer();
    }
  }
  const first = await client.request({ type: "list_sessions", limit: 1 }, "session_list");
  const second = await client.request({ type: "list_sessions", cursor: first.nextCursor }, "session_list");
  expect([...first.sessions, ...second.sessions].map(({ id }) => id)).toEqual([used, resting]);

  limitFiles(gateway.pid, "unlimited");
  expect((await client.runTurn(used, "Room again")).type).toBe("turn_complete");
  await client.join(resting);
  expect((await client.runTurn(resting, "Here, too")).type).toBe("turn_complete");
});

testWith("prlimit")("an idle tenant holds no open files, and stays readable on a full disk", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("echo", { name: "Before" });
  await client.join(sessionId);
  await client.runTurn(sessionId, "There is room");
  const { lastSeq } = await client.request({ type: "get_events", sessionId }, "events");
  const openFiles = async () => {
    const folder = `/proc/${gateway.pid}/fd`;
    const paths = await Promise.all((await readdir(folder)).map((name) => readlink(join(folder, name)).catch(() => "")));
    return paths.filter((path) => /\/(tenants|sessions)\//.test(path));
  };
  expect(await openFiles()).not.toEqual([]);
  await expect.poll(openFiles).toEqual([]);

  limitFiles(gateway.pid, 1);
  const late = await TestClient.connect(gateway.url);
  expect(await late.ask({ type: "list_sessions", query: "for" })).toMatchObject({ sessions: [{ id: sessionId }] });
  expect(await late.ask({ type: "get_events", sessionId })).toMatchObject({ type: "events", lastSeq });
  limitFiles(gateway.pid, "unlimited");
  expect((await client.runTurn(sessionId, "Room again")).type).toBe("turn_complete");
});
