using Protocol;

namespace Diminuendo;

/** Waits for a model that is overloaded or limits requests. */
@requirements("gateway")
enum AgentRetryRules {
  /**
   * A turn that waits for its model's endpoint reports the wait with `agent.retrying`, and until `retryAt` in `activeTurn.retry` of
   * `state_snapshot`. `stop_turn` ends the wait.
   */
  `WS-RETRYING-1`,
}
