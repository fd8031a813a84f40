// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Values for the mode and the options of an agent. <code>GET /api/v1/agents/{agentType}/settings</code> lists those on offer. A request with other
 * fields here fails with {@code INVALID_MESSAGE}.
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
