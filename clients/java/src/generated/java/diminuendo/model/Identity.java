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
    List<String> permissions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;
    private String email;
    private String tenantId;
    private String role;
    private String customRole;
    private List<String> permissions;

    private Builder() {}

    /** User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Email address; empty if unknown. */
    public Builder email(String value) { this.email = value; return this; }
    /**
     * Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
     * characters fails with {@code AUTH_FAILED}.
     */
    public Builder tenantId(String value) { this.tenantId = value; return this; }
    /** Predefined role. See {@link Role}. */
    public Builder role(String value) { this.role = value; return this; }
    /** Custom role, as in {@code Member}. Optional. */
    public Builder customRole(String value) { this.customRole = value; return this; }
    /** Permissions that the role grants. For an API key, those that the key was given, too. */
    public Builder permissions(List<String> value) { this.permissions = value; return this; }

    public Identity build() { return new Identity(userId, email, tenantId, role, customRole, permissions); }
  }
}
