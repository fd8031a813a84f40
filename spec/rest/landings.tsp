using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Landings", #{ description: "Approved work, which the gateway tests, repairs and merges into its base." })
namespace Diminuendo;

/** Name that groups the landings of one plan: one line, without spaces at its ends. */
@minLength(1)
@maxLength(200)
@pattern("^\\S(.*\\S)?$")
scalar LandingJob extends string;

/** Prompt for work that is approved in advance. */
@minLength(1)
@maxLength(50000)
scalar LandingTask extends string;

/** A path, or a pattern as in `.gitignore`, for tests or their settings. */
@minLength(1)
@maxLength(500)
scalar ChangeableTests extends string;

/** ID of a landing, assigned by the gateway. */
scalar LandingId extends Uuid;

/**
 * Way in which a landing reaches its base.
 * - `folder`: the gateway merges into the branch of the repository's folder.
 * - `remote`: it pushes the merge to the branch at the git server.
 * - `pull_request`: it opens or updates a pull request, and merges that.
 */
union LandingWay {
  "folder",
  "remote",
  "pull_request",
}

/**
 * State of a landing. The last three are final.
 * - `queued`: it waits for other landings of the same repository and base.
 * - `waiting`: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
 * - `working`: the session's agent does its task.
 * - `testing`: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together
 *   with other landings.
 * - `reviewing`: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
 * - `repairing`: the session's agent resolves conflicts, or works on failures and comments.
 * - `checking`: the work is being pushed, or its pull request waits for checks and reviews.
 * - `merging`: the gateway writes the base, or the server's merge queue has the pull request.
 * - `held`: a person has to approve or stop it.
 * - `landed`: the base has the work.
 * - `ready`: the checks of the pull request have passed, and `stopBeforeMerge` leaves it open.
 * - `stopped`: it has ended without a merge.
 */
union LandingState {
  "queued",
  "waiting",
  "working",
  "testing",
  "reviewing",
  "repairing",
  "checking",
  "merging",
  "held",
  "landed",
  "ready",
  "stopped",
}

/**
 * Reason why a landing is held or waiting.
 * - `other_tasks`: it waits for a session of `after`, or because three tasks of its job are working. It is held while such a session is
 *   deleted, is archived without having landed, or has a stopped landing.
 * - `task_failed`: the turn of its task has failed or changed nothing.
 * - `unread`: a task or a repair has new code, which neither the approved work nor the base explains, and which nobody has read. That is
 *   also the reason if its reviewer has failed, or has given no valid answer.
 * - `findings`: a review has findings that the agent cannot be asked to repair. `findings` of the landing lists them.
 * - `tests_changed`: new code cannot go to the reviewer, because it has removed or skipped tests, passes only without the approved tests,
 *   or has changed tests that cannot be run.
 * - `protected_files`: a task or a repair has changed hooks or CI files, or new code for the reviewer has changed files that select the tests.
 * - `repair_failed`: the agent's turn has failed, changed nothing, left conflicts, or undone the work.
 * - `changed`: code has changed for a comment, or somebody else has pushed or edited files. After the restore of a backup, it is also the
 *   reason if the base has a newer commit with the same subject.
 * - `base_fails`: the base fails without the work. The landing waits.
 * - `timed_out`: the tests of the base exceed their time limit without the work. The landing waits.
 * - `base_moves`: others have changed the base during three of its test runs. The landing waits, and tries again.
 * - `disk_full`: the gateway's disk is full. The landing waits, unless that happened during a repair.
 * - `setup_failed`: the set-up command has failed twice. The landing waits if a server is unreachable, or if the base has the same failure.
 * - `not_run`: the test command could not start, lacks a program, or was killed. The landing waits if the base has the same failure.
 * - `no_tests`: after a task or a repair, the test command succeeds without running a test, although it ran some before.
 * - `flaky`: a test that the work adds has failed, and then passed. Approving the same files accepts that.
 * - `limit`: the rounds, credits or minutes are used up.
 * - `checks`: checks are missing or cancelled for 10 minutes, or make no progress for 6 hours.
 * - `blocked`: something else prevents the next step, such as a permission or a rule of the server. It is also the reason if the server
 *   is unreachable for 6 hours, if a required review is missing for 7 days, or after the restore of a backup.
 */
union HoldReason {
  "other_tasks",
  "task_failed",
  "unread",
  "tests_changed",
  "protected_files",
  "findings",
  "repair_failed",
  "changed",
  "base_fails",
  "timed_out",
  "base_moves",
  "disk_full",
  "setup_failed",
  "not_run",
  "no_tests",
  "flaky",
  "limit",
  "checks",
  "blocked",
}

/** The progress of a landing. */
model LandingStatus {
  id: LandingId;
  state: LandingState;

  /** Present while it is held or waiting. */
  reason?: HoldReason;

  /** Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text. */
  message?: ErrorMessage;

  /** Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary. */
  round: Count;

  /** Maximum of `round`. */
  maxRounds: Count;
}

/** Choices for a landing. */
model LandingOptions {
  /** One of `landingWays` of the session's ways to deliver; by default the first. */
  way?: LandingWay;

  /** Maximum number of the agent's turns, for conflicts, failures and comments together. */
  @minValue(0)
  @maxValue(20)
  maxRounds?: int32 = 3;

  /** Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price. */
  maxCost?: CreditAmount;

  /**
   * Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
   * in advance, and otherwise unlimited.
   */
  @minValue(1)
  @maxValue(1440)
  maxMinutes?: int32;

  /**
   * Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
   * `autoReview`. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
   * other repair then holds the landing.
   */
  reviewer?: AgentType;

  /** Only for work that is approved in advance: if true, no reviewer reads it, and it lands with `isUnread`. All other checks apply. */
  skipReview?: boolean;

  /**
   * Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
   * the new code as they were. It never permits a change of hooks or CI files.
   */
  @maxItems(100)
  changesTests?: ChangeableTests[];

  /**
   * Answer to those requests for permission that the session's mode and rules leave open during a task or a repair.
   * - `routine`: allows edits of ordinary files in the working tree, the commands of git that only read, and the repository's accepted
   *   commands, matched exactly. Anything else waits for a person, including edits of `.git`, hooks, agents' settings, and symlinks that
   *   lead out. It acts like `ask` if the landing's approver may not approve requests, or if an agent without a sandbox gets comments of
   *   a pull request.
   * - `ask`: waits for a person.
   * - `allow`: allows each request once.
   * - `reject`: rejects each request.
   */
  permissions?: "routine" | "ask" | "allow" | "reject" = "routine";

  /**
   * Only for a pull request: if true, it stays open once its checks have passed.
   *
   * Such a landing does not need `credential:manage`.
   */
  stopBeforeMerge?: boolean = false;

  /** Only for a pull request: if true, it is merged even if no check appears. That requires a test command. */
  allowNoChecks?: boolean = false;

  /**
   * Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
   *
   * If the token may not read the access of a commenter, the landing is held once.
   */
  @maxItems(20)
  bots?: ReviewerName[];
}

/** Request body for approving the files of a session. */
model LandingApproval {
  /** Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved. */
  tree?: GitObjectId;
}

/** Request body for rejecting the repair of a held landing. */
model LandingRejection {
  /** Tells the agent what was wrong with the repair, or what to do instead. */
  @minLength(1)
  @maxLength(4000)
  comment: string;
}

/** Request body for letting a reviewer read the new code of a held landing. */
model LandingReview {
  /** Agent that reads it, and the new code of further repairs. By default the landing's reviewer, or else the default of `NewReview`. */
  reviewer?: AgentType;
}

/** Request body for starting a landing. */
model NewLanding {
  ...LandingApproval;

  /**
   * Tree of the working files, to confirm that the caller has read what is left of an earlier landing's repair. Without it, such a session
   * fails with `CONFLICT` and a detail for `/body/confirmUnread`: `must be TO to approve the changes since FROM`. A diff or patch of the
   * session between these two trees shows the unread changes.
   */
  confirmUnread?: GitObjectId;

  /**
   * Prompt for work that is approved in advance. The agent gets it on the newest commit of the base. All changes of the session then count
   * as new code that no person has read. It excludes `tree` and `confirmUnread`.
   */
  task?: LandingTask;

  /**
   * Sessions whose work has to land first, also in other repositories. A merged pull request counts too. Fails with `INVALID_MESSAGE`
   * if the caller cannot read one, or if one waits for this session.
   */
  @maxItems(20)
  after?: SessionId[];

  /** Groups it with the other landings of a plan. Three tasks of one job work at a time. By default that of a stopped landing before it. */
  job?: LandingJob;

  ...LandingOptions;

  /** Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository. */
  @minLength(1)
  @maxLength(65536)
  commitMessage?: string;

  /** Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit. */
  title?: GithubTitle;

  /** Only for a pull request: its description in Markdown. Without `commitMessage`, a new one gets a drafted description by default. */
  body?: GithubText;

  ...SkippedSteps;
}

/** An entry in the history of a landing. */
model LandingStep {
  /** Time of the step. */
  at: Instant;

  /** Kind of the step. `flaky` is a failure that did not repeat, and `fixed` a result of the fix command or of a merge with a fork. */
  kind: "approved" | "task" | "rejected" | "passed" | "failed" | "flaky" | "fixed" | "repair" | "review" | "pushed" | "rerun" | "waiting" | "held" | "ended";

  /** Description for people. */
  text: ErrorMessage;

  /** Excerpt of the output of a failed test run or fix command. Lists of landings omit it. */
  output?: string;
}

/** A finding of a review, and its effect on a landing. */
model LandingFinding {
  reviewId: ReviewId;
  number: FindingNumber;
  ...Claim;

  /**
   * - `listed`: it is unchecked and about approved work, so it blocks nothing.
   * - `pending`: it is reproduced, and its test still has to run on the merge.
   * - `fixed`: its test no longer fails on the merge.
   * - `blocking`: it keeps the work from landing. Approving the held landing dismisses it.
   */
  effect: "listed" | "pending" | "fixed" | "blocking";
}

/** The place of a landing among the others of its repository and base. It names only sessions that the caller may read. */
model LandingQueue {
  /** Number of the landings that the gateway tests or merges before it. */
  ahead: Count;

  /** Number of the landings in its present test run or merge, including itself. Absent if it is in none. */
  batchSize?: Count;

  /** The other sessions of that run or merge. */
  testedWith: SessionId[];

  /** Sessions whose landings it waits for: one that repairs the same files, one that goes first after a failure, or those under test. */
  waitsFor: SessionId[];

  /** Estimated end of the test run that it is in or waits for, from the duration of the last one. It can be in the past. */
  testsEndAt?: Instant;
}

/** Approved work on its way into the base. */
model Landing {
  ...LandingStatus;
  sessionId: SessionId;
  repositoryId: RepositoryId;

  /** First line of the message of its commits. Until its task is done, that is by default the name of the session. */
  subject: string;

  /** Prompt of its task. Lists of landings omit it. */
  task?: LandingTask;

  job?: LandingJob;

  /** Sessions whose work has to land first. It omits one that not all readers of this session may read. */
  after?: SessionId[];

  /** The earlier session that `message` names as the cause of a wait or a hold. It can be a predecessor of one in `after`. */
  waitsFor?: SessionId;

  /** Tests and their settings that the work may change. */
  changesTests?: ChangeableTests[];

  /** True while the agent has not completed its task. Approving the held landing then approves no files, and lets the agent work. */
  isTaskDue?: boolean;

  /** True if the work is approved in advance, and no person has approved its files since. */
  isApprovedInAdvance?: boolean;

  /** True if it goes without a reviewer, so that neither a person nor an agent reads its code. */
  isUnread?: boolean;

  /** Present once the tests that work approved in advance adds or changes have run without its other changes. */
  newTests?: {
    /** False if they pass there, and so do not show that the change works. */
    failWithoutChange: boolean;

    /** Number of the tests that fail there. Absent unless the runner names them. */
    failures?: Count;
  };

  way: LandingWay;

  /** Branch that gets the work. */
  base: string;

  /**
   * Checkpoint of the last approval. Until the merge, the scope `since` of the session's changes shows what has changed since. With
   * `isApprovedInAdvance`, no person has read these files either, so show all changes of the session.
   */
  approvedCheckpoint: GitObjectId;

  /** Commit of the base that has the tested files. Present once it has landed, unless others have merged the work. */
  commit?: GitObjectId;

  /** Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session. */
  repaired?: {
    /** The approved work, merged with the base. It has markers where they conflict. */
    from: GitObjectId;

    /** The tested files. */
    to: GitObjectId;
  };

  /** Present while its task or its repairs have new code that nobody has read. A diff or patch of the session between the two trees shows only that. */
  unread?: {
    /** The work without the new code, merged with the base. It has markers where the two sides do not explain a resolution. */
    from: GitObjectId;

    /** The same files with the new code. */
    to: GitObjectId;

    /** Tree of the working files that have this code, for the approval. If the session has other files, somebody has edited them since. */
    tree: GitObjectId;
  };

  /** The findings of the session's reviews that concern it, without dismissed ones. Absent if there are none. */
  findings?: LandingFinding[];

  /** The discard by which a stop or a rejection has last undone a repair. Undoing that discard restores the repair. */
  discardId?: DiscardId;

  /** Agent that reads the new code of its task and its repairs. Absent if a person has to, or with `isUnread`. */
  reviewer?: AgentType;

  /** True if it is held for conflicts or new code that a `fixCommand` could probably have handled, and the repository had none. */
  lacksFixCommand?: boolean;

  /** True if a retry lets it continue at once: it has `retryAt`, or is held as `blocked`, `setup_failed` or `not_run`. */
  continuesOnRetry?: boolean;

  /**
   * True if it is not held, but cannot continue without a person. Its agent or reviewer waits for an answer, its pull request for a review,
   * or an earlier task is held or not landing. `message` has the reason.
   */
  needsPerson?: boolean;

  /** Present in reads and lists while it is queued, or has its turn to be tested and merged. */
  queue?: LandingQueue;

  /** Present while it is waiting, except for other tasks: the time at which the gateway tries again, unless the cause ends earlier. */
  retryAt?: Instant;

  /** Page of its pull request. */
  pullRequestUrl?: string;

  /** Number of all its repairs. */
  repairs: Count;

  /** Tokens and cost of its task, its repairs and their reviews. Absent if the agents have reported none. */
  usage?: TurnUsage;

  /** Its last 100 steps, oldest first. */
  steps: LandingStep[];

  /** User who has last approved it or rejected its repair, and for whom the gateway merges. */
  approvedBy: UserId;

  /** Time of the first approval. */
  createdAt: Instant;

  /** Time of the last change. */
  updatedAt: Instant;
}

/** A page of landings. */
model LandingPage is Page<Landing>;

/** A landing of this session was started or has changed. */
@event
@durable
@chapter("Git")
model LandingUpdated {
  ...SessionEvent<"landing.updated">;
  landing: LandingStatus;
}

/** Data of a journal entry about a landing. */
model LandingEntry {
  landingId: LandingId;

  /** User who has approved it last. */
  approvedBy: UserId;

  /** Present if it is held or waiting. */
  reason?: HoldReason;
}

/** Entries about landings. Their subject is `sessions/{sessionId}`. */
@journalEntries
model LandingEntries {
  /** A landing was started. */
  @withoutContent
  `landing.created`: LandingEntry;

  /** A landing waits for a person. */
  @withoutContent
  `landing.held`: LandingEntry;

  /** A landing has begun to wait for something other than its work. There is one entry for each cause. */
  @withoutContent
  `landing.waiting`: LandingEntry;

  /** Somebody has asked a landing to run its tests again, or has given it the repository's present commands. */
  @withoutContent
  `landing.retried`: LandingEntry;

  /** A landing that was held for other tasks continues by itself, because they are landing again. */
  @withoutContent
  `landing.resumed`: LandingEntry;

  /** A held landing was approved again. */
  @withoutContent
  `landing.approved`: LandingEntry;

  /** The repair of a held landing was rejected, and the agent tries again. */
  @withoutContent
  `landing.rejected`: LandingEntry;

  /** A reviewer was chosen for the new code of a held landing, which continues. */
  @withoutContent
  `landing.reviewer_chosen`: LandingEntry;

  /** The base has the work of a landing. */
  @withoutContent
  `landing.landed`: LandingEntry;

  /** A landing has left a pull request whose checks have passed. */
  @withoutContent
  `landing.ready`: LandingEntry;

  /** A landing has ended without a merge. */
  @withoutContent
  `landing.stopped`: LandingEntry;
}

@route("/api/v1")
@tag("Landings")
interface Landings {
  /**
   * Lands the work of a session. Commits its files, except personal ones, and records them as approved. The gateway then merges them with
   * the base, tests the result, lets the agent repair it, writes the base, and archives the session. Another prompt or a rewind stops it.
   *
   * Writing the base at a server also requires `credential:manage`, which is checked again at the merge. Fails with `CONFLICT` if the files
   * differ from `tree`. Fails with `INVALID_STATE` if the session has an open landing, no changes or no way to land, or if the way needs
   * a test command that the repository lacks.
   *
   * With `task`, it approves the work in advance. The landing waits for `after`, runs the task, and lets a reviewer read all changes.
   *
   * Guidance during a task or a repair and archiving stop it too. It waits through a usage limit. If the work builds on commits of a folder that are
   * not pushed, push those before you land at the server. Outside of development mode, the base has to be checked out in the folder.
   *
   * Landings that wait for the same folder or server are tested together. Each has its own commit in the base, which moves only to a tested one.
   *
   * It waits for a running review of the session. The test of each reproduced finding has to pass on the merge, unless it is dismissed.
   *
   * If the base of a pull request has moved, the test command tests the new merge. Without a test command, or if the server demands it, the
   * branch is updated and the checks run again. If the server has a merge queue, that queue tests and merges the work.
   */
  @post
  @route("/sessions/{sessionId}/landings")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.SESSION_ARCHIVED, ErrorCode.AGENT_NOT_FOUND, ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.BUDGET_EXCEEDED
  )
  create(@path sessionId: SessionId, ...SlowRequest, @body body: NewLanding): Created<Landing> | InProgress | Problem;

  /** Lists landings, newest first. */
  @get
  @route("/landings")
  @permission(Permission.sessionRead)
  list(
    ...PageRequest,

    /** Lists only the landings of this session. */
    @query sessionId?: SessionId,

    /** Lists only the landings of this job. */
    @query job?: LandingJob,

    /** If true, lists only landings that have not ended, including held ones. */
    @query open?: boolean = false,
  ): LandingPage | Problem;

  /** Returns a landing. */
  @get
  @route("/sessions/{sessionId}/landings/{landingId}")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND)
  @longRunning(#{
    property: "state",
    running: #["queued", "waiting", "working", "testing", "reviewing", "repairing", "checking", "merging"],
    needsPerson: #["held"],
    final: #["landed", "ready", "stopped"],
  })
  read(@path sessionId: SessionId, @path landingId: LandingId): Versioned<Landing> | NotModified | Problem;

  /**
   * Continues a held landing. The present files and their tests become the approved ones, and the limits of rounds and cost begin again.
   * Its `blocking` findings are dismissed. It requires the same permissions as a new landing.
   *
   * With `isTaskDue`, it approves no files. The agent starts or continues its task, without the sessions of `after` that have held it.
   *
   * Fails with `INVALID_STATE` unless the landing is held, or if conflicts are resolved only in part.
   */
  @post
  @route("/sessions/{sessionId}/landings/{landingId}/approve")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.SESSION_ARCHIVED
  )
  approve(@path sessionId: SessionId, @path landingId: LandingId, ...SlowRequest, @body body: LandingApproval): Landing | InProgress | Problem;

  /**
   * Rejects the repair of a held landing. The session returns to the work that was approved or pushed last, and the agent tries again with
   * the comment. The limits of rounds and cost begin again. It requires the same permissions as a new landing.
   *
   * With `isApprovedInAdvance`, nothing is undone. The agent gets the comment, and continues from the present files.
   *
   * Fails with `INVALID_STATE` unless the landing is held after a task or a repair, or if that repair was pushed or a person has edited the files.
   */
  @post
  @route("/sessions/{sessionId}/landings/{landingId}/reject")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.SESSION_ARCHIVED
  )
  reject(@path sessionId: SessionId, @path landingId: LandingId, ...SlowRequest, @body body: LandingRejection): Landing | InProgress | Problem;

  /**
   * Lets a reviewer read the new code of a held landing. That approves no code, and the limits of rounds and cost continue. It requires the
   * same permissions as a new landing, and those of a review.
   *
   * Fails with `INVALID_STATE` unless the landing is held with the reason `unread`, and with `CONFLICT` if the files have changed since.
   */
  @summary("Lets a reviewer read a repair")
  @post
  @route("/sessions/{sessionId}/landings/{landingId}/review")
  @permission(Permission.sessionCreate, Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.SESSION_ARCHIVED, ErrorCode.AGENT_NOT_FOUND,
    ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.BUDGET_EXCEEDED
  )
  review(@path sessionId: SessionId, @path landingId: LandingId, ...SlowRequest, @body body: LandingReview): Landing | InProgress | Problem;

  /**
   * Gives a landing the repository's present commands and time limit, and lets one that waits try again now. That approves no code. It
   * requires the same permissions as a new landing.
   *
   * A landing with `continuesOnRetry` continues at once. Its tests and those of the base run again, although their failures are
   * remembered. Any other landing changes only if its commands or time limit differ. Its merge is then tested again, after the end of a
   * turn, review or fix command that is running. One that is held stays held.
   *
   * Fails with `INVALID_STATE` if the landing has ended, if its merge was sent, if it is held for another reason and has these commands
   * already, or if the repository has no test command that it needs.
   */
  @summary("Retries a landing")
  @post
  @route("/sessions/{sessionId}/landings/{landingId}/retry")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE)
  retry(@path sessionId: SessionId, @path landingId: LandingId, ...IdempotentRequest): Landing | Problem;

  /**
   * Stops a landing. Ends its tests, its repair and the review of that. Changes nothing if it has ended. If the merge was sent already, the state stays `merging`
   * until the gateway knows the result, and then becomes `landed` or `stopped`.
   *
   * If it is held with an unread repair of files that a person has approved, the session returns to the work that was approved or pushed last; see `discardId`. The repair
   * stays if it was pushed or a person has edited the files, and `message` then has the reason.
   */
  @post
  @route("/sessions/{sessionId}/landings/{landingId}/stop")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  stop(@path sessionId: SessionId, @path landingId: LandingId, ...IdempotentRequest): Landing | Problem;
}

/** Landings. */
@requirements("rest")
enum LandingRules {
  /** Starting a landing in a session without a repository fails with `INVALID_STATE`, and creates no landing. */
  `REST-LANDING-1`,

  /** If the work makes the tests fail and no repair is left, its landing is held with `limit`, and the base does not get the work. */
  `REST-LANDING-2`,

  /** Stopping a held landing ends it as `stopped`. Approving it then fails with `INVALID_STATE`. */
  `REST-LANDING-3`,

  /**
   * If the work passes the tests and nothing else holds or stops it, a landing into a folder ends as `landed`. When the gateway has merged
   * the work, `commit` is the commit of the base that has it.
   */
  `REST-LANDING-4`,

  /** If a landing is held with `limit` before any repair, rejecting, reviewing and retrying it with the same commands fail with `INVALID_STATE`. */
  `REST-LANDING-5`,
}
