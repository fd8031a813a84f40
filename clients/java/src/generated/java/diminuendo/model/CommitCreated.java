// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user has committed files of the workspace.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param commit Full hash of a commit or tree.
 * @param subject First line of the commit's message.
 * @param userId User who made the commit.
 * @param doneBy {@code gateway} if the gateway has done it on behalf of {@code userId}, as in a landing or an automation. Optional.
 */
public record CommitCreated(
    String sessionId,
    long seq,
    long ts,
    String commit,
    String subject,
    String userId,
    String doneBy) implements DurableEvent, SessionStreamEvent {
  /** Always {@code commit.created}. */
  @JsonProperty("type") public String type() { return "commit.created"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String commit;
    private String subject;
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
    /** First line of the commit's message. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** User who made the commit. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** {@code gateway} if the gateway has done it on behalf of {@code userId}, as in a landing or an automation. Optional. */
    public Builder doneBy(String value) { this.doneBy = value; return this; }

    public CommitCreated build() { return new CommitCreated(sessionId, seq, ts, commit, subject, userId, doneBy); }
  }
}
