import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Operations } from "../../generated/concordance/operations.ts";
import { ConcordanceError, notLeader, shuttingDown } from "../errors.ts";
import { createLogger } from "../observability/logger.ts";
import type { HttpCall } from "./http-request.ts";
import { createRequestListener } from "./http-server.ts";
import { Keys } from "./keys.ts";
import type { HttpServerOptions } from "./request-steps.ts";
import { SERVER_OPTIONS } from "./server-options.ts";
import { SimpleConnections } from "./simple-connections.ts";

const entry = { namespace: "n", key: "ü", value: '"ö"', version: 1, revision: 1, updatedBy: "a", updatedAt: 0, expiresAt: null };
const ERRORS: Readonly<Record<string, Error>> = {
  elsewhere: notLeader("10.0.0.1:4100"),
  stopping: shuttingDown(),
  missing: new ConcordanceError("NOT_FOUND", "The entry does not exist."),
  broken: new Error("secret"),
};

/** Calls that wait for the test, by key. */
const waiting = new Map<string, { readonly answer: () => void; readonly closed: AbortSignal }>();
let onWaiting = () => {};

const kv = {
  get: async ({ key, ifNoneMatch }: { key: string; ifNoneMatch?: string }, { closed }: HttpCall) => {
    const error = ERRORS[key];
    if (error !== undefined) throw error;
    if (key.startsWith("wait")) {
      await new Promise<void>((answer) => {
        waiting.set(key, { answer, closed });
        onWaiting();
      });
    }
    return ifNoneMatch === undefined
      ? { status: 200, headers: { etag: '"1"' }, body: { ...entry, key } }
      : { status: 304, headers: { etag: '"1"' } };
  },
  set: async () => ({ status: 200, headers: { etag: '"1"' }, body: entry }),
  delete: async () => ({ status: 200, body: { deleted: true, version: 2, revision: 2 } }),
};
const answered: string[] = [];
const options: HttpServerOptions = {
  keys: new Keys({ apiKey: "dev", agentKey: "agent", peerKey: "peer" }),
  operations: {
    kv,
    operations: { metrics: async () => ({ status: 200, contentType: "text/plain", body: ["a"] }) },
  } as unknown as Operations<HttpCall>,
  unavailableError: () => null,
  logger: createLogger("silent", null),
  onAnswered: (operation, status) => answered.push(`${operation} ${status}`),
};
/** Accepts simple requests. The other server leaves all of them to Node. */
const direct = createServer(SERVER_OPTIONS);
const servers = [createServer(SERVER_OPTIONS), direct];
/** Number of requests that were left to Node's HTTP server. */
let left = 0;
let connections: SimpleConnections;

beforeAll(async () => {
  direct.on("request", () => {
    left += 1;
  });
  for (const server of servers) server.on("request", createRequestListener(options));
  connections = new SimpleConnections(direct);
  connections.serve(options);
  for (const server of servers) await once(server.listen(0, "127.0.0.1"), "listening");
});

afterAll(() => {
  connections.closeAll();
  for (const server of servers) server.close();
});

async function open(server: Server): Promise<Socket> {
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1").setEncoding("utf8");
  await once(socket, "connect");
  return socket;
}

const LINES = "host: a\r\nauthorization: Bearer dev\r\n";
const get = (key: string, lines = LINES) => `GET /api/v1/kv/n/${key} HTTP/1.1\r\n${lines}\r\n`;
const put = (body: string, type = "application/json") =>
  `PUT /api/v1/kv/n/k HTTP/1.1\r\n${LINES}content-type: ${type}\r\ncontent-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;

/** Sends text and returns what the server responds until the text matches. The current time is left out. */
async function exchange(socket: Socket, text: string, until = /\r\n\r\n(.*\}|a|)$/s): Promise<string> {
  let received = "";
  socket.write(text);
  while (!until.test(received)) received += String((await once(socket, "data"))[0]);
  return received.replace(/^date: .*\r\n/gim, "");
}

test.each([
  ["a read", get("ü".replace("ü", "%C3%BC"))],
  ["a read that finds nothing new", get("k", `${LINES}if-none-match: "1"\r\n`)],
  ["a write", put('{"value":"ö"}')],
  ["a DELETE", get("k").replace("GET", "DELETE")],
  ["a redirect", get("elsewhere?forward=false")],
  ["an error that passes", get("stopping")],
  ["an unexpected error", get("broken")],
  ["a wrong key", get("k", "host: a\r\nauthorization: Bearer other\r\n")],
  ["a key that may only read", put('{"value":1}').replace("dev", "agent")],
  ["invalid JSON", put("{")],
  ["an invalid value", put('{"value":1,"cas":-1}')],
  ["a body of another type", put('{"value":1}', "text/plain")],
])("%s gets the same response as from Node's HTTP server", async (_what, request) => {
  const [before, sockets] = [left, await Promise.all(servers.map(open))];
  const responses = await Promise.all(sockets.map((socket) => exchange(socket, request)));
  expect(responses[1]).toBe(responses[0]);
  expect(left).toBe(before);
  expect(answered.at(-1)).toBe(answered.at(-2));
  for (const socket of sockets) socket.destroy();
});

test("a connection continues in Node's HTTP server after a request of another form", async () => {
  const [before, socket] = [left, await open(direct)];
  expect(await exchange(socket, get("k"))).toContain('"key":"k"');
  expect(await exchange(socket, get("missing", `${LINES}expect: 100-continue\r\n`), /\}$/)).toContain("NOT_FOUND");
  expect(await exchange(socket, get("other"))).toContain('"key":"other"');
  expect(left).toBe(before + 2);
  expect(await exchange(socket, "GET /metrics HTTP/1.1\r\nhost: a\r\n\r\n")).toContain("UNAUTHORIZED");
  socket.destroy();
});

test("requests that arrive before a response are answered after it", async () => {
  const socket = await open(direct);
  const begun = new Promise<void>((resolve) => {
    onWaiting = resolve;
  });
  socket.write(get("wait"));
  await begun;
  const [next] = get("k").split("HTTP");
  const received = exchange(socket, next ?? "", /"key":"last".*\}$/s);
  await exchange(await open(direct), get("k"));
  socket.write(get("k").slice(next?.length) + get("last"));
  await exchange(await open(direct), get("k"));
  waiting.get("wait")?.answer();
  expect((await received).match(/"key":"\w+"/g)).toEqual(['"key":"wait"', '"key":"k"', '"key":"last"']);
  socket.destroy();
});

test("a call ends when its client disconnects", async () => {
  const socket = await open(direct);
  const begun = new Promise<void>((resolve) => {
    onWaiting = resolve;
  });
  socket.write(get("wait-long"));
  await begun;
  const { closed, answer } = waiting.get("wait-long") ?? {};
  expect(closed?.aborted).toBe(false);
  socket.end();
  await once(closed as AbortSignal, "abort");
  answer?.();
});

test("idle connections are closed at shutdown, and others after their response", async () => {
  const [idle, busy] = [await open(direct), await open(direct)];
  const begun = new Promise<void>((resolve) => {
    onWaiting = resolve;
  });
  const response = exchange(busy, get("wait-end"));
  await begun;
  connections.closeIdle();
  await once(idle, "close");
  waiting.get("wait-end")?.answer();
  expect(await response).toContain("wait-end");
  await once(busy, "close");
});
