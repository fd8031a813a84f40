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
    String role) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tenantId;
    private String role;

    private Builder() {}

    /**
     * Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
     * characters fails with {@code AUTH_FAILED}.
     */
    public Builder tenantId(String value) { this.tenantId = value; return this; }
    /** Role of the member. */
    public Builder role(String value) { this.role = value; return this; }

    public AcceptedInvitation build() { return new AcceptedInvitation(tenantId, role); }
  }
}
