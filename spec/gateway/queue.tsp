using Protocol;

namespace Diminuendo;

/** A turn that waits for other turns to end. */
model QueuedTurn {
  turnId: TurnId;

  /** The `clientTurnId` of the `run_turn` message, if it had one. */
  clientTurnId?: ClientTurnId;

  /** The prompt. */
  text: string;

  /** User who sent the prompt. */
  userId: UserId;

  /** `gateway` if the gateway has written the prompt on behalf of `userId`. A change of the text removes it. */
  writtenBy?: "gateway";

  /** Files that were sent with the prompt. */
  @maxItems(20)
  attachments?: Media[];

  /** True if the text is cut and the attachments are omitted, because the queued turns exceed `listBytes`. */
  truncated?: boolean;
}

/**
 * A turn was queued. Sent to the other clients that have joined the session; the sender of the turn receives `ack` with
 * `queued: true`. The turn leaves the queue with its `turn_started`.
 */
@event
@chapter("Queue")
model TurnQueued {
  type: "turn_queued";
  sessionId: SessionId;

  /** The queued turn. */
  turn: QueuedTurn;

  /** Position in the turn queue, starting at 1. The running turn is not counted. */
  @minValue(1)
  position: safeint;
}

/** New text of a queued turn. */
model ChangedTurn {
  turnId: TurnId;

  /** The new prompt. */
  text: Prompt;
}

/** A user changed the text of a queued turn, moved it, or withdrew it. */
@event
@durable
@chapter("Queue")
model QueueUpdated {
  ...SessionEvent<"queue.updated">;

  /** IDs of the queued turns after the change, in the order in which they will run. */
  order: TurnId[];

  /** The turn whose text was changed. Absent if no text was changed. */
  changed?: ChangedTurn;

  /** The turn that was withdrawn. Absent if none was. */
  withdrawn?: TurnId;

  /** User who made the change. */
  userId: UserId;
}

/**
 * Changes the text of a queued turn, or moves the turn within the queue. Fails with `TURN_NOT_QUEUED` and changes nothing if the turn
 * has started in the meantime.
 */
@message
@chapter("Queue")
@handledBy("turns")
@reply(Ack)
@announces(QueueUpdated, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model ChangeQueuedTurn {
  ...SessionMessage<"change_queued_turn">;
  ...IdempotentMessage;

  /** The queued turn. */
  turnId: TurnId;

  /** New prompt. By default the prompt stays the same. Attachments always do. */
  text?: Prompt;

  /**
   * New position in the queue, starting at 1. A position beyond the end moves the turn to the end. Turns that interrupt the running one
   * stay at the front. By default the position stays the same.
   */
  @minValue(1)
  position?: safeint;
}

/**
 * Withdraws a queued turn, and releases the credits reserved for it. The agent never receives it. Once the turns before it have ended,
 * `turn_started` and `turn_stopped` with `withdrawn: true` close it in the log. Fails with `TURN_NOT_QUEUED` and changes nothing if the
 * turn has started in the meantime; `stop_turn` stops it then.
 */
@message
@chapter("Queue")
@handledBy("turns")
@reply(Ack)
@announces(QueueUpdated, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model WithdrawTurn {
  ...SessionMessage<"withdraw_turn">;
  ...IdempotentMessage;

  /** The queued turn. */
  turnId: TurnId;
}
