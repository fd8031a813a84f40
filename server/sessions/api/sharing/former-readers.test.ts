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

test("the removal of an invited member does not return a private session to its removed creator", async () => {
  const { storage } = await openTestStorage();
  const registry = { kind: "registry", tenantId: "acme" } as const;
  const { id } = await registerSession(storage);
  await storage.transact(registry, [updateSession(id, { visibility: "private", members: ["bob", "mia"] }, 2)]);
  const readers = new FormerReaders(storage, { statementsFor: async () => [] });
  for (const userId of ["ada", "bob"]) await storage.transact(registry, await readers.exclude("acme", [userId], BY_GATEWAY));
  const visible = await Promise.all(["ada", "bob", "mia"].map((userId) => readers.privateSessionsOf("acme", userId)));
  expect(visible).toEqual([[], [], [id]]);
});
