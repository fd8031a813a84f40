import { expect, test } from "vitest";
import { predefinedGrant } from "../../../core/request/role-grant.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { Invitations } from "./invitations.ts";

const REGISTRY = { kind: "registry", tenantId: "main" } as const;

/** Invitations to the tenant `main`, with the owner `ada`. */
async function openInvitations() {
  const { storage } = await openTestStorage();
  const invitations = new Invitations({
    storage,
    sessions: { openTenant: async () => undefined, isUsable: async (tenantId) => tenantId === "main" },
    members: { storeEmail: async () => false },
    roles: { grant: async (_tenantId, role) => predefinedGrant(role as "member") },
    index: { add: async () => undefined },
    changes: new SerialQueue(),
    roleChanges: { apply: () => undefined },
    now: Date.now,
  });
  const change = (sql: string) => storage.transact(REGISTRY, [{ sql, params: [] }]);
  await change("INSERT INTO members (user_id, role, created_at, updated_at) VALUES ('ada', 'owner', 1, 1)");
  const invitation = { tenantId: "main", role: "owner", email: null, createdBy: "ada", expiresInMs: 60_000 };
  const { token } = await invitations.create(invitation, BY_GATEWAY);
  expect([await invitations.isOpen(token, null), await invitations.isOpen(token, "jonas@example.com")]).toEqual([true, true]);
  return { invitations, token, change };
}

test.each([
  ["was removed", "UPDATE members SET removed = 1"],
  ["lost a permission of the role", "UPDATE members SET role = 'admin'"],
])("nobody can create an account by the invitation of a member who %s", async (_, sql) => {
  const { invitations, token, change } = await openInvitations();
  await change(sql);
  expect([await invitations.isOpen(token, null), await invitations.isOpen(token, "jonas@example.com")]).toEqual([false, false]);
});

test("the first owner's link of an earlier version does not work any more, and is not listed", async () => {
  const { invitations, token, change } = await openInvitations();
  await change("UPDATE invitations SET created_by = NULL");
  expect([await invitations.isOpen(token, null), await invitations.list("main")]).toEqual([false, []]);
});

test("whoever repeats an accepted request is answered the same, unless they were removed meanwhile", async () => {
  const { invitations, token, change } = await openInvitations();
  const accept = (userId: string) => invitations.accept({ token, userId, email: "", isVerified: true });
  const joined = { tenantId: "main", role: "owner" };
  expect([await accept("jonas"), await accept("jonas")]).toEqual([joined, joined]);
  await expect(accept("eve")).rejects.toMatchObject({ code: "NOT_FOUND" });
  await change("UPDATE members SET removed = 1 WHERE user_id = 'jonas'");
  await expect(accept("jonas")).rejects.toMatchObject({ code: "NOT_FOUND" });
});
