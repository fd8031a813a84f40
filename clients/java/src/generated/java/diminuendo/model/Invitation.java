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
    Instant expiresAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String email;
    private String role;
    private String createdBy;
    private Instant createdAt;
    private Instant expiresAt;

    private Builder() {}

    /** ID of an invitation, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Address that the invitation is for. Absent if everybody with the token can accept it. Optional. */
    public Builder email(String value) { this.email = value; return this; }
    /** Role of the new member. */
    public Builder role(String value) { this.role = value; return this; }
    /** User who invited. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Creation time. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time at which the invitation expires. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public Invitation build() { return new Invitation(id, email, role, createdBy, createdAt, expiresAt); }
  }
}
