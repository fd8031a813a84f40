// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A host that a member has permitted in sandboxes. It outlasts the membership, and is neither forked nor exported.
 * @param id ID of the grant.
 * @param host One name or address with its port, such as {@code registry.example.com:443}.
 * @param scope Extent of a host grant: one session, or all sessions of a repository. See {@link HostGrantScope}.
 * @param repositoryName With the scope {@code repository}: its name when the host was permitted. Optional.
 * @param isActive False while the operator's settings, or the restrictions of the session, exclude the host.
 * @param createdBy The member who has permitted the host.
 * @param createdAt Time at which the host was permitted.
 */
public record HostGrant(
    String id,
    String host,
    String scope,
    String repositoryName,
    boolean isActive,
    String createdBy,
    Instant createdAt) {}
