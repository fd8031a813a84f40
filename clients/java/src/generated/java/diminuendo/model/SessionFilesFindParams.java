// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/files/matches</code>.
 * @param query Text to search for. If it is empty, the top entries come first. Default: {@code ""}. Optional.
 */
public record SessionFilesFindParams(
    String query) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String query;

    private Builder() {}

    /** Text to search for. If it is empty, the top entries come first. Default: {@code ""}. Optional. */
    public Builder query(String value) { this.query = value; return this; }

    public SessionFilesFindParams build() { return new SessionFilesFindParams(query); }
  }
}
