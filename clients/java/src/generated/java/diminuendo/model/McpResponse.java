// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * A JSON-RPC response of the Model Context Protocol.
 * @param id ID of the request; null if it could not be read.
 * @param result Result of the method. That of a tool that failed has {@code isError}, and the problem details as its content. Optional.
 * @param error Error of the protocol, with {@code code} and {@code message}. Optional.
 */
public record McpResponse(
    @JsonInclude Object id,
    Map<String, Object> result,
    Map<String, Object> error) {
  /** Always {@code 2.0}. */
  @JsonProperty("jsonrpc") public String jsonrpc() { return "2.0"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Object id;
    private Map<String, Object> result;
    private Map<String, Object> error;

    private Builder() {}

    /** ID of the request; null if it could not be read. */
    public Builder id(Object value) { this.id = value; return this; }
    /** Result of the method. That of a tool that failed has {@code isError}, and the problem details as its content. Optional. */
    public Builder result(Map<String, Object> value) { this.result = value; return this; }
    /** Error of the protocol, with {@code code} and {@code message}. Optional. */
    public Builder error(Map<String, Object> value) { this.error = value; return this; }

    public McpResponse build() { return new McpResponse(id, result, error); }
  }
}
