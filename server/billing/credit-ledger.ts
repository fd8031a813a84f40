import type { AgentPricing, TurnUsage } from "../../generated/gateway/types.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import {
  chargeTurn,
  countUnchargedTurn,
  heldWhere,
  lateUsageStatements,
  releaseSession,
  releaseTurn,
  type SideQuestionIds,
  sideQuestionStatements,
} from "../core/storage/credit-entries.ts";
import { BY_GATEWAY, type EntryDraft, eventEntry, journalEntry } from "../core/storage/journal-entry.ts";
import type { Statement } from "../core/storage/requests.ts";
import type { Storage } from "../core/storage/storage.ts";
import { type AppliedLimit, limitsFor } from "./budget.ts";
import type { BudgetStore } from "./budget-store.ts";
import { fromMicros, toMicros, turnCost } from "./credits.ts";
import type { ChargedTurn, ReservedCredits, TurnCredits } from "./turn-charges.ts";

const RESERVED = "(SELECT coalesce(-sum(amount), 0) FROM credit_ledger WHERE turn_id = ? AND kind IN ('reservation', 'release'))";
const FIRST_RESERVATION = "SELECT turn_time FROM credit_ledger WHERE turn_id = ? AND kind = 'reservation' LIMIT 1";
const IS_SETTLED = "EXISTS (SELECT 1 FROM credit_ledger WHERE turn_id = ? AND kind IN ('release', 'spending'))";
const FROM_UNCHARGED = "FROM uncharged_turns WHERE session_id = ? AND turn_id = ?";
const BALANCE = "coalesce((SELECT amount FROM credit_sums WHERE period = '' AND user_id = ''), 0)";

/** Whether a turn is charged. It is not if it was accepted before the first grant. Parameters: session and turn. */
const IS_CHARGED = `(EXISTS (SELECT 1 FROM credit_ledger WHERE kind = 'grant') AND NOT EXISTS (SELECT 1 ${FROM_UNCHARGED}))`;

/** Credits that turns have spent or reserved. Parameters: the name of a day or month, and a user or `''`. */
const SPENT = "coalesce((SELECT amount FROM credit_sums WHERE period = ? AND user_id = ?), 0)";

/** Finds a row if the tenant is charged, and its balance is below an amount. */
const LACKS_BALANCE = `SELECT 1 WHERE EXISTS (SELECT 1 FROM credit_ledger WHERE kind = 'grant') AND ${BALANCE} < ?`;

type Payer = Pick<Reservation, "tenantId" | "sessionId" | "userId">;

/**
 * Append-only credit ledger of all tenants; the sum of the entries is the balance. A turn reserves credits before the agent is called, and
 * more while it runs. It is charged when its end is applied to the registry, see `accountsOf`. Turns that are accepted before a tenant's
 * first grant are never charged: they reserve and count against the budget only.
 */
export class CreditLedger {
  readonly #storage: Storage;
  readonly #budgets: Pick<BudgetStore, "read">;
  readonly #now: () => number;
  /** The last rejection that the journal has for each limit, as its period and amount. */
  readonly #reported = new Map<string, string>();

  constructor(storage: Storage, budgets: Pick<BudgetStore, "read">, now: () => number) {
    this.#storage = storage;
    this.#budgets = budgets;
    this.#now = now;
  }

  /**
   * Returns the credits that the turns of a session are charged to.
   *
   * @param uncovered type of the session's agent, if it is one of `uncoveredAgents`
   */
  forSession(tenantId: string, sessionId: string, pricing: AgentPricing | undefined, uncovered?: string): TurnCredits {
    // Also without a price, because a queued turn may have reserved credits before the price was removed.
    const release = async (turnId: string) => {
      await this.#storage.transact(registryOf(tenantId), releaseTurn(sessionId, turnId, this.#now()));
    };
    const chargeLate = async ({ turnId, userId }: ChargedTurn, usage: TurnUsage) => {
      await this.#storage.applyWal({ tenantId });
      await this.#storage.transact(registryOf(tenantId), lateUsageStatements(usage, { sessionId, turnId, userId }, this.#now()));
    };
    if (pricing === undefined) {
      const reserve: TurnCredits["reserve"] = async ({ userId }) => {
        if (uncovered !== undefined) await this.checkUncovered({ tenantId, sessionId, userId }, uncovered);
        return null;
      };
      return { step: 0, reserve, cost: () => ({ total: 0 }), release, chargeLate };
    }
    const step = toMicros(pricing.reserve);
    return {
      step,
      reserve: ({ turnId, userId }, total, least = total) =>
        this.#reserve({ turnId, userId, tenantId, sessionId, total, least }, total === step),
      cost: (usage: TurnUsage | null) => turnCost(pricing, usage),
      isCharged: async (turnId) => (await this.#state({ turnId, userId: "", tenantId, sessionId, total: 0, least: 0 })).isCharged === 1,
      release,
      chargeLate,
    };
  }

  /**
   * Checks that the budget lets a member use an agent that it does not cover.
   *
   * @throws GatewayError BUDGET_EXCEEDED
   */
  async checkUncovered({ tenantId, sessionId, userId }: Payer, agentType: string): Promise<void> {
    const { budget } = await this.#budgets.read(tenantId);
    if (budget.rejectUncovered !== true || limitsFor(budget, userId, this.#now()).length === 0) return;
    const message = `The budget rejects the agent "${agentType}", because it has no price. An owner or billing administrator can set one.`;
    throw new GatewayError("BUDGET_EXCEEDED", message, { sessionId });
  }

  /**
   * Checks that balance and budget cover several turns together. Reserves nothing.
   *
   * @param amount in millionths
   * @param purpose names the turns in the error
   * @throws GatewayError BUDGET_EXCEEDED, INSUFFICIENT_CREDITS
   */
  async checkCover(payer: Payer, amount: number, purpose: string): Promise<void> {
    const { tenantId, sessionId, userId } = payer;
    await this.#storage.applyWal({ tenantId });
    const limits = limitsFor((await this.#budgets.read(tenantId)).budget, userId, this.#now());
    const exceeded = await this.#budgetRejection(payer, limits, amount, purpose);
    if (exceeded !== null) throw exceeded;
    if ((await this.#storage.query(registryOf(tenantId), LACKS_BALANCE, [amount])).length === 0) return;
    throw new GatewayError("INSUFFICIENT_CREDITS", `The tenant's balance does not cover ${purpose}.`, { sessionId });
  }

  /** Charges a check of an agent, in millionths, and releases its reservation. It has no log whose end would do that. */
  async chargeCheck(tenantId: string, sessionId: string, turnId: string, amount: number): Promise<void> {
    const now = this.#now();
    const charge = amount === 0 ? [] : [chargeTurn(sessionId, turnId, amount, now), countUnchargedTurn(sessionId, turnId, amount)];
    await this.#storage.transact(registryOf(tenantId), [...charge, ...releaseTurn(sessionId, turnId, now)]);
  }

  /** Charges a question to an agent outside of its session's turns, and releases its reservation. @param usage with its cost */
  async chargeSideQuestion(tenantId: string, ids: SideQuestionIds, usage: TurnUsage): Promise<void> {
    await this.#storage.transact(registryOf(tenantId), sideQuestionStatements(usage, ids, this.#now()));
  }

  /**
   * Releases all reservations of a session that is deleted, as its queued turns will never run. A turn that did run is still
   * charged when its end is applied.
   */
  async releaseSession(tenantId: string, sessionId: string): Promise<void> {
    await this.#storage.transact(registryOf(tenantId), releaseSession(sessionId, this.#now()));
  }

  /**
   * Releases the reservations of turns that will never end because an earlier process was killed before they were recorded. Call it when
   * the tenant is opened, before any of its turns runs.
   *
   * @param openTurns returns the turns of a session that are still to run; null if they are unknown: their reservations then stay
   * @param only the one session to examine, before it runs turns on this gateway
   */
  async releaseOrphans(
    tenantId: string,
    openTurns: (sessionId: string) => Promise<ReadonlySet<string> | null>,
    only?: string,
  ): Promise<void> {
    const [condition, params] = only === undefined ? ["TRUE", []] : ["session_id = ?", [only, only]];
    const sql = `SELECT session_id, turn_id FROM (${heldWhere(condition)}) AS held
      UNION ALL SELECT session_id, turn_id FROM uncharged_turns WHERE is_open = 1 AND ${condition}`;
    const held = await this.#storage.query<{ session_id: string; turn_id: string }>(registryOf(tenantId), sql, params);
    for (const [sessionId, turns] of Map.groupBy(held, ({ session_id }) => session_id)) {
      const open = await openTurns(sessionId);
      if (open === null) continue;
      const orphans = turns.filter(({ turn_id }) => !open.has(turn_id));
      await this.#storage.transact(
        registryOf(tenantId),
        orphans.flatMap(({ turn_id }) => releaseTurn(sessionId, turn_id, this.#now())),
      );
    }
  }

  /** @param isFirst whether the turn is about to be accepted */
  async #reserve(reservation: Reservation, isFirst: boolean): Promise<ReservedCredits> {
    const { tenantId, userId } = reservation;
    const { budget } = await this.#budgets.read(tenantId);
    const limits = limitsFor(budget, userId, this.#now());
    // A turn that has just ended may have cost more than it had reserved.
    if (isFirst && limits.some(({ hard }) => hard !== null)) await this.#storage.applyWal({ tenantId });
    const first = await this.#tryReserve(reservation, limits);
    if (first !== null) return first;
    const { isCharged, isKnown, reserved } = await this.#state(reservation);
    if (isKnown === 1 && reserved >= reservation.total) return { amount: reserved, isCharged: isCharged === 1 };
    // Turns that have just ended may not have returned their reservations yet.
    await this.#storage.applyWal({ tenantId });
    const second = await this.#tryReserve(reservation, limits);
    if (second !== null) return second;
    throw await this.#rejection(reservation, limits);
  }

  /** Reserves what the turn lacks, if balance and limits allow it. Returns null if it has reserved nothing. */
  async #tryReserve(reservation: Reservation, limits: readonly AppliedLimit[]): Promise<ReservedCredits | null> {
    const now = this.#now();
    const registry = registryOf(reservation.tenantId);
    const [charged, uncharged, ...exceeded] = await this.#storage.transact(registry, [
      reserveCharged(reservation, limits, now),
      reserveUncharged(reservation, limits, now),
      ...limits.flatMap(countExceeded),
    ]);
    // Apart from the reservation, because a transaction that may add a journal entry wakes its readers and all gateways.
    if (exceeded.includes(1)) await this.#storage.transact(registry, limits.flatMap(reportExceeded));
    return charged === 1 || uncharged === 1 ? { amount: reservation.total, isCharged: charged === 1 } : null;
  }

  async #state(reservation: Reservation): Promise<ReservationState> {
    const { sql, params } = reservationState(reservation);
    const [state] = await this.#storage.query<ReservationState>(registryOf(reservation.tenantId), sql, params);
    return state as ReservationState;
  }

  /** Returns the error for the first hard limit that does not cover an amount, and records that once; null if all do. */
  async #budgetRejection(
    { tenantId, sessionId }: Pick<Reservation, "tenantId" | "sessionId">,
    limits: readonly AppliedLimit[],
    amount: number,
    purpose: string,
  ): Promise<GatewayError | null> {
    for (const { period, name, userId, hard, endsAt } of limits) {
      if (hard === null) continue;
      const [row] = await this.#storage.query<{ spent: number }>(registryOf(tenantId), `SELECT ${SPENT} AS spent`, [name, userId]);
      if ((row?.spent ?? 0) + amount <= hard) continue;
      const [limit, state] = [JSON.stringify([tenantId, userId, period]), `${name} ${hard}`];
      if (this.#reported.get(limit) !== state) {
        this.#reported.set(limit, state);
        await this.#storage.transact(registryOf(tenantId), [
          eventEntry(BY_GATEWAY, limitEntry("budget.reached", { period, userId }, hard)),
        ]);
      }
      const whose = userId === "" ? "The tenant's budget" : "The member's budget";
      const until = new Date(endsAt).toISOString().slice(0, 10);
      const message = `${whose} of ${fromMicros(hard)} credits a ${period} does not cover ${purpose}. The next ${period} begins on ${until}, at 00:00 UTC. An owner or billing administrator can raise the limit.`;
      return new GatewayError("BUDGET_EXCEEDED", message, { sessionId, retryAfterMs: Math.max(0, endsAt - this.#now()) });
    }
    return null;
  }

  /** Returns the error that explains why nothing was reserved. */
  async #rejection(reservation: Reservation, limits: readonly AppliedLimit[]): Promise<GatewayError> {
    const { sessionId, least } = reservation;
    const { reserved, isCharged } = await this.#state(reservation);
    const exceeded = await this.#budgetRejection(reservation, limits, least - reserved, "the turn");
    if (exceeded !== null) return exceeded;
    // Another turn has returned its reservation in the meantime.
    if (isCharged === 0) return new GatewayError("BUDGET_EXCEEDED", "The budget does not cover the turn.", { sessionId });
    return new GatewayError("INSUFFICIENT_CREDITS", "The tenant's balance does not cover the turn.", { sessionId });
  }
}

const IS_UNREPORTED = "period = ? AND user_id = ? AND is_reported = 0 AND amount > ?";

/** Returns a statement without effect, which counts one changed row if `reportExceeded` has something to record. */
function countExceeded({ name, userId, soft }: AppliedLimit): Statement[] {
  return soft === null ? [] : [{ sql: `UPDATE credit_sums SET is_reported = 0 WHERE ${IS_UNREPORTED}`, params: [name, userId, soft] }];
}

/** Returns the statements that record once in each period that a soft limit is exceeded. */
function reportExceeded({ period, name, userId, soft }: AppliedLimit): Statement[] {
  if (soft === null) return [];
  return [
    { sql: `UPDATE credit_sums SET is_reported = 1 WHERE ${IS_UNREPORTED}`, params: [name, userId, soft] },
    journalEntry(BY_GATEWAY, limitEntry("budget.exceeded", { period, userId }, soft)),
  ];
}

function limitEntry(
  type: "budget.exceeded" | "budget.reached",
  { period, userId }: Pick<AppliedLimit, "period" | "userId">,
  amount: number,
): EntryDraft {
  const subject = userId === "" ? "billing/budget" : `members/${userId}`;
  return { type, subject, data: { period }, before: null, after: { limit: fromMicros(amount) } };
}

function registryOf(tenantId: string): { kind: "registry"; tenantId: string } {
  return { kind: "registry", tenantId };
}

/* Statements that reserve credits. Each has its conditions in it, so that turns which reserve at once cannot exceed a limit together. */

/** A turn that reserves credits until they reach a total, in millionths of a credit. */
interface Reservation extends ChargedTurn {
  readonly tenantId: string;
  readonly sessionId: string;
  readonly total: number;
  /** Total that balance and limits have to cover. */
  readonly least: number;
}

/** Row of `reservationState`. */
interface ReservationState {
  isCharged: 0 | 1;
  /** Whether credits were reserved for the turn at any time. */
  isKnown: 0 | 1;
  /** Credits that are reserved now, in millionths. */
  reserved: number;
}

/** Returns the query for the `ReservationState` of a turn. */
function reservationState({ sessionId, turnId }: Reservation): Statement {
  return {
    sql: `SELECT ${IS_CHARGED} AS "isCharged", coalesce((SELECT amount * is_open ${FROM_UNCHARGED}), ${RESERVED}) AS reserved,
      EXISTS (SELECT 1 ${FROM_UNCHARGED}) OR EXISTS (${FIRST_RESERVATION}) AS "isKnown"`,
    params: [sessionId, turnId, sessionId, turnId, turnId, sessionId, turnId, turnId],
  };
}

/** Returns the statement that reserves in the ledger what a turn lacks, if it is charged and if balance and limits allow it. */
function reserveCharged({ sessionId, turnId, userId, total, least }: Reservation, limits: readonly AppliedLimit[], now: number): Statement {
  const within = withinLimits(limits);
  return {
    sql: `INSERT INTO credit_ledger (kind, amount, session_id, turn_id, user_id, turn_time, created_at)
      SELECT 'reservation', -needed, ?, ?, ?, coalesce((${FIRST_RESERVATION}), ?), ?
      FROM (SELECT ? - held AS needed, ? - held AS least FROM (SELECT ${RESERVED} AS held) AS turn) AS lacking
      WHERE ${IS_CHARGED} AND (needed > 0 OR (needed = 0 AND NOT EXISTS (${FIRST_RESERVATION}))) AND NOT ${IS_SETTLED}
        AND ${BALANCE} >= least ${within.sql}`,
    params: [sessionId, turnId, userId, turnId, now, now, total, least, turnId, sessionId, turnId, turnId, turnId, ...within.params],
  };
}

/** Returns the statement that reserves of the budget what a turn lacks, if it is not charged and if the limits allow it. */
function reserveUncharged(
  { sessionId, turnId, userId, total, least }: Reservation,
  limits: readonly AppliedLimit[],
  now: number,
): Statement {
  const within = withinLimits(limits);
  return {
    sql: `INSERT INTO uncharged_turns (session_id, turn_id, user_id, turn_time, amount)
      SELECT ?, ?, ?, ?, ? FROM (SELECT ? - coalesce((SELECT amount ${FROM_UNCHARGED}), 0) AS least) AS lacking
      WHERE NOT ${IS_CHARGED} ${within.sql}
      ON CONFLICT (session_id, turn_id) DO UPDATE SET amount = excluded.amount
      WHERE uncharged_turns.is_open = 1 AND uncharged_turns.amount < excluded.amount`,
    params: [sessionId, turnId, userId, now, total, least, sessionId, turnId, sessionId, turnId, ...within.params],
  };
}

/** Returns the conditions that the hard limits cover the column `least`. */
function withinLimits(limits: readonly AppliedLimit[]): Statement {
  const hard = limits.filter((limit) => limit.hard !== null);
  return {
    sql: hard.map(() => `AND ${SPENT} + least <= ?`).join(" "),
    params: hard.flatMap((limit) => [limit.name, limit.userId, limit.hard]),
  };
}
