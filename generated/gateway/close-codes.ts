// Generated from spec/common/errors.tsp by `npm run generate`. Do not edit.

export const CLOSE_CODES = {
  /** The gateway is shutting down. */
  SHUTDOWN: 1001,
  /** A message exceeded the maximum size. See `MESSAGE_TOO_LARGE`. */
  TOO_LARGE: 1009,
  /** The client violated the WebSocket protocol. */
  PROTOCOL_ERROR: 4400,
  /**
   * The client did not authenticate in time, or its token has expired or was revoked. If the reason in the close frame is
   * `The token has expired.`, a visitor can connect with a fresh one.
   */
  NOT_AUTHENTICATED: 4401,
  /** The user is no longer a member of the tenant. */
  FORBIDDEN: 4403,
  /** The user has gained or lost a permission that the connection depends on. */
  PERMISSIONS_CHANGED: 4405,
  /** The client read so slowly that more than `sendBufferBytes` were queued, or sent nothing for `silenceTimeout`. */
  SLOW_CONSUMER: 4408,
  /** An operator has archived or purged the tenant. See `TENANT_ARCHIVED`. */
  TENANT_ARCHIVED: 4410,
  /** An operator has suspended the tenant. See `TENANT_SUSPENDED`. */
  TENANT_SUSPENDED: 4503,
  /** The client exceeded its rate limit in `limitedWindowsBeforeClose` consecutive windows. */
  FLOODING: 4429,
} as const;

export type CloseCode = (typeof CLOSE_CODES)[keyof typeof CLOSE_CODES];

/** Time at which a disconnected client may reconnect. */
export type Reconnect = "at-once" | "later" | "never";

/** Reconnect policy by close code. Codes that are not listed come from an intermediary: reconnect. */
export const RECONNECT: Readonly<Record<number, Reconnect>> = {
  1001: "at-once",
  1009: "never",
  4400: "never",
  4401: "never",
  4403: "never",
  4405: "at-once",
  4408: "at-once",
  4410: "never",
  4503: "later",
  4429: "later",
};
