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
    Instant updatedAt) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "Device[id=" + id + ", name=" + name + ", platform=" + platform + ", pushToken=" + (pushToken == null ? null : "***") + ", capabilities=" + capabilities + ", pairedDeviceId=" + pairedDeviceId + ", updatedAt=" + updatedAt + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String platform;
    private String pushToken;
    private Map<String, Object> capabilities;
    private String pairedDeviceId;
    private Instant updatedAt;

    private Builder() {}

    /** Device ID, chosen by the client. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name. */
    public Builder name(String value) { this.name = value; return this; }
    /** Platform of the device, for example {@code ios} or {@code web}. Optional. */
    public Builder platform(String value) { this.platform = value; return this; }
    /** Push notification token. Optional. */
    public Builder pushToken(String value) { this.pushToken = value; return this; }
    /** Capabilities of the device, defined by the client. Optional. */
    public Builder capabilities(Map<String, Object> value) { this.capabilities = value; return this; }
    /** The paired device that has written this entry. Push messages end when it is revoked. Optional. */
    public Builder pairedDeviceId(String value) { this.pairedDeviceId = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Device build() { return new Device(id, name, platform, pushToken, capabilities, pairedDeviceId, updatedAt); }
  }
}
