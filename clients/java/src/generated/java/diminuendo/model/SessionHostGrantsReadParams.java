// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/host-grants</code>.
 * @param host Limits the answer to this host. Optional.
 */
public record SessionHostGrantsReadParams(
    String host) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String host;

    private Builder() {}

    /** Limits the answer to this host. Optional. */
    public Builder host(String value) { this.host = value; return this; }

    public SessionHostGrantsReadParams build() { return new SessionHostGrantsReadParams(host); }
  }
}
