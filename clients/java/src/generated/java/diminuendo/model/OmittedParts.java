// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parts of conversations that were omitted for one reason.
 * @param reason Kind of the parts, for example {@code messages of other branches}.
 * @param count Number of parts.
 */
public record OmittedParts(
    String reason,
    long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reason;
    private long count;

    private Builder() {}

    /** Kind of the parts, for example {@code messages of other branches}. */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Number of parts. */
    public Builder count(long value) { this.count = value; return this; }

    public OmittedParts build() { return new OmittedParts(reason, count); }
  }
}
