using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Reviews", #{ description: "Reviews by a second agent, whose findings the gateway tests." })
namespace Diminuendo;

/** ID of a review, assigned by the gateway. */
scalar ReviewId extends Uuid;

/** Number of a finding within its review. */
@minValue(1)
@maxValue(20)
scalar FindingNumber extends int32;

/**
 * State of a review.
 * - `reviewing`: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
 * - `waiting`: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
 * - `testing`: the gateway runs the tests of the findings.
 * - `ready`: the results are complete.
 * - `fixing`: the author has received findings, and its turn has not ended.
 * - `confirming`: the gateway runs the reviewer's tests on the present files.
 * - `stopped`: a user has stopped it before its findings were tested.
 * - `failed`: it has no findings, and `message` has the reason.
 */
union ReviewState {
  "reviewing",
  "waiting",
  "testing",
  "ready",
  "fixing",
  "confirming",
  "stopped",
  "failed",
}

/** A reviewer's statement about a place in the work. */
model Claim {
  /** File that the claim is about, relative to the repository. */
  @minLength(1)
  @maxLength(1000)
  path: string;

  /** Line in the reviewed version of the file. Absent for the whole file. */
  @minValue(1)
  line?: int32;

  /** `high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity. */
  severity: "high" | "medium" | "low";

  /** The fault and the case in which it occurs, in one to three sentences. */
  @minLength(1)
  @maxLength(2000)
  claim: string;
}

/** The last message of a reviewer. */
@published
model ReviewerAnswer {
  /** The findings, most severe first. Empty if there are none. */
  @maxItems(20)
  findings: {
    ...Claim;

    /** New test file that fails because of this fault alone. Absent if the claim is not about behaviour. */
    @minLength(1)
    @maxLength(1000)
    testPath?: string;
  }[];
}

/** Result of a finding's test on one version of the files. */
model FindingRun {
  /**
   * - `failed`: a test of the file has failed, by an assertion or by an error from the tested code.
   * - `passed`: it has run and passed.
   * - `incompatible`: it names something that these files do not have.
   * - `inconclusive`: it does not load, fails because of an error in the test, is flaky, or has not run.
   */
  outcome: "failed" | "passed" | "incompatible" | "inconclusive";

  /** Reason why the test has neither failed nor passed. After a fix, also a warning that other tests now fail. */
  message?: ErrorMessage;

  /** Output of the test command. Of a long one, the part that the test has added; gaps are marked. */
  output: string;
}

/**
 * The reviewer's test of a finding, with its results.
 *
 * A test is one new file of at most 16,000 characters. The failure of another test does not count. The file runs alone if the test command
 * calls a known runner, directly or through a script of the root's `package.json`. The whole command runs instead if the file gives no
 * result alone. With Mocha, one whole run also checks each failure, because other files can have hooks that the test needs.
 *
 * A test runs up to six times. One that takes more than 30 seconds runs less often, but at least twice. The whole command runs only twice,
 * unless its output names the test as failed. A test that a linter rejects before the runner starts has no result.
 */
model FindingTest {
  path: WorkspacePath;

  /** Content of the file, as the reviewer wrote it. */
  source: string;

  /** Result on the reviewed work, without the reviewer's other edits. Absent until it has run. */
  onWork?: FindingRun;

  /**
   * Result on the files before the work: `passed` for a regression, `failed` if the base fails it too, `incompatible` for a fault in new
   * code. Present only for a reproduced finding.
   */
  onBase?: FindingRun;

  /**
   * Result on the files after the author's turn, or at the last retest.
   *
   * A rewind of the fix opens the finding again.
   */
  onFix?: FindingRun;
}

/** A claim, with the gateway's evidence for it. */
model Finding {
  number: FindingNumber;
  ...Claim;

  /**
   * - `pending`: its test has not run yet.
   * - `reproduced`: its test fails in every run on the reviewed work. The test can still expect the wrong thing.
   * - `not_reproduced`: its test passes.
   * - `unchecked`: it has no test with a result, and `message` has the reason.
   */
  proof: "pending" | "reproduced" | "not_reproduced" | "unchecked";

  /** Reason why the finding is unchecked. */
  message?: ErrorMessage;

  /**
   * - `open`: nobody has decided on it.
   * - `dismissed`: a user has dismissed it.
   * - `sent`: the author has received it. It stays so unless it was reproduced and its test has a new result.
   * - `fixed`: the reviewer's test now passes.
   * - `still_failing`: the reviewer's test still fails.
   */
  status: "open" | "dismissed" | "sent" | "fixed" | "still_failing";

  test?: FindingTest;
}

/** A second agent's review of the changes of a session. */
model Review {
  id: ReviewId;

  /** Session whose work is reviewed. Those who can see it can see the review. */
  sessionId: SessionId;

  state: ReviewState;

  /** True if the state is `fixing`, and the author waits for an answer, or in a pause that does not end by itself. */
  needsPerson?: boolean;

  /** Agent that reviews. */
  agentType: AgentType;

  /** Session of the reviewer, which has `metadata.review` and is archived when the reviewer ends. Absent until it exists. */
  reviewerSessionId?: SessionId;

  /** Checkpoint with the reviewed files, to which the lines of the findings refer. */
  checkpoint: GitObjectId;

  /** Whether the files have changed since the review, or since its tests last ran. */
  isOutdated: boolean;

  /** Whether the repository's `autoReview` or a landing has started it. */
  isAutomatic: boolean;

  /** Command that runs the tests. Without one, all findings are unchecked. */
  testCommand?: SetupCommand;

  /** Reason why the review has failed, or why findings were not sent or confirmed. */
  message?: ErrorMessage;

  /** The findings: reproduced ones, then unchecked ones, then those that were not reproduced, each by severity. */
  findings: Finding[];

  /** Sum of the usage of the reviewer's turns. */
  usage?: TurnUsage;

  /** User who started the review, or the turn that it follows. */
  createdBy: UserId;

  /** Time of the start. */
  createdAt: Instant;

  /** Time of the last change. */
  updatedAt: Instant;
}

/** A page of reviews, newest first. */
model ReviewPage is Page<Review>;

/** Text of a user that accompanies a review or its findings. */
@minLength(1)
@maxLength(10000)
scalar ReviewNote extends string;

/** Request body for starting a review. */
model NewReview {
  /** Agent that reviews. By default that of the repository's `autoReview`, else another one than the author if one is set up. */
  agentType?: AgentType;

  /** Mode, model and other options of the reviewer, as in `NewSession`. */
  @Protocol.maxJsonBytes(32768)
  settings?: SettingValues;

  /** Further instructions for the reviewer, such as what to look at. */
  text?: ReviewNote;

  /** Policy for the reviewer's permission requests, as in `TurnRequest`. By default `allow` if the caller may approve requests, else `ask`. */
  permissions?: "ask" | "allow" | "reject";

  /** Credits beyond which the reviewer is stopped. Fails with `INVALID_MESSAGE` if it has no price. */
  maxCost?: CreditAmount;
}

/** The reviewer, size and terms that a review would have. */
model ReviewEstimate {
  /** Agent that would review. */
  agentType: AgentType;

  /** Size of the changes. Without any, a review cannot start. */
  changes: ChangeTotals;

  /** Approximate size of the reviewer's prompt in tokens. The reviewer uses more as it reads files and writes tests. */
  promptTokens: Count;

  /** Credits that its turn reserves. Absent if it reserves none. */
  reservedCredits?: Decimal;

  /** Default policy for its permission requests. */
  permissions: "ask" | "allow";

  /** Whether it runs in a sandbox. */
  isSandboxed: boolean;

  /**
   * True if the caller has a personal key, sign-in or MCP connection that the reviewer does not get, because somebody else has directed the
   * session. Absent otherwise.
   */
  withholdsAccounts?: boolean;

  /** Command that would run the tests. Without one, all findings are unchecked. */
  testCommand?: SetupCommand;
}

/** Findings of one review. */
@minItems(1)
@maxItems(20)
model FindingNumbers is FindingNumber[];

/** Request body for sending findings to the author. */
model FindingsToSend {
  /** The findings. By default all reproduced ones that are neither dismissed nor fixed. */
  numbers?: FindingNumbers;

  /** Text that precedes them in the prompt. */
  text?: ReviewNote;
}

/** Request body for dismissing findings. */
model FindingsToDismiss {
  numbers: FindingNumbers;

  /** False undoes a dismissal. */
  dismissed?: boolean = true;
}

/**
 * Settings by which a session is reviewed whenever a turn completes with new changes, and no other turn follows.
 *
 * No findings are sent if a person has continued the work meanwhile. Neither are they sent if only one person has directed the session and
 * somebody else directs its reviewer, because that would direct an agent with the first person's accounts. Sessions of automations, rooms
 * and integrations get a review but no rounds, and the turns of a comparison get neither. With `maxCost`, the author needs a price too.
 */
model AutoReview {
  /** Agent that reviews. It also reads the new code in the repairs of landings. */
  agentType: AgentType;

  /**
   * Number of times that reproduced findings go to the author without a person. If all are fixed while rounds remain, the work is reviewed
   * again. With 0, findings only wait for a person.
   */
  @minValue(0)
  @maxValue(5)
  maxRounds: int32;

  /** Credits that the reviews and fixes of one piece of work may cost together. Fails with `INVALID_MESSAGE` if the reviewer has no price. */
  maxCost?: CreditAmount;
}

/**
 * Makes each run review the pull request of its webhook from GitHub, GitLab or Gitea. The prompt describes the task of the pull request,
 * the automation's agent reviews it in a sandbox, and the findings are the result. Excludes `steps`, the session `own`, labels and the post
 * `pullRequest`.
 */
model AutomationReview {
  /** Registered repository of the pull requests. A run for any other fails. */
  repositoryId: RepositoryId;
}

/** A review of this session was started or has changed. Read the review for its findings. */
@event
@durable
@chapter("Git")
model ReviewUpdated {
  ...SessionEvent<"review.updated">;
  reviewId: ReviewId;
  state: ReviewState;
}

/** Data of a journal entry about a review. */
model ReviewEntry {
  reviewId: ReviewId;
}

/** Entries about reviews. Their subject is `sessions/{sessionId}`, the session whose work is reviewed. */
@journalEntries
model ReviewEntries {
  /** A review was started. */
  @withoutContent
  `review.created`: ReviewEntry;

  /** The results of a review are complete, or those of a fix. */
  @withoutContent
  `review.ready`: ReviewEntry;

  /** A review has failed. */
  @withoutContent
  `review.failed`: ReviewEntry;

  /** Findings were dismissed or opened again. */
  @withoutContent
  `review.changed`: ReviewEntry;

  /** A user has sent findings to the author. */
  @withoutContent
  `review.sent`: ReviewEntry;

  /** The tests of a review were started again. */
  @withoutContent
  `review.retested`: ReviewEntry;

  /** A review was stopped. */
  @withoutContent
  `review.stopped`: ReviewEntry;
}

@route("/api/v1/sessions/{sessionId}")
@tag("Reviews")
interface Reviews {
  /**
   * Starts a review. The reviewer gets a copy of the present files, the user's prompts and the diff, but none of the author's messages.
   * Fails with `INVALID_STATE` if another review is running, if the session has no changes in a git repository, or if it began
   * from a pull request and the reviewer has no sandbox.
   */
  @post
  @route("/reviews")
  @permission(Permission.sessionCreate, Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.SESSION_ARCHIVED, ErrorCode.AGENT_NOT_FOUND, ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.BUDGET_EXCEEDED
  )
  create(@path sessionId: SessionId, ...SlowRequest, @body body: NewReview): Created<Review> | InProgress | Problem;

  /** Estimates a review. Fails with `INVALID_STATE` if the workspace is not a git repository, or if a required sandbox is missing. */
  @get
  @route("/review-estimate")
  @permission(Permission.sessionCreate, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.INVALID_STATE, ErrorCode.AGENT_NOT_FOUND)
  estimate(
    @path sessionId: SessionId,

    /** Agent that would review, with the default of `NewReview`. */
    @query agentType?: AgentType,

    /** If false, uses the newest checkpoint, and reads no working file. */
    @query takeCheckpoint?: boolean = true,
  ): ReviewEstimate | Problem;

  /** Lists the reviews of a session. The newest comes first. */
  @get
  @route("/reviews")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  list(@path sessionId: SessionId, ...PageRequest): ReviewPage | Problem;

  /** Returns a review. */
  @get
  @route("/reviews/{reviewId}")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND)
  @longRunning(#{
    property: "state",
    running: #["reviewing", "testing", "fixing", "confirming"],
    needsPerson: #["waiting"],
    final: #["ready", "stopped", "failed"],
  })
  read(@path sessionId: SessionId, @path reviewId: ReviewId): Versioned<Review> | NotModified | Problem;

  /**
   * Sends findings to the author. They become its next prompt, with their tests. After that turn, the reviewer's versions of the tests run
   * again. Fails with `INVALID_STATE` while a review of the session is running, or if there is nothing to send.
   */
  @post
  @route("/reviews/{reviewId}/send")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.INVALID_STATE, ErrorCode.SESSION_ARCHIVED, ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.BUDGET_EXCEEDED
  )
  send(@path sessionId: SessionId, @path reviewId: ReviewId, ...IdempotentRequest, @body body: FindingsToSend): Review | Problem;

  /**
   * Dismisses findings. Later reviewers of the session are asked not to repeat them.
   *
   * A reviewer with a person's own accounts does not get the dismissed findings of a review that somebody else has started or directed,
   * because their text could direct it.
   */
  @post
  @route("/reviews/{reviewId}/dismiss")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  dismiss(@path sessionId: SessionId, @path reviewId: ReviewId, ...IdempotentRequest, @body body: FindingsToDismiss): Review | Problem;

  /**
   * Tests the findings again. Runs the tests of the reproduced findings on the present files, for example after a fix by hand. Fails with
   * `INVALID_STATE` while a review of the session is running, or if there are no such findings.
   */
  @post
  @route("/reviews/{reviewId}/retest")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.SESSION_ARCHIVED)
  retest(@path sessionId: SessionId, @path reviewId: ReviewId, ...IdempotentRequest): Review | Problem;

  /** Stops a review. Ends the reviewer's turn, the test runs, the author's turn with its findings, and further rounds. Changes nothing if it has ended. */
  @post
  @route("/reviews/{reviewId}/stop")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  stop(@path sessionId: SessionId, @path reviewId: ReviewId, ...IdempotentRequest): Review | Problem;
}

/** Rules for reviews. */
@requirements("rest")
enum ReviewRules {
  /** Starting a review with an unknown agent fails with `AGENT_NOT_FOUND`, and creates no review. */
  `REST-REVIEW-1`,

  /** The reviewer works in its own session, which cannot push and has none of the author's turns. */
  `REST-REVIEW-2`,
}
