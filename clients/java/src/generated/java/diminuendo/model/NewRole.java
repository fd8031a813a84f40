// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for creating or replacing a role.
 * @param description Purpose of the role. Default: {@code ""}. Optional.
 * @param permissions Permissions that the role grants. The caller must have all of them.
 */
public record NewRole(
    String description,
    List<String> permissions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String description;
    private List<String> permissions;

    private Builder() {}

    /** Purpose of the role. Default: {@code ""}. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Permissions that the role grants. The caller must have all of them. */
    public Builder permissions(List<String> value) { this.permissions = value; return this; }

    public NewRole build() { return new NewRole(description, Objects.requireNonNull(permissions, "permissions is required")); }
  }
}
