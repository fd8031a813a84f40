// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An export into a ZIP archive.
 * @param id ID of the export or import, and of its job. Cancel the job to stop it.
 * @param state State of an export or import. See {@link TransferState}.
 * @param progress Finished share of the work, from 0 to 1.
 * @param message Current step of the work. Absent unless the state is {@code queued} or {@code running}. Optional.
 * @param error Reason for which it has failed, or for which it waits for another attempt. Optional.
 * @param createdAt Time of the request.
 * @param endedAt Time at which it ended. Optional.
 * @param what Extent of an export. See {@link ExportExtent}.
 * @param sessionId The session to export. Required if {@code what} is {@code session}, and not allowed otherwise. Optional.
 * @param file The archive: an uploaded file that only the caller can read. Present when the state is {@code done}. Optional.
 * @param expiresAt Time at which the archive is deleted, or was deleted because the caller has {@code keptExports} newer ones. Optional.
 * @param report Present when the state is {@code done}. Optional.
 */
public record Export(
    String id,
    String state,
    double progress,
    String message,
    String error,
    Instant createdAt,
    Instant endedAt,
    String what,
    String sessionId,
    UploadedFile file,
    Instant expiresAt,
    TransferReport report) {}
