// Generated from spec/main.tsp by `npm run generate`. Do not edit.

/** Membership by an invitation. */
export interface AcceptedInvitation {
  tenantId: TenantId;
  /** Role of the member. */
  role: RoleName;
  /** Role of the invitation. Present if the person was a member already, and keeps another role. */
  invitedRole?: RoleName;
}

/** Versions of a pull request's settings or code. */
export type AcceptedVersions = ContentHash[];

/** An access token for one tenant. */
export interface AccessToken {
  /** Token for `Authorization: Bearer`. */
  accessToken: string;
  /** Lifetime of the token, in seconds. */
  expiresIn: Count;
  /** Replaces the refresh token of the request. Absent if another request has just replaced that. */
  refreshToken?: string;
}

/** Request for an access token. */
export interface AccessTokenRequest {
  /** Tenant that the token opens. */
  tenantId: string;
  /** Latest refresh token of a program. A browser sends its cookie instead. */
  refreshToken?: string;
}

/** The address of an account. */
export interface AccountAddress {
  /** Email address. */
  email: string;
}

/** A passkey of an account. */
export interface AccountPasskey {
  /** ID of the passkey. */
  id: string;
  /** Name of its device. */
  name?: string | null;
  /** Creation time. */
  createdAt: Instant;
}

/** A single sign-on provider, as people see it. */
export interface AccountProvider {
  /** Tenant and name of the provider, such as `main.acme`. */
  id: string;
  tenantId: TenantId;
  /** Name of the company. */
  company: string;
}

/** Single sign-on providers. */
export interface AccountProviders {
  /** The providers. */
  providers: AccountProvider[];
  /** Whether there are providers that the page for signing in does not show. */
  hasOthers?: boolean;
}

/** A browser or program in which a person is signed in. */
export interface AccountSession {
  /** ID of the sign-in. */
  id: string;
  /** Time of the sign-in. */
  createdAt: Instant;
  /** Time of its last renewal. */
  updatedAt: Instant;
  /** IP address of the client; empty if it is unknown. */
  address: string;
  /** `User-Agent` of the client; empty if it is unknown. */
  userAgent: string;
  /** Whether this is the caller. */
  isCurrent: boolean;
}

/** The sign-ins of a person. */
export interface AccountSessions {
  /** All sign-ins. After single sign-on, only those at the same provider. */
  sessions: AccountSession[];
}

/** A tenant of a person. */
export interface AccountTenant {
  tenantId: TenantId;
  /** Role of the person in the tenant. */
  role: string;
  /** Present if the sign-in is older than the tenant allows. */
  needsSignIn?: true;
}

/** The tenants of a person. */
export interface AccountTenants {
  /** Tenants that accept this kind of sign-in. */
  tenants: AccountTenant[];
  /** Present if further tenants require single sign-on. */
  needsSso?: true;
}

/** A person with a built-in account. */
export interface AccountUser {
  /** User ID of the person. */
  id: UserId;
  /** Name that the person has entered. */
  name: string;
  /** Address of the account. */
  email: string;
  /** Whether the person has confirmed the address. */
  emailVerified: boolean;
  /** Whether a sign-in needs a code. */
  twoFactorEnabled?: boolean | null;
}

/** Confirms that a message was accepted and its effect recorded. */
export interface Ack {
  type: "ack";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** The `type` of the accepted message. */
  messageType: string;
  /** Session that the message refers to. */
  sessionId?: SessionId;
  /** Turn that was accepted, stopped or guided. */
  turnId?: TurnId;
  /** True if the `clientTurnId` was used before. No new turn starts; `turnId` names the earlier one. */
  duplicate?: boolean;
  /** True if the turn waits for other turns to end, or for a change such as a commit. */
  queued?: boolean;
  /** Position in the turn queue, starting at 1. The running turn is not counted. */
  position?: number;
  /** The pause for which the queued turn waits. Absent if there is none. */
  pause?: SessionPause;
}

/**
 * An agent program that speaks the Agent Client Protocol on standard input and output.
 *
 * A relative `command` starts from the gateway's working directory. Beside the variables of its entry, the program gets the folders of
 * package caches, and the gateway's proxy and certificates. Commands that it runs through the gateway do not receive the entry's variables.
 * A stop ends the commands that the turn has started through the gateway, and those that a tested program other than OpenCode has left
 * running.
 *
 * The tested programs have these limits:
 *
 * - Claude Code's own `/clear` fails as the text of a turn, because the agent would lose all later turns at its next start. In the console,
 * the terminal client and editors, `/clear` starts a new conversation instead.
 * - Claude Code's `SessionEnd` hooks do not run, and files stay in `~/.claude/sessions` and `session-env`, because its adapter exits first
 * and the gateway kills what remains.
 * - Codex reopens a conversation only with the model provider that began it. After a change, such as from a key to a sign-in, it receives
 * the conversation as text.
 * - Gemini CLI forgets the turn's prompt and tool calls if a request to its model is interrupted. With guidance, and with the next prompt
 * after a stop, the gateway therefore repeats the prompt and the end of the output of the last 20 calls. If the agent was shut down after
 * the stop, repeat what it still needs.
 * - Versions of Gemini CLI after 0.72.0 read a missing file as empty, because they do not understand the protocol's error for it.
 * - OpenCode (`opencode-ai acp`) discards the permission requests of a sub-agent until the gateway has opened that sub-agent's session. The
 * gateway finds the session in the agent's log, for which it sets `OPENCODE_PRINT_LOGS=1`. Set that variable yourself if you start
 * OpenCode through a script with another name, and do not raise the log level above `INFO`. If a sub-agent asks too early, the turn shows
 * a warning and waits until it is stopped or `silenceMs` has passed.
 * - Copilot CLI unpacks 235 MB into each private home folder. Its keys do not pass through the key proxy.
 * - Qwen Code uses a stored `DASHSCOPE_API_KEY` with `qwen3.7-plus` in Alibaba Cloud's international region. To change that, set
 * `OPENAI_MODEL` or `OPENAI_BASE_URL` in `env`. That key does not pass through the key proxy.
 * - Qwen Code sends further requests for its memory and its suggestions, and does not report their tokens. To save them, set
 * `memory.enableManagedAutoMemory` and `ui.enableFollowupSuggestions` to false in `~/.qwen/settings.json`.
 * - pi asks for no permission. Its adapter passes on no MCP servers, and no errors of the provider. A turn that ends without an answer
 * therefore fails.
 */
export interface AcpAgent {
  runtime: "acp";
  /** Display name. Defaults to the agent type. */
  title?: AgentTitle;
  /** Description shown to users. */
  description?: string;
  /**
   * Maximum time in milliseconds until the agent is ready for its first prompt. Defaults to `agentStartTimeout`.
   * Includes the download of a program that is fetched when it is first used.
   */
  startMs?: number;
  /**
   * Maximum time in milliseconds without any output during a turn. Defaults to `agentSilence`. Time spent waiting for a
   * user does not count.
   */
  silenceMs?: number;
  /** Time in milliseconds without a turn after which the agent is shut down. Defaults to `agentIdle`. */
  idleMs?: number;
  /**
   * Folder of the workspace in which the agent looks for skills, for example `.claude/skills`. Known for the tested programs except
   * pi. Other agents without this field find skills in `.agents/skills`, and learn of them in their first prompt.
   */
  skillsFolder?: string;
  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  settings?: SettingValues;
  /** Price of the agent's turns. Without it they cost no credits, unless a tenant sets a price in its budget. */
  pricing?: AgentPricing;
  /**
   * Names of credentials of the session's tenant that the agent receives as environment variables. It cannot start if one of them is
   * missing.
   */
  credentials?: CredentialName[];
  workerLabels?: WorkerLabels;
  /**
   * True if `session/new` on `/acp` uses this agent when the client names none. If several entries are marked, the
   * first one is used.
   */
  default?: boolean;
  /**
   * Whether a running turn continues when the gateway is killed or replaced. The agent then runs in its own process,
   * the agent host, and the next gateway continues with it.
   */
  outlivesGateway?: boolean;
  /**
   * Settings of the agent's sandboxes, or `true` for those of the gateway. `SANDBOX=off` rejects both. With `false`, the agent runs without
   * a sandbox, which `SANDBOX=required` rejects.
   */
  sandbox?: AgentSandboxSettings | boolean;
  /**
   * Program to run: a path, or a name to look up in `PATH`. In place of `npx` with the package of a listed program and no version, the
   * gateway installs that program once and starts it directly.
   */
  command: string;
  /** Command-line arguments. */
  args?: string[];
  /** MCP servers of all sessions, by `McpServerName`. A relative `command` starts from the gateway's working directory. */
  mcpServers?: Record<string, McpServerConfig>;
  /**
   * Environment variables to set for the program. From the gateway's own environment it inherits only `PATH`, `HOME`,
   * `LANG`, `TERM`, `TMPDIR`, `USER`, `SHELL` and the variables named in `passEnv`.
   */
  env?: Record<string, string>;
  /** Names of further environment variables to pass on from the gateway, for example the key of a model provider. */
  passEnv?: string[];
  /**
   * Maximum time in milliseconds by which background work, such as a running command, delays the shutdown after `idleMs`. Defaults to
   * `agentBackground`.
   */
  backgroundMs?: number;
  /** ID of the authentication method to use if the agent requires authentication. */
  authMethod?: string;
}

/** Credentials for `authenticate` with the method `token`, sent as its `_meta`. */
export interface AcpAuthenticateMeta {
  /** Access token from the gateway's token issuer, a JSON Web Token (JWT). */
  token: string;
}

/** Details of an error on `/acp`, sent as its `data`. */
export interface AcpErrorData {
  /** Name of the error code. */
  code: ErrorCode;
  /** Invalid fields of the parameters. */
  details?: ErrorDetail[];
  /** Session that the error refers to. */
  sessionId?: SessionId;
  /** Time to wait before retrying, in milliseconds. */
  retryAfterMs?: Count;
  /** For `VERSION_CONFLICT`: the current version of the entry; 0 if it does not exist. */
  currentVersion?: number;
  /** For `VERSION_CONFLICT` of a `config/batch`: zero-based index of the operation that failed. */
  operation?: Count;
  /** For `METHOD_NOT_FOUND`: name of the unknown method. */
  method?: string;
  /** For `CONFIG_UNAVAILABLE`: if true, the write may have taken effect, or may still do so. */
  outcomeUnknown?: boolean;
}

/** Additional parameters of `session/new`, sent as its `_meta`. */
export interface AcpNewSessionMeta {
  /** Agent type to run. By default the one that has `isDefault` in the agent catalogue. */
  agentType?: AgentType;
  /** Name of the session. If omitted, the session is renamed after the first line of its first prompt. */
  name?: SessionName;
  /** Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`. */
  visibility?: SessionVisibility;
  /** Project that the session belongs to. */
  projectId?: ProjectId;
  /** Custom data of the client. The gateway only stores it. */
  metadata?: Record<string, unknown>;
  /**
   * Identity of the folder `cwd`, as `MACHINE:DEVICE:INODE`: the boot ID on Linux and the host name elsewhere, and the decimal `st_dev`
   * and `st_ino`. An agent program works in that folder, in place, only if the gateway finds the same identity and permits the folder.
   *
   * If the gateway no longer permits the folder, the conversation stays, but its turns fail. Attachments, skills and checkpoints are stored
   * outside of the folder, and checkpoints omit what the global ignore file of the gateway's user names. In a large project, only the files
   * that are read within a second have a version from before the first turn.
   */
  folderId?: string;
}

/**
 * Events that the gateway reports to editors as text, because the Agent Client Protocol has no update for them. They are
 * described with the events of `/ws`.
 */
export type AcpNotice = string | "agent.starting" | "agent.retrying" | "agent.notice" | "context.restored" | "files_skipped" | "files_unstored" | "mcp_server.failed" | "sandbox.limit_exceeded" | "project.unavailable";

/** Additional parameters of `session/prompt`, sent as its `_meta`. */
export interface AcpPromptMeta {
  /**
   * Turn ID chosen by the client. A prompt that is sent again with the same ID starts no new turn; its response is sent once
   * the original turn has ended. Use it to retry after a lost connection.
   */
  clientTurnId?: ClientTurnId;
  /**
   * Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
   * run this one next.
   */
  whenBusy?: "reject" | "queue" | "interrupt";
}

/** Result of a turn, sent as `_meta` of the response to `session/prompt`. */
export interface AcpPromptResultMeta {
  /** The turn that has ended. */
  turnId: TurnId;
  /** Tokens used by the turn, and its cost. */
  usage?: TurnUsage;
  /** True if `clientTurnId` was used before and the turn was started by an earlier prompt. */
  duplicate?: boolean;
}

/**
 * Identifies a question or permission request across connections. Sent as `_meta` of `session/request_permission` and
 * `elicitation/create`.
 */
export interface AcpRequestMeta {
  /** The question or permission request. */
  requestId: RequestId;
  /** Turn whose agent made the request. */
  turnId: TurnId;
}

/**
 * Cursor for `session/resume`, sent as its `_meta`. The events after it are replayed before the response. If the cursor does not
 * belong to the session's current log, all events are replayed and the response contains `resume: "reset"`.
 */
export interface AcpResumeMeta {
  /** Sequence number of the last event that the client has received. */
  afterSeq?: Count;
  /** Epoch of the log that `afterSeq` refers to. */
  epoch?: Epoch;
}

/** State of an opened session, sent as `_meta` of the responses to `session/new`, `session/load` and `session/resume`. */
export interface AcpSessionMeta {
  /** Epoch of the session's log. */
  epoch: Epoch;
  /** Sequence number of the last event reflected by the response and the updates before it. */
  lastSeq: Count;
  /** Events that were replayed: none (`live`), those after the cursor (`continued`), or the whole log (`reset`). */
  resume?: "live" | "continued" | "reset";
  /** Agent type of the session. */
  agentType: AgentType;
}

/** Context of a `session/update` that was caused by an event of the log, sent as its `_meta`. */
export interface AcpUpdateMeta {
  /**
   * Sequence number of the event. Pass it as `afterSeq` to a later `session/resume`. If an event causes several updates, only
   * the last one contains it.
   */
  seq?: Seq;
  /** Turn that the event belongs to. */
  turnId?: TurnId;
  /** User who wrote the message. Only in a `user_message_chunk`. */
  userId?: UserId;
  /**
   * The `clientTurnId` of the turn. Only in the `user_message_chunk` that starts the turn. A client that reconnects can
   * recognise its own prompt by it.
   */
  clientTurnId?: ClientTurnId;
  /**
   * Event that the gateway reports with this update. Only in an `agent_thought_chunk` that the gateway wrote, not the agent.
   * `project.unavailable` is not an event, and is in an `agent_message_chunk`: the agent cannot see the editor's project. So is
   * `mcp_server.failed` for the editor's servers that the gateway has omitted.
   * `session/load` does not replay such updates.
   */
  notice?: AcpNotice;
  /**
   * Tool call that started the sub-agent from which the update comes. Only in the `tool_call` of a sub-agent, and in an
   * `agent_thought_chunk` with its text or reasoning.
   */
  parentToolCallId?: string;
}

/** Hours of the day in which runs may start. */
export interface ActiveHours {
  /** Start time. */
  from: TimeOfDay;
  /** End. If it is not after `from`, it is on the next day. */
  to: TimeOfDay;
  /** Days on which the hours begin. By default all. */
  days?: Weekday[];
  /** Time zone of the hours. */
  timeZone: TimeZone;
}

/** The running turn of a session. */
export interface ActiveTurn {
  turnId: TurnId;
  /** Start of the turn, in Unix milliseconds. */
  startedAt: UnixMillis;
  /** Text that the agent has written in this turn, up to `lastSeq`. */
  text: string;
  /** The same text for display, as in `HistoryMessage`. Absent if it equals `text`. */
  separatedText?: string;
  /** Current wait for the agent's model, as reported by `agent.retrying`. Absent if the agent is not waiting. */
  retry?: ModelRetry;
}

/** A page of the tenant's sessions at work, in the order of their IDs. */
export interface ActivityPage {
  /** Items of this page. */
  items: SessionActivity[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** An event of the stream of all sessions' activity. */
export type ActivityStreamEvent = SessionActivity | ActivitySynced | SessionCreated | SessionUpdated | SessionArchived | SessionUnarchived | SessionDeleted | MemberUpdated | ServerShutdown | Error;

/** The state requested by `watch_sessions` is complete. Further `session_activity` events report changes. */
export interface ActivitySynced {
  type: "activity_synced";
}

/** IP address, or a range in CIDR notation, for example `203.0.113.7`, `10.0.0.0/8` or `2001:db8::/32`. */
export type AddressRange = string;

/** Files that a rewind affects in one way. */
export interface AffectedFiles {
  /** Number of the files. */
  count: Count;
  /** Their paths in alphabetical order, at most `rewindPreviewPaths`. */
  paths: WorkspacePath[];
}

/** The answer to an interrupt. */
export interface AgUiAnswer {
  /** The question or permission request. */
  interruptId: RequestId;
  /** `cancelled` dismisses the request, if it is still open. */
  status: "resolved" | "cancelled";
  /** The answer, as the `responseSchema` of the interrupt describes it. */
  payload?: Record<string, unknown> | null;
}

/** An event of the session for which AG-UI has no type. */
export interface AgUiCustom {
  /** Type of the event. */
  type: "CUSTOM";
  /** Type of the event. */
  name: string;
  /** The event. */
  value: DurableEvent;
}

/** An event of an AG-UI run. */
export type AgUiEvent = AgUiRunStarted | AgUiRunFinished | AgUiRunError | AgUiMessagesSnapshot | AgUiTextMessageStart | AgUiTextMessageContent | AgUiTextMessageEnd | AgUiReasoningStart | AgUiReasoningMessageStart | AgUiReasoningMessageContent | AgUiReasoningMessageEnd | AgUiReasoningEnd | AgUiToolCallStart | AgUiToolCallArgs | AgUiToolCallEnd | AgUiToolCallResult | AgUiCustom;

/** A question or permission request that ends a run. */
export interface AgUiInterrupt {
  /** The `interruptId` of its answer. */
  id: RequestId;
  /** `input_required` for a question; otherwise a permission request, with or without a tool call. */
  reason: "input_required" | "tool_call" | "confirmation";
  /** The question, or the title of the request. */
  message: string;
  /** Tool call that needs the permission. */
  toolCallId?: string;
  /** JSON Schema of the answer's `payload`. */
  responseSchema: Record<string, unknown>;
  /** Has the event of the session as `request`, with its options and previews. */
  metadata: Record<string, unknown>;
}

/** A message of an AG-UI thread. */
export interface AgUiMessage {
  /** ID of the message. A prompt with a known ID and other content is an edit. */
  id: string;
  /** Author of the message, such as `user` or `assistant`. */
  role: string;
  /** Content of the message. That of a prompt is a text, or a list of parts: text, images, audio, video and documents. */
  content?: string | unknown[] | Record<string, unknown> | null;
  /** Tool calls of a message of the `assistant`. */
  toolCalls?: unknown[] | null;
  /** Call that a message of the role `tool` answers. */
  toolCallId?: string | null;
  /** Reason why that call has failed in the front end. */
  error?: string | null;
  /** Has `failed: true` if that call has failed in the session. */
  metadata?: unknown;
}

/** The conversation, which replaces the client's messages. */
export interface AgUiMessagesSnapshot {
  /** Type of the event. */
  type: "MESSAGES_SNAPSHOT";
  /** The newest messages, oldest first. */
  messages: AgUiMessage[];
}

/** Options of an AG-UI run. */
export interface AgUiOptions {
  /** Behaviour if another turn is running or queued, as in `NewTurn`. By default `reject`, and `queue` for a run with `resume`. */
  whenBusy?: "reject" | "queue" | "interrupt";
  /** Effect on the caller's turn if the client closes the stream, as a stop button does. By default `continue`. */
  whenDisconnected?: "continue" | "stop";
  /** ID of a prompt that the last message replaces. Its turn and all later ones are rewound. The message's own ID regenerates the answer. */
  replacesMessageId?: string;
  /** Confirms an edit or regeneration that undoes work in the workspace, or prompts from elsewhere. Otherwise it fails with `CONFLICT`. */
  confirmRewind?: boolean;
}

/** Reason why an AG-UI run has ended. */
export interface AgUiOutcome {
  /** `cancelled` if the turn was stopped. */
  type: "success" | "interrupt" | "cancelled";
  /** With `interrupt`: the requests to answer in `resume`. */
  interrupts?: AgUiInterrupt[];
  /** With `success`: calls of front-end tools whose results the turn waits for. */
  pendingToolCallIds?: string[];
}

/** End of the agent's reasoning. */
export interface AgUiReasoningEnd {
  /** Type of the event. */
  type: "REASONING_END";
  /** ID of the message. */
  messageId: string;
}

/** A piece of the reasoning. */
export interface AgUiReasoningMessageContent {
  /** Type of the event. */
  type: "REASONING_MESSAGE_CONTENT";
  /** ID of the message. */
  messageId: string;
  /** Text to append. */
  delta: string;
}

/** End of the message with the reasoning. */
export interface AgUiReasoningMessageEnd {
  /** Type of the event. */
  type: "REASONING_MESSAGE_END";
  /** ID of the message. */
  messageId: string;
}

/** Start of the message with the reasoning. */
export interface AgUiReasoningMessageStart {
  /** Type of the event. */
  type: "REASONING_MESSAGE_START";
  /** ID of the message. */
  messageId: string;
  /** Kind of the message. */
  role: "reasoning";
}

/** Start of the agent's reasoning. */
export interface AgUiReasoningStart {
  /** Type of the event. */
  type: "REASONING_START";
  /** ID of the message. */
  messageId: string;
}

/** Request body for a run: the `RunAgentInput` of AG-UI. */
export interface AgUiRun {
  /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
  threadId: string;
  /** Name that the client gives to the run. */
  runId: string;
  /** Messages that the client has. The last one is the prompt, if it is a new or edited one of the user. */
  messages: AgUiMessage[];
  /** Answers to the interrupts of the previous run. */
  resume?: AgUiAnswer[];
  /** Tools of the front end, each with `name`, `description` and a JSON Schema as `parameters`. Only model agents can call them. */
  tools?: unknown[];
  /** Information about the page, as entries with `description` and `value`. The agent receives it after the prompt. */
  context?: unknown[];
  /** State of the application, which the agent receives after the prompt. It cannot change it. */
  state?: Record<string, unknown> | null;
  /** Options of the run. */
  forwardedProps?: AgUiOptions;
}

/** Last event of a run whose turn has failed, or whose stream cannot continue. */
export interface AgUiRunError {
  /** Type of the event. */
  type: "RUN_ERROR";
  code: ErrorCode;
  /** Explanation for people. */
  message: string;
  /** Tokens of the turn, if it has ended. */
  usage?: AgUiUsage[];
}

/** Last event of a run whose turn has completed, was stopped, or waits for the client. */
export interface AgUiRunFinished {
  /** Type of the event. */
  type: "RUN_FINISHED";
  /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
  threadId: string;
  /** Name that the client gives to the run. */
  runId: string;
  /** Reason why the run has ended. */
  outcome: AgUiOutcome;
  /** Has `turnId` and `stopReason` if the turn has completed. */
  result?: Record<string, string>;
  /** Tokens of the turn, if it has ended. */
  usage?: AgUiUsage[];
}

/** Names of an AG-UI run. Its first and last event repeat them. */
export interface AgUiRunIds {
  /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
  threadId: string;
  /** Name that the client gives to the run. */
  runId: string;
}

/** First event of a run. */
export interface AgUiRunStarted {
  /** Type of the event. */
  type: "RUN_STARTED";
  /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
  threadId: string;
  /** Name that the client gives to the run. */
  runId: string;
  /** Version of AG-UI. */
  protocolVersion: string;
  /** Has the `sessionId`. Absent if the thread has no session yet. */
  metadata?: Record<string, string>;
}

/** A piece of a message. */
export interface AgUiTextMessageContent {
  /** Type of the event. */
  type: "TEXT_MESSAGE_CONTENT";
  /** ID of the message. */
  messageId: string;
  /** Text to append. */
  delta: string;
}

/** End of a message. */
export interface AgUiTextMessageEnd {
  /** Type of the event. */
  type: "TEXT_MESSAGE_END";
  /** ID of the message. */
  messageId: string;
}

/** Start of a message. */
export interface AgUiTextMessageStart {
  /** Type of the event. */
  type: "TEXT_MESSAGE_START";
  /** ID of the message. */
  messageId: string;
  /** Author of the message. */
  role: "user" | "assistant";
}

/** Input of a tool call. */
export interface AgUiToolCallArgs {
  /** Type of the event. */
  type: "TOOL_CALL_ARGS";
  /** ID of the tool call, unique in the thread. */
  toolCallId: string;
  /** The whole input, as JSON. */
  delta: string;
}

/** End of the input of a tool call. */
export interface AgUiToolCallEnd {
  /** Type of the event. */
  type: "TOOL_CALL_END";
  /** ID of the tool call, unique in the thread. */
  toolCallId: string;
}

/** Result of a tool call. */
export interface AgUiToolCallResult {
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
  metadata?: Record<string, unknown>;
}

/** Start of a tool call. */
export interface AgUiToolCallStart {
  /** Type of the event. */
  type: "TOOL_CALL_START";
  /** ID of the tool call, unique in the thread. */
  toolCallId: string;
  /** Name of the tool. */
  toolCallName: string;
  /** ID of the message that holds the call. */
  parentMessageId: string;
}

/** Tokens of a turn. */
export interface AgUiUsage {
  /** Input tokens, including cached ones; 0 if the agent reported none. */
  inputTokens: Count;
  /** Output tokens, including those of the agent's reasoning; 0 if the agent reported none. */
  outputTokens: Count;
}

/** An agent that sessions can be created with. */
export interface Agent {
  agentType: AgentType;
  /** Display name. */
  title: string;
  /** Description for users; empty if there is none. */
  description: string;
  /** `demo` for demonstration agents that are built into the gateway, `acp` for all others. */
  runtime: "demo" | "acp";
  /** Runtime of the agent's catalogue entry, for example `acp` or `ensemble`. */
  kind: AgentKind;
  /** True for the agent that clients propose for new sessions. */
  isDefault: boolean;
  /** Name of the language model. Absent if the agent chooses it by itself. */
  model?: string;
  /** Language models that a session can use, `model` first. Absent if the agent chooses its model by itself. */
  models?: AgentModel[];
  /** Mode that the agent's entry sets for new sessions. Absent if the agent chooses it by itself. */
  modeId?: string;
  /** Price of the agent's turns: that of the operator, else that of the tenant's budget. Absent if they cost no credits. */
  pricing?: AgentPricing;
  /** Isolation of the agent's sessions. Absent if the agent starts no programs on the gateway's machine. */
  sandbox?: AgentSandbox;
  /**
   * Whether the key proxy holds the key of the agent's model and counts its tokens. False if the agent uses a sign-in or runs without a
   * sandbox: usage is then what it reports. Present only for agents of the kind `acp`.
   */
  meteredByProxy?: boolean;
  /** Names of the personal credentials that the agent uses if a member stores them. Absent if there are none. */
  personalCredentials?: string[];
  workerLabels?: WorkerLabels;
  /** Requirement that the agent lacks for the caller, for example a key. Absent if nothing is known to be missing. */
  problem?: string;
  /** True if the tenant has added the agent, and can replace or delete it. False for built-in agents and those of the operator. */
  editable?: boolean;
  /** Definition of an editable agent. Present only for callers with the permission `credential:manage`. */
  definition?: AgentDefinition;
  /** Modes and options of a new session. Present only if the agent has reported them to this gateway in the last ten minutes. */
  settings?: AgentSettings;
  /** Limits of the subscription that the agent uses for the caller, as last reported in a session of the tenant. Absent if none is known. */
  limits?: UsageLimit[];
  /** The caller's standing choice for a usage limit of this agent. Absent if their sessions wait, which is the default. */
  limitChoice?: LimitChoice;
}

/** Sign-in state of an agent, as the agent reports it. A provider may still reject the key of an agent that is signed in. */
export interface AgentAccount {
  /** False if the agent has neither a key nor a sign-in. */
  signedIn: boolean;
  /** The agent's name for its kind of sign-in, for example `ChatGPT Plus` or `Anthropic API key`. */
  method?: string;
  /** Email address of the account. */
  email?: string;
  /** Organization of the account. */
  organization?: string;
}

/** Result of testing an agent. */
export interface AgentCheck {
  /** True if the agent answered. */
  ready: boolean;
  /** Error code of the failure. Absent if the agent answered. */
  code?: ErrorCode;
  /**
   * Cause of the failure, and what to do. Absent if the agent answered. May quote an agent's program, without secrets. For a language
   * model it never quotes the answer of the endpoint.
   */
  message?: string;
  /** Sign-in state. Absent if the agent reports none. */
  account?: AgentAccount;
  /** Duration of the test in milliseconds. */
  durationMs: Count;
}

/** A command that an agent understands. Send it as a prompt of the form `/name …`. */
export interface AgentCommand {
  /** Name of the command, without the slash. */
  name: string;
  /** Explanation of the command. */
  description: string;
  /** Description of the text that the command expects after its name. */
  hint?: string;
}

/** An entry of the agent catalogue. */
export type AgentConfig = DemoAgent | AcpAgent | EnsembleAgent | PodiumAgent;

/**
 * An agent that a tenant adds: a language model (`model`), a listed program (`programId`), or another program (`command`). It has exactly
 * one of these fields. The fields have the meaning that they have in `AGENTS_FILE`, but never refer to variables of the gateway.
 *
 * The agent receives only the tenant's credentials. It gets no sign-in, no personal credential, and no settings from the gateway's home.
 * `diminuendo` adds the settings of its user, and without a sandbox also their variables. In development mode, the model may be on
 * loopback. In production, use a program in `PATH`, because paths in `command` and `args` add nothing to the sandbox.
 *
 * The default agent is the one that the tenant marked last. Without one, it is the catalogue's marked entry or first model agent, else an
 * agent of the tenant, else the first entry that is no demonstration. Development mode prefers `coding-agent` to that last entry.
 */
export interface AgentDefinition {
  /** Provider or protocol of the model's endpoint. Required with `model`. */
  api?: "ensemble" | "openai" | "openai-responses" | "anthropic" | "gemini" | "azure" | "openrouter" | "ollama" | "llama.cpp";
  /**
   * Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
   * `INTEGRATION_NETWORKS`.
   */
  url?: string;
  /** Name of the model, as the endpoint knows it. */
  model?: AgentModelName;
  /** Name of the model's deployment, for `azure` only. */
  deployment?: string;
  /** Maximum number of tokens that the model can process in one request. */
  contextTokens?: number;
  /** Maximum number of tokens in one answer of the model. */
  outputTokens?: number;
  /** Reasoning effort of sessions that choose none. */
  reasoningEffort?: ReasoningEffort;
  /** Models that a session can choose instead of `model`. */
  models?: ModelChoice[];
  /** Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent. */
  apiKey?: CredentialName;
  /** Further HTTP headers of each request to the model. Each names a credential of the tenant. */
  secretHeaders?: Record<string, CredentialName>;
  /** Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode. */
  tools?: ("files" | "run" | "mcp")[];
  /** Instructions for the model, in addition to those of the gateway. */
  instructions?: string;
  /** ID of a program that the gateway lists. */
  programId?: string;
  /** Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`. */
  command?: string;
  /** Command-line arguments. Only with `command`. */
  args?: AgentValue[];
  /** ID of the authentication method to use if the agent requires authentication. Only with `command`. */
  authMethod?: string;
  /** Environment variables of a program. They are not encrypted: use `credentials` for secrets. */
  env?: Record<string, AgentValue>;
  /** Names of the tenant's credentials that the agent receives as environment variables. */
  credentials?: CredentialName[];
  /** Display name. Defaults to the name of a listed program, else to the agent type. */
  title?: AgentTitle;
  /** Description shown to users. */
  description?: string;
  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  defaultSettings?: SettingValues;
  workerLabels?: WorkerLabels;
  /** Whether this is the tenant's default agent. If several are marked, the one that was written last is used. */
  default?: boolean;
}

/**
 * Runtime of an agent: `demo` for demonstrations, `acp` for programs that speak the Agent Client Protocol, `ensemble` for
 * language models, `podium` for agents on Podium. Later versions may add others.
 */
export type AgentKind = string | "demo" | "acp" | "ensemble" | "podium";

/** A language model that an agent offers. */
export interface AgentModel {
  /** Name of the model, and value of the session's option `model`. */
  model: string;
  /** Display name. */
  title: string;
  /** Price of the model's tokens. Absent if the agent's turns are free. */
  pricing?: TokenPricing;
}

/** Name of a language model, as its endpoint knows it. */
export type AgentModelName = string;

/**
 * The agent reports something that is not part of its answer, for example a usage limit, a retry or a problem with its configuration.
 * A notice from outside of a turn is sent in the next turn.
 */
export interface AgentNotice {
  type: "agent.notice";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** Importance of the notice. An `error` does not end the turn. */
  severity: "info" | "warning" | "error";
  /** Summary in plain text. */
  title: string;
  /** Details or advice in plain text. */
  description?: string;
  /**
   * Kind of a notice that the gateway itself adds, for clients that act on it. `HOST_NOT_PERMITTED`: the session's sandbox has rejected a
   * connection, and `description` explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
   * without `host` for all further ones. `NOT_IN_SANDBOX`: a program may have failed because the sandbox lacks a variable or a service of
   * the gateway's machine. `LEFT_OUT`: the agent works without files or commands of its repository, for lack of consent.
   */
  code?: string;
  /** The destination of a rejected connection, as `host:port`. */
  host?: string;
  /** True if members could permit `host` when it was rejected. The host grants of the session say whether the caller can do so now. */
  isGrantable?: boolean;
  /** With `LEFT_OUT`: the parts that somebody can accept. Absent if there are none. */
  consent?: TrustRequest;
}

/** A page of the agent catalogue, sorted by agent type. */
export interface AgentPage {
  /** Items of this page. */
  items: Agent[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Price of an agent's turns in credits. Tenants that were never granted credits are not charged, but their limits apply. */
export interface AgentPricing {
  /**
   * Credits to reserve before a turn starts, at least the cost of one request to the model. The turn fails with `INSUFFICIENT_CREDITS` if
   * the balance is lower. A running turn reserves as much again whenever it has used 80 %.
   */
  reserve: Decimal;
  /** Credits for each turn. */
  turn?: Decimal;
  /** Credits for 1,000 input tokens. */
  inputTokens?: Decimal;
  /** Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens. */
  cachedInputTokens?: Decimal;
  /** Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens. */
  cacheWriteTokens?: Decimal;
  /** Credits for 1,000 output tokens. */
  outputTokens?: Decimal;
  /**
   * Prices of certain models, for agents that report the tokens of each model. The keys are names of models or their prefixes; the
   * longest that matches is used. Tokens of other models have the agent's price.
   */
  models?: Record<string, TokenPricing>;
  /** Credits for a cost of 1 that the agent reports, by currency, for example `USD`. If it applies, tokens are not charged. */
  cost?: Record<string, Decimal>;
  /** Credits for a turn about whose usage the agent reports nothing. Defaults to `reserve`. */
  unreported?: Decimal;
}

/**
 * An agent program that is tested with the gateway.
 *
 * The gateway installs the program once, with the npm settings and the proxy of its own user. Afterwards the program starts offline. When a
 * release of the gateway tests a newer version, that one is installed in the background. A replaced version is removed a week after its
 * last start. While an installation fails in production, `npx` runs the entry as it is written.
 *
 * A program is instead installed once for each tenant if its entry names a version or sets `npm_config_registry` in `env`. That also holds
 * with a `SANDBOX_COMMAND`, where the entry's version applies until an operator chooses one.
 *
 * The adapters include the Claude Code and Codex that they are tested with. To run another one, set `CLAUDE_CODE_EXECUTABLE` or
 * `CODEX_PATH` to its path, either in the entry's `env` or before `diminuendo` starts the gateway.
 *
 * If agents can run the user's own `claude`, the gateway installs only the adapter, which takes 25 MiB in place of about 370. It installs
 * the complete package in these cases:
 *
 * - That `claude` is missing or older than 2.1.328, or the agent fails to start with it. The turn waits for the installation. If `claude`
 * hangs, the turn fails, and the next one installs the package.
 * - The agent runs in a sandbox.
 * - An operator chooses a version of the adapter other than the tested one.
 * - `CLAUDE_CODE_EXECUTABLE` is set to an empty value.
 *
 * From then on, all agents run the complete package. To return to your own `claude`, delete `programs/claude-code` in the data folder.
 */
export interface AgentProgram {
  /** Identifies the program, for example `claude-code`. */
  id: string;
  /** Display name. */
  name: string;
  /** Tested version of the package that the gateway installs if the machine has no command for the Agent Client Protocol. */
  version: string;
  /** Names of the keys that the program can use, the usual one first. One of them is enough. */
  credentials: CredentialName[];
  /** True if the program, or the one for which it is an adapter, is in the `PATH` of the gateway. */
  installed: boolean;
  /** True if the program itself is in the `PATH` of the gateway. Agents then run that one, and the gateway installs nothing. */
  usesOwnCommand?: boolean;
  /** Version that agents start from the gateway's own installation. Absent if it has none. */
  installedVersion?: ProgramVersion;
  /** The last installation that a running gateway has begun. */
  installation?: ProgramInstallation;
}

/** A page of agent programs: installed ones first, then by ID. */
export interface AgentProgramPage {
  /** Items of this page. */
  items: AgentProgram[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A version of an agent program. */
export interface AgentProgramVersion {
  /** Version of the program's package. */
  version: ProgramVersion;
}

/**
 * The agent waits before it sends a request to its model again. The session stays `running`, and the turn can be steered and stopped.
 * Sent before each wait. The turn fails if the endpoint has not answered the request within `modelRetryTime`.
 */
export interface AgentRetrying {
  type: "agent.retrying";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /**
   * Cause of the wait.
   * - `overloaded`: the endpoint is overloaded or temporarily unavailable.
   * - `rate_limited`: the agent's key has reached a rate limit.
   */
  reason: "overloaded" | "rate_limited";
  /** Time at which the agent sends its request again, in Unix milliseconds. */
  retryAt: UnixMillis;
  /** Explanation given by the endpoint. Absent if it gave none. */
  message?: ErrorMessage;
}

/** Isolation of an agent's sessions. In a cluster, it has the least isolated state and the exceptions of all gateways. */
export interface AgentSandbox {
  state: SandboxState;
  /**
   * Whether the agent's programs fail to start, instead of running without a sandbox. Present if `state` is `unavailable` outside of
   * development mode.
   */
  blocksPrograms?: boolean;
  /** Reason why sessions have no sandbox. Absent if they have one, and if sandboxes are off in development mode. */
  cause?: string;
  /** Steps by which the operator gives sessions a sandbox. Present together with `cause`. */
  remedy?: string;
  /** Exceptions of the sandboxes. Empty unless `state` is `active`. */
  exceptions: SandboxException[];
}

/**
 * Settings of an agent's sandboxes. Each one replaces a variable of the gateway. Changes apply after a restart of the gateway, from the
 * next turn of each session.
 *
 * In a sandbox, programs run as the user `agent`, with a niceness 10 above the gateway's, and the kernel kills them first when memory runs
 * out. Commands run in bash where it exists, and login shells do not read `/etc/profile`. Temporary files and PostgreSQL's sockets go to
 * one private folder. The agent's instructions describe its folders, hosts and limits. The sandboxes of Claude Code and Codex work inside
 * this one, and that of Codex denies the network and the package caches until the user approves a command. A fork starts without the tools
 * that its original has installed.
 *
 * The session's home always receives the git author, and links to the version managers that are on `PATH` or in `read`. Without a sandbox,
 * it also receives the settings of git, npm, Docker, SSH and cloud tools. Agents without a sandbox use the gateway's own home only for the
 * developer in development mode, and only without credentials or a stored sign-in. When a session first gets its own home, its
 * agent receives the conversation as text.
 *
 * In development mode, the home also receives the following at each start of the agent:
 *
 * - The settings, instructions, hooks, plugins, skills and commands of known agents. Changes are never copied back. Only the developer also
 * gets MCP servers, imported instructions and managed policy.
 * - The file `.npmrc`. Only the developer also gets the other mirrors of package managers with their logins, but not `.netrc` or Cargo's
 * `credentials.toml`. A private mirror needs `hosts`.
 * - The sign-ins of known agents, unless the session has a model key or a stored sign-in. The keychain of macOS is not copied. The copy
 * exists while the agent runs, and after a crash until its next start. A key that a known agent has stored is removed when it exits.
 *
 * If the entry names a folder in `HOME`, `CODEX_HOME`, `CLAUDE_CONFIG_DIR`, `GEMINI_CLI_HOME` or an `XDG_` variable, a sandbox gets a
 * private one in its place. That has the settings, hooks and plugins of known agents, and their key unless `SANDBOX` is `required`.
 *
 * A hook's missing program fails the turn only if the hook guards tool calls, and a command in the background never does. Hooks that a
 * session can change make nothing readable. An unknown program has the hooks of all known agents.
 *
 * The key proxy rejects background requests and follows no redirects. It finds base URLs in the entry's variables and arguments, and in the
 * settings that the home receives, but never in a workspace. If only a file that it cannot trust names one, the agent does not start,
 * because the key may not be meant for the provider. A base URL from a credential must be public, and never receives a key of the operator.
 *
 * An agent's package for `npx` is updated daily unless it has an exact version. A global package takes precedence, and `npx --no` selects
 * that of the workspace. Each session installs it itself if the entry names several packages or a URL.
 *
 * Only the developer's sessions receive a subscription from the gateway's home, or from a folder that the entry names. If that has one,
 * other sessions receive none of the keys there either. Refreshed tokens go back from a session's home to the sign-in of its owner. For an
 * entry with `authMethod`, a key that an agent has stored in the gateway's home is not copied, because it may be another tenant's.
 */
export interface AgentSandboxSettings {
  /**
   * Hosts that sessions may reach, in place of `SANDBOX_HOSTS`. The gateway checks and relays each TCP connection, and does not read TLS. A
   * `:port` limits an entry to that port.
   *
   * - `git.example.com` permits that name, also in a private network. `*.example.com` permits the names below it, but only on the internet.
   * - An address or range, such as `10.0.0.0/8` or `[fd00::1]:443`, also applies behind a name that another entry permits.
   * - `localhost:5432` makes that port of the gateway's machine appear on the sandbox's own loopback. It needs a port.
   * - `none` and `host` cannot be combined with other entries. An automation can narrow the list, even with `host`.
   *
   * Local and private services need no entry if `env`, `passEnv`, `args` or `mcpServers` name them as a URL or `host:port`. That excludes
   * the gateway's own port, and a tenant's credentials never count. MCP servers on the internet need an entry, also for a model agent. With
   * a key, Codex works without `github.com`, `api.github.com` and `chatgpt.com`.
   *
   * A rejected program gets status 403, the TLS alert `access denied`, or a closed connection, and the session reports
   * `HOST_NOT_PERMITTED`. Rejected telemetry of known agents usually appears only in the log. A connection always opens at first, so
   * `nc -z` proves nothing. DNS returns only addresses, and uses stand-ins from `198.19.0.0/16` for names that are not permitted or have no
   * public IPv4 address to themselves. At most 256 connections are open at once, and one without data closes after an hour. Where programs
   * get an HTTP proxy instead, those that ignore it reach only the permitted ports of `localhost` from 1024 on.
   */
  hosts?: string[];
  /**
   * Absolute paths that sessions may read, in place of `SANDBOX_READ`. Sessions can always read `/usr`, `/opt`, certificates and a few
   * settings in `/etc`, the installations on `PATH`, the agent's program with its package, and the files that its arguments and variables
   * name. Add what the gateway cannot see from the entry, such as the program that a wrapper script starts.
   *
   * The gateway's data and configuration, and the `REPOSITORY_ROOTS` of other tenants, stay hidden even if they are listed here. A running
   * sandbox sees no new entries in a folder that contains a hidden file.
   *
   * If a hook names a script, the script becomes readable with its interpreter, its environment, and the scripts that it calls from its
   * folder. Other files stay hidden because they may be secrets, so list them here. Also list managed settings in `/etc` if the entry names
   * its own folder of settings.
   */
  read?: string[];
  /**
   * Maximum number of processes and threads of a session, in place of `SANDBOX_PROCESSES`. About ten belong to the sandbox itself. The
   * kernel rejects further ones at twice the limit, or at 512 above it if that is more. Without a cgroup, this needs Linux 5.14, `prlimit`
   * and a user other than root.
   */
  processes?: number;
  /**
   * Maximum memory of a session, for example `8GiB`, in place of `SANDBOX_MEMORY`. It counts memory and swap, with shared pages counted
   * once, and the files in the temporary folder and in shared memory. Programs find the limit in `/sys/fs/cgroup`, and Go gets three
   * quarters of it as `GOMEMLIMIT`.
   *
   * With a delegated cgroup v2, the kernel throttles a session at an eighth above the limit (at least 32 MiB), stops it twice as far above,
   * and permits no swap. The cgroup needs the controllers `memory` and `pids`. Root and a user's own systemd services get none. After a
   * crash of the gateway, the kernel bounds only the memory that running sandboxes add.
   *
   * If the gateway's own cgroup has a limit, a sixteenth of that is kept in reserve. A session of bubblewrap may then use eight times the
   * memory that is still free, and always 512 MiB. With 8 GiB, for example, two equal builds are stopped at about 3.4 GiB each.
   */
  memory?: string;
  /**
   * Disk space that sessions must leave free, for example `500MiB`, in place of `SANDBOX_DISK_RESERVE`. One inode must also stay free for
   * each 16 KiB of it. Below the reserve, a session can still read, delete, and write 16 MiB or 1,024 files. Beyond that, the gateway kills
   * its writers, and programs that hold large deleted files open.
   */
  diskReserve?: string;
}

/** Value of a key or token that an agent receives. */
export type AgentSecret = string;

/** Modes, options and commands of a session's agent, as it last reported them. */
export interface AgentSettings {
  /** Available modes and the current one; null if the agent has no modes or has not reported any yet. */
  modes: SessionModes | null;
  /** All options with their current values. */
  options: SessionOption[];
  /** All commands that the agent understands. */
  commands: AgentCommand[];
  /** Sign-in state. Absent if the agent reports none. */
  account?: AgentAccount;
}

/** Request body for changing the settings of a session's agent. Omitted settings stay unchanged. */
export interface AgentSettingsPatch {
  /** ID of the new mode. */
  modeId?: string;
  /** New values of options, by option ID. */
  options?: Record<string, OptionValue | boolean>;
  /**
   * True to discard all values that were chosen for the session, and to restart the agent without them, before the other fields are
   * applied. Fails with `TURN_IN_PROGRESS` while a turn is running or queued.
   */
  reset?: boolean;
}

/**
 * A sign-in of an agent's program at its provider.
 *
 * An agent can sign in if it sends or prints a link, but not by a method that needs a full terminal. It signs in within its sandbox, so
 * `SANDBOX_HOSTS` has to permit its provider. The gateway stores neither the link nor the code. Everyone in a session sees as whom
 * Claude Code or Codex is signed in.
 *
 * The gateway stores the files of a sign-in for all gateways of a cluster. On a disk, only the gateway's user can read them. For agents
 * other than Claude Code, Codex and Gemini CLI, it stores up to 32 text files from the home folder, with 256 KiB in all. A personal sign-in
 * fails if the agent keeps it elsewhere. Signing out applies from the next turn.
 *
 * A sign-in serves one person. Only the agent's program refreshes its tokens, in the session's copy. The gateway passes them on to the stored
 * sign-in and to the other sessions of that person. If the tokens expire within five minutes, sessions wait with their start or prompt
 * until one of them has refreshed, for up to 20 seconds each. If a provider rejects tokens that another session has replaced, the gateway
 * sends the prompt again within the same turn.
 */
export interface AgentSignIn {
  /** ID of the sign-in. */
  id: Uuid;
  agentType: AgentType;
  /** Progress of the sign-in: `starting` until the agent has a link, `waiting` until a person has used it. The other states are final. */
  status: "starting" | "waiting" | "complete" | "failed" | "cancelled";
  /** Methods that the agent offers. Empty until it has started. */
  methods: AgentSignInMethod[];
  /** The method in use. Absent until the agent has started, unless the request has named one. */
  methodId?: string;
  /** Link that a person has to open, with the scheme `https` or `http`. Present only while the status is `waiting`. */
  url?: string;
  /** The agent's instructions while the status is `waiting`, for example with a device code. If it is `failed`, the cause. */
  message?: string;
  /** True while the agent waits for a code that the linked page shows. */
  needsCode: boolean;
  /** Time at which the sign-in fails unless it has ended. */
  expiresAt: Instant;
}

/** A code that completes a sign-in. */
export interface AgentSignInCode {
  /** The code that the linked page shows. */
  code: string;
}

/** A method by which an agent's program signs in. */
export interface AgentSignInMethod {
  /** The agent's ID of the method. */
  methodId: string;
  /** Display name. */
  name: string;
}

/** Request to sign an agent in. */
export interface AgentSignInRequest {
  agentType: AgentType;
  /** One of the agent's methods; with another one the sign-in fails. Defaults to the first. */
  methodId?: string;
}

/**
 * The agent is still starting. Sent about once a second while the agent's program writes to its standard error, less
 * often the longer the start takes, and occasionally while the program is silent.
 */
export interface AgentStarting {
  type: "agent.starting";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Turn that waits for the agent. Absent if none does. */
  turnId?: TurnId;
  /** Time since the start began, in milliseconds. */
  elapsedMs: Count;
  /**
   * Newest lines that the program has written to its standard error since the last event of this type, without secrets
   * and paths. Absent if it has written none. While the gateway installs the program, the progress of that.
   */
  output?: ErrorMessage;
  /**
   * True if the start has not begun, because the gateway runs its maximum number of agents, or because the session has no worker.
   * `output` then says so. Another event of this type follows when the reason changes, and when the start begins.
   *
   * A waiting turn can be stopped, and its session is `activating`. Drains, restarts and the time limits of automations treat it as a
   * running turn, but `startMs` begins after the wait. The gateway shares its agents by these rules:
   *
   * - Agent programs count towards the limit, also when they are tested or draft a text. Language models, agents on Podium, demo agents,
   * sign-ins and terminals do not count.
   * - The least recently used idle agent is stopped first, unless it has background work.
   * - The tenant with the fewest working agents is next. Within a tenant, people come first, and among them the one with the fewest agents.
   * - Comparisons, reviews and automations together get at most three quarters of the limit, and at least one agent.
   * - Between two of its queued turns, a session gives way to a tenant that has no agent, or at least two fewer.
   * - An agent that has waited 30 minutes for an answer, or has had only background work for that long, is stopped if another one needs its
   * place. Its turn then fails. A comparison, review or automation never ends a person's turn.
   * - If an agent calls another session on the same gateway, that turn runs beyond the limit once a result of the agent's tools has named
   * its `turnId`. Such turns run one at a time, and so do the turns that they call. Deeper calls wait.
   * - If no agent could start for an hour, the turns that have waited so long fail with `AGENT_UNAVAILABLE`.
   */
  isWaiting?: boolean;
  /**
   * Labels of the worker for which the turn waits, because the cluster has no such worker; empty if any would do. Absent if it waits for
   * another agent to finish, or does not wait.
   */
  workerLabels?: WorkerLabel[];
}

/** Work of an agent. The step succeeds when the agent has ended its turn. */
export interface AgentStep {
  type: "agent";
  name: StepName;
  after?: EarlierSteps;
  /** Agent that does the work. By default that of the automation. */
  agentType?: AgentType;
  /**
   * Prompt of the step. In addition to the placeholders of automations, `{{steps.NAME.result}}` is replaced with the answer of an earlier
   * agent, or with the comment of a person who has approved something.
   */
  prompt: PromptTemplate;
  /** Earlier step whose session continues, with its agent and files. By default, the step has its own session. */
  continues?: StepName;
  /**
   * Mode, model and other options of the agent. They take precedence over those of the automation, which do not apply to a step with another
   * agent. Such a step therefore needs this field if the automation has settings.
   */
  settings?: SettingValues;
}

/** Display name of an agent. */
export type AgentTitle = string;

/** Agent type: the name of an entry in the agent catalogue. */
export type AgentType = string;

/** An argument, or the value of a variable or key, of an agent that a tenant adds. */
export type AgentValue = string;

/**
 * Content of the file named by `AGENTS_FILE`: agent types and their configuration. Entries replace built-in ones of the
 * same name.
 *
 * The file may have comments and trailing commas. Its entries take precedence over the agents of tenants. An invalid file stops the gateway
 * at startup, but an unknown field only causes a warning.
 */
export type AgentsFile = Record<string, AgentConfig>;

/** An application that a person has allowed. */
export interface AllowedApplication {
  /** ID of its sign-in. */
  id: string;
  /** Name that the application gives itself. */
  name: string;
  /** Host of its metadata document; null if it has registered itself. */
  publisher: string | null;
  /** Host or scheme of its redirect URI. */
  destination: string;
  /** Permissions that it requests, or was allowed. */
  scopes: string[];
  tenantId: TenantId;
  /** Time of the consent. */
  createdAt: Instant;
  /** Time of its last token. */
  updatedAt: Instant;
}

/** An answer in the form of an answer link. */
export interface AnswerForm {
  /** Value of one of the page's buttons. */
  choice?: string;
  /** Answer in the person's own words, if the question takes one. */
  text?: string;
}

/**
 * Answers a question or permission request of the agent. A question takes `answers`, or `optionId` if it offers
 * options; a permission request takes `optionId`. Only the first answer counts; later ones fail with
 * `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
 */
export interface AnswerQuestion {
  type: "answer_question";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** Question or permission request to answer. */
  requestId: RequestId;
  /** Answers to a question, by the names of its `fields`. */
  answers?: Record<string, unknown>;
  /** The chosen option, one of the `options` of the request. */
  optionId?: OptionId;
  /** True to decline the question or reject the permission. `answers` and `optionId` are then ignored. */
  dismissed?: boolean;
}

/** Result of answering a question or permission request. */
export interface AnswerReceipt {
  requestId: RequestId;
}

/** A key by which a program acts for the member who created it. */
export interface ApiKey {
  id: ApiKeyId;
  name: ApiKeyName;
  /** Permissions that the key was given. It lacks those that its owner has lost since. */
  permissions: Permission[];
  /** Addresses from which the key can be used. Absent if it can be used from everywhere. */
  allowedAddresses?: AddressRange[];
  /** Time at which the key expires. Absent if it does not expire. */
  expiresAt?: Instant;
  /** Time until which the secret before the last rotation is valid. Absent if there is none. */
  previousExpiresAt?: Instant;
  /** Time of the last use, accurate to 5 minutes. Absent if the key was not used yet. */
  lastUsedAt?: Instant;
  /** User who created the key, and for whom it acts. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
}

/** ID of an API key, assigned by the gateway. It is also the part of the key after `dim_`, by which people recognize it. */
export type ApiKeyId = string;

/** Name of an API key, which describes its purpose. */
export type ApiKeyName = string;

/** A page of API keys, newest first. */
export interface ApiKeyPage {
  /** Items of this page. */
  items: ApiKey[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing an API key. Omitted fields stay unchanged. */
export interface ApiKeyPatch {
  name?: ApiKeyName;
  /** Permissions of the key, as for a new key. */
  permissions?: Permission[];
  /** Addresses from which the key can be used. An empty list allows all. */
  allowedAddresses?: AddressRange[];
  /** Time at which the key expires; null if it does not expire. */
  expiresAt?: Rfc3339Time | null;
}

/** Request body for rotating an API key. */
export interface ApiKeyRotation {
  /** Time for which the previous secret stays valid, in minutes. */
  overlapMinutes?: number;
}

/** An API key with its secret, which the gateway does not store and returns only this once. */
export interface ApiKeyWithSecret {
  id: ApiKeyId;
  name: ApiKeyName;
  /** Permissions that the key was given. It lacks those that its owner has lost since. */
  permissions: Permission[];
  /** Addresses from which the key can be used. Absent if it can be used from everywhere. */
  allowedAddresses?: AddressRange[];
  /** Time at which the key expires. Absent if it does not expire. */
  expiresAt?: Instant;
  /** Time until which the secret before the last rotation is valid. Absent if there is none. */
  previousExpiresAt?: Instant;
  /** Time of the last use, accurate to 5 minutes. Absent if the key was not used yet. */
  lastUsedAt?: Instant;
  /** User who created the key, and for whom it acts. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
  /** The key. Send it as a token: `Authorization: Bearer dim_…`. */
  key: string;
}

/** Description of an OAuth client. Other fields of RFC 7591 are ignored. */
export interface ApplicationMetadata {
  /** Name on the consent page, which shows its first 80 characters. */
  client_name?: string | null;
  /** Addresses with `https`, with `http` on loopback, where any port matches, or with the scheme of an application. */
  redirect_uris: string[];
}

/** An application that a person revokes. */
export interface ApplicationToRevoke {
  /** ID of its sign-in. */
  id: string;
}

/** Request for the tokens of an application. */
export interface ApplicationTokenRequest {
  /** Kind of the proof. */
  grant_type: "authorization_code" | "refresh_token";
  /** ID of the registration, or URL of the client's metadata document. */
  client_id: string;
  /** Authorization code, which works once within 5 minutes. */
  code?: string;
  /** Verifier of PKCE. Required with `code`. */
  code_verifier?: string;
  /** Address that has received the code. */
  redirect_uri?: string;
  /** Latest refresh token. */
  refresh_token?: string;
  /** Some of the allowed scopes, separated by spaces. By default all. */
  scope?: string;
  /** URL of the MCP endpoint. */
  resource?: string;
}

/** A token that an application gives up. */
export interface ApplicationTokenToRevoke {
  /** Refresh token or access token. */
  token: string;
}

/** Tokens of an application. */
export interface ApplicationTokens {
  /** Token for `/api/v1/mcp`. Everything else rejects it with `AUTH_FAILED`. */
  access_token: string;
  token_type: "Bearer";
  /** Lifetime of the access token, in seconds. */
  expires_in: Count;
  /** Token for the next request. */
  refresh_token: string;
  /** Scopes of the access token, separated by spaces. */
  scope: string;
}

/** A permission request was granted or rejected. */
export interface ApprovalResolved {
  type: "approval_resolved";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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

/** Decision of a person. The step succeeds when somebody approves it. */
export interface ApprovalStep {
  type: "approval";
  name: StepName;
  after?: EarlierSteps;
  /** Question to the person, with the placeholders of a prompt. */
  question: PromptTemplate;
  /** Time for the decision in hours. After it, the step counts as rejected. */
  withinHours?: number;
}

/**
 * The JSON in an exported ZIP archive. Each list is an entry with one item per line, such as `projects.jsonl`, unless its description
 * names other entries.
 */
export interface Archive {
  /** The entry `manifest.json`. */
  manifest: ArchiveManifest;
  /**
   * The entries `sessions/{id}/session.json`. Beside each are `workspace/{path}`, `versions/{hash}`, `baseline`, `checkpoints.pack` and
   * `lfs/{hash}`.
   */
  sessions?: ArchivedSession[];
  /** The lines of the entries `sessions/{id}/events.jsonl`. */
  events?: DurableEvent[];
  /** Projects. */
  projects?: ArchivedProject[];
  /** Registered repositories. */
  repositories?: ArchivedRepository[];
  /** Uploaded files. Their content is in the entries `files/{hash}`. */
  files?: ArchivedFile[];
  /** Skills. Their files are in the entries `skills/{id}.zip`. */
  skills?: ArchivedSkill[];
  /** Automations. */
  automations?: ArchivedAutomation[];
  /** Configuration of the tenant, of projects and of sessions. */
  settings?: ArchivedSetting[];
  /** Custom roles. */
  roles?: ArchivedRole[];
  /** Definitions of rooms. */
  rooms?: ArchivedRoom[];
  /** The lines of the entries `rooms/{id}.jsonl`: the stored events of a room, oldest first. */
  roomEvents?: RoomEvent[];
  /** Members of the tenant. */
  members?: ArchivedMember[];
  /** Credentials, without their values. */
  credentials?: ArchivedCredential[];
}

/** An entry of an archive. */
export interface ArchiveEntry {
  /** Path in the archive. */
  name: string;
  /** Size before compression, in bytes. */
  size: Count;
  hash: ContentHash;
  /** Present for a workspace file that can be executed. */
  executable?: true;
  /**
   * For `session.json`: the files and folders of the workspace that not everybody may read, including deleted ones, and its read-only
   * files. An import gives all others the default permissions. They are not part of the content hash, because they depend on the umask.
   */
  privatePaths?: ArchivedPrivatePaths[];
}

/** List of all other entries of an archive. */
export interface ArchiveManifest {
  /** Identifies an archive of a gateway. */
  format: "diminuendo";
  /** Version of the format. A gateway rejects versions that it does not know. */
  version: number;
  /** The entries, in the order of the archive. */
  entries: ArchiveEntry[];
}

/**
 * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Shuts down an idle
 * agent. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Archiving an archived session has no effect.
 */
export interface ArchiveSession {
  type: "archive_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
}

/** An automation in an archive, without its runs and secrets. */
export interface ArchivedAutomation {
  id: AutomationId;
  /** Name, prompt, triggers and policies. */
  definition: NewAutomation;
  state: AutomationState;
  /** Session in which all runs work. */
  sessionId?: SessionId;
  /** User for whom the automation acts. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
}

/** A version of a workspace file that no event has reported. */
export interface ArchivedBaselineFile {
  /** Path in the workspace. */
  path: string;
  iteration: Iteration;
  /** Size in bytes. */
  size: Count;
  hash: ContentHash;
  /** Whether the file was removed. */
  deleted: boolean;
  mode?: FileMode;
  /** Position of the content in the session's entry `baseline`; null if the content is not stored. */
  offset: Count | null;
}

/** The checkpoints of a session. Their pack of git objects is self-contained. */
export interface ArchivedCheckpoints {
  /** IDs of all checkpoints. */
  ids: GitObjectId[];
  /** Checkpoint that an import restores. Absent if the workspace is not a repository any more. */
  current?: GitObjectId;
  /** Commit with which the changes of the session are compared. */
  base?: GitObjectId;
  /** Branches, tags and other refs of the repository, by name. Omits the branch of `current`, the stash and remote-tracking branches. */
  refs?: ArchivedRef[];
  /** Entries of the stash, oldest first. The last one can be the changes that an unfinished merge or rebase has set aside. */
  stash?: ArchivedStashEntry[];
}

/** A credential of an exported tenant. */
export interface ArchivedCredential {
  name: CredentialName;
}

/** An uploaded file in an archive. */
export interface ArchivedFile {
  id: FileId;
  /** File name. */
  name: string;
  /** Media type. */
  mimeType: string;
  hash: ContentHash;
  /** User who uploaded the file. */
  createdBy: UserId;
  /** Time of the upload. */
  createdAt: Instant;
}

/** The repository at GitHub that a session in an archive began with. */
export interface ArchivedGithubRepository {
  owner: RepositoryOwner;
  name: RepositoryName;
  /** Branch or tag that was checked out. */
  ref: GitReference;
  /** Unless it is `ready`, the next turn clones the repository. */
  state: "cloning" | "ready" | "failed";
}

/** A symbolic link of a workspace. */
export interface ArchivedLink {
  /** Path in the workspace. */
  path: string;
  /** Content of the symlink. */
  target: string;
}

/** A member of an exported tenant. */
export interface ArchivedMember {
  userId: UserId;
  /** Email address. Absent if the gateway does not know it, or nobody has confirmed it. */
  email?: string;
  role: RoleName;
}

/** Files and folders of a workspace that have the same permissions. */
export interface ArchivedPrivatePaths {
  /** Paths in the workspace. That of a folder ends with a slash. */
  paths: string[];
  /** Permission bits, such as 384 for `0600`. */
  permissions: number;
}

/** A project in an archive. */
export interface ArchivedProject {
  id: ProjectId;
  name: ProjectName;
  /** Description of the project. Empty if none was given. */
  description: string;
  /** Custom data of the client. The gateway only stores it. */
  metadata: Record<string, unknown>;
  /** Agent type of new sessions, unless they name another one. */
  agentType?: AgentType;
  /** Registered repository of new sessions, unless they name another one. */
  source?: SourceReference;
  /** Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. */
  settings?: SettingValues;
  /** Creation time. */
  createdAt: Instant;
  /** User who created the project. */
  createdBy: UserId;
  /** Time of the last change. */
  updatedAt: Instant;
  /** Repository at GitHub that was not registered. An import registers it, and an export never has this field. */
  repository?: RepositoryReference;
}

/** A ref of a repository. The pack of the checkpoints has its objects. */
export interface ArchivedRef {
  /** Full name, such as `refs/heads/main`. */
  name: string;
  /** The commit, or another object such as an annotated tag. */
  target: GitObjectId;
}

/** A registered repository in an archive, without its mirror and its credential. */
export interface ArchivedRepository {
  id: RepositoryId;
  /** See `RepositoryKind`. */
  kind: "folder" | "git" | "github" | "gitlab" | "gitea";
  /** Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password. */
  location: string;
  /** Display name. By default the last part of `location`. */
  name?: RepositoryTitle;
  /** Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default. */
  isTrusted?: boolean;
  /** Command that runs in each new clone before its first turn, such as `npm ci`. */
  setupCommand?: SetupCommand;
  /** Ignored files of a folder that each new clone gets, such as `.env`. */
  copyFiles?: CopyFiles;
  /** Command that starts the application for a preview, such as `npm run dev`. */
  runCommand?: SetupCommand;
  /**
   * Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
   * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
   */
  fixCommand?: SetupCommand;
  /** Name of the branch of each new session. By default `diminuendo/{slug}-{id}`. */
  branchPattern?: BranchPattern;
  /** Command that runs the tests and exits with 0 if they pass, such as `npm test`. */
  testCommand?: SetupCommand;
  /** Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`. */
  testPaths?: TestPaths;
  /** Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes. */
  testTimeLimitMs?: TestTimeLimit;
  workerLabels?: WorkerLabels;
  unneededFilters?: UnneededFilters;
  autoReview?: AutoReview;
  /** User who registered the repository. */
  createdBy: UserId;
  /** Time of the registration. */
  createdAt: Instant;
}

/** A custom role in an archive. */
export interface ArchivedRole {
  name: RoleName;
  /** Purpose of the role. */
  description?: string;
  /** Permissions that the role grants. The caller must have all of them. */
  permissions: Permission[];
}

/** The definition of a room in an archive. */
export interface ArchivedRoom {
  id: RoomId;
  name: RoomName;
  description?: RoomDescription;
  /** Maximum number of people; unlimited by default. */
  maxSize?: RoomCapacity;
  /** Audience of the room; `public` by default. */
  visibility?: RoomVisibility;
  /** Users who are invited, if the room is private. */
  members?: RoomMembers;
  /** Events that clients receive unless they choose others; all by default. */
  defaultSubscriptions?: RoomSubscriptions;
  /** Number of stored events that clients receive when they join; none by default. */
  syncHistoryOnJoin?: RoomJoinHistory;
  /** Events that the room accepts; any by default, without storing them. */
  events?: RoomEventDefinitions;
  /** Agents that take part; none by default. */
  agents?: RoomAgents;
  /** User who created the room. */
  createdBy: UserId;
}

/** A session in an archive. Its status and its usage follow from its events. */
export interface ArchivedSession {
  id: SessionId;
  name: SessionName;
  agentType: AgentType;
  /** Project that the session belongs to. */
  projectId?: ProjectId;
  /** Custom data of the client. */
  metadata: Record<string, unknown>;
  /** Instructions that the session was created with. Absent if it has none. */
  instructions?: SessionInstructions;
  /** Limits that an automation has set for the session. Absent if it has none. */
  restrictions?: SessionRestrictions;
  /** Audience of the session. Absent if it is `tenant`. */
  visibility?: SessionVisibility;
  /** Users who are invited. Absent if there are none. An import keeps them only if it keeps the authors. */
  members?: SessionMembers;
  /** True if the creator has lost access to the private session. An import keeps it only if it keeps the authors. */
  excludesCreator?: boolean;
  /** True if the session accepts no turns. */
  archived: boolean;
  /** Folder on the client's machine for which the session was opened. */
  cwd?: string;
  /** Repository at GitHub that was not registered. An import registers it, and an export never has this field. */
  repository?: ArchivedGithubRepository;
  /** Registered repository that the session began with. An import keeps it only if the tenant has that repository. */
  source?: SessionSource;
  /** Contents of the entry `checkpoints.pack`. If one of them is `current`, the folder `.git` of the workspace may be incomplete. */
  checkpoints?: ArchivedCheckpoints;
  /** Symbolic links of the workspace. Absent if there are none. */
  links?: ArchivedLink[];
  /** User who created the session. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
  /** Time of the last change. */
  updatedAt: Instant;
  /** Folders of the workspace that contain no entry. */
  emptyFolders: string[];
  /** Versions of workspace files that no event has reported. */
  baseline: ArchivedBaselineFile[];
}

/** An entry of the configuration in an archive. */
export interface ArchivedSetting {
  /** Owner of the entry. */
  scope: "tenant" | "project" | "session";
  /** ID of the project or session. */
  id?: Uuid;
  key: ConfigKey;
  /** Value of the entry. */
  value: unknown;
  /** Time at which the entry is removed. */
  expiresAt?: UnixMillis;
}

/** A skill in an archive. */
export interface ArchivedSkill {
  id: SkillId;
  /** Name of the skill, for people who read the archive. An import takes it from the files. */
  name: string;
  /** Whether the skill is enabled for the tenant. */
  enabled: boolean;
  /** User who added the skill. */
  createdBy: UserId;
  /** Corrections that were made when the skill was uploaded. */
  warnings?: SkillWarning[];
}

/** An entry of a repository's stash. The pack of the checkpoints has its objects. */
export interface ArchivedStashEntry {
  /** The commit that `git stash` has made. */
  commit: GitObjectId;
  /** Author, time and message, as in git's reflog: `NAME <EMAIL> SECONDS ZONE`, a tab, and the message. */
  log: string;
}

/**
 * Subscribes to the screen of a process. A `process.screen` with `snapshot` follows the reply, also if the connection is attached already.
 * Fails with `INVALID_STATE` unless the connection has joined the session, and with `NOT_FOUND` if the process does not exist. The
 * subscription ends when the connection leaves the session, or its caller loses the permission.
 */
export interface AttachProcess {
  type: "attach_process";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  processId: ProcessId;
}

/**
 * A file sent with a prompt.
 *
 * It becomes a file in the workspace's folder `attachments`. In its name, `_` replaces special characters. The name is shortened to 100
 * characters and 240 bytes, and gets a number if it is taken. If the agent accepts them, the prompt also contains PNG, JPEG, GIF and WebP
 * images, audio, and texts of up to 256 KiB. For other files, an agent program receives the path.
 */
export type Attachment = InlineAttachment | FileAttachment;

/** The work of one agent in a comparison. */
export interface Attempt {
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

/** Data of a journal entry about an attempt. */
export interface AttemptEntry {
  comparisonId: ComparisonId;
  /** Session of the attempt. */
  attemptSessionId: SessionId;
}

/** Reservation for one attempt. */
export interface AttemptEstimate {
  agentType: AgentType;
  /** Display name of the attempt, if the request has one. */
  name?: SessionName;
  /** Credits that its turn reserves. Absent if it reserves none. */
  reservedCredits?: Decimal;
}

/** Request body that names an attempt of a comparison. */
export interface AttemptReference {
  /** Session of the attempt. */
  sessionId: SessionId;
}

/** Summary of the test runs that concern an attempt. */
export interface AttemptVerdict {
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

/** An entry about a change or a rejected request. */
export interface AuditEntry {
  /** Version of the CloudEvents specification. */
  specversion: "1.0";
  /** Unique ID of the entry. */
  id: Uuid;
  /** Path of the tenant, `/tenants/{tenantId}`. */
  source: string;
  /** Kind of the entry, for example `session.created`. New versions of the gateway add types. `JournalData` lists them. */
  type: string;
  /** Path of the resource, for example `sessions/{sessionId}`. */
  subject: string;
  /** Time of the event. */
  time: Instant;
  /** Data, defined by the type in `JournalData`. */
  data: Record<string, unknown>;
  sequence: EntrySequence;
  /** Originator: `user:{userId}`, `key:{keyId}`, `operator:{name}`, `agent:{agentType}`, `directory:{provider}`, or `system` for the gateway. */
  actor: string;
  /** ID by which the gateway's log identifies the request: its `X-Request-Id`, or the `clientId` of a connection. */
  correlationid?: string;
  /** IP address of the client. Only for callers with `audit:read`. */
  address?: string;
  /** State before the change, without secrets and texts; null if the resource did not exist. */
  before: unknown;
  /** State after the change, without secrets and texts; null if the resource was deleted. */
  after: unknown;
  /** Current name of the originator: the email address of a user, or the name of an API key. Absent if there is none. */
  actorname?: string;
  /** Current name of the resource, for example of a session. Absent if it has none, or was deleted. */
  subjectname?: string;
  /** JSON Patch that leads from `before` to `after`. Only if requested by `diff`. */
  diff?: PatchOperation[];
}

/** A page of the audit. */
export interface AuditPage {
  /** Items of this page. */
  items: AuditEntry[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** An event of the audit's stream. */
export type AuditStreamEvent = AuditEntry | ServerShutdown;

/**
 * Authenticates the connection. In dev mode any token but a room token yields the same identity. To keep the connection
 * open beyond the expiry of its token, send the message again with a new token of the same user.
 */
export interface Authenticate {
  type: "authenticate";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  /** Access token from the gateway's token issuer, a JSON Web Token (JWT); or an API key or a room token. */
  token: string;
}

/** The connection is authenticated. */
export interface Authenticated {
  type: "authenticated";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  identity: Identity;
  /** Time until the token expires, in milliseconds. Only for a room token. */
  expiresInMs?: Count;
}

/**
 * Settings by which a session is reviewed whenever a turn completes with new changes, and no other turn follows.
 *
 * No findings are sent if a person has continued the work meanwhile. Neither are they sent if only one person has directed the session and
 * somebody else directs its reviewer, because that would direct an agent with the first person's accounts. Sessions of automations, rooms
 * and integrations get a review but no rounds, and the turns of a comparison get neither. With `maxCost`, the author needs a price too.
 */
export interface AutoReview {
  /** Agent that reviews. It also reads the new code in the repairs of landings. */
  agentType: AgentType;
  /**
   * Number of times that reproduced findings go to the author without a person. If all are fixed while rounds remain, the work is reviewed
   * again. With 0, findings only wait for a person.
   */
  maxRounds: number;
  /** Credits that the reviews and fixes of one piece of work may cost together. Fails with `INVALID_MESSAGE` if the reviewer has no price. */
  maxCost?: CreditAmount;
}

/**
 * Work that an agent does by a schedule, at an event, or on request.
 *
 * If several triggers plan the same time, the automation runs once. The end of a turn triggers no run if the work continues by itself, in
 * the background or after a usage limit. With the session `own`, another agent, project, `settings`, `git` or `hosts` begin a new session.
 *
 * In a prompt, missing values are empty, and placeholders with other names are left alone. Placeholders within the inserted data stay as
 * they are. If a prompt would exceed 100,000 characters, the longest data loses its middle, but the prompt's own text is never shortened.
 *
 * `NOTHING_TO_REPORT` counts as the first or last line of an answer. It does not count below the last of several headings if another
 * section has text.
 *
 * A run shuts down its agents when it ends or waits for a decision, unless somebody has the session open or has queued a turn in it. When
 * the creator leaves the tenant, the runs are cancelled, and results that still wait are not posted at GitHub.
 *
 * At a daily limit, the creator gets one notification, and raising the limit releases the queued runs. Runs that a person starts count too.
 * With `overlap: allow`, each working run reserves its `maxCost`, or without one the rest of the day's credits.
 *
 * An automation does not trigger itself. These start no run of it:
 *
 * - Entries of the journal about its runs, their sessions and their notifications, even if a webhook of the gateway sends them to its URL.
 * - Webhooks of GitHub about the results that the gateway has posted for it.
 * - Webhooks about its agents' pushes to the project's repository, and about the checks of these commits and of its pull requests. A push
 * with the agent's own login is not recognized, and a person's merge of the commit does start a run.
 * - Its notifications that return from a chat within two days, unless a person has added to the text.
 *
 * Automations can start each other in these ways. Such a chain has each automation once, and ends after three runs.
 */
export interface Automation {
  id: AutomationId;
  name: AutomationName;
  /** Agent that does the work. Absent for the default agent of the project or the gateway. */
  agentType?: AgentType;
  /** Project of the sessions. */
  projectId?: ProjectId;
  /** Prompt of each run. Absent for a workflow. */
  prompt?: PromptTemplate;
  /** Steps of a workflow. Absent for other automations. */
  steps?: AutomationSteps;
  /** Mode, model and other options of the agent. Absent if the defaults apply. */
  settings?: SettingValues;
  /** Permissions of its agents, as they were set. */
  policy?: AutomationPolicy;
  /** Permissions that apply to its agents: `policy`, and the defaults for its triggers. */
  effectivePolicy?: EffectivePolicy;
  session: AutomationSession;
  triggers: AutomationTriggers;
  /** Number of failed runs in a row that pause the automation. By default `automationFailures`. */
  maxFailures?: FailureCount;
  /** Maximum number of runs that start on a day in UTC. By default there is no limit. */
  maxRunsPerDay?: DailyRuns;
  /**
   * Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
   * next day. Like `maxCost`, it requires agents with a price. By default there is no limit.
   *
   * It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
   * credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
   */
  maxCostPerDay?: CreditAmount;
  overlap: OverlapPolicy;
  catchUp: CatchUpPolicy;
  timeoutMinutes: TimeoutMinutes;
  report: AutomationReport;
  /** Results that the gateway posts at GitHub. Absent if there are none. */
  github?: GithubResults;
  /** Retention of the sessions of its runs. Absent if only that of the tenant applies. */
  retention?: RetentionPolicy;
  /** Present if the runs review pull requests. */
  review?: AutomationReview;
  /** Maximum cost of a run in credits. A run that exceeds it is stopped and fails. Absent if there is no limit. */
  maxCost?: CreditAmount;
  state: AutomationState;
  /** Reason why the gateway has paused the automation. Absent if a user did. */
  problem?: ErrorMessage;
  /**
   * URL for the requests of the webhook trigger. It contains a secret, so only the creator of the automation receives it, when creating or
   * reading the automation, or replacing the URL. Responses that are repeated for an `Idempotency-Key` lack it.
   */
  webhookUrl?: string;
  /** Planned time of the next run. Absent if no run is planned. */
  nextRunAt?: Instant;
  /** The latest run. Absent before the first one. */
  lastRun?: RecordedRun;
  /** User who created the automation. It acts for this user, with the permissions that they have at the time. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
  /** Time of the last change. */
  updatedAt: Instant;
}

/** ID of an automation, assigned by the gateway. */
export type AutomationId = string;

/**
 * Choices for the landings of an automation. Repairs use `permissions` of its policy. If that is omitted, they use `reject` with a
 * webhook or event trigger, and otherwise `routine`. By default, reviews and repairs together have the cost limit of the run. They count
 * towards `maxCostPerDay`.
 *
 * All changes of a run count as new code that no person has read, including its own commits. A reviewer reads them in place of the
 * repository's automatic review. With a webhook or event trigger, the reviewer needs a sandbox. Saving fails with `INVALID_MESSAGE` if
 * `reviewer`, or else the automation's agent, has none. If the reviewer has lost its sandbox since, the work does not land.
 *
 * A merge at a server requires `credential:manage`. The gateway checks that when the automation is saved, started, resumed or imported, and
 * checks the creator's permissions again when the landing starts and merges. An imported automation that lands is paused. Repairs also use
 * `git` and `hosts` of the run.
 *
 * A run succeeds once its landing has started, or if it has changed no files. If the landing cannot start, the run fails and the work stays
 * in its session. That includes a session in which another member has sent a prompt, steered, answered a question or saved a file. Other
 * changes, such as those in a terminal, are not detected. Removing `land` also applies to runs that are working.
 *
 * The next run does not wait for the landing. The commit has the name of the automation, unless the agent has committed its work. Webhooks
 * about the landing's pull request, checks and merge do not start the automation again. The gateway can miss one that arrives before the
 * server's response, for example from a merge queue.
 */
export interface AutomationLanding {
  way: LandingWay;
  /** Maximum number of the agent's turns, for conflicts, failures and comments together. */
  maxRounds?: number;
  /** Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price. */
  maxCost?: CreditAmount;
  /**
   * Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
   * in advance, and otherwise unlimited.
   */
  maxMinutes?: number;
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
  changesTests?: ChangeableTests[];
  /**
   * Only for a pull request: if true, it stays open once its checks have passed.
   *
   * Such a landing does not need `credential:manage`.
   */
  stopBeforeMerge?: boolean;
  /** Only for a pull request: if true, it is merged even if no check appears. That requires a test command. */
  allowNoChecks?: boolean;
  /**
   * Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
   *
   * If the token may not read the access of a commenter, the landing is held once.
   */
  bots?: ReviewerName[];
}

/** Name of an automation. */
export type AutomationName = string;

/** A page of automations, newest first. */
export interface AutomationPage {
  /** Items of this page. */
  items: Automation[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing an automation. Omitted fields stay unchanged. */
export interface AutomationPatch {
  name?: AutomationName;
  /** Agent that does the work; null for the default agent. */
  agentType?: AgentType | null;
  /** Project of the sessions; null for none. */
  projectId?: ProjectId | null;
  /** Prompt of each run. Replaces the steps of a workflow. */
  prompt?: PromptTemplate;
  /** All steps of a workflow. They replace the prompt. */
  steps?: AutomationSteps;
  /** All settings of the agent; null for the defaults. */
  settings?: SettingValues | null;
  /** The whole policy: fields that it omits get their defaults. It also applies to runs that are queued. */
  policy?: AutomationPolicy;
  session?: AutomationSession;
  /** All triggers. Intervals restart. */
  triggers?: AutomationTriggers;
  /** Secret of the webhook trigger. */
  webhookSecret?: WebhookSecret;
  /** Number of failed runs in a row that pause the automation; null for `automationFailures`. */
  maxFailures?: FailureCount | null;
  /** Maximum number of runs that start on a day in UTC; null for no limit. */
  maxRunsPerDay?: DailyRuns | null;
  /** Maximum cost of the runs of a day in UTC, in credits; null for no limit. A new amount is checked like `maxCost`. */
  maxCostPerDay?: CreditAmount | null;
  overlap?: OverlapPolicy;
  catchUp?: CatchUpPolicy;
  timeoutMinutes?: TimeoutMinutes;
  report?: AutomationReport;
  /** Results that the gateway posts at GitHub, with all fields; null for none. */
  github?: GithubResults | null;
  /** The whole retention policy, checked as in `NewAutomation`; null for none. It also applies to earlier runs. */
  retention?: RetentionPolicy | null;
  /** Makes the runs review pull requests; null for ordinary turns. */
  review?: AutomationReview | null;
  /** Maximum cost of a run in credits; null for no limit. A new amount is checked as in `NewAutomation`. */
  maxCost?: CreditAmount | null;
}

/**
 * Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
 * `reject`, `dismiss` and `read`. Those of others are `ask`, `ask` and `write`. Unknown fields fail with `INVALID_MESSAGE`.
 */
export interface AutomationPolicy {
  /**
   * Answer to the agent's permission requests. The agent's mode decides what it asks for.
   * - `reject`: rejects each request.
   * - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
   * - `ask`: leaves the request open, and notifies the creator of the automation.
   */
  permissions?: "reject" | "allow" | "ask";
  /** Answer to the agent's questions: dismiss each one, or leave it open and notify the creator of the automation. */
  questions?: "dismiss" | "ask";
  /** Whether the agent can only fetch, or also push as in any other session. */
  git?: "read" | "write";
  /**
   * The only hosts that the agent can reach. By default all that the operator permits. Fails with `INVALID_MESSAGE` for a host that the
   * operator does not permit, and if an agent of the automation has no sandbox.
   */
  hosts?: PermittedHosts;
  /**
   * Lands the changes of each successful run, as work that is approved in advance. Off by default. Saving, starting or resuming it requires
   * the permissions of that landing. It needs a project, and excludes `steps`, `review`, the session `own` and the post `pullRequest`.
   */
  land?: AutomationLanding;
}

/**
 * Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
 * unless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that
 * somebody has to know.
 */
export type AutomationReport = "never" | "always" | "findings";

/**
 * Makes each run review the pull request of its webhook from GitHub, GitLab or Gitea. The prompt describes the task of the pull request,
 * the automation's agent reviews it in a sandbox, and the findings are the result. Excludes `steps`, the session `own`, labels and the post
 * `pullRequest`.
 */
export interface AutomationReview {
  /** Registered repository of the pull requests. A run for any other fails. */
  repositoryId: RepositoryId;
}

/** The status of an automation run changed, or what it waits for. Sent to the members of the tenant who have `automation:read`. */
export interface AutomationRun {
  type: "automation_run";
  /** ID of the run. */
  runId: Uuid;
  /** ID of the automation. */
  automationId: Uuid;
  /** The new status. */
  status: "queued" | "running" | "succeeded" | "failed" | "cancelled";
  /** Session that the run works in. */
  sessionId?: SessionId;
  /** Turn that the run has started. */
  turnId?: TurnId;
  /** Start time. Absent while the run is queued. */
  startedAt?: Instant;
  /** End time. Absent until the run has ended. */
  endedAt?: Instant;
}

/** Data of entries about runs. */
export interface AutomationRunData {
  runId: AutomationRunId;
}

/** ID of a run of an automation, assigned by the gateway. */
export type AutomationRunId = string;

/** Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. */
export type AutomationSession = "own" | "new";

/** Whether an automation reacts to its triggers. */
export type AutomationState = "active" | "paused";

/** Step of a workflow. */
export type AutomationStep = AgentStep | ApprovalStep;

/** Steps of a workflow. Each follows all steps to which it refers. */
export type AutomationSteps = AutomationStep[];

/** Condition for starting runs. */
export type AutomationTrigger = ScheduleTrigger | IntervalTrigger | EventTrigger | WebhookTrigger;

/** Triggers of an automation. Without any, it runs only on request. */
export type AutomationTriggers = AutomationTrigger[];

/**
 * A command or sub-agent that an agent has started in the background, and after which it may continue by itself.
 *
 * Another turn always follows pending work. It completes when the agent has finished, or with a notice after `backgroundWait`, in which
 * case the work keeps running. `stop_turn` stops that turn, and the agent exits with all its commands. The turn fails if the agent exits or
 * the gateway shuts down. A prompt that is sent during this turn runs after it.
 *
 * If another prompt is stopped while work is pending, the earlier work counts as stopped. If that prompt fails and nothing is pending any
 * more, the earlier work counts as failed.
 *
 * Output that a command of Codex writes between turns appears in the next turn. Gemini CLI and OpenCode do not report their background
 * commands, so nothing waits for these.
 */
export interface BackgroundWork {
  /** Whether the work is a shell command, or another agent. */
  kind: "command" | "subagent";
  /** The command line or the agent's description of it, or the task of the sub-agent. */
  title: string;
  /** Start of the work, in Unix milliseconds. */
  startedAt: UnixMillis;
}

/** Base64 (RFC 4648, section 4) with padding. Empty if there are no bytes. */
export type Base64 = string;

/** HEAD of a session, compared with another branch. */
export interface BranchComparison {
  /** Name of the other branch, or of a tag. */
  name: string;
  /** Remote of the folder that has it. Absent for a branch of the repository itself. */
  remote?: string;
  /** Its newest commit. */
  commit: GitObjectId;
  /** Number of the session's commits that it lacks. */
  ahead: Count;
  /** Number of its commits that the session lacks. */
  behind: Count;
  /** Files that a merge would conflict in, committed or not, at most 100. Absent if git is too old to find that out: before 2.38. */
  conflicts?: WorkspacePath[];
}

/** The name of a session's branch. */
export interface BranchName {
  /** Name under which the session's work is pushed, proposed and delivered. */
  name: GitReference;
}

/**
 * Name of a branch with placeholders. `{user}` is the part of the creator's email address before the `@`, `{slug}` words of the session's
 * name or task, and `{id}` the first 8 characters of its ID.
 */
export type BranchPattern = string;

/** The state of a session's branch. A session that began without a repository has none of the comparisons. */
export interface BranchState {
  /** Commit that is checked out; null if there is none yet. */
  head: GitObjectId | null;
  /**
   * The branch that the work goes to: the base of the open pull request, else the branch that the session began from. For a folder in
   * development mode, that of its remote if the remote has it.
   */
  base?: BranchComparison;
  /** Name of a base that no longer exists. `base` is then the default branch. */
  missingBase?: string;
  /** The branch that is checked out in the folder, which a delivery merges into. Absent if it is at the commit of `base`. */
  folder?: BranchComparison;
  /** The session's branch at the server. Commits that the session has rebased do not count as `behind`. */
  pushed?: BranchComparison;
  /** Whether the session's branch at the server contains `head`. */
  isPushed: boolean;
  operation?: UnfinishedOperation;
  /** Default of an update: `rebase` if the user's git has `pull.rebase` in the folder, in development mode; otherwise `merge`. */
  method: UpdateMethod;
  /** True if a fetch is still running, so that a later request may have a newer state. Absent otherwise. */
  isFetching?: boolean;
  /** Reason why the state may be outdated, for example a server that cannot be reached. */
  warning?: ErrorMessage;
}

/** Result of updating a session's branch. */
export interface BranchUpdateReceipt {
  /**
   * State of the workspace.
   * - `updated`: it has the commits, and its uncommitted changes.
   * - `unchanged`: it already had them.
   * - `conflicts`: the update is unfinished, and files have conflicts.
   * - `needs_agent`: nothing has changed, because the gateway cannot do this update, for example a rebase whose commits conflict.
   * - `aborted`: the unfinished operation was undone.
   */
  outcome: "updated" | "unchanged" | "conflicts" | "needs_agent" | "aborted";
  /** Commit that is checked out now. */
  head: GitObjectId;
  /** Files that conflict or are in the way, at most 100. */
  conflicts: WorkspacePath[];
  /** Text of a turn that asks the agent to do the rest, such as resolving conflicts or updating submodules. Absent if nothing is left. */
  prompt?: string;
  /** A step that has failed or is left, for example a fetch or the hook `post-merge`. */
  warning?: ErrorMessage;
}

/** A user has updated the session's branch from another one, or has continued or aborted an unfinished operation of git. */
export interface BranchUpdated {
  type: "branch.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Commit that is checked out afterwards. */
  commit: GitObjectId;
  /** Step that was taken. */
  how: "merge" | "rebase" | "continue" | "abort";
  /** The other branch, with the name of its remote if it has one. Absent for `continue` and `abort`. */
  branch?: string;
  /** Whether files have conflicts afterwards. */
  hasConflicts: boolean;
  /** User who made the update. */
  userId: UserId;
  /** `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation. */
  doneBy?: "gateway";
}

/** Budget of a tenant. It applies to the turns of agents that have a price, whether or not they are charged. */
export interface Budget {
  /** Limits for the tenant as a whole. */
  tenant?: SpendingLimits;
  /** Default limits of each member. */
  eachMember?: SpendingLimits;
  /** Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`. */
  members?: Record<string, SpendingLimits>;
  /**
   * Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
   * 9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
   */
  prices?: Record<string, AgentPricing>;
  /**
   * Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
   * a request.
   */
  rejectUncovered?: boolean;
}

/**
 * Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
 * oldest first.
 */
export type CatchUpPolicy = "none" | "one" | "all";

/**
 * Changes the text of a queued turn, or moves the turn within the queue. Fails with `TURN_NOT_QUEUED` and changes nothing if the turn
 * has started in the meantime.
 */
export interface ChangeQueuedTurn {
  type: "change_queued_turn";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** The queued turn. */
  turnId: TurnId;
  /** New prompt. By default the prompt stays the same. Attachments always do. */
  text?: Prompt;
  /**
   * New position in the queue, starting at 1. A position beyond the end moves the turn to the end. Turns that interrupt the running one
   * stay at the front. By default the position stays the same.
   */
  position?: number;
}

/** Size of a difference between two trees. */
export interface ChangeTotals {
  /** Number of changed files. */
  files: Count;
  /** Number of added lines. */
  additions: Count;
  /** Number of deleted lines. */
  deletions: Count;
}

/** A path, or a pattern as in `.gitignore`, for tests or their settings. */
export type ChangeableTests = string;

/** A file that differs between two trees. */
export interface ChangedFile {
  /** If the path is not UTF-8, its bytes above 127 are written as `\xNN`. */
  path: WorkspacePath;
  /** Earlier path of a renamed file. */
  oldPath?: WorkspacePath;
  /** Kind of change. */
  change: "created" | "modified" | "deleted" | "renamed";
  /** Type of the file; for a deleted one, its earlier type. */
  mode: "file" | "executable" | "link" | "submodule";
  /** Earlier type. Present if it has changed. */
  oldMode?: "file" | "executable" | "link" | "submodule";
  /** Number of added lines; 0 for a binary file. */
  additions: Count;
  /** Number of deleted lines; 0 for a binary file. */
  deletions: Count;
  /** Whether git treats the file as binary. */
  binary: boolean;
  /**
   * Identifies the change of this path, so that a client can remember that it was viewed. It stays the same when the change is committed,
   * or other lines of the base change. In the scope `since`, it is that of the scope `branch` if that has the file.
   */
  fingerprint?: string;
  /**
   * True for a lock file or a generated file, whose lines a client may fold. Absent otherwise. The name decides, unless `.gitattributes`
   * has `linguist-generated`, `gitlab-generated` or `-diff`. Only the attributes of the session's base count, not those that it has changed.
   */
  generated?: boolean;
  /** True if the working file differs from HEAD, so that a pull request would lack that part. Absent otherwise, and for a turn. */
  uncommitted?: boolean;
  /** True if the file is a git hook or configures hooks, and so may run on the machine of whoever checks it out. Absent otherwise. */
  hook?: boolean;
  /**
   * Present if the change is not, or not only, the work of the session. Absent for a turn, and once a user has committed the file.
   * - `included`: the session began with this uncommitted change of a user.
   * - `edited`: the same, and the session has changed the file further.
   * - `settings`: the file has an agent's local settings, such as `.claude/settings.local.json`.
   */
  personal?: "included" | "edited" | "settings";
}

/** A page of the files that differ between two trees, sorted by path. */
export interface ChangedFilePage {
  /** Items of this page. */
  items: ChangedFile[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Tree before the changes. */
  from: GitObjectId;
  /** Tree with the changes. Unless the scope is `turn`, that of the working files, which a commit names. */
  to: GitObjectId;
  /** Size of the changes of all pages. */
  totals: ChangeTotals;
  /** Checkpoint that has the tree `to`. */
  checkpoint: GitObjectId;
  /** Commit that is checked out in that checkpoint; null if there is none yet. */
  head: GitObjectId | null;
  /** Branch that is checked out in that checkpoint. Absent if HEAD is detached. */
  branch?: string;
  /** Whether its working files differ from `head`. */
  hasUncommitted: boolean;
  /** True if all uncommitted changes are `personal`, and none is `edited`: the session's own work is committed. Absent otherwise. */
  onlyPersonalUncommitted?: boolean;
  /**
   * Files whose uncommitted changes the session began with, and that its agent has put into commits of the scope, at most 100. Commits
   * that were pushed do not count. Absent if there are none.
   */
  committedPersonal?: WorkspacePath[];
  /** Present on the first page of the scopes `branch` and `push` if a push would publish commits of the folder. */
  unpushed?: UnpushedCommits;
  /** Commits up to `head` that belong to the scope, newest first, at most 100. Empty for the scope `since`. */
  commits: CommitSummary[];
  /** Paths that the checkpoint does not contain. Absent if there are none. */
  skipped?: SkippedPath[];
  /**
   * Reason why the changes may be outdated, for example a server that cannot be reached.
   *
   * If fetching the base fails or takes more than 22 seconds, the files are compared with the base as it was last fetched. The gateway
   * waits only 2 seconds if the session has no commits beyond the base. If the base was deleted, the files are compared with the default
   * branch. If it has no commit in common with the session, they are compared with the start of the session.
   */
  warning?: ErrorMessage;
}

/** New text of a queued turn. */
export interface ChangedTurn {
  turnId: TurnId;
  /** The new prompt. */
  text: Prompt;
}

/** A user has discarded changes of a file. */
export interface ChangesDiscarded {
  type: "changes.discarded";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  discardId: DiscardId;
  /** Path of the file in the review. */
  path: WorkspacePath;
  /** Path to which a renamed file has returned. */
  oldPath?: WorkspacePath;
  /** Present if only this hunk was discarded. */
  hunk?: HunkRange;
  /** Present if the repair of this landing was discarded, with its commits. `path` is then the first of its files. */
  landingId?: LandingId;
  /** Checkpoint before the discard. */
  before: GitObjectId;
  /** Checkpoint after the discard. */
  after: GitObjectId;
  /** User who discarded the changes. */
  userId: UserId;
}

/** A user has undone a discard. */
export interface ChangesRestored {
  type: "changes.restored";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  discardId: DiscardId;
  /** Path of the file, as in `changes.discarded`. */
  path: WorkspacePath;
  /** User who undid the discard. */
  userId: UserId;
}

/** Name of a check of a pull request. */
export type CheckName = string;

/** Request body for running checks again. */
export interface CheckSelection {
  /** Names of the checks. By default all that have `canRerun`. */
  names?: CheckName[];
}

/**
 * The gateway has stored the state of the workspace's repository: HEAD, branch, index, and all files that git does not ignore. Only sent
 * for workspaces that are git repositories.
 *
 * Taking a checkpoint adds nothing to the repository, and runs none of its hooks or filters. It includes an unfinished merge, whose
 * prepared message becomes `Merge commit 'ID'` when it is restored. LFS content that the repository already has is not stored, but fetched
 * again. Edits of files marked `assume-unchanged` or `skip-worktree` stay out of the changes and of commits, but a fork gets them.
 */
export interface CheckpointCreated {
  type: "checkpoint.created";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Turn before or after which it was taken. Absent between turns. */
  turnId?: TurnId;
  /** Occasion of the checkpoint. `other` is a new clone, a review, a commit or a rewind. */
  moment: "before_turn" | "after_turn" | "other";
  /** ID of the checkpoint. Equal states have equal IDs. */
  checkpoint: GitObjectId;
  /** Tree of the working files. */
  tree: GitObjectId;
  /** Commit that was checked out; null if the branch has no commit yet. */
  head: GitObjectId | null;
  /** Branch that was checked out. Absent if HEAD was detached. */
  branch?: string;
  /** Paths that it does not contain, at most `rewindPaths`. Absent if there are none. */
  skipped?: SkippedPath[];
  /** Paths of the files that the running turn has changed since the previous checkpoint, up to `changedPathsBytes`. Absent if none is known. */
  changedPaths?: string[];
}

/**
 * A checkpoint could not be taken, or a rewind could not restore one. The turn is not affected. A rewind to this point restores the
 * versions of files only. Also sent if a rewind has replaced a damaged repository.
 *
 * For example, a repository with SHA-256 or a reftable cannot have checkpoints. A damaged `.git` moves to `.git/damaged-TIME`, with its
 * branches and its stash.
 */
export interface CheckpointFailed {
  type: "checkpoint.failed";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Turn before or after which it was to be taken. Absent between turns. */
  turnId?: TurnId;
  message: ErrorMessage;
}

/** Number of the things of one kind that a gateway owns. */
export interface ClaimCount {
  /** Kind of the claims, for example `session`. New versions of the gateway add kinds. */
  kind: string;
  /** Number of claims; at least 1. */
  count: Count;
}

/** Event ID chosen by the sender, to make a retry safe. Within `roomRetention`, a room takes one event of a sender for each value. */
export type ClientEventId = string;

/** ID by which an application is registered at an issuer. */
export type ClientId = string;

/** Turn ID chosen by the client, to make a retry safe. A session runs at most one turn for each value. */
export type ClientTurnId = string;

/** Command for the shell. A blank one means none. */
export type CommandOrBlank = string;

/** The commands that the agent understands changed. */
export interface CommandsUpdated {
  type: "commands.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** All commands that the agent understands. They replace the earlier ones. */
  commands: AgentCommand[];
}

/** A user has committed files of the workspace. */
export interface CommitCreated {
  type: "commit.created";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  commit: GitObjectId;
  /** First line of the commit's message. */
  subject: string;
  /** User who made the commit. */
  userId: UserId;
  /** `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation. */
  doneBy?: "gateway";
}

/** A user has brought a commit into the repository's folder, or pushed it. A rewind does not undo that. */
export interface CommitDelivered {
  type: "commit.delivered";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  commit: GitObjectId;
  /** Way of the delivery; see `DeliveryKind`. */
  how: "branch" | "merge" | "apply" | "push";
  /** Branch that has the commit now. Absent for `apply`. */
  branch?: string;
  /** User who delivered the commit. */
  userId: UserId;
  /** `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation. */
  doneBy?: "gateway";
}

/** Result of committing. */
export interface CommitReceipt {
  commit: GitObjectId;
  /** Tree of the commit. */
  tree: GitObjectId;
  /** Tree that was to be committed. Present if a hook has changed the commit: review the difference before delivering it. */
  expectedTree?: GitObjectId;
  /** The `personal` files that a commit without `paths` has left uncommitted, at most 100. Absent if there are none. */
  omitted?: WorkspacePath[];
}

/** A commit of a session. */
export interface CommitSummary {
  commit: GitObjectId;
  /** First line of its message. */
  subject: string;
}

/** Name of a company on the sign-in page, for example `Acme`. */
export type CompanyName = string;

/** A page of the files that differ between two sides of a comparison, sorted by path. */
export interface ComparedFilePage {
  /** Items of this page. */
  items: ChangedFile[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Size of the changes of all pages. */
  totals: ChangeTotals;
}

/** Attempts at one task, with the results of each attempt's code on the existing tests and on the tests of every attempt. */
export interface Comparison {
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
  round: number;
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

/** Data of a journal entry about a comparison. */
export interface ComparisonEntry {
  comparisonId: ComparisonId;
}

/** Credits and test runs that a comparison needs. */
export interface ComparisonEstimate {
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

/** Request body for estimating a comparison. */
export interface ComparisonEstimateRequest {
  /** Session that the attempts would be forked from. */
  sessionId?: SessionId;
  /** Repository of a new task. With `sessionId`, any other than that of the session fails with `NOT_FOUND`. */
  repositoryId?: RepositoryId;
  /** Project of a new task. */
  projectId?: ProjectId;
  /** Attempts to start. An agent may occur several times. */
  attempts: NewAttempt[];
}

/** ID of a comparison, assigned by the gateway. */
export type ComparisonId = string;

/** A page of comparisons, newest first. */
export interface ComparisonPage {
  /** Items of this page. */
  items: Comparison[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Files in a comparison: `base` for those before the task, or the session ID of an attempt. */
export type ComparisonSide = string;

/**
 * State of a comparison.
 * - `running`: at least one attempt has not ended.
 * - `testing`: all attempts have ended, and test runs remain.
 * - `ready`: the results are complete.
 * - `stopped`: a user has stopped it.
 * - `kept`: a user has kept one attempt.
 */
export type ComparisonState = "running" | "testing" | "ready" | "stopped" | "kept";

/** A comparison that began in this session was started or has changed. Read the comparison for its results. */
export interface ComparisonUpdated {
  type: "comparison.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  comparisonId: ComparisonId;
  state: ComparisonState;
}

/** Text that a field of a request may have. */
export type ConditionValue = string;

/** Executes several operations atomically. They can belong to different scopes. If one fails, none takes effect. */
export interface ConfigBatchParams {
  /** Operations in the order of their execution. */
  operations: ConfigOperation[];
}

/** Result of a batch. */
export interface ConfigBatchResult {
  /**
   * Resulting version for each operation, in the same order. For the deletion of a missing entry: the last version of the key,
   * or 0 if it never existed.
   */
  versions: ConfigVersion[];
}

/** Batch operation that deletes an entry. Succeeds if the entry does not exist. */
export interface ConfigDeleteOperation {
  op: "delete";
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  key: ConfigKey;
  /** Version that the entry must have. Otherwise the batch fails with `VERSION_CONFLICT`. */
  cas?: ConfigVersion;
}

/** Deletes an entry. Succeeds if the entry does not exist. */
export interface ConfigDeleteParams {
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  key: ConfigKey;
  /** Version that the entry must have. Otherwise fails with `VERSION_CONFLICT`. */
  cas?: ConfigVersion;
}

/** Result of deleting an entry. */
export interface ConfigDeleted {
  /** False if the entry did not exist. */
  deleted: boolean;
}

/**
 * Returns an entry. Fails with `NOT_FOUND` if it does not exist. The result reflects every write acknowledged by the same
 * gateway. Writes through other gateways become visible within milliseconds, or within seconds while a node of the store hangs.
 */
export interface ConfigGetParams {
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  key: ConfigKey;
}

/** An entry of a scope. */
export interface ConfigItem {
  key: ConfigKey;
  /** Value of the entry: any JSON. */
  value: unknown;
  version: ConfigVersion;
}

/**
 * Key of an entry within its scope: 1 to 512 bytes of UTF-8 without control characters or unpaired surrogates, but not `.` or
 * `..`. The keys `project` in the scope `project` and `device` in the scope `device` can be written only over REST.
 */
export type ConfigKey = string;

/** Prefix of a key. Empty for all keys. At most 512 bytes. */
export type ConfigKeyPrefix = string;

/** Lists the entries of a scope, sorted by key. */
export interface ConfigListParams {
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  /** Return only entries whose keys start with this prefix. */
  prefix?: ConfigKeyPrefix;
  /** Maximum number of entries to return. A page can contain fewer, even if more pages follow. */
  limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: string;
}

/** An operation of a batch. */
export type ConfigOperation = ConfigSetOperation | ConfigDeleteOperation;

/** A page of a scope's entries. */
export interface ConfigPage {
  /** Entries of this page. */
  items: ConfigItem[];
  /** Revision of the returned entries. Pass it as `since` to `config/subscribe` to receive all later changes. */
  revision: ConfigRevision;
  /** Pass it as `cursor` to get the next page. Absent on the last page. */
  nextCursor?: string;
}

/** Revision of the configuration store. Increases with every batch of changes. */
export type ConfigRevision = number;

/**
 * Configuration scopes. Each scope is a namespace of the configuration store within the caller's tenant. User and tenant are
 * always those of the caller; the parameters `userId` and `tenantId` fail with `INVALID_MESSAGE`. Reading requires the first
 * permission, writing requires both.
 */
export type ConfigScope = "user" | "tenant" | "session" | "project" | "device";

/** Batch operation that creates or replaces an entry. */
export interface ConfigSetOperation {
  op: "set";
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  key: ConfigKey;
  /** New value: any JSON. */
  value: unknown;
  /** Version that the entry must have; 0 if it must not exist. Otherwise the batch fails with `VERSION_CONFLICT`. */
  cas?: ConfigVersion;
  /** Expiry time in Unix milliseconds. By default, the entry does not expire. */
  expiresAt?: number;
}

/** Creates or replaces an entry. */
export interface ConfigSetParams {
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  key: ConfigKey;
  /** New value: any JSON. */
  value: unknown;
  /**
   * Version that the entry must have; 0 if it must not exist. Otherwise fails with `VERSION_CONFLICT`, and
   * `data.currentVersion` contains the current version.
   */
  cas?: ConfigVersion;
  /** Expiry time in Unix milliseconds. By default, the entry does not expire. */
  expiresAt?: number;
}

/**
 * Subscribes to the changes of a scope. Each change is sent exactly once as `config/update`, in the order of revisions,
 * regardless of the connection or gateway that made it. With `since`, the changes after that revision are sent first. Updates
 * may arrive before the response.
 *
 * Subscribing again with `since` restarts the subscription. Subscribing again without `since` leaves it unchanged and returns a
 * `revision` up to which all changes have been sent, so that a client can advance its cursor while nothing changes. While the
 * caller lacks permission to read the scope, no updates are sent.
 */
export interface ConfigSubscribeParams {
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  /** Revision of the last change that the client knows. Fails with `COMPACTED` if later changes are no longer available. */
  since?: ConfigRevision;
}

/** State of the subscription to a scope. */
export interface ConfigSubscribed {
  /** True if the connection is subscribed now. */
  subscribed: boolean;
  /** Changes with higher revisions will be sent. With `since`, the changes up to this revision are sent first. */
  revision?: ConfigRevision;
}

/** Ends the subscription to a scope. Updates may still arrive before the response, but not after it. */
export interface ConfigUnsubscribeParams {
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
}

/** Reports a change of an entry in a subscribed scope. */
export interface ConfigUpdate {
  /** Configuration scope that the operation applies to. */
  scope: ConfigScope;
  /** Required for the scope `session`, invalid for others. */
  sessionId?: SessionId;
  /** Required for the scope `project`, invalid for others. */
  projectId?: ProjectId;
  /** Required for the scope `device`, invalid for others. */
  deviceId?: DeviceId;
  key: ConfigKey;
  /** New value. Null if the entry was deleted or has expired. */
  value: unknown;
  /** Version of the entry after the change. */
  version: ConfigVersion;
  /** Revision of the change. Pass the last one as `since` when subscribing again. */
  revision: ConfigRevision;
  /** Kind of change: written, deleted, or expired. */
  op: "set" | "delete" | "expire";
  /** ID of the user who made the change. `concordance` if the entry expired. */
  updatedBy: string;
}

/** Value and version of an entry. */
export interface ConfigValue {
  /** Value of the entry: any JSON. */
  value: unknown;
  version: ConfigVersion;
  /** True if the configuration store is unavailable and the value is the last known one. */
  stale?: boolean;
}

/**
 * Number of writes to a key, including deletions. As `cas`: the version that the entry must have; 0 means that the entry must
 * not exist.
 */
export type ConfigVersion = number;

/** Result of writing an entry. */
export interface ConfigWritten {
  /** New version of the entry. */
  version: ConfigVersion;
}

/** Data of entries about data in the configuration store. */
export interface ConfigurationData {
  /** Version after the change; 1 if the data is new. */
  version: Count;
  /** Revision of the configuration store. */
  revision: Count;
}

/** Sent after `welcome`. Identifies the connection and announces the heartbeat interval. */
export interface Connected {
  type: "connected";
  /** ID of this connection, also written to the gateway's log. Quote it in support requests. */
  clientId: Uuid;
  /**
   * Heartbeat interval in milliseconds. Clients SHOULD treat the connection as lost if nothing arrives for longer than
   * this plus a grace period.
   */
  heartbeatIntervalMs: number;
  /** Current time of the server, in Unix milliseconds. */
  ts: UnixMillis;
}

/** Consent of a person. */
export interface Consent {
  /** Query with which the application has opened the page `/authorize`. */
  query: string;
  /** Tenant that the application may use. */
  tenantId: string;
  /** Requested scopes that it gets. It always gets `session:read`. */
  scopes: string[];
}

/** Content of the consent page. */
export interface ConsentQuestion {
  /** Name that the application gives itself. */
  name: string;
  /** Host of its metadata document; null if it has registered itself. */
  publisher: string | null;
  /** Host or scheme of its redirect URI. */
  destination: string;
  /** Permissions that it requests, or was allowed. */
  scopes: string[];
  /** Address that reports a denial to the application. */
  denialUrl: string;
}

/** An authorization request of OAuth 2.1. */
export interface ConsentRequest {
  /** Query with which the application has opened the page `/authorize`. */
  query: string;
}

/** SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits. */
export type ContentHash = string;

/**
 * Reports whether a newly started agent knows the session's earlier conversation. Sent in the agent's first turn, before
 * its output. Not sent if there is no earlier conversation.
 */
export interface ContextRestored {
  type: "context.restored";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /**
   * Source of the agent's knowledge about the conversation.
   * - `loaded`: the agent has reopened its former session, including its own work there.
   * - `retold`: the agent has a new session, and its prompt includes the newest messages of the conversation.
   * - `lost`: the agent does not know the conversation.
   */
  how: "loaded" | "retold" | "lost";
  /** Number of messages included in the prompt; 0 unless `how` is `retold`. */
  messages: Count;
  /**
   * Number of older messages that the agent did not receive because they exceed `retoldBytes`. Absent if `how` is
   * `loaded`, or if the log could not be read.
   */
  leftOut?: Count;
  /** Reason why the agent did not reopen its former session, or why the conversation is lost. */
  reason?: ErrorMessage;
  /** True if `how` is `lost` because a user has asked for that: see `conversation.started`. Absent otherwise. */
  isIntended?: boolean;
}

/** Size of the conversation that an agent's model reads, in tokens. */
export interface ContextSize {
  /** Tokens in the context after the latest request to the model. Decreases when the agent compacts the conversation. */
  used: Count;
  /** Tokens that the context can hold. */
  size: number;
}

/** A conversation that was started. */
export interface ConversationReference {
  /** `seq` of its `conversation.started`. */
  seq: Seq;
  /** Agent type of the conversation. */
  agentType: AgentType;
}

/**
 * A user started a new conversation. The agent knows none of the turns before this event, which `get_history` still returns. A rewind of
 * one of those turns continues its conversation, with the agent that the session has at the time of the rewind.
 */
export interface ConversationStarted {
  type: "conversation.started";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Agent type of the session from this event on. */
  agentType: AgentType;
  /** Agent type of the session before this event. Absent if it is the same. */
  previousAgentType?: AgentType;
  /** Present if the agent takes over a paused session: the reason of the pause. */
  takesOver?: "usageLimit" | "signIn" | "credits";
  /** Summary that the agent receives. Absent if there is none. */
  summary?: ConversationSummary;
  /** User who started the conversation. */
  userId: UserId;
}

/** Summary of the earlier work that the agent of a new conversation receives. */
export type ConversationSummary = string;

/** Pattern of files, written like a line of `.gitignore`. */
export type CopyFilePattern = string;

/** Patterns of files, written like the lines of `.gitignore`. */
export type CopyFiles = CopyFilePattern[];

/** A cost in a currency. */
export interface Cost {
  /** Amount of money or credits. */
  amount: Decimal;
  /** ISO 4217 currency code, or `credits`. */
  currency: string;
}

/** Non-negative integer. */
export type Count = number;

/** Creates a session. Its agent starts with the first turn, unless the session was prepared by `PUT /api/v1/prepared-session`. */
export interface CreateSession {
  type: "create_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /**
   * Type of agent to run, as listed in the agent catalogue. Fails with `AGENT_NOT_FOUND` if unknown. Required unless the
   * project has a default.
   */
  agentType?: AgentType;
  /** Display name of the session. A session without one is named after the first line of its first prompt. */
  name?: SessionName;
  /** Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`. */
  visibility?: SessionVisibility;
  /** Project that the session belongs to. By default it belongs to none. */
  projectId?: ProjectId;
  /** Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none. */
  repository?: RepositoryReference | null;
  /** Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project. */
  source?: SourceReference;
  /** Words for the name of the session's branch in place of `name`, such as the first ones of its task. */
  branchHint?: SessionName;
  /**
   * Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
   * agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
   */
  settings?: SettingValues;
  /** Custom data of the client. The gateway only stores it. */
  metadata?: Record<string, unknown>;
  /** Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later. */
  instructions?: SessionInstructions;
  /**
   * MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
   * `INVALID_MESSAGE` if the agent cannot use one of them.
   */
  mcpServers?: Record<string, McpServerConfig>;
  /**
   * Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
   * with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
   */
  mcpServerNames?: McpServerName[];
}

/**
 * A key, token or password for agents and integrations. Its value can be replaced, but never read.
 *
 * Running agents that use a changed credential are restarted before their next turn. While the configuration store is unavailable, only
 * credentials that the gateway has read before can be used. Redaction also covers the keys of the agent's catalogue entry, and values in
 * JSON and URLs.
 *
 * Personal credentials and sign-ins belong to one tenant. A member can override the credentials and known provider keys of an agent's
 * entry, but no addresses such as `…_BASE_URL`. With a personal key or sign-in, the agent does not receive the tenant's or the operator's
 * keys for the same provider. Imported sessions use no personal credentials, except for logs of agents that members import themselves.
 * Backups contain sign-ins only with `--include-keys`.
 *
 * A session permanently stops being its creator's own work after another member's prompt, guidance, answer, saved file or terminal. The
 * same holds once an API key, an automation, a room or a chat channel has directed it, even in the creator's name. Forks of such a session
 * are never a member's own work, and neither are imports, except for their own logs. A review or comparison of such work keeps the tenant's
 * credentials, even if a member continues in the reviewer's session or keeps an attempt. A turn, a summary or a draft in another member's
 * session also uses the tenant's credentials.
 */
export interface Credential {
  name: CredentialName;
  /** Paths of what uses the credential, for example `agents/claude`, `mcp-servers/docs` or `repositories/{repositoryId}`. Empty if nothing does. */
  usedBy: string[];
  /** Time of the last use, to within 5 minutes. Absent before the first one. */
  lastUsedAt?: Instant;
  /** Time of the last change. */
  updatedAt: Instant;
  /** User who made the last change. */
  updatedBy: UserId;
}

/** Name of a credential, and of the environment variable by which agents receive it. */
export type CredentialName = string;

/** A page of credentials, by name. */
export interface CredentialPage {
  /** Items of this page. */
  items: Credential[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Positive amount of credits, exact to a millionth. */
export type CreditAmount = string;

/**
 * Credits of a tenant.
 *
 * Turns from before the first grant are never charged, even if they are still running or queued. A turn that cannot reserve more credits
 * ends. However a turn ends, it is charged for what it has used. The short request that names a session is free.
 *
 * A model agent reserves what each request may cost. It counts the input at 4 bytes a token, at the price of a cache write if that is
 * higher, and an answer of `outputTokens`, or else of 4,000 tokens. If the balance covers only the input, one turn may use the last
 * credits. The balance can thus become negative by the cost of one request, or by more if answers are longer than what was reserved. Set
 * `outputTokens` to prevent the latter. With an unmetered agent program, it can become negative by the cost of all running requests.
 *
 * The key proxy reserves credits as a model agent does, also for the requests of an agent's commands:
 *
 * - Parallel requests wait if the credits do not cover all of them. While the gateway restarts, a turn continues as far as its reserved
 * credits cover.
 * - Requests are not counted if they are open when the agent host is killed or loses its session to another gateway. The agent's `cost` is
 * charged only if tokens have no price.
 * - A turn without an answered request costs no tokens, unless the agent reports usage. It costs `unreported` if the agent uses a sign-in,
 * or if it has sent no request and is not Claude Code, Codex or Gemini CLI, because it may have reached its model in another way.
 * - Agents ask for the title of a session late. A request that outlasts a completed turn is therefore charged to that turn. So are two
 * further ones within 30 seconds, if the turn's unused reservation would have covered their input. They appear in the ledger and the
 * usage tables, but not in the turn's `usage`, and can make the balance negative.
 * - Any other request between turns starts a turn of the agent, which is charged. After a stop or a failure, requests are rejected until
 * the next prompt.
 * - The test of an agent is charged to the member who runs it. It appears in the ledger, but not in the usage tables.
 */
export interface CreditBalance {
  /** Credits that new turns can reserve. Negative if a turn has used more than was left. */
  available: Decimal;
  /** Credits reserved for turns that have not ended. */
  reserved: Decimal;
  /** Whether turns are charged. False until the tenant is granted credits. */
  charged: boolean;
  /** Whether the caller may grant credits. */
  mayGrant: boolean;
}

/** Credits that were granted. */
export interface CreditGrant {
  amount: CreditAmount;
  /** Reason of the grant. Empty if none was given. */
  note: string;
  /** Time of the grant. */
  createdAt: Instant;
}

/**
 * Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, `0 9 * * MON-FRI` is 9:00 on
 * weekdays.
 */
export type CronPattern = string;

/** The password of an account. */
export interface CurrentPassword {
  /** Password of the account. */
  password: string;
}

/** The sign-in of a browser. */
export interface CurrentSignIn {
  /** The person. */
  user: AccountUser;
  /** Origin of the sign-in. */
  session: {
    /** ID of the provider, after single sign-on. */
    provider?: string | null;
  };
}

/** Opaque pagination cursor. Pass it back unchanged. */
export type Cursor = string;

/** Number of runs that may start on a day in UTC, including repeated ones. Further runs stay `queued` until the next day. */
export type DailyRuns = number;

/** Day in UTC, for example `2026-12-24`. */
export type Day = string;

/** Amount of money or credits as a decimal number. Sent as a string to avoid rounding errors. */
export type Decimal = string;

/**
 * Deletes a session permanently, including its log and workspace. A running turn is stopped and the agent is shut down.
 * For its creator, `session:delete_own` suffices.
 */
export interface DeleteSession {
  type: "delete_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
}

/**
 * Way in which work gets into the folder of a repository.
 * - `branch`: the folder gets the session's branch. Its files and its HEAD stay unchanged.
 * - `merge`: the commit is merged into the branch that is checked out.
 * - `apply`: the difference since the session began is applied to the working files, without a commit.
 */
export type DeliveryKind = "branch" | "merge" | "apply";

/** Result of a delivery. */
export interface DeliveryReceipt {
  how: DeliveryKind;
  /** Branch of the folder that has the work now. Absent for `apply`. */
  branch?: string;
  /** Newest commit of that branch. Absent for `apply`. */
  commit?: GitObjectId;
  /** True if the folder already had the work, so that nothing has changed. Absent otherwise. */
  unchanged?: boolean;
  /** Warning that the session's pull request stays open, or that the hook `post-merge` did not run or has failed. The merge is complete. */
  warning?: ErrorMessage;
}

/** The ways in which the work of a session can leave its workspace. */
export interface DeliveryWays {
  /**
   * The possible ways, the most useful one first: `pull_request`, `push`, or a `DeliveryKind`. Empty if the session began without a
   * repository, works in place, or can no longer use its repository.
   */
  ways: ("pull_request" | "push" | "merge" | "branch" | "apply")[];
  /** Present if a pull request needs the user's own login: the URL to set as `ownLogin` of the repository once they have agreed. */
  ownLogin?: string;
  /** The ways in which the work can land, with the default first. Absent if there is none. All but `pull_request` need `testCommand`. */
  landingWays?: LandingWay[];
  /** The test command of the repository. Absent if it has none. */
  testCommand?: string;
}

/** A deterministic agent that is built into the gateway and needs no network. */
export interface DemoAgent {
  runtime: "demo";
  /** Display name. Defaults to the agent type. */
  title?: AgentTitle;
  /** Description shown to users. */
  description?: string;
  /**
   * Maximum time in milliseconds until the agent is ready for its first prompt. Defaults to `agentStartTimeout`.
   * Includes the download of a program that is fetched when it is first used.
   */
  startMs?: number;
  /**
   * Maximum time in milliseconds without any output during a turn. Defaults to `agentSilence`. Time spent waiting for a
   * user does not count.
   */
  silenceMs?: number;
  /** Time in milliseconds without a turn after which the agent is shut down. Defaults to `agentIdle`. */
  idleMs?: number;
  /**
   * Folder of the workspace in which the agent looks for skills, for example `.claude/skills`. Known for the tested programs except
   * pi. Other agents without this field find skills in `.agents/skills`, and learn of them in their first prompt.
   */
  skillsFolder?: string;
  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  settings?: SettingValues;
  /** Price of the agent's turns. Without it they cost no credits, unless a tenant sets a price in its budget. */
  pricing?: AgentPricing;
  /**
   * Names of credentials of the session's tenant that the agent receives as environment variables. It cannot start if one of them is
   * missing.
   */
  credentials?: CredentialName[];
  workerLabels?: WorkerLabels;
  /**
   * True if `session/new` on `/acp` uses this agent when the client names none. If several entries are marked, the
   * first one is used.
   */
  default?: boolean;
  /**
   * Settings of the agent's sandboxes, or `true` for those of the gateway. `SANDBOX=off` rejects both. With `false`, the agent runs without
   * a sandbox, which `SANDBOX=required` rejects.
   */
  sandbox?: AgentSandboxSettings | boolean;
  /** Script to play: `echo` repeats the prompt; `coding-agent` plays a complete turn in the workspace. */
  script: "echo" | "coding-agent";
}

/** Result of checking a dependency of the gateway. */
export interface DependencyCheck {
  /** Name of the dependency, for example `storage`. */
  name: string;
  /** `failed` if the check reported an error or took longer than 2 seconds. */
  status: "ok" | "failed";
  /** Duration of the check in milliseconds. */
  latencyMs: number;
  /** If true, the gateway is not ready without this dependency. */
  required: boolean;
  /** Cause of the failure, if an operator can fix it: the addresses that were tried and how each of them responded. */
  reason?: ErrorMessage;
}

/** Unsubscribes from the screen of a process. The process continues. Succeeds also if the connection is not attached. */
export interface DetachProcess {
  type: "detach_process";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  processId: ProcessId;
}

/** A device of the caller. Stored as the entry `device` in the device's configuration scope. */
export interface Device {
  /** Device ID, chosen by the client. */
  id: DeviceId;
  /** Display name. */
  name: string;
  /** Platform of the device, for example `ios` or `web`. */
  platform?: string;
  /** Push notification token. */
  pushToken?: string;
  /** Capabilities of the device, defined by the client. */
  capabilities?: Record<string, unknown>;
  /** The paired device that has written this entry. Push messages end when it is revoked. */
  pairedDeviceId?: PairedDeviceId;
  /** Time of the last change. */
  updatedAt: Instant;
}

/** Request for the codes of the device flow. */
export interface DeviceCodeRequest {
  client_id: "diminuendo-cli";
}

/** Codes of the device flow. */
export interface DeviceCodes {
  /** Secret with which the program asks for its token. */
  device_code: string;
  /** Code that the person compares in the browser. */
  user_code: string;
  /** Page at which the person enters the code. */
  verification_uri: string;
  /** The same page, with the code. */
  verification_uri_complete: string;
  /** Lifetime of the codes, in seconds. */
  expires_in: Count;
  /** Time to wait between requests for the token, in seconds. */
  interval: Count;
}

/** Device ID, chosen by the client. Unique among the devices of a user. */
export type DeviceId = string;

/** A page of the caller's devices. */
export interface DevicePage {
  /** Items of this page. */
  items: Device[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** First refresh token of a sign-in. */
export interface DeviceToken {
  token_type: "refresh_token";
  /** Token for `POST /auth/access-token`. */
  refresh_token: string;
}

/** Request for the first refresh token. */
export interface DeviceTokenRequest {
  grant_type: "urn:ietf:params:oauth:grant-type:device_code";
  client_id: "diminuendo-cli";
  /** The `device_code` of the codes. */
  device_code: string;
}

/** Selects the request of a device. */
export interface DeviceUserCode {
  /** Code that the device shows. */
  userCode: string;
}

/**
 * A change to a file. The texts may be parts of the file.
 *
 * If the event would exceed `eventBytes`, they keep the changes with their context, and a line such as `[… 5000 unchanged characters …]`
 * replaces the rest. A change that is still too large loses its middle. Each text then has its own note, so the two always differ.
 */
export interface DiffBlock {
  type: "diff";
  /** Path of the file, relative to the workspace. */
  path: string;
  /** Text before the change; null if the file is new. */
  oldText: string | null;
  /** Text after the change. */
  newText: string;
}

/** Changed lines of a file, with the lines around them. */
export interface DiffHunk {
  /** Number of its first line in the earlier file. */
  oldStart: Count;
  /** Number of its lines in the earlier file. */
  oldLines: Count;
  /** Number of its first line in the new file. */
  newStart: Count;
  /** Number of its lines in the new file. */
  newLines: Count;
  /** Lines as in a unified diff: each begins with a space, `+`, `-` or a backslash, and has no line feed. */
  lines: string[];
}

/** Rules by which the directory behind a single sign-on provider decides about members. */
export interface DirectoryRules {
  /** Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false. */
  required?: boolean;
  /**
   * ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
   * group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
   */
  emergencyOwner?: UserId;
  /** Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons. */
  maxAgeMinutes?: number;
  /** Roles of groups. The first rule that matches applies. */
  groupRoles?: GroupRole[];
  /** Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`. */
  groupsClaim?: string;
  /** Further scope that a sign-in requests, if the provider sends groups only then. */
  groupsScope?: string;
  /**
   * ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
   * cannot run them, it is the owner who joined first. Responses have the ID.
   */
  successor?: UserId;
}

/** Kills an agent that no session needs. */
export interface DiscardHostedAgent {
  type: "discard";
  /** Session of the agent. */
  sessionId: SessionId;
}

/** ID of a discard, assigned by the gateway. */
export type DiscardId = string;

/** Result of discarding changes. */
export interface DiscardReceipt {
  discardId: DiscardId;
}

/** The file system that holds the workspaces. */
export interface DiskSpace {
  /** Capacity. */
  sizeBytes: Count;
  /** Space that the gateway can still use. */
  freeBytes: Count;
}

/**
 * Texts for the work of a session, to be edited and then sent with a commit or a pull request.
 *
 * They can quote strangers, so mentions get an invisible space, and a name like `@types/node` becomes code.
 * In the message and the title, `closes #1` becomes `closes (#1)`, and
 * `[skip ci]` becomes `(skip ci)`.
 */
export interface Draft {
  /** Message for a commit of the uncommitted changes. */
  message: string;
  /** Title for a pull request with all changes of the session. */
  title: GithubTitle;
  /** Its description in Markdown, which follows the repository's template. It ends with the findings that reviews have reproduced. */
  body: GithubText;
  /** `agent` if a model has written the texts; `plain` if the gateway has derived them from names, commits and files. */
  source: "agent" | "plain";
  /** Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. */
  problem?: DraftProblem;
}

/** Reason why a draft has plain texts. */
export interface DraftProblem {
  code: ErrorCode;
  message: ErrorMessage;
}

/** Any event of a session's log. */
export type DurableEvent = QuestionRequested | PermissionRequested | PlanUpdated | TurnStarted | TurnStopped | Steered | QuestionAnswered | ApprovalResolved | FileRestored | SessionRewound | ConversationStarted | SessionState | QueueUpdated | SettingsUpdated | TextDelta | TurnComplete | TurnError | ThinkingStart | ThinkingProgress | ThinkingComplete | ToolCallStart | ToolCallDelta | ToolCall | ToolCallUpdate | ToolResult | ToolError | TerminalStream | TerminalComplete | SandboxProvisioning | SandboxInit | SandboxRemoved | CommandsUpdated | UsageUpdated | FileChanged | FileSaved | FilesSkipped | CheckpointCreated | CheckpointFailed | FilesLost | FilesUnstored | FilesStored | ChangesDiscarded | ChangesRestored | CommitCreated | BranchUpdated | CommitDelivered | PullRequestUpdated | ProcessStarted | ProcessOutput | ProcessExited | AgentNotice | AgentRetrying | AgentStarting | ContextRestored | SubagentText | SandboxLimitExceeded | McpServerFailed | ComparisonUpdated | ReviewUpdated | TestsUpdated | LandingUpdated;

/**
 * Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
 * parallel; with an empty list, a step starts at once.
 */
export type EarlierSteps = StepName[];

/**
 * The policy of an automation with its defaults.
 *
 * An automation that was stored or exported without `policy` has `ask`, `ask` and `write`.
 *
 * With `git: read`, the gateway's git proxy rejects every push. Git is also configured not to push elsewhere, but a program can undo that.
 * People can still push the session's work.
 *
 * With `hosts`, the session's repository and the other destinations that need no entry stay reachable, even if the list is empty. An agent
 * with a sign-in needs the hosts of its provider. A run fails if its agent has lost its sandbox. `git` and `hosts` stay with the session
 * after the run, and also apply in its terminals, forks and exports.
 */
export interface EffectivePolicy {
  /** Answer to the agent's permission requests. */
  permissions: "reject" | "allow" | "ask";
  /** Answer to the agent's questions. */
  questions: "dismiss" | "ask";
  /** Whether the agent can only fetch, or also push. */
  git: "read" | "write";
  /** The only hosts that the agent can reach. Absent if it reaches all that the operator permits. */
  hosts?: PermittedHosts;
}

/** Email address. */
export type EmailAddress = string;

/** Flags that are on for a tenant. */
export interface EnabledFlags {
  /** Names of the flags in alphabetical order. */
  flags: FlagName[];
}

/** Name of a key that encrypts secrets. */
export type EncryptionKeyId = string;

/** The gateway has ended all agents. */
export interface EndHost {
  type: "end";
}

/**
 * An agent that the gateway runs itself, with a language model behind an HTTP endpoint.
 *
 * An entry `assistant` replaces the agent that the gateway's variables add. Otherwise that agent keeps the provider with which it was first
 * offered beside an agents file. It stays the default unless the file marks an entry as `default` or has a model agent.
 *
 * Some providers are treated specially:
 *
 * - OpenAI's current models accept tools only in the Responses API. `openai-responses` and `azure` ask the provider to store nothing.
 * - On Azure, `url` has no path or `api-version`. `model` should be the real name of the model, because it decides whether reasoning is
 * kept between requests.
 * - With Ollama, a prompt that does not fit the context fails its turn, because Ollama would cut it without an error.
 * - Mistral, Gemma and some other models require that user and model alternate. After such a model has rejected a request, the gateway
 * joins consecutive prompts, and inserts `(no answer)` after tool results where necessary.
 *
 * A command receives the entry's `credentials`, and may run for 2 minutes, or for up to an hour if the agent asks for that. A turn ends
 * after 100 requests to the model. A permission for the session covers all edits, the same command, or the same MCP tool. The agent
 * receives the root's `AGENTS.md` at the start of each turn, and that of a folder when a tool first works there. It gets up to 32,000
 * characters of each, or half as many as `contextTokens` if that is less, and reads the rest with its tools. The name that the model gives
 * a session has at most 60 characters.
 *
 * Claude, Gemini, and OpenAI's models since GPT-4o receive a PDF as it is if `api` is `anthropic`, `gemini`, `openai-responses`, `azure` or
 * `openrouter`. They receive its text instead if the PDFs of a prompt exceed 100 pages or 16 MiB, or half of `contextTokens` at 1,500 more
 * tokens a page. They also do so after the provider has rejected a request with PDFs. If the texts of a prompt's documents exceed half of
 * `contextTokens`, the model gets only the start of the longest ones. With the tool `files`, that is at most 32,000 bytes, and it reads the
 * rest by itself.
 *
 * The gateway sends the provider's messages back unchanged, so that the provider can read them from its cache even after a restart, a
 * rewind or a fork. Guidance reaches the model with its next request. The model loses its earlier reasoning after an import, and after a
 * change of the model, the endpoint or the key. Anthropic's thinking is also dropped after a compaction, or a change of the instructions,
 * the root's `AGENTS.md` or the tools.
 *
 * The gateway handles the failures of an endpoint as follows:
 *
 * - After an overload or a rate limit, it waits as long as the endpoint asks, or else up to 30 seconds. An exhausted quota, or a wait
 * beyond `modelRetryTime`, fails the turn at once.
 * - It retries twice after another transient error, if no text has arrived. After five such failures in a row, a circuit breaker stops
 * requests for 10 seconds, and `/ready` reports it.
 * - If the endpoint rejects a prompt, that turn fails. So that later turns can continue, the gateway omits earlier images, then earlier
 * reasoning, then input that the model never answered, until the endpoint accepts the conversation. The content stays omitted until the
 * session uses another model. After status 500 without a clear reason, it stays omitted only if that has happened twice in a row.
 */
export interface EnsembleAgent {
  runtime: "ensemble";
  /** Display name. Defaults to the agent type. */
  title?: AgentTitle;
  /** Description shown to users. */
  description?: string;
  /**
   * Maximum time in milliseconds until the agent is ready for its first prompt. Defaults to `agentStartTimeout`.
   * Includes the download of a program that is fetched when it is first used.
   */
  startMs?: number;
  /**
   * Maximum time in milliseconds without any output during a turn. Defaults to `agentSilence`. Time spent waiting for a
   * user does not count.
   */
  silenceMs?: number;
  /** Time in milliseconds without a turn after which the agent is shut down. Defaults to `agentIdle`. */
  idleMs?: number;
  /**
   * Folder of the workspace in which the agent looks for skills, for example `.claude/skills`. Known for the tested programs except
   * pi. Other agents without this field find skills in `.agents/skills`, and learn of them in their first prompt.
   */
  skillsFolder?: string;
  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  settings?: SettingValues;
  /** Price of the agent's turns. Without it they cost no credits, unless a tenant sets a price in its budget. */
  pricing?: AgentPricing;
  /**
   * Names of credentials of the session's tenant that the agent receives as environment variables. It cannot start if one of them is
   * missing.
   */
  credentials?: CredentialName[];
  workerLabels?: WorkerLabels;
  /**
   * True if `session/new` on `/acp` uses this agent when the client names none. If several entries are marked, the
   * first one is used.
   */
  default?: boolean;
  /**
   * Whether a running turn continues when the gateway is killed or replaced. The agent then runs in its own process,
   * the agent host, and the next gateway continues with it.
   */
  outlivesGateway?: boolean;
  /**
   * Settings of the agent's sandboxes, or `true` for those of the gateway. `SANDBOX=off` rejects both. With `false`, the agent runs without
   * a sandbox, which `SANDBOX=required` rejects.
   */
  sandbox?: AgentSandboxSettings | boolean;
  /**
   * Provider or protocol of the endpoint. `openai` is chat completions, which most servers offer; OpenAI's own address receives requests
   * to its Responses API instead. `openai-responses` is the Responses API, or chat completions if the server lacks it. `ensemble` is an
   * Ensemble gateway.
   */
  api: "ensemble" | "openai" | "openai-responses" | "anthropic" | "gemini" | "azure" | "openrouter" | "ollama" | "llama.cpp";
  /**
   * Base URL of the endpoint, for example `http://127.0.0.1:11434/v1`. Required for `azure`. Defaults to the provider's own address, or to
   * the usual port on `127.0.0.1` for `ollama`, `llama.cpp` and `ensemble`.
   */
  url?: string;
  /** Name of the model, as the endpoint knows it. */
  model: AgentModelName;
  /** Name of the model's deployment, for `azure` only. Defaults to the name of the model. */
  deployment?: string;
  /**
   * Maximum number of tokens that the model can process in one request. For `llama.cpp` and `ollama`, the context size of the server is
   * the default and the maximum. Otherwise defaults to `modelContext`.
   */
  contextTokens?: number;
  /**
   * Maximum number of tokens in one answer of the model. Defaults to `modelOutput` for `anthropic`, else to the limit of the
   * endpoint.
   */
  outputTokens?: number;
  /** Reasoning effort of sessions that choose none. Defaults to that of the provider. An effort that the model lacks is rejected. */
  reasoningEffort?: ReasoningEffort;
  /** Models that a session can choose instead of `model`, by its option `model`. Their prices are in `pricing.models`. */
  models?: ModelChoice[];
  /**
   * Name of the endpoint's key: a credential of the session's tenant, else an environment variable of the gateway. Without it no key is
   * sent.
   */
  apiKey?: string;
  /** Further HTTP headers of each request, by name. */
  headers?: Record<string, string>;
  /** Further HTTP headers whose values are secret. Each names a credential of the session's tenant, else a variable of the gateway. */
  secretHeaders?: Record<string, CredentialName>;
  /**
   * Tools of the agent: `files` lists, reads and changes the files of the workspace, `run` runs commands, `mcp` has the tools of the
   * session's MCP servers. Defaults to all of them. With an empty list, the agent only converses.
   */
  tools?: ("files" | "run" | "mcp")[];
  /** MCP servers of all sessions, by `McpServerName`. A relative `command` starts from the gateway's working directory. */
  mcpServers?: Record<string, McpServerConfig>;
  /** Instructions for the model, in addition to those of the gateway. */
  instructions?: string;
  /**
   * Whether the model also names the sessions of agents that have no model here. It then receives the first prompt and answer of those
   * sessions.
   */
  namesSessions?: boolean;
}

/** Order of entries. */
export type EntryOrder = "newest" | "oldest";

/** Position of an entry in its tenant's journal. Starts at 1, increases by exactly 1 and is never reused. */
export type EntrySequence = number;

/** Prefix of entry types, for example `turn.failed`, or `session.` for everything that happens to sessions. */
export type EntryTypePrefix = string;

/** Prefixes of the types of entries that a webhook receives. */
export type EntryTypePrefixes = EntryTypePrefix[];

/**
 * Identifies an incarnation of a session's log. Restoring a log from a backup or forking it creates a new epoch, and so does a crash of
 * the machine that may have lost events.
 *
 * By default, a power cut loses no event. With `DATA_SYNC=interval`, clients may have seen events whose numbers are then assigned again.
 * Every session and room that was opened since the gateway's last start then gets a new epoch. A mere `kill -9` does not cause that.
 *
 * - A client that resumes with the old epoch gets `resume: "reset"` and all events.
 * - A client that joins or streams with only `afterSeq` or `Last-Event-ID` gets the same whenever that number is beyond the last event that
 * survived, also on later reconnects. So always send `epoch`.
 * - A request for a page of JSON gets the events after `afterSeq`. Compare the `epoch` of the page.
 * - A reader of the journal whose entry was lost gets `COMPACTED`.
 */
export type Epoch = string;

/** A message was rejected without effect, or an error occurred on the connection. */
export interface Error {
  type: "error";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** Machine-readable error code. */
  code: ErrorCode;
  message: ErrorMessage;
  /** The `type` of the rejected message. */
  messageType?: string;
  /** Session that the error concerns. */
  sessionId?: SessionId;
  /** Room that the error concerns. Without `messageType`, its events cannot be read, and the connection has left it. */
  roomId?: RoomAddress;
  /** Time to wait before retrying, in milliseconds. */
  retryAfterMs?: Count;
  /** The invalid fields of the message. */
  details?: ErrorDetail[];
}

/**
 * Error codes of the gateway: on `/ws`, over REST, on `/acp`, and for turns that fail. On `/acp`, `error.code` is the number
 * and `error.data.code` the name. Several names may share a number.
 */
export type ErrorCode = "INVALID_JSON" | "INVALID_MESSAGE" | "INVALID_REQUEST" | "METHOD_NOT_FOUND" | "METHOD_NOT_ALLOWED" | "REQUEST_CANCELLED" | "MESSAGE_TOO_LARGE" | "UNAUTHENTICATED" | "AUTH_FAILED" | "AUTH_TIMEOUT" | "AUTH_RATE_LIMITED" | "FORBIDDEN" | "STEP_UP_REQUIRED" | "RATE_LIMITED" | "PROTOCOL_VERSION_MISMATCH" | "SESSION_NOT_FOUND" | "SESSION_ARCHIVED" | "INVALID_STATE" | "TURN_IN_PROGRESS" | "NO_ACTIVE_TURN" | "QUESTION_NOT_FOUND" | "FILE_NOT_FOUND" | "ITERATION_NOT_FOUND" | "PATH_OUTSIDE_WORKSPACE" | "FILE_TOO_LARGE" | "RANGE_NOT_SATISFIABLE" | "QUOTA_EXCEEDED" | "UNSUPPORTED_MEDIA_TYPE" | "OBJECTS_UNAVAILABLE" | "QUEUE_FULL" | "TURN_NOT_QUEUED" | "TURN_STOPPED" | "TURN_TIMED_OUT" | "OUTPUT_INVALID" | "AGENT_NOT_FOUND" | "AGENT_UNAVAILABLE" | "AGENT_FAILED" | "UPSTREAM_TIMEOUT" | "GATEWAY_RESTARTED" | "INSUFFICIENT_CREDITS" | "BUDGET_EXCEEDED" | "ROOM_NOT_FOUND" | "ROOM_EXISTS" | "ROOM_FULL" | "JOIN_DENIED" | "EVENT_NOT_ALLOWED" | "VALIDATION_FAILED" | "MEMBER_NOT_FOUND" | "LAST_OWNER" | "TENANT_SUSPENDED" | "TENANT_ARCHIVED" | "NOT_FOUND" | "CONFLICT" | "VERSION_CONFLICT" | "PRECONDITION_FAILED" | "INTEGRATION_NOT_CONNECTED" | "INTEGRATION_REFUSED" | "INTEGRATION_UNAVAILABLE" | "CONFIG_UNAVAILABLE" | "COMPACTED" | "SLOW_CONSUMER" | "SHUTTING_DOWN" | "OWNER_UNAVAILABLE" | "OUTCOME_UNKNOWN" | "INTERNAL";

/** An invalid field of a message or request. */
export interface ErrorDetail {
  /** JSON Pointer (RFC 6901) to the field. Empty for the message as a whole. */
  path: string;
  /** The rule that the field violates. */
  message: string;
}

/** Human-readable error message. Never contains a stack trace, a server path or a secret. */
export type ErrorMessage = string;

/** A page of a session's event log. */
export interface EventPage {
  /** Items of this page. */
  items: DurableEvent[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Sequence number of the newest event in the log. 0 if the log is empty. */
  lastSeq: Count;
  /** Epoch of the log that `seq` and `lastSeq` refer to. */
  epoch: Epoch;
}

/**
 * Starts a run for each new entry of the tenant's journal that the creator of the automation may read. Entries about its own runs and their
 * sessions start none. Automations can trigger each other: such a chain has each of them once, and ends after three runs.
 */
export interface EventTrigger {
  type: "event";
  /** Prefixes of the types of entries. */
  types: EntryTypePrefix[];
}

/** Reply to `get_events`. */
export interface Events {
  type: "events";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  sessionId: SessionId;
  /** Events of the log in order, identical to those sent live. Limited to `eventsPageBytes`. */
  events: DurableEvent[];
  /** `seq` of the newest event of the log; 0 if the log is empty. */
  lastSeq: Count;
  /** True if the log has events after the last one of this page. */
  hasMore: boolean;
}

/** A session that a retention policy would archive or delete. */
export interface ExpiredSession {
  id: SessionId;
  name: SessionName;
  /** Effect of the policy on the session. */
  action: "archive" | "delete";
  /** Time from which its days are counted. */
  lastUsedAt: Instant;
}

/** An export into a ZIP archive. */
export interface Export {
  /** ID of the export or import, and of its job. Cancel the job to stop it. */
  id: JobId;
  state: TransferState;
  /** Finished share of the work, from 0 to 1. */
  progress: number;
  /** Current step of the work. Absent unless the state is `queued` or `running`. */
  message?: string;
  /** Reason for which it has failed, or for which it waits for another attempt. */
  error?: string;
  /** Time of the request. */
  createdAt: Instant;
  /** Time at which it ended. */
  endedAt?: Instant;
  what: ExportExtent;
  /** The session to export. Required if `what` is `session`, and not allowed otherwise. */
  sessionId?: SessionId;
  /** The archive: an uploaded file that only the caller can read. Present when the state is `done`. */
  file?: UploadedFile;
  /** Time at which the archive is deleted, or was deleted because the caller has `keptExports` newer ones. */
  expiresAt?: Instant;
  /** Present when the state is `done`. */
  report?: TransferReport;
}

/** Extent of an export. */
export type ExportExtent = "tenant" | "sessions" | "session";

/** A page of exports, newest first. */
export interface ExportPage {
  /** Items of this page. */
  items: Export[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Number of results that have a value. */
export interface FacetCount {
  /** Value of the field. */
  value: string;
  /** Number of the results. */
  count: Count;
}

/** A failed check of a pull request. */
export interface FailedCheck {
  id: FeedbackId;
  /** Name of the check. */
  name: string;
  /** Whether the agent has received it. */
  status: "new" | "sent";
  /** Page with the details. */
  url?: string;
  /**
   * Its annotations, followed by the lines of its log around the failure or else by its description. Colours and recognizable secrets are
   * removed. Absent if the gateway can read none of these.
   */
  log?: string;
}

/** A turn that failed. */
export interface FailedTurn {
  turnId: TurnId;
  /** Machine-readable error code. `GATEWAY_RESTARTED` if the end of the gateway interrupted the turn. */
  code: ErrorCode;
  message: ErrorMessage;
}

/** Number of runs that may fail in a row. The last one pauses the automation, and its creator receives one summary. */
export type FailureCount = number;

/** ID of a thread or failed check of a pull request. It changes with the content, for example with a reply. */
export type FeedbackId = string;

/** Request body for sending feedback to the agent. */
export interface FeedbackSelection {
  /** Threads and checks to send, whatever their status. By default those that are `new`. */
  ids?: FeedbackId[];
}

/** Summary of the feedback on a pull request. */
export interface FeedbackSummary {
  /** Number of threads whose `status` is `new`. */
  comments: Count;
  /** Number of failed checks that the agent has not received. */
  checks: Count;
  /** Opaque value that changes whenever the feedback does. */
  version: string;
  /** Threads and checks that the agent has received. */
  sent: FeedbackId[];
}

/**
 * A previously uploaded file sent with a prompt. The turn fails with `FILE_NOT_FOUND` if the file does not exist. The session keeps its
 * own copy, so the uploaded file can be deleted afterwards.
 */
export interface FileAttachment {
  /** File name. By default that of the uploaded file. */
  name?: string;
  /** Media type, for example `image/png`. By default that of the uploaded file. */
  mimeType?: string;
  /** ID of the uploaded file. */
  fileId: FileId;
}

/**
 * Version of a file that no separate event has reported, because the file was placed in the workspace outside of a turn. Its number is
 * one less than `iteration`, or `iteration` if the file was deleted.
 */
export interface FileBaseline {
  /** Size in bytes. */
  size: Count;
  /** SHA-256 hash of the content. */
  hash: ContentHash;
  mode?: FileMode;
}

/**
 * A file of the workspace was created, modified or deleted. Not reported are files in the tool folders `.git`,
 * `node_modules`, `.venv`, `__pycache__` and `.cache`, and in folders that a `.gitignore` file excludes.
 * `files_skipped` counts the files whose versions could not be stored. Files that were in the workspace before the first turn,
 * for example those of a cloned repository, and files in a folder that is no longer excluded, are reported when a turn changes them.
 */
export interface FileChanged {
  type: "file_changed";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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
  formerPermissions?: number;
}

/** Reply to `read_file` and `file_at_iteration`. */
export interface FileContent {
  type: "file_content";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  sessionId: SessionId;
  path: WorkspacePath;
  /** Content of the file, encoded as given by `encoding`. */
  content: string;
  /** `utf8` for text, `base64` for everything else and for large text that JSON escapes would make longer than base64. */
  encoding: "utf8" | "base64";
  /** Size in bytes. */
  size: Count;
  hash: ContentHash;
  /** The version, if this is a stored one. */
  iteration?: Iteration;
}

/** Content of a file. */
export interface FileContents {
  path: WorkspacePath;
  /** Content of the file, encoded as given by `encoding`. */
  content: string;
  /** `utf8` for text, `base64` for everything else and for large text that JSON escapes would make longer than base64. */
  encoding: "utf8" | "base64";
  /** Size in bytes. */
  size: Count;
  hash: ContentHash;
  /** The version, if this is a stored one. */
  iteration?: Iteration;
}

/** The difference of one file. */
export interface FileDiff {
  /** Empty if the file is binary or too large. */
  hunks: DiffHunk[];
  /** Whether git treats the file as binary. */
  binary: boolean;
  /** True if a version exceeds `fileBytes` or `diffLines`. Absent otherwise. */
  tooLarge?: boolean;
  /** Earlier text. Absent if the file did not exist, is binary or is too large. */
  oldContent?: string;
  /** New text. Absent if the file was deleted, is binary or is too large. */
  newContent?: string;
  /** Encoding in which lines that are not UTF-8 were read. It keeps all bytes distinct, but may show wrong characters. Absent for UTF-8. */
  assumedEncoding?: "ISO-8859-1";
}

/** An entry of a folder. */
export interface FileEntry {
  path: WorkspacePath;
  /** Type of the entry. Symlinks are not followed. */
  type: "file" | "directory" | "link";
  /** Size in bytes; 0 for a directory. */
  size: Count;
  /** Time of the last modification. */
  modifiedAt: Instant;
  /** Newest stored version of the file. Absent if none is stored. */
  iteration?: Iteration;
}

/** Reply to `file_history`. */
export interface FileHistory {
  type: "file_history";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  sessionId: SessionId;
  path: WorkspacePath;
  /** Stored versions of the file, oldest first. If they exceed `listBytes`, only the newest ones. */
  iterations: FileIteration[];
}

/** ID of an uploaded file, assigned by the gateway. */
export type FileId = string;

/** A stored version of a file. */
export interface FileIteration {
  iteration: Iteration;
  /** Time at which the version was stored, in Unix milliseconds. */
  timestamp: UnixMillis;
  /** Size in bytes. */
  size: Count;
  hash: ContentHash;
}

/** A page of the stored versions of a file, oldest first. */
export interface FileIterationPage {
  /** Items of this page. */
  items: FileIteration[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A link by which anybody can download a file without a token. */
export interface FileLink {
  /** URL of the content. Treat it as a secret. */
  url: string;
  /** Last segment of the URL, for clients that reach the gateway at another address. */
  token: string;
  /** Time at which the link stops working. */
  expiresAt: Instant;
}

/** Reply to `list_files`. */
export interface FileList {
  type: "file_list";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  sessionId: SessionId;
  /** Path of the folder, relative to the workspace; empty for the workspace itself. */
  path: WorkspacePath;
  /** Entries of the folder, sorted by path. Limited to `listedFiles` entries and `listBytes`. */
  entries: FileEntry[];
}

/**
 * Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
 * - `file`: a regular file that is not executable.
 * - `executable`: a regular file that its owner may run.
 * - `link`: a symbolic link. The content of the version is its target, which is never followed.
 */
export type FileMode = "file" | "executable" | "link";

/** A page of the files and folders in a workspace folder, sorted by path. */
export interface FilePage {
  /** Items of this page. */
  items: FileEntry[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A user restored a file to an earlier version, by itself or with the whole session. See `session_rewound`. */
export interface FileRestored {
  type: "file_restored";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  path: WorkspacePath;
  /** Number of the new version, which has the content of the earlier one. For a deleted file, its last version. */
  iteration: Iteration;
  /** Size in bytes; 0 for a deleted file. */
  size: Count;
  /** SHA-256 hash of this version. For a deleted file, that of its last version. */
  hash: ContentHash;
  /** Type of this version. Absent for a deleted file. */
  mode?: FileMode;
  /** Kind of change. A file is deleted if it did not exist at that time. */
  change: "created" | "modified" | "deleted";
  /** Version before this change. Present if no event has reported it. */
  baseline?: FileBaseline;
  /** User who restored the file. */
  userId: UserId;
}

/** A user saved a file of the workspace. The event belongs to no turn, but can occur during one. */
export interface FileSaved {
  type: "file_saved";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  path: WorkspacePath;
  /** Number of the new version. */
  iteration: Iteration;
  /** Size in bytes. */
  size: Count;
  /** SHA-256 hash of this version. */
  hash: ContentHash;
  /** Type of this version. */
  mode?: FileMode;
  /** Kind of change. */
  change: "created" | "modified";
  /** Version before this change. Present if no event has reported it. */
  baseline?: FileBaseline;
  /** User who saved the file. */
  userId: UserId;
}

/** Storage that counts against the quota of the tenant. All sizes are in bytes. */
export interface FileUsage {
  /** Maximum of `totalBytes`: the tenant's setting `files.quotaBytes`, 10 GiB by default, unless the operator allows less. */
  quotaBytes: Count;
  /** Size of everything that counts against the quota: files, imported sessions and room history. If absent, it equals `usedBytes`. */
  totalBytes?: Count;
  /** Size of all files, including deleted files and unfinished uploads. Archives of exports are not counted. */
  usedBytes: Count;
  /** Part of `usedBytes` for deleted files that can still be restored. */
  deletedBytes: Count;
  /** Part of `usedBytes` that is reserved for unfinished resumable uploads. */
  reservedBytes: Count;
  /** Part of `totalBytes` for imported sessions, each with its size at the import. */
  importedSessionBytes?: Count;
  /** Part of `totalBytes` for the history of rooms. It follows new events within seconds. */
  roomHistoryBytes?: Count;
  /** Number of counted files, without deleted ones. */
  files: Count;
}

/** Version of a file: the one to restore or, in the response, the new one with the same content. */
export interface FileVersion {
  /** Path of the file, relative to the workspace. */
  path: string;
  /** Number of the version, as listed by `GET /api/v1/sessions/{sessionId}/files/history`. */
  iteration: Iteration;
}

/**
 * The session has lost its worker, which may have had changes that were not stored yet, or its database. It continues with what was stored.
 * File versions and checkpoints of the events between `afterSeq` and this one may be missing. No event is lost, unless there is `lostEvents`.
 * A session also reports this if it was restored from a backup that lacks such changes.
 *
 * A worker stores changes before a turn ends, before it answers a request that changes files, and before it releases or archives the
 * session. It also does so every 30 seconds during a turn, every 10 seconds while a terminal runs, and otherwise every minute. It never
 * stores owners, extended attributes, git's locks, paths above 3,500 bytes, or files above 1 GiB that are 99 % holes. Hard links become
 * copies.
 *
 * If the effect of a request was lost, such as a commit or a rewind, repeating its `Idempotency-Key` executes it again, and can fail.
 */
export interface FilesLost {
  type: "files_lost";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** The files include the effects of all events up to this one. */
  afterSeq: Count;
  /** The files include all changes before this time. Absent if nothing was stored. */
  storedAt?: UnixMillis;
  /**
   * Number of events after `afterSeq` that are lost, because the database of the session was missing or was replaced by an older copy. The
   * log then has a new `epoch`, and the files may be missing, older or newer than the log.
   */
  lostEvents?: Count;
}

/** The turn changed files whose versions could not be stored. The next turn stores them if it can. */
export interface FilesSkipped {
  type: "files_skipped";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** Number of files, as far as they were counted. */
  count: number;
  reason: SkippedReason;
}

/** The bucket has the changes that `files_unstored` has warned of. */
export interface FilesStored {
  type: "files_stored";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
}

/**
 * Changes to the session's files are only on the disk of its worker, because the bucket has failed or has not answered in time. Work
 * continues, and the worker keeps trying. The event precedes the end of each turn, and the reply to each change, whose files are not stored.
 * The warning lasts until `files_stored` or `files_lost`.
 *
 * The worker waits 10 seconds for the bucket before the first warning, and 2 seconds before further ones. It retries every 5 seconds.
 */
export interface FilesUnstored {
  type: "files_unstored";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
}

/** A claim, with the gateway's evidence for it. */
export interface Finding {
  number: FindingNumber;
  /** File that the claim is about, relative to the repository. */
  path: string;
  /** Line in the reviewed version of the file. Absent for the whole file. */
  line?: number;
  /** `high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity. */
  severity: "high" | "medium" | "low";
  /** The fault and the case in which it occurs, in one to three sentences. */
  claim: string;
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

/** Number of a finding within its review. */
export type FindingNumber = number;

/** Findings of one review. */
export type FindingNumbers = FindingNumber[];

/** Result of a finding's test on one version of the files. */
export interface FindingRun {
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
export interface FindingTest {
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

/** Request body for dismissing findings. */
export interface FindingsToDismiss {
  numbers: FindingNumbers;
  /** False undoes a dismissal. */
  dismissed?: boolean;
}

/** Request body for sending findings to the author. */
export interface FindingsToSend {
  /** The findings. By default all reproduced ones that are neither dismissed nor fixed. */
  numbers?: FindingNumbers;
  /** Text that precedes them in the prompt. */
  text?: ReviewNote;
}

/** A switch that is on for a share of the tenants. */
export interface Flag {
  name: FlagName;
  /**
   * Share of the tenants for which the flag is on, in percent. A hash of the flag's name and the tenant's ID selects them, so raising the
   * percentage switches the flag off for none.
   */
  percentage: number;
  /** Purpose of the flag. */
  description?: string;
  /** Tenants for which the flag is on, whatever the percentage. */
  onFor?: TenantId[];
  /** Tenants for which the flag is off, whatever the percentage. */
  offFor?: TenantId[];
}

/** Name of a flag, for example `new-editor`. */
export type FlagName = string;

/** All flags of the gateway. */
export interface FlagSet {
  /** Flags with different names. Responses order them by name. */
  flags: Flag[];
}

/** The flags that are on for the caller's tenant have changed. Sent to all connections of the tenant. */
export interface FlagsChanged {
  type: "flags_changed";
  /** Names of the flags in alphabetical order. */
  flags: FlagName[];
}

/** A folder on the gateway's machine. */
export interface Folder {
  /** Absolute path of the folder. */
  path: string;
  /** Whether it is the top folder of a git repository. */
  isRepository: boolean;
}

/** A page of folders, sorted by path. */
export interface FolderPage {
  /** Items of this page. */
  items: Folder[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/**
 * Request body for forking a session.
 *
 * With a repository, the fork gets its own branch and no pull request. A fork of the whole session includes changes made since the last
 * turn. A fork at an event without a checkpoint gets the commit of that time, with the stored versions of files. Newer commits of the
 * origin, other branches, the stash, and changes inside submodules are not forked. With another agent, the fork keeps the files,
 * instructions and MCP servers, but has the settings and credentials of a new session.
 *
 * A fork of the whole conversation of Claude Code or Codex continues from the agent's own copy, with all tool calls. That requires that the
 * original has had no further turn when the fork's agent starts, and that a personal session is forked by its creator. In all other cases,
 * the first prompt includes the conversation as text.
 *
 * A private home is deleted with its session, and a rewind removes the conversations of a known agent from it. The job
 * `agent.delete_copies` deletes the other copies that are no longer needed. Codex keeps a copy for as long as a fork uses it. The copies of
 * OpenCode are deleted only if `acp` is among the `args` of its entry.
 */
export interface Fork {
  /**
   * Sequence number of the last event to copy. By default, the whole log is copied. Among several turns from one run of the agent's
   * terminal interface, the copy continues to the end of the last one.
   */
  seq?: number;
  /** Name of the new session. By default that of the original session. */
  name?: SessionName;
  /** Agent type of the new session. By default that of the original session. */
  agentType?: AgentType;
  /** Mode, model and other options of the agent, as in `NewSession`. Those of the original session also apply if the agent is the same. */
  settings?: SettingValues;
  /**
   * Registered repository to clone for the new session, for example to continue an imported conversation on its code. Fails with
   * `INVALID_MESSAGE` if the workspace of the original session has any files.
   */
  source?: SourceReference;
  /** Names of the tenant's MCP servers that the new session has, as in `NewSession`. By default those of the original session. */
  mcpServerNames?: McpServerName[];
}

/** Result of freeing space. */
export interface FreedStorage {
  /** Bytes by which the workspaces have shrunk. */
  freedBytes: Count;
  /** States of the selected workspaces afterwards. */
  workspaces: WorkspaceCount[];
}

/** Messages of an agent host to its gateway. */
export type FromAgentHost = HostHello | HostInput | HostCall | HostAbort | HostResult | HostWarning | HostHealth | HostedProcesses | HostedScreen | HostProcessResult;

/** Origin and context of a prompt from an AG-UI front end. */
export interface FrontEndPrompt {
  /** ID of the user's message, which stays the same when it is edited. Absent if the turn only delivers the late result of a tool. */
  messageId?: string;
  /** ID of the run that has sent it. */
  runId: string;
  /** Text that the agent has received after the prompt, up to its first 32,768 UTF-16 units. */
  context?: string;
}

/** Something that a gateway owns. A session that nobody has used for a minute has no owner. */
export interface GatewayClaim {
  /** Kind, for example `session`. New versions of the gateway add kinds. */
  kind: string;
  /** Identifies it among those of its kind; for a session, the session's ID. */
  id: string;
  /** Null if it belongs to no tenant. */
  tenantId: TenantId | null;
  /** The gateway that owns it. */
  owner: GatewayReference;
}

/** A page of claims, ordered by kind and ID. */
export interface GatewayClaimPage {
  /** Items of this page. */
  items: GatewayClaim[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** ID of a gateway. Each start of its process has a new one. */
export type GatewayId = string;

/** Capacity and load of a gateway of a cluster, as of its last heartbeat. */
export interface GatewayLoad {
  /** Maximum number of agents that it runs at once; 0 for a front. */
  slots: Count;
  /** Number of slots that are not free for a further turn. */
  usedSlots: Count;
  /** Turns of its sessions that wait for a worker or a slot, ordered by labels. */
  waitingTurns: WaitingTurnCount[];
}

/** A page of running gateways, ordered by name. */
export interface GatewayPage {
  /** Items of this page. */
  items: GatewayStatus[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Identifies a gateway for programs and for people. */
export interface GatewayReference {
  id: GatewayId;
  /** Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name. */
  name: string;
}

/**
 * Work of a gateway in a cluster: a `front` serves clients, a `worker` runs sessions, `all` does both. Later versions may add others. The
 * public port of a worker serves only `/health`, `/ready` and `/metrics`.
 *
 * - A resumable upload continues at any front. The front that gets its last request needs room for the whole file.
 * - An export runs on any gateway, which needs room for the archive and two sessions.
 * - While the bucket is unavailable, requests for uploads, skills and exports fail with `OBJECTS_UNAVAILABLE`, and their jobs are retried.
 * - A preview returns status 503 while its worker does not answer, and 410 once its session has moved.
 * - A sign-out of an agent or a revoked host applies to all workers before the request is answered, with a wait of at most 10 seconds. A
 * worker that was down removes its copies when it starts.
 * - A worker removes its copy of a session after `workspaceIdle`, or when the session has changed elsewhere.
 *
 * An export loads each session that has a repository on a worker, to take a checkpoint. If no worker fits, the archive has the session's
 * files, and the export reports if their repository is incomplete. An editor that provides files or terminals by ACP loses them when its
 * front ends. An AG-UI run is not stopped by that, even with `whenDisconnected`.
 */
export type GatewayRole = string | "all" | "front" | "worker";

/** State of a running gateway. */
export type GatewayState = "serving" | "draining" | "silent";

/** A running gateway. */
export interface GatewayStatus {
  id: GatewayId;
  /** Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name. */
  name: string;
  /** URL at which other gateways reach it. Null for a gateway without `DATABASE_URL`, which has its data to itself. */
  address: string | null;
  /** Version of the program. */
  version: string;
  state: GatewayState;
  /** Time at which its process started. */
  startedAt: Instant;
  /** Time at which it last reported to the database that it is alive. The current time for a gateway without `DATABASE_URL`. */
  lastBeatAt: Instant;
  /** Numbers of its claims, ordered by kind. */
  owns: ClaimCount[];
  /** Number of the turns that it runs. Absent if the gateway does not answer. */
  runningTurns?: Count;
  /** Absent for a gateway without `DATABASE_URL`. */
  role?: GatewayRole;
  /** Its `WORKER_LABELS`. Absent for a gateway without `DATABASE_URL`. */
  labels?: WorkerLabel[];
  /** Absent for a gateway without `DATABASE_URL`, and for one that is starting. */
  load?: GatewayLoad;
  /** Sessions with changes that are only on its disk, because the bucket fails; the first 1,000 by ID. Absent if there are none. */
  unstoredSessions?: SessionId[];
  /** True if `DRAIN_TIME` is over, and it keeps running because of `unstoredSessions`; absent otherwise. */
  isDrainBlocked?: boolean;
  /**
   * Whether the drain of a gateway without `DATABASE_URL` is complete. The gateway then exits within 2 seconds, so poll more often than
   * that. Absent in a cluster, where the takeovers show how a gateway has ended.
   */
  isDrained?: boolean;
}

/** Returns events of the session's log, oldest first. */
export interface GetEvents {
  type: "get_events";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** Return events after this `seq`; 0 starts at the beginning of the log. */
  afterSeq?: Count;
  /** Maximum number of events to return. */
  limit?: number;
}

/** Reads a stored version of a file. */
export interface GetFileAtIteration {
  type: "file_at_iteration";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  path: string;
  /** Version to read, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown. */
  iteration: Iteration;
}

/**
 * Lists the stored versions of a file, oldest first. Deleted files keep their versions. Files that `file_changed` does
 * not report have none.
 */
export interface GetFileHistory {
  type: "file_history";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  path: string;
}

/**
 * Returns the messages of the conversation. Pages go from newest to oldest; messages within a page are in chronological
 * order.
 */
export interface GetHistory {
  type: "get_history";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** Return only messages before this `seq`: the `nextBeforeSeq` of the previous page. Omit it for the newest messages. */
  beforeSeq?: number;
  /** Maximum number of messages to return. */
  limit?: number;
}

/** User name of an account in `gh`. */
export type GhAccount = string;

/** Name of a filter of git, as in `filter=NAME` of `.gitattributes`. */
export type GitFilterName = string;

/** Full hash of a commit or tree. */
export type GitObjectId = string;

/** Name of a branch or tag. */
export type GitReference = string;

/** A branch of a repository. */
export interface GithubBranch {
  name: GitReference;
  /** Hash of its latest commit. */
  commit: string;
}

/** A page of branches. */
export interface GithubBranchPage {
  /** Items of this page. */
  items: GithubBranch[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A comment on an issue or pull request. */
export interface GithubComment {
  author: GithubLogin;
  /** Text in Markdown. */
  body: string;
  /** Creation time. */
  createdAt: string;
  /** Page at GitHub. */
  url: string;
}

/** A page of comments, the oldest first. */
export interface GithubCommentPage {
  /** Items of this page. */
  items: GithubComment[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** An issue of a repository. */
export interface GithubIssue {
  number: GithubNumber;
  /** Title in plain text. */
  title: string;
  /** Text in Markdown. Empty if there is none. */
  body: string;
  author: GithubLogin;
  /** Creation time. */
  createdAt: string;
  /** Page at GitHub. */
  url: string;
  /** Whether it still has to be resolved. */
  state: "open" | "closed";
  /** Names of its labels. */
  labels: string[];
  /** Number of comments. */
  comments: Count;
}

/** A page of issues, the newest first. */
export interface GithubIssuePage {
  /** Items of this page. */
  items: GithubIssue[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Data of entries about issues and pull requests. */
export interface GithubItemData {
  owner: RepositoryOwner;
  repository: RepositoryName;
  number: GithubNumber;
}

/** Name of a label at GitHub, without commas and control characters. */
export type GithubLabel = string;

/** Name of an account at GitHub. */
export type GithubLogin = string;

/** Number of an issue or pull request within its repository. */
export type GithubNumber = number;

/** The result of a run at GitHub. */
export interface GithubPost {
  status: GithubPostStatus;
  /** Page of the comment, review or pull request; for labels alone that of the issue. Absent until GitHub has it. */
  url?: string;
  /** Labels that were added. Absent if there are none. */
  labels?: GithubLabel[];
  /** Reason why it waits, was skipped or has failed, or why labels that the agent named were left out. */
  message?: ErrorMessage;
}

/**
 * Form in which the answer of an agent is posted at GitHub.
 * - `comment`: a comment on the issue or pull request.
 * - `review`: a review of the pull request. It neither approves nor requests changes.
 * - `pullRequest`: a pull request with the changes in the workspace. The first line of the answer is its title.
 */
export type GithubPostKind = "comment" | "review" | "pullRequest";

/**
 * Status of the result of a run at GitHub.
 * - `pending`: the gateway posts it as soon as it can.
 * - `posted`: GitHub has it.
 * - `skipped`: there was nothing to post, or no place for it.
 * - `failed`: GitHub has rejected it, or could not be reached for a day.
 */
export type GithubPostStatus = "pending" | "posted" | "skipped" | "failed";

/** A pull request of a repository. */
export interface GithubPullRequest {
  number: GithubNumber;
  /** Title in plain text. */
  title: string;
  /** Text in Markdown. Empty if there is none. */
  body: string;
  author: GithubLogin;
  /** Creation time. */
  createdAt: string;
  /** Page at GitHub. */
  url: string;
  /** Whether it is open, or how it has ended. */
  state: "open" | "closed" | "merged";
  /** Whether it is not ready for review yet. */
  draft: boolean;
  /** Branch with the changes. */
  head: string;
  /** Branch that the changes are for. */
  base: string;
}

/** A page of pull requests, the newest first. */
export interface GithubPullRequestPage {
  /** Items of this page. */
  items: GithubPullRequest[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A repository that the tenant's token or GitHub App has access to. */
export interface GithubRepository {
  owner: RepositoryOwner;
  name: RepositoryName;
  /** Empty if there is none. */
  description: string;
  /** Whether only some people at GitHub can see it. */
  private: boolean;
  /** Branch that a session begins with unless it names another one. */
  defaultBranch: GitReference;
  /** Page of the repository at GitHub. */
  url: string;
}

/** A page of repositories, those with the latest pushes first. */
export interface GithubRepositoryPage {
  /** Items of this page. */
  items: GithubRepository[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/**
 * Results that the gateway posts at GitHub when a run has succeeded, as the account of the tenant's integration. Requires `post` or `labels`. The
 * issue or pull request is that of the run's webhook, which must have the scheme `github`, unless `number` names one.
 *
 * The answer mentions nobody outside of code, and is shortened beyond 65,536 characters. It begins with a hidden comment that names its
 * run, so it is posted only once even if the gateway is killed. Results are posted a second apart, and wait for up to a day while GitHub
 * fails. If posting fails, its job is tried again after 1, 10 and 60 minutes. The creator is then notified, and can retry it.
 *
 * `pullRequest` also works with `git: read`. The gateway commits what the agent has left uncommitted, except personal files, and pushes it
 * to a branch of the session. It fails if the work contains uncommitted changes or unpushed commits of a user's folder.
 *
 * GitHub does not repeat a failed webhook by itself. Every 5 minutes, the gateway therefore asks it to repeat the deliveries of the last 3
 * days that got no answer, a 429 or a server error. This covers `repository` and the repositories of the last 100 runs. It needs a webhook
 * of the repository, not of its organization, and the permission Webhooks (read and write). A token's account must be an administrator of
 * the repository. `"catchUp": "none"` turns this off.
 */
export interface GithubResults {
  /** Form of the answer. `pullRequest` requires `projectId` and a new session for each run, and excludes the other fields. */
  post?: GithubPostKind;
  /** Labels from which the agent chooses. The gateway asks it for them, and adds no others. */
  labels?: GithubLabel[];
  /** The only repository that is posted to, as `owner/name`. By default that of each webhook. */
  repository?: string;
  /** Issue or pull request that gets the results of all runs. Requires `repository`. */
  number?: GithubNumber;
}

/** Text in Markdown. */
export type GithubText = string;

/** Title of an issue or pull request. */
export type GithubTitle = string;

/** A rule that gives the people in a group of the company a role. */
export interface GroupRole {
  /** The group as the provider's claim names it, or its `displayName` or `externalId` in SCIM. Case does not matter. */
  group: string;
  role: RoleName;
}

/** Request body for sending guidance to the running turn. */
export interface Guidance {
  /** Text of the guidance. */
  content: Prompt;
}

/** Result of the liveness probe. */
export interface Health {
  status: "ok";
}

/** Keep-alive, sent to authenticated connections every `heartbeatIntervalMs`. */
export interface Heartbeat {
  type: "heartbeat";
  /** Current time of the server, in Unix milliseconds. */
  ts: UnixMillis;
}

/** Reply to `get_history`. */
export interface History {
  type: "history";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * One page of the conversation in chronological order. Limited to `listBytes`, but never empty while there are older
   * messages.
   */
  messages: HistoryMessage[];
  /** Pass it as `beforeSeq` to get the messages before this page. Null if there are none. */
  nextBeforeSeq: Seq | null;
  /** `seq` of the newest event of the log; 0 if the log is empty. A server of the core profile may omit it. */
  lastSeq?: Count;
  /** Epoch of the log, for a `join_session` that continues after this page. A server of the core profile may omit it. */
  epoch?: Epoch;
}

/** A message of the conversation. */
export interface HistoryMessage {
  /** Position in the log: `seq` of the event that carries a user's message, or of the event that ended the agent's turn. */
  seq: Seq;
  turnId: TurnId;
  /** Author of the message. */
  role: "user" | "agent";
  /** `gateway` for a prompt that the gateway has written on behalf of a user. */
  writtenBy?: "gateway";
  /** Text of the message. */
  text: string;
  /**
   * Text of an agent's message for display: an empty line separates the texts before and after a tool call, question or permission
   * request. Absent if it equals `text`.
   */
  separatedText?: string;
  /** Time of the message, in Unix milliseconds. */
  ts: UnixMillis;
  /** Files sent with a user's message. */
  attachments?: Media[];
  /** Tool calls of an agent's turn. If they exceed `listBytes`, only the last ones. */
  toolCalls?: HistoryToolCall[];
  /**
   * End of an agent's turn: the `stopReason` of `turn_complete`, `stopped` for a stopped turn, `error` for a failed
   * one.
   */
  stopReason?: "end_turn" | "max_tokens" | "max_turn_requests" | "refusal" | "stopped" | "error";
  /** True if a usage limit has interrupted the turn, and its work was left to a later turn. `stopReason` is then `error`. */
  isPaused?: boolean;
  /** As in `turn_complete`: present if the prompt led to nothing. */
  emptyReason?: ErrorMessage;
  /** True for guidance that the agent has not taken. It has become a later prompt, or has returned to its author. */
  isUntaken?: boolean;
}

/** Summary of a tool call in the conversation. */
export interface HistoryToolCall {
  toolCallId: ToolCallId;
  /** Name of the tool. */
  toolName: string;
  /** Human-readable title of the tool call. */
  title?: string;
  /** Outcome of the tool call; `pending` if the turn ended before it. */
  status: "pending" | "completed" | "failed";
  /** As in `tool_result`: true if the call has only started work that continues in the background. */
  inBackground?: boolean;
}

/**
 * Reason why a landing is held or waiting.
 * - `other_tasks`: it waits for a session of `after`, or because three tasks of its job are working. It is held while such a session is
 * deleted, is archived without having landed, or has a stopped landing.
 * - `task_failed`: the turn of its task has failed or changed nothing.
 * - `unread`: a task or a repair has new code, which neither the approved work nor the base explains, and which nobody has read. That is
 * also the reason if its reviewer has failed, or has given no valid answer.
 * - `findings`: a review has findings that the agent cannot be asked to repair. `findings` of the landing lists them.
 * - `tests_changed`: new code cannot go to the reviewer, because it has removed or skipped tests, passes only without the approved tests,
 * or has changed tests that cannot be run.
 * - `protected_files`: a task or a repair has changed hooks or CI files, or new code for the reviewer has changed files that select the tests.
 * - `repair_failed`: the agent's turn has failed, changed nothing, left conflicts, or undone the work.
 * - `changed`: code has changed for a comment, or somebody else has pushed or edited files. After the restore of a backup, it is also the
 * reason if the base has a newer commit with the same subject.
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
 * is unreachable for 6 hours, if a required review is missing for 7 days, or after the restore of a backup.
 */
export type HoldReason = "other_tasks" | "task_failed" | "unread" | "tests_changed" | "protected_files" | "findings" | "repair_failed" | "changed" | "base_fails" | "timed_out" | "base_moves" | "disk_full" | "setup_failed" | "not_run" | "no_tests" | "flaky" | "limit" | "checks" | "blocked";

/** Something that acts in a member's name. */
export interface Holding {
  kind: HoldingKind;
  /** Identifies it among those of its kind. */
  id: string;
  /** Name for people. Absent if it has none besides its ID. */
  name?: string;
  /** Session that it belongs to, if there is one. */
  sessionId?: SessionId;
  /**
   * Effect of the removal of the member. Something that is `transferred` stays switched off until somebody switches it on. A landing that
   * is `stopped` does not end: it is held until somebody else approves it.
   */
  outcome: "stopped" | "deleted" | "transferred" | "kept";
}

/** Kind of thing that acts in a member's name. */
export type HoldingKind = string | "turn" | "terminal" | "automation" | "webhook" | "apiKey" | "invitation" | "credential" | "agentSignIn" | "mcpConnection" | "application" | "integration" | "strangers" | "roomAgents" | "landing" | "autoMerge" | "mcpServer" | "hostGrant" | "privateSession" | "privateRoom";

/** A page of what acts in a member's name, sorted by kind. */
export interface HoldingPage {
  /** Items of this page. */
  items: Holding[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** The result of a call is no longer needed. */
export interface HostAbort {
  type: "abort";
  /** Session of the agent. */
  sessionId: SessionId;
  /** ID of the call. */
  id: number;
}

/** One name or address with its port, such as `registry.example.com:443`. */
export type HostAndPort = string;

/** A call. The other side answers with a `result` that has the same `id`. */
export interface HostCall {
  type: "call";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Unique among the calls that one side makes about a session. */
  id: number;
  /** Method that the other side runs, for example `prepareWorkspace`. */
  method: string;
  /** Arguments of the method. */
  args: unknown[];
}

/** Another client serves the files and terminals of a turn. */
export interface HostClient {
  type: "client";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Turn that the client serves. */
  turnId: TurnId;
  /** Abilities of the client; null if the gateway serves everything. */
  client: HostClientAbilities | null;
}

/** Requests of the agent that the client of a turn serves. */
export interface HostClientAbilities {
  /** Whether it reads files. */
  read: boolean;
  /** Whether it writes files. */
  write: boolean;
  /** Whether it runs commands. */
  terminals: boolean;
}

/** A command without a result, for example `prompt` or `cancel`. */
export interface HostCommand {
  type: "command";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Name of the command. */
  name: string;
  /** Arguments of the command. */
  args: unknown[];
}

/** The events of all inputs up to `n` are committed. */
export interface HostCommitted {
  type: "committed";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Number of the latest input. */
  n: number;
}

/** Entry as in `SANDBOX_HOSTS`: `public`, a name, `*.example.com`, an address or a range, each with an optional `:port`. */
export type HostEntry = string;

/** Error of a call. */
export interface HostError {
  /** Class of the error. */
  kind: "agent" | "gateway" | "other";
  /** Code of the error. */
  code: string;
  /** Description of the error. */
  message: string;
  /** Whether users may see the message as it is. */
  isSafe?: boolean;
  /** Details that the code allows. */
  data?: Record<string, unknown>;
}

/** A host that a member has permitted in sandboxes. It ends with the membership, and is neither forked nor exported. */
export interface HostGrant {
  /** ID of the grant. */
  id: Uuid;
  host: HostAndPort;
  scope: HostGrantScope;
  /** With the scope `repository`: its name when the host was permitted. */
  repositoryName?: string;
  /** False while the operator's settings, or the restrictions of the session, exclude the host. */
  isActive: boolean;
  /** The member who has permitted the host. */
  createdBy: UserId;
  /** Time at which the host was permitted. */
  createdAt: Instant;
}

/** A host grant in the journal. Auditors also see the host of a private session, because data can leave by it. */
export interface HostGrantEntry {
  /** ID of the grant. */
  grantId: Uuid;
  host: HostAndPort;
  scope: HostGrantScope;
}

/** A page of host grants, ordered by host. */
export interface HostGrantPage {
  /** Items of this page. */
  items: HostGrant[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Extent of a host grant: one session, or all sessions of a repository. */
export type HostGrantScope = "session" | "repository";

/** Services that agents of the host need. Sent whenever they change. */
export interface HostHealth {
  type: "health";
  /** Base URLs of the services whose last requests have failed. */
  unavailable: string[];
}

/** First message on each connection. */
export interface HostHello {
  type: "hello";
  /** Version of these messages. A gateway that knows another one ends the host. */
  protocol: number;
  /** Agents that wait for a gateway. */
  agents: HostedAgent[];
  /** Version of the host's program. */
  version: string;
  /** Processes that wait for a gateway. */
  processes: HostedProcesses[];
}

/** A report of an agent, which changes the state of its session. */
export interface HostInput {
  type: "input";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Consecutive number within the session, beginning with 1. */
  n: number;
  /** The report, as the state machine of the session takes it. */
  input: Record<string, unknown>;
}

/** Value that a method has returned, or the error with which it failed. */
export interface HostOutcome {
  /** Returned value. */
  value?: unknown;
  /** Present if the method failed. */
  error?: HostError;
}

/**
 * In a cluster: the agents may work until a time, by whichever of two clocks reaches it first. Each gateway that connects has to send one, and
 * the next after each of its heartbeats.
 */
export interface HostPermit {
  type: "permit";
  /** Milliseconds on the monotonic clock of the machine. */
  monotonic: number;
  /** Unix time in milliseconds. */
  wall: number;
}

/** A call about the processes of a session. The host answers with a `process_result` that has the same `id`. */
export interface HostProcessCall {
  type: "process_call";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Unique among these calls of a connection. */
  id: number;
  /** Method that the host runs, for example `write`. */
  method: string;
  /** Arguments of the method. */
  args: unknown[];
}

/** The result of a `process_call`. */
export interface HostProcessResult {
  type: "process_result";
  /** Session of the agent. */
  sessionId: SessionId;
  /** ID of the call. */
  id: number;
  /** Value or error. */
  outcome: HostOutcome;
}

/** The result of a call. */
export interface HostResult {
  type: "result";
  /** Session of the agent. */
  sessionId: SessionId;
  /** ID of the call. */
  id: number;
  /** Value or error. */
  outcome: HostOutcome;
}

/**
 * The gateway is about to append the events of some inputs, which it then commits together. After a crash, the host knows by the end of the log
 * whether that has happened.
 */
export interface HostTaken {
  type: "taken";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Number of the first of these inputs. */
  first: number;
  /** Number of the last one. */
  n: number;
  /** Sequence number of the last event of the log before them. */
  seq: number;
}

/** An entry for the gateway's log. */
export interface HostWarning {
  type: "warn";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Text of the entry. */
  message: string;
  /** Further information. */
  detail?: unknown;
  /** Level of the entry; `warn` if absent. */
  level?: "info" | "warn";
}

/** An agent that waits for a gateway. */
export interface HostedAgent {
  /** Session of the agent. */
  sessionId: SessionId;
  /** The last turn that the agent was given; null if there was none. */
  turnId: TurnId | null;
  /** False if the agent has ended, and only its last reports are left. */
  isRunning: boolean;
  /** Whether the turn is being stopped. */
  isStopping: boolean;
  /** True if the agent has to be started again before the next turn, because its MCP servers have changed. */
  isOutdated?: boolean;
  /** Digest of the rules of the agent's sandbox; absent without one. A gateway with other rules starts the agent again before the next turn. */
  isolation?: string;
  /** Digest of the agent's entry and the variables that it names. A gateway with others starts the agent again before the next turn. */
  entry?: string;
  /** Number of times that users have steered the turn. */
  steered: number;
  /** IDs of its questions and permission requests that have no answer. */
  asking: string[];
}

/** The processes of a session. Sent whenever one starts, exits or is removed. */
export interface HostedProcesses {
  type: "processes";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Tenant of the session. */
  tenantId: string;
  /** Digest of the agent's entry and the variables that it names, as the host has them. */
  entry: string;
  /** The processes, oldest first. */
  items: SessionProcess[];
}

/** Output of a process, or a snapshot of its screen. */
export interface HostedScreen {
  type: "screen";
  /** Session of the agent. */
  sessionId: SessionId;
  processId: ProcessId;
  update: ScreenUpdate;
}

/** Position of a hunk in the two versions of a file. */
export interface HunkRange {
  /** Number of its first line in the earlier file. */
  oldStart: Count;
  /** Number of its lines in the earlier file. */
  oldLines: Count;
  /** Number of its first line in the new file. */
  newStart: Count;
  /** Number of its lines in the new file. */
  newLines: Count;
}

/** Authenticated identity of a connection. */
export interface Identity {
  userId: UserId;
  /** Email address; empty if unknown. */
  email: string;
  tenantId: TenantId;
  /** Predefined role. */
  role: Role;
  /** Custom role, as in `Member`. */
  customRole?: RoleName;
  /** Permissions that the role grants. For an API key, those that the key was given, too. */
  permissions: Permission[];
}

/** An import of an uploaded file. */
export interface Import {
  /** ID of the export or import, and of its job. Cancel the job to stop it. */
  id: JobId;
  state: TransferState;
  /** Finished share of the work, from 0 to 1. */
  progress: number;
  /** Current step of the work. Absent unless the state is `queued` or `running`. */
  message?: string;
  /** Reason for which it has failed, or for which it waits for another attempt. */
  error?: string;
  /** Time of the request. */
  createdAt: Instant;
  /** Time at which it ended. */
  endedAt?: Instant;
  /** The imported file. */
  fileId: FileId;
  /** Name of the imported file. */
  fileName: string;
  /** Whether nothing is changed. */
  dryRun: boolean;
  /** Present when the state is `done`. */
  report?: ImportReport;
}

/** Origin of an imported file. New versions of the gateway add formats. */
export type ImportFormat = string | "diminuendo" | "chatgpt" | "claude" | "claude-code" | "codex";

/** A page of imports, newest first. */
export interface ImportPage {
  /** Items of this page. */
  items: Import[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Result of an import. */
export interface ImportReport {
  /** Numbers of items, for each kind of which there are any. */
  counts: TransferCount[];
  /** Size of the content before compression, in bytes. */
  bytes: Count;
  /**
   * Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
   * Absent for conversations of other products.
   */
  contentHash?: ContentHash;
  /** Number of problems with the severity `error`. */
  errors: Count;
  /** Number of problems with the severity `warning`. */
  warnings: Count;
  format: ImportFormat;
  /** The first 100 sessions that were imported. Empty in a dry run. */
  sessionIds: SessionId[];
  /** Members of the exported tenant who are not members here. The import invites nobody. */
  suggestedInvitations: ArchivedMember[];
  /** Credentials of the exported tenant that are missing here. An archive never contains their values. */
  missingCredentials: CredentialName[];
  /** Parts of other products' conversations that have no counterpart in a session. */
  omitted: OmittedParts[];
}

/** Number of items that a request has changed. */
export interface InboxChange {
  /** Number of changed items. */
  changed: Count;
}

/** Several items in the inbox of the caller have changed. Read it again. Sent to all connections of the person. */
export interface InboxChanged {
  type: "inbox_changed";
  /** Number of items in the inbox that are neither read nor closed. */
  unread: Count;
}

/** A notification in the inbox of a person. */
export interface InboxEntry {
  /** ID of the item. */
  itemId: InboxItemId;
  kind: NotificationKind;
  /** Title of the item: the name of what it is about, for example of the session. */
  title: string;
  /** The question of the agent, or what has happened. The report of an automation is Markdown. */
  text: string;
  /** Path of the resource that the item is about, for example `sessions/{sessionId}`. */
  subject: string;
  /** Session that the item refers to. */
  sessionId?: SessionId;
  /** The question or permission request that waits. Only for `request`. */
  requestId?: RequestId;
  /** Automation run that created the item. */
  runId?: Uuid;
  /** Creation time. */
  createdAt: Instant;
  /** Time at which the person has read it; null if they have not. */
  readAt: Instant | null;
  /** Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open. */
  closedAt: Instant | null;
  /** Time at which the person has archived it; null if they have not. */
  archivedAt: Instant | null;
}

/** A new item arrived in the inbox of the caller, or an item has changed. Sent to all connections of the person. */
export interface InboxItem {
  type: "inbox_item";
  /** ID of the item. */
  itemId: InboxItemId;
  kind: NotificationKind;
  /** Title of the item: the name of what it is about, for example of the session. */
  title: string;
  /** The question of the agent, or what has happened. The report of an automation is Markdown. */
  text: string;
  /** Path of the resource that the item is about, for example `sessions/{sessionId}`. */
  subject: string;
  /** Session that the item refers to. */
  sessionId?: SessionId;
  /** The question or permission request that waits. Only for `request`. */
  requestId?: RequestId;
  /** Automation run that created the item. */
  runId?: Uuid;
  /** Creation time. */
  createdAt: Instant;
  /** Time at which the person has read it; null if they have not. */
  readAt: Instant | null;
  /** Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open. */
  closedAt: Instant | null;
  /** Time at which the person has archived it; null if they have not. */
  archivedAt: Instant | null;
  /** Number of items in the inbox that are neither read nor closed. */
  unread: Count;
}

/** ID of an item of an inbox, assigned by the gateway. */
export type InboxItemId = string;

/** A page of an inbox, newest items first. */
export interface InboxPage {
  /** Items of this page. */
  items: InboxEntry[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Number of items that are neither read nor closed, on all pages. */
  unread: Count;
}

/** A file sent with a prompt, including its content. */
export interface InlineAttachment {
  /** File name. */
  name: string;
  /** Media type, for example `image/png`. */
  mimeType: string;
  /** Content of the file, in base64. */
  data: Base64;
}

/** ISO 8601 timestamp in UTC with milliseconds, for example `2026-01-31T12:00:00.000Z`. */
export type Instant = string;

/** A service that the tenant can connect. */
export interface Integration {
  name: IntegrationName;
  /** Whether the tenant has connected the service. The other fields are absent otherwise. */
  connected: boolean;
  /** Account that the gateway uses at the service. */
  account?: string;
  /** Member who connected the service. */
  connectedBy?: UserId;
  /** Time at which the service was connected. */
  connectedAt?: Instant;
  /** The latest failure. Absent if the connection has worked since. */
  failure?: IntegrationFailure;
  /** URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service. */
  url?: string;
  /** App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`. */
  appId?: string;
  /** Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway. */
  agentType?: AgentType;
  /** Project of these sessions. */
  projectId?: ProjectId;
  /**
   * Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
   * such people are rejected.
   */
  strangers?: UserId;
  /**
   * If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
   * the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
   * pull requests.
   */
  pullRequests?: boolean;
  /** Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user. */
  label?: LinearName;
  /** State in Linear to which an issue moves when the agent begins to work. By default it stays. */
  workingState?: LinearName;
  /**
   * State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
   * By default the issue stays.
   */
  doneState?: LinearName;
}

/** The latest failure of a connection. */
export interface IntegrationFailure {
  message: ErrorMessage;
  /** Time of the failure. */
  at: Instant;
}

/** Name of a service that tenants can connect, for example `github`. */
export type IntegrationName = string;

/** A page of integrations, by name. */
export interface IntegrationPage {
  /** Items of this page. */
  items: Integration[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Secret of a connection. It is stored encrypted and never returned. */
export type IntegrationSecret = string;

/**
 * Starts a run at regular intervals, first one interval after the triggers were set. With `activeHours`, the first run is at their start
 * instead, on each day.
 */
export interface IntervalTrigger {
  type: "interval";
  /** Time from one run to the next, in seconds. */
  seconds: number;
  /** Hours of the day in which runs may start. By default always. */
  activeHours?: ActiveHours;
}

/** An invitation to become a member of the tenant. */
export interface Invitation {
  id: InvitationId;
  /** Address that the invitation is for. Absent if everybody with the token can accept it. */
  email?: EmailAddress;
  /** Role of the new member. */
  role: RoleName;
  /** User who invited. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
  /** Time at which the invitation expires. */
  expiresAt: Instant;
}

/** Data of the entry about an accepted invitation. */
export interface InvitationAcceptedData {
  /** User who became a member. */
  userId: UserId;
  /** Role of the new member. */
  role: RoleName;
}

/** ID of an invitation, assigned by the gateway. */
export type InvitationId = string;

/** A page of the invitations that can be accepted, newest first. */
export interface InvitationPage {
  /** Items of this page. */
  items: Invitation[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** An invitation that a browser opens. */
export interface InvitationToOpen {
  /** Token in the link of the invitation. */
  token: string;
  /** If true, a new account may take the invited address from an account that has not confirmed it. */
  isNotMine?: boolean;
}

/** Request body for accepting an invitation. */
export interface InvitationToken {
  /** The invitation's token. */
  token: string;
}

/** An invitation with its token, which the gateway does not store and returns only this once. */
export interface InvitationWithToken {
  id: InvitationId;
  /** Address that the invitation is for. Absent if everybody with the token can accept it. */
  email?: EmailAddress;
  /** Role of the new member. */
  role: RoleName;
  /** User who invited. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
  /** Time at which the invitation expires. */
  expiresAt: Instant;
  /** Token that accepts the invitation. */
  token: string;
  /** Address of the page that accepts the invitation. */
  link: string;
  /** Whether the gateway's SMTP server has accepted an email with the link to `email`. If not, pass the link on to the invited person. */
  mailed: boolean;
}

/** HTTP URL of an OpenID Connect issuer, without query and fragment. */
export type IssuerUrl = string;

/** Version number of a file. Starts at 1, and increases by 1 whenever a turn or a user has changed the file. */
export type Iteration = number;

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
export interface Job {
  id: JobId;
  type: JobType;
  state: JobState;
  priority: JobPriority;
  /** Number of attempts that have begun. */
  attempts: Count;
  /** Finished share of the work, from 0 to 1. */
  progress: number;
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

/** Data of entries about jobs. */
export interface JobEntryData {
  /** Type of the jobs. */
  type: JobType;
  /** User on whose behalf the job runs. */
  userId?: UserId;
}

/** ID of a job, assigned by the gateway. */
export type JobId = string;

/** A page of jobs, newest first. */
export interface JobPage {
  /** Items of this page. */
  items: Job[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Urgency of a job. Of the jobs that are due, the more urgent ones run first. */
export type JobPriority = "high" | "normal" | "low";

/** Request body for running dead jobs again. */
export interface JobRetry {
  /** Type of the jobs. */
  type: JobType;
}

/** State of a job. */
export type JobState = "queued" | "running" | "done" | "failed" | "dead" | "cancelled";

/** Kind of work of a job, for example `webhook.deliver`. New versions of the gateway add types. */
export type JobType = string;

/**
 * Joins a room. After `room_joined`, the events after `afterSeq` follow, then `room_synced`, then live events. No event that the client
 * subscribes to is lost or sent twice in between, except that droppable ones are not replayed. A client that is rejected receives nothing of the room.
 *
 * Fails with `ROOM_NOT_FOUND` for a private room that the caller may not see, with `ROOM_FULL` if it holds `maxSize` other people, and with
 * `JOIN_DENIED` for the inbox of another member.
 */
export interface JoinRoom {
  type: "join_room";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  roomId: RoomAddress;
  /** Sequence number of the last event that the client has received. Without it, only new events follow. */
  afterSeq?: Count;
  /** Epoch of the log that `afterSeq` refers to. */
  epoch?: Epoch;
  /** Names of the events to receive; the room's `defaultSubscriptions` by default. */
  events?: RoomSubscriptions;
}

/**
 * Subscribes the connection to the events of a session. After the reply, the events after `afterSeq` follow in order
 * and each exactly once, then `session_synced`, then live events. Without `afterSeq` nothing is replayed, so
 * `session_synced` follows at once. Joining a session again restarts from the given cursor.
 *
 * If the log cannot be read, an `error` with this `messageType` and without `ref` takes the place of `session_synced`,
 * and the connection is no longer subscribed. Fails with `INVALID_STATE` if the connection has already joined
 * `joinedSessions` other sessions.
 */
export interface JoinSession {
  type: "join_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** `seq` of the last event that the client has; 0 replays the whole log. Omit it to receive only live events. */
  afterSeq?: Count;
  /**
   * `epoch` of the log that `afterSeq` refers to. Clients that store a cursor SHOULD send it: if the log has another
   * epoch, all events are replayed from 1 (`resume: "reset"`), so that a client never mixes the events of two logs.
   * Without it, the same happens if `afterSeq` may be the number of an event that a power cut has lost.
   */
  epoch?: Epoch;
}

/** Data of the journal's entries, by type. Entries contain no secrets, and of the text that people and agents write only IDs and lengths. */
export interface JournalData {
  /** A session was created. */
  "session.created": {
    agentType: AgentType;
    /** Session that it was forked from. */
    forkedFrom?: SessionId;
  };
  /** A session was imported with its log. There are no entries about the turns in that log. */
  "session.imported": {
    agentType: AgentType;
    /** The import that has added it. */
    importId: JobId;
  };
  /** The name, the project or the metadata of a session was changed. */
  "session.updated": {
  };
  /** The audience of a session was changed, or the users who are invited. */
  "session.access_changed": {
    visibility: SessionVisibility;
  };
  /** An administrator opened a private session to which they were not invited. */
  "session.opened": {
    /** User who created the session. */
    owner: UserId;
  };
  /** A session was archived. */
  "session.archived": {
  };
  /** An archived session was opened again. */
  "session.unarchived": {
  };
  /** A session was deleted. */
  "session.deleted": {
  };
  /** A session was rewound to the beginning of a turn. */
  "session.rewound": {
    /** First turn that was removed from the conversation. */
    turnId: TurnId;
  };
  /** A user started a new conversation in a session. */
  "session.conversation_started": {
    /** Agent type of the new conversation. */
    agentType: AgentType;
  };
  /** A user restored an earlier version of a file in the workspace. */
  "session.file_restored": {
    /** The new version of the file. */
    iteration: Iteration;
  };
  /** A user saved a file in the workspace. */
  "session.file_saved": {
    /** The new version of the file. */
    iteration: Iteration;
  };
  /** A user discarded changes of a file in the workspace. */
  "session.changes_discarded": {
    discardId: DiscardId;
  };
  /** A user undid a discard. */
  "session.changes_restored": {
    discardId: DiscardId;
  };
  /** The session lost its worker or its database, and may have lost changes to files. See `files_lost`. */
  "session.files_lost": {
    /** The files include the effects of all events up to this one. */
    afterSeq: Count;
    /** Number of events that were lost with the database. */
    lostEvents?: Count;
  };
  /** A user committed files of the workspace. */
  "session.committed": {
    commit: GitObjectId;
  };
  /** A user updated the session's branch, or ended an unfinished operation of git. */
  "session.branch_updated": {
    /** Commit that is checked out afterwards. */
    commit: GitObjectId;
  };
  /** A user brought a commit into the repository's folder, or pushed it. */
  "session.delivered": {
    commit: GitObjectId;
    /** Way of the delivery, as in the event `commit.delivered`. */
    how: "branch" | "merge" | "apply" | "push";
  };
  /** A user changed the mode or the options of the agent. */
  "session.settings_changed": {
  };
  /** A user moved a queued turn, or changed its prompt. */
  "session.queue_changed": {
    /** Turn with a new prompt. Absent if no prompt was changed. */
    turnId?: TurnId;
    /** Length of the new prompt in UTF-16 code units. */
    textLength?: Count;
  };
  /** A turn started. */
  "turn.started": {
    turnId: TurnId;
    /** Length of the prompt in UTF-16 code units. */
    textLength: Count;
  };
  /** A user sent guidance to a running turn. */
  "turn.steered": {
    turnId: TurnId;
    /** Length of the guidance in UTF-16 code units. */
    textLength: Count;
  };
  /** A turn ended. */
  "turn.completed": {
    turnId: TurnId;
    /** Reason why the agent ended the turn, as in the event `turn_complete`. */
    stopReason: "end_turn" | "max_tokens" | "max_turn_requests" | "refusal";
    /** True if the prompt led to nothing: its `turn_complete` has an `emptyReason`. */
    isEmpty?: boolean;
    usage: TurnUsage;
    /** True if work is pending in the background. The agent is not done then, and the end of another turn follows. */
    continues?: boolean;
  };
  /** A turn was stopped. */
  "turn.stopped": {
    turnId: TurnId;
    usage: TurnUsage;
  };
  /** A user withdrew a queued turn before it started. */
  "turn.withdrawn": {
    turnId: TurnId;
  };
  /** A turn failed. */
  "turn.failed": {
    turnId: TurnId;
    code: ErrorCode;
    /** Present if the session is paused, and another turn will continue the work: `timed` at a known time, `held` once a person acts. */
    pause?: "timed" | "held";
  };
  /** An agent asked a question. */
  "question.asked": RequestData;
  /** A question was answered. */
  "question.answered": {
    turnId: TurnId;
    requestId: RequestId;
    /** Whether the user declined to answer. */
    dismissed: boolean;
  };
  /** An agent asked for a permission. */
  "permission.asked": {
    turnId: TurnId;
    requestId: RequestId;
    kind?: ToolKind;
  };
  /** A permission was granted or rejected. */
  "permission.answered": {
    turnId: TurnId;
    requestId: RequestId;
    approved: boolean;
  };
  /** A user with a valid token became a member without an invitation. The first one becomes the owner. */
  "member.joined": MemberData;
  /** A user was added. */
  "member.added": MemberData;
  /** The role of a member was changed. */
  "member.role_changed": MemberData;
  /** The email address of a member was changed to that of their token, or whether it is confirmed has changed. */
  "member.email_changed": {
  };
  /** A member was removed. */
  "member.removed": {
  };
  /** A member signed in. */
  "member.signed_in": {
    /** The sign-in. Tokens name it in their claim `sid`. */
    signInId: string;
    /** Whether the member used a passkey or a code, or their single sign-on provider reports a second factor. */
    secondFactor: boolean;
    /** Method of the sign-in. Absent if it was not recorded. */
    method?: SignInMethod;
    /** Name of the tenant's single sign-on provider at which the sign-in began. */
    provider?: string;
  };
  /** The sign-in of a member ended: on the device itself, from another device, by a new password, or because it expired. */
  "member.signed_out": SignInData;
  /** Somebody tried to sign in as the member. */
  "member.sign_in_failed": {
    /** Whether the password was right, and the code was not. */
    secondFactor: boolean;
  };
  /** The member's password was changed, or replaced by a link in an email. */
  "member.password_changed": {
  };
  /** A passkey was added to the member's account. */
  "member.passkey_added": {
  };
  /** A passkey was removed from the member's account. */
  "member.passkey_removed": {
  };
  /** From now on, the member needs a code besides the password. */
  "member.two_factor_enabled": {
  };
  /** The member needs no code besides the password any more. */
  "member.two_factor_disabled": {
  };
  /** Somebody was invited. */
  "invitation.created": MemberData;
  /** Somebody became a member by an invitation. */
  "invitation.accepted": InvitationAcceptedData;
  /** An invitation was deleted before anybody accepted it. */
  "invitation.deleted": {
  };
  /** A setting of the tenant was changed. */
  "setting.changed": ConfigurationData;
  /** A setting of the tenant was deleted. */
  "setting.deleted": ConfigurationData;
  /** A project was created or changed. */
  "project.changed": ConfigurationData;
  /** A project was deleted. */
  "project.deleted": ConfigurationData;
  /** A skill was uploaded, replaced, or enabled or disabled for the tenant. */
  "skill.changed": ConfigurationData;
  /** A skill was deleted. */
  "skill.deleted": ConfigurationData;
  /** A device was registered or changed. */
  "device.changed": ConfigurationData;
  /** A device was deleted. */
  "device.deleted": ConfigurationData;
  /** Another entry was changed, for example a preference. */
  "configuration.changed": ConfigurationData;
  /** Another entry was deleted, or has expired. */
  "configuration.deleted": ConfigurationData;
  /** Changes are missing: the configuration store had removed them before the gateway could record them. */
  "configuration.skipped": {
    /** Revision of the last change that was recorded. */
    afterRevision: Count;
    /** Revision of the last change that is missing. */
    untilRevision: Count;
  };
  /** A file was uploaded. */
  "file.uploaded": {
    mimeType: string;
    /** Size in bytes. */
    size: Count;
    hash: ContentHash;
  };
  /** An uploaded file was deleted. */
  "file.deleted": {
  };
  /** A deleted file was restored. */
  "file.restored": {
  };
  /** A deleted file was removed permanently, or a file has expired. */
  "file.purged": {
  };
  /** A link to a file was signed. */
  "file.signed": {
    /** Time at which the link stops working. */
    expiresAt: Instant;
  };
  /** A turn was charged. */
  "credits.spent": {
    turnId: TurnId;
    amount: Decimal;
  };
  /**
   * A request failed with `FORBIDDEN`. If the same caller repeats it, one entry a minute has the number of further attempts, so that a
   * flood of them does not fill the disk.
   */
  "access.denied": {
    /** Message, endpoint or method, for example `delete_session`, `Sessions.delete` or `session/delete`. */
    action: string;
    /** Number of attempts. */
    count: Count;
  };
  /** A person was notified. The subject is the person, `members/{userId}`. */
  "notification.created": NotificationData;
  /** A person has read or archived a notification. The subject is the person, `members/{userId}`. */
  "notification.read": NotificationData;
  /** A person has marked all notifications as read. The subject is the person, `members/{userId}`. */
  "notification.all_read": {
  };
  /** Nothing is left to do about some notifications. The subject is that of the notifications, for example `sessions/{sessionId}`. */
  "notification.closed": {
    /** Identifies the notifications: for a request of an agent, its `requestId`. */
    key: string;
  };
  /** A user opened a terminal, or the agent started a command in the background. */
  "session.process_started": {
    processId: ProcessId;
  };
  /** A user closed a terminal. */
  "session.process_removed": {
    processId: ProcessId;
  };
  /** A repository was registered. */
  "repository.created": {
  };
  /** A repository was changed. */
  "repository.changed": {
  };
  /** A repository was deleted. */
  "repository.deleted": {
  };
  /** A member has always allowed something in a repository. */
  "permission_rule.created": {
    ruleId: Uuid;
  };
  /** The rules of a member have allowed a request of an agent. The subject is `sessions/{sessionId}`. */
  "permission_rule.applied": {
    turnId: TurnId;
    kind?: ToolKind;
  };
  /** A member has withdrawn a permission rule. */
  "permission_rule.deleted": {
    ruleId: Uuid;
  };
  /** A member has permitted a host. */
  "host_grant.created": HostGrantEntry;
  /** A member has revoked a host grant, or the gateway has done so for a removed member. */
  "host_grant.deleted": HostGrantEntry;
  /** A commit was proposed in the session's pull request. */
  "pull_request.proposed": {
    /** Number of the pull request within its repository. */
    number: number;
    commit: GitObjectId;
    /** Branch with the changes. */
    head: GitReference;
    /** Branch that the changes are for. */
    base: GitReference;
    /** Whether the pull request was created, and not updated. */
    isNew: boolean;
  };
  /** A member has asked the server to merge a commit, at once or later. A further entry follows only if the server confirms that in time. */
  "pull_request.merge_requested": {
    /** Number of the pull request within its repository. */
    number: number;
    commit: GitObjectId;
  };
  /** A member has merged the session's pull request, or added it to a merge queue. */
  "pull_request.merged": {
    /** Number of the pull request within its repository. */
    number: number;
    commit: GitObjectId;
    /** Branch that the changes are for. */
    base: GitReference;
    method: MergeMethod;
    /** Whether the server merges it later. */
    isQueued: boolean;
  };
  /** A member has turned on the automatic merge of the session's pull request. */
  "pull_request.auto_merge_enabled": {
    /** Number of the pull request within its repository. */
    number: number;
    commit: GitObjectId;
    /** Branch that the changes are for. */
    base: GitReference;
    method: MergeMethod;
  };
  /** A member has turned off the automatic merge, or the gateway has done so for a push, a rewind or the removal of a member. */
  "pull_request.auto_merge_cancelled": {
    /** Number of the pull request within its repository. */
    number: number;
  };
  /** The gateway has found a pull request of the session that was opened elsewhere. */
  "pull_request.found": {
    /** Number of the pull request within its repository. */
    number: number;
  };
  /** A member has replied to a thread of the session's pull request. */
  "pull_request.replied": {
    /** Number of the pull request within its repository. */
    number: number;
    threadId: FeedbackId;
  };
  /** A member has resolved a thread of the session's pull request. */
  "pull_request.thread_resolved": {
    /** Number of the pull request within its repository. */
    number: number;
    threadId: FeedbackId;
  };
  /** A member has requested a review of the session's pull request. */
  "pull_request.review_requested": {
    /** Number of the pull request within its repository. */
    number: number;
    /** People and teams that were asked. */
    reviewers: ReviewerName[];
  };
  /** A member has run checks of the session's pull request again. */
  "pull_request.checks_restarted": {
    /** Number of the pull request within its repository. */
    number: number;
    commit: GitObjectId;
    /** Number of the checks. */
    checks: Count;
  };
  /** A member has deleted the branch of the session's merged pull request. */
  "pull_request.branch_deleted": {
    /** Number of the pull request within its repository. */
    number: number;
    commit: GitObjectId;
    /** The deleted branch. */
    head: GitReference;
  };
  /** A member has renamed the session's branch. */
  "branch.renamed": {
    /** The new name. */
    name: GitReference;
  };
  /** A comparison was started. */
  "comparison.created": ComparisonEntry;
  /** The results of a round are complete. */
  "comparison.ready": ComparisonEntry;
  /** An attempt was sent its failures. */
  "comparison.feedback_sent": AttemptEntry;
  /** The tests of a comparison were started again. */
  "comparison.retested": ComparisonEntry;
  /** An attempt was kept. */
  "comparison.kept": AttemptEntry;
  /** A comparison was stopped. */
  "comparison.stopped": ComparisonEntry;
  /** A review was started. */
  "review.created": ReviewEntry;
  /** The results of a review are complete, or those of a fix. */
  "review.ready": ReviewEntry;
  /** A review has failed. */
  "review.failed": ReviewEntry;
  /** Findings were dismissed or opened again. */
  "review.changed": ReviewEntry;
  /** A user has sent findings to the author. */
  "review.sent": ReviewEntry;
  /** The tests of a review were started again. */
  "review.retested": ReviewEntry;
  /** A review was stopped. */
  "review.stopped": ReviewEntry;
  /** A user has started the tests of a session. */
  "session.tests_started": {
    tree: GitObjectId;
  };
  /** A landing was started. */
  "landing.created": LandingEntry;
  /** A landing waits for a person. */
  "landing.held": LandingEntry;
  /** A landing has begun to wait for something other than its work. There is one entry for each cause. */
  "landing.waiting": LandingEntry;
  /** Somebody has asked a landing to run its tests again, or has given it the repository's present commands. */
  "landing.retried": LandingEntry;
  /** A landing that was held for other tasks continues by itself, because they are landing again. */
  "landing.resumed": LandingEntry;
  /** A held landing was approved again. */
  "landing.approved": LandingEntry;
  /** The repair of a held landing was rejected, and the agent tries again. */
  "landing.rejected": LandingEntry;
  /** A reviewer was chosen for the new code of a held landing, which continues. */
  "landing.reviewer_chosen": LandingEntry;
  /** The base has the work of a landing. */
  "landing.landed": LandingEntry;
  /** A landing has left a pull request whose checks have passed. */
  "landing.ready": LandingEntry;
  /** A landing has ended without a merge. */
  "landing.stopped": LandingEntry;
  /** An agent was added or replaced. */
  "agent.changed": {
    agentType: AgentType;
  };
  /** An agent was deleted. */
  "agent.deleted": {
    agentType: AgentType;
  };
  /** An MCP server was added or replaced, or the gateway has stored the issuer of its first connection. */
  "mcp_server.changed": {
    name: McpServerName;
  };
  /** An MCP server was removed. */
  "mcp_server.deleted": {
    name: McpServerName;
  };
  /** A member has started to sign in to an MCP server. */
  "mcp_connection.started": {
    name: McpServerName;
  };
  /** A member has connected an MCP server. */
  "mcp_connection.created": {
    name: McpServerName;
  };
  /** A member has disconnected an MCP server. */
  "mcp_connection.deleted": {
    name: McpServerName;
  };
  /** The personal data of a former member was erased. */
  "member.erased": {
  };
  /** A room was created or changed, or a user was invited to it or removed from it. */
  "room.changed": ConfigurationData;
  /** A room was deleted. */
  "room.deleted": ConfigurationData;
  /** The room tokens of a visitor were revoked. */
  "visitor.revoked": RoomTokenRevocation;
  /** An API key was created. */
  "api_key.created": {
  };
  /** An API key was changed. */
  "api_key.changed": {
  };
  /** An API key got a new secret. */
  "api_key.rotated": {
  };
  /** An API key was deleted. */
  "api_key.deleted": {
  };
  /** A custom role was created. */
  "role.created": {
  };
  /** A role was changed. */
  "role.changed": {
  };
  /** A role was deleted. */
  "role.deleted": {
  };
  /** A job has failed permanently, although the gateway has tried it again. */
  "job.dead": JobEntryData;
  /** A job was cancelled by a user. */
  "job.cancelled": JobEntryData;
  /** A user lets a job, or all dead jobs of a type, run again. */
  "job.retried": JobEntryData;
  /** A single sign-on provider was created. */
  "sign_in_provider.created": {
  };
  /** A single sign-on provider was changed. */
  "sign_in_provider.changed": {
  };
  /** A single sign-on provider was deleted. */
  "sign_in_provider.deleted": {
  };
  /** The directory has created a user. */
  "directory_user.created": {
  };
  /** The directory has changed, deactivated or reactivated a user. */
  "directory_user.changed": {
  };
  /** The directory has deleted a user. */
  "directory_user.deleted": {
  };
  /** The directory has created a group. */
  "directory_group.created": {
  };
  /** The directory has changed a group or its members. */
  "directory_group.changed": {
  };
  /** The directory has deleted a group. */
  "directory_group.deleted": {
  };
  /** A credential was created or replaced. */
  "credential.changed": ConfigurationData;
  /** A credential was deleted. */
  "credential.deleted": ConfigurationData;
  /** Secrets of the tenant were encrypted with another key. The subject is `credentials`. */
  "credential.key_rotated": {
    /** ID of the new key. */
    keyId: EncryptionKeyId;
    /** Number of secrets. */
    count: Count;
  };
  /** A member has created or replaced a personal credential. */
  "personal_credential.changed": {
    name: CredentialName;
  };
  /** A personal credential was deleted. */
  "personal_credential.deleted": {
    name: CredentialName;
  };
  /** A member has started to sign in to an agent. */
  "personal_sign_in.started": {
    agentType: AgentType;
  };
  /** A member has signed in to an agent. */
  "personal_sign_in.created": {
    agentType: AgentType;
  };
  /** A member has signed out of an agent. */
  "personal_sign_in.deleted": {
    agentType: AgentType;
  };
  /** A service was connected. */
  "integration.connected": {
  };
  /** The settings or secrets of a connection were changed. */
  "integration.changed": {
  };
  /** A service was disconnected. */
  "integration.disconnected": {
  };
  /** An issue was created at GitHub. */
  "issue.created": GithubItemData;
  /** An issue or pull request at GitHub was commented on. */
  "comment.created": GithubItemData;
  /** A pull request was created at GitHub. */
  "pull_request.created": GithubItemData;
  /** A webhook was created. */
  "webhook.created": {
  };
  /** A webhook was changed. */
  "webhook.changed": {
  };
  /** A webhook got a new secret. */
  "webhook.rotated": {
  };
  /** The gateway has disabled a webhook. */
  "webhook.disabled": {
    /** Reason, as in `Webhook`. */
    reason: "gone" | "failing";
    /** User who created the webhook. */
    owner: UserId;
  };
  /** A user tested a webhook. Only the tested webhook receives this entry, whatever its `types` are. */
  "webhook.tested": {
  };
  /** A webhook was deleted. */
  "webhook.deleted": {
  };
  /** Somebody asked to free space. The subject is the session, or `storage` for all. */
  "storage.freed": {
    /** Bytes by which the workspaces have shrunk. */
    freedBytes: Count;
  };
  /** Credits were granted. The subject is `billing/balance`. */
  "credits.granted": {
    amount: Decimal;
  };
  /** The budget was changed. The subject is `billing/budget`. */
  "budget.changed": {
  };
  /** A soft limit was exceeded. The subject is `billing/budget`, or `members/{userId}` for the limit of a member. */
  "budget.exceeded": {
    /** Period of the limit. */
    period: "day" | "month";
  };
  /** A hard limit has rejected a turn. The subject is that of `budget.exceeded`. A gateway does not record further rejections in the period. */
  "budget.reached": {
    /** Period of the limit. */
    period: "day" | "month";
  };
  /** An automation was created. */
  "automation.created": {
  };
  /** The settings of an automation were changed. */
  "automation.changed": {
  };
  /** An automation was paused, by a user, after repeated failures, or because its creator cannot run it any more. */
  "automation.paused": {
  };
  /** An automation was resumed. */
  "automation.resumed": {
  };
  /** An automation was deleted. */
  "automation.deleted": {
  };
  /** A run was added: it starts as soon as it can, or was skipped or missed. */
  "automation_run.created": {
    runId: AutomationRunId;
    cause: RunCause;
  };
  /** Something keeps a queued run from starting. */
  "automation_run.held": {
    runId: AutomationRunId;
    heldBy: RunHold;
  };
  /** A pause does not hold a run any more. */
  "automation_run.released": AutomationRunData;
  /** A run has started. */
  "automation_run.started": AutomationRunData;
  /** A run waits for the decision of a person. */
  "automation_run.waiting": AutomationRunData;
  /** A user has approved or rejected a step of a run. */
  "automation_run.decided": {
    runId: AutomationRunId;
    approved: boolean;
  };
  /** A run has succeeded. */
  "automation_run.succeeded": AutomationRunData;
  /** The result of a run was posted at GitHub. */
  "automation_run.posted": {
    runId: AutomationRunId;
    /** Its page at GitHub. */
    url: string;
  };
  /** A run has failed. */
  "automation_run.failed": {
    runId: AutomationRunId;
    code: ErrorCode;
  };
  /** A run was cancelled. */
  "automation_run.cancelled": AutomationRunData;
  /** An export was requested. */
  "export.created": NewExport;
  /** The archive of an export is ready. */
  "export.completed": TransferEntryData;
  /** An export has failed because it exceeds a limit, or because its caller has lost a permission. */
  "export.failed": {
  };
  /** An import was requested. */
  "import.created": {
    fileId: FileId;
    /** Whether nothing is changed. */
    dryRun: boolean;
  };
  /** An import has ended. */
  "import.completed": TransferEntryData;
  /** An import has failed because its file cannot be read, or because its caller has lost a permission. */
  "import.failed": {
  };
}

/** An entry of the tenant's journal. It is an event in the structured JSON format of CloudEvents 1.0. */
export interface JournalEntry {
  /** Version of the CloudEvents specification. */
  specversion: "1.0";
  /** Unique ID of the entry. */
  id: Uuid;
  /** Path of the tenant, `/tenants/{tenantId}`. */
  source: string;
  /** Kind of the entry, for example `session.created`. New versions of the gateway add types. `JournalData` lists them. */
  type: string;
  /** Path of the resource, for example `sessions/{sessionId}`. */
  subject: string;
  /** Time of the event. */
  time: Instant;
  /** Data, defined by the type in `JournalData`. */
  data: Record<string, unknown>;
  sequence: EntrySequence;
  /** Originator: `user:{userId}`, `key:{keyId}`, `operator:{name}`, `agent:{agentType}`, `directory:{provider}`, or `system` for the gateway. */
  actor: string;
  /** ID by which the gateway's log identifies the request: its `X-Request-Id`, or the `clientId` of a connection. */
  correlationid?: string;
  /** IP address of the client. Only for callers with `audit:read`. */
  address?: string;
}

/** A page of the tenant's journal. */
export interface JournalPage {
  /** Items of this page. */
  items: JournalEntry[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/**
 * Position in a journal: the `sequence` of an entry, and after a colon its `id`. The `id` can be omitted. With it, the gateway notices that
 * another entry has this number, because the journal was restored from a backup. 0 is the position before the oldest entry.
 */
export type JournalPosition = string;

/** An event of the journal's stream. */
export type JournalStreamEvent = JournalEntry | ServerShutdown;

/**
 * Result of a rotation of the encryption key.
 *
 * A gateway also does not join its cluster if it has a needed key with another value. That check does not cover credentials in the store of
 * `CONCORDANCE_URL`, or a key that has encrypted nothing yet. `LOST_ENCRYPTION_KEYS` exempts keys from it.
 */
export interface KeyRotation {
  /** ID of the current key. */
  keyId: EncryptionKeyId;
  /** Number of secrets that were encrypted with the current key, instead of an earlier one. */
  reencrypted: Count;
  /** Number of secrets that keep an earlier key, because it is missing. */
  unreadable: Count;
  /** Up to 100 of the unreadable secrets. */
  examples: UnreadableSecret[];
}

/** Approved work on its way into the base. */
export interface Landing {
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

/** Request body for approving the files of a session. */
export interface LandingApproval {
  /** Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved. */
  tree?: GitObjectId;
}

/** Data of a journal entry about a landing. */
export interface LandingEntry {
  landingId: LandingId;
  /** User who has approved it last. */
  approvedBy: UserId;
  /** Present if it is held or waiting. */
  reason?: HoldReason;
}

/** A finding of a review, and its effect on a landing. */
export interface LandingFinding {
  reviewId: ReviewId;
  number: FindingNumber;
  /** File that the claim is about, relative to the repository. */
  path: string;
  /** Line in the reviewed version of the file. Absent for the whole file. */
  line?: number;
  /** `high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity. */
  severity: "high" | "medium" | "low";
  /** The fault and the case in which it occurs, in one to three sentences. */
  claim: string;
  /**
   * - `listed`: it is unchecked and about approved work, so it blocks nothing.
   * - `pending`: it is reproduced, and its test still has to run on the merge.
   * - `fixed`: its test no longer fails on the merge.
   * - `blocking`: it keeps the work from landing. Approving the held landing dismisses it.
   */
  effect: "listed" | "pending" | "fixed" | "blocking";
}

/** ID of a landing, assigned by the gateway. */
export type LandingId = string;

/** Name that groups the landings of one plan: one line, without spaces at its ends. */
export type LandingJob = string;

/** A page of landings. */
export interface LandingPage {
  /** Items of this page. */
  items: Landing[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** The place of a landing among the others of its repository and base. It names only sessions that the caller may read. */
export interface LandingQueue {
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

/** Request body for rejecting the repair of a held landing. */
export interface LandingRejection {
  /** Tells the agent what was wrong with the repair, or what to do instead. */
  comment: string;
}

/** Request body for letting a reviewer read the new code of a held landing. */
export interface LandingReview {
  /** Agent that reads it, and the new code of further repairs. By default the landing's reviewer, or else the default of `NewReview`. */
  reviewer?: AgentType;
}

/**
 * State of a landing. The last three are final.
 * - `queued`: it waits for other landings of the same repository and base.
 * - `waiting`: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
 * - `working`: the session's agent does its task.
 * - `testing`: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together
 * with other landings.
 * - `reviewing`: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
 * - `repairing`: the session's agent resolves conflicts, or works on failures and comments.
 * - `checking`: the work is being pushed, or its pull request waits for checks and reviews.
 * - `merging`: the gateway writes the base, or the server's merge queue has the pull request.
 * - `held`: a person has to approve or stop it.
 * - `landed`: the base has the work.
 * - `ready`: the checks of the pull request have passed, and `stopBeforeMerge` leaves it open.
 * - `stopped`: it has ended without a merge.
 */
export type LandingState = "queued" | "waiting" | "working" | "testing" | "reviewing" | "repairing" | "checking" | "merging" | "held" | "landed" | "ready" | "stopped";

/** The progress of a landing. */
export interface LandingStatus {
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

/** An entry in the history of a landing. */
export interface LandingStep {
  /** Time of the step. */
  at: Instant;
  /** Kind of the step. `flaky` is a failure that did not repeat, and `fixed` a result of the fix command or of a merge with a fork. */
  kind: "approved" | "task" | "rejected" | "passed" | "failed" | "flaky" | "fixed" | "repair" | "review" | "pushed" | "rerun" | "waiting" | "held" | "ended";
  /** Description for people. */
  text: ErrorMessage;
  /** Excerpt of the output of a failed test run or fix command. Lists of landings omit it. */
  output?: string;
}

/** Prompt for work that is approved in advance. */
export type LandingTask = string;

/** A landing of this session was started or has changed. */
export interface LandingUpdated {
  type: "landing.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  landing: LandingStatus;
}

/**
 * Way in which a landing reaches its base.
 * - `folder`: the gateway merges into the branch of the repository's folder.
 * - `remote`: it pushes the merge to the branch at the git server.
 * - `pull_request`: it opens or updates a pull request, and merges that.
 */
export type LandingWay = "folder" | "remote" | "pull_request";

/** Leaves a room. Has no effect if the connection has not joined it. */
export interface LeaveRoom {
  type: "leave_room";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  roomId: RoomAddress;
}

/** Unsubscribes the connection from a session. Has no effect if the connection has not joined it. */
export interface LeaveSession {
  type: "leave_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
}

/** An entry of the ledger. The balance is the sum of all entries. */
export interface LedgerEntry {
  /** Number of the entry. */
  id: Seq;
  kind: LedgerEntryKind;
  /** Credits; negative if they were taken from the balance. */
  amount: Decimal;
  /** Session of the turn. */
  sessionId?: SessionId;
  /** Turn that the entry belongs to. */
  turnId?: TurnId;
  /** User who ran the turn, or who granted the credits. Absent if unknown. */
  userId?: UserId;
  /** Note of a grant. */
  note?: string;
  /** Time of the entry. */
  createdAt: Instant;
}

/** Kind of a ledger entry. */
export type LedgerEntryKind = "grant" | "reservation" | "release" | "spending";

/** A page of the ledger, newest entry first. */
export interface LedgerPage {
  /** Items of this page. */
  items: LedgerEntry[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/**
 * A member's standing choice for the case that a usage limit of an agent pauses one of their turns.
 *
 * After a `switch`, the session keeps the other agent. It waits instead if that agent is at its own limit, or cannot take over. The choice
 * also applies to a review's fixes in the member's own session.
 */
export interface LimitChoice {
  /** `wait`: continue when the limit resets. `ask`: continue only on request. `switch`: let another agent take over. */
  action: "wait" | "ask" | "switch";
  /** The agent that takes over. Required with `switch`, and not permitted otherwise. */
  to?: AgentType;
}

/** Name of a limit of a subscription, as its agent reports it. */
export type LimitName = string;

/** Name of a label or a state in Linear. */
export type LinearName = string;

/** Lists a folder of the session's workspace. */
export interface ListFiles {
  type: "list_files";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** Path of the folder, relative to the workspace; empty for the workspace itself. */
  path?: WorkspacePath;
  /** Number of folder levels to list. 1 lists only the direct entries of the folder. */
  depth?: number;
}

/** Lists the tenant's sessions, most recently updated first. One that is updated before its page is read follows after all others. */
export interface ListSessions {
  type: "list_sessions";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  /** If true, archived sessions are included. */
  includeArchived?: boolean;
  /** Return only sessions of this project. */
  projectId?: ProjectId;
  /** Return only sessions whose name contains each word of this text. Case and accents do not matter. */
  query?: string;
  /** Return only sessions opened over `/acp` for exactly this folder. `/` also matches sessions without a folder. */
  cwd?: string;
  /** Maximum number of sessions to return. */
  limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

/** A language model that a provider offers. */
export interface ListedModel {
  /** Name of the model, as the endpoint knows it. */
  model: string;
  /** Display name. */
  title: string;
  /** Maximum number of tokens that the model can process in one request. Absent if the provider does not list it. */
  contextTokens?: Count;
}

/**
 * Lists, adds or removes members of the tenant, or changes their roles. The reply lists the members after the change.
 * Only an owner can add, change or remove an owner, and the last owner cannot be removed or demoted (`LAST_OWNER`).
 * An API key, or a member with a custom role, must have all permissions of the role that is assigned, and of the member
 * who is changed or removed. `remove` does the same as `DELETE /api/v1/members/{userId}`.
 */
export interface ManageMembers {
  type: "manage_members";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** Operation to perform. `list` changes nothing. */
  action: "list" | "add" | "set_role" | "remove";
  /** ID or email address of the user to add, change or remove. Required unless `action` is `list`. */
  userId?: UserId;
  /** Role to assign. `add` and `set_role` require either `role` or `customRole`. */
  role?: Role;
  /** Custom role to assign, in place of `role`. The caller must have all of its permissions. */
  customRole?: RoleName;
}

/** A piece of a text. Joined, the pieces are plain text, which clients have to escape. */
export interface MarkedText {
  /** Characters of the piece. */
  text: string;
  /** Whether the piece matches a word of the query. */
  marked: boolean;
}

/** A started sign-in at an MCP server. */
export interface McpAuthorization {
  /** Address to open in the member's browser. The browser returns to `/settings/mcp-servers/{name}` of the gateway's console. */
  url: string;
  /** Time until which the sign-in can be completed. */
  expiresAt: Instant;
}

/** The query parameters with which the browser has returned from the sign-in at an MCP server. */
export interface McpAuthorizationResponse {
  /** Authorization code. */
  code: string;
  /** Value that identifies the sign-in. */
  state: string;
  /** Issuer of the code. Required if the authorization server announces this parameter. */
  iss?: string;
}

/**
 * A member's connection to an MCP server of the tenant that has `oauth`.
 *
 * The member has 15 minutes to consent. Like the server, its authorization server needs HTTPS except on loopback, and must be public or in
 * `WEBHOOK_ALLOW`. An agent program gets a URL on its loopback, where a proxy adds the token. Its requests wait while the gateway restarts.
 * No connection is used in a session of an API key, an automation, a room or a chat channel, in one that somebody else has directed, or by
 * a reviewer or attempt on the work of others.
 *
 * - Tokens are encrypted and backed up like personal keys. The gateway renews a token once for all sessions and gateways.
 * - While the authorization server is down, calls fail once the token has expired, but the connection stays.
 * - Connecting again replaces the former tokens. They are also revoked, unless the client ID stays the same, because the provider might
 * then end the new tokens too.
 * - When a member is removed, their sessions lose the tokens at once. The job `member.revoke_mcp_connection` revokes and deletes them. If
 * it still fails after a day, it only deletes them.
 * - A new client secret keeps the tokens. Existing connections keep using the stored issuer, even if the server names another.
 */
export interface McpConnection {
  /** Name of the server. */
  name: McpServerName;
  /** `expired` if the gateway cannot renew the token, so that the member has to connect again. A revocation shows after the next use. */
  status: "disconnected" | "connected" | "expired";
}

/** A page of connections, by name. */
export interface McpConnectionPage {
  /** Items of this page. */
  items: McpConnection[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** OAuth settings of an MCP server, without the secret. */
export interface McpOAuth {
  /**
   * ID of a client that is registered at the authorization server, with the gateway's `/settings/mcp-servers/{name}` as its redirect URI.
   * By default the gateway registers one for each sign-in.
   */
  clientId?: string;
  /** Scopes to request, separated by spaces. By default those that the server announces. `offline_access` is added if it is supported. */
  scope?: string;
  /**
   * Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
   * without this field keeps the stored issuer, unless it has another origin in `url` and does not repeat the stored `clientId`.
   */
  issuer?: string;
  /** Whether a secret is stored for the client. */
  hasClientSecret: boolean;
}

/** OAuth settings of an MCP server. Most servers need none of the fields. A request with other fields fails with `INVALID_MESSAGE`. */
export interface McpOAuthConfig {
  /**
   * ID of a client that is registered at the authorization server, with the gateway's `/settings/mcp-servers/{name}` as its redirect URI.
   * By default the gateway registers one for each sign-in.
   */
  clientId?: string;
  /** Secret of the client. Only with `clientId`. It is stored encrypted and never returned. */
  clientSecret?: string;
  /** Scopes to request, separated by spaces. By default those that the server announces. `offline_access` is added if it is supported. */
  scope?: string;
  /**
   * Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
   * without this field keeps the stored issuer, unless it has another origin in `url` and does not repeat the stored `clientId`.
   */
  issuer?: string;
}

/** A part of one value of the result, which is returned in its place. A result that is too long has such ranges in `truncated`. */
export interface McpRange {
  /** JSON pointer to the value, such as `/content` or `/items/0/text`. A value that is not a string is read as JSON text. */
  field: string;
  /** Start, in UTF-16 code units. By default 0. */
  offset?: Count;
  /** Maximum length, in UTF-16 code units. By default as much as fits. */
  length?: number;
  /** Hash from an earlier result. If the value has changed since, the call fails with `CONFLICT`. */
  hash?: string;
}

/** A JSON-RPC request or notification of the Model Context Protocol. */
export interface McpRequest {
  /** Version of JSON-RPC. */
  jsonrpc: "2.0";
  /** ID that the response repeats. Absent for a notification. */
  id?: string | number;
  /** Name of the method, such as `initialize`, `tools/list` or `tools/call`. */
  method: string;
  /** Parameters of the method. */
  params?: Record<string, unknown>;
}

/** Metadata of the MCP endpoint, as RFC 9728 defines it. */
export interface McpResourceMetadata {
  /** URL of the endpoint. */
  resource: string;
  /** Issuers at which clients sign in. */
  authorization_servers: string[];
  /** Scopes to request. */
  scopes_supported: string[];
}

/** A JSON-RPC response of the Model Context Protocol. */
export interface McpResponse {
  /** Version of JSON-RPC. */
  jsonrpc: "2.0";
  /** ID of the request; null if it could not be read. */
  id: string | number | null;
  /** Result of the method. That of a tool that failed has `isError`, and the problem details as its content. */
  result?: Record<string, unknown>;
  /** Error of the protocol, with `code` and `message`. */
  error?: Record<string, unknown>;
}

/**
 * An MCP server, without the parts of its configuration that may be secret.
 *
 * A server that an editor passes replaces all others of its name, and is not stored. The demonstrations and agents on Podium cannot use
 * servers. For a model agent without the tool `run`, only the agents file and editors can name a program as a server. `--mcp-config`
 * expands placeholders for environment variables, also with a default after `:-`, but the API and the agents file do not. Ordinary values,
 * such as that of `NODE_ENV=production`, are not removed from the agent's output.
 *
 * The gateway speaks version 2026-07-28 of MCP and the earlier ones. An agent program has to support the server's version itself, and
 * manages its own connections. The gateway tests each server before it starts an agent program, so a server's program starts twice. It
 * retries a remote server that has failed with a backoff of up to 15 seconds, unless the server has denied access, and restarts the agent
 * between turns once the server works.
 *
 * A model agent retries a failed server for up to 10 seconds in each turn, and reconnects a lost one at the next call or turn. It repeats a
 * call only if the server has rejected its session with status 404 or 400. It closes the connection to a server whose message exceeds
 * `jsonValues` or `frameBytes`, or 10 MiB for a program.
 */
export interface McpServer {
  name: McpServerName;
  type: McpTransport;
  /**
   * Level at which the server is set: `catalogue` in the agents file, `agent` for all of the tenant's sessions with an agent, `session` for
   * one session. A server replaces one of the same name from an earlier level.
   */
  source: "catalogue" | "agent" | "session";
  /** True if the session has chosen this server of the tenant. Its source is then `session`. Absent otherwise. */
  ofTenant?: boolean;
  /** Program of the server, without its arguments; for the source `catalogue` also without its folder. Absent if the server has a URL. */
  command?: string;
  /** Scheme, host and port of the server's URL. Absent if the server is a program. */
  origin?: string;
  /** Names of the server's environment variables or headers. */
  secretNames: string[];
}

/**
 * Configuration of a server of the Model Context Protocol. It has either `command` or `url`. A request with other fields here fails with
 * `INVALID_MESSAGE`.
 */
export interface McpServerConfig {
  /** Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`. */
  command?: string;
  /** Command-line arguments. Only with `command`. */
  args?: McpServerValue[];
  /** Environment variables of the program, by name. Only with `command`. */
  env?: Record<string, McpServerValue>;
  /** HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`. */
  url?: string;
  /** HTTP headers of each request, by name. Only with `url`. */
  headers?: Record<string, McpServerValue>;
  /** Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`. */
  type?: McpTransport;
}

/**
 * An MCP server did not start or connect, so the agent runs without its tools. Sent in the agent's first turn, before its output. Also sent
 * later if the gateway cannot reconnect a server or renew its token. A model agent tries the server again in each turn, an agent program
 * at its next start.
 */
export interface McpServerFailed {
  type: "mcp_server.failed";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** Name of the server. */
  name: string;
  /** Cause of the failure. */
  reason: ErrorMessage;
  /** True if the session's creator has to connect the server by OAuth. Absent otherwise. */
  needsConnection?: boolean;
}

/** Name of an MCP server. Agents use it as the prefix of the server's tools. */
export type McpServerName = string;

/** A page of MCP servers, by name. */
export interface McpServerPage {
  /** Items of this page. */
  items: McpServer[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned. */
export type McpServerValue = string;

/** Transport of an MCP server: `stdio` for a program, `http` for streamable HTTP, `sse` for HTTP with server-sent events. */
export type McpTransport = "stdio" | "http" | "sse";

/**
 * An image, a sound or another file that an agent shows or a user sends. The content is in `data` or, if it is too
 * large for an event, can be downloaded from `url`. Without content it is a link to a file of the workspace (`path`) or
 * to an external resource (`url`).
 */
export interface Media {
  /** Media type, for example `image/png`. */
  mimeType: string;
  /** Content of the file, in base64. */
  data?: Base64;
  /**
   * Address of the file. A value that begins with `/` is a path of the gateway's REST API: append it to the gateway's
   * address. If `data` is present, the address that the content comes from.
   */
  url?: string;
  /** Path of the file, relative to the workspace. */
  path?: string;
  /** Display name. */
  name?: string;
  /** Size in bytes. */
  size?: Count;
  /** The uploaded file that a user sent. It may have been deleted since; the content above remains. */
  fileId?: FileId;
}

/**
 * A member of a tenant.
 *
 * An address is confirmed by the link in the email at sign-up, by a password reset by email, by an invitation for this address, by an
 * operator's link for an owner, by the company's directory, or by an identity provider that does not report it as unverified. A member who
 * accepts an invitation keeps their role. Commits and exports omit an unconfirmed address.
 *
 * A password reset by email gives the owner of an address the account that has claimed it. Unless that account has two-factor
 * authentication, the reset therefore deletes its passkeys. It also deletes the API keys, devices, preferences and notifications that the
 * account has in tenants where the address is unconfirmed.
 */
export interface Member {
  userId: UserId;
  /** Email address. Absent if unknown. */
  email?: string;
  /** True if nobody has confirmed `email`, which may belong to somebody else. It then names no member and gets no notifications. Absent otherwise. */
  emailUnverified?: boolean;
  /** Predefined role. */
  role: Role;
  /**
   * Custom role, which decides the permissions. `role` is then the most privileged predefined role that grants nothing beyond
   * it, or `viewer`. Absent for a predefined role.
   */
  customRole?: RoleName;
  /** Time at which the user became a member. */
  createdAt: Instant;
  /** Time of the last change of the role or email address. */
  updatedAt: Instant;
}

/** Data of entries about members. */
export interface MemberData {
  /** Role after the change. */
  role: RoleName;
}

/** Reply to `manage_members`. */
export interface MemberList {
  type: "member_list";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** Members of the tenant in the order in which they joined. Limited to `listBytes`. */
  members: Member[];
}

/** A page of members, sorted by user ID. */
export interface MemberPage {
  /** Items of this page. */
  items: Member[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing a member. */
export interface MemberPatch {
  /** Predefined or custom role. */
  role: RoleName;
}

/** A member was added or removed, or has a new role. If the permissions of a role change, its members receive this about themselves. */
export interface MemberUpdated {
  type: "member_updated";
  /** The member. */
  userId: UserId;
  /** The new role; null if the member was removed. */
  role: Role | null;
  /** The new role if it is a custom role, as in `Member`. */
  customRole?: RoleName;
}

/**
 * Reason why a server does not merge a pull request now.
 * - `draft`: it is not ready for review.
 * - `conflict`: it conflicts with the base.
 * - `behind`: it must first be updated from the base.
 * - `checks`: required checks are running or have failed.
 * - `review`: it needs an approval, changes are requested, or threads are unresolved.
 * - `permission`: the token may not merge into the base.
 * - `checking`: the server has not decided yet.
 * - `queued`: it is in a merge queue already.
 * - `other`: another rule of the server.
 */
export type MergeBlocker = "draft" | "conflict" | "behind" | "checks" | "review" | "permission" | "checking" | "queued" | "other";

/**
 * Way in which a server merges a pull request.
 * - `merge`: with a merge commit.
 * - `squash`: as one commit.
 * - `rebase`: with copies of its commits on top of the base.
 * - `fastForward`: by moving the base to its newest commit.
 */
export type MergeMethod = "merge" | "squash" | "rebase" | "fastForward";

/** The conditions on which a server merges a pull request. */
export interface MergeStatus {
  /** Methods that the repository permits, with the default first. */
  methods: MergeMethod[];
  /** True if merging adds it to a merge queue or merge train. Absent otherwise. */
  usesQueue?: boolean;
  /** Absent if the server allows the merge, as far as its API shows. */
  blocker?: MergeBlocker;
  /** Explanation of `blocker` for people. */
  message?: string;
  /** True if `blocker` is `review` because threads have to be resolved. Absent otherwise. */
  needsResolvedThreads?: boolean;
  /** Accounts and teams whose review is requested and still missing. Absent if there are none. */
  requestedReviewers?: string[];
  /** `enabled` if the server merges by itself once its rules are met, and `available` if it offers that. Absent otherwise. */
  autoMerge?: "available" | "enabled";
  /** Explanation for people, if the server has removed this commit from its merge queue without merging it. Absent otherwise. */
  removedFromQueue?: string;
}

/** A page of a session's messages, in chronological order. The first page contains the newest messages. */
export interface MessagePage {
  /** Items of this page. */
  items: HistoryMessage[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** The last loss of files in the part of the log that this page covers; the first page reaches to its end. Absent if there is none. */
  filesLost?: FilesLost;
}

/**
 * A model that the sessions of an agent can choose. It inherits `contextTokens`, `outputTokens` and `reasoningEffort` from the entry.
 *
 * A change of the option `model` applies from the next turn. The option `reasoning_effort` has the efforts of the chosen model. The gateway
 * knows them for the models of Anthropic, OpenAI and Google, and asks llama.cpp. Other models have the option only if their entry sets
 * `reasoningEffort`.
 */
export interface ModelChoice {
  /** Name of the model, as the endpoint knows it. */
  model: AgentModelName;
  /** Name of the model's deployment, for `azure` only. Defaults to the name of the model. */
  deployment?: string;
  /**
   * Maximum number of tokens that the model can process in one request. For `llama.cpp` and `ollama`, the context size of the server is
   * the default and the maximum. Otherwise defaults to `modelContext`.
   */
  contextTokens?: number;
  /**
   * Maximum number of tokens in one answer of the model. Defaults to `modelOutput` for `anthropic`, else to the limit of the
   * endpoint.
   */
  outputTokens?: number;
  /** Reasoning effort of sessions that choose none. Defaults to that of the provider. An effort that the model lacks is rejected. */
  reasoningEffort?: ReasoningEffort;
  /** Display name. Defaults to the name of the model. */
  title?: string;
}

/**
 * The language models of a provider.
 *
 * For Azure, these are the models that a resource can deploy, not its deployments.
 */
export interface ModelList {
  /** Up to 1,000 models, the newest first if the provider lists dates. Omits models that are known not to answer prompts. */
  items: ListedModel[];
  /** True if the provider has further models. */
  truncated: boolean;
}

/** Request body for listing the models of a provider. */
export interface ModelListRequest {
  /** Provider or protocol of the endpoint, as in the agent's entry. An Ensemble gateway has no list. */
  api: "openai" | "openai-responses" | "anthropic" | "gemini" | "azure" | "openrouter" | "ollama" | "llama.cpp";
  /** Base URL of the endpoint, as in the agent's entry. Its host must be public, or in a network of `INTEGRATION_NETWORKS`. */
  url?: string;
  /** Value of the provider's key. It is not stored. Without this field and `credential`, no key is sent. */
  apiKey?: string;
  /** Name of the tenant's credential that has the key. Excludes `apiKey`. */
  credential?: CredentialName;
}

/** A wait for a model whose endpoint accepts no requests at present. It ends at `retryAt`, or earlier if the turn ends. */
export interface ModelRetry {
  /**
   * Cause of the wait.
   * - `overloaded`: the endpoint is overloaded or temporarily unavailable.
   * - `rate_limited`: the agent's key has reached a rate limit.
   */
  reason: "overloaded" | "rate_limited";
  /** Time at which the agent sends its request again, in Unix milliseconds. */
  retryAt: UnixMillis;
  /** Explanation given by the endpoint. Absent if it gave none. */
  message?: ErrorMessage;
}

/** Tokens that a turn has used with one model. */
export interface ModelUsage {
  /** Name of the model, as the agent reports it. */
  model: string;
  /** Input tokens, including cached ones. */
  inputTokens: Count;
  /** Output tokens, including those of reasoning. */
  outputTokens: Count;
  /** Number of the input tokens that were read from a cache. Absent if the agent does not report it. */
  cachedInputTokens?: Count;
  /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. */
  cacheWriteTokens?: Count;
  /** Credits that these tokens were charged. Absent if they were not charged by themselves. */
  credits?: Decimal;
  /** Price of these tokens in a turn that is not charged. Absent if they have no price by themselves. */
  unchargedCredits?: Decimal;
}

/** Request for an account. */
export interface NewAccount {
  /** Name of the person. */
  name: string;
  /** Email address. */
  email: string;
  /** Password of the account. */
  password: string;
}

/** Request body for adding or replacing an agent. Other fields, such as `passEnv` and `sandbox`, fail with `INVALID_MESSAGE`. */
export interface NewAgent {
  /** Provider or protocol of the model's endpoint. Required with `model`. */
  api?: "ensemble" | "openai" | "openai-responses" | "anthropic" | "gemini" | "azure" | "openrouter" | "ollama" | "llama.cpp";
  /**
   * Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
   * `INTEGRATION_NETWORKS`.
   */
  url?: string;
  /** Name of the model, as the endpoint knows it. */
  model?: AgentModelName;
  /** Name of the model's deployment, for `azure` only. */
  deployment?: string;
  /** Maximum number of tokens that the model can process in one request. */
  contextTokens?: number;
  /** Maximum number of tokens in one answer of the model. */
  outputTokens?: number;
  /** Reasoning effort of sessions that choose none. */
  reasoningEffort?: ReasoningEffort;
  /** Models that a session can choose instead of `model`. */
  models?: ModelChoice[];
  /** Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent. */
  apiKey?: CredentialName;
  /** Further HTTP headers of each request to the model. Each names a credential of the tenant. */
  secretHeaders?: Record<string, CredentialName>;
  /** Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode. */
  tools?: ("files" | "run" | "mcp")[];
  /** Instructions for the model, in addition to those of the gateway. */
  instructions?: string;
  /** ID of a program that the gateway lists. */
  programId?: string;
  /** Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`. */
  command?: string;
  /** Command-line arguments. Only with `command`. */
  args?: AgentValue[];
  /** ID of the authentication method to use if the agent requires authentication. Only with `command`. */
  authMethod?: string;
  /** Environment variables of a program. They are not encrypted: use `credentials` for secrets. */
  env?: Record<string, AgentValue>;
  /** Names of the tenant's credentials that the agent receives as environment variables. */
  credentials?: CredentialName[];
  /** Display name. Defaults to the name of a listed program, else to the agent type. */
  title?: AgentTitle;
  /** Description shown to users. */
  description?: string;
  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  defaultSettings?: SettingValues;
  workerLabels?: WorkerLabels;
  /** Whether this is the tenant's default agent. If several are marked, the one that was written last is used. */
  default?: boolean;
  /** Key of the model's endpoint. It is stored as the credential that `apiKey` names, by default `AGENT_{TYPE}_KEY`, and never returned. */
  key?: string;
  /** Secrets by `CredentialName`. They are stored as credentials, added to `credentials`, and never returned. */
  keys?: Record<string, AgentSecret>;
  /** Price of the agent's turns, which is stored in `prices` of the budget. Requires `billing:write`. Without it, a stored price stays. */
  pricing?: AgentPricing;
  /**
   * True to test the agent with its new keys first, which takes up to 25 seconds and requires `session:create`. If it does not answer, the
   * request fails with `CONFLICT` and stores nothing.
   */
  test?: boolean;
}

/** Request body for answering a question or permission request. */
export interface NewAnswer {
  /** The question or permission request to answer. */
  requestId: RequestId;
  /** Answers to a question, by the names of its fields. */
  answers?: Record<string, unknown>;
  /** The chosen option. Required for a permission request, unless it is dismissed. */
  optionId?: OptionId;
  /** If true, declines the question or rejects the permission request. */
  dismissed?: boolean;
}

/** Request body for creating an API key. */
export interface NewApiKey {
  name: ApiKeyName;
  /** Permissions of the key. The caller must have all of them. Whatever its permissions are, a key cannot manage API keys and roles. */
  permissions: Permission[];
  /** Addresses from which the key can be used. Everywhere by default. */
  allowedAddresses?: AddressRange[];
  /** Time at which the key expires. By default it does not expire. */
  expiresAt?: Rfc3339Time;
}

/** Agent and settings of an attempt to start. */
export interface NewAttempt {
  agentType: AgentType;
  /** Mode, model and other options of the agent, as in `NewSession`. */
  settings?: SettingValues;
  /** Display name of the attempt. By default it is named after its agent. */
  name?: SessionName;
}

/** Request body for creating an automation. */
export interface NewAutomation {
  name: AutomationName;
  /** Agent that does the work. By default that of the project, or the default agent of the gateway. */
  agentType?: AgentType;
  /** Project of the sessions. */
  projectId?: ProjectId;
  /** Prompt of each run. Required unless there are `steps`. */
  prompt?: PromptTemplate;
  /** Steps of a workflow, in place of `prompt`. They have their own sessions for each run, whatever `session` is. */
  steps?: AutomationSteps;
  /**
   * Mode, model and other options of the agent, with which each run begins. They take precedence over those of the project. If the agent does
   * not offer a value, runs fail, and the message names the values on offer.
   */
  settings?: SettingValues;
  policy?: AutomationPolicy;
  session?: AutomationSession;
  triggers?: AutomationTriggers;
  /** Secret of the webhook trigger. Required for every scheme except `none`. */
  webhookSecret?: WebhookSecret;
  /** By default `queue` if a trigger is an event or a webhook, because each of these brings its own work; otherwise `skip`. */
  overlap?: OverlapPolicy;
  /** Number of failed runs in a row that pause the automation. By default `automationFailures`. */
  maxFailures?: FailureCount;
  /** Maximum number of runs that start on a day in UTC. By default there is no limit. */
  maxRunsPerDay?: DailyRuns;
  /**
   * Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
   * next day. Like `maxCost`, it requires agents with a price. By default there is no limit.
   *
   * It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
   * credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
   */
  maxCostPerDay?: CreditAmount;
  catchUp?: CatchUpPolicy;
  timeoutMinutes?: TimeoutMinutes;
  report?: AutomationReport;
  /** Results that the gateway posts at GitHub. By default none. */
  github?: GithubResults;
  /**
   * Retention of the sessions of its runs, unless a person has continued or changed them. That of the tenant applies in any case.
   * Requires new sessions for each run, and the permissions to archive or delete them.
   */
  retention?: RetentionPolicy;
  /** Makes the runs review pull requests. */
  review?: AutomationReview;
  /**
   * Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with `INVALID_MESSAGE` if
   * an agent of the automation has no price.
   */
  maxCost?: CreditAmount;
}

/** Request body for updating a session's branch. */
export interface NewBranchUpdate {
  /**
   * `continue` and `abort` end the unfinished operation. They fail with `INVALID_MESSAGE` together with `from` or `method`. Aborting an
   * update drops later edits only in the files that had conflicts, and fails if others are in the way.
   */
  action?: "start" | "continue" | "abort";
  /** The comparison of the branch's state whose commits the session gets. By default `base`. */
  from?: "base" | "folder" | "pushed";
  /** By default that of the branch's state. For `pushed`, the gateway uses the other way if this one would duplicate commits. */
  method?: UpdateMethod;
  /** If true, no hook runs. */
  skipHooks?: boolean;
  /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`. */
  skipSigning?: boolean;
}

/** Request body for committing files of the workspace. */
export interface NewCommit {
  /** Message of the commit. */
  message: string;
  /** Tree of the working files that was reviewed: `to` of the changes. */
  tree: GitObjectId;
  /** Files with uncommitted changes to commit. By default all but the `personal` ones. A renamed file needs both of its paths. */
  paths?: WorkspacePath[];
  /**
   * Whether a commit without `paths` leaves all `personal` files uncommitted, as it does by default. If false, it leaves out only an agent's
   * local settings. True fails with `INVALID_MESSAGE` together with `paths`.
   */
  omitPersonal?: boolean;
  /** If true, no hook runs. */
  skipHooks?: boolean;
  /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`. */
  skipSigning?: boolean;
}

/** Request body for starting a comparison. */
export interface NewComparison {
  /** Text of the prompt. */
  text: Prompt;
  /** Files sent with the text. */
  attachments?: Attachment[];
  /** Sequence number of the last event that the attempts begin with. By default, they begin with the whole log. */
  seq?: number;
  /** Attempts to start. An agent may occur several times. */
  attempts: NewAttempt[];
  /** Policy for the agents' permission requests, as in `TurnRequest`. */
  permissions?: "ask" | "allow" | "reject";
}

/** Request body for starting a new conversation in a session. */
export interface NewConversation {
  /** Summary that the agent receives in place of the earlier turns. By default it receives nothing of them. */
  summary?: ConversationSummary;
  /**
   * Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
   * session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.
   *
   * The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
   * personal keys if others have directed it, or if its first agent takes none.
   */
  agentType?: AgentType;
  /** Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays. */
  settings?: SettingValues;
}

/** Request body for creating or replacing a credential. */
export interface NewCredential {
  /** Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn. */
  value: string;
}

/** Request body for bringing work into the folder of a repository. */
export interface NewDelivery {
  /** A commit of the session. For `apply` it can also be a checkpoint. */
  commit: GitObjectId;
  /** Way of the delivery. */
  how?: DeliveryKind;
  /** For `branch`: the commit of the folder's branch that may be replaced although `commit` does not contain it. */
  replaces?: GitObjectId;
  /** For `merge`: the commit at which the folder's branch must be, for example the tested one. Otherwise the delivery fails with `CONFLICT`. */
  expectedBase?: GitObjectId;
  /** If true, no hook runs. */
  skipHooks?: boolean;
  /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`. */
  skipSigning?: boolean;
}

/** Request body for creating or replacing a device. */
export interface NewDevice {
  /** Display name. */
  name: string;
  /** Platform of the device, for example `ios` or `web`. */
  platform?: string;
  /** Push notification token. */
  pushToken?: string;
  /** Capabilities of the device, defined by the client. */
  capabilities?: Record<string, unknown>;
}

/** Request body for discarding the changes of a file. */
export interface NewDiscard {
  /** Tree before the changes: `from` of a review. */
  from: GitObjectId;
  /** Tree with the changes: `to` of that review. */
  to: GitObjectId;
  /** Path of the file. */
  path: string;
  /** Earlier path of a renamed file. Without `hunk`, the file returns there. */
  oldPath?: string;
  /** The only hunk to discard, as the difference of the file has it. By default all of them, and a change of the file's mode. */
  hunk?: HunkRange;
  /** Whether `hunk` is from a difference that ignores whitespace. Changes that it has hidden then stay. Only allowed with `hunk`. */
  ignoreWhitespace?: boolean;
}

/** Request body for drafting the texts of a commit and of a pull request. */
export interface NewDraft {
  /** If true, no agent is asked, and the response comes at once: with an earlier draft of the same state, or else with plain texts. */
  plain?: boolean;
  /** Files with uncommitted changes that the commit will have. By default all but the `personal` ones that the session has not edited. */
  paths?: WorkspacePath[];
}

/** Request body for an export. */
export interface NewExport {
  what: ExportExtent;
  /** The session to export. Required if `what` is `session`, and not allowed otherwise. */
  sessionId?: SessionId;
}

/** Request body for signing a link. */
export interface NewFileLink {
  /** Time for which the link is valid, in seconds. */
  expiresInSeconds?: number;
}

/** Request body for commenting on an issue or pull request. */
export interface NewGithubComment {
  /** Text in Markdown. */
  body: string;
}

/** Request body for creating an issue. */
export interface NewGithubIssue {
  title: GithubTitle;
  /** Text in Markdown. */
  body?: GithubText;
}

/** Request body for creating a pull request from a branch that is at GitHub. */
export interface NewGithubPullRequest {
  title: GithubTitle;
  /** Text in Markdown. */
  body?: GithubText;
  /** Branch with the changes. */
  head: GitReference;
  /** Branch that the changes are for. */
  base: GitReference;
  /** Whether it is not ready for review yet. */
  draft?: boolean;
}

/** Request body for granting credits. */
export interface NewGrant {
  amount: CreditAmount;
  /** Reason of the grant, for example the number of an invoice. */
  note?: string;
}

/** Request body for permitting a host. */
export interface NewHostGrant {
  host: HostAndPort;
  scope: HostGrantScope;
}

/**
 * Request body for an import.
 *
 * Logs of Claude Code and Codex, and tar archives of them, may be compressed with gzip or Zstandard. The logs of the gateway's own sessions
 * are skipped, and a fork in a log becomes another session. A session includes what precedes a compaction. It lacks tokens and costs,
 * rewound turns, context that the program added, encrypted reasoning, long output that is stored beside the log, and lines that are damaged
 * or above 64 MiB.
 *
 * A log without a title is named after its first request, or after the heading of the plan that it implements. `metadata.importedFrom` has
 * the product, the original ID, the folder and the branch. The session's `instructions` name the changed files, and contain the summary of
 * the last compaction and the first request of a long session. It can use the caller's personal keys and sign-ins, unless an API key has
 * imported it.
 *
 * The session gets the registered repository that contains the agent's folder, which may be one of its worktrees. Otherwise it gets the one
 * at the remote that a log of Codex names, or else the only one with the name of that folder. The next turn clones the log's branch if that
 * existed at the import, else the branch of its worktree, else the default branch.
 */
export interface NewImport {
  /**
   * An uploaded file: an archive of a gateway, the export of ChatGPT or Claude as ZIP or JSON, or a log of Claude Code or Codex, or a ZIP
   * or tar archive of such logs. If the caller has uploaded it and no prompt has used it, only they can read it from now on, also after a
   * dry run.
   */
  fileId: FileId;
  /** Whether to check everything and change nothing. */
  dryRun?: boolean;
  /** Whether a session that the tenant has already is imported again, with a new ID. By default it is skipped. */
  copyExisting?: boolean;
  /**
   * Agent that continues conversations of other products. By default one that runs the program which has written a log, else that of
   * sessions which are created without one.
   */
  agentType?: AgentType;
  /**
   * Audience of the imported sessions. By default `private` for conversations of ChatGPT and Claude and for logs of Claude Code and
   * Codex, and otherwise the setting of the tenant. Sessions that are private in an archive stay private.
   */
  visibility?: SessionVisibility;
}

/** Request body for connecting a service. Secrets that are omitted stay unchanged, settings that are omitted are reset. */
export interface NewIntegration {
  /** Access token of the service. Required for a new connection, and for another `url`, unless `appId` is given. */
  token?: IntegrationSecret;
  /** Private key of the GitHub App that `appId` names: the content of its `.pem` file. It is stored encrypted and never returned. */
  privateKey?: string;
  /** App-level token of Slack, by which the gateway receives events without a public address. */
  appToken?: IntegrationSecret;
  /** Secret with which Slack or Linear signs the requests that it sends to the gateway. */
  signingSecret?: IntegrationSecret;
  /** URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service. */
  url?: string;
  /** App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`. */
  appId?: string;
  /** Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway. */
  agentType?: AgentType;
  /** Project of these sessions. */
  projectId?: ProjectId;
  /**
   * Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
   * such people are rejected.
   */
  strangers?: UserId;
  /**
   * If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
   * the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
   * pull requests.
   */
  pullRequests?: boolean;
  /** Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user. */
  label?: LinearName;
  /** State in Linear to which an issue moves when the agent begins to work. By default it stays. */
  workingState?: LinearName;
  /**
   * State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
   * By default the issue stays.
   */
  doneState?: LinearName;
}

/**
 * Request body for inviting somebody.
 *
 * With an external identity provider, the person's token has to confirm the invited address.
 */
export interface NewInvitation {
  /** Address of the invited person. The invitation confirms it. By default, everybody with the token can accept the invitation. */
  email?: EmailAddress;
  /** Role of the new member. The caller must have all of its permissions, also when the invitation is accepted. Only owners invite owners. */
  role: RoleName;
  /** Time until the invitation expires, in hours. */
  expiresInHours?: number;
}

/** Request body for a rotation of the encryption key. */
export interface NewKeyRotation {
  /** Whether to rotate the key for all tenants of the gateway. Only operators can do this. */
  allTenants?: boolean;
}

/** Request body for starting a landing. */
export interface NewLanding {
  /** Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved. */
  tree?: GitObjectId;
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
  after?: SessionId[];
  /** Groups it with the other landings of a plan. Three tasks of one job work at a time. By default that of a stopped landing before it. */
  job?: LandingJob;
  /** One of `landingWays` of the session's ways to deliver; by default the first. */
  way?: LandingWay;
  /** Maximum number of the agent's turns, for conflicts, failures and comments together. */
  maxRounds?: number;
  /** Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price. */
  maxCost?: CreditAmount;
  /**
   * Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
   * in advance, and otherwise unlimited.
   */
  maxMinutes?: number;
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
  changesTests?: ChangeableTests[];
  /**
   * Answer to those requests for permission that the session's mode and rules leave open during a task or a repair.
   * - `routine`: allows edits of ordinary files in the working tree, the commands of git that only read, and the repository's accepted
   * commands, matched exactly. Anything else waits for a person, including edits of `.git`, hooks, agents' settings, and symlinks that
   * lead out. It acts like `ask` if the landing's approver may not approve requests, or if an agent without a sandbox gets comments of
   * a pull request.
   * - `ask`: waits for a person.
   * - `allow`: allows each request once.
   * - `reject`: rejects each request.
   */
  permissions?: "routine" | "ask" | "allow" | "reject";
  /**
   * Only for a pull request: if true, it stays open once its checks have passed.
   *
   * Such a landing does not need `credential:manage`.
   */
  stopBeforeMerge?: boolean;
  /** Only for a pull request: if true, it is merged even if no check appears. That requires a test command. */
  allowNoChecks?: boolean;
  /**
   * Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
   *
   * If the token may not read the access of a commenter, the landing is held once.
   */
  bots?: ReviewerName[];
  /** Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository. */
  commitMessage?: string;
  /** Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit. */
  title?: GithubTitle;
  /** Only for a pull request: its description in Markdown. Without `commitMessage`, a new one gets a drafted description by default. */
  body?: GithubText;
  /** If true, no hook runs. */
  skipHooks?: boolean;
  /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`. */
  skipSigning?: boolean;
}

/** Request body for adding a member. */
export interface NewMember {
  /** ID of the user, or the email address of a former member. */
  userId: UserId;
  /** Predefined or custom role. */
  role: RoleName;
}

/** Request body for pairing a device. */
export interface NewPairingLink {
  /** HTTPS address of the user's own tunnel, without a path. By default, the gateway sets up `tailscale serve`. */
  url?: string;
}

/** Request body for creating a project. */
export interface NewProject {
  name: ProjectName;
  /** Description of the project. */
  description?: string;
  /** Custom data of the client. The gateway only stores it. Empty by default. */
  metadata?: Record<string, unknown>;
  /** Agent type of new sessions, unless they name another one. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it. */
  agentType?: AgentType;
  /** Short form of `source` for a repository at GitHub. */
  repository?: RepositoryReference;
  /** Registered repository of new sessions, unless they name another one. Excludes `repository`. */
  source?: SourceReference;
  /** Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. */
  settings?: SettingValues;
}

/** Request body for pushing a commit. */
export interface NewPush {
  /** A commit of the session. */
  commit: GitObjectId;
  /** The commit of the branch at the server that may be replaced although `commit` does not contain it. */
  replaces?: GitObjectId;
  /** If true, no hook runs. */
  skipHooks?: boolean;
  /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`. */
  skipSigning?: boolean;
  /** If true, pushes to `source.head` instead of the session's own branch. Fails with `INVALID_MESSAGE` if the session has none. */
  pushBack?: boolean;
}

/** Request body for registering a repository. */
export interface NewRepository {
  /** See `RepositoryKind`. */
  kind: "folder" | "git" | "github" | "gitlab" | "gitea";
  /** Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password. */
  location: string;
  /** Display name. By default the last part of `location`. */
  name?: RepositoryTitle;
  /**
   * Credential of the tenant with the token for the server, or with `USER:PASSWORD`. The caller also needs `credential:manage`. Without it,
   * `github` uses the tenant's integration if that is for the same server.
   */
  credential?: CredentialName;
  /** Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default. */
  isTrusted?: boolean;
  /** Command that runs in each new clone before its first turn, such as `npm ci`. */
  setupCommand?: SetupCommand;
  /** Ignored files of a folder that each new clone gets, such as `.env`. */
  copyFiles?: CopyFiles;
  /** Command that starts the application for a preview, such as `npm run dev`. */
  runCommand?: SetupCommand;
  /**
   * Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
   * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
   */
  fixCommand?: SetupCommand;
  /** Name of the branch of each new session. By default `diminuendo/{slug}-{id}`. */
  branchPattern?: BranchPattern;
  /** Command that runs the tests and exits with 0 if they pass, such as `npm test`. */
  testCommand?: SetupCommand;
  /** Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`. */
  testPaths?: TestPaths;
  /** Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes. */
  testTimeLimitMs?: TestTimeLimit;
  workerLabels?: WorkerLabels;
  unneededFilters?: UnneededFilters;
}

/** Request body for starting a review. */
export interface NewReview {
  /** Agent that reviews. By default that of the repository's `autoReview`, else another one than the author if one is set up. */
  agentType?: AgentType;
  /** Mode, model and other options of the reviewer, as in `NewSession`. */
  settings?: SettingValues;
  /** Further instructions for the reviewer, such as what to look at. */
  text?: ReviewNote;
  /** Policy for the reviewer's permission requests, as in `TurnRequest`. By default `allow` if the caller may approve requests, else `ask`. */
  permissions?: "ask" | "allow" | "reject";
  /** Credits beyond which the reviewer is stopped. Fails with `INVALID_MESSAGE` if it has no price. */
  maxCost?: CreditAmount;
}

/** Request body for creating or replacing a role. */
export interface NewRole {
  /** Purpose of the role. */
  description?: string;
  /** Permissions that the role grants. The caller must have all of them. */
  permissions: Permission[];
}

/** Request body for creating a room. */
export interface NewRoom {
  id: RoomId;
  name: RoomName;
  description?: RoomDescription;
  /** Maximum number of people; unlimited by default. */
  maxSize?: RoomCapacity;
  /** Audience of the room; `public` by default. */
  visibility?: RoomVisibility;
  /** Users who are invited, if the room is private. */
  members?: RoomMembers;
  /** Events that clients receive unless they choose others; all by default. */
  defaultSubscriptions?: RoomSubscriptions;
  /** Number of stored events that clients receive when they join; none by default. */
  syncHistoryOnJoin?: RoomJoinHistory;
  /** Events that the room accepts; any by default, without storing them. */
  events?: RoomEventDefinitions;
  /** Agents that take part; none by default. */
  agents?: RoomAgents;
}

/** An event that a client sends to a room. */
export interface NewRoomEvent {
  /** Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller. */
  event: RoomEventName;
  /** Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event. */
  data?: unknown;
  /** Additional data, which no schema checks. */
  meta?: Record<string, unknown>;
  clientEventId?: ClientEventId;
}

/** Request body for issuing a room token. */
export interface NewRoomToken {
  visitorId: VisitorId;
  /** Rooms of the visitor, each named once. They have to fit into `roomTokenBytes`. Requests for any other fail with `ROOM_NOT_FOUND`. */
  rooms: RoomGrant[];
  /** Time for which the token is valid, in seconds. */
  expiresInSeconds?: number;
}

/** Request body for creating a session. */
export interface NewSession {
  /** Agent type to run, as listed by `GET /api/v1/agents`. Required unless the project has a default. */
  agentType?: AgentType;
  /** Display name of the session. A session without one is named after the first line of its first prompt. */
  name?: SessionName;
  /** Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`. */
  visibility?: SessionVisibility;
  /** Project that the session belongs to. */
  projectId?: ProjectId;
  /** Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none. */
  repository?: RepositoryReference | null;
  /** Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project. */
  source?: SourceReference;
  /** Words for the name of the session's branch in place of `name`, such as the first ones of its task. */
  branchHint?: SessionName;
  /**
   * Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
   * agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
   */
  settings?: SettingValues;
  /** Custom data of the client. The gateway only stores it. */
  metadata?: Record<string, unknown>;
  /**
   * Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
   *
   * Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
   * system message, and ACP agents with their first prompt. The demo agents ignore them.
   */
  instructions?: SessionInstructions;
  /**
   * MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
   * `INVALID_MESSAGE` if the agent cannot use one of them.
   */
  mcpServers?: Record<string, McpServerConfig>;
  /**
   * Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
   * with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
   */
  mcpServerNames?: McpServerName[];
  /**
   * If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
   * the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field.
   */
  prepareSetup?: boolean;
}

/** Request body for opening a preview. It has either `port` or `path`. */
export interface NewSessionPreview {
  /** Port of an HTTP server of the session. It does not have to listen yet. */
  port?: TcpPort;
  /** With `port`: the path to which the link leads, with its query and fragment. By default `/`. */
  page?: string;
  /**
   * File to show, relative to the workspace. Its page can load the other files of the workspace, except for hidden ones.
   *
   * An address that ends with `/` leads to `index.html`. Symlinks that leave the workspace are not served.
   */
  path?: string;
}

/** Request body for starting a process. */
export interface NewSessionProcess {
  /** Command for the shell, on one line. By default the shell is interactive. */
  command?: string;
  /**
   * Opens the terminal interface of the session's agent with its conversation, in place of `command`, or returns the one that is running.
   * Until it ends, turns fail with `INVALID_STATE`, and changes such as a rewind with `TURN_IN_PROGRESS`. The session then gets its turns.
   * Fails with `FORBIDDEN` unless the session's creator calls a single gateway in development mode from its machine, and with
   * `TURN_IN_PROGRESS` if a turn is running or queued. Fails with `INVALID_STATE` during a landing, with prices or restrictions, and for
   * agents other than Claude Code and Codex.
   *
   * After a rewind, a fork or an import, the agent receives the end of the conversation as text, and does not show it. Trusting the
   * folder in the agent does not bring back files that lack consent. The session gets only the names of pasted images. In an editor's
   * folder, it does not get a conversation that was started with `/clear` or `/new`. If the gateway is stopped or killed, the session gets
   * the turns after the next start. A paired device can neither open nor use this process.
   *
   * If a log of the agent cannot be read, the session also gets a failed turn, whose `turnId` is the ID of the process.
   */
  isAgent?: boolean;
  columns?: TerminalColumns;
  rows?: TerminalRows;
}

/** Request body for creating or replacing a single sign-on provider. */
export interface NewSignInProvider {
  /** Name on the sign-in page. By default the name of the provider. */
  company?: CompanyName;
  /** The provider's issuer. The gateway finds its endpoints by OpenID Connect Discovery. */
  issuer: IssuerUrl;
  /** ID of the gateway at the provider. */
  clientId: ClientId;
  /**
   * Secret of the gateway at the provider. It is stored encrypted and never returned. Can be omitted if the provider exists with this
   * issuer and client ID: it then keeps its secret.
   */
  clientSecret?: string;
  /** Role of people who sign in for the first time. The caller must have all of its permissions. By default, people need an invitation. */
  role?: RoleName;
}

/** Request body for creating a tenant. */
export interface NewTenant {
  id: TenantId;
  /** Display name. The ID by default. */
  name?: TenantName;
  /** Empty by default. */
  note?: TenantNote;
}

/** Request body for running a turn. The fields are those of the message `run_turn`. */
export interface NewTurn {
  /** Text of the prompt. */
  text: Prompt;
  /** Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such. */
  writtenBy?: "gateway";
  /** Turn ID chosen by the client. A turn that is sent again with the same ID is not run again. */
  clientTurnId?: ClientTurnId;
  /**
   * Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
   * run this one next.
   */
  whenBusy?: "reject" | "queue" | "interrupt";
  /**
   * Behaviour at a usage limit of the agent.
   * - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
   * - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
   */
  whenLimited?: "wait" | "fail";
  /** Files sent with the text. */
  attachments?: Attachment[];
}

/** Request body for undoing a discard. */
export interface NewUndo {
  /** If true, later edits of the file that are in the way are discarded first. That is a further discard, which can be undone. */
  overwrite?: boolean;
}

/** Request body for creating a webhook. */
export interface NewWebhook {
  url: WebhookUrl;
  types: EntryTypePrefixes;
  description?: WebhookDescription;
}

/** Way to reach a person. */
export type NotificationChannel = "inbox" | "email" | "push" | "webhook";

/**
 * Channels of each kind of notification. A kind that is missing has its default: none for `turnEnded`, `inbox` and `push` for
 * `turnFailed`, and otherwise all channels.
 */
export interface NotificationChannels {
  /** An agent waits for an answer or a permission. */
  request?: NotificationChannel[];
  /** A turn of the person ended while nobody had the session open. */
  turnEnded?: NotificationChannel[];
  /** A job failed permanently. */
  jobDead?: NotificationChannel[];
  /** A webhook was disabled. */
  webhookDisabled?: NotificationChannel[];
  /** A run of an automation failed. */
  automationFailed?: NotificationChannel[];
  /** A soft limit of the budget was exceeded. */
  budgetExceeded?: NotificationChannel[];
  /** An automation waits for a decision. */
  approval?: NotificationChannel[];
  /** An automation reports a result. */
  report?: NotificationChannel[];
  /** A session may have lost files. */
  filesLost?: NotificationChannel[];
  /**
   * A turn of the person has failed, even if somebody has the session open. If `turnEnded` applies too, the person gets one notification
   * of that kind, by the channels of both.
   */
  turnFailed?: NotificationChannel[];
  /** A landing that the person has approved is held. */
  landingHeld?: NotificationChannel[];
}

/** Data of entries about a notification. */
export interface NotificationData {
  itemId: InboxItemId;
}

/** Kinds of events that people are notified of. New versions of the gateway add kinds. */
export type NotificationKind = string | "request" | "turnEnded" | "turnFailed" | "filesLost" | "jobDead" | "webhookDisabled" | "automationFailed" | "budgetExceeded" | "approval" | "landingHeld" | "report" | "diskLow" | "test";

/**
 * Notification settings of a person. Stored as the preference `notifications`.
 *
 * A `request` goes to the owners of the tenant if the person who started the turn has left it. Any answer closes all notifications about
 * the request. `turnFailed` is sent after the same delay as a request. The sessions of an automation send it only for pauses, because a
 * failed run has its own notification.
 *
 * `landingHeld` goes to the member who approved the landing last, and is closed when somebody continues the landing, or it ends. If that
 * member can no longer continue it, it goes to the creator of the session, or else to the owners who can see the session. The turns of its
 * task, its repairs and its reviewers notify only of requests and pauses. Waiting for other tasks notifies nobody.
 *
 * The approvers of a `job` get one `report` when each of its landings has ended, is held, or waits behind a held one of that job. It covers
 * the sessions that they can see. A member gets none if their own stop has brought the job to rest.
 *
 * Emails show HTML in the reports and questions of automations as text, and images as links. Like webhooks, push services must be public or
 * in a network of `WEBHOOK_ALLOW`.
 */
export interface NotificationSettings {
  /** Channels by kind of notification. */
  channels?: NotificationChannels;
  quietHours?: QuietHours;
  /** Time zone of the quiet hours. */
  timeZone?: TimeZone;
  /**
   * URL that receives a `WebhookNotification` for each notification, for example an incoming webhook of a chat. Addresses in private networks
   * fail, unless the operator permits them.
   */
  webhookUrl?: string;
}

/** Request body for a test. */
export interface NotificationTest {
  channel: NotificationChannel;
}

/** Result of a test. */
export interface NotificationTestResult {
  /** Number of recipients that have accepted the notification: of devices for `push`, otherwise 1. */
  recipients: Count;
}

/** Parts of conversations that were omitted for one reason. */
export interface OmittedParts {
  /** Kind of the parts, for example `messages of other branches`. */
  reason: string;
  /** Number of parts. */
  count: Count;
}

/** A second factor. */
export interface OneTimeCode {
  /** The code, which works once. */
  code: string;
}

/** A valid invitation. */
export interface OpenedInvitation {
  success: true;
  /** Invited address; absent if the invitation is for anybody. */
  email?: string;
  /** Invited address, if it has an account already. */
  account?: string;
}

/** Authority of the caller above tenants. */
export interface OperatorStatus {
  /** Whether the caller can use the endpoints for operators. */
  isOperator: boolean;
}

/** ID of an answer that can be chosen. Unique within the question or permission request. */
export type OptionId = string;

/** Text value of an agent's option. */
export type OptionValue = string;

/**
 * Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
 * ended, a webhook fails with `RATE_LIMITED`, so that its sender can repeat it, and any other run is skipped.
 */
export type OverlapPolicy = "skip" | "queue" | "allow";

/** Link by which the first member joins a tenant as its owner. */
export interface OwnerInvitation {
  /** URL to pass on. It works once. */
  link: string;
  /** Time at which the link stops working. */
  expiresAt: Instant;
}

/**
 * A browser that may use the gateway's port for tunnels, with the rights of the gateway's user.
 *
 * It cannot pair other devices, open previews, or use an agent that is open in a terminal. Neither can it create or change API keys, room
 * tokens, invitations, tenants, single sign-on, integrations or webhooks. No key or token replaces its cookie. The gateway stores only a
 * hash of that cookie, and backups omit it. Devices and the port stay the same after a restart.
 */
export interface PairedDevice {
  id: PairedDeviceId;
  /** Browser and system, for example `Safari on iPhone`. */
  name: string;
  /** Origin of the tunnel through which it was paired. */
  origin: string;
  /** Time of the pairing. */
  createdAt: Instant;
}

/** ID of a paired device. */
export type PairedDeviceId = string;

/** A page of paired devices. */
export interface PairedDevicePage {
  /** Items of this page. */
  items: PairedDevice[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A link that pairs one browser. */
export interface PairingLink {
  /** Secret URL of a page. Opening it changes nothing; its button pairs the browser and invalidates the link. */
  link: string;
  /** End of the link's validity, after `pairingTime`. A restart of the gateway also ends it. */
  expiresAt: Instant;
}

/** Result of a WebAuthn ceremony. */
export interface PasskeyProof {
  /** The credential, in the JSON form of WebAuthn. */
  response: unknown;
  /** Name of a new passkey. */
  name?: string;
}

/** Selects a passkey. */
export interface PasskeyReference {
  /** ID of the passkey. */
  id: string;
}

/** Result of a sign-in with a password. */
export interface PasswordAccepted {
  /** True if the sign-in still needs a code. */
  twoFactorRedirect?: boolean;
}

/** Request for a new password by the current one. */
export interface PasswordChange {
  /** Password of the account. */
  currentPassword: string;
  /** Password of 15 to 128 characters. */
  newPassword: string;
}

/** Request for a new password by a link. */
export interface PasswordReset {
  /** Token in the link. */
  token: string;
  /** Password of 15 to 128 characters. */
  newPassword: string;
}

/** Request for a sign-in with a password. */
export interface PasswordSignIn {
  /** Email address. */
  email: string;
  /** Password of the account. */
  password: string;
}

/** An operation of a JSON Patch (RFC 6902). */
export interface PatchOperation {
  /** Kind of the operation. */
  op: "add" | "remove" | "replace";
  /** JSON Pointer (RFC 6901) to the value. */
  path: string;
  /** New value. Absent for `remove`. */
  value?: unknown;
}

/** Results of a search by path. */
export interface PathMatches {
  /** Up to `pathMatches` relative paths, the best match first. Paths of folders end with `/`. */
  paths: string[];
  /** True if there are more than `searchedPaths` files and folders, so that some were not searched. */
  incomplete?: boolean;
}

/** Part of a path. A path matches if it contains these characters in this order, in upper or lower case. */
export type PathQuery = string;

/** Request body for ending a pause. */
export interface PauseEnd {
  /** Agent that takes over the files, with excerpts of the conversation as its summary. By default the agent stays. */
  agentType?: AgentType;
}

/** A question or permission request that waits for an answer. */
export type PendingRequest = QuestionRequested | PermissionRequested;

/** Permissions that roles grant to the members of a tenant. */
export type Permission = "session:create" | "session:read" | "session:write" | "session:delete" | "session:delete_own" | "session:archive" | "session:steer" | "session:manage" | "host:grant" | "member:read" | "member:write" | "member:delete" | "billing:read" | "billing:read_own" | "billing:write" | "tenant:admin" | "project:read" | "project:write" | "project:manage" | "automation:read" | "automation:write" | "automation:manage" | "skill:read" | "skill:write" | "skill:manage" | "file:read" | "file:write" | "file:manage" | "room:read" | "room:write" | "room:create" | "room:manage" | "credential:read" | "credential:manage" | "integration:manage" | "config:read" | "config:write" | "config:manage" | "audit:read";

/** A decision that a user can make about a permission request. */
export interface PermissionOption {
  optionId: OptionId;
  /** Label of the option. */
  name: string;
  /** Effect of the option: allow or reject, this time or always. */
  kind: "allow_once" | "allow_always" | "reject_once" | "reject_always";
}

/** The agent asks for permission. The session is `waiting` until the request is answered with `answer_question`. */
export interface PermissionRequested {
  type: "permission_requested";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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

/** Something that a member has always allowed to an agent in a repository. */
export interface PermissionRule {
  /** ID of the rule. */
  id: Uuid;
  repositoryId: RepositoryId;
  /** Name of the repository when the rule was created. */
  repositoryName: string;
  agentType: AgentType;
  scope: PermissionRuleScope;
  /** The command, prefix, tool or call. `.` stands for the workspace. */
  pattern: string;
  /** Time of the answer. */
  createdAt: Instant;
}

/** A page of permission rules, newest first. */
export interface PermissionRulePage {
  /** Items of this page. */
  items: PermissionRule[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/**
 * Extent of a permission rule: `command` for exactly one command, `prefix` for the commands that begin with some words, `tool` for a tool,
 * skill or host, `call` for exactly one call of a tool.
 *
 * A prefix also allows its commands after a `cd` within the workspace, and before `head`, `tail`, `wc` or `grep`. It does not allow them
 * with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule.
 */
export type PermissionRuleScope = string | "command" | "prefix" | "tool" | "call";

/** Hosts that programs can reach, as far as the operator permits them too. An empty list permits none. */
export type PermittedHosts = HostEntry[];

/** Checks that the connection is alive. */
export interface Ping {
  type: "ping";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  /** Time on the client's clock, for measuring latency. The reply returns it as `clientTs`. */
  ts?: number;
}

/** A step of the agent's plan. */
export interface PlanEntry {
  /** Description of the step. */
  content: string;
  /** Importance of the step. */
  priority: "high" | "medium" | "low";
  /** Progress of the step. */
  status: "pending" | "in_progress" | "completed";
}

/** The agent's plan changed. */
export interface PlanUpdated {
  type: "plan.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** All steps of the plan. They replace the earlier plan. */
  entries: PlanEntry[];
}

/** Planned times of runs. */
export interface PlannedRuns {
  /** Planned times, the next one first. */
  items: Instant[];
}

/**
 * An agent that runs on the Podium at `PODIUM_URL`.
 *
 * - Each session has one instance, which receives `config`, and the session's `credentials` as secrets. The instance keeps running while
 * the agent is idle, and is deleted with the session.
 * - The gateway sends changed files to the instance before a turn, and receives them after it. Files without versions, such as those in
 * `.git` and `node_modules` or above 100 MiB, stay where they are.
 * - A new instance takes over the conversation and the files after a change of a credential or of `config`, after a lost connection, and if
 * the agent does not end a stopped turn within 2 seconds. A lost connection fails the turn.
 * - In a cluster, an instance whose gateway is lost continues its turn, because it cannot be suspended. At the next turn, the new owner
 * receives its files and replaces it.
 * - After five failed requests in a row, a circuit breaker stops requests for 10 seconds, and `/ready` reports it.
 */
export interface PodiumAgent {
  runtime: "podium";
  /** Display name. Defaults to the agent type. */
  title?: AgentTitle;
  /** Description shown to users. */
  description?: string;
  /**
   * Maximum time in milliseconds until the agent is ready for its first prompt. Defaults to `agentStartTimeout`.
   * Includes the download of a program that is fetched when it is first used.
   */
  startMs?: number;
  /**
   * Maximum time in milliseconds without any output during a turn. Defaults to `agentSilence`. Time spent waiting for a
   * user does not count.
   */
  silenceMs?: number;
  /** Time in milliseconds without a turn after which the agent is shut down. Defaults to `agentIdle`. */
  idleMs?: number;
  /**
   * Folder of the workspace in which the agent looks for skills, for example `.claude/skills`. Known for the tested programs except
   * pi. Other agents without this field find skills in `.agents/skills`, and learn of them in their first prompt.
   */
  skillsFolder?: string;
  /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. */
  settings?: SettingValues;
  /** Price of the agent's turns. Without it they cost no credits, unless a tenant sets a price in its budget. */
  pricing?: AgentPricing;
  /**
   * Names of credentials of the session's tenant that the agent receives as environment variables. It cannot start if one of them is
   * missing.
   */
  credentials?: CredentialName[];
  workerLabels?: WorkerLabels;
  /**
   * True if `session/new` on `/acp` uses this agent when the client names none. If several entries are marked, the
   * first one is used.
   */
  default?: boolean;
  /**
   * Whether a running turn continues when the gateway is killed or replaced. The agent then runs in its own process,
   * the agent host, and the next gateway continues with it.
   */
  outlivesGateway?: boolean;
  /** Name of the agent on Podium, or ID of one of its deployments, for example `coder:2.1.0@4f0a`. */
  agent: string;
  /** Configuration of the agent, for example its model. */
  config?: Record<string, unknown>;
}

/** Reply to `ping`. */
export interface Pong {
  type: "pong";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** Current time of the server, in Unix milliseconds. */
  ts: UnixMillis;
  /** The `ts` of the `ping`, unchanged. */
  clientTs?: number;
}

/**
 * A program of a session has begun or ceased to listen on a port. Sent to the connections that have joined the session and may use its
 * processes. The list of the session's processes has the current ports.
 */
export interface PortsUpdated {
  type: "ports.updated";
  sessionId: SessionId;
  /** At most `sessionPorts` ports, in ascending order. */
  ports: TcpPort[];
}

/** A room of `ROOMS_FILE`. */
export interface PredefinedRoom {
  name: RoomName;
  description?: RoomDescription;
  /** Maximum number of people; unlimited by default. */
  maxSize?: RoomCapacity;
  /** Audience of the room; `public` by default. */
  visibility?: RoomVisibility;
  /** Users who are invited, if the room is private. */
  members?: RoomMembers;
  /** Events that clients receive unless they choose others; all by default. */
  defaultSubscriptions?: RoomSubscriptions;
  /** Events that the room accepts; any by default, without storing them. */
  events?: RoomEventDefinitions;
  /** Agents that take part; none by default. */
  agents?: RoomAgents;
  /** Number of stored events that clients receive when they join; true for the maximum. None by default. */
  syncHistoryOnJoin?: RoomJoinHistory | boolean;
  /** Tenants that have the room; all by default. Each has its own events and people. */
  tenants?: TenantId[];
}

/** Preferences of the caller. `config/*` on `/acp` accesses the same entries in the scope `user`. */
export interface Preferences {
  /** Values of any JSON type by key. */
  preferences: Record<string, unknown>;
}

/** Request body for changing the caller's preferences. */
export interface PreferencesPatch {
  /** New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged. */
  preferences: Record<string, unknown>;
}

/**
 * A private session as administrators see it: without its name and its content.
 *
 * The tenant's setting `sessions.defaultVisibility` applies to new sessions that name no `visibility`. Over `/acp`, a client sets
 * `visibility` in the `_meta` of `session/new`. While the configuration store is unavailable, the value that the gateway read last applies.
 * If it has read none, new sessions are private. These sessions ignore the setting:
 *
 * - Forks and imports of a private session, and imported logs and conversations of other products, are private.
 * - A direct message to the bot in Slack is private. Its thread shows nothing while its member lacks `session:read`.
 * - The session of a thread in Slack or Linear is visible to the tenant if the service confirms that the thread is public, and cannot
 * become private while it does. Otherwise it is private, and each member who writes or clicks in the thread is added to its `members`.
 * - The session of an agent in a private room is private. If it becomes visible to the tenant, the next turn starts a new session.
 * - The session of an automation, or of an agent in a public room, is visible to the tenant. If it becomes private, a running turn
 * publishes no answer or pull request, and the next one starts a new session.
 *
 * An API key sees what its member sees. Of a private session, webhooks get only `session.opened`, and the audit log omits the entries that
 * have names or texts. Runs of automations in it show others only their status and cost. After it is deleted, administrators see its
 * uploaded files under their IDs, so that they can delete them. The audit log has the type, size and hash of every upload.
 *
 * An attempt that was restricted separately gains no readers from its session until it is made visible to the tenant, but still loses them.
 * When the session is deleted, or exported and imported, its attempts become independent sessions with the readers that they had.
 */
export interface PrivateSession {
  id: SessionId;
  agentType: AgentType;
  /** True if the session is archived. It then accepts no turns. */
  archived: boolean;
  /** Creation time. */
  createdAt: Instant;
  /**
   * Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
   * `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
   * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
   */
  updatedAt: Instant;
  /** User who created the session. */
  createdBy: UserId;
  /** Users who are invited. Absent if there are none. */
  members?: SessionMembers;
  /**
   * True for a private session whose creator sees it only if they are among `members`; absent otherwise. They were removed from the tenant,
   * or have lost access to the session `attemptOf`.
   */
  excludesCreator?: boolean;
  usage: SessionUsage;
}

/** A page of private sessions, sorted by ID. */
export interface PrivateSessionPage {
  /** Items of this page. */
  items: PrivateSession[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Problem details of an error (RFC 9457). */
export interface ProblemDetails {
  /** Always `about:blank`. Use `code` to distinguish errors. */
  type: string;
  /** Name of the HTTP status, for example `Not Found`. */
  title: string;
  /** HTTP status code. */
  status: number;
  /** Identifies the kind of error. Clients should rely on it and not on `detail`. */
  code: ErrorCode;
  /** Human-readable error message. */
  detail: ErrorMessage;
  /** ID of the request, as in the header `X-Request-Id`. */
  instance: string;
  /** Invalid fields of the request. Each `path` begins with `/body`, `/query`, `/path` or `/headers`. */
  details?: ErrorDetail[];
  /** Time to wait before retrying, in milliseconds. */
  retryAfterMs?: Count;
  /** Result so far, if `POST /api/v1/turns` fails after its turn was accepted. */
  turn?: TurnResult;
}

/** A command of `process.started` has ended. */
export interface ProcessExited {
  type: "process.exited";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  processId: ProcessId;
  /** Exit code; null if the command was killed or could not be started. */
  exitCode: number | null;
  /** Reason why there is no exit code. */
  message?: ErrorMessage;
}

/** ID of a process that the gateway runs for a session. */
export type ProcessId = string;

/** A notice of the sandbox in which a process runs. */
export interface ProcessNotice {
  /** Summary in plain text. */
  title: string;
  /** Details or advice in plain text. */
  description?: string;
  /**
   * Kind of a notice that the gateway itself adds, for clients that act on it. `HOST_NOT_PERMITTED`: the session's sandbox has rejected a
   * connection, and `description` explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
   * without `host` for all further ones. `NOT_IN_SANDBOX`: a program may have failed because the sandbox lacks a variable or a service of
   * the gateway's machine. `LEFT_OUT`: the agent works without files or commands of its repository, for lack of consent.
   */
  code?: string;
  /** The destination of a rejected connection, as `host:port`. */
  host?: string;
  /** True if members could permit `host` when it was rejected. The host grants of the session say whether the caller can do so now. */
  isGrantable?: boolean;
}

/** Output of a running command, without secrets. */
export interface ProcessOutput {
  type: "process.output";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  processId: ProcessId;
  /** Next part of the standard output and standard error. */
  data: string;
}

/**
 * Output of a process, sent to the connections that are attached to it. It is not part of the event log. A connection that reads too slowly
 * receives a new snapshot in place of the output that it has missed. The gateway answers the queries for the terminal's attributes, modes and
 * cursor position, so clients must not.
 */
export interface ProcessScreen {
  type: "process.screen";
  sessionId: SessionId;
  processId: ProcessId;
  /** Output with the escape sequences of xterm. Empty if only the size has changed. */
  data: string;
  /** Width for which the output was written. */
  columns: TerminalColumns;
  /** Height for which the output was written. */
  rows: TerminalRows;
  /** True if `data` draws the whole screen and its scrollback. Reset the terminal before writing it. */
  snapshot?: boolean;
}

/** The gateway has started a command in the workspace. */
export interface ProcessStarted {
  type: "process.started";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  processId: ProcessId;
  /** `setup` is the `setupCommand` of the session's repository. The first turn waits for it. */
  purpose: string | "setup";
  /** The command line. */
  command: string;
}

/** A process of a session has started, exited or been removed. Sent to the connections that have joined the session and may use its processes. */
export interface ProcessesUpdated {
  type: "processes.updated";
  sessionId: SessionId;
  /** All processes of the session, oldest first. */
  processes: SessionProcess[];
}

/** A file of a repository by which an agent or git would start programs, skip questions or use another model. */
export interface ProgramFile {
  /** Path within the repository. */
  path: string;
  /** Its settings or its lines, as plain text. For a pull request, those that it adds begin with `+`, and those that it removes with `-`. */
  lines: string[];
  /** True if the file has more or longer lines than `lines` shows. */
  isShortened?: boolean;
}

/** An installation of an agent program by the gateway. */
export interface ProgramInstallation {
  /** Version of the program's package. */
  version: ProgramVersion;
  /** After `failed`, agents start the same version as before. */
  state: "running" | "complete" | "failed";
  /** Progress, result or reason of the failure, for people. */
  message: ErrorMessage;
  /** Time at which the installation began. */
  startedAt: Instant;
}

/** Exact version of an agent program's package, for example `1.2.3`. */
export type ProgramVersion = string;

/** A project groups sessions. Stored as the entry `project` in the project's configuration scope. */
export interface Project {
  id: ProjectId;
  name: ProjectName;
  /** Description of the project. Empty if none was given. */
  description: string;
  /** Custom data of the client. The gateway only stores it. */
  metadata: Record<string, unknown>;
  /** Agent type of new sessions, unless they name another one. */
  agentType?: AgentType;
  /** Registered repository of new sessions, unless they name another one. */
  source?: SourceReference;
  /** Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. */
  settings?: SettingValues;
  /** Creation time. */
  createdAt: Instant;
  /** User who created the project. */
  createdBy: UserId;
  /** Time of the last change. */
  updatedAt: Instant;
}

/** Project ID, assigned by the gateway. */
export type ProjectId = string;

/** Display name of a project. */
export type ProjectName = string;

/** A page of projects, sorted by ID. */
export interface ProjectPage {
  /** Items of this page. */
  items: Project[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing a project. Omitted fields stay unchanged. */
export interface ProjectPatch {
  name?: ProjectName;
  /** New description of the project. */
  description?: string;
  /** Custom data of the client. Replaces the previous data as a whole. */
  metadata?: Record<string, unknown>;
  /** New agent type of new sessions; null for none. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it. */
  agentType?: AgentType | null;
  /** Short form of `source` for a repository at GitHub; null for none. */
  repository?: RepositoryReference | null;
  /** New registered repository of new sessions; null for none. Excludes `repository`. */
  source?: SourceReference | null;
  /** New mode, model and other options of new sessions; null for none. Replaces the previous ones as a whole. */
  settings?: SettingValues | null;
}

/** Text that a user sends to an agent. */
export type Prompt = string;

/**
 * Prompt of each run. Placeholders are replaced with data of the trigger, always as plain text: `{{time}}` with the planned time,
 * `{{event.subject}}` with a field of the journal's entry, `{{body.issue.title}}` with a field of a webhook's body.
 */
export type PromptTemplate = string;

/** The directory behind a single sign-on provider: its rules, and the URLs at which it reaches the gateway. */
export interface ProviderDirectory {
  /** Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false. */
  required?: boolean;
  /**
   * ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
   * group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
   */
  emergencyOwner?: UserId;
  /** Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons. */
  maxAgeMinutes?: number;
  /** Roles of groups. The first rule that matches applies. */
  groupRoles?: GroupRole[];
  /** Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`. */
  groupsClaim?: string;
  /** Further scope that a sign-in requests, if the provider sends groups only then. */
  groupsScope?: string;
  /**
   * ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
   * cannot run them, it is the owner who joined first. Responses have the ID.
   */
  successor?: UserId;
  /** URL to register at the provider for OpenID Connect Back-Channel Logout. */
  logoutUrl: string;
  /** Base URL of the SCIM 2.0 endpoints. */
  scimUrl: string;
  /** Whether the SCIM endpoints accept a token. */
  hasScimToken: boolean;
}

/** Start of single sign-on. */
export interface ProviderSignInRequest {
  /** ID of the provider. */
  providerId?: string;
  /** Address whose domain selects the provider, in place of `providerId`. */
  email?: string;
  /** Page of the gateway that the browser returns to. */
  callbackURL: string;
  /** Page that it returns to after a failure, with the query parameters `error` and `service`. */
  errorCallbackURL?: string;
}

/**
 * A check of the newest commit of a pull request, such as a job of CI.
 *
 * GitHub's jobs have the result that the page of the pull request shows. A job with `continue-on-error` still fails, and one that exceeds
 * `timeout-minutes` is cancelled. Runs that were started by hand or by a schedule are left out.
 */
export interface PullRequestCheck {
  /** Name of the check. */
  name: string;
  /** Result of the check. */
  state: "pending" | "passed" | "failed" | "skipped";
  /** Page with the details. Absent if it has none. */
  url?: string;
  /** True if it has failed but is allowed to, as by `allow_failure` at GitLab. `state` is then `skipped`. Absent otherwise. */
  optional?: boolean;
  /** True if it was cancelled before it had a result. `state` is then `skipped`. Absent otherwise. */
  cancelled?: boolean;
  /** True if it has failed or was cancelled, and the gateway can run it again. Absent otherwise. */
  canRerun?: boolean;
}

/** A comment on a pull request. */
export interface PullRequestComment {
  /** Name of the account at the server. */
  author: string;
  /** True if the account is that of a program. Absent otherwise. */
  isBot?: boolean;
  /** Text in Markdown, without HTML comments. The middle of a very long one is omitted. */
  body: string;
}

/**
 * Reviewers' comments and failed checks of a pull request. Other people have written all their texts.
 *
 * Comments that the token cannot read are left out. A reviewer's reply makes a thread new again.
 */
export interface PullRequestFeedback {
  /** The threads, including resolved ones. */
  threads: PullRequestThread[];
  /** Failed checks of the newest commit. At most 10 have a `log`. */
  checks: FailedCheck[];
}

/** Request body for merging the pull request of a session. */
export interface PullRequestMerge {
  /** The commit that the caller has reviewed, which must be the newest of the pull request. */
  commit: GitObjectId;
  /** One of `merge.methods` of the pull request; by default the first. */
  method?: MergeMethod;
  /**
   * If true and the server does not allow the merge yet, turns on its automatic merge. That requires `merge.autoMerge`. The next push of
   * the session to the branch turns it off. So does a rewind that undoes a pushed commit, which fails with `CONFLICT` if it stays on.
   * Removing the member does not: their approval of the commit stands, as in a merge queue.
   */
  auto?: boolean;
}

/** Number of a pull request within its repository. */
export type PullRequestNumber = number;

/** URL of the page of a pull request. */
export type PullRequestPage = string;

/** Request body for creating or updating the pull request of a session. */
export interface PullRequestProposal {
  /** A commit of the session. */
  commit: GitObjectId;
  /** The commit of the branch at the server that may be replaced although `commit` does not contain it. */
  replaces?: GitObjectId;
  /** If true, no hook runs. */
  skipHooks?: boolean;
  /** If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`. */
  skipSigning?: boolean;
  title: GithubTitle;
  /** Text in Markdown. Unchanged if it is omitted. */
  body?: GithubText;
  /** Branch that the changes are for. By default the one that the session began from. Unchanged if it is omitted. */
  base?: GitReference;
  /** Whether it is not ready for review yet. Unchanged if it is omitted. */
  draft?: boolean;
}

/** A comment on lines with its replies, the text of a review, or a comment on the whole pull request. */
export interface PullRequestThread {
  id: FeedbackId;
  /**
   * - `new`: it waits to be sent to the agent.
   * - `sent`: the agent has received it, except for later answers of the pull request's author or through the gateway.
   * - `resolved`: somebody has resolved it, or dismissed the review.
   * - `note`: it is sent only on request. That applies to an approval, a general comment of a bot, an answer of the pull request's author
   * or through the gateway, and comments before an approval, unless their writer still requests changes.
   */
  status: "new" | "sent" | "resolved" | "note";
  /** Result of the review whose text this is. Absent for other threads. */
  review?: "approved" | "changesRequested";
  /** File that it is about. Absent if it is about the whole pull request. */
  path?: string;
  /** Last line that it is about: in the newest commit of the pull request if the gateway finds it there, else as the server reports it. */
  line?: number;
  /** First line of a range. */
  startLine?: number;
  /** Version of the file that the lines are counted in: `old` is that of the base. Present with `line`. */
  side?: "old" | "new";
  /** Start of the text that `line` had when the thread began. Absent if it is unknown. */
  quote?: string;
  /** True if the line has changed since. Absent otherwise. */
  outdated?: boolean;
  /** True if it is open, and the gateway can resolve it. Absent otherwise. */
  canResolve?: boolean;
  /** Page of the thread. */
  url?: string;
  /** The comments, oldest first. */
  comments: PullRequestComment[];
}

/** The session's pull request was created or found, or one of its fields has changed. */
export interface PullRequestUpdated {
  type: "pull_request.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  pullRequest: SessionPullRequest;
}

/** Progress of a purge. */
export interface PurgeProgress {
  /** Name of the step that is running, for example `sessions`. New versions of the gateway add steps. */
  step: string;
  /** Reason for which the last attempt of the step failed. The gateway repeats it. Absent if it did not fail. */
  error?: string;
}

/** Answer that a notification offers as a button. */
export interface PushChoice {
  /** Text of the button. */
  label: string;
  /** Value of the field `choice` in the form that is sent to `answerPath`. */
  value: string;
}

/** Message that a browser receives by web push, as JSON. Later messages with the same `tag` replace earlier ones. */
export interface PushMessage {
  /** Identifies what the notification is about. */
  tag: string;
  /** If true, somebody has answered: remove the notification. `text` says so. */
  closed: boolean;
  /** Name of what the notification is about. */
  title: string;
  /** The question of the agent, or what has happened. Cut if it is long. */
  text: string;
  /** Path of the resource that it is about, as in `InboxEntry`. */
  subject: string;
  /** Path, below the address of the gateway, to which a form with an answer can be sent by POST. Valid for 24 hours. */
  answerPath?: string;
  /** At most two answers that can be given without seeing more. Granting a permission is not among them. */
  choices?: PushChoice[];
}

/** Result of a push. */
export interface PushReceipt {
  /** The commit of the request, or its signed copy. */
  commit: GitObjectId;
  /** Branch at the server that has the commit. */
  branch: string;
}

/** A question was answered or dismissed. */
export interface QuestionAnswered {
  type: "question_answered";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** The question. */
  requestId: RequestId;
  /** Answers by the names of the question's `fields`, or `{"optionId": …}` if an option was chosen. Absent if dismissed. */
  answers?: Record<string, unknown>;
  /** True if the question was declined, or ended without an answer. */
  dismissed: boolean;
  /** User who answered the question or stopped the turn; `system` if the question ended for another reason. */
  userId: UserId;
}

/** An answer that a user can choose for a question. */
export interface QuestionOption {
  optionId: OptionId;
  /** Label of the option. */
  name: string;
  /** Explanation of the option. */
  description?: string;
}

/** The agent asks a question. The session is `waiting` until it is answered with `answer_question`. */
export interface QuestionRequested {
  type: "question_requested";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  requestId: RequestId;
  /** Text of the question. */
  question: string;
  /** JSON Schema of the answer: an object with one property for each field to fill in. */
  fields?: Record<string, unknown>;
  /** Answers to choose from. */
  options?: QuestionOption[];
  /** Present if the question asks an AG-UI front end for the result of this call of one of its tools. */
  toolCallId?: ToolCallId;
}

/** A user changed the text of a queued turn, moved it, or withdrew it. */
export interface QueueUpdated {
  type: "queue.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** IDs of the queued turns after the change, in the order in which they will run. */
  order: TurnId[];
  /** The turn whose text was changed. Absent if no text was changed. */
  changed?: ChangedTurn;
  /** The turn that was withdrawn. Absent if none was. */
  withdrawn?: TurnId;
  /** User who made the change. */
  userId: UserId;
}

/** A turn that waits for other turns to end. */
export interface QueuedTurn {
  turnId: TurnId;
  /** The `clientTurnId` of the `run_turn` message, if it had one. */
  clientTurnId?: ClientTurnId;
  /** The prompt. */
  text: string;
  /** User who sent the prompt. */
  userId: UserId;
  /** `gateway` if the gateway has written the prompt on behalf of `userId`. A change of the text removes it. */
  writtenBy?: "gateway";
  /** Files that were sent with the prompt. */
  attachments?: Media[];
  /** True if the text is cut and the attachments are omitted, because the queued turns exceed `listBytes`. */
  truncated?: boolean;
}

/** Request body for changing a queued turn. Omitted fields stay unchanged. */
export interface QueuedTurnPatch {
  /** New prompt. */
  text?: Prompt;
  /** New position in the queue, starting at 1. A position beyond the end moves the turn to the end. */
  position?: number;
}

/** Hours in which emails, push messages and webhooks wait. The inbox is always up to date. */
export interface QuietHours {
  /** Start time, in the time zone of the settings. */
  from: TimeOfDay;
  /** End. If it is not after `from`, it is on the next day. */
  to: TimeOfDay;
  /** Whether requests of agents and approvals are sent nevertheless. */
  exceptRequests?: boolean;
}

/** State of the channels by which the caller can be reached. */
export interface ReachableChannels {
  /** Address that emails are sent to; null if there is no SMTP server, or the person has no confirmed address. */
  email: string | null;
  /** Number of browsers that have registered for push messages. */
  pushDevices: Count;
  /** Public key (VAPID) with which browsers register, in URL-safe Base64. */
  pushKey: string;
}

/** Reads the current content of a file in the session's workspace. */
export interface ReadFile {
  type: "read_file";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  path: string;
}

/** Result of the readiness probe. */
export interface Readiness {
  /** `failed` if a required dependency is unavailable. */
  status: "ok" | "failed";
  /** Results for the individual dependencies. */
  checks: DependencyCheck[];
}

/** Amount of reasoning that a model does before it answers. */
export type ReasoningEffort = "none" | "minimal" | "low" | "medium" | "high" | "xhigh" | "max";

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
export interface RecordedRun {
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
export interface RecordedRunPage {
  /** Items of this page. */
  items: RecordedRun[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A step of a run. */
export interface RecordedStep {
  name: StepName;
  /** Whether an agent works or a person decides. */
  type: "agent" | "approval";
  after: EarlierSteps;
  status: StepStatus;
  /** Session in which the agent works. Absent for approvals, and before the step has started. */
  sessionId?: SessionId;
  /** Turn of the agent. Absent before it was accepted. */
  turnId?: TurnId;
  /**
   * Answer of the agent, while the step after it waits for a decision. Absent if the caller lacks `session:read`, or cannot see a session of
   * the run.
   */
  answer?: string;
  /** Question to the person who decides. Absent before the step has started, and if the caller cannot see a session of the run. */
  question?: string;
  /** Comment of the person who has decided. Absent if there is none. */
  comment?: string;
  /** User who has decided. Absent for other steps, and if nobody has decided in time. */
  decidedBy?: UserId;
  /** Time until which somebody can decide. Absent for other steps. */
  decideUntil?: Instant;
  /** Start time. Absent if the step has not started. */
  startedAt?: Instant;
  /** End time. Absent if the step has not ended. */
  endedAt?: Instant;
  /** Cost in credits, whether or not they were charged. Absent if the step has not ended, or if its turn was free. */
  cost?: Decimal;
  /** Reason of the failure. Absent for other steps. */
  error?: RunError;
}

/** Correlation ID chosen by the client. */
export type Ref = string;

/** A registered OAuth client. It has no secret, and does not expire. */
export interface RegisteredApplication {
  /** ID of at most `oauthClientIdLength`. */
  client_id: string;
  /** Name on the consent page, which shows its first 80 characters. */
  client_name?: string | null;
  /** Addresses with `https`, with `http` on loopback, where any port matches, or with the scheme of an application. */
  redirect_uris: string[];
}

/** Web address of a remote, such as `https://github.com/acme/shop`. */
export type RemoteAddress = string;

/** Renames a session. */
export interface RenameSession {
  type: "rename_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** New display name of the session. */
  name: SessionName;
}

/** A git repository that sessions can begin with. The gateway keeps a mirror of it, from which each session gets its own clone. */
export interface Repository {
  id: RepositoryId;
  name: RepositoryTitle;
  kind: RepositoryKind;
  /** Real path of the folder, or URL of the repository. */
  location: string;
  /** Credential of the tenant with the token for the server. */
  credential?: CredentialName;
  /** Web address of the folder's remote for which the gateway's user has agreed that pull requests use their own login. */
  ownLogin?: RemoteAddress;
  /** Account of `gh` that the user has chosen for `ownLogin`. Absent if the active one is used. */
  ownLoginAccount?: GhAccount;
  /**
   * False until somebody agrees that agents and git use the repository's own hooks, MCP servers and similar settings. Meanwhile only an
   * agent uses them in which the gateway's user has trusted the folder. Absent means true.
   *
   * Consent belongs to the project, which is recognized by its first commits. If the folder has another project, this becomes false, and the
   * trust that agents have recorded stops counting. The repository also loses its commands, `copyFiles`, `ownLogin`, `acceptedVersions`,
   * permission rules and permitted hosts.
   *
   * An agent in which the user has marked the folder as untrusted never uses them. OpenCode records no trust.
   *
   * Until then, git uses the user's global settings and hooks, but only the harmless settings of a folder's own `.git/config`. This has the
   * following effects:
   * - A push fails if the folder sets `core.sshCommand`, a credential helper, a proxy or a URL rewrite, because it could reach another
   * server or use another account. The same holds for a remote that needs a helper such as `ext::`, or whose path is relative or inside
   * the folder.
   * - A commit, a push or an update fails if one of its hooks was left out, unless the request has `skipHooks`.
   * - Signing fails if the folder names a signing program, unless the request has `skipSigning`.
   * - A delivery by `merge` or `apply` fails if settings other than aliases, `hook.*` and `core.hooksPath` were left out. A branch can
   * still be delivered.
   */
  isTrusted?: boolean;
  /** Versions of pull requests that people have accepted, newest first. */
  acceptedVersions?: AcceptedVersions;
  /** Command that runs in each new clone before its first turn, such as `npm ci`. */
  setupCommand?: SetupCommand;
  /** Ignored files of a folder that each new clone gets, such as `.env`. */
  copyFiles?: CopyFiles;
  /** Command that starts the application for a preview, such as `npm run dev`. */
  runCommand?: SetupCommand;
  /**
   * Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
   * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
   */
  fixCommand?: SetupCommand;
  /** Name of the branch of each new session. By default `diminuendo/{slug}-{id}`. */
  branchPattern?: BranchPattern;
  /** Command that runs the tests and exits with 0 if they pass, such as `npm test`. */
  testCommand?: SetupCommand;
  /** Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`. */
  testPaths?: TestPaths;
  /** Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes. */
  testTimeLimitMs?: TestTimeLimit;
  workerLabels?: WorkerLabels;
  unneededFilters?: UnneededFilters;
  /** Present if finished work is reviewed automatically. */
  autoReview?: AutoReview;
  /** `mirroring` until the mirror is complete. Sessions can be created before. If it has `failed`, the next session tries again. */
  state: "mirroring" | "ready" | "failed";
  /** Progress of mirroring in percent. */
  progress?: number;
  /** Reason why mirroring has failed. If the state is `ready`: why the mirror could not be brought up to date. */
  message?: ErrorMessage;
  /** Branch that sessions begin from by default. Absent while it is unknown. */
  defaultBranch?: string;
  /** Number of files of a folder that differ from its HEAD or are untracked. Only present when a single repository is read. */
  uncommittedFiles?: Count;
  /** Paths of the first 100 of `uncommittedFiles`. */
  uncommittedPaths?: string[];
  /** User who registered the repository. */
  createdBy: UserId;
  /** Time of the registration. */
  createdAt: Instant;
}

/** A branch of a repository. */
export interface RepositoryBranch {
  /** Name of the branch. */
  name: string;
  commit: GitObjectId;
}

/** A page of branches, sorted by name. */
export interface RepositoryBranchPage {
  /** Items of this page. */
  items: RepositoryBranch[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Content of `diminuendo.json` at the top of a repository. It takes effect only after somebody has accepted it. */
export interface RepositoryFile {
  /** Address of this schema, for editors. */
  $schema?: string;
  /** Command that runs in each new clone before its first turn, such as `npm ci`. */
  setupCommand?: CommandOrBlank;
  /** Command that starts the application for a preview, such as `npm run dev`. */
  runCommand?: CommandOrBlank;
  /** Command that runs the tests and exits with 0 if they pass, such as `npm test`. */
  testCommand?: CommandOrBlank;
  /** Command that updates lock files, formats code and runs generators during a landing, such as `npm install && npm run format`. */
  fixCommand?: CommandOrBlank;
  /** Ignored files of a folder that each new clone gets, such as `.env`. */
  copyFiles?: CopyFiles;
  /** Name of the branch of each new session. By default `diminuendo/{slug}-{id}`. */
  branchPattern?: BranchPattern;
  /** Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`. */
  testPaths?: TestPaths;
  /** Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes. */
  testTimeLimitMs?: TestTimeLimit;
}

/** ID of a registered repository, assigned by the gateway. */
export type RepositoryId = string;

/**
 * Place of a repository.
 * - `folder`: a folder on the gateway's machine.
 * - `git`: any server that serves git over HTTPS.
 * - `github`, `gitlab`: a repository at that service, with pull requests and checks.
 * - `gitea`: the same at Gitea or Forgejo.
 */
export type RepositoryKind = string | "folder" | "git" | "github" | "gitlab" | "gitea";

/** Name of a repository at GitHub. */
export type RepositoryName = string;

/** Owner of a repository at GitHub: a user or an organization. */
export type RepositoryOwner = string;

/** A page of repositories, newest first. */
export interface RepositoryPage {
  /** Items of this page. */
  items: Repository[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing a repository. Omitted fields stay unchanged, and null removes a field. */
export interface RepositoryPatch {
  /** New display name. */
  name?: RepositoryTitle;
  /**
   * New path or URL, which is checked like that of a new repository of the same kind. Existing sessions then fetch from it, and push and
   * deliver to it. If the repository keeps a credential, the caller also needs `credential:manage`.
   *
   * If it has another project, or cannot be fetched within 5 seconds, the repository loses its consent as described for `isTrusted`. The
   * other fields of the request still apply.
   *
   * In existing clones, the last 20 former URLs lead to the new location too. The gateway keeps following a pull request if it has the same
   * number there.
   */
  location?: string;
  /** New credential. The caller also needs `credential:manage`. */
  credential?: CredentialName | null;
  /**
   * Web address of a remote of the folder, such as `https://github.com/acme/shop`. It agrees that pull requests there use the token that the
   * gateway's user has in `gh`, `glab` or git's credential helper, until the remote or `location` changes. Null withdraws that. The caller
   * also needs `credential:manage`. Fails with `FORBIDDEN` outside of development mode.
   *
   * Set it also if the web address of the server differs from its SSH host. If the login of `glab` has expired, it gets one attempt to
   * refresh it. Without `ownLogin`, pull requests use the token of the GitHub integration, or of a registered repository at that server.
   */
  ownLogin?: RemoteAddress | null;
  /**
   * Account of `gh` for the folder's pull requests, and for its pushes and fetches over HTTPS, at the host of `ownLogin`. Null selects the
   * active account. It requires `ownLogin` and the same rights, and ends with it. If the host denies a push or a pull request, the error has
   * a detail `may be NAME` for `/body/ownLoginAccount` for each other account.
   *
   * SSH keeps using the user's key, and the active account of `gh` does not change.
   */
  ownLoginAccount?: GhAccount | null;
  /** New command for new clones, and for sessions in which none has succeeded. */
  setupCommand?: SetupCommand | null;
  /** New list of ignored files for new clones. It may be empty. */
  copyFiles?: CopyFiles;
  /** New command that starts the application. */
  runCommand?: SetupCommand | null;
  /** New pattern for the branches of new sessions. */
  branchPattern?: BranchPattern | null;
  /** New command that runs the tests. */
  testCommand?: SetupCommand | null;
  /** New command that updates lock files, formats code and runs generators. An open landing gets it with its next approval. */
  fixCommand?: SetupCommand | null;
  /** New patterns of test files. An empty list restores the default. */
  testPaths?: TestPaths;
  /** New time limit of a test run, in milliseconds. */
  testTimeLimitMs?: TestTimeLimit | null;
  /** New settings for automatic reviews, with all fields. */
  autoReview?: AutoReview | null;
  /** New labels, which apply when a session next gets a worker. An empty list removes them. */
  workerLabels?: WorkerLabels;
  /** New names of the filters that files do not need. An empty list removes them. */
  unneededFilters?: UnneededFilters;
  /** The `hash` of a proposal that a person has accepted or dismissed. It changes no setting: to accept them, send them too. */
  reviewedSetup?: ContentHash;
  /** Gives or withdraws the consent for the repository's own branches. False also withdraws that for all versions of pull requests. */
  isTrusted?: boolean;
  /** Versions from a `TrustRequest` that a person has accepted. They are added, and the repository keeps the newest 100. */
  acceptedVersions?: AcceptedVersions;
}

/**
 * A repository at GitHub, as a short form of a `SourceReference`.
 *
 * The gateway looks it up through the tenant's GitHub integration, and registers it unless it is registered. That needs no
 * `integration:manage`. The new repository is named `owner/name`, has no credential and no commands, and is not trusted. The request fails
 * with `INTEGRATION_NOT_CONNECTED` if GitHub is not connected, with `NOT_FOUND` if the repository or `ref` does not exist, and with
 * `CONFLICT` if the tenant cannot register more `repositories`.
 *
 * If the owner has renamed a registered repository, naming it by its former name updates its location.
 *
 * A project or an import can name a repository before GitHub is connected. Its location then has the server `github.invalid`, until it is
 * used with a connection.
 */
export interface RepositoryReference {
  owner: RepositoryOwner;
  name: RepositoryName;
  /** Branch or tag to check out. By default the repository's default branch. */
  ref?: GitReference;
}

/**
 * Settings by which the clones of a repository are prepared, started and tested.
 *
 * The set-up command runs in bash, or in `sh` if there is no bash. If a turn is stopped during the command, the next turn runs it again.
 * After a failure, it also runs again once somebody permits a host in that session. A session without a command gets the repository's new
 * one when its agent next starts.
 *
 * The result of a single `npm ci` or `npm install` is saved, once for each user and repository. The command runs again after a day or a
 * restart of the machine. It also runs again if a `package.json`, the lock file, an `.npmrc`, the variables of npm and Node.js, the version
 * of Node.js or the sandbox's hosts differ. Nothing is saved if the command changes the lock file, installs a local archive, or writes the
 * workspace's path into a package. Nothing is saved either in a session that is from a pull request, or has edited files or an open
 * terminal.
 *
 * `copyFiles` copies at most 1,000 files and 100 MiB, and no symlink that leaves the folder. The copies stay out of commits and
 * checkpoints.
 */
export interface RepositorySetup {
  /** Command that runs in each new clone before its first turn, such as `npm ci`. */
  setupCommand?: SetupCommand;
  /** Ignored files of a folder that each new clone gets, such as `.env`. */
  copyFiles?: CopyFiles;
  /** Command that starts the application for a preview, such as `npm run dev`. */
  runCommand?: SetupCommand;
  /**
   * Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
   * copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
   */
  fixCommand?: SetupCommand;
  /** Name of the branch of each new session. By default `diminuendo/{slug}-{id}`. */
  branchPattern?: BranchPattern;
  /** Command that runs the tests and exits with 0 if they pass, such as `npm test`. */
  testCommand?: SetupCommand;
  /** Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`. */
  testPaths?: TestPaths;
  /** Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes. */
  testTimeLimitMs?: TestTimeLimit;
}

/** Display name of a repository. */
export type RepositoryTitle = string;

/** Result of fetching the upstream of a folder. */
export interface RepositoryUpstream {
  /** Absent if the branch has none, outside of development mode, and for a repository that is not a folder. */
  upstream?: UpstreamBranch;
}

/** Data of entries about questions and permission requests. */
export interface RequestData {
  turnId: TurnId;
  requestId: RequestId;
}

/** ID of a question or permission request from an agent. Unique within the session. */
export type RequestId = string;

/** State of a slow request whose work has not ended. */
export interface RequestProgress {
  /** Current step as a short text for people, such as `Running the hook pre-push`. */
  step: string;
  /** Last lines that the programs of this step have printed, without secrets. */
  output: string[];
  /** Time since the work began, in milliseconds. */
  elapsedMs: Count;
}

/**
 * Changes the size of the terminal of a process, for all attached connections. Fails with `INVALID_STATE` if the process has exited. Counts
 * towards `processInputsPerWindow` instead of `messagesPerWindow`.
 */
export interface ResizeProcess {
  type: "resize_process";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  processId: ProcessId;
  columns: TerminalColumns;
  rows: TerminalRows;
}

/**
 * Restores a stored version of a file. It becomes the newest version, and `file_restored` reports it. The agent is not informed. Fails
 * with `TURN_IN_PROGRESS` while a turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
 *
 * It replaces symlinks that are in its way, but no other files. A version without a `mode` gets the permissions of the present file.
 */
export interface RestoreFile {
  type: "restore_file";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** Path of the file, relative to the workspace. */
  path: string;
  /** Version to restore, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown. */
  iteration: Iteration;
}

/** A resumable upload. */
export interface ResumableUpload {
  /** ID of the upload, and of the file that it becomes. */
  id: FileId;
  /** Name of the file. */
  name: string;
  /** Size of the file in bytes. */
  size: Count;
  /** Number of bytes that the gateway has. Equals `size` only when the file exists. */
  offset: Count;
  /** The `fingerprint` of `Upload-Metadata`, by which a client recognizes its upload after a restart. */
  fingerprint?: string;
  /** User who began the upload. */
  createdBy: UserId;
  /** Time at which the upload began. */
  createdAt: Instant;
  /** Time at which the upload is discarded unless more data arrives. A finished file stays. */
  expiresAt: Instant;
}

/** A page of unfinished uploads, newest first. */
export interface ResumableUploadPage {
  /** Items of this page. */
  items: ResumableUpload[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A new gateway takes over an agent. The host repeats all inputs whose events are not committed. */
export interface ResumeHostedAgent {
  type: "resume";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Sequence number of the last committed event of the session. */
  seq: number;
}

/**
 * Number of days since the last use of a session, which is the latest `updatedAt` of it, its attempts and its reviewers. A turn, a rename,
 * and archiving or unarchiving by hand count as use. So does an import, although it keeps `updatedAt`. Reading, and archiving by a policy,
 * do not.
 */
export type RetentionDays = number;

/**
 * Times after which the gateway archives and deletes unused sessions, once a day. Those of a tenant are its settings
 * `retention.archiveAfterDays` and `retention.deleteAfterDays`. Unknown fields fail with `INVALID_MESSAGE`.
 *
 * Setting a tenant's policy needs `config:manage` and `session:manage`, and also `session:archive` to archive or `session:delete` to
 * delete. An import never sets it, and it does not apply while the tenant is suspended or archived.
 *
 * An automation's policy covers the sessions that its runs have created for its present creator, also while it is paused. It applies only
 * while that creator has `session:archive` or `session:delete_own`, as the policy needs.
 *
 * The audit log shows the actor `system`, with the correlation ID `retention` or the ID of the automation.
 */
export interface RetentionPolicy {
  /** Days without use after which a session is archived. By default never. */
  archiveAfterDays?: RetentionDays;
  /** Days without use after which a session is deleted permanently, whether or not it is archived. By default never. */
  deleteAfterDays?: RetentionDays;
}

/**
 * Effects that a retention policy would have now. The counts include private sessions. For an automation with more than 20 such sessions,
 * the counts and the list may include some that stay because a person has continued them.
 */
export interface RetentionPreview {
  /** Policy that was previewed. */
  policy: RetentionPolicy;
  /** Saved policy of the tenant. It also applies to the sessions of automations. */
  tenantPolicy: RetentionPolicy;
  /** Number of sessions that would be archived. */
  archiveCount: Count;
  /** Number of sessions that would be deleted. */
  deleteCount: Count;
  /** Number of sessions that are old enough, but stay because an agent, a queued turn, a landing or an automation needs them. */
  keptCount: Count;
  /** Up to 1,000 of the sessions that would be archived or deleted and that the caller can see, the longest unused first. */
  sessions: ExpiredSession[];
}

/** Request body for previewing a retention policy. */
export interface RetentionPreviewRequest {
  /** Policy to preview. By default the saved one. */
  policy?: RetentionPolicy;
}

/** Jobs that run again. */
export interface RetriedJobs {
  /** Number of jobs. */
  count: Count;
}

/** A second agent's review of the changes of a session. */
export interface Review {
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

/** Data of a journal entry about a review. */
export interface ReviewEntry {
  reviewId: ReviewId;
}

/** The reviewer, size and terms that a review would have. */
export interface ReviewEstimate {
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

/** ID of a review, assigned by the gateway. */
export type ReviewId = string;

/** Text of a user that accompanies a review or its findings. */
export type ReviewNote = string;

/** A page of reviews, newest first. */
export interface ReviewPage {
  /** Items of this page. */
  items: Review[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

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
export type ReviewState = "reviewing" | "waiting" | "testing" | "ready" | "fixing" | "confirming" | "stopped" | "failed";

/** A review of this session was started or has changed. Read the review for its findings. */
export interface ReviewUpdated {
  type: "review.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  reviewId: ReviewId;
  state: ReviewState;
}

/** The last message of a reviewer. */
export interface ReviewerAnswer {
  /** The findings, most severe first. Empty if there are none. */
  findings: ({
    /** File that the claim is about, relative to the repository. */
    path: string;
    /** Line in the reviewed version of the file. Absent for the whole file. */
    line?: number;
    /** `high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity. */
    severity: "high" | "medium" | "low";
    /** The fault and the case in which it occurs, in one to three sentences. */
    claim: string;
    /** New test file that fails because of this fault alone. Absent if the claim is not about behaviour. */
    testPath?: string;
  })[];
}

/** Name of an account at the server of a repository, or `ORGANIZATION/TEAM`. */
export type ReviewerName = string;

/** Request body for requesting a review. */
export interface ReviewerSelection {
  /** People and teams to ask. Somebody who has reviewed already is asked again. */
  reviewers: ReviewerName[];
}

/** Request body for rewinding turns. */
export interface Rewind {
  /** First turn to rewind. */
  turnId: TurnId;
  /**
   * Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
   * rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
   */
  confirm?: boolean;
}

/**
 * Effects that a rewind would have on the workspace as it is now.
 *
 * The ignore rules from before the turn decide which folders are ignored. Such a folder gets its deleted files back, within `ignoredFiles`
 * and `ignoredBytes`, and keeps its new ones.
 *
 * If a rewound turn has created a nested repository, its `.git`
 * stays. Private files and folders get their permissions back, and files in read-only folders are restored like any others. A large file
 * that was only moved is moved back. If the gateway is killed during a rewind, the next rewind completes it.
 */
export interface RewindPreview {
  /** Files that it would delete. `.git` is the repository that a rewound turn has created. */
  deleted: AffectedFiles;
  /** Files that would get their earlier content or mode, or be created again. */
  restored: AffectedFiles;
  /**
   * Files that would stay as they are, because their earlier state is unknown or not stored.
   *
   * These are:
   * - Files that had no version, because they were placed between turns, moved out of an ignored folder, unreadable, or beyond
   * `workspaceFiles`.
   * - Files that a turn has written in a folder which it no longer ignores.
   * - Files of an ignored folder that were changed, or that were deleted and are too large. A path that ends with a slash is a
   * folder with too many files, which was deleted wholly or in part.
   * - Files that were written between turns, and that only a rewound turn has made git ignore.
   * - Files that only the last turn has changed, if a crash of the gateway has ended that turn.
   * - Files above 100 MiB that were changed or deleted. Other files of that size then stay too, because one of them may be an archive of
   * it.
   * - For turns whose `file_changed` events have no `earlier`: files that were ignored before the turn or are older than it, and all files
   * if versions were skipped.
   */
  left: AffectedFiles;
  /** Commits that would no longer be checked out, newest first, at most `rewindPreviewCommits`. */
  commits: CommitSummary[];
  /**
   * Commits of `commits` that were pushed or delivered. They stay where they went.
   *
   * The push of an agent is known only after the repository's mirror has fetched it.
   */
  deliveredCommits: GitObjectId[];
  /** Branch that would be checked out. Present if it is another one than now. */
  branch?: string;
  /** Number of turns before the given one that would be rewound too. Absent if there are none. See `turn_started`. */
  earlierTerminalTurns?: Count;
}

/**
 * Rewinds a turn and all later ones. The conversation and the files of the workspace are then as before that turn, and the agent does
 * not remember the rewound turns. `session_rewound` reports it, followed by a `file_restored` for each changed file. The log keeps all
 * events. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no such turn.
 */
export interface RewindSession {
  type: "rewind_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** First turn to rewind. */
  turnId: TurnId;
  /**
   * Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
   * rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
   */
  confirm?: boolean;
}

/**
 * Time in any form of RFC 3339, for example `2026-01-31T12:00:00Z` or `2026-01-31T13:00:00.123456+01:00`. Digits beyond milliseconds are
 * dropped.
 */
export type Rfc3339Time = string;

/** Role of a member in a tenant. */
export type Role = "owner" | "admin" | "billing_admin" | "member" | "viewer";

/** A role that members of the tenant can have. */
export interface RoleDefinition {
  name: RoleName;
  /** Purpose of the role. Empty if none was given. */
  description: string;
  /** Permissions that the role grants. */
  permissions: Permission[];
  /** Whether the role is predefined. Predefined roles cannot be changed. */
  predefined: boolean;
}

/** A page of roles: the predefined ones from the most to the least privileged, then the custom ones by name. */
export interface RoleDefinitionPage {
  /** Items of this page. */
  items: RoleDefinition[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Name of a role: a predefined one, such as `member`, or a custom one. */
export type RoleName = string;

/** A room with its definition. */
export interface Room {
  id: RoomId;
  name: RoomName;
  description?: RoomDescription;
  /** Maximum number of people. Absent if there is no limit. */
  maxSize?: RoomCapacity;
  /** Audience of the room. */
  visibility: RoomVisibility;
  /** Users who are invited, if the room is private. */
  members: RoomMembers;
  /** Events that clients receive unless they choose others. */
  defaultSubscriptions: RoomSubscriptions;
  syncHistoryOnJoin: RoomJoinHistory;
  /** Events that the room accepts. */
  events: RoomEventDefinitions;
  /** Agents that take part. */
  agents: RoomAgents;
  /** User who has changed `agents` last, and for whom they work. Absent if nobody has. */
  agentsSetBy?: UserId;
  /** Whether the room comes from `ROOMS_FILE`. Clients cannot change or delete such a room. */
  predefined: boolean;
  /** User who created the room. Absent for a predefined one. */
  createdBy?: UserId;
  /** True if the creator was removed from the tenant. If they join again, they need an invitation to a private room, as others do. */
  excludesCreator?: boolean;
  /** Creation time. Absent for a predefined room. */
  createdAt?: Instant;
  /** Time of the last change. Absent for a predefined room. */
  updatedAt?: Instant;
}

/**
 * ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
 * members send events of any name to it without joining. It stores the last 100.
 */
export type RoomAddress = string;

/** An agent that takes part in a room. Events become turns of its session, and its answers events from `agent:` and its type. */
export interface RoomAgent {
  /** Agent type, unique in the room. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it. */
  agentType: AgentType;
  /**
   * Names of the events that start a turn; `*` for all. Droppable events and those of agents start none. With `visitors`, `*` stands only
   * for the events of visitors and those named `answerEvent`, so that an answer cannot reveal other events of members. Name those to add them.
   */
  events: RoomEventFilter[];
  /** Name of the event that contains an answer. The room has to accept it, with data that has only a `text`. */
  answerEvent: RoomEventName;
  /** Text that the agent receives in each turn, before the events. */
  instructions?: string;
  /** Lets events of visitors start turns, within this budget. Without it, the agent does not receive their events. */
  visitors?: VisitorBudget;
}

/** Failure of an agent in a room. */
export interface RoomAgentError {
  /** Code of the error. */
  code: ErrorCode;
  /** Description for people. */
  message: string;
  /** Time of the failure. */
  at: Instant;
}

/** State of an agent in a room. */
export interface RoomAgentState {
  agentType: AgentType;
  /** Whether it is answering. */
  working: boolean;
  /** Number of events that wait for its next turn. */
  waitingEvents: Count;
  /** Session in which it works. Absent before its first turn. */
  sessionId?: SessionId;
  /** Reason why its last turn has led to no answer. Absent if that turn has not failed. */
  error?: RoomAgentError;
}

/**
 * Agents that take part in a room. Changing them requires `session:create` and `session:write`. In a private room, their sessions are
 * private to the user for whom they work.
 */
export type RoomAgents = RoomAgent[];

/** Maximum number of people in a room at the same time. Each counts once, whatever the number of connections. */
export type RoomCapacity = number;

/** A room was deleted, or the caller may not see it any longer. The connection has left it. */
export interface RoomDeleted {
  type: "room_deleted";
  roomId: RoomAddress;
}

/** Description of the purpose of a room or an event. */
export type RoomDescription = string;

/** An event of a room. It is committed before it is sent, and all clients receive the events of a room in the same order. */
export interface RoomEvent {
  type: "room_event";
  roomId: RoomAddress;
  /** Sequence number in the log of the room. Numbers are missing where the client does not subscribe to an event, or it was removed or dropped. */
  seq: Seq;
  /** Time of the event. */
  ts: UnixMillis;
  /** Name of the event. */
  event: RoomEventName;
  /** Sender, set by the gateway: the ID of a user, or `agent:` and an agent type. */
  from: UserId;
  /** Content of the event. */
  data: unknown;
  /** Additional data of the sender, which no schema has checked. */
  meta?: Record<string, unknown>;
  clientEventId?: ClientEventId;
}

/** An event that a room accepts. */
export interface RoomEventDefinition {
  /** Name of the event, unique in the room; `*` for all names without their own definition. */
  name: RoomEventFilter;
  description?: RoomDescription;
  /**
   * JSON Schema (draft 2020-12) that `data` has to match. `format` is not checked. References and the keywords `pattern`,
   * `patternProperties` and `uniqueItems` fail with `INVALID_MESSAGE`, because checking them can take very long. So does a new schema with a
   * misspelt constraint, or with unknown keywords and no constraint but `type`.
   */
  schema?: Record<string, unknown>;
  /** Storage of these events. */
  history?: RoomHistory;
  /**
   * Whether the event is reserved for the backend; false by default. Only the room's agents, callers with `room:manage`, and its creator
   * with `room:create` can send it. For all others, including visitors, it fails with `FORBIDDEN`.
   */
  backendOnly?: boolean;
  /**
   * Whether the event may be lost so that it does not delay others, like the position of a cursor; false by default. Slow clients skip it,
   * replays and pages omit it, and a connection has a separate `triggersPerWindow` for such events. Fails with `INVALID_MESSAGE` if it has a
   * `history`, or if an agent names it.
   */
  droppable?: boolean;
}

/** Events that a room accepts. An empty list rejects all. */
export type RoomEventDefinitions = RoomEventDefinition[];

/** Name of an event in a room, or `*` for any. */
export type RoomEventFilter = string;

/** Name of an event in a room. */
export type RoomEventName = string;

/** A page of the events of a room. */
export interface RoomEventPage {
  /** Items of this page. */
  items: RoomEvent[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Sequence number of the last event of the room; 0 if there is none. */
  lastSeq: Count;
  /** Epoch of the room's log. */
  epoch: Epoch;
}

/**
 * Rights of a visitor in a room, which may be private, and need not exist yet. If the room exists when the token is issued, they end with
 * its deletion: requests for a later room with the same ID fail with `ROOM_NOT_FOUND`. Otherwise they apply to any room with this ID.
 */
export interface RoomGrant {
  roomId: RoomId;
  /** Names of the events that the visitor may send; `*` for all. Others fail with `FORBIDDEN`. */
  send: RoomEventFilter[];
  /** Names of the events that the visitor may receive, live or stored; `*` for all. */
  receive: RoomEventFilter[];
  /** Whether the visitor learns who else is in the room; false by default. */
  presence?: boolean;
}

/** Storage of the events of a name. Without it, events are kept for `roomRetention`, so that clients can resume. */
export interface RoomHistory {
  /** Whether the room stores these events. */
  enabled: boolean;
  /** Number of newest events that the room stores. */
  limit: number;
}

/** ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed. */
export type RoomId = string;

/** Number of stored events that clients receive when they join, of all names together; 0 for none. */
export type RoomJoinHistory = number;

/** The connection has joined a room. */
export interface RoomJoined {
  type: "room_joined";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  roomId: RoomAddress;
  /** The room at the time of joining. */
  room: RoomSummary;
  /** Epoch of the room's log. A room that is deleted and created again, or restored from a backup, has another one. */
  epoch: Epoch;
  /** Sequence number of the last event of the room; 0 if there is none. */
  lastSeq: Count;
  /**
   * Events that follow.
   * - `live`: only new events, because no `afterSeq` was given.
   * - `continued`: the events after `afterSeq`.
   * - `reset`: all events that the room still stores, because the cursor does not belong to this log, or an event after it was removed
   * that the client subscribes to. The client MUST discard the events that it has stored.
   */
  resume: "live" | "continued" | "reset";
  /** Names of the events that the connection receives. */
  events: RoomSubscriptions;
  /** People and agents in the room, including the caller; at most `roomNamedPeople`. `room.size` is the full number of people. */
  participants: RoomParticipant[];
  /** Stored events, newest first, within `eventsPageBytes` and `jsonValues`. Only with `syncHistoryOnJoin`, if `resume` is `live`. */
  history?: RoomEvent[];
  /** For each of the room's definitions of events, whether it is droppable; `*` stands for other names. Absent if none is. */
  droppable?: Record<string, boolean>;
}

/** Users who are invited to a private room. */
export type RoomMembers = UserId[];

/** Display name of a room. */
export type RoomName = string;

/** A page of rooms, sorted by ID. */
export interface RoomPage {
  /** Items of this page. */
  items: RoomSummary[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A person in a room, counted once whatever the number of connections, or an agent of the room. */
export interface RoomParticipant {
  /** ID of the user, or `agent:` and an agent type. */
  userId: UserId;
}

/** A page of the people and agents in a room, sorted by ID. */
export interface RoomParticipantPage {
  /** Items of this page. */
  items: RoomParticipant[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Number of people in the room. Agents do not count. */
  size: Count;
  /** State of all agents of the room. Absent if it has none. */
  agents?: RoomAgentState[];
}

/** Request body for changing a room. Omitted fields stay unchanged; lists are replaced as a whole. */
export interface RoomPatch {
  name?: RoomName;
  /** New description; null to remove it. */
  description?: RoomDescription | null;
  /** New maximum number of people; null for no limit. People who are in the room stay. */
  maxSize?: RoomCapacity | null;
  /** New audience. People who may not see the room any longer receive `room_deleted`. */
  visibility?: RoomVisibility;
  /** Users who are invited, if the room is private. */
  members?: RoomMembers;
  /** Events that clients receive who join from now on, unless they choose others. */
  defaultSubscriptions?: RoomSubscriptions;
  syncHistoryOnJoin?: RoomJoinHistory;
  /** Events that the room accepts from now on. */
  events?: RoomEventDefinitions;
  /** Agents that take part from now on. */
  agents?: RoomAgents;
}

/**
 * People have entered or left a room. Changes that follow each other quickly are reported together. Somebody whose last connection is lost
 * leaves after `roomAbsence`, so a short break is not a change. A change can repeat what `room_joined` has reported.
 */
export interface RoomPresence {
  type: "room_presence";
  roomId: RoomAddress;
  /** Number of people in the room. */
  size: Count;
  /** People who have entered. Absent if the room holds more than `roomNamedPeople`. */
  joined?: RoomParticipant[];
  /** People who have left. Absent if the room holds more than `roomNamedPeople`. */
  left?: RoomParticipant[];
}

/** An event of a room's stream. */
export type RoomStreamEvent = RoomJoined | RoomEvent | RoomSynced | RoomPresence | RoomDeleted | ServerShutdown | Error;

/** Names of the events that a client receives; `*` for all. */
export type RoomSubscriptions = RoomEventFilter[];

/** A room or an inbox with the number of people in it. */
export interface RoomSummary {
  id: RoomAddress;
  name: RoomName;
  description?: RoomDescription;
  /** Number of people in the room. */
  size: Count;
  /** Maximum number of people. Absent if there is no limit. */
  maxSize?: RoomCapacity;
  /** Audience of the room. */
  visibility: RoomVisibility;
  /** Names of the events that the room accepts; `*` for any. */
  eventNames: RoomEventFilter[];
  /** Whether clients cannot change or delete it: true for a room of `ROOMS_FILE`, and for an inbox. */
  predefined: boolean;
  /** User who created the room. Absent for a predefined one. */
  createdBy?: UserId;
}

/** All events that the client has missed in a room were sent. Later ones are live. */
export interface RoomSynced {
  type: "room_synced";
  roomId: RoomAddress;
  /** The client has everything up to this sequence number. Pass it, or that of a later event, as `afterSeq` to resume. */
  seq: Count;
}

/** A token that admits a visitor to certain rooms, and to nothing else. */
export interface RoomToken {
  /** The token, which begins with `dimrt.`. Clients send it like an access token. */
  token: string;
  /** ID of the visitor in rooms: `visitor:` and the `visitorId`. */
  userId: UserId;
  /** Time at which the token expires; at the latest when the API key of its issuer does. */
  expiresAt: Instant;
  /** Time until the token expires, in milliseconds. */
  expiresInMs: Count;
}

/** Request body for revoking the room tokens of a visitor. */
export interface RoomTokenRevocation {
  visitorId: VisitorId;
}

/** Audience of a room. */
export type RoomVisibility = "public" | "private";

/**
 * Content of the file named by `ROOMS_FILE`: predefined rooms by their ID.
 *
 * The file may have comments, and `diminuendo doctor` checks it. A predefined room hides a stored room with the same ID. If a room is
 * removed from the file, its events stay, and return with the room.
 */
export type RoomsFile = Record<string, PredefinedRoom>;

/** Cause of a run: a trigger, or a user who has started it. */
export type RunCause = "schedule" | "interval" | "event" | "webhook" | "user";

/**
 * Reason why a run has failed.
 *
 * A run or step also fails with `OUTPUT_INVALID` if a push to the repository of its project fails. A later successful push makes up for
 * that, except for a tag or a deletion that the gateway has rejected. Pushes to other repositories do not count. No push counts with the
 * post `pullRequest`, where the gateway pushes the work itself.
 */
export interface RunError {
  /**
   * Code of the turn's error. `UPSTREAM_TIMEOUT` if the run exceeded `timeoutMinutes`, `BUDGET_EXCEEDED` if it exceeded a cost limit,
   * `OUTPUT_INVALID` if the `stopReason` of its `turn_complete` is not `end_turn`, or that event has an `emptyReason`.
   */
  code: ErrorCode;
  message: ErrorMessage;
}

/**
 * Reason why a queued run does not start.
 * - `pause`: the automation is paused. The run starts when it is resumed.
 * - `dailyLimit`: `maxRunsPerDay` or `maxCostPerDay` is reached.
 * - `overload`: the run repeats one whose provider was overloaded, after a delay.
 */
export type RunHold = "pause" | "dailyLimit" | "overload";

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
export type RunStatus = "queued" | "running" | "waiting" | "succeeded" | "failed" | "cancelled" | "skipped" | "missed";

/**
 * Runs a turn: sends a prompt to the session's agent and starts the agent if necessary. The reply `ack` means that the
 * turn is accepted and recorded; it is sent before the turn's `turn_started`. Each turn has exactly one `turn_started`
 * and exactly one end: `turn_complete`, `turn_stopped` or `turn_error`. Fails with `SESSION_ARCHIVED` if the session is
 * archived.
 */
export interface RunTurn {
  type: "run_turn";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /** Prompt for the agent. */
  text: Prompt;
  /**
   * Idempotency key chosen by the client, unique for each turn of the session. If it was used before, no new turn
   * starts and the reply names the earlier turn with `duplicate: true`. A client that lost its connection can therefore
   * send the message again.
   */
  clientTurnId?: ClientTurnId;
  /**
   * Action to take if another turn is running or queued.
   * - `reject`: fail with `TURN_IN_PROGRESS`, unless the only other turn is being stopped or was started by the agent.
   * - `queue`: run this turn after those accepted earlier. Queued turns survive a restart of the gateway.
   * - `interrupt`: stop the running turn and run this one before the queued turns.
   *
   * `queue` and `interrupt` fail with `QUEUE_FULL` if `queuedTurns` turns are queued; the running turn is then not
   * stopped.
   */
  whenBusy?: "reject" | "queue" | "interrupt";
  /** Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such. */
  writtenBy?: "gateway";
  /**
   * Behaviour at a usage limit of the agent.
   * - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
   * - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
   */
  whenLimited?: "wait" | "fail";
  /** Files to send with the prompt. */
  attachments?: Attachment[];
}

/** The running turn of a session, without its text. */
export interface RunningTurn {
  turnId: TurnId;
  /** Start of the turn, in Unix milliseconds. */
  startedAt: UnixMillis;
  /** True while no worker can take the turn, as `agent.starting` reports with `workerLabels`. Absent otherwise. */
  isWaitingForWorker?: boolean;
}

/** A reason why sessions with a sandbox are not fully isolated. */
export interface SandboxException {
  kind: SandboxExceptionKind;
  /** Description of the exception and its reason. */
  cause: string;
  /** Steps by which the operator ends the exception. */
  remedy: string;
}

/**
 * Kind of an exception: `network` for the machine's network, `agent_folder` for a folder that the agent's entry names in place of a home
 * folder, `exempt_agent` for another agent that runs without a sandbox,
 * `unknown_gateway` for a gateway of the cluster that has not reported its state. Later versions may add others.
 */
export type SandboxExceptionKind = string | "network" | "agent_folder" | "exempt_agent" | "unknown_gateway";

/** The sandbox is ready. */
export interface SandboxInit {
  type: "sandbox.init";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Turn that needs the sandbox. */
  turnId?: TurnId;
  /** ID of the sandbox. */
  sandboxId: string;
  /** Human-readable status message. */
  message?: string;
}

/**
 * The programs of a session have exceeded a limit of its sandbox. The turn continues unless its agent was killed: it then fails with
 * `AGENT_FAILED` or `AGENT_UNAVAILABLE` and this `message`, and the next turn starts the agent again.
 *
 * The whole sandbox is killed if temporary files are the cause, or at the fourth time within 10 seconds.
 */
export interface SandboxLimitExceeded {
  type: "sandbox.limit_exceeded";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** The running turn. Absent if a program in the background has exceeded the limit between turns. */
  turnId?: TurnId;
  /**
   * - `processes`: processes and threads.
   * - `memory`: memory of the processes, and temporary files. The limit is lower while the sessions of a gateway use up its memory.
   * - `disk`: the session has written to a disk whose free space is below the reserve.
   */
  resource: "processes" | "memory" | "disk";
  /** Maximum number of processes and threads, maximum bytes of memory, or bytes that must stay free on the disk. */
  limit: Count;
  /**
   * - `program`: one program was killed, with those that it had started.
   * - `sandbox`: all programs were killed, including the agent, and the temporary files were deleted.
   * - `nothing`: the program that wrote to the disk had already finished.
   */
  killed: "program" | "sandbox" | "nothing";
  /** Name that the killed program had given itself. Present if `killed` is `program`. */
  program?: string;
  /** Setting that changes the limit: a variable such as `SANDBOX_MEMORY`, or a field of the agent's entry such as `sandbox.memory`. */
  setting: string;
  /** Explanation of all this for users. */
  message: ErrorMessage;
}

/** A sandbox is being created for the agent. */
export interface SandboxProvisioning {
  type: "sandbox.provisioning";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Turn that needs the sandbox. */
  turnId?: TurnId;
  /** ID of the sandbox. */
  sandboxId: string;
  /** Human-readable status message. */
  message?: string;
}

/** The sandbox was removed. */
export interface SandboxRemoved {
  type: "sandbox.removed";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** Turn during which the sandbox was removed. */
  turnId?: TurnId;
  /** ID of the sandbox. */
  sandboxId: string;
  /** Human-readable status message. */
  message?: string;
}

/**
 * State of an agent's sandboxes: `active` if its sessions have one, `off` if the gateway uses none, `unavailable` if the gateway's machine
 * cannot start one, `exempt` if the agent's entry runs without one. Later versions may add others.
 */
export type SandboxState = string | "active" | "off" | "unavailable" | "exempt";

/** A workspace file after it was saved. */
export interface SavedFile {
  /** Path of the file that was written. It differs from the requested path if that leads through a symlink. */
  path: WorkspacePath;
  /** Size in bytes. */
  size: Count;
  hash: ContentHash;
}

/**
 * Starts runs by the clock of a time zone. When the clock goes forward, times that do not exist run when the gap ends. When it goes back, times
 * that occur twice run once. Patterns for every hour, or every second hour and so on, follow real time instead.
 */
export interface ScheduleTrigger {
  type: "schedule";
  cron: CronPattern;
  /** Time zone of the pattern. */
  timeZone: TimeZone;
}

/**
 * The token by which a directory calls the SCIM endpoints, which RFC 7644 defines. Every request below `scimUrl` needs it, and it is valid
 * nowhere else. Any other token gets the status 401 there, or 429 beyond `authenticationAttempts`.
 */
export interface ScimToken {
  /** Base URL of the SCIM 2.0 endpoints. */
  scimUrl: string;
  /** Bearer token. It is returned only once. */
  token: string;
}

/** A change of the screen of a terminal. */
export interface ScreenUpdate {
  /** Output with the escape sequences of xterm. Empty if only the size has changed. */
  data: string;
  /** Width for which the output was written. */
  columns: TerminalColumns;
  /** Height for which the output was written. */
  rows: TerminalRows;
  /** True if `data` draws the whole screen and its scrollback. Reset the terminal before writing it. */
  snapshot?: boolean;
}

/** Work in a session that is found as a message. */
export type SearchActivity = "tool_call" | "file_change";

/** Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first. */
export interface SearchFacets {
  /** Kinds of the results. */
  type: FacetCount[];
  /** Agents of the sessions and automations. */
  agentType: FacetCount[];
  /** Projects of the sessions and automations. */
  projectId: FacetCount[];
  /** Users who wrote, created or caused the results. */
  userId: FacetCount[];
  /** Months in UTC, for example `2026-01`. */
  month: FacetCount[];
}

/** A search result. */
export interface SearchHit {
  type: SearchType;
  /** Path of the resource, as in the journal: for example `sessions/{sessionId}`, `files/{fileId}` or `settings/{key}`. */
  subject: string;
  /** Name of the resource. For a message, the name of its session; for an entry, its type. */
  title: MarkedText[];
  /** Part of the text around the matches, in one line. An ellipsis stands for omitted text. Empty if the resource has only a name. */
  snippet: MarkedText[];
  /** Cause of the match: the words of the query, or only a similar meaning. */
  matchedBy: "words" | "meaning";
  /** Time of the message or entry, of the creation of a session or file, or of the last change of other resources. */
  time: Instant;
  /** Session of a result of the type `session` or `message`. */
  sessionId?: SessionId;
  /** Turn of a message. */
  turnId?: TurnId;
  /** For a message, the `seq` of its event, or of the first event of its activity. For an entry, its `sequence`. */
  seq?: Seq;
  /** Author of a message. */
  role?: "user" | "agent";
  /** Kind of work that the snippet of a message shows. Absent for prompts, guidance and answers. */
  activity?: SearchActivity;
  agentType?: AgentType;
  projectId?: ProjectId;
  /** User who wrote the message, created the resource, or caused the entry. */
  userId?: UserId;
}

/**
 * A page of search results, the best first.
 *
 * A single gateway stops a search after 3 seconds, and reports `truncated`. A prompt is also found by the names and the text of its
 * imported attachments. A part of a word is looked for in the 24 most frequent words that contain it. Chinese, Japanese, Korean, Thai, Lao,
 * Khmer, Burmese and Tibetan need no spaces.
 *
 * Other forms of a word are up to 12 words with the same stem in Arabic, Dutch, English, French, German, Italian, Portuguese, Russian,
 * Spanish, Swedish or Turkish. The language of a text is not detected, so an unrelated word can match. Irregular forms, such as "ran" for
 * "run", do not match.
 *
 * A query that is only a path may be absolute, or end with a position such as `:12:3`. It then also finds up to 100 of the newest changes
 * of the relative path.
 *
 * With `relax`, the gateway uses the first of these changes that has results. `diminuendo search` does not relax a query with a pipe or
 * `--json`.
 *
 * - It leaves out lines and columns, and then all numbers.
 * - It corrects one typo in each of up to six words, using only texts that the caller may read.
 * - It leaves out words that occur nowhere, or else one word of a query that has up to six. More than half of the words without digits
 * stay.
 *
 * A query that matches only by accident is relaxed if the corrected words occur in their order. A relaxed query is stored with its cursor,
 * so that all pages belong together.
 *
 * The newest 200,000 texts of a tenant can be found by their meaning. A text that the embedding model rejects is shortened, and if that
 * fails too, it is found only by its words. While the model is down, the gateway retries every 30 seconds and skips no text. Another
 * `EMBEDDING_MODEL` replaces the vectors in the background. The gateway knows the prefixes of E5, Nomic, EmbeddingGemma, Arctic, mxbai and
 * English BGE models.
 *
 * The index is created by the first search, or when the tenant has 500 sessions or 2,000 entries in its journal. While less than 128 MiB of
 * the disk is free, no messages and files are added to it, and `complete` is false.
 *
 * In a cluster, one gateway at a time writes the index of a tenant. If it is killed, another continues within about two minutes. New
 * gateways, forks and rebuilds embed nothing again. After a migration or an import, texts are embedded once more, and the gateway that
 * indexes them keeps copies of their sessions in `DATA_DIR` for an hour. The vectors of a former model are deleted an hour after their last
 * use. An index in PostgreSQL has the same row security as a tenant's other data. It is larger than one in SQLite, and takes more CPU time.
 */
export interface SearchPage {
  /** Items of this page. */
  items: SearchHit[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Number of results on all pages, at most `searchMatches`. */
  total: Count;
  /** Whether there may be more matches than `total`. Only the newest are ranked and counted; use filters to reach the others. */
  truncated: boolean;
  facets: SearchFacets;
  /** False while the index lacks some data, for example because it is being built. Repeat the request to get more results. */
  complete: boolean;
  /** Similar query that was searched for, on the first page of a relaxed search. An ellipsis stands for each omitted word. */
  relaxedQuery?: string;
}

/**
 * Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
 * on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
 * double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
 */
export type SearchQuery = string;

/** Completions of a query. */
export interface SearchSuggestions {
  /** Queries whose last word is completed, the most frequent first. Each of them has results. */
  items: SearchQuery[];
  /** False while the index lacks some data. */
  complete: boolean;
}

/** Kind of a search result. */
export type SearchType = "session" | "message" | "file" | "skill" | "automation" | "setting" | "entry";

/** Position of an event that was sent to a room. */
export interface SentRoomEvent {
  /** Sequence number of the event in the log of the room. */
  seq: Seq;
  /** Epoch of the room's log. */
  epoch: Epoch;
  /** Time of the event. */
  ts: UnixMillis;
  /** True if the `clientEventId` was used before. No new event was sent; `seq` names the earlier one. */
  duplicate: boolean;
}

/** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
export type Seq = number;

/** Name and version of the server software. */
export interface ServerInfo {
  /** Name of the server software. */
  name: string;
  /** Version of the server software. */
  version: string;
}

/** The gateway is shutting down and will close the connection with code 1001. */
export interface ServerShutdown {
  type: "server_shutdown";
  /** Human-readable reason for the shutdown. */
  reason: string;
  /** Time to wait before reconnecting, in milliseconds. */
  reconnectAfterMs: Count;
}

/** A conversation with one agent in one workspace. */
export interface Session {
  id: SessionId;
  /** Display name of the session. */
  name: SessionName;
  agentType: AgentType;
  status: SessionStatus;
  /** Project that the session belongs to; null if it belongs to none. */
  projectId: ProjectId | null;
  /** Custom data of the client. The gateway only stores it. */
  metadata: Record<string, unknown>;
  /** Instructions that the session was created with. Absent if it has none. */
  instructions?: SessionInstructions;
  /** Limits that an automation has set for the session. Absent if it has none. */
  restrictions?: SessionRestrictions;
  /** True if the session is archived. It then accepts no turns. */
  archived: boolean;
  /** Creation time. */
  createdAt: Instant;
  /**
   * Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
   * `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
   * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
   */
  updatedAt: Instant;
  /** `seq` of the newest event of the log; 0 if the log is empty. */
  lastSeq: Count;
  /** User who created the session. */
  createdBy: UserId;
  /** Audience of the session. Absent if it is `tenant`. */
  visibility?: SessionVisibility;
  /** Users who are invited. Absent if there are none. */
  members?: SessionMembers;
  /**
   * Session whose comparison or review has created this one; absent for other sessions. As long as that session exists, an attempt has
   * its audience, or a part of it if the attempt was restricted separately.
   */
  attemptOf?: SessionId;
  /**
   * True for a private session whose creator sees it only if they are among `members`; absent otherwise. They were removed from the tenant,
   * or have lost access to the session `attemptOf`.
   */
  excludesCreator?: boolean;
  usage: SessionUsage;
  /**
   * Absolute path of the folder on the client's machine for which the session was opened over `/acp`. Absent if it was
   * opened for none.
   */
  cwd?: string;
  /**
   * True if the workspace is the folder `cwd` itself, which is the project of an editor on the gateway's machine; absent otherwise.
   * Deleting the session leaves that folder as it is. A fork or an import has its own workspace.
   */
  inPlace?: boolean;
  /**
   * Ignored folders of the original session that its fork lacks, wholly or in part, at most `rewindPreviewPaths`. Only the response to a
   * fork has this field, and only if there are any.
   */
  missingFolders?: WorkspacePath[];
  /** Registered repository that is in the workspace. Absent if the session began without one. */
  source?: SessionSource;
  /** Size of the changes against the merge base, as of the newest checkpoint. Absent if there is none. */
  changes?: ChangeTotals;
  /** The newest pull request of the session, as the gateway has seen it last. Absent if it has none. */
  pullRequest?: SessionPullRequest;
  /**
   * True once the session has used a personal key or sign-in of its creator; absent before. Requests that direct its agent then fail with
   * `FORBIDDEN` for other members, API keys and automations. They can still read, stop, fork, archive and delete it.
   */
  isPersonal?: boolean;
  /** True while changes to its files are only on one disk; absent otherwise. See `files_unstored`. Lists of sessions may omit it. */
  hasUnstoredFiles?: boolean;
  /** True while its agent is open in a terminal; absent otherwise. It then accepts no turns. */
  isInTerminal?: boolean;
  /**
   * Failure of the latest turn, until the next one starts or the session is rewound; absent otherwise. It outlasts restarts of the gateway.
   * A fork or an import begins without one.
   */
  failure?: FailedTurn;
  /** State of the review that is running for the session. Absent if none is running. */
  reviewState?: ReviewState;
  /** The latest landing of the session. Absent if it has none. */
  landing?: LandingStatus;
}

/**
 * State of a session, with the questions and permission requests that wait for an answer. Sent to connections that have sent
 * `watch_sessions`, whenever the status of a session, its requests or the number of its queued turns change. Changes that follow each
 * other quickly are reported together, and a client that reads slowly receives only the latest state of each session.
 */
export interface SessionActivity {
  type: "session_activity";
  /** The session after the change. */
  session: Session;
  /** The running turn; null if no turn is running. */
  activeTurn: RunningTurn | null;
  /**
   * Questions and permission requests that wait for an answer, oldest first. `answer_question` answers them; it does not require
   * joining the session. If they exceed `eventBytes`, only the first ones are included, but at least one.
   */
  pendingRequests: PendingRequest[];
  /** Number of questions and permission requests that wait for an answer. */
  pendingCount: Count;
  /** Number of queued turns. The running turn is not counted. */
  queuedTurns: Count;
  /**
   * Work in the background that has not ended, for at most `backgroundWait` after its turn. The agent is not done while there is some.
   * Absent if there is none.
   */
  background?: BackgroundWork[];
  /** Absent unless the session is paused. */
  pause?: SessionPause;
  /** The same as `failure` of the session. */
  failure?: FailedTurn;
}

/** A session was archived. */
export interface SessionArchived {
  type: "session_archived";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** The archived session. */
  session: Session;
}

/** A session was created. */
export interface SessionCreated {
  type: "session_created";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** The new session. */
  session: Session;
}

/** A session was deleted, or the caller cannot see it any longer. Connections that had joined it receive no further events from it. */
export interface SessionDeleted {
  type: "session_deleted";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** The deleted session. */
  sessionId: SessionId;
}

/** Location of a session's workspace. */
export interface SessionFolder {
  /**
   * Absolute path of the workspace, for an editor on the gateway's machine. Null unless that is the caller's own, as it is for a single
   * gateway in development mode, and while the workspace does not exist.
   */
  path: string | null;
}

/** The host grants of a session, and the caller's means to add one. */
export interface SessionHostAccess {
  /** The grants of the session, then those of its repository, each oldest first. */
  grants: HostGrant[];
  /** The scopes in which the caller can permit the given host, or hosts in general. */
  scopes: HostGrantScope[];
  /** The reason why `scopes` is empty, in plain text. */
  reason?: string;
}

/** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
export type SessionId = string;

/** Instructions that the agent of a session receives. */
export type SessionInstructions = string;

/** Reply to `list_sessions`. */
export interface SessionList {
  type: "session_list";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** One page of the tenant's sessions, most recently updated first. */
  sessions: Session[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Users who are invited to a private session. */
export type SessionMembers = UserId[];

/** A mode that an agent can work in. */
export interface SessionMode {
  /** ID of the mode. */
  modeId: string;
  /** Label of the mode. */
  name: string;
  /** Explanation of the mode. */
  description?: string;
}

/** The modes that an agent can work in, and the current one. */
export interface SessionModes {
  /** The `modeId` of the current mode. */
  currentModeId: string;
  /** All modes of the agent. */
  available: SessionMode[];
}

/** Display name of a session. */
export type SessionName = string;

/** A configurable option of an agent, for example its model. */
export interface SessionOption {
  /** ID of the option. */
  optionId: string;
  /** Label of the option. */
  name: string;
  /** Explanation of the option. */
  description?: string;
  /** Purpose of the option: `mode`, `model`, `model_config`, `thought_level`, or a custom name that begins with `_`. */
  category?: string;
  /** `select` for one of several `choices`, `boolean` for on or off. */
  kind: "select" | "boolean";
  /** Current value: the `value` of a choice for a `select`, else a boolean. */
  value: string | boolean;
  /** Possible values of a `select`. */
  choices?: SessionOptionChoice[];
}

/** A value that an option can have. */
export interface SessionOptionChoice {
  /** Value to set the option to. */
  value: string;
  /** Label of the choice. */
  name: string;
  /** Explanation of the choice. */
  description?: string;
  /** Group heading for this choice. */
  group?: string;
}

/** A page of sessions, most recently updated first. */
export interface SessionPage {
  /** Items of this page. */
  items: Session[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing a session. Omitted fields stay unchanged. */
export interface SessionPatch {
  /** New name of the session. */
  name?: SessionName;
  /**
   * New audience. Requires `session:manage` for a session of another user. People who cannot see the session any longer receive
   * `session_deleted`. `private` fails with `INVALID_STATE` if a shared thread in Slack or Linear shows the session. The attempts of
   * its comparisons change with it. `tenant` fails with `INVALID_STATE` for an attempt of a private session.
   */
  visibility?: SessionVisibility;
  /** Project that the session belongs to. Null removes the session from its project. */
  projectId?: ProjectId | null;
  /** Custom data of the client. Replaces the previous data as a whole. */
  metadata?: Record<string, unknown>;
}

/**
 * The reason why a session holds its queue.
 *
 * The session waits for a person if the agent reports a limit without a time, because the gateway never guesses one. It also does so after
 * three attempts to continue, a minute apart, have failed before the agent has called a tool. With `signIn` or `credits`, it pauses only if
 * other turns are queued, and resuming repeats the prompt unless the agent had begun to work on it. Other failures, such as a passing 429,
 * cause no pause.
 *
 * Unless a reset is still ahead, a new prompt resumes the session, and runs after the turns that wait. A turn with `whenBusy: "interrupt"`
 * starts at once and replaces the interrupted work. A rewind, a new conversation, archiving, and the removal of the member withdraw that
 * work, and a fork does not inherit it. The pause survives a move to another worker. The notification `turnEnded` follows only the real end
 * of the work.
 */
export interface SessionPause {
  /** `usageLimit`: a subscription's limit is reached. `signIn`: the agent's sign-in has failed. `credits`: the provider's credits are used up. */
  reason: "usageLimit" | "signIn" | "credits";
  /** Time at which the session continues by itself. Absent if it waits for a person. */
  resumesAt?: Instant;
  /** Name of the limit that is reached, for example `5-hour limit`. Absent if the agent does not report it. */
  limit?: LimitName;
  /** Time at which the limit resets. Absent if the agent does not report it. */
  resetsAt?: Instant;
  /**
   * Turn that will continue the interrupted work, before the queued turns. It is not listed among them, but `withdraw_turn` accepts it.
   * Absent if no work will be continued.
   */
  turnId?: TurnId;
}

/** A link to a preview. */
export interface SessionPreview {
  /** Opens the preview in a browser, once. Its host serves only this port of this session, or only its files. */
  url: string;
  /** Time until which the link can be opened. */
  expiresAt: Instant;
}

/** A shell or command that runs on a terminal in the workspace of a session. */
export interface SessionProcess {
  id: ProcessId;
  /** The command line. Absent for an interactive shell. */
  command?: string;
  /** True for the terminal interface of the session's agent. Only the session's creator can use it. */
  isAgent?: boolean;
  /** User who started it, or in whose turn the agent did. */
  createdBy: UserId;
  /** Time of its start. */
  createdAt: UnixMillis;
  /** Absent while it runs. 128 and the number of the signal if one ended it; null if its terminal or sandbox was killed. */
  exitCode?: number | null;
  /**
   * Reports of the sandbox about the network while it ran, oldest first: at most five rejected hosts, and one notice for all further
   * ones. The processes of a session share their network, so another one may be the cause.
   */
  notices?: ProcessNotice[];
}

/** The processes of a session. */
export interface SessionProcessList {
  /** At most `sessionProcesses` processes, oldest first. */
  items: SessionProcess[];
  /** Ports on which programs of the session listen, as in `ports.updated`. Absent if there are none. */
  ports?: TcpPort[];
  /**
   * Ports that the session cannot use, because other sessions that the caller can see listen on them. Only sessions without their own
   * network share ports. Absent if there are none, and unless one of the processes has a `command`.
   */
  takenPorts?: TakenPort[];
}

/** The pull request of a session. GitLab calls it a merge request. */
export interface SessionPullRequest {
  /** Number within the repository. */
  number: number;
  /** Page of the pull request. */
  url: string;
  /** Title of the pull request. */
  title: string;
  /** Whether it is open, or how it has ended. */
  state: "open" | "closed" | "merged";
  /** Whether it is not ready for review yet. */
  draft: boolean;
  /** Branch with the changes. */
  head: string;
  /** Branch that the changes are for. */
  base: string;
  /** Newest commit of `head`. */
  commit: GitObjectId;
  /** Checks of that commit. */
  checks: PullRequestCheck[];
  /** Explanation for people, if the gateway cannot read the checks, so that `checks` may be incomplete or outdated. Absent otherwise. */
  checksProblem?: string;
  /** True if it is merged, and the server still has the session's branch `head` at `commit`. Absent otherwise. */
  canDeleteBranch?: boolean;
  /** For a folder: the remote to which the session keeps pushing. If it is absent, that is the remote to which git pushes `source.ref`. */
  pushRemote?: string;
  /** Absent until it has had a comment or a failed check. */
  feedback?: FeedbackSummary;
  /** Absent unless it is open, and the gateway has read the conditions for `commit`. */
  merge?: MergeStatus;
}

/** Limits that an automation or a review has set for a session. They cannot be changed, and forks inherit them. */
export interface SessionRestrictions {
  /** Present if the session's programs can fetch, but not push. */
  git?: "read";
  /** The only hosts that the session's programs can reach. Absent if they reach all that the operator permits. */
  hosts?: PermittedHosts;
  /**
   * Present if the session has other people's code. It then needs a sandbox, and gets no copied files, no access to the remote, no MCP
   * servers, and no stored credential except the key of its agent's model.
   */
  credentials?: "none";
}

/**
 * A user rewound turns. The events after `afterSeq` and before this one no longer belong to the conversation, and `get_history` omits
 * them. A `file_restored` follows for each file that has changed since.
 */
export interface SessionRewound {
  type: "session_rewound";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** First turn that was rewound. */
  fromTurnId: TurnId;
  /** `seq` of the last event before that turn; 0 if there is none. */
  afterSeq: Count;
  /** Number of files that keep their content, because the earlier one is unknown or not stored. Absent if there are none. */
  filesLeft?: number;
  /** Paths of these files in alphabetical order, as far as they are known, and at most `rewindPaths`. */
  pathsLeft?: WorkspacePath[];
  /** Checkpoint that the repository of the workspace is restored to. Absent if the turn had none. If git fails, `checkpoint.failed` follows. */
  checkpoint?: GitObjectId;
  /** User who rewound the turns. */
  userId: UserId;
}

/** The disk space of a session. */
export interface SessionSize {
  id: SessionId;
  /** True if the session is archived. It then accepts no turns. */
  archived: boolean;
  /**
   * Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
   * `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
   * keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
   */
  updatedAt: Instant;
  /** User who created the session. */
  createdBy: UserId;
  /** Null for a private session that the caller cannot see. */
  name: string | null;
  /** Size of its workspace and its history. */
  totalBytes: Count;
  state: WorkspaceState;
}

/**
 * The registered repository that a session began with.
 *
 * Commits name the member who created the session. The gateway's git proxy adds the repository's token until the session is archived or
 * deleted. It also serves SSH remotes, because SSH keys are not supported. Other repositories are reached without the token. Those of the
 * same owner are rejected if their names begin with the name of the session's repository.
 *
 * A session can push to, overwrite and delete its own `branch` and the branches that it has created. The gateway rejects the whole push if
 * it has another branch, the default branch, a tag, any other ref, push options, or more than 20 branches. A fork does not own the branches
 * of its parent, and an imported session does not own those that it created before the export.
 */
export interface SessionSource {
  repositoryId: RepositoryId;
  kind: RepositoryKind;
  /** Name of the repository when the session began. */
  name: string;
  /** Branch or tag that the session began from, or the base of `pullRequest`. Its changes are compared with it. */
  ref: GitReference;
  /** Remote of the folder that has `ref` and `pullRequest`. Absent if the session began from the folder itself, or from a server. */
  remote?: string;
  /** Number of the pull request that the session began from. */
  pullRequest?: PullRequestNumber;
  /** Page of that pull request. Absent if the gateway does not know it. */
  pullRequestUrl?: string;
  /** Commit of that pull request when the session began, if it comes from a fork: no branch of the repository was at that commit. */
  forkCommit?: GitObjectId;
  /** True if the gateway has inferred `ref` from the commits of the pull request, because it could not ask the server. */
  isBaseInferred?: boolean;
  /** Branch of `remote` that the session began from, which `pushBack` writes. Absent for the default branch, and for a fork's pull request. */
  head?: GitReference;
  /**
   * The session's own branch, under whose name its work is pushed, proposed and delivered. It follows the branch that is checked out in the
   * clone, unless that is the base or a copy of somebody else's branch.
   */
  branch: GitReference;
  /** True once a person or an agent has named `branch`. Until then, the gateway appends a number if the name is taken. */
  isRenamed?: boolean;
  /** Whether the session began with the uncommitted files of the folder. */
  includeUncommitted: boolean;
  /** True if the request had `preferUpstream` for a branch of the folder, without its uncommitted files. */
  preferUpstream?: boolean;
  /** With `preferUpstream`: the upstream of `ref` when the clone was made. The session began from its commit if `ahead` is 0. */
  upstream?: UpstreamBranch;
  /**
   * `cloning` until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. REST requests for its files,
   * changes, branch, tests and landings wait for the clone. If cloning has `failed`, the next turn tries again.
   */
  state: "cloning" | "ready" | "failed";
  /** Progress of cloning in percent. */
  progress?: number;
  /** Reason why cloning has failed. If the state is `ready`: what the clone lacks, for example a submodule. */
  message?: ErrorMessage;
}

/** The status of a session changed. */
export interface SessionState {
  type: "session_state";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  /** The new status. */
  status: SessionStatus;
  /** The status before the change. */
  previous: SessionStatus;
  /** Reason for the change: `gateway_restarted`, an error code, or another short identifier such as `idle`. */
  reason?: string;
}

/** Status of a session. Each change is reported by one `session_state` event. */
export type SessionStatus = "inactive" | "activating" | "ready" | "running" | "waiting" | "deactivating" | "error";

/** An event of a session's stream. */
export type SessionStreamEvent = StateSnapshot | QuestionRequested | PermissionRequested | PlanUpdated | TurnStarted | TurnStopped | Steered | QuestionAnswered | ApprovalResolved | FileRestored | SessionRewound | ConversationStarted | SessionState | QueueUpdated | SettingsUpdated | TextDelta | TurnComplete | TurnError | ThinkingStart | ThinkingProgress | ThinkingComplete | ToolCallStart | ToolCallDelta | ToolCall | ToolCallUpdate | ToolResult | ToolError | TerminalStream | TerminalComplete | SandboxProvisioning | SandboxInit | SandboxRemoved | CommandsUpdated | UsageUpdated | FileChanged | FileSaved | FilesSkipped | CheckpointCreated | CheckpointFailed | FilesLost | FilesUnstored | FilesStored | ChangesDiscarded | ChangesRestored | CommitCreated | BranchUpdated | CommitDelivered | PullRequestUpdated | ProcessStarted | ProcessOutput | ProcessExited | AgentNotice | AgentRetrying | AgentStarting | ContextRestored | SubagentText | SandboxLimitExceeded | McpServerFailed | ComparisonUpdated | ReviewUpdated | TestsUpdated | LandingUpdated | SessionSynced | TurnQueued | SessionDeleted | ServerShutdown | Error;

/** The replay is complete. Events after `seq` are live. */
export interface SessionSynced {
  type: "session_synced";
  sessionId: SessionId;
  /** `seq` of the last event covered by the replay; 0 if the log is empty. */
  seq: Count;
}

/** A run of the repository's test command on a fresh copy of a session's files. */
export interface SessionTestRun {
  id: TestRunId;
  status: TestRunStatus;
  /** Exit code of the command. Absent if it did not exit by itself. */
  exitCode?: number;
  /** Duration of the command in milliseconds. */
  durationMs?: Count;
  /** Present if the status is `error` because the machine or the set-up has kept the tests from giving a result. */
  cause?: TestRunCause;
  /** Reason why the run has no result. */
  message?: ErrorMessage;
  /** True if the command wrote more than `output` contains. Absent otherwise. */
  outputTruncated?: boolean;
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

/** A session was unarchived. */
export interface SessionUnarchived {
  type: "session_unarchived";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** The unarchived session. */
  session: Session;
}

/**
 * A field of a session has changed, for example its name, project, metadata or branch. That includes the automatic name that a session
 * gets from its first prompt.
 *
 * Two connections do not get the event for that first name: the one that sends the prompt, and one that has left the session before. They
 * find the name with `list_sessions` after the turn, or with `watch_sessions`. All connections get a later name that an agent or a model
 * has chosen.
 */
export interface SessionUpdated {
  type: "session_updated";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** The session after the change. */
  session: Session;
}

/** Total usage of a session. Failed turns are not included; `GET /api/v1/billing/usage` includes them. */
export interface SessionUsage {
  /** Input tokens of all turns. */
  inputTokens: Count;
  /** Output tokens of all turns. */
  outputTokens: Count;
  /**
   * Cost of all turns in the currency of the first turn that reported a cost; costs in other currencies are not
   * included. Null until a turn reports a cost.
   */
  cost: Cost | null;
}

/** Values of a session, which its agent can read. `config/*` on `/acp` accesses the same entries in the scope `session`. */
export interface SessionValueSet {
  /**
   * Values of any JSON type. Each key is a `ConfigKey`, and the limit `configPatchKeys` applies to a request. In a request, null deletes a
   * key, and omitted keys stay unchanged.
   */
  values: Record<string, unknown>;
}

/** Audience of a session. */
export type SessionVisibility = "tenant" | "private";

/**
 * Changes the mode of the session's agent. Starts the agent if necessary. The reply is sent once the agent has confirmed the change,
 * which `settings.updated` reports. Fails with `INVALID_MESSAGE` if the agent does not have the mode.
 */
export interface SetMode {
  type: "set_mode";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** The new mode, one of those in `settings.updated`. */
  modeId: string;
}

/**
 * Changes an option of the session's agent. Otherwise like `set_mode`. Fails with `INVALID_MESSAGE` if the agent does not have the
 * option, or if the value is not valid for it.
 */
export interface SetOption {
  type: "set_option";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** The option, one of those in `settings.updated`. */
  optionId: string;
  /** The new value: one of the option's `choices`, or true or false. */
  value: OptionValue | boolean;
}

/**
 * Values for the mode and the options of an agent. `GET /api/v1/agents/{agentType}/settings` lists those on offer. A request with other
 * fields here fails with `INVALID_MESSAGE`.
 *
 * A later change takes precedence over the values of the new session or its automation, these over the project's, and these over the
 * catalogue's. A project's values apply only to sessions that are created afterwards, and not if they have another agent than the project
 * names. A chosen value stays with the session after a restart, a rewind, a fork or an import.
 *
 * Changes by the agent count too, for example when it leaves its plan mode, and a rewind undoes those of the rewound turns. The first
 * answer to a plan of Claude Code returns to the mode from before the plan mode, and so does an approval by a policy.
 *
 * If the agent does not accept a value, turns fail with `AGENT_FAILED` until the value is changed or reset. Not every model has every
 * option, so the gateway skips a missing option that the agent had before, unless it is the mode. It also skips a missing option of the
 * catalogue in a session with its own model.
 *
 * In development mode, the agent's own mode follows the user's `permissions.defaultMode` for Claude Code, and `~/.codex/config.toml` for
 * Codex. If Codex has no mode for those permissions, it starts in the closest one that permits no more.
 */
export interface SettingValues {
  /** ID of the mode. */
  modeId?: string;
  /** Values of options by option ID, for example `model`. */
  options?: Record<string, OptionValue | boolean>;
}

/** Settings of the tenant. `config/*` on `/acp` accesses the same entries in the scope `tenant`. */
export interface Settings {
  /** Values of any JSON type by key. */
  settings: Record<string, unknown>;
}

/** Request body for changing the tenant's settings. */
export interface SettingsPatch {
  /** New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged. */
  settings: Record<string, unknown>;
}

/** The agent's modes, options or sign-in state changed. Always carries all of them. `set_mode` and `set_option` change them. */
export interface SettingsUpdated {
  type: "settings.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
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

/** A package of a monorepo, or one of several applications in a file. */
export interface SetupChoice {
  /** Folder of the package, or name of the script. */
  name: string;
  /** The whole proposal for this choice. */
  settings: RepositorySetup;
}

/** Command for the shell. */
export type SetupCommand = string;

/** The saved settings of a repository as a file. */
export interface SetupFile {
  /** Path within the repository. */
  path: string;
  /** Text of the file, a `RepositoryFile`. */
  content: string;
  /** False if the repository has no working files, or if its present file has comments or unknown fields, which would be lost. */
  isWritten: boolean;
}

/** Proposed settings of a repository. Nothing of them takes effect until a client saves it in the repository. */
export interface SetupProposal {
  /**
   * The settings of `file`, else those that the lock files and scripts suggest. If a file of another tool lacks a setting, it is the saved
   * or the suggested one.
   */
  settings: RepositorySetup;
  /** Alternatives to `settings`. */
  choices: SetupChoice[];
  /**
   * The first of `diminuendo.json`, `.conductor/settings.toml`, `conductor.json`, `paseo.json` and `.worktreeinclude` that exists.
   *
   * `diminuendo.json` replaces all settings. From Conductor, the gateway uses the set-up and run scripts and `file_include_globs`, also
   * those of `settings.local.toml`. From Paseo, it uses `worktree.setup`, the services and the script `test`. `.worktreeinclude` names the
   * files to copy, also beside the files of these two tools. Their scripts get the `CONDUCTOR_` and `PASEO_` variables for paths, names and
   * the port. In a sandbox and outside of development mode, the root path in these variables has only the copied files.
   */
  file?: string;
  /** Reason why `file` is invalid, with the line and the column if they are known. */
  problem?: string;
  /** Sentences about the parts of the files that are not used. */
  notes: string[];
  /** Identifies the settings in `file`. Send it as `reviewedSetup` when a person has accepted or dismissed the proposal. */
  hash: ContentHash;
  /**
   * Whether to ask a person: `file` differs from the saved settings and from the last review, or there is a suggestion for a repository
   * without settings that nobody has reviewed.
   */
  needsReview: boolean;
  /** Present if the repository is not trusted, and has files that start programs. Accepting them accepts none of `settings`. */
  consent?: TrustRequest;
}

/** Data of entries about sign-ins. */
export interface SignInData {
  /** The sign-in. Tokens name it in their claim `sid`. */
  signInId: string;
}

/** Error of a sign-in. */
export interface SignInError {
  /** Kind of the error, such as `NOT_SIGNED_IN` or `VALIDATION_ERROR`. */
  code?: string;
  /** Human-readable error message. */
  message?: string;
  /** Kind of the error in the terms of OAuth, in place of `code`, in the device flow and for applications. */
  error?: string;
  /** Human-readable error message that belongs to `error`. */
  error_description?: string;
}

/** An issuer at which people sign in, by the authorization code flow with PKCE (RFC 7636). */
export interface SignInIssuer {
  /** Name by which people recognize it. */
  name: string;
  /** Client ID of the gateway's pages. */
  clientId: string;
  /** Requested scopes, separated by spaces. */
  scope: string;
  /** Requested audience of the token. */
  audience?: string;
  /** URL of the page for signing in. */
  authorizationEndpoint: string;
  /** URL at which the code is redeemed. */
  tokenEndpoint: string;
}

/**
 * A way to sign in: `password`, `passkey`, `sso` for the provider of a tenant, `github`, `google`, `microsoft`, `device` for a command
 * line that another sign-in has approved, or `application` for a client of MCP that it has allowed. Later versions may add others.
 */
export type SignInMethod = string;

/** JSON in the attribute `data-sign-in` of the gateway's pages. Without issuers and accounts, people enter a token. */
export interface SignInMethods {
  /** External identity providers. */
  issuers?: SignInIssuer[];
  /** Present if people have their accounts at the gateway itself. */
  hasAccounts?: true;
  /** Whether the gateway can send links by email. */
  canSendEmail?: boolean;
  /** Whether people may create an account without an invitation. */
  isOpen?: boolean;
}

/** Proof of a sign-in. */
export interface SignInProof {
  /** Latest refresh token of a program. A browser sends its cookie instead. */
  refreshToken?: string;
}

/** An OpenID Connect provider for single sign-on (SSO). */
export interface SignInProvider {
  name: SignInProviderName;
  /** Name on the sign-in page. */
  company: CompanyName;
  /** The provider's issuer. */
  issuer: IssuerUrl;
  /** ID of the gateway at the provider. */
  clientId: ClientId;
  /** Role of people who sign in for the first time. Absent if they need an invitation. */
  role?: RoleName;
  /**
   * Email domains that the operator has confirmed for the tenant. Only people with an address in one of them can sign in through the
   * provider.
   */
  domains: string[];
  /** Redirect URL to register at the provider. */
  redirectUrl: string;
}

/** Name of a single sign-on provider, chosen by the caller. Part of its redirect URL. */
export type SignInProviderName = string;

/** A page of single sign-on providers, by name. */
export interface SignInProviderPage {
  /** Items of this page. */
  items: SignInProvider[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Selects sign-ins to end. Without `id` and `others`, that is the caller's own. */
export interface SignOutRequest {
  /** ID of a sign-in. */
  id?: string;
  /** Selects all except the caller's own. */
  others?: true;
  /** Latest refresh token of a program. A browser sends its cookie instead. */
  refreshToken?: string;
}

/** Result of ending sign-ins. */
export interface SignOutResult {
  /** Number of sign-ins that have ended. */
  ended: Count;
}

/** An agent whose sign-in the gateway has stored. */
export interface SignedInAgent {
  agentType: AgentType;
  /** Time of the sign-in. The gateway does not know whether the provider still accepts it. */
  signedInAt: Instant;
  /** True on a team's server for a sign-in that version 0.4.0 or earlier has stored for all tenants. No session uses it. */
  isUnused?: boolean;
}

/** A page of signed-in agents, by agent type. */
export interface SignedInAgentPage {
  /** Items of this page. */
  items: SignedInAgent[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/**
 * A skill: a folder with instructions for agents, in the open Agent Skills format.
 *
 * Its `SKILL.md` requires `name` and `description`. The gateway only keeps `license`, `metadata` and `allowed-tools`, so the last one
 * permits nothing. Symlinks are rejected. Names in an archive may have backslashes, and are read as UTF-8, or else as CP437 with a warning.
 * If the gateway shortens a text, the complete text precedes the instructions, but agents choose the skill by the shortened description.
 *
 * The gateway places skills in `.claude/skills` for Claude Code, `.agents/skills` for Codex and Copilot CLI, `.opencode/skills` for
 * OpenCode, `.gemini/skills` for Gemini CLI and `.qwen/skills` for Qwen Code. For other agents, see `skillsFolder`. It does not replace a
 * skill whose `SKILL.md` was changed in the workspace.
 */
export interface Skill {
  id: SkillId;
  /** Unique in the tenant. */
  name: SkillName;
  /** Purpose of the skill, and when to use it. */
  description: string;
  /** Requirements of the skill, such as programs or network access. Empty if it names none. */
  compatibility: string;
  /** Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none. */
  warnings?: SkillWarning[];
  /** Total size of its files in bytes. */
  size: Count;
  /** SHA-256 hash of its ZIP archive. Changes with its files. */
  hash: ContentHash;
  /** Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names. */
  enabled: boolean;
  /**
   * Scope whose setting decides on `enabled`: the nearest one that has a setting. The setting of a session precedes that of its project,
   * and both precede that of the tenant.
   */
  enabledBy: "tenant" | "project" | "session";
  /** Time of the first upload. */
  createdAt: Instant;
  /** User who uploaded the skill first. */
  createdBy: UserId;
  /** Time of the last change. */
  updatedAt: Instant;
}

/** A skill with its instructions. */
export interface SkillContent {
  id: SkillId;
  /** Unique in the tenant. */
  name: SkillName;
  /** Purpose of the skill, and when to use it. */
  description: string;
  /** Requirements of the skill, such as programs or network access. Empty if it names none. */
  compatibility: string;
  /** Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none. */
  warnings?: SkillWarning[];
  /** Total size of its files in bytes. */
  size: Count;
  /** SHA-256 hash of its ZIP archive. Changes with its files. */
  hash: ContentHash;
  /** Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names. */
  enabled: boolean;
  /**
   * Scope whose setting decides on `enabled`: the nearest one that has a setting. The setting of a session precedes that of its project,
   * and both precede that of the tenant.
   */
  enabledBy: "tenant" | "project" | "session";
  /** Time of the first upload. */
  createdAt: Instant;
  /** User who uploaded the skill first. */
  createdBy: UserId;
  /** Time of the last change. */
  updatedAt: Instant;
  /** Content of its `SKILL.md`. */
  text: string;
  /** All files, sorted by path. */
  files: SkillFile[];
}

/** A file of a skill. */
export interface SkillFile {
  /** Path within the folder of the skill. */
  path: string;
  /** Size in bytes. */
  size: Count;
}

/** ID of a skill, assigned by the gateway. */
export type SkillId = string;

/** Name of a skill: `name` in its `SKILL.md`, and the name of its folder. */
export type SkillName = string;

/** A page of skills, sorted by name. */
export interface SkillPage {
  /** Items of this page. */
  items: Skill[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A project or session for which a skill is enabled or disabled; the whole tenant if neither is given. */
export interface SkillScope {
  projectId?: ProjectId;
  sessionId?: SessionId;
}

/** A correction that the gateway has made in a skill, as a sentence for people. */
export type SkillWarning = string;

/** A path that a checkpoint does not contain. */
export interface SkippedPath {
  path: WorkspacePath;
  /**
   * `size`: the file exceeds `checkpointFileBytes`, or is `unreadable`. `repository`: the folder is a separate repository, and no
   * submodule. `submodule`: the folder is a submodule with uncommitted changes, and the checkpoint has only its commit.
   */
  reason: "size" | "repository" | "submodule";
  /** Present if the permissions of the file forbid reading it. Show this instead of `reason`. */
  unreadable?: true;
}

/**
 * Reason why versions of files were not stored.
 * - `files`: the workspace has more than `workspaceFiles` files, or more than twice as many folders.
 * - `bytes`: the turn changed more than `turnVersionBytes`.
 * - `unreadable`: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
 * - `storage`: the versions could not be written, for example because the disk is full.
 * - `stopped`: the turn was stopped or the gateway shut down before all files were checked.
 */
export type SkippedReason = string | "files" | "bytes" | "unreadable" | "storage" | "stopped";

/** A service that opens an account. */
export interface SocialLink {
  provider: SocialService;
}

/** A service with whose accounts people can sign in. */
export type SocialService = "github" | "google" | "microsoft";

/** Services with whose accounts people can sign in. */
export interface SocialServices {
  /** The services. */
  services: SocialService[];
  /** Whether the caller also has a password. */
  hasPassword?: boolean;
}

/** Next step of a sign-in at a service. */
export interface SocialSignInPage {
  /** Page of the service that the browser has to open. */
  url: string;
}

/** Start of a sign-in at a service. */
export interface SocialSignInRequest {
  /** One of the services that the gateway offers. */
  provider: string;
  /** Page of the gateway that the browser returns to. */
  callbackURL: string;
  /** Page that it returns to after a failure, with the query parameters `error` and `service`. */
  errorCallbackURL?: string;
}

/**
 * A registered repository that a session begins with.
 *
 * The clone has no stash, and submodules come without their history. Outside of development mode, the only git setting that it gets from a
 * folder is `core.hooksPath`, if that names a folder of the repository. Agents fetch and push through a proxy of the gateway. It lets them
 * reach only their own repository, and push neither tags nor push options. To a folder's remote they can push only HEAD or one of its
 * ancestors. `GH_REPO` names the repository for `gh`, and `gh pr create` needs `--head`.
 *
 * In development mode, the agent also gets what it stores by the path of the folder. For Claude Code, that is the user's trust, MCP
 * servers, plugins, memory, and the instructions in parent folders. A sandbox gets a copy of the memory. For Codex and Gemini CLI, it is
 * the user's trust. `.gemini/.env` is copied only if `copyFiles` names it.
 */
export interface SourceReference {
  repositoryId: RepositoryId;
  /**
   * Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development
   * mode, also a branch of a folder's remote, such as `origin/login`. With `pullRequest`, it names the base of that pull request.
   */
  ref?: GitReference;
  /**
   * Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to
   * its remote `upstream` if it has one. Fails with `NOT_FOUND` if it does not exist, and with `INVALID_MESSAGE` for another repository.
   */
  pullRequest?: PullRequestNumber | PullRequestPage;
  /**
   * If true, the session also gets the uncommitted files of a folder, as they are now. Fails with `INVALID_MESSAGE` for other kinds, with
   * `pullRequest`, and if `ref` is not the branch that is checked out.
   *
   * It does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.
   */
  includeUncommitted?: boolean;
  /**
   * If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
   * is not changed. It has no effect outside of development mode, nor with `includeUncommitted` or `pullRequest`.
   *
   * Merging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays
   * empty if the folder lacks its new commit.
   */
  preferUpstream?: boolean;
}

/** Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted. */
export interface SpendingLimit {
  /** Amount above which the journal gets an entry `budget.exceeded`, once in each day or month. */
  soft?: CreditAmount;
  /** Amount that is not exceeded: turns that would exceed it fail with `BUDGET_EXCEEDED`. */
  hard?: CreditAmount;
}

/** Limits by day and month. */
export interface SpendingLimits {
  day?: SpendingLimit;
  month?: SpendingLimit;
}

/**
 * Starts a new conversation on the same files. The agent then knows none of the earlier turns. `conversation.started` reports it. Does the
 * same as `POST /api/v1/sessions/{sessionId}/conversations`, and fails in the same way.
 */
export interface StartConversation {
  type: "start_conversation";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** Summary that the agent receives in place of the earlier turns. By default it receives nothing of them. */
  summary?: ConversationSummary;
  /**
   * Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
   * session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.
   *
   * The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
   * personal keys if others have directed it, or if its first agent takes none.
   */
  agentType?: AgentType;
  /** Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays. */
  settings?: SettingValues;
}

/** Starts the agent of a session. */
export interface StartHostedAgent {
  type: "start";
  /** Session of the agent. */
  sessionId: SessionId;
  /** Entry of the agent catalogue. */
  entry: AgentConfig;
  /** MCP servers of the session's client. */
  mcpServers: Record<string, unknown>[];
}

/** State of a session as of `lastSeq`. Sent first when a client joins the session or opens its event stream. */
export interface StateSnapshot {
  type: "state_snapshot";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  /** The session as of `lastSeq`. */
  session: Session;
  epoch: Epoch;
  /** `seq` of the newest event of the log; 0 if the log is empty. */
  lastSeq: Count;
  /**
   * Events that follow this snapshot.
   * - `live`: only new events, because no `afterSeq` was given.
   * - `continued`: the events after `afterSeq`.
   * - `reset`: all events from 1, because the given cursor does not belong to this log. The client MUST discard the
   * events that it has stored.
   */
  resume: "live" | "continued" | "reset";
  /** `seq` of the first event that follows. */
  replayFrom: Seq;
  /** The running turn; null if no turn is running. */
  activeTurn: ActiveTurn | null;
  /** Questions and permission requests that wait for an answer. */
  pendingRequests: PendingRequest[];
  /** Turns that wait for other turns to end, in the order in which they will run. `queue.updated` and `turn_queued` report changes. */
  queuedTurns: QueuedTurn[];
  /** Latest settings of the agent, also while it is not running. `settings.updated` and `commands.updated` report changes. */
  settings: AgentSettings;
  /**
   * Latest size of the agent's context, also while it is not running. `usage.updated` reports changes. Absent if the agent has reported
   * none, or turns were rewound since.
   */
  context?: ContextSize;
  /** Latest plan of the agent. `plan.updated` reports changes. Absent if it has made none since the last rewind or new conversation. */
  plan?: PlanUpdated;
  /** Number of clients that have joined the session, including this one. */
  participants: Count;
}

/**
 * Sends guidance to the agent during the running turn. An agent that cannot take guidance while it works is interrupted
 * and continues with the guidance. If the turn ends before the agent has taken it, see `untakenGuidance` of the turn's last event.
 * Fails with `NO_ACTIVE_TURN` if no turn is running.
 *
 * - Codex receives guidance without cancelling a running command or an open question.
 * The gateway infers from the steps of Codex when its model has read the guidance, so leave its feature `instant_interrupt` on.
 * - Claude Code receives guidance in the same way, but only when its tool call has ended, so that the session has all output. After
 * `guidanceHold` it moves the command to the background, whose output appears only if the agent reads it.
 * - Other agents receive guidance when their tool call has ended, or after `guidanceHold`. An open question is cancelled, unless the agent
 * announces `_session/steering`.
 *
 * If an agent answers guidance while its tool call is still open, the turn waits for that call until the agent has been silent for a
 * minute. If the agent cancels the turn itself, unread guidance is sent as a further prompt of the same turn. If the agent's host was
 * killed, the gateway sends the guidance again, unless the log shows that a tool call has ended and the model has continued since.
 */
export interface Steer {
  type: "steer";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** Guidance for the agent. */
  content: Prompt;
}

/** A user sent guidance to the agent during the turn. */
export interface Steered {
  type: "steered";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** The guidance. */
  content: string;
  /** User who sent the guidance. */
  userId: UserId;
}

/** Request body for deciding a step. */
export interface StepDecision {
  /** Whether the run continues. */
  approved: boolean;
  /** Comment for the steps that follow. */
  comment?: string;
}

/** Name of a step, by which other steps refer to it. */
export type StepName = string;

/**
 * Status of a step.
 * - `pending`: it waits for earlier steps.
 * - `running`: the agent works.
 * - `waiting`: it waits for the decision of a person.
 * - `succeeded`: the agent has ended its turn, or somebody has approved the step.
 * - `failed`: `error` has the reason.
 * - `rejected`: somebody has rejected the step, or nobody has decided in time.
 * - `skipped`: an earlier step has not succeeded.
 * - `cancelled`: the run was cancelled or has failed before the step had ended.
 */
export type StepStatus = "pending" | "running" | "waiting" | "succeeded" | "failed" | "rejected" | "skipped" | "cancelled";

/**
 * Stops the running turn. The agent is asked to end the turn and is killed if it does not do so within
 * `agentStopTimeout`. After a turn that has completed with `background`, it ends that work by shutting the agent down. Otherwise it fails
 * with `NO_ACTIVE_TURN` if no turn is running.
 */
export interface StopTurn {
  type: "stop_turn";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** The turn to stop. If another one is running, the message fails with `NO_ACTIVE_TURN`, so that a late stop cannot end the next turn. */
  turnId?: TurnId;
}

/**
 * Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
 * only the files of sessions, as `history`.
 */
export interface StorageKinds {
  /** Working files of sessions, with their dependencies and repositories. */
  workspaces: Count;
  /** Conversations, checkpoints, file versions and the home folders of agents. */
  history: Count;
  /** Mirrors of repositories. Only for a whole tenant. */
  mirrors?: Count;
  /** Caches of package managers. Only for a whole tenant. */
  caches?: Count;
  /** Uploaded files, skills, rooms, the search index and other data. Only for a whole tenant. */
  other?: Count;
}

/** The disk space of all tenants. */
export interface StorageOverview {
  /** Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false. */
  measuring: boolean;
  /** The disk of the workspaces; the fullest one if there are several. Null if the file system has not answered yet. */
  disk: DiskSpace | null;
  /** The tenants that take the most space, largest first. */
  tenants: TenantSize[];
}

/** The sessions whose space is to be freed. */
export interface StorageToFree {
  /**
   * A session that the caller can see; with `session:manage`, any of the tenant. By default, all sessions in the caller's `scope`, except
   * those that a client has open.
   */
  sessionId?: SessionId;
}

/**
 * The disk space of a tenant, or of the sessions of one member. Sizes are reused for 10 seconds to 10 minutes, depending on how long
 * measuring took, and those of idle sessions for up to a day. They omit the targets of symlinks, and the rest of a session that takes over
 * five minutes to measure.
 */
export interface StorageUsage {
  /** `tenant` for a caller with `session:manage`. Others get only the sessions that they have created. */
  scope: "tenant" | "own";
  /** Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false. */
  measuring: boolean;
  /** Sum of `bytes`. */
  totalBytes: Count;
  bytes: StorageKinds;
  /** The sessions that take the most space, largest first. */
  sessions: SessionSize[];
}

/** A chunk of text written by a sub-agent. It is not part of the turn's answer: `finalText` and the history omit it. */
export interface SubagentText {
  type: "subagent.text";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** Tool call that started the sub-agent, as in `tool_call_start`. */
  parentToolCallId: ToolCallId;
  /** `message` for text that the sub-agent writes, `thought` for its reasoning. */
  kind: "message" | "thought";
  /** Text to append to the sub-agent's message or reasoning. */
  text: string;
}

/** Replaces the names of the events that the connection receives in a room. Fails with `FORBIDDEN` if it has not joined the room. */
export interface SubscribeRoom {
  type: "subscribe_room";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  roomId: RoomAddress;
  /** Names of the events to receive from now on. */
  events: RoomSubscriptions;
}

/** Proposed summary of a conversation. */
export interface SummaryDraft {
  /** The summary. Absent if there is nothing to summarize. */
  summary?: ConversationSummary;
  /** Origin of the summary: `agent` if the agent has written it, `plain` if it consists of excerpts of the latest messages. */
  source: "agent" | "plain";
  /** Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. */
  problem?: DraftProblem;
}

/** A port on which another session listens. */
export interface TakenPort {
  port: TcpPort;
  sessionId: SessionId;
}

/** The end of a gateway, after which others have taken over what it owned. */
export interface Takeover {
  /** The gateway that has ended. */
  gateway: GatewayReference;
  cause: TakeoverCause;
  /** Time at which the gateway last reported that it was alive. */
  lastBeatAt: Instant;
  /** Time from which the gateway could no longer write. */
  endedAt: Instant;
  /** Gateways that have taken over its claims, ordered by name. Empty if it owned nothing that had to continue. */
  receivers: TakeoverReceiver[];
  /** Sessions with changes that are still only on its disk; the first 1,000 by ID. Absent if there are none. */
  unstoredSessions?: SessionId[];
}

/** Way in which a gateway ended. */
export type TakeoverCause = "lost" | "left";

/** Something that has changed its owner in a takeover. */
export interface TakeoverMove {
  /** Kind, for example `session`. New versions of the gateway add kinds. */
  kind: string;
  /** Identifies it among those of its kind; for a session, the session's ID. */
  id: string;
  /** Null if it belongs to no tenant. */
  tenantId: TenantId | null;
  /** The gateway that has taken it over. */
  to: GatewayReference;
  /** Time at which it was taken over. */
  movedAt: Instant;
}

/** A page of the moves of a takeover, ordered by kind and ID. */
export interface TakeoverMovePage {
  /** Items of this page. */
  items: TakeoverMove[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A page of takeovers, newest first. */
export interface TakeoverPage {
  /** Items of this page. */
  items: Takeover[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** A gateway that has taken over claims of another one. */
export interface TakeoverReceiver {
  id: GatewayId;
  /** Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name. */
  name: string;
  /** Number of claims that it has taken over. */
  count: Count;
}

/** A job that is split into tasks. Clients start a session and a landing for each task. */
export interface TaskPlan {
  /** Short name of the whole job, in one line. */
  name: string;
  /** The tasks of the job. */
  tasks: {
    /** Name of the task in one line, unique in the plan. It becomes the name of its session. */
    name: string;
    /** Everything that the task's agent is told: the goal of the job, and what this task has to do. */
    prompt: string;
    /** Names of the tasks that have to land before this one starts. */
    after: string[];
    /** Paths of the existing test files that the task may change or delete. New tests need no entry. */
    changesTests?: string[];
    /** Type of another agent for this task. Absent unless the user has asked for one. */
    agent?: string;
    /** Name or ID of another registered repository for this task. Absent unless the user has asked for one. */
    repository?: string;
  }[];
}

/** Number of a TCP port. */
export type TcpPort = number;

/** A tenant as operators see it. It contains nothing that the tenant's people or agents wrote. */
export interface Tenant {
  id: TenantId;
  /** Display name. It is the ID until an operator changes it, and once a purge has started. */
  name: TenantName;
  /** Empty if there is none. */
  note: TenantNote;
  state: TenantState;
  /** Names of the flags that are on for the tenant. */
  flags: FlagName[];
  /** For a purged tenant, the data that was removed. Absent if the tenant's database cannot be read. */
  totals?: TenantTotals;
  /** Present while the state is `purging`. */
  purge?: PurgeProgress;
  /** Time at which the tenant was created, or first used. */
  createdAt: Instant;
  /** Time at which the tenant got its state. */
  stateChangedAt: Instant;
}

/**
 * A budget, with the agents that it does not cover.
 *
 * A price applies from the next turn that is accepted, and running agents are restarted after their turns. A price of 0 marks an agent as
 * free. A model has one price for each kind of token, so the gateway adds no surcharges for a tier, a region, a long context, audio, a
 * longer-lived cache or the provider's tools.
 *
 * A turn that an agent starts by itself counts for the member who sent the last
 * prompt. A soft limit notifies the owners, or the member whose limit it is, once in each period. A hard limit notifies the owners.
 * With `rejectUncovered`, tests of agents and the demonstrations still run. An automation's agent that has finished when its run exceeds
 * a cost limit keeps its result.
 */
export interface TenantBudget {
  /** Limits for the tenant as a whole. */
  tenant?: SpendingLimits;
  /** Default limits of each member. */
  eachMember?: SpendingLimits;
  /** Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`. */
  members?: Record<string, SpendingLimits>;
  /**
   * Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
   * 9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
   */
  prices?: Record<string, AgentPricing>;
  /**
   * Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
   * a request.
   */
  rejectUncovered?: boolean;
  /** Agents whose turns count against no limit, because they have no price. Demonstrations are not listed. Absent if there are none. */
  uncoveredAgents?: AgentType[];
}

/**
 * Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with `AUTH_FAILED`.
 */
export type TenantId = string;

/** An MCP server that the tenant's sessions can choose, without the parts of its configuration that may be secret. */
export interface TenantMcpServer {
  name: McpServerName;
  type: McpTransport;
  /** Program of the server, without its arguments. Absent if the server has a URL. */
  command?: string;
  /** Scheme, host and port of the server's URL. Absent if the server is a program. */
  origin?: string;
  /** Names of the environment variables or headers whose values are stored with the server. */
  secretNames: string[];
  /** Names of credentials, by the variable or header that receives the value. */
  credentials: Record<string, CredentialName>;
  /** Present if members connect the server with their own accounts. */
  oauth?: McpOAuth;
}

/** Request body for setting an MCP server of the tenant. A request with other fields fails with `INVALID_MESSAGE`. */
export interface TenantMcpServerConfig {
  /** Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`. */
  command?: string;
  /** Command-line arguments. Only with `command`. */
  args?: McpServerValue[];
  /** Environment variables of the program, by name. Only with `command`. */
  env?: Record<string, McpServerValue>;
  /** HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`. */
  url?: string;
  /** HTTP headers of each request, by name. Only with `url`. */
  headers?: Record<string, McpServerValue>;
  /** Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`. */
  type?: McpTransport;
  /**
   * Further variables of the program, or headers of each request, each with the name of the tenant's credential that has its value. In the
   * header `Authorization`, a value without a space follows `Bearer`. An agent cannot start if one of the credentials is missing.
   */
  credentials?: Record<string, CredentialName>;
  /**
   * Lets each member connect the server with their own account. Requires the transport `http`, and HTTPS except on loopback. A header
   * `Authorization` is then only for sessions without a connection. A change of `url`, `clientId`, `scope` or `issuer` disconnects all
   * members.
   */
  oauth?: McpOAuthConfig;
}

/** A page of the tenant's MCP servers, by name. */
export interface TenantMcpServerPage {
  /** Items of this page. */
  items: TenantMcpServer[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Display name of a tenant. It has no control characters, and no white space at its ends. */
export type TenantName = string;

/** Text about a tenant that only operators see, for example the reason of a suspension. */
export type TenantNote = string;

/** A page of tenants, ordered by ID. */
export interface TenantPage {
  /** Items of this page. */
  items: Tenant[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing a tenant. Omitted fields stay unchanged. */
export interface TenantPatch {
  name?: TenantName;
  note?: TenantNote;
}

/** Request body for purging a tenant. */
export interface TenantPurge {
  /** The current name of the tenant, as a confirmation. */
  name: TenantName;
}

/** The disk space of a tenant. */
export interface TenantSize {
  id: TenantId;
  /** Size of its sessions and its other data. */
  totalBytes: Count;
}

/** State of a tenant. */
export type TenantState = "active" | "suspended" | "archived" | "purging" | "purged";

/** Numbers about the data of a tenant. */
export interface TenantTotals {
  /** Number of members. */
  members: Count;
  /** Number of sessions, including archived ones. */
  sessions: Count;
  /** Number of uploaded files. */
  files: Count;
  /** Size of the uploaded files in bytes. */
  fileBytes: Count;
}

/** Reference to a terminal. `terminal.stream` events carry its output. */
export interface TerminalBlock {
  type: "terminal";
  /** ID of the terminal, unique within the session. */
  terminalId: string;
}

/** Width of a terminal, in characters. */
export type TerminalColumns = number;

/** The command of a terminal ended. */
export interface TerminalComplete {
  type: "terminal.complete";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** ID of the terminal, unique within the session. */
  terminalId: string;
  /** Tool call of this turn that started the terminal, as in `terminal.stream`. Absent if the turn ended before the command. */
  toolCallId?: ToolCallId;
  /** Exit code of the command. Absent if a signal ended it, or if the turn ended first. */
  exitCode?: number;
  /** Name of the signal that ended the command, for example `SIGKILL`. */
  signal?: string;
}

/** Height of a terminal, in lines. */
export type TerminalRows = number;

/** A chunk of terminal output. */
export interface TerminalStream {
  type: "terminal.stream";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** ID of the terminal, unique within the session. */
  terminalId: string;
  /** Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it. */
  toolCallId?: ToolCallId;
  /** Output stream that the command wrote to. */
  stream: "stdout" | "stderr";
  /** Text to append to the output. */
  data: string;
}

/** A test file that an attempt has changed. */
export interface TestChange {
  path: WorkspacePath;
  /** Kind of change. `extended` only adds to the file; `modified` also changes or removes existing lines. */
  change: "created" | "extended" | "modified" | "deleted" | "renamed";
  /** Names of the tests that the attempt has removed. */
  removedTests: string[];
  /** Names of the tests that the attempt has marked as skipped. */
  skippedTests: string[];
}

/** Patterns of test files, written like the lines of `.gitignore`. */
export type TestPaths = CopyFilePattern[];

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
export interface TestRun {
  id: TestRunId;
  /** Origin of the tests: `base` for the existing ones, or the session ID of an attempt. */
  of: ComparisonSide;
  status: TestRunStatus;
  /** Whether the tests passed. Null unless `status` is `passed` or `failed`. */
  passed: boolean | null;
  /** Names that the tests use and the code does not have. */
  missingNames?: string[];
  /** Exit code of the command. Absent if it did not exit by itself. */
  exitCode?: number;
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

/**
 * Reason why a test run has neither passed nor failed.
 * - `disk_full`: the gateway's disk was full.
 * - `setup_failed`: the set-up command has failed.
 * - `not_run`: the test command could not start, lacks a program, or was killed.
 */
export type TestRunCause = "disk_full" | "setup_failed" | "not_run";

/** ID of a test run, unique within its comparison. */
export type TestRunId = string;

/**
 * Status of a test run.
 * - `pending`, `running`: it has not ended.
 * - `passed`, `failed`: the result of the test command.
 * - `incompatible`: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
 * - `timed_out`: the command exceeded the repository's `testTimeLimitMs`.
 * - `error`: the command could not run, for example because the set-up failed, or its failure did not repeat.
 * - `cancelled`: it was stopped, or one of its attempts did not complete.
 */
export type TestRunStatus = "pending" | "running" | "passed" | "failed" | "incompatible" | "timed_out" | "error" | "cancelled";

/** Time limit of one run of a test command, in milliseconds. */
export type TestTimeLimit = number;

/** The test run of this session was started or has ended. Read it for its output. */
export interface TestsUpdated {
  type: "tests.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  status: TestRunStatus;
}

/** Text returned by a tool. */
export interface TextBlock {
  type: "text";
  /** The text. */
  text: string;
  /** Media that the tool returned. `text` describes it for clients that cannot display it. */
  media?: Media;
}

/** A chunk of text written by the agent. */
export interface TextDelta {
  type: "text_delta";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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

/** The agent finished reasoning. */
export interface ThinkingComplete {
  type: "thinking.complete";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** The complete reasoning text since `thinking.start`. */
  text: string;
}

/** A chunk of the agent's reasoning text. */
export interface ThinkingProgress {
  type: "thinking.progress";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** Text to append to the reasoning. */
  text: string;
}

/** The agent started reasoning. Reasoning without any text produces no events. */
export interface ThinkingStart {
  type: "thinking.start";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
}

/** Request body for replying to a thread. It needs `body`, `resolve` or both. */
export interface ThreadReply {
  threadId: FeedbackId;
  /** Text in Markdown. A reply to a comment on the whole pull request may become a separate comment. */
  body?: GithubText;
  /** If true, also resolves the thread, which must have `canResolve`. */
  resolve?: boolean;
}

/** Time of a day, for example `22:00`. */
export type TimeOfDay = string;

/** Name of a time zone in the IANA database, for example `Europe/Vienna`. */
export type TimeZone = string;

/**
 * Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
 * does not count.
 */
export type TimeoutMinutes = number;

/** Messages of a gateway to its agent host. */
export type ToAgentHost = StartHostedAgent | HostCommand | HostCall | HostResult | HostTaken | HostCommitted | HostClient | ResumeHostedAgent | DiscardHostedAgent | EndHost | HostPermit | HostProcessCall;

/** Price of tokens in credits. */
export interface TokenPricing {
  /** Credits for 1,000 input tokens. */
  inputTokens?: Decimal;
  /** Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens. */
  cachedInputTokens?: Decimal;
  /** Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens. */
  cacheWriteTokens?: Decimal;
  /** Credits for 1,000 output tokens. */
  outputTokens?: Decimal;
}

/** The agent called a tool. */
export interface ToolCall {
  type: "tool_call";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  toolCallId: ToolCallId;
  /** Name of the tool. */
  toolName: string;
  /** Complete input of the tool. */
  input: unknown;
  /** Files that the tool call works on. */
  locations?: ToolLocation[];
}

/** A chunk of a tool call's input, sent while the agent writes it. */
export interface ToolCallDelta {
  type: "tool_call_delta";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  toolCallId: ToolCallId;
  /** Text to append to the input. */
  delta: string;
}

/** Tool call ID. Unique within the turn. */
export type ToolCallId = string;

/** The agent announced a tool call. `tool_call` follows when the input is complete. */
export interface ToolCallStart {
  type: "tool_call_start";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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

/**
 * Properties of a tool call changed before it ended. Each field that is present replaces the earlier value. If a tool
 * call changes faster than clients can read, fewer updates are sent; the latest state always follows.
 */
export interface ToolCallUpdate {
  type: "tool_call_update";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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

/** Output of a tool for display. */
export type ToolContent = TextBlock | DiffBlock | TerminalBlock;

/** A tool call failed, or the turn ended before it. */
export interface ToolError {
  type: "tool_error";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  toolCallId: ToolCallId;
  /** Human-readable reason for the failure. */
  message: string;
  /** True if the turn ended before the tool call. The outcome of the tool call is then unknown. */
  interrupted?: boolean;
}

/** Category of a tool, for choosing an icon or applying a policy. */
export type ToolKind = "read" | "edit" | "delete" | "move" | "search" | "execute" | "think" | "fetch" | "switch_mode" | "other";

/** A file, or a line of it, that a tool call works on. Editors use it to follow the agent. */
export interface ToolLocation {
  /** Path relative to the workspace, or absolute if the file is outside it. */
  path: string;
  /** Line number, starting at 1. */
  line?: number;
}

/** A tool call succeeded. */
export interface ToolResult {
  type: "tool_result";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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

/** Numbers of the items of one kind. */
export interface TransferCount {
  kind: TransferKind;
  /** Items that were exported or imported. In a dry run, those that would be. */
  done: Count;
  /** Items that were not imported because the tenant has them already. */
  existing: Count;
  /** Items that were left out because of an error. */
  failed: Count;
}

/** Data of entries about completed exports and imports. */
export interface TransferEntryData {
  /** Number of problems with the severity `error`. */
  errors: Count;
}

/** Kind of the items that are exported or imported. New versions of the gateway add kinds. */
export type TransferKind = string | "sessions" | "projects" | "files" | "skills" | "automations" | "settings" | "roles" | "rooms" | "repositories";

/** A bad entry of an archive, or an item that needs attention. */
export interface TransferProblem {
  /** `error` if something was left out, `warning` otherwise. */
  severity: "error" | "warning";
  /** Name of the entry in the archive, or of the imported file. */
  entry: string;
  /** Number of the line, or of the conversation in the list, from 1. Absent if the problem concerns the whole entry. */
  position?: Count;
  /** Description of the problem. */
  message: string;
}

/** A page of problems, in the order in which they were found. */
export interface TransferProblemPage {
  /** Items of this page. */
  items: TransferProblem[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Result of an export. */
export interface TransferReport {
  /** Numbers of items, for each kind of which there are any. */
  counts: TransferCount[];
  /** Size of the content before compression, in bytes. */
  bytes: Count;
  /**
   * Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
   * Absent for conversations of other products.
   */
  contentHash?: ContentHash;
  /** Number of problems with the severity `error`. */
  errors: Count;
  /** Number of problems with the severity `warning`. */
  warnings: Count;
}

/** State of an export or import. */
export type TransferState = "queued" | "running" | "done" | "failed" | "cancelled";

/**
 * Sends an event to a room that the connection has joined, or to an inbox. The reply follows once the event is committed. The sender
 * receives its own event, before the reply, if it subscribes to it. Fails with `FORBIDDEN` if the connection has not joined the room.
 *
 * These messages count towards `triggersPerWindow` instead of `messagesPerWindow`. The reply to a droppable event does not wait for its commit.
 *
 * Droppable events can overtake other events or be overtaken, and missing them causes no `reset`. Only 2 to 256 KiB of them are on their
 * way to a client, depending on how fast it answers pings or polls. This also holds behind a proxy or another gateway. They pass through
 * the room's log, so a room that takes more than 64 MiB in two minutes keeps events without a `history` for a shorter time.
 *
 * `JoinedRoom` of the SDKs and the client of the rooms package never queue or repeat a droppable event. They drop it and return `seq: 0`
 * while offline, beyond 54 a second, or with 8 KiB unacknowledged. With `socket.io-client`, use `socket.volatile.emit`.
 */
export interface TriggerEvent {
  type: "trigger";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  roomId: RoomAddress;
  /** Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller. */
  event: RoomEventName;
  /** Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event. */
  data?: unknown;
  /** Additional data, which no schema checks. */
  meta?: Record<string, unknown>;
  clientEventId?: ClientEventId;
}

/** Request body for previewing triggers. */
export interface TriggerPreview {
  triggers: AutomationTriggers;
  /** Number of times. */
  count?: number;
}

/** An event was committed to the log of a room. */
export interface Triggered {
  type: "triggered";
  /** The `ref` of the message that this event answers. Absent if that message had none, and in announcements. */
  ref?: Ref;
  roomId: RoomAddress;
  /** Sequence number of the event in the log of the room. */
  seq: Seq;
  /** Epoch of the room's log. */
  epoch: Epoch;
  /** Time of the event. */
  ts: UnixMillis;
  /** True if the `clientEventId` was used before. No new event was sent; `seq` names the earlier one. */
  duplicate: boolean;
}

/**
 * The parts of a repository that stay unused until somebody accepts them. To accept, update the repository with `acceptance`.
 *
 * Without consent, the first turn has an `agent.notice` with the code `LEFT_OUT`, whose `consent` is such a request. The gateway keeps the
 * files out of the working tree with a sparse checkout.
 *
 * A pull request gets the settings of its base, or those of the default branch if the gateway cannot ask the server for the base. In a
 * fork's pull request, `package.json` keeps the base's version if the base's hooks or MCP servers use npm, and likewise for `make` and
 * `uv`. A symlink in the place of a folder of settings stays out even after the rest was accepted.
 */
export interface TrustRequest {
  repositoryId: RepositoryId;
  /** The most important files: settings first, then the scripts that they run. */
  files: ProgramFile[];
  /** Number of further files. */
  moreFiles: Count;
  /** Saved commands of the repository that would run the code of a fork's pull request without a sandbox. */
  commands: string[];
  /** Fields for the `PATCH` of the repository. Running agents use the accepted files from their next turn. */
  acceptance: {
    /** Present if the request is about the repository's own branches. */
    isTrusted?: boolean;
    /** Present if the request is about a pull request. */
    acceptedVersions?: AcceptedVersions;
  };
}

/**
 * The agent ended the turn.
 *
 * With an `emptyReason`, `diminuendo run` exits with 1, and automations, reviews, comparisons and calls of a turn fail with
 * `OUTPUT_INVALID`.
 */
export interface TurnComplete {
  type: "turn_complete";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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
  /**
   * Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
   * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
   * `turn_stopped` with `userId`, clients SHOULD return the text to its author.
   */
  untakenGuidance?: Count;
  /**
   * Work that is pending in the background. If present, the agent is not done, and another turn follows: the agent starts it when the work
   * ends, or the gateway does after `backgroundWait` or when the agent exits. The first end of a turn without this field is the real end.
   */
  background?: BackgroundWork[];
}

/** The turn failed. */
export interface TurnError {
  type: "turn_error";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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
  /**
   * Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
   * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
   * `turn_stopped` with `userId`, clients SHOULD return the text to its author.
   */
  untakenGuidance?: Count;
}

/** A file that a turn has changed. */
export interface TurnFile {
  path: WorkspacePath;
  /** Change over the turn and its corrections. */
  change: "created" | "modified" | "deleted";
  /** Version of the file afterwards. For a deleted file, its last version. */
  iteration: Iteration;
}

/** Turn ID, assigned by the gateway. */
export type TurnId = string;

/** The queued turns of a session. */
export interface TurnQueue {
  /** At most `queuedTurns` turns, in the order in which they will run. */
  items: QueuedTurn[];
  /** Absent unless the session is paused. */
  pause?: SessionPause;
}

/**
 * A turn was queued. Sent to the other clients that have joined the session; the sender of the turn receives `ack` with
 * `queued: true`. The turn leaves the queue with its `turn_started`.
 */
export interface TurnQueued {
  type: "turn_queued";
  sessionId: SessionId;
  /** The queued turn. */
  turn: QueuedTurn;
  /** Position in the turn queue, starting at 1. The running turn is not counted. */
  position: number;
}

/** Result of running a turn. */
export interface TurnReceipt {
  /** The accepted turn. An earlier one if `duplicate` is true. */
  turnId: TurnId;
  /** True if `clientTurnId` was used before. Nothing was started; `turnId` is the earlier turn. */
  duplicate?: boolean;
  /** True if the turn is queued behind other turns, or behind a change such as a commit. */
  queued?: boolean;
  /** Position in the turn queue, starting at 1. The running turn is not counted. Absent if the turn is not queued. */
  position?: number;
}

/** Result of stopping, guiding or rewinding a turn. */
export interface TurnReference {
  /** The turn that was stopped, guided or rewound. */
  turnId: TurnId;
}

/** Request body for running a turn to its end. Without `sessionId`, the fields of `NewSession` describe a new session. */
export interface TurnRequest {
  /** Text of the prompt. */
  text: Prompt;
  /** Session to continue. Excludes the fields of a new session. */
  sessionId?: SessionId;
  /** Agent type of the new session. By default that of the project, or else the gateway's default agent. */
  agentType?: AgentType;
  /** Display name of the new session. By default the first line of the prompt. */
  name?: SessionName;
  /** Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`. */
  visibility?: SessionVisibility;
  /** Project that the session belongs to. */
  projectId?: ProjectId;
  /** Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none. */
  repository?: RepositoryReference | null;
  /** Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project. */
  source?: SourceReference;
  /** Words for the name of the session's branch in place of `name`, such as the first ones of its task. */
  branchHint?: SessionName;
  /**
   * Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
   * agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
   */
  settings?: SettingValues;
  /** Custom data of the client. The gateway only stores it. */
  metadata?: Record<string, unknown>;
  /**
   * Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
   *
   * Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
   * system message, and ACP agents with their first prompt. The demo agents ignore them.
   */
  instructions?: SessionInstructions;
  /**
   * MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
   * `INVALID_MESSAGE` if the agent cannot use one of them.
   */
  mcpServers?: Record<string, McpServerConfig>;
  /**
   * Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
   * with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
   */
  mcpServerNames?: McpServerName[];
  /**
   * Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
   * run this one next.
   */
  whenBusy?: "reject" | "queue" | "interrupt";
  /** Files sent with the text. */
  attachments?: Attachment[];
  /**
   * JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if `$schema` names it. It is appended to the prompt.
   * `$ref` can only point into the schema itself. A schema that is invalid, or takes longer than `schemaCheckTime` to compile, fails with
   * `INVALID_MESSAGE`. So does one with a misspelt constraint, or with unknown keywords and no constraint but `type`, such as an object of
   * Zod. Keywords that begin with `x-`, or have a text of at least 1,000 characters, are annotations.
   */
  outputSchema?: Record<string, unknown>;
  /** Maximum number of further turns that ask the agent to correct an answer which does not match `outputSchema`. */
  maxCorrections?: number;
  /**
   * Policy for the agent's permission requests.
   * - `reject`: rejects each request.
   * - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
   * - `ask`: leaves the request open, so that a person or another client can answer it.
   */
  permissions?: "reject" | "allow" | "ask";
  /** Policy for the agent's questions: dismiss each one, or leave it open for a person or another client. */
  questions?: "dismiss" | "ask";
  /** Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections. */
  timeLimitMs?: number;
}

/** Result of a turn, including its corrections. */
export interface TurnResult {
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
  /**
   * Reason why the agent ended the turn.
   * - `end_turn`: the agent finished.
   * - `max_tokens`: the token limit was reached.
   * - `max_turn_requests`: the limit of model requests in one turn was reached.
   * - `refusal`: the agent declined to continue.
   */
  stopReason?: "end_turn" | "max_tokens" | "max_turn_requests" | "refusal";
  /** Number of corrections that the agent was asked for. */
  corrections: Count;
  /** Sum of the usage of the turn and its corrections. A cost in another currency than the first one is not included. */
  usage: TurnUsage;
  /** Changed files as reported by `file_changed`, ordered by path. Omits a file that was created and deleted again. */
  changedFiles: TurnFile[];
  /** Titles of the permission requests that were rejected or left unanswered. */
  rejectedPermissions: string[];
}

/** The first event of a turn. */
export interface TurnStarted {
  type: "turn_started";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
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

/** The turn was stopped by a user, or cut off by forking the session. */
export interface TurnStopped {
  type: "turn_stopped";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** Everything that the agent wrote before the turn was stopped. Truncated like `finalText` of `turn_complete`. */
  partialText: string;
  usage: TurnUsage;
  /** User who stopped or withdrew the turn. Absent if nobody did, or if that is not known. */
  userId?: UserId;
  /** True if the turn was withdrawn from the queue before it could run. */
  withdrawn?: boolean;
  /**
   * Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
   * guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
   * `turn_stopped` with `userId`, clients SHOULD return the text to its author.
   */
  untakenGuidance?: Count;
}

/** Usage of a turn as reported by the agent. */
export interface TurnUsage {
  /** Input tokens, including cached ones; 0 if the agent reported none. */
  inputTokens: Count;
  /** Output tokens, including those of the agent's reasoning; 0 if the agent reported none. */
  outputTokens: Count;
  /** Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. */
  cachedInputTokens?: Count;
  /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. */
  cacheWriteTokens?: Count;
  /**
   * Usage by model. Absent if the agent does not report it. May add up to more than the totals: some agents report the
   * requests of their subagents only here.
   */
  models?: ModelUsage[];
  /** Cost of the turn. Absent if the agent reported none. */
  cost?: Cost;
  /**
   * True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
   * to the agent's report. Absent if the agent has reported all of them.
   */
  meteredByProxy?: boolean;
  /** Credits that the turn was charged. Absent if it is not charged. */
  credits?: Decimal;
  /** Price of a turn that is not charged because the tenant was never granted credits. It counts against budgets and `maxCost`. */
  unchargedCredits?: Decimal;
}

/** Secrets of two-factor authentication. */
export interface TwoFactorEnrolment {
  /** URI for the authenticator app. */
  totpURI: string;
  /** Codes that each work once in place of the app. */
  backupCodes: string[];
}

/** Unarchives a session. Has no effect if the session is not archived. */
export interface UnarchiveSession {
  type: "unarchive_session";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
}

/** An operation of git that has stopped halfway in a workspace. */
export interface UnfinishedOperation {
  /** Name of the operation; `uncommitted` if only uncommitted changes have conflicts. */
  kind: "merge" | "rebase" | "cherry-pick" | "revert" | "uncommitted";
  /** Files whose conflicts are not marked as resolved, at most 100. */
  conflicts: WorkspacePath[];
  /** Whether some of them contain conflict markers, so that the operation cannot continue. */
  hasMarkers: boolean;
  /** Whether the state before the operation is known. */
  canAbort: boolean;
  /** Text of a turn that asks the agent to complete the operation. */
  prompt: string;
}

/** Unix time in milliseconds. */
export type UnixMillis = number;

/**
 * Filters of git without which the files of a repository may be committed. Otherwise, a commit, an update, a delivery, a push or a landing
 * fails with `INVALID_STATE` if it adds or changes a file whose filter the session cannot run. A filter that the session can run is used
 * all the same.
 */
export type UnneededFilters = GitFilterName[];

/**
 * Commits of a folder that a session builds on, and that the folder's remote lacked when it was last fetched. A push publishes them. Those
 * that the session's last push has published do not count.
 */
export interface UnpushedCommits {
  /** Number of the commits. */
  count: Count;
  /** The newest of them, at most 100. */
  commits: CommitSummary[];
  /** Files that they change, at most 100. The scope `push` has all of them. */
  paths: WorkspacePath[];
}

/** A stored secret that cannot be decrypted. */
export interface UnreadableSecret {
  /** Tenant that the secret belongs to. */
  tenantId: string;
  /** Path of the resource that the secret belongs to, for example `credentials/GITLAB_TOKEN`. */
  subject: string;
  /** Explanation with the ID of the missing key. */
  message: string;
}

/** Ends the subscription of `watch_sessions`. Has no effect if there is none. */
export interface UnwatchSessions {
  type: "unwatch_sessions";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
}

/** Way in which a session gets the commits of another branch. */
export type UpdateMethod = "merge" | "rebase";

/** Result of an upload: the file and, if the request had several, the others in `items`. */
export interface Upload {
  id: FileId;
  /** File name, without folders and control characters. */
  name: string;
  /** Media type, for example `image/png`. Determined from the content, otherwise as declared by the client. */
  mimeType: string;
  /** Size in bytes. */
  size: Count;
  hash: ContentHash;
  /** User who uploaded the file. */
  createdBy: UserId;
  /** Time of the upload. */
  createdAt: Instant;
  /** Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it. */
  expiresAt?: Instant;
  /** Time at which the file was deleted. Present only in the list of deleted files. */
  deletedAt?: Instant;
  /** All files of the request, in order. */
  items: UploadedFile[];
}

/** An uploaded file. It belongs to the tenant, and its content never changes. */
export interface UploadedFile {
  id: FileId;
  /** File name, without folders and control characters. */
  name: string;
  /** Media type, for example `image/png`. Determined from the content, otherwise as declared by the client. */
  mimeType: string;
  /** Size in bytes. */
  size: Count;
  hash: ContentHash;
  /** User who uploaded the file. */
  createdBy: UserId;
  /** Time of the upload. */
  createdAt: Instant;
  /** Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it. */
  expiresAt?: Instant;
  /** Time at which the file was deleted. Present only in the list of deleted files. */
  deletedAt?: Instant;
}

/** A page of the tenant's uploaded files, newest first. */
export interface UploadedFilePage {
  /** Items of this page. */
  items: UploadedFile[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** The branch of the same name that a branch of a folder tracks at a remote. */
export interface UpstreamBranch {
  /** Name of the folder's remote. */
  remote: string;
  /** Name of both branches. */
  branch: GitReference;
  /** Newest known commit of the upstream. */
  commit: GitObjectId;
  /** Number of commits that only the folder's branch has. */
  ahead: Count;
  /** Number of commits that only the upstream has. */
  behind: Count;
  /** Reason why the remote could not be fetched in time. The other fields are then those of the last fetch. */
  message?: ErrorMessage;
}

/** Dimension by which usage is summed up. */
export type UsageGroup = "day" | "session" | "user" | "project" | "agent" | "model";

/**
 * Usage of all turns in a group.
 *
 * The key proxy and model agents count tokens by these rules:
 *
 * - A complete response counts as reported. Anthropic's compactions, advisors and attempts before a fallback are added, each at the price
 * of its model.
 * - An HTTP error counts nothing. A failure inside a stream, before any output, counts only the tokens that it reports.
 * - A request that Anthropic declines before any output counts nothing in the categories `cyber`, `cryptanalysis` and `general_harms`, or
 * without a category. Otherwise it counts as reported.
 * - A response that is stopped, is cut off, fails after output has begun or has no usage counts as reported, plus an estimate of the rest
 * at 4 bytes a token.
 *
 * Without the key proxy, these figures are inexact:
 *
 * - An agent reports its cost as a total for the session, and a turn costs the increase. If a restarted agent counts from zero and its
 * first report exceeds the stored total, that turn is undercharged.
 * - For a sub-agent of Codex, output counts as input, and the previous request as cached.
 * - Claude Code reports the tokens of its sub-agents only by model. Prices include them, except in the first turn after it has reopened a
 * session.
 */
export interface UsageItem {
  /**
   * Value that the turns have in common: a day in UTC, the ID of a session, user or project, an agent type, or the name of a model.
   * Empty for turns without a project, of an unknown model, or that an agent started by itself.
   */
  key: string;
  /** Current name of the session, or address of the user. Absent if there is none. */
  name?: string;
  /** Number of turns that ended, without those that were stopped or failed before they used anything. By model, a turn counts for each model that it used. */
  turns: Count;
  /** Input tokens, including cached ones. */
  inputTokens: Count;
  /** Number of the input tokens that were read from a cache. */
  cachedInputTokens: Count;
  /** Number of the input tokens that were written to a cache. Absent if it is 0. */
  cacheWriteTokens?: Count;
  /** Output tokens. */
  outputTokens: Count;
  /** Credits that the turns were charged. */
  credits: Decimal;
  /** Price of the turns that were not charged because the tenant was never granted credits. Absent if it is 0. */
  unchargedCredits?: Decimal;
}

/**
 * Use of one limit of a subscription.
 *
 * Any agent can report limits by `quota/status_update`. Claude Code may report a share only when it is near the limit. The gateway keeps
 * limits by sign-in, and tenants never share them. Those of a personal key or sign-in apply to its member only. The limit of a single model
 * pauses only the session that reaches it. The gateway forgets a limit when a turn succeeds, or when the key or sign-in is replaced.
 */
export interface UsageLimit {
  name: LimitName;
  /** Absent if the agent does not report it. */
  usedPercent?: number;
  /** Absent if the agent does not report it. */
  resetsAt?: Instant;
}

/** A page of usage: days in their order, everything else by credits, charged or not, then by tokens, the most first. */
export interface UsagePage {
  /** Items of this page. */
  items: UsageItem[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
  /** Limits of the caller as a member. Only their own usage has them, and only if there are any. */
  limits?: SpendingLimits;
}

/** Usage of the turn so far. */
export interface UsageUpdated {
  type: "usage.updated";
  sessionId: SessionId;
  seq: Seq;
  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
  turnId: TurnId;
  /** Input tokens used so far, including cached ones. */
  inputTokens: Count;
  /** Output tokens used so far, including those of the agent's reasoning. */
  outputTokens: Count;
  /** Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. */
  cachedInputTokens?: Count;
  /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. */
  cacheWriteTokens?: Count;
  /** Usage so far by model, as in `TurnUsage`. Absent if the agent does not report it. */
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

/** User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place. */
export type UserId = string;

/** The name under which a user is shown. */
export interface UserName {
  userId: UserId;
  /**
   * Name of the user's account at the gateway, up to 200 characters, or else their email address. Callers without `member:read` get only the part of another
   * user's address before the `@`. Absent if neither is known, or if the user has never been a member of the tenant.
   */
  name?: string;
}

/** UUID in its text form with hyphens. */
export type Uuid = string;

/**
 * Limits on the turns that the visitors of a room start together, on a day in UTC. Further turns fail with `BUDGET_EXCEEDED`. A turn that
 * also answers a member does not count.
 */
export interface VisitorBudget {
  /** Maximum number of turns. */
  maxTurnsPerDay: number;
  /** Maximum cost in credits; unlimited by default. The turn that exceeds it is stopped. Fails with `INVALID_MESSAGE` if the agent has no price. */
  maxCostPerDay?: CreditAmount;
}

/** ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation. */
export type VisitorId = string;

/** Turns that a further worker with certain labels would start. */
export interface WaitingTurnCount {
  /** Labels of their agent and their repository, sorted. */
  labels: WorkerLabel[];
  /** Number of turns; at least 1. */
  count: Count;
}

/**
 * Subscribes the connection to the activity of all sessions of the tenant, without joining them. After the reply, the current state
 * follows, with one `session_activity` for each session: first those that wait for an answer, then the others whose turn is running,
 * queued, or was interrupted by the end of the gateway, or that have work in the background or a pause, then the most recently updated
 * ones. `activity_synced` ends it, and live changes follow. No change is lost in between.
 *
 * Send the message again after a reconnect, or at any time, to receive the current state again. New, renamed, archived and deleted
 * sessions are reported to every connection of the tenant, as `session_created`, `session_updated`, `session_archived`,
 * `session_unarchived` and `session_deleted`.
 */
export interface WatchSessions {
  type: "watch_sessions";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  /**
   * Number of most recently updated sessions to report at first, in addition to those at work. Archived ones are omitted.
   * Unless it is 0, up to 200 sessions with an open landing follow. `list_sessions` returns older ones.
   */
  recent?: number;
}

/** An endpoint that receives entries of the tenant's journal. */
export interface Webhook {
  id: WebhookId;
  url: WebhookUrl;
  types: EntryTypePrefixes;
  description?: WebhookDescription;
  /** Whether the endpoint receives new entries. */
  enabled: boolean;
  /**
   * Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 (`gone`), or has failed for three days
   * (`failing`). Absent unless the gateway has done so.
   */
  disabledReason?: "gone" | "failing";
  /** Time of the first failure after the last success. Absent if the endpoint works. */
  failingSince?: Instant;
  /** Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none. */
  previousSecretExpiresAt?: Instant;
  /** User who created the webhook or got it from a removed member, and is notified if it is disabled. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
}

/** An attempt to send a delivery. */
export interface WebhookAttempt {
  /** Time at which the attempt began. */
  at: Instant;
  /** Duration until the endpoint answered or the attempt failed, in milliseconds. */
  durationMs: Count;
  /** HTTP status of the answer. Absent if there was none. */
  status?: number;
  /** Cause of the failure. Absent if the attempt succeeded. */
  error?: ErrorMessage;
  /** First part of the body of the response. Absent if it was empty. */
  response?: string;
}

/** Condition for a request of another service: one of its fields has one of several values. */
export interface WebhookCondition {
  /** Name of the field as in a placeholder, for example `body.action` or `headers.x-github-event`. */
  field: string;
  /** Values, of which the field must have one. Compared as text, so `7` and `true` also match a number and a boolean. */
  values: ConditionValue[];
}

/** An entry that is sent, or was sent, to the endpoint of a webhook. */
export interface WebhookDelivery {
  id: WebhookDeliveryId;
  /** ID of the entry, which is the `webhook-id` of all attempts. */
  entryId: Uuid;
  /** Type of the entry. */
  type: string;
  /** Subject of the entry. Deliveries with the same subject are sent in the order of the journal. */
  subject: string;
  state: WebhookDeliveryState;
  /** Attempts, oldest first; at most the last 20. */
  attempts: WebhookAttempt[];
  /** Earliest time of the next attempt. Absent unless an attempt of a pending delivery has failed. */
  nextAttemptAt?: Instant;
  /** Time at which the delivery was planned. */
  createdAt: Instant;
}

/** ID of a delivery, assigned by the gateway. */
export type WebhookDeliveryId = string;

/** A page of deliveries, newest first. */
export interface WebhookDeliveryPage {
  /** Items of this page. */
  items: WebhookDelivery[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** State of a delivery. */
export type WebhookDeliveryState = "pending" | "succeeded" | "failed" | "cancelled";

/** Description of the purpose of a webhook. */
export type WebhookDescription = string;

/** ID of a webhook, assigned by the gateway. */
export type WebhookId = string;

/**
 * Body of the requests to a person's `webhookUrl`.
 *
 * The gateway shortens a message to 5,000 characters for Rocket.Chat. Discord also gets the field `content`, with 2,000 characters. A
 * workflow of Teams also gets an Adaptive Card, with 8,000. Google Chat gets only `text`, with 4,000. Programs should read `title` and
 * `message`, in which mentions are not broken by zero-width spaces.
 */
export interface WebhookNotification {
  /** The whole notification as text, with its URL. Many chats show this field. */
  text: string;
  itemId: InboxItemId;
  /** Kind of the notification, as in `InboxEntry`. */
  kind: string;
  /** Name of what the notification is about. */
  title: string;
  /** The question of the agent, or what has happened. */
  message: string;
  /** Path of the resource that it is about, as in `InboxEntry`. */
  subject: string;
  /** Creation time. */
  createdAt: Instant;
  /** Page of the web console about it. Absent if the gateway does not know its own address. */
  url?: string;
}

/** A page of webhooks, newest first. */
export interface WebhookPage {
  /** Items of this page. */
  items: Webhook[];
  /** Pass it as `cursor` to get the next page. Null on the last page. */
  nextCursor: Cursor | null;
}

/** Request body for changing a webhook. Omitted fields stay unchanged. */
export interface WebhookPatch {
  url?: WebhookUrl;
  types?: EntryTypePrefixes;
  /** New description; null to remove it. */
  description?: WebhookDescription | null;
  /** Whether the endpoint receives new entries. Entries that are written while it is disabled are not sent later. */
  enabled?: boolean;
}

/** Rules by which a service signs its requests. With `none`, only the secret in the URL protects the automation. */
export type WebhookScheme = "none" | "github" | "slack" | "stripe" | "standard";

/** Secret with which a service signs its requests. It is stored encrypted and never returned. */
export type WebhookSecret = string;

/** Starts a run for each request that another service sends to `webhookUrl`. An automation has at most one such trigger. */
export interface WebhookTrigger {
  type: "webhook";
  scheme: WebhookScheme;
  /** Conditions that a request has to meet. Others start no run. */
  conditions?: WebhookCondition[];
}

/** URL that receives POST requests, without a user name and fragment. */
export type WebhookUrl = string;

/** A webhook with its secret, which the gateway returns only this once. */
export interface WebhookWithSecret {
  id: WebhookId;
  url: WebhookUrl;
  types: EntryTypePrefixes;
  description?: WebhookDescription;
  /** Whether the endpoint receives new entries. */
  enabled: boolean;
  /**
   * Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 (`gone`), or has failed for three days
   * (`failing`). Absent unless the gateway has done so.
   */
  disabledReason?: "gone" | "failing";
  /** Time of the first failure after the last success. Absent if the endpoint works. */
  failingSince?: Instant;
  /** Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none. */
  previousSecretExpiresAt?: Instant;
  /** User who created the webhook or got it from a removed member, and is notified if it is disabled. */
  createdBy: UserId;
  /** Creation time. */
  createdAt: Instant;
  /** Secret by which the endpoint verifies the signatures of Standard Webhooks. Begins with `whsec_`. */
  secret: string;
}

/** Day of the week. */
export type Weekday = "MON" | "TUE" | "WED" | "THU" | "FRI" | "SAT" | "SUN";

/** Sent first on every connection. Announces the protocol version and whether authentication is required. */
export interface Welcome {
  type: "welcome";
  /** Protocol version used on this connection. */
  protocolVersion: number;
  /** All protocol versions that the server supports. */
  supportedVersions: number[];
  /** True if the client must send `authenticate` first; false if the upgrade request has already authenticated it. */
  requiresAuth: boolean;
  /** True if the server supports the `idempotencyKey` of messages. Other servers ignore it, and would handle a repeated message twice. */
  idempotencyKeys?: boolean;
  server: ServerInfo;
}

/**
 * Withdraws a queued turn, and releases the credits reserved for it. The agent never receives it. Once the turns before it have ended,
 * `turn_started` and `turn_stopped` with `withdrawn: true` close it in the log. Fails with `TURN_NOT_QUEUED` and changes nothing if the
 * turn has started in the meantime; `stop_turn` stops it then.
 */
export interface WithdrawTurn {
  type: "withdraw_turn";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  idempotencyKey?: string;
  /** The queued turn. */
  turnId: TurnId;
}

/** Property of a worker in a cluster, for example `gpu` or `zone=eu`. */
export type WorkerLabel = string;

/**
 * Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
 * with `AGENT_UNAVAILABLE`.
 *
 * A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
 * least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
 * their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
 * to any worker that gets a free slot. Changed labels count from the next start of the agent.
 *
 * While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
 * terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
 * fail with `AGENT_UNAVAILABLE`.
 */
export type WorkerLabels = WorkerLabel[];

/** Number of the workspaces in one state. */
export interface WorkspaceCount {
  state: WorkspaceState;
  /** At least 1. */
  count: Count;
}

/**
 * Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
 * path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
 */
export type WorkspacePath = string;

/** Whether the space of a workspace can be freed, or why not. */
export type WorkspaceState = "full" | "reduced" | "noSetup" | "noGit" | "inPlace" | "busy" | "failed";

/**
 * Sends keys or pasted text to the terminal of a process. The input is not stored. Fails with `INVALID_STATE` if the process has exited,
 * or has left more than `processInputBytes` unread. Counts towards `processInputsPerWindow` instead of `messagesPerWindow`.
 */
export interface WriteProcess {
  type: "write_process";
  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
  sessionId: SessionId;
  processId: ProcessId;
  /** The input, with the escape sequences of xterm. Enter is a carriage return. */
  data: string;
}
