import { expect, test } from "vitest";
import { incomingMethod, incomingNotification, type PeerContract, RpcError, RpcPeer } from "../runtime/rpc-peer.ts";
import type { Validator } from "../runtime/validation.ts";

interface Calls {
  add: { params: { a: number; b?: number }; result: number };
  fail: { params: object; result: null };
  break: { params: object; result: null };
}

interface Notified {
  told: { text?: string };
}

const heard: unknown[] = [];
const hasA: Validator = (params) => typeof (params as { a?: unknown }).a === "number";
const anything: Validator = () => true;

const METHODS: Record<
  string,
  { validate: Validator; positions?: string[]; serialize: (result: never) => string; run: (params: never) => unknown }
> = {
  add: { validate: hasA, positions: ["a", "b"], serialize: JSON.stringify, run: ({ a, b = 1 }: { a: number; b?: number }) => a + b },
  fail: {
    validate: anything,
    serialize: JSON.stringify,
    run: () => {
      throw new RpcError(7, "No.", { why: "so" });
    },
  },
  break: {
    validate: anything,
    serialize: JSON.stringify,
    run: () => {
      throw new Error("a secret");
    },
  },
};

const SERVER: PeerContract = {
  incoming: (name) =>
    incomingMethod(Object.hasOwn(METHODS, name) ? METHODS[name] : undefined, async (row, params) => row.run(params as never)) ??
    incomingNotification({ told: { validate: anything } }, name, { told: (params: object) => heard.push(params) }, undefined),
  outgoing: {},
};
const CLIENT: PeerContract = {
  incoming: () => undefined,
  outgoing: {
    add: { positions: ["a", "b"], serialize: JSON.stringify },
    fail: { positions: null, serialize: JSON.stringify },
    break: { positions: null, serialize: JSON.stringify },
    told: { positions: null, serialize: JSON.stringify },
  },
};

/** A client and a server whose frames reach each other. */
function connected() {
  const frames: string[] = [];
  const errors: unknown[] = [];
  const client: RpcPeer<Calls, Notified> = new RpcPeer(CLIENT, {
    send: (frame) => {
      frames.push(frame);
      void server.receive(frame);
    },
  });
  const server: RpcPeer<object, object> = new RpcPeer(SERVER, {
    send: (frame) => void client.receive(frame),
    onError: (error) => errors.push(error),
  });
  return { client, frames, errors };
}

/** Returns the server's answer to a frame; undefined if there is none. */
async function answered(frame: string): Promise<unknown> {
  let answer: string | undefined;
  const server = new RpcPeer(SERVER, {
    send: (text) => {
      answer = text;
    },
    onError: () => {},
  });
  await server.receive(frame);
  return answer === undefined ? undefined : JSON.parse(answer);
}

test("a call is answered with the result, its parameters in their order, without those left out at the end", async () => {
  const { client, frames } = connected();
  expect(await client.call("add", { a: 2, b: 3 })).toBe(5);
  expect(await client.call("add", { a: 2 })).toBe(3);
  expect(frames.map((frame) => JSON.parse(frame).params)).toEqual([[2, 3], [2]]);
});

test("an error that a handler means to send arrives whole, any other one says nothing", async () => {
  const { client, errors } = connected();
  await expect(client.call("fail")).rejects.toMatchObject({ code: 7, message: "No.", data: { why: "so" } });
  await expect(client.call("break")).rejects.toMatchObject({ code: -32603, message: "Internal error.", data: undefined });
  expect(errors).toEqual([new Error("a secret")]);
});

test("a notification is handled and not answered, with or without parameters", async () => {
  const { client } = connected();
  client.notify("told", { text: "hello" });
  client.notify("told");
  await expect.poll(() => heard).toEqual([{ text: "hello" }, {}]);
});

test("calls that wait when the connection closes are rejected", async () => {
  const client: RpcPeer<Calls, Notified> = new RpcPeer(CLIENT, { send: () => {} });
  const call = client.call("add", { a: 1 });
  client.close();
  await expect(call).rejects.toThrow("The connection has closed.");
});

const call = (change: object) => JSON.stringify({ jsonrpc: "2.0", id: 1, method: "add", params: { a: 1 }, ...change });
const failed = (code: number, id: unknown = 1) => expect.objectContaining({ id, error: expect.objectContaining({ code }) });

test.each<[string, string, unknown]>([
  ["parameters by name", call({}), { jsonrpc: "2.0", id: 1, result: 2 }],
  ["parameters by position", call({ params: [1, 2] }), { jsonrpc: "2.0", id: 1, result: 3 }],
  ["more parameters than there are", call({ params: [1, 2, 3] }), failed(-32602)],
  ["no parameters where one is required", call({ params: undefined }), failed(-32602)],
  ["an id that is text", call({ id: "x" }), { jsonrpc: "2.0", id: "x", result: 2 }],
  ["a method that is not there", call({ method: "toString" }), failed(-32601)],
  ["a method that is no text", call({ method: 5 }), failed(-32600)],
  ["an id that is an object", call({ id: {} }), failed(-32600, null)],
  ["no JSON", "{", failed(-32700, null)],
  ["no object", "7", failed(-32600, null)],
  ["an empty batch", "[]", failed(-32600, null)],
  ["a batch", `[${call({})},${call({ id: undefined })},7]`, [{ jsonrpc: "2.0", id: 1, result: 2 }, failed(-32600, null)]],
  ["a batch of notifications", `[${call({ id: undefined })}]`, undefined],
  ["a notification of a method that fails", call({ id: undefined, method: "fail" }), undefined],
  ["a response to no call", '{"jsonrpc":"2.0","id":9,"result":1}', undefined],
])("a server receives %s", async (_, frame, answer) => {
  expect(await answered(frame)).toEqual(answer);
});

test("a response with a result and an error of null is a success", async () => {
  const client = new RpcPeer<Calls, Notified>(CLIENT, { send: () => {} });
  const sum = client.call("add", { a: 1 });
  await client.receive('{"jsonrpc":"2.0","id":1,"result":2,"error":null}');
  expect(await sum).toBe(2);
});
