// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Audience of a session. */
public final class SessionVisibility {
  public static final String TENANT = "tenant";
  public static final String PRIVATE = "private";

  private SessionVisibility() {}
}
