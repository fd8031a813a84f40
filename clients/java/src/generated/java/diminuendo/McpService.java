// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#mcp}. */
public final class McpService {
  private final Caller caller;

  McpService(Caller caller) { this.caller = caller; }

  /**
   * Handles an MCP message. This is the transport Streamable HTTP, without sessions or streams. Each tool is an endpoint of this API, with
   * its permission, rate limit and audit entry. Errors of the transport, such as an unsupported version, are JSON-RPC responses with the
   * status that MCP defines. A result has at most {@code mcpResultBytes}: a page then has fewer items, and {@code truncated} lists the values that
   * were shortened, each with the arguments that read on. A response with status 401 names the metadata for signing in by OAuth.
   * <p>The server speaks version 2026-07-28 and earlier ones, without notifications and batches. Any gateway of a cluster can answer. Every
   * message also counts towards the rate limit for reads. {@code tools/list} describes the tools that the caller may use.
   * <p>{@code run_turn} responds within 45 seconds, because clients give up after a minute. If the status is then {@code running}, the same call with the
   * same {@code idempotencyKey} waits again. Cancelling a call does not stop its turn, but {@code stop_turn} does.
   * <p>To read the rest of a shortened value, repeat the call with the arguments in its {@code next} added. The result has that part as {@code content},
   * and another {@code next} until the value ends. For {@code run_turn}, {@code next} has an {@code idempotencyKey} if the call had none, so that the turn does not
   * run again.
   * <p>{@code POST /api/v1/mcp}. Requires {@code session:read}.
   */
  public McpResponse send(McpRequest body, McpSendParams params, CallOption... options) {
    return caller.fetch(McpResponse.class, new Call("POST", "/api/v1/mcp", Call.Mode.PLAIN, options, 200, 202).header("mcp-protocol-version", params.protocolVersion()).header("mcp-method", params.mcpMethod()).header("mcp-name", params.mcpName()).json(body));
  }

  /**
   * Handles an MCP message. This is the transport Streamable HTTP, without sessions or streams. Each tool is an endpoint of this API, with
   * its permission, rate limit and audit entry. Errors of the transport, such as an unsupported version, are JSON-RPC responses with the
   * status that MCP defines. A result has at most {@code mcpResultBytes}: a page then has fewer items, and {@code truncated} lists the values that
   * were shortened, each with the arguments that read on. A response with status 401 names the metadata for signing in by OAuth.
   * <p>The server speaks version 2026-07-28 and earlier ones, without notifications and batches. Any gateway of a cluster can answer. Every
   * message also counts towards the rate limit for reads. {@code tools/list} describes the tools that the caller may use.
   * <p>{@code run_turn} responds within 45 seconds, because clients give up after a minute. If the status is then {@code running}, the same call with the
   * same {@code idempotencyKey} waits again. Cancelling a call does not stop its turn, but {@code stop_turn} does.
   * <p>To read the rest of a shortened value, repeat the call with the arguments in its {@code next} added. The result has that part as {@code content},
   * and another {@code next} until the value ends. For {@code run_turn}, {@code next} has an {@code idempotencyKey} if the call had none, so that the turn does not
   * run again.
   * <p>{@code POST /api/v1/mcp}. Requires {@code session:read}.
   */
  public McpResponse send(McpRequest body, CallOption... options) {
    return caller.fetch(McpResponse.class, new Call("POST", "/api/v1/mcp", Call.Mode.PLAIN, options, 200, 202).json(body));
  }
}
