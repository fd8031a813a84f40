import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import type { Budget } from "../../generated/gateway/types.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { openTestStorage, registerSession } from "../core/storage/testing/test-storage.ts";
import { MIGRATIONS } from "../features/migrations.ts";
import { SessionLog } from "../sessions/log/session-log.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { BudgetStore } from "./budget-store.ts";
import { CreditLedger } from "./credit-ledger.ts";
import { fromMicros, toMicros } from "./credits.ts";
import { LedgerReader } from "./ledger-reader.ts";
import { balance, entries, grant } from "./testing/test-ledger.ts";
import { readUsage } from "./usage-report.ts";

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
      reserve: async (turnId: string = randomUUID(), total = "5", userId = "ada", least?: string) => {
        const reserved = await turns.reserve({ turnId, userId }, toMicros(total), least === undefined ? undefined : toMicros(least));
        return reserved === null ? null : fromMicros(reserved.amount);
      },
      release: (turnId: string) => turns.release(turnId),
    };
  };
  /** Writes the end of a turn into the log. */
  const logEnd = async (turnId: string, cost?: string, field: "credits" | "unchargedCredits" = "credits") => {
    const usage = { inputTokens: 10, outputTokens: 5, ...(cost === undefined ? {} : { [field]: cost }) };
    const seq = sessionLog.append({ type: "turn_complete", turnId, finalText: "", stopReason: "end_turn", usage });
    await sessionLog.whenCommitted(seq.seq);
  };
  return {
    logEnd,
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
    end: async (...ending: Parameters<typeof logEnd>) => {
      await logEnd(...ending);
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

test("a turn that failed without usage or did not run costs nothing", async () => {
  const { reserve, release, end, balance } = await ledgerWith("10");
  const [failed, withdrawn] = [randomUUID(), randomUUID()];
  await Promise.all([reserve(failed), reserve(withdrawn)]);
  await end(failed);
  await Promise.all([release(withdrawn), release(withdrawn)]);
  await release(randomUUID());
  await expect(reserve(withdrawn)).rejects.toMatchObject({ code: "INSUFFICIENT_CREDITS" });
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
  expect(await reserve(first)).toBe("11");
  await end(first, "7", "unchargedCredits");
  for (const total of ["7", "8"]) await expect(reserve(first, total)).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  const atOnce = await Promise.allSettled(Array.from({ length: 10 }, () => reserve(randomUUID(), "2")));
  expect(atOnce.filter(({ status }) => status === "fulfilled")).toHaveLength(2);
  later(2 * HOUR);
  expect(await reserve(randomUUID(), "11")).toBe("11");
  expect(await entries()).toEqual([]);
});

test("a turn of an agent without a price reserves nothing", async () => {
  const { ledger, sessionId } = await ledgerWith("1", { tenant: { day: { hard: "1" } } });
  const free = ledger.forSession(TENANT, sessionId, undefined);
  expect(await free.reserve({ turnId: randomUUID(), userId: "ada" }, 5e6)).toBeNull();
  expect([free.step, free.cost(null), free.isCharged]).toEqual([0, { total: 0 }, undefined]);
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
  ["the month of one member", { eachMember: { month: { hard: "1" } }, members: { ada: { month: { hard: "11" } } } }, 2 * HOUR, "month"],
])("the hard limit for %s holds until its end", async (_name, budget, remaining, period) => {
  const { storage, reserve, end, later } = await ledgerWith("100", budget);
  const turnId = randomUUID();
  await reserve(turnId);
  await end(turnId, "6");
  await reserve();
  const refusal = await reserve().catch((error: unknown) => error);
  expect((refusal as Error).message).toMatch("tenant" in budget ? /^The tenant's budget/ : /^The member's budget/);
  expect(refusal).toMatchObject({ code: "BUDGET_EXCEEDED", data: { retryAfterMs: remaining } });
  expect((refusal as Error).message).toContain(
    `of 11 credits a ${period} does not cover the turn. The next ${period} begins on 2027-01-01, at 00:00 UTC.`,
  );
  later(remaining - 1);
  await expect(reserve()).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  expect(await storage.query(REGISTRY, "SELECT data FROM journal WHERE type = 'budget.reached'", [])).toHaveLength(1);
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
  expect(await reserve(turnId, "6")).toBe("6");
  await end(turnId, "6");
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
  database.exec(MIGRATIONS.registry[0] ?? "");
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

test.each<[string, string | null, Budget, string]>([
  ["the balance", "10", { eachMember: { day: { hard: "10.000001" } } }, "INSUFFICIENT_CREDITS"],
  ["the budget", "100", { tenant: { day: { hard: "10" } } }, "BUDGET_EXCEEDED"],
  [
    "the budget without a grant",
    null,
    { tenant: { day: { soft: "1" }, month: { hard: "50" } }, eachMember: { day: { hard: "10" } } },
    "BUDGET_EXCEEDED",
  ],
])("%s has to cover only the least that a turn needs, and the rest keeps other turns out", async (_name, credits, budget, code) => {
  const { reserve } = await ledgerWith(credits, budget);
  const turnId = randomUUID();
  await reserve(turnId);
  const message = expect.stringMatching(code === "BUDGET_EXCEEDED" ? "of 10 credits a day" : "balance");
  await expect(reserve(turnId, "30", "ada", "10.000001")).rejects.toMatchObject({ code, message });
  expect(await reserve(turnId, "30", "ada", "10")).toBe("30");
  await expect(reserve(randomUUID(), "0", code === "BUDGET_EXCEEDED" ? "ada" : "bob")).rejects.toMatchObject({ code });
});

test("a turn stays charged or uncharged, also if it reserves nothing, and after its release", async () => {
  const { storage, ledger, sessionId, entries } = await ledgerWith(null);
  const turns = ledger.forSession(TENANT, sessionId, { reserve: "0" });
  const twice = async (turnId: string) => [
    await turns.reserve({ turnId, userId: "ada" }, 0),
    await turns.reserve({ turnId, userId: "ada" }, 0),
  ];
  expect(await twice("early")).toEqual(Array(2).fill({ amount: 0, isCharged: false }));
  await grant(storage, TENANT, "10");
  expect(await twice("late")).toEqual(Array(2).fill({ amount: 0, isCharged: true }));
  for (const turnId of ["early", "late"]) await turns.release(turnId);
  expect([await turns.isCharged?.("early"), await turns.isCharged?.("late")]).toEqual([false, true]);
  await ledger.chargeCheck(TENANT, sessionId, "late", toMicros("2"));
  await expect(turns.reserve({ turnId: "late", userId: "ada" }, 1)).rejects.toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  expect((await entries()).map(({ kind, amount }) => `${kind} ${amount}`)).toEqual(["grant 10", "reservation 0", "spending -2"]);
});

test("several turns are covered together up to the budget of the member and the balance, without a reservation", async () => {
  const budget = { tenant: { day: { soft: "1" }, month: { hard: "100" } }, members: { ada: { day: { hard: "12" } } } };
  const { storage, ledger, sessionId, reserve, balance } = await ledgerWith(null, budget);
  const cover = (userId: string, credits: string) => ledger.checkCover({ tenantId: TENANT, sessionId, userId }, toMicros(credits), "all");
  await reserve();
  await reserve(randomUUID(), "5", "bob");
  await cover("ada", "7");
  await expect(cover("ada", "7.000001")).rejects.toMatchObject({
    code: "BUDGET_EXCEEDED",
    message: expect.stringContaining("The member's budget of 12 credits a day does not cover all."),
    data: { sessionId },
  });
  await cover("bob", "90");
  await grant(storage, TENANT, "20");
  await cover("bob", "20");
  await expect(cover("bob", "20.000001")).rejects.toMatchObject({ code: "INSUFFICIENT_CREDITS", data: { sessionId } });
  expect(await balance()).toBe("20");
});

test.each([
  ["100", ["grant 100", "reservation -5", "reservation -5", "spending -2", "release 5", "release 5"]],
  [null, []],
])("with a grant of %s, the check of an agent counts with its cost in place of its reservation", async (credits, expected) => {
  const { ledger, sessionId, reserve, entries } = await ledgerWith(credits, { tenant: { day: { hard: "10" } } });
  for (const turnId of ["used", "unused"]) await reserve(turnId);
  await ledger.chargeCheck(TENANT, sessionId, "used", toMicros("2"));
  await ledger.chargeCheck(TENANT, sessionId, "unused", 0);
  expect((await entries()).map(({ kind, amount }) => `${kind} ${amount}`)).toEqual(expected);
  await expect(reserve(randomUUID(), "8.000001")).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  expect(await reserve(randomUUID(), "8")).toBe("8");
});

test("orphans are released in the one session that is named, or in all that can be read", async () => {
  const { storage, ledger, of } = await ledgerWith(null, { tenant: { day: { hard: "100" } } });
  const sessions = ["a", "b", "c"];
  for (const id of sessions) await of(id).reserve();
  await grant(storage, TENANT, "100");
  for (const id of sessions) await of(id).reserve();
  const counted = () => storage.query(REGISTRY, "SELECT amount FROM credit_sums WHERE period = '2026-12' AND user_id = ''", []);
  await ledger.releaseOrphans(TENANT, async () => new Set(), "b");
  expect(await counted()).toEqual([{ amount: toMicros("20") }]);
  await ledger.releaseOrphans(TENANT, async (id) => (id === "a" ? null : new Set()));
  expect(await counted()).toEqual([{ amount: toMicros("10") }]);
});

test("a soft limit is recorded with its amount for each member who exceeds it, beside limits that hold", async () => {
  const budget = { tenant: { day: { hard: "100" }, month: { soft: "15" } }, eachMember: { day: { soft: "4.5" } } };
  const { storage, reserve } = await ledgerWith("100", budget);
  for (const userId of ["ada", "bob", "ada"]) await reserve(randomUUID(), "5", userId);
  const change = '{"before":null,"after":{"limit":"4.5"}}';
  expect(await storage.query(REGISTRY, "SELECT subject, change FROM journal WHERE type = 'budget.exceeded' ORDER BY sequence", [])).toEqual(
    [
      { subject: "members/ada", change },
      { subject: "members/bob", change },
    ],
  );
});

test("a turn that has just ended counts with its cost for the budget of the next ones", async () => {
  const { ledger, sessionId, reserve, logEnd } = await ledgerWith("100", { tenant: { day: { hard: "20" }, month: { soft: "90" } } });
  const [first, second] = [randomUUID(), randomUUID()];
  await Promise.all([reserve(first), reserve(second)]);
  await logEnd(first, "11");
  await expect(reserve()).rejects.toMatchObject({ code: "BUDGET_EXCEEDED" });
  await logEnd(second, "1");
  await ledger.checkCover({ tenantId: TENANT, sessionId, userId: "ada" }, toMicros("8"), "all");
});

test("a turn that has just ended has returned its reservation, and is in all reports", async () => {
  const { storage, reserve, logEnd } = await ledgerWith("9");
  const reader = new LedgerReader(storage);
  const runTurn = async () => {
    const turnId = randomUUID();
    await reserve(turnId);
    await logEnd(turnId, "1");
  };
  await runTurn();
  await runTurn();
  expect(await reader.balance(TENANT)).toEqual({ available: "7", reserved: "0", charged: true });
  await runTurn();
  expect(await reader.newest(TENANT, { kind: "spending" }, 100, 100)).toHaveLength(3);
  await runTurn();
  expect(await readUsage(storage, TENANT, { by: "agent", reader: "ada", offset: 0, limit: 1 })).toMatchObject([{ credits: "4" }]);
  await runTurn();
  let csv = "";
  for await (const part of reader.exportCsv(TENANT, {})) csv += part;
  expect(csv.match(/spending/g)).toHaveLength(5);
});
