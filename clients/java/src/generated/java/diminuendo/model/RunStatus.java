// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Status of a run.
 * <ul>
 * <li>{@code queued}: it waits for its start, for example until an earlier run has ended.
 * <li>{@code running}: the agent works.
 * <li>{@code waiting}: a step of the workflow waits for the decision of a person.
 * <li>{@code succeeded}: the agent has finished its work.
 * <li>{@code failed}: {@code error} has the reason.
 * <li>{@code cancelled}: a user has cancelled the run, stopped its turn, or rejected a step.
 * <li>{@code skipped}: an earlier run had not ended.
 * <li>{@code missed}: the gateway was not running at the planned time.
 * </ul>
 */
public final class RunStatus {
  public static final String QUEUED = "queued";
  public static final String RUNNING = "running";
  public static final String WAITING = "waiting";
  public static final String SUCCEEDED = "succeeded";
  public static final String FAILED = "failed";
  public static final String CANCELLED = "cancelled";
  public static final String SKIPPED = "skipped";
  public static final String MISSED = "missed";

  private RunStatus() {}
}
