import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { memberWithout, outcomeOf, stub } from "../../../core/request/testing/access-checks.ts";
import { openTestStorage, registerSession } from "../../../core/storage/testing/test-storage.ts";
import { sessionNotFound } from "../../errors.ts";
import { PrivateSessionsOperations, SessionInvitationsOperations } from "./sharing-operations.ts";

/** Returns the requests of `bob` about a session of `ada`. Everybody but `stranger` is a member of the tenant. */
function sharing(members: readonly string[], visibility = "private") {
  const session = { record: { createdBy: "ada", visibility, members }, state: { isPrepared: false }, runningRequests: 0 };
  const options = stub({
    directory: { find: async (_tenantId: string, id: string) => (id === "s" ? session : Promise.reject(sessionNotFound(id))) },
    records: { find: async () => session },
    members: {
      async require(_tenantId: string, userId: string) {
        if (userId === "stranger") throw new GatewayError("MEMBER_NOT_FOUND", "No member.");
      },
    },
    sessions: {
      async changeMembers(_call: unknown, decide: (record: object) => readonly string[]) {
        session.record.members = decide(session.record);
        return { session: session.record, version: 1 };
      },
    },
  });
  const call = stub({ membership: memberWithout(), session, forSession: () => ({}) });
  const invitations = new SessionInvitationsOperations(options);
  return {
    session,
    invite: (userId: string) => outcomeOf(() => invitations.invite(stub({ userId }), call)),
    uninvite: (userId: string) => outcomeOf(() => invitations.uninvite(stub({ userId }), call)),
    open: (privateSessionId = "s") => outcomeOf(() => new PrivateSessionsOperations(options).open(stub({ privateSessionId }), call)),
  };
}

test("a member of the tenant is invited once, the creator never, and a removal leaves the others", async () => {
  const { session, invite, uninvite } = sharing(["bob"]);
  for (const user of ["eve", "dan", "eve", "ada"]) expect(await invite(user)).toBe("passed");
  expect(await invite("stranger")).toMatch(/^MEMBER_NOT_FOUND/);
  expect(session.record.members).toEqual(["bob", "eve", "dan"]);
  expect(await uninvite("eve")).toBe("passed");
  for (const user of ["eve", "ada"]) expect(await uninvite(user)).toMatch(/^MEMBER_NOT_FOUND/);
  expect(session.record.members).toEqual(["bob", "dan"]);
});

test("a session takes the maximum of members, and then only those that it has", async () => {
  const { session, invite, open } = sharing(Array.from({ length: LIMITS.sessionMembers - 1 }, (_, index) => `user${index}`));
  for (const user of ["eve", "eve", "ada"]) expect(await invite(user)).toBe("passed");
  for (const outcome of [await invite("dan"), await open()]) expect(outcome).toMatch(/^CONFLICT/);
  expect([session.record.members.length, session.runningRequests]).toEqual([LIMITS.sessionMembers, 0]);
});

test.each([
  ["private", ["eve", "bob"]],
  ["tenant", ["eve"]],
])("opening a %s session leaves the members %j", async (visibility, members) => {
  const { session, open } = sharing(["eve"], visibility);
  expect([await open(), await open("missing")]).toEqual(["passed", expect.stringContaining("NOT_FOUND")]);
  expect(session).toMatchObject({ record: { members }, runningRequests: 0 });
});

test("a prepared session cannot be opened", async () => {
  const { session, open } = sharing([]);
  session.state.isPrepared = true;
  expect(await open()).toContain("NOT_FOUND");
  expect(session.record.members).toEqual([]);
});

test("the private sessions of a tenant are listed in pages, with their members and without their content", async () => {
  const { storage } = await openTestStorage();
  for (const id of ["c", "open", "a", "b"]) await registerSession(storage, "acme", id);
  const sql = `UPDATE sessions SET visibility = 'private', members = '["eve"]' WHERE id <> 'open'`;
  await storage.transact({ kind: "registry", tenantId: "acme" }, [{ sql, params: [] }]);
  const list = async (page: object) =>
    (await new PrivateSessionsOperations(stub({ storage })).list(stub(page), stub({ membership: memberWithout() }))).body;
  const first = await list({ limit: 2 });
  expect(first.items.map(({ id }) => id)).toEqual(["a", "b"]);
  const { items, nextCursor } = await list({ limit: 2, cursor: first.nextCursor });
  expect([items, nextCursor]).toMatchObject([[{ id: "c", agentType: "echo", createdBy: "ada", members: ["eve"], archived: false }], null]);
  expect(
    Object.keys(items[0] ?? {})
      .sort()
      .join(" "),
  ).toBe("agentType archived createdAt createdBy id members updatedAt usage");
});
