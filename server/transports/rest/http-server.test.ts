import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

const ALLOWED = "https://app.example";
const withOrigins = () => useGateway({ withTokens: true, config: { allowedOrigins: [ALLOWED] } });

/** Sends bytes as they are, and returns all that comes back. */
function exchange(url: string, bytes: string): Promise<string> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  onTestFinished(() => void socket.destroy());
  return new Promise((resolve, reject) => {
    let received = "";
    socket.on("data", (chunk) => (received += String(chunk)));
    socket.on("end", () => resolve(received));
    socket.on("error", reject);
    socket.write(bytes);
  });
}

const preflight = (url: string, origin: string) =>
  fetch(`${url}/api/v1/sessions`, {
    method: "OPTIONS",
    headers: {
      origin,
      "access-control-request-method": "POST",
      "access-control-request-headers": "authorization,content-type,idempotency-key",
    },
  });

test("in dev mode a page on localhost may call, and read the headers that matter", async () => {
  const gateway = await useGateway();
  const response = await gateway.request("GET", "/api/v1/sessions", { headers: { origin: "http://localhost:5173" } });
  expect(response.headers.get("access-control-allow-origin")).toBe("http://localhost:5173");
  const exposed = response.headers.get("access-control-expose-headers") ?? "";
  for (const header of ["ETag", "Location", "Retry-After", "X-Request-Id", "Idempotency-Replayed"]) expect(exposed).toContain(header);
});

test.each([
  ["allowed", ALLOWED, ALLOWED],
  ["not allowed", "https://evil.example", null],
  ["an allowed one with another port", `${ALLOWED}:444`, null],
  ["an allowed one without TLS", ALLOWED.replace("https", "http"), null],
  ["one that begins like an allowed one", `${ALLOWED}.evil.example`, null],
  ["null", "null", null],
])("otherwise a page may call whose origin is allowed; one that is %s is told: %s %s", async (_name, origin, expected) => {
  const gateway = await withOrigins();
  const response = await gateway.request("GET", "/api/v1/sessions", { token: "acme~ada", headers: { origin } });
  expect(response.headers.get("access-control-allow-origin")).toBe(expected);
  expect(response.headers.get("vary")).toContain("Origin");
  expect((await preflight(gateway.url, origin)).headers.get("access-control-allow-origin")).toBe(expected);
});

test("a page may ask before it calls, without a token, for every method and header that it needs", async () => {
  const gateway = await withOrigins();
  const response = await preflight(gateway.url, ALLOWED);
  expect(response.status).toBe(204);
  const methods = response.headers.get("access-control-allow-methods") ?? "";
  for (const method of new Set(GATEWAY.operations.map((operation) => operation.method))) expect(methods).toContain(method);
  const headers = response.headers.get("access-control-allow-headers") ?? "";
  for (const header of ["authorization", "content-type", "idempotency-key"]) expect(headers).toContain(header);
});

test("an error can be read by the page that caused it", async () => {
  const gateway = await withOrigins();
  for (const [path, token] of [
    [`/api/v1/sessions/${randomUUID()}`, { token: "acme~ada" }],
    ["/api/v1/sessions", {}],
  ] as const) {
    const response = await gateway.request("GET", path, { ...token, headers: { origin: ALLOWED } });
    expect(response.status).toBeGreaterThanOrEqual(400);
    expect(response.headers.get("access-control-allow-origin")).toBe(ALLOWED);
  }
});

test("answers of the API tell browsers to be careful with them, errors too", async () => {
  const gateway = await useGateway();
  for (const path of ["/api/v1/sessions", `/api/v1/sessions/${randomUUID()}`, "/api/v1/agents"]) {
    const { headers } = await gateway.request("GET", path);
    expect(headers.get("x-content-type-options"), path).toBe("nosniff");
    expect(headers.get("content-security-policy")).toContain("default-src 'none'");
    expect(headers.get("x-frame-options")).toBe("SAMEORIGIN");
    expect(headers.get("strict-transport-security")).toMatch(/^max-age=\d+$/);
    expect(headers.get("x-powered-by")).toBeNull();
    expect(headers.get("server")).toBeNull();
  }
});

test("an unknown path is 404 and an unsupported method 405, as a problem, also without a token", async () => {
  const gateway = await useGateway({ withTokens: true });
  const addresses: [method: string, path: string, allowed?: string][] = [
    ["POST", "/", "GET, HEAD"],
    ["QUERY", "/nothing"],
    ["GET", "/nothing"],
    ["GET", "/api"],
    ["GET", "/api/v1"],
    ["GET", "/api/v2/sessions"],
    ["GET", "/API/V1/SESSIONS"],
    ["GET", "//api/v1/sessions"],
    ["GET", "/api/v1/sessions/../agents/x"],
    ["GET", "/ws"],
    ["GET", "/metrics/"],
    ["PUT", "/api/v1/sessions", "GET, HEAD, POST"],
    ["DELETE", "/api/v1/sessions", "GET, HEAD, POST"],
    ["PATCH", "/api/v1/agents", "GET, HEAD"],
    ["POST", "/health", "GET, HEAD"],
    ["PROPFIND", "/api/v1/sessions", "GET, HEAD, POST"],
    ["QUERY", "/api/v1/sessions?limit=1", "GET, HEAD, POST"],
    ["TRACE", "/health", "GET, HEAD"],
    ["POST", "/ws", "GET"],
    ["GET", "/api/v1/automations/preview", "POST"],
    ["PUT", "/api/v1/automations/preview", "POST"],
    ["DELETE", "/api/v1/files/usage?purge=true", "GET, HEAD"],
    // A credential can have this name.
    ["PATCH", "/api/v1/credentials/rotate", "DELETE, GET, HEAD, POST, PUT"],
  ];
  for (const [method, path, allowed] of addresses) {
    const [status, code] = allowed === undefined ? [404, "NOT_FOUND"] : [405, "METHOD_NOT_ALLOWED"];
    const answer = await exchange(
      gateway.url,
      `${method} ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX-Request-Id: mine\r\n\r\n`,
    );
    expect(answer, `${method} ${path}`).toContain(`HTTP/1.1 ${status} `);
    expect(/\r\nallow: (.*)/i.exec(answer)?.[1]).toBe(allowed);
    expect(answer).toMatch(/content-type: application\/problem\+json/i);
    expect(JSON.parse(answer.slice(answer.indexOf("\r\n\r\n")).replace(/^\s*[0-9a-f]*\r\n(?={)|\r\n0\r\n\r\n$/g, ""))).toMatchObject({
      code,
      status,
      instance: "mine",
    });
  }
});

test.each([
  ["a path that is no text", "GET /api/v1/sessions/%ff%fe HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"],
  ["a path with half an escape", "GET /api/v1/sessions/%e HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"],
  ["a method that nobody knows", "BREW /health HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"],
  ["no HTTP at all", "hello\r\n\r\n"],
  ["headers beyond what fits", `GET /health HTTP/1.1\r\nHost: localhost\r\nX: ${"a".repeat(20_000)}\r\n\r\n`],
  [
    "a body longer than it says",
    'POST /api/v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 1\r\nConnection: close\r\n\r\n{"a":1}',
  ],
  ["two lengths", "POST /api/v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n{}"],
  [
    "a length and chunks",
    "POST /api/v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
  ],
])("%s is rejected without a stack or a path of this machine, and the gateway serves on", async (_name, bytes) => {
  const gateway = await useGateway();
  const answer = await exchange(gateway.url, bytes);
  expect(answer).toMatch(/^HTTP\/1\.1 4\d\d /);
  expect(answer).not.toMatch(/ {4}at |node_modules|\.ts/);
  expect((await gateway.request("GET", "/health")).status).toBe(200);
});

test("HEAD answers like GET, without the body", async () => {
  const gateway = await useGateway();
  const sessionId = await (await gateway.connect()).createSession();
  for (const path of ["/health", "/api/v1/sessions", `/api/v1/sessions/${sessionId}`, `/api/v1/sessions/${sessionId}/export`]) {
    const [head, get] = [await gateway.request("HEAD", path), await gateway.request("GET", path)];
    expect(head.status, path).toBe(get.status);
    for (const header of ["content-type", "etag"]) expect(head.headers.get(header)).toBe(get.headers.get(header));
    expect(await head.text()).toBe("");
    await get.arrayBuffer();
  }
  expect((await gateway.request("HEAD", `/api/v1/sessions/${randomUUID()}`)).status).toBe(404);
});

test("a request that offers another protocol than WebSocket is answered as it is", async () => {
  const gateway = await useGateway();
  const offer = "Connection: Upgrade, HTTP2-Settings, close\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABkAAQAAP__\r\n";
  const body = '{"agentType":"echo"}';
  const post = `Content-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
  expect(await exchange(gateway.url, `POST /api/v1/sessions HTTP/1.1\r\nHost: localhost\r\n${offer}${post}`)).toMatch(/^HTTP\/1\.1 201 /);
});

test.each([
  ["a JSON content type", "Content-Type: application/json\r\n\r\n"],
  ["another content type and no length", "Content-Type: text/plain\r\nContent-Length: 0\r\n\r\n"],
  ["an empty JSON body in chunks", "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"],
])("endpoints without a body accept %s", async (_name, rest) => {
  const gateway = await useGateway();
  const created = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "echo" } });
  const { id } = (await created.json()) as { id: string };
  const head = "HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";
  expect(await exchange(gateway.url, `POST /api/v1/sessions/${id}/archive ${head}${rest}`)).toMatch(/^HTTP\/1\.1 200 /);
  expect(await exchange(gateway.url, `DELETE /api/v1/sessions/${id} ${head}${rest}`)).toMatch(/^HTTP\/1\.1 204 /);
});

test("a client that goes away in the middle of its request leaves nothing behind", async () => {
  const gateway = await useGateway();
  const { hostname, port } = new URL(gateway.url);
  const head = "POST /api/v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n";
  for (const bytes of [head.slice(0, 20), head, `${head}{"agentType":`]) {
    const socket = connect(Number(port), hostname);
    await new Promise<void>((resolve) => socket.write(bytes, () => resolve()));
    socket.resetAndDestroy();
  }
  expect(await (await gateway.request("GET", "/api/v1/sessions")).json()).toMatchObject({ items: [] });
});

test("the description of the API names the place where it was read as its server, and is the published one otherwise", async () => {
  const gateway = await useGateway();
  const served = (await (await gateway.request("GET", "/api/v1/openapi.json")).json()) as Record<string, unknown>;
  const published = JSON.parse(await readFile(new URL("../../../generated/openapi/gateway.json", import.meta.url), "utf8")) as object;
  expect(served).toEqual({ ...published, servers: [{ url: "/", description: expect.any(String) }] });
});

test.each([
  ["markdown", "text/markdown; charset=utf-8"],
  ["jsonl", "application/x-ndjson"],
])("an export as %s has the type %s, and its letters arrive", async (format, type) => {
  const gateway = await useGateway();
  const created = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "echo", name: "Füße 漢字" } });
  const { id } = (await created.json()) as { id: string };
  const client = await gateway.connect();
  await client.join(id);
  await client.request({ type: "run_turn", sessionId: id, text: "Füße 漢字" }, "ack");
  await client.next("turn_complete");
  const response = await gateway.request("GET", `/api/v1/sessions/${id}/export?format=${format}`);
  expect(response.headers.get("content-type")).toBe(type);
  expect(await response.text()).toContain("Füße 漢字");
});
