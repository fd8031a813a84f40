// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Total usage of a session. Failed turns are not included; {@code GET /api/v1/billing/usage} includes them.
 * @param inputTokens Input tokens of all turns.
 * @param outputTokens Output tokens of all turns.
 * @param cost Cost of all turns in the currency of the first turn that reported a cost; costs in other currencies are not
 * included. Null until a turn reports a cost.
 */
public record SessionUsage(
    long inputTokens,
    long outputTokens,
    @JsonInclude Cost cost) {}
