import type { Cost } from "../../../generated/gateway/types.ts";
import type { Conversation, ConversationEvent, EarlierMessage } from "../../agents/runtime/agent-runtime.ts";
import { addCost } from "../../core/storage/projections/session-totals.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { readLinkedFile } from "../../files/workspace/kept-files.ts";
import { countMessagesBefore, type Query, readConversationStart, readHistoryBefore, readTurnStartAt, upToDateQuery } from "./history.ts";

const PAGE_MESSAGES = 100;
/** Number of the newest messages that include the output of their tool calls. */
const MESSAGES_WITH_OUTPUT = 6;

/** Last reported cost of each turn since the agent's process was last replaced. */
const COSTS = `
  SELECT max(seq), json ->> '$.cost.amount' AS amount, json ->> '$.cost.currency' AS currency FROM events
  WHERE seq > coalesce((
      SELECT seq FROM events WHERE type IN ('context.restored', 'session_rewound', 'conversation.started') ORDER BY seq DESC LIMIT 1), 0)
    AND type = 'usage.updated' AND amount IS NOT NULL GROUP BY json ->> '$.turnId'`;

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

const UNTAKEN_PIECES = `
  SELECT total(json ->> '$.untakenGuidance') AS pieces FROM said CROSS JOIN events USING (seq) WHERE seq > ? AND seq < ? AND type IN ${TURN_ENDS}`;

/** Maximum number of tool calls of a turn whose output is read. */
const MAX_TOOL_CALLS = 10;
/** Maximum length of each output, in code points. */
const MAX_OUTPUT_LENGTH = 1000;

/** End of the output of the last tool calls in a range of the log. The output of a terminal takes precedence over the result. */
const TOOL_OUTPUTS = `
  WITH pieces AS (
      SELECT seq, type, json ->> '$.toolCallId' AS toolCallId,
        substr(coalesce(json ->> '$.data', json ->> '$.message', json ->> '$.content[0].text', json ->> '$.output'), -${MAX_OUTPUT_LENGTH}) AS piece
      FROM events WHERE seq BETWEEN ? AND ? AND type IN ('terminal.stream', 'tool_result', 'tool_error'))
  SELECT toolCallId,
    substr(coalesce(group_concat(piece, '' ORDER BY seq) FILTER (WHERE type = 'terminal.stream'), max(piece)), -${MAX_OUTPUT_LENGTH}) AS text
  FROM pieces WHERE toolCallId IS NOT NULL AND piece <> '' GROUP BY toolCallId ORDER BY min(seq) DESC LIMIT ${MAX_TOOL_CALLS}`;

/** The current conversation of a session without the running turn. */
export class EarlierConversation implements Conversation {
  readonly #storage: Pick<Storage, "applyWal" | "query" | "layout" | "files">;
  readonly #sessionId: string;

  constructor(storage: Pick<Storage, "applyWal" | "query" | "layout" | "files">, sessionId: string) {
    this.#storage = storage;
    this.#sessionId = sessionId;
  }

  async count(): Promise<number> {
    const query = await this.#upToDate();
    const [start, end] = [await startOfConversation(query), await endOfConversation(query)];
    const [untaken] = await query<{ pieces: number }>(UNTAKEN_PIECES, [start, end]);
    return (await countMessagesBefore(query, end, start)) - (untaken?.pieces ?? 0);
  }

  async newest(maxBytes: number): Promise<EarlierMessage[]> {
    const query = await this.#upToDate();
    const newest: EarlierMessage[] = [];
    const start = await startOfConversation(query);
    let bytes = 0;
    for (let before: number | null = await endOfConversation(query); before !== null && bytes <= maxBytes;) {
      const { messages, nextBeforeSeq } = await readHistoryBefore(query, before, PAGE_MESSAGES);
      for (const { separatedText, ...message } of messages.reverse()) {
        if (message.seq < start) return newest;
        if (message.isUntaken) continue;
        const text = separatedText ?? message.text;
        const hasOutput = message.toolCalls !== undefined && newest.length < MESSAGES_WITH_OUTPUT;
        newest.push({ ...(hasOutput ? await withToolOutputs(query, message) : message), text });
        bytes += Buffer.byteLength(text);
      }
      before = nextBeforeSeq;
    }
    return newest;
  }

  async events(afterSeq: number, maxBytes: number): Promise<ConversationEvent[]> {
    const query = await this.#upToDate();
    return readConversationEvents(query, await startOfConversation(query, afterSeq), await endOfConversation(query), maxBytes);
  }

  async cost(): Promise<Cost | null> {
    const query = await this.#upToDate();
    const costs = await query<Cost>(COSTS, []);
    return costs.reduce<Cost | null>((sum, { amount, currency }) => addCost(sum, { amount, currency }), null);
  }

  file(url: string): Promise<Buffer | null> {
    return readLinkedFile(this.#storage, this.#sessionId, url);
  }

  #upToDate(): Promise<Query> {
    return upToDateQuery(this.#storage, this.#sessionId);
  }
}

/** Returns the `seq` after which the current conversation begins, but at least `afterSeq`. */
async function startOfConversation(query: Query, afterSeq = 0): Promise<number> {
  return (await readConversationStart(query, afterSeq))?.seq ?? afterSeq;
}

/** Returns the `seq` at which the running turn starts, or a number greater than any `seq` if there is none. */
async function endOfConversation(query: Query): Promise<number> {
  return (await readTurnStartAt(query, Number.MAX_SAFE_INTEGER)) ?? Number.MAX_SAFE_INTEGER;
}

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
async function readConversationEvents(query: Query, afterSeq: number, beforeSeq: number, maxBytes: number): Promise<ConversationEvent[]> {
  const pages: ConversationEvent[][] = [];
  let room = maxBytes;
  for (let before = beforeSeq; room > 0;) {
    const rows = await query<ConversationRow>(CONVERSATION_EVENTS, [afterSeq, before, room]);
    pages.push(rows.map(({ seq, json }) => ({ ...(JSON.parse(json) as ConversationEvent), seq })));
    const [oldest] = rows;
    if (oldest === undefined || rows.reduce((count, { joined }) => count + joined, 0) < oldest.found) break;
    before = oldest.first;
    room -= rows.reduce((bytes, row) => bytes + row.bytes, 0);
  }
  return withoutUntaken(pages.reverse().flat());
}

/** Removes guidance that the agent has not taken. It has become a prompt, or has returned to its author. Pure. */
function withoutUntaken(events: readonly ConversationEvent[]): ConversationEvent[] {
  let untaken = 0;
  const isKept = (event: ConversationEvent) => {
    if ("untakenGuidance" in event) untaken = event.untakenGuidance ?? 0;
    return event.type !== "steered" || untaken-- <= 0;
  };
  return events.toReversed().filter(isKept).reverse();
}

/** Adds the end of the output of its last tool calls to a message of the agent. */
async function withToolOutputs(query: Query, message: EarlierMessage): Promise<EarlierMessage> {
  const start = (await readTurnStartAt(query, message.seq - 1)) ?? message.seq;
  const outputs = await query<{ toolCallId: string; text: string }>(TOOL_OUTPUTS, [start, message.seq]);
  return { ...message, outputs: outputs.reverse() };
}
