// Generated from spec/rest/*.tsp by `npm run generate`. Do not edit.

import type { Answer, RequestOptions, RestCaller, RestFiles, RestPages, WaitOptions } from "../rest/rest-caller.ts";

import type {
  AcceptedInvitation,
  ActivityPage,
  AgUiRun,
  AgUiRunIds,
  Agent,
  AgentCheck,
  AgentPage,
  AgentProgram,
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
  AuditEntry,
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
  ChangedFile,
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
  DurableEvent,
  EnabledFlags,
  EntryOrder,
  Epoch,
  EventPage,
  Export,
  ExportPage,
  FeedbackSelection,
  FileContents,
  FileDiff,
  FileEntry,
  FileId,
  FileIteration,
  FileIterationPage,
  FileLink,
  FilePage,
  FileUsage,
  FileVersion,
  FindingsToDismiss,
  FindingsToSend,
  FlagSet,
  Folder,
  FolderPage,
  Fork,
  FreedStorage,
  GatewayClaim,
  GatewayClaimPage,
  GatewayId,
  GatewayPage,
  GatewayStatus,
  GitObjectId,
  GitReference,
  GithubBranch,
  GithubBranchPage,
  GithubComment,
  GithubCommentPage,
  GithubIssue,
  GithubIssuePage,
  GithubNumber,
  GithubPullRequest,
  GithubPullRequestPage,
  GithubRepository,
  GithubRepositoryPage,
  Guidance,
  Health,
  HistoryMessage,
  Holding,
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
  Invitation,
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
  JournalEntry,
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
  LedgerEntry,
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
  PairedDevice,
  PairedDeviceId,
  PairedDevicePage,
  PairingLink,
  PathMatches,
  PathQuery,
  PauseEnd,
  PermissionRule,
  PermissionRulePage,
  PlannedRuns,
  Preferences,
  PreferencesPatch,
  PrivateSession,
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
  RepositoryBranch,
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
  RoomEvent,
  RoomEventPage,
  RoomId,
  RoomPage,
  RoomParticipant,
  RoomParticipantPage,
  RoomPatch,
  RoomSummary,
  RoomToken,
  RoomTokenRevocation,
  SavedFile,
  ScimToken,
  SearchActivity,
  SearchHit,
  SearchPage,
  SearchQuery,
  SearchSuggestions,
  SearchType,
  SentRoomEvent,
  Session,
  SessionActivity,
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
  SignedInAgent,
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
  Takeover,
  TakeoverMove,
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
  TransferProblem,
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
  UsageItem,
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

export interface AuditListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  readonly type?: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  readonly subject?: string;
  /** Originator of the entries, for example `user:{userId}`. */
  readonly actor?: string;
  /** Earliest time. */
  readonly from?: Rfc3339Time | Date;
  /** Time before which the entries were written. */
  readonly to?: Rfc3339Time | Date;
  /** Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. */
  readonly search?: string;
  /** Order of the page. Ignored for streams. */
  readonly order?: EntryOrder;
  /** If true, each entry has a `diff`. */
  readonly diff?: boolean;
  /** Continue a stream after this entry. */
  readonly lastEventId?: JournalPosition;
}

export interface AuditExportParams {
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  readonly type?: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  readonly subject?: string;
  /** Originator of the entries, for example `user:{userId}`. */
  readonly actor?: string;
  /** Earliest time. */
  readonly from?: Rfc3339Time | Date;
  /** Time before which the entries were written. */
  readonly to?: Rfc3339Time | Date;
  /** Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. */
  readonly search?: string;
  /** File format: `jsonl` for JSON Lines, `csv` for spreadsheets. */
  readonly format?: "jsonl" | "csv";
}

export interface JournalListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  readonly type?: string;
  /** Path of a resource, for example `sessions/{sessionId}`. */
  readonly subject?: string;
  /** Originator of the entries, for example `user:{userId}`. */
  readonly actor?: string;
  /** Earliest time. */
  readonly from?: Rfc3339Time | Date;
  /** Time before which the entries were written. */
  readonly to?: Rfc3339Time | Date;
  /** Order of the page. Ignored for streams. */
  readonly order?: EntryOrder;
  /** Continue a stream after this entry. */
  readonly lastEventId?: JournalPosition;
}

export interface SessionsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** If true, archived sessions are included. */
  readonly includeArchived?: boolean;
  /** Return only sessions of this project. */
  readonly projectId?: ProjectId;
  /** Return only sessions whose name contains each word of this text. Case and accents do not matter. */
  readonly query?: string;
  /** Return only sessions whose ID begins with this text, in any case. */
  readonly idPrefix?: string;
}

export interface SessionsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewSession;
}

export interface SessionsReadParams {
  readonly sessionId: SessionId;
}

export interface SessionsUpdateParams {
  readonly sessionId: SessionId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: SessionPatch;
}

export interface SessionsDeleteParams {
  readonly sessionId: SessionId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionsArchiveParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionsUnarchiveParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionsMessagesParams {
  readonly sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface SessionsRunTurnParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewTurn;
}

export interface SessionsStopParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionsSteerParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: Guidance;
}

export interface SessionsAnswerParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewAnswer;
}

export interface SessionsRewindParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: Rewind;
}

export interface SessionsRestoreFileParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: FileVersion;
}

export interface SessionsEventsParams {
  readonly sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Return only events after this sequence number. Ignored if `cursor` or `Last-Event-ID` is given. */
  readonly afterSeq?: Count;
  /**
   * Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are
   * returned.
   */
  readonly epoch?: Epoch;
  /** Sequence number of the last event that the client has received. An empty value is ignored. */
  readonly lastEventId?: Count;
}

export interface SessionsExportParams {
  readonly sessionId: SessionId;
  /** File format: `jsonl` for the event log, `markdown` for the conversation. */
  readonly format?: "jsonl" | "markdown";
}

export interface SessionsForkParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: Fork;
}

export interface PreparedSessionPrepareParams {
  readonly body: NewSession;
}

export interface PreparedSessionDiscardParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface TurnsRunParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  /**
   * `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with status 202 if the work has not ended. Repeat the request
   * with the same `Idempotency-Key` to wait again; the SDKs do so unless you set this header. Other preferences have no effect.
   */
  readonly prefer?: string;
  readonly body: TurnRequest;
}

export interface ActivityListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** If true, the page contains only sessions that wait for an answer. Ignored for streams. */
  readonly waiting?: boolean;
  /** Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. */
  readonly recent?: number;
}

export interface AgUiThreadsRunParams {
  /** Agent type of the session. By default that of the project, or else the gateway's default agent. */
  readonly agentType?: AgentType;
  /** Project of the session, which provides its defaults. */
  readonly projectId?: ProjectId;
  /** Audience of a new session. By default `private`. */
  readonly visibility?: SessionVisibility;
  readonly body: AgUiRun;
}

export interface AgUiRunParams {
  readonly sessionId: SessionId;
  readonly body: AgUiRun;
}

export interface AgUiConnectParams {
  readonly sessionId: SessionId;
  readonly body: AgUiRunIds;
}

export interface McpSendParams {
  /** Version of MCP that the client speaks. */
  readonly protocolVersion?: string;
  /** The `method` of the body, which clients repeat since version 2026-07-28. */
  readonly mcpMethod?: string;
  /** Name of the tool in the body, which clients repeat since version 2026-07-28. */
  readonly mcpName?: string;
  readonly body: McpRequest;
}

export interface SessionInvitationsInviteParams {
  readonly sessionId: SessionId;
  /** ID or email address of the member. */
  readonly userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionInvitationsUninviteParams {
  readonly sessionId: SessionId;
  /** ID or email address of the member. */
  readonly userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface PrivateSessionsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface PrivateSessionsOpenParams {
  /** ID of the session. */
  readonly privateSessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionQueueListParams {
  readonly sessionId: SessionId;
}

export interface SessionQueueUpdateParams {
  readonly sessionId: SessionId;
  readonly turnId: TurnId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: QueuedTurnPatch;
}

export interface SessionQueueWithdrawParams {
  readonly sessionId: SessionId;
  readonly turnId: TurnId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionPausesResumeParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: PauseEnd;
}

export interface SessionPausesStopParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface LimitChoicesWriteParams {
  readonly agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: LimitChoice;
}

export interface SessionSettingsReadParams {
  readonly sessionId: SessionId;
}

export interface SessionSettingsUpdateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: AgentSettingsPatch;
}

export interface SessionValuesReadParams {
  readonly sessionId: SessionId;
}

export interface SessionValuesUpdateParams {
  readonly sessionId: SessionId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: SessionValueSet;
}

export interface SessionFilesListParams {
  readonly sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Path of the folder, relative to the workspace. Empty for the workspace itself. */
  readonly path?: WorkspacePath;
  /** Number of folder levels to list. 1 lists only the direct entries of the folder. */
  readonly depth?: number;
}

export interface SessionFilesFindParams {
  readonly sessionId: SessionId;
  /** Text to search for. If it is empty, the top entries come first. */
  readonly query?: PathQuery;
}

export interface SessionFilesContentParams {
  readonly sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  readonly path: string;
}

export interface SessionFilesDownloadParams {
  readonly sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  readonly path: string;
}

export interface SessionFilesSaveParams {
  readonly sessionId: SessionId;
  /** Path of the file, relative to the workspace. */
  readonly path: string;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: Blob;
}

export interface SessionFilesHistoryParams {
  readonly sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Path of the file, relative to the workspace. */
  readonly path: string;
}

export interface SessionFilesAtParams {
  readonly sessionId: SessionId;
  /** Iteration number of the version. */
  readonly iteration: Iteration;
  /** Path of the file, relative to the workspace. */
  readonly path: string;
}

export interface SessionFilesKeptParams {
  readonly sessionId: SessionId;
  readonly hash: ContentHash;
}

export interface SessionFoldersReadParams {
  readonly sessionId: SessionId;
}

export interface SessionRewindsPreviewParams {
  readonly sessionId: SessionId;
  /** First turn to rewind. */
  readonly turnId: TurnId;
}

export interface SessionConversationsStartParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewConversation;
}

export interface SessionConversationsSummarizeParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionPreviewsCreateParams {
  readonly sessionId: SessionId;
  readonly body: NewSessionPreview;
}

export interface SessionProcessesListParams {
  readonly sessionId: SessionId;
}

export interface SessionProcessesCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewSessionProcess;
}

export interface SessionProcessesDeleteParams {
  readonly sessionId: SessionId;
  readonly processId: ProcessId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface RepositoriesListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface RepositoriesCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewRepository;
}

export interface RepositoriesReadParams {
  readonly repositoryId: RepositoryId;
}

export interface RepositoriesUpdateParams {
  readonly repositoryId: RepositoryId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: RepositoryPatch;
}

export interface RepositoriesDeleteParams {
  readonly repositoryId: RepositoryId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface RepositoriesBranchesParams {
  readonly repositoryId: RepositoryId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Whether to add the branches of a folder's remotes as last fetched, such as `origin/login`. Only development mode has them. */
  readonly includeRemote?: boolean;
}

export interface RepositoriesUpstreamParams {
  readonly repositoryId: RepositoryId;
}

export interface RepositoriesFindFilesParams {
  readonly repositoryId: RepositoryId;
  /** Text to search for. If it is empty, the top entries come first. */
  readonly query?: PathQuery;
  /** Branch or tag to search. By default the default branch. */
  readonly ref?: GitReference;
  /** Whether to search the working files of a folder, with its untracked files. Fails with `INVALID_MESSAGE` for a URL, or with `ref`. */
  readonly includeUncommitted?: boolean;
}

export interface FoldersListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Absolute path of the folder whose folders are listed. Without it, the tenant's roots are listed: none if it may register no folders. */
  readonly path?: string;
}

export interface RepositorySetupsProposeParams {
  readonly repositoryId: RepositoryId;
  /**
   * Branch or tag to read, or at least 12 digits of a commit that the gateway has fetched, such as that of a pull request. By default the
   * working files of a folder, or the default branch of a URL.
   */
  readonly ref?: GitReference;
  /** Omits `consent` if this agent needs none, for example because it already trusts the folder. By default all agents of the tenant count. */
  readonly agentType?: AgentType;
}

export interface RepositorySetupsStoreParams {
  readonly repositoryId: RepositoryId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface PermissionRulesListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface PermissionRulesDeleteParams {
  /** ID of the rule. */
  readonly ruleId: Uuid;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionHostGrantsReadParams {
  readonly sessionId: SessionId;
  /** Limits the answer to this host. */
  readonly host?: HostAndPort;
}

export interface SessionHostGrantsCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewHostGrant;
}

export interface SessionHostGrantsDeleteParams {
  readonly sessionId: SessionId;
  /** ID of the grant. */
  readonly grantId: Uuid;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface HostGrantsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface HostGrantsDeleteParams {
  /** ID of the grant. */
  readonly grantId: Uuid;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionChangesListParams {
  readonly sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /**
   * State that the files are compared with.
   * - `branch`: the merge base with the branch that the session began from. These are the changes of the session.
   * - `push`: like `branch`, but before the `unpushed` commits. A push of all work would publish these changes.
   * - `uncommitted`: HEAD.
   * - `turn`: the start of the turn `turnId` is compared with its end.
   * - `since`: the earlier `checkpoint`. Changes that an update from the base has brought are left out. Where they conflict with the
   * checkpoint, the tree `from` has conflict markers, so that the changes show the resolution.
   */
  readonly scope?: "branch" | "push" | "uncommitted" | "turn" | "since";
  /** The turn. Required for the scope `turn`, and rejected for others. */
  readonly turnId?: TurnId;
  /** The `checkpoint` of earlier changes. Required for the scope `since`, and rejected for others. */
  readonly checkpoint?: GitObjectId;
  /** If true, lines that differ only in whitespace are not counted. Their files are still listed. */
  readonly ignoreWhitespace?: boolean;
  /** If false, the base is used as it was last fetched, which is faster. The scopes `uncommitted` and `turn` never fetch it. */
  readonly fetch?: boolean;
  /** If false, uses the newest checkpoint, and reads no working file. The base is then fetched only if the session has commits beyond it. */
  readonly takeCheckpoint?: boolean;
}

export interface SessionChangesDiffParams {
  readonly sessionId: SessionId;
  /** Tree before the changes. */
  readonly from: GitObjectId;
  /** Tree with the changes. */
  readonly to: GitObjectId;
  /** Path of the file. */
  readonly path: string;
  /** Earlier path of a renamed file. */
  readonly oldPath?: string;
  /** If true, lines that differ only in whitespace count as unchanged, and have their new text. */
  readonly ignoreWhitespace?: boolean;
}

export interface SessionChangesPatchParams {
  readonly sessionId: SessionId;
  /** Tree before the changes. */
  readonly from: GitObjectId;
  /** Tree with the changes. */
  readonly to: GitObjectId;
  /** If true, lines that differ only in whitespace count as unchanged. Such a patch is for reading, and may not apply. */
  readonly ignoreWhitespace?: boolean;
}

export interface SessionCommitsCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewCommit;
}

export interface SessionCommitsDeliverParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewDelivery;
}

export interface SessionDraftsCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewDraft;
}

export interface SessionBranchReadParams {
  readonly sessionId: SessionId;
  /** If true, fetches now, and waits up to 20 seconds. Otherwise a server is asked once a minute, and after a failure once in ten. */
  readonly fetch?: boolean;
  /** If false, uses the newest checkpoint, and reads no working file. */
  readonly takeCheckpoint?: boolean;
}

export interface SessionBranchUpdateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewBranchUpdate;
}

export interface SessionDiscardsCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewDiscard;
}

export interface SessionDiscardsUndoParams {
  readonly sessionId: SessionId;
  readonly discardId: DiscardId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewUndo;
}

export interface SessionDeliveryWaysReadParams {
  readonly sessionId: SessionId;
}

export interface SessionPullRequestsPushParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewPush;
}

export interface SessionPullRequestsReadParams {
  readonly sessionId: SessionId;
}

export interface SessionPullRequestsProposeParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: PullRequestProposal;
}

export interface SessionPullRequestsFeedbackParams {
  readonly sessionId: SessionId;
}

export interface SessionPullRequestsSendFeedbackParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: FeedbackSelection;
}

export interface SessionPullRequestsMergeParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: PullRequestMerge;
}

export interface SessionPullRequestsCancelAutoMergeParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionPullRequestsReplyParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: ThreadReply;
}

export interface SessionPullRequestsRequestReviewParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: ReviewerSelection;
}

export interface SessionPullRequestsRerunChecksParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: CheckSelection;
}

export interface SessionPullRequestsDeleteBranchParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionBranchNamesRenameParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: BranchName;
}

export interface ComparisonsCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewComparison;
}

export interface ComparisonsEstimateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: ComparisonEstimateRequest;
}

export interface ComparisonsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Lists only comparisons that began in this session, or have it as an attempt. */
  readonly sessionId?: SessionId;
  /** Lists only comparisons in this state. */
  readonly state?: ComparisonState;
}

export interface ComparisonsReadParams {
  readonly comparisonId: ComparisonId;
}

export interface ComparisonsReadRunParams {
  readonly comparisonId: ComparisonId;
  readonly runId: TestRunId;
}

export interface ComparisonsChangesParams {
  readonly comparisonId: ComparisonId;
  /** Side with the earlier files: `base`, or the session ID of an attempt. */
  readonly from: ComparisonSide;
  /** Side with the new files: `base`, or the session ID of an attempt. */
  readonly to: ComparisonSide;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface ComparisonsDiffParams {
  readonly comparisonId: ComparisonId;
  /** Side with the earlier files: `base`, or the session ID of an attempt. */
  readonly from: ComparisonSide;
  /** Side with the new files: `base`, or the session ID of an attempt. */
  readonly to: ComparisonSide;
  /** Path of the file. */
  readonly path: string;
  /** Earlier path of a renamed file. */
  readonly oldPath?: string;
}

export interface ComparisonsFeedbackParams {
  readonly comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: AttemptReference;
}

export interface ComparisonsRetestParams {
  readonly comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface ComparisonsKeepParams {
  readonly comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: AttemptReference;
}

export interface ComparisonsStopParams {
  readonly comparisonId: ComparisonId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface ReviewsCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewReview;
}

export interface ReviewsEstimateParams {
  readonly sessionId: SessionId;
  /** Agent that would review, with the default of `NewReview`. */
  readonly agentType?: AgentType;
  /** If false, uses the newest checkpoint, and reads no working file. */
  readonly takeCheckpoint?: boolean;
}

export interface ReviewsListParams {
  readonly sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface ReviewsReadParams {
  readonly sessionId: SessionId;
  readonly reviewId: ReviewId;
}

export interface ReviewsSendParams {
  readonly sessionId: SessionId;
  readonly reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: FindingsToSend;
}

export interface ReviewsDismissParams {
  readonly sessionId: SessionId;
  readonly reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: FindingsToDismiss;
}

export interface ReviewsRetestParams {
  readonly sessionId: SessionId;
  readonly reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface ReviewsStopParams {
  readonly sessionId: SessionId;
  readonly reviewId: ReviewId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionTestsRunParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SessionTestsReadParams {
  readonly sessionId: SessionId;
}

export interface LandingsCreateParams {
  readonly sessionId: SessionId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewLanding;
}

export interface LandingsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Lists only the landings of this session. */
  readonly sessionId?: SessionId;
  /** Lists only the landings of this job. */
  readonly job?: LandingJob;
  /** If true, lists only landings that have not ended, including held ones. */
  readonly open?: boolean;
}

export interface LandingsReadParams {
  readonly sessionId: SessionId;
  readonly landingId: LandingId;
}

export interface LandingsApproveParams {
  readonly sessionId: SessionId;
  readonly landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: LandingApproval;
}

export interface LandingsRejectParams {
  readonly sessionId: SessionId;
  readonly landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: LandingRejection;
}

export interface LandingsReviewParams {
  readonly sessionId: SessionId;
  readonly landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: LandingReview;
}

export interface LandingsRetryParams {
  readonly sessionId: SessionId;
  readonly landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface LandingsStopParams {
  readonly sessionId: SessionId;
  readonly landingId: LandingId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface FilesListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** List the deleted files that the caller can restore instead. */
  readonly deleted?: boolean;
}

export type FilesUsageParams = Record<never, never>;

export interface FilesCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  /** Keep the files visible to others, even if their first use is in a private session. */
  readonly keep?: boolean;
  /**
   * Hide the files from others until a prompt uses them, for example one in a private session. If none does, they are deleted after
   * `unusedUploadTime`. Excludes `keep`.
   */
  readonly draft?: boolean;
  /** The files, or a form that contains them. The name of a `Blob` is `blob`; use a `File` to name it. */
  readonly body: RestFiles;
}

export interface FilesReadParams {
  readonly fileId: FileId;
}

export interface FilesDeleteParams {
  readonly fileId: FileId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /** Remove the file at once and free its quota, also if it is deleted already. It cannot be restored. */
  readonly permanent?: boolean;
}

export interface FilesRestoreParams {
  readonly fileId: FileId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface FilesContentParams {
  readonly fileId: FileId;
  /**
   * Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
   * `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
   */
  readonly range?: string;
  /** Ignore `Range` unless the file has this `ETag`. */
  readonly ifRange?: string;
}

export interface FilesSignParams {
  readonly fileId: FileId;
  readonly body: NewFileLink;
}

export interface FileLinksContentParams {
  /** Signed part of the link. */
  readonly token: string;
  /**
   * Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
   * `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
   */
  readonly range?: string;
  /** Ignore `Range` unless the file has this `ETag`. */
  readonly ifRange?: string;
}

export interface UploadsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** List those of all users, which requires `file:manage`. */
  readonly all?: boolean;
}

export interface UploadsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  readonly tusResumable?: string;
  /** Size of the file in bytes. Fails with `FILE_TOO_LARGE` above `uploadBytes`, or `importUploadBytes` for an import. */
  readonly uploadLength: Count;
  /**
   * Properties of the file, separated by commas. Each is a key, a space and a value in base64. The keys are `filename` (or `name`),
   * `filetype` (or `type`), `fingerprint`, `keep` and `purpose`; others are ignored. With `keep` set to `true`, a private session does
   * not hide the file. With `purpose` set to `import`, only the caller can read it, and it is removed after `unusedUploadTime`. With
   * `draft`, only the caller sees it until a prompt uses it; if none does, it is deleted after the same time.
   */
  readonly uploadMetadata?: string;
}

export interface UploadsReadParams {
  readonly uploadId: FileId;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  readonly tusResumable?: string;
}

export interface UploadsAppendParams {
  readonly uploadId: FileId;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  readonly tusResumable?: string;
  /** Position of the first byte of the body. Fails with `CONFLICT` unless it is the offset of the upload. */
  readonly uploadOffset: Count;
  readonly body: Blob;
}

export interface UploadsDeleteParams {
  readonly uploadId: FileId;
  /** Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`. */
  readonly tusResumable?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AgentsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface AgentsReadParams {
  readonly agentType: AgentType;
}

export interface AgentsSettingsParams {
  readonly agentType: AgentType;
}

export interface AgentsCheckParams {
  readonly agentType: AgentType;
}

export interface AgentsWriteParams {
  readonly agentType: AgentType;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: NewAgent;
}

export interface AgentsDeleteParams {
  readonly agentType: AgentType;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AgentSignInsStartParams {
  readonly body: AgentSignInRequest;
}

export interface AgentSignInsReadParams {
  /** ID of the sign-in. */
  readonly signInId: Uuid;
}

export interface AgentSignInsSendCodeParams {
  /** ID of the sign-in. */
  readonly signInId: Uuid;
  readonly body: AgentSignInCode;
}

export interface AgentSignInsCancelParams {
  /** ID of the sign-in. */
  readonly signInId: Uuid;
}

export interface AgentProgramsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface AgentProgramsReadNewestParams {
  /** The `id` of a listed program, for example `claude-code`. */
  readonly programId: string;
}

export interface AgentProgramsInstallParams {
  /** The `id` of a listed program, for example `claude-code`. */
  readonly programId: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: AgentProgramVersion;
}

export interface AgentProgramsReadInstallationParams {
  /** The `id` of a listed program, for example `claude-code`. */
  readonly programId: string;
}

export interface ModelListsCreateParams {
  readonly body: ModelListRequest;
}

export interface SessionMcpServersListParams {
  readonly sessionId: SessionId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface SessionMcpServersWriteParams {
  readonly sessionId: SessionId;
  readonly name: McpServerName;
  readonly body: McpServerConfig;
}

export interface SessionMcpServersDeleteParams {
  readonly sessionId: SessionId;
  readonly name: McpServerName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AgentMcpServersListParams {
  readonly agentType: AgentType;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface AgentMcpServersWriteParams {
  readonly agentType: AgentType;
  readonly name: McpServerName;
  readonly body: McpServerConfig;
}

export interface AgentMcpServersDeleteParams {
  readonly agentType: AgentType;
  readonly name: McpServerName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface McpServersListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface McpServersReadParams {
  readonly name: McpServerName;
}

export interface McpServersWriteParams {
  readonly name: McpServerName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: TenantMcpServerConfig;
}

export interface McpServersDeleteParams {
  readonly name: McpServerName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface McpConnectionsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface McpConnectionsAuthorizeParams {
  readonly name: McpServerName;
}

export interface McpConnectionsCompleteParams {
  readonly name: McpServerName;
  readonly body: McpAuthorizationResponse;
}

export interface McpConnectionsDeleteParams {
  readonly name: McpServerName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export type MeReadParams = Record<never, never>;

export type MeReadPreferencesParams = Record<never, never>;

export interface MeUpdatePreferencesParams {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: PreferencesPatch;
}

export interface MeListDevicesParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface MeReadDeviceParams {
  readonly deviceId: DeviceId;
}

export interface MeWriteDeviceParams {
  readonly deviceId: DeviceId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: NewDevice;
}

export interface MeDeleteDeviceParams {
  readonly deviceId: DeviceId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface UsersReadNameParams {
  /** The user to name. */
  readonly userId: UserId;
}

export interface MembersListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface MembersCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewMember;
}

export interface MembersReadParams {
  readonly userId: UserId;
}

export interface MembersUpdateParams {
  readonly userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: MemberPatch;
}

export interface MembersListHoldingsParams {
  readonly userId: UserId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface MembersDeleteParams {
  readonly userId: UserId;
  /**
   * Member who becomes the creator of the automations and webhooks, and must be permitted to create automations. By default the caller, or
   * else the owner who joined first.
   */
  readonly successor?: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface MembersEraseParams {
  readonly userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export type NotificationsReadParams = Record<never, never>;

export interface NotificationsReplaceParams {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: NotificationSettings;
}

export type NotificationsChannelsParams = Record<never, never>;

export interface NotificationsTestParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NotificationTest;
}

export interface InboxListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Whether to list archived items instead of the others. */
  readonly archived?: boolean;
}

export interface InboxReadParams {
  readonly itemId: InboxItemId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface InboxArchiveParams {
  readonly itemId: InboxItemId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface InboxReadAllParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export type TenantSettingsReadParams = Record<never, never>;

export interface TenantSettingsUpdateParams {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: SettingsPatch;
}

export interface RetentionPreviewParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: RetentionPreviewRequest;
}

export interface RetentionPreviewAutomationParams {
  readonly automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: RetentionPreviewRequest;
}

export interface ProjectsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface ProjectsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewProject;
}

export interface ProjectsReadParams {
  readonly projectId: ProjectId;
}

export interface ProjectsUpdateParams {
  readonly projectId: ProjectId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: ProjectPatch;
}

export interface ProjectsDeleteParams {
  readonly projectId: ProjectId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface RoomsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface RoomsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewRoom;
}

export interface RoomsReadParams {
  readonly roomId: RoomId;
}

export interface RoomsUpdateParams {
  readonly roomId: RoomId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: RoomPatch;
}

export interface RoomsDeleteParams {
  readonly roomId: RoomId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface RoomsInviteParams {
  readonly roomId: RoomId;
  readonly userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface RoomsUninviteParams {
  readonly roomId: RoomId;
  readonly userId: UserId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface RoomsParticipantsParams {
  readonly roomId: RoomId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface RoomsEventsParams {
  readonly roomId: RoomAddress;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /**
   * Names of the events to return, separated by commas; `*` for all. By default, pages have all events, and streams those of
   * `defaultSubscriptions`.
   */
  readonly event?: string;
  /** Order of the events in pages. */
  readonly order?: "oldest" | "newest";
  /** Return only events after this sequence number. Ignored if `Last-Event-ID` is given. */
  readonly afterSeq?: Count;
  /** Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are returned. */
  readonly epoch?: Epoch;
  /** A room token, for `EventSource`, which cannot send headers. It replaces `Authorization`. Any other token fails with `AUTH_FAILED`. */
  readonly roomToken?: string;
  /** Sequence number of the last event that the client has received. An empty value is ignored. */
  readonly lastEventId?: Count;
}

export interface RoomsTriggerParams {
  readonly roomId: RoomAddress;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewRoomEvent;
}

export interface RoomTokensCreateParams {
  readonly body: NewRoomToken;
}

export interface RoomTokensRevokeParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: RoomTokenRevocation;
}

export interface ApiKeysListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface ApiKeysCreateParams {
  readonly body: Omit<NewApiKey, "expiresAt"> & {
    /** Time at which the key expires. By default it does not expire. */
    expiresAt?: Rfc3339Time | Date;
  };
}

export interface ApiKeysReadParams {
  readonly apiKeyId: ApiKeyId;
}

export interface ApiKeysUpdateParams {
  readonly apiKeyId: ApiKeyId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: Omit<ApiKeyPatch, "expiresAt"> & {
    /** Time at which the key expires; null if it does not expire. */
    expiresAt?: Rfc3339Time | null | Date;
  };
}

export interface ApiKeysDeleteParams {
  readonly apiKeyId: ApiKeyId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface ApiKeysRotateParams {
  readonly apiKeyId: ApiKeyId;
  readonly body: ApiKeyRotation;
}

export interface RolesListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface RolesReadParams {
  readonly name: RoleName;
}

export interface RolesWriteParams {
  readonly name: RoleName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewRole;
}

export interface RolesDeleteParams {
  readonly name: RoleName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface JobsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** State of the jobs. All by default. */
  readonly state?: JobState;
  /** Type of the jobs. All by default. */
  readonly type?: JobType;
}

export interface JobsReadParams {
  readonly jobId: JobId;
}

export interface JobsCancelParams {
  readonly jobId: JobId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface JobsRetryParams {
  readonly jobId: JobId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface JobsRetryAllParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: JobRetry;
}

export interface SkillsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Project whose agents `enabled` refers to. */
  readonly projectId?: ProjectId;
  /** Session whose agent `enabled` refers to. */
  readonly sessionId?: SessionId;
}

export interface SkillsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  /** The files, or a form that contains them. The name of a `Blob` is `blob`; use a `File` to name it. */
  readonly body: RestFiles;
}

export interface SkillsReadParams {
  readonly skillId: SkillId;
}

export interface SkillsReplaceParams {
  readonly skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /** The files, or a form that contains them. The name of a `Blob` is `blob`; use a `File` to name it. */
  readonly body: RestFiles;
}

export interface SkillsDeleteParams {
  readonly skillId: SkillId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SkillsContentParams {
  readonly skillId: SkillId;
}

export interface SkillsEnableParams {
  readonly skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: SkillScope;
}

export interface SkillsDisableParams {
  readonly skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: SkillScope;
}

export interface SkillsResetParams {
  readonly skillId: SkillId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: SkillScope;
}

export interface SearchFindParams {
  readonly q: SearchQuery;
  /** Kind of the results. */
  readonly type?: SearchType;
  /** Kind of work to which the results are limited. */
  readonly activity?: SearchActivity;
  /** Session whose name and messages are searched. */
  readonly sessionId?: SessionId;
  /** Agent of the sessions and automations. */
  readonly agentType?: AgentType;
  /** Project of the sessions and automations. */
  readonly projectId?: ProjectId;
  /** User who wrote the message, created the resource, or caused the entry. */
  readonly userId?: UserId;
  /** Earliest time of a result. */
  readonly from?: Rfc3339Time | Date;
  /** Time before which the results lie. */
  readonly to?: Rfc3339Time | Date;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Whether to add results with a similar meaning. Has no effect with quotes in the query, or without an embedding model. */
  readonly meaning?: boolean;
  /**
   * Whether to search for a similar query if the words of `q` match nothing: without its numbers, with its typos corrected, or without
   * some of its words. Words in double quotes stay as they are. If they match only weakly, such as inside other words, those results stay
   * beside those of the similar query.
   */
  readonly relax?: boolean;
}

export interface SearchSuggestParams {
  readonly q: SearchQuery;
  /** Kind of the results. */
  readonly type?: SearchType;
  /** Kind of work to which the results are limited. */
  readonly activity?: SearchActivity;
  /** Session whose name and messages are searched. */
  readonly sessionId?: SessionId;
  /** Agent of the sessions and automations. */
  readonly agentType?: AgentType;
  /** Project of the sessions and automations. */
  readonly projectId?: ProjectId;
  /** User who wrote the message, created the resource, or caused the entry. */
  readonly userId?: UserId;
  /** Earliest time of a result. */
  readonly from?: Rfc3339Time | Date;
  /** Time before which the results lie. */
  readonly to?: Rfc3339Time | Date;
  /** Maximum number of suggestions. */
  readonly limit?: number;
}

export interface SignInProvidersListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface SignInProvidersReadParams {
  readonly name: SignInProviderName;
}

export interface SignInProvidersWriteParams {
  readonly name: SignInProviderName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: NewSignInProvider;
}

export interface SignInProvidersDeleteParams {
  readonly name: SignInProviderName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface DirectoriesReadParams {
  readonly name: SignInProviderName;
}

export interface DirectoriesWriteParams {
  readonly name: SignInProviderName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: DirectoryRules;
}

export interface DirectoriesCreateTokenParams {
  readonly name: SignInProviderName;
}

export interface DirectoriesDeleteTokenParams {
  readonly name: SignInProviderName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface CredentialsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface CredentialsReadParams {
  readonly name: CredentialName;
}

export interface CredentialsWriteParams {
  readonly name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: NewCredential;
}

export interface CredentialsRotateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewKeyRotation;
}

export interface CredentialsDeleteParams {
  readonly name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface PersonalCredentialsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface PersonalCredentialsReadParams {
  readonly name: CredentialName;
}

export interface PersonalCredentialsWriteParams {
  readonly name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: NewCredential;
}

export interface PersonalCredentialsDeleteParams {
  readonly name: CredentialName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface PersonalSignInsStartParams {
  readonly body: AgentSignInRequest;
}

export interface PersonalSignInsReadParams {
  /** ID of the sign-in. */
  readonly signInId: Uuid;
}

export interface PersonalSignInsSendCodeParams {
  /** ID of the sign-in. */
  readonly signInId: Uuid;
  readonly body: AgentSignInCode;
}

export interface PersonalSignInsCancelParams {
  /** ID of the sign-in. */
  readonly signInId: Uuid;
}

export interface PersonalSignedInAgentsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface PersonalSignedInAgentsDeleteParams {
  readonly agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SignedInAgentsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface SignedInAgentsDeleteParams {
  readonly agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface SignedInAgentsClaimParams {
  readonly agentType: AgentType;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface InvitationsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface InvitationsCreateParams {
  readonly body: NewInvitation;
}

export interface InvitationsDeleteParams {
  readonly invitationId: InvitationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface InvitationsAcceptParams {
  readonly invitationId: InvitationId;
  readonly body: InvitationToken;
}

export interface IntegrationsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface IntegrationsReadParams {
  readonly integration: IntegrationName;
}

export interface IntegrationsWriteParams {
  readonly integration: IntegrationName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: NewIntegration;
}

export interface IntegrationsDeleteParams {
  readonly integration: IntegrationName;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface WebhooksListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface WebhooksCreateParams {
  readonly body: NewWebhook;
}

export interface WebhooksReadParams {
  readonly webhookId: WebhookId;
}

export interface WebhooksUpdateParams {
  readonly webhookId: WebhookId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: WebhookPatch;
}

export interface WebhooksDeleteParams {
  readonly webhookId: WebhookId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface WebhooksTestParams {
  readonly webhookId: WebhookId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface WebhooksRotateSecretParams {
  readonly webhookId: WebhookId;
}

export interface WebhooksListDeliveriesParams {
  readonly webhookId: WebhookId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Only deliveries in this state. */
  readonly state?: WebhookDeliveryState;
}

export interface WebhooksRedeliverParams {
  readonly webhookId: WebhookId;
  readonly deliveryId: WebhookDeliveryId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface TenantsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** State of the tenants. All by default. */
  readonly state?: TenantState;
}

export interface TenantsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewTenant;
}

export interface TenantsReadParams {
  readonly tenantId: TenantId;
}

export interface TenantsUpdateParams {
  readonly tenantId: TenantId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: TenantPatch;
}

export interface TenantsInviteParams {
  readonly tenantId: TenantId;
}

export interface TenantsSuspendParams {
  readonly tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface TenantsResumeParams {
  readonly tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface TenantsArchiveParams {
  readonly tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface TenantsPurgeParams {
  readonly tenantId: TenantId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: TenantPurge;
}

export type TenantsReadOperatorStatusParams = Record<never, never>;

export type FlagsReadParams = Record<never, never>;

export interface FlagsWriteParams {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: FlagSet;
}

export type FlagsReadEnabledParams = Record<never, never>;

export interface GatewaysListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface GatewaysReadParams {
  readonly gatewayId: GatewayId;
}

export interface GatewaysDrainParams {
  readonly gatewayId: GatewayId;
  /** Lets the gateway exit although it has `unstoredSessions`. Also applies to a drain that has begun. */
  readonly acceptLoss?: boolean;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface GatewaysListClaimsParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** The owner. All gateways by default. */
  readonly gatewayId?: GatewayId;
  /** Kind of the claims, for example `session`. All by default. */
  readonly kind?: string;
}

export interface GatewaysListTakeoversParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface GatewaysListMovesParams {
  readonly gatewayId: GatewayId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface StorageReadParams {
  /** Maximum number of items to list. */
  readonly limit?: number;
}

export interface StorageFreeParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: StorageToFree;
}

export interface StorageOverviewParams {
  /** Maximum number of items to list. */
  readonly limit?: number;
}

export type BillingBalanceParams = Record<never, never>;

export interface BillingLedgerParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Kind of the entries. All by default. */
  readonly kind?: LedgerEntryKind;
  /** Session of the turns. */
  readonly sessionId?: SessionId;
  /** User who ran the turns, or granted the credits. */
  readonly userId?: UserId;
  /** Time of the first entry. */
  readonly from?: Rfc3339Time | Date;
  /** Time after the last entry. */
  readonly to?: Rfc3339Time | Date;
}

export interface BillingExportParams {
  /** Kind of the entries. All by default. */
  readonly kind?: LedgerEntryKind;
  /** Session of the turns. */
  readonly sessionId?: SessionId;
  /** User who ran the turns, or granted the credits. */
  readonly userId?: UserId;
  /** Time of the first entry. */
  readonly from?: Rfc3339Time | Date;
  /** Time after the last entry. */
  readonly to?: Rfc3339Time | Date;
}

export interface BillingUsageParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Dimension of the groups. */
  readonly by?: UsageGroup;
  /** First day. */
  readonly from?: Day;
  /** Last day. */
  readonly to?: Day;
}

export interface BillingOwnUsageParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Dimension of the groups. */
  readonly by?: UsageGroup;
  /** First day. */
  readonly from?: Day;
  /** Last day. */
  readonly to?: Day;
}

export interface BillingGrantParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewGrant;
}

export type BillingReadBudgetParams = Record<never, never>;

export interface BillingWriteBudgetParams {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: Budget;
}

export interface AutomationsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface AutomationsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewAutomation;
}

export interface AutomationsPreviewParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: TriggerPreview;
}

export interface AutomationsReadParams {
  readonly automationId: AutomationId;
}

export interface AutomationsUpdateParams {
  readonly automationId: AutomationId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  readonly body: AutomationPatch;
}

export interface AutomationsDeleteParams {
  readonly automationId: AutomationId;
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  readonly ifMatch?: string;
  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  readonly ifNoneMatch?: string;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AutomationsRunParams {
  readonly automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AutomationsPauseParams {
  readonly automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AutomationsResumeParams {
  readonly automationId: AutomationId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AutomationsRotateUrlParams {
  readonly automationId: AutomationId;
}

export interface AutomationsNextParams {
  readonly automationId: AutomationId;
  /** Number of times. */
  readonly count?: number;
}

export interface AutomationsRunsParams {
  readonly automationId: AutomationId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface AutomationRunsReadParams {
  readonly runId: AutomationRunId;
}

export interface AutomationRunsCancelParams {
  readonly runId: AutomationRunId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AutomationRunsRetryParams {
  readonly runId: AutomationRunId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export interface AutomationRunStepsDecideParams {
  readonly runId: AutomationRunId;
  readonly step: StepName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: StepDecision;
}

export interface ExportsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface ExportsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewExport;
}

export interface ExportsReadParams {
  readonly exportId: JobId;
}

export interface ExportsProblemsParams {
  readonly exportId: JobId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface ImportsListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface ImportsCreateParams {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewImport;
}

export interface ImportsReadParams {
  readonly importId: JobId;
}

export interface ImportsProblemsParams {
  readonly importId: JobId;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface GithubRepositoriesParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Return only repositories whose `owner/name` contains this text. Case does not matter. */
  readonly query?: string;
}

export interface GithubBranchesParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface GithubIssuesParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Return only issues in this state. */
  readonly state?: "open" | "closed" | "all";
}

export interface GithubCreateIssueParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewGithubIssue;
}

export interface GithubIssueParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  readonly number: GithubNumber;
}

export interface GithubCommentsParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  readonly number: GithubNumber;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface GithubCommentParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  readonly number: GithubNumber;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewGithubComment;
}

export interface GithubPullRequestsParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
  /** Return only pull requests in this state. */
  readonly state?: "open" | "closed" | "all";
}

export interface GithubCreatePullRequestParams {
  readonly owner: RepositoryOwner;
  readonly repository: RepositoryName;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
  readonly body: NewGithubPullRequest;
}

export interface PairedDevicesCreateLinkParams {
  readonly body: NewPairingLink;
}

export interface PairedDevicesListParams {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  readonly limit?: number;
  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  readonly cursor?: Cursor;
}

export interface PairedDevicesDeleteParams {
  readonly pairedDeviceId: PairedDeviceId;
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  readonly idempotencyKey?: string;
}

export type OperationsHealthParams = Record<never, never>;

export type OperationsReadyParams = Record<never, never>;

export type OperationsMetricsParams = Record<never, never>;

export type OperationsOpenapiParams = Record<never, never>;

export class AuditRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the changes and rejected requests in the tenant, or streams them. They are kept for the number of days in the tenant's setting
   * `journal.retentionDays`, 400 by default. A page can be empty although more follow: `nextCursor` is null at the end.
   *
   * With `Accept: text/event-stream`, new entries follow as server-sent events, as at `/api/v1/journal`.
   *
   * Requires `audit:read`. `GET /api/v1/audit`.
   */
  list(input: AuditListParams = {}, options?: RequestOptions): RestPages<AuditPage, AuditEntry> {
    return this.#rest.pages<AuditPage, AuditEntry>({"method":"GET","path":"/api/v1/audit","body":"json","query":["limit","cursor","type","subject","actor","from","to","search","order","diff"],"headers":{"lastEventId":"last-event-id"}}, input, options);
  }

  /**
   * Downloads the changes and rejected requests, oldest first: as JSON Lines with one `AuditEntry` each, or as CSV with a header line. In
   * CSV, an apostrophe precedes what a spreadsheet would take for a formula.
   *
   * Requires `audit:read`. `GET /api/v1/audit/export`.
   */
  export(input: AuditExportParams = {}, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/audit/export","body":"bytes","query":["type","subject","actor","from","to","search","format"]}, input, options);
  }
}

export class JournalRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:read`. `GET /api/v1/journal`.
   */
  list(input: JournalListParams = {}, options?: RequestOptions): RestPages<JournalPage, JournalEntry> {
    return this.#rest.pages<JournalPage, JournalEntry>({"method":"GET","path":"/api/v1/journal","body":"json","query":["limit","cursor","type","subject","actor","from","to","order"],"headers":{"lastEventId":"last-event-id"}}, input, options);
  }
}

export class SessionsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default.
   *
   * Requires `session:read`. `GET /api/v1/sessions`.
   */
  list(input: SessionsListParams = {}, options?: RequestOptions): RestPages<SessionPage, Session> {
    return this.#rest.pages<SessionPage, Session>({"method":"GET","path":"/api/v1/sessions","body":"json","query":["limit","cursor","includeArchived","projectId","query","idPrefix"]}, input, options);
  }

  /**
   * Creates a session. Its agent starts with the first turn, unless the session was prepared. Fails with `AGENT_NOT_FOUND` if the agent type is unknown.
   *
   * Requires `session:create`. `POST /api/v1/sessions`.
   */
  create(input: SessionsCreateParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"POST","path":"/api/v1/sessions","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns a session.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}`.
   */
  read(input: SessionsReadParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"GET","path":"/api/v1/sessions/{sessionId}","body":"json"}, input, options);
  }

  /**
   * Updates the name, project or metadata of a session. Omitted fields stay unchanged.
   *
   * Requires `session:write`. `PATCH /api/v1/sessions/{sessionId}`.
   */
  update(input: SessionsUpdateParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"PATCH","path":"/api/v1/sessions/{sessionId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Deletes a session with its log, workspace and configuration. A running turn is stopped. For its creator, `session:delete_own` suffices.
   *
   * Requires `session:delete`. `DELETE /api/v1/sessions/{sessionId}`.
   */
  delete(input: SessionsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Fails with `TURN_IN_PROGRESS`
   * while a turn is running or queued. The workspace is then reduced to what cannot be rebuilt, and restored when it is needed.
   *
   * Requires `session:archive`. `POST /api/v1/sessions/{sessionId}/archive`.
   */
  archive(input: SessionsArchiveParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"POST","path":"/api/v1/sessions/{sessionId}/archive","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Unarchives a session. It accepts turns again.
   *
   * Requires `session:archive`. `POST /api/v1/sessions/{sessionId}/unarchive`.
   */
  unarchive(input: SessionsUnarchiveParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"POST","path":"/api/v1/sessions/{sessionId}/unarchive","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological
   * order.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/messages`.
   */
  messages(input: SessionsMessagesParams, options?: RequestOptions): RestPages<MessagePage, HistoryMessage> {
    return this.#rest.pages<MessagePage, HistoryMessage>({"method":"GET","path":"/api/v1/sessions/{sessionId}/messages","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Runs a turn. The response is sent as soon as the turn is accepted; `GET /api/v1/sessions/{sessionId}/events` returns its
   * events.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/turns`.
   */
  runTurn(input: SessionsRunTurnParams, options?: RequestOptions): Promise<Answer<TurnReceipt>> {
    return this.#rest.request<TurnReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/turns","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Stops the running turn. Fails with `NO_ACTIVE_TURN` if none is running.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/stop`.
   */
  stop(input: SessionsStopParams, options?: RequestOptions): Promise<Answer<TurnReference>> {
    return this.#rest.request<TurnReference>({"method":"POST","path":"/api/v1/sessions/{sessionId}/stop","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Sends guidance to the running turn. Fails with `NO_ACTIVE_TURN` if none is running.
   *
   * Requires `session:steer`. `POST /api/v1/sessions/{sessionId}/steer`.
   */
  steer(input: SessionsSteerParams, options?: RequestOptions): Promise<Answer<TurnReference>> {
    return this.#rest.request<TurnReference>({"method":"POST","path":"/api/v1/sessions/{sessionId}/steer","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Answers a question or permission request of the agent. Only the first answer counts; later ones fail with
   * `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/answers`.
   */
  answer(input: SessionsAnswerParams, options?: RequestOptions): Promise<Answer<AnswerReceipt>> {
    return this.#rest.request<AnswerReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/answers","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Rewinds a turn and all later ones. The conversation and the files are then as before that turn, and the agent does not remember
   * the rewound turns. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no
   * such turn. A repository also gets its earlier HEAD, branch and index. If git fails at that, the turns are rewound all the same, and the
   * request fails with `CONFLICT`.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/rewind`.
   */
  rewind(input: SessionsRewindParams, options?: RequestOptions): Promise<Answer<TurnReference>> {
    return this.#rest.request<TurnReference>({"method":"POST","path":"/api/v1/sessions/{sessionId}/rewind","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"},"statuses":[202]}, input, options);
  }

  /**
   * Restores a stored version of a workspace file. It becomes the newest version, which is returned. Fails with `TURN_IN_PROGRESS` while a
   * turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/files/restore`.
   */
  restoreFile(input: SessionsRestoreFileParams, options?: RequestOptions): Promise<Answer<FileVersion>> {
    return this.#rest.request<FileVersion>({"method":"POST","path":"/api/v1/sessions/{sessionId}/files/restore","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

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
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/events`.
   */
  events(input: SessionsEventsParams, options?: RequestOptions): RestPages<EventPage, DurableEvent> {
    return this.#rest.pages<EventPage, DurableEvent>({"method":"GET","path":"/api/v1/sessions/{sessionId}/events","body":"json","query":["limit","cursor","afterSeq","epoch"],"headers":{"lastEventId":"last-event-id"}}, input, options);
  }

  /**
   * Exports a session. As `jsonl`, each line is one event, and media files are included; as `markdown`, only the conversation
   * is exported. HTML in its messages stays text, and images become links.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/export`.
   */
  export(input: SessionsExportParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/sessions/{sessionId}/export","body":"bytes","query":["format"]}, input, options);
  }

  /**
   * Forks a session. The new session starts with the log and the workspace files as of an event, and has its own `epoch`. A repository gets HEAD, branch, index and files of the newest checkpoint up to that event.
   *
   * Requires `session:create`. `POST /api/v1/sessions/{sessionId}/fork`.
   */
  fork(input: SessionsForkParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"POST","path":"/api/v1/sessions/{sessionId}/fork","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"},"statuses":[201]}, input, options);
  }
}

export class PreparedSessionRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:create` and `session:write`. `PUT /api/v1/prepared-session`.
   */
  prepare(input: PreparedSessionPrepareParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"PUT","path":"/api/v1/prepared-session","body":"none","statuses":[204]}, input, options);
  }

  /**
   * Discards the caller's prepared session before it expires. Also succeeds if there is none.
   *
   * Requires `session:create`. `DELETE /api/v1/prepared-session`.
   */
  discard(input: PreparedSessionDiscardParams = {}, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/prepared-session","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class TurnsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/turns`.
   */
  run(input: TurnsRunParams, options?: RequestOptions): Promise<Answer<TurnResult>> {
    return this.#rest.request<TurnResult>({"method":"POST","path":"/api/v1/turns","body":"json","headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"},"statuses":[200,202]}, input, options);
  }
}

export class ActivityRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the sessions at work, with the questions and permission requests that wait for an answer, or streams the activity of all
   * sessions. At work are sessions whose turn is running, queued, or was interrupted by the end of the gateway, and those with work in
   * the background or a pause.
   * `POST /api/v1/sessions/{sessionId}/answers` answers a request.
   *
   * With `Accept: text/event-stream`, the response is a stream of server-sent events: the same as after the message
   * `watch_sessions` on `/ws`, and the announcements to the tenant, such as `session_created`. Each stream begins with the current
   * state, so its events have no `id`.
   *
   * Requires `session:read`. `GET /api/v1/activity`.
   */
  list(input: ActivityListParams = {}, options?: RequestOptions): RestPages<ActivityPage, SessionActivity> {
    return this.#rest.pages<ActivityPage, SessionActivity>({"method":"GET","path":"/api/v1/activity","body":"json","query":["limit","cursor","waiting","recent"]}, input, options);
  }
}

export class AgUiThreadsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/ag-ui`.
   */
  run(input: AgUiThreadsRunParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"POST","path":"/api/v1/ag-ui","body":"bytes","query":["agentType","projectId","visibility"]}, input, options);
  }
}

export class AgUiRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Runs a turn for an AG-UI client. Answers the interrupts in `resume`, sends a new message of the user as a prompt, and streams AG-UI
   * events until the turn ends or waits for an answer. With neither, it continues the stream as `connect` does. An edited prompt rewinds its
   * turn, and a message of the role `tool` returns the result of a front-end tool.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/ag-ui`.
   */
  run(input: AgUiRunParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"POST","path":"/api/v1/sessions/{sessionId}/ag-ui","body":"bytes"}, input, options);
  }

  /**
   * Follows a session for an AG-UI client. Streams the conversation as `MESSAGES_SNAPSHOT`, and then the events of the running and queued
   * turns, until they end or one waits for an answer. Changes nothing.
   *
   * Requires `session:read`. `POST /api/v1/sessions/{sessionId}/ag-ui/connect`.
   */
  connect(input: AgUiConnectParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"POST","path":"/api/v1/sessions/{sessionId}/ag-ui/connect","body":"bytes"}, input, options);
  }
}

export class McpRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:read`. `POST /api/v1/mcp`.
   */
  send(input: McpSendParams, options?: RequestOptions): Promise<Answer<McpResponse>> {
    return this.#rest.request<McpResponse>({"method":"POST","path":"/api/v1/mcp","body":"json","headers":{"protocolVersion":"mcp-protocol-version","mcpMethod":"mcp-method","mcpName":"mcp-name"},"statuses":[200,202]}, input, options);
  }
}

export class SessionInvitationsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Invites a member of the tenant to a session. While it is private, they can do in it what their role permits. Has no effect if they are
   * invited already. Requires `session:manage` for a session of another user. Fails with `CONFLICT` if `members` is full. The member
   * also sees the attempts of the session's comparisons. For an attempt, fails with `INVALID_STATE` if they cannot see its `attemptOf`.
   *
   * Requires `session:write`. `PUT /api/v1/sessions/{sessionId}/members/{userId}`.
   */
  invite(input: SessionInvitationsInviteParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"PUT","path":"/api/v1/sessions/{sessionId}/members/{userId}","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Removes a user from the `members` of a session. In a private session, their connections receive `session_deleted`, and their streams,
   * terminals and previews end. Everybody can remove themselves; removing others requires the same permissions as inviting them.
   *
   * Requires `session:read`. `DELETE /api/v1/sessions/{sessionId}/members/{userId}`.
   */
  uninvite(input: SessionInvitationsUninviteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}/members/{userId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class PrivateSessionsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the private sessions of all members, with their usage.
   *
   * Requires `session:manage`. `GET /api/v1/private-sessions`.
   */
  list(input: PrivateSessionsListParams = {}, options?: RequestOptions): RestPages<PrivateSessionPage, PrivateSession> {
    return this.#rest.pages<PrivateSessionPage, PrivateSession>({"method":"GET","path":"/api/v1/private-sessions","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Opens a private session of another user. Adds the caller to its `members`, where its creator sees them, and records `session.opened` in
   * the audit log. Has no effect if the caller can see the session already. For an attempt of a comparison,
   * first opens its `attemptOf`.
   *
   * Requires `session:manage` and `session:read`. `POST /api/v1/private-sessions/{privateSessionId}/open`.
   */
  open(input: PrivateSessionsOpenParams, options?: RequestOptions): Promise<Answer<Session>> {
    return this.#rest.request<Session>({"method":"POST","path":"/api/v1/private-sessions/{privateSessionId}/open","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SessionQueueRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the queued turns of a session in the order in which they will run. The running turn is not included.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/queue`.
   */
  list(input: SessionQueueListParams, options?: RequestOptions): Promise<Answer<TurnQueue>> {
    return this.#rest.request<TurnQueue>({"method":"GET","path":"/api/v1/sessions/{sessionId}/queue","body":"json"}, input, options);
  }

  /**
   * Changes the text of a queued turn, or moves it. Fails with `TURN_NOT_QUEUED` if it has started in the meantime.
   *
   * Requires `session:write`. `PATCH /api/v1/sessions/{sessionId}/queue/{turnId}`.
   */
  update(input: SessionQueueUpdateParams, options?: RequestOptions): Promise<Answer<TurnReceipt>> {
    return this.#rest.request<TurnReceipt>({"method":"PATCH","path":"/api/v1/sessions/{sessionId}/queue/{turnId}","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Withdraws a queued turn, and releases its credits. Fails with `TURN_NOT_QUEUED` if it has started in the meantime.
   *
   * Requires `session:write`. `DELETE /api/v1/sessions/{sessionId}/queue/{turnId}`.
   */
  withdraw(input: SessionQueueWithdrawParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}/queue/{turnId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class SessionPausesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Continues a paused session now: first the interrupted work, then the queued turns. Fails with `INVALID_STATE` if the session is not
   * paused. Another agent requires `session:create`, and fails as in a new conversation.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/pause/resume`.
   */
  resume(input: SessionPausesResumeParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"POST","path":"/api/v1/sessions/{sessionId}/pause/resume","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Ends a pause without continuing: withdraws the interrupted work and all queued turns. Fails with `INVALID_STATE` if the session is not
   * paused.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/pause/stop`.
   */
  stop(input: SessionPausesStopParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"POST","path":"/api/v1/sessions/{sessionId}/pause/stop","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class LimitChoicesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Sets the caller's standing choice for a usage limit of an agent. It applies to their turns, except in the sessions of automations,
   * rooms, chats, comparisons and reviewers, which always wait.
   *
   * Requires `session:write` and `session:create`. `PUT /api/v1/agents/{agentType}/limit-choice`.
   */
  write(input: LimitChoicesWriteParams, options?: RequestOptions): Promise<Answer<LimitChoice>> {
    return this.#rest.request<LimitChoice>({"method":"PUT","path":"/api/v1/agents/{agentType}/limit-choice","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SessionSettingsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the modes, options and commands of a session's agent, as it last reported them. Does not start the agent.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/settings`.
   */
  read(input: SessionSettingsReadParams, options?: RequestOptions): Promise<Answer<AgentSettings>> {
    return this.#rest.request<AgentSettings>({"method":"GET","path":"/api/v1/sessions/{sessionId}/settings","body":"json"}, input, options);
  }

  /**
   * Changes the mode or options of a session's agent, and returns its settings after the change. Starts the agent if necessary. If the
   * agent does not have one of the settings, none is changed.
   *
   * Requires `session:write`. `PATCH /api/v1/sessions/{sessionId}/settings`.
   */
  update(input: SessionSettingsUpdateParams, options?: RequestOptions): Promise<Answer<AgentSettings>> {
    return this.#rest.request<AgentSettings>({"method":"PATCH","path":"/api/v1/sessions/{sessionId}/settings","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SessionValuesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the values of a session. Fails with `MESSAGE_TOO_LARGE` if they exceed `listBytes`.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/values`.
   */
  read(input: SessionValuesReadParams, options?: RequestOptions): Promise<Answer<SessionValueSet>> {
    return this.#rest.request<SessionValueSet>({"method":"GET","path":"/api/v1/sessions/{sessionId}/values","body":"json"}, input, options);
  }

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
   *
   * Requires `config:write` and `session:read`. `PATCH /api/v1/sessions/{sessionId}/values`.
   */
  update(input: SessionValuesUpdateParams, options?: RequestOptions): Promise<Answer<SessionValueSet>> {
    return this.#rest.request<SessionValueSet>({"method":"PATCH","path":"/api/v1/sessions/{sessionId}/values","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SessionFilesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the files and folders in a folder of a session's workspace.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/files`.
   */
  list(input: SessionFilesListParams, options?: RequestOptions): RestPages<FilePage, FileEntry> {
    return this.#rest.pages<FilePage, FileEntry>({"method":"GET","path":"/api/v1/sessions/{sessionId}/files","body":"json","query":["limit","cursor","path","depth"]}, input, options);
  }

  /**
   * Finds files and folders of a session's workspace by their paths. Omits folders that `.gitignore` names, and those of tools, such as
   * `node_modules`. In a large workspace, the result may be some seconds old.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/files/matches`.
   */
  find(input: SessionFilesFindParams, options?: RequestOptions): Promise<Answer<PathMatches>> {
    return this.#rest.request<PathMatches>({"method":"GET","path":"/api/v1/sessions/{sessionId}/files/matches","body":"json","query":["query"]}, input, options);
  }

  /**
   * Returns the current content of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/files/content`.
   */
  content(input: SessionFilesContentParams, options?: RequestOptions): Promise<Answer<FileContents>> {
    return this.#rest.request<FileContents>({"method":"GET","path":"/api/v1/sessions/{sessionId}/files/content","body":"json","query":["path"]}, input, options);
  }

  /**
   * Downloads the current content of a workspace file of any size. Browsers save it, and never run anything in it. Fails with
   * `FILE_TOO_LARGE` for a sparse file with more than 1 GiB of holes.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/files/raw`.
   */
  download(input: SessionFilesDownloadParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/sessions/{sessionId}/files/raw","body":"bytes","query":["path"]}, input, options);
  }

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
   *
   * Requires `session:write`. `PUT /api/v1/sessions/{sessionId}/files/raw`.
   */
  save(input: SessionFilesSaveParams, options?: RequestOptions): Promise<Answer<SavedFile>> {
    return this.#rest.request<SavedFile>({"method":"PUT","path":"/api/v1/sessions/{sessionId}/files/raw","body":"json","takesBytes":"application/octet-stream","query":["path"],"headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"}}, input, options);
  }

  /**
   * Lists the stored versions of a workspace file. Files whose changes no event has reported have none.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/files/history`.
   */
  history(input: SessionFilesHistoryParams, options?: RequestOptions): RestPages<FileIterationPage, FileIteration> {
    return this.#rest.pages<FileIterationPage, FileIteration>({"method":"GET","path":"/api/v1/sessions/{sessionId}/files/history","body":"json","query":["limit","cursor","path"]}, input, options);
  }

  /**
   * Returns a stored version of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/files/at/{iteration}`.
   */
  at(input: SessionFilesAtParams, options?: RequestOptions): Promise<Answer<FileContents>> {
    return this.#rest.request<FileContents>({"method":"GET","path":"/api/v1/sessions/{sessionId}/files/at/{iteration}","body":"json","query":["path"]}, input, options);
  }

  /**
   * Downloads a stored file by its hash. Images and other large media from the agent are stored, and so are the versions of
   * workspace files. The content for a hash never changes.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/files/kept/{hash}`.
   */
  kept(input: SessionFilesKeptParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/sessions/{sessionId}/files/kept/{hash}","body":"bytes"}, input, options);
  }
}

export class SessionFoldersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the path of the workspace.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/folder`.
   */
  read(input: SessionFoldersReadParams, options?: RequestOptions): Promise<Answer<SessionFolder>> {
    return this.#rest.request<SessionFolder>({"method":"GET","path":"/api/v1/sessions/{sessionId}/folder","body":"json"}, input, options);
  }
}

export class SessionRewindsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns what a rewind would delete and restore. Changes no file. Fails like the rewind itself.
   *
   * Requires `session:write`. `GET /api/v1/sessions/{sessionId}/rewind`.
   */
  preview(input: SessionRewindsPreviewParams, options?: RequestOptions): Promise<Answer<RewindPreview>> {
    return this.#rest.request<RewindPreview>({"method":"GET","path":"/api/v1/sessions/{sessionId}/rewind","body":"json","query":["turnId"]}, input, options);
  }
}

export class SessionConversationsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Starts a new conversation on the same files. The agent then knows none of the earlier turns, which remain in the history. Workspace,
   * branch, terminals and pull request stay. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Another agent fails with
   * `INVALID_MESSAGE` if it cannot use an MCP server of the session, and with `CONFLICT` if the session would lose its sandbox, if running
   * terminals have other rules than its sandbox, or if it cannot work in the folder of a session that works in place. An agent without a
   * price fails with `INVALID_MESSAGE` while the session has an open landing with `maxCost`.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/conversations`.
   */
  start(input: SessionConversationsStartParams, options?: RequestOptions): Promise<Answer<ConversationReference>> {
    return this.#rest.request<ConversationReference>({"method":"POST","path":"/api/v1/sessions/{sessionId}/conversations","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Drafts a summary of the current conversation, for the start of the next one. The session's agent writes it outside of the conversation
   * and without tools. Its usage is charged to the caller. If it fails, the response has a plain summary and a `problem`.
   *
   * The agent reads the latest 96 KiB of the conversation. A plain summary has excerpts of the last ten messages.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/conversations/summary`.
   */
  summarize(input: SessionConversationsSummarizeParams, options?: RequestOptions): Promise<Answer<SummaryDraft>> {
    return this.#rest.request<SummaryDraft>({"method":"POST","path":"/api/v1/sessions/{sessionId}/conversations/summary","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }
}

export class SessionPreviewsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Creates a link that shows a server or a file of the session in a browser, on a separate origin. The link is valid once, within
   * `previewLink`. The browser then has access for `previewAccess`, as long as the caller keeps the permission. Fails with `INVALID_STATE`
   * outside of development mode if the gateway has no `PREVIEW_DOMAIN`.
   *
   * In a session with personal keys, only its creator can open a port. The link sets a cookie for this host, which the previewed server
   * never receives. Open connections close when the user signs out or loses the permission, and when the session is archived or deleted. In
   * a frame, browsers keep only those cookies of the application that have `SameSite=None`.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/previews`.
   */
  create(input: SessionPreviewsCreateParams, options?: RequestOptions): Promise<Answer<SessionPreview>> {
    return this.#rest.request<SessionPreview>({"method":"POST","path":"/api/v1/sessions/{sessionId}/previews","body":"json","statuses":[201]}, input, options);
  }
}

export class SessionProcessesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the processes of a session, including those that have exited.
   *
   * Requires `session:write`. `GET /api/v1/sessions/{sessionId}/processes`.
   */
  list(input: SessionProcessesListParams, options?: RequestOptions): Promise<Answer<SessionProcessList>> {
    return this.#rest.request<SessionProcessList>({"method":"GET","path":"/api/v1/sessions/{sessionId}/processes","body":"json"}, input, options);
  }

  /**
   * Starts a shell or a command on a terminal, in the workspace and the sandbox of the session. Use `attach_process` on `/ws` to see it.
   * It outlives the agent and a restart of the gateway. It ends when the session is rewound, archived or deleted, and when its user loses
   * the permission. Shells close after `processIdle`, but only if no terminal of the session runs a job, in the foreground or background.
   * Without a sandbox, fails with `FORBIDDEN` unless the gateway is in development mode or the session's
   * agent runs commands. Fails with `INVALID_STATE` beyond `sessionProcesses` or `tenantProcesses`.
   *
   * Closing a terminal sends SIGHUP. Programs that `nohup` has kept end with the session's last terminal, and so do the agent's daemons
   * that have cleared their environment. All processes end when their tenant is suspended.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/processes`.
   */
  create(input: SessionProcessesCreateParams, options?: RequestOptions): Promise<Answer<SessionProcess>> {
    return this.#rest.request<SessionProcess>({"method":"POST","path":"/api/v1/sessions/{sessionId}/processes","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Ends a process as if its terminal were closed, and removes it from the list. For the agent, it responds once the session has the turns.
   *
   * Requires `session:write`. `DELETE /api/v1/sessions/{sessionId}/processes/{processId}`.
   */
  delete(input: SessionProcessesDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}/processes/{processId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class RepositoriesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's repositories, newest first.
   *
   * Requires `session:read`. `GET /api/v1/repositories`.
   */
  list(input: RepositoriesListParams = {}, options?: RequestOptions): RestPages<RepositoryPage, Repository> {
    return this.#rest.pages<RepositoryPage, Repository>({"method":"GET","path":"/api/v1/repositories","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Registers a repository, and begins to mirror it. A folder requires development mode, or a real path below a root that
   * `REPOSITORY_ROOTS` gives to the tenant; otherwise the request fails with `FORBIDDEN`. Fails with `CONFLICT` if the location is
   * registered already, or if the tenant has `repositories` of them.
   *
   * The first copy may take 5 minutes and have 2 GiB. A folder must neither contain the gateway's data nor be inside it, and cannot be a
   * sub-folder of a repository. If it is a linked worktree, its repository has to be below a root too.
   *
   * Requires `integration:manage`. `POST /api/v1/repositories`.
   */
  create(input: RepositoriesCreateParams, options?: RequestOptions): Promise<Answer<Repository>> {
    return this.#rest.request<Repository>({"method":"POST","path":"/api/v1/repositories","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"},"statuses":[201]}, input, options);
  }

  /**
   * Returns a repository.
   *
   * Requires `session:read`. `GET /api/v1/repositories/{repositoryId}`.
   */
  read(input: RepositoriesReadParams, options?: RequestOptions): Promise<Answer<Repository>> {
    return this.#rest.request<Repository>({"method":"GET","path":"/api/v1/repositories/{repositoryId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/repositories/{repositoryId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `ready` or `failed`.
   */
  wait(input: RepositoriesReadParams, options?: WaitOptions<Repository>): Promise<Answer<Repository>> {
    return this.#rest.wait<Repository>({"method":"GET","path":"/api/v1/repositories/{repositoryId}","body":"json"}, input, {"property":"state","final":["ready","failed"],"needsPerson":[]}, options);
  }

  /**
   * Updates a repository. Omitted fields stay unchanged. Fails with `CONFLICT` if another repository has the new location, and with
   * `INVALID_MESSAGE` for another `kind`.
   *
   * Requires `integration:manage`. `PATCH /api/v1/repositories/{repositoryId}`.
   */
  update(input: RepositoriesUpdateParams, options?: RequestOptions): Promise<Answer<Repository>> {
    return this.#rest.request<Repository>({"method":"PATCH","path":"/api/v1/repositories/{repositoryId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Removes a repository from the gateway. Its folder or server is not changed. Its sessions keep their clones, but can no longer fetch, push
   * or deliver. While projects or automations use it, the request fails with `CONFLICT`, which names them.
   *
   * Its permission rules are deleted. The mirror is removed within a day after the last of its sessions.
   *
   * Requires `integration:manage`. `DELETE /api/v1/repositories/{repositoryId}`.
   */
  delete(input: RepositoriesDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/repositories/{repositoryId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Lists the branches of a repository. Fails with `INVALID_STATE` until it is mirrored.
   *
   * Requires `session:read`. `GET /api/v1/repositories/{repositoryId}/branches`.
   */
  branches(input: RepositoriesBranchesParams, options?: RequestOptions): RestPages<RepositoryBranchPage, RepositoryBranch> {
    return this.#rest.pages<RepositoryBranchPage, RepositoryBranch>({"method":"GET","path":"/api/v1/repositories/{repositoryId}/branches","body":"json","query":["limit","cursor","includeRemote"]}, input, options);
  }

  /**
   * Compares the checked-out branch of a folder with its upstream. This shows where a session with `preferUpstream` would begin. The gateway
   * first fetches into its mirror, and waits up to 3 seconds for that. Fails with `INVALID_STATE` until the folder is mirrored.
   *
   * Requires `session:create`. `GET /api/v1/repositories/{repositoryId}/upstream`.
   */
  upstream(input: RepositoriesUpstreamParams, options?: RequestOptions): Promise<Answer<RepositoryUpstream>> {
    return this.#rest.request<RepositoryUpstream>({"method":"GET","path":"/api/v1/repositories/{repositoryId}/upstream","body":"json"}, input, options);
  }

  /**
   * Finds files and folders that a new session would have by their paths. Fails with `NOT_FOUND` if the branch or tag does not exist, and
   * for a URL with `INVALID_STATE` until it is mirrored.
   *
   * Requires `session:create`. `GET /api/v1/repositories/{repositoryId}/files/matches`.
   */
  findFiles(input: RepositoriesFindFilesParams, options?: RequestOptions): Promise<Answer<PathMatches>> {
    return this.#rest.request<PathMatches>({"method":"GET","path":"/api/v1/repositories/{repositoryId}/files/matches","body":"json","query":["query","ref","includeUncommitted"]}, input, options);
  }
}

export class FoldersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists folders on the gateway's machine, from which the tenant may register repositories. Fails with `FORBIDDEN` for others.
   *
   * Requires `integration:manage`. `GET /api/v1/folders`.
   */
  list(input: FoldersListParams = {}, options?: RequestOptions): RestPages<FolderPage, Folder> {
    return this.#rest.pages<FolderPage, Folder>({"method":"GET","path":"/api/v1/folders","body":"json","query":["limit","cursor","path"]}, input, options);
  }
}

export class RepositorySetupsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Proposes the set-up of a repository from its files. Nothing runs, and nothing is saved. To accept it, update the repository with the
   * settings that the person has seen. Fails with `NOT_FOUND` if the branch or tag does not exist, and for a URL with `INVALID_STATE` until
   * it is mirrored.
   *
   * Requires `integration:manage`. `GET /api/v1/repositories/{repositoryId}/setup`.
   */
  propose(input: RepositorySetupsProposeParams, options?: RequestOptions): Promise<Answer<SetupProposal>> {
    return this.#rest.request<SetupProposal>({"method":"GET","path":"/api/v1/repositories/{repositoryId}/setup","body":"json","query":["ref","agentType"]}, input, options);
  }

  /**
   * Returns the saved settings as `diminuendo.json`, and writes that file into a folder. It is not committed. Fails with `CONFLICT` if the
   * present file is invalid, or has settings that nobody has reviewed.
   *
   * Requires `integration:manage`. `POST /api/v1/repositories/{repositoryId}/setup/file`.
   */
  store(input: RepositorySetupsStoreParams, options?: RequestOptions): Promise<Answer<SetupFile>> {
    return this.#rest.request<SetupFile>({"method":"POST","path":"/api/v1/repositories/{repositoryId}/setup/file","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class PermissionRulesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the caller's permission rules, newest first.
   *
   * Requires `session:read`. `GET /api/v1/me/permission-rules`.
   */
  list(input: PermissionRulesListParams = {}, options?: RequestOptions): RestPages<PermissionRulePage, PermissionRule> {
    return this.#rest.pages<PermissionRulePage, PermissionRule>({"method":"GET","path":"/api/v1/me/permission-rules","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Withdraws a permission rule of the caller. It ends at once, also in running turns.
   *
   * Requires `session:read`. `DELETE /api/v1/me/permission-rules/{ruleId}`.
   */
  delete(input: PermissionRulesDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/me/permission-rules/{ruleId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class SessionHostGrantsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the host grants of a session and of its repository.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/host-grants`.
   */
  read(input: SessionHostGrantsReadParams, options?: RequestOptions): Promise<Answer<SessionHostAccess>> {
    return this.#rest.request<SessionHostAccess>({"method":"GET","path":"/api/v1/sessions/{sessionId}/host-grants","body":"json","query":["host"]}, input, options);
  }

  /**
   * Permits a host for the session or its repository, also for running programs. The scope `repository` also needs `integration:manage`.
   * Fails with `FORBIDDEN` for an API key, because an agent may hold one, and with `CONFLICT` if the grant exists. Fails with
   * `INVALID_STATE` if the operator or the restrictions of the session exclude the host, if there is no repository, and beyond `hostGrants`.
   *
   * Requires `session:write` and `host:grant`. `POST /api/v1/sessions/{sessionId}/host-grants`.
   */
  create(input: SessionHostGrantsCreateParams, options?: RequestOptions): Promise<Answer<HostGrant>> {
    return this.#rest.request<HostGrant>({"method":"POST","path":"/api/v1/sessions/{sessionId}/host-grants","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Revokes a host grant with the scope `session`. New connections fail at once, and open ones are closed.
   *
   * Requires `session:write`. `DELETE /api/v1/sessions/{sessionId}/host-grants/{grantId}`.
   */
  delete(input: SessionHostGrantsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}/host-grants/{grantId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class HostGrantsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the host grants of all repositories.
   *
   * Requires `session:read`. `GET /api/v1/host-grants`.
   */
  list(input: HostGrantsListParams = {}, options?: RequestOptions): RestPages<HostGrantPage, HostGrant> {
    return this.#rest.pages<HostGrantPage, HostGrant>({"method":"GET","path":"/api/v1/host-grants","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Revokes a host grant of a repository. New connections fail at once, and open ones are closed.
   *
   * Requires `integration:manage`. `DELETE /api/v1/host-grants/{grantId}`.
   */
  delete(input: HostGrantsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/host-grants/{grantId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class SessionChangesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the changed files of a session. Except for a turn that has ended, it takes a checkpoint first by default.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/changes`.
   */
  list(input: SessionChangesListParams, options?: RequestOptions): RestPages<ChangedFilePage, ChangedFile> {
    return this.#rest.pages<ChangedFilePage, ChangedFile>({"method":"GET","path":"/api/v1/sessions/{sessionId}/changes","body":"json","query":["limit","cursor","scope","turnId","checkpoint","ignoreWhitespace","fetch","takeCheckpoint"]}, input, options);
  }

  /**
   * Returns the diff of one file. If git stores it as binary data, a filter that the session runs decodes it first, as git-crypt does.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/changes/diff`.
   */
  diff(input: SessionChangesDiffParams, options?: RequestOptions): Promise<Answer<FileDiff>> {
    return this.#rest.request<FileDiff>({"method":"GET","path":"/api/v1/sessions/{sessionId}/changes/diff","body":"json","query":["from","to","path","oldPath","ignoreWhitespace"]}, input, options);
  }

  /**
   * Downloads the difference as a patch for `git apply`, with binary files.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/changes/patch`.
   */
  patch(input: SessionChangesPatchParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/sessions/{sessionId}/changes/patch","body":"bytes","query":["from","to","ignoreWhitespace"]}, input, options);
  }
}

export class SessionCommitsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/commits`.
   */
  create(input: SessionCommitsCreateParams, options?: RequestOptions): Promise<Answer<CommitReceipt>> {
    return this.#rest.request<CommitReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/commits","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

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
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/deliveries`.
   */
  deliver(input: SessionCommitsDeliverParams, options?: RequestOptions): Promise<Answer<DeliveryReceipt>> {
    return this.#rest.request<DeliveryReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/deliveries","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }
}

export class SessionDraftsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Drafts a commit message, and the title and description of a pull request. The session's agent writes them from the diff and the
   * conversation, in the style of the repository's log. It does so outside of the conversation and without tools. Its usage is charged to
   * the caller, once for each state of the work. If it fails, the response has plain texts and a `problem`. Fails with `INVALID_STATE` if
   * the workspace is not a git repository.
   *
   * A second process of the agent answers within 90 seconds, with the same model and login, in an empty folder. It also reads the last 15
   * commit messages and the default template for pull requests. Personal files are left out. Lock files, huge files and files such as
   * `.env` are only named, and text that looks like a secret is removed.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/drafts`.
   */
  create(input: SessionDraftsCreateParams, options?: RequestOptions): Promise<Answer<Draft>> {
    return this.#rest.request<Draft>({"method":"POST","path":"/api/v1/sessions/{sessionId}/drafts","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }
}

export class SessionBranchRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the state of a session's branch. It changes nothing in the workspace, and waits at most 2 seconds for a fetch.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/branch`.
   */
  read(input: SessionBranchReadParams, options?: RequestOptions): Promise<Answer<BranchState>> {
    return this.#rest.request<BranchState>({"method":"GET","path":"/api/v1/sessions/{sessionId}/branch","body":"json","query":["fetch","takeCheckpoint"]}, input, options);
  }

  /**
   * Fetches, and updates a session's branch by a merge or a rebase. Uncommitted changes stay uncommitted. In development mode, it runs the
   * user's hooks and signs the commits. Fails with `INVALID_STATE` if the branch does not exist or has no commit in common with the
   * session. A detail for `/body/action` means that an operation is unfinished, or cannot be continued or aborted. Fails with `CONFLICT` if
   * files change meanwhile.
   *
   * The agent has to do the update if an ignored or personal file is at risk, and has to download the submodules and LFS files that a
   * new clone would lack too. The update stops if settings for agents conflict while they can lack consent. Resolve such a conflict in your
   * own checkout.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/branch/updates`.
   */
  update(input: SessionBranchUpdateParams, options?: RequestOptions): Promise<Answer<BranchUpdateReceipt>> {
    return this.#rest.request<BranchUpdateReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/branch/updates","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }
}

export class SessionDiscardsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Discards the changes of a file, or one hunk of them. Edits since the review stay. If they overlap the changes, or the changes are
   * already gone, it fails with `CONFLICT` and a detail for `/body/to`: review the file again.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/discards`.
   */
  create(input: SessionDiscardsCreateParams, options?: RequestOptions): Promise<Answer<DiscardReceipt>> {
    return this.#rest.request<DiscardReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/discards","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Undoes a discard. Later edits stay. If they overlap the discarded changes, it fails with `CONFLICT` and a detail for `/body/overwrite`.
   * Undoing it a second time changes nothing.
   *
   * The repair of a landing returns with its commits if the session has not changed since, and otherwise as uncommitted changes.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/discards/{discardId}/undo`.
   */
  undo(input: SessionDiscardsUndoParams, options?: RequestOptions): Promise<Answer<DiscardReceipt>> {
    return this.#rest.request<DiscardReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/discards/{discardId}/undo","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }
}

export class SessionDeliveryWaysRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the ways to deliver the work of a session. Clients keep the user's choice in the preference `delivery.REPOSITORY_ID`.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/delivery-ways`.
   */
  read(input: SessionDeliveryWaysReadParams, options?: RequestOptions): Promise<Answer<DeliveryWays>> {
    return this.#rest.request<DeliveryWays>({"method":"GET","path":"/api/v1/sessions/{sessionId}/delivery-ways","body":"json"}, input, options);
  }
}

export class SessionPullRequestsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/push`.
   */
  push(input: SessionPullRequestsPushParams, options?: RequestOptions): Promise<Answer<PushReceipt>> {
    return this.#rest.request<PushReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/push","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Returns the session's pull request with its current checks. That can also be one that was opened elsewhere for the session's branch, or
   * the one that the session began from. Fails with `NOT_FOUND` if it has none.
   *
   * The gateway also polls it: every 10 seconds at first, and every 10 minutes in a session that has long been idle. Polling stops after a
   * week without activity or when the session is archived, and this request resumes it. All sessions that share a token wait for its rate
   * limit.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/pull-request`.
   */
  read(input: SessionPullRequestsReadParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"GET","path":"/api/v1/sessions/{sessionId}/pull-request","body":"json"}, input, options);
  }

  /**
   * Pushes a commit like `POST /api/v1/sessions/{sessionId}/push`. Then updates the session's open pull request, or creates one. Fails with
   * `INVALID_STATE` if the repository has no pull requests, or if the base contains the commit. If the gateway lacks a token for the
   * remote of a folder, a detail for `/body/ownLogin` names the URL to set as `ownLogin` of the repository once the user has agreed.
   *
   * If a folder pushes to a fork, the pull request opens in the default repository of `gh` or `glab`. Without one, it opens at the first of
   * the remotes `upstream`, `github`, `gitlab` and `origin`. The session then keeps both places. At GitLab, lines such as `/approve` in a
   * description or a reply are indented, so that they do not run as quick actions.
   *
   * Requires `session:write`. `PUT /api/v1/sessions/{sessionId}/pull-request`.
   */
  propose(input: SessionPullRequestsProposeParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"PUT","path":"/api/v1/sessions/{sessionId}/pull-request","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Returns the comments and failed checks of the session's pull request. Fails with `NOT_FOUND` if it has none.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/pull-request/feedback`.
   */
  feedback(input: SessionPullRequestsFeedbackParams, options?: RequestOptions): Promise<Answer<PullRequestFeedback>> {
    return this.#rest.request<PullRequestFeedback>({"method":"GET","path":"/api/v1/sessions/{sessionId}/pull-request/feedback","body":"json"}, input, options);
  }

  /**
   * Runs a turn that quotes comments and failed checks as the text of other people. It is queued if a turn is running. Feedback that does not
   * fit into one prompt stays `new`. Fails with `INVALID_STATE` if there is nothing to send, and with `CONFLICT` if an item of `ids` has
   * changed: read the feedback again.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/pull-request/feedback`.
   */
  sendFeedback(input: SessionPullRequestsSendFeedbackParams, options?: RequestOptions): Promise<Answer<TurnReceipt>> {
    return this.#rest.request<TurnReceipt>({"method":"POST","path":"/api/v1/sessions/{sessionId}/pull-request/feedback","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Merges the session's pull request at its server, or adds it to the merge queue. Requires `credential:manage`, because the token then
   * writes to a branch that sessions cannot push to. Succeeds without a change if the commit is merged or queued already.
   *
   * Fails with `CONFLICT` and a detail for `/body/commit` if the pull request has another commit, and with `INVALID_STATE` if it is closed or
   * the server does not allow the merge; `merge.blocker` of the session's pull request then has the reason, if the server's API shows it.
   *
   * The gateway reads the result back. If the server does not show it within about 15 seconds of its response, the request fails with
   * `INVALID_STATE`. The server may still merge, which `pull_request.updated` then reports.
   *
   * Requires `session:write` and `credential:manage`. `POST /api/v1/sessions/{sessionId}/pull-request/merge`.
   */
  merge(input: SessionPullRequestsMergeParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"POST","path":"/api/v1/sessions/{sessionId}/pull-request/merge","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Turns off the automatic merge of the session's pull request at its server. Succeeds without a change if it is off. Fails with
   * `INVALID_STATE` if the pull request is not open.
   *
   * Requires `session:write` and `credential:manage`. `DELETE /api/v1/sessions/{sessionId}/pull-request/auto-merge`.
   */
  cancelAutoMerge(input: SessionPullRequestsCancelAutoMergeParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}/pull-request/auto-merge","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Replies to a thread of the session's pull request, resolves it, or does both. At the server, the author is the account of the token.
   * Fails with `CONFLICT` if the thread has changed: read the feedback again. Fails with `INVALID_STATE` if it cannot be resolved, or if
   * the server does not show the result. The thread is resolved first, so the same request can be repeated if the reply fails.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/pull-request/replies`.
   */
  reply(input: SessionPullRequestsReplyParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"POST","path":"/api/v1/sessions/{sessionId}/pull-request/replies","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Asks people to review the session's pull request. Fails with `INVALID_STATE` if it is not open, or if the server does not add one
   * of the reviewers.
   *
   * At GitLab, only users can be asked, and no groups.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/pull-request/review-requests`.
   */
  requestReview(input: SessionPullRequestsRequestReviewParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"POST","path":"/api/v1/sessions/{sessionId}/pull-request/review-requests","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Runs failed or cancelled checks of the session's pull request again. Fails with `INVALID_STATE` if a named check lacks `canRerun`,
   * if no check has it, if the pull request is not open, or if the server does not show the new run.
   *
   * Requires `session:write`. `POST /api/v1/sessions/{sessionId}/pull-request/reruns`.
   */
  rerunChecks(input: SessionPullRequestsRerunChecksParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"POST","path":"/api/v1/sessions/{sessionId}/pull-request/reruns","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Deletes the branch of the session's merged pull request at its server. Succeeds without a change if it is deleted already. Fails with
   * `INVALID_STATE` if the pull request is not merged or the branch is not the session's, and with `CONFLICT` if the branch has newer commits
   * or another open pull request.
   *
   * Requires `session:write`. `DELETE /api/v1/sessions/{sessionId}/pull-request/branch`.
   */
  deleteBranch(input: SessionPullRequestsDeleteBranchParams, options?: RequestOptions): Promise<Answer<SessionPullRequest>> {
    return this.#rest.request<SessionPullRequest>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}/pull-request/branch","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SessionBranchNamesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:write`. `PUT /api/v1/sessions/{sessionId}/branch/name`.
   */
  rename(input: SessionBranchNamesRenameParams, options?: RequestOptions): Promise<Answer<BranchName>> {
    return this.#rest.request<BranchName>({"method":"PUT","path":"/api/v1/sessions/{sessionId}/branch/name","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class ComparisonsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Starts a comparison. Each attempt is a fork of the session that receives the prompt. For a new task, create a session without turns
   * first. If an agent is unknown, or credits or a budget do not cover all attempts together, nothing is created.
   *
   * A comparison continues after a restart of the gateway. Changes are compared only in a git repository, and without the files that
   * checkpoints skip. If a later turn or a rewind changes the files of an attempt, its results are outdated until a retest.
   *
   * Requires `session:create` and `session:write`. `POST /api/v1/sessions/{sessionId}/comparisons`.
   */
  create(input: ComparisonsCreateParams, options?: RequestOptions): Promise<Answer<Comparison>> {
    return this.#rest.request<Comparison>({"method":"POST","path":"/api/v1/sessions/{sessionId}/comparisons","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"},"statuses":[201]}, input, options);
  }

  /**
   * Estimates a comparison. Returns the credits that it would reserve and the number of its test runs, and changes nothing.
   *
   * Requires `session:create`. `POST /api/v1/comparisons/estimate`.
   */
  estimate(input: ComparisonsEstimateParams, options?: RequestOptions): Promise<Answer<ComparisonEstimate>> {
    return this.#rest.request<ComparisonEstimate>({"method":"POST","path":"/api/v1/comparisons/estimate","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Lists comparisons, newest first.
   *
   * Requires `session:read`. `GET /api/v1/comparisons`.
   */
  list(input: ComparisonsListParams = {}, options?: RequestOptions): RestPages<ComparisonPage, Comparison> {
    return this.#rest.pages<ComparisonPage, Comparison>({"method":"GET","path":"/api/v1/comparisons","body":"json","query":["limit","cursor","sessionId","state"]}, input, options);
  }

  /**
   * Returns a comparison.
   *
   * Requires `session:read`. `GET /api/v1/comparisons/{comparisonId}`.
   */
  read(input: ComparisonsReadParams, options?: RequestOptions): Promise<Answer<Comparison>> {
    return this.#rest.request<Comparison>({"method":"GET","path":"/api/v1/comparisons/{comparisonId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/comparisons/{comparisonId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `ready`, `stopped` or `kept`.
   * A wait also ends for a person, if `needsPerson` is true.
   */
  wait(input: ComparisonsReadParams, options?: WaitOptions<Comparison>): Promise<Answer<Comparison>> {
    return this.#rest.wait<Comparison>({"method":"GET","path":"/api/v1/comparisons/{comparisonId}","body":"json"}, input, {"property":"state","final":["ready","stopped","kept"],"needsPerson":[]}, options);
  }

  /**
   * Returns a test run. It has the whole stored output.
   *
   * Requires `session:read`. `GET /api/v1/comparisons/{comparisonId}/runs/{runId}`.
   */
  readRun(input: ComparisonsReadRunParams, options?: RequestOptions): Promise<Answer<TestRun>> {
    return this.#rest.request<TestRun>({"method":"GET","path":"/api/v1/comparisons/{comparisonId}/runs/{runId}","body":"json"}, input, options);
  }

  /**
   * Lists the files that differ between two attempts, or between the base and an attempt. Fails with `INVALID_STATE` until they have ended.
   *
   * Requires `session:read`. `GET /api/v1/comparisons/{comparisonId}/changes`.
   */
  changes(input: ComparisonsChangesParams, options?: RequestOptions): RestPages<ComparedFilePage, ChangedFile> {
    return this.#rest.pages<ComparedFilePage, ChangedFile>({"method":"GET","path":"/api/v1/comparisons/{comparisonId}/changes","body":"json","query":["from","to","limit","cursor"]}, input, options);
  }

  /**
   * Returns the diff of one file between two attempts, or between the base and an attempt.
   *
   * Requires `session:read`. `GET /api/v1/comparisons/{comparisonId}/changes/diff`.
   */
  diff(input: ComparisonsDiffParams, options?: RequestOptions): Promise<Answer<FileDiff>> {
    return this.#rest.request<FileDiff>({"method":"GET","path":"/api/v1/comparisons/{comparisonId}/changes/diff","body":"json","query":["from","to","path","oldPath"]}, input, options);
  }

  /**
   * Sends failed tests to an attempt. Its next prompt has the output and the source of the existing tests and the others' tests that it fails.
   * The attempts are then compared again. Fails with `INVALID_STATE` if it has no such failures.
   *
   * Requires `session:write`. `POST /api/v1/comparisons/{comparisonId}/feedback`.
   */
  feedback(input: ComparisonsFeedbackParams, options?: RequestOptions): Promise<Answer<Comparison>> {
    return this.#rest.request<Comparison>({"method":"POST","path":"/api/v1/comparisons/{comparisonId}/feedback","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Compares the attempts again. Uses their present files and the repository's present test command.
   *
   * Requires `session:write`. `POST /api/v1/comparisons/{comparisonId}/retest`.
   */
  retest(input: ComparisonsRetestParams, options?: RequestOptions): Promise<Answer<Comparison>> {
    return this.#rest.request<Comparison>({"method":"POST","path":"/api/v1/comparisons/{comparisonId}/retest","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Keeps an attempt. Its session gets the name of the comparison, unless somebody has renamed it. The sessions of the other attempts are
   * archived, and so is the original session if it has no turns and no changes.
   *
   * Requires `session:archive` and `session:write`. `POST /api/v1/comparisons/{comparisonId}/keep`.
   */
  keep(input: ComparisonsKeepParams, options?: RequestOptions): Promise<Answer<Comparison>> {
    return this.#rest.request<Comparison>({"method":"POST","path":"/api/v1/comparisons/{comparisonId}/keep","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Stops a comparison. Ends the turns of its attempts and its test runs.
   *
   * Requires `session:write`. `POST /api/v1/comparisons/{comparisonId}/stop`.
   */
  stop(input: ComparisonsStopParams, options?: RequestOptions): Promise<Answer<Comparison>> {
    return this.#rest.request<Comparison>({"method":"POST","path":"/api/v1/comparisons/{comparisonId}/stop","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class ReviewsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Starts a review. The reviewer gets a copy of the present files, the user's prompts and the diff, but none of the author's messages.
   * Fails with `INVALID_STATE` if another review is running, if the session has no changes in a git repository, or if it began
   * from a pull request and the reviewer has no sandbox.
   *
   * Requires `session:create` and `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/reviews`.
   */
  create(input: ReviewsCreateParams, options?: RequestOptions): Promise<Answer<Review>> {
    return this.#rest.request<Review>({"method":"POST","path":"/api/v1/sessions/{sessionId}/reviews","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"},"statuses":[201]}, input, options);
  }

  /**
   * Estimates a review. Fails with `INVALID_STATE` if the workspace is not a git repository, or if a required sandbox is missing.
   *
   * Requires `session:create` and `session:read`. `GET /api/v1/sessions/{sessionId}/review-estimate`.
   */
  estimate(input: ReviewsEstimateParams, options?: RequestOptions): Promise<Answer<ReviewEstimate>> {
    return this.#rest.request<ReviewEstimate>({"method":"GET","path":"/api/v1/sessions/{sessionId}/review-estimate","body":"json","query":["agentType","takeCheckpoint"]}, input, options);
  }

  /**
   * Lists the reviews of a session. The newest comes first.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/reviews`.
   */
  list(input: ReviewsListParams, options?: RequestOptions): RestPages<ReviewPage, Review> {
    return this.#rest.pages<ReviewPage, Review>({"method":"GET","path":"/api/v1/sessions/{sessionId}/reviews","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns a review.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/reviews/{reviewId}`.
   */
  read(input: ReviewsReadParams, options?: RequestOptions): Promise<Answer<Review>> {
    return this.#rest.request<Review>({"method":"GET","path":"/api/v1/sessions/{sessionId}/reviews/{reviewId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/sessions/{sessionId}/reviews/{reviewId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `ready`, `stopped` or `failed`.
   * A wait also ends for a person, if `state` is `waiting` or `needsPerson` is true.
   */
  wait(input: ReviewsReadParams, options?: WaitOptions<Review>): Promise<Answer<Review>> {
    return this.#rest.wait<Review>({"method":"GET","path":"/api/v1/sessions/{sessionId}/reviews/{reviewId}","body":"json"}, input, {"property":"state","final":["ready","stopped","failed"],"needsPerson":["waiting"]}, options);
  }

  /**
   * Sends findings to the author. They become its next prompt, with their tests. After that turn, the reviewer's versions of the tests run
   * again. Fails with `INVALID_STATE` while a review of the session is running, or if there is nothing to send.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/send`.
   */
  send(input: ReviewsSendParams, options?: RequestOptions): Promise<Answer<Review>> {
    return this.#rest.request<Review>({"method":"POST","path":"/api/v1/sessions/{sessionId}/reviews/{reviewId}/send","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Dismisses findings. Later reviewers of the session are asked not to repeat them.
   *
   * A reviewer with a person's own accounts does not get the dismissed findings of a review that somebody else has started or directed,
   * because their text could direct it.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss`.
   */
  dismiss(input: ReviewsDismissParams, options?: RequestOptions): Promise<Answer<Review>> {
    return this.#rest.request<Review>({"method":"POST","path":"/api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Tests the findings again. Runs the tests of the reproduced findings on the present files, for example after a fix by hand. Fails with
   * `INVALID_STATE` while a review of the session is running, or if there are no such findings.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/retest`.
   */
  retest(input: ReviewsRetestParams, options?: RequestOptions): Promise<Answer<Review>> {
    return this.#rest.request<Review>({"method":"POST","path":"/api/v1/sessions/{sessionId}/reviews/{reviewId}/retest","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Stops a review. Ends the reviewer's turn, the test runs, the author's turn with its findings, and further rounds. Changes nothing if it has ended.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/stop`.
   */
  stop(input: ReviewsStopParams, options?: RequestOptions): Promise<Answer<Review>> {
    return this.#rest.request<Review>({"method":"POST","path":"/api/v1/sessions/{sessionId}/reviews/{reviewId}/stop","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SessionTestsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Runs the tests of a session. Responds when the run is accepted. It replaces the previous run, unless that is still testing the same files.
   * Fails with `INVALID_STATE` if the session has no repository with a test command.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/tests`.
   */
  run(input: SessionTestsRunParams, options?: RequestOptions): Promise<Answer<SessionTestRun>> {
    return this.#rest.request<SessionTestRun>({"method":"POST","path":"/api/v1/sessions/{sessionId}/tests","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Returns the latest test run. Fails with `NOT_FOUND` if the session has none.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/tests`.
   */
  read(input: SessionTestsReadParams, options?: RequestOptions): Promise<Answer<SessionTestRun>> {
    return this.#rest.request<SessionTestRun>({"method":"GET","path":"/api/v1/sessions/{sessionId}/tests","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/sessions/{sessionId}/tests` until the work has ended, and returns it.
   *
   * The work has ended if `status` is `passed`, `failed`, `incompatible`, `timed_out`, `error` or `cancelled`.
   */
  wait(input: SessionTestsReadParams, options?: WaitOptions<SessionTestRun>): Promise<Answer<SessionTestRun>> {
    return this.#rest.wait<SessionTestRun>({"method":"GET","path":"/api/v1/sessions/{sessionId}/tests","body":"json"}, input, {"property":"status","final":["passed","failed","incompatible","timed_out","error","cancelled"],"needsPerson":[]}, options);
  }
}

export class LandingsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/landings`.
   */
  create(input: LandingsCreateParams, options?: RequestOptions): Promise<Answer<Landing>> {
    return this.#rest.request<Landing>({"method":"POST","path":"/api/v1/sessions/{sessionId}/landings","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"},"statuses":[201]}, input, options);
  }

  /**
   * Lists landings, newest first.
   *
   * Requires `session:read`. `GET /api/v1/landings`.
   */
  list(input: LandingsListParams = {}, options?: RequestOptions): RestPages<LandingPage, Landing> {
    return this.#rest.pages<LandingPage, Landing>({"method":"GET","path":"/api/v1/landings","body":"json","query":["limit","cursor","sessionId","job","open"]}, input, options);
  }

  /**
   * Returns a landing.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/landings/{landingId}`.
   */
  read(input: LandingsReadParams, options?: RequestOptions): Promise<Answer<Landing>> {
    return this.#rest.request<Landing>({"method":"GET","path":"/api/v1/sessions/{sessionId}/landings/{landingId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/sessions/{sessionId}/landings/{landingId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `landed`, `ready` or `stopped`.
   * A wait also ends for a person, if `state` is `held` or `needsPerson` is true.
   */
  wait(input: LandingsReadParams, options?: WaitOptions<Landing>): Promise<Answer<Landing>> {
    return this.#rest.wait<Landing>({"method":"GET","path":"/api/v1/sessions/{sessionId}/landings/{landingId}","body":"json"}, input, {"property":"state","final":["landed","ready","stopped"],"needsPerson":["held"]}, options);
  }

  /**
   * Continues a held landing. The present files and their tests become the approved ones, and the limits of rounds and cost begin again.
   * Its `blocking` findings are dismissed. It requires the same permissions as a new landing.
   *
   * With `isTaskDue`, it approves no files. The agent starts or continues its task, without the sessions of `after` that have held it.
   *
   * Fails with `INVALID_STATE` unless the landing is held, or if conflicts are resolved only in part.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/landings/{landingId}/approve`.
   */
  approve(input: LandingsApproveParams, options?: RequestOptions): Promise<Answer<Landing>> {
    return this.#rest.request<Landing>({"method":"POST","path":"/api/v1/sessions/{sessionId}/landings/{landingId}/approve","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Rejects the repair of a held landing. The session returns to the work that was approved or pushed last, and the agent tries again with
   * the comment. The limits of rounds and cost begin again. It requires the same permissions as a new landing.
   *
   * With `isApprovedInAdvance`, nothing is undone. The agent gets the comment, and continues from the present files.
   *
   * Fails with `INVALID_STATE` unless the landing is held after a task or a repair, or if that repair was pushed or a person has edited the files.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/landings/{landingId}/reject`.
   */
  reject(input: LandingsRejectParams, options?: RequestOptions): Promise<Answer<Landing>> {
    return this.#rest.request<Landing>({"method":"POST","path":"/api/v1/sessions/{sessionId}/landings/{landingId}/reject","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Lets a reviewer read the new code of a held landing. That approves no code, and the limits of rounds and cost continue. It requires the
   * same permissions as a new landing, and those of a review.
   *
   * Fails with `INVALID_STATE` unless the landing is held with the reason `unread`, and with `CONFLICT` if the files have changed since.
   *
   * Requires `session:create` and `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/landings/{landingId}/review`.
   */
  review(input: LandingsReviewParams, options?: RequestOptions): Promise<Answer<Landing>> {
    return this.#rest.request<Landing>({"method":"POST","path":"/api/v1/sessions/{sessionId}/landings/{landingId}/review","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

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
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/landings/{landingId}/retry`.
   */
  retry(input: LandingsRetryParams, options?: RequestOptions): Promise<Answer<Landing>> {
    return this.#rest.request<Landing>({"method":"POST","path":"/api/v1/sessions/{sessionId}/landings/{landingId}/retry","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Stops a landing. Ends its tests, its repair and the review of that. Changes nothing if it has ended. If the merge was sent already, the state stays `merging`
   * until the gateway knows the result, and then becomes `landed` or `stopped`.
   *
   * If it is held with an unread repair of files that a person has approved, the session returns to the work that was approved or pushed last; see `discardId`. The repair
   * stays if it was pushed or a person has edited the files, and `message` then has the reason.
   *
   * Requires `session:write` and `session:read`. `POST /api/v1/sessions/{sessionId}/landings/{landingId}/stop`.
   */
  stop(input: LandingsStopParams, options?: RequestOptions): Promise<Answer<Landing>> {
    return this.#rest.request<Landing>({"method":"POST","path":"/api/v1/sessions/{sessionId}/landings/{landingId}/stop","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class FilesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's uploaded files, newest first.
   *
   * Requires `file:read`. `GET /api/v1/files`.
   */
  list(input: FilesListParams = {}, options?: RequestOptions): RestPages<UploadedFilePage, UploadedFile> {
    return this.#rest.pages<UploadedFilePage, UploadedFile>({"method":"GET","path":"/api/v1/files","body":"json","query":["limit","cursor","deleted"]}, input, options);
  }

  /**
   * Returns the tenant's quota for files, and how much of it is used.
   *
   * Each file counts with its full size, although files with equal content share one object within a tenant. Tenants never share objects.
   * To free space, delete files permanently, discard unfinished uploads, delete imported sessions or rooms, or lower a room's
   * `history.limit`. Inboxes do not count. The history of rooms is measured up to 30 seconds late, and can exceed the quota meanwhile.
   *
   * At its start and once a day, the gateway removes expired files and uploads, and content that no file has had for a day.
   *
   * Requires `file:read`. `GET /api/v1/files/usage`.
   */
  usage(input: FilesUsageParams = {}, options?: RequestOptions): Promise<Answer<FileUsage>> {
    return this.#rest.request<FileUsage>({"method":"GET","path":"/api/v1/files/usage","body":"json"}, input, options);
  }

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
   *
   * Requires `file:write`. `POST /api/v1/files`.
   */
  create(input: FilesCreateParams, options?: RequestOptions): Promise<Answer<Upload>> {
    return this.#rest.request<Upload>({"method":"POST","path":"/api/v1/files","body":"json","takesFiles":true,"query":["keep","draft"],"headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns the name, type and size of an uploaded file.
   *
   * Requires `file:read`. `GET /api/v1/files/{fileId}`.
   */
  read(input: FilesReadParams, options?: RequestOptions): Promise<Answer<UploadedFile>> {
    return this.#rest.request<UploadedFile>({"method":"GET","path":"/api/v1/files/{fileId}","body":"json"}, input, options);
  }

  /**
   * Deletes an uploaded file. It can be restored for `deletedFileTime`, and counts against the quota until then. Deleting a file of
   * another user requires `file:manage`. Sessions keep their own copies of the files that were sent with their prompts, also in queued
   * turns.
   *
   * Requires `file:write`. `DELETE /api/v1/files/{fileId}`.
   */
  delete(input: FilesDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/files/{fileId}","body":"none","query":["permanent"],"headers":{"idempotencyKey":"idempotency-key","ifMatch":"if-match","ifNoneMatch":"if-none-match"},"statuses":[204]}, input, options);
  }

  /**
   * Restores a deleted file. It then stays until somebody deletes it again. Restoring a file of another user requires `file:manage`. A
   * file that is not deleted stays unchanged.
   *
   * Requires `file:write`. `POST /api/v1/files/{fileId}/restore`.
   */
  restore(input: FilesRestoreParams, options?: RequestOptions): Promise<Answer<UploadedFile>> {
    return this.#rest.request<UploadedFile>({"method":"POST","path":"/api/v1/files/{fileId}/restore","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.
   *
   * The `ETag` is the SHA-256 hash of the file. The gateway streams the content itself, also from a bucket. Files stay readable while they
   * are moved into a new bucket; if that move fails, it continues at the next start or a day later.
   *
   * While the bucket is unreachable, uploads, downloads and prompts with a `fileId` fail with `OBJECTS_UNAVAILABLE`, and the log has the
   * cause. Sessions continue, and resumable uploads keep their bytes. `/ready` reports `object store` as failed, but does not fail itself.
   *
   * Requires `file:read`. `GET /api/v1/files/{fileId}/content`.
   */
  content(input: FilesContentParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/files/{fileId}/content","body":"bytes","headers":{"range":"range","ifRange":"if-range"},"statuses":[200,206]}, input, options);
  }

  /**
   * Creates a link by which anybody can download a file without a token. The link stops working when it expires, when the file is
   * deleted, and when the caller may no longer read the file.
   *
   * The link also fails if the signer's API key loses `file:read`, and while the tenant is suspended. The journal records each link.
   *
   * Requires `file:read`. `POST /api/v1/files/{fileId}/sign`.
   */
  sign(input: FilesSignParams, options?: RequestOptions): Promise<Answer<FileLink>> {
    return this.#rest.request<FileLink>({"method":"POST","path":"/api/v1/files/{fileId}/sign","body":"json"}, input, options);
  }
}

export class FileLinksRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Downloads a file by a signed link. Fails with `FORBIDDEN` if the link is invalid or has expired, or if its signer may no longer read
   * the file.
   *
   * `GET /api/v1/links/{token}`.
   */
  content(input: FileLinksContentParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/links/{token}","body":"bytes","headers":{"range":"range","ifRange":"if-range"},"statuses":[200,206]}, input, options);
  }
}

export class UploadsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the caller's unfinished uploads, newest first.
   *
   * Requires `file:write`. `GET /api/v1/uploads`.
   */
  list(input: UploadsListParams = {}, options?: RequestOptions): RestPages<ResumableUploadPage, ResumableUpload> {
    return this.#rest.pages<ResumableUploadPage, ResumableUpload>({"method":"GET","path":"/api/v1/uploads","body":"json","query":["limit","cursor","all"]}, input, options);
  }

  /**
   * Begins a resumable upload by the tus protocol, and reserves its size in the tenant's quota. Only the caller can continue
   * it. It is discarded `resumableUploadTime` after its last data. An empty file exists at once. The path may end with a slash.
   *
   * Requires `file:write`. `POST /api/v1/uploads`.
   */
  create(input: UploadsCreateParams, options?: RequestOptions): Promise<Answer<ResumableUpload>> {
    return this.#rest.request<ResumableUpload>({"method":"POST","path":"/api/v1/uploads","body":"json","headers":{"idempotencyKey":"idempotency-key","tusResumable":"tus-resumable","uploadLength":"upload-length","uploadMetadata":"upload-metadata"},"statuses":[201]}, input, options);
  }

  /**
   * Returns the progress of an upload, and its `Upload-Metadata` if it has any. Clients of the tus protocol send `HEAD`.
   *
   * The gateway implements tus 1.0.0 with the extensions `creation`, `expiration` and `termination`. If all bytes have arrived but the file
   * is not stored yet, the offset is one byte before the end.
   *
   * Requires `file:write`. `GET /api/v1/uploads/{uploadId}`.
   */
  read(input: UploadsReadParams, options?: RequestOptions): Promise<Answer<ResumableUpload>> {
    return this.#rest.request<ResumableUpload>({"method":"GET","path":"/api/v1/uploads/{uploadId}","body":"json","headers":{"tusResumable":"tus-resumable"}}, input, options);
  }

  /**
   * Appends bytes to an upload. With the last byte the file exists, under the ID of the upload. The bytes of a request that is cut off
   * are kept: read the offset, and continue there. A new request ends an earlier one that is still being received.
   *
   * Requires `file:write`. `PATCH /api/v1/uploads/{uploadId}`.
   */
  append(input: UploadsAppendParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"PATCH","path":"/api/v1/uploads/{uploadId}","body":"none","takesBytes":"application/offset+octet-stream","headers":{"tusResumable":"tus-resumable","uploadOffset":"upload-offset"},"statuses":[204]}, input, options);
  }

  /**
   * Discards an upload, and frees its quota. With `file:manage`, also that of another user. The file of a finished upload stays.
   *
   * Requires `file:write`. `DELETE /api/v1/uploads/{uploadId}`.
   */
  delete(input: UploadsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/uploads/{uploadId}","body":"none","headers":{"tusResumable":"tus-resumable","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class AgentsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the agents available for new sessions.
   *
   * Requires `session:read`. `GET /api/v1/agents`.
   */
  list(input: AgentsListParams = {}, options?: RequestOptions): RestPages<AgentPage, Agent> {
    return this.#rest.pages<AgentPage, Agent>({"method":"GET","path":"/api/v1/agents","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns an agent.
   *
   * Requires `session:read`. `GET /api/v1/agents/{agentType}`.
   */
  read(input: AgentsReadParams, options?: RequestOptions): Promise<Answer<Agent>> {
    return this.#rest.request<Agent>({"method":"GET","path":"/api/v1/agents/{agentType}","body":"json"}, input, options);
  }

  /**
   * Returns the modes and options that an agent offers, with the values of a new session. Starts the agent with the credentials of the
   * caller, else the tenant, which takes up to 25 seconds, and keeps the result for ten minutes. Sends no prompt.
   *
   * Requires `session:create`. `GET /api/v1/agents/{agentType}/settings`.
   */
  settings(input: AgentsSettingsParams, options?: RequestOptions): Promise<Answer<AgentSettings>> {
    return this.#rest.request<AgentSettings>({"method":"GET","path":"/api/v1/agents/{agentType}/settings","body":"json"}, input, options);
  }

  /**
   * Tests whether an agent can be used. Sends a short prompt to its program or its model, with the credentials of the caller, else the
   * tenant. The provider charges for that prompt. It costs credits only if the key proxy counts its tokens. Takes up to 25 seconds.
   *
   * Requires `session:create`. `POST /api/v1/agents/{agentType}/check`.
   */
  check(input: AgentsCheckParams, options?: RequestOptions): Promise<Answer<AgentCheck>> {
    return this.#rest.request<AgentCheck>({"method":"POST","path":"/api/v1/agents/{agentType}/check","body":"json"}, input, options);
  }

  /**
   * Adds or replaces an agent of the tenant. Running agents are shut down after their turn. Fails with `CONFLICT` for the type of a built-in
   * agent or one of the operator. A program requires a working sandbox or development mode, else the request fails with `FORBIDDEN`.
   *
   * While the budget has a hard limit, a new agent also requires `billing:write`, unless the budget has its price or `rejectUncovered`.
   *
   * Requires `credential:manage`. `PUT /api/v1/agents/{agentType}`.
   */
  write(input: AgentsWriteParams, options?: RequestOptions): Promise<Answer<Agent>> {
    return this.#rest.request<Agent>({"method":"PUT","path":"/api/v1/agents/{agentType}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"},"statuses":[200,201]}, input, options);
  }

  /**
   * Deletes an agent of the tenant with its MCP servers. Its credentials stay. Its price is removed if the caller has `billing:write`, and
   * otherwise applies to the next agent of that type. Its sessions stay readable, and their next turns fail with `AGENT_NOT_FOUND`.
   * Fails with `CONFLICT` for a built-in agent or one of the operator, and while a project, automation, integration, room or automatic
   * review uses it.
   *
   * Requires `credential:manage`. `DELETE /api/v1/agents/{agentType}`.
   */
  delete(input: AgentsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/agents/{agentType}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class AgentSignInsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Starts a sign-in of an agent's program. Wait until it has a `url`, and then until it has ended. It fails after
   * `agentSignInTimeout`, and if the agent has no sign-in. A running sign-in of the same agent on the same gateway is cancelled.
   *
   * `POST /api/v1/agent-sign-ins`.
   */
  start(input: AgentSignInsStartParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"POST","path":"/api/v1/agent-sign-ins","body":"json","statuses":[202]}, input, options);
  }

  /**
   * Returns a sign-in. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`.
   *
   * `GET /api/v1/agent-sign-ins/{signInId}`.
   */
  read(input: AgentSignInsReadParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"GET","path":"/api/v1/agent-sign-ins/{signInId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/agent-sign-ins/{signInId}` until the work has ended, and returns it.
   *
   * The work has ended if `status` is `complete`, `failed` or `cancelled`.
   * A wait also ends for a person, if `status` is `waiting`.
   */
  wait(input: AgentSignInsReadParams, options?: WaitOptions<AgentSignIn>): Promise<Answer<AgentSignIn>> {
    return this.#rest.wait<AgentSignIn>({"method":"GET","path":"/api/v1/agent-sign-ins/{signInId}","body":"json"}, input, {"property":"status","final":["complete","failed","cancelled"],"needsPerson":["waiting"]}, options);
  }

  /**
   * Passes a code to the agent. Fails with `CONFLICT` unless `needsCode` is true.
   *
   * `POST /api/v1/agent-sign-ins/{signInId}/code`.
   */
  sendCode(input: AgentSignInsSendCodeParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"POST","path":"/api/v1/agent-sign-ins/{signInId}/code","body":"json"}, input, options);
  }

  /**
   * Cancels a sign-in, and ends the agent's program. A sign-in that has ended stays unchanged.
   *
   * `POST /api/v1/agent-sign-ins/{signInId}/cancel`.
   */
  cancel(input: AgentSignInsCancelParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"POST","path":"/api/v1/agent-sign-ins/{signInId}/cancel","body":"json"}, input, options);
  }
}

export class AgentProgramsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the agent programs that are tested with the gateway.
   *
   * Requires `credential:manage`. `GET /api/v1/agent-programs`.
   */
  list(input: AgentProgramsListParams = {}, options?: RequestOptions): RestPages<AgentProgramPage, AgentProgram> {
    return this.#rest.pages<AgentProgramPage, AgentProgram>({"method":"GET","path":"/api/v1/agent-programs","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Asks the gateway's npm registry for the newest version of a program. Returns the tested version if that is newer. Fails with
   * `AGENT_UNAVAILABLE` if the registry does not answer within 20 seconds.
   *
   * `GET /api/v1/agent-programs/{programId}/newest`.
   */
  readNewest(input: AgentProgramsReadNewestParams, options?: RequestOptions): Promise<Answer<AgentProgramVersion>> {
    return this.#rest.request<AgentProgramVersion>({"method":"GET","path":"/api/v1/agent-programs/{programId}/newest","body":"json"}, input, options);
  }

  /**
   * Starts to install a version of a program for all tenants. Responds before the installation has ended. Agents that start
   * afterwards run this version, until a release of the gateway tests a newer one. Running agents keep theirs. Fails with `CONFLICT`
   * while the gateway installs another version, and if `usesOwnCommand` is true.
   *
   * `POST /api/v1/agent-programs/{programId}/install`.
   */
  install(input: AgentProgramsInstallParams, options?: RequestOptions): Promise<Answer<ProgramInstallation>> {
    return this.#rest.request<ProgramInstallation>({"method":"POST","path":"/api/v1/agent-programs/{programId}/install","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Returns the last installation of a program. Fails with `NOT_FOUND` if no running gateway has begun one.
   *
   * Requires `credential:manage`. `GET /api/v1/agent-programs/{programId}/installation`.
   */
  readInstallation(input: AgentProgramsReadInstallationParams, options?: RequestOptions): Promise<Answer<ProgramInstallation>> {
    return this.#rest.request<ProgramInstallation>({"method":"GET","path":"/api/v1/agent-programs/{programId}/installation","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/agent-programs/{programId}/installation` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `complete` or `failed`.
   */
  waitForInstallation(input: AgentProgramsReadInstallationParams, options?: WaitOptions<ProgramInstallation>): Promise<Answer<ProgramInstallation>> {
    return this.#rest.wait<ProgramInstallation>({"method":"GET","path":"/api/v1/agent-programs/{programId}/installation","body":"json"}, input, {"property":"state","final":["complete","failed"],"needsPerson":[]}, options);
  }
}

export class ModelListsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Asks a provider for its language models. Stores nothing, and takes up to 15 seconds. Fails with `INVALID_MESSAGE` for the field
   * `apiKey` or `credential` if the provider rejects the key, and for the field `url` if it returns no list.
   *
   * Requires `credential:manage`. `POST /api/v1/model-lists`.
   */
  create(input: ModelListsCreateParams, options?: RequestOptions): Promise<Answer<ModelList>> {
    return this.#rest.request<ModelList>({"method":"POST","path":"/api/v1/model-lists","body":"json"}, input, options);
  }
}

export class SessionMcpServersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the MCP servers of a session, including those of its agent.
   *
   * Requires `session:read`. `GET /api/v1/sessions/{sessionId}/mcp-servers`.
   */
  list(input: SessionMcpServersListParams, options?: RequestOptions): RestPages<McpServerPage, McpServer> {
    return this.#rest.pages<McpServerPage, McpServer>({"method":"GET","path":"/api/v1/sessions/{sessionId}/mcp-servers","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Adds or replaces an MCP server of a session. A running agent is shut down after its turn, and starts with the server for the next one.
   * Fails with `INVALID_MESSAGE` if the agent cannot use the server.
   *
   * Requires `session:write`. `PUT /api/v1/sessions/{sessionId}/mcp-servers/{name}`.
   */
  write(input: SessionMcpServersWriteParams, options?: RequestOptions): Promise<Answer<McpServer>> {
    return this.#rest.request<McpServer>({"method":"PUT","path":"/api/v1/sessions/{sessionId}/mcp-servers/{name}","body":"json"}, input, options);
  }

  /**
   * Removes an MCP server of a session. A running agent is shut down after its turn. Fails with `NOT_FOUND` for a server of the agent.
   *
   * Requires `session:write`. `DELETE /api/v1/sessions/{sessionId}/mcp-servers/{name}`.
   */
  delete(input: SessionMcpServersDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sessions/{sessionId}/mcp-servers/{name}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class AgentMcpServersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the MCP servers that all of the tenant's sessions with an agent have.
   *
   * Requires `session:read`. `GET /api/v1/agents/{agentType}/mcp-servers`.
   */
  list(input: AgentMcpServersListParams, options?: RequestOptions): RestPages<McpServerPage, McpServer> {
    return this.#rest.pages<McpServerPage, McpServer>({"method":"GET","path":"/api/v1/agents/{agentType}/mcp-servers","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Adds or replaces an MCP server for all of the tenant's sessions with an agent. Agents receive it with their next start.
   * Fails with `INVALID_MESSAGE` if the agent cannot use the server.
   *
   * Requires `config:manage` and `session:write`. `PUT /api/v1/agents/{agentType}/mcp-servers/{name}`.
   */
  write(input: AgentMcpServersWriteParams, options?: RequestOptions): Promise<Answer<McpServer>> {
    return this.#rest.request<McpServer>({"method":"PUT","path":"/api/v1/agents/{agentType}/mcp-servers/{name}","body":"json"}, input, options);
  }

  /**
   * Removes an MCP server of an agent. Running agents keep it until they end. Fails with `NOT_FOUND` for a server of the agents file.
   *
   * Requires `config:manage`. `DELETE /api/v1/agents/{agentType}/mcp-servers/{name}`.
   */
  delete(input: AgentMcpServersDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/agents/{agentType}/mcp-servers/{name}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class McpServersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's MCP servers. A session has only those that it names in `mcpServerNames`.
   *
   * Requires `session:read`. `GET /api/v1/mcp-servers`.
   */
  list(input: McpServersListParams = {}, options?: RequestOptions): RestPages<TenantMcpServerPage, TenantMcpServer> {
    return this.#rest.pages<TenantMcpServerPage, TenantMcpServer>({"method":"GET","path":"/api/v1/mcp-servers","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns an MCP server of the tenant.
   *
   * Requires `session:read`. `GET /api/v1/mcp-servers/{name}`.
   */
  read(input: McpServersReadParams, options?: RequestOptions): Promise<Answer<TenantMcpServer>> {
    return this.#rest.request<TenantMcpServer>({"method":"GET","path":"/api/v1/mcp-servers/{name}","body":"json"}, input, options);
  }

  /**
   * Adds or replaces an MCP server of the tenant. Sessions that have chosen it receive it before their next turn. A server with
   * `command` fails with `FORBIDDEN` unless the gateway has a working sandbox or is in development mode.
   *
   * Requires `credential:manage`. `PUT /api/v1/mcp-servers/{name}`.
   */
  write(input: McpServersWriteParams, options?: RequestOptions): Promise<Answer<TenantMcpServer>> {
    return this.#rest.request<TenantMcpServer>({"method":"PUT","path":"/api/v1/mcp-servers/{name}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"},"statuses":[200,201]}, input, options);
  }

  /**
   * Removes an MCP server of the tenant. From their next turn on, sessions run without it while no server has its name.
   *
   * Requires `credential:manage`. `DELETE /api/v1/mcp-servers/{name}`.
   */
  delete(input: McpServersDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/mcp-servers/{name}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class McpConnectionsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the caller's connection to each of the tenant's MCP servers that has `oauth`.
   *
   * Requires `session:read`. `GET /api/v1/me/mcp-connections`.
   */
  list(input: McpConnectionsListParams = {}, options?: RequestOptions): RestPages<McpConnectionPage, McpConnection> {
    return this.#rest.pages<McpConnectionPage, McpConnection>({"method":"GET","path":"/api/v1/me/mcp-connections","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Starts the caller's sign-in at an MCP server, in place of an unfinished one. An existing connection stays until the sign-in is
   * complete. Fails with `NOT_FOUND` unless the server has `oauth`, and with `CONFLICT` if its authorization server cannot be used,
   * does not support PKCE with `S256`, or is not the server's `issuer`.
   *
   * Requires `session:create`. `POST /api/v1/me/mcp-connections/{name}/authorize`.
   */
  authorize(input: McpConnectionsAuthorizeParams, options?: RequestOptions): Promise<Answer<McpAuthorization>> {
    return this.#rest.request<McpAuthorization>({"method":"POST","path":"/api/v1/me/mcp-connections/{name}/authorize","body":"json"}, input, options);
  }

  /**
   * Completes the caller's sign-in at an MCP server. Their sessions use the connection from the next turn. Fails with `NOT_FOUND` unless
   * the caller has an unfinished sign-in with this `state`, and with `CONFLICT` if the authorization server issues no token or is not
   * the server's `issuer`.
   *
   * Requires `session:create`. `POST /api/v1/me/mcp-connections/{name}/complete`.
   */
  complete(input: McpConnectionsCompleteParams, options?: RequestOptions): Promise<Answer<McpConnection>> {
    return this.#rest.request<McpConnection>({"method":"POST","path":"/api/v1/me/mcp-connections/{name}/complete","body":"json"}, input, options);
  }

  /**
   * Disconnects an MCP server. Deletes the caller's tokens, also for running turns, and asks the authorization server to revoke them.
   *
   * Requires `session:read`. `DELETE /api/v1/me/mcp-connections/{name}`.
   */
  delete(input: McpConnectionsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/me/mcp-connections/{name}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class MeRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the caller's identity, role and permissions. Every member can call it, whatever their role.
   *
   * `GET /api/v1/me`.
   */
  read(input: MeReadParams = {}, options?: RequestOptions): Promise<Answer<Identity>> {
    return this.#rest.request<Identity>({"method":"GET","path":"/api/v1/me","body":"json"}, input, options);
  }

  /**
   * Returns the caller's preferences. Their common `ETag` changes with every change of a preference. Fails with
   * `MESSAGE_TOO_LARGE` if they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
   *
   * Requires `config:read`. `GET /api/v1/me/preferences`.
   */
  readPreferences(input: MeReadPreferencesParams = {}, options?: RequestOptions): Promise<Answer<Preferences>> {
    return this.#rest.request<Preferences>({"method":"GET","path":"/api/v1/me/preferences","body":"json"}, input, options);
  }

  /**
   * Updates the caller's preferences. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if
   * the preferences have changed since. Exception: a key that `config/*` adds while the request is being processed can go
   * undetected.
   *
   * Requires `config:write`. `PATCH /api/v1/me/preferences`.
   */
  updatePreferences(input: MeUpdatePreferencesParams, options?: RequestOptions): Promise<Answer<Preferences>> {
    return this.#rest.request<Preferences>({"method":"PATCH","path":"/api/v1/me/preferences","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Lists the caller's devices, sorted by ID.
   *
   * Requires `config:read`. `GET /api/v1/me/devices`.
   */
  listDevices(input: MeListDevicesParams = {}, options?: RequestOptions): RestPages<DevicePage, Device> {
    return this.#rest.pages<DevicePage, Device>({"method":"GET","path":"/api/v1/me/devices","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns a device of the caller. Fails with `NOT_FOUND` if it does not exist.
   *
   * Requires `config:read`. `GET /api/v1/me/devices/{deviceId}`.
   */
  readDevice(input: MeReadDeviceParams, options?: RequestOptions): Promise<Answer<Device>> {
    return this.#rest.request<Device>({"method":"GET","path":"/api/v1/me/devices/{deviceId}","body":"json"}, input, options);
  }

  /**
   * Creates or replaces a device.
   *
   * Requires `config:write`. `PUT /api/v1/me/devices/{deviceId}`.
   */
  writeDevice(input: MeWriteDeviceParams, options?: RequestOptions): Promise<Answer<Device>> {
    return this.#rest.request<Device>({"method":"PUT","path":"/api/v1/me/devices/{deviceId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"},"statuses":[200,201]}, input, options);
  }

  /**
   * Deletes a device and its configuration. Fails with `NOT_FOUND` if it does not exist.
   *
   * Requires `config:write`. `DELETE /api/v1/me/devices/{deviceId}`.
   */
  deleteDevice(input: MeDeleteDeviceParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/me/devices/{deviceId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class UsersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the name of a current or former member of the tenant. An API key acts under the ID of the member who created it.
   *
   * Requires `session:read`. `GET /api/v1/users/name`.
   */
  readName(input: UsersReadNameParams, options?: RequestOptions): Promise<Answer<UserName>> {
    return this.#rest.request<UserName>({"method":"GET","path":"/api/v1/users/name","body":"json","query":["userId"]}, input, options);
  }
}

export class MembersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the members of the tenant.
   *
   * Requires `member:read`. `GET /api/v1/members`.
   */
  list(input: MembersListParams = {}, options?: RequestOptions): RestPages<MemberPage, Member> {
    return this.#rest.pages<MemberPage, Member>({"method":"GET","path":"/api/v1/members","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Adds a member without an invitation. Fails with `CONFLICT` if the user is a member already.
   *
   * Requires `member:write`. `POST /api/v1/members`.
   */
  create(input: MembersCreateParams, options?: RequestOptions): Promise<Answer<Member>> {
    return this.#rest.request<Member>({"method":"POST","path":"/api/v1/members","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns a member.
   *
   * Requires `member:read`. `GET /api/v1/members/{userId}`.
   */
  read(input: MembersReadParams, options?: RequestOptions): Promise<Answer<Member>> {
    return this.#rest.request<Member>({"method":"GET","path":"/api/v1/members/{userId}","body":"json"}, input, options);
  }

  /**
   * Gives a member another role. It applies at once, also to open connections.
   *
   * Requires `member:write`. `PATCH /api/v1/members/{userId}`.
   */
  update(input: MembersUpdateParams, options?: RequestOptions): Promise<Answer<Member>> {
    return this.#rest.request<Member>({"method":"PATCH","path":"/api/v1/members/{userId}","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Lists what acts in the name of a current or former member, and what a removal does to it.
   *
   * Requires `member:delete`. `GET /api/v1/members/{userId}/holdings`.
   */
  listHoldings(input: MembersListHoldingsParams, options?: RequestOptions): RestPages<HoldingPage, Holding> {
    return this.#rest.pages<HoldingPage, Holding>({"method":"GET","path":"/api/v1/members/{userId}/holdings","body":"json","query":["limit","cursor"]}, input, options);
  }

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
   *
   * Requires `member:delete`. `DELETE /api/v1/members/{userId}`.
   */
  delete(input: MembersDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/members/{userId}","body":"none","query":["successor"],"headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Erases the personal data of a former member. The tenant forgets their email address at once. A job deletes their preferences, devices and
   * notifications, and their built-in account unless they are an operator or another tenant still knows them. What they wrote stays under their
   * user ID. Fails with `CONFLICT` for a current member.
   *
   * The audit log keeps their IP addresses. Earlier values of their preferences remain in the history of the configuration store, and their
   * address remains in the registry's `-wal` file until that is overwritten. Backups are not changed.
   *
   * Requires `member:delete`. `DELETE /api/v1/members/{userId}/account`.
   */
  erase(input: MembersEraseParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/members/{userId}/account","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class NotificationsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the caller's notification settings.
   *
   * Requires `config:read`. `GET /api/v1/me/notifications`.
   */
  read(input: NotificationsReadParams = {}, options?: RequestOptions): Promise<Answer<NotificationSettings>> {
    return this.#rest.request<NotificationSettings>({"method":"GET","path":"/api/v1/me/notifications","body":"json"}, input, options);
  }

  /**
   * Replaces the caller's notification settings.
   *
   * Requires `config:write`. `PUT /api/v1/me/notifications`.
   */
  replace(input: NotificationsReplaceParams, options?: RequestOptions): Promise<Answer<NotificationSettings>> {
    return this.#rest.request<NotificationSettings>({"method":"PUT","path":"/api/v1/me/notifications","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"}}, input, options);
  }

  /**
   * Returns the channels by which the caller can be reached.
   *
   * Requires `config:read`. `GET /api/v1/me/notifications/channels`.
   */
  channels(input: NotificationsChannelsParams = {}, options?: RequestOptions): Promise<Answer<ReachableChannels>> {
    return this.#rest.request<ReachableChannels>({"method":"GET","path":"/api/v1/me/notifications/channels","body":"json"}, input, options);
  }

  /**
   * Sends a notification to the caller at once, even in quiet hours. Fails with `INVALID_STATE` if the channel is not set up, and with
   * `INTEGRATION_UNAVAILABLE` if nobody accepts the notification.
   *
   * Requires `config:write`. `POST /api/v1/me/notifications/test`.
   */
  test(input: NotificationsTestParams, options?: RequestOptions): Promise<Answer<NotificationTestResult>> {
    return this.#rest.request<NotificationTestResult>({"method":"POST","path":"/api/v1/me/notifications/test","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class InboxRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the caller's notifications, newest first. They are kept for 90 days.
   *
   * Requires `session:read`. `GET /api/v1/inbox`.
   */
  list(input: InboxListParams = {}, options?: RequestOptions): RestPages<InboxPage, InboxEntry> {
    return this.#rest.pages<InboxPage, InboxEntry>({"method":"GET","path":"/api/v1/inbox","body":"json","query":["limit","cursor","archived"]}, input, options);
  }

  /**
   * Marks an item as read. Succeeds if it is read already.
   *
   * Requires `session:read`. `POST /api/v1/inbox/{itemId}/read`.
   */
  read(input: InboxReadParams, options?: RequestOptions): Promise<Answer<InboxEntry>> {
    return this.#rest.request<InboxEntry>({"method":"POST","path":"/api/v1/inbox/{itemId}/read","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Archives an item, which marks it as read. Succeeds if it is archived already.
   *
   * Requires `session:read`. `POST /api/v1/inbox/{itemId}/archive`.
   */
  archive(input: InboxArchiveParams, options?: RequestOptions): Promise<Answer<InboxEntry>> {
    return this.#rest.request<InboxEntry>({"method":"POST","path":"/api/v1/inbox/{itemId}/archive","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Marks all items as read.
   *
   * Requires `session:read`. `POST /api/v1/inbox/read-all`.
   */
  readAll(input: InboxReadAllParams = {}, options?: RequestOptions): Promise<Answer<InboxChange>> {
    return this.#rest.request<InboxChange>({"method":"POST","path":"/api/v1/inbox/read-all","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class TenantSettingsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the tenant's settings. Their common `ETag` changes with every change of a setting. Fails with `MESSAGE_TOO_LARGE` if
   * they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
   *
   * Requires `config:read`. `GET /api/v1/settings`.
   */
  read(input: TenantSettingsReadParams = {}, options?: RequestOptions): Promise<Answer<Settings>> {
    return this.#rest.request<Settings>({"method":"GET","path":"/api/v1/settings","body":"json"}, input, options);
  }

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
   *
   * Requires `config:manage`. `PATCH /api/v1/settings`.
   */
  update(input: TenantSettingsUpdateParams, options?: RequestOptions): Promise<Answer<Settings>> {
    return this.#rest.request<Settings>({"method":"PATCH","path":"/api/v1/settings","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class RetentionRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the sessions that a retention policy of the tenant would archive or delete now. Changes nothing.
   *
   * Requires `config:manage` and `session:read`. `POST /api/v1/retention/preview`.
   */
  preview(input: RetentionPreviewParams, options?: RequestOptions): Promise<Answer<RetentionPreview>> {
    return this.#rest.request<RetentionPreview>({"method":"POST","path":"/api/v1/retention/preview","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Returns the sessions that a retention policy of an automation would archive or delete now. Changes nothing.
   *
   * Requires `automation:read` and `session:read`. `POST /api/v1/automations/{automationId}/retention/preview`.
   */
  previewAutomation(input: RetentionPreviewAutomationParams, options?: RequestOptions): Promise<Answer<RetentionPreview>> {
    return this.#rest.request<RetentionPreview>({"method":"POST","path":"/api/v1/automations/{automationId}/retention/preview","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class ProjectsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's projects, sorted by ID.
   *
   * Requires `project:read`. `GET /api/v1/projects`.
   */
  list(input: ProjectsListParams = {}, options?: RequestOptions): RestPages<ProjectPage, Project> {
    return this.#rest.pages<ProjectPage, Project>({"method":"GET","path":"/api/v1/projects","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Creates a project.
   *
   * Requires `project:write`. `POST /api/v1/projects`.
   */
  create(input: ProjectsCreateParams, options?: RequestOptions): Promise<Answer<Project>> {
    return this.#rest.request<Project>({"method":"POST","path":"/api/v1/projects","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns a project. Fails with `NOT_FOUND` if it does not exist.
   *
   * Requires `project:read`. `GET /api/v1/projects/{projectId}`.
   */
  read(input: ProjectsReadParams, options?: RequestOptions): Promise<Answer<Project>> {
    return this.#rest.request<Project>({"method":"GET","path":"/api/v1/projects/{projectId}","body":"json"}, input, options);
  }

  /**
   * Updates a project. Omitted fields stay unchanged. Fails with `NOT_FOUND` if the project does not exist.
   *
   * Requires `project:write`. `PATCH /api/v1/projects/{projectId}`.
   */
  update(input: ProjectsUpdateParams, options?: RequestOptions): Promise<Answer<Project>> {
    return this.#rest.request<Project>({"method":"PATCH","path":"/api/v1/projects/{projectId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Deletes a project and its configuration. Its sessions are kept, including their `projectId`. While automations or integrations use it,
   * the request fails with `CONFLICT`, which names them.
   *
   * Requires `project:manage`. `DELETE /api/v1/projects/{projectId}`.
   */
  delete(input: ProjectsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/projects/{projectId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class RoomsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the rooms that the caller may see, sorted by ID.
   *
   * Requires `room:read`. `GET /api/v1/rooms`.
   */
  list(input: RoomsListParams = {}, options?: RequestOptions): RestPages<RoomPage, RoomSummary> {
    return this.#rest.pages<RoomPage, RoomSummary>({"method":"GET","path":"/api/v1/rooms","body":"json","query":["limit","cursor"]}, input, options);
  }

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
   *
   * Requires `room:create`. `POST /api/v1/rooms`.
   */
  create(input: RoomsCreateParams, options?: RequestOptions): Promise<Answer<Room>> {
    return this.#rest.request<Room>({"method":"POST","path":"/api/v1/rooms","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns the definition of a room.
   *
   * Requires `room:read`. `GET /api/v1/rooms/{roomId}`.
   */
  read(input: RoomsReadParams, options?: RequestOptions): Promise<Answer<Room>> {
    return this.#rest.request<Room>({"method":"GET","path":"/api/v1/rooms/{roomId}","body":"json"}, input, options);
  }

  /**
   * Updates a room. Omitted fields stay unchanged. Requires `room:manage` for a room of another user; fails with `FORBIDDEN` for a predefined one.
   *
   * Requires `room:create`. `PATCH /api/v1/rooms/{roomId}`.
   */
  update(input: RoomsUpdateParams, options?: RequestOptions): Promise<Answer<Room>> {
    return this.#rest.request<Room>({"method":"PATCH","path":"/api/v1/rooms/{roomId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Deletes a room with its events. Its clients receive `room_deleted`. Requires `room:manage` for a room of another user; fails with
   * `FORBIDDEN` for a predefined one.
   *
   * Requires `room:create`. `DELETE /api/v1/rooms/{roomId}`.
   */
  delete(input: RoomsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/rooms/{roomId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Invites a member of the tenant to a room. Adds them to `members`, and sends the event `room.invited` with `roomId` and `name` to their
   * inbox. Has no effect if they are invited already. Requires the same permissions as changing the room. Fails with `CONFLICT` if `members`
   * is full.
   *
   * Requires `room:create`. `PUT /api/v1/rooms/{roomId}/members/{userId}`.
   */
  invite(input: RoomsInviteParams, options?: RequestOptions): Promise<Answer<Room>> {
    return this.#rest.request<Room>({"method":"PUT","path":"/api/v1/rooms/{roomId}/members/{userId}","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Removes a user from the `members` of a room. In a private room, their connections receive `room_deleted`. Has no effect if they are not
   * invited. Everybody can remove themselves; removing others requires the same permissions as changing the room.
   *
   * Requires `room:read`. `DELETE /api/v1/rooms/{roomId}/members/{userId}`.
   */
  uninvite(input: RoomsUninviteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/rooms/{roomId}/members/{userId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Lists the people and agents who are in a room, sorted by ID.
   *
   * Requires `room:read`. `GET /api/v1/rooms/{roomId}/participants`.
   */
  participants(input: RoomsParticipantsParams, options?: RequestOptions): RestPages<RoomParticipantPage, RoomParticipant> {
    return this.#rest.pages<RoomParticipantPage, RoomParticipant>({"method":"GET","path":"/api/v1/rooms/{roomId}/participants","body":"json","query":["limit","cursor"]}, input, options);
  }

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
   *
   * Requires `room:read`. `GET /api/v1/rooms/{roomId}/events`.
   */
  events(input: RoomsEventsParams, options?: RequestOptions): RestPages<RoomEventPage, RoomEvent> {
    return this.#rest.pages<RoomEventPage, RoomEvent>({"method":"GET","path":"/api/v1/rooms/{roomId}/events","body":"json","query":["limit","cursor","event","order","afterSeq","epoch","roomToken"],"headers":{"lastEventId":"last-event-id"}}, input, options);
  }

  /**
   * Sends an event to a room that the caller may see, or to an inbox, without joining it. Responds once the event is committed.
   *
   * Requires `room:write`. `POST /api/v1/rooms/{roomId}/events`.
   */
  trigger(input: RoomsTriggerParams, options?: RequestOptions): Promise<Answer<SentRoomEvent>> {
    return this.#rest.request<SentRoomEvent>({"method":"POST","path":"/api/v1/rooms/{roomId}/events","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class RoomTokensRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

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
   *
   * Requires `room:manage` and `room:read`. `POST /api/v1/room-tokens`.
   */
  create(input: RoomTokensCreateParams, options?: RequestOptions): Promise<Answer<RoomToken>> {
    return this.#rest.request<RoomToken>({"method":"POST","path":"/api/v1/room-tokens","body":"json"}, input, options);
  }

  /**
   * Revokes the room tokens of a visitor. Closes their connections and streams. Tokens that are issued afterwards are valid.
   *
   * Requires `room:manage`. `POST /api/v1/room-tokens/revoke`.
   */
  revoke(input: RoomTokensRevokeParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"POST","path":"/api/v1/room-tokens/revoke","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class ApiKeysRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the caller's API keys, newest first. With `member:write`, lists those of all members.
   *
   * Requires `config:read`. `GET /api/v1/api-keys`.
   */
  list(input: ApiKeysListParams = {}, options?: RequestOptions): RestPages<ApiKeyPage, ApiKey> {
    return this.#rest.pages<ApiKeyPage, ApiKey>({"method":"GET","path":"/api/v1/api-keys","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Creates an API key. The response is not stored, so a repeated request creates another key. Fails with `CONFLICT` if the caller
   * has `apiKeys` keys already.
   *
   * A key cannot accept invitations, permit hosts, or do anything that needs a recent sign-in, such as storing a credential, adding an
   * agent or connecting an integration.
   *
   * Requires `config:write`. `POST /api/v1/api-keys`.
   */
  create(input: ApiKeysCreateParams, options?: RequestOptions): Promise<Answer<ApiKeyWithSecret>> {
    return this.#rest.request<ApiKeyWithSecret>({"method":"POST","path":"/api/v1/api-keys","body":"json","statuses":[201]}, input, options);
  }

  /**
   * Returns an API key. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `member:write`.
   *
   * Requires `config:read`. `GET /api/v1/api-keys/{apiKeyId}`.
   */
  read(input: ApiKeysReadParams, options?: RequestOptions): Promise<Answer<ApiKey>> {
    return this.#rest.request<ApiKey>({"method":"GET","path":"/api/v1/api-keys/{apiKeyId}","body":"json"}, input, options);
  }

  /**
   * Updates an API key of the caller. Omitted fields stay unchanged.
   *
   * Requires `config:write`. `PATCH /api/v1/api-keys/{apiKeyId}`.
   */
  update(input: ApiKeysUpdateParams, options?: RequestOptions): Promise<Answer<ApiKey>> {
    return this.#rest.request<ApiKey>({"method":"PATCH","path":"/api/v1/api-keys/{apiKeyId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Deletes an API key, which stops working at once. Deleting a key of another user requires `member:write`.
   *
   * Requires `config:write`. `DELETE /api/v1/api-keys/{apiKeyId}`.
   */
  delete(input: ApiKeysDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/api-keys/{apiKeyId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Replaces the secret of an API key of the caller. The previous secret stays valid for `overlapMinutes`, so that programs can change
   * over without a failure. Older ones stop working at once.
   *
   * Requires `config:write`. `POST /api/v1/api-keys/{apiKeyId}/rotate`.
   */
  rotate(input: ApiKeysRotateParams, options?: RequestOptions): Promise<Answer<ApiKeyWithSecret>> {
    return this.#rest.request<ApiKeyWithSecret>({"method":"POST","path":"/api/v1/api-keys/{apiKeyId}/rotate","body":"json"}, input, options);
  }
}

export class RolesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the roles that members can have.
   *
   * Requires `member:read`. `GET /api/v1/roles`.
   */
  list(input: RolesListParams = {}, options?: RequestOptions): RestPages<RoleDefinitionPage, RoleDefinition> {
    return this.#rest.pages<RoleDefinitionPage, RoleDefinition>({"method":"GET","path":"/api/v1/roles","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns a role. Fails with `NOT_FOUND` if it does not exist.
   *
   * Requires `member:read`. `GET /api/v1/roles/{name}`.
   */
  read(input: RolesReadParams, options?: RequestOptions): Promise<Answer<RoleDefinition>> {
    return this.#rest.request<RoleDefinition>({"method":"GET","path":"/api/v1/roles/{name}","body":"json"}, input, options);
  }

  /**
   * Creates or replaces a custom role. Its members have the new permissions at once, also on open connections. Nobody can
   * grant a permission that they lack, or change a role with such a permission. Fails with `CONFLICT` for a predefined role, and beyond
   * `ownRoles`.
   *
   * Requires `member:write`. `PUT /api/v1/roles/{name}`.
   */
  write(input: RolesWriteParams, options?: RequestOptions): Promise<Answer<RoleDefinition>> {
    return this.#rest.request<RoleDefinition>({"method":"PUT","path":"/api/v1/roles/{name}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[200,201]}, input, options);
  }

  /**
   * Deletes a custom role. Fails with `CONFLICT` if a member has it, and for a predefined role.
   *
   * Requires `member:write`. `DELETE /api/v1/roles/{name}`.
   */
  delete(input: RolesDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/roles/{name}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class JobsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the jobs that run on behalf of the caller, newest first. With `automation:manage`, lists all jobs of the tenant.
   *
   * Requires `automation:read`. `GET /api/v1/jobs`.
   */
  list(input: JobsListParams = {}, options?: RequestOptions): RestPages<JobPage, Job> {
    return this.#rest.pages<JobPage, Job>({"method":"GET","path":"/api/v1/jobs","body":"json","query":["limit","cursor","state","type"]}, input, options);
  }

  /**
   * Returns a job. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `automation:manage`.
   *
   * Requires `automation:read`. `GET /api/v1/jobs/{jobId}`.
   */
  read(input: JobsReadParams, options?: RequestOptions): Promise<Answer<Job>> {
    return this.#rest.request<Job>({"method":"GET","path":"/api/v1/jobs/{jobId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/jobs/{jobId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `done`, `dead` or `cancelled`.
   */
  wait(input: JobsReadParams, options?: WaitOptions<Job>): Promise<Answer<Job>> {
    return this.#rest.wait<Job>({"method":"GET","path":"/api/v1/jobs/{jobId}","body":"json"}, input, {"property":"state","final":["done","dead","cancelled"],"needsPerson":[]}, options);
  }

  /**
   * Cancels a job. If it is running, it is interrupted, and its result is discarded. Cancelling a cancelled job changes nothing. Fails with
   * `CONFLICT` if the job has ended otherwise, or if a schedule, a turn, a comparison or a review depends on it: stop that instead.
   *
   * Requires `automation:write`. `POST /api/v1/jobs/{jobId}/cancel`.
   */
  cancel(input: JobsCancelParams, options?: RequestOptions): Promise<Answer<Job>> {
    return this.#rest.request<Job>({"method":"POST","path":"/api/v1/jobs/{jobId}/cancel","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Runs a job now that waits, is dead or was cancelled. Fails with `CONFLICT` if it is running or done, or if another job has taken its
   * place.
   *
   * Requires `automation:write`. `POST /api/v1/jobs/{jobId}/retry`.
   */
  retry(input: JobsRetryParams, options?: RequestOptions): Promise<Answer<Job>> {
    return this.#rest.request<Job>({"method":"POST","path":"/api/v1/jobs/{jobId}/retry","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Runs all dead jobs of a type again: those of the caller, and with `automation:manage` those of the tenant.
   *
   * Requires `automation:write`. `POST /api/v1/jobs/retry`.
   */
  retryAll(input: JobsRetryAllParams, options?: RequestOptions): Promise<Answer<RetriedJobs>> {
    return this.#rest.request<RetriedJobs>({"method":"POST","path":"/api/v1/jobs/retry","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SkillsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's skills, sorted by name. At most one of `projectId` and `sessionId` can be given.
   *
   * Requires `skill:read`. `GET /api/v1/skills`.
   */
  list(input: SkillsListParams = {}, options?: RequestOptions): RestPages<SkillPage, Skill> {
    return this.#rest.pages<SkillPage, Skill>({"method":"GET","path":"/api/v1/skills","body":"json","query":["limit","cursor","projectId","sessionId"]}, input, options);
  }

  /**
   * Uploads a skill. Agents get it once it is enabled. The body is a form (`multipart/form-data`) with a ZIP archive, or with the files
   * of the skill, whose names are their paths. The files can be in one folder. Another name of the folder and texts that are too long
   * are corrected, with `warnings`. Fails with `CONFLICT` if a skill of this name exists, and with `FILE_TOO_LARGE` beyond `skillBytes`,
   * `skillUnpackedBytes` or `skillTextBytes`.
   *
   * Requires `skill:write`. `POST /api/v1/skills`.
   */
  create(input: SkillsCreateParams, options?: RequestOptions): Promise<Answer<Skill>> {
    return this.#rest.request<Skill>({"method":"POST","path":"/api/v1/skills","body":"json","takesFiles":true,"headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns a skill with its instructions.
   *
   * Requires `skill:read`. `GET /api/v1/skills/{skillId}`.
   */
  read(input: SkillsReadParams, options?: RequestOptions): Promise<Answer<SkillContent>> {
    return this.#rest.request<SkillContent>({"method":"GET","path":"/api/v1/skills/{skillId}","body":"json"}, input, options);
  }

  /**
   * Replaces the files of a skill. The body is the same as for an upload. Agents get the new files when they start the next time. If the
   * name changes, the skill keeps its ID and its settings.
   *
   * Requires `skill:write`. `PUT /api/v1/skills/{skillId}`.
   */
  replace(input: SkillsReplaceParams, options?: RequestOptions): Promise<Answer<Skill>> {
    return this.#rest.request<Skill>({"method":"PUT","path":"/api/v1/skills/{skillId}","body":"json","takesFiles":true,"headers":{"idempotencyKey":"idempotency-key","ifMatch":"if-match","ifNoneMatch":"if-none-match"}}, input, options);
  }

  /**
   * Deletes a skill. It is removed from the workspace of a session when its agent starts the next time.
   *
   * Requires `skill:manage`. `DELETE /api/v1/skills/{skillId}`.
   */
  delete(input: SkillsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/skills/{skillId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Downloads a skill as a ZIP archive with its folder.
   *
   * Requires `skill:read`. `GET /api/v1/skills/{skillId}/content`.
   */
  content(input: SkillsContentParams, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/skills/{skillId}/content","body":"bytes"}, input, options);
  }

  /**
   * Enables a skill for a session, a project or the whole tenant. Agents get it when they start the next time. Requires `session:write`
   * for a session, `project:write` for a project, and `skill:manage` for the tenant.
   *
   * Requires `skill:write`. `POST /api/v1/skills/{skillId}/enable`.
   */
  enable(input: SkillsEnableParams, options?: RequestOptions): Promise<Answer<Skill>> {
    return this.#rest.request<Skill>({"method":"POST","path":"/api/v1/skills/{skillId}/enable","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Disables a skill for a session, a project or the whole tenant. Otherwise like `enable`.
   *
   * Requires `skill:write`. `POST /api/v1/skills/{skillId}/disable`.
   */
  disable(input: SkillsDisableParams, options?: RequestOptions): Promise<Answer<Skill>> {
    return this.#rest.request<Skill>({"method":"POST","path":"/api/v1/skills/{skillId}/disable","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Removes the setting of a session or project, so that the one of its project or tenant applies again. Disables the skill if neither
   * is given. Otherwise like `enable`.
   *
   * Requires `skill:write`. `POST /api/v1/skills/{skillId}/reset`.
   */
  reset(input: SkillsResetParams, options?: RequestOptions): Promise<Answer<Skill>> {
    return this.#rest.request<Skill>({"method":"POST","path":"/api/v1/skills/{skillId}/reset","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class SearchRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Searches everything in the tenant that the caller may read. Names rank before texts, whole words before parts of words, and new
   * results before old ones. A message that forks share is returned once. Of a file, the first `searchTextLength` characters are
   * searched. Later pages omit the results of earlier ones, and messages, sessions, files and entries that are newer than the first page.
   *
   * Requires `session:read`. `GET /api/v1/search`.
   */
  find(input: SearchFindParams, options?: RequestOptions): RestPages<SearchPage, SearchHit> {
    return this.#rest.pages<SearchPage, SearchHit>({"method":"GET","path":"/api/v1/search","body":"json","query":["q","type","activity","sessionId","agentType","projectId","userId","from","to","limit","cursor","meaning","relax"]}, input, options);
  }

  /**
   * Completes the last word of a query, from two characters on, by the words of the newest results.
   *
   * Requires `session:read`. `GET /api/v1/search/suggest`.
   */
  suggest(input: SearchSuggestParams, options?: RequestOptions): Promise<Answer<SearchSuggestions>> {
    return this.#rest.request<SearchSuggestions>({"method":"GET","path":"/api/v1/search/suggest","body":"json","query":["q","type","activity","sessionId","agentType","projectId","userId","from","to","limit"]}, input, options);
  }
}

export class SignInProvidersRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's single sign-on (SSO) providers by name.
   *
   * Requires `tenant:admin`. `GET /api/v1/sign-in-providers`.
   */
  list(input: SignInProvidersListParams = {}, options?: RequestOptions): RestPages<SignInProviderPage, SignInProvider> {
    return this.#rest.pages<SignInProviderPage, SignInProvider>({"method":"GET","path":"/api/v1/sign-in-providers","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns a single sign-on provider. Fails with `NOT_FOUND` if it does not exist.
   *
   * Requires `tenant:admin`. `GET /api/v1/sign-in-providers/{name}`.
   */
  read(input: SignInProvidersReadParams, options?: RequestOptions): Promise<Answer<SignInProvider>> {
    return this.#rest.request<SignInProvider>({"method":"GET","path":"/api/v1/sign-in-providers/{name}","body":"json"}, input, options);
  }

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
   *
   * Requires `tenant:admin`. `PUT /api/v1/sign-in-providers/{name}`.
   */
  write(input: SignInProvidersWriteParams, options?: RequestOptions): Promise<Answer<SignInProvider>> {
    return this.#rest.request<SignInProvider>({"method":"PUT","path":"/api/v1/sign-in-providers/{name}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"},"statuses":[200,201]}, input, options);
  }

  /**
   * Deletes a single sign-on provider, and ends all sessions that began there.
   *
   * Requires `tenant:admin`. `DELETE /api/v1/sign-in-providers/{name}`.
   */
  delete(input: SignInProvidersDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sign-in-providers/{name}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class DirectoriesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the rules and URLs of the directory behind a single sign-on provider. It has the version of the provider.
   *
   * Requires `tenant:admin`. `GET /api/v1/sign-in-providers/{name}/directory`.
   */
  read(input: DirectoriesReadParams, options?: RequestOptions): Promise<Answer<ProviderDirectory>> {
    return this.#rest.request<ProviderDirectory>({"method":"GET","path":"/api/v1/sign-in-providers/{name}/directory","body":"json"}, input, options);
  }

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
   *
   * Requires `tenant:admin`. `PUT /api/v1/sign-in-providers/{name}/directory`.
   */
  write(input: DirectoriesWriteParams, options?: RequestOptions): Promise<Answer<ProviderDirectory>> {
    return this.#rest.request<ProviderDirectory>({"method":"PUT","path":"/api/v1/sign-in-providers/{name}/directory","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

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
   *
   * Requires `tenant:admin`. `POST /api/v1/sign-in-providers/{name}/scim-token`.
   */
  createToken(input: DirectoriesCreateTokenParams, options?: RequestOptions): Promise<Answer<ScimToken>> {
    return this.#rest.request<ScimToken>({"method":"POST","path":"/api/v1/sign-in-providers/{name}/scim-token","body":"json"}, input, options);
  }

  /**
   * Deletes the SCIM token. Members, and what the directory has sent, stay. Fails with `NOT_FOUND` if there is none. Only owners can do this.
   *
   * Requires `tenant:admin`. `DELETE /api/v1/sign-in-providers/{name}/scim-token`.
   */
  deleteToken(input: DirectoriesDeleteTokenParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/sign-in-providers/{name}/scim-token","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class CredentialsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's credentials by name.
   *
   * Requires `credential:read`. `GET /api/v1/credentials`.
   */
  list(input: CredentialsListParams = {}, options?: RequestOptions): RestPages<CredentialPage, Credential> {
    return this.#rest.pages<CredentialPage, Credential>({"method":"GET","path":"/api/v1/credentials","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns a credential without its value. Fails with `NOT_FOUND` if it does not exist.
   *
   * Requires `credential:read`. `GET /api/v1/credentials/{name}`.
   */
  read(input: CredentialsReadParams, options?: RequestOptions): Promise<Answer<Credential>> {
    return this.#rest.request<Credential>({"method":"GET","path":"/api/v1/credentials/{name}","body":"json"}, input, options);
  }

  /**
   * Creates or replaces a credential.
   *
   * Requires `credential:manage`. `PUT /api/v1/credentials/{name}`.
   */
  write(input: CredentialsWriteParams, options?: RequestOptions): Promise<Answer<Credential>> {
    return this.#rest.request<Credential>({"method":"PUT","path":"/api/v1/credentials/{name}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"},"statuses":[200,201]}, input, options);
  }

  /**
   * Encrypts all stored secrets of the tenant with the current key, also those of integrations and sign-in providers. They stay usable
   * meanwhile. The request can be repeated at any time, and has no effect if all secrets have the current key.
   *
   * Requires `credential:manage`. `POST /api/v1/credentials/rotate`.
   */
  rotate(input: CredentialsRotateParams, options?: RequestOptions): Promise<Answer<KeyRotation>> {
    return this.#rest.request<KeyRotation>({"method":"POST","path":"/api/v1/credentials/rotate","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Deletes a credential. Running agents keep its value until their turn ends.
   *
   * Requires `credential:manage`. `DELETE /api/v1/credentials/{name}`.
   */
  delete(input: CredentialsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/credentials/{name}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class PersonalCredentialsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the caller's credentials by name.
   *
   * Requires `session:read`. `GET /api/v1/me/credentials`.
   */
  list(input: PersonalCredentialsListParams = {}, options?: RequestOptions): RestPages<CredentialPage, Credential> {
    return this.#rest.pages<CredentialPage, Credential>({"method":"GET","path":"/api/v1/me/credentials","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns a credential of the caller without its value. Fails with `NOT_FOUND` if it does not exist.
   *
   * Requires `session:read`. `GET /api/v1/me/credentials/{name}`.
   */
  read(input: PersonalCredentialsReadParams, options?: RequestOptions): Promise<Answer<Credential>> {
    return this.#rest.request<Credential>({"method":"GET","path":"/api/v1/me/credentials/{name}","body":"json"}, input, options);
  }

  /**
   * Creates or replaces a credential of the caller. Agents that list its name in `personalCredentials` use it from their next turn on.
   * Fails with `INVALID_MESSAGE` beyond the limit `personalCredentials`.
   *
   * Requires `session:create`. `PUT /api/v1/me/credentials/{name}`.
   */
  write(input: PersonalCredentialsWriteParams, options?: RequestOptions): Promise<Answer<Credential>> {
    return this.#rest.request<Credential>({"method":"PUT","path":"/api/v1/me/credentials/{name}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"},"statuses":[200,201]}, input, options);
  }

  /**
   * Deletes a credential of the caller. A running turn keeps its value until it ends.
   *
   * Requires `session:read`. `DELETE /api/v1/me/credentials/{name}`.
   */
  delete(input: PersonalCredentialsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/me/credentials/{name}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class PersonalSignInsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Starts a sign-in of the caller at the provider of an agent. Wait until it has a `url`, and then until it has ended. It fails after
   * `agentSignInTimeout`, and if the agent has no sign-in that the gateway can store. A running sign-in of the caller on the same gateway
   * is cancelled.
   *
   * Requires `session:create`. `POST /api/v1/me/agent-sign-ins`.
   */
  start(input: PersonalSignInsStartParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"POST","path":"/api/v1/me/agent-sign-ins","body":"json","statuses":[202]}, input, options);
  }

  /**
   * Returns a sign-in of the caller. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`.
   *
   * Requires `session:create`. `GET /api/v1/me/agent-sign-ins/{signInId}`.
   */
  read(input: PersonalSignInsReadParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"GET","path":"/api/v1/me/agent-sign-ins/{signInId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/me/agent-sign-ins/{signInId}` until the work has ended, and returns it.
   *
   * The work has ended if `status` is `complete`, `failed` or `cancelled`.
   * A wait also ends for a person, if `status` is `waiting`.
   */
  wait(input: PersonalSignInsReadParams, options?: WaitOptions<AgentSignIn>): Promise<Answer<AgentSignIn>> {
    return this.#rest.wait<AgentSignIn>({"method":"GET","path":"/api/v1/me/agent-sign-ins/{signInId}","body":"json"}, input, {"property":"status","final":["complete","failed","cancelled"],"needsPerson":["waiting"]}, options);
  }

  /**
   * Passes a code to the agent of the caller's sign-in. Fails with `CONFLICT` unless `needsCode` is true.
   *
   * Requires `session:create`. `POST /api/v1/me/agent-sign-ins/{signInId}/code`.
   */
  sendCode(input: PersonalSignInsSendCodeParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"POST","path":"/api/v1/me/agent-sign-ins/{signInId}/code","body":"json"}, input, options);
  }

  /**
   * Cancels a sign-in of the caller. A sign-in that has ended stays unchanged.
   *
   * Requires `session:create`. `POST /api/v1/me/agent-sign-ins/{signInId}/cancel`.
   */
  cancel(input: PersonalSignInsCancelParams, options?: RequestOptions): Promise<Answer<AgentSignIn>> {
    return this.#rest.request<AgentSignIn>({"method":"POST","path":"/api/v1/me/agent-sign-ins/{signInId}/cancel","body":"json"}, input, options);
  }
}

export class PersonalSignedInAgentsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the agents to which the caller has signed in.
   *
   * Requires `session:read`. `GET /api/v1/me/signed-in-agents`.
   */
  list(input: PersonalSignedInAgentsListParams = {}, options?: RequestOptions): RestPages<SignedInAgentPage, SignedInAgent> {
    return this.#rest.pages<SignedInAgentPage, SignedInAgent>({"method":"GET","path":"/api/v1/me/signed-in-agents","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Signs the caller out of an agent. Deletes the stored sign-in, without revoking it at the provider.
   *
   * Requires `session:read`. `DELETE /api/v1/me/signed-in-agents/{agentType}`.
   */
  delete(input: PersonalSignedInAgentsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/me/signed-in-agents/{agentType}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class SignedInAgentsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the sign-ins of an operator. In development mode, these are the gateway's, without those in the home folder of its user. On a
   * team's server, they are the unused ones, and the caller's personal ones of other agents.
   *
   * `GET /api/v1/signed-in-agents`.
   */
  list(input: SignedInAgentsListParams = {}, options?: RequestOptions): RestPages<SignedInAgentPage, SignedInAgent> {
    return this.#rest.pages<SignedInAgentPage, SignedInAgent>({"method":"GET","path":"/api/v1/signed-in-agents","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Signs an agent out. Deletes the sign-in that the list has, without revoking it at the provider.
   *
   * `DELETE /api/v1/signed-in-agents/{agentType}`.
   */
  delete(input: SignedInAgentsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/signed-in-agents/{agentType}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Makes an unused sign-in the caller's personal one in their tenant. Fails with `FORBIDDEN` if the operators' journal shows that somebody
   * else has made it. Fails with `CONFLICT` if the caller has a personal sign-in of the agent, and in development mode.
   *
   * `POST /api/v1/signed-in-agents/{agentType}/claim`.
   */
  claim(input: SignedInAgentsClaimParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"POST","path":"/api/v1/signed-in-agents/{agentType}/claim","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class InvitationsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the invitations that can still be accepted, newest first.
   *
   * Requires `member:write`. `GET /api/v1/invitations`.
   */
  list(input: InvitationsListParams = {}, options?: RequestOptions): RestPages<InvitationPage, Invitation> {
    return this.#rest.pages<InvitationPage, Invitation>({"method":"GET","path":"/api/v1/invitations","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Invites a person to the tenant. Emails the link if the invitation is for an email address and the gateway has an SMTP server. The response is not
   * stored, so a repeated request creates another invitation. Fails with `CONFLICT` beyond `openInvitations`.
   *
   * Requires `member:write`. `POST /api/v1/invitations`.
   */
  create(input: InvitationsCreateParams, options?: RequestOptions): Promise<Answer<InvitationWithToken>> {
    return this.#rest.request<InvitationWithToken>({"method":"POST","path":"/api/v1/invitations","body":"json","statuses":[201]}, input, options);
  }

  /**
   * Deletes an invitation, which can no longer be accepted. Fails with `NOT_FOUND` if it does not exist or was accepted.
   *
   * Requires `member:write`. `DELETE /api/v1/invitations/{invitationId}`.
   */
  delete(input: InvitationsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/invitations/{invitationId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Makes the caller a member of the tenant in their token. An invitation works once. Members keep their role. Fails with `NOT_FOUND` if
   * the invitation has expired, was accepted by somebody else, or is for another email address or tenant.
   *
   * `POST /api/v1/invitations/{invitationId}/accept`.
   */
  accept(input: InvitationsAcceptParams, options?: RequestOptions): Promise<Answer<AcceptedInvitation>> {
    return this.#rest.request<AcceptedInvitation>({"method":"POST","path":"/api/v1/invitations/{invitationId}/accept","body":"json"}, input, options);
  }
}

export class IntegrationsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the services that the tenant can connect, by name, with the state of each connection.
   *
   * Requires `config:read`. `GET /api/v1/integrations`.
   */
  list(input: IntegrationsListParams = {}, options?: RequestOptions): RestPages<IntegrationPage, Integration> {
    return this.#rest.pages<IntegrationPage, Integration>({"method":"GET","path":"/api/v1/integrations","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns an integration. Fails with `NOT_FOUND` if the gateway does not support the service.
   *
   * Requires `config:read`. `GET /api/v1/integrations/{integration}`.
   */
  read(input: IntegrationsReadParams, options?: RequestOptions): Promise<Answer<Integration>> {
    return this.#rest.request<Integration>({"method":"GET","path":"/api/v1/integrations/{integration}","body":"json"}, input, options);
  }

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
   *
   * Requires `integration:manage`. `PUT /api/v1/integrations/{integration}`.
   */
  write(input: IntegrationsWriteParams, options?: RequestOptions): Promise<Answer<Integration>> {
    return this.#rest.request<Integration>({"method":"PUT","path":"/api/v1/integrations/{integration}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"}}, input, options);
  }

  /**
   * Disconnects a service and deletes its secrets. Fails with `NOT_FOUND` if it is not connected.
   *
   * Requires `integration:manage`. `DELETE /api/v1/integrations/{integration}`.
   */
  delete(input: IntegrationsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/integrations/{integration}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class WebhooksRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenant's webhooks, newest first.
   *
   * Requires `integration:manage`. `GET /api/v1/webhooks`.
   */
  list(input: WebhooksListParams = {}, options?: RequestOptions): RestPages<WebhookPage, Webhook> {
    return this.#rest.pages<WebhookPage, Webhook>({"method":"GET","path":"/api/v1/webhooks","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Creates a webhook. It receives entries about the whole tenant. The response is not stored, so a
   * repeated request creates another webhook. Fails with `CONFLICT` if the tenant has `webhooks` webhooks already.
   *
   * The gateway follows no redirects, and does not retry a delivery before the time in `Retry-After`. After five failures in a row, the
   * endpoint gets a cooldown, which grows from a minute to an hour. Once it works again, it receives everything that waits.
   *
   * Requires `integration:manage` and `audit:read`. `POST /api/v1/webhooks`.
   */
  create(input: WebhooksCreateParams, options?: RequestOptions): Promise<Answer<WebhookWithSecret>> {
    return this.#rest.request<WebhookWithSecret>({"method":"POST","path":"/api/v1/webhooks","body":"json","statuses":[201]}, input, options);
  }

  /**
   * Returns a webhook.
   *
   * Requires `integration:manage`. `GET /api/v1/webhooks/{webhookId}`.
   */
  read(input: WebhooksReadParams, options?: RequestOptions): Promise<Answer<Webhook>> {
    return this.#rest.request<Webhook>({"method":"GET","path":"/api/v1/webhooks/{webhookId}","body":"json"}, input, options);
  }

  /**
   * Updates a webhook. Omitted fields stay unchanged.
   *
   * Requires `integration:manage` and `audit:read`. `PATCH /api/v1/webhooks/{webhookId}`.
   */
  update(input: WebhooksUpdateParams, options?: RequestOptions): Promise<Answer<Webhook>> {
    return this.#rest.request<Webhook>({"method":"PATCH","path":"/api/v1/webhooks/{webhookId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Deletes a webhook with its deliveries.
   *
   * Requires `integration:manage`. `DELETE /api/v1/webhooks/{webhookId}`.
   */
  delete(input: WebhooksDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/webhooks/{webhookId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Sends an entry of the type `webhook.tested` to the endpoint, once, and returns the result. Works for disabled webhooks, too.
   *
   * Requires `integration:manage`. `POST /api/v1/webhooks/{webhookId}/test`.
   */
  test(input: WebhooksTestParams, options?: RequestOptions): Promise<Answer<WebhookDelivery>> {
    return this.#rest.request<WebhookDelivery>({"method":"POST","path":"/api/v1/webhooks/{webhookId}/test","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Replaces the secret of a webhook. For 24 hours, deliveries are signed with the previous secret, too, so that the endpoint can change over without a
   * failure.
   *
   * Requires `integration:manage`. `POST /api/v1/webhooks/{webhookId}/rotate-secret`.
   */
  rotateSecret(input: WebhooksRotateSecretParams, options?: RequestOptions): Promise<Answer<WebhookWithSecret>> {
    return this.#rest.request<WebhookWithSecret>({"method":"POST","path":"/api/v1/webhooks/{webhookId}/rotate-secret","body":"json"}, input, options);
  }

  /**
   * Lists the deliveries of the last 30 days, newest first.
   *
   * Requires `integration:manage`. `GET /api/v1/webhooks/{webhookId}/deliveries`.
   */
  listDeliveries(input: WebhooksListDeliveriesParams, options?: RequestOptions): RestPages<WebhookDeliveryPage, WebhookDelivery> {
    return this.#rest.pages<WebhookDeliveryPage, WebhookDelivery>({"method":"GET","path":"/api/v1/webhooks/{webhookId}/deliveries","body":"json","query":["limit","cursor","state"]}, input, options);
  }

  /**
   * Sends a delivery again at once, whatever its state is, and returns the result. If a pending delivery fails, the gateway tries again as
   * planned. Fails with `NOT_FOUND` while the entry's session is private.
   *
   * Requires `integration:manage`. `POST /api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver`.
   */
  redeliver(input: WebhooksRedeliverParams, options?: RequestOptions): Promise<Answer<WebhookDelivery>> {
    return this.#rest.request<WebhookDelivery>({"method":"POST","path":"/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class TenantsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the tenants, including those that a token has created.
   *
   * `GET /api/v1/tenants`.
   */
  list(input: TenantsListParams = {}, options?: RequestOptions): RestPages<TenantPage, Tenant> {
    return this.#rest.pages<TenantPage, Tenant>({"method":"GET","path":"/api/v1/tenants","body":"json","query":["limit","cursor","state"]}, input, options);
  }

  /**
   * Creates a tenant without members. Fails with `CONFLICT` if a tenant has or had the ID, in whatever case.
   *
   * `POST /api/v1/tenants`.
   */
  create(input: TenantsCreateParams, options?: RequestOptions): Promise<Answer<Tenant>> {
    return this.#rest.request<Tenant>({"method":"POST","path":"/api/v1/tenants","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns a tenant. Its `ETag` changes with its name, note and state.
   *
   * `GET /api/v1/tenants/{tenantId}`.
   */
  read(input: TenantsReadParams, options?: RequestOptions): Promise<Answer<Tenant>> {
    return this.#rest.request<Tenant>({"method":"GET","path":"/api/v1/tenants/{tenantId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/tenants/{tenantId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `active`, `suspended`, `archived` or `purged`.
   */
  wait(input: TenantsReadParams, options?: WaitOptions<Tenant>): Promise<Answer<Tenant>> {
    return this.#rest.wait<Tenant>({"method":"GET","path":"/api/v1/tenants/{tenantId}","body":"json"}, input, {"property":"state","final":["active","suspended","archived","purged"],"needsPerson":[]}, options);
  }

  /**
   * Changes the name or the note of a tenant. Fails with `CONFLICT` once a purge has started.
   *
   * `PATCH /api/v1/tenants/{tenantId}`.
   */
  update(input: TenantsUpdateParams, options?: RequestOptions): Promise<Answer<Tenant>> {
    return this.#rest.request<Tenant>({"method":"PATCH","path":"/api/v1/tenants/{tenantId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Creates the link for the first owner of a tenant, in place of earlier ones. Fails with `CONFLICT` if the tenant has members, who decide
   * themselves who joins, or if it is not active.
   *
   * `POST /api/v1/tenants/{tenantId}/invitation`.
   */
  invite(input: TenantsInviteParams, options?: RequestOptions): Promise<Answer<OwnerInvitation>> {
    return this.#rest.request<OwnerInvitation>({"method":"POST","path":"/api/v1/tenants/{tenantId}/invitation","body":"json"}, input, options);
  }

  /**
   * Suspends a tenant. Its connections close, its running turns stop, and its agents end. Jobs, automations, webhooks, integrations and
   * queued turns wait until it is resumed. Fails with `CONFLICT` once a purge has started.
   *
   * When the request returns, nothing runs in the tenant at any gateway. API keys, signed links and incoming webhooks fail like all
   * requests, and retention removes nothing. Operators can still manage tenants if their own is suspended, and `diminuendo operator invite`
   * also works for a suspended or archived tenant.
   *
   * `POST /api/v1/tenants/{tenantId}/suspend`.
   */
  suspend(input: TenantsSuspendParams, options?: RequestOptions): Promise<Answer<Tenant>> {
    return this.#rest.request<Tenant>({"method":"POST","path":"/api/v1/tenants/{tenantId}/suspend","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Resumes a suspended or archived tenant. Work that has waited continues. Fails with `CONFLICT` once a purge has started.
   *
   * `POST /api/v1/tenants/{tenantId}/resume`.
   */
  resume(input: TenantsResumeParams, options?: RequestOptions): Promise<Answer<Tenant>> {
    return this.#rest.request<Tenant>({"method":"POST","path":"/api/v1/tenants/{tenantId}/resume","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Archives a tenant. It stops like a suspended one, but its clients are asked not to retry. Fails with `CONFLICT` from the start of a
   * purge.
   *
   * `POST /api/v1/tenants/{tenantId}/archive`.
   */
  archive(input: TenantsArchiveParams, options?: RequestOptions): Promise<Answer<Tenant>> {
    return this.#rest.request<Tenant>({"method":"POST","path":"/api/v1/tenants/{tenantId}/archive","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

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
   *
   * `POST /api/v1/tenants/{tenantId}/purge`.
   */
  purge(input: TenantsPurgeParams, options?: RequestOptions): Promise<Answer<Tenant>> {
    return this.#rest.request<Tenant>({"method":"POST","path":"/api/v1/tenants/{tenantId}/purge","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Returns whether the caller is an operator.
   *
   * An invited operator who is removed from the tenant of their link loses the authority, even if they join again. Another role, or the
   * purge of that tenant, does not end it.
   *
   * Requires `session:read`. `GET /api/v1/me/operator`.
   */
  readOperatorStatus(input: TenantsReadOperatorStatusParams = {}, options?: RequestOptions): Promise<Answer<OperatorStatus>> {
    return this.#rest.request<OperatorStatus>({"method":"GET","path":"/api/v1/me/operator","body":"json"}, input, options);
  }
}

export class FlagsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns all flags.
   *
   * `GET /api/v1/flags`.
   */
  read(input: FlagsReadParams = {}, options?: RequestOptions): Promise<Answer<FlagSet>> {
    return this.#rest.request<FlagSet>({"method":"GET","path":"/api/v1/flags","body":"json"}, input, options);
  }

  /**
   * Replaces all flags. They apply at once, and connected clients receive `flags_changed`. Fails with `INVALID_MESSAGE` if two flags have
   * the same name, or if a flag is both on and off for a tenant.
   *
   * `PUT /api/v1/flags`.
   */
  write(input: FlagsWriteParams, options?: RequestOptions): Promise<Answer<FlagSet>> {
    return this.#rest.request<FlagSet>({"method":"PUT","path":"/api/v1/flags","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Returns the flags that are on for the caller's tenant.
   *
   * Requires `session:read`. `GET /api/v1/me/flags`.
   */
  readEnabled(input: FlagsReadEnabledParams = {}, options?: RequestOptions): Promise<Answer<EnabledFlags>> {
    return this.#rest.request<EnabledFlags>({"method":"GET","path":"/api/v1/me/flags","body":"json"}, input, options);
  }
}

export class GatewaysRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the running gateways.
   *
   * `GET /api/v1/gateways`.
   */
  list(input: GatewaysListParams = {}, options?: RequestOptions): RestPages<GatewayPage, GatewayStatus> {
    return this.#rest.pages<GatewayPage, GatewayStatus>({"method":"GET","path":"/api/v1/gateways","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Returns a running gateway. Fails with `NOT_FOUND` once it has ended.
   *
   * `GET /api/v1/gateways/{gatewayId}`.
   */
  read(input: GatewaysReadParams, options?: RequestOptions): Promise<Answer<GatewayStatus>> {
    return this.#rest.request<GatewayStatus>({"method":"GET","path":"/api/v1/gateways/{gatewayId}","body":"json"}, input, options);
  }

  /**
   * Shuts a gateway down after its running turns have ended. Its `/ready` fails at once, and it starts no further turn. Its clients receive
   * `server_shutdown` and resume at other gateways; without others they stay connected until the end. Turns that still run after
   * `DRAIN_TIME` end as in a shutdown. A gateway keeps running while it has `unstoredSessions`. A drain cannot be cancelled. Fails with
   * `CONFLICT` if the gateway does not answer.
   *
   * `POST /api/v1/gateways/{gatewayId}/drain`.
   */
  drain(input: GatewaysDrainParams, options?: RequestOptions): Promise<Answer<GatewayStatus>> {
    return this.#rest.request<GatewayStatus>({"method":"POST","path":"/api/v1/gateways/{gatewayId}/drain","body":"json","query":["acceptLoss"],"headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Lists the claims of the gateways.
   *
   * `GET /api/v1/claims`.
   */
  listClaims(input: GatewaysListClaimsParams = {}, options?: RequestOptions): RestPages<GatewayClaimPage, GatewayClaim> {
    return this.#rest.pages<GatewayClaimPage, GatewayClaim>({"method":"GET","path":"/api/v1/claims","body":"json","query":["limit","cursor","gatewayId","kind"]}, input, options);
  }

  /**
   * Lists the gateways that have ended recently, with those that took over from them.
   *
   * `GET /api/v1/takeovers`.
   */
  listTakeovers(input: GatewaysListTakeoversParams = {}, options?: RequestOptions): RestPages<TakeoverPage, Takeover> {
    return this.#rest.pages<TakeoverPage, Takeover>({"method":"GET","path":"/api/v1/takeovers","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Lists what other gateways have taken over from one that has ended. The list of a running gateway is empty.
   *
   * `GET /api/v1/takeovers/{gatewayId}/moves`.
   */
  listMoves(input: GatewaysListMovesParams, options?: RequestOptions): RestPages<TakeoverMovePage, TakeoverMove> {
    return this.#rest.pages<TakeoverMovePage, TakeoverMove>({"method":"GET","path":"/api/v1/takeovers/{gatewayId}/moves","body":"json","query":["limit","cursor"]}, input, options);
  }
}

export class StorageRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the disk space in use. Sizes are measured in the background and reused, so they can lag behind. No workspace is restored.
   *
   * Requires `session:read`. `GET /api/v1/storage`.
   */
  read(input: StorageReadParams = {}, options?: RequestOptions): Promise<Answer<StorageUsage>> {
    return this.#rest.request<StorageUsage>({"method":"GET","path":"/api/v1/storage","body":"json","query":["limit"]}, input, options);
  }

  /**
   * Frees the space of idle sessions. Stops their idle agents, and reduces their workspaces to what cannot be rebuilt. A workspace is
   * restored when it is needed. Turns, terminals and the background work of agents are never interrupted.
   *
   * Requires `session:archive`. `POST /api/v1/storage/free`.
   */
  free(input: StorageFreeParams, options?: RequestOptions): Promise<Answer<FreedStorage>> {
    return this.#rest.request<FreedStorage>({"method":"POST","path":"/api/v1/storage/free","body":"json","isSlow":true,"headers":{"idempotencyKey":"idempotency-key","prefer":"prefer"}}, input, options);
  }

  /**
   * Returns the disk space of all tenants.
   *
   * `GET /api/v1/storage/tenants`.
   */
  overview(input: StorageOverviewParams = {}, options?: RequestOptions): Promise<Answer<StorageOverview>> {
    return this.#rest.request<StorageOverview>({"method":"GET","path":"/api/v1/storage/tenants","body":"json","query":["limit"]}, input, options);
  }
}

export class BillingRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns the credits of the tenant.
   *
   * Requires `billing:read`. `GET /api/v1/billing/balance`.
   */
  balance(input: BillingBalanceParams = {}, options?: RequestOptions): Promise<Answer<CreditBalance>> {
    return this.#rest.request<CreditBalance>({"method":"GET","path":"/api/v1/billing/balance","body":"json"}, input, options);
  }

  /**
   * Lists the entries of the ledger, newest first.
   *
   * Requires `billing:read`. `GET /api/v1/billing/ledger`.
   */
  ledger(input: BillingLedgerParams = {}, options?: RequestOptions): RestPages<LedgerPage, LedgerEntry> {
    return this.#rest.pages<LedgerPage, LedgerEntry>({"method":"GET","path":"/api/v1/billing/ledger","body":"json","query":["limit","cursor","kind","sessionId","userId","from","to"]}, input, options);
  }

  /**
   * Downloads the ledger as CSV with a header line, oldest entry first. An apostrophe precedes what a spreadsheet would take for a formula.
   *
   * Requires `billing:read`. `GET /api/v1/billing/ledger/export`.
   */
  export(input: BillingExportParams = {}, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/api/v1/billing/ledger/export","body":"bytes","query":["kind","sessionId","userId","from","to"]}, input, options);
  }

  /**
   * Returns the total usage of turns, also of deleted sessions. Turns that failed or were stopped are included with the tokens
   * that they had used, and with their credits.
   *
   * Requires `billing:read`. `GET /api/v1/billing/usage`.
   */
  usage(input: BillingUsageParams = {}, options?: RequestOptions): RestPages<UsagePage, UsageItem> {
    return this.#rest.pages<UsagePage, UsageItem>({"method":"GET","path":"/api/v1/billing/usage","body":"json","query":["limit","cursor","by","from","to"]}, input, options);
  }

  /**
   * Returns the total usage of the caller's turns, like `GET /api/v1/billing/usage`. An API key gets that of its owner.
   *
   * Requires `billing:read_own`. `GET /api/v1/billing/usage/own`.
   */
  ownUsage(input: BillingOwnUsageParams = {}, options?: RequestOptions): RestPages<UsagePage, UsageItem> {
    return this.#rest.pages<UsagePage, UsageItem>({"method":"GET","path":"/api/v1/billing/usage/own","body":"json","query":["limit","cursor","by","from","to"]}, input, options);
  }

  /**
   * Grants credits to the tenant. From then on its turns are charged. Only operators of the gateway can do this, unless it is configured
   * with `CREDIT_GRANTS=tenant`; others get `FORBIDDEN`.
   *
   * Requires `billing:write`. `POST /api/v1/billing/grants`.
   */
  grant(input: BillingGrantParams, options?: RequestOptions): Promise<Answer<CreditGrant>> {
    return this.#rest.request<CreditGrant>({"method":"POST","path":"/api/v1/billing/grants","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns the budget.
   *
   * Requires `billing:read`. `GET /api/v1/billing/budget`.
   */
  readBudget(input: BillingReadBudgetParams = {}, options?: RequestOptions): Promise<Answer<TenantBudget>> {
    return this.#rest.request<TenantBudget>({"method":"GET","path":"/api/v1/billing/budget","body":"json"}, input, options);
  }

  /**
   * Replaces the budget. It applies at once, also to running turns when they reserve more credits. Fails with `INVALID_MESSAGE` if a new
   * or changed limit cannot hold: if no agent has a price, if its period is unknown, or if it is a soft limit above the hard one. Fails
   * with `MEMBER_NOT_FOUND` if it is for a user who is not a member. A new or changed price fails with `INVALID_MESSAGE` if its agent is
   * unknown or has a price of the operator. Stored limits and prices can always be kept or removed.
   *
   * Requires `billing:write`. `PUT /api/v1/billing/budget`.
   */
  writeBudget(input: BillingWriteBudgetParams, options?: RequestOptions): Promise<Answer<TenantBudget>> {
    return this.#rest.request<TenantBudget>({"method":"PUT","path":"/api/v1/billing/budget","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class AutomationsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the automations of the tenant, newest first.
   *
   * Requires `automation:read`. `GET /api/v1/automations`.
   */
  list(input: AutomationsListParams = {}, options?: RequestOptions): RestPages<AutomationPage, Automation> {
    return this.#rest.pages<AutomationPage, Automation>({"method":"GET","path":"/api/v1/automations","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Creates an automation. It acts for the caller, who therefore also needs `session:create` and `session:write`. Fails with `CONFLICT` if
   * the tenant has `automations` automations already.
   *
   * Requires `automation:write` and `session:create` and `session:write`. `POST /api/v1/automations`.
   */
  create(input: AutomationsCreateParams, options?: RequestOptions): Promise<Answer<Automation>> {
    return this.#rest.request<Automation>({"method":"POST","path":"/api/v1/automations","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns the times at which triggers would start runs if they were set now. Creates nothing.
   *
   * Requires `automation:read`. `POST /api/v1/automations/preview`.
   */
  preview(input: AutomationsPreviewParams, options?: RequestOptions): Promise<Answer<PlannedRuns>> {
    return this.#rest.request<PlannedRuns>({"method":"POST","path":"/api/v1/automations/preview","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Returns an automation. Its `ETag` also changes with its runs, but `If-Match` compares its settings only.
   *
   * Requires `automation:read`. `GET /api/v1/automations/{automationId}`.
   */
  read(input: AutomationsReadParams, options?: RequestOptions): Promise<Answer<Automation>> {
    return this.#rest.request<Automation>({"method":"GET","path":"/api/v1/automations/{automationId}","body":"json"}, input, options);
  }

  /**
   * Updates an automation of the caller. Nobody else can, because it acts for its creator. Runs that have started are not affected.
   *
   * Requires `automation:write` and `session:create` and `session:write`. `PATCH /api/v1/automations/{automationId}`.
   */
  update(input: AutomationsUpdateParams, options?: RequestOptions): Promise<Answer<Automation>> {
    return this.#rest.request<Automation>({"method":"PATCH","path":"/api/v1/automations/{automationId}","body":"json","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match"}}, input, options);
  }

  /**
   * Deletes an automation with its runs, and stops those that have not ended. For automations of others, requires `automation:manage`.
   *
   * Requires `automation:write`. `DELETE /api/v1/automations/{automationId}`.
   */
  delete(input: AutomationsDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/automations/{automationId}","body":"none","headers":{"ifMatch":"if-match","ifNoneMatch":"if-none-match","idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }

  /**
   * Starts a run of an automation of the caller, even if it is paused. The policy `overlap` applies.
   *
   * Requires `automation:write` and `session:create` and `session:write`. `POST /api/v1/automations/{automationId}/run`.
   */
  run(input: AutomationsRunParams, options?: RequestOptions): Promise<Answer<RecordedRun>> {
    return this.#rest.request<RecordedRun>({"method":"POST","path":"/api/v1/automations/{automationId}/run","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }

  /**
   * Pauses an automation: its triggers start no runs, and queued runs wait until it is resumed. Runs that have started continue. For
   * automations of others, requires `automation:manage`.
   *
   * Requires `automation:write`. `POST /api/v1/automations/{automationId}/pause`.
   */
  pause(input: AutomationsPauseParams, options?: RequestOptions): Promise<Answer<Automation>> {
    return this.#rest.request<Automation>({"method":"POST","path":"/api/v1/automations/{automationId}/pause","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Resumes a paused automation of the caller, with its queued runs. Runs that were due in the meantime are not made up for.
   *
   * Requires `automation:write` and `session:create` and `session:write`. `POST /api/v1/automations/{automationId}/resume`.
   */
  resume(input: AutomationsResumeParams, options?: RequestOptions): Promise<Answer<Automation>> {
    return this.#rest.request<Automation>({"method":"POST","path":"/api/v1/automations/{automationId}/resume","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Replaces the secret in `webhookUrl` of an automation of the caller. The previous URL stops working at once. The response is not stored, so a
   * repeated request replaces the secret again.
   *
   * Requires `automation:write` and `session:create` and `session:write`. `POST /api/v1/automations/{automationId}/rotate-url`.
   */
  rotateUrl(input: AutomationsRotateUrlParams, options?: RequestOptions): Promise<Answer<Automation>> {
    return this.#rest.request<Automation>({"method":"POST","path":"/api/v1/automations/{automationId}/rotate-url","body":"json"}, input, options);
  }

  /**
   * Returns the times at which an automation will run next, as if it were active. Events and webhooks have no planned times.
   *
   * Requires `automation:read`. `GET /api/v1/automations/{automationId}/next`.
   */
  next(input: AutomationsNextParams, options?: RequestOptions): Promise<Answer<PlannedRuns>> {
    return this.#rest.request<PlannedRuns>({"method":"GET","path":"/api/v1/automations/{automationId}/next","body":"json","query":["count"]}, input, options);
  }

  /**
   * Lists the runs of an automation, newest first. The gateway keeps the last 1000.
   *
   * Requires `automation:read`. `GET /api/v1/automations/{automationId}/runs`.
   */
  runs(input: AutomationsRunsParams, options?: RequestOptions): RestPages<RecordedRunPage, RecordedRun> {
    return this.#rest.pages<RecordedRunPage, RecordedRun>({"method":"GET","path":"/api/v1/automations/{automationId}/runs","body":"json","query":["limit","cursor"]}, input, options);
  }
}

export class AutomationRunsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Returns a run.
   *
   * Requires `automation:read`. `GET /api/v1/automation-runs/{runId}`.
   */
  read(input: AutomationRunsReadParams, options?: RequestOptions): Promise<Answer<RecordedRun>> {
    return this.#rest.request<RecordedRun>({"method":"GET","path":"/api/v1/automation-runs/{runId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/automation-runs/{runId}` until the work has ended, and returns it.
   *
   * The work has ended if `status` is `succeeded`, `failed`, `cancelled`, `skipped` or `missed`.
   * A wait also ends for a person, if `status` is `waiting` or `needsPerson` is true.
   */
  wait(input: AutomationRunsReadParams, options?: WaitOptions<RecordedRun>): Promise<Answer<RecordedRun>> {
    return this.#rest.wait<RecordedRun>({"method":"GET","path":"/api/v1/automation-runs/{runId}","body":"json"}, input, {"property":"status","final":["succeeded","failed","cancelled","skipped","missed"],"needsPerson":["waiting"]}, options);
  }

  /**
   * Cancels a run, and stops its turn. Fails with `INVALID_STATE` if the run has ended. For automations of others, requires
   * `automation:manage`.
   *
   * Requires `automation:write`. `POST /api/v1/automation-runs/{runId}/cancel`.
   */
  cancel(input: AutomationRunsCancelParams, options?: RequestOptions): Promise<Answer<RecordedRun>> {
    return this.#rest.request<RecordedRun>({"method":"POST","path":"/api/v1/automation-runs/{runId}/cancel","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }

  /**
   * Adds a run that repeats a failed, cancelled or skipped one, with its input and the current settings of the automation. It starts even if
   * the automation is paused. A workflow keeps the steps that have succeeded, unless they were changed. Only the creator of the automation
   * can repeat a run. Fails with `INVALID_STATE` if the run is not `retryable`, and with `RATE_LIMITED` if the queue is full.
   *
   * Requires `automation:write` and `session:create` and `session:write`. `POST /api/v1/automation-runs/{runId}/retry`.
   */
  retry(input: AutomationRunsRetryParams, options?: RequestOptions): Promise<Answer<RecordedRun>> {
    return this.#rest.request<RecordedRun>({"method":"POST","path":"/api/v1/automation-runs/{runId}/retry","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[202]}, input, options);
  }
}

export class AutomationRunStepsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Approves or rejects a step that waits for a decision. Everybody with `automation:write` can decide. Fails with `INVALID_STATE` if the step
   * does not wait.
   *
   * Requires `automation:write`. `POST /api/v1/automation-runs/{runId}/steps/{step}/decide`.
   */
  decide(input: AutomationRunStepsDecideParams, options?: RequestOptions): Promise<Answer<RecordedRun>> {
    return this.#rest.request<RecordedRun>({"method":"POST","path":"/api/v1/automation-runs/{runId}/steps/{step}/decide","body":"json","headers":{"idempotencyKey":"idempotency-key"}}, input, options);
  }
}

export class ExportsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the exports of the caller, newest first.
   *
   * Requires `session:read`. `GET /api/v1/exports`.
   */
  list(input: ExportsListParams = {}, options?: RequestOptions): RestPages<ExportPage, Export> {
    return this.#rest.pages<ExportPage, Export>({"method":"GET","path":"/api/v1/exports","body":"json","query":["limit","cursor"]}, input, options);
  }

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
   *
   * Requires `session:read`. `POST /api/v1/exports`.
   */
  create(input: ExportsCreateParams, options?: RequestOptions): Promise<Answer<Export>> {
    return this.#rest.request<Export>({"method":"POST","path":"/api/v1/exports","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns an export with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user.
   *
   * Requires `session:read`. `GET /api/v1/exports/{exportId}`.
   */
  read(input: ExportsReadParams, options?: RequestOptions): Promise<Answer<Export>> {
    return this.#rest.request<Export>({"method":"GET","path":"/api/v1/exports/{exportId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/exports/{exportId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `done`, `failed` or `cancelled`.
   */
  wait(input: ExportsReadParams, options?: WaitOptions<Export>): Promise<Answer<Export>> {
    return this.#rest.wait<Export>({"method":"GET","path":"/api/v1/exports/{exportId}","body":"json"}, input, {"property":"state","final":["done","failed","cancelled"],"needsPerson":[]}, options);
  }

  /**
   * Lists the items that an export has left out, at most `transferProblems`. The list is empty until the export is done.
   *
   * Requires `session:read`. `GET /api/v1/exports/{exportId}/problems`.
   */
  problems(input: ExportsProblemsParams, options?: RequestOptions): RestPages<TransferProblemPage, TransferProblem> {
    return this.#rest.pages<TransferProblemPage, TransferProblem>({"method":"GET","path":"/api/v1/exports/{exportId}/problems","body":"json","query":["limit","cursor"]}, input, options);
  }
}

export class ImportsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the imports of the caller, newest first.
   *
   * Requires `session:read`. `GET /api/v1/imports`.
   */
  list(input: ImportsListParams = {}, options?: RequestOptions): RestPages<ImportPage, Import> {
    return this.#rest.pages<ImportPage, Import>({"method":"GET","path":"/api/v1/imports","body":"json","query":["limit","cursor"]}, input, options);
  }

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
   *
   * Requires `session:create`. `POST /api/v1/imports`.
   */
  create(input: ImportsCreateParams, options?: RequestOptions): Promise<Answer<Import>> {
    return this.#rest.request<Import>({"method":"POST","path":"/api/v1/imports","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns an import with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user.
   *
   * Requires `session:read`. `GET /api/v1/imports/{importId}`.
   */
  read(input: ImportsReadParams, options?: RequestOptions): Promise<Answer<Import>> {
    return this.#rest.request<Import>({"method":"GET","path":"/api/v1/imports/{importId}","body":"json"}, input, options);
  }

  /**
   * Repeats `GET /api/v1/imports/{importId}` until the work has ended, and returns it.
   *
   * The work has ended if `state` is `done`, `failed` or `cancelled`.
   */
  wait(input: ImportsReadParams, options?: WaitOptions<Import>): Promise<Answer<Import>> {
    return this.#rest.wait<Import>({"method":"GET","path":"/api/v1/imports/{importId}","body":"json"}, input, {"property":"state","final":["done","failed","cancelled"],"needsPerson":[]}, options);
  }

  /**
   * Lists the bad entries and the warnings of an import, at most `transferProblems`. The list is empty until the import is done.
   *
   * Requires `session:read`. `GET /api/v1/imports/{importId}/problems`.
   */
  problems(input: ImportsProblemsParams, options?: RequestOptions): RestPages<TransferProblemPage, TransferProblem> {
    return this.#rest.pages<TransferProblemPage, TransferProblem>({"method":"GET","path":"/api/v1/imports/{importId}/problems","body":"json","query":["limit","cursor"]}, input, options);
  }
}

export class GithubRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Lists the repositories that the tenant's token or GitHub App has access to, those with the latest pushes first.
   *
   * Requires `session:create`. `GET /api/v1/github/repositories`.
   */
  repositories(input: GithubRepositoriesParams = {}, options?: RequestOptions): RestPages<GithubRepositoryPage, GithubRepository> {
    return this.#rest.pages<GithubRepositoryPage, GithubRepository>({"method":"GET","path":"/api/v1/github/repositories","body":"json","query":["limit","cursor","query"]}, input, options);
  }

  /**
   * Lists the branches of a repository.
   *
   * Requires `session:create`. `GET /api/v1/github/repositories/{owner}/{repository}/branches`.
   */
  branches(input: GithubBranchesParams, options?: RequestOptions): RestPages<GithubBranchPage, GithubBranch> {
    return this.#rest.pages<GithubBranchPage, GithubBranch>({"method":"GET","path":"/api/v1/github/repositories/{owner}/{repository}/branches","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Lists the issues of a repository, the newest first.
   *
   * Requires `session:create`. `GET /api/v1/github/repositories/{owner}/{repository}/issues`.
   */
  issues(input: GithubIssuesParams, options?: RequestOptions): RestPages<GithubIssuePage, GithubIssue> {
    return this.#rest.pages<GithubIssuePage, GithubIssue>({"method":"GET","path":"/api/v1/github/repositories/{owner}/{repository}/issues","body":"json","query":["limit","cursor","state"]}, input, options);
  }

  /**
   * Creates an issue.
   *
   * Requires `session:write`. `POST /api/v1/github/repositories/{owner}/{repository}/issues`.
   */
  createIssue(input: GithubCreateIssueParams, options?: RequestOptions): Promise<Answer<GithubIssue>> {
    return this.#rest.request<GithubIssue>({"method":"POST","path":"/api/v1/github/repositories/{owner}/{repository}/issues","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Returns an issue.
   *
   * Requires `session:create`. `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}`.
   */
  issue(input: GithubIssueParams, options?: RequestOptions): Promise<Answer<GithubIssue>> {
    return this.#rest.request<GithubIssue>({"method":"GET","path":"/api/v1/github/repositories/{owner}/{repository}/issues/{number}","body":"json"}, input, options);
  }

  /**
   * Lists the comments on an issue or pull request, the oldest first.
   *
   * Requires `session:create`. `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`.
   */
  comments(input: GithubCommentsParams, options?: RequestOptions): RestPages<GithubCommentPage, GithubComment> {
    return this.#rest.pages<GithubCommentPage, GithubComment>({"method":"GET","path":"/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Comments on an issue or pull request.
   *
   * Requires `session:write`. `POST /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`.
   */
  comment(input: GithubCommentParams, options?: RequestOptions): Promise<Answer<GithubComment>> {
    return this.#rest.request<GithubComment>({"method":"POST","path":"/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }

  /**
   * Lists the pull requests of a repository, the newest first.
   *
   * Requires `session:create`. `GET /api/v1/github/repositories/{owner}/{repository}/pull-requests`.
   */
  pullRequests(input: GithubPullRequestsParams, options?: RequestOptions): RestPages<GithubPullRequestPage, GithubPullRequest> {
    return this.#rest.pages<GithubPullRequestPage, GithubPullRequest>({"method":"GET","path":"/api/v1/github/repositories/{owner}/{repository}/pull-requests","body":"json","query":["limit","cursor","state"]}, input, options);
  }

  /**
   * Creates a pull request from a branch that is at GitHub.
   *
   * Requires `session:write`. `POST /api/v1/github/repositories/{owner}/{repository}/pull-requests`.
   */
  createPullRequest(input: GithubCreatePullRequestParams, options?: RequestOptions): Promise<Answer<GithubPullRequest>> {
    return this.#rest.request<GithubPullRequest>({"method":"POST","path":"/api/v1/github/repositories/{owner}/{repository}/pull-requests","body":"json","headers":{"idempotencyKey":"idempotency-key"},"statuses":[201]}, input, options);
  }
}

export class PairedDevicesRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Creates a link that pairs a device. Opens a second loopback port, which rejects every request without the cookie of a paired device.
   * Fails with `INVALID_STATE` if the gateway runs without `OWNER_ONLY`, or if the tunnel does not lead to that port; the message then names
   * the port. A paired device cannot call it.
   *
   * `POST /api/v1/paired-devices/links`.
   */
  createLink(input: PairedDevicesCreateLinkParams, options?: RequestOptions): Promise<Answer<PairingLink>> {
    return this.#rest.request<PairingLink>({"method":"POST","path":"/api/v1/paired-devices/links","body":"json"}, input, options);
  }

  /**
   * Lists the paired devices, oldest first.
   *
   * `GET /api/v1/paired-devices`.
   */
  list(input: PairedDevicesListParams = {}, options?: RequestOptions): RestPages<PairedDevicePage, PairedDevice> {
    return this.#rest.pages<PairedDevicePage, PairedDevice>({"method":"GET","path":"/api/v1/paired-devices","body":"json","query":["limit","cursor"]}, input, options);
  }

  /**
   * Revokes a paired device. Closes its connections, ends its push messages, and stops what it has started:
   * - the turns that it has sent, steered or edited, also queued ones
   * - the terminals that it has opened or typed into
   * - its landings, reviews, comparisons, automatic merges and runs of automations, also runs whose step it has approved
   *
   * The automations that it has created, changed or resumed are paused, and their runs are cancelled.
   *
   * `DELETE /api/v1/paired-devices/{pairedDeviceId}`.
   */
  delete(input: PairedDevicesDeleteParams, options?: RequestOptions): Promise<Answer<null>> {
    return this.#rest.request<null>({"method":"DELETE","path":"/api/v1/paired-devices/{pairedDeviceId}","body":"none","headers":{"idempotencyKey":"idempotency-key"},"statuses":[204]}, input, options);
  }
}

export class OperationsRest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

  /**
   * Liveness probe. Does not check dependencies.
   *
   * `GET /health`.
   */
  health(input: OperationsHealthParams = {}, options?: RequestOptions): Promise<Answer<Health>> {
    return this.#rest.request<Health>({"method":"GET","path":"/health","body":"json"}, input, options);
  }

  /**
   * Readiness probe. Reports the status and latency of each dependency. The HTTP status is 503 if a required dependency is
   * unavailable.
   *
   * `GET /ready`.
   */
  ready(input: OperationsReadyParams = {}, options?: RequestOptions): Promise<Answer<Readiness>> {
    return this.#rest.request<Readiness>({"method":"GET","path":"/ready","body":"json","statuses":[200,503]}, input, options);
  }

  /**
   * Returns metrics in the Prometheus text format.
   *
   * `GET /metrics`.
   */
  metrics(input: OperationsMetricsParams = {}, options?: RequestOptions): Promise<Answer<Response>> {
    return this.#rest.request<Response>({"method":"GET","path":"/metrics","body":"bytes"}, input, options);
  }

  /**
   * Returns the OpenAPI document of this API.
   *
   * `GET /api/v1/openapi.json`.
   */
  openapi(input: OperationsOpenapiParams = {}, options?: RequestOptions): Promise<Answer<Record<string, unknown>>> {
    return this.#rest.request<Record<string, unknown>>({"method":"GET","path":"/api/v1/openapi.json","body":"json"}, input, options);
  }
}

/** Endpoints that stream events. */
export const EVENT_STREAM_ROUTES = {
  auditList: {"method":"GET","path":"/api/v1/audit","body":"json","query":["limit","cursor","type","subject","actor","from","to","search","order","diff"],"headers":{"lastEventId":"last-event-id"}},
  journalList: {"method":"GET","path":"/api/v1/journal","body":"json","query":["limit","cursor","type","subject","actor","from","to","order"],"headers":{"lastEventId":"last-event-id"}},
  sessionsEvents: {"method":"GET","path":"/api/v1/sessions/{sessionId}/events","body":"json","query":["limit","cursor","afterSeq","epoch"],"headers":{"lastEventId":"last-event-id"}},
  activityList: {"method":"GET","path":"/api/v1/activity","body":"json","query":["limit","cursor","waiting","recent"]},
  roomsEvents: {"method":"GET","path":"/api/v1/rooms/{roomId}/events","body":"json","query":["limit","cursor","event","order","afterSeq","epoch","roomToken"],"headers":{"lastEventId":"last-event-id"}},
} as const;

/** All endpoints by resource. */
export class RestResources {
  readonly audit: AuditRest;
  readonly journal: JournalRest;
  readonly sessions: SessionsRest;
  readonly preparedSession: PreparedSessionRest;
  readonly turns: TurnsRest;
  readonly activity: ActivityRest;
  readonly agUiThreads: AgUiThreadsRest;
  readonly agUi: AgUiRest;
  readonly mcp: McpRest;
  readonly sessionInvitations: SessionInvitationsRest;
  readonly privateSessions: PrivateSessionsRest;
  readonly sessionQueue: SessionQueueRest;
  readonly sessionPauses: SessionPausesRest;
  readonly limitChoices: LimitChoicesRest;
  readonly sessionSettings: SessionSettingsRest;
  readonly sessionValues: SessionValuesRest;
  readonly sessionFiles: SessionFilesRest;
  readonly sessionFolders: SessionFoldersRest;
  readonly sessionRewinds: SessionRewindsRest;
  readonly sessionConversations: SessionConversationsRest;
  readonly sessionPreviews: SessionPreviewsRest;
  readonly sessionProcesses: SessionProcessesRest;
  readonly repositories: RepositoriesRest;
  readonly folders: FoldersRest;
  readonly repositorySetups: RepositorySetupsRest;
  readonly permissionRules: PermissionRulesRest;
  readonly sessionHostGrants: SessionHostGrantsRest;
  readonly hostGrants: HostGrantsRest;
  readonly sessionChanges: SessionChangesRest;
  readonly sessionCommits: SessionCommitsRest;
  readonly sessionDrafts: SessionDraftsRest;
  readonly sessionBranch: SessionBranchRest;
  readonly sessionDiscards: SessionDiscardsRest;
  readonly sessionDeliveryWays: SessionDeliveryWaysRest;
  readonly sessionPullRequests: SessionPullRequestsRest;
  readonly sessionBranchNames: SessionBranchNamesRest;
  readonly comparisons: ComparisonsRest;
  readonly reviews: ReviewsRest;
  readonly sessionTests: SessionTestsRest;
  readonly landings: LandingsRest;
  readonly files: FilesRest;
  readonly fileLinks: FileLinksRest;
  readonly uploads: UploadsRest;
  readonly agents: AgentsRest;
  readonly agentSignIns: AgentSignInsRest;
  readonly agentPrograms: AgentProgramsRest;
  readonly modelLists: ModelListsRest;
  readonly sessionMcpServers: SessionMcpServersRest;
  readonly agentMcpServers: AgentMcpServersRest;
  readonly mcpServers: McpServersRest;
  readonly mcpConnections: McpConnectionsRest;
  readonly me: MeRest;
  readonly users: UsersRest;
  readonly members: MembersRest;
  readonly notifications: NotificationsRest;
  readonly inbox: InboxRest;
  readonly tenantSettings: TenantSettingsRest;
  readonly retention: RetentionRest;
  readonly projects: ProjectsRest;
  readonly rooms: RoomsRest;
  readonly roomTokens: RoomTokensRest;
  readonly apiKeys: ApiKeysRest;
  readonly roles: RolesRest;
  readonly jobs: JobsRest;
  readonly skills: SkillsRest;
  readonly search: SearchRest;
  readonly signInProviders: SignInProvidersRest;
  readonly directories: DirectoriesRest;
  readonly credentials: CredentialsRest;
  readonly personalCredentials: PersonalCredentialsRest;
  readonly personalSignIns: PersonalSignInsRest;
  readonly personalSignedInAgents: PersonalSignedInAgentsRest;
  readonly signedInAgents: SignedInAgentsRest;
  readonly invitations: InvitationsRest;
  readonly integrations: IntegrationsRest;
  readonly webhooks: WebhooksRest;
  readonly tenants: TenantsRest;
  readonly flags: FlagsRest;
  readonly gateways: GatewaysRest;
  readonly storage: StorageRest;
  readonly billing: BillingRest;
  readonly automations: AutomationsRest;
  readonly automationRuns: AutomationRunsRest;
  readonly automationRunSteps: AutomationRunStepsRest;
  readonly exports: ExportsRest;
  readonly imports: ImportsRest;
  readonly github: GithubRest;
  readonly pairedDevices: PairedDevicesRest;
  readonly operations: OperationsRest;

  constructor(rest: RestCaller) {
    this.audit = new AuditRest(rest);
    this.journal = new JournalRest(rest);
    this.sessions = new SessionsRest(rest);
    this.preparedSession = new PreparedSessionRest(rest);
    this.turns = new TurnsRest(rest);
    this.activity = new ActivityRest(rest);
    this.agUiThreads = new AgUiThreadsRest(rest);
    this.agUi = new AgUiRest(rest);
    this.mcp = new McpRest(rest);
    this.sessionInvitations = new SessionInvitationsRest(rest);
    this.privateSessions = new PrivateSessionsRest(rest);
    this.sessionQueue = new SessionQueueRest(rest);
    this.sessionPauses = new SessionPausesRest(rest);
    this.limitChoices = new LimitChoicesRest(rest);
    this.sessionSettings = new SessionSettingsRest(rest);
    this.sessionValues = new SessionValuesRest(rest);
    this.sessionFiles = new SessionFilesRest(rest);
    this.sessionFolders = new SessionFoldersRest(rest);
    this.sessionRewinds = new SessionRewindsRest(rest);
    this.sessionConversations = new SessionConversationsRest(rest);
    this.sessionPreviews = new SessionPreviewsRest(rest);
    this.sessionProcesses = new SessionProcessesRest(rest);
    this.repositories = new RepositoriesRest(rest);
    this.folders = new FoldersRest(rest);
    this.repositorySetups = new RepositorySetupsRest(rest);
    this.permissionRules = new PermissionRulesRest(rest);
    this.sessionHostGrants = new SessionHostGrantsRest(rest);
    this.hostGrants = new HostGrantsRest(rest);
    this.sessionChanges = new SessionChangesRest(rest);
    this.sessionCommits = new SessionCommitsRest(rest);
    this.sessionDrafts = new SessionDraftsRest(rest);
    this.sessionBranch = new SessionBranchRest(rest);
    this.sessionDiscards = new SessionDiscardsRest(rest);
    this.sessionDeliveryWays = new SessionDeliveryWaysRest(rest);
    this.sessionPullRequests = new SessionPullRequestsRest(rest);
    this.sessionBranchNames = new SessionBranchNamesRest(rest);
    this.comparisons = new ComparisonsRest(rest);
    this.reviews = new ReviewsRest(rest);
    this.sessionTests = new SessionTestsRest(rest);
    this.landings = new LandingsRest(rest);
    this.files = new FilesRest(rest);
    this.fileLinks = new FileLinksRest(rest);
    this.uploads = new UploadsRest(rest);
    this.agents = new AgentsRest(rest);
    this.agentSignIns = new AgentSignInsRest(rest);
    this.agentPrograms = new AgentProgramsRest(rest);
    this.modelLists = new ModelListsRest(rest);
    this.sessionMcpServers = new SessionMcpServersRest(rest);
    this.agentMcpServers = new AgentMcpServersRest(rest);
    this.mcpServers = new McpServersRest(rest);
    this.mcpConnections = new McpConnectionsRest(rest);
    this.me = new MeRest(rest);
    this.users = new UsersRest(rest);
    this.members = new MembersRest(rest);
    this.notifications = new NotificationsRest(rest);
    this.inbox = new InboxRest(rest);
    this.tenantSettings = new TenantSettingsRest(rest);
    this.retention = new RetentionRest(rest);
    this.projects = new ProjectsRest(rest);
    this.rooms = new RoomsRest(rest);
    this.roomTokens = new RoomTokensRest(rest);
    this.apiKeys = new ApiKeysRest(rest);
    this.roles = new RolesRest(rest);
    this.jobs = new JobsRest(rest);
    this.skills = new SkillsRest(rest);
    this.search = new SearchRest(rest);
    this.signInProviders = new SignInProvidersRest(rest);
    this.directories = new DirectoriesRest(rest);
    this.credentials = new CredentialsRest(rest);
    this.personalCredentials = new PersonalCredentialsRest(rest);
    this.personalSignIns = new PersonalSignInsRest(rest);
    this.personalSignedInAgents = new PersonalSignedInAgentsRest(rest);
    this.signedInAgents = new SignedInAgentsRest(rest);
    this.invitations = new InvitationsRest(rest);
    this.integrations = new IntegrationsRest(rest);
    this.webhooks = new WebhooksRest(rest);
    this.tenants = new TenantsRest(rest);
    this.flags = new FlagsRest(rest);
    this.gateways = new GatewaysRest(rest);
    this.storage = new StorageRest(rest);
    this.billing = new BillingRest(rest);
    this.automations = new AutomationsRest(rest);
    this.automationRuns = new AutomationRunsRest(rest);
    this.automationRunSteps = new AutomationRunStepsRest(rest);
    this.exports = new ExportsRest(rest);
    this.imports = new ImportsRest(rest);
    this.github = new GithubRest(rest);
    this.pairedDevices = new PairedDevicesRest(rest);
    this.operations = new OperationsRest(rest);
  }
}
