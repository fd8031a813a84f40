// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for inviting somebody.
 * <p>With an external identity provider, the person's token has to confirm the invited address.
 * @param email Address of the invited person. The invitation confirms it. By default, everybody with the token can accept the invitation. Optional.
 * @param role Role of the new member. The caller must have all of its permissions, also when the invitation is accepted. Only owners invite owners.
 * @param expiresInHours Time until the invitation expires, in hours. Default: {@code 168}. Optional.
 */
public record NewInvitation(
    String email,
    String role,
    Long expiresInHours) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String email;
    private String role;
    private Long expiresInHours;

    private Builder() {}

    /** Address of the invited person. The invitation confirms it. By default, everybody with the token can accept the invitation. Optional. */
    public Builder email(String value) { this.email = value; return this; }
    /** Role of the new member. The caller must have all of its permissions, also when the invitation is accepted. Only owners invite owners. */
    public Builder role(String value) { this.role = value; return this; }
    /** Time until the invitation expires, in hours. Default: {@code 168}. Optional. */
    public Builder expiresInHours(long value) { this.expiresInHours = value; return this; }

    public NewInvitation build() { return new NewInvitation(email, Objects.requireNonNull(role, "role is required"), expiresInHours); }
  }
}
