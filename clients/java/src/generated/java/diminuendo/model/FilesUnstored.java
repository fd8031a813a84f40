// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Changes to the session's files are only on the disk of its worker, because the bucket has failed or has not answered in time. Work
 * continues, and the worker keeps trying. The event precedes the end of each turn, and the reply to each change, whose files are not stored.
 * The warning lasts until {@code files_stored} or {@code files_lost}.
 * <p>The worker waits 10 seconds for the bucket before the first warning, and 2 seconds before further ones. It retries every 5 seconds.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 */
public record FilesUnstored(
    String sessionId,
    long seq,
    long ts) implements DurableEvent, SessionStreamEvent {
  /** Always {@code files_unstored}. */
  @JsonProperty("type") public String type() { return "files_unstored"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }

    public FilesUnstored build() { return new FilesUnstored(sessionId, seq, ts); }
  }
}
