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
}
