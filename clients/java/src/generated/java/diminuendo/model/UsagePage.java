// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of usage: days in their order, everything else by credits, charged or not, then by tokens, the most first.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param limits Limits of the caller as a member. Only their own usage has them, and only if there are any. Optional.
 */
public record UsagePage(
    List<UsageItem> items,
    @JsonInclude String nextCursor,
    SpendingLimits limits) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<UsageItem> items;
    private String nextCursor;
    private SpendingLimits limits;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<UsageItem> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Limits of the caller as a member. Only their own usage has them, and only if there are any. Optional. */
    public Builder limits(SpendingLimits value) { this.limits = value; return this; }

    public UsagePage build() { return new UsagePage(items, nextCursor, limits); }
  }
}
