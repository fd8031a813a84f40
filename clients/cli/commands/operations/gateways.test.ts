import { expect, test } from "vitest";
import { ConnectionLostError } from "#sdk";
import { COMMANDS } from "./gateways.ts";

test("drain reports the exit of a single gateway when its port is closed, and not when a connection breaks", async () => {
  const gateway = { id: "abcd1111", name: "web", address: null };
  const causes = [{ code: "ECONNRESET" }, { code: "ECONNREFUSED" }];
  const gateways = {
    list: () => [gateway],
    drain: async () => ({ body: gateway }),
    read: () => Promise.reject(new ConnectionLostError("Lost.", { cause: Object.assign(new Error(), causes.shift()) })),
  };
  const drain = COMMANDS.find(({ name }) => name === "drain");
  const result = await drain?.run?.({ args: ["web"], options: { json: true }, rest: { gateways } } as never);
  expect([result?.text, causes]).toEqual(["web has exited.", []]);
});
