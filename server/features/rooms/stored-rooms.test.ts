import { expect, test, vi } from "vitest";
import type { Change } from "#concordance-client";
import { stub } from "../../core/request/testing/access-checks.ts";
import { StoredRooms } from "./stored-rooms.ts";

test.each([
  { change: null, keepsLog: true },
  { change: { op: "delete", key: "chat", revision: 2 } as Change, keepsLog: false },
])("a room that leaves the store loses its log only if the store reports its deletion: $keepsLog", async ({ change, keepsLog }) => {
  const at = new Date().toISOString();
  const entries = [{ key: "chat", revision: 1, version: 1, value: { name: "Chat", createdAt: at, updatedAt: at } }];
  const observe = vi.fn(async (_namespace: string, _follow: (change: Change | null) => void) => () => undefined);
  const configuration = { observe, contents: async () => ({ entries }), readNow: async () => entries };
  const store = { mayHaveEntries: async () => true, tenant: async () => configuration };
  const forgotten = Promise.withResolvers<unknown[]>();
  const rooms = { define: vi.fn(), forget: (...given: unknown[]) => forgotten.resolve(given) };
  await new StoredRooms(stub({ tenantId: "acme", store, rooms: () => rooms, hidden: new Set() })).load();
  entries.length = 0;
  observe.mock.calls[0]?.[1](change);
  expect(await forgotten.promise).toEqual(["chat", { keepsLog }]);
});
