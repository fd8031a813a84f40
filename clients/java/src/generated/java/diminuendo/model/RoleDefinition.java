// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A role that members of the tenant can have.
 * @param name Name of a role: a predefined one, such as {@code member}, or a custom one.
 * @param description Purpose of the role. Empty if none was given.
 * @param permissions Permissions that the role grants.
 * @param predefined Whether the role is predefined. Predefined roles cannot be changed.
 */
public record RoleDefinition(
    String name,
    String description,
    List<String> permissions,
    boolean predefined) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String description;
    private List<String> permissions;
    private boolean predefined;

    private Builder() {}

    /** Name of a role: a predefined one, such as {@code member}, or a custom one. */
    public Builder name(String value) { this.name = value; return this; }
    /** Purpose of the role. Empty if none was given. */
    public Builder description(String value) { this.description = value; return this; }
    /** Permissions that the role grants. */
    public Builder permissions(List<String> value) { this.permissions = value; return this; }
    /** Whether the role is predefined. Predefined roles cannot be changed. */
    public Builder predefined(boolean value) { this.predefined = value; return this; }

    public RoleDefinition build() { return new RoleDefinition(name, description, permissions, predefined); }
  }
}
