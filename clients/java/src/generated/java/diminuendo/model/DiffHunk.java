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
    List<String> lines) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long oldStart;
    private long oldLines;
    private long newStart;
    private long newLines;
    private List<String> lines;

    private Builder() {}

    /** Number of its first line in the earlier file. */
    public Builder oldStart(long value) { this.oldStart = value; return this; }
    /** Number of its lines in the earlier file. */
    public Builder oldLines(long value) { this.oldLines = value; return this; }
    /** Number of its first line in the new file. */
    public Builder newStart(long value) { this.newStart = value; return this; }
    /** Number of its lines in the new file. */
    public Builder newLines(long value) { this.newLines = value; return this; }
    /** Lines as in a unified diff: each begins with a space, {@code +}, {@code -} or a backslash, and has no line feed. */
    public Builder lines(List<String> value) { this.lines = value; return this; }

    public DiffHunk build() { return new DiffHunk(oldStart, oldLines, newStart, newLines, lines); }
  }
}
