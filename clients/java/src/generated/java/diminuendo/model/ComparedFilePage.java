// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of the files that differ between two sides of a comparison, sorted by path.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param totals Size of the changes of all pages.
 */
public record ComparedFilePage(
    List<ChangedFile> items,
    @JsonInclude String nextCursor,
    ChangeTotals totals) {}
