using Protocol;

namespace Diminuendo;

/** Ends of turns, and turns started by agents. */
@requirements("gateway-v2")
enum TurnEndRules {
  /**
   * Tool calls, thinking, terminals, permissions and questions that were started in a turn are each ended by an event before the
   * turn's own end, however it ends.
   */
  `WS-TURN-END-1`,

  /**
   * If an agent becomes active after the end of its turn, a new turn begins with `startedBy` `agent`, `userId` `system` and no
   * text. Clients can answer, guide and stop it. `run_turn` is accepted during it.
   */
  `WS-TURN-END-2`,

  /** `run_turn` right after `stop_turn` is accepted, and runs when the stopped turn has ended. */
  `WS-TURN-END-3`,
}

/** The end of a turn that is not the end of the work that its user has asked for. */
@requirements("gateway-v4")
enum UnfinishedWorkRules {
  /** If a prompt that is no slash command leads to no text, tool call, request or changed file, its `turn_complete` has `emptyReason`. */
  `WS-EMPTY-1`,

  /** Guidance that the agent has not taken when its turn fails is counted in `untakenGuidance`, and becomes the next prompt. */
  `WS-GUIDANCE-1`,

  /** A turn that completes while a sub-agent works has `background`. Another turn follows, whose end lacks it once that work has ended. */
  `WS-BACKGROUND-1`,
}
