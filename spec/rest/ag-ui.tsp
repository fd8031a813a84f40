using TypeSpec.Http;
using Protocol;

@OpenAPI.tagMetadata(
  "AG-UI",
  #{ description: "Sessions as threads of the Agent-User Interaction Protocol, version 1.0." }
)
namespace Diminuendo;

/** Names of an AG-UI run. Its first and last event repeat them. */
model AgUiRunIds {
  /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
  threadId: string;

  /** Name that the client gives to the run. */
  runId: string;
}

/** A message of an AG-UI thread. */
model AgUiMessage {
  /** ID of the message. A prompt with a known ID and other content is an edit. */
  @minLength(1)
  id: string;

  /** Author of the message, such as `user` or `assistant`. */
  role: string;

  /** Content of the message. That of a prompt is a text, or a list of parts: text, images, audio, video and documents. */
  content?: string | unknown[] | Record<unknown> | null;

  /** Tool calls of a message of the `assistant`. */
  toolCalls?: unknown[] | null;

  /** Call that a message of the role `tool` answers. */
  toolCallId?: string | null;

  /** Reason why that call has failed in the front end. */
  error?: string | null;

  /** Has `failed: true` if that call has failed in the session. */
  metadata?: unknown;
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

  /** Effect on the caller's turn if the client closes the stream, as a stop button does. By default `continue`. */
  whenDisconnected?: "continue" | "stop";

  /** ID of a prompt that the last message replaces. Its turn and all later ones are rewound. The message's own ID regenerates the answer. */
  replacesMessageId?: string;

  /** Confirms an edit or regeneration that undoes work in the workspace, or prompts from elsewhere. Otherwise it fails with `CONFLICT`. */
  confirmRewind?: boolean;
}

/** Request body for a run: the `RunAgentInput` of AG-UI. */
model AgUiRun {
  ...AgUiRunIds;

  /** Messages that the client has. The last one is the prompt, if it is a new or edited one of the user. */
  messages: AgUiMessage[];

  /** Answers to the interrupts of the previous run. */
  resume?: AgUiAnswer[];

  /** Tools of the front end, each with `name`, `description` and a JSON Schema as `parameters`. Only model agents can call them. */
  tools?: unknown[];

  /** Information about the page, as entries with `description` and `value`. The agent receives it after the prompt. */
  context?: unknown[];

  /** State of the application, which the agent receives after the prompt. It cannot change it. */
  state?: Record<unknown> | null;

  /** Options of the run. */
  forwardedProps?: AgUiOptions;
}

/** A question or permission request that ends a run. */
model AgUiInterrupt {
  /** The `interruptId` of its answer. */
  id: RequestId;

  /** `input_required` for a question; otherwise a permission request, with or without a tool call. */
  reason: "input_required" | "tool_call" | "confirmation";

  /** The question, or the title of the request. */
  message: string;

  /** Tool call that needs the permission. */
  toolCallId?: string;

  /** JSON Schema of the answer's `payload`. */
  responseSchema: Record<unknown>;

  /** Has the event of the session as `request`, with its options and previews. */
  metadata: Record<unknown>;
}

/** Reason why an AG-UI run has ended. */
model AgUiOutcome {
  /** `cancelled` if the turn was stopped. */
  type: "success" | "interrupt" | "cancelled";

  /** With `interrupt`: the requests to answer in `resume`. */
  interrupts?: AgUiInterrupt[];

  /** With `success`: calls of front-end tools whose results the turn waits for. */
  pendingToolCallIds?: string[];
}

/** Tokens of a turn. */
model AgUiUsage is PickProperties<TurnUsage, "inputTokens" | "outputTokens">;

/** First event of a run. */
model AgUiRunStarted {
  /** Type of the event. */
  type: "RUN_STARTED";

  ...AgUiRunIds;

  /** Version of AG-UI. */
  protocolVersion: string;

  /** Has the `sessionId`. Absent if the thread has no session yet. */
  metadata?: Record<string>;
}

/** Last event of a run whose turn has completed, was stopped, or waits for the client. */
model AgUiRunFinished {
  /** Type of the event. */
  type: "RUN_FINISHED";

  ...AgUiRunIds;

  /** Reason why the run has ended. */
  outcome: AgUiOutcome;

  /** Has `turnId` and `stopReason` if the turn has completed. */
  result?: Record<string>;

  /** Tokens of the turn, if it has ended. */
  usage?: AgUiUsage[];
}

/** Last event of a run whose turn has failed, or whose stream cannot continue. */
model AgUiRunError {
  /** Type of the event. */
  type: "RUN_ERROR";

  code: ErrorCode;

  /** Explanation for people. */
  message: string;

  /** Tokens of the turn, if it has ended. */
  usage?: AgUiUsage[];
}

/** The conversation, which replaces the client's messages. */
model AgUiMessagesSnapshot {
  /** Type of the event. */
  type: "MESSAGES_SNAPSHOT";

  /** The newest messages, oldest first. */
  messages: AgUiMessage[];
}

/** Start of a message. */
model AgUiTextMessageStart {
  /** Type of the event. */
  type: "TEXT_MESSAGE_START";

  /** ID of the message. */
  messageId: string;

  /** Author of the message. */
  role: "user" | "assistant";
}

/** A piece of a message. */
model AgUiTextMessageContent {
  /** Type of the event. */
  type: "TEXT_MESSAGE_CONTENT";

  /** ID of the message. */
  messageId: string;

  /** Text to append. */
  delta: string;
}

/** End of a message. */
model AgUiTextMessageEnd {
  /** Type of the event. */
  type: "TEXT_MESSAGE_END";

  /** ID of the message. */
  messageId: string;
}

/** Start of the agent's reasoning. */
model AgUiReasoningStart {
  /** Type of the event. */
  type: "REASONING_START";

  /** ID of the message. */
  messageId: string;
}

/** Start of the message with the reasoning. */
model AgUiReasoningMessageStart {
  /** Type of the event. */
  type: "REASONING_MESSAGE_START";

  /** ID of the message. */
  messageId: string;

  /** Kind of the message. */
  role: "reasoning";
}

/** A piece of the reasoning. */
model AgUiReasoningMessageContent {
  /** Type of the event. */
  type: "REASONING_MESSAGE_CONTENT";

  /** ID of the message. */
  messageId: string;

  /** Text to append. */
  delta: string;
}

/** End of the message with the reasoning. */
model AgUiReasoningMessageEnd {
  /** Type of the event. */
  type: "REASONING_MESSAGE_END";

  /** ID of the message. */
  messageId: string;
}

/** End of the agent's reasoning. */
model AgUiReasoningEnd {
  /** Type of the event. */
  type: "REASONING_END";

  /** ID of the message. */
  messageId: string;
}

/** Start of a tool call. */
model AgUiToolCallStart {
  /** Type of the event. */
  type: "TOOL_CALL_START";

  /** ID of the tool call, unique in the thread. */
  toolCallId: string;

  /** Name of the tool. */
  toolCallName: string;

  /** ID of the message that holds the call. */
  parentMessageId: string;
}

/** Input of a tool call. */
model AgUiToolCallArgs {
  /** Type of the event. */
  type: "TOOL_CALL_ARGS";

  /** ID of the tool call, unique in the thread. */
  toolCallId: string;

  /** The whole input, as JSON. */
  delta: string;
}

/** End of the input of a tool call. */
model AgUiToolCallEnd {
  /** Type of the event. */
  type: "TOOL_CALL_END";

  /** ID of the tool call, unique in the thread. */
  toolCallId: string;
}

/** Result of a tool call. */
model AgUiToolCallResult {
  /** Type of the event. */
  type: "TOOL_CALL_RESULT";

  /** ID of the message. */
  messageId: string;

  /** ID of the tool call, unique in the thread. */
  toolCallId: string;

  /** Kind of the message. */
  role: "tool";

  /** Output of the tool, or its error. */
  content: string;

  /** Has `failed: true` if the tool has failed. */
  metadata?: Record<unknown>;
}

/** An event of the session for which AG-UI has no type. */
model AgUiCustom {
  /** Type of the event. */
  type: "CUSTOM";

  /** Type of the event. */
  name: string;

  /** The event. */
  value: DurableEvent;
}

/** An event of an AG-UI run. */
union AgUiEvent {
  AgUiRunStarted,
  AgUiRunFinished,
  AgUiRunError,
  AgUiMessagesSnapshot,
  AgUiTextMessageStart,
  AgUiTextMessageContent,
  AgUiTextMessageEnd,
  AgUiReasoningStart,
  AgUiReasoningMessageStart,
  AgUiReasoningMessageContent,
  AgUiReasoningMessageEnd,
  AgUiReasoningEnd,
  AgUiToolCallStart,
  AgUiToolCallArgs,
  AgUiToolCallEnd,
  AgUiToolCallResult,
  AgUiCustom,
}

@route("/api/v1/ag-ui")
@tag("AG-UI")
interface AgUiThreads {
  /**
   * Runs a turn in the session of an AG-UI thread. Each combination of caller, `threadId`, `agentType` and `projectId` has its own session.
   * The first prompt creates it, which requires `session:create`. A prompt whose turn has ended is regenerated if a run with another `runId`
   * ends with it. Otherwise it works like a run at the address of the session.
   *
   * The session has the thread's name as `metadata.threadId`. If the session is deleted, the next prompt creates another. A run without a
   * new message begins with `MESSAGES_SNAPSHOT`, which has the last 200 prompts and answers, up to 4 MiB. It embeds up to 4 MiB of larger
   * attachments, and links the rest. After `RUN_ERROR` with `SHUTTING_DOWN`, run again to follow the turn.
   *
   * The agent receives more than the text of the prompt:
   *
   * - `context`, `state`, and system and developer messages follow each prompt as text, or as an attachment above 100,000 characters. The
   *   start of that text is in `frontEnd.context` of `turn_started`. To let the agent change the state, give it a tool.
   * - The history with which a thread begins, and prompts that were rejected, reach the agent in the same way. Snapshots omit them.
   * - Up to 20 images, recordings, videos and documents become attachments. The gateway fetches nothing, so a link or an unreadable part
   *   becomes a note in the prompt. Clients send all earlier images with each run; if that exceeds `frameBytes`, reload the page.
   *
   * Model agents can call up to 100 `tools` of a run, one at a time and without a permission. Such a tool replaces the agent's own tool of
   * the same name. A call ends the run with `pendingToolCallIds`, and the turn waits with a question that has a `toolCallId`. The same
   * user's next run returns the result as a message of the role `tool`, with the page's new context and tools. A waiting turn ends with the
   * next prompt, or after 10 minutes. A result that arrives after that starts another turn.
   *
   * To edit a prompt, change its content, remove the later messages, and run. The gateway rewinds its turn and all later ones once the new
   * turn has its credits. If that would undo changes of files, commits, work in terminals, or prompts of other members or clients, the run
   * needs `forwardedProps.confirmRewind`.
   *
   * - An unchanged prompt is only a retry if the run has the same `runId`, arrives during the turn, or goes to the address of a session.
   * - A new prompt after an incomplete history starts a further turn, and the client gets a snapshot with the missing messages. Nothing is
   *   rewound, because an outdated tab sends the same.
   * - An edited text before the last message fails with `CONFLICT`.
   *
   * Answer a permission request with `{ approved }`, which holds once, or with `{ optionId }`. A run can repeat an answer, but a different
   * one fails with `QUESTION_NOT_FOUND`.
   */
  @post
  @summary("Runs a turn in an AG-UI thread")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.QUEUE_FULL, ErrorCode.INSUFFICIENT_CREDITS,
    ErrorCode.QUESTION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE,
    ErrorCode.AGENT_NOT_FOUND, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  @ignoresUnknown("body")
  run(
    /** Agent type of the session. By default that of the project, or else the gateway's default agent. */
    @query agentType?: AgentType,

    /** Project of the session, which provides its defaults. */
    @query projectId?: ProjectId,

    /** Audience of a new session. By default `private`. */
    @query visibility?: SessionVisibility,

    @body body: AgUiRun,
  ): EventStream<AgUiEvent> | Problem;
}

@route("/api/v1/sessions/{sessionId}/ag-ui")
@tag("AG-UI")
interface AgUi {
  /**
   * Runs a turn for an AG-UI client. Answers the interrupts in `resume`, sends a new message of the user as a prompt, and streams AG-UI
   * events until the turn ends or waits for an answer. With neither, it continues the stream as `connect` does. An edited prompt rewinds its
   * turn, and a message of the role `tool` returns the result of a front-end tool.
   */
  @post
  @summary("Runs a turn over AG-UI")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.QUEUE_FULL, ErrorCode.INSUFFICIENT_CREDITS,
    ErrorCode.QUESTION_NOT_FOUND, ErrorCode.FILE_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE
  )
  @ignoresUnknown("body")
  run(@path sessionId: SessionId, @body body: AgUiRun): EventStream<AgUiEvent> | Problem;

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
  @ignoresUnknown("body")
  connect(@path sessionId: SessionId, @body body: AgUiRunIds): EventStream<AgUiEvent> | Problem;
}

/** Sessions over AG-UI. */
@requirements("rest")
enum AgUiRules {
  /**
   * An AG-UI run ends with the outcome `interrupt` when its turn waits for an answer, and a run with that answer in `resume` continues the
   * turn.
   */
  `REST-AGUI-1`,

  /** An AG-UI run without a new message starts no turn, and begins with the conversation as `MESSAGES_SNAPSHOT`. */
  `REST-AGUI-2`,

  /** The runs of one caller with the same `threadId` at the same URL of `/api/v1/ag-ui` share a session, and other threads do not. */
  `REST-AGUI-3`,

  /** An accepted AG-UI run whose last message has the ID of an earlier prompt and other content replaces that prompt and all later ones. */
  `REST-AGUI-4`,
}
