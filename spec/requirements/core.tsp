using Protocol;

namespace Diminuendo;

/** Rules that only the core profile has. `spec/core/profile.ts` lists those that it shares with `gateway`. */
@requirements("core")
enum CoreRules {
  /**
   * The server has the agent type `echo`. Unless its turn is stopped or steered, the agent writes exactly the prompt, in any number of
   * `text_delta` events, and the turn ends with `turn_complete` and the stop reason `end_turn`.
   */
  `CORE-ECHO-1`,

  /** The turns of a session run one after the other: in its log, a turn ends before the next one starts. */
  `CORE-TURN-1`,

  /** `manage_members` with the action `list` is answered with `member_list`, which contains the caller. */
  `CORE-MEMBER-1`,
}
