// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * HEAD of a session, compared with another branch.
 * @param name Name of the other branch, or of a tag.
 * @param remote Remote of the folder that has it. Absent for a branch of the repository itself. Optional.
 * @param commit Its newest commit.
 * @param ahead Number of the session's commits that it lacks.
 * @param behind Number of its commits that the session lacks.
 * @param conflicts Files that a merge would conflict in, committed or not, at most 100. Absent if git is too old to find that out: before 2.38. Optional.
 */
public record BranchComparison(
    String name,
    String remote,
    String commit,
    long ahead,
    long behind,
    List<String> conflicts) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String remote;
    private String commit;
    private long ahead;
    private long behind;
    private List<String> conflicts;

    private Builder() {}

    /** Name of the other branch, or of a tag. */
    public Builder name(String value) { this.name = value; return this; }
    /** Remote of the folder that has it. Absent for a branch of the repository itself. Optional. */
    public Builder remote(String value) { this.remote = value; return this; }
    /** Its newest commit. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Number of the session's commits that it lacks. */
    public Builder ahead(long value) { this.ahead = value; return this; }
    /** Number of its commits that the session lacks. */
    public Builder behind(long value) { this.behind = value; return this; }
    /** Files that a merge would conflict in, committed or not, at most 100. Absent if git is too old to find that out: before 2.38. Optional. */
    public Builder conflicts(List<String> value) { this.conflicts = value; return this; }

    public BranchComparison build() { return new BranchComparison(name, remote, commit, ahead, behind, conflicts); }
  }
}
