using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Settings", #{ description: "Settings that apply to the whole tenant." })
namespace Diminuendo;

/** Settings of the tenant. `config/*` on `/acp` accesses the same entries in the scope `tenant`. */
model Settings {
  /** Values of any JSON type by key. */
  settings: Record<unknown>;
}

/** Request body for changing the tenant's settings. */
model SettingsPatch {
  /** New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged. */
  settings: Record<unknown>;
}

@route("/api/v1/settings")
@tag("Settings")
interface TenantSettings {
  /**
   * Returns the tenant's settings. Their common `ETag` changes with every change of a setting. Fails with `MESSAGE_TOO_LARGE` if
   * they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
   */
  @get
  @permission(Permission.configRead)
  @raises(ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFIG_UNAVAILABLE)
  read(): Versioned<Settings> | NotModified | Problem;

  /**
   * Updates the tenant's settings. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if the
   * settings have changed since. Exception: a key that `config/*` adds while the request is being processed can go undetected.
   *
   * The setting `sessions.approvers` lists who may approve permission requests: `session_creator`, `turn_starter` and `role:NAME`. A role
   * has to match exactly. An API key counts as its owner, and a stranger in Slack as the member who lends them permissions.
   *
   * - Other members cannot run a turn with `permissions: "allow"`, and the requests of their automations and landings wait for an approver.
   * - A mode can stop an agent from asking, so only approvers can change a mode or give a session another agent. Modes that were chosen
   *   earlier stay. For the mode of a session, `turn_starter` means its creator. For the mode of a project, only roles count.
   * - Other members cannot fork a session at a mode that it has left, and their imports reset the settings of sessions that have a mode.
   * - While the configuration store is unavailable, the list that the gateway read last applies. If it has read none, approvals and changes
   *   of modes fail.
   *
   * The settings `rateLimits.read`, `rateLimits.write` and `rateLimits.expensive` limit the REST requests of each member and each API key
   * per minute. They apply within 10 seconds, and cannot exceed the operator's limits.
   */
  @patch(#{ implicitOptionality: false })
  @permission(Permission.configManage)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  update(...VersionedRequest, ...IdempotentRequest, @body body: SettingsPatch): Versioned<Settings> | Problem;
}
