// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reservation for one attempt.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param name Display name of the attempt, if the request has one. Optional.
 * @param reservedCredits Credits that its turn reserves. Absent if it reserves none. Optional.
 */
public record AttemptEstimate(
    String agentType,
    String name,
    String reservedCredits) {}
