// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Link by which the first member joins a tenant as its owner.
 * @param link URL to pass on. It works once.
 * @param expiresAt Time at which the link stops working.
 */
public record OwnerInvitation(
    String link,
    Instant expiresAt) {}
