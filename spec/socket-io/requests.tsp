using Protocol;

namespace SocketIo;

/** Enters a room. Without extensions, `dialogue:joined` and `dialogue:history` precede the acknowledgement. */
@rpcMethod("dialogue:join")
@chapter("Requests")
@returns(JoinResult)
model Join {
  ...OfRoom;

  /** `seq` in the cursor of the last event that the client has. */
  afterSeq?: Count;

  /** `epoch` in that cursor. */
  epoch?: string;

  /** Names of the events to receive; `*` for all. By default, the room decides. */
  events?: string[];
}

/** Acknowledgement of `dialogue:join`. */
union JoinResult {
  JoinReply,
  ExtendedJoinReply,
}

/** Acknowledgement of `dialogue:join` without extensions. */
model JoinReply {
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

/** Acknowledgement of `dialogue:join` with extensions. */
model ExtendedJoinReply {
  ...JoinReply;
  ...Joined;
  ...Subscriptions;

  /** Number of people in the room. */
  size: Count;

  /** People in the room. Absent in a large room. */
  participants?: Participant[];

  /** Stored events, newest first, if the room sends them. */
  history?: NumberedMessage[];

  /** For each of the room's definitions of events, whether it is droppable; `*` stands for other names. Absent if none is. */
  droppable?: Record<boolean>;
}

/** An acknowledgement without further fields. */
model Done {}

/** Leaves a room. */
@rpcMethod("dialogue:leave")
@chapter("Requests")
@returns(Done)
model Leave is OfRoom;

/** Subscriptions of a client in a room. */
model Subscriptions {
  /** Names of the events that the client receives. */
  events: string[];
}

/** Subscribes to an event of a room. */
@rpcMethod("dialogue:subscribe")
@chapter("Requests")
@returns(Subscriptions)
model Subscribe {
  ...OfRoom;

  /** Name of the event. */
  eventName: string;
}

/** Subscribes to all events of a room. */
@rpcMethod("dialogue:subscribeAll")
@chapter("Requests")
@returns(Subscriptions)
model SubscribeAll is OfRoom;

/** Ends a subscription. */
@rpcMethod("dialogue:unsubscribe")
@chapter("Requests")
@returns(Subscriptions)
model Unsubscribe {
  ...Subscribe;
}

/** Sends an event. It is acknowledged once it is committed, or if it is droppable once it is accepted. Subscribers receive it as `dialogue:event`. */
@rpcMethod("dialogue:trigger")
@chapter("Requests")
@returns(TriggerReply)
model Trigger {
  ...OfRoom;

  /** Name of the event. Fails with `PERMISSION_DENIED` if it is reserved for the backend, unless the user may manage the room. */
  event: string;

  /** Data, which the schema of the event checks. Binary attachments fail with `INVALID_REQUEST`. */
  data?: unknown;

  /** Additional data of the sender, which no schema checks. */
  meta?: Record<unknown>;

  /** ID that the sender has given to it. A repetition with the same ID has no effect. */
  clientEventId?: string;
}

/** Acknowledgement of `dialogue:trigger`. */
model TriggerReply {
  /** Number of the event in its room. */
  seq: Count;

  /** Whether the event was sent before, with the same `clientEventId`. */
  duplicate: boolean;
}

/** Reads stored events, newest first. */
@rpcMethod("dialogue:getHistory")
@chapter("Requests")
@returns(HistoryReply)
model GetHistory {
  ...OfRoom;

  /** Name of the events. By default, all are read. */
  eventName?: string;

  /** Number of newer events to skip. */
  start?: Count = 0;

  /** Index before which the result ends. */
  end?: Count = 50;
}

/** Acknowledgement of `dialogue:getHistory`. */
model HistoryReply {
  /** The events, newest first. */
  events: NumberedMessage[];
}

/** Lists the rooms that the user may see. */
@rpcMethod("dialogue:listRooms")
@chapter("Requests")
@returns(RoomsReply)
model ListRooms {}

/** Acknowledgement of `dialogue:listRooms`. */
model RoomsReply {
  /** The rooms. */
  rooms: RoomInfo[];
}

/** Creates a room. */
@rpcMethod("dialogue:createRoom")
@chapter("Requests")
@returns(RoomReply)
model CreateRoom is RoomDefinition;

/** Acknowledgement of `dialogue:createRoom`. */
model RoomReply {
  room: RoomInfo;
}

/** Deletes a room with its events. */
@rpcMethod("dialogue:deleteRoom")
@chapter("Requests")
@returns(Done)
model DeleteRoom is OfRoom;

/**
 * Continues the connection with a new token of the same user, whose rights apply at once. After a failure, the earlier token stays in
 * force. Only at a gateway.
 */
@rpcMethod("dialogue:authenticate")
@chapter("Requests")
@returns(TokenLifetime)
model Authenticate {
  /** A room token, an access token or an API key. */
  @secret token: string;
}

/** Remaining lifetime of the token of a connection. */
model TokenLifetime {
  /** Time until the token expires, in milliseconds. Only for a room token. */
  expiresInMs?: Count;
}
