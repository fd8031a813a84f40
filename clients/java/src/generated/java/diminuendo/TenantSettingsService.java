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
   * <p>The setting {@code sessions.approvers} lists who may approve permission requests: {@code session_creator}, {@code turn_starter} and {@code role:NAME}. A role
   * has to match exactly. An API key counts as its owner, and a stranger in Slack as the member who lends them permissions.
   * <ul>
   * <li>Other members cannot run a turn with {@code permissions: "allow"}, and the requests of their automations and landings wait for an approver.
   * <li>A mode can stop an agent from asking, so only approvers can change a mode or give a session another agent. Modes that were chosen earlier stay. For the mode of a session, {@code turn_starter} means its creator. For the mode of a project, only roles count.
   * <li>Other members cannot fork a session at a mode that it has left, and their imports reset the settings of sessions that have a mode.
   * <li>While the configuration store is unavailable, the list that the gateway read last applies. If it has read none, approvals and changes of modes fail.
   * </ul>
   * <p>The settings {@code rateLimits.read}, {@code rateLimits.write} and {@code rateLimits.expensive} limit the REST requests of each member and each API key
   * per minute. They apply within 10 seconds, and cannot exceed the operator's limits.
   * <p>{@code PATCH /api/v1/settings}. Requires {@code config:manage}.
   */
  public Settings update(SettingsPatch body, CallOption... options) {
    return caller.fetch(Settings.class, new Call("PATCH", "/api/v1/settings", Call.Mode.KEYED, options, 200).json(body));
  }
}
