import { once } from "node:events";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { createServer, offersWebSocket } from "./node-http.ts";

test.each([
  ["h2c", "request"],
  ["WebSocket", "upgrade"],
])("an offer of %s is handled as %s", async (protocol, expected) => {
  const server = createServer({ shouldUpgradeCallback: offersWebSocket }, (_request, response) => response.end("request"));
  server.on("upgrade", (_request, socket) => socket.end("upgrade"));
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  socket.write(`GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade, close\r\nUpgrade: ${protocol}\r\n\r\n`);
  expect(await text(socket)).toMatch(new RegExp(`${expected}$`));
});
