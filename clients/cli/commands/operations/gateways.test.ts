import { expect, test } from "vitest";
import { ConnectionLostError } from "#sdk";
import { GatewayError } from "#sdk/shared/errors";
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

test.each([
  ["left", "web has exited."],
  ["lost", "The gateway was killed, or lost the database, before it was drained."],
])("drain reports a gateway of a cluster that has ended as %s", async (cause, expected) => {
  const gateway = { id: "abcd1111", name: "web", address: "http://web" };
  const gateways = {
    list: () => [gateway],
    drain: async () => ({ body: gateway }),
    read: () => Promise.reject(Object.create(GatewayError.prototype, { code: { value: "NOT_FOUND" } })),
    listTakeovers: () => [{ gateway, cause }],
  };
  const drain = async () =>
    COMMANDS.find(({ name }) => name === "drain")?.run?.({ args: ["web"], options: { json: true }, rest: { gateways } } as never);
  if (cause === "left") expect((await drain())?.text).toBe(expected);
  else await expect(drain()).rejects.toThrow(expected);
});
