using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** Request body for running a turn to its end. Without `sessionId`, the fields of `NewSession` describe a new session. */
model TurnRequest {
  /** Text of the prompt. */
  text: Prompt;

  /** Session to continue. Excludes the fields of a new session. */
  sessionId?: SessionId;

  /** Agent type of the new session. By default that of the project, or else the gateway's default agent. */
  agentType?: AgentType;

  /** Display name of the new session. By default the first line of the prompt. */
  name?: SessionName;

  ...OmitProperties<NewSession, "agentType" | "name" | "prepareSetup">;
  ...PickProperties<NewTurn, "whenBusy" | "attachments">;

  /**
   * JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if `$schema` names it. It is appended to the prompt.
   * `$ref` can only point into the schema itself. A schema that is invalid, or takes longer than `schemaCheckTime` to compile, fails with
   * `INVALID_MESSAGE`. So does one with a misspelt constraint, or with unknown keywords and no constraint but `type`, such as an object of
   * Zod. Keywords that begin with `x-`, or have a text of at least 1,000 characters, are annotations.
   */
  @Protocol.maxJsonBytes(65536)
  outputSchema?: Record<unknown>;

  /** Maximum number of further turns that ask the agent to correct an answer which does not match `outputSchema`. */
  @minValue(0)
  @maxValue(5)
  maxCorrections?: int32 = 2;

  /**
   * Policy for the agent's permission requests.
   * - `reject`: rejects each request.
   * - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
   * - `ask`: leaves the request open, so that a person or another client can answer it.
   */
  permissions?: "reject" | "allow" | "ask" = "reject";

  /** Policy for the agent's questions: dismiss each one, or leave it open for a person or another client. */
  questions?: "dismiss" | "ask" = "dismiss";

  /** Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections. */
  @minValue(1)
  @maxValue(43200000)
  timeLimitMs?: safeint = 3600000;
}

/** A file that a turn has changed. */
model TurnFile {
  path: WorkspacePath;

  /** Change over the turn and its corrections. */
  change: "created" | "modified" | "deleted";

  /** Version of the file afterwards. For a deleted file, its last version. */
  iteration: Iteration;
}

/** Result of a turn, including its corrections. */
model TurnResult {
  sessionId: SessionId;

  /** The turn with the prompt. Corrections are further turns of the session. */
  turnId: TurnId;

  /** `running` only with status 202; text, usage and the lists are then empty. `failed` only in the field `turn` of an error. */
  status: "completed" | "running" | "failed";

  /** Time at which the gateway accepted the turn. `timeLimitMs` counts from it. */
  acceptedAt: Instant;

  /**
   * Last message of the agent: what it wrote after its last tool call or request, or else the last text before. A note replaces its middle if
   * it exceeds `eventBytes`.
   */
  text: string;

  /** The JSON value in the last message, which matches `outputSchema`. Present if the request has a schema and `status` is `completed`. */
  output?: unknown;

  /** Reason why the agent ended its last turn, as in `turn_complete`. Absent if it has not ended that turn. */
  stopReason?: TurnComplete.stopReason;

  /** Number of corrections that the agent was asked for. */
  corrections: Count;

  /** Sum of the usage of the turn and its corrections. A cost in another currency than the first one is not included. */
  usage: TurnUsage;

  /** Changed files as reported by `file_changed`, ordered by path. Omits a file that was created and deleted again. */
  changedFiles: TurnFile[];

  /** Titles of the permission requests that were rejected or left unanswered. */
  rejectedPermissions: string[];
}

/** Header that limits how long a response is delayed. */
model WaitingRequest {
  /**
   * `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with status 202 if the work has not ended. Repeat the request
   * with the same `Idempotency-Key` to wait again; the SDKs do so unless you set this header. Other preferences have no effect.
   */
  @header("Prefer")
  @maxLength(200)
  prefer?: string;
}

@route("/api/v1/turns")
@tag("Sessions")
interface Turns {
  /**
   * Runs a turn to its end and returns its result. Without `sessionId`, it first creates a session, which requires `session:create`.
   *
   * The turn keeps its policies, its time limit and its corrections if the client disconnects or the gateway restarts.
   * A request that is repeated with the same `Idempotency-Key` starts nothing: it waits for the
   * same turn, also while the first request is waiting and after a restart of the gateway.
   *
   * If the turn fails, so does the request, with the code of `turn_error`, or with `TURN_STOPPED`, `TURN_TIMED_OUT` or `OUTPUT_INVALID`. The field
   * `turn` of the error then has the result so far.
   *
   * After an error without `turn`, other than `SHUTTING_DOWN`, no turn has run and no new session remains.
   *
   * With `outputSchema`, the gateway takes the whole last message as JSON, or else its last code block with JSON, or else its longest text
   * in brackets. It skips reasoning in `<think>`. If several different texts in brackets match, it asks for a correction.
   *
   * - `pattern` and common values of `format` are enforced, and `date-time` and `time` need a time zone. Defaults are not filled in. The
   *   schema `{}` accepts any JSON.
   * - The JSON Schemas of Zod, Pydantic, msgspec, Valibot, ArkType, TypeBox and Effect work despite their deviations, such as `ge` for
   *   `minimum`, a repeated `$id`, or `(?i)` in a pattern. A wrapper such as OpenAI's `{ name, schema }` is rejected.
   * - The request fails if checking the answer needs more than `schemaCheckTime` or 128 MiB.
   * - An integer beyond ±2^53 counts as invalid, because it would be rounded. Ask for it as a string.
   *
   * The call is stored as a job of the type `turn.call`, which shows neither the prompt nor the session, and is removed at its end. Time
   * without a running gateway counts towards the time limit.
   *
   * - If the gateway is killed before it accepts the turn, the new session is deleted, and the same key starts again.
   * - If the API key is revoked or the caller loses `session:write`, nothing more is answered or corrected in their name. The time limit
   *   still applies. Signing out or an expired token does not affect the call.
   * - If the member is removed or loses access to the session, or the session is deleted, the turn is stopped.
   * - A turn that was rewound is not corrected any more.
   *
   * An SDK that has never reached a gateway fails after a few retries instead of waiting, because its address may be wrong.
   */
  @post
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE,
    ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.FILE_NOT_FOUND,
    ErrorCode.OBJECTS_UNAVAILABLE, ErrorCode.QUEUE_FULL, ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.BUDGET_EXCEEDED,
    ErrorCode.AGENT_UNAVAILABLE, ErrorCode.AGENT_FAILED, ErrorCode.UPSTREAM_TIMEOUT, ErrorCode.GATEWAY_RESTARTED, ErrorCode.TURN_STOPPED,
    ErrorCode.TURN_TIMED_OUT, ErrorCode.OUTPUT_INVALID
  )
  @summary("Runs a turn to its end")
  run(...IdempotentRequest, ...WaitingRequest, @body body: TurnRequest): TurnResult | Accepted<TurnResult> | Problem;
}
