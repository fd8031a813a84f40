using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** Values of a session, which its agent can read. `config/*` on `/acp` accesses the same entries in the scope `session`. */
model SessionValueSet {
  /**
   * Values of any JSON type. Each key is a `ConfigKey`, and the limit `configPatchKeys` applies to a request. In a request, null deletes a
   * key, and omitted keys stay unchanged.
   */
  values: Record<unknown>;
}

@route("/api/v1/sessions/{sessionId}/values")
@tag("Sessions")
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
   *
   * An agent reads them from the URL in its variable `DIMINUENDO_CONFIG_URL`, or with the tool `read_config`.
   *
   * - The URL returns all values as an object, or one value if you append a slash and its percent-encoded key. Above 1 MiB in total, read
   *   values by key. A missing key has status 404, and an unavailable store 503. The URL is on the session's loopback, so a sandbox needs
   *   no permitted host.
   * - A model agent with any `tools` gets `read_config` from the first turn at whose start the session has a value. The tool needs no
   *   permission.
   * - An agent cannot write values, or read other scopes or sessions. Terminals, commands that an editor runs, and agents on Podium have no
   *   access.
   * - A rewind keeps the values, and deleting the session deletes them. A fork or an attempt of a comparison starts with a copy of the
   *   present values, and a reviewer gets none. If the store is unavailable, a fork starts without them. Its first turn warns of that,
   *   unless the gateway has restarted or the fork has moved.
   */
  @summary("Sets the values of a session")
  @patch(#{ implicitOptionality: false })
  @permission(Permission.configWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  update(
    @path sessionId: SessionId,
    ...VersionedRequest,
    ...IdempotentRequest,
    @body body: SessionValueSet,
  ): Versioned<SessionValueSet> | Problem;
}

/** Values of sessions. */
@requirements("rest")
enum SessionValueRules {
  /** A change of a session's values sets and deletes the keys that it names, and keeps the others. A rejected one changes nothing. */
  `REST-VALUES-1`,
}
