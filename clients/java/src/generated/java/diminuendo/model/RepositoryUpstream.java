// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of fetching the upstream of a folder.
 * @param upstream Absent if the branch has none, outside of development mode, and for a repository that is not a folder. Optional.
 */
public record RepositoryUpstream(
    UpstreamBranch upstream) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private UpstreamBranch upstream;

    private Builder() {}

    /** Absent if the branch has none, outside of development mode, and for a repository that is not a folder. Optional. */
    public Builder upstream(UpstreamBranch value) { this.upstream = value; return this; }

    public RepositoryUpstream build() { return new RepositoryUpstream(upstream); }
  }
}
