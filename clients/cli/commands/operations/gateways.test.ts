import { expect, test } from "vitest";
import { ConnectionLostError } from "#sdk";
import { GatewayError } from "#sdk/shared/errors";
import { COMMANDS } from "./gateways.ts";

const lost = (code: string) => new ConnectionLostError("Lost.", { cause: Object.assign(new Error(), { code }) });
const NOT_FOUND: unknown = Object.create(GatewayError.prototype, { code: { value: "NOT_FOUND" } });

test.each([
  ["confirms the drain after a broken connection", [lost("ECONNRESET"), true, lost("ECONNREFUSED")], "web has exited."],
  ["is of a version that confirms nothing", [undefined, lost("ECONNREFUSED")], "web has exited."],
  ["is killed", [false, lost("ECONNREFUSED")], "without confirming"],
  ["is killed and started again", [NOT_FOUND], "without confirming"],
])("drain reports a single gateway that %s", async (_, responses, expected) => {
  const gateway = { id: "abcd1111", name: "web", address: null, isDrained: false };
  const read = async () => {
    const response = responses.shift();
    if (typeof response === "object") throw response;
    return { body: { isDrained: response } };
  };
  const gateways = { list: () => [gateway], drain: async () => ({ body: gateway }), read };
  const drain = async () =>
    COMMANDS.find(({ name }) => name === "drain")?.run?.({ args: ["web"], options: { json: true }, rest: { gateways } } as never);
  if (expected.startsWith("web")) expect((await drain())?.text).toBe(expected);
  else await expect(drain()).rejects.toThrow(expected);
  expect(responses).toEqual([]);
});

test.each([
  ["left", "web has exited."],
  ["lost", "The gateway was killed, or lost the database, before it was drained."],
])("drain reports a gateway of a cluster that has ended as %s", async (cause, expected) => {
  const gateway = { id: "abcd1111", name: "web", address: "http://web" };
  const gateways = {
    list: () => [gateway],
    drain: async () => ({ body: gateway }),
    read: () => Promise.reject(NOT_FOUND),
    listTakeovers: () => [{ gateway, cause }],
  };
  const drain = async () =>
    COMMANDS.find(({ name }) => name === "drain")?.run?.({ args: ["web"], options: { json: true }, rest: { gateways } } as never);
  if (cause === "left") expect((await drain())?.text).toBe(expected);
  else await expect(drain()).rejects.toThrow(expected);
});
