using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Request body for changing the settings of a session's agent. Omitted settings stay unchanged. */
model AgentSettingsPatch {
  /** ID of the new mode. */
  @minLength(1)
  @maxLength(256)
  modeId?: string;

  /** New values of options, by option ID. */
  options?: Record<OptionValue | boolean>;

  /**
   * True to discard all values that were chosen for the session, and to restart the agent without them, before the other fields are
   * applied. Fails with `TURN_IN_PROGRESS` while a turn is running or queued.
   */
  reset?: boolean;
}

@route("/api/v1/sessions/{sessionId}/settings")
@tag("Sessions")
interface SessionSettings {
  /** Returns the modes, options and commands of a session's agent, as it last reported them. Does not start the agent. */
  @summary("Returns a session's modes and options")
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  read(@path sessionId: SessionId): AgentSettings | Problem;

  /**
   * Changes the mode or options of a session's agent, and returns its settings after the change. Starts the agent if necessary. If the
   * agent does not have one of the settings, none is changed.
   */
  @summary("Changes a session's mode or options")
  @patch(#{ implicitOptionality: false })
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.AGENT_UNAVAILABLE, ErrorCode.AGENT_FAILED, ErrorCode.UPSTREAM_TIMEOUT,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  update(@path sessionId: SessionId, ...IdempotentRequest, @body body: AgentSettingsPatch): AgentSettings | Problem;
}
