import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { PERMISSIONS_OF } from "../../../generated/gateway/permissions.ts";
import { onlyChanged } from "../../../scripts/test/only-changed.ts";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { documentedAnswer } from "../../test/endpoints/answer.ts";
import { ENDPOINTS, endpointNamed, exampleRequest, FIXTURES, urlOf } from "../../test/endpoints/endpoints.ts";
import type { RequestValues } from "../../test/endpoints/fixture.ts";
import { shareTenants } from "../../test/endpoints/share-tenants.ts";
import { TestTenant } from "../../test/endpoints/test-tenant.ts";
import { ConcordanceCluster } from "../../test/fixtures/concordance-process.ts";
import { diskState, settle } from "../../test/fixtures/disk-state.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

const tenantFor = shareTenants();

test("every key of a fixture names an endpoint, a resource or a message, and is in one fixture only", () => {
  const known = [...ENDPOINTS.flatMap(({ key, resource }) => [key, resource]), ...GATEWAY.messages.map(({ type }) => type)];
  const keys = FIXTURES.flatMap(({ requests }) => Object.keys(requests));
  expect(keys.filter((key, index) => !known.includes(key) || keys.indexOf(key) !== index)).toEqual([]);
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
      expect(answer.headers.get("www-authenticate"), key).toMatch(
        endpoint.resource === "Mcp" ? /^Bearer .*resource_metadata="/ : /^Bearer$/,
      );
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
  const authenticated = ENDPOINTS.filter((endpoint) => endpoint.authenticated);
  for (const endpoint of onlyChanged(authenticated, ({ path }) => path)) {
    const { key, method, path, permission, forOperators } = endpoint;
    const { status, body } = await viewer.send(exampleRequest(endpoint, { sessionId }));
    const isAllowed = permission === null ? !forOperators : (PERMISSIONS_OF.viewer as readonly string[]).includes(permission);
    if (!isAllowed) expect(body, key).toMatchObject({ code: "FORBIDDEN", status: 403 });
    // The workspace is no repository.
    else if (key.startsWith("SessionChanges.") || key === "SessionBranch.read") expect(body, key).toMatchObject({ code: "INVALID_STATE" });
    // The example is a notification.
    else if (key === "Mcp.send") expect(status, key).toBe(202);
    // Only the session exists, and the example of a body may be incomplete.
    else expect(method !== "GET" ? [200, 400, 404] : path.includes("{") ? [200, 404] : [200], key).toContain(status);
  }
  await settle(client);
  expect(diskState(gateway.dataDir)).toEqual(before);
});

test("every state that rejects a request gives its documented code, as on the socket", async () => {
  const tenant = await tenantFor();
  const { path: asking, body: answer } = await tenant.prepare(endpointNamed("Sessions.answer"));
  const { path: written, query: file = {} } = await tenant.prepare(endpointNamed("SessionFiles.content"));
  const { path: resting } = await tenant.prepare(endpointNamed("Sessions.read"));
  const archived = { sessionId: (await tenant.call("Sessions.archive")).id };
  const headers = { "idempotency-key": "used" };
  await tenant.call("Projects.create", { headers });
  const rejections: [key: string, values: RequestValues, status: number, code: string][] = [
    ["Sessions.create", { body: { agentType: "nobody" } }, 404, "AGENT_NOT_FOUND"],
    ["Sessions.stop", { path: resting }, 409, "NO_ACTIVE_TURN"],
    ["Sessions.steer", { path: resting }, 409, "NO_ACTIVE_TURN"],
    ["Sessions.answer", { path: resting, body: { requestId: "none", dismissed: true } }, 404, "QUESTION_NOT_FOUND"],
    ["Sessions.answer", { path: asking, body: { ...answer, optionId: "no" } }, 400, "INVALID_MESSAGE"],
    ["Sessions.archive", { path: asking }, 409, "TURN_IN_PROGRESS"],
    ["Sessions.runTurn", { path: asking }, 409, "TURN_IN_PROGRESS"],
    ["Sessions.runTurn", { path: archived }, 409, "SESSION_ARCHIVED"],
    ["Sessions.runTurn", { path: resting, body: { attachments: [{ fileId: randomUUID() }] } }, 404, "FILE_NOT_FOUND"],
    ["SessionQueue.withdraw", { path: written }, 409, "TURN_NOT_QUEUED"],
    ["SessionFiles.content", { path: written, query: { path: "nothing" } }, 404, "FILE_NOT_FOUND"],
    ["SessionFiles.content", { path: written, query: { path: "../x" } }, 400, "PATH_OUTSIDE_WORKSPACE"],
    ["SessionFiles.at", { path: { ...written, iteration: "9" }, query: file }, 404, "ITERATION_NOT_FOUND"],
    ["SessionFiles.kept", { path: { ...written, hash: "0".repeat(64) } }, 404, "FILE_NOT_FOUND"],
    ["Projects.create", { headers, body: { name: "Another" } }, 409, "CONFLICT"],
    ["Roles.delete", { path: { name: "owner" } }, 409, "CONFLICT"],
    // The shared gateway has no accounts.
    ["SignInProviders.write", { path: { name: "acme" } }, 409, "CONFLICT"],
  ];
  for (const [key, values, status, code] of rejections) {
    const { body } = await tenant.send(await tenant.prepare(endpointNamed(key), values));
    expect(body, key).toMatchObject({ status, code, type: "about:blank" });
  }
});
