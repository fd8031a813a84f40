// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The pull request of a session. GitLab calls it a merge request.
 * @param number Number within the repository.
 * @param url Page of the pull request.
 * @param title Title of the pull request.
 * @param state Whether it is open, or how it has ended. Values: {@code open}, {@code closed}, {@code merged}.
 * @param draft Whether it is not ready for review yet.
 * @param head Branch with the changes.
 * @param base Branch that the changes are for.
 * @param commit Newest commit of {@code head}.
 * @param checks Checks of that commit.
 * @param checksProblem Explanation for people, if the gateway cannot read the checks, so that {@code checks} may be incomplete or outdated. Absent otherwise. Optional.
 * @param canDeleteBranch True if it is merged, and the server still has the session's branch {@code head} at {@code commit}. Absent otherwise. Optional.
 * @param pushRemote For a folder: the remote to which the session keeps pushing. If it is absent, that is the remote to which git pushes {@code source.ref}. Optional.
 * @param feedback Absent until it has had a comment or a failed check. Optional.
 * @param merge Absent unless it is open, and the gateway has read the conditions for {@code commit}. Optional.
 */
public record SessionPullRequest(
    long number,
    String url,
    String title,
    String state,
    boolean draft,
    String head,
    String base,
    String commit,
    List<PullRequestCheck> checks,
    String checksProblem,
    Boolean canDeleteBranch,
    String pushRemote,
    FeedbackSummary feedback,
    MergeStatus merge) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long number;
    private String url;
    private String title;
    private String state;
    private boolean draft;
    private String head;
    private String base;
    private String commit;
    private List<PullRequestCheck> checks;
    private String checksProblem;
    private Boolean canDeleteBranch;
    private String pushRemote;
    private FeedbackSummary feedback;
    private MergeStatus merge;

    private Builder() {}

    /** Number within the repository. */
    public Builder number(long value) { this.number = value; return this; }
    /** Page of the pull request. */
    public Builder url(String value) { this.url = value; return this; }
    /** Title of the pull request. */
    public Builder title(String value) { this.title = value; return this; }
    /** Whether it is open, or how it has ended. Values: {@code open}, {@code closed}, {@code merged}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Whether it is not ready for review yet. */
    public Builder draft(boolean value) { this.draft = value; return this; }
    /** Branch with the changes. */
    public Builder head(String value) { this.head = value; return this; }
    /** Branch that the changes are for. */
    public Builder base(String value) { this.base = value; return this; }
    /** Newest commit of {@code head}. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Checks of that commit. */
    public Builder checks(List<PullRequestCheck> value) { this.checks = value; return this; }
    /** Explanation for people, if the gateway cannot read the checks, so that {@code checks} may be incomplete or outdated. Absent otherwise. Optional. */
    public Builder checksProblem(String value) { this.checksProblem = value; return this; }
    /** True if it is merged, and the server still has the session's branch {@code head} at {@code commit}. Absent otherwise. Optional. */
    public Builder canDeleteBranch(boolean value) { this.canDeleteBranch = value; return this; }
    /** For a folder: the remote to which the session keeps pushing. If it is absent, that is the remote to which git pushes {@code source.ref}. Optional. */
    public Builder pushRemote(String value) { this.pushRemote = value; return this; }
    /** Absent until it has had a comment or a failed check. Optional. */
    public Builder feedback(FeedbackSummary value) { this.feedback = value; return this; }
    /** Absent unless it is open, and the gateway has read the conditions for {@code commit}. Optional. */
    public Builder merge(MergeStatus value) { this.merge = value; return this; }

    public SessionPullRequest build() { return new SessionPullRequest(number, url, title, state, draft, head, base, commit, checks, checksProblem, canDeleteBranch, pushRemote, feedback, merge); }
  }
}
