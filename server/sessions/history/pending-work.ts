import { type SessionState, SYSTEM_USER } from "../state/session-state.ts";
import type { Query } from "./history.ts";
import { readTurnOrigin } from "./prompts.ts";
import { readContinuedEnd } from "./work-end.ts";

/** The state of the work that an agent continues by itself. */
export type PendingWork = Pick<SessionState, "background" | "awaited" | "origin">;

const LATER_START = "SELECT 1 FROM events WHERE seq > ? AND type = 'session_state' AND json ->> '$.status' = 'activating' LIMIT 1";
const LAST_TURN = "SELECT seq FROM events WHERE type = 'turn_started' ORDER BY seq DESC LIMIT 1";

/** Reads the work of the agent that runs at the end of a log; null if it continues none. */
export async function readPendingWork(query: Query, hasOpenTurn: boolean): Promise<PendingWork | null> {
  const [open] = hasOpenTurn ? await query<{ seq: number }>(LAST_TURN, []) : [];
  const end = await readContinuedEnd(query, open?.seq);
  // After a fork or a rewind, the conversation may end with work that the present agent has never had.
  if (end === null || (await query(LATER_START, [end.seq])).length > 0) return null;
  const { userId, clientTurnId } = (await readTurnOrigin(query, end.turnId)) ?? {};
  const origin = { userId: userId ?? SYSTEM_USER, ...(clientTurnId && { clientTurnId }) };
  return { origin, ...(hasOpenTurn ? { background: [], awaited: null } : { background: end.background ?? [], awaited: end.turnId }) };
}
