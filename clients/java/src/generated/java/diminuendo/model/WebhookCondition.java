// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Condition for a request of another service: one of its fields has one of several values.
 * @param field Name of the field as in a placeholder, for example {@code body.action} or {@code headers.x-github-event}.
 * @param values Values, of which the field must have one. Compared as text, so {@code 7} and {@code true} also match a number and a boolean.
 */
public record WebhookCondition(
    String field,
    List<String> values) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String field;
    private List<String> values;

    private Builder() {}

    /** Name of the field as in a placeholder, for example {@code body.action} or {@code headers.x-github-event}. */
    public Builder field(String value) { this.field = value; return this; }
    /** Values, of which the field must have one. Compared as text, so {@code 7} and {@code true} also match a number and a boolean. */
    public Builder values(List<String> value) { this.values = value; return this; }

    public WebhookCondition build() { return new WebhookCondition(Objects.requireNonNull(field, "field is required"), Objects.requireNonNull(values, "values is required")); }
  }
}
