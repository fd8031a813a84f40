// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#pairedDevices}. */
public final class PairedDevicesService {
  private final Caller caller;

  PairedDevicesService(Caller caller) { this.caller = caller; }

  /**
   * Creates a link that pairs a device. Opens a second loopback port, which rejects every request without the cookie of a paired device.
   * Fails with {@code INVALID_STATE} if the gateway runs without {@code OWNER_ONLY}, or if the tunnel does not lead to that port; the message then names
   * the port. A paired device cannot call it.
   * <p>{@code POST /api/v1/paired-devices/links}.
   */
  public PairingLink createLink(NewPairingLink body, CallOption... options) {
    return caller.fetch(PairingLink.class, new Call("POST", "/api/v1/paired-devices/links", Call.Mode.PLAIN, options, 200).json(body));
  }

  /**
   * Lists the paired devices, oldest first.
   * <p>{@code GET /api/v1/paired-devices}.
   */
  public PairedDevicePage list(PairedDevicesListParams params, CallOption... options) {
    return caller.fetch(PairedDevicePage.class, new Call("GET", "/api/v1/paired-devices", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the paired devices, oldest first.
   * <p>{@code GET /api/v1/paired-devices}.
   */
  public PairedDevicePage list(CallOption... options) {
    return caller.fetch(PairedDevicePage.class, new Call("GET", "/api/v1/paired-devices", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/paired-devices}, and loads the pages on demand. */
  public Items<PairedDevice> listAll(PairedDevicesListParams params, CallOption... options) {
    return new Items<>(caller, PairedDevice.class, () -> new Call("GET", "/api/v1/paired-devices", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/paired-devices}, and loads the pages on demand. */
  public Items<PairedDevice> listAll(CallOption... options) {
    return new Items<>(caller, PairedDevice.class, () -> new Call("GET", "/api/v1/paired-devices", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Revokes a paired device. Closes its connections, ends its push messages, and stops what it has started:
   * <ul>
   * <li>the turns that it has sent, steered or edited, also queued ones
   * <li>the terminals that it has opened or typed into
   * <li>its landings, reviews, comparisons, automatic merges and runs of automations, also runs whose step it has approved
   * </ul>
   * <p>The automations that it has created, changed or resumed are paused, and their runs are cancelled.
   * <p><code>DELETE /api/v1/paired-devices/{pairedDeviceId}</code>.
   */
  public void delete(String pairedDeviceId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/paired-devices/{pairedDeviceId}", Call.Mode.KEYED, options, 204).path("pairedDeviceId", pairedDeviceId));
  }
}
