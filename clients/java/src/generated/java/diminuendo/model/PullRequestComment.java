// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A comment on a pull request.
 * @param author Name of the account at the server.
 * @param isBot True if the account is that of a program. Absent otherwise. Optional.
 * @param body Text in Markdown, without HTML comments. The middle of a very long one is omitted.
 */
public record PullRequestComment(
    String author,
    Boolean isBot,
    String body) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String author;
    private Boolean isBot;
    private String body;

    private Builder() {}

    /** Name of the account at the server. */
    public Builder author(String value) { this.author = value; return this; }
    /** True if the account is that of a program. Absent otherwise. Optional. */
    public Builder isBot(boolean value) { this.isBot = value; return this; }
    /** Text in Markdown, without HTML comments. The middle of a very long one is omitted. */
    public Builder body(String value) { this.body = value; return this; }

    public PullRequestComment build() { return new PullRequestComment(author, isBot, body); }
  }
}
