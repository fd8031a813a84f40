// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Form in which the answer of an agent is posted at GitHub.
 * <ul>
 * <li>{@code comment}: a comment on the issue or pull request.
 * <li>{@code review}: a review of the pull request. It neither approves nor requests changes.
 * <li>{@code pullRequest}: a pull request with the changes in the workspace. The first line of the answer is its title.
 * </ul>
 */
public final class GithubPostKind {
  public static final String COMMENT = "comment";
  public static final String REVIEW = "review";
  public static final String PULL_REQUEST = "pullRequest";

  private GithubPostKind() {}
}
