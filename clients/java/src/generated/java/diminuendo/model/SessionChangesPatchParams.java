// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/changes/patch</code>.
 * @param from Tree before the changes.
 * @param to Tree with the changes.
 * @param ignoreWhitespace If true, lines that differ only in whitespace count as unchanged. Such a patch is for reading, and may not apply. Default: {@code false}. Optional.
 */
public record SessionChangesPatchParams(
    String from,
    String to,
    Boolean ignoreWhitespace) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private Boolean ignoreWhitespace;

    private Builder() {}

    /** Tree before the changes. */
    public Builder from(String value) { this.from = value; return this; }
    /** Tree with the changes. */
    public Builder to(String value) { this.to = value; return this; }
    /** If true, lines that differ only in whitespace count as unchanged. Such a patch is for reading, and may not apply. Default: {@code false}. Optional. */
    public Builder ignoreWhitespace(boolean value) { this.ignoreWhitespace = value; return this; }

    public SessionChangesPatchParams build() { return new SessionChangesPatchParams(Objects.requireNonNull(from, "from is required"), Objects.requireNonNull(to, "to is required"), ignoreWhitespace); }
  }
}
