// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of an inbox, newest items first.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param unread Number of items that are neither read nor closed, on all pages.
 */
public record InboxPage(
    List<InboxEntry> items,
    @JsonInclude String nextCursor,
    long unread) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<InboxEntry> items;
    private String nextCursor;
    private long unread;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<InboxEntry> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Number of items that are neither read nor closed, on all pages. */
    public Builder unread(long value) { this.unread = value; return this; }

    public InboxPage build() { return new InboxPage(items, nextCursor, unread); }
  }
}
