using Protocol;

namespace Diminuendo;

/** Ends of turns, and turns started by agents. */
@requirements("gateway")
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

  /**
   * A `turn_complete` with `end_turn` has `emptyReason` if its prompt is not a slash command, and has led to no text, plan, tool call,
   * request or changed file.
   */
  `WS-EMPTY-1`,

  /**
   * If a turn fails without having been stopped, the guidance that its agent has not taken is counted in `untakenGuidance`, and is queued
   * as a prompt.
   */
  `WS-GUIDANCE-1`,

  /**
   * A turn that completes while a sub-agent works has `background`. Another turn follows, whose end lacks that field if no work is left in
   * the background.
   */
  `WS-BACKGROUND-1`,
}
