import type { SqlValue, Statement } from "./requests.ts";

/*
 * Statements that add entries to the credit ledger, or change the row of a turn that is not charged. All entries of a turn have the user
 * and the time of its first reservation, so that they count in the same day and month. They name the session, too, because a fork has the
 * same turns in its log.
 */

const INSERT_LEDGER_ENTRY = "INSERT INTO credit_ledger (kind, amount, session_id, turn_id, user_id, turn_time, created_at)";

/** Returns the statements that release what is still reserved for a turn. */
export function releaseTurn(sessionId: string, turnId: string, now: number): Statement[] {
  return releaseWhere("session_id = ? AND turn_id = ?", [sessionId, turnId], now);
}

/** Returns the statements that release what is still reserved for the turns of a session. */
export function releaseSession(sessionId: string, now: number): Statement[] {
  return releaseWhere("session_id = ?", [sessionId], now);
}

/** Returns the statement that charges a turn, once. A turn without a reservation is free. */
export function chargeTurn(sessionId: string, turnId: string, amount: number, now: number): Statement {
  return {
    sql: `${INSERT_LEDGER_ENTRY} SELECT 'spending', ?, session_id, turn_id, user_id, turn_time, ? FROM credit_ledger
      WHERE turn_id = ? AND session_id = ? AND kind = 'reservation'
        AND NOT EXISTS (SELECT 1 FROM credit_ledger WHERE turn_id = ? AND kind = 'spending') LIMIT 1`,
    params: [-amount, now, turnId, sessionId, turnId],
  };
}

/** Returns the statement that counts the cost of an uncharged turn against the budget, in place of its reservation. Idempotent. */
export function countUnchargedTurn(sessionId: string, turnId: string, amount: number): Statement {
  return {
    sql: "UPDATE uncharged_turns SET amount = ?, is_open = 0 WHERE session_id = ? AND turn_id = ?",
    params: [amount, sessionId, turnId],
  };
}

/** Selects the turns with reserved credits. */
export function heldWhere(condition: string): string {
  return `SELECT session_id, turn_id, user_id, turn_time, amount FROM credit_holds WHERE amount > 0 AND ${condition}`;
}

function releaseWhere(condition: string, params: readonly SqlValue[], now: number): Statement[] {
  return [
    {
      sql: `${INSERT_LEDGER_ENTRY} SELECT 'release', amount, session_id, turn_id, user_id, turn_time, ? FROM (${heldWhere(condition)}) AS held`,
      params: [now, ...params],
    },
    { sql: `UPDATE uncharged_turns SET amount = 0, is_open = 0 WHERE is_open = 1 AND ${condition}`, params },
  ];
}
