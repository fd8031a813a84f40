import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { createLogger } from "../../core/observability/logger.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import { PeerCalls } from "./peer-calls.ts";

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
