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
    Long iteration) {}
