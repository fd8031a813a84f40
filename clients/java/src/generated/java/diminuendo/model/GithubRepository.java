// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A repository that the tenant's token or GitHub App has access to.
 * @param owner Owner of a repository at GitHub: a user or an organization.
 * @param name Name of a repository at GitHub.
 * @param description Empty if there is none.
 * @param private_ Whether only some people at GitHub can see it.
 * @param defaultBranch Branch that a session begins with unless it names another one.
 * @param url Page of the repository at GitHub.
 */
public record GithubRepository(
    String owner,
    String name,
    String description,
    @JsonProperty("private") boolean private_,
    String defaultBranch,
    String url) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String owner;
    private String name;
    private String description;
    private boolean private_;
    private String defaultBranch;
    private String url;

    private Builder() {}

    /** Owner of a repository at GitHub: a user or an organization. */
    public Builder owner(String value) { this.owner = value; return this; }
    /** Name of a repository at GitHub. */
    public Builder name(String value) { this.name = value; return this; }
    /** Empty if there is none. */
    public Builder description(String value) { this.description = value; return this; }
    /** Whether only some people at GitHub can see it. */
    public Builder private_(boolean value) { this.private_ = value; return this; }
    /** Branch that a session begins with unless it names another one. */
    public Builder defaultBranch(String value) { this.defaultBranch = value; return this; }
    /** Page of the repository at GitHub. */
    public Builder url(String value) { this.url = value; return this; }

    public GithubRepository build() { return new GithubRepository(owner, name, description, private_, defaultBranch, url); }
  }
}
