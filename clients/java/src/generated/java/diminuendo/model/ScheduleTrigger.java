// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;

/**
 * Starts runs by the clock of a time zone. When the clock goes forward, times that do not exist run when the gap ends. When it goes back, times
 * that occur twice run once. Patterns for every hour, or every second hour and so on, follow real time instead.
 * @param cron Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, {@code 0 9 * * MON-FRI} is 9:00 on
 * weekdays.
 * @param timeZone Time zone of the pattern.
 */
public record ScheduleTrigger(
    String cron,
    String timeZone) implements AutomationTrigger {
  /** Always {@code schedule}. */
  @JsonProperty("type") public String type() { return "schedule"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String cron;
    private String timeZone;

    private Builder() {}

    /**
     * Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, {@code 0 9 * * MON-FRI} is 9:00 on
     * weekdays.
     */
    public Builder cron(String value) { this.cron = value; return this; }
    /** Time zone of the pattern. */
    public Builder timeZone(String value) { this.timeZone = value; return this; }

    public ScheduleTrigger build() { return new ScheduleTrigger(Objects.requireNonNull(cron, "cron is required"), Objects.requireNonNull(timeZone, "timeZone is required")); }
  }
}
