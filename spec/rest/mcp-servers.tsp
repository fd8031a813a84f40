using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("MCP servers", #{ description: "Servers of the Model Context Protocol, whose tools agents can use." })
namespace Diminuendo;

/**
 * An MCP server, without the parts of its configuration that may be secret.
 *
 * A server that an editor passes replaces all others of its name, and is not stored. The demonstrations and agents on Podium cannot use
 * servers. For a model agent without the tool `run`, only the agents file and editors can name a program as a server. `--mcp-config`
 * expands placeholders for environment variables, also with a default after `:-`, but the API and the agents file do not. Ordinary values,
 * such as that of `NODE_ENV=production`, are not removed from the agent's output.
 *
 * The gateway speaks version 2026-07-28 of MCP and the earlier ones. An agent program has to support the server's version itself, and
 * manages its own connections. The gateway tests each server before it starts an agent program, so a server's program starts twice. It
 * retries a remote server that has failed with a backoff of up to 15 seconds, unless the server has denied access, and restarts the agent
 * between turns once the server works.
 *
 * A model agent retries a failed server for up to 10 seconds in each turn, and reconnects a lost one at the next call or turn. It repeats a
 * call only if the server has rejected its session with status 404 or 400. It closes the connection to a server whose message exceeds
 * `jsonValues` or `frameBytes`, or 10 MiB for a program.
 */
model McpServer {
  name: McpServerName;
  type: McpTransport;

  /**
   * Level at which the server is set: `catalogue` in the agents file, `agent` for all of the tenant's sessions with an agent, `session` for
   * one session. A server replaces one of the same name from an earlier level.
   */
  source: "catalogue" | "agent" | "session";

  /** True if the session has chosen this server of the tenant. Its source is then `session`. Absent otherwise. */
  ofTenant?: boolean;

  /** Program of the server, without its arguments; for the source `catalogue` also without its folder. Absent if the server has a URL. */
  command?: string;

  /** Scheme, host and port of the server's URL. Absent if the server is a program. */
  origin?: string;

  /** Names of the server's environment variables or headers. */
  secretNames: string[];
}

/** A page of MCP servers, by name. */
model McpServerPage is Page<McpServer>;

/** OAuth settings of an MCP server. Most servers need none of the fields. A request with other fields fails with `INVALID_MESSAGE`. */
model McpOAuthConfig {
  /**
   * ID of a client that is registered at the authorization server, with the gateway's `/settings/mcp-servers/{name}` as its redirect URI.
   * By default the gateway registers one for each sign-in.
   */
  @minLength(1)
  @maxLength(2048)
  clientId?: string;

  /** Secret of the client. Only with `clientId`. It is stored encrypted and never returned. */
  @minLength(1)
  @maxLength(2048)
  @secret
  clientSecret?: string;

  /** Scopes to request, separated by spaces. By default those that the server announces. `offline_access` is added if it is supported. */
  @minLength(1)
  @maxLength(2048)
  scope?: string;

  /**
   * Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
   * without this field keeps the stored issuer, unless it has another origin in `url` and does not repeat the stored `clientId`.
   */
  @minLength(1)
  @maxLength(2048)
  issuer?: string;
}

/** OAuth settings of an MCP server, without the secret. */
model McpOAuth {
  ...OmitProperties<McpOAuthConfig, "clientSecret">;

  /** Whether a secret is stored for the client. */
  hasClientSecret: boolean;
}

/** Request body for setting an MCP server of the tenant. A request with other fields fails with `INVALID_MESSAGE`. */
model TenantMcpServerConfig {
  ...McpServerConfig;

  /**
   * Further variables of the program, or headers of each request, each with the name of the tenant's credential that has its value. In the
   * header `Authorization`, a value without a space follows `Bearer`. An agent cannot start if one of the credentials is missing.
   */
  credentials?: Record<CredentialName>;

  /**
   * Lets each member connect the server with their own account. Requires the transport `http`, and HTTPS except on loopback. A header
   * `Authorization` is then only for sessions without a connection. A change of `url`, `clientId`, `scope` or `issuer` disconnects all
   * members.
   */
  oauth?: McpOAuthConfig;
}

/** An MCP server that the tenant's sessions can choose, without the parts of its configuration that may be secret. */
model TenantMcpServer {
  name: McpServerName;
  type: McpTransport;

  /** Program of the server, without its arguments. Absent if the server has a URL. */
  command?: string;

  /** Scheme, host and port of the server's URL. Absent if the server is a program. */
  origin?: string;

  /** Names of the environment variables or headers whose values are stored with the server. */
  secretNames: string[];

  /** Names of credentials, by the variable or header that receives the value. */
  credentials: Record<CredentialName>;

  /** Present if members connect the server with their own accounts. */
  oauth?: McpOAuth;
}

/** A page of the tenant's MCP servers, by name. */
model TenantMcpServerPage is Page<TenantMcpServer>;

/** Data of the journal's entries about MCP servers. Their subject is `sessions/{sessionId}`, `agents/{agentType}` or `mcp-servers/{name}`. */
@journalEntries
model McpServerEntries {
  /** An MCP server was added or replaced, or the gateway has stored the issuer of its first connection. */
  `mcp_server.changed`: {
    name: McpServerName;
  };

  /** An MCP server was removed. */
  `mcp_server.deleted`: {
    name: McpServerName;
  };
}

@route("/api/v1/sessions/{sessionId}/mcp-servers")
@tag("MCP servers")
interface SessionMcpServers {
  /** Lists the MCP servers of a session, including those of its agent. */
  @summary("Lists a session's MCP servers")
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  list(@path sessionId: SessionId, ...PageRequest): McpServerPage | Problem;

  /**
   * Adds or replaces an MCP server of a session. A running agent is shut down after its turn, and starts with the server for the next one.
   * Fails with `INVALID_MESSAGE` if the agent cannot use the server.
   */
  @summary("Adds or replaces a session's MCP server")
  @put
  @route("/{name}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.AGENT_NOT_FOUND)
  write(@path sessionId: SessionId, @path name: McpServerName, @body body: McpServerConfig): McpServer | Problem;

  /** Removes an MCP server of a session. A running agent is shut down after its turn. Fails with `NOT_FOUND` for a server of the agent. */
  @delete
  @route("/{name}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND)
  delete(@path sessionId: SessionId, @path name: McpServerName, ...IdempotentRequest): Deleted | Problem;
}

@route("/api/v1/agents/{agentType}/mcp-servers")
@tag("MCP servers")
interface AgentMcpServers {
  /** Lists the MCP servers that all of the tenant's sessions with an agent have. */
  @summary("Lists an agent's MCP servers")
  @get
  @permission(Permission.sessionRead)
  @raises(ErrorCode.AGENT_NOT_FOUND)
  list(@path agentType: AgentType, ...PageRequest): McpServerPage | Problem;

  /**
   * Adds or replaces an MCP server for all of the tenant's sessions with an agent. Agents receive it with their next start.
   * Fails with `INVALID_MESSAGE` if the agent cannot use the server.
   */
  @summary("Adds or replaces an agent's MCP server")
  @put
  @route("/{name}")
  @permission(Permission.configManage, Permission.sessionWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND)
  write(@path agentType: AgentType, @path name: McpServerName, @body body: McpServerConfig): McpServer | Problem;

  /** Removes an MCP server of an agent. Running agents keep it until they end. Fails with `NOT_FOUND` for a server of the agents file. */
  @delete
  @route("/{name}")
  @permission(Permission.configManage)
  @raises(ErrorCode.NOT_FOUND)
  delete(@path agentType: AgentType, @path name: McpServerName, ...IdempotentRequest): Deleted | Problem;
}

@route("/api/v1/mcp-servers")
@tag("MCP servers")
interface McpServers {
  /** Lists the tenant's MCP servers. A session has only those that it names in `mcpServerNames`. */
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): TenantMcpServerPage | Problem;

  /** Returns an MCP server of the tenant. */
  @get
  @route("/{name}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  read(@path name: McpServerName): Versioned<TenantMcpServer> | NotModified | Problem;

  /**
   * Adds or replaces an MCP server of the tenant. Sessions that have chosen it receive it before their next turn. A server with
   * `command` fails with `FORBIDDEN` unless the gateway has a working sandbox or is in development mode.
   */
  @summary("Adds or replaces a tenant's MCP server")
  @put
  @route("/{name}")
  @permission(Permission.credentialManage)
  @stepUp
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  write(
    @path name: McpServerName,
    ...VersionedRequest,
    @body body: TenantMcpServerConfig,
  ): Versioned<TenantMcpServer> | Created<TenantMcpServer> | Problem;

  /** Removes an MCP server of the tenant. From their next turn on, sessions run without it while no server has its name. */
  @delete
  @route("/{name}")
  @permission(Permission.credentialManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path name: McpServerName, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}

/** MCP servers of sessions, agents and tenants. */
@requirements("rest")
enum McpServerRules {
  /**
   * The MCP servers of a session include those of its agent, and a fork by default has the servers of its original. No response contains
   * their arguments, the values of their variables and headers, or the path of their URL.
   */
  `REST-MCP-1`,

  /** If an MCP server does not start, the turn runs without it, and `mcp_server.failed` names the server. */
  `REST-MCP-2`,

  /** A session has a server of the tenant only if it names the server, and only while the server exists. */
  `REST-MCP-3`,
}
