// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Status of a session. Each change is reported by one {@code session_state} event. */
public final class SessionStatus {
  public static final String INACTIVE = "inactive";
  public static final String ACTIVATING = "activating";
  public static final String READY = "ready";
  public static final String RUNNING = "running";
  public static final String WAITING = "waiting";
  public static final String DEACTIVATING = "deactivating";
  public static final String ERROR = "error";

  private SessionStatus() {}
}
