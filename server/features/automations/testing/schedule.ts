import { inspect } from "node:util";
import { JobRunner } from "../../../core/jobs/job-runner.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { Storage } from "../../../core/storage/storage.ts";
import { MIGRATIONS } from "../../migrations.ts";
import type { StoredAutomation } from "../automation.ts";
import { AutomationStore, insertAutomation } from "../automation-store.ts";
import { RUN_JOB } from "../run-store.ts";
import { fireJob } from "../triggers/fire-job.ts";

/*
 * An automation that is due every 20 ms: `node server/features/automations/testing/schedule.ts FOLDER`. Its runs only record that they happened. Prints a
 * line once it waits for its next time.
 */

const [root = ""] = process.argv.slice(2);
const registry = { kind: "registry", tenantId: "acme" } as const;
// Ends with the test that has started it.
process.stdin.once("end", () => process.kill(process.pid, "SIGKILL")).resume();

const fail = (fault: unknown) => {
  process.stderr.write(`${inspect(fault)}\n`);
  process.exit(1);
};
const { storage } = await Storage.open({ root, migrations: MIGRATIONS, openDatabases: 10, onFault: fail });
await storage.transact(registry, [
  { sql: "CREATE TABLE IF NOT EXISTS effects (run_id TEXT)", params: [] },
  // A long test has more runs than an automation keeps.
  { sql: "CREATE TRIGGER IF NOT EXISTS keep_runs BEFORE DELETE ON automation_runs BEGIN SELECT RAISE(IGNORE); END", params: [] },
]);
const automations = new AutomationStore(storage);
const jobs = new JobRunner({ storage, now: Date.now, logger: testLog(fail) });
// With this clock no planned time is late, so that a slow machine does not reach the limit of catching up.
jobs.defineJob(fireJob(automations, () => 0));
jobs.defineJob({
  type: RUN_JOB,
  timeLimit: 60_000,
  run: async ({ runId }: { runId: string }) => [
    { sql: "INSERT INTO effects (run_id) VALUES (?)", params: [runId] },
    { sql: "UPDATE automation_runs SET status = 'succeeded', ended_at = ? WHERE id = ?", params: [Date.now(), runId] },
  ],
});
if ((await automations.list(registry.tenantId, Number.MAX_SAFE_INTEGER, 1)).length === 0) {
  const now = Date.now();
  const automation: StoredAutomation = {
    ...{ number: 0, id: "a", name: "Often", state: "active", problem: null, anchor: now, nextAt: null, secrets: null, sessionId: null },
    definition: {
      ...{ prompt: "Go", session: "new", overlap: "allow", catchUp: "all", timeoutMinutes: 1, report: "never" },
      triggers: [{ type: "interval", seconds: 0.02 }],
    },
    ...{ createdBy: "ada", createdAt: now, updatedAt: now, version: 1 },
  };
  await storage.transact(registry, insertAutomation(automation, 1, BY_GATEWAY));
}
await jobs.openTenant(registry.tenantId);
process.stdout.write("waiting\n");
