using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Jobs", #{ description: "Work that the gateway does in the background." })
namespace Diminuendo;

/** Kind of work of a job, for example `webhook.deliver`. New versions of the gateway add types. */
@pattern("^[a-z_]{1,50}[.][a-z_]{1,49}$")
scalar JobType extends string;

/** ID of a job, assigned by the gateway. */
scalar JobId extends Uuid;

/** State of a job. */
enum JobState {
  /** Waits for its time, for its turn in the order of the jobs that belong together, for a free place, or for a gateway that knows its type. */
  queued,

  /** Runs. */
  running,

  /** Has ended successfully. */
  done,

  /** The last attempt has failed. The next one follows at `runAt`. */
  failed,

  /** Has failed permanently. The gateway tries it again three times within the next hours, at `runAt`, and then notifies its owner. */
  dead,

  /** Was cancelled. */
  cancelled,
}

/** Urgency of a job. Of the jobs that are due, the more urgent ones run first. */
enum JobPriority {
  high,
  normal,
  low,
}

/**
 * Work that the gateway does in the background, such as a delivery or the run of an automation.
 *
 * A failed job is retried after 5 seconds, and then with exponential backoff. It is dead at once if further attempts are useless, for
 * example because a resource was deleted. A dead job is retried after 1 minute, 10 minutes and 1 hour, and then the journal gets
 * `job.dead`. If the gateway was killed soon after a job began, four times in a row, the job waits first, so that it cannot cause a crash
 * loop. Jobs are removed 30 days after their end, and recurring ones, such as the clock of an automation, at once.
 *
 * Each gateway runs a limited number of jobs at a time, and one tenant gets at most half of them. Test runs of comparisons and reviews have
 * their own limit of four for each gateway, and two for one tenant. Jobs of the type `turn.call` have no limit and take no slot. A draining
 * gateway takes no more jobs. It hands over the runs of automations at once, and their turns continue.
 */
model Job {
  id: JobId;

  type: JobType;
  state: JobState;
  priority: JobPriority;

  /** Number of attempts that have begun. */
  attempts: Count;

  /** Finished share of the work, from 0 to 1. */
  @minValue(0)
  @maxValue(1)
  progress: float64;

  /** Current step of the work, or the reason why the job waits. Absent if there is none. */
  message?: string;

  /** Reason for which the last attempt failed. Absent if it did not fail. */
  error?: string;

  /** User on whose behalf the job runs. Absent if there is none. */
  userId?: UserId;

  /** Time of the next attempt. Absent if there is none, or if it depends on the end of another job. */
  runAt?: Instant;

  /** Time at which the job was added. */
  createdAt: Instant;

  /** Time at which the last attempt began. Absent before the first one. */
  startedAt?: Instant;

  /** Time at which the job ended. */
  endedAt?: Instant;
}

/** A page of jobs, newest first. */
model JobPage is Page<Job>;

/** Request body for running dead jobs again. */
model JobRetry {
  /** Type of the jobs. */
  type: JobType;
}

/** Jobs that run again. */
model RetriedJobs {
  /** Number of jobs. */
  count: Count;
}

/** Data of the journal's entries about jobs. Their subject is `jobs/{id}`, and `jobs` for several jobs. */
@journalEntries
model JobEntries {
  /** A job has failed permanently, although the gateway has tried it again. */
  `job.dead`: JobEntryData;

  /** A job was cancelled by a user. */
  `job.cancelled`: JobEntryData;

  /** A user lets a job, or all dead jobs of a type, run again. */
  `job.retried`: JobEntryData;
}

/** Data of entries about jobs. */
model JobEntryData {
  /** Type of the jobs. */
  type: JobType;

  /** User on whose behalf the job runs. */
  userId?: UserId;
}

/**
 * Jobs: work that the gateway does in the background. A job survives restarts of the gateway, and is tried again when it fails: up to 10
 * times within a day. The gateway removes jobs 30 days after their end, and some types as soon as they are done.
 */
@route("/api/v1/jobs")
@tag("Jobs")
interface Jobs {
  /** Lists the jobs that run on behalf of the caller, newest first. With `automation:manage`, lists all jobs of the tenant. */
  @summary("Lists jobs")
  @get
  @permission(Permission.automationRead)
  list(
    ...PageRequest,

    /** State of the jobs. All by default. */
    @query state?: JobState,

    /** Type of the jobs. All by default. */
    @query type?: JobType,
  ): JobPage | Problem;

  /** Returns a job. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `automation:manage`. */
  @get
  @route("/{jobId}")
  @permission(Permission.automationRead)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(#{ property: "state", running: #["queued", "running", "failed"], final: #["done", "dead", "cancelled"] })
  read(@path jobId: JobId): Versioned<Job> | NotModified | Problem;

  /**
   * Cancels a job. If it is running, it is interrupted, and its result is discarded. Cancelling a cancelled job changes nothing. Fails with
   * `CONFLICT` if the job has ended otherwise, or if a schedule, a turn, a comparison or a review depends on it: stop that instead.
   */
  @post
  @route("/{jobId}/cancel")
  @permission(Permission.automationWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  cancel(@path jobId: JobId, ...IdempotentRequest): Job | Problem;

  /**
   * Runs a job now that waits, is dead or was cancelled. Fails with `CONFLICT` if it is running or done, or if another job has taken its
   * place.
   */
  @summary("Retries a job")
  @post
  @route("/{jobId}/retry")
  @permission(Permission.automationWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  retry(@path jobId: JobId, ...IdempotentRequest): Job | Problem;

  /** Runs all dead jobs of a type again: those of the caller, and with `automation:manage` those of the tenant. */
  @summary("Retries dead jobs")
  @post
  @route("/retry")
  @permission(Permission.automationWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFLICT)
  retryAll(...IdempotentRequest, @body body: JobRetry): RetriedJobs | Problem;
}
