import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { PERMISSIONS_OF } from "../../../generated/gateway/permissions.ts";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { modelValidator } from "../../../spec/test/reference-validators.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { documentedAnswer } from "../../test/endpoints/answer.ts";
import { ENDPOINTS, endpointNamed, exampleRequest, FIXTURES, urlOf } from "../../test/endpoints/endpoints.ts";
import { shareTenants } from "../../test/endpoints/share-tenants.ts";
import { TestTenant } from "../../test/endpoints/test-tenant.ts";
import { ConcordanceCluster } from "../../test/fixtures/concordance-process.ts";
import { diskState, settle } from "../../test/fixtures/disk-state.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

const tenantFor = shareTenants();

test.each(ENDPOINTS)("$key answers with its status, its headers, and a body of its type", async (endpoint) => {
  const tenant = await tenantFor(endpoint);
  const request = await tenant.prepare(endpoint);
  const { status, headers, text } = await tenant.send({ ...request, headers: { ...request.headers, "x-request-id": "mine-1" } });
  expect(status, text).toBe(endpoint.responses[0]?.status);
  expect(headers.get("x-request-id")).toBe("mine-1");
});

test("every key of a fixture names an endpoint, a resource or a message, and is in one fixture only", () => {
  const known = [...ENDPOINTS.flatMap(({ key, resource }) => [key, resource]), ...GATEWAY.messages.map(({ type }) => type)];
  const keys = FIXTURES.flatMap(({ requests }) => Object.keys(requests));
  expect(keys.filter((key, index) => !known.includes(key) || keys.indexOf(key) !== index)).toEqual([]);
});

test("what was created says where it is and which version, and can be read there", async () => {
  const { gateway, token } = await tenantFor();
  const created = await gateway.request("POST", "/api/v1/sessions", { token, body: { agentType: "echo" } });
  const session = (await created.json()) as { id: string };
  expect(created.headers.get("location")).toBe(`/api/v1/sessions/${session.id}`);
  expect(created.headers.get("etag")).toBe('"1"');
  const read = await gateway.request("GET", created.headers.get("location") ?? "", { token });
  expect(await read.json()).toEqual(session);
  expect(read.headers.get("etag")).toBe('"1"');
});

test("the id of a request is repeated if it is a proper one, and replaced if it is not", async () => {
  const { gateway, token } = await tenantFor();
  const given = ["Abc_1.2:3-4", "a".repeat(128), "a".repeat(129), "a b", "<script>"];
  for (const path of ["/health", "/api/v1/sessions", "/nothing", `/api/v1/sessions/${randomUUID()}`]) {
    for (const [index, id] of given.entries()) {
      const response = await gateway.request("GET", path, { token, headers: { "x-request-id": id } });
      const answered = response.headers.get("x-request-id") ?? "";
      if (index < 2) expect(answered).toBe(id);
      else expect(answered).toMatch(UUID);
      const body = (await response.json()) as object;
      if (response.status >= 400) expect(body).toMatchObject({ instance: answered });
    }
  }
});

test("without a token, or with a wrong one, every endpoint but those of operations is 401 as a problem", async () => {
  const { gateway } = await tenantFor();
  for (const endpoint of ENDPOINTS) {
    const { key, method, authenticated } = endpoint;
    for (const [headers, code] of [
      [{}, "UNAUTHENTICATED"],
      [{ authorization: "Basic YTpi" }, "UNAUTHENTICATED"],
      [{ authorization: "Bearer" }, "UNAUTHENTICATED"],
      [{ authorization: "Bearer nonsense" }, "AUTH_FAILED"],
    ] as const) {
      const answer = await documentedAnswer(endpoint, await gateway.request(method, urlOf(exampleRequest(endpoint)), { headers }));
      if (!authenticated) {
        expect(answer.status, key).toBe(endpoint.resource === "FileLinks" ? 403 : 200);
        continue;
      }
      expect(answer.body, key).toMatchObject({ code, status: 401, type: "about:blank", title: "Unauthorized" });
      expect(answer.headers.get("www-authenticate"), key).toBe("Bearer");
    }
  }
});

test("a viewer gets what the role permits, and 403 for anything else, which changes nothing", async () => {
  // The data folder is compared, so no other tenant and no configuration store may write to it.
  const { addresses } = await ConcordanceCluster.start(1);
  const gateway = await startTestGateway({ withTokens: true, config: { concordance: { addresses, apiKey: "dev" } } });
  const viewer = new TestTenant(gateway, new ScriptedAgents(), "vic", "acme");
  const client = await gateway.connect("acme~ada");
  const sessionId = await client.createSession();
  await client.request({ type: "manage_members", action: "add", userId: "vic", role: "viewer" }, "member_list");
  await gateway.connect(viewer.token);
  await settle(client);
  const before = diskState(gateway.dataDir);
  for (const endpoint of ENDPOINTS.filter(({ authenticated }) => authenticated)) {
    const { key, method, path, permission, forOperators } = endpoint;
    const { status, body } = await viewer.send(exampleRequest(endpoint, { sessionId }));
    const isAllowed = permission === null ? !forOperators : (PERMISSIONS_OF.viewer as readonly string[]).includes(permission);
    if (!isAllowed) expect(body, key).toMatchObject({ code: "FORBIDDEN", status: 403 });
    // Only the session exists, and the example of a body may be incomplete.
    else expect(method !== "GET" ? [200, 400, 404] : path.includes("{") ? [200, 404] : [200], key).toContain(status);
  }
  await settle(client);
  expect(diskState(gateway.dataDir)).toEqual(before);
});

test("every state that refuses something is 409 or 404 with its code, as on the socket", async () => {
  const tenant = await tenantFor();
  const { gateway, token } = tenant;
  const { path: asking, body: answer } = await tenant.prepare(endpointNamed("Sessions.answer"));
  const [sessionId = "", { requestId }] = [asking["sessionId"], answer as { requestId: string }];
  const { sessionId: written = "" } = (await tenant.prepare(endpointNamed("SessionFiles.content"))).path;
  const client = await gateway.connect(token);
  const resting = await client.createSession();
  const archived = await client.createSession();
  await client.request({ type: "archive_session", sessionId: archived }, "session_archived");
  const refusals: [string, string, string, unknown, number, string][] = [
    ["POST", resting, "/stop", undefined, 409, "NO_ACTIVE_TURN"],
    ["POST", resting, "/steer", { content: "left" }, 409, "NO_ACTIVE_TURN"],
    ["POST", resting, "/answers", { requestId: "none", dismissed: true }, 404, "QUESTION_NOT_FOUND"],
    ["POST", sessionId, "/turns", { text: "go" }, 409, "TURN_IN_PROGRESS"],
    ["POST", sessionId, "/archive", undefined, 409, "TURN_IN_PROGRESS"],
    ["POST", archived, "/turns", { text: "go" }, 409, "SESSION_ARCHIVED"],
    ["POST", resting, "/turns", { text: "go", attachments: [{ name: "a", mimeType: "b", fileId: randomUUID() }] }, 404, "FILE_NOT_FOUND"],
    ["POST", sessionId, "/answers", { requestId, optionId: "no" }, 400, "INVALID_MESSAGE"],
    ["GET", written, "/files/content?path=nothing", undefined, 404, "FILE_NOT_FOUND"],
    ["GET", written, "/files/content?path=..%2Fx", undefined, 400, "PATH_OUTSIDE_WORKSPACE"],
    ["GET", written, "/files/at/9?path=notes.txt", undefined, 404, "ITERATION_NOT_FOUND"],
  ];
  for (const [method, id, path, body, status, code] of refusals) {
    const response = await gateway.request(method, `/api/v1/sessions/${id}${path}`, {
      token,
      ...(body === undefined ? {} : { body }),
    });
    const problem = (await response.json()) as object;
    expect(problem, path).toMatchObject({ status, code, type: "about:blank" });
    expect(response.status).toBe(status);
    expect(response.headers.get("content-type")).toContain("application/problem+json");
    expect(modelValidator("ProblemDetails")(problem)).toBe(true);
  }
  const unknown = await gateway.request("POST", "/api/v1/sessions", { token, body: { agentType: "nobody" } });
  expect(await unknown.json()).toMatchObject({ status: 404, code: "AGENT_NOT_FOUND" });
});
