// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user has undone a discard.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param discardId ID of a discard, assigned by the gateway.
 * @param path Path of the file, as in {@code changes.discarded}.
 * @param userId User who undid the discard.
 */
public record ChangesRestored(
    String sessionId,
    long seq,
    long ts,
    String discardId,
    String path,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code changes.restored}. */
  @JsonProperty("type") public String type() { return "changes.restored"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String discardId;
    private String path;
    private String userId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** ID of a discard, assigned by the gateway. */
    public Builder discardId(String value) { this.discardId = value; return this; }
    /** Path of the file, as in {@code changes.discarded}. */
    public Builder path(String value) { this.path = value; return this; }
    /** User who undid the discard. */
    public Builder userId(String value) { this.userId = value; return this; }

    public ChangesRestored build() { return new ChangesRestored(sessionId, seq, ts, discardId, path, userId); }
  }
}
