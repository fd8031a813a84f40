// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.Map;

/**
 * A device of the caller. Stored as the entry {@code device} in the device's configuration scope.
 * @param id Device ID, chosen by the client.
 * @param name Display name.
 * @param platform Platform of the device, for example {@code ios} or {@code web}. Optional.
 * @param pushToken Push notification token. Optional.
 * @param capabilities Capabilities of the device, defined by the client. Optional.
 * @param pairedDeviceId The paired device that has written this entry. Push messages end when it is revoked. Optional.
 * @param updatedAt Time of the last change.
 */
public record Device(
    String id,
    String name,
    String platform,
    String pushToken,
    Map<String, Object> capabilities,
    String pairedDeviceId,
    Instant updatedAt) {}
