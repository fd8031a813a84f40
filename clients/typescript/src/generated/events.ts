// Generated from spec/gateway/*-events.tsp by `npm run generate`. Do not edit.

import type {
  Ack,
  ActivitySynced,
  AgentNotice,
  AgentRetrying,
  AgentStarting,
  ApprovalResolved,
  Authenticated,
  AutomationRun,
  BranchUpdated,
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
  Heartbeat,
  History,
  InboxChanged,
  InboxItem,
  LandingUpdated,
  McpServerFailed,
  MemberList,
  MemberUpdated,
  PermissionRequested,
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
  ReviewUpdated,
  RoomDeleted,
  RoomEvent,
  RoomJoined,
  RoomPresence,
  RoomSynced,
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
  SettingsUpdated,
  StateSnapshot,
  Steered,
  SubagentText,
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
  Triggered,
  TurnComplete,
  TurnError,
  TurnQueued,
  TurnStarted,
  TurnStopped,
  UsageUpdated,
  Welcome,
} from "./types.ts";

/** All events of the gateway by `type`. */
export interface EventMap {
  welcome: Welcome;
  connected: Connected;
  authenticated: Authenticated;
  heartbeat: Heartbeat;
  pong: Pong;
  ack: Ack;
  error: Error;
  server_shutdown: ServerShutdown;
  session_list: SessionList;
  session_created: SessionCreated;
  session_updated: SessionUpdated;
  session_archived: SessionArchived;
  session_unarchived: SessionUnarchived;
  session_deleted: SessionDeleted;
  state_snapshot: StateSnapshot;
  session_synced: SessionSynced;
  session_state: SessionState;
  session_rewound: SessionRewound;
  "conversation.started": ConversationStarted;
  session_activity: SessionActivity;
  activity_synced: ActivitySynced;
  turn_queued: TurnQueued;
  "queue.updated": QueueUpdated;
  turn_started: TurnStarted;
  text_delta: TextDelta;
  turn_complete: TurnComplete;
  turn_stopped: TurnStopped;
  turn_error: TurnError;
  steered: Steered;
  "thinking.start": ThinkingStart;
  "thinking.progress": ThinkingProgress;
  "thinking.complete": ThinkingComplete;
  tool_call_start: ToolCallStart;
  tool_call_delta: ToolCallDelta;
  tool_call: ToolCall;
  tool_call_update: ToolCallUpdate;
  tool_result: ToolResult;
  tool_error: ToolError;
  question_requested: QuestionRequested;
  permission_requested: PermissionRequested;
  question_answered: QuestionAnswered;
  approval_resolved: ApprovalResolved;
  "terminal.stream": TerminalStream;
  "terminal.complete": TerminalComplete;
  "sandbox.provisioning": SandboxProvisioning;
  "sandbox.init": SandboxInit;
  "sandbox.removed": SandboxRemoved;
  "plan.updated": PlanUpdated;
  "commands.updated": CommandsUpdated;
  "settings.updated": SettingsUpdated;
  "usage.updated": UsageUpdated;
  file_changed: FileChanged;
  file_restored: FileRestored;
  file_saved: FileSaved;
  files_skipped: FilesSkipped;
  "checkpoint.created": CheckpointCreated;
  "checkpoint.failed": CheckpointFailed;
  files_lost: FilesLost;
  files_unstored: FilesUnstored;
  files_stored: FilesStored;
  "changes.discarded": ChangesDiscarded;
  "changes.restored": ChangesRestored;
  "commit.created": CommitCreated;
  "branch.updated": BranchUpdated;
  "commit.delivered": CommitDelivered;
  "pull_request.updated": PullRequestUpdated;
  "process.started": ProcessStarted;
  "process.output": ProcessOutput;
  "process.exited": ProcessExited;
  "process.screen": ProcessScreen;
  "processes.updated": ProcessesUpdated;
  "ports.updated": PortsUpdated;
  "agent.retrying": AgentRetrying;
  "agent.starting": AgentStarting;
  "context.restored": ContextRestored;
  "subagent.text": SubagentText;
  "agent.notice": AgentNotice;
  "sandbox.limit_exceeded": SandboxLimitExceeded;
  history: History;
  events: Events;
  file_list: FileList;
  file_content: FileContent;
  file_history: FileHistory;
  member_list: MemberList;
  member_updated: MemberUpdated;
  automation_run: AutomationRun;
  "mcp_server.failed": McpServerFailed;
  inbox_item: InboxItem;
  inbox_changed: InboxChanged;
  room_joined: RoomJoined;
  triggered: Triggered;
  room_event: RoomEvent;
  room_synced: RoomSynced;
  room_presence: RoomPresence;
  room_deleted: RoomDeleted;
  "comparison.updated": ComparisonUpdated;
  "review.updated": ReviewUpdated;
  "tests.updated": TestsUpdated;
  "landing.updated": LandingUpdated;
  flags_changed: FlagsChanged;
}

/** The `type` of an event. */
export type EventType = keyof EventMap;

/** Any event sent by the gateway. */
export type ServerEvent = EventMap[EventType];

/** Durable events, which form the log of a session, by `type`. */
export type DurableEventMap = Pick<
  EventMap,
  | "session_state"
  | "session_rewound"
  | "conversation.started"
  | "queue.updated"
  | "turn_started"
  | "text_delta"
  | "turn_complete"
  | "turn_stopped"
  | "turn_error"
  | "steered"
  | "thinking.start"
  | "thinking.progress"
  | "thinking.complete"
  | "tool_call_start"
  | "tool_call_delta"
  | "tool_call"
  | "tool_call_update"
  | "tool_result"
  | "tool_error"
  | "question_requested"
  | "permission_requested"
  | "question_answered"
  | "approval_resolved"
  | "terminal.stream"
  | "terminal.complete"
  | "sandbox.provisioning"
  | "sandbox.init"
  | "sandbox.removed"
  | "plan.updated"
  | "commands.updated"
  | "settings.updated"
  | "usage.updated"
  | "file_changed"
  | "file_restored"
  | "file_saved"
  | "files_skipped"
  | "checkpoint.created"
  | "checkpoint.failed"
  | "files_lost"
  | "files_unstored"
  | "files_stored"
  | "changes.discarded"
  | "changes.restored"
  | "commit.created"
  | "branch.updated"
  | "commit.delivered"
  | "pull_request.updated"
  | "process.started"
  | "process.output"
  | "process.exited"
  | "agent.retrying"
  | "agent.starting"
  | "context.restored"
  | "subagent.text"
  | "agent.notice"
  | "sandbox.limit_exceeded"
  | "mcp_server.failed"
  | "comparison.updated"
  | "review.updated"
  | "tests.updated"
  | "landing.updated"
>;
