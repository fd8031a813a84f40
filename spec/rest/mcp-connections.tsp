using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/**
 * A member's connection to an MCP server of the tenant that has `oauth`.
 *
 * The member has 15 minutes to consent. Like the server, its authorization server needs HTTPS except on loopback, and must be public or in
 * `WEBHOOK_ALLOW`. An agent program gets a URL on its loopback, where a proxy adds the token. Its requests wait while the gateway restarts.
 * No connection is used in a session of an API key, an automation, a room or a chat channel, in one that somebody else has directed, or by
 * a reviewer or attempt on the work of others.
 *
 * - Tokens are encrypted and backed up like personal keys. The gateway renews a token once for all sessions and gateways.
 * - While the authorization server is down, calls fail once the token has expired, but the connection stays.
 * - Connecting again replaces the former tokens. They are also revoked, unless the client ID stays the same, because the provider might
 *   then end the new tokens too.
 * - When a member is removed, their sessions lose the tokens at once. The job `member.revoke_mcp_connection` revokes and deletes them. If
 *   it still fails after a day, it only deletes them.
 * - A new client secret keeps the tokens. Existing connections keep using the stored issuer, even if the server names another.
 */
model McpConnection {
  /** Name of the server. */
  name: McpServerName;

  /** `expired` if the gateway cannot renew the token, so that the member has to connect again. A revocation shows after the next use. */
  status: "disconnected" | "connected" | "expired";
}

/** A page of connections, by name. */
model McpConnectionPage is Page<McpConnection>;

/** A started sign-in at an MCP server. */
model McpAuthorization {
  /** Address to open in the member's browser. The browser returns to `/settings/mcp-servers/{name}` of the gateway's console. */
  url: string;

  /** Time until which the sign-in can be completed. */
  expiresAt: Instant;
}

/** The query parameters with which the browser has returned from the sign-in at an MCP server. */
model McpAuthorizationResponse {
  /** Authorization code. */
  @minLength(1)
  @maxLength(8192)
  @secret
  code: string;

  /** Value that identifies the sign-in. */
  @minLength(1)
  @maxLength(200)
  state: string;

  /** Issuer of the code. Required if the authorization server announces this parameter. */
  @maxLength(4096)
  iss?: string;
}

/** Data of the journal's entries about connections to MCP servers. Their subject is `members/{userId}`. */
@journalEntries
model McpConnectionEntries {
  /** A member has started to sign in to an MCP server. */
  `mcp_connection.started`: {
    name: McpServerName;
  };

  /** A member has connected an MCP server. */
  `mcp_connection.created`: {
    name: McpServerName;
  };

  /** A member has disconnected an MCP server. */
  `mcp_connection.deleted`: {
    name: McpServerName;
  };
}

/**
 * The caller's OAuth connections to the tenant's MCP servers. Only the caller's personal sessions use them. They are deleted and revoked
 * with the membership, and never exported.
 *
 * The issuer has to list `S256` in `code_challenge_methods_supported`, or no methods at all if an administrator has entered a client. When
 * a server is changed or deleted, its tokens are not revoked, because that needs its former settings, which the gateway does not keep.
 */
@route("/api/v1/me/mcp-connections")
@tag("MCP servers")
interface McpConnections {
  /** Lists the caller's connection to each of the tenant's MCP servers that has `oauth`. */
  @summary("Lists personal MCP connections")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): McpConnectionPage | Problem;

  /**
   * Starts the caller's sign-in at an MCP server, in place of an unfinished one. An existing connection stays until the sign-in is
   * complete. Fails with `NOT_FOUND` unless the server has `oauth`, and with `CONFLICT` if its authorization server cannot be used,
   * does not support PKCE with `S256`, or is not the server's `issuer`.
   */
  @summary("Starts to connect an MCP server")
  @post
  @route("/{name}/authorize")
  @expensive
  @permission(Permission.sessionCreate)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  authorize(@path name: McpServerName): McpAuthorization | Problem;

  /**
   * Completes the caller's sign-in at an MCP server. Their sessions use the connection from the next turn. Fails with `NOT_FOUND` unless
   * the caller has an unfinished sign-in with this `state`, and with `CONFLICT` if the authorization server issues no token or is not
   * the server's `issuer`.
   */
  @summary("Connects an MCP server")
  @post
  @route("/{name}/complete")
  @expensive
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  @ignoresUnknown("body")
  complete(@path name: McpServerName, @body body: McpAuthorizationResponse): McpConnection | Problem;

  /** Disconnects an MCP server. Deletes the caller's tokens, also for running turns, and asks the authorization server to revoke them. */
  @delete
  @route("/{name}")
  @permission(Permission.sessionRead)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND)
  delete(@path name: McpServerName, ...IdempotentRequest): Deleted | Problem;
}

/** Connections to MCP servers. */
@requirements("rest")
enum McpConnectionRules {
  /** A sign-in at an MCP server is completed only with a `state` that its caller has received. With another one it fails with `NOT_FOUND`. */
  `REST-MCP-OAUTH-1`,
}
