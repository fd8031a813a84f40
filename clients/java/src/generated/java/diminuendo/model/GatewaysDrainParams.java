// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>POST /api/v1/gateways/{gatewayId}/drain</code>.
 * @param acceptLoss Lets the gateway exit although it has {@code unstoredSessions}. Also applies to a drain that has begun. Optional.
 */
public record GatewaysDrainParams(
    Boolean acceptLoss) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean acceptLoss;

    private Builder() {}

    /** Lets the gateway exit although it has {@code unstoredSessions}. Also applies to a drain that has begun. Optional. */
    public Builder acceptLoss(boolean value) { this.acceptLoss = value; return this; }

    public GatewaysDrainParams build() { return new GatewaysDrainParams(acceptLoss); }
  }
}
