// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A branch of a repository.
 * @param name Name of the branch.
 * @param commit Full hash of a commit or tree.
 */
public record RepositoryBranch(
    String name,
    String commit) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String commit;

    private Builder() {}

    /** Name of the branch. */
    public Builder name(String value) { this.name = value; return this; }
    /** Full hash of a commit or tree. */
    public Builder commit(String value) { this.commit = value; return this; }

    public RepositoryBranch build() { return new RepositoryBranch(name, commit); }
  }
}
