// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Reference to a terminal. {@code terminal.stream} events carry its output.
 * @param terminalId ID of the terminal, unique within the session.
 */
public record TerminalBlock(
    String terminalId) implements ToolContent {
  /** Always {@code terminal}. */
  @JsonProperty("type") public String type() { return "terminal"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String terminalId;

    private Builder() {}

    /** ID of the terminal, unique within the session. */
    public Builder terminalId(String value) { this.terminalId = value; return this; }

    public TerminalBlock build() { return new TerminalBlock(terminalId); }
  }
}
