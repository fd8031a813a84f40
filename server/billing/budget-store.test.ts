import { expect, test, vi } from "vitest";
import { BY_GATEWAY } from "../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../core/storage/testing/test-storage.ts";
import { BudgetStore } from "./budget-store.ts";

const FIRST = { tenant: { day: { hard: "1" } } };
const SECOND = { eachMember: { day: { hard: "2" } } };

test("a budget replaces the former one, and another gateway reads it once it has forgotten its copy", async () => {
  const { storage } = await openTestStorage();
  for (const tenantId of ["acme", "globex"]) await registerSession(storage, tenantId);
  const [one, other] = [new BudgetStore(storage), new BudgetStore(storage)];
  await one.write("acme", FIRST, BY_GATEWAY);
  expect(await other.read("acme")).toEqual({ budget: FIRST, version: 1 });
  expect(await one.write("acme", SECOND, BY_GATEWAY)).toEqual({ budget: SECOND, version: 2 });
  other.forget("globex");
  expect(await other.read("acme")).toEqual({ budget: FIRST, version: 1 });
  other.forget("acme");
  expect(await other.read("acme")).toEqual({ budget: SECOND, version: 2 });
  expect(await one.read("globex")).toEqual({ budget: {}, version: 0 });
  const sql = "SELECT subject, change FROM journal WHERE type = 'budget.changed' ORDER BY sequence DESC LIMIT 1";
  expect(await storage.query({ kind: "registry", tenantId: "acme" }, sql, [])).toEqual([
    { subject: "billing/budget", change: JSON.stringify({ before: FIRST, after: SECOND }) },
  ]);
});

test("a budget that could not be read is read again, and one that could not be written does not apply", async () => {
  const failure = new Error("The disk is full.");
  const query = vi.fn().mockRejectedValueOnce(failure).mockResolvedValue([]);
  const store = new BudgetStore({ query, transact: () => Promise.reject(failure) });
  await expect(store.read("acme")).rejects.toBe(failure);
  expect(await store.read("acme")).toEqual({ budget: {}, version: 0 });
  await expect(store.write("acme", FIRST, BY_GATEWAY)).rejects.toBe(failure);
  expect(await store.read("acme")).toEqual({ budget: {}, version: 0 });
});
