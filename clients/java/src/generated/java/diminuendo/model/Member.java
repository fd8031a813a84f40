// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A member of a tenant.
 * <p>An address is confirmed by the link in the email at sign-up, by a password reset by email, by an invitation for this address, by an
 * operator's link for an owner, by the company's directory, or by an identity provider that does not report it as unverified. A member who
 * accepts an invitation keeps their role. Commits and exports omit an unconfirmed address.
 * <p>A password reset by email gives the owner of an address the account that has claimed it. Unless that account has two-factor
 * authentication, the reset therefore deletes its passkeys. It also deletes the API keys, devices, preferences and notifications that the
 * account has in tenants where the address is unconfirmed.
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
    Instant updatedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;
    private String email;
    private Boolean emailUnverified;
    private String role;
    private String customRole;
    private Instant createdAt;
    private Instant updatedAt;

    private Builder() {}

    /** User ID: the claim {@code sub} of the access token. A REST request that names a member can have their email address in its place. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Email address. Absent if unknown. Optional. */
    public Builder email(String value) { this.email = value; return this; }
    /** True if nobody has confirmed {@code email}, which may belong to somebody else. It then names no member and gets no notifications. Absent otherwise. Optional. */
    public Builder emailUnverified(boolean value) { this.emailUnverified = value; return this; }
    /** Predefined role. See {@link Role}. */
    public Builder role(String value) { this.role = value; return this; }
    /**
     * Custom role, which decides the permissions. {@code role} is then the most privileged predefined role that grants nothing beyond
     * it, or {@code viewer}. Absent for a predefined role. Optional.
     */
    public Builder customRole(String value) { this.customRole = value; return this; }
    /** Time at which the user became a member. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time of the last change of the role or email address. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Member build() { return new Member(userId, email, emailUnverified, role, customRole, createdAt, updatedAt); }
  }
}
