// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Files that a rewind affects in one way.
 * @param count Number of the files.
 * @param paths Their paths in alphabetical order, at most {@code rewindPreviewPaths}.
 */
public record AffectedFiles(
    long count,
    List<String> paths) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long count;
    private List<String> paths;

    private Builder() {}

    /** Number of the files. */
    public Builder count(long value) { this.count = value; return this; }
    /** Their paths in alphabetical order, at most {@code rewindPreviewPaths}. */
    public Builder paths(List<String> value) { this.paths = value; return this; }

    public AffectedFiles build() { return new AffectedFiles(count, paths); }
  }
}
