// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Content of a file.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param content Content of the file, encoded as given by {@code encoding}.
 * @param encoding {@code utf8} for text, {@code base64} for everything else and for large text that JSON escapes would make longer than base64.
 * @param size Size in bytes.
 * @param hash SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
 * @param iteration The version, if this is a stored one. Optional.
 */
public record FileContents(
    String path,
    String content,
    String encoding,
    long size,
    String hash,
    Long iteration) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String content;
    private String encoding;
    private long size;
    private String hash;
    private Long iteration;

    private Builder() {}

    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /** Content of the file, encoded as given by {@code encoding}. */
    public Builder content(String value) { this.content = value; return this; }
    /** {@code utf8} for text, {@code base64} for everything else and for large text that JSON escapes would make longer than base64. */
    public Builder encoding(String value) { this.encoding = value; return this; }
    /** Size in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits. */
    public Builder hash(String value) { this.hash = value; return this; }
    /** The version, if this is a stored one. Optional. */
    public Builder iteration(long value) { this.iteration = value; return this; }

    public FileContents build() { return new FileContents(path, content, encoding, size, hash, iteration); }
  }
}
