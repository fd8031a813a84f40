import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { call } from "../../wire/http.ts";
import { openSocket } from "../../wire/socket.ts";
import { RecordingProxy } from "./proxy.ts";
import { Recording } from "./recording.ts";

test("requests and upgrades reach the server below its prefix, and are recorded without it", async () => {
  const server = createServer((request, response) => response.writeHead(404).end(request.url));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const recording = new Recording();
  const proxy = await RecordingProxy.start({ to: `http://127.0.0.1:${(server.address() as AddressInfo).port}/agents`, port: 0, recording });
  onTestFinished(() => proxy.end());
  expect(await call({ url: `${proxy.url}/health`, method: "GET", headers: {} })).toMatchObject({ body: "/agents/health" });
  expect(await openSocket({ url: `${proxy.url}/ws`, headers: {}, offer: [] })).toMatchObject({ body: "/agents/ws" });
  expect(recording.observed).toMatchObject([{ path: "/health" }, { path: "/ws" }]);
});
