// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for creating a pull request from the workspace of a session.
 * @param title Title of an issue or pull request.
 * @param body Text in Markdown. Default: {@code ""}. Optional.
 * @param base Branch that the changes are for. By default the one that the session began with. Optional.
 * @param draft Whether it is not ready for review yet. Default: {@code false}. Optional.
 */
public record NewSessionPullRequest(
    String title,
    String body,
    String base,
    Boolean draft) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String title;
    private String body;
    private String base;
    private Boolean draft;

    private Builder() {}

    /** Title of an issue or pull request. */
    public Builder title(String value) { this.title = value; return this; }
    /** Text in Markdown. Default: {@code ""}. Optional. */
    public Builder body(String value) { this.body = value; return this; }
    /** Branch that the changes are for. By default the one that the session began with. Optional. */
    public Builder base(String value) { this.base = value; return this; }
    /** Whether it is not ready for review yet. Default: {@code false}. Optional. */
    public Builder draft(boolean value) { this.draft = value; return this; }

    public NewSessionPullRequest build() { return new NewSessionPullRequest(Objects.requireNonNull(title, "title is required"), body, base, draft); }
  }
}
