// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Membership by an invitation.
 * @param tenantId Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with {@code AUTH_FAILED}.
 * @param role Role of the member.
 * @param invitedRole Role of the invitation. Present if the person was a member already, and keeps another role. Optional.
 */
public record AcceptedInvitation(
    String tenantId,
    String role,
    String invitedRole) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tenantId;
    private String role;
    private String invitedRole;

    private Builder() {}

    /**
     * Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
     * characters fails with {@code AUTH_FAILED}.
     */
    public Builder tenantId(String value) { this.tenantId = value; return this; }
    /** Role of the member. */
    public Builder role(String value) { this.role = value; return this; }
    /** Role of the invitation. Present if the person was a member already, and keeps another role. Optional. */
    public Builder invitedRole(String value) { this.invitedRole = value; return this; }

    public AcceptedInvitation build() { return new AcceptedInvitation(tenantId, role, invitedRole); }
  }
}
