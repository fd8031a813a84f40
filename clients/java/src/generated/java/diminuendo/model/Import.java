// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An import of an uploaded file.
 * @param id ID of the export or import, and of its job. Cancel the job to stop it.
 * @param state State of an export or import. See {@link TransferState}.
 * @param progress Finished share of the work, from 0 to 1.
 * @param message Current step of the work. Absent unless the state is {@code queued} or {@code running}. Optional.
 * @param error Reason for which it has failed, or for which it waits for another attempt. Optional.
 * @param createdAt Time of the request.
 * @param endedAt Time at which it ended. Optional.
 * @param fileId The imported file.
 * @param fileName Name of the imported file.
 * @param dryRun Whether nothing is changed.
 * @param report Present when the state is {@code done}. Optional.
 */
public record Import(
    String id,
    String state,
    double progress,
    String message,
    String error,
    Instant createdAt,
    Instant endedAt,
    String fileId,
    String fileName,
    boolean dryRun,
    ImportReport report) {}
