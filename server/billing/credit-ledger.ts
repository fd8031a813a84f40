import type { AgentPricing, TurnUsage } from "../../generated/gateway/types.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { heldWhere, releaseSession, releaseTurn } from "../storage/credit-entries.ts";
import { BY_GATEWAY, journalEntry } from "../storage/journal-entry.ts";
import type { SqlValue, Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import { type AppliedLimit, limitsFor } from "./budget.ts";
import type { BudgetStore } from "./budget-store.ts";
import { fromMicros, toMicros, turnCost } from "./credits.ts";
import type { ChargedTurn, TurnCredits } from "./turn-charges.ts";

const RESERVED = "(SELECT coalesce(-sum(amount), 0) FROM credit_ledger WHERE turn_id = ? AND kind IN ('reservation', 'release'))";
const BALANCE = "coalesce((SELECT amount FROM credit_sums WHERE period = '' AND user_id = ''), 0)";
const SPENT = "coalesce((SELECT amount FROM credit_sums WHERE period = ? AND user_id = ?), 0)";
const IS_METERED = "EXISTS (SELECT 1 FROM credit_ledger WHERE kind = 'grant')";

/** A turn that reserves credits until they reach a total, in millionths of a credit. */
interface Reservation extends ChargedTurn {
  readonly tenantId: string;
  readonly sessionId: string;
  readonly total: number;
  /** Total that balance and limits have to cover. */
  readonly least: number;
}

/** State of a turn in the ledger. */
interface TurnState {
  isMetered: 0 | 1;
  /** Whether credits were reserved for the turn at any time. */
  isKnown: 0 | 1;
  /** Credits that are reserved now, in millionths. */
  reserved: number;
}

/**
 * Append-only credit ledger of all tenants; the sum of the entries is the balance. A turn reserves credits before the agent is called, and
 * more while it runs. It is charged when its end is applied to the registry, see `accountsOf`. A tenant that was never granted credits is
 * not charged.
 */
export class CreditLedger {
  readonly #storage: Storage;
  readonly #budgets: Pick<BudgetStore, "read">;
  readonly #now: () => number;

  constructor(storage: Storage, budgets: Pick<BudgetStore, "read">, now: () => number) {
    this.#storage = storage;
    this.#budgets = budgets;
    this.#now = now;
  }

  /** Returns the credits that the turns of a session are charged to. */
  forSession(tenantId: string, sessionId: string, pricing: AgentPricing | undefined): TurnCredits {
    if (pricing === undefined) return FREE;
    return {
      step: toMicros(pricing.reserve),
      reserve: ({ turnId, userId }, total, least = total) => this.#reserve({ turnId, userId, tenantId, sessionId, total, least }),
      cost: (usage: TurnUsage | null) => turnCost(pricing, usage),
      release: async (turnId) => void (await this.#storage.transact(registryOf(tenantId), [releaseTurn(sessionId, turnId, this.#now())])),
    };
  }

  /**
   * Releases all reservations of a session that is deleted, as its queued turns will never run. A turn that did run is still
   * charged when its end is applied.
   */
  async releaseSession(tenantId: string, sessionId: string): Promise<void> {
    await this.#storage.transact(registryOf(tenantId), [releaseSession(sessionId, this.#now())]);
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
    const [sql, params] = only === undefined ? [heldWhere("TRUE"), []] : [heldWhere("session_id = ?"), [only]];
    const held = await this.#storage.query<{ session_id: string; turn_id: string }>(registryOf(tenantId), sql, params);
    for (const [sessionId, turns] of Map.groupBy(held, ({ session_id }) => session_id)) {
      const open = await openTurns(sessionId);
      if (open === null) continue;
      const orphans = turns.filter(({ turn_id }) => !open.has(turn_id));
      await this.#storage.transact(
        registryOf(tenantId),
        orphans.map(({ turn_id }) => releaseTurn(sessionId, turn_id, this.#now())),
      );
    }
  }

  async #reserve(reservation: Reservation): Promise<number | null> {
    const { tenantId, turnId, userId } = reservation;
    const { budget } = await this.#budgets.read(tenantId);
    const limits = limitsFor(budget, userId, this.#now());
    if (await this.#tryReserve(reservation, limits)) return reservation.total;
    const { isMetered, isKnown, reserved } = await this.#state(tenantId, turnId);
    if (isKnown === 1 && reserved >= reservation.total) return reserved;
    if (isMetered === 0) return null;
    // Turns that have just ended may not have returned their reservations yet.
    await this.#storage.applyJournal({ tenantId });
    if (await this.#tryReserve(reservation, limits)) return reservation.total;
    throw await this.#refusal(reservation, limits);
  }

  /** Reserves what the turn lacks, if balance and limits allow it. */
  async #tryReserve({ tenantId, sessionId, turnId, userId, total, least }: Reservation, limits: readonly AppliedLimit[]): Promise<boolean> {
    const now = this.#now();
    const hard = limits.filter((limit) => limit.hard !== null);
    const first = "SELECT turn_time FROM credit_ledger WHERE turn_id = ? AND kind = 'reservation' LIMIT 1";
    const isOver = "EXISTS (SELECT 1 FROM credit_ledger WHERE turn_id = ? AND kind IN ('release', 'spending'))";
    const sql = `INSERT INTO credit_ledger (kind, amount, session_id, turn_id, user_id, turn_time, created_at)
      SELECT 'reservation', -needed, ?, ?, ?, coalesce((${first}), ?), ? FROM (SELECT ? - held AS needed, ? - held AS least FROM (SELECT ${RESERVED} AS held))
      WHERE ${IS_METERED} AND (needed > 0 OR (needed = 0 AND NOT EXISTS (${first}))) AND NOT ${isOver}
        AND ${BALANCE} >= least
      ${hard.map(() => `AND ${SPENT} + least <= ?`).join(" ")}`;
    const params: SqlValue[] = [sessionId, turnId, userId, turnId, now, now, total, least, turnId, turnId, turnId];
    for (const limit of hard) params.push(limit.name, limit.userId, limit.hard);
    const [reserved] = await this.#storage.transact(registryOf(tenantId), [{ sql, params }, ...limits.flatMap(reportExceeded)]);
    return reserved === 1;
  }

  async #state(tenantId: string, turnId: string): Promise<TurnState> {
    const sql = `SELECT ${IS_METERED} AS isMetered, ${RESERVED} AS reserved,
      EXISTS (SELECT 1 FROM credit_ledger WHERE turn_id = ? AND kind = 'reservation') AS isKnown`;
    const [state] = await this.#storage.query<TurnState>(registryOf(tenantId), sql, [turnId, turnId]);
    return state as TurnState;
  }

  /** Returns the error that says why nothing was reserved. */
  async #refusal({ tenantId, sessionId, turnId, least }: Reservation, limits: readonly AppliedLimit[]): Promise<GatewayError> {
    const { reserved } = await this.#state(tenantId, turnId);
    for (const { period, name, userId, hard, endsAt } of limits) {
      if (hard === null) continue;
      const [row] = await this.#storage.query<{ spent: number }>(registryOf(tenantId), `SELECT ${SPENT} AS spent`, [name, userId]);
      if ((row?.spent ?? 0) + least - reserved <= hard) continue;
      const whose = userId === "" ? "The tenant's budget" : "The member's budget";
      const until = `${new Date(endsAt).toISOString().slice(0, 16)}Z`;
      const message = `${whose} of ${fromMicros(hard)} credits a ${period} does not cover the turn. The next ${period} begins at ${until}.`;
      return new GatewayError("BUDGET_EXCEEDED", message, { sessionId, retryAfterMs: Math.max(0, endsAt - this.#now()) });
    }
    return new GatewayError("INSUFFICIENT_CREDITS", "The tenant's balance does not cover the turn.", { sessionId });
  }
}

/** Returns the statements that record once in each period that a soft limit is exceeded. */
function reportExceeded({ period, name, userId, soft }: AppliedLimit): Statement[] {
  if (soft === null) return [];
  const subject = userId === "" ? "billing/budget" : `members/${userId}`;
  return [
    {
      sql: "UPDATE credit_sums SET is_reported = 1 WHERE period = ? AND user_id = ? AND is_reported = 0 AND amount > ?",
      params: [name, userId, soft],
    },
    journalEntry(BY_GATEWAY, { type: "budget.exceeded", subject, data: { period }, before: null, after: { limit: fromMicros(soft) } }),
  ];
}

const FREE: TurnCredits = { step: 0, reserve: async () => null, cost: () => ({ total: 0 }), release: async () => undefined };

function registryOf(tenantId: string): { kind: "registry"; tenantId: string } {
  return { kind: "registry", tenantId };
}
