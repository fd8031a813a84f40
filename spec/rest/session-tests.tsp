using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** A run of the repository's test command on a fresh copy of a session's files. */
model SessionTestRun {
  ...PickProperties<TestRun, "id" | "status" | "exitCode" | "durationMs" | "cause" | "message" | "outputTruncated">;

  /** The test command. */
  command: string;

  /** Output of the command. Empty until it has ended. */
  output: string;

  /** Tree of the tested files, like `to` of the changes. */
  tree: GitObjectId;

  /** Whether the session's files have changed since. */
  isOutdated: boolean;

  /** Time at which the run was requested. */
  createdAt: Instant;
}

/** The test run of this session was started or has ended. Read it for its output. */
@event
@durable
@chapter("Git")
model TestsUpdated {
  ...SessionEvent<"tests.updated">;
  status: TestRunStatus;
}

@route("/api/v1/sessions/{sessionId}/tests")
@tag("Changes")
interface SessionTests {
  /**
   * Runs the tests of a session. Responds when the run is accepted. It replaces the previous run, unless that is still testing the same files.
   * Fails with `INVALID_STATE` if the session has no repository with a test command.
   */
  @post
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE)
  run(@path sessionId: SessionId, ...IdempotentRequest): SessionTestRun | Problem;

  /** Returns the latest test run. Fails with `NOT_FOUND` if the session has none. */
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND)
  @longRunning(#{
    property: "status",
    running: #["pending", "running"],
    final: #["passed", "failed", "incompatible", "timed_out", "error", "cancelled"],
  })
  read(@path sessionId: SessionId): SessionTestRun | Problem;
}

/** Entries about the test runs of sessions. Their subject is `sessions/{sessionId}`. */
@journalEntries
model SessionTestEntries {
  /** A user has started the tests of a session. */
  @withoutContent
  `session.tests_started`: {
    tree: GitObjectId;
  };
}

/** Test runs of sessions. */
@requirements("rest")
enum SessionTestRules {
  /** The test run of a session has the result for the session's files, and `isOutdated` once these have changed. */
  `REST-TESTS-1`,
}
