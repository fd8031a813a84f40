// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An invitation with its token, which the gateway does not store and returns only this once.
 * @param id ID of an invitation, assigned by the gateway.
 * @param email Address that the invitation is for. Absent if everybody with the token can accept it. Optional.
 * @param role Role of the new member.
 * @param createdBy User who invited.
 * @param createdAt Creation time.
 * @param expiresAt Time at which the invitation expires.
 * @param token Token that accepts the invitation.
 * @param link Address of the page that accepts the invitation.
 * @param mailed Whether the gateway's SMTP server has accepted an email with the link to {@code email}. If not, pass the link on to the invited person.
 */
public record InvitationWithToken(
    String id,
    String email,
    String role,
    String createdBy,
    Instant createdAt,
    Instant expiresAt,
    String token,
    String link,
    boolean mailed) {}
