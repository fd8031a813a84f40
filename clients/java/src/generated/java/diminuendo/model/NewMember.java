// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for adding a member.
 * @param userId ID of the user, or the email address of a former member.
 * @param role Predefined or custom role.
 */
public record NewMember(
    String userId,
    String role) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;
    private String role;

    private Builder() {}

    /** ID of the user, or the email address of a former member. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Predefined or custom role. */
    public Builder role(String value) { this.role = value; return this; }

    public NewMember build() { return new NewMember(Objects.requireNonNull(userId, "userId is required"), Objects.requireNonNull(role, "role is required")); }
  }
}
