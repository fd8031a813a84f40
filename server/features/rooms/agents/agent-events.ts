import { parseExact } from "../../../../packages/json/exact-json.ts";
import type { Channel } from "../../../../packages/rooms/src/core/channel.ts";
import { parseEvent, type RoomEvent } from "../../../../packages/rooms/src/core/events.ts";
import { DATA_BYTES } from "../../../../packages/rooms/src/core/limits.ts";
import type { Room } from "../../../../packages/rooms/src/core/room.ts";
import type { EventSpan } from "../../../../packages/rooms/src/core/wire.ts";

const PAGE = { maxBytes: 256 * 1024, maxCount: 5000 };

/** Reads the events that a room still has, in pages. Only those that `isWanted` selects are parsed. */
export async function* readLog(
  channel: Channel,
  { afterSeq, untilSeq }: { afterSeq: number; untilSeq: number },
  isWanted: (event: Pick<EventSpan, "name" | "ts">) => boolean,
): AsyncGenerator<RoomEvent[]> {
  const { logId, events } = channel;
  if (afterSeq < untilSeq) await events.applyWal({ logId });
  for (let seq = afterSeq; seq < untilSeq;) {
    const page = await events.events({ logId, afterSeq: seq, untilSeq, ...PAGE });
    if (page.lastSeq <= seq) throw new Error(`The log of the room ends at ${seq}, before ${untilSeq}.`);
    const frames = Buffer.from(page.frames.buffer, page.frames.byteOffset, page.frames.byteLength);
    const wanted = channel.runOf(frames).events.filter(isWanted);
    yield wanted.map(({ start, end }) => parseEvent(frames.toString("utf8", start, end), parseExact));
    seq = page.lastSeq;
  }
}

/** Returns the data of the event that contains an answer. A text that exceeds the size of an event is shortened. Pure. */
export function answerData(answer: string): { text: string } {
  let text = answer.trim();
  while (Buffer.byteLength(JSON.stringify({ text })) > DATA_BYTES)
    text = `${text.slice(0, Math.floor(text.length * 0.95)).toWellFormed()}…`;
  return { text };
}

/** An event of an agent. */
export interface AgentEvent {
  readonly event: string;
  readonly from: string;
  readonly data: unknown;
  readonly meta: object;
  readonly clientEventId: string;
}

/**
 * Sends an event unless an earlier process has sent it. The room itself recognizes `clientEventId` only for a short time.
 *
 * @param afterSeq number of an event that precedes it
 * @throws RoomError
 */
export async function sendOnce(room: Room, sent: AgentEvent, afterSeq: number): Promise<void> {
  const { log } = await room.channel.open();
  for await (const events of readLog(room.channel, { afterSeq, untilSeq: log.committedSeq }, ({ name }) => name === sent.event)) {
    if (events.some(({ from, clientEventId }) => from === sent.from && clientEventId === sent.clientEventId)) return;
  }
  await room.intake.send(sent);
}
