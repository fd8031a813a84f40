// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A repository at GitHub, as a short form of a {@code SourceReference}.
 * <p>The gateway looks it up through the tenant's GitHub integration, and registers it unless it is registered. That needs no
 * {@code integration:manage}. The new repository is named {@code owner/name}, has no credential and no commands, and is not trusted. The request fails
 * with {@code INTEGRATION_NOT_CONNECTED} if GitHub is not connected, with {@code NOT_FOUND} if the repository or {@code ref} does not exist, and with
 * {@code CONFLICT} if the tenant cannot register more {@code repositories}.
 * <p>If the owner has renamed a registered repository, naming it by its former name updates its location.
 * <p>A project or an import can name a repository before GitHub is connected. Its location then has the server {@code github.invalid}, until it is
 * used with a connection.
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
