// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The replay is complete. Events after {@code seq} are live.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq {@code seq} of the last event covered by the replay; 0 if the log is empty.
 */
public record SessionSynced(
    String sessionId,
    long seq) implements SessionStreamEvent {
  /** Always {@code session_synced}. */
  @JsonProperty("type") public String type() { return "session_synced"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** {@code seq} of the last event covered by the replay; 0 if the log is empty. */
    public Builder seq(long value) { this.seq = value; return this; }

    public SessionSynced build() { return new SessionSynced(sessionId, seq); }
  }
}
