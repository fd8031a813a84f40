import { DATA_BYTES } from "../../../../packages/rooms/src/core/limits.ts";
import type { Room } from "../../../../packages/rooms/src/core/room.ts";
import { readLog } from "./read-log.ts";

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
