import { expect, test } from "vitest";
import { type Actor, BY_GATEWAY, journalEntry } from "./journal-entry.ts";
import { openTestStorage } from "./testing/test-storage.ts";

const registry = { kind: "registry", tenantId: "acme" } as const;
const ADA: Actor = { actor: "user:ada", address: "127.0.0.1", correlationId: "request-1" };
const add = (userId: string) => ({
  sql: "INSERT OR IGNORE INTO members (user_id, role, created_at, updated_at) VALUES (?, 'member', 1, 1)",
  params: [userId],
});
const added = (userId: string, actor = BY_GATEWAY) =>
  journalEntry(actor, {
    type: "member.added",
    subject: `members/${userId}`,
    data: { role: "member" },
    before: null,
    after: { role: "member" },
  });

async function openJournal() {
  const { storage } = await openTestStorage();
  const entries = () => storage.query<Record<string, unknown>>(registry, "SELECT * FROM journal ORDER BY sequence", []);
  return { storage, entries };
}

test("an entry says who changed what, in the order of the commits", async () => {
  const { storage, entries } = await openJournal();
  await storage.transact(registry, [add("bob"), added("bob", ADA)]);
  await storage.transact(registry, [add("eve"), added("eve")]);
  expect(await entries()).toEqual([
    {
      sequence: 1,
      id: expect.stringMatching(/^[0-9a-f]{8}-[0-9a-f]{4}-7/),
      type: "member.added",
      subject: "members/bob",
      time: expect.any(Number),
      actor: "user:ada",
      correlation_id: "request-1",
      address: "127.0.0.1",
      data: '{"role":"member"}',
      change: '{"before":null,"after":{"role":"member"}}',
    },
    expect.objectContaining({ sequence: 2, subject: "members/eve", actor: "system", address: null, correlation_id: null }),
  ]);
});

test("neither a statement that changes nothing nor a change that is rolled back leaves an entry", async () => {
  const { storage, entries } = await openJournal();
  await storage.transact(registry, [add("bob"), added("bob")]);
  await storage.transact(registry, [add("bob"), added("bob")]);
  const impossible = { ...add("bob"), expectChanges: 1 };
  await expect(storage.transact(registry, [add("eve"), added("eve"), impossible])).rejects.toMatchObject({ failure: "condition" });
  expect(await entries()).toHaveLength(1);
});
