// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;

/**
 * An operation of a JSON Patch (RFC 6902).
 * @param op Kind of the operation. Values: {@code add}, {@code remove}, {@code replace}.
 * @param path JSON Pointer (RFC 6901) to the value.
 * @param value New value. Absent for {@code remove}. Optional.
 */
public record PatchOperation(
    String op,
    String path,
    JsonNode value) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String op;
    private String path;
    private JsonNode value;

    private Builder() {}

    /** Kind of the operation. Values: {@code add}, {@code remove}, {@code replace}. */
    public Builder op(String value) { this.op = value; return this; }
    /** JSON Pointer (RFC 6901) to the value. */
    public Builder path(String value) { this.path = value; return this; }
    /** New value. Absent for {@code remove}. Optional. */
    public Builder value(Object value) { this.value = Json.tree(value); return this; }

    public PatchOperation build() { return new PatchOperation(op, path, value); }
  }
}
