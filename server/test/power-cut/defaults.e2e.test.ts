import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { TestClient } from "../fixtures/test-client.ts";
import { post } from "./testing/post.ts";
import { NOTHING, SimulatedDisk } from "./testing/simulated-disk.ts";
import { SlowDisk } from "./testing/slow-disk.ts";

const CLIENTS = 20;

testWith("Linux", "cc")("a power cut right after the acknowledgements loses nothing, and clients resume", async () => {
  const folder = await temporaryFolder();
  const disk = new SimulatedDisk(folder);
  const env = { ROOMS_FILE: join(folder, "rooms.json") };
  await writeFile(env.ROOMS_FILE, '{ "chat": { "name": "Chat", "events": [{ "name": "message" }] } }');
  const first = await GatewayProcess.start({ dataDir: disk.dataDir, env: { ...env, ...disk.env } });
  const before = await TestClient.connect(first.url);
  const sessionId = await before.createSession();
  const { epoch } = await before.join(sessionId);
  const form = new FormData();
  form.set("file", new File(["uploaded"], "notes.txt"));
  const file = await post(`${first.url}/api/v1/files`, form);
  const saved = `/api/v1/sessions/${sessionId}/files/raw?path=notes`;
  await fetch(first.url + saved, { method: "PUT", headers: { "content-type": "application/octet-stream" }, body: "saved" });
  await post(`${first.url}/api/v1/rooms/chat/events`, { event: "message", data: "sent" });
  const end = await before.runTurn(sessionId, "kept");
  const key = await post(`${first.url}/api/v1/api-keys`, { name: "CI", permissions: ["file:read"] });
  await first.kill();

  const { url } = await GatewayProcess.start({ dataDir: disk.cut(NOTHING), env });
  const read = async (path: string) => (await fetch(url + path)).text();
  expect(await read(`/api/v1/files/${file.id}/content`)).toBe("uploaded");
  expect(await read(saved)).toBe("saved");
  expect(await read("/api/v1/rooms/chat/events")).toContain('"sent"');
  expect(await read("/api/v1/api-keys")).toContain(key.id);
  expect(await read("/api/v1/journal")).toContain("turn.completed");
  const after = await TestClient.connect(url);
  expect(await after.join(sessionId, { afterSeq: end.seq - 1, epoch })).toMatchObject({ resume: "continued", epoch });
  expect(after.eventsOf(sessionId)).toContainEqual(end);
});

testWith("Linux", "cc")("a sync that hangs delays only acknowledgements, and all that have waited share the next syncs", async () => {
  const folder = await temporaryFolder();
  const disk = new SlowDisk(folder, 20);
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env: disk.env });
  onTestFinished(() => disk.release());
  const enter = async () => {
    const client = await TestClient.connect(gateway.url);
    const sessionId = await client.createSession();
    await client.join(sessionId);
    await client.runTurn(sessionId, "first");
    return { client, sessionId };
  };
  const users = await Promise.all(Array.from({ length: CLIENTS }, enter));
  const syncsOf = (file: RegExp) => disk.syncs.filter(({ path }) => file.test(path)).length;

  /** Sends a request of each client, each in its own tick of the gateway, while no sync ends. Returns the number of the file's syncs. */
  const whileHeld = async (file: RegExp, request: (client: TestClient, sessionId: string) => Promise<unknown>) => {
    disk.hold();
    const earlier = syncsOf(file);
    const replies: Promise<unknown>[] = [];
    let answered = 0;
    for (const { client, sessionId } of users) {
      replies.push(request(client, sessionId).then(() => answered++));
      expect((await fetch(`${gateway.url}/health`)).ok).toBe(true);
    }
    expect(answered).toBe(0);
    disk.release();
    await Promise.all(replies);
    return syncsOf(file) - earlier;
  };
  expect(await whileHeld(/registry\.db-wal$/, (client) => client.createSession())).toBeLessThan(CLIENTS / 2);
  const runTurn = (client: TestClient, sessionId: string) => client.request({ type: "run_turn", sessionId, text: "second" }, "ack");
  expect(await whileHeld(/\.journal$/, runTurn)).toBeLessThan(CLIENTS / 2);
  await Promise.all(users.map(({ client }) => client.next("turn_complete")));
  expect(disk.syncs.filter(({ threadId }) => threadId === gateway.pid)).toEqual([]);
});
