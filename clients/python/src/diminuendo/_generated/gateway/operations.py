# Generated from spec/rest/*.tsp by `npm run generate`. Do not edit.

"""Methods for all operations of the REST API."""

from collections.abc import (
    AsyncIterator,
    Mapping,
    Sequence,
)
from datetime import datetime
from typing import (
    Any,
    Literal,
    Optional,
    Union,
)
from ..._arguments import (
    UNSET,
    Unset,
    gathered,
)
from ..._output import (
    OutputParser,
    OutputType,
    Parsed,
)
from ..._requester import (
    FileUpload,
    Request,
    ServerSentEvent,
    StreamingRequester,
    Versioned,
    Wait,
    pages,
)
from .types import (
    AcceptedInvitation,
    AcceptedVersions,
    ActivityPage,
    ActivityStreamEvent,
    AddressRange,
    AgUiAnswer,
    AgUiMessage,
    AgUiOptions,
    Agent,
    AgentCheck,
    AgentModelName,
    AgentPage,
    AgentPricing,
    AgentProgram,
    AgentProgramPage,
    AgentProgramVersion,
    AgentSecret,
    AgentSettings,
    AgentSignIn,
    AgentTitle,
    AgentType,
    AgentValue,
    AnswerReceipt,
    ApiKey,
    ApiKeyId,
    ApiKeyName,
    ApiKeyPage,
    ApiKeyWithSecret,
    Attachment,
    AuditEntry,
    AuditPage,
    AuditStreamEvent,
    AutoReview,
    Automation,
    AutomationId,
    AutomationName,
    AutomationPage,
    AutomationPolicy,
    AutomationReport,
    AutomationReview,
    AutomationRunId,
    AutomationSession,
    AutomationSteps,
    AutomationTriggers,
    BranchName,
    BranchPattern,
    BranchState,
    BranchUpdateReceipt,
    CatchUpPolicy,
    ChangeableTests,
    ChangedFile,
    ChangedFilePage,
    CheckName,
    ClientEventId,
    ClientId,
    ClientTurnId,
    CommitReceipt,
    CompanyName,
    ComparedFilePage,
    Comparison,
    ComparisonEstimate,
    ComparisonId,
    ComparisonPage,
    ComparisonSide,
    ComparisonState,
    ContentHash,
    ConversationReference,
    ConversationSummary,
    CopyFiles,
    Count,
    Credential,
    CredentialName,
    CredentialPage,
    CreditAmount,
    CreditBalance,
    CreditGrant,
    Cursor,
    DailyRuns,
    Day,
    DeliveryKind,
    DeliveryReceipt,
    DeliveryWays,
    Device,
    DeviceId,
    DevicePage,
    DiscardId,
    DiscardReceipt,
    Draft,
    DurableEvent,
    EmailAddress,
    EnabledFlags,
    EntryOrder,
    EntryTypePrefixes,
    Epoch,
    EventPage,
    Export,
    ExportExtent,
    ExportPage,
    FailureCount,
    FeedbackId,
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
    FindingNumbers,
    Flag,
    FlagSet,
    Folder,
    FolderPage,
    FreedStorage,
    GatewayClaim,
    GatewayClaimPage,
    GatewayId,
    GatewayPage,
    GatewayStatus,
    GhAccount,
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
    GithubResults,
    GithubText,
    GithubTitle,
    GroupRole,
    Health,
    HistoryMessage,
    Holding,
    HoldingPage,
    HostAndPort,
    HostGrant,
    HostGrantPage,
    HostGrantScope,
    HunkRange,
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
    IntegrationSecret,
    Invitation,
    InvitationId,
    InvitationPage,
    InvitationWithToken,
    IssuerUrl,
    Iteration,
    Job,
    JobId,
    JobPage,
    JobState,
    JobType,
    JournalEntry,
    JournalPage,
    JournalPosition,
    JournalStreamEvent,
    KeyRotation,
    Landing,
    LandingId,
    LandingJob,
    LandingPage,
    LandingTask,
    LandingWay,
    LedgerEntry,
    LedgerEntryKind,
    LedgerPage,
    LimitChoice,
    LinearName,
    McpAuthorization,
    McpConnection,
    McpConnectionPage,
    McpOAuthConfig,
    McpResponse,
    McpServer,
    McpServerConfig,
    McpServerName,
    McpServerPage,
    McpServerValue,
    McpTransport,
    Member,
    MemberPage,
    MergeMethod,
    MessagePage,
    ModelChoice,
    ModelList,
    NewAttempt,
    NotificationChannel,
    NotificationChannels,
    NotificationSettings,
    NotificationTestResult,
    OperatorStatus,
    OptionId,
    OptionValue,
    OverlapPolicy,
    OwnerInvitation,
    PairedDevice,
    PairedDeviceId,
    PairedDevicePage,
    PairingLink,
    PathMatches,
    PathQuery,
    Permission,
    PermissionRule,
    PermissionRulePage,
    PlannedRuns,
    Preferences,
    PrivateSession,
    PrivateSessionPage,
    ProcessId,
    ProgramInstallation,
    ProgramVersion,
    Project,
    ProjectId,
    ProjectName,
    ProjectPage,
    Prompt,
    PromptTemplate,
    ProviderDirectory,
    PullRequestFeedback,
    PushReceipt,
    QuietHours,
    ReachableChannels,
    Readiness,
    ReasoningEffort,
    RecordedRun,
    RecordedRunPage,
    RemoteAddress,
    Repository,
    RepositoryBranch,
    RepositoryBranchPage,
    RepositoryId,
    RepositoryName,
    RepositoryOwner,
    RepositoryPage,
    RepositoryReference,
    RepositoryTitle,
    RepositoryUpstream,
    RequestId,
    ResumableUpload,
    ResumableUploadPage,
    RetentionPolicy,
    RetentionPreview,
    RetriedJobs,
    Review,
    ReviewEstimate,
    ReviewId,
    ReviewNote,
    ReviewPage,
    ReviewerName,
    RewindPreview,
    Rfc3339Time,
    RoleDefinition,
    RoleDefinitionPage,
    RoleName,
    Room,
    RoomAddress,
    RoomAgents,
    RoomCapacity,
    RoomDescription,
    RoomEvent,
    RoomEventDefinitions,
    RoomEventName,
    RoomEventPage,
    RoomGrant,
    RoomId,
    RoomJoinHistory,
    RoomMembers,
    RoomName,
    RoomPage,
    RoomParticipant,
    RoomParticipantPage,
    RoomStreamEvent,
    RoomSubscriptions,
    RoomSummary,
    RoomToken,
    RoomVisibility,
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
    SessionInstructions,
    SessionName,
    SessionPage,
    SessionPreview,
    SessionProcess,
    SessionProcessList,
    SessionPullRequest,
    SessionStreamEvent,
    SessionTestRun,
    SessionValueSet,
    SessionVisibility,
    SettingValues,
    Settings,
    SetupCommand,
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
    SourceReference,
    SpendingLimits,
    StepName,
    StorageOverview,
    StorageUsage,
    SummaryDraft,
    Takeover,
    TakeoverMove,
    TakeoverMovePage,
    TakeoverPage,
    TcpPort,
    Tenant,
    TenantBudget,
    TenantId,
    TenantMcpServer,
    TenantMcpServerPage,
    TenantName,
    TenantNote,
    TenantPage,
    TenantState,
    TerminalColumns,
    TerminalRows,
    TestPaths,
    TestRun,
    TestRunId,
    TestTimeLimit,
    TimeZone,
    TimeoutMinutes,
    TransferProblem,
    TransferProblemPage,
    TurnId,
    TurnQueue,
    TurnReceipt,
    TurnReference,
    TurnResult,
    UnneededFilters,
    UpdateMethod,
    Upload,
    UploadedFile,
    UploadedFilePage,
    UsageGroup,
    UsageItem,
    UsagePage,
    UserId,
    UserName,
    Uuid,
    VisitorId,
    Webhook,
    WebhookDelivery,
    WebhookDeliveryId,
    WebhookDeliveryPage,
    WebhookDeliveryState,
    WebhookDescription,
    WebhookId,
    WebhookPage,
    WebhookSecret,
    WebhookUrl,
    WebhookWithSecret,
    WorkerLabels,
    WorkspacePath,
)


class AuditOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        type: Optional[str] = None,
        subject: Optional[str] = None,
        actor: Optional[str] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        search: Optional[str] = None,
        order: Optional[EntryOrder] = None,
        diff: Optional[bool] = None,
    ) -> AuditPage:
        """Returns the changes and rejected requests in the tenant, or streams them. They are kept for the number of days in the tenant's setting
        `journal.retentionDays`, 400 by default. A page can be empty although more follow: `nextCursor` is null at the end.

        With `Accept: text/event-stream`, new entries follow as server-sent events, as at `/api/v1/journal`.

        `GET /api/v1/audit`. Requires `audit:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - type: Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
        - subject: Path of a resource, for example `sessions/{sessionId}`.
        - actor: Originator of the entries, for example `user:{userId}`.
        - from_: Earliest time.
        - to: Time before which the entries were written.
        - search: Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator.
        - order: Order of the page. Ignored for streams.
        - diff: If true, each entry has a `diff`.
        """
        request = Request(
            "GET",
            "/api/v1/audit",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "type": type,
                    "subject": subject,
                    "actor": actor,
                    "from": from_,
                    "to": to,
                    "search": search,
                    "order": order,
                    "diff": diff,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AuditPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        type: Optional[str] = None,
        subject: Optional[str] = None,
        actor: Optional[str] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        search: Optional[str] = None,
        order: Optional[EntryOrder] = None,
        diff: Optional[bool] = None,
    ) -> AsyncIterator[AuditEntry]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/audit",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "type": type,
                    "subject": subject,
                    "actor": actor,
                    "from": from_,
                    "to": to,
                    "search": search,
                    "order": order,
                    "diff": diff,
                },
            ),
        )
        return pages(self._requester, request)

    def list_stream(
        self,
        *,
        type: Optional[str] = None,
        subject: Optional[str] = None,
        actor: Optional[str] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        search: Optional[str] = None,
        order: Optional[EntryOrder] = None,
        diff: Optional[bool] = None,
        last_event_id: Optional[JournalPosition] = None,
    ) -> AsyncIterator[ServerSentEvent[AuditStreamEvent]]:
        """Streams `list`. After a lost connection it reconnects and resumes after the last event."""
        request = Request(
            "GET",
            "/api/v1/audit",
            query=gathered(
                {},
                {
                    "type": type,
                    "subject": subject,
                    "actor": actor,
                    "from": from_,
                    "to": to,
                    "search": search,
                    "order": order,
                    "diff": diff,
                },
            ),
            headers=gathered(
                {},
                {
                    "last-event-id": last_event_id,
                },
            ),
        )
        return self._requester.events(request)

    def export(
        self,
        *,
        type: Optional[str] = None,
        subject: Optional[str] = None,
        actor: Optional[str] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        search: Optional[str] = None,
        format: Optional[Literal["jsonl", "csv"]] = None,
    ) -> AsyncIterator[bytes]:
        """Downloads the changes and rejected requests, oldest first: as JSON Lines with one `AuditEntry` each, or as CSV with a header line. In
        CSV, an apostrophe precedes what a spreadsheet would take for a formula.

        `GET /api/v1/audit/export`. Requires `audit:read`.

        Arguments:

        - type: Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
        - subject: Path of a resource, for example `sessions/{sessionId}`.
        - actor: Originator of the entries, for example `user:{userId}`.
        - from_: Earliest time.
        - to: Time before which the entries were written.
        - search: Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator.
        - format: File format: `jsonl` for JSON Lines, `csv` for spreadsheets.
        """
        request = Request(
            "GET",
            "/api/v1/audit/export",
            query=gathered(
                {},
                {
                    "type": type,
                    "subject": subject,
                    "actor": actor,
                    "from": from_,
                    "to": to,
                    "search": search,
                    "format": format,
                },
            ),
        )
        return self._requester.read(request)


class JournalOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        type: Optional[str] = None,
        subject: Optional[str] = None,
        actor: Optional[str] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        order: Optional[EntryOrder] = None,
    ) -> JournalPage:
        """Returns the entries of the tenant's journal, or streams them. Callers without `audit:read` receive only entries about sessions. A page
        can be empty although more follow: `nextCursor` is null at the end. Of a private session that they cannot see, callers with
        `audit:read` receive only the entries without names or texts, here and in the audit.

        With `Accept: text/event-stream`, the response is a stream of server-sent events: one for each new entry, with its `type` as name and
        its position as `id`. Events without data have only an `id`, by which the position moves past entries that the filter omits. After a
        disconnect, `Last-Event-ID` continues the stream without a gap; 0 starts with the oldest entry. Fails with `COMPACTED` if entries in
        between were removed, or if the journal was restored from a backup and has other entries from this position on.

        An entry is written in the same transaction as its change, so a failed change has none. The names of branches, credentials and MCP
        servers stay in entries.

        - Entries about turns, questions and answers appear up to 5 seconds late while many sessions are busy.
        - Repeated rejected requests of a caller are recorded as one entry a minute, with their count.
        - Changes of settings, preferences, projects and devices are recorded moments later. If the gateway is killed in between, the entry has
        no IP address. Their values are recorded only if they are numbers, `true`, `false` or `null`.

        `GET /api/v1/journal`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - type: Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
        - subject: Path of a resource, for example `sessions/{sessionId}`.
        - actor: Originator of the entries, for example `user:{userId}`.
        - from_: Earliest time.
        - to: Time before which the entries were written.
        - order: Order of the page. Ignored for streams.
        """
        request = Request(
            "GET",
            "/api/v1/journal",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "type": type,
                    "subject": subject,
                    "actor": actor,
                    "from": from_,
                    "to": to,
                    "order": order,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: JournalPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        type: Optional[str] = None,
        subject: Optional[str] = None,
        actor: Optional[str] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        order: Optional[EntryOrder] = None,
    ) -> AsyncIterator[JournalEntry]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/journal",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "type": type,
                    "subject": subject,
                    "actor": actor,
                    "from": from_,
                    "to": to,
                    "order": order,
                },
            ),
        )
        return pages(self._requester, request)

    def list_stream(
        self,
        *,
        type: Optional[str] = None,
        subject: Optional[str] = None,
        actor: Optional[str] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        order: Optional[EntryOrder] = None,
        last_event_id: Optional[JournalPosition] = None,
    ) -> AsyncIterator[ServerSentEvent[JournalStreamEvent]]:
        """Streams `list`. After a lost connection it reconnects and resumes after the last event."""
        request = Request(
            "GET",
            "/api/v1/journal",
            query=gathered(
                {},
                {
                    "type": type,
                    "subject": subject,
                    "actor": actor,
                    "from": from_,
                    "to": to,
                    "order": order,
                },
            ),
            headers=gathered(
                {},
                {
                    "last-event-id": last_event_id,
                },
            ),
        )
        return self._requester.events(request)


class SessionsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        include_archived: Optional[bool] = None,
        project_id: Optional[ProjectId] = None,
        query: Optional[str] = None,
        id_prefix: Optional[str] = None,
    ) -> SessionPage:
        """Lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default.

        `GET /api/v1/sessions`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - include_archived: If true, archived sessions are included.
        - project_id: Return only sessions of this project.
        - query: Return only sessions whose name contains each word of this text. Case and accents do not matter.
        - id_prefix: Return only sessions whose ID begins with this text, in any case.
        """
        request = Request(
            "GET",
            "/api/v1/sessions",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "includeArchived": include_archived,
                    "projectId": project_id,
                    "query": query,
                    "idPrefix": id_prefix,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SessionPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        include_archived: Optional[bool] = None,
        project_id: Optional[ProjectId] = None,
        query: Optional[str] = None,
        id_prefix: Optional[str] = None,
    ) -> AsyncIterator[Session]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "includeArchived": include_archived,
                    "projectId": project_id,
                    "query": query,
                    "idPrefix": id_prefix,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        idempotency_key: Optional[str] = None,
        agent_type: Optional[AgentType] = None,
        name: Optional[SessionName] = None,
        visibility: Optional[SessionVisibility] = None,
        project_id: Optional[ProjectId] = None,
        repository: Union[Optional[RepositoryReference], Unset] = UNSET,
        source: Optional[SourceReference] = None,
        branch_hint: Optional[SessionName] = None,
        settings: Optional[SettingValues] = None,
        metadata: Optional[Mapping[str, Any]] = None,
        instructions: Optional[SessionInstructions] = None,
        mcp_servers: Optional[Mapping[str, McpServerConfig]] = None,
        mcp_server_names: Optional[Sequence[McpServerName]] = None,
        prepare_setup: Optional[bool] = None,
    ) -> Versioned[Session]:
        """Creates a session. Its agent starts with the first turn, unless the session was prepared. Fails with `AGENT_NOT_FOUND` if the agent type is unknown.

        `POST /api/v1/sessions`. Requires `session:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - agent_type: Agent type to run, as listed by `GET /api/v1/agents`. Required unless the project has a default.
        - name: Display name of the session. A session without one is named after the first line of its first prompt.
        - visibility: Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.
        - project_id: Project that the session belongs to.
        - repository: Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.
        - source: Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.
        - branch_hint: Words for the name of the session's branch in place of `name`, such as the first ones of its task.
        - settings: Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
          agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
        - metadata: Custom data of the client. The gateway only stores it.
        - instructions: Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.

          Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
          system message, and ACP agents with their first prompt. The demo agents ignore them.
        - mcp_servers: MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
          `INVALID_MESSAGE` if the agent cannot use one of them.
        - mcp_server_names: Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
          with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
        - prepare_setup: If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
          the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field.
        """
        request = Request(
            "POST",
            "/api/v1/sessions",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {},
                {
                    "agentType": agent_type,
                    "name": name,
                    "visibility": visibility,
                    "projectId": project_id,
                    "source": source,
                    "branchHint": branch_hint,
                    "settings": settings,
                    "metadata": metadata,
                    "instructions": instructions,
                    "mcpServers": mcp_servers,
                    "mcpServerNames": mcp_server_names,
                    "prepareSetup": prepare_setup,
                },
                {
                    "repository": repository,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        session_id: SessionId,
    ) -> Versioned[Session]:
        """Returns a session.

        `GET /api/v1/sessions/{sessionId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        session_id: SessionId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        name: Optional[SessionName] = None,
        visibility: Optional[SessionVisibility] = None,
        project_id: Union[Optional[ProjectId], Unset] = UNSET,
        metadata: Optional[Mapping[str, Any]] = None,
    ) -> Versioned[Session]:
        """Updates the name, project or metadata of a session. Omitted fields stay unchanged.

        `PATCH /api/v1/sessions/{sessionId}`. Requires `session:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - name: New name of the session.
        - visibility: New audience. Requires `session:manage` for a session of another user. People who cannot see the session any longer receive
          `session_deleted`. `private` fails with `INVALID_STATE` if a shared thread in Slack or Linear shows the session. The attempts of
          its comparisons change with it. `tenant` fails with `INVALID_STATE` for an attempt of a private session.
        - project_id: Project that the session belongs to. Null removes the session from its project.
        - metadata: Custom data of the client. Replaces the previous data as a whole.
        """
        request = Request(
            "PATCH",
            "/api/v1/sessions/{sessionId}",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "name": name,
                    "visibility": visibility,
                    "metadata": metadata,
                },
                {
                    "projectId": project_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        session_id: SessionId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a session with its log, workspace and configuration. A running turn is stopped. For its creator, `session:delete_own` suffices.

        `DELETE /api/v1/sessions/{sessionId}`. Requires `session:delete`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def archive(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Session]:
        """Archives a session. Archived sessions accept no turns and are omitted from lists by default. Fails with `TURN_IN_PROGRESS`
        while a turn is running or queued. The workspace is then reduced to what cannot be rebuilt, and restored when it is needed.

        `POST /api/v1/sessions/{sessionId}/archive`. Requires `session:archive`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/archive",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def unarchive(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Session]:
        """Unarchives a session. It accepts turns again.

        `POST /api/v1/sessions/{sessionId}/unarchive`. Requires `session:archive`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/unarchive",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def messages(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> MessagePage:
        """Lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological
        order.

        `GET /api/v1/sessions/{sessionId}/messages`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/messages",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: MessagePage = answer.body
        return body

    def messages_all(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[HistoryMessage]:
        """Iterates over all items of `messages` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/messages",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def run_turn(
        self,
        *,
        session_id: SessionId,
        text: Prompt,
        idempotency_key: Optional[str] = None,
        written_by: Optional[Literal["gateway"]] = None,
        client_turn_id: Optional[ClientTurnId] = None,
        when_busy: Optional[Literal["reject", "queue", "interrupt"]] = None,
        when_limited: Optional[Literal["wait", "fail"]] = None,
        attachments: Optional[Sequence[Attachment]] = None,
    ) -> TurnReceipt:
        """Runs a turn. The response is sent as soon as the turn is accepted; `GET /api/v1/sessions/{sessionId}/events` returns its
        events.

        `POST /api/v1/sessions/{sessionId}/turns`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - text: Text of the prompt.
        - written_by: Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such.
        - client_turn_id: Turn ID chosen by the client. A turn that is sent again with the same ID is not run again.
        - when_busy: Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
          run this one next.
        - when_limited: Behaviour at a usage limit of the agent.
          - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
          - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
        - attachments: Files sent with the text.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/turns",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            body=gathered(
                {
                    "text": text,
                },
                {
                    "writtenBy": written_by,
                    "clientTurnId": client_turn_id,
                    "whenBusy": when_busy,
                    "whenLimited": when_limited,
                    "attachments": attachments,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TurnReceipt = answer.body
        return body

    async def stop(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> TurnReference:
        """Stops the running turn. Fails with `NO_ACTIVE_TURN` if none is running.

        `POST /api/v1/sessions/{sessionId}/stop`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/stop",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: TurnReference = answer.body
        return body

    async def steer(
        self,
        *,
        session_id: SessionId,
        content: Prompt,
        idempotency_key: Optional[str] = None,
    ) -> TurnReference:
        """Sends guidance to the running turn. Fails with `NO_ACTIVE_TURN` if none is running.

        `POST /api/v1/sessions/{sessionId}/steer`. Requires `session:steer`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - content: Text of the guidance.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/steer",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            body={
                "content": content,
            },
        )
        answer = await self._requester.request(request)
        body: TurnReference = answer.body
        return body

    async def answer(
        self,
        *,
        session_id: SessionId,
        request_id: RequestId,
        idempotency_key: Optional[str] = None,
        answers: Optional[Mapping[str, Any]] = None,
        option_id: Optional[OptionId] = None,
        dismissed: Optional[bool] = None,
    ) -> AnswerReceipt:
        """Answers a question or permission request of the agent. Only the first answer counts; later ones fail with
        `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.

        `POST /api/v1/sessions/{sessionId}/answers`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - request_id: The question or permission request to answer.
        - answers: Answers to a question, by the names of its fields.
        - option_id: The chosen option. Required for a permission request, unless it is dismissed.
        - dismissed: If true, declines the question or rejects the permission request.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/answers",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            body=gathered(
                {
                    "requestId": request_id,
                },
                {
                    "answers": answers,
                    "optionId": option_id,
                    "dismissed": dismissed,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AnswerReceipt = answer.body
        return body

    async def rewind(
        self,
        *,
        session_id: SessionId,
        turn_id: TurnId,
        idempotency_key: Optional[str] = None,
        confirm: Optional[bool] = None,
    ) -> TurnReference:
        """Rewinds a turn and all later ones. The conversation and the files are then as before that turn, and the agent does not remember
        the rewound turns. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no
        such turn. A repository also gets its earlier HEAD, branch and index. If git fails at that, the turns are rewound all the same, and the
        request fails with `CONFLICT`.

        `POST /api/v1/sessions/{sessionId}/rewind`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - turn_id: First turn to rewind.
        - confirm: Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
          rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/rewind",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "turnId": turn_id,
                },
                {
                    "confirm": confirm,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TurnReference = answer.body
        return body

    async def restore_file(
        self,
        *,
        session_id: SessionId,
        path: str,
        iteration: Iteration,
        idempotency_key: Optional[str] = None,
    ) -> FileVersion:
        """Restores a stored version of a workspace file. It becomes the newest version, which is returned. Fails with `TURN_IN_PROGRESS` while a
        turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.

        `POST /api/v1/sessions/{sessionId}/files/restore`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - path: Path of the file, relative to the workspace.
        - iteration: Number of the version, as listed by `GET /api/v1/sessions/{sessionId}/files/history`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/files/restore",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            body={
                "path": path,
                "iteration": iteration,
            },
        )
        answer = await self._requester.request(request)
        body: FileVersion = answer.body
        return body

    async def events(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
    ) -> EventPage:
        """Returns the events of a session in pages, or streams them. With `Accept: text/event-stream`, the response is a stream of
        server-sent events:

        - first `state_snapshot`,
        - then the events after `Last-Event-ID` or `afterSeq`, each with its `seq` as `id` and its `type` as `event`; without
        either, this part is empty,
        - then `session_synced`, followed by live events, and by `turn_queued`, which is not part of the log,
        - and, before the gateway ends the stream, its reason: `session_deleted`, `server_shutdown`, or `error` if the log cannot
        be read.

        `GET /api/v1/sessions/{sessionId}/events`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - after_seq: Return only events after this sequence number. Ignored if `cursor` or `Last-Event-ID` is given.
        - epoch: Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are
          returned.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/events",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "afterSeq": after_seq,
                    "epoch": epoch,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: EventPage = answer.body
        return body

    def events_all(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
    ) -> AsyncIterator[DurableEvent]:
        """Iterates over all items of `events` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/events",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "afterSeq": after_seq,
                    "epoch": epoch,
                },
            ),
        )
        return pages(self._requester, request)

    def events_stream(
        self,
        *,
        session_id: SessionId,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
        last_event_id: Optional[Count] = None,
    ) -> AsyncIterator[ServerSentEvent[SessionStreamEvent]]:
        """Streams `events`. After a lost connection it reconnects and resumes after the last event."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/events",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "afterSeq": after_seq,
                    "epoch": epoch,
                },
            ),
            headers=gathered(
                {},
                {
                    "last-event-id": last_event_id,
                },
            ),
        )
        return self._requester.events(request)

    def export(
        self,
        *,
        session_id: SessionId,
        format: Optional[Literal["jsonl", "markdown"]] = None,
    ) -> AsyncIterator[bytes]:
        """Exports a session. As `jsonl`, each line is one event, and media files are included; as `markdown`, only the conversation
        is exported. HTML in its messages stays text, and images become links.

        `GET /api/v1/sessions/{sessionId}/export`. Requires `session:read`.

        Arguments:

        - format: File format: `jsonl` for the event log, `markdown` for the conversation.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/export",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "format": format,
                },
            ),
        )
        return self._requester.read(request)

    async def fork(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        seq: Optional[int] = None,
        name: Optional[SessionName] = None,
        agent_type: Optional[AgentType] = None,
        settings: Optional[SettingValues] = None,
        source: Optional[SourceReference] = None,
        mcp_server_names: Optional[Sequence[McpServerName]] = None,
    ) -> Versioned[Session]:
        """Forks a session. The new session starts with the log and the workspace files as of an event, and has its own `epoch`. A repository gets HEAD, branch, index and files of the newest checkpoint up to that event.

        `POST /api/v1/sessions/{sessionId}/fork`. Requires `session:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - seq: Sequence number of the last event to copy. By default, the whole log is copied. Among several turns from one run of the agent's
          terminal interface, the copy continues to the end of the last one.
        - name: Name of the new session. By default that of the original session.
        - agent_type: Agent type of the new session. By default that of the original session.
        - settings: Mode, model and other options of the agent, as in `NewSession`. Those of the original session also apply if the agent is the same.
        - source: Registered repository to clone for the new session, for example to continue an imported conversation on its code. Fails with
          `INVALID_MESSAGE` if the workspace of the original session has any files.
        - mcp_server_names: Names of the tenant's MCP servers that the new session has, as in `NewSession`. By default those of the original session.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/fork",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "seq": seq,
                    "name": name,
                    "agentType": agent_type,
                    "settings": settings,
                    "source": source,
                    "mcpServerNames": mcp_server_names,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)


class PreparedSessionOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def prepare(
        self,
        *,
        agent_type: Optional[AgentType] = None,
        name: Optional[SessionName] = None,
        visibility: Optional[SessionVisibility] = None,
        project_id: Optional[ProjectId] = None,
        repository: Union[Optional[RepositoryReference], Unset] = UNSET,
        source: Optional[SourceReference] = None,
        branch_hint: Optional[SessionName] = None,
        settings: Optional[SettingValues] = None,
        metadata: Optional[Mapping[str, Any]] = None,
        instructions: Optional[SessionInstructions] = None,
        mcp_servers: Optional[Mapping[str, McpServerConfig]] = None,
        mcp_server_names: Optional[Sequence[McpServerName]] = None,
        prepare_setup: Optional[bool] = None,
    ) -> None:
        """Prepares the session that the caller is about to create. Call it while a person types the first task. The server may clone the
        repository and start the agent in the background, but runs no program of the repository unless `prepareSetup` is true. Fails as
        creating the session would.

        A user has one prepared session, which nobody can see. A request with the same fields keeps it for another `preparedSessionLifetime`,
        and one with other fields replaces it. The user's next new session with the same fields takes it over, unless the repository or the
        tenant's settings have changed meanwhile. That session may have events and a running agent when it is created. `name`, `branchHint`,
        `metadata` and `visibility` are only checked here: those of the creation apply.

        No clone is made in advance for a pull request or a remote of a folder. Neither the agent nor the set-up command starts if the task has
        MCP servers, or if the repository has files that can start programs. A restart of the gateway discards the prepared session. An agent
        that has already started may miss a later edit of its settings in the user's home folder.

        `PUT /api/v1/prepared-session`. Requires `session:create` and `session:write`.

        Arguments:

        - agent_type: Agent type to run, as listed by `GET /api/v1/agents`. Required unless the project has a default.
        - name: Display name of the session. A session without one is named after the first line of its first prompt.
        - visibility: Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.
        - project_id: Project that the session belongs to.
        - repository: Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.
        - source: Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.
        - branch_hint: Words for the name of the session's branch in place of `name`, such as the first ones of its task.
        - settings: Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
          agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
        - metadata: Custom data of the client. The gateway only stores it.
        - instructions: Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.

          Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
          system message, and ACP agents with their first prompt. The demo agents ignore them.
        - mcp_servers: MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
          `INVALID_MESSAGE` if the agent cannot use one of them.
        - mcp_server_names: Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
          with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
        - prepare_setup: If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
          the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field.
        """
        request = Request(
            "PUT",
            "/api/v1/prepared-session",
            statuses=[204],
            body=gathered(
                {},
                {
                    "agentType": agent_type,
                    "name": name,
                    "visibility": visibility,
                    "projectId": project_id,
                    "source": source,
                    "branchHint": branch_hint,
                    "settings": settings,
                    "metadata": metadata,
                    "instructions": instructions,
                    "mcpServers": mcp_servers,
                    "mcpServerNames": mcp_server_names,
                    "prepareSetup": prepare_setup,
                },
                {
                    "repository": repository,
                },
            ),
        )
        await self._requester.request(request)

    async def discard(
        self,
        *,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Discards the caller's prepared session before it expires. Also succeeds if there is none.

        `DELETE /api/v1/prepared-session`. Requires `session:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/prepared-session",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class TurnsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def run(
        self,
        *,
        text: Prompt,
        idempotency_key: Optional[str] = None,
        prefer: Optional[str] = None,
        session_id: Optional[SessionId] = None,
        agent_type: Optional[AgentType] = None,
        name: Optional[SessionName] = None,
        visibility: Optional[SessionVisibility] = None,
        project_id: Optional[ProjectId] = None,
        repository: Union[Optional[RepositoryReference], Unset] = UNSET,
        source: Optional[SourceReference] = None,
        branch_hint: Optional[SessionName] = None,
        settings: Optional[SettingValues] = None,
        metadata: Optional[Mapping[str, Any]] = None,
        instructions: Optional[SessionInstructions] = None,
        mcp_servers: Optional[Mapping[str, McpServerConfig]] = None,
        mcp_server_names: Optional[Sequence[McpServerName]] = None,
        when_busy: Optional[Literal["reject", "queue", "interrupt"]] = None,
        attachments: Optional[Sequence[Attachment]] = None,
        output_schema: Optional[Mapping[str, Any]] = None,
        max_corrections: Optional[int] = None,
        permissions: Optional[Literal["reject", "allow", "ask"]] = None,
        questions: Optional[Literal["dismiss", "ask"]] = None,
        time_limit_ms: Optional[int] = None,
    ) -> TurnResult:
        """Runs a turn to its end and returns its result. Without `sessionId`, it first creates a session, which requires `session:create`.

        The turn keeps its policies, its time limit and its corrections if the client disconnects or the gateway restarts.
        A request that is repeated with the same `Idempotency-Key` starts nothing: it waits for the
        same turn, also while the first request is waiting and after a restart of the gateway.

        If the turn fails, so does the request, with the code of `turn_error`, or with `TURN_STOPPED`, `TURN_TIMED_OUT` or `OUTPUT_INVALID`. The field
        `turn` of the error then has the result so far.

        After an error without `turn`, other than `SHUTTING_DOWN`, no turn has run and no new session remains.

        With `outputSchema`, the gateway takes the whole last message as JSON, or else its last code block with JSON, or else its longest text
        in brackets. It skips reasoning in `<think>`. If several different texts in brackets match, it asks for a correction.

        - `pattern` and common values of `format` are enforced, and `date-time` and `time` need a time zone. Defaults are not filled in. The
        schema `{}` accepts any JSON.
        - The JSON Schemas of Zod, Pydantic, msgspec, Valibot, ArkType, TypeBox and Effect work despite their deviations, such as `ge` for
        `minimum`, a repeated `$id`, or `(?i)` in a pattern. A wrapper such as OpenAI's `{ name, schema }` is rejected.
        - The request fails if checking the answer needs more than `schemaCheckTime` or 128 MiB.
        - An integer beyond ±2^53 counts as invalid, because it would be rounded. Ask for it as a string.

        The call is stored as a job of the type `turn.call`, which shows neither the prompt nor the session, and is removed at its end. Time
        without a running gateway counts towards the time limit.

        - If the gateway is killed before it accepts the turn, the new session is deleted, and the same key starts again.
        - If the API key is revoked or the caller loses `session:write`, nothing more is answered or corrected in their name. The time limit
        still applies. Signing out or an expired token does not affect the call.
        - If the member is removed or loses access to the session, or the session is deleted, the turn is stopped.
        - A turn that was rewound is not corrected any more.

        An SDK that has never reached a gateway fails after a few retries instead of waiting, because its address may be wrong.

        `POST /api/v1/turns`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - prefer: `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with status 202 if the work has not ended. Repeat the request
          with the same `Idempotency-Key` to wait again; the SDKs do so unless you set this header. Other preferences have no effect.
        - text: Text of the prompt.
        - session_id: Session to continue. Excludes the fields of a new session.
        - agent_type: Agent type of the new session. By default that of the project, or else the gateway's default agent.
        - name: Display name of the new session. By default the first line of the prompt.
        - visibility: Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`.
        - project_id: Project that the session belongs to.
        - repository: Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none.
        - source: Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project.
        - branch_hint: Words for the name of the session's branch in place of `name`, such as the first ones of its task.
        - settings: Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
          agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
        - metadata: Custom data of the client. The gateway only stores it.
        - instructions: Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.

          Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
          system message, and ACP agents with their first prompt. The demo agents ignore them.
        - mcp_servers: MCP servers of the session by `McpServerName`, in addition to those of its agent. Requires the permission `session:write`. Fails with
          `INVALID_MESSAGE` if the agent cannot use one of them.
        - mcp_server_names: Names of the tenant's MCP servers that the session has, in addition to `mcpServers`. Requires the permission `session:write`. Fails
          with `INVALID_MESSAGE` if one of them does not exist, or if the agent cannot use it.
        - when_busy: Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
          run this one next.
        - attachments: Files sent with the text.
        - output_schema: JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if `$schema` names it. It is appended to the prompt.
          `$ref` can only point into the schema itself. A schema that is invalid, or takes longer than `schemaCheckTime` to compile, fails with
          `INVALID_MESSAGE`. So does one with a misspelt constraint, or with unknown keywords and no constraint but `type`, such as an object of
          Zod. Keywords that begin with `x-`, or have a text of at least 1,000 characters, are annotations.
        - max_corrections: Maximum number of further turns that ask the agent to correct an answer which does not match `outputSchema`.
        - permissions: Policy for the agent's permission requests.
          - `reject`: rejects each request.
          - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
          - `ask`: leaves the request open, so that a person or another client can answer it.
        - questions: Policy for the agent's questions: dismiss each one, or leave it open for a person or another client.
        - time_limit_ms: Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections.
        """
        request = Request(
            "POST",
            "/api/v1/turns",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                    "prefer": prefer,
                },
            ),
            statuses=[200, 202],
            takes_key=True,
            waits=True,
            body=gathered(
                {
                    "text": text,
                },
                {
                    "sessionId": session_id,
                    "agentType": agent_type,
                    "name": name,
                    "visibility": visibility,
                    "projectId": project_id,
                    "source": source,
                    "branchHint": branch_hint,
                    "settings": settings,
                    "metadata": metadata,
                    "instructions": instructions,
                    "mcpServers": mcp_servers,
                    "mcpServerNames": mcp_server_names,
                    "whenBusy": when_busy,
                    "attachments": attachments,
                    "outputSchema": output_schema,
                    "maxCorrections": max_corrections,
                    "permissions": permissions,
                    "questions": questions,
                    "timeLimitMs": time_limit_ms,
                },
                {
                    "repository": repository,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TurnResult = answer.body
        return body

    async def run_as[Output](
        self,
        output_type: OutputType[Output],
        *,
        text: Prompt,
        idempotency_key: Optional[str] = None,
        session_id: Optional[SessionId] = None,
        agent_type: Optional[AgentType] = None,
        name: Optional[SessionName] = None,
        visibility: Optional[SessionVisibility] = None,
        project_id: Optional[ProjectId] = None,
        repository: Union[Optional[RepositoryReference], Unset] = UNSET,
        source: Optional[SourceReference] = None,
        branch_hint: Optional[SessionName] = None,
        settings: Optional[SettingValues] = None,
        metadata: Optional[Mapping[str, Any]] = None,
        instructions: Optional[SessionInstructions] = None,
        mcp_servers: Optional[Mapping[str, McpServerConfig]] = None,
        mcp_server_names: Optional[Sequence[McpServerName]] = None,
        when_busy: Optional[Literal["reject", "queue", "interrupt"]] = None,
        attachments: Optional[Sequence[Attachment]] = None,
        max_corrections: Optional[int] = None,
        permissions: Optional[Literal["reject", "allow", "ask"]] = None,
        questions: Optional[Literal["dismiss", "ask"]] = None,
        time_limit_ms: Optional[int] = None,
    ) -> Parsed[Output]:
        """Like `run`, but returns the output as an object of `output_type`: a Pydantic model, a `TypeAdapter`, or anything with
        their methods. Raises OutputRejectedError if the output matches the schema of that type, and the type still rejects it.
        """
        parser = OutputParser(output_type, idempotency_key)
        idempotency_key = parser.idempotency_key
        result = await self.run(
            idempotency_key=idempotency_key,
            text=text,
            session_id=session_id,
            agent_type=agent_type,
            name=name,
            visibility=visibility,
            project_id=project_id,
            repository=repository,
            source=source,
            branch_hint=branch_hint,
            settings=settings,
            metadata=metadata,
            instructions=instructions,
            mcp_servers=mcp_servers,
            mcp_server_names=mcp_server_names,
            when_busy=when_busy,
            attachments=attachments,
            max_corrections=max_corrections,
            permissions=permissions,
            questions=questions,
            time_limit_ms=time_limit_ms,
            output_schema=parser.schema,
        )
        return parser.parse(result)


class ActivityOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        waiting: Optional[bool] = None,
        recent: Optional[int] = None,
    ) -> ActivityPage:
        """Lists the sessions at work, with the questions and permission requests that wait for an answer, or streams the activity of all
        sessions. At work are sessions whose turn is running, queued, or was interrupted by the end of the gateway, and those with work in
        the background or a pause.
        `POST /api/v1/sessions/{sessionId}/answers` answers a request.

        With `Accept: text/event-stream`, the response is a stream of server-sent events: the same as after the message
        `watch_sessions` on `/ws`, and the announcements to the tenant, such as `session_created`. Each stream begins with the current
        state, so its events have no `id`.

        `GET /api/v1/activity`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - waiting: If true, the page contains only sessions that wait for an answer. Ignored for streams.
        - recent: Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages.
        """
        request = Request(
            "GET",
            "/api/v1/activity",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "waiting": waiting,
                    "recent": recent,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ActivityPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        waiting: Optional[bool] = None,
        recent: Optional[int] = None,
    ) -> AsyncIterator[SessionActivity]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/activity",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "waiting": waiting,
                    "recent": recent,
                },
            ),
        )
        return pages(self._requester, request)

    def list_stream(
        self,
        *,
        waiting: Optional[bool] = None,
        recent: Optional[int] = None,
    ) -> AsyncIterator[ServerSentEvent[ActivityStreamEvent]]:
        """Streams `list`. After a lost connection it reconnects and resumes after the last event."""
        request = Request(
            "GET",
            "/api/v1/activity",
            query=gathered(
                {},
                {
                    "waiting": waiting,
                    "recent": recent,
                },
            ),
        )
        return self._requester.events(request)


class AgUiThreadsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    def run(
        self,
        *,
        thread_id: str,
        run_id: str,
        messages: Sequence[AgUiMessage],
        agent_type: Optional[AgentType] = None,
        project_id: Optional[ProjectId] = None,
        visibility: Optional[SessionVisibility] = None,
        resume: Optional[Sequence[AgUiAnswer]] = None,
        tools: Optional[Sequence[Any]] = None,
        context: Optional[Sequence[Any]] = None,
        state: Union[Optional[Mapping[str, Any]], Unset] = UNSET,
        forwarded_props: Optional[AgUiOptions] = None,
    ) -> AsyncIterator[bytes]:
        """Runs a turn in the session of an AG-UI thread. Each combination of caller, `threadId`, `agentType` and `projectId` has its own session.
        The first prompt creates it, which requires `session:create`. A prompt whose turn has ended is regenerated if a run with another `runId`
        ends with it. Otherwise it works like a run at the address of the session.

        The session has the thread's name as `metadata.threadId`. If the session is deleted, the next prompt creates another. A run without a
        new message begins with `MESSAGES_SNAPSHOT`, which has the last 200 prompts and answers, up to 4 MiB. It embeds up to 4 MiB of larger
        attachments, and links the rest. After `RUN_ERROR` with `SHUTTING_DOWN`, run again to follow the turn.

        The agent receives more than the text of the prompt:

        - `context`, `state`, and system and developer messages follow each prompt as text, or as an attachment above 100,000 characters. The
        start of that text is in `frontEnd.context` of `turn_started`. To let the agent change the state, give it a tool.
        - The history with which a thread begins, and prompts that were rejected, reach the agent in the same way. Snapshots omit them.
        - Up to 20 images, recordings, videos and documents become attachments. The gateway fetches nothing, so a link or an unreadable part
        becomes a note in the prompt. Clients send all earlier images with each run; if that exceeds `frameBytes`, reload the page.

        Model agents can call up to 100 `tools` of a run, one at a time and without a permission. Such a tool replaces the agent's own tool of
        the same name. A call ends the run with `pendingToolCallIds`, and the turn waits with a question that has a `toolCallId`. The same
        user's next run returns the result as a message of the role `tool`, with the page's new context and tools. A waiting turn ends with the
        next prompt, or after 10 minutes. A result that arrives after that starts another turn.

        To edit a prompt, change its content, remove the later messages, and run. The gateway rewinds its turn and all later ones once the new
        turn has its credits. If that would undo changes of files, commits, work in terminals, or prompts of other members or clients, the run
        needs `forwardedProps.confirmRewind`.

        - An unchanged prompt is only a retry if the run has the same `runId`, arrives during the turn, or goes to the address of a session.
        - A new prompt after an incomplete history starts a further turn, and the client gets a snapshot with the missing messages. Nothing is
        rewound, because an outdated tab sends the same.
        - An edited text before the last message fails with `CONFLICT`.

        Answer a permission request with `{ approved }`, which holds once, or with `{ optionId }`. A run can repeat an answer, but a different
        one fails with `QUESTION_NOT_FOUND`.

        `POST /api/v1/ag-ui`. Requires `session:write` and `session:read`.

        Arguments:

        - agent_type: Agent type of the session. By default that of the project, or else the gateway's default agent.
        - project_id: Project of the session, which provides its defaults.
        - visibility: Audience of a new session. By default `private`.
        - thread_id: Name that the client gives to the conversation. It selects the session, unless the path has one.
        - run_id: Name that the client gives to the run.
        - messages: Messages that the client has. The last one is the prompt, if it is a new or edited one of the user.
        - resume: Answers to the interrupts of the previous run.
        - tools: Tools of the front end, each with `name`, `description` and a JSON Schema as `parameters`. Only model agents can call them.
        - context: Information about the page, as entries with `description` and `value`. The agent receives it after the prompt.
        - state: State of the application, which the agent receives after the prompt. It cannot change it.
        - forwarded_props: Options of the run.
        """
        request = Request(
            "POST",
            "/api/v1/ag-ui",
            query=gathered(
                {},
                {
                    "agentType": agent_type,
                    "projectId": project_id,
                    "visibility": visibility,
                },
            ),
            body=gathered(
                {
                    "threadId": thread_id,
                    "runId": run_id,
                    "messages": messages,
                },
                {
                    "resume": resume,
                    "tools": tools,
                    "context": context,
                    "forwardedProps": forwarded_props,
                },
                {
                    "state": state,
                },
            ),
        )
        return self._requester.read(request)


class AgUiOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    def run(
        self,
        *,
        session_id: SessionId,
        thread_id: str,
        run_id: str,
        messages: Sequence[AgUiMessage],
        resume: Optional[Sequence[AgUiAnswer]] = None,
        tools: Optional[Sequence[Any]] = None,
        context: Optional[Sequence[Any]] = None,
        state: Union[Optional[Mapping[str, Any]], Unset] = UNSET,
        forwarded_props: Optional[AgUiOptions] = None,
    ) -> AsyncIterator[bytes]:
        """Runs a turn for an AG-UI client. Answers the interrupts in `resume`, sends a new message of the user as a prompt, and streams AG-UI
        events until the turn ends or waits for an answer. With neither, it continues the stream as `connect` does. An edited prompt rewinds its
        turn, and a message of the role `tool` returns the result of a front-end tool.

        `POST /api/v1/sessions/{sessionId}/ag-ui`. Requires `session:write`.

        Arguments:

        - thread_id: Name that the client gives to the conversation. It selects the session, unless the path has one.
        - run_id: Name that the client gives to the run.
        - messages: Messages that the client has. The last one is the prompt, if it is a new or edited one of the user.
        - resume: Answers to the interrupts of the previous run.
        - tools: Tools of the front end, each with `name`, `description` and a JSON Schema as `parameters`. Only model agents can call them.
        - context: Information about the page, as entries with `description` and `value`. The agent receives it after the prompt.
        - state: State of the application, which the agent receives after the prompt. It cannot change it.
        - forwarded_props: Options of the run.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/ag-ui",
            path_parameters={
                "sessionId": session_id,
            },
            body=gathered(
                {
                    "threadId": thread_id,
                    "runId": run_id,
                    "messages": messages,
                },
                {
                    "resume": resume,
                    "tools": tools,
                    "context": context,
                    "forwardedProps": forwarded_props,
                },
                {
                    "state": state,
                },
            ),
        )
        return self._requester.read(request)

    def connect(
        self,
        *,
        session_id: SessionId,
        thread_id: str,
        run_id: str,
    ) -> AsyncIterator[bytes]:
        """Follows a session for an AG-UI client. Streams the conversation as `MESSAGES_SNAPSHOT`, and then the events of the running and queued
        turns, until they end or one waits for an answer. Changes nothing.

        `POST /api/v1/sessions/{sessionId}/ag-ui/connect`. Requires `session:read`.

        Arguments:

        - thread_id: Name that the client gives to the conversation. It selects the session, unless the path has one.
        - run_id: Name that the client gives to the run.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/ag-ui/connect",
            path_parameters={
                "sessionId": session_id,
            },
            body={
                "threadId": thread_id,
                "runId": run_id,
            },
        )
        return self._requester.read(request)


class McpOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def send(
        self,
        *,
        jsonrpc: Literal["2.0"],
        method: str,
        mcp_protocol_version: Optional[str] = None,
        mcp_method: Optional[str] = None,
        mcp_name: Optional[str] = None,
        id: Optional[Union[str, int]] = None,
        params: Optional[Mapping[str, Any]] = None,
    ) -> McpResponse:
        """Handles an MCP message. This is the transport Streamable HTTP, without sessions or streams. Each tool is an endpoint of this API, with
        its permission, rate limit and audit entry. Errors of the transport, such as an unsupported version, are JSON-RPC responses with the
        status that MCP defines. A result has at most `mcpResultBytes`: a page then has fewer items, and `truncated` lists the values that
        were shortened, each with the arguments that read on. A response with status 401 names the metadata for signing in by OAuth.

        The server speaks version 2026-07-28 and earlier ones, without notifications and batches. Any gateway of a cluster can answer. Every
        message also counts towards the rate limit for reads. `tools/list` describes the tools that the caller may use.

        `run_turn` responds within 45 seconds, because clients give up after a minute. If the status is then `running`, the same call with the
        same `idempotencyKey` waits again. Cancelling a call does not stop its turn, but `stop_turn` does.

        To read the rest of a shortened value, repeat the call with the arguments in its `next` added. The result has that part as `content`,
        and another `next` until the value ends. For `run_turn`, `next` has an `idempotencyKey` if the call had none, so that the turn does not
        run again.

        `POST /api/v1/mcp`. Requires `session:read`.

        Arguments:

        - mcp_protocol_version: Version of MCP that the client speaks.
        - mcp_method: The `method` of the body, which clients repeat since version 2026-07-28.
        - mcp_name: Name of the tool in the body, which clients repeat since version 2026-07-28.
        - jsonrpc: Version of JSON-RPC.
        - id: ID that the response repeats. Absent for a notification.
        - method: Name of the method, such as `initialize`, `tools/list` or `tools/call`.
        - params: Parameters of the method.
        """
        request = Request(
            "POST",
            "/api/v1/mcp",
            headers=gathered(
                {},
                {
                    "mcp-protocol-version": mcp_protocol_version,
                    "mcp-method": mcp_method,
                    "mcp-name": mcp_name,
                },
            ),
            statuses=[200, 202],
            body=gathered(
                {
                    "jsonrpc": jsonrpc,
                    "method": method,
                },
                {
                    "id": id,
                    "params": params,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: McpResponse = answer.body
        return body


class SessionInvitationsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def invite(
        self,
        *,
        session_id: SessionId,
        user_id: UserId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Session]:
        """Invites a member of the tenant to a session. While it is private, they can do in it what their role permits. Has no effect if they are
        invited already. Requires `session:manage` for a session of another user. Fails with `CONFLICT` if `members` is full. The member
        also sees the attempts of the session's comparisons. For an attempt, fails with `INVALID_STATE` if they cannot see its `attemptOf`.

        `PUT /api/v1/sessions/{sessionId}/members/{userId}`. Requires `session:write`.

        Arguments:

        - user_id: ID or email address of the member.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "PUT",
            "/api/v1/sessions/{sessionId}/members/{userId}",
            path_parameters={
                "sessionId": session_id,
                "userId": user_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def uninvite(
        self,
        *,
        session_id: SessionId,
        user_id: UserId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Removes a user from the `members` of a session. In a private session, their connections receive `session_deleted`, and their streams,
        terminals and previews end. Everybody can remove themselves; removing others requires the same permissions as inviting them.

        `DELETE /api/v1/sessions/{sessionId}/members/{userId}`. Requires `session:read`.

        Arguments:

        - user_id: ID or email address of the member.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}/members/{userId}",
            path_parameters={
                "sessionId": session_id,
                "userId": user_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class PrivateSessionsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> PrivateSessionPage:
        """Lists the private sessions of all members, with their usage.

        `GET /api/v1/private-sessions`. Requires `session:manage`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/private-sessions",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PrivateSessionPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[PrivateSession]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/private-sessions",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def open(
        self,
        *,
        private_session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Session]:
        """Opens a private session of another user. Adds the caller to its `members`, where its creator sees them, and records `session.opened` in
        the audit log. Has no effect if the caller can see the session already. For an attempt of a comparison,
        first opens its `attemptOf`.

        `POST /api/v1/private-sessions/{privateSessionId}/open`. Requires `session:manage` and `session:read`.

        Arguments:

        - private_session_id: ID of the session.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/private-sessions/{privateSessionId}/open",
            path_parameters={
                "privateSessionId": private_session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)


class SessionQueueOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        session_id: SessionId,
    ) -> TurnQueue:
        """Lists the queued turns of a session in the order in which they will run. The running turn is not included.

        `GET /api/v1/sessions/{sessionId}/queue`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/queue",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: TurnQueue = answer.body
        return body

    async def update(
        self,
        *,
        session_id: SessionId,
        turn_id: TurnId,
        idempotency_key: Optional[str] = None,
        text: Optional[Prompt] = None,
        position: Optional[int] = None,
    ) -> TurnReceipt:
        """Changes the text of a queued turn, or moves it. Fails with `TURN_NOT_QUEUED` if it has started in the meantime.

        `PATCH /api/v1/sessions/{sessionId}/queue/{turnId}`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - text: New prompt.
        - position: New position in the queue, starting at 1. A position beyond the end moves the turn to the end.
        """
        request = Request(
            "PATCH",
            "/api/v1/sessions/{sessionId}/queue/{turnId}",
            path_parameters={
                "sessionId": session_id,
                "turnId": turn_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "text": text,
                    "position": position,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TurnReceipt = answer.body
        return body

    async def withdraw(
        self,
        *,
        session_id: SessionId,
        turn_id: TurnId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Withdraws a queued turn, and releases its credits. Fails with `TURN_NOT_QUEUED` if it has started in the meantime.

        `DELETE /api/v1/sessions/{sessionId}/queue/{turnId}`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}/queue/{turnId}",
            path_parameters={
                "sessionId": session_id,
                "turnId": turn_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class SessionPausesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def resume(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        agent_type: Optional[AgentType] = None,
    ) -> None:
        """Continues a paused session now: first the interrupted work, then the queued turns. Fails with `INVALID_STATE` if the session is not
        paused. Another agent requires `session:create`, and fails as in a new conversation.

        `POST /api/v1/sessions/{sessionId}/pause/resume`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - agent_type: Agent that takes over the files, with excerpts of the conversation as its summary. By default the agent stays.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/pause/resume",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
            body=gathered(
                {},
                {
                    "agentType": agent_type,
                },
            ),
        )
        await self._requester.request(request)

    async def stop(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Ends a pause without continuing: withdraws the interrupted work and all queued turns. Fails with `INVALID_STATE` if the session is not
        paused.

        `POST /api/v1/sessions/{sessionId}/pause/stop`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/pause/stop",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class LimitChoicesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def write(
        self,
        *,
        agent_type: AgentType,
        action: Literal["wait", "ask", "switch"],
        idempotency_key: Optional[str] = None,
        to: Optional[AgentType] = None,
    ) -> LimitChoice:
        """Sets the caller's standing choice for a usage limit of an agent. It applies to their turns, except in the sessions of automations,
        rooms, chats, comparisons and reviewers, which always wait.

        `PUT /api/v1/agents/{agentType}/limit-choice`. Requires `session:write` and `session:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - action: `wait`: continue when the limit resets. `ask`: continue only on request. `switch`: let another agent take over.
        - to: The agent that takes over. Required with `switch`, and not permitted otherwise.
        """
        request = Request(
            "PUT",
            "/api/v1/agents/{agentType}/limit-choice",
            path_parameters={
                "agentType": agent_type,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {
                    "action": action,
                },
                {
                    "to": to,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: LimitChoice = answer.body
        return body


class SessionSettingsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        session_id: SessionId,
    ) -> AgentSettings:
        """Returns the modes, options and commands of a session's agent, as it last reported them. Does not start the agent.

        `GET /api/v1/sessions/{sessionId}/settings`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/settings",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSettings = answer.body
        return body

    async def update(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        mode_id: Optional[str] = None,
        options: Optional[Mapping[str, Union[OptionValue, bool]]] = None,
        reset: Optional[bool] = None,
    ) -> AgentSettings:
        """Changes the mode or options of a session's agent, and returns its settings after the change. Starts the agent if necessary. If the
        agent does not have one of the settings, none is changed.

        `PATCH /api/v1/sessions/{sessionId}/settings`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - mode_id: ID of the new mode.
        - options: New values of options, by option ID.
        - reset: True to discard all values that were chosen for the session, and to restart the agent without them, before the other fields are
          applied. Fails with `TURN_IN_PROGRESS` while a turn is running or queued.
        """
        request = Request(
            "PATCH",
            "/api/v1/sessions/{sessionId}/settings",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "modeId": mode_id,
                    "options": options,
                    "reset": reset,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AgentSettings = answer.body
        return body


class SessionValuesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        session_id: SessionId,
    ) -> Versioned[SessionValueSet]:
        """Returns the values of a session. Fails with `MESSAGE_TOO_LARGE` if they exceed `listBytes`.

        `GET /api/v1/sessions/{sessionId}/values`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/values",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        session_id: SessionId,
        values: Mapping[str, Any],
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[SessionValueSet]:
        """Sets values that the agent of a session can read, also within a turn. Either all changes are applied or none. `If-Match` works as it
        does for the tenant's settings. The agent's model can see the values, so store secrets as credentials instead.

        An agent reads them from the URL in its variable `DIMINUENDO_CONFIG_URL`, or with the tool `read_config`.

        - The URL returns all values as an object, or one value if you append a slash and its percent-encoded key. Above 1 MiB in total, read
        values by key. A missing key has status 404, and an unavailable store 503. The URL is on the session's loopback, so a sandbox needs
        no permitted host.
        - A model agent with any `tools` gets `read_config` from the first turn at whose start the session has a value. The tool needs no
        permission.
        - An agent cannot write values, or read other scopes or sessions. Terminals, commands that an editor runs, and agents on Podium have no
        access.
        - A rewind keeps the values, and deleting the session deletes them. A fork or an attempt of a comparison starts with a copy of the
        present values, and a reviewer gets none. If the store is unavailable, a fork starts without them. Its first turn warns of that,
        unless the gateway has restarted or the fork has moved.

        `PATCH /api/v1/sessions/{sessionId}/values`. Requires `config:write` and `session:read`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - values: Values of any JSON type. Each key is a `ConfigKey`, and the limit `configPatchKeys` applies to a request. In a request, null deletes a
          key, and omitted keys stay unchanged.
        """
        request = Request(
            "PATCH",
            "/api/v1/sessions/{sessionId}/values",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "values": values,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)


class SessionFilesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        path: Optional[WorkspacePath] = None,
        depth: Optional[int] = None,
    ) -> FilePage:
        """Lists the files and folders in a folder of a session's workspace.

        `GET /api/v1/sessions/{sessionId}/files`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - path: Path of the folder, relative to the workspace. Empty for the workspace itself.
        - depth: Number of folder levels to list. 1 lists only the direct entries of the folder.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "path": path,
                    "depth": depth,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: FilePage = answer.body
        return body

    def list_all(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        path: Optional[WorkspacePath] = None,
        depth: Optional[int] = None,
    ) -> AsyncIterator[FileEntry]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "path": path,
                    "depth": depth,
                },
            ),
        )
        return pages(self._requester, request)

    async def find(
        self,
        *,
        session_id: SessionId,
        query: Optional[PathQuery] = None,
    ) -> PathMatches:
        """Finds files and folders of a session's workspace by their paths. Omits folders that `.gitignore` names, and those of tools, such as
        `node_modules`. In a large workspace, the result may be some seconds old.

        `GET /api/v1/sessions/{sessionId}/files/matches`. Requires `session:read`.

        Arguments:

        - query: Text to search for. If it is empty, the top entries come first.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files/matches",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "query": query,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PathMatches = answer.body
        return body

    async def content(
        self,
        *,
        session_id: SessionId,
        path: str,
    ) -> FileContents:
        """Returns the current content of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`.

        `GET /api/v1/sessions/{sessionId}/files/content`. Requires `session:read`.

        Arguments:

        - path: Path of the file, relative to the workspace.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files/content",
            path_parameters={
                "sessionId": session_id,
            },
            query={
                "path": path,
            },
        )
        answer = await self._requester.request(request)
        body: FileContents = answer.body
        return body

    def download(
        self,
        *,
        session_id: SessionId,
        path: str,
    ) -> AsyncIterator[bytes]:
        """Downloads the current content of a workspace file of any size. Browsers save it, and never run anything in it. Fails with
        `FILE_TOO_LARGE` for a sparse file with more than 1 GiB of holes.

        `GET /api/v1/sessions/{sessionId}/files/raw`. Requires `session:read`.

        Arguments:

        - path: Path of the file, relative to the workspace.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files/raw",
            path_parameters={
                "sessionId": session_id,
            },
            query={
                "path": path,
            },
        )
        return self._requester.read(request)

    async def save(
        self,
        *,
        session_id: SessionId,
        path: str,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        data: bytes,
    ) -> Versioned[SavedFile]:
        """Creates or replaces a workspace file, also while a turn runs. Replacing requires `If-Match`, and fails with `PRECONDITION_FAILED`
        without it. The file keeps its permissions, and missing folders are created. Both the earlier and the new content get a version, and
        `file_saved` reports it. The agent is not informed.

        Fails with `FILE_TOO_LARGE` above `iterationBytes`, with `CONFLICT` if no file can be written at the path, with `FORBIDDEN` below
        `.git` and in the personal session of another user, and with `INVALID_STATE` if the session's repository is not cloned soon, or while a
        slow change runs, such as a commit.

        `If-Match: *` replaces any content. Files in ignored folders get versions too. The gateway follows a symlink within the workspace.

        `PUT /api/v1/sessions/{sessionId}/files/raw`. Requires `session:write`.

        Arguments:

        - path: Path of the file, relative to the workspace.
        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        """
        request = Request(
            "PUT",
            "/api/v1/sessions/{sessionId}/files/raw",
            path_parameters={
                "sessionId": session_id,
            },
            query={
                "path": path,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            data=data,
            media_type="application/octet-stream",
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def history(
        self,
        *,
        session_id: SessionId,
        path: str,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> FileIterationPage:
        """Lists the stored versions of a workspace file. Files whose changes no event has reported have none.

        `GET /api/v1/sessions/{sessionId}/files/history`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - path: Path of the file, relative to the workspace.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files/history",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {
                    "path": path,
                },
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: FileIterationPage = answer.body
        return body

    def history_all(
        self,
        *,
        session_id: SessionId,
        path: str,
        limit: Optional[int] = None,
    ) -> AsyncIterator[FileIteration]:
        """Iterates over all items of `history` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files/history",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {
                    "path": path,
                },
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def at(
        self,
        *,
        session_id: SessionId,
        iteration: Iteration,
        path: str,
    ) -> FileContents:
        """Returns a stored version of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`.

        `GET /api/v1/sessions/{sessionId}/files/at/{iteration}`. Requires `session:read`.

        Arguments:

        - iteration: Iteration number of the version.
        - path: Path of the file, relative to the workspace.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files/at/{iteration}",
            path_parameters={
                "sessionId": session_id,
                "iteration": iteration,
            },
            query={
                "path": path,
            },
        )
        answer = await self._requester.request(request)
        body: FileContents = answer.body
        return body

    def kept(
        self,
        *,
        session_id: SessionId,
        hash: ContentHash,
    ) -> AsyncIterator[bytes]:
        """Downloads a stored file by its hash. Images and other large media from the agent are stored, and so are the versions of
        workspace files. The content for a hash never changes.

        `GET /api/v1/sessions/{sessionId}/files/kept/{hash}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/files/kept/{hash}",
            path_parameters={
                "sessionId": session_id,
                "hash": hash,
            },
        )
        return self._requester.read(request)


class SessionFoldersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        session_id: SessionId,
    ) -> SessionFolder:
        """Returns the path of the workspace.

        `GET /api/v1/sessions/{sessionId}/folder`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/folder",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: SessionFolder = answer.body
        return body


class SessionRewindsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def preview(
        self,
        *,
        session_id: SessionId,
        turn_id: TurnId,
    ) -> RewindPreview:
        """Returns what a rewind would delete and restore. Changes no file. Fails like the rewind itself.

        `GET /api/v1/sessions/{sessionId}/rewind`. Requires `session:write`.

        Arguments:

        - turn_id: First turn to rewind.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/rewind",
            path_parameters={
                "sessionId": session_id,
            },
            query={
                "turnId": turn_id,
            },
        )
        answer = await self._requester.request(request)
        body: RewindPreview = answer.body
        return body


class SessionConversationsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def start(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        summary: Optional[ConversationSummary] = None,
        agent_type: Optional[AgentType] = None,
        settings: Optional[SettingValues] = None,
    ) -> ConversationReference:
        """Starts a new conversation on the same files. The agent then knows none of the earlier turns, which remain in the history. Workspace,
        branch, terminals and pull request stay. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Another agent fails with
        `INVALID_MESSAGE` if it cannot use an MCP server of the session, and with `CONFLICT` if the session would lose its sandbox, if running
        terminals have other rules than its sandbox, or if it cannot work in the folder of a session that works in place. An agent without a
        price fails with `INVALID_MESSAGE` while the session has an open landing with `maxCost`.

        `POST /api/v1/sessions/{sessionId}/conversations`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - summary: Summary that the agent receives in place of the earlier turns. By default it receives nothing of them.
        - agent_type: Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
          session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.

          The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
          personal keys if others have directed it, or if its first agent takes none.
        - settings: Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/conversations",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            body=gathered(
                {},
                {
                    "summary": summary,
                    "agentType": agent_type,
                    "settings": settings,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ConversationReference = answer.body
        return body

    async def summarize(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> SummaryDraft:
        """Drafts a summary of the current conversation, for the start of the next one. The session's agent writes it outside of the conversation
        and without tools. Its usage is charged to the caller. If it fails, the response has a plain summary and a `problem`.

        The agent reads the latest 96 KiB of the conversation. A plain summary has excerpts of the last ten messages.

        `POST /api/v1/sessions/{sessionId}/conversations/summary`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/conversations/summary",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
        )
        answer = await self._requester.request(request)
        body: SummaryDraft = answer.body
        return body


class SessionPreviewsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        session_id: SessionId,
        port: Optional[TcpPort] = None,
        page: Optional[str] = None,
        path: Optional[str] = None,
    ) -> SessionPreview:
        """Creates a link that shows a server or a file of the session in a browser, on a separate origin. The link is valid once, within
        `previewLink`. The browser then has access for `previewAccess`, as long as the caller keeps the permission. Fails with `INVALID_STATE`
        outside of development mode if the gateway has no `PREVIEW_DOMAIN`.

        In a session with personal keys, only its creator can open a port. The link sets a cookie for this host, which the previewed server
        never receives. Open connections close when the user signs out or loses the permission, and when the session is archived or deleted. In
        a frame, browsers keep only those cookies of the application that have `SameSite=None`.

        `POST /api/v1/sessions/{sessionId}/previews`. Requires `session:write`.

        Arguments:

        - port: Port of an HTTP server of the session. It does not have to listen yet.
        - page: With `port`: the path to which the link leads, with its query and fragment. By default `/`.
        - path: File to show, relative to the workspace. Its page can load the other files of the workspace, except for hidden ones.

          An address that ends with `/` leads to `index.html`. Symlinks that leave the workspace are not served.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/previews",
            path_parameters={
                "sessionId": session_id,
            },
            statuses=[201],
            body=gathered(
                {},
                {
                    "port": port,
                    "page": page,
                    "path": path,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SessionPreview = answer.body
        return body


class SessionProcessesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        session_id: SessionId,
    ) -> SessionProcessList:
        """Lists the processes of a session, including those that have exited.

        `GET /api/v1/sessions/{sessionId}/processes`. Requires `session:write`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/processes",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: SessionProcessList = answer.body
        return body

    async def create(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        command: Optional[str] = None,
        is_agent: Optional[bool] = None,
        columns: Optional[TerminalColumns] = None,
        rows: Optional[TerminalRows] = None,
    ) -> SessionProcess:
        """Starts a shell or a command on a terminal, in the workspace and the sandbox of the session. Use `attach_process` on `/ws` to see it.
        It outlives the agent and a restart of the gateway. It ends when the session is rewound, archived or deleted, and when its user loses
        the permission. Shells close after `processIdle`, but only if no terminal of the session runs a job, in the foreground or background.
        Without a sandbox, fails with `FORBIDDEN` unless the gateway is in development mode or the session's
        agent runs commands. Fails with `INVALID_STATE` beyond `sessionProcesses` or `tenantProcesses`.

        Closing a terminal sends SIGHUP. Programs that `nohup` has kept end with the session's last terminal, and so do the agent's daemons
        that have cleared their environment. All processes end when their tenant is suspended.

        `POST /api/v1/sessions/{sessionId}/processes`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - command: Command for the shell, on one line. By default the shell is interactive.
        - is_agent: Opens the terminal interface of the session's agent with its conversation, in place of `command`, or returns the one that is running.
          Until it ends, turns fail with `INVALID_STATE`, and changes such as a rewind with `TURN_IN_PROGRESS`. The session then gets its turns.
          Fails with `FORBIDDEN` unless the session's creator calls a single gateway in development mode from its machine, and with
          `TURN_IN_PROGRESS` if a turn is running or queued. Fails with `INVALID_STATE` during a landing, with prices or restrictions, and for
          agents other than Claude Code and Codex.

          After a rewind, a fork or an import, the agent receives the end of the conversation as text, and does not show it. Trusting the
          folder in the agent does not bring back files that lack consent. The session gets only the names of pasted images. In an editor's
          folder, it does not get a conversation that was started with `/clear` or `/new`. If the gateway is stopped or killed, the session gets
          the turns after the next start. A paired device can neither open nor use this process.

          If a log of the agent cannot be read, the session also gets a failed turn, whose `turnId` is the ID of the process.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/processes",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {},
                {
                    "command": command,
                    "isAgent": is_agent,
                    "columns": columns,
                    "rows": rows,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SessionProcess = answer.body
        return body

    async def delete(
        self,
        *,
        session_id: SessionId,
        process_id: ProcessId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Ends a process as if its terminal were closed, and removes it from the list. For the agent, it responds once the session has the turns.

        `DELETE /api/v1/sessions/{sessionId}/processes/{processId}`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}/processes/{processId}",
            path_parameters={
                "sessionId": session_id,
                "processId": process_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class RepositoriesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> RepositoryPage:
        """Lists the tenant's repositories, newest first.

        `GET /api/v1/repositories`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/repositories",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RepositoryPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Repository]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/repositories",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        kind: Literal["folder", "git", "github", "gitlab", "gitea"],
        location: str,
        idempotency_key: Optional[str] = None,
        name: Optional[RepositoryTitle] = None,
        credential: Optional[CredentialName] = None,
        is_trusted: Optional[bool] = None,
        setup_command: Optional[SetupCommand] = None,
        copy_files: Optional[CopyFiles] = None,
        run_command: Optional[SetupCommand] = None,
        fix_command: Optional[SetupCommand] = None,
        branch_pattern: Optional[BranchPattern] = None,
        test_command: Optional[SetupCommand] = None,
        test_paths: Optional[TestPaths] = None,
        test_time_limit_ms: Optional[TestTimeLimit] = None,
        worker_labels: Optional[WorkerLabels] = None,
        unneeded_filters: Optional[UnneededFilters] = None,
    ) -> Versioned[Repository]:
        """Registers a repository, and begins to mirror it. A folder requires development mode, or a real path below a root that
        `REPOSITORY_ROOTS` gives to the tenant; otherwise the request fails with `FORBIDDEN`. Fails with `CONFLICT` if the location is
        registered already, or if the tenant has `repositories` of them.

        The first copy may take 5 minutes and have 2 GiB. A folder must neither contain the gateway's data nor be inside it, and cannot be a
        sub-folder of a repository. If it is a linked worktree, its repository has to be below a root too.

        `POST /api/v1/repositories`. Requires `integration:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - kind: See `RepositoryKind`.
        - location: Absolute path of a folder on the gateway's machine, or URL of the repository without a user name and password.
        - name: Display name. By default the last part of `location`.
        - credential: Credential of the tenant with the token for the server, or with `USER:PASSWORD`. The caller also needs `credential:manage`. Without it,
          `github` uses the tenant's integration if that is for the same server.
        - is_trusted: Whether agents and git may use the repository's own hooks, MCP servers and similar settings. True by default.
        - setup_command: Command that runs in each new clone before its first turn, such as `npm ci`.
        - copy_files: Ignored files of a folder that each new clone gets, such as `.env`.
        - run_command: Command that starts the application for a preview, such as `npm run dev`.
        - fix_command: Command that updates lock files, formats code and runs generators, such as `npm install && npm run format`. A landing runs it on a fresh
          copy before a repair and after one, with the time limit of a test run, and commits the files that it writes.
        - branch_pattern: Name of the branch of each new session. By default `diminuendo/{slug}-{id}`.
        - test_command: Command that runs the tests and exits with 0 if they pass, such as `npm test`.
        - test_paths: Files that belong to the tests; all others are code. If absent or empty, those of common layouts, such as `tests/` and `*.test.*`.
        - test_time_limit_ms: Time after which a run of `testCommand` is stopped, in milliseconds. By default 10 minutes.
        """
        request = Request(
            "POST",
            "/api/v1/repositories",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "kind": kind,
                    "location": location,
                },
                {
                    "name": name,
                    "credential": credential,
                    "isTrusted": is_trusted,
                    "setupCommand": setup_command,
                    "copyFiles": copy_files,
                    "runCommand": run_command,
                    "fixCommand": fix_command,
                    "branchPattern": branch_pattern,
                    "testCommand": test_command,
                    "testPaths": test_paths,
                    "testTimeLimitMs": test_time_limit_ms,
                    "workerLabels": worker_labels,
                    "unneededFilters": unneeded_filters,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        repository_id: RepositoryId,
    ) -> Versioned[Repository]:
        """Returns a repository.

        `GET /api/v1/repositories/{repositoryId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/repositories/{repositoryId}",
            path_parameters={
                "repositoryId": repository_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        repository_id: RepositoryId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Repository]:
        """Repeats `GET /api/v1/repositories/{repositoryId}` until the work has ended, and returns it.

        The work has ended if `state` is `ready` or `failed`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/repositories/{repositoryId}",
            path_parameters={
                "repositoryId": repository_id,
            },
        )
        wait = Wait(
            "state",
            ["ready", "failed"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        repository_id: RepositoryId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        name: Optional[RepositoryTitle] = None,
        location: Optional[str] = None,
        credential: Union[Optional[CredentialName], Unset] = UNSET,
        own_login: Union[Optional[RemoteAddress], Unset] = UNSET,
        own_login_account: Union[Optional[GhAccount], Unset] = UNSET,
        setup_command: Union[Optional[SetupCommand], Unset] = UNSET,
        copy_files: Optional[CopyFiles] = None,
        run_command: Union[Optional[SetupCommand], Unset] = UNSET,
        branch_pattern: Union[Optional[BranchPattern], Unset] = UNSET,
        test_command: Union[Optional[SetupCommand], Unset] = UNSET,
        fix_command: Union[Optional[SetupCommand], Unset] = UNSET,
        test_paths: Optional[TestPaths] = None,
        test_time_limit_ms: Union[Optional[TestTimeLimit], Unset] = UNSET,
        auto_review: Union[Optional[AutoReview], Unset] = UNSET,
        worker_labels: Optional[WorkerLabels] = None,
        unneeded_filters: Optional[UnneededFilters] = None,
        reviewed_setup: Optional[ContentHash] = None,
        is_trusted: Optional[bool] = None,
        accepted_versions: Optional[AcceptedVersions] = None,
    ) -> Versioned[Repository]:
        """Updates a repository. Omitted fields stay unchanged. Fails with `CONFLICT` if another repository has the new location, and with
        `INVALID_MESSAGE` for another `kind`.

        `PATCH /api/v1/repositories/{repositoryId}`. Requires `integration:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - name: New display name.
        - location: New path or URL, which is checked like that of a new repository of the same kind. Existing sessions then fetch from it, and push and
          deliver to it. If the repository keeps a credential, the caller also needs `credential:manage`.

          If it has another project, or cannot be fetched within 5 seconds, the repository loses its consent as described for `isTrusted`. The
          other fields of the request still apply.

          In existing clones, the last 20 former URLs lead to the new location too. The gateway keeps following a pull request if it has the same
          number there.
        - credential: New credential. The caller also needs `credential:manage`.
        - own_login: Web address of a remote of the folder, such as `https://github.com/acme/shop`. It agrees that pull requests there use the token that the
          gateway's user has in `gh`, `glab` or git's credential helper, until the remote or `location` changes. Null withdraws that. The caller
          also needs `credential:manage`. Fails with `FORBIDDEN` outside of development mode.

          Set it also if the web address of the server differs from its SSH host. If the login of `glab` has expired, it gets one attempt to
          refresh it. Without `ownLogin`, pull requests use the token of the GitHub integration, or of a registered repository at that server.
        - own_login_account: Account of `gh` for the folder's pull requests, and for its pushes and fetches over HTTPS, at the host of `ownLogin`. Null selects the
          active account. It requires `ownLogin` and the same rights, and ends with it. If the host denies a push or a pull request, the error has
          a detail `may be NAME` for `/body/ownLoginAccount` for each other account.

          SSH keeps using the user's key, and the active account of `gh` does not change.
        - setup_command: New command for new clones, and for sessions in which none has succeeded.
        - copy_files: New list of ignored files for new clones. It may be empty.
        - run_command: New command that starts the application.
        - branch_pattern: New pattern for the branches of new sessions.
        - test_command: New command that runs the tests.
        - fix_command: New command that updates lock files, formats code and runs generators. An open landing gets it with its next approval.
        - test_paths: New patterns of test files. An empty list restores the default.
        - test_time_limit_ms: New time limit of a test run, in milliseconds.
        - auto_review: New settings for automatic reviews, with all fields.
        - worker_labels: New labels, which apply when a session next gets a worker. An empty list removes them.
        - unneeded_filters: New names of the filters that files do not need. An empty list removes them.
        - reviewed_setup: The `hash` of a proposal that a person has accepted or dismissed. It changes no setting: to accept them, send them too.
        - is_trusted: Gives or withdraws the consent for the repository's own branches. False also withdraws that for all versions of pull requests.
        - accepted_versions: Versions from a `TrustRequest` that a person has accepted. They are added, and the repository keeps the newest 100.
        """
        request = Request(
            "PATCH",
            "/api/v1/repositories/{repositoryId}",
            path_parameters={
                "repositoryId": repository_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "name": name,
                    "location": location,
                    "copyFiles": copy_files,
                    "testPaths": test_paths,
                    "workerLabels": worker_labels,
                    "unneededFilters": unneeded_filters,
                    "reviewedSetup": reviewed_setup,
                    "isTrusted": is_trusted,
                    "acceptedVersions": accepted_versions,
                },
                {
                    "credential": credential,
                    "ownLogin": own_login,
                    "ownLoginAccount": own_login_account,
                    "setupCommand": setup_command,
                    "runCommand": run_command,
                    "branchPattern": branch_pattern,
                    "testCommand": test_command,
                    "fixCommand": fix_command,
                    "testTimeLimitMs": test_time_limit_ms,
                    "autoReview": auto_review,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        repository_id: RepositoryId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Removes a repository from the gateway. Its folder or server is not changed. Its sessions keep their clones, but can no longer fetch, push
        or deliver. While projects or automations use it, the request fails with `CONFLICT`, which names them.

        Its permission rules are deleted. The mirror is removed within a day after the last of its sessions.

        `DELETE /api/v1/repositories/{repositoryId}`. Requires `integration:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/repositories/{repositoryId}",
            path_parameters={
                "repositoryId": repository_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def branches(
        self,
        *,
        repository_id: RepositoryId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        include_remote: Optional[bool] = None,
    ) -> RepositoryBranchPage:
        """Lists the branches of a repository. Fails with `INVALID_STATE` until it is mirrored.

        `GET /api/v1/repositories/{repositoryId}/branches`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - include_remote: Whether to add the branches of a folder's remotes as last fetched, such as `origin/login`. Only development mode has them.
        """
        request = Request(
            "GET",
            "/api/v1/repositories/{repositoryId}/branches",
            path_parameters={
                "repositoryId": repository_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "includeRemote": include_remote,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RepositoryBranchPage = answer.body
        return body

    def branches_all(
        self,
        *,
        repository_id: RepositoryId,
        limit: Optional[int] = None,
        include_remote: Optional[bool] = None,
    ) -> AsyncIterator[RepositoryBranch]:
        """Iterates over all items of `branches` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/repositories/{repositoryId}/branches",
            path_parameters={
                "repositoryId": repository_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "includeRemote": include_remote,
                },
            ),
        )
        return pages(self._requester, request)

    async def upstream(
        self,
        *,
        repository_id: RepositoryId,
    ) -> RepositoryUpstream:
        """Compares the checked-out branch of a folder with its upstream. This shows where a session with `preferUpstream` would begin. The gateway
        first fetches into its mirror, and waits up to 3 seconds for that. Fails with `INVALID_STATE` until the folder is mirrored.

        `GET /api/v1/repositories/{repositoryId}/upstream`. Requires `session:create`.
        """
        request = Request(
            "GET",
            "/api/v1/repositories/{repositoryId}/upstream",
            path_parameters={
                "repositoryId": repository_id,
            },
        )
        answer = await self._requester.request(request)
        body: RepositoryUpstream = answer.body
        return body

    async def find_files(
        self,
        *,
        repository_id: RepositoryId,
        query: Optional[PathQuery] = None,
        ref: Optional[GitReference] = None,
        include_uncommitted: Optional[bool] = None,
    ) -> PathMatches:
        """Finds files and folders that a new session would have by their paths. Fails with `NOT_FOUND` if the branch or tag does not exist, and
        for a URL with `INVALID_STATE` until it is mirrored.

        `GET /api/v1/repositories/{repositoryId}/files/matches`. Requires `session:create`.

        Arguments:

        - query: Text to search for. If it is empty, the top entries come first.
        - ref: Branch or tag to search. By default the default branch.
        - include_uncommitted: Whether to search the working files of a folder, with its untracked files. Fails with `INVALID_MESSAGE` for a URL, or with `ref`.
        """
        request = Request(
            "GET",
            "/api/v1/repositories/{repositoryId}/files/matches",
            path_parameters={
                "repositoryId": repository_id,
            },
            query=gathered(
                {},
                {
                    "query": query,
                    "ref": ref,
                    "includeUncommitted": include_uncommitted,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PathMatches = answer.body
        return body


class FoldersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        path: Optional[str] = None,
    ) -> FolderPage:
        """Lists folders on the gateway's machine, from which the tenant may register repositories. Fails with `FORBIDDEN` for others.

        `GET /api/v1/folders`. Requires `integration:manage`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - path: Absolute path of the folder whose folders are listed. Without it, the tenant's roots are listed: none if it may register no folders.
        """
        request = Request(
            "GET",
            "/api/v1/folders",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "path": path,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: FolderPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        path: Optional[str] = None,
    ) -> AsyncIterator[Folder]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/folders",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "path": path,
                },
            ),
        )
        return pages(self._requester, request)


class RepositorySetupsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def propose(
        self,
        *,
        repository_id: RepositoryId,
        ref: Optional[GitReference] = None,
        agent_type: Optional[AgentType] = None,
    ) -> SetupProposal:
        """Proposes the set-up of a repository from its files. Nothing runs, and nothing is saved. To accept it, update the repository with the
        settings that the person has seen. Fails with `NOT_FOUND` if the branch or tag does not exist, and for a URL with `INVALID_STATE` until
        it is mirrored.

        `GET /api/v1/repositories/{repositoryId}/setup`. Requires `integration:manage`.

        Arguments:

        - ref: Branch or tag to read, or at least 12 digits of a commit that the gateway has fetched, such as that of a pull request. By default the
          working files of a folder, or the default branch of a URL.
        - agent_type: Omits `consent` if this agent needs none, for example because it already trusts the folder. By default all agents of the tenant count.
        """
        request = Request(
            "GET",
            "/api/v1/repositories/{repositoryId}/setup",
            path_parameters={
                "repositoryId": repository_id,
            },
            query=gathered(
                {},
                {
                    "ref": ref,
                    "agentType": agent_type,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SetupProposal = answer.body
        return body

    async def store(
        self,
        *,
        repository_id: RepositoryId,
        idempotency_key: Optional[str] = None,
    ) -> SetupFile:
        """Returns the saved settings as `diminuendo.json`, and writes that file into a folder. It is not committed. Fails with `CONFLICT` if the
        present file is invalid, or has settings that nobody has reviewed.

        `POST /api/v1/repositories/{repositoryId}/setup/file`. Requires `integration:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/repositories/{repositoryId}/setup/file",
            path_parameters={
                "repositoryId": repository_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: SetupFile = answer.body
        return body


class PermissionRulesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> PermissionRulePage:
        """Lists the caller's permission rules, newest first.

        `GET /api/v1/me/permission-rules`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/me/permission-rules",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PermissionRulePage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[PermissionRule]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/me/permission-rules",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def delete(
        self,
        *,
        rule_id: Uuid,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Withdraws a permission rule of the caller. It ends at once, also in running turns.

        `DELETE /api/v1/me/permission-rules/{ruleId}`. Requires `session:read`.

        Arguments:

        - rule_id: ID of the rule.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/me/permission-rules/{ruleId}",
            path_parameters={
                "ruleId": rule_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class SessionHostGrantsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        session_id: SessionId,
        host: Optional[HostAndPort] = None,
    ) -> SessionHostAccess:
        """Returns the host grants of a session and of its repository.

        `GET /api/v1/sessions/{sessionId}/host-grants`. Requires `session:read`.

        Arguments:

        - host: Limits the answer to this host.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/host-grants",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "host": host,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SessionHostAccess = answer.body
        return body

    async def create(
        self,
        *,
        session_id: SessionId,
        host: HostAndPort,
        scope: HostGrantScope,
        idempotency_key: Optional[str] = None,
    ) -> HostGrant:
        """Permits a host for the session or its repository, also for running programs. The scope `repository` also needs `integration:manage`.
        Fails with `FORBIDDEN` for an API key, because an agent may hold one, and with `CONFLICT` if the grant exists. Fails with
        `INVALID_STATE` if the operator or the restrictions of the session exclude the host, if there is no repository, and beyond `hostGrants`.

        `POST /api/v1/sessions/{sessionId}/host-grants`. Requires `session:write` and `host:grant`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/host-grants",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body={
                "host": host,
                "scope": scope,
            },
        )
        answer = await self._requester.request(request)
        body: HostGrant = answer.body
        return body

    async def delete(
        self,
        *,
        session_id: SessionId,
        grant_id: Uuid,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Revokes a host grant with the scope `session`. New connections fail at once, and open ones are closed.

        `DELETE /api/v1/sessions/{sessionId}/host-grants/{grantId}`. Requires `session:write`.

        Arguments:

        - grant_id: ID of the grant.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}/host-grants/{grantId}",
            path_parameters={
                "sessionId": session_id,
                "grantId": grant_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class HostGrantsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> HostGrantPage:
        """Lists the host grants of all repositories.

        `GET /api/v1/host-grants`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/host-grants",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: HostGrantPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[HostGrant]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/host-grants",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def delete(
        self,
        *,
        grant_id: Uuid,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Revokes a host grant of a repository. New connections fail at once, and open ones are closed.

        `DELETE /api/v1/host-grants/{grantId}`. Requires `integration:manage`.

        Arguments:

        - grant_id: ID of the grant.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/host-grants/{grantId}",
            path_parameters={
                "grantId": grant_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class SessionChangesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        scope: Optional[Literal["branch", "push", "uncommitted", "turn", "since"]] = None,
        turn_id: Optional[TurnId] = None,
        checkpoint: Optional[GitObjectId] = None,
        ignore_whitespace: Optional[bool] = None,
        fetch: Optional[bool] = None,
        take_checkpoint: Optional[bool] = None,
    ) -> ChangedFilePage:
        """Lists the changed files of a session. Except for a turn that has ended, it takes a checkpoint first by default.

        `GET /api/v1/sessions/{sessionId}/changes`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - scope: State that the files are compared with.
          - `branch`: the merge base with the branch that the session began from. These are the changes of the session.
          - `push`: like `branch`, but before the `unpushed` commits. A push of all work would publish these changes.
          - `uncommitted`: HEAD.
          - `turn`: the start of the turn `turnId` is compared with its end.
          - `since`: the earlier `checkpoint`. Changes that an update from the base has brought are left out. Where they conflict with the
          checkpoint, the tree `from` has conflict markers, so that the changes show the resolution.
        - turn_id: The turn. Required for the scope `turn`, and rejected for others.
        - checkpoint: The `checkpoint` of earlier changes. Required for the scope `since`, and rejected for others.
        - ignore_whitespace: If true, lines that differ only in whitespace are not counted. Their files are still listed.
        - fetch: If false, the base is used as it was last fetched, which is faster. The scopes `uncommitted` and `turn` never fetch it.
        - take_checkpoint: If false, uses the newest checkpoint, and reads no working file. The base is then fetched only if the session has commits beyond it.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/changes",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "scope": scope,
                    "turnId": turn_id,
                    "checkpoint": checkpoint,
                    "ignoreWhitespace": ignore_whitespace,
                    "fetch": fetch,
                    "takeCheckpoint": take_checkpoint,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ChangedFilePage = answer.body
        return body

    def list_all(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        scope: Optional[Literal["branch", "push", "uncommitted", "turn", "since"]] = None,
        turn_id: Optional[TurnId] = None,
        checkpoint: Optional[GitObjectId] = None,
        ignore_whitespace: Optional[bool] = None,
        fetch: Optional[bool] = None,
        take_checkpoint: Optional[bool] = None,
    ) -> AsyncIterator[ChangedFile]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/changes",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "scope": scope,
                    "turnId": turn_id,
                    "checkpoint": checkpoint,
                    "ignoreWhitespace": ignore_whitespace,
                    "fetch": fetch,
                    "takeCheckpoint": take_checkpoint,
                },
            ),
        )
        return pages(self._requester, request)

    async def diff(
        self,
        *,
        session_id: SessionId,
        from_: GitObjectId,
        to: GitObjectId,
        path: str,
        old_path: Optional[str] = None,
        ignore_whitespace: Optional[bool] = None,
    ) -> FileDiff:
        """Returns the diff of one file. If git stores it as binary data, a filter that the session runs decodes it first, as git-crypt does.

        `GET /api/v1/sessions/{sessionId}/changes/diff`. Requires `session:read`.

        Arguments:

        - from_: Tree before the changes.
        - to: Tree with the changes.
        - path: Path of the file.
        - old_path: Earlier path of a renamed file.
        - ignore_whitespace: If true, lines that differ only in whitespace count as unchanged, and have their new text.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/changes/diff",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {
                    "from": from_,
                    "to": to,
                    "path": path,
                },
                {
                    "oldPath": old_path,
                    "ignoreWhitespace": ignore_whitespace,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: FileDiff = answer.body
        return body

    def patch(
        self,
        *,
        session_id: SessionId,
        from_: GitObjectId,
        to: GitObjectId,
        ignore_whitespace: Optional[bool] = None,
    ) -> AsyncIterator[bytes]:
        """Downloads the difference as a patch for `git apply`, with binary files.

        `GET /api/v1/sessions/{sessionId}/changes/patch`. Requires `session:read`.

        Arguments:

        - from_: Tree before the changes.
        - to: Tree with the changes.
        - ignore_whitespace: If true, lines that differ only in whitespace count as unchanged. Such a patch is for reading, and may not apply.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/changes/patch",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {
                    "from": from_,
                    "to": to,
                },
                {
                    "ignoreWhitespace": ignore_whitespace,
                },
            ),
        )
        return self._requester.read(request)


class SessionCommitsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        session_id: SessionId,
        message: str,
        tree: GitObjectId,
        idempotency_key: Optional[str] = None,
        paths: Optional[Sequence[WorkspacePath]] = None,
        omit_personal: Optional[bool] = None,
        skip_hooks: Optional[bool] = None,
        skip_signing: Optional[bool] = None,
    ) -> CommitReceipt:
        """Commits files of the workspace in the caller's name. The hooks of the repository run in the session's sandbox. Fails with `CONFLICT` if
        the files differ from `tree`, and with `INVALID_STATE` if there is nothing to commit or a hook rejects it. The details then have
        the last lines of the hook's output.

        Also fails with `INVALID_STATE` if a submodule is at a commit that its server lacks, or, without `paths`, has uncommitted changes.
        Deliveries, pushes, pull requests and landings reject both too, the former in any new commit.

        The hooks may run for 5 minutes. Without a sandbox, they run only for an agent that can run commands anyway. In a sandbox on an
        editor's folder, the user's global hooks run for this request, but not for the agent's commits.

        The commit continues if the caller disconnects. Meanwhile prompts are queued, and other changes such as saving a file have to be
        retried. A restart of the gateway waits a few seconds for it. If the client then repeats the request, queued prompts may run first.

        `POST /api/v1/sessions/{sessionId}/commits`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - message: Message of the commit.
        - tree: Tree of the working files that was reviewed: `to` of the changes.
        - paths: Files with uncommitted changes to commit. By default all but the `personal` ones. A renamed file needs both of its paths.
        - omit_personal: Whether a commit without `paths` leaves all `personal` files uncommitted, as it does by default. If false, it leaves out only an agent's
          local settings. True fails with `INVALID_MESSAGE` together with `paths`.
        - skip_hooks: If true, no hook runs.
        - skip_signing: If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/commits",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "message": message,
                    "tree": tree,
                },
                {
                    "paths": paths,
                    "omitPersonal": omit_personal,
                    "skipHooks": skip_hooks,
                    "skipSigning": skip_signing,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: CommitReceipt = answer.body
        return body

    async def deliver(
        self,
        *,
        session_id: SessionId,
        commit: GitObjectId,
        idempotency_key: Optional[str] = None,
        how: Optional[DeliveryKind] = None,
        replaces: Optional[GitObjectId] = None,
        expected_base: Optional[GitObjectId] = None,
        skip_hooks: Optional[bool] = None,
        skip_signing: Optional[bool] = None,
    ) -> DeliveryReceipt:
        """Brings a commit into the folder of the session's repository. In development mode, commits are signed as for a push, and a merge runs the
        user's hooks. Fails with `CONFLICT`, and changes nothing, if
        work in the folder would be lost; each detail names a file, at most 100. Its path is `/body/how` if the cause is in the folder, and
        `/body/commit` if the agent can remove it. A detail for `/body/replaces` names the commit by which the caller can confirm that a branch
        is replaced. Fails with `INVALID_STATE` if the repository is not a folder.

        If writing fails halfway or takes more than 5 minutes, the earlier files are restored. A delivery never writes through a symlink.
        `apply` can be repeated after more work, and leaves the index unchanged. It fails if the session has changed a submodule.

        `merge` and `apply` follow the folder's attributes and settings for merges. Merge drivers run in the session's sandbox, and the files of
        one that may not run conflict. No diff driver runs. For a merge commit, the hooks `pre-merge-commit`, `prepare-commit-msg` and
        `commit-msg` run in the session's sandbox too. The only hook that runs in the folder is `post-merge`, in development
        mode and for a session without a sandbox.

        The user's line endings and filters apply. `merge` and `apply` therefore reject work that makes `.gitattributes` select a filter other
        than LFS, changes a file that a filter's command names, or changes `.lfsconfig` while the folder uses LFS. Deliver such work as a
        branch, and read these files before you merge it.

        `POST /api/v1/sessions/{sessionId}/deliveries`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - commit: A commit of the session. For `apply` it can also be a checkpoint.
        - how: Way of the delivery.
        - replaces: For `branch`: the commit of the folder's branch that may be replaced although `commit` does not contain it.
        - expected_base: For `merge`: the commit at which the folder's branch must be, for example the tested one. Otherwise the delivery fails with `CONFLICT`.
        - skip_hooks: If true, no hook runs.
        - skip_signing: If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/deliveries",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "commit": commit,
                },
                {
                    "how": how,
                    "replaces": replaces,
                    "expectedBase": expected_base,
                    "skipHooks": skip_hooks,
                    "skipSigning": skip_signing,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: DeliveryReceipt = answer.body
        return body


class SessionDraftsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        plain: Optional[bool] = None,
        paths: Optional[Sequence[WorkspacePath]] = None,
    ) -> Draft:
        """Drafts a commit message, and the title and description of a pull request. The session's agent writes them from the diff and the
        conversation, in the style of the repository's log. It does so outside of the conversation and without tools. Its usage is charged to
        the caller, once for each state of the work. If it fails, the response has plain texts and a `problem`. Fails with `INVALID_STATE` if
        the workspace is not a git repository.

        A second process of the agent answers within 90 seconds, with the same model and login, in an empty folder. It also reads the last 15
        commit messages and the default template for pull requests. Personal files are left out. Lock files, huge files and files such as
        `.env` are only named, and text that looks like a secret is removed.

        `POST /api/v1/sessions/{sessionId}/drafts`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - plain: If true, no agent is asked, and the response comes at once: with an earlier draft of the same state, or else with plain texts.
        - paths: Files with uncommitted changes that the commit will have. By default all but the `personal` ones that the session has not edited.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/drafts",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "plain": plain,
                    "paths": paths,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Draft = answer.body
        return body


class SessionBranchOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        session_id: SessionId,
        fetch: Optional[bool] = None,
        take_checkpoint: Optional[bool] = None,
    ) -> BranchState:
        """Returns the state of a session's branch. It changes nothing in the workspace, and waits at most 2 seconds for a fetch.

        `GET /api/v1/sessions/{sessionId}/branch`. Requires `session:read`.

        Arguments:

        - fetch: If true, fetches now, and waits up to 20 seconds. Otherwise a server is asked once a minute, and after a failure once in ten.
        - take_checkpoint: If false, uses the newest checkpoint, and reads no working file.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/branch",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "fetch": fetch,
                    "takeCheckpoint": take_checkpoint,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: BranchState = answer.body
        return body

    async def update(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        action: Optional[Literal["start", "continue", "abort"]] = None,
        from_: Optional[Literal["base", "folder", "pushed"]] = None,
        method: Optional[UpdateMethod] = None,
        skip_hooks: Optional[bool] = None,
        skip_signing: Optional[bool] = None,
    ) -> BranchUpdateReceipt:
        """Fetches, and updates a session's branch by a merge or a rebase. Uncommitted changes stay uncommitted. In development mode, it runs the
        user's hooks and signs the commits. Fails with `INVALID_STATE` if the branch does not exist or has no commit in common with the
        session. A detail for `/body/action` means that an operation is unfinished, or cannot be continued or aborted. Fails with `CONFLICT` if
        files change meanwhile.

        The agent has to do the update if an ignored or personal file is at risk, and has to download the submodules and LFS files that a
        new clone would lack too. The update stops if settings for agents conflict while they can lack consent. Resolve such a conflict in your
        own checkout.

        `POST /api/v1/sessions/{sessionId}/branch/updates`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - action: `continue` and `abort` end the unfinished operation. They fail with `INVALID_MESSAGE` together with `from` or `method`. Aborting an
          update drops later edits only in the files that had conflicts, and fails if others are in the way.
        - from_: The comparison of the branch's state whose commits the session gets. By default `base`.
        - method: By default that of the branch's state. For `pushed`, the gateway uses the other way if this one would duplicate commits.
        - skip_hooks: If true, no hook runs.
        - skip_signing: If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/branch/updates",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "action": action,
                    "from": from_,
                    "method": method,
                    "skipHooks": skip_hooks,
                    "skipSigning": skip_signing,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: BranchUpdateReceipt = answer.body
        return body


class SessionDiscardsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        session_id: SessionId,
        from_: GitObjectId,
        to: GitObjectId,
        path: str,
        idempotency_key: Optional[str] = None,
        old_path: Optional[str] = None,
        hunk: Optional[HunkRange] = None,
        ignore_whitespace: Optional[bool] = None,
    ) -> DiscardReceipt:
        """Discards the changes of a file, or one hunk of them. Edits since the review stay. If they overlap the changes, or the changes are
        already gone, it fails with `CONFLICT` and a detail for `/body/to`: review the file again.

        `POST /api/v1/sessions/{sessionId}/discards`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - from_: Tree before the changes: `from` of a review.
        - to: Tree with the changes: `to` of that review.
        - path: Path of the file.
        - old_path: Earlier path of a renamed file. Without `hunk`, the file returns there.
        - hunk: The only hunk to discard, as the difference of the file has it. By default all of them, and a change of the file's mode.
        - ignore_whitespace: Whether `hunk` is from a difference that ignores whitespace. Changes that it has hidden then stay. Only allowed with `hunk`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/discards",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "from": from_,
                    "to": to,
                    "path": path,
                },
                {
                    "oldPath": old_path,
                    "hunk": hunk,
                    "ignoreWhitespace": ignore_whitespace,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: DiscardReceipt = answer.body
        return body

    async def undo(
        self,
        *,
        session_id: SessionId,
        discard_id: DiscardId,
        idempotency_key: Optional[str] = None,
        overwrite: Optional[bool] = None,
    ) -> DiscardReceipt:
        """Undoes a discard. Later edits stay. If they overlap the discarded changes, it fails with `CONFLICT` and a detail for `/body/overwrite`.
        Undoing it a second time changes nothing.

        The repair of a landing returns with its commits if the session has not changed since, and otherwise as uncommitted changes.

        `POST /api/v1/sessions/{sessionId}/discards/{discardId}/undo`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - overwrite: If true, later edits of the file that are in the way are discarded first. That is a further discard, which can be undone.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/discards/{discardId}/undo",
            path_parameters={
                "sessionId": session_id,
                "discardId": discard_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "overwrite": overwrite,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: DiscardReceipt = answer.body
        return body


class SessionDeliveryWaysOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        session_id: SessionId,
    ) -> DeliveryWays:
        """Returns the ways to deliver the work of a session. Clients keep the user's choice in the preference `delivery.REPOSITORY_ID`.

        `GET /api/v1/sessions/{sessionId}/delivery-ways`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/delivery-ways",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: DeliveryWays = answer.body
        return body


class SessionPullRequestsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def push(
        self,
        *,
        session_id: SessionId,
        commit: GitObjectId,
        idempotency_key: Optional[str] = None,
        replaces: Optional[GitObjectId] = None,
        skip_hooks: Optional[bool] = None,
        skip_signing: Optional[bool] = None,
        push_back: Optional[bool] = None,
    ) -> PushReceipt:
        """Pushes a commit to the session's branch at the repository's server. Fails with `CONFLICT` if the branch has commits that it does not
        contain. The detail for `replaces` then names the commit by which the caller can confirm that they are replaced. Fails with
        `NOT_FOUND` if the commit is not one of the session, and with `INVALID_STATE` if the push fails. A detail then has the path
        `/body/connection` if the server cannot be reached, `/body/login` if it denies access, or `/body/serverRules` if it rejects the push.

        Commits that `commit` has rebased onto a newer base are replaced without confirmation, except with `pushBack`. If the branch has
        a pull request whose automatic merge is on, the gateway first turns that off.

        For a folder whose user signs commits, the session's unsigned commits are first replaced by signed copies. Then the hook `pre-push` runs
        in the session's sandbox. If either fails, so does the request, with `INVALID_STATE`.

        Unsigned commits from other sources fail such a push. Signing runs outside of the sandbox, with no program from the repository's files.

        A folder pushes to the remote that `branch.BASE.pushRemote` or `remote.pushDefault` names. Otherwise it pushes to the remote that the
        base tracks, or to `origin` if that is `upstream` or there is none. A remote's `pushurl` applies. Files in Git LFS are uploaded first,
        and the push fails if `.lfsconfig` names a separate server.

        `POST /api/v1/sessions/{sessionId}/push`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - commit: A commit of the session.
        - replaces: The commit of the branch at the server that may be replaced although `commit` does not contain it.
        - skip_hooks: If true, no hook runs.
        - skip_signing: If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
        - push_back: If true, pushes to `source.head` instead of the session's own branch. Fails with `INVALID_MESSAGE` if the session has none.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/push",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "commit": commit,
                },
                {
                    "replaces": replaces,
                    "skipHooks": skip_hooks,
                    "skipSigning": skip_signing,
                    "pushBack": push_back,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PushReceipt = answer.body
        return body

    async def read(
        self,
        *,
        session_id: SessionId,
    ) -> SessionPullRequest:
        """Returns the session's pull request with its current checks. That can also be one that was opened elsewhere for the session's branch, or
        the one that the session began from. Fails with `NOT_FOUND` if it has none.

        The gateway also polls it: every 10 seconds at first, and every 10 minutes in a session that has long been idle. Polling stops after a
        week without activity or when the session is archived, and this request resumes it. All sessions that share a token wait for its rate
        limit.

        `GET /api/v1/sessions/{sessionId}/pull-request`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/pull-request",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: SessionPullRequest = answer.body
        return body

    async def propose(
        self,
        *,
        session_id: SessionId,
        commit: GitObjectId,
        title: GithubTitle,
        idempotency_key: Optional[str] = None,
        replaces: Optional[GitObjectId] = None,
        skip_hooks: Optional[bool] = None,
        skip_signing: Optional[bool] = None,
        body: Optional[GithubText] = None,
        base: Optional[GitReference] = None,
        draft: Optional[bool] = None,
    ) -> SessionPullRequest:
        """Pushes a commit like `POST /api/v1/sessions/{sessionId}/push`. Then updates the session's open pull request, or creates one. Fails with
        `INVALID_STATE` if the repository has no pull requests, or if the base contains the commit. If the gateway lacks a token for the
        remote of a folder, a detail for `/body/ownLogin` names the URL to set as `ownLogin` of the repository once the user has agreed.

        If a folder pushes to a fork, the pull request opens in the default repository of `gh` or `glab`. Without one, it opens at the first of
        the remotes `upstream`, `github`, `gitlab` and `origin`. The session then keeps both places. At GitLab, lines such as `/approve` in a
        description or a reply are indented, so that they do not run as quick actions.

        `PUT /api/v1/sessions/{sessionId}/pull-request`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - commit: A commit of the session.
        - replaces: The commit of the branch at the server that may be replaced although `commit` does not contain it.
        - skip_hooks: If true, no hook runs.
        - skip_signing: If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
        - body: Text in Markdown. Unchanged if it is omitted.
        - base: Branch that the changes are for. By default the one that the session began from. Unchanged if it is omitted.
        - draft: Whether it is not ready for review yet. Unchanged if it is omitted.
        """
        request = Request(
            "PUT",
            "/api/v1/sessions/{sessionId}/pull-request",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "commit": commit,
                    "title": title,
                },
                {
                    "replaces": replaces,
                    "skipHooks": skip_hooks,
                    "skipSigning": skip_signing,
                    "body": body,
                    "base": base,
                    "draft": draft,
                },
            ),
        )
        answer = await self._requester.request(request)
        answer_body: SessionPullRequest = answer.body
        return answer_body

    async def feedback(
        self,
        *,
        session_id: SessionId,
    ) -> PullRequestFeedback:
        """Returns the comments and failed checks of the session's pull request. Fails with `NOT_FOUND` if it has none.

        `GET /api/v1/sessions/{sessionId}/pull-request/feedback`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/pull-request/feedback",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: PullRequestFeedback = answer.body
        return body

    async def send_feedback(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        ids: Optional[Sequence[FeedbackId]] = None,
    ) -> TurnReceipt:
        """Runs a turn that quotes comments and failed checks as the text of other people. It is queued if a turn is running. Feedback that does not
        fit into one prompt stays `new`. Fails with `INVALID_STATE` if there is nothing to send, and with `CONFLICT` if an item of `ids` has
        changed: read the feedback again.

        `POST /api/v1/sessions/{sessionId}/pull-request/feedback`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - ids: Threads and checks to send, whatever their status. By default those that are `new`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/pull-request/feedback",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "ids": ids,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TurnReceipt = answer.body
        return body

    async def merge(
        self,
        *,
        session_id: SessionId,
        commit: GitObjectId,
        idempotency_key: Optional[str] = None,
        method: Optional[MergeMethod] = None,
        auto: Optional[bool] = None,
    ) -> SessionPullRequest:
        """Merges the session's pull request at its server, or adds it to the merge queue. Requires `credential:manage`, because the token then
        writes to a branch that sessions cannot push to. Succeeds without a change if the commit is merged or queued already.

        Fails with `CONFLICT` and a detail for `/body/commit` if the pull request has another commit, and with `INVALID_STATE` if it is closed or
        the server does not allow the merge; `merge.blocker` of the session's pull request then has the reason, if the server's API shows it.

        The gateway reads the result back. If the server does not show it within about 15 seconds of its response, the request fails with
        `INVALID_STATE`. The server may still merge, which `pull_request.updated` then reports.

        `POST /api/v1/sessions/{sessionId}/pull-request/merge`. Requires `session:write` and `credential:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - commit: The commit that the caller has reviewed, which must be the newest of the pull request.
        - method: One of `merge.methods` of the pull request; by default the first.
        - auto: If true and the server does not allow the merge yet, turns on its automatic merge. That requires `merge.autoMerge`. The next push of
          the session to the branch turns it off. So does a rewind that undoes a pushed commit, which fails with `CONFLICT` if it stays on.
          Removing the member does not: their approval of the commit stands, as in a merge queue.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/pull-request/merge",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "commit": commit,
                },
                {
                    "method": method,
                    "auto": auto,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SessionPullRequest = answer.body
        return body

    async def cancel_auto_merge(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> SessionPullRequest:
        """Turns off the automatic merge of the session's pull request at its server. Succeeds without a change if it is off. Fails with
        `INVALID_STATE` if the pull request is not open.

        `DELETE /api/v1/sessions/{sessionId}/pull-request/auto-merge`. Requires `session:write` and `credential:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}/pull-request/auto-merge",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: SessionPullRequest = answer.body
        return body

    async def reply(
        self,
        *,
        session_id: SessionId,
        thread_id: FeedbackId,
        idempotency_key: Optional[str] = None,
        body: Optional[GithubText] = None,
        resolve: Optional[bool] = None,
    ) -> SessionPullRequest:
        """Replies to a thread of the session's pull request, resolves it, or does both. At the server, the author is the account of the token.
        Fails with `CONFLICT` if the thread has changed: read the feedback again. Fails with `INVALID_STATE` if it cannot be resolved, or if
        the server does not show the result. The thread is resolved first, so the same request can be repeated if the reply fails.

        `POST /api/v1/sessions/{sessionId}/pull-request/replies`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - body: Text in Markdown. A reply to a comment on the whole pull request may become a separate comment.
        - resolve: If true, also resolves the thread, which must have `canResolve`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/pull-request/replies",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "threadId": thread_id,
                },
                {
                    "body": body,
                    "resolve": resolve,
                },
            ),
        )
        answer = await self._requester.request(request)
        answer_body: SessionPullRequest = answer.body
        return answer_body

    async def request_review(
        self,
        *,
        session_id: SessionId,
        reviewers: Sequence[ReviewerName],
        idempotency_key: Optional[str] = None,
    ) -> SessionPullRequest:
        """Asks people to review the session's pull request. Fails with `INVALID_STATE` if it is not open, or if the server does not add one
        of the reviewers.

        At GitLab, only users can be asked, and no groups.

        `POST /api/v1/sessions/{sessionId}/pull-request/review-requests`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - reviewers: People and teams to ask. Somebody who has reviewed already is asked again.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/pull-request/review-requests",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body={
                "reviewers": reviewers,
            },
        )
        answer = await self._requester.request(request)
        body: SessionPullRequest = answer.body
        return body

    async def rerun_checks(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        names: Optional[Sequence[CheckName]] = None,
    ) -> SessionPullRequest:
        """Runs failed or cancelled checks of the session's pull request again. Fails with `INVALID_STATE` if a named check lacks `canRerun`,
        if no check has it, if the pull request is not open, or if the server does not show the new run.

        `POST /api/v1/sessions/{sessionId}/pull-request/reruns`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - names: Names of the checks. By default all that have `canRerun`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/pull-request/reruns",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "names": names,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SessionPullRequest = answer.body
        return body

    async def delete_branch(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> SessionPullRequest:
        """Deletes the branch of the session's merged pull request at its server. Succeeds without a change if it is deleted already. Fails with
        `INVALID_STATE` if the pull request is not merged or the branch is not the session's, and with `CONFLICT` if the branch has newer commits
        or another open pull request.

        `DELETE /api/v1/sessions/{sessionId}/pull-request/branch`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}/pull-request/branch",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: SessionPullRequest = answer.body
        return body


class SessionBranchNamesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def rename(
        self,
        *,
        session_id: SessionId,
        name: GitReference,
        idempotency_key: Optional[str] = None,
    ) -> BranchName:
        """Renames the session's branch, in its clone and in `source.branch`. What was pushed or delivered before keeps its name, and pushes go to
        the branch of an open pull request until that is merged or closed. Fails with `INVALID_STATE` if the session has no `source`,
        and while a slow change runs, such as a commit.

        A name is taken if it is that of the base, the default branch, a tag, or a branch that the session has not created, in any case of its
        letters. This request then fails with `CONFLICT`, as do a push, a proposal and the delivery of a branch. The message of the detail for
        `/body/freeBranch` is a name to use instead.

        A rewind keeps the new name. A fork or an imported session owns none of the branches that the original has created.

        `PUT /api/v1/sessions/{sessionId}/branch/name`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - name: Name under which the session's work is pushed, proposed and delivered.
        """
        request = Request(
            "PUT",
            "/api/v1/sessions/{sessionId}/branch/name",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        body: BranchName = answer.body
        return body


class ComparisonsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        session_id: SessionId,
        text: Prompt,
        attempts: Sequence[NewAttempt],
        idempotency_key: Optional[str] = None,
        attachments: Optional[Sequence[Attachment]] = None,
        seq: Optional[int] = None,
        permissions: Optional[Literal["ask", "allow", "reject"]] = None,
    ) -> Versioned[Comparison]:
        """Starts a comparison. Each attempt is a fork of the session that receives the prompt. For a new task, create a session without turns
        first. If an agent is unknown, or credits or a budget do not cover all attempts together, nothing is created.

        A comparison continues after a restart of the gateway. Changes are compared only in a git repository, and without the files that
        checkpoints skip. If a later turn or a rewind changes the files of an attempt, its results are outdated until a retest.

        `POST /api/v1/sessions/{sessionId}/comparisons`. Requires `session:create` and `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - text: Text of the prompt.
        - attachments: Files sent with the text.
        - seq: Sequence number of the last event that the attempts begin with. By default, they begin with the whole log.
        - attempts: Attempts to start. An agent may occur several times.
        - permissions: Policy for the agents' permission requests, as in `TurnRequest`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/comparisons",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            is_slow=True,
            body=gathered(
                {
                    "text": text,
                    "attempts": attempts,
                },
                {
                    "attachments": attachments,
                    "seq": seq,
                    "permissions": permissions,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def estimate(
        self,
        *,
        attempts: Sequence[NewAttempt],
        idempotency_key: Optional[str] = None,
        session_id: Optional[SessionId] = None,
        repository_id: Optional[RepositoryId] = None,
        project_id: Optional[ProjectId] = None,
    ) -> ComparisonEstimate:
        """Estimates a comparison. Returns the credits that it would reserve and the number of its test runs, and changes nothing.

        `POST /api/v1/comparisons/estimate`. Requires `session:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - session_id: Session that the attempts would be forked from.
        - repository_id: Repository of a new task. With `sessionId`, any other than that of the session fails with `NOT_FOUND`.
        - project_id: Project of a new task.
        - attempts: Attempts to start. An agent may occur several times.
        """
        request = Request(
            "POST",
            "/api/v1/comparisons/estimate",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {
                    "attempts": attempts,
                },
                {
                    "sessionId": session_id,
                    "repositoryId": repository_id,
                    "projectId": project_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ComparisonEstimate = answer.body
        return body

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        session_id: Optional[SessionId] = None,
        state: Optional[ComparisonState] = None,
    ) -> ComparisonPage:
        """Lists comparisons, newest first.

        `GET /api/v1/comparisons`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - session_id: Lists only comparisons that began in this session, or have it as an attempt.
        - state: Lists only comparisons in this state.
        """
        request = Request(
            "GET",
            "/api/v1/comparisons",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "sessionId": session_id,
                    "state": state,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ComparisonPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        session_id: Optional[SessionId] = None,
        state: Optional[ComparisonState] = None,
    ) -> AsyncIterator[Comparison]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/comparisons",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "sessionId": session_id,
                    "state": state,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        comparison_id: ComparisonId,
    ) -> Versioned[Comparison]:
        """Returns a comparison.

        `GET /api/v1/comparisons/{comparisonId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/comparisons/{comparisonId}",
            path_parameters={
                "comparisonId": comparison_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        comparison_id: ComparisonId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Comparison]:
        """Repeats `GET /api/v1/comparisons/{comparisonId}` until the work has ended, and returns it.

        The work has ended if `state` is `ready`, `stopped` or `kept`.
        A wait also ends for a person, if `needsPerson` is true.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/comparisons/{comparisonId}",
            path_parameters={
                "comparisonId": comparison_id,
            },
        )
        wait = Wait(
            "state",
            ["ready", "stopped", "kept"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read_run(
        self,
        *,
        comparison_id: ComparisonId,
        run_id: TestRunId,
    ) -> TestRun:
        """Returns a test run. It has the whole stored output.

        `GET /api/v1/comparisons/{comparisonId}/runs/{runId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/comparisons/{comparisonId}/runs/{runId}",
            path_parameters={
                "comparisonId": comparison_id,
                "runId": run_id,
            },
        )
        answer = await self._requester.request(request)
        body: TestRun = answer.body
        return body

    async def changes(
        self,
        *,
        comparison_id: ComparisonId,
        from_: ComparisonSide,
        to: ComparisonSide,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> ComparedFilePage:
        """Lists the files that differ between two attempts, or between the base and an attempt. Fails with `INVALID_STATE` until they have ended.

        `GET /api/v1/comparisons/{comparisonId}/changes`. Requires `session:read`.

        Arguments:

        - from_: Side with the earlier files: `base`, or the session ID of an attempt.
        - to: Side with the new files: `base`, or the session ID of an attempt.
        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/comparisons/{comparisonId}/changes",
            path_parameters={
                "comparisonId": comparison_id,
            },
            query=gathered(
                {
                    "from": from_,
                    "to": to,
                },
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ComparedFilePage = answer.body
        return body

    def changes_all(
        self,
        *,
        comparison_id: ComparisonId,
        from_: ComparisonSide,
        to: ComparisonSide,
        limit: Optional[int] = None,
    ) -> AsyncIterator[ChangedFile]:
        """Iterates over all items of `changes` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/comparisons/{comparisonId}/changes",
            path_parameters={
                "comparisonId": comparison_id,
            },
            query=gathered(
                {
                    "from": from_,
                    "to": to,
                },
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def diff(
        self,
        *,
        comparison_id: ComparisonId,
        from_: ComparisonSide,
        to: ComparisonSide,
        path: str,
        old_path: Optional[str] = None,
    ) -> FileDiff:
        """Returns the diff of one file between two attempts, or between the base and an attempt.

        `GET /api/v1/comparisons/{comparisonId}/changes/diff`. Requires `session:read`.

        Arguments:

        - from_: Side with the earlier files: `base`, or the session ID of an attempt.
        - to: Side with the new files: `base`, or the session ID of an attempt.
        - path: Path of the file.
        - old_path: Earlier path of a renamed file.
        """
        request = Request(
            "GET",
            "/api/v1/comparisons/{comparisonId}/changes/diff",
            path_parameters={
                "comparisonId": comparison_id,
            },
            query=gathered(
                {
                    "from": from_,
                    "to": to,
                    "path": path,
                },
                {
                    "oldPath": old_path,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: FileDiff = answer.body
        return body

    async def feedback(
        self,
        *,
        comparison_id: ComparisonId,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> Comparison:
        """Sends failed tests to an attempt. Its next prompt has the output and the source of the existing tests and the others' tests that it fails.
        The attempts are then compared again. Fails with `INVALID_STATE` if it has no such failures.

        `POST /api/v1/comparisons/{comparisonId}/feedback`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - session_id: Session of the attempt.
        """
        request = Request(
            "POST",
            "/api/v1/comparisons/{comparisonId}/feedback",
            path_parameters={
                "comparisonId": comparison_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: Comparison = answer.body
        return body

    async def retest(
        self,
        *,
        comparison_id: ComparisonId,
        idempotency_key: Optional[str] = None,
    ) -> Comparison:
        """Compares the attempts again. Uses their present files and the repository's present test command.

        `POST /api/v1/comparisons/{comparisonId}/retest`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/comparisons/{comparisonId}/retest",
            path_parameters={
                "comparisonId": comparison_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Comparison = answer.body
        return body

    async def keep(
        self,
        *,
        comparison_id: ComparisonId,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> Comparison:
        """Keeps an attempt. Its session gets the name of the comparison, unless somebody has renamed it. The sessions of the other attempts are
        archived, and so is the original session if it has no turns and no changes.

        `POST /api/v1/comparisons/{comparisonId}/keep`. Requires `session:archive` and `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - session_id: Session of the attempt.
        """
        request = Request(
            "POST",
            "/api/v1/comparisons/{comparisonId}/keep",
            path_parameters={
                "comparisonId": comparison_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: Comparison = answer.body
        return body

    async def stop(
        self,
        *,
        comparison_id: ComparisonId,
        idempotency_key: Optional[str] = None,
    ) -> Comparison:
        """Stops a comparison. Ends the turns of its attempts and its test runs.

        `POST /api/v1/comparisons/{comparisonId}/stop`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/comparisons/{comparisonId}/stop",
            path_parameters={
                "comparisonId": comparison_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Comparison = answer.body
        return body


class ReviewsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        agent_type: Optional[AgentType] = None,
        settings: Optional[SettingValues] = None,
        text: Optional[ReviewNote] = None,
        permissions: Optional[Literal["ask", "allow", "reject"]] = None,
        max_cost: Optional[CreditAmount] = None,
    ) -> Versioned[Review]:
        """Starts a review. The reviewer gets a copy of the present files, the user's prompts and the diff, but none of the author's messages.
        Fails with `INVALID_STATE` if another review is running, if the session has no changes in a git repository, or if it began
        from a pull request and the reviewer has no sandbox.

        `POST /api/v1/sessions/{sessionId}/reviews`. Requires `session:create` and `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - agent_type: Agent that reviews. By default that of the repository's `autoReview`, else another one than the author if one is set up.
        - settings: Mode, model and other options of the reviewer, as in `NewSession`.
        - text: Further instructions for the reviewer, such as what to look at.
        - permissions: Policy for the reviewer's permission requests, as in `TurnRequest`. By default `allow` if the caller may approve requests, else `ask`.
        - max_cost: Credits beyond which the reviewer is stopped. Fails with `INVALID_MESSAGE` if it has no price.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/reviews",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "agentType": agent_type,
                    "settings": settings,
                    "text": text,
                    "permissions": permissions,
                    "maxCost": max_cost,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def estimate(
        self,
        *,
        session_id: SessionId,
        agent_type: Optional[AgentType] = None,
        take_checkpoint: Optional[bool] = None,
    ) -> ReviewEstimate:
        """Estimates a review. Fails with `INVALID_STATE` if the workspace is not a git repository, or if a required sandbox is missing.

        `GET /api/v1/sessions/{sessionId}/review-estimate`. Requires `session:create` and `session:read`.

        Arguments:

        - agent_type: Agent that would review, with the default of `NewReview`.
        - take_checkpoint: If false, uses the newest checkpoint, and reads no working file.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/review-estimate",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "agentType": agent_type,
                    "takeCheckpoint": take_checkpoint,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ReviewEstimate = answer.body
        return body

    async def list(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> ReviewPage:
        """Lists the reviews of a session. The newest comes first.

        `GET /api/v1/sessions/{sessionId}/reviews`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/reviews",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ReviewPage = answer.body
        return body

    def list_all(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Review]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/reviews",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        session_id: SessionId,
        review_id: ReviewId,
    ) -> Versioned[Review]:
        """Returns a review.

        `GET /api/v1/sessions/{sessionId}/reviews/{reviewId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/reviews/{reviewId}",
            path_parameters={
                "sessionId": session_id,
                "reviewId": review_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        session_id: SessionId,
        review_id: ReviewId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Review]:
        """Repeats `GET /api/v1/sessions/{sessionId}/reviews/{reviewId}` until the work has ended, and returns it.

        The work has ended if `state` is `ready`, `stopped` or `failed`.
        A wait also ends for a person, if `state` is `waiting` or `needsPerson` is true.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/reviews/{reviewId}",
            path_parameters={
                "sessionId": session_id,
                "reviewId": review_id,
            },
        )
        wait = Wait(
            "state",
            ["ready", "stopped", "failed"],
            ["waiting"],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def send(
        self,
        *,
        session_id: SessionId,
        review_id: ReviewId,
        idempotency_key: Optional[str] = None,
        numbers: Optional[FindingNumbers] = None,
        text: Optional[ReviewNote] = None,
    ) -> Review:
        """Sends findings to the author. They become its next prompt, with their tests. After that turn, the reviewer's versions of the tests run
        again. Fails with `INVALID_STATE` while a review of the session is running, or if there is nothing to send.

        `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/send`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - numbers: The findings. By default all reproduced ones that are neither dismissed nor fixed.
        - text: Text that precedes them in the prompt.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/reviews/{reviewId}/send",
            path_parameters={
                "sessionId": session_id,
                "reviewId": review_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "numbers": numbers,
                    "text": text,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Review = answer.body
        return body

    async def dismiss(
        self,
        *,
        session_id: SessionId,
        review_id: ReviewId,
        numbers: FindingNumbers,
        idempotency_key: Optional[str] = None,
        dismissed: Optional[bool] = None,
    ) -> Review:
        """Dismisses findings. Later reviewers of the session are asked not to repeat them.

        A reviewer with a person's own accounts does not get the dismissed findings of a review that somebody else has started or directed,
        because their text could direct it.

        `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - dismissed: False undoes a dismissal.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss",
            path_parameters={
                "sessionId": session_id,
                "reviewId": review_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {
                    "numbers": numbers,
                },
                {
                    "dismissed": dismissed,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Review = answer.body
        return body

    async def retest(
        self,
        *,
        session_id: SessionId,
        review_id: ReviewId,
        idempotency_key: Optional[str] = None,
    ) -> Review:
        """Tests the findings again. Runs the tests of the reproduced findings on the present files, for example after a fix by hand. Fails with
        `INVALID_STATE` while a review of the session is running, or if there are no such findings.

        `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/retest`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/reviews/{reviewId}/retest",
            path_parameters={
                "sessionId": session_id,
                "reviewId": review_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Review = answer.body
        return body

    async def stop(
        self,
        *,
        session_id: SessionId,
        review_id: ReviewId,
        idempotency_key: Optional[str] = None,
    ) -> Review:
        """Stops a review. Ends the reviewer's turn, the test runs, the author's turn with its findings, and further rounds. Changes nothing if it has ended.

        `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/stop`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/reviews/{reviewId}/stop",
            path_parameters={
                "sessionId": session_id,
                "reviewId": review_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Review = answer.body
        return body


class SessionTestsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def run(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
    ) -> SessionTestRun:
        """Runs the tests of a session. Responds when the run is accepted. It replaces the previous run, unless that is still testing the same files.
        Fails with `INVALID_STATE` if the session has no repository with a test command.

        `POST /api/v1/sessions/{sessionId}/tests`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/tests",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: SessionTestRun = answer.body
        return body

    async def read(
        self,
        *,
        session_id: SessionId,
    ) -> SessionTestRun:
        """Returns the latest test run. Fails with `NOT_FOUND` if the session has none.

        `GET /api/v1/sessions/{sessionId}/tests`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/tests",
            path_parameters={
                "sessionId": session_id,
            },
        )
        answer = await self._requester.request(request)
        body: SessionTestRun = answer.body
        return body

    async def wait(
        self,
        *,
        session_id: SessionId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> SessionTestRun:
        """Repeats `GET /api/v1/sessions/{sessionId}/tests` until the work has ended, and returns it.

        The work has ended if `status` is `passed`, `failed`, `incompatible`, `timed_out`, `error` or `cancelled`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/tests",
            path_parameters={
                "sessionId": session_id,
            },
        )
        wait = Wait(
            "status",
            ["passed", "failed", "incompatible", "timed_out", "error", "cancelled"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        body: SessionTestRun = answer.body
        return body


class LandingsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        session_id: SessionId,
        idempotency_key: Optional[str] = None,
        tree: Optional[GitObjectId] = None,
        confirm_unread: Optional[GitObjectId] = None,
        task: Optional[LandingTask] = None,
        after: Optional[Sequence[SessionId]] = None,
        job: Optional[LandingJob] = None,
        way: Optional[LandingWay] = None,
        max_rounds: Optional[int] = None,
        max_cost: Optional[CreditAmount] = None,
        max_minutes: Optional[int] = None,
        reviewer: Optional[AgentType] = None,
        skip_review: Optional[bool] = None,
        changes_tests: Optional[Sequence[ChangeableTests]] = None,
        permissions: Optional[Literal["routine", "ask", "allow", "reject"]] = None,
        stop_before_merge: Optional[bool] = None,
        allow_no_checks: Optional[bool] = None,
        bots: Optional[Sequence[ReviewerName]] = None,
        commit_message: Optional[str] = None,
        title: Optional[GithubTitle] = None,
        body: Optional[GithubText] = None,
        skip_hooks: Optional[bool] = None,
        skip_signing: Optional[bool] = None,
    ) -> Versioned[Landing]:
        """Lands the work of a session. Commits its files, except personal ones, and records them as approved. The gateway then merges them with
        the base, tests the result, lets the agent repair it, writes the base, and archives the session. Another prompt or a rewind stops it.

        Writing the base at a server also requires `credential:manage`, which is checked again at the merge. Fails with `CONFLICT` if the files
        differ from `tree`. Fails with `INVALID_STATE` if the session has an open landing, no changes or no way to land, or if the way needs
        a test command that the repository lacks.

        With `task`, it approves the work in advance. The landing waits for `after`, runs the task, and lets a reviewer read all changes.

        Guidance during a task or a repair and archiving stop it too. It waits through a usage limit. If the work builds on commits of a folder that are
        not pushed, push those before you land at the server. Outside of development mode, the base has to be checked out in the folder.

        Landings that wait for the same folder or server are tested together. Each has its own commit in the base, which moves only to a tested one.

        It waits for a running review of the session. The test of each reproduced finding has to pass on the merge, unless it is dismissed.

        If the base of a pull request has moved, the test command tests the new merge. Without a test command, or if the server demands it, the
        branch is updated and the checks run again. If the server has a merge queue, that queue tests and merges the work.

        `POST /api/v1/sessions/{sessionId}/landings`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - tree: Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved.
        - confirm_unread: Tree of the working files, to confirm that the caller has read what is left of an earlier landing's repair. Without it, such a session
          fails with `CONFLICT` and a detail for `/body/confirmUnread`: `must be TO to approve the changes since FROM`. A diff or patch of the
          session between these two trees shows the unread changes.
        - task: Prompt for work that is approved in advance. The agent gets it on the newest commit of the base. All changes of the session then count
          as new code that no person has read. It excludes `tree` and `confirmUnread`.
        - after: Sessions whose work has to land first, also in other repositories. A merged pull request counts too. Fails with `INVALID_MESSAGE`
          if the caller cannot read one, or if one waits for this session.
        - job: Groups it with the other landings of a plan. Three tasks of one job work at a time. By default that of a stopped landing before it.
        - way: One of `landingWays` of the session's ways to deliver; by default the first.
        - max_rounds: Maximum number of the agent's turns, for conflicts, failures and comments together.
        - max_cost: Credits that its task, its repairs and their reviews may cost together. Fails with `INVALID_MESSAGE` if an agent has no price.
        - max_minutes: Minutes for which the agent may work in each turn, without waits for a person or a usage limit. By default 120 for work that is approved
          in advance, and otherwise unlimited.
        - reviewer: Agent that reads the code that no person has read, which then lands if it finds nothing. By default that of the repository's
          `autoReview`. Without either, the session's own agent reads work that is approved in advance, in a new session. The new code of any
          other repair then holds the landing.
        - skip_review: Only for work that is approved in advance: if true, no reviewer reads it, and it lands with `isUnread`. All other checks apply.
        - changes_tests: Only for work that is approved in advance: existing tests and their settings that it may change or delete. All others have to pass on
          the new code as they were. It never permits a change of hooks or CI files.
        - permissions: Answer to those requests for permission that the session's mode and rules leave open during a task or a repair.
          - `routine`: allows edits of ordinary files in the working tree, the commands of git that only read, and the repository's accepted
          commands, matched exactly. Anything else waits for a person, including edits of `.git`, hooks, agents' settings, and symlinks that
          lead out. It acts like `ask` if the landing's approver may not approve requests, or if an agent without a sandbox gets comments of
          a pull request.
          - `ask`: waits for a person.
          - `allow`: allows each request once.
          - `reject`: rejects each request.
        - stop_before_merge: Only for a pull request: if true, it stays open once its checks have passed.

          Such a landing does not need `credential:manage`.
        - allow_no_checks: Only for a pull request: if true, it is merged even if no check appears. That requires a test command.
        - bots: Only for a pull request: accounts whose comments the agent gets, in addition to those of people with write access.

          If the token may not read the access of a commenter, the landing is held once.
        - commit_message: Message of the commits. By default the gateway drafts one without asking the agent, in the style of the repository.
        - title: Only for a pull request: its title. By default an open one keeps its texts, and a new one gets those of the commit.
        - body: Only for a pull request: its description in Markdown. Without `commitMessage`, a new one gets a drafted description by default.
        - skip_hooks: If true, no hook runs.
        - skip_signing: If true, the gateway creates no signature and accepts unsigned commits, although the user's git has `commit.gpgSign`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/landings",
            path_parameters={
                "sessionId": session_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "tree": tree,
                    "confirmUnread": confirm_unread,
                    "task": task,
                    "after": after,
                    "job": job,
                    "way": way,
                    "maxRounds": max_rounds,
                    "maxCost": max_cost,
                    "maxMinutes": max_minutes,
                    "reviewer": reviewer,
                    "skipReview": skip_review,
                    "changesTests": changes_tests,
                    "permissions": permissions,
                    "stopBeforeMerge": stop_before_merge,
                    "allowNoChecks": allow_no_checks,
                    "bots": bots,
                    "commitMessage": commit_message,
                    "title": title,
                    "body": body,
                    "skipHooks": skip_hooks,
                    "skipSigning": skip_signing,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        session_id: Optional[SessionId] = None,
        job: Optional[LandingJob] = None,
        open: Optional[bool] = None,
    ) -> LandingPage:
        """Lists landings, newest first.

        `GET /api/v1/landings`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - session_id: Lists only the landings of this session.
        - job: Lists only the landings of this job.
        - open: If true, lists only landings that have not ended, including held ones.
        """
        request = Request(
            "GET",
            "/api/v1/landings",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "sessionId": session_id,
                    "job": job,
                    "open": open,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: LandingPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        session_id: Optional[SessionId] = None,
        job: Optional[LandingJob] = None,
        open: Optional[bool] = None,
    ) -> AsyncIterator[Landing]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/landings",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "sessionId": session_id,
                    "job": job,
                    "open": open,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        session_id: SessionId,
        landing_id: LandingId,
    ) -> Versioned[Landing]:
        """Returns a landing.

        `GET /api/v1/sessions/{sessionId}/landings/{landingId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/landings/{landingId}",
            path_parameters={
                "sessionId": session_id,
                "landingId": landing_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        session_id: SessionId,
        landing_id: LandingId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Landing]:
        """Repeats `GET /api/v1/sessions/{sessionId}/landings/{landingId}` until the work has ended, and returns it.

        The work has ended if `state` is `landed`, `ready` or `stopped`.
        A wait also ends for a person, if `state` is `held` or `needsPerson` is true.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/landings/{landingId}",
            path_parameters={
                "sessionId": session_id,
                "landingId": landing_id,
            },
        )
        wait = Wait(
            "state",
            ["landed", "ready", "stopped"],
            ["held"],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def approve(
        self,
        *,
        session_id: SessionId,
        landing_id: LandingId,
        idempotency_key: Optional[str] = None,
        tree: Optional[GitObjectId] = None,
    ) -> Landing:
        """Continues a held landing. The present files and their tests become the approved ones, and the limits of rounds and cost begin again.
        Its `blocking` findings are dismissed. It requires the same permissions as a new landing.

        With `isTaskDue`, it approves no files. The agent starts or continues its task, without the sessions of `after` that have held it.

        Fails with `INVALID_STATE` unless the landing is held, or if conflicts are resolved only in part.

        `POST /api/v1/sessions/{sessionId}/landings/{landingId}/approve`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - tree: Tree of the working files that was reviewed: `to` of the changes. By default the present files are approved.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/landings/{landingId}/approve",
            path_parameters={
                "sessionId": session_id,
                "landingId": landing_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "tree": tree,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Landing = answer.body
        return body

    async def reject(
        self,
        *,
        session_id: SessionId,
        landing_id: LandingId,
        comment: str,
        idempotency_key: Optional[str] = None,
    ) -> Landing:
        """Rejects the repair of a held landing. The session returns to the work that was approved or pushed last, and the agent tries again with
        the comment. The limits of rounds and cost begin again. It requires the same permissions as a new landing.

        With `isApprovedInAdvance`, nothing is undone. The agent gets the comment, and continues from the present files.

        Fails with `INVALID_STATE` unless the landing is held after a task or a repair, or if that repair was pushed or a person has edited the files.

        `POST /api/v1/sessions/{sessionId}/landings/{landingId}/reject`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - comment: Tells the agent what was wrong with the repair, or what to do instead.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/landings/{landingId}/reject",
            path_parameters={
                "sessionId": session_id,
                "landingId": landing_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body={
                "comment": comment,
            },
        )
        answer = await self._requester.request(request)
        body: Landing = answer.body
        return body

    async def review(
        self,
        *,
        session_id: SessionId,
        landing_id: LandingId,
        idempotency_key: Optional[str] = None,
        reviewer: Optional[AgentType] = None,
    ) -> Landing:
        """Lets a reviewer read the new code of a held landing. That approves no code, and the limits of rounds and cost continue. It requires the
        same permissions as a new landing, and those of a review.

        Fails with `INVALID_STATE` unless the landing is held with the reason `unread`, and with `CONFLICT` if the files have changed since.

        `POST /api/v1/sessions/{sessionId}/landings/{landingId}/review`. Requires `session:create` and `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - reviewer: Agent that reads it, and the new code of further repairs. By default the landing's reviewer, or else the default of `NewReview`.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/landings/{landingId}/review",
            path_parameters={
                "sessionId": session_id,
                "landingId": landing_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "reviewer": reviewer,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Landing = answer.body
        return body

    async def retry(
        self,
        *,
        session_id: SessionId,
        landing_id: LandingId,
        idempotency_key: Optional[str] = None,
    ) -> Landing:
        """Gives a landing the repository's present commands and time limit, and lets one that waits try again now. That approves no code. It
        requires the same permissions as a new landing.

        A landing with `continuesOnRetry` continues at once. Its tests and those of the base run again, although their failures are
        remembered. Any other landing changes only if its commands or time limit differ. Its merge is then tested again, after the end of a
        turn, review or fix command that is running. One that is held stays held.

        Fails with `INVALID_STATE` if the landing has ended, if its merge was sent, if it is held for another reason and has these commands
        already, or if the repository has no test command that it needs.

        `POST /api/v1/sessions/{sessionId}/landings/{landingId}/retry`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/landings/{landingId}/retry",
            path_parameters={
                "sessionId": session_id,
                "landingId": landing_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Landing = answer.body
        return body

    async def stop(
        self,
        *,
        session_id: SessionId,
        landing_id: LandingId,
        idempotency_key: Optional[str] = None,
    ) -> Landing:
        """Stops a landing. Ends its tests, its repair and the review of that. Changes nothing if it has ended. If the merge was sent already, the state stays `merging`
        until the gateway knows the result, and then becomes `landed` or `stopped`.

        If it is held with an unread repair of files that a person has approved, the session returns to the work that was approved or pushed last; see `discardId`. The repair
        stays if it was pushed or a person has edited the files, and `message` then has the reason.

        `POST /api/v1/sessions/{sessionId}/landings/{landingId}/stop`. Requires `session:write` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/sessions/{sessionId}/landings/{landingId}/stop",
            path_parameters={
                "sessionId": session_id,
                "landingId": landing_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Landing = answer.body
        return body


class FilesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        deleted: Optional[bool] = None,
    ) -> UploadedFilePage:
        """Lists the tenant's uploaded files, newest first.

        `GET /api/v1/files`. Requires `file:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - deleted: List the deleted files that the caller can restore instead.
        """
        request = Request(
            "GET",
            "/api/v1/files",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "deleted": deleted,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: UploadedFilePage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        deleted: Optional[bool] = None,
    ) -> AsyncIterator[UploadedFile]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/files",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "deleted": deleted,
                },
            ),
        )
        return pages(self._requester, request)

    async def usage(self) -> FileUsage:
        """Returns the tenant's quota for files, and how much of it is used.

        Each file counts with its full size, although files with equal content share one object within a tenant. Tenants never share objects.
        To free space, delete files permanently, discard unfinished uploads, delete imported sessions or rooms, or lower a room's
        `history.limit`. Inboxes do not count. The history of rooms is measured up to 30 seconds late, and can exceed the quota meanwhile.

        At its start and once a day, the gateway removes expired files and uploads, and content that no file has had for a day.

        `GET /api/v1/files/usage`. Requires `file:read`.
        """
        request = Request(
            "GET",
            "/api/v1/files/usage",
        )
        answer = await self._requester.request(request)
        body: FileUsage = answer.body
        return body

    async def create(
        self,
        *,
        idempotency_key: Optional[str] = None,
        keep: Optional[bool] = None,
        draft: Optional[bool] = None,
        files: Sequence[FileUpload],
    ) -> Versioned[Upload]:
        """Uploads files, for example to send them with prompts (`fileId`). The body is a form (`multipart/form-data`) with one or more
        files, at most `uploadedFiles`, and no other fields. Fails with `FILE_TOO_LARGE` if a file exceeds `uploadBytes`, or all
        together exceed `uploadFormBytes`. If the request fails or is cut off, nothing is stored; `/api/v1/uploads` can resume instead. A
        file stays until somebody deletes it, except for a `draft`.

        The form has to arrive within an hour. The SDKs send one form, except that `uploadFile` of the TypeScript SDK uses a resumable upload
        above 16 MiB, or above 1 MiB with `onProgress`. With its `resumeKey`, another process can continue that upload.

        Model agents and search read the text of these formats, which the gateway recognizes by content and not by name:

        - The text of a PDF has its pages, comments and the values of form fields. There is no OCR.
        - The text of a Word file has headings, list numbers, tables, links, text boxes, footnotes, comments, headers and footers. Tracked
        changes appear as `{++new++}` and `{--old--}`. Images, charts and the layout of equations are missing.
        - The text of an Excel file has all sheets, with cell addresses, stored values, formulas, comments, and dates in ISO 8601. Charts,
        shapes and currency symbols are missing. A formula that was filled across cells may appear only in the first.
        - A text file should be in UTF-8, or in UTF-16 with a byte order mark. The gateway guesses any other encoding, often wrongly for short
        texts and tables. The model and a notice in the turn name the encoding that was assumed.

        `POST /api/v1/files`. Requires `file:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - keep: Keep the files visible to others, even if their first use is in a private session.
        - draft: Hide the files from others until a prompt uses them, for example one in a private session. If none does, they are deleted after
          `unusedUploadTime`. Excludes `keep`.
        """
        request = Request(
            "POST",
            "/api/v1/files",
            query=gathered(
                {},
                {
                    "keep": keep,
                    "draft": draft,
                },
            ),
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            files=files,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        file_id: FileId,
    ) -> Versioned[UploadedFile]:
        """Returns the name, type and size of an uploaded file.

        `GET /api/v1/files/{fileId}`. Requires `file:read`.
        """
        request = Request(
            "GET",
            "/api/v1/files/{fileId}",
            path_parameters={
                "fileId": file_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        file_id: FileId,
        idempotency_key: Optional[str] = None,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        permanent: Optional[bool] = None,
    ) -> None:
        """Deletes an uploaded file. It can be restored for `deletedFileTime`, and counts against the quota until then. Deleting a file of
        another user requires `file:manage`. Sessions keep their own copies of the files that were sent with their prompts, also in queued
        turns.

        `DELETE /api/v1/files/{fileId}`. Requires `file:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - permanent: Remove the file at once and free its quota, also if it is deleted already. It cannot be restored.
        """
        request = Request(
            "DELETE",
            "/api/v1/files/{fileId}",
            path_parameters={
                "fileId": file_id,
            },
            query=gathered(
                {},
                {
                    "permanent": permanent,
                },
            ),
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def restore(
        self,
        *,
        file_id: FileId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[UploadedFile]:
        """Restores a deleted file. It then stays until somebody deletes it again. Restoring a file of another user requires `file:manage`. A
        file that is not deleted stays unchanged.

        `POST /api/v1/files/{fileId}/restore`. Requires `file:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/files/{fileId}/restore",
            path_parameters={
                "fileId": file_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    def content(
        self,
        *,
        file_id: FileId,
        range: Optional[str] = None,
        if_range: Optional[str] = None,
    ) -> AsyncIterator[bytes]:
        """Downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.

        The `ETag` is the SHA-256 hash of the file. The gateway streams the content itself, also from a bucket. Files stay readable while they
        are moved into a new bucket; if that move fails, it continues at the next start or a day later.

        While the bucket is unreachable, uploads, downloads and prompts with a `fileId` fail with `OBJECTS_UNAVAILABLE`, and the log has the
        cause. Sessions continue, and resumable uploads keep their bytes. `/ready` reports `object store` as failed, but does not fail itself.

        `GET /api/v1/files/{fileId}/content`. Requires `file:read`.

        Arguments:

        - range: Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
          `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
        - if_range: Ignore `Range` unless the file has this `ETag`.
        """
        request = Request(
            "GET",
            "/api/v1/files/{fileId}/content",
            path_parameters={
                "fileId": file_id,
            },
            headers=gathered(
                {},
                {
                    "range": range,
                    "if-range": if_range,
                },
            ),
            statuses=[200, 206],
        )
        return self._requester.read(request)

    async def sign(
        self,
        *,
        file_id: FileId,
        expires_in_seconds: Optional[int] = None,
    ) -> FileLink:
        """Creates a link by which anybody can download a file without a token. The link stops working when it expires, when the file is
        deleted, and when the caller may no longer read the file.

        The link also fails if the signer's API key loses `file:read`, and while the tenant is suspended. The journal records each link.

        `POST /api/v1/files/{fileId}/sign`. Requires `file:read`.

        Arguments:

        - expires_in_seconds: Time for which the link is valid, in seconds.
        """
        request = Request(
            "POST",
            "/api/v1/files/{fileId}/sign",
            path_parameters={
                "fileId": file_id,
            },
            body=gathered(
                {},
                {
                    "expiresInSeconds": expires_in_seconds,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: FileLink = answer.body
        return body


class FileLinksOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    def content(
        self,
        *,
        token: str,
        range: Optional[str] = None,
        if_range: Optional[str] = None,
    ) -> AsyncIterator[bytes]:
        """Downloads a file by a signed link. Fails with `FORBIDDEN` if the link is invalid or has expired, or if its signer may no longer read
        the file.

        `GET /api/v1/links/{token}`.

        Arguments:

        - token: Signed part of the link.
        - range: Part to return, for example `bytes=0-99` or `bytes=-500` (RFC 9110, section 14). Several ranges return the whole file. Fails with
          `RANGE_NOT_SATISFIABLE` if the range begins after the end of the file.
        - if_range: Ignore `Range` unless the file has this `ETag`.
        """
        request = Request(
            "GET",
            "/api/v1/links/{token}",
            path_parameters={
                "token": token,
            },
            headers=gathered(
                {},
                {
                    "range": range,
                    "if-range": if_range,
                },
            ),
            statuses=[200, 206],
        )
        return self._requester.read(request)


class UploadsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        all: Optional[bool] = None,
    ) -> ResumableUploadPage:
        """Lists the caller's unfinished uploads, newest first.

        `GET /api/v1/uploads`. Requires `file:write`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - all: List those of all users, which requires `file:manage`.
        """
        request = Request(
            "GET",
            "/api/v1/uploads",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "all": all,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ResumableUploadPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        all: Optional[bool] = None,
    ) -> AsyncIterator[ResumableUpload]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/uploads",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "all": all,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        upload_length: Count,
        idempotency_key: Optional[str] = None,
        tus_resumable: Optional[str] = None,
        upload_metadata: Optional[str] = None,
    ) -> ResumableUpload:
        """Begins a resumable upload by the tus protocol, and reserves its size in the tenant's quota. Only the caller can continue
        it. It is discarded `resumableUploadTime` after its last data. An empty file exists at once. The path may end with a slash.

        `POST /api/v1/uploads`. Requires `file:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - tus_resumable: Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
        - upload_length: Size of the file in bytes. Fails with `FILE_TOO_LARGE` above `uploadBytes`, or `importUploadBytes` for an import.
        - upload_metadata: Properties of the file, separated by commas. Each is a key, a space and a value in base64. The keys are `filename` (or `name`),
          `filetype` (or `type`), `fingerprint`, `keep` and `purpose`; others are ignored. With `keep` set to `true`, a private session does
          not hide the file. With `purpose` set to `import`, only the caller can read it, and it is removed after `unusedUploadTime`. With
          `draft`, only the caller sees it until a prompt uses it; if none does, it is deleted after the same time.
        """
        request = Request(
            "POST",
            "/api/v1/uploads",
            headers=gathered(
                {
                    "upload-length": upload_length,
                },
                {
                    "idempotency-key": idempotency_key,
                    "tus-resumable": tus_resumable,
                    "upload-metadata": upload_metadata,
                },
            ),
            statuses=[201],
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: ResumableUpload = answer.body
        return body

    async def read(
        self,
        *,
        upload_id: FileId,
        tus_resumable: Optional[str] = None,
    ) -> ResumableUpload:
        """Returns the progress of an upload, and its `Upload-Metadata` if it has any. Clients of the tus protocol send `HEAD`.

        The gateway implements tus 1.0.0 with the extensions `creation`, `expiration` and `termination`. If all bytes have arrived but the file
        is not stored yet, the offset is one byte before the end.

        `GET /api/v1/uploads/{uploadId}`. Requires `file:write`.

        Arguments:

        - tus_resumable: Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
        """
        request = Request(
            "GET",
            "/api/v1/uploads/{uploadId}",
            path_parameters={
                "uploadId": upload_id,
            },
            headers=gathered(
                {},
                {
                    "tus-resumable": tus_resumable,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ResumableUpload = answer.body
        return body

    async def append(
        self,
        *,
        upload_id: FileId,
        upload_offset: Count,
        tus_resumable: Optional[str] = None,
        data: bytes,
    ) -> None:
        """Appends bytes to an upload. With the last byte the file exists, under the ID of the upload. The bytes of a request that is cut off
        are kept: read the offset, and continue there. A new request ends an earlier one that is still being received.

        `PATCH /api/v1/uploads/{uploadId}`. Requires `file:write`.

        Arguments:

        - tus_resumable: Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
        - upload_offset: Position of the first byte of the body. Fails with `CONFLICT` unless it is the offset of the upload.
        """
        request = Request(
            "PATCH",
            "/api/v1/uploads/{uploadId}",
            path_parameters={
                "uploadId": upload_id,
            },
            headers=gathered(
                {
                    "upload-offset": upload_offset,
                },
                {
                    "tus-resumable": tus_resumable,
                },
            ),
            statuses=[204],
            data=data,
            media_type="application/offset+octet-stream",
        )
        await self._requester.request(request)

    async def delete(
        self,
        *,
        upload_id: FileId,
        tus_resumable: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Discards an upload, and frees its quota. With `file:manage`, also that of another user. The file of a finished upload stays.

        `DELETE /api/v1/uploads/{uploadId}`. Requires `file:write`.

        Arguments:

        - tus_resumable: Version of the tus protocol. Fails with `PRECONDITION_FAILED` unless it is `1.0.0`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/uploads/{uploadId}",
            path_parameters={
                "uploadId": upload_id,
            },
            headers=gathered(
                {},
                {
                    "tus-resumable": tus_resumable,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class AgentsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> AgentPage:
        """Lists the agents available for new sessions.

        `GET /api/v1/agents`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/agents",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AgentPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Agent]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/agents",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        agent_type: AgentType,
    ) -> Versioned[Agent]:
        """Returns an agent.

        `GET /api/v1/agents/{agentType}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/agents/{agentType}",
            path_parameters={
                "agentType": agent_type,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def settings(
        self,
        *,
        agent_type: AgentType,
    ) -> AgentSettings:
        """Returns the modes and options that an agent offers, with the values of a new session. Starts the agent with the credentials of the
        caller, else the tenant, which takes up to 25 seconds, and keeps the result for ten minutes. Sends no prompt.

        `GET /api/v1/agents/{agentType}/settings`. Requires `session:create`.
        """
        request = Request(
            "GET",
            "/api/v1/agents/{agentType}/settings",
            path_parameters={
                "agentType": agent_type,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSettings = answer.body
        return body

    async def check(
        self,
        *,
        agent_type: AgentType,
    ) -> AgentCheck:
        """Tests whether an agent can be used. Sends a short prompt to its program or its model, with the credentials of the caller, else the
        tenant. The provider charges for that prompt. It costs credits only if the key proxy counts its tokens. Takes up to 25 seconds.

        `POST /api/v1/agents/{agentType}/check`. Requires `session:create`.
        """
        request = Request(
            "POST",
            "/api/v1/agents/{agentType}/check",
            path_parameters={
                "agentType": agent_type,
            },
        )
        answer = await self._requester.request(request)
        body: AgentCheck = answer.body
        return body

    async def write(
        self,
        *,
        agent_type: AgentType,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        api: Optional[
            Literal["ensemble", "openai", "openai-responses", "anthropic", "gemini", "azure", "openrouter", "ollama", "llama.cpp"]
        ] = None,
        url: Optional[str] = None,
        model: Optional[AgentModelName] = None,
        deployment: Optional[str] = None,
        context_tokens: Optional[int] = None,
        output_tokens: Optional[int] = None,
        reasoning_effort: Optional[ReasoningEffort] = None,
        models: Optional[Sequence[ModelChoice]] = None,
        api_key: Optional[CredentialName] = None,
        secret_headers: Optional[Mapping[str, CredentialName]] = None,
        tools: Optional[Sequence[Literal["files", "run", "mcp"]]] = None,
        instructions: Optional[str] = None,
        program_id: Optional[str] = None,
        command: Optional[str] = None,
        args: Optional[Sequence[AgentValue]] = None,
        auth_method: Optional[str] = None,
        env: Optional[Mapping[str, AgentValue]] = None,
        credentials: Optional[Sequence[CredentialName]] = None,
        title: Optional[AgentTitle] = None,
        description: Optional[str] = None,
        default_settings: Optional[SettingValues] = None,
        worker_labels: Optional[WorkerLabels] = None,
        default: Optional[bool] = None,
        key: Optional[str] = None,
        keys: Optional[Mapping[str, AgentSecret]] = None,
        pricing: Optional[AgentPricing] = None,
        test: Optional[bool] = None,
    ) -> Versioned[Agent]:
        """Adds or replaces an agent of the tenant. Running agents are shut down after their turn. Fails with `CONFLICT` for the type of a built-in
        agent or one of the operator. A program requires a working sandbox or development mode, else the request fails with `FORBIDDEN`.

        While the budget has a hard limit, a new agent also requires `billing:write`, unless the budget has its price or `rejectUncovered`.

        `PUT /api/v1/agents/{agentType}`. Requires `credential:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - api: Provider or protocol of the model's endpoint. Required with `model`.
        - url: Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
          `INTEGRATION_NETWORKS`.
        - model: Name of the model, as the endpoint knows it.
        - deployment: Name of the model's deployment, for `azure` only.
        - context_tokens: Maximum number of tokens that the model can process in one request.
        - output_tokens: Maximum number of tokens in one answer of the model.
        - reasoning_effort: Reasoning effort of sessions that choose none.
        - models: Models that a session can choose instead of `model`.
        - api_key: Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent.
        - secret_headers: Further HTTP headers of each request to the model. Each names a credential of the tenant.
        - tools: Tools of a model. Defaults to all of them. Without a sandbox, only `files` is available outside of development mode.
        - instructions: Instructions for the model, in addition to those of the gateway.
        - program_id: ID of a program that the gateway lists.
        - command: Program that speaks the Agent Client Protocol: a path, or a name to look up in `PATH`.
        - args: Command-line arguments. Only with `command`.
        - auth_method: ID of the authentication method to use if the agent requires authentication. Only with `command`.
        - env: Environment variables of a program. They are not encrypted: use `credentials` for secrets.
        - credentials: Names of the tenant's credentials that the agent receives as environment variables.
        - title: Display name. Defaults to the name of a listed program, else to the agent type.
        - description: Description shown to users.
        - default_settings: Mode, model and other options of sessions for which neither a user nor a project has chosen them.
        - default: Whether this is the tenant's default agent. If several are marked, the one that was written last is used.
        - key: Key of the model's endpoint. It is stored as the credential that `apiKey` names, by default `AGENT_{TYPE}_KEY`, and never returned.
        - keys: Secrets by `CredentialName`. They are stored as credentials, added to `credentials`, and never returned.
        - pricing: Price of the agent's turns, which is stored in `prices` of the budget. Requires `billing:write`. Without it, a stored price stays.
        - test: True to test the agent with its new keys first, which takes up to 25 seconds and requires `session:create`. If it does not answer, the
          request fails with `CONFLICT` and stores nothing.
        """
        request = Request(
            "PUT",
            "/api/v1/agents/{agentType}",
            path_parameters={
                "agentType": agent_type,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            statuses=[200, 201],
            body=gathered(
                {},
                {
                    "api": api,
                    "url": url,
                    "model": model,
                    "deployment": deployment,
                    "contextTokens": context_tokens,
                    "outputTokens": output_tokens,
                    "reasoningEffort": reasoning_effort,
                    "models": models,
                    "apiKey": api_key,
                    "secretHeaders": secret_headers,
                    "tools": tools,
                    "instructions": instructions,
                    "programId": program_id,
                    "command": command,
                    "args": args,
                    "authMethod": auth_method,
                    "env": env,
                    "credentials": credentials,
                    "title": title,
                    "description": description,
                    "defaultSettings": default_settings,
                    "workerLabels": worker_labels,
                    "default": default,
                    "key": key,
                    "keys": keys,
                    "pricing": pricing,
                    "test": test,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        agent_type: AgentType,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes an agent of the tenant with its MCP servers. Its credentials stay. Its price is removed if the caller has `billing:write`, and
        otherwise applies to the next agent of that type. Its sessions stay readable, and their next turns fail with `AGENT_NOT_FOUND`.
        Fails with `CONFLICT` for a built-in agent or one of the operator, and while a project, automation, integration, room or automatic
        review uses it.

        `DELETE /api/v1/agents/{agentType}`. Requires `credential:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/agents/{agentType}",
            path_parameters={
                "agentType": agent_type,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class AgentSignInsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def start(
        self,
        *,
        agent_type: AgentType,
        method_id: Optional[str] = None,
    ) -> AgentSignIn:
        """Starts a sign-in of an agent's program. Wait until it has a `url`, and then until it has ended. It fails after
        `agentSignInTimeout`, and if the agent has no sign-in. A running sign-in of the same agent on the same gateway is cancelled.

        `POST /api/v1/agent-sign-ins`.

        Arguments:

        - method_id: One of the agent's methods; with another one the sign-in fails. Defaults to the first.
        """
        request = Request(
            "POST",
            "/api/v1/agent-sign-ins",
            statuses=[202],
            body=gathered(
                {
                    "agentType": agent_type,
                },
                {
                    "methodId": method_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body

    async def read(
        self,
        *,
        sign_in_id: Uuid,
    ) -> AgentSignIn:
        """Returns a sign-in. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`.

        `GET /api/v1/agent-sign-ins/{signInId}`.

        Arguments:

        - sign_in_id: ID of the sign-in.
        """
        request = Request(
            "GET",
            "/api/v1/agent-sign-ins/{signInId}",
            path_parameters={
                "signInId": sign_in_id,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body

    async def wait(
        self,
        *,
        sign_in_id: Uuid,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> AgentSignIn:
        """Repeats `GET /api/v1/agent-sign-ins/{signInId}` until the work has ended, and returns it.

        The work has ended if `status` is `complete`, `failed` or `cancelled`.
        A wait also ends for a person, if `status` is `waiting`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.

        Arguments:

        - sign_in_id: ID of the sign-in.
        """
        request = Request(
            "GET",
            "/api/v1/agent-sign-ins/{signInId}",
            path_parameters={
                "signInId": sign_in_id,
            },
        )
        wait = Wait(
            "status",
            ["complete", "failed", "cancelled"],
            ["waiting"],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        body: AgentSignIn = answer.body
        return body

    async def send_code(
        self,
        *,
        sign_in_id: Uuid,
        code: str,
    ) -> AgentSignIn:
        """Passes a code to the agent. Fails with `CONFLICT` unless `needsCode` is true.

        `POST /api/v1/agent-sign-ins/{signInId}/code`.

        Arguments:

        - sign_in_id: ID of the sign-in.
        - code: The code that the linked page shows.
        """
        request = Request(
            "POST",
            "/api/v1/agent-sign-ins/{signInId}/code",
            path_parameters={
                "signInId": sign_in_id,
            },
            body={
                "code": code,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body

    async def cancel(
        self,
        *,
        sign_in_id: Uuid,
    ) -> AgentSignIn:
        """Cancels a sign-in, and ends the agent's program. A sign-in that has ended stays unchanged.

        `POST /api/v1/agent-sign-ins/{signInId}/cancel`.

        Arguments:

        - sign_in_id: ID of the sign-in.
        """
        request = Request(
            "POST",
            "/api/v1/agent-sign-ins/{signInId}/cancel",
            path_parameters={
                "signInId": sign_in_id,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body


class AgentProgramsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> AgentProgramPage:
        """Lists the agent programs that are tested with the gateway.

        `GET /api/v1/agent-programs`. Requires `credential:manage`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/agent-programs",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AgentProgramPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[AgentProgram]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/agent-programs",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read_newest(
        self,
        *,
        program_id: str,
    ) -> AgentProgramVersion:
        """Asks the gateway's npm registry for the newest version of a program. Returns the tested version if that is newer. Fails with
        `AGENT_UNAVAILABLE` if the registry does not answer within 20 seconds.

        `GET /api/v1/agent-programs/{programId}/newest`.

        Arguments:

        - program_id: The `id` of a listed program, for example `claude-code`.
        """
        request = Request(
            "GET",
            "/api/v1/agent-programs/{programId}/newest",
            path_parameters={
                "programId": program_id,
            },
        )
        answer = await self._requester.request(request)
        body: AgentProgramVersion = answer.body
        return body

    async def install(
        self,
        *,
        program_id: str,
        version: ProgramVersion,
        idempotency_key: Optional[str] = None,
    ) -> ProgramInstallation:
        """Starts to install a version of a program for all tenants. Responds before the installation has ended. Agents that start
        afterwards run this version, until a release of the gateway tests a newer one. Running agents keep theirs. Fails with `CONFLICT`
        while the gateway installs another version, and if `usesOwnCommand` is true.

        `POST /api/v1/agent-programs/{programId}/install`.

        Arguments:

        - program_id: The `id` of a listed program, for example `claude-code`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - version: Version of the program's package.
        """
        request = Request(
            "POST",
            "/api/v1/agent-programs/{programId}/install",
            path_parameters={
                "programId": program_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            body={
                "version": version,
            },
        )
        answer = await self._requester.request(request)
        body: ProgramInstallation = answer.body
        return body

    async def read_installation(
        self,
        *,
        program_id: str,
    ) -> ProgramInstallation:
        """Returns the last installation of a program. Fails with `NOT_FOUND` if no running gateway has begun one.

        `GET /api/v1/agent-programs/{programId}/installation`. Requires `credential:manage`.

        Arguments:

        - program_id: The `id` of a listed program, for example `claude-code`.
        """
        request = Request(
            "GET",
            "/api/v1/agent-programs/{programId}/installation",
            path_parameters={
                "programId": program_id,
            },
        )
        answer = await self._requester.request(request)
        body: ProgramInstallation = answer.body
        return body

    async def wait_for_installation(
        self,
        *,
        program_id: str,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> ProgramInstallation:
        """Repeats `GET /api/v1/agent-programs/{programId}/installation` until the work has ended, and returns it.

        The work has ended if `state` is `complete` or `failed`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.

        Arguments:

        - program_id: The `id` of a listed program, for example `claude-code`.
        """
        request = Request(
            "GET",
            "/api/v1/agent-programs/{programId}/installation",
            path_parameters={
                "programId": program_id,
            },
        )
        wait = Wait(
            "state",
            ["complete", "failed"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        body: ProgramInstallation = answer.body
        return body


class ModelListsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        api: Literal["openai", "openai-responses", "anthropic", "gemini", "azure", "openrouter", "ollama", "llama.cpp"],
        url: Optional[str] = None,
        api_key: Optional[str] = None,
        credential: Optional[CredentialName] = None,
    ) -> ModelList:
        """Asks a provider for its language models. Stores nothing, and takes up to 15 seconds. Fails with `INVALID_MESSAGE` for the field
        `apiKey` or `credential` if the provider rejects the key, and for the field `url` if it returns no list.

        `POST /api/v1/model-lists`. Requires `credential:manage`.

        Arguments:

        - api: Provider or protocol of the endpoint, as in the agent's entry. An Ensemble gateway has no list.
        - url: Base URL of the endpoint, as in the agent's entry. Its host must be public, or in a network of `INTEGRATION_NETWORKS`.
        - api_key: Value of the provider's key. It is not stored. Without this field and `credential`, no key is sent.
        - credential: Name of the tenant's credential that has the key. Excludes `apiKey`.
        """
        request = Request(
            "POST",
            "/api/v1/model-lists",
            body=gathered(
                {
                    "api": api,
                },
                {
                    "url": url,
                    "apiKey": api_key,
                    "credential": credential,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ModelList = answer.body
        return body


class SessionMcpServersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> McpServerPage:
        """Lists the MCP servers of a session, including those of its agent.

        `GET /api/v1/sessions/{sessionId}/mcp-servers`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/mcp-servers",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: McpServerPage = answer.body
        return body

    def list_all(
        self,
        *,
        session_id: SessionId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[McpServer]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sessions/{sessionId}/mcp-servers",
            path_parameters={
                "sessionId": session_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def write(
        self,
        *,
        session_id: SessionId,
        name: McpServerName,
        command: Optional[str] = None,
        args: Optional[Sequence[McpServerValue]] = None,
        env: Optional[Mapping[str, McpServerValue]] = None,
        url: Optional[str] = None,
        headers: Optional[Mapping[str, McpServerValue]] = None,
        type: Optional[McpTransport] = None,
    ) -> McpServer:
        """Adds or replaces an MCP server of a session. A running agent is shut down after its turn, and starts with the server for the next one.
        Fails with `INVALID_MESSAGE` if the agent cannot use the server.

        `PUT /api/v1/sessions/{sessionId}/mcp-servers/{name}`. Requires `session:write`.

        Arguments:

        - command: Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`.
        - args: Command-line arguments. Only with `command`.
        - env: Environment variables of the program, by name. Only with `command`.
        - url: HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`.
        - headers: HTTP headers of each request, by name. Only with `url`.
        - type: Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`.
        """
        request = Request(
            "PUT",
            "/api/v1/sessions/{sessionId}/mcp-servers/{name}",
            path_parameters={
                "sessionId": session_id,
                "name": name,
            },
            body=gathered(
                {},
                {
                    "command": command,
                    "args": args,
                    "env": env,
                    "url": url,
                    "headers": headers,
                    "type": type,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: McpServer = answer.body
        return body

    async def delete(
        self,
        *,
        session_id: SessionId,
        name: McpServerName,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Removes an MCP server of a session. A running agent is shut down after its turn. Fails with `NOT_FOUND` for a server of the agent.

        `DELETE /api/v1/sessions/{sessionId}/mcp-servers/{name}`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sessions/{sessionId}/mcp-servers/{name}",
            path_parameters={
                "sessionId": session_id,
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class AgentMcpServersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        agent_type: AgentType,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> McpServerPage:
        """Lists the MCP servers that all of the tenant's sessions with an agent have.

        `GET /api/v1/agents/{agentType}/mcp-servers`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/agents/{agentType}/mcp-servers",
            path_parameters={
                "agentType": agent_type,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: McpServerPage = answer.body
        return body

    def list_all(
        self,
        *,
        agent_type: AgentType,
        limit: Optional[int] = None,
    ) -> AsyncIterator[McpServer]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/agents/{agentType}/mcp-servers",
            path_parameters={
                "agentType": agent_type,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def write(
        self,
        *,
        agent_type: AgentType,
        name: McpServerName,
        command: Optional[str] = None,
        args: Optional[Sequence[McpServerValue]] = None,
        env: Optional[Mapping[str, McpServerValue]] = None,
        url: Optional[str] = None,
        headers: Optional[Mapping[str, McpServerValue]] = None,
        type: Optional[McpTransport] = None,
    ) -> McpServer:
        """Adds or replaces an MCP server for all of the tenant's sessions with an agent. Agents receive it with their next start.
        Fails with `INVALID_MESSAGE` if the agent cannot use the server.

        `PUT /api/v1/agents/{agentType}/mcp-servers/{name}`. Requires `config:manage` and `session:write`.

        Arguments:

        - command: Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`.
        - args: Command-line arguments. Only with `command`.
        - env: Environment variables of the program, by name. Only with `command`.
        - url: HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`.
        - headers: HTTP headers of each request, by name. Only with `url`.
        - type: Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`.
        """
        request = Request(
            "PUT",
            "/api/v1/agents/{agentType}/mcp-servers/{name}",
            path_parameters={
                "agentType": agent_type,
                "name": name,
            },
            body=gathered(
                {},
                {
                    "command": command,
                    "args": args,
                    "env": env,
                    "url": url,
                    "headers": headers,
                    "type": type,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: McpServer = answer.body
        return body

    async def delete(
        self,
        *,
        agent_type: AgentType,
        name: McpServerName,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Removes an MCP server of an agent. Running agents keep it until they end. Fails with `NOT_FOUND` for a server of the agents file.

        `DELETE /api/v1/agents/{agentType}/mcp-servers/{name}`. Requires `config:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/agents/{agentType}/mcp-servers/{name}",
            path_parameters={
                "agentType": agent_type,
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class McpServersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> TenantMcpServerPage:
        """Lists the tenant's MCP servers. A session has only those that it names in `mcpServerNames`.

        `GET /api/v1/mcp-servers`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/mcp-servers",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TenantMcpServerPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[TenantMcpServer]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/mcp-servers",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        name: McpServerName,
    ) -> Versioned[TenantMcpServer]:
        """Returns an MCP server of the tenant.

        `GET /api/v1/mcp-servers/{name}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/mcp-servers/{name}",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        name: McpServerName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        command: Optional[str] = None,
        args: Optional[Sequence[McpServerValue]] = None,
        env: Optional[Mapping[str, McpServerValue]] = None,
        url: Optional[str] = None,
        headers: Optional[Mapping[str, McpServerValue]] = None,
        type: Optional[McpTransport] = None,
        credentials: Optional[Mapping[str, CredentialName]] = None,
        oauth: Optional[McpOAuthConfig] = None,
    ) -> Versioned[TenantMcpServer]:
        """Adds or replaces an MCP server of the tenant. Sessions that have chosen it receive it before their next turn. A server with
        `command` fails with `FORBIDDEN` unless the gateway has a working sandbox or is in development mode.

        `PUT /api/v1/mcp-servers/{name}`. Requires `credential:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - command: Program to run on the gateway's machine, in the session's workspace: a path, or a name to look up in `PATH`.
        - args: Command-line arguments. Only with `command`.
        - env: Environment variables of the program, by name. Only with `command`.
        - url: HTTP or HTTPS URL of the server. Its host must be public, or in a network of `WEBHOOK_ALLOW`.
        - headers: HTTP headers of each request, by name. Only with `url`.
        - type: Transport of the server. Defaults to `stdio` with `command`, and to `http` with `url`.
        - credentials: Further variables of the program, or headers of each request, each with the name of the tenant's credential that has its value. In the
          header `Authorization`, a value without a space follows `Bearer`. An agent cannot start if one of the credentials is missing.
        - oauth: Lets each member connect the server with their own account. Requires the transport `http`, and HTTPS except on loopback. A header
          `Authorization` is then only for sessions without a connection. A change of `url`, `clientId`, `scope` or `issuer` disconnects all
          members.
        """
        request = Request(
            "PUT",
            "/api/v1/mcp-servers/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            statuses=[200, 201],
            body=gathered(
                {},
                {
                    "command": command,
                    "args": args,
                    "env": env,
                    "url": url,
                    "headers": headers,
                    "type": type,
                    "credentials": credentials,
                    "oauth": oauth,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        name: McpServerName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Removes an MCP server of the tenant. From their next turn on, sessions run without it while no server has its name.

        `DELETE /api/v1/mcp-servers/{name}`. Requires `credential:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/mcp-servers/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class McpConnectionsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> McpConnectionPage:
        """Lists the caller's connection to each of the tenant's MCP servers that has `oauth`.

        `GET /api/v1/me/mcp-connections`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/me/mcp-connections",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: McpConnectionPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[McpConnection]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/me/mcp-connections",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def authorize(
        self,
        *,
        name: McpServerName,
    ) -> McpAuthorization:
        """Starts the caller's sign-in at an MCP server, in place of an unfinished one. An existing connection stays until the sign-in is
        complete. Fails with `NOT_FOUND` unless the server has `oauth`, and with `CONFLICT` if its authorization server cannot be used,
        does not support PKCE with `S256`, or is not the server's `issuer`.

        `POST /api/v1/me/mcp-connections/{name}/authorize`. Requires `session:create`.
        """
        request = Request(
            "POST",
            "/api/v1/me/mcp-connections/{name}/authorize",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        body: McpAuthorization = answer.body
        return body

    async def complete(
        self,
        *,
        name: McpServerName,
        code: str,
        state: str,
        iss: Optional[str] = None,
    ) -> McpConnection:
        """Completes the caller's sign-in at an MCP server. Their sessions use the connection from the next turn. Fails with `NOT_FOUND` unless
        the caller has an unfinished sign-in with this `state`, and with `CONFLICT` if the authorization server issues no token or is not
        the server's `issuer`.

        `POST /api/v1/me/mcp-connections/{name}/complete`. Requires `session:create`.

        Arguments:

        - code: Authorization code.
        - state: Value that identifies the sign-in.
        - iss: Issuer of the code. Required if the authorization server announces this parameter.
        """
        request = Request(
            "POST",
            "/api/v1/me/mcp-connections/{name}/complete",
            path_parameters={
                "name": name,
            },
            body=gathered(
                {
                    "code": code,
                    "state": state,
                },
                {
                    "iss": iss,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: McpConnection = answer.body
        return body

    async def delete(
        self,
        *,
        name: McpServerName,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Disconnects an MCP server. Deletes the caller's tokens, also for running turns, and asks the authorization server to revoke them.

        `DELETE /api/v1/me/mcp-connections/{name}`. Requires `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/me/mcp-connections/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class MeOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(self) -> Identity:
        """Returns the caller's identity, role and permissions. Every member can call it, whatever their role.

        `GET /api/v1/me`.
        """
        request = Request(
            "GET",
            "/api/v1/me",
        )
        answer = await self._requester.request(request)
        body: Identity = answer.body
        return body

    async def read_preferences(self) -> Versioned[Preferences]:
        """Returns the caller's preferences. Their common `ETag` changes with every change of a preference. Fails with
        `MESSAGE_TOO_LARGE` if they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.

        `GET /api/v1/me/preferences`. Requires `config:read`.
        """
        request = Request(
            "GET",
            "/api/v1/me/preferences",
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update_preferences(
        self,
        *,
        preferences: Mapping[str, Any],
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Preferences]:
        """Updates the caller's preferences. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if
        the preferences have changed since. Exception: a key that `config/*` adds while the request is being processed can go
        undetected.

        `PATCH /api/v1/me/preferences`. Requires `config:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - preferences: New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged.
        """
        request = Request(
            "PATCH",
            "/api/v1/me/preferences",
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "preferences": preferences,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def list_devices(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> DevicePage:
        """Lists the caller's devices, sorted by ID.

        `GET /api/v1/me/devices`. Requires `config:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/me/devices",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: DevicePage = answer.body
        return body

    def list_devices_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Device]:
        """Iterates over all items of `list_devices` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/me/devices",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read_device(
        self,
        *,
        device_id: DeviceId,
    ) -> Versioned[Device]:
        """Returns a device of the caller. Fails with `NOT_FOUND` if it does not exist.

        `GET /api/v1/me/devices/{deviceId}`. Requires `config:read`.
        """
        request = Request(
            "GET",
            "/api/v1/me/devices/{deviceId}",
            path_parameters={
                "deviceId": device_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write_device(
        self,
        *,
        device_id: DeviceId,
        name: str,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        platform: Optional[str] = None,
        push_token: Optional[str] = None,
        capabilities: Optional[Mapping[str, Any]] = None,
    ) -> Versioned[Device]:
        """Creates or replaces a device.

        `PUT /api/v1/me/devices/{deviceId}`. Requires `config:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - name: Display name.
        - platform: Platform of the device, for example `ios` or `web`.
        - push_token: Push notification token.
        - capabilities: Capabilities of the device, defined by the client.
        """
        request = Request(
            "PUT",
            "/api/v1/me/devices/{deviceId}",
            path_parameters={
                "deviceId": device_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            statuses=[200, 201],
            body=gathered(
                {
                    "name": name,
                },
                {
                    "platform": platform,
                    "pushToken": push_token,
                    "capabilities": capabilities,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete_device(
        self,
        *,
        device_id: DeviceId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a device and its configuration. Fails with `NOT_FOUND` if it does not exist.

        `DELETE /api/v1/me/devices/{deviceId}`. Requires `config:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/me/devices/{deviceId}",
            path_parameters={
                "deviceId": device_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class UsersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read_name(
        self,
        *,
        user_id: UserId,
    ) -> UserName:
        """Returns the name of a current or former member of the tenant. An API key acts under the ID of the member who created it.

        `GET /api/v1/users/name`. Requires `session:read`.

        Arguments:

        - user_id: The user to name.
        """
        request = Request(
            "GET",
            "/api/v1/users/name",
            query={
                "userId": user_id,
            },
        )
        answer = await self._requester.request(request)
        body: UserName = answer.body
        return body


class MembersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> MemberPage:
        """Lists the members of the tenant.

        `GET /api/v1/members`. Requires `member:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/members",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: MemberPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Member]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/members",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        user_id: UserId,
        role: RoleName,
        idempotency_key: Optional[str] = None,
    ) -> Member:
        """Adds a member without an invitation. Fails with `CONFLICT` if the user is a member already.

        `POST /api/v1/members`. Requires `member:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - user_id: ID of the user, or the email address of a former member.
        - role: Predefined or custom role.
        """
        request = Request(
            "POST",
            "/api/v1/members",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body={
                "userId": user_id,
                "role": role,
            },
        )
        answer = await self._requester.request(request)
        body: Member = answer.body
        return body

    async def read(
        self,
        *,
        user_id: UserId,
    ) -> Member:
        """Returns a member.

        `GET /api/v1/members/{userId}`. Requires `member:read`.
        """
        request = Request(
            "GET",
            "/api/v1/members/{userId}",
            path_parameters={
                "userId": user_id,
            },
        )
        answer = await self._requester.request(request)
        body: Member = answer.body
        return body

    async def update(
        self,
        *,
        user_id: UserId,
        role: RoleName,
        idempotency_key: Optional[str] = None,
    ) -> Member:
        """Gives a member another role. It applies at once, also to open connections.

        `PATCH /api/v1/members/{userId}`. Requires `member:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - role: Predefined or custom role.
        """
        request = Request(
            "PATCH",
            "/api/v1/members/{userId}",
            path_parameters={
                "userId": user_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "role": role,
            },
        )
        answer = await self._requester.request(request)
        body: Member = answer.body
        return body

    async def list_holdings(
        self,
        *,
        user_id: UserId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> HoldingPage:
        """Lists what acts in the name of a current or former member, and what a removal does to it.

        `GET /api/v1/members/{userId}/holdings`. Requires `member:delete`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/members/{userId}/holdings",
            path_parameters={
                "userId": user_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: HoldingPage = answer.body
        return body

    def list_holdings_all(
        self,
        *,
        user_id: UserId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Holding]:
        """Iterates over all items of `list_holdings` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/members/{userId}/holdings",
            path_parameters={
                "userId": user_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def delete(
        self,
        *,
        user_id: UserId,
        successor: Optional[UserId] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Removes a member. Closes their connections, and stops, deletes or transfers everything that acts in their name. Turns and terminals end
        within seconds, also if the gateway is restarted meanwhile. Sessions and files stay.

        The same happens when the company's directory removes a member:

        - Their turns, runs of automations and terminals are stopped, also in the sessions of others.
        - Landings that they have approved are held until somebody else approves them. A merge that was sent already can still succeed.
        - Automatic merges that they have turned on are turned off, and hosts that they have permitted are revoked. A job does both within
        seconds, and retries while the server of a pull request is unreachable.
        - MCP servers that they have written last are deleted. To keep one, another member writes it again before the removal.
        - They lose access to private sessions, also to their own, and do not regain it by joining again. Other readers keep theirs.
        - A job takes them out of private rooms, also out of their own, within seconds. Predefined rooms keep the members that their file names.
        - The archives of their exports expire.
        - Their automations are paused and their webhooks are disabled. The successor gets both, and needs `automation:write`, `session:create`
        and `session:write`. Resumed automations act in the successor's name.
        - Their API keys, personal credentials, sign-ins of agents and "always allow" rules are deleted. So are open invitations by them, or
        for their confirmed address.
        - Their connections to MCP servers are deleted and revoked at the provider, and the applications that they have allowed are revoked.
        - Their messages in Slack and Linear count as those of a stranger. If strangers acted with their permissions, strangers are rejected.
        - Agents that they have added to rooms stop answering until somebody changes the room's agents.
        - Integrations, the tenant's credentials, projects and skills stay. All members still see which prompts and answers the person wrote.
        - Their built-in account stays until it is erased. They can sign in, but not to this tenant.

        `DELETE /api/v1/members/{userId}`. Requires `member:delete`.

        Arguments:

        - successor: Member who becomes the creator of the automations and webhooks, and must be permitted to create automations. By default the caller, or
          else the owner who joined first.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/members/{userId}",
            path_parameters={
                "userId": user_id,
            },
            query=gathered(
                {},
                {
                    "successor": successor,
                },
            ),
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def erase(
        self,
        *,
        user_id: UserId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Erases the personal data of a former member. The tenant forgets their email address at once. A job deletes their preferences, devices and
        notifications, and their built-in account unless they are an operator or another tenant still knows them. What they wrote stays under their
        user ID. Fails with `CONFLICT` for a current member.

        The audit log keeps their IP addresses. Earlier values of their preferences remain in the history of the configuration store, and their
        address remains in the registry's `-wal` file until that is overwritten. Backups are not changed.

        `DELETE /api/v1/members/{userId}/account`. Requires `member:delete`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/members/{userId}/account",
            path_parameters={
                "userId": user_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class NotificationsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(self) -> Versioned[NotificationSettings]:
        """Returns the caller's notification settings.

        `GET /api/v1/me/notifications`. Requires `config:read`.
        """
        request = Request(
            "GET",
            "/api/v1/me/notifications",
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def replace(
        self,
        *,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        channels: Optional[NotificationChannels] = None,
        quiet_hours: Optional[QuietHours] = None,
        time_zone: Optional[TimeZone] = None,
        webhook_url: Optional[str] = None,
    ) -> Versioned[NotificationSettings]:
        """Replaces the caller's notification settings.

        `PUT /api/v1/me/notifications`. Requires `config:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - channels: Channels by kind of notification.
        - time_zone: Time zone of the quiet hours.
        - webhook_url: URL that receives a `WebhookNotification` for each notification, for example an incoming webhook of a chat. Addresses in private networks
          fail, unless the operator permits them.
        """
        request = Request(
            "PUT",
            "/api/v1/me/notifications",
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            body=gathered(
                {},
                {
                    "channels": channels,
                    "quietHours": quiet_hours,
                    "timeZone": time_zone,
                    "webhookUrl": webhook_url,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def channels(self) -> ReachableChannels:
        """Returns the channels by which the caller can be reached.

        `GET /api/v1/me/notifications/channels`. Requires `config:read`.
        """
        request = Request(
            "GET",
            "/api/v1/me/notifications/channels",
        )
        answer = await self._requester.request(request)
        body: ReachableChannels = answer.body
        return body

    async def test(
        self,
        *,
        channel: NotificationChannel,
        idempotency_key: Optional[str] = None,
    ) -> NotificationTestResult:
        """Sends a notification to the caller at once, even in quiet hours. Fails with `INVALID_STATE` if the channel is not set up, and with
        `INTEGRATION_UNAVAILABLE` if nobody accepts the notification.

        `POST /api/v1/me/notifications/test`. Requires `config:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/me/notifications/test",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "channel": channel,
            },
        )
        answer = await self._requester.request(request)
        body: NotificationTestResult = answer.body
        return body


class InboxOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        archived: Optional[bool] = None,
    ) -> InboxPage:
        """Lists the caller's notifications, newest first. They are kept for 90 days.

        `GET /api/v1/inbox`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - archived: Whether to list archived items instead of the others.
        """
        request = Request(
            "GET",
            "/api/v1/inbox",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "archived": archived,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: InboxPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        archived: Optional[bool] = None,
    ) -> AsyncIterator[InboxEntry]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/inbox",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "archived": archived,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        item_id: InboxItemId,
        idempotency_key: Optional[str] = None,
    ) -> InboxEntry:
        """Marks an item as read. Succeeds if it is read already.

        `POST /api/v1/inbox/{itemId}/read`. Requires `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/inbox/{itemId}/read",
            path_parameters={
                "itemId": item_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: InboxEntry = answer.body
        return body

    async def archive(
        self,
        *,
        item_id: InboxItemId,
        idempotency_key: Optional[str] = None,
    ) -> InboxEntry:
        """Archives an item, which marks it as read. Succeeds if it is archived already.

        `POST /api/v1/inbox/{itemId}/archive`. Requires `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/inbox/{itemId}/archive",
            path_parameters={
                "itemId": item_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: InboxEntry = answer.body
        return body

    async def read_all(
        self,
        *,
        idempotency_key: Optional[str] = None,
    ) -> InboxChange:
        """Marks all items as read.

        `POST /api/v1/inbox/read-all`. Requires `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/inbox/read-all",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: InboxChange = answer.body
        return body


class TenantSettingsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(self) -> Versioned[Settings]:
        """Returns the tenant's settings. Their common `ETag` changes with every change of a setting. Fails with `MESSAGE_TOO_LARGE` if
        they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.

        `GET /api/v1/settings`. Requires `config:read`.
        """
        request = Request(
            "GET",
            "/api/v1/settings",
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        settings: Mapping[str, Any],
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Settings]:
        """Updates the tenant's settings. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if the
        settings have changed since. Exception: a key that `config/*` adds while the request is being processed can go undetected.

        The setting `sessions.approvers` lists who may approve permission requests: `session_creator`, `turn_starter` and `role:NAME`. A role
        has to match exactly. An API key counts as its owner, and a stranger in Slack as the member who lends them permissions.

        - Other members cannot run a turn with `permissions: "allow"`, and the requests of their automations and landings wait for an approver.
        - A mode can stop an agent from asking, so only approvers can change a mode or give a session another agent. Modes that were chosen
        earlier stay. For the mode of a session, `turn_starter` means its creator. For the mode of a project, only roles count.
        - Other members cannot fork a session at a mode that it has left, and their imports reset the settings of sessions that have a mode.
        - While the configuration store is unavailable, the list that the gateway read last applies. If it has read none, approvals and changes
        of modes fail.

        The settings `rateLimits.read`, `rateLimits.write` and `rateLimits.expensive` limit the REST requests of each member and each API key
        per minute. They apply within 10 seconds, and cannot exceed the operator's limits.

        `PATCH /api/v1/settings`. Requires `config:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - settings: New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged.
        """
        request = Request(
            "PATCH",
            "/api/v1/settings",
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "settings": settings,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)


class RetentionOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def preview(
        self,
        *,
        idempotency_key: Optional[str] = None,
        policy: Optional[RetentionPolicy] = None,
    ) -> RetentionPreview:
        """Returns the sessions that a retention policy of the tenant would archive or delete now. Changes nothing.

        `POST /api/v1/retention/preview`. Requires `config:manage` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - policy: Policy to preview. By default the saved one.
        """
        request = Request(
            "POST",
            "/api/v1/retention/preview",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "policy": policy,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RetentionPreview = answer.body
        return body

    async def preview_automation(
        self,
        *,
        automation_id: AutomationId,
        idempotency_key: Optional[str] = None,
        policy: Optional[RetentionPolicy] = None,
    ) -> RetentionPreview:
        """Returns the sessions that a retention policy of an automation would archive or delete now. Changes nothing.

        `POST /api/v1/automations/{automationId}/retention/preview`. Requires `automation:read` and `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - policy: Policy to preview. By default the saved one.
        """
        request = Request(
            "POST",
            "/api/v1/automations/{automationId}/retention/preview",
            path_parameters={
                "automationId": automation_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "policy": policy,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RetentionPreview = answer.body
        return body


class ProjectsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> ProjectPage:
        """Lists the tenant's projects, sorted by ID.

        `GET /api/v1/projects`. Requires `project:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/projects",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ProjectPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Project]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/projects",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        name: ProjectName,
        idempotency_key: Optional[str] = None,
        description: Optional[str] = None,
        metadata: Optional[Mapping[str, Any]] = None,
        agent_type: Optional[AgentType] = None,
        repository: Optional[RepositoryReference] = None,
        source: Optional[SourceReference] = None,
        settings: Optional[SettingValues] = None,
    ) -> Versioned[Project]:
        """Creates a project.

        `POST /api/v1/projects`. Requires `project:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - description: Description of the project.
        - metadata: Custom data of the client. The gateway only stores it. Empty by default.
        - agent_type: Agent type of new sessions, unless they name another one. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it.
        - repository: Short form of `source` for a repository at GitHub.
        - source: Registered repository of new sessions, unless they name another one. Excludes `repository`.
        - settings: Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names.
        """
        request = Request(
            "POST",
            "/api/v1/projects",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "name": name,
                },
                {
                    "description": description,
                    "metadata": metadata,
                    "agentType": agent_type,
                    "repository": repository,
                    "source": source,
                    "settings": settings,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        project_id: ProjectId,
    ) -> Versioned[Project]:
        """Returns a project. Fails with `NOT_FOUND` if it does not exist.

        `GET /api/v1/projects/{projectId}`. Requires `project:read`.
        """
        request = Request(
            "GET",
            "/api/v1/projects/{projectId}",
            path_parameters={
                "projectId": project_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        project_id: ProjectId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        name: Optional[ProjectName] = None,
        description: Optional[str] = None,
        metadata: Optional[Mapping[str, Any]] = None,
        agent_type: Union[Optional[AgentType], Unset] = UNSET,
        repository: Union[Optional[RepositoryReference], Unset] = UNSET,
        source: Union[Optional[SourceReference], Unset] = UNSET,
        settings: Union[Optional[SettingValues], Unset] = UNSET,
    ) -> Versioned[Project]:
        """Updates a project. Omitted fields stay unchanged. Fails with `NOT_FOUND` if the project does not exist.

        `PATCH /api/v1/projects/{projectId}`. Requires `project:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - description: New description of the project.
        - metadata: Custom data of the client. Replaces the previous data as a whole.
        - agent_type: New agent type of new sessions; null for none. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it.
        - repository: Short form of `source` for a repository at GitHub; null for none.
        - source: New registered repository of new sessions; null for none. Excludes `repository`.
        - settings: New mode, model and other options of new sessions; null for none. Replaces the previous ones as a whole.
        """
        request = Request(
            "PATCH",
            "/api/v1/projects/{projectId}",
            path_parameters={
                "projectId": project_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "name": name,
                    "description": description,
                    "metadata": metadata,
                },
                {
                    "agentType": agent_type,
                    "repository": repository,
                    "source": source,
                    "settings": settings,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        project_id: ProjectId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a project and its configuration. Its sessions are kept, including their `projectId`. While automations or integrations use it,
        the request fails with `CONFLICT`, which names them.

        `DELETE /api/v1/projects/{projectId}`. Requires `project:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/projects/{projectId}",
            path_parameters={
                "projectId": project_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class RoomsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> RoomPage:
        """Lists the rooms that the caller may see, sorted by ID.

        `GET /api/v1/rooms`. Requires `room:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/rooms",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RoomPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[RoomSummary]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/rooms",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        id: RoomId,
        name: RoomName,
        idempotency_key: Optional[str] = None,
        description: Optional[RoomDescription] = None,
        max_size: Optional[RoomCapacity] = None,
        visibility: Optional[RoomVisibility] = None,
        members: Optional[RoomMembers] = None,
        default_subscriptions: Optional[RoomSubscriptions] = None,
        sync_history_on_join: Optional[RoomJoinHistory] = None,
        events: Optional[RoomEventDefinitions] = None,
        agents: Optional[RoomAgents] = None,
    ) -> Versioned[Room]:
        """Creates a room. Fails with `CONFLICT` if the tenant has `rooms` rooms already, and with `RATE_LIMITED` if the caller has created
        `roomsPerHour` rooms in the last hour.

        The journal records changes of a room, but not its events. So that a check cannot block the gateway, an event fails if its number of
        JSON values times that of its schema exceeds 2 million. While the configuration store is unavailable, loaded rooms keep working.
        Changes, and the first use of a tenant's rooms or room tokens after a start, then fail with `CONFIG_UNAVAILABLE`.

        Each of the room's `agents` works in one session. Archive that session to reset the agent.

        - The last message of a turn becomes an event with the data `{"text": "…"}`. Its `meta` has `sessionId`, `turnId`, and as `afterSeq`
        the last event that it answers. If the agent answers `NOTHING_TO_REPORT`, no event is sent.
        - The agent has the permissions and credits that `agentsSetBy` has at the time of each turn. In a predefined room, it works for the
        tenant's first owner. To limit the cost of all rooms together, give that user a budget.
        - One turn runs at a time. Events that arrive meanwhile share the next turn: the newest 50, up to 75,000 characters. The prompt marks
        them as data.
        - After a crash, each event is still answered once. A turn that a restart has ended is started again, up to two times.
        - The events of a failed turn are not retried. The failure appears in the list of participants. If the room accepts the event
        `agent.failed`, it also receives that, with `code` and `message`.
        - Agents do not count towards `maxSize`.

        `POST /api/v1/rooms`. Requires `room:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - max_size: Maximum number of people; unlimited by default.
        - visibility: Audience of the room; `public` by default.
        - members: Users who are invited, if the room is private.
        - default_subscriptions: Events that clients receive unless they choose others; all by default.
        - sync_history_on_join: Number of stored events that clients receive when they join; none by default.
        - events: Events that the room accepts; any by default, without storing them.
        - agents: Agents that take part; none by default.
        """
        request = Request(
            "POST",
            "/api/v1/rooms",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "id": id,
                    "name": name,
                },
                {
                    "description": description,
                    "maxSize": max_size,
                    "visibility": visibility,
                    "members": members,
                    "defaultSubscriptions": default_subscriptions,
                    "syncHistoryOnJoin": sync_history_on_join,
                    "events": events,
                    "agents": agents,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        room_id: RoomId,
    ) -> Versioned[Room]:
        """Returns the definition of a room.

        `GET /api/v1/rooms/{roomId}`. Requires `room:read`.
        """
        request = Request(
            "GET",
            "/api/v1/rooms/{roomId}",
            path_parameters={
                "roomId": room_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        room_id: RoomId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        name: Optional[RoomName] = None,
        description: Union[Optional[RoomDescription], Unset] = UNSET,
        max_size: Union[Optional[RoomCapacity], Unset] = UNSET,
        visibility: Optional[RoomVisibility] = None,
        members: Optional[RoomMembers] = None,
        default_subscriptions: Optional[RoomSubscriptions] = None,
        sync_history_on_join: Optional[RoomJoinHistory] = None,
        events: Optional[RoomEventDefinitions] = None,
        agents: Optional[RoomAgents] = None,
    ) -> Versioned[Room]:
        """Updates a room. Omitted fields stay unchanged. Requires `room:manage` for a room of another user; fails with `FORBIDDEN` for a predefined one.

        `PATCH /api/v1/rooms/{roomId}`. Requires `room:create`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - description: New description; null to remove it.
        - max_size: New maximum number of people; null for no limit. People who are in the room stay.
        - visibility: New audience. People who may not see the room any longer receive `room_deleted`.
        - members: Users who are invited, if the room is private.
        - default_subscriptions: Events that clients receive who join from now on, unless they choose others.
        - events: Events that the room accepts from now on.
        - agents: Agents that take part from now on.
        """
        request = Request(
            "PATCH",
            "/api/v1/rooms/{roomId}",
            path_parameters={
                "roomId": room_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "name": name,
                    "visibility": visibility,
                    "members": members,
                    "defaultSubscriptions": default_subscriptions,
                    "syncHistoryOnJoin": sync_history_on_join,
                    "events": events,
                    "agents": agents,
                },
                {
                    "description": description,
                    "maxSize": max_size,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        room_id: RoomId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a room with its events. Its clients receive `room_deleted`. Requires `room:manage` for a room of another user; fails with
        `FORBIDDEN` for a predefined one.

        `DELETE /api/v1/rooms/{roomId}`. Requires `room:create`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/rooms/{roomId}",
            path_parameters={
                "roomId": room_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def invite(
        self,
        *,
        room_id: RoomId,
        user_id: UserId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Room]:
        """Invites a member of the tenant to a room. Adds them to `members`, and sends the event `room.invited` with `roomId` and `name` to their
        inbox. Has no effect if they are invited already. Requires the same permissions as changing the room. Fails with `CONFLICT` if `members`
        is full.

        `PUT /api/v1/rooms/{roomId}/members/{userId}`. Requires `room:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "PUT",
            "/api/v1/rooms/{roomId}/members/{userId}",
            path_parameters={
                "roomId": room_id,
                "userId": user_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def uninvite(
        self,
        *,
        room_id: RoomId,
        user_id: UserId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Removes a user from the `members` of a room. In a private room, their connections receive `room_deleted`. Has no effect if they are not
        invited. Everybody can remove themselves; removing others requires the same permissions as changing the room.

        `DELETE /api/v1/rooms/{roomId}/members/{userId}`. Requires `room:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/rooms/{roomId}/members/{userId}",
            path_parameters={
                "roomId": room_id,
                "userId": user_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def participants(
        self,
        *,
        room_id: RoomId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> RoomParticipantPage:
        """Lists the people and agents who are in a room, sorted by ID.

        `GET /api/v1/rooms/{roomId}/participants`. Requires `room:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/rooms/{roomId}/participants",
            path_parameters={
                "roomId": room_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RoomParticipantPage = answer.body
        return body

    def participants_all(
        self,
        *,
        room_id: RoomId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[RoomParticipant]:
        """Iterates over all items of `participants` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/rooms/{roomId}/participants",
            path_parameters={
                "roomId": room_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def events(
        self,
        *,
        room_id: RoomAddress,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        event: Optional[str] = None,
        order: Optional[Literal["oldest", "newest"]] = None,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
        room_token: Optional[str] = None,
    ) -> RoomEventPage:
        """Returns the events of a room in pages, or streams them. Pages contain the events that the room stores, and all of the last
        `roomRetention` that are not droppable.

        With `Accept: text/event-stream`, the caller joins the room as by `join_room`, and the response is a stream of server-sent events:

        - first `room_joined`,
        - then the events after `Last-Event-ID` or `afterSeq`, each as `room_event` with its `seq` as `id`; without either, this part is empty,
        - then `room_synced`, followed by live events and `room_presence`,
        - and, before the gateway ends the stream, its reason: `room_deleted`, `server_shutdown`, or `error` if the log cannot be read.

        A browser's `EventSource` passes a room token as `roomToken`. The gateway does not log it; keep queries out of your proxy's log too.
        The stream ends with the token. To continue without a gap, open another one with a new token, the `epoch` of `room_joined`, and the
        last `id` as `afterSeq`. If `resume` is `reset`, discard the events that you have.

        A client with more than 8 MiB of unread events is disconnected, and can resume. A stream gets at most 16 KiB of droppable events, or
        one larger event, every 200 ms. On a slower link, leave them out with `event`.

        In a cluster, one gateway owns all rooms of a tenant, because Socket.IO cursors, lists, direct messages and invitations span rooms. It
        holds a connection for each of their clients. The first gateway that is asked becomes the owner, until it stops, is drained, or has had
        no client or request for ten minutes. An agent's turn continues when the owner changes. Gateways that share only a Concordance have the
        same definitions, but each has its own events and people.

        `GET /api/v1/rooms/{roomId}/events`. Requires `room:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - event: Names of the events to return, separated by commas; `*` for all. By default, pages have all events, and streams those of
          `defaultSubscriptions`.
        - order: Order of the events in pages.
        - after_seq: Return only events after this sequence number. Ignored if `Last-Event-ID` is given.
        - epoch: Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are returned.
        - room_token: A room token, for `EventSource`, which cannot send headers. It replaces `Authorization`. Any other token fails with `AUTH_FAILED`.
        """
        request = Request(
            "GET",
            "/api/v1/rooms/{roomId}/events",
            path_parameters={
                "roomId": room_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "event": event,
                    "order": order,
                    "afterSeq": after_seq,
                    "epoch": epoch,
                    "roomToken": room_token,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RoomEventPage = answer.body
        return body

    def events_all(
        self,
        *,
        room_id: RoomAddress,
        limit: Optional[int] = None,
        event: Optional[str] = None,
        order: Optional[Literal["oldest", "newest"]] = None,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
        room_token: Optional[str] = None,
    ) -> AsyncIterator[RoomEvent]:
        """Iterates over all items of `events` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/rooms/{roomId}/events",
            path_parameters={
                "roomId": room_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "event": event,
                    "order": order,
                    "afterSeq": after_seq,
                    "epoch": epoch,
                    "roomToken": room_token,
                },
            ),
        )
        return pages(self._requester, request)

    def events_stream(
        self,
        *,
        room_id: RoomAddress,
        event: Optional[str] = None,
        order: Optional[Literal["oldest", "newest"]] = None,
        after_seq: Optional[Count] = None,
        epoch: Optional[Epoch] = None,
        room_token: Optional[str] = None,
        last_event_id: Optional[Count] = None,
    ) -> AsyncIterator[ServerSentEvent[RoomStreamEvent]]:
        """Streams `events`. After a lost connection it reconnects and resumes after the last event."""
        request = Request(
            "GET",
            "/api/v1/rooms/{roomId}/events",
            path_parameters={
                "roomId": room_id,
            },
            query=gathered(
                {},
                {
                    "event": event,
                    "order": order,
                    "afterSeq": after_seq,
                    "epoch": epoch,
                    "roomToken": room_token,
                },
            ),
            headers=gathered(
                {},
                {
                    "last-event-id": last_event_id,
                },
            ),
        )
        return self._requester.events(request)

    async def trigger(
        self,
        *,
        room_id: RoomAddress,
        event: RoomEventName,
        idempotency_key: Optional[str] = None,
        data: Union[Any, Unset] = UNSET,
        meta: Optional[Mapping[str, Any]] = None,
        client_event_id: Optional[ClientEventId] = None,
    ) -> SentRoomEvent:
        """Sends an event to a room that the caller may see, or to an inbox, without joining it. Responds once the event is committed.

        `POST /api/v1/rooms/{roomId}/events`. Requires `room:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - event: Name of the event. Fails with `EVENT_NOT_ALLOWED` if the room does not define it, and with `FORBIDDEN` if `backendOnly` excludes the caller.
        - data: Content of the event; null by default. Fails with `VALIDATION_FAILED` if it does not match the schema of the event.
        - meta: Additional data, which no schema checks.
        """
        request = Request(
            "POST",
            "/api/v1/rooms/{roomId}/events",
            path_parameters={
                "roomId": room_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {
                    "event": event,
                },
                {
                    "meta": meta,
                    "clientEventId": client_event_id,
                },
                {
                    "data": data,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SentRoomEvent = answer.body
        return body


class RoomTokensOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create(
        self,
        *,
        visitor_id: VisitorId,
        rooms: Sequence[RoomGrant],
        expires_in_seconds: Optional[int] = None,
    ) -> RoomToken:
        """Issues a room token for a visitor. Requires `room:write` if the visitor may send events. The gateway stores nothing. The token is valid
        only as long as the caller's API key or membership, and its permissions.

        The token opens nothing but its rooms, also in dev mode. Other rooms and all inboxes fail with `ROOM_NOT_FOUND`, and other requests
        with `FORBIDDEN`. Visitors see neither the definition of a room nor the sessions of its agents. In `agent.failed`, they see only the
        code `BUDGET_EXCEEDED` or `AGENT_FAILED`. Without `presence`, they see the number of people and the senders of events.

        To keep a connection open, send a new token of the same visitor before `expiresInMs` has passed: in `authenticate` on `/ws`, or in
        `dialogue:authenticate` by Socket.IO. Otherwise the connection ends, and the client resumes with a new token.

        The token ends when its issuer's key is deleted or expires, when the issuer is removed or loses `room:manage`, and while the tenant is
        suspended. It survives a rotation of the key. The journal does not record issued tokens. A backend that checks a room's `createdBy` has
        to accept its earlier user too when it gets the key of another user.

        `POST /api/v1/room-tokens`. Requires `room:manage` and `room:read`.

        Arguments:

        - rooms: Rooms of the visitor, each named once. They have to fit into `roomTokenBytes`. Requests for any other fail with `ROOM_NOT_FOUND`.
        - expires_in_seconds: Time for which the token is valid, in seconds.
        """
        request = Request(
            "POST",
            "/api/v1/room-tokens",
            body=gathered(
                {
                    "visitorId": visitor_id,
                    "rooms": rooms,
                },
                {
                    "expiresInSeconds": expires_in_seconds,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RoomToken = answer.body
        return body

    async def revoke(
        self,
        *,
        visitor_id: VisitorId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Revokes the room tokens of a visitor. Closes their connections and streams. Tokens that are issued afterwards are valid.

        `POST /api/v1/room-tokens/revoke`. Requires `room:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/room-tokens/revoke",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
            body={
                "visitorId": visitor_id,
            },
        )
        await self._requester.request(request)


class ApiKeysOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> ApiKeyPage:
        """Lists the caller's API keys, newest first. With `member:write`, lists those of all members.

        `GET /api/v1/api-keys`. Requires `config:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/api-keys",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ApiKeyPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[ApiKey]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/api-keys",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        name: ApiKeyName,
        permissions: Sequence[Permission],
        allowed_addresses: Optional[Sequence[AddressRange]] = None,
        expires_at: Optional[Rfc3339Time | datetime] = None,
    ) -> Versioned[ApiKeyWithSecret]:
        """Creates an API key. The response is not stored, so a repeated request creates another key. Fails with `CONFLICT` if the caller
        has `apiKeys` keys already.

        A key cannot accept invitations, permit hosts, or do anything that needs a recent sign-in, such as storing a credential, adding an
        agent or connecting an integration.

        `POST /api/v1/api-keys`. Requires `config:write`.

        Arguments:

        - permissions: Permissions of the key. The caller must have all of them. Whatever its permissions are, a key cannot manage API keys and roles.
        - allowed_addresses: Addresses from which the key can be used. Everywhere by default.
        - expires_at: Time at which the key expires. By default it does not expire.
        """
        request = Request(
            "POST",
            "/api/v1/api-keys",
            statuses=[201],
            body=gathered(
                {
                    "name": name,
                    "permissions": permissions,
                },
                {
                    "allowedAddresses": allowed_addresses,
                    "expiresAt": expires_at,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        api_key_id: ApiKeyId,
    ) -> Versioned[ApiKey]:
        """Returns an API key. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `member:write`.

        `GET /api/v1/api-keys/{apiKeyId}`. Requires `config:read`.
        """
        request = Request(
            "GET",
            "/api/v1/api-keys/{apiKeyId}",
            path_parameters={
                "apiKeyId": api_key_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        api_key_id: ApiKeyId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        name: Optional[ApiKeyName] = None,
        permissions: Optional[Sequence[Permission]] = None,
        allowed_addresses: Optional[Sequence[AddressRange]] = None,
        expires_at: Union[Optional[Rfc3339Time] | datetime, Unset] = UNSET,
    ) -> Versioned[ApiKey]:
        """Updates an API key of the caller. Omitted fields stay unchanged.

        `PATCH /api/v1/api-keys/{apiKeyId}`. Requires `config:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - permissions: Permissions of the key, as for a new key.
        - allowed_addresses: Addresses from which the key can be used. An empty list allows all.
        - expires_at: Time at which the key expires; null if it does not expire.
        """
        request = Request(
            "PATCH",
            "/api/v1/api-keys/{apiKeyId}",
            path_parameters={
                "apiKeyId": api_key_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "name": name,
                    "permissions": permissions,
                    "allowedAddresses": allowed_addresses,
                },
                {
                    "expiresAt": expires_at,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        api_key_id: ApiKeyId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes an API key, which stops working at once. Deleting a key of another user requires `member:write`.

        `DELETE /api/v1/api-keys/{apiKeyId}`. Requires `config:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/api-keys/{apiKeyId}",
            path_parameters={
                "apiKeyId": api_key_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def rotate(
        self,
        *,
        api_key_id: ApiKeyId,
        overlap_minutes: Optional[int] = None,
    ) -> ApiKeyWithSecret:
        """Replaces the secret of an API key of the caller. The previous secret stays valid for `overlapMinutes`, so that programs can change
        over without a failure. Older ones stop working at once.

        `POST /api/v1/api-keys/{apiKeyId}/rotate`. Requires `config:write`.

        Arguments:

        - overlap_minutes: Time for which the previous secret stays valid, in minutes.
        """
        request = Request(
            "POST",
            "/api/v1/api-keys/{apiKeyId}/rotate",
            path_parameters={
                "apiKeyId": api_key_id,
            },
            body=gathered(
                {},
                {
                    "overlapMinutes": overlap_minutes,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ApiKeyWithSecret = answer.body
        return body


class RolesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> RoleDefinitionPage:
        """Lists the roles that members can have.

        `GET /api/v1/roles`. Requires `member:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/roles",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RoleDefinitionPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[RoleDefinition]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/roles",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        name: RoleName,
    ) -> Versioned[RoleDefinition]:
        """Returns a role. Fails with `NOT_FOUND` if it does not exist.

        `GET /api/v1/roles/{name}`. Requires `member:read`.
        """
        request = Request(
            "GET",
            "/api/v1/roles/{name}",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        name: RoleName,
        permissions: Sequence[Permission],
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        description: Optional[str] = None,
    ) -> Versioned[RoleDefinition]:
        """Creates or replaces a custom role. Its members have the new permissions at once, also on open connections. Nobody can
        grant a permission that they lack, or change a role with such a permission. Fails with `CONFLICT` for a predefined role, and beyond
        `ownRoles`.

        `PUT /api/v1/roles/{name}`. Requires `member:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - description: Purpose of the role.
        - permissions: Permissions that the role grants. The caller must have all of them.
        """
        request = Request(
            "PUT",
            "/api/v1/roles/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[200, 201],
            takes_key=True,
            body=gathered(
                {
                    "permissions": permissions,
                },
                {
                    "description": description,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        name: RoleName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a custom role. Fails with `CONFLICT` if a member has it, and for a predefined role.

        `DELETE /api/v1/roles/{name}`. Requires `member:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/roles/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class JobsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        state: Optional[JobState] = None,
        type: Optional[JobType] = None,
    ) -> JobPage:
        """Lists the jobs that run on behalf of the caller, newest first. With `automation:manage`, lists all jobs of the tenant.

        `GET /api/v1/jobs`. Requires `automation:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - state: State of the jobs. All by default.
        - type: Type of the jobs. All by default.
        """
        request = Request(
            "GET",
            "/api/v1/jobs",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "state": state,
                    "type": type,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: JobPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        state: Optional[JobState] = None,
        type: Optional[JobType] = None,
    ) -> AsyncIterator[Job]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/jobs",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "state": state,
                    "type": type,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        job_id: JobId,
    ) -> Versioned[Job]:
        """Returns a job. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `automation:manage`.

        `GET /api/v1/jobs/{jobId}`. Requires `automation:read`.
        """
        request = Request(
            "GET",
            "/api/v1/jobs/{jobId}",
            path_parameters={
                "jobId": job_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        job_id: JobId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Job]:
        """Repeats `GET /api/v1/jobs/{jobId}` until the work has ended, and returns it.

        The work has ended if `state` is `done`, `dead` or `cancelled`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/jobs/{jobId}",
            path_parameters={
                "jobId": job_id,
            },
        )
        wait = Wait(
            "state",
            ["done", "dead", "cancelled"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def cancel(
        self,
        *,
        job_id: JobId,
        idempotency_key: Optional[str] = None,
    ) -> Job:
        """Cancels a job. If it is running, it is interrupted, and its result is discarded. Cancelling a cancelled job changes nothing. Fails with
        `CONFLICT` if the job has ended otherwise, or if a schedule, a turn, a comparison or a review depends on it: stop that instead.

        `POST /api/v1/jobs/{jobId}/cancel`. Requires `automation:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/jobs/{jobId}/cancel",
            path_parameters={
                "jobId": job_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Job = answer.body
        return body

    async def retry(
        self,
        *,
        job_id: JobId,
        idempotency_key: Optional[str] = None,
    ) -> Job:
        """Runs a job now that waits, is dead or was cancelled. Fails with `CONFLICT` if it is running or done, or if another job has taken its
        place.

        `POST /api/v1/jobs/{jobId}/retry`. Requires `automation:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/jobs/{jobId}/retry",
            path_parameters={
                "jobId": job_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Job = answer.body
        return body

    async def retry_all(
        self,
        *,
        type: JobType,
        idempotency_key: Optional[str] = None,
    ) -> RetriedJobs:
        """Runs all dead jobs of a type again: those of the caller, and with `automation:manage` those of the tenant.

        `POST /api/v1/jobs/retry`. Requires `automation:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - type: Type of the jobs.
        """
        request = Request(
            "POST",
            "/api/v1/jobs/retry",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "type": type,
            },
        )
        answer = await self._requester.request(request)
        body: RetriedJobs = answer.body
        return body


class SkillsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        project_id: Optional[ProjectId] = None,
        session_id: Optional[SessionId] = None,
    ) -> SkillPage:
        """Lists the tenant's skills, sorted by name. At most one of `projectId` and `sessionId` can be given.

        `GET /api/v1/skills`. Requires `skill:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - project_id: Project whose agents `enabled` refers to.
        - session_id: Session whose agent `enabled` refers to.
        """
        request = Request(
            "GET",
            "/api/v1/skills",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "projectId": project_id,
                    "sessionId": session_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SkillPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        project_id: Optional[ProjectId] = None,
        session_id: Optional[SessionId] = None,
    ) -> AsyncIterator[Skill]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/skills",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "projectId": project_id,
                    "sessionId": session_id,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        idempotency_key: Optional[str] = None,
        files: Sequence[FileUpload],
    ) -> Versioned[Skill]:
        """Uploads a skill. Agents get it once it is enabled. The body is a form (`multipart/form-data`) with a ZIP archive, or with the files
        of the skill, whose names are their paths. The files can be in one folder. Another name of the folder and texts that are too long
        are corrected, with `warnings`. Fails with `CONFLICT` if a skill of this name exists, and with `FILE_TOO_LARGE` beyond `skillBytes`,
        `skillUnpackedBytes` or `skillTextBytes`.

        `POST /api/v1/skills`. Requires `skill:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/skills",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            files=files,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        skill_id: SkillId,
    ) -> Versioned[SkillContent]:
        """Returns a skill with its instructions.

        `GET /api/v1/skills/{skillId}`. Requires `skill:read`.
        """
        request = Request(
            "GET",
            "/api/v1/skills/{skillId}",
            path_parameters={
                "skillId": skill_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def replace(
        self,
        *,
        skill_id: SkillId,
        idempotency_key: Optional[str] = None,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        files: Sequence[FileUpload],
    ) -> Versioned[Skill]:
        """Replaces the files of a skill. The body is the same as for an upload. Agents get the new files when they start the next time. If the
        name changes, the skill keeps its ID and its settings.

        `PUT /api/v1/skills/{skillId}`. Requires `skill:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        """
        request = Request(
            "PUT",
            "/api/v1/skills/{skillId}",
            path_parameters={
                "skillId": skill_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            takes_key=True,
            files=files,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        skill_id: SkillId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a skill. It is removed from the workspace of a session when its agent starts the next time.

        `DELETE /api/v1/skills/{skillId}`. Requires `skill:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/skills/{skillId}",
            path_parameters={
                "skillId": skill_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    def content(
        self,
        *,
        skill_id: SkillId,
    ) -> AsyncIterator[bytes]:
        """Downloads a skill as a ZIP archive with its folder.

        `GET /api/v1/skills/{skillId}/content`. Requires `skill:read`.
        """
        request = Request(
            "GET",
            "/api/v1/skills/{skillId}/content",
            path_parameters={
                "skillId": skill_id,
            },
        )
        return self._requester.read(request)

    async def enable(
        self,
        *,
        skill_id: SkillId,
        idempotency_key: Optional[str] = None,
        project_id: Optional[ProjectId] = None,
        session_id: Optional[SessionId] = None,
    ) -> Skill:
        """Enables a skill for a session, a project or the whole tenant. Agents get it when they start the next time. Requires `session:write`
        for a session, `project:write` for a project, and `skill:manage` for the tenant.

        `POST /api/v1/skills/{skillId}/enable`. Requires `skill:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/skills/{skillId}/enable",
            path_parameters={
                "skillId": skill_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "projectId": project_id,
                    "sessionId": session_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Skill = answer.body
        return body

    async def disable(
        self,
        *,
        skill_id: SkillId,
        idempotency_key: Optional[str] = None,
        project_id: Optional[ProjectId] = None,
        session_id: Optional[SessionId] = None,
    ) -> Skill:
        """Disables a skill for a session, a project or the whole tenant. Otherwise like `enable`.

        `POST /api/v1/skills/{skillId}/disable`. Requires `skill:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/skills/{skillId}/disable",
            path_parameters={
                "skillId": skill_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "projectId": project_id,
                    "sessionId": session_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Skill = answer.body
        return body

    async def reset(
        self,
        *,
        skill_id: SkillId,
        idempotency_key: Optional[str] = None,
        project_id: Optional[ProjectId] = None,
        session_id: Optional[SessionId] = None,
    ) -> Skill:
        """Removes the setting of a session or project, so that the one of its project or tenant applies again. Disables the skill if neither
        is given. Otherwise like `enable`.

        `POST /api/v1/skills/{skillId}/reset`. Requires `skill:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/skills/{skillId}/reset",
            path_parameters={
                "skillId": skill_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "projectId": project_id,
                    "sessionId": session_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: Skill = answer.body
        return body


class SearchOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def find(
        self,
        *,
        q: SearchQuery,
        type: Optional[SearchType] = None,
        activity: Optional[SearchActivity] = None,
        session_id: Optional[SessionId] = None,
        agent_type: Optional[AgentType] = None,
        project_id: Optional[ProjectId] = None,
        user_id: Optional[UserId] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        meaning: Optional[bool] = None,
        relax: Optional[bool] = None,
    ) -> SearchPage:
        """Searches everything in the tenant that the caller may read. Names rank before texts, whole words before parts of words, and new
        results before old ones. A message that forks share is returned once. Of a file, the first `searchTextLength` characters are
        searched. Later pages omit the results of earlier ones, and messages, sessions, files and entries that are newer than the first page.

        `GET /api/v1/search`. Requires `session:read`.

        Arguments:

        - type: Kind of the results.
        - activity: Kind of work to which the results are limited.
        - session_id: Session whose name and messages are searched.
        - agent_type: Agent of the sessions and automations.
        - project_id: Project of the sessions and automations.
        - user_id: User who wrote the message, created the resource, or caused the entry.
        - from_: Earliest time of a result.
        - to: Time before which the results lie.
        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - meaning: Whether to add results with a similar meaning. Has no effect with quotes in the query, or without an embedding model.
        - relax: Whether to search for a similar query if the words of `q` match nothing: without its numbers, with its typos corrected, or without
          some of its words. Words in double quotes stay as they are. If they match only weakly, such as inside other words, those results stay
          beside those of the similar query.
        """
        request = Request(
            "GET",
            "/api/v1/search",
            query=gathered(
                {
                    "q": q,
                },
                {
                    "type": type,
                    "activity": activity,
                    "sessionId": session_id,
                    "agentType": agent_type,
                    "projectId": project_id,
                    "userId": user_id,
                    "from": from_,
                    "to": to,
                    "limit": limit,
                    "cursor": cursor,
                    "meaning": meaning,
                    "relax": relax,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SearchPage = answer.body
        return body

    def find_all(
        self,
        *,
        q: SearchQuery,
        type: Optional[SearchType] = None,
        activity: Optional[SearchActivity] = None,
        session_id: Optional[SessionId] = None,
        agent_type: Optional[AgentType] = None,
        project_id: Optional[ProjectId] = None,
        user_id: Optional[UserId] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        limit: Optional[int] = None,
        meaning: Optional[bool] = None,
        relax: Optional[bool] = None,
    ) -> AsyncIterator[SearchHit]:
        """Iterates over all items of `find` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/search",
            query=gathered(
                {
                    "q": q,
                },
                {
                    "type": type,
                    "activity": activity,
                    "sessionId": session_id,
                    "agentType": agent_type,
                    "projectId": project_id,
                    "userId": user_id,
                    "from": from_,
                    "to": to,
                    "limit": limit,
                    "meaning": meaning,
                    "relax": relax,
                },
            ),
        )
        return pages(self._requester, request)

    async def suggest(
        self,
        *,
        q: SearchQuery,
        type: Optional[SearchType] = None,
        activity: Optional[SearchActivity] = None,
        session_id: Optional[SessionId] = None,
        agent_type: Optional[AgentType] = None,
        project_id: Optional[ProjectId] = None,
        user_id: Optional[UserId] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
        limit: Optional[int] = None,
    ) -> SearchSuggestions:
        """Completes the last word of a query, from two characters on, by the words of the newest results.

        `GET /api/v1/search/suggest`. Requires `session:read`.

        Arguments:

        - type: Kind of the results.
        - activity: Kind of work to which the results are limited.
        - session_id: Session whose name and messages are searched.
        - agent_type: Agent of the sessions and automations.
        - project_id: Project of the sessions and automations.
        - user_id: User who wrote the message, created the resource, or caused the entry.
        - from_: Earliest time of a result.
        - to: Time before which the results lie.
        - limit: Maximum number of suggestions.
        """
        request = Request(
            "GET",
            "/api/v1/search/suggest",
            query=gathered(
                {
                    "q": q,
                },
                {
                    "type": type,
                    "activity": activity,
                    "sessionId": session_id,
                    "agentType": agent_type,
                    "projectId": project_id,
                    "userId": user_id,
                    "from": from_,
                    "to": to,
                    "limit": limit,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SearchSuggestions = answer.body
        return body


class SignInProvidersOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> SignInProviderPage:
        """Lists the tenant's single sign-on (SSO) providers by name.

        `GET /api/v1/sign-in-providers`. Requires `tenant:admin`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/sign-in-providers",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SignInProviderPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[SignInProvider]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/sign-in-providers",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        name: SignInProviderName,
    ) -> Versioned[SignInProvider]:
        """Returns a single sign-on provider. Fails with `NOT_FOUND` if it does not exist.

        `GET /api/v1/sign-in-providers/{name}`. Requires `tenant:admin`.
        """
        request = Request(
            "GET",
            "/api/v1/sign-in-providers/{name}",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        name: SignInProviderName,
        issuer: IssuerUrl,
        client_id: ClientId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        company: Optional[CompanyName] = None,
        client_secret: Optional[str] = None,
        role: Optional[RoleName] = None,
    ) -> Versioned[SignInProvider]:
        """Creates or replaces a single sign-on provider. The gateway asks the provider first, and fails with `INVALID_MESSAGE` if it does not answer as
        an OpenID Connect provider or rejects client ID or secret. With another issuer, all sessions that began there end. Fails with
        `CONFLICT` if people have no accounts at the gateway.

        A single sign-on opens only the provider's tenant. On a gateway with several tenants, the sign-in page asks for the work address to
        find the provider. A person has 10 minutes at the provider. The ID token must be signed with a published key, so HS256 does not work.
        UserInfo may be JSON or signed, and neither may be encrypted. Clocks may differ by 30 seconds.

        - The address is `email` of the UserInfo endpoint or the ID token, or else `upn`, or in Entra `preferred_username`. At Google, only
        Workspace accounts are accepted.
        - The time of the sign-in is `auth_time` of the ID token. Google never asks a person to sign in again, so each sign-in there counts as
        recent.
        - A second factor is reported by `amr` with `mfa`, or with two kinds of factors such as `pwd` and `otp`. It can also be reported by
        `acr` with a level from `2` to `4`, `phr`, `phrh`, or the multi-factor value of Okta, AD FS, PAPE or REFEDS. A person who has
        two-factor authentication at the gateway needs it for actions that require a recent sign-in.

        The gateway identifies a person by `sub`. If the issuer's URL changes, people keep their accounts as long as `sub` and the verified
        address stay the same. The address matters at the first sign-in:

        - An invited person gets the role of the invitation, and needs its link only if the provider reports the address as unverified.
        - An existing account opens if the provider reports the address as verified, by `email_verified` or in Entra by `xms_edov`. If that
        account has not confirmed the address by email, the person first signs in as before, and continues at `/account`.
        - If the account belongs to another user of the provider, the sign-in fails with `ADDRESS_TAKEN`, even if that provider was deleted.

        An address that changes at the provider changes at the next single sign-on, unless another account has it, or it is unverified while
        the old one was confirmed. If the account has a password, the new address applies to password resets and to other tenants only after
        the person has signed in with it and the password.

        After a single sign-on, a person cannot change passkeys, second factors or the password. An account without a password cannot get one
        by a reset, so disabling somebody at the provider prevents new sign-ins. If you delete the provider, such people need a link from
        `diminuendo operator recover`.

        `PUT /api/v1/sign-in-providers/{name}`. Requires `tenant:admin`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - company: Name on the sign-in page. By default the name of the provider.
        - issuer: The provider's issuer. The gateway finds its endpoints by OpenID Connect Discovery.
        - client_id: ID of the gateway at the provider.
        - client_secret: Secret of the gateway at the provider. It is stored encrypted and never returned. Can be omitted if the provider exists with this
          issuer and client ID: it then keeps its secret.
        - role: Role of people who sign in for the first time. The caller must have all of its permissions. By default, people need an invitation.
        """
        request = Request(
            "PUT",
            "/api/v1/sign-in-providers/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            statuses=[200, 201],
            body=gathered(
                {
                    "issuer": issuer,
                    "clientId": client_id,
                },
                {
                    "company": company,
                    "clientSecret": client_secret,
                    "role": role,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        name: SignInProviderName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a single sign-on provider, and ends all sessions that began there.

        `DELETE /api/v1/sign-in-providers/{name}`. Requires `tenant:admin`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sign-in-providers/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class DirectoriesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        name: SignInProviderName,
    ) -> Versioned[ProviderDirectory]:
        """Returns the rules and URLs of the directory behind a single sign-on provider. It has the version of the provider.

        `GET /api/v1/sign-in-providers/{name}/directory`. Requires `tenant:admin`.
        """
        request = Request(
            "GET",
            "/api/v1/sign-in-providers/{name}/directory",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        name: SignInProviderName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        required: Optional[bool] = None,
        emergency_owner: Optional[UserId] = None,
        max_age_minutes: Optional[int] = None,
        group_roles: Optional[Sequence[GroupRole]] = None,
        groups_claim: Optional[str] = None,
        groups_scope: Optional[str] = None,
        successor: Optional[UserId] = None,
    ) -> Versioned[ProviderDirectory]:
        """Replaces the rules of the directory behind a single sign-on provider. They apply at once, also to open connections. Only owners can
        do this.

        Requiring single sign-on does not affect a person's other tenants, and members with a password keep their account. `maxAgeMinutes` also
        limits other kinds of sign-in. The age counts from the provider's `auth_time`, and for a command line from the sign-in that approved
        it. A back-channel logout ends the sign-ins of its session at the provider, and the command lines that they approved. If it names no
        session, it ends all of the person's sign-ins from that provider.

        - For a group that SCIM manages, the claim is ignored.
        - A group does not admit somebody who was removed. Members who were never in a listed group keep their role.
        - Groups change the role of a member who joined with a password only after their first single sign-on, because nothing else proves
        their address.
        - No group changes the role of the last owner or the emergency owner.

        `PUT /api/v1/sign-in-providers/{name}/directory`. Requires `tenant:admin`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - required: Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false.
        - emergency_owner: ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
          group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
        - max_age_minutes: Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons.
        - group_roles: Roles of groups. The first rule that matches applies.
        - groups_claim: Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`.
        - groups_scope: Further scope that a sign-in requests, if the provider sends groups only then.
        - successor: ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
          cannot run them, it is the owner who joined first. Responses have the ID.
        """
        request = Request(
            "PUT",
            "/api/v1/sign-in-providers/{name}/directory",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "required": required,
                    "emergencyOwner": emergency_owner,
                    "maxAgeMinutes": max_age_minutes,
                    "groupRoles": group_roles,
                    "groupsClaim": groups_claim,
                    "groupsScope": groups_scope,
                    "successor": successor,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def create_token(
        self,
        *,
        name: SignInProviderName,
    ) -> ScimToken:
        """Creates the token by which a directory manages members with SCIM 2.0. An earlier token stops working. Only owners can do this.

        A user needs an address in a confirmed domain, in `emails` or as `userName`. A sign-in finds its user by `externalId` if that is the
        `sub`, or else by the address, which the provider must not report as unverified.

        - Creating a user adds a member with the provider's role, or else `member`. If a member has the address, the user stands for them.
        - Changing a user changes the name and the address of the account, unless it has a password, a passkey or another provider.
        - Deactivating or deleting a user removes the member, unless that is the last owner. Other members and open invitations with the user's
        address or `userName` are removed too, unless another active user has it.
        - Reactivating a user restores the member with the role of their groups, or else their former role, but never as an owner.
        - A member who was removed by hand stays out until the directory deactivates and reactivates them. Erasing a former member also deletes
        their user.

        The gateway serves `Users` and `Groups` with `PATCH`, filters and paging, and stores all attributes except `password`. It does not
        support bulk requests, searches by `POST`, `/Me`, sorting, ETags or groups within groups. SCIM has its own limits, and the rate limits
        for REST do not apply.

        `POST /api/v1/sign-in-providers/{name}/scim-token`. Requires `tenant:admin`.
        """
        request = Request(
            "POST",
            "/api/v1/sign-in-providers/{name}/scim-token",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        body: ScimToken = answer.body
        return body

    async def delete_token(
        self,
        *,
        name: SignInProviderName,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes the SCIM token. Members, and what the directory has sent, stay. Fails with `NOT_FOUND` if there is none. Only owners can do this.

        `DELETE /api/v1/sign-in-providers/{name}/scim-token`. Requires `tenant:admin`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/sign-in-providers/{name}/scim-token",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class CredentialsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> CredentialPage:
        """Lists the tenant's credentials by name.

        `GET /api/v1/credentials`. Requires `credential:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/credentials",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: CredentialPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Credential]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/credentials",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        name: CredentialName,
    ) -> Versioned[Credential]:
        """Returns a credential without its value. Fails with `NOT_FOUND` if it does not exist.

        `GET /api/v1/credentials/{name}`. Requires `credential:read`.
        """
        request = Request(
            "GET",
            "/api/v1/credentials/{name}",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        name: CredentialName,
        value: str,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
    ) -> Versioned[Credential]:
        """Creates or replaces a credential.

        `PUT /api/v1/credentials/{name}`. Requires `credential:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - value: Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn.
        """
        request = Request(
            "PUT",
            "/api/v1/credentials/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            statuses=[200, 201],
            body={
                "value": value,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def rotate(
        self,
        *,
        idempotency_key: Optional[str] = None,
        all_tenants: Optional[bool] = None,
    ) -> KeyRotation:
        """Encrypts all stored secrets of the tenant with the current key, also those of integrations and sign-in providers. They stay usable
        meanwhile. The request can be repeated at any time, and has no effect if all secrets have the current key.

        `POST /api/v1/credentials/rotate`. Requires `credential:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - all_tenants: Whether to rotate the key for all tenants of the gateway. Only operators can do this.
        """
        request = Request(
            "POST",
            "/api/v1/credentials/rotate",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "allTenants": all_tenants,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: KeyRotation = answer.body
        return body

    async def delete(
        self,
        *,
        name: CredentialName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a credential. Running agents keep its value until their turn ends.

        `DELETE /api/v1/credentials/{name}`. Requires `credential:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/credentials/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class PersonalCredentialsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> CredentialPage:
        """Lists the caller's credentials by name.

        `GET /api/v1/me/credentials`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/me/credentials",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: CredentialPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Credential]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/me/credentials",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        name: CredentialName,
    ) -> Versioned[Credential]:
        """Returns a credential of the caller without its value. Fails with `NOT_FOUND` if it does not exist.

        `GET /api/v1/me/credentials/{name}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/me/credentials/{name}",
            path_parameters={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        name: CredentialName,
        value: str,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
    ) -> Versioned[Credential]:
        """Creates or replaces a credential of the caller. Agents that list its name in `personalCredentials` use it from their next turn on.
        Fails with `INVALID_MESSAGE` beyond the limit `personalCredentials`.

        `PUT /api/v1/me/credentials/{name}`. Requires `session:create`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - value: Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn.
        """
        request = Request(
            "PUT",
            "/api/v1/me/credentials/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            statuses=[200, 201],
            body={
                "value": value,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        name: CredentialName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a credential of the caller. A running turn keeps its value until it ends.

        `DELETE /api/v1/me/credentials/{name}`. Requires `session:read`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/me/credentials/{name}",
            path_parameters={
                "name": name,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class PersonalSignInsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def start(
        self,
        *,
        agent_type: AgentType,
        method_id: Optional[str] = None,
    ) -> AgentSignIn:
        """Starts a sign-in of the caller at the provider of an agent. Wait until it has a `url`, and then until it has ended. It fails after
        `agentSignInTimeout`, and if the agent has no sign-in that the gateway can store. A running sign-in of the caller on the same gateway
        is cancelled.

        `POST /api/v1/me/agent-sign-ins`. Requires `session:create`.

        Arguments:

        - method_id: One of the agent's methods; with another one the sign-in fails. Defaults to the first.
        """
        request = Request(
            "POST",
            "/api/v1/me/agent-sign-ins",
            statuses=[202],
            body=gathered(
                {
                    "agentType": agent_type,
                },
                {
                    "methodId": method_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body

    async def read(
        self,
        *,
        sign_in_id: Uuid,
    ) -> AgentSignIn:
        """Returns a sign-in of the caller. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`.

        `GET /api/v1/me/agent-sign-ins/{signInId}`. Requires `session:create`.

        Arguments:

        - sign_in_id: ID of the sign-in.
        """
        request = Request(
            "GET",
            "/api/v1/me/agent-sign-ins/{signInId}",
            path_parameters={
                "signInId": sign_in_id,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body

    async def wait(
        self,
        *,
        sign_in_id: Uuid,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> AgentSignIn:
        """Repeats `GET /api/v1/me/agent-sign-ins/{signInId}` until the work has ended, and returns it.

        The work has ended if `status` is `complete`, `failed` or `cancelled`.
        A wait also ends for a person, if `status` is `waiting`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.

        Arguments:

        - sign_in_id: ID of the sign-in.
        """
        request = Request(
            "GET",
            "/api/v1/me/agent-sign-ins/{signInId}",
            path_parameters={
                "signInId": sign_in_id,
            },
        )
        wait = Wait(
            "status",
            ["complete", "failed", "cancelled"],
            ["waiting"],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        body: AgentSignIn = answer.body
        return body

    async def send_code(
        self,
        *,
        sign_in_id: Uuid,
        code: str,
    ) -> AgentSignIn:
        """Passes a code to the agent of the caller's sign-in. Fails with `CONFLICT` unless `needsCode` is true.

        `POST /api/v1/me/agent-sign-ins/{signInId}/code`. Requires `session:create`.

        Arguments:

        - sign_in_id: ID of the sign-in.
        - code: The code that the linked page shows.
        """
        request = Request(
            "POST",
            "/api/v1/me/agent-sign-ins/{signInId}/code",
            path_parameters={
                "signInId": sign_in_id,
            },
            body={
                "code": code,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body

    async def cancel(
        self,
        *,
        sign_in_id: Uuid,
    ) -> AgentSignIn:
        """Cancels a sign-in of the caller. A sign-in that has ended stays unchanged.

        `POST /api/v1/me/agent-sign-ins/{signInId}/cancel`. Requires `session:create`.

        Arguments:

        - sign_in_id: ID of the sign-in.
        """
        request = Request(
            "POST",
            "/api/v1/me/agent-sign-ins/{signInId}/cancel",
            path_parameters={
                "signInId": sign_in_id,
            },
        )
        answer = await self._requester.request(request)
        body: AgentSignIn = answer.body
        return body


class PersonalSignedInAgentsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> SignedInAgentPage:
        """Lists the agents to which the caller has signed in.

        `GET /api/v1/me/signed-in-agents`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/me/signed-in-agents",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SignedInAgentPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[SignedInAgent]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/me/signed-in-agents",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def delete(
        self,
        *,
        agent_type: AgentType,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Signs the caller out of an agent. Deletes the stored sign-in, without revoking it at the provider.

        `DELETE /api/v1/me/signed-in-agents/{agentType}`. Requires `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/me/signed-in-agents/{agentType}",
            path_parameters={
                "agentType": agent_type,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class SignedInAgentsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> SignedInAgentPage:
        """Lists the sign-ins of an operator. In development mode, these are the gateway's, without those in the home folder of its user. On a
        team's server, they are the unused ones, and the caller's personal ones of other agents.

        `GET /api/v1/signed-in-agents`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/signed-in-agents",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: SignedInAgentPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[SignedInAgent]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/signed-in-agents",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def delete(
        self,
        *,
        agent_type: AgentType,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Signs an agent out. Deletes the sign-in that the list has, without revoking it at the provider.

        `DELETE /api/v1/signed-in-agents/{agentType}`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/signed-in-agents/{agentType}",
            path_parameters={
                "agentType": agent_type,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def claim(
        self,
        *,
        agent_type: AgentType,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Makes an unused sign-in the caller's personal one in their tenant. Fails with `FORBIDDEN` if the operators' journal shows that somebody
        else has made it. Fails with `CONFLICT` if the caller has a personal sign-in of the agent, and in development mode.

        `POST /api/v1/signed-in-agents/{agentType}/claim`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/signed-in-agents/{agentType}/claim",
            path_parameters={
                "agentType": agent_type,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class InvitationsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> InvitationPage:
        """Lists the invitations that can still be accepted, newest first.

        `GET /api/v1/invitations`. Requires `member:write`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/invitations",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: InvitationPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Invitation]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/invitations",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        role: RoleName,
        email: Optional[EmailAddress] = None,
        expires_in_hours: Optional[int] = None,
    ) -> InvitationWithToken:
        """Invites a person to the tenant. Emails the link if the invitation is for an email address and the gateway has an SMTP server. The response is not
        stored, so a repeated request creates another invitation. Fails with `CONFLICT` beyond `openInvitations`.

        `POST /api/v1/invitations`. Requires `member:write`.

        Arguments:

        - email: Address of the invited person. The invitation confirms it. By default, everybody with the token can accept the invitation.
        - role: Role of the new member. The caller must have all of its permissions, also when the invitation is accepted. Only owners invite owners.
        - expires_in_hours: Time until the invitation expires, in hours.
        """
        request = Request(
            "POST",
            "/api/v1/invitations",
            statuses=[201],
            body=gathered(
                {
                    "role": role,
                },
                {
                    "email": email,
                    "expiresInHours": expires_in_hours,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: InvitationWithToken = answer.body
        return body

    async def delete(
        self,
        *,
        invitation_id: InvitationId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes an invitation, which can no longer be accepted. Fails with `NOT_FOUND` if it does not exist or was accepted.

        `DELETE /api/v1/invitations/{invitationId}`. Requires `member:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/invitations/{invitationId}",
            path_parameters={
                "invitationId": invitation_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def accept(
        self,
        *,
        invitation_id: InvitationId,
        token: str,
    ) -> AcceptedInvitation:
        """Makes the caller a member of the tenant in their token. An invitation works once. Members keep their role. Fails with `NOT_FOUND` if
        the invitation has expired, was accepted by somebody else, or is for another email address or tenant.

        `POST /api/v1/invitations/{invitationId}/accept`.

        Arguments:

        - token: The invitation's token.
        """
        request = Request(
            "POST",
            "/api/v1/invitations/{invitationId}/accept",
            path_parameters={
                "invitationId": invitation_id,
            },
            body={
                "token": token,
            },
        )
        answer = await self._requester.request(request)
        body: AcceptedInvitation = answer.body
        return body


class IntegrationsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> IntegrationPage:
        """Lists the services that the tenant can connect, by name, with the state of each connection.

        `GET /api/v1/integrations`. Requires `config:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/integrations",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: IntegrationPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Integration]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/integrations",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        integration: IntegrationName,
    ) -> Versioned[Integration]:
        """Returns an integration. Fails with `NOT_FOUND` if the gateway does not support the service.

        `GET /api/v1/integrations/{integration}`. Requires `config:read`.
        """
        request = Request(
            "GET",
            "/api/v1/integrations/{integration}",
            path_parameters={
                "integration": integration,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        integration: IntegrationName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        token: Optional[IntegrationSecret] = None,
        private_key: Optional[str] = None,
        app_token: Optional[IntegrationSecret] = None,
        signing_secret: Optional[IntegrationSecret] = None,
        url: Optional[str] = None,
        app_id: Optional[str] = None,
        agent_type: Optional[AgentType] = None,
        project_id: Optional[ProjectId] = None,
        strangers: Optional[UserId] = None,
        pull_requests: Optional[bool] = None,
        label: Optional[LinearName] = None,
        working_state: Optional[LinearName] = None,
        done_state: Optional[LinearName] = None,
    ) -> Versioned[Integration]:
        r"""Connects a service, or changes its connection. The gateway asks the service first, and fails with `INVALID_MESSAGE` if the service
        rejects the token or the key.

        **GitHub**

        - GitHub does not offer the permission Checks to fine-grained tokens. The gateway then reads the jobs of GitHub Actions and the commit
        statuses. Annotations and the check runs of other services need an App or a classic token.
        - An App writes as `NAME[bot]`. Its key may also be on one line with `\n` for line ends, in Base64, or in PKCS #8. To replace the key,
        connect again with the ID and the new key. Changing between a token and an App deletes the other secret.
        - New permissions and installations need no restart, but a long list of repositories can be a minute old. A public repository without
        the App can still be registered and cloned. A renamed or transferred repository keeps working under its former name.
        - If a pull request is part of a stack, merge those below it first. The gateway offers no automatic merge for a stack.

        **Slack**

        - A workspace belongs to one tenant. To receive events over HTTP, switch off Socket Mode, pass `signingSecret` in place of `appToken`,
        and enter `https://GATEWAY/hooks/slack/TENANT` as the request URL of events and of interactivity.
        - A message that follows a question and mentions nobody is its answer. It can have a number, several numbers such as `1, 3` where that
        is allowed, or free text. If the agent asks several questions at once, write one line for each.
        - The agent receives a message with forwarded messages and up to 5 files of 4 MiB. After the first message, it also receives what
        programs have posted meanwhile. Slack's rate limit can delay those posts to a later message, and a restart of the gateway then drops
        them. Attachments above 40,000 characters and earlier messages above 20,000 lose their middle, and the prompt says so.
        - The bot's posts mention nobody. If Slack rejects the buttons of a request, answer it in the console.
        - The bot works in channels that are shared by Slack Connect or within Enterprise Grid. People of all workspaces of your organization
        act as members. `strangers` does not apply to people of other companies, and their earlier messages are marked as theirs.

        **Linear**

        - A comment answers a question in the same way as a message in Slack. The gateway's comments mention nobody, and a link on the issue
        shows the agent's progress.
        - The gateway downloads the uploads of an issue itself, and attaches up to 5 files of 4 MiB to each prompt, images first. The prompt
        names the files that are missing.
        - If a rule or an integration assigns or labels an issue, the agent works for the issue's creator. If no person has created it, the
        agent works for `strangers`, or does not begin.
        - If an issue is assigned or labelled again, its session gets another turn with the current issue and its comments.
        - The gateway never changes the state of an issue that is completed, cancelled or a duplicate. It still answers comments in the issue's
        session, but only a new assignment starts a session.

        **Pull requests**

        - With `pullRequests`, turns from the console are delivered too. The member who has sent the last prompt must still have
        `session:write`. Nothing is delivered after a failed or stopped turn, or while work runs in the background.
        - The title is the name of the session, and the description is the agent's answer. Later turns add commits and change neither text.

        `PUT /api/v1/integrations/{integration}`. Requires `integration:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - token: Access token of the service. Required for a new connection, and for another `url`, unless `appId` is given.
        - private_key: Private key of the GitHub App that `appId` names: the content of its `.pem` file. It is stored encrypted and never returned.
        - app_token: App-level token of Slack, by which the gateway receives events without a public address.
        - signing_secret: Secret with which Slack or Linear signs the requests that it sends to the gateway.
        - url: URL of the service's API, for an installation of one's own such as GitHub Enterprise Server. By default the public service.
        - app_id: App ID or client ID of a GitHub App. The gateway then acts as this App, with `privateKey` in place of `token`.
        - agent_type: Agent of the sessions that people start at the service. By default that of the project, or the default one of the gateway.
        - project_id: Project of these sessions.
        - strangers: Member with whose permissions people act who are not members of the tenant. The caller must have all of these permissions. By default,
          such people are rejected.
        - pull_requests: If true, the gateway commits and pushes the changes of these sessions after each finished turn, and opens a pull request. It acts for
          the member who has sent the last prompt. Private sessions and those of direct messages are excluded. By default, only people open
          pull requests.
        - label: Name of a label in Linear. Issues that have it are for the agent, like those that are assigned to the gateway's user.
        - working_state: State in Linear to which an issue moves when the agent begins to work. By default it stays.
        - done_state: State in Linear to which an issue moves when the agent has answered. A session with a repository must also have an open pull request.
          By default the issue stays.
        """
        request = Request(
            "PUT",
            "/api/v1/integrations/{integration}",
            path_parameters={
                "integration": integration,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            body=gathered(
                {},
                {
                    "token": token,
                    "privateKey": private_key,
                    "appToken": app_token,
                    "signingSecret": signing_secret,
                    "url": url,
                    "appId": app_id,
                    "agentType": agent_type,
                    "projectId": project_id,
                    "strangers": strangers,
                    "pullRequests": pull_requests,
                    "label": label,
                    "workingState": working_state,
                    "doneState": done_state,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        integration: IntegrationName,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Disconnects a service and deletes its secrets. Fails with `NOT_FOUND` if it is not connected.

        `DELETE /api/v1/integrations/{integration}`. Requires `integration:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/integrations/{integration}",
            path_parameters={
                "integration": integration,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class WebhooksOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> WebhookPage:
        """Lists the tenant's webhooks, newest first.

        `GET /api/v1/webhooks`. Requires `integration:manage`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/webhooks",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: WebhookPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Webhook]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/webhooks",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        url: WebhookUrl,
        types: EntryTypePrefixes,
        description: Optional[WebhookDescription] = None,
    ) -> Versioned[WebhookWithSecret]:
        """Creates a webhook. It receives entries about the whole tenant. The response is not stored, so a
        repeated request creates another webhook. Fails with `CONFLICT` if the tenant has `webhooks` webhooks already.

        The gateway follows no redirects, and does not retry a delivery before the time in `Retry-After`. After five failures in a row, the
        endpoint gets a cooldown, which grows from a minute to an hour. Once it works again, it receives everything that waits.

        `POST /api/v1/webhooks`. Requires `integration:manage` and `audit:read`.
        """
        request = Request(
            "POST",
            "/api/v1/webhooks",
            statuses=[201],
            body=gathered(
                {
                    "url": url,
                    "types": types,
                },
                {
                    "description": description,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        webhook_id: WebhookId,
    ) -> Versioned[Webhook]:
        """Returns a webhook.

        `GET /api/v1/webhooks/{webhookId}`. Requires `integration:manage`.
        """
        request = Request(
            "GET",
            "/api/v1/webhooks/{webhookId}",
            path_parameters={
                "webhookId": webhook_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        webhook_id: WebhookId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        url: Optional[WebhookUrl] = None,
        types: Optional[EntryTypePrefixes] = None,
        description: Union[Optional[WebhookDescription], Unset] = UNSET,
        enabled: Optional[bool] = None,
    ) -> Versioned[Webhook]:
        """Updates a webhook. Omitted fields stay unchanged.

        `PATCH /api/v1/webhooks/{webhookId}`. Requires `integration:manage` and `audit:read`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - description: New description; null to remove it.
        - enabled: Whether the endpoint receives new entries. Entries that are written while it is disabled are not sent later.
        """
        request = Request(
            "PATCH",
            "/api/v1/webhooks/{webhookId}",
            path_parameters={
                "webhookId": webhook_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "url": url,
                    "types": types,
                    "enabled": enabled,
                },
                {
                    "description": description,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        webhook_id: WebhookId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes a webhook with its deliveries.

        `DELETE /api/v1/webhooks/{webhookId}`. Requires `integration:manage`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/webhooks/{webhookId}",
            path_parameters={
                "webhookId": webhook_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def test(
        self,
        *,
        webhook_id: WebhookId,
        idempotency_key: Optional[str] = None,
    ) -> WebhookDelivery:
        """Sends an entry of the type `webhook.tested` to the endpoint, once, and returns the result. Works for disabled webhooks, too.

        `POST /api/v1/webhooks/{webhookId}/test`. Requires `integration:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/webhooks/{webhookId}/test",
            path_parameters={
                "webhookId": webhook_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: WebhookDelivery = answer.body
        return body

    async def rotate_secret(
        self,
        *,
        webhook_id: WebhookId,
    ) -> WebhookWithSecret:
        """Replaces the secret of a webhook. For 24 hours, deliveries are signed with the previous secret, too, so that the endpoint can change over without a
        failure.

        `POST /api/v1/webhooks/{webhookId}/rotate-secret`. Requires `integration:manage`.
        """
        request = Request(
            "POST",
            "/api/v1/webhooks/{webhookId}/rotate-secret",
            path_parameters={
                "webhookId": webhook_id,
            },
        )
        answer = await self._requester.request(request)
        body: WebhookWithSecret = answer.body
        return body

    async def list_deliveries(
        self,
        *,
        webhook_id: WebhookId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        state: Optional[WebhookDeliveryState] = None,
    ) -> WebhookDeliveryPage:
        """Lists the deliveries of the last 30 days, newest first.

        `GET /api/v1/webhooks/{webhookId}/deliveries`. Requires `integration:manage`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - state: Only deliveries in this state.
        """
        request = Request(
            "GET",
            "/api/v1/webhooks/{webhookId}/deliveries",
            path_parameters={
                "webhookId": webhook_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "state": state,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: WebhookDeliveryPage = answer.body
        return body

    def list_deliveries_all(
        self,
        *,
        webhook_id: WebhookId,
        limit: Optional[int] = None,
        state: Optional[WebhookDeliveryState] = None,
    ) -> AsyncIterator[WebhookDelivery]:
        """Iterates over all items of `list_deliveries` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/webhooks/{webhookId}/deliveries",
            path_parameters={
                "webhookId": webhook_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "state": state,
                },
            ),
        )
        return pages(self._requester, request)

    async def redeliver(
        self,
        *,
        webhook_id: WebhookId,
        delivery_id: WebhookDeliveryId,
        idempotency_key: Optional[str] = None,
    ) -> WebhookDelivery:
        """Sends a delivery again at once, whatever its state is, and returns the result. If a pending delivery fails, the gateway tries again as
        planned. Fails with `NOT_FOUND` while the entry's session is private.

        `POST /api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver`. Requires `integration:manage`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver",
            path_parameters={
                "webhookId": webhook_id,
                "deliveryId": delivery_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: WebhookDelivery = answer.body
        return body


class TenantsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        state: Optional[TenantState] = None,
    ) -> TenantPage:
        """Lists the tenants, including those that a token has created.

        `GET /api/v1/tenants`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - state: State of the tenants. All by default.
        """
        request = Request(
            "GET",
            "/api/v1/tenants",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "state": state,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TenantPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
        state: Optional[TenantState] = None,
    ) -> AsyncIterator[Tenant]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/tenants",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "state": state,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        id: TenantId,
        idempotency_key: Optional[str] = None,
        name: Optional[TenantName] = None,
        note: Optional[TenantNote] = None,
    ) -> Versioned[Tenant]:
        """Creates a tenant without members. Fails with `CONFLICT` if a tenant has or had the ID, in whatever case.

        `POST /api/v1/tenants`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - name: Display name. The ID by default.
        - note: Empty by default.
        """
        request = Request(
            "POST",
            "/api/v1/tenants",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "id": id,
                },
                {
                    "name": name,
                    "note": note,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        tenant_id: TenantId,
    ) -> Versioned[Tenant]:
        """Returns a tenant. Its `ETag` changes with its name, note and state.

        `GET /api/v1/tenants/{tenantId}`.
        """
        request = Request(
            "GET",
            "/api/v1/tenants/{tenantId}",
            path_parameters={
                "tenantId": tenant_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        tenant_id: TenantId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Tenant]:
        """Repeats `GET /api/v1/tenants/{tenantId}` until the work has ended, and returns it.

        The work has ended if `state` is `active`, `suspended`, `archived` or `purged`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/tenants/{tenantId}",
            path_parameters={
                "tenantId": tenant_id,
            },
        )
        wait = Wait(
            "state",
            ["active", "suspended", "archived", "purged"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        tenant_id: TenantId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        name: Optional[TenantName] = None,
        note: Optional[TenantNote] = None,
    ) -> Versioned[Tenant]:
        """Changes the name or the note of a tenant. Fails with `CONFLICT` once a purge has started.

        `PATCH /api/v1/tenants/{tenantId}`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "PATCH",
            "/api/v1/tenants/{tenantId}",
            path_parameters={
                "tenantId": tenant_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "name": name,
                    "note": note,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def invite(
        self,
        *,
        tenant_id: TenantId,
    ) -> OwnerInvitation:
        """Creates the link for the first owner of a tenant, in place of earlier ones. Fails with `CONFLICT` if the tenant has members, who decide
        themselves who joins, or if it is not active.

        `POST /api/v1/tenants/{tenantId}/invitation`.
        """
        request = Request(
            "POST",
            "/api/v1/tenants/{tenantId}/invitation",
            path_parameters={
                "tenantId": tenant_id,
            },
        )
        answer = await self._requester.request(request)
        body: OwnerInvitation = answer.body
        return body

    async def suspend(
        self,
        *,
        tenant_id: TenantId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Tenant]:
        """Suspends a tenant. Its connections close, its running turns stop, and its agents end. Jobs, automations, webhooks, integrations and
        queued turns wait until it is resumed. Fails with `CONFLICT` once a purge has started.

        When the request returns, nothing runs in the tenant at any gateway. API keys, signed links and incoming webhooks fail like all
        requests, and retention removes nothing. Operators can still manage tenants if their own is suspended, and `diminuendo operator invite`
        also works for a suspended or archived tenant.

        `POST /api/v1/tenants/{tenantId}/suspend`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/tenants/{tenantId}/suspend",
            path_parameters={
                "tenantId": tenant_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def resume(
        self,
        *,
        tenant_id: TenantId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Tenant]:
        """Resumes a suspended or archived tenant. Work that has waited continues. Fails with `CONFLICT` once a purge has started.

        `POST /api/v1/tenants/{tenantId}/resume`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/tenants/{tenantId}/resume",
            path_parameters={
                "tenantId": tenant_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def archive(
        self,
        *,
        tenant_id: TenantId,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[Tenant]:
        """Archives a tenant. It stops like a suspended one, but its clients are asked not to retry. Fails with `CONFLICT` from the start of a
        purge.

        `POST /api/v1/tenants/{tenantId}/archive`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/tenants/{tenantId}/archive",
            path_parameters={
                "tenantId": tenant_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def purge(
        self,
        *,
        tenant_id: TenantId,
        name: TenantName,
        idempotency_key: Optional[str] = None,
    ) -> Tenant:
        """Permanently removes all data of a tenant. The purge continues in the background, also after a restart, until the state is `purged`. Fails
        with `INVALID_MESSAGE` if `name` is not that of the tenant. On a gateway with its own accounts, fails with `CONFLICT` for the tenant in
        the caller's token.

        The tenant is closed at once. Its data is removed from the data folders, the configuration store, PostgreSQL, the bucket and Podium.
        While the embedded Concordance rewrites its files, requests of other tenants for configuration wait, and fail after 30 seconds.

        - The tenant's ID and totals remain, so that nobody can use the ID again. So do the entries about it in the operators' journal.
        - Backups, the data that a restore has replaced, the gateway's log, and whatever was sent to other services remain.
        - With `DATABASE_URL`, the data folder of a gateway that is not running remains until its next start. Deleted rows remain in
        PostgreSQL's files until `VACUUM` and the write-ahead log have reused the space.
        - A separate Concordance cluster keeps the names of the deleted keys, and their earlier values until its change log has dropped them.
        Concordance's command `erase` removes both from a single node.

        `POST /api/v1/tenants/{tenantId}/purge`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - name: The current name of the tenant, as a confirmation.
        """
        request = Request(
            "POST",
            "/api/v1/tenants/{tenantId}/purge",
            path_parameters={
                "tenantId": tenant_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
            body={
                "name": name,
            },
        )
        answer = await self._requester.request(request)
        body: Tenant = answer.body
        return body

    async def read_operator_status(self) -> OperatorStatus:
        """Returns whether the caller is an operator.

        An invited operator who is removed from the tenant of their link loses the authority, even if they join again. Another role, or the
        purge of that tenant, does not end it.

        `GET /api/v1/me/operator`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/me/operator",
        )
        answer = await self._requester.request(request)
        body: OperatorStatus = answer.body
        return body


class FlagsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(self) -> Versioned[FlagSet]:
        """Returns all flags.

        `GET /api/v1/flags`.
        """
        request = Request(
            "GET",
            "/api/v1/flags",
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write(
        self,
        *,
        flags: Sequence[Flag],
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> Versioned[FlagSet]:
        """Replaces all flags. They apply at once, and connected clients receive `flags_changed`. Fails with `INVALID_MESSAGE` if two flags have
        the same name, or if a flag is both on and off for a tenant.

        `PUT /api/v1/flags`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - flags: Flags with different names. Responses order them by name.
        """
        request = Request(
            "PUT",
            "/api/v1/flags",
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body={
                "flags": flags,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read_enabled(self) -> EnabledFlags:
        """Returns the flags that are on for the caller's tenant.

        `GET /api/v1/me/flags`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/me/flags",
        )
        answer = await self._requester.request(request)
        body: EnabledFlags = answer.body
        return body


class GatewaysOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> GatewayPage:
        """Lists the running gateways.

        `GET /api/v1/gateways`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/gateways",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: GatewayPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[GatewayStatus]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/gateways",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def read(
        self,
        *,
        gateway_id: GatewayId,
    ) -> GatewayStatus:
        """Returns a running gateway. Fails with `NOT_FOUND` once it has ended.

        `GET /api/v1/gateways/{gatewayId}`.
        """
        request = Request(
            "GET",
            "/api/v1/gateways/{gatewayId}",
            path_parameters={
                "gatewayId": gateway_id,
            },
        )
        answer = await self._requester.request(request)
        body: GatewayStatus = answer.body
        return body

    async def drain(
        self,
        *,
        gateway_id: GatewayId,
        accept_loss: Optional[bool] = None,
        idempotency_key: Optional[str] = None,
    ) -> GatewayStatus:
        """Shuts a gateway down after its running turns have ended. Its `/ready` fails at once, and it starts no further turn. Its clients receive
        `server_shutdown` and resume at other gateways; without others they stay connected until the end. Turns that still run after
        `DRAIN_TIME` end as in a shutdown. A gateway keeps running while it has `unstoredSessions`. A drain cannot be cancelled. Fails with
        `CONFLICT` if the gateway does not answer.

        `POST /api/v1/gateways/{gatewayId}/drain`.

        Arguments:

        - accept_loss: Lets the gateway exit although it has `unstoredSessions`. Also applies to a drain that has begun.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/gateways/{gatewayId}/drain",
            path_parameters={
                "gatewayId": gateway_id,
            },
            query=gathered(
                {},
                {
                    "acceptLoss": accept_loss,
                },
            ),
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: GatewayStatus = answer.body
        return body

    async def list_claims(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        gateway_id: Optional[GatewayId] = None,
        kind: Optional[str] = None,
    ) -> GatewayClaimPage:
        """Lists the claims of the gateways.

        `GET /api/v1/claims`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - gateway_id: The owner. All gateways by default.
        - kind: Kind of the claims, for example `session`. All by default.
        """
        request = Request(
            "GET",
            "/api/v1/claims",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "gatewayId": gateway_id,
                    "kind": kind,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: GatewayClaimPage = answer.body
        return body

    def list_claims_all(
        self,
        *,
        limit: Optional[int] = None,
        gateway_id: Optional[GatewayId] = None,
        kind: Optional[str] = None,
    ) -> AsyncIterator[GatewayClaim]:
        """Iterates over all items of `list_claims` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/claims",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "gatewayId": gateway_id,
                    "kind": kind,
                },
            ),
        )
        return pages(self._requester, request)

    async def list_takeovers(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> TakeoverPage:
        """Lists the gateways that have ended recently, with those that took over from them.

        `GET /api/v1/takeovers`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/takeovers",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TakeoverPage = answer.body
        return body

    def list_takeovers_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Takeover]:
        """Iterates over all items of `list_takeovers` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/takeovers",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def list_moves(
        self,
        *,
        gateway_id: GatewayId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> TakeoverMovePage:
        """Lists what other gateways have taken over from one that has ended. The list of a running gateway is empty.

        `GET /api/v1/takeovers/{gatewayId}/moves`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/takeovers/{gatewayId}/moves",
            path_parameters={
                "gatewayId": gateway_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TakeoverMovePage = answer.body
        return body

    def list_moves_all(
        self,
        *,
        gateway_id: GatewayId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[TakeoverMove]:
        """Iterates over all items of `list_moves` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/takeovers/{gatewayId}/moves",
            path_parameters={
                "gatewayId": gateway_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)


class StorageOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        limit: Optional[int] = None,
    ) -> StorageUsage:
        """Returns the disk space in use. Sizes are measured in the background and reused, so they can lag behind. No workspace is restored.

        `GET /api/v1/storage`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to list.
        """
        request = Request(
            "GET",
            "/api/v1/storage",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: StorageUsage = answer.body
        return body

    async def free(
        self,
        *,
        idempotency_key: Optional[str] = None,
        session_id: Optional[SessionId] = None,
    ) -> FreedStorage:
        """Frees the space of idle sessions. Stops their idle agents, and reduces their workspaces to what cannot be rebuilt. A workspace is
        restored when it is needed. Turns, terminals and the background work of agents are never interrupted.

        `POST /api/v1/storage/free`. Requires `session:archive`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - session_id: A session that the caller can see; with `session:manage`, any of the tenant. By default, all sessions in the caller's `scope`, except
          those that a client has open.
        """
        request = Request(
            "POST",
            "/api/v1/storage/free",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            is_slow=True,
            body=gathered(
                {},
                {
                    "sessionId": session_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: FreedStorage = answer.body
        return body

    async def overview(
        self,
        *,
        limit: Optional[int] = None,
    ) -> StorageOverview:
        """Returns the disk space of all tenants.

        `GET /api/v1/storage/tenants`.

        Arguments:

        - limit: Maximum number of items to list.
        """
        request = Request(
            "GET",
            "/api/v1/storage/tenants",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: StorageOverview = answer.body
        return body


class BillingOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def balance(self) -> CreditBalance:
        """Returns the credits of the tenant.

        `GET /api/v1/billing/balance`. Requires `billing:read`.
        """
        request = Request(
            "GET",
            "/api/v1/billing/balance",
        )
        answer = await self._requester.request(request)
        body: CreditBalance = answer.body
        return body

    async def ledger(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        kind: Optional[LedgerEntryKind] = None,
        session_id: Optional[SessionId] = None,
        user_id: Optional[UserId] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
    ) -> LedgerPage:
        """Lists the entries of the ledger, newest first.

        `GET /api/v1/billing/ledger`. Requires `billing:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - kind: Kind of the entries. All by default.
        - session_id: Session of the turns.
        - user_id: User who ran the turns, or granted the credits.
        - from_: Time of the first entry.
        - to: Time after the last entry.
        """
        request = Request(
            "GET",
            "/api/v1/billing/ledger",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "kind": kind,
                    "sessionId": session_id,
                    "userId": user_id,
                    "from": from_,
                    "to": to,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: LedgerPage = answer.body
        return body

    def ledger_all(
        self,
        *,
        limit: Optional[int] = None,
        kind: Optional[LedgerEntryKind] = None,
        session_id: Optional[SessionId] = None,
        user_id: Optional[UserId] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
    ) -> AsyncIterator[LedgerEntry]:
        """Iterates over all items of `ledger` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/billing/ledger",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "kind": kind,
                    "sessionId": session_id,
                    "userId": user_id,
                    "from": from_,
                    "to": to,
                },
            ),
        )
        return pages(self._requester, request)

    def export(
        self,
        *,
        kind: Optional[LedgerEntryKind] = None,
        session_id: Optional[SessionId] = None,
        user_id: Optional[UserId] = None,
        from_: Optional[Rfc3339Time | datetime] = None,
        to: Optional[Rfc3339Time | datetime] = None,
    ) -> AsyncIterator[bytes]:
        """Downloads the ledger as CSV with a header line, oldest entry first. An apostrophe precedes what a spreadsheet would take for a formula.

        `GET /api/v1/billing/ledger/export`. Requires `billing:read`.

        Arguments:

        - kind: Kind of the entries. All by default.
        - session_id: Session of the turns.
        - user_id: User who ran the turns, or granted the credits.
        - from_: Time of the first entry.
        - to: Time after the last entry.
        """
        request = Request(
            "GET",
            "/api/v1/billing/ledger/export",
            query=gathered(
                {},
                {
                    "kind": kind,
                    "sessionId": session_id,
                    "userId": user_id,
                    "from": from_,
                    "to": to,
                },
            ),
        )
        return self._requester.read(request)

    async def usage(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        by: Optional[UsageGroup] = None,
        from_: Optional[Day] = None,
        to: Optional[Day] = None,
    ) -> UsagePage:
        """Returns the total usage of turns, also of deleted sessions. Turns that failed or were stopped are included with the tokens
        that they had used, and with their credits.

        `GET /api/v1/billing/usage`. Requires `billing:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - by: Dimension of the groups.
        - from_: First day.
        - to: Last day.
        """
        request = Request(
            "GET",
            "/api/v1/billing/usage",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "by": by,
                    "from": from_,
                    "to": to,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: UsagePage = answer.body
        return body

    def usage_all(
        self,
        *,
        limit: Optional[int] = None,
        by: Optional[UsageGroup] = None,
        from_: Optional[Day] = None,
        to: Optional[Day] = None,
    ) -> AsyncIterator[UsageItem]:
        """Iterates over all items of `usage` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/billing/usage",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "by": by,
                    "from": from_,
                    "to": to,
                },
            ),
        )
        return pages(self._requester, request)

    async def own_usage(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        by: Optional[UsageGroup] = None,
        from_: Optional[Day] = None,
        to: Optional[Day] = None,
    ) -> UsagePage:
        """Returns the total usage of the caller's turns, like `GET /api/v1/billing/usage`. An API key gets that of its owner.

        `GET /api/v1/billing/usage/own`. Requires `billing:read_own`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - by: Dimension of the groups.
        - from_: First day.
        - to: Last day.
        """
        request = Request(
            "GET",
            "/api/v1/billing/usage/own",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "by": by,
                    "from": from_,
                    "to": to,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: UsagePage = answer.body
        return body

    def own_usage_all(
        self,
        *,
        limit: Optional[int] = None,
        by: Optional[UsageGroup] = None,
        from_: Optional[Day] = None,
        to: Optional[Day] = None,
    ) -> AsyncIterator[UsageItem]:
        """Iterates over all items of `own_usage` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/billing/usage/own",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "by": by,
                    "from": from_,
                    "to": to,
                },
            ),
        )
        return pages(self._requester, request)

    async def grant(
        self,
        *,
        amount: CreditAmount,
        idempotency_key: Optional[str] = None,
        note: Optional[str] = None,
    ) -> CreditGrant:
        """Grants credits to the tenant. From then on its turns are charged. Only operators of the gateway can do this, unless it is configured
        with `CREDIT_GRANTS=tenant`; others get `FORBIDDEN`.

        `POST /api/v1/billing/grants`. Requires `billing:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - note: Reason of the grant, for example the number of an invoice.
        """
        request = Request(
            "POST",
            "/api/v1/billing/grants",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "amount": amount,
                },
                {
                    "note": note,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: CreditGrant = answer.body
        return body

    async def read_budget(self) -> Versioned[TenantBudget]:
        """Returns the budget.

        `GET /api/v1/billing/budget`. Requires `billing:read`.
        """
        request = Request(
            "GET",
            "/api/v1/billing/budget",
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def write_budget(
        self,
        *,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
        tenant: Optional[SpendingLimits] = None,
        each_member: Optional[SpendingLimits] = None,
        members: Optional[Mapping[str, SpendingLimits]] = None,
        prices: Optional[Mapping[str, AgentPricing]] = None,
        reject_uncovered: Optional[bool] = None,
    ) -> Versioned[TenantBudget]:
        """Replaces the budget. It applies at once, also to running turns when they reserve more credits. Fails with `INVALID_MESSAGE` if a new
        or changed limit cannot hold: if no agent has a price, if its period is unknown, or if it is a soft limit above the hard one. Fails
        with `MEMBER_NOT_FOUND` if it is for a user who is not a member. A new or changed price fails with `INVALID_MESSAGE` if its agent is
        unknown or has a price of the operator. Stored limits and prices can always be kept or removed.

        `PUT /api/v1/billing/budget`. Requires `billing:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - tenant: Limits for the tenant as a whole.
        - each_member: Default limits of each member.
        - members: Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`.
        - prices: Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
          9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
        - reject_uncovered: Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
          a request.
        """
        request = Request(
            "PUT",
            "/api/v1/billing/budget",
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {},
                {
                    "tenant": tenant,
                    "eachMember": each_member,
                    "members": members,
                    "prices": prices,
                    "rejectUncovered": reject_uncovered,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)


class AutomationsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> AutomationPage:
        """Lists the automations of the tenant, newest first.

        `GET /api/v1/automations`. Requires `automation:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/automations",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: AutomationPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Automation]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/automations",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        name: AutomationName,
        idempotency_key: Optional[str] = None,
        agent_type: Optional[AgentType] = None,
        project_id: Optional[ProjectId] = None,
        prompt: Optional[PromptTemplate] = None,
        steps: Optional[AutomationSteps] = None,
        settings: Optional[SettingValues] = None,
        policy: Optional[AutomationPolicy] = None,
        session: Optional[AutomationSession] = None,
        triggers: Optional[AutomationTriggers] = None,
        webhook_secret: Optional[WebhookSecret] = None,
        overlap: Optional[OverlapPolicy] = None,
        max_failures: Optional[FailureCount] = None,
        max_runs_per_day: Optional[DailyRuns] = None,
        max_cost_per_day: Optional[CreditAmount] = None,
        catch_up: Optional[CatchUpPolicy] = None,
        timeout_minutes: Optional[TimeoutMinutes] = None,
        report: Optional[AutomationReport] = None,
        github: Optional[GithubResults] = None,
        retention: Optional[RetentionPolicy] = None,
        review: Optional[AutomationReview] = None,
        max_cost: Optional[CreditAmount] = None,
    ) -> Versioned[Automation]:
        """Creates an automation. It acts for the caller, who therefore also needs `session:create` and `session:write`. Fails with `CONFLICT` if
        the tenant has `automations` automations already.

        `POST /api/v1/automations`. Requires `automation:write` and `session:create` and `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - agent_type: Agent that does the work. By default that of the project, or the default agent of the gateway.
        - project_id: Project of the sessions.
        - prompt: Prompt of each run. Required unless there are `steps`.
        - steps: Steps of a workflow, in place of `prompt`. They have their own sessions for each run, whatever `session` is.
        - settings: Mode, model and other options of the agent, with which each run begins. They take precedence over those of the project. If the agent does
          not offer a value, runs fail, and the message names the values on offer.
        - webhook_secret: Secret of the webhook trigger. Required for every scheme except `none`.
        - overlap: By default `queue` if a trigger is an event or a webhook, because each of these brings its own work; otherwise `skip`.
        - max_failures: Number of failed runs in a row that pause the automation. By default `automationFailures`.
        - max_runs_per_day: Maximum number of runs that start on a day in UTC. By default there is no limit.
        - max_cost_per_day: Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
          next day. Like `maxCost`, it requires agents with a price. By default there is no limit.

          It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
          credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
        - github: Results that the gateway posts at GitHub. By default none.
        - retention: Retention of the sessions of its runs, unless a person has continued or changed them. That of the tenant applies in any case.
          Requires new sessions for each run, and the permissions to archive or delete them.
        - review: Makes the runs review pull requests.
        - max_cost: Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with `INVALID_MESSAGE` if
          an agent of the automation has no price.
        """
        request = Request(
            "POST",
            "/api/v1/automations",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "name": name,
                },
                {
                    "agentType": agent_type,
                    "projectId": project_id,
                    "prompt": prompt,
                    "steps": steps,
                    "settings": settings,
                    "policy": policy,
                    "session": session,
                    "triggers": triggers,
                    "webhookSecret": webhook_secret,
                    "overlap": overlap,
                    "maxFailures": max_failures,
                    "maxRunsPerDay": max_runs_per_day,
                    "maxCostPerDay": max_cost_per_day,
                    "catchUp": catch_up,
                    "timeoutMinutes": timeout_minutes,
                    "report": report,
                    "github": github,
                    "retention": retention,
                    "review": review,
                    "maxCost": max_cost,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def preview(
        self,
        *,
        triggers: AutomationTriggers,
        idempotency_key: Optional[str] = None,
        count: Optional[int] = None,
    ) -> PlannedRuns:
        """Returns the times at which triggers would start runs if they were set now. Creates nothing.

        `POST /api/v1/automations/preview`. Requires `automation:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - count: Number of times.
        """
        request = Request(
            "POST",
            "/api/v1/automations/preview",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {
                    "triggers": triggers,
                },
                {
                    "count": count,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PlannedRuns = answer.body
        return body

    async def read(
        self,
        *,
        automation_id: AutomationId,
    ) -> Versioned[Automation]:
        """Returns an automation. Its `ETag` also changes with its runs, but `If-Match` compares its settings only.

        `GET /api/v1/automations/{automationId}`. Requires `automation:read`.
        """
        request = Request(
            "GET",
            "/api/v1/automations/{automationId}",
            path_parameters={
                "automationId": automation_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def update(
        self,
        *,
        automation_id: AutomationId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        name: Optional[AutomationName] = None,
        agent_type: Union[Optional[AgentType], Unset] = UNSET,
        project_id: Union[Optional[ProjectId], Unset] = UNSET,
        prompt: Optional[PromptTemplate] = None,
        steps: Optional[AutomationSteps] = None,
        settings: Union[Optional[SettingValues], Unset] = UNSET,
        policy: Optional[AutomationPolicy] = None,
        session: Optional[AutomationSession] = None,
        triggers: Optional[AutomationTriggers] = None,
        webhook_secret: Optional[WebhookSecret] = None,
        max_failures: Union[Optional[FailureCount], Unset] = UNSET,
        max_runs_per_day: Union[Optional[DailyRuns], Unset] = UNSET,
        max_cost_per_day: Union[Optional[CreditAmount], Unset] = UNSET,
        overlap: Optional[OverlapPolicy] = None,
        catch_up: Optional[CatchUpPolicy] = None,
        timeout_minutes: Optional[TimeoutMinutes] = None,
        report: Optional[AutomationReport] = None,
        github: Union[Optional[GithubResults], Unset] = UNSET,
        retention: Union[Optional[RetentionPolicy], Unset] = UNSET,
        review: Union[Optional[AutomationReview], Unset] = UNSET,
        max_cost: Union[Optional[CreditAmount], Unset] = UNSET,
    ) -> Versioned[Automation]:
        """Updates an automation of the caller. Nobody else can, because it acts for its creator. Runs that have started are not affected.

        `PATCH /api/v1/automations/{automationId}`. Requires `automation:write` and `session:create` and `session:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - agent_type: Agent that does the work; null for the default agent.
        - project_id: Project of the sessions; null for none.
        - prompt: Prompt of each run. Replaces the steps of a workflow.
        - steps: All steps of a workflow. They replace the prompt.
        - settings: All settings of the agent; null for the defaults.
        - policy: The whole policy: fields that it omits get their defaults. It also applies to runs that are queued.
        - triggers: All triggers. Intervals restart.
        - webhook_secret: Secret of the webhook trigger.
        - max_failures: Number of failed runs in a row that pause the automation; null for `automationFailures`.
        - max_runs_per_day: Maximum number of runs that start on a day in UTC; null for no limit.
        - max_cost_per_day: Maximum cost of the runs of a day in UTC, in credits; null for no limit. A new amount is checked like `maxCost`.
        - github: Results that the gateway posts at GitHub, with all fields; null for none.
        - retention: The whole retention policy, checked as in `NewAutomation`; null for none. It also applies to earlier runs.
        - review: Makes the runs review pull requests; null for ordinary turns.
        - max_cost: Maximum cost of a run in credits; null for no limit. A new amount is checked as in `NewAutomation`.
        """
        request = Request(
            "PATCH",
            "/api/v1/automations/{automationId}",
            path_parameters={
                "automationId": automation_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            body=gathered(
                {},
                {
                    "name": name,
                    "prompt": prompt,
                    "steps": steps,
                    "policy": policy,
                    "session": session,
                    "triggers": triggers,
                    "webhookSecret": webhook_secret,
                    "overlap": overlap,
                    "catchUp": catch_up,
                    "timeoutMinutes": timeout_minutes,
                    "report": report,
                },
                {
                    "agentType": agent_type,
                    "projectId": project_id,
                    "settings": settings,
                    "maxFailures": max_failures,
                    "maxRunsPerDay": max_runs_per_day,
                    "maxCostPerDay": max_cost_per_day,
                    "github": github,
                    "retention": retention,
                    "review": review,
                    "maxCost": max_cost,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        automation_id: AutomationId,
        if_match: Optional[str] = None,
        if_none_match: Optional[str] = None,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Deletes an automation with its runs, and stops those that have not ended. For automations of others, requires `automation:manage`.

        `DELETE /api/v1/automations/{automationId}`. Requires `automation:write`.

        Arguments:

        - if_match: The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since.
        - if_none_match: `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`.
        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/automations/{automationId}",
            path_parameters={
                "automationId": automation_id,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)

    async def run(
        self,
        *,
        automation_id: AutomationId,
        idempotency_key: Optional[str] = None,
    ) -> RecordedRun:
        """Starts a run of an automation of the caller, even if it is paused. The policy `overlap` applies.

        `POST /api/v1/automations/{automationId}/run`. Requires `automation:write` and `session:create` and `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/automations/{automationId}/run",
            path_parameters={
                "automationId": automation_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: RecordedRun = answer.body
        return body

    async def pause(
        self,
        *,
        automation_id: AutomationId,
        idempotency_key: Optional[str] = None,
    ) -> Automation:
        """Pauses an automation: its triggers start no runs, and queued runs wait until it is resumed. Runs that have started continue. For
        automations of others, requires `automation:manage`.

        `POST /api/v1/automations/{automationId}/pause`. Requires `automation:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/automations/{automationId}/pause",
            path_parameters={
                "automationId": automation_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Automation = answer.body
        return body

    async def resume(
        self,
        *,
        automation_id: AutomationId,
        idempotency_key: Optional[str] = None,
    ) -> Automation:
        """Resumes a paused automation of the caller, with its queued runs. Runs that were due in the meantime are not made up for.

        `POST /api/v1/automations/{automationId}/resume`. Requires `automation:write` and `session:create` and `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/automations/{automationId}/resume",
            path_parameters={
                "automationId": automation_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: Automation = answer.body
        return body

    async def rotate_url(
        self,
        *,
        automation_id: AutomationId,
    ) -> Automation:
        """Replaces the secret in `webhookUrl` of an automation of the caller. The previous URL stops working at once. The response is not stored, so a
        repeated request replaces the secret again.

        `POST /api/v1/automations/{automationId}/rotate-url`. Requires `automation:write` and `session:create` and `session:write`.
        """
        request = Request(
            "POST",
            "/api/v1/automations/{automationId}/rotate-url",
            path_parameters={
                "automationId": automation_id,
            },
        )
        answer = await self._requester.request(request)
        body: Automation = answer.body
        return body

    async def next(
        self,
        *,
        automation_id: AutomationId,
        count: Optional[int] = None,
    ) -> PlannedRuns:
        """Returns the times at which an automation will run next, as if it were active. Events and webhooks have no planned times.

        `GET /api/v1/automations/{automationId}/next`. Requires `automation:read`.

        Arguments:

        - count: Number of times.
        """
        request = Request(
            "GET",
            "/api/v1/automations/{automationId}/next",
            path_parameters={
                "automationId": automation_id,
            },
            query=gathered(
                {},
                {
                    "count": count,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PlannedRuns = answer.body
        return body

    async def runs(
        self,
        *,
        automation_id: AutomationId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> RecordedRunPage:
        """Lists the runs of an automation, newest first. The gateway keeps the last 1000.

        `GET /api/v1/automations/{automationId}/runs`. Requires `automation:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/automations/{automationId}/runs",
            path_parameters={
                "automationId": automation_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RecordedRunPage = answer.body
        return body

    def runs_all(
        self,
        *,
        automation_id: AutomationId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[RecordedRun]:
        """Iterates over all items of `runs` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/automations/{automationId}/runs",
            path_parameters={
                "automationId": automation_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)


class AutomationRunsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def read(
        self,
        *,
        run_id: AutomationRunId,
    ) -> RecordedRun:
        """Returns a run.

        `GET /api/v1/automation-runs/{runId}`. Requires `automation:read`.
        """
        request = Request(
            "GET",
            "/api/v1/automation-runs/{runId}",
            path_parameters={
                "runId": run_id,
            },
        )
        answer = await self._requester.request(request)
        body: RecordedRun = answer.body
        return body

    async def wait(
        self,
        *,
        run_id: AutomationRunId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> RecordedRun:
        """Repeats `GET /api/v1/automation-runs/{runId}` until the work has ended, and returns it.

        The work has ended if `status` is `succeeded`, `failed`, `cancelled`, `skipped` or `missed`.
        A wait also ends for a person, if `status` is `waiting` or `needsPerson` is true.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/automation-runs/{runId}",
            path_parameters={
                "runId": run_id,
            },
        )
        wait = Wait(
            "status",
            ["succeeded", "failed", "cancelled", "skipped", "missed"],
            ["waiting"],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        body: RecordedRun = answer.body
        return body

    async def cancel(
        self,
        *,
        run_id: AutomationRunId,
        idempotency_key: Optional[str] = None,
    ) -> RecordedRun:
        """Cancels a run, and stops its turn. Fails with `INVALID_STATE` if the run has ended. For automations of others, requires
        `automation:manage`.

        `POST /api/v1/automation-runs/{runId}/cancel`. Requires `automation:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/automation-runs/{runId}/cancel",
            path_parameters={
                "runId": run_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: RecordedRun = answer.body
        return body

    async def retry(
        self,
        *,
        run_id: AutomationRunId,
        idempotency_key: Optional[str] = None,
    ) -> RecordedRun:
        """Adds a run that repeats a failed, cancelled or skipped one, with its input and the current settings of the automation. It starts even if
        the automation is paused. A workflow keeps the steps that have succeeded, unless they were changed. Only the creator of the automation
        can repeat a run. Fails with `INVALID_STATE` if the run is not `retryable`, and with `RATE_LIMITED` if the queue is full.

        `POST /api/v1/automation-runs/{runId}/retry`. Requires `automation:write` and `session:create` and `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "POST",
            "/api/v1/automation-runs/{runId}/retry",
            path_parameters={
                "runId": run_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[202],
            takes_key=True,
        )
        answer = await self._requester.request(request)
        body: RecordedRun = answer.body
        return body


class AutomationRunStepsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def decide(
        self,
        *,
        run_id: AutomationRunId,
        step: StepName,
        approved: bool,
        idempotency_key: Optional[str] = None,
        comment: Optional[str] = None,
    ) -> RecordedRun:
        """Approves or rejects a step that waits for a decision. Everybody with `automation:write` can decide. Fails with `INVALID_STATE` if the step
        does not wait.

        `POST /api/v1/automation-runs/{runId}/steps/{step}/decide`. Requires `automation:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - approved: Whether the run continues.
        - comment: Comment for the steps that follow.
        """
        request = Request(
            "POST",
            "/api/v1/automation-runs/{runId}/steps/{step}/decide",
            path_parameters={
                "runId": run_id,
                "step": step,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            takes_key=True,
            body=gathered(
                {
                    "approved": approved,
                },
                {
                    "comment": comment,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: RecordedRun = answer.body
        return body


class ExportsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> ExportPage:
        """Lists the exports of the caller, newest first.

        `GET /api/v1/exports`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/exports",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ExportPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Export]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/exports",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        what: ExportExtent,
        idempotency_key: Optional[str] = None,
        session_id: Optional[SessionId] = None,
    ) -> Versioned[Export]:
        """Starts an export. A whole tenant also requires the permissions to read files, configuration, projects, skills, automations, members
        and credentials. Fails with `CONFLICT` if the caller has `openTransfers` exports and imports that have not ended.

        Downloading the archive requires `file:read`, and that of a tenant also the permissions to export it. The export fails if it would
        exceed a limit. A gateway runs one export at a time, and retries it later if less than 256 MiB are free on the disk.

        - A workspace keeps its symlinks, executable bits, private permissions and read-only files. Other permissions, such as `0666`, are reset.
        - The export warns of sockets, pipes, unreadable files, names with a backslash, and names or targets of symlinks that are not UTF-8. It
        leaves them out unless the checkpoint has them.
        - A repository is exported as a checkpoint with HEAD, branch, index and files, and with its other branches, tags and stash. The
        content hash covers all of these. Of a submodule, the archive has only the files, and of git's settings only the author and the
        remotes. A checkpoint with more than 500,000 files or 2 GiB is left out and reported.
        - Folders that the set-up command or a build creates again are left out. Without a set-up command, nothing could rebuild dependencies
        such as `node_modules`, so the archive has them.
        - A running turn is ended in the archive, and continues in the original. The provider's messages of a model agent are left out.
        - Uploaded files that only private sessions use are left out, and so are the secrets and URLs of automations' webhooks.

        `POST /api/v1/exports`. Requires `session:read`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - session_id: The session to export. Required if `what` is `session`, and not allowed otherwise.
        """
        request = Request(
            "POST",
            "/api/v1/exports",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "what": what,
                },
                {
                    "sessionId": session_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        export_id: JobId,
    ) -> Versioned[Export]:
        """Returns an export with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user.

        `GET /api/v1/exports/{exportId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/exports/{exportId}",
            path_parameters={
                "exportId": export_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        export_id: JobId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Export]:
        """Repeats `GET /api/v1/exports/{exportId}` until the work has ended, and returns it.

        The work has ended if `state` is `done`, `failed` or `cancelled`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/exports/{exportId}",
            path_parameters={
                "exportId": export_id,
            },
        )
        wait = Wait(
            "state",
            ["done", "failed", "cancelled"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def problems(
        self,
        *,
        export_id: JobId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> TransferProblemPage:
        """Lists the items that an export has left out, at most `transferProblems`. The list is empty until the export is done.

        `GET /api/v1/exports/{exportId}/problems`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/exports/{exportId}/problems",
            path_parameters={
                "exportId": export_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TransferProblemPage = answer.body
        return body

    def problems_all(
        self,
        *,
        export_id: JobId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[TransferProblem]:
        """Iterates over all items of `problems` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/exports/{exportId}/problems",
            path_parameters={
                "exportId": export_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)


class ImportsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> ImportPage:
        """Lists the imports of the caller, newest first.

        `GET /api/v1/imports`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/imports",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ImportPage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[Import]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/imports",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def create(
        self,
        *,
        file_id: FileId,
        idempotency_key: Optional[str] = None,
        dry_run: Optional[bool] = None,
        copy_existing: Optional[bool] = None,
        agent_type: Optional[AgentType] = None,
        visibility: Optional[SessionVisibility] = None,
    ) -> Versioned[Import]:
        """Starts the import of an uploaded file. It adds what the tenant lacks and replaces nothing. Each item requires the permissions of the
        request that would create it; bad and forbidden items are reported and left out. Without `tenant:admin`, the caller becomes the author
        of everything. The file of another user requires `file:read`. Fails with `CONFLICT` if the caller has `openTransfers` exports and
        imports that have not ended.

        An archive that is truncated, has no usable manifest or exceeds a limit as a whole fails before anything is imported. The import
        validates every event and git pack. It rejects entries that are symlinks, that the manifest does not list, or whose names are absolute,
        contain `..` or have more than 100 parts. An archive may be packed again on macOS or Windows. Names that are not Unicode are
        read as CP437; an entry whose name then differs from the manifest is reported and left out.

        The uploaded archive counts against the quota until it is removed, and members with `file:manage` can list and delete it. Gateways that
        share a database run one import at a time, and retry it later if less than 256 MiB are free on the disk. What a cancelled or failed
        import has added stays.

        - A session appears whole or not at all, and sends no notifications. It gets a new ID only if a tenant of this gateway has or had a
        session with its ID, or if an earlier import has chosen its ID.
        - The session's next turn repeats the set-up, and gives the agent the earlier conversation. The session can push or deliver only in a
        tenant that has its repository.
        - Automations and the agents of rooms act for the caller. An automation arrives paused if another user wrote it, its agent is missing,
        or its webhook needs a secret.
        - A repository must be at a location that the tenant may register. One that is registered already stays as it is.
        - Skills are enabled for the tenant only with `skill:manage`. Roles require a recent sign-in and every permission that they grant, so
        an API key cannot import them.

        Neither ChatGPT nor Claude guarantees the format of its export. The JSON may be an array or have one conversation per line, in UTF-8 or
        UTF-16 with a byte order mark. Archives within the archive, as OpenAI's privacy portal sends them, are opened.

        - A session has the branch of the conversation that the product showed last, with citations, reasoning and tool calls, but without
        hidden messages. Its `metadata.importedFrom` names the product and the original ID.
        - Canvas documents, artifacts and the files of Claude's file tools keep their versions. Changes that a person typed into a document, or
        that a command made, are missing. A later edit that depends on them stays only in its tool call.
        - Pasted text, and text that Claude extracted from an upload, become attachments of the prompt. Uploads, images and recordings in
        ChatGPT's ZIP file become attachments or media, up to 100 MiB each.

        `POST /api/v1/imports`. Requires `session:create`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - file_id: An uploaded file: an archive of a gateway, the export of ChatGPT or Claude as ZIP or JSON, or a log of Claude Code or Codex, or a ZIP
          or tar archive of such logs. If the caller has uploaded it and no prompt has used it, only they can read it from now on, also after a
          dry run.
        - dry_run: Whether to check everything and change nothing.
        - copy_existing: Whether a session that the tenant has already is imported again, with a new ID. By default it is skipped.
        - agent_type: Agent that continues conversations of other products. By default one that runs the program which has written a log, else that of
          sessions which are created without one.
        - visibility: Audience of the imported sessions. By default `private` for conversations of ChatGPT and Claude and for logs of Claude Code and
          Codex, and otherwise the setting of the tenant. Sessions that are private in an archive stay private.
        """
        request = Request(
            "POST",
            "/api/v1/imports",
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "fileId": file_id,
                },
                {
                    "dryRun": dry_run,
                    "copyExisting": copy_existing,
                    "agentType": agent_type,
                    "visibility": visibility,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def read(
        self,
        *,
        import_id: JobId,
    ) -> Versioned[Import]:
        """Returns an import with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user.

        `GET /api/v1/imports/{importId}`. Requires `session:read`.
        """
        request = Request(
            "GET",
            "/api/v1/imports/{importId}",
            path_parameters={
                "importId": import_id,
            },
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def wait(
        self,
        *,
        import_id: JobId,
        until_final: bool = False,
        timeout: float | None = None,
    ) -> Versioned[Import]:
        """Repeats `GET /api/v1/imports/{importId}` until the work has ended, and returns it.

        The work has ended if `state` is `done`, `failed` or `cancelled`.

        With `until_final`, only a final state ends the wait. Raises RequestTimeoutError after `timeout` seconds.
        """
        request = Request(
            "GET",
            "/api/v1/imports/{importId}",
            path_parameters={
                "importId": import_id,
            },
        )
        wait = Wait(
            "state",
            ["done", "failed", "cancelled"],
            [],
            until_final,
            timeout,
        )
        answer = await self._requester.wait(request, wait)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def problems(
        self,
        *,
        import_id: JobId,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> TransferProblemPage:
        """Lists the bad entries and the warnings of an import, at most `transferProblems`. The list is empty until the import is done.

        `GET /api/v1/imports/{importId}/problems`. Requires `session:read`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/imports/{importId}/problems",
            path_parameters={
                "importId": import_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: TransferProblemPage = answer.body
        return body

    def problems_all(
        self,
        *,
        import_id: JobId,
        limit: Optional[int] = None,
    ) -> AsyncIterator[TransferProblem]:
        """Iterates over all items of `problems` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/imports/{importId}/problems",
            path_parameters={
                "importId": import_id,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)


class GithubOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def repositories(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        query: Optional[str] = None,
    ) -> GithubRepositoryPage:
        """Lists the repositories that the tenant's token or GitHub App has access to, those with the latest pushes first.

        `GET /api/v1/github/repositories`. Requires `session:create`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - query: Return only repositories whose `owner/name` contains this text. Case does not matter.
        """
        request = Request(
            "GET",
            "/api/v1/github/repositories",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "query": query,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: GithubRepositoryPage = answer.body
        return body

    def repositories_all(
        self,
        *,
        limit: Optional[int] = None,
        query: Optional[str] = None,
    ) -> AsyncIterator[GithubRepository]:
        """Iterates over all items of `repositories` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/github/repositories",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "query": query,
                },
            ),
        )
        return pages(self._requester, request)

    async def branches(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> GithubBranchPage:
        """Lists the branches of a repository.

        `GET /api/v1/github/repositories/{owner}/{repository}/branches`. Requires `session:create`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/branches",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: GithubBranchPage = answer.body
        return body

    def branches_all(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        limit: Optional[int] = None,
    ) -> AsyncIterator[GithubBranch]:
        """Iterates over all items of `branches` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/branches",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def issues(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        state: Optional[Literal["open", "closed", "all"]] = None,
    ) -> GithubIssuePage:
        """Lists the issues of a repository, the newest first.

        `GET /api/v1/github/repositories/{owner}/{repository}/issues`. Requires `session:create`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - state: Return only issues in this state.
        """
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/issues",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "state": state,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: GithubIssuePage = answer.body
        return body

    def issues_all(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        limit: Optional[int] = None,
        state: Optional[Literal["open", "closed", "all"]] = None,
    ) -> AsyncIterator[GithubIssue]:
        """Iterates over all items of `issues` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/issues",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "state": state,
                },
            ),
        )
        return pages(self._requester, request)

    async def create_issue(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        title: GithubTitle,
        idempotency_key: Optional[str] = None,
        body: Optional[GithubText] = None,
    ) -> GithubIssue:
        """Creates an issue.

        `POST /api/v1/github/repositories/{owner}/{repository}/issues`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - body: Text in Markdown.
        """
        request = Request(
            "POST",
            "/api/v1/github/repositories/{owner}/{repository}/issues",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "title": title,
                },
                {
                    "body": body,
                },
            ),
        )
        answer = await self._requester.request(request)
        answer_body: GithubIssue = answer.body
        return answer_body

    async def issue(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        number: GithubNumber,
    ) -> GithubIssue:
        """Returns an issue.

        `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}`. Requires `session:create`.
        """
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/issues/{number}",
            path_parameters={
                "owner": owner,
                "repository": repository,
                "number": number,
            },
        )
        answer = await self._requester.request(request)
        body: GithubIssue = answer.body
        return body

    async def comments(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        number: GithubNumber,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> GithubCommentPage:
        """Lists the comments on an issue or pull request, the oldest first.

        `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`. Requires `session:create`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments",
            path_parameters={
                "owner": owner,
                "repository": repository,
                "number": number,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: GithubCommentPage = answer.body
        return body

    def comments_all(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        number: GithubNumber,
        limit: Optional[int] = None,
    ) -> AsyncIterator[GithubComment]:
        """Iterates over all items of `comments` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments",
            path_parameters={
                "owner": owner,
                "repository": repository,
                "number": number,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def comment(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        number: GithubNumber,
        body: str,
        idempotency_key: Optional[str] = None,
    ) -> GithubComment:
        """Comments on an issue or pull request.

        `POST /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - body: Text in Markdown.
        """
        request = Request(
            "POST",
            "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments",
            path_parameters={
                "owner": owner,
                "repository": repository,
                "number": number,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body={
                "body": body,
            },
        )
        answer = await self._requester.request(request)
        answer_body: GithubComment = answer.body
        return answer_body

    async def pull_requests(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        state: Optional[Literal["open", "closed", "all"]] = None,
    ) -> GithubPullRequestPage:
        """Lists the pull requests of a repository, the newest first.

        `GET /api/v1/github/repositories/{owner}/{repository}/pull-requests`. Requires `session:create`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - state: Return only pull requests in this state.
        """
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/pull-requests",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                    "state": state,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: GithubPullRequestPage = answer.body
        return body

    def pull_requests_all(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        limit: Optional[int] = None,
        state: Optional[Literal["open", "closed", "all"]] = None,
    ) -> AsyncIterator[GithubPullRequest]:
        """Iterates over all items of `pull_requests` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/github/repositories/{owner}/{repository}/pull-requests",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            query=gathered(
                {},
                {
                    "limit": limit,
                    "state": state,
                },
            ),
        )
        return pages(self._requester, request)

    async def create_pull_request(
        self,
        *,
        owner: RepositoryOwner,
        repository: RepositoryName,
        title: GithubTitle,
        head: GitReference,
        base: GitReference,
        idempotency_key: Optional[str] = None,
        body: Optional[GithubText] = None,
        draft: Optional[bool] = None,
    ) -> GithubPullRequest:
        """Creates a pull request from a branch that is at GitHub.

        `POST /api/v1/github/repositories/{owner}/{repository}/pull-requests`. Requires `session:write`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        - body: Text in Markdown.
        - head: Branch with the changes.
        - base: Branch that the changes are for.
        - draft: Whether it is not ready for review yet.
        """
        request = Request(
            "POST",
            "/api/v1/github/repositories/{owner}/{repository}/pull-requests",
            path_parameters={
                "owner": owner,
                "repository": repository,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[201],
            takes_key=True,
            body=gathered(
                {
                    "title": title,
                    "head": head,
                    "base": base,
                },
                {
                    "body": body,
                    "draft": draft,
                },
            ),
        )
        answer = await self._requester.request(request)
        answer_body: GithubPullRequest = answer.body
        return answer_body


class PairedDevicesOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def create_link(
        self,
        *,
        url: Optional[str] = None,
    ) -> PairingLink:
        """Creates a link that pairs a device. Opens a second loopback port, which rejects every request without the cookie of a paired device.
        Fails with `INVALID_STATE` if the gateway runs without `OWNER_ONLY`, or if the tunnel does not lead to that port; the message then names
        the port. A paired device cannot call it.

        `POST /api/v1/paired-devices/links`.

        Arguments:

        - url: HTTPS address of the user's own tunnel, without a path. By default, the gateway sets up `tailscale serve`.
        """
        request = Request(
            "POST",
            "/api/v1/paired-devices/links",
            body=gathered(
                {},
                {
                    "url": url,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PairingLink = answer.body
        return body

    async def list(
        self,
        *,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
    ) -> PairedDevicePage:
        """Lists the paired devices, oldest first.

        `GET /api/v1/paired-devices`.

        Arguments:

        - limit: Maximum number of items to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        """
        request = Request(
            "GET",
            "/api/v1/paired-devices",
            query=gathered(
                {},
                {
                    "limit": limit,
                    "cursor": cursor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: PairedDevicePage = answer.body
        return body

    def list_all(
        self,
        *,
        limit: Optional[int] = None,
    ) -> AsyncIterator[PairedDevice]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/paired-devices",
            query=gathered(
                {},
                {
                    "limit": limit,
                },
            ),
        )
        return pages(self._requester, request)

    async def delete(
        self,
        *,
        paired_device_id: PairedDeviceId,
        idempotency_key: Optional[str] = None,
    ) -> None:
        """Revokes a paired device. Closes its connections, ends its push messages, and stops what it has started:
        - the turns that it has sent, steered or edited, also queued ones
        - the terminals that it has opened or typed into
        - its landings, reviews, comparisons, automatic merges and runs of automations, also runs whose step it has approved

        The automations that it has created, changed or resumed are paused, and their runs are cancelled.

        `DELETE /api/v1/paired-devices/{pairedDeviceId}`.

        Arguments:

        - idempotency_key: Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
          with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
          different request, or, with `Retry-After`, if the first request is still being processed.
        """
        request = Request(
            "DELETE",
            "/api/v1/paired-devices/{pairedDeviceId}",
            path_parameters={
                "pairedDeviceId": paired_device_id,
            },
            headers=gathered(
                {},
                {
                    "idempotency-key": idempotency_key,
                },
            ),
            statuses=[204],
            takes_key=True,
        )
        await self._requester.request(request)


class OperationsOperations:
    def __init__(self, requester: StreamingRequester) -> None:
        self._requester = requester

    async def health(self) -> Health:
        """Liveness probe. Does not check dependencies.

        `GET /health`.
        """
        request = Request(
            "GET",
            "/health",
        )
        answer = await self._requester.request(request)
        body: Health = answer.body
        return body

    async def ready(self) -> Readiness:
        """Readiness probe. Reports the status and latency of each dependency. The HTTP status is 503 if a required dependency is
        unavailable.

        `GET /ready`.
        """
        request = Request(
            "GET",
            "/ready",
        )
        answer = await self._requester.request(request)
        body: Readiness = answer.body
        return body

    def metrics(self) -> AsyncIterator[bytes]:
        """Returns metrics in the Prometheus text format.

        `GET /metrics`.
        """
        request = Request(
            "GET",
            "/metrics",
        )
        return self._requester.read(request)

    async def openapi(self) -> dict[str, Any]:
        """Returns the OpenAPI document of this API.

        `GET /api/v1/openapi.json`.
        """
        request = Request(
            "GET",
            "/api/v1/openapi.json",
        )
        answer = await self._requester.request(request)
        body: dict[str, Any] = answer.body
        return body


class GatewayOperations:
    """Every operation, by resource."""

    def __init__(self, requester: StreamingRequester) -> None:
        self.audit = AuditOperations(requester)
        self.journal = JournalOperations(requester)
        self.sessions = SessionsOperations(requester)
        self.prepared_session = PreparedSessionOperations(requester)
        self.turns = TurnsOperations(requester)
        self.activity = ActivityOperations(requester)
        self.ag_ui_threads = AgUiThreadsOperations(requester)
        self.ag_ui = AgUiOperations(requester)
        self.mcp = McpOperations(requester)
        self.session_invitations = SessionInvitationsOperations(requester)
        self.private_sessions = PrivateSessionsOperations(requester)
        self.session_queue = SessionQueueOperations(requester)
        self.session_pauses = SessionPausesOperations(requester)
        self.limit_choices = LimitChoicesOperations(requester)
        self.session_settings = SessionSettingsOperations(requester)
        self.session_values = SessionValuesOperations(requester)
        self.session_files = SessionFilesOperations(requester)
        self.session_folders = SessionFoldersOperations(requester)
        self.session_rewinds = SessionRewindsOperations(requester)
        self.session_conversations = SessionConversationsOperations(requester)
        self.session_previews = SessionPreviewsOperations(requester)
        self.session_processes = SessionProcessesOperations(requester)
        self.repositories = RepositoriesOperations(requester)
        self.folders = FoldersOperations(requester)
        self.repository_setups = RepositorySetupsOperations(requester)
        self.permission_rules = PermissionRulesOperations(requester)
        self.session_host_grants = SessionHostGrantsOperations(requester)
        self.host_grants = HostGrantsOperations(requester)
        self.session_changes = SessionChangesOperations(requester)
        self.session_commits = SessionCommitsOperations(requester)
        self.session_drafts = SessionDraftsOperations(requester)
        self.session_branch = SessionBranchOperations(requester)
        self.session_discards = SessionDiscardsOperations(requester)
        self.session_delivery_ways = SessionDeliveryWaysOperations(requester)
        self.session_pull_requests = SessionPullRequestsOperations(requester)
        self.session_branch_names = SessionBranchNamesOperations(requester)
        self.comparisons = ComparisonsOperations(requester)
        self.reviews = ReviewsOperations(requester)
        self.session_tests = SessionTestsOperations(requester)
        self.landings = LandingsOperations(requester)
        self.files = FilesOperations(requester)
        self.file_links = FileLinksOperations(requester)
        self.uploads = UploadsOperations(requester)
        self.agents = AgentsOperations(requester)
        self.agent_sign_ins = AgentSignInsOperations(requester)
        self.agent_programs = AgentProgramsOperations(requester)
        self.model_lists = ModelListsOperations(requester)
        self.session_mcp_servers = SessionMcpServersOperations(requester)
        self.agent_mcp_servers = AgentMcpServersOperations(requester)
        self.mcp_servers = McpServersOperations(requester)
        self.mcp_connections = McpConnectionsOperations(requester)
        self.me = MeOperations(requester)
        self.users = UsersOperations(requester)
        self.members = MembersOperations(requester)
        self.notifications = NotificationsOperations(requester)
        self.inbox = InboxOperations(requester)
        self.tenant_settings = TenantSettingsOperations(requester)
        self.retention = RetentionOperations(requester)
        self.projects = ProjectsOperations(requester)
        self.rooms = RoomsOperations(requester)
        self.room_tokens = RoomTokensOperations(requester)
        self.api_keys = ApiKeysOperations(requester)
        self.roles = RolesOperations(requester)
        self.jobs = JobsOperations(requester)
        self.skills = SkillsOperations(requester)
        self.search = SearchOperations(requester)
        self.sign_in_providers = SignInProvidersOperations(requester)
        self.directories = DirectoriesOperations(requester)
        self.credentials = CredentialsOperations(requester)
        self.personal_credentials = PersonalCredentialsOperations(requester)
        self.personal_sign_ins = PersonalSignInsOperations(requester)
        self.personal_signed_in_agents = PersonalSignedInAgentsOperations(requester)
        self.signed_in_agents = SignedInAgentsOperations(requester)
        self.invitations = InvitationsOperations(requester)
        self.integrations = IntegrationsOperations(requester)
        self.webhooks = WebhooksOperations(requester)
        self.tenants = TenantsOperations(requester)
        self.flags = FlagsOperations(requester)
        self.gateways = GatewaysOperations(requester)
        self.storage = StorageOperations(requester)
        self.billing = BillingOperations(requester)
        self.automations = AutomationsOperations(requester)
        self.automation_runs = AutomationRunsOperations(requester)
        self.automation_run_steps = AutomationRunStepsOperations(requester)
        self.exports = ExportsOperations(requester)
        self.imports = ImportsOperations(requester)
        self.github = GithubOperations(requester)
        self.paired_devices = PairedDevicesOperations(requester)
        self.operations = OperationsOperations(requester)
