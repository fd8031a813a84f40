import { once } from "node:events";
import { readFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { WebSocketServer } from "ws";
import { parseJson } from "../runtime/json.ts";
import type { Validator } from "../runtime/validation.ts";
import { outputsOf } from "./compile.ts";
import { GeneratedFolder } from "./generated-folder.ts";

interface Message {
  validate: Validator;
  serializeReply: (reply: never) => string;
  handle: (handlers: object, message: object, call: null) => Promise<object>;
}

interface Method {
  validate: Validator;
  serialize: (result: never) => string;
  handle: (methods: object, params: object, call: null) => Promise<object>;
}

type Serializers = Record<"serializeSeen" | "serializeOpen" | "serializeItem", (value: object) => string>;

let folder: GeneratedFolder;
let serializers: Serializers;
let look: Validator;

beforeAll(async () => {
  const spec = await readFile(new URL("type-zoo/main.tsp", import.meta.url), "utf8");
  folder = await GeneratedFolder.of(await outputsOf(spec, { outputs: ["typescript"] }));
  serializers = await folder.load<Serializers>("typescript/zoo/serializers.ts");
  look = (await folder.load<{ Look: Validator }>("typescript/zoo/validators.js")).Look;
});

afterAll(() => folder[Symbol.asyncDispose]());

const SEEN = {
  animal: { kind: "wolf", name: "Grey" },
  animals: { items: [{ kind: "cat", name: "Tom", lives: 9 }] },
  profile: {},
  profiles: { a: { name: "Ann" } },
  one: { name: "Bob" },
  mixed: [{ name: "Cid" }],
  unnamed: { code: "x" },
  vehicle: { kind: "car", value: { count: 4 } },
  toy: { kind: "plane", span: 0.5 },
  grid: [[1, 2], []],
  numbers: { pi: 3.14 },
  maybe: null,
  long: 2 ** 40,
  longs: [-1],
  pair: ["a", { name: "Dan" }, 7],
  json: { deep: [null, true, { text: 'a"b' }] },
  tree: [[], [[]]],
  items: { k: { key: "k", value: [1] } },
  item: { key: "l", value: null },
  inside: { item: { key: "m", value: "text" } },
  constructor: "own",
};

/** Replaces the values of items by their text, as the server holds them. */
const HELD = {
  ...SEEN,
  items: { k: { key: "k", value: "[1]" } },
  item: { key: "l", value: null },
  inside: { item: { key: "m", value: '"text"' } },
};

/** Adds a field to all objects in a value, at any depth. */
function withSecrets(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSecrets);
  if (typeof value !== "object" || value === null) return value;
  return { ...Object.fromEntries(Object.entries(value).map(([name, field]) => [name, withSecrets(field)])), hash: "SECRET" };
}

test("the generated TypeScript has no type errors", async () => {
  expect(await folder.typeErrors()).toBe("");
});

test("everything that the spec names is written, in unions, records, tuples, subtypes and objects without a name", () => {
  expect(JSON.parse(serializers.serializeSeen(HELD))).toEqual({ type: "seen", ...SEEN });
});

test("nothing that the spec does not name is written, at any depth", () => {
  // Records of the spec accept any name.
  const { json, numbers, profiles, items, ...rest } = HELD;
  const value = {
    ...(withSecrets(rest) as object),
    json,
    numbers,
    profiles: { a: withSecrets(profiles.a) },
    items: { k: withSecrets(items.k) },
  };
  expect(JSON.parse(serializers.serializeSeen(value))).toEqual({ type: "seen", ...SEEN });
});

test("an event with further fields keeps them, with the fields of their type", () => {
  const open = { title: "t", first: { name: "a", hash: "SECRET" }, count: 3, other: { name: "b", hash: "SECRET" } };
  expect(JSON.parse(serializers.serializeOpen(open))).toEqual({
    type: "open",
    title: "t",
    first: { name: "a" },
    count: 3,
    other: { name: "b" },
  });
});

test("integers of 64 bits are written exactly", () => {
  const text = serializers.serializeSeen({
    ...HELD,
    long: 2n ** 64n - 1n,
    longs: [-(2n ** 63n)],
    mixed: 2n ** 60n + 1n,
    pair: ["a", {}, 2n ** 53n + 1n],
  });
  for (const digits of ["18446744073709551615", "-9223372036854775808", "1152921504606846977", "9007199254740993"])
    expect(text).toContain(digits);
});

test.each<[string, object]>([
  ["a number that is not finite", { maybe: Number.NaN }],
  ["one in an array", { grid: [[Number.POSITIVE_INFINITY]] }],
  ["one in a record", { numbers: { a: Number.NaN } }],
  ["one in a union of any JSON", { json: [Number.NEGATIVE_INFINITY] }],
  ["an integer that may have been rounded", { long: 2 ** 60 }],
  ["a fraction for a 64-bit integer", { long: 0.5 }],
  ["a subtype that does not exist", { animal: { kind: "cow", name: "x" } }],
])("%s is not written", (_, wrong) => {
  expect(() => serializers.serializeSeen({ ...HELD, ...wrong })).toThrow("The spec does not allow this value");
});

test("any JSON that was parsed exactly is written exactly", () => {
  expect(serializers.serializeSeen({ ...HELD, json: parseJson('{"a":[12345678901234567890]}') })).toContain(
    '"json":{"a":[12345678901234567890]}',
  );
});

test("numbers are parsed exactly: integers that would be rounded as bigint", () => {
  expect(parseJson('{"a":[9007199254740993,-18446744073709551615],"b":9007199254740991,"c":"12345678901234567890"}')).toEqual({
    a: [9007199254740993n, -18446744073709551615n],
    b: 9007199254740991,
    c: "12345678901234567890",
  });
  expect(parseJson("[1234567890123456.5,1e300,1]")).toEqual([1234567890123456.5, 1e300, 1]);
});

const LOOK = { type: "look", nullable: null, either: "x", pair: ["a", {}], name: "a_b" };

test("defaults are filled in wherever a message has the type, but only those of the member that fits", () => {
  const message = { ...LOOK, nullable: {}, either: {}, both: { name: "a" }, vehicle: { kind: "car", value: { count: 4 } } };
  expect(look(message)).toBe(true);
  expect(message).toEqual({
    ...message,
    nullable: { threshold: 5 },
    either: { threshold: 5 },
    pair: ["a", { threshold: 5 }],
    vehicle: { kind: "car", value: { count: 4, spare: 1 } },
    toString: "text",
  });
});

test.each<[boolean, object]>([
  [true, { long: Number.MAX_SAFE_INTEGER }],
  [false, { long: Number.MAX_SAFE_INTEGER + 1 }],
  [true, { long: 2n ** 63n - 1n }],
  [false, { long: 2n ** 63n }],
  [true, { ticket: 2n ** 64n - 1n }],
  [false, { ticket: 0 }],
  [false, { long: 0.5 }],
  [false, { long: "1" }],
  [true, { constructor: "a" }],
  [false, { constructor: 1 }],
  [false, { toString: 1 }],
  [false, { pair: ["a"] }],
  [false, { pair: ["a", {}, 1] }],
  [false, { name: "a-b" }],
  [false, { nullable: 1 }],
  [false, { vehicle: { kind: "boat", value: {} } }],
  [false, { vehicle: { kind: "plane", value: { count: 4 } } }],
])("is valid: %s for %o", (valid, fields) => {
  expect(look({ ...LOOK, ...fields })).toBe(valid);
});

/** Answers the frames of a connection with the generated tables, as a server does. */
async function answer(frame: string): Promise<string> {
  const { MESSAGES } = await folder.load<{ MESSAGES: Record<string, Message> }>("typescript/zoo/messages.ts");
  const { methodNamed } = await folder.load<{ methodNamed: (name: string) => Method }>("typescript/zoo/methods.ts");
  const { resultFrame } = await folder.load<typeof import("../runtime/rpc.ts")>("typescript/runtime/rpc.ts");
  const request = parseJson(frame) as { type: string; id: number; method: string; params: { item: object } };
  if (request.method === undefined) {
    const { validate, handle, serializeReply } = MESSAGES[request.type] as Message;
    if (!validate(request)) return JSON.stringify(validate.errors);
    const keeper = { look: async ({ long }: { long: bigint }) => ({ ...HELD, long }) };
    return serializeReply((await handle({ keeper }, request, null)) as never);
  }
  const { validate, handle, serialize } = methodNamed(request.method);
  if (!validate(request.params)) return JSON.stringify(validate.errors);
  const item = {
    put: async (params: { item: { key: string; value: unknown } }) => ({ ...params.item, value: JSON.stringify(params.item.value) }),
  };
  return resultFrame(request.id, serialize((await handle({ item }, request.params, null)) as never));
}

test("a server with the generated tables answers messages and calls over a WebSocket", async () => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  server.on("connection", (socket) => socket.on("message", async (data) => socket.send(await answer(String(data)))));
  await once(server, "listening");
  const client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  await once(client, "open");
  const ask = async (frame: string): Promise<string> => {
    client.send(frame);
    return ((await once(client, "message")) as [MessageEvent<string>])[0].data;
  };
  try {
    const exact = JSON.stringify({ ...LOOK, long: 0 }).replace('"long":0', '"long":9007199254740993');
    expect(await ask(exact)).toContain('"long":9007199254740993');
    const call = { jsonrpc: "2.0", id: 7, method: "item/put", params: { item: { key: "k", value: { any: [1] }, hash: "SECRET" } } };
    expect(await ask(JSON.stringify(call))).toBe('{"jsonrpc":"2.0","id":7,"result":{"key":"k","value":{"any":[1]}}}');
    expect(await ask(JSON.stringify({ ...LOOK, pair: [] }))).toContain("/pair");
  } finally {
    client.close();
    server.close();
  }
});
