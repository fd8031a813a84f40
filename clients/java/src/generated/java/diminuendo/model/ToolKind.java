// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Category of a tool, for choosing an icon or applying a policy. */
public final class ToolKind {
  public static final String READ = "read";
  public static final String EDIT = "edit";
  public static final String DELETE = "delete";
  public static final String MOVE = "move";
  public static final String SEARCH = "search";
  public static final String EXECUTE = "execute";
  public static final String THINK = "think";
  public static final String FETCH = "fetch";
  public static final String SWITCH_MODE = "switch_mode";
  public static final String OTHER = "other";

  private ToolKind() {}
}
