import { hash } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { collect, nextEvent, openSocket } from "../../features/rooms/testing/socket-io-client.ts";
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { SseClient } from "../fixtures/sse-client.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { TestClient } from "../fixtures/test-client.ts";
import { post } from "./testing/post.ts";
import { NOTHING, SimulatedDisk } from "./testing/simulated-disk.ts";

testWith("Linux", "cc")("`interval` keeps uploads, saves and keys, and no client resumes among other events", async () => {
  const disk = new SimulatedDisk(await temporaryFolder());
  const first = await GatewayProcess.start({ dataDir: disk.dataDir, env: { ...disk.env, DATA_SYNC: "interval" } });
  const before = await TestClient.connect(first.url);
  const sessionId = await before.createSession();
  const { epoch } = await before.join(sessionId);
  const kept = await before.runTurn(sessionId, "kept");
  const form = new FormData();
  form.set("file", new File(["content"], "notes.txt"));
  const file = await post(`${first.url}/api/v1/files`, form);
  const key = await post(`${first.url}/api/v1/api-keys`, { name: "CI", permissions: ["file:read"] });
  const saved = await fetch(`${first.url}/api/v1/sessions/${sessionId}/files/raw?path=new/folder/notes`, {
    method: "PUT",
    headers: { "content-type": "application/octet-stream" },
    body: "saved",
  });
  expect(saved.status).toBe(200);
  await disk.whenSynced(/\.journal$|registry\.db-wal$/);
  // The disk takes nothing after this moment.
  const dataDir = disk.cut(NOTHING);
  const journal = await SseClient.open(`${first.url}/api/v1/journal`);
  const lost = await before.runTurn(sessionId, "lost");
  const entry = await journal.next("turn.completed", ({ data }) => JSON.stringify(data).includes(lost.turnId));
  await first.kill();

  const layout = new Layout(dataDir);
  expect(await readFile(join(layout.workspace(sessionId), "new/folder/notes"), "utf8")).toBe("saved");
  expect(await readFile(layout.blob(sessionId, hash("sha256", "saved")), "utf8")).toBe("saved");
  // Of a rewind, only the name of its plan has reached the disk.
  await mkdir(layout.restoring(sessionId));
  await writeFile(join(layout.restoring(sessionId), "plan.json"), "");

  const { url } = await GatewayProcess.start({ dataDir });
  const headers = { authorization: `Bearer ${key.key}` };
  // Only a key that is known is limited to its permissions.
  expect((await fetch(`${url}/api/v1/sessions`, { headers })).status).toBe(403);
  const download = await fetch(`${url}/api/v1/files/${file.id}/content`, { headers });
  expect(await download.text()).toBe("content");
  const after = await TestClient.connect(url);
  const renewed = await after.join(sessionId);
  expect((await after.request({ type: "get_history", sessionId }, "history")).epoch).toBe(renewed.epoch);
  await after.runTurn(sessionId, "other");
  expect((await after.runTurn(sessionId, "events")).seq).toBeGreaterThan(lost.seq);
  const resume = async (cursor: { afterSeq: number; epoch?: string }) =>
    (await (await TestClient.connect(url)).join(sessionId, cursor)).resume;
  expect(await resume({ afterSeq: lost.seq, epoch })).toBe("reset");
  expect(await resume({ afterSeq: lost.seq })).toBe("reset");
  expect(await resume({ afterSeq: kept.seq })).toBe("continued");
  expect(await resume({ afterSeq: lost.seq, epoch: renewed.epoch })).toBe("continued");
  const stream = await SseClient.open(`${url}/api/v1/sessions/${sessionId}/events`, { "last-event-id": String(lost.seq) });
  expect((await stream.next("state_snapshot")).data).toMatchObject({ resume: "reset" });
  expect((await stream.next("turn_complete")).data).toEqual(kept);
  const entries = await fetch(`${url}/api/v1/journal`, { headers: { accept: "text/event-stream", "last-event-id": entry.id } });
  expect(entries.ok).toBe(false);
  expect(await entries.text()).toContain("COMPACTED");
});

testWith("Linux", "cc")("after a power cut with `interval`, no client of Socket.IO resumes among other events", async () => {
  const folder = await temporaryFolder();
  const disk = new SimulatedDisk(folder);
  const env = { ROOMS_FILE: join(folder, "rooms.json") };
  await writeFile(env.ROOMS_FILE, '{ "chat": { "name": "Chat", "defaultSubscriptions": ["message"], "events": [{ "name": "message" }] } }');
  const gateway = await GatewayProcess.start({ dataDir: disk.dataDir, env: { ...env, ...disk.env, DATA_SYNC: "interval" } });
  const send = (data: string) => post(`${gateway.url}/api/v1/rooms/chat/events`, { event: "message", data });
  const socket = openSocket(gateway.url);
  const seen = collect(socket);
  const { epoch } = await socket.emitWithAck("dialogue:join", { roomId: "chat" });
  await send("kept");
  await disk.whenSynced(/\.journal$|registry\.db-wal$/);
  const dataDir = disk.cut(NOTHING);
  await send("lost");
  await seen.until(2);
  const reconnected = nextEvent(socket, "connect");
  await gateway.kill();

  await GatewayProcess.start({ dataDir, env: { ...env, PORT: new URL(gateway.url).port } });
  await send("other");
  await send("events");
  await reconnected;
  // The library has sent the cursor of the lost event by itself.
  expect(socket.recovered).toBe(false);
  expect(seen.data).toEqual(["kept", "lost"]);
  for (const [cursor, resume, expected] of [
    [{ afterSeq: 2, epoch }, "reset", ["kept", "other", "events"]],
    [{ afterSeq: 2 }, "reset", ["kept", "other", "events"]],
    [{ afterSeq: 1 }, "continued", ["other", "events"]],
  ] as const) {
    const client = openSocket(gateway.url);
    const events = collect(client);
    expect(await client.emitWithAck("dialogue:join", { roomId: "chat", ...cursor })).toMatchObject({ resume });
    expect(await events.until(expected.length)).toEqual(expected);
  }
});
