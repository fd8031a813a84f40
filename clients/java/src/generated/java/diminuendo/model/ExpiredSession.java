// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A session that a retention policy would archive or delete.
 * @param id Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param name Display name of a session.
 * @param action Effect of the policy on the session. Values: {@code archive}, {@code delete}.
 * @param lastUsedAt Time from which its days are counted.
 */
public record ExpiredSession(
    String id,
    String name,
    String action,
    Instant lastUsedAt) {}
