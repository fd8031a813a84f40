// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Whether the space of a workspace can be freed, or why not. */
public final class WorkspaceState {
  public static final String FULL = "full";
  public static final String REDUCED = "reduced";
  public static final String NO_SETUP = "noSetup";
  public static final String NO_GIT = "noGit";
  public static final String IN_PLACE = "inPlace";
  public static final String BUSY = "busy";
  public static final String FAILED = "failed";

  private WorkspaceState() {}
}
