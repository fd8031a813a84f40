// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A rule that gives the people in a group of the company a role.
 * @param group The group as the provider's claim names it, or its {@code displayName} or {@code externalId} in SCIM. Case does not matter.
 * @param role Name of a role: a predefined one, such as {@code member}, or a custom one.
 */
public record GroupRole(
    String group,
    String role) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String group;
    private String role;

    private Builder() {}

    /** The group as the provider's claim names it, or its {@code displayName} or {@code externalId} in SCIM. Case does not matter. */
    public Builder group(String value) { this.group = value; return this; }
    /** Name of a role: a predefined one, such as {@code member}, or a custom one. */
    public Builder role(String value) { this.role = value; return this; }

    public GroupRole build() { return new GroupRole(Objects.requireNonNull(group, "group is required"), Objects.requireNonNull(role, "role is required")); }
  }
}
