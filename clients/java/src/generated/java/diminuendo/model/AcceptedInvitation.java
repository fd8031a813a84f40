// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Membership by an invitation.
 * @param tenantId Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with {@code AUTH_FAILED}.
 * @param role Role of the member.
 */
public record AcceptedInvitation(
    String tenantId,
    String role) {}
