import type { DurableEvent, ModelUsage, TurnUsage } from "../../../generated/gateway/types.ts";
import { toScaled } from "../util/decimal.ts";
import { chargeTurn, countUnchargedTurn, releaseTurn } from "./credit-entries.ts";
import { BY_GATEWAY, journalEntry } from "./journal-entry.ts";
import type { Statement } from "./requests.ts";

/** Decimal places of credits in the ledger and in the table `usage`. */
const CREDIT_PLACES = 6;
/** Largest number of tokens that a turn counts for, so that no agent can make the sums exceed what SQLite can store. */
const MAX_TURN_TOKENS = 1e12;

const CREDIT_FIELDS = ["credits", "unchargedCredits"] as const;
type CreditField = (typeof CREDIT_FIELDS)[number];

const ADD_USAGE = `
  INSERT INTO usage (day, session_id, user_id, project_id, model, agent_type, turns, model_turns,
    input_tokens, cached_tokens, cache_write_tokens, output_tokens, credits, uncharged_credits)
  SELECT ?, id, coalesce(turn_user, ''), coalesce(project_id, ''), ?, agent_type, ?, 1, ?, ?, ?, ?, ?, ? FROM sessions WHERE id = ?
  ON CONFLICT (day, session_id, user_id, project_id, model)
  DO UPDATE SET turns = usage.turns + excluded.turns, model_turns = usage.model_turns + 1,
    input_tokens = usage.input_tokens + excluded.input_tokens, cached_tokens = usage.cached_tokens + excluded.cached_tokens,
    cache_write_tokens = usage.cache_write_tokens + excluded.cache_write_tokens,
    output_tokens = usage.output_tokens + excluded.output_tokens, credits = usage.credits + excluded.credits,
    uncharged_credits = usage.uncharged_credits + excluded.uncharged_credits`;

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

/** Returns one statement for each model. What was charged for the turn as a whole counts for the first one. */
function usageRows(usage: TurnUsage, sessionId: string, time: number): Statement[] {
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
      params: [day, model, isFirst ? 1 : 0, ...tokens, ...credits, sessionId],
    };
  });
}

function toMicroCredits(credits: string | undefined): number {
  return credits === undefined ? 0 : Number(toScaled(credits, CREDIT_PLACES));
}
