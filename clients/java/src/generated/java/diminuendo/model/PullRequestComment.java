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
    String body) {}
