// Generated from spec/rest/*.tsp by `npm run generate`. Do not edit.

import type { ByteStream, ReceivedBytes, ReceivedFile } from "../runtime/operation-types.ts";
import type { WithDefaults } from "../runtime/handler-types.ts";

import type {
  AcceptedInvitation,
  ActivityPage,
  AgUiRun,
  AgUiRunIds,
  Agent,
  AgentCheck,
  AgentPage,
  AgentProgramPage,
  AgentProgramVersion,
  AgentSettings,
  AgentSettingsPatch,
  AgentSignIn,
  AgentSignInCode,
  AgentSignInRequest,
  AgentType,
  AnswerReceipt,
  ApiKey,
  ApiKeyId,
  ApiKeyPage,
  ApiKeyPatch,
  ApiKeyRotation,
  ApiKeyWithSecret,
  AttemptReference,
  AuditPage,
  Automation,
  AutomationId,
  AutomationPage,
  AutomationPatch,
  AutomationRunId,
  BranchName,
  BranchState,
  BranchUpdateReceipt,
  Budget,
  ChangedFilePage,
  CheckSelection,
  CommitReceipt,
  ComparedFilePage,
  Comparison,
  ComparisonEstimate,
  ComparisonEstimateRequest,
  ComparisonId,
  ComparisonPage,
  ComparisonSide,
  ComparisonState,
  ContentHash,
  ConversationReference,
  Count,
  Credential,
  CredentialName,
  CredentialPage,
  CreditBalance,
  CreditGrant,
  Cursor,
  Day,
  DeliveryReceipt,
  DeliveryWays,
  Device,
  DeviceId,
  DevicePage,
  DirectoryRules,
  DiscardId,
  DiscardReceipt,
  Draft,
  EnabledFlags,
  EntryOrder,
  Epoch,
  EventPage,
  Export,
  ExportPage,
  FeedbackSelection,
  FileContents,
  FileDiff,
  FileId,
  FileIterationPage,
  FileLink,
  FilePage,
  FileUsage,
  FileVersion,
  FindingsToDismiss,
  FindingsToSend,
  FlagSet,
  FolderPage,
  Fork,
  FreedStorage,
  GatewayClaimPage,
  GatewayId,
  GatewayPage,
  GatewayStatus,
  GitObjectId,
  GitReference,
  GithubBranchPage,
  GithubComment,
  GithubCommentPage,
  GithubIssue,
  GithubIssuePage,
  GithubNumber,
  GithubPullRequest,
  GithubPullRequestPage,
  GithubRepositoryPage,
  Guidance,
  Health,
  HoldingPage,
  HostAndPort,
  HostGrant,
  HostGrantPage,
  Identity,
  Import,
  ImportPage,
  InboxChange,
  InboxEntry,
  InboxItemId,
  InboxPage,
  Integration,
  IntegrationName,
  IntegrationPage,
  InvitationId,
  InvitationPage,
  InvitationToken,
  InvitationWithToken,
  Iteration,
  Job,
  JobId,
  JobPage,
  JobRetry,
  JobState,
  JobType,
  JournalPage,
  JournalPosition,
  KeyRotation,
  Landing,
  LandingApproval,
  LandingId,
  LandingJob,
  LandingPage,
  LandingRejection,
  LandingReview,
  LedgerEntryKind,
  LedgerPage,
  LimitChoice,
  McpAuthorization,
  McpAuthorizationResponse,
  McpConnection,
  McpConnectionPage,
  McpRequest,
  McpResponse,
  McpServer,
  McpServerConfig,
  McpServerName,
  McpServerPage,
  Member,
  MemberPage,
  MemberPatch,
  MessagePage,
  ModelList,
  ModelListRequest,
  NewAgent,
  NewAnswer,
  NewApiKey,
  NewAutomation,
  NewBranchUpdate,
  NewCommit,
  NewComparison,
  NewConversation,
  NewCredential,
  NewDelivery,
  NewDevice,
  NewDiscard,
  NewDraft,
  NewExport,
  NewFileLink,
  NewGithubComment,
  NewGithubIssue,
  NewGithubPullRequest,
  NewGrant,
  NewHostGrant,
  NewImport,
  NewIntegration,
  NewInvitation,
  NewKeyRotation,
  NewLanding,
  NewMember,
  NewPairingLink,
  NewProject,
  NewPush,
  NewRepository,
  NewReview,
  NewRole,
  NewRoom,
  NewRoomEvent,
  NewRoomToken,
  NewSession,
  NewSessionPreview,
  NewSessionProcess,
  NewSignInProvider,
  NewTenant,
  NewTurn,
  NewUndo,
  NewWebhook,
  NotificationSettings,
  NotificationTest,
  NotificationTestResult,
  OperatorStatus,
  OwnerInvitation,
  PairedDeviceId,
  PairedDevicePage,
  PairingLink,
  PathMatches,
  PathQuery,
  PauseEnd,
  PermissionRulePage,
  PlannedRuns,
  Preferences,
  PreferencesPatch,
  PrivateSessionPage,
  ProcessId,
  ProgramInstallation,
  Project,
  ProjectId,
  ProjectPage,
  ProjectPatch,
  ProviderDirectory,
  PullRequestFeedback,
  PullRequestMerge,
  PullRequestProposal,
  PushReceipt,
  QueuedTurnPatch,
  ReachableChannels,
  Readiness,
  RecordedRun,
  RecordedRunPage,
  Repository,
  RepositoryBranchPage,
  RepositoryId,
  RepositoryName,
  RepositoryOwner,
  RepositoryPage,
  RepositoryPatch,
  RepositoryUpstream,
  ResumableUpload,
  ResumableUploadPage,
  RetentionPreview,
  RetentionPreviewRequest,
  RetriedJobs,
  Review,
  ReviewEstimate,
  ReviewId,
  ReviewPage,
  ReviewerSelection,
  Rewind,
  RewindPreview,
  Rfc3339Time,
  RoleDefinition,
  RoleDefinitionPage,
  RoleName,
  Room,
  RoomAddress,
  RoomEventPage,
  RoomId,
  RoomPage,
  RoomParticipantPage,
  RoomPatch,
  RoomToken,
  RoomTokenRevocation,
  SavedFile,
  ScimToken,
  SearchActivity,
  SearchPage,
  SearchQuery,
  SearchSuggestions,
  SearchType,
  SentRoomEvent,
  Session,
  SessionFolder,
  SessionHostAccess,
  SessionId,
  SessionPage,
  SessionPatch,
  SessionPreview,
  SessionProcess,
  SessionProcessList,
  SessionPullRequest,
  SessionTestRun,
  SessionValueSet,
  SessionVisibility,
  Settings,
  SettingsPatch,
  SetupFile,
  SetupProposal,
  SignInProvider,
  SignInProviderName,
  SignInProviderPage,
  SignedInAgentPage,
  Skill,
  SkillContent,
  SkillId,
  SkillPage,
  SkillScope,
  StepDecision,
  StepName,
  StorageOverview,
  StorageToFree,
  StorageUsage,
  SummaryDraft,
  TakeoverMovePage,
  TakeoverPage,
  Tenant,
  TenantBudget,
  TenantId,
  TenantMcpServer,
  TenantMcpServerConfig,
  TenantMcpServerPage,
  TenantPage,
  TenantPatch,
  TenantPurge,
  TenantState,
  TestRun,
  TestRunId,
  ThreadReply,
  TransferProblemPage,
  TriggerPreview,
  TurnId,
  TurnQueue,
  TurnReceipt,
  TurnReference,
  TurnRequest,
  TurnResult,
  Upload,
  UploadedFile,
  UploadedFilePage,
  UsageGroup,
  UsagePage,
  UserId,
  UserName,
  Uuid,
  Webhook,
  WebhookDelivery,
  WebhookDeliveryId,
  WebhookDeliveryPage,
  WebhookDeliveryState,
  WebhookId,
  WebhookPage,
  WebhookPatch,
  WebhookWithSecret,
  WorkspacePath,
} from "./types.ts";

export interface AuditListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  type?: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  subject?: string;
  /** Originator of the entries, for example `user:{userId}`. */
  actor?: string;
  /** Earliest time. */
  from?: Rfc3339Time;
  /** Time before which the entries were written. */
  to?: Rfc3339Time;
  /** Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. */
  search?: string;
  /** Order of the page. Ignored for streams. */
  order: EntryOrder;
  /** If true, each entry has a `diff`. */
  diff: boolean;
  /** Continue a stream after this entry. */
  lastEventId?: JournalPosition;
}

export type AuditListResult = { status: 200; body: AuditPage } | { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface AuditExportInput {
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  type?: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  subject?: string;
  /** Originator of the entries, for example `user:{userId}`. */
  actor?: string;
  /** Earliest time. */
  from?: Rfc3339Time;
  /** Time before which the entries were written. */
  to?: Rfc3339Time;
  /** Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. */
  search?: string;
  /** File format: `jsonl` for JSON Lines, `csv` for spreadsheets. */
  format: "jsonl" | "csv";
}

export type AuditExportResult = { status: 200; contentType: "application/x-ndjson"; body: ByteStream } | { status: 200; contentType: "text/csv"; body: ByteStream };

export interface JournalListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  type?: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  subject?: string;
  /** Originator of the entries, for example `user:{userId}`. */
  actor?: string;
  /** Earliest time. */
  from?: Rfc3339Time;
  /** Time before which the entries were written. */
  to?: Rfc3339Time;
  /** Order of the page. Ignored for streams. */
  order: EntryOrder;
  /** Continue a stream after this entry. */
  lastEventId?: JournalPosition;
}

export type JournalListResult = { status: 200; body: JournalPage } | { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface SessionsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** If true, archived sessions are included. */
  includeArchived: boolean;
  /** Return only sessions of this project. */
  projectId?: ProjectId;
  /** Return only sessions whose name contains each word of this text. Case and accents do not matter. */
  query?: string;
  /** Return only sessions whose ID begins with this text, in any case. */
  idPrefix?: string;
}

export type SessionsListResult = { status: 200; body: SessionPage };

export interface SessionsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewSession, "name">;
}

export type SessionsCreateResult = { status: 201; body: Session; headers: { location: string; etag: string } };

export interface SessionsReadInput {
  sessionId: SessionId;
}

export type SessionsReadResult = { status: 200; body: Session; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface SessionsUpdateInput {
  sessionId: SessionId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: SessionPatch;
}

export type SessionsUpdateResult = { status: 200; body: Session; headers: { etag: string } };

export interface SessionsDeleteInput {
  sessionId: SessionId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionsDeleteResult = { status: 204 };

export interface SessionsArchiveInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionsArchiveResult = { status: 200; body: Session; headers: { etag: string } };

export interface SessionsUnarchiveInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionsUnarchiveResult = { status: 200; body: Session; headers: { etag: string } };

export interface SessionsMessagesInput {
  sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type SessionsMessagesResult = { status: 200; body: MessagePage };

export interface SessionsRunTurnInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewTurn, "whenBusy">;
}

export type SessionsRunTurnResult = { status: 202; body: TurnReceipt };

export interface SessionsStopInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionsStopResult = { status: 202; body: TurnReference };

export interface SessionsSteerInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: Guidance;
}

export type SessionsSteerResult = { status: 202; body: TurnReference };

export interface SessionsAnswerInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewAnswer, "dismissed">;
}

export type SessionsAnswerResult = { status: 202; body: AnswerReceipt };

export interface SessionsRewindInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<Rewind, "confirm">;
}

export type SessionsRewindResult = { status: 202; body: TurnReference };

export interface SessionsRestoreFileInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: FileVersion;
}

export type SessionsRestoreFileResult = { status: 202; body: FileVersion };

export interface SessionsEventsInput {
  sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Return only events after this sequence number. Ignored if `cursor` or `Last-Event-ID` is given. */
  afterSeq?: Count;
  /**
   * Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are
   * returned.
   */
  epoch?: Epoch;
  /** Sequence number of the last event that the client has received. An empty value is ignored. */
  lastEventId?: Count;
}

export type SessionsEventsResult = { status: 200; body: EventPage } | { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface SessionsExportInput {
  sessionId: SessionId;
  /** File format: `jsonl` for the event log, `markdown` for the conversation. */
  format: "jsonl" | "markdown";
}

export type SessionsExportResult = { status: 200; contentType: "application/x-ndjson"; body: ByteStream } | { status: 200; contentType: "text/markdown"; body: ByteStream };

export interface SessionsForkInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: Fork;
}

export type SessionsForkResult = { status: 201; body: Session; headers: { location: string; etag: string } };

export interface PreparedSessionPrepareInput {
  body: WithDefaults<NewSession, "name">;
}

export type PreparedSessionPrepareResult = { status: 204 };

export interface PreparedSessionDiscardInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type PreparedSessionDiscardResult = { status: 204 };

export interface TurnsRunInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with status 202 if the work has not ended. Repeat the request
   * with the same `Idempotency-Key` to wait again; the SDKs do so unless you set this header. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<TurnRequest, "whenBusy" | "maxCorrections" | "permissions" | "questions" | "timeLimitMs">;
}

export type TurnsRunResult = { status: 200; body: TurnResult } | { status: 202; body: TurnResult };

export interface ActivityListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** If true, the page contains only sessions that wait for an answer. Ignored for streams. */
  waiting: boolean;
  /** Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. */
  recent: number;
}

export type ActivityListResult = { status: 200; body: ActivityPage } | { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface AgUiThreadsRunInput {
  /** Agent type of the session. By default that of the project, or else the gateway's default agent. */
  agentType?: AgentType;
  /** Project of the session, which provides its defaults. */
  projectId?: ProjectId;
  /** Audience of a new session. By default `private`. */
  visibility?: SessionVisibility;
  body: AgUiRun;
}

export type AgUiThreadsRunResult = { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface AgUiRunInput {
  sessionId: SessionId;
  body: AgUiRun;
}

export type AgUiRunResult = { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface AgUiConnectInput {
  sessionId: SessionId;
  body: AgUiRunIds;
}

export type AgUiConnectResult = { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface McpSendInput {
  /** Version of MCP that the client speaks. */
  protocolVersion?: string;
  /** The `method` of the body, which clients repeat since version 2026-07-28. */
  mcpMethod?: string;
  /** Name of the tool in the body, which clients repeat since version 2026-07-28. */
  mcpName?: string;
  body: McpRequest;
}

export type McpSendResult = { status: 200; body: McpResponse } | { status: 202 };

export interface SessionInvitationsInviteInput {
  sessionId: SessionId;
  /** ID or email address of the member. */
  userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionInvitationsInviteResult = { status: 200; body: Session; headers: { etag: string } };

export interface SessionInvitationsUninviteInput {
  sessionId: SessionId;
  /** ID or email address of the member. */
  userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionInvitationsUninviteResult = { status: 204 };

export interface PrivateSessionsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type PrivateSessionsListResult = { status: 200; body: PrivateSessionPage };

export interface PrivateSessionsOpenInput {
  /** ID of the session. */
  privateSessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type PrivateSessionsOpenResult = { status: 200; body: Session; headers: { etag: string } };

export interface SessionQueueListInput {
  sessionId: SessionId;
}

export type SessionQueueListResult = { status: 200; body: TurnQueue };

export interface SessionQueueUpdateInput {
  sessionId: SessionId;
  turnId: TurnId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: QueuedTurnPatch;
}

export type SessionQueueUpdateResult = { status: 200; body: TurnReceipt };

export interface SessionQueueWithdrawInput {
  sessionId: SessionId;
  turnId: TurnId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionQueueWithdrawResult = { status: 204 };

export interface SessionPausesResumeInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: PauseEnd;
}

export type SessionPausesResumeResult = { status: 204 };

export interface SessionPausesStopInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionPausesStopResult = { status: 204 };

export interface LimitChoicesWriteInput {
  agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: LimitChoice;
}

export type LimitChoicesWriteResult = { status: 200; body: LimitChoice };

export interface SessionSettingsReadInput {
  sessionId: SessionId;
}

export type SessionSettingsReadResult = { status: 200; body: AgentSettings };

export interface SessionSettingsUpdateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: AgentSettingsPatch;
}

export type SessionSettingsUpdateResult = { status: 200; body: AgentSettings };

export interface SessionValuesReadInput {
  sessionId: SessionId;
}

export type SessionValuesReadResult = { status: 200; body: SessionValueSet; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface SessionValuesUpdateInput {
  sessionId: SessionId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: SessionValueSet;
}

export type SessionValuesUpdateResult = { status: 200; body: SessionValueSet; headers: { etag: string } };

export interface SessionFilesListInput {
  sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Path of the folder, relative to the workspace. Empty for the workspace itself. */
  path: WorkspacePath;
  /** Number of folder levels to list. 1 lists only the direct entries of the folder. */
  depth: number;
}

export type SessionFilesListResult = { status: 200; body: FilePage };

export interface SessionFilesFindInput {
  sessionId: SessionId;
  /** Text to search for. If it is empty, the top entries come first. */
  query: PathQuery;
}

export type SessionFilesFindResult = { status: 200; body: PathMatches };

export interface SessionFilesContentInput {
  sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  path: string;
}

export type SessionFilesContentResult = { status: 200; body: FileContents };

export interface SessionFilesDownloadInput {
  sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  path: string;
}

export type SessionFilesDownloadResult = { status: 200; contentType: "application/octet-stream"; body: ByteStream; headers: { etag: string; "content-disposition": string; "content-length": string } } | { status: 304; headers: { etag: string } };

export interface SessionFilesSaveInput {
  sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  path: string;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: ReceivedBytes;
}

export type SessionFilesSaveResult = { status: 200; body: SavedFile; headers: { etag: string } };

export interface SessionFilesHistoryInput {
  sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Path of the file, relative to the workspace. */
  path: string;
}

export type SessionFilesHistoryResult = { status: 200; body: FileIterationPage };

export interface SessionFilesAtInput {
  sessionId: SessionId;
  /** Iteration number of the version. */
  iteration: Iteration;
  /** Path of the file, relative to the workspace. */
  path: string;
}

export type SessionFilesAtResult = { status: 200; body: FileContents };

export interface SessionFilesKeptInput {
  sessionId: SessionId;
  hash: ContentHash;
}

export type SessionFilesKeptResult = { status: 200; contentType: "application/octet-stream"; body: ByteStream };

export interface SessionFoldersReadInput {
  sessionId: SessionId;
}

export type SessionFoldersReadResult = { status: 200; body: SessionFolder };

export interface SessionRewindsPreviewInput {
  sessionId: SessionId;
  /** First turn to rewind. */
  turnId: TurnId;
}

export type SessionRewindsPreviewResult = { status: 200; body: RewindPreview };

export interface SessionConversationsStartInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewConversation;
}

export type SessionConversationsStartResult = { status: 202; body: ConversationReference };

export interface SessionConversationsSummarizeInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
}

export type SessionConversationsSummarizeResult = { status: 200; body: SummaryDraft };

export interface SessionPreviewsCreateInput {
  sessionId: SessionId;
  body: NewSessionPreview;
}

export type SessionPreviewsCreateResult = { status: 201; body: SessionPreview };

export interface SessionProcessesListInput {
  sessionId: SessionId;
}

export type SessionProcessesListResult = { status: 200; body: SessionProcessList };

export interface SessionProcessesCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewSessionProcess, "columns" | "rows">;
}

export type SessionProcessesCreateResult = { status: 201; body: SessionProcess };

export interface SessionProcessesDeleteInput {
  sessionId: SessionId;
  processId: ProcessId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionProcessesDeleteResult = { status: 204 };

export interface RepositoriesListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type RepositoriesListResult = { status: 200; body: RepositoryPage };

export interface RepositoriesCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: NewRepository;
}

export type RepositoriesCreateResult = { status: 201; body: Repository; headers: { location: string; etag: string } };

export interface RepositoriesReadInput {
  repositoryId: RepositoryId;
}

export type RepositoriesReadResult = { status: 200; body: Repository; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface RepositoriesUpdateInput {
  repositoryId: RepositoryId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: RepositoryPatch;
}

export type RepositoriesUpdateResult = { status: 200; body: Repository; headers: { etag: string } };

export interface RepositoriesDeleteInput {
  repositoryId: RepositoryId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type RepositoriesDeleteResult = { status: 204 };

export interface RepositoriesBranchesInput {
  repositoryId: RepositoryId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Whether to add the branches of a folder's remotes as last fetched, such as `origin/login`. Only development mode has them. */
  includeRemote: boolean;
}

export type RepositoriesBranchesResult = { status: 200; body: RepositoryBranchPage };

export interface RepositoriesUpstreamInput {
  repositoryId: RepositoryId;
}

export type RepositoriesUpstreamResult = { status: 200; body: RepositoryUpstream };

export interface RepositoriesFindFilesInput {
  repositoryId: RepositoryId;
  /** Text to search for. If it is empty, the top entries come first. */
  query: PathQuery;
  /** Branch or tag to search. By default the default branch. */
  ref?: GitReference;
  /** Whether to search the working files of a folder, with its untracked files. Fails with `INVALID_MESSAGE` for a URL, or with `ref`. */
  includeUncommitted: boolean;
}

export type RepositoriesFindFilesResult = { status: 200; body: PathMatches };

export interface FoldersListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Absolute path of the folder whose folders are listed. Without it, the tenant's roots are listed: none if it may register no folders. */
  path?: string;
}

export type FoldersListResult = { status: 200; body: FolderPage };

export interface RepositorySetupsProposeInput {
  repositoryId: RepositoryId;
  /**
   * Branch or tag to read, or at least 12 digits of a commit that the gateway has fetched, such as that of a pull request. By default the
   * working files of a folder, or the default branch of a URL.
   */
  ref?: GitReference;
  /** Omits `consent` if this agent needs none, for example because it already trusts the folder. By default all agents of the tenant count. */
  agentType?: AgentType;
}

export type RepositorySetupsProposeResult = { status: 200; body: SetupProposal };

export interface RepositorySetupsStoreInput {
  repositoryId: RepositoryId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type RepositorySetupsStoreResult = { status: 200; body: SetupFile };

export interface PermissionRulesListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type PermissionRulesListResult = { status: 200; body: PermissionRulePage };

export interface PermissionRulesDeleteInput {
  /** ID of the rule. */
  ruleId: Uuid;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type PermissionRulesDeleteResult = { status: 204 };

export interface SessionHostGrantsReadInput {
  sessionId: SessionId;
  /** Limits the answer to this host. */
  host?: HostAndPort;
}

export type SessionHostGrantsReadResult = { status: 200; body: SessionHostAccess };

export interface SessionHostGrantsCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewHostGrant;
}

export type SessionHostGrantsCreateResult = { status: 201; body: HostGrant };

export interface SessionHostGrantsDeleteInput {
  sessionId: SessionId;
  /** ID of the grant. */
  grantId: Uuid;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionHostGrantsDeleteResult = { status: 204 };

export interface HostGrantsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type HostGrantsListResult = { status: 200; body: HostGrantPage };

export interface HostGrantsDeleteInput {
  /** ID of the grant. */
  grantId: Uuid;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type HostGrantsDeleteResult = { status: 204 };

export interface SessionChangesListInput {
  sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /**
   * State that the files are compared with.
   * - `branch`: the merge base with the branch that the session began from. These are the changes of the session.
   * - `push`: like `branch`, but before the `unpushed` commits. A push of all work would publish these changes.
   * - `uncommitted`: HEAD.
   * - `turn`: the start of the turn `turnId` is compared with its end.
   * - `since`: the earlier `checkpoint`. Changes that an update from the base has brought are left out. Where they conflict with the
   * checkpoint, the tree `from` has conflict markers, so that the changes show the resolution.
   */
  scope: "branch" | "push" | "uncommitted" | "turn" | "since";
  /** The turn. Required for the scope `turn`, and rejected for others. */
  turnId?: TurnId;
  /** The `checkpoint` of earlier changes. Required for the scope `since`, and rejected for others. */
  checkpoint?: GitObjectId;
  /** If true, lines that differ only in whitespace are not counted. Their files are still listed. */
  ignoreWhitespace: boolean;
  /** If false, the base is used as it was last fetched, which is faster. The scopes `uncommitted` and `turn` never fetch it. */
  fetch: boolean;
  /** If false, uses the newest checkpoint, and reads no working file. The base is then fetched only if the session has commits beyond it. */
  takeCheckpoint: boolean;
}

export type SessionChangesListResult = { status: 200; body: ChangedFilePage };

export interface SessionChangesDiffInput {
  sessionId: SessionId;
  /** Tree before the changes. */
  from: GitObjectId;
  /** Tree with the changes. */
  to: GitObjectId;
  /** Path of the file. */
  path: string;
  /** Earlier path of a renamed file. */
  oldPath?: string;
  /** If true, lines that differ only in whitespace count as unchanged, and have their new text. */
  ignoreWhitespace: boolean;
}

export type SessionChangesDiffResult = { status: 200; body: FileDiff };

export interface SessionChangesPatchInput {
  sessionId: SessionId;
  /** Tree before the changes. */
  from: GitObjectId;
  /** Tree with the changes. */
  to: GitObjectId;
  /** If true, lines that differ only in whitespace count as unchanged. Such a patch is for reading, and may not apply. */
  ignoreWhitespace: boolean;
}

export type SessionChangesPatchResult = { status: 200; contentType: "application/octet-stream"; body: ByteStream };

export interface SessionCommitsCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: NewCommit;
}

export type SessionCommitsCreateResult = { status: 200; body: CommitReceipt };

export interface SessionCommitsDeliverInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewDelivery, "how">;
}

export type SessionCommitsDeliverResult = { status: 200; body: DeliveryReceipt };

export interface SessionDraftsCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewDraft, "plain">;
}

export type SessionDraftsCreateResult = { status: 200; body: Draft };

export interface SessionBranchReadInput {
  sessionId: SessionId;
  /** If true, fetches now, and waits up to 20 seconds. Otherwise a server is asked once a minute, and after a failure once in ten. */
  fetch: boolean;
  /** If false, uses the newest checkpoint, and reads no working file. */
  takeCheckpoint: boolean;
}

export type SessionBranchReadResult = { status: 200; body: BranchState };

export interface SessionBranchUpdateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewBranchUpdate, "action">;
}

export type SessionBranchUpdateResult = { status: 200; body: BranchUpdateReceipt };

export interface SessionDiscardsCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewDiscard, "ignoreWhitespace">;
}

export type SessionDiscardsCreateResult = { status: 200; body: DiscardReceipt };

export interface SessionDiscardsUndoInput {
  sessionId: SessionId;
  discardId: DiscardId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewUndo, "overwrite">;
}

export type SessionDiscardsUndoResult = { status: 200; body: DiscardReceipt };

export interface SessionDeliveryWaysReadInput {
  sessionId: SessionId;
}

export type SessionDeliveryWaysReadResult = { status: 200; body: DeliveryWays };

export interface SessionPullRequestsPushInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewPush, "pushBack">;
}

export type SessionPullRequestsPushResult = { status: 200; body: PushReceipt };

export interface SessionPullRequestsReadInput {
  sessionId: SessionId;
}

export type SessionPullRequestsReadResult = { status: 200; body: SessionPullRequest };

export interface SessionPullRequestsProposeInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: PullRequestProposal;
}

export type SessionPullRequestsProposeResult = { status: 200; body: SessionPullRequest };

export interface SessionPullRequestsFeedbackInput {
  sessionId: SessionId;
}

export type SessionPullRequestsFeedbackResult = { status: 200; body: PullRequestFeedback };

export interface SessionPullRequestsSendFeedbackInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: FeedbackSelection;
}

export type SessionPullRequestsSendFeedbackResult = { status: 200; body: TurnReceipt };

export interface SessionPullRequestsMergeInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<PullRequestMerge, "auto">;
}

export type SessionPullRequestsMergeResult = { status: 200; body: SessionPullRequest };

export interface SessionPullRequestsCancelAutoMergeInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionPullRequestsCancelAutoMergeResult = { status: 200; body: SessionPullRequest };

export interface SessionPullRequestsReplyInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<ThreadReply, "resolve">;
}

export type SessionPullRequestsReplyResult = { status: 200; body: SessionPullRequest };

export interface SessionPullRequestsRequestReviewInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: ReviewerSelection;
}

export type SessionPullRequestsRequestReviewResult = { status: 200; body: SessionPullRequest };

export interface SessionPullRequestsRerunChecksInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: CheckSelection;
}

export type SessionPullRequestsRerunChecksResult = { status: 200; body: SessionPullRequest };

export interface SessionPullRequestsDeleteBranchInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionPullRequestsDeleteBranchResult = { status: 200; body: SessionPullRequest };

export interface SessionBranchNamesRenameInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: BranchName;
}

export type SessionBranchNamesRenameResult = { status: 200; body: BranchName };

export interface ComparisonsCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewComparison, "permissions">;
}

export type ComparisonsCreateResult = { status: 201; body: Comparison; headers: { location: string; etag: string } };

export interface ComparisonsEstimateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: ComparisonEstimateRequest;
}

export type ComparisonsEstimateResult = { status: 200; body: ComparisonEstimate };

export interface ComparisonsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Lists only comparisons that began in this session, or have it as an attempt. */
  sessionId?: SessionId;
  /** Lists only comparisons in this state. */
  state?: ComparisonState;
}

export type ComparisonsListResult = { status: 200; body: ComparisonPage };

export interface ComparisonsReadInput {
  comparisonId: ComparisonId;
}

export type ComparisonsReadResult = { status: 200; body: Comparison; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface ComparisonsReadRunInput {
  comparisonId: ComparisonId;
  runId: TestRunId;
}

export type ComparisonsReadRunResult = { status: 200; body: TestRun };

export interface ComparisonsChangesInput {
  comparisonId: ComparisonId;
  /** Side with the earlier files: `base`, or the session ID of an attempt. */
  from: ComparisonSide;
  /** Side with the new files: `base`, or the session ID of an attempt. */
  to: ComparisonSide;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ComparisonsChangesResult = { status: 200; body: ComparedFilePage };

export interface ComparisonsDiffInput {
  comparisonId: ComparisonId;
  /** Side with the earlier files: `base`, or the session ID of an attempt. */
  from: ComparisonSide;
  /** Side with the new files: `base`, or the session ID of an attempt. */
  to: ComparisonSide;
  /** Path of the file. */
  path: string;
  /** Earlier path of a renamed file. */
  oldPath?: string;
}

export type ComparisonsDiffResult = { status: 200; body: FileDiff };

export interface ComparisonsFeedbackInput {
  comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: AttemptReference;
}

export type ComparisonsFeedbackResult = { status: 200; body: Comparison };

export interface ComparisonsRetestInput {
  comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type ComparisonsRetestResult = { status: 200; body: Comparison };

export interface ComparisonsKeepInput {
  comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: AttemptReference;
}

export type ComparisonsKeepResult = { status: 200; body: Comparison };

export interface ComparisonsStopInput {
  comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type ComparisonsStopResult = { status: 200; body: Comparison };

export interface ReviewsCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: NewReview;
}

export type ReviewsCreateResult = { status: 201; body: Review; headers: { location: string; etag: string } };

export interface ReviewsEstimateInput {
  sessionId: SessionId;
  /** Agent that would review, with the default of `NewReview`. */
  agentType?: AgentType;
  /** If false, uses the newest checkpoint, and reads no working file. */
  takeCheckpoint: boolean;
}

export type ReviewsEstimateResult = { status: 200; body: ReviewEstimate };

export interface ReviewsListInput {
  sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ReviewsListResult = { status: 200; body: ReviewPage };

export interface ReviewsReadInput {
  sessionId: SessionId;
  reviewId: ReviewId;
}

export type ReviewsReadResult = { status: 200; body: Review; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface ReviewsSendInput {
  sessionId: SessionId;
  reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: FindingsToSend;
}

export type ReviewsSendResult = { status: 200; body: Review };

export interface ReviewsDismissInput {
  sessionId: SessionId;
  reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<FindingsToDismiss, "dismissed">;
}

export type ReviewsDismissResult = { status: 200; body: Review };

export interface ReviewsRetestInput {
  sessionId: SessionId;
  reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type ReviewsRetestResult = { status: 200; body: Review };

export interface ReviewsStopInput {
  sessionId: SessionId;
  reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type ReviewsStopResult = { status: 200; body: Review };

export interface SessionTestsRunInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionTestsRunResult = { status: 200; body: SessionTestRun };

export interface SessionTestsReadInput {
  sessionId: SessionId;
}

export type SessionTestsReadResult = { status: 200; body: SessionTestRun };

export interface LandingsCreateInput {
  sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: WithDefaults<NewLanding, "maxRounds" | "permissions" | "stopBeforeMerge" | "allowNoChecks">;
}

export type LandingsCreateResult = { status: 201; body: Landing; headers: { location: string; etag: string } };

export interface LandingsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Lists only the landings of this session. */
  sessionId?: SessionId;
  /** Lists only the landings of this job. */
  job?: LandingJob;
  /** If true, lists only landings that have not ended, including held ones. */
  open: boolean;
}

export type LandingsListResult = { status: 200; body: LandingPage };

export interface LandingsReadInput {
  sessionId: SessionId;
  landingId: LandingId;
}

export type LandingsReadResult = { status: 200; body: Landing; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface LandingsApproveInput {
  sessionId: SessionId;
  landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: LandingApproval;
}

export type LandingsApproveResult = { status: 200; body: Landing };

export interface LandingsRejectInput {
  sessionId: SessionId;
  landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: LandingRejection;
}

export type LandingsRejectResult = { status: 200; body: Landing };

export interface LandingsReviewInput {
  sessionId: SessionId;
  landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: LandingReview;
}

export type LandingsReviewResult = { status: 200; body: Landing };

export interface LandingsRetryInput {
  sessionId: SessionId;
  landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type LandingsRetryResult = { status: 200; body: Landing };

export interface LandingsStopInput {
  sessionId: SessionId;
  landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type LandingsStopResult = { status: 200; body: Landing };

export interface FilesListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** List the deleted files that the caller can restore instead. */
  deleted: boolean;
}

export type FilesListResult = { status: 200; body: UploadedFilePage };

export type FilesUsageInput = Record<string, never>;

export type FilesUsageResult = { status: 200; body: FileUsage };

export interface FilesCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /** Keep the files visible to others, even if their first use is in a private session. */
  keep: boolean;
  /**
   * Hide the files from others until a prompt uses them, for example one in a private session. If none does, they are deleted after
   * `unusedUploadTime`. Excludes `keep`.
   */
  draft: boolean;
  /** The files of the form. */
  body: readonly ReceivedFile[];
}

export type FilesCreateResult = { status: 201; body: Upload; headers: { location: string; etag: string } };

export interface FilesReadInput {
  fileId: FileId;
}

export type FilesReadResult = { status: 200; body: UploadedFile; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface FilesDeleteInput {
  fileId: FileId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /** Remove the file at once and free its quota, also if it is deleted already. It cannot be restored. */
  permanent: boolean;
}

export type FilesDeleteResult = { status: 204 };

export interface FilesRestoreInput {
  fileId: FileId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type FilesRestoreResult = { status: 200; body: UploadedFile; headers: { etag: string } };

export interface FilesContentInput {
  fileId: FileId;
  /**
   * Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
   * `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
   */
  range?: string;
  /** Ignore `Range` unless the file has this `ETag`. */
  ifRange?: string;
}

export type FilesContentResult = { status: 200; contentType: string; body: ByteStream; headers: { etag: string; "content-disposition": string; "accept-ranges": string; "content-length": string } } | { status: 206; contentType: string; body: ByteStream; headers: { etag: string; "content-disposition": string; "accept-ranges": string; "content-range": string; "content-length": string } } | { status: 304; headers: { etag: string } };

export interface FilesSignInput {
  fileId: FileId;
  body: WithDefaults<NewFileLink, "expiresInSeconds">;
}

export type FilesSignResult = { status: 200; body: FileLink };

export interface FileLinksContentInput {
  /** Signed part of the link. */
  token: string;
  /**
   * Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
   * `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
   */
  range?: string;
  /** Ignore `Range` unless the file has this `ETag`. */
  ifRange?: string;
}

export type FileLinksContentResult = { status: 200; contentType: string; body: ByteStream; headers: { etag: string; "content-disposition": string; "accept-ranges": string; "content-length": string } } | { status: 206; contentType: string; body: ByteStream; headers: { etag: string; "content-disposition": string; "accept-ranges": string; "content-range": string; "content-length": string } } | { status: 304; headers: { etag: string } };

export interface UploadsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** List those of all users, which requires `file:manage`. */
  all: boolean;
}

export type UploadsListResult = { status: 200; body: ResumableUploadPage };

export interface UploadsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  tusResumable?: string;
  /** Size of the file in bytes. Fails with `FILE_TOO_LARGE` above `uploadBytes`, or `importUploadBytes` for an import. */
  uploadLength: Count;
  /**
   * Properties of the file, separated by commas. Each is a key, a space and a value in base64. The keys are `filename` (or `name`),
   * `filetype` (or `type`), `fingerprint`, `keep` and `purpose`; others are ignored. With `keep` set to `true`, a private session does
   * not hide the file. With `purpose` set to `import`, only the caller can read it, and it is removed after `unusedUploadTime`. With
   * `draft`, only the caller sees it until a prompt uses it; if none does, it is deleted after the same time.
   */
  uploadMetadata?: string;
}

export type UploadsCreateResult = { status: 201; body: ResumableUpload; headers: { location: string; "upload-offset": string; "upload-expires": string } };

export interface UploadsReadInput {
  uploadId: FileId;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  tusResumable?: string;
}

export type UploadsReadResult = { status: 200; body: ResumableUpload; headers: { "upload-offset": string; "upload-expires": string; "upload-length": string } };

export interface UploadsAppendInput {
  uploadId: FileId;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  tusResumable?: string;
  /** Position of the first byte of the body. Fails with `CONFLICT` unless it is the offset of the upload. */
  uploadOffset: Count;
  body: ReceivedBytes;
}

export type UploadsAppendResult = { status: 204; headers: { "upload-offset": string; "upload-expires": string } };

export interface UploadsDeleteInput {
  uploadId: FileId;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  tusResumable?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type UploadsDeleteResult = { status: 204 };

export interface AgentsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type AgentsListResult = { status: 200; body: AgentPage };

export interface AgentsReadInput {
  agentType: AgentType;
}

export type AgentsReadResult = { status: 200; body: Agent; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface AgentsSettingsInput {
  agentType: AgentType;
}

export type AgentsSettingsResult = { status: 200; body: AgentSettings };

export interface AgentsCheckInput {
  agentType: AgentType;
}

export type AgentsCheckResult = { status: 200; body: AgentCheck };

export interface AgentsWriteInput {
  agentType: AgentType;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: NewAgent;
}

export type AgentsWriteResult = { status: 200; body: Agent; headers: { etag: string } } | { status: 201; body: Agent; headers: { location: string; etag: string } };

export interface AgentsDeleteInput {
  agentType: AgentType;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AgentsDeleteResult = { status: 204 };

export interface AgentSignInsStartInput {
  body: AgentSignInRequest;
}

export type AgentSignInsStartResult = { status: 202; body: AgentSignIn };

export interface AgentSignInsReadInput {
  /** ID of the sign-in. */
  signInId: Uuid;
}

export type AgentSignInsReadResult = { status: 200; body: AgentSignIn };

export interface AgentSignInsSendCodeInput {
  /** ID of the sign-in. */
  signInId: Uuid;
  body: AgentSignInCode;
}

export type AgentSignInsSendCodeResult = { status: 200; body: AgentSignIn };

export interface AgentSignInsCancelInput {
  /** ID of the sign-in. */
  signInId: Uuid;
}

export type AgentSignInsCancelResult = { status: 200; body: AgentSignIn };

export interface AgentProgramsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type AgentProgramsListResult = { status: 200; body: AgentProgramPage };

export interface AgentProgramsReadNewestInput {
  /** The `id` of a listed program, for example `claude-code`. */
  programId: string;
}

export type AgentProgramsReadNewestResult = { status: 200; body: AgentProgramVersion };

export interface AgentProgramsInstallInput {
  /** The `id` of a listed program, for example `claude-code`. */
  programId: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: AgentProgramVersion;
}

export type AgentProgramsInstallResult = { status: 202; body: ProgramInstallation };

export interface AgentProgramsReadInstallationInput {
  /** The `id` of a listed program, for example `claude-code`. */
  programId: string;
}

export type AgentProgramsReadInstallationResult = { status: 200; body: ProgramInstallation };

export interface ModelListsCreateInput {
  body: ModelListRequest;
}

export type ModelListsCreateResult = { status: 200; body: ModelList };

export interface SessionMcpServersListInput {
  sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type SessionMcpServersListResult = { status: 200; body: McpServerPage };

export interface SessionMcpServersWriteInput {
  sessionId: SessionId;
  name: McpServerName;
  body: McpServerConfig;
}

export type SessionMcpServersWriteResult = { status: 200; body: McpServer };

export interface SessionMcpServersDeleteInput {
  sessionId: SessionId;
  name: McpServerName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SessionMcpServersDeleteResult = { status: 204 };

export interface AgentMcpServersListInput {
  agentType: AgentType;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type AgentMcpServersListResult = { status: 200; body: McpServerPage };

export interface AgentMcpServersWriteInput {
  agentType: AgentType;
  name: McpServerName;
  body: McpServerConfig;
}

export type AgentMcpServersWriteResult = { status: 200; body: McpServer };

export interface AgentMcpServersDeleteInput {
  agentType: AgentType;
  name: McpServerName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AgentMcpServersDeleteResult = { status: 204 };

export interface McpServersListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type McpServersListResult = { status: 200; body: TenantMcpServerPage };

export interface McpServersReadInput {
  name: McpServerName;
}

export type McpServersReadResult = { status: 200; body: TenantMcpServer; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface McpServersWriteInput {
  name: McpServerName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: TenantMcpServerConfig;
}

export type McpServersWriteResult = { status: 200; body: TenantMcpServer; headers: { etag: string } } | { status: 201; body: TenantMcpServer; headers: { location: string; etag: string } };

export interface McpServersDeleteInput {
  name: McpServerName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type McpServersDeleteResult = { status: 204 };

export interface McpConnectionsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type McpConnectionsListResult = { status: 200; body: McpConnectionPage };

export interface McpConnectionsAuthorizeInput {
  name: McpServerName;
}

export type McpConnectionsAuthorizeResult = { status: 200; body: McpAuthorization };

export interface McpConnectionsCompleteInput {
  name: McpServerName;
  body: McpAuthorizationResponse;
}

export type McpConnectionsCompleteResult = { status: 200; body: McpConnection };

export interface McpConnectionsDeleteInput {
  name: McpServerName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type McpConnectionsDeleteResult = { status: 204 };

export type MeReadInput = Record<string, never>;

export type MeReadResult = { status: 200; body: Identity };

export type MeReadPreferencesInput = Record<string, never>;

export type MeReadPreferencesResult = { status: 200; body: Preferences; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface MeUpdatePreferencesInput {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: PreferencesPatch;
}

export type MeUpdatePreferencesResult = { status: 200; body: Preferences; headers: { etag: string } };

export interface MeListDevicesInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type MeListDevicesResult = { status: 200; body: DevicePage };

export interface MeReadDeviceInput {
  deviceId: DeviceId;
}

export type MeReadDeviceResult = { status: 200; body: Device; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface MeWriteDeviceInput {
  deviceId: DeviceId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: NewDevice;
}

export type MeWriteDeviceResult = { status: 200; body: Device; headers: { etag: string } } | { status: 201; body: Device; headers: { location: string; etag: string } };

export interface MeDeleteDeviceInput {
  deviceId: DeviceId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type MeDeleteDeviceResult = { status: 204 };

export interface UsersReadNameInput {
  /** The user to name. */
  userId: UserId;
}

export type UsersReadNameResult = { status: 200; body: UserName };

export interface MembersListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type MembersListResult = { status: 200; body: MemberPage };

export interface MembersCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewMember;
}

export type MembersCreateResult = { status: 201; body: Member };

export interface MembersReadInput {
  userId: UserId;
}

export type MembersReadResult = { status: 200; body: Member };

export interface MembersUpdateInput {
  userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: MemberPatch;
}

export type MembersUpdateResult = { status: 200; body: Member };

export interface MembersListHoldingsInput {
  userId: UserId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type MembersListHoldingsResult = { status: 200; body: HoldingPage };

export interface MembersDeleteInput {
  userId: UserId;
  /**
   * Member who becomes the creator of the automations and webhooks, and must be permitted to create automations. By default the caller, or
   * else the owner who joined first.
   */
  successor?: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type MembersDeleteResult = { status: 204 };

export interface MembersEraseInput {
  userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type MembersEraseResult = { status: 204 };

export type NotificationsReadInput = Record<string, never>;

export type NotificationsReadResult = { status: 200; body: NotificationSettings; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface NotificationsReplaceInput {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: WithDefaults<NotificationSettings, "channels" | "timeZone">;
}

export type NotificationsReplaceResult = { status: 200; body: NotificationSettings; headers: { etag: string } };

export type NotificationsChannelsInput = Record<string, never>;

export type NotificationsChannelsResult = { status: 200; body: ReachableChannels };

export interface NotificationsTestInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NotificationTest;
}

export type NotificationsTestResult = { status: 200; body: NotificationTestResult };

export interface InboxListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Whether to list archived items instead of the others. */
  archived: boolean;
}

export type InboxListResult = { status: 200; body: InboxPage };

export interface InboxReadInput {
  itemId: InboxItemId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type InboxReadResult = { status: 200; body: InboxEntry };

export interface InboxArchiveInput {
  itemId: InboxItemId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type InboxArchiveResult = { status: 200; body: InboxEntry };

export interface InboxReadAllInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type InboxReadAllResult = { status: 200; body: InboxChange };

export type TenantSettingsReadInput = Record<string, never>;

export type TenantSettingsReadResult = { status: 200; body: Settings; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface TenantSettingsUpdateInput {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: SettingsPatch;
}

export type TenantSettingsUpdateResult = { status: 200; body: Settings; headers: { etag: string } };

export interface RetentionPreviewInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: RetentionPreviewRequest;
}

export type RetentionPreviewResult = { status: 200; body: RetentionPreview };

export interface RetentionPreviewAutomationInput {
  automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: RetentionPreviewRequest;
}

export type RetentionPreviewAutomationResult = { status: 200; body: RetentionPreview };

export interface ProjectsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ProjectsListResult = { status: 200; body: ProjectPage };

export interface ProjectsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewProject, "description">;
}

export type ProjectsCreateResult = { status: 201; body: Project; headers: { location: string; etag: string } };

export interface ProjectsReadInput {
  projectId: ProjectId;
}

export type ProjectsReadResult = { status: 200; body: Project; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface ProjectsUpdateInput {
  projectId: ProjectId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: ProjectPatch;
}

export type ProjectsUpdateResult = { status: 200; body: Project; headers: { etag: string } };

export interface ProjectsDeleteInput {
  projectId: ProjectId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type ProjectsDeleteResult = { status: 204 };

export interface RoomsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type RoomsListResult = { status: 200; body: RoomPage };

export interface RoomsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewRoom;
}

export type RoomsCreateResult = { status: 201; body: Room; headers: { location: string; etag: string } };

export interface RoomsReadInput {
  roomId: RoomId;
}

export type RoomsReadResult = { status: 200; body: Room; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface RoomsUpdateInput {
  roomId: RoomId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: RoomPatch;
}

export type RoomsUpdateResult = { status: 200; body: Room; headers: { etag: string } };

export interface RoomsDeleteInput {
  roomId: RoomId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type RoomsDeleteResult = { status: 204 };

export interface RoomsInviteInput {
  roomId: RoomId;
  userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type RoomsInviteResult = { status: 200; body: Room; headers: { etag: string } };

export interface RoomsUninviteInput {
  roomId: RoomId;
  userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type RoomsUninviteResult = { status: 204 };

export interface RoomsParticipantsInput {
  roomId: RoomId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type RoomsParticipantsResult = { status: 200; body: RoomParticipantPage };

export interface RoomsEventsInput {
  roomId: RoomAddress;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /**
   * Names of the events to return, separated by commas; `*` for all. By default, pages have all events, and streams those of
   * `defaultSubscriptions`.
   */
  event?: string;
  /** Order of the events in pages. */
  order: "oldest" | "newest";
  /** Return only events after this sequence number. Ignored if `Last-Event-ID` is given. */
  afterSeq?: Count;
  /** Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are returned. */
  epoch?: Epoch;
  /** A room token, for `EventSource`, which cannot send headers. It replaces `Authorization`. Any other token fails with `AUTH_FAILED`. */
  roomToken?: string;
  /** Sequence number of the last event that the client has received. An empty value is ignored. */
  lastEventId?: Count;
}

export type RoomsEventsResult = { status: 200; body: RoomEventPage } | { status: 200; contentType: "text/event-stream"; body: ByteStream };

export interface RoomsTriggerInput {
  roomId: RoomAddress;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewRoomEvent;
}

export type RoomsTriggerResult = { status: 200; body: SentRoomEvent };

export interface RoomTokensCreateInput {
  body: WithDefaults<NewRoomToken, "expiresInSeconds">;
}

export type RoomTokensCreateResult = { status: 200; body: RoomToken };

export interface RoomTokensRevokeInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: RoomTokenRevocation;
}

export type RoomTokensRevokeResult = { status: 204 };

export interface ApiKeysListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ApiKeysListResult = { status: 200; body: ApiKeyPage };

export interface ApiKeysCreateInput {
  body: NewApiKey;
}

export type ApiKeysCreateResult = { status: 201; body: ApiKeyWithSecret; headers: { location: string; etag: string } };

export interface ApiKeysReadInput {
  apiKeyId: ApiKeyId;
}

export type ApiKeysReadResult = { status: 200; body: ApiKey; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface ApiKeysUpdateInput {
  apiKeyId: ApiKeyId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: ApiKeyPatch;
}

export type ApiKeysUpdateResult = { status: 200; body: ApiKey; headers: { etag: string } };

export interface ApiKeysDeleteInput {
  apiKeyId: ApiKeyId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type ApiKeysDeleteResult = { status: 204 };

export interface ApiKeysRotateInput {
  apiKeyId: ApiKeyId;
  body: WithDefaults<ApiKeyRotation, "overlapMinutes">;
}

export type ApiKeysRotateResult = { status: 200; body: ApiKeyWithSecret };

export interface RolesListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type RolesListResult = { status: 200; body: RoleDefinitionPage };

export interface RolesReadInput {
  name: RoleName;
}

export type RolesReadResult = { status: 200; body: RoleDefinition; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface RolesWriteInput {
  name: RoleName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewRole, "description">;
}

export type RolesWriteResult = { status: 200; body: RoleDefinition; headers: { etag: string } } | { status: 201; body: RoleDefinition; headers: { location: string; etag: string } };

export interface RolesDeleteInput {
  name: RoleName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type RolesDeleteResult = { status: 204 };

export interface JobsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** State of the jobs. All by default. */
  state?: JobState;
  /** Type of the jobs. All by default. */
  type?: JobType;
}

export type JobsListResult = { status: 200; body: JobPage };

export interface JobsReadInput {
  jobId: JobId;
}

export type JobsReadResult = { status: 200; body: Job; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface JobsCancelInput {
  jobId: JobId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type JobsCancelResult = { status: 200; body: Job };

export interface JobsRetryInput {
  jobId: JobId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type JobsRetryResult = { status: 200; body: Job };

export interface JobsRetryAllInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: JobRetry;
}

export type JobsRetryAllResult = { status: 200; body: RetriedJobs };

export interface SkillsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Project whose agents `enabled` refers to. */
  projectId?: ProjectId;
  /** Session whose agent `enabled` refers to. */
  sessionId?: SessionId;
}

export type SkillsListResult = { status: 200; body: SkillPage };

export interface SkillsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /** The files of the form. */
  body: readonly ReceivedFile[];
}

export type SkillsCreateResult = { status: 201; body: Skill; headers: { location: string; etag: string } };

export interface SkillsReadInput {
  skillId: SkillId;
}

export type SkillsReadResult = { status: 200; body: SkillContent; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface SkillsReplaceInput {
  skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /** The files of the form. */
  body: readonly ReceivedFile[];
}

export type SkillsReplaceResult = { status: 200; body: Skill; headers: { etag: string } };

export interface SkillsDeleteInput {
  skillId: SkillId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SkillsDeleteResult = { status: 204 };

export interface SkillsContentInput {
  skillId: SkillId;
}

export type SkillsContentResult = { status: 200; contentType: "application/zip"; body: ByteStream; headers: { "content-disposition": string } };

export interface SkillsEnableInput {
  skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: SkillScope;
}

export type SkillsEnableResult = { status: 200; body: Skill };

export interface SkillsDisableInput {
  skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: SkillScope;
}

export type SkillsDisableResult = { status: 200; body: Skill };

export interface SkillsResetInput {
  skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: SkillScope;
}

export type SkillsResetResult = { status: 200; body: Skill };

export interface SearchFindInput {
  q: SearchQuery;
  /** Kind of the results. */
  type?: SearchType;
  /** Kind of work to which the results are limited. */
  activity?: SearchActivity;
  /** Session whose name and messages are searched. */
  sessionId?: SessionId;
  /** Agent of the sessions and automations. */
  agentType?: AgentType;
  /** Project of the sessions and automations. */
  projectId?: ProjectId;
  /** User who wrote the message, created the resource, or caused the entry. */
  userId?: UserId;
  /** Earliest time of a result. */
  from?: Rfc3339Time;
  /** Time before which the results lie. */
  to?: Rfc3339Time;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Whether to add results with a similar meaning. Has no effect with quotes in the query, or without an embedding model. */
  meaning: boolean;
  /**
   * Whether to search for a similar query if the words of `q` match nothing: without its numbers, with its typos corrected, or without
   * some of its words. Words in double quotes stay as they are. If they match only weakly, such as inside other words, those results stay
   * beside those of the similar query.
   */
  relax: boolean;
}

export type SearchFindResult = { status: 200; body: SearchPage };

export interface SearchSuggestInput {
  q: SearchQuery;
  /** Kind of the results. */
  type?: SearchType;
  /** Kind of work to which the results are limited. */
  activity?: SearchActivity;
  /** Session whose name and messages are searched. */
  sessionId?: SessionId;
  /** Agent of the sessions and automations. */
  agentType?: AgentType;
  /** Project of the sessions and automations. */
  projectId?: ProjectId;
  /** User who wrote the message, created the resource, or caused the entry. */
  userId?: UserId;
  /** Earliest time of a result. */
  from?: Rfc3339Time;
  /** Time before which the results lie. */
  to?: Rfc3339Time;
  /** Maximum number of suggestions. */
  limit: number;
}

export type SearchSuggestResult = { status: 200; body: SearchSuggestions };

export interface SignInProvidersListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type SignInProvidersListResult = { status: 200; body: SignInProviderPage };

export interface SignInProvidersReadInput {
  name: SignInProviderName;
}

export type SignInProvidersReadResult = { status: 200; body: SignInProvider; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface SignInProvidersWriteInput {
  name: SignInProviderName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: NewSignInProvider;
}

export type SignInProvidersWriteResult = { status: 200; body: SignInProvider; headers: { etag: string } } | { status: 201; body: SignInProvider; headers: { location: string; etag: string } };

export interface SignInProvidersDeleteInput {
  name: SignInProviderName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SignInProvidersDeleteResult = { status: 204 };

export interface DirectoriesReadInput {
  name: SignInProviderName;
}

export type DirectoriesReadResult = { status: 200; body: ProviderDirectory; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface DirectoriesWriteInput {
  name: SignInProviderName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: DirectoryRules;
}

export type DirectoriesWriteResult = { status: 200; body: ProviderDirectory; headers: { etag: string } };

export interface DirectoriesCreateTokenInput {
  name: SignInProviderName;
}

export type DirectoriesCreateTokenResult = { status: 200; body: ScimToken };

export interface DirectoriesDeleteTokenInput {
  name: SignInProviderName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type DirectoriesDeleteTokenResult = { status: 204 };

export interface CredentialsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type CredentialsListResult = { status: 200; body: CredentialPage };

export interface CredentialsReadInput {
  name: CredentialName;
}

export type CredentialsReadResult = { status: 200; body: Credential; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface CredentialsWriteInput {
  name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: NewCredential;
}

export type CredentialsWriteResult = { status: 200; body: Credential; headers: { etag: string } } | { status: 201; body: Credential; headers: { location: string; etag: string } };

export interface CredentialsRotateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewKeyRotation, "allTenants">;
}

export type CredentialsRotateResult = { status: 200; body: KeyRotation };

export interface CredentialsDeleteInput {
  name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type CredentialsDeleteResult = { status: 204 };

export interface PersonalCredentialsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type PersonalCredentialsListResult = { status: 200; body: CredentialPage };

export interface PersonalCredentialsReadInput {
  name: CredentialName;
}

export type PersonalCredentialsReadResult = { status: 200; body: Credential; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface PersonalCredentialsWriteInput {
  name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: NewCredential;
}

export type PersonalCredentialsWriteResult = { status: 200; body: Credential; headers: { etag: string } } | { status: 201; body: Credential; headers: { location: string; etag: string } };

export interface PersonalCredentialsDeleteInput {
  name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type PersonalCredentialsDeleteResult = { status: 204 };

export interface PersonalSignInsStartInput {
  body: AgentSignInRequest;
}

export type PersonalSignInsStartResult = { status: 202; body: AgentSignIn };

export interface PersonalSignInsReadInput {
  /** ID of the sign-in. */
  signInId: Uuid;
}

export type PersonalSignInsReadResult = { status: 200; body: AgentSignIn };

export interface PersonalSignInsSendCodeInput {
  /** ID of the sign-in. */
  signInId: Uuid;
  body: AgentSignInCode;
}

export type PersonalSignInsSendCodeResult = { status: 200; body: AgentSignIn };

export interface PersonalSignInsCancelInput {
  /** ID of the sign-in. */
  signInId: Uuid;
}

export type PersonalSignInsCancelResult = { status: 200; body: AgentSignIn };

export interface PersonalSignedInAgentsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type PersonalSignedInAgentsListResult = { status: 200; body: SignedInAgentPage };

export interface PersonalSignedInAgentsDeleteInput {
  agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type PersonalSignedInAgentsDeleteResult = { status: 204 };

export interface SignedInAgentsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type SignedInAgentsListResult = { status: 200; body: SignedInAgentPage };

export interface SignedInAgentsDeleteInput {
  agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SignedInAgentsDeleteResult = { status: 204 };

export interface SignedInAgentsClaimInput {
  agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type SignedInAgentsClaimResult = { status: 204 };

export interface InvitationsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type InvitationsListResult = { status: 200; body: InvitationPage };

export interface InvitationsCreateInput {
  body: WithDefaults<NewInvitation, "expiresInHours">;
}

export type InvitationsCreateResult = { status: 201; body: InvitationWithToken };

export interface InvitationsDeleteInput {
  invitationId: InvitationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type InvitationsDeleteResult = { status: 204 };

export interface InvitationsAcceptInput {
  invitationId: InvitationId;
  body: InvitationToken;
}

export type InvitationsAcceptResult = { status: 200; body: AcceptedInvitation };

export interface IntegrationsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type IntegrationsListResult = { status: 200; body: IntegrationPage };

export interface IntegrationsReadInput {
  integration: IntegrationName;
}

export type IntegrationsReadResult = { status: 200; body: Integration; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface IntegrationsWriteInput {
  integration: IntegrationName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: NewIntegration;
}

export type IntegrationsWriteResult = { status: 200; body: Integration; headers: { etag: string } };

export interface IntegrationsDeleteInput {
  integration: IntegrationName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type IntegrationsDeleteResult = { status: 204 };

export interface WebhooksListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type WebhooksListResult = { status: 200; body: WebhookPage };

export interface WebhooksCreateInput {
  body: NewWebhook;
}

export type WebhooksCreateResult = { status: 201; body: WebhookWithSecret; headers: { location: string; etag: string } };

export interface WebhooksReadInput {
  webhookId: WebhookId;
}

export type WebhooksReadResult = { status: 200; body: Webhook; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface WebhooksUpdateInput {
  webhookId: WebhookId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WebhookPatch;
}

export type WebhooksUpdateResult = { status: 200; body: Webhook; headers: { etag: string } };

export interface WebhooksDeleteInput {
  webhookId: WebhookId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type WebhooksDeleteResult = { status: 204 };

export interface WebhooksTestInput {
  webhookId: WebhookId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type WebhooksTestResult = { status: 200; body: WebhookDelivery };

export interface WebhooksRotateSecretInput {
  webhookId: WebhookId;
}

export type WebhooksRotateSecretResult = { status: 200; body: WebhookWithSecret };

export interface WebhooksListDeliveriesInput {
  webhookId: WebhookId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Only deliveries in this state. */
  state?: WebhookDeliveryState;
}

export type WebhooksListDeliveriesResult = { status: 200; body: WebhookDeliveryPage };

export interface WebhooksRedeliverInput {
  webhookId: WebhookId;
  deliveryId: WebhookDeliveryId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type WebhooksRedeliverResult = { status: 200; body: WebhookDelivery };

export interface TenantsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** State of the tenants. All by default. */
  state?: TenantState;
}

export type TenantsListResult = { status: 200; body: TenantPage };

export interface TenantsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewTenant;
}

export type TenantsCreateResult = { status: 201; body: Tenant; headers: { location: string; etag: string } };

export interface TenantsReadInput {
  tenantId: TenantId;
}

export type TenantsReadResult = { status: 200; body: Tenant; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface TenantsUpdateInput {
  tenantId: TenantId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: TenantPatch;
}

export type TenantsUpdateResult = { status: 200; body: Tenant; headers: { etag: string } };

export interface TenantsInviteInput {
  tenantId: TenantId;
}

export type TenantsInviteResult = { status: 200; body: OwnerInvitation };

export interface TenantsSuspendInput {
  tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type TenantsSuspendResult = { status: 200; body: Tenant; headers: { etag: string } };

export interface TenantsResumeInput {
  tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type TenantsResumeResult = { status: 200; body: Tenant; headers: { etag: string } };

export interface TenantsArchiveInput {
  tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type TenantsArchiveResult = { status: 200; body: Tenant; headers: { etag: string } };

export interface TenantsPurgeInput {
  tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: TenantPurge;
}

export type TenantsPurgeResult = { status: 202; body: Tenant };

export type TenantsReadOperatorStatusInput = Record<string, never>;

export type TenantsReadOperatorStatusResult = { status: 200; body: OperatorStatus };

export type FlagsReadInput = Record<string, never>;

export type FlagsReadResult = { status: 200; body: FlagSet; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface FlagsWriteInput {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: FlagSet;
}

export type FlagsWriteResult = { status: 200; body: FlagSet; headers: { etag: string } };

export type FlagsReadEnabledInput = Record<string, never>;

export type FlagsReadEnabledResult = { status: 200; body: EnabledFlags };

export interface GatewaysListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type GatewaysListResult = { status: 200; body: GatewayPage };

export interface GatewaysReadInput {
  gatewayId: GatewayId;
}

export type GatewaysReadResult = { status: 200; body: GatewayStatus };

export interface GatewaysDrainInput {
  gatewayId: GatewayId;
  /** Lets the gateway exit although it has `unstoredSessions`. Also applies to a drain that has begun. */
  acceptLoss?: boolean;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type GatewaysDrainResult = { status: 202; body: GatewayStatus };

export interface GatewaysListClaimsInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** The owner. All gateways by default. */
  gatewayId?: GatewayId;
  /** Kind of the claims, for example `session`. All by default. */
  kind?: string;
}

export type GatewaysListClaimsResult = { status: 200; body: GatewayClaimPage };

export interface GatewaysListTakeoversInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type GatewaysListTakeoversResult = { status: 200; body: TakeoverPage };

export interface GatewaysListMovesInput {
  gatewayId: GatewayId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type GatewaysListMovesResult = { status: 200; body: TakeoverMovePage };

export interface StorageReadInput {
  /** Maximum number of items to list. */
  limit: number;
}

export type StorageReadResult = { status: 200; body: StorageUsage };

export interface StorageFreeInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  prefer?: string;
  body: StorageToFree;
}

export type StorageFreeResult = { status: 200; body: FreedStorage };

export interface StorageOverviewInput {
  /** Maximum number of items to list. */
  limit: number;
}

export type StorageOverviewResult = { status: 200; body: StorageOverview };

export type BillingBalanceInput = Record<string, never>;

export type BillingBalanceResult = { status: 200; body: CreditBalance };

export interface BillingLedgerInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Kind of the entries. All by default. */
  kind?: LedgerEntryKind;
  /** Session of the turns. */
  sessionId?: SessionId;
  /** User who ran the turns, or granted the credits. */
  userId?: UserId;
  /** Time of the first entry. */
  from?: Rfc3339Time;
  /** Time after the last entry. */
  to?: Rfc3339Time;
}

export type BillingLedgerResult = { status: 200; body: LedgerPage };

export interface BillingExportInput {
  /** Kind of the entries. All by default. */
  kind?: LedgerEntryKind;
  /** Session of the turns. */
  sessionId?: SessionId;
  /** User who ran the turns, or granted the credits. */
  userId?: UserId;
  /** Time of the first entry. */
  from?: Rfc3339Time;
  /** Time after the last entry. */
  to?: Rfc3339Time;
}

export type BillingExportResult = { status: 200; contentType: "text/csv"; body: ByteStream };

export interface BillingUsageInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Dimension of the groups. */
  by: UsageGroup;
  /** First day. */
  from?: Day;
  /** Last day. */
  to?: Day;
}

export type BillingUsageResult = { status: 200; body: UsagePage };

export interface BillingOwnUsageInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Dimension of the groups. */
  by: UsageGroup;
  /** First day. */
  from?: Day;
  /** Last day. */
  to?: Day;
}

export type BillingOwnUsageResult = { status: 200; body: UsagePage };

export interface BillingGrantInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewGrant, "note">;
}

export type BillingGrantResult = { status: 201; body: CreditGrant };

export type BillingReadBudgetInput = Record<string, never>;

export type BillingReadBudgetResult = { status: 200; body: TenantBudget; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface BillingWriteBudgetInput {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: Budget;
}

export type BillingWriteBudgetResult = { status: 200; body: TenantBudget; headers: { etag: string } };

export interface AutomationsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type AutomationsListResult = { status: 200; body: AutomationPage };

export interface AutomationsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewAutomation, "session" | "triggers" | "catchUp" | "timeoutMinutes" | "report">;
}

export type AutomationsCreateResult = { status: 201; body: Automation; headers: { location: string; etag: string } };

export interface AutomationsPreviewInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<TriggerPreview, "count">;
}

export type AutomationsPreviewResult = { status: 200; body: PlannedRuns };

export interface AutomationsReadInput {
  automationId: AutomationId;
}

export type AutomationsReadResult = { status: 200; body: Automation; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface AutomationsUpdateInput {
  automationId: AutomationId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  body: AutomationPatch;
}

export type AutomationsUpdateResult = { status: 200; body: Automation; headers: { etag: string } };

export interface AutomationsDeleteInput {
  automationId: AutomationId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AutomationsDeleteResult = { status: 204 };

export interface AutomationsRunInput {
  automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AutomationsRunResult = { status: 202; body: RecordedRun };

export interface AutomationsPauseInput {
  automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AutomationsPauseResult = { status: 200; body: Automation };

export interface AutomationsResumeInput {
  automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AutomationsResumeResult = { status: 200; body: Automation };

export interface AutomationsRotateUrlInput {
  automationId: AutomationId;
}

export type AutomationsRotateUrlResult = { status: 200; body: Automation };

export interface AutomationsNextInput {
  automationId: AutomationId;
  /** Number of times. */
  count: number;
}

export type AutomationsNextResult = { status: 200; body: PlannedRuns };

export interface AutomationsRunsInput {
  automationId: AutomationId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type AutomationsRunsResult = { status: 200; body: RecordedRunPage };

export interface AutomationRunsReadInput {
  runId: AutomationRunId;
}

export type AutomationRunsReadResult = { status: 200; body: RecordedRun };

export interface AutomationRunsCancelInput {
  runId: AutomationRunId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AutomationRunsCancelResult = { status: 200; body: RecordedRun };

export interface AutomationRunsRetryInput {
  runId: AutomationRunId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type AutomationRunsRetryResult = { status: 202; body: RecordedRun };

export interface AutomationRunStepsDecideInput {
  runId: AutomationRunId;
  step: StepName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<StepDecision, "comment">;
}

export type AutomationRunStepsDecideResult = { status: 200; body: RecordedRun };

export interface ExportsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ExportsListResult = { status: 200; body: ExportPage };

export interface ExportsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewExport;
}

export type ExportsCreateResult = { status: 201; body: Export; headers: { location: string; etag: string } };

export interface ExportsReadInput {
  exportId: JobId;
}

export type ExportsReadResult = { status: 200; body: Export; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface ExportsProblemsInput {
  exportId: JobId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ExportsProblemsResult = { status: 200; body: TransferProblemPage };

export interface ImportsListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ImportsListResult = { status: 200; body: ImportPage };

export interface ImportsCreateInput {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewImport, "dryRun" | "copyExisting">;
}

export type ImportsCreateResult = { status: 201; body: Import; headers: { location: string; etag: string } };

export interface ImportsReadInput {
  importId: JobId;
}

export type ImportsReadResult = { status: 200; body: Import; headers: { etag: string } } | { status: 304; headers: { etag: string } };

export interface ImportsProblemsInput {
  importId: JobId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type ImportsProblemsResult = { status: 200; body: TransferProblemPage };

export interface GithubRepositoriesInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Return only repositories whose `owner/name` contains this text. Case does not matter. */
  query?: string;
}

export type GithubRepositoriesResult = { status: 200; body: GithubRepositoryPage };

export interface GithubBranchesInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type GithubBranchesResult = { status: 200; body: GithubBranchPage };

export interface GithubIssuesInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Return only issues in this state. */
  state: "open" | "closed" | "all";
}

export type GithubIssuesResult = { status: 200; body: GithubIssuePage };

export interface GithubCreateIssueInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewGithubIssue, "body">;
}

export type GithubCreateIssueResult = { status: 201; body: GithubIssue; headers: { location: string } };

export interface GithubIssueInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  number: GithubNumber;
}

export type GithubIssueResult = { status: 200; body: GithubIssue };

export interface GithubCommentsInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  number: GithubNumber;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type GithubCommentsResult = { status: 200; body: GithubCommentPage };

export interface GithubCommentInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  number: GithubNumber;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: NewGithubComment;
}

export type GithubCommentResult = { status: 201; body: GithubComment; headers: { location: string } };

export interface GithubPullRequestsInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
  /** Return only pull requests in this state. */
  state: "open" | "closed" | "all";
}

export type GithubPullRequestsResult = { status: 200; body: GithubPullRequestPage };

export interface GithubCreatePullRequestInput {
  owner: RepositoryOwner;
  repository: RepositoryName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
  body: WithDefaults<NewGithubPullRequest, "body" | "draft">;
}

export type GithubCreatePullRequestResult = { status: 201; body: GithubPullRequest; headers: { location: string } };

export interface PairedDevicesCreateLinkInput {
  body: NewPairingLink;
}

export type PairedDevicesCreateLinkResult = { status: 200; body: PairingLink };

export interface PairedDevicesListInput {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  limit: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

export type PairedDevicesListResult = { status: 200; body: PairedDevicePage };

export interface PairedDevicesDeleteInput {
  pairedDeviceId: PairedDeviceId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  idempotencyKey?: string;
}

export type PairedDevicesDeleteResult = { status: 204 };

export type OperationsHealthInput = Record<string, never>;

export type OperationsHealthResult = { status: 200; body: Health };

export type OperationsReadyInput = Record<string, never>;

export type OperationsReadyResult = { status: 200; body: Readiness } | { status: 503; body: Readiness };

export type OperationsMetricsInput = Record<string, never>;

export type OperationsMetricsResult = { status: 200; contentType: "text/plain"; body: ByteStream };

export type OperationsOpenapiInput = Record<string, never>;

export type OperationsOpenapiResult = { status: 200; body: Record<string, unknown> };

export interface AuditOperations<Call> {
  /**
   * Returns the changes and rejected requests in the tenant, or streams them. They are kept for the number of days in the tenant's setting
   * `journal.retentionDays`, 400 by default. A page can be empty although more follow: `nextCursor` is null at the end.
   *
   * With `Accept: text/event-stream`, new entries follow as server-sent events, as at `/api/v1/journal`.
   */
  readonly list: (input: AuditListInput, call: Call) => Promise<AuditListResult>;

  /**
   * Downloads the changes and rejected requests, oldest first: as JSON Lines with one `AuditEntry` each, or as CSV with a header line. In
   * CSV, an apostrophe precedes what a spreadsheet would take for a formula.
   */
  readonly export: (input: AuditExportInput, call: Call) => Promise<AuditExportResult>;
}

export interface JournalOperations<Call> {
  /**
   * Returns the entries of the tenant's journal, or streams them. Callers without `audit:read` receive only entries about sessions. A page
   * can be empty although more follow: `nextCursor` is null at the end. Of a private session that they cannot see, callers with
   * `audit:read` receive only the entries without names or texts, here and in the audit.
   *
   * With `Accept: text/event-stream`, the response is a stream of server-sent events: one for each new entry, with its `type` as name and
   * its position as `id`. Events without data have only an `id`, by which the position moves past entries that the filter omits. After a
   * disconnect, `Last-Event-ID` continues the stream without a gap; 0 starts with the oldest entry. Fails with `COMPACTED` if entries in
   * between were removed, or if the journal was restored from a backup and has other entries from this position on.
   *
   * An entry is written in the same transaction as its change, so a failed change has none. The names of branches, credentials and MCP
   * servers stay in entries.
   *
   * - Entries about turns, questions and answers appear up to 5 seconds late while many sessions are busy.
   * - Repeated rejected requests of a caller are recorded as one entry a minute, with their count.
   * - Changes of settings, preferences, projects and devices are recorded moments later. If the gateway is killed in between, the entry has
   * no IP address. Their values are recorded only if they are numbers, `true`, `false` or `null`.
   */
  readonly list: (input: JournalListInput, call: Call) => Promise<JournalListResult>;
}

export interface SessionsOperations<Call> {
  /** Lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default. */
  readonly list: (input: SessionsListInput, call: Call) => Promise<SessionsListResult>;

  /** Creates a session. Its agent starts with the first turn, unless the session was prepared. Fails with `AGENT_NOT_FOUND` if the agent type is unknown. */
  readonly create: (input: SessionsCreateInput, call: Call) => Promise<SessionsCreateResult>;

  /** Returns a session. */
  readonly read: (input: SessionsReadInput, call: Call) => Promise<SessionsReadResult>;

  /** Updates the name, project or metadata of a session. Omitted fields stay unchanged. */
  readonly update: (input: SessionsUpdateInput, call: Call) => Promise<SessionsUpdateResult>;

  /** Deletes a session with its log, workspace and configuration. A running turn is stopped. For its creator, `session:delete_own` suffices. */
  readonly delete: (input: SessionsDeleteInput, call: Call) => Promise<SessionsDeleteResult>;

  /**
   * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Fails with `TURN_IN_PROGRESS`
   * while a turn is running or queued. The workspace is then reduced to what cannot be rebuilt, and restored when it is needed.
   */
  readonly archive: (input: SessionsArchiveInput, call: Call) => Promise<SessionsArchiveResult>;

  /** Unarchives a session. It accepts turns again. */
  readonly unarchive: (input: SessionsUnarchiveInput, call: Call) => Promise<SessionsUnarchiveResult>;

  /**
   * Lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological
   * order.
   */
  readonly messages: (input: SessionsMessagesInput, call: Call) => Promise<SessionsMessagesResult>;

  /**
   * Runs a turn. The response is sent as soon as the turn is accepted; `GET /api/v1/sessions/{sessionId}/events` returns its
   * events.
   */
  readonly runTurn: (input: SessionsRunTurnInput, call: Call) => Promise<SessionsRunTurnResult>;

  /** Stops the running turn. Fails with `NO_ACTIVE_TURN` if none is running. */
  readonly stop: (input: SessionsStopInput, call: Call) => Promise<SessionsStopResult>;

  /** Sends guidance to the running turn. Fails with `NO_ACTIVE_TURN` if none is running. */
  readonly steer: (input: SessionsSteerInput, call: Call) => Promise<SessionsSteerResult>;

  /**
   * Answers a question or permission request of the agent. Only the first answer counts; later ones fail with
   * `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
   */
  readonly answer: (input: SessionsAnswerInput, call: Call) => Promise<SessionsAnswerResult>;

  /**
   * Rewinds a turn and all later ones. The conversation and the files are then as before that turn, and the agent does not remember
   * the rewound turns. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no
   * such turn. A repository also gets its earlier HEAD, branch and index. If git fails at that, the turns are rewound all the same, and the
   * request fails with `CONFLICT`.
   */
  readonly rewind: (input: SessionsRewindInput, call: Call) => Promise<SessionsRewindResult>;

  /**
   * Restores a stored version of a workspace file. It becomes the newest version, which is returned. Fails with `TURN_IN_PROGRESS` while a
   * turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
   */
  readonly restoreFile: (input: SessionsRestoreFileInput, call: Call) => Promise<SessionsRestoreFileResult>;

  /**
   * Returns the events of a session in pages, or streams them. With `Accept: text/event-stream`, the response is a stream of
   * server-sent events:
   *
   * - first `state_snapshot`,
   * - then the events after `Last-Event-ID` or `afterSeq`, each with its `seq` as `id` and its `type` as `event`; without
   * either, this part is empty,
   * - then `session_synced`, followed by live events, and by `turn_queued`, which is not part of the log,
   * - and, before the gateway ends the stream, its reason: `session_deleted`, `server_shutdown`, or `error` if the log cannot
   * be read.
   */
  readonly events: (input: SessionsEventsInput, call: Call) => Promise<SessionsEventsResult>;

  /**
   * Exports a session. As `jsonl`, each line is one event, and media files are included; as `markdown`, only the conversation
   * is exported. HTML in its messages stays text, and images become links.
   */
  readonly export: (input: SessionsExportInput, call: Call) => Promise<SessionsExportResult>;

  /** Forks a session. The new session starts with the log and the workspace files as of an event, and has its own `epoch`. A repository gets HEAD, branch, index and files of the newest checkpoint up to that event. */
  readonly fork: (input: SessionsForkInput, call: Call) => Promise<SessionsForkResult>;
}

export interface PreparedSessionOperations<Call> {
  /**
   * Prepares the session that the caller is about to create. Call it while a person types the first task. The server may clone the
   * repository and start the agent in the background, but runs no program of the repository unless `prepareSetup` is true. Fails as
   * creating the session would.
   *
   * A user has one prepared session, which nobody can see. A request with the same fields keeps it for another `preparedSessionLifetime`,
   * and one with other fields replaces it. The user's next new session with the same fields takes it over, unless the repository or the
   * tenant's settings have changed meanwhile. That session may have events and a running agent when it is created. `name`, `branchHint`,
   * `metadata` and `visibility` are only checked here: those of the creation apply.
   *
   * No clone is made in advance for a pull request or a remote of a folder. Neither the agent nor the set-up command starts if the task has
   * MCP servers, or if the repository has files that can start programs. A restart of the gateway discards the prepared session. An agent
   * that has already started may miss a later edit of its settings in the user's home folder.
   */
  readonly prepare: (input: PreparedSessionPrepareInput, call: Call) => Promise<PreparedSessionPrepareResult>;

  /** Discards the caller's prepared session before it expires. Also succeeds if there is none. */
  readonly discard: (input: PreparedSessionDiscardInput, call: Call) => Promise<PreparedSessionDiscardResult>;
}

export interface TurnsOperations<Call> {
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
   * schema `{}` accepts any JSON.
   * - The JSON Schemas of Zod, Pydantic, msgspec, Valibot, ArkType, TypeBox and Effect work despite their deviations, such as `ge` for
   * `minimum`, a repeated `$id`, or `(?i)` in a pattern. A wrapper such as OpenAI's `{ name, schema }` is rejected.
   * - The request fails if checking the answer needs more than `schemaCheckTime` or 128 MiB.
   * - An integer beyond ±2^53 counts as invalid, because it would be rounded. Ask for it as a string.
   *
   * The call is stored as a job of the type `turn.call`, which shows neither the prompt nor the session, and is removed at its end. Time
   * without a running gateway counts towards the time limit.
   *
   * - If the gateway is killed before it accepts the turn, the new session is deleted, and the same key starts again.
   * - If the API key is revoked or the caller loses `session:write`, nothing more is answered or corrected in their name. The time limit
   * still applies. Signing out or an expired token does not affect the call.
   * - If the member is removed or loses access to the session, or the session is deleted, the turn is stopped.
   * - A turn that was rewound is not corrected any more.
   *
   * An SDK that has never reached a gateway fails after a few retries instead of waiting, because its address may be wrong.
   */
  readonly run: (input: TurnsRunInput, call: Call) => Promise<TurnsRunResult>;
}

export interface ActivityOperations<Call> {
  /**
   * Lists the sessions at work, with the questions and permission requests that wait for an answer, or streams the activity of all
   * sessions. At work are sessions whose turn is running, queued, or was interrupted by the end of the gateway, and those with work in
   * the background or a pause.
   * `POST /api/v1/sessions/{sessionId}/answers` answers a request.
   *
   * With `Accept: text/event-stream`, the response is a stream of server-sent events: the same as after the message
   * `watch_sessions` on `/ws`, and the announcements to the tenant, such as `session_created`. Each stream begins with the current
   * state, so its events have no `id`.
   */
  readonly list: (input: ActivityListInput, call: Call) => Promise<ActivityListResult>;
}

export interface AgUiThreadsOperations<Call> {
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
   * start of that text is in `frontEnd.context` of `turn_started`. To let the agent change the state, give it a tool.
   * - The history with which a thread begins, and prompts that were rejected, reach the agent in the same way. Snapshots omit them.
   * - Up to 20 images, recordings, videos and documents become attachments. The gateway fetches nothing, so a link or an unreadable part
   * becomes a note in the prompt. Clients send all earlier images with each run; if that exceeds `frameBytes`, reload the page.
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
   * rewound, because an outdated tab sends the same.
   * - An edited text before the last message fails with `CONFLICT`.
   *
   * Answer a permission request with `{ approved }`, which holds once, or with `{ optionId }`. A run can repeat an answer, but a different
   * one fails with `QUESTION_NOT_FOUND`.
   */
  readonly run: (input: AgUiThreadsRunInput, call: Call) => Promise<AgUiThreadsRunResult>;
}

export interface AgUiOperations<Call> {
  /**
   * Runs a turn for an AG-UI client. Answers the interrupts in `resume`, sends a new message of the user as a prompt, and streams AG-UI
   * events until the turn ends or waits for an answer. With neither, it continues the stream as `connect` does. An edited prompt rewinds its
   * turn, and a message of the role `tool` returns the result of a front-end tool.
   */
  readonly run: (input: AgUiRunInput, call: Call) => Promise<AgUiRunResult>;

  /**
   * Follows a session for an AG-UI client. Streams the conversation as `MESSAGES_SNAPSHOT`, and then the events of the running and queued
   * turns, until they end or one waits for an answer. Changes nothing.
   */
  readonly connect: (input: AgUiConnectInput, call: Call) => Promise<AgUiConnectResult>;
}

export interface McpOperations<Call> {
  /**
   * Handles an MCP message. This is the transport Streamable HTTP, without sessions or streams. Each tool is an endpoint of this API, with
   * its permission, rate limit and audit entry. Errors of the transport, such as an unsupported version, are JSON-RPC responses with the
   * status that MCP defines. A result has at most `mcpResultBytes`: a page then has fewer items, and `truncated` lists the values that
   * were shortened, each with the arguments that read on. A response with status 401 names the metadata for signing in by OAuth.
   *
   * The server speaks version 2026-07-28 and earlier ones, without notifications and batches. Any gateway of a cluster can answer. Every
   * message also counts towards the rate limit for reads. `tools/list` describes the tools that the caller may use.
   *
   * `run_turn` responds within 45 seconds, because clients give up after a minute. If the status is then `running`, the same call with the
   * same `idempotencyKey` waits again. Cancelling a call does not stop its turn, but `stop_turn` does.
   *
   * To read the rest of a shortened value, repeat the call with the arguments in its `next` added. The result has that part as `content`,
   * and another `next` until the value ends. For `run_turn`, `next` has an `idempotencyKey` if the call had none, so that the turn does not
   * run again.
   */
  readonly send: (input: McpSendInput, call: Call) => Promise<McpSendResult>;
}

export interface SessionInvitationsOperations<Call> {
  /**
   * Invites a member of the tenant to a session. While it is private, they can do in it what their role permits. Has no effect if they are
   * invited already. Requires `session:manage` for a session of another user. Fails with `CONFLICT` if `members` is full. The member
   * also sees the attempts of the session's comparisons. For an attempt, fails with `INVALID_STATE` if they cannot see its `attemptOf`.
   */
  readonly invite: (input: SessionInvitationsInviteInput, call: Call) => Promise<SessionInvitationsInviteResult>;

  /**
   * Removes a user from the `members` of a session. In a private session, their connections receive `session_deleted`, and their streams,
   * terminals and previews end. Everybody can remove themselves; removing others requires the same permissions as inviting them.
   */
  readonly uninvite: (input: SessionInvitationsUninviteInput, call: Call) => Promise<SessionInvitationsUninviteResult>;
}

export interface PrivateSessionsOperations<Call> {
  /** Lists the private sessions of all members, with their usage. */
  readonly list: (input: PrivateSessionsListInput, call: Call) => Promise<PrivateSessionsListResult>;

  /**
   * Opens a private session of another user. Adds the caller to its `members`, where its creator sees them, and records `session.opened` in
   * the audit log. Has no effect if the caller can see the session already. For an attempt of a comparison,
   * first opens its `attemptOf`.
   */
  readonly open: (input: PrivateSessionsOpenInput, call: Call) => Promise<PrivateSessionsOpenResult>;
}

export interface SessionQueueOperations<Call> {
  /** Lists the queued turns of a session in the order in which they will run. The running turn is not included. */
  readonly list: (input: SessionQueueListInput, call: Call) => Promise<SessionQueueListResult>;

  /** Changes the text of a queued turn, or moves it. Fails with `TURN_NOT_QUEUED` if it has started in the meantime. */
  readonly update: (input: SessionQueueUpdateInput, call: Call) => Promise<SessionQueueUpdateResult>;

  /** Withdraws a queued turn, and releases its credits. Fails with `TURN_NOT_QUEUED` if it has started in the meantime. */
  readonly withdraw: (input: SessionQueueWithdrawInput, call: Call) => Promise<SessionQueueWithdrawResult>;
}

export interface SessionPausesOperations<Call> {
  /**
   * Continues a paused session now: first the interrupted work, then the queued turns. Fails with `INVALID_STATE` if the session is not
   * paused. Another agent requires `session:create`, and fails as in a new conversation.
   */
  readonly resume: (input: SessionPausesResumeInput, call: Call) => Promise<SessionPausesResumeResult>;

  /**
   * Ends a pause without continuing: withdraws the interrupted work and all queued turns. Fails with `INVALID_STATE` if the session is not
   * paused.
   */
  readonly stop: (input: SessionPausesStopInput, call: Call) => Promise<SessionPausesStopResult>;
}

export interface LimitChoicesOperations<Call> {
  /**
   * Sets the caller's standing choice for a usage limit of an agent. It applies to their turns, except in the sessions of automations,
   * rooms, chats, comparisons and reviewers, which always wait.
   */
  readonly write: (input: LimitChoicesWriteInput, call: Call) => Promise<LimitChoicesWriteResult>;
}

export interface SessionSettingsOperations<Call> {
  /** Returns the modes, options and commands of a session's agent, as it last reported them. Does not start the agent. */
  readonly read: (input: SessionSettingsReadInput, call: Call) => Promise<SessionSettingsReadResult>;

  /**
   * Changes the mode or options of a session's agent, and returns its settings after the change. Starts the agent if necessary. If the
   * agent does not have one of the settings, none is changed.
   */
  readonly update: (input: SessionSettingsUpdateInput, call: Call) => Promise<SessionSettingsUpdateResult>;
}

export interface SessionValuesOperations<Call> {
  /** Returns the values of a session. Fails with `MESSAGE_TOO_LARGE` if they exceed `listBytes`. */
  readonly read: (input: SessionValuesReadInput, call: Call) => Promise<SessionValuesReadResult>;

  /**
   * Sets values that the agent of a session can read, also within a turn. Either all changes are applied or none. `If-Match` works as it
   * does for the tenant's settings. The agent's model can see the values, so store secrets as credentials instead.
   *
   * An agent reads them from the URL in its variable `DIMINUENDO_CONFIG_URL`, or with the tool `read_config`.
   *
   * - The URL returns all values as an object, or one value if you append a slash and its percent-encoded key. Above 1 MiB in total, read
   * values by key. A missing key has status 404, and an unavailable store 503. The URL is on the session's loopback, so a sandbox needs
   * no permitted host.
   * - A model agent with any `tools` gets `read_config` from the first turn at whose start the session has a value. The tool needs no
   * permission.
   * - An agent cannot write values, or read other scopes or sessions. Terminals, commands that an editor runs, and agents on Podium have no
   * access.
   * - A rewind keeps the values, and deleting the session deletes them. A fork or an attempt of a comparison starts with a copy of the
   * present values, and a reviewer gets none. If the store is unavailable, a fork starts without them. Its first turn warns of that,
   * unless the gateway has restarted or the fork has moved.
   */
  readonly update: (input: SessionValuesUpdateInput, call: Call) => Promise<SessionValuesUpdateResult>;
}

export interface SessionFilesOperations<Call> {
  /** Lists the files and folders in a folder of a session's workspace. */
  readonly list: (input: SessionFilesListInput, call: Call) => Promise<SessionFilesListResult>;

  /**
   * Finds files and folders of a session's workspace by their paths. Omits folders that `.gitignore` names, and those of tools, such as
   * `node_modules`. In a large workspace, the result may be some seconds old.
   */
  readonly find: (input: SessionFilesFindInput, call: Call) => Promise<SessionFilesFindResult>;

  /** Returns the current content of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`. */
  readonly content: (input: SessionFilesContentInput, call: Call) => Promise<SessionFilesContentResult>;

  /**
   * Downloads the current content of a workspace file of any size. Browsers save it, and never run anything in it. Fails with
   * `FILE_TOO_LARGE` for a sparse file with more than 1 GiB of holes.
   */
  readonly download: (input: SessionFilesDownloadInput, call: Call) => Promise<SessionFilesDownloadResult>;

  /**
   * Creates or replaces a workspace file, also while a turn runs. Replacing requires `If-Match`, and fails with `PRECONDITION_FAILED`
   * without it. The file keeps its permissions, and missing folders are created. Both the earlier and the new content get a version, and
   * `file_saved` reports it. The agent is not informed.
   *
   * Fails with `FILE_TOO_LARGE` above `iterationBytes`, with `CONFLICT` if no file can be written at the path, with `FORBIDDEN` below
   * `.git` and in the personal session of another user, and with `INVALID_STATE` if the session's repository is not cloned soon, or while a
   * slow change runs, such as a commit.
   *
   * `If-Match: *` replaces any content. Files in ignored folders get versions too. The gateway follows a symlink within the workspace.
   */
  readonly save: (input: SessionFilesSaveInput, call: Call) => Promise<SessionFilesSaveResult>;

  /** Lists the stored versions of a workspace file. Files whose changes no event has reported have none. */
  readonly history: (input: SessionFilesHistoryInput, call: Call) => Promise<SessionFilesHistoryResult>;

  /** Returns a stored version of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`. */
  readonly at: (input: SessionFilesAtInput, call: Call) => Promise<SessionFilesAtResult>;

  /**
   * Downloads a stored file by its hash. Images and other large media from the agent are stored, and so are the versions of
   * workspace files. The content for a hash never changes.
   */
  readonly kept: (input: SessionFilesKeptInput, call: Call) => Promise<SessionFilesKeptResult>;
}

export interface SessionFoldersOperations<Call> {
  /** Returns the path of the workspace. */
  readonly read: (input: SessionFoldersReadInput, call: Call) => Promise<SessionFoldersReadResult>;
}

export interface SessionRewindsOperations<Call> {
  /** Returns what a rewind would delete and restore. Changes no file. Fails like the rewind itself. */
  readonly preview: (input: SessionRewindsPreviewInput, call: Call) => Promise<SessionRewindsPreviewResult>;
}

export interface SessionConversationsOperations<Call> {
  /**
   * Starts a new conversation on the same files. The agent then knows none of the earlier turns, which remain in the history. Workspace,
   * branch, terminals and pull request stay. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Another agent fails with
   * `INVALID_MESSAGE` if it cannot use an MCP server of the session, and with `CONFLICT` if the session would lose its sandbox, if running
   * terminals have other rules than its sandbox, or if it cannot work in the folder of a session that works in place. An agent without a
   * price fails with `INVALID_MESSAGE` while the session has an open landing with `maxCost`.
   */
  readonly start: (input: SessionConversationsStartInput, call: Call) => Promise<SessionConversationsStartResult>;

  /**
   * Drafts a summary of the current conversation, for the start of the next one. The session's agent writes it outside of the conversation
   * and without tools. Its usage is charged to the caller. If it fails, the response has a plain summary and a `problem`.
   *
   * The agent reads the latest 96 KiB of the conversation. A plain summary has excerpts of the last ten messages.
   */
  readonly summarize: (input: SessionConversationsSummarizeInput, call: Call) => Promise<SessionConversationsSummarizeResult>;
}

export interface SessionPreviewsOperations<Call> {
  /**
   * Creates a link that shows a server or a file of the session in a browser, on a separate origin. The link is valid once, within
   * `previewLink`. The browser then has access for `previewAccess`, as long as the caller keeps the permission. Fails with `INVALID_STATE`
   * outside of development mode if the gateway has no `PREVIEW_DOMAIN`.
   *
   * In a session with personal keys, only its creator can open a port. The link sets a cookie for this host, which the previewed server
   * never receives. Open connections close when the user signs out or loses the permission, and when the session is archived or deleted. In
   * a frame, browsers keep only those cookies of the application that have `SameSite=None`.
   */
  readonly create: (input: SessionPreviewsCreateInput, call: Call) => Promise<SessionPreviewsCreateResult>;
}

export interface SessionProcessesOperations<Call> {
  /** Lists the processes of a session, including those that have exited. */
  readonly list: (input: SessionProcessesListInput, call: Call) => Promise<SessionProcessesListResult>;

  /**
   * Starts a shell or a command on a terminal, in the workspace and the sandbox of the session. Use `attach_process` on `/ws` to see it.
   * It outlives the agent and a restart of the gateway. It ends when the session is rewound, archived or deleted, and when its user loses
   * the permission. Shells close after `processIdle`, but only if no terminal of the session runs a job, in the foreground or background.
   * Without a sandbox, fails with `FORBIDDEN` unless the gateway is in development mode or the session's
   * agent runs commands. Fails with `INVALID_STATE` beyond `sessionProcesses` or `tenantProcesses`.
   *
   * Closing a terminal sends SIGHUP. Programs that `nohup` has kept end with the session's last terminal, and so do the agent's daemons
   * that have cleared their environment. All processes end when their tenant is suspended.
   */
  readonly create: (input: SessionProcessesCreateInput, call: Call) => Promise<SessionProcessesCreateResult>;

  /** Ends a process as if its terminal were closed, and removes it from the list. For the agent, it responds once the session has the turns. */
  readonly delete: (input: SessionProcessesDeleteInput, call: Call) => Promise<SessionProcessesDeleteResult>;
}

export interface RepositoriesOperations<Call> {
  /** Lists the tenant's repositories, newest first. */
  readonly list: (input: RepositoriesListInput, call: Call) => Promise<RepositoriesListResult>;

  /**
   * Registers a repository, and begins to mirror it. A folder requires development mode, or a real path below a root that
   * `REPOSITORY_ROOTS` gives to the tenant; otherwise the request fails with `FORBIDDEN`. Fails with `CONFLICT` if the location is
   * registered already, or if the tenant has `repositories` of them.
   *
   * The first copy may take 5 minutes and have 2 GiB. A folder must neither contain the gateway's data nor be inside it, and cannot be a
   * sub-folder of a repository. If it is a linked worktree, its repository has to be below a root too.
   */
  readonly create: (input: RepositoriesCreateInput, call: Call) => Promise<RepositoriesCreateResult>;

  /** Returns a repository. */
  readonly read: (input: RepositoriesReadInput, call: Call) => Promise<RepositoriesReadResult>;

  /**
   * Updates a repository. Omitted fields stay unchanged. Fails with `CONFLICT` if another repository has the new location, and with
   * `INVALID_MESSAGE` for another `kind`.
   */
  readonly update: (input: RepositoriesUpdateInput, call: Call) => Promise<RepositoriesUpdateResult>;

  /**
   * Removes a repository from the gateway. Its folder or server is not changed. Its sessions keep their clones, but can no longer fetch, push
   * or deliver. While projects or automations use it, the request fails with `CONFLICT`, which names them.
   *
   * Its permission rules are deleted. The mirror is removed within a day after the last of its sessions.
   */
  readonly delete: (input: RepositoriesDeleteInput, call: Call) => Promise<RepositoriesDeleteResult>;

  /** Lists the branches of a repository. Fails with `INVALID_STATE` until it is mirrored. */
  readonly branches: (input: RepositoriesBranchesInput, call: Call) => Promise<RepositoriesBranchesResult>;

  /**
   * Compares the checked-out branch of a folder with its upstream. This shows where a session with `preferUpstream` would begin. The gateway
   * first fetches into its mirror, and waits up to 3 seconds for that. Fails with `INVALID_STATE` until the folder is mirrored.
   */
  readonly upstream: (input: RepositoriesUpstreamInput, call: Call) => Promise<RepositoriesUpstreamResult>;

  /**
   * Finds files and folders that a new session would have by their paths. Fails with `NOT_FOUND` if the branch or tag does not exist, and
   * for a URL with `INVALID_STATE` until it is mirrored.
   */
  readonly findFiles: (input: RepositoriesFindFilesInput, call: Call) => Promise<RepositoriesFindFilesResult>;
}

export interface FoldersOperations<Call> {
  /** Lists folders on the gateway's machine, from which the tenant may register repositories. Fails with `FORBIDDEN` for others. */
  readonly list: (input: FoldersListInput, call: Call) => Promise<FoldersListResult>;
}

export interface RepositorySetupsOperations<Call> {
  /**
   * Proposes the set-up of a repository from its files. Nothing runs, and nothing is saved. To accept it, update the repository with the
   * settings that the person has seen. Fails with `NOT_FOUND` if the branch or tag does not exist, and for a URL with `INVALID_STATE` until
   * it is mirrored.
   */
  readonly propose: (input: RepositorySetupsProposeInput, call: Call) => Promise<RepositorySetupsProposeResult>;

  /**
   * Returns the saved settings as `diminuendo.json`, and writes that file into a folder. It is not committed. Fails with `CONFLICT` if the
   * present file is invalid, or has settings that nobody has reviewed.
   */
  readonly store: (input: RepositorySetupsStoreInput, call: Call) => Promise<RepositorySetupsStoreResult>;
}

export interface PermissionRulesOperations<Call> {
  /** Lists the caller's permission rules, newest first. */
  readonly list: (input: PermissionRulesListInput, call: Call) => Promise<PermissionRulesListResult>;

  /** Withdraws a permission rule of the caller. It ends at once, also in running turns. */
  readonly delete: (input: PermissionRulesDeleteInput, call: Call) => Promise<PermissionRulesDeleteResult>;
}

export interface SessionHostGrantsOperations<Call> {
  /** Returns the host grants of a session and of its repository. */
  readonly read: (input: SessionHostGrantsReadInput, call: Call) => Promise<SessionHostGrantsReadResult>;

  /**
   * Permits a host for the session or its repository, also for running programs. The scope `repository` also needs `integration:manage`.
   * Fails with `FORBIDDEN` for an API key, because an agent may hold one, and with `CONFLICT` if the grant exists. Fails with
   * `INVALID_STATE` if the operator or the restrictions of the session exclude the host, if there is no repository, and beyond `hostGrants`.
   */
  readonly create: (input: SessionHostGrantsCreateInput, call: Call) => Promise<SessionHostGrantsCreateResult>;

  /** Revokes a host grant with the scope `session`. New connections fail at once, and open ones are closed. */
  readonly delete: (input: SessionHostGrantsDeleteInput, call: Call) => Promise<SessionHostGrantsDeleteResult>;
}

export interface HostGrantsOperations<Call> {
  /** Lists the host grants of all repositories. */
  readonly list: (input: HostGrantsListInput, call: Call) => Promise<HostGrantsListResult>;

  /** Revokes a host grant of a repository. New connections fail at once, and open ones are closed. */
  readonly delete: (input: HostGrantsDeleteInput, call: Call) => Promise<HostGrantsDeleteResult>;
}

export interface SessionChangesOperations<Call> {
  /** Lists the changed files of a session. Except for a turn that has ended, it takes a checkpoint first by default. */
  readonly list: (input: SessionChangesListInput, call: Call) => Promise<SessionChangesListResult>;

  /** Returns the diff of one file. If git stores it as binary data, a filter that the session runs decodes it first, as git-crypt does. */
  readonly diff: (input: SessionChangesDiffInput, call: Call) => Promise<SessionChangesDiffResult>;

  /** Downloads the difference as a patch for `git apply`, with binary files. */
  readonly patch: (input: SessionChangesPatchInput, call: Call) => Promise<SessionChangesPatchResult>;
}

export interface SessionCommitsOperations<Call> {
  /**
   * Commits files of the workspace in the caller's name. The hooks of the repository run in the session's sandbox. Fails with `CONFLICT` if
   * the files differ from `tree`, and with `INVALID_STATE` if there is nothing to commit or a hook rejects it. The details then have
   * the last lines of the hook's output.
   *
   * Also fails with `INVALID_STATE` if a submodule is at a commit that its server lacks, or, without `paths`, has uncommitted changes.
   * Deliveries, pushes, pull requests and landings reject both too, the former in any new commit.
   *
   * The hooks may run for 5 minutes. Without a sandbox, they run only for an agent that can run commands anyway. In a sandbox on an
   * editor's folder, the user's global hooks run for this request, but not for the agent's commits.
   *
   * The commit continues if the caller disconnects. Meanwhile prompts are queued, and other changes such as saving a file have to be
   * retried. A restart of the gateway waits a few seconds for it. If the client then repeats the request, queued prompts may run first.
   */
  readonly create: (input: SessionCommitsCreateInput, call: Call) => Promise<SessionCommitsCreateResult>;

  /**
   * Brings a commit into the folder of the session's repository. In development mode, commits are signed as for a push, and a merge runs the
   * user's hooks. Fails with `CONFLICT`, and changes nothing, if
   * work in the folder would be lost; each detail names a file, at most 100. Its path is `/body/how` if the cause is in the folder, and
   * `/body/commit` if the agent can remove it. A detail for `/body/replaces` names the commit by which the caller can confirm that a branch
   * is replaced. Fails with `INVALID_STATE` if the repository is not a folder.
   *
   * If writing fails halfway or takes more than 5 minutes, the earlier files are restored. A delivery never writes through a symlink.
   * `apply` can be repeated after more work, and leaves the index unchanged. It fails if the session has changed a submodule.
   *
   * `merge` and `apply` follow the folder's attributes and settings for merges. Merge drivers run in the session's sandbox, and the files of
   * one that may not run conflict. No diff driver runs. For a merge commit, the hooks `pre-merge-commit`, `prepare-commit-msg` and
   * `commit-msg` run in the session's sandbox too. The only hook that runs in the folder is `post-merge`, in development
   * mode and for a session without a sandbox.
   *
   * The user's line endings and filters apply. `merge` and `apply` therefore reject work that makes `.gitattributes` select a filter other
   * than LFS, changes a file that a filter's command names, or changes `.lfsconfig` while the folder uses LFS. Deliver such work as a
   * branch, and read these files before you merge it.
   */
  readonly deliver: (input: SessionCommitsDeliverInput, call: Call) => Promise<SessionCommitsDeliverResult>;
}

export interface SessionDraftsOperations<Call> {
  /**
   * Drafts a commit message, and the title and description of a pull request. The session's agent writes them from the diff and the
   * conversation, in the style of the repository's log. It does so outside of the conversation and without tools. Its usage is charged to
   * the caller, once for each state of the work. If it fails, the response has plain texts and a `problem`. Fails with `INVALID_STATE` if
   * the workspace is not a git repository.
   *
   * A second process of the agent answers within 90 seconds, with the same model and login, in an empty folder. It also reads the last 15
   * commit messages and the default template for pull requests. Personal files are left out. Lock files, huge files and files such as
   * `.env` are only named, and text that looks like a secret is removed.
   */
  readonly create: (input: SessionDraftsCreateInput, call: Call) => Promise<SessionDraftsCreateResult>;
}

export interface SessionBranchOperations<Call> {
  /** Returns the state of a session's branch. It changes nothing in the workspace, and waits at most 2 seconds for a fetch. */
  readonly read: (input: SessionBranchReadInput, call: Call) => Promise<SessionBranchReadResult>;

  /**
   * Fetches, and updates a session's branch by a merge or a rebase. Uncommitted changes stay uncommitted. In development mode, it runs the
   * user's hooks and signs the commits. Fails with `INVALID_STATE` if the branch does not exist or has no commit in common with the
   * session. A detail for `/body/action` means that an operation is unfinished, or cannot be continued or aborted. Fails with `CONFLICT` if
   * files change meanwhile.
   *
   * The agent has to do the update if an ignored or personal file is at risk, and has to download the submodules and LFS files that a
   * new clone would lack too. The update stops if settings for agents conflict while they can lack consent. Resolve such a conflict in your
   * own checkout.
   */
  readonly update: (input: SessionBranchUpdateInput, call: Call) => Promise<SessionBranchUpdateResult>;
}

export interface SessionDiscardsOperations<Call> {
  /**
   * Discards the changes of a file, or one hunk of them. Edits since the review stay. If they overlap the changes, or the changes are
   * already gone, it fails with `CONFLICT` and a detail for `/body/to`: review the file again.
   */
  readonly create: (input: SessionDiscardsCreateInput, call: Call) => Promise<SessionDiscardsCreateResult>;

  /**
   * Undoes a discard. Later edits stay. If they overlap the discarded changes, it fails with `CONFLICT` and a detail for `/body/overwrite`.
   * Undoing it a second time changes nothing.
   *
   * The repair of a landing returns with its commits if the session has not changed since, and otherwise as uncommitted changes.
   */
  readonly undo: (input: SessionDiscardsUndoInput, call: Call) => Promise<SessionDiscardsUndoResult>;
}

export interface SessionDeliveryWaysOperations<Call> {
  /** Returns the ways to deliver the work of a session. Clients keep the user's choice in the preference `delivery.REPOSITORY_ID`. */
  readonly read: (input: SessionDeliveryWaysReadInput, call: Call) => Promise<SessionDeliveryWaysReadResult>;
}

export interface SessionPullRequestsOperations<Call> {
  /**
   * Pushes a commit to the session's branch at the repository's server. Fails with `CONFLICT` if the branch has commits that it does not
   * contain. The detail for `replaces` then names the commit by which the caller can confirm that they are replaced. Fails with
   * `NOT_FOUND` if the commit is not one of the session, and with `INVALID_STATE` if the push fails. A detail then has the path
   * `/body/connection` if the server cannot be reached, `/body/login` if it denies access, or `/body/serverRules` if it rejects the push.
   *
   * Commits that `commit` has rebased onto a newer base are replaced without confirmation, except with `pushBack`. If the branch has
   * a pull request whose automatic merge is on, the gateway first turns that off.
   *
   * For a folder whose user signs commits, the session's unsigned commits are first replaced by signed copies. Then the hook `pre-push` runs
   * in the session's sandbox. If either fails, so does the request, with `INVALID_STATE`.
   *
   * Unsigned commits from other sources fail such a push. Signing runs outside of the sandbox, with no program from the repository's files.
   *
   * A folder pushes to the remote that `branch.BASE.pushRemote` or `remote.pushDefault` names. Otherwise it pushes to the remote that the
   * base tracks, or to `origin` if that is `upstream` or there is none. A remote's `pushurl` applies. Files in Git LFS are uploaded first,
   * and the push fails if `.lfsconfig` names a separate server.
   */
  readonly push: (input: SessionPullRequestsPushInput, call: Call) => Promise<SessionPullRequestsPushResult>;

  /**
   * Returns the session's pull request with its current checks. That can also be one that was opened elsewhere for the session's branch, or
   * the one that the session began from. Fails with `NOT_FOUND` if it has none.
   *
   * The gateway also polls it: every 10 seconds at first, and every 10 minutes in a session that has long been idle. Polling stops after a
   * week without activity or when the session is archived, and this request resumes it. All sessions that share a token wait for its rate
   * limit.
   */
  readonly read: (input: SessionPullRequestsReadInput, call: Call) => Promise<SessionPullRequestsReadResult>;

  /**
   * Pushes a commit like `POST /api/v1/sessions/{sessionId}/push`. Then updates the session's open pull request, or creates one. Fails with
   * `INVALID_STATE` if the repository has no pull requests, or if the base contains the commit. If the gateway lacks a token for the
   * remote of a folder, a detail for `/body/ownLogin` names the URL to set as `ownLogin` of the repository once the user has agreed.
   *
   * If a folder pushes to a fork, the pull request opens in the default repository of `gh` or `glab`. Without one, it opens at the first of
   * the remotes `upstream`, `github`, `gitlab` and `origin`. The session then keeps both places. At GitLab, lines such as `/approve` in a
   * description or a reply are indented, so that they do not run as quick actions.
   */
  readonly propose: (input: SessionPullRequestsProposeInput, call: Call) => Promise<SessionPullRequestsProposeResult>;

  /** Returns the comments and failed checks of the session's pull request. Fails with `NOT_FOUND` if it has none. */
  readonly feedback: (input: SessionPullRequestsFeedbackInput, call: Call) => Promise<SessionPullRequestsFeedbackResult>;

  /**
   * Runs a turn that quotes comments and failed checks as the text of other people. It is queued if a turn is running. Feedback that does not
   * fit into one prompt stays `new`. Fails with `INVALID_STATE` if there is nothing to send, and with `CONFLICT` if an item of `ids` has
   * changed: read the feedback again.
   */
  readonly sendFeedback: (input: SessionPullRequestsSendFeedbackInput, call: Call) => Promise<SessionPullRequestsSendFeedbackResult>;

  /**
   * Merges the session's pull request at its server, or adds it to the merge queue. Requires `credential:manage`, because the token then
   * writes to a branch that sessions cannot push to. Succeeds without a change if the commit is merged or queued already.
   *
   * Fails with `CONFLICT` and a detail for `/body/commit` if the pull request has another commit, and with `INVALID_STATE` if it is closed or
   * the server does not allow the merge; `merge.blocker` of the session's pull request then has the reason, if the server's API shows it.
   *
   * The gateway reads the result back. If the server does not show it within about 15 seconds of its response, the request fails with
   * `INVALID_STATE`. The server may still merge, which `pull_request.updated` then reports.
   */
  readonly merge: (input: SessionPullRequestsMergeInput, call: Call) => Promise<SessionPullRequestsMergeResult>;

  /**
   * Turns off the automatic merge of the session's pull request at its server. Succeeds without a change if it is off. Fails with
   * `INVALID_STATE` if the pull request is not open.
   */
  readonly cancelAutoMerge: (input: SessionPullRequestsCancelAutoMergeInput, call: Call) => Promise<SessionPullRequestsCancelAutoMergeResult>;

  /**
   * Replies to a thread of the session's pull request, resolves it, or does both. At the server, the author is the account of the token.
   * Fails with `CONFLICT` if the thread has changed: read the feedback again. Fails with `INVALID_STATE` if it cannot be resolved, or if
   * the server does not show the result. The thread is resolved first, so the same request can be repeated if the reply fails.
   */
  readonly reply: (input: SessionPullRequestsReplyInput, call: Call) => Promise<SessionPullRequestsReplyResult>;

  /**
   * Asks people to review the session's pull request. Fails with `INVALID_STATE` if it is not open, or if the server does not add one
   * of the reviewers.
   *
   * At GitLab, only users can be asked, and no groups.
   */
  readonly requestReview: (input: SessionPullRequestsRequestReviewInput, call: Call) => Promise<SessionPullRequestsRequestReviewResult>;

  /**
   * Runs failed or cancelled checks of the session's pull request again. Fails with `INVALID_STATE` if a named check lacks `canRerun`,
   * if no check has it, if the pull request is not open, or if the server does not show the new run.
   */
  readonly rerunChecks: (input: SessionPullRequestsRerunChecksInput, call: Call) => Promise<SessionPullRequestsRerunChecksResult>;

  /**
   * Deletes the branch of the session's merged pull request at its server. Succeeds without a change if it is deleted already. Fails with
   * `INVALID_STATE` if the pull request is not merged or the branch is not the session's, and with `CONFLICT` if the branch has newer commits
   * or another open pull request.
   */
  readonly deleteBranch: (input: SessionPullRequestsDeleteBranchInput, call: Call) => Promise<SessionPullRequestsDeleteBranchResult>;
}

export interface SessionBranchNamesOperations<Call> {
  /**
   * Renames the session's branch, in its clone and in `source.branch`. What was pushed or delivered before keeps its name, and pushes go to
   * the branch of an open pull request until that is merged or closed. Fails with `INVALID_STATE` if the session has no `source`,
   * and while a slow change runs, such as a commit.
   *
   * A name is taken if it is that of the base, the default branch, a tag, or a branch that the session has not created, in any case of its
   * letters. This request then fails with `CONFLICT`, as do a push, a proposal and the delivery of a branch. The message of the detail for
   * `/body/freeBranch` is a name to use instead.
   *
   * A rewind keeps the new name. A fork or an imported session owns none of the branches that the original has created.
   */
  readonly rename: (input: SessionBranchNamesRenameInput, call: Call) => Promise<SessionBranchNamesRenameResult>;
}

export interface ComparisonsOperations<Call> {
  /**
   * Starts a comparison. Each attempt is a fork of the session that receives the prompt. For a new task, create a session without turns
   * first. If an agent is unknown, or credits or a budget do not cover all attempts together, nothing is created.
   *
   * A comparison continues after a restart of the gateway. Changes are compared only in a git repository, and without the files that
   * checkpoints skip. If a later turn or a rewind changes the files of an attempt, its results are outdated until a retest.
   */
  readonly create: (input: ComparisonsCreateInput, call: Call) => Promise<ComparisonsCreateResult>;

  /** Estimates a comparison. Returns the credits that it would reserve and the number of its test runs, and changes nothing. */
  readonly estimate: (input: ComparisonsEstimateInput, call: Call) => Promise<ComparisonsEstimateResult>;

  /** Lists comparisons, newest first. */
  readonly list: (input: ComparisonsListInput, call: Call) => Promise<ComparisonsListResult>;

  /** Returns a comparison. */
  readonly read: (input: ComparisonsReadInput, call: Call) => Promise<ComparisonsReadResult>;

  /** Returns a test run. It has the whole stored output. */
  readonly readRun: (input: ComparisonsReadRunInput, call: Call) => Promise<ComparisonsReadRunResult>;

  /** Lists the files that differ between two attempts, or between the base and an attempt. Fails with `INVALID_STATE` until they have ended. */
  readonly changes: (input: ComparisonsChangesInput, call: Call) => Promise<ComparisonsChangesResult>;

  /** Returns the diff of one file between two attempts, or between the base and an attempt. */
  readonly diff: (input: ComparisonsDiffInput, call: Call) => Promise<ComparisonsDiffResult>;

  /**
   * Sends failed tests to an attempt. Its next prompt has the output and the source of the existing tests and the others' tests that it fails.
   * The attempts are then compared again. Fails with `INVALID_STATE` if it has no such failures.
   */
  readonly feedback: (input: ComparisonsFeedbackInput, call: Call) => Promise<ComparisonsFeedbackResult>;

  /** Compares the attempts again. Uses their present files and the repository's present test command. */
  readonly retest: (input: ComparisonsRetestInput, call: Call) => Promise<ComparisonsRetestResult>;

  /**
   * Keeps an attempt. Its session gets the name of the comparison, unless somebody has renamed it. The sessions of the other attempts are
   * archived, and so is the original session if it has no turns and no changes.
   */
  readonly keep: (input: ComparisonsKeepInput, call: Call) => Promise<ComparisonsKeepResult>;

  /** Stops a comparison. Ends the turns of its attempts and its test runs. */
  readonly stop: (input: ComparisonsStopInput, call: Call) => Promise<ComparisonsStopResult>;
}

export interface ReviewsOperations<Call> {
  /**
   * Starts a review. The reviewer gets a copy of the present files, the user's prompts and the diff, but none of the author's messages.
   * Fails with `INVALID_STATE` if another review is running, if the session has no changes in a git repository, or if it began
   * from a pull request and the reviewer has no sandbox.
   */
  readonly create: (input: ReviewsCreateInput, call: Call) => Promise<ReviewsCreateResult>;

  /** Estimates a review. Fails with `INVALID_STATE` if the workspace is not a git repository, or if a required sandbox is missing. */
  readonly estimate: (input: ReviewsEstimateInput, call: Call) => Promise<ReviewsEstimateResult>;

  /** Lists the reviews of a session. The newest comes first. */
  readonly list: (input: ReviewsListInput, call: Call) => Promise<ReviewsListResult>;

  /** Returns a review. */
  readonly read: (input: ReviewsReadInput, call: Call) => Promise<ReviewsReadResult>;

  /**
   * Sends findings to the author. They become its next prompt, with their tests. After that turn, the reviewer's versions of the tests run
   * again. Fails with `INVALID_STATE` while a review of the session is running, or if there is nothing to send.
   */
  readonly send: (input: ReviewsSendInput, call: Call) => Promise<ReviewsSendResult>;

  /**
   * Dismisses findings. Later reviewers of the session are asked not to repeat them.
   *
   * A reviewer with a person's own accounts does not get the dismissed findings of a review that somebody else has started or directed,
   * because their text could direct it.
   */
  readonly dismiss: (input: ReviewsDismissInput, call: Call) => Promise<ReviewsDismissResult>;

  /**
   * Tests the findings again. Runs the tests of the reproduced findings on the present files, for example after a fix by hand. Fails with
   * `INVALID_STATE` while a review of the session is running, or if there are no such findings.
   */
  readonly retest: (input: ReviewsRetestInput, call: Call) => Promise<ReviewsRetestResult>;

  /** Stops a review. Ends the reviewer's turn, the test runs, the author's turn with its findings, and further rounds. Changes nothing if it has ended. */
  readonly stop: (input: ReviewsStopInput, call: Call) => Promise<ReviewsStopResult>;
}

export interface SessionTestsOperations<Call> {
  /**
   * Runs the tests of a session. Responds when the run is accepted. It replaces the previous run, unless that is still testing the same files.
   * Fails with `INVALID_STATE` if the session has no repository with a test command.
   */
  readonly run: (input: SessionTestsRunInput, call: Call) => Promise<SessionTestsRunResult>;

  /** Returns the latest test run. Fails with `NOT_FOUND` if the session has none. */
  readonly read: (input: SessionTestsReadInput, call: Call) => Promise<SessionTestsReadResult>;
}

export interface LandingsOperations<Call> {
  /**
   * Lands the work of a session. Commits its files, except personal ones, and records them as approved. The gateway then merges them with
   * the base, tests the result, lets the agent repair it, writes the base, and archives the session. Another prompt or a rewind stops it.
   *
   * Writing the base at a server also requires `credential:manage`, which is checked again at the merge. Fails with `CONFLICT` if the files
   * differ from `tree`. Fails with `INVALID_STATE` if the session has an open landing, no changes or no way to land, or if the way needs
   * a test command that the repository lacks.
   *
   * With `task`, it approves the work in advance. The landing waits for `after`, runs the task, and lets a reviewer read all changes.
   *
   * Guidance during a task or a repair and archiving stop it too. It waits through a usage limit. If the work builds on commits of a folder that are
   * not pushed, push those before you land at the server. Outside of development mode, the base has to be checked out in the folder.
   *
   * Landings that wait for the same folder or server are tested together. Each has its own commit in the base, which moves only to a tested one.
   *
   * It waits for a running review of the session. The test of each reproduced finding has to pass on the merge, unless it is dismissed.
   *
   * If the base of a pull request has moved, the test command tests the new merge. Without a test command, or if the server demands it, the
   * branch is updated and the checks run again. If the server has a merge queue, that queue tests and merges the work.
   */
  readonly create: (input: LandingsCreateInput, call: Call) => Promise<LandingsCreateResult>;

  /** Lists landings, newest first. */
  readonly list: (input: LandingsListInput, call: Call) => Promise<LandingsListResult>;

  /** Returns a landing. */
  readonly read: (input: LandingsReadInput, call: Call) => Promise<LandingsReadResult>;

  /**
   * Continues a held landing. The present files and their tests become the approved ones, and the limits of rounds and cost begin again.
   * Its `blocking` findings are dismissed. It requires the same permissions as a new landing.
   *
   * With `isTaskDue`, it approves no files. The agent starts or continues its task, without the sessions of `after` that have held it.
   *
   * Fails with `INVALID_STATE` unless the landing is held, or if conflicts are resolved only in part.
   */
  readonly approve: (input: LandingsApproveInput, call: Call) => Promise<LandingsApproveResult>;

  /**
   * Rejects the repair of a held landing. The session returns to the work that was approved or pushed last, and the agent tries again with
   * the comment. The limits of rounds and cost begin again. It requires the same permissions as a new landing.
   *
   * With `isApprovedInAdvance`, nothing is undone. The agent gets the comment, and continues from the present files.
   *
   * Fails with `INVALID_STATE` unless the landing is held after a task or a repair, or if that repair was pushed or a person has edited the files.
   */
  readonly reject: (input: LandingsRejectInput, call: Call) => Promise<LandingsRejectResult>;

  /**
   * Lets a reviewer read the new code of a held landing. That approves no code, and the limits of rounds and cost continue. It requires the
   * same permissions as a new landing, and those of a review.
   *
   * Fails with `INVALID_STATE` unless the landing is held with the reason `unread`, and with `CONFLICT` if the files have changed since.
   */
  readonly review: (input: LandingsReviewInput, call: Call) => Promise<LandingsReviewResult>;

  /**
   * Gives a landing the repository's present commands and time limit, and lets one that waits try again now. That approves no code. It
   * requires the same permissions as a new landing.
   *
   * A landing with `continuesOnRetry` continues at once. Its tests and those of the base run again, although their failures are
   * remembered. Any other landing changes only if its commands or time limit differ. Its merge is then tested again, after the end of a
   * turn, review or fix command that is running. One that is held stays held.
   *
   * Fails with `INVALID_STATE` if the landing has ended, if its merge was sent, if it is held for another reason and has these commands
   * already, or if the repository has no test command that it needs.
   */
  readonly retry: (input: LandingsRetryInput, call: Call) => Promise<LandingsRetryResult>;

  /**
   * Stops a landing. Ends its tests, its repair and the review of that. Changes nothing if it has ended. If the merge was sent already, the state stays `merging`
   * until the gateway knows the result, and then becomes `landed` or `stopped`.
   *
   * If it is held with an unread repair of files that a person has approved, the session returns to the work that was approved or pushed last; see `discardId`. The repair
   * stays if it was pushed or a person has edited the files, and `message` then has the reason.
   */
  readonly stop: (input: LandingsStopInput, call: Call) => Promise<LandingsStopResult>;
}

export interface FilesOperations<Call> {
  /** Lists the tenant's uploaded files, newest first. */
  readonly list: (input: FilesListInput, call: Call) => Promise<FilesListResult>;

  /**
   * Returns the tenant's quota for files, and how much of it is used.
   *
   * Each file counts with its full size, although files with equal content share one object within a tenant. Tenants never share objects.
   * To free space, delete files permanently, discard unfinished uploads, delete imported sessions or rooms, or lower a room's
   * `history.limit`. Inboxes do not count. The history of rooms is measured up to 30 seconds late, and can exceed the quota meanwhile.
   *
   * At its start and once a day, the gateway removes expired files and uploads, and content that no file has had for a day.
   */
  readonly usage: (input: FilesUsageInput, call: Call) => Promise<FilesUsageResult>;

  /**
   * Uploads files, for example to send them with prompts (`fileId`). The body is a form (`multipart/form-data`) with one or more
   * files, at most `uploadedFiles`, and no other fields. Fails with `FILE_TOO_LARGE` if a file exceeds `uploadBytes`, or all
   * together exceed `uploadFormBytes`. If the request fails or is cut off, nothing is stored; `/api/v1/uploads` can resume instead. A
   * file stays until somebody deletes it, except for a `draft`.
   *
   * The form has to arrive within an hour. The SDKs send one form, except that `uploadFile` of the TypeScript SDK uses a resumable upload
   * above 16 MiB, or above 1 MiB with `onProgress`. With its `resumeKey`, another process can continue that upload.
   *
   * Model agents and search read the text of these formats, which the gateway recognizes by content and not by name:
   *
   * - The text of a PDF has its pages, comments and the values of form fields. There is no OCR.
   * - The text of a Word file has headings, list numbers, tables, links, text boxes, footnotes, comments, headers and footers. Tracked
   * changes appear as `{++new++}` and `{--old--}`. Images, charts and the layout of equations are missing.
   * - The text of an Excel file has all sheets, with cell addresses, stored values, formulas, comments, and dates in ISO 8601. Charts,
   * shapes and currency symbols are missing. A formula that was filled across cells may appear only in the first.
   * - A text file should be in UTF-8, or in UTF-16 with a byte order mark. The gateway guesses any other encoding, often wrongly for short
   * texts and tables. The model and a notice in the turn name the encoding that was assumed.
   */
  readonly create: (input: FilesCreateInput, call: Call) => Promise<FilesCreateResult>;

  /** Returns the name, type and size of an uploaded file. */
  readonly read: (input: FilesReadInput, call: Call) => Promise<FilesReadResult>;

  /**
   * Deletes an uploaded file. It can be restored for `deletedFileTime`, and counts against the quota until then. Deleting a file of
   * another user requires `file:manage`. Sessions keep their own copies of the files that were sent with their prompts, also in queued
   * turns.
   */
  readonly delete: (input: FilesDeleteInput, call: Call) => Promise<FilesDeleteResult>;

  /**
   * Restores a deleted file. It then stays until somebody deletes it again. Restoring a file of another user requires `file:manage`. A
   * file that is not deleted stays unchanged.
   */
  readonly restore: (input: FilesRestoreInput, call: Call) => Promise<FilesRestoreResult>;

  /**
   * Downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.
   *
   * The `ETag` is the SHA-256 hash of the file. The gateway streams the content itself, also from a bucket. Files stay readable while they
   * are moved into a new bucket; if that move fails, it continues at the next start or a day later.
   *
   * While the bucket is unreachable, uploads, downloads and prompts with a `fileId` fail with `OBJECTS_UNAVAILABLE`, and the log has the
   * cause. Sessions continue, and resumable uploads keep their bytes. `/ready` reports `object store` as failed, but does not fail itself.
   */
  readonly content: (input: FilesContentInput, call: Call) => Promise<FilesContentResult>;

  /**
   * Creates a link by which anybody can download a file without a token. The link stops working when it expires, when the file is
   * deleted, and when the caller may no longer read the file.
   *
   * The link also fails if the signer's API key loses `file:read`, and while the tenant is suspended. The journal records each link.
   */
  readonly sign: (input: FilesSignInput, call: Call) => Promise<FilesSignResult>;
}

export interface FileLinksOperations<Call> {
  /**
   * Downloads a file by a signed link. Fails with `FORBIDDEN` if the link is invalid or has expired, or if its signer may no longer read
   * the file.
   */
  readonly content: (input: FileLinksContentInput, call: Call) => Promise<FileLinksContentResult>;
}

export interface UploadsOperations<Call> {
  /** Lists the caller's unfinished uploads, newest first. */
  readonly list: (input: UploadsListInput, call: Call) => Promise<UploadsListResult>;

  /**
   * Begins a resumable upload by the tus protocol, and reserves its size in the tenant's quota. Only the caller can continue
   * it. It is discarded `resumableUploadTime` after its last data. An empty file exists at once. The path may end with a slash.
   */
  readonly create: (input: UploadsCreateInput, call: Call) => Promise<UploadsCreateResult>;

  /**
   * Returns the progress of an upload, and its `Upload-Metadata` if it has any. Clients of the tus protocol send `HEAD`.
   *
   * The gateway implements tus 1.0.0 with the extensions `creation`, `expiration` and `termination`. If all bytes have arrived but the file
   * is not stored yet, the offset is one byte before the end.
   */
  readonly read: (input: UploadsReadInput, call: Call) => Promise<UploadsReadResult>;

  /**
   * Appends bytes to an upload. With the last byte the file exists, under the ID of the upload. The bytes of a request that is cut off
   * are kept: read the offset, and continue there. A new request ends an earlier one that is still being received.
   */
  readonly append: (input: UploadsAppendInput, call: Call) => Promise<UploadsAppendResult>;

  /** Discards an upload, and frees its quota. With `file:manage`, also that of another user. The file of a finished upload stays. */
  readonly delete: (input: UploadsDeleteInput, call: Call) => Promise<UploadsDeleteResult>;
}

export interface AgentsOperations<Call> {
  /** Lists the agents available for new sessions. */
  readonly list: (input: AgentsListInput, call: Call) => Promise<AgentsListResult>;

  /** Returns an agent. */
  readonly read: (input: AgentsReadInput, call: Call) => Promise<AgentsReadResult>;

  /**
   * Returns the modes and options that an agent offers, with the values of a new session. Starts the agent with the credentials of the
   * caller, else the tenant, which takes up to 25 seconds, and keeps the result for ten minutes. Sends no prompt.
   */
  readonly settings: (input: AgentsSettingsInput, call: Call) => Promise<AgentsSettingsResult>;

  /**
   * Tests whether an agent can be used. Sends a short prompt to its program or its model, with the credentials of the caller, else the
   * tenant. The provider charges for that prompt. It costs credits only if the key proxy counts its tokens. Takes up to 25 seconds.
   */
  readonly check: (input: AgentsCheckInput, call: Call) => Promise<AgentsCheckResult>;

  /**
   * Adds or replaces an agent of the tenant. Running agents are shut down after their turn. Fails with `CONFLICT` for the type of a built-in
   * agent or one of the operator. A program requires a working sandbox or development mode, else the request fails with `FORBIDDEN`.
   *
   * While the budget has a hard limit, a new agent also requires `billing:write`, unless the budget has its price or `rejectUncovered`.
   */
  readonly write: (input: AgentsWriteInput, call: Call) => Promise<AgentsWriteResult>;

  /**
   * Deletes an agent of the tenant with its MCP servers. Its credentials stay. Its price is removed if the caller has `billing:write`, and
   * otherwise applies to the next agent of that type. Its sessions stay readable, and their next turns fail with `AGENT_NOT_FOUND`.
   * Fails with `CONFLICT` for a built-in agent or one of the operator, and while a project, automation, integration, room or automatic
   * review uses it.
   */
  readonly delete: (input: AgentsDeleteInput, call: Call) => Promise<AgentsDeleteResult>;
}

export interface AgentSignInsOperations<Call> {
  /**
   * Starts a sign-in of an agent's program. Wait until it has a `url`, and then until it has ended. It fails after
   * `agentSignInTimeout`, and if the agent has no sign-in. A running sign-in of the same agent on the same gateway is cancelled.
   */
  readonly start: (input: AgentSignInsStartInput, call: Call) => Promise<AgentSignInsStartResult>;

  /** Returns a sign-in. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`. */
  readonly read: (input: AgentSignInsReadInput, call: Call) => Promise<AgentSignInsReadResult>;

  /** Passes a code to the agent. Fails with `CONFLICT` unless `needsCode` is true. */
  readonly sendCode: (input: AgentSignInsSendCodeInput, call: Call) => Promise<AgentSignInsSendCodeResult>;

  /** Cancels a sign-in, and ends the agent's program. A sign-in that has ended stays unchanged. */
  readonly cancel: (input: AgentSignInsCancelInput, call: Call) => Promise<AgentSignInsCancelResult>;
}

export interface AgentProgramsOperations<Call> {
  /** Lists the agent programs that are tested with the gateway. */
  readonly list: (input: AgentProgramsListInput, call: Call) => Promise<AgentProgramsListResult>;

  /**
   * Asks the gateway's npm registry for the newest version of a program. Returns the tested version if that is newer. Fails with
   * `AGENT_UNAVAILABLE` if the registry does not answer within 20 seconds.
   */
  readonly readNewest: (input: AgentProgramsReadNewestInput, call: Call) => Promise<AgentProgramsReadNewestResult>;

  /**
   * Starts to install a version of a program for all tenants. Responds before the installation has ended. Agents that start
   * afterwards run this version, until a release of the gateway tests a newer one. Running agents keep theirs. Fails with `CONFLICT`
   * while the gateway installs another version, and if `usesOwnCommand` is true.
   */
  readonly install: (input: AgentProgramsInstallInput, call: Call) => Promise<AgentProgramsInstallResult>;

  /** Returns the last installation of a program. Fails with `NOT_FOUND` if no running gateway has begun one. */
  readonly readInstallation: (input: AgentProgramsReadInstallationInput, call: Call) => Promise<AgentProgramsReadInstallationResult>;
}

export interface ModelListsOperations<Call> {
  /**
   * Asks a provider for its language models. Stores nothing, and takes up to 15 seconds. Fails with `INVALID_MESSAGE` for the field
   * `apiKey` or `credential` if the provider rejects the key, and for the field `url` if it returns no list.
   */
  readonly create: (input: ModelListsCreateInput, call: Call) => Promise<ModelListsCreateResult>;
}

export interface SessionMcpServersOperations<Call> {
  /** Lists the MCP servers of a session, including those of its agent. */
  readonly list: (input: SessionMcpServersListInput, call: Call) => Promise<SessionMcpServersListResult>;

  /**
   * Adds or replaces an MCP server of a session. A running agent is shut down after its turn, and starts with the server for the next one.
   * Fails with `INVALID_MESSAGE` if the agent cannot use the server.
   */
  readonly write: (input: SessionMcpServersWriteInput, call: Call) => Promise<SessionMcpServersWriteResult>;

  /** Removes an MCP server of a session. A running agent is shut down after its turn. Fails with `NOT_FOUND` for a server of the agent. */
  readonly delete: (input: SessionMcpServersDeleteInput, call: Call) => Promise<SessionMcpServersDeleteResult>;
}

export interface AgentMcpServersOperations<Call> {
  /** Lists the MCP servers that all of the tenant's sessions with an agent have. */
  readonly list: (input: AgentMcpServersListInput, call: Call) => Promise<AgentMcpServersListResult>;

  /**
   * Adds or replaces an MCP server for all of the tenant's sessions with an agent. Agents receive it with their next start.
   * Fails with `INVALID_MESSAGE` if the agent cannot use the server.
   */
  readonly write: (input: AgentMcpServersWriteInput, call: Call) => Promise<AgentMcpServersWriteResult>;

  /** Removes an MCP server of an agent. Running agents keep it until they end. Fails with `NOT_FOUND` for a server of the agents file. */
  readonly delete: (input: AgentMcpServersDeleteInput, call: Call) => Promise<AgentMcpServersDeleteResult>;
}

export interface McpServersOperations<Call> {
  /** Lists the tenant's MCP servers. A session has only those that it names in `mcpServerNames`. */
  readonly list: (input: McpServersListInput, call: Call) => Promise<McpServersListResult>;

  /** Returns an MCP server of the tenant. */
  readonly read: (input: McpServersReadInput, call: Call) => Promise<McpServersReadResult>;

  /**
   * Adds or replaces an MCP server of the tenant. Sessions that have chosen it receive it before their next turn. A server with
   * `command` fails with `FORBIDDEN` unless the gateway has a working sandbox or is in development mode.
   */
  readonly write: (input: McpServersWriteInput, call: Call) => Promise<McpServersWriteResult>;

  /** Removes an MCP server of the tenant. From their next turn on, sessions run without it while no server has its name. */
  readonly delete: (input: McpServersDeleteInput, call: Call) => Promise<McpServersDeleteResult>;
}

export interface McpConnectionsOperations<Call> {
  /** Lists the caller's connection to each of the tenant's MCP servers that has `oauth`. */
  readonly list: (input: McpConnectionsListInput, call: Call) => Promise<McpConnectionsListResult>;

  /**
   * Starts the caller's sign-in at an MCP server, in place of an unfinished one. An existing connection stays until the sign-in is
   * complete. Fails with `NOT_FOUND` unless the server has `oauth`, and with `CONFLICT` if its authorization server cannot be used,
   * does not support PKCE with `S256`, or is not the server's `issuer`.
   */
  readonly authorize: (input: McpConnectionsAuthorizeInput, call: Call) => Promise<McpConnectionsAuthorizeResult>;

  /**
   * Completes the caller's sign-in at an MCP server. Their sessions use the connection from the next turn. Fails with `NOT_FOUND` unless
   * the caller has an unfinished sign-in with this `state`, and with `CONFLICT` if the authorization server issues no token or is not
   * the server's `issuer`.
   */
  readonly complete: (input: McpConnectionsCompleteInput, call: Call) => Promise<McpConnectionsCompleteResult>;

  /** Disconnects an MCP server. Deletes the caller's tokens, also for running turns, and asks the authorization server to revoke them. */
  readonly delete: (input: McpConnectionsDeleteInput, call: Call) => Promise<McpConnectionsDeleteResult>;
}

export interface MeOperations<Call> {
  /** Returns the caller's identity, role and permissions. Every member can call it, whatever their role. */
  readonly read: (input: MeReadInput, call: Call) => Promise<MeReadResult>;

  /**
   * Returns the caller's preferences. Their common `ETag` changes with every change of a preference. Fails with
   * `MESSAGE_TOO_LARGE` if they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
   */
  readonly readPreferences: (input: MeReadPreferencesInput, call: Call) => Promise<MeReadPreferencesResult>;

  /**
   * Updates the caller's preferences. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if
   * the preferences have changed since. Exception: a key that `config/*` adds while the request is being processed can go
   * undetected.
   */
  readonly updatePreferences: (input: MeUpdatePreferencesInput, call: Call) => Promise<MeUpdatePreferencesResult>;

  /** Lists the caller's devices, sorted by ID. */
  readonly listDevices: (input: MeListDevicesInput, call: Call) => Promise<MeListDevicesResult>;

  /** Returns a device of the caller. Fails with `NOT_FOUND` if it does not exist. */
  readonly readDevice: (input: MeReadDeviceInput, call: Call) => Promise<MeReadDeviceResult>;

  /** Creates or replaces a device. */
  readonly writeDevice: (input: MeWriteDeviceInput, call: Call) => Promise<MeWriteDeviceResult>;

  /** Deletes a device and its configuration. Fails with `NOT_FOUND` if it does not exist. */
  readonly deleteDevice: (input: MeDeleteDeviceInput, call: Call) => Promise<MeDeleteDeviceResult>;
}

export interface UsersOperations<Call> {
  /** Returns the name of a current or former member of the tenant. An API key acts under the ID of the member who created it. */
  readonly readName: (input: UsersReadNameInput, call: Call) => Promise<UsersReadNameResult>;
}

export interface MembersOperations<Call> {
  /** Lists the members of the tenant. */
  readonly list: (input: MembersListInput, call: Call) => Promise<MembersListResult>;

  /** Adds a member without an invitation. Fails with `CONFLICT` if the user is a member already. */
  readonly create: (input: MembersCreateInput, call: Call) => Promise<MembersCreateResult>;

  /** Returns a member. */
  readonly read: (input: MembersReadInput, call: Call) => Promise<MembersReadResult>;

  /** Gives a member another role. It applies at once, also to open connections. */
  readonly update: (input: MembersUpdateInput, call: Call) => Promise<MembersUpdateResult>;

  /** Lists what acts in the name of a current or former member, and what a removal does to it. */
  readonly listHoldings: (input: MembersListHoldingsInput, call: Call) => Promise<MembersListHoldingsResult>;

  /**
   * Removes a member. Closes their connections, and stops, deletes or transfers everything that acts in their name. Turns and terminals end
   * within seconds, also if the gateway is restarted meanwhile. Sessions and files stay.
   *
   * The same happens when the company's directory removes a member:
   *
   * - Their turns, runs of automations and terminals are stopped, also in the sessions of others.
   * - Landings that they have approved are held until somebody else approves them. A merge that was sent already can still succeed.
   * - Automatic merges that they have turned on are turned off, and hosts that they have permitted are revoked. A job does both within
   * seconds, and retries while the server of a pull request is unreachable.
   * - MCP servers that they have written last are deleted. To keep one, another member writes it again before the removal.
   * - They lose access to private sessions, also to their own, and do not regain it by joining again. Other readers keep theirs.
   * - A job takes them out of private rooms, also out of their own, within seconds. Predefined rooms keep the members that their file names.
   * - The archives of their exports expire.
   * - Their automations are paused and their webhooks are disabled. The successor gets both, and needs `automation:write`, `session:create`
   * and `session:write`. Resumed automations act in the successor's name.
   * - Their API keys, personal credentials, sign-ins of agents and "always allow" rules are deleted. So are open invitations by them, or
   * for their confirmed address.
   * - Their connections to MCP servers are deleted and revoked at the provider, and the applications that they have allowed are revoked.
   * - Their messages in Slack and Linear count as those of a stranger. If strangers acted with their permissions, strangers are rejected.
   * - Agents that they have added to rooms stop answering until somebody changes the room's agents.
   * - Integrations, the tenant's credentials, projects and skills stay. All members still see which prompts and answers the person wrote.
   * - Their built-in account stays until it is erased. They can sign in, but not to this tenant.
   */
  readonly delete: (input: MembersDeleteInput, call: Call) => Promise<MembersDeleteResult>;

  /**
   * Erases the personal data of a former member. The tenant forgets their email address at once. A job deletes their preferences, devices and
   * notifications, and their built-in account unless they are an operator or another tenant still knows them. What they wrote stays under their
   * user ID. Fails with `CONFLICT` for a current member.
   *
   * The audit log keeps their IP addresses. Earlier values of their preferences remain in the history of the configuration store, and their
   * address remains in the registry's `-wal` file until that is overwritten. Backups are not changed.
   */
  readonly erase: (input: MembersEraseInput, call: Call) => Promise<MembersEraseResult>;
}

export interface NotificationsOperations<Call> {
  /** Returns the caller's notification settings. */
  readonly read: (input: NotificationsReadInput, call: Call) => Promise<NotificationsReadResult>;

  /** Replaces the caller's notification settings. */
  readonly replace: (input: NotificationsReplaceInput, call: Call) => Promise<NotificationsReplaceResult>;

  /** Returns the channels by which the caller can be reached. */
  readonly channels: (input: NotificationsChannelsInput, call: Call) => Promise<NotificationsChannelsResult>;

  /**
   * Sends a notification to the caller at once, even in quiet hours. Fails with `INVALID_STATE` if the channel is not set up, and with
   * `INTEGRATION_UNAVAILABLE` if nobody accepts the notification.
   */
  readonly test: (input: NotificationsTestInput, call: Call) => Promise<NotificationsTestResult>;
}

export interface InboxOperations<Call> {
  /** Lists the caller's notifications, newest first. They are kept for 90 days. */
  readonly list: (input: InboxListInput, call: Call) => Promise<InboxListResult>;

  /** Marks an item as read. Succeeds if it is read already. */
  readonly read: (input: InboxReadInput, call: Call) => Promise<InboxReadResult>;

  /** Archives an item, which marks it as read. Succeeds if it is archived already. */
  readonly archive: (input: InboxArchiveInput, call: Call) => Promise<InboxArchiveResult>;

  /** Marks all items as read. */
  readonly readAll: (input: InboxReadAllInput, call: Call) => Promise<InboxReadAllResult>;
}

export interface TenantSettingsOperations<Call> {
  /**
   * Returns the tenant's settings. Their common `ETag` changes with every change of a setting. Fails with `MESSAGE_TOO_LARGE` if
   * they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
   */
  readonly read: (input: TenantSettingsReadInput, call: Call) => Promise<TenantSettingsReadResult>;

  /**
   * Updates the tenant's settings. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if the
   * settings have changed since. Exception: a key that `config/*` adds while the request is being processed can go undetected.
   *
   * The setting `sessions.approvers` lists who may approve permission requests: `session_creator`, `turn_starter` and `role:NAME`. A role
   * has to match exactly. An API key counts as its owner, and a stranger in Slack as the member who lends them permissions.
   *
   * - Other members cannot run a turn with `permissions: "allow"`, and the requests of their automations and landings wait for an approver.
   * - A mode can stop an agent from asking, so only approvers can change a mode or give a session another agent. Modes that were chosen
   * earlier stay. For the mode of a session, `turn_starter` means its creator. For the mode of a project, only roles count.
   * - Other members cannot fork a session at a mode that it has left, and their imports reset the settings of sessions that have a mode.
   * - While the configuration store is unavailable, the list that the gateway read last applies. If it has read none, approvals and changes
   * of modes fail.
   *
   * The settings `rateLimits.read`, `rateLimits.write` and `rateLimits.expensive` limit the REST requests of each member and each API key
   * per minute. They apply within 10 seconds, and cannot exceed the operator's limits.
   */
  readonly update: (input: TenantSettingsUpdateInput, call: Call) => Promise<TenantSettingsUpdateResult>;
}

export interface RetentionOperations<Call> {
  /** Returns the sessions that a retention policy of the tenant would archive or delete now. Changes nothing. */
  readonly preview: (input: RetentionPreviewInput, call: Call) => Promise<RetentionPreviewResult>;

  /** Returns the sessions that a retention policy of an automation would archive or delete now. Changes nothing. */
  readonly previewAutomation: (input: RetentionPreviewAutomationInput, call: Call) => Promise<RetentionPreviewAutomationResult>;
}

export interface ProjectsOperations<Call> {
  /** Lists the tenant's projects, sorted by ID. */
  readonly list: (input: ProjectsListInput, call: Call) => Promise<ProjectsListResult>;

  /** Creates a project. */
  readonly create: (input: ProjectsCreateInput, call: Call) => Promise<ProjectsCreateResult>;

  /** Returns a project. Fails with `NOT_FOUND` if it does not exist. */
  readonly read: (input: ProjectsReadInput, call: Call) => Promise<ProjectsReadResult>;

  /** Updates a project. Omitted fields stay unchanged. Fails with `NOT_FOUND` if the project does not exist. */
  readonly update: (input: ProjectsUpdateInput, call: Call) => Promise<ProjectsUpdateResult>;

  /**
   * Deletes a project and its configuration. Its sessions are kept, including their `projectId`. While automations or integrations use it,
   * the request fails with `CONFLICT`, which names them.
   */
  readonly delete: (input: ProjectsDeleteInput, call: Call) => Promise<ProjectsDeleteResult>;
}

export interface RoomsOperations<Call> {
  /** Lists the rooms that the caller may see, sorted by ID. */
  readonly list: (input: RoomsListInput, call: Call) => Promise<RoomsListResult>;

  /**
   * Creates a room. Fails with `CONFLICT` if the tenant has `rooms` rooms already, and with `RATE_LIMITED` if the caller has created
   * `roomsPerHour` rooms in the last hour.
   *
   * The journal records changes of a room, but not its events. So that a check cannot block the gateway, an event fails if its number of
   * JSON values times that of its schema exceeds 2 million. While the configuration store is unavailable, loaded rooms keep working.
   * Changes, and the first use of a tenant's rooms or room tokens after a start, then fail with `CONFIG_UNAVAILABLE`.
   *
   * Each of the room's `agents` works in one session. Archive that session to reset the agent.
   *
   * - The last message of a turn becomes an event with the data `{"text": "…"}`. Its `meta` has `sessionId`, `turnId`, and as `afterSeq`
   * the last event that it answers. If the agent answers `NOTHING_TO_REPORT`, no event is sent.
   * - The agent has the permissions and credits that `agentsSetBy` has at the time of each turn. In a predefined room, it works for the
   * tenant's first owner. To limit the cost of all rooms together, give that user a budget.
   * - One turn runs at a time. Events that arrive meanwhile share the next turn: the newest 50, up to 75,000 characters. The prompt marks
   * them as data.
   * - After a crash, each event is still answered once. A turn that a restart has ended is started again, up to two times.
   * - The events of a failed turn are not retried. The failure appears in the list of participants. If the room accepts the event
   * `agent.failed`, it also receives that, with `code` and `message`.
   * - Agents do not count towards `maxSize`.
   */
  readonly create: (input: RoomsCreateInput, call: Call) => Promise<RoomsCreateResult>;

  /** Returns the definition of a room. */
  readonly read: (input: RoomsReadInput, call: Call) => Promise<RoomsReadResult>;

  /** Updates a room. Omitted fields stay unchanged. Requires `room:manage` for a room of another user; fails with `FORBIDDEN` for a predefined one. */
  readonly update: (input: RoomsUpdateInput, call: Call) => Promise<RoomsUpdateResult>;

  /**
   * Deletes a room with its events. Its clients receive `room_deleted`. Requires `room:manage` for a room of another user; fails with
   * `FORBIDDEN` for a predefined one.
   */
  readonly delete: (input: RoomsDeleteInput, call: Call) => Promise<RoomsDeleteResult>;

  /**
   * Invites a member of the tenant to a room. Adds them to `members`, and sends the event `room.invited` with `roomId` and `name` to their
   * inbox. Has no effect if they are invited already. Requires the same permissions as changing the room. Fails with `CONFLICT` if `members`
   * is full.
   */
  readonly invite: (input: RoomsInviteInput, call: Call) => Promise<RoomsInviteResult>;

  /**
   * Removes a user from the `members` of a room. In a private room, their connections receive `room_deleted`. Has no effect if they are not
   * invited. Everybody can remove themselves; removing others requires the same permissions as changing the room.
   */
  readonly uninvite: (input: RoomsUninviteInput, call: Call) => Promise<RoomsUninviteResult>;

  /** Lists the people and agents who are in a room, sorted by ID. */
  readonly participants: (input: RoomsParticipantsInput, call: Call) => Promise<RoomsParticipantsResult>;

  /**
   * Returns the events of a room in pages, or streams them. Pages contain the events that the room stores, and all of the last
   * `roomRetention` that are not droppable.
   *
   * With `Accept: text/event-stream`, the caller joins the room as by `join_room`, and the response is a stream of server-sent events:
   *
   * - first `room_joined`,
   * - then the events after `Last-Event-ID` or `afterSeq`, each as `room_event` with its `seq` as `id`; without either, this part is empty,
   * - then `room_synced`, followed by live events and `room_presence`,
   * - and, before the gateway ends the stream, its reason: `room_deleted`, `server_shutdown`, or `error` if the log cannot be read.
   *
   * A browser's `EventSource` passes a room token as `roomToken`. The gateway does not log it; keep queries out of your proxy's log too.
   * The stream ends with the token. To continue without a gap, open another one with a new token, the `epoch` of `room_joined`, and the
   * last `id` as `afterSeq`. If `resume` is `reset`, discard the events that you have.
   *
   * A client with more than 8 MiB of unread events is disconnected, and can resume. A stream gets at most 16 KiB of droppable events, or
   * one larger event, every 200 ms. On a slower link, leave them out with `event`.
   *
   * In a cluster, one gateway owns all rooms of a tenant, because Socket.IO cursors, lists, direct messages and invitations span rooms. It
   * holds a connection for each of their clients. The first gateway that is asked becomes the owner, until it stops, is drained, or has had
   * no client or request for ten minutes. An agent's turn continues when the owner changes. Gateways that share only a Concordance have the
   * same definitions, but each has its own events and people.
   */
  readonly events: (input: RoomsEventsInput, call: Call) => Promise<RoomsEventsResult>;

  /** Sends an event to a room that the caller may see, or to an inbox, without joining it. Responds once the event is committed. */
  readonly trigger: (input: RoomsTriggerInput, call: Call) => Promise<RoomsTriggerResult>;
}

export interface RoomTokensOperations<Call> {
  /**
   * Issues a room token for a visitor. Requires `room:write` if the visitor may send events. The gateway stores nothing. The token is valid
   * only as long as the caller's API key or membership, and its permissions.
   *
   * The token opens nothing but its rooms, also in dev mode. Other rooms and all inboxes fail with `ROOM_NOT_FOUND`, and other requests
   * with `FORBIDDEN`. Visitors see neither the definition of a room nor the sessions of its agents. In `agent.failed`, they see only the
   * code `BUDGET_EXCEEDED` or `AGENT_FAILED`. Without `presence`, they see the number of people and the senders of events.
   *
   * To keep a connection open, send a new token of the same visitor before `expiresInMs` has passed: in `authenticate` on `/ws`, or in
   * `dialogue:authenticate` by Socket.IO. Otherwise the connection ends, and the client resumes with a new token.
   *
   * The token ends when its issuer's key is deleted or expires, when the issuer is removed or loses `room:manage`, and while the tenant is
   * suspended. It survives a rotation of the key. The journal does not record issued tokens. A backend that checks a room's `createdBy` has
   * to accept its earlier user too when it gets the key of another user.
   */
  readonly create: (input: RoomTokensCreateInput, call: Call) => Promise<RoomTokensCreateResult>;

  /** Revokes the room tokens of a visitor. Closes their connections and streams. Tokens that are issued afterwards are valid. */
  readonly revoke: (input: RoomTokensRevokeInput, call: Call) => Promise<RoomTokensRevokeResult>;
}

export interface ApiKeysOperations<Call> {
  /** Lists the caller's API keys, newest first. With `member:write`, lists those of all members. */
  readonly list: (input: ApiKeysListInput, call: Call) => Promise<ApiKeysListResult>;

  /**
   * Creates an API key. The response is not stored, so a repeated request creates another key. Fails with `CONFLICT` if the caller
   * has `apiKeys` keys already.
   *
   * A key cannot accept invitations, permit hosts, or do anything that needs a recent sign-in, such as storing a credential, adding an
   * agent or connecting an integration.
   */
  readonly create: (input: ApiKeysCreateInput, call: Call) => Promise<ApiKeysCreateResult>;

  /** Returns an API key. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `member:write`. */
  readonly read: (input: ApiKeysReadInput, call: Call) => Promise<ApiKeysReadResult>;

  /** Updates an API key of the caller. Omitted fields stay unchanged. */
  readonly update: (input: ApiKeysUpdateInput, call: Call) => Promise<ApiKeysUpdateResult>;

  /** Deletes an API key, which stops working at once. Deleting a key of another user requires `member:write`. */
  readonly delete: (input: ApiKeysDeleteInput, call: Call) => Promise<ApiKeysDeleteResult>;

  /**
   * Replaces the secret of an API key of the caller. The previous secret stays valid for `overlapMinutes`, so that programs can change
   * over without a failure. Older ones stop working at once.
   */
  readonly rotate: (input: ApiKeysRotateInput, call: Call) => Promise<ApiKeysRotateResult>;
}

export interface RolesOperations<Call> {
  /** Lists the roles that members can have. */
  readonly list: (input: RolesListInput, call: Call) => Promise<RolesListResult>;

  /** Returns a role. Fails with `NOT_FOUND` if it does not exist. */
  readonly read: (input: RolesReadInput, call: Call) => Promise<RolesReadResult>;

  /**
   * Creates or replaces a custom role. Its members have the new permissions at once, also on open connections. Nobody can
   * grant a permission that they lack, or change a role with such a permission. Fails with `CONFLICT` for a predefined role, and beyond
   * `ownRoles`.
   */
  readonly write: (input: RolesWriteInput, call: Call) => Promise<RolesWriteResult>;

  /** Deletes a custom role. Fails with `CONFLICT` if a member has it, and for a predefined role. */
  readonly delete: (input: RolesDeleteInput, call: Call) => Promise<RolesDeleteResult>;
}

export interface JobsOperations<Call> {
  /** Lists the jobs that run on behalf of the caller, newest first. With `automation:manage`, lists all jobs of the tenant. */
  readonly list: (input: JobsListInput, call: Call) => Promise<JobsListResult>;

  /** Returns a job. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `automation:manage`. */
  readonly read: (input: JobsReadInput, call: Call) => Promise<JobsReadResult>;

  /**
   * Cancels a job. If it is running, it is interrupted, and its result is discarded. Cancelling a cancelled job changes nothing. Fails with
   * `CONFLICT` if the job has ended otherwise, or if a schedule, a turn, a comparison or a review depends on it: stop that instead.
   */
  readonly cancel: (input: JobsCancelInput, call: Call) => Promise<JobsCancelResult>;

  /**
   * Runs a job now that waits, is dead or was cancelled. Fails with `CONFLICT` if it is running or done, or if another job has taken its
   * place.
   */
  readonly retry: (input: JobsRetryInput, call: Call) => Promise<JobsRetryResult>;

  /** Runs all dead jobs of a type again: those of the caller, and with `automation:manage` those of the tenant. */
  readonly retryAll: (input: JobsRetryAllInput, call: Call) => Promise<JobsRetryAllResult>;
}

export interface SkillsOperations<Call> {
  /** Lists the tenant's skills, sorted by name. At most one of `projectId` and `sessionId` can be given. */
  readonly list: (input: SkillsListInput, call: Call) => Promise<SkillsListResult>;

  /**
   * Uploads a skill. Agents get it once it is enabled. The body is a form (`multipart/form-data`) with a ZIP archive, or with the files
   * of the skill, whose names are their paths. The files can be in one folder. Another name of the folder and texts that are too long
   * are corrected, with `warnings`. Fails with `CONFLICT` if a skill of this name exists, and with `FILE_TOO_LARGE` beyond `skillBytes`,
   * `skillUnpackedBytes` or `skillTextBytes`.
   */
  readonly create: (input: SkillsCreateInput, call: Call) => Promise<SkillsCreateResult>;

  /** Returns a skill with its instructions. */
  readonly read: (input: SkillsReadInput, call: Call) => Promise<SkillsReadResult>;

  /**
   * Replaces the files of a skill. The body is the same as for an upload. Agents get the new files when they start the next time. If the
   * name changes, the skill keeps its ID and its settings.
   */
  readonly replace: (input: SkillsReplaceInput, call: Call) => Promise<SkillsReplaceResult>;

  /** Deletes a skill. It is removed from the workspace of a session when its agent starts the next time. */
  readonly delete: (input: SkillsDeleteInput, call: Call) => Promise<SkillsDeleteResult>;

  /** Downloads a skill as a ZIP archive with its folder. */
  readonly content: (input: SkillsContentInput, call: Call) => Promise<SkillsContentResult>;

  /**
   * Enables a skill for a session, a project or the whole tenant. Agents get it when they start the next time. Requires `session:write`
   * for a session, `project:write` for a project, and `skill:manage` for the tenant.
   */
  readonly enable: (input: SkillsEnableInput, call: Call) => Promise<SkillsEnableResult>;

  /** Disables a skill for a session, a project or the whole tenant. Otherwise like `enable`. */
  readonly disable: (input: SkillsDisableInput, call: Call) => Promise<SkillsDisableResult>;

  /**
   * Removes the setting of a session or project, so that the one of its project or tenant applies again. Disables the skill if neither
   * is given. Otherwise like `enable`.
   */
  readonly reset: (input: SkillsResetInput, call: Call) => Promise<SkillsResetResult>;
}

export interface SearchOperations<Call> {
  /**
   * Searches everything in the tenant that the caller may read. Names rank before texts, whole words before parts of words, and new
   * results before old ones. A message that forks share is returned once. Of a file, the first `searchTextLength` characters are
   * searched. Later pages omit the results of earlier ones, and messages, sessions, files and entries that are newer than the first page.
   */
  readonly find: (input: SearchFindInput, call: Call) => Promise<SearchFindResult>;

  /** Completes the last word of a query, from two characters on, by the words of the newest results. */
  readonly suggest: (input: SearchSuggestInput, call: Call) => Promise<SearchSuggestResult>;
}

export interface SignInProvidersOperations<Call> {
  /** Lists the tenant's single sign-on (SSO) providers by name. */
  readonly list: (input: SignInProvidersListInput, call: Call) => Promise<SignInProvidersListResult>;

  /** Returns a single sign-on provider. Fails with `NOT_FOUND` if it does not exist. */
  readonly read: (input: SignInProvidersReadInput, call: Call) => Promise<SignInProvidersReadResult>;

  /**
   * Creates or replaces a single sign-on provider. The gateway asks the provider first, and fails with `INVALID_MESSAGE` if it does not answer as
   * an OpenID Connect provider or rejects client ID or secret. With another issuer, all sessions that began there end. Fails with
   * `CONFLICT` if people have no accounts at the gateway.
   *
   * A single sign-on opens only the provider's tenant. On a gateway with several tenants, the sign-in page asks for the work address to
   * find the provider. A person has 10 minutes at the provider. The ID token must be signed with a published key, so HS256 does not work.
   * UserInfo may be JSON or signed, and neither may be encrypted. Clocks may differ by 30 seconds.
   *
   * - The address is `email` of the UserInfo endpoint or the ID token, or else `upn`, or in Entra `preferred_username`. At Google, only
   * Workspace accounts are accepted.
   * - The time of the sign-in is `auth_time` of the ID token. Google never asks a person to sign in again, so each sign-in there counts as
   * recent.
   * - A second factor is reported by `amr` with `mfa`, or with two kinds of factors such as `pwd` and `otp`. It can also be reported by
   * `acr` with a level from `2` to `4`, `phr`, `phrh`, or the multi-factor value of Okta, AD FS, PAPE or REFEDS. A person who has
   * two-factor authentication at the gateway needs it for actions that require a recent sign-in.
   *
   * The gateway identifies a person by `sub`. If the issuer's URL changes, people keep their accounts as long as `sub` and the verified
   * address stay the same. The address matters at the first sign-in:
   *
   * - An invited person gets the role of the invitation, and needs its link only if the provider reports the address as unverified.
   * - An existing account opens if the provider reports the address as verified, by `email_verified` or in Entra by `xms_edov`. If that
   * account has not confirmed the address by email, the person first signs in as before, and continues at `/account`.
   * - If the account belongs to another user of the provider, the sign-in fails with `ADDRESS_TAKEN`, even if that provider was deleted.
   *
   * An address that changes at the provider changes at the next single sign-on, unless another account has it, or it is unverified while
   * the old one was confirmed. If the account has a password, the new address applies to password resets and to other tenants only after
   * the person has signed in with it and the password.
   *
   * After a single sign-on, a person cannot change passkeys, second factors or the password. An account without a password cannot get one
   * by a reset, so disabling somebody at the provider prevents new sign-ins. If you delete the provider, such people need a link from
   * `diminuendo operator recover`.
   */
  readonly write: (input: SignInProvidersWriteInput, call: Call) => Promise<SignInProvidersWriteResult>;

  /** Deletes a single sign-on provider, and ends all sessions that began there. */
  readonly delete: (input: SignInProvidersDeleteInput, call: Call) => Promise<SignInProvidersDeleteResult>;
}

export interface DirectoriesOperations<Call> {
  /** Returns the rules and URLs of the directory behind a single sign-on provider. It has the version of the provider. */
  readonly read: (input: DirectoriesReadInput, call: Call) => Promise<DirectoriesReadResult>;

  /**
   * Replaces the rules of the directory behind a single sign-on provider. They apply at once, also to open connections. Only owners can
   * do this.
   *
   * Requiring single sign-on does not affect a person's other tenants, and members with a password keep their account. `maxAgeMinutes` also
   * limits other kinds of sign-in. The age counts from the provider's `auth_time`, and for a command line from the sign-in that approved
   * it. A back-channel logout ends the sign-ins of its session at the provider, and the command lines that they approved. If it names no
   * session, it ends all of the person's sign-ins from that provider.
   *
   * - For a group that SCIM manages, the claim is ignored.
   * - A group does not admit somebody who was removed. Members who were never in a listed group keep their role.
   * - Groups change the role of a member who joined with a password only after their first single sign-on, because nothing else proves
   * their address.
   * - No group changes the role of the last owner or the emergency owner.
   */
  readonly write: (input: DirectoriesWriteInput, call: Call) => Promise<DirectoriesWriteResult>;

  /**
   * Creates the token by which a directory manages members with SCIM 2.0. An earlier token stops working. Only owners can do this.
   *
   * A user needs an address in a confirmed domain, in `emails` or as `userName`. A sign-in finds its user by `externalId` if that is the
   * `sub`, or else by the address, which the provider must not report as unverified.
   *
   * - Creating a user adds a member with the provider's role, or else `member`. If a member has the address, the user stands for them.
   * - Changing a user changes the name and the address of the account, unless it has a password, a passkey or another provider.
   * - Deactivating or deleting a user removes the member, unless that is the last owner. Other members and open invitations with the user's
   * address or `userName` are removed too, unless another active user has it.
   * - Reactivating a user restores the member with the role of their groups, or else their former role, but never as an owner.
   * - A member who was removed by hand stays out until the directory deactivates and reactivates them. Erasing a former member also deletes
   * their user.
   *
   * The gateway serves `Users` and `Groups` with `PATCH`, filters and paging, and stores all attributes except `password`. It does not
   * support bulk requests, searches by `POST`, `/Me`, sorting, ETags or groups within groups. SCIM has its own limits, and the rate limits
   * for REST do not apply.
   */
  readonly createToken: (input: DirectoriesCreateTokenInput, call: Call) => Promise<DirectoriesCreateTokenResult>;

  /** Deletes the SCIM token. Members, and what the directory has sent, stay. Fails with `NOT_FOUND` if there is none. Only owners can do this. */
  readonly deleteToken: (input: DirectoriesDeleteTokenInput, call: Call) => Promise<DirectoriesDeleteTokenResult>;
}

export interface CredentialsOperations<Call> {
  /** Lists the tenant's credentials by name. */
  readonly list: (input: CredentialsListInput, call: Call) => Promise<CredentialsListResult>;

  /** Returns a credential without its value. Fails with `NOT_FOUND` if it does not exist. */
  readonly read: (input: CredentialsReadInput, call: Call) => Promise<CredentialsReadResult>;

  /** Creates or replaces a credential. */
  readonly write: (input: CredentialsWriteInput, call: Call) => Promise<CredentialsWriteResult>;

  /**
   * Encrypts all stored secrets of the tenant with the current key, also those of integrations and sign-in providers. They stay usable
   * meanwhile. The request can be repeated at any time, and has no effect if all secrets have the current key.
   */
  readonly rotate: (input: CredentialsRotateInput, call: Call) => Promise<CredentialsRotateResult>;

  /** Deletes a credential. Running agents keep its value until their turn ends. */
  readonly delete: (input: CredentialsDeleteInput, call: Call) => Promise<CredentialsDeleteResult>;
}

export interface PersonalCredentialsOperations<Call> {
  /** Lists the caller's credentials by name. */
  readonly list: (input: PersonalCredentialsListInput, call: Call) => Promise<PersonalCredentialsListResult>;

  /** Returns a credential of the caller without its value. Fails with `NOT_FOUND` if it does not exist. */
  readonly read: (input: PersonalCredentialsReadInput, call: Call) => Promise<PersonalCredentialsReadResult>;

  /**
   * Creates or replaces a credential of the caller. Agents that list its name in `personalCredentials` use it from their next turn on.
   * Fails with `INVALID_MESSAGE` beyond the limit `personalCredentials`.
   */
  readonly write: (input: PersonalCredentialsWriteInput, call: Call) => Promise<PersonalCredentialsWriteResult>;

  /** Deletes a credential of the caller. A running turn keeps its value until it ends. */
  readonly delete: (input: PersonalCredentialsDeleteInput, call: Call) => Promise<PersonalCredentialsDeleteResult>;
}

export interface PersonalSignInsOperations<Call> {
  /**
   * Starts a sign-in of the caller at the provider of an agent. Wait until it has a `url`, and then until it has ended. It fails after
   * `agentSignInTimeout`, and if the agent has no sign-in that the gateway can store. A running sign-in of the caller on the same gateway
   * is cancelled.
   */
  readonly start: (input: PersonalSignInsStartInput, call: Call) => Promise<PersonalSignInsStartResult>;

  /** Returns a sign-in of the caller. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`. */
  readonly read: (input: PersonalSignInsReadInput, call: Call) => Promise<PersonalSignInsReadResult>;

  /** Passes a code to the agent of the caller's sign-in. Fails with `CONFLICT` unless `needsCode` is true. */
  readonly sendCode: (input: PersonalSignInsSendCodeInput, call: Call) => Promise<PersonalSignInsSendCodeResult>;

  /** Cancels a sign-in of the caller. A sign-in that has ended stays unchanged. */
  readonly cancel: (input: PersonalSignInsCancelInput, call: Call) => Promise<PersonalSignInsCancelResult>;
}

export interface PersonalSignedInAgentsOperations<Call> {
  /** Lists the agents to which the caller has signed in. */
  readonly list: (input: PersonalSignedInAgentsListInput, call: Call) => Promise<PersonalSignedInAgentsListResult>;

  /** Signs the caller out of an agent. Deletes the stored sign-in, without revoking it at the provider. */
  readonly delete: (input: PersonalSignedInAgentsDeleteInput, call: Call) => Promise<PersonalSignedInAgentsDeleteResult>;
}

export interface SignedInAgentsOperations<Call> {
  /**
   * Lists the sign-ins of an operator. In development mode, these are the gateway's, without those in the home folder of its user. On a
   * team's server, they are the unused ones, and the caller's personal ones of other agents.
   */
  readonly list: (input: SignedInAgentsListInput, call: Call) => Promise<SignedInAgentsListResult>;

  /** Signs an agent out. Deletes the sign-in that the list has, without revoking it at the provider. */
  readonly delete: (input: SignedInAgentsDeleteInput, call: Call) => Promise<SignedInAgentsDeleteResult>;

  /**
   * Makes an unused sign-in the caller's personal one in their tenant. Fails with `FORBIDDEN` if the operators' journal shows that somebody
   * else has made it. Fails with `CONFLICT` if the caller has a personal sign-in of the agent, and in development mode.
   */
  readonly claim: (input: SignedInAgentsClaimInput, call: Call) => Promise<SignedInAgentsClaimResult>;
}

export interface InvitationsOperations<Call> {
  /** Lists the invitations that can still be accepted, newest first. */
  readonly list: (input: InvitationsListInput, call: Call) => Promise<InvitationsListResult>;

  /**
   * Invites a person to the tenant. Emails the link if the invitation is for an email address and the gateway has an SMTP server. The response is not
   * stored, so a repeated request creates another invitation. Fails with `CONFLICT` beyond `openInvitations`.
   */
  readonly create: (input: InvitationsCreateInput, call: Call) => Promise<InvitationsCreateResult>;

  /** Deletes an invitation, which can no longer be accepted. Fails with `NOT_FOUND` if it does not exist or was accepted. */
  readonly delete: (input: InvitationsDeleteInput, call: Call) => Promise<InvitationsDeleteResult>;

  /**
   * Makes the caller a member of the tenant in their token. An invitation works once. Members keep their role. Fails with `NOT_FOUND` if
   * the invitation has expired, was accepted by somebody else, or is for another email address or tenant.
   */
  readonly accept: (input: InvitationsAcceptInput, call: Call) => Promise<InvitationsAcceptResult>;
}

export interface IntegrationsOperations<Call> {
  /** Lists the services that the tenant can connect, by name, with the state of each connection. */
  readonly list: (input: IntegrationsListInput, call: Call) => Promise<IntegrationsListResult>;

  /** Returns an integration. Fails with `NOT_FOUND` if the gateway does not support the service. */
  readonly read: (input: IntegrationsReadInput, call: Call) => Promise<IntegrationsReadResult>;

  /**
   * Connects a service, or changes its connection. The gateway asks the service first, and fails with `INVALID_MESSAGE` if the service
   * rejects the token or the key.
   *
   * **GitHub**
   *
   * - GitHub does not offer the permission Checks to fine-grained tokens. The gateway then reads the jobs of GitHub Actions and the commit
   * statuses. Annotations and the check runs of other services need an App or a classic token.
   * - An App writes as `NAME[bot]`. Its key may also be on one line with `\n` for line ends, in Base64, or in PKCS #8. To replace the key,
   * connect again with the ID and the new key. Changing between a token and an App deletes the other secret.
   * - New permissions and installations need no restart, but a long list of repositories can be a minute old. A public repository without
   * the App can still be registered and cloned. A renamed or transferred repository keeps working under its former name.
   * - If a pull request is part of a stack, merge those below it first. The gateway offers no automatic merge for a stack.
   *
   * **Slack**
   *
   * - A workspace belongs to one tenant. To receive events over HTTP, switch off Socket Mode, pass `signingSecret` in place of `appToken`,
   * and enter `https://GATEWAY/hooks/slack/TENANT` as the request URL of events and of interactivity.
   * - A message that follows a question and mentions nobody is its answer. It can have a number, several numbers such as `1, 3` where that
   * is allowed, or free text. If the agent asks several questions at once, write one line for each.
   * - The agent receives a message with forwarded messages and up to 5 files of 4 MiB. After the first message, it also receives what
   * programs have posted meanwhile. Slack's rate limit can delay those posts to a later message, and a restart of the gateway then drops
   * them. Attachments above 40,000 characters and earlier messages above 20,000 lose their middle, and the prompt says so.
   * - The bot's posts mention nobody. If Slack rejects the buttons of a request, answer it in the console.
   * - The bot works in channels that are shared by Slack Connect or within Enterprise Grid. People of all workspaces of your organization
   * act as members. `strangers` does not apply to people of other companies, and their earlier messages are marked as theirs.
   *
   * **Linear**
   *
   * - A comment answers a question in the same way as a message in Slack. The gateway's comments mention nobody, and a link on the issue
   * shows the agent's progress.
   * - The gateway downloads the uploads of an issue itself, and attaches up to 5 files of 4 MiB to each prompt, images first. The prompt
   * names the files that are missing.
   * - If a rule or an integration assigns or labels an issue, the agent works for the issue's creator. If no person has created it, the
   * agent works for `strangers`, or does not begin.
   * - If an issue is assigned or labelled again, its session gets another turn with the current issue and its comments.
   * - The gateway never changes the state of an issue that is completed, cancelled or a duplicate. It still answers comments in the issue's
   * session, but only a new assignment starts a session.
   *
   * **Pull requests**
   *
   * - With `pullRequests`, turns from the console are delivered too. The member who has sent the last prompt must still have
   * `session:write`. Nothing is delivered after a failed or stopped turn, or while work runs in the background.
   * - The title is the name of the session, and the description is the agent's answer. Later turns add commits and change neither text.
   */
  readonly write: (input: IntegrationsWriteInput, call: Call) => Promise<IntegrationsWriteResult>;

  /** Disconnects a service and deletes its secrets. Fails with `NOT_FOUND` if it is not connected. */
  readonly delete: (input: IntegrationsDeleteInput, call: Call) => Promise<IntegrationsDeleteResult>;
}

export interface WebhooksOperations<Call> {
  /** Lists the tenant's webhooks, newest first. */
  readonly list: (input: WebhooksListInput, call: Call) => Promise<WebhooksListResult>;

  /**
   * Creates a webhook. It receives entries about the whole tenant. The response is not stored, so a
   * repeated request creates another webhook. Fails with `CONFLICT` if the tenant has `webhooks` webhooks already.
   *
   * The gateway follows no redirects, and does not retry a delivery before the time in `Retry-After`. After five failures in a row, the
   * endpoint gets a cooldown, which grows from a minute to an hour. Once it works again, it receives everything that waits.
   */
  readonly create: (input: WebhooksCreateInput, call: Call) => Promise<WebhooksCreateResult>;

  /** Returns a webhook. */
  readonly read: (input: WebhooksReadInput, call: Call) => Promise<WebhooksReadResult>;

  /** Updates a webhook. Omitted fields stay unchanged. */
  readonly update: (input: WebhooksUpdateInput, call: Call) => Promise<WebhooksUpdateResult>;

  /** Deletes a webhook with its deliveries. */
  readonly delete: (input: WebhooksDeleteInput, call: Call) => Promise<WebhooksDeleteResult>;

  /** Sends an entry of the type `webhook.tested` to the endpoint, once, and returns the result. Works for disabled webhooks, too. */
  readonly test: (input: WebhooksTestInput, call: Call) => Promise<WebhooksTestResult>;

  /**
   * Replaces the secret of a webhook. For 24 hours, deliveries are signed with the previous secret, too, so that the endpoint can change over without a
   * failure.
   */
  readonly rotateSecret: (input: WebhooksRotateSecretInput, call: Call) => Promise<WebhooksRotateSecretResult>;

  /** Lists the deliveries of the last 30 days, newest first. */
  readonly listDeliveries: (input: WebhooksListDeliveriesInput, call: Call) => Promise<WebhooksListDeliveriesResult>;

  /**
   * Sends a delivery again at once, whatever its state is, and returns the result. If a pending delivery fails, the gateway tries again as
   * planned. Fails with `NOT_FOUND` while the entry's session is private.
   */
  readonly redeliver: (input: WebhooksRedeliverInput, call: Call) => Promise<WebhooksRedeliverResult>;
}

export interface TenantsOperations<Call> {
  /** Lists the tenants, including those that a token has created. */
  readonly list: (input: TenantsListInput, call: Call) => Promise<TenantsListResult>;

  /** Creates a tenant without members. Fails with `CONFLICT` if a tenant has or had the ID, in whatever case. */
  readonly create: (input: TenantsCreateInput, call: Call) => Promise<TenantsCreateResult>;

  /** Returns a tenant. Its `ETag` changes with its name, note and state. */
  readonly read: (input: TenantsReadInput, call: Call) => Promise<TenantsReadResult>;

  /** Changes the name or the note of a tenant. Fails with `CONFLICT` once a purge has started. */
  readonly update: (input: TenantsUpdateInput, call: Call) => Promise<TenantsUpdateResult>;

  /**
   * Creates the link for the first owner of a tenant, in place of earlier ones. Fails with `CONFLICT` if the tenant has members, who decide
   * themselves who joins, or if it is not active.
   */
  readonly invite: (input: TenantsInviteInput, call: Call) => Promise<TenantsInviteResult>;

  /**
   * Suspends a tenant. Its connections close, its running turns stop, and its agents end. Jobs, automations, webhooks, integrations and
   * queued turns wait until it is resumed. Fails with `CONFLICT` once a purge has started.
   *
   * When the request returns, nothing runs in the tenant at any gateway. API keys, signed links and incoming webhooks fail like all
   * requests, and retention removes nothing. Operators can still manage tenants if their own is suspended, and `diminuendo operator invite`
   * also works for a suspended or archived tenant.
   */
  readonly suspend: (input: TenantsSuspendInput, call: Call) => Promise<TenantsSuspendResult>;

  /** Resumes a suspended or archived tenant. Work that has waited continues. Fails with `CONFLICT` once a purge has started. */
  readonly resume: (input: TenantsResumeInput, call: Call) => Promise<TenantsResumeResult>;

  /**
   * Archives a tenant. It stops like a suspended one, but its clients are asked not to retry. Fails with `CONFLICT` from the start of a
   * purge.
   */
  readonly archive: (input: TenantsArchiveInput, call: Call) => Promise<TenantsArchiveResult>;

  /**
   * Permanently removes all data of a tenant. The purge continues in the background, also after a restart, until the state is `purged`. Fails
   * with `INVALID_MESSAGE` if `name` is not that of the tenant. On a gateway with its own accounts, fails with `CONFLICT` for the tenant in
   * the caller's token.
   *
   * The tenant is closed at once. Its data is removed from the data folders, the configuration store, PostgreSQL, the bucket and Podium.
   * While the embedded Concordance rewrites its files, requests of other tenants for configuration wait, and fail after 30 seconds.
   *
   * - The tenant's ID and totals remain, so that nobody can use the ID again. So do the entries about it in the operators' journal.
   * - Backups, the data that a restore has replaced, the gateway's log, and whatever was sent to other services remain.
   * - With `DATABASE_URL`, the data folder of a gateway that is not running remains until its next start. Deleted rows remain in
   * PostgreSQL's files until `VACUUM` and the write-ahead log have reused the space.
   * - A separate Concordance cluster keeps the names of the deleted keys, and their earlier values until its change log has dropped them.
   * Concordance's command `erase` removes both from a single node.
   */
  readonly purge: (input: TenantsPurgeInput, call: Call) => Promise<TenantsPurgeResult>;

  /**
   * Returns whether the caller is an operator.
   *
   * An invited operator who is removed from the tenant of their link loses the authority, even if they join again. Another role, or the
   * purge of that tenant, does not end it.
   */
  readonly readOperatorStatus: (input: TenantsReadOperatorStatusInput, call: Call) => Promise<TenantsReadOperatorStatusResult>;
}

export interface FlagsOperations<Call> {
  /** Returns all flags. */
  readonly read: (input: FlagsReadInput, call: Call) => Promise<FlagsReadResult>;

  /**
   * Replaces all flags. They apply at once, and connected clients receive `flags_changed`. Fails with `INVALID_MESSAGE` if two flags have
   * the same name, or if a flag is both on and off for a tenant.
   */
  readonly write: (input: FlagsWriteInput, call: Call) => Promise<FlagsWriteResult>;

  /** Returns the flags that are on for the caller's tenant. */
  readonly readEnabled: (input: FlagsReadEnabledInput, call: Call) => Promise<FlagsReadEnabledResult>;
}

export interface GatewaysOperations<Call> {
  /** Lists the running gateways. */
  readonly list: (input: GatewaysListInput, call: Call) => Promise<GatewaysListResult>;

  /** Returns a running gateway. Fails with `NOT_FOUND` once it has ended. */
  readonly read: (input: GatewaysReadInput, call: Call) => Promise<GatewaysReadResult>;

  /**
   * Shuts a gateway down after its running turns have ended. Its `/ready` fails at once, and it starts no further turn. Its clients receive
   * `server_shutdown` and resume at other gateways; without others they stay connected until the end. Turns that still run after
   * `DRAIN_TIME` end as in a shutdown. A gateway keeps running while it has `unstoredSessions`. A drain cannot be cancelled. Fails with
   * `CONFLICT` if the gateway does not answer.
   */
  readonly drain: (input: GatewaysDrainInput, call: Call) => Promise<GatewaysDrainResult>;

  /** Lists the claims of the gateways. */
  readonly listClaims: (input: GatewaysListClaimsInput, call: Call) => Promise<GatewaysListClaimsResult>;

  /** Lists the gateways that have ended recently, with those that took over from them. */
  readonly listTakeovers: (input: GatewaysListTakeoversInput, call: Call) => Promise<GatewaysListTakeoversResult>;

  /** Lists what other gateways have taken over from one that has ended. The list of a running gateway is empty. */
  readonly listMoves: (input: GatewaysListMovesInput, call: Call) => Promise<GatewaysListMovesResult>;
}

export interface StorageOperations<Call> {
  /** Returns the disk space in use. Sizes are measured in the background and reused, so they can lag behind. No workspace is restored. */
  readonly read: (input: StorageReadInput, call: Call) => Promise<StorageReadResult>;

  /**
   * Frees the space of idle sessions. Stops their idle agents, and reduces their workspaces to what cannot be rebuilt. A workspace is
   * restored when it is needed. Turns, terminals and the background work of agents are never interrupted.
   */
  readonly free: (input: StorageFreeInput, call: Call) => Promise<StorageFreeResult>;

  /** Returns the disk space of all tenants. */
  readonly overview: (input: StorageOverviewInput, call: Call) => Promise<StorageOverviewResult>;
}

export interface BillingOperations<Call> {
  /** Returns the credits of the tenant. */
  readonly balance: (input: BillingBalanceInput, call: Call) => Promise<BillingBalanceResult>;

  /** Lists the entries of the ledger, newest first. */
  readonly ledger: (input: BillingLedgerInput, call: Call) => Promise<BillingLedgerResult>;

  /** Downloads the ledger as CSV with a header line, oldest entry first. An apostrophe precedes what a spreadsheet would take for a formula. */
  readonly export: (input: BillingExportInput, call: Call) => Promise<BillingExportResult>;

  /**
   * Returns the total usage of turns, also of deleted sessions. Turns that failed or were stopped are included with the tokens
   * that they had used, and with their credits.
   */
  readonly usage: (input: BillingUsageInput, call: Call) => Promise<BillingUsageResult>;

  /** Returns the total usage of the caller's turns, like `GET /api/v1/billing/usage`. An API key gets that of its owner. */
  readonly ownUsage: (input: BillingOwnUsageInput, call: Call) => Promise<BillingOwnUsageResult>;

  /**
   * Grants credits to the tenant. From then on its turns are charged. Only operators of the gateway can do this, unless it is configured
   * with `CREDIT_GRANTS=tenant`; others get `FORBIDDEN`.
   */
  readonly grant: (input: BillingGrantInput, call: Call) => Promise<BillingGrantResult>;

  /** Returns the budget. */
  readonly readBudget: (input: BillingReadBudgetInput, call: Call) => Promise<BillingReadBudgetResult>;

  /**
   * Replaces the budget. It applies at once, also to running turns when they reserve more credits. Fails with `INVALID_MESSAGE` if a new
   * or changed limit cannot hold: if no agent has a price, if its period is unknown, or if it is a soft limit above the hard one. Fails
   * with `MEMBER_NOT_FOUND` if it is for a user who is not a member. A new or changed price fails with `INVALID_MESSAGE` if its agent is
   * unknown or has a price of the operator. Stored limits and prices can always be kept or removed.
   */
  readonly writeBudget: (input: BillingWriteBudgetInput, call: Call) => Promise<BillingWriteBudgetResult>;
}

export interface AutomationsOperations<Call> {
  /** Lists the automations of the tenant, newest first. */
  readonly list: (input: AutomationsListInput, call: Call) => Promise<AutomationsListResult>;

  /**
   * Creates an automation. It acts for the caller, who therefore also needs `session:create` and `session:write`. Fails with `CONFLICT` if
   * the tenant has `automations` automations already.
   */
  readonly create: (input: AutomationsCreateInput, call: Call) => Promise<AutomationsCreateResult>;

  /** Returns the times at which triggers would start runs if they were set now. Creates nothing. */
  readonly preview: (input: AutomationsPreviewInput, call: Call) => Promise<AutomationsPreviewResult>;

  /** Returns an automation. Its `ETag` also changes with its runs, but `If-Match` compares its settings only. */
  readonly read: (input: AutomationsReadInput, call: Call) => Promise<AutomationsReadResult>;

  /** Updates an automation of the caller. Nobody else can, because it acts for its creator. Runs that have started are not affected. */
  readonly update: (input: AutomationsUpdateInput, call: Call) => Promise<AutomationsUpdateResult>;

  /** Deletes an automation with its runs, and stops those that have not ended. For automations of others, requires `automation:manage`. */
  readonly delete: (input: AutomationsDeleteInput, call: Call) => Promise<AutomationsDeleteResult>;

  /** Starts a run of an automation of the caller, even if it is paused. The policy `overlap` applies. */
  readonly run: (input: AutomationsRunInput, call: Call) => Promise<AutomationsRunResult>;

  /**
   * Pauses an automation: its triggers start no runs, and queued runs wait until it is resumed. Runs that have started continue. For
   * automations of others, requires `automation:manage`.
   */
  readonly pause: (input: AutomationsPauseInput, call: Call) => Promise<AutomationsPauseResult>;

  /** Resumes a paused automation of the caller, with its queued runs. Runs that were due in the meantime are not made up for. */
  readonly resume: (input: AutomationsResumeInput, call: Call) => Promise<AutomationsResumeResult>;

  /**
   * Replaces the secret in `webhookUrl` of an automation of the caller. The previous URL stops working at once. The response is not stored, so a
   * repeated request replaces the secret again.
   */
  readonly rotateUrl: (input: AutomationsRotateUrlInput, call: Call) => Promise<AutomationsRotateUrlResult>;

  /** Returns the times at which an automation will run next, as if it were active. Events and webhooks have no planned times. */
  readonly next: (input: AutomationsNextInput, call: Call) => Promise<AutomationsNextResult>;

  /** Lists the runs of an automation, newest first. The gateway keeps the last 1000. */
  readonly runs: (input: AutomationsRunsInput, call: Call) => Promise<AutomationsRunsResult>;
}

export interface AutomationRunsOperations<Call> {
  /** Returns a run. */
  readonly read: (input: AutomationRunsReadInput, call: Call) => Promise<AutomationRunsReadResult>;

  /**
   * Cancels a run, and stops its turn. Fails with `INVALID_STATE` if the run has ended. For automations of others, requires
   * `automation:manage`.
   */
  readonly cancel: (input: AutomationRunsCancelInput, call: Call) => Promise<AutomationRunsCancelResult>;

  /**
   * Adds a run that repeats a failed, cancelled or skipped one, with its input and the current settings of the automation. It starts even if
   * the automation is paused. A workflow keeps the steps that have succeeded, unless they were changed. Only the creator of the automation
   * can repeat a run. Fails with `INVALID_STATE` if the run is not `retryable`, and with `RATE_LIMITED` if the queue is full.
   */
  readonly retry: (input: AutomationRunsRetryInput, call: Call) => Promise<AutomationRunsRetryResult>;
}

export interface AutomationRunStepsOperations<Call> {
  /**
   * Approves or rejects a step that waits for a decision. Everybody with `automation:write` can decide. Fails with `INVALID_STATE` if the step
   * does not wait.
   */
  readonly decide: (input: AutomationRunStepsDecideInput, call: Call) => Promise<AutomationRunStepsDecideResult>;
}

export interface ExportsOperations<Call> {
  /** Lists the exports of the caller, newest first. */
  readonly list: (input: ExportsListInput, call: Call) => Promise<ExportsListResult>;

  /**
   * Starts an export. A whole tenant also requires the permissions to read files, configuration, projects, skills, automations, members
   * and credentials. Fails with `CONFLICT` if the caller has `openTransfers` exports and imports that have not ended.
   *
   * Downloading the archive requires `file:read`, and that of a tenant also the permissions to export it. The export fails if it would
   * exceed a limit. A gateway runs one export at a time, and retries it later if less than 256 MiB are free on the disk.
   *
   * - A workspace keeps its symlinks, executable bits, private permissions and read-only files. Other permissions, such as `0666`, are reset.
   * - The export warns of sockets, pipes, unreadable files, names with a backslash, and names or targets of symlinks that are not UTF-8. It
   * leaves them out unless the checkpoint has them.
   * - A repository is exported as a checkpoint with HEAD, branch, index and files, and with its other branches, tags and stash. The
   * content hash covers all of these. Of a submodule, the archive has only the files, and of git's settings only the author and the
   * remotes. A checkpoint with more than 500,000 files or 2 GiB is left out and reported.
   * - Folders that the set-up command or a build creates again are left out. Without a set-up command, nothing could rebuild dependencies
   * such as `node_modules`, so the archive has them.
   * - A running turn is ended in the archive, and continues in the original. The provider's messages of a model agent are left out.
   * - Uploaded files that only private sessions use are left out, and so are the secrets and URLs of automations' webhooks.
   */
  readonly create: (input: ExportsCreateInput, call: Call) => Promise<ExportsCreateResult>;

  /** Returns an export with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user. */
  readonly read: (input: ExportsReadInput, call: Call) => Promise<ExportsReadResult>;

  /** Lists the items that an export has left out, at most `transferProblems`. The list is empty until the export is done. */
  readonly problems: (input: ExportsProblemsInput, call: Call) => Promise<ExportsProblemsResult>;
}

export interface ImportsOperations<Call> {
  /** Lists the imports of the caller, newest first. */
  readonly list: (input: ImportsListInput, call: Call) => Promise<ImportsListResult>;

  /**
   * Starts the import of an uploaded file. It adds what the tenant lacks and replaces nothing. Each item requires the permissions of the
   * request that would create it; bad and forbidden items are reported and left out. Without `tenant:admin`, the caller becomes the author
   * of everything. The file of another user requires `file:read`. Fails with `CONFLICT` if the caller has `openTransfers` exports and
   * imports that have not ended.
   *
   * An archive that is truncated, has no usable manifest or exceeds a limit as a whole fails before anything is imported. The import
   * validates every event and git pack. It rejects entries that are symlinks, that the manifest does not list, or whose names are absolute,
   * contain `..` or have more than 100 parts. An archive may be packed again on macOS or Windows. Names that are not Unicode are
   * read as CP437; an entry whose name then differs from the manifest is reported and left out.
   *
   * The uploaded archive counts against the quota until it is removed, and members with `file:manage` can list and delete it. Gateways that
   * share a database run one import at a time, and retry it later if less than 256 MiB are free on the disk. What a cancelled or failed
   * import has added stays.
   *
   * - A session appears whole or not at all, and sends no notifications. It gets a new ID only if a tenant of this gateway has or had a
   * session with its ID, or if an earlier import has chosen its ID.
   * - The session's next turn repeats the set-up, and gives the agent the earlier conversation. The session can push or deliver only in a
   * tenant that has its repository.
   * - Automations and the agents of rooms act for the caller. An automation arrives paused if another user wrote it, its agent is missing,
   * or its webhook needs a secret.
   * - A repository must be at a location that the tenant may register. One that is registered already stays as it is.
   * - Skills are enabled for the tenant only with `skill:manage`. Roles require a recent sign-in and every permission that they grant, so
   * an API key cannot import them.
   *
   * Neither ChatGPT nor Claude guarantees the format of its export. The JSON may be an array or have one conversation per line, in UTF-8 or
   * UTF-16 with a byte order mark. Archives within the archive, as OpenAI's privacy portal sends them, are opened.
   *
   * - A session has the branch of the conversation that the product showed last, with citations, reasoning and tool calls, but without
   * hidden messages. Its `metadata.importedFrom` names the product and the original ID.
   * - Canvas documents, artifacts and the files of Claude's file tools keep their versions. Changes that a person typed into a document, or
   * that a command made, are missing. A later edit that depends on them stays only in its tool call.
   * - Pasted text, and text that Claude extracted from an upload, become attachments of the prompt. Uploads, images and recordings in
   * ChatGPT's ZIP file become attachments or media, up to 100 MiB each.
   */
  readonly create: (input: ImportsCreateInput, call: Call) => Promise<ImportsCreateResult>;

  /** Returns an import with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user. */
  readonly read: (input: ImportsReadInput, call: Call) => Promise<ImportsReadResult>;

  /** Lists the bad entries and the warnings of an import, at most `transferProblems`. The list is empty until the import is done. */
  readonly problems: (input: ImportsProblemsInput, call: Call) => Promise<ImportsProblemsResult>;
}

export interface GithubOperations<Call> {
  /** Lists the repositories that the tenant's token or GitHub App has access to, those with the latest pushes first. */
  readonly repositories: (input: GithubRepositoriesInput, call: Call) => Promise<GithubRepositoriesResult>;

  /** Lists the branches of a repository. */
  readonly branches: (input: GithubBranchesInput, call: Call) => Promise<GithubBranchesResult>;

  /** Lists the issues of a repository, the newest first. */
  readonly issues: (input: GithubIssuesInput, call: Call) => Promise<GithubIssuesResult>;

  /** Creates an issue. */
  readonly createIssue: (input: GithubCreateIssueInput, call: Call) => Promise<GithubCreateIssueResult>;

  /** Returns an issue. */
  readonly issue: (input: GithubIssueInput, call: Call) => Promise<GithubIssueResult>;

  /** Lists the comments on an issue or pull request, the oldest first. */
  readonly comments: (input: GithubCommentsInput, call: Call) => Promise<GithubCommentsResult>;

  /** Comments on an issue or pull request. */
  readonly comment: (input: GithubCommentInput, call: Call) => Promise<GithubCommentResult>;

  /** Lists the pull requests of a repository, the newest first. */
  readonly pullRequests: (input: GithubPullRequestsInput, call: Call) => Promise<GithubPullRequestsResult>;

  /** Creates a pull request from a branch that is at GitHub. */
  readonly createPullRequest: (input: GithubCreatePullRequestInput, call: Call) => Promise<GithubCreatePullRequestResult>;
}

export interface PairedDevicesOperations<Call> {
  /**
   * Creates a link that pairs a device. Opens a second loopback port, which rejects every request without the cookie of a paired device.
   * Fails with `INVALID_STATE` if the gateway runs without `OWNER_ONLY`, or if the tunnel does not lead to that port; the message then names
   * the port. A paired device cannot call it.
   */
  readonly createLink: (input: PairedDevicesCreateLinkInput, call: Call) => Promise<PairedDevicesCreateLinkResult>;

  /** Lists the paired devices, oldest first. */
  readonly list: (input: PairedDevicesListInput, call: Call) => Promise<PairedDevicesListResult>;

  /**
   * Revokes a paired device. Closes its connections, ends its push messages, and stops what it has started:
   * - the turns that it has sent, steered or edited, also queued ones
   * - the terminals that it has opened or typed into
   * - its landings, reviews, comparisons, automatic merges and runs of automations, also runs whose step it has approved
   *
   * The automations that it has created, changed or resumed are paused, and their runs are cancelled.
   */
  readonly delete: (input: PairedDevicesDeleteInput, call: Call) => Promise<PairedDevicesDeleteResult>;
}

export interface OperationsOperations<Call> {
  /** Liveness probe. Does not check dependencies. */
  readonly health: (input: OperationsHealthInput, call: Call) => Promise<OperationsHealthResult>;

  /**
   * Readiness probe. Reports the status and latency of each dependency. The HTTP status is 503 if a required dependency is
   * unavailable.
   */
  readonly ready: (input: OperationsReadyInput, call: Call) => Promise<OperationsReadyResult>;

  /** Returns metrics in the Prometheus text format. */
  readonly metrics: (input: OperationsMetricsInput, call: Call) => Promise<OperationsMetricsResult>;

  /** Returns the OpenAPI document of this API. */
  readonly openapi: (input: OperationsOpenapiInput, call: Call) => Promise<OperationsOpenapiResult>;
}

/** Handlers for all endpoints, implemented by the gateway. `Call` is the context of a request. */
export interface Operations<Call> {
  readonly audit: AuditOperations<Call>;
  readonly journal: JournalOperations<Call>;
  readonly sessions: SessionsOperations<Call>;
  readonly preparedSession: PreparedSessionOperations<Call>;
  readonly turns: TurnsOperations<Call>;
  readonly activity: ActivityOperations<Call>;
  readonly agUiThreads: AgUiThreadsOperations<Call>;
  readonly agUi: AgUiOperations<Call>;
  readonly mcp: McpOperations<Call>;
  readonly sessionInvitations: SessionInvitationsOperations<Call>;
  readonly privateSessions: PrivateSessionsOperations<Call>;
  readonly sessionQueue: SessionQueueOperations<Call>;
  readonly sessionPauses: SessionPausesOperations<Call>;
  readonly limitChoices: LimitChoicesOperations<Call>;
  readonly sessionSettings: SessionSettingsOperations<Call>;
  readonly sessionValues: SessionValuesOperations<Call>;
  readonly sessionFiles: SessionFilesOperations<Call>;
  readonly sessionFolders: SessionFoldersOperations<Call>;
  readonly sessionRewinds: SessionRewindsOperations<Call>;
  readonly sessionConversations: SessionConversationsOperations<Call>;
  readonly sessionPreviews: SessionPreviewsOperations<Call>;
  readonly sessionProcesses: SessionProcessesOperations<Call>;
  readonly repositories: RepositoriesOperations<Call>;
  readonly folders: FoldersOperations<Call>;
  readonly repositorySetups: RepositorySetupsOperations<Call>;
  readonly permissionRules: PermissionRulesOperations<Call>;
  readonly sessionHostGrants: SessionHostGrantsOperations<Call>;
  readonly hostGrants: HostGrantsOperations<Call>;
  readonly sessionChanges: SessionChangesOperations<Call>;
  readonly sessionCommits: SessionCommitsOperations<Call>;
  readonly sessionDrafts: SessionDraftsOperations<Call>;
  readonly sessionBranch: SessionBranchOperations<Call>;
  readonly sessionDiscards: SessionDiscardsOperations<Call>;
  readonly sessionDeliveryWays: SessionDeliveryWaysOperations<Call>;
  readonly sessionPullRequests: SessionPullRequestsOperations<Call>;
  readonly sessionBranchNames: SessionBranchNamesOperations<Call>;
  readonly comparisons: ComparisonsOperations<Call>;
  readonly reviews: ReviewsOperations<Call>;
  readonly sessionTests: SessionTestsOperations<Call>;
  readonly landings: LandingsOperations<Call>;
  readonly files: FilesOperations<Call>;
  readonly fileLinks: FileLinksOperations<Call>;
  readonly uploads: UploadsOperations<Call>;
  readonly agents: AgentsOperations<Call>;
  readonly agentSignIns: AgentSignInsOperations<Call>;
  readonly agentPrograms: AgentProgramsOperations<Call>;
  readonly modelLists: ModelListsOperations<Call>;
  readonly sessionMcpServers: SessionMcpServersOperations<Call>;
  readonly agentMcpServers: AgentMcpServersOperations<Call>;
  readonly mcpServers: McpServersOperations<Call>;
  readonly mcpConnections: McpConnectionsOperations<Call>;
  readonly me: MeOperations<Call>;
  readonly users: UsersOperations<Call>;
  readonly members: MembersOperations<Call>;
  readonly notifications: NotificationsOperations<Call>;
  readonly inbox: InboxOperations<Call>;
  readonly tenantSettings: TenantSettingsOperations<Call>;
  readonly retention: RetentionOperations<Call>;
  readonly projects: ProjectsOperations<Call>;
  readonly rooms: RoomsOperations<Call>;
  readonly roomTokens: RoomTokensOperations<Call>;
  readonly apiKeys: ApiKeysOperations<Call>;
  readonly roles: RolesOperations<Call>;
  readonly jobs: JobsOperations<Call>;
  readonly skills: SkillsOperations<Call>;
  readonly search: SearchOperations<Call>;
  readonly signInProviders: SignInProvidersOperations<Call>;
  readonly directories: DirectoriesOperations<Call>;
  readonly credentials: CredentialsOperations<Call>;
  readonly personalCredentials: PersonalCredentialsOperations<Call>;
  readonly personalSignIns: PersonalSignInsOperations<Call>;
  readonly personalSignedInAgents: PersonalSignedInAgentsOperations<Call>;
  readonly signedInAgents: SignedInAgentsOperations<Call>;
  readonly invitations: InvitationsOperations<Call>;
  readonly integrations: IntegrationsOperations<Call>;
  readonly webhooks: WebhooksOperations<Call>;
  readonly tenants: TenantsOperations<Call>;
  readonly flags: FlagsOperations<Call>;
  readonly gateways: GatewaysOperations<Call>;
  readonly storage: StorageOperations<Call>;
  readonly billing: BillingOperations<Call>;
  readonly automations: AutomationsOperations<Call>;
  readonly automationRuns: AutomationRunsOperations<Call>;
  readonly automationRunSteps: AutomationRunStepsOperations<Call>;
  readonly exports: ExportsOperations<Call>;
  readonly imports: ImportsOperations<Call>;
  readonly github: GithubOperations<Call>;
  readonly pairedDevices: PairedDevicesOperations<Call>;
  readonly operations: OperationsOperations<Call>;
}
