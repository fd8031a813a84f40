using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Comparisons", #{ description: "Attempts of several agents at one task, which test each other." })
namespace Diminuendo;

/** ID of a comparison, assigned by the gateway. */
scalar ComparisonId extends Uuid;

/** ID of a test run, unique within its comparison. */
@minLength(1)
@maxLength(200)
scalar TestRunId extends string;

/** Files in a comparison: `base` for those before the task, or the session ID of an attempt. */
@pattern("^(base|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$")
scalar ComparisonSide extends string;

/**
 * State of a comparison.
 * - `running`: at least one attempt has not ended.
 * - `testing`: all attempts have ended, and test runs remain.
 * - `ready`: the results are complete.
 * - `stopped`: a user has stopped it.
 * - `kept`: a user has kept one attempt.
 */
union ComparisonState {
  "running",
  "testing",
  "ready",
  "stopped",
  "kept",
}

/**
 * Status of a test run.
 * - `pending`, `running`: it has not ended.
 * - `passed`, `failed`: the result of the test command.
 * - `incompatible`: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
 * - `timed_out`: the command exceeded the repository's `testTimeLimitMs`.
 * - `error`: the command could not run, for example because the set-up failed, or its failure did not repeat.
 * - `cancelled`: it was stopped, or one of its attempts did not complete.
 */
union TestRunStatus {
  "pending",
  "running",
  "passed",
  "failed",
  "incompatible",
  "timed_out",
  "error",
  "cancelled",
}

/**
 * Reason why a test run has neither passed nor failed.
 * - `disk_full`: the gateway's disk was full.
 * - `setup_failed`: the set-up command has failed.
 * - `not_run`: the test command could not start, lacks a program, or was killed.
 */
union TestRunCause {
  "disk_full",
  "setup_failed",
  "not_run",
}

/**
 * One run of the test command, on one combination of code and tests.
 *
 * Runs share the result of the set-up command, unless they differ in a file that it has read. They also share the tenant's downloads of
 * npm, pnpm and pip. Before a run reuses a workspace, all changes of the previous run are undone, also in dependencies, `.git` and the home
 * folder.
 *
 * A combination that passes runs once. One that fails runs twice, and up to six times if that fits into ten seconds and the runner names
 * its failed tests. A missing name counts as `failed` instead of `incompatible` if it only reads as `undefined`, or if the output is too
 * long to be stored whole.
 */
model TestRun {
  id: TestRunId;

  /** Origin of the tests: `base` for the existing ones, or the session ID of an attempt. */
  of: ComparisonSide;

  status: TestRunStatus;

  /** Whether the tests passed. Null unless `status` is `passed` or `failed`. */
  passed: boolean | null;

  /** Names that the tests use and the code does not have. */
  missingNames?: string[];

  /** Exit code of the command. Absent if it did not exit by itself. */
  exitCode?: int32;

  /** Duration of the command in milliseconds. */
  durationMs?: Count;

  /** Present if the status is `error` because the machine or the set-up has kept the tests from giving a result. */
  cause?: TestRunCause;

  /** Reason why the run has no result. */
  message?: ErrorMessage;

  /** Output of the command. Within a comparison, at most its last 2,000 characters; in a list of comparisons, empty. */
  output: string;

  /** True if the command wrote more than `output` contains. Absent otherwise. */
  outputTruncated?: boolean;
}

/** A test file that an attempt has changed. */
model TestChange {
  path: WorkspacePath;

  /** Kind of change. `extended` only adds to the file; `modified` also changes or removes existing lines. */
  change: "created" | "extended" | "modified" | "deleted" | "renamed";

  /** Names of the tests that the attempt has removed. */
  removedTests: string[];

  /** Names of the tests that the attempt has marked as skipped. */
  skippedTests: string[];
}

/** Summary of the test runs that concern an attempt. */
model AttemptVerdict {
  /** Result of its code on the tests from before the task. `failed_before`: they fail without its change as well. */
  existingTests: "passed" | "failed" | "failed_before" | "unknown";

  /**
   * Evidence from the attempt's own tests.
   * - `fail_before`: they pass with its change and fail without it.
   * - `need_change`: they pass with its change, and without it only lack its new names.
   * - `pass_before`: they also pass without its change, and so prove nothing about it.
   * - `failing`: they fail with its change.
   * - `none`: it has written no tests.
   * - `unknown`: a run has no result.
   */
  ownTests: "fail_before" | "need_change" | "pass_before" | "failing" | "none" | "unknown";

  /** Results of its code on the tests of the other attempts. */
  othersTests: {
    /** Number of attempts whose tests it passes. */
    passed: Count;

    /** Number of attempts whose tests it fails. */
    failed: Count;

    /** Number of attempts whose tests give no verdict on it. */
    inconclusive: Count;
  };
}

/** The work of one agent in a comparison. */
model Attempt {
  /** Session of the attempt, a fork of the comparison's session. */
  sessionId: SessionId;

  /** Display name of the attempt. */
  name: SessionName;

  agentType: AgentType;

  /** Settings that the attempt was started with. */
  settings?: SettingValues;

  /** State of its turn. `waiting`: the attempt's session needs a permission or an answer, or has a pause that only a person ends. */
  state: "starting" | "running" | "waiting" | "completed" | "failed" | "stopped";

  /** Reason why the attempt has failed. */
  error?: ErrorMessage;

  /** Duration of its turns in milliseconds. */
  durationMs?: Count;

  /** Sum of the usage of its turns in this comparison. */
  usage?: TurnUsage;

  /** Size of its changes. Absent until it has ended. */
  changes?: ChangeTotals;

  /** Test files that it has changed. Absent until it has ended. */
  testChanges?: TestChange[];

  /** Runs of its code, one for each set of tests. */
  tests: TestRun[];

  /** Summary of the runs. Absent if the attempt is not tested. */
  verdict?: AttemptVerdict;

  /** Origins of the tests that it fails although they pass with their own code. Feedback sends these. Absent if the attempt is not tested. */
  provenFailures?: ComparisonSide[];
}

/** Attempts at one task, with the results of each attempt's code on the existing tests and on the tests of every attempt. */
model Comparison {
  id: ComparisonId;

  /** Session that the attempts were forked from. The comparison is visible to those who can see this session. */
  sessionId: SessionId;

  /** Display name of the comparison. */
  name: SessionName;

  /** Prompt that every attempt received. */
  text: Prompt;

  state: ComparisonState;

  /** True while an attempt is `waiting`. */
  needsPerson?: boolean;

  /** Number of the round that the results belong to. Feedback and retesting each begin a new one. */
  @minValue(1)
  round: safeint;

  /** Registered repository of the session. */
  repositoryId?: RepositoryId;

  /** Test command of this round. Without one, only changes and cost are compared. */
  testCommand?: SetupCommand;

  /** Advice for people, such as how to add a test command. */
  hint?: string;

  /** Session of the attempt that was kept. */
  keptSessionId?: SessionId;

  /** User who started the comparison. */
  createdBy: UserId;

  /** Time of the start. */
  createdAt: Instant;

  /** Time of the last change. */
  updatedAt: Instant;

  /** The code before the task. */
  base: {
    /** Runs of that code, one for each set of tests. */
    tests: TestRun[];
  };

  /** The attempts, in the order of the request. */
  attempts: Attempt[];
}

/** A page of comparisons, newest first. */
model ComparisonPage is Page<Comparison>;

/** Agent and settings of an attempt to start. */
model NewAttempt {
  agentType: AgentType;

  /** Mode, model and other options of the agent, as in `NewSession`. */
  @Protocol.maxJsonBytes(32768)
  settings?: SettingValues;

  /** Display name of the attempt. By default it is named after its agent. */
  name?: SessionName;
}

/** Request body for starting a comparison. */
model NewComparison {
  ...PickProperties<NewTurn, "text" | "attachments">;

  /** Sequence number of the last event that the attempts begin with. By default, they begin with the whole log. */
  @minValue(1)
  seq?: safeint;

  /** Attempts to start. An agent may occur several times. */
  @minItems(2)
  @maxItems(4)
  attempts: NewAttempt[];

  /** Policy for the agents' permission requests, as in `TurnRequest`. */
  permissions?: "ask" | "allow" | "reject" = "ask";
}

/** Request body for estimating a comparison. */
model ComparisonEstimateRequest {
  /** Session that the attempts would be forked from. */
  sessionId?: SessionId;

  /** Repository of a new task. With `sessionId`, any other than that of the session fails with `NOT_FOUND`. */
  repositoryId?: RepositoryId;

  /** Project of a new task. */
  projectId?: ProjectId;

  ...PickProperties<NewComparison, "attempts">;
}

/** Reservation for one attempt. */
model AttemptEstimate {
  agentType: AgentType;

  /** Display name of the attempt, if the request has one. */
  name?: SessionName;

  /** Credits that its turn reserves. Absent if it reserves none. */
  reservedCredits?: Decimal;
}

/** Credits and test runs that a comparison needs. */
model ComparisonEstimate {
  /** Credits that all attempts reserve together. Absent if they reserve none. */
  reservedCredits?: Decimal;

  /** The attempts, in the order of the request. */
  attempts: AttemptEstimate[];

  /** Maximum number of test runs: (n + 1)² for n attempts, or 0 without a test command. */
  testRuns: Count;

  /** Test command of the repository. */
  testCommand?: SetupCommand;

  /** Advice for people, such as how to add a test command. */
  hint?: string;
}

/** Request body that names an attempt of a comparison. */
model AttemptReference {
  /** Session of the attempt. */
  sessionId: SessionId;
}

/** A page of the files that differ between two sides of a comparison, sorted by path. */
model ComparedFilePage {
  ...Page<ChangedFile>;

  /** Size of the changes of all pages. */
  totals: ChangeTotals;
}

// Parameters that name two sides of a comparison.
alias ComparedSides = {
  /** Side with the earlier files: `base`, or the session ID of an attempt. */
  @query from: ComparisonSide;

  /** Side with the new files: `base`, or the session ID of an attempt. */
  @query to: ComparisonSide;
};

/** A comparison that began in this session was started or has changed. Read the comparison for its results. */
@event
@durable
@chapter("Git")
model ComparisonUpdated {
  ...SessionEvent<"comparison.updated">;
  comparisonId: ComparisonId;
  state: ComparisonState;
}

/** Data of a journal entry about a comparison. */
model ComparisonEntry {
  comparisonId: ComparisonId;
}

/** Data of a journal entry about an attempt. */
model AttemptEntry {
  ...ComparisonEntry;

  /** Session of the attempt. */
  attemptSessionId: SessionId;
}

/** Entries about comparisons. Their subject is `sessions/{sessionId}`, the session that the attempts were forked from. */
@journalEntries
model ComparisonEntries {
  /** A comparison was started. */
  @withoutContent
  `comparison.created`: ComparisonEntry;

  /** The results of a round are complete. */
  @withoutContent
  `comparison.ready`: ComparisonEntry;

  /** An attempt was sent its failures. */
  @withoutContent
  `comparison.feedback_sent`: AttemptEntry;

  /** The tests of a comparison were started again. */
  @withoutContent
  `comparison.retested`: ComparisonEntry;

  /** An attempt was kept. */
  @withoutContent
  `comparison.kept`: AttemptEntry;

  /** A comparison was stopped. */
  @withoutContent
  `comparison.stopped`: ComparisonEntry;
}

@route("/api/v1")
@tag("Comparisons")
interface Comparisons {
  /**
   * Starts a comparison. Each attempt is a fork of the session that receives the prompt. For a new task, create a session without turns
   * first. If an agent is unknown, or credits or a budget do not cover all attempts together, nothing is created.
   *
   * A comparison continues after a restart of the gateway. Changes are compared only in a git repository, and without the files that
   * checkpoints skip. If a later turn or a rewind changes the files of an attempt, its results are outdated until a retest.
   */
  @post
  @route("/sessions/{sessionId}/comparisons")
  @permission(Permission.sessionCreate, Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.FILE_NOT_FOUND,
    ErrorCode.INVALID_STATE, ErrorCode.SESSION_ARCHIVED, ErrorCode.AGENT_NOT_FOUND, ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.BUDGET_EXCEEDED
  )
  create(@path sessionId: SessionId, ...SlowRequest, @body body: NewComparison): Created<Comparison> | InProgress | Problem;

  /** Estimates a comparison. Returns the credits that it would reserve and the number of its test runs, and changes nothing. */
  @post
  @route("/comparisons/estimate")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.AGENT_NOT_FOUND)
  estimate(...IdempotentRequest, @body body: ComparisonEstimateRequest): ComparisonEstimate | Problem;

  /** Lists comparisons, newest first. */
  @get
  @route("/comparisons")
  @permission(Permission.sessionRead)
  list(
    ...PageRequest,

    /** Lists only comparisons that began in this session, or have it as an attempt. */
    @query sessionId?: SessionId,

    /** Lists only comparisons in this state. */
    @query state?: ComparisonState,
  ): ComparisonPage | Problem;

  /** Returns a comparison. */
  @get
  @route("/comparisons/{comparisonId}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(#{ property: "state", running: #["running", "testing"], final: #["ready", "stopped", "kept"] })
  read(@path comparisonId: ComparisonId): Versioned<Comparison> | NotModified | Problem;

  /** Returns a test run. It has the whole stored output. */
  @get
  @route("/comparisons/{comparisonId}/runs/{runId}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  readRun(@path comparisonId: ComparisonId, @path runId: TestRunId): TestRun | Problem;

  /** Lists the files that differ between two attempts, or between the base and an attempt. Fails with `INVALID_STATE` until they have ended. */
  @summary("Lists changes between attempts")
  @get
  @route("/comparisons/{comparisonId}/changes")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE)
  changes(@path comparisonId: ComparisonId, ...ComparedSides, ...PageRequest): ComparedFilePage | Problem;

  /** Returns the diff of one file between two attempts, or between the base and an attempt. */
  @summary("Compares a file between attempts")
  @get
  @route("/comparisons/{comparisonId}/changes/diff")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE, ErrorCode.INVALID_STATE)
  diff(
    @path comparisonId: ComparisonId,
    ...ComparedSides,

    /** Path of the file. */
    @query @minLength(1) path: WorkspacePath,

    /** Earlier path of a renamed file. */
    @query @minLength(1) oldPath?: WorkspacePath,
  ): FileDiff | Problem;

  /**
   * Sends failed tests to an attempt. Its next prompt has the output and the source of the existing tests and the others' tests that it fails.
   * The attempts are then compared again. Fails with `INVALID_STATE` if it has no such failures.
   */
  @post
  @route("/comparisons/{comparisonId}/feedback")
  @permission(Permission.sessionWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE,
    ErrorCode.SESSION_ARCHIVED, ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.BUDGET_EXCEEDED
  )
  feedback(@path comparisonId: ComparisonId, ...IdempotentRequest, @body body: AttemptReference): Comparison | Problem;

  /** Compares the attempts again. Uses their present files and the repository's present test command. */
  @post
  @route("/comparisons/{comparisonId}/retest")
  @permission(Permission.sessionWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE)
  retest(@path comparisonId: ComparisonId, ...IdempotentRequest): Comparison | Problem;

  /**
   * Keeps an attempt. Its session gets the name of the comparison, unless somebody has renamed it. The sessions of the other attempts are
   * archived, and so is the original session if it has no turns and no changes.
   */
  @post
  @route("/comparisons/{comparisonId}/keep")
  @permission(Permission.sessionArchive, Permission.sessionWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE)
  keep(@path comparisonId: ComparisonId, ...SlowRequest, @body body: AttemptReference): Comparison | InProgress | Problem;

  /** Stops a comparison. Ends the turns of its attempts and its test runs. */
  @post
  @route("/comparisons/{comparisonId}/stop")
  @permission(Permission.sessionWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE)
  stop(@path comparisonId: ComparisonId, ...IdempotentRequest): Comparison | Problem;
}

@requirements("rest")
enum ComparisonRules {
  /** Starting a comparison with an unknown agent fails with `AGENT_NOT_FOUND`, and creates no comparison. */
  `REST-COMPARISON-1`,

  /**
   * Each attempt runs the prompt with its own agent on its own files. Without a test command, the comparison becomes `ready` with a `hint`,
   * no test runs and, in a git repository, the changes of each attempt.
   */
  `REST-COMPARISON-2`,

  /** Keeping an attempt archives the sessions of the other attempts, and not its own. */
  `REST-COMPARISON-3`,

  /** Stopping a comparison stops the turns of its attempts. */
  `REST-COMPARISON-4`,

  /**
   * `provenFailures` of a tested attempt names the origins of the tests that it fails although they pass with their own code: `base`, or
   * other attempts that have changed the tests. It names no others.
   */
  `REST-COMPARISON-5`,
}
