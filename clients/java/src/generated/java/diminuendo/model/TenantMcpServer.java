// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Map;

/**
 * An MCP server that the tenant's sessions can choose, without the parts of its configuration that may be secret.
 * @param name Name of an MCP server. Agents use it as the prefix of the server's tools.
 * @param type Transport of an MCP server: {@code stdio} for a program, {@code http} for streamable HTTP, {@code sse} for HTTP with server-sent events. See {@link McpTransport}.
 * @param command Program of the server, without its arguments. Absent if the server has a URL. Optional.
 * @param origin Scheme, host and port of the server's URL. Absent if the server is a program. Optional.
 * @param secretNames Names of the environment variables or headers whose values are stored with the server.
 * @param credentials Names of credentials, by the variable or header that receives the value.
 * @param oauth Present if members connect the server with their own accounts. Optional.
 */
public record TenantMcpServer(
    String name,
    String type,
    String command,
    String origin,
    List<String> secretNames,
    Map<String, String> credentials,
    McpOAuth oauth) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String type;
    private String command;
    private String origin;
    private List<String> secretNames;
    private Map<String, String> credentials;
    private McpOAuth oauth;

    private Builder() {}

    /** Name of an MCP server. Agents use it as the prefix of the server's tools. */
    public Builder name(String value) { this.name = value; return this; }
    /** Transport of an MCP server: {@code stdio} for a program, {@code http} for streamable HTTP, {@code sse} for HTTP with server-sent events. See {@link McpTransport}. */
    public Builder type(String value) { this.type = value; return this; }
    /** Program of the server, without its arguments. Absent if the server has a URL. Optional. */
    public Builder command(String value) { this.command = value; return this; }
    /** Scheme, host and port of the server's URL. Absent if the server is a program. Optional. */
    public Builder origin(String value) { this.origin = value; return this; }
    /** Names of the environment variables or headers whose values are stored with the server. */
    public Builder secretNames(List<String> value) { this.secretNames = value; return this; }
    /** Names of credentials, by the variable or header that receives the value. */
    public Builder credentials(Map<String, String> value) { this.credentials = value; return this; }
    /** Present if members connect the server with their own accounts. Optional. */
    public Builder oauth(McpOAuth value) { this.oauth = value; return this; }

    public TenantMcpServer build() { return new TenantMcpServer(name, type, command, origin, secretNames, credentials, oauth); }
  }
}
