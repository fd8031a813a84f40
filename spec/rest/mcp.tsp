using TypeSpec.Http;
using Protocol;

@OpenAPI.tagMetadata(
  "MCP",
  #{ description: "The gateway as a server of the Model Context Protocol, through which agents use sessions.", `x-position`: 28 }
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

/** The notification was received. */
model McpNotified {
  @statusCode _: 202;
}

@route("/api/v1/mcp")
@tag("MCP")
interface Mcp {
  /**
   * Handles an MCP message. This is the transport Streamable HTTP, without sessions or streams. Each tool is an endpoint of this API, with
   * its permission, rate limit and audit entry. Errors of the transport, such as an unsupported version, are JSON-RPC responses with the
   * status that MCP defines.
   */
  @post
  @countsAsRead
  @permission(Permission.sessionRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE)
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
@@tool(SessionFiles.content, "read_file");

/** The gateway as an MCP server. */
@requirements("rest-v2")
enum McpToolRules {
  /** A tool of `/api/v1/mcp` has the effect of its endpoint, and returns the body of its response as `structuredContent`. */
  `REST-TOOL-1`,

  /** A tool call that its endpoint would reject, as for lack of a permission, has a result with `isError` and the problem details. */
  `REST-TOOL-2`,
}
