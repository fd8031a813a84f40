// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Use of one limit of a subscription.
 * @param name Name of a limit of a subscription, as its agent reports it.
 * @param usedPercent Absent if the agent does not report it. Optional.
 * @param resetsAt Absent if the agent does not report it. Optional.
 */
public record UsageLimit(
    String name,
    Long usedPercent,
    Instant resetsAt) {}
