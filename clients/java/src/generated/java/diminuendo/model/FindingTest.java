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
    /** Result on the files after the author's turn, or at the last retest. Optional. */
    public Builder onFix(FindingRun value) { this.onFix = value; return this; }

    public FindingTest build() { return new FindingTest(path, source, onWork, onBase, onFix); }
  }
}
