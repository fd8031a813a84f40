import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { type IncomingMessage, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { freePort } from "../../scripts/test/free-port.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, type RestRequest, rest } from "../testing/rest.ts";
import { Stream } from "../testing/stream.ts";

let folder: string;
let node: NodeProcess;
const AGENT = "only-reads";

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "concordance-"));
  node = await NodeProcess.start({ dataDir: join(folder, "n1"), args: ["--bootstrap", "--agent-key", AGENT, "--log-level", "silent"] });
});

afterAll(async () => {
  await node.kill();
  await rm(folder, { recursive: true, force: true });
});

/** Returns the complete visible state. */
async function state(): Promise<unknown> {
  const stream = await Stream.open(node.address);
  const status = await stream.result<{ revision: number; members: { nodeId: string; address: string; role: string }[] }>("cluster/status");
  stream.end();
  return { revision: status.revision, members: status.members.map(({ nodeId, address, role }) => ({ nodeId, address, role })) };
}

async function refused(method: string, path: string, options: RestRequest, status: number, code: string): Promise<void> {
  const before = await state();
  const answer = await rest(node.address, method, path, options);
  expect({ path, status: answer.status, body: answer.body }).toMatchObject({ path, status, body: { error: { code } } });
  expect(answer.text).not.toMatch(/node_modules|\.ts:|at \w+ \(/);
  expect(await state()).toEqual(before);
}

const put = (namespace: string, key: string, body: object): Promise<{ status: number }> =>
  rest(node.address, "PUT", kv(namespace, key), { body });

test("namespaces and keys may have 512 bytes of UTF-8 but not 513", async () => {
  const long = `t/${"x".repeat(LIMITS.namespaceBytes - 2)}`;
  expect((await put(long, "k", { value: 1 })).status).toBe(200);
  await refused("PUT", kv(`${long}x`, "k"), { body: { value: 1 } }, 400, "INVALID_REQUEST");
  const key = "é".repeat(LIMITS.keyBytes / 2);
  expect((await put("t/keys", key, { value: 1 })).status).toBe(200);
  await refused("PUT", kv("t/keys", `${key}x`), { body: { value: 1 } }, 400, "INVALID_REQUEST");
});

test("a request that offers another protocol than WebSocket is handled normally", async () => {
  const answer = request(`http://${node.address}/api/v1/health`, {
    headers: { connection: "Upgrade, HTTP2-Settings", upgrade: "h2c" },
  }).end();
  const [response] = (await once(answer, "response")) as [IncomingMessage];
  response.resume();
  expect(response.statusCode).toBe(200);
});

test.each([
  ["an empty segment", "t//x"],
  ["a slash at the end", "t/"],
  ["a slash at the beginning", "/t"],
  ["dots", "t/../x"],
  ["a dot", "./t"],
  ["a blank", "t/a b"],
  ["a non-ASCII letter", "t/ä"],
  ["half an escape", "t/%4"],
  ["an invalid escape", "t/%zz"],
  ["NUL", "t/\0"],
])("a namespace with %s is always rejected", async (_name, namespace) => {
  await refused("GET", kv(namespace), {}, 400, "INVALID_REQUEST");
  await refused("PUT", kv(namespace, "k"), { body: { value: 1 } }, 400, "INVALID_REQUEST");
  await refused("POST", "/api/v1/batch", { body: { operations: [{ op: "set", namespace, key: "k", value: 1 }] } }, 400, "INVALID_REQUEST");
  await refused("GET", `/api/v1/changes?since=0&namespace=${encodeURIComponent(namespace)}`, {}, 400, "INVALID_REQUEST");
});

test("namespaces and keys keep escape sequences unchanged", async () => {
  for (const namespace of ["t/%41%2F", "t/a%25b"]) {
    for (const key of ["%41", "%", "a/b", "a%2Fb", "ключ", "🎈", "a+b c&d=e?f#g;h"]) {
      const answer = await rest(node.address, "PUT", kv(namespace, key), { body: { value: key } });
      expect(answer.body).toMatchObject({ namespace, key, value: key });
      expect((await rest(node.address, "GET", kv(namespace, key))).body).toMatchObject({ namespace, key, value: key });
    }
  }
});

test.each([
  ["..", ".."],
  [".", "."],
  ["with NUL", "a\0b"],
  ["with a control character", "a\nb"],
])("the key %s is rejected", async (_name, key) => {
  await refused(
    "PUT",
    `/api/v1/kv/t/${key === "." || key === ".." ? key : encodeURIComponent(key)}`,
    { body: { value: 1 } },
    400,
    "INVALID_REQUEST",
  );
  const stream = await Stream.open(node.address);
  expect((await stream.call("kv/set", { namespace: "t", key, value: 1 })).error?.data.code).toBe("INVALID_REQUEST");
  stream.end();
});

test("an unpaired surrogate in a key, a namespace or an actor is rejected", async () => {
  const stream = await Stream.open(node.address);
  for (const params of [
    { namespace: "t", key: "\ud800", value: 1 },
    { namespace: "t/\udfff", key: "k", value: 1 },
    { namespace: "t", key: "k", value: 1, actor: "\ud800" },
  ]) {
    const answer = await stream.call("kv/set", params);
    expect(answer.error?.data.code).toBe("INVALID_REQUEST");
  }
  stream.end();
});

test.each(["%", "%4", "%zz", "%ff", "%c3%28", "%ed%a0%80"])("the path segment %s is not valid UTF-8", async (segment) => {
  await refused("GET", `/api/v1/kv/t/${segment}`, {}, 400, "INVALID_REQUEST");
  await refused("GET", `/api/v1/kv/${segment}`, {}, 400, "INVALID_REQUEST");
});

test("a value may have 1 MiB but not one byte more", async () => {
  const value = "x".repeat(LIMITS.valueBytes - 2);
  expect((await put("t", "large", { value })).status).toBe(200);
  await refused("PUT", kv("t", "large"), { body: { value: `${value}x` } }, 413, "TOO_LARGE");
  const stream = await Stream.open(node.address);
  expect((await stream.call("kv/set", { namespace: "t", key: "large", value })).error).toBeUndefined();
  expect((await stream.call("kv/set", { namespace: "t", key: "large", value: `${value}x` })).error?.data.code).toBe("TOO_LARGE");
  stream.end();
});

test("rejects bodies and frames above the maximum size", async () => {
  await refused("PUT", kv("t", "k"), { raw: Buffer.alloc(LIMITS.frameBytes + 1, 0x20) }, 413, "TOO_LARGE");
  const stream = await Stream.open(node.address);
  stream.socket.send("x".repeat(LIMITS.frameBytes + 1));
  expect((await stream.close()).code).toBe(1009);
});

test("a batch may have 256 operations but not 257 or none", async () => {
  const operations = (count: number) =>
    Array.from({ length: count }, (_, at) => ({ op: "set", namespace: "t/batch", key: String(at), value: at }));
  const max = await rest(node.address, "POST", "/api/v1/batch", { body: { operations: operations(LIMITS.batchOperations) } });
  expect(max.body).toMatchObject({ results: { length: LIMITS.batchOperations } });
  await refused("POST", "/api/v1/batch", { body: { operations: operations(LIMITS.batchOperations + 1) } }, 400, "INVALID_REQUEST");
  await refused("POST", "/api/v1/batch", { body: { operations: [] } }, 400, "INVALID_REQUEST");
});

test("rejects a batch of more than 4 MiB even if each value is small enough", async () => {
  const value = "x".repeat(LIMITS.valueBytes - 100);
  const operations = Array.from({ length: 5 }, (_, at) => ({ op: "set", namespace: "t/batch", key: String(at), value }));
  await refused("POST", "/api/v1/batch", { body: { operations: operations.slice(0, 5) } }, 413, "TOO_LARGE");
  expect((await rest(node.address, "POST", "/api/v1/batch", { body: { operations: operations.slice(0, 3) } })).status).toBe(200);
});

test.each([-1, 0.5, 2 ** 53, "1", null, true, "NaN"])("rejects cas %s", async (cas) => {
  await refused("PUT", kv("t", "cas"), { body: { value: 1, cas } }, 400, "INVALID_REQUEST");
  await refused(
    "POST",
    "/api/v1/batch",
    { body: { operations: [{ op: "delete", namespace: "t", key: "cas", cas }] } },
    400,
    "INVALID_REQUEST",
  );
});

test.each(["-1", "0.5", "9007199254740992", "1e3", "", "%20", "Infinity", "0x1"])("rejects cas=%s in a query", async (cas) => {
  await refused("DELETE", `${kv("t", "cas")}?cas=${cas}`, {}, 400, "INVALID_REQUEST");
});

test("the largest version is valid and matches nothing", async () => {
  await refused("PUT", kv("t", "cas"), { body: { value: 1, cas: Number.MAX_SAFE_INTEGER } }, 409, "CAS_CONFLICT");
});

test("a check requires a version, and an operation a known name", async () => {
  await refused("POST", "/api/v1/batch", { body: { operations: [{ op: "check", namespace: "t", key: "k" }] } }, 400, "INVALID_REQUEST");
  await refused(
    "POST",
    "/api/v1/batch",
    { body: { operations: [{ op: "put", namespace: "t", key: "k", value: 1 }] } },
    400,
    "INVALID_REQUEST",
  );
});

test("an expiry time must be valid and given in one way only", async () => {
  await refused("PUT", kv("t", "ttl"), { body: { value: 1, ttlMs: 5, expiresAt: Date.now() + 5 } }, 400, "INVALID_REQUEST");
  for (const ttlMs of [0, -1, 1.5, "5"]) await refused("PUT", kv("t", "ttl"), { body: { value: 1, ttlMs } }, 400, "INVALID_REQUEST");
  for (const expiresAt of [-1, 1.5, 2 ** 53])
    await refused("PUT", kv("t", "ttl"), { body: { value: 1, expiresAt } }, 400, "INVALID_REQUEST");
});

test("a write requires a value", async () => {
  await refused("PUT", kv("t", "k"), { body: {} }, 400, "INVALID_REQUEST");
  await refused("PUT", kv("t", "k"), { body: [] }, 400, "INVALID_REQUEST");
  expect((await put("t", "null", { value: null })).status).toBe(200);
});

test.each([
  ["no JSON", "{"],
  ["nothing", ""],
  ["two values", "1 2"],
  ["a byte order mark", "\ufeff{}"],
  ["invalid UTF-8", Buffer.from([0x22, 0xff, 0x22])],
  ["too deep nesting", `{"value":${"[".repeat(LIMITS.jsonNesting)}${"]".repeat(LIMITS.jsonNesting)}}`],
  ["a number too large for a double", '{"value":1e999}'],
])("rejects a body of %s", async (_name, raw) => {
  await refused("PUT", kv("t", "k"), { raw }, 400, "INVALID_JSON");
});

test("integers of a value keep their digits, and those of typed fields are validated as numbers", async () => {
  const value = '"value":[9007199254740993,{"id":-9223372036854775807}]';
  expect((await rest(node.address, "PUT", kv("long", "rest"), { raw: `{${value}}` })).text).toContain(value);
  const stream = await Stream.open(node.address);
  stream.socket.send(`{"jsonrpc":"2.0","id":1,"method":"kv/set","params":{"namespace":"long","key":"stream",${value}}}`);
  expect(String(await once(stream.socket, "message"))).toContain(value);
  stream.end();
  expect((await rest(node.address, "GET", kv("long", "stream"))).text).toContain(value);
  await refused("PUT", kv("long", "rest"), { raw: '{"value":1,"cas":9007199254740993}' }, 400, "INVALID_REQUEST");
});

test("the deepest allowed nesting, and brackets within strings, are stored unchanged", async () => {
  for (const value of [
    JSON.parse(`${"[".repeat(62)}1${"]".repeat(62)}`),
    `"${"[".repeat(1000)}`,
    { __proto__x: 1, "": [], "\u2028": "\ud800" },
  ]) {
    expect((await put("t", "deep", { value })).status).toBe(200);
    expect((await rest(node.address, "GET", kv("t", "deep"))).body).toMatchObject({ value });
  }
});

test.each([null, "", "wrong", "dev2", "de"])("the key %s only gives access to health and readiness", async (key) => {
  for (const [method, path] of [
    ["GET", kv("t")],
    ["PUT", kv("t", "k")],
    ["POST", "/api/v1/batch"],
    ["GET", "/api/v1/cluster/status"],
    ["GET", "/api/v1/snapshot"],
    ["GET", "/metrics"],
  ] as const) {
    const answer = await rest(node.address, method, path, { key, ...(method === "GET" ? {} : { body: { value: 1 } }) });
    expect(answer).toMatchObject({ status: 401, body: { error: { code: "UNAUTHORIZED" } } });
  }
  expect((await rest(node.address, "GET", "/api/v1/health", { key })).body).toEqual({ ok: true });
  expect((await rest(node.address, "GET", "/api/v1/ready", { key })).body).toEqual({ ok: true });
  await expect(Stream.open(node.address, key)).rejects.toThrow("401");
});

test("the agent key allows reads but no writes", async () => {
  expect((await rest(node.address, "GET", kv("t"), { key: AGENT })).status).toBe(200);
  for (const [method, path, body] of [
    ["PUT", kv("t", "k"), { value: 1 }],
    ["DELETE", kv("t", "k"), undefined],
    ["POST", "/api/v1/batch", { operations: [{ op: "check", namespace: "t", key: "k", cas: 0 }] }],
    ["POST", "/api/v1/cluster/join", { nodeId: "n9", address: "127.0.0.1:1" }],
    ["POST", "/api/v1/cluster/remove", { nodeId: "n1" }],
    ["POST", "/api/v1/cluster/transfer", {}],
    ["GET", "/api/v1/snapshot", undefined],
  ] as const) {
    await refused(method, path, { key: AGENT, body }, 403, "READ_ONLY");
  }
  const stream = await Stream.open(node.address, AGENT);
  for (const [method, params] of [
    ["kv/set", { namespace: "t", key: "k", value: 1 }],
    ["kv/delete", { namespace: "t", key: "k" }],
    ["kv/batch", { operations: [{ op: "check", namespace: "t", key: "k", cas: 0 }] }],
    ["cluster/join", { nodeId: "n9", address: "127.0.0.1:1" }],
    ["cluster/remove", { nodeId: "n1" }],
    ["cluster/transfer", {}],
  ] as const) {
    expect((await stream.call(method, params)).error).toMatchObject({ code: -32005, data: { code: "READ_ONLY" } });
  }
  expect((await stream.call("watch/subscribe", { namespace: "t" })).error).toBeUndefined();
  stream.end();
});

test.each([
  ["{", -32700, null],
  ["[]", -32600, null],
  ["1", -32600, null],
  ["null", -32600, null],
  ['[{"jsonrpc":"2.0","id":1,"method":"kv/get"}]', -32600, null],
  ['{"id":1,"method":"kv/get"}', -32600, 1],
  ['{"jsonrpc":"1.0","id":"a","method":"kv/get"}', -32600, "a"],
  ['{"jsonrpc":"2.0","id":1}', -32600, 1],
  ['{"jsonrpc":"2.0","id":1,"method":7}', -32600, 1],
  ['{"jsonrpc":"2.0","id":{},"method":"kv/get"}', -32600, null],
  ['{"jsonrpc":"2.0","id":1.5,"method":"kv/get"}', -32600, null],
  ['{"jsonrpc":"2.0","id":1,"method":"kv/get","params":[]}', -32600, 1],
  ['{"jsonrpc":"2.0","id":1,"method":"kv/put","params":{}}', -32601, 1],
  ['{"jsonrpc":"2.0","id":1,"method":"toString"}', -32601, 1],
  ['{"jsonrpc":"2.0","id":1,"method":"__proto__"}', -32601, 1],
  ['{"jsonrpc":"2.0","id":1,"method":"kv/get"}', -32602, 1],
  ['{"jsonrpc":"2.0","id":null,"method":"kv/get"}', -32602, null],
  ['{"jsonrpc":"2.0","id":1,"method":"kv/get","params":{"namespace":"t","key":"missing"}}', -32004, 1],
])("the frame %s fails with %i", async (frame, code, id) => {
  const stream = await Stream.open(node.address);
  expect(await stream.raw(frame)).toMatchObject({ jsonrpc: "2.0", id, error: { code } });
  // The connection stays open.
  expect((await stream.call("kv/list", { namespace: "t" })).error).toBeUndefined();
  stream.end();
});

test("invalid UTF-8 fails its call, and a binary frame closes the connection", async () => {
  const stream = await Stream.open(node.address);
  expect(await stream.raw(Buffer.from([0x7b, 0xff, 0x7d]))).toMatchObject({ id: null, error: { code: -32700 } });
  stream.socket.send(Buffer.from("{}"), { binary: true });
  expect((await stream.close()).code).toBe(4400);
});

test("a call without an ID is executed without a response", async () => {
  const stream = await Stream.open(node.address);
  await stream.call("watch/subscribe", { namespace: "t" });
  stream.socket.send(JSON.stringify({ jsonrpc: "2.0", method: "kv/rubbish" }));
  stream.socket.send(JSON.stringify({ jsonrpc: "2.0", method: "kv/set", params: { namespace: "t", key: "silent", value: 1 } }));
  await stream.find(() => stream.notifications.find(({ params }) => params["key"] === "silent"));
  await stream.call("kv/get", { namespace: "t", key: "silent" });
  expect(stream.answers).toHaveLength(2);
  stream.end();
});

test("rejects unknown paths and unsupported methods", async () => {
  await refused("GET", "/", {}, 404, "NOT_FOUND");
  await refused("GET", "/api/v2/kv/t", {}, 404, "NOT_FOUND");
  await refused("GET", "/api/v1/kv/t/a/b", {}, 404, "NOT_FOUND");
  await refused("POST", kv("t", "k"), { body: {} }, 405, "METHOD_NOT_FOUND");
  await refused("GET", "/api/v1/batch", {}, 405, "METHOD_NOT_FOUND");
  await refused("GET", kv("t", "missing"), {}, 404, "NOT_FOUND");
});

test.each(["limit=0", "limit=1001", "limit=x", "consistency=strong", "cursor=rubbish", "cursor=", "forward=maybe"])(
  "rejects a list with %s",
  async (query) => {
    await refused("GET", `${kv("t")}?${query}`, {}, 400, "INVALID_REQUEST");
  },
);

test.each(["since=0", "namespace=t", "namespace=t&since=-1", "namespace=t&since=0&waitMs=30001", "namespace=t&since=0&limit=0"])(
  "rejects changes with %s",
  async (query) => {
    await refused("GET", `/api/v1/changes?${query}`, {}, 400, "INVALID_REQUEST");
  },
);

test("an error about an invalid cursor names the query parameter", async () => {
  const { body } = await rest(node.address, "GET", `${kv("t")}?cursor=rubbish`);
  expect(body).toMatchObject({ error: { code: "INVALID_REQUEST", details: [{ path: "/query/cursor" }] } });
});

test("a revision in the future belongs to another store", async () => {
  await refused("GET", "/api/v1/changes?namespace=t&since=1000000000", {}, 410, "COMPACTED");
});

test("impossible membership changes fail with specific codes", async () => {
  await refused("POST", "/api/v1/cluster/remove", { body: { nodeId: "nobody" } }, 404, "UNKNOWN_MEMBER");
  await refused("POST", "/api/v1/cluster/remove", { body: { nodeId: (await onlyMember()).nodeId } }, 409, "LAST_VOTER");
  await refused("POST", "/api/v1/cluster/transfer", { body: { nodeId: "nobody" } }, 404, "UNKNOWN_MEMBER");
  await refused("POST", "/api/v1/cluster/transfer", { body: {} }, 409, "TRANSFER_FAILED");
  await refused("POST", "/api/v1/cluster/join", { body: { nodeId: "n 2", address: "x" } }, 400, "INVALID_REQUEST");
});

test.each(["127.0.0.1:0", "127.0.0.1:65536", "256.0.0.1:4100", "[:::]:4100", "::1:4100", "", " "])(
  "a node with the address %j cannot join",
  async (address) => {
    const body = { nodeId: "n2", address, learner: true };
    await refused("POST", "/api/v1/cluster/join", { body }, 400, "INVALID_REQUEST");
    const stream = await Stream.open(node.address);
    const { error } = await stream.call("cluster/join", body);
    expect(error?.data).toMatchObject({ code: "INVALID_REQUEST", details: [{ path: "/address" }] });
    stream.end();
  },
);

test("a new node cannot join with the address of a member", async () => {
  const change = (path: string, body: object) => rest(node.address, "POST", `/api/v1/cluster/${path}`, { body });
  const address = `127.0.0.1:${await freePort()}`;
  expect((await change("join", { nodeId: "n2", address, learner: true })).status).toBe(200);
  const { status, body } = await change("join", { nodeId: "n3", address, learner: true });
  expect({ status, body }).toMatchObject({
    status: 400,
    body: { error: { code: "INVALID_REQUEST", details: [{ path: "/body/address" }] } },
  });
  expect((await change("remove", { nodeId: "n2" })).status).toBe(200);
  expect((await change("join", { nodeId: "n3", address, learner: true })).status).toBe(200);
  expect((await change("remove", { nodeId: "n3" })).status).toBe(200);
});

async function onlyMember(): Promise<{ nodeId: string }> {
  const { body } = await rest(node.address, "GET", "/api/v1/cluster/status");
  return (body as { members: { nodeId: string }[] }).members[0] as { nodeId: string };
}
