// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Map;

/**
 * A budget, with the agents that it does not cover.
 * <p>A price applies from the next turn that is accepted, and running agents are restarted after their turns. A price of 0 marks an agent as
 * free. A model has one price for each kind of token, so the gateway adds no surcharges for a tier, a region, a long context, audio, a
 * longer-lived cache or the provider's tools.
 * <p>A turn that an agent starts by itself counts for the member who sent the last
 * prompt. A soft limit notifies the owners, or the member whose limit it is, once in each period. A hard limit notifies the owners.
 * With {@code rejectUncovered}, tests of agents and the demonstrations still run. An automation's agent that has finished when its run exceeds
 * a cost limit keeps its result.
 * @param tenant Limits for the tenant as a whole. Optional.
 * @param eachMember Default limits of each member. Optional.
 * @param members Limits for certain members, by user ID. Each amount replaces only the same amount of {@code eachMember}. At most {@code memberLimits}. Optional.
 * @param prices Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
 * 9 digits before the point and 6 after it. A request without this field keeps the stored prices; <code>{}</code> removes them. Optional.
 * @param rejectUncovered Whether the turns of uncovered agents fail with {@code BUDGET_EXCEEDED} for members to whom any limit applies. False if it is absent, also in
 * a request. Optional.
 * @param uncoveredAgents Agents whose turns count against no limit, because they have no price. Demonstrations are not listed. Absent if there are none. Optional.
 */
public record TenantBudget(
    SpendingLimits tenant,
    SpendingLimits eachMember,
    Map<String, SpendingLimits> members,
    Map<String, AgentPricing> prices,
    Boolean rejectUncovered,
    List<String> uncoveredAgents) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private SpendingLimits tenant;
    private SpendingLimits eachMember;
    private Map<String, SpendingLimits> members;
    private Map<String, AgentPricing> prices;
    private Boolean rejectUncovered;
    private List<String> uncoveredAgents;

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
    /** Agents whose turns count against no limit, because they have no price. Demonstrations are not listed. Absent if there are none. Optional. */
    public Builder uncoveredAgents(List<String> value) { this.uncoveredAgents = value; return this; }

    public TenantBudget build() { return new TenantBudget(tenant, eachMember, members, prices, rejectUncovered, uncoveredAgents); }
  }
}
