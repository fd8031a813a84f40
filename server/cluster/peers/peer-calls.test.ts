import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { LeftClusterError } from "../../../packages/event-log/storage-error.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import { PeerCalls, type PeerCallsOptions } from "./peer-calls.ts";

test("calls to a gateway that hangs fail once it is gone, also those that begin afterwards", async () => {
  const hanging = createServer().listen(0, "127.0.0.1");
  await once(hanging, "listening");
  const server = { headers: {}, relay: () => undefined };
  const calls = new PeerCalls({ id: "own", server, sync: () => Promise.resolve(), logger: createLogger("silent") });
  onTestFinished(() => {
    calls.close();
    hanging.close();
  });
  const peer = { id: "other", address: `http://127.0.0.1:${(hanging.address() as AddressInfo).port}` };
  const waiting = calls.call(peer, "test", null);
  await once(hanging, "request");
  calls.abort(peer.id);
  await expect(waiting).rejects.toBeInstanceOf(Unreachable);
  await expect(calls.call(peer, "test", null)).rejects.toBeInstanceOf(Unreachable);
});

test.each([
  ["before it handles a call is unreachable", "sync", { name: "Unreachable" }],
  ["while it handles a call reports an unknown outcome", "answer", { code: "OUTCOME_UNKNOWN" }],
])("a gateway that leaves the cluster %s", async (_, failing, expected) => {
  const listener = createServer().listen(0, "127.0.0.1");
  await once(listener, "listening");
  const step = (name: string) => async () => {
    if (name === failing) throw new LeftClusterError();
  };
  const server: PeerCallsOptions["server"] = { headers: {}, relay: (_path, { request }) => request && listener.on("request", request) };
  const calls = new PeerCalls({ id: "own", server, sync: step("sync"), logger: createLogger("silent") });
  onTestFinished(() => {
    calls.close();
    listener.close();
  });
  calls.serve("test", step("answer"));
  const peer = { id: "own", address: `http://127.0.0.1:${(listener.address() as AddressInfo).port}` };
  await expect(calls.call(peer, "test", null)).rejects.toMatchObject(expected);
});
