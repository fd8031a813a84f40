// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Position of a hunk in the two versions of a file.
 * @param oldStart Number of its first line in the earlier file.
 * @param oldLines Number of its lines in the earlier file.
 * @param newStart Number of its first line in the new file.
 * @param newLines Number of its lines in the new file.
 */
public record HunkRange(
    long oldStart,
    long oldLines,
    long newStart,
    long newLines) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long oldStart;
    private Long oldLines;
    private Long newStart;
    private Long newLines;

    private Builder() {}

    /** Number of its first line in the earlier file. */
    public Builder oldStart(long value) { this.oldStart = value; return this; }
    /** Number of its lines in the earlier file. */
    public Builder oldLines(long value) { this.oldLines = value; return this; }
    /** Number of its first line in the new file. */
    public Builder newStart(long value) { this.newStart = value; return this; }
    /** Number of its lines in the new file. */
    public Builder newLines(long value) { this.newLines = value; return this; }

    public HunkRange build() { return new HunkRange(Objects.requireNonNull(oldStart, "oldStart is required"), Objects.requireNonNull(oldLines, "oldLines is required"), Objects.requireNonNull(newStart, "newStart is required"), Objects.requireNonNull(newLines, "newLines is required")); }
  }
}
