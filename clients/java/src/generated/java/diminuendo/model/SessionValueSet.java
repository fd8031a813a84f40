// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * Values of a session, which its agent can read. {@code config/*} on {@code /acp} accesses the same entries in the scope {@code session}.
 * @param values Values of any JSON type. Each key is a {@code ConfigKey}, and the limit {@code configPatchKeys} applies to a request. In a request, null deletes a
 * key, and omitted keys stay unchanged.
 */
public record SessionValueSet(
    Map<String, Object> values) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Map<String, Object> values;

    private Builder() {}

    /**
     * Values of any JSON type. Each key is a {@code ConfigKey}, and the limit {@code configPatchKeys} applies to a request. In a request, null deletes a
     * key, and omitted keys stay unchanged.
     */
    public Builder values(Map<String, Object> value) { this.values = value; return this; }

    public SessionValueSet build() { return new SessionValueSet(Objects.requireNonNull(values, "values is required")); }
  }
}
