using TypeSpec.Http;
using Protocol;

@OpenAPI.tagMetadata(
  "MCP",
  #{ description: "The gateway as a server of the Model Context Protocol, through which agents use sessions." }
)
namespace Diminuendo;

/** A JSON-RPC request or notification of the Model Context Protocol. */
model McpRequest {
  /** Version of JSON-RPC. */
  jsonrpc: "2.0";

  /** ID that the response repeats. Absent for a notification. */
  id?: string | safeint;

  /** Name of the method, such as `initialize`, `tools/list` or `tools/call`. */
  method: string;

  /** Parameters of the method. */
  params?: Record<unknown>;
}

/** A JSON-RPC response of the Model Context Protocol. */
@notTogether("result", "error")
model McpResponse {
  /** Version of JSON-RPC. */
  jsonrpc: "2.0";

  /** ID of the request; null if it could not be read. */
  id: string | safeint | null;

  /** Result of the method. That of a tool that failed has `isError`, and the problem details as its content. */
  result?: Record<unknown>;

  /** Error of the protocol, with `code` and `message`. */
  error?: Record<unknown>;
}

/** A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`. */
@published
model McpRange {
  /** JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text. */
  @maxLength(512)
  @pattern("^(/[\\s\\S]*)?$")
  field: string;

  /** Start, in UTF-16 code units. By default 0. */
  offset?: Count;

  /** Maximum length, in UTF-16 code units. By default as much as fits. */
  @minValue(1)
  length?: safeint;

  /** Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`. */
  @maxLength(64)
  hash?: string;
}

/** The notification was received. */
model McpNotified {
  @statusCode _: 202;
}

/**
 * The gateway as an MCP server. If a token lacks the scope for a tool, the call returns a tool error that names the scope. MCP recommends
 * status 403 with `insufficient_scope`, but released clients rely on the tool error. A client therefore does not ask for the scope by
 * itself, and its user has to sign in again and allow it.
 */
@route("/api/v1/mcp")
@tag("MCP")
interface Mcp {
  /**
   * Handles an MCP message. This is the transport Streamable HTTP, without sessions or streams. Each tool is an endpoint of this API, with
   * its permission, rate limit and audit entry. Errors of the transport, such as an unsupported version, are JSON-RPC responses with the
   * status that MCP defines. A result has at most `mcpResultBytes`: a page then has fewer items, and `truncated` lists the values that
   * were shortened, each with the arguments that read on. A response with status 401 names the metadata for signing in by OAuth.
   *
   * The server speaks version 2026-07-28 and earlier ones, without notifications and batches. Any gateway of a cluster can answer. Every
   * message also counts towards the rate limit for reads. `tools/list` describes the tools that the caller may use.
   *
   * `run_turn` responds within 45 seconds, because clients give up after a minute. If the status is then `running`, the same call with the
   * same `idempotencyKey` waits again. Cancelling a call does not stop its turn, but `stop_turn` does.
   *
   * To read the rest of a shortened value, repeat the call with the arguments in its `next` added. The result has that part as `content`,
   * and another `next` until the value ends. For `run_turn`, `next` has an `idempotencyKey` if the call had none, so that the turn does not
   * run again.
   */
  @post
  @countsAsRead
  @permission(Permission.sessionRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE)
  @ignoresUnknown("query", "body")
  send(
    /** Version of MCP that the client speaks. */
    @header("MCP-Protocol-Version") protocolVersion?: string,

    /** The `method` of the body, which clients repeat since version 2026-07-28. */
    @header("Mcp-Method") mcpMethod?: string,

    /** Name of the tool in the body, which clients repeat since version 2026-07-28. */
    @header("Mcp-Name") mcpName?: string,

    @body body: McpRequest,
  ): McpResponse | McpNotified | Problem;
}

@@tool(Agents.list, "list_agents");
@@tool(Sessions.list, "list_sessions");
@@tool(Sessions.create, "create_session");
@@tool(Sessions.read, "get_session");
@@tool(
  Turns.run,
  "run_turn",
  "Gives an agent a task and returns its answer, usage and changed files. Without `sessionId`, it first creates a session. If the turn takes long, the result has the status `running` and the turn continues: repeat the call with the same `idempotencyKey` to wait again, or follow the session with `list_events`. A call without that key starts another turn."
);
@@tool(Sessions.runTurn, "start_turn");
@@tool(Sessions.stop, "stop_turn");
@@tool(Sessions.answer, "answer_request");
@@tool(Sessions.messages, "list_messages");
@@tool(
  Sessions.events,
  "list_events",
  "Returns the events of a session, oldest first. To follow a turn, call it again with the `seq` of the last event as `afterSeq`. A turn ends with `turn_complete`, `turn_stopped` or `turn_error`. After `permission_requested` or `question_requested` it waits for `answer_request`."
);
@@tool(SessionFiles.list, "list_files");
@@tool(
  SessionFiles.content,
  "read_file",
  "Returns the current content of a workspace file, or the beginning of a long one. For another part, pass `range` with the field `/content` and an offset."
);

/** The gateway as an MCP server. */
@requirements("rest")
enum McpToolRules {
  /** A tool of `/api/v1/mcp` has the effect of its endpoint, and returns the body of its response as `structuredContent`. */
  `REST-TOOL-1`,

  /** A tool call that its endpoint would reject, as for lack of a permission, has a result with `isError` and the problem details. */
  `REST-TOOL-2`,

  /** A result beyond `mcpResultBytes` lists its shortened values in `truncated`, and the argument `range` returns any part of them. */
  `REST-TOOL-3`,

  /** A response of `/api/v1/mcp` with status 401 has `resource_metadata` in `WWW-Authenticate`, as RFC 9728 defines it. */
  `REST-TOOL-4`,
}
