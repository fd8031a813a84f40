// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why a queued run does not start.
 * <ul>
 * <li>{@code pause}: the automation is paused. The run starts when it is resumed.
 * <li>{@code dailyLimit}: {@code maxRunsPerDay} or {@code maxCostPerDay} is reached.
 * <li>{@code overload}: the run repeats one whose provider was overloaded, after a delay.
 * </ul>
 */
public final class RunHold {
  public static final String PAUSE = "pause";
  public static final String DAILY_LIMIT = "dailyLimit";
  public static final String OVERLOAD = "overload";

  private RunHold() {}
}
