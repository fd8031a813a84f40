// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Results of a search by path.
 * @param paths Up to {@code pathMatches} relative paths, the best match first. Paths of folders end with {@code /}.
 * @param incomplete True if there are more than {@code searchedPaths} files and folders, so that some were not searched. Optional.
 */
public record PathMatches(
    List<String> paths,
    Boolean incomplete) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> paths;
    private Boolean incomplete;

    private Builder() {}

    /** Up to {@code pathMatches} relative paths, the best match first. Paths of folders end with {@code /}. */
    public Builder paths(List<String> value) { this.paths = value; return this; }
    /** True if there are more than {@code searchedPaths} files and folders, so that some were not searched. Optional. */
    public Builder incomplete(boolean value) { this.incomplete = value; return this; }

    public PathMatches build() { return new PathMatches(paths, incomplete); }
  }
}
