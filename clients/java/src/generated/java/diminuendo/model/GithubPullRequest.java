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
    String base) {}
