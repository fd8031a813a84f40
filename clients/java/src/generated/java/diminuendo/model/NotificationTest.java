// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for a test.
 * @param channel Way to reach a person. See {@link NotificationChannel}.
 */
public record NotificationTest(
    String channel) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String channel;

    private Builder() {}

    /** Way to reach a person. See {@link NotificationChannel}. */
    public Builder channel(String value) { this.channel = value; return this; }

    public NotificationTest build() { return new NotificationTest(Objects.requireNonNull(channel, "channel is required")); }
  }
}
