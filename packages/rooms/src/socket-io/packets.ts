import { headerLength, textFrame, writeHeader } from "../../../event-log/text-frame.ts";
import type { RoomEvent } from "../core/events.ts";
import type { Room } from "../core/room.ts";
import type { EventRun, Notice, Wire } from "../core/wire.ts";
import type { EventMessage, Failure, NumberedMessage, RoomInfo } from "../protocol.ts";

/** Beginning of the packet of a room's event: an Engine.IO message (4) with a Socket.IO event (2). */
export const EVENT_PACKET = '42["dialogue:event",';

const REPLAY_FAILED: Failure = { code: "INTERNAL", message: "The events of a room could not be read. Join it again." };

/** Messages for clients that know only the `dialogue:*` events. */
export const PLAIN_WIRE: Wire = { encode: encodeEvents, notice: encodeNotice };

/** Messages for clients that have asked for extensions. */
export const EXTENDED_WIRE: Wire = {
  encode: encodeEvents,
  notice(notice) {
    if (notice.type !== "presence") return encodeNotice(notice);
    const { type: _, ...presence } = notice;
    return packet("dialogue:presence", presence);
  },
};

/** Encodes an event of Socket.IO as a text frame. */
export function packet(name: string, payload: object): Buffer {
  return textFrame(`42${JSON.stringify([name, payload])}`);
}

/** Converts an event to the message that `dialogue:event` carries. */
export function messageOf({ seq: _, ts, ...message }: RoomEvent): EventMessage {
  return { ...message, timestamp: ts } as EventMessage;
}

export function numberedMessageOf(event: RoomEvent): NumberedMessage {
  return { ...messageOf(event), seq: event.seq };
}

export function infoOf({ id, size, definition: { name, description, maxSize, createdBy } }: Room): RoomInfo {
  return {
    id,
    name,
    ...(description !== undefined && { description }),
    size,
    ...(maxSize !== undefined && { maxSize }),
    ...(createdBy !== undefined && { createdById: createdBy }),
  };
}

/** Encodes events as `dialogue:event` with the cursor `epoch.seq`. Everything after the time is copied from the log without parsing it. */
function encodeEvents({ roomId, epoch, frames, events }: EventRun): Buffer {
  const head = Buffer.from(`${EVENT_PACKET}{"roomId":${JSON.stringify(roomId)},"timestamp":`);
  const parts = events.map(({ seq, ts, rest, end }) => {
    const time = String(ts);
    const tail = `,"${epoch}.${seq}"]`;
    return { time, rest, end, tail, bytes: head.length + time.length + end - rest + tail.length };
  });
  const encoded = Buffer.allocUnsafe(parts.reduce((sum, { bytes }) => sum + headerLength(bytes) + bytes, 0));
  let at = 0;
  for (const { time, rest, end, tail, bytes } of parts) {
    at = writeHeader(encoded, at, bytes);
    at += head.copy(encoded, at);
    at += encoded.write(time, at, "latin1");
    at += frames.copy(encoded, at, rest, end);
    at += encoded.write(tail, at, "latin1");
  }
  return encoded;
}

function encodeNotice({ type, roomId }: Notice): Buffer | null {
  if (type === "deleted") return packet("dialogue:roomDeleted", { roomId });
  if (type === "failed") return Buffer.concat([packet("dialogue:error", REPLAY_FAILED), packet("dialogue:left", { roomId })]);
  return null;
}
