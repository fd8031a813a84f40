using Protocol;

namespace Diminuendo;

/** Fields common to all events that answer a client message. */
model Reply<Type extends string> {
  type: Type;

  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
}

/** Name and version of the server software. */
model ServerInfo {
  /** Name of the server software. */
  name: string;

  /** Version of the server software. */
  version: string;
}

/** Sent first on every connection. Announces the protocol version and whether authentication is required. */
@event
@chapter("Connection")
model Welcome {
  type: "welcome";

  /** Protocol version used on this connection. */
  protocolVersion: safeint;

  /** All protocol versions that the server supports. */
  supportedVersions: safeint[];

  /** True if the client must send `authenticate` first; false if the upgrade request has already authenticated it. */
  requiresAuth: boolean;

  /** True if the server supports the `idempotencyKey` of messages. Other servers ignore it, and would handle a repeated message twice. */
  idempotencyKeys?: boolean;

  server: ServerInfo;
}

/** Sent after `welcome`. Identifies the connection and announces the heartbeat interval. */
@event
@chapter("Connection")
model Connected {
  type: "connected";

  /** ID of this connection, also written to the gateway's log. Quote it in support requests. */
  clientId: Uuid;

  /**
   * Heartbeat interval in milliseconds. Clients SHOULD treat the connection as lost if nothing arrives for longer than
   * this plus a grace period.
   */
  heartbeatIntervalMs: safeint;

  /** Current time of the server, in Unix milliseconds. */
  ts: UnixMillis;
}

/** The connection is authenticated. */
@event
@chapter("Connection")
model Authenticated {
  ...Reply<"authenticated">;
  identity: Identity;

  /** Time until the token expires, in milliseconds. Only for a room token. */
  expiresInMs?: Count;
}

/** Keep-alive, sent to authenticated connections every `heartbeatIntervalMs`. */
@event
@chapter("Connection")
model Heartbeat {
  type: "heartbeat";

  /** Current time of the server, in Unix milliseconds. */
  ts: UnixMillis;
}

/** Reply to `ping`. */
@event
@chapter("Connection")
model Pong {
  ...Reply<"pong">;

  /** Current time of the server, in Unix milliseconds. */
  ts: UnixMillis;

  /** The `ts` of the `ping`, unchanged. */
  clientTs?: float64;
}

/** Confirms that a message was accepted and its effect recorded. */
@event
@chapter("Connection")
model Ack {
  ...Reply<"ack">;

  /** The `type` of the accepted message. */
  messageType: string;

  /** Session that the message refers to. */
  sessionId?: SessionId;

  /** Turn that was accepted, stopped or guided. */
  turnId?: TurnId;

  /** True if the `clientTurnId` was used before. No new turn starts; `turnId` names the earlier one. */
  duplicate?: boolean;

  /** True if the turn waits for other turns to end, or for a change such as a commit. */
  queued?: boolean;

  /** Position in the turn queue, starting at 1. The running turn is not counted. */
  @minValue(1)
  position?: safeint;

  /** The pause for which the queued turn waits. Absent if there is none. */
  pause?: SessionPause;
}

/** A message was rejected without effect, or an error occurred on the connection. */
@event
@chapter("Connection")
model Error {
  ...Reply<"error">;

  /** Machine-readable error code. */
  code: ErrorCode;

  message: ErrorMessage;

  /** The `type` of the rejected message. */
  messageType?: string;

  /** Session that the error concerns. */
  sessionId?: SessionId;

  /** Room that the error concerns. Without `messageType`, its events cannot be read, and the connection has left it. */
  roomId?: RoomAddress;

  /** Time to wait before retrying, in milliseconds. */
  retryAfterMs?: Count;

  /** The invalid fields of the message. */
  details?: ErrorDetail[];
}

/** The gateway is shutting down and will close the connection with code 1001. */
@event
@chapter("Connection")
model ServerShutdown {
  type: "server_shutdown";

  /** Human-readable reason for the shutdown. */
  reason: string;

  /** Time to wait before reconnecting, in milliseconds. */
  reconnectAfterMs: Count;
}
