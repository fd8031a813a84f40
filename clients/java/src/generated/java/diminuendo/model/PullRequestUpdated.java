// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The session's pull request was created or found, or one of its fields has changed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param pullRequest The pull request of a session. GitLab calls it a merge request.
 */
public record PullRequestUpdated(
    String sessionId,
    long seq,
    long ts,
    SessionPullRequest pullRequest) implements DurableEvent, SessionStreamEvent {
  /** Always {@code pull_request.updated}. */
  @JsonProperty("type") public String type() { return "pull_request.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private SessionPullRequest pullRequest;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** The pull request of a session. GitLab calls it a merge request. */
    public Builder pullRequest(SessionPullRequest value) { this.pullRequest = value; return this; }

    public PullRequestUpdated build() { return new PullRequestUpdated(sessionId, seq, ts, pullRequest); }
  }
}
