// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A path that a checkpoint does not contain.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param reason {@code size}: the file exceeds {@code checkpointFileBytes}, or is {@code unreadable}. {@code repository}: the folder is a separate repository, and no
 * submodule. {@code submodule}: the folder is a submodule with uncommitted changes, and the checkpoint has only its commit.
 * @param unreadable Present if the permissions of the file forbid reading it. Show this instead of {@code reason}. Optional.
 */
public record SkippedPath(
    String path,
    String reason,
    Boolean unreadable) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String reason;
    private Boolean unreadable;

    private Builder() {}

    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /**
     * {@code size}: the file exceeds {@code checkpointFileBytes}, or is {@code unreadable}. {@code repository}: the folder is a separate repository, and no
     * submodule. {@code submodule}: the folder is a submodule with uncommitted changes, and the checkpoint has only its commit.
     */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Present if the permissions of the file forbid reading it. Show this instead of {@code reason}. Optional. */
    public Builder unreadable(boolean value) { this.unreadable = value; return this; }

    public SkippedPath build() { return new SkippedPath(path, reason, unreadable); }
  }
}
