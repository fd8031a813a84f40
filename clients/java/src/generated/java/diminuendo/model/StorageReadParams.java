// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/storage}.
 * @param limit Maximum number of items to list. Default: {@code 20}. Optional.
 */
public record StorageReadParams(
    Long limit) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;

    private Builder() {}

    /** Maximum number of items to list. Default: {@code 20}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }

    public StorageReadParams build() { return new StorageReadParams(limit); }
  }
}
