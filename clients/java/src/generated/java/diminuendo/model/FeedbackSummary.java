// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Summary of the feedback on a pull request.
 * @param comments Number of threads whose {@code status} is {@code new}.
 * @param checks Number of failed checks that the agent has not received.
 * @param version Opaque value that changes whenever the feedback does.
 * @param sent Threads and checks that the agent has received.
 */
public record FeedbackSummary(
    long comments,
    long checks,
    String version,
    List<String> sent) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long comments;
    private long checks;
    private String version;
    private List<String> sent;

    private Builder() {}

    /** Number of threads whose {@code status} is {@code new}. */
    public Builder comments(long value) { this.comments = value; return this; }
    /** Number of failed checks that the agent has not received. */
    public Builder checks(long value) { this.checks = value; return this; }
    /** Opaque value that changes whenever the feedback does. */
    public Builder version(String value) { this.version = value; return this; }
    /** Threads and checks that the agent has received. */
    public Builder sent(List<String> value) { this.sent = value; return this; }

    public FeedbackSummary build() { return new FeedbackSummary(comments, checks, version, sent); }
  }
}
