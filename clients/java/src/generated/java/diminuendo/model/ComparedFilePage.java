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
    ChangeTotals totals) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<ChangedFile> items;
    private String nextCursor;
    private ChangeTotals totals;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<ChangedFile> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Size of the changes of all pages. */
    public Builder totals(ChangeTotals value) { this.totals = value; return this; }

    public ComparedFilePage build() { return new ComparedFilePage(items, nextCursor, totals); }
  }
}
