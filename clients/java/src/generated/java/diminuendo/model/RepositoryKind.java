// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Place of a repository.
 * <ul>
 * <li>{@code folder}: a folder on the gateway's machine.
 * <li>{@code git}: any server that serves git over HTTPS.
 * <li>{@code github}, {@code gitlab}: a repository at that service, with pull requests and checks.
 * <li>{@code gitea}: the same at Gitea or Forgejo.
 * </ul>
 */
public final class RepositoryKind {
  public static final String FOLDER = "folder";
  public static final String GIT = "git";
  public static final String GITHUB = "github";
  public static final String GITLAB = "gitlab";
  public static final String GITEA = "gitea";

  private RepositoryKind() {}
}
