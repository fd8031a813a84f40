// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for accepting an invitation.
 * @param token The invitation's token.
 */
public record InvitationToken(
    String token) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "InvitationToken[token=" + "***" + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String token;

    private Builder() {}

    /** The invitation's token. */
    public Builder token(String value) { this.token = value; return this; }

    public InvitationToken build() { return new InvitationToken(Objects.requireNonNull(token, "token is required")); }
  }
}
