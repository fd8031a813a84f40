// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of API keys, newest first.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 */
public record ApiKeyPage(
    List<ApiKey> items,
    @JsonInclude String nextCursor) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<ApiKey> items;
    private String nextCursor;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<ApiKey> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }

    public ApiKeyPage build() { return new ApiKeyPage(items, nextCursor); }
  }
}
