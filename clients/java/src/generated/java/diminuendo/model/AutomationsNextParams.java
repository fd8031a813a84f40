// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/automations/{automationId}/next</code>.
 * @param count Number of times. Default: {@code 10}. Optional.
 */
public record AutomationsNextParams(
    Long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long count;

    private Builder() {}

    /** Number of times. Default: {@code 10}. Optional. */
    public Builder count(long value) { this.count = value; return this; }

    public AutomationsNextParams build() { return new AutomationsNextParams(count); }
  }
}
