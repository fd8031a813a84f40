// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for purging a tenant.
 * @param name The current name of the tenant, as a confirmation.
 */
public record TenantPurge(
    String name) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;

    private Builder() {}

    /** The current name of the tenant, as a confirmation. */
    public Builder name(String value) { this.name = value; return this; }

    public TenantPurge build() { return new TenantPurge(Objects.requireNonNull(name, "name is required")); }
  }
}
