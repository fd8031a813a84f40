// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Status of a test run.
 * <ul>
 * <li>{@code pending}, {@code running}: it has not ended.
 * <li>{@code passed}, {@code failed}: the result of the test command.
 * <li>{@code incompatible}: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
 * <li>{@code timed_out}: the command exceeded the repository's {@code testTimeLimitMs}.
 * <li>{@code error}: the command could not run, for example because the set-up failed, or its failure did not repeat.
 * <li>{@code cancelled}: it was stopped, or one of its attempts did not complete.
 * </ul>
 */
public final class TestRunStatus {
  public static final String PENDING = "pending";
  public static final String RUNNING = "running";
  public static final String PASSED = "passed";
  public static final String FAILED = "failed";
  public static final String INCOMPATIBLE = "incompatible";
  public static final String TIMED_OUT = "timed_out";
  public static final String ERROR = "error";
  public static final String CANCELLED = "cancelled";

  private TestRunStatus() {}
}
