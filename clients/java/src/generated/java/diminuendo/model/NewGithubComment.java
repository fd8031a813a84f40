// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for commenting on an issue or pull request.
 * @param body Text in Markdown.
 */
public record NewGithubComment(
    String body) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String body;

    private Builder() {}

    /** Text in Markdown. */
    public Builder body(String value) { this.body = value; return this; }

    public NewGithubComment build() { return new NewGithubComment(Objects.requireNonNull(body, "body is required")); }
  }
}
