// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A workspace file after it was saved.
 * @param path Path of the file that was written. It differs from the requested path if that leads through a symlink.
 * @param size Size in bytes.
 * @param hash SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
 */
public record SavedFile(
    String path,
    long size,
    String hash) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private long size;
    private String hash;

    private Builder() {}

    /** Path of the file that was written. It differs from the requested path if that leads through a symlink. */
    public Builder path(String value) { this.path = value; return this; }
    /** Size in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits. */
    public Builder hash(String value) { this.hash = value; return this; }

    public SavedFile build() { return new SavedFile(path, size, hash); }
  }
}
