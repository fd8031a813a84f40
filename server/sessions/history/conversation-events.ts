import type { ConversationEvent } from "../../agents/runtime/agent-runtime.ts";
import type { Query } from "./history.ts";

/** Number of turns that are read at once. */
const PAGE_TURNS = 50;

const TURN_ENDS = "('turn_complete', 'turn_stopped', 'turn_error')";
const CONVERSATION_TYPES = `('turn_started', 'text_delta', 'steered', 'tool_call', 'tool_result', 'tool_error', 'turn_complete', 'turn_stopped', 'turn_error')`;

/**
 * The conversation in the latest turns between two events, up to a number of bytes. `said` has only turns that were not rewound.
 * Consecutive texts are joined here, because a long answer has thousands of them.
 */
const CONVERSATION_EVENTS = `
  WITH turns AS MATERIALIZED (
      SELECT started.seq AS first,
        (SELECT min(seq) FROM said JOIN events USING (seq) WHERE seq > started.seq AND type IN ${TURN_ENDS}) AS last
      FROM said JOIN events AS started USING (seq)
      WHERE seq > ? AND seq < ? AND type = 'turn_started' AND json ->> '$.withdrawn' IS NULL
      ORDER BY seq DESC LIMIT ${PAGE_TURNS}),
    measured AS (
      SELECT seq, type, first, octet_length(CASE type WHEN 'text_delta' THEN json ->> '$.text' ELSE json END) AS bytes
      FROM turns JOIN events ON seq BETWEEN first AND last WHERE type IN ${CONVERSATION_TYPES}),
    sized AS (SELECT *, sum(bytes) OVER (ORDER BY seq DESC) AS newer FROM measured),
    parts AS (SELECT *, sum(type <> 'text_delta') OVER (ORDER BY seq) AS part FROM sized WHERE newer <= ?)
  SELECT min(seq) AS seq, sum(bytes) AS bytes, first, (SELECT count(*) FROM measured) AS found, count(*) AS joined,
    CASE type WHEN 'text_delta' THEN json_object('type', type, 'text', group_concat(json ->> '$.text', '' ORDER BY seq)) ELSE json END AS json
  FROM parts JOIN events USING (seq, type) GROUP BY part, type = 'text_delta' ORDER BY seq`;

interface ConversationRow {
  seq: number;
  bytes: number;
  /** Start of the turn. */
  first: number;
  /** Number of events on the page without the limit of bytes. */
  found: number;
  /** Number of events that the row stands for. */
  joined: number;
  json: string;
}

/** Returns the events of the conversation between two events in their order; the latest ones if all exceed `maxBytes`. */
export async function readConversationEvents(
  query: Query,
  afterSeq: number,
  beforeSeq: number,
  maxBytes: number,
): Promise<ConversationEvent[]> {
  const pages: ConversationEvent[][] = [];
  let room = maxBytes;
  for (let before = beforeSeq; room > 0; ) {
    const rows = await query<ConversationRow>(CONVERSATION_EVENTS, [afterSeq, before, room]);
    pages.push(rows.map(({ seq, json }) => ({ ...(JSON.parse(json) as ConversationEvent), seq })));
    const [oldest] = rows;
    if (oldest === undefined || rows.reduce((count, { joined }) => count + joined, 0) < oldest.found) break;
    before = oldest.first;
    room -= rows.reduce((bytes, row) => bytes + row.bytes, 0);
  }
  return pages.reverse().flat();
}
