// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A member of a tenant.
 * @param userId User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place.
 * @param email Email address. Absent if unknown. Optional.
 * @param emailUnverified True if nobody has confirmed {@code email}, which may belong to somebody else. It then names no member and gets no notifications. Absent otherwise. Optional.
 * @param role Predefined role. See {@link Role}.
 * @param customRole Custom role, which decides the permissions. {@code role} is then the most privileged predefined role that grants nothing beyond
 * it, or {@code viewer}. Absent for a predefined role. Optional.
 * @param createdAt Time at which the user became a member.
 * @param updatedAt Time of the last change of the role or email address.
 */
public record Member(
    String userId,
    String email,
    Boolean emailUnverified,
    String role,
    String customRole,
    Instant createdAt,
    Instant updatedAt) {}
