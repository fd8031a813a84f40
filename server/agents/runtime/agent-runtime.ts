import type { McpServer } from "@agentclientprotocol/sdk";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type {
  AgentCommand,
  BackgroundWork,
  Cost,
  ErrorCode,
  HistoryMessage,
  InlineAttachment,
  McpServerFailed,
  Media,
  ModelUsage,
  PermissionRequested,
  QuestionRequested,
  Steered,
  TextDelta,
  ToolCall,
  ToolError,
  ToolResult,
  TurnComplete,
  TurnError,
  TurnStarted,
  TurnStopped,
  UsageLimit,
} from "../../../generated/gateway/types.ts";
import type { LogBody } from "../../../generated/runtime/handler-types.ts";
import type { FrontEndTurn } from "../../core/storage/accepted-turn.ts";
import type { Isolation, PrivateHome } from "../process/isolation.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { TenantLimits } from "../tenant-agent.ts";
import type { AgentSettings } from "./agent-settings.ts";
import type { SignInContext } from "./sign-in-context.ts";
import type { TurnHost } from "./turn-host.ts";
import type { RequestAnswer, TurnFailure, TurnOutcome } from "./turn-outcome.ts";

/** Events that an agent can cause within a turn. All others are created by the gateway. */
type AgentEventType =
  | "tool_call_start"
  | "tool_call_delta"
  | "tool_call"
  | "tool_call_update"
  | "tool_result"
  | "tool_error"
  | "terminal.stream"
  | "terminal.complete"
  | "sandbox.provisioning"
  | "sandbox.init"
  | "sandbox.removed"
  | "sandbox.limit_exceeded"
  | "subagent.text"
  | "agent.notice"
  | "plan.updated"
  | "usage.updated"
  | "agent.retrying"
  | "mcp_server.failed"
  | "context.restored";

/** A request for the access token of an MCP server. */
export interface McpTokenRequest {
  readonly name: string;
  /** URL to which the token will be sent. */
  readonly url: string;
  /** Token that the server has just rejected. */
  readonly rejected?: string | undefined;
}

/** The reason why a session has no access token. */
export type McpTokenProblem = Pick<McpServerFailed, "reason" | "needsConnection">;

export type McpToken = { readonly token: string } | McpTokenProblem;

/** Result of reading a session's configuration: JSON text, or an error that the agent may see. */
export type ConfigResponse = { readonly json: string } | { readonly code: ErrorCode; readonly message: string };

/** Reads a current value of a session's configuration; with null, an object of all values. */
export type ReadConfig = (key: string | null) => Promise<ConfigResponse>;

type WithoutTurn<T> = T extends unknown ? Omit<T, "turnId"> : never;

/** An event of a turn, without the turn's ID. */
export type AgentEvent = WithoutTurn<Extract<DurableEventBody, { type: AgentEventType }>>;

/** A question, without the fields that the gateway adds. */
export type AgentQuestion = Omit<LogBody<QuestionRequested>, "type" | "turnId" | "requestId">;

/** A permission request, without the fields that the gateway adds. */
export type AgentPermission = Omit<LogBody<PermissionRequested>, "type" | "turnId" | "requestId">;

/** An attachment whose content is in a file outside of the workspace. The agent must not change the file. */
export interface LocalAttachment {
  readonly name: string;
  readonly mimeType: string;
  /** Size in bytes. */
  readonly size: number;
  /** Absolute path. */
  readonly path: string;
}

/** Input of a turn. */
export interface TurnInput {
  readonly text: string;
  readonly attachments: readonly (InlineAttachment | LocalAttachment)[];
  /** The page that has sent the prompt. The text or the attachments already contain its context. */
  readonly page?: Pick<FrontEndTurn, "context" | "tools">;
}

/** Additional information about a chunk of text. */
export interface TextDetail {
  /** The message that the text belongs to. A different ID starts a new message. */
  readonly messageId?: string;
  /** The media that the text describes. */
  readonly media?: Media;
}

/** Sink for the output of an agent during a turn. Output written after the turn has ended is discarded. */
export interface TurnOutput {
  readonly turnId: string;
  /** Writes a chunk of the agent's answer. An empty text writes nothing, but resets the timeout for silent agents. */
  text(text: string, detail?: TextDetail): void;
  /**
   * Writes a chunk of the agent's reasoning.
   *
   * @param messageId see `TextDetail`
   */
  thought(text: string, messageId?: string): void;
  emit(event: AgentEvent): void;
  /**
   * Asks the user a question. The question is dismissed if the turn ends before it is answered.
   *
   * @param withdrawn aborting it also dismisses the question, because the agent no longer needs the answer
   */
  ask(question: AgentQuestion, withdrawn?: AbortSignal): Promise<RequestAnswer>;
  /** Asks the user for permission. Otherwise like `ask`. */
  requestPermission(permission: AgentPermission, withdrawn?: AbortSignal): Promise<RequestAnswer>;
  /** Reports that the agent wrote a file of the workspace through the gateway, so that the new version is stored. */
  wroteFile(path: string): Promise<void>;
  /**
   * Resolves when the gateway is ready for more output. Throttles agents that are faster than the gateway. Await it after each
   * `usage.updated`: the turn may have to reserve more credits, and is cancelled if there are none. Also await it after the wait that
   * `agent.retrying` announces: the timeout for silent agents is suspended until then.
   *
   * @param next what the next request to the model may use; the turn reserves credits for it
   */
  ready(next?: ModelUsage): Promise<void>;
  /** True if a call of `ready` without an argument can be skipped. */
  readonly isReady?: boolean;
}

/** Things that an agent receives from its tenant when it starts, beside its entry in the catalogue. */
export interface AgentLaunchSettings {
  /** Number of the messages of earlier conversations in the session, which the agent does not receive. None by default. */
  readonly clearedMessages?: number;
  /** Variables for the environment of the agent's process. */
  readonly environment: Readonly<Record<string, string>>;
  /** Whether the session's programs use the environment of Python in its workspace. See `withVirtualEnvironment`. */
  readonly activatesPython?: boolean | undefined;
  /** The tenant's own key for the agent's model; null if it has none. */
  readonly apiKey: string | null;
  /** The tenant's own credentials for the secret headers of the agent's model, by name. */
  readonly headerCredentials?: Readonly<Record<string, string>> | undefined;
  /** Values that clients and logs must never see, also if the agent prints them. */
  readonly secrets: readonly string[];
  /** Instructions for the agent, which users do not see. Empty if there are none. */
  readonly instructions: string;
  /** Whether they wait for a prompt without attachments, because a program that expects no instructions would take them for one. */
  readonly instructionsCanWait?: boolean;
  /** Set if the tenant has added the agent. It then receives nothing of the operator. */
  readonly tenantLimits?: TenantLimits | undefined;
  /** Private addresses and ranges in which the session's MCP servers may be. None by default. */
  readonly networks?: readonly string[] | undefined;
  /** The gateway's own port. A sandbox reaches it only if its hosts permit that. */
  readonly gatewayPort?: number | undefined;
  /** The proxy for GitHub, if the session has a repository: its port in `environment`, and the JSON file with its current `port`. */
  readonly gitProxy?: { readonly port: number; readonly file: string } | undefined;
  /** MCP servers of the catalogue entry, the tenant and the session. They may contain secrets. None by default. */
  readonly mcpServers?: readonly McpServer[] | undefined;
  /** Names of those among them whose requests need `AgentContext.mcpToken`. None by default. */
  readonly oauthServers?: readonly string[] | undefined;
  /** Whether the session uses a connection of its creator to one of them. It then shares no caches with other members. */
  readonly hasConnections?: boolean | undefined;
  /** Rules of the session's sandbox. Absent if its programs run without one. */
  readonly isolation?: Isolation | undefined;
  /** Absent if the session's programs use the gateway's home folder. */
  readonly home?: PrivateHome | undefined;
  /**
   * Folder with the agent's sign-in, laid out like a home (see `HomeFacts`). Refreshed tokens are written back to it. It replaces the
   * sign-in in the gateway's home, and is also used if the session has a key: set it only if the sign-in takes precedence.
   */
  readonly signInFolder?: string | undefined;
  /** Whether the session has a key or a sign-in of its creator. It then shares no package cache with other people. */
  readonly isPersonal?: boolean | undefined;
  /** Whether no sign-in can serve the session, because it does not work for one person. */
  readonly needsKey?: boolean | undefined;
  /** File outside of the sandbox in which the key proxy keeps the placeholders of the session. */
  readonly placeholderFile?: string | undefined;
  /** Absolute path of the folder for attachments and skills, if the workspace is a user's project. */
  readonly supportFolder?: string | undefined;
  /** The developer's folder that the workspace is a clone of. Set only in development mode. */
  readonly sourceFolder?: string | undefined;
  /** Whether the set-up and test commands must not run, because they would run a fork's code that nobody has accepted. */
  readonly awaitsConsent?: boolean | undefined;
  /** Whether the gateway rejects the commands that the agent asks it to run. */
  readonly rejectsCommands?: boolean | undefined;
  /** Additions to `KnownAgent.sessionMeta`. */
  readonly sessionMeta?: Readonly<Record<string, unknown>> | undefined;
  /** Events about what the agent lacks. The first turn shows those that are new in the session. */
  readonly notices?: readonly AgentEvent[] | undefined;
  /** Words that replace the command of a managed program; see `withoutNpx`. Absent if that command is on the `PATH`. */
  readonly program?: readonly string[] | undefined;
  /** File to create if `program` does not start. The next start then gets another one. */
  readonly failureFile?: string | undefined;
}

export const NO_LAUNCH_SETTINGS: AgentLaunchSettings = { environment: {}, apiKey: null, secrets: [], instructions: "" };

/** State of a command shortly after its start in the background. */
export interface BackgroundResult {
  /** Its screen, with escape sequences. */
  readonly output: string;
  /** Undefined while it runs. */
  readonly exitCode?: number | null | undefined;
}

/** Environment of an agent, passed when it starts. */
export interface AgentContext {
  readonly sessionId: string;
  /** Tenants take turns in shared threads. Omitted in an agent host, which has its own. */
  readonly tenantId?: string | undefined;
  readonly launchSettings: AgentLaunchSettings;
  /** MCP servers of the editor that has opened the session. They may contain secrets. */
  readonly mcpServers: readonly McpServer[];
  /** File and terminal access provided by the client of the running turn. Null if the gateway provides it. */
  readonly host: () => TurnHost | null;
  /** Called when the agent's settings are first known and whenever they change, within a turn or outside. */
  readonly settingsChanged: (settings: AgentSettings) => void;
  /** Called when the agent's commands are first known and whenever they change. */
  readonly commandsChanged: (commands: readonly AgentCommand[]) => void;
  /** Called when the agent reports how much of its subscription is used. Omitted if there is no session. */
  readonly limitsChanged?: (limits: readonly UsageLimit[]) => void;
  /** Called when the agent has a new title for the session, within a turn or outside. Omitted if there is no session to name. */
  readonly titleChanged?: (title: string) => void;
  /** Called when the agent becomes active without a turn. The gateway then starts one with `listen` or `prompt`. */
  readonly activityStarted: () => void;
  /** Called whenever the pending background work changes. Omitted if nobody waits for it. */
  readonly backgroundChanged?: (work: readonly BackgroundWork[]) => void;
  /** Starts every program of the agent. The agent closes it before it reports its exit. */
  readonly sandbox: Sandbox;
  /** Starts a command on a terminal of the session, where it outlives the agent. Omitted for an agent that ends with the gateway. */
  readonly startInBackground?: ((command: string) => Promise<BackgroundResult>) | undefined;
  /**
   * Checks whether the user's permission rules allow a request. Omitted for an agent that ends with the gateway.
   *
   * @param optionId option that was just chosen for it. The rules must then also replace the one that the agent would store
   */
  readonly isAllowed?: ((request: AgentPermission, optionId?: string) => Promise<boolean>) | undefined;
  /** Returns a current access token for one request to an MCP server. The agent must not receive it. Absent without a session. */
  readonly mcpToken?: ((request: McpTokenRequest) => Promise<McpToken>) | undefined;
  /** Absent without a session. */
  readonly readConfig?: ReadConfig | undefined;
  /** Asks for a shutdown as soon as no turn runs, so that the next turn starts the agent again. Absent without a session. */
  readonly outdated?: (() => void) | undefined;
  /** The agent's working directory. It exists. */
  readonly workspace: string;
  /** Storage that survives restarts of the agent. */
  readonly memory: AgentMemory;
  readonly transcripts: TranscriptStore;
  /** Messages of the session before the running turn. */
  readonly conversation: Conversation;
  /** Stores data that is too large for an event. Returns its download path in the REST API, or null if it cannot be stored. */
  readonly keepFile: (bytes: Uint8Array) => Promise<string | null>;
  /** Aborted if the start of the agent is cancelled or times out. */
  readonly signal: AbortSignal;
  /**
   * Reports the progress of a start.
   *
   * @param output text written by the agent's program since the last call, without secrets
   */
  readonly starting: (elapsedMs: number, output?: string) => void;
  /** Writes to the gateway's log, by default a warning. */
  readonly warn: (message: string, detail?: Record<string, unknown>, level?: AgentLogLevel) => void;
}

export type AgentLogLevel = "info" | "warn";

/** Storage for a few bytes that survives restarts of the agent. */
export interface AgentMemory {
  read(): Promise<string | null>;
  write(text: string): Promise<void>;
  /** For the first start in a fork: returns the memory of the original session, or null if that has changed since the fork. */
  ofOriginal?(): Promise<string | null>;
}

/** Conversations that an agent program has stored by itself, outside of the session's folder. */
export interface AgentCopies {
  /** IDs of the agent's own sessions. */
  readonly ids: readonly string[];
  /** Name that the program has announced. */
  readonly program?: string;
  /** The gateway's session, and whether it was deleted instead of rewound. `project` is the user's folder in which it has worked. */
  readonly session?: { readonly id: string; readonly isDeleted: boolean; readonly project?: string };
}

/** Storage for a text of each turn, which clients never receive. Forks copy it; exports do not. */
export interface TranscriptStore {
  /** Returns null if the turn has no transcript. */
  read(turnId: string): Promise<string | null>;
  create(turnId: string, text: string): Promise<void>;
  append(turnId: string, text: string): Promise<void>;
}

export const NO_TRANSCRIPTS: TranscriptStore = { read: async () => null, create: async () => undefined, append: async () => undefined };

/** The part of an event that belongs to the conversation. */
export type ConversationEvent = { readonly seq: number } & (
  | Pick<TurnStarted, "type" | "text" | "attachments" | "startedBy">
  /** All text between two other events. */
  | Pick<TextDelta, "type" | "text">
  | Pick<Steered, "type" | "content">
  | Pick<ToolCall, "type" | "toolCallId" | "toolName" | "input">
  | Pick<ToolResult, "type" | "toolCallId" | "output" | "content">
  | Pick<ToolError, "type" | "toolCallId" | "message">
  | (Pick<TurnComplete | TurnStopped | TurnError, "type" | "untakenGuidance"> & { readonly turnId?: string })
);

/** A message with the end of the output of some of its tool calls, by `toolCallId`. */
export type EarlierMessage = HistoryMessage & { readonly outputs?: readonly { readonly toolCallId: string; readonly text: string }[] };

/** Earlier messages of a session. Both methods fail if the log cannot be read. */
export interface MessageHistory {
  /** Returns the number of messages. */
  count(): Promise<number>;
  /** Returns the latest messages, newest first, until their texts exceed `maxBytes`. `text` is the separated one. */
  newest(maxBytes: number): Promise<EarlierMessage[]>;
}

/** Returns the report of an agent whose own conversation is still empty; null if the session has had no other. */
export function emptyContext({ clearedMessages = 0 }: AgentLaunchSettings): Extract<AgentEvent, { type: "context.restored" }> | null {
  if (clearedMessages === 0) return null;
  const reason = "A user has started a new conversation.";
  return { type: "context.restored", how: "lost", messages: 0, leftOut: clearedMessages, reason, isIntended: true };
}

/** The current conversation before the running turn, without turns that were rewound. All methods fail if the log cannot be read. */
export interface Conversation extends MessageHistory {
  /** Returns the events after `afterSeq` in their order; only the latest ones if all of them exceed `maxBytes`. */
  events(afterSeq: number, maxBytes: number): Promise<ConversationEvent[]>;
  /** Returns the sum of the costs that the agent's latest process has reported; null if there are none. */
  cost(): Promise<Cost | null>;
  /** Reads a file that an event links to by its `url`; null if it does not belong to the session. */
  file(url: string): Promise<Buffer | null>;
}

/** A running agent. */
export interface AgentInstance {
  /**
   * Runs a turn. Must not be called while another turn is running.
   *
   * @throws AgentError if the turn fails but the agent keeps running
   */
  prompt(input: TurnInput, output: TurnOutput): Promise<TurnOutcome>;
  /**
   * Runs a turn started by the agent itself. Resolves when the agent has finished its work and is silent. Omitted by agents
   * that only respond to prompts. Otherwise like `prompt`.
   */
  listen?(output: TurnOutput): Promise<TurnOutcome>;
  /** Whether the agent is active without a turn. */
  readonly isActive?: boolean;
  /** Returns whether commands or tasks of earlier turns are running, which a shutdown would end. Never rejects. */
  hasBackgroundWork?(): Promise<boolean>;
  /**
   * Called when another turn is waiting: a turn started by the agent itself should end soon.
   *
   * @param isSilent true if the reason is that the agent has exceeded `silenceMs`, so that its report that it works no longer counts
   */
  finishSoon?(isSilent?: boolean): void;
  /** Cancels the running turn. `prompt` then resolves with `cancelled`. */
  cancel(): void;
  /** Adds an instruction to the running turn. Returns false if the agent has finished its work, so that it needs a new prompt. */
  steer(content: string): boolean;
  /** Number of the last instructions that `steer` has accepted in the latest turn, but that have not reached the model. 0 by default. */
  readonly untakenGuidance?: number;
  /**
   * Switches the agent to another mode. `settingsChanged` is called before the promise resolves. Omitted by agents without
   * modes.
   *
   * @throws AgentError
   */
  setMode?(modeId: string): Promise<void>;
  /** Sets an option of the agent. Otherwise like `setMode`. */
  setOption?(optionId: string, value: string | boolean): Promise<void>;
  /** Shuts the agent down gracefully; kills it if that takes too long. */
  close(): Promise<void>;
  /** Kills the agent and all processes that it started. */
  kill(): Promise<void>;
  /** Resolves when the agent has exited: with null after `close` or a clean exit, else with the failure. */
  readonly exited: Promise<TurnFailure | null>;
}

/** A single prompt for an agent that has no session. */
export interface SingleQuestion {
  readonly text: string;
  /** Options to set first, such as the model. */
  readonly options: readonly { readonly optionId: string; readonly value: string | boolean }[];
  readonly output: TurnOutput;
  /** Ends the question with its reason. */
  readonly signal: AbortSignal;
}

/** Starts agents of one kind. */
export interface AgentRuntime {
  /**
   * Starts an agent.
   *
   * @throws AgentError if it cannot be started
   */
  start(context: AgentContext): Promise<AgentInstance>;
  /**
   * Tests whether the agent can be used. Omitted if an agent that has started can always be used.
   *
   * @throws AgentError if it cannot
   */
  check?(context: AgentContext): Promise<void>;
  /**
   * Starts the agent for one prompt, and deletes what it has stored of it. Omitted by agents that cannot answer without a session.
   *
   * @throws AgentError unless the agent answers
   */
  ask?(question: SingleQuestion, context: AgentContext): Promise<void>;
  /**
   * Signs the agent in at its provider. Omitted by agents without a sign-in.
   *
   * @throws AgentError if the sign-in fails
   */
  signIn?(context: SignInContext): Promise<void>;
  /**
   * Deletes the agent's copies of conversations. Omitted if it keeps none.
   *
   * @throws AgentError
   */
  deleteCopies?(copies: AgentCopies, context: AgentContext): Promise<void>;
}

/** Failure of an agent. Its message may be sent to clients. */
export class AgentError extends Error {
  override readonly name = "AgentError";
  readonly failure: TurnFailure;
  /** Whether the message is free of secrets and of paths other than the configured program. */
  readonly isSafe: boolean;

  constructor(failure: TurnFailure, { isSafe = false } = {}) {
    super(failure.message);
    this.failure = failure;
    this.isSafe = isSafe;
  }
}

/**
 * Signs the agent of a runtime in.
 *
 * @throws AgentError if it has no sign-in, or the sign-in fails
 */
export async function signInRuntime(runtime: AgentRuntime, context: SignInContext): Promise<void> {
  if (runtime.signIn !== undefined) return runtime.signIn(context);
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message: "The agent has no sign-in. Only agent programs have one." });
}

/**
 * Tests whether a runtime can run its agent: by its own test, else by starting the agent and shutting it down.
 *
 * @throws AgentError if it cannot
 */
export async function checkRuntime(runtime: AgentRuntime, context: AgentContext): Promise<void> {
  if (runtime.check !== undefined) return runtime.check(context);
  const instance = await runtime.start(context);
  await instance.close();
}
