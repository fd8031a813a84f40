// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The reviewer's test of a finding, with its results.
 * <p>A test is one new file of at most 16,000 characters. The failure of another test does not count. The file runs alone if the test command
 * calls a known runner, directly or through a script of the root's {@code package.json}. The whole command runs instead if the file gives no
 * result alone. With Mocha, one whole run also checks each failure, because other files can have hooks that the test needs.
 * <p>A test runs up to six times. One that takes more than 30 seconds runs less often, but at least twice. The whole command runs only twice,
 * unless its output names the test as failed. A test that a linter rejects before the runner starts has no result.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param source Content of the file, as the reviewer wrote it.
 * @param onWork Result on the reviewed work, without the reviewer's other edits. Absent until it has run. Optional.
 * @param onBase Result on the files before the work: {@code passed} for a regression, {@code failed} if the base fails it too, {@code incompatible} for a fault in new
 * code. Present only for a reproduced finding. Optional.
 * @param onFix Result on the files after the author's turn, or at the last retest.
 * <p>A rewind of the fix opens the finding again. Optional.
 */
public record FindingTest(
    String path,
    String source,
    FindingRun onWork,
    FindingRun onBase,
    FindingRun onFix) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String source;
    private FindingRun onWork;
    private FindingRun onBase;
    private FindingRun onFix;

    private Builder() {}

    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /** Content of the file, as the reviewer wrote it. */
    public Builder source(String value) { this.source = value; return this; }
    /** Result on the reviewed work, without the reviewer's other edits. Absent until it has run. Optional. */
    public Builder onWork(FindingRun value) { this.onWork = value; return this; }
    /**
     * Result on the files before the work: {@code passed} for a regression, {@code failed} if the base fails it too, {@code incompatible} for a fault in new
     * code. Present only for a reproduced finding. Optional.
     */
    public Builder onBase(FindingRun value) { this.onBase = value; return this; }
    /**
     * Result on the files after the author's turn, or at the last retest.
     * <p>A rewind of the fix opens the finding again. Optional.
     */
    public Builder onFix(FindingRun value) { this.onFix = value; return this; }

    public FindingTest build() { return new FindingTest(path, source, onWork, onBase, onFix); }
  }
}
