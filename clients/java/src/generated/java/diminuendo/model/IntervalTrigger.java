// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;

/**
 * Starts a run at regular intervals, first one interval after the triggers were set. With {@code activeHours}, the first run is at their start
 * instead, on each day.
 * @param seconds Time from one run to the next, in seconds.
 * @param activeHours Hours of the day in which runs may start. By default always. Optional.
 */
public record IntervalTrigger(
    long seconds,
    ActiveHours activeHours) implements AutomationTrigger {
  /** Always {@code interval}. */
  @JsonProperty("type") public String type() { return "interval"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long seconds;
    private ActiveHours activeHours;

    private Builder() {}

    /** Time from one run to the next, in seconds. */
    public Builder seconds(long value) { this.seconds = value; return this; }
    /** Hours of the day in which runs may start. By default always. Optional. */
    public Builder activeHours(ActiveHours value) { this.activeHours = value; return this; }

    public IntervalTrigger build() { return new IntervalTrigger(Objects.requireNonNull(seconds, "seconds is required"), activeHours); }
  }
}
