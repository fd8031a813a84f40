// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Way to reach a person. */
public final class NotificationChannel {
  public static final String INBOX = "inbox";
  public static final String EMAIL = "email";
  public static final String PUSH = "push";
  public static final String WEBHOOK = "webhook";

  private NotificationChannel() {}
}
