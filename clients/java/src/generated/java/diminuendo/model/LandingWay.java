// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Way in which a landing reaches its base.
 * <ul>
 * <li>{@code folder}: the gateway merges into the branch of the repository's folder.
 * <li>{@code remote}: it pushes the merge to the branch at the git server.
 * <li>{@code pull_request}: it opens or updates a pull request, and merges that.
 * </ul>
 */
public final class LandingWay {
  public static final String FOLDER = "folder";
  public static final String REMOTE = "remote";
  public static final String PULL_REQUEST = "pull_request";

  private LandingWay() {}
}
