import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { SilenceLimits } from "#sdk/shared/response-watch";
import { GatewayLink } from "./gateway-link.ts";
import type { LinkLoss } from "./link-loss.ts";

/** A link to a gateway that answers pings or not, and the events of its owner. */
async function open(
  autoPong: boolean,
): Promise<{ link: GatewayLink; socket: WebSocket; call: { waits: boolean }; lost: Promise<LinkLoss> }> {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0, autoPong });
  await once(server, "listening");
  const lost = Promise.withResolvers<LinkLoss>();
  const opened = Promise.withResolvers<void>();
  const call = { waits: false };
  const owner = {
    opened: opened.resolve,
    receiveFromGateway: () => undefined,
    closed: lost.resolve,
    isBusy: () => call.waits,
    drained: () => undefined,
  };
  const link = new GatewayLink(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`, owner, new SilenceLimits(50, 150));
  onTestFinished(() => {
    void link.disconnect();
    for (const client of server.clients) client.terminate();
    server.close();
  });
  const connected = once(server, "connection");
  link.connect(null);
  await opened.promise;
  const [socket] = (await connected) as [WebSocket];
  return { link, socket, call, lost: lost.promise };
}

test("a connection that carries nothing any more is given up while a call waits", async () => {
  const { link, call, lost } = await open(false);
  call.waits = true;
  link.send("{}");
  expect(await lost).toMatchObject({ reconnect: "soon", reason: expect.stringContaining("no data received") });
});

test("a gateway that takes long over a call is asked as long as the call waits, and kept", async () => {
  const { link, socket, call, lost } = await open(true);
  call.waits = true;
  link.send("{}");
  for (const _ of [1, 2, 3]) await once(socket, "ping");
  call.waits = false;
  const next = await Promise.race([lost, once(socket, "ping"), new Promise((resolve) => setTimeout(() => resolve("quiet"), 300))]);
  expect(next).toBe("quiet");
});

test("whoever does not listen does not take silence for death, and asks again when they do", async () => {
  const { link, socket, call, lost } = await open(false);
  call.waits = true;
  link.pause();
  link.send("{}");
  const early = await Promise.race([lost, once(socket, "ping"), new Promise((resolve) => setTimeout(() => resolve("quiet"), 300))]);
  expect(early).toBe("quiet");
  link.resume();
  await lost;
});
