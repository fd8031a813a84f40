import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { TurnFile } from "../../../generated/gateway/types.ts";
import { limitTurnText } from "../state/limit-event.ts";
import { SEPARATORS_SQL, TEXT_COLUMNS } from "../state/turn-text.ts";
import { type Query, TURN_START, type TurnEnd, type WorkEnd } from "./history.ts";

/** The results of a turn that has ended. */
export interface TurnReport {
  readonly end: TurnEnd;
  /** See `TurnResult.text`. */
  readonly lastMessage: string;
  /** In the order of the log. */
  readonly files: readonly TurnFile[];
  /** Titles of the permission requests that were not granted. */
  readonly rejectedPermissions: readonly string[];
}

/** Selects the events of the turn that ends at an event. Takes the `seq` of that event twice, and the ID of the turn. */
const OF_TURN = `seq BETWEEN ${TURN_START} AND ? AND json ->> '$.turnId' = ?`;

/** The last text without a tool call, request or other message in it, up to a number of bytes from each end. */
const LAST_MESSAGE = `
  WITH pieces AS MATERIALIZED (SELECT seq, ${TEXT_COLUMNS}, json ->> '$.messageId' AS messageId FROM events
      WHERE ${OF_TURN} AND type IN ('text_delta', ${SEPARATORS_SQL})),
    own AS MATERIALIZED (SELECT seq, text, messageId FROM pieces
      WHERE toolCallId IS NULL OR toolCallId NOT IN (SELECT toolCallId FROM pieces WHERE parentToolCallId IS NOT NULL)),
    last AS MATERIALIZED (SELECT seq, messageId FROM own WHERE trim(text, char(9, 10, 13, 32)) <> '' ORDER BY seq DESC LIMIT 1),
    boundary AS MATERIALIZED (SELECT coalesce(max(own.seq), 0) AS seq FROM own, last
      WHERE own.seq < last.seq AND (own.text IS NULL OR own.messageId <> last.messageId)),
    sized AS (SELECT own.seq, text, total(octet_length(text)) OVER (ORDER BY own.seq) AS upTo, total(octet_length(text)) OVER () AS whole
      FROM own, last, boundary WHERE own.seq > boundary.seq AND own.seq <= last.seq)
  SELECT group_concat(text, '' ORDER BY seq) AS text FROM sized WHERE min(upTo - octet_length(text), whole - upTo) <= ?`;

const FILES = `
  SELECT json ->> '$.path' AS path, json ->> '$.change' AS change, json ->> '$.iteration' AS iteration FROM events
  WHERE ${OF_TURN} AND type = 'file_changed' ORDER BY seq`;

const REJECTED = `
  SELECT max(json ->> '$.title') AS title FROM events WHERE ${OF_TURN} AND type IN ('permission_requested', 'approval_resolved')
  GROUP BY json ->> '$.requestId' HAVING total(json ->> '$.approved') = 0 AND title IS NOT NULL ORDER BY min(seq)`;

export async function readTurnReport(query: Query, end: WorkEnd): Promise<TurnReport> {
  const ofTurns = async <Row>(sql: string) =>
    (await Promise.all([...(end.earlier ?? []), end].map(({ seq, turnId }) => query<Row>(sql, [seq, seq, turnId])))).flat();
  const [lastMessage, files, rejected] = await Promise.all([
    readLastMessage(query, end),
    ofTurns<TurnFile>(FILES),
    ofTurns<{ title: string }>(REJECTED),
  ]);
  return { end, lastMessage, files, rejectedPermissions: rejected.map(({ title }) => title) };
}

/** See `TurnResult.text`. */
export async function readLastMessage(query: Query, { seq, turnId, earlier = [] }: WorkEnd): Promise<string> {
  const [message] = await query<{ text: string | null }>(LAST_MESSAGE, [seq, seq, turnId, LIMITS.eventBytes]);
  const before = earlier.at(-1);
  if (!message?.text && before !== undefined) return readLastMessage(query, { ...before, earlier: earlier.slice(0, -1) });
  // A further message of a turn begins with a blank line.
  return limitTurnText(message?.text ?? "").replace(/^\n+/, "");
}
