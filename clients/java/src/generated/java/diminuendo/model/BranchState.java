// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The state of a session's branch. A session that began without a repository has none of the comparisons.
 * @param head Commit that is checked out; null if there is none yet.
 * @param base The branch that the work goes to: the base of the open pull request, else the branch that the session began from. For a folder in
 * development mode, that of its remote if the remote has it. Optional.
 * @param missingBase Name of a base that no longer exists. {@code base} is then the default branch. Optional.
 * @param folder The branch that is checked out in the folder, which a delivery merges into. Absent if it is at the commit of {@code base}. Optional.
 * @param pushed The session's branch at the server. Commits that the session has rebased do not count as {@code behind}. Optional.
 * @param isPushed Whether the session's branch at the server contains {@code head}.
 * @param operation An operation of git that has stopped halfway in a workspace. Optional.
 * @param method Default of an update: {@code rebase} if the user's git has {@code pull.rebase} in the folder, in development mode; otherwise {@code merge}. See {@link UpdateMethod}.
 * @param isFetching True if a fetch is still running, so that a later request may have a newer state. Absent otherwise. Optional.
 * @param warning Reason why the state may be outdated, for example a server that cannot be reached. Optional.
 */
public record BranchState(
    @JsonInclude String head,
    BranchComparison base,
    String missingBase,
    BranchComparison folder,
    BranchComparison pushed,
    boolean isPushed,
    UnfinishedOperation operation,
    String method,
    Boolean isFetching,
    String warning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String head;
    private BranchComparison base;
    private String missingBase;
    private BranchComparison folder;
    private BranchComparison pushed;
    private boolean isPushed;
    private UnfinishedOperation operation;
    private String method;
    private Boolean isFetching;
    private String warning;

    private Builder() {}

    /** Commit that is checked out; null if there is none yet. */
    public Builder head(String value) { this.head = value; return this; }
    /**
     * The branch that the work goes to: the base of the open pull request, else the branch that the session began from. For a folder in
     * development mode, that of its remote if the remote has it. Optional.
     */
    public Builder base(BranchComparison value) { this.base = value; return this; }
    /** Name of a base that no longer exists. {@code base} is then the default branch. Optional. */
    public Builder missingBase(String value) { this.missingBase = value; return this; }
    /** The branch that is checked out in the folder, which a delivery merges into. Absent if it is at the commit of {@code base}. Optional. */
    public Builder folder(BranchComparison value) { this.folder = value; return this; }
    /** The session's branch at the server. Commits that the session has rebased do not count as {@code behind}. Optional. */
    public Builder pushed(BranchComparison value) { this.pushed = value; return this; }
    /** Whether the session's branch at the server contains {@code head}. */
    public Builder isPushed(boolean value) { this.isPushed = value; return this; }
    /** An operation of git that has stopped halfway in a workspace. Optional. */
    public Builder operation(UnfinishedOperation value) { this.operation = value; return this; }
    /** Default of an update: {@code rebase} if the user's git has {@code pull.rebase} in the folder, in development mode; otherwise {@code merge}. See {@link UpdateMethod}. */
    public Builder method(String value) { this.method = value; return this; }
    /** True if a fetch is still running, so that a later request may have a newer state. Absent otherwise. Optional. */
    public Builder isFetching(boolean value) { this.isFetching = value; return this; }
    /** Reason why the state may be outdated, for example a server that cannot be reached. Optional. */
    public Builder warning(String value) { this.warning = value; return this; }

    public BranchState build() { return new BranchState(head, base, missingBase, folder, pushed, isPushed, operation, method, isFetching, warning); }
  }
}
