// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of a test.
 * @param recipients Number of recipients that have accepted the notification: of devices for {@code push}, otherwise 1.
 */
public record NotificationTestResult(
    long recipients) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long recipients;

    private Builder() {}

    /** Number of recipients that have accepted the notification: of devices for {@code push}, otherwise 1. */
    public Builder recipients(long value) { this.recipients = value; return this; }

    public NotificationTestResult build() { return new NotificationTestResult(recipients); }
  }
}
