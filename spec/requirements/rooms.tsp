using Protocol;

namespace Diminuendo;

/** Rooms on `/ws`. */
@requirements("gateway")
enum RoomRules {
  /** An event of a room reaches every connection that subscribes to its name, including its sender, and no other. */
  `WS-ROOM-1`,

  /**
   * `join_room` with `afterSeq` is followed by every later event that the history still has and that the connection subscribes to, once and
   * in order, and then by `room_synced`.
   */
  `WS-ROOM-2`,

  /** `trigger` fails with `FORBIDDEN` in a room that the connection has not joined. */
  `WS-ROOM-3`,

  /** An event that its room does not define fails with `EVENT_NOT_ALLOWED`, and one that violates its schema with `VALIDATION_FAILED`. */
  `WS-ROOM-4`,

  /**
   * An event that its sender sends again with the same `clientEventId` within `roomRetention` is confirmed as a duplicate, and not
   * delivered again.
   */
  `WS-ROOM-5`,

  /** `maxSize` counts people, not connections. Somebody beyond it is rejected with `ROOM_FULL`. */
  `WS-ROOM-6`,

  /** The connections in a room receive `room_deleted` when it is deleted. */
  `WS-ROOM-7`,

  /** Only its owner can join an inbox. */
  `WS-ROOM-8`,

  /** An agent of a room is among its participants, and answers an event of its filter with an event from `agent:` and its type. */
  `WS-ROOM-AGENT-1`,

  /** An event of an agent starts no turn of any agent. */
  `WS-ROOM-AGENT-2`,

  /** Events of visitors start turns of an agent only if it has `visitors`, and at most `maxTurnsPerDay`. */
  `WS-ROOM-AGENT-3`,

  /** An event with `backendOnly` fails with `FORBIDDEN` and reaches nobody, unless its sender has `room:manage` or may change the room. */
  `WS-ROOM-BACKEND-1`,

  /** An event with `droppable` is exempt from the rules of delivery: a connection may miss it, and it is never replayed. */
  `WS-ROOM-DROP-1`,
}

/** Rooms over REST. */
@requirements("rest")
enum RestRoomRules {
  /** For other tenants, and for members who are not invited to it, requests about a private room fail with `ROOM_NOT_FOUND`. */
  `REST-ROOM-1`,

  /** Only the creator of a room, and members with `room:manage`, can change or delete it. */
  `REST-ROOM-2`,

  /** A stream of the events of a room continues after `Last-Event-ID`. */
  `REST-ROOM-3`,

  /** A room token admits only to the rooms that it names, and only with the events that it names. */
  `REST-VISITOR-1`,

  /** After a revocation, the earlier room tokens of the visitor fail with `AUTH_FAILED`, and later ones are valid. */
  `REST-VISITOR-2`,
}
