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
 * @param warning Reason why the changes may be outdated, for example a server that cannot be reached.
 * <p>If fetching the base fails or takes more than 22 seconds, the files are compared with the base as it was last fetched. The gateway
 * waits only 2 seconds if the session has no commits beyond the base. If the base was deleted, the files are compared with the default
 * branch. If it has no commit in common with the session, they are compared with the start of the session. Optional.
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
    String warning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<ChangedFile> items;
    private String nextCursor;
    private String from;
    private String to;
    private ChangeTotals totals;
    private String checkpoint;
    private String head;
    private String branch;
    private boolean hasUncommitted;
    private Boolean onlyPersonalUncommitted;
    private List<String> committedPersonal;
    private UnpushedCommits unpushed;
    private List<CommitSummary> commits;
    private List<SkippedPath> skipped;
    private String warning;

    private Builder() {}

    /** Items of this page. */
    public Builder items(List<ChangedFile> value) { this.items = value; return this; }
    /** Pass it as {@code cursor} to get the next page. Null on the last page. */
    public Builder nextCursor(String value) { this.nextCursor = value; return this; }
    /** Tree before the changes. */
    public Builder from(String value) { this.from = value; return this; }
    /** Tree with the changes. Unless the scope is {@code turn}, that of the working files, which a commit names. */
    public Builder to(String value) { this.to = value; return this; }
    /** Size of the changes of all pages. */
    public Builder totals(ChangeTotals value) { this.totals = value; return this; }
    /** Checkpoint that has the tree {@code to}. */
    public Builder checkpoint(String value) { this.checkpoint = value; return this; }
    /** Commit that is checked out in that checkpoint; null if there is none yet. */
    public Builder head(String value) { this.head = value; return this; }
    /** Branch that is checked out in that checkpoint. Absent if HEAD is detached. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Whether its working files differ from {@code head}. */
    public Builder hasUncommitted(boolean value) { this.hasUncommitted = value; return this; }
    /** True if all uncommitted changes are {@code personal}, and none is {@code edited}: the session's own work is committed. Absent otherwise. Optional. */
    public Builder onlyPersonalUncommitted(boolean value) { this.onlyPersonalUncommitted = value; return this; }
    /**
     * Files whose uncommitted changes the session began with, and that its agent has put into commits of the scope, at most 100. Commits
     * that were pushed do not count. Absent if there are none. Optional.
     */
    public Builder committedPersonal(List<String> value) { this.committedPersonal = value; return this; }
    /** Present on the first page of the scopes {@code branch} and {@code push} if a push would publish commits of the folder. Optional. */
    public Builder unpushed(UnpushedCommits value) { this.unpushed = value; return this; }
    /** Commits up to {@code head} that belong to the scope, newest first, at most 100. Empty for the scope {@code since}. */
    public Builder commits(List<CommitSummary> value) { this.commits = value; return this; }
    /** Paths that the checkpoint does not contain. Absent if there are none. Optional. */
    public Builder skipped(List<SkippedPath> value) { this.skipped = value; return this; }
    /**
     * Reason why the changes may be outdated, for example a server that cannot be reached.
     * <p>If fetching the base fails or takes more than 22 seconds, the files are compared with the base as it was last fetched. The gateway
     * waits only 2 seconds if the session has no commits beyond the base. If the base was deleted, the files are compared with the default
     * branch. If it has no commit in common with the session, they are compared with the start of the session. Optional.
     */
    public Builder warning(String value) { this.warning = value; return this; }

    public ChangedFilePage build() { return new ChangedFilePage(items, nextCursor, from, to, totals, checkpoint, head, branch, hasUncommitted, onlyPersonalUncommitted, committedPersonal, unpushed, commits, skipped, warning); }
  }
}
