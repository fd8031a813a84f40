// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Kinds of events that people are notified of. New versions of the gateway add kinds. */
public final class NotificationKind {
  public static final String REQUEST = "request";
  public static final String TURN_ENDED = "turnEnded";
  public static final String TURN_FAILED = "turnFailed";
  public static final String FILES_LOST = "filesLost";
  public static final String JOB_DEAD = "jobDead";
  public static final String WEBHOOK_DISABLED = "webhookDisabled";
  public static final String AUTOMATION_FAILED = "automationFailed";
  public static final String BUDGET_EXCEEDED = "budgetExceeded";
  public static final String APPROVAL = "approval";
  public static final String LANDING_HELD = "landingHeld";
  public static final String REPORT = "report";
  public static final String DISK_LOW = "diskLow";
  public static final String TEST = "test";

  private NotificationKind() {}
}
