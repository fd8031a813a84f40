// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An issue of a repository.
 * @param number Number of an issue or pull request within its repository.
 * @param title Title in plain text.
 * @param body Text in Markdown. Empty if there is none.
 * @param author Name of an account at GitHub.
 * @param createdAt Creation time.
 * @param url Page at GitHub.
 * @param state Whether it still has to be resolved. Values: {@code open}, {@code closed}.
 * @param labels Names of its labels.
 * @param comments Number of comments.
 */
public record GithubIssue(
    long number,
    String title,
    String body,
    String author,
    String createdAt,
    String url,
    String state,
    List<String> labels,
    long comments) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long number;
    private String title;
    private String body;
    private String author;
    private String createdAt;
    private String url;
    private String state;
    private List<String> labels;
    private long comments;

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
    /** Whether it still has to be resolved. Values: {@code open}, {@code closed}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Names of its labels. */
    public Builder labels(List<String> value) { this.labels = value; return this; }
    /** Number of comments. */
    public Builder comments(long value) { this.comments = value; return this; }

    public GithubIssue build() { return new GithubIssue(number, title, body, author, createdAt, url, state, labels, comments); }
  }
}
