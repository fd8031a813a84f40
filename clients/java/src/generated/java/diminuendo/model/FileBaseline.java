// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Version of a file that no separate event has reported, because the file was placed in the workspace outside of a turn. Its number is
 * one less than {@code iteration}, or {@code iteration} if the file was deleted.
 * @param size Size in bytes.
 * @param hash SHA-256 hash of the content.
 * @param mode Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
 * <ul>
 * <li>{@code file}: a regular file that is not executable.
 * <li>{@code executable}: a regular file that its owner may run.
 * <li>{@code link}: a symbolic link. The content of the version is its target, which is never followed.
 * </ul> See {@link FileMode}. Optional.
 */
public record FileBaseline(
    long size,
    String hash,
    String mode) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long size;
    private String hash;
    private String mode;

    private Builder() {}

    /** Size in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of the content. */
    public Builder hash(String value) { this.hash = value; return this; }
    /**
     * Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
     * <ul>
     * <li>{@code file}: a regular file that is not executable.
     * <li>{@code executable}: a regular file that its owner may run.
     * <li>{@code link}: a symbolic link. The content of the version is its target, which is never followed.
     * </ul> See {@link FileMode}. Optional.
     */
    public Builder mode(String value) { this.mode = value; return this; }

    public FileBaseline build() { return new FileBaseline(size, hash, mode); }
  }
}
