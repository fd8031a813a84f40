// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
 * unless there is nothing to report. For the last one, the gateway asks the agent to answer {@code NOTHING_TO_REPORT} if there is nothing that
 * somebody has to know.
 */
public final class AutomationReport {
  public static final String NEVER = "never";
  public static final String ALWAYS = "always";
  public static final String FINDINGS = "findings";

  private AutomationReport() {}
}
