import { once } from "node:events";
import { Agent, createServer, type IncomingMessage, type OutgoingHttpHeaders, request } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { LIMITS } from "../../generated/concordance/limits.ts";
import type { Operations } from "../../generated/concordance/operations.ts";
import { notLeader } from "../errors.ts";
import { createLogger } from "../observability/logger.ts";
import { rejectInvalidHttp } from "./http-errors.ts";
import type { HttpCall } from "./http-request.ts";
import { createRequestListener } from "./http-server.ts";
import { Keys } from "./keys.ts";
import { SERVER_OPTIONS } from "./server-options.ts";

const ENTRY = "/api/v1/kv/n/k";
const CHANGES = "/api/v1/changes?namespace=n&since=0&waitMs=30000";
const AUTHORIZATION = "authorization: Bearer dev\r\n";

const server = createServer(SERVER_OPTIONS);
const agent = new Agent({ keepAlive: true, maxSockets: 1 });
const entry = { namespace: "n", key: "k", value: "1", version: 1, revision: 1, updatedBy: "a", updatedAt: 0, expiresAt: null };
/** Keys that were set, in order. */
const written: string[] = [];
/** Responses to `GET /changes` wait until the client has disconnected. */
let waits: PromiseWithResolvers<AbortSignal>[] = [];

beforeAll(async () => {
  const kv = {
    get: async ({ key }: { key: string }) => {
      if (key === "elsewhere") throw notLeader("10.0.0.1:4100");
      if (key === "broken") throw new Error("secret");
      return { status: 200, body: { ...entry, key } };
    },
    set: async ({ key }: { key: string }) => {
      written.push(key);
      // Later requests of a pipeline are ready earlier.
      await new Promise((resolve) => setTimeout(resolve, key === "slow" ? 30 : 0));
      return { status: 200, body: { ...entry, key } };
    },
    delete: async () => ({ status: 200, body: { deleted: true, version: 2, revision: 2 } }),
  };
  const changes = {
    list: async (_input: unknown, { closed }: HttpCall) => {
      waits.shift()?.resolve(closed);
      await new Promise((resolve) => closed.addEventListener("abort", resolve));
      return { status: 200, body: { changes: [], revision: 0 } };
    },
  };
  const operations = { metrics: async () => ({ status: 200, contentType: "text/plain", body: ["a", "b"] }) };
  const options = {
    keys: new Keys({ apiKey: "dev", agentKey: null, peerKey: "peer" }),
    operations: { kv, changes, operations } as unknown as Operations<HttpCall>,
    unavailableError: () => null,
    logger: createLogger("silent", null),
    onAnswered: () => undefined,
  };
  server.on("request", createRequestListener(options));
  server.on("clientError", rejectInvalidHttp);
  server.on("upgrade", (_request, socket) =>
    socket.end("HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: websocket\r\n\r\n"),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
});

afterAll(() => {
  agent.destroy();
  server.close();
});

const port = () => (server.address() as AddressInfo).port;

async function send(method: string, path: string, given: OutgoingHttpHeaders, body?: string) {
  const headers = { authorization: "Bearer dev", ...(body === undefined ? {} : { "content-length": body.length }), ...given };
  const sent = request({ port: port(), host: "127.0.0.1", agent, method, path, headers }).end(body);
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const answer = await text(response);
  const { allow, connection, location, "content-length": length } = response.headers;
  return { status: response.statusCode, allow, connection, location, length, body: answer === "" ? null : JSON.parse(answer) };
}

/** A connection that sends bytes as they are. */
async function open(): Promise<Socket> {
  const socket = connect(port(), "127.0.0.1");
  await once(socket, "connect");
  return socket;
}

/** Returns what the server sends until the text matches. */
async function receive(socket: Socket, until: RegExp): Promise<string> {
  let received = "";
  for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
    received += String(chunk);
    if (until.test(received)) return received;
  }
  throw new Error(`The connection ended after: ${received}`);
}

function put(key: string, body = '{"value":1}', length = body.length): string {
  const headers = `host: a\r\n${AUTHORIZATION}content-type: application/json\r\ncontent-length: ${length}\r\n`;
  return `PUT /api/v1/kv/n/${key} HTTP/1.1\r\n${headers}\r\n${body}`;
}

test.each([
  ["JSON", { "content-type": "application/json" }],
  ["JSON and its length", { "content-type": "application/json", "content-length": 0 }],
  ["JSON in chunks", { "content-type": "application/json", "transfer-encoding": "chunked" }],
  ["a form", { "content-type": "application/x-www-form-urlencoded" }],
  ["an invalid type", { "content-type": "json" }],
])("a DELETE without a body that announces %s is executed", async (_name, headers) => {
  expect(await send("DELETE", ENTRY, headers)).toMatchObject({ status: 200, connection: "keep-alive", body: { deleted: true } });
});

test("a body that is not JSON is rejected, and so is an empty one where JSON is required", async () => {
  const headers = { "content-type": "application/json" };
  const invalid = { status: 400, connection: "keep-alive", body: { error: { code: "INVALID_JSON" } } };
  expect(await send("DELETE", ENTRY, headers, "{")).toMatchObject(invalid);
  expect(await send("PUT", ENTRY, headers)).toMatchObject(invalid);
});

test.each(["text/plain", "application/jsonp", "json", ""])("a body of type %j is rejected", async (type) => {
  const headers = type === "" ? {} : { "content-type": type };
  expect(await send("PUT", ENTRY, headers, '{"value":1}')).toMatchObject({
    status: 400,
    body: { error: { code: "INVALID_REQUEST", details: [{ path: "/headers/content-type" }] } },
  });
});

test("the type of a body may have parameters and capital letters", async () => {
  expect(await send("PUT", ENTRY, { "content-type": "Application/JSON ; charset=utf-8" }, '{"value":1}')).toMatchObject({ status: 200 });
});

test.each(["h2c", "websocket", "TLS/1.0, HTTP/2.0"])("a request that offers %s is answered normally", async (upgrade) => {
  const headers = { connection: "Upgrade, HTTP2-Settings", upgrade };
  expect(await send("GET", ENTRY, headers)).toMatchObject({ status: 200, body: { value: 1 } });
  const json = { ...headers, "content-type": "application/json" };
  expect(await send("PUT", ENTRY, json, '{"value":1}')).toMatchObject({ status: 200, body: { version: 1 } });
  expect(await send("GET", "/elsewhere", headers)).toMatchObject({ status: 404, body: { error: { code: "NOT_FOUND" } } });
});

test.each(["/stream", "/raft?x"])("a WebSocket at %s is an upgrade, and another protocol is not", async (path) => {
  const sent = request({ port: port(), host: "127.0.0.1", path, agent: false, headers: { connection: "upgrade", upgrade: "WebSocket" } });
  const [response] = (await once(sent.end(), "upgrade")) as [IncomingMessage];
  expect(response.statusCode).toBe(101);
  expect(await send("GET", path, { connection: "upgrade", upgrade: "h2c" })).toMatchObject({ status: 404 });
});

test("an idle connection stays open for longer than those of usual load balancers", async () => {
  const socket = await open();
  socket.write(put("k"));
  expect(await receive(socket, /"key"/)).toMatch(/^keep-alive: timeout=72\r$/im);
  socket.destroy();
});

test("HEAD has the headers of GET without the body", async () => {
  const { length } = await send("GET", ENTRY, {});
  expect(await send("HEAD", ENTRY, {})).toMatchObject({ status: 200, length, body: null });
  expect(await send("HEAD", "/metrics", {})).toMatchObject({ status: 200, body: null });
  expect(await send("HEAD", "/api/v1/batch", {})).toMatchObject({ status: 405, body: null });
});

test("a path may be absolute or have escaped letters, and a redirect keeps its path and query", async () => {
  expect(await send("GET", `http://proxied.example${ENTRY}?forward=true`, {})).toMatchObject({ status: 200, body: { key: "k" } });
  expect(await send("GET", "/api/v1/%6bv/n/a%2Fb", {})).toMatchObject({ status: 200, body: { key: "a/b" } });
  const path = "/api/v1/kv/n/elsewhere?forward=false";
  const redirect = { status: 307, location: `http://10.0.0.1:4100${path}` };
  expect(await send("GET", path, {})).toMatchObject(redirect);
  expect(await send("GET", `http://proxied.example${path}`, {})).toMatchObject(redirect);
});

test("a method that a path does not support is answered with those that it does", async () => {
  expect(await send("POST", ENTRY, {})).toMatchObject({ status: 405, allow: "GET, HEAD, PUT, DELETE" });
  expect(await send("GET", "/api/v1/batch", {})).toMatchObject({ status: 405, allow: "POST" });
});

test("a query must be UTF-8, and a percent sign may stand for itself", async () => {
  const invalid = { status: 400, body: { error: { code: "INVALID_REQUEST", details: [{ path: "/query" }] } } };
  for (const actor of ["%FC", "a%C3", "%E4%25"]) expect(await send("DELETE", `${ENTRY}?actor=${actor}`, {})).toMatchObject(invalid);
  for (const actor of ["%C3%BC", "100%", "%zz", "a+b"]) {
    expect(await send("DELETE", `${ENTRY}?actor=${actor}`, {})).toMatchObject({ status: 200 });
  }
});

test("an unexpected error is reported without its message", async () => {
  const { status, body } = await send("GET", "/api/v1/kv/n/broken", {});
  expect({ status, body }).toEqual({ status: 500, body: { error: { code: "INTERNAL", message: expect.not.stringContaining("secret") } } });
});

test("requests of a pipeline are answered in order", async () => {
  const socket = await open();
  socket.write(put("slow") + put("fast") + put("last", "{"));
  const received = await receive(socket, /INVALID_JSON/);
  expect(received.match(/"key":"\w+"|INVALID_JSON/g)).toEqual(['"key":"slow"', '"key":"fast"', "INVALID_JSON"]);
  socket.destroy();
});

test("a body may arrive in parts, and a request without its end has no effect", async () => {
  const socket = await open();
  socket.write(put("parts", '{"va', 11));
  await new Promise((resolve) => setTimeout(resolve, 10));
  expect(written).not.toContain("parts");
  socket.write('lue":1}');
  expect(await receive(socket, /"key":"\w+"/)).toContain('"key":"parts"');
  socket.write(put("aborted", '{"value":1', 11));
  socket.end();
  await once(socket.resume(), "close");
  expect(await send("GET", ENTRY, {})).toMatchObject({ status: 200 });
  expect(written).not.toContain("aborted");
});

test("a body that is too large is rejected after it was received", async () => {
  const sent = send("PUT", ENTRY, { "content-type": "application/json" }, " ".repeat(LIMITS.frameBytes + 1));
  expect(await sent).toMatchObject({ status: 413, body: { error: { code: "TOO_LARGE" } } });
});

test("a wait for changes ends when the client disconnects, also behind another request", async () => {
  waits = [Promise.withResolvers(), Promise.withResolvers()];
  const signals = waits.map(({ promise }) => promise);
  const socket = await open();
  const get = `GET ${CHANGES} HTTP/1.1\r\nhost: a\r\n${AUTHORIZATION}\r\n`;
  socket.write(get + get);
  const aborted = (await Promise.all(signals)).map((signal) => signal.aborted || once(signal, "abort"));
  expect(aborted).not.toContain(true);
  socket.destroy();
  await Promise.all(aborted);
});

test("the connection of an invalid request is closed although the client keeps its side open", async () => {
  const accepted = once(server, "connection") as Promise<[Socket]>;
  const client = connect({ port: port(), host: "127.0.0.1", allowHalfOpen: true });
  const [socket] = await accepted;
  const closed = once(socket, "close");
  client.write("rubbish\r\n\r\n");
  expect(await text(client)).toMatch(/^HTTP\/1\.1 400 /);
  await closed;
  client.destroy();
});

test("what is not HTTP gets an error of the API", async () => {
  const socket = await open();
  socket.write("rubbish\r\n\r\n");
  const received = await text(socket);
  expect(received).toMatch(/^HTTP\/1\.1 400 /);
  expect(JSON.parse(received.slice(received.indexOf("{")))).toMatchObject({ error: { code: "INVALID_REQUEST" } });
  const headers = await open();
  headers.write(`GET / HTTP/1.1\r\na: ${"x".repeat(20_000)}\r\n\r\n`);
  expect(await text(headers)).toMatch(/^HTTP\/1\.1 431 /);
});
