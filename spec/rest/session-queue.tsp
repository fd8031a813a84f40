using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** The queued turns of a session. */
model TurnQueue {
  /** At most `queuedTurns` turns, in the order in which they will run. */
  items: QueuedTurn[];

  /** Absent unless the session is paused. */
  pause?: SessionPause;
}

/** Request body for changing a queued turn. Omitted fields stay unchanged. */
model QueuedTurnPatch {
  /** New prompt. */
  text?: Prompt;

  /** New position in the queue, starting at 1. A position beyond the end moves the turn to the end. */
  @minValue(1)
  position?: safeint;
}

@route("/api/v1/sessions/{sessionId}/queue")
@tag("Sessions")
interface SessionQueue {
  /** Lists the queued turns of a session in the order in which they will run. The running turn is not included. */
  @summary("Lists queued turns")
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  list(@path sessionId: SessionId): TurnQueue | Problem;

  /** Changes the text of a queued turn, or moves it. Fails with `TURN_NOT_QUEUED` if it has started in the meantime. */
  @summary("Changes a queued turn")
  @patch(#{ implicitOptionality: false })
  @route("/{turnId}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.TURN_NOT_QUEUED)
  update(@path sessionId: SessionId, @path turnId: TurnId, ...IdempotentRequest, @body body: QueuedTurnPatch): TurnReceipt | Problem;

  /** Withdraws a queued turn, and releases its credits. Fails with `TURN_NOT_QUEUED` if it has started in the meantime. */
  @summary("Withdraws a queued turn")
  @delete
  @route("/{turnId}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.TURN_NOT_QUEUED)
  withdraw(@path sessionId: SessionId, @path turnId: TurnId, ...IdempotentRequest): Deleted | Problem;
}
