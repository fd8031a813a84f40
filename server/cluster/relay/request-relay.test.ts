import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { ALONE, OwnedElsewhereError } from "../../core/util/gateways.ts";
import { OwnerSearch } from "./owner-search.ts";
import { RequestRelay } from "./request-relay.ts";
import { RequestServer } from "./request-server.ts";

test("a declined request is repeated, unless the owner does not know its endpoint", async () => {
  const logger = testLog();
  const reply = { status: 200, headers: {}, body: "{}" };
  const handle = vi.fn().mockResolvedValue({ reply, replied: () => undefined });
  const owner = new RequestServer(stub({ gateways: ALONE, pipeline: { handle }, lifecycle: {}, logger }));
  const server = createServer((request, response) => void owner.serve(request, response));
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const elsewhere = new OwnedElsewhereError("", { id: "owner", address: `http://127.0.0.1:${(server.address() as AddressInfo).port}` });
  const peers = { gateways: ALONE, search: new OwnerSearch(ALONE, 0), headers: {} };
  const relay = new RequestRelay(stub({ peers, pipeline: { handle: () => Promise.reject(elsewhere) } }));
  const send = (operation: string) =>
    relay.handle(stub({ operation }), stub({ headers: {}, closed: new AbortController().signal }), null, () => logger);

  handle.mockRejectedValueOnce(elsewhere);
  expect((await send("Sessions.stop")).reply).toEqual(reply);
  await expect(send("Sessions.later")).rejects.toThrow("runs an older version");
});
