// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Size of a difference between two trees.
 * @param files Number of changed files.
 * @param additions Number of added lines.
 * @param deletions Number of deleted lines.
 */
public record ChangeTotals(
    long files,
    long additions,
    long deletions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long files;
    private long additions;
    private long deletions;

    private Builder() {}

    /** Number of changed files. */
    public Builder files(long value) { this.files = value; return this; }
    /** Number of added lines. */
    public Builder additions(long value) { this.additions = value; return this; }
    /** Number of deleted lines. */
    public Builder deletions(long value) { this.deletions = value; return this; }

    public ChangeTotals build() { return new ChangeTotals(files, additions, deletions); }
  }
}
