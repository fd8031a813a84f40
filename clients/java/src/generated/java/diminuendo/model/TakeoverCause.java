// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Way in which a gateway ended. */
public final class TakeoverCause {
  public static final String LOST = "lost";
  public static final String LEFT = "left";

  private TakeoverCause() {}
}
