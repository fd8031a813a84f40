import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import express from "express";
import Fastify from "fastify";
import { Hono } from "hono";
import { Server } from "socket.io";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { createDialogue, createRuntimeAdapter, createSilentLogger, defineEvent } from "../index.ts";
import { Peer } from "../testing/peer.ts";
import { testDialogue } from "../testing/test-dialogue.ts";

const CONFIG = { rooms: { open: { name: "Open", events: [defineEvent("*")] } }, port: 0, host: "127.0.0.1", logger: createSilentLogger() };

/** Checks that rooms and the application's page are both served. Leaves the clients connected. */
async function expectServed(port: number | null): Promise<void> {
  const url = `http://127.0.0.1:${port}`;
  expect(await (await fetch(`${url}/hello`)).text()).toBe("hello");
  for (const transport of ["websocket", "polling"]) {
    const peer = await (await Peer.connect(url, {}, { transports: [transport], reconnection: false })).join("open");
    await peer.ok("trigger", { roomId: "open", event: "by", data: transport });
    expect(peer.dataOf("open")).toEqual([transport]);
  }
}

test.each([
  ["Hono", () => new Hono().get("/hello", (context) => context.text("hello"))],
  [
    "Express",
    () =>
      express()
        .use(express.text())
        .get("/hello", (_request, response) => void response.send("hello")),
  ],
  ["Fastify", () => Fastify().get("/hello", async () => "hello")],
])("rooms share a port with an app of %s, which stop closes", async (_name, app) => {
  const dialogue = createDialogue({ ...CONFIG, app: app() });
  onTestFinished(() => dialogue.stop());
  await dialogue.start();
  const { port } = dialogue;
  await expectServed(port);
  await dialogue.stop();
  expect(dialogue.port).toBeNull();
  await expect(dialogue.start()).rejects.toThrow("has been stopped");
});

test("Fastify listens and closes by itself, while clients are connected", async () => {
  const app = Fastify().get("/hello", async () => "hello");
  const dialogue = createDialogue({ ...CONFIG, app });
  onTestFinished(() => dialogue.stop());
  await app.listen({ port: 0, host: "127.0.0.1" });
  await expectServed(dialogue.port);
  await app.close();
  expect(dialogue.getAllClients()).toEqual([]);
});

test("an existing server keeps its requests and WebSockets, and stays open after stop", async () => {
  const server = createServer((_request, response) => response.end("hello"));
  const dialogue = createDialogue({ ...CONFIG, server });
  onTestFinished(() => dialogue.stop().then(() => server.close().closeAllConnections()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const [refusal] = await once(new WebSocket(`ws://127.0.0.1:${port}/other`), "error");
  expect(refusal.message).toContain("404");
  new WebSocketServer({ server }).on("connection", (socket) => socket.close(4000));
  await expectServed(port);
  expect((await once(new WebSocket(`ws://127.0.0.1:${port}/other`), "close"))[0]).toBe(4000);
  await dialogue.stop();
  expect(await (await fetch(`http://127.0.0.1:${port}/socket.io/`)).text()).toBe("hello");
});

test("start fails if the port is taken", async () => {
  const { dialogue } = await testDialogue(CONFIG);
  await expect(testDialogue({ ...CONFIG, port: dialogue.port ?? 0 })).rejects.toMatchObject({ code: "EADDRINUSE" });
});

test.each([
  [undefined, true],
  [false, false],
  [{ origin: "*" }, true],
  [{ origin: ["https://app.example"] }, true],
  [{ origin: "https://app.example.org" }, false],
])("with cors %j, a page of another origin may poll and open a WebSocket: %s", async (cors, isAllowed) => {
  const { url } = await testDialogue({ ...CONFIG, ...(cors !== undefined && { cors }) });
  const origin = "https://app.example";
  const { headers } = await fetch(`${url}/socket.io/?EIO=4&transport=polling`, { headers: { origin } });
  expect(headers.get("access-control-allow-origin")).toBe(isAllowed ? origin : null);
  const opens = async (origin: string) => {
    const socket = new WebSocket(`${url}/socket.io/?EIO=4&transport=websocket`, { origin });
    return once(socket, "open").then(
      () => socket.terminate() ?? true,
      () => false,
    );
  };
  expect([await opens(origin), await opens(url)]).toEqual([isAllowed, true]);
});

test("a runtime adapter serves an app and a Socket.IO server of the application's own", async () => {
  const adapter = createRuntimeAdapter();
  onTestFinished(() => adapter.stop());
  const io = new Server();
  io.on("connection", (socket) => socket.emit("hello", 1));
  adapter.bind(io);
  await adapter.start({ port: 0, host: "127.0.0.1", app: new Hono().get("/", (context) => context.text(adapter.runtime)) });
  const url = `http://127.0.0.1:${(io.httpServer.address() as AddressInfo).port}`;
  expect([await new Peer(url, {}).next("hello"), await (await fetch(url)).text()]).toEqual([1, "node"]);
});
