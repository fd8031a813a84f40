// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;
import java.util.Objects;

/**
 * A JSON-RPC request or notification of the Model Context Protocol.
 * @param id ID that the response repeats. Absent for a notification. Optional.
 * @param method Name of the method, such as {@code initialize}, {@code tools/list} or {@code tools/call}.
 * @param params Parameters of the method. Optional.
 */
public record McpRequest(
    Object id,
    String method,
    Map<String, Object> params) {
  /** Always {@code 2.0}. */
  @JsonProperty("jsonrpc") public String jsonrpc() { return "2.0"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Object id;
    private String method;
    private Map<String, Object> params;

    private Builder() {}

    /** ID that the response repeats. Absent for a notification. Optional. */
    public Builder id(Object value) { this.id = value; return this; }
    /** Name of the method, such as {@code initialize}, {@code tools/list} or {@code tools/call}. */
    public Builder method(String value) { this.method = value; return this; }
    /** Parameters of the method. Optional. */
    public Builder params(Map<String, Object> value) { this.params = value; return this; }

    public McpRequest build() { return new McpRequest(id, Objects.requireNonNull(method, "method is required"), params); }
  }
}
