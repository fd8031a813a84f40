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
    MergeStatus merge) {}
