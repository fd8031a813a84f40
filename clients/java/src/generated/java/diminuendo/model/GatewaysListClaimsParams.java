// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/claims}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param gatewayId The owner. All gateways by default. Optional.
 * @param kind Kind of the claims, for example {@code session}. All by default. Optional.
 */
public record GatewaysListClaimsParams(
    Long limit,
    String cursor,
    String gatewayId,
    String kind) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String gatewayId;
    private String kind;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** The owner. All gateways by default. Optional. */
    public Builder gatewayId(String value) { this.gatewayId = value; return this; }
    /** Kind of the claims, for example {@code session}. All by default. Optional. */
    public Builder kind(String value) { this.kind = value; return this; }

    public GatewaysListClaimsParams build() { return new GatewaysListClaimsParams(limit, cursor, gatewayId, kind); }
  }
}
