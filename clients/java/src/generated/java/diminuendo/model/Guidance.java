// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for sending guidance to the running turn.
 * @param content Text of the guidance.
 */
public record Guidance(
    String content) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String content;

    private Builder() {}

    /** Text of the guidance. */
    public Builder content(String value) { this.content = value; return this; }

    public Guidance build() { return new Guidance(Objects.requireNonNull(content, "content is required")); }
  }
}
