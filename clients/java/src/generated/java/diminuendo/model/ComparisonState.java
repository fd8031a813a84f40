// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * State of a comparison.
 * <ul>
 * <li>{@code running}: at least one attempt has not ended.
 * <li>{@code testing}: all attempts have ended, and test runs remain.
 * <li>{@code ready}: the results are complete.
 * <li>{@code stopped}: a user has stopped it.
 * <li>{@code kept}: a user has kept one attempt.
 * </ul>
 */
public final class ComparisonState {
  public static final String RUNNING = "running";
  public static final String TESTING = "testing";
  public static final String READY = "ready";
  public static final String STOPPED = "stopped";
  public static final String KEPT = "kept";

  private ComparisonState() {}
}
