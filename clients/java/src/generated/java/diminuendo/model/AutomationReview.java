// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Makes each run review the pull request of its webhook from GitHub, GitLab or Gitea. The prompt describes the task of the pull request,
 * the automation's agent reviews it in a sandbox, and the findings are the result. Excludes {@code steps}, the session {@code own}, labels and the post
 * {@code pullRequest}.
 * @param repositoryId Registered repository of the pull requests. A run for any other fails.
 */
public record AutomationReview(
    String repositoryId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String repositoryId;

    private Builder() {}

    /** Registered repository of the pull requests. A run for any other fails. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }

    public AutomationReview build() { return new AutomationReview(Objects.requireNonNull(repositoryId, "repositoryId is required")); }
  }
}
