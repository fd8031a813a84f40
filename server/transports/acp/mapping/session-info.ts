import type { SessionInfo, SessionUpdate } from "@agentclientprotocol/sdk";
import type { Session, SessionUpdated } from "../../../../generated/gateway/types.ts";
import { parseExact } from "../../../../packages/json/exact-json.ts";
import { eventTypeOf } from "../../../core/storage/projections/event-json.ts";

/** Folder reported for sessions without one, because the protocol requires a folder. */
const NO_FOLDER = "/";

/** Converts a session for `session/list`. */
export function toSessionInfo({ id, cwd, name, updatedAt, agentType, status }: Session): SessionInfo {
  return { sessionId: id, cwd: cwd ?? NO_FOLDER, title: name, updatedAt, _meta: { agentType, status } };
}

/** Converts a `session_updated` message to a `session_info_update`. Returns null for other messages. */
export function toSessionInfoUpdate(json: string): { sessionId: string; update: SessionUpdate } | null {
  if (eventTypeOf(json) !== "session_updated") return null;
  const { session } = parseExact(json) as SessionUpdated;
  return { sessionId: session.id, update: { sessionUpdate: "session_info_update", title: session.name, updatedAt: session.updatedAt } };
}
