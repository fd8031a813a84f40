using Protocol;

namespace Diminuendo;

/** Fields common to all events of a turn. */
model TurnEvent<Type extends string> {
  ...SessionEvent<Type>;
  turnId: TurnId;
}

/** Fields common to the events that end a turn. */
model TurnEndFields {
  /**
   * Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
   * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
   * `turn_stopped` with `userId`, clients SHOULD return the text to its author.
   */
  untakenGuidance?: Count;
}

/** The first event of a turn. */
@event
@durable
@chapter("Turns")
model TurnStarted {
  ...TurnEvent<"turn_started">;

  /** The `clientTurnId` of the `run_turn` message, if it had one. */
  clientTurnId?: ClientTurnId;

  /** The prompt. Empty if the agent started the turn. */
  text: string;

  /** User who started the turn; `system` if the agent started it. */
  userId: UserId;

  /** `agent` if the agent became active without a prompt. Absent if a user started the turn. */
  startedBy?: "agent";

  /**
   * `gateway` if the gateway has written the prompt on behalf of `userId`, such as the findings of a review or the prompt of an automation.
   * Clients SHOULD NOT show it as that user's words.
   */
  writtenBy?: "gateway";

  /** Files that were sent with the prompt. */
  @maxItems(20)
  attachments?: Media[];

  /** Present if the prompt comes from an AG-UI front end. */
  frontEnd?: FrontEndPrompt;

  /** The turn whose work this one continues after a pause. The gateway has then written or repeated the prompt. */
  continues?: TurnId;

  /** Start of the pause for which the turn has waited, in Unix milliseconds. Absent if there was none. */
  pausedSince?: UnixMillis;

  /**
   * Number of turns directly before this one from the same run of the agent's terminal interface. Absent if there are none. The files
   * between such turns are unknown, so a rewind removes all of them, and a fork copies all of them.
   */
  earlierTerminalTurns?: Count;

  /** True if the turn was withdrawn from the queue. `turn_stopped` follows at once, and clients SHOULD show neither. */
  withdrawn?: boolean;
}

/** A chunk of text written by the agent. */
@event
@durable
@chapter("Turns")
model TextDelta {
  ...TurnEvent<"text_delta">;

  /** Text to append to the agent's answer. */
  text: string;

  /**
   * Message that the text belongs to, if the agent identifies its messages. The text of each further message in a turn
   * begins with a blank line, so that messages stay apart when texts are joined.
   */
  messageId?: string;

  /** Media that the agent shows at this point. `text` describes it for clients that cannot display it. */
  media?: Media;
}

/**
 * The agent ended the turn.
 *
 * With an `emptyReason`, `diminuendo run` exits with 1, and automations, reviews, comparisons and calls of a turn fail with
 * `OUTPUT_INVALID`.
 */
@event
@durable
@chapter("Turns")
model TurnComplete {
  ...TurnEvent<"turn_complete">;

  /**
   * Everything that the agent wrote in the turn. A note replaces its middle if it exceeds `eventBytes`; the `text_delta`
   * events contain the complete text.
   */
  finalText: string;

  /**
   * Reason why the agent ended the turn.
   * - `end_turn`: the agent finished.
   * - `max_tokens`: the token limit was reached.
   * - `max_turn_requests`: the limit of model requests in one turn was reached.
   * - `refusal`: the agent declined to continue.
   */
  stopReason: "end_turn" | "max_tokens" | "max_turn_requests" | "refusal";

  /**
   * Present if the agent ended the turn with `end_turn`, but the prompt led to no text, tool call, request or changed file, for example
   * after an empty answer of the model, or because a hook rejected it. Includes the turn's last notice. Clients SHOULD show the turn as
   * failed. Absent for slash commands, and for turns that the agent started.
   */
  emptyReason?: ErrorMessage;

  usage: TurnUsage;
  ...TurnEndFields;

  /**
   * Work that is pending in the background. If present, the agent is not done, and another turn follows: the agent starts it when the work
   * ends, or the gateway does after `backgroundWait` or when the agent exits. The first end of a turn without this field is the real end.
   */
  background?: BackgroundWork[];
}

/** The turn was stopped by a user, or cut off by forking the session. */
@event
@durable
@chapter("Turns")
model TurnStopped {
  ...TurnEvent<"turn_stopped">;

  /** Everything that the agent wrote before the turn was stopped. Truncated like `finalText` of `turn_complete`. */
  partialText: string;

  usage: TurnUsage;

  /** User who stopped or withdrew the turn. Absent if nobody did, or if that is not known. */
  userId?: UserId;

  /** True if the turn was withdrawn from the queue before it could run. */
  withdrawn?: boolean;

  ...TurnEndFields;
}

/** The turn failed. */
@event
@durable
@chapter("Turns")
model TurnError {
  ...TurnEvent<"turn_error">;

  /** Machine-readable error code. */
  code: ErrorCode;

  message: ErrorMessage;

  /** True if the same turn may succeed when it is run again. */
  retryable: boolean;

  /**
   * Usage until the failure. It is charged like that of a completed turn. Absent if the agent has reported none, and the turn is then free.
   * If that agent has a price and has called a tool, the turn costs `unreported` instead, unless the code is `GATEWAY_RESTARTED`.
   */
  usage?: TurnUsage;

  /** Present if a usage limit has ended the turn, or if the session holds its queue because of the failure. */
  pause?: SessionPause;

  /**
   * Present if the background work of an earlier prompt is still pending. The failure does not end that work, and another turn follows, as
   * after a `turn_complete` with this field.
   */
  background?: BackgroundWork[];

  ...TurnEndFields;
}

/** A user sent guidance to the agent during the turn. */
@event
@durable
@chapter("Turns")
model Steered {
  ...TurnEvent<"steered">;

  /** The guidance. */
  content: string;

  /** User who sent the guidance. */
  userId: UserId;
}

/** The agent started reasoning. Reasoning without any text produces no events. */
@event
@durable
@chapter("Thinking")
model ThinkingStart {
  ...TurnEvent<"thinking.start">;
}

/** A chunk of the agent's reasoning text. */
@event
@durable
@chapter("Thinking")
model ThinkingProgress {
  ...TurnEvent<"thinking.progress">;

  /** Text to append to the reasoning. */
  text: string;
}

/** The agent finished reasoning. */
@event
@durable
@chapter("Thinking")
model ThinkingComplete {
  ...TurnEvent<"thinking.complete">;

  /** The complete reasoning text since `thinking.start`. */
  text: string;
}

/** The agent announced a tool call. `tool_call` follows when the input is complete. */
@event
@durable
@chapter("Tools")
model ToolCallStart {
  ...TurnEvent<"tool_call_start">;
  toolCallId: ToolCallId;

  /** Name of the tool. */
  toolName: string;

  /** Human-readable title of the tool call. */
  title?: string;

  kind?: ToolKind;

  /**
   * Tool call that started the sub-agent which makes this call. Absent for calls of the agent itself. If the sub-agent works in the
   * background, that tool call may have ended, also in an earlier turn.
   */
  parentToolCallId?: ToolCallId;
}

/** A chunk of a tool call's input, sent while the agent writes it. */
@event
@durable
@chapter("Tools")
model ToolCallDelta {
  ...TurnEvent<"tool_call_delta">;
  toolCallId: ToolCallId;

  /** Text to append to the input. */
  delta: string;
}

/** The agent called a tool. */
@event
@durable
@chapter("Tools")
model ToolCall {
  ...TurnEvent<"tool_call">;
  toolCallId: ToolCallId;

  /** Name of the tool. */
  toolName: string;

  /** Complete input of the tool. */
  input: unknown;

  /** Files that the tool call works on. */
  locations?: ToolLocation[];
}

/**
 * Properties of a tool call changed before it ended. Each field that is present replaces the earlier value. If a tool
 * call changes faster than clients can read, fewer updates are sent; the latest state always follows.
 */
@event
@durable
@chapter("Tools")
model ToolCallUpdate {
  ...TurnEvent<"tool_call_update">;
  toolCallId: ToolCallId;

  /** Human-readable title of the tool call. */
  title?: string;

  kind?: ToolKind;

  /** `pending` until the tool runs, then `in_progress`. */
  status?: "pending" | "in_progress";

  /** Input of the tool as known so far. */
  input?: unknown;

  /** Files that the tool call works on. */
  locations?: ToolLocation[];

  /** Everything that the tool has produced for display so far. */
  content?: ToolContent[];

  /** Everything that the tool has returned so far. */
  output?: unknown;

  /** True if the gateway has allowed the tool call without a request, because a user chose earlier to always allow such calls. */
  allowedByRule?: boolean;
}

/** A tool call succeeded. */
@event
@durable
@chapter("Tools")
model ToolResult {
  ...TurnEvent<"tool_result">;
  toolCallId: ToolCallId;

  /** Value returned by the tool; null if it returned none. */
  output: unknown;

  /** Output of the tool for display. */
  content?: ToolContent[];

  /** Duration of the tool call in milliseconds. */
  durationMs?: Count;

  /** True if the call has only started a command or sub-agent, which continues in the background. */
  inBackground?: boolean;
}

/** A tool call failed, or the turn ended before it. */
@event
@durable
@chapter("Tools")
model ToolError {
  ...TurnEvent<"tool_error">;
  toolCallId: ToolCallId;

  /** Human-readable reason for the failure. */
  message: string;

  /** True if the turn ended before the tool call. The outcome of the tool call is then unknown. */
  interrupted?: boolean;
}

/** The agent asks a question. The session is `waiting` until it is answered with `answer_question`. */
@event
@durable
@chapter("Questions and permissions")
model QuestionRequested {
  ...TurnEvent<"question_requested">;
  requestId: RequestId;

  /** Text of the question. */
  question: string;

  /** JSON Schema of the answer: an object with one property for each field to fill in. */
  fields?: Record<unknown>;

  /** Answers to choose from. */
  options?: QuestionOption[];

  /** Present if the question asks an AG-UI front end for the result of this call of one of its tools. */
  toolCallId?: ToolCallId;
}

/** The agent asks for permission. The session is `waiting` until the request is answered with `answer_question`. */
@event
@durable
@chapter("Questions and permissions")
model PermissionRequested {
  ...TurnEvent<"permission_requested">;
  requestId: RequestId;

  /** Tool call that needs the permission. */
  toolCallId?: ToolCallId;

  /** Human-readable title of the action that needs the permission. */
  title: string;

  /** Name of the tool that needs the permission. */
  toolName?: string;

  /** Kind of the tool that needs the permission. */
  kind?: ToolKind;

  /** Input of the tool as known so far. */
  input?: unknown;

  /** Files that the tool call works on. */
  locations?: ToolLocation[];

  /** Preview of the tool call, for example the change that it will make to a file. */
  content?: ToolContent[];

  /** Decisions to choose from. */
  options: PermissionOption[];
}

/** A question was answered or dismissed. */
@event
@durable
@chapter("Questions and permissions")
model QuestionAnswered {
  ...TurnEvent<"question_answered">;

  /** The question. */
  requestId: RequestId;

  /**
   * Answers by the names of the question's `fields`, or `{"optionId": …}` if an option was chosen. Absent if dismissed.
   */
  answers?: Record<unknown>;

  /** True if the question was declined, or ended without an answer. */
  dismissed: boolean;

  /** User who answered the question or stopped the turn; `system` if the question ended for another reason. */
  userId: UserId;
}

/** A permission request was granted or rejected. */
@event
@durable
@chapter("Questions and permissions")
model ApprovalResolved {
  ...TurnEvent<"approval_resolved">;

  /** The permission request. */
  requestId: RequestId;

  /** The chosen option. Absent if the request was dismissed. */
  optionId?: OptionId;

  /** True if the permission was granted. */
  approved: boolean;

  /** User who decided or stopped the turn; `system` if the request ended for another reason. */
  userId: UserId;

  /** True if the policy of the turn, for example that of an automation, has decided in the name of the user. */
  byPolicy?: boolean;
}

/** A chunk of terminal output. */
@event
@durable
@chapter("Terminals")
model TerminalStream {
  ...TurnEvent<"terminal.stream">;

  /** ID of the terminal, unique within the session. */
  terminalId: string;

  /** Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it. */
  toolCallId?: ToolCallId;

  /** Output stream that the command wrote to. */
  stream: "stdout" | "stderr";

  /** Text to append to the output. */
  data: string;
}

/** The command of a terminal ended. */
@event
@durable
@chapter("Terminals")
model TerminalComplete {
  ...TurnEvent<"terminal.complete">;

  /** ID of the terminal, unique within the session. */
  terminalId: string;

  /** Tool call of this turn that started the terminal, as in `terminal.stream`. Absent if the turn ended before the command. */
  toolCallId?: ToolCallId;

  /** Exit code of the command. Absent if a signal ended it, or if the turn ended first. */
  exitCode?: safeint;

  /** Name of the signal that ended the command, for example `SIGKILL`. */
  signal?: string;
}

/** A sandbox is being created for the agent. */
@event
@durable
@chapter("Sandboxes")
model SandboxProvisioning {
  ...SessionEvent<"sandbox.provisioning">;

  /** Turn that needs the sandbox. */
  turnId?: TurnId;

  /** ID of the sandbox. */
  sandboxId: string;

  /** Human-readable status message. */
  message?: string;
}

/** The sandbox is ready. */
@event
@durable
@chapter("Sandboxes")
model SandboxInit {
  ...SessionEvent<"sandbox.init">;

  /** Turn that needs the sandbox. */
  turnId?: TurnId;

  /** ID of the sandbox. */
  sandboxId: string;

  /** Human-readable status message. */
  message?: string;
}

/** The sandbox was removed. */
@event
@durable
@chapter("Sandboxes")
model SandboxRemoved {
  ...SessionEvent<"sandbox.removed">;

  /** Turn during which the sandbox was removed. */
  turnId?: TurnId;

  /** ID of the sandbox. */
  sandboxId: string;

  /** Human-readable status message. */
  message?: string;
}

/** The agent's plan changed. */
@event
@durable
@chapter("Plan")
model PlanUpdated {
  ...TurnEvent<"plan.updated">;

  /** All steps of the plan. They replace the earlier plan. */
  entries: PlanEntry[];
}

/** The commands that the agent understands changed. */
@event
@durable
@chapter("Settings")
model CommandsUpdated {
  ...SessionEvent<"commands.updated">;

  /** All commands that the agent understands. They replace the earlier ones. */
  commands: AgentCommand[];
}

/** The agent's modes, options or sign-in state changed. Always carries all of them. `set_mode` and `set_option` change them. */
@event
@durable
@chapter("Settings")
model SettingsUpdated {
  ...SessionEvent<"settings.updated">;

  /** Available modes and the current one; null if the agent has no modes or has not reported any yet. */
  modes: SessionModes | null;

  /** All options with their current values. */
  options: SessionOption[];

  /** Sign-in state. Absent if the agent reports none. */
  account?: AgentAccount;

  /** User who made the change. Absent if the agent made it, or if it is the default of a project. */
  userId?: UserId;

  /**
   * Values that were chosen with this event, also if the agent had them before. The log of a session that is created with settings begins
   * with such an event, before the agent has reported any.
   */
  chosen?: SettingValues;

  /** True if the user has discarded all values that were chosen before. */
  isReset?: boolean;
}

/** Usage of the turn so far. */
@event
@durable
@chapter("Usage")
model UsageUpdated {
  ...TurnEvent<"usage.updated">;

  /** Input tokens used so far, including cached ones. */
  inputTokens: Count;

  /** Output tokens used so far, including those of the agent's reasoning. */
  outputTokens: Count;

  /** Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. */
  cachedInputTokens?: Count;

  /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. */
  cacheWriteTokens?: Count;

  /** Usage so far by model, as in `TurnUsage`. Absent if the agent does not report it. */
  @maxItems(50)
  models?: ModelUsage[];

  /** Cost so far. Absent if the agent reports none. */
  cost?: Cost;

  /** Current size of the agent's context. Absent if the agent does not report it. */
  context?: ContextSize;

  /**
   * True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
   * to the agent's report. Absent if the agent has reported all of them.
   */
  meteredByProxy?: boolean;

  /** Credits reserved for the turn. Absent if the turn is not charged. */
  creditsReserved?: Decimal;

  /** Credits spent so far. Absent if the turn is not charged. */
  creditsSpent?: Decimal;

  /** Price so far of a turn that is not charged, as in `TurnUsage`. */
  unchargedCredits?: Decimal;
}

/**
 * A file of the workspace was created, modified or deleted. Not reported are files in the tool folders `.git`,
 * `node_modules`, `.venv`, `__pycache__` and `.cache`, and in folders that a `.gitignore` file excludes.
 * `files_skipped` counts the files whose versions could not be stored. Files that were in the workspace before the first turn,
 * for example those of a cloned repository, and files in a folder that is no longer excluded, are reported when a turn changes them.
 */
@event
@durable
@chapter("Files")
model FileChanged {
  ...TurnEvent<"file_changed">;
  path: WorkspacePath;

  /** Version of the file. For a deleted file, its last version. */
  iteration: Iteration;

  /** Size in bytes; 0 for a deleted file. */
  size: Count;

  /** SHA-256 hash of this version. For a deleted file, that of its last version. */
  hash: ContentHash;

  /** Type of this version. Absent for a deleted file. */
  mode?: FileMode;

  /** Kind of change. A file is also modified if only its mode has changed. */
  change: "created" | "modified" | "deleted";

  /** Version before this change. Present if no event has reported it. */
  baseline?: FileBaseline;

  /**
   * State of a created file before the turn. Absent if the gateway has not recorded it.
   * - `absent`: the file did not exist. A rewind deletes it.
   * - `unknown`: the file may have existed without a version, for example in an ignored folder. A rewind keeps it.
   */
  earlier?: "absent" | "unknown";

  /**
   * Permission bits that the file had before the turn, such as 384 for `0600`. Present if not everybody could read it. A rewind restores
   * them. Such a file is also modified if it has only become accessible to more users.
   */
  @minValue(0)
  @maxValue(511)
  formerPermissions?: int32;
}

/** Any event of a session's log. */
@everyDurable
union DurableEvent {}

/** Origin and context of a prompt from an AG-UI front end. */
model FrontEndPrompt {
  /** ID of the user's message, which stays the same when it is edited. Absent if the turn only delivers the late result of a tool. */
  messageId?: string;

  /** ID of the run that has sent it. */
  runId: string;

  /** Text that the agent has received after the prompt, up to its first 32,768 UTF-16 units. */
  context?: string;
}
