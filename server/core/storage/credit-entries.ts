import type { DurableEvent, ModelUsage, TurnUsage } from "../../../generated/gateway/types.ts";
import { toScaled } from "../util/money.ts";
import { BY_GATEWAY, journalEntry } from "./journal-entry.ts";
import type { SqlValue, Statement } from "./requests.ts";

/*
 * Statements that charge turns and count their usage. All entries of a turn in the credit ledger have the user and the time of its first
 * reservation, so that they count in the same day and month. They name the session, too, because a fork has the same turns in its log.
 */

/** Decimal places of credits in the ledger and in the table `usage`. */
const CREDIT_PLACES = 6;
/** Largest number of tokens that a turn counts for, so that no agent can make the sums exceed what SQLite can store. */
const MAX_TURN_TOKENS = 1e12;

const CREDIT_FIELDS = ["credits", "unchargedCredits"] as const;

/**
 * The model of a row of `usage`. The key of that table lacks the agent, so the second agent that uses a model in one session on one day
 * appends its type to the column.
 */
export const USAGE_MODEL = "replace(model, ' @ ' || agent_type, '')";

const ADD_USAGE = `
  INSERT INTO usage (day, session_id, user_id, project_id, model, agent_type, turns, model_turns,
    input_tokens, cached_tokens, cache_write_tokens, output_tokens, credits, uncharged_credits)
  SELECT ?, id, coalesce(?, turn_user, ''), coalesce(project_id, ''),
    CAST(? AS TEXT) || CASE WHEN EXISTS (
      SELECT 1 FROM usage AS other WHERE other.day = ? AND other.session_id = ? AND other.model = ? AND other.agent_type <> sessions.agent_type
    ) THEN ' @ ' || agent_type ELSE '' END,
    agent_type, ?, ?, ?, ?, ?, ?, ?, ? FROM sessions WHERE id = ?
  ON CONFLICT (day, session_id, user_id, project_id, model)
  DO UPDATE SET turns = usage.turns + excluded.turns, model_turns = usage.model_turns + excluded.model_turns,
    input_tokens = usage.input_tokens + excluded.input_tokens, cached_tokens = usage.cached_tokens + excluded.cached_tokens,
    cache_write_tokens = usage.cache_write_tokens + excluded.cache_write_tokens,
    output_tokens = usage.output_tokens + excluded.output_tokens, credits = usage.credits + excluded.credits,
    uncharged_credits = usage.uncharged_credits + excluded.uncharged_credits`;

const INSERT_LEDGER_ENTRY = "INSERT INTO credit_ledger (kind, amount, session_id, turn_id, user_id, turn_time, created_at)";
const SPEND = `${INSERT_LEDGER_ENTRY} SELECT 'spending', ?, session_id, turn_id, user_id, turn_time, ? FROM credit_ledger
  WHERE turn_id = ? AND session_id = ? AND kind = 'reservation'`;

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
    sql: `${SPEND} AND NOT EXISTS (SELECT 1 FROM credit_ledger WHERE turn_id = ? AND kind = 'spending') LIMIT 1`,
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

type CreditField = (typeof CREDIT_FIELDS)[number];

/**
 * Returns the statements that charge a turn and count its usage when it ends. They run in the transaction that applies the event to the
 * registry, so each turn is charged exactly once, whenever the gateway is killed.
 */
export function accountingStatements(event: DurableEvent): Statement[] {
  switch (event.type) {
    case "turn_started": {
      const userId = event.startedBy === "agent" ? null : event.userId;
      return [{ sql: "UPDATE sessions SET turn_user = ? WHERE id = ?", params: [userId, event.sessionId] }];
    }
    case "conversation.started":
      // In the order of the log, so that each turn counts for the agent that has run it.
      return [{ sql: "UPDATE sessions SET agent_type = ? WHERE id = ?", params: [event.agentType, event.sessionId] }];
    case "turn_complete":
    case "turn_stopped":
    case "turn_error": {
      const { usage, turnId, sessionId, ts } = event;
      const release = releaseTurn(sessionId, turnId, ts);
      // Also turns that were withdrawn from the queue, or cut off by forking the session.
      if (usage === undefined || (event.type !== "turn_complete" && isUnused(usage))) return release;
      return [...charge(usage, turnId, sessionId, ts), ...release, ...usageRows(usage, sessionId, ts)];
    }
    default:
      return [];
  }
}

/** Returns the statements that charge a question to an agent outside of its session's turns, and count its usage, but no turn. */
export function sideQuestionStatements(usage: TurnUsage, { sessionId, turnId, userId }: SideQuestionIds, time: number): Statement[] {
  return [...charge(usage, turnId, sessionId, time), ...releaseTurn(sessionId, turnId, time), ...usageRows(usage, sessionId, time, userId)];
}

/** Returns the statements that add usage to a turn that has been charged. */
export function lateUsageStatements(usage: TurnUsage, { sessionId, turnId, userId }: SideQuestionIds, time: number): Statement[] {
  const rows = usageRows(usage, sessionId, time, userId);
  const { credits, unchargedCredits } = usage;
  const amount = toMicroCredits(credits ?? unchargedCredits);
  if (amount === 0) return rows;
  if (credits === undefined) {
    const sql = "UPDATE uncharged_turns SET amount = amount + ? WHERE session_id = ? AND turn_id = ?";
    return [{ sql, params: [amount, sessionId, turnId] }, ...rows];
  }
  const entry = { type: "credits.spent", subject: `sessions/${sessionId}`, data: { turnId, amount: credits } } as const;
  return [{ sql: `${SPEND} LIMIT 1`, params: [-amount, time, turnId, sessionId] }, journalEntry(BY_GATEWAY, entry, time), ...rows];
}

/** The session, the ID of the reservation, and the user who asks. */
export type SideQuestionIds = Readonly<Record<"sessionId" | "turnId" | "userId", string>>;

function isUnused({ inputTokens, outputTokens, credits, unchargedCredits }: TurnUsage): boolean {
  return inputTokens === 0 && outputTokens === 0 && toMicroCredits(credits ?? unchargedCredits) === 0;
}

function charge({ credits, unchargedCredits }: TurnUsage, turnId: string, sessionId: string, time: number): Statement[] {
  if (unchargedCredits !== undefined) return [countUnchargedTurn(sessionId, turnId, toMicroCredits(unchargedCredits))];
  const amount = toMicroCredits(credits);
  if (credits === undefined || amount === 0) return [];
  const entry = { type: "credits.spent", subject: `sessions/${sessionId}`, data: { turnId, amount: credits } } as const;
  return [chargeTurn(sessionId, turnId, amount, time), journalEntry(BY_GATEWAY, entry, time)];
}

/**
 * Returns one statement for each model. What was charged for the turn as a whole counts for the first one.
 *
 * @param asker user of a question outside of a turn; null for a turn
 */
function usageRows(usage: TurnUsage, sessionId: string, time: number, asker: string | null = null): Statement[] {
  const turns = asker === null ? 1 : 0;
  const models: ModelUsage[] = usage.models === undefined || usage.models.length === 0 ? [{ ...usage, model: "" }] : usage.models;
  const restOf = (field: CreditField) =>
    toMicroCredits(usage[field]) - models.reduce((sum, model) => sum + toMicroCredits(model[field]), 0);
  const day = new Date(time).toISOString().slice(0, 10);
  return models.map(({ model, inputTokens, outputTokens, cachedInputTokens = 0, cacheWriteTokens = 0, ...own }, index) => {
    const isFirst = index === 0;
    const tokens = [inputTokens, cachedInputTokens, cacheWriteTokens, outputTokens].map((count) => Math.min(count, MAX_TURN_TOKENS));
    const credits = CREDIT_FIELDS.map((field) => toMicroCredits(own[field]) + (isFirst ? restOf(field) : 0));
    return {
      sql: ADD_USAGE,
      params: [day, asker, model, day, sessionId, model, isFirst ? turns : 0, turns, ...tokens, ...credits, sessionId],
    };
  });
}

function toMicroCredits(credits: string | undefined): number {
  return credits === undefined ? 0 : Number(toScaled(credits, CREDIT_PLACES));
}
