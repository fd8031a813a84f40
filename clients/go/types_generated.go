// Code generated from spec/main.tsp by `npm run generate`. DO NOT EDIT.

package diminuendo

import (
	"encoding/json"
	"reflect"
	"time"
)

const heartbeatInterval = 30000 * time.Millisecond

var retryableCodes = []string{"AUTH_RATE_LIMITED", "RATE_LIMITED", "TURN_IN_PROGRESS", "OBJECTS_UNAVAILABLE", "QUEUE_FULL", "TURN_TIMED_OUT", "AGENT_UNAVAILABLE", "AGENT_FAILED", "UPSTREAM_TIMEOUT", "GATEWAY_RESTARTED", "ROOM_FULL", "TENANT_SUSPENDED", "INTEGRATION_UNAVAILABLE", "CONFIG_UNAVAILABLE", "SLOW_CONSUMER", "SHUTTING_DOWN", "OWNER_UNAVAILABLE", "INTERNAL"}

var unions = map[reflect.Type][]variant{
	reflect.TypeFor[AuditStreamEvent](): {
		{"specversion", "1.0", (*AuditEntry)(nil)},
		{"type", "server_shutdown", (*ServerShutdown)(nil)},
	},
	reflect.TypeFor[JournalStreamEvent](): {
		{"specversion", "1.0", (*JournalEntry)(nil)},
		{"type", "server_shutdown", (*ServerShutdown)(nil)},
	},
	reflect.TypeFor[Attachment](): {
		{"data", "", (*InlineAttachment)(nil)},
		{"fileId", "", (*FileAttachment)(nil)},
	},
	reflect.TypeFor[ToolContent](): {
		{"type", "text", (*TextBlock)(nil)},
		{"type", "diff", (*DiffBlock)(nil)},
		{"type", "terminal", (*TerminalBlock)(nil)},
	},
	reflect.TypeFor[DurableEvent](): {
		{"type", "question_requested", (*QuestionRequested)(nil)},
		{"type", "permission_requested", (*PermissionRequested)(nil)},
		{"type", "plan.updated", (*PlanUpdated)(nil)},
		{"type", "turn_started", (*TurnStarted)(nil)},
		{"type", "turn_stopped", (*TurnStopped)(nil)},
		{"type", "steered", (*Steered)(nil)},
		{"type", "question_answered", (*QuestionAnswered)(nil)},
		{"type", "approval_resolved", (*ApprovalResolved)(nil)},
		{"type", "file_restored", (*FileRestored)(nil)},
		{"type", "session_rewound", (*SessionRewound)(nil)},
		{"type", "conversation.started", (*ConversationStarted)(nil)},
		{"type", "session_state", (*SessionState)(nil)},
		{"type", "queue.updated", (*QueueUpdated)(nil)},
		{"type", "settings.updated", (*SettingsUpdated)(nil)},
		{"type", "text_delta", (*TextDelta)(nil)},
		{"type", "turn_complete", (*TurnComplete)(nil)},
		{"type", "turn_error", (*TurnError)(nil)},
		{"type", "thinking.start", (*ThinkingStart)(nil)},
		{"type", "thinking.progress", (*ThinkingProgress)(nil)},
		{"type", "thinking.complete", (*ThinkingComplete)(nil)},
		{"type", "tool_call_start", (*ToolCallStart)(nil)},
		{"type", "tool_call_delta", (*ToolCallDelta)(nil)},
		{"type", "tool_call", (*ToolCall)(nil)},
		{"type", "tool_call_update", (*ToolCallUpdate)(nil)},
		{"type", "tool_result", (*ToolResult)(nil)},
		{"type", "tool_error", (*ToolError)(nil)},
		{"type", "terminal.stream", (*TerminalStream)(nil)},
		{"type", "terminal.complete", (*TerminalComplete)(nil)},
		{"type", "sandbox.provisioning", (*SandboxProvisioning)(nil)},
		{"type", "sandbox.init", (*SandboxInit)(nil)},
		{"type", "sandbox.removed", (*SandboxRemoved)(nil)},
		{"type", "commands.updated", (*CommandsUpdated)(nil)},
		{"type", "usage.updated", (*UsageUpdated)(nil)},
		{"type", "file_changed", (*FileChanged)(nil)},
		{"type", "file_saved", (*FileSaved)(nil)},
		{"type", "files_skipped", (*FilesSkipped)(nil)},
		{"type", "checkpoint.created", (*CheckpointCreated)(nil)},
		{"type", "checkpoint.failed", (*CheckpointFailed)(nil)},
		{"type", "files_lost", (*FilesLost)(nil)},
		{"type", "files_unstored", (*FilesUnstored)(nil)},
		{"type", "files_stored", (*FilesStored)(nil)},
		{"type", "changes.discarded", (*ChangesDiscarded)(nil)},
		{"type", "changes.restored", (*ChangesRestored)(nil)},
		{"type", "commit.created", (*CommitCreated)(nil)},
		{"type", "branch.updated", (*BranchUpdated)(nil)},
		{"type", "commit.delivered", (*CommitDelivered)(nil)},
		{"type", "pull_request.updated", (*PullRequestUpdated)(nil)},
		{"type", "process.started", (*ProcessStarted)(nil)},
		{"type", "process.output", (*ProcessOutput)(nil)},
		{"type", "process.exited", (*ProcessExited)(nil)},
		{"type", "agent.notice", (*AgentNotice)(nil)},
		{"type", "agent.retrying", (*AgentRetrying)(nil)},
		{"type", "agent.starting", (*AgentStarting)(nil)},
		{"type", "context.restored", (*ContextRestored)(nil)},
		{"type", "subagent.text", (*SubagentText)(nil)},
		{"type", "sandbox.limit_exceeded", (*SandboxLimitExceeded)(nil)},
		{"type", "mcp_server.failed", (*MCPServerFailed)(nil)},
		{"type", "comparison.updated", (*ComparisonUpdated)(nil)},
		{"type", "review.updated", (*ReviewUpdated)(nil)},
		{"type", "tests.updated", (*TestsUpdated)(nil)},
		{"type", "landing.updated", (*LandingUpdated)(nil)},
	},
	reflect.TypeFor[PendingRequest](): {
		{"type", "question_requested", (*QuestionRequested)(nil)},
		{"type", "permission_requested", (*PermissionRequested)(nil)},
	},
	reflect.TypeFor[SessionStreamEvent](): {
		{"type", "state_snapshot", (*StateSnapshot)(nil)},
		{"type", "question_requested", (*QuestionRequested)(nil)},
		{"type", "permission_requested", (*PermissionRequested)(nil)},
		{"type", "plan.updated", (*PlanUpdated)(nil)},
		{"type", "turn_started", (*TurnStarted)(nil)},
		{"type", "turn_stopped", (*TurnStopped)(nil)},
		{"type", "steered", (*Steered)(nil)},
		{"type", "question_answered", (*QuestionAnswered)(nil)},
		{"type", "approval_resolved", (*ApprovalResolved)(nil)},
		{"type", "file_restored", (*FileRestored)(nil)},
		{"type", "session_rewound", (*SessionRewound)(nil)},
		{"type", "conversation.started", (*ConversationStarted)(nil)},
		{"type", "session_state", (*SessionState)(nil)},
		{"type", "queue.updated", (*QueueUpdated)(nil)},
		{"type", "settings.updated", (*SettingsUpdated)(nil)},
		{"type", "text_delta", (*TextDelta)(nil)},
		{"type", "turn_complete", (*TurnComplete)(nil)},
		{"type", "turn_error", (*TurnError)(nil)},
		{"type", "thinking.start", (*ThinkingStart)(nil)},
		{"type", "thinking.progress", (*ThinkingProgress)(nil)},
		{"type", "thinking.complete", (*ThinkingComplete)(nil)},
		{"type", "tool_call_start", (*ToolCallStart)(nil)},
		{"type", "tool_call_delta", (*ToolCallDelta)(nil)},
		{"type", "tool_call", (*ToolCall)(nil)},
		{"type", "tool_call_update", (*ToolCallUpdate)(nil)},
		{"type", "tool_result", (*ToolResult)(nil)},
		{"type", "tool_error", (*ToolError)(nil)},
		{"type", "terminal.stream", (*TerminalStream)(nil)},
		{"type", "terminal.complete", (*TerminalComplete)(nil)},
		{"type", "sandbox.provisioning", (*SandboxProvisioning)(nil)},
		{"type", "sandbox.init", (*SandboxInit)(nil)},
		{"type", "sandbox.removed", (*SandboxRemoved)(nil)},
		{"type", "commands.updated", (*CommandsUpdated)(nil)},
		{"type", "usage.updated", (*UsageUpdated)(nil)},
		{"type", "file_changed", (*FileChanged)(nil)},
		{"type", "file_saved", (*FileSaved)(nil)},
		{"type", "files_skipped", (*FilesSkipped)(nil)},
		{"type", "checkpoint.created", (*CheckpointCreated)(nil)},
		{"type", "checkpoint.failed", (*CheckpointFailed)(nil)},
		{"type", "files_lost", (*FilesLost)(nil)},
		{"type", "files_unstored", (*FilesUnstored)(nil)},
		{"type", "files_stored", (*FilesStored)(nil)},
		{"type", "changes.discarded", (*ChangesDiscarded)(nil)},
		{"type", "changes.restored", (*ChangesRestored)(nil)},
		{"type", "commit.created", (*CommitCreated)(nil)},
		{"type", "branch.updated", (*BranchUpdated)(nil)},
		{"type", "commit.delivered", (*CommitDelivered)(nil)},
		{"type", "pull_request.updated", (*PullRequestUpdated)(nil)},
		{"type", "process.started", (*ProcessStarted)(nil)},
		{"type", "process.output", (*ProcessOutput)(nil)},
		{"type", "process.exited", (*ProcessExited)(nil)},
		{"type", "agent.notice", (*AgentNotice)(nil)},
		{"type", "agent.retrying", (*AgentRetrying)(nil)},
		{"type", "agent.starting", (*AgentStarting)(nil)},
		{"type", "context.restored", (*ContextRestored)(nil)},
		{"type", "subagent.text", (*SubagentText)(nil)},
		{"type", "sandbox.limit_exceeded", (*SandboxLimitExceeded)(nil)},
		{"type", "mcp_server.failed", (*MCPServerFailed)(nil)},
		{"type", "comparison.updated", (*ComparisonUpdated)(nil)},
		{"type", "review.updated", (*ReviewUpdated)(nil)},
		{"type", "tests.updated", (*TestsUpdated)(nil)},
		{"type", "landing.updated", (*LandingUpdated)(nil)},
		{"type", "session_synced", (*SessionSynced)(nil)},
		{"type", "turn_queued", (*TurnQueued)(nil)},
		{"type", "session_deleted", (*SessionDeleted)(nil)},
		{"type", "server_shutdown", (*ServerShutdown)(nil)},
		{"type", "error", (*ErrorEvent)(nil)},
	},
	reflect.TypeFor[ActivityStreamEvent](): {
		{"type", "session_activity", (*SessionActivity)(nil)},
		{"type", "activity_synced", (*ActivitySynced)(nil)},
		{"type", "session_created", (*SessionCreated)(nil)},
		{"type", "session_updated", (*SessionUpdated)(nil)},
		{"type", "session_archived", (*SessionArchived)(nil)},
		{"type", "session_unarchived", (*SessionUnarchived)(nil)},
		{"type", "session_deleted", (*SessionDeleted)(nil)},
		{"type", "member_updated", (*MemberUpdated)(nil)},
		{"type", "server_shutdown", (*ServerShutdown)(nil)},
		{"type", "error", (*ErrorEvent)(nil)},
	},
	reflect.TypeFor[AgUIEvent](): {
		{"type", "RUN_STARTED", (*AgUIRunStarted)(nil)},
		{"type", "RUN_FINISHED", (*AgUIRunFinished)(nil)},
		{"type", "RUN_ERROR", (*AgUIRunError)(nil)},
		{"type", "MESSAGES_SNAPSHOT", (*AgUIMessagesSnapshot)(nil)},
		{"type", "TEXT_MESSAGE_START", (*AgUITextMessageStart)(nil)},
		{"type", "TEXT_MESSAGE_CONTENT", (*AgUITextMessageContent)(nil)},
		{"type", "TEXT_MESSAGE_END", (*AgUITextMessageEnd)(nil)},
		{"type", "REASONING_START", (*AgUIReasoningStart)(nil)},
		{"type", "REASONING_MESSAGE_START", (*AgUIReasoningMessageStart)(nil)},
		{"type", "REASONING_MESSAGE_CONTENT", (*AgUIReasoningMessageContent)(nil)},
		{"type", "REASONING_MESSAGE_END", (*AgUIReasoningMessageEnd)(nil)},
		{"type", "REASONING_END", (*AgUIReasoningEnd)(nil)},
		{"type", "TOOL_CALL_START", (*AgUIToolCallStart)(nil)},
		{"type", "TOOL_CALL_ARGS", (*AgUIToolCallArgs)(nil)},
		{"type", "TOOL_CALL_END", (*AgUIToolCallEnd)(nil)},
		{"type", "TOOL_CALL_RESULT", (*AgUIToolCallResult)(nil)},
		{"type", "CUSTOM", (*AgUICustom)(nil)},
	},
	reflect.TypeFor[RoomStreamEvent](): {
		{"type", "room_joined", (*RoomJoined)(nil)},
		{"type", "room_event", (*RoomEvent)(nil)},
		{"type", "room_synced", (*RoomSynced)(nil)},
		{"type", "room_presence", (*RoomPresence)(nil)},
		{"type", "room_deleted", (*RoomDeleted)(nil)},
		{"type", "server_shutdown", (*ServerShutdown)(nil)},
		{"type", "error", (*ErrorEvent)(nil)},
	},
	reflect.TypeFor[AutomationStep](): {
		{"type", "agent", (*AgentStep)(nil)},
		{"type", "approval", (*ApprovalStep)(nil)},
	},
	reflect.TypeFor[AutomationTrigger](): {
		{"type", "schedule", (*ScheduleTrigger)(nil)},
		{"type", "interval", (*IntervalTrigger)(nil)},
		{"type", "event", (*EventTrigger)(nil)},
		{"type", "webhook", (*WebhookTrigger)(nil)},
	},
}

// ErrorCode: Error codes of the gateway: on `/ws`, over REST, on `/acp`, and for turns that fail. On `/acp`, `error.code` is the number
// and `error.data.code` the name. Several names may share a number.
type ErrorCode = string

// Known values of [ErrorCode].
const (
	ErrorCodeInvalidJSON             = "INVALID_JSON"
	ErrorCodeInvalidMessage          = "INVALID_MESSAGE"
	ErrorCodeInvalidRequest          = "INVALID_REQUEST"
	ErrorCodeMethodNotFound          = "METHOD_NOT_FOUND"
	ErrorCodeMethodNotAllowed        = "METHOD_NOT_ALLOWED"
	ErrorCodeRequestCancelled        = "REQUEST_CANCELLED"
	ErrorCodeMessageTooLarge         = "MESSAGE_TOO_LARGE"
	ErrorCodeUnauthenticated         = "UNAUTHENTICATED"
	ErrorCodeAuthFailed              = "AUTH_FAILED"
	ErrorCodeAuthTimeout             = "AUTH_TIMEOUT"
	ErrorCodeAuthRateLimited         = "AUTH_RATE_LIMITED"
	ErrorCodeForbidden               = "FORBIDDEN"
	ErrorCodeStepUpRequired          = "STEP_UP_REQUIRED"
	ErrorCodeRateLimited             = "RATE_LIMITED"
	ErrorCodeProtocolVersionMismatch = "PROTOCOL_VERSION_MISMATCH"
	ErrorCodeSessionNotFound         = "SESSION_NOT_FOUND"
	ErrorCodeSessionArchived         = "SESSION_ARCHIVED"
	ErrorCodeInvalidState            = "INVALID_STATE"
	ErrorCodeTurnInProgress          = "TURN_IN_PROGRESS"
	ErrorCodeNoActiveTurn            = "NO_ACTIVE_TURN"
	ErrorCodeQuestionNotFound        = "QUESTION_NOT_FOUND"
	ErrorCodeFileNotFound            = "FILE_NOT_FOUND"
	ErrorCodeIterationNotFound       = "ITERATION_NOT_FOUND"
	ErrorCodePathOutsideWorkspace    = "PATH_OUTSIDE_WORKSPACE"
	ErrorCodeFileTooLarge            = "FILE_TOO_LARGE"
	ErrorCodeRangeNotSatisfiable     = "RANGE_NOT_SATISFIABLE"
	ErrorCodeQuotaExceeded           = "QUOTA_EXCEEDED"
	ErrorCodeUnsupportedMediaType    = "UNSUPPORTED_MEDIA_TYPE"
	ErrorCodeObjectsUnavailable      = "OBJECTS_UNAVAILABLE"
	ErrorCodeQueueFull               = "QUEUE_FULL"
	ErrorCodeTurnNotQueued           = "TURN_NOT_QUEUED"
	ErrorCodeTurnStopped             = "TURN_STOPPED"
	ErrorCodeTurnTimedOut            = "TURN_TIMED_OUT"
	ErrorCodeOutputInvalid           = "OUTPUT_INVALID"
	ErrorCodeAgentNotFound           = "AGENT_NOT_FOUND"
	ErrorCodeAgentUnavailable        = "AGENT_UNAVAILABLE"
	ErrorCodeAgentFailed             = "AGENT_FAILED"
	ErrorCodeUpstreamTimeout         = "UPSTREAM_TIMEOUT"
	ErrorCodeGatewayRestarted        = "GATEWAY_RESTARTED"
	ErrorCodeInsufficientCredits     = "INSUFFICIENT_CREDITS"
	ErrorCodeBudgetExceeded          = "BUDGET_EXCEEDED"
	ErrorCodeRoomNotFound            = "ROOM_NOT_FOUND"
	ErrorCodeRoomExists              = "ROOM_EXISTS"
	ErrorCodeRoomFull                = "ROOM_FULL"
	ErrorCodeJoinDenied              = "JOIN_DENIED"
	ErrorCodeEventNotAllowed         = "EVENT_NOT_ALLOWED"
	ErrorCodeValidationFailed        = "VALIDATION_FAILED"
	ErrorCodeMemberNotFound          = "MEMBER_NOT_FOUND"
	ErrorCodeLastOwner               = "LAST_OWNER"
	ErrorCodeTenantSuspended         = "TENANT_SUSPENDED"
	ErrorCodeTenantArchived          = "TENANT_ARCHIVED"
	ErrorCodeNotFound                = "NOT_FOUND"
	ErrorCodeConflict                = "CONFLICT"
	ErrorCodeVersionConflict         = "VERSION_CONFLICT"
	ErrorCodePreconditionFailed      = "PRECONDITION_FAILED"
	ErrorCodeIntegrationNotConnected = "INTEGRATION_NOT_CONNECTED"
	ErrorCodeIntegrationRefused      = "INTEGRATION_REFUSED"
	ErrorCodeIntegrationUnavailable  = "INTEGRATION_UNAVAILABLE"
	ErrorCodeConfigUnavailable       = "CONFIG_UNAVAILABLE"
	ErrorCodeCompacted               = "COMPACTED"
	ErrorCodeSlowConsumer            = "SLOW_CONSUMER"
	ErrorCodeShuttingDown            = "SHUTTING_DOWN"
	ErrorCodeOwnerUnavailable        = "OWNER_UNAVAILABLE"
	ErrorCodeOutcomeUnknown          = "OUTCOME_UNKNOWN"
	ErrorCodeInternal                = "INTERNAL"
)

// EntryOrder: Order of entries.
type EntryOrder = string

// Known values of [EntryOrder].
const (
	EntryOrderNewest = "newest"
	EntryOrderOldest = "oldest"
)

// SessionStatus: Status of a session. Each change is reported by one `session_state` event.
type SessionStatus = string

// Known values of [SessionStatus].
const (
	SessionStatusInactive     = "inactive"
	SessionStatusActivating   = "activating"
	SessionStatusReady        = "ready"
	SessionStatusRunning      = "running"
	SessionStatusWaiting      = "waiting"
	SessionStatusDeactivating = "deactivating"
	SessionStatusError        = "error"
)

// SessionVisibility: Audience of a session.
type SessionVisibility = string

// Known values of [SessionVisibility].
const (
	SessionVisibilityTenant  = "tenant"
	SessionVisibilityPrivate = "private"
)

// RepositoryKind: Place of a repository.
//
//   - `folder`: a folder on the gateway's machine.
//   - `git`: any server that serves git over HTTPS.
//   - `github`, `gitlab`: a repository at that service, with pull requests and checks.
//   - `gitea`: the same at Gitea or Forgejo.
type RepositoryKind = string

// Known values of [RepositoryKind].
const (
	RepositoryKindFolder = "folder"
	RepositoryKindGit    = "git"
	RepositoryKindGithub = "github"
	RepositoryKindGitlab = "gitlab"
	RepositoryKindGitea  = "gitea"
)

// MergeMethod: Way in which a server merges a pull request.
//
//   - `merge`: with a merge commit.
//   - `squash`: as one commit.
//   - `rebase`: with copies of its commits on top of the base.
//   - `fastForward`: by moving the base to its newest commit.
type MergeMethod = string

// Known values of [MergeMethod].
const (
	MergeMethodMerge       = "merge"
	MergeMethodSquash      = "squash"
	MergeMethodRebase      = "rebase"
	MergeMethodFastForward = "fastForward"
)

// MergeBlocker: Reason why a server does not merge a pull request now.
//
//   - `draft`: it is not ready for review.
//   - `conflict`: it conflicts with the base.
//   - `behind`: it must first be updated from the base.
//   - `checks`: required checks are running or have failed.
//   - `review`: it needs an approval, changes are requested, or threads are unresolved.
//   - `permission`: the token may not merge into the base.
//   - `checking`: the server has not decided yet.
//   - `queued`: it is in a merge queue already.
//   - `other`: another rule of the server.
type MergeBlocker = string

// Known values of [MergeBlocker].
const (
	MergeBlockerDraft      = "draft"
	MergeBlockerConflict   = "conflict"
	MergeBlockerBehind     = "behind"
	MergeBlockerChecks     = "checks"
	MergeBlockerReview     = "review"
	MergeBlockerPermission = "permission"
	MergeBlockerChecking   = "checking"
	MergeBlockerQueued     = "queued"
	MergeBlockerOther      = "other"
)

// ReviewState: State of a review.
//
//   - `reviewing`: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
//   - `waiting`: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
//   - `testing`: the gateway runs the tests of the findings.
//   - `ready`: the results are complete.
//   - `fixing`: the author has received findings, and its turn has not ended.
//   - `confirming`: the gateway runs the reviewer's tests on the present files.
//   - `stopped`: a user has stopped it before its findings were tested.
//   - `failed`: it has no findings, and `message` has the reason.
type ReviewState = string

// Known values of [ReviewState].
const (
	ReviewStateReviewing  = "reviewing"
	ReviewStateWaiting    = "waiting"
	ReviewStateTesting    = "testing"
	ReviewStateReady      = "ready"
	ReviewStateFixing     = "fixing"
	ReviewStateConfirming = "confirming"
	ReviewStateStopped    = "stopped"
	ReviewStateFailed     = "failed"
)

// LandingState: State of a landing. The last three are final.
//
//   - `queued`: it waits for other landings of the same repository and base.
//   - `waiting`: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
//   - `working`: the session's agent does its task.
//   - `testing`: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
//   - `reviewing`: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
//   - `repairing`: the session's agent resolves conflicts, or works on failures and comments.
//   - `checking`: the work is being pushed, or its pull request waits for checks and reviews.
//   - `merging`: the gateway writes the base, or the server's merge queue has the pull request.
//   - `held`: a person has to approve or stop it.
//   - `landed`: the base has the work.
//   - `ready`: the checks of the pull request have passed, and `stopBeforeMerge` leaves it open.
//   - `stopped`: it has ended without a merge.
type LandingState = string

// Known values of [LandingState].
const (
	LandingStateQueued    = "queued"
	LandingStateWaiting   = "waiting"
	LandingStateWorking   = "working"
	LandingStateTesting   = "testing"
	LandingStateReviewing = "reviewing"
	LandingStateRepairing = "repairing"
	LandingStateChecking  = "checking"
	LandingStateMerging   = "merging"
	LandingStateHeld      = "held"
	LandingStateLanded    = "landed"
	LandingStateReady     = "ready"
	LandingStateStopped   = "stopped"
)

// HoldReason: Reason why a landing is held or waiting.
//
//   - `other_tasks`: it waits for a session of `after`, or because three tasks of its job are working. It is held while such a session is deleted, is archived without having landed, or has a stopped landing.
//   - `task_failed`: the turn of its task has failed or changed nothing.
//   - `unread`: a task or a repair has new code, which neither the approved work nor the base explains, and which nobody has read. That is also the reason if its reviewer has failed, or has given no valid answer.
//   - `findings`: a review has findings that the agent cannot be asked to repair. `findings` of the landing lists them.
//   - `tests_changed`: new code cannot go to the reviewer, because it has removed or skipped tests, passes only without the approved tests, or has changed tests that cannot be run.
//   - `protected_files`: a task or a repair has changed hooks or CI files, or new code for the reviewer has changed files that select the tests.
//   - `repair_failed`: the agent's turn has failed, changed nothing, left conflicts, or undone the work.
//   - `changed`: code has changed for a comment, or somebody else has pushed or edited files. After the restore of a backup, it is also the reason if the base has a newer commit with the same subject.
//   - `base_fails`: the base fails without the work. The landing waits.
//   - `timed_out`: the tests of the base exceed their time limit without the work. The landing waits.
//   - `base_moves`: others have changed the base during three of its test runs. The landing waits, and tries again.
//   - `disk_full`: the gateway's disk is full. The landing waits, unless that happened during a repair.
//   - `setup_failed`: the set-up command has failed twice. The landing waits if a server is unreachable, or if the base has the same failure.
//   - `not_run`: the test command could not start, lacks a program, or was killed. The landing waits if the base has the same failure.
//   - `no_tests`: after a task or a repair, the test command succeeds without running a test, although it ran some before.
//   - `flaky`: a test that the work adds has failed, and then passed. Approving the same files accepts that.
//   - `limit`: the rounds, credits or minutes are used up.
//   - `checks`: checks are missing or cancelled for 10 minutes, or make no progress for 6 hours.
//   - `blocked`: something else prevents the next step, such as a permission or a rule of the server. It is also the reason if the server is unreachable for 6 hours, if a required review is missing for 7 days, or after the restore of a backup.
type HoldReason = string

// Known values of [HoldReason].
const (
	HoldReasonOtherTasks     = "other_tasks"
	HoldReasonTaskFailed     = "task_failed"
	HoldReasonUnread         = "unread"
	HoldReasonTestsChanged   = "tests_changed"
	HoldReasonProtectedFiles = "protected_files"
	HoldReasonFindings       = "findings"
	HoldReasonRepairFailed   = "repair_failed"
	HoldReasonChanged        = "changed"
	HoldReasonBaseFails      = "base_fails"
	HoldReasonTimedOut       = "timed_out"
	HoldReasonBaseMoves      = "base_moves"
	HoldReasonDiskFull       = "disk_full"
	HoldReasonSetupFailed    = "setup_failed"
	HoldReasonNotRun         = "not_run"
	HoldReasonNoTests        = "no_tests"
	HoldReasonFlaky          = "flaky"
	HoldReasonLimit          = "limit"
	HoldReasonChecks         = "checks"
	HoldReasonBlocked        = "blocked"
)

// MCPTransport: Transport of an MCP server: `stdio` for a program, `http` for streamable HTTP, `sse` for HTTP with server-sent events.
type MCPTransport = string

// Known values of [MCPTransport].
const (
	MCPTransportStdio = "stdio"
	MCPTransportHTTP  = "http"
	MCPTransportSse   = "sse"
)

// ToolKind: Category of a tool, for choosing an icon or applying a policy.
type ToolKind = string

// Known values of [ToolKind].
const (
	ToolKindRead       = "read"
	ToolKindEdit       = "edit"
	ToolKindDelete     = "delete"
	ToolKindMove       = "move"
	ToolKindSearch     = "search"
	ToolKindExecute    = "execute"
	ToolKindThink      = "think"
	ToolKindFetch      = "fetch"
	ToolKindSwitchMode = "switch_mode"
	ToolKindOther      = "other"
)

// FileMode: Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
//
//   - `file`: a regular file that is not executable.
//   - `executable`: a regular file that its owner may run.
//   - `link`: a symbolic link. The content of the version is its target, which is never followed.
type FileMode = string

// Known values of [FileMode].
const (
	FileModeFile       = "file"
	FileModeExecutable = "executable"
	FileModeLink       = "link"
)

// SkippedReason: Reason why versions of files were not stored.
//
//   - `files`: the workspace has more than `workspaceFiles` files, or more than twice as many folders.
//   - `bytes`: the turn changed more than `turnVersionBytes`.
//   - `unreadable`: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
//   - `storage`: the versions could not be written, for example because the disk is full.
//   - `stopped`: the turn was stopped or the gateway shut down before all files were checked.
type SkippedReason = string

// Known values of [SkippedReason].
const (
	SkippedReasonFiles      = "files"
	SkippedReasonBytes      = "bytes"
	SkippedReasonUnreadable = "unreadable"
	SkippedReasonStorage    = "storage"
	SkippedReasonStopped    = "stopped"
)

// ComparisonState: State of a comparison.
//
//   - `running`: at least one attempt has not ended.
//   - `testing`: all attempts have ended, and test runs remain.
//   - `ready`: the results are complete.
//   - `stopped`: a user has stopped it.
//   - `kept`: a user has kept one attempt.
type ComparisonState = string

// Known values of [ComparisonState].
const (
	ComparisonStateRunning = "running"
	ComparisonStateTesting = "testing"
	ComparisonStateReady   = "ready"
	ComparisonStateStopped = "stopped"
	ComparisonStateKept    = "kept"
)

// TestRunStatus: Status of a test run.
//
//   - `pending`, `running`: it has not ended.
//   - `passed`, `failed`: the result of the test command.
//   - `incompatible`: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
//   - `timed_out`: the command exceeded the repository's `testTimeLimitMs`.
//   - `error`: the command could not run, for example because the set-up failed, or its failure did not repeat.
//   - `cancelled`: it was stopped, or one of its attempts did not complete.
type TestRunStatus = string

// Known values of [TestRunStatus].
const (
	TestRunStatusPending      = "pending"
	TestRunStatusRunning      = "running"
	TestRunStatusPassed       = "passed"
	TestRunStatusFailed       = "failed"
	TestRunStatusIncompatible = "incompatible"
	TestRunStatusTimedOut     = "timed_out"
	TestRunStatusError        = "error"
	TestRunStatusCancelled    = "cancelled"
)

// Role: Role of a member in a tenant.
type Role = string

// Known values of [Role].
const (
	RoleOwner        = "owner"
	RoleAdmin        = "admin"
	RoleBillingAdmin = "billing_admin"
	RoleMember       = "member"
	RoleViewer       = "viewer"
)

// PermissionRuleScope: Extent of a permission rule: `command` for exactly one command, `prefix` for the commands that begin with some words, `tool` for a tool,
// skill or host, `call` for exactly one call of a tool.
//
// A prefix also allows its commands after a `cd` within the workspace, and before `head`, `tail`, `wc` or `grep`. It does not allow them
// with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule.
type PermissionRuleScope = string

// Known values of [PermissionRuleScope].
const (
	PermissionRuleScopeCommand = "command"
	PermissionRuleScopePrefix  = "prefix"
	PermissionRuleScopeTool    = "tool"
	PermissionRuleScopeCall    = "call"
)

// HostGrantScope: Extent of a host grant: one session, or all sessions of a repository.
type HostGrantScope = string

// Known values of [HostGrantScope].
const (
	HostGrantScopeSession    = "session"
	HostGrantScopeRepository = "repository"
)

// DeliveryKind: Way in which work gets into the folder of a repository.
//
//   - `branch`: the folder gets the session's branch. Its files and its HEAD stay unchanged.
//   - `merge`: the commit is merged into the branch that is checked out.
//   - `apply`: the difference since the session began is applied to the working files, without a commit.
type DeliveryKind = string

// Known values of [DeliveryKind].
const (
	DeliveryKindBranch = "branch"
	DeliveryKindMerge  = "merge"
	DeliveryKindApply  = "apply"
)

// UpdateMethod: Way in which a session gets the commits of another branch.
type UpdateMethod = string

// Known values of [UpdateMethod].
const (
	UpdateMethodMerge  = "merge"
	UpdateMethodRebase = "rebase"
)

// LandingWay: Way in which a landing reaches its base.
//
//   - `folder`: the gateway merges into the branch of the repository's folder.
//   - `remote`: it pushes the merge to the branch at the git server.
//   - `pull_request`: it opens or updates a pull request, and merges that.
type LandingWay = string

// Known values of [LandingWay].
const (
	LandingWayFolder      = "folder"
	LandingWayRemote      = "remote"
	LandingWayPullRequest = "pull_request"
)

// TestRunCause: Reason why a test run has neither passed nor failed.
//
//   - `disk_full`: the gateway's disk was full.
//   - `setup_failed`: the set-up command has failed.
//   - `not_run`: the test command could not start, lacks a program, or was killed.
type TestRunCause = string

// Known values of [TestRunCause].
const (
	TestRunCauseDiskFull    = "disk_full"
	TestRunCauseSetupFailed = "setup_failed"
	TestRunCauseNotRun      = "not_run"
)

// AgentKind: Runtime of an agent: `demo` for demonstrations, `acp` for programs that speak the Agent Client Protocol, `ensemble` for
// language models, `podium` for agents on Podium. Later versions may add others.
type AgentKind = string

// Known values of [AgentKind].
const (
	AgentKindDemo     = "demo"
	AgentKindACP      = "acp"
	AgentKindEnsemble = "ensemble"
	AgentKindPodium   = "podium"
)

// SandboxState: State of an agent's sandboxes: `active` if its sessions have one, `off` if the gateway uses none, `unavailable` if the gateway's machine
// cannot start one, `exempt` if the agent's entry runs without one. Later versions may add others.
type SandboxState = string

// Known values of [SandboxState].
const (
	SandboxStateActive      = "active"
	SandboxStateOff         = "off"
	SandboxStateUnavailable = "unavailable"
	SandboxStateExempt      = "exempt"
)

// SandboxExceptionKind: Kind of an exception: `network` for the machine's network, `agent_folder` for a folder that the agent's entry names in place of a home
// folder, `exempt_agent` for another agent that runs without a sandbox,
// `unknown_gateway` for a gateway of the cluster that has not reported its state. Later versions may add others.
type SandboxExceptionKind = string

// Known values of [SandboxExceptionKind].
const (
	SandboxExceptionKindNetwork        = "network"
	SandboxExceptionKindAgentFolder    = "agent_folder"
	SandboxExceptionKindExemptAgent    = "exempt_agent"
	SandboxExceptionKindUnknownGateway = "unknown_gateway"
)

// ReasoningEffort: Amount of reasoning that a model does before it answers.
type ReasoningEffort = string

// Known values of [ReasoningEffort].
const (
	ReasoningEffortNone    = "none"
	ReasoningEffortMinimal = "minimal"
	ReasoningEffortLow     = "low"
	ReasoningEffortMedium  = "medium"
	ReasoningEffortHigh    = "high"
	ReasoningEffortXhigh   = "xhigh"
	ReasoningEffortMax     = "max"
)

// Permission: Permissions that roles grant to the members of a tenant.
type Permission = string

// Known values of [Permission].
const (
	PermissionSessionCreate     = "session:create"
	PermissionSessionRead       = "session:read"
	PermissionSessionWrite      = "session:write"
	PermissionSessionDelete     = "session:delete"
	PermissionSessionDeleteOwn  = "session:delete_own"
	PermissionSessionArchive    = "session:archive"
	PermissionSessionSteer      = "session:steer"
	PermissionSessionManage     = "session:manage"
	PermissionHostGrant         = "host:grant"
	PermissionMemberRead        = "member:read"
	PermissionMemberWrite       = "member:write"
	PermissionMemberDelete      = "member:delete"
	PermissionBillingRead       = "billing:read"
	PermissionBillingReadOwn    = "billing:read_own"
	PermissionBillingWrite      = "billing:write"
	PermissionTenantAdmin       = "tenant:admin"
	PermissionProjectRead       = "project:read"
	PermissionProjectWrite      = "project:write"
	PermissionProjectManage     = "project:manage"
	PermissionAutomationRead    = "automation:read"
	PermissionAutomationWrite   = "automation:write"
	PermissionAutomationManage  = "automation:manage"
	PermissionSkillRead         = "skill:read"
	PermissionSkillWrite        = "skill:write"
	PermissionSkillManage       = "skill:manage"
	PermissionFileRead          = "file:read"
	PermissionFileWrite         = "file:write"
	PermissionFileManage        = "file:manage"
	PermissionRoomRead          = "room:read"
	PermissionRoomWrite         = "room:write"
	PermissionRoomCreate        = "room:create"
	PermissionRoomManage        = "room:manage"
	PermissionCredentialRead    = "credential:read"
	PermissionCredentialManage  = "credential:manage"
	PermissionIntegrationManage = "integration:manage"
	PermissionConfigRead        = "config:read"
	PermissionConfigWrite       = "config:write"
	PermissionConfigManage      = "config:manage"
	PermissionAuditRead         = "audit:read"
)

// HoldingKind: Kind of thing that acts in a member's name.
type HoldingKind = string

// Known values of [HoldingKind].
const (
	HoldingKindTurn           = "turn"
	HoldingKindTerminal       = "terminal"
	HoldingKindAutomation     = "automation"
	HoldingKindWebhook        = "webhook"
	HoldingKindAPIKey         = "apiKey"
	HoldingKindInvitation     = "invitation"
	HoldingKindCredential     = "credential"
	HoldingKindAgentSignIn    = "agentSignIn"
	HoldingKindMCPConnection  = "mcpConnection"
	HoldingKindApplication    = "application"
	HoldingKindIntegration    = "integration"
	HoldingKindStrangers      = "strangers"
	HoldingKindRoomAgents     = "roomAgents"
	HoldingKindLanding        = "landing"
	HoldingKindAutoMerge      = "autoMerge"
	HoldingKindMCPServer      = "mcpServer"
	HoldingKindHostGrant      = "hostGrant"
	HoldingKindPrivateSession = "privateSession"
	HoldingKindPrivateRoom    = "privateRoom"
)

// NotificationChannel: Way to reach a person.
type NotificationChannel = string

// Known values of [NotificationChannel].
const (
	NotificationChannelInbox   = "inbox"
	NotificationChannelEmail   = "email"
	NotificationChannelPush    = "push"
	NotificationChannelWebhook = "webhook"
)

// NotificationKind: Kinds of events that people are notified of. New versions of the gateway add kinds.
type NotificationKind = string

// Known values of [NotificationKind].
const (
	NotificationKindRequest          = "request"
	NotificationKindTurnEnded        = "turnEnded"
	NotificationKindTurnFailed       = "turnFailed"
	NotificationKindFilesLost        = "filesLost"
	NotificationKindJobDead          = "jobDead"
	NotificationKindWebhookDisabled  = "webhookDisabled"
	NotificationKindAutomationFailed = "automationFailed"
	NotificationKindBudgetExceeded   = "budgetExceeded"
	NotificationKindApproval         = "approval"
	NotificationKindLandingHeld      = "landingHeld"
	NotificationKindReport           = "report"
	NotificationKindDiskLow          = "diskLow"
	NotificationKindTest             = "test"
)

// RoomVisibility: Audience of a room.
type RoomVisibility = string

// Known values of [RoomVisibility].
const (
	RoomVisibilityPublic  = "public"
	RoomVisibilityPrivate = "private"
)

// JobState: State of a job.
type JobState = string

// Known values of [JobState].
const (
	JobStateQueued    = "queued"
	JobStateRunning   = "running"
	JobStateDone      = "done"
	JobStateFailed    = "failed"
	JobStateDead      = "dead"
	JobStateCancelled = "cancelled"
)

// JobPriority: Urgency of a job. Of the jobs that are due, the more urgent ones run first.
type JobPriority = string

// Known values of [JobPriority].
const (
	JobPriorityHigh   = "high"
	JobPriorityNormal = "normal"
	JobPriorityLow    = "low"
)

// SearchType: Kind of a search result.
type SearchType = string

// Known values of [SearchType].
const (
	SearchTypeSession    = "session"
	SearchTypeMessage    = "message"
	SearchTypeFile       = "file"
	SearchTypeSkill      = "skill"
	SearchTypeAutomation = "automation"
	SearchTypeSetting    = "setting"
	SearchTypeEntry      = "entry"
)

// SearchActivity: Work in a session that is found as a message.
type SearchActivity = string

// Known values of [SearchActivity].
const (
	SearchActivityToolCall   = "tool_call"
	SearchActivityFileChange = "file_change"
)

// WebhookDeliveryState: State of a delivery.
type WebhookDeliveryState = string

// Known values of [WebhookDeliveryState].
const (
	WebhookDeliveryStatePending   = "pending"
	WebhookDeliveryStateSucceeded = "succeeded"
	WebhookDeliveryStateFailed    = "failed"
	WebhookDeliveryStateCancelled = "cancelled"
)

// TenantState: State of a tenant.
type TenantState = string

// Known values of [TenantState].
const (
	TenantStateActive    = "active"
	TenantStateSuspended = "suspended"
	TenantStateArchived  = "archived"
	TenantStatePurging   = "purging"
	TenantStatePurged    = "purged"
)

// GatewayState: State of a running gateway.
type GatewayState = string

// Known values of [GatewayState].
const (
	GatewayStateServing  = "serving"
	GatewayStateDraining = "draining"
	GatewayStateSilent   = "silent"
)

// GatewayRole: Work of a gateway in a cluster: a `front` serves clients, a `worker` runs sessions, `all` does both. Later versions may add others. The
// public port of a worker serves only `/health`, `/ready` and `/metrics`.
//
//   - A resumable upload continues at any front. The front that gets its last request needs room for the whole file.
//   - An export runs on any gateway, which needs room for the archive and two sessions.
//   - While the bucket is unavailable, requests for uploads, skills and exports fail with `OBJECTS_UNAVAILABLE`, and their jobs are retried.
//   - A preview returns status 503 while its worker does not answer, and 410 once its session has moved.
//   - A sign-out of an agent or a revoked host applies to all workers before the request is answered, with a wait of at most 10 seconds. A worker that was down removes its copies when it starts.
//   - A worker removes its copy of a session after `workspaceIdle`, or when the session has changed elsewhere.
//
// An export loads each session that has a repository on a worker, to take a checkpoint. If no worker fits, the archive has the session's
// files, and the export reports if their repository is incomplete. An editor that provides files or terminals by ACP loses them when its
// front ends. An AG-UI run is not stopped by that, even with `whenDisconnected`.
type GatewayRole = string

// Known values of [GatewayRole].
const (
	GatewayRoleAll    = "all"
	GatewayRoleFront  = "front"
	GatewayRoleWorker = "worker"
)

// TakeoverCause: Way in which a gateway ended.
type TakeoverCause = string

// Known values of [TakeoverCause].
const (
	TakeoverCauseLost = "lost"
	TakeoverCauseLeft = "left"
)

// WorkspaceState: Whether the space of a workspace can be freed, or why not.
type WorkspaceState = string

// Known values of [WorkspaceState].
const (
	WorkspaceStateFull    = "full"
	WorkspaceStateReduced = "reduced"
	WorkspaceStateNoSetup = "noSetup"
	WorkspaceStateNoGit   = "noGit"
	WorkspaceStateInPlace = "inPlace"
	WorkspaceStateBusy    = "busy"
	WorkspaceStateFailed  = "failed"
)

// LedgerEntryKind: Kind of a ledger entry.
type LedgerEntryKind = string

// Known values of [LedgerEntryKind].
const (
	LedgerEntryKindGrant       = "grant"
	LedgerEntryKindReservation = "reservation"
	LedgerEntryKindRelease     = "release"
	LedgerEntryKindSpending    = "spending"
)

// UsageGroup: Dimension by which usage is summed up.
type UsageGroup = string

// Known values of [UsageGroup].
const (
	UsageGroupDay     = "day"
	UsageGroupSession = "session"
	UsageGroupUser    = "user"
	UsageGroupProject = "project"
	UsageGroupAgent   = "agent"
	UsageGroupModel   = "model"
)

// AutomationSession: Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run.
type AutomationSession = string

// Known values of [AutomationSession].
const (
	AutomationSessionOwn = "own"
	AutomationSessionNew = "new"
)

// Weekday: Day of the week.
type Weekday = string

// Known values of [Weekday].
const (
	WeekdayMon = "MON"
	WeekdayTue = "TUE"
	WeekdayWed = "WED"
	WeekdayThu = "THU"
	WeekdayFri = "FRI"
	WeekdaySat = "SAT"
	WeekdaySun = "SUN"
)

// WebhookScheme: Rules by which a service signs its requests. With `none`, only the secret in the URL protects the automation.
type WebhookScheme = string

// Known values of [WebhookScheme].
const (
	WebhookSchemeNone     = "none"
	WebhookSchemeGithub   = "github"
	WebhookSchemeSlack    = "slack"
	WebhookSchemeStripe   = "stripe"
	WebhookSchemeStandard = "standard"
)

// OverlapPolicy: Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
// ended, a webhook fails with `RATE_LIMITED`, so that its sender can repeat it, and any other run is skipped.
type OverlapPolicy = string

// Known values of [OverlapPolicy].
const (
	OverlapPolicySkip  = "skip"
	OverlapPolicyQueue = "queue"
	OverlapPolicyAllow = "allow"
)

// CatchUpPolicy: Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
// oldest first.
type CatchUpPolicy = string

// Known values of [CatchUpPolicy].
const (
	CatchUpPolicyNone = "none"
	CatchUpPolicyOne  = "one"
	CatchUpPolicyAll  = "all"
)

// AutomationReport: Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
// unless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that
// somebody has to know.
type AutomationReport = string

// Known values of [AutomationReport].
const (
	AutomationReportNever    = "never"
	AutomationReportAlways   = "always"
	AutomationReportFindings = "findings"
)

// GithubPostKind: Form in which the answer of an agent is posted at GitHub.
//
//   - `comment`: a comment on the issue or pull request.
//   - `review`: a review of the pull request. It neither approves nor requests changes.
//   - `pullRequest`: a pull request with the changes in the workspace. The first line of the answer is its title.
type GithubPostKind = string

// Known values of [GithubPostKind].
const (
	GithubPostKindComment     = "comment"
	GithubPostKindReview      = "review"
	GithubPostKindPullRequest = "pullRequest"
)

// AutomationState: Whether an automation reacts to its triggers.
type AutomationState = string

// Known values of [AutomationState].
const (
	AutomationStateActive = "active"
	AutomationStatePaused = "paused"
)

// RunStatus: Status of a run.
//
//   - `queued`: it waits for its start, for example until an earlier run has ended.
//   - `running`: the agent works.
//   - `waiting`: a step of the workflow waits for the decision of a person.
//   - `succeeded`: the agent has finished its work.
//   - `failed`: `error` has the reason.
//   - `cancelled`: a user has cancelled the run, stopped its turn, or rejected a step.
//   - `skipped`: an earlier run had not ended.
//   - `missed`: the gateway was not running at the planned time.
type RunStatus = string

// Known values of [RunStatus].
const (
	RunStatusQueued    = "queued"
	RunStatusRunning   = "running"
	RunStatusWaiting   = "waiting"
	RunStatusSucceeded = "succeeded"
	RunStatusFailed    = "failed"
	RunStatusCancelled = "cancelled"
	RunStatusSkipped   = "skipped"
	RunStatusMissed    = "missed"
)

// RunCause: Cause of a run: a trigger, or a user who has started it.
type RunCause = string

// Known values of [RunCause].
const (
	RunCauseSchedule = "schedule"
	RunCauseInterval = "interval"
	RunCauseEvent    = "event"
	RunCauseWebhook  = "webhook"
	RunCauseUser     = "user"
)

// RunHold: Reason why a queued run does not start.
//
//   - `pause`: the automation is paused. The run starts when it is resumed.
//   - `dailyLimit`: `maxRunsPerDay` or `maxCostPerDay` is reached.
//   - `overload`: the run repeats one whose provider was overloaded, after a delay.
type RunHold = string

// Known values of [RunHold].
const (
	RunHoldPause      = "pause"
	RunHoldDailyLimit = "dailyLimit"
	RunHoldOverload   = "overload"
)

// StepStatus: Status of a step.
//
//   - `pending`: it waits for earlier steps.
//   - `running`: the agent works.
//   - `waiting`: it waits for the decision of a person.
//   - `succeeded`: the agent has ended its turn, or somebody has approved the step.
//   - `failed`: `error` has the reason.
//   - `rejected`: somebody has rejected the step, or nobody has decided in time.
//   - `skipped`: an earlier step has not succeeded.
//   - `cancelled`: the run was cancelled or has failed before the step had ended.
type StepStatus = string

// Known values of [StepStatus].
const (
	StepStatusPending   = "pending"
	StepStatusRunning   = "running"
	StepStatusWaiting   = "waiting"
	StepStatusSucceeded = "succeeded"
	StepStatusFailed    = "failed"
	StepStatusRejected  = "rejected"
	StepStatusSkipped   = "skipped"
	StepStatusCancelled = "cancelled"
)

// GithubPostStatus: Status of the result of a run at GitHub.
//
//   - `pending`: the gateway posts it as soon as it can.
//   - `posted`: GitHub has it.
//   - `skipped`: there was nothing to post, or no place for it.
//   - `failed`: GitHub has rejected it, or could not be reached for a day.
type GithubPostStatus = string

// Known values of [GithubPostStatus].
const (
	GithubPostStatusPending = "pending"
	GithubPostStatusPosted  = "posted"
	GithubPostStatusSkipped = "skipped"
	GithubPostStatusFailed  = "failed"
)

// TransferState: State of an export or import.
type TransferState = string

// Known values of [TransferState].
const (
	TransferStateQueued    = "queued"
	TransferStateRunning   = "running"
	TransferStateDone      = "done"
	TransferStateFailed    = "failed"
	TransferStateCancelled = "cancelled"
)

// ExportExtent: Extent of an export.
type ExportExtent = string

// Known values of [ExportExtent].
const (
	ExportExtentTenant   = "tenant"
	ExportExtentSessions = "sessions"
	ExportExtentSession  = "session"
)

// TransferKind: Kind of the items that are exported or imported. New versions of the gateway add kinds.
type TransferKind = string

// Known values of [TransferKind].
const (
	TransferKindSessions     = "sessions"
	TransferKindProjects     = "projects"
	TransferKindFiles        = "files"
	TransferKindSkills       = "skills"
	TransferKindAutomations  = "automations"
	TransferKindSettings     = "settings"
	TransferKindRoles        = "roles"
	TransferKindRooms        = "rooms"
	TransferKindRepositories = "repositories"
)

// ImportFormat: Origin of an imported file. New versions of the gateway add formats.
type ImportFormat = string

// Known values of [ImportFormat].
const (
	ImportFormatDiminuendo = "diminuendo"
	ImportFormatChatgpt    = "chatgpt"
	ImportFormatClaude     = "claude"
	ImportFormatClaudeCode = "claude-code"
	ImportFormatCodex      = "codex"
)

// AuditStreamEvent: An event of the audit's stream.
//
// It is one of [*AuditEntry], [*ServerShutdown], [*Unknown].
type AuditStreamEvent interface {
	GetType() string
	isAuditStreamEvent()
}

func (*AuditEntry) isAuditStreamEvent()     {}
func (*ServerShutdown) isAuditStreamEvent() {}
func (*Unknown) isAuditStreamEvent()        {}

// JournalStreamEvent: An event of the journal's stream.
//
// It is one of [*JournalEntry], [*ServerShutdown], [*Unknown].
type JournalStreamEvent interface {
	GetType() string
	isJournalStreamEvent()
}

func (*JournalEntry) isJournalStreamEvent()   {}
func (*ServerShutdown) isJournalStreamEvent() {}
func (*Unknown) isJournalStreamEvent()        {}

// Attachment: A file sent with a prompt.
//
// It becomes a file in the workspace's folder `attachments`. In its name, `_` replaces special characters. The name is shortened to 100
// characters and 240 bytes, and gets a number if it is taken. If the agent accepts them, the prompt also contains PNG, JPEG, GIF and WebP
// images, audio, and texts of up to 256 KiB. For other files, an agent program receives the path.
//
// It is one of [*InlineAttachment], [*FileAttachment], [*Unknown].
type Attachment interface {
	isAttachment()
}

func (*InlineAttachment) isAttachment() {}
func (*FileAttachment) isAttachment()   {}
func (*Unknown) isAttachment()          {}

// ToolContent: Output of a tool for display.
//
// It is one of [*TextBlock], [*DiffBlock], [*TerminalBlock], [*Unknown].
type ToolContent interface {
	GetType() string
	isToolContent()
}

func (*TextBlock) isToolContent()     {}
func (*DiffBlock) isToolContent()     {}
func (*TerminalBlock) isToolContent() {}
func (*Unknown) isToolContent()       {}

// DurableEvent: Any event of a session's log.
//
// It is one of [*QuestionRequested], [*PermissionRequested], [*PlanUpdated], [*TurnStarted], [*TurnStopped], [*Steered], [*QuestionAnswered], [*ApprovalResolved], [*FileRestored], [*SessionRewound], [*ConversationStarted], [*SessionState], [*QueueUpdated], [*SettingsUpdated], [*TextDelta], [*TurnComplete], [*TurnError], [*ThinkingStart], [*ThinkingProgress], [*ThinkingComplete], [*ToolCallStart], [*ToolCallDelta], [*ToolCall], [*ToolCallUpdate], [*ToolResult], [*ToolError], [*TerminalStream], [*TerminalComplete], [*SandboxProvisioning], [*SandboxInit], [*SandboxRemoved], [*CommandsUpdated], [*UsageUpdated], [*FileChanged], [*FileSaved], [*FilesSkipped], [*CheckpointCreated], [*CheckpointFailed], [*FilesLost], [*FilesUnstored], [*FilesStored], [*ChangesDiscarded], [*ChangesRestored], [*CommitCreated], [*BranchUpdated], [*CommitDelivered], [*PullRequestUpdated], [*ProcessStarted], [*ProcessOutput], [*ProcessExited], [*AgentNotice], [*AgentRetrying], [*AgentStarting], [*ContextRestored], [*SubagentText], [*SandboxLimitExceeded], [*MCPServerFailed], [*ComparisonUpdated], [*ReviewUpdated], [*TestsUpdated], [*LandingUpdated], [*Unknown].
type DurableEvent interface {
	GetType() string
	GetSeq() int64
	isDurableEvent()
}

func (*QuestionRequested) isDurableEvent()    {}
func (*PermissionRequested) isDurableEvent()  {}
func (*PlanUpdated) isDurableEvent()          {}
func (*TurnStarted) isDurableEvent()          {}
func (*TurnStopped) isDurableEvent()          {}
func (*Steered) isDurableEvent()              {}
func (*QuestionAnswered) isDurableEvent()     {}
func (*ApprovalResolved) isDurableEvent()     {}
func (*FileRestored) isDurableEvent()         {}
func (*SessionRewound) isDurableEvent()       {}
func (*ConversationStarted) isDurableEvent()  {}
func (*SessionState) isDurableEvent()         {}
func (*QueueUpdated) isDurableEvent()         {}
func (*SettingsUpdated) isDurableEvent()      {}
func (*TextDelta) isDurableEvent()            {}
func (*TurnComplete) isDurableEvent()         {}
func (*TurnError) isDurableEvent()            {}
func (*ThinkingStart) isDurableEvent()        {}
func (*ThinkingProgress) isDurableEvent()     {}
func (*ThinkingComplete) isDurableEvent()     {}
func (*ToolCallStart) isDurableEvent()        {}
func (*ToolCallDelta) isDurableEvent()        {}
func (*ToolCall) isDurableEvent()             {}
func (*ToolCallUpdate) isDurableEvent()       {}
func (*ToolResult) isDurableEvent()           {}
func (*ToolError) isDurableEvent()            {}
func (*TerminalStream) isDurableEvent()       {}
func (*TerminalComplete) isDurableEvent()     {}
func (*SandboxProvisioning) isDurableEvent()  {}
func (*SandboxInit) isDurableEvent()          {}
func (*SandboxRemoved) isDurableEvent()       {}
func (*CommandsUpdated) isDurableEvent()      {}
func (*UsageUpdated) isDurableEvent()         {}
func (*FileChanged) isDurableEvent()          {}
func (*FileSaved) isDurableEvent()            {}
func (*FilesSkipped) isDurableEvent()         {}
func (*CheckpointCreated) isDurableEvent()    {}
func (*CheckpointFailed) isDurableEvent()     {}
func (*FilesLost) isDurableEvent()            {}
func (*FilesUnstored) isDurableEvent()        {}
func (*FilesStored) isDurableEvent()          {}
func (*ChangesDiscarded) isDurableEvent()     {}
func (*ChangesRestored) isDurableEvent()      {}
func (*CommitCreated) isDurableEvent()        {}
func (*BranchUpdated) isDurableEvent()        {}
func (*CommitDelivered) isDurableEvent()      {}
func (*PullRequestUpdated) isDurableEvent()   {}
func (*ProcessStarted) isDurableEvent()       {}
func (*ProcessOutput) isDurableEvent()        {}
func (*ProcessExited) isDurableEvent()        {}
func (*AgentNotice) isDurableEvent()          {}
func (*AgentRetrying) isDurableEvent()        {}
func (*AgentStarting) isDurableEvent()        {}
func (*ContextRestored) isDurableEvent()      {}
func (*SubagentText) isDurableEvent()         {}
func (*SandboxLimitExceeded) isDurableEvent() {}
func (*MCPServerFailed) isDurableEvent()      {}
func (*ComparisonUpdated) isDurableEvent()    {}
func (*ReviewUpdated) isDurableEvent()        {}
func (*TestsUpdated) isDurableEvent()         {}
func (*LandingUpdated) isDurableEvent()       {}
func (*Unknown) isDurableEvent()              {}

// PendingRequest: A question or permission request that waits for an answer.
//
// It is one of [*QuestionRequested], [*PermissionRequested], [*Unknown].
type PendingRequest interface {
	GetType() string
	GetSeq() int64
	isPendingRequest()
}

func (*QuestionRequested) isPendingRequest()   {}
func (*PermissionRequested) isPendingRequest() {}
func (*Unknown) isPendingRequest()             {}

// SessionStreamEvent: An event of a session's stream.
//
// It is one of [*StateSnapshot], [*QuestionRequested], [*PermissionRequested], [*PlanUpdated], [*TurnStarted], [*TurnStopped], [*Steered], [*QuestionAnswered], [*ApprovalResolved], [*FileRestored], [*SessionRewound], [*ConversationStarted], [*SessionState], [*QueueUpdated], [*SettingsUpdated], [*TextDelta], [*TurnComplete], [*TurnError], [*ThinkingStart], [*ThinkingProgress], [*ThinkingComplete], [*ToolCallStart], [*ToolCallDelta], [*ToolCall], [*ToolCallUpdate], [*ToolResult], [*ToolError], [*TerminalStream], [*TerminalComplete], [*SandboxProvisioning], [*SandboxInit], [*SandboxRemoved], [*CommandsUpdated], [*UsageUpdated], [*FileChanged], [*FileSaved], [*FilesSkipped], [*CheckpointCreated], [*CheckpointFailed], [*FilesLost], [*FilesUnstored], [*FilesStored], [*ChangesDiscarded], [*ChangesRestored], [*CommitCreated], [*BranchUpdated], [*CommitDelivered], [*PullRequestUpdated], [*ProcessStarted], [*ProcessOutput], [*ProcessExited], [*AgentNotice], [*AgentRetrying], [*AgentStarting], [*ContextRestored], [*SubagentText], [*SandboxLimitExceeded], [*MCPServerFailed], [*ComparisonUpdated], [*ReviewUpdated], [*TestsUpdated], [*LandingUpdated], [*SessionSynced], [*TurnQueued], [*SessionDeleted], [*ServerShutdown], [*ErrorEvent], [*Unknown].
type SessionStreamEvent interface {
	GetType() string
	isSessionStreamEvent()
}

func (*StateSnapshot) isSessionStreamEvent()        {}
func (*QuestionRequested) isSessionStreamEvent()    {}
func (*PermissionRequested) isSessionStreamEvent()  {}
func (*PlanUpdated) isSessionStreamEvent()          {}
func (*TurnStarted) isSessionStreamEvent()          {}
func (*TurnStopped) isSessionStreamEvent()          {}
func (*Steered) isSessionStreamEvent()              {}
func (*QuestionAnswered) isSessionStreamEvent()     {}
func (*ApprovalResolved) isSessionStreamEvent()     {}
func (*FileRestored) isSessionStreamEvent()         {}
func (*SessionRewound) isSessionStreamEvent()       {}
func (*ConversationStarted) isSessionStreamEvent()  {}
func (*SessionState) isSessionStreamEvent()         {}
func (*QueueUpdated) isSessionStreamEvent()         {}
func (*SettingsUpdated) isSessionStreamEvent()      {}
func (*TextDelta) isSessionStreamEvent()            {}
func (*TurnComplete) isSessionStreamEvent()         {}
func (*TurnError) isSessionStreamEvent()            {}
func (*ThinkingStart) isSessionStreamEvent()        {}
func (*ThinkingProgress) isSessionStreamEvent()     {}
func (*ThinkingComplete) isSessionStreamEvent()     {}
func (*ToolCallStart) isSessionStreamEvent()        {}
func (*ToolCallDelta) isSessionStreamEvent()        {}
func (*ToolCall) isSessionStreamEvent()             {}
func (*ToolCallUpdate) isSessionStreamEvent()       {}
func (*ToolResult) isSessionStreamEvent()           {}
func (*ToolError) isSessionStreamEvent()            {}
func (*TerminalStream) isSessionStreamEvent()       {}
func (*TerminalComplete) isSessionStreamEvent()     {}
func (*SandboxProvisioning) isSessionStreamEvent()  {}
func (*SandboxInit) isSessionStreamEvent()          {}
func (*SandboxRemoved) isSessionStreamEvent()       {}
func (*CommandsUpdated) isSessionStreamEvent()      {}
func (*UsageUpdated) isSessionStreamEvent()         {}
func (*FileChanged) isSessionStreamEvent()          {}
func (*FileSaved) isSessionStreamEvent()            {}
func (*FilesSkipped) isSessionStreamEvent()         {}
func (*CheckpointCreated) isSessionStreamEvent()    {}
func (*CheckpointFailed) isSessionStreamEvent()     {}
func (*FilesLost) isSessionStreamEvent()            {}
func (*FilesUnstored) isSessionStreamEvent()        {}
func (*FilesStored) isSessionStreamEvent()          {}
func (*ChangesDiscarded) isSessionStreamEvent()     {}
func (*ChangesRestored) isSessionStreamEvent()      {}
func (*CommitCreated) isSessionStreamEvent()        {}
func (*BranchUpdated) isSessionStreamEvent()        {}
func (*CommitDelivered) isSessionStreamEvent()      {}
func (*PullRequestUpdated) isSessionStreamEvent()   {}
func (*ProcessStarted) isSessionStreamEvent()       {}
func (*ProcessOutput) isSessionStreamEvent()        {}
func (*ProcessExited) isSessionStreamEvent()        {}
func (*AgentNotice) isSessionStreamEvent()          {}
func (*AgentRetrying) isSessionStreamEvent()        {}
func (*AgentStarting) isSessionStreamEvent()        {}
func (*ContextRestored) isSessionStreamEvent()      {}
func (*SubagentText) isSessionStreamEvent()         {}
func (*SandboxLimitExceeded) isSessionStreamEvent() {}
func (*MCPServerFailed) isSessionStreamEvent()      {}
func (*ComparisonUpdated) isSessionStreamEvent()    {}
func (*ReviewUpdated) isSessionStreamEvent()        {}
func (*TestsUpdated) isSessionStreamEvent()         {}
func (*LandingUpdated) isSessionStreamEvent()       {}
func (*SessionSynced) isSessionStreamEvent()        {}
func (*TurnQueued) isSessionStreamEvent()           {}
func (*SessionDeleted) isSessionStreamEvent()       {}
func (*ServerShutdown) isSessionStreamEvent()       {}
func (*ErrorEvent) isSessionStreamEvent()           {}
func (*Unknown) isSessionStreamEvent()              {}

// ActivityStreamEvent: An event of the stream of all sessions' activity.
//
// It is one of [*SessionActivity], [*ActivitySynced], [*SessionCreated], [*SessionUpdated], [*SessionArchived], [*SessionUnarchived], [*SessionDeleted], [*MemberUpdated], [*ServerShutdown], [*ErrorEvent], [*Unknown].
type ActivityStreamEvent interface {
	GetType() string
	isActivityStreamEvent()
}

func (*SessionActivity) isActivityStreamEvent()   {}
func (*ActivitySynced) isActivityStreamEvent()    {}
func (*SessionCreated) isActivityStreamEvent()    {}
func (*SessionUpdated) isActivityStreamEvent()    {}
func (*SessionArchived) isActivityStreamEvent()   {}
func (*SessionUnarchived) isActivityStreamEvent() {}
func (*SessionDeleted) isActivityStreamEvent()    {}
func (*MemberUpdated) isActivityStreamEvent()     {}
func (*ServerShutdown) isActivityStreamEvent()    {}
func (*ErrorEvent) isActivityStreamEvent()        {}
func (*Unknown) isActivityStreamEvent()           {}

// AgUIEvent: An event of an AG-UI run.
//
// It is one of [*AgUIRunStarted], [*AgUIRunFinished], [*AgUIRunError], [*AgUIMessagesSnapshot], [*AgUITextMessageStart], [*AgUITextMessageContent], [*AgUITextMessageEnd], [*AgUIReasoningStart], [*AgUIReasoningMessageStart], [*AgUIReasoningMessageContent], [*AgUIReasoningMessageEnd], [*AgUIReasoningEnd], [*AgUIToolCallStart], [*AgUIToolCallArgs], [*AgUIToolCallEnd], [*AgUIToolCallResult], [*AgUICustom], [*Unknown].
type AgUIEvent interface {
	GetType() string
	isAgUIEvent()
}

func (*AgUIRunStarted) isAgUIEvent()              {}
func (*AgUIRunFinished) isAgUIEvent()             {}
func (*AgUIRunError) isAgUIEvent()                {}
func (*AgUIMessagesSnapshot) isAgUIEvent()        {}
func (*AgUITextMessageStart) isAgUIEvent()        {}
func (*AgUITextMessageContent) isAgUIEvent()      {}
func (*AgUITextMessageEnd) isAgUIEvent()          {}
func (*AgUIReasoningStart) isAgUIEvent()          {}
func (*AgUIReasoningMessageStart) isAgUIEvent()   {}
func (*AgUIReasoningMessageContent) isAgUIEvent() {}
func (*AgUIReasoningMessageEnd) isAgUIEvent()     {}
func (*AgUIReasoningEnd) isAgUIEvent()            {}
func (*AgUIToolCallStart) isAgUIEvent()           {}
func (*AgUIToolCallArgs) isAgUIEvent()            {}
func (*AgUIToolCallEnd) isAgUIEvent()             {}
func (*AgUIToolCallResult) isAgUIEvent()          {}
func (*AgUICustom) isAgUIEvent()                  {}
func (*Unknown) isAgUIEvent()                     {}

// RoomStreamEvent: An event of a room's stream.
//
// It is one of [*RoomJoined], [*RoomEvent], [*RoomSynced], [*RoomPresence], [*RoomDeleted], [*ServerShutdown], [*ErrorEvent], [*Unknown].
type RoomStreamEvent interface {
	GetType() string
	isRoomStreamEvent()
}

func (*RoomJoined) isRoomStreamEvent()     {}
func (*RoomEvent) isRoomStreamEvent()      {}
func (*RoomSynced) isRoomStreamEvent()     {}
func (*RoomPresence) isRoomStreamEvent()   {}
func (*RoomDeleted) isRoomStreamEvent()    {}
func (*ServerShutdown) isRoomStreamEvent() {}
func (*ErrorEvent) isRoomStreamEvent()     {}
func (*Unknown) isRoomStreamEvent()        {}

// AutomationStep: Step of a workflow.
//
// It is one of [*AgentStep], [*ApprovalStep], [*Unknown].
type AutomationStep interface {
	GetType() string
	isAutomationStep()
}

func (*AgentStep) isAutomationStep()    {}
func (*ApprovalStep) isAutomationStep() {}
func (*Unknown) isAutomationStep()      {}

// AutomationTrigger: Condition for starting runs.
//
// It is one of [*ScheduleTrigger], [*IntervalTrigger], [*EventTrigger], [*WebhookTrigger], [*Unknown].
type AutomationTrigger interface {
	GetType() string
	isAutomationTrigger()
}

func (*ScheduleTrigger) isAutomationTrigger() {}
func (*IntervalTrigger) isAutomationTrigger() {}
func (*EventTrigger) isAutomationTrigger()    {}
func (*WebhookTrigger) isAutomationTrigger()  {}
func (*Unknown) isAutomationTrigger()         {}

// ProblemDetails: Problem details of an error (RFC 9457).
type ProblemDetails struct {
	// Always `about:blank`. Use `code` to distinguish errors.
	Type string `json:"type"`
	// Name of the HTTP status, for example `Not Found`.
	Title string `json:"title"`
	// HTTP status code.
	Status int64 `json:"status"`
	// Identifies the kind of error. Clients should rely on it and not on `detail`.
	Code ErrorCode `json:"code"`
	// Human-readable error message.
	Detail string `json:"detail"`
	// ID of the request, as in the header `X-Request-Id`.
	Instance string `json:"instance"`
	// Invalid fields of the request. Each `path` begins with `/body`, `/query`, `/path` or `/headers`.
	Details []ErrorDetail `json:"details,omitzero"`
	// Time to wait before retrying, in milliseconds.
	RetryAfterMs *int64 `json:"retryAfterMs,omitzero"`
	// Result so far, if `POST /api/v1/turns` fails after its turn was accepted.
	Turn *TurnResult `json:"turn,omitzero"`
}

// ErrorDetail: An invalid field of a message or request.
type ErrorDetail struct {
	// JSON Pointer (RFC 6901) to the field. Empty for the message as a whole.
	Path string `json:"path"`
	// The rule that the field violates.
	Message string `json:"message"`
}

// TurnResult: Result of a turn, including its corrections.
type TurnResult struct {
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// The turn with the prompt. Corrections are further turns of the session.
	TurnID string `json:"turnId"`
	// `running` only with status 202; text, usage and the lists are then empty. `failed` only in the field `turn` of an error. Values: `completed`, `running`, `failed`.
	Status string `json:"status"`
	// Time at which the gateway accepted the turn. `timeLimitMs` counts from it.
	AcceptedAt time.Time `json:"acceptedAt"`
	// Last message of the agent: what it wrote after its last tool call or request, or else the last text before. A note replaces its middle if
	// it exceeds `eventBytes`.
	Text string `json:"text"`
	// The JSON value in the last message, which matches `outputSchema`. Present if the request has a schema and `status` is `completed`.
	Output json.RawMessage `json:"output,omitzero"`
	// Reason why the agent ended the turn.
	//
	//   - `end_turn`: the agent finished.
	//   - `max_tokens`: the token limit was reached.
	//   - `max_turn_requests`: the limit of model requests in one turn was reached.
	//   - `refusal`: the agent declined to continue.
	StopReason *string `json:"stopReason,omitzero"`
	// Number of corrections that the agent was asked for.
	Corrections int64 `json:"corrections"`
	// Sum of the usage of the turn and its corrections. A cost in another currency than the first one is not included.
	Usage TurnUsage `json:"usage"`
	// Changed files as reported by `file_changed`, ordered by path. Omits a file that was created and deleted again.
	ChangedFiles []TurnFile `json:"changedFiles" zero:"[]"`
	// Titles of the permission requests that were rejected or left unanswered.
	RejectedPermissions []string `json:"rejectedPermissions" zero:"[]"`
}

// TurnUsage: Usage of a turn as reported by the agent.
type TurnUsage struct {
	// Input tokens, including cached ones; 0 if the agent reported none.
	InputTokens int64 `json:"inputTokens"`
	// Output tokens, including those of the agent's reasoning; 0 if the agent reported none.
	OutputTokens int64 `json:"outputTokens"`
	// Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it.
	CachedInputTokens *int64 `json:"cachedInputTokens,omitzero"`
	// Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none.
	CacheWriteTokens *int64 `json:"cacheWriteTokens,omitzero"`
	// Usage by model. Absent if the agent does not report it. May add up to more than the totals: some agents report the
	// requests of their subagents only here.
	Models []ModelUsage `json:"models,omitzero"`
	// Cost of the turn. Absent if the agent reported none.
	Cost *Cost `json:"cost,omitzero"`
	// True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
	// to the agent's report. Absent if the agent has reported all of them.
	MeteredByProxy *bool `json:"meteredByProxy,omitzero"`
	// Credits that the turn was charged. Absent if it is not charged.
	Credits *string `json:"credits,omitzero"`
	// Price of a turn that is not charged because the tenant was never granted credits. It counts against budgets and `maxCost`.
	UnchargedCredits *string `json:"unchargedCredits,omitzero"`
}

// ModelUsage: Tokens that a turn has used with one model.
type ModelUsage struct {
	// Name of the model, as the agent reports it.
	Model string `json:"model"`
	// Input tokens, including cached ones.
	InputTokens int64 `json:"inputTokens"`
	// Output tokens, including those of reasoning.
	OutputTokens int64 `json:"outputTokens"`
	// Number of the input tokens that were read from a cache. Absent if the agent does not report it.
	CachedInputTokens *int64 `json:"cachedInputTokens,omitzero"`
	// Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none.
	CacheWriteTokens *int64 `json:"cacheWriteTokens,omitzero"`
	// Credits that these tokens were charged. Absent if they were not charged by themselves.
	Credits *string `json:"credits,omitzero"`
	// Price of these tokens in a turn that is not charged. Absent if they have no price by themselves.
	UnchargedCredits *string `json:"unchargedCredits,omitzero"`
}

// Cost: A cost in a currency.
type Cost struct {
	// Amount of money or credits.
	Amount string `json:"amount"`
	// ISO 4217 currency code, or `credits`.
	Currency string `json:"currency"`
}

// TurnFile: A file that a turn has changed.
type TurnFile struct {
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Change over the turn and its corrections. Values: `created`, `modified`, `deleted`.
	Change string `json:"change"`
	// Version of the file afterwards. For a deleted file, its last version.
	Iteration int64 `json:"iteration"`
}

// RequestProgress: State of a slow request whose work has not ended.
type RequestProgress struct {
	// Current step as a short text for people, such as `Running the hook pre-push`.
	Step string `json:"step"`
	// Last lines that the programs of this step have printed, without secrets.
	Output []string `json:"output" zero:"[]"`
	// Time since the work began, in milliseconds.
	ElapsedMs int64 `json:"elapsedMs"`
}

// AuditListParams: Parameters of `GET /api/v1/audit`.
type AuditListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
	Type *string `query:"type"`
	// Path of a resource, for example `sessions/{sessionId}`.
	Subject *string `query:"subject"`
	// Originator of the entries, for example `user:{userId}`.
	Actor *string `query:"actor"`
	// Earliest time.
	From *time.Time `query:"from"`
	// Time before which the entries were written.
	To *time.Time `query:"to"`
	// Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator.
	Search *string `query:"search"`
	// Order of the page. Ignored for streams. Default: `"newest"`.
	Order *EntryOrder `query:"order"`
	// If true, each entry has a `diff`. Default: `false`.
	Diff *bool `query:"diff"`
}

// AuditPage: A page of the audit.
type AuditPage struct {
	// Items of this page.
	Items []AuditEntry `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// AuditEntry: An entry about a change or a rejected request.
type AuditEntry struct {
	// Always `1.0`.
	Specversion string `json:"specversion" zero:"1.0"`
	// Unique ID of the entry.
	ID string `json:"id"`
	// Path of the tenant, `/tenants/{tenantId}`.
	Source string `json:"source"`
	// Kind of the entry, for example `session.created`. New versions of the gateway add types. `JournalData` lists them.
	Type string `json:"type"`
	// Path of the resource, for example `sessions/{sessionId}`.
	Subject string `json:"subject"`
	// Time of the event.
	Time time.Time `json:"time"`
	// Data, defined by the type in `JournalData`.
	Data map[string]any `json:"data" zero:"{}"`
	// Position of an entry in its tenant's journal. Starts at 1, increases by exactly 1 and is never reused.
	Sequence int64 `json:"sequence"`
	// Originator: `user:{userId}`, `key:{keyId}`, `operator:{name}`, `agent:{agentType}`, `directory:{provider}`, or `system` for the gateway.
	Actor string `json:"actor"`
	// ID by which the gateway's log identifies the request: its `X-Request-Id`, or the `clientId` of a connection.
	Correlationid *string `json:"correlationid,omitzero"`
	// IP address of the client. Only for callers with `audit:read`.
	Address *string `json:"address,omitzero"`
	// State before the change, without secrets and texts; null if the resource did not exist.
	Before json.RawMessage `json:"before"`
	// State after the change, without secrets and texts; null if the resource was deleted.
	After json.RawMessage `json:"after"`
	// Current name of the originator: the email address of a user, or the name of an API key. Absent if there is none.
	Actorname *string `json:"actorname,omitzero"`
	// Current name of the resource, for example of a session. Absent if it has none, or was deleted.
	Subjectname *string `json:"subjectname,omitzero"`
	// JSON Patch that leads from `before` to `after`. Only if requested by `diff`.
	Diff []PatchOperation `json:"diff,omitzero"`
}

func (v *AuditEntry) GetType() string { return v.Type }

// PatchOperation: An operation of a JSON Patch (RFC 6902).
type PatchOperation struct {
	// Kind of the operation. Values: `add`, `remove`, `replace`.
	Op string `json:"op"`
	// JSON Pointer (RFC 6901) to the value.
	Path string `json:"path"`
	// New value. Absent for `remove`.
	Value json.RawMessage `json:"value,omitzero"`
}

// ServerShutdown: The gateway is shutting down and will close the connection with code 1001.
type ServerShutdown struct {
	// Always `server_shutdown`.
	Type string `json:"type" zero:"server_shutdown"`
	// Human-readable reason for the shutdown.
	Reason string `json:"reason"`
	// Time to wait before reconnecting, in milliseconds.
	ReconnectAfterMs int64 `json:"reconnectAfterMs"`
}

func (v *ServerShutdown) GetType() string { return v.Type }

// AuditListStreamParams: Parameters of `GET /api/v1/audit`.
type AuditListStreamParams struct {
	// Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
	Type *string `query:"type"`
	// Path of a resource, for example `sessions/{sessionId}`.
	Subject *string `query:"subject"`
	// Originator of the entries, for example `user:{userId}`.
	Actor *string `query:"actor"`
	// Earliest time.
	From *time.Time `query:"from"`
	// Time before which the entries were written.
	To *time.Time `query:"to"`
	// Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator.
	Search *string `query:"search"`
	// Order of the page. Ignored for streams. Default: `"newest"`.
	Order *EntryOrder `query:"order"`
	// If true, each entry has a `diff`. Default: `false`.
	Diff *bool `query:"diff"`
	// Continue a stream after this entry.
	LastEventID *string `header:"last-event-id"`
}

// AuditExportParams: Parameters of `GET /api/v1/audit/export`.
type AuditExportParams struct {
	// Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
	Type *string `query:"type"`
	// Path of a resource, for example `sessions/{sessionId}`.
	Subject *string `query:"subject"`
	// Originator of the entries, for example `user:{userId}`.
	Actor *string `query:"actor"`
	// Earliest time.
	From *time.Time `query:"from"`
	// Time before which the entries were written.
	To *time.Time `query:"to"`
	// Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator.
	Search *string `query:"search"`
	// File format: `jsonl` for JSON Lines, `csv` for spreadsheets. Default: `"jsonl"`.
	Format *string `query:"format"`
}

// JournalListParams: Parameters of `GET /api/v1/journal`.
type JournalListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
	Type *string `query:"type"`
	// Path of a resource, for example `sessions/{sessionId}`.
	Subject *string `query:"subject"`
	// Originator of the entries, for example `user:{userId}`.
	Actor *string `query:"actor"`
	// Earliest time.
	From *time.Time `query:"from"`
	// Time before which the entries were written.
	To *time.Time `query:"to"`
	// Order of the page. Ignored for streams. Default: `"newest"`.
	Order *EntryOrder `query:"order"`
}

// JournalPage: A page of the tenant's journal.
type JournalPage struct {
	// Items of this page.
	Items []JournalEntry `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// JournalEntry: An entry of the tenant's journal. It is an event in the structured JSON format of CloudEvents 1.0.
type JournalEntry struct {
	// Always `1.0`.
	Specversion string `json:"specversion" zero:"1.0"`
	// Unique ID of the entry.
	ID string `json:"id"`
	// Path of the tenant, `/tenants/{tenantId}`.
	Source string `json:"source"`
	// Kind of the entry, for example `session.created`. New versions of the gateway add types. `JournalData` lists them.
	Type string `json:"type"`
	// Path of the resource, for example `sessions/{sessionId}`.
	Subject string `json:"subject"`
	// Time of the event.
	Time time.Time `json:"time"`
	// Data, defined by the type in `JournalData`.
	Data map[string]any `json:"data" zero:"{}"`
	// Position of an entry in its tenant's journal. Starts at 1, increases by exactly 1 and is never reused.
	Sequence int64 `json:"sequence"`
	// Originator: `user:{userId}`, `key:{keyId}`, `operator:{name}`, `agent:{agentType}`, `directory:{provider}`, or `system` for the gateway.
	Actor string `json:"actor"`
	// ID by which the gateway's log identifies the request: its `X-Request-Id`, or the `clientId` of a connection.
	Correlationid *string `json:"correlationid,omitzero"`
	// IP address of the client. Only for callers with `audit:read`.
	Address *string `json:"address,omitzero"`
}

func (v *JournalEntry) GetType() string { return v.Type }

// JournalListStreamParams: Parameters of `GET /api/v1/journal`.
type JournalListStreamParams struct {
	// Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
	Type *string `query:"type"`
	// Path of a resource, for example `sessions/{sessionId}`.
	Subject *string `query:"subject"`
	// Originator of the entries, for example `user:{userId}`.
	Actor *string `query:"actor"`
	// Earliest time.
	From *time.Time `query:"from"`
	// Time before which the entries were written.
	To *time.Time `query:"to"`
	// Order of the page. Ignored for streams. Default: `"newest"`.
	Order *EntryOrder `query:"order"`
	// Continue a stream after this entry.
	LastEventID *string `header:"last-event-id"`
}

// SessionsListParams: Parameters of `GET /api/v1/sessions`.
type SessionsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// If true, archived sessions are included. Default: `false`.
	IncludeArchived *bool `query:"includeArchived"`
	// Return only sessions of this project.
	ProjectID *string `query:"projectId"`
	// Return only sessions whose name contains each word of this text. Case and accents do not matter.
	Query *string `query:"query"`
	// Return only sessions whose ID begins with this text, in any case.
	IDPrefix *string `query:"idPrefix"`
}

// SessionPage: A page of sessions, most recently updated first.
type SessionPage struct {
	// Items of this page.
	Items []Session `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Session: A conversation with one agent in one workspace.
type Session struct {
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	ID string `json:"id"`
	// Display name of the session.
	Name string `json:"name"`
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Status of a session. Each change is reported by one `session_state` event.
	Status SessionStatus `json:"status"`
	// Project that the session belongs to; null if it belongs to none.
	ProjectID *string `json:"projectId"`
	// Custom data of the client. The gateway only stores it.
	Metadata map[string]any `json:"metadata" zero:"{}"`
	// Instructions that the session was created with. Absent if it has none.
	Instructions *string `json:"instructions,omitzero"`
	// Limits that an automation has set for the session. Absent if it has none.
	Restrictions *SessionRestrictions `json:"restrictions,omitzero"`
	// True if the session is archived. It then accepts no turns.
	Archived bool `json:"archived"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
	// `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
	// keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
	UpdatedAt time.Time `json:"updatedAt"`
	// `seq` of the newest event of the log; 0 if the log is empty.
	LastSeq int64 `json:"lastSeq"`
	// User who created the session.
	CreatedBy string `json:"createdBy"`
	// Audience of the session. Absent if it is `tenant`.
	Visibility *SessionVisibility `json:"visibility,omitzero"`
	// Users who are invited. Absent if there are none.
	Members []string `json:"members,omitzero"`
	// Session whose comparison or review has created this one; absent for other sessions. As long as that session exists, an attempt has
	// its audience, or a part of it if the attempt was restricted separately.
	AttemptOf *string `json:"attemptOf,omitzero"`
	// True for a private session whose creator sees it only if they are among `members`; absent otherwise. They were removed from the tenant,
	// or have lost access to the session `attemptOf`.
	ExcludesCreator *bool `json:"excludesCreator,omitzero"`
	// Total usage of a session. Failed turns are not included; `GET /api/v1/billing/usage` includes them.
	Usage SessionUsage `json:"usage"`
	// Absolute path of the folder on the client's machine for which the session was opened over `/acp`. Absent if it was
	// opened for none.
	Cwd *string `json:"cwd,omitzero"`
	// True if the workspace is the folder `cwd` itself, which is the project of an editor on the gateway's machine; absent otherwise.
	// Deleting the session leaves that folder as it is. A fork or an import has its own workspace.
	InPlace *bool `json:"inPlace,omitzero"`
	// Ignored folders of the original session that its fork lacks, wholly or in part, at most `rewindPreviewPaths`. Only the response to a
	// fork has this field, and only if there are any.
	MissingFolders []string `json:"missingFolders,omitzero"`
	// Registered repository that is in the workspace. Absent if the session began without one.
	Source *SessionSource `json:"source,omitzero"`
	// Size of the changes against the merge base, as of the newest checkpoint. Absent if there is none.
	Changes *ChangeTotals `json:"changes,omitzero"`
	// The newest pull request of the session, as the gateway has seen it last. Absent if it has none.
	PullRequest *SessionPullRequest `json:"pullRequest,omitzero"`
	// True once the session has used a personal key or sign-in of its creator; absent before. Requests that direct its agent then fail with
	// `FORBIDDEN` for other members, API keys and automations. They can still read, stop, fork, archive and delete it.
	IsPersonal *bool `json:"isPersonal,omitzero"`
	// True while changes to its files are only on one disk; absent otherwise. See `files_unstored`. Lists of sessions may omit it.
	HasUnstoredFiles *bool `json:"hasUnstoredFiles,omitzero"`
	// True while its agent is open in a terminal; absent otherwise. It then accepts no turns.
	IsInTerminal *bool `json:"isInTerminal,omitzero"`
	// Failure of the latest turn, until the next one starts or the session is rewound; absent otherwise. It outlasts restarts of the gateway.
	// A fork or an import begins without one.
	Failure *FailedTurn `json:"failure,omitzero"`
	// State of the review that is running for the session. Absent if none is running.
	ReviewState *ReviewState `json:"reviewState,omitzero"`
	// The latest landing of the session. Absent if it has none.
	Landing *LandingStatus `json:"landing,omitzero"`
}

// SessionRestrictions: Limits that an automation or a review has set for a session. They cannot be changed, and forks inherit them.
type SessionRestrictions struct {
	// Present if the session's programs can fetch, but not push. Values: `read`.
	Git *string `json:"git,omitzero"`
	// The only hosts that the session's programs can reach. Absent if they reach all that the operator permits.
	Hosts []string `json:"hosts,omitzero"`
	// Present if the session has other people's code. It then needs a sandbox, and gets no copied files, no access to the remote, no MCP
	// servers, and no stored credential except the key of its agent's model.
	//
	// Values: `none`.
	Credentials *string `json:"credentials,omitzero"`
}

// SessionUsage: Total usage of a session. Failed turns are not included; `GET /api/v1/billing/usage` includes them.
type SessionUsage struct {
	// Input tokens of all turns.
	InputTokens int64 `json:"inputTokens"`
	// Output tokens of all turns.
	OutputTokens int64 `json:"outputTokens"`
	// Cost of all turns in the currency of the first turn that reported a cost; costs in other currencies are not
	// included. Null until a turn reports a cost.
	Cost *Cost `json:"cost"`
}

// SessionSource: The registered repository that a session began with.
//
// Commits name the member who created the session. The gateway's git proxy adds the repository's token until the session is archived or
// deleted. It also serves SSH remotes, because SSH keys are not supported. Other repositories are reached without the token. Those of the
// same owner are rejected if their names begin with the name of the session's repository.
//
// A session can push to, overwrite and delete its own `branch` and the branches that it has created. The gateway rejects the whole push if
// it has another branch, the default branch, a tag, any other ref, push options, or more than 20 branches. A fork does not own the branches
// of its parent, and an imported session does not own those that it created before the export.
type SessionSource struct {
	// ID of a registered repository, assigned by the gateway.
	RepositoryID string `json:"repositoryId"`
	// Place of a repository.
	//
	//   - `folder`: a folder on the gateway's machine.
	//   - `git`: any server that serves git over HTTPS.
	//   - `github`, `gitlab`: a repository at that service, with pull requests and checks.
	//   - `gitea`: the same at Gitea or Forgejo.
	Kind RepositoryKind `json:"kind"`
	// Name of the repository when the session began.
	Name string `json:"name"`
	// Branch or tag that the session began from, or the base of `pullRequest`. Its changes are compared with it.
	Ref string `json:"ref"`
	// Remote of the folder that has `ref` and `pullRequest`. Absent if the session began from the folder itself, or from a server.
	Remote *string `json:"remote,omitzero"`
	// Number of the pull request that the session began from.
	PullRequest *int64 `json:"pullRequest,omitzero"`
	// Page of that pull request. Absent if the gateway does not know it.
	PullRequestURL *string `json:"pullRequestUrl,omitzero"`
	// Commit of that pull request when the session began, if it comes from a fork: no branch of the repository was at that commit.
	ForkCommit *string `json:"forkCommit,omitzero"`
	// True if the gateway has inferred `ref` from the commits of the pull request, because it could not ask the server.
	IsBaseInferred *bool `json:"isBaseInferred,omitzero"`
	// Branch of `remote` that the session began from, which `pushBack` writes. Absent for the default branch, and for a fork's pull request.
	Head *string `json:"head,omitzero"`
	// The session's own branch, under whose name its work is pushed, proposed and delivered. It follows the branch that is checked out in the
	// clone, unless that is the base or a copy of somebody else's branch.
	Branch string `json:"branch"`
	// True once a person or an agent has named `branch`. Until then, the gateway appends a number if the name is taken.
	IsRenamed *bool `json:"isRenamed,omitzero"`
	// Whether the session began with the uncommitted files of the folder.
	IncludeUncommitted bool `json:"includeUncommitted"`
	// True if the request had `preferUpstream` for a branch of the folder, without its uncommitted files.
	PreferUpstream *bool `json:"preferUpstream,omitzero"`
	// With `preferUpstream`: the upstream of `ref` when the clone was made. The session began from its commit if `ahead` is 0.
	Upstream *UpstreamBranch `json:"upstream,omitzero"`
	// `cloning` until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. REST requests for its files,
	// changes, branch, tests and landings wait for the clone. If cloning has `failed`, the next turn tries again.
	//
	// Values: `cloning`, `ready`, `failed`.
	State string `json:"state"`
	// Progress of cloning in percent.
	Progress *int64 `json:"progress,omitzero"`
	// Reason why cloning has failed. If the state is `ready`: what the clone lacks, for example a submodule.
	Message *string `json:"message,omitzero"`
}

// UpstreamBranch: The branch of the same name that a branch of a folder tracks at a remote.
type UpstreamBranch struct {
	// Name of the folder's remote.
	Remote string `json:"remote"`
	// Name of both branches.
	Branch string `json:"branch"`
	// Newest known commit of the upstream.
	Commit string `json:"commit"`
	// Number of commits that only the folder's branch has.
	Ahead int64 `json:"ahead"`
	// Number of commits that only the upstream has.
	Behind int64 `json:"behind"`
	// Reason why the remote could not be fetched in time. The other fields are then those of the last fetch.
	Message *string `json:"message,omitzero"`
}

// ChangeTotals: Size of a difference between two trees.
type ChangeTotals struct {
	// Number of changed files.
	Files int64 `json:"files"`
	// Number of added lines.
	Additions int64 `json:"additions"`
	// Number of deleted lines.
	Deletions int64 `json:"deletions"`
}

// SessionPullRequest: The pull request of a session. GitLab calls it a merge request.
type SessionPullRequest struct {
	// Number within the repository.
	Number int64 `json:"number"`
	// Page of the pull request.
	URL string `json:"url"`
	// Title of the pull request.
	Title string `json:"title"`
	// Whether it is open, or how it has ended. Values: `open`, `closed`, `merged`.
	State string `json:"state"`
	// Whether it is not ready for review yet.
	Draft bool `json:"draft"`
	// Branch with the changes.
	Head string `json:"head"`
	// Branch that the changes are for.
	Base string `json:"base"`
	// Newest commit of `head`.
	Commit string `json:"commit"`
	// Checks of that commit.
	Checks []PullRequestCheck `json:"checks" zero:"[]"`
	// Explanation for people, if the gateway cannot read the checks, so that `checks` may be incomplete or outdated. Absent otherwise.
	ChecksProblem *string `json:"checksProblem,omitzero"`
	// True if it is merged, and the server still has the session's branch `head` at `commit`. Absent otherwise.
	CanDeleteBranch *bool `json:"canDeleteBranch,omitzero"`
	// For a folder: the remote to which the session keeps pushing. If it is absent, that is the remote to which git pushes `source.ref`.
	PushRemote *string `json:"pushRemote,omitzero"`
	// Absent until it has had a comment or a failed check.
	Feedback *FeedbackSummary `json:"feedback,omitzero"`
	// Absent unless it is open, and the gateway has read the conditions for `commit`.
	Merge *MergeStatus `json:"merge,omitzero"`
}

// PullRequestCheck: A check of the newest commit of a pull request, such as a job of CI.
//
// GitHub's jobs have the result that the page of the pull request shows. A job with `continue-on-error` still fails, and one that exceeds
// `timeout-minutes` is cancelled. Runs that were started by hand or by a schedule are left out.
type PullRequestCheck struct {
	// Name of the check.
	Name string `json:"name"`
	// Result of the check. Values: `pending`, `passed`, `failed`, `skipped`.
	State string `json:"state"`
	// Page with the details. Absent if it has none.
	URL *string `json:"url,omitzero"`
	// True if it has failed but is allowed to, as by `allow_failure` at GitLab. `state` is then `skipped`. Absent otherwise.
	Optional *bool `json:"optional,omitzero"`
	// True if it was cancelled before it had a result. `state` is then `skipped`. Absent otherwise.
	Cancelled *bool `json:"cancelled,omitzero"`
	// True if it has failed or was cancelled, and the gateway can run it again. Absent otherwise.
	CanRerun *bool `json:"canRerun,omitzero"`
}

// FeedbackSummary: Summary of the feedback on a pull request.
type FeedbackSummary struct {
	// Number of threads whose `status` is `new`.
	Comments int64 `json:"comments"`
	// Number of failed checks that the agent has not received.
	Checks int64 `json:"checks"`
	// Opaque value that changes whenever the feedback does.
	Version string `json:"version"`
	// Threads and checks that the agent has received.
	Sent []string `json:"sent" zero:"[]"`
}

// MergeStatus: The conditions on which a server merges a pull request.
type MergeStatus struct {
	// Methods that the repository permits, with the default first.
	Methods []MergeMethod `json:"methods" zero:"[]"`
	// True if merging adds it to a merge queue or merge train. Absent otherwise.
	UsesQueue *bool `json:"usesQueue,omitzero"`
	// Absent if the server allows the merge, as far as its API shows.
	Blocker *MergeBlocker `json:"blocker,omitzero"`
	// Explanation of `blocker` for people.
	Message *string `json:"message,omitzero"`
	// True if `blocker` is `review` because threads have to be resolved. Absent otherwise.
	NeedsResolvedThreads *bool `json:"needsResolvedThreads,omitzero"`
	// Accounts and teams whose review is requested and still missing. Absent if there are none.
	RequestedReviewers []string `json:"requestedReviewers,omitzero"`
	// `enabled` if the server merges by itself once its rules are met, and `available` if it offers that. Absent otherwise.
	AutoMerge *string `json:"autoMerge,omitzero"`
	// Explanation for people, if the server has removed this commit from its merge queue without merging it. Absent otherwise.
	RemovedFromQueue *string `json:"removedFromQueue,omitzero"`
}

// FailedTurn: A turn that failed.
type FailedTurn struct {
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Machine-readable error code. `GATEWAY_RESTARTED` if the end of the gateway interrupted the turn.
	Code ErrorCode `json:"code"`
	// Human-readable error message. Never contains a stack trace, a server path or a secret.
	Message string `json:"message"`
}

// LandingStatus: The progress of a landing.
type LandingStatus struct {
	// ID of a landing, assigned by the gateway.
	ID string `json:"id"`
	// State of a landing. The last three are final.
	//
	//   - `queued`: it waits for other landings of the same repository and base.
	//   - `waiting`: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
	//   - `working`: the session's agent does its task.
	//   - `testing`: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
	//   - `reviewing`: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
	//   - `repairing`: the session's agent resolves conflicts, or works on failures and comments.
	//   - `checking`: the work is being pushed, or its pull request waits for checks and reviews.
	//   - `merging`: the gateway writes the base, or the server's merge queue has the pull request.
	//   - `held`: a person has to approve or stop it.
	//   - `landed`: the base has the work.
	//   - `ready`: the checks of the pull request have passed, and `stopBeforeMerge` leaves it open.
	//   - `stopped`: it has ended without a merge.
	State LandingState `json:"state"`
	// Present while it is held or waiting.
	Reason *HoldReason `json:"reason,omitzero"`
	// Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text.
	Message *string `json:"message,omitzero"`
	// Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary.
	Round int64 `json:"round"`
	// Maximum of `round`.
	MaxRounds int64 `json:"maxRounds"`
}

// NewSession: Request body for creating a session.
type NewSession struct {
	// Agent type to run, as listed by `GET /api/v1/agents`. Required unless the project has a default.
	AgentType *string `json:"agentType,omitzero"`
	// Display name of the session. A session without one is named after the first line of its first prompt. Default: `"New session"`.
	Name *string `json:"name,omitzero"`
	// Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.
	Visibility *SessionVisibility `json:"visibility,omitzero"`
	// Project that the session belongs to.
	ProjectID *string `json:"projectId,omitzero"`
	// Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.
	Repository Nullable[RepositoryReference] `json:"repository,omitzero"`
	// Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.
	Source *SourceReference `json:"source,omitzero"`
	// Words for the name of the session's branch in place of `name`, such as the first ones of its task.
	BranchHint *string `json:"branchHint,omitzero"`
	// Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
	// agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
	Settings *SettingValues `json:"settings,omitzero"`
	// Custom data of the client. The gateway only stores it.
	Metadata map[string]any `json:"metadata,omitzero"`
	// Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
	//
	// Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
	// system message, and ACP agents with their first prompt. The demo agents ignore them.
	Instructions *string `json:"instructions,omitzero"`
	// MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
	// `INVALID_MESSAGE` if the agent cannot use one of them.
	MCPServers map[string]MCPServerConfig `json:"mcpServers,omitzero"`
	// Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
	// with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
	MCPServerNames []string `json:"mcpServerNames,omitzero"`
	// If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
	// the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field.
	PrepareSetup *bool `json:"prepareSetup,omitzero"`
}

// RepositoryReference: A repository at GitHub, as a short form of a `SourceReference`.
//
// The gateway looks it up through the tenant's GitHub integration, and registers it unless it is registered. That needs no
// `integration:manage`. The new repository is named `owner/name`, has no credential and no commands, and is not trusted. The request fails
// with `INTEGRATION_NOT_CONNECTED` if GitHub is not connected, with `NOT_FOUND` if the repository or `ref` does not exist, and with
// `CONFLICT` if the tenant cannot register more `repositories`.
//
// If the owner has renamed a registered repository, naming it by its former name updates its location.
//
// A project or an import can name a repository before GitHub is connected. Its location then has the server `github.invalid`, until it is
// used with a connection.
type RepositoryReference struct {
	// Owner of a repository at GitHub: a user or an organization.
	Owner string `json:"owner"`
	// Name of a repository at GitHub.
	Name string `json:"name"`
	// Branch or tag to check out. By default the repository's default branch.
	Ref *string `json:"ref,omitzero"`
}

// SourceReference: A registered repository that a session begins with.
//
// The clone has no stash, and submodules come without their history. Outside of development mode, the only git setting that it gets from a
// folder is `core.hooksPath`, if that names a folder of the repository. Agents fetch and push through a proxy of the gateway. It lets them
// reach only their own repository, and push neither tags nor push options. To a folder's remote they can push only HEAD or one of its
// ancestors. `GH_REPO` names the repository for `gh`, and `gh pr create` needs `--head`.
//
// In development mode, the agent also gets what it stores by the path of the folder. For Claude Code, that is the user's trust, MCP
// servers, plugins, memory, and the instructions in parent folders. A sandbox gets a copy of the memory. For Codex and Gemini CLI, it is
// the user's trust. `.gemini/.env` is copied only if `copyFiles` names it.
type SourceReference struct {
	// ID of a registered repository, assigned by the gateway.
	RepositoryID string `json:"repositoryId"`
	// Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development
	// mode, also a branch of a folder's remote, such as `origin/login`. With `pullRequest`, it names the base of that pull request.
	Ref *string `json:"ref,omitzero"`
	// Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to
	// its remote `upstream` if it has one. Fails with `NOT_FOUND` if it does not exist, and with `INVALID_MESSAGE` for another repository.
	PullRequest any `json:"pullRequest,omitzero"`
	// If true, the session also gets the uncommitted files of a folder, as they are now. Fails with `INVALID_MESSAGE` for other kinds, with
	// `pullRequest`, and if `ref` is not the branch that is checked out.
	//
	// It does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.
	//
	// Default: `false`.
	IncludeUncommitted *bool `json:"includeUncommitted,omitzero"`
	// If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
	// is not changed. It has no effect outside of development mode, nor with `includeUncommitted` or `pullRequest`.
	//
	// Merging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays
	// empty if the folder lacks its new commit.
	PreferUpstream *bool `json:"preferUpstream,omitzero"`
}

// SettingValues: Values for the mode and the options of an agent. `GET /api/v1/agents/{agentType}/settings` lists those on offer. A request with other
// fields here fails with `INVALID_MESSAGE`.
//
// A later change takes precedence over the values of the new session or its automation, these over the project's, and these over the
// catalogue's. A project's values apply only to sessions that are created afterwards, and not if they have another agent than the project
// names. A chosen value stays with the session after a restart, a rewind, a fork or an import.
//
// Changes by the agent count too, for example when it leaves its plan mode, and a rewind undoes those of the rewound turns. The first
// answer to a plan of Claude Code returns to the mode from before the plan mode, and so does an approval by a policy.
//
// If the agent does not accept a value, turns fail with `AGENT_FAILED` until the value is changed or reset. Not every model has every
// option, so the gateway skips a missing option that the agent had before, unless it is the mode. It also skips a missing option of the
// catalogue in a session with its own model.
//
// In development mode, the agent's own mode follows the user's `permissions.defaultMode` for Claude Code, and `~/.codex/config.toml` for
// Codex. If Codex has no mode for those permissions, it starts in the closest one that permits no more.
type SettingValues struct {
	// ID of the mode.
	ModeID *string `json:"modeId,omitzero"`
	// Values of options by option ID, for example `model`.
	Options map[string]any `json:"options,omitzero"`
}

// MCPServerConfig: Configuration of a server of the Model Context Protocol. It has either `command` or `url`. A request with other fields here fails with
// `INVALID_MESSAGE`.
type MCPServerConfig struct {
	// Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`.
	Command *string `json:"command,omitzero"`
	// Command-line arguments. Only with `command`.
	Args []string `json:"args,omitzero"`
	// Environment variables of the program, by name. Only with `command`.
	Env map[string]string `json:"env,omitzero"`
	// HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`.
	URL *string `json:"url,omitzero"`
	// HTTP headers of each request, by name. Only with `url`.
	Headers map[string]string `json:"headers,omitzero"`
	// Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`.
	Type *MCPTransport `json:"type,omitzero"`
}

// SessionPatch: Request body for changing a session. Omitted fields stay unchanged.
type SessionPatch struct {
	// New name of the session.
	Name *string `json:"name,omitzero"`
	// New audience. Requires `session:manage` for a session of another user. People who cannot see the session any longer receive
	// `session_deleted`. `private` fails with `INVALID_STATE` if a shared thread in Slack or Linear shows the session. The attempts of
	// its comparisons change with it. `tenant` fails with `INVALID_STATE` for an attempt of a private session.
	Visibility *SessionVisibility `json:"visibility,omitzero"`
	// Project that the session belongs to. Null removes the session from its project.
	ProjectID Nullable[string] `json:"projectId,omitzero"`
	// Custom data of the client. Replaces the previous data as a whole.
	Metadata map[string]any `json:"metadata,omitzero"`
}

// SessionsMessagesParams: Parameters of `GET /api/v1/sessions/{sessionId}/messages`.
type SessionsMessagesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// MessagePage: A page of a session's messages, in chronological order. The first page contains the newest messages.
type MessagePage struct {
	// Items of this page.
	Items []HistoryMessage `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// The last loss of files in the part of the log that this page covers; the first page reaches to its end. Absent if there is none.
	FilesLost *FilesLost `json:"filesLost,omitzero"`
}

// HistoryMessage: A message of the conversation.
type HistoryMessage struct {
	// Position in the log: `seq` of the event that carries a user's message, or of the event that ended the agent's turn.
	Seq int64 `json:"seq"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Author of the message. Values: `user`, `agent`.
	Role string `json:"role"`
	// `gateway` for a prompt that the gateway has written on behalf of a user.
	WrittenBy *string `json:"writtenBy,omitzero"`
	// Text of the message.
	Text string `json:"text"`
	// Text of an agent's message for display: an empty line separates the texts before and after a tool call, question or permission
	// request. Absent if it equals `text`.
	SeparatedText *string `json:"separatedText,omitzero"`
	// Time of the message, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Files sent with a user's message.
	Attachments []Media `json:"attachments,omitzero"`
	// Tool calls of an agent's turn. If they exceed `listBytes`, only the last ones.
	ToolCalls []HistoryToolCall `json:"toolCalls,omitzero"`
	// End of an agent's turn: the `stopReason` of `turn_complete`, `stopped` for a stopped turn, `error` for a failed
	// one.
	//
	// Values: `end_turn`, `max_tokens`, `max_turn_requests`, `refusal`, `stopped`, `error`.
	StopReason *string `json:"stopReason,omitzero"`
	// True if a usage limit has interrupted the turn, and its work was left to a later turn. `stopReason` is then `error`.
	IsPaused *bool `json:"isPaused,omitzero"`
	// As in `turn_complete`: present if the prompt led to nothing.
	EmptyReason *string `json:"emptyReason,omitzero"`
	// True for guidance that the agent has not taken. It has become a later prompt, or has returned to its author.
	IsUntaken *bool `json:"isUntaken,omitzero"`
}

// Media: An image, a sound or another file that an agent shows or a user sends. The content is in `data` or, if it is too
// large for an event, can be downloaded from `url`. Without content it is a link to a file of the workspace (`path`) or
// to an external resource (`url`).
type Media struct {
	// Media type, for example `image/png`.
	MimeType string `json:"mimeType"`
	// Content of the file, in base64.
	Data *string `json:"data,omitzero"`
	// Address of the file. A value that begins with `/` is a path of the gateway's REST API: append it to the gateway's
	// address. If `data` is present, the address that the content comes from.
	URL *string `json:"url,omitzero"`
	// Path of the file, relative to the workspace.
	Path *string `json:"path,omitzero"`
	// Display name.
	Name *string `json:"name,omitzero"`
	// Size in bytes.
	Size *int64 `json:"size,omitzero"`
	// The uploaded file that a user sent. It may have been deleted since; the content above remains.
	FileID *string `json:"fileId,omitzero"`
}

// HistoryToolCall: Summary of a tool call in the conversation.
type HistoryToolCall struct {
	// Tool call ID. Unique within the turn.
	ToolCallID string `json:"toolCallId"`
	// Name of the tool.
	ToolName string `json:"toolName"`
	// Human-readable title of the tool call.
	Title *string `json:"title,omitzero"`
	// Outcome of the tool call; `pending` if the turn ended before it. Values: `pending`, `completed`, `failed`.
	Status string `json:"status"`
	// As in `tool_result`: true if the call has only started work that continues in the background.
	InBackground *bool `json:"inBackground,omitzero"`
}

// FilesLost: The session has lost its worker, which may have had changes that were not stored yet, or its database. It continues with what was stored.
// File versions and checkpoints of the events between `afterSeq` and this one may be missing. No event is lost, unless there is `lostEvents`.
// A session also reports this if it was restored from a backup that lacks such changes.
//
// A worker stores changes before a turn ends, before it answers a request that changes files, and before it releases or archives the
// session. It also does so every 30 seconds during a turn, every 10 seconds while a terminal runs, and otherwise every minute. It never
// stores owners, extended attributes, git's locks, paths above 3,500 bytes, or files above 1 GiB that are 99 % holes. Hard links become
// copies.
//
// If the effect of a request was lost, such as a commit or a rewind, repeating its `Idempotency-Key` executes it again, and can fail.
type FilesLost struct {
	// Always `files_lost`.
	Type string `json:"type" zero:"files_lost"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// The files include the effects of all events up to this one.
	AfterSeq int64 `json:"afterSeq"`
	// The files include all changes before this time. Absent if nothing was stored.
	StoredAt *int64 `json:"storedAt,omitzero"`
	// Number of events after `afterSeq` that are lost, because the database of the session was missing or was replaced by an older copy. The
	// log then has a new `epoch`, and the files may be missing, older or newer than the log.
	LostEvents *int64 `json:"lostEvents,omitzero"`
}

func (v *FilesLost) GetType() string { return v.Type }

func (v *FilesLost) GetSeq() int64 { return v.Seq }

// NewTurn: Request body for running a turn. The fields are those of the message `run_turn`.
type NewTurn struct {
	// Text of the prompt.
	Text string `json:"text"`
	// Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such.
	WrittenBy *string `json:"writtenBy,omitzero"`
	// Turn ID chosen by the client. A turn that is sent again with the same ID is not run again.
	ClientTurnID *string `json:"clientTurnId,omitzero"`
	// Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
	// run this one next.
	//
	// Values: `reject`, `queue`, `interrupt`. Default: `"reject"`.
	WhenBusy *string `json:"whenBusy,omitzero"`
	// Behaviour at a usage limit of the agent.
	//
	//   - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
	//   - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
	WhenLimited *string `json:"whenLimited,omitzero"`
	// Files sent with the text.
	Attachments []Attachment `json:"attachments,omitzero"`
}

func (v *NewTurn) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// InlineAttachment: A file sent with a prompt, including its content.
type InlineAttachment struct {
	// File name.
	Name string `json:"name"`
	// Media type, for example `image/png`.
	MimeType string `json:"mimeType"`
	// Content of the file, in base64.
	Data string `json:"data"`
}

// FileAttachment: A previously uploaded file sent with a prompt. The turn fails with `FILE_NOT_FOUND` if the file does not exist. The session keeps its
// own copy, so the uploaded file can be deleted afterwards.
type FileAttachment struct {
	// File name. By default that of the uploaded file.
	Name *string `json:"name,omitzero"`
	// Media type, for example `image/png`. By default that of the uploaded file.
	MimeType *string `json:"mimeType,omitzero"`
	// ID of the uploaded file.
	FileID string `json:"fileId"`
}

// TurnReceipt: Result of running a turn.
type TurnReceipt struct {
	// The accepted turn. An earlier one if `duplicate` is true.
	TurnID string `json:"turnId"`
	// True if `clientTurnId` was used before. Nothing was started; `turnId` is the earlier turn.
	Duplicate *bool `json:"duplicate,omitzero"`
	// True if the turn is queued behind other turns, or behind a change such as a commit.
	Queued *bool `json:"queued,omitzero"`
	// Position in the turn queue, starting at 1. The running turn is not counted. Absent if the turn is not queued.
	Position *int64 `json:"position,omitzero"`
}

// TurnReference: Result of stopping, guiding or rewinding a turn.
type TurnReference struct {
	// The turn that was stopped, guided or rewound.
	TurnID string `json:"turnId"`
}

// Guidance: Request body for sending guidance to the running turn.
type Guidance struct {
	// Text of the guidance.
	Content string `json:"content"`
}

// NewAnswer: Request body for answering a question or permission request.
type NewAnswer struct {
	// The question or permission request to answer.
	RequestID string `json:"requestId"`
	// Answers to a question, by the names of its fields.
	Answers map[string]any `json:"answers,omitzero"`
	// The chosen option. Required for a permission request, unless it is dismissed.
	OptionID *string `json:"optionId,omitzero"`
	// If true, declines the question or rejects the permission request. Default: `false`.
	Dismissed *bool `json:"dismissed,omitzero"`
}

// AnswerReceipt: Result of answering a question or permission request.
type AnswerReceipt struct {
	// ID of a question or permission request from an agent. Unique within the session.
	RequestID string `json:"requestId"`
}

// Rewind: Request body for rewinding turns.
type Rewind struct {
	// First turn to rewind.
	TurnID string `json:"turnId"`
	// Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
	// rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
	//
	// Default: `false`.
	Confirm *bool `json:"confirm,omitzero"`
}

// FileVersion: Version of a file: the one to restore or, in the response, the new one with the same content.
type FileVersion struct {
	// Path of the file, relative to the workspace.
	Path string `json:"path"`
	// Number of the version, as listed by `GET /api/v1/sessions/{sessionId}/files/history`.
	Iteration int64 `json:"iteration"`
}

// SessionsEventsParams: Parameters of `GET /api/v1/sessions/{sessionId}/events`.
type SessionsEventsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Return only events after this sequence number. Ignored if `cursor` or `Last-Event-ID` is given.
	AfterSeq *int64 `query:"afterSeq"`
	// Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are
	// returned.
	Epoch *string `query:"epoch"`
}

// EventPage: A page of a session's event log.
type EventPage struct {
	// Items of this page.
	Items []DurableEvent `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Sequence number of the newest event in the log. 0 if the log is empty.
	LastSeq int64 `json:"lastSeq"`
	// Epoch of the log that `seq` and `lastSeq` refer to.
	Epoch string `json:"epoch"`
}

func (v *EventPage) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// QuestionRequested: The agent asks a question. The session is `waiting` until it is answered with `answer_question`.
type QuestionRequested struct {
	// Always `question_requested`.
	Type string `json:"type" zero:"question_requested"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// ID of a question or permission request from an agent. Unique within the session.
	RequestID string `json:"requestId"`
	// Text of the question.
	Question string `json:"question"`
	// JSON Schema of the answer: an object with one property for each field to fill in.
	Fields map[string]any `json:"fields,omitzero"`
	// Answers to choose from.
	Options []QuestionOption `json:"options,omitzero"`
	// Present if the question asks an AG-UI front end for the result of this call of one of its tools.
	ToolCallID *string `json:"toolCallId,omitzero"`
}

func (v *QuestionRequested) GetType() string { return v.Type }

func (v *QuestionRequested) GetSeq() int64 { return v.Seq }

// QuestionOption: An answer that a user can choose for a question.
type QuestionOption struct {
	// ID of an answer that can be chosen. Unique within the question or permission request.
	OptionID string `json:"optionId"`
	// Label of the option.
	Name string `json:"name"`
	// Explanation of the option.
	Description *string `json:"description,omitzero"`
}

// PermissionRequested: The agent asks for permission. The session is `waiting` until the request is answered with `answer_question`.
type PermissionRequested struct {
	// Always `permission_requested`.
	Type string `json:"type" zero:"permission_requested"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// ID of a question or permission request from an agent. Unique within the session.
	RequestID string `json:"requestId"`
	// Tool call that needs the permission.
	ToolCallID *string `json:"toolCallId,omitzero"`
	// Human-readable title of the action that needs the permission.
	Title string `json:"title"`
	// Name of the tool that needs the permission.
	ToolName *string `json:"toolName,omitzero"`
	// Kind of the tool that needs the permission.
	Kind *ToolKind `json:"kind,omitzero"`
	// Input of the tool as known so far.
	Input json.RawMessage `json:"input,omitzero"`
	// Files that the tool call works on.
	Locations []ToolLocation `json:"locations,omitzero"`
	// Preview of the tool call, for example the change that it will make to a file.
	Content []ToolContent `json:"content,omitzero"`
	// Decisions to choose from.
	Options []PermissionOption `json:"options" zero:"[]"`
}

func (v *PermissionRequested) GetType() string { return v.Type }

func (v *PermissionRequested) GetSeq() int64 { return v.Seq }

func (v *PermissionRequested) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// ToolLocation: A file, or a line of it, that a tool call works on. Editors use it to follow the agent.
type ToolLocation struct {
	// Path relative to the workspace, or absolute if the file is outside it.
	Path string `json:"path"`
	// Line number, starting at 1.
	Line *int64 `json:"line,omitzero"`
}

// TextBlock: Text returned by a tool.
type TextBlock struct {
	// Always `text`.
	Type string `json:"type" zero:"text"`
	// The text.
	Text string `json:"text"`
	// Media that the tool returned. `text` describes it for clients that cannot display it.
	Media *Media `json:"media,omitzero"`
}

func (v *TextBlock) GetType() string { return v.Type }

// DiffBlock: A change to a file. The texts may be parts of the file.
//
// If the event would exceed `eventBytes`, they keep the changes with their context, and a line such as `[… 5000 unchanged characters …]`
// replaces the rest. A change that is still too large loses its middle. Each text then has its own note, so the two always differ.
type DiffBlock struct {
	// Always `diff`.
	Type string `json:"type" zero:"diff"`
	// Path of the file, relative to the workspace.
	Path string `json:"path"`
	// Text before the change; null if the file is new.
	OldText *string `json:"oldText"`
	// Text after the change.
	NewText string `json:"newText"`
}

func (v *DiffBlock) GetType() string { return v.Type }

// TerminalBlock: Reference to a terminal. `terminal.stream` events carry its output.
type TerminalBlock struct {
	// Always `terminal`.
	Type string `json:"type" zero:"terminal"`
	// ID of the terminal, unique within the session.
	TerminalID string `json:"terminalId"`
}

func (v *TerminalBlock) GetType() string { return v.Type }

// PermissionOption: A decision that a user can make about a permission request.
type PermissionOption struct {
	// ID of an answer that can be chosen. Unique within the question or permission request.
	OptionID string `json:"optionId"`
	// Label of the option.
	Name string `json:"name"`
	// Effect of the option: allow or reject, this time or always. Values: `allow_once`, `allow_always`, `reject_once`, `reject_always`.
	Kind string `json:"kind"`
}

// PlanUpdated: The agent's plan changed.
type PlanUpdated struct {
	// Always `plan.updated`.
	Type string `json:"type" zero:"plan.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// All steps of the plan. They replace the earlier plan.
	Entries []PlanEntry `json:"entries" zero:"[]"`
}

func (v *PlanUpdated) GetType() string { return v.Type }

func (v *PlanUpdated) GetSeq() int64 { return v.Seq }

// PlanEntry: A step of the agent's plan.
type PlanEntry struct {
	// Description of the step.
	Content string `json:"content"`
	// Importance of the step. Values: `high`, `medium`, `low`.
	Priority string `json:"priority"`
	// Progress of the step. Values: `pending`, `in_progress`, `completed`.
	Status string `json:"status"`
}

// TurnStarted: The first event of a turn.
type TurnStarted struct {
	// Always `turn_started`.
	Type string `json:"type" zero:"turn_started"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// The `clientTurnId` of the `run_turn` message, if it had one.
	ClientTurnID *string `json:"clientTurnId,omitzero"`
	// The prompt. Empty if the agent started the turn.
	Text string `json:"text"`
	// User who started the turn; `system` if the agent started it.
	UserID string `json:"userId"`
	// `agent` if the agent became active without a prompt. Absent if a user started the turn.
	StartedBy *string `json:"startedBy,omitzero"`
	// `gateway` if the gateway has written the prompt on behalf of `userId`, such as the findings of a review or the prompt of an automation.
	// Clients SHOULD NOT show it as that user's words.
	WrittenBy *string `json:"writtenBy,omitzero"`
	// Files that were sent with the prompt.
	Attachments []Media `json:"attachments,omitzero"`
	// Present if the prompt comes from an AG-UI front end.
	FrontEnd *FrontEndPrompt `json:"frontEnd,omitzero"`
	// The turn whose work this one continues after a pause. The gateway has then written or repeated the prompt.
	Continues *string `json:"continues,omitzero"`
	// Start of the pause for which the turn has waited, in Unix milliseconds. Absent if there was none.
	PausedSince *int64 `json:"pausedSince,omitzero"`
	// Number of turns directly before this one from the same run of the agent's terminal interface. Absent if there are none. The files
	// between such turns are unknown, so a rewind removes all of them, and a fork copies all of them.
	EarlierTerminalTurns *int64 `json:"earlierTerminalTurns,omitzero"`
	// True if the turn was withdrawn from the queue. `turn_stopped` follows at once, and clients SHOULD show neither.
	Withdrawn *bool `json:"withdrawn,omitzero"`
}

func (v *TurnStarted) GetType() string { return v.Type }

func (v *TurnStarted) GetSeq() int64 { return v.Seq }

// FrontEndPrompt: Origin and context of a prompt from an AG-UI front end.
type FrontEndPrompt struct {
	// ID of the user's message, which stays the same when it is edited. Absent if the turn only delivers the late result of a tool.
	MessageID *string `json:"messageId,omitzero"`
	// ID of the run that has sent it.
	RunID string `json:"runId"`
	// Text that the agent has received after the prompt, up to its first 32,768 UTF-16 units.
	Context *string `json:"context,omitzero"`
}

// TurnStopped: The turn was stopped by a user, or cut off by forking the session.
type TurnStopped struct {
	// Always `turn_stopped`.
	Type string `json:"type" zero:"turn_stopped"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Everything that the agent wrote before the turn was stopped. Truncated like `finalText` of `turn_complete`.
	PartialText string `json:"partialText"`
	// Usage of a turn as reported by the agent.
	Usage TurnUsage `json:"usage"`
	// User who stopped or withdrew the turn. Absent if nobody did, or if that is not known.
	UserID *string `json:"userId,omitzero"`
	// True if the turn was withdrawn from the queue before it could run.
	Withdrawn *bool `json:"withdrawn,omitzero"`
	// Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
	// guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
	// `turn_stopped` with `userId`, clients SHOULD return the text to its author.
	UntakenGuidance *int64 `json:"untakenGuidance,omitzero"`
}

func (v *TurnStopped) GetType() string { return v.Type }

func (v *TurnStopped) GetSeq() int64 { return v.Seq }

// Steered: A user sent guidance to the agent during the turn.
type Steered struct {
	// Always `steered`.
	Type string `json:"type" zero:"steered"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// The guidance.
	Content string `json:"content"`
	// User who sent the guidance.
	UserID string `json:"userId"`
}

func (v *Steered) GetType() string { return v.Type }

func (v *Steered) GetSeq() int64 { return v.Seq }

// QuestionAnswered: A question was answered or dismissed.
type QuestionAnswered struct {
	// Always `question_answered`.
	Type string `json:"type" zero:"question_answered"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// The question.
	RequestID string `json:"requestId"`
	// Answers by the names of the question's `fields`, or `{"optionId": …}` if an option was chosen. Absent if dismissed.
	Answers map[string]any `json:"answers,omitzero"`
	// True if the question was declined, or ended without an answer.
	Dismissed bool `json:"dismissed"`
	// User who answered the question or stopped the turn; `system` if the question ended for another reason.
	UserID string `json:"userId"`
}

func (v *QuestionAnswered) GetType() string { return v.Type }

func (v *QuestionAnswered) GetSeq() int64 { return v.Seq }

// ApprovalResolved: A permission request was granted or rejected.
type ApprovalResolved struct {
	// Always `approval_resolved`.
	Type string `json:"type" zero:"approval_resolved"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// The permission request.
	RequestID string `json:"requestId"`
	// The chosen option. Absent if the request was dismissed.
	OptionID *string `json:"optionId,omitzero"`
	// True if the permission was granted.
	Approved bool `json:"approved"`
	// User who decided or stopped the turn; `system` if the request ended for another reason.
	UserID string `json:"userId"`
	// True if the policy of the turn, for example that of an automation, has decided in the name of the user.
	ByPolicy *bool `json:"byPolicy,omitzero"`
}

func (v *ApprovalResolved) GetType() string { return v.Type }

func (v *ApprovalResolved) GetSeq() int64 { return v.Seq }

// FileRestored: A user restored a file to an earlier version, by itself or with the whole session. See `session_rewound`.
type FileRestored struct {
	// Always `file_restored`.
	Type string `json:"type" zero:"file_restored"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Number of the new version, which has the content of the earlier one. For a deleted file, its last version.
	Iteration int64 `json:"iteration"`
	// Size in bytes; 0 for a deleted file.
	Size int64 `json:"size"`
	// SHA-256 hash of this version. For a deleted file, that of its last version.
	Hash string `json:"hash"`
	// Type of this version. Absent for a deleted file.
	Mode *FileMode `json:"mode,omitzero"`
	// Kind of change. A file is deleted if it did not exist at that time. Values: `created`, `modified`, `deleted`.
	Change string `json:"change"`
	// Version before this change. Present if no event has reported it.
	Baseline *FileBaseline `json:"baseline,omitzero"`
	// User who restored the file.
	UserID string `json:"userId"`
}

func (v *FileRestored) GetType() string { return v.Type }

func (v *FileRestored) GetSeq() int64 { return v.Seq }

// FileBaseline: Version of a file that no separate event has reported, because the file was placed in the workspace outside of a turn. Its number is
// one less than `iteration`, or `iteration` if the file was deleted.
type FileBaseline struct {
	// Size in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of the content.
	Hash string `json:"hash"`
	// Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
	//
	//   - `file`: a regular file that is not executable.
	//   - `executable`: a regular file that its owner may run.
	//   - `link`: a symbolic link. The content of the version is its target, which is never followed.
	Mode *FileMode `json:"mode,omitzero"`
}

// SessionRewound: A user rewound turns. The events after `afterSeq` and before this one no longer belong to the conversation, and `get_history` omits
// them. A `file_restored` follows for each file that has changed since.
type SessionRewound struct {
	// Always `session_rewound`.
	Type string `json:"type" zero:"session_rewound"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// First turn that was rewound.
	FromTurnID string `json:"fromTurnId"`
	// `seq` of the last event before that turn; 0 if there is none.
	AfterSeq int64 `json:"afterSeq"`
	// Number of files that keep their content, because the earlier one is unknown or not stored. Absent if there are none.
	FilesLeft *int64 `json:"filesLeft,omitzero"`
	// Paths of these files in alphabetical order, as far as they are known, and at most `rewindPaths`.
	PathsLeft []string `json:"pathsLeft,omitzero"`
	// Checkpoint that the repository of the workspace is restored to. Absent if the turn had none. If git fails, `checkpoint.failed` follows.
	Checkpoint *string `json:"checkpoint,omitzero"`
	// User who rewound the turns.
	UserID string `json:"userId"`
}

func (v *SessionRewound) GetType() string { return v.Type }

func (v *SessionRewound) GetSeq() int64 { return v.Seq }

// ConversationStarted: A user started a new conversation. The agent knows none of the turns before this event, which `get_history` still returns. A rewind of
// one of those turns continues its conversation, with the agent that the session has at the time of the rewind.
type ConversationStarted struct {
	// Always `conversation.started`.
	Type string `json:"type" zero:"conversation.started"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Agent type of the session from this event on.
	AgentType string `json:"agentType"`
	// Agent type of the session before this event. Absent if it is the same.
	PreviousAgentType *string `json:"previousAgentType,omitzero"`
	// Present if the agent takes over a paused session: the reason of the pause. Values: `usageLimit`, `signIn`, `credits`.
	TakesOver *string `json:"takesOver,omitzero"`
	// Summary that the agent receives. Absent if there is none.
	Summary *string `json:"summary,omitzero"`
	// User who started the conversation.
	UserID string `json:"userId"`
}

func (v *ConversationStarted) GetType() string { return v.Type }

func (v *ConversationStarted) GetSeq() int64 { return v.Seq }

// SessionState: The status of a session changed.
type SessionState struct {
	// Always `session_state`.
	Type string `json:"type" zero:"session_state"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// The new status.
	Status SessionStatus `json:"status"`
	// The status before the change.
	Previous SessionStatus `json:"previous"`
	// Reason for the change: `gateway_restarted`, an error code, or another short identifier such as `idle`.
	Reason *string `json:"reason,omitzero"`
}

func (v *SessionState) GetType() string { return v.Type }

func (v *SessionState) GetSeq() int64 { return v.Seq }

// QueueUpdated: A user changed the text of a queued turn, moved it, or withdrew it.
type QueueUpdated struct {
	// Always `queue.updated`.
	Type string `json:"type" zero:"queue.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// IDs of the queued turns after the change, in the order in which they will run.
	Order []string `json:"order" zero:"[]"`
	// The turn whose text was changed. Absent if no text was changed.
	Changed *ChangedTurn `json:"changed,omitzero"`
	// The turn that was withdrawn. Absent if none was.
	Withdrawn *string `json:"withdrawn,omitzero"`
	// User who made the change.
	UserID string `json:"userId"`
}

func (v *QueueUpdated) GetType() string { return v.Type }

func (v *QueueUpdated) GetSeq() int64 { return v.Seq }

// ChangedTurn: New text of a queued turn.
type ChangedTurn struct {
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// The new prompt.
	Text string `json:"text"`
}

// SettingsUpdated: The agent's modes, options or sign-in state changed. Always carries all of them. `set_mode` and `set_option` change them.
type SettingsUpdated struct {
	// Always `settings.updated`.
	Type string `json:"type" zero:"settings.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Available modes and the current one; null if the agent has no modes or has not reported any yet.
	Modes *SessionModes `json:"modes"`
	// All options with their current values.
	Options []SessionOption `json:"options" zero:"[]"`
	// Sign-in state. Absent if the agent reports none.
	Account *AgentAccount `json:"account,omitzero"`
	// User who made the change. Absent if the agent made it, or if it is the default of a project.
	UserID *string `json:"userId,omitzero"`
	// Values that were chosen with this event, also if the agent had them before. The log of a session that is created with settings begins
	// with such an event, before the agent has reported any.
	Chosen *SettingValues `json:"chosen,omitzero"`
	// True if the user has discarded all values that were chosen before.
	IsReset *bool `json:"isReset,omitzero"`
}

func (v *SettingsUpdated) GetType() string { return v.Type }

func (v *SettingsUpdated) GetSeq() int64 { return v.Seq }

// SessionModes: The modes that an agent can work in, and the current one.
type SessionModes struct {
	// The `modeId` of the current mode.
	CurrentModeID string `json:"currentModeId"`
	// All modes of the agent.
	Available []SessionMode `json:"available" zero:"[]"`
}

// SessionMode: A mode that an agent can work in.
type SessionMode struct {
	// ID of the mode.
	ModeID string `json:"modeId"`
	// Label of the mode.
	Name string `json:"name"`
	// Explanation of the mode.
	Description *string `json:"description,omitzero"`
}

// SessionOption: A configurable option of an agent, for example its model.
type SessionOption struct {
	// ID of the option.
	OptionID string `json:"optionId"`
	// Label of the option.
	Name string `json:"name"`
	// Explanation of the option.
	Description *string `json:"description,omitzero"`
	// Purpose of the option: `mode`, `model`, `model_config`, `thought_level`, or a custom name that begins with `_`.
	Category *string `json:"category,omitzero"`
	// `select` for one of several `choices`, `boolean` for on or off.
	Kind string `json:"kind"`
	// Current value: the `value` of a choice for a `select`, else a boolean.
	Value any `json:"value"`
	// Possible values of a `select`.
	Choices []SessionOptionChoice `json:"choices,omitzero"`
}

// SessionOptionChoice: A value that an option can have.
type SessionOptionChoice struct {
	// Value to set the option to.
	Value string `json:"value"`
	// Label of the choice.
	Name string `json:"name"`
	// Explanation of the choice.
	Description *string `json:"description,omitzero"`
	// Group heading for this choice.
	Group *string `json:"group,omitzero"`
}

// AgentAccount: Sign-in state of an agent, as the agent reports it. A provider may still reject the key of an agent that is signed in.
type AgentAccount struct {
	// False if the agent has neither a key nor a sign-in.
	SignedIn bool `json:"signedIn"`
	// The agent's name for its kind of sign-in, for example `ChatGPT Plus` or `Anthropic API key`.
	Method *string `json:"method,omitzero"`
	// Email address of the account.
	Email *string `json:"email,omitzero"`
	// Organization of the account.
	Organization *string `json:"organization,omitzero"`
}

// TextDelta: A chunk of text written by the agent.
type TextDelta struct {
	// Always `text_delta`.
	Type string `json:"type" zero:"text_delta"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Text to append to the agent's answer.
	Text string `json:"text"`
	// Message that the text belongs to, if the agent identifies its messages. The text of each further message in a turn
	// begins with a blank line, so that messages stay apart when texts are joined.
	MessageID *string `json:"messageId,omitzero"`
	// Media that the agent shows at this point. `text` describes it for clients that cannot display it.
	Media *Media `json:"media,omitzero"`
}

func (v *TextDelta) GetType() string { return v.Type }

func (v *TextDelta) GetSeq() int64 { return v.Seq }

// TurnComplete: The agent ended the turn.
//
// With an `emptyReason`, `diminuendo run` exits with 1, and automations, reviews, comparisons and calls of a turn fail with
// `OUTPUT_INVALID`.
type TurnComplete struct {
	// Always `turn_complete`.
	Type string `json:"type" zero:"turn_complete"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Everything that the agent wrote in the turn. A note replaces its middle if it exceeds `eventBytes`; the `text_delta`
	// events contain the complete text.
	FinalText string `json:"finalText"`
	// Reason why the agent ended the turn.
	//
	//   - `end_turn`: the agent finished.
	//   - `max_tokens`: the token limit was reached.
	//   - `max_turn_requests`: the limit of model requests in one turn was reached.
	//   - `refusal`: the agent declined to continue.
	StopReason string `json:"stopReason"`
	// Present if the agent ended the turn with `end_turn`, but the prompt led to no text, tool call, request or changed file, for example
	// after an empty answer of the model, or because a hook rejected it. Includes the turn's last notice. Clients SHOULD show the turn as
	// failed. Absent for slash commands, and for turns that the agent started.
	EmptyReason *string `json:"emptyReason,omitzero"`
	// Usage of a turn as reported by the agent.
	Usage TurnUsage `json:"usage"`
	// Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
	// guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
	// `turn_stopped` with `userId`, clients SHOULD return the text to its author.
	UntakenGuidance *int64 `json:"untakenGuidance,omitzero"`
	// Work that is pending in the background. If present, the agent is not done, and another turn follows: the agent starts it when the work
	// ends, or the gateway does after `backgroundWait` or when the agent exits. The first end of a turn without this field is the real end.
	Background []BackgroundWork `json:"background,omitzero"`
}

func (v *TurnComplete) GetType() string { return v.Type }

func (v *TurnComplete) GetSeq() int64 { return v.Seq }

// BackgroundWork: A command or sub-agent that an agent has started in the background, and after which it may continue by itself.
//
// Another turn always follows pending work. It completes when the agent has finished, or with a notice after `backgroundWait`, in which
// case the work keeps running. `stop_turn` stops that turn, and the agent exits with all its commands. The turn fails if the agent exits or
// the gateway shuts down. A prompt that is sent during this turn runs after it.
//
// If another prompt is stopped while work is pending, the earlier work counts as stopped. If that prompt fails and nothing is pending any
// more, the earlier work counts as failed.
//
// Output that a command of Codex writes between turns appears in the next turn. Gemini CLI and OpenCode do not report their background
// commands, so nothing waits for these.
type BackgroundWork struct {
	// Whether the work is a shell command, or another agent. Values: `command`, `subagent`.
	Kind string `json:"kind"`
	// The command line or the agent's description of it, or the task of the sub-agent.
	Title string `json:"title"`
	// Start of the work, in Unix milliseconds.
	StartedAt int64 `json:"startedAt"`
}

// TurnError: The turn failed.
type TurnError struct {
	// Always `turn_error`.
	Type string `json:"type" zero:"turn_error"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Machine-readable error code.
	Code ErrorCode `json:"code"`
	// Human-readable error message. Never contains a stack trace, a server path or a secret.
	Message string `json:"message"`
	// True if the same turn may succeed when it is run again.
	Retryable bool `json:"retryable"`
	// Usage until the failure. It is charged like that of a completed turn. Absent if the agent has reported none, and the turn is then free.
	// If that agent has a price and has called a tool, the turn costs `unreported` instead, unless the code is `GATEWAY_RESTARTED`.
	Usage *TurnUsage `json:"usage,omitzero"`
	// Present if a usage limit has ended the turn, or if the session holds its queue because of the failure.
	Pause *SessionPause `json:"pause,omitzero"`
	// Present if the background work of an earlier prompt is still pending. The failure does not end that work, and another turn follows, as
	// after a `turn_complete` with this field.
	Background []BackgroundWork `json:"background,omitzero"`
	// Number of the turn's last `steered` events whose guidance the agent has not taken. Absent if there are none. The gateway sends that
	// guidance as the next prompt, in the name of its author. It does not if a user or the gateway has stopped the turn. After a
	// `turn_stopped` with `userId`, clients SHOULD return the text to its author.
	UntakenGuidance *int64 `json:"untakenGuidance,omitzero"`
}

func (v *TurnError) GetType() string { return v.Type }

func (v *TurnError) GetSeq() int64 { return v.Seq }

// SessionPause: The reason why a session holds its queue.
//
// The session waits for a person if the agent reports a limit without a time, because the gateway never guesses one. It also does so after
// three attempts to continue, a minute apart, have failed before the agent has called a tool. With `signIn` or `credits`, it pauses only if
// other turns are queued, and resuming repeats the prompt unless the agent had begun to work on it. Other failures, such as a passing 429,
// cause no pause.
//
// Unless a reset is still ahead, a new prompt resumes the session, and runs after the turns that wait. A turn with `whenBusy: "interrupt"`
// starts at once and replaces the interrupted work. A rewind, a new conversation, archiving, and the removal of the member withdraw that
// work, and a fork does not inherit it. The pause survives a move to another worker. The notification `turnEnded` follows only the real end
// of the work.
type SessionPause struct {
	// `usageLimit`: a subscription's limit is reached. `signIn`: the agent's sign-in has failed. `credits`: the provider's credits are used up.
	Reason string `json:"reason"`
	// Time at which the session continues by itself. Absent if it waits for a person.
	ResumesAt *time.Time `json:"resumesAt,omitzero"`
	// Name of the limit that is reached, for example `5-hour limit`. Absent if the agent does not report it.
	Limit *string `json:"limit,omitzero"`
	// Time at which the limit resets. Absent if the agent does not report it.
	ResetsAt *time.Time `json:"resetsAt,omitzero"`
	// Turn that will continue the interrupted work, before the queued turns. It is not listed among them, but `withdraw_turn` accepts it.
	// Absent if no work will be continued.
	TurnID *string `json:"turnId,omitzero"`
}

// ThinkingStart: The agent started reasoning. Reasoning without any text produces no events.
type ThinkingStart struct {
	// Always `thinking.start`.
	Type string `json:"type" zero:"thinking.start"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
}

func (v *ThinkingStart) GetType() string { return v.Type }

func (v *ThinkingStart) GetSeq() int64 { return v.Seq }

// ThinkingProgress: A chunk of the agent's reasoning text.
type ThinkingProgress struct {
	// Always `thinking.progress`.
	Type string `json:"type" zero:"thinking.progress"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Text to append to the reasoning.
	Text string `json:"text"`
}

func (v *ThinkingProgress) GetType() string { return v.Type }

func (v *ThinkingProgress) GetSeq() int64 { return v.Seq }

// ThinkingComplete: The agent finished reasoning.
type ThinkingComplete struct {
	// Always `thinking.complete`.
	Type string `json:"type" zero:"thinking.complete"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// The complete reasoning text since `thinking.start`.
	Text string `json:"text"`
}

func (v *ThinkingComplete) GetType() string { return v.Type }

func (v *ThinkingComplete) GetSeq() int64 { return v.Seq }

// ToolCallStart: The agent announced a tool call. `tool_call` follows when the input is complete.
type ToolCallStart struct {
	// Always `tool_call_start`.
	Type string `json:"type" zero:"tool_call_start"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Tool call ID. Unique within the turn.
	ToolCallID string `json:"toolCallId"`
	// Name of the tool.
	ToolName string `json:"toolName"`
	// Human-readable title of the tool call.
	Title *string `json:"title,omitzero"`
	// Category of a tool, for choosing an icon or applying a policy.
	Kind *ToolKind `json:"kind,omitzero"`
	// Tool call that started the sub-agent which makes this call. Absent for calls of the agent itself. If the sub-agent works in the
	// background, that tool call may have ended, also in an earlier turn.
	ParentToolCallID *string `json:"parentToolCallId,omitzero"`
}

func (v *ToolCallStart) GetType() string { return v.Type }

func (v *ToolCallStart) GetSeq() int64 { return v.Seq }

// ToolCallDelta: A chunk of a tool call's input, sent while the agent writes it.
type ToolCallDelta struct {
	// Always `tool_call_delta`.
	Type string `json:"type" zero:"tool_call_delta"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Tool call ID. Unique within the turn.
	ToolCallID string `json:"toolCallId"`
	// Text to append to the input.
	Delta string `json:"delta"`
}

func (v *ToolCallDelta) GetType() string { return v.Type }

func (v *ToolCallDelta) GetSeq() int64 { return v.Seq }

// ToolCall: The agent called a tool.
type ToolCall struct {
	// Always `tool_call`.
	Type string `json:"type" zero:"tool_call"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Tool call ID. Unique within the turn.
	ToolCallID string `json:"toolCallId"`
	// Name of the tool.
	ToolName string `json:"toolName"`
	// Complete input of the tool.
	Input json.RawMessage `json:"input"`
	// Files that the tool call works on.
	Locations []ToolLocation `json:"locations,omitzero"`
}

func (v *ToolCall) GetType() string { return v.Type }

func (v *ToolCall) GetSeq() int64 { return v.Seq }

// ToolCallUpdate: Properties of a tool call changed before it ended. Each field that is present replaces the earlier value. If a tool
// call changes faster than clients can read, fewer updates are sent; the latest state always follows.
type ToolCallUpdate struct {
	// Always `tool_call_update`.
	Type string `json:"type" zero:"tool_call_update"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Tool call ID. Unique within the turn.
	ToolCallID string `json:"toolCallId"`
	// Human-readable title of the tool call.
	Title *string `json:"title,omitzero"`
	// Category of a tool, for choosing an icon or applying a policy.
	Kind *ToolKind `json:"kind,omitzero"`
	// `pending` until the tool runs, then `in_progress`.
	Status *string `json:"status,omitzero"`
	// Input of the tool as known so far.
	Input json.RawMessage `json:"input,omitzero"`
	// Files that the tool call works on.
	Locations []ToolLocation `json:"locations,omitzero"`
	// Everything that the tool has produced for display so far.
	Content []ToolContent `json:"content,omitzero"`
	// Everything that the tool has returned so far.
	Output json.RawMessage `json:"output,omitzero"`
	// True if the gateway has allowed the tool call without a request, because a user chose earlier to always allow such calls.
	AllowedByRule *bool `json:"allowedByRule,omitzero"`
}

func (v *ToolCallUpdate) GetType() string { return v.Type }

func (v *ToolCallUpdate) GetSeq() int64 { return v.Seq }

func (v *ToolCallUpdate) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// ToolResult: A tool call succeeded.
type ToolResult struct {
	// Always `tool_result`.
	Type string `json:"type" zero:"tool_result"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Tool call ID. Unique within the turn.
	ToolCallID string `json:"toolCallId"`
	// Value returned by the tool; null if it returned none.
	Output json.RawMessage `json:"output"`
	// Output of the tool for display.
	Content []ToolContent `json:"content,omitzero"`
	// Duration of the tool call in milliseconds.
	DurationMs *int64 `json:"durationMs,omitzero"`
	// True if the call has only started a command or sub-agent, which continues in the background.
	InBackground *bool `json:"inBackground,omitzero"`
}

func (v *ToolResult) GetType() string { return v.Type }

func (v *ToolResult) GetSeq() int64 { return v.Seq }

func (v *ToolResult) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// ToolError: A tool call failed, or the turn ended before it.
type ToolError struct {
	// Always `tool_error`.
	Type string `json:"type" zero:"tool_error"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Tool call ID. Unique within the turn.
	ToolCallID string `json:"toolCallId"`
	// Human-readable reason for the failure.
	Message string `json:"message"`
	// True if the turn ended before the tool call. The outcome of the tool call is then unknown.
	Interrupted *bool `json:"interrupted,omitzero"`
}

func (v *ToolError) GetType() string { return v.Type }

func (v *ToolError) GetSeq() int64 { return v.Seq }

// TerminalStream: A chunk of terminal output.
type TerminalStream struct {
	// Always `terminal.stream`.
	Type string `json:"type" zero:"terminal.stream"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// ID of the terminal, unique within the session.
	TerminalID string `json:"terminalId"`
	// Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it.
	ToolCallID *string `json:"toolCallId,omitzero"`
	// Output stream that the command wrote to. Values: `stdout`, `stderr`.
	Stream string `json:"stream"`
	// Text to append to the output.
	Data string `json:"data"`
}

func (v *TerminalStream) GetType() string { return v.Type }

func (v *TerminalStream) GetSeq() int64 { return v.Seq }

// TerminalComplete: The command of a terminal ended.
type TerminalComplete struct {
	// Always `terminal.complete`.
	Type string `json:"type" zero:"terminal.complete"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// ID of the terminal, unique within the session.
	TerminalID string `json:"terminalId"`
	// Tool call of this turn that started the terminal, as in `terminal.stream`. Absent if the turn ended before the command.
	ToolCallID *string `json:"toolCallId,omitzero"`
	// Exit code of the command. Absent if a signal ended it, or if the turn ended first.
	ExitCode *int64 `json:"exitCode,omitzero"`
	// Name of the signal that ended the command, for example `SIGKILL`.
	Signal *string `json:"signal,omitzero"`
}

func (v *TerminalComplete) GetType() string { return v.Type }

func (v *TerminalComplete) GetSeq() int64 { return v.Seq }

// SandboxProvisioning: A sandbox is being created for the agent.
type SandboxProvisioning struct {
	// Always `sandbox.provisioning`.
	Type string `json:"type" zero:"sandbox.provisioning"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn that needs the sandbox.
	TurnID *string `json:"turnId,omitzero"`
	// ID of the sandbox.
	SandboxID string `json:"sandboxId"`
	// Human-readable status message.
	Message *string `json:"message,omitzero"`
}

func (v *SandboxProvisioning) GetType() string { return v.Type }

func (v *SandboxProvisioning) GetSeq() int64 { return v.Seq }

// SandboxInit: The sandbox is ready.
type SandboxInit struct {
	// Always `sandbox.init`.
	Type string `json:"type" zero:"sandbox.init"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn that needs the sandbox.
	TurnID *string `json:"turnId,omitzero"`
	// ID of the sandbox.
	SandboxID string `json:"sandboxId"`
	// Human-readable status message.
	Message *string `json:"message,omitzero"`
}

func (v *SandboxInit) GetType() string { return v.Type }

func (v *SandboxInit) GetSeq() int64 { return v.Seq }

// SandboxRemoved: The sandbox was removed.
type SandboxRemoved struct {
	// Always `sandbox.removed`.
	Type string `json:"type" zero:"sandbox.removed"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn during which the sandbox was removed.
	TurnID *string `json:"turnId,omitzero"`
	// ID of the sandbox.
	SandboxID string `json:"sandboxId"`
	// Human-readable status message.
	Message *string `json:"message,omitzero"`
}

func (v *SandboxRemoved) GetType() string { return v.Type }

func (v *SandboxRemoved) GetSeq() int64 { return v.Seq }

// CommandsUpdated: The commands that the agent understands changed.
type CommandsUpdated struct {
	// Always `commands.updated`.
	Type string `json:"type" zero:"commands.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// All commands that the agent understands. They replace the earlier ones.
	Commands []AgentCommand `json:"commands" zero:"[]"`
}

func (v *CommandsUpdated) GetType() string { return v.Type }

func (v *CommandsUpdated) GetSeq() int64 { return v.Seq }

// AgentCommand: A command that an agent understands. Send it as a prompt of the form `/name …`.
type AgentCommand struct {
	// Name of the command, without the slash.
	Name string `json:"name"`
	// Explanation of the command.
	Description string `json:"description"`
	// Description of the text that the command expects after its name.
	Hint *string `json:"hint,omitzero"`
}

// UsageUpdated: Usage of the turn so far.
type UsageUpdated struct {
	// Always `usage.updated`.
	Type string `json:"type" zero:"usage.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Input tokens used so far, including cached ones.
	InputTokens int64 `json:"inputTokens"`
	// Output tokens used so far, including those of the agent's reasoning.
	OutputTokens int64 `json:"outputTokens"`
	// Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it.
	CachedInputTokens *int64 `json:"cachedInputTokens,omitzero"`
	// Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none.
	CacheWriteTokens *int64 `json:"cacheWriteTokens,omitzero"`
	// Usage so far by model, as in `TurnUsage`. Absent if the agent does not report it.
	Models []ModelUsage `json:"models,omitzero"`
	// Cost so far. Absent if the agent reports none.
	Cost *Cost `json:"cost,omitzero"`
	// Current size of the agent's context. Absent if the agent does not report it.
	Context *ContextSize `json:"context,omitzero"`
	// True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
	// to the agent's report. Absent if the agent has reported all of them.
	MeteredByProxy *bool `json:"meteredByProxy,omitzero"`
	// Credits reserved for the turn. Absent if the turn is not charged.
	CreditsReserved *string `json:"creditsReserved,omitzero"`
	// Credits spent so far. Absent if the turn is not charged.
	CreditsSpent *string `json:"creditsSpent,omitzero"`
	// Price so far of a turn that is not charged, as in `TurnUsage`.
	UnchargedCredits *string `json:"unchargedCredits,omitzero"`
}

func (v *UsageUpdated) GetType() string { return v.Type }

func (v *UsageUpdated) GetSeq() int64 { return v.Seq }

// ContextSize: Size of the conversation that an agent's model reads, in tokens.
type ContextSize struct {
	// Tokens in the context after the latest request to the model. Decreases when the agent compacts the conversation.
	Used int64 `json:"used"`
	// Tokens that the context can hold.
	Size int64 `json:"size"`
}

// FileChanged: A file of the workspace was created, modified or deleted. Not reported are files in the tool folders `.git`,
// `node_modules`, `.venv`, `__pycache__` and `.cache`, and in folders that a `.gitignore` file excludes.
// `files_skipped` counts the files whose versions could not be stored. Files that were in the workspace before the first turn,
// for example those of a cloned repository, and files in a folder that is no longer excluded, are reported when a turn changes them.
type FileChanged struct {
	// Always `file_changed`.
	Type string `json:"type" zero:"file_changed"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Version of the file. For a deleted file, its last version.
	Iteration int64 `json:"iteration"`
	// Size in bytes; 0 for a deleted file.
	Size int64 `json:"size"`
	// SHA-256 hash of this version. For a deleted file, that of its last version.
	Hash string `json:"hash"`
	// Type of this version. Absent for a deleted file.
	Mode *FileMode `json:"mode,omitzero"`
	// Kind of change. A file is also modified if only its mode has changed. Values: `created`, `modified`, `deleted`.
	Change string `json:"change"`
	// Version before this change. Present if no event has reported it.
	Baseline *FileBaseline `json:"baseline,omitzero"`
	// State of a created file before the turn. Absent if the gateway has not recorded it.
	//
	//   - `absent`: the file did not exist. A rewind deletes it.
	//   - `unknown`: the file may have existed without a version, for example in an ignored folder. A rewind keeps it.
	Earlier *string `json:"earlier,omitzero"`
	// Permission bits that the file had before the turn, such as 384 for `0600`. Present if not everybody could read it. A rewind restores
	// them. Such a file is also modified if it has only become accessible to more users.
	FormerPermissions *int64 `json:"formerPermissions,omitzero"`
}

func (v *FileChanged) GetType() string { return v.Type }

func (v *FileChanged) GetSeq() int64 { return v.Seq }

// FileSaved: A user saved a file of the workspace. The event belongs to no turn, but can occur during one.
type FileSaved struct {
	// Always `file_saved`.
	Type string `json:"type" zero:"file_saved"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Number of the new version.
	Iteration int64 `json:"iteration"`
	// Size in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of this version.
	Hash string `json:"hash"`
	// Type of this version.
	Mode *FileMode `json:"mode,omitzero"`
	// Kind of change. Values: `created`, `modified`.
	Change string `json:"change"`
	// Version before this change. Present if no event has reported it.
	Baseline *FileBaseline `json:"baseline,omitzero"`
	// User who saved the file.
	UserID string `json:"userId"`
}

func (v *FileSaved) GetType() string { return v.Type }

func (v *FileSaved) GetSeq() int64 { return v.Seq }

// FilesSkipped: The turn changed files whose versions could not be stored. The next turn stores them if it can.
type FilesSkipped struct {
	// Always `files_skipped`.
	Type string `json:"type" zero:"files_skipped"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Number of files, as far as they were counted.
	Count int64 `json:"count"`
	// Reason why versions of files were not stored.
	//
	//   - `files`: the workspace has more than `workspaceFiles` files, or more than twice as many folders.
	//   - `bytes`: the turn changed more than `turnVersionBytes`.
	//   - `unreadable`: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
	//   - `storage`: the versions could not be written, for example because the disk is full.
	//   - `stopped`: the turn was stopped or the gateway shut down before all files were checked.
	Reason SkippedReason `json:"reason"`
}

func (v *FilesSkipped) GetType() string { return v.Type }

func (v *FilesSkipped) GetSeq() int64 { return v.Seq }

// CheckpointCreated: The gateway has stored the state of the workspace's repository: HEAD, branch, index, and all files that git does not ignore. Only sent
// for workspaces that are git repositories.
//
// Taking a checkpoint adds nothing to the repository, and runs none of its hooks or filters. It includes an unfinished merge, whose
// prepared message becomes `Merge commit 'ID'` when it is restored. LFS content that the repository already has is not stored, but fetched
// again. Edits of files marked `assume-unchanged` or `skip-worktree` stay out of the changes and of commits, but a fork gets them.
type CheckpointCreated struct {
	// Always `checkpoint.created`.
	Type string `json:"type" zero:"checkpoint.created"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn before or after which it was taken. Absent between turns.
	TurnID *string `json:"turnId,omitzero"`
	// Occasion of the checkpoint. `other` is a new clone, a review, a commit or a rewind. Values: `before_turn`, `after_turn`, `other`.
	Moment string `json:"moment"`
	// ID of the checkpoint. Equal states have equal IDs.
	Checkpoint string `json:"checkpoint"`
	// Tree of the working files.
	Tree string `json:"tree"`
	// Commit that was checked out; null if the branch has no commit yet.
	Head *string `json:"head"`
	// Branch that was checked out. Absent if HEAD was detached.
	Branch *string `json:"branch,omitzero"`
	// Paths that it does not contain, at most `rewindPaths`. Absent if there are none.
	Skipped []SkippedPath `json:"skipped,omitzero"`
	// Paths of the files that the running turn has changed since the previous checkpoint, up to `changedPathsBytes`. Absent if none is known.
	ChangedPaths []string `json:"changedPaths,omitzero"`
}

func (v *CheckpointCreated) GetType() string { return v.Type }

func (v *CheckpointCreated) GetSeq() int64 { return v.Seq }

// SkippedPath: A path that a checkpoint does not contain.
type SkippedPath struct {
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// `size`: the file exceeds `checkpointFileBytes`, or is `unreadable`. `repository`: the folder is a separate repository, and no
	// submodule. `submodule`: the folder is a submodule with uncommitted changes, and the checkpoint has only its commit.
	Reason string `json:"reason"`
	// Present if the permissions of the file forbid reading it. Show this instead of `reason`.
	Unreadable *bool `json:"unreadable,omitzero"`
}

// CheckpointFailed: A checkpoint could not be taken, or a rewind could not restore one. The turn is not affected. A rewind to this point restores the
// versions of files only. Also sent if a rewind has replaced a damaged repository.
//
// For example, a repository with SHA-256 or a reftable cannot have checkpoints. A damaged `.git` moves to `.git/damaged-TIME`, with its
// branches and its stash.
type CheckpointFailed struct {
	// Always `checkpoint.failed`.
	Type string `json:"type" zero:"checkpoint.failed"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn before or after which it was to be taken. Absent between turns.
	TurnID *string `json:"turnId,omitzero"`
	// Human-readable error message. Never contains a stack trace, a server path or a secret.
	Message string `json:"message"`
}

func (v *CheckpointFailed) GetType() string { return v.Type }

func (v *CheckpointFailed) GetSeq() int64 { return v.Seq }

// FilesUnstored: Changes to the session's files are only on the disk of its worker, because the bucket has failed or has not answered in time. Work
// continues, and the worker keeps trying. The event precedes the end of each turn, and the reply to each change, whose files are not stored.
// The warning lasts until `files_stored` or `files_lost`.
//
// The worker waits 10 seconds for the bucket before the first warning, and 2 seconds before further ones. It retries every 5 seconds.
type FilesUnstored struct {
	// Always `files_unstored`.
	Type string `json:"type" zero:"files_unstored"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
}

func (v *FilesUnstored) GetType() string { return v.Type }

func (v *FilesUnstored) GetSeq() int64 { return v.Seq }

// FilesStored: The bucket has the changes that `files_unstored` has warned of.
type FilesStored struct {
	// Always `files_stored`.
	Type string `json:"type" zero:"files_stored"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
}

func (v *FilesStored) GetType() string { return v.Type }

func (v *FilesStored) GetSeq() int64 { return v.Seq }

// ChangesDiscarded: A user has discarded changes of a file.
type ChangesDiscarded struct {
	// Always `changes.discarded`.
	Type string `json:"type" zero:"changes.discarded"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// ID of a discard, assigned by the gateway.
	DiscardID string `json:"discardId"`
	// Path of the file in the review.
	Path string `json:"path"`
	// Path to which a renamed file has returned.
	OldPath *string `json:"oldPath,omitzero"`
	// Present if only this hunk was discarded.
	Hunk *HunkRange `json:"hunk,omitzero"`
	// Present if the repair of this landing was discarded, with its commits. `path` is then the first of its files.
	LandingID *string `json:"landingId,omitzero"`
	// Checkpoint before the discard.
	Before string `json:"before"`
	// Checkpoint after the discard.
	After string `json:"after"`
	// User who discarded the changes.
	UserID string `json:"userId"`
}

func (v *ChangesDiscarded) GetType() string { return v.Type }

func (v *ChangesDiscarded) GetSeq() int64 { return v.Seq }

// HunkRange: Position of a hunk in the two versions of a file.
type HunkRange struct {
	// Number of its first line in the earlier file.
	OldStart int64 `json:"oldStart"`
	// Number of its lines in the earlier file.
	OldLines int64 `json:"oldLines"`
	// Number of its first line in the new file.
	NewStart int64 `json:"newStart"`
	// Number of its lines in the new file.
	NewLines int64 `json:"newLines"`
}

// ChangesRestored: A user has undone a discard.
type ChangesRestored struct {
	// Always `changes.restored`.
	Type string `json:"type" zero:"changes.restored"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// ID of a discard, assigned by the gateway.
	DiscardID string `json:"discardId"`
	// Path of the file, as in `changes.discarded`.
	Path string `json:"path"`
	// User who undid the discard.
	UserID string `json:"userId"`
}

func (v *ChangesRestored) GetType() string { return v.Type }

func (v *ChangesRestored) GetSeq() int64 { return v.Seq }

// CommitCreated: A user has committed files of the workspace.
type CommitCreated struct {
	// Always `commit.created`.
	Type string `json:"type" zero:"commit.created"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Full hash of a commit or tree.
	Commit string `json:"commit"`
	// First line of the commit's message.
	Subject string `json:"subject"`
	// User who made the commit.
	UserID string `json:"userId"`
	// `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation.
	DoneBy *string `json:"doneBy,omitzero"`
}

func (v *CommitCreated) GetType() string { return v.Type }

func (v *CommitCreated) GetSeq() int64 { return v.Seq }

// BranchUpdated: A user has updated the session's branch from another one, or has continued or aborted an unfinished operation of git.
type BranchUpdated struct {
	// Always `branch.updated`.
	Type string `json:"type" zero:"branch.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Commit that is checked out afterwards.
	Commit string `json:"commit"`
	// Step that was taken. Values: `merge`, `rebase`, `continue`, `abort`.
	How string `json:"how"`
	// The other branch, with the name of its remote if it has one. Absent for `continue` and `abort`.
	Branch *string `json:"branch,omitzero"`
	// Whether files have conflicts afterwards.
	HasConflicts bool `json:"hasConflicts"`
	// User who made the update.
	UserID string `json:"userId"`
	// `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation.
	DoneBy *string `json:"doneBy,omitzero"`
}

func (v *BranchUpdated) GetType() string { return v.Type }

func (v *BranchUpdated) GetSeq() int64 { return v.Seq }

// CommitDelivered: A user has brought a commit into the repository's folder, or pushed it. A rewind does not undo that.
type CommitDelivered struct {
	// Always `commit.delivered`.
	Type string `json:"type" zero:"commit.delivered"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Full hash of a commit or tree.
	Commit string `json:"commit"`
	// Way of the delivery; see `DeliveryKind`. Values: `branch`, `merge`, `apply`, `push`.
	How string `json:"how"`
	// Branch that has the commit now. Absent for `apply`.
	Branch *string `json:"branch,omitzero"`
	// User who delivered the commit.
	UserID string `json:"userId"`
	// `gateway` if the gateway has done it on behalf of `userId`, as in a landing or an automation.
	DoneBy *string `json:"doneBy,omitzero"`
}

func (v *CommitDelivered) GetType() string { return v.Type }

func (v *CommitDelivered) GetSeq() int64 { return v.Seq }

// PullRequestUpdated: The session's pull request was created or found, or one of its fields has changed.
type PullRequestUpdated struct {
	// Always `pull_request.updated`.
	Type string `json:"type" zero:"pull_request.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// The pull request of a session. GitLab calls it a merge request.
	PullRequest SessionPullRequest `json:"pullRequest"`
}

func (v *PullRequestUpdated) GetType() string { return v.Type }

func (v *PullRequestUpdated) GetSeq() int64 { return v.Seq }

// ProcessStarted: The gateway has started a command in the workspace.
type ProcessStarted struct {
	// Always `process.started`.
	Type string `json:"type" zero:"process.started"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// ID of a process that the gateway runs for a session.
	ProcessID string `json:"processId"`
	// `setup` is the `setupCommand` of the session's repository. The first turn waits for it.
	Purpose string `json:"purpose"`
	// The command line.
	Command string `json:"command"`
}

func (v *ProcessStarted) GetType() string { return v.Type }

func (v *ProcessStarted) GetSeq() int64 { return v.Seq }

// ProcessOutput: Output of a running command, without secrets.
type ProcessOutput struct {
	// Always `process.output`.
	Type string `json:"type" zero:"process.output"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// ID of a process that the gateway runs for a session.
	ProcessID string `json:"processId"`
	// Next part of the standard output and standard error.
	Data string `json:"data"`
}

func (v *ProcessOutput) GetType() string { return v.Type }

func (v *ProcessOutput) GetSeq() int64 { return v.Seq }

// ProcessExited: A command of `process.started` has ended.
type ProcessExited struct {
	// Always `process.exited`.
	Type string `json:"type" zero:"process.exited"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// ID of a process that the gateway runs for a session.
	ProcessID string `json:"processId"`
	// Exit code; null if the command was killed or could not be started.
	ExitCode *int64 `json:"exitCode"`
	// Reason why there is no exit code.
	Message *string `json:"message,omitzero"`
}

func (v *ProcessExited) GetType() string { return v.Type }

func (v *ProcessExited) GetSeq() int64 { return v.Seq }

// AgentNotice: The agent reports something that is not part of its answer, for example a usage limit, a retry or a problem with its configuration.
// A notice from outside of a turn is sent in the next turn.
type AgentNotice struct {
	// Always `agent.notice`.
	Type string `json:"type" zero:"agent.notice"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Importance of the notice. An `error` does not end the turn. Values: `info`, `warning`, `error`.
	Severity string `json:"severity"`
	// Summary in plain text.
	Title string `json:"title"`
	// Details or advice in plain text.
	Description *string `json:"description,omitzero"`
	// Kind of a notice that the gateway itself adds, for clients that act on it. `HOST_NOT_PERMITTED`: the session's sandbox has rejected a
	// connection, and `description` explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
	// without `host` for all further ones. `NOT_IN_SANDBOX`: a program may have failed because the sandbox lacks a variable or a service of
	// the gateway's machine. `LEFT_OUT`: the agent works without files or commands of its repository, for lack of consent.
	Code *string `json:"code,omitzero"`
	// The destination of a rejected connection, as `host:port`.
	Host *string `json:"host,omitzero"`
	// True if members could permit `host` when it was rejected. The host grants of the session say whether the caller can do so now.
	IsGrantable *bool `json:"isGrantable,omitzero"`
	// With `LEFT_OUT`: the parts that somebody can accept. Absent if there are none.
	Consent *TrustRequest `json:"consent,omitzero"`
}

func (v *AgentNotice) GetType() string { return v.Type }

func (v *AgentNotice) GetSeq() int64 { return v.Seq }

// TrustRequest: The parts of a repository that stay unused until somebody accepts them. To accept, update the repository with `acceptance`.
//
// Without consent, the first turn has an `agent.notice` with the code `LEFT_OUT`, whose `consent` is such a request. The gateway keeps the
// files out of the working tree with a sparse checkout.
//
// A pull request gets the settings of its base, or those of the default branch if the gateway cannot ask the server for the base. In a
// fork's pull request, `package.json` keeps the base's version if the base's hooks or MCP servers use npm, and likewise for `make` and
// `uv`. A symlink in the place of a folder of settings stays out even after the rest was accepted.
type TrustRequest struct {
	// ID of a registered repository, assigned by the gateway.
	RepositoryID string `json:"repositoryId"`
	// The most important files: settings first, then the scripts that they run.
	Files []ProgramFile `json:"files" zero:"[]"`
	// Number of further files.
	MoreFiles int64 `json:"moreFiles"`
	// Saved commands of the repository that would run the code of a fork's pull request without a sandbox.
	Commands []string `json:"commands" zero:"[]"`
	// Fields for the `PATCH` of the repository. Running agents use the accepted files from their next turn.
	Acceptance TrustRequestAcceptance `json:"acceptance"`
}

// ProgramFile: A file of a repository by which an agent or git would start programs, skip questions or use another model.
type ProgramFile struct {
	// Path within the repository.
	Path string `json:"path"`
	// Its settings or its lines, as plain text. For a pull request, those that it adds begin with `+`, and those that it removes with `-`.
	Lines []string `json:"lines" zero:"[]"`
	// True if the file has more or longer lines than `lines` shows.
	IsShortened *bool `json:"isShortened,omitzero"`
}

// TrustRequestAcceptance: Fields for the `PATCH` of the repository. Running agents use the accepted files from their next turn.
type TrustRequestAcceptance struct {
	// Present if the request is about the repository's own branches.
	IsTrusted *bool `json:"isTrusted,omitzero"`
	// Present if the request is about a pull request.
	AcceptedVersions []string `json:"acceptedVersions,omitzero"`
}

// AgentRetrying: The agent waits before it sends a request to its model again. The session stays `running`, and the turn can be steered and stopped.
// Sent before each wait. The turn fails if the endpoint has not answered the request within `modelRetryTime`.
type AgentRetrying struct {
	// Always `agent.retrying`.
	Type string `json:"type" zero:"agent.retrying"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Cause of the wait.
	//
	//   - `overloaded`: the endpoint is overloaded or temporarily unavailable.
	//   - `rate_limited`: the agent's key has reached a rate limit.
	Reason string `json:"reason"`
	// Time at which the agent sends its request again, in Unix milliseconds.
	RetryAt int64 `json:"retryAt"`
	// Explanation given by the endpoint. Absent if it gave none.
	Message *string `json:"message,omitzero"`
}

func (v *AgentRetrying) GetType() string { return v.Type }

func (v *AgentRetrying) GetSeq() int64 { return v.Seq }

// AgentStarting: The agent is still starting. Sent about once a second while the agent's program writes to its standard error, less
// often the longer the start takes, and occasionally while the program is silent.
type AgentStarting struct {
	// Always `agent.starting`.
	Type string `json:"type" zero:"agent.starting"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn that waits for the agent. Absent if none does.
	TurnID *string `json:"turnId,omitzero"`
	// Time since the start began, in milliseconds.
	ElapsedMs int64 `json:"elapsedMs"`
	// Newest lines that the program has written to its standard error since the last event of this type, without secrets
	// and paths. Absent if it has written none. While the gateway installs the program, the progress of that.
	Output *string `json:"output,omitzero"`
	// True if the start has not begun, because the gateway runs its maximum number of agents, or because the session has no worker.
	// `output` then says so. Another event of this type follows when the reason changes, and when the start begins.
	//
	// A waiting turn can be stopped, and its session is `activating`. Drains, restarts and the time limits of automations treat it as a
	// running turn, but `startMs` begins after the wait. The gateway shares its agents by these rules:
	//
	//   - Agent programs count towards the limit, also when they are tested or draft a text. Language models, agents on Podium, demo agents, sign-ins and terminals do not count.
	//   - The least recently used idle agent is stopped first, unless it has background work.
	//   - The tenant with the fewest working agents is next. Within a tenant, people come first, and among them the one with the fewest agents.
	//   - Comparisons, reviews and automations together get at most three quarters of the limit, and at least one agent.
	//   - Between two of its queued turns, a session gives way to a tenant that has no agent, or at least two fewer.
	//   - An agent that has waited 30 minutes for an answer, or has had only background work for that long, is stopped if another one needs its place. Its turn then fails. A comparison, review or automation never ends a person's turn.
	//   - If an agent calls another session on the same gateway, that turn runs beyond the limit once a result of the agent's tools has named its `turnId`. Such turns run one at a time, and so do the turns that they call. Deeper calls wait.
	//   - If no agent could start for an hour, the turns that have waited so long fail with `AGENT_UNAVAILABLE`.
	IsWaiting *bool `json:"isWaiting,omitzero"`
	// Labels of the worker for which the turn waits, because the cluster has no such worker; empty if any would do. Absent if it waits for
	// another agent to finish, or does not wait.
	WorkerLabels []string `json:"workerLabels,omitzero"`
}

func (v *AgentStarting) GetType() string { return v.Type }

func (v *AgentStarting) GetSeq() int64 { return v.Seq }

// ContextRestored: Reports whether a newly started agent knows the session's earlier conversation. Sent in the agent's first turn, before
// its output. Not sent if there is no earlier conversation.
type ContextRestored struct {
	// Always `context.restored`.
	Type string `json:"type" zero:"context.restored"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Source of the agent's knowledge about the conversation.
	//
	//   - `loaded`: the agent has reopened its former session, including its own work there.
	//   - `retold`: the agent has a new session, and its prompt includes the newest messages of the conversation.
	//   - `lost`: the agent does not know the conversation.
	How string `json:"how"`
	// Number of messages included in the prompt; 0 unless `how` is `retold`.
	Messages int64 `json:"messages"`
	// Number of older messages that the agent did not receive because they exceed `retoldBytes`. Absent if `how` is
	// `loaded`, or if the log could not be read.
	LeftOut *int64 `json:"leftOut,omitzero"`
	// Reason why the agent did not reopen its former session, or why the conversation is lost.
	Reason *string `json:"reason,omitzero"`
	// True if `how` is `lost` because a user has asked for that: see `conversation.started`. Absent otherwise.
	IsIntended *bool `json:"isIntended,omitzero"`
}

func (v *ContextRestored) GetType() string { return v.Type }

func (v *ContextRestored) GetSeq() int64 { return v.Seq }

// SubagentText: A chunk of text written by a sub-agent. It is not part of the turn's answer: `finalText` and the history omit it.
type SubagentText struct {
	// Always `subagent.text`.
	Type string `json:"type" zero:"subagent.text"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Tool call that started the sub-agent, as in `tool_call_start`.
	ParentToolCallID string `json:"parentToolCallId"`
	// `message` for text that the sub-agent writes, `thought` for its reasoning.
	Kind string `json:"kind"`
	// Text to append to the sub-agent's message or reasoning.
	Text string `json:"text"`
}

func (v *SubagentText) GetType() string { return v.Type }

func (v *SubagentText) GetSeq() int64 { return v.Seq }

// SandboxLimitExceeded: The programs of a session have exceeded a limit of its sandbox. The turn continues unless its agent was killed: it then fails with
// `AGENT_FAILED` or `AGENT_UNAVAILABLE` and this `message`, and the next turn starts the agent again.
//
// The whole sandbox is killed if temporary files are the cause, or at the fourth time within 10 seconds.
type SandboxLimitExceeded struct {
	// Always `sandbox.limit_exceeded`.
	Type string `json:"type" zero:"sandbox.limit_exceeded"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// The running turn. Absent if a program in the background has exceeded the limit between turns.
	TurnID *string `json:"turnId,omitzero"`
	//   - `processes`: processes and threads.
	//   - `memory`: memory of the processes, and temporary files. The limit is lower while the sessions of a gateway use up its memory.
	//   - `disk`: the session has written to a disk whose free space is below the reserve.
	Resource string `json:"resource"`
	// Maximum number of processes and threads, maximum bytes of memory, or bytes that must stay free on the disk.
	Limit int64 `json:"limit"`
	//   - `program`: one program was killed, with those that it had started.
	//   - `sandbox`: all programs were killed, including the agent, and the temporary files were deleted.
	//   - `nothing`: the program that wrote to the disk had already finished.
	Killed string `json:"killed"`
	// Name that the killed program had given itself. Present if `killed` is `program`.
	Program *string `json:"program,omitzero"`
	// Setting that changes the limit: a variable such as `SANDBOX_MEMORY`, or a field of the agent's entry such as `sandbox.memory`.
	Setting string `json:"setting"`
	// Explanation of all this for users.
	Message string `json:"message"`
}

func (v *SandboxLimitExceeded) GetType() string { return v.Type }

func (v *SandboxLimitExceeded) GetSeq() int64 { return v.Seq }

// MCPServerFailed: An MCP server did not start or connect, so the agent runs without its tools. Sent in the agent's first turn, before its output. Also sent
// later if the gateway cannot reconnect a server or renew its token. A model agent tries the server again in each turn, an agent program
// at its next start.
type MCPServerFailed struct {
	// Always `mcp_server.failed`.
	Type string `json:"type" zero:"mcp_server.failed"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Name of the server.
	Name string `json:"name"`
	// Cause of the failure.
	Reason string `json:"reason"`
	// True if the session's creator has to connect the server by OAuth. Absent otherwise.
	NeedsConnection *bool `json:"needsConnection,omitzero"`
}

func (v *MCPServerFailed) GetType() string { return v.Type }

func (v *MCPServerFailed) GetSeq() int64 { return v.Seq }

// ComparisonUpdated: A comparison that began in this session was started or has changed. Read the comparison for its results.
type ComparisonUpdated struct {
	// Always `comparison.updated`.
	Type string `json:"type" zero:"comparison.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// ID of a comparison, assigned by the gateway.
	ComparisonID string `json:"comparisonId"`
	// State of a comparison.
	//
	//   - `running`: at least one attempt has not ended.
	//   - `testing`: all attempts have ended, and test runs remain.
	//   - `ready`: the results are complete.
	//   - `stopped`: a user has stopped it.
	//   - `kept`: a user has kept one attempt.
	State ComparisonState `json:"state"`
}

func (v *ComparisonUpdated) GetType() string { return v.Type }

func (v *ComparisonUpdated) GetSeq() int64 { return v.Seq }

// ReviewUpdated: A review of this session was started or has changed. Read the review for its findings.
type ReviewUpdated struct {
	// Always `review.updated`.
	Type string `json:"type" zero:"review.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// ID of a review, assigned by the gateway.
	ReviewID string `json:"reviewId"`
	// State of a review.
	//
	//   - `reviewing`: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
	//   - `waiting`: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
	//   - `testing`: the gateway runs the tests of the findings.
	//   - `ready`: the results are complete.
	//   - `fixing`: the author has received findings, and its turn has not ended.
	//   - `confirming`: the gateway runs the reviewer's tests on the present files.
	//   - `stopped`: a user has stopped it before its findings were tested.
	//   - `failed`: it has no findings, and `message` has the reason.
	State ReviewState `json:"state"`
}

func (v *ReviewUpdated) GetType() string { return v.Type }

func (v *ReviewUpdated) GetSeq() int64 { return v.Seq }

// TestsUpdated: The test run of this session was started or has ended. Read it for its output.
type TestsUpdated struct {
	// Always `tests.updated`.
	Type string `json:"type" zero:"tests.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// Status of a test run.
	//
	//   - `pending`, `running`: it has not ended.
	//   - `passed`, `failed`: the result of the test command.
	//   - `incompatible`: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
	//   - `timed_out`: the command exceeded the repository's `testTimeLimitMs`.
	//   - `error`: the command could not run, for example because the set-up failed, or its failure did not repeat.
	//   - `cancelled`: it was stopped, or one of its attempts did not complete.
	Status TestRunStatus `json:"status"`
}

func (v *TestsUpdated) GetType() string { return v.Type }

func (v *TestsUpdated) GetSeq() int64 { return v.Seq }

// LandingUpdated: A landing of this session was started or has changed.
type LandingUpdated struct {
	// Always `landing.updated`.
	Type string `json:"type" zero:"landing.updated"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
	Seq int64 `json:"seq"`
	// Time of the event, in Unix milliseconds.
	Ts int64 `json:"ts"`
	// The progress of a landing.
	Landing LandingStatus `json:"landing"`
}

func (v *LandingUpdated) GetType() string { return v.Type }

func (v *LandingUpdated) GetSeq() int64 { return v.Seq }

// StateSnapshot: State of a session as of `lastSeq`. Sent first when a client joins the session or opens its event stream.
type StateSnapshot struct {
	// Always `state_snapshot`.
	Type string `json:"type" zero:"state_snapshot"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// The session as of `lastSeq`.
	Session Session `json:"session"`
	// Identifies an incarnation of a session's log. Restoring a log from a backup or forking it creates a new epoch, and so does a crash of
	// the machine that may have lost events.
	//
	// By default, a power cut loses no event. With `DATA_SYNC=interval`, clients may have seen events whose numbers are then assigned again.
	// Every session and room that was opened since the gateway's last start then gets a new epoch. A mere `kill -9` does not cause that.
	//
	//   - A client that resumes with the old epoch gets `resume: "reset"` and all events.
	//   - A client that joins or streams with only `afterSeq` or `Last-Event-ID` gets the same whenever that number is beyond the last event that survived, also on later reconnects. So always send `epoch`.
	//   - A request for a page of JSON gets the events after `afterSeq`. Compare the `epoch` of the page.
	//   - A reader of the journal whose entry was lost gets `COMPACTED`.
	Epoch string `json:"epoch"`
	// `seq` of the newest event of the log; 0 if the log is empty.
	LastSeq int64 `json:"lastSeq"`
	// Events that follow this snapshot.
	//
	//   - `live`: only new events, because no `afterSeq` was given.
	//   - `continued`: the events after `afterSeq`.
	//   - `reset`: all events from 1, because the given cursor does not belong to this log. The client MUST discard the events that it has stored.
	Resume string `json:"resume"`
	// `seq` of the first event that follows.
	ReplayFrom int64 `json:"replayFrom"`
	// The running turn; null if no turn is running.
	ActiveTurn *ActiveTurn `json:"activeTurn"`
	// Questions and permission requests that wait for an answer.
	PendingRequests []PendingRequest `json:"pendingRequests" zero:"[]"`
	// Turns that wait for other turns to end, in the order in which they will run. `queue.updated` and `turn_queued` report changes.
	QueuedTurns []QueuedTurn `json:"queuedTurns" zero:"[]"`
	// Latest settings of the agent, also while it is not running. `settings.updated` and `commands.updated` report changes.
	Settings AgentSettings `json:"settings"`
	// Latest size of the agent's context, also while it is not running. `usage.updated` reports changes. Absent if the agent has reported
	// none, or turns were rewound since.
	Context *ContextSize `json:"context,omitzero"`
	// Latest plan of the agent. `plan.updated` reports changes. Absent if it has made none since the last rewind or new conversation.
	Plan *PlanUpdated `json:"plan,omitzero"`
	// Number of clients that have joined the session, including this one.
	Participants int64 `json:"participants"`
}

func (v *StateSnapshot) GetType() string { return v.Type }

func (v *StateSnapshot) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// ActiveTurn: The running turn of a session.
type ActiveTurn struct {
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Start of the turn, in Unix milliseconds.
	StartedAt int64 `json:"startedAt"`
	// Text that the agent has written in this turn, up to `lastSeq`.
	Text string `json:"text"`
	// The same text for display, as in `HistoryMessage`. Absent if it equals `text`.
	SeparatedText *string `json:"separatedText,omitzero"`
	// Current wait for the agent's model, as reported by `agent.retrying`. Absent if the agent is not waiting.
	Retry *ModelRetry `json:"retry,omitzero"`
}

// ModelRetry: A wait for a model whose endpoint accepts no requests at present. It ends at `retryAt`, or earlier if the turn ends.
type ModelRetry struct {
	// Cause of the wait.
	//
	//   - `overloaded`: the endpoint is overloaded or temporarily unavailable.
	//   - `rate_limited`: the agent's key has reached a rate limit.
	Reason string `json:"reason"`
	// Time at which the agent sends its request again, in Unix milliseconds.
	RetryAt int64 `json:"retryAt"`
	// Explanation given by the endpoint. Absent if it gave none.
	Message *string `json:"message,omitzero"`
}

// QueuedTurn: A turn that waits for other turns to end.
type QueuedTurn struct {
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// The `clientTurnId` of the `run_turn` message, if it had one.
	ClientTurnID *string `json:"clientTurnId,omitzero"`
	// The prompt.
	Text string `json:"text"`
	// User who sent the prompt.
	UserID string `json:"userId"`
	// `gateway` if the gateway has written the prompt on behalf of `userId`. A change of the text removes it.
	WrittenBy *string `json:"writtenBy,omitzero"`
	// Files that were sent with the prompt.
	Attachments []Media `json:"attachments,omitzero"`
	// True if the text is cut and the attachments are omitted, because the queued turns exceed `listBytes`.
	Truncated *bool `json:"truncated,omitzero"`
}

// AgentSettings: Modes, options and commands of a session's agent, as it last reported them.
type AgentSettings struct {
	// Available modes and the current one; null if the agent has no modes or has not reported any yet.
	Modes *SessionModes `json:"modes"`
	// All options with their current values.
	Options []SessionOption `json:"options" zero:"[]"`
	// All commands that the agent understands.
	Commands []AgentCommand `json:"commands" zero:"[]"`
	// Sign-in state. Absent if the agent reports none.
	Account *AgentAccount `json:"account,omitzero"`
}

// SessionSynced: The replay is complete. Events after `seq` are live.
type SessionSynced struct {
	// Always `session_synced`.
	Type string `json:"type" zero:"session_synced"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// `seq` of the last event covered by the replay; 0 if the log is empty.
	Seq int64 `json:"seq"`
}

func (v *SessionSynced) GetType() string { return v.Type }

// TurnQueued: A turn was queued. Sent to the other clients that have joined the session; the sender of the turn receives `ack` with
// `queued: true`. The turn leaves the queue with its `turn_started`.
type TurnQueued struct {
	// Always `turn_queued`.
	Type string `json:"type" zero:"turn_queued"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// The queued turn.
	Turn QueuedTurn `json:"turn"`
	// Position in the turn queue, starting at 1. The running turn is not counted.
	Position int64 `json:"position"`
}

func (v *TurnQueued) GetType() string { return v.Type }

// SessionDeleted: A session was deleted, or the caller cannot see it any longer. Connections that had joined it receive no further events from it.
type SessionDeleted struct {
	// Always `session_deleted`.
	Type string `json:"type" zero:"session_deleted"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// The deleted session.
	SessionID string `json:"sessionId"`
}

func (v *SessionDeleted) GetType() string { return v.Type }

// ErrorEvent: A message was rejected without effect, or an error occurred on the connection.
type ErrorEvent struct {
	// Always `error`.
	Type string `json:"type" zero:"error"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// Machine-readable error code.
	Code ErrorCode `json:"code"`
	// Human-readable error message. Never contains a stack trace, a server path or a secret.
	Message string `json:"message"`
	// The `type` of the rejected message.
	MessageType *string `json:"messageType,omitzero"`
	// Session that the error concerns.
	SessionID *string `json:"sessionId,omitzero"`
	// Room that the error concerns. Without `messageType`, its events cannot be read, and the connection has left it.
	RoomID *string `json:"roomId,omitzero"`
	// Time to wait before retrying, in milliseconds.
	RetryAfterMs *int64 `json:"retryAfterMs,omitzero"`
	// The invalid fields of the message.
	Details []ErrorDetail `json:"details,omitzero"`
}

func (v *ErrorEvent) GetType() string { return v.Type }

// SessionsEventsStreamParams: Parameters of `GET /api/v1/sessions/{sessionId}/events`.
type SessionsEventsStreamParams struct {
	// Return only events after this sequence number. Ignored if `cursor` or `Last-Event-ID` is given.
	AfterSeq *int64 `query:"afterSeq"`
	// Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are
	// returned.
	Epoch *string `query:"epoch"`
	// Sequence number of the last event that the client has received. An empty value is ignored.
	LastEventID *int64 `header:"last-event-id"`
}

// SessionsExportParams: Parameters of `GET /api/v1/sessions/{sessionId}/export`.
type SessionsExportParams struct {
	// File format: `jsonl` for the event log, `markdown` for the conversation. Default: `"jsonl"`.
	Format *string `query:"format"`
}

// Fork: Request body for forking a session.
//
// With a repository, the fork gets its own branch and no pull request. A fork of the whole session includes changes made since the last
// turn. A fork at an event without a checkpoint gets the commit of that time, with the stored versions of files. Newer commits of the
// origin, other branches, the stash, and changes inside submodules are not forked. With another agent, the fork keeps the files,
// instructions and MCP servers, but has the settings and credentials of a new session.
//
// A fork of the whole conversation of Claude Code or Codex continues from the agent's own copy, with all tool calls. That requires that the
// original has had no further turn when the fork's agent starts, and that a personal session is forked by its creator. In all other cases,
// the first prompt includes the conversation as text.
//
// A private home is deleted with its session, and a rewind removes the conversations of a known agent from it. The job
// `agent.delete_copies` deletes the other copies that are no longer needed. Codex keeps a copy for as long as a fork uses it. The copies of
// OpenCode are deleted only if `acp` is among the `args` of its entry.
type Fork struct {
	// Sequence number of the last event to copy. By default, the whole log is copied. Among several turns from one run of the agent's
	// terminal interface, the copy continues to the end of the last one.
	Seq *int64 `json:"seq,omitzero"`
	// Name of the new session. By default that of the original session.
	Name *string `json:"name,omitzero"`
	// Agent type of the new session. By default that of the original session.
	AgentType *string `json:"agentType,omitzero"`
	// Mode, model and other options of the agent, as in `NewSession`. Those of the original session also apply if the agent is the same.
	Settings *SettingValues `json:"settings,omitzero"`
	// Registered repository to clone for the new session, for example to continue an imported conversation on its code. Fails with
	// `INVALID_MESSAGE` if the workspace of the original session has any files.
	Source *SourceReference `json:"source,omitzero"`
	// Names of the tenant's MCP servers that the new session has, as in `NewSession`. By default those of the original session.
	MCPServerNames []string `json:"mcpServerNames,omitzero"`
}

// TurnRequest: Request body for running a turn to its end. Without `sessionId`, the fields of `NewSession` describe a new session.
type TurnRequest struct {
	// Text of the prompt.
	Text string `json:"text"`
	// Session to continue. Excludes the fields of a new session.
	SessionID *string `json:"sessionId,omitzero"`
	// Agent type of the new session. By default that of the project, or else the gateway's default agent.
	AgentType *string `json:"agentType,omitzero"`
	// Display name of the new session. By default the first line of the prompt.
	Name *string `json:"name,omitzero"`
	// Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.
	Visibility *SessionVisibility `json:"visibility,omitzero"`
	// Project that the session belongs to.
	ProjectID *string `json:"projectId,omitzero"`
	// Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.
	Repository Nullable[RepositoryReference] `json:"repository,omitzero"`
	// Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.
	Source *SourceReference `json:"source,omitzero"`
	// Words for the name of the session's branch in place of `name`, such as the first ones of its task.
	BranchHint *string `json:"branchHint,omitzero"`
	// Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
	// agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
	Settings *SettingValues `json:"settings,omitzero"`
	// Custom data of the client. The gateway only stores it.
	Metadata map[string]any `json:"metadata,omitzero"`
	// Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
	//
	// Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
	// system message, and ACP agents with their first prompt. The demo agents ignore them.
	Instructions *string `json:"instructions,omitzero"`
	// MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
	// `INVALID_MESSAGE` if the agent cannot use one of them.
	MCPServers map[string]MCPServerConfig `json:"mcpServers,omitzero"`
	// Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
	// with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
	MCPServerNames []string `json:"mcpServerNames,omitzero"`
	// Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
	// run this one next.
	//
	// Values: `reject`, `queue`, `interrupt`. Default: `"reject"`.
	WhenBusy *string `json:"whenBusy,omitzero"`
	// Files sent with the text.
	Attachments []Attachment `json:"attachments,omitzero"`
	// JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if `$schema` names it. It is appended to the prompt.
	// `$ref` can only point into the schema itself. A schema that is invalid, or takes longer than `schemaCheckTime` to compile, fails with
	// `INVALID_MESSAGE`. So does one with a misspelt constraint, or with unknown keywords and no constraint but `type`, such as an object of
	// Zod. Keywords that begin with `x-`, or have a text of at least 1,000 characters, are annotations.
	OutputSchema map[string]any `json:"outputSchema,omitzero"`
	// Maximum number of further turns that ask the agent to correct an answer which does not match `outputSchema`. Default: `2`.
	MaxCorrections *int64 `json:"maxCorrections,omitzero"`
	// Policy for the agent's permission requests.
	//
	//   - `reject`: rejects each request.
	//   - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
	//   - `ask`: leaves the request open, so that a person or another client can answer it.
	//
	// Default: `"reject"`.
	Permissions *string `json:"permissions,omitzero"`
	// Policy for the agent's questions: dismiss each one, or leave it open for a person or another client. Values: `dismiss`, `ask`. Default: `"dismiss"`.
	Questions *string `json:"questions,omitzero"`
	// Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections. Default: `3600000`.
	TimeLimitMs *int64 `json:"timeLimitMs,omitzero"`
}

func (v *TurnRequest) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// ActivityListParams: Parameters of `GET /api/v1/activity`.
type ActivityListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// If true, the page contains only sessions that wait for an answer. Ignored for streams. Default: `false`.
	Waiting *bool `query:"waiting"`
	// Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. Default: `50`.
	Recent *int64 `query:"recent"`
}

// ActivityPage: A page of the tenant's sessions at work, in the order of their IDs.
type ActivityPage struct {
	// Items of this page.
	Items []SessionActivity `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// SessionActivity: State of a session, with the questions and permission requests that wait for an answer. Sent to connections that have sent
// `watch_sessions`, whenever the status of a session, its requests or the number of its queued turns change. Changes that follow each
// other quickly are reported together, and a client that reads slowly receives only the latest state of each session.
type SessionActivity struct {
	// Always `session_activity`.
	Type string `json:"type" zero:"session_activity"`
	// The session after the change.
	Session Session `json:"session"`
	// The running turn; null if no turn is running.
	ActiveTurn *RunningTurn `json:"activeTurn"`
	// Questions and permission requests that wait for an answer, oldest first. `answer_question` answers them; it does not require
	// joining the session. If they exceed `eventBytes`, only the first ones are included, but at least one.
	PendingRequests []PendingRequest `json:"pendingRequests" zero:"[]"`
	// Number of questions and permission requests that wait for an answer.
	PendingCount int64 `json:"pendingCount"`
	// Number of queued turns. The running turn is not counted.
	QueuedTurns int64 `json:"queuedTurns"`
	// Work in the background that has not ended, for at most `backgroundWait` after its turn. The agent is not done while there is some.
	// Absent if there is none.
	Background []BackgroundWork `json:"background,omitzero"`
	// Absent unless the session is paused.
	Pause *SessionPause `json:"pause,omitzero"`
	// The same as `failure` of the session.
	Failure *FailedTurn `json:"failure,omitzero"`
}

func (v *SessionActivity) GetType() string { return v.Type }

func (v *SessionActivity) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// RunningTurn: The running turn of a session, without its text.
type RunningTurn struct {
	// Turn ID, assigned by the gateway.
	TurnID string `json:"turnId"`
	// Start of the turn, in Unix milliseconds.
	StartedAt int64 `json:"startedAt"`
	// True while no worker can take the turn, as `agent.starting` reports with `workerLabels`. Absent otherwise.
	IsWaitingForWorker *bool `json:"isWaitingForWorker,omitzero"`
}

// ActivitySynced: The state requested by `watch_sessions` is complete. Further `session_activity` events report changes.
type ActivitySynced struct {
	// Always `activity_synced`.
	Type string `json:"type" zero:"activity_synced"`
}

func (v *ActivitySynced) GetType() string { return v.Type }

// SessionCreated: A session was created.
type SessionCreated struct {
	// Always `session_created`.
	Type string `json:"type" zero:"session_created"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// The new session.
	Session Session `json:"session"`
}

func (v *SessionCreated) GetType() string { return v.Type }

// SessionUpdated: A field of a session has changed, for example its name, project, metadata or branch. That includes the automatic name that a session
// gets from its first prompt.
//
// Two connections do not get the event for that first name: the one that sends the prompt, and one that has left the session before. They
// find the name with `list_sessions` after the turn, or with `watch_sessions`. All connections get a later name that an agent or a model
// has chosen.
type SessionUpdated struct {
	// Always `session_updated`.
	Type string `json:"type" zero:"session_updated"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// The session after the change.
	Session Session `json:"session"`
}

func (v *SessionUpdated) GetType() string { return v.Type }

// SessionArchived: A session was archived.
type SessionArchived struct {
	// Always `session_archived`.
	Type string `json:"type" zero:"session_archived"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// The archived session.
	Session Session `json:"session"`
}

func (v *SessionArchived) GetType() string { return v.Type }

// SessionUnarchived: A session was unarchived.
type SessionUnarchived struct {
	// Always `session_unarchived`.
	Type string `json:"type" zero:"session_unarchived"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// The unarchived session.
	Session Session `json:"session"`
}

func (v *SessionUnarchived) GetType() string { return v.Type }

// MemberUpdated: A member was added or removed, or has a new role. If the permissions of a role change, its members receive this about themselves.
type MemberUpdated struct {
	// Always `member_updated`.
	Type string `json:"type" zero:"member_updated"`
	// The member.
	UserID string `json:"userId"`
	// The new role; null if the member was removed.
	Role *Role `json:"role"`
	// The new role if it is a custom role, as in `Member`.
	CustomRole *string `json:"customRole,omitzero"`
}

func (v *MemberUpdated) GetType() string { return v.Type }

// ActivityListStreamParams: Parameters of `GET /api/v1/activity`.
type ActivityListStreamParams struct {
	// If true, the page contains only sessions that wait for an answer. Ignored for streams. Default: `false`.
	Waiting *bool `query:"waiting"`
	// Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. Default: `50`.
	Recent *int64 `query:"recent"`
}

// AgUIThreadsRunParams: Parameters of `POST /api/v1/ag-ui`.
type AgUIThreadsRunParams struct {
	// Agent type of the session. By default that of the project, or else the gateway's default agent.
	AgentType *string `query:"agentType"`
	// Project of the session, which provides its defaults.
	ProjectID *string `query:"projectId"`
	// Audience of a new session. By default `private`.
	Visibility *SessionVisibility `query:"visibility"`
}

// AgUIRun: Request body for a run: the `RunAgentInput` of AG-UI.
type AgUIRun struct {
	// Name that the client gives to the conversation. It selects the session, unless the path has one.
	ThreadID string `json:"threadId"`
	// Name that the client gives to the run.
	RunID string `json:"runId"`
	// Messages that the client has. The last one is the prompt, if it is a new or edited one of the user.
	Messages []AgUIMessage `json:"messages" zero:"[]"`
	// Answers to the interrupts of the previous run.
	Resume []AgUIAnswer `json:"resume,omitzero"`
	// Tools of the front end, each with `name`, `description` and a JSON Schema as `parameters`. Only model agents can call them.
	Tools []any `json:"tools,omitzero"`
	// Information about the page, as entries with `description` and `value`. The agent receives it after the prompt.
	Context []any `json:"context,omitzero"`
	// State of the application, which the agent receives after the prompt. It cannot change it.
	State Nullable[map[string]any] `json:"state,omitzero"`
	// Options of the run.
	ForwardedProps *AgUIOptions `json:"forwardedProps,omitzero"`
}

// AgUIMessage: A message of an AG-UI thread.
type AgUIMessage struct {
	// ID of the message. A prompt with a known ID and other content is an edit.
	ID string `json:"id"`
	// Author of the message, such as `user` or `assistant`.
	Role string `json:"role"`
	// Content of the message. That of a prompt is a text, or a list of parts: text, images, audio, video and documents.
	Content Nullable[any] `json:"content,omitzero"`
	// Tool calls of a message of the `assistant`.
	ToolCalls Nullable[[]any] `json:"toolCalls,omitzero"`
	// Call that a message of the role `tool` answers.
	ToolCallID Nullable[string] `json:"toolCallId,omitzero"`
	// Reason why that call has failed in the front end.
	Error Nullable[string] `json:"error,omitzero"`
	// Has `failed: true` if that call has failed in the session.
	Metadata json.RawMessage `json:"metadata,omitzero"`
}

// AgUIAnswer: The answer to an interrupt.
type AgUIAnswer struct {
	// The question or permission request.
	InterruptID string `json:"interruptId"`
	// `cancelled` dismisses the request, if it is still open. Values: `resolved`, `cancelled`.
	Status string `json:"status"`
	// The answer, as the `responseSchema` of the interrupt describes it.
	Payload Nullable[map[string]any] `json:"payload,omitzero"`
}

// AgUIOptions: Options of an AG-UI run.
type AgUIOptions struct {
	// Behaviour if another turn is running or queued, as in `NewTurn`. By default `reject`, and `queue` for a run with `resume`. Values: `reject`, `queue`, `interrupt`.
	WhenBusy *string `json:"whenBusy,omitzero"`
	// Effect on the caller's turn if the client closes the stream, as a stop button does. By default `continue`. Values: `continue`, `stop`.
	WhenDisconnected *string `json:"whenDisconnected,omitzero"`
	// ID of a prompt that the last message replaces. Its turn and all later ones are rewound. The message's own ID regenerates the answer.
	ReplacesMessageID *string `json:"replacesMessageId,omitzero"`
	// Confirms an edit or regeneration that undoes work in the workspace, or prompts from elsewhere. Otherwise it fails with `CONFLICT`.
	ConfirmRewind *bool `json:"confirmRewind,omitzero"`
}

// AgUIRunStarted: First event of a run.
type AgUIRunStarted struct {
	// Always `RUN_STARTED`.
	Type string `json:"type" zero:"RUN_STARTED"`
	// Name that the client gives to the conversation. It selects the session, unless the path has one.
	ThreadID string `json:"threadId"`
	// Name that the client gives to the run.
	RunID string `json:"runId"`
	// Version of AG-UI.
	ProtocolVersion string `json:"protocolVersion"`
	// Has the `sessionId`. Absent if the thread has no session yet.
	Metadata map[string]string `json:"metadata,omitzero"`
}

func (v *AgUIRunStarted) GetType() string { return v.Type }

// AgUIRunFinished: Last event of a run whose turn has completed, was stopped, or waits for the client.
type AgUIRunFinished struct {
	// Always `RUN_FINISHED`.
	Type string `json:"type" zero:"RUN_FINISHED"`
	// Name that the client gives to the conversation. It selects the session, unless the path has one.
	ThreadID string `json:"threadId"`
	// Name that the client gives to the run.
	RunID string `json:"runId"`
	// Reason why the run has ended.
	Outcome AgUIOutcome `json:"outcome"`
	// Has `turnId` and `stopReason` if the turn has completed.
	Result map[string]string `json:"result,omitzero"`
	// Tokens of the turn, if it has ended.
	Usage []AgUIUsage `json:"usage,omitzero"`
}

func (v *AgUIRunFinished) GetType() string { return v.Type }

// AgUIOutcome: Reason why an AG-UI run has ended.
type AgUIOutcome struct {
	// `cancelled` if the turn was stopped. Values: `success`, `interrupt`, `cancelled`.
	Type string `json:"type"`
	// With `interrupt`: the requests to answer in `resume`.
	Interrupts []AgUIInterrupt `json:"interrupts,omitzero"`
	// With `success`: calls of front-end tools whose results the turn waits for.
	PendingToolCallIDs []string `json:"pendingToolCallIds,omitzero"`
}

// AgUIInterrupt: A question or permission request that ends a run.
type AgUIInterrupt struct {
	// The `interruptId` of its answer.
	ID string `json:"id"`
	// `input_required` for a question; otherwise a permission request, with or without a tool call. Values: `input_required`, `tool_call`, `confirmation`.
	Reason string `json:"reason"`
	// The question, or the title of the request.
	Message string `json:"message"`
	// Tool call that needs the permission.
	ToolCallID *string `json:"toolCallId,omitzero"`
	// JSON Schema of the answer's `payload`.
	ResponseSchema map[string]any `json:"responseSchema" zero:"{}"`
	// Has the event of the session as `request`, with its options and previews.
	Metadata map[string]any `json:"metadata" zero:"{}"`
}

// AgUIUsage: Tokens of a turn.
type AgUIUsage struct {
	// Input tokens, including cached ones; 0 if the agent reported none.
	InputTokens int64 `json:"inputTokens"`
	// Output tokens, including those of the agent's reasoning; 0 if the agent reported none.
	OutputTokens int64 `json:"outputTokens"`
}

// AgUIRunError: Last event of a run whose turn has failed, or whose stream cannot continue.
type AgUIRunError struct {
	// Always `RUN_ERROR`.
	Type string `json:"type" zero:"RUN_ERROR"`
	// Error codes of the gateway: on `/ws`, over REST, on `/acp`, and for turns that fail. On `/acp`, `error.code` is the number
	// and `error.data.code` the name. Several names may share a number.
	Code ErrorCode `json:"code"`
	// Explanation for people.
	Message string `json:"message"`
	// Tokens of the turn, if it has ended.
	Usage []AgUIUsage `json:"usage,omitzero"`
}

func (v *AgUIRunError) GetType() string { return v.Type }

// AgUIMessagesSnapshot: The conversation, which replaces the client's messages.
type AgUIMessagesSnapshot struct {
	// Always `MESSAGES_SNAPSHOT`.
	Type string `json:"type" zero:"MESSAGES_SNAPSHOT"`
	// The newest messages, oldest first.
	Messages []AgUIMessage `json:"messages" zero:"[]"`
}

func (v *AgUIMessagesSnapshot) GetType() string { return v.Type }

// AgUITextMessageStart: Start of a message.
type AgUITextMessageStart struct {
	// Always `TEXT_MESSAGE_START`.
	Type string `json:"type" zero:"TEXT_MESSAGE_START"`
	// ID of the message.
	MessageID string `json:"messageId"`
	// Author of the message. Values: `user`, `assistant`.
	Role string `json:"role"`
}

func (v *AgUITextMessageStart) GetType() string { return v.Type }

// AgUITextMessageContent: A piece of a message.
type AgUITextMessageContent struct {
	// Always `TEXT_MESSAGE_CONTENT`.
	Type string `json:"type" zero:"TEXT_MESSAGE_CONTENT"`
	// ID of the message.
	MessageID string `json:"messageId"`
	// Text to append.
	Delta string `json:"delta"`
}

func (v *AgUITextMessageContent) GetType() string { return v.Type }

// AgUITextMessageEnd: End of a message.
type AgUITextMessageEnd struct {
	// Always `TEXT_MESSAGE_END`.
	Type string `json:"type" zero:"TEXT_MESSAGE_END"`
	// ID of the message.
	MessageID string `json:"messageId"`
}

func (v *AgUITextMessageEnd) GetType() string { return v.Type }

// AgUIReasoningStart: Start of the agent's reasoning.
type AgUIReasoningStart struct {
	// Always `REASONING_START`.
	Type string `json:"type" zero:"REASONING_START"`
	// ID of the message.
	MessageID string `json:"messageId"`
}

func (v *AgUIReasoningStart) GetType() string { return v.Type }

// AgUIReasoningMessageStart: Start of the message with the reasoning.
type AgUIReasoningMessageStart struct {
	// Always `REASONING_MESSAGE_START`.
	Type string `json:"type" zero:"REASONING_MESSAGE_START"`
	// ID of the message.
	MessageID string `json:"messageId"`
	// Always `reasoning`.
	Role string `json:"role" zero:"reasoning"`
}

func (v *AgUIReasoningMessageStart) GetType() string { return v.Type }

// AgUIReasoningMessageContent: A piece of the reasoning.
type AgUIReasoningMessageContent struct {
	// Always `REASONING_MESSAGE_CONTENT`.
	Type string `json:"type" zero:"REASONING_MESSAGE_CONTENT"`
	// ID of the message.
	MessageID string `json:"messageId"`
	// Text to append.
	Delta string `json:"delta"`
}

func (v *AgUIReasoningMessageContent) GetType() string { return v.Type }

// AgUIReasoningMessageEnd: End of the message with the reasoning.
type AgUIReasoningMessageEnd struct {
	// Always `REASONING_MESSAGE_END`.
	Type string `json:"type" zero:"REASONING_MESSAGE_END"`
	// ID of the message.
	MessageID string `json:"messageId"`
}

func (v *AgUIReasoningMessageEnd) GetType() string { return v.Type }

// AgUIReasoningEnd: End of the agent's reasoning.
type AgUIReasoningEnd struct {
	// Always `REASONING_END`.
	Type string `json:"type" zero:"REASONING_END"`
	// ID of the message.
	MessageID string `json:"messageId"`
}

func (v *AgUIReasoningEnd) GetType() string { return v.Type }

// AgUIToolCallStart: Start of a tool call.
type AgUIToolCallStart struct {
	// Always `TOOL_CALL_START`.
	Type string `json:"type" zero:"TOOL_CALL_START"`
	// ID of the tool call, unique in the thread.
	ToolCallID string `json:"toolCallId"`
	// Name of the tool.
	ToolCallName string `json:"toolCallName"`
	// ID of the message that holds the call.
	ParentMessageID string `json:"parentMessageId"`
}

func (v *AgUIToolCallStart) GetType() string { return v.Type }

// AgUIToolCallArgs: Input of a tool call.
type AgUIToolCallArgs struct {
	// Always `TOOL_CALL_ARGS`.
	Type string `json:"type" zero:"TOOL_CALL_ARGS"`
	// ID of the tool call, unique in the thread.
	ToolCallID string `json:"toolCallId"`
	// The whole input, as JSON.
	Delta string `json:"delta"`
}

func (v *AgUIToolCallArgs) GetType() string { return v.Type }

// AgUIToolCallEnd: End of the input of a tool call.
type AgUIToolCallEnd struct {
	// Always `TOOL_CALL_END`.
	Type string `json:"type" zero:"TOOL_CALL_END"`
	// ID of the tool call, unique in the thread.
	ToolCallID string `json:"toolCallId"`
}

func (v *AgUIToolCallEnd) GetType() string { return v.Type }

// AgUIToolCallResult: Result of a tool call.
type AgUIToolCallResult struct {
	// Always `TOOL_CALL_RESULT`.
	Type string `json:"type" zero:"TOOL_CALL_RESULT"`
	// ID of the message.
	MessageID string `json:"messageId"`
	// ID of the tool call, unique in the thread.
	ToolCallID string `json:"toolCallId"`
	// Always `tool`.
	Role string `json:"role" zero:"tool"`
	// Output of the tool, or its error.
	Content string `json:"content"`
	// Has `failed: true` if the tool has failed.
	Metadata map[string]any `json:"metadata,omitzero"`
}

func (v *AgUIToolCallResult) GetType() string { return v.Type }

// AgUICustom: An event of the session for which AG-UI has no type.
type AgUICustom struct {
	// Always `CUSTOM`.
	Type string `json:"type" zero:"CUSTOM"`
	// Type of the event.
	Name string `json:"name"`
	// The event.
	Value DurableEvent `json:"value"`
}

func (v *AgUICustom) GetType() string { return v.Type }

func (v *AgUICustom) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// AgUIRunIDs: Names of an AG-UI run. Its first and last event repeat them.
type AgUIRunIDs struct {
	// Name that the client gives to the conversation. It selects the session, unless the path has one.
	ThreadID string `json:"threadId"`
	// Name that the client gives to the run.
	RunID string `json:"runId"`
}

// MCPSendParams: Parameters of `POST /api/v1/mcp`.
type MCPSendParams struct {
	// Version of MCP that the client speaks.
	ProtocolVersion *string `header:"mcp-protocol-version"`
	// The `method` of the body, which clients repeat since version 2026-07-28.
	MCPMethod *string `header:"mcp-method"`
	// Name of the tool in the body, which clients repeat since version 2026-07-28.
	MCPName *string `header:"mcp-name"`
}

// MCPRequest: A JSON-RPC request or notification of the Model Context Protocol.
type MCPRequest struct {
	// Always `2.0`.
	Jsonrpc string `json:"jsonrpc" zero:"2.0"`
	// ID that the response repeats. Absent for a notification.
	ID any `json:"id,omitzero"`
	// Name of the method, such as `initialize`, `tools/list` or `tools/call`.
	Method string `json:"method"`
	// Parameters of the method.
	Params map[string]any `json:"params,omitzero"`
}

// MCPResponse: A JSON-RPC response of the Model Context Protocol.
type MCPResponse struct {
	// Always `2.0`.
	Jsonrpc string `json:"jsonrpc" zero:"2.0"`
	// ID of the request; null if it could not be read.
	ID any `json:"id"`
	// Result of the method. That of a tool that failed has `isError`, and the problem details as its content.
	Result map[string]any `json:"result,omitzero"`
	// Error of the protocol, with `code` and `message`.
	Error map[string]any `json:"error,omitzero"`
}

// PrivateSessionsListParams: Parameters of `GET /api/v1/private-sessions`.
type PrivateSessionsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// PrivateSessionPage: A page of private sessions, sorted by ID.
type PrivateSessionPage struct {
	// Items of this page.
	Items []PrivateSession `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// PrivateSession: A private session as administrators see it: without its name and its content.
//
// The tenant's setting `sessions.defaultVisibility` applies to new sessions that name no `visibility`. Over `/acp`, a client sets
// `visibility` in the `_meta` of `session/new`. While the configuration store is unavailable, the value that the gateway read last applies.
// If it has read none, new sessions are private. These sessions ignore the setting:
//
//   - Forks and imports of a private session, and imported logs and conversations of other products, are private.
//   - A direct message to the bot in Slack is private. Its thread shows nothing while its member lacks `session:read`.
//   - The session of a thread in Slack or Linear is visible to the tenant if the service confirms that the thread is public, and cannot become private while it does. Otherwise it is private, and each member who writes or clicks in the thread is added to its `members`.
//   - The session of an agent in a private room is private. If it becomes visible to the tenant, the next turn starts a new session.
//   - The session of an automation, or of an agent in a public room, is visible to the tenant. If it becomes private, a running turn publishes no answer or pull request, and the next one starts a new session.
//
// An API key sees what its member sees. Of a private session, webhooks get only `session.opened`, and the audit log omits the entries that
// have names or texts. Runs of automations in it show others only their status and cost. After it is deleted, administrators see its
// uploaded files under their IDs, so that they can delete them. The audit log has the type, size and hash of every upload.
//
// An attempt that was restricted separately gains no readers from its session until it is made visible to the tenant, but still loses them.
// When the session is deleted, or exported and imported, its attempts become independent sessions with the readers that they had.
type PrivateSession struct {
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	ID string `json:"id"`
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// True if the session is archived. It then accepts no turns.
	Archived bool `json:"archived"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
	// `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
	// keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
	UpdatedAt time.Time `json:"updatedAt"`
	// User who created the session.
	CreatedBy string `json:"createdBy"`
	// Users who are invited. Absent if there are none.
	Members []string `json:"members,omitzero"`
	// True for a private session whose creator sees it only if they are among `members`; absent otherwise. They were removed from the tenant,
	// or have lost access to the session `attemptOf`.
	ExcludesCreator *bool `json:"excludesCreator,omitzero"`
	// Total usage of a session. Failed turns are not included; `GET /api/v1/billing/usage` includes them.
	Usage SessionUsage `json:"usage"`
}

// TurnQueue: The queued turns of a session.
type TurnQueue struct {
	// At most `queuedTurns` turns, in the order in which they will run.
	Items []QueuedTurn `json:"items" zero:"[]"`
	// Absent unless the session is paused.
	Pause *SessionPause `json:"pause,omitzero"`
}

// QueuedTurnPatch: Request body for changing a queued turn. Omitted fields stay unchanged.
type QueuedTurnPatch struct {
	// New prompt.
	Text *string `json:"text,omitzero"`
	// New position in the queue, starting at 1. A position beyond the end moves the turn to the end.
	Position *int64 `json:"position,omitzero"`
}

// PauseEnd: Request body for ending a pause.
type PauseEnd struct {
	// Agent that takes over the files, with excerpts of the conversation as its summary. By default the agent stays.
	AgentType *string `json:"agentType,omitzero"`
}

// LimitChoice: A member's standing choice for the case that a usage limit of an agent pauses one of their turns.
//
// After a `switch`, the session keeps the other agent. It waits instead if that agent is at its own limit, or cannot take over. The choice
// also applies to a review's fixes in the member's own session.
type LimitChoice struct {
	// `wait`: continue when the limit resets. `ask`: continue only on request. `switch`: let another agent take over.
	Action string `json:"action"`
	// The agent that takes over. Required with `switch`, and not permitted otherwise.
	To *string `json:"to,omitzero"`
}

// AgentSettingsPatch: Request body for changing the settings of a session's agent. Omitted settings stay unchanged.
type AgentSettingsPatch struct {
	// ID of the new mode.
	ModeID *string `json:"modeId,omitzero"`
	// New values of options, by option ID.
	Options map[string]any `json:"options,omitzero"`
	// True to discard all values that were chosen for the session, and to restart the agent without them, before the other fields are
	// applied. Fails with `TURN_IN_PROGRESS` while a turn is running or queued.
	Reset *bool `json:"reset,omitzero"`
}

// SessionValueSet: Values of a session, which its agent can read. `config/*` on `/acp` accesses the same entries in the scope `session`.
type SessionValueSet struct {
	// Values of any JSON type. Each key is a `ConfigKey`, and the limit `configPatchKeys` applies to a request. In a request, null deletes a
	// key, and omitted keys stay unchanged.
	Values map[string]any `json:"values" zero:"{}"`
}

// SessionFilesListParams: Parameters of `GET /api/v1/sessions/{sessionId}/files`.
type SessionFilesListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Path of the folder, relative to the workspace. Empty for the workspace itself. Default: `""`.
	Path *string `query:"path"`
	// Number of folder levels to list. 1 lists only the direct entries of the folder. Default: `1`.
	Depth *int64 `query:"depth"`
}

// FilePage: A page of the files and folders in a workspace folder, sorted by path.
type FilePage struct {
	// Items of this page.
	Items []FileEntry `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// FileEntry: An entry of a folder.
type FileEntry struct {
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Type of the entry. Symlinks are not followed. Values: `file`, `directory`, `link`.
	Type string `json:"type"`
	// Size in bytes; 0 for a directory.
	Size int64 `json:"size"`
	// Time of the last modification.
	ModifiedAt time.Time `json:"modifiedAt"`
	// Newest stored version of the file. Absent if none is stored.
	Iteration *int64 `json:"iteration,omitzero"`
}

// SessionFilesFindParams: Parameters of `GET /api/v1/sessions/{sessionId}/files/matches`.
type SessionFilesFindParams struct {
	// Text to search for. If it is empty, the top entries come first. Default: `""`.
	Query *string `query:"query"`
}

// PathMatches: Results of a search by path.
type PathMatches struct {
	// Up to `pathMatches` relative paths, the best match first. Paths of folders end with `/`.
	Paths []string `json:"paths" zero:"[]"`
	// True if there are more than `searchedPaths` files and folders, so that some were not searched.
	Incomplete *bool `json:"incomplete,omitzero"`
}

// SessionFilesContentParams: Parameters of `GET /api/v1/sessions/{sessionId}/files/content`.
type SessionFilesContentParams struct {
	// Path of the file, relative to the workspace.
	Path string `query:"path"`
}

// FileContents: Content of a file.
type FileContents struct {
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Content of the file, encoded as given by `encoding`.
	Content string `json:"content"`
	// `utf8` for text, `base64` for everything else and for large text that JSON escapes would make longer than base64.
	Encoding string `json:"encoding"`
	// Size in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
	Hash string `json:"hash"`
	// The version, if this is a stored one.
	Iteration *int64 `json:"iteration,omitzero"`
}

// SessionFilesDownloadParams: Parameters of `GET /api/v1/sessions/{sessionId}/files/raw`.
type SessionFilesDownloadParams struct {
	// Path of the file, relative to the workspace.
	Path string `query:"path"`
}

// SessionFilesSaveParams: Parameters of `PUT /api/v1/sessions/{sessionId}/files/raw`.
type SessionFilesSaveParams struct {
	// Path of the file, relative to the workspace.
	Path string `query:"path"`
}

// SavedFile: A workspace file after it was saved.
type SavedFile struct {
	// Path of the file that was written. It differs from the requested path if that leads through a symlink.
	Path string `json:"path"`
	// Size in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
	Hash string `json:"hash"`
}

// SessionFilesHistoryParams: Parameters of `GET /api/v1/sessions/{sessionId}/files/history`.
type SessionFilesHistoryParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Path of the file, relative to the workspace.
	Path string `query:"path"`
}

// FileIterationPage: A page of the stored versions of a file, oldest first.
type FileIterationPage struct {
	// Items of this page.
	Items []FileIteration `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// FileIteration: A stored version of a file.
type FileIteration struct {
	// Version number of a file. Starts at 1, and increases by 1 whenever a turn or a user has changed the file.
	Iteration int64 `json:"iteration"`
	// Time at which the version was stored, in Unix milliseconds.
	Timestamp int64 `json:"timestamp"`
	// Size in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
	Hash string `json:"hash"`
}

// SessionFilesAtParams: Parameters of `GET /api/v1/sessions/{sessionId}/files/at/{iteration}`.
type SessionFilesAtParams struct {
	// Path of the file, relative to the workspace.
	Path string `query:"path"`
}

// SessionFolder: Location of a session's workspace.
type SessionFolder struct {
	// Absolute path of the workspace, for an editor on the gateway's machine. Null unless that is the caller's own, as it is for a single
	// gateway in development mode, and while the workspace does not exist.
	Path *string `json:"path"`
}

// SessionRewindsPreviewParams: Parameters of `GET /api/v1/sessions/{sessionId}/rewind`.
type SessionRewindsPreviewParams struct {
	// First turn to rewind.
	TurnID string `query:"turnId"`
}

// RewindPreview: Effects that a rewind would have on the workspace as it is now.
//
// The ignore rules from before the turn decide which folders are ignored. Such a folder gets its deleted files back, within `ignoredFiles`
// and `ignoredBytes`, and keeps its new ones.
//
// If a rewound turn has created a nested repository, its `.git`
// stays. Private files and folders get their permissions back, and files in read-only folders are restored like any others. A large file
// that was only moved is moved back. If the gateway is killed during a rewind, the next rewind completes it.
type RewindPreview struct {
	// Files that it would delete. `.git` is the repository that a rewound turn has created.
	Deleted AffectedFiles `json:"deleted"`
	// Files that would get their earlier content or mode, or be created again.
	Restored AffectedFiles `json:"restored"`
	// Files that would stay as they are, because their earlier state is unknown or not stored.
	//
	// These are:
	//
	//   - Files that had no version, because they were placed between turns, moved out of an ignored folder, unreadable, or beyond `workspaceFiles`.
	//   - Files that a turn has written in a folder which it no longer ignores.
	//   - Files of an ignored folder that were changed, or that were deleted and are too large. A path that ends with a slash is a folder with too many files, which was deleted wholly or in part.
	//   - Files that were written between turns, and that only a rewound turn has made git ignore.
	//   - Files that only the last turn has changed, if a crash of the gateway has ended that turn.
	//   - Files above 100 MiB that were changed or deleted. Other files of that size then stay too, because one of them may be an archive of it.
	//   - For turns whose `file_changed` events have no `earlier`: files that were ignored before the turn or are older than it, and all files if versions were skipped.
	Left AffectedFiles `json:"left"`
	// Commits that would no longer be checked out, newest first, at most `rewindPreviewCommits`.
	Commits []CommitSummary `json:"commits" zero:"[]"`
	// Commits of `commits` that were pushed or delivered. They stay where they went.
	//
	// The push of an agent is known only after the repository's mirror has fetched it.
	DeliveredCommits []string `json:"deliveredCommits" zero:"[]"`
	// Branch that would be checked out. Present if it is another one than now.
	Branch *string `json:"branch,omitzero"`
	// Number of turns before the given one that would be rewound too. Absent if there are none. See `turn_started`.
	EarlierTerminalTurns *int64 `json:"earlierTerminalTurns,omitzero"`
}

// AffectedFiles: Files that a rewind affects in one way.
type AffectedFiles struct {
	// Number of the files.
	Count int64 `json:"count"`
	// Their paths in alphabetical order, at most `rewindPreviewPaths`.
	Paths []string `json:"paths" zero:"[]"`
}

// CommitSummary: A commit of a session.
type CommitSummary struct {
	// Full hash of a commit or tree.
	Commit string `json:"commit"`
	// First line of its message.
	Subject string `json:"subject"`
}

// NewConversation: Request body for starting a new conversation in a session.
type NewConversation struct {
	// Summary that the agent receives in place of the earlier turns. By default it receives nothing of them.
	Summary *string `json:"summary,omitzero"`
	// Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
	// session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.
	//
	// The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
	// personal keys if others have directed it, or if its first agent takes none.
	AgentType *string `json:"agentType,omitzero"`
	// Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays.
	Settings *SettingValues `json:"settings,omitzero"`
}

// ConversationReference: A conversation that was started.
type ConversationReference struct {
	// `seq` of its `conversation.started`.
	Seq int64 `json:"seq"`
	// Agent type of the conversation.
	AgentType string `json:"agentType"`
}

// SummaryDraft: Proposed summary of a conversation.
type SummaryDraft struct {
	// The summary. Absent if there is nothing to summarize.
	Summary *string `json:"summary,omitzero"`
	// Origin of the summary: `agent` if the agent has written it, `plain` if it consists of excerpts of the latest messages.
	Source string `json:"source"`
	// Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft.
	Problem *DraftProblem `json:"problem,omitzero"`
}

// DraftProblem: Reason why a draft has plain texts.
type DraftProblem struct {
	// Error codes of the gateway: on `/ws`, over REST, on `/acp`, and for turns that fail. On `/acp`, `error.code` is the number
	// and `error.data.code` the name. Several names may share a number.
	Code ErrorCode `json:"code"`
	// Human-readable error message. Never contains a stack trace, a server path or a secret.
	Message string `json:"message"`
}

// NewSessionPreview: Request body for opening a preview. It has either `port` or `path`.
type NewSessionPreview struct {
	// Port of an HTTP server of the session. It does not have to listen yet.
	Port *int64 `json:"port,omitzero"`
	// With `port`: the path to which the link leads, with its query and fragment. By default `/`.
	Page *string `json:"page,omitzero"`
	// File to show, relative to the workspace. Its page can load the other files of the workspace, except for hidden ones.
	//
	// An address that ends with `/` leads to `index.html`. Symlinks that leave the workspace are not served.
	Path *string `json:"path,omitzero"`
}

// SessionPreview: A link to a preview.
type SessionPreview struct {
	// Opens the preview in a browser, once. Its host serves only this port of this session, or only its files.
	URL string `json:"url"`
	// Time until which the link can be opened.
	ExpiresAt time.Time `json:"expiresAt"`
}

// SessionProcessList: The processes of a session.
type SessionProcessList struct {
	// At most `sessionProcesses` processes, oldest first.
	Items []SessionProcess `json:"items" zero:"[]"`
	// Ports on which programs of the session listen, as in `ports.updated`. Absent if there are none.
	Ports []int64 `json:"ports,omitzero"`
	// Ports that the session cannot use, because other sessions that the caller can see listen on them. Only sessions without their own
	// network share ports. Absent if there are none, and unless one of the processes has a `command`.
	TakenPorts []TakenPort `json:"takenPorts,omitzero"`
}

// SessionProcess: A shell or command that runs on a terminal in the workspace of a session.
type SessionProcess struct {
	// ID of a process that the gateway runs for a session.
	ID string `json:"id"`
	// The command line. Absent for an interactive shell.
	Command *string `json:"command,omitzero"`
	// True for the terminal interface of the session's agent. Only the session's creator can use it.
	IsAgent *bool `json:"isAgent,omitzero"`
	// User who started it, or in whose turn the agent did.
	CreatedBy string `json:"createdBy"`
	// Time of its start.
	CreatedAt int64 `json:"createdAt"`
	// Absent while it runs. 128 and the number of the signal if one ended it; null if its terminal or sandbox was killed.
	ExitCode Nullable[int64] `json:"exitCode,omitzero"`
	// Reports of the sandbox about the network while it ran, oldest first: at most five rejected hosts, and one notice for all further
	// ones. The processes of a session share their network, so another one may be the cause.
	Notices []ProcessNotice `json:"notices,omitzero"`
}

// ProcessNotice: A notice of the sandbox in which a process runs.
type ProcessNotice struct {
	// Summary in plain text.
	Title string `json:"title"`
	// Details or advice in plain text.
	Description *string `json:"description,omitzero"`
	// Kind of a notice that the gateway itself adds, for clients that act on it. `HOST_NOT_PERMITTED`: the session's sandbox has rejected a
	// connection, and `description` explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
	// without `host` for all further ones. `NOT_IN_SANDBOX`: a program may have failed because the sandbox lacks a variable or a service of
	// the gateway's machine. `LEFT_OUT`: the agent works without files or commands of its repository, for lack of consent.
	Code *string `json:"code,omitzero"`
	// The destination of a rejected connection, as `host:port`.
	Host *string `json:"host,omitzero"`
	// True if members could permit `host` when it was rejected. The host grants of the session say whether the caller can do so now.
	IsGrantable *bool `json:"isGrantable,omitzero"`
}

// TakenPort: A port on which another session listens.
type TakenPort struct {
	// Number of a TCP port.
	Port int64 `json:"port"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
}

// NewSessionProcess: Request body for starting a process.
type NewSessionProcess struct {
	// Command for the shell, on one line. By default the shell is interactive.
	Command *string `json:"command,omitzero"`
	// Opens the terminal interface of the session's agent with its conversation, in place of `command`, or returns the one that is running.
	// Until it ends, turns fail with `INVALID_STATE`, and changes such as a rewind with `TURN_IN_PROGRESS`. The session then gets its turns.
	// Fails with `FORBIDDEN` unless the session's creator calls a single gateway in development mode from its machine, and with
	// `TURN_IN_PROGRESS` if a turn is running or queued. Fails with `INVALID_STATE` during a landing, with prices or restrictions, and for
	// agents other than Claude Code and Codex.
	//
	// After a rewind, a fork or an import, the agent receives the end of the conversation as text, and does not show it. Trusting the
	// folder in the agent does not bring back files that lack consent. The session gets only the names of pasted images. In an editor's
	// folder, it does not get a conversation that was started with `/clear` or `/new`. If the gateway is stopped or killed, the session gets
	// the turns after the next start. A paired device can neither open nor use this process.
	//
	// If a log of the agent cannot be read, the session also gets a failed turn, whose `turnId` is the ID of the process.
	IsAgent *bool `json:"isAgent,omitzero"`
	// Width of a terminal, in characters. Default: `80`.
	Columns *int64 `json:"columns,omitzero"`
	// Height of a terminal, in lines. Default: `24`.
	Rows *int64 `json:"rows,omitzero"`
}

// RepositoriesListParams: Parameters of `GET /api/v1/repositories`.
type RepositoriesListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// RepositoryPage: A page of repositories, newest first.
type RepositoryPage struct {
	// Items of this page.
	Items []Repository `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Repository: A git repository that sessions can begin with. The gateway keeps a mirror of it, from which each session gets its own clone.
type Repository struct {
	// ID of a registered repository, assigned by the gateway.
	ID string `json:"id"`
	// Display name of a repository.
	Name string `json:"name"`
	// Place of a repository.
	//
	//   - `folder`: a folder on the gateway's machine.
	//   - `git`: any server that serves git over HTTPS.
	//   - `github`, `gitlab`: a repository at that service, with pull requests and checks.
	//   - `gitea`: the same at Gitea or Forgejo.
	Kind RepositoryKind `json:"kind"`
	// Real path of the folder, or URL of the repository.
	Location string `json:"location"`
	// Credential of the tenant with the token for the server.
	Credential *string `json:"credential,omitzero"`
	// Web address of the folder's remote for which the gateway's user has agreed that pull requests use their own login.
	OwnLogin *string `json:"ownLogin,omitzero"`
	// Account of `gh` that the user has chosen for `ownLogin`. Absent if the active one is used.
	OwnLoginAccount *string `json:"ownLoginAccount,omitzero"`
	// False until somebody agrees that agents and git use the repository's own hooks, MCP servers and similar settings. Meanwhile only an
	// agent uses them in which the gateway's user has trusted the folder. Absent means true.
	//
	// Consent belongs to the project, which is recognized by its first commits. If the folder has another project, this becomes false, and the
	// trust that agents have recorded stops counting. The repository also loses its commands, `copyFiles`, `ownLogin`, `acceptedVersions`,
	// permission rules and permitted hosts.
	//
	// An agent in which the user has marked the folder as untrusted never uses them. OpenCode records no trust.
	//
	// Until then, git uses the user's global settings and hooks, but only the harmless settings of a folder's own `.git/config`. This has the
	// following effects:
	//
	//   - A push fails if the folder sets `core.sshCommand`, a credential helper, a proxy or a URL rewrite, because it could reach another server or use another account. The same holds for a remote that needs a helper such as `ext::`, or whose path is relative or inside the folder.
	//   - A commit, a push or an update fails if one of its hooks was left out, unless the request has `skipHooks`.
	//   - Signing fails if the folder names a signing program, unless the request has `skipSigning`.
	//   - A delivery by `merge` or `apply` fails if settings other than aliases, `hook.*` and `core.hooksPath` were left out. A branch can still be delivered.
	IsTrusted *bool `json:"isTrusted,omitzero"`
	// Versions of pull requests that people have accepted, newest first.
	AcceptedVersions []string `json:"acceptedVersions,omitzero"`
	// Command that runs in each new clone before its first turn, such as `npm ci`.
	SetupCommand *string `json:"setupCommand,omitzero"`
	// Ignored files of a folder that each new clone gets, such as `.env`.
	CopyFiles []string `json:"copyFiles,omitzero"`
	// Command that starts the application for a preview, such as `npm run dev`.
	RunCommand *string `json:"runCommand,omitzero"`
	// Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
	// copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
	FixCommand *string `json:"fixCommand,omitzero"`
	// Name of the branch of each new session. By default `diminuendo/{slug}-{id}`.
	BranchPattern *string `json:"branchPattern,omitzero"`
	// Command that runs the tests and exits with 0 if they pass, such as `npm test`.
	TestCommand *string `json:"testCommand,omitzero"`
	// Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`.
	TestPaths []string `json:"testPaths,omitzero"`
	// Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes.
	TestTimeLimitMs *int64 `json:"testTimeLimitMs,omitzero"`
	// Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
	// with `AGENT_UNAVAILABLE`.
	//
	// A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
	// least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
	// their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
	// to any worker that gets a free slot. Changed labels count from the next start of the agent.
	//
	// While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
	// terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
	// fail with `AGENT_UNAVAILABLE`.
	WorkerLabels []string `json:"workerLabels,omitzero"`
	// Filters of git without which the files of a repository may be committed. Otherwise, a commit, an update, a delivery, a push or a landing
	// fails with `INVALID_STATE` if it adds or changes a file whose filter the session cannot run. A filter that the session can run is used
	// all the same.
	UnneededFilters []string `json:"unneededFilters,omitzero"`
	// Present if finished work is reviewed automatically.
	AutoReview *AutoReview `json:"autoReview,omitzero"`
	// `mirroring` until the mirror is complete. Sessions can be created before. If it has `failed`, the next session tries again. Values: `mirroring`, `ready`, `failed`.
	State string `json:"state"`
	// Progress of mirroring in percent.
	Progress *int64 `json:"progress,omitzero"`
	// Reason why mirroring has failed. If the state is `ready`: why the mirror could not be brought up to date.
	Message *string `json:"message,omitzero"`
	// Branch that sessions begin from by default. Absent while it is unknown.
	DefaultBranch *string `json:"defaultBranch,omitzero"`
	// Number of files of a folder that differ from its HEAD or are untracked. Only present when a single repository is read.
	UncommittedFiles *int64 `json:"uncommittedFiles,omitzero"`
	// Paths of the first 100 of `uncommittedFiles`.
	UncommittedPaths []string `json:"uncommittedPaths,omitzero"`
	// User who registered the repository.
	CreatedBy string `json:"createdBy"`
	// Time of the registration.
	CreatedAt time.Time `json:"createdAt"`
}

// AutoReview: Settings by which a session is reviewed whenever a turn completes with new changes, and no other turn follows.
//
// No findings are sent if a person has continued the work meanwhile. Neither are they sent if only one person has directed the session and
// somebody else directs its reviewer, because that would direct an agent with the first person's accounts. Sessions of automations, rooms
// and integrations get a review but no rounds, and the turns of a comparison get neither. With `maxCost`, the author needs a price too.
type AutoReview struct {
	// Agent that reviews. It also reads the new code in the repairs of landings.
	AgentType string `json:"agentType"`
	// Number of times that reproduced findings go to the author without a person. If all are fixed while rounds remain, the work is reviewed
	// again. With 0, findings only wait for a person.
	MaxRounds int64 `json:"maxRounds"`
	// Credits that the reviews and fixes of one piece of work may cost together. Fails with `INVALID_MESSAGE` if the reviewer has no price.
	MaxCost *string `json:"maxCost,omitzero"`
}

// NewRepository: Request body for registering a repository.
type NewRepository struct {
	// See `RepositoryKind`. Values: `folder`, `git`, `github`, `gitlab`, `gitea`.
	Kind string `json:"kind"`
	// Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password.
	Location string `json:"location"`
	// Display name. By default the last part of `location`.
	Name *string `json:"name,omitzero"`
	// Credential of the tenant with the token for the server, or with `USER:PASSWORD`. The caller also needs `credential:manage`. Without it,
	// `github` uses the tenant's integration if that is for the same server.
	Credential *string `json:"credential,omitzero"`
	// Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default.
	IsTrusted *bool `json:"isTrusted,omitzero"`
	// Command that runs in each new clone before its first turn, such as `npm ci`.
	SetupCommand *string `json:"setupCommand,omitzero"`
	// Ignored files of a folder that each new clone gets, such as `.env`.
	CopyFiles []string `json:"copyFiles,omitzero"`
	// Command that starts the application for a preview, such as `npm run dev`.
	RunCommand *string `json:"runCommand,omitzero"`
	// Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
	// copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
	FixCommand *string `json:"fixCommand,omitzero"`
	// Name of the branch of each new session. By default `diminuendo/{slug}-{id}`.
	BranchPattern *string `json:"branchPattern,omitzero"`
	// Command that runs the tests and exits with 0 if they pass, such as `npm test`.
	TestCommand *string `json:"testCommand,omitzero"`
	// Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`.
	TestPaths []string `json:"testPaths,omitzero"`
	// Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes.
	TestTimeLimitMs *int64 `json:"testTimeLimitMs,omitzero"`
	// Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
	// with `AGENT_UNAVAILABLE`.
	//
	// A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
	// least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
	// their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
	// to any worker that gets a free slot. Changed labels count from the next start of the agent.
	//
	// While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
	// terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
	// fail with `AGENT_UNAVAILABLE`.
	WorkerLabels []string `json:"workerLabels,omitzero"`
	// Filters of git without which the files of a repository may be committed. Otherwise, a commit, an update, a delivery, a push or a landing
	// fails with `INVALID_STATE` if it adds or changes a file whose filter the session cannot run. A filter that the session can run is used
	// all the same.
	UnneededFilters []string `json:"unneededFilters,omitzero"`
}

// RepositoryPatch: Request body for changing a repository. Omitted fields stay unchanged, and null removes a field.
type RepositoryPatch struct {
	// New display name.
	Name *string `json:"name,omitzero"`
	// New path or URL, which is checked like that of a new repository of the same kind. Existing sessions then fetch from it, and push and
	// deliver to it. If the repository keeps a credential, the caller also needs `credential:manage`.
	//
	// If it has another project, or cannot be fetched within 5 seconds, the repository loses its consent as described for `isTrusted`. The
	// other fields of the request still apply.
	//
	// In existing clones, the last 20 former URLs lead to the new location too. The gateway keeps following a pull request if it has the same
	// number there.
	Location *string `json:"location,omitzero"`
	// New credential. The caller also needs `credential:manage`.
	Credential Nullable[string] `json:"credential,omitzero"`
	// Web address of a remote of the folder, such as `https://github.com/acme/shop`. It agrees that pull requests there use the token that the
	// gateway's user has in `gh`, `glab` or git's credential helper, until the remote or `location` changes. Null withdraws that. The caller
	// also needs `credential:manage`. Fails with `FORBIDDEN` outside of development mode.
	//
	// Set it also if the web address of the server differs from its SSH host. If the login of `glab` has expired, it gets one attempt to
	// refresh it. Without `ownLogin`, pull requests use the token of the GitHub integration, or of a registered repository at that server.
	OwnLogin Nullable[string] `json:"ownLogin,omitzero"`
	// Account of `gh` for the folder's pull requests, and for its pushes and fetches over HTTPS, at the host of `ownLogin`. Null selects the
	// active account. It requires `ownLogin` and the same rights, and ends with it. If the host denies a push or a pull request, the error has
	// a detail `may be NAME` for `/body/ownLoginAccount` for each other account.
	//
	// SSH keeps using the user's key, and the active account of `gh` does not change.
	OwnLoginAccount Nullable[string] `json:"ownLoginAccount,omitzero"`
	// New command for new clones, and for sessions in which none has succeeded.
	SetupCommand Nullable[string] `json:"setupCommand,omitzero"`
	// New list of ignored files for new clones. It may be empty.
	CopyFiles []string `json:"copyFiles,omitzero"`
	// New command that starts the application.
	RunCommand Nullable[string] `json:"runCommand,omitzero"`
	// New pattern for the branches of new sessions.
	BranchPattern Nullable[string] `json:"branchPattern,omitzero"`
	// New command that runs the tests.
	TestCommand Nullable[string] `json:"testCommand,omitzero"`
	// New command that updates lock files, formats code and runs generators. An open landing gets it with its next approval.
	FixCommand Nullable[string] `json:"fixCommand,omitzero"`
	// New patterns of test files. An empty list restores the default.
	TestPaths []string `json:"testPaths,omitzero"`
	// New time limit of a test run, in milliseconds.
	TestTimeLimitMs Nullable[int64] `json:"testTimeLimitMs,omitzero"`
	// New settings for automatic reviews, with all fields.
	AutoReview Nullable[AutoReview] `json:"autoReview,omitzero"`
	// New labels, which apply when a session next gets a worker. An empty list removes them.
	WorkerLabels []string `json:"workerLabels,omitzero"`
	// New names of the filters that files do not need. An empty list removes them.
	UnneededFilters []string `json:"unneededFilters,omitzero"`
	// The `hash` of a proposal that a person has accepted or dismissed. It changes no setting: to accept them, send them too.
	ReviewedSetup *string `json:"reviewedSetup,omitzero"`
	// Gives or withdraws the consent for the repository's own branches. False also withdraws that for all versions of pull requests.
	IsTrusted *bool `json:"isTrusted,omitzero"`
	// Versions from a `TrustRequest` that a person has accepted. They are added, and the repository keeps the newest 100.
	AcceptedVersions []string `json:"acceptedVersions,omitzero"`
}

// RepositoriesBranchesParams: Parameters of `GET /api/v1/repositories/{repositoryId}/branches`.
type RepositoriesBranchesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Whether to add the branches of a folder's remotes as last fetched, such as `origin/login`. Only development mode has them. Default: `false`.
	IncludeRemote *bool `query:"includeRemote"`
}

// RepositoryBranchPage: A page of branches, sorted by name.
type RepositoryBranchPage struct {
	// Items of this page.
	Items []RepositoryBranch `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// RepositoryBranch: A branch of a repository.
type RepositoryBranch struct {
	// Name of the branch.
	Name string `json:"name"`
	// Full hash of a commit or tree.
	Commit string `json:"commit"`
}

// RepositoryUpstream: Result of fetching the upstream of a folder.
type RepositoryUpstream struct {
	// Absent if the branch has none, outside of development mode, and for a repository that is not a folder.
	Upstream *UpstreamBranch `json:"upstream,omitzero"`
}

// RepositoriesFindFilesParams: Parameters of `GET /api/v1/repositories/{repositoryId}/files/matches`.
type RepositoriesFindFilesParams struct {
	// Text to search for. If it is empty, the top entries come first. Default: `""`.
	Query *string `query:"query"`
	// Branch or tag to search. By default the default branch.
	Ref *string `query:"ref"`
	// Whether to search the working files of a folder, with its untracked files. Fails with `INVALID_MESSAGE` for a URL, or with `ref`. Default: `false`.
	IncludeUncommitted *bool `query:"includeUncommitted"`
}

// FoldersListParams: Parameters of `GET /api/v1/folders`.
type FoldersListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Absolute path of the folder whose folders are listed. Without it, the tenant's roots are listed: none if it may register no folders.
	Path *string `query:"path"`
}

// FolderPage: A page of folders, sorted by path.
type FolderPage struct {
	// Items of this page.
	Items []Folder `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Folder: A folder on the gateway's machine.
type Folder struct {
	// Absolute path of the folder.
	Path string `json:"path"`
	// Whether it is the top folder of a git repository.
	IsRepository bool `json:"isRepository"`
}

// RepositorySetupsProposeParams: Parameters of `GET /api/v1/repositories/{repositoryId}/setup`.
type RepositorySetupsProposeParams struct {
	// Branch or tag to read, or at least 12 digits of a commit that the gateway has fetched, such as that of a pull request. By default the
	// working files of a folder, or the default branch of a URL.
	Ref *string `query:"ref"`
	// Omits `consent` if this agent needs none, for example because it already trusts the folder. By default all agents of the tenant count.
	AgentType *string `query:"agentType"`
}

// SetupProposal: Proposed settings of a repository. Nothing of them takes effect until a client saves it in the repository.
type SetupProposal struct {
	// The settings of `file`, else those that the lock files and scripts suggest. If a file of another tool lacks a setting, it is the saved
	// or the suggested one.
	Settings RepositorySetup `json:"settings"`
	// Alternatives to `settings`.
	Choices []SetupChoice `json:"choices" zero:"[]"`
	// The first of `diminuendo.json`, `.conductor/settings.toml`, `conductor.json`, `paseo.json` and `.worktreeinclude` that exists.
	//
	// `diminuendo.json` replaces all settings. From Conductor, the gateway uses the set-up and run scripts and `file_include_globs`, also
	// those of `settings.local.toml`. From Paseo, it uses `worktree.setup`, the services and the script `test`. `.worktreeinclude` names the
	// files to copy, also beside the files of these two tools. Their scripts get the `CONDUCTOR_` and `PASEO_` variables for paths, names and
	// the port. In a sandbox and outside of development mode, the root path in these variables has only the copied files.
	File *string `json:"file,omitzero"`
	// Reason why `file` is invalid, with the line and the column if they are known.
	Problem *string `json:"problem,omitzero"`
	// Sentences about the parts of the files that are not used.
	Notes []string `json:"notes" zero:"[]"`
	// Identifies the settings in `file`. Send it as `reviewedSetup` when a person has accepted or dismissed the proposal.
	Hash string `json:"hash"`
	// Whether to ask a person: `file` differs from the saved settings and from the last review, or there is a suggestion for a repository
	// without settings that nobody has reviewed.
	NeedsReview bool `json:"needsReview"`
	// Present if the repository is not trusted, and has files that start programs. Accepting them accepts none of `settings`.
	Consent *TrustRequest `json:"consent,omitzero"`
}

// RepositorySetup: Settings by which the clones of a repository are prepared, started and tested.
//
// The set-up command runs in bash, or in `sh` if there is no bash. If a turn is stopped during the command, the next turn runs it again.
// After a failure, it also runs again once somebody permits a host in that session. A session without a command gets the repository's new
// one when its agent next starts.
//
// The result of a single `npm ci` or `npm install` is saved, once for each user and repository. The command runs again after a day or a
// restart of the machine. It also runs again if a `package.json`, the lock file, an `.npmrc`, the variables of npm and Node.js, the version
// of Node.js or the sandbox's hosts differ. Nothing is saved if the command changes the lock file, installs a local archive, or writes the
// workspace's path into a package. Nothing is saved either in a session that is from a pull request, or has edited files or an open
// terminal.
//
// `copyFiles` copies at most 1,000 files and 100 MiB, and no symlink that leaves the folder. The copies stay out of commits and
// checkpoints.
type RepositorySetup struct {
	// Command that runs in each new clone before its first turn, such as `npm ci`.
	SetupCommand *string `json:"setupCommand,omitzero"`
	// Ignored files of a folder that each new clone gets, such as `.env`.
	CopyFiles []string `json:"copyFiles,omitzero"`
	// Command that starts the application for a preview, such as `npm run dev`.
	RunCommand *string `json:"runCommand,omitzero"`
	// Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
	// copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
	FixCommand *string `json:"fixCommand,omitzero"`
	// Name of the branch of each new session. By default `diminuendo/{slug}-{id}`.
	BranchPattern *string `json:"branchPattern,omitzero"`
	// Command that runs the tests and exits with 0 if they pass, such as `npm test`.
	TestCommand *string `json:"testCommand,omitzero"`
	// Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`.
	TestPaths []string `json:"testPaths,omitzero"`
	// Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes.
	TestTimeLimitMs *int64 `json:"testTimeLimitMs,omitzero"`
}

// SetupChoice: A package of a monorepo, or one of several applications in a file.
type SetupChoice struct {
	// Folder of the package, or name of the script.
	Name string `json:"name"`
	// The whole proposal for this choice.
	Settings RepositorySetup `json:"settings"`
}

// SetupFile: The saved settings of a repository as a file.
type SetupFile struct {
	// Path within the repository.
	Path string `json:"path"`
	// Text of the file, a `RepositoryFile`.
	Content string `json:"content"`
	// False if the repository has no working files, or if its present file has comments or unknown fields, which would be lost.
	IsWritten bool `json:"isWritten"`
}

// PermissionRulesListParams: Parameters of `GET /api/v1/me/permission-rules`.
type PermissionRulesListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// PermissionRulePage: A page of permission rules, newest first.
type PermissionRulePage struct {
	// Items of this page.
	Items []PermissionRule `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// PermissionRule: Something that a member has always allowed to an agent in a repository.
type PermissionRule struct {
	// ID of the rule.
	ID string `json:"id"`
	// ID of a registered repository, assigned by the gateway.
	RepositoryID string `json:"repositoryId"`
	// Name of the repository when the rule was created.
	RepositoryName string `json:"repositoryName"`
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Extent of a permission rule: `command` for exactly one command, `prefix` for the commands that begin with some words, `tool` for a tool,
	// skill or host, `call` for exactly one call of a tool.
	//
	// A prefix also allows its commands after a `cd` within the workspace, and before `head`, `tail`, `wc` or `grep`. It does not allow them
	// with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule.
	Scope PermissionRuleScope `json:"scope"`
	// The command, prefix, tool or call. `.` stands for the workspace.
	Pattern string `json:"pattern"`
	// Time of the answer.
	CreatedAt time.Time `json:"createdAt"`
}

// SessionHostGrantsReadParams: Parameters of `GET /api/v1/sessions/{sessionId}/host-grants`.
type SessionHostGrantsReadParams struct {
	// Limits the answer to this host.
	Host *string `query:"host"`
}

// SessionHostAccess: The host grants of a session, and the caller's means to add one.
type SessionHostAccess struct {
	// The grants of the session, then those of its repository, each oldest first.
	Grants []HostGrant `json:"grants" zero:"[]"`
	// The scopes in which the caller can permit the given host, or hosts in general.
	Scopes []HostGrantScope `json:"scopes" zero:"[]"`
	// The reason why `scopes` is empty, in plain text.
	Reason *string `json:"reason,omitzero"`
}

// HostGrant: A host that a member has permitted in sandboxes. It ends with the membership, and is neither forked nor exported.
type HostGrant struct {
	// ID of the grant.
	ID string `json:"id"`
	// One name or address with its port, such as `registry.example.com:443`.
	Host string `json:"host"`
	// Extent of a host grant: one session, or all sessions of a repository.
	Scope HostGrantScope `json:"scope"`
	// With the scope `repository`: its name when the host was permitted.
	RepositoryName *string `json:"repositoryName,omitzero"`
	// False while the operator's settings, or the restrictions of the session, exclude the host.
	IsActive bool `json:"isActive"`
	// The member who has permitted the host.
	CreatedBy string `json:"createdBy"`
	// Time at which the host was permitted.
	CreatedAt time.Time `json:"createdAt"`
}

// NewHostGrant: Request body for permitting a host.
type NewHostGrant struct {
	// One name or address with its port, such as `registry.example.com:443`.
	Host string `json:"host"`
	// Extent of a host grant: one session, or all sessions of a repository.
	Scope HostGrantScope `json:"scope"`
}

// HostGrantsListParams: Parameters of `GET /api/v1/host-grants`.
type HostGrantsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// HostGrantPage: A page of host grants, ordered by host.
type HostGrantPage struct {
	// Items of this page.
	Items []HostGrant `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// SessionChangesListParams: Parameters of `GET /api/v1/sessions/{sessionId}/changes`.
type SessionChangesListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// State that the files are compared with.
	//
	//   - `branch`: the merge base with the branch that the session began from. These are the changes of the session.
	//   - `push`: like `branch`, but before the `unpushed` commits. A push of all work would publish these changes.
	//   - `uncommitted`: HEAD.
	//   - `turn`: the start of the turn `turnId` is compared with its end.
	//   - `since`: the earlier `checkpoint`. Changes that an update from the base has brought are left out. Where they conflict with the checkpoint, the tree `from` has conflict markers, so that the changes show the resolution.
	//
	// Default: `"branch"`.
	Scope *string `query:"scope"`
	// The turn. Required for the scope `turn`, and rejected for others.
	TurnID *string `query:"turnId"`
	// The `checkpoint` of earlier changes. Required for the scope `since`, and rejected for others.
	Checkpoint *string `query:"checkpoint"`
	// If true, lines that differ only in whitespace are not counted. Their files are still listed. Default: `false`.
	IgnoreWhitespace *bool `query:"ignoreWhitespace"`
	// If false, the base is used as it was last fetched, which is faster. The scopes `uncommitted` and `turn` never fetch it. Default: `true`.
	Fetch *bool `query:"fetch"`
	// If false, uses the newest checkpoint, and reads no working file. The base is then fetched only if the session has commits beyond it. Default: `true`.
	TakeCheckpoint *bool `query:"takeCheckpoint"`
}

// ChangedFilePage: A page of the files that differ between two trees, sorted by path.
type ChangedFilePage struct {
	// Items of this page.
	Items []ChangedFile `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Tree before the changes.
	From string `json:"from"`
	// Tree with the changes. Unless the scope is `turn`, that of the working files, which a commit names.
	To string `json:"to"`
	// Size of the changes of all pages.
	Totals ChangeTotals `json:"totals"`
	// Checkpoint that has the tree `to`.
	Checkpoint string `json:"checkpoint"`
	// Commit that is checked out in that checkpoint; null if there is none yet.
	Head *string `json:"head"`
	// Branch that is checked out in that checkpoint. Absent if HEAD is detached.
	Branch *string `json:"branch,omitzero"`
	// Whether its working files differ from `head`.
	HasUncommitted bool `json:"hasUncommitted"`
	// True if all uncommitted changes are `personal`, and none is `edited`: the session's own work is committed. Absent otherwise.
	OnlyPersonalUncommitted *bool `json:"onlyPersonalUncommitted,omitzero"`
	// Files whose uncommitted changes the session began with, and that its agent has put into commits of the scope, at most 100. Commits
	// that were pushed do not count. Absent if there are none.
	CommittedPersonal []string `json:"committedPersonal,omitzero"`
	// Present on the first page of the scopes `branch` and `push` if a push would publish commits of the folder.
	Unpushed *UnpushedCommits `json:"unpushed,omitzero"`
	// Commits up to `head` that belong to the scope, newest first, at most 100. Empty for the scope `since`.
	Commits []CommitSummary `json:"commits" zero:"[]"`
	// Paths that the checkpoint does not contain. Absent if there are none.
	Skipped []SkippedPath `json:"skipped,omitzero"`
	// Reason why the changes may be outdated, for example a server that cannot be reached.
	//
	// If fetching the base fails or takes more than 22 seconds, the files are compared with the base as it was last fetched. The gateway
	// waits only 2 seconds if the session has no commits beyond the base. If the base was deleted, the files are compared with the default
	// branch. If it has no commit in common with the session, they are compared with the start of the session.
	Warning *string `json:"warning,omitzero"`
}

// ChangedFile: A file that differs between two trees.
type ChangedFile struct {
	// If the path is not UTF-8, its bytes above 127 are written as `\xNN`.
	Path string `json:"path"`
	// Earlier path of a renamed file.
	OldPath *string `json:"oldPath,omitzero"`
	// Kind of change. Values: `created`, `modified`, `deleted`, `renamed`.
	Change string `json:"change"`
	// Type of the file; for a deleted one, its earlier type. Values: `file`, `executable`, `link`, `submodule`.
	Mode string `json:"mode"`
	// Earlier type. Present if it has changed. Values: `file`, `executable`, `link`, `submodule`.
	OldMode *string `json:"oldMode,omitzero"`
	// Number of added lines; 0 for a binary file.
	Additions int64 `json:"additions"`
	// Number of deleted lines; 0 for a binary file.
	Deletions int64 `json:"deletions"`
	// Whether git treats the file as binary.
	Binary bool `json:"binary"`
	// Identifies the change of this path, so that a client can remember that it was viewed. It stays the same when the change is committed,
	// or other lines of the base change. In the scope `since`, it is that of the scope `branch` if that has the file.
	Fingerprint *string `json:"fingerprint,omitzero"`
	// True for a lock file or a generated file, whose lines a client may fold. Absent otherwise. The name decides, unless `.gitattributes`
	// has `linguist-generated`, `gitlab-generated` or `-diff`. Only the attributes of the session's base count, not those that it has changed.
	Generated *bool `json:"generated,omitzero"`
	// True if the working file differs from HEAD, so that a pull request would lack that part. Absent otherwise, and for a turn.
	Uncommitted *bool `json:"uncommitted,omitzero"`
	// True if the file is a git hook or configures hooks, and so may run on the machine of whoever checks it out. Absent otherwise.
	Hook *bool `json:"hook,omitzero"`
	// Present if the change is not, or not only, the work of the session. Absent for a turn, and once a user has committed the file.
	//
	//   - `included`: the session began with this uncommitted change of a user.
	//   - `edited`: the same, and the session has changed the file further.
	//   - `settings`: the file has an agent's local settings, such as `.claude/settings.local.json`.
	Personal *string `json:"personal,omitzero"`
}

// UnpushedCommits: Commits of a folder that a session builds on, and that the folder's remote lacked when it was last fetched. A push publishes them. Those
// that the session's last push has published do not count.
type UnpushedCommits struct {
	// Number of the commits.
	Count int64 `json:"count"`
	// The newest of them, at most 100.
	Commits []CommitSummary `json:"commits" zero:"[]"`
	// Files that they change, at most 100. The scope `push` has all of them.
	Paths []string `json:"paths" zero:"[]"`
}

// SessionChangesDiffParams: Parameters of `GET /api/v1/sessions/{sessionId}/changes/diff`.
type SessionChangesDiffParams struct {
	// Tree before the changes.
	From string `query:"from"`
	// Tree with the changes.
	To string `query:"to"`
	// Path of the file.
	Path string `query:"path"`
	// Earlier path of a renamed file.
	OldPath *string `query:"oldPath"`
	// If true, lines that differ only in whitespace count as unchanged, and have their new text. Default: `false`.
	IgnoreWhitespace *bool `query:"ignoreWhitespace"`
}

// FileDiff: The difference of one file.
type FileDiff struct {
	// Empty if the file is binary or too large.
	Hunks []DiffHunk `json:"hunks" zero:"[]"`
	// Whether git treats the file as binary.
	Binary bool `json:"binary"`
	// True if a version exceeds `fileBytes` or `diffLines`. Absent otherwise.
	TooLarge *bool `json:"tooLarge,omitzero"`
	// Earlier text. Absent if the file did not exist, is binary or is too large.
	OldContent *string `json:"oldContent,omitzero"`
	// New text. Absent if the file was deleted, is binary or is too large.
	NewContent *string `json:"newContent,omitzero"`
	// Encoding in which lines that are not UTF-8 were read. It keeps all bytes distinct, but may show wrong characters. Absent for UTF-8. Values: `ISO-8859-1`.
	AssumedEncoding *string `json:"assumedEncoding,omitzero"`
}

// DiffHunk: Changed lines of a file, with the lines around them.
type DiffHunk struct {
	// Number of its first line in the earlier file.
	OldStart int64 `json:"oldStart"`
	// Number of its lines in the earlier file.
	OldLines int64 `json:"oldLines"`
	// Number of its first line in the new file.
	NewStart int64 `json:"newStart"`
	// Number of its lines in the new file.
	NewLines int64 `json:"newLines"`
	// Lines as in a unified diff: each begins with a space, `+`, `-` or a backslash, and has no line feed.
	Lines []string `json:"lines" zero:"[]"`
}

// SessionChangesPatchParams: Parameters of `GET /api/v1/sessions/{sessionId}/changes/patch`.
type SessionChangesPatchParams struct {
	// Tree before the changes.
	From string `query:"from"`
	// Tree with the changes.
	To string `query:"to"`
	// If true, lines that differ only in whitespace count as unchanged. Such a patch is for reading, and may not apply. Default: `false`.
	IgnoreWhitespace *bool `query:"ignoreWhitespace"`
}

// NewCommit: Request body for committing files of the workspace.
type NewCommit struct {
	// Message of the commit.
	Message string `json:"message"`
	// Tree of the working files that was reviewed: `to` of the changes.
	Tree string `json:"tree"`
	// Files with uncommitted changes to commit. By default all but the `personal` ones. A renamed file needs both of its paths.
	Paths []string `json:"paths,omitzero"`
	// Whether a commit without `paths` leaves all `personal` files uncommitted, as it does by default. If false, it leaves out only an agent's
	// local settings. True fails with `INVALID_MESSAGE` together with `paths`.
	OmitPersonal *bool `json:"omitPersonal,omitzero"`
	// If true, no hook runs.
	SkipHooks *bool `json:"skipHooks,omitzero"`
	// If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
	SkipSigning *bool `json:"skipSigning,omitzero"`
}

// CommitReceipt: Result of committing.
type CommitReceipt struct {
	// Full hash of a commit or tree.
	Commit string `json:"commit"`
	// Tree of the commit.
	Tree string `json:"tree"`
	// Tree that was to be committed. Present if a hook has changed the commit: review the difference before delivering it.
	ExpectedTree *string `json:"expectedTree,omitzero"`
	// The `personal` files that a commit without `paths` has left uncommitted, at most 100. Absent if there are none.
	Omitted []string `json:"omitted,omitzero"`
}

// NewDelivery: Request body for bringing work into the folder of a repository.
type NewDelivery struct {
	// A commit of the session. For `apply` it can also be a checkpoint.
	Commit string `json:"commit"`
	// Way of the delivery. Default: `"branch"`.
	How *DeliveryKind `json:"how,omitzero"`
	// For `branch`: the commit of the folder's branch that may be replaced although `commit` does not contain it.
	Replaces *string `json:"replaces,omitzero"`
	// For `merge`: the commit at which the folder's branch must be, for example the tested one. Otherwise the delivery fails with `CONFLICT`.
	ExpectedBase *string `json:"expectedBase,omitzero"`
	// If true, no hook runs.
	SkipHooks *bool `json:"skipHooks,omitzero"`
	// If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
	SkipSigning *bool `json:"skipSigning,omitzero"`
}

// DeliveryReceipt: Result of a delivery.
type DeliveryReceipt struct {
	// Way in which work gets into the folder of a repository.
	//
	//   - `branch`: the folder gets the session's branch. Its files and its HEAD stay unchanged.
	//   - `merge`: the commit is merged into the branch that is checked out.
	//   - `apply`: the difference since the session began is applied to the working files, without a commit.
	How DeliveryKind `json:"how"`
	// Branch of the folder that has the work now. Absent for `apply`.
	Branch *string `json:"branch,omitzero"`
	// Newest commit of that branch. Absent for `apply`.
	Commit *string `json:"commit,omitzero"`
	// True if the folder already had the work, so that nothing has changed. Absent otherwise.
	Unchanged *bool `json:"unchanged,omitzero"`
	// Warning that the session's pull request stays open, or that the hook `post-merge` did not run or has failed. The merge is complete.
	Warning *string `json:"warning,omitzero"`
}

// NewDraft: Request body for drafting the texts of a commit and of a pull request.
type NewDraft struct {
	// If true, no agent is asked, and the response comes at once: with an earlier draft of the same state, or else with plain texts. Default: `false`.
	Plain *bool `json:"plain,omitzero"`
	// Files with uncommitted changes that the commit will have. By default all but the `personal` ones that the session has not edited.
	Paths []string `json:"paths,omitzero"`
}

// Draft: Texts for the work of a session, to be edited and then sent with a commit or a pull request.
//
// They can quote strangers, so mentions get an invisible space, and a name like `@types/node` becomes code.
// In the message and the title, `closes #1` becomes `closes (#1)`, and
// `[skip ci]` becomes `(skip ci)`.
type Draft struct {
	// Message for a commit of the uncommitted changes.
	Message string `json:"message"`
	// Title for a pull request with all changes of the session.
	Title string `json:"title"`
	// Its description in Markdown, which follows the repository's template. It ends with the findings that reviews have reproduced.
	Body string `json:"body"`
	// `agent` if a model has written the texts; `plain` if the gateway has derived them from names, commits and files.
	Source string `json:"source"`
	// Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft.
	Problem *DraftProblem `json:"problem,omitzero"`
}

// SessionBranchReadParams: Parameters of `GET /api/v1/sessions/{sessionId}/branch`.
type SessionBranchReadParams struct {
	// If true, fetches now, and waits up to 20 seconds. Otherwise a server is asked once a minute, and after a failure once in ten. Default: `false`.
	Fetch *bool `query:"fetch"`
	// If false, uses the newest checkpoint, and reads no working file. Default: `true`.
	TakeCheckpoint *bool `query:"takeCheckpoint"`
}

// BranchState: The state of a session's branch. A session that began without a repository has none of the comparisons.
type BranchState struct {
	// Commit that is checked out; null if there is none yet.
	Head *string `json:"head"`
	// The branch that the work goes to: the base of the open pull request, else the branch that the session began from. For a folder in
	// development mode, that of its remote if the remote has it.
	Base *BranchComparison `json:"base,omitzero"`
	// Name of a base that no longer exists. `base` is then the default branch.
	MissingBase *string `json:"missingBase,omitzero"`
	// The branch that is checked out in the folder, which a delivery merges into. Absent if it is at the commit of `base`.
	Folder *BranchComparison `json:"folder,omitzero"`
	// The session's branch at the server. Commits that the session has rebased do not count as `behind`.
	Pushed *BranchComparison `json:"pushed,omitzero"`
	// Whether the session's branch at the server contains `head`.
	IsPushed bool `json:"isPushed"`
	// An operation of git that has stopped halfway in a workspace.
	Operation *UnfinishedOperation `json:"operation,omitzero"`
	// Default of an update: `rebase` if the user's git has `pull.rebase` in the folder, in development mode; otherwise `merge`.
	Method UpdateMethod `json:"method"`
	// True if a fetch is still running, so that a later request may have a newer state. Absent otherwise.
	IsFetching *bool `json:"isFetching,omitzero"`
	// Reason why the state may be outdated, for example a server that cannot be reached.
	Warning *string `json:"warning,omitzero"`
}

// BranchComparison: HEAD of a session, compared with another branch.
type BranchComparison struct {
	// Name of the other branch, or of a tag.
	Name string `json:"name"`
	// Remote of the folder that has it. Absent for a branch of the repository itself.
	Remote *string `json:"remote,omitzero"`
	// Its newest commit.
	Commit string `json:"commit"`
	// Number of the session's commits that it lacks.
	Ahead int64 `json:"ahead"`
	// Number of its commits that the session lacks.
	Behind int64 `json:"behind"`
	// Files that a merge would conflict in, committed or not, at most 100. Absent if git is too old to find that out: before 2.38.
	Conflicts []string `json:"conflicts,omitzero"`
}

// UnfinishedOperation: An operation of git that has stopped halfway in a workspace.
type UnfinishedOperation struct {
	// Name of the operation; `uncommitted` if only uncommitted changes have conflicts. Values: `merge`, `rebase`, `cherry-pick`, `revert`, `uncommitted`.
	Kind string `json:"kind"`
	// Files whose conflicts are not marked as resolved, at most 100.
	Conflicts []string `json:"conflicts" zero:"[]"`
	// Whether some of them contain conflict markers, so that the operation cannot continue.
	HasMarkers bool `json:"hasMarkers"`
	// Whether the state before the operation is known.
	CanAbort bool `json:"canAbort"`
	// Text of a turn that asks the agent to complete the operation.
	Prompt string `json:"prompt"`
}

// NewBranchUpdate: Request body for updating a session's branch.
type NewBranchUpdate struct {
	// `continue` and `abort` end the unfinished operation. They fail with `INVALID_MESSAGE` together with `from` or `method`. Aborting an
	// update drops later edits only in the files that had conflicts, and fails if others are in the way.
	//
	// Values: `start`, `continue`, `abort`. Default: `"start"`.
	Action *string `json:"action,omitzero"`
	// The comparison of the branch's state whose commits the session gets. By default `base`. Values: `base`, `folder`, `pushed`.
	From *string `json:"from,omitzero"`
	// By default that of the branch's state. For `pushed`, the gateway uses the other way if this one would duplicate commits.
	Method *UpdateMethod `json:"method,omitzero"`
	// If true, no hook runs.
	SkipHooks *bool `json:"skipHooks,omitzero"`
	// If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
	SkipSigning *bool `json:"skipSigning,omitzero"`
}

// BranchUpdateReceipt: Result of updating a session's branch.
type BranchUpdateReceipt struct {
	// State of the workspace.
	//
	//   - `updated`: it has the commits, and its uncommitted changes.
	//   - `unchanged`: it already had them.
	//   - `conflicts`: the update is unfinished, and files have conflicts.
	//   - `needs_agent`: nothing has changed, because the gateway cannot do this update, for example a rebase whose commits conflict.
	//   - `aborted`: the unfinished operation was undone.
	Outcome string `json:"outcome"`
	// Commit that is checked out now.
	Head string `json:"head"`
	// Files that conflict or are in the way, at most 100.
	Conflicts []string `json:"conflicts" zero:"[]"`
	// Text of a turn that asks the agent to do the rest, such as resolving conflicts or updating submodules. Absent if nothing is left.
	Prompt *string `json:"prompt,omitzero"`
	// A step that has failed or is left, for example a fetch or the hook `post-merge`.
	Warning *string `json:"warning,omitzero"`
}

// NewDiscard: Request body for discarding the changes of a file.
type NewDiscard struct {
	// Tree before the changes: `from` of a review.
	From string `json:"from"`
	// Tree with the changes: `to` of that review.
	To string `json:"to"`
	// Path of the file.
	Path string `json:"path"`
	// Earlier path of a renamed file. Without `hunk`, the file returns there.
	OldPath *string `json:"oldPath,omitzero"`
	// The only hunk to discard, as the difference of the file has it. By default all of them, and a change of the file's mode.
	Hunk *HunkRange `json:"hunk,omitzero"`
	// Whether `hunk` is from a difference that ignores whitespace. Changes that it has hidden then stay. Only allowed with `hunk`. Default: `false`.
	IgnoreWhitespace *bool `json:"ignoreWhitespace,omitzero"`
}

// DiscardReceipt: Result of discarding changes.
type DiscardReceipt struct {
	// ID of a discard, assigned by the gateway.
	DiscardID string `json:"discardId"`
}

// NewUndo: Request body for undoing a discard.
type NewUndo struct {
	// If true, later edits of the file that are in the way are discarded first. That is a further discard, which can be undone. Default: `false`.
	Overwrite *bool `json:"overwrite,omitzero"`
}

// DeliveryWays: The ways in which the work of a session can leave its workspace.
type DeliveryWays struct {
	// The possible ways, the most useful one first: `pull_request`, `push`, or a `DeliveryKind`. Empty if the session began without a
	// repository, works in place, or can no longer use its repository.
	//
	// Values: `pull_request`, `push`, `merge`, `branch`, `apply`.
	Ways []string `json:"ways" zero:"[]"`
	// Present if a pull request needs the user's own login: the URL to set as `ownLogin` of the repository once they have agreed.
	OwnLogin *string `json:"ownLogin,omitzero"`
	// The ways in which the work can land, with the default first. Absent if there is none. All but `pull_request` need `testCommand`.
	LandingWays []LandingWay `json:"landingWays,omitzero"`
	// The test command of the repository. Absent if it has none.
	TestCommand *string `json:"testCommand,omitzero"`
}

// NewPush: Request body for pushing a commit.
type NewPush struct {
	// A commit of the session.
	Commit string `json:"commit"`
	// The commit of the branch at the server that may be replaced although `commit` does not contain it.
	Replaces *string `json:"replaces,omitzero"`
	// If true, no hook runs.
	SkipHooks *bool `json:"skipHooks,omitzero"`
	// If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
	SkipSigning *bool `json:"skipSigning,omitzero"`
	// If true, pushes to `source.head` instead of the session's own branch. Fails with `INVALID_MESSAGE` if the session has none. Default: `false`.
	PushBack *bool `json:"pushBack,omitzero"`
}

// PushReceipt: Result of a push.
type PushReceipt struct {
	// The commit of the request, or its signed copy.
	Commit string `json:"commit"`
	// Branch at the server that has the commit.
	Branch string `json:"branch"`
}

// PullRequestProposal: Request body for creating or updating the pull request of a session.
type PullRequestProposal struct {
	// A commit of the session.
	Commit string `json:"commit"`
	// The commit of the branch at the server that may be replaced although `commit` does not contain it.
	Replaces *string `json:"replaces,omitzero"`
	// If true, no hook runs.
	SkipHooks *bool `json:"skipHooks,omitzero"`
	// If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
	SkipSigning *bool `json:"skipSigning,omitzero"`
	// Title of an issue or pull request.
	Title string `json:"title"`
	// Text in Markdown. Unchanged if it is omitted.
	Body *string `json:"body,omitzero"`
	// Branch that the changes are for. By default the one that the session began from. Unchanged if it is omitted.
	Base *string `json:"base,omitzero"`
	// Whether it is not ready for review yet. Unchanged if it is omitted.
	Draft *bool `json:"draft,omitzero"`
}

// PullRequestFeedback: Reviewers' comments and failed checks of a pull request. Other people have written all their texts.
//
// Comments that the token cannot read are left out. A reviewer's reply makes a thread new again.
type PullRequestFeedback struct {
	// The threads, including resolved ones.
	Threads []PullRequestThread `json:"threads" zero:"[]"`
	// Failed checks of the newest commit. At most 10 have a `log`.
	Checks []FailedCheck `json:"checks" zero:"[]"`
}

// PullRequestThread: A comment on lines with its replies, the text of a review, or a comment on the whole pull request.
type PullRequestThread struct {
	// ID of a thread or failed check of a pull request. It changes with the content, for example with a reply.
	ID string `json:"id"`
	//   - `new`: it waits to be sent to the agent.
	//   - `sent`: the agent has received it, except for later answers of the pull request's author or through the gateway.
	//   - `resolved`: somebody has resolved it, or dismissed the review.
	//   - `note`: it is sent only on request. That applies to an approval, a general comment of a bot, an answer of the pull request's author or through the gateway, and comments before an approval, unless their writer still requests changes.
	Status string `json:"status"`
	// Result of the review whose text this is. Absent for other threads. Values: `approved`, `changesRequested`.
	Review *string `json:"review,omitzero"`
	// File that it is about. Absent if it is about the whole pull request.
	Path *string `json:"path,omitzero"`
	// Last line that it is about: in the newest commit of the pull request if the gateway finds it there, else as the server reports it.
	Line *int64 `json:"line,omitzero"`
	// First line of a range.
	StartLine *int64 `json:"startLine,omitzero"`
	// Version of the file that the lines are counted in: `old` is that of the base. Present with `line`. Values: `old`, `new`.
	Side *string `json:"side,omitzero"`
	// Start of the text that `line` had when the thread began. Absent if it is unknown.
	Quote *string `json:"quote,omitzero"`
	// True if the line has changed since. Absent otherwise.
	Outdated *bool `json:"outdated,omitzero"`
	// True if it is open, and the gateway can resolve it. Absent otherwise.
	CanResolve *bool `json:"canResolve,omitzero"`
	// Page of the thread.
	URL *string `json:"url,omitzero"`
	// The comments, oldest first.
	Comments []PullRequestComment `json:"comments" zero:"[]"`
}

// PullRequestComment: A comment on a pull request.
type PullRequestComment struct {
	// Name of the account at the server.
	Author string `json:"author"`
	// True if the account is that of a program. Absent otherwise.
	IsBot *bool `json:"isBot,omitzero"`
	// Text in Markdown, without HTML comments. The middle of a very long one is omitted.
	Body string `json:"body"`
}

// FailedCheck: A failed check of a pull request.
type FailedCheck struct {
	// ID of a thread or failed check of a pull request. It changes with the content, for example with a reply.
	ID string `json:"id"`
	// Name of the check.
	Name string `json:"name"`
	// Whether the agent has received it. Values: `new`, `sent`.
	Status string `json:"status"`
	// Page with the details.
	URL *string `json:"url,omitzero"`
	// Its annotations, followed by the lines of its log around the failure or else by its description. Colours and recognizable secrets are
	// removed. Absent if the gateway can read none of these.
	Log *string `json:"log,omitzero"`
}

// FeedbackSelection: Request body for sending feedback to the agent.
type FeedbackSelection struct {
	// Threads and checks to send, whatever their status. By default those that are `new`.
	IDs []string `json:"ids,omitzero"`
}

// PullRequestMerge: Request body for merging the pull request of a session.
type PullRequestMerge struct {
	// The commit that the caller has reviewed, which must be the newest of the pull request.
	Commit string `json:"commit"`
	// One of `merge.methods` of the pull request; by default the first.
	Method *MergeMethod `json:"method,omitzero"`
	// If true and the server does not allow the merge yet, turns on its automatic merge. That requires `merge.autoMerge`. The next push of
	// the session to the branch turns it off. So does a rewind that undoes a pushed commit, which fails with `CONFLICT` if it stays on.
	// Removing the member does not: their approval of the commit stands, as in a merge queue.
	//
	// Default: `false`.
	Auto *bool `json:"auto,omitzero"`
}

// ThreadReply: Request body for replying to a thread. It needs `body`, `resolve` or both.
type ThreadReply struct {
	// ID of a thread or failed check of a pull request. It changes with the content, for example with a reply.
	ThreadID string `json:"threadId"`
	// Text in Markdown. A reply to a comment on the whole pull request may become a separate comment.
	Body *string `json:"body,omitzero"`
	// If true, also resolves the thread, which must have `canResolve`. Default: `false`.
	Resolve *bool `json:"resolve,omitzero"`
}

// ReviewerSelection: Request body for requesting a review.
type ReviewerSelection struct {
	// People and teams to ask. Somebody who has reviewed already is asked again.
	Reviewers []string `json:"reviewers" zero:"[]"`
}

// CheckSelection: Request body for running checks again.
type CheckSelection struct {
	// Names of the checks. By default all that have `canRerun`.
	Names []string `json:"names,omitzero"`
}

// BranchName: The name of a session's branch.
type BranchName struct {
	// Name under which the session's work is pushed, proposed and delivered.
	Name string `json:"name"`
}

// NewComparison: Request body for starting a comparison.
type NewComparison struct {
	// Text of the prompt.
	Text string `json:"text"`
	// Files sent with the text.
	Attachments []Attachment `json:"attachments,omitzero"`
	// Sequence number of the last event that the attempts begin with. By default, they begin with the whole log.
	Seq *int64 `json:"seq,omitzero"`
	// Attempts to start. An agent may occur several times.
	Attempts []NewAttempt `json:"attempts" zero:"[]"`
	// Policy for the agents' permission requests, as in `TurnRequest`. Values: `ask`, `allow`, `reject`. Default: `"ask"`.
	Permissions *string `json:"permissions,omitzero"`
}

func (v *NewComparison) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// NewAttempt: Agent and settings of an attempt to start.
type NewAttempt struct {
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Mode, model and other options of the agent, as in `NewSession`.
	Settings *SettingValues `json:"settings,omitzero"`
	// Display name of the attempt. By default it is named after its agent.
	Name *string `json:"name,omitzero"`
}

// Comparison: Attempts at one task, with the results of each attempt's code on the existing tests and on the tests of every attempt.
type Comparison struct {
	// ID of a comparison, assigned by the gateway.
	ID string `json:"id"`
	// Session that the attempts were forked from. The comparison is visible to those who can see this session.
	SessionID string `json:"sessionId"`
	// Display name of the comparison.
	Name string `json:"name"`
	// Prompt that every attempt received.
	Text string `json:"text"`
	// State of a comparison.
	//
	//   - `running`: at least one attempt has not ended.
	//   - `testing`: all attempts have ended, and test runs remain.
	//   - `ready`: the results are complete.
	//   - `stopped`: a user has stopped it.
	//   - `kept`: a user has kept one attempt.
	State ComparisonState `json:"state"`
	// True while an attempt is `waiting`.
	NeedsPerson *bool `json:"needsPerson,omitzero"`
	// Number of the round that the results belong to. Feedback and retesting each begin a new one.
	Round int64 `json:"round"`
	// Registered repository of the session.
	RepositoryID *string `json:"repositoryId,omitzero"`
	// Test command of this round. Without one, only changes and cost are compared.
	TestCommand *string `json:"testCommand,omitzero"`
	// Advice for people, such as how to add a test command.
	Hint *string `json:"hint,omitzero"`
	// Session of the attempt that was kept.
	KeptSessionID *string `json:"keptSessionId,omitzero"`
	// User who started the comparison.
	CreatedBy string `json:"createdBy"`
	// Time of the start.
	CreatedAt time.Time `json:"createdAt"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
	// The code before the task.
	Base ComparisonBase `json:"base"`
	// The attempts, in the order of the request.
	Attempts []Attempt `json:"attempts" zero:"[]"`
}

// ComparisonBase: The code before the task.
type ComparisonBase struct {
	// Runs of that code, one for each set of tests.
	Tests []TestRun `json:"tests" zero:"[]"`
}

// TestRun: One run of the test command, on one combination of code and tests.
//
// Runs share the result of the set-up command, unless they differ in a file that it has read. They also share the tenant's downloads of
// npm, pnpm and pip. Before a run reuses a workspace, all changes of the previous run are undone, also in dependencies, `.git` and the home
// folder.
//
// A combination that passes runs once. One that fails runs twice, and up to six times if that fits into ten seconds and the runner names
// its failed tests. A missing name counts as `failed` instead of `incompatible` if it only reads as `undefined`, or if the output is too
// long to be stored whole.
type TestRun struct {
	// ID of a test run, unique within its comparison.
	ID string `json:"id"`
	// Origin of the tests: `base` for the existing ones, or the session ID of an attempt.
	Of string `json:"of"`
	// Status of a test run.
	//
	//   - `pending`, `running`: it has not ended.
	//   - `passed`, `failed`: the result of the test command.
	//   - `incompatible`: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
	//   - `timed_out`: the command exceeded the repository's `testTimeLimitMs`.
	//   - `error`: the command could not run, for example because the set-up failed, or its failure did not repeat.
	//   - `cancelled`: it was stopped, or one of its attempts did not complete.
	Status TestRunStatus `json:"status"`
	// Whether the tests passed. Null unless `status` is `passed` or `failed`.
	Passed *bool `json:"passed"`
	// Names that the tests use and the code does not have.
	MissingNames []string `json:"missingNames,omitzero"`
	// Exit code of the command. Absent if it did not exit by itself.
	ExitCode *int64 `json:"exitCode,omitzero"`
	// Duration of the command in milliseconds.
	DurationMs *int64 `json:"durationMs,omitzero"`
	// Present if the status is `error` because the machine or the set-up has kept the tests from giving a result.
	Cause *TestRunCause `json:"cause,omitzero"`
	// Reason why the run has no result.
	Message *string `json:"message,omitzero"`
	// Output of the command. Within a comparison, at most its last 2,000 characters; in a list of comparisons, empty.
	Output string `json:"output"`
	// True if the command wrote more than `output` contains. Absent otherwise.
	OutputTruncated *bool `json:"outputTruncated,omitzero"`
}

// Attempt: The work of one agent in a comparison.
type Attempt struct {
	// Session of the attempt, a fork of the comparison's session.
	SessionID string `json:"sessionId"`
	// Display name of the attempt.
	Name string `json:"name"`
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Settings that the attempt was started with.
	Settings *SettingValues `json:"settings,omitzero"`
	// State of its turn. `waiting`: the attempt's session needs a permission or an answer, or has a pause that only a person ends. Values: `starting`, `running`, `waiting`, `completed`, `failed`, `stopped`.
	State string `json:"state"`
	// Reason why the attempt has failed.
	Error *string `json:"error,omitzero"`
	// Duration of its turns in milliseconds.
	DurationMs *int64 `json:"durationMs,omitzero"`
	// Sum of the usage of its turns in this comparison.
	Usage *TurnUsage `json:"usage,omitzero"`
	// Size of its changes. Absent until it has ended.
	Changes *ChangeTotals `json:"changes,omitzero"`
	// Test files that it has changed. Absent until it has ended.
	TestChanges []TestChange `json:"testChanges,omitzero"`
	// Runs of its code, one for each set of tests.
	Tests []TestRun `json:"tests" zero:"[]"`
	// Summary of the runs. Absent if the attempt is not tested.
	Verdict *AttemptVerdict `json:"verdict,omitzero"`
	// Origins of the tests that it fails although they pass with their own code. Feedback sends these. Absent if the attempt is not tested.
	ProvenFailures []string `json:"provenFailures,omitzero"`
}

// TestChange: A test file that an attempt has changed.
type TestChange struct {
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Kind of change. `extended` only adds to the file; `modified` also changes or removes existing lines. Values: `created`, `extended`, `modified`, `deleted`, `renamed`.
	Change string `json:"change"`
	// Names of the tests that the attempt has removed.
	RemovedTests []string `json:"removedTests" zero:"[]"`
	// Names of the tests that the attempt has marked as skipped.
	SkippedTests []string `json:"skippedTests" zero:"[]"`
}

// AttemptVerdict: Summary of the test runs that concern an attempt.
type AttemptVerdict struct {
	// Result of its code on the tests from before the task. `failed_before`: they fail without its change as well. Values: `passed`, `failed`, `failed_before`, `unknown`.
	ExistingTests string `json:"existingTests"`
	// Evidence from the attempt's own tests.
	//
	//   - `fail_before`: they pass with its change and fail without it.
	//   - `need_change`: they pass with its change, and without it only lack its new names.
	//   - `pass_before`: they also pass without its change, and so prove nothing about it.
	//   - `failing`: they fail with its change.
	//   - `none`: it has written no tests.
	//   - `unknown`: a run has no result.
	OwnTests string `json:"ownTests"`
	// Results of its code on the tests of the other attempts.
	OthersTests AttemptVerdictOthersTests `json:"othersTests"`
}

// AttemptVerdictOthersTests: Results of its code on the tests of the other attempts.
type AttemptVerdictOthersTests struct {
	// Number of attempts whose tests it passes.
	Passed int64 `json:"passed"`
	// Number of attempts whose tests it fails.
	Failed int64 `json:"failed"`
	// Number of attempts whose tests give no verdict on it.
	Inconclusive int64 `json:"inconclusive"`
}

// ComparisonEstimateRequest: Request body for estimating a comparison.
type ComparisonEstimateRequest struct {
	// Session that the attempts would be forked from.
	SessionID *string `json:"sessionId,omitzero"`
	// Repository of a new task. With `sessionId`, any other than that of the session fails with `NOT_FOUND`.
	RepositoryID *string `json:"repositoryId,omitzero"`
	// Project of a new task.
	ProjectID *string `json:"projectId,omitzero"`
	// Attempts to start. An agent may occur several times.
	Attempts []NewAttempt `json:"attempts" zero:"[]"`
}

// ComparisonEstimate: Credits and test runs that a comparison needs.
type ComparisonEstimate struct {
	// Credits that all attempts reserve together. Absent if they reserve none.
	ReservedCredits *string `json:"reservedCredits,omitzero"`
	// The attempts, in the order of the request.
	Attempts []AttemptEstimate `json:"attempts" zero:"[]"`
	// Maximum number of test runs: (n + 1)² for n attempts, or 0 without a test command.
	TestRuns int64 `json:"testRuns"`
	// Test command of the repository.
	TestCommand *string `json:"testCommand,omitzero"`
	// Advice for people, such as how to add a test command.
	Hint *string `json:"hint,omitzero"`
}

// AttemptEstimate: Reservation for one attempt.
type AttemptEstimate struct {
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Display name of the attempt, if the request has one.
	Name *string `json:"name,omitzero"`
	// Credits that its turn reserves. Absent if it reserves none.
	ReservedCredits *string `json:"reservedCredits,omitzero"`
}

// ComparisonsListParams: Parameters of `GET /api/v1/comparisons`.
type ComparisonsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Lists only comparisons that began in this session, or have it as an attempt.
	SessionID *string `query:"sessionId"`
	// Lists only comparisons in this state.
	State *ComparisonState `query:"state"`
}

// ComparisonPage: A page of comparisons, newest first.
type ComparisonPage struct {
	// Items of this page.
	Items []Comparison `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// ComparisonsChangesParams: Parameters of `GET /api/v1/comparisons/{comparisonId}/changes`.
type ComparisonsChangesParams struct {
	// Side with the earlier files: `base`, or the session ID of an attempt.
	From string `query:"from"`
	// Side with the new files: `base`, or the session ID of an attempt.
	To string `query:"to"`
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// ComparedFilePage: A page of the files that differ between two sides of a comparison, sorted by path.
type ComparedFilePage struct {
	// Items of this page.
	Items []ChangedFile `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Size of the changes of all pages.
	Totals ChangeTotals `json:"totals"`
}

// ComparisonsDiffParams: Parameters of `GET /api/v1/comparisons/{comparisonId}/changes/diff`.
type ComparisonsDiffParams struct {
	// Side with the earlier files: `base`, or the session ID of an attempt.
	From string `query:"from"`
	// Side with the new files: `base`, or the session ID of an attempt.
	To string `query:"to"`
	// Path of the file.
	Path string `query:"path"`
	// Earlier path of a renamed file.
	OldPath *string `query:"oldPath"`
}

// AttemptReference: Request body that names an attempt of a comparison.
type AttemptReference struct {
	// Session of the attempt.
	SessionID string `json:"sessionId"`
}

// NewReview: Request body for starting a review.
type NewReview struct {
	// Agent that reviews. By default that of the repository's `autoReview`, else another one than the author if one is set up.
	AgentType *string `json:"agentType,omitzero"`
	// Mode, model and other options of the reviewer, as in `NewSession`.
	Settings *SettingValues `json:"settings,omitzero"`
	// Further instructions for the reviewer, such as what to look at.
	Text *string `json:"text,omitzero"`
	// Policy for the reviewer's permission requests, as in `TurnRequest`. By default `allow` if the caller may approve requests, else `ask`. Values: `ask`, `allow`, `reject`.
	Permissions *string `json:"permissions,omitzero"`
	// Credits beyond which the reviewer is stopped. Fails with `INVALID_MESSAGE` if it has no price.
	MaxCost *string `json:"maxCost,omitzero"`
}

// Review: A second agent's review of the changes of a session.
type Review struct {
	// ID of a review, assigned by the gateway.
	ID string `json:"id"`
	// Session whose work is reviewed. Those who can see it can see the review.
	SessionID string `json:"sessionId"`
	// State of a review.
	//
	//   - `reviewing`: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
	//   - `waiting`: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
	//   - `testing`: the gateway runs the tests of the findings.
	//   - `ready`: the results are complete.
	//   - `fixing`: the author has received findings, and its turn has not ended.
	//   - `confirming`: the gateway runs the reviewer's tests on the present files.
	//   - `stopped`: a user has stopped it before its findings were tested.
	//   - `failed`: it has no findings, and `message` has the reason.
	State ReviewState `json:"state"`
	// True if the state is `fixing`, and the author waits for an answer, or in a pause that does not end by itself.
	NeedsPerson *bool `json:"needsPerson,omitzero"`
	// Agent that reviews.
	AgentType string `json:"agentType"`
	// Session of the reviewer, which has `metadata.review` and is archived when the reviewer ends. Absent until it exists.
	ReviewerSessionID *string `json:"reviewerSessionId,omitzero"`
	// Checkpoint with the reviewed files, to which the lines of the findings refer.
	Checkpoint string `json:"checkpoint"`
	// Whether the files have changed since the review, or since its tests last ran.
	IsOutdated bool `json:"isOutdated"`
	// Whether the repository's `autoReview` or a landing has started it.
	IsAutomatic bool `json:"isAutomatic"`
	// Command that runs the tests. Without one, all findings are unchecked.
	TestCommand *string `json:"testCommand,omitzero"`
	// Reason why the review has failed, or why findings were not sent or confirmed.
	Message *string `json:"message,omitzero"`
	// The findings: reproduced ones, then unchecked ones, then those that were not reproduced, each by severity.
	Findings []Finding `json:"findings" zero:"[]"`
	// Sum of the usage of the reviewer's turns.
	Usage *TurnUsage `json:"usage,omitzero"`
	// User who started the review, or the turn that it follows.
	CreatedBy string `json:"createdBy"`
	// Time of the start.
	CreatedAt time.Time `json:"createdAt"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
}

// Finding: A claim, with the gateway's evidence for it.
type Finding struct {
	// Number of a finding within its review.
	Number int64 `json:"number"`
	// File that the claim is about, relative to the repository.
	Path string `json:"path"`
	// Line in the reviewed version of the file. Absent for the whole file.
	Line *int64 `json:"line,omitzero"`
	// `high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity.
	Severity string `json:"severity"`
	// The fault and the case in which it occurs, in one to three sentences.
	Claim string `json:"claim"`
	//   - `pending`: its test has not run yet.
	//   - `reproduced`: its test fails in every run on the reviewed work. The test can still expect the wrong thing.
	//   - `not_reproduced`: its test passes.
	//   - `unchecked`: it has no test with a result, and `message` has the reason.
	Proof string `json:"proof"`
	// Reason why the finding is unchecked.
	Message *string `json:"message,omitzero"`
	//   - `open`: nobody has decided on it.
	//   - `dismissed`: a user has dismissed it.
	//   - `sent`: the author has received it. It stays so unless it was reproduced and its test has a new result.
	//   - `fixed`: the reviewer's test now passes.
	//   - `still_failing`: the reviewer's test still fails.
	Status string `json:"status"`
	// The reviewer's test of a finding, with its results.
	//
	// A test is one new file of at most 16,000 characters. The failure of another test does not count. The file runs alone if the test command
	// calls a known runner, directly or through a script of the root's `package.json`. The whole command runs instead if the file gives no
	// result alone. With Mocha, one whole run also checks each failure, because other files can have hooks that the test needs.
	//
	// A test runs up to six times. One that takes more than 30 seconds runs less often, but at least twice. The whole command runs only twice,
	// unless its output names the test as failed. A test that a linter rejects before the runner starts has no result.
	Test *FindingTest `json:"test,omitzero"`
}

// FindingTest: The reviewer's test of a finding, with its results.
//
// A test is one new file of at most 16,000 characters. The failure of another test does not count. The file runs alone if the test command
// calls a known runner, directly or through a script of the root's `package.json`. The whole command runs instead if the file gives no
// result alone. With Mocha, one whole run also checks each failure, because other files can have hooks that the test needs.
//
// A test runs up to six times. One that takes more than 30 seconds runs less often, but at least twice. The whole command runs only twice,
// unless its output names the test as failed. A test that a linter rejects before the runner starts has no result.
type FindingTest struct {
	// Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
	// path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
	Path string `json:"path"`
	// Content of the file, as the reviewer wrote it.
	Source string `json:"source"`
	// Result on the reviewed work, without the reviewer's other edits. Absent until it has run.
	OnWork *FindingRun `json:"onWork,omitzero"`
	// Result on the files before the work: `passed` for a regression, `failed` if the base fails it too, `incompatible` for a fault in new
	// code. Present only for a reproduced finding.
	OnBase *FindingRun `json:"onBase,omitzero"`
	// Result on the files after the author's turn, or at the last retest.
	//
	// A rewind of the fix opens the finding again.
	OnFix *FindingRun `json:"onFix,omitzero"`
}

// FindingRun: Result of a finding's test on one version of the files.
type FindingRun struct {
	//   - `failed`: a test of the file has failed, by an assertion or by an error from the tested code.
	//   - `passed`: it has run and passed.
	//   - `incompatible`: it names something that these files do not have.
	//   - `inconclusive`: it does not load, fails because of an error in the test, is flaky, or has not run.
	Outcome string `json:"outcome"`
	// Reason why the test has neither failed nor passed. After a fix, also a warning that other tests now fail.
	Message *string `json:"message,omitzero"`
	// Output of the test command. Of a long one, the part that the test has added; gaps are marked.
	Output string `json:"output"`
}

// ReviewsEstimateParams: Parameters of `GET /api/v1/sessions/{sessionId}/review-estimate`.
type ReviewsEstimateParams struct {
	// Agent that would review, with the default of `NewReview`.
	AgentType *string `query:"agentType"`
	// If false, uses the newest checkpoint, and reads no working file. Default: `true`.
	TakeCheckpoint *bool `query:"takeCheckpoint"`
}

// ReviewEstimate: The reviewer, size and terms that a review would have.
type ReviewEstimate struct {
	// Agent that would review.
	AgentType string `json:"agentType"`
	// Size of the changes. Without any, a review cannot start.
	Changes ChangeTotals `json:"changes"`
	// Approximate size of the reviewer's prompt in tokens. The reviewer uses more as it reads files and writes tests.
	PromptTokens int64 `json:"promptTokens"`
	// Credits that its turn reserves. Absent if it reserves none.
	ReservedCredits *string `json:"reservedCredits,omitzero"`
	// Default policy for its permission requests. Values: `ask`, `allow`.
	Permissions string `json:"permissions"`
	// Whether it runs in a sandbox.
	IsSandboxed bool `json:"isSandboxed"`
	// True if the caller has a personal key, sign-in or MCP connection that the reviewer does not get, because somebody else has directed the
	// session. Absent otherwise.
	WithholdsAccounts *bool `json:"withholdsAccounts,omitzero"`
	// Command that would run the tests. Without one, all findings are unchecked.
	TestCommand *string `json:"testCommand,omitzero"`
}

// ReviewsListParams: Parameters of `GET /api/v1/sessions/{sessionId}/reviews`.
type ReviewsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// ReviewPage: A page of reviews, newest first.
type ReviewPage struct {
	// Items of this page.
	Items []Review `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// FindingsToSend: Request body for sending findings to the author.
type FindingsToSend struct {
	// The findings. By default all reproduced ones that are neither dismissed nor fixed.
	Numbers []int64 `json:"numbers,omitzero"`
	// Text that precedes them in the prompt.
	Text *string `json:"text,omitzero"`
}

// FindingsToDismiss: Request body for dismissing findings.
type FindingsToDismiss struct {
	// Findings of one review.
	Numbers []int64 `json:"numbers" zero:"[]"`
	// False undoes a dismissal. Default: `true`.
	Dismissed *bool `json:"dismissed,omitzero"`
}

// SessionTestRun: A run of the repository's test command on a fresh copy of a session's files.
type SessionTestRun struct {
	// ID of a test run, unique within its comparison.
	ID string `json:"id"`
	// Status of a test run.
	//
	//   - `pending`, `running`: it has not ended.
	//   - `passed`, `failed`: the result of the test command.
	//   - `incompatible`: the tests fail only because they use names that this code does not have. This is not a verdict on the code.
	//   - `timed_out`: the command exceeded the repository's `testTimeLimitMs`.
	//   - `error`: the command could not run, for example because the set-up failed, or its failure did not repeat.
	//   - `cancelled`: it was stopped, or one of its attempts did not complete.
	Status TestRunStatus `json:"status"`
	// Exit code of the command. Absent if it did not exit by itself.
	ExitCode *int64 `json:"exitCode,omitzero"`
	// Duration of the command in milliseconds.
	DurationMs *int64 `json:"durationMs,omitzero"`
	// Present if the status is `error` because the machine or the set-up has kept the tests from giving a result.
	Cause *TestRunCause `json:"cause,omitzero"`
	// Reason why the run has no result.
	Message *string `json:"message,omitzero"`
	// True if the command wrote more than `output` contains. Absent otherwise.
	OutputTruncated *bool `json:"outputTruncated,omitzero"`
	// The test command.
	Command string `json:"command"`
	// Output of the command. Empty until it has ended.
	Output string `json:"output"`
	// Tree of the tested files, like `to` of the changes.
	Tree string `json:"tree"`
	// Whether the session's files have changed since.
	IsOutdated bool `json:"isOutdated"`
	// Time at which the run was requested.
	CreatedAt time.Time `json:"createdAt"`
}

// NewLanding: Request body for starting a landing.
type NewLanding struct {
	// Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved.
	Tree *string `json:"tree,omitzero"`
	// Tree of the working files, to confirm that the caller has read what is left of an earlier landing's repair. Without it, such a session
	// fails with `CONFLICT` and a detail for `/body/confirmUnread`: `must be TO to approve the changes since FROM`. A diff or patch of the
	// session between these two trees shows the unread changes.
	ConfirmUnread *string `json:"confirmUnread,omitzero"`
	// Prompt for work that is approved in advance. The agent gets it on the newest commit of the base. All changes of the session then count
	// as new code that no person has read. It excludes `tree` and `confirmUnread`.
	Task *string `json:"task,omitzero"`
	// Sessions whose work has to land first, also in other repositories. A merged pull request counts too. Fails with `INVALID_MESSAGE`
	// if the caller cannot read one, or if one waits for this session.
	After []string `json:"after,omitzero"`
	// Groups it with the other landings of a plan. Three tasks of one job work at a time. By default that of a stopped landing before it.
	Job *string `json:"job,omitzero"`
	// One of `landingWays` of the session's ways to deliver; by default the first.
	Way *LandingWay `json:"way,omitzero"`
	// Maximum number of the agent's turns, for conflicts, failures and comments together. Default: `3`.
	MaxRounds *int64 `json:"maxRounds,omitzero"`
	// Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price.
	MaxCost *string `json:"maxCost,omitzero"`
	// Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
	// in advance, and otherwise unlimited.
	MaxMinutes *int64 `json:"maxMinutes,omitzero"`
	// Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
	// `autoReview`. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
	// other repair then holds the landing.
	Reviewer *string `json:"reviewer,omitzero"`
	// Only for work that is approved in advance: if true, no reviewer reads it, and it lands with `isUnread`. All other checks apply.
	SkipReview *bool `json:"skipReview,omitzero"`
	// Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
	// the new code as they were. It never permits a change of hooks or CI files.
	ChangesTests []string `json:"changesTests,omitzero"`
	// Answer to those requests for permission that the session's mode and rules leave open during a task or a repair.
	//
	//   - `routine`: allows edits of ordinary files in the working tree, the commands of git that only read, and the repository's accepted commands, matched exactly. Anything else waits for a person, including edits of `.git`, hooks, agents' settings, and symlinks that lead out. It acts like `ask` if the landing's approver may not approve requests, or if an agent without a sandbox gets comments of a pull request.
	//   - `ask`: waits for a person.
	//   - `allow`: allows each request once.
	//   - `reject`: rejects each request.
	//
	// Default: `"routine"`.
	Permissions *string `json:"permissions,omitzero"`
	// Only for a pull request: if true, it stays open once its checks have passed.
	//
	// Such a landing does not need `credential:manage`.
	//
	// Default: `false`.
	StopBeforeMerge *bool `json:"stopBeforeMerge,omitzero"`
	// Only for a pull request: if true, it is merged even if no check appears. That requires a test command. Default: `false`.
	AllowNoChecks *bool `json:"allowNoChecks,omitzero"`
	// Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
	//
	// If the token may not read the access of a commenter, the landing is held once.
	Bots []string `json:"bots,omitzero"`
	// Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository.
	CommitMessage *string `json:"commitMessage,omitzero"`
	// Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit.
	Title *string `json:"title,omitzero"`
	// Only for a pull request: its description in Markdown. Without `commitMessage`, a new one gets a drafted description by default.
	Body *string `json:"body,omitzero"`
	// If true, no hook runs.
	SkipHooks *bool `json:"skipHooks,omitzero"`
	// If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
	SkipSigning *bool `json:"skipSigning,omitzero"`
}

// Landing: Approved work on its way into the base.
type Landing struct {
	// ID of a landing, assigned by the gateway.
	ID string `json:"id"`
	// State of a landing. The last three are final.
	//
	//   - `queued`: it waits for other landings of the same repository and base.
	//   - `waiting`: something other than the work prevents it, such as an earlier task or a base whose tests fail. It continues by itself.
	//   - `working`: the session's agent does its task.
	//   - `testing`: the gateway merges the work with the base, runs the fix command if necessary, and tests the result, alone or together with other landings.
	//   - `reviewing`: it waits for a review of its session, or its reviewer reads new code. It does not block other landings meanwhile.
	//   - `repairing`: the session's agent resolves conflicts, or works on failures and comments.
	//   - `checking`: the work is being pushed, or its pull request waits for checks and reviews.
	//   - `merging`: the gateway writes the base, or the server's merge queue has the pull request.
	//   - `held`: a person has to approve or stop it.
	//   - `landed`: the base has the work.
	//   - `ready`: the checks of the pull request have passed, and `stopBeforeMerge` leaves it open.
	//   - `stopped`: it has ended without a merge.
	State LandingState `json:"state"`
	// Present while it is held or waiting.
	Reason *HoldReason `json:"reason,omitzero"`
	// Explanation for people: why it waits, repairs, is held or has stopped. After the merge, a warning. It can quote the agent, so show it as plain text.
	Message *string `json:"message,omitzero"`
	// Number of the repairs that have begun since the last approval, without those that only an overtaking landing has made necessary.
	Round int64 `json:"round"`
	// Maximum of `round`.
	MaxRounds int64 `json:"maxRounds"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID string `json:"sessionId"`
	// ID of a registered repository, assigned by the gateway.
	RepositoryID string `json:"repositoryId"`
	// First line of the message of its commits. Until its task is done, that is by default the name of the session.
	Subject string `json:"subject"`
	// Prompt of its task. Lists of landings omit it.
	Task *string `json:"task,omitzero"`
	// Name that groups the landings of one plan: one line, without spaces at its ends.
	Job *string `json:"job,omitzero"`
	// Sessions whose work has to land first. It omits one that not all readers of this session may read.
	After []string `json:"after,omitzero"`
	// The earlier session that `message` names as the cause of a wait or a hold. It can be a predecessor of one in `after`.
	WaitsFor *string `json:"waitsFor,omitzero"`
	// Tests and their settings that the work may change.
	ChangesTests []string `json:"changesTests,omitzero"`
	// True while the agent has not completed its task. Approving the held landing then approves no files, and lets the agent work.
	IsTaskDue *bool `json:"isTaskDue,omitzero"`
	// True if the work is approved in advance, and no person has approved its files since.
	IsApprovedInAdvance *bool `json:"isApprovedInAdvance,omitzero"`
	// True if it goes without a reviewer, so that neither a person nor an agent reads its code.
	IsUnread *bool `json:"isUnread,omitzero"`
	// Present once the tests that work approved in advance adds or changes have run without its other changes.
	NewTests *LandingNewTests `json:"newTests,omitzero"`
	// Way in which a landing reaches its base.
	//
	//   - `folder`: the gateway merges into the branch of the repository's folder.
	//   - `remote`: it pushes the merge to the branch at the git server.
	//   - `pull_request`: it opens or updates a pull request, and merges that.
	Way LandingWay `json:"way"`
	// Branch that gets the work.
	Base string `json:"base"`
	// Checkpoint of the last approval. Until the merge, the scope `since` of the session's changes shows what has changed since. With
	// `isApprovedInAdvance`, no person has read these files either, so show all changes of the session.
	ApprovedCheckpoint string `json:"approvedCheckpoint"`
	// Commit of the base that has the tested files. Present once it has landed, unless others have merged the work.
	Commit *string `json:"commit,omitzero"`
	// Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session.
	Repaired *LandingRepaired `json:"repaired,omitzero"`
	// Present while its task or its repairs have new code that nobody has read. A diff or patch of the session between the two trees shows only that.
	Unread *LandingUnread `json:"unread,omitzero"`
	// The findings of the session's reviews that concern it, without dismissed ones. Absent if there are none.
	Findings []LandingFinding `json:"findings,omitzero"`
	// The discard by which a stop or a rejection has last undone a repair. Undoing that discard restores the repair.
	DiscardID *string `json:"discardId,omitzero"`
	// Agent that reads the new code of its task and its repairs. Absent if a person has to, or with `isUnread`.
	Reviewer *string `json:"reviewer,omitzero"`
	// True if it is held for conflicts or new code that a `fixCommand` could probably have handled, and the repository had none.
	LacksFixCommand *bool `json:"lacksFixCommand,omitzero"`
	// True if a retry lets it continue at once: it has `retryAt`, or is held as `blocked`, `setup_failed` or `not_run`.
	ContinuesOnRetry *bool `json:"continuesOnRetry,omitzero"`
	// True if it is not held, but cannot continue without a person. Its agent or reviewer waits for an answer, its pull request for a review,
	// or an earlier task is held or not landing. `message` has the reason.
	NeedsPerson *bool `json:"needsPerson,omitzero"`
	// Present in reads and lists while it is queued, or has its turn to be tested and merged.
	Queue *LandingQueue `json:"queue,omitzero"`
	// Present while it is waiting, except for other tasks: the time at which the gateway tries again, unless the cause ends earlier.
	RetryAt *time.Time `json:"retryAt,omitzero"`
	// Page of its pull request.
	PullRequestURL *string `json:"pullRequestUrl,omitzero"`
	// Number of all its repairs.
	Repairs int64 `json:"repairs"`
	// Tokens and cost of its task, its repairs and their reviews. Absent if the agents have reported none.
	Usage *TurnUsage `json:"usage,omitzero"`
	// Its last 100 steps, oldest first.
	Steps []LandingStep `json:"steps" zero:"[]"`
	// User who has last approved it or rejected its repair, and for whom the gateway merges.
	ApprovedBy string `json:"approvedBy"`
	// Time of the first approval.
	CreatedAt time.Time `json:"createdAt"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
}

// LandingNewTests: Present once the tests that work approved in advance adds or changes have run without its other changes.
type LandingNewTests struct {
	// False if they pass there, and so do not show that the change works.
	FailWithoutChange bool `json:"failWithoutChange"`
	// Number of the tests that fail there. Absent unless the runner names them.
	Failures *int64 `json:"failures,omitzero"`
}

// LandingRepaired: Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session.
type LandingRepaired struct {
	// The approved work, merged with the base. It has markers where they conflict.
	From string `json:"from"`
	// The tested files.
	To string `json:"to"`
}

// LandingUnread: Present while its task or its repairs have new code that nobody has read. A diff or patch of the session between the two trees shows only that.
type LandingUnread struct {
	// The work without the new code, merged with the base. It has markers where the two sides do not explain a resolution.
	From string `json:"from"`
	// The same files with the new code.
	To string `json:"to"`
	// Tree of the working files that have this code, for the approval. If the session has other files, somebody has edited them since.
	Tree string `json:"tree"`
}

// LandingFinding: A finding of a review, and its effect on a landing.
type LandingFinding struct {
	// ID of a review, assigned by the gateway.
	ReviewID string `json:"reviewId"`
	// Number of a finding within its review.
	Number int64 `json:"number"`
	// File that the claim is about, relative to the repository.
	Path string `json:"path"`
	// Line in the reviewed version of the file. Absent for the whole file.
	Line *int64 `json:"line,omitzero"`
	// `high`: wrong results, lost data or a vulnerability in ordinary use. `medium`: a fault in rare cases. `low`: style and clarity.
	Severity string `json:"severity"`
	// The fault and the case in which it occurs, in one to three sentences.
	Claim string `json:"claim"`
	//   - `listed`: it is unchecked and about approved work, so it blocks nothing.
	//   - `pending`: it is reproduced, and its test still has to run on the merge.
	//   - `fixed`: its test no longer fails on the merge.
	//   - `blocking`: it keeps the work from landing. Approving the held landing dismisses it.
	Effect string `json:"effect"`
}

// LandingQueue: The place of a landing among the others of its repository and base. It names only sessions that the caller may read.
type LandingQueue struct {
	// Number of the landings that the gateway tests or merges before it.
	Ahead int64 `json:"ahead"`
	// Number of the landings in its present test run or merge, including itself. Absent if it is in none.
	BatchSize *int64 `json:"batchSize,omitzero"`
	// The other sessions of that run or merge.
	TestedWith []string `json:"testedWith" zero:"[]"`
	// Sessions whose landings it waits for: one that repairs the same files, one that goes first after a failure, or those under test.
	WaitsFor []string `json:"waitsFor" zero:"[]"`
	// Estimated end of the test run that it is in or waits for, from the duration of the last one. It can be in the past.
	TestsEndAt *time.Time `json:"testsEndAt,omitzero"`
}

// LandingStep: An entry in the history of a landing.
type LandingStep struct {
	// Time of the step.
	At time.Time `json:"at"`
	// Kind of the step. `flaky` is a failure that did not repeat, and `fixed` a result of the fix command or of a merge with a fork. Values: `approved`, `task`, `rejected`, `passed`, `failed`, `flaky`, `fixed`, `repair`, `review`, `pushed`, `rerun`, `waiting`, `held`, `ended`.
	Kind string `json:"kind"`
	// Description for people.
	Text string `json:"text"`
	// Excerpt of the output of a failed test run or fix command. Lists of landings omit it.
	Output *string `json:"output,omitzero"`
}

// LandingsListParams: Parameters of `GET /api/v1/landings`.
type LandingsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Lists only the landings of this session.
	SessionID *string `query:"sessionId"`
	// Lists only the landings of this job.
	Job *string `query:"job"`
	// If true, lists only landings that have not ended, including held ones. Default: `false`.
	Open *bool `query:"open"`
}

// LandingPage: A page of landings.
type LandingPage struct {
	// Items of this page.
	Items []Landing `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// LandingApproval: Request body for approving the files of a session.
type LandingApproval struct {
	// Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved.
	Tree *string `json:"tree,omitzero"`
}

// LandingRejection: Request body for rejecting the repair of a held landing.
type LandingRejection struct {
	// Tells the agent what was wrong with the repair, or what to do instead.
	Comment string `json:"comment"`
}

// LandingReview: Request body for letting a reviewer read the new code of a held landing.
type LandingReview struct {
	// Agent that reads it, and the new code of further repairs. By default the landing's reviewer, or else the default of `NewReview`.
	Reviewer *string `json:"reviewer,omitzero"`
}

// FilesListParams: Parameters of `GET /api/v1/files`.
type FilesListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// List the deleted files that the caller can restore instead. Default: `false`.
	Deleted *bool `query:"deleted"`
}

// UploadedFilePage: A page of the tenant's uploaded files, newest first.
type UploadedFilePage struct {
	// Items of this page.
	Items []UploadedFile `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// UploadedFile: An uploaded file. It belongs to the tenant, and its content never changes.
type UploadedFile struct {
	// ID of an uploaded file, assigned by the gateway.
	ID string `json:"id"`
	// File name, without folders and control characters.
	Name string `json:"name"`
	// Media type, for example `image/png`. Determined from the content, otherwise as declared by the client.
	MimeType string `json:"mimeType"`
	// Size in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
	Hash string `json:"hash"`
	// User who uploaded the file.
	CreatedBy string `json:"createdBy"`
	// Time of the upload.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it.
	ExpiresAt *time.Time `json:"expiresAt,omitzero"`
	// Time at which the file was deleted. Present only in the list of deleted files.
	DeletedAt *time.Time `json:"deletedAt,omitzero"`
}

// FileUsage: Storage that counts against the quota of the tenant. All sizes are in bytes.
type FileUsage struct {
	// Maximum of `totalBytes`: the tenant's setting `files.quotaBytes`, 10 GiB by default, unless the operator allows less.
	QuotaBytes int64 `json:"quotaBytes"`
	// Size of everything that counts against the quota: files, imported sessions and room history. If absent, it equals `usedBytes`.
	TotalBytes *int64 `json:"totalBytes,omitzero"`
	// Size of all files, including deleted files and unfinished uploads. Archives of exports are not counted.
	UsedBytes int64 `json:"usedBytes"`
	// Part of `usedBytes` for deleted files that can still be restored.
	DeletedBytes int64 `json:"deletedBytes"`
	// Part of `usedBytes` that is reserved for unfinished resumable uploads.
	ReservedBytes int64 `json:"reservedBytes"`
	// Part of `totalBytes` for imported sessions, each with its size at the import.
	ImportedSessionBytes *int64 `json:"importedSessionBytes,omitzero"`
	// Part of `totalBytes` for the history of rooms. It follows new events within seconds.
	RoomHistoryBytes *int64 `json:"roomHistoryBytes,omitzero"`
	// Number of counted files, without deleted ones.
	Files int64 `json:"files"`
}

// FilesCreateParams: Parameters of `POST /api/v1/files`.
type FilesCreateParams struct {
	// Keep the files visible to others, even if their first use is in a private session. Default: `false`.
	Keep *bool `query:"keep"`
	// Hide the files from others until a prompt uses them, for example one in a private session. If none does, they are deleted after
	// `unusedUploadTime`. Excludes `keep`.
	//
	// Default: `false`.
	Draft *bool `query:"draft"`
}

// Upload: Result of an upload: the file and, if the request had several, the others in `items`.
type Upload struct {
	// ID of an uploaded file, assigned by the gateway.
	ID string `json:"id"`
	// File name, without folders and control characters.
	Name string `json:"name"`
	// Media type, for example `image/png`. Determined from the content, otherwise as declared by the client.
	MimeType string `json:"mimeType"`
	// Size in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
	Hash string `json:"hash"`
	// User who uploaded the file.
	CreatedBy string `json:"createdBy"`
	// Time of the upload.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it.
	ExpiresAt *time.Time `json:"expiresAt,omitzero"`
	// Time at which the file was deleted. Present only in the list of deleted files.
	DeletedAt *time.Time `json:"deletedAt,omitzero"`
	// All files of the request, in order.
	Items []UploadedFile `json:"items" zero:"[]"`
}

// FilesDeleteParams: Parameters of `DELETE /api/v1/files/{fileId}`.
type FilesDeleteParams struct {
	// Remove the file at once and free its quota, also if it is deleted already. It cannot be restored. Default: `false`.
	Permanent *bool `query:"permanent"`
}

// FilesContentParams: Parameters of `GET /api/v1/files/{fileId}/content`.
type FilesContentParams struct {
	// Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
	// `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
	Range *string `header:"range"`
	// Ignore `Range` unless the file has this `ETag`.
	IfRange *string `header:"if-range"`
}

// NewFileLink: Request body for signing a link.
type NewFileLink struct {
	// Time for which the link is valid, in seconds. Default: `300`.
	ExpiresInSeconds *int64 `json:"expiresInSeconds,omitzero"`
}

// FileLink: A link by which anybody can download a file without a token.
type FileLink struct {
	// URL of the content. Treat it as a secret.
	URL string `json:"url"`
	// Last segment of the URL, for clients that reach the gateway at another address.
	Token string `json:"token"`
	// Time at which the link stops working.
	ExpiresAt time.Time `json:"expiresAt"`
}

// FileLinksContentParams: Parameters of `GET /api/v1/links/{token}`.
type FileLinksContentParams struct {
	// Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
	// `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
	Range *string `header:"range"`
	// Ignore `Range` unless the file has this `ETag`.
	IfRange *string `header:"if-range"`
}

// UploadsListParams: Parameters of `GET /api/v1/uploads`.
type UploadsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// List those of all users, which requires `file:manage`. Default: `false`.
	All *bool `query:"all"`
}

// ResumableUploadPage: A page of unfinished uploads, newest first.
type ResumableUploadPage struct {
	// Items of this page.
	Items []ResumableUpload `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// ResumableUpload: A resumable upload.
type ResumableUpload struct {
	// ID of the upload, and of the file that it becomes.
	ID string `json:"id"`
	// Name of the file.
	Name string `json:"name"`
	// Size of the file in bytes.
	Size int64 `json:"size"`
	// Number of bytes that the gateway has. Equals `size` only when the file exists.
	Offset int64 `json:"offset"`
	// The `fingerprint` of `Upload-Metadata`, by which a client recognizes its upload after a restart.
	Fingerprint *string `json:"fingerprint,omitzero"`
	// User who began the upload.
	CreatedBy string `json:"createdBy"`
	// Time at which the upload began.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the upload is discarded unless more data arrives. A finished file stays.
	ExpiresAt time.Time `json:"expiresAt"`
}

// UploadsCreateParams: Parameters of `POST /api/v1/uploads`.
type UploadsCreateParams struct {
	// Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
	TusResumable *string `header:"tus-resumable"`
	// Size of the file in bytes. Fails with `FILE_TOO_LARGE` above `uploadBytes`, or `importUploadBytes` for an import.
	UploadLength int64 `header:"upload-length"`
	// Properties of the file, separated by commas. Each is a key, a space and a value in base64. The keys are `filename` (or `name`),
	// `filetype` (or `type`), `fingerprint`, `keep` and `purpose`; others are ignored. With `keep` set to `true`, a private session does
	// not hide the file. With `purpose` set to `import`, only the caller can read it, and it is removed after `unusedUploadTime`. With
	// `draft`, only the caller sees it until a prompt uses it; if none does, it is deleted after the same time.
	UploadMetadata *string `header:"upload-metadata"`
}

// UploadsReadParams: Parameters of `GET /api/v1/uploads/{uploadId}`.
type UploadsReadParams struct {
	// Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
	TusResumable *string `header:"tus-resumable"`
}

// UploadsAppendParams: Parameters of `PATCH /api/v1/uploads/{uploadId}`.
type UploadsAppendParams struct {
	// Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
	TusResumable *string `header:"tus-resumable"`
	// Position of the first byte of the body. Fails with `CONFLICT` unless it is the offset of the upload.
	UploadOffset int64 `header:"upload-offset"`
}

// UploadsDeleteParams: Parameters of `DELETE /api/v1/uploads/{uploadId}`.
type UploadsDeleteParams struct {
	// Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
	TusResumable *string `header:"tus-resumable"`
}

// AgentsListParams: Parameters of `GET /api/v1/agents`.
type AgentsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// AgentPage: A page of the agent catalogue, sorted by agent type.
type AgentPage struct {
	// Items of this page.
	Items []Agent `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Agent: An agent that sessions can be created with.
type Agent struct {
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Display name.
	Title string `json:"title"`
	// Description for users; empty if there is none.
	Description string `json:"description"`
	// `demo` for demonstration agents that are built into the gateway, `acp` for all others.
	Runtime string `json:"runtime"`
	// Runtime of the agent's catalogue entry, for example `acp` or `ensemble`.
	Kind AgentKind `json:"kind"`
	// True for the agent that clients propose for new sessions.
	IsDefault bool `json:"isDefault"`
	// Name of the language model. Absent if the agent chooses it by itself.
	Model *string `json:"model,omitzero"`
	// Language models that a session can use, `model` first. Absent if the agent chooses its model by itself.
	Models []AgentModel `json:"models,omitzero"`
	// Mode that the agent's entry sets for new sessions. Absent if the agent chooses it by itself.
	ModeID *string `json:"modeId,omitzero"`
	// Price of the agent's turns: that of the operator, else that of the tenant's budget. Absent if they cost no credits.
	Pricing *AgentPricing `json:"pricing,omitzero"`
	// Isolation of the agent's sessions. Absent if the agent starts no programs on the gateway's machine.
	Sandbox *AgentSandbox `json:"sandbox,omitzero"`
	// Whether the key proxy holds the key of the agent's model and counts its tokens. False if the agent uses a sign-in or runs without a
	// sandbox: usage is then what it reports. Present only for agents of the kind `acp`.
	MeteredByProxy *bool `json:"meteredByProxy,omitzero"`
	// Names of the personal credentials that the agent uses if a member stores them. Absent if there are none.
	PersonalCredentials []string `json:"personalCredentials,omitzero"`
	// Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
	// with `AGENT_UNAVAILABLE`.
	//
	// A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
	// least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
	// their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
	// to any worker that gets a free slot. Changed labels count from the next start of the agent.
	//
	// While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
	// terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
	// fail with `AGENT_UNAVAILABLE`.
	WorkerLabels []string `json:"workerLabels,omitzero"`
	// Requirement that the agent lacks for the caller, for example a key. Absent if nothing is known to be missing.
	Problem *string `json:"problem,omitzero"`
	// True if the tenant has added the agent, and can replace or delete it. False for built-in agents and those of the operator.
	Editable *bool `json:"editable,omitzero"`
	// Definition of an editable agent. Present only for callers with the permission `credential:manage`.
	Definition *AgentDefinition `json:"definition,omitzero"`
	// Modes and options of a new session. Present only if the agent has reported them to this gateway in the last ten minutes.
	Settings *AgentSettings `json:"settings,omitzero"`
	// Limits of the subscription that the agent uses for the caller, as last reported in a session of the tenant. Absent if none is known.
	Limits []UsageLimit `json:"limits,omitzero"`
	// The caller's standing choice for a usage limit of this agent. Absent if their sessions wait, which is the default.
	LimitChoice *LimitChoice `json:"limitChoice,omitzero"`
}

// AgentModel: A language model that an agent offers.
type AgentModel struct {
	// Name of the model, and value of the session's option `model`.
	Model string `json:"model"`
	// Display name.
	Title string `json:"title"`
	// Price of the model's tokens. Absent if the agent's turns are free.
	Pricing *TokenPricing `json:"pricing,omitzero"`
}

// TokenPricing: Price of tokens in credits.
type TokenPricing struct {
	// Credits for 1,000 input tokens. Default: `"0"`.
	InputTokens *string `json:"inputTokens,omitzero"`
	// Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens.
	CachedInputTokens *string `json:"cachedInputTokens,omitzero"`
	// Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens.
	CacheWriteTokens *string `json:"cacheWriteTokens,omitzero"`
	// Credits for 1,000 output tokens. Default: `"0"`.
	OutputTokens *string `json:"outputTokens,omitzero"`
}

// AgentPricing: Price of an agent's turns in credits. Tenants that were never granted credits are not charged, but their limits apply.
type AgentPricing struct {
	// Credits to reserve before a turn starts, at least the cost of one request to the model. The turn fails with `INSUFFICIENT_CREDITS` if
	// the balance is lower. A running turn reserves as much again whenever it has used 80 %.
	Reserve string `json:"reserve"`
	// Credits for each turn. Default: `"0"`.
	Turn *string `json:"turn,omitzero"`
	// Credits for 1,000 input tokens. Default: `"0"`.
	InputTokens *string `json:"inputTokens,omitzero"`
	// Credits for 1,000 input tokens that the model provider read from its cache. By default the same as for other input tokens.
	CachedInputTokens *string `json:"cachedInputTokens,omitzero"`
	// Credits for 1,000 input tokens that the model provider wrote to its cache. By default the same as for other input tokens.
	CacheWriteTokens *string `json:"cacheWriteTokens,omitzero"`
	// Credits for 1,000 output tokens. Default: `"0"`.
	OutputTokens *string `json:"outputTokens,omitzero"`
	// Prices of certain models, for agents that report the tokens of each model. The keys are names of models or their prefixes; the
	// longest that matches is used. Tokens of other models have the agent's price.
	Models map[string]TokenPricing `json:"models,omitzero"`
	// Credits for a cost of 1 that the agent reports, by currency, for example `USD`. If it applies, tokens are not charged.
	Cost map[string]string `json:"cost,omitzero"`
	// Credits for a turn about whose usage the agent reports nothing. Defaults to `reserve`.
	Unreported *string `json:"unreported,omitzero"`
}

// AgentSandbox: Isolation of an agent's sessions. In a cluster, it has the least isolated state and the exceptions of all gateways.
type AgentSandbox struct {
	// State of an agent's sandboxes: `active` if its sessions have one, `off` if the gateway uses none, `unavailable` if the gateway's machine
	// cannot start one, `exempt` if the agent's entry runs without one. Later versions may add others.
	State SandboxState `json:"state"`
	// Whether the agent's programs fail to start, instead of running without a sandbox. Present if `state` is `unavailable` outside of
	// development mode.
	BlocksPrograms *bool `json:"blocksPrograms,omitzero"`
	// Reason why sessions have no sandbox. Absent if they have one, and if sandboxes are off in development mode.
	Cause *string `json:"cause,omitzero"`
	// Steps by which the operator gives sessions a sandbox. Present together with `cause`.
	Remedy *string `json:"remedy,omitzero"`
	// Exceptions of the sandboxes. Empty unless `state` is `active`.
	Exceptions []SandboxException `json:"exceptions" zero:"[]"`
}

// SandboxException: A reason why sessions with a sandbox are not fully isolated.
type SandboxException struct {
	// Kind of an exception: `network` for the machine's network, `agent_folder` for a folder that the agent's entry names in place of a home
	// folder, `exempt_agent` for another agent that runs without a sandbox,
	// `unknown_gateway` for a gateway of the cluster that has not reported its state. Later versions may add others.
	Kind SandboxExceptionKind `json:"kind"`
	// Description of the exception and its reason.
	Cause string `json:"cause"`
	// Steps by which the operator ends the exception.
	Remedy string `json:"remedy"`
}

// AgentDefinition: An agent that a tenant adds: a language model (`model`), a listed program (`programId`), or another program (`command`). It has exactly
// one of these fields. The fields have the meaning that they have in `AGENTS_FILE`, but never refer to variables of the gateway.
//
// The agent receives only the tenant's credentials. It gets no sign-in, no personal credential, and no settings from the gateway's home.
// `diminuendo` adds the settings of its user, and without a sandbox also their variables. In development mode, the model may be on
// loopback. In production, use a program in `PATH`, because paths in `command` and `args` add nothing to the sandbox.
//
// The default agent is the one that the tenant marked last. Without one, it is the catalogue's marked entry or first model agent, else an
// agent of the tenant, else the first entry that is no demonstration. Development mode prefers `coding-agent` to that last entry.
type AgentDefinition struct {
	// Provider or protocol of the model's endpoint. Required with `model`. Values: `ensemble`, `openai`, `openai-responses`, `anthropic`, `gemini`, `azure`, `openrouter`, `ollama`, `llama.cpp`.
	API *string `json:"api,omitzero"`
	// Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
	// `INTEGRATION_NETWORKS`.
	URL *string `json:"url,omitzero"`
	// Name of the model, as the endpoint knows it.
	Model *string `json:"model,omitzero"`
	// Name of the model's deployment, for `azure` only.
	Deployment *string `json:"deployment,omitzero"`
	// Maximum number of tokens that the model can process in one request.
	ContextTokens *int64 `json:"contextTokens,omitzero"`
	// Maximum number of tokens in one answer of the model.
	OutputTokens *int64 `json:"outputTokens,omitzero"`
	// Reasoning effort of sessions that choose none.
	ReasoningEffort *ReasoningEffort `json:"reasoningEffort,omitzero"`
	// Models that a session can choose instead of `model`.
	Models []ModelChoice `json:"models,omitzero"`
	// Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent.
	APIKey *string `json:"apiKey,omitzero"`
	// Further HTTP headers of each request to the model. Each names a credential of the tenant.
	SecretHeaders map[string]string `json:"secretHeaders,omitzero"`
	// Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode. Values: `files`, `run`, `mcp`.
	Tools []string `json:"tools,omitzero"`
	// Instructions for the model, in addition to those of the gateway.
	Instructions *string `json:"instructions,omitzero"`
	// ID of a program that the gateway lists.
	ProgramID *string `json:"programId,omitzero"`
	// Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`.
	Command *string `json:"command,omitzero"`
	// Command-line arguments. Only with `command`.
	Args []string `json:"args,omitzero"`
	// ID of the authentication method to use if the agent requires authentication. Only with `command`.
	AuthMethod *string `json:"authMethod,omitzero"`
	// Environment variables of a program. They are not encrypted: use `credentials` for secrets.
	Env map[string]string `json:"env,omitzero"`
	// Names of the tenant's credentials that the agent receives as environment variables.
	Credentials []string `json:"credentials,omitzero"`
	// Display name. Defaults to the name of a listed program, else to the agent type.
	Title *string `json:"title,omitzero"`
	// Description shown to users.
	Description *string `json:"description,omitzero"`
	// Mode, model and other options of sessions for which neither a user nor a project has chosen them.
	DefaultSettings *SettingValues `json:"defaultSettings,omitzero"`
	// Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
	// with `AGENT_UNAVAILABLE`.
	//
	// A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
	// least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
	// their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
	// to any worker that gets a free slot. Changed labels count from the next start of the agent.
	//
	// While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
	// terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
	// fail with `AGENT_UNAVAILABLE`.
	WorkerLabels []string `json:"workerLabels,omitzero"`
	// Whether this is the tenant's default agent. If several are marked, the one that was written last is used.
	Default *bool `json:"default,omitzero"`
}

// ModelChoice: A model that the sessions of an agent can choose. It inherits `contextTokens`, `outputTokens` and `reasoningEffort` from the entry.
//
// A change of the option `model` applies from the next turn. The option `reasoning_effort` has the efforts of the chosen model. The gateway
// knows them for the models of Anthropic, OpenAI and Google, and asks llama.cpp. Other models have the option only if their entry sets
// `reasoningEffort`.
type ModelChoice struct {
	// Name of the model, as the endpoint knows it.
	Model string `json:"model"`
	// Name of the model's deployment, for `azure` only. Defaults to the name of the model.
	Deployment *string `json:"deployment,omitzero"`
	// Maximum number of tokens that the model can process in one request. For `llama.cpp` and `ollama`, the context size of the server is
	// the default and the maximum. Otherwise defaults to `modelContext`.
	ContextTokens *int64 `json:"contextTokens,omitzero"`
	// Maximum number of tokens in one answer of the model. Defaults to `modelOutput` for `anthropic`, else to the limit of the
	// endpoint.
	OutputTokens *int64 `json:"outputTokens,omitzero"`
	// Reasoning effort of sessions that choose none. Defaults to that of the provider. An effort that the model lacks is rejected.
	ReasoningEffort *ReasoningEffort `json:"reasoningEffort,omitzero"`
	// Display name. Defaults to the name of the model.
	Title *string `json:"title,omitzero"`
}

// UsageLimit: Use of one limit of a subscription.
//
// Any agent can report limits by `quota/status_update`. Claude Code may report a share only when it is near the limit. The gateway keeps
// limits by sign-in, and tenants never share them. Those of a personal key or sign-in apply to its member only. The limit of a single model
// pauses only the session that reaches it. The gateway forgets a limit when a turn succeeds, or when the key or sign-in is replaced.
type UsageLimit struct {
	// Name of a limit of a subscription, as its agent reports it.
	Name string `json:"name"`
	// Absent if the agent does not report it.
	UsedPercent *int64 `json:"usedPercent,omitzero"`
	// Absent if the agent does not report it.
	ResetsAt *time.Time `json:"resetsAt,omitzero"`
}

// AgentCheck: Result of testing an agent.
type AgentCheck struct {
	// True if the agent answered.
	Ready bool `json:"ready"`
	// Error code of the failure. Absent if the agent answered.
	Code *ErrorCode `json:"code,omitzero"`
	// Cause of the failure, and what to do. Absent if the agent answered. May quote an agent's program, without secrets. For a language
	// model it never quotes the answer of the endpoint.
	Message *string `json:"message,omitzero"`
	// Sign-in state. Absent if the agent reports none.
	Account *AgentAccount `json:"account,omitzero"`
	// Duration of the test in milliseconds.
	DurationMs int64 `json:"durationMs"`
}

// NewAgent: Request body for adding or replacing an agent. Other fields, such as `passEnv` and `sandbox`, fail with `INVALID_MESSAGE`.
type NewAgent struct {
	// Provider or protocol of the model's endpoint. Required with `model`. Values: `ensemble`, `openai`, `openai-responses`, `anthropic`, `gemini`, `azure`, `openrouter`, `ollama`, `llama.cpp`.
	API *string `json:"api,omitzero"`
	// Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
	// `INTEGRATION_NETWORKS`.
	URL *string `json:"url,omitzero"`
	// Name of the model, as the endpoint knows it.
	Model *string `json:"model,omitzero"`
	// Name of the model's deployment, for `azure` only.
	Deployment *string `json:"deployment,omitzero"`
	// Maximum number of tokens that the model can process in one request.
	ContextTokens *int64 `json:"contextTokens,omitzero"`
	// Maximum number of tokens in one answer of the model.
	OutputTokens *int64 `json:"outputTokens,omitzero"`
	// Reasoning effort of sessions that choose none.
	ReasoningEffort *ReasoningEffort `json:"reasoningEffort,omitzero"`
	// Models that a session can choose instead of `model`.
	Models []ModelChoice `json:"models,omitzero"`
	// Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent.
	APIKey *string `json:"apiKey,omitzero"`
	// Further HTTP headers of each request to the model. Each names a credential of the tenant.
	SecretHeaders map[string]string `json:"secretHeaders,omitzero"`
	// Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode. Values: `files`, `run`, `mcp`.
	Tools []string `json:"tools,omitzero"`
	// Instructions for the model, in addition to those of the gateway.
	Instructions *string `json:"instructions,omitzero"`
	// ID of a program that the gateway lists.
	ProgramID *string `json:"programId,omitzero"`
	// Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`.
	Command *string `json:"command,omitzero"`
	// Command-line arguments. Only with `command`.
	Args []string `json:"args,omitzero"`
	// ID of the authentication method to use if the agent requires authentication. Only with `command`.
	AuthMethod *string `json:"authMethod,omitzero"`
	// Environment variables of a program. They are not encrypted: use `credentials` for secrets.
	Env map[string]string `json:"env,omitzero"`
	// Names of the tenant's credentials that the agent receives as environment variables.
	Credentials []string `json:"credentials,omitzero"`
	// Display name. Defaults to the name of a listed program, else to the agent type.
	Title *string `json:"title,omitzero"`
	// Description shown to users.
	Description *string `json:"description,omitzero"`
	// Mode, model and other options of sessions for which neither a user nor a project has chosen them.
	DefaultSettings *SettingValues `json:"defaultSettings,omitzero"`
	// Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
	// with `AGENT_UNAVAILABLE`.
	//
	// A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
	// least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
	// their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
	// to any worker that gets a free slot. Changed labels count from the next start of the agent.
	//
	// While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
	// terminals, previews or forks fail with `OWNER_UNAVAILABLE`. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
	// fail with `AGENT_UNAVAILABLE`.
	WorkerLabels []string `json:"workerLabels,omitzero"`
	// Whether this is the tenant's default agent. If several are marked, the one that was written last is used.
	Default *bool `json:"default,omitzero"`
	// Key of the model's endpoint. It is stored as the credential that `apiKey` names, by default `AGENT_{TYPE}_KEY`, and never returned.
	Key *string `json:"key,omitzero"`
	// Secrets by `CredentialName`. They are stored as credentials, added to `credentials`, and never returned.
	Keys map[string]string `json:"keys,omitzero"`
	// Price of the agent's turns, which is stored in `prices` of the budget. Requires `billing:write`. Without it, a stored price stays.
	Pricing *AgentPricing `json:"pricing,omitzero"`
	// True to test the agent with its new keys first, which takes up to 25 seconds and requires `session:create`. If it does not answer, the
	// request fails with `CONFLICT` and stores nothing.
	Test *bool `json:"test,omitzero"`
}

// AgentSignInRequest: Request to sign an agent in.
type AgentSignInRequest struct {
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// One of the agent's methods; with another one the sign-in fails. Defaults to the first.
	MethodID *string `json:"methodId,omitzero"`
}

// AgentSignIn: A sign-in of an agent's program at its provider.
//
// An agent can sign in if it sends or prints a link, but not by a method that needs a full terminal. It signs in within its sandbox, so
// `SANDBOX_HOSTS` has to permit its provider. The gateway stores neither the link nor the code. Everyone in a session sees as whom
// Claude Code or Codex is signed in.
//
// The gateway stores the files of a sign-in for all gateways of a cluster. On a disk, only the gateway's user can read them. For agents
// other than Claude Code, Codex and Gemini CLI, it stores up to 32 text files from the home folder, with 256 KiB in all. A personal sign-in
// fails if the agent keeps it elsewhere. Signing out applies from the next turn.
//
// A sign-in serves one person. Only the agent's program refreshes its tokens, in the session's copy. The gateway passes them on to the stored
// sign-in and to the other sessions of that person. If the tokens expire within five minutes, sessions wait with their start or prompt
// until one of them has refreshed, for up to 20 seconds each. If a provider rejects tokens that another session has replaced, the gateway
// sends the prompt again within the same turn.
type AgentSignIn struct {
	// ID of the sign-in.
	ID string `json:"id"`
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Progress of the sign-in: `starting` until the agent has a link, `waiting` until a person has used it. The other states are final. Values: `starting`, `waiting`, `complete`, `failed`, `cancelled`.
	Status string `json:"status"`
	// Methods that the agent offers. Empty until it has started.
	Methods []AgentSignInMethod `json:"methods" zero:"[]"`
	// The method in use. Absent until the agent has started, unless the request has named one.
	MethodID *string `json:"methodId,omitzero"`
	// Link that a person has to open, with the scheme `https` or `http`. Present only while the status is `waiting`.
	URL *string `json:"url,omitzero"`
	// The agent's instructions while the status is `waiting`, for example with a device code. If it is `failed`, the cause.
	Message *string `json:"message,omitzero"`
	// True while the agent waits for a code that the linked page shows.
	NeedsCode bool `json:"needsCode"`
	// Time at which the sign-in fails unless it has ended.
	ExpiresAt time.Time `json:"expiresAt"`
}

// AgentSignInMethod: A method by which an agent's program signs in.
type AgentSignInMethod struct {
	// The agent's ID of the method.
	MethodID string `json:"methodId"`
	// Display name.
	Name string `json:"name"`
}

// AgentSignInCode: A code that completes a sign-in.
type AgentSignInCode struct {
	// The code that the linked page shows.
	Code string `json:"code"`
}

// AgentProgramsListParams: Parameters of `GET /api/v1/agent-programs`.
type AgentProgramsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// AgentProgramPage: A page of agent programs: installed ones first, then by ID.
type AgentProgramPage struct {
	// Items of this page.
	Items []AgentProgram `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// AgentProgram: An agent program that is tested with the gateway.
//
// The gateway installs the program once, with the npm settings and the proxy of its own user. Afterwards the program starts offline. When a
// release of the gateway tests a newer version, that one is installed in the background. A replaced version is removed a week after its
// last start. While an installation fails in production, `npx` runs the entry as it is written.
//
// A program is instead installed once for each tenant if its entry names a version or sets `npm_config_registry` in `env`. That also holds
// with a `SANDBOX_COMMAND`, where the entry's version applies until an operator chooses one.
//
// The adapters include the Claude Code and Codex that they are tested with. To run another one, set `CLAUDE_CODE_EXECUTABLE` or
// `CODEX_PATH` to its path, either in the entry's `env` or before `diminuendo` starts the gateway.
//
// If agents can run the user's own `claude`, the gateway installs only the adapter, which takes 25 MiB in place of about 370. It installs
// the complete package in these cases:
//
//   - That `claude` is missing or older than 2.1.328, or the agent fails to start with it. The turn waits for the installation. If `claude` hangs, the turn fails, and the next one installs the package.
//   - The agent runs in a sandbox.
//   - An operator chooses a version of the adapter other than the tested one.
//   - `CLAUDE_CODE_EXECUTABLE` is set to an empty value.
//
// From then on, all agents run the complete package. To return to your own `claude`, delete `programs/claude-code` in the data folder.
type AgentProgram struct {
	// Identifies the program, for example `claude-code`.
	ID string `json:"id"`
	// Display name.
	Name string `json:"name"`
	// Tested version of the package that the gateway installs if the machine has no command for the Agent Client Protocol.
	Version string `json:"version"`
	// Names of the keys that the program can use, the usual one first. One of them is enough.
	Credentials []string `json:"credentials" zero:"[]"`
	// True if the program, or the one for which it is an adapter, is in the `PATH` of the gateway.
	Installed bool `json:"installed"`
	// True if the program itself is in the `PATH` of the gateway. Agents then run that one, and the gateway installs nothing.
	UsesOwnCommand *bool `json:"usesOwnCommand,omitzero"`
	// Version that agents start from the gateway's own installation. Absent if it has none.
	InstalledVersion *string `json:"installedVersion,omitzero"`
	// The last installation that a running gateway has begun.
	Installation *ProgramInstallation `json:"installation,omitzero"`
}

// ProgramInstallation: An installation of an agent program by the gateway.
type ProgramInstallation struct {
	// Version of the program's package.
	Version string `json:"version"`
	// After `failed`, agents start the same version as before. Values: `running`, `complete`, `failed`.
	State string `json:"state"`
	// Progress, result or reason of the failure, for people.
	Message string `json:"message"`
	// Time at which the installation began.
	StartedAt time.Time `json:"startedAt"`
}

// AgentProgramVersion: A version of an agent program.
type AgentProgramVersion struct {
	// Version of the program's package.
	Version string `json:"version"`
}

// ModelListRequest: Request body for listing the models of a provider.
type ModelListRequest struct {
	// Provider or protocol of the endpoint, as in the agent's entry. An Ensemble gateway has no list. Values: `openai`, `openai-responses`, `anthropic`, `gemini`, `azure`, `openrouter`, `ollama`, `llama.cpp`.
	API string `json:"api"`
	// Base URL of the endpoint, as in the agent's entry. Its host must be public, or in a network of `INTEGRATION_NETWORKS`.
	URL *string `json:"url,omitzero"`
	// Value of the provider's key. It is not stored. Without this field and `credential`, no key is sent.
	APIKey *string `json:"apiKey,omitzero"`
	// Name of the tenant's credential that has the key. Excludes `apiKey`.
	Credential *string `json:"credential,omitzero"`
}

// ModelList: The language models of a provider.
//
// For Azure, these are the models that a resource can deploy, not its deployments.
type ModelList struct {
	// Up to 1,000 models, the newest first if the provider lists dates. Omits models that are known not to answer prompts.
	Items []ListedModel `json:"items" zero:"[]"`
	// True if the provider has further models.
	Truncated bool `json:"truncated"`
}

// ListedModel: A language model that a provider offers.
type ListedModel struct {
	// Name of the model, as the endpoint knows it.
	Model string `json:"model"`
	// Display name.
	Title string `json:"title"`
	// Maximum number of tokens that the model can process in one request. Absent if the provider does not list it.
	ContextTokens *int64 `json:"contextTokens,omitzero"`
}

// SessionMCPServersListParams: Parameters of `GET /api/v1/sessions/{sessionId}/mcp-servers`.
type SessionMCPServersListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// MCPServerPage: A page of MCP servers, by name.
type MCPServerPage struct {
	// Items of this page.
	Items []MCPServer `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// MCPServer: An MCP server, without the parts of its configuration that may be secret.
//
// A server that an editor passes replaces all others of its name, and is not stored. The demonstrations and agents on Podium cannot use
// servers. For a model agent without the tool `run`, only the agents file and editors can name a program as a server. `--mcp-config`
// expands placeholders for environment variables, also with a default after `:-`, but the API and the agents file do not. Ordinary values,
// such as that of `NODE_ENV=production`, are not removed from the agent's output.
//
// The gateway speaks version 2026-07-28 of MCP and the earlier ones. An agent program has to support the server's version itself, and
// manages its own connections. The gateway tests each server before it starts an agent program, so a server's program starts twice. It
// retries a remote server that has failed with a backoff of up to 15 seconds, unless the server has denied access, and restarts the agent
// between turns once the server works.
//
// A model agent retries a failed server for up to 10 seconds in each turn, and reconnects a lost one at the next call or turn. It repeats a
// call only if the server has rejected its session with status 404 or 400. It closes the connection to a server whose message exceeds
// `jsonValues` or `frameBytes`, or 10 MiB for a program.
type MCPServer struct {
	// Name of an MCP server. Agents use it as the prefix of the server's tools.
	Name string `json:"name"`
	// Transport of an MCP server: `stdio` for a program, `http` for streamable HTTP, `sse` for HTTP with server-sent events.
	Type MCPTransport `json:"type"`
	// Level at which the server is set: `catalogue` in the agents file, `agent` for all of the tenant's sessions with an agent, `session` for
	// one session. A server replaces one of the same name from an earlier level.
	Source string `json:"source"`
	// True if the session has chosen this server of the tenant. Its source is then `session`. Absent otherwise.
	OfTenant *bool `json:"ofTenant,omitzero"`
	// Program of the server, without its arguments; for the source `catalogue` also without its folder. Absent if the server has a URL.
	Command *string `json:"command,omitzero"`
	// Scheme, host and port of the server's URL. Absent if the server is a program.
	Origin *string `json:"origin,omitzero"`
	// Names of the server's environment variables or headers.
	SecretNames []string `json:"secretNames" zero:"[]"`
}

// AgentMCPServersListParams: Parameters of `GET /api/v1/agents/{agentType}/mcp-servers`.
type AgentMCPServersListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// MCPServersListParams: Parameters of `GET /api/v1/mcp-servers`.
type MCPServersListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// TenantMCPServerPage: A page of the tenant's MCP servers, by name.
type TenantMCPServerPage struct {
	// Items of this page.
	Items []TenantMCPServer `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// TenantMCPServer: An MCP server that the tenant's sessions can choose, without the parts of its configuration that may be secret.
type TenantMCPServer struct {
	// Name of an MCP server. Agents use it as the prefix of the server's tools.
	Name string `json:"name"`
	// Transport of an MCP server: `stdio` for a program, `http` for streamable HTTP, `sse` for HTTP with server-sent events.
	Type MCPTransport `json:"type"`
	// Program of the server, without its arguments. Absent if the server has a URL.
	Command *string `json:"command,omitzero"`
	// Scheme, host and port of the server's URL. Absent if the server is a program.
	Origin *string `json:"origin,omitzero"`
	// Names of the environment variables or headers whose values are stored with the server.
	SecretNames []string `json:"secretNames" zero:"[]"`
	// Names of credentials, by the variable or header that receives the value.
	Credentials map[string]string `json:"credentials" zero:"{}"`
	// Present if members connect the server with their own accounts.
	Oauth *MCPOAuth `json:"oauth,omitzero"`
}

// MCPOAuth: OAuth settings of an MCP server, without the secret.
type MCPOAuth struct {
	// ID of a client that is registered at the authorization server, with the gateway's `/settings/mcp-servers/{name}` as its redirect URI.
	// By default the gateway registers one for each sign-in.
	ClientID *string `json:"clientId,omitzero"`
	// Scopes to request, separated by spaces. By default those that the server announces. `offline_access` is added if it is supported.
	Scope *string `json:"scope,omitzero"`
	// Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
	// without this field keeps the stored issuer, unless it has another origin in `url` and does not repeat the stored `clientId`.
	Issuer *string `json:"issuer,omitzero"`
	// Whether a secret is stored for the client.
	HasClientSecret bool `json:"hasClientSecret"`
}

// TenantMCPServerConfig: Request body for setting an MCP server of the tenant. A request with other fields fails with `INVALID_MESSAGE`.
type TenantMCPServerConfig struct {
	// Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`.
	Command *string `json:"command,omitzero"`
	// Command-line arguments. Only with `command`.
	Args []string `json:"args,omitzero"`
	// Environment variables of the program, by name. Only with `command`.
	Env map[string]string `json:"env,omitzero"`
	// HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`.
	URL *string `json:"url,omitzero"`
	// HTTP headers of each request, by name. Only with `url`.
	Headers map[string]string `json:"headers,omitzero"`
	// Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`.
	Type *MCPTransport `json:"type,omitzero"`
	// Further variables of the program, or headers of each request, each with the name of the tenant's credential that has its value. In the
	// header `Authorization`, a value without a space follows `Bearer`. An agent cannot start if one of the credentials is missing.
	Credentials map[string]string `json:"credentials,omitzero"`
	// Lets each member connect the server with their own account. Requires the transport `http`, and HTTPS except on loopback. A header
	// `Authorization` is then only for sessions without a connection. A change of `url`, `clientId`, `scope` or `issuer` disconnects all
	// members.
	Oauth *MCPOAuthConfig `json:"oauth,omitzero"`
}

// MCPOAuthConfig: OAuth settings of an MCP server. Most servers need none of the fields. A request with other fields fails with `INVALID_MESSAGE`.
type MCPOAuthConfig struct {
	// ID of a client that is registered at the authorization server, with the gateway's `/settings/mcp-servers/{name}` as its redirect URI.
	// By default the gateway registers one for each sign-in.
	ClientID *string `json:"clientId,omitzero"`
	// Secret of the client. Only with `clientId`. It is stored encrypted and never returned.
	ClientSecret *string `json:"clientSecret,omitzero"`
	// Scopes to request, separated by spaces. By default those that the server announces. `offline_access` is added if it is supported.
	Scope *string `json:"scope,omitzero"`
	// Issuer identifier of the only authorization server at which members can sign in. By default that of the first connection. A request
	// without this field keeps the stored issuer, unless it has another origin in `url` and does not repeat the stored `clientId`.
	Issuer *string `json:"issuer,omitzero"`
}

// MCPConnectionsListParams: Parameters of `GET /api/v1/me/mcp-connections`.
type MCPConnectionsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// MCPConnectionPage: A page of connections, by name.
type MCPConnectionPage struct {
	// Items of this page.
	Items []MCPConnection `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// MCPConnection: A member's connection to an MCP server of the tenant that has `oauth`.
//
// The member has 15 minutes to consent. Like the server, its authorization server needs HTTPS except on loopback, and must be public or in
// `WEBHOOK_ALLOW`. An agent program gets a URL on its loopback, where a proxy adds the token. Its requests wait while the gateway restarts.
// No connection is used in a session of an API key, an automation, a room or a chat channel, in one that somebody else has directed, or by
// a reviewer or attempt on the work of others.
//
//   - Tokens are encrypted and backed up like personal keys. The gateway renews a token once for all sessions and gateways.
//   - While the authorization server is down, calls fail once the token has expired, but the connection stays.
//   - Connecting again replaces the former tokens. They are also revoked, unless the client ID stays the same, because the provider might then end the new tokens too.
//   - When a member is removed, their sessions lose the tokens at once. The job `member.revoke_mcp_connection` revokes and deletes them. If it still fails after a day, it only deletes them.
//   - A new client secret keeps the tokens. Existing connections keep using the stored issuer, even if the server names another.
type MCPConnection struct {
	// Name of the server.
	Name string `json:"name"`
	// `expired` if the gateway cannot renew the token, so that the member has to connect again. A revocation shows after the next use. Values: `disconnected`, `connected`, `expired`.
	Status string `json:"status"`
}

// MCPAuthorization: A started sign-in at an MCP server.
type MCPAuthorization struct {
	// Address to open in the member's browser. The browser returns to `/settings/mcp-servers/{name}` of the gateway's console.
	URL string `json:"url"`
	// Time until which the sign-in can be completed.
	ExpiresAt time.Time `json:"expiresAt"`
}

// MCPAuthorizationResponse: The query parameters with which the browser has returned from the sign-in at an MCP server.
type MCPAuthorizationResponse struct {
	// Authorization code.
	Code string `json:"code"`
	// Value that identifies the sign-in.
	State string `json:"state"`
	// Issuer of the code. Required if the authorization server announces this parameter.
	Iss *string `json:"iss,omitzero"`
}

// Identity: Authenticated identity of a connection.
type Identity struct {
	// User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place.
	UserID string `json:"userId"`
	// Email address; empty if unknown.
	Email string `json:"email"`
	// Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
	// characters fails with `AUTH_FAILED`.
	TenantID string `json:"tenantId"`
	// Predefined role.
	Role Role `json:"role"`
	// Custom role, as in `Member`.
	CustomRole *string `json:"customRole,omitzero"`
	// Permissions that the role grants. For an API key, those that the key was given, too.
	Permissions []Permission `json:"permissions" zero:"[]"`
}

// Preferences: Preferences of the caller. `config/*` on `/acp` accesses the same entries in the scope `user`.
type Preferences struct {
	// Values of any JSON type by key.
	Preferences map[string]any `json:"preferences" zero:"{}"`
}

// PreferencesPatch: Request body for changing the caller's preferences.
type PreferencesPatch struct {
	// New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged.
	Preferences map[string]any `json:"preferences" zero:"{}"`
}

// MeListDevicesParams: Parameters of `GET /api/v1/me/devices`.
type MeListDevicesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// DevicePage: A page of the caller's devices.
type DevicePage struct {
	// Items of this page.
	Items []Device `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Device: A device of the caller. Stored as the entry `device` in the device's configuration scope.
type Device struct {
	// Device ID, chosen by the client.
	ID string `json:"id"`
	// Display name.
	Name string `json:"name"`
	// Platform of the device, for example `ios` or `web`.
	Platform *string `json:"platform,omitzero"`
	// Push notification token.
	PushToken *string `json:"pushToken,omitzero"`
	// Capabilities of the device, defined by the client.
	Capabilities map[string]any `json:"capabilities,omitzero"`
	// The paired device that has written this entry. Push messages end when it is revoked.
	PairedDeviceID *string `json:"pairedDeviceId,omitzero"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
}

// NewDevice: Request body for creating or replacing a device.
type NewDevice struct {
	// Display name.
	Name string `json:"name"`
	// Platform of the device, for example `ios` or `web`.
	Platform *string `json:"platform,omitzero"`
	// Push notification token.
	PushToken *string `json:"pushToken,omitzero"`
	// Capabilities of the device, defined by the client.
	Capabilities map[string]any `json:"capabilities,omitzero"`
}

// UsersReadNameParams: Parameters of `GET /api/v1/users/name`.
type UsersReadNameParams struct {
	// The user to name.
	UserID string `query:"userId"`
}

// UserName: The name under which a user is shown.
type UserName struct {
	// User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place.
	UserID string `json:"userId"`
	// Name of the user's account at the gateway, up to 200 characters, or else their email address. Callers without `member:read` get only the part of another
	// user's address before the `@`. Absent if neither is known, or if the user has never been a member of the tenant.
	Name *string `json:"name,omitzero"`
}

// MembersListParams: Parameters of `GET /api/v1/members`.
type MembersListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// MemberPage: A page of members, sorted by user ID.
type MemberPage struct {
	// Items of this page.
	Items []Member `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Member: A member of a tenant.
//
// An address is confirmed by the link in the email at sign-up, by a password reset by email, by an invitation for this address, by an
// operator's link for an owner, by the company's directory, or by an identity provider that does not report it as unverified. A member who
// accepts an invitation keeps their role. Commits and exports omit an unconfirmed address.
//
// A password reset by email gives the owner of an address the account that has claimed it. Unless that account has two-factor
// authentication, the reset therefore deletes its passkeys. It also deletes the API keys, devices, preferences and notifications that the
// account has in tenants where the address is unconfirmed.
type Member struct {
	// User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place.
	UserID string `json:"userId"`
	// Email address. Absent if unknown.
	Email *string `json:"email,omitzero"`
	// True if nobody has confirmed `email`, which may belong to somebody else. It then names no member and gets no notifications. Absent otherwise.
	EmailUnverified *bool `json:"emailUnverified,omitzero"`
	// Predefined role.
	Role Role `json:"role"`
	// Custom role, which decides the permissions. `role` is then the most privileged predefined role that grants nothing beyond
	// it, or `viewer`. Absent for a predefined role.
	CustomRole *string `json:"customRole,omitzero"`
	// Time at which the user became a member.
	CreatedAt time.Time `json:"createdAt"`
	// Time of the last change of the role or email address.
	UpdatedAt time.Time `json:"updatedAt"`
}

// NewMember: Request body for adding a member.
type NewMember struct {
	// ID of the user, or the email address of a former member.
	UserID string `json:"userId"`
	// Predefined or custom role.
	Role string `json:"role"`
}

// MemberPatch: Request body for changing a member.
type MemberPatch struct {
	// Predefined or custom role.
	Role string `json:"role"`
}

// MembersListHoldingsParams: Parameters of `GET /api/v1/members/{userId}/holdings`.
type MembersListHoldingsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// HoldingPage: A page of what acts in a member's name, sorted by kind.
type HoldingPage struct {
	// Items of this page.
	Items []Holding `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Holding: Something that acts in a member's name.
type Holding struct {
	// Kind of thing that acts in a member's name.
	Kind HoldingKind `json:"kind"`
	// Identifies it among those of its kind.
	ID string `json:"id"`
	// Name for people. Absent if it has none besides its ID.
	Name *string `json:"name,omitzero"`
	// Session that it belongs to, if there is one.
	SessionID *string `json:"sessionId,omitzero"`
	// Effect of the removal of the member. Something that is `transferred` stays switched off until somebody switches it on. A landing that
	// is `stopped` does not end: it is held until somebody else approves it.
	//
	// Values: `stopped`, `deleted`, `transferred`, `kept`.
	Outcome string `json:"outcome"`
}

// MembersDeleteParams: Parameters of `DELETE /api/v1/members/{userId}`.
type MembersDeleteParams struct {
	// Member who becomes the creator of the automations and webhooks, and must be permitted to create automations. By default the caller, or
	// else the owner who joined first.
	Successor *string `query:"successor"`
}

// NotificationSettings: Notification settings of a person. Stored as the preference `notifications`.
//
// A `request` goes to the owners of the tenant if the person who started the turn has left it. Any answer closes all notifications about
// the request. `turnFailed` is sent after the same delay as a request. The sessions of an automation send it only for pauses, because a
// failed run has its own notification.
//
// `landingHeld` goes to the member who approved the landing last, and is closed when somebody continues the landing, or it ends. If that
// member can no longer continue it, it goes to the creator of the session, or else to the owners who can see the session. The turns of its
// task, its repairs and its reviewers notify only of requests and pauses. Waiting for other tasks notifies nobody.
//
// The approvers of a `job` get one `report` when each of its landings has ended, is held, or waits behind a held one of that job. It covers
// the sessions that they can see. A member gets none if their own stop has brought the job to rest.
//
// Emails show HTML in the reports and questions of automations as text, and images as links. Like webhooks, push services must be public or
// in a network of `WEBHOOK_ALLOW`.
type NotificationSettings struct {
	// Channels by kind of notification. Default: `{}`.
	Channels *NotificationChannels `json:"channels,omitzero"`
	// Hours in which emails, push messages and webhooks wait. The inbox is always up to date.
	QuietHours *QuietHours `json:"quietHours,omitzero"`
	// Time zone of the quiet hours. Default: `"UTC"`.
	TimeZone *string `json:"timeZone,omitzero"`
	// URL that receives a `WebhookNotification` for each notification, for example an incoming webhook of a chat. Addresses in private networks
	// fail, unless the operator permits them.
	WebhookURL *string `json:"webhookUrl,omitzero"`
}

// NotificationChannels: Channels of each kind of notification. A kind that is missing has its default: none for `turnEnded`, `inbox` and `push` for
// `turnFailed`, and otherwise all channels.
type NotificationChannels struct {
	// An agent waits for an answer or a permission.
	Request []NotificationChannel `json:"request,omitzero"`
	// A turn of the person ended while nobody had the session open.
	TurnEnded []NotificationChannel `json:"turnEnded,omitzero"`
	// A job failed permanently.
	JobDead []NotificationChannel `json:"jobDead,omitzero"`
	// A webhook was disabled.
	WebhookDisabled []NotificationChannel `json:"webhookDisabled,omitzero"`
	// A run of an automation failed.
	AutomationFailed []NotificationChannel `json:"automationFailed,omitzero"`
	// A soft limit of the budget was exceeded.
	BudgetExceeded []NotificationChannel `json:"budgetExceeded,omitzero"`
	// An automation waits for a decision.
	Approval []NotificationChannel `json:"approval,omitzero"`
	// An automation reports a result.
	Report []NotificationChannel `json:"report,omitzero"`
	// A session may have lost files.
	FilesLost []NotificationChannel `json:"filesLost,omitzero"`
	// A turn of the person has failed, even if somebody has the session open. If `turnEnded` applies too, the person gets one notification
	// of that kind, by the channels of both.
	TurnFailed []NotificationChannel `json:"turnFailed,omitzero"`
	// A landing that the person has approved is held.
	LandingHeld []NotificationChannel `json:"landingHeld,omitzero"`
}

// QuietHours: Hours in which emails, push messages and webhooks wait. The inbox is always up to date.
type QuietHours struct {
	// Start time, in the time zone of the settings.
	From string `json:"from"`
	// End. If it is not after `from`, it is on the next day.
	To string `json:"to"`
	// Whether requests of agents and approvals are sent nevertheless. Default: `false`.
	ExceptRequests *bool `json:"exceptRequests,omitzero"`
}

// ReachableChannels: State of the channels by which the caller can be reached.
type ReachableChannels struct {
	// Address that emails are sent to; null if there is no SMTP server, or the person has no confirmed address.
	Email *string `json:"email"`
	// Number of browsers that have registered for push messages.
	PushDevices int64 `json:"pushDevices"`
	// Public key (VAPID) with which browsers register, in URL-safe Base64.
	PushKey string `json:"pushKey"`
}

// NotificationTest: Request body for a test.
type NotificationTest struct {
	// Way to reach a person.
	Channel NotificationChannel `json:"channel"`
}

// NotificationTestResult: Result of a test.
type NotificationTestResult struct {
	// Number of recipients that have accepted the notification: of devices for `push`, otherwise 1.
	Recipients int64 `json:"recipients"`
}

// InboxListParams: Parameters of `GET /api/v1/inbox`.
type InboxListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Whether to list archived items instead of the others. Default: `false`.
	Archived *bool `query:"archived"`
}

// InboxPage: A page of an inbox, newest items first.
type InboxPage struct {
	// Items of this page.
	Items []InboxEntry `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Number of items that are neither read nor closed, on all pages.
	Unread int64 `json:"unread"`
}

// InboxEntry: A notification in the inbox of a person.
type InboxEntry struct {
	// ID of the item.
	ItemID string `json:"itemId"`
	// Kinds of events that people are notified of. New versions of the gateway add kinds.
	Kind NotificationKind `json:"kind"`
	// Title of the item: the name of what it is about, for example of the session.
	Title string `json:"title"`
	// The question of the agent, or what has happened. The report of an automation is Markdown.
	Text string `json:"text"`
	// Path of the resource that the item is about, for example `sessions/{sessionId}`.
	Subject string `json:"subject"`
	// Session that the item refers to.
	SessionID *string `json:"sessionId,omitzero"`
	// The question or permission request that waits. Only for `request`.
	RequestID *string `json:"requestId,omitzero"`
	// Automation run that created the item.
	RunID *string `json:"runId,omitzero"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the person has read it; null if they have not.
	ReadAt *time.Time `json:"readAt"`
	// Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open.
	ClosedAt *time.Time `json:"closedAt"`
	// Time at which the person has archived it; null if they have not.
	ArchivedAt *time.Time `json:"archivedAt"`
}

// InboxChange: Number of items that a request has changed.
type InboxChange struct {
	// Number of changed items.
	Changed int64 `json:"changed"`
}

// Settings: Settings of the tenant. `config/*` on `/acp` accesses the same entries in the scope `tenant`.
type Settings struct {
	// Values of any JSON type by key.
	Settings map[string]any `json:"settings" zero:"{}"`
}

// SettingsPatch: Request body for changing the tenant's settings.
type SettingsPatch struct {
	// New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged.
	Settings map[string]any `json:"settings" zero:"{}"`
}

// RetentionPreviewRequest: Request body for previewing a retention policy.
type RetentionPreviewRequest struct {
	// Policy to preview. By default the saved one.
	Policy *RetentionPolicy `json:"policy,omitzero"`
}

// RetentionPolicy: Times after which the gateway archives and deletes unused sessions, once a day. Those of a tenant are its settings
// `retention.archiveAfterDays` and `retention.deleteAfterDays`. Unknown fields fail with `INVALID_MESSAGE`.
//
// Setting a tenant's policy needs `config:manage` and `session:manage`, and also `session:archive` to archive or `session:delete` to
// delete. An import never sets it, and it does not apply while the tenant is suspended or archived.
//
// An automation's policy covers the sessions that its runs have created for its present creator, also while it is paused. It applies only
// while that creator has `session:archive` or `session:delete_own`, as the policy needs.
//
// The audit log shows the actor `system`, with the correlation ID `retention` or the ID of the automation.
type RetentionPolicy struct {
	// Days without use after which a session is archived. By default never.
	ArchiveAfterDays *int64 `json:"archiveAfterDays,omitzero"`
	// Days without use after which a session is deleted permanently, whether or not it is archived. By default never.
	DeleteAfterDays *int64 `json:"deleteAfterDays,omitzero"`
}

// RetentionPreview: Effects that a retention policy would have now. The counts include private sessions. For an automation with more than 20 such sessions,
// the counts and the list may include some that stay because a person has continued them.
type RetentionPreview struct {
	// Policy that was previewed.
	Policy RetentionPolicy `json:"policy"`
	// Saved policy of the tenant. It also applies to the sessions of automations.
	TenantPolicy RetentionPolicy `json:"tenantPolicy"`
	// Number of sessions that would be archived.
	ArchiveCount int64 `json:"archiveCount"`
	// Number of sessions that would be deleted.
	DeleteCount int64 `json:"deleteCount"`
	// Number of sessions that are old enough, but stay because an agent, a queued turn, a landing or an automation needs them.
	KeptCount int64 `json:"keptCount"`
	// Up to 1,000 of the sessions that would be archived or deleted and that the caller can see, the longest unused first.
	Sessions []ExpiredSession `json:"sessions" zero:"[]"`
}

// ExpiredSession: A session that a retention policy would archive or delete.
type ExpiredSession struct {
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	ID string `json:"id"`
	// Display name of a session.
	Name string `json:"name"`
	// Effect of the policy on the session. Values: `archive`, `delete`.
	Action string `json:"action"`
	// Time from which its days are counted.
	LastUsedAt time.Time `json:"lastUsedAt"`
}

// ProjectsListParams: Parameters of `GET /api/v1/projects`.
type ProjectsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// ProjectPage: A page of projects, sorted by ID.
type ProjectPage struct {
	// Items of this page.
	Items []Project `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Project: A project groups sessions. Stored as the entry `project` in the project's configuration scope.
type Project struct {
	// Project ID, assigned by the gateway.
	ID string `json:"id"`
	// Display name of a project.
	Name string `json:"name"`
	// Description of the project. Empty if none was given.
	Description string `json:"description"`
	// Custom data of the client. The gateway only stores it.
	Metadata map[string]any `json:"metadata" zero:"{}"`
	// Agent type of new sessions, unless they name another one.
	AgentType *string `json:"agentType,omitzero"`
	// Registered repository of new sessions, unless they name another one.
	Source *SourceReference `json:"source,omitzero"`
	// Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names.
	Settings *SettingValues `json:"settings,omitzero"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// User who created the project.
	CreatedBy string `json:"createdBy"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
}

// NewProject: Request body for creating a project.
type NewProject struct {
	// Display name of a project.
	Name string `json:"name"`
	// Description of the project. Default: `""`.
	Description *string `json:"description,omitzero"`
	// Custom data of the client. The gateway only stores it. Empty by default.
	Metadata map[string]any `json:"metadata,omitzero"`
	// Agent type of new sessions, unless they name another one. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it.
	AgentType *string `json:"agentType,omitzero"`
	// Short form of `source` for a repository at GitHub.
	Repository *RepositoryReference `json:"repository,omitzero"`
	// Registered repository of new sessions, unless they name another one. Excludes `repository`.
	Source *SourceReference `json:"source,omitzero"`
	// Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names.
	Settings *SettingValues `json:"settings,omitzero"`
}

// ProjectPatch: Request body for changing a project. Omitted fields stay unchanged.
type ProjectPatch struct {
	// Display name of a project.
	Name *string `json:"name,omitzero"`
	// New description of the project.
	Description *string `json:"description,omitzero"`
	// Custom data of the client. Replaces the previous data as a whole.
	Metadata map[string]any `json:"metadata,omitzero"`
	// New agent type of new sessions; null for none. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it.
	AgentType Nullable[string] `json:"agentType,omitzero"`
	// Short form of `source` for a repository at GitHub; null for none.
	Repository Nullable[RepositoryReference] `json:"repository,omitzero"`
	// New registered repository of new sessions; null for none. Excludes `repository`.
	Source Nullable[SourceReference] `json:"source,omitzero"`
	// New mode, model and other options of new sessions; null for none. Replaces the previous ones as a whole.
	Settings Nullable[SettingValues] `json:"settings,omitzero"`
}

// RoomsListParams: Parameters of `GET /api/v1/rooms`.
type RoomsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// RoomPage: A page of rooms, sorted by ID.
type RoomPage struct {
	// Items of this page.
	Items []RoomSummary `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// RoomSummary: A room or an inbox with the number of people in it.
type RoomSummary struct {
	// ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
	// members send events of any name to it without joining. It stores the last 100.
	ID string `json:"id"`
	// Display name of a room.
	Name string `json:"name"`
	// Description of the purpose of a room or an event.
	Description *string `json:"description,omitzero"`
	// Number of people in the room.
	Size int64 `json:"size"`
	// Maximum number of people. Absent if there is no limit.
	MaxSize *int64 `json:"maxSize,omitzero"`
	// Audience of the room.
	Visibility RoomVisibility `json:"visibility"`
	// Names of the events that the room accepts; `*` for any.
	EventNames []string `json:"eventNames" zero:"[]"`
	// Whether clients cannot change or delete it: true for a room of `ROOMS_FILE`, and for an inbox.
	Predefined bool `json:"predefined"`
	// User who created the room. Absent for a predefined one.
	CreatedBy *string `json:"createdBy,omitzero"`
}

// NewRoom: Request body for creating a room.
type NewRoom struct {
	// ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed.
	ID string `json:"id"`
	// Display name of a room.
	Name string `json:"name"`
	// Description of the purpose of a room or an event.
	Description *string `json:"description,omitzero"`
	// Maximum number of people; unlimited by default.
	MaxSize *int64 `json:"maxSize,omitzero"`
	// Audience of the room; `public` by default.
	Visibility *RoomVisibility `json:"visibility,omitzero"`
	// Users who are invited, if the room is private.
	Members []string `json:"members,omitzero"`
	// Events that clients receive unless they choose others; all by default.
	DefaultSubscriptions []string `json:"defaultSubscriptions,omitzero"`
	// Number of stored events that clients receive when they join; none by default.
	SyncHistoryOnJoin *int64 `json:"syncHistoryOnJoin,omitzero"`
	// Events that the room accepts; any by default, without storing them.
	Events []RoomEventDefinition `json:"events,omitzero"`
	// Agents that take part; none by default.
	Agents []RoomAgent `json:"agents,omitzero"`
}

// RoomEventDefinition: An event that a room accepts.
type RoomEventDefinition struct {
	// Name of the event, unique in the room; `*` for all names without their own definition.
	Name string `json:"name"`
	// Description of the purpose of a room or an event.
	Description *string `json:"description,omitzero"`
	// JSON Schema (draft 2020-12) that `data` has to match. `format` is not checked. References and the keywords `pattern`,
	// `patternProperties` and `uniqueItems` fail with `INVALID_MESSAGE`, because checking them can take very long. So does a new schema with a
	// misspelt constraint, or with unknown keywords and no constraint but `type`.
	Schema map[string]any `json:"schema,omitzero"`
	// Storage of these events.
	History *RoomHistory `json:"history,omitzero"`
	// Whether the event is reserved for the backend; false by default. Only the room's agents, callers with `room:manage`, and its creator
	// with `room:create` can send it. For all others, including visitors, it fails with `FORBIDDEN`.
	BackendOnly *bool `json:"backendOnly,omitzero"`
	// Whether the event may be lost so that it does not delay others, like the position of a cursor; false by default. Slow clients skip it,
	// replays and pages omit it, and a connection has a separate `triggersPerWindow` for such events. Fails with `INVALID_MESSAGE` if it has a
	// `history`, or if an agent names it.
	Droppable *bool `json:"droppable,omitzero"`
}

// RoomHistory: Storage of the events of a name. Without it, events are kept for `roomRetention`, so that clients can resume.
type RoomHistory struct {
	// Whether the room stores these events.
	Enabled bool `json:"enabled"`
	// Number of newest events that the room stores.
	Limit int64 `json:"limit"`
}

// RoomAgent: An agent that takes part in a room. Events become turns of its session, and its answers events from `agent:` and its type.
type RoomAgent struct {
	// Agent type, unique in the room. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it.
	AgentType string `json:"agentType"`
	// Names of the events that start a turn; `*` for all. Droppable events and those of agents start none. With `visitors`, `*` stands only
	// for the events of visitors and those named `answerEvent`, so that an answer cannot reveal other events of members. Name those to add them.
	Events []string `json:"events" zero:"[]"`
	// Name of the event that contains an answer. The room has to accept it, with data that has only a `text`.
	AnswerEvent string `json:"answerEvent"`
	// Text that the agent receives in each turn, before the events.
	Instructions *string `json:"instructions,omitzero"`
	// Lets events of visitors start turns, within this budget. Without it, the agent does not receive their events.
	Visitors *VisitorBudget `json:"visitors,omitzero"`
}

// VisitorBudget: Limits on the turns that the visitors of a room start together, on a day in UTC. Further turns fail with `BUDGET_EXCEEDED`. A turn that
// also answers a member does not count.
type VisitorBudget struct {
	// Maximum number of turns.
	MaxTurnsPerDay int64 `json:"maxTurnsPerDay"`
	// Maximum cost in credits; unlimited by default. The turn that exceeds it is stopped. Fails with `INVALID_MESSAGE` if the agent has no price.
	MaxCostPerDay *string `json:"maxCostPerDay,omitzero"`
}

// Room: A room with its definition.
type Room struct {
	// ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed.
	ID string `json:"id"`
	// Display name of a room.
	Name string `json:"name"`
	// Description of the purpose of a room or an event.
	Description *string `json:"description,omitzero"`
	// Maximum number of people. Absent if there is no limit.
	MaxSize *int64 `json:"maxSize,omitzero"`
	// Audience of the room.
	Visibility RoomVisibility `json:"visibility"`
	// Users who are invited, if the room is private.
	Members []string `json:"members" zero:"[]"`
	// Events that clients receive unless they choose others.
	DefaultSubscriptions []string `json:"defaultSubscriptions" zero:"[]"`
	// Number of stored events that clients receive when they join, of all names together; 0 for none.
	SyncHistoryOnJoin int64 `json:"syncHistoryOnJoin"`
	// Events that the room accepts.
	Events []RoomEventDefinition `json:"events" zero:"[]"`
	// Agents that take part.
	Agents []RoomAgent `json:"agents" zero:"[]"`
	// User who has changed `agents` last, and for whom they work. Absent if nobody has.
	AgentsSetBy *string `json:"agentsSetBy,omitzero"`
	// Whether the room comes from `ROOMS_FILE`. Clients cannot change or delete such a room.
	Predefined bool `json:"predefined"`
	// User who created the room. Absent for a predefined one.
	CreatedBy *string `json:"createdBy,omitzero"`
	// True if the creator was removed from the tenant. If they join again, they need an invitation to a private room, as others do.
	ExcludesCreator *bool `json:"excludesCreator,omitzero"`
	// Creation time. Absent for a predefined room.
	CreatedAt *time.Time `json:"createdAt,omitzero"`
	// Time of the last change. Absent for a predefined room.
	UpdatedAt *time.Time `json:"updatedAt,omitzero"`
}

// RoomPatch: Request body for changing a room. Omitted fields stay unchanged; lists are replaced as a whole.
type RoomPatch struct {
	// Display name of a room.
	Name *string `json:"name,omitzero"`
	// New description; null to remove it.
	Description Nullable[string] `json:"description,omitzero"`
	// New maximum number of people; null for no limit. People who are in the room stay.
	MaxSize Nullable[int64] `json:"maxSize,omitzero"`
	// New audience. People who may not see the room any longer receive `room_deleted`.
	Visibility *RoomVisibility `json:"visibility,omitzero"`
	// Users who are invited, if the room is private.
	Members []string `json:"members,omitzero"`
	// Events that clients receive who join from now on, unless they choose others.
	DefaultSubscriptions []string `json:"defaultSubscriptions,omitzero"`
	// Number of stored events that clients receive when they join, of all names together; 0 for none.
	SyncHistoryOnJoin *int64 `json:"syncHistoryOnJoin,omitzero"`
	// Events that the room accepts from now on.
	Events []RoomEventDefinition `json:"events,omitzero"`
	// Agents that take part from now on.
	Agents []RoomAgent `json:"agents,omitzero"`
}

// RoomsParticipantsParams: Parameters of `GET /api/v1/rooms/{roomId}/participants`.
type RoomsParticipantsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// RoomParticipantPage: A page of the people and agents in a room, sorted by ID.
type RoomParticipantPage struct {
	// Items of this page.
	Items []RoomParticipant `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Number of people in the room. Agents do not count.
	Size int64 `json:"size"`
	// State of all agents of the room. Absent if it has none.
	Agents []RoomAgentState `json:"agents,omitzero"`
}

// RoomParticipant: A person in a room, counted once whatever the number of connections, or an agent of the room.
type RoomParticipant struct {
	// ID of the user, or `agent:` and an agent type.
	UserID string `json:"userId"`
}

// RoomAgentState: State of an agent in a room.
type RoomAgentState struct {
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Whether it is answering.
	Working bool `json:"working"`
	// Number of events that wait for its next turn.
	WaitingEvents int64 `json:"waitingEvents"`
	// Session in which it works. Absent before its first turn.
	SessionID *string `json:"sessionId,omitzero"`
	// Reason why its last turn has led to no answer. Absent if that turn has not failed.
	Error *RoomAgentError `json:"error,omitzero"`
}

// RoomAgentError: Failure of an agent in a room.
type RoomAgentError struct {
	// Code of the error.
	Code ErrorCode `json:"code"`
	// Description for people.
	Message string `json:"message"`
	// Time of the failure.
	At time.Time `json:"at"`
}

// RoomsEventsParams: Parameters of `GET /api/v1/rooms/{roomId}/events`.
type RoomsEventsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Names of the events to return, separated by commas; `*` for all. By default, pages have all events, and streams those of
	// `defaultSubscriptions`.
	Event *string `query:"event"`
	// Order of the events in pages. Values: `oldest`, `newest`. Default: `"oldest"`.
	Order *string `query:"order"`
	// Return only events after this sequence number. Ignored if `Last-Event-ID` is given.
	AfterSeq *int64 `query:"afterSeq"`
	// Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are returned.
	Epoch *string `query:"epoch"`
	// A room token, for `EventSource`, which cannot send headers. It replaces `Authorization`. Any other token fails with `AUTH_FAILED`.
	RoomToken *string `query:"roomToken"`
}

// RoomEventPage: A page of the events of a room.
type RoomEventPage struct {
	// Items of this page.
	Items []RoomEvent `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Sequence number of the last event of the room; 0 if there is none.
	LastSeq int64 `json:"lastSeq"`
	// Epoch of the room's log.
	Epoch string `json:"epoch"`
}

// RoomEvent: An event of a room. It is committed before it is sent, and all clients receive the events of a room in the same order.
type RoomEvent struct {
	// Always `room_event`.
	Type string `json:"type" zero:"room_event"`
	// ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
	// members send events of any name to it without joining. It stores the last 100.
	RoomID string `json:"roomId"`
	// Sequence number in the log of the room. Numbers are missing where the client does not subscribe to an event, or it was removed or dropped.
	Seq int64 `json:"seq"`
	// Time of the event.
	Ts int64 `json:"ts"`
	// Name of the event.
	Event string `json:"event"`
	// Sender, set by the gateway: the ID of a user, or `agent:` and an agent type.
	From string `json:"from"`
	// Content of the event.
	Data json.RawMessage `json:"data"`
	// Additional data of the sender, which no schema has checked.
	Meta map[string]any `json:"meta,omitzero"`
	// Event ID chosen by the sender, to make a retry safe. Within `roomRetention`, a room takes one event of a sender for each value.
	ClientEventID *string `json:"clientEventId,omitzero"`
}

func (v *RoomEvent) GetType() string { return v.Type }

// RoomJoined: The connection has joined a room.
type RoomJoined struct {
	// Always `room_joined`.
	Type string `json:"type" zero:"room_joined"`
	// The `ref` of the message that this event answers. Absent if that message had none, and in announcements.
	Ref *string `json:"ref,omitzero"`
	// ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
	// members send events of any name to it without joining. It stores the last 100.
	RoomID string `json:"roomId"`
	// The room at the time of joining.
	Room RoomSummary `json:"room"`
	// Epoch of the room's log. A room that is deleted and created again, or restored from a backup, has another one.
	Epoch string `json:"epoch"`
	// Sequence number of the last event of the room; 0 if there is none.
	LastSeq int64 `json:"lastSeq"`
	// Events that follow.
	//
	//   - `live`: only new events, because no `afterSeq` was given.
	//   - `continued`: the events after `afterSeq`.
	//   - `reset`: all events that the room still stores, because the cursor does not belong to this log, or an event after it was removed that the client subscribes to. The client MUST discard the events that it has stored.
	Resume string `json:"resume"`
	// Names of the events that the connection receives.
	Events []string `json:"events" zero:"[]"`
	// People and agents in the room, including the caller; at most `roomNamedPeople`. `room.size` is the full number of people.
	Participants []RoomParticipant `json:"participants" zero:"[]"`
	// Stored events, newest first, within `eventsPageBytes` and `jsonValues`. Only with `syncHistoryOnJoin`, if `resume` is `live`.
	History []RoomEvent `json:"history,omitzero"`
	// For each of the room's definitions of events, whether it is droppable; `*` stands for other names. Absent if none is.
	Droppable map[string]bool `json:"droppable,omitzero"`
}

func (v *RoomJoined) GetType() string { return v.Type }

// RoomSynced: All events that the client has missed in a room were sent. Later ones are live.
type RoomSynced struct {
	// Always `room_synced`.
	Type string `json:"type" zero:"room_synced"`
	// ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
	// members send events of any name to it without joining. It stores the last 100.
	RoomID string `json:"roomId"`
	// The client has everything up to this sequence number. Pass it, or that of a later event, as `afterSeq` to resume.
	Seq int64 `json:"seq"`
}

func (v *RoomSynced) GetType() string { return v.Type }

// RoomPresence: People have entered or left a room. Changes that follow each other quickly are reported together. Somebody whose last connection is lost
// leaves after `roomAbsence`, so a short break is not a change. A change can repeat what `room_joined` has reported.
type RoomPresence struct {
	// Always `room_presence`.
	Type string `json:"type" zero:"room_presence"`
	// ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
	// members send events of any name to it without joining. It stores the last 100.
	RoomID string `json:"roomId"`
	// Number of people in the room.
	Size int64 `json:"size"`
	// People who have entered. Absent if the room holds more than `roomNamedPeople`.
	Joined []RoomParticipant `json:"joined,omitzero"`
	// People who have left. Absent if the room holds more than `roomNamedPeople`.
	Left []RoomParticipant `json:"left,omitzero"`
}

func (v *RoomPresence) GetType() string { return v.Type }

// RoomDeleted: A room was deleted, or the caller may not see it any longer. The connection has left it.
type RoomDeleted struct {
	// Always `room_deleted`.
	Type string `json:"type" zero:"room_deleted"`
	// ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
	// members send events of any name to it without joining. It stores the last 100.
	RoomID string `json:"roomId"`
}

func (v *RoomDeleted) GetType() string { return v.Type }

// RoomsEventsStreamParams: Parameters of `GET /api/v1/rooms/{roomId}/events`.
type RoomsEventsStreamParams struct {
	// Names of the events to return, separated by commas; `*` for all. By default, pages have all events, and streams those of
	// `defaultSubscriptions`.
	Event *string `query:"event"`
	// Order of the events in pages. Values: `oldest`, `newest`. Default: `"oldest"`.
	Order *string `query:"order"`
	// Return only events after this sequence number. Ignored if `Last-Event-ID` is given.
	AfterSeq *int64 `query:"afterSeq"`
	// Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are returned.
	Epoch *string `query:"epoch"`
	// A room token, for `EventSource`, which cannot send headers. It replaces `Authorization`. Any other token fails with `AUTH_FAILED`.
	RoomToken *string `query:"roomToken"`
	// Sequence number of the last event that the client has received. An empty value is ignored.
	LastEventID *int64 `header:"last-event-id"`
}

// NewRoomEvent: An event that a client sends to a room.
type NewRoomEvent struct {
	// Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller.
	Event string `json:"event"`
	// Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event.
	Data json.RawMessage `json:"data,omitzero"`
	// Additional data, which no schema checks.
	Meta map[string]any `json:"meta,omitzero"`
	// Event ID chosen by the sender, to make a retry safe. Within `roomRetention`, a room takes one event of a sender for each value.
	ClientEventID *string `json:"clientEventId,omitzero"`
}

// SentRoomEvent: Position of an event that was sent to a room.
type SentRoomEvent struct {
	// Sequence number of the event in the log of the room.
	Seq int64 `json:"seq"`
	// Epoch of the room's log.
	Epoch string `json:"epoch"`
	// Time of the event.
	Ts int64 `json:"ts"`
	// True if the `clientEventId` was used before. No new event was sent; `seq` names the earlier one.
	Duplicate bool `json:"duplicate"`
}

// NewRoomToken: Request body for issuing a room token.
type NewRoomToken struct {
	// ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation.
	VisitorID string `json:"visitorId"`
	// Rooms of the visitor, each named once. They have to fit into `roomTokenBytes`. Requests for any other fail with `ROOM_NOT_FOUND`.
	Rooms []RoomGrant `json:"rooms" zero:"[]"`
	// Time for which the token is valid, in seconds. Default: `600`.
	ExpiresInSeconds *int64 `json:"expiresInSeconds,omitzero"`
}

// RoomGrant: Rights of a visitor in a room, which may be private, and need not exist yet. If the room exists when the token is issued, they end with
// its deletion: requests for a later room with the same ID fail with `ROOM_NOT_FOUND`. Otherwise they apply to any room with this ID.
type RoomGrant struct {
	// ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed.
	RoomID string `json:"roomId"`
	// Names of the events that the visitor may send; `*` for all. Others fail with `FORBIDDEN`.
	Send []string `json:"send" zero:"[]"`
	// Names of the events that the visitor may receive, live or stored; `*` for all.
	Receive []string `json:"receive" zero:"[]"`
	// Whether the visitor learns who else is in the room; false by default.
	Presence *bool `json:"presence,omitzero"`
}

// RoomToken: A token that admits a visitor to certain rooms, and to nothing else.
type RoomToken struct {
	// The token, which begins with `dimrt.`. Clients send it like an access token.
	Token string `json:"token"`
	// ID of the visitor in rooms: `visitor:` and the `visitorId`.
	UserID string `json:"userId"`
	// Time at which the token expires; at the latest when the API key of its issuer does.
	ExpiresAt time.Time `json:"expiresAt"`
	// Time until the token expires, in milliseconds.
	ExpiresInMs int64 `json:"expiresInMs"`
}

// RoomTokenRevocation: Request body for revoking the room tokens of a visitor.
type RoomTokenRevocation struct {
	// ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation.
	VisitorID string `json:"visitorId"`
}

// APIKeysListParams: Parameters of `GET /api/v1/api-keys`.
type APIKeysListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// APIKeyPage: A page of API keys, newest first.
type APIKeyPage struct {
	// Items of this page.
	Items []APIKey `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// APIKey: A key by which a program acts for the member who created it.
type APIKey struct {
	// ID of an API key, assigned by the gateway. It is also the part of the key after `dim_`, by which people recognize it.
	ID string `json:"id"`
	// Name of an API key, which describes its purpose.
	Name string `json:"name"`
	// Permissions that the key was given. It lacks those that its owner has lost since.
	Permissions []Permission `json:"permissions" zero:"[]"`
	// Addresses from which the key can be used. Absent if it can be used from everywhere.
	AllowedAddresses []string `json:"allowedAddresses,omitzero"`
	// Time at which the key expires. Absent if it does not expire.
	ExpiresAt *time.Time `json:"expiresAt,omitzero"`
	// Time until which the secret before the last rotation is valid. Absent if there is none.
	PreviousExpiresAt *time.Time `json:"previousExpiresAt,omitzero"`
	// Time of the last use, accurate to 5 minutes. Absent if the key was not used yet.
	LastUsedAt *time.Time `json:"lastUsedAt,omitzero"`
	// User who created the key, and for whom it acts.
	CreatedBy string `json:"createdBy"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
}

// NewAPIKey: Request body for creating an API key.
type NewAPIKey struct {
	// Name of an API key, which describes its purpose.
	Name string `json:"name"`
	// Permissions of the key. The caller must have all of them. Whatever its permissions are, a key cannot manage API keys and roles.
	Permissions []Permission `json:"permissions" zero:"[]"`
	// Addresses from which the key can be used. Everywhere by default.
	AllowedAddresses []string `json:"allowedAddresses,omitzero"`
	// Time at which the key expires. By default it does not expire.
	ExpiresAt *time.Time `json:"expiresAt,omitzero"`
}

// APIKeyWithSecret: An API key with its secret, which the gateway does not store and returns only this once.
type APIKeyWithSecret struct {
	// ID of an API key, assigned by the gateway. It is also the part of the key after `dim_`, by which people recognize it.
	ID string `json:"id"`
	// Name of an API key, which describes its purpose.
	Name string `json:"name"`
	// Permissions that the key was given. It lacks those that its owner has lost since.
	Permissions []Permission `json:"permissions" zero:"[]"`
	// Addresses from which the key can be used. Absent if it can be used from everywhere.
	AllowedAddresses []string `json:"allowedAddresses,omitzero"`
	// Time at which the key expires. Absent if it does not expire.
	ExpiresAt *time.Time `json:"expiresAt,omitzero"`
	// Time until which the secret before the last rotation is valid. Absent if there is none.
	PreviousExpiresAt *time.Time `json:"previousExpiresAt,omitzero"`
	// Time of the last use, accurate to 5 minutes. Absent if the key was not used yet.
	LastUsedAt *time.Time `json:"lastUsedAt,omitzero"`
	// User who created the key, and for whom it acts.
	CreatedBy string `json:"createdBy"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// The key. Send it as a token: `Authorization: Bearer dim_…`.
	Key string `json:"key"`
}

// APIKeyPatch: Request body for changing an API key. Omitted fields stay unchanged.
type APIKeyPatch struct {
	// Name of an API key, which describes its purpose.
	Name *string `json:"name,omitzero"`
	// Permissions of the key, as for a new key.
	Permissions []Permission `json:"permissions,omitzero"`
	// Addresses from which the key can be used. An empty list allows all.
	AllowedAddresses []string `json:"allowedAddresses,omitzero"`
	// Time at which the key expires; null if it does not expire.
	ExpiresAt Nullable[time.Time] `json:"expiresAt,omitzero"`
}

// APIKeyRotation: Request body for rotating an API key.
type APIKeyRotation struct {
	// Time for which the previous secret stays valid, in minutes. Default: `0`.
	OverlapMinutes *int64 `json:"overlapMinutes,omitzero"`
}

// RolesListParams: Parameters of `GET /api/v1/roles`.
type RolesListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// RoleDefinitionPage: A page of roles: the predefined ones from the most to the least privileged, then the custom ones by name.
type RoleDefinitionPage struct {
	// Items of this page.
	Items []RoleDefinition `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// RoleDefinition: A role that members of the tenant can have.
type RoleDefinition struct {
	// Name of a role: a predefined one, such as `member`, or a custom one.
	Name string `json:"name"`
	// Purpose of the role. Empty if none was given.
	Description string `json:"description"`
	// Permissions that the role grants.
	Permissions []Permission `json:"permissions" zero:"[]"`
	// Whether the role is predefined. Predefined roles cannot be changed.
	Predefined bool `json:"predefined"`
}

// NewRole: Request body for creating or replacing a role.
type NewRole struct {
	// Purpose of the role. Default: `""`.
	Description *string `json:"description,omitzero"`
	// Permissions that the role grants. The caller must have all of them.
	Permissions []Permission `json:"permissions" zero:"[]"`
}

// JobsListParams: Parameters of `GET /api/v1/jobs`.
type JobsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// State of the jobs. All by default.
	State *JobState `query:"state"`
	// Type of the jobs. All by default.
	Type *string `query:"type"`
}

// JobPage: A page of jobs, newest first.
type JobPage struct {
	// Items of this page.
	Items []Job `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Job: Work that the gateway does in the background, such as a delivery or the run of an automation.
//
// A failed job is retried after 5 seconds, and then with exponential backoff. It is dead at once if further attempts are useless, for
// example because a resource was deleted. A dead job is retried after 1 minute, 10 minutes and 1 hour, and then the journal gets
// `job.dead`. If the gateway was killed soon after a job began, four times in a row, the job waits first, so that it cannot cause a crash
// loop. Jobs are removed 30 days after their end, and recurring ones, such as the clock of an automation, at once.
//
// Each gateway runs a limited number of jobs at a time, and one tenant gets at most half of them. Test runs of comparisons and reviews have
// their own limit of four for each gateway, and two for one tenant. Jobs of the type `turn.call` have no limit and take no slot. A draining
// gateway takes no more jobs. It hands over the runs of automations at once, and their turns continue.
type Job struct {
	// ID of a job, assigned by the gateway.
	ID string `json:"id"`
	// Kind of work of a job, for example `webhook.deliver`. New versions of the gateway add types.
	Type string `json:"type"`
	// State of a job.
	State JobState `json:"state"`
	// Urgency of a job. Of the jobs that are due, the more urgent ones run first.
	Priority JobPriority `json:"priority"`
	// Number of attempts that have begun.
	Attempts int64 `json:"attempts"`
	// Finished share of the work, from 0 to 1.
	Progress float64 `json:"progress"`
	// Current step of the work, or the reason why the job waits. Absent if there is none.
	Message *string `json:"message,omitzero"`
	// Reason for which the last attempt failed. Absent if it did not fail.
	Error *string `json:"error,omitzero"`
	// User on whose behalf the job runs. Absent if there is none.
	UserID *string `json:"userId,omitzero"`
	// Time of the next attempt. Absent if there is none, or if it depends on the end of another job.
	RunAt *time.Time `json:"runAt,omitzero"`
	// Time at which the job was added.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the last attempt began. Absent before the first one.
	StartedAt *time.Time `json:"startedAt,omitzero"`
	// Time at which the job ended.
	EndedAt *time.Time `json:"endedAt,omitzero"`
}

// JobRetry: Request body for running dead jobs again.
type JobRetry struct {
	// Type of the jobs.
	Type string `json:"type"`
}

// RetriedJobs: Jobs that run again.
type RetriedJobs struct {
	// Number of jobs.
	Count int64 `json:"count"`
}

// SkillsListParams: Parameters of `GET /api/v1/skills`.
type SkillsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Project whose agents `enabled` refers to.
	ProjectID *string `query:"projectId"`
	// Session whose agent `enabled` refers to.
	SessionID *string `query:"sessionId"`
}

// SkillPage: A page of skills, sorted by name.
type SkillPage struct {
	// Items of this page.
	Items []Skill `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Skill: A skill: a folder with instructions for agents, in the open Agent Skills format.
//
// Its `SKILL.md` requires `name` and `description`. The gateway only keeps `license`, `metadata` and `allowed-tools`, so the last one
// permits nothing. Symlinks are rejected. Names in an archive may have backslashes, and are read as UTF-8, or else as CP437 with a warning.
// If the gateway shortens a text, the complete text precedes the instructions, but agents choose the skill by the shortened description.
//
// The gateway places skills in `.claude/skills` for Claude Code, `.agents/skills` for Codex and Copilot CLI, `.opencode/skills` for
// OpenCode, `.gemini/skills` for Gemini CLI and `.qwen/skills` for Qwen Code. For other agents, see `skillsFolder`. It does not replace a
// skill whose `SKILL.md` was changed in the workspace.
type Skill struct {
	// ID of a skill, assigned by the gateway.
	ID string `json:"id"`
	// Unique in the tenant.
	Name string `json:"name"`
	// Purpose of the skill, and when to use it.
	Description string `json:"description"`
	// Requirements of the skill, such as programs or network access. Empty if it names none.
	Compatibility string `json:"compatibility"`
	// Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none.
	Warnings []string `json:"warnings,omitzero"`
	// Total size of its files in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of its ZIP archive. Changes with its files.
	Hash string `json:"hash"`
	// Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names.
	Enabled bool `json:"enabled"`
	// Scope whose setting decides on `enabled`: the nearest one that has a setting. The setting of a session precedes that of its project,
	// and both precede that of the tenant.
	//
	// Values: `tenant`, `project`, `session`.
	EnabledBy string `json:"enabledBy"`
	// Time of the first upload.
	CreatedAt time.Time `json:"createdAt"`
	// User who uploaded the skill first.
	CreatedBy string `json:"createdBy"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
}

// SkillContent: A skill with its instructions.
type SkillContent struct {
	// ID of a skill, assigned by the gateway.
	ID string `json:"id"`
	// Unique in the tenant.
	Name string `json:"name"`
	// Purpose of the skill, and when to use it.
	Description string `json:"description"`
	// Requirements of the skill, such as programs or network access. Empty if it names none.
	Compatibility string `json:"compatibility"`
	// Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none.
	Warnings []string `json:"warnings,omitzero"`
	// Total size of its files in bytes.
	Size int64 `json:"size"`
	// SHA-256 hash of its ZIP archive. Changes with its files.
	Hash string `json:"hash"`
	// Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names.
	Enabled bool `json:"enabled"`
	// Scope whose setting decides on `enabled`: the nearest one that has a setting. The setting of a session precedes that of its project,
	// and both precede that of the tenant.
	//
	// Values: `tenant`, `project`, `session`.
	EnabledBy string `json:"enabledBy"`
	// Time of the first upload.
	CreatedAt time.Time `json:"createdAt"`
	// User who uploaded the skill first.
	CreatedBy string `json:"createdBy"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
	// Content of its `SKILL.md`.
	Text string `json:"text"`
	// All files, sorted by path.
	Files []SkillFile `json:"files" zero:"[]"`
}

// SkillFile: A file of a skill.
type SkillFile struct {
	// Path within the folder of the skill.
	Path string `json:"path"`
	// Size in bytes.
	Size int64 `json:"size"`
}

// SkillScope: A project or session for which a skill is enabled or disabled; the whole tenant if neither is given.
type SkillScope struct {
	// Project ID, assigned by the gateway.
	ProjectID *string `json:"projectId,omitzero"`
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	SessionID *string `json:"sessionId,omitzero"`
}

// SearchFindParams: Parameters of `GET /api/v1/search`.
type SearchFindParams struct {
	// Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
	// on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
	// double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
	Q string `query:"q"`
	// Kind of the results.
	Type *SearchType `query:"type"`
	// Kind of work to which the results are limited.
	Activity *SearchActivity `query:"activity"`
	// Session whose name and messages are searched.
	SessionID *string `query:"sessionId"`
	// Agent of the sessions and automations.
	AgentType *string `query:"agentType"`
	// Project of the sessions and automations.
	ProjectID *string `query:"projectId"`
	// User who wrote the message, created the resource, or caused the entry.
	UserID *string `query:"userId"`
	// Earliest time of a result.
	From *time.Time `query:"from"`
	// Time before which the results lie.
	To *time.Time `query:"to"`
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Whether to add results with a similar meaning. Has no effect with quotes in the query, or without an embedding model. Default: `true`.
	Meaning *bool `query:"meaning"`
	// Whether to search for a similar query if the words of `q` match nothing: without its numbers, with its typos corrected, or without
	// some of its words. Words in double quotes stay as they are. If they match only weakly, such as inside other words, those results stay
	// beside those of the similar query.
	//
	// Default: `false`.
	Relax *bool `query:"relax"`
}

// SearchPage: A page of search results, the best first.
//
// A single gateway stops a search after 3 seconds, and reports `truncated`. A prompt is also found by the names and the text of its
// imported attachments. A part of a word is looked for in the 24 most frequent words that contain it. Chinese, Japanese, Korean, Thai, Lao,
// Khmer, Burmese and Tibetan need no spaces.
//
// Other forms of a word are up to 12 words with the same stem in Arabic, Dutch, English, French, German, Italian, Portuguese, Russian,
// Spanish, Swedish or Turkish. The language of a text is not detected, so an unrelated word can match. Irregular forms, such as "ran" for
// "run", do not match.
//
// A query that is only a path may be absolute, or end with a position such as `:12:3`. It then also finds up to 100 of the newest changes
// of the relative path.
//
// With `relax`, the gateway uses the first of these changes that has results. `diminuendo search` does not relax a query with a pipe or
// `--json`.
//
//   - It leaves out lines and columns, and then all numbers.
//   - It corrects one typo in each of up to six words, using only texts that the caller may read.
//   - It leaves out words that occur nowhere, or else one word of a query that has up to six. More than half of the words without digits stay.
//
// A query that matches only by accident is relaxed if the corrected words occur in their order. A relaxed query is stored with its cursor,
// so that all pages belong together.
//
// The newest 200,000 texts of a tenant can be found by their meaning. A text that the embedding model rejects is shortened, and if that
// fails too, it is found only by its words. While the model is down, the gateway retries every 30 seconds and skips no text. Another
// `EMBEDDING_MODEL` replaces the vectors in the background. The gateway knows the prefixes of E5, Nomic, EmbeddingGemma, Arctic, mxbai and
// English BGE models.
//
// The index is created by the first search, or when the tenant has 500 sessions or 2,000 entries in its journal. While less than 128 MiB of
// the disk is free, no messages and files are added to it, and `complete` is false.
//
// In a cluster, one gateway at a time writes the index of a tenant. If it is killed, another continues within about two minutes. New
// gateways, forks and rebuilds embed nothing again. After a migration or an import, texts are embedded once more, and the gateway that
// indexes them keeps copies of their sessions in `DATA_DIR` for an hour. The vectors of a former model are deleted an hour after their last
// use. An index in PostgreSQL has the same row security as a tenant's other data. It is larger than one in SQLite, and takes more CPU time.
type SearchPage struct {
	// Items of this page.
	Items []SearchHit `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Number of results on all pages, at most `searchMatches`.
	Total int64 `json:"total"`
	// Whether there may be more matches than `total`. Only the newest are ranked and counted; use filters to reach the others.
	Truncated bool `json:"truncated"`
	// Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first.
	Facets SearchFacets `json:"facets"`
	// False while the index lacks some data, for example because it is being built. Repeat the request to get more results.
	Complete bool `json:"complete"`
	// Similar query that was searched for, on the first page of a relaxed search. An ellipsis stands for each omitted word.
	RelaxedQuery *string `json:"relaxedQuery,omitzero"`
}

// SearchHit: A search result.
type SearchHit struct {
	// Kind of a search result.
	Type SearchType `json:"type"`
	// Path of the resource, as in the journal: for example `sessions/{sessionId}`, `files/{fileId}` or `settings/{key}`.
	Subject string `json:"subject"`
	// Name of the resource. For a message, the name of its session; for an entry, its type.
	Title []MarkedText `json:"title" zero:"[]"`
	// Part of the text around the matches, in one line. An ellipsis stands for omitted text. Empty if the resource has only a name.
	Snippet []MarkedText `json:"snippet" zero:"[]"`
	// Cause of the match: the words of the query, or only a similar meaning. Values: `words`, `meaning`.
	MatchedBy string `json:"matchedBy"`
	// Time of the message or entry, of the creation of a session or file, or of the last change of other resources.
	Time time.Time `json:"time"`
	// Session of a result of the type `session` or `message`.
	SessionID *string `json:"sessionId,omitzero"`
	// Turn of a message.
	TurnID *string `json:"turnId,omitzero"`
	// For a message, the `seq` of its event, or of the first event of its activity. For an entry, its `sequence`.
	Seq *int64 `json:"seq,omitzero"`
	// Author of a message. Values: `user`, `agent`.
	Role *string `json:"role,omitzero"`
	// Kind of work that the snippet of a message shows. Absent for prompts, guidance and answers.
	Activity *SearchActivity `json:"activity,omitzero"`
	// Agent type: the name of an entry in the agent catalogue.
	AgentType *string `json:"agentType,omitzero"`
	// Project ID, assigned by the gateway.
	ProjectID *string `json:"projectId,omitzero"`
	// User who wrote the message, created the resource, or caused the entry.
	UserID *string `json:"userId,omitzero"`
}

// MarkedText: A piece of a text. Joined, the pieces are plain text, which clients have to escape.
type MarkedText struct {
	// Characters of the piece.
	Text string `json:"text"`
	// Whether the piece matches a word of the query.
	Marked bool `json:"marked"`
}

// SearchFacets: Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first.
type SearchFacets struct {
	// Kinds of the results.
	Type []FacetCount `json:"type" zero:"[]"`
	// Agents of the sessions and automations.
	AgentType []FacetCount `json:"agentType" zero:"[]"`
	// Projects of the sessions and automations.
	ProjectID []FacetCount `json:"projectId" zero:"[]"`
	// Users who wrote, created or caused the results.
	UserID []FacetCount `json:"userId" zero:"[]"`
	// Months in UTC, for example `2026-01`.
	Month []FacetCount `json:"month" zero:"[]"`
}

// FacetCount: Number of results that have a value.
type FacetCount struct {
	// Value of the field.
	Value string `json:"value"`
	// Number of the results.
	Count int64 `json:"count"`
}

// SearchSuggestParams: Parameters of `GET /api/v1/search/suggest`.
type SearchSuggestParams struct {
	// Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
	// on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
	// double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
	Q string `query:"q"`
	// Kind of the results.
	Type *SearchType `query:"type"`
	// Kind of work to which the results are limited.
	Activity *SearchActivity `query:"activity"`
	// Session whose name and messages are searched.
	SessionID *string `query:"sessionId"`
	// Agent of the sessions and automations.
	AgentType *string `query:"agentType"`
	// Project of the sessions and automations.
	ProjectID *string `query:"projectId"`
	// User who wrote the message, created the resource, or caused the entry.
	UserID *string `query:"userId"`
	// Earliest time of a result.
	From *time.Time `query:"from"`
	// Time before which the results lie.
	To *time.Time `query:"to"`
	// Maximum number of suggestions. Default: `8`.
	Limit *int64 `query:"limit"`
}

// SearchSuggestions: Completions of a query.
type SearchSuggestions struct {
	// Queries whose last word is completed, the most frequent first. Each of them has results.
	Items []string `json:"items" zero:"[]"`
	// False while the index lacks some data.
	Complete bool `json:"complete"`
}

// SignInProvidersListParams: Parameters of `GET /api/v1/sign-in-providers`.
type SignInProvidersListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// SignInProviderPage: A page of single sign-on providers, by name.
type SignInProviderPage struct {
	// Items of this page.
	Items []SignInProvider `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// SignInProvider: An OpenID Connect provider for single sign-on (SSO).
type SignInProvider struct {
	// Name of a single sign-on provider, chosen by the caller. Part of its redirect URL.
	Name string `json:"name"`
	// Name on the sign-in page.
	Company string `json:"company"`
	// The provider's issuer.
	Issuer string `json:"issuer"`
	// ID of the gateway at the provider.
	ClientID string `json:"clientId"`
	// Role of people who sign in for the first time. Absent if they need an invitation.
	Role *string `json:"role,omitzero"`
	// Email domains that the operator has confirmed for the tenant. Only people with an address in one of them can sign in through the
	// provider.
	Domains []string `json:"domains" zero:"[]"`
	// Redirect URL to register at the provider.
	RedirectURL string `json:"redirectUrl"`
}

// NewSignInProvider: Request body for creating or replacing a single sign-on provider.
type NewSignInProvider struct {
	// Name on the sign-in page. By default the name of the provider.
	Company *string `json:"company,omitzero"`
	// The provider's issuer. The gateway finds its endpoints by OpenID Connect Discovery.
	Issuer string `json:"issuer"`
	// ID of the gateway at the provider.
	ClientID string `json:"clientId"`
	// Secret of the gateway at the provider. It is stored encrypted and never returned. Can be omitted if the provider exists with this
	// issuer and client ID: it then keeps its secret.
	ClientSecret *string `json:"clientSecret,omitzero"`
	// Role of people who sign in for the first time. The caller must have all of its permissions. By default, people need an invitation.
	Role *string `json:"role,omitzero"`
}

// ProviderDirectory: The directory behind a single sign-on provider: its rules, and the URLs at which it reaches the gateway.
type ProviderDirectory struct {
	// Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false.
	Required *bool `json:"required,omitzero"`
	// ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
	// group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
	EmergencyOwner *string `json:"emergencyOwner,omitzero"`
	// Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons.
	MaxAgeMinutes *int64 `json:"maxAgeMinutes,omitzero"`
	// Roles of groups. The first rule that matches applies.
	GroupRoles []GroupRole `json:"groupRoles,omitzero"`
	// Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`.
	GroupsClaim *string `json:"groupsClaim,omitzero"`
	// Further scope that a sign-in requests, if the provider sends groups only then.
	GroupsScope *string `json:"groupsScope,omitzero"`
	// ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
	// cannot run them, it is the owner who joined first. Responses have the ID.
	Successor *string `json:"successor,omitzero"`
	// URL to register at the provider for OpenID Connect Back-Channel Logout.
	LogoutURL string `json:"logoutUrl"`
	// Base URL of the SCIM 2.0 endpoints.
	ScimURL string `json:"scimUrl"`
	// Whether the SCIM endpoints accept a token.
	HasScimToken bool `json:"hasScimToken"`
}

// GroupRole: A rule that gives the people in a group of the company a role.
type GroupRole struct {
	// The group as the provider's claim names it, or its `displayName` or `externalId` in SCIM. Case does not matter.
	Group string `json:"group"`
	// Name of a role: a predefined one, such as `member`, or a custom one.
	Role string `json:"role"`
}

// DirectoryRules: Rules by which the directory behind a single sign-on provider decides about members.
type DirectoryRules struct {
	// Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false.
	Required *bool `json:"required,omitzero"`
	// ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
	// group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
	EmergencyOwner *string `json:"emergencyOwner,omitzero"`
	// Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons.
	MaxAgeMinutes *int64 `json:"maxAgeMinutes,omitzero"`
	// Roles of groups. The first rule that matches applies.
	GroupRoles []GroupRole `json:"groupRoles,omitzero"`
	// Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`.
	GroupsClaim *string `json:"groupsClaim,omitzero"`
	// Further scope that a sign-in requests, if the provider sends groups only then.
	GroupsScope *string `json:"groupsScope,omitzero"`
	// ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
	// cannot run them, it is the owner who joined first. Responses have the ID.
	Successor *string `json:"successor,omitzero"`
}

// ScimToken: The token by which a directory calls the SCIM endpoints, which RFC 7644 defines. Every request below `scimUrl` needs it, and it is valid
// nowhere else. Any other token gets the status 401 there, or 429 beyond `authenticationAttempts`.
type ScimToken struct {
	// Base URL of the SCIM 2.0 endpoints.
	ScimURL string `json:"scimUrl"`
	// Bearer token. It is returned only once.
	Token string `json:"token"`
}

// CredentialsListParams: Parameters of `GET /api/v1/credentials`.
type CredentialsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// CredentialPage: A page of credentials, by name.
type CredentialPage struct {
	// Items of this page.
	Items []Credential `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Credential: A key, token or password for agents and integrations. Its value can be replaced, but never read.
//
// Running agents that use a changed credential are restarted before their next turn. While the configuration store is unavailable, only
// credentials that the gateway has read before can be used. Redaction also covers the keys of the agent's catalogue entry, and values in
// JSON and URLs.
//
// Personal credentials and sign-ins belong to one tenant. A member can override the credentials and known provider keys of an agent's
// entry, but no addresses such as `…_BASE_URL`. With a personal key or sign-in, the agent does not receive the tenant's or the operator's
// keys for the same provider. Imported sessions use no personal credentials, except for logs of agents that members import themselves.
// Backups contain sign-ins only with `--include-keys`.
//
// A session permanently stops being its creator's own work after another member's prompt, guidance, answer, saved file or terminal. The
// same holds once an API key, an automation, a room or a chat channel has directed it, even in the creator's name. Forks of such a session
// are never a member's own work, and neither are imports, except for their own logs. A review or comparison of such work keeps the tenant's
// credentials, even if a member continues in the reviewer's session or keeps an attempt. A turn, a summary or a draft in another member's
// session also uses the tenant's credentials.
type Credential struct {
	// Name of a credential, and of the environment variable by which agents receive it.
	Name string `json:"name"`
	// Paths of what uses the credential, for example `agents/claude`, `mcp-servers/docs` or `repositories/{repositoryId}`. Empty if nothing does.
	UsedBy []string `json:"usedBy" zero:"[]"`
	// Time of the last use, to within 5 minutes. Absent before the first one.
	LastUsedAt *time.Time `json:"lastUsedAt,omitzero"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
	// User who made the last change.
	UpdatedBy string `json:"updatedBy"`
}

// NewCredential: Request body for creating or replacing a credential.
type NewCredential struct {
	// Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn.
	Value string `json:"value"`
}

// NewKeyRotation: Request body for a rotation of the encryption key.
type NewKeyRotation struct {
	// Whether to rotate the key for all tenants of the gateway. Only operators can do this. Default: `false`.
	AllTenants *bool `json:"allTenants,omitzero"`
}

// KeyRotation: Result of a rotation of the encryption key.
//
// A gateway also does not join its cluster if it has a needed key with another value. That check does not cover credentials in the store of
// `CONCORDANCE_URL`, or a key that has encrypted nothing yet. `LOST_ENCRYPTION_KEYS` exempts keys from it.
type KeyRotation struct {
	// ID of the current key.
	KeyID string `json:"keyId"`
	// Number of secrets that were encrypted with the current key, instead of an earlier one.
	Reencrypted int64 `json:"reencrypted"`
	// Number of secrets that keep an earlier key, because it is missing.
	Unreadable int64 `json:"unreadable"`
	// Up to 100 of the unreadable secrets.
	Examples []UnreadableSecret `json:"examples" zero:"[]"`
}

// UnreadableSecret: A stored secret that cannot be decrypted.
type UnreadableSecret struct {
	// Tenant that the secret belongs to.
	TenantID string `json:"tenantId"`
	// Path of the resource that the secret belongs to, for example `credentials/GITLAB_TOKEN`.
	Subject string `json:"subject"`
	// Explanation with the ID of the missing key.
	Message string `json:"message"`
}

// PersonalCredentialsListParams: Parameters of `GET /api/v1/me/credentials`.
type PersonalCredentialsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// PersonalSignedInAgentsListParams: Parameters of `GET /api/v1/me/signed-in-agents`.
type PersonalSignedInAgentsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// SignedInAgentPage: A page of signed-in agents, by agent type.
type SignedInAgentPage struct {
	// Items of this page.
	Items []SignedInAgent `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// SignedInAgent: An agent whose sign-in the gateway has stored.
type SignedInAgent struct {
	// Agent type: the name of an entry in the agent catalogue.
	AgentType string `json:"agentType"`
	// Time of the sign-in. The gateway does not know whether the provider still accepts it.
	SignedInAt time.Time `json:"signedInAt"`
	// True on a team's server for a sign-in that version 0.4.0 or earlier has stored for all tenants. No session uses it.
	IsUnused *bool `json:"isUnused,omitzero"`
}

// SignedInAgentsListParams: Parameters of `GET /api/v1/signed-in-agents`.
type SignedInAgentsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// InvitationsListParams: Parameters of `GET /api/v1/invitations`.
type InvitationsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// InvitationPage: A page of the invitations that can be accepted, newest first.
type InvitationPage struct {
	// Items of this page.
	Items []Invitation `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Invitation: An invitation to become a member of the tenant.
type Invitation struct {
	// ID of an invitation, assigned by the gateway.
	ID string `json:"id"`
	// Address that the invitation is for. Absent if everybody with the token can accept it.
	Email *string `json:"email,omitzero"`
	// Role of the new member.
	Role string `json:"role"`
	// User who invited.
	CreatedBy string `json:"createdBy"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the invitation expires.
	ExpiresAt time.Time `json:"expiresAt"`
}

// NewInvitation: Request body for inviting somebody.
//
// With an external identity provider, the person's token has to confirm the invited address.
type NewInvitation struct {
	// Address of the invited person. The invitation confirms it. By default, everybody with the token can accept the invitation.
	Email *string `json:"email,omitzero"`
	// Role of the new member. The caller must have all of its permissions, also when the invitation is accepted. Only owners invite owners.
	Role string `json:"role"`
	// Time until the invitation expires, in hours. Default: `168`.
	ExpiresInHours *int64 `json:"expiresInHours,omitzero"`
}

// InvitationWithToken: An invitation with its token, which the gateway does not store and returns only this once.
type InvitationWithToken struct {
	// ID of an invitation, assigned by the gateway.
	ID string `json:"id"`
	// Address that the invitation is for. Absent if everybody with the token can accept it.
	Email *string `json:"email,omitzero"`
	// Role of the new member.
	Role string `json:"role"`
	// User who invited.
	CreatedBy string `json:"createdBy"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the invitation expires.
	ExpiresAt time.Time `json:"expiresAt"`
	// Token that accepts the invitation.
	Token string `json:"token"`
	// Address of the page that accepts the invitation.
	Link string `json:"link"`
	// Whether the gateway's SMTP server has accepted an email with the link to `email`. If not, pass the link on to the invited person.
	Mailed bool `json:"mailed"`
}

// InvitationToken: Request body for accepting an invitation.
type InvitationToken struct {
	// The invitation's token.
	Token string `json:"token"`
}

// AcceptedInvitation: Membership by an invitation.
type AcceptedInvitation struct {
	// Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
	// characters fails with `AUTH_FAILED`.
	TenantID string `json:"tenantId"`
	// Role of the member.
	Role string `json:"role"`
	// Role of the invitation. Present if the person was a member already, and keeps another role.
	InvitedRole *string `json:"invitedRole,omitzero"`
}

// IntegrationsListParams: Parameters of `GET /api/v1/integrations`.
type IntegrationsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// IntegrationPage: A page of integrations, by name.
type IntegrationPage struct {
	// Items of this page.
	Items []Integration `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Integration: A service that the tenant can connect.
type Integration struct {
	// Name of a service that tenants can connect, for example `github`.
	Name string `json:"name"`
	// Whether the tenant has connected the service. The other fields are absent otherwise.
	Connected bool `json:"connected"`
	// Account that the gateway uses at the service.
	Account *string `json:"account,omitzero"`
	// Member who connected the service.
	ConnectedBy *string `json:"connectedBy,omitzero"`
	// Time at which the service was connected.
	ConnectedAt *time.Time `json:"connectedAt,omitzero"`
	// The latest failure. Absent if the connection has worked since.
	Failure *IntegrationFailure `json:"failure,omitzero"`
	// URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service.
	URL *string `json:"url,omitzero"`
	// App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`.
	AppID *string `json:"appId,omitzero"`
	// Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway.
	AgentType *string `json:"agentType,omitzero"`
	// Project of these sessions.
	ProjectID *string `json:"projectId,omitzero"`
	// Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
	// such people are rejected.
	Strangers *string `json:"strangers,omitzero"`
	// If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
	// the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
	// pull requests.
	PullRequests *bool `json:"pullRequests,omitzero"`
	// Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user.
	Label *string `json:"label,omitzero"`
	// State in Linear to which an issue moves when the agent begins to work. By default it stays.
	WorkingState *string `json:"workingState,omitzero"`
	// State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
	// By default the issue stays.
	DoneState *string `json:"doneState,omitzero"`
}

// IntegrationFailure: The latest failure of a connection.
type IntegrationFailure struct {
	// Human-readable error message. Never contains a stack trace, a server path or a secret.
	Message string `json:"message"`
	// Time of the failure.
	At time.Time `json:"at"`
}

// NewIntegration: Request body for connecting a service. Secrets that are omitted stay unchanged, settings that are omitted are reset.
type NewIntegration struct {
	// Access token of the service. Required for a new connection, and for another `url`, unless `appId` is given.
	Token *string `json:"token,omitzero"`
	// Private key of the GitHub App that `appId` names: the content of its `.pem` file. It is stored encrypted and never returned.
	PrivateKey *string `json:"privateKey,omitzero"`
	// App-level token of Slack, by which the gateway receives events without a public address.
	AppToken *string `json:"appToken,omitzero"`
	// Secret with which Slack or Linear signs the requests that it sends to the gateway.
	SigningSecret *string `json:"signingSecret,omitzero"`
	// URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service.
	URL *string `json:"url,omitzero"`
	// App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`.
	AppID *string `json:"appId,omitzero"`
	// Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway.
	AgentType *string `json:"agentType,omitzero"`
	// Project of these sessions.
	ProjectID *string `json:"projectId,omitzero"`
	// Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
	// such people are rejected.
	Strangers *string `json:"strangers,omitzero"`
	// If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
	// the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
	// pull requests.
	PullRequests *bool `json:"pullRequests,omitzero"`
	// Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user.
	Label *string `json:"label,omitzero"`
	// State in Linear to which an issue moves when the agent begins to work. By default it stays.
	WorkingState *string `json:"workingState,omitzero"`
	// State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
	// By default the issue stays.
	DoneState *string `json:"doneState,omitzero"`
}

// WebhooksListParams: Parameters of `GET /api/v1/webhooks`.
type WebhooksListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// WebhookPage: A page of webhooks, newest first.
type WebhookPage struct {
	// Items of this page.
	Items []Webhook `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Webhook: An endpoint that receives entries of the tenant's journal.
type Webhook struct {
	// ID of a webhook, assigned by the gateway.
	ID string `json:"id"`
	// URL that receives POST requests, without a user name and fragment.
	URL string `json:"url"`
	// Prefixes of the types of entries that a webhook receives.
	Types []string `json:"types" zero:"[]"`
	// Description of the purpose of a webhook.
	Description *string `json:"description,omitzero"`
	// Whether the endpoint receives new entries.
	Enabled bool `json:"enabled"`
	// Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 (`gone`), or has failed for three days
	// (`failing`). Absent unless the gateway has done so.
	DisabledReason *string `json:"disabledReason,omitzero"`
	// Time of the first failure after the last success. Absent if the endpoint works.
	FailingSince *time.Time `json:"failingSince,omitzero"`
	// Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none.
	PreviousSecretExpiresAt *time.Time `json:"previousSecretExpiresAt,omitzero"`
	// User who created the webhook or got it from a removed member, and is notified if it is disabled.
	CreatedBy string `json:"createdBy"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
}

// NewWebhook: Request body for creating a webhook.
type NewWebhook struct {
	// URL that receives POST requests, without a user name and fragment.
	URL string `json:"url"`
	// Prefixes of the types of entries that a webhook receives.
	Types []string `json:"types" zero:"[]"`
	// Description of the purpose of a webhook.
	Description *string `json:"description,omitzero"`
}

// WebhookWithSecret: A webhook with its secret, which the gateway returns only this once.
type WebhookWithSecret struct {
	// ID of a webhook, assigned by the gateway.
	ID string `json:"id"`
	// URL that receives POST requests, without a user name and fragment.
	URL string `json:"url"`
	// Prefixes of the types of entries that a webhook receives.
	Types []string `json:"types" zero:"[]"`
	// Description of the purpose of a webhook.
	Description *string `json:"description,omitzero"`
	// Whether the endpoint receives new entries.
	Enabled bool `json:"enabled"`
	// Reason for which the gateway has disabled the webhook: the endpoint has answered with status 410 (`gone`), or has failed for three days
	// (`failing`). Absent unless the gateway has done so.
	DisabledReason *string `json:"disabledReason,omitzero"`
	// Time of the first failure after the last success. Absent if the endpoint works.
	FailingSince *time.Time `json:"failingSince,omitzero"`
	// Time until which deliveries are also signed with the secret before the last rotation. Absent if there is none.
	PreviousSecretExpiresAt *time.Time `json:"previousSecretExpiresAt,omitzero"`
	// User who created the webhook or got it from a removed member, and is notified if it is disabled.
	CreatedBy string `json:"createdBy"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// Secret by which the endpoint verifies the signatures of Standard Webhooks. Begins with `whsec_`.
	Secret string `json:"secret"`
}

// WebhookPatch: Request body for changing a webhook. Omitted fields stay unchanged.
type WebhookPatch struct {
	// URL that receives POST requests, without a user name and fragment.
	URL *string `json:"url,omitzero"`
	// Prefixes of the types of entries that a webhook receives.
	Types []string `json:"types,omitzero"`
	// New description; null to remove it.
	Description Nullable[string] `json:"description,omitzero"`
	// Whether the endpoint receives new entries. Entries that are written while it is disabled are not sent later.
	Enabled *bool `json:"enabled,omitzero"`
}

// WebhookDelivery: An entry that is sent, or was sent, to the endpoint of a webhook.
type WebhookDelivery struct {
	// ID of a delivery, assigned by the gateway.
	ID string `json:"id"`
	// ID of the entry, which is the `webhook-id` of all attempts.
	EntryID string `json:"entryId"`
	// Type of the entry.
	Type string `json:"type"`
	// Subject of the entry. Deliveries with the same subject are sent in the order of the journal.
	Subject string `json:"subject"`
	// State of a delivery.
	State WebhookDeliveryState `json:"state"`
	// Attempts, oldest first; at most the last 20.
	Attempts []WebhookAttempt `json:"attempts" zero:"[]"`
	// Earliest time of the next attempt. Absent unless an attempt of a pending delivery has failed.
	NextAttemptAt *time.Time `json:"nextAttemptAt,omitzero"`
	// Time at which the delivery was planned.
	CreatedAt time.Time `json:"createdAt"`
}

// WebhookAttempt: An attempt to send a delivery.
type WebhookAttempt struct {
	// Time at which the attempt began.
	At time.Time `json:"at"`
	// Duration until the endpoint answered or the attempt failed, in milliseconds.
	DurationMs int64 `json:"durationMs"`
	// HTTP status of the answer. Absent if there was none.
	Status *int64 `json:"status,omitzero"`
	// Cause of the failure. Absent if the attempt succeeded.
	Error *string `json:"error,omitzero"`
	// First part of the body of the response. Absent if it was empty.
	Response *string `json:"response,omitzero"`
}

// WebhooksListDeliveriesParams: Parameters of `GET /api/v1/webhooks/{webhookId}/deliveries`.
type WebhooksListDeliveriesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Only deliveries in this state.
	State *WebhookDeliveryState `query:"state"`
}

// WebhookDeliveryPage: A page of deliveries, newest first.
type WebhookDeliveryPage struct {
	// Items of this page.
	Items []WebhookDelivery `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// TenantsListParams: Parameters of `GET /api/v1/tenants`.
type TenantsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// State of the tenants. All by default.
	State *TenantState `query:"state"`
}

// TenantPage: A page of tenants, ordered by ID.
type TenantPage struct {
	// Items of this page.
	Items []Tenant `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Tenant: A tenant as operators see it. It contains nothing that the tenant's people or agents wrote.
type Tenant struct {
	// Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
	// characters fails with `AUTH_FAILED`.
	ID string `json:"id"`
	// Display name. It is the ID until an operator changes it, and once a purge has started.
	Name string `json:"name"`
	// Empty if there is none.
	Note string `json:"note"`
	// State of a tenant.
	State TenantState `json:"state"`
	// Names of the flags that are on for the tenant.
	Flags []string `json:"flags" zero:"[]"`
	// For a purged tenant, the data that was removed. Absent if the tenant's database cannot be read.
	Totals *TenantTotals `json:"totals,omitzero"`
	// Present while the state is `purging`.
	Purge *PurgeProgress `json:"purge,omitzero"`
	// Time at which the tenant was created, or first used.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which the tenant got its state.
	StateChangedAt time.Time `json:"stateChangedAt"`
}

// TenantTotals: Numbers about the data of a tenant.
type TenantTotals struct {
	// Number of members.
	Members int64 `json:"members"`
	// Number of sessions, including archived ones.
	Sessions int64 `json:"sessions"`
	// Number of uploaded files.
	Files int64 `json:"files"`
	// Size of the uploaded files in bytes.
	FileBytes int64 `json:"fileBytes"`
}

// PurgeProgress: Progress of a purge.
type PurgeProgress struct {
	// Name of the step that is running, for example `sessions`. New versions of the gateway add steps.
	Step string `json:"step"`
	// Reason for which the last attempt of the step failed. The gateway repeats it. Absent if it did not fail.
	Error *string `json:"error,omitzero"`
}

// NewTenant: Request body for creating a tenant.
type NewTenant struct {
	// Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
	// characters fails with `AUTH_FAILED`.
	ID string `json:"id"`
	// Display name. The ID by default.
	Name *string `json:"name,omitzero"`
	// Empty by default.
	Note *string `json:"note,omitzero"`
}

// TenantPatch: Request body for changing a tenant. Omitted fields stay unchanged.
type TenantPatch struct {
	// Display name of a tenant. It has no control characters, and no white space at its ends.
	Name *string `json:"name,omitzero"`
	// Text about a tenant that only operators see, for example the reason of a suspension.
	Note *string `json:"note,omitzero"`
}

// OwnerInvitation: Link by which the first member joins a tenant as its owner.
type OwnerInvitation struct {
	// URL to pass on. It works once.
	Link string `json:"link"`
	// Time at which the link stops working.
	ExpiresAt time.Time `json:"expiresAt"`
}

// TenantPurge: Request body for purging a tenant.
type TenantPurge struct {
	// The current name of the tenant, as a confirmation.
	Name string `json:"name"`
}

// OperatorStatus: Authority of the caller above tenants.
type OperatorStatus struct {
	// Whether the caller can use the endpoints for operators.
	IsOperator bool `json:"isOperator"`
}

// FlagSet: All flags of the gateway.
type FlagSet struct {
	// Flags with different names. Responses order them by name.
	Flags []Flag `json:"flags" zero:"[]"`
}

// Flag: A switch that is on for a share of the tenants.
type Flag struct {
	// Name of a flag, for example `new-editor`.
	Name string `json:"name"`
	// Share of the tenants for which the flag is on, in percent. A hash of the flag's name and the tenant's ID selects them, so raising the
	// percentage switches the flag off for none.
	Percentage float64 `json:"percentage"`
	// Purpose of the flag.
	Description *string `json:"description,omitzero"`
	// Tenants for which the flag is on, whatever the percentage.
	OnFor []string `json:"onFor,omitzero"`
	// Tenants for which the flag is off, whatever the percentage.
	OffFor []string `json:"offFor,omitzero"`
}

// EnabledFlags: Flags that are on for a tenant.
type EnabledFlags struct {
	// Names of the flags in alphabetical order.
	Flags []string `json:"flags" zero:"[]"`
}

// GatewaysListParams: Parameters of `GET /api/v1/gateways`.
type GatewaysListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// GatewayPage: A page of running gateways, ordered by name.
type GatewayPage struct {
	// Items of this page.
	Items []GatewayStatus `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// GatewayStatus: A running gateway.
type GatewayStatus struct {
	// ID of a gateway. Each start of its process has a new one.
	ID string `json:"id"`
	// Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name.
	Name string `json:"name"`
	// URL at which other gateways reach it. Null for a gateway without `DATABASE_URL`, which has its data to itself.
	Address *string `json:"address"`
	// Version of the program.
	Version string `json:"version"`
	// State of a running gateway.
	State GatewayState `json:"state"`
	// Time at which its process started.
	StartedAt time.Time `json:"startedAt"`
	// Time at which it last reported to the database that it is alive. The current time for a gateway without `DATABASE_URL`.
	LastBeatAt time.Time `json:"lastBeatAt"`
	// Numbers of its claims, ordered by kind.
	Owns []ClaimCount `json:"owns" zero:"[]"`
	// Number of the turns that it runs. Absent if the gateway does not answer.
	RunningTurns *int64 `json:"runningTurns,omitzero"`
	// Absent for a gateway without `DATABASE_URL`.
	Role *GatewayRole `json:"role,omitzero"`
	// Its `WORKER_LABELS`. Absent for a gateway without `DATABASE_URL`.
	Labels []string `json:"labels,omitzero"`
	// Absent for a gateway without `DATABASE_URL`, and for one that is starting.
	Load *GatewayLoad `json:"load,omitzero"`
	// Sessions with changes that are only on its disk, because the bucket fails; the first 1,000 by ID. Absent if there are none.
	UnstoredSessions []string `json:"unstoredSessions,omitzero"`
	// True if `DRAIN_TIME` is over, and it keeps running because of `unstoredSessions`; absent otherwise.
	IsDrainBlocked *bool `json:"isDrainBlocked,omitzero"`
	// Whether the drain of a gateway without `DATABASE_URL` is complete. The gateway then exits within 2 seconds, so poll more often than
	// that. Absent in a cluster, where the takeovers show how a gateway has ended.
	IsDrained *bool `json:"isDrained,omitzero"`
}

// ClaimCount: Number of the things of one kind that a gateway owns.
type ClaimCount struct {
	// Kind of the claims, for example `session`. New versions of the gateway add kinds.
	Kind string `json:"kind"`
	// Number of claims; at least 1.
	Count int64 `json:"count"`
}

// GatewayLoad: Capacity and load of a gateway of a cluster, as of its last heartbeat.
type GatewayLoad struct {
	// Maximum number of agents that it runs at once; 0 for a front.
	Slots int64 `json:"slots"`
	// Number of slots that are not free for a further turn.
	UsedSlots int64 `json:"usedSlots"`
	// Turns of its sessions that wait for a worker or a slot, ordered by labels.
	WaitingTurns []WaitingTurnCount `json:"waitingTurns" zero:"[]"`
}

// WaitingTurnCount: Turns that a further worker with certain labels would start.
type WaitingTurnCount struct {
	// Labels of their agent and their repository, sorted.
	Labels []string `json:"labels" zero:"[]"`
	// Number of turns; at least 1.
	Count int64 `json:"count"`
}

// GatewaysDrainParams: Parameters of `POST /api/v1/gateways/{gatewayId}/drain`.
type GatewaysDrainParams struct {
	// Lets the gateway exit although it has `unstoredSessions`. Also applies to a drain that has begun.
	AcceptLoss *bool `query:"acceptLoss"`
}

// GatewaysListClaimsParams: Parameters of `GET /api/v1/claims`.
type GatewaysListClaimsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// The owner. All gateways by default.
	GatewayID *string `query:"gatewayId"`
	// Kind of the claims, for example `session`. All by default.
	Kind *string `query:"kind"`
}

// GatewayClaimPage: A page of claims, ordered by kind and ID.
type GatewayClaimPage struct {
	// Items of this page.
	Items []GatewayClaim `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// GatewayClaim: Something that a gateway owns. A session that nobody has used for a minute has no owner.
type GatewayClaim struct {
	// Kind, for example `session`. New versions of the gateway add kinds.
	Kind string `json:"kind"`
	// Identifies it among those of its kind; for a session, the session's ID.
	ID string `json:"id"`
	// Null if it belongs to no tenant.
	TenantID *string `json:"tenantId"`
	// The gateway that owns it.
	Owner GatewayReference `json:"owner"`
}

// GatewayReference: Identifies a gateway for programs and for people.
type GatewayReference struct {
	// ID of a gateway. Each start of its process has a new one.
	ID string `json:"id"`
	// Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name.
	Name string `json:"name"`
}

// GatewaysListTakeoversParams: Parameters of `GET /api/v1/takeovers`.
type GatewaysListTakeoversParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// TakeoverPage: A page of takeovers, newest first.
type TakeoverPage struct {
	// Items of this page.
	Items []Takeover `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Takeover: The end of a gateway, after which others have taken over what it owned.
type Takeover struct {
	// The gateway that has ended.
	Gateway GatewayReference `json:"gateway"`
	// Way in which a gateway ended.
	Cause TakeoverCause `json:"cause"`
	// Time at which the gateway last reported that it was alive.
	LastBeatAt time.Time `json:"lastBeatAt"`
	// Time from which the gateway could no longer write.
	EndedAt time.Time `json:"endedAt"`
	// Gateways that have taken over its claims, ordered by name. Empty if it owned nothing that had to continue.
	Receivers []TakeoverReceiver `json:"receivers" zero:"[]"`
	// Sessions with changes that are still only on its disk; the first 1,000 by ID. Absent if there are none.
	UnstoredSessions []string `json:"unstoredSessions,omitzero"`
}

// TakeoverReceiver: A gateway that has taken over claims of another one.
type TakeoverReceiver struct {
	// ID of a gateway. Each start of its process has a new one.
	ID string `json:"id"`
	// Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name.
	Name string `json:"name"`
	// Number of claims that it has taken over.
	Count int64 `json:"count"`
}

// GatewaysListMovesParams: Parameters of `GET /api/v1/takeovers/{gatewayId}/moves`.
type GatewaysListMovesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// TakeoverMovePage: A page of the moves of a takeover, ordered by kind and ID.
type TakeoverMovePage struct {
	// Items of this page.
	Items []TakeoverMove `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// TakeoverMove: Something that has changed its owner in a takeover.
type TakeoverMove struct {
	// Kind, for example `session`. New versions of the gateway add kinds.
	Kind string `json:"kind"`
	// Identifies it among those of its kind; for a session, the session's ID.
	ID string `json:"id"`
	// Null if it belongs to no tenant.
	TenantID *string `json:"tenantId"`
	// The gateway that has taken it over.
	To GatewayReference `json:"to"`
	// Time at which it was taken over.
	MovedAt time.Time `json:"movedAt"`
}

// StorageReadParams: Parameters of `GET /api/v1/storage`.
type StorageReadParams struct {
	// Maximum number of items to list. Default: `20`.
	Limit *int64 `query:"limit"`
}

// StorageUsage: The disk space of a tenant, or of the sessions of one member. Sizes are reused for 10 seconds to 10 minutes, depending on how long
// measuring took, and those of idle sessions for up to a day. They omit the targets of symlinks, and the rest of a session that takes over
// five minutes to measure.
type StorageUsage struct {
	// `tenant` for a caller with `session:manage`. Others get only the sessions that they have created. Values: `tenant`, `own`.
	Scope string `json:"scope"`
	// Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false.
	Measuring bool `json:"measuring"`
	// Sum of `bytes`.
	TotalBytes int64 `json:"totalBytes"`
	// Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
	// only the files of sessions, as `history`.
	Bytes StorageKinds `json:"bytes"`
	// The sessions that take the most space, largest first.
	Sessions []SessionSize `json:"sessions" zero:"[]"`
}

// StorageKinds: Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
// only the files of sessions, as `history`.
type StorageKinds struct {
	// Working files of sessions, with their dependencies and repositories.
	Workspaces int64 `json:"workspaces"`
	// Conversations, checkpoints, file versions and the home folders of agents.
	History int64 `json:"history"`
	// Mirrors of repositories. Only for a whole tenant.
	Mirrors *int64 `json:"mirrors,omitzero"`
	// Caches of package managers. Only for a whole tenant.
	Caches *int64 `json:"caches,omitzero"`
	// Uploaded files, skills, rooms, the search index and other data. Only for a whole tenant.
	Other *int64 `json:"other,omitzero"`
}

// SessionSize: The disk space of a session.
type SessionSize struct {
	// Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
	ID string `json:"id"`
	// True if the session is archived. It then accepts no turns.
	Archived bool `json:"archived"`
	// Time of the last change to the session or of the last event in its log, whichever is later. A `session_state` with
	// `deactivating` or `inactive`, `sandbox.removed`, `checkpoint.created`, `files_unstored` and `files_stored` do not count, so sessions
	// keep their order when the gateway restarts or somebody reads their changes. Archiving by a retention policy does not count either.
	UpdatedAt time.Time `json:"updatedAt"`
	// User who created the session.
	CreatedBy string `json:"createdBy"`
	// Null for a private session that the caller cannot see.
	Name *string `json:"name"`
	// Size of its workspace and its history.
	TotalBytes int64 `json:"totalBytes"`
	// Whether the space of a workspace can be freed, or why not.
	State WorkspaceState `json:"state"`
}

// StorageToFree: The sessions whose space is to be freed.
type StorageToFree struct {
	// A session that the caller can see; with `session:manage`, any of the tenant. By default, all sessions in the caller's `scope`, except
	// those that a client has open.
	SessionID *string `json:"sessionId,omitzero"`
}

// FreedStorage: Result of freeing space.
type FreedStorage struct {
	// Bytes by which the workspaces have shrunk.
	FreedBytes int64 `json:"freedBytes"`
	// States of the selected workspaces afterwards.
	Workspaces []WorkspaceCount `json:"workspaces" zero:"[]"`
}

// WorkspaceCount: Number of the workspaces in one state.
type WorkspaceCount struct {
	// Whether the space of a workspace can be freed, or why not.
	State WorkspaceState `json:"state"`
	// At least 1.
	Count int64 `json:"count"`
}

// StorageOverviewParams: Parameters of `GET /api/v1/storage/tenants`.
type StorageOverviewParams struct {
	// Maximum number of items to list. Default: `20`.
	Limit *int64 `query:"limit"`
}

// StorageOverview: The disk space of all tenants.
type StorageOverview struct {
	// Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false.
	Measuring bool `json:"measuring"`
	// The disk of the workspaces; the fullest one if there are several. Null if the file system has not answered yet.
	Disk *DiskSpace `json:"disk"`
	// The tenants that take the most space, largest first.
	Tenants []TenantSize `json:"tenants" zero:"[]"`
}

// DiskSpace: The file system that holds the workspaces.
type DiskSpace struct {
	// Capacity.
	SizeBytes int64 `json:"sizeBytes"`
	// Space that the gateway can still use.
	FreeBytes int64 `json:"freeBytes"`
}

// TenantSize: The disk space of a tenant.
type TenantSize struct {
	// Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
	// characters fails with `AUTH_FAILED`.
	ID string `json:"id"`
	// Size of its sessions and its other data.
	TotalBytes int64 `json:"totalBytes"`
}

// CreditBalance: Credits of a tenant.
//
// Turns from before the first grant are never charged, even if they are still running or queued. A turn that cannot reserve more credits
// ends. However a turn ends, it is charged for what it has used. The short request that names a session is free.
//
// A model agent reserves what each request may cost. It counts the input at 4 bytes a token, at the price of a cache write if that is
// higher, and an answer of `outputTokens`, or else of 4,000 tokens. If the balance covers only the input, one turn may use the last
// credits. The balance can thus become negative by the cost of one request, or by more if answers are longer than what was reserved. Set
// `outputTokens` to prevent the latter. With an unmetered agent program, it can become negative by the cost of all running requests.
//
// The key proxy reserves credits as a model agent does, also for the requests of an agent's commands:
//
//   - Parallel requests wait if the credits do not cover all of them. While the gateway restarts, a turn continues as far as its reserved credits cover.
//   - Requests are not counted if they are open when the agent host is killed or loses its session to another gateway. The agent's `cost` is charged only if tokens have no price.
//   - A turn without an answered request costs no tokens, unless the agent reports usage. It costs `unreported` if the agent uses a sign-in, or if it has sent no request and is not Claude Code, Codex or Gemini CLI, because it may have reached its model in another way.
//   - Agents ask for the title of a session late. A request that outlasts a completed turn is therefore charged to that turn. So are two further ones within 30 seconds, if the turn's unused reservation would have covered their input. They appear in the ledger and the usage tables, but not in the turn's `usage`, and can make the balance negative.
//   - Any other request between turns starts a turn of the agent, which is charged. After a stop or a failure, requests are rejected until the next prompt.
//   - The test of an agent is charged to the member who runs it. It appears in the ledger, but not in the usage tables.
type CreditBalance struct {
	// Credits that new turns can reserve. Negative if a turn has used more than was left.
	Available string `json:"available"`
	// Credits reserved for turns that have not ended.
	Reserved string `json:"reserved"`
	// Whether turns are charged. False until the tenant is granted credits.
	Charged bool `json:"charged"`
	// Whether the caller may grant credits.
	MayGrant bool `json:"mayGrant"`
}

// BillingLedgerParams: Parameters of `GET /api/v1/billing/ledger`.
type BillingLedgerParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Kind of the entries. All by default.
	Kind *LedgerEntryKind `query:"kind"`
	// Session of the turns.
	SessionID *string `query:"sessionId"`
	// User who ran the turns, or granted the credits.
	UserID *string `query:"userId"`
	// Time of the first entry.
	From *time.Time `query:"from"`
	// Time after the last entry.
	To *time.Time `query:"to"`
}

// LedgerPage: A page of the ledger, newest entry first.
type LedgerPage struct {
	// Items of this page.
	Items []LedgerEntry `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// LedgerEntry: An entry of the ledger. The balance is the sum of all entries.
type LedgerEntry struct {
	// Number of the entry.
	ID int64 `json:"id"`
	// Kind of a ledger entry.
	Kind LedgerEntryKind `json:"kind"`
	// Credits; negative if they were taken from the balance.
	Amount string `json:"amount"`
	// Session of the turn.
	SessionID *string `json:"sessionId,omitzero"`
	// Turn that the entry belongs to.
	TurnID *string `json:"turnId,omitzero"`
	// User who ran the turn, or who granted the credits. Absent if unknown.
	UserID *string `json:"userId,omitzero"`
	// Note of a grant.
	Note *string `json:"note,omitzero"`
	// Time of the entry.
	CreatedAt time.Time `json:"createdAt"`
}

// BillingExportParams: Parameters of `GET /api/v1/billing/ledger/export`.
type BillingExportParams struct {
	// Kind of the entries. All by default.
	Kind *LedgerEntryKind `query:"kind"`
	// Session of the turns.
	SessionID *string `query:"sessionId"`
	// User who ran the turns, or granted the credits.
	UserID *string `query:"userId"`
	// Time of the first entry.
	From *time.Time `query:"from"`
	// Time after the last entry.
	To *time.Time `query:"to"`
}

// BillingUsageParams: Parameters of `GET /api/v1/billing/usage`.
type BillingUsageParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Dimension of the groups. Default: `"day"`.
	By *UsageGroup `query:"by"`
	// First day.
	From *string `query:"from"`
	// Last day.
	To *string `query:"to"`
}

// UsagePage: A page of usage: days in their order, everything else by credits, charged or not, then by tokens, the most first.
type UsagePage struct {
	// Items of this page.
	Items []UsageItem `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
	// Limits of the caller as a member. Only their own usage has them, and only if there are any.
	Limits *SpendingLimits `json:"limits,omitzero"`
}

// UsageItem: Usage of all turns in a group.
//
// The key proxy and model agents count tokens by these rules:
//
//   - A complete response counts as reported. Anthropic's compactions, advisors and attempts before a fallback are added, each at the price of its model.
//   - An HTTP error counts nothing. A failure inside a stream, before any output, counts only the tokens that it reports.
//   - A request that Anthropic declines before any output counts nothing in the categories `cyber`, `cryptanalysis` and `general_harms`, or without a category. Otherwise it counts as reported.
//   - A response that is stopped, is cut off, fails after output has begun or has no usage counts as reported, plus an estimate of the rest at 4 bytes a token.
//
// Without the key proxy, these figures are inexact:
//
//   - An agent reports its cost as a total for the session, and a turn costs the increase. If a restarted agent counts from zero and its first report exceeds the stored total, that turn is undercharged.
//   - For a sub-agent of Codex, output counts as input, and the previous request as cached.
//   - Claude Code reports the tokens of its sub-agents only by model. Prices include them, except in the first turn after it has reopened a session.
type UsageItem struct {
	// Value that the turns have in common: a day in UTC, the ID of a session, user or project, an agent type, or the name of a model.
	// Empty for turns without a project, of an unknown model, or that an agent started by itself.
	Key string `json:"key"`
	// Current name of the session, or address of the user. Absent if there is none.
	Name *string `json:"name,omitzero"`
	// Number of turns that ended, without those that were stopped or failed before they used anything. By model, a turn counts for each model that it used.
	Turns int64 `json:"turns"`
	// Input tokens, including cached ones.
	InputTokens int64 `json:"inputTokens"`
	// Number of the input tokens that were read from a cache.
	CachedInputTokens int64 `json:"cachedInputTokens"`
	// Number of the input tokens that were written to a cache. Absent if it is 0.
	CacheWriteTokens *int64 `json:"cacheWriteTokens,omitzero"`
	// Output tokens.
	OutputTokens int64 `json:"outputTokens"`
	// Credits that the turns were charged.
	Credits string `json:"credits"`
	// Price of the turns that were not charged because the tenant was never granted credits. Absent if it is 0.
	UnchargedCredits *string `json:"unchargedCredits,omitzero"`
}

// SpendingLimits: Limits by day and month.
type SpendingLimits struct {
	// Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted.
	Day *SpendingLimit `json:"day,omitzero"`
	// Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted.
	Month *SpendingLimit `json:"month,omitzero"`
}

// SpendingLimit: Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted.
type SpendingLimit struct {
	// Amount above which the journal gets an entry `budget.exceeded`, once in each day or month.
	Soft *string `json:"soft,omitzero"`
	// Amount that is not exceeded: turns that would exceed it fail with `BUDGET_EXCEEDED`.
	Hard *string `json:"hard,omitzero"`
}

// BillingOwnUsageParams: Parameters of `GET /api/v1/billing/usage/own`.
type BillingOwnUsageParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Dimension of the groups. Default: `"day"`.
	By *UsageGroup `query:"by"`
	// First day.
	From *string `query:"from"`
	// Last day.
	To *string `query:"to"`
}

// NewGrant: Request body for granting credits.
type NewGrant struct {
	// Positive amount of credits, exact to a millionth.
	Amount string `json:"amount"`
	// Reason of the grant, for example the number of an invoice. Default: `""`.
	Note *string `json:"note,omitzero"`
}

// CreditGrant: Credits that were granted.
type CreditGrant struct {
	// Positive amount of credits, exact to a millionth.
	Amount string `json:"amount"`
	// Reason of the grant. Empty if none was given.
	Note string `json:"note"`
	// Time of the grant.
	CreatedAt time.Time `json:"createdAt"`
}

// TenantBudget: A budget, with the agents that it does not cover.
//
// A price applies from the next turn that is accepted, and running agents are restarted after their turns. A price of 0 marks an agent as
// free. A model has one price for each kind of token, so the gateway adds no surcharges for a tier, a region, a long context, audio, a
// longer-lived cache or the provider's tools.
//
// A turn that an agent starts by itself counts for the member who sent the last
// prompt. A soft limit notifies the owners, or the member whose limit it is, once in each period. A hard limit notifies the owners.
// With `rejectUncovered`, tests of agents and the demonstrations still run. An automation's agent that has finished when its run exceeds
// a cost limit keeps its result.
type TenantBudget struct {
	// Limits for the tenant as a whole.
	Tenant *SpendingLimits `json:"tenant,omitzero"`
	// Default limits of each member.
	EachMember *SpendingLimits `json:"eachMember,omitzero"`
	// Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`.
	Members map[string]SpendingLimits `json:"members,omitzero"`
	// Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
	// 9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
	Prices map[string]AgentPricing `json:"prices,omitzero"`
	// Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
	// a request.
	RejectUncovered *bool `json:"rejectUncovered,omitzero"`
	// Agents whose turns count against no limit, because they have no price. Demonstrations are not listed. Absent if there are none.
	UncoveredAgents []string `json:"uncoveredAgents,omitzero"`
}

// Budget: Budget of a tenant. It applies to the turns of agents that have a price, whether or not they are charged.
type Budget struct {
	// Limits for the tenant as a whole.
	Tenant *SpendingLimits `json:"tenant,omitzero"`
	// Default limits of each member.
	EachMember *SpendingLimits `json:"eachMember,omitzero"`
	// Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`.
	Members map[string]SpendingLimits `json:"members,omitzero"`
	// Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
	// 9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
	Prices map[string]AgentPricing `json:"prices,omitzero"`
	// Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
	// a request.
	RejectUncovered *bool `json:"rejectUncovered,omitzero"`
}

// AutomationsListParams: Parameters of `GET /api/v1/automations`.
type AutomationsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// AutomationPage: A page of automations, newest first.
type AutomationPage struct {
	// Items of this page.
	Items []Automation `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Automation: Work that an agent does by a schedule, at an event, or on request.
//
// If several triggers plan the same time, the automation runs once. The end of a turn triggers no run if the work continues by itself, in
// the background or after a usage limit. With the session `own`, another agent, project, `settings`, `git` or `hosts` begin a new session.
//
// In a prompt, missing values are empty, and placeholders with other names are left alone. Placeholders within the inserted data stay as
// they are. If a prompt would exceed 100,000 characters, the longest data loses its middle, but the prompt's own text is never shortened.
//
// `NOTHING_TO_REPORT` counts as the first or last line of an answer. It does not count below the last of several headings if another
// section has text.
//
// A run shuts down its agents when it ends or waits for a decision, unless somebody has the session open or has queued a turn in it. When
// the creator leaves the tenant, the runs are cancelled, and results that still wait are not posted at GitHub.
//
// At a daily limit, the creator gets one notification, and raising the limit releases the queued runs. Runs that a person starts count too.
// With `overlap: allow`, each working run reserves its `maxCost`, or without one the rest of the day's credits.
//
// An automation does not trigger itself. These start no run of it:
//
//   - Entries of the journal about its runs, their sessions and their notifications, even if a webhook of the gateway sends them to its URL.
//   - Webhooks of GitHub about the results that the gateway has posted for it.
//   - Webhooks about its agents' pushes to the project's repository, and about the checks of these commits and of its pull requests. A push with the agent's own login is not recognized, and a person's merge of the commit does start a run.
//   - Its notifications that return from a chat within two days, unless a person has added to the text.
//
// Automations can start each other in these ways. Such a chain has each automation once, and ends after three runs.
type Automation struct {
	// ID of an automation, assigned by the gateway.
	ID string `json:"id"`
	// Name of an automation.
	Name string `json:"name"`
	// Agent that does the work. Absent for the default agent of the project or the gateway.
	AgentType *string `json:"agentType,omitzero"`
	// Project of the sessions.
	ProjectID *string `json:"projectId,omitzero"`
	// Prompt of each run. Absent for a workflow.
	Prompt *string `json:"prompt,omitzero"`
	// Steps of a workflow. Absent for other automations.
	Steps []AutomationStep `json:"steps,omitzero"`
	// Mode, model and other options of the agent. Absent if the defaults apply.
	Settings *SettingValues `json:"settings,omitzero"`
	// Permissions of its agents, as they were set.
	Policy *AutomationPolicy `json:"policy,omitzero"`
	// Permissions that apply to its agents: `policy`, and the defaults for its triggers.
	EffectivePolicy *EffectivePolicy `json:"effectivePolicy,omitzero"`
	// Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run.
	Session AutomationSession `json:"session"`
	// Triggers of an automation. Without any, it runs only on request.
	Triggers []AutomationTrigger `json:"triggers" zero:"[]"`
	// Number of failed runs in a row that pause the automation. By default `automationFailures`.
	MaxFailures *int64 `json:"maxFailures,omitzero"`
	// Maximum number of runs that start on a day in UTC. By default there is no limit.
	MaxRunsPerDay *int64 `json:"maxRunsPerDay,omitzero"`
	// Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
	// next day. Like `maxCost`, it requires agents with a price. By default there is no limit.
	//
	// It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
	// credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
	MaxCostPerDay *string `json:"maxCostPerDay,omitzero"`
	// Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
	// ended, a webhook fails with `RATE_LIMITED`, so that its sender can repeat it, and any other run is skipped.
	Overlap OverlapPolicy `json:"overlap"`
	// Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
	// oldest first.
	CatchUp CatchUpPolicy `json:"catchUp"`
	// Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
	// does not count.
	TimeoutMinutes int64 `json:"timeoutMinutes"`
	// Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
	// unless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that
	// somebody has to know.
	Report AutomationReport `json:"report"`
	// Results that the gateway posts at GitHub. Absent if there are none.
	Github *GithubResults `json:"github,omitzero"`
	// Retention of the sessions of its runs. Absent if only that of the tenant applies.
	Retention *RetentionPolicy `json:"retention,omitzero"`
	// Present if the runs review pull requests.
	Review *AutomationReview `json:"review,omitzero"`
	// Maximum cost of a run in credits. A run that exceeds it is stopped and fails. Absent if there is no limit.
	MaxCost *string `json:"maxCost,omitzero"`
	// Whether an automation reacts to its triggers.
	State AutomationState `json:"state"`
	// Reason why the gateway has paused the automation. Absent if a user did.
	Problem *string `json:"problem,omitzero"`
	// URL for the requests of the webhook trigger. It contains a secret, so only the creator of the automation receives it, when creating or
	// reading the automation, or replacing the URL. Responses that are repeated for an `Idempotency-Key` lack it.
	WebhookURL *string `json:"webhookUrl,omitzero"`
	// Planned time of the next run. Absent if no run is planned.
	NextRunAt *time.Time `json:"nextRunAt,omitzero"`
	// The latest run. Absent before the first one.
	LastRun *RecordedRun `json:"lastRun,omitzero"`
	// User who created the automation. It acts for this user, with the permissions that they have at the time.
	CreatedBy string `json:"createdBy"`
	// Creation time.
	CreatedAt time.Time `json:"createdAt"`
	// Time of the last change.
	UpdatedAt time.Time `json:"updatedAt"`
}

func (v *Automation) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// AgentStep: Work of an agent. The step succeeds when the agent has ended its turn.
type AgentStep struct {
	// Always `agent`.
	Type string `json:"type" zero:"agent"`
	// Name of a step, by which other steps refer to it.
	Name string `json:"name"`
	// Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
	// parallel; with an empty list, a step starts at once.
	After []string `json:"after,omitzero"`
	// Agent that does the work. By default that of the automation.
	AgentType *string `json:"agentType,omitzero"`
	// Prompt of the step. In addition to the placeholders of automations, `{{steps.NAME.result}}` is replaced with the answer of an earlier
	// agent, or with the comment of a person who has approved something.
	Prompt string `json:"prompt"`
	// Earlier step whose session continues, with its agent and files. By default, the step has its own session.
	Continues *string `json:"continues,omitzero"`
	// Mode, model and other options of the agent. They take precedence over those of the automation, which do not apply to a step with another
	// agent. Such a step therefore needs this field if the automation has settings.
	Settings *SettingValues `json:"settings,omitzero"`
}

func (v *AgentStep) GetType() string { return v.Type }

func (v AgentStep) MarshalJSON() ([]byte, error) {
	return encodeFields(v)
}

// ApprovalStep: Decision of a person. The step succeeds when somebody approves it.
type ApprovalStep struct {
	// Always `approval`.
	Type string `json:"type" zero:"approval"`
	// Name of a step, by which other steps refer to it.
	Name string `json:"name"`
	// Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
	// parallel; with an empty list, a step starts at once.
	After []string `json:"after,omitzero"`
	// Question to the person, with the placeholders of a prompt.
	Question string `json:"question"`
	// Time for the decision in hours. After it, the step counts as rejected. Default: `168`.
	WithinHours *int64 `json:"withinHours,omitzero"`
}

func (v *ApprovalStep) GetType() string { return v.Type }

func (v ApprovalStep) MarshalJSON() ([]byte, error) {
	return encodeFields(v)
}

// AutomationPolicy: Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
// `reject`, `dismiss` and `read`. Those of others are `ask`, `ask` and `write`. Unknown fields fail with `INVALID_MESSAGE`.
type AutomationPolicy struct {
	// Answer to the agent's permission requests. The agent's mode decides what it asks for.
	//
	//   - `reject`: rejects each request.
	//   - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
	//   - `ask`: leaves the request open, and notifies the creator of the automation.
	Permissions *string `json:"permissions,omitzero"`
	// Answer to the agent's questions: dismiss each one, or leave it open and notify the creator of the automation. Values: `dismiss`, `ask`.
	Questions *string `json:"questions,omitzero"`
	// Whether the agent can only fetch, or also push as in any other session. Values: `read`, `write`.
	Git *string `json:"git,omitzero"`
	// The only hosts that the agent can reach. By default all that the operator permits. Fails with `INVALID_MESSAGE` for a host that the
	// operator does not permit, and if an agent of the automation has no sandbox.
	Hosts []string `json:"hosts,omitzero"`
	// Lands the changes of each successful run, as work that is approved in advance. Off by default. Saving, starting or resuming it requires
	// the permissions of that landing. It needs a project, and excludes `steps`, `review`, the session `own` and the post `pullRequest`.
	Land *AutomationLanding `json:"land,omitzero"`
}

// AutomationLanding: Choices for the landings of an automation. Repairs use `permissions` of its policy. If that is omitted, they use `reject` with a
// webhook or event trigger, and otherwise `routine`. By default, reviews and repairs together have the cost limit of the run. They count
// towards `maxCostPerDay`.
//
// All changes of a run count as new code that no person has read, including its own commits. A reviewer reads them in place of the
// repository's automatic review. With a webhook or event trigger, the reviewer needs a sandbox. Saving fails with `INVALID_MESSAGE` if
// `reviewer`, or else the automation's agent, has none. If the reviewer has lost its sandbox since, the work does not land.
//
// A merge at a server requires `credential:manage`. The gateway checks that when the automation is saved, started, resumed or imported, and
// checks the creator's permissions again when the landing starts and merges. An imported automation that lands is paused. Repairs also use
// `git` and `hosts` of the run.
//
// A run succeeds once its landing has started, or if it has changed no files. If the landing cannot start, the run fails and the work stays
// in its session. That includes a session in which another member has sent a prompt, steered, answered a question or saved a file. Other
// changes, such as those in a terminal, are not detected. Removing `land` also applies to runs that are working.
//
// The next run does not wait for the landing. The commit has the name of the automation, unless the agent has committed its work. Webhooks
// about the landing's pull request, checks and merge do not start the automation again. The gateway can miss one that arrives before the
// server's response, for example from a merge queue.
type AutomationLanding struct {
	// Way in which a landing reaches its base.
	//
	//   - `folder`: the gateway merges into the branch of the repository's folder.
	//   - `remote`: it pushes the merge to the branch at the git server.
	//   - `pull_request`: it opens or updates a pull request, and merges that.
	Way LandingWay `json:"way"`
	// Maximum number of the agent's turns, for conflicts, failures and comments together. Default: `3`.
	MaxRounds *int64 `json:"maxRounds,omitzero"`
	// Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price.
	MaxCost *string `json:"maxCost,omitzero"`
	// Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
	// in advance, and otherwise unlimited.
	MaxMinutes *int64 `json:"maxMinutes,omitzero"`
	// Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
	// `autoReview`. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
	// other repair then holds the landing.
	Reviewer *string `json:"reviewer,omitzero"`
	// Only for work that is approved in advance: if true, no reviewer reads it, and it lands with `isUnread`. All other checks apply.
	SkipReview *bool `json:"skipReview,omitzero"`
	// Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
	// the new code as they were. It never permits a change of hooks or CI files.
	ChangesTests []string `json:"changesTests,omitzero"`
	// Only for a pull request: if true, it stays open once its checks have passed.
	//
	// Such a landing does not need `credential:manage`.
	//
	// Default: `false`.
	StopBeforeMerge *bool `json:"stopBeforeMerge,omitzero"`
	// Only for a pull request: if true, it is merged even if no check appears. That requires a test command. Default: `false`.
	AllowNoChecks *bool `json:"allowNoChecks,omitzero"`
	// Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.
	//
	// If the token may not read the access of a commenter, the landing is held once.
	Bots []string `json:"bots,omitzero"`
}

// EffectivePolicy: The policy of an automation with its defaults.
//
// An automation that was stored or exported without `policy` has `ask`, `ask` and `write`.
//
// With `git: read`, the gateway's git proxy rejects every push. Git is also configured not to push elsewhere, but a program can undo that.
// People can still push the session's work.
//
// With `hosts`, the session's repository and the other destinations that need no entry stay reachable, even if the list is empty. An agent
// with a sign-in needs the hosts of its provider. A run fails if its agent has lost its sandbox. `git` and `hosts` stay with the session
// after the run, and also apply in its terminals, forks and exports.
type EffectivePolicy struct {
	// Answer to the agent's permission requests. Values: `reject`, `allow`, `ask`.
	Permissions string `json:"permissions"`
	// Answer to the agent's questions. Values: `dismiss`, `ask`.
	Questions string `json:"questions"`
	// Whether the agent can only fetch, or also push. Values: `read`, `write`.
	Git string `json:"git"`
	// The only hosts that the agent can reach. Absent if it reaches all that the operator permits.
	Hosts []string `json:"hosts,omitzero"`
}

// ScheduleTrigger: Starts runs by the clock of a time zone. When the clock goes forward, times that do not exist run when the gap ends. When it goes back, times
// that occur twice run once. Patterns for every hour, or every second hour and so on, follow real time instead.
type ScheduleTrigger struct {
	// Always `schedule`.
	Type string `json:"type" zero:"schedule"`
	// Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, `0 9 * * MON-FRI` is 9:00 on
	// weekdays.
	Cron string `json:"cron"`
	// Time zone of the pattern.
	TimeZone string `json:"timeZone"`
}

func (v *ScheduleTrigger) GetType() string { return v.Type }

func (v ScheduleTrigger) MarshalJSON() ([]byte, error) {
	return encodeFields(v)
}

// IntervalTrigger: Starts a run at regular intervals, first one interval after the triggers were set. With `activeHours`, the first run is at their start
// instead, on each day.
type IntervalTrigger struct {
	// Always `interval`.
	Type string `json:"type" zero:"interval"`
	// Time from one run to the next, in seconds.
	Seconds int64 `json:"seconds"`
	// Hours of the day in which runs may start. By default always.
	ActiveHours *ActiveHours `json:"activeHours,omitzero"`
}

func (v *IntervalTrigger) GetType() string { return v.Type }

func (v IntervalTrigger) MarshalJSON() ([]byte, error) {
	return encodeFields(v)
}

// ActiveHours: Hours of the day in which runs may start.
type ActiveHours struct {
	// Start time.
	From string `json:"from"`
	// End. If it is not after `from`, it is on the next day.
	To string `json:"to"`
	// Days on which the hours begin. By default all.
	Days []Weekday `json:"days,omitzero"`
	// Time zone of the hours.
	TimeZone string `json:"timeZone"`
}

// EventTrigger: Starts a run for each new entry of the tenant's journal that the creator of the automation may read. Entries about its own runs and their
// sessions start none. Automations can trigger each other: such a chain has each of them once, and ends after three runs.
type EventTrigger struct {
	// Always `event`.
	Type string `json:"type" zero:"event"`
	// Prefixes of the types of entries.
	Types []string `json:"types" zero:"[]"`
}

func (v *EventTrigger) GetType() string { return v.Type }

func (v EventTrigger) MarshalJSON() ([]byte, error) {
	return encodeFields(v)
}

// WebhookTrigger: Starts a run for each request that another service sends to `webhookUrl`. An automation has at most one such trigger.
type WebhookTrigger struct {
	// Always `webhook`.
	Type string `json:"type" zero:"webhook"`
	// Rules by which a service signs its requests. With `none`, only the secret in the URL protects the automation.
	Scheme WebhookScheme `json:"scheme"`
	// Conditions that a request has to meet. Others start no run.
	Conditions []WebhookCondition `json:"conditions,omitzero"`
}

func (v *WebhookTrigger) GetType() string { return v.Type }

func (v WebhookTrigger) MarshalJSON() ([]byte, error) {
	return encodeFields(v)
}

// WebhookCondition: Condition for a request of another service: one of its fields has one of several values.
type WebhookCondition struct {
	// Name of the field as in a placeholder, for example `body.action` or `headers.x-github-event`.
	Field string `json:"field"`
	// Values, of which the field must have one. Compared as text, so `7` and `true` also match a number and a boolean.
	Values []string `json:"values" zero:"[]"`
}

// GithubResults: Results that the gateway posts at GitHub when a run has succeeded, as the account of the tenant's integration. Requires `post` or `labels`. The
// issue or pull request is that of the run's webhook, which must have the scheme `github`, unless `number` names one.
//
// The answer mentions nobody outside of code, and is shortened beyond 65,536 characters. It begins with a hidden comment that names its
// run, so it is posted only once even if the gateway is killed. Results are posted a second apart, and wait for up to a day while GitHub
// fails. If posting fails, its job is tried again after 1, 10 and 60 minutes. The creator is then notified, and can retry it.
//
// `pullRequest` also works with `git: read`. The gateway commits what the agent has left uncommitted, except personal files, and pushes it
// to a branch of the session. It fails if the work contains uncommitted changes or unpushed commits of a user's folder.
//
// GitHub does not repeat a failed webhook by itself. Every 5 minutes, the gateway therefore asks it to repeat the deliveries of the last 3
// days that got no answer, a 429 or a server error. This covers `repository` and the repositories of the last 100 runs. It needs a webhook
// of the repository, not of its organization, and the permission Webhooks (read and write). A token's account must be an administrator of
// the repository. `"catchUp": "none"` turns this off.
type GithubResults struct {
	// Form of the answer. `pullRequest` requires `projectId` and a new session for each run, and excludes the other fields.
	Post *GithubPostKind `json:"post,omitzero"`
	// Labels from which the agent chooses. The gateway asks it for them, and adds no others.
	Labels []string `json:"labels,omitzero"`
	// The only repository that is posted to, as `owner/name`. By default that of each webhook.
	Repository *string `json:"repository,omitzero"`
	// Issue or pull request that gets the results of all runs. Requires `repository`.
	Number *int64 `json:"number,omitzero"`
}

// AutomationReview: Makes each run review the pull request of its webhook from GitHub, GitLab or Gitea. The prompt describes the task of the pull request,
// the automation's agent reviews it in a sandbox, and the findings are the result. Excludes `steps`, the session `own`, labels and the post
// `pullRequest`.
type AutomationReview struct {
	// Registered repository of the pull requests. A run for any other fails.
	RepositoryID string `json:"repositoryId"`
}

// RecordedRun: A run of an automation.
//
// A run continues after a restart of the gateway, or on another gateway of a cluster. The time and cost limits apply to all steps of a
// workflow together. A run whose agent waits for an answer holds up the queue until `timeoutMinutes`, but the wait for a usage limit does
// not count towards that time.
//
// If the provider is overloaded, briefly unavailable or limits the rate, the gateway repeats the run with a backoff from 5 seconds to 9
// minutes. Only the last failure is reported and counted. A repeated workflow keeps the steps that have succeeded, with their approvals. It
// repeats a changed step and those that follow it, and all steps after a change of how its agents work, for example of `agentType`.
type RecordedRun struct {
	// ID of a run of an automation, assigned by the gateway.
	ID string `json:"id"`
	// ID of an automation, assigned by the gateway.
	AutomationID string `json:"automationId"`
	// Status of a run.
	//
	//   - `queued`: it waits for its start, for example until an earlier run has ended.
	//   - `running`: the agent works.
	//   - `waiting`: a step of the workflow waits for the decision of a person.
	//   - `succeeded`: the agent has finished its work.
	//   - `failed`: `error` has the reason.
	//   - `cancelled`: a user has cancelled the run, stopped its turn, or rejected a step.
	//   - `skipped`: an earlier run had not ended.
	//   - `missed`: the gateway was not running at the planned time.
	Status RunStatus `json:"status"`
	// Cause of a run: a trigger, or a user who has started it.
	Cause RunCause `json:"cause"`
	// Time for which the run was planned, or at which its cause occurred.
	PlannedAt time.Time `json:"plannedAt"`
	// Reason why the run does not start although it is the next one. Absent for other runs.
	HeldBy *RunHold `json:"heldBy,omitzero"`
	// True if it is `running`, and its agent waits for an answer, or in a pause that does not end by itself. Only present when a single run is
	// read.
	NeedsPerson *bool `json:"needsPerson,omitzero"`
	// Run that this one repeats, with the same input. Absent for a first run.
	RetryOf *string `json:"retryOf,omitzero"`
	// Run that repeats this one. Absent if there is none.
	RetriedBy *string `json:"retriedBy,omitzero"`
	// Whether `retry` can repeat the run.
	Retryable *bool `json:"retryable,omitzero"`
	// Session in which the agent works. Absent before it was created, and for workflows.
	SessionID *string `json:"sessionId,omitzero"`
	// Turn of the agent. Absent before it was accepted, and for workflows.
	TurnID *string `json:"turnId,omitzero"`
	// Steps of a workflow. Absent for other automations, in lists, and in the responses to `run` and `cancel`.
	Steps []RecordedStep `json:"steps,omitzero"`
	// Last message of the agent; for a workflow, in the last step. It ends with `…` if it was shortened. Absent if there is no answer, or if
	// the caller cannot see a session of the run.
	Answer *string `json:"answer,omitzero"`
	// Whether the agent has answered that there is nothing to report.
	NothingToReport *bool `json:"nothingToReport,omitzero"`
	// Whether the run is `cancelled` because a step was rejected.
	Rejected *bool `json:"rejected,omitzero"`
	// The result at GitHub. Absent unless the run has succeeded and its automation posts there.
	Github *GithubPost `json:"github,omitzero"`
	// Start time. Absent if the run has not started.
	StartedAt *time.Time `json:"startedAt,omitzero"`
	// End time. Absent if the run has not ended.
	EndedAt *time.Time `json:"endedAt,omitzero"`
	// Cost in credits, whether or not they were charged. Absent if the run has not ended, or if its turns were free.
	Cost *string `json:"cost,omitzero"`
	// Reason of the failure. Absent for other runs.
	Error *RunError `json:"error,omitzero"`
}

// RecordedStep: A step of a run.
type RecordedStep struct {
	// Name of a step, by which other steps refer to it.
	Name string `json:"name"`
	// Whether an agent works or a person decides. Values: `agent`, `approval`.
	Type string `json:"type"`
	// Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in
	// parallel; with an empty list, a step starts at once.
	After []string `json:"after" zero:"[]"`
	// Status of a step.
	//
	//   - `pending`: it waits for earlier steps.
	//   - `running`: the agent works.
	//   - `waiting`: it waits for the decision of a person.
	//   - `succeeded`: the agent has ended its turn, or somebody has approved the step.
	//   - `failed`: `error` has the reason.
	//   - `rejected`: somebody has rejected the step, or nobody has decided in time.
	//   - `skipped`: an earlier step has not succeeded.
	//   - `cancelled`: the run was cancelled or has failed before the step had ended.
	Status StepStatus `json:"status"`
	// Session in which the agent works. Absent for approvals, and before the step has started.
	SessionID *string `json:"sessionId,omitzero"`
	// Turn of the agent. Absent before it was accepted.
	TurnID *string `json:"turnId,omitzero"`
	// Answer of the agent, while the step after it waits for a decision. Absent if the caller lacks `session:read`, or cannot see a session of
	// the run.
	Answer *string `json:"answer,omitzero"`
	// Question to the person who decides. Absent before the step has started, and if the caller cannot see a session of the run.
	Question *string `json:"question,omitzero"`
	// Comment of the person who has decided. Absent if there is none.
	Comment *string `json:"comment,omitzero"`
	// User who has decided. Absent for other steps, and if nobody has decided in time.
	DecidedBy *string `json:"decidedBy,omitzero"`
	// Time until which somebody can decide. Absent for other steps.
	DecideUntil *time.Time `json:"decideUntil,omitzero"`
	// Start time. Absent if the step has not started.
	StartedAt *time.Time `json:"startedAt,omitzero"`
	// End time. Absent if the step has not ended.
	EndedAt *time.Time `json:"endedAt,omitzero"`
	// Cost in credits, whether or not they were charged. Absent if the step has not ended, or if its turn was free.
	Cost *string `json:"cost,omitzero"`
	// Reason of the failure. Absent for other steps.
	Error *RunError `json:"error,omitzero"`
}

// RunError: Reason why a run has failed.
//
// A run or step also fails with `OUTPUT_INVALID` if a push to the repository of its project fails. A later successful push makes up for
// that, except for a tag or a deletion that the gateway has rejected. Pushes to other repositories do not count. No push counts with the
// post `pullRequest`, where the gateway pushes the work itself.
type RunError struct {
	// Code of the turn's error. `UPSTREAM_TIMEOUT` if the run exceeded `timeoutMinutes`, `BUDGET_EXCEEDED` if it exceeded a cost limit,
	// `OUTPUT_INVALID` if the `stopReason` of its `turn_complete` is not `end_turn`, or that event has an `emptyReason`.
	Code ErrorCode `json:"code"`
	// Human-readable error message. Never contains a stack trace, a server path or a secret.
	Message string `json:"message"`
}

// GithubPost: The result of a run at GitHub.
type GithubPost struct {
	// Status of the result of a run at GitHub.
	//
	//   - `pending`: the gateway posts it as soon as it can.
	//   - `posted`: GitHub has it.
	//   - `skipped`: there was nothing to post, or no place for it.
	//   - `failed`: GitHub has rejected it, or could not be reached for a day.
	Status GithubPostStatus `json:"status"`
	// Page of the comment, review or pull request; for labels alone that of the issue. Absent until GitHub has it.
	URL *string `json:"url,omitzero"`
	// Labels that were added. Absent if there are none.
	Labels []string `json:"labels,omitzero"`
	// Reason why it waits, was skipped or has failed, or why labels that the agent named were left out.
	Message *string `json:"message,omitzero"`
}

// NewAutomation: Request body for creating an automation.
type NewAutomation struct {
	// Name of an automation.
	Name string `json:"name"`
	// Agent that does the work. By default that of the project, or the default agent of the gateway.
	AgentType *string `json:"agentType,omitzero"`
	// Project of the sessions.
	ProjectID *string `json:"projectId,omitzero"`
	// Prompt of each run. Required unless there are `steps`.
	Prompt *string `json:"prompt,omitzero"`
	// Steps of a workflow, in place of `prompt`. They have their own sessions for each run, whatever `session` is.
	Steps []AutomationStep `json:"steps,omitzero"`
	// Mode, model and other options of the agent, with which each run begins. They take precedence over those of the project. If the agent does
	// not offer a value, runs fail, and the message names the values on offer.
	Settings *SettingValues `json:"settings,omitzero"`
	// Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
	// `reject`, `dismiss` and `read`. Those of others are `ask`, `ask` and `write`. Unknown fields fail with `INVALID_MESSAGE`.
	Policy *AutomationPolicy `json:"policy,omitzero"`
	// Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run. Default: `"new"`.
	Session *AutomationSession `json:"session,omitzero"`
	// Triggers of an automation. Without any, it runs only on request. Default: `[]`.
	Triggers []AutomationTrigger `json:"triggers,omitzero"`
	// Secret of the webhook trigger. Required for every scheme except `none`.
	WebhookSecret *string `json:"webhookSecret,omitzero"`
	// By default `queue` if a trigger is an event or a webhook, because each of these brings its own work; otherwise `skip`.
	Overlap *OverlapPolicy `json:"overlap,omitzero"`
	// Number of failed runs in a row that pause the automation. By default `automationFailures`.
	MaxFailures *int64 `json:"maxFailures,omitzero"`
	// Maximum number of runs that start on a day in UTC. By default there is no limit.
	MaxRunsPerDay *int64 `json:"maxRunsPerDay,omitzero"`
	// Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
	// next day. Like `maxCost`, it requires agents with a price. By default there is no limit.
	//
	// It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
	// credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
	MaxCostPerDay *string `json:"maxCostPerDay,omitzero"`
	// Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
	// oldest first.
	//
	// Default: `"one"`.
	CatchUp *CatchUpPolicy `json:"catchUp,omitzero"`
	// Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
	// does not count.
	//
	// Default: `60`.
	TimeoutMinutes *int64 `json:"timeoutMinutes,omitzero"`
	// Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
	// unless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that
	// somebody has to know.
	//
	// Default: `"never"`.
	Report *AutomationReport `json:"report,omitzero"`
	// Results that the gateway posts at GitHub. By default none.
	Github *GithubResults `json:"github,omitzero"`
	// Retention of the sessions of its runs, unless a person has continued or changed them. That of the tenant applies in any case.
	// Requires new sessions for each run, and the permissions to archive or delete them.
	Retention *RetentionPolicy `json:"retention,omitzero"`
	// Makes the runs review pull requests.
	Review *AutomationReview `json:"review,omitzero"`
	// Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with `INVALID_MESSAGE` if
	// an agent of the automation has no price.
	MaxCost *string `json:"maxCost,omitzero"`
}

func (v *NewAutomation) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// TriggerPreview: Request body for previewing triggers.
type TriggerPreview struct {
	// Triggers of an automation. Without any, it runs only on request.
	Triggers []AutomationTrigger `json:"triggers" zero:"[]"`
	// Number of times. Default: `10`.
	Count *int64 `json:"count,omitzero"`
}

func (v *TriggerPreview) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// PlannedRuns: Planned times of runs.
type PlannedRuns struct {
	// Planned times, the next one first.
	Items []time.Time `json:"items" zero:"[]"`
}

// AutomationPatch: Request body for changing an automation. Omitted fields stay unchanged.
type AutomationPatch struct {
	// Name of an automation.
	Name *string `json:"name,omitzero"`
	// Agent that does the work; null for the default agent.
	AgentType Nullable[string] `json:"agentType,omitzero"`
	// Project of the sessions; null for none.
	ProjectID Nullable[string] `json:"projectId,omitzero"`
	// Prompt of each run. Replaces the steps of a workflow.
	Prompt *string `json:"prompt,omitzero"`
	// All steps of a workflow. They replace the prompt.
	Steps []AutomationStep `json:"steps,omitzero"`
	// All settings of the agent; null for the defaults.
	Settings Nullable[SettingValues] `json:"settings,omitzero"`
	// The whole policy: fields that it omits get their defaults. It also applies to runs that are queued.
	Policy *AutomationPolicy `json:"policy,omitzero"`
	// Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run.
	Session *AutomationSession `json:"session,omitzero"`
	// All triggers. Intervals restart.
	Triggers []AutomationTrigger `json:"triggers,omitzero"`
	// Secret of the webhook trigger.
	WebhookSecret *string `json:"webhookSecret,omitzero"`
	// Number of failed runs in a row that pause the automation; null for `automationFailures`.
	MaxFailures Nullable[int64] `json:"maxFailures,omitzero"`
	// Maximum number of runs that start on a day in UTC; null for no limit.
	MaxRunsPerDay Nullable[int64] `json:"maxRunsPerDay,omitzero"`
	// Maximum cost of the runs of a day in UTC, in credits; null for no limit. A new amount is checked like `maxCost`.
	MaxCostPerDay Nullable[string] `json:"maxCostPerDay,omitzero"`
	// Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
	// ended, a webhook fails with `RATE_LIMITED`, so that its sender can repeat it, and any other run is skipped.
	Overlap *OverlapPolicy `json:"overlap,omitzero"`
	// Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the
	// oldest first.
	CatchUp *CatchUpPolicy `json:"catchUp,omitzero"`
	// Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person
	// does not count.
	TimeoutMinutes *int64 `json:"timeoutMinutes,omitzero"`
	// Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or
	// unless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that
	// somebody has to know.
	Report *AutomationReport `json:"report,omitzero"`
	// Results that the gateway posts at GitHub, with all fields; null for none.
	Github Nullable[GithubResults] `json:"github,omitzero"`
	// The whole retention policy, checked as in `NewAutomation`; null for none. It also applies to earlier runs.
	Retention Nullable[RetentionPolicy] `json:"retention,omitzero"`
	// Makes the runs review pull requests; null for ordinary turns.
	Review Nullable[AutomationReview] `json:"review,omitzero"`
	// Maximum cost of a run in credits; null for no limit. A new amount is checked as in `NewAutomation`.
	MaxCost Nullable[string] `json:"maxCost,omitzero"`
}

func (v *AutomationPatch) UnmarshalJSON(data []byte) error {
	return decodeFields(data, v)
}

// AutomationsNextParams: Parameters of `GET /api/v1/automations/{automationId}/next`.
type AutomationsNextParams struct {
	// Number of times. Default: `10`.
	Count *int64 `query:"count"`
}

// AutomationsRunsParams: Parameters of `GET /api/v1/automations/{automationId}/runs`.
type AutomationsRunsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// RecordedRunPage: A page of runs, newest first.
type RecordedRunPage struct {
	// Items of this page.
	Items []RecordedRun `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// StepDecision: Request body for deciding a step.
type StepDecision struct {
	// Whether the run continues.
	Approved bool `json:"approved"`
	// Comment for the steps that follow. Default: `""`.
	Comment *string `json:"comment,omitzero"`
}

// ExportsListParams: Parameters of `GET /api/v1/exports`.
type ExportsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// ExportPage: A page of exports, newest first.
type ExportPage struct {
	// Items of this page.
	Items []Export `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Export: An export into a ZIP archive.
type Export struct {
	// ID of the export or import, and of its job. Cancel the job to stop it.
	ID string `json:"id"`
	// State of an export or import.
	State TransferState `json:"state"`
	// Finished share of the work, from 0 to 1.
	Progress float64 `json:"progress"`
	// Current step of the work. Absent unless the state is `queued` or `running`.
	Message *string `json:"message,omitzero"`
	// Reason for which it has failed, or for which it waits for another attempt.
	Error *string `json:"error,omitzero"`
	// Time of the request.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which it ended.
	EndedAt *time.Time `json:"endedAt,omitzero"`
	// Extent of an export.
	What ExportExtent `json:"what"`
	// The session to export. Required if `what` is `session`, and not allowed otherwise.
	SessionID *string `json:"sessionId,omitzero"`
	// The archive: an uploaded file that only the caller can read. Present when the state is `done`.
	File *UploadedFile `json:"file,omitzero"`
	// Time at which the archive is deleted, or was deleted because the caller has `keptExports` newer ones.
	ExpiresAt *time.Time `json:"expiresAt,omitzero"`
	// Present when the state is `done`.
	Report *TransferReport `json:"report,omitzero"`
}

// TransferReport: Result of an export.
type TransferReport struct {
	// Numbers of items, for each kind of which there are any.
	Counts []TransferCount `json:"counts" zero:"[]"`
	// Size of the content before compression, in bytes.
	Bytes int64 `json:"bytes"`
	// Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
	// Absent for conversations of other products.
	ContentHash *string `json:"contentHash,omitzero"`
	// Number of problems with the severity `error`.
	Errors int64 `json:"errors"`
	// Number of problems with the severity `warning`.
	Warnings int64 `json:"warnings"`
}

// TransferCount: Numbers of the items of one kind.
type TransferCount struct {
	// Kind of the items that are exported or imported. New versions of the gateway add kinds.
	Kind TransferKind `json:"kind"`
	// Items that were exported or imported. In a dry run, those that would be.
	Done int64 `json:"done"`
	// Items that were not imported because the tenant has them already.
	Existing int64 `json:"existing"`
	// Items that were left out because of an error.
	Failed int64 `json:"failed"`
}

// NewExport: Request body for an export.
type NewExport struct {
	// Extent of an export.
	What ExportExtent `json:"what"`
	// The session to export. Required if `what` is `session`, and not allowed otherwise.
	SessionID *string `json:"sessionId,omitzero"`
}

// ExportsProblemsParams: Parameters of `GET /api/v1/exports/{exportId}/problems`.
type ExportsProblemsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// TransferProblemPage: A page of problems, in the order in which they were found.
type TransferProblemPage struct {
	// Items of this page.
	Items []TransferProblem `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// TransferProblem: A bad entry of an archive, or an item that needs attention.
type TransferProblem struct {
	// `error` if something was left out, `warning` otherwise.
	Severity string `json:"severity"`
	// Name of the entry in the archive, or of the imported file.
	Entry string `json:"entry"`
	// Number of the line, or of the conversation in the list, from 1. Absent if the problem concerns the whole entry.
	Position *int64 `json:"position,omitzero"`
	// Description of the problem.
	Message string `json:"message"`
}

// ImportsListParams: Parameters of `GET /api/v1/imports`.
type ImportsListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// ImportPage: A page of imports, newest first.
type ImportPage struct {
	// Items of this page.
	Items []Import `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// Import: An import of an uploaded file.
type Import struct {
	// ID of the export or import, and of its job. Cancel the job to stop it.
	ID string `json:"id"`
	// State of an export or import.
	State TransferState `json:"state"`
	// Finished share of the work, from 0 to 1.
	Progress float64 `json:"progress"`
	// Current step of the work. Absent unless the state is `queued` or `running`.
	Message *string `json:"message,omitzero"`
	// Reason for which it has failed, or for which it waits for another attempt.
	Error *string `json:"error,omitzero"`
	// Time of the request.
	CreatedAt time.Time `json:"createdAt"`
	// Time at which it ended.
	EndedAt *time.Time `json:"endedAt,omitzero"`
	// The imported file.
	FileID string `json:"fileId"`
	// Name of the imported file.
	FileName string `json:"fileName"`
	// Whether nothing is changed.
	DryRun bool `json:"dryRun"`
	// Present when the state is `done`.
	Report *ImportReport `json:"report,omitzero"`
}

// ImportReport: Result of an import.
type ImportReport struct {
	// Numbers of items, for each kind of which there are any.
	Counts []TransferCount `json:"counts" zero:"[]"`
	// Size of the content before compression, in bytes.
	Bytes int64 `json:"bytes"`
	// Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
	// Absent for conversations of other products.
	ContentHash *string `json:"contentHash,omitzero"`
	// Number of problems with the severity `error`.
	Errors int64 `json:"errors"`
	// Number of problems with the severity `warning`.
	Warnings int64 `json:"warnings"`
	// Origin of an imported file. New versions of the gateway add formats.
	Format ImportFormat `json:"format"`
	// The first 100 sessions that were imported. Empty in a dry run.
	SessionIDs []string `json:"sessionIds" zero:"[]"`
	// Members of the exported tenant who are not members here. The import invites nobody.
	SuggestedInvitations []ArchivedMember `json:"suggestedInvitations" zero:"[]"`
	// Credentials of the exported tenant that are missing here. An archive never contains their values.
	MissingCredentials []string `json:"missingCredentials" zero:"[]"`
	// Parts of other products' conversations that have no counterpart in a session.
	Omitted []OmittedParts `json:"omitted" zero:"[]"`
}

// ArchivedMember: A member of an exported tenant.
type ArchivedMember struct {
	// User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place.
	UserID string `json:"userId"`
	// Email address. Absent if the gateway does not know it, or nobody has confirmed it.
	Email *string `json:"email,omitzero"`
	// Name of a role: a predefined one, such as `member`, or a custom one.
	Role string `json:"role"`
}

// OmittedParts: Parts of conversations that were omitted for one reason.
type OmittedParts struct {
	// Kind of the parts, for example `messages of other branches`.
	Reason string `json:"reason"`
	// Number of parts.
	Count int64 `json:"count"`
}

// NewImport: Request body for an import.
//
// Logs of Claude Code and Codex, and tar archives of them, may be compressed with gzip or Zstandard. The logs of the gateway's own sessions
// are skipped, and a fork in a log becomes another session. A session includes what precedes a compaction. It lacks tokens and costs,
// rewound turns, context that the program added, encrypted reasoning, long output that is stored beside the log, and lines that are damaged
// or above 64 MiB.
//
// A log without a title is named after its first request, or after the heading of the plan that it implements. `metadata.importedFrom` has
// the product, the original ID, the folder and the branch. The session's `instructions` name the changed files, and contain the summary of
// the last compaction and the first request of a long session. It can use the caller's personal keys and sign-ins, unless an API key has
// imported it.
//
// The session gets the registered repository that contains the agent's folder, which may be one of its worktrees. Otherwise it gets the one
// at the remote that a log of Codex names, or else the only one with the name of that folder. The next turn clones the log's branch if that
// existed at the import, else the branch of its worktree, else the default branch.
type NewImport struct {
	// An uploaded file: an archive of a gateway, the export of ChatGPT or Claude as ZIP or JSON, or a log of Claude Code or Codex, or a ZIP
	// or tar archive of such logs. If the caller has uploaded it and no prompt has used it, only they can read it from now on, also after a
	// dry run.
	FileID string `json:"fileId"`
	// Whether to check everything and change nothing. Default: `false`.
	DryRun *bool `json:"dryRun,omitzero"`
	// Whether a session that the tenant has already is imported again, with a new ID. By default it is skipped. Default: `false`.
	CopyExisting *bool `json:"copyExisting,omitzero"`
	// Agent that continues conversations of other products. By default one that runs the program which has written a log, else that of
	// sessions which are created without one.
	AgentType *string `json:"agentType,omitzero"`
	// Audience of the imported sessions. By default `private` for conversations of ChatGPT and Claude and for logs of Claude Code and
	// Codex, and otherwise the setting of the tenant. Sessions that are private in an archive stay private.
	Visibility *SessionVisibility `json:"visibility,omitzero"`
}

// ImportsProblemsParams: Parameters of `GET /api/v1/imports/{importId}/problems`.
type ImportsProblemsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// GithubRepositoriesParams: Parameters of `GET /api/v1/github/repositories`.
type GithubRepositoriesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Return only repositories whose `owner/name` contains this text. Case does not matter.
	Query *string `query:"query"`
}

// GithubRepositoryPage: A page of repositories, those with the latest pushes first.
type GithubRepositoryPage struct {
	// Items of this page.
	Items []GithubRepository `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// GithubRepository: A repository that the tenant's token or GitHub App has access to.
type GithubRepository struct {
	// Owner of a repository at GitHub: a user or an organization.
	Owner string `json:"owner"`
	// Name of a repository at GitHub.
	Name string `json:"name"`
	// Empty if there is none.
	Description string `json:"description"`
	// Whether only some people at GitHub can see it.
	Private bool `json:"private"`
	// Branch that a session begins with unless it names another one.
	DefaultBranch string `json:"defaultBranch"`
	// Page of the repository at GitHub.
	URL string `json:"url"`
}

// GithubBranchesParams: Parameters of `GET /api/v1/github/repositories/{owner}/{repository}/branches`.
type GithubBranchesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// GithubBranchPage: A page of branches.
type GithubBranchPage struct {
	// Items of this page.
	Items []GithubBranch `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// GithubBranch: A branch of a repository.
type GithubBranch struct {
	// Name of a branch or tag.
	Name string `json:"name"`
	// Hash of its latest commit.
	Commit string `json:"commit"`
}

// GithubIssuesParams: Parameters of `GET /api/v1/github/repositories/{owner}/{repository}/issues`.
type GithubIssuesParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Return only issues in this state. Values: `open`, `closed`, `all`. Default: `"open"`.
	State *string `query:"state"`
}

// GithubIssuePage: A page of issues, the newest first.
type GithubIssuePage struct {
	// Items of this page.
	Items []GithubIssue `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// GithubIssue: An issue of a repository.
type GithubIssue struct {
	// Number of an issue or pull request within its repository.
	Number int64 `json:"number"`
	// Title in plain text.
	Title string `json:"title"`
	// Text in Markdown. Empty if there is none.
	Body string `json:"body"`
	// Name of an account at GitHub.
	Author string `json:"author"`
	// Creation time.
	CreatedAt string `json:"createdAt"`
	// Page at GitHub.
	URL string `json:"url"`
	// Whether it still has to be resolved. Values: `open`, `closed`.
	State string `json:"state"`
	// Names of its labels.
	Labels []string `json:"labels" zero:"[]"`
	// Number of comments.
	Comments int64 `json:"comments"`
}

// NewGithubIssue: Request body for creating an issue.
type NewGithubIssue struct {
	// Title of an issue or pull request.
	Title string `json:"title"`
	// Text in Markdown. Default: `""`.
	Body *string `json:"body,omitzero"`
}

// GithubCommentsParams: Parameters of `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`.
type GithubCommentsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// GithubCommentPage: A page of comments, the oldest first.
type GithubCommentPage struct {
	// Items of this page.
	Items []GithubComment `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// GithubComment: A comment on an issue or pull request.
type GithubComment struct {
	// Name of an account at GitHub.
	Author string `json:"author"`
	// Text in Markdown.
	Body string `json:"body"`
	// Creation time.
	CreatedAt string `json:"createdAt"`
	// Page at GitHub.
	URL string `json:"url"`
}

// NewGithubComment: Request body for commenting on an issue or pull request.
type NewGithubComment struct {
	// Text in Markdown.
	Body string `json:"body"`
}

// GithubPullRequestsParams: Parameters of `GET /api/v1/github/repositories/{owner}/{repository}/pull-requests`.
type GithubPullRequestsParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
	// Return only pull requests in this state. Values: `open`, `closed`, `all`. Default: `"open"`.
	State *string `query:"state"`
}

// GithubPullRequestPage: A page of pull requests, the newest first.
type GithubPullRequestPage struct {
	// Items of this page.
	Items []GithubPullRequest `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// GithubPullRequest: A pull request of a repository.
type GithubPullRequest struct {
	// Number of an issue or pull request within its repository.
	Number int64 `json:"number"`
	// Title in plain text.
	Title string `json:"title"`
	// Text in Markdown. Empty if there is none.
	Body string `json:"body"`
	// Name of an account at GitHub.
	Author string `json:"author"`
	// Creation time.
	CreatedAt string `json:"createdAt"`
	// Page at GitHub.
	URL string `json:"url"`
	// Whether it is open, or how it has ended. Values: `open`, `closed`, `merged`.
	State string `json:"state"`
	// Whether it is not ready for review yet.
	Draft bool `json:"draft"`
	// Branch with the changes.
	Head string `json:"head"`
	// Branch that the changes are for.
	Base string `json:"base"`
}

// NewGithubPullRequest: Request body for creating a pull request from a branch that is at GitHub.
type NewGithubPullRequest struct {
	// Title of an issue or pull request.
	Title string `json:"title"`
	// Text in Markdown. Default: `""`.
	Body *string `json:"body,omitzero"`
	// Branch with the changes.
	Head string `json:"head"`
	// Branch that the changes are for.
	Base string `json:"base"`
	// Whether it is not ready for review yet. Default: `false`.
	Draft *bool `json:"draft,omitzero"`
}

// NewPairingLink: Request body for pairing a device.
type NewPairingLink struct {
	// HTTPS address of the user's own tunnel, without a path. By default, the gateway sets up `tailscale serve`.
	URL *string `json:"url,omitzero"`
}

// PairingLink: A link that pairs one browser.
type PairingLink struct {
	// Secret URL of a page. Opening it changes nothing; its button pairs the browser and invalidates the link.
	Link string `json:"link"`
	// End of the link's validity, after `pairingTime`. A restart of the gateway also ends it.
	ExpiresAt time.Time `json:"expiresAt"`
}

// PairedDevicesListParams: Parameters of `GET /api/v1/paired-devices`.
type PairedDevicesListParams struct {
	// Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: `50`.
	Limit *int64 `query:"limit"`
	// The `nextCursor` of the previous page. Omit it to get the first page.
	Cursor *string `query:"cursor"`
}

// PairedDevicePage: A page of paired devices.
type PairedDevicePage struct {
	// Items of this page.
	Items []PairedDevice `json:"items" zero:"[]"`
	// Pass it as `cursor` to get the next page. Null on the last page.
	NextCursor *string `json:"nextCursor"`
}

// PairedDevice: A browser that may use the gateway's port for tunnels, with the rights of the gateway's user.
//
// It cannot pair other devices, open previews, or use an agent that is open in a terminal. Neither can it create or change API keys, room
// tokens, invitations, tenants, single sign-on, integrations or webhooks. No key or token replaces its cookie. The gateway stores only a
// hash of that cookie, and backups omit it. Devices and the port stay the same after a restart.
type PairedDevice struct {
	// ID of a paired device.
	ID string `json:"id"`
	// Browser and system, for example `Safari on iPhone`.
	Name string `json:"name"`
	// Origin of the tunnel through which it was paired.
	Origin string `json:"origin"`
	// Time of the pairing.
	CreatedAt time.Time `json:"createdAt"`
}

// Health: Result of the liveness probe.
type Health struct {
	// Always `ok`.
	Status string `json:"status" zero:"ok"`
}

// Readiness: Result of the readiness probe.
type Readiness struct {
	// `failed` if a required dependency is unavailable. Values: `ok`, `failed`.
	Status string `json:"status"`
	// Results for the individual dependencies.
	Checks []DependencyCheck `json:"checks" zero:"[]"`
}

// DependencyCheck: Result of checking a dependency of the gateway.
type DependencyCheck struct {
	// Name of the dependency, for example `storage`.
	Name string `json:"name"`
	// `failed` if the check reported an error or took longer than 2 seconds. Values: `ok`, `failed`.
	Status string `json:"status"`
	// Duration of the check in milliseconds.
	LatencyMs float64 `json:"latencyMs"`
	// If true, the gateway is not ready without this dependency.
	Required bool `json:"required"`
	// Cause of the failure, if an operator can fix it: the addresses that were tried and how each of them responded.
	Reason *string `json:"reason,omitzero"`
}
