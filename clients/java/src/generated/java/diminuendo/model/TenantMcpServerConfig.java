// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Map;

/**
 * Request body for setting an MCP server of the tenant. A request with other fields fails with {@code INVALID_MESSAGE}.
 * @param command Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in {@code PATH}. Optional.
 * @param args Command-line arguments. Only with {@code command}. Optional.
 * @param env Environment variables of the program, by name. Only with {@code command}. Optional.
 * @param url HTTP or HTTPS URL of the server. Its host must be public, or in a network of {@code WEBHOOK_ALLOW}. Optional.
 * @param headers HTTP headers of each request, by name. Only with {@code url}. Optional.
 * @param type Transport of the server. Defaults to {@code stdio} with {@code command}, and to {@code http} with {@code url}. See {@link McpTransport}. Optional.
 * @param credentials Further variables of the program, or headers of each request, each with the name of the tenant's credential that has its value. In the
 * header {@code Authorization}, a value without a space follows {@code Bearer}. An agent cannot start if one of the credentials is missing. Optional.
 * @param oauth Lets each member connect the server with their own account. Requires the transport {@code http}, and HTTPS except on loopback. A header
 * {@code Authorization} is then only for sessions without a connection. A change of {@code url}, {@code clientId}, {@code scope} or {@code issuer} disconnects all
 * members. Optional.
 */
public record TenantMcpServerConfig(
    String command,
    List<String> args,
    Map<String, String> env,
    String url,
    Map<String, String> headers,
    String type,
    Map<String, String> credentials,
    McpOAuthConfig oauth) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "TenantMcpServerConfig[command=" + command + ", args=" + (args == null ? null : "***") + ", env=" + (env == null ? null : "***") + ", url=" + (url == null ? null : "***") + ", headers=" + (headers == null ? null : "***") + ", type=" + type + ", credentials=" + credentials + ", oauth=" + oauth + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String command;
    private List<String> args;
    private Map<String, String> env;
    private String url;
    private Map<String, String> headers;
    private String type;
    private Map<String, String> credentials;
    private McpOAuthConfig oauth;

    private Builder() {}

    /** Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in {@code PATH}. Optional. */
    public Builder command(String value) { this.command = value; return this; }
    /** Command-line arguments. Only with {@code command}. Optional. */
    public Builder args(List<String> value) { this.args = value; return this; }
    /** Environment variables of the program, by name. Only with {@code command}. Optional. */
    public Builder env(Map<String, String> value) { this.env = value; return this; }
    /** HTTP or HTTPS URL of the server. Its host must be public, or in a network of {@code WEBHOOK_ALLOW}. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** HTTP headers of each request, by name. Only with {@code url}. Optional. */
    public Builder headers(Map<String, String> value) { this.headers = value; return this; }
    /** Transport of the server. Defaults to {@code stdio} with {@code command}, and to {@code http} with {@code url}. See {@link McpTransport}. Optional. */
    public Builder type(String value) { this.type = value; return this; }
    /**
     * Further variables of the program, or headers of each request, each with the name of the tenant's credential that has its value. In the
     * header {@code Authorization}, a value without a space follows {@code Bearer}. An agent cannot start if one of the credentials is missing. Optional.
     */
    public Builder credentials(Map<String, String> value) { this.credentials = value; return this; }
    /**
     * Lets each member connect the server with their own account. Requires the transport {@code http}, and HTTPS except on loopback. A header
     * {@code Authorization} is then only for sessions without a connection. A change of {@code url}, {@code clientId}, {@code scope} or {@code issuer} disconnects all
     * members. Optional.
     */
    public Builder oauth(McpOAuthConfig value) { this.oauth = value; return this; }

    public TenantMcpServerConfig build() { return new TenantMcpServerConfig(command, args, env, url, headers, type, credentials, oauth); }
  }
}
