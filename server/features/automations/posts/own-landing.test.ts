import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import type { StoredAutomation } from "../automation.ts";
import { insertAutomation } from "../automation-store.ts";
import { addRun } from "../run-store.ts";
import { findPushingRun } from "./own-work.ts";

test("the pull request and the merge of a run's landing are its own work", async () => {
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
  const pull_request = { head: { sha: "work" } };
  const webhooks = {
    branch: { ref: "refs/heads/tidy-up", after: "work" },
    opened: { action: "opened", pull_request },
    closed: { action: "closed", pull_request },
    merge: { ref: "refs/heads/main", after: "merge", head_commit: { tree_id: "tested" } },
    labeled: { action: "labeled", pull_request },
    colleague: { ref: "refs/heads/main", after: "theirs", head_commit: { tree_id: "theirs" } },
  };
  const ownWork = async (fields: object) => {
    await execute(
      `UPDATE landings SET document = '${JSON.stringify({ work: { head: "work" }, candidate: { tree: "tested" }, ...fields })}'`,
    );
    const runs = await Promise.all(Object.values(webhooks).map((body) => findPushingRun(storage, "acme", body, 2)));
    return Object.keys(webhooks).filter((_name, index) => runs[index]?.automationId === "tidy");
  };
  expect(await ownWork({ phase: "watch" })).toEqual(["branch", "opened"]);
  expect(await ownWork({ phase: "merge", isSent: true })).toEqual(["branch", "opened", "closed", "merge"]);
  await execute("UPDATE landings SET queue = NULL");
  expect(await ownWork({ phase: "landed", commit: "merge" })).toEqual(["opened", "closed", "merge"]);
});
