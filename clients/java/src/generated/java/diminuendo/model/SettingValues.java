// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Values for the mode and the options of an agent. <code>GET /api/v1/agents/{agentType}/settings</code> lists those on offer. A request with other
 * fields here fails with {@code INVALID_MESSAGE}.
 * <p>A later change takes precedence over the values of the new session or its automation, these over the project's, and these over the
 * catalogue's. A project's values apply only to sessions that are created afterwards, and not if they have another agent than the project
 * names. A chosen value stays with the session after a restart, a rewind, a fork or an import.
 * <p>Changes by the agent count too, for example when it leaves its plan mode, and a rewind undoes those of the rewound turns. The first
 * answer to a plan of Claude Code returns to the mode from before the plan mode, and so does an approval by a policy.
 * <p>If the agent does not accept a value, turns fail with {@code AGENT_FAILED} until the value is changed or reset. Not every model has every
 * option, so the gateway skips a missing option that the agent had before, unless it is the mode. It also skips a missing option of the
 * catalogue in a session with its own model.
 * <p>In development mode, the agent's own mode follows the user's {@code permissions.defaultMode} for Claude Code, and {@code ~/.codex/config.toml} for
 * Codex. If Codex has no mode for those permissions, it starts in the closest one that permits no more.
 * @param modeId ID of the mode. Optional.
 * @param options Values of options by option ID, for example {@code model}. Optional.
 */
public record SettingValues(
    String modeId,
    Map<String, Object> options) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String modeId;
    private Map<String, Object> options;

    private Builder() {}

    /** ID of the mode. Optional. */
    public Builder modeId(String value) { this.modeId = value; return this; }
    /** Values of options by option ID, for example {@code model}. Optional. */
    public Builder options(Map<String, Object> value) { this.options = value; return this; }

    public SettingValues build() { return new SettingValues(modeId, options); }
  }
}
