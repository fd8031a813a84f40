// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A file that differs between two trees.
 * @param path If the path is not UTF-8, its bytes above 127 are written as <code>&#92;xNN</code>.
 * @param oldPath Earlier path of a renamed file. Optional.
 * @param change Kind of change. Values: {@code created}, {@code modified}, {@code deleted}, {@code renamed}.
 * @param mode Type of the file; for a deleted one, its earlier type. Values: {@code file}, {@code executable}, {@code link}, {@code submodule}.
 * @param oldMode Earlier type. Present if it has changed. Values: {@code file}, {@code executable}, {@code link}, {@code submodule}. Optional.
 * @param additions Number of added lines; 0 for a binary file.
 * @param deletions Number of deleted lines; 0 for a binary file.
 * @param binary Whether git treats the file as binary.
 * @param fingerprint Identifies the change of this path, so that a client can remember that it was viewed. It stays the same when the change is committed,
 * or other lines of the base change. In the scope {@code since}, it is that of the scope {@code branch} if that has the file. Optional.
 * @param generated True for a lock file or a generated file, whose lines a client may fold. Absent otherwise. The name decides, unless {@code .gitattributes}
 * has {@code linguist-generated}, {@code gitlab-generated} or {@code -diff}. Only the attributes of the session's base count, not those that it has changed. Optional.
 * @param uncommitted True if the working file differs from HEAD, so that a pull request would lack that part. Absent otherwise, and for a turn. Optional.
 * @param hook True if the file is a git hook or configures hooks, and so may run on the machine of whoever checks it out. Absent otherwise. Optional.
 * @param personal Present if the change is not, or not only, the work of the session. Absent for a turn, and once a user has committed the file.
 * <ul>
 * <li>{@code included}: the session began with this uncommitted change of a user.
 * <li>{@code edited}: the same, and the session has changed the file further.
 * <li>{@code settings}: the file has an agent's local settings, such as {@code .claude/settings.local.json}.
 * </ul> Optional.
 */
public record ChangedFile(
    String path,
    String oldPath,
    String change,
    String mode,
    String oldMode,
    long additions,
    long deletions,
    boolean binary,
    String fingerprint,
    Boolean generated,
    Boolean uncommitted,
    Boolean hook,
    String personal) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String oldPath;
    private String change;
    private String mode;
    private String oldMode;
    private long additions;
    private long deletions;
    private boolean binary;
    private String fingerprint;
    private Boolean generated;
    private Boolean uncommitted;
    private Boolean hook;
    private String personal;

    private Builder() {}

    /** If the path is not UTF-8, its bytes above 127 are written as <code>&#92;xNN</code>. */
    public Builder path(String value) { this.path = value; return this; }
    /** Earlier path of a renamed file. Optional. */
    public Builder oldPath(String value) { this.oldPath = value; return this; }
    /** Kind of change. Values: {@code created}, {@code modified}, {@code deleted}, {@code renamed}. */
    public Builder change(String value) { this.change = value; return this; }
    /** Type of the file; for a deleted one, its earlier type. Values: {@code file}, {@code executable}, {@code link}, {@code submodule}. */
    public Builder mode(String value) { this.mode = value; return this; }
    /** Earlier type. Present if it has changed. Values: {@code file}, {@code executable}, {@code link}, {@code submodule}. Optional. */
    public Builder oldMode(String value) { this.oldMode = value; return this; }
    /** Number of added lines; 0 for a binary file. */
    public Builder additions(long value) { this.additions = value; return this; }
    /** Number of deleted lines; 0 for a binary file. */
    public Builder deletions(long value) { this.deletions = value; return this; }
    /** Whether git treats the file as binary. */
    public Builder binary(boolean value) { this.binary = value; return this; }
    /**
     * Identifies the change of this path, so that a client can remember that it was viewed. It stays the same when the change is committed,
     * or other lines of the base change. In the scope {@code since}, it is that of the scope {@code branch} if that has the file. Optional.
     */
    public Builder fingerprint(String value) { this.fingerprint = value; return this; }
    /**
     * True for a lock file or a generated file, whose lines a client may fold. Absent otherwise. The name decides, unless {@code .gitattributes}
     * has {@code linguist-generated}, {@code gitlab-generated} or {@code -diff}. Only the attributes of the session's base count, not those that it has changed. Optional.
     */
    public Builder generated(boolean value) { this.generated = value; return this; }
    /** True if the working file differs from HEAD, so that a pull request would lack that part. Absent otherwise, and for a turn. Optional. */
    public Builder uncommitted(boolean value) { this.uncommitted = value; return this; }
    /** True if the file is a git hook or configures hooks, and so may run on the machine of whoever checks it out. Absent otherwise. Optional. */
    public Builder hook(boolean value) { this.hook = value; return this; }
    /**
     * Present if the change is not, or not only, the work of the session. Absent for a turn, and once a user has committed the file.
     * <ul>
     * <li>{@code included}: the session began with this uncommitted change of a user.
     * <li>{@code edited}: the same, and the session has changed the file further.
     * <li>{@code settings}: the file has an agent's local settings, such as {@code .claude/settings.local.json}.
     * </ul> Optional.
     */
    public Builder personal(String value) { this.personal = value; return this; }

    public ChangedFile build() { return new ChangedFile(path, oldPath, change, mode, oldMode, additions, deletions, binary, fingerprint, generated, uncommitted, hook, personal); }
  }
}
