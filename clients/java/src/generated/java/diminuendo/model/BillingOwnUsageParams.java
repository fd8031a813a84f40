// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/billing/usage/own}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param by Dimension of the groups. Default: {@code "day"}. See {@link UsageGroup}. Optional.
 * @param from First day. Optional.
 * @param to Last day. Optional.
 */
public record BillingOwnUsageParams(
    Long limit,
    String cursor,
    String by,
    String from,
    String to) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String by;
    private String from;
    private String to;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Dimension of the groups. Default: {@code "day"}. See {@link UsageGroup}. Optional. */
    public Builder by(String value) { this.by = value; return this; }
    /** First day. Optional. */
    public Builder from(String value) { this.from = value; return this; }
    /** Last day. Optional. */
    public Builder to(String value) { this.to = value; return this; }

    public BillingOwnUsageParams build() { return new BillingOwnUsageParams(limit, cursor, by, from, to); }
  }
}
