using Protocol;

namespace Diminuendo;

/** Connections, sessions, configuration and projects on `/acp`. */
@requirements("acp")
enum AcpRules {
  /** `initialize` is answered with protocol version 1, the capabilities and the authentication methods of the gateway. */
  `ACP-INIT-1`,

  /** `session/*` before `initialize` is `INVALID_REQUEST`, and the connection stays. */
  `ACP-INIT-2`,

  /**
   * Without a token everything but `initialize` and `authenticate` is `UNAUTHENTICATED`; `authenticate` with a valid token
   * opens the rest, one with a bad token is `AUTH_FAILED`.
   */
  `ACP-AUTH-1`,

  /**
   * A frame that is no JSON is -32700, one that is no JSON-RPC 2.0 message or a batch is -32600, an unknown method -32601,
   * invalid parameters -32602; the connection stays, and an error names its code in `data.code`.
   */
  `ACP-RPC-1`,

  /** An answer carries the `id` of its call; a notification is never answered. */
  `ACP-RPC-2`,

  /** Every message of the gateway is valid by the published schema of the Agent Client Protocol. */
  `ACP-SCHEMA-1`,

  /** A frame of `acpFrameBytes` is taken, a larger one is not. */
  `ACP-SIZE-1`,

  /** `session/new` and `session/prompt` calls beyond `acpSessionCallsPerWindow` within `messageWindow` are `RATE_LIMITED`. */
  `ACP-RATE-1`,

  /** The same is spoken over streamable HTTP on this path. */
  `ACP-HTTP-1`,

  /** Every parameter of every method is held to its documented type. */
  `ACP-FIELD-1`,

  /**
   * A connection that has not authenticated within `authenticateTimeout` ends with 4401, one whose token has expired with
   * 4401, one whose membership was removed with 4403, and all of them with 1001 when the gateway shuts down.
   */
  `ACP-CLOSE-1`,

  /** `session/new` creates a session of the agent that `_meta.agentType` names, else of the default one. */
  `ACP-SESSION-1`,

  /**
   * `session/load` replays the log as `session/update` before it is answered; `session/resume` does not, unless a cursor
   * is given.
   */
  `ACP-SESSION-2`,

  /** `session/list` lists the sessions of the tenant, and `session/close` leaves one; `session/delete` deletes one. */
  `ACP-SESSION-3`,

  /** `session/set_title` renames a session and responds with the stored title; an empty title is -32602, and changes nothing. */
  `ACP-SESSION-4`,

  /** `session/prompt` runs a turn: its updates come before its answer, which tells the stop reason. */
  `ACP-PROMPT-1`,

  /** `session/cancel` stops the turn, and its prompt is answered with `cancelled`. */
  `ACP-CANCEL-1`,

  /** A permission is asked of the clients of the session, and the first answer wins. */
  `ACP-PERMISSION-1`,

  /**
   * While a turn runs that a client has prompted, its agent's files are asked of that client as far as it offers that, by
   * paths below the folder that it opened the session with; what is written is in the session's workspace, too.
   */
  `ACP-HOST-1`,

  /** A turn that is started over `/acp` streams to `/ws` clients that joined the session, and the other way round. */
  `ACP-SHARED-1`,

  /** A session of another tenant is not found. */
  `ACP-TENANT-1`,

  /** Every method needs the permission that the spec names. */
  `ACP-ROLE-1`,

  /** `config/set` writes a key and results in its version, which rises by 1 with each write; `config/get` reads it. */
  `ACP-CONFIG-1`,

  /** `config/get` of a missing key is -32004. */
  `ACP-CONFIG-2`,

  /**
   * A stale `cas` is -32002 with `data.currentVersion`, and nothing has changed; `cas: 0` means that there must be no
   * entry.
   */
  `ACP-CONFIG-3`,

  /** `config/delete` removes a key, `config/list` lists those with a prefix. */
  `ACP-CONFIG-4`,

  /** `config/batch` does all of its operations, or none. */
  `ACP-CONFIG-5`,

  /**
   * After `config/subscribe` every change of the scope comes as `config/update`, in order, none twice, none lost; after
   * `config/unsubscribe` none.
   */
  `ACP-CONFIG-6`,

  /** Scopes are the caller's own: users, tenants, sessions, projects and devices with equal names share nothing. */
  `ACP-CONFIG-7`,

  /** Reading needs the read permission of the scope, writing the `tenant` scope needs `config:manage`. */
  `ACP-CONFIG-8`,

  /** While the store cannot be reached, writes are `CONFIG_UNAVAILABLE`, and sessions continue. */
  `ACP-CONFIG-9`,

  /** Every result and notification of `config/*` has the documented shape. */
  `ACP-CONFIG-11`,

  /** A key whose `expiresAt` has passed is not found, and its expiry comes as an update. */
  `ACP-CONFIG-10`,

  /** A session of `session/new` does not work in place if `_meta.folderId` is not the identity of the server's own folder `cwd`. */
  `ACP-PROJECT-1`,
}
