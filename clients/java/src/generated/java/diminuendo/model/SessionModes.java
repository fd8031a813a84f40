// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The modes that an agent can work in, and the current one.
 * @param currentModeId The {@code modeId} of the current mode.
 * @param available All modes of the agent.
 */
public record SessionModes(
    String currentModeId,
    List<SessionMode> available) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String currentModeId;
    private List<SessionMode> available;

    private Builder() {}

    /** The {@code modeId} of the current mode. */
    public Builder currentModeId(String value) { this.currentModeId = value; return this; }
    /** All modes of the agent. */
    public Builder available(List<SessionMode> value) { this.available = value; return this; }

    public SessionModes build() { return new SessionModes(currentModeId, available); }
  }
}
