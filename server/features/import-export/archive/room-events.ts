import * as validators from "../../../../generated/gateway/archive-validators.js";
import type { RoomEvent } from "../../../../generated/gateway/types.ts";
import { EventFormat } from "../../../../packages/rooms/src/core/events.ts";
import { DATA_BYTES, META_BYTES } from "../../../../packages/rooms/src/core/limits.ts";
import { TransferError } from "../transfer-error.ts";
import { checkedJson } from "./checked-json.ts";
import type { ImportRules } from "./session-source.ts";

/** Highest number of an imported event. It leaves the room enough numbers for its own. */
const MAX_ROOM_EVENT_SEQ = 2 ** 48;

/** Returns a function that checks the lines of a room's history in their order, and converts each to the form of the log. */
export function roomEventReader(roomId: string, { keepsAuthors, userId, now }: ImportRules): (text: string | null) => string {
  const format = new EventFormat(roomId);
  let lastSeq = 0;
  return (text) => {
    const event = checkedJson<RoomEvent>(text, validators.RoomEvent);
    if (event.roomId !== roomId) throw new TransferError("The event belongs to another room.");
    if (event.seq <= lastSeq || event.seq > MAX_ROOM_EVENT_SEQ)
      throw new TransferError(`The event has the number ${event.seq} after ${lastSeq}.`);
    const data = JSON.stringify(event.data ?? null);
    const meta = event.meta === undefined ? undefined : JSON.stringify(event.meta);
    if (Buffer.byteLength(data) > DATA_BYTES || Buffer.byteLength(meta ?? "") > META_BYTES) {
      throw new TransferError(`The event exceeds the maximum size of ${DATA_BYTES} bytes for data, or ${META_BYTES} for meta.`);
    }
    lastSeq = event.seq;
    // Agents would answer an event of the future, and retention would keep it.
    return format.write(event.seq, Math.min(event.ts, now), keepsAuthors ? event : { ...event, from: userId }, data, meta);
  };
}
