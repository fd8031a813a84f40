// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * Request body for creating or replacing a device.
 * @param name Display name.
 * @param platform Platform of the device, for example {@code ios} or {@code web}. Optional.
 * @param pushToken Push notification token. Optional.
 * @param capabilities Capabilities of the device, defined by the client. Optional.
 */
public record NewDevice(
    String name,
    String platform,
    String pushToken,
    Map<String, Object> capabilities) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "NewDevice[name=" + name + ", platform=" + platform + ", pushToken=" + (pushToken == null ? null : "***") + ", capabilities=" + capabilities + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String platform;
    private String pushToken;
    private Map<String, Object> capabilities;

    private Builder() {}

    /** Display name. */
    public Builder name(String value) { this.name = value; return this; }
    /** Platform of the device, for example {@code ios} or {@code web}. Optional. */
    public Builder platform(String value) { this.platform = value; return this; }
    /** Push notification token. Optional. */
    public Builder pushToken(String value) { this.pushToken = value; return this; }
    /** Capabilities of the device, defined by the client. Optional. */
    public Builder capabilities(Map<String, Object> value) { this.capabilities = value; return this; }

    public NewDevice build() { return new NewDevice(Objects.requireNonNull(name, "name is required"), platform, pushToken, capabilities); }
  }
}
