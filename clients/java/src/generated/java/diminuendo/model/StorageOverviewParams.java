// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/storage/tenants}.
 * @param limit Maximum number of items to list. Default: {@code 20}. Optional.
 */
public record StorageOverviewParams(
    Long limit) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;

    private Builder() {}

    /** Maximum number of items to list. Default: {@code 20}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }

    public StorageOverviewParams build() { return new StorageOverviewParams(limit); }
  }
}
