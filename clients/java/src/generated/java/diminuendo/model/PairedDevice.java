// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A browser that may use the gateway's port for tunnels, with the rights of the gateway's user.
 * <p>It cannot pair other devices, open previews, or use an agent that is open in a terminal. Neither can it create or change API keys, room
 * tokens, invitations, tenants, single sign-on, integrations or webhooks. No key or token replaces its cookie. The gateway stores only a
 * hash of that cookie, and backups omit it. Devices and the port stay the same after a restart.
 * @param id ID of a paired device.
 * @param name Browser and system, for example {@code Safari on iPhone}.
 * @param origin Origin of the tunnel through which it was paired.
 * @param createdAt Time of the pairing.
 */
public record PairedDevice(
    String id,
    String name,
    String origin,
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String origin;
    private Instant createdAt;

    private Builder() {}

    /** ID of a paired device. */
    public Builder id(String value) { this.id = value; return this; }
    /** Browser and system, for example {@code Safari on iPhone}. */
    public Builder name(String value) { this.name = value; return this; }
    /** Origin of the tunnel through which it was paired. */
    public Builder origin(String value) { this.origin = value; return this; }
    /** Time of the pairing. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public PairedDevice build() { return new PairedDevice(id, name, origin, createdAt); }
  }
}
