using Protocol;

namespace Diminuendo;

/** Name of an MCP server. Agents use it as the prefix of the server's tools. */
@minLength(1)
@maxLength(64)
@pattern("^[A-Za-z0-9][A-Za-z0-9_-]*$")
scalar McpServerName extends string;

/** Transport of an MCP server: `stdio` for a program, `http` for streamable HTTP, `sse` for HTTP with server-sent events. */
union McpTransport {
  "stdio",
  "http",
  "sse",
}

/** An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned. */
@maxLength(16384)
@secret
scalar McpServerValue extends string;

/**
 * Configuration of a server of the Model Context Protocol. It has either `command` or `url`. A request with other fields here fails with
 * `INVALID_MESSAGE`.
 */
model McpServerConfig {
  /** Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`. */
  @minLength(1)
  @maxLength(4096)
  command?: string;

  /** Command-line arguments. Only with `command`. */
  @maxItems(200)
  args?: McpServerValue[];

  /** Environment variables of the program, by name. Only with `command`. */
  env?: Record<McpServerValue>;

  /** HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`. */
  @minLength(1)
  @maxLength(4096)
  @secret
  url?: string;

  /** HTTP headers of each request, by name. Only with `url`. */
  headers?: Record<McpServerValue>;

  /** Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`. */
  type?: McpTransport;
}

/** Field that gives MCP servers to a new session. */
model NewSessionMcpServers {
  /**
   * MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
   * `INVALID_MESSAGE` if the agent cannot use one of them.
   */
  mcpServers?: Record<McpServerConfig>;

  /**
   * Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
   * with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
   */
  @maxItems(20)
  mcpServerNames?: McpServerName[];
}

/**
 * An MCP server did not start or connect, so the agent runs without its tools. Sent in the agent's first turn, before its output. Also sent
 * later if the gateway cannot reconnect a server or renew its token. A model agent tries the server again in each turn, an agent program
 * at its next start.
 */
@event
@durable
@chapter("Turns")
model McpServerFailed {
  ...TurnEvent<"mcp_server.failed">;

  /** Name of the server. */
  name: string;

  /** Cause of the failure. */
  reason: ErrorMessage;

  /** True if the session's creator has to connect the server by OAuth. Absent otherwise. */
  needsConnection?: boolean;
}
