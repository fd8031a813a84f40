// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Changed lines of a file, with the lines around them.
 * @param oldStart Number of its first line in the earlier file.
 * @param oldLines Number of its lines in the earlier file.
 * @param newStart Number of its first line in the new file.
 * @param newLines Number of its lines in the new file.
 * @param lines Lines as in a unified diff: each begins with a space, {@code +}, {@code -} or a backslash, and has no line feed.
 */
public record DiffHunk(
    long oldStart,
    long oldLines,
    long newStart,
    long newLines,
    List<String> lines) {}
