// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Parameters of <code>GET /api/v1/comparisons/{comparisonId}/changes</code>.
 * @param from Side with the earlier files: {@code base}, or the session ID of an attempt.
 * @param to Side with the new files: {@code base}, or the session ID of an attempt.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 */
public record ComparisonsChangesParams(
    String from,
    String to,
    Long limit,
    String cursor) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private Long limit;
    private String cursor;

    private Builder() {}

    /** Side with the earlier files: {@code base}, or the session ID of an attempt. */
    public Builder from(String value) { this.from = value; return this; }
    /** Side with the new files: {@code base}, or the session ID of an attempt. */
    public Builder to(String value) { this.to = value; return this; }
    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }

    public ComparisonsChangesParams build() { return new ComparisonsChangesParams(Objects.requireNonNull(from, "from is required"), Objects.requireNonNull(to, "to is required"), limit, cursor); }
  }
}
