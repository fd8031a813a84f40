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
    boolean mailed) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "InvitationWithToken[id=" + id + ", email=" + email + ", role=" + role + ", createdBy=" + createdBy + ", createdAt=" + createdAt + ", expiresAt=" + expiresAt + ", token=" + "***" + ", link=" + "***" + ", mailed=" + mailed + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String email;
    private String role;
    private String createdBy;
    private Instant createdAt;
    private Instant expiresAt;
    private String token;
    private String link;
    private boolean mailed;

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
    /** Token that accepts the invitation. */
    public Builder token(String value) { this.token = value; return this; }
    /** Address of the page that accepts the invitation. */
    public Builder link(String value) { this.link = value; return this; }
    /** Whether the gateway's SMTP server has accepted an email with the link to {@code email}. If not, pass the link on to the invited person. */
    public Builder mailed(boolean value) { this.mailed = value; return this; }

    public InvitationWithToken build() { return new InvitationWithToken(id, email, role, createdBy, createdAt, expiresAt, token, link, mailed); }
  }
}
