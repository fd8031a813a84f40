import { expect, test } from "vitest";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { InboxOperations } from "./inbox/inbox-operations.ts";
import { recipientsOf } from "./recipients.ts";

test.each([
  [{ userId: "bob", isListed: true }, /^passed/],
  [{ userId: "eve", isListed: true }, /^NOT_FOUND/],
  [{ userId: "bob", isListed: false }, /^NOT_FOUND/],
])("a member reads and archives only the listed items of their own inbox: %j", async (item, outcome) => {
  const inbox = new InboxOperations(stub({ find: async () => ({ ...item, entry: {} }), change: pass }), Date.now);
  const call = stub({ membership: memberWithout(), storeResponse: () => [] });
  for (const name of ["read", "archive"] as const) expect(await outcomeOf(() => inbox[name]({ itemId: "item" }, call))).toMatch(outcome);
});

test.each([
  [{ role: "admin", removed: 0 }, "bob"],
  [{ role: "admin", removed: 1 }, "ada"],
  [{ role: "member", removed: 0 }, "ada"],
])("a notification goes to the owners unless its recipient may read it: %j", async (row, recipient) => {
  const list = async () => [
    { user_id: "ada", role: "owner" },
    { user_id: "dan", role: "admin" },
  ];
  expect(await recipientsOf(stub({ read: async () => row, list }), "acme", ["bob"], "billing:read")).toEqual([recipient]);
});
