// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Request body for changing the settings of a session's agent. Omitted settings stay unchanged.
 * @param modeId ID of the new mode. Optional.
 * @param options New values of options, by option ID. Optional.
 * @param reset True to discard all values that were chosen for the session, and to restart the agent without them, before the other fields are
 * applied. Fails with {@code TURN_IN_PROGRESS} while a turn is running or queued. Optional.
 */
public record AgentSettingsPatch(
    String modeId,
    Map<String, Object> options,
    Boolean reset) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String modeId;
    private Map<String, Object> options;
    private Boolean reset;

    private Builder() {}

    /** ID of the new mode. Optional. */
    public Builder modeId(String value) { this.modeId = value; return this; }
    /** New values of options, by option ID. Optional. */
    public Builder options(Map<String, Object> value) { this.options = value; return this; }
    /**
     * True to discard all values that were chosen for the session, and to restart the agent without them, before the other fields are
     * applied. Fails with {@code TURN_IN_PROGRESS} while a turn is running or queued. Optional.
     */
    public Builder reset(boolean value) { this.reset = value; return this; }

    public AgentSettingsPatch build() { return new AgentSettingsPatch(modeId, options, reset); }
  }
}
