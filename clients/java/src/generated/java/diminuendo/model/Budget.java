// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Budget of a tenant. It applies to the turns of agents that have a price, whether or not they are charged.
 * @param tenant Limits for the tenant as a whole. Optional.
 * @param eachMember Default limits of each member. Optional.
 * @param members Limits for certain members, by user ID. Each amount replaces only the same amount of {@code eachMember}. At most {@code memberLimits}. Optional.
 * @param prices Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
 * 9 digits before the point and 6 after it. A request without this field keeps the stored prices; <code>{}</code> removes them. Optional.
 * @param rejectUncovered Whether the turns of uncovered agents fail with {@code BUDGET_EXCEEDED} for members to whom any limit applies. False if it is absent, also in
 * a request. Optional.
 */
public record Budget(
    SpendingLimits tenant,
    SpendingLimits eachMember,
    Map<String, SpendingLimits> members,
    Map<String, AgentPricing> prices,
    Boolean rejectUncovered) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private SpendingLimits tenant;
    private SpendingLimits eachMember;
    private Map<String, SpendingLimits> members;
    private Map<String, AgentPricing> prices;
    private Boolean rejectUncovered;

    private Builder() {}

    /** Limits for the tenant as a whole. Optional. */
    public Builder tenant(SpendingLimits value) { this.tenant = value; return this; }
    /** Default limits of each member. Optional. */
    public Builder eachMember(SpendingLimits value) { this.eachMember = value; return this; }
    /** Limits for certain members, by user ID. Each amount replaces only the same amount of {@code eachMember}. At most {@code memberLimits}. Optional. */
    public Builder members(Map<String, SpendingLimits> value) { this.members = value; return this; }
    /**
     * Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
     * 9 digits before the point and 6 after it. A request without this field keeps the stored prices; <code>{}</code> removes them. Optional.
     */
    public Builder prices(Map<String, AgentPricing> value) { this.prices = value; return this; }
    /**
     * Whether the turns of uncovered agents fail with {@code BUDGET_EXCEEDED} for members to whom any limit applies. False if it is absent, also in
     * a request. Optional.
     */
    public Builder rejectUncovered(boolean value) { this.rejectUncovered = value; return this; }

    public Budget build() { return new Budget(tenant, eachMember, members, prices, rejectUncovered); }
  }
}
