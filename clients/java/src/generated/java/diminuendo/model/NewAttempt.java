// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Agent and settings of an attempt to start.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param settings Mode, model and other options of the agent, as in {@code NewSession}. Optional.
 * @param name Display name of the attempt. By default it is named after its agent. Optional.
 */
public record NewAttempt(
    String agentType,
    SettingValues settings,
    String name) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private SettingValues settings;
    private String name;

    private Builder() {}

    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Mode, model and other options of the agent, as in {@code NewSession}. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /** Display name of the attempt. By default it is named after its agent. Optional. */
    public Builder name(String value) { this.name = value; return this; }

    public NewAttempt build() { return new NewAttempt(Objects.requireNonNull(agentType, "agentType is required"), settings, name); }
  }
}
