using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Request body for ending a pause. */
model PauseEnd {
  /** Agent that takes over the files, with excerpts of the conversation as its summary. By default the agent stays. */
  agentType?: AgentType;
}

/** The pause has ended. */
model PauseEnded {
  @statusCode _: 204;
}

@route("/api/v1/sessions/{sessionId}/pause")
@tag("Sessions")
interface SessionPauses {
  /**
   * Continues a paused session now: first the interrupted work, then the queued turns. Fails with `INVALID_STATE` if the session is not
   * paused. Another agent requires `session:create`, and fails as in a new conversation.
   */
  @summary("Continues a paused session")
  @post
  @route("/resume")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.INVALID_STATE,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.AGENT_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE
  )
  resume(@path sessionId: SessionId, ...IdempotentRequest, @body body: PauseEnd): PauseEnded | Problem;

  /**
   * Ends a pause without continuing: withdraws the interrupted work and all queued turns. Fails with `INVALID_STATE` if the session is not
   * paused.
   */
  @summary("Stops a paused session")
  @post
  @route("/stop")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.INVALID_STATE)
  stop(@path sessionId: SessionId, ...IdempotentRequest): PauseEnded | Problem;
}

@route("/api/v1/agents/{agentType}/limit-choice")
@tag("Agents")
interface LimitChoices {
  /**
   * Sets the caller's standing choice for a usage limit of an agent. It applies to their turns, except in the sessions of automations,
   * rooms, chats, comparisons and reviewers, which always wait.
   */
  @summary("Sets what happens at a usage limit")
  @put
  @permission(Permission.sessionWrite, Permission.sessionCreate)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND)
  write(@path agentType: AgentType, ...IdempotentRequest, @body body: LimitChoice): {
    @body body: LimitChoice;
  } | Problem;
}

/** Pauses and usage limits. */
@requirements("rest")
enum UsageLimitRules {
  /** Resuming or stopping the pause of a session that is not paused fails with `INVALID_STATE`. */
  `REST-PAUSE-1`,

  /** An agent has the caller's choice for its usage limit as `limitChoice`, unless that choice is `wait`. */
  `REST-PAUSE-2`,
}
