// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. */
public final class AutomationSession {
  public static final String OWN = "own";
  public static final String NEW = "new";

  private AutomationSession() {}
}
