// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of updating a session's branch.
 * @param outcome State of the workspace.
 * <ul>
 * <li>{@code updated}: it has the commits, and its uncommitted changes.
 * <li>{@code unchanged}: it already had them.
 * <li>{@code conflicts}: the update is unfinished, and files have conflicts.
 * <li>{@code needs_agent}: nothing has changed, because the gateway cannot do this update, for example a rebase whose commits conflict.
 * <li>{@code aborted}: the unfinished operation was undone.
 * </ul>
 * @param head Commit that is checked out now.
 * @param conflicts Files that conflict or are in the way, at most 100.
 * @param prompt Text of a turn that asks the agent to do the rest, such as resolving conflicts or updating submodules. Absent if nothing is left. Optional.
 * @param warning A step that has failed or is left, for example a fetch or the hook {@code post-merge}. Optional.
 */
public record BranchUpdateReceipt(
    String outcome,
    String head,
    List<String> conflicts,
    String prompt,
    String warning) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String outcome;
    private String head;
    private List<String> conflicts;
    private String prompt;
    private String warning;

    private Builder() {}

    /**
     * State of the workspace.
     * <ul>
     * <li>{@code updated}: it has the commits, and its uncommitted changes.
     * <li>{@code unchanged}: it already had them.
     * <li>{@code conflicts}: the update is unfinished, and files have conflicts.
     * <li>{@code needs_agent}: nothing has changed, because the gateway cannot do this update, for example a rebase whose commits conflict.
     * <li>{@code aborted}: the unfinished operation was undone.
     * </ul>
     */
    public Builder outcome(String value) { this.outcome = value; return this; }
    /** Commit that is checked out now. */
    public Builder head(String value) { this.head = value; return this; }
    /** Files that conflict or are in the way, at most 100. */
    public Builder conflicts(List<String> value) { this.conflicts = value; return this; }
    /** Text of a turn that asks the agent to do the rest, such as resolving conflicts or updating submodules. Absent if nothing is left. Optional. */
    public Builder prompt(String value) { this.prompt = value; return this; }
    /** A step that has failed or is left, for example a fetch or the hook {@code post-merge}. Optional. */
    public Builder warning(String value) { this.warning = value; return this; }

    public BranchUpdateReceipt build() { return new BranchUpdateReceipt(outcome, head, conflicts, prompt, warning); }
  }
}
