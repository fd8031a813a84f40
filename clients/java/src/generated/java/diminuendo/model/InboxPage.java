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
    long unread) {}
