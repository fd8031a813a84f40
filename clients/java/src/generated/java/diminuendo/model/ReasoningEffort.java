// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Amount of reasoning that a model does before it answers. */
public final class ReasoningEffort {
  public static final String NONE = "none";
  public static final String MINIMAL = "minimal";
  public static final String LOW = "low";
  public static final String MEDIUM = "medium";
  public static final String HIGH = "high";
  public static final String XHIGH = "xhigh";
  public static final String MAX = "max";

  private ReasoningEffort() {}
}
