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
    List<String> conflicts) {}
