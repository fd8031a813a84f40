import type { RoomJoined, RoomParticipant, RoomPresence } from "../generated/types.ts";

/** The participants of a room, as far as the gateway names them. */
export interface RoomPeople {
  readonly size: number;
  readonly participants: readonly RoomParticipant[];
}

/** Applies a change. Pure. */
export function afterPresence({ participants }: RoomPeople, { size, joined = [], left = [] }: RoomPresence): RoomPeople {
  const stayed = withoutParticipants(participants, left);
  return { size, participants: [...stayed, ...withoutParticipants(joined, stayed)] };
}

/** Returns the change between the known people and those of a new join; null if there is none. Pure. */
export function missedPresence(known: RoomPeople, { roomId, room: { size }, participants }: RoomJoined): RoomPresence | null {
  const joined = withoutParticipants(participants, known.participants);
  const left = withoutParticipants(known.participants, participants);
  return size === known.size && joined.length + left.length === 0 ? null : { type: "room_presence", roomId, size, joined, left };
}

function withoutParticipants(participants: readonly RoomParticipant[], others: readonly RoomParticipant[]): RoomParticipant[] {
  const ids = new Set(others.map(({ userId }) => userId));
  return participants.filter(({ userId }) => !ids.has(userId));
}
