import { headerLength, textFrame, writeHeader } from "../../../event-log/text-frame.ts";
import type { RoomEvent } from "../core/events.ts";
import type { RoomUser } from "../core/participant.ts";
import type { Room } from "../core/room.ts";
import type { EventRun, Notice, Wire } from "../core/wire.ts";
import type { EventMessage, Failure, NumberedMessage, RoomInfo } from "../protocol.ts";
import type { Dialect } from "./dialect.ts";

/** Prefix of the packet of a room's event: an Engine.IO message (4) with a Socket.IO event (2). */
export const EVENT_PACKET = '42["dialogue:event",';

const REPLAY_FAILED: Failure = { code: "INTERNAL", message: "The events of a room could not be read. Join it again." };

/** Clients of a dialect share one wire, so that messages are encoded once for all of them. */
const WIRES = {
  plain: { numbered: newWire(encodeNotice, true), bare: newWire(encodeNotice, false) },
  extended: { numbered: newWire(encodeExtendedNotice, true), bare: newWire(encodeExtendedNotice, false) },
};

/** Returns the encoding of messages for the clients of a dialect. */
export function wireOf({ isExtended, hasCursors }: Dialect): Wire {
  return WIRES[isExtended ? "extended" : "plain"][hasCursors ? "numbered" : "bare"];
}

function newWire(notice: Wire["notice"], hasCursors: boolean): Wire {
  return { encode: (run) => encodeEvents(run, hasCursors), notice };
}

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

/** Describes a room. A restricted user does not learn who has created it. */
export function infoOf({ id, size, definition: { name, description, maxSize, createdBy } }: Room, user?: RoomUser): RoomInfo {
  return {
    id,
    name,
    ...(description !== undefined && { description }),
    size,
    ...(maxSize !== undefined && { maxSize }),
    ...(createdBy !== undefined && user?.restriction === undefined && { createdById: createdBy }),
  };
}

/** Encodes events as `dialogue:event` with or without the cursor `epoch.seq`. The rest after the time is copied from the log unparsed. */
function encodeEvents({ roomId, epoch, frames, events }: EventRun, hasCursors: boolean): Buffer {
  const head = Buffer.from(`${EVENT_PACKET}{"roomId":${JSON.stringify(roomId)},"timestamp":`);
  const parts = events.map(({ seq, ts, rest, end }) => {
    const time = String(ts);
    const tail = hasCursors ? `,"${epoch}.${seq}"]` : "]";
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

function encodeExtendedNotice(notice: Notice): Buffer | null {
  if (notice.type !== "presence") return encodeNotice(notice);
  const { type: _, ...presence } = notice;
  return packet("dialogue:presence", presence);
}

function encodeNotice({ type, roomId }: Notice): Buffer | null {
  if (type === "deleted") return packet("dialogue:roomDeleted", { roomId });
  if (type === "failed")
    return Buffer.concat([packet("dialogue:error", REPLAY_FAILED), packet("dialogue:left", { roomId, retryable: true })]);
  return null;
}
