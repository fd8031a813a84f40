import type { Storage } from "../../core/storage/storage.ts";
import { upToDateQuery } from "../history/session-query.ts";

/** Finds the two events with which `forkSettingsEvents` changes the agent. */
const AGENT_CHANGE = `
  SELECT reset.seq FROM events AS reset JOIN events AS next ON next.seq = reset.seq + 1
  WHERE reset.seq > ? AND reset.type = 'settings.updated' AND reset.json ->> 'isReset' AND reset.json ->> 'modes' IS NULL
    AND next.type = 'commands.updated'
  LIMIT 1`;

/** Whether an event of a fork was copied from a session with another agent. */
export async function isOfFormerAgent(storage: Storage, sessionId: string, seq: number): Promise<boolean> {
  const query = await upToDateQuery(storage, sessionId);
  return (await query(AGENT_CHANGE, [seq])).length > 0;
}
