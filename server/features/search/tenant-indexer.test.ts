import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test, vi } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { NO_TENANT } from "./index/index-step.ts";
import { sqliteIndexes } from "./sqlite/indexes.ts";
import { TenantIndexer } from "./tenant-indexer.ts";

test("a session with new turns is applied once, before the step that reads it", async () => {
  const opened = await openTestStorage();
  onTestFinished(() => opened.close());
  const { storage } = opened;
  const indexes = sqliteIndexes(storage, () => undefined);
  const calls: string[] = [];
  vi.spyOn(storage, "applyWal").mockImplementation(async (scope) => {
    if ("sessionId" in scope) calls.push(scope.sessionId);
  });
  vi.spyOn(indexes, "state").mockResolvedValue({ exists: true, isLarge: true, newest: 1, isCurrent: null });
  vi.spyOn(indexes.writer, "call").mockImplementation(async (name) => {
    calls.push(name);
    return { ...NO_TENANT, sequence: 1 };
  });
  const logger = testLog(({ msg }) => calls.push(`${msg}`));
  const indexer = new TenantIndexer("acme", { storage, indexes, sources: { load: async () => [] }, model: null, logger });
  const [indexed, changed] = [randomUUID(), randomUUID()];
  const turnOf = (id: string) =>
    eventEntry(BY_GATEWAY, { type: "turn.started", subject: `sessions/${id}`, data: { turnId: randomUUID(), textLength: 1 } });
  await storage.transact({ kind: "registry", tenantId: "acme" }, [indexed, changed, changed].map(turnOf));
  await indexer.update();
  await indexer.update();
  expect(calls).toEqual(["step", changed, "step"]);
});
