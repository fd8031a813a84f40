// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Hours of the day in which runs may start.
 * @param from Start time.
 * @param to End. If it is not after {@code from}, it is on the next day.
 * @param days Days on which the hours begin. By default all. Optional.
 * @param timeZone Time zone of the hours.
 */
public record ActiveHours(
    String from,
    String to,
    List<String> days,
    String timeZone) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private List<String> days;
    private String timeZone;

    private Builder() {}

    /** Start time. */
    public Builder from(String value) { this.from = value; return this; }
    /** End. If it is not after {@code from}, it is on the next day. */
    public Builder to(String value) { this.to = value; return this; }
    /** Days on which the hours begin. By default all. Optional. */
    public Builder days(List<String> value) { this.days = value; return this; }
    /** Time zone of the hours. */
    public Builder timeZone(String value) { this.timeZone = value; return this; }

    public ActiveHours build() { return new ActiveHours(Objects.requireNonNull(from, "from is required"), Objects.requireNonNull(to, "to is required"), days, Objects.requireNonNull(timeZone, "timeZone is required")); }
  }
}
