// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Origin and context of a prompt from an AG-UI front end.
 * @param messageId ID of the user's message, which stays the same when it is edited. Absent if the turn only delivers the late result of a tool. Optional.
 * @param runId ID of the run that has sent it.
 * @param context Text that the agent has received after the prompt, up to its first 32,768 UTF-16 units. Optional.
 */
public record FrontEndPrompt(
    String messageId,
    String runId,
    String context) {}
