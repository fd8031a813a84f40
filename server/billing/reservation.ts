import type { Statement } from "../core/storage/requests.ts";
import type { AppliedLimit } from "./budget.ts";
import type { ChargedTurn } from "./turn-charges.ts";

/* Statements that reserve credits. Each has its conditions in it, so that turns which reserve at once cannot exceed a limit together. */

const RESERVED = "(SELECT coalesce(-sum(amount), 0) FROM credit_ledger WHERE turn_id = ? AND kind IN ('reservation', 'release'))";
const FIRST = "SELECT turn_time FROM credit_ledger WHERE turn_id = ? AND kind = 'reservation' LIMIT 1";
const IS_OVER = "EXISTS (SELECT 1 FROM credit_ledger WHERE turn_id = ? AND kind IN ('release', 'spending'))";
const UNCHARGED = "FROM uncharged_turns WHERE session_id = ? AND turn_id = ?";
const BALANCE = "coalesce((SELECT amount FROM credit_sums WHERE period = '' AND user_id = ''), 0)";

/** Whether a turn is charged. It is not if it was accepted before the first grant. Parameters: session and turn. */
const IS_CHARGED = `(EXISTS (SELECT 1 FROM credit_ledger WHERE kind = 'grant') AND NOT EXISTS (SELECT 1 ${UNCHARGED}))`;

/** Credits that turns have spent or reserved. Parameters: the name of a day or month, and a user or `''`. */
export const SPENT = "coalesce((SELECT amount FROM credit_sums WHERE period = ? AND user_id = ?), 0)";

/** Finds a row if the tenant is charged, and its balance is below an amount. */
export const LACKS_BALANCE = `SELECT 1 WHERE EXISTS (SELECT 1 FROM credit_ledger WHERE kind = 'grant') AND ${BALANCE} < ?`;

/** A turn that reserves credits until they reach a total, in millionths of a credit. */
export interface Reservation extends ChargedTurn {
  readonly tenantId: string;
  readonly sessionId: string;
  readonly total: number;
  /** Total that balance and limits have to cover. */
  readonly least: number;
}

/** Row of `reservationState`. */
export interface ReservationState {
  isCharged: 0 | 1;
  /** Whether credits were reserved for the turn at any time. */
  isKnown: 0 | 1;
  /** Credits that are reserved now, in millionths. */
  reserved: number;
}

/** Returns the query for the `ReservationState` of a turn. */
export function reservationState({ sessionId, turnId }: Reservation): Statement {
  return {
    sql: `SELECT ${IS_CHARGED} AS "isCharged", coalesce((SELECT amount * is_open ${UNCHARGED}), ${RESERVED}) AS reserved,
      EXISTS (SELECT 1 ${UNCHARGED}) OR EXISTS (${FIRST}) AS "isKnown"`,
    params: [sessionId, turnId, sessionId, turnId, turnId, sessionId, turnId, turnId],
  };
}

/** Returns the statement that reserves in the ledger what a turn lacks, if it is charged and if balance and limits allow it. */
export function reserveCharged(
  { sessionId, turnId, userId, total, least }: Reservation,
  limits: readonly AppliedLimit[],
  now: number,
): Statement {
  const within = withinLimits(limits);
  return {
    sql: `INSERT INTO credit_ledger (kind, amount, session_id, turn_id, user_id, turn_time, created_at)
      SELECT 'reservation', -needed, ?, ?, ?, coalesce((${FIRST}), ?), ?
      FROM (SELECT ? - held AS needed, ? - held AS least FROM (SELECT ${RESERVED} AS held) AS turn) AS lacking
      WHERE ${IS_CHARGED} AND (needed > 0 OR (needed = 0 AND NOT EXISTS (${FIRST}))) AND NOT ${IS_OVER}
        AND ${BALANCE} >= least ${within.sql}`,
    params: [sessionId, turnId, userId, turnId, now, now, total, least, turnId, sessionId, turnId, turnId, turnId, ...within.params],
  };
}

/** Returns the statement that reserves of the budget what a turn lacks, if it is not charged and if the limits allow it. */
export function reserveUncharged(
  { sessionId, turnId, userId, total, least }: Reservation,
  limits: readonly AppliedLimit[],
  now: number,
): Statement {
  const within = withinLimits(limits);
  return {
    sql: `INSERT INTO uncharged_turns (session_id, turn_id, user_id, turn_time, amount)
      SELECT ?, ?, ?, ?, ? FROM (SELECT ? - coalesce((SELECT amount ${UNCHARGED}), 0) AS least) AS lacking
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
