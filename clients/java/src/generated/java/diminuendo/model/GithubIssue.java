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
    long comments) {}
