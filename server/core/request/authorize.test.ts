import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { MESSAGES } from "../../../generated/gateway/messages.ts";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { authorize, checkPermission, mayManageOwners, requirePermissionOrOwn, requireRecentSignIn } from "./authorize.ts";
import { CredentialAccess, Member, type Membership } from "./membership.ts";
import { expectNeeds, keyWithout, memberWithout, outcomeOf, pass } from "./testing/access-checks.ts";

test("messages accept a session ID in upper case, and replies have it in lower case", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const id = await client.createSession();
  const sessionId = id.toUpperCase();
  const snapshot = await client.request({ type: "join_session", sessionId, afterSeq: 0 }, "state_snapshot");
  expect(snapshot.session.id).toBe(id);
  expect((await client.next("session_synced")).sessionId).toBe(id);
  const ack = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  expect(ack.sessionId).toBe(id);
  expect((await client.turnEnd(ack.turnId ?? "")).sessionId).toBe(id);
  expect((await client.request({ type: "get_history", sessionId }, "history")).sessionId).toBe(id);
  expect((await client.request({ type: "get_events", sessionId }, "events")).sessionId).toBe(id);
  expect((await client.request({ type: "list_files", sessionId }, "file_list")).sessionId).toBe(id);
  expect(await client.request({ type: "stop_turn", sessionId }, "error")).toMatchObject({ code: "NO_ACTIVE_TURN", sessionId: id });
  expect((await client.join(id)).participants).toBe(1);
  expect((await client.request({ type: "leave_session", sessionId }, "ack")).sessionId).toBe(id);
  const watcher = await gateway.connect();
  expect((await watcher.join(id)).participants).toBe(1);
  expect((await client.request({ type: "delete_session", sessionId }, "session_deleted")).sessionId).toBe(id);
  expect((await watcher.next("session_deleted")).sessionId).toBe(id);
});

test("URLs accept a session ID in upper case", async () => {
  const gateway = await useGateway();
  const id = await (await gateway.connect()).createSession();
  const path = `/api/v1/sessions/${id.toUpperCase()}`;
  expect(await (await gateway.request("GET", path)).json()).toMatchObject({ id });
  expect((await gateway.request("POST", `${path}/turns`, { body: { text: "go" } })).status).toBe(202);
  expect(await (await gateway.request("PATCH", path, { body: { name: "Renamed" } })).json()).toMatchObject({ id, name: "Renamed" });
  const stream = await SseClient.open(`${gateway.url}${path}/events?afterSeq=0`);
  expect((await stream.next("session_synced")).data["sessionId"]).toBe(id);
  expect((await gateway.request("DELETE", path)).status).toBe(204);
  expect((await stream.next("session_deleted")).data["sessionId"]).toBe(id);
});

test("an unknown session ID fails with SESSION_NOT_FOUND in either case", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  for (const sessionId of ["3f2b8c1a-0d4e-4f6a-9b7c-5e1d2a3b4c5d", "3F2B8C1A-0D4E-4F6A-9B7C-5E1D2A3B4C5D"]) {
    expect(await client.request({ type: "join_session", sessionId }, "error")).toMatchObject({
      code: "SESSION_NOT_FOUND",
      sessionId: sessionId.toLowerCase(),
    });
    expect((await gateway.request("GET", `/api/v1/sessions/${sessionId}`)).status).toBe(404);
  }
});

test("a request without a permission is rejected unless its rule is public, even for a caller with all permissions", () => {
  const owner = { may: () => true } as unknown as Membership;
  const forbidden = expect.objectContaining({ code: "FORBIDDEN" });
  expect(() => checkPermission(MESSAGES.ping, {}, owner)).not.toThrow();
  expect(() => checkPermission({ ...MESSAGES.ping, isPublic: false }, {}, owner)).toThrow(forbidden);
  expect(() => checkPermission(MESSAGES.manage_members, { action: "list" }, owner)).not.toThrow();
  expect(() => checkPermission(MESSAGES.manage_members, { action: "unknown" }, owner)).toThrow(forbidden);
});

const OWNER = new Member("ada", "acme", "", "owner");

test("a sign-in is recent up to the limit, or if its time is unknown, and an API key never is", async () => {
  const signedIn = new CredentialAccess(OWNER, { signIn: { authenticatedAt: 5 } });
  const check = (caller: Membership, age: number) => outcomeOf(() => requireRecentSignIn(caller, 5 + age));
  expect(await check(signedIn, LIMITS.stepUpTime)).toBe("passed");
  expect(await check(signedIn, LIMITS.stepUpTime + 1)).toMatch(/^STEP_UP_REQUIRED: .* 15 minutes/);
  expect(await check(OWNER, LIMITS.stepUpTime + 1)).toBe("passed");
  expect(await check(keyWithout(OWNER), 0)).toMatch(/^FORBIDDEN/);
});

test("a permission for own sessions takes the place of only its own counterpart", async () => {
  const check = (caller: Membership) => outcomeOf(() => requirePermissionOrOwn(caller, "session:delete"));
  for (const lacking of ["session:delete", "session:delete_own"] as const) expect(await check(memberWithout(lacking))).toBe("passed");
  expect(await check(memberWithout("session:delete", "session:delete_own"))).toMatch(/^FORBIDDEN/);
  expect(() => requirePermissionOrOwn(memberWithout("billing:read"), "billing:read")).toThrow("billing:read");
});

test("an owner's API key manages owners also without the permissions of later versions", () => {
  const callers = [keyWithout(OWNER, "session:manage", "session:delete_own"), keyWithout(OWNER, "audit:read"), memberWithout()];
  expect(callers.map(mayManageOwners)).toEqual([true, false, false]);
});

test("a caller without the permission does not learn whether a session exists", async () => {
  const join = (caller: Membership) => outcomeOf(() => authorize(MESSAGES.join_session, { sessionId: "a" }, caller, { findFor: pass }));
  expect([await join(memberWithout("session:read")), await join(OWNER)]).toEqual([expect.stringMatching(/^FORBIDDEN/), "passed"]);
});

test.each([
  ["Comparisons.create", ["session:create", "session:write"]],
  ["Comparisons.keep", ["session:write"]],
  ["Webhooks.create", ["integration:manage", "audit:read"]],
  ["Webhooks.update", ["integration:manage", "audit:read"]],
] as const)("%s needs each of %j", async (name, needed) => {
  const [rule] = ROUTES.filter(({ operation }) => operation === name);
  await expectNeeds(needed, (member) => rule && checkPermission(rule, {}, member));
});
