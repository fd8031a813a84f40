using Protocol;

namespace Diminuendo;

/** Starts of agents in a session. */
@requirements("gateway")
enum AgentStartRules {
  /**
   * If a session already has a conversation when a newly started agent receives its first prompt, `context.restored` precedes
   * all other events of the agent in that turn. `how` is `loaded` only if the agent has opened its former session.
   */
  `WS-CONTEXT-1`,

  /**
   * While an agent is starting, `agent.starting` reports the text that its program writes to standard error.
   */
  `WS-START-1`,

  /**
   * On `/acp` clients receive `agent.starting`, `context.restored` and `files_skipped` as an `agent_thought_chunk` whose
   * `_meta.notice` names the event. `session/load` does not replay it.
   */
  `ACP-NOTICE-1`,
}
