// Generated from spec/acp/acp.tsp by `npm run generate`. Do not edit.

export const SOCKETS = {
  /** The gateway's own protocol. Each frame is one JSON object with a `type`. */
  ws: "/ws",
  /**
   * The Agent Client Protocol, stable version 1, with the gateway as the agent; plus the methods `config/*`. JSON-RPC 2.0 with one
   * message per frame, at most `acpFrameBytes`. The same protocol is available over HTTP on this path: POST, GET with
   * `Accept: text/event-stream`, and DELETE.
   *
   * - Call `initialize` first. Before it, `session/*` fails with `INVALID_REQUEST`, and the connection stays open.
   * - Pass the token with the upgrade request, as `Authorization: Bearer` or as the subprotocol `bearer.<token>`, or call
   * `authenticate` with the method `token`. Until then, all calls but `initialize` and `authenticate` fail with `UNAUTHENTICATED`.
   * - `config/*` and `authenticate` do not require `initialize`, so a connection can be used for configuration only.
   * - Calls are started in the order in which they arrive. Responses may arrive in a different order.
   * - `id` is a string, an integer or null. A batch (JSON array) fails as a whole with one `INVALID_REQUEST` whose `id` is null.
   * - A client that opens a session receives the open questions and permission requests of its agent before the response to
   * `session/load` or `session/resume`. The `requestId` in `_meta` identifies a request across connections.
   * - The client that started a turn serves the agent's file and terminal requests, as far as its capabilities allow. Once another
   * user sends guidance to the turn or answers one of its requests, the gateway serves them instead.
   * - `mcpServers` may have the transports stdio, HTTP and SSE. A server whose host is neither public nor in a network of `WEBHOOK_ALLOW`
   * is omitted, and the answer to the next prompt names it. An agent gets only the servers whose transport it supports.
   * - For a user without write permission, a session opens without starting its agent, and `mcpServers` is ignored.
   * - Errors carry the name of the error code in `error.data.code`, together with its details.
   * - Over HTTP, `session/prompt`, `session/cancel`, `session/set_mode`, `session/set_config_option` and `session/close` need the header
   * `Acp-Session-Id`.
   * - In a cluster, the `id` of the gateway's requests may be a string. If the gateway that owns an open session is lost, the connection
   * closes with 1001. Reconnect, and resume the session.
   * - Unknown fields and unknown notifications are ignored. Calls of unknown methods fail with `METHOD_NOT_FOUND`.
   */
  acp: "/acp",
} as const;
