using Protocol;

namespace SocketIo;

/** First event of a connection. */
@rpcNotification("dialogue:connected")
@chapter("Events")
model Connected {
  /** ID of the connection. */
  clientId: string;

  /** ID of the user. */
  userId: string;

  ...TokenLifetime;
}

/** The client is in a room. With extensions, it is sent only if the server has put the client there, as an `ExtendedJoinReply`. */
@rpcNotification("dialogue:joined")
@chapter("Events")
model Joined {
  ...OfRoom;

  /** Name of the room. */
  roomName: string;
}

/** Follows `dialogue:joined` if the room sends stored events to those who enter it. */
@rpcNotification("dialogue:history")
@chapter("Events")
model History {
  ...OfRoom;

  /** The events, newest first. */
  events: EventMessage[];
}

/** An event of a room. Its second argument is its cursor, `epoch.seq`. */
@rpcNotification("dialogue:event")
@chapter("Events")
model EventMessage {
  ...OmitProperties<Trigger, "data">;

  /** Data of the sender. */
  data: unknown;

  /** ID of the user who has sent it; `system` for the server. */
  from: string;

  /** Time of the event, in Unix milliseconds. */
  timestamp: Count;
}

/** A change of the people in a room. Only with extensions. */
@rpcNotification("dialogue:presence")
@chapter("Events")
model Presence {
  ...OfRoom;

  /** Number of people in the room. */
  size: Count;

  /** People who have entered. Absent in a large room. */
  joined?: Participant[];

  /** People who have left. Absent in a large room. */
  left?: Participant[];
}

/** The server has changed the client's subscriptions. Only with extensions. */
@rpcNotification("dialogue:subscribed")
@chapter("Events")
model Subscribed {
  ...OfRoom;
  ...Subscriptions;
}

/** The client has left a room, or was removed from it. */
@rpcNotification("dialogue:left")
@chapter("Events")
model Left {
  ...OfRoom;

  /** Whether the cause is a temporary failure of the server, so that the client can join again. */
  retryable?: boolean;
}

/** Reply to `dialogue:getHistory` without extensions. */
@rpcNotification("dialogue:historyResponse")
@chapter("Events")
model HistoryResponse {
  ...History;

  /** Name of the events; null for all. */
  eventName: string | null;

  /** `start` of the request. */
  start: Count;

  /** `end` of the request. */
  end: Count;
}

/** Reply to `dialogue:listRooms` without extensions. */
@rpcNotification("dialogue:rooms")
@chapter("Events")
model Rooms is RoomInfo[];

/** A room that the user may see was created. */
@rpcNotification("dialogue:roomCreated")
@chapter("Events")
model RoomCreated {
  ...RoomDefinition;

  /** ID of the user who has created it. */
  createdById?: string;
}

/** A room that the user may see was deleted. */
@rpcNotification("dialogue:roomDeleted")
@chapter("Events")
model RoomDeleted is OfRoom;

/** Reason for which a request or the connection has failed. A `connect_error` has the `code` in its `data`. */
@rpcNotification("dialogue:error")
@chapter("Events")
model Failure {
  /** A `RoomErrorCode`, `UNAUTHENTICATED` or `INTERNAL`. Servers may add codes. */
  code: string;

  /** Human-readable error message. */
  message: string;

  /** Time after which the request may succeed, in milliseconds. */
  retryAfterMs?: Count;
}
