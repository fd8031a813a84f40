// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Whether an automation reacts to its triggers. */
public final class AutomationState {
  public static final String ACTIVE = "active";
  public static final String PAUSED = "paused";

  private AutomationState() {}
}
