// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of the things of one kind that a gateway owns.
 * @param kind Kind of the claims, for example {@code session}. New versions of the gateway add kinds.
 * @param count Number of claims; at least 1.
 */
public record ClaimCount(
    String kind,
    long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private long count;

    private Builder() {}

    /** Kind of the claims, for example {@code session}. New versions of the gateway add kinds. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Number of claims; at least 1. */
    public Builder count(long value) { this.count = value; return this; }

    public ClaimCount build() { return new ClaimCount(kind, count); }
  }
}
