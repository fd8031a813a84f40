import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, request as httpRequest } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { ENDPOINTS, type EndpointRequest, endpointNamed, exampleRequest } from "../../server/test/endpoints/endpoints.ts";
import type { RequestValues } from "../../server/test/endpoints/fixture.ts";
import { shareTenants } from "../../server/test/endpoints/share-tenants.ts";
import type { TestTenant } from "../../server/test/endpoints/test-tenant.ts";
import { GENERATED } from "./testing/commands.ts";
import { KEY, startNode, startPrism } from "./testing/processes.ts";
import { RestClient } from "./testing/rest-client.ts";

/** Requests for answers that the examples do not lead to. Their values replace those of a request that succeeds. */
const VARIANTS: [status: number, key: string, values: RequestValues][] = [
  [200, "Audit.list", { query: { diff: "true" } }],
  [200, "Sessions.export", { query: { format: "markdown" } }],
  [206, "Files.content", { headers: { range: "bytes=1-" } }],
  [400, "SessionFiles.content", { query: { path: "../nothing.txt" } }],
  [404, "Sessions.create", { body: { agentType: "nobody" } }],
  [409, "Notifications.test", { body: { channel: "email" } }],
];

const tenantFor = shareTenants();

/** Prism takes seconds to read the gateway's document, so the tests share it. It forwards requests to `target`. */
let gatewayPrism: string;
let target: string;

beforeAll(async () => {
  const upstream = createServer((request, response) => {
    const { url, method, headers } = request;
    request.pipe(
      httpRequest(target + url, { method, headers }, (answer) => answer.pipe(response.writeHead(answer.statusCode ?? 0, answer.headers))),
    );
  }).listen(0, "127.0.0.1");
  await once(upstream, "listening");
  let endPrism = async () => {};
  gatewayPrism = await startPrism("gateway.json", `http://127.0.0.1:${(upstream.address() as AddressInfo).port}`, (end) => {
    endPrism = end;
  });
  return async () => {
    upstream.close().closeAllConnections();
    await endPrism();
  };
});

/** Returns the endpoints of a document with their success statuses. */
function endpointsOf(document: string): string[] {
  const { paths } = JSON.parse(readFileSync(join(GENERATED, "openapi", document), "utf8")) as {
    paths: Record<string, Record<string, object>>;
  };
  return Object.entries(paths).flatMap(([path, methods]) => Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`));
}

/** Returns the endpoints that have not been called successfully. */
function unproven(document: string, { answered }: RestClient): string[] {
  return endpointsOf(document).filter((endpoint) => ![200, 201, 202, 204].some((status) => answered.has(`${endpoint} ${status}`)));
}

/** Sends the request of a tenant through Prism to the tenant's gateway. Returns the status. */
async function send(tenant: TestTenant, request: EndpointRequest): Promise<number> {
  target = tenant.gateway.url;
  const { status, headers } = await tenant.send(request, gatewayPrism);
  expect(headers.get("sl-violations"), request.endpoint.key).toBeNull();
  return status;
}

// Prism cannot read forms whose parts may be repeated.
test.for(ENDPOINTS.filter(({ takesFiles }) => !takesFiles))(
  "$key keeps the OpenAPI document, in success and in error",
  async (endpoint) => {
    const { key, parameters, responses } = endpoint;
    const tenant = await tenantFor(endpoint);
    const request = await tenant.prepare(endpoint);
    if (parameters.some(({ wireName }) => wireName === "if-match")) {
      expect(await send(tenant, { ...request, headers: { "if-match": '"999999"' } }), key).toBe(409);
    }
    if (endpoint.path.includes("{")) {
      expect([201, 403, 404], key).toContain(await send(tenant, { ...request, path: exampleRequest(endpoint).path }));
    }
    expect(await send(tenant, request), key).toBe(responses[0]?.status);
  },
);

test("the gateway keeps its OpenAPI document in answers that the examples do not lead to", async () => {
  const tenant = await tenantFor();
  for (const [status, key, values] of VARIANTS) {
    expect(await send(tenant, { ...(await tenant.prepare(endpointNamed(key))), ...values }), key).toBe(status);
  }

  // A turn of the demo agent has events of most types.
  const client = await tenant.gateway.connect(tenant.token);
  const path = { sessionId: await client.createSession("coding-agent") };
  const status = async (key: string, values: RequestValues = {}) =>
    send(tenant, await tenant.prepare(endpointNamed(key), { path, ...values }));
  expect(await status("Sessions.stop")).toBe(409);
  await client.join(path.sessionId);
  client.socket.on("message", (data) => {
    const { type, requestId, options } = JSON.parse(String(data));
    if (type === "permission_requested") client.send({ type: "answer_question", ...path, requestId, optionId: options[0].optionId });
    if (type === "question_requested") client.send({ type: "answer_question", ...path, requestId, dismissed: true });
  });
  expect(await client.runTurn(path.sessionId, "Write something")).toMatchObject({ type: "turn_complete" });
  for (const key of ["Sessions.events", "Sessions.messages", "Audit.list", "Journal.list", "Billing.usage"]) {
    expect(await status(key, { query: { limit: "200" } }), key).toBe(200);
  }
});

test("a node of Concordance keeps its OpenAPI document on every endpoint, in success and in error", async () => {
  const node = await startNode("n1", ["--bootstrap"]);
  await startNode("n2", ["--join", new URL(node).host]);
  const prism = await startPrism("concordance.json", node);
  const rest = new RestClient(prism, { authorization: `Bearer ${KEY}` });
  for (const path of ["/api/v1/health", "/api/v1/ready", "/metrics", "/api/v1/openapi.json", "/api/v1/openrpc.json"])
    await rest.expect(200, `GET ${path}`);
  const entry = "/api/v1/kv/{namespace}/{key}";
  const place = ["tenant:acme/settings", "theme"];
  await rest.expect(404, `GET ${entry}`, place);
  await rest.expect(200, `PUT ${entry}`, place, { body: { value: { dark: true }, ttlMs: 60_000 } });
  await rest.expect(409, `PUT ${entry}`, place, { body: { value: 1, cas: 0 } });
  await rest.expect(200, `GET ${entry}`, place, { query: { consistency: "linearizable" } });
  await rest.expect(200, "GET /api/v1/kv/{namespace}", place.slice(0, 1), { query: { limit: 1 } });
  await rest.expect(200, "GET /api/v1/namespaces");
  const [namespace, key] = place;
  await rest.expect(200, "POST /api/v1/batch", [], {
    body: {
      operations: [
        { op: "set", namespace, key: "size", value: 1 },
        { op: "delete", namespace, key },
      ],
    },
  });
  await rest.expect(409, "POST /api/v1/batch", [], { body: { operations: [{ op: "set", namespace, key: "size", value: 1, cas: 99 }] } });
  await rest.expect(200, `DELETE ${entry}`, place);
  await rest.expect(200, "GET /api/v1/changes", [], { query: { namespace: "tenant:acme", since: 0 } });
  const stranger = new RestClient(prism, { authorization: "Bearer wrong" });
  await stranger.expect(401, `GET ${entry}`, place);
  const backup = await rest.expect(200, "GET /api/v1/snapshot");
  expect(backup.bytes.subarray(0, 15).toString()).toBe("SQLite format 3");

  await rest.expect(200, "GET /api/v1/cluster/status");
  await rest.expect(200, "POST /api/v1/cluster/join", [], { body: { nodeId: "n3", address: "127.0.0.1:1", learner: true } });
  await rest.expect(200, "POST /api/v1/cluster/remove", [], { body: { nodeId: "n3" } });
  await rest.expect(404, "POST /api/v1/cluster/remove", [], { body: { nodeId: "n9" } });
  await expect
    .poll(async () => (await rest.call("POST /api/v1/cluster/transfer", [], { body: { nodeId: "n2" } })).status, {
      timeout: 60_000,
      interval: 500,
    })
    .toBe(200);
  expect(unproven("concordance.json", rest)).toEqual([]);
});

test("Prism rejects requests and responses that violate the document", async () => {
  target = (await tenantFor()).gateway.url;
  const rest = new RestClient(gatewayPrism, { authorization: "Bearer anyone" });
  await expect(rest.call("POST /api/v1/sessions", [], { body: { agentType: 1 } })).rejects.toThrow("violates the document");
  // Use a server that does not match the document.
  target = await startNode("n1", ["--bootstrap"]);
  const other = new RestClient(gatewayPrism, { authorization: `Bearer ${KEY}` });
  await expect(other.call("GET /health")).rejects.toThrow("violates the document");
});
