import type {
  AgentCommand,
  AgentNotice,
  AgentStarting,
  ApprovalResolved,
  BranchUpdated,
  ChangesDiscarded,
  ChangesRestored,
  CheckpointCreated,
  CheckpointFailed,
  CommitCreated,
  CommitDelivered,
  ContextRestored,
  ContextSize,
  ConversationStarted,
  DurableEvent,
  FileChanged,
  FileRestored,
  FileSaved,
  FilesLost,
  FilesSkipped,
  McpServerFailed,
  Media,
  ModelRetry,
  PendingRequest,
  PlanUpdated,
  ProcessExited,
  ProcessOutput,
  ProcessStarted,
  PullRequestUpdated,
  QuestionAnswered,
  QueuedTurn,
  ReviewUpdated,
  SandboxInit,
  SandboxLimitExceeded,
  SandboxProvisioning,
  SandboxRemoved,
  SessionStatus,
  SessionUsage,
  SettingsUpdated,
  StateSnapshot,
  Steered,
  SubagentText,
  TestsUpdated,
  ToolContent,
  ToolKind,
  ToolLocation,
  TurnComplete,
  TurnError,
  TurnQueued,
  TurnStarted,
  TurnStopped,
  UsageUpdated,
} from "../generated/types.ts";

/*
 * Everything here is plain, immutable data. An object whose content did not change keeps its identity, so `===` shows whether it has
 * to be drawn again.
 */

/** An event that changes a view: an event of the log, the state at a join, a replaced log, or a change of the turn queue. */
export type ViewEvent =
  DurableEvent | StateSnapshot | { readonly type: "reset"; readonly snapshot: StateSnapshot } | TurnQueued | QueueState;

/** The whole turn queue, for example `queuedTurns` of a session that was joined again after a reconnect. */
export interface QueueState {
  readonly type: "queue";
  readonly turns: readonly QueuedTurn[];
}

/** The content of a session as people see it, as of event `lastSeq`. */
export interface SessionView {
  /** Identifies the log. Null until a snapshot has named it. */
  readonly epoch: string | null;
  /** `seq` of the first event in the view. `prepend` adds earlier ones; 1 means that there are none. */
  readonly firstSeq: number;
  /** `seq` of the last event in the view; `firstSeq - 1` if it has none. */
  readonly lastSeq: number;
  /** Status of the session. Null until an event or a snapshot has named it. */
  readonly status: SessionStatus | null;
  /** All turns, oldest first. */
  readonly turns: readonly TurnView[];
  /** The running turn, also the last one of `turns`; null if no turn is running. */
  readonly activeTurn: TurnView | null;
  /** Questions and permission requests that wait for an answer, oldest first. */
  readonly requests: readonly PendingRequest[];
  /** Turns that wait for other turns to end, in the order in which they will run. */
  readonly queue: readonly QueuedTurn[];
  /** The latest plan, of the turn `turnId`; null if the agent has made none since the last rewind or new conversation. */
  readonly plan: PlanUpdated | null;
  /** Changed files, in the order of their first change. */
  readonly files: readonly ChangedFile[];
  /** The latest checkpoint, which names HEAD and the branch. Absent if the view has none since turns were rewound, and without git. */
  readonly checkpoint?: CheckpointCreated | undefined;
  /** The latest change of a review. List the reviews when it changes: forks and imports have the events without the reviews. */
  readonly review?: ReviewUpdated | undefined;
  /** The latest change of the session's test run. Read the run when it changes. */
  readonly tests?: TestsUpdated | undefined;
  /** Events of the workspace that are not items of a turn, oldest first. `processOf` joins those of a process. */
  readonly workspaceEvents: readonly WorkspaceEvent[];
  /** Modes and options of the agent; null if it has reported none. */
  readonly settings: AgentSettings | null;
  /** Commands that the agent understands; null if it has reported none. */
  readonly commands: readonly AgentCommand[] | null;
  /** Latest size of the agent's context. Absent if it has reported none since the last rewind or new conversation. */
  readonly context?: ContextSize | undefined;
  /** True while changes to the session's files are only on one disk. See `files_unstored`. */
  readonly hasUnstoredFiles?: boolean | undefined;
  /** Total usage of all turns up to event `usageSeq`. Failed turns are not included. */
  readonly usage: SessionUsage;
  readonly usageSeq: number;
  /** Turns that started after this event and before the view were rewound; null if there are none. `prepend` omits them. */
  readonly rewoundTo: number | null;
}

/**
 * A discard, a commit, a delivery, a change of the pull request, a failed checkpoint, the start of a new conversation, or an event of a
 * command that the gateway runs.
 */
export type WorkspaceEvent =
  | ChangesDiscarded
  | ChangesRestored
  | CheckpointFailed
  | FilesLost
  | CommitCreated
  | CommitDelivered
  | BranchUpdated
  | ConversationStarted
  | PullRequestUpdated
  | ProcessStarted
  | ProcessOutput
  | ProcessExited;

/** Modes and options of an agent, and the user who changed them last, if a user did. */
export type AgentSettings = Pick<SettingsUpdated, "modes" | "options" | "account" | "userId">;

/** A turn: one prompt, and everything that the agent did until it ended. */
export interface TurnView {
  readonly id: string;
  /** Prompt, author and attachments. Absent if the turn began before the first event of the view. */
  readonly start?: TurnStarted;
  /** Start time in Unix milliseconds. Absent if unknown. */
  readonly startedAt?: number;
  /** Text that the agent wrote before the first event of the view, if the view began with a snapshot. Separated like `textOf`. */
  readonly earlierText?: string;
  /** Latest report of an agent that is still starting. */
  readonly starting?: AgentStarting;
  /** Latest wait for the model. It is over once `retryAt` has passed or the turn has ended. */
  readonly retry?: ModelRetry;
  /** Everything that happened, in order. */
  readonly items: readonly TurnItem[];
  /** Files that the turn changed, in the order of their first change. */
  readonly files: readonly ChangedFile[];
  /** Usage so far. Absent if unknown. */
  readonly usage?: UsageReport;
  /** Absent while the turn is running. Once it is set, no item is open: the view ends those that the log leaves open. */
  readonly end?: TurnEnding;
}

/** Usage of a turn. */
export type UsageReport = Omit<UsageUpdated, "type" | "sessionId" | "seq" | "ts" | "turnId" | "context">;

/** The last event of a turn, without the text that the items of the turn contain. */
export type TurnEnding = Omit<TurnComplete, "finalText"> | Omit<TurnStopped, "partialText"> | TurnError;

/** A part of a turn. */
export type TurnItem = TextItem | ThoughtItem | SubagentItem | ToolItem | TerminalItem | RequestItem | NoteItem;

/** Fields common to all items. */
interface Item<Type extends string> {
  readonly type: Type;
  /** Identifies the item within its turn. */
  readonly key: string;
}

/** Text written by the agent, or media that it shows. */
export interface TextItem extends Item<"text"> {
  /** The text. Describes `media` if there is any. */
  readonly text: string;
  /** Message that the text belongs to, if the agent identifies its messages. */
  readonly messageId?: string;
  readonly media?: Media;
}

/** Reasoning of the agent. */
export interface ThoughtItem extends Item<"thought"> {
  readonly text: string;
  /** Unix milliseconds. Absent if the thought began before the first event of the view. */
  readonly startedAt?: number;
  /** Unix milliseconds. Absent while the agent is thinking. */
  readonly endedAt?: number;
}

/** Text or reasoning of a sub-agent. It is not part of the answer. */
export interface SubagentItem extends Item<"subagent"> {
  /** The `id` of the tool call that started the sub-agent. */
  readonly parentId: string;
  readonly kind: SubagentText["kind"];
  readonly text: string;
}

/**
 * Progress of a tool call. `failed` and `interrupted` have an `error`. After `interrupted`, the turn ended before the tool call, whose
 * outcome is unknown.
 */
export type ToolStatus = "pending" | "in_progress" | "completed" | "failed" | "interrupted";

/** A tool call. */
export interface ToolItem extends Item<"tool"> {
  /** The `toolCallId`. */
  readonly id: string;
  /** The `id` of the tool call that started the sub-agent which makes this call. It may be in an earlier turn. */
  readonly parentId?: string;
  /** Name of the tool. Absent if the tool call began before the first event of the view. */
  readonly name?: string;
  /** Human-readable title. `titleOf` also returns one for tool calls that have none. */
  readonly title?: string;
  readonly kind?: ToolKind;
  readonly status: ToolStatus;
  /** Input of the tool. Absent until it is known. */
  readonly input?: unknown;
  /** First part of the input while the agent is still writing it. */
  readonly inputText?: string;
  readonly locations?: readonly ToolLocation[];
  /** Output for display: texts, media, diffs, and references to `terminals`. */
  readonly content?: readonly ToolContent[];
  /** Value returned by the tool. Absent until it is known. */
  readonly output?: unknown;
  /** Terminals of the tool call, with their output. */
  readonly terminals: readonly TerminalView[];
  /** True if it needed no request, because a user chose earlier to always allow such calls. */
  readonly allowedByRule?: boolean;
  /** True if the call has only started a command or sub-agent, which continues in the background. */
  readonly inBackground?: boolean;
  /** Reason why the tool call failed. */
  readonly error?: string;
  /** Unix milliseconds. */
  readonly startedAt?: number;
  /** Unix milliseconds. Absent until the tool call has ended. */
  readonly endedAt?: number;
  /** Duration in milliseconds as measured by the gateway. */
  readonly durationMs?: number;
}

/** A terminal that belongs to no tool call. */
export interface TerminalItem extends Item<"terminal"> {
  readonly terminal: TerminalView;
}

/** Output of a command. */
export interface TerminalView {
  /** The `terminalId`. */
  readonly id: string;
  /** The last 262,144 UTF-16 units of what the command has written, to both streams. */
  readonly text: string;
  /** Number of UTF-16 units before `text`. Absent if `text` is everything. */
  readonly omitted?: number;
  /** True once the command has ended. */
  readonly hasEnded: boolean;
  /** Exit code. Absent if unknown or if a signal ended the command. */
  readonly exitCode?: number;
  /** Name of the signal that ended the command. */
  readonly signal?: string;
}

/** A question or permission request, and its answer. */
export interface RequestItem extends Item<"request"> {
  /** The `requestId`. */
  readonly id: string;
  /** Absent if it was asked before the first event of the view. */
  readonly request?: PendingRequest;
  /** Absent while the request waits for an answer. */
  readonly answer?: QuestionAnswered | ApprovalResolved;
}

/** An incident that people should know of, for example guidance sent by a user. The event says which. */
export interface NoteItem extends Item<"note"> {
  readonly event: NoteEvent;
}

/** The events that are shown as notes. */
export type NoteEvent =
  | Steered
  | AgentNotice
  | ContextRestored
  | FilesSkipped
  | McpServerFailed
  | SandboxProvisioning
  | SandboxInit
  | SandboxLimitExceeded
  | SandboxRemoved;

/** A file that was changed once or more, by the agent or because a user saved it or restored an earlier version. */
export interface ChangedFile {
  readonly path: string;
  /** The first change. */
  readonly first: FileChanged | FileRestored | FileSaved;
  /** The latest change, which may be the first one. */
  readonly last: FileChanged | FileRestored | FileSaved;
}

/** The view of a session without events. Start with it. */
export const EMPTY_VIEW: SessionView = {
  epoch: null,
  firstSeq: 1,
  lastSeq: 0,
  status: null,
  turns: [],
  activeTurn: null,
  requests: [],
  queue: [],
  plan: null,
  files: [],
  workspaceEvents: [],
  settings: null,
  commands: null,
  usage: { inputTokens: 0, outputTokens: 0, cost: null },
  usageSeq: 0,
  rewoundTo: null,
};

/** Returns the title of a tool call, or else its name or ID. */
export function titleOf({ title, name, id }: ToolItem): string {
  return title ?? name ?? id;
}

/** Returns the effect of all changes to a file together; null if it was created and deleted again. A file that may have existed is not new. */
export function changeOf({ first, last }: ChangedFile): FileChanged["change"] | null {
  const mayHaveExisted = first.type === "file_changed" && first.earlier === "unknown";
  if (first.change === "created" && !mayHaveExisted) return last.change === "deleted" ? null : "created";
  return last.change === "deleted" ? "deleted" : "modified";
}
