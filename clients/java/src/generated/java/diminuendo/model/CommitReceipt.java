// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of committing.
 * @param commit Full hash of a commit or tree.
 * @param tree Tree of the commit.
 * @param expectedTree Tree that was to be committed. Present if a hook has changed the commit: review the difference before delivering it. Optional.
 * @param omitted The {@code personal} files that a commit without {@code paths} has left uncommitted, at most 100. Absent if there are none. Optional.
 */
public record CommitReceipt(
    String commit,
    String tree,
    String expectedTree,
    List<String> omitted) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String commit;
    private String tree;
    private String expectedTree;
    private List<String> omitted;

    private Builder() {}

    /** Full hash of a commit or tree. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Tree of the commit. */
    public Builder tree(String value) { this.tree = value; return this; }
    /** Tree that was to be committed. Present if a hook has changed the commit: review the difference before delivering it. Optional. */
    public Builder expectedTree(String value) { this.expectedTree = value; return this; }
    /** The {@code personal} files that a commit without {@code paths} has left uncommitted, at most 100. Absent if there are none. Optional. */
    public Builder omitted(List<String> value) { this.omitted = value; return this; }

    public CommitReceipt build() { return new CommitReceipt(commit, tree, expectedTree, omitted); }
  }
}
