// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Reviewers' comments and failed checks of a pull request. Other people have written all their texts.
 * @param threads The threads, including resolved ones.
 * @param checks Failed checks of the newest commit. At most 10 have a {@code log}.
 */
public record PullRequestFeedback(
    List<PullRequestThread> threads,
    List<FailedCheck> checks) {}
