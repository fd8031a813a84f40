// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A branch of a repository.
 * @param name Name of a branch or tag.
 * @param commit Hash of its latest commit.
 */
public record GithubBranch(
    String name,
    String commit) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String commit;

    private Builder() {}

    /** Name of a branch or tag. */
    public Builder name(String value) { this.name = value; return this; }
    /** Hash of its latest commit. */
    public Builder commit(String value) { this.commit = value; return this; }

    public GithubBranch build() { return new GithubBranch(name, commit); }
  }
}
