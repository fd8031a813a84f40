import { expect, test } from "vitest";
import type { AuditPage, InboxPage, JobPage, RecordedRun } from "../../../generated/gateway/types.ts";
import type { Job } from "../../core/jobs/job.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import type { StoredAutomation } from "./automation.ts";
import { AutomationStore, insertAutomation } from "./automation-store.ts";
import { type RunJobOptions, runJob } from "./run-job.ts";
import { addRun, RunStore } from "./run-store.ts";
import { AUTOMATIONS, AutomatedGateway, RUNS } from "./testing/automated-gateway.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;
const STEPS = [{ type: "agent", name: "a", prompt: "A secret" }] as const;
const AUTOMATION: StoredAutomation = {
  ...{ number: 0, id: "a", name: "Review", state: "active", problem: null, anchor: 0, nextAt: null, secrets: null, sessionId: null },
  definition: { steps: STEPS, session: "new", overlap: "skip", catchUp: "one", timeoutMinutes: 1, report: "never", triggers: [] },
  ...{ createdBy: "ada", createdAt: 0, updatedAt: 0, version: 1 },
};

test("a run whose job was cancelled has ended, and does not hold up the next one", async () => {
  const acme = await AutomatedGateway.start();
  const { id } = await acme.create();
  const run = await acme.run(id);
  const turn = await acme.agents.next();
  const { body } = await acme.call<JobPage>("GET", "/api/v1/jobs?type=automation.run");
  expect((await acme.call("POST", `/api/v1/jobs/${body.items[0]?.id}/cancel`)).status).toBe(200);
  await turn.cancelled;
  expect((await acme.call<RecordedRun>("GET", `${RUNS}/${run.id}`)).body.status).toBe("cancelled");
  expect((await acme.run(id)).status).toBe("queued");
});

test("a run whose job is dead has failed, can be repeated, and its owner is notified", async () => {
  const { storage } = await openTestStorage();
  const runs = new RunStore(storage);
  await storage.transact(ACME, insertAutomation(AUTOMATION, 1, BY_GATEWAY));
  await storage.transact(ACME, addRun(AUTOMATION, { id: "r", cause: "user", plannedAt: 1 }, 1));
  expect((await runs.read("acme", "r"))?.definition.steps).toEqual(STEPS);
  const job = runJob({ now: () => 5 } as unknown as RunJobOptions);
  await storage.transact(ACME, job.givenUp?.({ runId: "r", automationId: "a" }, { userId: "ada" } as Job, "dead") ?? []);
  const run = await runs.read("acme", "r");
  expect(run).toMatchObject({ status: "failed", endedAt: 5, error: { code: "INTERNAL" } });
  expect(run).toMatchObject({ keepsInput: true, definition: AUTOMATION.definition });
  const told = await storage.query(ACME, "SELECT user_id FROM jobs WHERE type = 'notification.notify'", []);
  expect(told).toEqual([{ user_id: "ada" }]);
});

test("deleting an automation withdraws its question, and the audit has neither prompts nor questions", async () => {
  const acme = await AutomatedGateway.start();
  const question = "Shall we publish the secret plan?";
  const { id } = await acme.create({ steps: [{ type: "approval", name: "decide", question }] });
  await acme.run(id);
  expect(await acme.watcher.next("inbox_item")).toMatchObject({ kind: "approval", text: question, closedAt: null });
  expect((await acme.call("DELETE", `${AUTOMATIONS}/${id}`)).status).toBe(204);
  expect(await acme.watcher.next("inbox_item")).toMatchObject({ closedAt: expect.any(String), unread: 0 });
  expect((await acme.call<InboxPage>("GET", "/api/v1/inbox")).body.unread).toBe(0);
  const { body } = await acme.call<AuditPage>("GET", `/api/v1/audit?subject=automations/${id}`);
  expect(JSON.stringify(body)).toContain("decide");
  expect(JSON.stringify(body)).not.toContain("secret plan");
});

test("read-only fields that an earlier release has stored in a definition are not read", async () => {
  const { storage } = await openTestStorage();
  const definition = { ...AUTOMATION.definition, id: "original", webhookUrl: "https://gateway.example/hooks/secret" };
  await storage.transact(ACME, insertAutomation({ ...AUTOMATION, definition }, 1, BY_GATEWAY));
  expect((await new AutomationStore(storage).read("acme", "a"))?.definition).toEqual(AUTOMATION.definition);
});
