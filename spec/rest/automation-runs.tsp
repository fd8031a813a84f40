using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/**
 * Status of a run.
 * - `queued`: it waits for its start, for example until an earlier run has ended.
 * - `running`: the agent works.
 * - `waiting`: a step of the workflow waits for the decision of a person.
 * - `succeeded`: the agent has finished its work.
 * - `failed`: `error` has the reason.
 * - `cancelled`: a user has cancelled the run, stopped its turn, or rejected a step.
 * - `skipped`: an earlier run had not ended.
 * - `missed`: the gateway was not running at the planned time.
 */
enum RunStatus {
  queued,
  running,
  waiting,
  succeeded,
  failed,
  cancelled,
  skipped,
  missed,
}

/** Cause of a run: a trigger, or a user who has started it. */
enum RunCause {
  schedule,
  interval,
  event,
  webhook,
  user,
}

/**
 * Reason why a run has failed.
 *
 * A run or step also fails with `OUTPUT_INVALID` if a push to the repository of its project fails. A later successful push makes up for
 * that, except for a tag or a deletion that the gateway has rejected. Pushes to other repositories do not count. No push counts with the
 * post `pullRequest`, where the gateway pushes the work itself.
 */
model RunError {
  /**
   * Code of the turn's error. `UPSTREAM_TIMEOUT` if the run exceeded `timeoutMinutes`, `BUDGET_EXCEEDED` if it exceeded a cost limit,
   * `OUTPUT_INVALID` if the `stopReason` of its `turn_complete` is not `end_turn`, or that event has an `emptyReason`.
   */
  code: ErrorCode;

  message: ErrorMessage;
}

/**
 * A run of an automation.
 *
 * A run continues after a restart of the gateway, or on another gateway of a cluster. The time and cost limits apply to all steps of a
 * workflow together. A run whose agent waits for an answer holds up the queue until `timeoutMinutes`, but the wait for a usage limit does
 * not count towards that time.
 *
 * If the provider is overloaded, briefly unavailable or limits the rate, the gateway repeats the run with a backoff from 5 seconds to 9
 * minutes. Only the last failure is reported and counted. A repeated workflow keeps the steps that have succeeded, with their approvals. It
 * repeats a changed step and those that follow it, and all steps after a change of how its agents work, for example of `agentType`.
 */
model RecordedRun {
  id: AutomationRunId;
  automationId: AutomationId;
  status: RunStatus;
  cause: RunCause;

  /** Time for which the run was planned, or at which its cause occurred. */
  plannedAt: Instant;

  /** Reason why the run does not start although it is the next one. Absent for other runs. */
  heldBy?: RunHold;

  /**
   * True if it is `running`, and its agent waits for an answer, or in a pause that does not end by itself. Only present when a single run is
   * read.
   */
  needsPerson?: boolean;

  /** Run that this one repeats, with the same input. Absent for a first run. */
  retryOf?: AutomationRunId;

  /** Run that repeats this one. Absent if there is none. */
  retriedBy?: AutomationRunId;

  /** Whether `retry` can repeat the run. */
  retryable?: true;

  /** Session in which the agent works. Absent before it was created, and for workflows. */
  sessionId?: SessionId;

  /** Turn of the agent. Absent before it was accepted, and for workflows. */
  turnId?: TurnId;

  /** Steps of a workflow. Absent for other automations, in lists, and in the responses to `run` and `cancel`. */
  steps?: RecordedStep[];

  /**
   * Last message of the agent; for a workflow, in the last step. It ends with `…` if it was shortened. Absent if there is no answer, or if
   * the caller cannot see a session of the run.
   */
  @maxLength(500)
  answer?: string;

  /** Whether the agent has answered that there is nothing to report. */
  nothingToReport?: true;

  /** Whether the run is `cancelled` because a step was rejected. */
  rejected?: true;

  /** The result at GitHub. Absent unless the run has succeeded and its automation posts there. */
  github?: GithubPost;

  /** Start time. Absent if the run has not started. */
  startedAt?: Instant;

  /** End time. Absent if the run has not ended. */
  endedAt?: Instant;

  /** Cost in credits, whether or not they were charged. Absent if the run has not ended, or if its turns were free. */
  cost?: Decimal;

  /** Reason of the failure. Absent for other runs. */
  error?: RunError;
}

/** A page of runs, newest first. */
model RecordedRunPage is Page<RecordedRun>;

@route("/api/v1/automation-runs")
@tag("Automations")
interface AutomationRuns {
  /** Returns a run. */
  @get
  @route("/{runId}")
  @permission(Permission.automationRead)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(#{
    property: "status",
    running: #["queued", "running"],
    needsPerson: #["waiting"],
    final: #["succeeded", "failed", "cancelled", "skipped", "missed"],
  })
  read(@path runId: AutomationRunId): RecordedRun | Problem;

  /**
   * Cancels a run, and stops its turn. Fails with `INVALID_STATE` if the run has ended. For automations of others, requires
   * `automation:manage`.
   */
  @post
  @route("/{runId}/cancel")
  @permission(Permission.automationWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT)
  cancel(@path runId: AutomationRunId, ...IdempotentRequest): RecordedRun | Problem;

  /**
   * Adds a run that repeats a failed, cancelled or skipped one, with its input and the current settings of the automation. It starts even if
   * the automation is paused. A workflow keeps the steps that have succeeded, unless they were changed. Only the creator of the automation
   * can repeat a run. Fails with `INVALID_STATE` if the run is not `retryable`, and with `RATE_LIMITED` if the queue is full.
   */
  @summary("Repeats a run")
  @post
  @route("/{runId}/retry")
  @permission(Permission.automationWrite, Permission.sessionCreate, Permission.sessionWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT)
  retry(@path runId: AutomationRunId, ...IdempotentRequest): Accepted<RecordedRun> | Problem;
}

/** Entries about automations. Their subject is `automations/{automationId}`. */
@journalEntries
model AutomationEntries {
  /** An automation was created. */
  `automation.created`: {};

  /** The settings of an automation were changed. */
  `automation.changed`: {};

  /** An automation was paused, by a user, after repeated failures, or because its creator cannot run it any more. */
  `automation.paused`: {};

  /** An automation was resumed. */
  `automation.resumed`: {};

  /** An automation was deleted. */
  `automation.deleted`: {};

  /** A run was added: it starts as soon as it can, or was skipped or missed. */
  `automation_run.created`: {
    ...AutomationRunData;
    cause: RunCause;
  };

  /** Something keeps a queued run from starting. */
  `automation_run.held`: {
    ...AutomationRunData;
    heldBy: RunHold;
  };

  /** A pause does not hold a run any more. */
  `automation_run.released`: AutomationRunData;

  /** A run has started. */
  `automation_run.started`: AutomationRunData;

  /** A run waits for the decision of a person. */
  `automation_run.waiting`: AutomationRunData;

  /** A user has approved or rejected a step of a run. */
  `automation_run.decided`: {
    ...AutomationRunData;
    approved: boolean;
  };

  /** A run has succeeded. */
  `automation_run.succeeded`: AutomationRunData;

  /** The result of a run was posted at GitHub. */
  `automation_run.posted`: {
    ...AutomationRunData;

    /** Its page at GitHub. */
    @maxLength(2000)
    url: string;
  };

  /** A run has failed. */
  `automation_run.failed`: {
    ...AutomationRunData;
    code: ErrorCode;
  };

  /** A run was cancelled. */
  `automation_run.cancelled`: AutomationRunData;
}

/** Data of entries about runs. */
model AutomationRunData {
  runId: AutomationRunId;
}
