import type { Channel } from "../../../../packages/rooms/src/core/channel.ts";
import { parseEvent, type RoomEvent } from "../../../../packages/rooms/src/core/events.ts";
import type { EventSpan } from "../../../../packages/rooms/src/core/wire.ts";

/** Beginning of the sender of an agent's events. */
export const AGENT_SENDER_PREFIX = "agent:";

const PAGE = { maxBytes: 256 * 1024, maxCount: 5000 };

/** Reads the events that a room still has, in pages. Only those that `isWanted` selects are parsed. */
export async function* readLog(
  channel: Channel,
  { afterSeq, untilSeq }: { afterSeq: number; untilSeq: number },
  isWanted: (event: Pick<EventSpan, "name" | "ts">) => boolean,
): AsyncGenerator<RoomEvent[]> {
  const { logId, events } = channel;
  if (afterSeq < untilSeq) await events.applyWal({ logId });
  for (let seq = afterSeq; seq < untilSeq; ) {
    const page = await events.events({ logId, afterSeq: seq, untilSeq, ...PAGE });
    if (page.lastSeq <= seq) throw new Error(`The log of the room ends at ${seq}, before ${untilSeq}.`);
    const frames = Buffer.from(page.frames.buffer, page.frames.byteOffset, page.frames.byteLength);
    const wanted = channel.runOf(frames).events.filter(isWanted);
    yield wanted.map(({ start, end }) => parseEvent(frames.toString("utf8", start, end)));
    seq = page.lastSeq;
  }
}
