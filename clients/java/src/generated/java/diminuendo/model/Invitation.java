// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An invitation to become a member of the tenant.
 * @param id ID of an invitation, assigned by the gateway.
 * @param email Address that the invitation is for. Absent if everybody with the token can accept it. Optional.
 * @param role Role of the new member.
 * @param createdBy User who invited.
 * @param createdAt Creation time.
 * @param expiresAt Time at which the invitation expires.
 */
public record Invitation(
    String id,
    String email,
    String role,
    String createdBy,
    Instant createdAt,
    Instant expiresAt) {}
