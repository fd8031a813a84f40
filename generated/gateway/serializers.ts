// Generated from spec/main.tsp by `npm run generate`. Do not edit.

import type { LogBody, Untyped } from "../runtime/handler-types.ts";
import { jsonNumber, jsonOf, jsonRecord, notInSpec } from "../runtime/json.ts";

import type {
  AcceptedInvitation,
  AcceptedVersions,
  Ack,
  ActiveHours,
  ActiveTurn,
  ActivityPage,
  ActivitySynced,
  AffectedFiles,
  Agent,
  AgentAccount,
  AgentCheck,
  AgentCommand,
  AgentDefinition,
  AgentModel,
  AgentNotice,
  AgentPage,
  AgentPricing,
  AgentProgram,
  AgentProgramPage,
  AgentProgramVersion,
  AgentRetrying,
  AgentSandbox,
  AgentSettings,
  AgentSignIn,
  AgentSignInMethod,
  AgentStarting,
  AgentStep,
  AnswerReceipt,
  ApiKey,
  ApiKeyPage,
  ApiKeyWithSecret,
  ApprovalResolved,
  ApprovalStep,
  ArchivedMember,
  Attempt,
  AttemptEstimate,
  AttemptVerdict,
  AuditEntry,
  AuditPage,
  Authenticated,
  AutoReview,
  Automation,
  AutomationLanding,
  AutomationPage,
  AutomationPolicy,
  AutomationReview,
  AutomationRun,
  AutomationStep,
  AutomationTrigger,
  BackgroundWork,
  BranchComparison,
  BranchName,
  BranchState,
  BranchUpdateReceipt,
  BranchUpdated,
  ChangeTotals,
  ChangedFile,
  ChangedFilePage,
  ChangedTurn,
  ChangesDiscarded,
  ChangesRestored,
  CheckpointCreated,
  CheckpointFailed,
  ClaimCount,
  CommandsUpdated,
  CommitCreated,
  CommitDelivered,
  CommitReceipt,
  CommitSummary,
  ComparedFilePage,
  Comparison,
  ComparisonEstimate,
  ComparisonPage,
  ComparisonUpdated,
  ConfigBatchResult,
  ConfigDeleted,
  ConfigItem,
  ConfigPage,
  ConfigSubscribed,
  ConfigUpdate,
  ConfigValue,
  ConfigWritten,
  Connected,
  ContextRestored,
  ContextSize,
  ConversationReference,
  ConversationStarted,
  Cost,
  Count,
  Credential,
  CredentialPage,
  CreditBalance,
  CreditGrant,
  DeliveryReceipt,
  DeliveryWays,
  DependencyCheck,
  Device,
  DevicePage,
  DiffBlock,
  DiffHunk,
  DiscardReceipt,
  DiskSpace,
  Draft,
  DraftProblem,
  DurableEvent,
  EffectivePolicy,
  EnabledFlags,
  Error,
  ErrorDetail,
  EventPage,
  EventTrigger,
  Events,
  ExpiredSession,
  Export,
  ExportPage,
  FacetCount,
  FailedCheck,
  FailedTurn,
  FeedbackSummary,
  FileBaseline,
  FileChanged,
  FileContent,
  FileContents,
  FileDiff,
  FileEntry,
  FileHistory,
  FileIteration,
  FileIterationPage,
  FileLink,
  FileList,
  FilePage,
  FileRestored,
  FileSaved,
  FileUsage,
  FileVersion,
  FilesLost,
  FilesSkipped,
  FilesStored,
  FilesUnstored,
  Finding,
  FindingRun,
  FindingTest,
  Flag,
  FlagSet,
  FlagsChanged,
  Folder,
  FolderPage,
  FreedStorage,
  FrontEndPrompt,
  GatewayClaim,
  GatewayClaimPage,
  GatewayLoad,
  GatewayPage,
  GatewayReference,
  GatewayStatus,
  GitObjectId,
  GithubBranch,
  GithubBranchPage,
  GithubComment,
  GithubCommentPage,
  GithubIssue,
  GithubIssuePage,
  GithubPost,
  GithubPullRequest,
  GithubPullRequestPage,
  GithubRepository,
  GithubRepositoryPage,
  GithubResults,
  GroupRole,
  Health,
  Heartbeat,
  History,
  HistoryMessage,
  HistoryToolCall,
  Holding,
  HoldingPage,
  HostGrant,
  HostGrantPage,
  HunkRange,
  Identity,
  Import,
  ImportPage,
  ImportReport,
  InboxChange,
  InboxChanged,
  InboxEntry,
  InboxItem,
  InboxPage,
  Integration,
  IntegrationFailure,
  IntegrationPage,
  IntervalTrigger,
  Invitation,
  InvitationPage,
  InvitationWithToken,
  Job,
  JobPage,
  JournalEntry,
  JournalPage,
  KeyRotation,
  Landing,
  LandingFinding,
  LandingPage,
  LandingQueue,
  LandingStatus,
  LandingStep,
  LandingUpdated,
  LedgerEntry,
  LedgerPage,
  LimitChoice,
  ListedModel,
  MarkedText,
  McpAuthorization,
  McpConnection,
  McpConnectionPage,
  McpOAuth,
  McpResponse,
  McpServer,
  McpServerFailed,
  McpServerPage,
  Media,
  Member,
  MemberList,
  MemberPage,
  MemberUpdated,
  MergeStatus,
  MessagePage,
  ModelChoice,
  ModelList,
  ModelRetry,
  ModelUsage,
  NotificationChannels,
  NotificationSettings,
  NotificationTestResult,
  OmittedParts,
  OperatorStatus,
  OwnerInvitation,
  PairedDevice,
  PairedDevicePage,
  PairingLink,
  PatchOperation,
  PathMatches,
  PendingRequest,
  PermissionOption,
  PermissionRequested,
  PermissionRule,
  PermissionRulePage,
  PlanEntry,
  PlanUpdated,
  PlannedRuns,
  Pong,
  PortsUpdated,
  Preferences,
  PrivateSession,
  PrivateSessionPage,
  ProblemDetails,
  ProcessExited,
  ProcessNotice,
  ProcessOutput,
  ProcessScreen,
  ProcessStarted,
  ProcessesUpdated,
  ProgramFile,
  ProgramInstallation,
  Project,
  ProjectPage,
  ProviderDirectory,
  PullRequestCheck,
  PullRequestComment,
  PullRequestFeedback,
  PullRequestThread,
  PullRequestUpdated,
  PurgeProgress,
  PushReceipt,
  QuestionAnswered,
  QuestionOption,
  QuestionRequested,
  QueueUpdated,
  QueuedTurn,
  QuietHours,
  ReachableChannels,
  Readiness,
  RecordedRun,
  RecordedRunPage,
  RecordedStep,
  Repository,
  RepositoryBranch,
  RepositoryBranchPage,
  RepositoryPage,
  RepositorySetup,
  RepositoryUpstream,
  RequestProgress,
  ResumableUpload,
  ResumableUploadPage,
  RetentionPolicy,
  RetentionPreview,
  RetriedJobs,
  Review,
  ReviewEstimate,
  ReviewPage,
  ReviewUpdated,
  RewindPreview,
  RoleDefinition,
  RoleDefinitionPage,
  Room,
  RoomAgent,
  RoomAgentError,
  RoomAgentState,
  RoomDeleted,
  RoomEvent,
  RoomEventDefinition,
  RoomEventPage,
  RoomHistory,
  RoomJoined,
  RoomPage,
  RoomParticipant,
  RoomParticipantPage,
  RoomPresence,
  RoomSummary,
  RoomSynced,
  RoomToken,
  RunError,
  RunningTurn,
  SandboxException,
  SandboxInit,
  SandboxLimitExceeded,
  SandboxProvisioning,
  SandboxRemoved,
  SavedFile,
  ScheduleTrigger,
  ScimToken,
  SearchFacets,
  SearchHit,
  SearchPage,
  SearchSuggestions,
  SentRoomEvent,
  ServerInfo,
  ServerShutdown,
  Session,
  SessionActivity,
  SessionArchived,
  SessionCreated,
  SessionDeleted,
  SessionFolder,
  SessionHostAccess,
  SessionList,
  SessionMode,
  SessionModes,
  SessionOption,
  SessionOptionChoice,
  SessionPage,
  SessionPause,
  SessionPreview,
  SessionProcess,
  SessionProcessList,
  SessionPullRequest,
  SessionRestrictions,
  SessionRewound,
  SessionSize,
  SessionSource,
  SessionState,
  SessionSynced,
  SessionTestRun,
  SessionUnarchived,
  SessionUpdated,
  SessionUsage,
  SessionValueSet,
  SettingValues,
  Settings,
  SettingsUpdated,
  SetupChoice,
  SetupFile,
  SetupProposal,
  SignInProvider,
  SignInProviderPage,
  SignedInAgent,
  SignedInAgentPage,
  Skill,
  SkillContent,
  SkillFile,
  SkillPage,
  SkippedPath,
  SourceReference,
  SpendingLimit,
  SpendingLimits,
  StateSnapshot,
  Steered,
  StorageKinds,
  StorageOverview,
  StorageUsage,
  SubagentText,
  SummaryDraft,
  TakenPort,
  Takeover,
  TakeoverMove,
  TakeoverMovePage,
  TakeoverPage,
  TakeoverReceiver,
  Tenant,
  TenantBudget,
  TenantMcpServer,
  TenantMcpServerPage,
  TenantPage,
  TenantSize,
  TenantTotals,
  TerminalBlock,
  TerminalComplete,
  TerminalStream,
  TestChange,
  TestRun,
  TestsUpdated,
  TextBlock,
  TextDelta,
  ThinkingComplete,
  ThinkingProgress,
  ThinkingStart,
  TokenPricing,
  ToolCall,
  ToolCallDelta,
  ToolCallStart,
  ToolCallUpdate,
  ToolContent,
  ToolError,
  ToolLocation,
  ToolResult,
  TransferCount,
  TransferProblem,
  TransferProblemPage,
  TransferReport,
  Triggered,
  TrustRequest,
  TurnComplete,
  TurnError,
  TurnFile,
  TurnQueue,
  TurnQueued,
  TurnReceipt,
  TurnReference,
  TurnResult,
  TurnStarted,
  TurnStopped,
  TurnUsage,
  UnfinishedOperation,
  UnpushedCommits,
  UnreadableSecret,
  Upload,
  UploadedFile,
  UploadedFilePage,
  UpstreamBranch,
  UsageItem,
  UsageLimit,
  UsagePage,
  UsageUpdated,
  UserName,
  VisitorBudget,
  WaitingTurnCount,
  Webhook,
  WebhookAttempt,
  WebhookCondition,
  WebhookDelivery,
  WebhookDeliveryPage,
  WebhookPage,
  WebhookTrigger,
  WebhookWithSecret,
  Welcome,
  WorkspaceCount,
} from "./types.ts";

export function serializeWelcome(value: Untyped<Welcome>): string {
  let json = "{\"type\":\"welcome\",\"protocolVersion\":" + jsonNumber(value.protocolVersion) + ",\"supportedVersions\":" + jsonOf(value.supportedVersions) + ",\"requiresAuth\":" + value.requiresAuth + ",\"server\":" + serializeServerInfo(value.server);
  if (value.idempotencyKeys !== undefined) json += ",\"idempotencyKeys\":" + value.idempotencyKeys;
  return json + "}";
}

export function serializeConnected(value: Untyped<Connected>): string {
  return "{\"type\":\"connected\",\"clientId\":\"" + value.clientId + "\",\"heartbeatIntervalMs\":" + jsonNumber(value.heartbeatIntervalMs) + ",\"ts\":" + jsonNumber(value.ts) + "}";
}

export function serializeAuthenticated(value: Untyped<Authenticated>): string {
  let json = "{\"type\":\"authenticated\",\"identity\":" + serializeIdentity(value.identity);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.expiresInMs !== undefined) json += ",\"expiresInMs\":" + jsonNumber(value.expiresInMs);
  return json + "}";
}

export function serializeHeartbeat(value: Untyped<Heartbeat>): string {
  return "{\"type\":\"heartbeat\",\"ts\":" + jsonNumber(value.ts) + "}";
}

export function serializePong(value: Untyped<Pong>): string {
  let json = "{\"type\":\"pong\",\"ts\":" + jsonNumber(value.ts);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.clientTs !== undefined) json += ",\"clientTs\":" + jsonNumber(value.clientTs);
  return json + "}";
}

export function serializeAck(value: Untyped<Ack>): string {
  let json = "{\"type\":\"ack\",\"messageType\":" + JSON.stringify(value.messageType);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.duplicate !== undefined) json += ",\"duplicate\":" + value.duplicate;
  if (value.queued !== undefined) json += ",\"queued\":" + value.queued;
  if (value.position !== undefined) json += ",\"position\":" + jsonNumber(value.position);
  if (value.pause !== undefined) json += ",\"pause\":" + serializeSessionPause(value.pause);
  return json + "}";
}

export function serializeError(value: Untyped<Error>): string {
  let json = "{\"type\":\"error\",\"code\":\"" + value.code + "\",\"message\":" + JSON.stringify(value.message);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.messageType !== undefined) json += ",\"messageType\":" + JSON.stringify(value.messageType);
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.roomId !== undefined) json += ",\"roomId\":" + JSON.stringify(value.roomId);
  if (value.retryAfterMs !== undefined) json += ",\"retryAfterMs\":" + jsonNumber(value.retryAfterMs);
  if (value.details !== undefined) json += ",\"details\":" + `[${value.details.map(serializeErrorDetail).join(",")}]`;
  return json + "}";
}

export function serializeServerShutdown(value: Untyped<ServerShutdown>): string {
  return "{\"type\":\"server_shutdown\",\"reason\":" + JSON.stringify(value.reason) + ",\"reconnectAfterMs\":" + jsonNumber(value.reconnectAfterMs) + "}";
}

export function serializeSessionList(value: Untyped<SessionList>): string {
  let json = "{\"type\":\"session_list\",\"sessions\":" + `[${value.sessions.map(serializeSession).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor));
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeSessionCreated(value: Untyped<SessionCreated>): string {
  let json = "{\"type\":\"session_created\",\"session\":" + serializeSession(value.session);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeSessionUpdated(value: Untyped<SessionUpdated>): string {
  let json = "{\"type\":\"session_updated\",\"session\":" + serializeSession(value.session);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeSessionArchived(value: Untyped<SessionArchived>): string {
  let json = "{\"type\":\"session_archived\",\"session\":" + serializeSession(value.session);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeSessionUnarchived(value: Untyped<SessionUnarchived>): string {
  let json = "{\"type\":\"session_unarchived\",\"session\":" + serializeSession(value.session);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeSessionDeleted(value: Untyped<SessionDeleted>): string {
  let json = "{\"type\":\"session_deleted\",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeStateSnapshot(value: Untyped<StateSnapshot>): string {
  let json = "{\"type\":\"state_snapshot\",\"session\":" + serializeSession(value.session) + ",\"epoch\":" + JSON.stringify(value.epoch) + ",\"lastSeq\":" + jsonNumber(value.lastSeq) + ",\"resume\":\"" + value.resume + "\",\"replayFrom\":" + jsonNumber(value.replayFrom) + ",\"activeTurn\":" + (value.activeTurn === null ? "null" : serializeActiveTurn(value.activeTurn)) + ",\"pendingRequests\":" + `[${value.pendingRequests.map(serializePendingRequest).join(",")}]` + ",\"queuedTurns\":" + `[${value.queuedTurns.map(serializeQueuedTurn).join(",")}]` + ",\"settings\":" + serializeAgentSettings(value.settings) + ",\"participants\":" + jsonNumber(value.participants);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.context !== undefined) json += ",\"context\":" + serializeContextSize(value.context);
  if (value.plan !== undefined) json += ",\"plan\":" + serializePlanUpdated(value.plan);
  return json + "}";
}

export function serializeSessionSynced(value: Untyped<SessionSynced>): string {
  return "{\"type\":\"session_synced\",\"sessionId\":\"" + value.sessionId + "\",\"seq\":" + jsonNumber(value.seq) + "}";
}

export function serializeSessionActivity(value: Untyped<SessionActivity>): string {
  let json = "{\"type\":\"session_activity\",\"session\":" + serializeSession(value.session) + ",\"activeTurn\":" + (value.activeTurn === null ? "null" : serializeRunningTurn(value.activeTurn)) + ",\"pendingRequests\":" + `[${value.pendingRequests.map(serializePendingRequest).join(",")}]` + ",\"pendingCount\":" + jsonNumber(value.pendingCount) + ",\"queuedTurns\":" + jsonNumber(value.queuedTurns);
  if (value.background !== undefined) json += ",\"background\":" + `[${value.background.map(serializeBackgroundWork).join(",")}]`;
  if (value.pause !== undefined) json += ",\"pause\":" + serializeSessionPause(value.pause);
  if (value.failure !== undefined) json += ",\"failure\":" + serializeFailedTurn(value.failure);
  return json + "}";
}

export function serializeActivitySynced(_value: Untyped<ActivitySynced>): string {
  return "{\"type\":\"activity_synced\"}";
}

export function serializeTurnQueued(value: Untyped<TurnQueued>): string {
  return "{\"type\":\"turn_queued\",\"sessionId\":\"" + value.sessionId + "\",\"turn\":" + serializeQueuedTurn(value.turn) + ",\"position\":" + jsonNumber(value.position) + "}";
}

export function serializeProcessScreen(value: Untyped<ProcessScreen>): string {
  let json = "{\"type\":\"process.screen\",\"sessionId\":\"" + value.sessionId + "\",\"processId\":\"" + value.processId + "\",\"data\":" + JSON.stringify(value.data) + ",\"columns\":" + jsonNumber(value.columns) + ",\"rows\":" + jsonNumber(value.rows);
  if (value.snapshot !== undefined) json += ",\"snapshot\":" + value.snapshot;
  return json + "}";
}

export function serializeProcessesUpdated(value: Untyped<ProcessesUpdated>): string {
  return "{\"type\":\"processes.updated\",\"sessionId\":\"" + value.sessionId + "\",\"processes\":" + `[${value.processes.map(serializeSessionProcess).join(",")}]` + "}";
}

export function serializePortsUpdated(value: Untyped<PortsUpdated>): string {
  return "{\"type\":\"ports.updated\",\"sessionId\":\"" + value.sessionId + "\",\"ports\":" + jsonOf(value.ports) + "}";
}

export function serializeHistory(value: Untyped<History>): string {
  let json = "{\"type\":\"history\",\"sessionId\":\"" + value.sessionId + "\",\"messages\":" + `[${value.messages.map(serializeHistoryMessage).join(",")}]` + ",\"nextBeforeSeq\":" + (value.nextBeforeSeq === null ? "null" : jsonNumber(value.nextBeforeSeq));
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.lastSeq !== undefined) json += ",\"lastSeq\":" + jsonNumber(value.lastSeq);
  if (value.epoch !== undefined) json += ",\"epoch\":" + JSON.stringify(value.epoch);
  return json + "}";
}

export function serializeEvents(value: Untyped<Events>): string {
  let json = "{\"type\":\"events\",\"sessionId\":\"" + value.sessionId + "\",\"events\":" + `[${value.events.map(serializeDurableEvent).join(",")}]` + ",\"lastSeq\":" + jsonNumber(value.lastSeq) + ",\"hasMore\":" + value.hasMore;
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeFileList(value: Untyped<FileList>): string {
  let json = "{\"type\":\"file_list\",\"sessionId\":\"" + value.sessionId + "\",\"path\":" + JSON.stringify(value.path) + ",\"entries\":" + `[${value.entries.map(serializeFileEntry).join(",")}]`;
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeFileContent(value: Untyped<FileContent>): string {
  let json = "{\"type\":\"file_content\",\"sessionId\":\"" + value.sessionId + "\",\"path\":" + JSON.stringify(value.path) + ",\"content\":" + JSON.stringify(value.content) + ",\"encoding\":\"" + value.encoding + "\",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash);
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.iteration !== undefined) json += ",\"iteration\":" + jsonNumber(value.iteration);
  return json + "}";
}

export function serializeFileHistory(value: Untyped<FileHistory>): string {
  let json = "{\"type\":\"file_history\",\"sessionId\":\"" + value.sessionId + "\",\"path\":" + JSON.stringify(value.path) + ",\"iterations\":" + `[${value.iterations.map(serializeFileIteration).join(",")}]`;
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeMemberList(value: Untyped<MemberList>): string {
  let json = "{\"type\":\"member_list\",\"members\":" + `[${value.members.map(serializeMember).join(",")}]`;
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeMemberUpdated(value: Untyped<MemberUpdated>): string {
  let json = "{\"type\":\"member_updated\",\"userId\":" + JSON.stringify(value.userId) + ",\"role\":" + (value.role === null ? "null" : `"${value.role}"`);
  if (value.customRole !== undefined) json += ",\"customRole\":" + JSON.stringify(value.customRole);
  return json + "}";
}

export function serializeAutomationRun(value: Untyped<AutomationRun>): string {
  let json = "{\"type\":\"automation_run\",\"runId\":\"" + value.runId + "\",\"automationId\":\"" + value.automationId + "\",\"status\":\"" + value.status + "\"";
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.startedAt !== undefined) json += ",\"startedAt\":\"" + value.startedAt + "\"";
  if (value.endedAt !== undefined) json += ",\"endedAt\":\"" + value.endedAt + "\"";
  return json + "}";
}

export function serializeInboxItem(value: Untyped<InboxItem>): string {
  let json = "{\"type\":\"inbox_item\",\"itemId\":\"" + value.itemId + "\",\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"title\":" + JSON.stringify(value.title) + ",\"text\":" + JSON.stringify(value.text) + ",\"subject\":" + JSON.stringify(value.subject) + ",\"createdAt\":\"" + value.createdAt + "\",\"readAt\":" + (value.readAt === null ? "null" : `"${value.readAt}"`) + ",\"closedAt\":" + (value.closedAt === null ? "null" : `"${value.closedAt}"`) + ",\"archivedAt\":" + (value.archivedAt === null ? "null" : `"${value.archivedAt}"`) + ",\"unread\":" + jsonNumber(value.unread);
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.requestId !== undefined) json += ",\"requestId\":" + JSON.stringify(value.requestId);
  if (value.runId !== undefined) json += ",\"runId\":\"" + value.runId + "\"";
  return json + "}";
}

export function serializeInboxChanged(value: Untyped<InboxChanged>): string {
  return "{\"type\":\"inbox_changed\",\"unread\":" + jsonNumber(value.unread) + "}";
}

export function serializeRoomJoined(value: Untyped<RoomJoined>): string {
  let json = "{\"type\":\"room_joined\",\"roomId\":" + JSON.stringify(value.roomId) + ",\"room\":" + serializeRoomSummary(value.room) + ",\"epoch\":" + JSON.stringify(value.epoch) + ",\"lastSeq\":" + jsonNumber(value.lastSeq) + ",\"resume\":\"" + value.resume + "\",\"events\":" + (JSON.stringify(value.events) ?? "null") + ",\"participants\":" + `[${value.participants.map(serializeRoomParticipant).join(",")}]`;
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.history !== undefined) json += ",\"history\":" + `[${value.history.map(serializeRoomEvent).join(",")}]`;
  if (value.droppable !== undefined) json += ",\"droppable\":" + (JSON.stringify(value.droppable) ?? "null");
  return json + "}";
}

export function serializeTriggered(value: Untyped<Triggered>): string {
  let json = "{\"type\":\"triggered\",\"roomId\":" + JSON.stringify(value.roomId) + ",\"seq\":" + jsonNumber(value.seq) + ",\"epoch\":" + JSON.stringify(value.epoch) + ",\"ts\":" + jsonNumber(value.ts) + ",\"duplicate\":" + value.duplicate;
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  return json + "}";
}

export function serializeRoomEvent(value: Untyped<RoomEvent>): string {
  let json = "{\"type\":\"room_event\",\"roomId\":" + JSON.stringify(value.roomId) + ",\"seq\":" + jsonNumber(value.seq) + ",\"ts\":" + jsonNumber(value.ts) + ",\"event\":" + JSON.stringify(value.event) + ",\"from\":" + JSON.stringify(value.from) + ",\"data\":" + (JSON.stringify(value.data) ?? "null");
  if (value.meta !== undefined) json += ",\"meta\":" + (JSON.stringify(value.meta) ?? "null");
  if (value.clientEventId !== undefined) json += ",\"clientEventId\":" + JSON.stringify(value.clientEventId);
  return json + "}";
}

export function serializeRoomSynced(value: Untyped<RoomSynced>): string {
  return "{\"type\":\"room_synced\",\"roomId\":" + JSON.stringify(value.roomId) + ",\"seq\":" + jsonNumber(value.seq) + "}";
}

export function serializeRoomPresence(value: Untyped<RoomPresence>): string {
  let json = "{\"type\":\"room_presence\",\"roomId\":" + JSON.stringify(value.roomId) + ",\"size\":" + jsonNumber(value.size);
  if (value.joined !== undefined) json += ",\"joined\":" + `[${value.joined.map(serializeRoomParticipant).join(",")}]`;
  if (value.left !== undefined) json += ",\"left\":" + `[${value.left.map(serializeRoomParticipant).join(",")}]`;
  return json + "}";
}

export function serializeRoomDeleted(value: Untyped<RoomDeleted>): string {
  return "{\"type\":\"room_deleted\",\"roomId\":" + JSON.stringify(value.roomId) + "}";
}

export function serializeFlagsChanged(value: Untyped<FlagsChanged>): string {
  return "{\"type\":\"flags_changed\",\"flags\":" + (JSON.stringify(value.flags) ?? "null") + "}";
}

export function serializeProblemDetails(value: ProblemDetails): string {
  let json = "{\"type\":" + JSON.stringify(value.type) + ",\"title\":" + JSON.stringify(value.title) + ",\"status\":" + jsonNumber(value.status) + ",\"code\":\"" + value.code + "\",\"detail\":" + JSON.stringify(value.detail) + ",\"instance\":" + JSON.stringify(value.instance);
  if (value.details !== undefined) json += ",\"details\":" + `[${value.details.map(serializeErrorDetail).join(",")}]`;
  if (value.retryAfterMs !== undefined) json += ",\"retryAfterMs\":" + jsonNumber(value.retryAfterMs);
  if (value.turn !== undefined) json += ",\"turn\":" + serializeTurnResult(value.turn);
  return json + "}";
}

export function serializeAuditPage(value: AuditPage): string {
  return "{\"items\":" + `[${value.items.map(serializeAuditEntry).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeJournalPage(value: JournalPage): string {
  return "{\"items\":" + `[${value.items.map(serializeJournalEntry).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSessionPage(value: SessionPage): string {
  return "{\"items\":" + `[${value.items.map(serializeSession).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSession(value: Session): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"agentType\":" + JSON.stringify(value.agentType) + ",\"status\":\"" + value.status + "\",\"projectId\":" + (value.projectId === null ? "null" : `"${value.projectId}"`) + ",\"metadata\":" + (JSON.stringify(value.metadata) ?? "null") + ",\"archived\":" + value.archived + ",\"createdAt\":\"" + value.createdAt + "\",\"updatedAt\":\"" + value.updatedAt + "\",\"lastSeq\":" + jsonNumber(value.lastSeq) + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"usage\":" + serializeSessionUsage(value.usage);
  if (value.instructions !== undefined) json += ",\"instructions\":" + JSON.stringify(value.instructions);
  if (value.restrictions !== undefined) json += ",\"restrictions\":" + serializeSessionRestrictions(value.restrictions);
  if (value.visibility !== undefined) json += ",\"visibility\":\"" + value.visibility + "\"";
  if (value.members !== undefined) json += ",\"members\":" + (JSON.stringify(value.members) ?? "null");
  if (value.attemptOf !== undefined) json += ",\"attemptOf\":\"" + value.attemptOf + "\"";
  if (value.excludesCreator !== undefined) json += ",\"excludesCreator\":" + value.excludesCreator;
  if (value.cwd !== undefined) json += ",\"cwd\":" + JSON.stringify(value.cwd);
  if (value.inPlace !== undefined) json += ",\"inPlace\":" + value.inPlace;
  if (value.missingFolders !== undefined) json += ",\"missingFolders\":" + (JSON.stringify(value.missingFolders) ?? "null");
  if (value.source !== undefined) json += ",\"source\":" + serializeSessionSource(value.source);
  if (value.changes !== undefined) json += ",\"changes\":" + serializeChangeTotals(value.changes);
  if (value.pullRequest !== undefined) json += ",\"pullRequest\":" + serializeSessionPullRequest(value.pullRequest);
  if (value.isPersonal !== undefined) json += ",\"isPersonal\":" + value.isPersonal;
  if (value.hasUnstoredFiles !== undefined) json += ",\"hasUnstoredFiles\":" + value.hasUnstoredFiles;
  if (value.isInTerminal !== undefined) json += ",\"isInTerminal\":" + value.isInTerminal;
  if (value.failure !== undefined) json += ",\"failure\":" + serializeFailedTurn(value.failure);
  if (value.reviewState !== undefined) json += ",\"reviewState\":\"" + value.reviewState + "\"";
  if (value.landing !== undefined) json += ",\"landing\":" + serializeLandingStatus(value.landing);
  return json + "}";
}

export function serializeMessagePage(value: MessagePage): string {
  let json = "{\"items\":" + `[${value.items.map(serializeHistoryMessage).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor));
  if (value.filesLost !== undefined) json += ",\"filesLost\":" + serializeFilesLost(value.filesLost);
  return json + "}";
}

export function serializeTurnReceipt(value: TurnReceipt): string {
  let json = "{\"turnId\":\"" + value.turnId + "\"";
  if (value.duplicate !== undefined) json += ",\"duplicate\":" + value.duplicate;
  if (value.queued !== undefined) json += ",\"queued\":" + value.queued;
  if (value.position !== undefined) json += ",\"position\":" + jsonNumber(value.position);
  return json + "}";
}

export function serializeTurnReference(value: TurnReference): string {
  return "{\"turnId\":\"" + value.turnId + "\"}";
}

export function serializeAnswerReceipt(value: AnswerReceipt): string {
  return "{\"requestId\":" + JSON.stringify(value.requestId) + "}";
}

export function serializeRequestProgress(value: RequestProgress): string {
  return "{\"step\":" + JSON.stringify(value.step) + ",\"output\":" + (JSON.stringify(value.output) ?? "null") + ",\"elapsedMs\":" + jsonNumber(value.elapsedMs) + "}";
}

export function serializeFileVersion(value: FileVersion): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"iteration\":" + jsonNumber(value.iteration) + "}";
}

export function serializeEventPage(value: EventPage): string {
  return "{\"items\":" + `[${value.items.map(serializeDurableEvent).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"lastSeq\":" + jsonNumber(value.lastSeq) + ",\"epoch\":" + JSON.stringify(value.epoch) + "}";
}

export function serializeTurnResult(value: TurnResult): string {
  let json = "{\"sessionId\":\"" + value.sessionId + "\",\"turnId\":\"" + value.turnId + "\",\"status\":\"" + value.status + "\",\"acceptedAt\":\"" + value.acceptedAt + "\",\"text\":" + JSON.stringify(value.text) + ",\"corrections\":" + jsonNumber(value.corrections) + ",\"usage\":" + serializeTurnUsage(value.usage) + ",\"changedFiles\":" + `[${value.changedFiles.map(serializeTurnFile).join(",")}]` + ",\"rejectedPermissions\":" + (JSON.stringify(value.rejectedPermissions) ?? "null");
  if (value.output !== undefined) json += ",\"output\":" + (JSON.stringify(value.output) ?? "null");
  if (value.stopReason !== undefined) json += ",\"stopReason\":\"" + value.stopReason + "\"";
  return json + "}";
}

export function serializeActivityPage(value: ActivityPage): string {
  return "{\"items\":" + `[${value.items.map(serializeSessionActivity).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeMcpResponse(value: McpResponse): string {
  let json = "{\"jsonrpc\":\"2.0\",\"id\":" + jsonOf(value.id);
  if (value.result !== undefined) json += ",\"result\":" + (JSON.stringify(value.result) ?? "null");
  if (value.error !== undefined) json += ",\"error\":" + (JSON.stringify(value.error) ?? "null");
  return json + "}";
}

export function serializePrivateSessionPage(value: PrivateSessionPage): string {
  return "{\"items\":" + `[${value.items.map(serializePrivateSession).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeTurnQueue(value: TurnQueue): string {
  let json = "{\"items\":" + `[${value.items.map(serializeQueuedTurn).join(",")}]`;
  if (value.pause !== undefined) json += ",\"pause\":" + serializeSessionPause(value.pause);
  return json + "}";
}

export function serializeLimitChoice(value: LimitChoice): string {
  let json = "{\"action\":\"" + value.action + "\"";
  if (value.to !== undefined) json += ",\"to\":" + JSON.stringify(value.to);
  return json + "}";
}

export function serializeAgentSettings(value: AgentSettings): string {
  let json = "{\"modes\":" + (value.modes === null ? "null" : serializeSessionModes(value.modes)) + ",\"options\":" + `[${value.options.map(serializeSessionOption).join(",")}]` + ",\"commands\":" + `[${value.commands.map(serializeAgentCommand).join(",")}]`;
  if (value.account !== undefined) json += ",\"account\":" + serializeAgentAccount(value.account);
  return json + "}";
}

export function serializeSessionValueSet(value: SessionValueSet): string {
  return "{\"values\":" + (JSON.stringify(value.values) ?? "null") + "}";
}

export function serializeFilePage(value: FilePage): string {
  return "{\"items\":" + `[${value.items.map(serializeFileEntry).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializePathMatches(value: PathMatches): string {
  let json = "{\"paths\":" + (JSON.stringify(value.paths) ?? "null");
  if (value.incomplete !== undefined) json += ",\"incomplete\":" + value.incomplete;
  return json + "}";
}

export function serializeFileContents(value: FileContents): string {
  let json = "{\"path\":" + JSON.stringify(value.path) + ",\"content\":" + JSON.stringify(value.content) + ",\"encoding\":\"" + value.encoding + "\",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash);
  if (value.iteration !== undefined) json += ",\"iteration\":" + jsonNumber(value.iteration);
  return json + "}";
}

export function serializeSavedFile(value: SavedFile): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + "}";
}

export function serializeFileIterationPage(value: FileIterationPage): string {
  return "{\"items\":" + `[${value.items.map(serializeFileIteration).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSessionFolder(value: SessionFolder): string {
  return "{\"path\":" + (value.path === null ? "null" : JSON.stringify(value.path)) + "}";
}

export function serializeRewindPreview(value: RewindPreview): string {
  let json = "{\"deleted\":" + serializeAffectedFiles(value.deleted) + ",\"restored\":" + serializeAffectedFiles(value.restored) + ",\"left\":" + serializeAffectedFiles(value.left) + ",\"commits\":" + `[${value.commits.map(serializeCommitSummary).join(",")}]` + ",\"deliveredCommits\":" + (JSON.stringify(value.deliveredCommits) ?? "null");
  if (value.branch !== undefined) json += ",\"branch\":" + JSON.stringify(value.branch);
  if (value.earlierTerminalTurns !== undefined) json += ",\"earlierTerminalTurns\":" + jsonNumber(value.earlierTerminalTurns);
  return json + "}";
}

export function serializeConversationReference(value: ConversationReference): string {
  return "{\"seq\":" + jsonNumber(value.seq) + ",\"agentType\":" + JSON.stringify(value.agentType) + "}";
}

export function serializeSummaryDraft(value: SummaryDraft): string {
  let json = "{\"source\":\"" + value.source + "\"";
  if (value.summary !== undefined) json += ",\"summary\":" + JSON.stringify(value.summary);
  if (value.problem !== undefined) json += ",\"problem\":" + serializeDraftProblem(value.problem);
  return json + "}";
}

export function serializeSessionPreview(value: SessionPreview): string {
  return "{\"url\":" + JSON.stringify(value.url) + ",\"expiresAt\":\"" + value.expiresAt + "\"}";
}

export function serializeSessionProcessList(value: SessionProcessList): string {
  let json = "{\"items\":" + `[${value.items.map(serializeSessionProcess).join(",")}]`;
  if (value.ports !== undefined) json += ",\"ports\":" + jsonOf(value.ports);
  if (value.takenPorts !== undefined) json += ",\"takenPorts\":" + `[${value.takenPorts.map(serializeTakenPort).join(",")}]`;
  return json + "}";
}

export function serializeSessionProcess(value: SessionProcess): string {
  let json = "{\"id\":\"" + value.id + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":" + jsonNumber(value.createdAt);
  if (value.command !== undefined) json += ",\"command\":" + JSON.stringify(value.command);
  if (value.isAgent !== undefined) json += ",\"isAgent\":" + value.isAgent;
  if (value.exitCode !== undefined) json += ",\"exitCode\":" + (value.exitCode === null ? "null" : jsonNumber(value.exitCode));
  if (value.notices !== undefined) json += ",\"notices\":" + `[${value.notices.map(serializeProcessNotice).join(",")}]`;
  return json + "}";
}

export function serializeRepositoryPage(value: RepositoryPage): string {
  return "{\"items\":" + `[${value.items.map(serializeRepository).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeRepository(value: Repository): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"location\":" + JSON.stringify(value.location) + ",\"state\":\"" + value.state + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.credential !== undefined) json += ",\"credential\":" + JSON.stringify(value.credential);
  if (value.ownLogin !== undefined) json += ",\"ownLogin\":" + JSON.stringify(value.ownLogin);
  if (value.ownLoginAccount !== undefined) json += ",\"ownLoginAccount\":" + JSON.stringify(value.ownLoginAccount);
  if (value.isTrusted !== undefined) json += ",\"isTrusted\":" + value.isTrusted;
  if (value.acceptedVersions !== undefined) json += ",\"acceptedVersions\":" + (JSON.stringify(value.acceptedVersions) ?? "null");
  if (value.setupCommand !== undefined) json += ",\"setupCommand\":" + JSON.stringify(value.setupCommand);
  if (value.copyFiles !== undefined) json += ",\"copyFiles\":" + (JSON.stringify(value.copyFiles) ?? "null");
  if (value.runCommand !== undefined) json += ",\"runCommand\":" + JSON.stringify(value.runCommand);
  if (value.fixCommand !== undefined) json += ",\"fixCommand\":" + JSON.stringify(value.fixCommand);
  if (value.branchPattern !== undefined) json += ",\"branchPattern\":" + JSON.stringify(value.branchPattern);
  if (value.testCommand !== undefined) json += ",\"testCommand\":" + JSON.stringify(value.testCommand);
  if (value.testPaths !== undefined) json += ",\"testPaths\":" + (JSON.stringify(value.testPaths) ?? "null");
  if (value.testTimeLimitMs !== undefined) json += ",\"testTimeLimitMs\":" + jsonNumber(value.testTimeLimitMs);
  if (value.workerLabels !== undefined) json += ",\"workerLabels\":" + (JSON.stringify(value.workerLabels) ?? "null");
  if (value.unneededFilters !== undefined) json += ",\"unneededFilters\":" + (JSON.stringify(value.unneededFilters) ?? "null");
  if (value.autoReview !== undefined) json += ",\"autoReview\":" + serializeAutoReview(value.autoReview);
  if (value.progress !== undefined) json += ",\"progress\":" + jsonNumber(value.progress);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.defaultBranch !== undefined) json += ",\"defaultBranch\":" + JSON.stringify(value.defaultBranch);
  if (value.uncommittedFiles !== undefined) json += ",\"uncommittedFiles\":" + jsonNumber(value.uncommittedFiles);
  if (value.uncommittedPaths !== undefined) json += ",\"uncommittedPaths\":" + (JSON.stringify(value.uncommittedPaths) ?? "null");
  return json + "}";
}

export function serializeRepositoryBranchPage(value: RepositoryBranchPage): string {
  return "{\"items\":" + `[${value.items.map(serializeRepositoryBranch).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeRepositoryUpstream(value: RepositoryUpstream): string {
  let json = "";
  if (value.upstream !== undefined) json += ",\"upstream\":" + serializeUpstreamBranch(value.upstream);
  return `{${json.slice(1)}}`;
}

export function serializeFolderPage(value: FolderPage): string {
  return "{\"items\":" + `[${value.items.map(serializeFolder).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSetupProposal(value: SetupProposal): string {
  let json = "{\"settings\":" + serializeRepositorySetup(value.settings) + ",\"choices\":" + `[${value.choices.map(serializeSetupChoice).join(",")}]` + ",\"notes\":" + (JSON.stringify(value.notes) ?? "null") + ",\"hash\":" + JSON.stringify(value.hash) + ",\"needsReview\":" + value.needsReview;
  if (value.file !== undefined) json += ",\"file\":" + JSON.stringify(value.file);
  if (value.problem !== undefined) json += ",\"problem\":" + JSON.stringify(value.problem);
  if (value.consent !== undefined) json += ",\"consent\":" + serializeTrustRequest(value.consent);
  return json + "}";
}

export function serializeSetupFile(value: SetupFile): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"content\":" + JSON.stringify(value.content) + ",\"isWritten\":" + value.isWritten + "}";
}

export function serializePermissionRulePage(value: PermissionRulePage): string {
  return "{\"items\":" + `[${value.items.map(serializePermissionRule).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSessionHostAccess(value: SessionHostAccess): string {
  let json = "{\"grants\":" + `[${value.grants.map(serializeHostGrant).join(",")}]` + ",\"scopes\":" + (JSON.stringify(value.scopes) ?? "null");
  if (value.reason !== undefined) json += ",\"reason\":" + JSON.stringify(value.reason);
  return json + "}";
}

export function serializeHostGrant(value: HostGrant): string {
  let json = "{\"id\":\"" + value.id + "\",\"host\":" + JSON.stringify(value.host) + ",\"scope\":\"" + value.scope + "\",\"isActive\":" + value.isActive + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.repositoryName !== undefined) json += ",\"repositoryName\":" + JSON.stringify(value.repositoryName);
  return json + "}";
}

export function serializeHostGrantPage(value: HostGrantPage): string {
  return "{\"items\":" + `[${value.items.map(serializeHostGrant).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeChangedFilePage(value: ChangedFilePage): string {
  let json = "{\"items\":" + `[${value.items.map(serializeChangedFile).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"totals\":" + serializeChangeTotals(value.totals) + ",\"checkpoint\":" + JSON.stringify(value.checkpoint) + ",\"head\":" + (value.head === null ? "null" : JSON.stringify(value.head)) + ",\"hasUncommitted\":" + value.hasUncommitted + ",\"commits\":" + `[${value.commits.map(serializeCommitSummary).join(",")}]`;
  if (value.branch !== undefined) json += ",\"branch\":" + JSON.stringify(value.branch);
  if (value.onlyPersonalUncommitted !== undefined) json += ",\"onlyPersonalUncommitted\":" + value.onlyPersonalUncommitted;
  if (value.committedPersonal !== undefined) json += ",\"committedPersonal\":" + (JSON.stringify(value.committedPersonal) ?? "null");
  if (value.unpushed !== undefined) json += ",\"unpushed\":" + serializeUnpushedCommits(value.unpushed);
  if (value.skipped !== undefined) json += ",\"skipped\":" + `[${value.skipped.map(serializeSkippedPath).join(",")}]`;
  if (value.warning !== undefined) json += ",\"warning\":" + JSON.stringify(value.warning);
  return json + "}";
}

export function serializeFileDiff(value: FileDiff): string {
  let json = "{\"hunks\":" + `[${value.hunks.map(serializeDiffHunk).join(",")}]` + ",\"binary\":" + value.binary;
  if (value.tooLarge !== undefined) json += ",\"tooLarge\":" + value.tooLarge;
  if (value.oldContent !== undefined) json += ",\"oldContent\":" + JSON.stringify(value.oldContent);
  if (value.newContent !== undefined) json += ",\"newContent\":" + JSON.stringify(value.newContent);
  if (value.assumedEncoding !== undefined) json += ",\"assumedEncoding\":\"ISO-8859-1\"";
  return json + "}";
}

export function serializeCommitReceipt(value: CommitReceipt): string {
  let json = "{\"commit\":" + JSON.stringify(value.commit) + ",\"tree\":" + JSON.stringify(value.tree);
  if (value.expectedTree !== undefined) json += ",\"expectedTree\":" + JSON.stringify(value.expectedTree);
  if (value.omitted !== undefined) json += ",\"omitted\":" + (JSON.stringify(value.omitted) ?? "null");
  return json + "}";
}

export function serializeDeliveryReceipt(value: DeliveryReceipt): string {
  let json = "{\"how\":\"" + value.how + "\"";
  if (value.branch !== undefined) json += ",\"branch\":" + JSON.stringify(value.branch);
  if (value.commit !== undefined) json += ",\"commit\":" + JSON.stringify(value.commit);
  if (value.unchanged !== undefined) json += ",\"unchanged\":" + value.unchanged;
  if (value.warning !== undefined) json += ",\"warning\":" + JSON.stringify(value.warning);
  return json + "}";
}

export function serializeDraft(value: Draft): string {
  let json = "{\"message\":" + JSON.stringify(value.message) + ",\"title\":" + JSON.stringify(value.title) + ",\"body\":" + JSON.stringify(value.body) + ",\"source\":\"" + value.source + "\"";
  if (value.problem !== undefined) json += ",\"problem\":" + serializeDraftProblem(value.problem);
  return json + "}";
}

export function serializeBranchState(value: BranchState): string {
  let json = "{\"head\":" + (value.head === null ? "null" : JSON.stringify(value.head)) + ",\"isPushed\":" + value.isPushed + ",\"method\":\"" + value.method + "\"";
  if (value.base !== undefined) json += ",\"base\":" + serializeBranchComparison(value.base);
  if (value.missingBase !== undefined) json += ",\"missingBase\":" + JSON.stringify(value.missingBase);
  if (value.folder !== undefined) json += ",\"folder\":" + serializeBranchComparison(value.folder);
  if (value.pushed !== undefined) json += ",\"pushed\":" + serializeBranchComparison(value.pushed);
  if (value.operation !== undefined) json += ",\"operation\":" + serializeUnfinishedOperation(value.operation);
  if (value.isFetching !== undefined) json += ",\"isFetching\":" + value.isFetching;
  if (value.warning !== undefined) json += ",\"warning\":" + JSON.stringify(value.warning);
  return json + "}";
}

export function serializeBranchUpdateReceipt(value: BranchUpdateReceipt): string {
  let json = "{\"outcome\":\"" + value.outcome + "\",\"head\":" + JSON.stringify(value.head) + ",\"conflicts\":" + (JSON.stringify(value.conflicts) ?? "null");
  if (value.prompt !== undefined) json += ",\"prompt\":" + JSON.stringify(value.prompt);
  if (value.warning !== undefined) json += ",\"warning\":" + JSON.stringify(value.warning);
  return json + "}";
}

export function serializeDiscardReceipt(value: DiscardReceipt): string {
  return "{\"discardId\":\"" + value.discardId + "\"}";
}

export function serializeDeliveryWays(value: DeliveryWays): string {
  let json = "{\"ways\":" + (JSON.stringify(value.ways) ?? "null");
  if (value.ownLogin !== undefined) json += ",\"ownLogin\":" + JSON.stringify(value.ownLogin);
  if (value.landingWays !== undefined) json += ",\"landingWays\":" + (JSON.stringify(value.landingWays) ?? "null");
  if (value.testCommand !== undefined) json += ",\"testCommand\":" + JSON.stringify(value.testCommand);
  return json + "}";
}

export function serializePushReceipt(value: PushReceipt): string {
  return "{\"commit\":" + JSON.stringify(value.commit) + ",\"branch\":" + JSON.stringify(value.branch) + "}";
}

export function serializeSessionPullRequest(value: SessionPullRequest): string {
  let json = "{\"number\":" + jsonNumber(value.number) + ",\"url\":" + JSON.stringify(value.url) + ",\"title\":" + JSON.stringify(value.title) + ",\"state\":\"" + value.state + "\",\"draft\":" + value.draft + ",\"head\":" + JSON.stringify(value.head) + ",\"base\":" + JSON.stringify(value.base) + ",\"commit\":" + JSON.stringify(value.commit) + ",\"checks\":" + `[${value.checks.map(serializePullRequestCheck).join(",")}]`;
  if (value.checksProblem !== undefined) json += ",\"checksProblem\":" + JSON.stringify(value.checksProblem);
  if (value.canDeleteBranch !== undefined) json += ",\"canDeleteBranch\":" + value.canDeleteBranch;
  if (value.pushRemote !== undefined) json += ",\"pushRemote\":" + JSON.stringify(value.pushRemote);
  if (value.feedback !== undefined) json += ",\"feedback\":" + serializeFeedbackSummary(value.feedback);
  if (value.merge !== undefined) json += ",\"merge\":" + serializeMergeStatus(value.merge);
  return json + "}";
}

export function serializePullRequestFeedback(value: PullRequestFeedback): string {
  return "{\"threads\":" + `[${value.threads.map(serializePullRequestThread).join(",")}]` + ",\"checks\":" + `[${value.checks.map(serializeFailedCheck).join(",")}]` + "}";
}

export function serializeBranchName(value: BranchName): string {
  return "{\"name\":" + JSON.stringify(value.name) + "}";
}

export function serializeComparison(value: Comparison): string {
  let json = "{\"id\":\"" + value.id + "\",\"sessionId\":\"" + value.sessionId + "\",\"name\":" + JSON.stringify(value.name) + ",\"text\":" + JSON.stringify(value.text) + ",\"state\":\"" + value.state + "\",\"round\":" + jsonNumber(value.round) + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"updatedAt\":\"" + value.updatedAt + "\",\"base\":" + writeComparisonBase(value.base) + ",\"attempts\":" + `[${value.attempts.map(serializeAttempt).join(",")}]`;
  if (value.needsPerson !== undefined) json += ",\"needsPerson\":" + value.needsPerson;
  if (value.repositoryId !== undefined) json += ",\"repositoryId\":\"" + value.repositoryId + "\"";
  if (value.testCommand !== undefined) json += ",\"testCommand\":" + JSON.stringify(value.testCommand);
  if (value.hint !== undefined) json += ",\"hint\":" + JSON.stringify(value.hint);
  if (value.keptSessionId !== undefined) json += ",\"keptSessionId\":\"" + value.keptSessionId + "\"";
  return json + "}";
}

export function serializeComparisonEstimate(value: ComparisonEstimate): string {
  let json = "{\"attempts\":" + `[${value.attempts.map(serializeAttemptEstimate).join(",")}]` + ",\"testRuns\":" + jsonNumber(value.testRuns);
  if (value.reservedCredits !== undefined) json += ",\"reservedCredits\":" + JSON.stringify(value.reservedCredits);
  if (value.testCommand !== undefined) json += ",\"testCommand\":" + JSON.stringify(value.testCommand);
  if (value.hint !== undefined) json += ",\"hint\":" + JSON.stringify(value.hint);
  return json + "}";
}

export function serializeComparisonPage(value: ComparisonPage): string {
  return "{\"items\":" + `[${value.items.map(serializeComparison).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeTestRun(value: TestRun): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"of\":" + JSON.stringify(value.of) + ",\"status\":\"" + value.status + "\",\"passed\":" + (value.passed === null ? "null" : value.passed) + ",\"output\":" + JSON.stringify(value.output);
  if (value.missingNames !== undefined) json += ",\"missingNames\":" + (JSON.stringify(value.missingNames) ?? "null");
  if (value.exitCode !== undefined) json += ",\"exitCode\":" + jsonNumber(value.exitCode);
  if (value.durationMs !== undefined) json += ",\"durationMs\":" + jsonNumber(value.durationMs);
  if (value.cause !== undefined) json += ",\"cause\":\"" + value.cause + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.outputTruncated !== undefined) json += ",\"outputTruncated\":" + value.outputTruncated;
  return json + "}";
}

export function serializeComparedFilePage(value: ComparedFilePage): string {
  return "{\"items\":" + `[${value.items.map(serializeChangedFile).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"totals\":" + serializeChangeTotals(value.totals) + "}";
}

export function serializeReview(value: Review): string {
  let json = "{\"id\":\"" + value.id + "\",\"sessionId\":\"" + value.sessionId + "\",\"state\":\"" + value.state + "\",\"agentType\":" + JSON.stringify(value.agentType) + ",\"checkpoint\":" + JSON.stringify(value.checkpoint) + ",\"isOutdated\":" + value.isOutdated + ",\"isAutomatic\":" + value.isAutomatic + ",\"findings\":" + `[${value.findings.map(serializeFinding).join(",")}]` + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"updatedAt\":\"" + value.updatedAt + "\"";
  if (value.needsPerson !== undefined) json += ",\"needsPerson\":" + value.needsPerson;
  if (value.reviewerSessionId !== undefined) json += ",\"reviewerSessionId\":\"" + value.reviewerSessionId + "\"";
  if (value.testCommand !== undefined) json += ",\"testCommand\":" + JSON.stringify(value.testCommand);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.usage !== undefined) json += ",\"usage\":" + serializeTurnUsage(value.usage);
  return json + "}";
}

export function serializeReviewEstimate(value: ReviewEstimate): string {
  let json = "{\"agentType\":" + JSON.stringify(value.agentType) + ",\"changes\":" + serializeChangeTotals(value.changes) + ",\"promptTokens\":" + jsonNumber(value.promptTokens) + ",\"permissions\":\"" + value.permissions + "\",\"isSandboxed\":" + value.isSandboxed;
  if (value.reservedCredits !== undefined) json += ",\"reservedCredits\":" + JSON.stringify(value.reservedCredits);
  if (value.withholdsAccounts !== undefined) json += ",\"withholdsAccounts\":" + value.withholdsAccounts;
  if (value.testCommand !== undefined) json += ",\"testCommand\":" + JSON.stringify(value.testCommand);
  return json + "}";
}

export function serializeReviewPage(value: ReviewPage): string {
  return "{\"items\":" + `[${value.items.map(serializeReview).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSessionTestRun(value: SessionTestRun): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"status\":\"" + value.status + "\",\"command\":" + JSON.stringify(value.command) + ",\"output\":" + JSON.stringify(value.output) + ",\"tree\":" + JSON.stringify(value.tree) + ",\"isOutdated\":" + value.isOutdated + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.exitCode !== undefined) json += ",\"exitCode\":" + jsonNumber(value.exitCode);
  if (value.durationMs !== undefined) json += ",\"durationMs\":" + jsonNumber(value.durationMs);
  if (value.cause !== undefined) json += ",\"cause\":\"" + value.cause + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.outputTruncated !== undefined) json += ",\"outputTruncated\":" + value.outputTruncated;
  return json + "}";
}

export function serializeLanding(value: Landing): string {
  let json = "{\"id\":\"" + value.id + "\",\"state\":\"" + value.state + "\",\"round\":" + jsonNumber(value.round) + ",\"maxRounds\":" + jsonNumber(value.maxRounds) + ",\"sessionId\":\"" + value.sessionId + "\",\"repositoryId\":\"" + value.repositoryId + "\",\"subject\":" + JSON.stringify(value.subject) + ",\"way\":\"" + value.way + "\",\"base\":" + JSON.stringify(value.base) + ",\"approvedCheckpoint\":" + JSON.stringify(value.approvedCheckpoint) + ",\"repairs\":" + jsonNumber(value.repairs) + ",\"steps\":" + `[${value.steps.map(serializeLandingStep).join(",")}]` + ",\"approvedBy\":" + JSON.stringify(value.approvedBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"updatedAt\":\"" + value.updatedAt + "\"";
  if (value.reason !== undefined) json += ",\"reason\":\"" + value.reason + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.task !== undefined) json += ",\"task\":" + JSON.stringify(value.task);
  if (value.job !== undefined) json += ",\"job\":" + JSON.stringify(value.job);
  if (value.after !== undefined) json += ",\"after\":" + (JSON.stringify(value.after) ?? "null");
  if (value.waitsFor !== undefined) json += ",\"waitsFor\":\"" + value.waitsFor + "\"";
  if (value.changesTests !== undefined) json += ",\"changesTests\":" + (JSON.stringify(value.changesTests) ?? "null");
  if (value.isTaskDue !== undefined) json += ",\"isTaskDue\":" + value.isTaskDue;
  if (value.isApprovedInAdvance !== undefined) json += ",\"isApprovedInAdvance\":" + value.isApprovedInAdvance;
  if (value.isUnread !== undefined) json += ",\"isUnread\":" + value.isUnread;
  if (value.newTests !== undefined) json += ",\"newTests\":" + writeLandingNewTests(value.newTests);
  if (value.commit !== undefined) json += ",\"commit\":" + JSON.stringify(value.commit);
  if (value.repaired !== undefined) json += ",\"repaired\":" + writeLandingRepaired(value.repaired);
  if (value.unread !== undefined) json += ",\"unread\":" + writeLandingUnread(value.unread);
  if (value.findings !== undefined) json += ",\"findings\":" + `[${value.findings.map(serializeLandingFinding).join(",")}]`;
  if (value.discardId !== undefined) json += ",\"discardId\":\"" + value.discardId + "\"";
  if (value.reviewer !== undefined) json += ",\"reviewer\":" + JSON.stringify(value.reviewer);
  if (value.lacksFixCommand !== undefined) json += ",\"lacksFixCommand\":" + value.lacksFixCommand;
  if (value.continuesOnRetry !== undefined) json += ",\"continuesOnRetry\":" + value.continuesOnRetry;
  if (value.needsPerson !== undefined) json += ",\"needsPerson\":" + value.needsPerson;
  if (value.queue !== undefined) json += ",\"queue\":" + serializeLandingQueue(value.queue);
  if (value.retryAt !== undefined) json += ",\"retryAt\":\"" + value.retryAt + "\"";
  if (value.pullRequestUrl !== undefined) json += ",\"pullRequestUrl\":" + JSON.stringify(value.pullRequestUrl);
  if (value.usage !== undefined) json += ",\"usage\":" + serializeTurnUsage(value.usage);
  return json + "}";
}

export function serializeLandingPage(value: LandingPage): string {
  return "{\"items\":" + `[${value.items.map(serializeLanding).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeUploadedFilePage(value: UploadedFilePage): string {
  return "{\"items\":" + `[${value.items.map(serializeUploadedFile).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeFileUsage(value: FileUsage): string {
  let json = "{\"quotaBytes\":" + jsonNumber(value.quotaBytes) + ",\"usedBytes\":" + jsonNumber(value.usedBytes) + ",\"deletedBytes\":" + jsonNumber(value.deletedBytes) + ",\"reservedBytes\":" + jsonNumber(value.reservedBytes) + ",\"files\":" + jsonNumber(value.files);
  if (value.totalBytes !== undefined) json += ",\"totalBytes\":" + jsonNumber(value.totalBytes);
  if (value.importedSessionBytes !== undefined) json += ",\"importedSessionBytes\":" + jsonNumber(value.importedSessionBytes);
  if (value.roomHistoryBytes !== undefined) json += ",\"roomHistoryBytes\":" + jsonNumber(value.roomHistoryBytes);
  return json + "}";
}

export function serializeUpload(value: Upload): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"mimeType\":" + JSON.stringify(value.mimeType) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"items\":" + `[${value.items.map(serializeUploadedFile).join(",")}]`;
  if (value.expiresAt !== undefined) json += ",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.deletedAt !== undefined) json += ",\"deletedAt\":\"" + value.deletedAt + "\"";
  return json + "}";
}

export function serializeUploadedFile(value: UploadedFile): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"mimeType\":" + JSON.stringify(value.mimeType) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.expiresAt !== undefined) json += ",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.deletedAt !== undefined) json += ",\"deletedAt\":\"" + value.deletedAt + "\"";
  return json + "}";
}

export function serializeFileLink(value: FileLink): string {
  return "{\"url\":" + JSON.stringify(value.url) + ",\"token\":" + JSON.stringify(value.token) + ",\"expiresAt\":\"" + value.expiresAt + "\"}";
}

export function serializeResumableUploadPage(value: ResumableUploadPage): string {
  return "{\"items\":" + `[${value.items.map(serializeResumableUpload).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeResumableUpload(value: ResumableUpload): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"size\":" + jsonNumber(value.size) + ",\"offset\":" + jsonNumber(value.offset) + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.fingerprint !== undefined) json += ",\"fingerprint\":" + JSON.stringify(value.fingerprint);
  return json + "}";
}

export function serializeAgentPage(value: AgentPage): string {
  return "{\"items\":" + `[${value.items.map(serializeAgent).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeAgent(value: Agent): string {
  let json = "{\"agentType\":" + JSON.stringify(value.agentType) + ",\"title\":" + JSON.stringify(value.title) + ",\"description\":" + JSON.stringify(value.description) + ",\"runtime\":\"" + value.runtime + "\",\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"isDefault\":" + value.isDefault;
  if (value.model !== undefined) json += ",\"model\":" + JSON.stringify(value.model);
  if (value.models !== undefined) json += ",\"models\":" + `[${value.models.map(serializeAgentModel).join(",")}]`;
  if (value.modeId !== undefined) json += ",\"modeId\":" + JSON.stringify(value.modeId);
  if (value.pricing !== undefined) json += ",\"pricing\":" + serializeAgentPricing(value.pricing);
  if (value.sandbox !== undefined) json += ",\"sandbox\":" + serializeAgentSandbox(value.sandbox);
  if (value.meteredByProxy !== undefined) json += ",\"meteredByProxy\":" + value.meteredByProxy;
  if (value.personalCredentials !== undefined) json += ",\"personalCredentials\":" + (JSON.stringify(value.personalCredentials) ?? "null");
  if (value.workerLabels !== undefined) json += ",\"workerLabels\":" + (JSON.stringify(value.workerLabels) ?? "null");
  if (value.problem !== undefined) json += ",\"problem\":" + JSON.stringify(value.problem);
  if (value.editable !== undefined) json += ",\"editable\":" + value.editable;
  if (value.definition !== undefined) json += ",\"definition\":" + serializeAgentDefinition(value.definition);
  if (value.settings !== undefined) json += ",\"settings\":" + serializeAgentSettings(value.settings);
  if (value.limits !== undefined) json += ",\"limits\":" + `[${value.limits.map(serializeUsageLimit).join(",")}]`;
  if (value.limitChoice !== undefined) json += ",\"limitChoice\":" + serializeLimitChoice(value.limitChoice);
  return json + "}";
}

export function serializeAgentCheck(value: AgentCheck): string {
  let json = "{\"ready\":" + value.ready + ",\"durationMs\":" + jsonNumber(value.durationMs);
  if (value.code !== undefined) json += ",\"code\":\"" + value.code + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.account !== undefined) json += ",\"account\":" + serializeAgentAccount(value.account);
  return json + "}";
}

export function serializeAgentSignIn(value: AgentSignIn): string {
  let json = "{\"id\":\"" + value.id + "\",\"agentType\":" + JSON.stringify(value.agentType) + ",\"status\":\"" + value.status + "\",\"methods\":" + `[${value.methods.map(serializeAgentSignInMethod).join(",")}]` + ",\"needsCode\":" + value.needsCode + ",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.methodId !== undefined) json += ",\"methodId\":" + JSON.stringify(value.methodId);
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

export function serializeAgentProgramPage(value: AgentProgramPage): string {
  return "{\"items\":" + `[${value.items.map(serializeAgentProgram).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeAgentProgramVersion(value: AgentProgramVersion): string {
  return "{\"version\":" + JSON.stringify(value.version) + "}";
}

export function serializeProgramInstallation(value: ProgramInstallation): string {
  return "{\"version\":" + JSON.stringify(value.version) + ",\"state\":\"" + value.state + "\",\"message\":" + JSON.stringify(value.message) + ",\"startedAt\":\"" + value.startedAt + "\"}";
}

export function serializeModelList(value: ModelList): string {
  return "{\"items\":" + `[${value.items.map(serializeListedModel).join(",")}]` + ",\"truncated\":" + value.truncated + "}";
}

export function serializeMcpServerPage(value: McpServerPage): string {
  return "{\"items\":" + `[${value.items.map(serializeMcpServer).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeMcpServer(value: McpServer): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"type\":\"" + value.type + "\",\"source\":\"" + value.source + "\",\"secretNames\":" + (JSON.stringify(value.secretNames) ?? "null");
  if (value.ofTenant !== undefined) json += ",\"ofTenant\":" + value.ofTenant;
  if (value.command !== undefined) json += ",\"command\":" + JSON.stringify(value.command);
  if (value.origin !== undefined) json += ",\"origin\":" + JSON.stringify(value.origin);
  return json + "}";
}

export function serializeTenantMcpServerPage(value: TenantMcpServerPage): string {
  return "{\"items\":" + `[${value.items.map(serializeTenantMcpServer).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeTenantMcpServer(value: TenantMcpServer): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"type\":\"" + value.type + "\",\"secretNames\":" + (JSON.stringify(value.secretNames) ?? "null") + ",\"credentials\":" + (JSON.stringify(value.credentials) ?? "null");
  if (value.command !== undefined) json += ",\"command\":" + JSON.stringify(value.command);
  if (value.origin !== undefined) json += ",\"origin\":" + JSON.stringify(value.origin);
  if (value.oauth !== undefined) json += ",\"oauth\":" + serializeMcpOAuth(value.oauth);
  return json + "}";
}

export function serializeMcpConnectionPage(value: McpConnectionPage): string {
  return "{\"items\":" + `[${value.items.map(serializeMcpConnection).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeMcpAuthorization(value: McpAuthorization): string {
  return "{\"url\":" + JSON.stringify(value.url) + ",\"expiresAt\":\"" + value.expiresAt + "\"}";
}

export function serializeMcpConnection(value: McpConnection): string {
  return "{\"name\":" + JSON.stringify(value.name) + ",\"status\":\"" + value.status + "\"}";
}

export function serializeIdentity(value: Identity): string {
  let json = "{\"userId\":" + JSON.stringify(value.userId) + ",\"email\":" + JSON.stringify(value.email) + ",\"tenantId\":" + JSON.stringify(value.tenantId) + ",\"role\":\"" + value.role + "\",\"permissions\":" + (JSON.stringify(value.permissions) ?? "null");
  if (value.customRole !== undefined) json += ",\"customRole\":" + JSON.stringify(value.customRole);
  return json + "}";
}

export function serializePreferences(value: Preferences): string {
  return "{\"preferences\":" + (JSON.stringify(value.preferences) ?? "null") + "}";
}

export function serializeDevicePage(value: DevicePage): string {
  return "{\"items\":" + `[${value.items.map(serializeDevice).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeDevice(value: Device): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"updatedAt\":\"" + value.updatedAt + "\"";
  if (value.platform !== undefined) json += ",\"platform\":" + JSON.stringify(value.platform);
  if (value.pushToken !== undefined) json += ",\"pushToken\":" + JSON.stringify(value.pushToken);
  if (value.capabilities !== undefined) json += ",\"capabilities\":" + (JSON.stringify(value.capabilities) ?? "null");
  if (value.pairedDeviceId !== undefined) json += ",\"pairedDeviceId\":\"" + value.pairedDeviceId + "\"";
  return json + "}";
}

export function serializeUserName(value: UserName): string {
  let json = "{\"userId\":" + JSON.stringify(value.userId);
  if (value.name !== undefined) json += ",\"name\":" + JSON.stringify(value.name);
  return json + "}";
}

export function serializeMemberPage(value: MemberPage): string {
  return "{\"items\":" + `[${value.items.map(serializeMember).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeMember(value: Member): string {
  let json = "{\"userId\":" + JSON.stringify(value.userId) + ",\"role\":\"" + value.role + "\",\"createdAt\":\"" + value.createdAt + "\",\"updatedAt\":\"" + value.updatedAt + "\"";
  if (value.email !== undefined) json += ",\"email\":" + JSON.stringify(value.email);
  if (value.emailUnverified !== undefined) json += ",\"emailUnverified\":" + value.emailUnverified;
  if (value.customRole !== undefined) json += ",\"customRole\":" + JSON.stringify(value.customRole);
  return json + "}";
}

export function serializeHoldingPage(value: HoldingPage): string {
  return "{\"items\":" + `[${value.items.map(serializeHolding).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeNotificationSettings(value: NotificationSettings): string {
  let json = "";
  if (value.channels !== undefined) json += ",\"channels\":" + serializeNotificationChannels(value.channels);
  if (value.quietHours !== undefined) json += ",\"quietHours\":" + serializeQuietHours(value.quietHours);
  if (value.timeZone !== undefined) json += ",\"timeZone\":" + JSON.stringify(value.timeZone);
  if (value.webhookUrl !== undefined) json += ",\"webhookUrl\":" + JSON.stringify(value.webhookUrl);
  return `{${json.slice(1)}}`;
}

export function serializeReachableChannels(value: ReachableChannels): string {
  return "{\"email\":" + (value.email === null ? "null" : JSON.stringify(value.email)) + ",\"pushDevices\":" + jsonNumber(value.pushDevices) + ",\"pushKey\":" + JSON.stringify(value.pushKey) + "}";
}

export function serializeNotificationTestResult(value: NotificationTestResult): string {
  return "{\"recipients\":" + jsonNumber(value.recipients) + "}";
}

export function serializeInboxPage(value: InboxPage): string {
  return "{\"items\":" + `[${value.items.map(serializeInboxEntry).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"unread\":" + jsonNumber(value.unread) + "}";
}

export function serializeInboxEntry(value: InboxEntry): string {
  let json = "{\"itemId\":\"" + value.itemId + "\",\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"title\":" + JSON.stringify(value.title) + ",\"text\":" + JSON.stringify(value.text) + ",\"subject\":" + JSON.stringify(value.subject) + ",\"createdAt\":\"" + value.createdAt + "\",\"readAt\":" + (value.readAt === null ? "null" : `"${value.readAt}"`) + ",\"closedAt\":" + (value.closedAt === null ? "null" : `"${value.closedAt}"`) + ",\"archivedAt\":" + (value.archivedAt === null ? "null" : `"${value.archivedAt}"`);
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.requestId !== undefined) json += ",\"requestId\":" + JSON.stringify(value.requestId);
  if (value.runId !== undefined) json += ",\"runId\":\"" + value.runId + "\"";
  return json + "}";
}

export function serializeInboxChange(value: InboxChange): string {
  return "{\"changed\":" + jsonNumber(value.changed) + "}";
}

export function serializeSettings(value: Settings): string {
  return "{\"settings\":" + (JSON.stringify(value.settings) ?? "null") + "}";
}

export function serializeRetentionPreview(value: RetentionPreview): string {
  return "{\"policy\":" + serializeRetentionPolicy(value.policy) + ",\"tenantPolicy\":" + serializeRetentionPolicy(value.tenantPolicy) + ",\"archiveCount\":" + jsonNumber(value.archiveCount) + ",\"deleteCount\":" + jsonNumber(value.deleteCount) + ",\"keptCount\":" + jsonNumber(value.keptCount) + ",\"sessions\":" + `[${value.sessions.map(serializeExpiredSession).join(",")}]` + "}";
}

export function serializeProjectPage(value: ProjectPage): string {
  return "{\"items\":" + `[${value.items.map(serializeProject).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeProject(value: Project): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"description\":" + JSON.stringify(value.description) + ",\"metadata\":" + (JSON.stringify(value.metadata) ?? "null") + ",\"createdAt\":\"" + value.createdAt + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"updatedAt\":\"" + value.updatedAt + "\"";
  if (value.agentType !== undefined) json += ",\"agentType\":" + JSON.stringify(value.agentType);
  if (value.source !== undefined) json += ",\"source\":" + serializeSourceReference(value.source);
  if (value.settings !== undefined) json += ",\"settings\":" + serializeSettingValues(value.settings);
  return json + "}";
}

export function serializeRoomPage(value: RoomPage): string {
  return "{\"items\":" + `[${value.items.map(serializeRoomSummary).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeRoom(value: Room): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"visibility\":\"" + value.visibility + "\",\"members\":" + (JSON.stringify(value.members) ?? "null") + ",\"defaultSubscriptions\":" + (JSON.stringify(value.defaultSubscriptions) ?? "null") + ",\"syncHistoryOnJoin\":" + jsonNumber(value.syncHistoryOnJoin) + ",\"events\":" + `[${value.events.map(serializeRoomEventDefinition).join(",")}]` + ",\"agents\":" + `[${value.agents.map(serializeRoomAgent).join(",")}]` + ",\"predefined\":" + value.predefined;
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.maxSize !== undefined) json += ",\"maxSize\":" + jsonNumber(value.maxSize);
  if (value.agentsSetBy !== undefined) json += ",\"agentsSetBy\":" + JSON.stringify(value.agentsSetBy);
  if (value.createdBy !== undefined) json += ",\"createdBy\":" + JSON.stringify(value.createdBy);
  if (value.excludesCreator !== undefined) json += ",\"excludesCreator\":" + value.excludesCreator;
  if (value.createdAt !== undefined) json += ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.updatedAt !== undefined) json += ",\"updatedAt\":\"" + value.updatedAt + "\"";
  return json + "}";
}

export function serializeRoomParticipantPage(value: RoomParticipantPage): string {
  let json = "{\"items\":" + `[${value.items.map(serializeRoomParticipant).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"size\":" + jsonNumber(value.size);
  if (value.agents !== undefined) json += ",\"agents\":" + `[${value.agents.map(serializeRoomAgentState).join(",")}]`;
  return json + "}";
}

export function serializeRoomEventPage(value: RoomEventPage): string {
  return "{\"items\":" + `[${value.items.map(serializeRoomEvent).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"lastSeq\":" + jsonNumber(value.lastSeq) + ",\"epoch\":" + JSON.stringify(value.epoch) + "}";
}

export function serializeSentRoomEvent(value: SentRoomEvent): string {
  return "{\"seq\":" + jsonNumber(value.seq) + ",\"epoch\":" + JSON.stringify(value.epoch) + ",\"ts\":" + jsonNumber(value.ts) + ",\"duplicate\":" + value.duplicate + "}";
}

export function serializeRoomToken(value: RoomToken): string {
  return "{\"token\":" + JSON.stringify(value.token) + ",\"userId\":" + JSON.stringify(value.userId) + ",\"expiresAt\":\"" + value.expiresAt + "\",\"expiresInMs\":" + jsonNumber(value.expiresInMs) + "}";
}

export function serializeApiKeyPage(value: ApiKeyPage): string {
  return "{\"items\":" + `[${value.items.map(serializeApiKey).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeApiKeyWithSecret(value: ApiKeyWithSecret): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"permissions\":" + (JSON.stringify(value.permissions) ?? "null") + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"key\":" + JSON.stringify(value.key);
  if (value.allowedAddresses !== undefined) json += ",\"allowedAddresses\":" + (JSON.stringify(value.allowedAddresses) ?? "null");
  if (value.expiresAt !== undefined) json += ",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.previousExpiresAt !== undefined) json += ",\"previousExpiresAt\":\"" + value.previousExpiresAt + "\"";
  if (value.lastUsedAt !== undefined) json += ",\"lastUsedAt\":\"" + value.lastUsedAt + "\"";
  return json + "}";
}

export function serializeApiKey(value: ApiKey): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"permissions\":" + (JSON.stringify(value.permissions) ?? "null") + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.allowedAddresses !== undefined) json += ",\"allowedAddresses\":" + (JSON.stringify(value.allowedAddresses) ?? "null");
  if (value.expiresAt !== undefined) json += ",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.previousExpiresAt !== undefined) json += ",\"previousExpiresAt\":\"" + value.previousExpiresAt + "\"";
  if (value.lastUsedAt !== undefined) json += ",\"lastUsedAt\":\"" + value.lastUsedAt + "\"";
  return json + "}";
}

export function serializeRoleDefinitionPage(value: RoleDefinitionPage): string {
  return "{\"items\":" + `[${value.items.map(serializeRoleDefinition).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeRoleDefinition(value: RoleDefinition): string {
  return "{\"name\":" + JSON.stringify(value.name) + ",\"description\":" + JSON.stringify(value.description) + ",\"permissions\":" + (JSON.stringify(value.permissions) ?? "null") + ",\"predefined\":" + value.predefined + "}";
}

export function serializeJobPage(value: JobPage): string {
  return "{\"items\":" + `[${value.items.map(serializeJob).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeJob(value: Job): string {
  let json = "{\"id\":\"" + value.id + "\",\"type\":" + JSON.stringify(value.type) + ",\"state\":\"" + value.state + "\",\"priority\":\"" + value.priority + "\",\"attempts\":" + jsonNumber(value.attempts) + ",\"progress\":" + jsonNumber(value.progress) + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.error !== undefined) json += ",\"error\":" + JSON.stringify(value.error);
  if (value.userId !== undefined) json += ",\"userId\":" + JSON.stringify(value.userId);
  if (value.runAt !== undefined) json += ",\"runAt\":\"" + value.runAt + "\"";
  if (value.startedAt !== undefined) json += ",\"startedAt\":\"" + value.startedAt + "\"";
  if (value.endedAt !== undefined) json += ",\"endedAt\":\"" + value.endedAt + "\"";
  return json + "}";
}

export function serializeRetriedJobs(value: RetriedJobs): string {
  return "{\"count\":" + jsonNumber(value.count) + "}";
}

export function serializeSkillPage(value: SkillPage): string {
  return "{\"items\":" + `[${value.items.map(serializeSkill).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSkill(value: Skill): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"description\":" + JSON.stringify(value.description) + ",\"compatibility\":" + JSON.stringify(value.compatibility) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + ",\"enabled\":" + value.enabled + ",\"enabledBy\":\"" + value.enabledBy + "\",\"createdAt\":\"" + value.createdAt + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"updatedAt\":\"" + value.updatedAt + "\"";
  if (value.warnings !== undefined) json += ",\"warnings\":" + (JSON.stringify(value.warnings) ?? "null");
  return json + "}";
}

export function serializeSkillContent(value: SkillContent): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"description\":" + JSON.stringify(value.description) + ",\"compatibility\":" + JSON.stringify(value.compatibility) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + ",\"enabled\":" + value.enabled + ",\"enabledBy\":\"" + value.enabledBy + "\",\"createdAt\":\"" + value.createdAt + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"updatedAt\":\"" + value.updatedAt + "\",\"text\":" + JSON.stringify(value.text) + ",\"files\":" + `[${value.files.map(serializeSkillFile).join(",")}]`;
  if (value.warnings !== undefined) json += ",\"warnings\":" + (JSON.stringify(value.warnings) ?? "null");
  return json + "}";
}

export function serializeSearchPage(value: SearchPage): string {
  let json = "{\"items\":" + `[${value.items.map(serializeSearchHit).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"total\":" + jsonNumber(value.total) + ",\"truncated\":" + value.truncated + ",\"facets\":" + serializeSearchFacets(value.facets) + ",\"complete\":" + value.complete;
  if (value.relaxedQuery !== undefined) json += ",\"relaxedQuery\":" + JSON.stringify(value.relaxedQuery);
  return json + "}";
}

export function serializeSearchSuggestions(value: SearchSuggestions): string {
  return "{\"items\":" + (JSON.stringify(value.items) ?? "null") + ",\"complete\":" + value.complete + "}";
}

export function serializeSignInProviderPage(value: SignInProviderPage): string {
  return "{\"items\":" + `[${value.items.map(serializeSignInProvider).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeSignInProvider(value: SignInProvider): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"company\":" + JSON.stringify(value.company) + ",\"issuer\":" + JSON.stringify(value.issuer) + ",\"clientId\":" + JSON.stringify(value.clientId) + ",\"domains\":" + (JSON.stringify(value.domains) ?? "null") + ",\"redirectUrl\":" + JSON.stringify(value.redirectUrl);
  if (value.role !== undefined) json += ",\"role\":" + JSON.stringify(value.role);
  return json + "}";
}

export function serializeProviderDirectory(value: ProviderDirectory): string {
  let json = "{\"logoutUrl\":" + JSON.stringify(value.logoutUrl) + ",\"scimUrl\":" + JSON.stringify(value.scimUrl) + ",\"hasScimToken\":" + value.hasScimToken;
  if (value.required !== undefined) json += ",\"required\":" + value.required;
  if (value.emergencyOwner !== undefined) json += ",\"emergencyOwner\":" + JSON.stringify(value.emergencyOwner);
  if (value.maxAgeMinutes !== undefined) json += ",\"maxAgeMinutes\":" + jsonNumber(value.maxAgeMinutes);
  if (value.groupRoles !== undefined) json += ",\"groupRoles\":" + `[${value.groupRoles.map(serializeGroupRole).join(",")}]`;
  if (value.groupsClaim !== undefined) json += ",\"groupsClaim\":" + JSON.stringify(value.groupsClaim);
  if (value.groupsScope !== undefined) json += ",\"groupsScope\":" + JSON.stringify(value.groupsScope);
  if (value.successor !== undefined) json += ",\"successor\":" + JSON.stringify(value.successor);
  return json + "}";
}

export function serializeScimToken(value: ScimToken): string {
  return "{\"scimUrl\":" + JSON.stringify(value.scimUrl) + ",\"token\":" + JSON.stringify(value.token) + "}";
}

export function serializeCredentialPage(value: CredentialPage): string {
  return "{\"items\":" + `[${value.items.map(serializeCredential).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeCredential(value: Credential): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"usedBy\":" + (JSON.stringify(value.usedBy) ?? "null") + ",\"updatedAt\":\"" + value.updatedAt + "\",\"updatedBy\":" + JSON.stringify(value.updatedBy);
  if (value.lastUsedAt !== undefined) json += ",\"lastUsedAt\":\"" + value.lastUsedAt + "\"";
  return json + "}";
}

export function serializeKeyRotation(value: KeyRotation): string {
  return "{\"keyId\":" + JSON.stringify(value.keyId) + ",\"reencrypted\":" + jsonNumber(value.reencrypted) + ",\"unreadable\":" + jsonNumber(value.unreadable) + ",\"examples\":" + `[${value.examples.map(serializeUnreadableSecret).join(",")}]` + "}";
}

export function serializeSignedInAgentPage(value: SignedInAgentPage): string {
  return "{\"items\":" + `[${value.items.map(serializeSignedInAgent).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeInvitationPage(value: InvitationPage): string {
  return "{\"items\":" + `[${value.items.map(serializeInvitation).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeInvitationWithToken(value: InvitationWithToken): string {
  let json = "{\"id\":\"" + value.id + "\",\"role\":" + JSON.stringify(value.role) + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"expiresAt\":\"" + value.expiresAt + "\",\"token\":" + JSON.stringify(value.token) + ",\"link\":" + JSON.stringify(value.link) + ",\"mailed\":" + value.mailed;
  if (value.email !== undefined) json += ",\"email\":" + JSON.stringify(value.email);
  return json + "}";
}

export function serializeAcceptedInvitation(value: AcceptedInvitation): string {
  let json = "{\"tenantId\":" + JSON.stringify(value.tenantId) + ",\"role\":" + JSON.stringify(value.role);
  if (value.invitedRole !== undefined) json += ",\"invitedRole\":" + JSON.stringify(value.invitedRole);
  return json + "}";
}

export function serializeIntegrationPage(value: IntegrationPage): string {
  return "{\"items\":" + `[${value.items.map(serializeIntegration).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeIntegration(value: Integration): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"connected\":" + value.connected;
  if (value.account !== undefined) json += ",\"account\":" + JSON.stringify(value.account);
  if (value.connectedBy !== undefined) json += ",\"connectedBy\":" + JSON.stringify(value.connectedBy);
  if (value.connectedAt !== undefined) json += ",\"connectedAt\":\"" + value.connectedAt + "\"";
  if (value.failure !== undefined) json += ",\"failure\":" + serializeIntegrationFailure(value.failure);
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  if (value.appId !== undefined) json += ",\"appId\":" + JSON.stringify(value.appId);
  if (value.agentType !== undefined) json += ",\"agentType\":" + JSON.stringify(value.agentType);
  if (value.projectId !== undefined) json += ",\"projectId\":\"" + value.projectId + "\"";
  if (value.strangers !== undefined) json += ",\"strangers\":" + JSON.stringify(value.strangers);
  if (value.pullRequests !== undefined) json += ",\"pullRequests\":" + value.pullRequests;
  if (value.label !== undefined) json += ",\"label\":" + JSON.stringify(value.label);
  if (value.workingState !== undefined) json += ",\"workingState\":" + JSON.stringify(value.workingState);
  if (value.doneState !== undefined) json += ",\"doneState\":" + JSON.stringify(value.doneState);
  return json + "}";
}

export function serializeWebhookPage(value: WebhookPage): string {
  return "{\"items\":" + `[${value.items.map(serializeWebhook).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeWebhookWithSecret(value: WebhookWithSecret): string {
  let json = "{\"id\":\"" + value.id + "\",\"url\":" + JSON.stringify(value.url) + ",\"types\":" + (JSON.stringify(value.types) ?? "null") + ",\"enabled\":" + value.enabled + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"secret\":" + JSON.stringify(value.secret);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.disabledReason !== undefined) json += ",\"disabledReason\":\"" + value.disabledReason + "\"";
  if (value.failingSince !== undefined) json += ",\"failingSince\":\"" + value.failingSince + "\"";
  if (value.previousSecretExpiresAt !== undefined) json += ",\"previousSecretExpiresAt\":\"" + value.previousSecretExpiresAt + "\"";
  return json + "}";
}

export function serializeWebhook(value: Webhook): string {
  let json = "{\"id\":\"" + value.id + "\",\"url\":" + JSON.stringify(value.url) + ",\"types\":" + (JSON.stringify(value.types) ?? "null") + ",\"enabled\":" + value.enabled + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.disabledReason !== undefined) json += ",\"disabledReason\":\"" + value.disabledReason + "\"";
  if (value.failingSince !== undefined) json += ",\"failingSince\":\"" + value.failingSince + "\"";
  if (value.previousSecretExpiresAt !== undefined) json += ",\"previousSecretExpiresAt\":\"" + value.previousSecretExpiresAt + "\"";
  return json + "}";
}

export function serializeWebhookDelivery(value: WebhookDelivery): string {
  let json = "{\"id\":\"" + value.id + "\",\"entryId\":\"" + value.entryId + "\",\"type\":" + JSON.stringify(value.type) + ",\"subject\":" + JSON.stringify(value.subject) + ",\"state\":\"" + value.state + "\",\"attempts\":" + `[${value.attempts.map(serializeWebhookAttempt).join(",")}]` + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.nextAttemptAt !== undefined) json += ",\"nextAttemptAt\":\"" + value.nextAttemptAt + "\"";
  return json + "}";
}

export function serializeWebhookDeliveryPage(value: WebhookDeliveryPage): string {
  return "{\"items\":" + `[${value.items.map(serializeWebhookDelivery).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeTenantPage(value: TenantPage): string {
  return "{\"items\":" + `[${value.items.map(serializeTenant).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeTenant(value: Tenant): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"note\":" + JSON.stringify(value.note) + ",\"state\":\"" + value.state + "\",\"flags\":" + (JSON.stringify(value.flags) ?? "null") + ",\"createdAt\":\"" + value.createdAt + "\",\"stateChangedAt\":\"" + value.stateChangedAt + "\"";
  if (value.totals !== undefined) json += ",\"totals\":" + serializeTenantTotals(value.totals);
  if (value.purge !== undefined) json += ",\"purge\":" + serializePurgeProgress(value.purge);
  return json + "}";
}

export function serializeOwnerInvitation(value: OwnerInvitation): string {
  return "{\"link\":" + JSON.stringify(value.link) + ",\"expiresAt\":\"" + value.expiresAt + "\"}";
}

export function serializeOperatorStatus(value: OperatorStatus): string {
  return "{\"isOperator\":" + value.isOperator + "}";
}

export function serializeFlagSet(value: FlagSet): string {
  return "{\"flags\":" + `[${value.flags.map(serializeFlag).join(",")}]` + "}";
}

export function serializeEnabledFlags(value: EnabledFlags): string {
  return "{\"flags\":" + (JSON.stringify(value.flags) ?? "null") + "}";
}

export function serializeGatewayPage(value: GatewayPage): string {
  return "{\"items\":" + `[${value.items.map(serializeGatewayStatus).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeGatewayStatus(value: GatewayStatus): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"address\":" + (value.address === null ? "null" : JSON.stringify(value.address)) + ",\"version\":" + JSON.stringify(value.version) + ",\"state\":\"" + value.state + "\",\"startedAt\":\"" + value.startedAt + "\",\"lastBeatAt\":\"" + value.lastBeatAt + "\",\"owns\":" + `[${value.owns.map(serializeClaimCount).join(",")}]`;
  if (value.runningTurns !== undefined) json += ",\"runningTurns\":" + jsonNumber(value.runningTurns);
  if (value.role !== undefined) json += ",\"role\":" + (JSON.stringify(value.role) ?? "null");
  if (value.labels !== undefined) json += ",\"labels\":" + (JSON.stringify(value.labels) ?? "null");
  if (value.load !== undefined) json += ",\"load\":" + serializeGatewayLoad(value.load);
  if (value.unstoredSessions !== undefined) json += ",\"unstoredSessions\":" + (JSON.stringify(value.unstoredSessions) ?? "null");
  if (value.isDrainBlocked !== undefined) json += ",\"isDrainBlocked\":" + value.isDrainBlocked;
  if (value.isDrained !== undefined) json += ",\"isDrained\":" + value.isDrained;
  return json + "}";
}

export function serializeGatewayClaimPage(value: GatewayClaimPage): string {
  return "{\"items\":" + `[${value.items.map(serializeGatewayClaim).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeTakeoverPage(value: TakeoverPage): string {
  return "{\"items\":" + `[${value.items.map(serializeTakeover).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeTakeoverMovePage(value: TakeoverMovePage): string {
  return "{\"items\":" + `[${value.items.map(serializeTakeoverMove).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeStorageUsage(value: StorageUsage): string {
  return "{\"scope\":\"" + value.scope + "\",\"measuring\":" + value.measuring + ",\"totalBytes\":" + jsonNumber(value.totalBytes) + ",\"bytes\":" + serializeStorageKinds(value.bytes) + ",\"sessions\":" + `[${value.sessions.map(serializeSessionSize).join(",")}]` + "}";
}

export function serializeFreedStorage(value: FreedStorage): string {
  return "{\"freedBytes\":" + jsonNumber(value.freedBytes) + ",\"workspaces\":" + `[${value.workspaces.map(serializeWorkspaceCount).join(",")}]` + "}";
}

export function serializeStorageOverview(value: StorageOverview): string {
  return "{\"measuring\":" + value.measuring + ",\"disk\":" + (value.disk === null ? "null" : serializeDiskSpace(value.disk)) + ",\"tenants\":" + `[${value.tenants.map(serializeTenantSize).join(",")}]` + "}";
}

export function serializeCreditBalance(value: CreditBalance): string {
  return "{\"available\":" + JSON.stringify(value.available) + ",\"reserved\":" + JSON.stringify(value.reserved) + ",\"charged\":" + value.charged + ",\"mayGrant\":" + value.mayGrant + "}";
}

export function serializeLedgerPage(value: LedgerPage): string {
  return "{\"items\":" + `[${value.items.map(serializeLedgerEntry).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeUsagePage(value: UsagePage): string {
  let json = "{\"items\":" + `[${value.items.map(serializeUsageItem).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor));
  if (value.limits !== undefined) json += ",\"limits\":" + serializeSpendingLimits(value.limits);
  return json + "}";
}

export function serializeCreditGrant(value: CreditGrant): string {
  return "{\"amount\":" + JSON.stringify(value.amount) + ",\"note\":" + JSON.stringify(value.note) + ",\"createdAt\":\"" + value.createdAt + "\"}";
}

export function serializeTenantBudget(value: TenantBudget): string {
  let json = "";
  if (value.tenant !== undefined) json += ",\"tenant\":" + serializeSpendingLimits(value.tenant);
  if (value.eachMember !== undefined) json += ",\"eachMember\":" + serializeSpendingLimits(value.eachMember);
  if (value.members !== undefined) json += ",\"members\":" + jsonRecord(value.members, serializeSpendingLimits);
  if (value.prices !== undefined) json += ",\"prices\":" + jsonRecord(value.prices, serializeAgentPricing);
  if (value.rejectUncovered !== undefined) json += ",\"rejectUncovered\":" + value.rejectUncovered;
  if (value.uncoveredAgents !== undefined) json += ",\"uncoveredAgents\":" + (JSON.stringify(value.uncoveredAgents) ?? "null");
  return `{${json.slice(1)}}`;
}

export function serializeAutomationPage(value: AutomationPage): string {
  return "{\"items\":" + `[${value.items.map(serializeAutomation).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeAutomation(value: Automation): string {
  let json = "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"session\":\"" + value.session + "\",\"triggers\":" + `[${value.triggers.map(serializeAutomationTrigger).join(",")}]` + ",\"overlap\":\"" + value.overlap + "\",\"catchUp\":\"" + value.catchUp + "\",\"timeoutMinutes\":" + jsonNumber(value.timeoutMinutes) + ",\"report\":\"" + value.report + "\",\"state\":\"" + value.state + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"updatedAt\":\"" + value.updatedAt + "\"";
  if (value.agentType !== undefined) json += ",\"agentType\":" + JSON.stringify(value.agentType);
  if (value.projectId !== undefined) json += ",\"projectId\":\"" + value.projectId + "\"";
  if (value.prompt !== undefined) json += ",\"prompt\":" + JSON.stringify(value.prompt);
  if (value.steps !== undefined) json += ",\"steps\":" + `[${value.steps.map(serializeAutomationStep).join(",")}]`;
  if (value.settings !== undefined) json += ",\"settings\":" + serializeSettingValues(value.settings);
  if (value.policy !== undefined) json += ",\"policy\":" + serializeAutomationPolicy(value.policy);
  if (value.effectivePolicy !== undefined) json += ",\"effectivePolicy\":" + serializeEffectivePolicy(value.effectivePolicy);
  if (value.maxFailures !== undefined) json += ",\"maxFailures\":" + jsonNumber(value.maxFailures);
  if (value.maxRunsPerDay !== undefined) json += ",\"maxRunsPerDay\":" + jsonNumber(value.maxRunsPerDay);
  if (value.maxCostPerDay !== undefined) json += ",\"maxCostPerDay\":" + JSON.stringify(value.maxCostPerDay);
  if (value.github !== undefined) json += ",\"github\":" + serializeGithubResults(value.github);
  if (value.retention !== undefined) json += ",\"retention\":" + serializeRetentionPolicy(value.retention);
  if (value.review !== undefined) json += ",\"review\":" + serializeAutomationReview(value.review);
  if (value.maxCost !== undefined) json += ",\"maxCost\":" + JSON.stringify(value.maxCost);
  if (value.problem !== undefined) json += ",\"problem\":" + JSON.stringify(value.problem);
  if (value.webhookUrl !== undefined) json += ",\"webhookUrl\":" + JSON.stringify(value.webhookUrl);
  if (value.nextRunAt !== undefined) json += ",\"nextRunAt\":\"" + value.nextRunAt + "\"";
  if (value.lastRun !== undefined) json += ",\"lastRun\":" + serializeRecordedRun(value.lastRun);
  return json + "}";
}

export function serializePlannedRuns(value: PlannedRuns): string {
  return "{\"items\":" + (JSON.stringify(value.items) ?? "null") + "}";
}

export function serializeRecordedRun(value: RecordedRun): string {
  let json = "{\"id\":\"" + value.id + "\",\"automationId\":\"" + value.automationId + "\",\"status\":\"" + value.status + "\",\"cause\":\"" + value.cause + "\",\"plannedAt\":\"" + value.plannedAt + "\"";
  if (value.heldBy !== undefined) json += ",\"heldBy\":\"" + value.heldBy + "\"";
  if (value.needsPerson !== undefined) json += ",\"needsPerson\":" + value.needsPerson;
  if (value.retryOf !== undefined) json += ",\"retryOf\":\"" + value.retryOf + "\"";
  if (value.retriedBy !== undefined) json += ",\"retriedBy\":\"" + value.retriedBy + "\"";
  if (value.retryable !== undefined) json += ",\"retryable\":true";
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.steps !== undefined) json += ",\"steps\":" + `[${value.steps.map(serializeRecordedStep).join(",")}]`;
  if (value.answer !== undefined) json += ",\"answer\":" + JSON.stringify(value.answer);
  if (value.nothingToReport !== undefined) json += ",\"nothingToReport\":true";
  if (value.rejected !== undefined) json += ",\"rejected\":true";
  if (value.github !== undefined) json += ",\"github\":" + serializeGithubPost(value.github);
  if (value.startedAt !== undefined) json += ",\"startedAt\":\"" + value.startedAt + "\"";
  if (value.endedAt !== undefined) json += ",\"endedAt\":\"" + value.endedAt + "\"";
  if (value.cost !== undefined) json += ",\"cost\":" + JSON.stringify(value.cost);
  if (value.error !== undefined) json += ",\"error\":" + serializeRunError(value.error);
  return json + "}";
}

export function serializeRecordedRunPage(value: RecordedRunPage): string {
  return "{\"items\":" + `[${value.items.map(serializeRecordedRun).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeExportPage(value: ExportPage): string {
  return "{\"items\":" + `[${value.items.map(serializeExport).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeExport(value: Export): string {
  let json = "{\"id\":\"" + value.id + "\",\"state\":\"" + value.state + "\",\"progress\":" + jsonNumber(value.progress) + ",\"createdAt\":\"" + value.createdAt + "\",\"what\":\"" + value.what + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.error !== undefined) json += ",\"error\":" + JSON.stringify(value.error);
  if (value.endedAt !== undefined) json += ",\"endedAt\":\"" + value.endedAt + "\"";
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.file !== undefined) json += ",\"file\":" + serializeUploadedFile(value.file);
  if (value.expiresAt !== undefined) json += ",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.report !== undefined) json += ",\"report\":" + serializeTransferReport(value.report);
  return json + "}";
}

export function serializeTransferProblemPage(value: TransferProblemPage): string {
  return "{\"items\":" + `[${value.items.map(serializeTransferProblem).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeImportPage(value: ImportPage): string {
  return "{\"items\":" + `[${value.items.map(serializeImport).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeImport(value: Import): string {
  let json = "{\"id\":\"" + value.id + "\",\"state\":\"" + value.state + "\",\"progress\":" + jsonNumber(value.progress) + ",\"createdAt\":\"" + value.createdAt + "\",\"fileId\":\"" + value.fileId + "\",\"fileName\":" + JSON.stringify(value.fileName) + ",\"dryRun\":" + value.dryRun;
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.error !== undefined) json += ",\"error\":" + JSON.stringify(value.error);
  if (value.endedAt !== undefined) json += ",\"endedAt\":\"" + value.endedAt + "\"";
  if (value.report !== undefined) json += ",\"report\":" + serializeImportReport(value.report);
  return json + "}";
}

export function serializeGithubRepositoryPage(value: GithubRepositoryPage): string {
  return "{\"items\":" + `[${value.items.map(serializeGithubRepository).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeGithubBranchPage(value: GithubBranchPage): string {
  return "{\"items\":" + `[${value.items.map(serializeGithubBranch).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeGithubIssuePage(value: GithubIssuePage): string {
  return "{\"items\":" + `[${value.items.map(serializeGithubIssue).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeGithubIssue(value: GithubIssue): string {
  return "{\"number\":" + jsonNumber(value.number) + ",\"title\":" + JSON.stringify(value.title) + ",\"body\":" + JSON.stringify(value.body) + ",\"author\":" + JSON.stringify(value.author) + ",\"createdAt\":" + JSON.stringify(value.createdAt) + ",\"url\":" + JSON.stringify(value.url) + ",\"state\":\"" + value.state + "\",\"labels\":" + (JSON.stringify(value.labels) ?? "null") + ",\"comments\":" + jsonNumber(value.comments) + "}";
}

export function serializeGithubCommentPage(value: GithubCommentPage): string {
  return "{\"items\":" + `[${value.items.map(serializeGithubComment).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeGithubComment(value: GithubComment): string {
  return "{\"author\":" + JSON.stringify(value.author) + ",\"body\":" + JSON.stringify(value.body) + ",\"createdAt\":" + JSON.stringify(value.createdAt) + ",\"url\":" + JSON.stringify(value.url) + "}";
}

export function serializeGithubPullRequestPage(value: GithubPullRequestPage): string {
  return "{\"items\":" + `[${value.items.map(serializeGithubPullRequest).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeGithubPullRequest(value: GithubPullRequest): string {
  return "{\"number\":" + jsonNumber(value.number) + ",\"title\":" + JSON.stringify(value.title) + ",\"body\":" + JSON.stringify(value.body) + ",\"author\":" + JSON.stringify(value.author) + ",\"createdAt\":" + JSON.stringify(value.createdAt) + ",\"url\":" + JSON.stringify(value.url) + ",\"state\":\"" + value.state + "\",\"draft\":" + value.draft + ",\"head\":" + JSON.stringify(value.head) + ",\"base\":" + JSON.stringify(value.base) + "}";
}

export function serializePairingLink(value: PairingLink): string {
  return "{\"link\":" + JSON.stringify(value.link) + ",\"expiresAt\":\"" + value.expiresAt + "\"}";
}

export function serializePairedDevicePage(value: PairedDevicePage): string {
  return "{\"items\":" + `[${value.items.map(serializePairedDevice).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + "}";
}

export function serializeHealth(_value: Health): string {
  return "{\"status\":\"ok\"}";
}

export function serializeReadiness(value: Readiness): string {
  return "{\"status\":\"" + value.status + "\",\"checks\":" + `[${value.checks.map(serializeDependencyCheck).join(",")}]` + "}";
}

export function serializeConfigValue(value: ConfigValue): string {
  let json = "{\"value\":" + (JSON.stringify(value.value) ?? "null") + ",\"version\":" + jsonNumber(value.version);
  if (value.stale !== undefined) json += ",\"stale\":" + value.stale;
  return json + "}";
}

export function serializeConfigWritten(value: ConfigWritten): string {
  return "{\"version\":" + jsonNumber(value.version) + "}";
}

export function serializeConfigDeleted(value: ConfigDeleted): string {
  return "{\"deleted\":" + value.deleted + "}";
}

export function serializeConfigPage(value: ConfigPage): string {
  let json = "{\"items\":" + `[${value.items.map(serializeConfigItem).join(",")}]` + ",\"revision\":" + jsonNumber(value.revision);
  if (value.nextCursor !== undefined) json += ",\"nextCursor\":" + JSON.stringify(value.nextCursor);
  return json + "}";
}

export function serializeConfigBatchResult(value: ConfigBatchResult): string {
  return "{\"versions\":" + jsonOf(value.versions) + "}";
}

export function serializeConfigSubscribed(value: ConfigSubscribed): string {
  let json = "{\"subscribed\":" + value.subscribed;
  if (value.revision !== undefined) json += ",\"revision\":" + jsonNumber(value.revision);
  return json + "}";
}

export function serializeConfigUpdate(value: ConfigUpdate): string {
  let json = "{\"scope\":\"" + value.scope + "\",\"key\":" + JSON.stringify(value.key) + ",\"value\":" + (JSON.stringify(value.value) ?? "null") + ",\"version\":" + jsonNumber(value.version) + ",\"revision\":" + jsonNumber(value.revision) + ",\"op\":\"" + value.op + "\",\"updatedBy\":" + JSON.stringify(value.updatedBy);
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.projectId !== undefined) json += ",\"projectId\":\"" + value.projectId + "\"";
  if (value.deviceId !== undefined) json += ",\"deviceId\":" + JSON.stringify(value.deviceId);
  return json + "}";
}

export function serializeChangedTurn(value: ChangedTurn): string {
  return "{\"turnId\":\"" + value.turnId + "\",\"text\":" + JSON.stringify(value.text) + "}";
}

export function serializeMedia(value: Media): string {
  let json = "{\"mimeType\":" + JSON.stringify(value.mimeType);
  if (value.data !== undefined) json += ",\"data\":" + JSON.stringify(value.data);
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  if (value.path !== undefined) json += ",\"path\":" + JSON.stringify(value.path);
  if (value.name !== undefined) json += ",\"name\":" + JSON.stringify(value.name);
  if (value.size !== undefined) json += ",\"size\":" + jsonNumber(value.size);
  if (value.fileId !== undefined) json += ",\"fileId\":\"" + value.fileId + "\"";
  return json + "}";
}

export function serializeFrontEndPrompt(value: FrontEndPrompt): string {
  let json = "{\"runId\":" + JSON.stringify(value.runId);
  if (value.messageId !== undefined) json += ",\"messageId\":" + JSON.stringify(value.messageId);
  if (value.context !== undefined) json += ",\"context\":" + JSON.stringify(value.context);
  return json + "}";
}

export function serializeTurnUsage(value: TurnUsage): string {
  let json = "{\"inputTokens\":" + jsonNumber(value.inputTokens) + ",\"outputTokens\":" + jsonNumber(value.outputTokens);
  if (value.cachedInputTokens !== undefined) json += ",\"cachedInputTokens\":" + jsonNumber(value.cachedInputTokens);
  if (value.cacheWriteTokens !== undefined) json += ",\"cacheWriteTokens\":" + jsonNumber(value.cacheWriteTokens);
  if (value.models !== undefined) json += ",\"models\":" + `[${value.models.map(serializeModelUsage).join(",")}]`;
  if (value.cost !== undefined) json += ",\"cost\":" + serializeCost(value.cost);
  if (value.meteredByProxy !== undefined) json += ",\"meteredByProxy\":" + value.meteredByProxy;
  if (value.credits !== undefined) json += ",\"credits\":" + JSON.stringify(value.credits);
  if (value.unchargedCredits !== undefined) json += ",\"unchargedCredits\":" + JSON.stringify(value.unchargedCredits);
  return json + "}";
}

export function serializeBackgroundWork(value: BackgroundWork): string {
  return "{\"kind\":\"" + value.kind + "\",\"title\":" + JSON.stringify(value.title) + ",\"startedAt\":" + jsonNumber(value.startedAt) + "}";
}

export function serializeSessionPause(value: SessionPause): string {
  let json = "{\"reason\":\"" + value.reason + "\"";
  if (value.resumesAt !== undefined) json += ",\"resumesAt\":\"" + value.resumesAt + "\"";
  if (value.limit !== undefined) json += ",\"limit\":" + JSON.stringify(value.limit);
  if (value.resetsAt !== undefined) json += ",\"resetsAt\":\"" + value.resetsAt + "\"";
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  return json + "}";
}

export function serializeToolLocation(value: ToolLocation): string {
  let json = "{\"path\":" + JSON.stringify(value.path);
  if (value.line !== undefined) json += ",\"line\":" + jsonNumber(value.line);
  return json + "}";
}

export function serializeToolContent(value: ToolContent): string {
  switch (value.type) {
    case "text":
      return serializeTextBlock(value);
    case "diff":
      return serializeDiffBlock(value);
    case "terminal":
      return serializeTerminalBlock(value);
    default:
      throw notInSpec(value);
  }
}

export function serializeQuestionOption(value: QuestionOption): string {
  let json = "{\"optionId\":" + JSON.stringify(value.optionId) + ",\"name\":" + JSON.stringify(value.name);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  return json + "}";
}

export function serializePermissionOption(value: PermissionOption): string {
  return "{\"optionId\":" + JSON.stringify(value.optionId) + ",\"name\":" + JSON.stringify(value.name) + ",\"kind\":\"" + value.kind + "\"}";
}

export function serializePlanEntry(value: PlanEntry): string {
  return "{\"content\":" + JSON.stringify(value.content) + ",\"priority\":\"" + value.priority + "\",\"status\":\"" + value.status + "\"}";
}

export function serializeAgentCommand(value: AgentCommand): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"description\":" + JSON.stringify(value.description);
  if (value.hint !== undefined) json += ",\"hint\":" + JSON.stringify(value.hint);
  return json + "}";
}

export function serializeSessionModes(value: SessionModes): string {
  return "{\"currentModeId\":" + JSON.stringify(value.currentModeId) + ",\"available\":" + `[${value.available.map(serializeSessionMode).join(",")}]` + "}";
}

export function serializeSessionOption(value: SessionOption): string {
  let json = "{\"optionId\":" + JSON.stringify(value.optionId) + ",\"name\":" + JSON.stringify(value.name) + ",\"kind\":\"" + value.kind + "\",\"value\":" + (JSON.stringify(value.value) ?? "null");
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.category !== undefined) json += ",\"category\":" + JSON.stringify(value.category);
  if (value.choices !== undefined) json += ",\"choices\":" + `[${value.choices.map(serializeSessionOptionChoice).join(",")}]`;
  return json + "}";
}

export function serializeAgentAccount(value: AgentAccount): string {
  let json = "{\"signedIn\":" + value.signedIn;
  if (value.method !== undefined) json += ",\"method\":" + JSON.stringify(value.method);
  if (value.email !== undefined) json += ",\"email\":" + JSON.stringify(value.email);
  if (value.organization !== undefined) json += ",\"organization\":" + JSON.stringify(value.organization);
  return json + "}";
}

export function serializeSettingValues(value: SettingValues): string {
  let json = "";
  if (value.modeId !== undefined) json += ",\"modeId\":" + JSON.stringify(value.modeId);
  if (value.options !== undefined) json += ",\"options\":" + (JSON.stringify(value.options) ?? "null");
  return `{${json.slice(1)}}`;
}

export function serializeModelUsage(value: ModelUsage): string {
  let json = "{\"model\":" + JSON.stringify(value.model) + ",\"inputTokens\":" + jsonNumber(value.inputTokens) + ",\"outputTokens\":" + jsonNumber(value.outputTokens);
  if (value.cachedInputTokens !== undefined) json += ",\"cachedInputTokens\":" + jsonNumber(value.cachedInputTokens);
  if (value.cacheWriteTokens !== undefined) json += ",\"cacheWriteTokens\":" + jsonNumber(value.cacheWriteTokens);
  if (value.credits !== undefined) json += ",\"credits\":" + JSON.stringify(value.credits);
  if (value.unchargedCredits !== undefined) json += ",\"unchargedCredits\":" + JSON.stringify(value.unchargedCredits);
  return json + "}";
}

export function serializeCost(value: Cost): string {
  return "{\"amount\":" + JSON.stringify(value.amount) + ",\"currency\":" + JSON.stringify(value.currency) + "}";
}

export function serializeContextSize(value: ContextSize): string {
  return "{\"used\":" + jsonNumber(value.used) + ",\"size\":" + jsonNumber(value.size) + "}";
}

export function serializeFileBaseline(value: FileBaseline): string {
  let json = "{\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash);
  if (value.mode !== undefined) json += ",\"mode\":\"" + value.mode + "\"";
  return json + "}";
}

export function serializeSkippedPath(value: SkippedPath): string {
  let json = "{\"path\":" + JSON.stringify(value.path) + ",\"reason\":\"" + value.reason + "\"";
  if (value.unreadable !== undefined) json += ",\"unreadable\":true";
  return json + "}";
}

export function serializeHunkRange(value: HunkRange): string {
  return "{\"oldStart\":" + jsonNumber(value.oldStart) + ",\"oldLines\":" + jsonNumber(value.oldLines) + ",\"newStart\":" + jsonNumber(value.newStart) + ",\"newLines\":" + jsonNumber(value.newLines) + "}";
}

export function serializeTrustRequest(value: TrustRequest): string {
  return "{\"repositoryId\":\"" + value.repositoryId + "\",\"files\":" + `[${value.files.map(serializeProgramFile).join(",")}]` + ",\"moreFiles\":" + jsonNumber(value.moreFiles) + ",\"commands\":" + (JSON.stringify(value.commands) ?? "null") + ",\"acceptance\":" + writeTrustRequestAcceptance(value.acceptance) + "}";
}

export function serializeLandingStatus(value: LandingStatus): string {
  let json = "{\"id\":\"" + value.id + "\",\"state\":\"" + value.state + "\",\"round\":" + jsonNumber(value.round) + ",\"maxRounds\":" + jsonNumber(value.maxRounds);
  if (value.reason !== undefined) json += ",\"reason\":\"" + value.reason + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

export function serializeServerInfo(value: ServerInfo): string {
  return "{\"name\":" + JSON.stringify(value.name) + ",\"version\":" + JSON.stringify(value.version) + "}";
}

export function serializeErrorDetail(value: ErrorDetail): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"message\":" + JSON.stringify(value.message) + "}";
}

export function serializeActiveTurn(value: ActiveTurn): string {
  let json = "{\"turnId\":\"" + value.turnId + "\",\"startedAt\":" + jsonNumber(value.startedAt) + ",\"text\":" + JSON.stringify(value.text);
  if (value.separatedText !== undefined) json += ",\"separatedText\":" + JSON.stringify(value.separatedText);
  if (value.retry !== undefined) json += ",\"retry\":" + serializeModelRetry(value.retry);
  return json + "}";
}

export function serializePendingRequest(value: PendingRequest): string {
  return serializeDurable(value, logHead(value.sessionId, value.seq, value.ts));
}

export function serializeQueuedTurn(value: QueuedTurn): string {
  let json = "{\"turnId\":\"" + value.turnId + "\",\"text\":" + JSON.stringify(value.text) + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.clientTurnId !== undefined) json += ",\"clientTurnId\":" + JSON.stringify(value.clientTurnId);
  if (value.writtenBy !== undefined) json += ",\"writtenBy\":\"gateway\"";
  if (value.attachments !== undefined) json += ",\"attachments\":" + `[${value.attachments.map(serializeMedia).join(",")}]`;
  if (value.truncated !== undefined) json += ",\"truncated\":" + value.truncated;
  return json + "}";
}

export function serializePlanUpdated(value: Untyped<PlanUpdated>): string {
  return "{\"type\":\"plan.updated\",\"sessionId\":\"" + value.sessionId + "\",\"seq\":" + jsonNumber(value.seq) + ",\"ts\":" + jsonNumber(value.ts) + ",\"turnId\":\"" + value.turnId + "\",\"entries\":" + `[${value.entries.map(serializePlanEntry).join(",")}]` + "}";
}

export function serializeRunningTurn(value: RunningTurn): string {
  let json = "{\"turnId\":\"" + value.turnId + "\",\"startedAt\":" + jsonNumber(value.startedAt);
  if (value.isWaitingForWorker !== undefined) json += ",\"isWaitingForWorker\":" + value.isWaitingForWorker;
  return json + "}";
}

export function serializeFailedTurn(value: FailedTurn): string {
  return "{\"turnId\":\"" + value.turnId + "\",\"code\":\"" + value.code + "\",\"message\":" + JSON.stringify(value.message) + "}";
}

export function serializeHistoryMessage(value: HistoryMessage): string {
  let json = "{\"seq\":" + jsonNumber(value.seq) + ",\"turnId\":\"" + value.turnId + "\",\"role\":\"" + value.role + "\",\"text\":" + JSON.stringify(value.text) + ",\"ts\":" + jsonNumber(value.ts);
  if (value.writtenBy !== undefined) json += ",\"writtenBy\":\"gateway\"";
  if (value.separatedText !== undefined) json += ",\"separatedText\":" + JSON.stringify(value.separatedText);
  if (value.attachments !== undefined) json += ",\"attachments\":" + `[${value.attachments.map(serializeMedia).join(",")}]`;
  if (value.toolCalls !== undefined) json += ",\"toolCalls\":" + `[${value.toolCalls.map(serializeHistoryToolCall).join(",")}]`;
  if (value.stopReason !== undefined) json += ",\"stopReason\":\"" + value.stopReason + "\"";
  if (value.isPaused !== undefined) json += ",\"isPaused\":" + value.isPaused;
  if (value.emptyReason !== undefined) json += ",\"emptyReason\":" + JSON.stringify(value.emptyReason);
  if (value.isUntaken !== undefined) json += ",\"isUntaken\":" + value.isUntaken;
  return json + "}";
}

export function serializeDurableEvent(value: DurableEvent): string {
  return serializeDurable(value, logHead(value.sessionId, value.seq, value.ts));
}

export function serializeFileEntry(value: FileEntry): string {
  let json = "{\"path\":" + JSON.stringify(value.path) + ",\"type\":\"" + value.type + "\",\"size\":" + jsonNumber(value.size) + ",\"modifiedAt\":\"" + value.modifiedAt + "\"";
  if (value.iteration !== undefined) json += ",\"iteration\":" + jsonNumber(value.iteration);
  return json + "}";
}

export function serializeFileIteration(value: FileIteration): string {
  return "{\"iteration\":" + jsonNumber(value.iteration) + ",\"timestamp\":" + jsonNumber(value.timestamp) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + "}";
}

export function serializeRoomSummary(value: RoomSummary): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"size\":" + jsonNumber(value.size) + ",\"visibility\":\"" + value.visibility + "\",\"eventNames\":" + (JSON.stringify(value.eventNames) ?? "null") + ",\"predefined\":" + value.predefined;
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.maxSize !== undefined) json += ",\"maxSize\":" + jsonNumber(value.maxSize);
  if (value.createdBy !== undefined) json += ",\"createdBy\":" + JSON.stringify(value.createdBy);
  return json + "}";
}

export function serializeRoomParticipant(value: RoomParticipant): string {
  return "{\"userId\":" + JSON.stringify(value.userId) + "}";
}

export function serializeAuditEntry(value: AuditEntry): string {
  let json = "{\"specversion\":\"1.0\",\"id\":\"" + value.id + "\",\"source\":" + JSON.stringify(value.source) + ",\"type\":" + JSON.stringify(value.type) + ",\"subject\":" + JSON.stringify(value.subject) + ",\"time\":\"" + value.time + "\",\"data\":" + (JSON.stringify(value.data) ?? "null") + ",\"sequence\":" + jsonNumber(value.sequence) + ",\"actor\":" + JSON.stringify(value.actor) + ",\"before\":" + (JSON.stringify(value.before) ?? "null") + ",\"after\":" + (JSON.stringify(value.after) ?? "null");
  if (value.correlationid !== undefined) json += ",\"correlationid\":" + JSON.stringify(value.correlationid);
  if (value.address !== undefined) json += ",\"address\":" + JSON.stringify(value.address);
  if (value.actorname !== undefined) json += ",\"actorname\":" + JSON.stringify(value.actorname);
  if (value.subjectname !== undefined) json += ",\"subjectname\":" + JSON.stringify(value.subjectname);
  if (value.diff !== undefined) json += ",\"diff\":" + `[${value.diff.map(serializePatchOperation).join(",")}]`;
  return json + "}";
}

export function serializeJournalEntry(value: JournalEntry): string {
  let json = "{\"specversion\":\"1.0\",\"id\":\"" + value.id + "\",\"source\":" + JSON.stringify(value.source) + ",\"type\":" + JSON.stringify(value.type) + ",\"subject\":" + JSON.stringify(value.subject) + ",\"time\":\"" + value.time + "\",\"data\":" + (JSON.stringify(value.data) ?? "null") + ",\"sequence\":" + jsonNumber(value.sequence) + ",\"actor\":" + JSON.stringify(value.actor);
  if (value.correlationid !== undefined) json += ",\"correlationid\":" + JSON.stringify(value.correlationid);
  if (value.address !== undefined) json += ",\"address\":" + JSON.stringify(value.address);
  return json + "}";
}

export function serializeSessionUsage(value: SessionUsage): string {
  return "{\"inputTokens\":" + jsonNumber(value.inputTokens) + ",\"outputTokens\":" + jsonNumber(value.outputTokens) + ",\"cost\":" + (value.cost === null ? "null" : serializeCost(value.cost)) + "}";
}

export function serializeSessionRestrictions(value: SessionRestrictions): string {
  let json = "";
  if (value.git !== undefined) json += ",\"git\":\"read\"";
  if (value.hosts !== undefined) json += ",\"hosts\":" + (JSON.stringify(value.hosts) ?? "null");
  if (value.credentials !== undefined) json += ",\"credentials\":\"none\"";
  return `{${json.slice(1)}}`;
}

export function serializeSessionSource(value: SessionSource): string {
  let json = "{\"repositoryId\":\"" + value.repositoryId + "\",\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"name\":" + JSON.stringify(value.name) + ",\"ref\":" + JSON.stringify(value.ref) + ",\"branch\":" + JSON.stringify(value.branch) + ",\"includeUncommitted\":" + value.includeUncommitted + ",\"state\":\"" + value.state + "\"";
  if (value.remote !== undefined) json += ",\"remote\":" + JSON.stringify(value.remote);
  if (value.pullRequest !== undefined) json += ",\"pullRequest\":" + jsonNumber(value.pullRequest);
  if (value.pullRequestUrl !== undefined) json += ",\"pullRequestUrl\":" + JSON.stringify(value.pullRequestUrl);
  if (value.forkCommit !== undefined) json += ",\"forkCommit\":" + JSON.stringify(value.forkCommit);
  if (value.isBaseInferred !== undefined) json += ",\"isBaseInferred\":" + value.isBaseInferred;
  if (value.head !== undefined) json += ",\"head\":" + JSON.stringify(value.head);
  if (value.isRenamed !== undefined) json += ",\"isRenamed\":" + value.isRenamed;
  if (value.preferUpstream !== undefined) json += ",\"preferUpstream\":" + value.preferUpstream;
  if (value.upstream !== undefined) json += ",\"upstream\":" + serializeUpstreamBranch(value.upstream);
  if (value.progress !== undefined) json += ",\"progress\":" + jsonNumber(value.progress);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

export function serializeChangeTotals(value: ChangeTotals): string {
  return "{\"files\":" + jsonNumber(value.files) + ",\"additions\":" + jsonNumber(value.additions) + ",\"deletions\":" + jsonNumber(value.deletions) + "}";
}

export function serializeFilesLost(value: Untyped<FilesLost>): string {
  let json = "{\"type\":\"files_lost\",\"sessionId\":\"" + value.sessionId + "\",\"seq\":" + jsonNumber(value.seq) + ",\"ts\":" + jsonNumber(value.ts) + ",\"afterSeq\":" + jsonNumber(value.afterSeq);
  if (value.storedAt !== undefined) json += ",\"storedAt\":" + jsonNumber(value.storedAt);
  if (value.lostEvents !== undefined) json += ",\"lostEvents\":" + jsonNumber(value.lostEvents);
  return json + "}";
}

export function serializeTurnFile(value: TurnFile): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"change\":\"" + value.change + "\",\"iteration\":" + jsonNumber(value.iteration) + "}";
}

export function serializePrivateSession(value: PrivateSession): string {
  let json = "{\"id\":\"" + value.id + "\",\"agentType\":" + JSON.stringify(value.agentType) + ",\"archived\":" + value.archived + ",\"createdAt\":\"" + value.createdAt + "\",\"updatedAt\":\"" + value.updatedAt + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"usage\":" + serializeSessionUsage(value.usage);
  if (value.members !== undefined) json += ",\"members\":" + (JSON.stringify(value.members) ?? "null");
  if (value.excludesCreator !== undefined) json += ",\"excludesCreator\":" + value.excludesCreator;
  return json + "}";
}

export function serializeAffectedFiles(value: AffectedFiles): string {
  return "{\"count\":" + jsonNumber(value.count) + ",\"paths\":" + (JSON.stringify(value.paths) ?? "null") + "}";
}

export function serializeCommitSummary(value: CommitSummary): string {
  return "{\"commit\":" + JSON.stringify(value.commit) + ",\"subject\":" + JSON.stringify(value.subject) + "}";
}

export function serializeDraftProblem(value: DraftProblem): string {
  return "{\"code\":\"" + value.code + "\",\"message\":" + JSON.stringify(value.message) + "}";
}

export function serializeTakenPort(value: TakenPort): string {
  return "{\"port\":" + jsonNumber(value.port) + ",\"sessionId\":\"" + value.sessionId + "\"}";
}

export function serializeProcessNotice(value: ProcessNotice): string {
  let json = "{\"title\":" + JSON.stringify(value.title);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.code !== undefined) json += ",\"code\":" + JSON.stringify(value.code);
  if (value.host !== undefined) json += ",\"host\":" + JSON.stringify(value.host);
  if (value.isGrantable !== undefined) json += ",\"isGrantable\":" + value.isGrantable;
  return json + "}";
}

export function serializeAutoReview(value: AutoReview): string {
  let json = "{\"agentType\":" + JSON.stringify(value.agentType) + ",\"maxRounds\":" + jsonNumber(value.maxRounds);
  if (value.maxCost !== undefined) json += ",\"maxCost\":" + JSON.stringify(value.maxCost);
  return json + "}";
}

export function serializeRepositoryBranch(value: RepositoryBranch): string {
  return "{\"name\":" + JSON.stringify(value.name) + ",\"commit\":" + JSON.stringify(value.commit) + "}";
}

export function serializeUpstreamBranch(value: UpstreamBranch): string {
  let json = "{\"remote\":" + JSON.stringify(value.remote) + ",\"branch\":" + JSON.stringify(value.branch) + ",\"commit\":" + JSON.stringify(value.commit) + ",\"ahead\":" + jsonNumber(value.ahead) + ",\"behind\":" + jsonNumber(value.behind);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

export function serializeFolder(value: Folder): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"isRepository\":" + value.isRepository + "}";
}

export function serializeRepositorySetup(value: RepositorySetup): string {
  let json = "";
  if (value.setupCommand !== undefined) json += ",\"setupCommand\":" + JSON.stringify(value.setupCommand);
  if (value.copyFiles !== undefined) json += ",\"copyFiles\":" + (JSON.stringify(value.copyFiles) ?? "null");
  if (value.runCommand !== undefined) json += ",\"runCommand\":" + JSON.stringify(value.runCommand);
  if (value.fixCommand !== undefined) json += ",\"fixCommand\":" + JSON.stringify(value.fixCommand);
  if (value.branchPattern !== undefined) json += ",\"branchPattern\":" + JSON.stringify(value.branchPattern);
  if (value.testCommand !== undefined) json += ",\"testCommand\":" + JSON.stringify(value.testCommand);
  if (value.testPaths !== undefined) json += ",\"testPaths\":" + (JSON.stringify(value.testPaths) ?? "null");
  if (value.testTimeLimitMs !== undefined) json += ",\"testTimeLimitMs\":" + jsonNumber(value.testTimeLimitMs);
  return `{${json.slice(1)}}`;
}

export function serializeSetupChoice(value: SetupChoice): string {
  return "{\"name\":" + JSON.stringify(value.name) + ",\"settings\":" + serializeRepositorySetup(value.settings) + "}";
}

export function serializePermissionRule(value: PermissionRule): string {
  return "{\"id\":\"" + value.id + "\",\"repositoryId\":\"" + value.repositoryId + "\",\"repositoryName\":" + JSON.stringify(value.repositoryName) + ",\"agentType\":" + JSON.stringify(value.agentType) + ",\"scope\":" + (JSON.stringify(value.scope) ?? "null") + ",\"pattern\":" + JSON.stringify(value.pattern) + ",\"createdAt\":\"" + value.createdAt + "\"}";
}

export function serializeChangedFile(value: ChangedFile): string {
  let json = "{\"path\":" + JSON.stringify(value.path) + ",\"change\":\"" + value.change + "\",\"mode\":\"" + value.mode + "\",\"additions\":" + jsonNumber(value.additions) + ",\"deletions\":" + jsonNumber(value.deletions) + ",\"binary\":" + value.binary;
  if (value.oldPath !== undefined) json += ",\"oldPath\":" + JSON.stringify(value.oldPath);
  if (value.oldMode !== undefined) json += ",\"oldMode\":\"" + value.oldMode + "\"";
  if (value.fingerprint !== undefined) json += ",\"fingerprint\":" + JSON.stringify(value.fingerprint);
  if (value.generated !== undefined) json += ",\"generated\":" + value.generated;
  if (value.uncommitted !== undefined) json += ",\"uncommitted\":" + value.uncommitted;
  if (value.hook !== undefined) json += ",\"hook\":" + value.hook;
  if (value.personal !== undefined) json += ",\"personal\":\"" + value.personal + "\"";
  return json + "}";
}

export function serializeUnpushedCommits(value: UnpushedCommits): string {
  return "{\"count\":" + jsonNumber(value.count) + ",\"commits\":" + `[${value.commits.map(serializeCommitSummary).join(",")}]` + ",\"paths\":" + (JSON.stringify(value.paths) ?? "null") + "}";
}

export function serializeDiffHunk(value: DiffHunk): string {
  return "{\"oldStart\":" + jsonNumber(value.oldStart) + ",\"oldLines\":" + jsonNumber(value.oldLines) + ",\"newStart\":" + jsonNumber(value.newStart) + ",\"newLines\":" + jsonNumber(value.newLines) + ",\"lines\":" + (JSON.stringify(value.lines) ?? "null") + "}";
}

export function serializeBranchComparison(value: BranchComparison): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"commit\":" + JSON.stringify(value.commit) + ",\"ahead\":" + jsonNumber(value.ahead) + ",\"behind\":" + jsonNumber(value.behind);
  if (value.remote !== undefined) json += ",\"remote\":" + JSON.stringify(value.remote);
  if (value.conflicts !== undefined) json += ",\"conflicts\":" + (JSON.stringify(value.conflicts) ?? "null");
  return json + "}";
}

export function serializeUnfinishedOperation(value: UnfinishedOperation): string {
  return "{\"kind\":\"" + value.kind + "\",\"conflicts\":" + (JSON.stringify(value.conflicts) ?? "null") + ",\"hasMarkers\":" + value.hasMarkers + ",\"canAbort\":" + value.canAbort + ",\"prompt\":" + JSON.stringify(value.prompt) + "}";
}

export function serializePullRequestCheck(value: PullRequestCheck): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"state\":\"" + value.state + "\"";
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  if (value.optional !== undefined) json += ",\"optional\":" + value.optional;
  if (value.cancelled !== undefined) json += ",\"cancelled\":" + value.cancelled;
  if (value.canRerun !== undefined) json += ",\"canRerun\":" + value.canRerun;
  return json + "}";
}

export function serializeFeedbackSummary(value: FeedbackSummary): string {
  return "{\"comments\":" + jsonNumber(value.comments) + ",\"checks\":" + jsonNumber(value.checks) + ",\"version\":" + JSON.stringify(value.version) + ",\"sent\":" + (JSON.stringify(value.sent) ?? "null") + "}";
}

export function serializeMergeStatus(value: MergeStatus): string {
  let json = "{\"methods\":" + (JSON.stringify(value.methods) ?? "null");
  if (value.usesQueue !== undefined) json += ",\"usesQueue\":" + value.usesQueue;
  if (value.blocker !== undefined) json += ",\"blocker\":\"" + value.blocker + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.needsResolvedThreads !== undefined) json += ",\"needsResolvedThreads\":" + value.needsResolvedThreads;
  if (value.requestedReviewers !== undefined) json += ",\"requestedReviewers\":" + (JSON.stringify(value.requestedReviewers) ?? "null");
  if (value.autoMerge !== undefined) json += ",\"autoMerge\":\"" + value.autoMerge + "\"";
  if (value.removedFromQueue !== undefined) json += ",\"removedFromQueue\":" + JSON.stringify(value.removedFromQueue);
  return json + "}";
}

export function serializePullRequestThread(value: PullRequestThread): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"status\":\"" + value.status + "\",\"comments\":" + `[${value.comments.map(serializePullRequestComment).join(",")}]`;
  if (value.review !== undefined) json += ",\"review\":\"" + value.review + "\"";
  if (value.path !== undefined) json += ",\"path\":" + JSON.stringify(value.path);
  if (value.line !== undefined) json += ",\"line\":" + jsonNumber(value.line);
  if (value.startLine !== undefined) json += ",\"startLine\":" + jsonNumber(value.startLine);
  if (value.side !== undefined) json += ",\"side\":\"" + value.side + "\"";
  if (value.quote !== undefined) json += ",\"quote\":" + JSON.stringify(value.quote);
  if (value.outdated !== undefined) json += ",\"outdated\":" + value.outdated;
  if (value.canResolve !== undefined) json += ",\"canResolve\":" + value.canResolve;
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  return json + "}";
}

export function serializeFailedCheck(value: FailedCheck): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"status\":\"" + value.status + "\"";
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  if (value.log !== undefined) json += ",\"log\":" + JSON.stringify(value.log);
  return json + "}";
}

export function serializeAttempt(value: Attempt): string {
  let json = "{\"sessionId\":\"" + value.sessionId + "\",\"name\":" + JSON.stringify(value.name) + ",\"agentType\":" + JSON.stringify(value.agentType) + ",\"state\":\"" + value.state + "\",\"tests\":" + `[${value.tests.map(serializeTestRun).join(",")}]`;
  if (value.settings !== undefined) json += ",\"settings\":" + serializeSettingValues(value.settings);
  if (value.error !== undefined) json += ",\"error\":" + JSON.stringify(value.error);
  if (value.durationMs !== undefined) json += ",\"durationMs\":" + jsonNumber(value.durationMs);
  if (value.usage !== undefined) json += ",\"usage\":" + serializeTurnUsage(value.usage);
  if (value.changes !== undefined) json += ",\"changes\":" + serializeChangeTotals(value.changes);
  if (value.testChanges !== undefined) json += ",\"testChanges\":" + `[${value.testChanges.map(serializeTestChange).join(",")}]`;
  if (value.verdict !== undefined) json += ",\"verdict\":" + serializeAttemptVerdict(value.verdict);
  if (value.provenFailures !== undefined) json += ",\"provenFailures\":" + (JSON.stringify(value.provenFailures) ?? "null");
  return json + "}";
}

export function serializeAttemptEstimate(value: AttemptEstimate): string {
  let json = "{\"agentType\":" + JSON.stringify(value.agentType);
  if (value.name !== undefined) json += ",\"name\":" + JSON.stringify(value.name);
  if (value.reservedCredits !== undefined) json += ",\"reservedCredits\":" + JSON.stringify(value.reservedCredits);
  return json + "}";
}

export function serializeFinding(value: Finding): string {
  let json = "{\"number\":" + jsonNumber(value.number) + ",\"path\":" + JSON.stringify(value.path) + ",\"severity\":\"" + value.severity + "\",\"claim\":" + JSON.stringify(value.claim) + ",\"proof\":\"" + value.proof + "\",\"status\":\"" + value.status + "\"";
  if (value.line !== undefined) json += ",\"line\":" + jsonNumber(value.line);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  if (value.test !== undefined) json += ",\"test\":" + serializeFindingTest(value.test);
  return json + "}";
}

export function serializeLandingStep(value: LandingStep): string {
  let json = "{\"at\":\"" + value.at + "\",\"kind\":\"" + value.kind + "\",\"text\":" + JSON.stringify(value.text);
  if (value.output !== undefined) json += ",\"output\":" + JSON.stringify(value.output);
  return json + "}";
}

export function serializeLandingFinding(value: LandingFinding): string {
  let json = "{\"reviewId\":\"" + value.reviewId + "\",\"number\":" + jsonNumber(value.number) + ",\"path\":" + JSON.stringify(value.path) + ",\"severity\":\"" + value.severity + "\",\"claim\":" + JSON.stringify(value.claim) + ",\"effect\":\"" + value.effect + "\"";
  if (value.line !== undefined) json += ",\"line\":" + jsonNumber(value.line);
  return json + "}";
}

export function serializeLandingQueue(value: LandingQueue): string {
  let json = "{\"ahead\":" + jsonNumber(value.ahead) + ",\"testedWith\":" + (JSON.stringify(value.testedWith) ?? "null") + ",\"waitsFor\":" + (JSON.stringify(value.waitsFor) ?? "null");
  if (value.batchSize !== undefined) json += ",\"batchSize\":" + jsonNumber(value.batchSize);
  if (value.testsEndAt !== undefined) json += ",\"testsEndAt\":\"" + value.testsEndAt + "\"";
  return json + "}";
}

export function serializeAgentModel(value: AgentModel): string {
  let json = "{\"model\":" + JSON.stringify(value.model) + ",\"title\":" + JSON.stringify(value.title);
  if (value.pricing !== undefined) json += ",\"pricing\":" + serializeTokenPricing(value.pricing);
  return json + "}";
}

export function serializeAgentPricing(value: AgentPricing): string {
  let json = "{\"reserve\":" + JSON.stringify(value.reserve);
  if (value.turn !== undefined) json += ",\"turn\":" + JSON.stringify(value.turn);
  if (value.inputTokens !== undefined) json += ",\"inputTokens\":" + JSON.stringify(value.inputTokens);
  if (value.cachedInputTokens !== undefined) json += ",\"cachedInputTokens\":" + JSON.stringify(value.cachedInputTokens);
  if (value.cacheWriteTokens !== undefined) json += ",\"cacheWriteTokens\":" + JSON.stringify(value.cacheWriteTokens);
  if (value.outputTokens !== undefined) json += ",\"outputTokens\":" + JSON.stringify(value.outputTokens);
  if (value.models !== undefined) json += ",\"models\":" + jsonRecord(value.models, serializeTokenPricing);
  if (value.cost !== undefined) json += ",\"cost\":" + (JSON.stringify(value.cost) ?? "null");
  if (value.unreported !== undefined) json += ",\"unreported\":" + JSON.stringify(value.unreported);
  return json + "}";
}

export function serializeAgentSandbox(value: AgentSandbox): string {
  let json = "{\"state\":" + (JSON.stringify(value.state) ?? "null") + ",\"exceptions\":" + `[${value.exceptions.map(serializeSandboxException).join(",")}]`;
  if (value.blocksPrograms !== undefined) json += ",\"blocksPrograms\":" + value.blocksPrograms;
  if (value.cause !== undefined) json += ",\"cause\":" + JSON.stringify(value.cause);
  if (value.remedy !== undefined) json += ",\"remedy\":" + JSON.stringify(value.remedy);
  return json + "}";
}

export function serializeAgentDefinition(value: AgentDefinition): string {
  let json = "";
  if (value.api !== undefined) json += ",\"api\":\"" + value.api + "\"";
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  if (value.model !== undefined) json += ",\"model\":" + JSON.stringify(value.model);
  if (value.deployment !== undefined) json += ",\"deployment\":" + JSON.stringify(value.deployment);
  if (value.contextTokens !== undefined) json += ",\"contextTokens\":" + jsonNumber(value.contextTokens);
  if (value.outputTokens !== undefined) json += ",\"outputTokens\":" + jsonNumber(value.outputTokens);
  if (value.reasoningEffort !== undefined) json += ",\"reasoningEffort\":\"" + value.reasoningEffort + "\"";
  if (value.models !== undefined) json += ",\"models\":" + `[${value.models.map(serializeModelChoice).join(",")}]`;
  if (value.apiKey !== undefined) json += ",\"apiKey\":" + JSON.stringify(value.apiKey);
  if (value.secretHeaders !== undefined) json += ",\"secretHeaders\":" + (JSON.stringify(value.secretHeaders) ?? "null");
  if (value.tools !== undefined) json += ",\"tools\":" + (JSON.stringify(value.tools) ?? "null");
  if (value.instructions !== undefined) json += ",\"instructions\":" + JSON.stringify(value.instructions);
  if (value.programId !== undefined) json += ",\"programId\":" + JSON.stringify(value.programId);
  if (value.command !== undefined) json += ",\"command\":" + JSON.stringify(value.command);
  if (value.args !== undefined) json += ",\"args\":" + (JSON.stringify(value.args) ?? "null");
  if (value.authMethod !== undefined) json += ",\"authMethod\":" + JSON.stringify(value.authMethod);
  if (value.env !== undefined) json += ",\"env\":" + (JSON.stringify(value.env) ?? "null");
  if (value.credentials !== undefined) json += ",\"credentials\":" + (JSON.stringify(value.credentials) ?? "null");
  if (value.title !== undefined) json += ",\"title\":" + JSON.stringify(value.title);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.defaultSettings !== undefined) json += ",\"defaultSettings\":" + serializeSettingValues(value.defaultSettings);
  if (value.workerLabels !== undefined) json += ",\"workerLabels\":" + (JSON.stringify(value.workerLabels) ?? "null");
  if (value.default !== undefined) json += ",\"default\":" + value.default;
  return `{${json.slice(1)}}`;
}

export function serializeUsageLimit(value: UsageLimit): string {
  let json = "{\"name\":" + JSON.stringify(value.name);
  if (value.usedPercent !== undefined) json += ",\"usedPercent\":" + jsonNumber(value.usedPercent);
  if (value.resetsAt !== undefined) json += ",\"resetsAt\":\"" + value.resetsAt + "\"";
  return json + "}";
}

export function serializeAgentSignInMethod(value: AgentSignInMethod): string {
  return "{\"methodId\":" + JSON.stringify(value.methodId) + ",\"name\":" + JSON.stringify(value.name) + "}";
}

export function serializeAgentProgram(value: AgentProgram): string {
  let json = "{\"id\":" + JSON.stringify(value.id) + ",\"name\":" + JSON.stringify(value.name) + ",\"version\":" + JSON.stringify(value.version) + ",\"credentials\":" + (JSON.stringify(value.credentials) ?? "null") + ",\"installed\":" + value.installed;
  if (value.usesOwnCommand !== undefined) json += ",\"usesOwnCommand\":" + value.usesOwnCommand;
  if (value.installedVersion !== undefined) json += ",\"installedVersion\":" + JSON.stringify(value.installedVersion);
  if (value.installation !== undefined) json += ",\"installation\":" + serializeProgramInstallation(value.installation);
  return json + "}";
}

export function serializeListedModel(value: ListedModel): string {
  let json = "{\"model\":" + JSON.stringify(value.model) + ",\"title\":" + JSON.stringify(value.title);
  if (value.contextTokens !== undefined) json += ",\"contextTokens\":" + jsonNumber(value.contextTokens);
  return json + "}";
}

export function serializeMcpOAuth(value: McpOAuth): string {
  let json = "{\"hasClientSecret\":" + value.hasClientSecret;
  if (value.clientId !== undefined) json += ",\"clientId\":" + JSON.stringify(value.clientId);
  if (value.scope !== undefined) json += ",\"scope\":" + JSON.stringify(value.scope);
  if (value.issuer !== undefined) json += ",\"issuer\":" + JSON.stringify(value.issuer);
  return json + "}";
}

export function serializeHolding(value: Holding): string {
  let json = "{\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"id\":" + JSON.stringify(value.id) + ",\"outcome\":\"" + value.outcome + "\"";
  if (value.name !== undefined) json += ",\"name\":" + JSON.stringify(value.name);
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  return json + "}";
}

export function serializeNotificationChannels(value: NotificationChannels): string {
  let json = "";
  if (value.request !== undefined) json += ",\"request\":" + (JSON.stringify(value.request) ?? "null");
  if (value.turnEnded !== undefined) json += ",\"turnEnded\":" + (JSON.stringify(value.turnEnded) ?? "null");
  if (value.jobDead !== undefined) json += ",\"jobDead\":" + (JSON.stringify(value.jobDead) ?? "null");
  if (value.webhookDisabled !== undefined) json += ",\"webhookDisabled\":" + (JSON.stringify(value.webhookDisabled) ?? "null");
  if (value.automationFailed !== undefined) json += ",\"automationFailed\":" + (JSON.stringify(value.automationFailed) ?? "null");
  if (value.budgetExceeded !== undefined) json += ",\"budgetExceeded\":" + (JSON.stringify(value.budgetExceeded) ?? "null");
  if (value.approval !== undefined) json += ",\"approval\":" + (JSON.stringify(value.approval) ?? "null");
  if (value.report !== undefined) json += ",\"report\":" + (JSON.stringify(value.report) ?? "null");
  if (value.filesLost !== undefined) json += ",\"filesLost\":" + (JSON.stringify(value.filesLost) ?? "null");
  if (value.turnFailed !== undefined) json += ",\"turnFailed\":" + (JSON.stringify(value.turnFailed) ?? "null");
  if (value.landingHeld !== undefined) json += ",\"landingHeld\":" + (JSON.stringify(value.landingHeld) ?? "null");
  return `{${json.slice(1)}}`;
}

export function serializeQuietHours(value: QuietHours): string {
  let json = "{\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to);
  if (value.exceptRequests !== undefined) json += ",\"exceptRequests\":" + value.exceptRequests;
  return json + "}";
}

export function serializeRetentionPolicy(value: RetentionPolicy): string {
  let json = "";
  if (value.archiveAfterDays !== undefined) json += ",\"archiveAfterDays\":" + jsonNumber(value.archiveAfterDays);
  if (value.deleteAfterDays !== undefined) json += ",\"deleteAfterDays\":" + jsonNumber(value.deleteAfterDays);
  return `{${json.slice(1)}}`;
}

export function serializeExpiredSession(value: ExpiredSession): string {
  return "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"action\":\"" + value.action + "\",\"lastUsedAt\":\"" + value.lastUsedAt + "\"}";
}

export function serializeSourceReference(value: SourceReference): string {
  let json = "{\"repositoryId\":\"" + value.repositoryId + "\"";
  if (value.ref !== undefined) json += ",\"ref\":" + JSON.stringify(value.ref);
  if (value.pullRequest !== undefined) json += ",\"pullRequest\":" + jsonOf(value.pullRequest);
  if (value.includeUncommitted !== undefined) json += ",\"includeUncommitted\":" + value.includeUncommitted;
  if (value.preferUpstream !== undefined) json += ",\"preferUpstream\":" + value.preferUpstream;
  return json + "}";
}

export function serializeRoomEventDefinition(value: RoomEventDefinition): string {
  let json = "{\"name\":" + JSON.stringify(value.name);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.schema !== undefined) json += ",\"schema\":" + (JSON.stringify(value.schema) ?? "null");
  if (value.history !== undefined) json += ",\"history\":" + serializeRoomHistory(value.history);
  if (value.backendOnly !== undefined) json += ",\"backendOnly\":" + value.backendOnly;
  if (value.droppable !== undefined) json += ",\"droppable\":" + value.droppable;
  return json + "}";
}

export function serializeRoomAgent(value: RoomAgent): string {
  let json = "{\"agentType\":" + JSON.stringify(value.agentType) + ",\"events\":" + (JSON.stringify(value.events) ?? "null") + ",\"answerEvent\":" + JSON.stringify(value.answerEvent);
  if (value.instructions !== undefined) json += ",\"instructions\":" + JSON.stringify(value.instructions);
  if (value.visitors !== undefined) json += ",\"visitors\":" + serializeVisitorBudget(value.visitors);
  return json + "}";
}

export function serializeRoomAgentState(value: RoomAgentState): string {
  let json = "{\"agentType\":" + JSON.stringify(value.agentType) + ",\"working\":" + value.working + ",\"waitingEvents\":" + jsonNumber(value.waitingEvents);
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.error !== undefined) json += ",\"error\":" + serializeRoomAgentError(value.error);
  return json + "}";
}

export function serializeSkillFile(value: SkillFile): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"size\":" + jsonNumber(value.size) + "}";
}

export function serializeSearchHit(value: SearchHit): string {
  let json = "{\"type\":\"" + value.type + "\",\"subject\":" + JSON.stringify(value.subject) + ",\"title\":" + `[${value.title.map(serializeMarkedText).join(",")}]` + ",\"snippet\":" + `[${value.snippet.map(serializeMarkedText).join(",")}]` + ",\"matchedBy\":\"" + value.matchedBy + "\",\"time\":\"" + value.time + "\"";
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.seq !== undefined) json += ",\"seq\":" + jsonNumber(value.seq);
  if (value.role !== undefined) json += ",\"role\":\"" + value.role + "\"";
  if (value.activity !== undefined) json += ",\"activity\":\"" + value.activity + "\"";
  if (value.agentType !== undefined) json += ",\"agentType\":" + JSON.stringify(value.agentType);
  if (value.projectId !== undefined) json += ",\"projectId\":\"" + value.projectId + "\"";
  if (value.userId !== undefined) json += ",\"userId\":" + JSON.stringify(value.userId);
  return json + "}";
}

export function serializeSearchFacets(value: SearchFacets): string {
  return "{\"type\":" + `[${value.type.map(serializeFacetCount).join(",")}]` + ",\"agentType\":" + `[${value.agentType.map(serializeFacetCount).join(",")}]` + ",\"projectId\":" + `[${value.projectId.map(serializeFacetCount).join(",")}]` + ",\"userId\":" + `[${value.userId.map(serializeFacetCount).join(",")}]` + ",\"month\":" + `[${value.month.map(serializeFacetCount).join(",")}]` + "}";
}

export function serializeGroupRole(value: GroupRole): string {
  return "{\"group\":" + JSON.stringify(value.group) + ",\"role\":" + JSON.stringify(value.role) + "}";
}

export function serializeUnreadableSecret(value: UnreadableSecret): string {
  return "{\"tenantId\":" + JSON.stringify(value.tenantId) + ",\"subject\":" + JSON.stringify(value.subject) + ",\"message\":" + JSON.stringify(value.message) + "}";
}

export function serializeSignedInAgent(value: SignedInAgent): string {
  let json = "{\"agentType\":" + JSON.stringify(value.agentType) + ",\"signedInAt\":\"" + value.signedInAt + "\"";
  if (value.isUnused !== undefined) json += ",\"isUnused\":" + value.isUnused;
  return json + "}";
}

export function serializeInvitation(value: Invitation): string {
  let json = "{\"id\":\"" + value.id + "\",\"role\":" + JSON.stringify(value.role) + ",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"createdAt\":\"" + value.createdAt + "\",\"expiresAt\":\"" + value.expiresAt + "\"";
  if (value.email !== undefined) json += ",\"email\":" + JSON.stringify(value.email);
  return json + "}";
}

export function serializeIntegrationFailure(value: IntegrationFailure): string {
  return "{\"message\":" + JSON.stringify(value.message) + ",\"at\":\"" + value.at + "\"}";
}

export function serializeWebhookAttempt(value: WebhookAttempt): string {
  let json = "{\"at\":\"" + value.at + "\",\"durationMs\":" + jsonNumber(value.durationMs);
  if (value.status !== undefined) json += ",\"status\":" + jsonNumber(value.status);
  if (value.error !== undefined) json += ",\"error\":" + JSON.stringify(value.error);
  if (value.response !== undefined) json += ",\"response\":" + JSON.stringify(value.response);
  return json + "}";
}

export function serializeTenantTotals(value: TenantTotals): string {
  return "{\"members\":" + jsonNumber(value.members) + ",\"sessions\":" + jsonNumber(value.sessions) + ",\"files\":" + jsonNumber(value.files) + ",\"fileBytes\":" + jsonNumber(value.fileBytes) + "}";
}

export function serializePurgeProgress(value: PurgeProgress): string {
  let json = "{\"step\":" + JSON.stringify(value.step);
  if (value.error !== undefined) json += ",\"error\":" + JSON.stringify(value.error);
  return json + "}";
}

export function serializeFlag(value: Flag): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"percentage\":" + jsonNumber(value.percentage);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.onFor !== undefined) json += ",\"onFor\":" + (JSON.stringify(value.onFor) ?? "null");
  if (value.offFor !== undefined) json += ",\"offFor\":" + (JSON.stringify(value.offFor) ?? "null");
  return json + "}";
}

export function serializeClaimCount(value: ClaimCount): string {
  return "{\"kind\":" + JSON.stringify(value.kind) + ",\"count\":" + jsonNumber(value.count) + "}";
}

export function serializeGatewayLoad(value: GatewayLoad): string {
  return "{\"slots\":" + jsonNumber(value.slots) + ",\"usedSlots\":" + jsonNumber(value.usedSlots) + ",\"waitingTurns\":" + `[${value.waitingTurns.map(serializeWaitingTurnCount).join(",")}]` + "}";
}

export function serializeGatewayClaim(value: GatewayClaim): string {
  return "{\"kind\":" + JSON.stringify(value.kind) + ",\"id\":" + JSON.stringify(value.id) + ",\"tenantId\":" + (value.tenantId === null ? "null" : JSON.stringify(value.tenantId)) + ",\"owner\":" + serializeGatewayReference(value.owner) + "}";
}

export function serializeTakeover(value: Takeover): string {
  let json = "{\"gateway\":" + serializeGatewayReference(value.gateway) + ",\"cause\":\"" + value.cause + "\",\"lastBeatAt\":\"" + value.lastBeatAt + "\",\"endedAt\":\"" + value.endedAt + "\",\"receivers\":" + `[${value.receivers.map(serializeTakeoverReceiver).join(",")}]`;
  if (value.unstoredSessions !== undefined) json += ",\"unstoredSessions\":" + (JSON.stringify(value.unstoredSessions) ?? "null");
  return json + "}";
}

export function serializeTakeoverMove(value: TakeoverMove): string {
  return "{\"kind\":" + JSON.stringify(value.kind) + ",\"id\":" + JSON.stringify(value.id) + ",\"tenantId\":" + (value.tenantId === null ? "null" : JSON.stringify(value.tenantId)) + ",\"to\":" + serializeGatewayReference(value.to) + ",\"movedAt\":\"" + value.movedAt + "\"}";
}

export function serializeStorageKinds(value: StorageKinds): string {
  let json = "{\"workspaces\":" + jsonNumber(value.workspaces) + ",\"history\":" + jsonNumber(value.history);
  if (value.mirrors !== undefined) json += ",\"mirrors\":" + jsonNumber(value.mirrors);
  if (value.caches !== undefined) json += ",\"caches\":" + jsonNumber(value.caches);
  if (value.other !== undefined) json += ",\"other\":" + jsonNumber(value.other);
  return json + "}";
}

export function serializeSessionSize(value: SessionSize): string {
  return "{\"id\":\"" + value.id + "\",\"archived\":" + value.archived + ",\"updatedAt\":\"" + value.updatedAt + "\",\"createdBy\":" + JSON.stringify(value.createdBy) + ",\"name\":" + (value.name === null ? "null" : JSON.stringify(value.name)) + ",\"totalBytes\":" + jsonNumber(value.totalBytes) + ",\"state\":\"" + value.state + "\"}";
}

export function serializeWorkspaceCount(value: WorkspaceCount): string {
  return "{\"state\":\"" + value.state + "\",\"count\":" + jsonNumber(value.count) + "}";
}

export function serializeDiskSpace(value: DiskSpace): string {
  return "{\"sizeBytes\":" + jsonNumber(value.sizeBytes) + ",\"freeBytes\":" + jsonNumber(value.freeBytes) + "}";
}

export function serializeTenantSize(value: TenantSize): string {
  return "{\"id\":" + JSON.stringify(value.id) + ",\"totalBytes\":" + jsonNumber(value.totalBytes) + "}";
}

export function serializeLedgerEntry(value: LedgerEntry): string {
  let json = "{\"id\":" + jsonNumber(value.id) + ",\"kind\":\"" + value.kind + "\",\"amount\":" + JSON.stringify(value.amount) + ",\"createdAt\":\"" + value.createdAt + "\"";
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.userId !== undefined) json += ",\"userId\":" + JSON.stringify(value.userId);
  if (value.note !== undefined) json += ",\"note\":" + JSON.stringify(value.note);
  return json + "}";
}

export function serializeUsageItem(value: UsageItem): string {
  let json = "{\"key\":" + JSON.stringify(value.key) + ",\"turns\":" + jsonNumber(value.turns) + ",\"inputTokens\":" + jsonNumber(value.inputTokens) + ",\"cachedInputTokens\":" + jsonNumber(value.cachedInputTokens) + ",\"outputTokens\":" + jsonNumber(value.outputTokens) + ",\"credits\":" + JSON.stringify(value.credits);
  if (value.name !== undefined) json += ",\"name\":" + JSON.stringify(value.name);
  if (value.cacheWriteTokens !== undefined) json += ",\"cacheWriteTokens\":" + jsonNumber(value.cacheWriteTokens);
  if (value.unchargedCredits !== undefined) json += ",\"unchargedCredits\":" + JSON.stringify(value.unchargedCredits);
  return json + "}";
}

export function serializeSpendingLimits(value: SpendingLimits): string {
  let json = "";
  if (value.day !== undefined) json += ",\"day\":" + serializeSpendingLimit(value.day);
  if (value.month !== undefined) json += ",\"month\":" + serializeSpendingLimit(value.month);
  return `{${json.slice(1)}}`;
}

export function serializeAutomationTrigger(value: AutomationTrigger): string {
  switch (value.type) {
    case "schedule":
      return serializeScheduleTrigger(value);
    case "interval":
      return serializeIntervalTrigger(value);
    case "event":
      return serializeEventTrigger(value);
    case "webhook":
      return serializeWebhookTrigger(value);
    default:
      throw notInSpec(value);
  }
}

export function serializeAutomationStep(value: AutomationStep): string {
  switch (value.type) {
    case "agent":
      return serializeAgentStep(value);
    case "approval":
      return serializeApprovalStep(value);
    default:
      throw notInSpec(value);
  }
}

export function serializeAutomationPolicy(value: AutomationPolicy): string {
  let json = "";
  if (value.permissions !== undefined) json += ",\"permissions\":\"" + value.permissions + "\"";
  if (value.questions !== undefined) json += ",\"questions\":\"" + value.questions + "\"";
  if (value.git !== undefined) json += ",\"git\":\"" + value.git + "\"";
  if (value.hosts !== undefined) json += ",\"hosts\":" + (JSON.stringify(value.hosts) ?? "null");
  if (value.land !== undefined) json += ",\"land\":" + serializeAutomationLanding(value.land);
  return `{${json.slice(1)}}`;
}

export function serializeEffectivePolicy(value: EffectivePolicy): string {
  let json = "{\"permissions\":\"" + value.permissions + "\",\"questions\":\"" + value.questions + "\",\"git\":\"" + value.git + "\"";
  if (value.hosts !== undefined) json += ",\"hosts\":" + (JSON.stringify(value.hosts) ?? "null");
  return json + "}";
}

export function serializeGithubResults(value: GithubResults): string {
  let json = "";
  if (value.post !== undefined) json += ",\"post\":\"" + value.post + "\"";
  if (value.labels !== undefined) json += ",\"labels\":" + (JSON.stringify(value.labels) ?? "null");
  if (value.repository !== undefined) json += ",\"repository\":" + JSON.stringify(value.repository);
  if (value.number !== undefined) json += ",\"number\":" + jsonNumber(value.number);
  return `{${json.slice(1)}}`;
}

export function serializeAutomationReview(value: AutomationReview): string {
  return "{\"repositoryId\":\"" + value.repositoryId + "\"}";
}

export function serializeRecordedStep(value: RecordedStep): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"type\":\"" + value.type + "\",\"after\":" + (JSON.stringify(value.after) ?? "null") + ",\"status\":\"" + value.status + "\"";
  if (value.sessionId !== undefined) json += ",\"sessionId\":\"" + value.sessionId + "\"";
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.answer !== undefined) json += ",\"answer\":" + JSON.stringify(value.answer);
  if (value.question !== undefined) json += ",\"question\":" + JSON.stringify(value.question);
  if (value.comment !== undefined) json += ",\"comment\":" + JSON.stringify(value.comment);
  if (value.decidedBy !== undefined) json += ",\"decidedBy\":" + JSON.stringify(value.decidedBy);
  if (value.decideUntil !== undefined) json += ",\"decideUntil\":\"" + value.decideUntil + "\"";
  if (value.startedAt !== undefined) json += ",\"startedAt\":\"" + value.startedAt + "\"";
  if (value.endedAt !== undefined) json += ",\"endedAt\":\"" + value.endedAt + "\"";
  if (value.cost !== undefined) json += ",\"cost\":" + JSON.stringify(value.cost);
  if (value.error !== undefined) json += ",\"error\":" + serializeRunError(value.error);
  return json + "}";
}

export function serializeGithubPost(value: GithubPost): string {
  let json = "{\"status\":\"" + value.status + "\"";
  if (value.url !== undefined) json += ",\"url\":" + JSON.stringify(value.url);
  if (value.labels !== undefined) json += ",\"labels\":" + (JSON.stringify(value.labels) ?? "null");
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

export function serializeRunError(value: RunError): string {
  return "{\"code\":\"" + value.code + "\",\"message\":" + JSON.stringify(value.message) + "}";
}

export function serializeTransferReport(value: TransferReport): string {
  let json = "{\"counts\":" + `[${value.counts.map(serializeTransferCount).join(",")}]` + ",\"bytes\":" + jsonNumber(value.bytes) + ",\"errors\":" + jsonNumber(value.errors) + ",\"warnings\":" + jsonNumber(value.warnings);
  if (value.contentHash !== undefined) json += ",\"contentHash\":" + JSON.stringify(value.contentHash);
  return json + "}";
}

export function serializeTransferProblem(value: TransferProblem): string {
  let json = "{\"severity\":\"" + value.severity + "\",\"entry\":" + JSON.stringify(value.entry) + ",\"message\":" + JSON.stringify(value.message);
  if (value.position !== undefined) json += ",\"position\":" + jsonNumber(value.position);
  return json + "}";
}

export function serializeImportReport(value: ImportReport): string {
  let json = "{\"counts\":" + `[${value.counts.map(serializeTransferCount).join(",")}]` + ",\"bytes\":" + jsonNumber(value.bytes) + ",\"errors\":" + jsonNumber(value.errors) + ",\"warnings\":" + jsonNumber(value.warnings) + ",\"format\":" + (JSON.stringify(value.format) ?? "null") + ",\"sessionIds\":" + (JSON.stringify(value.sessionIds) ?? "null") + ",\"suggestedInvitations\":" + `[${value.suggestedInvitations.map(serializeArchivedMember).join(",")}]` + ",\"missingCredentials\":" + (JSON.stringify(value.missingCredentials) ?? "null") + ",\"omitted\":" + `[${value.omitted.map(serializeOmittedParts).join(",")}]`;
  if (value.contentHash !== undefined) json += ",\"contentHash\":" + JSON.stringify(value.contentHash);
  return json + "}";
}

export function serializeGithubRepository(value: GithubRepository): string {
  return "{\"owner\":" + JSON.stringify(value.owner) + ",\"name\":" + JSON.stringify(value.name) + ",\"description\":" + JSON.stringify(value.description) + ",\"private\":" + value.private + ",\"defaultBranch\":" + JSON.stringify(value.defaultBranch) + ",\"url\":" + JSON.stringify(value.url) + "}";
}

export function serializeGithubBranch(value: GithubBranch): string {
  return "{\"name\":" + JSON.stringify(value.name) + ",\"commit\":" + JSON.stringify(value.commit) + "}";
}

export function serializePairedDevice(value: PairedDevice): string {
  return "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"origin\":" + JSON.stringify(value.origin) + ",\"createdAt\":\"" + value.createdAt + "\"}";
}

export function serializeDependencyCheck(value: DependencyCheck): string {
  let json = "{\"name\":" + JSON.stringify(value.name) + ",\"status\":\"" + value.status + "\",\"latencyMs\":" + jsonNumber(value.latencyMs) + ",\"required\":" + value.required;
  if (value.reason !== undefined) json += ",\"reason\":" + JSON.stringify(value.reason);
  return json + "}";
}

export function serializeConfigItem(value: ConfigItem): string {
  return "{\"key\":" + JSON.stringify(value.key) + ",\"value\":" + (JSON.stringify(value.value) ?? "null") + ",\"version\":" + jsonNumber(value.version) + "}";
}

export function serializeTextBlock(value: TextBlock): string {
  let json = "{\"type\":\"text\",\"text\":" + JSON.stringify(value.text);
  if (value.media !== undefined) json += ",\"media\":" + serializeMedia(value.media);
  return json + "}";
}

export function serializeDiffBlock(value: DiffBlock): string {
  return "{\"type\":\"diff\",\"path\":" + JSON.stringify(value.path) + ",\"oldText\":" + (value.oldText === null ? "null" : JSON.stringify(value.oldText)) + ",\"newText\":" + JSON.stringify(value.newText) + "}";
}

export function serializeTerminalBlock(value: TerminalBlock): string {
  return "{\"type\":\"terminal\",\"terminalId\":" + JSON.stringify(value.terminalId) + "}";
}

export function serializeSessionMode(value: SessionMode): string {
  let json = "{\"modeId\":" + JSON.stringify(value.modeId) + ",\"name\":" + JSON.stringify(value.name);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  return json + "}";
}

export function serializeSessionOptionChoice(value: SessionOptionChoice): string {
  let json = "{\"value\":" + JSON.stringify(value.value) + ",\"name\":" + JSON.stringify(value.name);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.group !== undefined) json += ",\"group\":" + JSON.stringify(value.group);
  return json + "}";
}

export function serializeProgramFile(value: ProgramFile): string {
  let json = "{\"path\":" + JSON.stringify(value.path) + ",\"lines\":" + (JSON.stringify(value.lines) ?? "null");
  if (value.isShortened !== undefined) json += ",\"isShortened\":" + value.isShortened;
  return json + "}";
}

export function serializeModelRetry(value: ModelRetry): string {
  let json = "{\"reason\":\"" + value.reason + "\",\"retryAt\":" + jsonNumber(value.retryAt);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

export function serializeHistoryToolCall(value: HistoryToolCall): string {
  let json = "{\"toolCallId\":" + JSON.stringify(value.toolCallId) + ",\"toolName\":" + JSON.stringify(value.toolName) + ",\"status\":\"" + value.status + "\"";
  if (value.title !== undefined) json += ",\"title\":" + JSON.stringify(value.title);
  if (value.inBackground !== undefined) json += ",\"inBackground\":" + value.inBackground;
  return json + "}";
}

export function serializePatchOperation(value: PatchOperation): string {
  let json = "{\"op\":\"" + value.op + "\",\"path\":" + JSON.stringify(value.path);
  if (value.value !== undefined) json += ",\"value\":" + (JSON.stringify(value.value) ?? "null");
  return json + "}";
}

export function serializePullRequestComment(value: PullRequestComment): string {
  let json = "{\"author\":" + JSON.stringify(value.author) + ",\"body\":" + JSON.stringify(value.body);
  if (value.isBot !== undefined) json += ",\"isBot\":" + value.isBot;
  return json + "}";
}

export function serializeTestChange(value: TestChange): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"change\":\"" + value.change + "\",\"removedTests\":" + (JSON.stringify(value.removedTests) ?? "null") + ",\"skippedTests\":" + (JSON.stringify(value.skippedTests) ?? "null") + "}";
}

export function serializeAttemptVerdict(value: AttemptVerdict): string {
  return "{\"existingTests\":\"" + value.existingTests + "\",\"ownTests\":\"" + value.ownTests + "\",\"othersTests\":" + writeAttemptVerdictOthersTests(value.othersTests) + "}";
}

export function serializeFindingTest(value: FindingTest): string {
  let json = "{\"path\":" + JSON.stringify(value.path) + ",\"source\":" + JSON.stringify(value.source);
  if (value.onWork !== undefined) json += ",\"onWork\":" + serializeFindingRun(value.onWork);
  if (value.onBase !== undefined) json += ",\"onBase\":" + serializeFindingRun(value.onBase);
  if (value.onFix !== undefined) json += ",\"onFix\":" + serializeFindingRun(value.onFix);
  return json + "}";
}

export function serializeTokenPricing(value: TokenPricing): string {
  let json = "";
  if (value.inputTokens !== undefined) json += ",\"inputTokens\":" + JSON.stringify(value.inputTokens);
  if (value.cachedInputTokens !== undefined) json += ",\"cachedInputTokens\":" + JSON.stringify(value.cachedInputTokens);
  if (value.cacheWriteTokens !== undefined) json += ",\"cacheWriteTokens\":" + JSON.stringify(value.cacheWriteTokens);
  if (value.outputTokens !== undefined) json += ",\"outputTokens\":" + JSON.stringify(value.outputTokens);
  return `{${json.slice(1)}}`;
}

export function serializeSandboxException(value: SandboxException): string {
  return "{\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"cause\":" + JSON.stringify(value.cause) + ",\"remedy\":" + JSON.stringify(value.remedy) + "}";
}

export function serializeModelChoice(value: ModelChoice): string {
  let json = "{\"model\":" + JSON.stringify(value.model);
  if (value.deployment !== undefined) json += ",\"deployment\":" + JSON.stringify(value.deployment);
  if (value.contextTokens !== undefined) json += ",\"contextTokens\":" + jsonNumber(value.contextTokens);
  if (value.outputTokens !== undefined) json += ",\"outputTokens\":" + jsonNumber(value.outputTokens);
  if (value.reasoningEffort !== undefined) json += ",\"reasoningEffort\":\"" + value.reasoningEffort + "\"";
  if (value.title !== undefined) json += ",\"title\":" + JSON.stringify(value.title);
  return json + "}";
}

export function serializeRoomHistory(value: RoomHistory): string {
  return "{\"enabled\":" + value.enabled + ",\"limit\":" + jsonNumber(value.limit) + "}";
}

export function serializeVisitorBudget(value: VisitorBudget): string {
  let json = "{\"maxTurnsPerDay\":" + jsonNumber(value.maxTurnsPerDay);
  if (value.maxCostPerDay !== undefined) json += ",\"maxCostPerDay\":" + JSON.stringify(value.maxCostPerDay);
  return json + "}";
}

export function serializeRoomAgentError(value: RoomAgentError): string {
  return "{\"code\":\"" + value.code + "\",\"message\":" + JSON.stringify(value.message) + ",\"at\":\"" + value.at + "\"}";
}

export function serializeMarkedText(value: MarkedText): string {
  return "{\"text\":" + JSON.stringify(value.text) + ",\"marked\":" + value.marked + "}";
}

export function serializeFacetCount(value: FacetCount): string {
  return "{\"value\":" + JSON.stringify(value.value) + ",\"count\":" + jsonNumber(value.count) + "}";
}

export function serializeWaitingTurnCount(value: WaitingTurnCount): string {
  return "{\"labels\":" + (JSON.stringify(value.labels) ?? "null") + ",\"count\":" + jsonNumber(value.count) + "}";
}

export function serializeGatewayReference(value: GatewayReference): string {
  return "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + "}";
}

export function serializeTakeoverReceiver(value: TakeoverReceiver): string {
  return "{\"id\":\"" + value.id + "\",\"name\":" + JSON.stringify(value.name) + ",\"count\":" + jsonNumber(value.count) + "}";
}

export function serializeSpendingLimit(value: SpendingLimit): string {
  let json = "";
  if (value.soft !== undefined) json += ",\"soft\":" + JSON.stringify(value.soft);
  if (value.hard !== undefined) json += ",\"hard\":" + JSON.stringify(value.hard);
  return `{${json.slice(1)}}`;
}

export function serializeScheduleTrigger(value: ScheduleTrigger): string {
  return "{\"type\":\"schedule\",\"cron\":" + JSON.stringify(value.cron) + ",\"timeZone\":" + JSON.stringify(value.timeZone) + "}";
}

export function serializeIntervalTrigger(value: IntervalTrigger): string {
  let json = "{\"type\":\"interval\",\"seconds\":" + jsonNumber(value.seconds);
  if (value.activeHours !== undefined) json += ",\"activeHours\":" + serializeActiveHours(value.activeHours);
  return json + "}";
}

export function serializeEventTrigger(value: EventTrigger): string {
  return "{\"type\":\"event\",\"types\":" + (JSON.stringify(value.types) ?? "null") + "}";
}

export function serializeWebhookTrigger(value: WebhookTrigger): string {
  let json = "{\"type\":\"webhook\",\"scheme\":\"" + value.scheme + "\"";
  if (value.conditions !== undefined) json += ",\"conditions\":" + `[${value.conditions.map(serializeWebhookCondition).join(",")}]`;
  return json + "}";
}

export function serializeAgentStep(value: AgentStep): string {
  let json = "{\"type\":\"agent\",\"name\":" + JSON.stringify(value.name) + ",\"prompt\":" + JSON.stringify(value.prompt);
  if (value.after !== undefined) json += ",\"after\":" + (JSON.stringify(value.after) ?? "null");
  if (value.agentType !== undefined) json += ",\"agentType\":" + JSON.stringify(value.agentType);
  if (value.continues !== undefined) json += ",\"continues\":" + JSON.stringify(value.continues);
  if (value.settings !== undefined) json += ",\"settings\":" + serializeSettingValues(value.settings);
  return json + "}";
}

export function serializeApprovalStep(value: ApprovalStep): string {
  let json = "{\"type\":\"approval\",\"name\":" + JSON.stringify(value.name) + ",\"question\":" + JSON.stringify(value.question);
  if (value.after !== undefined) json += ",\"after\":" + (JSON.stringify(value.after) ?? "null");
  if (value.withinHours !== undefined) json += ",\"withinHours\":" + jsonNumber(value.withinHours);
  return json + "}";
}

export function serializeAutomationLanding(value: AutomationLanding): string {
  let json = "{\"way\":\"" + value.way + "\"";
  if (value.maxRounds !== undefined) json += ",\"maxRounds\":" + jsonNumber(value.maxRounds);
  if (value.maxCost !== undefined) json += ",\"maxCost\":" + JSON.stringify(value.maxCost);
  if (value.maxMinutes !== undefined) json += ",\"maxMinutes\":" + jsonNumber(value.maxMinutes);
  if (value.reviewer !== undefined) json += ",\"reviewer\":" + JSON.stringify(value.reviewer);
  if (value.skipReview !== undefined) json += ",\"skipReview\":" + value.skipReview;
  if (value.changesTests !== undefined) json += ",\"changesTests\":" + (JSON.stringify(value.changesTests) ?? "null");
  if (value.stopBeforeMerge !== undefined) json += ",\"stopBeforeMerge\":" + value.stopBeforeMerge;
  if (value.allowNoChecks !== undefined) json += ",\"allowNoChecks\":" + value.allowNoChecks;
  if (value.bots !== undefined) json += ",\"bots\":" + (JSON.stringify(value.bots) ?? "null");
  return json + "}";
}

export function serializeTransferCount(value: TransferCount): string {
  return "{\"kind\":" + (JSON.stringify(value.kind) ?? "null") + ",\"done\":" + jsonNumber(value.done) + ",\"existing\":" + jsonNumber(value.existing) + ",\"failed\":" + jsonNumber(value.failed) + "}";
}

export function serializeArchivedMember(value: ArchivedMember): string {
  let json = "{\"userId\":" + JSON.stringify(value.userId) + ",\"role\":" + JSON.stringify(value.role);
  if (value.email !== undefined) json += ",\"email\":" + JSON.stringify(value.email);
  return json + "}";
}

export function serializeOmittedParts(value: OmittedParts): string {
  return "{\"reason\":" + JSON.stringify(value.reason) + ",\"count\":" + jsonNumber(value.count) + "}";
}

export function serializeFindingRun(value: FindingRun): string {
  let json = "{\"outcome\":\"" + value.outcome + "\",\"output\":" + JSON.stringify(value.output);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

export function serializeActiveHours(value: ActiveHours): string {
  let json = "{\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"timeZone\":" + JSON.stringify(value.timeZone);
  if (value.days !== undefined) json += ",\"days\":" + (JSON.stringify(value.days) ?? "null");
  return json + "}";
}

export function serializeWebhookCondition(value: WebhookCondition): string {
  return "{\"field\":" + JSON.stringify(value.field) + ",\"values\":" + (JSON.stringify(value.values) ?? "null") + "}";
}

function writeComparisonBase(value: {
  tests: readonly TestRun[];
}): string {
  return "{\"tests\":" + `[${value.tests.map(serializeTestRun).join(",")}]` + "}";
}

function writeLandingNewTests(value: {
  failWithoutChange: boolean;
  failures?: Count;
}): string {
  let json = "{\"failWithoutChange\":" + value.failWithoutChange;
  if (value.failures !== undefined) json += ",\"failures\":" + jsonNumber(value.failures);
  return json + "}";
}

function writeLandingRepaired(value: {
  from: GitObjectId;
  to: GitObjectId;
}): string {
  return "{\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + "}";
}

function writeLandingUnread(value: {
  from: GitObjectId;
  to: GitObjectId;
  tree: GitObjectId;
}): string {
  return "{\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"tree\":" + JSON.stringify(value.tree) + "}";
}

function writeTrustRequestAcceptance(value: {
  isTrusted?: boolean;
  acceptedVersions?: AcceptedVersions;
}): string {
  let json = "";
  if (value.isTrusted !== undefined) json += ",\"isTrusted\":" + value.isTrusted;
  if (value.acceptedVersions !== undefined) json += ",\"acceptedVersions\":" + (JSON.stringify(value.acceptedVersions) ?? "null");
  return `{${json.slice(1)}}`;
}

function writeAttemptVerdictOthersTests(value: {
  passed: Count;
  failed: Count;
  inconclusive: Count;
}): string {
  return "{\"passed\":" + jsonNumber(value.passed) + ",\"failed\":" + jsonNumber(value.failed) + ",\"inconclusive\":" + jsonNumber(value.inconclusive) + "}";
}

function logSessionState(value: LogBody<SessionState>, head: string): string {
  let json = "{\"type\":\"session_state\"" + head + ",\"status\":\"" + value.status + "\",\"previous\":\"" + value.previous + "\"";
  if (value.reason !== undefined) json += ",\"reason\":" + JSON.stringify(value.reason);
  return json + "}";
}

function logSessionRewound(value: LogBody<SessionRewound>, head: string): string {
  let json = "{\"type\":\"session_rewound\"" + head + ",\"fromTurnId\":\"" + value.fromTurnId + "\",\"afterSeq\":" + jsonNumber(value.afterSeq) + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.filesLeft !== undefined) json += ",\"filesLeft\":" + jsonNumber(value.filesLeft);
  if (value.pathsLeft !== undefined) json += ",\"pathsLeft\":" + (JSON.stringify(value.pathsLeft) ?? "null");
  if (value.checkpoint !== undefined) json += ",\"checkpoint\":" + JSON.stringify(value.checkpoint);
  return json + "}";
}

function logConversationStarted(value: LogBody<ConversationStarted>, head: string): string {
  let json = "{\"type\":\"conversation.started\"" + head + ",\"agentType\":" + JSON.stringify(value.agentType) + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.previousAgentType !== undefined) json += ",\"previousAgentType\":" + JSON.stringify(value.previousAgentType);
  if (value.takesOver !== undefined) json += ",\"takesOver\":\"" + value.takesOver + "\"";
  if (value.summary !== undefined) json += ",\"summary\":" + JSON.stringify(value.summary);
  return json + "}";
}

function logQueueUpdated(value: LogBody<QueueUpdated>, head: string): string {
  let json = "{\"type\":\"queue.updated\"" + head + ",\"order\":" + (JSON.stringify(value.order) ?? "null") + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.changed !== undefined) json += ",\"changed\":" + serializeChangedTurn(value.changed);
  if (value.withdrawn !== undefined) json += ",\"withdrawn\":\"" + value.withdrawn + "\"";
  return json + "}";
}

function logTurnStarted(value: LogBody<TurnStarted>, head: string): string {
  let json = "{\"type\":\"turn_started\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"text\":" + JSON.stringify(value.text) + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.clientTurnId !== undefined) json += ",\"clientTurnId\":" + JSON.stringify(value.clientTurnId);
  if (value.startedBy !== undefined) json += ",\"startedBy\":\"agent\"";
  if (value.writtenBy !== undefined) json += ",\"writtenBy\":\"gateway\"";
  if (value.attachments !== undefined) json += ",\"attachments\":" + `[${value.attachments.map(serializeMedia).join(",")}]`;
  if (value.frontEnd !== undefined) json += ",\"frontEnd\":" + serializeFrontEndPrompt(value.frontEnd);
  if (value.continues !== undefined) json += ",\"continues\":\"" + value.continues + "\"";
  if (value.pausedSince !== undefined) json += ",\"pausedSince\":" + jsonNumber(value.pausedSince);
  if (value.earlierTerminalTurns !== undefined) json += ",\"earlierTerminalTurns\":" + jsonNumber(value.earlierTerminalTurns);
  if (value.withdrawn !== undefined) json += ",\"withdrawn\":" + value.withdrawn;
  return json + "}";
}

function logTextDelta(value: LogBody<TextDelta>, head: string): string {
  let json = "{\"type\":\"text_delta\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"text\":" + JSON.stringify(value.text);
  if (value.messageId !== undefined) json += ",\"messageId\":" + JSON.stringify(value.messageId);
  if (value.media !== undefined) json += ",\"media\":" + serializeMedia(value.media);
  return json + "}";
}

function logTurnComplete(value: LogBody<TurnComplete>, head: string): string {
  let json = "{\"type\":\"turn_complete\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"finalText\":" + JSON.stringify(value.finalText) + ",\"stopReason\":\"" + value.stopReason + "\",\"usage\":" + serializeTurnUsage(value.usage);
  if (value.emptyReason !== undefined) json += ",\"emptyReason\":" + JSON.stringify(value.emptyReason);
  if (value.untakenGuidance !== undefined) json += ",\"untakenGuidance\":" + jsonNumber(value.untakenGuidance);
  if (value.background !== undefined) json += ",\"background\":" + `[${value.background.map(serializeBackgroundWork).join(",")}]`;
  return json + "}";
}

function logTurnStopped(value: LogBody<TurnStopped>, head: string): string {
  let json = "{\"type\":\"turn_stopped\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"partialText\":" + JSON.stringify(value.partialText) + ",\"usage\":" + serializeTurnUsage(value.usage);
  if (value.userId !== undefined) json += ",\"userId\":" + JSON.stringify(value.userId);
  if (value.withdrawn !== undefined) json += ",\"withdrawn\":" + value.withdrawn;
  if (value.untakenGuidance !== undefined) json += ",\"untakenGuidance\":" + jsonNumber(value.untakenGuidance);
  return json + "}";
}

function logTurnError(value: LogBody<TurnError>, head: string): string {
  let json = "{\"type\":\"turn_error\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"code\":\"" + value.code + "\",\"message\":" + JSON.stringify(value.message) + ",\"retryable\":" + value.retryable;
  if (value.usage !== undefined) json += ",\"usage\":" + serializeTurnUsage(value.usage);
  if (value.pause !== undefined) json += ",\"pause\":" + serializeSessionPause(value.pause);
  if (value.background !== undefined) json += ",\"background\":" + `[${value.background.map(serializeBackgroundWork).join(",")}]`;
  if (value.untakenGuidance !== undefined) json += ",\"untakenGuidance\":" + jsonNumber(value.untakenGuidance);
  return json + "}";
}

function logSteered(value: LogBody<Steered>, head: string): string {
  return "{\"type\":\"steered\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"content\":" + JSON.stringify(value.content) + ",\"userId\":" + JSON.stringify(value.userId) + "}";
}

function logThinkingStart(value: LogBody<ThinkingStart>, head: string): string {
  return "{\"type\":\"thinking.start\"" + head + ",\"turnId\":\"" + value.turnId + "\"}";
}

function logThinkingProgress(value: LogBody<ThinkingProgress>, head: string): string {
  return "{\"type\":\"thinking.progress\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"text\":" + JSON.stringify(value.text) + "}";
}

function logThinkingComplete(value: LogBody<ThinkingComplete>, head: string): string {
  return "{\"type\":\"thinking.complete\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"text\":" + JSON.stringify(value.text) + "}";
}

function logToolCallStart(value: LogBody<ToolCallStart>, head: string): string {
  let json = "{\"type\":\"tool_call_start\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"toolCallId\":" + JSON.stringify(value.toolCallId) + ",\"toolName\":" + JSON.stringify(value.toolName);
  if (value.title !== undefined) json += ",\"title\":" + JSON.stringify(value.title);
  if (value.kind !== undefined) json += ",\"kind\":\"" + value.kind + "\"";
  if (value.parentToolCallId !== undefined) json += ",\"parentToolCallId\":" + JSON.stringify(value.parentToolCallId);
  return json + "}";
}

function logToolCallDelta(value: LogBody<ToolCallDelta>, head: string): string {
  return "{\"type\":\"tool_call_delta\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"toolCallId\":" + JSON.stringify(value.toolCallId) + ",\"delta\":" + JSON.stringify(value.delta) + "}";
}

function logToolCall(value: LogBody<ToolCall>, head: string): string {
  let json = "{\"type\":\"tool_call\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"toolCallId\":" + JSON.stringify(value.toolCallId) + ",\"toolName\":" + JSON.stringify(value.toolName) + ",\"input\":" + (JSON.stringify(value.input) ?? "null");
  if (value.locations !== undefined) json += ",\"locations\":" + `[${value.locations.map(serializeToolLocation).join(",")}]`;
  return json + "}";
}

function logToolCallUpdate(value: LogBody<ToolCallUpdate>, head: string): string {
  let json = "{\"type\":\"tool_call_update\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"toolCallId\":" + JSON.stringify(value.toolCallId);
  if (value.title !== undefined) json += ",\"title\":" + JSON.stringify(value.title);
  if (value.kind !== undefined) json += ",\"kind\":\"" + value.kind + "\"";
  if (value.status !== undefined) json += ",\"status\":\"" + value.status + "\"";
  if (value.input !== undefined) json += ",\"input\":" + (JSON.stringify(value.input) ?? "null");
  if (value.locations !== undefined) json += ",\"locations\":" + `[${value.locations.map(serializeToolLocation).join(",")}]`;
  if (value.content !== undefined) json += ",\"content\":" + `[${value.content.map(serializeToolContent).join(",")}]`;
  if (value.output !== undefined) json += ",\"output\":" + (JSON.stringify(value.output) ?? "null");
  if (value.allowedByRule !== undefined) json += ",\"allowedByRule\":" + value.allowedByRule;
  return json + "}";
}

function logToolResult(value: LogBody<ToolResult>, head: string): string {
  let json = "{\"type\":\"tool_result\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"toolCallId\":" + JSON.stringify(value.toolCallId) + ",\"output\":" + (JSON.stringify(value.output) ?? "null");
  if (value.content !== undefined) json += ",\"content\":" + `[${value.content.map(serializeToolContent).join(",")}]`;
  if (value.durationMs !== undefined) json += ",\"durationMs\":" + jsonNumber(value.durationMs);
  if (value.inBackground !== undefined) json += ",\"inBackground\":" + value.inBackground;
  return json + "}";
}

function logToolError(value: LogBody<ToolError>, head: string): string {
  let json = "{\"type\":\"tool_error\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"toolCallId\":" + JSON.stringify(value.toolCallId) + ",\"message\":" + JSON.stringify(value.message);
  if (value.interrupted !== undefined) json += ",\"interrupted\":" + value.interrupted;
  return json + "}";
}

function logQuestionRequested(value: LogBody<QuestionRequested>, head: string): string {
  let json = "{\"type\":\"question_requested\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"requestId\":" + JSON.stringify(value.requestId) + ",\"question\":" + JSON.stringify(value.question);
  if (value.fields !== undefined) json += ",\"fields\":" + (JSON.stringify(value.fields) ?? "null");
  if (value.options !== undefined) json += ",\"options\":" + `[${value.options.map(serializeQuestionOption).join(",")}]`;
  if (value.toolCallId !== undefined) json += ",\"toolCallId\":" + JSON.stringify(value.toolCallId);
  return json + "}";
}

function logPermissionRequested(value: LogBody<PermissionRequested>, head: string): string {
  let json = "{\"type\":\"permission_requested\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"requestId\":" + JSON.stringify(value.requestId) + ",\"title\":" + JSON.stringify(value.title) + ",\"options\":" + `[${value.options.map(serializePermissionOption).join(",")}]`;
  if (value.toolCallId !== undefined) json += ",\"toolCallId\":" + JSON.stringify(value.toolCallId);
  if (value.toolName !== undefined) json += ",\"toolName\":" + JSON.stringify(value.toolName);
  if (value.kind !== undefined) json += ",\"kind\":\"" + value.kind + "\"";
  if (value.input !== undefined) json += ",\"input\":" + (JSON.stringify(value.input) ?? "null");
  if (value.locations !== undefined) json += ",\"locations\":" + `[${value.locations.map(serializeToolLocation).join(",")}]`;
  if (value.content !== undefined) json += ",\"content\":" + `[${value.content.map(serializeToolContent).join(",")}]`;
  return json + "}";
}

function logQuestionAnswered(value: LogBody<QuestionAnswered>, head: string): string {
  let json = "{\"type\":\"question_answered\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"requestId\":" + JSON.stringify(value.requestId) + ",\"dismissed\":" + value.dismissed + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.answers !== undefined) json += ",\"answers\":" + (JSON.stringify(value.answers) ?? "null");
  return json + "}";
}

function logApprovalResolved(value: LogBody<ApprovalResolved>, head: string): string {
  let json = "{\"type\":\"approval_resolved\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"requestId\":" + JSON.stringify(value.requestId) + ",\"approved\":" + value.approved + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.optionId !== undefined) json += ",\"optionId\":" + JSON.stringify(value.optionId);
  if (value.byPolicy !== undefined) json += ",\"byPolicy\":" + value.byPolicy;
  return json + "}";
}

function logTerminalStream(value: LogBody<TerminalStream>, head: string): string {
  let json = "{\"type\":\"terminal.stream\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"terminalId\":" + JSON.stringify(value.terminalId) + ",\"stream\":\"" + value.stream + "\",\"data\":" + JSON.stringify(value.data);
  if (value.toolCallId !== undefined) json += ",\"toolCallId\":" + JSON.stringify(value.toolCallId);
  return json + "}";
}

function logTerminalComplete(value: LogBody<TerminalComplete>, head: string): string {
  let json = "{\"type\":\"terminal.complete\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"terminalId\":" + JSON.stringify(value.terminalId);
  if (value.toolCallId !== undefined) json += ",\"toolCallId\":" + JSON.stringify(value.toolCallId);
  if (value.exitCode !== undefined) json += ",\"exitCode\":" + jsonNumber(value.exitCode);
  if (value.signal !== undefined) json += ",\"signal\":" + JSON.stringify(value.signal);
  return json + "}";
}

function logSandboxProvisioning(value: LogBody<SandboxProvisioning>, head: string): string {
  let json = "{\"type\":\"sandbox.provisioning\"" + head + ",\"sandboxId\":" + JSON.stringify(value.sandboxId);
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

function logSandboxInit(value: LogBody<SandboxInit>, head: string): string {
  let json = "{\"type\":\"sandbox.init\"" + head + ",\"sandboxId\":" + JSON.stringify(value.sandboxId);
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

function logSandboxRemoved(value: LogBody<SandboxRemoved>, head: string): string {
  let json = "{\"type\":\"sandbox.removed\"" + head + ",\"sandboxId\":" + JSON.stringify(value.sandboxId);
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

function logPlanUpdated(value: LogBody<PlanUpdated>, head: string): string {
  return "{\"type\":\"plan.updated\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"entries\":" + `[${value.entries.map(serializePlanEntry).join(",")}]` + "}";
}

function logCommandsUpdated(value: LogBody<CommandsUpdated>, head: string): string {
  return "{\"type\":\"commands.updated\"" + head + ",\"commands\":" + `[${value.commands.map(serializeAgentCommand).join(",")}]` + "}";
}

function logSettingsUpdated(value: LogBody<SettingsUpdated>, head: string): string {
  let json = "{\"type\":\"settings.updated\"" + head + ",\"modes\":" + (value.modes === null ? "null" : serializeSessionModes(value.modes)) + ",\"options\":" + `[${value.options.map(serializeSessionOption).join(",")}]`;
  if (value.account !== undefined) json += ",\"account\":" + serializeAgentAccount(value.account);
  if (value.userId !== undefined) json += ",\"userId\":" + JSON.stringify(value.userId);
  if (value.chosen !== undefined) json += ",\"chosen\":" + serializeSettingValues(value.chosen);
  if (value.isReset !== undefined) json += ",\"isReset\":" + value.isReset;
  return json + "}";
}

function logUsageUpdated(value: LogBody<UsageUpdated>, head: string): string {
  let json = "{\"type\":\"usage.updated\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"inputTokens\":" + jsonNumber(value.inputTokens) + ",\"outputTokens\":" + jsonNumber(value.outputTokens);
  if (value.cachedInputTokens !== undefined) json += ",\"cachedInputTokens\":" + jsonNumber(value.cachedInputTokens);
  if (value.cacheWriteTokens !== undefined) json += ",\"cacheWriteTokens\":" + jsonNumber(value.cacheWriteTokens);
  if (value.models !== undefined) json += ",\"models\":" + `[${value.models.map(serializeModelUsage).join(",")}]`;
  if (value.cost !== undefined) json += ",\"cost\":" + serializeCost(value.cost);
  if (value.context !== undefined) json += ",\"context\":" + serializeContextSize(value.context);
  if (value.meteredByProxy !== undefined) json += ",\"meteredByProxy\":" + value.meteredByProxy;
  if (value.creditsReserved !== undefined) json += ",\"creditsReserved\":" + JSON.stringify(value.creditsReserved);
  if (value.creditsSpent !== undefined) json += ",\"creditsSpent\":" + JSON.stringify(value.creditsSpent);
  if (value.unchargedCredits !== undefined) json += ",\"unchargedCredits\":" + JSON.stringify(value.unchargedCredits);
  return json + "}";
}

function logFileChanged(value: LogBody<FileChanged>, head: string): string {
  let json = "{\"type\":\"file_changed\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"path\":" + JSON.stringify(value.path) + ",\"iteration\":" + jsonNumber(value.iteration) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + ",\"change\":\"" + value.change + "\"";
  if (value.mode !== undefined) json += ",\"mode\":\"" + value.mode + "\"";
  if (value.baseline !== undefined) json += ",\"baseline\":" + serializeFileBaseline(value.baseline);
  if (value.earlier !== undefined) json += ",\"earlier\":\"" + value.earlier + "\"";
  if (value.formerPermissions !== undefined) json += ",\"formerPermissions\":" + jsonNumber(value.formerPermissions);
  return json + "}";
}

function logFileRestored(value: LogBody<FileRestored>, head: string): string {
  let json = "{\"type\":\"file_restored\"" + head + ",\"path\":" + JSON.stringify(value.path) + ",\"iteration\":" + jsonNumber(value.iteration) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + ",\"change\":\"" + value.change + "\",\"userId\":" + JSON.stringify(value.userId);
  if (value.mode !== undefined) json += ",\"mode\":\"" + value.mode + "\"";
  if (value.baseline !== undefined) json += ",\"baseline\":" + serializeFileBaseline(value.baseline);
  return json + "}";
}

function logFileSaved(value: LogBody<FileSaved>, head: string): string {
  let json = "{\"type\":\"file_saved\"" + head + ",\"path\":" + JSON.stringify(value.path) + ",\"iteration\":" + jsonNumber(value.iteration) + ",\"size\":" + jsonNumber(value.size) + ",\"hash\":" + JSON.stringify(value.hash) + ",\"change\":\"" + value.change + "\",\"userId\":" + JSON.stringify(value.userId);
  if (value.mode !== undefined) json += ",\"mode\":\"" + value.mode + "\"";
  if (value.baseline !== undefined) json += ",\"baseline\":" + serializeFileBaseline(value.baseline);
  return json + "}";
}

function logFilesSkipped(value: LogBody<FilesSkipped>, head: string): string {
  return "{\"type\":\"files_skipped\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"count\":" + jsonNumber(value.count) + ",\"reason\":" + (JSON.stringify(value.reason) ?? "null") + "}";
}

function logCheckpointCreated(value: LogBody<CheckpointCreated>, head: string): string {
  let json = "{\"type\":\"checkpoint.created\"" + head + ",\"moment\":\"" + value.moment + "\",\"checkpoint\":" + JSON.stringify(value.checkpoint) + ",\"tree\":" + JSON.stringify(value.tree) + ",\"head\":" + (value.head === null ? "null" : JSON.stringify(value.head));
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.branch !== undefined) json += ",\"branch\":" + JSON.stringify(value.branch);
  if (value.skipped !== undefined) json += ",\"skipped\":" + `[${value.skipped.map(serializeSkippedPath).join(",")}]`;
  if (value.changedPaths !== undefined) json += ",\"changedPaths\":" + (JSON.stringify(value.changedPaths) ?? "null");
  return json + "}";
}

function logCheckpointFailed(value: LogBody<CheckpointFailed>, head: string): string {
  let json = "{\"type\":\"checkpoint.failed\"" + head + ",\"message\":" + JSON.stringify(value.message);
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  return json + "}";
}

function logFilesLost(value: LogBody<FilesLost>, head: string): string {
  let json = "{\"type\":\"files_lost\"" + head + ",\"afterSeq\":" + jsonNumber(value.afterSeq);
  if (value.storedAt !== undefined) json += ",\"storedAt\":" + jsonNumber(value.storedAt);
  if (value.lostEvents !== undefined) json += ",\"lostEvents\":" + jsonNumber(value.lostEvents);
  return json + "}";
}

function logFilesUnstored(_value: LogBody<FilesUnstored>, head: string): string {
  return "{\"type\":\"files_unstored\"" + head + "}";
}

function logFilesStored(_value: LogBody<FilesStored>, head: string): string {
  return "{\"type\":\"files_stored\"" + head + "}";
}

function logChangesDiscarded(value: LogBody<ChangesDiscarded>, head: string): string {
  let json = "{\"type\":\"changes.discarded\"" + head + ",\"discardId\":\"" + value.discardId + "\",\"path\":" + JSON.stringify(value.path) + ",\"before\":" + JSON.stringify(value.before) + ",\"after\":" + JSON.stringify(value.after) + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.oldPath !== undefined) json += ",\"oldPath\":" + JSON.stringify(value.oldPath);
  if (value.hunk !== undefined) json += ",\"hunk\":" + serializeHunkRange(value.hunk);
  if (value.landingId !== undefined) json += ",\"landingId\":\"" + value.landingId + "\"";
  return json + "}";
}

function logChangesRestored(value: LogBody<ChangesRestored>, head: string): string {
  return "{\"type\":\"changes.restored\"" + head + ",\"discardId\":\"" + value.discardId + "\",\"path\":" + JSON.stringify(value.path) + ",\"userId\":" + JSON.stringify(value.userId) + "}";
}

function logCommitCreated(value: LogBody<CommitCreated>, head: string): string {
  let json = "{\"type\":\"commit.created\"" + head + ",\"commit\":" + JSON.stringify(value.commit) + ",\"subject\":" + JSON.stringify(value.subject) + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.doneBy !== undefined) json += ",\"doneBy\":\"gateway\"";
  return json + "}";
}

function logBranchUpdated(value: LogBody<BranchUpdated>, head: string): string {
  let json = "{\"type\":\"branch.updated\"" + head + ",\"commit\":" + JSON.stringify(value.commit) + ",\"how\":\"" + value.how + "\",\"hasConflicts\":" + value.hasConflicts + ",\"userId\":" + JSON.stringify(value.userId);
  if (value.branch !== undefined) json += ",\"branch\":" + JSON.stringify(value.branch);
  if (value.doneBy !== undefined) json += ",\"doneBy\":\"gateway\"";
  return json + "}";
}

function logCommitDelivered(value: LogBody<CommitDelivered>, head: string): string {
  let json = "{\"type\":\"commit.delivered\"" + head + ",\"commit\":" + JSON.stringify(value.commit) + ",\"how\":\"" + value.how + "\",\"userId\":" + JSON.stringify(value.userId);
  if (value.branch !== undefined) json += ",\"branch\":" + JSON.stringify(value.branch);
  if (value.doneBy !== undefined) json += ",\"doneBy\":\"gateway\"";
  return json + "}";
}

function logPullRequestUpdated(value: LogBody<PullRequestUpdated>, head: string): string {
  return "{\"type\":\"pull_request.updated\"" + head + ",\"pullRequest\":" + serializeSessionPullRequest(value.pullRequest) + "}";
}

function logProcessStarted(value: LogBody<ProcessStarted>, head: string): string {
  return "{\"type\":\"process.started\"" + head + ",\"processId\":\"" + value.processId + "\",\"purpose\":" + (JSON.stringify(value.purpose) ?? "null") + ",\"command\":" + JSON.stringify(value.command) + "}";
}

function logProcessOutput(value: LogBody<ProcessOutput>, head: string): string {
  return "{\"type\":\"process.output\"" + head + ",\"processId\":\"" + value.processId + "\",\"data\":" + JSON.stringify(value.data) + "}";
}

function logProcessExited(value: LogBody<ProcessExited>, head: string): string {
  let json = "{\"type\":\"process.exited\"" + head + ",\"processId\":\"" + value.processId + "\",\"exitCode\":" + (value.exitCode === null ? "null" : jsonNumber(value.exitCode));
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

function logAgentRetrying(value: LogBody<AgentRetrying>, head: string): string {
  let json = "{\"type\":\"agent.retrying\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"reason\":\"" + value.reason + "\",\"retryAt\":" + jsonNumber(value.retryAt);
  if (value.message !== undefined) json += ",\"message\":" + JSON.stringify(value.message);
  return json + "}";
}

function logAgentStarting(value: LogBody<AgentStarting>, head: string): string {
  let json = "{\"type\":\"agent.starting\"" + head + ",\"elapsedMs\":" + jsonNumber(value.elapsedMs);
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.output !== undefined) json += ",\"output\":" + JSON.stringify(value.output);
  if (value.isWaiting !== undefined) json += ",\"isWaiting\":" + value.isWaiting;
  if (value.workerLabels !== undefined) json += ",\"workerLabels\":" + (JSON.stringify(value.workerLabels) ?? "null");
  return json + "}";
}

function logContextRestored(value: LogBody<ContextRestored>, head: string): string {
  let json = "{\"type\":\"context.restored\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"how\":\"" + value.how + "\",\"messages\":" + jsonNumber(value.messages);
  if (value.leftOut !== undefined) json += ",\"leftOut\":" + jsonNumber(value.leftOut);
  if (value.reason !== undefined) json += ",\"reason\":" + JSON.stringify(value.reason);
  if (value.isIntended !== undefined) json += ",\"isIntended\":" + value.isIntended;
  return json + "}";
}

function logSubagentText(value: LogBody<SubagentText>, head: string): string {
  return "{\"type\":\"subagent.text\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"parentToolCallId\":" + JSON.stringify(value.parentToolCallId) + ",\"kind\":\"" + value.kind + "\",\"text\":" + JSON.stringify(value.text) + "}";
}

function logAgentNotice(value: LogBody<AgentNotice>, head: string): string {
  let json = "{\"type\":\"agent.notice\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"severity\":\"" + value.severity + "\",\"title\":" + JSON.stringify(value.title);
  if (value.description !== undefined) json += ",\"description\":" + JSON.stringify(value.description);
  if (value.code !== undefined) json += ",\"code\":" + JSON.stringify(value.code);
  if (value.host !== undefined) json += ",\"host\":" + JSON.stringify(value.host);
  if (value.isGrantable !== undefined) json += ",\"isGrantable\":" + value.isGrantable;
  if (value.consent !== undefined) json += ",\"consent\":" + serializeTrustRequest(value.consent);
  return json + "}";
}

function logSandboxLimitExceeded(value: LogBody<SandboxLimitExceeded>, head: string): string {
  let json = "{\"type\":\"sandbox.limit_exceeded\"" + head + ",\"resource\":\"" + value.resource + "\",\"limit\":" + jsonNumber(value.limit) + ",\"killed\":\"" + value.killed + "\",\"setting\":" + JSON.stringify(value.setting) + ",\"message\":" + JSON.stringify(value.message);
  if (value.turnId !== undefined) json += ",\"turnId\":\"" + value.turnId + "\"";
  if (value.program !== undefined) json += ",\"program\":" + JSON.stringify(value.program);
  return json + "}";
}

function logMcpServerFailed(value: LogBody<McpServerFailed>, head: string): string {
  let json = "{\"type\":\"mcp_server.failed\"" + head + ",\"turnId\":\"" + value.turnId + "\",\"name\":" + JSON.stringify(value.name) + ",\"reason\":" + JSON.stringify(value.reason);
  if (value.needsConnection !== undefined) json += ",\"needsConnection\":" + value.needsConnection;
  return json + "}";
}

function logComparisonUpdated(value: LogBody<ComparisonUpdated>, head: string): string {
  return "{\"type\":\"comparison.updated\"" + head + ",\"comparisonId\":\"" + value.comparisonId + "\",\"state\":\"" + value.state + "\"}";
}

function logReviewUpdated(value: LogBody<ReviewUpdated>, head: string): string {
  return "{\"type\":\"review.updated\"" + head + ",\"reviewId\":\"" + value.reviewId + "\",\"state\":\"" + value.state + "\"}";
}

function logTestsUpdated(value: LogBody<TestsUpdated>, head: string): string {
  return "{\"type\":\"tests.updated\"" + head + ",\"status\":\"" + value.status + "\"}";
}

function logLandingUpdated(value: LogBody<LandingUpdated>, head: string): string {
  return "{\"type\":\"landing.updated\"" + head + ",\"landing\":" + serializeLandingStatus(value.landing) + "}";
}

/** A durable event without the fields added by the log. */
export type DurableEventBody = LogBody<DurableEvent>;

/**
 * Writes a durable event as JSON.
 *
 * @param head the fields added by the log, serialized by `logHead`
 */
export function serializeDurable(event: DurableEventBody, head: string): string {
  switch (event.type) {
    case "session_state":
      return logSessionState(event, head);
    case "session_rewound":
      return logSessionRewound(event, head);
    case "conversation.started":
      return logConversationStarted(event, head);
    case "queue.updated":
      return logQueueUpdated(event, head);
    case "turn_started":
      return logTurnStarted(event, head);
    case "text_delta":
      return logTextDelta(event, head);
    case "turn_complete":
      return logTurnComplete(event, head);
    case "turn_stopped":
      return logTurnStopped(event, head);
    case "turn_error":
      return logTurnError(event, head);
    case "steered":
      return logSteered(event, head);
    case "thinking.start":
      return logThinkingStart(event, head);
    case "thinking.progress":
      return logThinkingProgress(event, head);
    case "thinking.complete":
      return logThinkingComplete(event, head);
    case "tool_call_start":
      return logToolCallStart(event, head);
    case "tool_call_delta":
      return logToolCallDelta(event, head);
    case "tool_call":
      return logToolCall(event, head);
    case "tool_call_update":
      return logToolCallUpdate(event, head);
    case "tool_result":
      return logToolResult(event, head);
    case "tool_error":
      return logToolError(event, head);
    case "question_requested":
      return logQuestionRequested(event, head);
    case "permission_requested":
      return logPermissionRequested(event, head);
    case "question_answered":
      return logQuestionAnswered(event, head);
    case "approval_resolved":
      return logApprovalResolved(event, head);
    case "terminal.stream":
      return logTerminalStream(event, head);
    case "terminal.complete":
      return logTerminalComplete(event, head);
    case "sandbox.provisioning":
      return logSandboxProvisioning(event, head);
    case "sandbox.init":
      return logSandboxInit(event, head);
    case "sandbox.removed":
      return logSandboxRemoved(event, head);
    case "plan.updated":
      return logPlanUpdated(event, head);
    case "commands.updated":
      return logCommandsUpdated(event, head);
    case "settings.updated":
      return logSettingsUpdated(event, head);
    case "usage.updated":
      return logUsageUpdated(event, head);
    case "file_changed":
      return logFileChanged(event, head);
    case "file_restored":
      return logFileRestored(event, head);
    case "file_saved":
      return logFileSaved(event, head);
    case "files_skipped":
      return logFilesSkipped(event, head);
    case "checkpoint.created":
      return logCheckpointCreated(event, head);
    case "checkpoint.failed":
      return logCheckpointFailed(event, head);
    case "files_lost":
      return logFilesLost(event, head);
    case "files_unstored":
      return logFilesUnstored(event, head);
    case "files_stored":
      return logFilesStored(event, head);
    case "changes.discarded":
      return logChangesDiscarded(event, head);
    case "changes.restored":
      return logChangesRestored(event, head);
    case "commit.created":
      return logCommitCreated(event, head);
    case "branch.updated":
      return logBranchUpdated(event, head);
    case "commit.delivered":
      return logCommitDelivered(event, head);
    case "pull_request.updated":
      return logPullRequestUpdated(event, head);
    case "process.started":
      return logProcessStarted(event, head);
    case "process.output":
      return logProcessOutput(event, head);
    case "process.exited":
      return logProcessExited(event, head);
    case "agent.retrying":
      return logAgentRetrying(event, head);
    case "agent.starting":
      return logAgentStarting(event, head);
    case "context.restored":
      return logContextRestored(event, head);
    case "subagent.text":
      return logSubagentText(event, head);
    case "agent.notice":
      return logAgentNotice(event, head);
    case "sandbox.limit_exceeded":
      return logSandboxLimitExceeded(event, head);
    case "mcp_server.failed":
      return logMcpServerFailed(event, head);
    case "comparison.updated":
      return logComparisonUpdated(event, head);
    case "review.updated":
      return logReviewUpdated(event, head);
    case "tests.updated":
      return logTestsUpdated(event, head);
    case "landing.updated":
      return logLandingUpdated(event, head);
    default:
      // A newer version has written it to the log, with the fields of the head.
      return JSON.stringify(event);
  }
}

/** Serializes the fields added by the log. */
export function logHead(sessionId: string, seq: number, ts: number): string {
  return `,"sessionId":"${sessionId}","seq":${seq},"ts":${ts}`;
}
