using Protocol;

namespace Diminuendo;

/** Turns of agents that outlive the server. The agent catalogue names these agents. */
@requirements("gateway")
enum OutlivingTurnRules {
  /**
   * If the server is killed while an agent that outlives it works, and is started again at once, the turn continues. Clients that resume at
   * their last event receive the rest of it, without a gap or a repeated event.
   */
  `WS-OUTLIVE-1`,

  /** Questions and permission requests of a turn that outlives the server stay open during the restart, and can be answered after it. */
  `WS-OUTLIVE-2`,
}
