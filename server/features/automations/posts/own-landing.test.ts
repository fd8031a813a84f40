import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import type { StoredAutomation } from "../automation.ts";
import { insertAutomation } from "../automation-store.ts";
import { addRun } from "../run-store.ts";
import { findPushingRun } from "./own-work.ts";

test("a push to the pull request of a run is its own work while that is landing", async () => {
  const { storage } = await openTestStorage();
  const registry = { kind: "registry", tenantId: "acme" } as const;
  const execute = (sql: string) => storage.transact(registry, [{ sql, params: [] }]);
  const definition = { prompt: "Go", session: "new", triggers: [], overlap: "allow", catchUp: "one", timeoutMinutes: 1, report: "never" };
  const automation: StoredAutomation = stub({
    ...{ id: "tidy", name: "Tidy", definition, state: "active", problem: null, anchor: 1, nextAt: null },
    ...{ secrets: null, sessionId: null, createdBy: "ada", createdAt: 1, updatedAt: 1, version: 1 },
  });
  await storage.transact(registry, [
    ...insertAutomation(automation, 9, BY_GATEWAY),
    ...addRun(automation, { id: "run", cause: "user", plannedAt: 1 }, 1),
  ]);
  await execute(`INSERT INTO sessions (id, name, agent_type, metadata, created_by, created_at, updated_at, epoch, pull_request)
    VALUES ('session', '', '', '{}', '', 1, 1, 'e', '{"head":"tidy-up"}')`);
  await execute("UPDATE automation_runs SET session_id = 'session'");
  await execute(`INSERT INTO landings (id, session_id, queue, phase, has_lane, step, version, document)
    VALUES ('landing', 'session', 'queue', 'watch', 0, 1, 1, '{}')`);
  const pusherOf = async (branch: string) =>
    (await findPushingRun(storage, "acme", { ref: `refs/heads/${branch}`, after: "a" }, 2))?.automationId;
  expect([await pusherOf("tidy-up"), await pusherOf("main")]).toEqual(["tidy", undefined]);
  await execute("UPDATE landings SET queue = NULL");
  expect(await pusherOf("tidy-up")).toBeUndefined();
});
