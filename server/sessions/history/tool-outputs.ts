import type { EarlierMessage } from "../../agents/runtime/agent-runtime.ts";
import { type Query, readTurnStartAt } from "./history.ts";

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

/** Adds the end of the output of its last tool calls to a message of the agent. */
export async function withToolOutputs(query: Query, message: EarlierMessage): Promise<EarlierMessage> {
  const start = (await readTurnStartAt(query, message.seq - 1)) ?? message.seq;
  const outputs = await query<{ toolCallId: string; text: string }>(TOOL_OUTPUTS, [start, message.seq]);
  return { ...message, outputs: outputs.reverse() };
}
