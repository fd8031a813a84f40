// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Cause of a run: a trigger, or a user who has started it. */
public final class RunCause {
  public static final String SCHEDULE = "schedule";
  public static final String INTERVAL = "interval";
  public static final String EVENT = "event";
  public static final String WEBHOOK = "webhook";
  public static final String USER = "user";

  private RunCause() {}
}
