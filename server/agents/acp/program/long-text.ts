import { isRecord } from "../../../core/util/objects.ts";

/** Length of a text that is logged and sent within a few ms. */
const PIECE_LENGTH = 512 * 1024;

/** Splits an update with a long text into updates with its pieces. Returns null for any other update. Pure. */
export function splitLongText(update: unknown, pieceLength = PIECE_LENGTH): object[] | null {
  if (!isRecord(update)) return null;
  const { sessionUpdate, content } = update;
  if ((sessionUpdate !== "agent_message_chunk" && sessionUpdate !== "agent_thought_chunk") || !isRecord(content)) return null;
  const { type, text } = content;
  if (type !== "text" || typeof text !== "string" || text.length <= pieceLength) return null;
  const updates: object[] = [];
  for (let start = 0, end = 0; start < text.length; start = end) {
    end = start + pieceLength;
    if ((text.codePointAt(end - 1) ?? 0) > 0xffff) end++;
    updates.push({ ...update, content: { ...content, text: text.slice(start, end) } });
  }
  return updates;
}
