// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Texts for the work of a session, to be edited and then sent with a commit or a pull request.
 * <p>They can quote strangers, so mentions get an invisible space, and a name like <code>&#64;types/node</code> becomes code.
 * In the message and the title, {@code closes #1} becomes {@code closes (#1)}, and
 * {@code [skip ci]} becomes {@code (skip ci)}.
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
    DraftProblem problem) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String message;
    private String title;
    private String body;
    private String source;
    private DraftProblem problem;

    private Builder() {}

    /** Message for a commit of the uncommitted changes. */
    public Builder message(String value) { this.message = value; return this; }
    /** Title for a pull request with all changes of the session. */
    public Builder title(String value) { this.title = value; return this; }
    /** Its description in Markdown, which follows the repository's template. It ends with the findings that reviews have reproduced. */
    public Builder body(String value) { this.body = value; return this; }
    /** {@code agent} if a model has written the texts; {@code plain} if the gateway has derived them from names, commits and files. */
    public Builder source(String value) { this.source = value; return this; }
    /** Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. Optional. */
    public Builder problem(DraftProblem value) { this.problem = value; return this; }

    public Draft build() { return new Draft(message, title, body, source, problem); }
  }
}
