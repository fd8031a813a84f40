// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Urgency of a job. Of the jobs that are due, the more urgent ones run first. */
public final class JobPriority {
  public static final String HIGH = "high";
  public static final String NORMAL = "normal";
  public static final String LOW = "low";

  private JobPriority() {}
}
