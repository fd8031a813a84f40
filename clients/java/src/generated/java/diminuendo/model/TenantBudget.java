// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Map;

/**
 * A budget, with the agents that it does not cover.
 * @param tenant Limits for the tenant as a whole. Optional.
 * @param eachMember Default limits for members without individual ones. Optional.
 * @param members Limits for certain members, by user ID. At most {@code memberLimits}. Optional.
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
    List<String> uncoveredAgents) {}
