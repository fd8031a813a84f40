// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Transport of an MCP server: {@code stdio} for a program, {@code http} for streamable HTTP, {@code sse} for HTTP with server-sent events. */
public final class McpTransport {
  public static final String STDIO = "stdio";
  public static final String HTTP = "http";
  public static final String SSE = "sse";

  private McpTransport() {}
}
