import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { byUser, journalEntry } from "../../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { setSessionFields } from "../../sessions/session-store.ts";
import { readAutoMerges } from "./auto-merges.ts";

test.each([
  ["the member who has turned it on", ["bob auto_merge_enabled 2", "mia merge_requested 2"], ["bob"]],
  ["a request that the host may have granted late", ["bob merge_requested 2"], ["bob"]],
  ["nobody once it is cancelled", ["bob auto_merge_enabled 2", "mia auto_merge_cancelled 2"], []],
  ["nobody of an earlier pull request", ["mia auto_merge_enabled 1", "bob merge_requested 2"], ["bob"]],
])("an automatic merge belongs to %s", async (_name, entries, expected) => {
  const { storage } = await openTestStorage();
  const { id } = await registerSession(storage);
  const open = setSessionFields(id, stub({ pullRequest: { state: "open", number: 2 } }));
  for (const [userId = "", type, number] of entries.map((entry) => entry.split(" "))) {
    const draft = { type: `pull_request.${type}`, subject: `sessions/${id}`, data: { number: Number(number) } };
    await storage.transact({ kind: "registry", tenantId: "acme" }, [open, journalEntry(byUser(userId), stub(draft))]);
  }
  expect((await readAutoMerges(storage, "acme")).map(({ userId }) => userId)).toEqual(expected);
});
