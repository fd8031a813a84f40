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
    String hint) {}
