// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The session has lost its worker, which may have had changes that were not stored yet, or its database. It continues with what was stored.
 * File versions and checkpoints of the events between {@code afterSeq} and this one may be missing. No event is lost, unless there is {@code lostEvents}.
 * A session also reports this if it was restored from a backup that lacks such changes.
 * <p>A worker stores changes before a turn ends, before it answers a request that changes files, and before it releases or archives the
 * session. It also does so every 30 seconds during a turn, every 10 seconds while a terminal runs, and otherwise every minute. It never
 * stores owners, extended attributes, git's locks, paths above 3,500 bytes, or files above 1 GiB that are 99 % holes. Hard links become
 * copies.
 * <p>If the effect of a request was lost, such as a commit or a rewind, repeating its {@code Idempotency-Key} executes it again, and can fail.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param afterSeq The files include the effects of all events up to this one.
 * @param storedAt The files include all changes before this time. Absent if nothing was stored. Optional.
 * @param lostEvents Number of events after {@code afterSeq} that are lost, because the database of the session was missing or was replaced by an older copy. The
 * log then has a new {@code epoch}, and the files may be missing, older or newer than the log. Optional.
 */
public record FilesLost(
    String sessionId,
    long seq,
    long ts,
    long afterSeq,
    Long storedAt,
    Long lostEvents) implements DurableEvent, SessionStreamEvent {
  /** Always {@code files_lost}. */
  @JsonProperty("type") public String type() { return "files_lost"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private long afterSeq;
    private Long storedAt;
    private Long lostEvents;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** The files include the effects of all events up to this one. */
    public Builder afterSeq(long value) { this.afterSeq = value; return this; }
    /** The files include all changes before this time. Absent if nothing was stored. Optional. */
    public Builder storedAt(long value) { this.storedAt = value; return this; }
    /**
     * Number of events after {@code afterSeq} that are lost, because the database of the session was missing or was replaced by an older copy. The
     * log then has a new {@code epoch}, and the files may be missing, older or newer than the log. Optional.
     */
    public Builder lostEvents(long value) { this.lostEvents = value; return this; }

    public FilesLost build() { return new FilesLost(sessionId, seq, ts, afterSeq, storedAt, lostEvents); }
  }
}
