// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A page of the files that differ between two trees, sorted by path.
 * @param items Items of this page.
 * @param nextCursor Pass it as {@code cursor} to get the next page. Null on the last page.
 * @param from Tree before the changes.
 * @param to Tree with the changes. Unless the scope is {@code turn}, that of the working files, which a commit names.
 * @param totals Size of the changes of all pages.
 * @param checkpoint Checkpoint that has the tree {@code to}.
 * @param head Commit that is checked out in that checkpoint; null if there is none yet.
 * @param branch Branch that is checked out in that checkpoint. Absent if HEAD is detached. Optional.
 * @param hasUncommitted Whether its working files differ from {@code head}.
 * @param onlyPersonalUncommitted True if all uncommitted changes are {@code personal}, and none is {@code edited}: the session's own work is committed. Absent otherwise. Optional.
 * @param committedPersonal Files whose uncommitted changes the session began with, and that its agent has put into commits of the scope, at most 100. Commits
 * that were pushed do not count. Absent if there are none. Optional.
 * @param unpushed Present on the first page of the scopes {@code branch} and {@code push} if a push would publish commits of the folder. Optional.
 * @param commits Commits up to {@code head} that belong to the scope, newest first, at most 100. Empty for the scope {@code since}.
 * @param skipped Paths that the checkpoint does not contain. Absent if there are none. Optional.
 * @param warning Reason why the changes may be outdated, for example a server that cannot be reached. Optional.
 */
public record ChangedFilePage(
    List<ChangedFile> items,
    @JsonInclude String nextCursor,
    String from,
    String to,
    ChangeTotals totals,
    String checkpoint,
    @JsonInclude String head,
    String branch,
    boolean hasUncommitted,
    Boolean onlyPersonalUncommitted,
    List<String> committedPersonal,
    UnpushedCommits unpushed,
    List<CommitSummary> commits,
    List<SkippedPath> skipped,
    String warning) {}
