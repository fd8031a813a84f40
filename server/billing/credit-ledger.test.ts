import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import type { Budget } from "../../generated/gateway/types.ts";
import { Layout } from "../core/storage/layout.ts";
import { REGISTRY_MIGRATIONS } from "../core/storage/schema.ts";
import { openTestStorage, registerSession } from "../core/storage/testing/test-storage.ts";
import { SessionLog } from "../sessions/log/session-log.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { BudgetStore } from "./budget-store.ts";
import { CreditLedger } from "./credit-ledger.ts";
import { fromMicros, toMicros } from "./credits.ts";
import { balance, entries, grant } from "./testing/test-ledger.ts";

const TENANT = "acme";
const REGISTRY = { kind: "registry", tenantId: TENANT } as const;
const PRICING = { reserve: "5", turn: "1", inputTokens: "1", outputTokens: "2" };
const HOUR = 3_600_000;

/** A tenant with a session and so many credits; null for one that was never granted any. */
async function ledgerWith(credits: string | null, budget: Budget = {}) {
  const { storage, log } = await openTestStorage();
  const { id: sessionId } = await registerSession(storage);
  if (credits !== null) await grant(storage, TENANT, credits);
  let time = Date.parse("2026-12-31T22:00:00Z");
  const budgets = new BudgetStore(storage);
  await budgets.write(TENANT, budget, { actor: "system", address: null, correlationId: null });
  const ledger = new CreditLedger(storage, budgets, () => time);
  const sessionLog = new SessionLog(log, TENANT, sessionId, 0);
  const of = (session: string, tenantId = TENANT) => {
    const turns = ledger.forSession(tenantId, session, PRICING);
    return {
      reserve: async (turnId: string = randomUUID(), total = "5", userId = "ada") => {
        const reserved = await turns.reserve({ turnId, userId }, toMicros(total));
        return reserved === null ? null : fromMicros(reserved.amount);
      },
      release: (turnId: string) => turns.release(turnId),
    };
  };
  return {
    storage,
    sessionLog,
    ledger,
    sessionId,
    of,
    ...of(sessionId),
    balance: () => balance(storage, TENANT),
    entries: () => entries(storage, TENANT),
    later: (ms: number) => {
      time += ms;
    },
    /** Writes the end of a turn into the log, and waits until it was applied. */
    end: async (turnId: string, cost?: string, field: "credits" | "unchargedCredits" = "credits") => {
      const usage = { inputTokens: 10, outputTokens: 5, ...(cost === undefined ? {} : { [field]: cost }) };
      const seq = sessionLog.append({ type: "turn_complete", turnId, finalText: "", stopReason: "end_turn", usage });
      await sessionLog.whenCommitted(seq.seq);
      await storage.applyWal({ tenantId: TENANT });
    },
  };
}

test("a turn reserves credits, and is charged what it used", async () => {
  const { reserve, end, sessionId, ...ledger } = await ledgerWith("10");
  const turnId = randomUUID();
  expect(await reserve(turnId)).toBe("5");
  expect(await ledger.balance()).toBe("5");
  await end(turnId, "1.25");
  expect(await ledger.balance()).toBe("8.75");
  expect(await ledger.entries()).toEqual([
    { kind: "grant", amount: "10", sessionId: null, turnId: null },
    { kind: "reservation", amount: "-5", sessionId, turnId },
    { kind: "spending", amount: "-1.25", sessionId, turnId },
    { kind: "release", amount: "5", sessionId, turnId },
  ]);
});

test("a turn reserves up to a total, once, and nothing after its end", async () => {
  const { reserve, end, balance } = await ledgerWith("20");
  const turnId = randomUUID();
  expect(await Promise.all([reserve(turnId), reserve(turnId)])).toEqual(["5", "5"]);
  expect(await reserve(turnId, "12")).toBe("12");
  expect(await reserve(turnId, "12")).toBe("12");
  expect(await reserve(turnId, "7")).toBe("12");
  expect(await balance()).toBe("8");
  await expect(reserve(turnId, "20.000001")).rejects.toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  await end(turnId, "11");
  await expect(reserve(turnId, "12")).rejects.toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  expect(await balance()).toBe("9");
});

test("a turn that failed or did not run costs nothing", async () => {
  const { reserve, release, end, balance } = await ledgerWith("10");
  const [failed, withdrawn] = [randomUUID(), randomUUID()];
  await Promise.all([reserve(failed), reserve(withdrawn)]);
  await end(failed);
  await Promise.all([release(withdrawn), release(withdrawn)]);
  await release(randomUUID());
  expect(await balance()).toBe("10");
});

test.each([
  ["5", "5"],
  ["4.999999", null],
  ["0", null],
])("with %s credits a turn that reserves 5 gets %s", async (credits, reserved) => {
  const { reserve, sessionId, entries } = await ledgerWith(credits);
  const before = await entries();
  if (reserved !== null) {
    expect(await reserve()).toBe(reserved);
    return;
  }
  await expect(reserve()).rejects.toMatchObject({ code: "INSUFFICIENT_CREDITS", data: { sessionId } });
  expect(await entries()).toEqual(before);
});

test("turns that reserve at once never reserve more than there is", async () => {
  const { storage, of, balance } = await ledgerWith("52");
  const sessions = await Promise.all(Array.from({ length: 4 }, () => registerSession(storage)));
  const attempts = sessions.flatMap(({ id }) => Array.from({ length: 10 }, () => of(id).reserve()));
  const outcomes = await Promise.allSettled(attempts);
  expect(outcomes.filter(({ status }) => status === "fulfilled")).toHaveLength(10);
  expect(await balance()).toBe("2");
});

test.each([
  [{ tenant: { day: { hard: "11" } } }],
  [{ eachMember: { month: { hard: "11" } } }],
  [{ members: { ada: { day: { hard: "11" } } } }],
])("without a grant, turns count against the budget %j, and are not charged", async (budget) => {
  const { reserve, end, later, entries } = await ledgerWith(null, budget);
  const [first, failed] = [randomUUID(), randomUUID()];
  expect(await Promise.all([reserve(first), reserve(first), reserve(failed)])).toEqual(["5", "5", "5"]);
  await expect(reserve()).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  await expect(reserve(first, "6.000001")).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  await end(failed);
  expect(await reserve(first, "11")).toBe("11");
  await end(first, "7", "unchargedCredits");
  await expect(reserve(first, "8")).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  const atOnce = await Promise.allSettled(Array.from({ length: 10 }, () => reserve(randomUUID(), "2")));
  expect(atOnce.filter(({ status }) => status === "fulfilled")).toHaveLength(2);
  later(2 * HOUR);
  expect(await reserve(randomUUID(), "11")).toBe("11");
  expect(await entries()).toEqual([]);
});

test("a turn of an agent without a price reserves nothing", async () => {
  const { ledger, sessionId } = await ledgerWith("1", { tenant: { day: { hard: "1" } } });
  expect(await ledger.forSession(TENANT, sessionId, undefined).reserve({ turnId: randomUUID(), userId: "ada" }, 5e6)).toBeNull();
});

test("the first grant charges no earlier turn, even if it still runs, and the budget keeps counting them", async () => {
  const { storage, reserve, end, balance } = await ledgerWith(null, { tenant: { day: { hard: "12" } } });
  const running = randomUUID();
  await reserve(running);
  await grant(storage, TENANT, "6");
  expect(await reserve(running, "9")).toBe("9");
  await end(running, "8", "unchargedCredits");
  expect(await balance()).toBe("6");
  await expect(reserve()).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  expect(await reserve(randomUUID(), "4")).toBe("4");
  expect(await balance()).toBe("2");
});

test("without a grant, turns that will never run return their part of the budget", async () => {
  const { ledger, reserve, release, of, sessionId } = await ledgerWith(null, { tenant: { day: { hard: "20" } } });
  const [withdrawn, waiting, deleted] = [randomUUID(), randomUUID(), randomUUID()];
  await Promise.all([reserve(withdrawn), reserve(waiting), reserve(), of(deleted).reserve()]);
  await release(withdrawn);
  await ledger.releaseSession(TENANT, deleted);
  await ledger.releaseOrphans(TENANT, async () => new Set([waiting]), sessionId);
  await expect(reserve(randomUUID(), "15.000001")).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  expect(await reserve(randomUUID(), "15")).toBe("15");
});

test("one tenant's credits are nothing to another", async () => {
  const { storage, of, reserve } = await ledgerWith("10");
  const { id } = await registerSession(storage, "globex");
  await grant(storage, "globex", "1");
  await expect(of(id, "globex").reserve()).rejects.toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  await reserve();
  expect(await balance(storage, "globex")).toBe("1");
});

test("sums beyond what 32 bits hold are counted to the millionth", async () => {
  const { reserve, end, balance } = await ledgerWith("9000000000.000001");
  const turnId = randomUUID();
  expect(await reserve(turnId, "8000000000.000001")).toBe("8000000000.000001");
  await end(turnId, "7000000000.000001");
  expect(await balance()).toBe("2000000000");
});

test("a session that is deleted returns what its turns reserved, and what ran is charged all the same", async () => {
  const { storage, ledger, reserve, end, of, sessionId, balance } = await ledgerWith("20");
  const running = randomUUID();
  await Promise.all([reserve(running), reserve(), of((await registerSession(storage)).id).reserve()]);
  await ledger.releaseSession(TENANT, sessionId);
  expect(await balance()).toBe("15");
  await end(running, "1");
  expect(await balance()).toBe("14");
});

test("when a tenant is opened, the credits of turns that were never recorded return, and those of unreadable sessions stay", async () => {
  const { storage, ledger, reserve, of, sessionId, balance } = await ledgerWith("30");
  const waiting = randomUUID();
  const unreadable = (await registerSession(storage)).id;
  await Promise.all([reserve(waiting), reserve(), of(unreadable).reserve(), of(randomUUID()).reserve()]);
  const openTurns = async (id: string) => (id === unreadable ? null : new Set(id === sessionId ? [waiting] : []));
  await ledger.releaseOrphans(TENANT, openTurns);
  expect(await balance()).toBe("20");
  await ledger.releaseOrphans(TENANT, openTurns);
  expect(await balance()).toBe("20");
});

test.each([
  ["the day of the tenant", { tenant: { day: { hard: "11" } } }, 2 * HOUR, "day"],
  ["the month of the tenant", { tenant: { month: { hard: "11" } } }, 2 * HOUR, "month"],
  ["the day of each member", { eachMember: { day: { hard: "11" } } }, 2 * HOUR, "day"],
  ["the month of one member", { eachMember: { day: { hard: "1" } }, members: { ada: { month: { hard: "11" } } } }, 2 * HOUR, "month"],
])("the hard limit for %s holds until its end", async (_name, budget, remaining, period) => {
  const { reserve, end, later } = await ledgerWith("100", budget);
  const turnId = randomUUID();
  await reserve(turnId);
  await end(turnId, "6");
  await reserve();
  const refusal = await reserve().catch((error: unknown) => error);
  expect(refusal).toMatchObject({ code: "BUDGET_EXCEEDED", data: { retryAfterMs: remaining } });
  expect((refusal as Error).message).toContain(
    `of 11 credits a ${period} does not cover the turn. The next ${period} begins at 2027-01-01T00:00Z.`,
  );
  later(remaining - 1);
  await expect(reserve()).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  later(1);
  expect(await reserve()).toBe("5");
});

test("a limit of a member leaves the others alone, and a turn counts in the period in which it began", async () => {
  const { reserve, end, later } = await ledgerWith("100", { eachMember: { day: { hard: "5" } } });
  const turnId = randomUUID();
  await reserve(turnId);
  await expect(reserve()).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  expect(await reserve(randomUUID(), "5", "bob")).toBe("5");
  later(3 * HOUR);
  await end(turnId, "5");
  expect(await reserve()).toBe("5");
});

test.each(["100", null])("with a grant of %s, a soft limit is recorded once in each period, when it is exceeded", async (credits) => {
  const { storage, reserve, later } = await ledgerWith(credits, { tenant: { day: { soft: "10" } }, eachMember: { month: { soft: "14" } } });
  const recorded = () => storage.query(REGISTRY, "SELECT subject, data FROM journal WHERE type = 'budget.exceeded' ORDER BY sequence", []);
  await reserve();
  await reserve();
  expect(await recorded()).toEqual([]);
  await reserve();
  await reserve();
  const first = [
    { subject: "billing/budget", data: '{"period":"day"}' },
    { subject: "members/ada", data: '{"period":"month"}' },
  ];
  expect(await recorded()).toEqual(first);
  later(24 * HOUR);
  for (let turn = 0; turn < 3; turn++) await reserve();
  expect(await recorded()).toHaveLength(4);
});

test("a ledger that an older version wrote continues where it is, with the sums of its days", async () => {
  const root = await temporaryFolder();
  const path = new Layout(root).registry(TENANT);
  await mkdir(dirname(path), { recursive: true });
  const database = new Database(path);
  database.exec(REGISTRY_MIGRATIONS[0] ?? "");
  const time = Date.parse("2026-12-31T23:59:59Z");
  const add = database.prepare("INSERT INTO credit_ledger (kind, amount, session_id, turn_id, created_at) VALUES (?, ?, ?, ?, ?)");
  add.run("grant", 20_000_000, null, null, 1);
  add.run("reservation", -5_000_000, "s", "done", time);
  add.run("spending", -2_000_000, "s", "done", time + 5000);
  add.run("release", 5_000_000, "s", "done", time + 5000);
  add.run("reservation", -5_000_000, "s", "waiting", time);
  database.pragma("user_version = 1");
  database.close();
  const { storage } = await openTestStorage(root);
  await storage.transact(REGISTRY, []);
  const sums = () => storage.query(REGISTRY, "SELECT period, user_id, amount FROM credit_sums", []);
  expect(await sums()).toEqual([
    { period: "", user_id: "", amount: 13_000_000 },
    { period: "2026-12", user_id: "", amount: 7_000_000 },
    { period: "2026-12-31", user_id: "", amount: 7_000_000 },
  ]);
  const ledger = new CreditLedger(storage, new BudgetStore(storage), () => time + 10_000);
  await ledger.releaseOrphans(TENANT, async () => new Set());
  expect(await ledger.forSession(TENANT, "s", PRICING).reserve({ turnId: randomUUID(), userId: "ada" }, toMicros("5"))).toEqual({
    amount: toMicros("5"),
    isCharged: true,
  });
  expect(await balance(storage, TENANT)).toBe("13");
  expect(await sums()).toContainEqual({ period: "2026-12", user_id: "", amount: 2_000_000 });
});
