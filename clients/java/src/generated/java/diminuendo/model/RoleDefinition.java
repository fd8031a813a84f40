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
    boolean predefined) {}
