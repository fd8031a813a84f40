import { expect, test } from "vitest";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../../../core/storage/testing/test-storage.ts";
import { readSession, updateSession } from "../../session-store.ts";
import { FormerReaders } from "./former-readers.ts";

test("a session that becomes private during the removal of an invited member stays private", async () => {
  const { storage } = await openTestStorage();
  const registry = { kind: "registry", tenantId: "acme" } as const;
  const { id } = await registerSession(storage);
  await storage.transact(registry, [updateSession(id, { members: ["bob", "mia"] }, 2)]);
  const removal = await new FormerReaders(storage, { statementsFor: async () => [] }).exclude("acme", ["bob"], BY_GATEWAY);
  await storage.transact(registry, [updateSession(id, { visibility: "private" }, 3)]);
  await storage.transact(registry, removal);
  expect(await readSession(storage, "acme", id)).toMatchObject({ visibility: "private", members: ["mia"] });
});
