// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An MCP server, without the parts of its configuration that may be secret.
 * <p>A server that an editor passes replaces all others of its name, and is not stored. The demonstrations and agents on Podium cannot use
 * servers. For a model agent without the tool {@code run}, only the agents file and editors can name a program as a server. {@code --mcp-config}
 * expands placeholders for environment variables, also with a default after {@code :-}, but the API and the agents file do not. Ordinary values,
 * such as that of {@code NODE_ENV=production}, are not removed from the agent's output.
 * <p>The gateway speaks version 2026-07-28 of MCP and the earlier ones. An agent program has to support the server's version itself, and
 * manages its own connections. The gateway tests each server before it starts an agent program, so a server's program starts twice. It
 * retries a remote server that has failed with a backoff of up to 15 seconds, unless the server has denied access, and restarts the agent
 * between turns once the server works.
 * <p>A model agent retries a failed server for up to 10 seconds in each turn, and reconnects a lost one at the next call or turn. It repeats a
 * call only if the server has rejected its session with status 404 or 400. It closes the connection to a server whose message exceeds
 * {@code jsonValues} or {@code frameBytes}, or 10 MiB for a program.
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
    List<String> secretNames) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String type;
    private String source;
    private Boolean ofTenant;
    private String command;
    private String origin;
    private List<String> secretNames;

    private Builder() {}

    /** Name of an MCP server. Agents use it as the prefix of the server's tools. */
    public Builder name(String value) { this.name = value; return this; }
    /** Transport of an MCP server: {@code stdio} for a program, {@code http} for streamable HTTP, {@code sse} for HTTP with server-sent events. See {@link McpTransport}. */
    public Builder type(String value) { this.type = value; return this; }
    /**
     * Level at which the server is set: {@code catalogue} in the agents file, {@code agent} for all of the tenant's sessions with an agent, {@code session} for
     * one session. A server replaces one of the same name from an earlier level.
     */
    public Builder source(String value) { this.source = value; return this; }
    /** True if the session has chosen this server of the tenant. Its source is then {@code session}. Absent otherwise. Optional. */
    public Builder ofTenant(boolean value) { this.ofTenant = value; return this; }
    /** Program of the server, without its arguments; for the source {@code catalogue} also without its folder. Absent if the server has a URL. Optional. */
    public Builder command(String value) { this.command = value; return this; }
    /** Scheme, host and port of the server's URL. Absent if the server is a program. Optional. */
    public Builder origin(String value) { this.origin = value; return this; }
    /** Names of the server's environment variables or headers. */
    public Builder secretNames(List<String> value) { this.secretNames = value; return this; }

    public McpServer build() { return new McpServer(name, type, source, ofTenant, command, origin, secretNames); }
  }
}
