import { io } from "socket.io-client";
import { expect, onTestFinished, test } from "vitest";
import type { ClientConfig, DialogueClient } from "../../../packages/rooms/src/client/index.ts";
import { testClient } from "../../../packages/rooms/src/testing/acceptance-client.ts";
import { FaultyNetwork } from "../../../packages/rooms/src/testing/faulty-network.ts";
import { parseRoomsFile } from "../../features/rooms/rooms-file.ts";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/rooms.md");

/** Runs a program of the guide in this process, with values in place of its imports and globals. */
function run(code: string, url: string, names: Record<string, unknown>): Promise<void> {
  const body = code.replace(/^import .*/, "").replace("http://127.0.0.1:8080", url);
  return new Function(...Object.keys(names), `return (async () => {${body}})()`)(...Object.values(names));
}

test("the first room is created and joined as written, and misses nothing when the gateway restarts", async () => {
  const dataDir = await temporaryFolder();
  let gateway = await startTestGateway({ dataDir });
  expect((await PAGE.runShell("/api/v1/rooms", gateway.url)).stdout).toContain('"seq":1');
  const network = await FaultyNetwork.to(() => gateway.url);
  const lines: string[] = [];
  await run(PAGE.block("ts", "dialogue:join"), network.url, {
    console: { error: () => undefined, log: (...parts: string[]) => lines.push(parts.join(" ").replace(/^.*: /, "")) },
    io(url: string, options: object) {
      const socket = io(url, { ...options, reconnectionDelay: 1 });
      onTestFinished(() => void socket.disconnect());
      return socket;
    },
  });
  await expect.poll(() => lines).toEqual(["Hello", "Hi"]);
  const up = network.down();
  await gateway.close();
  gateway = await startTestGateway({ dataDir });
  for (const text of ["Missed", "Live"]) {
    await gateway.request("POST", "/api/v1/rooms/chat/events", { body: { event: "message", data: { text } } });
    up();
    await expect.poll(() => lines).toContain(text);
  }
  expect(lines).toEqual(["Hello", "Hi", "Missed", "Live"]);
});

test("the backend and the page of a visitor work as written, outlast an expired token, renew, and stop at a revocation", async () => {
  const gateway = await useGateway();
  expect(await PAGE.runProgram("async function chatToken", gateway.url)).toBe("visitor:17\nvisitor:18\n");
  const roomId = "support-17";
  const post = (path: string, body: object) => gateway.request("POST", `/api/v1/${path}`, { body });
  const rooms = [{ roomId, send: ["message"], receive: ["*"] }];
  const shown: unknown[] = [];
  let client!: DialogueClient;
  let hasExpired = false;
  let renewals = 0;
  await run(PAGE.block("js", "createDialogueClient"), gateway.url, {
    createDialogueClient(config: ClientConfig) {
      client = testClient(config);
      client.onDisconnect(() => (hasExpired = true));
      client.socket.onAnyOutgoing((name) => name === "dialogue:authenticate" && renewals++);
      return client;
    },
    async fetch() {
      if (client.connected && !hasExpired) return new Response(null, { status: 503 });
      const issued = await post("room-tokens", { visitorId: "17", rooms, expiresInSeconds: renewals > 0 ? 600 : 2 });
      return Response.json({ roomId, ...((await issued.json()) as object) });
    },
    showMessage: ({ event }: { event: string }) => shown.push(event),
    clearMessages: () => shown.splice(0),
  });
  await expect.poll(() => renewals).toBe(2);
  await post(`rooms/${roomId}/events`, { event: "status" });
  await expect.poll(() => shown).toEqual(["message", "status"]);
  await post("room-tokens/revoke", { visitorId: "17" });
  await expect.poll(() => client.state).toBe("disconnected");
});

test("the file of predefined rooms is valid", () => {
  expect(Object.keys(parseRoomsFile(PAGE.block("json", '"tenants"'), "rooms.json"))).toEqual(["chat", "alerts"]);
});
