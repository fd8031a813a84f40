// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Status of a step.
 * <ul>
 * <li>{@code pending}: it waits for earlier steps.
 * <li>{@code running}: the agent works.
 * <li>{@code waiting}: it waits for the decision of a person.
 * <li>{@code succeeded}: the agent has ended its turn, or somebody has approved the step.
 * <li>{@code failed}: {@code error} has the reason.
 * <li>{@code rejected}: somebody has rejected the step, or nobody has decided in time.
 * <li>{@code skipped}: an earlier step has not succeeded.
 * <li>{@code cancelled}: the run was cancelled or has failed before the step had ended.
 * </ul>
 */
public final class StepStatus {
  public static final String PENDING = "pending";
  public static final String RUNNING = "running";
  public static final String WAITING = "waiting";
  public static final String SUCCEEDED = "succeeded";
  public static final String FAILED = "failed";
  public static final String REJECTED = "rejected";
  public static final String SKIPPED = "skipped";
  public static final String CANCELLED = "cancelled";

  private StepStatus() {}
}
