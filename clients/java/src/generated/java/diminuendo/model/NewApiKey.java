// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Request body for creating an API key.
 * @param name Name of an API key, which describes its purpose.
 * @param permissions Permissions of the key. The caller must have all of them. Whatever its permissions are, a key cannot manage API keys and roles.
 * @param allowedAddresses Addresses from which the key can be used. Everywhere by default. Optional.
 * @param expiresAt Time at which the key expires. By default it does not expire. Optional.
 */
public record NewApiKey(
    String name,
    List<String> permissions,
    List<String> allowedAddresses,
    Instant expiresAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private List<String> permissions;
    private List<String> allowedAddresses;
    private Instant expiresAt;

    private Builder() {}

    /** Name of an API key, which describes its purpose. */
    public Builder name(String value) { this.name = value; return this; }
    /** Permissions of the key. The caller must have all of them. Whatever its permissions are, a key cannot manage API keys and roles. */
    public Builder permissions(List<String> value) { this.permissions = value; return this; }
    /** Addresses from which the key can be used. Everywhere by default. Optional. */
    public Builder allowedAddresses(List<String> value) { this.allowedAddresses = value; return this; }
    /** Time at which the key expires. By default it does not expire. Optional. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public NewApiKey build() { return new NewApiKey(Objects.requireNonNull(name, "name is required"), Objects.requireNonNull(permissions, "permissions is required"), allowedAddresses, expiresAt); }
  }
}
