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
    String url) {}
