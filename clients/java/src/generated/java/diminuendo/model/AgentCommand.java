// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A command that an agent understands. Send it as a prompt of the form {@code /name …}.
 * @param name Name of the command, without the slash.
 * @param description Explanation of the command.
 * @param hint Description of the text that the command expects after its name. Optional.
 */
public record AgentCommand(
    String name,
    String description,
    String hint) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String description;
    private String hint;

    private Builder() {}

    /** Name of the command, without the slash. */
    public Builder name(String value) { this.name = value; return this; }
    /** Explanation of the command. */
    public Builder description(String value) { this.description = value; return this; }
    /** Description of the text that the command expects after its name. Optional. */
    public Builder hint(String value) { this.hint = value; return this; }

    public AgentCommand build() { return new AgentCommand(name, description, hint); }
  }
}
