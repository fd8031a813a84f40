// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for creating a tenant.
 * @param id Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with {@code AUTH_FAILED}.
 * @param name Display name. The ID by default. Optional.
 * @param note Empty by default. Optional.
 */
public record NewTenant(
    String id,
    String name,
    String note) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String note;

    private Builder() {}

    /**
     * Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
     * characters fails with {@code AUTH_FAILED}.
     */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name. The ID by default. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Empty by default. Optional. */
    public Builder note(String value) { this.note = value; return this; }

    public NewTenant build() { return new NewTenant(Objects.requireNonNull(id, "id is required"), name, note); }
  }
}
