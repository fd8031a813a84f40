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
    TransferReport report) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String state;
    private double progress;
    private String message;
    private String error;
    private Instant createdAt;
    private Instant endedAt;
    private String what;
    private String sessionId;
    private UploadedFile file;
    private Instant expiresAt;
    private TransferReport report;

    private Builder() {}

    /** ID of the export or import, and of its job. Cancel the job to stop it. */
    public Builder id(String value) { this.id = value; return this; }
    /** State of an export or import. See {@link TransferState}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Finished share of the work, from 0 to 1. */
    public Builder progress(double value) { this.progress = value; return this; }
    /** Current step of the work. Absent unless the state is {@code queued} or {@code running}. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** Reason for which it has failed, or for which it waits for another attempt. Optional. */
    public Builder error(String value) { this.error = value; return this; }
    /** Time of the request. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time at which it ended. Optional. */
    public Builder endedAt(Instant value) { this.endedAt = value; return this; }
    /** Extent of an export. See {@link ExportExtent}. */
    public Builder what(String value) { this.what = value; return this; }
    /** The session to export. Required if {@code what} is {@code session}, and not allowed otherwise. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** The archive: an uploaded file that only the caller can read. Present when the state is {@code done}. Optional. */
    public Builder file(UploadedFile value) { this.file = value; return this; }
    /** Time at which the archive is deleted, or was deleted because the caller has {@code keptExports} newer ones. Optional. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }
    /** Present when the state is {@code done}. Optional. */
    public Builder report(TransferReport value) { this.report = value; return this; }

    public Export build() { return new Export(id, state, progress, message, error, createdAt, endedAt, what, sessionId, file, expiresAt, report); }
  }
}
