// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * The reason why a session holds its queue.
 * @param reason {@code usageLimit}: a subscription's limit is reached. {@code signIn}: the agent's sign-in has failed. {@code credits}: the provider's credits are used up.
 * @param resumesAt Time at which the session continues by itself. Absent if it waits for a person. Optional.
 */
public record SessionPause(
    String reason,
    Instant resumesAt) {}
