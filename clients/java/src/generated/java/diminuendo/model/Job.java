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
    Instant endedAt) {}
