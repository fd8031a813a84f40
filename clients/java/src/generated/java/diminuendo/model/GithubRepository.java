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
    String url) {}
