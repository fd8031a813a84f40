/*
 * The core profile: a selection from the spec, which the reference prints and the conformance suite checks.
 */

export const CORE_PROFILE = "core";

/** The messages of the core, with their fields besides `type` and `ref`. */
export const CORE_MESSAGES: Readonly<Record<string, readonly string[]>> = {
  authenticate: ["token"],
  ping: ["ts"],
  list_sessions: ["includeArchived", "query", "limit", "cursor"],
  create_session: ["agentType", "name", "metadata"],
  rename_session: ["sessionId", "name"],
  archive_session: ["sessionId"],
  unarchive_session: ["sessionId"],
  delete_session: ["sessionId"],
  join_session: ["sessionId", "afterSeq", "epoch"],
  leave_session: ["sessionId"],
  run_turn: ["sessionId", "text", "clientTurnId", "whenBusy"],
  stop_turn: ["sessionId"],
  steer: ["sessionId", "content"],
  answer_question: ["sessionId", "requestId", "dismissed"],
  get_history: ["sessionId", "beforeSeq", "limit"],
  get_events: ["sessionId", "afterSeq", "limit"],
  list_files: ["sessionId", "path", "depth"],
  read_file: ["sessionId", "path"],
  file_history: ["sessionId", "path"],
  file_at_iteration: ["sessionId", "path", "iteration"],
  manage_members: ["action", "userId", "role"],
};

/** Numbers of the rules that the core shares with `gateway`, by the prefix of their IDs. */
const SHARED: Readonly<Record<string, readonly number[]>> = {
  "WS-VERSION": [1, 2, 4],
  "WS-HELLO": [1, 2],
  "WS-AUTH": [1, 3, 4],
  "WS-DEV": [1],
  "WS-FRAME": [1, 2, 3, 7],
  "WS-ERROR": [1, 2],
  "WS-FIELD": [1, 2],
  "WS-REF": [1, 2],
  "WS-REPLY": [1],
  "WS-PING": [1],
  "WS-SESSION": [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11],
  "WS-JOIN": [1, 2, 3, 4, 5, 6, 8],
  "WS-LOG": [1, 3, 4],
  "WS-EVENTS": [1],
  "WS-HISTORY": [1],
  "WS-STATE": [1],
  "WS-TURN": [1, 2, 3, 4, 5, 7, 9, 10, 11, 13],
  "WS-STOP-TURN": [1],
  "WS-STEER": [1],
  "WS-ASK": [2],
  "WS-FILE": [1, 4, 5],
  "WS-MEMBER": [4],
};
const SHARED_IDS = new Set(Object.entries(SHARED).flatMap(([prefix, numbers]) => numbers.map((number) => `${prefix}-${number}`)));

/** Returns true if a requirement belongs to a profile. */
export function belongsTo(profile: string, requirement: { id: string; profile: string }): boolean {
  return requirement.profile === profile || (profile === CORE_PROFILE && SHARED_IDS.has(requirement.id));
}
