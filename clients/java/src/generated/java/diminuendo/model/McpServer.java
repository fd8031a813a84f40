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
