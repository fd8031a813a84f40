// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#me}. */
public final class MeService {
  private final Caller caller;

  MeService(Caller caller) { this.caller = caller; }

  /**
   * Returns the caller's identity, role and permissions. Every member can call it, whatever their role.
   * <p>{@code GET /api/v1/me}.
   */
  public Identity read(CallOption... options) {
    return caller.fetch(Identity.class, new Call("GET", "/api/v1/me", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns the caller's preferences. Their common {@code ETag} changes with every change of a preference. Fails with
   * {@code MESSAGE_TOO_LARGE} if they exceed {@code listBytes}; {@code config/list} on {@code /acp} then returns them in pages.
   * <p>{@code GET /api/v1/me/preferences}. Requires {@code config:read}.
   */
  public Preferences readPreferences(CallOption... options) {
    return caller.fetch(Preferences.class, new Call("GET", "/api/v1/me/preferences", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Updates the caller's preferences. Either all changes are applied or none. With {@code If-Match}, fails with {@code VERSION_CONFLICT} if
   * the preferences have changed since. Exception: a key that {@code config/*} adds while the request is being processed can go
   * undetected.
   * <p>{@code PATCH /api/v1/me/preferences}. Requires {@code config:write}.
   */
  public Preferences updatePreferences(PreferencesPatch body, CallOption... options) {
    return caller.fetch(Preferences.class, new Call("PATCH", "/api/v1/me/preferences", Call.Mode.KEYED, options, 200).json(body));
  }

  /**
   * Lists the caller's devices, sorted by ID.
   * <p>{@code GET /api/v1/me/devices}. Requires {@code config:read}.
   */
  public DevicePage listDevices(MeListDevicesParams params, CallOption... options) {
    return caller.fetch(DevicePage.class, new Call("GET", "/api/v1/me/devices", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the caller's devices, sorted by ID.
   * <p>{@code GET /api/v1/me/devices}. Requires {@code config:read}.
   */
  public DevicePage listDevices(CallOption... options) {
    return caller.fetch(DevicePage.class, new Call("GET", "/api/v1/me/devices", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/devices}, and loads the pages on demand. */
  public Items<Device> listDevicesAll(MeListDevicesParams params, CallOption... options) {
    return new Items<>(caller, Device.class, () -> new Call("GET", "/api/v1/me/devices", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/devices}, and loads the pages on demand. */
  public Items<Device> listDevicesAll(CallOption... options) {
    return new Items<>(caller, Device.class, () -> new Call("GET", "/api/v1/me/devices", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a device of the caller. Fails with {@code NOT_FOUND} if it does not exist.
   * <p><code>GET /api/v1/me/devices/{deviceId}</code>. Requires {@code config:read}.
   */
  public Device readDevice(String deviceId, CallOption... options) {
    return caller.fetch(Device.class, new Call("GET", "/api/v1/me/devices/{deviceId}", Call.Mode.PLAIN, options, 200).path("deviceId", deviceId));
  }

  /**
   * Creates or replaces a device.
   * <p><code>PUT /api/v1/me/devices/{deviceId}</code>. Requires {@code config:write}.
   */
  public Device writeDevice(String deviceId, NewDevice body, CallOption... options) {
    return caller.fetch(Device.class, new Call("PUT", "/api/v1/me/devices/{deviceId}", Call.Mode.PLAIN, options, 200, 201).path("deviceId", deviceId).json(body));
  }

  /**
   * Deletes a device and its configuration. Fails with {@code NOT_FOUND} if it does not exist.
   * <p><code>DELETE /api/v1/me/devices/{deviceId}</code>. Requires {@code config:write}.
   */
  public void deleteDevice(String deviceId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/me/devices/{deviceId}", Call.Mode.KEYED, options, 204).path("deviceId", deviceId));
  }
}
