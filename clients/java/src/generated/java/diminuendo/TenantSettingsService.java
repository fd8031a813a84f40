// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#tenantSettings}. */
public final class TenantSettingsService {
  private final Caller caller;

  TenantSettingsService(Caller caller) { this.caller = caller; }

  /**
   * Returns the tenant's settings. Their common {@code ETag} changes with every change of a setting. Fails with {@code MESSAGE_TOO_LARGE} if
   * they exceed {@code listBytes}; {@code config/list} on {@code /acp} then returns them in pages.
   * <p>{@code GET /api/v1/settings}. Requires {@code config:read}.
   */
  public Settings read(CallOption... options) {
    return caller.fetch(Settings.class, new Call("GET", "/api/v1/settings", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Updates the tenant's settings. Either all changes are applied or none. With {@code If-Match}, fails with {@code VERSION_CONFLICT} if the
   * settings have changed since. Exception: a key that {@code config/*} adds while the request is being processed can go undetected.
   * <p>{@code PATCH /api/v1/settings}. Requires {@code config:manage}.
   */
  public Settings update(SettingsPatch body, CallOption... options) {
    return caller.fetch(Settings.class, new Call("PATCH", "/api/v1/settings", Call.Mode.PLAIN, options, 200).json(body));
  }
}
