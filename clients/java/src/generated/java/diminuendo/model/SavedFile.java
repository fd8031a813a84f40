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
    String hash) {}
