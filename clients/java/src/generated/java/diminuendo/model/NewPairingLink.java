// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for pairing a device.
 * @param url HTTPS address of the user's own tunnel, without a path. By default, the gateway sets up {@code tailscale serve}. Optional.
 */
public record NewPairingLink(
    String url) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String url;

    private Builder() {}

    /** HTTPS address of the user's own tunnel, without a path. By default, the gateway sets up {@code tailscale serve}. Optional. */
    public Builder url(String value) { this.url = value; return this; }

    public NewPairingLink build() { return new NewPairingLink(url); }
  }
}
