// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user has brought a commit into the repository's folder, or pushed it. A rewind does not undo that.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param commit Full hash of a commit or tree.
 * @param how Way of the delivery; see {@code DeliveryKind}. Values: {@code branch}, {@code merge}, {@code apply}, {@code push}.
 * @param branch Branch that has the commit now. Absent for {@code apply}. Optional.
 * @param userId User who delivered the commit.
 * @param doneBy {@code gateway} if the gateway has done it on behalf of {@code userId}, as in a landing or an automation. Optional.
 */
public record CommitDelivered(
    String sessionId,
    long seq,
    long ts,
    String commit,
    String how,
    String branch,
    String userId,
    String doneBy) implements DurableEvent, SessionStreamEvent {
  /** Always {@code commit.delivered}. */
  @JsonProperty("type") public String type() { return "commit.delivered"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String commit;
    private String how;
    private String branch;
    private String userId;
    private String doneBy;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Full hash of a commit or tree. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Way of the delivery; see {@code DeliveryKind}. Values: {@code branch}, {@code merge}, {@code apply}, {@code push}. */
    public Builder how(String value) { this.how = value; return this; }
    /** Branch that has the commit now. Absent for {@code apply}. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** User who delivered the commit. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** {@code gateway} if the gateway has done it on behalf of {@code userId}, as in a landing or an automation. Optional. */
    public Builder doneBy(String value) { this.doneBy = value; return this; }

    public CommitDelivered build() { return new CommitDelivered(sessionId, seq, ts, commit, how, branch, userId, doneBy); }
  }
}
