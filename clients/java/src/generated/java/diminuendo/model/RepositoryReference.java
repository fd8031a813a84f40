// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A repository that a session begins with.
 * @param owner Owner of a repository at GitHub: a user or an organization.
 * @param name Name of a repository at GitHub.
 * @param ref Branch or tag to check out. By default the repository's default branch. Optional.
 */
public record RepositoryReference(
    String owner,
    String name,
    String ref) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String owner;
    private String name;
    private String ref;

    private Builder() {}

    /** Owner of a repository at GitHub: a user or an organization. */
    public Builder owner(String value) { this.owner = value; return this; }
    /** Name of a repository at GitHub. */
    public Builder name(String value) { this.name = value; return this; }
    /** Branch or tag to check out. By default the repository's default branch. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }

    public RepositoryReference build() { return new RepositoryReference(Objects.requireNonNull(owner, "owner is required"), Objects.requireNonNull(name, "name is required"), ref); }
  }
}
