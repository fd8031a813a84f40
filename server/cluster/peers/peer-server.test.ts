import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { asAnotherUser } from "../../../scripts/test/another-user.ts";
import { type ClusterConfig, DEV_KEY } from "../../core/config/cluster.ts";
import { CALLS, PeerServer } from "./peer-server.ts";

test.each([
  [DEV_KEY, "localhost", 200],
  [DEV_KEY, "news.example", 401],
  ["a-secret-key", "gateway.example", 200],
])("a call with the key %s for the host %s is answered with %i", async (peerKey, host, status) => {
  const server = await PeerServer.open({ peerKey, peerHost: "127.0.0.1", peerPort: 0, peerUrl: null } as ClusterConfig);
  onTestFinished(() => server.close());
  server.relay(CALLS, { request: (_request, response) => response.end() });
  const sent = get(`${server.address}${CALLS}any`, { headers: { ...server.headers, host } });
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(status);
});

test.each([
  [DEV_KEY, 401],
  ["a-secret-key", 200],
])("a call of another user with the key %s is answered with %i", async (peerKey, status) => {
  const server = await PeerServer.open({ peerKey, peerHost: "127.0.0.1", peerPort: 0, peerUrl: null } as ClusterConfig);
  onTestFinished(() => server.close());
  server.relay(CALLS, { request: (_request, response) => response.end() });
  expect((await fetch(`${await asAnotherUser(server.address)}${CALLS}any`, { headers: server.headers })).status).toBe(status);
});
