import { expect, test } from "vitest";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import { ConversationStore } from "./conversation-store.ts";

test("a post that is sent while its session is deleted is not recorded, and does not fail", async () => {
  const { storage } = await openTestStorage();
  const store = new ConversationStore(storage, "acme", "slack");
  await store.writePost("deleted", "t1/0/0", "1.1");
  expect(await store.posts("deleted")).toEqual(new Map());
});
