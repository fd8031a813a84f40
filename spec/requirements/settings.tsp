using Protocol;

namespace Diminuendo;

/** Settings of agents. */
@requirements("gateway")
enum SettingsRules {
  /** `set_mode` and `set_option` change a setting of the agent, and `settings.updated` reports the change with the user's `userId`. */
  `WS-AGENT-SETTINGS-1`,

  /** A change to a mode, option or value that the agent does not offer fails with `INVALID_MESSAGE`, and changes nothing. */
  `WS-AGENT-SETTINGS-2`,

  /** The agent has the `settings` of `create_session` before its first turn. If it does not offer one of them, the turn fails. */
  `WS-AGENT-SETTINGS-3`,
}

/** The same over HTTP. */
@requirements("rest")
enum RestSettingsRules {
  /** `GET` and `PATCH` of `/api/v1/sessions/{sessionId}/settings` read and change the settings of the agent. */
  `REST-AGENT-SETTINGS-1`,

  /** `GET /api/v1/agents/{agentType}/settings` returns the modes and options that an agent offers, without a session. */
  `REST-AGENT-SETTINGS-2`,
}
