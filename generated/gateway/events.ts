// Generated from spec/gateway/*-events.tsp by `npm run generate`. Do not edit.

import type {
  Ack,
  ActivitySynced,
  AgentNotice,
  AgentRetrying,
  AgentStarting,
  AnswerQuestion,
  ApprovalResolved,
  ArchiveSession,
  AttachProcess,
  Authenticate,
  Authenticated,
  AutomationRun,
  BranchUpdated,
  ChangeQueuedTurn,
  ChangesDiscarded,
  ChangesRestored,
  CheckpointCreated,
  CheckpointFailed,
  CommandsUpdated,
  CommitCreated,
  CommitDelivered,
  ComparisonUpdated,
  Connected,
  ContextRestored,
  ConversationStarted,
  CreateSession,
  DeleteSession,
  DetachProcess,
  Error,
  Events,
  FileChanged,
  FileContent,
  FileHistory,
  FileList,
  FileRestored,
  FileSaved,
  FilesLost,
  FilesSkipped,
  FilesStored,
  FilesUnstored,
  FlagsChanged,
  GetEvents,
  GetFileAtIteration,
  GetFileHistory,
  GetHistory,
  Heartbeat,
  History,
  InboxChanged,
  InboxItem,
  JoinRoom,
  JoinSession,
  LandingUpdated,
  LeaveRoom,
  LeaveSession,
  ListFiles,
  ListSessions,
  ManageMembers,
  McpServerFailed,
  MemberList,
  MemberUpdated,
  PermissionRequested,
  Ping,
  PlanUpdated,
  Pong,
  PortsUpdated,
  ProcessExited,
  ProcessOutput,
  ProcessScreen,
  ProcessStarted,
  ProcessesUpdated,
  PullRequestUpdated,
  QuestionAnswered,
  QuestionRequested,
  QueueUpdated,
  ReadFile,
  RenameSession,
  ResizeProcess,
  RestoreFile,
  ReviewUpdated,
  RewindSession,
  RoomDeleted,
  RoomEvent,
  RoomJoined,
  RoomPresence,
  RoomSynced,
  RunTurn,
  SandboxInit,
  SandboxLimitExceeded,
  SandboxProvisioning,
  SandboxRemoved,
  ServerShutdown,
  SessionActivity,
  SessionArchived,
  SessionCreated,
  SessionDeleted,
  SessionList,
  SessionRewound,
  SessionState,
  SessionSynced,
  SessionUnarchived,
  SessionUpdated,
  SetMode,
  SetOption,
  SettingsUpdated,
  StartConversation,
  StateSnapshot,
  Steer,
  Steered,
  StopTurn,
  SubagentText,
  SubscribeRoom,
  TerminalComplete,
  TerminalStream,
  TestsUpdated,
  TextDelta,
  ThinkingComplete,
  ThinkingProgress,
  ThinkingStart,
  ToolCall,
  ToolCallDelta,
  ToolCallStart,
  ToolCallUpdate,
  ToolError,
  ToolResult,
  TriggerEvent,
  Triggered,
  TurnComplete,
  TurnError,
  TurnQueued,
  TurnStarted,
  TurnStopped,
  UnarchiveSession,
  UnwatchSessions,
  UsageUpdated,
  WatchSessions,
  Welcome,
  WithdrawTurn,
  WriteProcess,
} from "./types.ts";

/** Any message sent by a client. */
export type AnyClientMessage =
  | Authenticate
  | ListSessions
  | CreateSession
  | RenameSession
  | ArchiveSession
  | UnarchiveSession
  | DeleteSession
  | JoinSession
  | LeaveSession
  | RunTurn
  | StopTurn
  | Steer
  | AnswerQuestion
  | GetHistory
  | GetEvents
  | Ping
  | ListFiles
  | ReadFile
  | GetFileHistory
  | GetFileAtIteration
  | RestoreFile
  | RewindSession
  | StartConversation
  | ManageMembers
  | WatchSessions
  | UnwatchSessions
  | ChangeQueuedTurn
  | WithdrawTurn
  | SetMode
  | SetOption
  | AttachProcess
  | DetachProcess
  | WriteProcess
  | ResizeProcess
  | JoinRoom
  | LeaveRoom
  | SubscribeRoom
  | TriggerEvent;

/** Any event sent by the gateway. */
export type AnyServerEvent =
  | Welcome
  | Connected
  | Authenticated
  | Heartbeat
  | Pong
  | Ack
  | Error
  | ServerShutdown
  | SessionList
  | SessionCreated
  | SessionUpdated
  | SessionArchived
  | SessionUnarchived
  | SessionDeleted
  | StateSnapshot
  | SessionSynced
  | SessionState
  | SessionRewound
  | ConversationStarted
  | SessionActivity
  | ActivitySynced
  | TurnQueued
  | QueueUpdated
  | TurnStarted
  | TextDelta
  | TurnComplete
  | TurnStopped
  | TurnError
  | Steered
  | ThinkingStart
  | ThinkingProgress
  | ThinkingComplete
  | ToolCallStart
  | ToolCallDelta
  | ToolCall
  | ToolCallUpdate
  | ToolResult
  | ToolError
  | QuestionRequested
  | PermissionRequested
  | QuestionAnswered
  | ApprovalResolved
  | TerminalStream
  | TerminalComplete
  | SandboxProvisioning
  | SandboxInit
  | SandboxRemoved
  | PlanUpdated
  | CommandsUpdated
  | SettingsUpdated
  | UsageUpdated
  | FileChanged
  | FileRestored
  | FileSaved
  | FilesSkipped
  | CheckpointCreated
  | CheckpointFailed
  | FilesLost
  | FilesUnstored
  | FilesStored
  | ChangesDiscarded
  | ChangesRestored
  | CommitCreated
  | BranchUpdated
  | CommitDelivered
  | PullRequestUpdated
  | ProcessStarted
  | ProcessOutput
  | ProcessExited
  | ProcessScreen
  | ProcessesUpdated
  | PortsUpdated
  | AgentRetrying
  | AgentStarting
  | ContextRestored
  | SubagentText
  | AgentNotice
  | SandboxLimitExceeded
  | History
  | Events
  | FileList
  | FileContent
  | FileHistory
  | MemberList
  | MemberUpdated
  | AutomationRun
  | McpServerFailed
  | InboxItem
  | InboxChanged
  | RoomJoined
  | Triggered
  | RoomEvent
  | RoomSynced
  | RoomPresence
  | RoomDeleted
  | ComparisonUpdated
  | ReviewUpdated
  | TestsUpdated
  | LandingUpdated
  | FlagsChanged;

/** The `type` of an event. */
export type EventType = AnyServerEvent["type"];

/** Durable events, which form the log of a session. */
export const DURABLE_EVENTS: ReadonlySet<EventType> = new Set<EventType>([
  "session_state",
  "session_rewound",
  "conversation.started",
  "queue.updated",
  "turn_started",
  "text_delta",
  "turn_complete",
  "turn_stopped",
  "turn_error",
  "steered",
  "thinking.start",
  "thinking.progress",
  "thinking.complete",
  "tool_call_start",
  "tool_call_delta",
  "tool_call",
  "tool_call_update",
  "tool_result",
  "tool_error",
  "question_requested",
  "permission_requested",
  "question_answered",
  "approval_resolved",
  "terminal.stream",
  "terminal.complete",
  "sandbox.provisioning",
  "sandbox.init",
  "sandbox.removed",
  "plan.updated",
  "commands.updated",
  "settings.updated",
  "usage.updated",
  "file_changed",
  "file_restored",
  "file_saved",
  "files_skipped",
  "checkpoint.created",
  "checkpoint.failed",
  "files_lost",
  "files_unstored",
  "files_stored",
  "changes.discarded",
  "changes.restored",
  "commit.created",
  "branch.updated",
  "commit.delivered",
  "pull_request.updated",
  "process.started",
  "process.output",
  "process.exited",
  "agent.retrying",
  "agent.starting",
  "context.restored",
  "subagent.text",
  "agent.notice",
  "sandbox.limit_exceeded",
  "mcp_server.failed",
  "comparison.updated",
  "review.updated",
  "tests.updated",
  "landing.updated",
]);
