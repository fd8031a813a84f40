// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Hours in which emails, push messages and webhooks wait. The inbox is always up to date.
 * @param from Start time, in the time zone of the settings.
 * @param to End. If it is not after {@code from}, it is on the next day.
 * @param exceptRequests Whether requests of agents and approvals are sent nevertheless. Default: {@code false}. Optional.
 */
public record QuietHours(
    String from,
    String to,
    Boolean exceptRequests) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private Boolean exceptRequests;

    private Builder() {}

    /** Start time, in the time zone of the settings. */
    public Builder from(String value) { this.from = value; return this; }
    /** End. If it is not after {@code from}, it is on the next day. */
    public Builder to(String value) { this.to = value; return this; }
    /** Whether requests of agents and approvals are sent nevertheless. Default: {@code false}. Optional. */
    public Builder exceptRequests(boolean value) { this.exceptRequests = value; return this; }

    public QuietHours build() { return new QuietHours(Objects.requireNonNull(from, "from is required"), Objects.requireNonNull(to, "to is required"), exceptRequests); }
  }
}
