// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A bad entry of an archive, or an item that needs attention.
 * @param severity {@code error} if something was left out, {@code warning} otherwise.
 * @param entry Name of the entry in the archive, or of the imported file.
 * @param position Number of the line, or of the conversation in the list, from 1. Absent if the problem concerns the whole entry. Optional.
 * @param message Description of the problem.
 */
public record TransferProblem(
    String severity,
    String entry,
    Long position,
    String message) {}
