// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for a rotation of the encryption key.
 * @param allTenants Whether to rotate the key for all tenants of the gateway. Only operators can do this. Default: {@code false}. Optional.
 */
public record NewKeyRotation(
    Boolean allTenants) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean allTenants;

    private Builder() {}

    /** Whether to rotate the key for all tenants of the gateway. Only operators can do this. Default: {@code false}. Optional. */
    public Builder allTenants(boolean value) { this.allTenants = value; return this; }

    public NewKeyRotation build() { return new NewKeyRotation(allTenants); }
  }
}
