// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A member was added or removed, or has a new role. If the permissions of a role change, its members receive this about themselves.
 * @param userId The member.
 * @param role The new role; null if the member was removed. See {@link Role}.
 * @param customRole The new role if it is a custom role, as in {@code Member}. Optional.
 */
public record MemberUpdated(
    String userId,
    @JsonInclude String role,
    String customRole) implements ActivityStreamEvent {
  /** Always {@code member_updated}. */
  @JsonProperty("type") public String type() { return "member_updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String userId;
    private String role;
    private String customRole;

    private Builder() {}

    /** The member. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** The new role; null if the member was removed. See {@link Role}. */
    public Builder role(String value) { this.role = value; return this; }
    /** The new role if it is a custom role, as in {@code Member}. Optional. */
    public Builder customRole(String value) { this.customRole = value; return this; }

    public MemberUpdated build() { return new MemberUpdated(userId, role, customRole); }
  }
}
