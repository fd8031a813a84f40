import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { joinRoom, roomEvents, trigger } from "./testing/rooms-gateway.ts";
import { collect, openSocket } from "./testing/socket-io-client.ts";

const CHAT_CLIENT = fileURLToPath(new URL("testing/chat-client.ts", import.meta.url));
const ROOMS = '{ "chat": { "name": "Chat", "defaultSubscriptions": ["message"], "events": [{ "name": "message" }] } }';

const upTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

async function startGateway(): Promise<GatewayProcess> {
  const file = join(await temporaryFolder(), "rooms.json");
  await writeFile(file, ROOMS);
  return GatewayProcess.start({ dataDir: await temporaryFolder(), env: { ROOMS_FILE: file } });
}

test("after a kill between acknowledgement and apply, /ws, streams and Socket.IO resume without a gap", async () => {
  const gateway = await startGateway();
  const sender = await TestClient.connect(gateway.url);
  const { epoch } = await joinRoom(sender, "chat");
  const send = (client: TestClient, number: number) => trigger(client, "chat", "message", number, { clientEventId: `e${number}` });
  for (const number of upTo(10)) await send(sender, number);
  // Reading applies the journal.
  await fetch(`${gateway.url}/api/v1/rooms/chat/events`);
  // While the test holds the lock, the gateway commits to its journal, but cannot apply it.
  const database = new Database(new Layout(gateway.dataDir).rooms("dev"), { timeout: 60_000 });
  database.exec("BEGIN IMMEDIATE");
  await Promise.all(upTo(40).map((number) => send(sender, 10 + number)));
  await gateway.kill();
  expect(database.prepare("SELECT count(*) FROM events").pluck().get()).toBe(10);
  database.close();
  await gateway.restart();

  const client = await TestClient.connect(gateway.url);
  expect(await joinRoom(client, "chat", { afterSeq: 5, epoch })).toMatchObject({ resume: "continued", lastSeq: 50, epoch });
  const stream = await SseClient.open(`${gateway.url}/api/v1/rooms/chat/events?epoch=${epoch}`, { "last-event-id": "5" });
  const sockets = ["websocket", "polling"].map((transport) => openSocket(gateway.url, { transports: [transport] }));
  const collected = sockets.map(collect);
  for (const socket of sockets) {
    expect(await socket.emitWithAck("dialogue:join", { roomId: "chat", afterSeq: 5, epoch })).toMatchObject({ resume: "continued" });
  }
  expect(await send(client, 50)).toMatchObject({ seq: 50, duplicate: true });
  await send(client, 51);
  await stream.next("room_event", ({ id }) => id === "51");
  const expected = upTo(51).slice(5);
  expect((await roomEvents(client)).map(({ seq, data }) => [seq, data])).toEqual(expected.map((number) => [number, number]));
  expect(stream.heard.filter(({ type }) => type === "room_event").map(({ data }) => data["data"])).toEqual(expected);
  for (const { until } of collected) expect(await until(expected.length)).toEqual(expected);
});

test("chat clients in processes of their own are different people in dev mode, and see the same order", async () => {
  const gateway = await startGateway();
  const people = [
    ["alice", "websocket"],
    ["bob", "polling"],
  ].map(([name = "", transport = ""]) => {
    const child = spawn(process.execPath, [CHAT_CLIENT, gateway.url, name, transport, "50", "100"], { stdio: ["pipe", "pipe", "inherit"] });
    onTestFinished(() => void child.kill("SIGKILL"));
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    return { name, child, nextLine: async () => String((await lines.next()).value) };
  });
  const ids = await Promise.all(people.map(({ nextLine }) => nextLine()));
  expect(new Set(ids).size).toBe(2);
  for (const { child } of people) child.stdin.end();
  const [first = [], second] = await Promise.all(people.map(async ({ nextLine }) => JSON.parse(await nextLine()) as [string, string][]));
  expect(second).toEqual(first);
  for (const [index, { name }] of people.entries()) {
    expect(ids[index]).toMatch(/^guest-[0-9a-f]+$/);
    expect(first.filter(([from]) => from === ids[index]).map(([, text]) => text)).toEqual(upTo(50).map((line) => `${name} ${line}`));
  }
});
