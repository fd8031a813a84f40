import { LIMITS } from "../../../generated/gateway/limits.ts";
import {
  serializeError,
  serializeRoomDeleted,
  serializeRoomPresence,
  serializeRoomSynced,
} from "../../../generated/gateway/serializers.ts";
import type { RoomJoined, RoomSummary } from "../../../generated/gateway/types.ts";
import type { Joined } from "../../../packages/rooms/src/core/client.ts";
import { droppableByName } from "../../../packages/rooms/src/core/definitions.ts";
import type { RoomUser } from "../../../packages/rooms/src/core/participant.ts";
import { eventNamesFor } from "../../../packages/rooms/src/core/restriction.ts";
import type { Room } from "../../../packages/rooms/src/core/room.ts";
import type { Notice } from "../../../packages/rooms/src/core/wire.ts";
import { limitPageBytes } from "../../core/request/paging.ts";
import { omitUndefined } from "../../core/util/objects.ts";

/** Returns a room or an inbox as lists show it to a user. */
export function toSummary({ definition, size, isInbox }: Room, user: RoomUser): RoomSummary {
  const { id, name, description, maxSize, visibility = isInbox ? "private" : "public", createdBy } = definition;
  const optional = omitUndefined({ description, maxSize, createdBy: user.restriction === undefined ? createdBy : undefined });
  const eventNames = eventNamesFor(user, definition);
  return { id, name, size, visibility, eventNames, predefined: createdBy === undefined, ...optional };
}

/** Returns the fields of `room_joined`. */
export function joinedMessage(
  { room, epoch, seq, resume, events, participants, history }: Joined,
  user: RoomUser,
): Omit<RoomJoined, "type"> {
  const stored = history?.map((event) => ({ type: "room_event", ...event })) as RoomJoined["history"];
  return {
    roomId: room.id,
    room: toSummary(room, user),
    epoch,
    lastSeq: seq,
    resume,
    events,
    // The newest ones, so that the caller is among them.
    participants: participants.slice(-LIMITS.roomNamedPeople),
    ...omitUndefined({
      history: stored && limitPageBytes(stored),
      droppable: droppableByName(room.definition, eventNamesFor(user, room.definition)),
    }),
  };
}

/** Returns the JSON of the event that informs clients of `/ws` and of streams of a notice. */
export function noticeMessage(notice: Notice): string {
  const { roomId } = notice;
  switch (notice.type) {
    case "synced":
      return serializeRoomSynced({ roomId, seq: notice.seq });
    case "presence": {
      const { size, joined, left } = notice;
      return serializeRoomPresence({ roomId, size, ...omitUndefined({ joined: joined && [...joined], left: left && [...left] }) });
    }
    case "deleted":
      return serializeRoomDeleted({ roomId });
    case "failed":
      return serializeError({ code: "INTERNAL", message: "The events of the room could not be read. Join it again.", roomId });
  }
}
