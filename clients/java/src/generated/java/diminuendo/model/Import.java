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
    ImportReport report) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String state;
    private double progress;
    private String message;
    private String error;
    private Instant createdAt;
    private Instant endedAt;
    private String fileId;
    private String fileName;
    private boolean dryRun;
    private ImportReport report;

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
    /** The imported file. */
    public Builder fileId(String value) { this.fileId = value; return this; }
    /** Name of the imported file. */
    public Builder fileName(String value) { this.fileName = value; return this; }
    /** Whether nothing is changed. */
    public Builder dryRun(boolean value) { this.dryRun = value; return this; }
    /** Present when the state is {@code done}. Optional. */
    public Builder report(ImportReport value) { this.report = value; return this; }

    public Import build() { return new Import(id, state, progress, message, error, createdAt, endedAt, fileId, fileName, dryRun, report); }
  }
}
