// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of results that have a value.
 * @param value Value of the field.
 * @param count Number of the results.
 */
public record FacetCount(
    String value,
    long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String value;
    private long count;

    private Builder() {}

    /** Value of the field. */
    public Builder value(String value) { this.value = value; return this; }
    /** Number of the results. */
    public Builder count(long value) { this.count = value; return this; }

    public FacetCount build() { return new FacetCount(value, count); }
  }
}
