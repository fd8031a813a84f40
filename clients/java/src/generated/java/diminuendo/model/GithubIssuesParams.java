// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/github/repositories/{owner}/{repository}/issues</code>.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param state Return only issues in this state. Values: {@code open}, {@code closed}, {@code all}. Default: {@code "open"}. Optional.
 */
public record GithubIssuesParams(
    Long limit,
    String cursor,
    String state) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String state;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Return only issues in this state. Values: {@code open}, {@code closed}, {@code all}. Default: {@code "open"}. Optional. */
    public Builder state(String value) { this.state = value; return this; }

    public GithubIssuesParams build() { return new GithubIssuesParams(limit, cursor, state); }
  }
}
