import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import Fastify from "fastify";
import pino from "pino";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { addWebSocketRoutes, UPGRADE_CONSTRAINT } from "./websocket-routes.ts";

const HANDSHAKE =
  "Host: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";

/** Starts a server with a hook for all requests, and with a plain route and a WebSocket at `/both`. */
async function serve() {
  const app = Fastify({
    routerOptions: { constraints: { upgrade: UPGRADE_CONSTRAINT } },
    genReqId: () => "id-1",
    forceCloseConnections: true,
  });
  app.addHook("onRequest", async ({ url }) => {
    if (url.endsWith("?forbidden")) throw new GatewayError("FORBIDDEN", "The hook rejects this.");
  });
  app.route({ method: ["GET", "POST"], url: "/both", handler: async () => "plain" });
  app.get("/pending", () => new Promise(() => undefined));
  const accept = async () => ({ serve: (webSocket: WebSocket) => webSocket.close(1000, "served") });
  app.server.on("upgrade", addWebSocketRoutes(app, [{ path: "/both", socketOptions: {}, accept }], pino({ enabled: false })));
  await app.listen({ host: "127.0.0.1", port: 0 });
  onTestFinished(() => app.close());
  const { port } = app.server.address() as AddressInfo;
  const send = (request: string) => {
    const socket = connect(port, "127.0.0.1");
    socket.write(request);
    return text(socket);
  };
  return { address: `127.0.0.1:${port}`, send };
}

test("a path serves WebSockets and plain requests, and an upgrade has a request ID", async () => {
  const { address } = await serve();
  const client = new WebSocket(`ws://${address}/both`);
  const [[response], [, reason]] = await Promise.all([once(client, "upgrade"), once(client, "close")]);
  expect([response.headers["x-request-id"], String(reason)]).toEqual(["id-1", "served"]);
  expect(await (await fetch(`http://${address}/both`)).text()).toBe("plain");
});

test("a hook for all requests can reject an upgrade", async () => {
  const { send } = await serve();
  expect(await send(`GET /both?forbidden HTTP/1.1\r\n${HANDSHAKE}`)).toMatch(/^HTTP\/1.1 403 .*id-1.*The hook rejects this/s);
});

test("an upgrade never reaches a route for plain requests", async () => {
  const { send } = await serve();
  expect(await send(`GET /pending HTTP/1.1\r\n${HANDSHAKE}`)).toMatch(/^HTTP\/1.1 404 /);
  expect(await send(`POST /both HTTP/1.1\r\n${HANDSHAKE}`)).toMatch(/^HTTP\/1.1 400 /);
});

test("an upgrade behind an unanswered request closes the connection", async () => {
  const { send } = await serve();
  expect(await send(`GET /pending HTTP/1.1\r\nHost: a\r\n\r\nGET /both HTTP/1.1\r\n${HANDSHAKE}`)).toBe("");
});
