// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of integrations, by name.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 */
public record IntegrationPage(
    List<Integration> items,
    @JsonInclude String nextCursor) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<Integration> items;
    private String nextCursor;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<Integration> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }

    public IntegrationPage build() { return new IntegrationPage(items, nextCursor); }
  }
}
