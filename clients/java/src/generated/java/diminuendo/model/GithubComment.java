// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A comment on an issue or pull request.
 * @param author Name of an account at GitHub.
 * @param body Text in Markdown.
 * @param createdAt Creation time.
 * @param url Page at GitHub.
 */
public record GithubComment(
    String author,
    String body,
    String createdAt,
    String url) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String author;
    private String body;
    private String createdAt;
    private String url;

    private Builder() {}

    /** Name of an account at GitHub. */
    public Builder author(String value) { this.author = value; return this; }
    /** Text in Markdown. */
    public Builder body(String value) { this.body = value; return this; }
    /** Creation time. */
    public Builder createdAt(String value) { this.createdAt = value; return this; }
    /** Page at GitHub. */
    public Builder url(String value) { this.url = value; return this; }

    public GithubComment build() { return new GithubComment(author, body, createdAt, url); }
  }
}
