// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Way in which a session gets the commits of another branch. */
public final class UpdateMethod {
  public static final String MERGE = "merge";
  public static final String REBASE = "rebase";

  private UpdateMethod() {}
}
