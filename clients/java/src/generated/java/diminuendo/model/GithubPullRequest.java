// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A pull request of a repository.
 * @param number Number of an issue or pull request within its repository.
 * @param title Title in plain text.
 * @param body Text in Markdown. Empty if there is none.
 * @param author Name of an account at GitHub.
 * @param createdAt Creation time.
 * @param url Page at GitHub.
 * @param state Whether it is open, or how it has ended. Values: {@code open}, {@code closed}, {@code merged}.
 * @param draft Whether it is not ready for review yet.
 * @param head Branch with the changes.
 * @param base Branch that the changes are for.
 */
public record GithubPullRequest(
    long number,
    String title,
    String body,
    String author,
    String createdAt,
    String url,
    String state,
    boolean draft,
    String head,
    String base) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long number;
    private String title;
    private String body;
    private String author;
    private String createdAt;
    private String url;
    private String state;
    private boolean draft;
    private String head;
    private String base;

    private Builder() {}

    /** Number of an issue or pull request within its repository. */
    public Builder number(long value) { this.number = value; return this; }
    /** Title in plain text. */
    public Builder title(String value) { this.title = value; return this; }
    /** Text in Markdown. Empty if there is none. */
    public Builder body(String value) { this.body = value; return this; }
    /** Name of an account at GitHub. */
    public Builder author(String value) { this.author = value; return this; }
    /** Creation time. */
    public Builder createdAt(String value) { this.createdAt = value; return this; }
    /** Page at GitHub. */
    public Builder url(String value) { this.url = value; return this; }
    /** Whether it is open, or how it has ended. Values: {@code open}, {@code closed}, {@code merged}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Whether it is not ready for review yet. */
    public Builder draft(boolean value) { this.draft = value; return this; }
    /** Branch with the changes. */
    public Builder head(String value) { this.head = value; return this; }
    /** Branch that the changes are for. */
    public Builder base(String value) { this.base = value; return this; }

    public GithubPullRequest build() { return new GithubPullRequest(number, title, body, author, createdAt, url, state, draft, head, base); }
  }
}
