import { expect, test } from "vitest";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import { ApiKeyStore, type StoredKey } from "./api-key-store.ts";

const KEY: Omit<StoredKey, "number"> = {
  id: "k3v9x2pa",
  name: "CI",
  permissions: ["session:read"],
  allowedAddresses: [],
  hash: "hash",
  previousHash: null,
  previousExpiresAt: null,
  expiresAt: null,
  lastUsedAt: null,
  createdBy: "eve",
  createdAt: 1,
  version: 1,
};

test("a member who is removed while a key is made for them has none when they return", async () => {
  const { storage } = await openTestStorage();
  const store = new ApiKeyStore(storage);
  const registry = { kind: "registry", tenantId: "acme" } as const;
  const add = "INSERT INTO members (user_id, role, created_at, updated_at, removed) VALUES ('eve', 'member', 1, 1, 1)";
  await storage.transact(registry, [{ sql: add, params: [] }]);
  await expect(store.insert("acme", KEY, 2, BY_GATEWAY)).rejects.toMatchObject({ code: "FORBIDDEN" });
  await storage.transact(registry, [{ sql: "UPDATE members SET removed = 0", params: [] }]);
  expect(await store.read("acme", KEY.id)).toBeNull();
  await store.insert("acme", KEY, 1, BY_GATEWAY);
  expect(await store.read("acme", KEY.id)).toMatchObject(KEY);
  await expect(store.insert("acme", { ...KEY, id: "k3v9x2pb" }, 1, BY_GATEWAY)).rejects.toMatchObject({ failure: "condition" });
  const outdated = { ...KEY, number: 1, version: 0 };
  const changes = [
    () => store.update("acme", outdated, { name: "Late", permissions: [], allowedAddresses: [], expiresAt: null }, BY_GATEWAY),
    () => store.rotate("acme", outdated, "late", null, BY_GATEWAY),
    () => store.delete("acme", outdated, BY_GATEWAY),
  ];
  for (const change of changes) await expect(change()).rejects.toMatchObject({ failure: "condition" });
});
