import type { EventPage } from "../../../../packages/event-log/replay.ts";
import { headerLength, textFrames } from "../../../../packages/event-log/text-frame.ts";
import { wellFormedJson } from "../../../../packages/event-log/well-formed-json.ts";
import type { ReaderCalls } from "../requests.ts";
import type { OpenDatabase } from "../sqlite/database-pool.ts";

/** Reads consecutive events of a session log. */
export function readEvents(
  database: OpenDatabase,
  { afterSeq, untilSeq, maxBytes, maxCount }: Omit<ReaderCalls["events"]["request"], "sessionId">,
): EventPage {
  const rows = database
    .statement("SELECT json FROM events WHERE seq > ? AND seq <= ? ORDER BY seq LIMIT ?")
    .pluck()
    .iterate(afterSeq, untilSeq, maxCount) as IterableIterator<string>;
  const texts: string[] = [];
  let total = 0;
  for (const stored of rows) {
    // Logs written by version 0.1.0 may contain lone surrogates.
    const json = wellFormedJson(stored);
    const bytes = Buffer.byteLength(json);
    const framed = bytes + headerLength(bytes);
    if (texts.length > 0 && total + framed > maxBytes) break;
    texts.push(json);
    total += framed;
  }
  return { frames: textFrames(texts), count: texts.length, lastSeq: afterSeq + texts.length };
}
