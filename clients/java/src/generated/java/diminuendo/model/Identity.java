// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Authenticated identity of a connection.
 * @param userId User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place.
 * @param email Email address; empty if unknown.
 * @param tenantId Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with {@code AUTH_FAILED}.
 * @param role Predefined role. See {@link Role}.
 * @param customRole Custom role, as in {@code Member}. Optional.
 * @param permissions Permissions that the role grants. For an API key, those that the key was given, too.
 */
public record Identity(
    String userId,
    String email,
    String tenantId,
    String role,
    String customRole,
    List<String> permissions) {}
