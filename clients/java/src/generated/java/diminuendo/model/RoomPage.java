// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of rooms, sorted by ID.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 */
public record RoomPage(
    List<RoomSummary> items,
    @JsonInclude String nextCursor) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<RoomSummary> items;
    private String nextCursor;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<RoomSummary> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }

    public RoomPage build() { return new RoomPage(items, nextCursor); }
  }
}
