using Protocol;

namespace Diminuendo;

/** ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed. */
@minLength(1)
@maxLength(64)
@pattern("^[a-z0-9._-]*$")
scalar RoomId extends string;

/**
 * ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 */
@minLength(1)
@maxLength(261)
@pattern("^([a-z0-9._-]*|inbox:.+)$")
scalar RoomAddress extends string;

/** Name of an event in a room. */
@minLength(1)
@maxLength(64)
@pattern("^[A-Za-z0-9._:/-]*$")
scalar RoomEventName extends string;

/** Name of an event in a room, or `*` for any. */
@minLength(1)
@maxLength(64)
@pattern("^(\\*|[A-Za-z0-9._:/-]*)$")
scalar RoomEventFilter extends string;

/** Names of the events that a client receives; `*` for all. */
@maxItems(100)
model RoomSubscriptions is RoomEventFilter[];

/** Event ID chosen by the sender, to make a retry safe. Within `roomRetention`, a room takes one event of a sender for each value. */
@minLength(1)
@maxLength(64)
@pattern("^[ -~]*$")
scalar ClientEventId extends string;

/** A person in a room, counted once whatever the number of connections, or an agent of the room. */
model RoomParticipant {
  /** ID of the user, or `agent:` and an agent type. */
  userId: UserId;
}

/** Fields common to all client messages about a room. */
model RoomMessage<Type extends string> {
  ...ClientMessage<Type>;
  roomId: RoomAddress;
}

/** An event that a client sends to a room. */
model NewRoomEvent {
  /** Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller. */
  event: RoomEventName;

  /** Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event. */
  @maxJsonBytes(65536)
  data?: unknown;

  /** Additional data, which no schema checks. */
  @maxJsonBytes(4096)
  meta?: Record<unknown>;

  clientEventId?: ClientEventId;
}

/** Position of an event that was sent to a room. */
model SentRoomEvent {
  /** Sequence number of the event in the log of the room. */
  seq: Seq;

  /** Epoch of the room's log. */
  epoch: Epoch;

  /** Time of the event. */
  ts: UnixMillis;

  /** True if the `clientEventId` was used before. No new event was sent; `seq` names the earlier one. */
  duplicate: boolean;
}

/**
 * Joins a room. After `room_joined`, the events after `afterSeq` follow, then `room_synced`, then live events. No event that the client
 * subscribes to is lost or sent twice in between, except that droppable ones are not replayed. A client that is rejected receives nothing of the room.
 *
 * Fails with `ROOM_NOT_FOUND` for a private room that the caller may not see, with `ROOM_FULL` if it holds `maxSize` other people, and with
 * `JOIN_DENIED` for the inbox of another member.
 */
@message
@chapter("Rooms")
@handledBy("rooms")
@reply(RoomJoined)
@permission(Permission.roomRead)
@raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.ROOM_FULL, ErrorCode.JOIN_DENIED, ErrorCode.CONFIG_UNAVAILABLE)
@forVisitors
model JoinRoom {
  ...RoomMessage<"join_room">;

  /** Sequence number of the last event that the client has received. Without it, only new events follow. */
  afterSeq?: Count;

  /** Epoch of the log that `afterSeq` refers to. */
  epoch?: Epoch;

  /** Names of the events to receive; the room's `defaultSubscriptions` by default. */
  events?: RoomSubscriptions;
}

/** Leaves a room. Has no effect if the connection has not joined it. */
@message
@chapter("Rooms")
@handledBy("rooms")
@reply(Ack)
@permission(Permission.roomRead)
@forVisitors
model LeaveRoom {
  ...RoomMessage<"leave_room">;
}

/** Replaces the names of the events that the connection receives in a room. Fails with `FORBIDDEN` if it has not joined the room. */
@message
@chapter("Rooms")
@handledBy("rooms")
@reply(Ack)
@permission(Permission.roomRead)
@raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
@forVisitors
model SubscribeRoom {
  ...RoomMessage<"subscribe_room">;

  /** Names of the events to receive from now on. */
  events: RoomSubscriptions;
}

/**
 * Sends an event to a room that the connection has joined, or to an inbox. The reply follows once the event is committed. The sender
 * receives its own event, before the reply, if it subscribes to it. Fails with `FORBIDDEN` if the connection has not joined the room.
 *
 * These messages count towards `triggersPerWindow` instead of `messagesPerWindow`. The reply to a droppable event does not wait for its commit.
 *
 * Droppable events can overtake other events or be overtaken, and missing them causes no `reset`. Only 2 to 256 KiB of them are on their
 * way to a client, depending on how fast it answers pings or polls. This also holds behind a proxy or another gateway. They pass through
 * the room's log, so a room that takes more than 64 MiB in two minutes keeps events without a `history` for a shorter time.
 *
 * `JoinedRoom` of the SDKs and the client of the rooms package never queue or repeat a droppable event. They drop it and return `seq: 0`
 * while offline, beyond 54 a second, or with 8 KiB unacknowledged. With `socket.io-client`, use `socket.volatile.emit`.
 */
@message
@chapter("Rooms")
@handledBy("rooms")
@reply(Triggered)
@permission(Permission.roomWrite)
@raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.EVENT_NOT_ALLOWED, ErrorCode.VALIDATION_FAILED, ErrorCode.QUOTA_EXCEEDED, ErrorCode.CONFIG_UNAVAILABLE)
@forVisitors
model TriggerEvent {
  ...RoomMessage<"trigger">;
  ...NewRoomEvent;
}

/** The connection has joined a room. */
@event
@chapter("Rooms")
model RoomJoined {
  ...Reply<"room_joined">;
  roomId: RoomAddress;

  /** The room at the time of joining. */
  room: RoomSummary;

  /** Epoch of the room's log. A room that is deleted and created again, or restored from a backup, has another one. */
  epoch: Epoch;

  /** Sequence number of the last event of the room; 0 if there is none. */
  lastSeq: Count;

  /**
   * Events that follow.
   * - `live`: only new events, because no `afterSeq` was given.
   * - `continued`: the events after `afterSeq`.
   * - `reset`: all events that the room still stores, because the cursor does not belong to this log, or an event after it was removed
   *   that the client subscribes to. The client MUST discard the events that it has stored.
   */
  resume: "live" | "continued" | "reset";

  /** Names of the events that the connection receives. */
  events: RoomSubscriptions;

  /** People and agents in the room, including the caller; at most `roomNamedPeople`. `room.size` is the full number of people. */
  participants: RoomParticipant[];

  /** Stored events, newest first, within `eventsPageBytes` and `jsonValues`. Only with `syncHistoryOnJoin`, if `resume` is `live`. */
  history?: RoomEvent[];

  /** For each of the room's definitions of events, whether it is droppable; `*` stands for other names. Absent if none is. */
  droppable?: Record<boolean>;
}

/** An event was committed to the log of a room. */
@event
@chapter("Rooms")
model Triggered {
  ...Reply<"triggered">;
  roomId: RoomAddress;
  ...SentRoomEvent;
}

/** An event of a room. It is committed before it is sent, and all clients receive the events of a room in the same order. */
@event
@chapter("Rooms")
model RoomEvent {
  type: "room_event";
  roomId: RoomAddress;

  /** Sequence number in the log of the room. Numbers are missing where the client does not subscribe to an event, or it was removed or dropped. */
  seq: Seq;

  /** Time of the event. */
  ts: UnixMillis;

  /** Name of the event. */
  event: RoomEventName;

  /** Sender, set by the gateway: the ID of a user, or `agent:` and an agent type. */
  from: UserId;

  /** Content of the event. */
  data: unknown;

  /** Additional data of the sender, which no schema has checked. */
  meta?: Record<unknown>;

  clientEventId?: ClientEventId;
}

/** All events that the client has missed in a room were sent. Later ones are live. */
@event
@chapter("Rooms")
model RoomSynced {
  type: "room_synced";
  roomId: RoomAddress;

  /** The client has everything up to this sequence number. Pass it, or that of a later event, as `afterSeq` to resume. */
  seq: Count;
}

/**
 * People have entered or left a room. Changes that follow each other quickly are reported together. Somebody whose last connection is lost
 * leaves after `roomAbsence`, so a short break is not a change. A change can repeat what `room_joined` has reported.
 */
@event
@chapter("Rooms")
model RoomPresence {
  type: "room_presence";
  roomId: RoomAddress;

  /** Number of people in the room. */
  size: Count;

  /** People who have entered. Absent if the room holds more than `roomNamedPeople`. */
  joined?: RoomParticipant[];

  /** People who have left. Absent if the room holds more than `roomNamedPeople`. */
  left?: RoomParticipant[];
}

/** A room was deleted, or the caller may not see it any longer. The connection has left it. */
@event
@chapter("Rooms")
model RoomDeleted {
  type: "room_deleted";
  roomId: RoomAddress;
}
