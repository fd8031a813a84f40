import { expect, test } from "vitest";
import { CLOSE_CODES } from "../../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { ROLES } from "../../../../generated/gateway/permissions.ts";
import type { RoleDefinition } from "../../../../generated/gateway/types.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import type { TestClient } from "../../../test/fixtures/test-client.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";

const PATH = "/api/v1/roles";

async function call(gateway: TestGateway, token: string, method: string, path: string, body?: unknown) {
  const response = await gateway.request(method, PATH + path, { token, ...(body === undefined ? {} : { body }) });
  const text = await response.text();
  return { status: response.status, body: (text === "" ? {} : JSON.parse(text)) as Record<string, unknown> };
}

const give = (client: TestClient, userId: string, customRole: string, action = "set_role") =>
  client.ask({ type: "manage_members", action, userId, customRole });

test("predefined roles are listed first and cannot be changed", async () => {
  const gateway = await useGateway({ withTokens: true });
  expect((await call(gateway, "acme~ada", "PUT", "/support", { permissions: ["session:read"] })).status).toBe(201);
  const all = (await call(gateway, "acme~ada", "GET", "")).body["items"] as RoleDefinition[];
  expect(all.map(({ name }) => name)).toEqual([...ROLES, "support"]);
  const page = await call(gateway, "acme~ada", "GET", "?limit=5");
  const next = await call(gateway, "acme~ada", "GET", `?limit=5&cursor=${page.body["nextCursor"]}`);
  expect(next.body).toMatchObject({ items: [{ name: "support", predefined: false }], nextCursor: null });
  expect(await call(gateway, "acme~ada", "PUT", "/viewer", { permissions: [] })).toMatchObject({ body: { code: "CONFLICT" } });
  expect(await call(gateway, "acme~ada", "DELETE", "/owner")).toMatchObject({ body: { code: "CONFLICT" } });
  expect((await call(gateway, "globex~eve", "GET", "/support")).status).toBe(404);
});

test("members have the permissions of their role, and its changes reach open connections", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await call(gateway, "acme~ada", "PUT", "/support", { permissions: ["session:read", "session:create"] });
  expect(await give(owner, "bob", "support", "add")).toMatchObject({
    members: [{ userId: "ada" }, { userId: "bob", role: "viewer", customRole: "support" }],
  });
  const bob = await gateway.connect("acme~bob");
  const sessionId = await bob.createSession();
  expect(await bob.refusal({ type: "run_turn", sessionId, text: "hi" })).toBe("FORBIDDEN");
  expect((await call(gateway, "acme~ada", "PUT", "/support", { permissions: ["session:read", "session:write"] })).status).toBe(200);
  expect(await bob.next("member_updated")).toMatchObject({ userId: "bob", role: "viewer", customRole: "support" });
  expect(await bob.ask({ type: "run_turn", sessionId, text: "hi" })).toMatchObject({ type: "ack" });
  expect(await bob.refusal({ type: "create_session", agentType: "echo" })).toBe("FORBIDDEN");
  const stream = await gateway.request("GET", "/api/v1/activity", { token: "acme~bob", headers: { accept: "text/event-stream" } });
  await call(gateway, "acme~ada", "PUT", "/support", { permissions: ["member:read"] });
  expect((await bob.closed).code).toBe(CLOSE_CODES.PERMISSIONS_CHANGED);
  await stream.text();
  expect((await gateway.request("GET", "/api/v1/sessions", { token: "acme~bob" })).status).toBe(403);
  await gateway.close();
  const again = await startTestGateway({ withTokens: true, dataDir: gateway.dataDir });
  expect((await call(again, "acme~bob", "GET", "/support")).body).toMatchObject({ permissions: ["member:read"] });
});

test("nobody grants what they lack, by a role or its assignment", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "bob", role: "admin" }, "member_list");
  const admin = await gateway.connect("acme~bob");
  expect((await call(gateway, "acme~bob", "PUT", "/finance", { permissions: ["billing:write"] })).status).toBe(403);
  await call(gateway, "acme~ada", "PUT", "/finance", { permissions: ["billing:write"] });
  expect((await call(gateway, "acme~bob", "PUT", "/finance", { permissions: [] })).status).toBe(403);
  expect((await call(gateway, "acme~bob", "DELETE", "/finance")).status).toBe(403);
  expect(await give(admin, "bob", "finance")).toMatchObject({ code: "FORBIDDEN" });
  expect(await give(admin, "bob", "nothing")).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/customRole" }] });
});

test("neither an API key nor a custom role makes somebody an admin or owner", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await call(gateway, "acme~ada", "PUT", "/recruiter", { permissions: ["member:read", "member:write", "member:delete"] });
  await give(owner, "bob", "recruiter", "add");
  await give(owner, "mia", "recruiter", "add");
  const body = { name: "HR", permissions: ["member:read", "member:write", "member:delete"] };
  const created = await gateway.request("POST", "/api/v1/api-keys", { token: "acme~ada", body });
  const { key } = (await created.json()) as { key: string };
  for (const client of [await gateway.connect("acme~bob"), await gateway.connect(key)]) {
    for (const role of ["owner", "admin", "member"]) {
      expect(await client.refusal({ type: "manage_members", action: "set_role", userId: "mia", role })).toBe("FORBIDDEN");
      expect(await client.refusal({ type: "manage_members", action: "add", userId: "eve", role })).toBe("FORBIDDEN");
    }
    expect(await client.refusal({ type: "manage_members", action: "remove", userId: "ada" })).toBe("FORBIDDEN");
    expect(await give(client, "mia", "recruiter")).toMatchObject({ type: "member_list" });
  }
});

test("nobody changes or removes a member who has more permissions", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  const permissions = ["member:read", "member:write", "member:delete", "session:read"];
  await call(gateway, "acme~ada", "PUT", "/recruiter", { permissions });
  await call(gateway, "acme~ada", "PUT", "/auditor", { permissions: ["session:read", "tenant:admin"] });
  await call(gateway, "acme~ada", "PUT", "/reader", { permissions: ["session:read"] });
  await give(owner, "bob", "recruiter", "add");
  await give(owner, "auditor", "auditor", "add");
  await give(owner, "reader", "reader", "add");
  for (const role of ["admin", "billing_admin", "member"]) {
    await owner.request({ type: "manage_members", action: "add", userId: role, role }, "member_list");
  }
  const created = await gateway.request("POST", "/api/v1/api-keys", { token: "acme~ada", body: { name: "HR", permissions } });
  const { key } = (await created.json()) as { key: string };
  const bob = await gateway.connect("acme~bob");
  for (const client of [bob, await gateway.connect(key)]) {
    for (const userId of ["ada", "admin", "billing_admin", "member", "auditor"]) {
      expect(await give(client, userId, "reader"), userId).toMatchObject({ code: "FORBIDDEN" });
      expect(await client.refusal({ type: "manage_members", action: "remove", userId }), userId).toBe("FORBIDDEN");
    }
  }
  const admin = await gateway.connect("acme~admin");
  expect(await give(admin, "auditor", "reader")).toMatchObject({ code: "FORBIDDEN" });
  const demotion = { type: "manage_members", action: "set_role", userId: "billing_admin", role: "viewer" };
  expect(await admin.ask(demotion)).toMatchObject({ type: "member_list" });
  expect(await give(bob, "reader", "recruiter")).toMatchObject({ type: "member_list" });
  expect(await bob.ask({ type: "manage_members", action: "remove", userId: "reader" })).toMatchObject({ type: "member_list" });
});

test("a role in use cannot be deleted", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await call(gateway, "acme~ada", "PUT", "/support", { permissions: ["session:read"] });
  await give(owner, "bob", "support", "add");
  expect(await call(gateway, "acme~ada", "DELETE", "/support")).toMatchObject({ status: 409, body: { code: "CONFLICT" } });
  await owner.request({ type: "manage_members", action: "set_role", userId: "bob", role: "viewer" }, "member_list");
  // Of a deletion and an assignment at once, only the first takes effect.
  const [deleted, given] = await Promise.all([call(gateway, "acme~ada", "DELETE", "/support"), give(owner, "bob", "support")]);
  expect([deleted.status, given.type]).toEqual(deleted.status === 204 ? [204, "error"] : [409, "member_list"]);
});

test("after an old sign-in, roles and API keys can be read but not changed", async () => {
  const now = Date.now();
  const verifier = {
    verify: async (token: string) => ({
      tenantId: "acme",
      userId: "ada",
      email: "",
      expiresAt: null,
      authenticatedAt: now - Number(token),
    }),
  };
  const gateway = await startTestGateway({ withTokens: true, verifier });
  const [recent, old] = [String(LIMITS.stepUpTime - 60_000), String(LIMITS.stepUpTime + 1)];
  expect((await call(gateway, recent, "PUT", "/support", { permissions: [] })).status).toBe(201);
  expect((await call(gateway, old, "GET", "/support")).status).toBe(200);
  expect(await call(gateway, old, "PUT", "/support", { permissions: [] })).toMatchObject({
    status: 403,
    body: { code: "STEP_UP_REQUIRED" },
  });
  const created = await gateway.request("POST", "/api/v1/api-keys", { token: old, body: { name: "x", permissions: ["session:read"] } });
  expect(await created.json()).toMatchObject({ code: "STEP_UP_REQUIRED" });
});

test("a tenant has at most as many custom roles as the limit says", async () => {
  const gateway = await useGateway({ withTokens: true });
  const write = (name: string, token = "acme~ada") => call(gateway, token, "PUT", `/${name}`, { permissions: [] });
  for (let count = 1; count <= LIMITS.ownRoles; count++) expect((await write(`role-${count}`)).status).toBe(201);
  expect(await write("one-more")).toMatchObject({ status: 409, body: { code: "CONFLICT" } });
  expect((await write("role-1")).status).toBe(200);
  expect((await write("one-more", "globex~eve")).status).toBe(201);
  expect((await call(gateway, "acme~ada", "DELETE", "/role-1")).status).toBe(204);
  expect((await write("one-more")).status).toBe(201);
});
