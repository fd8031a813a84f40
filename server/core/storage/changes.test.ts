import { stat } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { openTestStorage } from "./testing/test-storage.ts";

const registry = { kind: "registry", tenantId: "acme" } as const;
const MB = 1024 * 1024;

const add = (userId: string, email: string | null = null) => ({
  sql: "INSERT INTO members (user_id, email, role, created_at, updated_at) VALUES (?, ?, 'member', 1, 1)",
  params: [userId, email],
});

async function openRegistry() {
  const { storage } = await openTestStorage();
  await storage.transact(registry, []);
  const path = storage.layout.registry("acme");
  const members = async () =>
    (await storage.query<{ user_id: string }>(registry, "SELECT user_id FROM members", [])).map((row) => row.user_id);
  return { storage, members, logBytes: async () => (await stat(`${path}-wal`)).size };
}

test("of the changes of one tick, one that fails is undone whole, and the others stay", async () => {
  const { storage, members } = await openRegistry();
  const outcomes = await Promise.allSettled([
    storage.transact(registry, [add("a")]),
    storage.transact(registry, [add("b"), add("a")]),
    storage.transact({ kind: "registry", tenantId: "globex" }, [add("a")]),
    storage.transact(registry, [add("c"), { sql: "DELETE FROM members WHERE user_id = 'nobody'", params: [], expectChanges: 1 }]),
    storage.transact(registry, [add("d"), add("e")]),
  ]);
  expect(outcomes.map((outcome) => (outcome.status === "fulfilled" ? outcome.value : outcome.reason.failure))).toEqual([
    [1],
    "failed",
    [1],
    "condition",
    [1, 1],
  ]);
  expect(await members()).toEqual(["a", "d", "e"]);
});

test("the changes of one tick are one commit, which writes each page once", async () => {
  const { storage, logBytes } = await openRegistry();
  const before = await logBytes();
  await Promise.all(Array.from({ length: 200 }, (_, index) => storage.transact(registry, [add(`user-${index}`)])));
  // Alone, each of them would write at least one page of 4 KB.
  expect((await logBytes()) - before).toBeLessThan(100 * 1024);
});

test("a call after a change sees it", async () => {
  const { storage } = await openRegistry();
  const id = "11111111-1111-4111-8111-111111111111";
  const change = storage.transact(registry, [
    {
      sql: "INSERT INTO sessions (id, name, agent_type, metadata, created_by, created_at, updated_at, epoch) VALUES (?, '', '', '{}', '', 1, 1, 'e')",
      params: [id],
    },
  ]);
  expect(await storage.hydrate("acme", id)).not.toBeNull();
  await change;
});

test("the write-ahead log of a registry is emptied while changes continue, and when they pause", async () => {
  const { storage, logBytes } = await openRegistry();
  const text = "x".repeat(MB);
  let largest = 0;
  for (let index = 0; index < 40; index++) {
    await storage.transact(registry, [add(`user-${index}`, text)]);
    largest = Math.max(largest, await logBytes());
  }
  expect(largest).toBeGreaterThan(15 * MB);
  expect(largest).toBeLessThan(36 * MB);
  // It is reused from its beginning by the first commit after the pause.
  await expect
    .poll(async () => {
      await delay(1100);
      await storage.transact(registry, [add(`late-${Math.random()}`)]);
      return logBytes();
    })
    .toBeLessThan(MB);
});
