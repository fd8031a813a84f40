// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Work that the gateway does in the background, such as a delivery or the run of an automation.
 * <p>A failed job is retried after 5 seconds, and then with exponential backoff. It is dead at once if further attempts are useless, for
 * example because a resource was deleted. A dead job is retried after 1 minute, 10 minutes and 1 hour, and then the journal gets
 * {@code job.dead}. If the gateway was killed soon after a job began, four times in a row, the job waits first, so that it cannot cause a crash
 * loop. Jobs are removed 30 days after their end, and recurring ones, such as the clock of an automation, at once.
 * <p>Each gateway runs a limited number of jobs at a time, and one tenant gets at most half of them. Test runs of comparisons and reviews have
 * their own limit of four for each gateway, and two for one tenant. Jobs of the type {@code turn.call} have no limit and take no slot. A draining
 * gateway takes no more jobs. It hands over the runs of automations at once, and their turns continue.
 * @param id ID of a job, assigned by the gateway.
 * @param type Kind of work of a job, for example {@code webhook.deliver}. New versions of the gateway add types.
 * @param state State of a job. See {@link JobState}.
 * @param priority Urgency of a job. Of the jobs that are due, the more urgent ones run first. See {@link JobPriority}.
 * @param attempts Number of attempts that have begun.
 * @param progress Finished share of the work, from 0 to 1.
 * @param message Current step of the work, or the reason why the job waits. Absent if there is none. Optional.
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
    /** Current step of the work, or the reason why the job waits. Absent if there is none. Optional. */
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
