import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Invitation, InvitationWithToken } from "../../../../generated/gateway/types.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";

const PATH = "/api/v1/invitations";

async function call(gateway: TestGateway, token: string, method: string, path: string, body?: unknown) {
  const response = await gateway.request(method, path, { token, ...(body === undefined ? {} : { body }) });
  const text = await response.text();
  return { status: response.status, body: (text === "" ? {} : JSON.parse(text)) as Record<string, unknown> };
}

const invite = async (gateway: TestGateway, fields: object = {}, token = "acme~ada") =>
  (await call(gateway, token, "POST", PATH, { role: "member", ...fields })).body as unknown as InvitationWithToken;

const accept = (gateway: TestGateway, { id, token }: InvitationWithToken, user: string) =>
  call(gateway, user, "POST", `${PATH}/${id}/accept`, { token });

/** A gateway that lets in members only, with the owner `ada`. */
async function closedGateway(options: { now?: () => number } = {}): Promise<TestGateway> {
  const gateway = await startTestGateway({ withTokens: true, config: { autoJoinRole: null }, ...options });
  await gateway.connect("acme~ada");
  return gateway;
}

test("who is invited becomes a member, once", async () => {
  const gateway = await closedGateway();
  const invitation = await invite(gateway);
  expect(invitation).toMatchObject({
    createdBy: "ada",
    link: `${gateway.url}/join?invitation=${invitation.id}#${invitation.token}`,
    mailed: false,
  });
  expect(await (await fetch(invitation.link)).text()).toMatch(/<html [^>]*data-sign-in=/);
  expect((await call(gateway, "acme~bob", "GET", "/api/v1/me")).status).toBe(403);
  const replies = await Promise.all(["bob", "eve"].map((user) => accept(gateway, invitation, `acme~${user}`)));
  expect(replies.map(({ status }) => status).toSorted()).toEqual([200, 404]);
  const [joined, refused] = replies[0]?.status === 200 ? ["bob", "eve"] : ["eve", "bob"];
  expect((await call(gateway, `acme~${joined}`, "GET", "/api/v1/me")).body).toMatchObject({ role: "member" });
  expect((await call(gateway, `acme~${refused}`, "GET", "/api/v1/me")).status).toBe(403);
  expect((await call(gateway, "acme~ada", "GET", PATH)).body).toEqual({ items: [], nextCursor: null });
});

test("an invitation is refused to another address or tenant, after its end, and once deleted", async () => {
  let now = Date.now();
  const gateway = await closedGateway({ now: () => now });
  const forBob = await invite(gateway, { email: "Bob@example.com", expiresInHours: 1 });
  expect((await accept(gateway, forBob, "acme~eve")).status).toBe(404);
  expect((await accept(gateway, forBob, "globex~bob")).status).toBe(404);
  expect((await accept(gateway, { ...forBob, id: crypto.randomUUID() }, "acme~bob")).status).toBe(404);
  now += 3_600_000;
  expect((await accept(gateway, forBob, "acme~bob")).status).toBe(404);
  const deleted = await invite(gateway);
  const listed = (await call(gateway, "acme~ada", "GET", PATH)).body["items"] as Invitation[];
  expect(listed.map(({ id }) => id)).toEqual([deleted.id]);
  expect((await call(gateway, "acme~ada", "DELETE", `${PATH}/${deleted.id}`)).status).toBe(204);
  expect((await call(gateway, "acme~ada", "DELETE", `${PATH}/${deleted.id}`)).status).toBe(404);
  expect((await accept(gateway, deleted, "acme~bob")).status).toBe(404);
});

test("who cannot accept an invitation is told what to do", async () => {
  const verifier = {
    verify: async (token: string) => {
      const [tenantId = "", userId = "", email = ""] = token.split("~");
      return { tenantId, userId, email, expiresAt: null, ...(email.endsWith("!") ? { hasUnverifiedEmail: true as const } : {}) };
    },
  };
  const gateway = await startTestGateway({ withTokens: true, verifier, config: { autoJoinRole: null } });
  await gateway.connect("acme~ada");
  const forBob = await invite(gateway, { email: "bob@example.com" });
  const reason = async (user: string) => (await accept(gateway, forBob, user)).body["detail"];
  expect(await reason("acme~eve~eve@example.com")).toContain("Sign in with the invited address");
  expect(await reason("acme~eve~bob@example.com!")).toContain("Ask for an invitation without an address");
  expect(await reason("globex~bob~bob@example.com")).toContain('Sign in at the provider of "acme"');
  expect(await reason("acme~bob~Bob@example.com")).toBeUndefined();
  expect(await reason("acme~eve~bob@example.com")).toContain("Ask for a new one");
});

test("an invitation never gives more than its maker has, when it is made and when it is accepted", async () => {
  const gateway = await closedGateway();
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "bob", role: "admin" }, "member_list");
  for (const role of ["owner", "billing_admin"]) {
    expect(await call(gateway, "acme~bob", "POST", PATH, { role })).toMatchObject({ status: 403, body: { code: "FORBIDDEN" } });
  }
  expect(await call(gateway, "acme~bob", "POST", PATH, { role: "nothing" })).toMatchObject({ body: { details: [{ path: "/body/role" }] } });
  const [first, second] = [await invite(gateway, { role: "admin" }, "acme~bob"), await invite(gateway, { role: "viewer" }, "acme~bob")];
  await owner.request({ type: "manage_members", action: "set_role", userId: "bob", role: "member" }, "member_list");
  expect((await accept(gateway, first, "acme~eve")).status).toBe(404);
  expect((await accept(gateway, second, "acme~eve")).body).toEqual({ tenantId: "acme", role: "viewer" });
  await owner.request({ type: "manage_members", action: "remove", userId: "bob" }, "member_list");
  expect((await accept(gateway, second, "acme~mia")).status).toBe(404);
});

test("an invitation can give a custom role", async () => {
  const gateway = await closedGateway();
  await call(gateway, "acme~ada", "PUT", "/api/v1/roles/support", { permissions: ["session:read"] });
  const invitation = await invite(gateway, { role: "support" });
  expect((await accept(gateway, invitation, "acme~bob")).body).toEqual({ tenantId: "acme", role: "support" });
  expect((await call(gateway, "acme~bob", "GET", "/api/v1/me")).body).toMatchObject({
    customRole: "support",
    permissions: ["session:read"],
  });
  expect((await accept(gateway, await invite(gateway), "acme~bob")).body).toEqual({
    tenantId: "acme",
    role: "support",
    invitedRole: "member",
  });
});

test("a tenant has at most as many open invitations as the limit says", async () => {
  let now = Date.now();
  const gateway = await closedGateway({ now: () => now });
  const first = await invite(gateway, { expiresInHours: 1 });
  const database = new Database(join(gateway.dataDir, "tenants/acme/registry.db"));
  const copy = `INSERT INTO invitations SELECT 'copy-' || value, 'copy-' || value, email, role, created_by, created_at, expires_at, NULL, NULL
    FROM invitations, json_each(?)`;
  database.prepare(copy).run(JSON.stringify(Array.from({ length: LIMITS.openInvitations - 2 }, (_, index) => index)));
  database.close();
  const create = async () => (await call(gateway, "acme~ada", "POST", PATH, { role: "member" })).body;
  expect(await create()).toMatchObject({ token: expect.any(String) });
  expect(await create()).toMatchObject({ status: 409, code: "CONFLICT" });
  expect((await accept(gateway, first, "acme~bob")).status).toBe(200);
  expect(await create()).toMatchObject({ token: expect.any(String) });
  expect(await create()).toMatchObject({ code: "CONFLICT" });
  // Expired invitations do not count.
  now += 3_600_000;
  expect(await create()).toMatchObject({ token: expect.any(String) });
});

test("where everybody may join, an invited person gets the invited role without the link", async () => {
  const gateway = await useGateway({ withTokens: true });
  await gateway.connect("acme~ada");
  const invitation = await invite(gateway, { email: "Bob@example.com", role: "viewer" });
  expect((await call(gateway, "acme~eve", "GET", "/api/v1/me")).body).toMatchObject({ role: "member" });
  expect((await call(gateway, "acme~bob", "GET", "/api/v1/me")).body).toMatchObject({ role: "viewer" });
  expect((await call(gateway, "acme~ada", "GET", PATH)).body["items"]).toEqual([]);
  expect((await accept(gateway, invitation, "acme~bob")).status).toBe(200);
});
