using Protocol;

namespace Diminuendo;

/** Text value of an agent's option. */
@maxLength(4096)
scalar OptionValue extends string;

/** Sign-in state of an agent, as the agent reports it. A provider may still reject the key of an agent that is signed in. */
model AgentAccount {
  /** False if the agent has neither a key nor a sign-in. */
  signedIn: boolean;

  /** The agent's name for its kind of sign-in, for example `ChatGPT Plus` or `Anthropic API key`. */
  method?: string;

  /** Email address of the account. */
  email?: string;

  /** Organization of the account. */
  organization?: string;
}

/**
 * Values for the mode and the options of an agent. `GET /api/v1/agents/{agentType}/settings` lists those on offer. A request with other
 * fields here fails with `INVALID_MESSAGE`.
 *
 * A later change takes precedence over the values of the new session or its automation, these over the project's, and these over the
 * catalogue's. A project's values apply only to sessions that are created afterwards, and not if they have another agent than the project
 * names. A chosen value stays with the session after a restart, a rewind, a fork or an import.
 *
 * Changes by the agent count too, for example when it leaves its plan mode, and a rewind undoes those of the rewound turns. The first
 * answer to a plan of Claude Code returns to the mode from before the plan mode, and so does an approval by a policy.
 *
 * If the agent does not accept a value, turns fail with `AGENT_FAILED` until the value is changed or reset. Not every model has every
 * option, so the gateway skips a missing option that the agent had before, unless it is the mode. It also skips a missing option of the
 * catalogue in a session with its own model.
 *
 * In development mode, the agent's own mode follows the user's `permissions.defaultMode` for Claude Code, and `~/.codex/config.toml` for
 * Codex. If Codex has no mode for those permissions, it starts in the closest one that permits no more.
 */
model SettingValues {
  /** ID of the mode. */
  @minLength(1)
  @maxLength(256)
  modeId?: string;

  /** Values of options by option ID, for example `model`. */
  options?: Record<OptionValue | boolean>;
}

/** Modes, options and commands of a session's agent, as it last reported them. */
model AgentSettings {
  /** Available modes and the current one; null if the agent has no modes or has not reported any yet. */
  modes: SessionModes | null;

  /** All options with their current values. */
  options: SessionOption[];

  /** All commands that the agent understands. */
  commands: AgentCommand[];

  /** Sign-in state. Absent if the agent reports none. */
  account?: AgentAccount;
}

/**
 * Changes the mode of the session's agent. Starts the agent if necessary. The reply is sent once the agent has confirmed the change,
 * which `settings.updated` reports. Fails with `INVALID_MESSAGE` if the agent does not have the mode.
 */
@message
@chapter("Settings")
@handledBy("settings")
@reply(Ack)
@announces(SettingsUpdated, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model SetMode {
  ...SessionMessage<"set_mode">;
  ...IdempotentMessage;

  /** The new mode, one of those in `settings.updated`. */
  @minLength(1)
  @maxLength(256)
  modeId: string;
}

/**
 * Changes an option of the session's agent. Otherwise like `set_mode`. Fails with `INVALID_MESSAGE` if the agent does not have the
 * option, or if the value is not valid for it.
 */
@message
@chapter("Settings")
@handledBy("settings")
@reply(Ack)
@announces(SettingsUpdated, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model SetOption {
  ...SessionMessage<"set_option">;
  ...IdempotentMessage;

  /** The option, one of those in `settings.updated`. */
  @minLength(1)
  @maxLength(256)
  optionId: string;

  /** The new value: one of the option's `choices`, or true or false. */
  value: OptionValue | boolean;
}
