// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Dimension by which usage is summed up. */
public final class UsageGroup {
  public static final String DAY = "day";
  public static final String SESSION = "session";
  public static final String USER = "user";
  public static final String PROJECT = "project";
  public static final String AGENT = "agent";
  public static final String MODEL = "model";

  private UsageGroup() {}
}
