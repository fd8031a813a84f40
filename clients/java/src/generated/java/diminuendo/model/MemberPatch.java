// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for changing a member.
 * @param role Predefined or custom role.
 */
public record MemberPatch(
    String role) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String role;

    private Builder() {}

    /** Predefined or custom role. */
    public Builder role(String value) { this.role = value; return this; }

    public MemberPatch build() { return new MemberPatch(Objects.requireNonNull(role, "role is required")); }
  }
}
