using Protocol;

namespace Diminuendo;

/** Connections on `/ws`: versions, the handshake, frames, replies, and their end. */
@requirements("gateway")
enum ConnectionRules {
  /**
   * The server picks the highest version that it speaks among the offered subprotocols `diminuendo.v<n>` and echoes that
   * one.
   */
  `WS-VERSION-1`,

  /** A client that offers no version gets version 1. */
  `WS-VERSION-2`,

  /**
   * An offer of unknown versions alone is refused at the upgrade with HTTP 400, `PROTOCOL_VERSION_MISMATCH` and the
   * versions that are spoken.
   */
  `WS-VERSION-3`,

  /** Unknown fields of a client message are ignored. */
  `WS-VERSION-4`,

  /** The server sends `welcome` and then `connected`, before anything else. */
  `WS-HELLO-1`,

  /**
   * `welcome` names the protocol version, all supported ones, and whether the client must authenticate; `connected` names
   * the client, by an id of its own, and the heartbeat interval of the spec.
   */
  `WS-HELLO-2`,

  /** An upgrade whose `Origin` is not allowed is refused with HTTP 403; one without `Origin` is not. */
  `WS-ORIGIN-1`,

  /**
   * A bearer token in the `Authorization` header authenticates at the upgrade: `authenticated` follows `connected` without
   * a message.
   */
  `WS-AUTH-1`,

  /**
   * A bearer token in a subprotocol `bearer.<token>` authenticates at the upgrade, and is never echoed as the chosen
   * subprotocol.
   */
  `WS-AUTH-2`,

  /**
   * `authenticate` with a valid token is answered with `authenticated`, which tells the identity: user, tenant, email,
   * role and the permissions of that role.
   */
  `WS-AUTH-3`,

  /** Any other message before authentication is `UNAUTHENTICATED`, changes nothing and leaves the connection open. */
  `WS-AUTH-4`,

  /** `authenticate` with a token that is not valid is `AUTH_FAILED`, whether signature, issuer, time or tenant is wrong. */
  `WS-AUTH-5`,

  /** A connection that has not authenticated within `authenticateTimeout` gets `AUTH_TIMEOUT` and is closed with 4401. */
  `WS-AUTH-6`,

  /** A tenant id that is no `[A-Za-z0-9][A-Za-z0-9._-]{0,63}` is `AUTH_FAILED`. */
  `WS-AUTH-7`,

  /**
   * The failed attempt after `authenticationAttempts` of one address within `authenticationWindow` is `AUTH_RATE_LIMITED`
   * with `retryAfterMs`, over HTTP status 429 with `Retry-After`.
   */
  `WS-AUTH-8`,

  /** A token that is refused at the upgrade is HTTP 401 with `AUTH_FAILED`. */
  `WS-AUTH-9`,

  /** A connection whose token expires is closed with 4401. */
  `WS-AUTH-10`,

  /** In dev mode `authenticated` follows at once, and `authenticate` with any token is answered with the same identity. */
  `WS-DEV-1`,

  /** A frame that is no JSON, or no valid UTF-8, is `INVALID_JSON`, and the connection stays. */
  `WS-FRAME-1`,

  /** A binary frame is `INVALID_MESSAGE`, and the connection stays. */
  `WS-FRAME-2`,

  /** JSON that is no object, has no `type` or an unknown one is `INVALID_MESSAGE`, and the connection stays. */
  `WS-FRAME-3`,

  /** A frame of `frameBytes` is taken; one byte more is `MESSAGE_TOO_LARGE` and close 1009. */
  `WS-FRAME-4`,

  /** JSON nested `jsonDepth` deep is taken; one level more is `INVALID_JSON`. */
  `WS-FRAME-5`,

  /** Frames are not compressed: `permessage-deflate` is never agreed to. */
  `WS-FRAME-6`,

  /**
   * Every frame of the server is a text frame with one JSON object of a documented event type whose fields have the
   * documented shape.
   */
  `WS-FRAME-7`,

  /**
   * An `error` has a documented code, a message of at most `errorMessageLength` without stack, path or secret, and names
   * the `messageType` that caused it.
   */
  `WS-ERROR-1`,

  /** An invalid message is told a wrong field in `details`, changes nothing, and leaves the connection open. */
  `WS-ERROR-2`,

  /**
   * Every field of every message is held to its documented type, range, length and pattern: a value outside is
   * `INVALID_MESSAGE` naming the field, one at the limit is taken.
   */
  `WS-FIELD-1`,

  /** Lengths of text count Unicode code points. */
  `WS-FIELD-2`,

  /** The direct reply carries the `ref` of its message, and none when the message had none. */
  `WS-REF-1`,

  /** An `error` carries the `ref` of the message that it answers. */
  `WS-REF-2`,

  /** Every client message gets exactly one direct reply: its documented reply event, or `error`. */
  `WS-REPLY-1`,

  /** `ping` is answered with `pong`, which repeats `ts` as `clientTs`. */
  `WS-PING-1`,

  /** Every authenticated connection gets a `heartbeat` each `heartbeatInterval`. */
  `WS-BEAT-1`,

  /** A connection that is silent, without a frame and without a pong, for `silenceTimeout` is dropped. */
  `WS-BEAT-2`,

  /**
   * `messagesPerWindow` messages within `messageWindow` are served; the next one is `RATE_LIMITED` with `retryAfterMs`,
   * changes nothing, and the connection stays. `ping` counts too.
   */
  `WS-RATE-1`,

  /** After `retryAfterMs` the next message is served. */
  `WS-RATE-2`,

  /** A connection that is limited in `limitedWindowsBeforeClose` windows in a row is closed with 4429. */
  `WS-RATE-3`,

  /**
   * A client that does not read has at most `sendBufferBytes` queued; past that it is closed with 4408, rejoins with its
   * cursor and misses nothing.
   */
  `WS-SLOW-1`,

  /** A client that does not read slows no other client. */
  `WS-SLOW-2`,

  /**
   * On SIGTERM every connection gets `server_shutdown` and is closed with 1001, new connections are refused, and the
   * server exits with 0 within `shutdownTime`.
   */
  `WS-STOP-1`,

  /** A second signal ends the server at once. */
  `WS-STOP-2`,
}
