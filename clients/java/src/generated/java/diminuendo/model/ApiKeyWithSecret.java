// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * An API key with its secret, which the gateway does not store and returns only this once.
 * @param id ID of an API key, assigned by the gateway. It is also the part of the key after {@code dim_}, by which people recognize it.
 * @param name Name of an API key, which describes its purpose.
 * @param permissions Permissions that the key was given. It lacks those that its owner has lost since.
 * @param allowedAddresses Addresses from which the key can be used. Absent if it can be used from everywhere. Optional.
 * @param expiresAt Time at which the key expires. Absent if it does not expire. Optional.
 * @param previousExpiresAt Time until which the secret before the last rotation is valid. Absent if there is none. Optional.
 * @param lastUsedAt Time of the last use, accurate to 5 minutes. Absent if the key was not used yet. Optional.
 * @param createdBy User who created the key, and for whom it acts.
 * @param createdAt Creation time.
 * @param key The key. Send it as a token: {@code Authorization: Bearer dim_…}.
 */
public record ApiKeyWithSecret(
    String id,
    String name,
    List<String> permissions,
    List<String> allowedAddresses,
    Instant expiresAt,
    Instant previousExpiresAt,
    Instant lastUsedAt,
    String createdBy,
    Instant createdAt,
    String key) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "ApiKeyWithSecret[id=" + id + ", name=" + name + ", permissions=" + permissions + ", allowedAddresses=" + allowedAddresses + ", expiresAt=" + expiresAt + ", previousExpiresAt=" + previousExpiresAt + ", lastUsedAt=" + lastUsedAt + ", createdBy=" + createdBy + ", createdAt=" + createdAt + ", key=" + "***" + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private List<String> permissions;
    private List<String> allowedAddresses;
    private Instant expiresAt;
    private Instant previousExpiresAt;
    private Instant lastUsedAt;
    private String createdBy;
    private Instant createdAt;
    private String key;

    private Builder() {}

    /** ID of an API key, assigned by the gateway. It is also the part of the key after {@code dim_}, by which people recognize it. */
    public Builder id(String value) { this.id = value; return this; }
    /** Name of an API key, which describes its purpose. */
    public Builder name(String value) { this.name = value; return this; }
    /** Permissions that the key was given. It lacks those that its owner has lost since. */
    public Builder permissions(List<String> value) { this.permissions = value; return this; }
    /** Addresses from which the key can be used. Absent if it can be used from everywhere. Optional. */
    public Builder allowedAddresses(List<String> value) { this.allowedAddresses = value; return this; }
    /** Time at which the key expires. Absent if it does not expire. Optional. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }
    /** Time until which the secret before the last rotation is valid. Absent if there is none. Optional. */
    public Builder previousExpiresAt(Instant value) { this.previousExpiresAt = value; return this; }
    /** Time of the last use, accurate to 5 minutes. Absent if the key was not used yet. Optional. */
    public Builder lastUsedAt(Instant value) { this.lastUsedAt = value; return this; }
    /** User who created the key, and for whom it acts. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Creation time. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** The key. Send it as a token: {@code Authorization: Bearer dim_…}. */
    public Builder key(String value) { this.key = value; return this; }

    public ApiKeyWithSecret build() { return new ApiKeyWithSecret(id, name, permissions, allowedAddresses, expiresAt, previousExpiresAt, lastUsedAt, createdBy, createdAt, key); }
  }
}
