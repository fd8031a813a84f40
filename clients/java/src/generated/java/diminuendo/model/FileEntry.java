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
    Long iteration) {}
