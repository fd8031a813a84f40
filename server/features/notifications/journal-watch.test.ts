import { expect, test } from "vitest";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { JournalWatch, type JournalWatchOptions } from "./journal-watch.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;

test("each failure is told to whoever it concerns, the owners if that person has left", async () => {
  const { storage } = await openTestStorage();
  const watch = new JournalWatch({
    storage,
    members: {
      read: async (_tenantId: string, userId: string) => ({ removed: userId === "eve" ? 1 : 0, role: "member" }),
      list: async () => [{ user_id: "owner", role: "owner" }],
    },
  } as unknown as JournalWatchOptions);
  const told = async (type: string, subject: string, data: object) => {
    const entry = { sequence: 1, id: "e", type, subject, time: 5, actor: "system", correlation_id: null, address: null, change: null };
    await storage.transact(ACME, await watch.read("acme", [{ ...entry, data: JSON.stringify(data) }]));
    const sql = "SELECT input FROM jobs ORDER BY number DESC LIMIT 1";
    return JSON.parse((await storage.query<{ input: string }>(ACME, sql, []))[0]?.input ?? "null");
  };
  const dead = { type: "webhook.deliver", userId: "eve" };
  expect(await told("job.dead", "jobs/j1", dead)).toMatchObject({ userId: "owner", kind: "jobDead", subject: "jobs/j1" });
  const disabled = { reason: "gone", owner: "bob" };
  expect(await told("webhook.disabled", "webhooks/w1", disabled)).toMatchObject({ userId: "bob", kind: "webhookDisabled" });
  const reached = { userId: "owner", text: expect.stringContaining("ada has reached the hard limit for this day") };
  expect(await told("budget.reached", "members/ada", { period: "day" })).toMatchObject(reached);
  const exceeded = await told("budget.exceeded", "members/ada", { period: "day" });
  expect(exceeded).toMatchObject({ userId: "ada", kind: "budgetExceeded", key: "day 1970-01-01" });
  // A notification that cannot be sent is not told by another one.
  expect(await told("job.dead", "jobs/j2", { type: "notification.deliver", userId: "ada" })).toEqual(exceeded);
});
