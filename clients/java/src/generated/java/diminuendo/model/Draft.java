// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Texts for the work of a session, to be edited and then sent with a commit or a pull request.
 * @param message Message for a commit of the uncommitted changes.
 * @param title Title for a pull request with all changes of the session.
 * @param body Its description in Markdown, which follows the repository's template. It ends with the findings that reviews have reproduced.
 * @param source {@code agent} if a model has written the texts; {@code plain} if the gateway has derived them from names, commits and files.
 * @param problem Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. Optional.
 */
public record Draft(
    String message,
    String title,
    String body,
    String source,
    DraftProblem problem) {}
