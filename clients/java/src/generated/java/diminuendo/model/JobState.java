// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** State of a job. */
public final class JobState {
  public static final String QUEUED = "queued";
  public static final String RUNNING = "running";
  public static final String DONE = "done";
  public static final String FAILED = "failed";
  public static final String DEAD = "dead";
  public static final String CANCELLED = "cancelled";

  private JobState() {}
}
