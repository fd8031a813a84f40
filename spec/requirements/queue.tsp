using Protocol;

namespace Diminuendo;

/** Queued turns. */
@requirements("gateway")
enum QueueRules {
  /**
   * `change_queued_turn` changes the text and the position of a queued turn, and `queue.updated` reports the new order to all
   * clients in the session.
   */
  `WS-QUEUE-1`,

  /** A turn that was withdrawn with `withdraw_turn` is never sent to the agent, also after a restart of the server. */
  `WS-QUEUE-2`,

  /** Changing or withdrawing a turn that is not queued fails with `TURN_NOT_QUEUED`, and changes nothing. */
  `WS-QUEUE-3`,

  /** `state_snapshot` contains the queued turns in their order, and the modes, options and commands of the agent. */
  `WS-QUEUE-4`,
}

/** The same over HTTP. */
@requirements("rest")
enum RestQueueRules {
  /** `GET`, `PATCH` and `DELETE` below `/api/v1/sessions/{sessionId}/queue` list, change and withdraw queued turns. */
  `REST-QUEUE-1`,
}
