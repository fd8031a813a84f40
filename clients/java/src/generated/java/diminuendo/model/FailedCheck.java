// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A failed check of a pull request.
 * @param id ID of a thread or failed check of a pull request. It changes with the content, for example with a reply.
 * @param name Name of the check.
 * @param status Whether the agent has received it. Values: {@code new}, {@code sent}.
 * @param url Page with the details. Optional.
 * @param log Its annotations, followed by the lines of its log around the failure or else by its description. Colours and recognizable secrets are
 * removed. Absent if the gateway can read none of these. Optional.
 */
public record FailedCheck(
    String id,
    String name,
    String status,
    String url,
    String log) {}
