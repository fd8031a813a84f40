// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A port on which another session listens.
 * @param port Number of a TCP port.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 */
public record TakenPort(
    long port,
    String sessionId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long port;
    private String sessionId;

    private Builder() {}

    /** Number of a TCP port. */
    public Builder port(long value) { this.port = value; return this; }
    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }

    public TakenPort build() { return new TakenPort(port, sessionId); }
  }
}
