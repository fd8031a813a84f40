import { once } from "node:events";
import { connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

const PAGE = "https://app.example";
const FOREIGN = "https://elsewhere.example";
const TOKEN = "Authorization: Bearer ada\r\n";
const JSON_TYPE = "Content-Type: application/json\r\n";
const NOWHERE = "/api/v1/sessions/10000000-0000-4000-8000-000000000000";
const PREFLIGHT = "Access-Control-Request-Method: POST\r\nAccess-Control-Request-Headers: authorization\r\n";

/** Requests for every kind of answer: the request line, headers, and the body. */
const REQUESTS: [number, string, string?, string?][] = [
  [200, "GET /"],
  [200, "GET /favicon.ico"],
  [200, "GET /health"],
  [200, "GET /ready"],
  [200, "GET /metrics"],
  [200, "GET /docs"],
  [200, "GET /docs/protocol.json"],
  [200, "GET /api/v1/openapi.json"],
  [200, "GET /api/v1/sessions", TOKEN],
  [201, "POST /api/v1/sessions", TOKEN + JSON_TYPE, '{"agentType":"echo"}'],
  [204, "OPTIONS /api/v1/sessions", PREFLIGHT],
  [204, "OPTIONS /acp", PREFLIGHT],
  [204, "OPTIONS /nothing", PREFLIGHT],
  [400, "POST /api/v1/sessions", TOKEN + JSON_TYPE, "{"],
  [400, "POST /api/v1/sessions", `${TOKEN}Content-Type: text/plain\r\n`, "x"],
  [400, "GET /ready", "X Y\r\n"],
  [401, "GET /api/v1/sessions"],
  [404, `GET ${NOWHERE}`, TOKEN],
  [400, "GET /api/v1/sessions/", TOKEN],
  [404, "GET /api/v1/sessions/%ff", TOKEN],
  [404, "GET /nothing"],
  [405, "PUT /health"],
  [405, "PUT /acp", TOKEN],
  [406, "GET /acp", TOKEN],
  [404, "POST /nothing", `${JSON_TYPE}Content-Length: ${LIMITS.unauthenticatedFrameBytes + 1}\r\n`],
  [413, "POST /api/v1/sessions", `${TOKEN}${JSON_TYPE}Content-Length: ${LIMITS.frameBytes + 1}\r\n`],
  [415, "POST /acp", `${TOKEN}Content-Type: text/plain\r\n`, "x"],
  [417, "POST /api/v1/sessions", `${TOKEN}Expect: wonders\r\n`, "x"],
  [429, "GET /api/v1/sessions", "Authorization: Bearer impatient\r\n"],
  [431, "GET /ready", `X: ${"x".repeat(20_000)}\r\n`],
  [500, "GET /api/v1/sessions", "Authorization: Bearer broken\r\n"],
];

async function start() {
  const claims = { tenantId: "acme", userId: "ada", email: "ada@example.com", expiresAt: null };
  return startTestGateway({
    withTokens: true,
    config: { allowedOrigins: [PAGE] },
    verifier: {
      async verify(token) {
        if (token === "broken") throw new Error("A fault.");
        if (token === "impatient") throw new GatewayError("AUTH_RATE_LIMITED", "Too many attempts.", { retryAfterMs: 1000 });
        return claims;
      },
    },
  });
}

/** Sends a request as it is, and returns the head of its answer. */
function headOf(url: string, bytes: string): Promise<string> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  onTestFinished(() => void socket.destroy());
  return new Promise((resolve, reject) => {
    let received = "";
    socket.on("data", (chunk) => {
      received += String(chunk);
      const end = received.indexOf("\r\n\r\n");
      if (end === -1) return;
      resolve(received.slice(0, end).toLowerCase());
      socket.destroy();
    });
    socket.on("error", reject);
    socket.on("end", () => reject(new Error(`There was no answer to ${bytes.slice(0, 80)}`)));
    socket.write(bytes);
  });
}

function requestFrom(origin: string, line: string, headers = "", body = ""): string {
  const length = /content-length/i.test(headers) || body === "" ? "" : `Content-Length: ${body.length}\r\n`;
  return `${line} HTTP/1.1\r\nHost: x\r\nOrigin: ${origin}\r\n${length}${headers}\r\n${body}`;
}

test("every answer can be read by a page that may call, and by no other", async () => {
  const { url } = await start();
  for (const [status, ...request] of REQUESTS) {
    const own = await headOf(url, requestFrom(PAGE, ...request));
    expect(own, request[0]).toMatch(new RegExp(`^http/1\\.1 ${status} `));
    expect(own, request[0]).toContain(`\r\naccess-control-allow-origin: ${PAGE}`);
    expect(own, request[0]).toMatch(/\r\naccess-control-expose-headers: .*etag.*location.*retry-after.*x-request-id/);
    expect(own, request[0]).toMatch(/\r\nvary: origin/);
    const foreign = await headOf(url, requestFrom(FOREIGN, ...request));
    expect(foreign, request[0]).not.toMatch(/\r\naccess-control-/);
    expect(foreign, request[0]).toMatch(/\r\nvary: origin/);
  }
});

test("headers that are too large by what comes in a later packet are answered to the page, too", async () => {
  const { url } = await start();
  const { hostname, port } = new URL(url);
  const begin = `GET /ready HTTP/1.1\r\nHost: x\r\nOrigin: ${PAGE}\r\n`;
  // The first request of a connection, and one after another that was answered.
  for (const earlier of ["", `${begin}\r\n`]) {
    const socket = connect({ port: Number(port), host: hostname, noDelay: true });
    onTestFinished(() => void socket.destroy());
    if (earlier !== "") {
      socket.write(earlier);
      await once(socket, "data");
    }
    socket.write(`${begin}Cookie: ${"c".repeat(9000)}`);
    // Once another connection was answered, what came before on this one is read.
    await fetch(`${url}/ready`);
    socket.write("c".repeat(9000));
    let received = "";
    for await (const chunk of socket) received += String(chunk);
    expect(received).toMatch(/^HTTP\/1\.1 431 /);
    expect(received).toContain(`\r\naccess-control-allow-origin: ${PAGE}\r\n`);
  }
});

test("an answer to nobody's page says that it depends on the page, so that no cache gives it to one", async () => {
  const { url } = await start();
  expect(await headOf(url, "GET /health HTTP/1.1\r\nHost: x\r\n\r\n")).toMatch(/\r\nvary: origin/);
  expect(await headOf(url, "GET /api/v1/openapi.json HTTP/1.1\r\nHost: x\r\n\r\n")).toMatch(/\r\nvary: origin/);
});
