// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A browser that may use the gateway's port for tunnels, with the rights of the gateway's user.
 * @param id ID of a paired device.
 * @param name Browser and system, for example {@code Safari on iPhone}.
 * @param origin Origin of the tunnel through which it was paired.
 * @param createdAt Time of the pairing.
 */
public record PairedDevice(
    String id,
    String name,
    String origin,
    Instant createdAt) {}
