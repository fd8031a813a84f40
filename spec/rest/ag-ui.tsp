using TypeSpec.Http;
using Protocol;

@OpenAPI.tagMetadata(
  "AG-UI",
  #{ description: "Sessions as threads of the Agent-User Interaction Protocol, version 1.0." }
)
namespace Diminuendo;

/** Names of an AG-UI run. Its first and last event repeat them. */
model AgUiRunIds {
  /** Name that the client gives to the conversation. The path selects the session. */
  threadId: string;

  /** Name that the client gives to the run. */
  runId: string;
}

/** A message of an AG-UI thread. */
model AgUiMessage {
  /** ID of the message. A session runs at most one turn for each value. */
  @minLength(1)
  id: string;

  /** Author of the message, such as `user` or `assistant`. */
  role: string;

  /** Content of the message. That of a prompt is a text, or a list of parts of the type `text`. */
  content?: string | unknown[] | Record<unknown> | null;
}

/** The answer to an interrupt. */
model AgUiAnswer {
  /** The question or permission request. */
  interruptId: RequestId;

  /** `cancelled` dismisses the request, if it is still open. */
  status: "resolved" | "cancelled";

  /** The answer, as the `responseSchema` of the interrupt describes it. */
  payload?: Record<unknown> | null;
}

/** Options of an AG-UI run. */
model AgUiOptions {
  /** Behaviour if another turn is running or queued, as in `NewTurn`. By default `reject`, and `queue` for a run with `resume`. */
  whenBusy?: "reject" | "queue" | "interrupt";
}

/** Request body for a run: the `RunAgentInput` of AG-UI. */
model AgUiRun {
  ...AgUiRunIds;

  /** Messages that the client has. The last one is the prompt, if it is a new one of the user. The session has the earlier ones. */
  messages: AgUiMessage[];

  /** Answers to the interrupts of the previous run. */
  resume?: AgUiAnswer[];

  /** Must be empty: agents cannot call tools of the front end. */
  tools?: unknown[];

  /** Must be empty: agents get only the prompt. */
  context?: unknown[];

  /** Must be null or an empty object: agents share no state with the front end. */
  state?: Record<unknown> | null;

  /** Options of the run. */
  forwardedProps?: AgUiOptions;
}

@route("/api/v1/sessions/{sessionId}/ag-ui")
@tag("AG-UI")
interface AgUi {
  /**
   * Runs a turn for an AG-UI client. Answers the interrupts in `resume`, sends a new message of the user as a prompt, and streams AG-UI
   * events until the turn ends or waits for an answer. With neither, it continues the stream as `connect` does. A turn continues if its
   * client disconnects.
   */
  @post
  @summary("Runs a turn over AG-UI")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.QUEUE_FULL, ErrorCode.INSUFFICIENT_CREDITS,
    ErrorCode.QUESTION_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE
  )
  run(@path sessionId: SessionId, @body body: AgUiRun): Stream<"text/event-stream"> | Problem;

  /**
   * Follows a session for an AG-UI client. Streams the conversation as `MESSAGES_SNAPSHOT`, and then the events of the running and queued
   * turns, until they end or one waits for an answer. Changes nothing.
   */
  @post
  @route("/connect")
  @summary("Follows a session over AG-UI")
  @countsAsRead
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND)
  connect(@path sessionId: SessionId, @body body: AgUiRunIds): Stream<"text/event-stream"> | Problem;
}

/** Sessions over AG-UI. */
@requirements("rest-v2")
enum AgUiRules {
  /**
   * An AG-UI run ends with the outcome `interrupt` when its turn waits for an answer, and a run with that answer in `resume` continues the
   * turn.
   */
  `REST-AGUI-1`,

  /** An AG-UI run without a new message starts no turn, and begins with the conversation as `MESSAGES_SNAPSHOT`. */
  `REST-AGUI-2`,
}
