// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An MCP server, without the parts of its configuration that may be secret.
 * @param name Name of an MCP server. Agents use it as the prefix of the server's tools.
 * @param type Transport of an MCP server: {@code stdio} for a program, {@code http} for streamable HTTP, {@code sse} for HTTP with server-sent events. See {@link McpTransport}.
 * @param source Level at which the server is set: {@code catalogue} in the agents file, {@code agent} for all of the tenant's sessions with an agent, {@code session} for
 * one session. A server replaces one of the same name from an earlier level.
 * @param ofTenant True if the session has chosen this server of the tenant. Its source is then {@code session}. Absent otherwise. Optional.
 * @param command Program of the server, without its arguments; for the source {@code catalogue} also without its folder. Absent if the server has a URL. Optional.
 * @param origin Scheme, host and port of the server's URL. Absent if the server is a program. Optional.
 * @param secretNames Names of the server's environment variables or headers.
 */
public record McpServer(
    String name,
    String type,
    String source,
    Boolean ofTenant,
    String command,
    String origin,
    List<String> secretNames) {}
