import type { CheckContext } from "../../runner/check-context.ts";
import type { Connection } from "../../runner/connection.ts";
import { verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";

/** Types of the events that end a turn. */
export const ENDS = ["turn_complete", "turn_stopped", "turn_error"];
/** Timeout of a turn on a busy machine. */
export const TURN_MS = 60_000;

/** Creates a session and resolves with its id. @throws RuleBroken */
export async function createSession(connection: Connection, agentType: string, fields: JsonObject = {}): Promise<string> {
  const created = await connection.ask({ type: "create_session", agentType, ...fields }, "WS-SESSION-1");
  verifyMatch({ type: "session_created" }, created, "WS-SESSION-1");
  return isObject(created["session"]) ? String(created["session"]["id"]) : "";
}

/** Joins a session, waits until it is in sync, and resolves with its snapshot. @throws RuleBroken */
export async function join(connection: Connection, sessionId: string, afterSeq = 0, rule = "WS-JOIN-2"): Promise<JsonObject> {
  const snapshot = await connection.ask({ type: "join_session", sessionId, afterSeq }, "WS-JOIN-1");
  verifyMatch({ type: "state_snapshot" }, snapshot, "WS-JOIN-1");
  await connection.until({ type: "session_synced", sessionId }, rule, new Map(), TURN_MS);
  return snapshot;
}

/** Starts a turn and resolves with its id. @throws RuleBroken if it is rejected */
export async function runTurn(connection: Connection, sessionId: string, text: string, fields: JsonObject = {}): Promise<string> {
  const ack = await connection.ask({ type: "run_turn", sessionId, text, ...fields }, "WS-TURN-1", TURN_MS);
  verifyMatch({ type: "ack", turnId: { $is: "uuid" } }, ack, "WS-TURN-1");
  return String(ack["turnId"]);
}

/** Waits for the event that ends a turn. @throws RuleBroken on a timeout */
export function waitForTurnEnd(connection: Connection, turnId: string, rule = "WS-TURN-2"): Promise<JsonObject> {
  return connection.until({ turnId, type: { $oneOf: ENDS } }, rule, new Map(), TURN_MS);
}

/** Selects the durable events of a session from received frames, in the order received. */
export function durableEvents(context: CheckContext, frames: readonly JsonObject[], sessionId: string): JsonObject[] {
  const durable = new Set(context.spec.gateway.events.filter((event) => event.durable).map(({ type }) => type));
  return frames.filter((frame) => frame["sessionId"] === sessionId && durable.has(String(frame["type"])));
}

/** Reads the whole log of a session page by page. @throws RuleBroken */
export async function readLog(connection: Connection, sessionId: string): Promise<JsonObject[]> {
  const log: JsonObject[] = [];
  for (;;) {
    const afterSeq = Number(log.at(-1)?.["seq"] ?? 0);
    const page = await connection.ask({ type: "get_events", sessionId, afterSeq, limit: 1000 }, "WS-EVENTS-1", TURN_MS);
    verifyMatch({ type: "events", hasMore: { $is: "boolean" } }, page, "WS-EVENTS-1");
    log.push(...(page["events"] as JsonObject[]));
    if (page["hasMore"] !== true) return log;
  }
}
