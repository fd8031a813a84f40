import { expect, onTestFinished, test, vi } from "vitest";
import { addJob } from "../../core/jobs/add-job.ts";
import { ADA, apiOf, formWith } from "../../features/tenants/testing/test-tenants.ts";
import { ALL_SCOPES, PLATFORM_SCOPE } from "../database/tables/scopes.ts";
import { StatementCalls } from "../registries/statement-calls.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { PATIENT } from "../work/testing/two-gateways.ts";

const OPTIONS = { withTokens: true };
const AUTOMATION = { name: "Review", prompt: "Go", agentType: "echo" };

test("a start sends no statement for a tenant without work, and continues the work of the others", async () => {
  const cluster = await startTestCluster();
  const first = await cluster.start(OPTIONS);
  await first.app.opened;
  const later = addJob({ type: "member.stop_turns", input: { userId: "nobody" }, runAt: Date.now() + 3_600_000 });
  for (const tenantId of ["due", "orphaned"]) await first.cluster.storage.transact({ kind: "registry", tenantId }, later);
  const scheduled = { ...AUTOMATION, triggers: [{ type: "schedule", cron: "0 0 1 1 *", timeZone: "UTC" }] };
  expect(await apiOf(first.url, "stalled~ada")("POST", "automations", scheduled)).toMatchObject({ status: 201 });
  expect(await apiOf(first.url, "idle~ada")("POST", "automations", AUTOMATION)).toMatchObject({ status: 201 });
  for (const token of ["idle~ada", "live~ada", "unread~ada"]) await apiOf(first.url, token)("POST", "sessions", { agentType: "echo" });
  const unread = `SELECT FROM registry_journal entry
    WHERE sequence > (SELECT coalesce(min(sequence), 0) FROM registry_journal_readers WHERE tenant_id = 'idle') AND tenant_id = 'idle'`;
  await expect.poll(() => cluster.query(unread), PATIENT).toEqual([]);
  await first.close();
  await cluster.query(`
    INSERT INTO registries (tenant_id) SELECT 'empty-' || generate_series(1, 1000);
    UPDATE registry_jobs SET run_at = 0 WHERE tenant_id = 'due';
    UPDATE registry_jobs SET run_at = NULL, state = 'running', attempt = 1, started_at = 0, owner = '${first.cluster.id}.1' WHERE tenant_id = 'orphaned';
    DELETE FROM registry_journal_readers WHERE tenant_id = 'unread';
    DELETE FROM registry_jobs WHERE tenant_id = 'stalled';
    UPDATE registry_sessions SET status = 'ready' WHERE tenant_id = 'live'`);

  const calls = vi.spyOn(StatementCalls.prototype, "add");
  onTestFinished(() => calls.mockRestore());
  const second = await cluster.start(OPTIONS);
  await second.app.opened;
  await expect.poll(() => cluster.query("SELECT tenant_id FROM registry_jobs"), PATIENT).toEqual([{ tenant_id: "stalled" }]);
  await expect.poll(() => second.cluster.claims.keys.map((key) => second.cluster.claims.tenantOf(key)), PATIENT).toContain("live");
  const scopes = calls.mock.calls.map(([scope]) => scope);
  const tenantIds = new Set(scopes).difference(new Set(["", ALL_SCOPES, PLATFORM_SCOPE]));
  expect([...tenantIds].sort()).toEqual(["due", "live", "orphaned", "stalled", "unread"]);
  expect(scopes.length).toBeLessThan(100);
});

test("requests without a token see the changes of another gateway, also if its notifications are late", async () => {
  const cluster = await startTestCluster();
  const [a, b] = await Promise.all([cluster.start(OPTIONS), cluster.start(OPTIONS)]);
  await b.app.opened;
  b.cluster.changes.poll = () => undefined;
  const ada = apiOf(a.url, ADA);
  const atB = async (method: string, url: string) => (await b.request(method, new URL(url).pathname)).status;

  const { body } = await ada("POST", "automations", { ...AUTOMATION, triggers: [{ type: "webhook", scheme: "none" }] });
  expect(await atB("POST", body.webhookUrl)).toBe(202);

  const [file] = (await ada("POST", "files", formWith("notes.txt", "Notes"))).body.items;
  const key = (await ada("POST", "api-keys", { name: "Links", permissions: ["file:read"] })).body;
  const { url } = (await apiOf(a.url, key.key)("POST", `files/${file.id}/sign`, {})).body;
  expect(await atB("GET", url)).toBe(200);
  await ada("DELETE", `api-keys/${key.id}`);
  expect(await atB("GET", url)).toBe(403);
});
