import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { UsageUpdated } from "../../../generated/gateway/types.ts";
import { chargedUsageIn, type OpenTurn } from "../state/open-turn.ts";
import type { OpenRequest } from "../state/session-state.ts";
import type { Query } from "./history.ts";

const LAST_BOUNDARY = `
  SELECT seq, type, json ->> '$.turnId' AS turnId FROM said JOIN events USING (seq)
  WHERE type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error') ORDER BY seq DESC LIMIT 1`;

/** Tool calls, terminals and requests that were started after an event and have not ended. Does not parse the JSON of other events. */
const STARTED = `
  WITH steps AS (
      SELECT seq, type IN ('tool_result', 'tool_error', 'terminal.complete', 'question_answered', 'approval_resolved') AS ends,
        CASE WHEN type LIKE 'tool%' THEN 'tool' WHEN type LIKE 'terminal%' THEN 'terminal' ELSE 'request' END AS kind,
        json ->> CASE WHEN type LIKE 'tool%' THEN '$.toolCallId' WHEN type LIKE 'terminal%' THEN '$.terminalId' ELSE '$.requestId' END AS id
      FROM events
      WHERE seq > ? AND type IN ('tool_call_start', 'tool_call', 'tool_result', 'tool_error', 'terminal.stream', 'terminal.complete',
        'question_requested', 'permission_requested', 'question_answered', 'approval_resolved')),
    open AS (SELECT min(seq) AS seq, kind, id FROM steps GROUP BY kind, id HAVING max(ends) = 0)
  SELECT kind, id, CASE kind WHEN 'request' THEN json END AS json FROM open JOIN events USING (seq) ORDER BY seq`;

/** Last start or end of a thought after an event. */
const LAST_THOUGHT = `
  SELECT seq, type FROM events WHERE seq > ? AND type IN ('thinking.start', 'thinking.complete') ORDER BY seq DESC LIMIT 1`;

/** Text of the thoughts after an event, from the start, up to a number of bytes. */
const THOUGHT = `
  WITH pieces AS (SELECT seq, json ->> '$.text' AS text FROM events WHERE seq > ? AND type = 'thinking.progress'),
    sized AS (SELECT seq, text, sum(octet_length(text)) OVER (ORDER BY seq) - octet_length(text) AS earlier FROM pieces)
  SELECT text FROM sized WHERE earlier <= ? ORDER BY seq`;

const LAST_USAGE = "SELECT json FROM events WHERE seq > ? AND type = 'usage.updated' ORDER BY seq DESC LIMIT 1";

/** Returns the turn that has no end in the log, with its unfinished work; null if there is none. Reads only the events of that turn. */
export async function readOpenTurn(query: Query): Promise<OpenTurn | null> {
  const [last] = await query<{ seq: number; type: string; turnId: string }>(LAST_BOUNDARY, []);
  if (last?.type !== "turn_started") return null;
  const started = await query<{ kind: string; id: string; json: string | null }>(STARTED, [last.seq]);
  const [used] = await query<{ json: string }>(LAST_USAGE, [last.seq]);
  const idsOf = (kind: string) => started.filter((item) => item.kind === kind).map(({ id }) => id);
  return {
    turnId: last.turnId,
    work: { toolCalls: idsOf("tool"), terminals: idsOf("terminal"), thought: await readThought(query, last.seq) },
    requests: started.flatMap(({ json }) => (json === null ? [] : [JSON.parse(json) as OpenRequest])),
    ...(used === undefined ? {} : { usage: chargedUsageIn(JSON.parse(used.json) as UsageUpdated) }),
  };
}

async function readThought(query: Query, afterSeq: number): Promise<string | null> {
  const [last] = await query<{ seq: number; type: string }>(LAST_THOUGHT, [afterSeq]);
  if (last?.type !== "thinking.start") return null;
  const pieces = await query<{ text: string }>(THOUGHT, [last.seq, LIMITS.eventBytes]);
  return pieces.map(({ text }) => text).join("");
}
