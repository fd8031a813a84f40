// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Way in which work gets into the folder of a repository.
 * <ul>
 * <li>{@code branch}: the folder gets the session's branch. Its files and its HEAD stay unchanged.
 * <li>{@code merge}: the commit is merged into the branch that is checked out.
 * <li>{@code apply}: the difference since the session began is applied to the working files, without a commit.
 * </ul>
 */
public final class DeliveryKind {
  public static final String BRANCH = "branch";
  public static final String MERGE = "merge";
  public static final String APPLY = "apply";

  private DeliveryKind() {}
}
