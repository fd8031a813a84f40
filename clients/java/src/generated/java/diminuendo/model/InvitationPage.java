// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of the invitations that can be accepted, newest first.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 */
public record InvitationPage(
    List<Invitation> items,
    @JsonInclude String nextCursor) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<Invitation> items;
    private String nextCursor;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<Invitation> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }

    public InvitationPage build() { return new InvitationPage(items, nextCursor); }
  }
}
