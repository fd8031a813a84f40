import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Permission } from "../../../../generated/gateway/types.ts";
import { CredentialAccess, type Membership } from "../../../core/request/membership.ts";
import { expectNeeds, keyWithout, memberWithout, outcomeOf, pass, stub } from "../../../core/request/testing/access-checks.ts";
import type { FileReader } from "../../../files/uploads/file-privacy.ts";
import { importReader, requesterOf, requireImporting } from "../transfer-access.ts";
import { automations } from "./automations.ts";
import { files } from "./files.ts";
import { suggestions } from "./people.ts";
import { roles } from "./roles.ts";
import { rooms } from "./rooms.ts";
import { settings } from "./settings.ts";

const [ID, OTHER] = ["3f2b8c1e-6a4d-4f0a-9b7c-2d1e5a6b7c8d", "00000000-0000-4000-8000-000000000001"];
const ABOUT = { warn: () => undefined, wasBegun: false };

/** A store in which each namespace has one entry. */
const storeWith = (key: string) => ({
  mayHaveEntries: async () => true,
  tenant: async () => ({ contents: async () => ({ entries: [{ key, value: 1 }] }), readNow: pass }),
});

test("a caller imports their own upload without session:read, but no archive of the tenant that they may not read", async () => {
  const lacking: Permission[][] = [[], ["room:read"], ["session:read"]];
  expect(lacking.map((permissions) => importReader(memberWithout(...permissions)).upTo)).toEqual(["tenant", "sessions", "sessions"]);
  await expectNeeds(["session:create"], (member) => requireImporting(member, stub({ createdBy: "bob" })));
});

test("a job remembers whether the sign-in of its request was recent", () => {
  const signedIn = new CredentialAccess(memberWithout(), { signIn: { authenticatedAt: 0 } });
  const isRecent = (membership: Membership, now: number) => requesterOf(stub({ membership }), now).hasRecentSignIn;
  expect([isRecent(signedIn, LIMITS.stepUpTime), isRecent(signedIn, LIMITS.stepUpTime + 1)]).toEqual([true, false]);
  expect(isRecent(keyWithout(memberWithout()), 0)).toBe(false);
});

test("a role is imported only by somebody who has each of its permissions, and replaces no other", async () => {
  const store = { list: async () => [], read: async (_tenantId: string, name: string) => (name === "known" ? { permissions: [] } : null) };
  const plan = async (name: string, membership = memberWithout()) => {
    const importer = await roles.importer(stub({ roles: store, membership, by: { hasRecentSignIn: true } }));
    return importer({ name, permissions: ["file:read", "room:read"] }, ABOUT);
  };
  await expectNeeds(["member:write", "file:read", "room:read"], (member) => plan("new", member));
  expect(await plan("known")).toBeNull();
  await expect(plan("admin")).rejects.toThrow("predefined");
});

test("a report tells which members and credentials exist only to those who may read them", async () => {
  const lists: Record<string, object[]> = {
    members: [
      { userId: "bob" },
      { userId: "ada" },
      { userId: "ada2", email: "ADA@example.com" },
      { userId: "new", email: "new@example.com" },
    ],
    credentials: [{ name: "STORED" }, { name: "NEW" }],
  };
  const reported = async (...lacking: Permission[]) => {
    const context = {
      tenantId: "acme",
      membership: memberWithout(...lacking),
      configStore: storeWith("STORED"),
      members: {
        list: async () => [
          { user_id: "bob", email: "new@example.com", email_unverified: 1 },
          { user_id: "ada", email: "Ada@example.com" },
        ],
      },
      call: async (_method: string, name: string) => lists[name]?.map((item) => ({ item })),
    };
    const { suggestedInvitations, missingCredentials } = await suggestions(stub(context));
    return [suggestedInvitations.map(({ userId }) => userId), missingCredentials];
  };
  expect(await reported("member:read")).toEqual([["ada", "ada2", "new"], ["NEW"]]);
  expect(await reported("credential:read")).toEqual([["new"], ["STORED", "NEW"]]);
});

test("an export of sessions has only their settings, and none without config:read", async () => {
  const exported = (membership: Membership) => {
    const context = { configStore: storeWith("a"), tenantId: "acme", what: "sessions", sessionIds: [ID], membership };
    return settings.export(stub({ ...context, signal: new AbortController().signal }));
  };
  expect(await exported(memberWithout())).toEqual([{ scope: "session", id: ID, key: "a", value: 1 }]);
  expect(await exported(memberWithout("config:read"))).toEqual([]);
});

test("an import writes no project by a setting, no invalid setting, and none of a session that it has not placed", async () => {
  const context = { configStore: storeWith("a"), tenantId: "acme", sessions: new Map([[ID, OTHER]]), projects: new Set([ID]) };
  const plan = await settings.importer(stub({ ...context, membership: memberWithout("skill:write") }));
  const outcome = (item: object) => outcomeOf(() => plan(stub({ key: "a", value: 1, ...item }), ABOUT));
  expect(await outcome({ scope: "project", id: ID, key: "project" })).toMatch(/^INVALID_MESSAGE/);
  expect(await outcome({ scope: "project", id: ID, key: `skill:${ID}` })).toMatch(/^FORBIDDEN/);
  expect(await outcome({ scope: "tenant", key: "sessions.approvers" })).toMatch(/^INVALID_MESSAGE/);
  expect([await outcome({ scope: "tenant", key: `skill:${ID}` }), await outcome({ scope: "session", id: ID })]).toEqual([
    "passed",
    "passed",
  ]);
  await expect(outcome({ scope: "session", id: OTHER })).rejects.toThrow("was not imported");
});

test("an export names no session of an automation that it lacks, and only counts the rooms that its caller does not see", async () => {
  const list = async () => [OTHER, ID].map((sessionId) => ({ id: ID, sessionId, createdAt: 0 }));
  const exported = await automations.export(stub({ automations: { automations: { list } }, sessionIds: [ID] }));
  expect(exported.map(({ sessionId }) => sessionId)).toEqual([ID, undefined]);
  const warnings: string[] = [];
  const tally = { warn: (_at: object, message: string) => warnings.push(message) };
  for (const hidden of [0, 1]) {
    await rooms.export(stub({ rooms: { list: async () => ({ visible: [], hidden }) }, configStore: storeWith("a"), tally }));
  }
  expect(warnings).toEqual([expect.stringContaining("are not exported: 1.")]);
});

test("a file that is hidden from the caller does not count as existing", async () => {
  const uploads = {
    usage: async () => ({ quotaBytes: 1, totalBytes: 0 }),
    rows: async (_tenantId: string, [, id]: string[]) => (id === ID ? [{}] : []),
    find: async (_tenantId: string, _id: string, reader?: FileReader) => (reader?.upTo === "none" ? null : { hash: "h" }),
  };
  const plan = async (membership: Membership) => {
    const importer = await files.importer(stub({ uploads, membership, knownEntries: [], folder: "unused", call: pass }));
    return importer(stub({ id: ID, hash: "h" }), ABOUT);
  };
  expect(await plan(memberWithout())).toBeNull();
  await expect(plan(memberWithout("session:read"))).rejects.toThrow("has passed its checks");
});
