// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user has discarded changes of a file.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param discardId ID of a discard, assigned by the gateway.
 * @param path Path of the file in the review.
 * @param oldPath Path to which a renamed file has returned. Optional.
 * @param hunk Present if only this hunk was discarded. Optional.
 * @param landingId Present if the repair of this landing was discarded, with its commits. {@code path} is then the first of its files. Optional.
 * @param before Checkpoint before the discard.
 * @param after Checkpoint after the discard.
 * @param userId User who discarded the changes.
 */
public record ChangesDiscarded(
    String sessionId,
    long seq,
    long ts,
    String discardId,
    String path,
    String oldPath,
    HunkRange hunk,
    String landingId,
    String before,
    String after,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code changes.discarded}. */
  @JsonProperty("type") public String type() { return "changes.discarded"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String discardId;
    private String path;
    private String oldPath;
    private HunkRange hunk;
    private String landingId;
    private String before;
    private String after;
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
    /** Path of the file in the review. */
    public Builder path(String value) { this.path = value; return this; }
    /** Path to which a renamed file has returned. Optional. */
    public Builder oldPath(String value) { this.oldPath = value; return this; }
    /** Present if only this hunk was discarded. Optional. */
    public Builder hunk(HunkRange value) { this.hunk = value; return this; }
    /** Present if the repair of this landing was discarded, with its commits. {@code path} is then the first of its files. Optional. */
    public Builder landingId(String value) { this.landingId = value; return this; }
    /** Checkpoint before the discard. */
    public Builder before(String value) { this.before = value; return this; }
    /** Checkpoint after the discard. */
    public Builder after(String value) { this.after = value; return this; }
    /** User who discarded the changes. */
    public Builder userId(String value) { this.userId = value; return this; }

    public ChangesDiscarded build() { return new ChangesDiscarded(sessionId, seq, ts, discardId, path, oldPath, hunk, landingId, before, after, userId); }
  }
}
