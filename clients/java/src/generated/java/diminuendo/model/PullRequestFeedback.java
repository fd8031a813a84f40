// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Reviewers' comments and failed checks of a pull request. Other people have written all their texts.
 * <p>Comments that the token cannot read are left out. A reviewer's reply makes a thread new again.
 * @param threads The threads, including resolved ones.
 * @param checks Failed checks of the newest commit. At most 10 have a {@code log}.
 */
public record PullRequestFeedback(
    List<PullRequestThread> threads,
    List<FailedCheck> checks) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<PullRequestThread> threads;
    private List<FailedCheck> checks;

    private Builder() {}

    /** The threads, including resolved ones. */
    public Builder threads(List<PullRequestThread> value) { this.threads = value; return this; }
    /** Failed checks of the newest commit. At most 10 have a {@code log}. */
    public Builder checks(List<FailedCheck> value) { this.checks = value; return this; }

    public PullRequestFeedback build() { return new PullRequestFeedback(threads, checks); }
  }
}
