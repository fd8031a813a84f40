// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.time.Instant;
import java.util.List;

/**
 * Request body for changing an API key. Omitted fields stay unchanged.
 * @param name Name of an API key, which describes its purpose. Optional.
 * @param permissions Permissions of the key, as for a new key. Optional.
 * @param allowedAddresses Addresses from which the key can be used. An empty list allows all. Optional.
 * @param expiresAt Time at which the key expires; null if it does not expire. Optional.
 */
public record ApiKeyPatch(
    String name,
    List<String> permissions,
    List<String> allowedAddresses,
    OrNull<Instant> expiresAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private List<String> permissions;
    private List<String> allowedAddresses;
    private OrNull<Instant> expiresAt;

    private Builder() {}

    /** Name of an API key, which describes its purpose. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Permissions of the key, as for a new key. Optional. */
    public Builder permissions(List<String> value) { this.permissions = value; return this; }
    /** Addresses from which the key can be used. An empty list allows all. Optional. */
    public Builder allowedAddresses(List<String> value) { this.allowedAddresses = value; return this; }
    /** Time at which the key expires; null if it does not expire. Optional. */
    public Builder expiresAt(Instant value) { this.expiresAt = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code expiresAt}. */
    public Builder expiresAtAsNull() { this.expiresAt = new OrNull<>(null); return this; }

    public ApiKeyPatch build() { return new ApiKeyPatch(name, permissions, allowedAddresses, expiresAt); }
  }
}
