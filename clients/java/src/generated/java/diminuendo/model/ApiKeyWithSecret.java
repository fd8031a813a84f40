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
    String key) {}
