import { expect, test } from "vitest";
import { LaterError } from "../../../core/jobs/job.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import { DAY_MS } from "../../../core/util/durations.ts";
import type { Definition, StoredAutomation } from "../automation.ts";
import { insertAutomation } from "../automation-store.ts";
import { addRun, endRun, type RunEnd, RunStore, suspendRun } from "../run-store.ts";
import { admitRun } from "./admit-run.ts";
import { blameDailyLimit, costLimit, dayOf, isReserved, reachedLimit } from "./daily-limits.ts";
import { countCost, LimitStore } from "./limit-store.ts";

const DAY = 20_000;
const NOON = (DAY + 0.5) * DAY_MS;
const spent = (cost: number, running = 0) => ({ runs: 1, cost, running });

test("a day lasts from midnight to midnight", () => {
  expect([-1, 0, DAY_MS - 1].map((ms) => dayOf(DAY * 86_400_000 + ms))).toEqual([DAY - 1, DAY, DAY]);
});

test.each([
  [{}, null],
  [{ maxCost: "1" }, null],
  [{ maxRunsPerDay: 1, maxCostPerDay: "2" }, "1 run"],
  [{ maxRunsPerDay: 2, maxCostPerDay: "2" }, "2 credits"],
  [{ maxCostPerDay: "1" }, "1 credits"],
  [{ maxCostPerDay: "2.000001" }, null],
])("a run that has cost 2 credits reaches of %j the limit %s", (limits, reached) => {
  expect(reachedLimit(limits, spent(2e6))).toBe(reached);
});

test("only runs that work reserve credits, and only those of a daily limit", () => {
  expect(isReserved({ maxCostPerDay: "3" }, spent(0, 1))).toBe(true);
  expect(isReserved({ maxCost: "9", maxCostPerDay: "3" }, spent(0))).toBe(false);
  expect(isReserved({ maxCost: "9" }, spent(0, 1))).toBe(false);
});

test.each([
  [{}, 0, undefined],
  [{ maxCost: "9" }, 0, "9"],
  [{ maxCost: "3.0", maxCostPerDay: "5" }, 0, "3.0"],
  [{ maxCost: "3.000001", maxCostPerDay: "5" }, 0, "3"],
  [{ maxCostPerDay: "5" }, 1_500_000, "4.5"],
  [{ maxCostPerDay: "1" }, 0, "0"],
])("after 2 credits of the day, a run with %j and %i millionths of its own may cost %s", (limits, counted, limit) => {
  expect(costLimit(limits, spent(2e6), counted)).toBe(limit);
});

test("the daily limit is not blamed for other failures, or for a cost within it", () => {
  const end: RunEnd = { status: "failed", cost: "2.000001", answer: null, error: { code: "BUDGET_EXCEEDED", message: "Too much." } };
  const daily = { maxCostPerDay: "5" };
  const blamed = { code: "BUDGET_EXCEEDED", message: expect.stringContaining("daily limit of 5 credits") };
  expect(blameDailyLimit(end, daily, "2")).toEqual({ ...end, error: blamed });
  expect([blameDailyLimit(end, {}, "2"), blameDailyLimit(end, daily, undefined)]).toEqual([end, end]);
  const others: RunEnd[] = [
    { ...end, cost: "2" },
    { ...end, cost: null },
    { ...end, error: { code: "AGENT_FAILED", message: "It exited." } },
    { status: "cancelled", cost: "3", answer: null },
  ];
  expect(others.map((other) => blameDailyLimit(other, daily, "2"))).toEqual(others);
});

/** Stores the automations `a` and `b`, with the queued runs `a1` to `a3` and `b1` to `b3`. */
async function stored(limits: Partial<Definition>) {
  const { storage } = await openTestStorage();
  const transact = (statements: Statement[]) => storage.transact({ kind: "registry", tenantId: "acme" }, statements);
  const definition = { prompt: "Go", session: "new", triggers: [], overlap: "allow", catchUp: "one", timeoutMinutes: 1, report: "never" };
  const automation = (id: string, changed: Partial<Definition> = {}): StoredAutomation =>
    stub({
      ...{ id, name: id, definition: { ...definition, ...limits, ...changed }, state: "active", problem: null, anchor: 1, nextAt: null },
      ...{ secrets: null, sessionId: null, createdBy: "ada", createdAt: 1, updatedAt: 1, version: 1 },
    });
  for (const id of ["a", "b"]) {
    const added = [1, 2, 3].flatMap((number) => addRun(automation(id), { id: `${id}${number}`, cause: "user", plannedAt: number }, 1));
    await transact([...insertAutomation(automation(id), 9, BY_GATEWAY), ...added]);
  }
  const limitStore = new LimitStore(storage);
  const read = async (id: string) => (await new RunStore(storage).read("acme", id)) ?? expect.fail(`${id} does not exist`);
  /** Returns the cost limit of a run that may work, or the time for which it has to wait, in ms. */
  const admit = async (id: string, changed: Partial<Definition> = {}, time = NOON) => {
    const run = await read(id);
    return admitRun({ storage, limitStore, now: () => time }, "acme", automation(run.automationId, changed), run).then(
      (admitted) => admitted?.definition.maxCost,
      (error: unknown) => (error instanceof LaterError ? error.at - time : error),
    );
  };
  return { transact, read, admit, use: async (id: string, day = DAY) => limitStore.dailyUse("acme", await read(id), day) };
}

test("a day counts each part of a run's cost once, for its automation, and never goes back", async () => {
  const { transact, read, admit, use } = await stored({});
  for (const id of ["a1", "a2", "b1"]) await admit(id);
  for (const credits of ["1", "2.5", "2.5", "2"]) await transact(countCost("a1", DAY, credits));
  await transact(countCost("a2", DAY - 1, "1"));
  expect(await use("a1")).toEqual({ runs: 2, cost: 3_500_000, running: 1 });
  expect(await use("a1", DAY - 1)).toMatchObject({ cost: 3_500_000 });
  expect(await use("b2")).toEqual({ runs: 1, cost: 0, running: 1 });
  expect(await read("a1")).toMatchObject({ countedCost: 2_500_000, cost: null });
  await transact(suspendRun(await read("a2")));
  await transact(endRun(await read("a1"), { status: "cancelled", cost: null, answer: null }, 2));
  expect(await use("a3", DAY + 1)).toEqual({ runs: 0, cost: 0, running: 0 });
  await transact(countCost("a1", DAY + 1, "3"));
  expect(await use("a3", DAY + 1)).toEqual({ runs: 0, cost: 500_000, running: 0 });
  expect(await read("a1")).toMatchObject({ countedCost: 3_000_000, cost: "3" });
});

test("a run waits while others have reserved the day, and until midnight once it is spent, and one that works continues", async () => {
  const { transact, read, admit } = await stored({ maxCost: "4", maxCostPerDay: "5" });
  expect(await admit("a1", { maxCost: "3" })).toBe("3");
  expect(await admit("a2")).toBe(2000);
  expect(await admit("a1", { maxCost: "1" })).toBe("3");
  expect(await admit("a1", { maxCostPerDay: "2" })).toBe("2");
  await transact(countCost("a1", DAY, "5"));
  expect(await admit("a1")).toBe("3");
  expect(await admit("a2")).toBe(DAY_MS / 2);
  expect(await read("a2")).toMatchObject({ status: "queued", heldBy: "dailyLimit" });
  expect(await admit("a2", { maxCost: "2" }, NOON + DAY_MS / 2)).toBe("2");
  const together = await Promise.all([admit("b1"), admit("b2")]);
  expect(together.filter((outcome) => outcome === "4")).toHaveLength(1);
});
