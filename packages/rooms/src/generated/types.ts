// Generated from spec/socket-io/*.tsp by `npm run generate`. Do not edit.

/**
 * Continues the connection with a new token of the same user, whose rights apply at once. After a failure, the earlier token stays in
 * force. Only at a gateway.
 */
export interface Authenticate {
  /** A room token, an access token or an API key. */
  token: string;
}

/** First event of a connection. */
export interface Connected {
  /** ID of the connection. */
  clientId: string;
  /** ID of the user. */
  userId: string;
  /** Time until the token expires, in milliseconds. Only for a room token. */
  expiresInMs?: Count;
}

/** An integer that is not negative. */
export type Count = number;

/** Creates a room. */
export interface CreateRoom {
  id: RoomId;
  /** Name for people. */
  name: string;
  /** Description for people. */
  description?: string;
  /** Maximum number of people in it. */
  maxSize?: Count;
}

/** Deletes a room with its events. */
export interface DeleteRoom {
  roomId: RoomId;
}

/** An acknowledgement without further fields. */
export interface Done {
}

/** An event of a room. Its second argument is its cursor, `epoch.seq`. */
export interface EventMessage {
  roomId: RoomId;
  /** Name of the event. Fails with `PERMISSION_DENIED` if it is reserved for the backend, unless the user may manage the room. */
  event: string;
  /** Additional data of the sender, which no schema checks. */
  meta?: Record<string, unknown>;
  /** ID that the sender has given to it. A repetition with the same ID has no effect. */
  clientEventId?: string;
  /** Data of the sender. */
  data: unknown;
  /** ID of the user who has sent it; `system` for the server. */
  from: string;
  /** Time of the event, in Unix milliseconds. */
  timestamp: Count;
}

/** Acknowledgement of `dialogue:join` with extensions. */
export interface ExtendedJoinReply {
  /** Last event before the client has entered. */
  seq: Count;
  /** Identifies the log of the room. */
  epoch: string;
  /**
   * Whether only new events follow, all that the client has missed, or all stored ones because its cursor is no longer valid. After `reset`,
   * the client discards the events that it has.
   */
  resume: "live" | "continued" | "reset";
  roomId: RoomId;
  /** Name of the room. */
  roomName: string;
  /** Names of the events that the client receives. */
  events: string[];
  /** Number of people in the room. */
  size: Count;
  /** People in the room. Absent in a large room. */
  participants?: Participant[];
  /** Stored events, newest first, if the room sends them. */
  history?: NumberedMessage[];
  /** For each of the room's definitions of events, whether it is droppable; `*` stands for other names. Absent if none is. */
  droppable?: Record<string, boolean>;
}

/** Reason for which a request or the connection has failed. A `connect_error` has the `code` in its `data`. */
export interface Failure {
  /** A `RoomErrorCode`, `UNAUTHENTICATED` or `INTERNAL`. Servers may add codes. */
  code: string;
  /** Human-readable error message. */
  message: string;
  /** Time after which the request may succeed, in milliseconds. */
  retryAfterMs?: Count;
}

/** Reads stored events, newest first. */
export interface GetHistory {
  roomId: RoomId;
  /** Name of the events. By default, all are read. */
  eventName?: string;
  /** Number of newer events to skip. */
  start?: Count;
  /** Index before which the result ends. */
  end?: Count;
}

/** Follows `dialogue:joined` if the room sends stored events to those who enter it. */
export interface History {
  roomId: RoomId;
  /** The events, newest first. */
  events: EventMessage[];
}

/** Acknowledgement of `dialogue:getHistory`. */
export interface HistoryReply {
  /** The events, newest first. */
  events: NumberedMessage[];
}

/** Reply to `dialogue:getHistory` without extensions. */
export interface HistoryResponse {
  roomId: RoomId;
  /** The events, newest first. */
  events: EventMessage[];
  /** Name of the events; null for all. */
  eventName: string | null;
  /** `start` of the request. */
  start: Count;
  /** `end` of the request. */
  end: Count;
}

/** Enters a room. Without extensions, `dialogue:joined` and `dialogue:history` precede the acknowledgement. */
export interface Join {
  roomId: RoomId;
  /** `seq` in the cursor of the last event that the client has. */
  afterSeq?: Count;
  /** `epoch` in that cursor. */
  epoch?: string;
  /** Names of the events to receive; `*` for all. By default, the room decides. */
  events?: string[];
}

/** Acknowledgement of `dialogue:join` without extensions. */
export interface JoinReply {
  /** Last event before the client has entered. */
  seq: Count;
  /** Identifies the log of the room. */
  epoch: string;
  /**
   * Whether only new events follow, all that the client has missed, or all stored ones because its cursor is no longer valid. After `reset`,
   * the client discards the events that it has.
   */
  resume: "live" | "continued" | "reset";
}

/** Acknowledgement of `dialogue:join`. */
export type JoinResult = JoinReply | ExtendedJoinReply;

/** The client is in a room. With extensions, it is sent only if the server has put the client there, as an `ExtendedJoinReply`. */
export interface Joined {
  roomId: RoomId;
  /** Name of the room. */
  roomName: string;
}

/** Leaves a room. */
export interface Leave {
  roomId: RoomId;
}

/** The client has left a room, or was removed from it. */
export interface Left {
  roomId: RoomId;
  /** Whether the cause is a temporary failure of the server, so that the client can join again. */
  retryable?: boolean;
}

/** Lists the rooms that the user may see. */
export interface ListRooms {
}

/** A committed event, with its number in the room. */
export interface NumberedMessage {
  roomId: RoomId;
  /** Name of the event. Fails with `PERMISSION_DENIED` if it is reserved for the backend, unless the user may manage the room. */
  event: string;
  /** Additional data of the sender, which no schema checks. */
  meta?: Record<string, unknown>;
  /** ID that the sender has given to it. A repetition with the same ID has no effect. */
  clientEventId?: string;
  /** Data of the sender. */
  data: unknown;
  /** ID of the user who has sent it; `system` for the server. */
  from: string;
  /** Time of the event, in Unix milliseconds. */
  timestamp: Count;
  /** Number of the event in its room. */
  seq: Count;
}

/** A person in a room. */
export interface Participant {
  /** ID of the user. */
  userId: string;
  /** Name shown to others. */
  name?: string;
}

/** A change of the people in a room. Only with extensions. */
export interface Presence {
  roomId: RoomId;
  /** Number of people in the room. */
  size: Count;
  /** People who have entered. Absent in a large room. */
  joined?: Participant[];
  /** People who have left. Absent in a large room. */
  left?: Participant[];
}

/** A room that the user may see was created. */
export interface RoomCreated {
  id: RoomId;
  /** Name for people. */
  name: string;
  /** Description for people. */
  description?: string;
  /** Maximum number of people in it. */
  maxSize?: Count;
  /** ID of the user who has created it. */
  createdById?: string;
}

/** A room that the user may see was deleted. */
export interface RoomDeleted {
  roomId: RoomId;
}

/** Reason for which a room has rejected a request. */
export type RoomErrorCode = "ROOM_NOT_FOUND" | "JOIN_DENIED" | "ROOM_FULL" | "EVENT_NOT_ALLOWED" | "VALIDATION_FAILED" | "RATE_LIMITED" | "INVALID_REQUEST" | "ROOM_EXISTS" | "PERMISSION_DENIED";

/** ID of a room. */
export type RoomId = string;

/** A room as clients see it. */
export interface RoomInfo {
  id: RoomId;
  /** Name for people. */
  name: string;
  /** Description for people. */
  description?: string;
  /** Maximum number of people in it. */
  maxSize?: Count;
  /** ID of the user who has created it. */
  createdById?: string;
  /** Number of people in it. */
  size: Count;
}

/** Acknowledgement of `dialogue:createRoom`. */
export interface RoomReply {
  room: RoomInfo;
}

/** Reply to `dialogue:listRooms` without extensions. */
export type Rooms = RoomInfo[];

/** Acknowledgement of `dialogue:listRooms`. */
export interface RoomsReply {
  /** The rooms. */
  rooms: RoomInfo[];
}

/** Subscribes to an event of a room. */
export interface Subscribe {
  roomId: RoomId;
  /** Name of the event. */
  eventName: string;
}

/** Subscribes to all events of a room. */
export interface SubscribeAll {
  roomId: RoomId;
}

/** The server has changed the client's subscriptions. Only with extensions. */
export interface Subscribed {
  roomId: RoomId;
  /** Names of the events that the client receives. */
  events: string[];
}

/** Subscriptions of a client in a room. */
export interface Subscriptions {
  /** Names of the events that the client receives. */
  events: string[];
}

/** Remaining lifetime of the token of a connection. */
export interface TokenLifetime {
  /** Time until the token expires, in milliseconds. Only for a room token. */
  expiresInMs?: Count;
}

/** Sends an event. It is acknowledged once it is committed, or if it is droppable once it is accepted. Subscribers receive it as `dialogue:event`. */
export interface Trigger {
  roomId: RoomId;
  /** Name of the event. Fails with `PERMISSION_DENIED` if it is reserved for the backend, unless the user may manage the room. */
  event: string;
  /** Data, which the schema of the event checks. Binary attachments fail with `INVALID_REQUEST`. */
  data?: unknown;
  /** Additional data of the sender, which no schema checks. */
  meta?: Record<string, unknown>;
  /** ID that the sender has given to it. A repetition with the same ID has no effect. */
  clientEventId?: string;
}

/** Acknowledgement of `dialogue:trigger`. */
export interface TriggerReply {
  /** Number of the event in its room. */
  seq: Count;
  /** Whether the event was sent before, with the same `clientEventId`. */
  duplicate: boolean;
}

/** Ends a subscription. */
export interface Unsubscribe {
  roomId: RoomId;
  /** Name of the event. */
  eventName: string;
}


/** Name of a request, without `dialogue:`. */
export type RequestName = "join" | "leave" | "subscribe" | "subscribeAll" | "unsubscribe" | "trigger" | "getHistory" | "listRooms" | "createRoom" | "deleteRoom" | "authenticate";
