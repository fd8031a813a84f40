// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The reviewer's test of a finding, with its results.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param source Content of the file, as the reviewer wrote it.
 * @param onWork Result on the reviewed work, without the reviewer's other edits. Absent until it has run. Optional.
 * @param onBase Result on the files before the work: {@code passed} for a regression, {@code failed} if the base fails it too, {@code incompatible} for a fault in new
 * code. Present only for a reproduced finding. Optional.
 * @param onFix Result on the files after the author's turn, or at the last retest. Optional.
 */
public record FindingTest(
    String path,
    String source,
    FindingRun onWork,
    FindingRun onBase,
    FindingRun onFix) {}
