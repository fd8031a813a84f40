// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Work that the gateway does in the background, such as a delivery or the run of an automation.
 * @param id ID of a job, assigned by the gateway.
 * @param type Kind of work of a job, for example {@code webhook.deliver}. New versions of the gateway add types.
 * @param state State of a job. See {@link JobState}.
 * @param priority Urgency of a job. Of the jobs that are due, the more urgent ones run first. See {@link JobPriority}.
 * @param attempts Number of attempts that have begun.
 * @param progress Finished share of the work, from 0 to 1.
 * @param message Current step of the work. Absent if the job reports none. Optional.
 * @param error Reason for which the last attempt failed. Absent if it did not fail. Optional.
 * @param userId User on whose behalf the job runs. Absent if there is none. Optional.
 * @param runAt Time of the next attempt. Absent if there is none, or if it depends on the end of another job. Optional.
 * @param createdAt Time at which the job was added.
 * @param startedAt Time at which the last attempt began. Absent before the first one. Optional.
 * @param endedAt Time at which the job ended. Optional.
 */
public record Job(
    String id,
    String type,
    String state,
    String priority,
    long attempts,
    double progress,
    String message,
    String error,
    String userId,
    Instant runAt,
    Instant createdAt,
    Instant startedAt,
    Instant endedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String type;
    private String state;
    private String priority;
    private long attempts;
    private double progress;
    private String message;
    private String error;
    private String userId;
    private Instant runAt;
    private Instant createdAt;
    private Instant startedAt;
    private Instant endedAt;

    private Builder() {}

    /** ID of a job, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Kind of work of a job, for example {@code webhook.deliver}. New versions of the gateway add types. */
    public Builder type(String value) { this.type = value; return this; }
    /** State of a job. See {@link JobState}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Urgency of a job. Of the jobs that are due, the more urgent ones run first. See {@link JobPriority}. */
    public Builder priority(String value) { this.priority = value; return this; }
    /** Number of attempts that have begun. */
    public Builder attempts(long value) { this.attempts = value; return this; }
    /** Finished share of the work, from 0 to 1. */
    public Builder progress(double value) { this.progress = value; return this; }
    /** Current step of the work. Absent if the job reports none. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** Reason for which the last attempt failed. Absent if it did not fail. Optional. */
    public Builder error(String value) { this.error = value; return this; }
    /** User on whose behalf the job runs. Absent if there is none. Optional. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Time of the next attempt. Absent if there is none, or if it depends on the end of another job. Optional. */
    public Builder runAt(Instant value) { this.runAt = value; return this; }
    /** Time at which the job was added. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time at which the last attempt began. Absent before the first one. Optional. */
    public Builder startedAt(Instant value) { this.startedAt = value; return this; }
    /** Time at which the job ended. Optional. */
    public Builder endedAt(Instant value) { this.endedAt = value; return this; }

    public Job build() { return new Job(id, type, state, priority, attempts, progress, message, error, userId, runAt, createdAt, startedAt, endedAt); }
  }
}
