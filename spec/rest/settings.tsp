using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Settings", #{ description: "Settings that apply to the whole tenant, and the values of a session." })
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
   */
  @patch(#{ implicitOptionality: false })
  @permission(Permission.configManage)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  update(...VersionedRequest, @body body: SettingsPatch): Versioned<Settings> | Problem;
}

/** Values of a session, which its agent can read. `config/*` on `/acp` accesses the same entries in the scope `session`. */
model SessionValueSet {
  /** Values of any JSON type by key. A request has at most `configPatchKeys`. In it, null deletes a key, and omitted keys stay unchanged. */
  values: Record<unknown>;
}

@route("/api/v1/sessions/{sessionId}/values")
@tag("Settings")
interface SessionValues {
  /** Returns the values of a session. Fails with `MESSAGE_TOO_LARGE` if they exceed `listBytes`. */
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFIG_UNAVAILABLE)
  read(@path sessionId: SessionId): Versioned<SessionValueSet> | NotModified | Problem;

  /**
   * Sets values that the agent of a session can read, also within a turn. Either all changes are applied or none. `If-Match` works as it
   * does for the tenant's settings. The agent's model can see the values, so store secrets as credentials instead.
   */
  @patch(#{ implicitOptionality: false })
  @permission(Permission.configWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  update(@path sessionId: SessionId, ...VersionedRequest, @body body: SessionValueSet): Versioned<SessionValueSet> | Problem;
}

/** Values of sessions. */
@requirements("rest-v4")
enum SessionValueRules {
  /** A change of a session's values sets and deletes the keys that it names, and keeps the others. A rejected one changes nothing. */
  `REST-VALUES-1`,
}
