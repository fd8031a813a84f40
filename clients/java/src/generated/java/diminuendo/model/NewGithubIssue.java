// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for creating an issue.
 * @param title Title of an issue or pull request.
 * @param body Text in Markdown. Default: {@code ""}. Optional.
 */
public record NewGithubIssue(
    String title,
    String body) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String title;
    private String body;

    private Builder() {}

    /** Title of an issue or pull request. */
    public Builder title(String value) { this.title = value; return this; }
    /** Text in Markdown. Default: {@code ""}. Optional. */
    public Builder body(String value) { this.body = value; return this; }

    public NewGithubIssue build() { return new NewGithubIssue(Objects.requireNonNull(title, "title is required"), body); }
  }
}
