// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An entry of a folder.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param type Type of the entry. Symlinks are not followed. Values: {@code file}, {@code directory}, {@code link}.
 * @param size Size in bytes; 0 for a directory.
 * @param modifiedAt Time of the last modification.
 * @param iteration Newest stored version of the file. Absent if none is stored. Optional.
 */
public record FileEntry(
    String path,
    String type,
    long size,
    Instant modifiedAt,
    Long iteration) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String type;
    private long size;
    private Instant modifiedAt;
    private Long iteration;

    private Builder() {}

    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /** Type of the entry. Symlinks are not followed. Values: {@code file}, {@code directory}, {@code link}. */
    public Builder type(String value) { this.type = value; return this; }
    /** Size in bytes; 0 for a directory. */
    public Builder size(long value) { this.size = value; return this; }
    /** Time of the last modification. */
    public Builder modifiedAt(Instant value) { this.modifiedAt = value; return this; }
    /** Newest stored version of the file. Absent if none is stored. Optional. */
    public Builder iteration(long value) { this.iteration = value; return this; }

    public FileEntry build() { return new FileEntry(path, type, size, modifiedAt, iteration); }
  }
}
