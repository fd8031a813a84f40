// Code generated from spec/main.tsp by `npm run generate`. DO NOT EDIT.

package diminuendo

import (
	"context"
	"io"
	"iter"
)

// Services has the endpoints of the REST API, by resource.
type Services struct {
	APIKeys                *APIKeysService
	Activity               *ActivityService
	AgUI                   *AgUIService
	AgUIThreads            *AgUIThreadsService
	AgentMCPServers        *AgentMCPServersService
	AgentPrograms          *AgentProgramsService
	AgentSignIns           *AgentSignInsService
	Agents                 *AgentsService
	Audit                  *AuditService
	AutomationRunSteps     *AutomationRunStepsService
	AutomationRuns         *AutomationRunsService
	Automations            *AutomationsService
	Billing                *BillingService
	Comparisons            *ComparisonsService
	Credentials            *CredentialsService
	Directories            *DirectoriesService
	Exports                *ExportsService
	FileLinks              *FileLinksService
	Files                  *FilesService
	Flags                  *FlagsService
	Folders                *FoldersService
	Gateways               *GatewaysService
	Github                 *GithubService
	HostGrants             *HostGrantsService
	Imports                *ImportsService
	Inbox                  *InboxService
	Integrations           *IntegrationsService
	Invitations            *InvitationsService
	Jobs                   *JobsService
	Journal                *JournalService
	Landings               *LandingsService
	LimitChoices           *LimitChoicesService
	MCP                    *MCPService
	MCPConnections         *MCPConnectionsService
	MCPServers             *MCPServersService
	Me                     *MeService
	Members                *MembersService
	ModelLists             *ModelListsService
	Notifications          *NotificationsService
	Operations             *OperationsService
	PairedDevices          *PairedDevicesService
	PermissionRules        *PermissionRulesService
	PersonalCredentials    *PersonalCredentialsService
	PersonalSignIns        *PersonalSignInsService
	PersonalSignedInAgents *PersonalSignedInAgentsService
	PreparedSession        *PreparedSessionService
	PrivateSessions        *PrivateSessionsService
	Projects               *ProjectsService
	Repositories           *RepositoriesService
	RepositorySetups       *RepositorySetupsService
	Retention              *RetentionService
	Reviews                *ReviewsService
	Roles                  *RolesService
	RoomTokens             *RoomTokensService
	Rooms                  *RoomsService
	Search                 *SearchService
	SessionBranch          *SessionBranchService
	SessionBranchNames     *SessionBranchNamesService
	SessionChanges         *SessionChangesService
	SessionCommits         *SessionCommitsService
	SessionConversations   *SessionConversationsService
	SessionDeliveryWays    *SessionDeliveryWaysService
	SessionDiscards        *SessionDiscardsService
	SessionDrafts          *SessionDraftsService
	SessionFiles           *SessionFilesService
	SessionFolders         *SessionFoldersService
	SessionHostGrants      *SessionHostGrantsService
	SessionInvitations     *SessionInvitationsService
	SessionMCPServers      *SessionMCPServersService
	SessionPauses          *SessionPausesService
	SessionPreviews        *SessionPreviewsService
	SessionProcesses       *SessionProcessesService
	SessionPullRequests    *SessionPullRequestsService
	SessionQueue           *SessionQueueService
	SessionRewinds         *SessionRewindsService
	SessionSettings        *SessionSettingsService
	SessionTests           *SessionTestsService
	SessionValues          *SessionValuesService
	Sessions               *SessionsService
	SignInProviders        *SignInProvidersService
	SignedInAgents         *SignedInAgentsService
	Skills                 *SkillsService
	Storage                *StorageService
	TenantSettings         *TenantSettingsService
	Tenants                *TenantsService
	Turns                  *TurnsService
	Uploads                *UploadsService
	Users                  *UsersService
	Webhooks               *WebhooksService
}

func (c *Client) addServices() {
	c.APIKeys = &APIKeysService{c}
	c.Activity = &ActivityService{c}
	c.AgUI = &AgUIService{c}
	c.AgUIThreads = &AgUIThreadsService{c}
	c.AgentMCPServers = &AgentMCPServersService{c}
	c.AgentPrograms = &AgentProgramsService{c}
	c.AgentSignIns = &AgentSignInsService{c}
	c.Agents = &AgentsService{c}
	c.Audit = &AuditService{c}
	c.AutomationRunSteps = &AutomationRunStepsService{c}
	c.AutomationRuns = &AutomationRunsService{c}
	c.Automations = &AutomationsService{c}
	c.Billing = &BillingService{c}
	c.Comparisons = &ComparisonsService{c}
	c.Credentials = &CredentialsService{c}
	c.Directories = &DirectoriesService{c}
	c.Exports = &ExportsService{c}
	c.FileLinks = &FileLinksService{c}
	c.Files = &FilesService{c}
	c.Flags = &FlagsService{c}
	c.Folders = &FoldersService{c}
	c.Gateways = &GatewaysService{c}
	c.Github = &GithubService{c}
	c.HostGrants = &HostGrantsService{c}
	c.Imports = &ImportsService{c}
	c.Inbox = &InboxService{c}
	c.Integrations = &IntegrationsService{c}
	c.Invitations = &InvitationsService{c}
	c.Jobs = &JobsService{c}
	c.Journal = &JournalService{c}
	c.Landings = &LandingsService{c}
	c.LimitChoices = &LimitChoicesService{c}
	c.MCP = &MCPService{c}
	c.MCPConnections = &MCPConnectionsService{c}
	c.MCPServers = &MCPServersService{c}
	c.Me = &MeService{c}
	c.Members = &MembersService{c}
	c.ModelLists = &ModelListsService{c}
	c.Notifications = &NotificationsService{c}
	c.Operations = &OperationsService{c}
	c.PairedDevices = &PairedDevicesService{c}
	c.PermissionRules = &PermissionRulesService{c}
	c.PersonalCredentials = &PersonalCredentialsService{c}
	c.PersonalSignIns = &PersonalSignInsService{c}
	c.PersonalSignedInAgents = &PersonalSignedInAgentsService{c}
	c.PreparedSession = &PreparedSessionService{c}
	c.PrivateSessions = &PrivateSessionsService{c}
	c.Projects = &ProjectsService{c}
	c.Repositories = &RepositoriesService{c}
	c.RepositorySetups = &RepositorySetupsService{c}
	c.Retention = &RetentionService{c}
	c.Reviews = &ReviewsService{c}
	c.Roles = &RolesService{c}
	c.RoomTokens = &RoomTokensService{c}
	c.Rooms = &RoomsService{c}
	c.Search = &SearchService{c}
	c.SessionBranch = &SessionBranchService{c}
	c.SessionBranchNames = &SessionBranchNamesService{c}
	c.SessionChanges = &SessionChangesService{c}
	c.SessionCommits = &SessionCommitsService{c}
	c.SessionConversations = &SessionConversationsService{c}
	c.SessionDeliveryWays = &SessionDeliveryWaysService{c}
	c.SessionDiscards = &SessionDiscardsService{c}
	c.SessionDrafts = &SessionDraftsService{c}
	c.SessionFiles = &SessionFilesService{c}
	c.SessionFolders = &SessionFoldersService{c}
	c.SessionHostGrants = &SessionHostGrantsService{c}
	c.SessionInvitations = &SessionInvitationsService{c}
	c.SessionMCPServers = &SessionMCPServersService{c}
	c.SessionPauses = &SessionPausesService{c}
	c.SessionPreviews = &SessionPreviewsService{c}
	c.SessionProcesses = &SessionProcessesService{c}
	c.SessionPullRequests = &SessionPullRequestsService{c}
	c.SessionQueue = &SessionQueueService{c}
	c.SessionRewinds = &SessionRewindsService{c}
	c.SessionSettings = &SessionSettingsService{c}
	c.SessionTests = &SessionTestsService{c}
	c.SessionValues = &SessionValuesService{c}
	c.Sessions = &SessionsService{c}
	c.SignInProviders = &SignInProvidersService{c}
	c.SignedInAgents = &SignedInAgentsService{c}
	c.Skills = &SkillsService{c}
	c.Storage = &StorageService{c}
	c.TenantSettings = &TenantSettingsService{c}
	c.Tenants = &TenantsService{c}
	c.Turns = &TurnsService{c}
	c.Uploads = &UploadsService{c}
	c.Users = &UsersService{c}
	c.Webhooks = &WebhooksService{c}
}

// AuditService has the endpoints of Client.Audit.
type AuditService struct{ client *Client }

// List returns the changes and rejected requests in the tenant, or streams them. They are kept for the number of days in the tenant's setting
// `journal.retentionDays`, 400 by default. A page can be empty although more follow: `nextCursor` is null at the end.
//
// With `Accept: text/event-stream`, new entries follow as server-sent events, as at `/api/v1/journal`.
//
// `GET /api/v1/audit`. Requires `audit:read`.
func (s *AuditService) List(ctx context.Context, params AuditListParams, options ...CallOption) (*AuditPage, error) {
	return fetch[*AuditPage](ctx, s.client, &call{route: "GET /api/v1/audit", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/audit`, and loads the pages on demand.
func (s *AuditService) ListAll(ctx context.Context, params AuditListParams, options ...CallOption) iter.Seq2[*AuditEntry, error] {
	return items[*AuditEntry](ctx, s.client, &call{route: "GET /api/v1/audit", params: params, statuses: []int{200}, options: options})
}

// ListStream follows the server-sent events of `GET /api/v1/audit`. After a lost connection, it reconnects and resumes.
func (s *AuditService) ListStream(ctx context.Context, params AuditListStreamParams, options ...CallOption) iter.Seq2[AuditStreamEvent, error] {
	return events[AuditStreamEvent](ctx, s.client, &call{route: "GET /api/v1/audit", params: params, statuses: []int{200}, options: options})
}

// Export downloads the changes and rejected requests, oldest first: as JSON Lines with one `AuditEntry` each, or as CSV with a header line. In
// CSV, an apostrophe precedes what a spreadsheet would take for a formula.
//
// `GET /api/v1/audit/export`. Requires `audit:read`.
func (s *AuditService) Export(ctx context.Context, params AuditExportParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/audit/export", params: params, statuses: []int{200}, options: options})
}

// JournalService has the endpoints of Client.Journal.
type JournalService struct{ client *Client }

// List returns the entries of the tenant's journal, or streams them. Callers without `audit:read` receive only entries about sessions. A page
// can be empty although more follow: `nextCursor` is null at the end. Of a private session that they cannot see, callers with
// `audit:read` receive only the entries without names or texts, here and in the audit.
//
// With `Accept: text/event-stream`, the response is a stream of server-sent events: one for each new entry, with its `type` as name and
// its position as `id`. Events without data have only an `id`, by which the position moves past entries that the filter omits. After a
// disconnect, `Last-Event-ID` continues the stream without a gap; 0 starts with the oldest entry. Fails with `COMPACTED` if entries in
// between were removed, or if the journal was restored from a backup and has other entries from this position on.
//
// An entry is written in the same transaction as its change, so a failed change has none. The names of branches, credentials and MCP
// servers stay in entries.
//
//   - Entries about turns, questions and answers appear up to 5 seconds late while many sessions are busy.
//   - Repeated rejected requests of a caller are recorded as one entry a minute, with their count.
//   - Changes of settings, preferences, projects and devices are recorded moments later. If the gateway is killed in between, the entry has no IP address. Their values are recorded only if they are numbers, `true`, `false` or `null`.
//
// `GET /api/v1/journal`. Requires `session:read`.
func (s *JournalService) List(ctx context.Context, params JournalListParams, options ...CallOption) (*JournalPage, error) {
	return fetch[*JournalPage](ctx, s.client, &call{route: "GET /api/v1/journal", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/journal`, and loads the pages on demand.
func (s *JournalService) ListAll(ctx context.Context, params JournalListParams, options ...CallOption) iter.Seq2[*JournalEntry, error] {
	return items[*JournalEntry](ctx, s.client, &call{route: "GET /api/v1/journal", params: params, statuses: []int{200}, options: options})
}

// ListStream follows the server-sent events of `GET /api/v1/journal`. After a lost connection, it reconnects and resumes.
func (s *JournalService) ListStream(ctx context.Context, params JournalListStreamParams, options ...CallOption) iter.Seq2[JournalStreamEvent, error] {
	return events[JournalStreamEvent](ctx, s.client, &call{route: "GET /api/v1/journal", params: params, statuses: []int{200}, options: options})
}

// SessionsService has the endpoints of Client.Sessions.
type SessionsService struct{ client *Client }

// List lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default.
//
// `GET /api/v1/sessions`. Requires `session:read`.
func (s *SessionsService) List(ctx context.Context, params SessionsListParams, options ...CallOption) (*SessionPage, error) {
	return fetch[*SessionPage](ctx, s.client, &call{route: "GET /api/v1/sessions", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/sessions`, and loads the pages on demand.
func (s *SessionsService) ListAll(ctx context.Context, params SessionsListParams, options ...CallOption) iter.Seq2[*Session, error] {
	return items[*Session](ctx, s.client, &call{route: "GET /api/v1/sessions", params: params, statuses: []int{200}, options: options})
}

// Create creates a session. Its agent starts with the first turn, unless the session was prepared. Fails with `AGENT_NOT_FOUND` if the agent type is unknown.
//
// `POST /api/v1/sessions`. Requires `session:create`.
func (s *SessionsService) Create(ctx context.Context, body NewSession, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "POST /api/v1/sessions", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns a session.
//
// `GET /api/v1/sessions/{sessionId}`. Requires `session:read`.
func (s *SessionsService) Read(ctx context.Context, sessionID string, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// Update updates the name, project or metadata of a session. Omitted fields stay unchanged.
//
// `PATCH /api/v1/sessions/{sessionId}`. Requires `session:write`.
func (s *SessionsService) Update(ctx context.Context, sessionID string, body SessionPatch, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "PATCH /api/v1/sessions/{sessionId}", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete deletes a session with its log, workspace and configuration. A running turn is stopped. For its creator, `session:delete_own` suffices.
//
// `DELETE /api/v1/sessions/{sessionId}`. Requires `session:delete`.
func (s *SessionsService) Delete(ctx context.Context, sessionID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}", path: []any{sessionID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Archive archives a session. Archived sessions accept no turns and are omitted from lists by default. Fails with `TURN_IN_PROGRESS`
// while a turn is running or queued. The workspace is then reduced to what cannot be rebuilt, and restored when it is needed.
//
// `POST /api/v1/sessions/{sessionId}/archive`. Requires `session:archive`.
func (s *SessionsService) Archive(ctx context.Context, sessionID string, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/archive", path: []any{sessionID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Unarchive unarchives a session. It accepts turns again.
//
// `POST /api/v1/sessions/{sessionId}/unarchive`. Requires `session:archive`.
func (s *SessionsService) Unarchive(ctx context.Context, sessionID string, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/unarchive", path: []any{sessionID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Messages lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological
// order.
//
// `GET /api/v1/sessions/{sessionId}/messages`. Requires `session:read`.
func (s *SessionsService) Messages(ctx context.Context, sessionID string, params SessionsMessagesParams, options ...CallOption) (*MessagePage, error) {
	return fetch[*MessagePage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/messages", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// MessagesAll iterates over the items of all pages of `GET /api/v1/sessions/{sessionId}/messages`, and loads the pages on demand.
func (s *SessionsService) MessagesAll(ctx context.Context, sessionID string, params SessionsMessagesParams, options ...CallOption) iter.Seq2[*HistoryMessage, error] {
	return items[*HistoryMessage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/messages", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// RunTurn runs a turn. The response is sent as soon as the turn is accepted; `GET /api/v1/sessions/{sessionId}/events` returns its
// events.
//
// `POST /api/v1/sessions/{sessionId}/turns`. Requires `session:write`.
func (s *SessionsService) RunTurn(ctx context.Context, sessionID string, body NewTurn, options ...CallOption) (*TurnReceipt, error) {
	return fetch[*TurnReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/turns", path: []any{sessionID}, body: body, statuses: []int{202}, mode: modeKeyed, options: options})
}

// Stop stops the running turn. Fails with `NO_ACTIVE_TURN` if none is running.
//
// `POST /api/v1/sessions/{sessionId}/stop`. Requires `session:write`.
func (s *SessionsService) Stop(ctx context.Context, sessionID string, options ...CallOption) (*TurnReference, error) {
	return fetch[*TurnReference](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/stop", path: []any{sessionID}, statuses: []int{202}, mode: modeKeyed, options: options})
}

// Steer sends guidance to the running turn. Fails with `NO_ACTIVE_TURN` if none is running.
//
// `POST /api/v1/sessions/{sessionId}/steer`. Requires `session:steer`.
func (s *SessionsService) Steer(ctx context.Context, sessionID string, body Guidance, options ...CallOption) (*TurnReference, error) {
	return fetch[*TurnReference](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/steer", path: []any{sessionID}, body: body, statuses: []int{202}, mode: modeKeyed, options: options})
}

// Answer answers a question or permission request of the agent. Only the first answer counts; later ones fail with
// `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
//
// `POST /api/v1/sessions/{sessionId}/answers`. Requires `session:write`.
func (s *SessionsService) Answer(ctx context.Context, sessionID string, body NewAnswer, options ...CallOption) (*AnswerReceipt, error) {
	return fetch[*AnswerReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/answers", path: []any{sessionID}, body: body, statuses: []int{202}, mode: modeKeyed, options: options})
}

// Rewind rewinds a turn and all later ones. The conversation and the files are then as before that turn, and the agent does not remember
// the rewound turns. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no
// such turn. A repository also gets its earlier HEAD, branch and index. If git fails at that, the turns are rewound all the same, and the
// request fails with `CONFLICT`.
//
// `POST /api/v1/sessions/{sessionId}/rewind`. Requires `session:write`.
func (s *SessionsService) Rewind(ctx context.Context, sessionID string, body Rewind, options ...CallOption) (*TurnReference, error) {
	return fetch[*TurnReference](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/rewind", path: []any{sessionID}, body: body, statuses: []int{202}, mode: modeSlow, options: options})
}

// RestoreFile restores a stored version of a workspace file. It becomes the newest version, which is returned. Fails with `TURN_IN_PROGRESS` while a
// turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
//
// `POST /api/v1/sessions/{sessionId}/files/restore`. Requires `session:write`.
func (s *SessionsService) RestoreFile(ctx context.Context, sessionID string, body FileVersion, options ...CallOption) (*FileVersion, error) {
	return fetch[*FileVersion](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/files/restore", path: []any{sessionID}, body: body, statuses: []int{202}, mode: modeKeyed, options: options})
}

// Events returns the events of a session in pages, or streams them. With `Accept: text/event-stream`, the response is a stream of
// server-sent events:
//
//   - first `state_snapshot`,
//   - then the events after `Last-Event-ID` or `afterSeq`, each with its `seq` as `id` and its `type` as `event`; without either, this part is empty,
//   - then `session_synced`, followed by live events, and by `turn_queued`, which is not part of the log,
//   - and, before the gateway ends the stream, its reason: `session_deleted`, `server_shutdown`, or `error` if the log cannot be read.
//
// `GET /api/v1/sessions/{sessionId}/events`. Requires `session:read`.
func (s *SessionsService) Events(ctx context.Context, sessionID string, params SessionsEventsParams, options ...CallOption) (*EventPage, error) {
	return fetch[*EventPage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/events", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// EventsAll iterates over the items of all pages of `GET /api/v1/sessions/{sessionId}/events`, and loads the pages on demand.
func (s *SessionsService) EventsAll(ctx context.Context, sessionID string, params SessionsEventsParams, options ...CallOption) iter.Seq2[DurableEvent, error] {
	return items[DurableEvent](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/events", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// EventsStream follows the server-sent events of `GET /api/v1/sessions/{sessionId}/events`. After a lost connection, it reconnects and resumes.
func (s *SessionsService) EventsStream(ctx context.Context, sessionID string, params SessionsEventsStreamParams, options ...CallOption) iter.Seq2[SessionStreamEvent, error] {
	return events[SessionStreamEvent](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/events", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Export exports a session. As `jsonl`, each line is one event, and media files are included; as `markdown`, only the conversation
// is exported. HTML in its messages stays text, and images become links.
//
// `GET /api/v1/sessions/{sessionId}/export`. Requires `session:read`.
func (s *SessionsService) Export(ctx context.Context, sessionID string, params SessionsExportParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/export", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Fork forks a session. The new session starts with the log and the workspace files as of an event, and has its own `epoch`. A repository gets HEAD, branch, index and files of the newest checkpoint up to that event.
//
// `POST /api/v1/sessions/{sessionId}/fork`. Requires `session:create`.
func (s *SessionsService) Fork(ctx context.Context, sessionID string, body Fork, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/fork", path: []any{sessionID}, body: body, statuses: []int{201}, mode: modeSlow, options: options})
}

// PreparedSessionService has the endpoints of Client.PreparedSession.
type PreparedSessionService struct{ client *Client }

// Prepare prepares the session that the caller is about to create. Call it while a person types the first task. The server may clone the
// repository and start the agent in the background, but runs no program of the repository unless `prepareSetup` is true. Fails as
// creating the session would.
//
// A user has one prepared session, which nobody can see. A request with the same fields keeps it for another `preparedSessionLifetime`,
// and one with other fields replaces it. The user's next new session with the same fields takes it over, unless the repository or the
// tenant's settings have changed meanwhile. That session may have events and a running agent when it is created. `name`, `branchHint`,
// `metadata` and `visibility` are only checked here: those of the creation apply.
//
// No clone is made in advance for a pull request or a remote of a folder. Neither the agent nor the set-up command starts if the task has
// MCP servers, or if the repository has files that can start programs. A restart of the gateway discards the prepared session. An agent
// that has already started may miss a later edit of its settings in the user's home folder.
//
// `PUT /api/v1/prepared-session`. Requires `session:create` and `session:write`.
func (s *PreparedSessionService) Prepare(ctx context.Context, body NewSession, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "PUT /api/v1/prepared-session", body: body, statuses: []int{204}, options: options})
}

// Discard discards the caller's prepared session before it expires. Also succeeds if there is none.
//
// `DELETE /api/v1/prepared-session`. Requires `session:create`.
func (s *PreparedSessionService) Discard(ctx context.Context, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/prepared-session", statuses: []int{204}, mode: modeKeyed, options: options})
}

// TurnsService has the endpoints of Client.Turns.
type TurnsService struct{ client *Client }

// Run runs a turn to its end and returns its result. Without `sessionId`, it first creates a session, which requires `session:create`.
//
// The turn keeps its policies, its time limit and its corrections if the client disconnects or the gateway restarts.
// A request that is repeated with the same `Idempotency-Key` starts nothing: it waits for the
// same turn, also while the first request is waiting and after a restart of the gateway.
//
// If the turn fails, so does the request, with the code of `turn_error`, or with `TURN_STOPPED`, `TURN_TIMED_OUT` or `OUTPUT_INVALID`. The field
// `turn` of the error then has the result so far.
//
// After an error without `turn`, other than `SHUTTING_DOWN`, no turn has run and no new session remains.
//
// With `outputSchema`, the gateway takes the whole last message as JSON, or else its last code block with JSON, or else its longest text
// in brackets. It skips reasoning in `<think>`. If several different texts in brackets match, it asks for a correction.
//
//   - `pattern` and common values of `format` are enforced, and `date-time` and `time` need a time zone. Defaults are not filled in. The schema `{}` accepts any JSON.
//   - The JSON Schemas of Zod, Pydantic, msgspec, Valibot, ArkType, TypeBox and Effect work despite their deviations, such as `ge` for `minimum`, a repeated `$id`, or `(?i)` in a pattern. A wrapper such as OpenAI's `{ name, schema }` is rejected.
//   - The request fails if checking the answer needs more than `schemaCheckTime` or 128 MiB.
//   - An integer beyond ±2^53 counts as invalid, because it would be rounded. Ask for it as a string.
//
// The call is stored as a job of the type `turn.call`, which shows neither the prompt nor the session, and is removed at its end. Time
// without a running gateway counts towards the time limit.
//
//   - If the gateway is killed before it accepts the turn, the new session is deleted, and the same key starts again.
//   - If the API key is revoked or the caller loses `session:write`, nothing more is answered or corrected in their name. The time limit still applies. Signing out or an expired token does not affect the call.
//   - If the member is removed or loses access to the session, or the session is deleted, the turn is stopped.
//   - A turn that was rewound is not corrected any more.
//
// An SDK that has never reached a gateway fails after a few retries instead of waiting, because its address may be wrong.
//
// `POST /api/v1/turns`. Requires `session:write` and `session:read`.
func (s *TurnsService) Run(ctx context.Context, body TurnRequest, options ...CallOption) (*TurnResult, error) {
	return fetch[*TurnResult](ctx, s.client, &call{route: "POST /api/v1/turns", body: body, statuses: []int{200, 202}, mode: modeJob, options: options})
}

// ActivityService has the endpoints of Client.Activity.
type ActivityService struct{ client *Client }

// List lists the sessions at work, with the questions and permission requests that wait for an answer, or streams the activity of all
// sessions. At work are sessions whose turn is running, queued, or was interrupted by the end of the gateway, and those with work in
// the background or a pause.
// `POST /api/v1/sessions/{sessionId}/answers` answers a request.
//
// With `Accept: text/event-stream`, the response is a stream of server-sent events: the same as after the message
// `watch_sessions` on `/ws`, and the announcements to the tenant, such as `session_created`. Each stream begins with the current
// state, so its events have no `id`.
//
// `GET /api/v1/activity`. Requires `session:read`.
func (s *ActivityService) List(ctx context.Context, params ActivityListParams, options ...CallOption) (*ActivityPage, error) {
	return fetch[*ActivityPage](ctx, s.client, &call{route: "GET /api/v1/activity", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/activity`, and loads the pages on demand.
func (s *ActivityService) ListAll(ctx context.Context, params ActivityListParams, options ...CallOption) iter.Seq2[*SessionActivity, error] {
	return items[*SessionActivity](ctx, s.client, &call{route: "GET /api/v1/activity", params: params, statuses: []int{200}, options: options})
}

// ListStream follows the server-sent events of `GET /api/v1/activity`. After a lost connection, it reconnects and resumes.
func (s *ActivityService) ListStream(ctx context.Context, params ActivityListStreamParams, options ...CallOption) iter.Seq2[ActivityStreamEvent, error] {
	return events[ActivityStreamEvent](ctx, s.client, &call{route: "GET /api/v1/activity", params: params, statuses: []int{200}, options: options})
}

// AgUIThreadsService has the endpoints of Client.AgUIThreads.
type AgUIThreadsService struct{ client *Client }

// Run runs a turn in the session of an AG-UI thread. Each combination of caller, `threadId`, `agentType` and `projectId` has its own session.
// The first prompt creates it, which requires `session:create`. A prompt whose turn has ended is regenerated if a run with another `runId`
// ends with it. Otherwise it works like a run at the address of the session.
//
// The session has the thread's name as `metadata.threadId`. If the session is deleted, the next prompt creates another. A run without a
// new message begins with `MESSAGES_SNAPSHOT`, which has the last 200 prompts and answers, up to 4 MiB. It embeds up to 4 MiB of larger
// attachments, and links the rest. After `RUN_ERROR` with `SHUTTING_DOWN`, run again to follow the turn.
//
// The agent receives more than the text of the prompt:
//
//   - `context`, `state`, and system and developer messages follow each prompt as text, or as an attachment above 100,000 characters. The start of that text is in `frontEnd.context` of `turn_started`. To let the agent change the state, give it a tool.
//   - The history with which a thread begins, and prompts that were rejected, reach the agent in the same way. Snapshots omit them.
//   - Up to 20 images, recordings, videos and documents become attachments. The gateway fetches nothing, so a link or an unreadable part becomes a note in the prompt. Clients send all earlier images with each run; if that exceeds `frameBytes`, reload the page.
//
// Model agents can call up to 100 `tools` of a run, one at a time and without a permission. Such a tool replaces the agent's own tool of
// the same name. A call ends the run with `pendingToolCallIds`, and the turn waits with a question that has a `toolCallId`. The same
// user's next run returns the result as a message of the role `tool`, with the page's new context and tools. A waiting turn ends with the
// next prompt, or after 10 minutes. A result that arrives after that starts another turn.
//
// To edit a prompt, change its content, remove the later messages, and run. The gateway rewinds its turn and all later ones once the new
// turn has its credits. If that would undo changes of files, commits, work in terminals, or prompts of other members or clients, the run
// needs `forwardedProps.confirmRewind`.
//
//   - An unchanged prompt is only a retry if the run has the same `runId`, arrives during the turn, or goes to the address of a session.
//   - A new prompt after an incomplete history starts a further turn, and the client gets a snapshot with the missing messages. Nothing is rewound, because an outdated tab sends the same.
//   - An edited text before the last message fails with `CONFLICT`.
//
// Answer a permission request with `{ approved }`, which holds once, or with `{ optionId }`. A run can repeat an answer, but a different
// one fails with `QUESTION_NOT_FOUND`.
//
// `POST /api/v1/ag-ui`. Requires `session:write` and `session:read`.
func (s *AgUIThreadsService) Run(ctx context.Context, body AgUIRun, params AgUIThreadsRunParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "POST /api/v1/ag-ui", body: body, params: params, statuses: []int{200}, options: options})
}

// AgUIService has the endpoints of Client.AgUI.
type AgUIService struct{ client *Client }

// Run runs a turn for an AG-UI client. Answers the interrupts in `resume`, sends a new message of the user as a prompt, and streams AG-UI
// events until the turn ends or waits for an answer. With neither, it continues the stream as `connect` does. An edited prompt rewinds its
// turn, and a message of the role `tool` returns the result of a front-end tool.
//
// `POST /api/v1/sessions/{sessionId}/ag-ui`. Requires `session:write`.
func (s *AgUIService) Run(ctx context.Context, sessionID string, body AgUIRun, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/ag-ui", path: []any{sessionID}, body: body, statuses: []int{200}, options: options})
}

// Connect follows a session for an AG-UI client. Streams the conversation as `MESSAGES_SNAPSHOT`, and then the events of the running and queued
// turns, until they end or one waits for an answer. Changes nothing.
//
// `POST /api/v1/sessions/{sessionId}/ag-ui/connect`. Requires `session:read`.
func (s *AgUIService) Connect(ctx context.Context, sessionID string, body AgUIRunIDs, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/ag-ui/connect", path: []any{sessionID}, body: body, statuses: []int{200}, options: options})
}

// MCPService has the endpoints of Client.MCP.
type MCPService struct{ client *Client }

// Send handles an MCP message. This is the transport Streamable HTTP, without sessions or streams. Each tool is an endpoint of this API, with
// its permission, rate limit and audit entry. Errors of the transport, such as an unsupported version, are JSON-RPC responses with the
// status that MCP defines. A result has at most `mcpResultBytes`: a page then has fewer items, and `truncated` lists the values that
// were shortened, each with the arguments that read on. A response with status 401 names the metadata for signing in by OAuth.
//
// The server speaks version 2026-07-28 and earlier ones, without notifications and batches. Any gateway of a cluster can answer. Every
// message also counts towards the rate limit for reads. `tools/list` describes the tools that the caller may use.
//
// `run_turn` responds within 45 seconds, because clients give up after a minute. If the status is then `running`, the same call with the
// same `idempotencyKey` waits again. Cancelling a call does not stop its turn, but `stop_turn` does.
//
// To read the rest of a shortened value, repeat the call with the arguments in its `next` added. The result has that part as `content`,
// and another `next` until the value ends. For `run_turn`, `next` has an `idempotencyKey` if the call had none, so that the turn does not
// run again.
//
// `POST /api/v1/mcp`. Requires `session:read`.
func (s *MCPService) Send(ctx context.Context, body MCPRequest, params MCPSendParams, options ...CallOption) (*MCPResponse, error) {
	return fetch[*MCPResponse](ctx, s.client, &call{route: "POST /api/v1/mcp", body: body, params: params, statuses: []int{200, 202}, options: options})
}

// SessionInvitationsService has the endpoints of Client.SessionInvitations.
type SessionInvitationsService struct{ client *Client }

// Invite invites a member of the tenant to a session. While it is private, they can do in it what their role permits. Has no effect if they are
// invited already. Requires `session:manage` for a session of another user. Fails with `CONFLICT` if `members` is full. The member
// also sees the attempts of the session's comparisons. For an attempt, fails with `INVALID_STATE` if they cannot see its `attemptOf`.
//
// `PUT /api/v1/sessions/{sessionId}/members/{userId}`. Requires `session:write`.
func (s *SessionInvitationsService) Invite(ctx context.Context, sessionID string, userID string, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "PUT /api/v1/sessions/{sessionId}/members/{userId}", path: []any{sessionID, userID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Uninvite removes a user from the `members` of a session. In a private session, their connections receive `session_deleted`, and their streams,
// terminals and previews end. Everybody can remove themselves; removing others requires the same permissions as inviting them.
//
// `DELETE /api/v1/sessions/{sessionId}/members/{userId}`. Requires `session:read`.
func (s *SessionInvitationsService) Uninvite(ctx context.Context, sessionID string, userID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}/members/{userId}", path: []any{sessionID, userID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// PrivateSessionsService has the endpoints of Client.PrivateSessions.
type PrivateSessionsService struct{ client *Client }

// List lists the private sessions of all members, with their usage.
//
// `GET /api/v1/private-sessions`. Requires `session:manage`.
func (s *PrivateSessionsService) List(ctx context.Context, params PrivateSessionsListParams, options ...CallOption) (*PrivateSessionPage, error) {
	return fetch[*PrivateSessionPage](ctx, s.client, &call{route: "GET /api/v1/private-sessions", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/private-sessions`, and loads the pages on demand.
func (s *PrivateSessionsService) ListAll(ctx context.Context, params PrivateSessionsListParams, options ...CallOption) iter.Seq2[*PrivateSession, error] {
	return items[*PrivateSession](ctx, s.client, &call{route: "GET /api/v1/private-sessions", params: params, statuses: []int{200}, options: options})
}

// Open opens a private session of another user. Adds the caller to its `members`, where its creator sees them, and records `session.opened` in
// the audit log. Has no effect if the caller can see the session already. For an attempt of a comparison,
// first opens its `attemptOf`.
//
// `POST /api/v1/private-sessions/{privateSessionId}/open`. Requires `session:manage` and `session:read`.
func (s *PrivateSessionsService) Open(ctx context.Context, privateSessionID string, options ...CallOption) (*Session, error) {
	return fetch[*Session](ctx, s.client, &call{route: "POST /api/v1/private-sessions/{privateSessionId}/open", path: []any{privateSessionID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SessionQueueService has the endpoints of Client.SessionQueue.
type SessionQueueService struct{ client *Client }

// List lists the queued turns of a session in the order in which they will run. The running turn is not included.
//
// `GET /api/v1/sessions/{sessionId}/queue`. Requires `session:read`.
func (s *SessionQueueService) List(ctx context.Context, sessionID string, options ...CallOption) (*TurnQueue, error) {
	return fetch[*TurnQueue](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/queue", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// Update changes the text of a queued turn, or moves it. Fails with `TURN_NOT_QUEUED` if it has started in the meantime.
//
// `PATCH /api/v1/sessions/{sessionId}/queue/{turnId}`. Requires `session:write`.
func (s *SessionQueueService) Update(ctx context.Context, sessionID string, turnID string, body QueuedTurnPatch, options ...CallOption) (*TurnReceipt, error) {
	return fetch[*TurnReceipt](ctx, s.client, &call{route: "PATCH /api/v1/sessions/{sessionId}/queue/{turnId}", path: []any{sessionID, turnID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Withdraw withdraws a queued turn, and releases its credits. Fails with `TURN_NOT_QUEUED` if it has started in the meantime.
//
// `DELETE /api/v1/sessions/{sessionId}/queue/{turnId}`. Requires `session:write`.
func (s *SessionQueueService) Withdraw(ctx context.Context, sessionID string, turnID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}/queue/{turnId}", path: []any{sessionID, turnID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// SessionPausesService has the endpoints of Client.SessionPauses.
type SessionPausesService struct{ client *Client }

// Resume continues a paused session now: first the interrupted work, then the queued turns. Fails with `INVALID_STATE` if the session is not
// paused. Another agent requires `session:create`, and fails as in a new conversation.
//
// `POST /api/v1/sessions/{sessionId}/pause/resume`. Requires `session:write`.
func (s *SessionPausesService) Resume(ctx context.Context, sessionID string, body PauseEnd, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/pause/resume", path: []any{sessionID}, body: body, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Stop ends a pause without continuing: withdraws the interrupted work and all queued turns. Fails with `INVALID_STATE` if the session is not
// paused.
//
// `POST /api/v1/sessions/{sessionId}/pause/stop`. Requires `session:write`.
func (s *SessionPausesService) Stop(ctx context.Context, sessionID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/pause/stop", path: []any{sessionID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// LimitChoicesService has the endpoints of Client.LimitChoices.
type LimitChoicesService struct{ client *Client }

// Write sets the caller's standing choice for a usage limit of an agent. It applies to their turns, except in the sessions of automations,
// rooms, chats, comparisons and reviewers, which always wait.
//
// `PUT /api/v1/agents/{agentType}/limit-choice`. Requires `session:write` and `session:create`.
func (s *LimitChoicesService) Write(ctx context.Context, agentType string, body LimitChoice, options ...CallOption) (*LimitChoice, error) {
	return fetch[*LimitChoice](ctx, s.client, &call{route: "PUT /api/v1/agents/{agentType}/limit-choice", path: []any{agentType}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SessionSettingsService has the endpoints of Client.SessionSettings.
type SessionSettingsService struct{ client *Client }

// Read returns the modes, options and commands of a session's agent, as it last reported them. Does not start the agent.
//
// `GET /api/v1/sessions/{sessionId}/settings`. Requires `session:read`.
func (s *SessionSettingsService) Read(ctx context.Context, sessionID string, options ...CallOption) (*AgentSettings, error) {
	return fetch[*AgentSettings](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/settings", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// Update changes the mode or options of a session's agent, and returns its settings after the change. Starts the agent if necessary. If the
// agent does not have one of the settings, none is changed.
//
// `PATCH /api/v1/sessions/{sessionId}/settings`. Requires `session:write`.
func (s *SessionSettingsService) Update(ctx context.Context, sessionID string, body AgentSettingsPatch, options ...CallOption) (*AgentSettings, error) {
	return fetch[*AgentSettings](ctx, s.client, &call{route: "PATCH /api/v1/sessions/{sessionId}/settings", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SessionValuesService has the endpoints of Client.SessionValues.
type SessionValuesService struct{ client *Client }

// Read returns the values of a session. Fails with `MESSAGE_TOO_LARGE` if they exceed `listBytes`.
//
// `GET /api/v1/sessions/{sessionId}/values`. Requires `session:read`.
func (s *SessionValuesService) Read(ctx context.Context, sessionID string, options ...CallOption) (*SessionValueSet, error) {
	return fetch[*SessionValueSet](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/values", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// Update sets values that the agent of a session can read, also within a turn. Either all changes are applied or none. `If-Match` works as it
// does for the tenant's settings. The agent's model can see the values, so store secrets as credentials instead.
//
// An agent reads them from the URL in its variable `DIMINUENDO_CONFIG_URL`, or with the tool `read_config`.
//
//   - The URL returns all values as an object, or one value if you append a slash and its percent-encoded key. Above 1 MiB in total, read values by key. A missing key has status 404, and an unavailable store 503. The URL is on the session's loopback, so a sandbox needs no permitted host.
//   - A model agent with any `tools` gets `read_config` from the first turn at whose start the session has a value. The tool needs no permission.
//   - An agent cannot write values, or read other scopes or sessions. Terminals, commands that an editor runs, and agents on Podium have no access.
//   - A rewind keeps the values, and deleting the session deletes them. A fork or an attempt of a comparison starts with a copy of the present values, and a reviewer gets none. If the store is unavailable, a fork starts without them. Its first turn warns of that, unless the gateway has restarted or the fork has moved.
//
// `PATCH /api/v1/sessions/{sessionId}/values`. Requires `config:write` and `session:read`.
func (s *SessionValuesService) Update(ctx context.Context, sessionID string, body SessionValueSet, options ...CallOption) (*SessionValueSet, error) {
	return fetch[*SessionValueSet](ctx, s.client, &call{route: "PATCH /api/v1/sessions/{sessionId}/values", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SessionFilesService has the endpoints of Client.SessionFiles.
type SessionFilesService struct{ client *Client }

// List lists the files and folders in a folder of a session's workspace.
//
// `GET /api/v1/sessions/{sessionId}/files`. Requires `session:read`.
func (s *SessionFilesService) List(ctx context.Context, sessionID string, params SessionFilesListParams, options ...CallOption) (*FilePage, error) {
	return fetch[*FilePage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/sessions/{sessionId}/files`, and loads the pages on demand.
func (s *SessionFilesService) ListAll(ctx context.Context, sessionID string, params SessionFilesListParams, options ...CallOption) iter.Seq2[*FileEntry, error] {
	return items[*FileEntry](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Find finds files and folders of a session's workspace by their paths. Omits folders that `.gitignore` names, and those of tools, such as
// `node_modules`. In a large workspace, the result may be some seconds old.
//
// `GET /api/v1/sessions/{sessionId}/files/matches`. Requires `session:read`.
func (s *SessionFilesService) Find(ctx context.Context, sessionID string, params SessionFilesFindParams, options ...CallOption) (*PathMatches, error) {
	return fetch[*PathMatches](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files/matches", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Content returns the current content of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`.
//
// `GET /api/v1/sessions/{sessionId}/files/content`. Requires `session:read`.
func (s *SessionFilesService) Content(ctx context.Context, sessionID string, params SessionFilesContentParams, options ...CallOption) (*FileContents, error) {
	return fetch[*FileContents](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files/content", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Download downloads the current content of a workspace file of any size. Browsers save it, and never run anything in it. Fails with
// `FILE_TOO_LARGE` for a sparse file with more than 1 GiB of holes.
//
// `GET /api/v1/sessions/{sessionId}/files/raw`. Requires `session:read`.
func (s *SessionFilesService) Download(ctx context.Context, sessionID string, params SessionFilesDownloadParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files/raw", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Save creates or replaces a workspace file, also while a turn runs. Replacing requires `If-Match`, and fails with `PRECONDITION_FAILED`
// without it. The file keeps its permissions, and missing folders are created. Both the earlier and the new content get a version, and
// `file_saved` reports it. The agent is not informed.
//
// Fails with `FILE_TOO_LARGE` above `iterationBytes`, with `CONFLICT` if no file can be written at the path, with `FORBIDDEN` below
// `.git` and in the personal session of another user, and with `INVALID_STATE` if the session's repository is not cloned soon, or while a
// slow change runs, such as a commit.
//
// `If-Match: *` replaces any content. Files in ignored folders get versions too. The gateway follows a symlink within the workspace.
//
// `PUT /api/v1/sessions/{sessionId}/files/raw`. Requires `session:write`.
func (s *SessionFilesService) Save(ctx context.Context, sessionID string, body []byte, params SessionFilesSaveParams, options ...CallOption) (*SavedFile, error) {
	return fetch[*SavedFile](ctx, s.client, &call{route: "PUT /api/v1/sessions/{sessionId}/files/raw", path: []any{sessionID}, body: body, mediaType: "application/octet-stream", params: params, statuses: []int{200}, options: options})
}

// History lists the stored versions of a workspace file. Files whose changes no event has reported have none.
//
// `GET /api/v1/sessions/{sessionId}/files/history`. Requires `session:read`.
func (s *SessionFilesService) History(ctx context.Context, sessionID string, params SessionFilesHistoryParams, options ...CallOption) (*FileIterationPage, error) {
	return fetch[*FileIterationPage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files/history", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// HistoryAll iterates over the items of all pages of `GET /api/v1/sessions/{sessionId}/files/history`, and loads the pages on demand.
func (s *SessionFilesService) HistoryAll(ctx context.Context, sessionID string, params SessionFilesHistoryParams, options ...CallOption) iter.Seq2[*FileIteration, error] {
	return items[*FileIteration](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files/history", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// At returns a stored version of a workspace file. Fails with `FILE_TOO_LARGE` if it exceeds `fileBytes`.
//
// `GET /api/v1/sessions/{sessionId}/files/at/{iteration}`. Requires `session:read`.
func (s *SessionFilesService) At(ctx context.Context, sessionID string, iteration int64, params SessionFilesAtParams, options ...CallOption) (*FileContents, error) {
	return fetch[*FileContents](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files/at/{iteration}", path: []any{sessionID, iteration}, params: params, statuses: []int{200}, options: options})
}

// Kept downloads a stored file by its hash. Images and other large media from the agent are stored, and so are the versions of
// workspace files. The content for a hash never changes.
//
// `GET /api/v1/sessions/{sessionId}/files/kept/{hash}`. Requires `session:read`.
func (s *SessionFilesService) Kept(ctx context.Context, sessionID string, hash string, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/files/kept/{hash}", path: []any{sessionID, hash}, statuses: []int{200}, options: options})
}

// SessionFoldersService has the endpoints of Client.SessionFolders.
type SessionFoldersService struct{ client *Client }

// Read returns the path of the workspace.
//
// `GET /api/v1/sessions/{sessionId}/folder`. Requires `session:read`.
func (s *SessionFoldersService) Read(ctx context.Context, sessionID string, options ...CallOption) (*SessionFolder, error) {
	return fetch[*SessionFolder](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/folder", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// SessionRewindsService has the endpoints of Client.SessionRewinds.
type SessionRewindsService struct{ client *Client }

// Preview returns what a rewind would delete and restore. Changes no file. Fails like the rewind itself.
//
// `GET /api/v1/sessions/{sessionId}/rewind`. Requires `session:write`.
func (s *SessionRewindsService) Preview(ctx context.Context, sessionID string, params SessionRewindsPreviewParams, options ...CallOption) (*RewindPreview, error) {
	return fetch[*RewindPreview](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/rewind", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// SessionConversationsService has the endpoints of Client.SessionConversations.
type SessionConversationsService struct{ client *Client }

// Start starts a new conversation on the same files. The agent then knows none of the earlier turns, which remain in the history. Workspace,
// branch, terminals and pull request stay. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Another agent fails with
// `INVALID_MESSAGE` if it cannot use an MCP server of the session, and with `CONFLICT` if the session would lose its sandbox, if running
// terminals have other rules than its sandbox, or if it cannot work in the folder of a session that works in place. An agent without a
// price fails with `INVALID_MESSAGE` while the session has an open landing with `maxCost`.
//
// `POST /api/v1/sessions/{sessionId}/conversations`. Requires `session:write`.
func (s *SessionConversationsService) Start(ctx context.Context, sessionID string, body NewConversation, options ...CallOption) (*ConversationReference, error) {
	return fetch[*ConversationReference](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/conversations", path: []any{sessionID}, body: body, statuses: []int{202}, mode: modeKeyed, options: options})
}

// Summarize drafts a summary of the current conversation, for the start of the next one. The session's agent writes it outside of the conversation
// and without tools. Its usage is charged to the caller. If it fails, the response has a plain summary and a `problem`.
//
// The agent reads the latest 96 KiB of the conversation. A plain summary has excerpts of the last ten messages.
//
// `POST /api/v1/sessions/{sessionId}/conversations/summary`. Requires `session:write` and `session:read`.
func (s *SessionConversationsService) Summarize(ctx context.Context, sessionID string, options ...CallOption) (*SummaryDraft, error) {
	return fetch[*SummaryDraft](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/conversations/summary", path: []any{sessionID}, statuses: []int{200}, mode: modeSlow, options: options})
}

// SessionPreviewsService has the endpoints of Client.SessionPreviews.
type SessionPreviewsService struct{ client *Client }

// Create creates a link that shows a server or a file of the session in a browser, on a separate origin. The link is valid once, within
// `previewLink`. The browser then has access for `previewAccess`, as long as the caller keeps the permission. Fails with `INVALID_STATE`
// outside of development mode if the gateway has no `PREVIEW_DOMAIN`.
//
// In a session with personal keys, only its creator can open a port. The link sets a cookie for this host, which the previewed server
// never receives. Open connections close when the user signs out or loses the permission, and when the session is archived or deleted. In
// a frame, browsers keep only those cookies of the application that have `SameSite=None`.
//
// `POST /api/v1/sessions/{sessionId}/previews`. Requires `session:write`.
func (s *SessionPreviewsService) Create(ctx context.Context, sessionID string, body NewSessionPreview, options ...CallOption) (*SessionPreview, error) {
	return fetch[*SessionPreview](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/previews", path: []any{sessionID}, body: body, statuses: []int{201}, options: options})
}

// SessionProcessesService has the endpoints of Client.SessionProcesses.
type SessionProcessesService struct{ client *Client }

// List lists the processes of a session, including those that have exited.
//
// `GET /api/v1/sessions/{sessionId}/processes`. Requires `session:write`.
func (s *SessionProcessesService) List(ctx context.Context, sessionID string, options ...CallOption) (*SessionProcessList, error) {
	return fetch[*SessionProcessList](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/processes", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// Create starts a shell or a command on a terminal, in the workspace and the sandbox of the session. Use `attach_process` on `/ws` to see it.
// It outlives the agent and a restart of the gateway. It ends when the session is rewound, archived or deleted, and when its user loses
// the permission. Shells close after `processIdle`, but only if no terminal of the session runs a job, in the foreground or background.
// Without a sandbox, fails with `FORBIDDEN` unless the gateway is in development mode or the session's
// agent runs commands. Fails with `INVALID_STATE` beyond `sessionProcesses` or `tenantProcesses`.
//
// Closing a terminal sends SIGHUP. Programs that `nohup` has kept end with the session's last terminal, and so do the agent's daemons
// that have cleared their environment. All processes end when their tenant is suspended.
//
// `POST /api/v1/sessions/{sessionId}/processes`. Requires `session:write`.
func (s *SessionProcessesService) Create(ctx context.Context, sessionID string, body NewSessionProcess, options ...CallOption) (*SessionProcess, error) {
	return fetch[*SessionProcess](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/processes", path: []any{sessionID}, body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Delete ends a process as if its terminal were closed, and removes it from the list. For the agent, it responds once the session has the turns.
//
// `DELETE /api/v1/sessions/{sessionId}/processes/{processId}`. Requires `session:write`.
func (s *SessionProcessesService) Delete(ctx context.Context, sessionID string, processID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}/processes/{processId}", path: []any{sessionID, processID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// RepositoriesService has the endpoints of Client.Repositories.
type RepositoriesService struct{ client *Client }

// List lists the tenant's repositories, newest first.
//
// `GET /api/v1/repositories`. Requires `session:read`.
func (s *RepositoriesService) List(ctx context.Context, params RepositoriesListParams, options ...CallOption) (*RepositoryPage, error) {
	return fetch[*RepositoryPage](ctx, s.client, &call{route: "GET /api/v1/repositories", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/repositories`, and loads the pages on demand.
func (s *RepositoriesService) ListAll(ctx context.Context, params RepositoriesListParams, options ...CallOption) iter.Seq2[*Repository, error] {
	return items[*Repository](ctx, s.client, &call{route: "GET /api/v1/repositories", params: params, statuses: []int{200}, options: options})
}

// Create registers a repository, and begins to mirror it. A folder requires development mode, or a real path below a root that
// `REPOSITORY_ROOTS` gives to the tenant; otherwise the request fails with `FORBIDDEN`. Fails with `CONFLICT` if the location is
// registered already, or if the tenant has `repositories` of them.
//
// The first copy may take 5 minutes and have 2 GiB. A folder must neither contain the gateway's data nor be inside it, and cannot be a
// sub-folder of a repository. If it is a linked worktree, its repository has to be below a root too.
//
// `POST /api/v1/repositories`. Requires `integration:manage`.
func (s *RepositoriesService) Create(ctx context.Context, body NewRepository, options ...CallOption) (*Repository, error) {
	return fetch[*Repository](ctx, s.client, &call{route: "POST /api/v1/repositories", body: body, statuses: []int{201}, mode: modeSlow, options: options})
}

// Read returns a repository.
//
// `GET /api/v1/repositories/{repositoryId}`. Requires `session:read`.
func (s *RepositoriesService) Read(ctx context.Context, repositoryID string, options ...CallOption) (*Repository, error) {
	return fetch[*Repository](ctx, s.client, &call{route: "GET /api/v1/repositories/{repositoryId}", path: []any{repositoryID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/repositories/{repositoryId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `ready` or `failed`.
func (s *RepositoriesService) Wait(ctx context.Context, repositoryID string, options ...CallOption) (*Repository, error) {
	return fetch[*Repository](ctx, s.client, &call{route: "GET /api/v1/repositories/{repositoryId}", path: []any{repositoryID}, statuses: []int{200}, ends: &ends{"state", []string{"ready", "failed"}, []string{}}, options: options})
}

// Update updates a repository. Omitted fields stay unchanged. Fails with `CONFLICT` if another repository has the new location, and with
// `INVALID_MESSAGE` for another `kind`.
//
// `PATCH /api/v1/repositories/{repositoryId}`. Requires `integration:manage`.
func (s *RepositoriesService) Update(ctx context.Context, repositoryID string, body RepositoryPatch, options ...CallOption) (*Repository, error) {
	return fetch[*Repository](ctx, s.client, &call{route: "PATCH /api/v1/repositories/{repositoryId}", path: []any{repositoryID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete removes a repository from the gateway. Its folder or server is not changed. Its sessions keep their clones, but can no longer fetch, push
// or deliver. While projects or automations use it, the request fails with `CONFLICT`, which names them.
//
// Its permission rules are deleted. The mirror is removed within a day after the last of its sessions.
//
// `DELETE /api/v1/repositories/{repositoryId}`. Requires `integration:manage`.
func (s *RepositoriesService) Delete(ctx context.Context, repositoryID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/repositories/{repositoryId}", path: []any{repositoryID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Branches lists the branches of a repository. Fails with `INVALID_STATE` until it is mirrored.
//
// `GET /api/v1/repositories/{repositoryId}/branches`. Requires `session:read`.
func (s *RepositoriesService) Branches(ctx context.Context, repositoryID string, params RepositoriesBranchesParams, options ...CallOption) (*RepositoryBranchPage, error) {
	return fetch[*RepositoryBranchPage](ctx, s.client, &call{route: "GET /api/v1/repositories/{repositoryId}/branches", path: []any{repositoryID}, params: params, statuses: []int{200}, options: options})
}

// BranchesAll iterates over the items of all pages of `GET /api/v1/repositories/{repositoryId}/branches`, and loads the pages on demand.
func (s *RepositoriesService) BranchesAll(ctx context.Context, repositoryID string, params RepositoriesBranchesParams, options ...CallOption) iter.Seq2[*RepositoryBranch, error] {
	return items[*RepositoryBranch](ctx, s.client, &call{route: "GET /api/v1/repositories/{repositoryId}/branches", path: []any{repositoryID}, params: params, statuses: []int{200}, options: options})
}

// Upstream compares the checked-out branch of a folder with its upstream. This shows where a session with `preferUpstream` would begin. The gateway
// first fetches into its mirror, and waits up to 3 seconds for that. Fails with `INVALID_STATE` until the folder is mirrored.
//
// `GET /api/v1/repositories/{repositoryId}/upstream`. Requires `session:create`.
func (s *RepositoriesService) Upstream(ctx context.Context, repositoryID string, options ...CallOption) (*RepositoryUpstream, error) {
	return fetch[*RepositoryUpstream](ctx, s.client, &call{route: "GET /api/v1/repositories/{repositoryId}/upstream", path: []any{repositoryID}, statuses: []int{200}, options: options})
}

// FindFiles finds files and folders that a new session would have by their paths. Fails with `NOT_FOUND` if the branch or tag does not exist, and
// for a URL with `INVALID_STATE` until it is mirrored.
//
// `GET /api/v1/repositories/{repositoryId}/files/matches`. Requires `session:create`.
func (s *RepositoriesService) FindFiles(ctx context.Context, repositoryID string, params RepositoriesFindFilesParams, options ...CallOption) (*PathMatches, error) {
	return fetch[*PathMatches](ctx, s.client, &call{route: "GET /api/v1/repositories/{repositoryId}/files/matches", path: []any{repositoryID}, params: params, statuses: []int{200}, options: options})
}

// FoldersService has the endpoints of Client.Folders.
type FoldersService struct{ client *Client }

// List lists folders on the gateway's machine, from which the tenant may register repositories. Fails with `FORBIDDEN` for others.
//
// `GET /api/v1/folders`. Requires `integration:manage`.
func (s *FoldersService) List(ctx context.Context, params FoldersListParams, options ...CallOption) (*FolderPage, error) {
	return fetch[*FolderPage](ctx, s.client, &call{route: "GET /api/v1/folders", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/folders`, and loads the pages on demand.
func (s *FoldersService) ListAll(ctx context.Context, params FoldersListParams, options ...CallOption) iter.Seq2[*Folder, error] {
	return items[*Folder](ctx, s.client, &call{route: "GET /api/v1/folders", params: params, statuses: []int{200}, options: options})
}

// RepositorySetupsService has the endpoints of Client.RepositorySetups.
type RepositorySetupsService struct{ client *Client }

// Propose proposes the set-up of a repository from its files. Nothing runs, and nothing is saved. To accept it, update the repository with the
// settings that the person has seen. Fails with `NOT_FOUND` if the branch or tag does not exist, and for a URL with `INVALID_STATE` until
// it is mirrored.
//
// `GET /api/v1/repositories/{repositoryId}/setup`. Requires `integration:manage`.
func (s *RepositorySetupsService) Propose(ctx context.Context, repositoryID string, params RepositorySetupsProposeParams, options ...CallOption) (*SetupProposal, error) {
	return fetch[*SetupProposal](ctx, s.client, &call{route: "GET /api/v1/repositories/{repositoryId}/setup", path: []any{repositoryID}, params: params, statuses: []int{200}, options: options})
}

// Store returns the saved settings as `diminuendo.json`, and writes that file into a folder. It is not committed. Fails with `CONFLICT` if the
// present file is invalid, or has settings that nobody has reviewed.
//
// `POST /api/v1/repositories/{repositoryId}/setup/file`. Requires `integration:manage`.
func (s *RepositorySetupsService) Store(ctx context.Context, repositoryID string, options ...CallOption) (*SetupFile, error) {
	return fetch[*SetupFile](ctx, s.client, &call{route: "POST /api/v1/repositories/{repositoryId}/setup/file", path: []any{repositoryID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// PermissionRulesService has the endpoints of Client.PermissionRules.
type PermissionRulesService struct{ client *Client }

// List lists the caller's permission rules, newest first.
//
// `GET /api/v1/me/permission-rules`. Requires `session:read`.
func (s *PermissionRulesService) List(ctx context.Context, params PermissionRulesListParams, options ...CallOption) (*PermissionRulePage, error) {
	return fetch[*PermissionRulePage](ctx, s.client, &call{route: "GET /api/v1/me/permission-rules", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/me/permission-rules`, and loads the pages on demand.
func (s *PermissionRulesService) ListAll(ctx context.Context, params PermissionRulesListParams, options ...CallOption) iter.Seq2[*PermissionRule, error] {
	return items[*PermissionRule](ctx, s.client, &call{route: "GET /api/v1/me/permission-rules", params: params, statuses: []int{200}, options: options})
}

// Delete withdraws a permission rule of the caller. It ends at once, also in running turns.
//
// `DELETE /api/v1/me/permission-rules/{ruleId}`. Requires `session:read`.
func (s *PermissionRulesService) Delete(ctx context.Context, ruleID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/me/permission-rules/{ruleId}", path: []any{ruleID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// SessionHostGrantsService has the endpoints of Client.SessionHostGrants.
type SessionHostGrantsService struct{ client *Client }

// Read returns the host grants of a session and of its repository.
//
// `GET /api/v1/sessions/{sessionId}/host-grants`. Requires `session:read`.
func (s *SessionHostGrantsService) Read(ctx context.Context, sessionID string, params SessionHostGrantsReadParams, options ...CallOption) (*SessionHostAccess, error) {
	return fetch[*SessionHostAccess](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/host-grants", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Create permits a host for the session or its repository, also for running programs. The scope `repository` also needs `integration:manage`.
// Fails with `FORBIDDEN` for an API key, because an agent may hold one, and with `CONFLICT` if the grant exists. Fails with
// `INVALID_STATE` if the operator or the restrictions of the session exclude the host, if there is no repository, and beyond `hostGrants`.
//
// `POST /api/v1/sessions/{sessionId}/host-grants`. Requires `session:write` and `host:grant`.
func (s *SessionHostGrantsService) Create(ctx context.Context, sessionID string, body NewHostGrant, options ...CallOption) (*HostGrant, error) {
	return fetch[*HostGrant](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/host-grants", path: []any{sessionID}, body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Delete revokes a host grant with the scope `session`. New connections fail at once, and open ones are closed.
//
// `DELETE /api/v1/sessions/{sessionId}/host-grants/{grantId}`. Requires `session:write`.
func (s *SessionHostGrantsService) Delete(ctx context.Context, sessionID string, grantID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}/host-grants/{grantId}", path: []any{sessionID, grantID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// HostGrantsService has the endpoints of Client.HostGrants.
type HostGrantsService struct{ client *Client }

// List lists the host grants of all repositories.
//
// `GET /api/v1/host-grants`. Requires `session:read`.
func (s *HostGrantsService) List(ctx context.Context, params HostGrantsListParams, options ...CallOption) (*HostGrantPage, error) {
	return fetch[*HostGrantPage](ctx, s.client, &call{route: "GET /api/v1/host-grants", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/host-grants`, and loads the pages on demand.
func (s *HostGrantsService) ListAll(ctx context.Context, params HostGrantsListParams, options ...CallOption) iter.Seq2[*HostGrant, error] {
	return items[*HostGrant](ctx, s.client, &call{route: "GET /api/v1/host-grants", params: params, statuses: []int{200}, options: options})
}

// Delete revokes a host grant of a repository. New connections fail at once, and open ones are closed.
//
// `DELETE /api/v1/host-grants/{grantId}`. Requires `integration:manage`.
func (s *HostGrantsService) Delete(ctx context.Context, grantID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/host-grants/{grantId}", path: []any{grantID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// SessionChangesService has the endpoints of Client.SessionChanges.
type SessionChangesService struct{ client *Client }

// List lists the changed files of a session. Except for a turn that has ended, it takes a checkpoint first by default.
//
// `GET /api/v1/sessions/{sessionId}/changes`. Requires `session:read`.
func (s *SessionChangesService) List(ctx context.Context, sessionID string, params SessionChangesListParams, options ...CallOption) (*ChangedFilePage, error) {
	return fetch[*ChangedFilePage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/changes", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/sessions/{sessionId}/changes`, and loads the pages on demand.
func (s *SessionChangesService) ListAll(ctx context.Context, sessionID string, params SessionChangesListParams, options ...CallOption) iter.Seq2[*ChangedFile, error] {
	return items[*ChangedFile](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/changes", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Diff returns the diff of one file. If git stores it as binary data, a filter that the session runs decodes it first, as git-crypt does.
//
// `GET /api/v1/sessions/{sessionId}/changes/diff`. Requires `session:read`.
func (s *SessionChangesService) Diff(ctx context.Context, sessionID string, params SessionChangesDiffParams, options ...CallOption) (*FileDiff, error) {
	return fetch[*FileDiff](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/changes/diff", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Patch downloads the difference as a patch for `git apply`, with binary files.
//
// `GET /api/v1/sessions/{sessionId}/changes/patch`. Requires `session:read`.
func (s *SessionChangesService) Patch(ctx context.Context, sessionID string, params SessionChangesPatchParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/changes/patch", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// SessionCommitsService has the endpoints of Client.SessionCommits.
type SessionCommitsService struct{ client *Client }

// Create commits files of the workspace in the caller's name. The hooks of the repository run in the session's sandbox. Fails with `CONFLICT` if
// the files differ from `tree`, and with `INVALID_STATE` if there is nothing to commit or a hook rejects it. The details then have
// the last lines of the hook's output.
//
// Also fails with `INVALID_STATE` if a submodule is at a commit that its server lacks, or, without `paths`, has uncommitted changes.
// Deliveries, pushes, pull requests and landings reject both too, the former in any new commit.
//
// The hooks may run for 5 minutes. Without a sandbox, they run only for an agent that can run commands anyway. In a sandbox on an
// editor's folder, the user's global hooks run for this request, but not for the agent's commits.
//
// The commit continues if the caller disconnects. Meanwhile prompts are queued, and other changes such as saving a file have to be
// retried. A restart of the gateway waits a few seconds for it. If the client then repeats the request, queued prompts may run first.
//
// `POST /api/v1/sessions/{sessionId}/commits`. Requires `session:write`.
func (s *SessionCommitsService) Create(ctx context.Context, sessionID string, body NewCommit, options ...CallOption) (*CommitReceipt, error) {
	return fetch[*CommitReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/commits", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Deliver brings a commit into the folder of the session's repository. In development mode, commits are signed as for a push, and a merge runs the
// user's hooks. Fails with `CONFLICT`, and changes nothing, if
// work in the folder would be lost; each detail names a file, at most 100. Its path is `/body/how` if the cause is in the folder, and
// `/body/commit` if the agent can remove it. A detail for `/body/replaces` names the commit by which the caller can confirm that a branch
// is replaced. Fails with `INVALID_STATE` if the repository is not a folder.
//
// If writing fails halfway or takes more than 5 minutes, the earlier files are restored. A delivery never writes through a symlink.
// `apply` can be repeated after more work, and leaves the index unchanged. It fails if the session has changed a submodule.
//
// `merge` and `apply` follow the folder's attributes and settings for merges. Merge drivers run in the session's sandbox, and the files of
// one that may not run conflict. No diff driver runs. For a merge commit, the hooks `pre-merge-commit`, `prepare-commit-msg` and
// `commit-msg` run in the session's sandbox too. The only hook that runs in the folder is `post-merge`, in development
// mode and for a session without a sandbox.
//
// The user's line endings and filters apply. `merge` and `apply` therefore reject work that makes `.gitattributes` select a filter other
// than LFS, changes a file that a filter's command names, or changes `.lfsconfig` while the folder uses LFS. Deliver such work as a
// branch, and read these files before you merge it.
//
// `POST /api/v1/sessions/{sessionId}/deliveries`. Requires `session:write`.
func (s *SessionCommitsService) Deliver(ctx context.Context, sessionID string, body NewDelivery, options ...CallOption) (*DeliveryReceipt, error) {
	return fetch[*DeliveryReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/deliveries", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// SessionDraftsService has the endpoints of Client.SessionDrafts.
type SessionDraftsService struct{ client *Client }

// Create drafts a commit message, and the title and description of a pull request. The session's agent writes them from the diff and the
// conversation, in the style of the repository's log. It does so outside of the conversation and without tools. Its usage is charged to
// the caller, once for each state of the work. If it fails, the response has plain texts and a `problem`. Fails with `INVALID_STATE` if
// the workspace is not a git repository.
//
// A second process of the agent answers within 90 seconds, with the same model and login, in an empty folder. It also reads the last 15
// commit messages and the default template for pull requests. Personal files are left out. Lock files, huge files and files such as
// `.env` are only named, and text that looks like a secret is removed.
//
// `POST /api/v1/sessions/{sessionId}/drafts`. Requires `session:write` and `session:read`.
func (s *SessionDraftsService) Create(ctx context.Context, sessionID string, body NewDraft, options ...CallOption) (*Draft, error) {
	return fetch[*Draft](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/drafts", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// SessionBranchService has the endpoints of Client.SessionBranch.
type SessionBranchService struct{ client *Client }

// Read returns the state of a session's branch. It changes nothing in the workspace, and waits at most 2 seconds for a fetch.
//
// `GET /api/v1/sessions/{sessionId}/branch`. Requires `session:read`.
func (s *SessionBranchService) Read(ctx context.Context, sessionID string, params SessionBranchReadParams, options ...CallOption) (*BranchState, error) {
	return fetch[*BranchState](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/branch", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Update fetches, and updates a session's branch by a merge or a rebase. Uncommitted changes stay uncommitted. In development mode, it runs the
// user's hooks and signs the commits. Fails with `INVALID_STATE` if the branch does not exist or has no commit in common with the
// session. A detail for `/body/action` means that an operation is unfinished, or cannot be continued or aborted. Fails with `CONFLICT` if
// files change meanwhile.
//
// The agent has to do the update if an ignored or personal file is at risk, and has to download the submodules and LFS files that a
// new clone would lack too. The update stops if settings for agents conflict while they can lack consent. Resolve such a conflict in your
// own checkout.
//
// `POST /api/v1/sessions/{sessionId}/branch/updates`. Requires `session:write`.
func (s *SessionBranchService) Update(ctx context.Context, sessionID string, body NewBranchUpdate, options ...CallOption) (*BranchUpdateReceipt, error) {
	return fetch[*BranchUpdateReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/branch/updates", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// SessionDiscardsService has the endpoints of Client.SessionDiscards.
type SessionDiscardsService struct{ client *Client }

// Create discards the changes of a file, or one hunk of them. Edits since the review stay. If they overlap the changes, or the changes are
// already gone, it fails with `CONFLICT` and a detail for `/body/to`: review the file again.
//
// `POST /api/v1/sessions/{sessionId}/discards`. Requires `session:write`.
func (s *SessionDiscardsService) Create(ctx context.Context, sessionID string, body NewDiscard, options ...CallOption) (*DiscardReceipt, error) {
	return fetch[*DiscardReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/discards", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Undo undoes a discard. Later edits stay. If they overlap the discarded changes, it fails with `CONFLICT` and a detail for `/body/overwrite`.
// Undoing it a second time changes nothing.
//
// The repair of a landing returns with its commits if the session has not changed since, and otherwise as uncommitted changes.
//
// `POST /api/v1/sessions/{sessionId}/discards/{discardId}/undo`. Requires `session:write`.
func (s *SessionDiscardsService) Undo(ctx context.Context, sessionID string, discardID string, body NewUndo, options ...CallOption) (*DiscardReceipt, error) {
	return fetch[*DiscardReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/discards/{discardId}/undo", path: []any{sessionID, discardID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// SessionDeliveryWaysService has the endpoints of Client.SessionDeliveryWays.
type SessionDeliveryWaysService struct{ client *Client }

// Read returns the ways to deliver the work of a session. Clients keep the user's choice in the preference `delivery.REPOSITORY_ID`.
//
// `GET /api/v1/sessions/{sessionId}/delivery-ways`. Requires `session:read`.
func (s *SessionDeliveryWaysService) Read(ctx context.Context, sessionID string, options ...CallOption) (*DeliveryWays, error) {
	return fetch[*DeliveryWays](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/delivery-ways", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// SessionPullRequestsService has the endpoints of Client.SessionPullRequests.
type SessionPullRequestsService struct{ client *Client }

// Push pushes a commit to the session's branch at the repository's server. Fails with `CONFLICT` if the branch has commits that it does not
// contain. The detail for `replaces` then names the commit by which the caller can confirm that they are replaced. Fails with
// `NOT_FOUND` if the commit is not one of the session, and with `INVALID_STATE` if the push fails. A detail then has the path
// `/body/connection` if the server cannot be reached, `/body/login` if it denies access, or `/body/serverRules` if it rejects the push.
//
// Commits that `commit` has rebased onto a newer base are replaced without confirmation, except with `pushBack`. If the branch has
// a pull request whose automatic merge is on, the gateway first turns that off.
//
// For a folder whose user signs commits, the session's unsigned commits are first replaced by signed copies. Then the hook `pre-push` runs
// in the session's sandbox. If either fails, so does the request, with `INVALID_STATE`.
//
// Unsigned commits from other sources fail such a push. Signing runs outside of the sandbox, with no program from the repository's files.
//
// A folder pushes to the remote that `branch.BASE.pushRemote` or `remote.pushDefault` names. Otherwise it pushes to the remote that the
// base tracks, or to `origin` if that is `upstream` or there is none. A remote's `pushurl` applies. Files in Git LFS are uploaded first,
// and the push fails if `.lfsconfig` names a separate server.
//
// `POST /api/v1/sessions/{sessionId}/push`. Requires `session:write`.
func (s *SessionPullRequestsService) Push(ctx context.Context, sessionID string, body NewPush, options ...CallOption) (*PushReceipt, error) {
	return fetch[*PushReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/push", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Read returns the session's pull request with its current checks. That can also be one that was opened elsewhere for the session's branch, or
// the one that the session began from. Fails with `NOT_FOUND` if it has none.
//
// The gateway also polls it: every 10 seconds at first, and every 10 minutes in a session that has long been idle. Polling stops after a
// week without activity or when the session is archived, and this request resumes it. All sessions that share a token wait for its rate
// limit.
//
// `GET /api/v1/sessions/{sessionId}/pull-request`. Requires `session:read`.
func (s *SessionPullRequestsService) Read(ctx context.Context, sessionID string, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/pull-request", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// Propose pushes a commit like `POST /api/v1/sessions/{sessionId}/push`. Then updates the session's open pull request, or creates one. Fails with
// `INVALID_STATE` if the repository has no pull requests, or if the base contains the commit. If the gateway lacks a token for the
// remote of a folder, a detail for `/body/ownLogin` names the URL to set as `ownLogin` of the repository once the user has agreed.
//
// If a folder pushes to a fork, the pull request opens in the default repository of `gh` or `glab`. Without one, it opens at the first of
// the remotes `upstream`, `github`, `gitlab` and `origin`. The session then keeps both places. At GitLab, lines such as `/approve` in a
// description or a reply are indented, so that they do not run as quick actions.
//
// `PUT /api/v1/sessions/{sessionId}/pull-request`. Requires `session:write`.
func (s *SessionPullRequestsService) Propose(ctx context.Context, sessionID string, body PullRequestProposal, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "PUT /api/v1/sessions/{sessionId}/pull-request", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Feedback returns the comments and failed checks of the session's pull request. Fails with `NOT_FOUND` if it has none.
//
// `GET /api/v1/sessions/{sessionId}/pull-request/feedback`. Requires `session:read`.
func (s *SessionPullRequestsService) Feedback(ctx context.Context, sessionID string, options ...CallOption) (*PullRequestFeedback, error) {
	return fetch[*PullRequestFeedback](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/pull-request/feedback", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// SendFeedback runs a turn that quotes comments and failed checks as the text of other people. It is queued if a turn is running. Feedback that does not
// fit into one prompt stays `new`. Fails with `INVALID_STATE` if there is nothing to send, and with `CONFLICT` if an item of `ids` has
// changed: read the feedback again.
//
// `POST /api/v1/sessions/{sessionId}/pull-request/feedback`. Requires `session:write`.
func (s *SessionPullRequestsService) SendFeedback(ctx context.Context, sessionID string, body FeedbackSelection, options ...CallOption) (*TurnReceipt, error) {
	return fetch[*TurnReceipt](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/pull-request/feedback", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Merge merges the session's pull request at its server, or adds it to the merge queue. Requires `credential:manage`, because the token then
// writes to a branch that sessions cannot push to. Succeeds without a change if the commit is merged or queued already.
//
// Fails with `CONFLICT` and a detail for `/body/commit` if the pull request has another commit, and with `INVALID_STATE` if it is closed or
// the server does not allow the merge; `merge.blocker` of the session's pull request then has the reason, if the server's API shows it.
//
// The gateway reads the result back. If the server does not show it within about 15 seconds of its response, the request fails with
// `INVALID_STATE`. The server may still merge, which `pull_request.updated` then reports.
//
// `POST /api/v1/sessions/{sessionId}/pull-request/merge`. Requires `session:write` and `credential:manage`.
func (s *SessionPullRequestsService) Merge(ctx context.Context, sessionID string, body PullRequestMerge, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/pull-request/merge", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// CancelAutoMerge turns off the automatic merge of the session's pull request at its server. Succeeds without a change if it is off. Fails with
// `INVALID_STATE` if the pull request is not open.
//
// `DELETE /api/v1/sessions/{sessionId}/pull-request/auto-merge`. Requires `session:write` and `credential:manage`.
func (s *SessionPullRequestsService) CancelAutoMerge(ctx context.Context, sessionID string, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}/pull-request/auto-merge", path: []any{sessionID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Reply replies to a thread of the session's pull request, resolves it, or does both. At the server, the author is the account of the token.
// Fails with `CONFLICT` if the thread has changed: read the feedback again. Fails with `INVALID_STATE` if it cannot be resolved, or if
// the server does not show the result. The thread is resolved first, so the same request can be repeated if the reply fails.
//
// `POST /api/v1/sessions/{sessionId}/pull-request/replies`. Requires `session:write`.
func (s *SessionPullRequestsService) Reply(ctx context.Context, sessionID string, body ThreadReply, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/pull-request/replies", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// RequestReview asks people to review the session's pull request. Fails with `INVALID_STATE` if it is not open, or if the server does not add one
// of the reviewers.
//
// At GitLab, only users can be asked, and no groups.
//
// `POST /api/v1/sessions/{sessionId}/pull-request/review-requests`. Requires `session:write`.
func (s *SessionPullRequestsService) RequestReview(ctx context.Context, sessionID string, body ReviewerSelection, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/pull-request/review-requests", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// RerunChecks runs failed or cancelled checks of the session's pull request again. Fails with `INVALID_STATE` if a named check lacks `canRerun`,
// if no check has it, if the pull request is not open, or if the server does not show the new run.
//
// `POST /api/v1/sessions/{sessionId}/pull-request/reruns`. Requires `session:write`.
func (s *SessionPullRequestsService) RerunChecks(ctx context.Context, sessionID string, body CheckSelection, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/pull-request/reruns", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// DeleteBranch deletes the branch of the session's merged pull request at its server. Succeeds without a change if it is deleted already. Fails with
// `INVALID_STATE` if the pull request is not merged or the branch is not the session's, and with `CONFLICT` if the branch has newer commits
// or another open pull request.
//
// `DELETE /api/v1/sessions/{sessionId}/pull-request/branch`. Requires `session:write`.
func (s *SessionPullRequestsService) DeleteBranch(ctx context.Context, sessionID string, options ...CallOption) (*SessionPullRequest, error) {
	return fetch[*SessionPullRequest](ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}/pull-request/branch", path: []any{sessionID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SessionBranchNamesService has the endpoints of Client.SessionBranchNames.
type SessionBranchNamesService struct{ client *Client }

// Rename renames the session's branch, in its clone and in `source.branch`. What was pushed or delivered before keeps its name, and pushes go to
// the branch of an open pull request until that is merged or closed. Fails with `INVALID_STATE` if the session has no `source`,
// and while a slow change runs, such as a commit.
//
// A name is taken if it is that of the base, the default branch, a tag, or a branch that the session has not created, in any case of its
// letters. This request then fails with `CONFLICT`, as do a push, a proposal and the delivery of a branch. The message of the detail for
// `/body/freeBranch` is a name to use instead.
//
// A rewind keeps the new name. A fork or an imported session owns none of the branches that the original has created.
//
// `PUT /api/v1/sessions/{sessionId}/branch/name`. Requires `session:write`.
func (s *SessionBranchNamesService) Rename(ctx context.Context, sessionID string, body BranchName, options ...CallOption) (*BranchName, error) {
	return fetch[*BranchName](ctx, s.client, &call{route: "PUT /api/v1/sessions/{sessionId}/branch/name", path: []any{sessionID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ComparisonsService has the endpoints of Client.Comparisons.
type ComparisonsService struct{ client *Client }

// Create starts a comparison. Each attempt is a fork of the session that receives the prompt. For a new task, create a session without turns
// first. If an agent is unknown, or credits or a budget do not cover all attempts together, nothing is created.
//
// A comparison continues after a restart of the gateway. Changes are compared only in a git repository, and without the files that
// checkpoints skip. If a later turn or a rewind changes the files of an attempt, its results are outdated until a retest.
//
// `POST /api/v1/sessions/{sessionId}/comparisons`. Requires `session:create` and `session:write`.
func (s *ComparisonsService) Create(ctx context.Context, sessionID string, body NewComparison, options ...CallOption) (*Comparison, error) {
	return fetch[*Comparison](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/comparisons", path: []any{sessionID}, body: body, statuses: []int{201}, mode: modeSlow, options: options})
}

// Estimate estimates a comparison. Returns the credits that it would reserve and the number of its test runs, and changes nothing.
//
// `POST /api/v1/comparisons/estimate`. Requires `session:create`.
func (s *ComparisonsService) Estimate(ctx context.Context, body ComparisonEstimateRequest, options ...CallOption) (*ComparisonEstimate, error) {
	return fetch[*ComparisonEstimate](ctx, s.client, &call{route: "POST /api/v1/comparisons/estimate", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// List lists comparisons, newest first.
//
// `GET /api/v1/comparisons`. Requires `session:read`.
func (s *ComparisonsService) List(ctx context.Context, params ComparisonsListParams, options ...CallOption) (*ComparisonPage, error) {
	return fetch[*ComparisonPage](ctx, s.client, &call{route: "GET /api/v1/comparisons", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/comparisons`, and loads the pages on demand.
func (s *ComparisonsService) ListAll(ctx context.Context, params ComparisonsListParams, options ...CallOption) iter.Seq2[*Comparison, error] {
	return items[*Comparison](ctx, s.client, &call{route: "GET /api/v1/comparisons", params: params, statuses: []int{200}, options: options})
}

// Read returns a comparison.
//
// `GET /api/v1/comparisons/{comparisonId}`. Requires `session:read`.
func (s *ComparisonsService) Read(ctx context.Context, comparisonID string, options ...CallOption) (*Comparison, error) {
	return fetch[*Comparison](ctx, s.client, &call{route: "GET /api/v1/comparisons/{comparisonId}", path: []any{comparisonID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/comparisons/{comparisonId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `ready`, `stopped` or `kept`.
// A wait also ends for a person, if `needsPerson` is true.
func (s *ComparisonsService) Wait(ctx context.Context, comparisonID string, options ...CallOption) (*Comparison, error) {
	return fetch[*Comparison](ctx, s.client, &call{route: "GET /api/v1/comparisons/{comparisonId}", path: []any{comparisonID}, statuses: []int{200}, ends: &ends{"state", []string{"ready", "stopped", "kept"}, []string{}}, options: options})
}

// ReadRun returns a test run. It has the whole stored output.
//
// `GET /api/v1/comparisons/{comparisonId}/runs/{runId}`. Requires `session:read`.
func (s *ComparisonsService) ReadRun(ctx context.Context, comparisonID string, runID string, options ...CallOption) (*TestRun, error) {
	return fetch[*TestRun](ctx, s.client, &call{route: "GET /api/v1/comparisons/{comparisonId}/runs/{runId}", path: []any{comparisonID, runID}, statuses: []int{200}, options: options})
}

// Changes lists the files that differ between two attempts, or between the base and an attempt. Fails with `INVALID_STATE` until they have ended.
//
// `GET /api/v1/comparisons/{comparisonId}/changes`. Requires `session:read`.
func (s *ComparisonsService) Changes(ctx context.Context, comparisonID string, params ComparisonsChangesParams, options ...CallOption) (*ComparedFilePage, error) {
	return fetch[*ComparedFilePage](ctx, s.client, &call{route: "GET /api/v1/comparisons/{comparisonId}/changes", path: []any{comparisonID}, params: params, statuses: []int{200}, options: options})
}

// ChangesAll iterates over the items of all pages of `GET /api/v1/comparisons/{comparisonId}/changes`, and loads the pages on demand.
func (s *ComparisonsService) ChangesAll(ctx context.Context, comparisonID string, params ComparisonsChangesParams, options ...CallOption) iter.Seq2[*ChangedFile, error] {
	return items[*ChangedFile](ctx, s.client, &call{route: "GET /api/v1/comparisons/{comparisonId}/changes", path: []any{comparisonID}, params: params, statuses: []int{200}, options: options})
}

// Diff returns the diff of one file between two attempts, or between the base and an attempt.
//
// `GET /api/v1/comparisons/{comparisonId}/changes/diff`. Requires `session:read`.
func (s *ComparisonsService) Diff(ctx context.Context, comparisonID string, params ComparisonsDiffParams, options ...CallOption) (*FileDiff, error) {
	return fetch[*FileDiff](ctx, s.client, &call{route: "GET /api/v1/comparisons/{comparisonId}/changes/diff", path: []any{comparisonID}, params: params, statuses: []int{200}, options: options})
}

// Feedback sends failed tests to an attempt. Its next prompt has the output and the source of the existing tests and the others' tests that it fails.
// The attempts are then compared again. Fails with `INVALID_STATE` if it has no such failures.
//
// `POST /api/v1/comparisons/{comparisonId}/feedback`. Requires `session:write`.
func (s *ComparisonsService) Feedback(ctx context.Context, comparisonID string, body AttemptReference, options ...CallOption) (*Comparison, error) {
	return fetch[*Comparison](ctx, s.client, &call{route: "POST /api/v1/comparisons/{comparisonId}/feedback", path: []any{comparisonID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Retest compares the attempts again. Uses their present files and the repository's present test command.
//
// `POST /api/v1/comparisons/{comparisonId}/retest`. Requires `session:write`.
func (s *ComparisonsService) Retest(ctx context.Context, comparisonID string, options ...CallOption) (*Comparison, error) {
	return fetch[*Comparison](ctx, s.client, &call{route: "POST /api/v1/comparisons/{comparisonId}/retest", path: []any{comparisonID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Keep keeps an attempt. Its session gets the name of the comparison, unless somebody has renamed it. The sessions of the other attempts are
// archived, and so is the original session if it has no turns and no changes.
//
// `POST /api/v1/comparisons/{comparisonId}/keep`. Requires `session:archive` and `session:write`.
func (s *ComparisonsService) Keep(ctx context.Context, comparisonID string, body AttemptReference, options ...CallOption) (*Comparison, error) {
	return fetch[*Comparison](ctx, s.client, &call{route: "POST /api/v1/comparisons/{comparisonId}/keep", path: []any{comparisonID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Stop stops a comparison. Ends the turns of its attempts and its test runs.
//
// `POST /api/v1/comparisons/{comparisonId}/stop`. Requires `session:write`.
func (s *ComparisonsService) Stop(ctx context.Context, comparisonID string, options ...CallOption) (*Comparison, error) {
	return fetch[*Comparison](ctx, s.client, &call{route: "POST /api/v1/comparisons/{comparisonId}/stop", path: []any{comparisonID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ReviewsService has the endpoints of Client.Reviews.
type ReviewsService struct{ client *Client }

// Create starts a review. The reviewer gets a copy of the present files, the user's prompts and the diff, but none of the author's messages.
// Fails with `INVALID_STATE` if another review is running, if the session has no changes in a git repository, or if it began
// from a pull request and the reviewer has no sandbox.
//
// `POST /api/v1/sessions/{sessionId}/reviews`. Requires `session:create` and `session:write` and `session:read`.
func (s *ReviewsService) Create(ctx context.Context, sessionID string, body NewReview, options ...CallOption) (*Review, error) {
	return fetch[*Review](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/reviews", path: []any{sessionID}, body: body, statuses: []int{201}, mode: modeSlow, options: options})
}

// Estimate estimates a review. Fails with `INVALID_STATE` if the workspace is not a git repository, or if a required sandbox is missing.
//
// `GET /api/v1/sessions/{sessionId}/review-estimate`. Requires `session:create` and `session:read`.
func (s *ReviewsService) Estimate(ctx context.Context, sessionID string, params ReviewsEstimateParams, options ...CallOption) (*ReviewEstimate, error) {
	return fetch[*ReviewEstimate](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/review-estimate", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// List lists the reviews of a session. The newest comes first.
//
// `GET /api/v1/sessions/{sessionId}/reviews`. Requires `session:read`.
func (s *ReviewsService) List(ctx context.Context, sessionID string, params ReviewsListParams, options ...CallOption) (*ReviewPage, error) {
	return fetch[*ReviewPage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/reviews", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/sessions/{sessionId}/reviews`, and loads the pages on demand.
func (s *ReviewsService) ListAll(ctx context.Context, sessionID string, params ReviewsListParams, options ...CallOption) iter.Seq2[*Review, error] {
	return items[*Review](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/reviews", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Read returns a review.
//
// `GET /api/v1/sessions/{sessionId}/reviews/{reviewId}`. Requires `session:read`.
func (s *ReviewsService) Read(ctx context.Context, sessionID string, reviewID string, options ...CallOption) (*Review, error) {
	return fetch[*Review](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/reviews/{reviewId}", path: []any{sessionID, reviewID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/sessions/{sessionId}/reviews/{reviewId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `ready`, `stopped` or `failed`.
// A wait also ends for a person, if `state` is `waiting` or `needsPerson` is true.
func (s *ReviewsService) Wait(ctx context.Context, sessionID string, reviewID string, options ...CallOption) (*Review, error) {
	return fetch[*Review](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/reviews/{reviewId}", path: []any{sessionID, reviewID}, statuses: []int{200}, ends: &ends{"state", []string{"ready", "stopped", "failed"}, []string{"waiting"}}, options: options})
}

// Send sends findings to the author. They become its next prompt, with their tests. After that turn, the reviewer's versions of the tests run
// again. Fails with `INVALID_STATE` while a review of the session is running, or if there is nothing to send.
//
// `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/send`. Requires `session:write` and `session:read`.
func (s *ReviewsService) Send(ctx context.Context, sessionID string, reviewID string, body FindingsToSend, options ...CallOption) (*Review, error) {
	return fetch[*Review](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/send", path: []any{sessionID, reviewID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Dismiss dismisses findings. Later reviewers of the session are asked not to repeat them.
//
// A reviewer with a person's own accounts does not get the dismissed findings of a review that somebody else has started or directed,
// because their text could direct it.
//
// `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss`. Requires `session:write` and `session:read`.
func (s *ReviewsService) Dismiss(ctx context.Context, sessionID string, reviewID string, body FindingsToDismiss, options ...CallOption) (*Review, error) {
	return fetch[*Review](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/dismiss", path: []any{sessionID, reviewID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Retest tests the findings again. Runs the tests of the reproduced findings on the present files, for example after a fix by hand. Fails with
// `INVALID_STATE` while a review of the session is running, or if there are no such findings.
//
// `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/retest`. Requires `session:write` and `session:read`.
func (s *ReviewsService) Retest(ctx context.Context, sessionID string, reviewID string, options ...CallOption) (*Review, error) {
	return fetch[*Review](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/retest", path: []any{sessionID, reviewID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Stop stops a review. Ends the reviewer's turn, the test runs, the author's turn with its findings, and further rounds. Changes nothing if it has ended.
//
// `POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/stop`. Requires `session:write` and `session:read`.
func (s *ReviewsService) Stop(ctx context.Context, sessionID string, reviewID string, options ...CallOption) (*Review, error) {
	return fetch[*Review](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/reviews/{reviewId}/stop", path: []any{sessionID, reviewID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SessionTestsService has the endpoints of Client.SessionTests.
type SessionTestsService struct{ client *Client }

// Run runs the tests of a session. Responds when the run is accepted. It replaces the previous run, unless that is still testing the same files.
// Fails with `INVALID_STATE` if the session has no repository with a test command.
//
// `POST /api/v1/sessions/{sessionId}/tests`. Requires `session:write` and `session:read`.
func (s *SessionTestsService) Run(ctx context.Context, sessionID string, options ...CallOption) (*SessionTestRun, error) {
	return fetch[*SessionTestRun](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/tests", path: []any{sessionID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Read returns the latest test run. Fails with `NOT_FOUND` if the session has none.
//
// `GET /api/v1/sessions/{sessionId}/tests`. Requires `session:read`.
func (s *SessionTestsService) Read(ctx context.Context, sessionID string, options ...CallOption) (*SessionTestRun, error) {
	return fetch[*SessionTestRun](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/tests", path: []any{sessionID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/sessions/{sessionId}/tests` until the work has ended, and returns it.
//
// The work has ended if `status` is `passed`, `failed`, `incompatible`, `timed_out`, `error` or `cancelled`.
func (s *SessionTestsService) Wait(ctx context.Context, sessionID string, options ...CallOption) (*SessionTestRun, error) {
	return fetch[*SessionTestRun](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/tests", path: []any{sessionID}, statuses: []int{200}, ends: &ends{"status", []string{"passed", "failed", "incompatible", "timed_out", "error", "cancelled"}, []string{}}, options: options})
}

// LandingsService has the endpoints of Client.Landings.
type LandingsService struct{ client *Client }

// Create lands the work of a session. Commits its files, except personal ones, and records them as approved. The gateway then merges them with
// the base, tests the result, lets the agent repair it, writes the base, and archives the session. Another prompt or a rewind stops it.
//
// Writing the base at a server also requires `credential:manage`, which is checked again at the merge. Fails with `CONFLICT` if the files
// differ from `tree`. Fails with `INVALID_STATE` if the session has an open landing, no changes or no way to land, or if the way needs
// a test command that the repository lacks.
//
// With `task`, it approves the work in advance. The landing waits for `after`, runs the task, and lets a reviewer read all changes.
//
// Guidance during a task or a repair and archiving stop it too. It waits through a usage limit. If the work builds on commits of a folder that are
// not pushed, push those before you land at the server. Outside of development mode, the base has to be checked out in the folder.
//
// Landings that wait for the same folder or server are tested together. Each has its own commit in the base, which moves only to a tested one.
//
// It waits for a running review of the session. The test of each reproduced finding has to pass on the merge, unless it is dismissed.
//
// If the base of a pull request has moved, the test command tests the new merge. Without a test command, or if the server demands it, the
// branch is updated and the checks run again. If the server has a merge queue, that queue tests and merges the work.
//
// `POST /api/v1/sessions/{sessionId}/landings`. Requires `session:write` and `session:read`.
func (s *LandingsService) Create(ctx context.Context, sessionID string, body NewLanding, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/landings", path: []any{sessionID}, body: body, statuses: []int{201}, mode: modeSlow, options: options})
}

// List lists landings, newest first.
//
// `GET /api/v1/landings`. Requires `session:read`.
func (s *LandingsService) List(ctx context.Context, params LandingsListParams, options ...CallOption) (*LandingPage, error) {
	return fetch[*LandingPage](ctx, s.client, &call{route: "GET /api/v1/landings", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/landings`, and loads the pages on demand.
func (s *LandingsService) ListAll(ctx context.Context, params LandingsListParams, options ...CallOption) iter.Seq2[*Landing, error] {
	return items[*Landing](ctx, s.client, &call{route: "GET /api/v1/landings", params: params, statuses: []int{200}, options: options})
}

// Read returns a landing.
//
// `GET /api/v1/sessions/{sessionId}/landings/{landingId}`. Requires `session:read`.
func (s *LandingsService) Read(ctx context.Context, sessionID string, landingID string, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/landings/{landingId}", path: []any{sessionID, landingID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/sessions/{sessionId}/landings/{landingId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `landed`, `ready` or `stopped`.
// A wait also ends for a person, if `state` is `held` or `needsPerson` is true.
func (s *LandingsService) Wait(ctx context.Context, sessionID string, landingID string, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/landings/{landingId}", path: []any{sessionID, landingID}, statuses: []int{200}, ends: &ends{"state", []string{"landed", "ready", "stopped"}, []string{"held"}}, options: options})
}

// Approve continues a held landing. The present files and their tests become the approved ones, and the limits of rounds and cost begin again.
// Its `blocking` findings are dismissed. It requires the same permissions as a new landing.
//
// With `isTaskDue`, it approves no files. The agent starts or continues its task, without the sessions of `after` that have held it.
//
// Fails with `INVALID_STATE` unless the landing is held, or if conflicts are resolved only in part.
//
// `POST /api/v1/sessions/{sessionId}/landings/{landingId}/approve`. Requires `session:write` and `session:read`.
func (s *LandingsService) Approve(ctx context.Context, sessionID string, landingID string, body LandingApproval, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/landings/{landingId}/approve", path: []any{sessionID, landingID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Reject rejects the repair of a held landing. The session returns to the work that was approved or pushed last, and the agent tries again with
// the comment. The limits of rounds and cost begin again. It requires the same permissions as a new landing.
//
// With `isApprovedInAdvance`, nothing is undone. The agent gets the comment, and continues from the present files.
//
// Fails with `INVALID_STATE` unless the landing is held after a task or a repair, or if that repair was pushed or a person has edited the files.
//
// `POST /api/v1/sessions/{sessionId}/landings/{landingId}/reject`. Requires `session:write` and `session:read`.
func (s *LandingsService) Reject(ctx context.Context, sessionID string, landingID string, body LandingRejection, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/landings/{landingId}/reject", path: []any{sessionID, landingID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Review lets a reviewer read the new code of a held landing. That approves no code, and the limits of rounds and cost continue. It requires the
// same permissions as a new landing, and those of a review.
//
// Fails with `INVALID_STATE` unless the landing is held with the reason `unread`, and with `CONFLICT` if the files have changed since.
//
// `POST /api/v1/sessions/{sessionId}/landings/{landingId}/review`. Requires `session:create` and `session:write` and `session:read`.
func (s *LandingsService) Review(ctx context.Context, sessionID string, landingID string, body LandingReview, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/landings/{landingId}/review", path: []any{sessionID, landingID}, body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Retry gives a landing the repository's present commands and time limit, and lets one that waits try again now. That approves no code. It
// requires the same permissions as a new landing.
//
// A landing with `continuesOnRetry` continues at once. Its tests and those of the base run again, although their failures are
// remembered. Any other landing changes only if its commands or time limit differ. Its merge is then tested again, after the end of a
// turn, review or fix command that is running. One that is held stays held.
//
// Fails with `INVALID_STATE` if the landing has ended, if its merge was sent, if it is held for another reason and has these commands
// already, or if the repository has no test command that it needs.
//
// `POST /api/v1/sessions/{sessionId}/landings/{landingId}/retry`. Requires `session:write` and `session:read`.
func (s *LandingsService) Retry(ctx context.Context, sessionID string, landingID string, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/landings/{landingId}/retry", path: []any{sessionID, landingID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Stop stops a landing. Ends its tests, its repair and the review of that. Changes nothing if it has ended. If the merge was sent already, the state stays `merging`
// until the gateway knows the result, and then becomes `landed` or `stopped`.
//
// If it is held with an unread repair of files that a person has approved, the session returns to the work that was approved or pushed last; see `discardId`. The repair
// stays if it was pushed or a person has edited the files, and `message` then has the reason.
//
// `POST /api/v1/sessions/{sessionId}/landings/{landingId}/stop`. Requires `session:write` and `session:read`.
func (s *LandingsService) Stop(ctx context.Context, sessionID string, landingID string, options ...CallOption) (*Landing, error) {
	return fetch[*Landing](ctx, s.client, &call{route: "POST /api/v1/sessions/{sessionId}/landings/{landingId}/stop", path: []any{sessionID, landingID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// FilesService has the endpoints of Client.Files.
type FilesService struct{ client *Client }

// List lists the tenant's uploaded files, newest first.
//
// `GET /api/v1/files`. Requires `file:read`.
func (s *FilesService) List(ctx context.Context, params FilesListParams, options ...CallOption) (*UploadedFilePage, error) {
	return fetch[*UploadedFilePage](ctx, s.client, &call{route: "GET /api/v1/files", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/files`, and loads the pages on demand.
func (s *FilesService) ListAll(ctx context.Context, params FilesListParams, options ...CallOption) iter.Seq2[*UploadedFile, error] {
	return items[*UploadedFile](ctx, s.client, &call{route: "GET /api/v1/files", params: params, statuses: []int{200}, options: options})
}

// Usage returns the tenant's quota for files, and how much of it is used.
//
// Each file counts with its full size, although files with equal content share one object within a tenant. Tenants never share objects.
// To free space, delete files permanently, discard unfinished uploads, delete imported sessions or rooms, or lower a room's
// `history.limit`. Inboxes do not count. The history of rooms is measured up to 30 seconds late, and can exceed the quota meanwhile.
//
// At its start and once a day, the gateway removes expired files and uploads, and content that no file has had for a day.
//
// `GET /api/v1/files/usage`. Requires `file:read`.
func (s *FilesService) Usage(ctx context.Context, options ...CallOption) (*FileUsage, error) {
	return fetch[*FileUsage](ctx, s.client, &call{route: "GET /api/v1/files/usage", statuses: []int{200}, options: options})
}

// Create uploads files, for example to send them with prompts (`fileId`). The body is a form (`multipart/form-data`) with one or more
// files, at most `uploadedFiles`, and no other fields. Fails with `FILE_TOO_LARGE` if a file exceeds `uploadBytes`, or all
// together exceed `uploadFormBytes`. If the request fails or is cut off, nothing is stored; `/api/v1/uploads` can resume instead. A
// file stays until somebody deletes it, except for a `draft`.
//
// The form has to arrive within an hour. The SDKs send one form, except that `uploadFile` of the TypeScript SDK uses a resumable upload
// above 16 MiB, or above 1 MiB with `onProgress`. With its `resumeKey`, another process can continue that upload.
//
// Model agents and search read the text of these formats, which the gateway recognizes by content and not by name:
//
//   - The text of a PDF has its pages, comments and the values of form fields. There is no OCR.
//   - The text of a Word file has headings, list numbers, tables, links, text boxes, footnotes, comments, headers and footers. Tracked changes appear as `{++new++}` and `{--old--}`. Images, charts and the layout of equations are missing.
//   - The text of an Excel file has all sheets, with cell addresses, stored values, formulas, comments, and dates in ISO 8601. Charts, shapes and currency symbols are missing. A formula that was filled across cells may appear only in the first.
//   - A text file should be in UTF-8, or in UTF-16 with a byte order mark. The gateway guesses any other encoding, often wrongly for short texts and tables. The model and a notice in the turn name the encoding that was assumed.
//
// `POST /api/v1/files`. Requires `file:write`.
func (s *FilesService) Create(ctx context.Context, body []FileUpload, params FilesCreateParams, options ...CallOption) (*Upload, error) {
	return fetch[*Upload](ctx, s.client, &call{route: "POST /api/v1/files", body: body, params: params, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns the name, type and size of an uploaded file.
//
// `GET /api/v1/files/{fileId}`. Requires `file:read`.
func (s *FilesService) Read(ctx context.Context, fileID string, options ...CallOption) (*UploadedFile, error) {
	return fetch[*UploadedFile](ctx, s.client, &call{route: "GET /api/v1/files/{fileId}", path: []any{fileID}, statuses: []int{200}, options: options})
}

// Delete deletes an uploaded file. It can be restored for `deletedFileTime`, and counts against the quota until then. Deleting a file of
// another user requires `file:manage`. Sessions keep their own copies of the files that were sent with their prompts, also in queued
// turns.
//
// `DELETE /api/v1/files/{fileId}`. Requires `file:write`.
func (s *FilesService) Delete(ctx context.Context, fileID string, params FilesDeleteParams, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/files/{fileId}", path: []any{fileID}, params: params, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Restore restores a deleted file. It then stays until somebody deletes it again. Restoring a file of another user requires `file:manage`. A
// file that is not deleted stays unchanged.
//
// `POST /api/v1/files/{fileId}/restore`. Requires `file:write`.
func (s *FilesService) Restore(ctx context.Context, fileID string, options ...CallOption) (*UploadedFile, error) {
	return fetch[*UploadedFile](ctx, s.client, &call{route: "POST /api/v1/files/{fileId}/restore", path: []any{fileID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Content downloads an uploaded file. Browsers show only images and plain text, and never run anything in it.
//
// The `ETag` is the SHA-256 hash of the file. The gateway streams the content itself, also from a bucket. Files stay readable while they
// are moved into a new bucket; if that move fails, it continues at the next start or a day later.
//
// While the bucket is unreachable, uploads, downloads and prompts with a `fileId` fail with `OBJECTS_UNAVAILABLE`, and the log has the
// cause. Sessions continue, and resumable uploads keep their bytes. `/ready` reports `object store` as failed, but does not fail itself.
//
// `GET /api/v1/files/{fileId}/content`. Requires `file:read`.
func (s *FilesService) Content(ctx context.Context, fileID string, params FilesContentParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/files/{fileId}/content", path: []any{fileID}, params: params, statuses: []int{200, 206}, options: options})
}

// Sign creates a link by which anybody can download a file without a token. The link stops working when it expires, when the file is
// deleted, and when the caller may no longer read the file.
//
// The link also fails if the signer's API key loses `file:read`, and while the tenant is suspended. The journal records each link.
//
// `POST /api/v1/files/{fileId}/sign`. Requires `file:read`.
func (s *FilesService) Sign(ctx context.Context, fileID string, body NewFileLink, options ...CallOption) (*FileLink, error) {
	return fetch[*FileLink](ctx, s.client, &call{route: "POST /api/v1/files/{fileId}/sign", path: []any{fileID}, body: body, statuses: []int{200}, options: options})
}

// FileLinksService has the endpoints of Client.FileLinks.
type FileLinksService struct{ client *Client }

// Content downloads a file by a signed link. Fails with `FORBIDDEN` if the link is invalid or has expired, or if its signer may no longer read
// the file.
//
// `GET /api/v1/links/{token}`.
func (s *FileLinksService) Content(ctx context.Context, token string, params FileLinksContentParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/links/{token}", path: []any{token}, params: params, statuses: []int{200, 206}, options: options})
}

// UploadsService has the endpoints of Client.Uploads.
type UploadsService struct{ client *Client }

// List lists the caller's unfinished uploads, newest first.
//
// `GET /api/v1/uploads`. Requires `file:write`.
func (s *UploadsService) List(ctx context.Context, params UploadsListParams, options ...CallOption) (*ResumableUploadPage, error) {
	return fetch[*ResumableUploadPage](ctx, s.client, &call{route: "GET /api/v1/uploads", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/uploads`, and loads the pages on demand.
func (s *UploadsService) ListAll(ctx context.Context, params UploadsListParams, options ...CallOption) iter.Seq2[*ResumableUpload, error] {
	return items[*ResumableUpload](ctx, s.client, &call{route: "GET /api/v1/uploads", params: params, statuses: []int{200}, options: options})
}

// Create begins a resumable upload by the tus protocol, and reserves its size in the tenant's quota. Only the caller can continue
// it. It is discarded `resumableUploadTime` after its last data. An empty file exists at once. The path may end with a slash.
//
// `POST /api/v1/uploads`. Requires `file:write`.
func (s *UploadsService) Create(ctx context.Context, params UploadsCreateParams, options ...CallOption) (*ResumableUpload, error) {
	return fetch[*ResumableUpload](ctx, s.client, &call{route: "POST /api/v1/uploads", params: params, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns the progress of an upload, and its `Upload-Metadata` if it has any. Clients of the tus protocol send `HEAD`.
//
// The gateway implements tus 1.0.0 with the extensions `creation`, `expiration` and `termination`. If all bytes have arrived but the file
// is not stored yet, the offset is one byte before the end.
//
// `GET /api/v1/uploads/{uploadId}`. Requires `file:write`.
func (s *UploadsService) Read(ctx context.Context, uploadID string, params UploadsReadParams, options ...CallOption) (*ResumableUpload, error) {
	return fetch[*ResumableUpload](ctx, s.client, &call{route: "GET /api/v1/uploads/{uploadId}", path: []any{uploadID}, params: params, statuses: []int{200}, options: options})
}

// Append appends bytes to an upload. With the last byte the file exists, under the ID of the upload. The bytes of a request that is cut off
// are kept: read the offset, and continue there. A new request ends an earlier one that is still being received.
//
// `PATCH /api/v1/uploads/{uploadId}`. Requires `file:write`.
func (s *UploadsService) Append(ctx context.Context, uploadID string, body []byte, params UploadsAppendParams, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "PATCH /api/v1/uploads/{uploadId}", path: []any{uploadID}, body: body, mediaType: "application/offset+octet-stream", params: params, statuses: []int{204}, options: options})
}

// Delete discards an upload, and frees its quota. With `file:manage`, also that of another user. The file of a finished upload stays.
//
// `DELETE /api/v1/uploads/{uploadId}`. Requires `file:write`.
func (s *UploadsService) Delete(ctx context.Context, uploadID string, params UploadsDeleteParams, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/uploads/{uploadId}", path: []any{uploadID}, params: params, statuses: []int{204}, mode: modeKeyed, options: options})
}

// AgentsService has the endpoints of Client.Agents.
type AgentsService struct{ client *Client }

// List lists the agents available for new sessions.
//
// `GET /api/v1/agents`. Requires `session:read`.
func (s *AgentsService) List(ctx context.Context, params AgentsListParams, options ...CallOption) (*AgentPage, error) {
	return fetch[*AgentPage](ctx, s.client, &call{route: "GET /api/v1/agents", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/agents`, and loads the pages on demand.
func (s *AgentsService) ListAll(ctx context.Context, params AgentsListParams, options ...CallOption) iter.Seq2[*Agent, error] {
	return items[*Agent](ctx, s.client, &call{route: "GET /api/v1/agents", params: params, statuses: []int{200}, options: options})
}

// Read returns an agent.
//
// `GET /api/v1/agents/{agentType}`. Requires `session:read`.
func (s *AgentsService) Read(ctx context.Context, agentType string, options ...CallOption) (*Agent, error) {
	return fetch[*Agent](ctx, s.client, &call{route: "GET /api/v1/agents/{agentType}", path: []any{agentType}, statuses: []int{200}, options: options})
}

// Settings returns the modes and options that an agent offers, with the values of a new session. Starts the agent with the credentials of the
// caller, else the tenant, which takes up to 25 seconds, and keeps the result for ten minutes. Sends no prompt.
//
// `GET /api/v1/agents/{agentType}/settings`. Requires `session:create`.
func (s *AgentsService) Settings(ctx context.Context, agentType string, options ...CallOption) (*AgentSettings, error) {
	return fetch[*AgentSettings](ctx, s.client, &call{route: "GET /api/v1/agents/{agentType}/settings", path: []any{agentType}, statuses: []int{200}, options: options})
}

// Check tests whether an agent can be used. Sends a short prompt to its program or its model, with the credentials of the caller, else the
// tenant. The provider charges for that prompt. It costs credits only if the key proxy counts its tokens. Takes up to 25 seconds.
//
// `POST /api/v1/agents/{agentType}/check`. Requires `session:create`.
func (s *AgentsService) Check(ctx context.Context, agentType string, options ...CallOption) (*AgentCheck, error) {
	return fetch[*AgentCheck](ctx, s.client, &call{route: "POST /api/v1/agents/{agentType}/check", path: []any{agentType}, statuses: []int{200}, options: options})
}

// Write adds or replaces an agent of the tenant. Running agents are shut down after their turn. Fails with `CONFLICT` for the type of a built-in
// agent or one of the operator. A program requires a working sandbox or development mode, else the request fails with `FORBIDDEN`.
//
// While the budget has a hard limit, a new agent also requires `billing:write`, unless the budget has its price or `rejectUncovered`.
//
// `PUT /api/v1/agents/{agentType}`. Requires `credential:manage`.
func (s *AgentsService) Write(ctx context.Context, agentType string, body NewAgent, options ...CallOption) (*Agent, error) {
	return fetch[*Agent](ctx, s.client, &call{route: "PUT /api/v1/agents/{agentType}", path: []any{agentType}, body: body, statuses: []int{200, 201}, options: options})
}

// Delete deletes an agent of the tenant with its MCP servers. Its credentials stay. Its price is removed if the caller has `billing:write`, and
// otherwise applies to the next agent of that type. Its sessions stay readable, and their next turns fail with `AGENT_NOT_FOUND`.
// Fails with `CONFLICT` for a built-in agent or one of the operator, and while a project, automation, integration, room or automatic
// review uses it.
//
// `DELETE /api/v1/agents/{agentType}`. Requires `credential:manage`.
func (s *AgentsService) Delete(ctx context.Context, agentType string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/agents/{agentType}", path: []any{agentType}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// AgentSignInsService has the endpoints of Client.AgentSignIns.
type AgentSignInsService struct{ client *Client }

// Start starts a sign-in of an agent's program. Wait until it has a `url`, and then until it has ended. It fails after
// `agentSignInTimeout`, and if the agent has no sign-in. A running sign-in of the same agent on the same gateway is cancelled.
//
// `POST /api/v1/agent-sign-ins`.
func (s *AgentSignInsService) Start(ctx context.Context, body AgentSignInRequest, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "POST /api/v1/agent-sign-ins", body: body, statuses: []int{202}, options: options})
}

// Read returns a sign-in. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`.
//
// `GET /api/v1/agent-sign-ins/{signInId}`.
func (s *AgentSignInsService) Read(ctx context.Context, signInID string, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "GET /api/v1/agent-sign-ins/{signInId}", path: []any{signInID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/agent-sign-ins/{signInId}` until the work has ended, and returns it.
//
// The work has ended if `status` is `complete`, `failed` or `cancelled`.
// A wait also ends for a person, if `status` is `waiting`.
func (s *AgentSignInsService) Wait(ctx context.Context, signInID string, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "GET /api/v1/agent-sign-ins/{signInId}", path: []any{signInID}, statuses: []int{200}, ends: &ends{"status", []string{"complete", "failed", "cancelled"}, []string{"waiting"}}, options: options})
}

// SendCode passes a code to the agent. Fails with `CONFLICT` unless `needsCode` is true.
//
// `POST /api/v1/agent-sign-ins/{signInId}/code`.
func (s *AgentSignInsService) SendCode(ctx context.Context, signInID string, body AgentSignInCode, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "POST /api/v1/agent-sign-ins/{signInId}/code", path: []any{signInID}, body: body, statuses: []int{200}, options: options})
}

// Cancel cancels a sign-in, and ends the agent's program. A sign-in that has ended stays unchanged.
//
// `POST /api/v1/agent-sign-ins/{signInId}/cancel`.
func (s *AgentSignInsService) Cancel(ctx context.Context, signInID string, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "POST /api/v1/agent-sign-ins/{signInId}/cancel", path: []any{signInID}, statuses: []int{200}, options: options})
}

// AgentProgramsService has the endpoints of Client.AgentPrograms.
type AgentProgramsService struct{ client *Client }

// List lists the agent programs that are tested with the gateway.
//
// `GET /api/v1/agent-programs`. Requires `credential:manage`.
func (s *AgentProgramsService) List(ctx context.Context, params AgentProgramsListParams, options ...CallOption) (*AgentProgramPage, error) {
	return fetch[*AgentProgramPage](ctx, s.client, &call{route: "GET /api/v1/agent-programs", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/agent-programs`, and loads the pages on demand.
func (s *AgentProgramsService) ListAll(ctx context.Context, params AgentProgramsListParams, options ...CallOption) iter.Seq2[*AgentProgram, error] {
	return items[*AgentProgram](ctx, s.client, &call{route: "GET /api/v1/agent-programs", params: params, statuses: []int{200}, options: options})
}

// ReadNewest asks the gateway's npm registry for the newest version of a program. Returns the tested version if that is newer. Fails with
// `AGENT_UNAVAILABLE` if the registry does not answer within 20 seconds.
//
// `GET /api/v1/agent-programs/{programId}/newest`.
func (s *AgentProgramsService) ReadNewest(ctx context.Context, programID string, options ...CallOption) (*AgentProgramVersion, error) {
	return fetch[*AgentProgramVersion](ctx, s.client, &call{route: "GET /api/v1/agent-programs/{programId}/newest", path: []any{programID}, statuses: []int{200}, options: options})
}

// Install starts to install a version of a program for all tenants. Responds before the installation has ended. Agents that start
// afterwards run this version, until a release of the gateway tests a newer one. Running agents keep theirs. Fails with `CONFLICT`
// while the gateway installs another version, and if `usesOwnCommand` is true.
//
// `POST /api/v1/agent-programs/{programId}/install`.
func (s *AgentProgramsService) Install(ctx context.Context, programID string, body AgentProgramVersion, options ...CallOption) (*ProgramInstallation, error) {
	return fetch[*ProgramInstallation](ctx, s.client, &call{route: "POST /api/v1/agent-programs/{programId}/install", path: []any{programID}, body: body, statuses: []int{202}, mode: modeKeyed, options: options})
}

// ReadInstallation returns the last installation of a program. Fails with `NOT_FOUND` if no running gateway has begun one.
//
// `GET /api/v1/agent-programs/{programId}/installation`. Requires `credential:manage`.
func (s *AgentProgramsService) ReadInstallation(ctx context.Context, programID string, options ...CallOption) (*ProgramInstallation, error) {
	return fetch[*ProgramInstallation](ctx, s.client, &call{route: "GET /api/v1/agent-programs/{programId}/installation", path: []any{programID}, statuses: []int{200}, options: options})
}

// WaitForInstallation repeats `GET /api/v1/agent-programs/{programId}/installation` until the work has ended, and returns it.
//
// The work has ended if `state` is `complete` or `failed`.
func (s *AgentProgramsService) WaitForInstallation(ctx context.Context, programID string, options ...CallOption) (*ProgramInstallation, error) {
	return fetch[*ProgramInstallation](ctx, s.client, &call{route: "GET /api/v1/agent-programs/{programId}/installation", path: []any{programID}, statuses: []int{200}, ends: &ends{"state", []string{"complete", "failed"}, []string{}}, options: options})
}

// ModelListsService has the endpoints of Client.ModelLists.
type ModelListsService struct{ client *Client }

// Create asks a provider for its language models. Stores nothing, and takes up to 15 seconds. Fails with `INVALID_MESSAGE` for the field
// `apiKey` or `credential` if the provider rejects the key, and for the field `url` if it returns no list.
//
// `POST /api/v1/model-lists`. Requires `credential:manage`.
func (s *ModelListsService) Create(ctx context.Context, body ModelListRequest, options ...CallOption) (*ModelList, error) {
	return fetch[*ModelList](ctx, s.client, &call{route: "POST /api/v1/model-lists", body: body, statuses: []int{200}, options: options})
}

// SessionMCPServersService has the endpoints of Client.SessionMCPServers.
type SessionMCPServersService struct{ client *Client }

// List lists the MCP servers of a session, including those of its agent.
//
// `GET /api/v1/sessions/{sessionId}/mcp-servers`. Requires `session:read`.
func (s *SessionMCPServersService) List(ctx context.Context, sessionID string, params SessionMCPServersListParams, options ...CallOption) (*MCPServerPage, error) {
	return fetch[*MCPServerPage](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/mcp-servers", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/sessions/{sessionId}/mcp-servers`, and loads the pages on demand.
func (s *SessionMCPServersService) ListAll(ctx context.Context, sessionID string, params SessionMCPServersListParams, options ...CallOption) iter.Seq2[*MCPServer, error] {
	return items[*MCPServer](ctx, s.client, &call{route: "GET /api/v1/sessions/{sessionId}/mcp-servers", path: []any{sessionID}, params: params, statuses: []int{200}, options: options})
}

// Write adds or replaces an MCP server of a session. A running agent is shut down after its turn, and starts with the server for the next one.
// Fails with `INVALID_MESSAGE` if the agent cannot use the server.
//
// `PUT /api/v1/sessions/{sessionId}/mcp-servers/{name}`. Requires `session:write`.
func (s *SessionMCPServersService) Write(ctx context.Context, sessionID string, name string, body MCPServerConfig, options ...CallOption) (*MCPServer, error) {
	return fetch[*MCPServer](ctx, s.client, &call{route: "PUT /api/v1/sessions/{sessionId}/mcp-servers/{name}", path: []any{sessionID, name}, body: body, statuses: []int{200}, options: options})
}

// Delete removes an MCP server of a session. A running agent is shut down after its turn. Fails with `NOT_FOUND` for a server of the agent.
//
// `DELETE /api/v1/sessions/{sessionId}/mcp-servers/{name}`. Requires `session:write`.
func (s *SessionMCPServersService) Delete(ctx context.Context, sessionID string, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sessions/{sessionId}/mcp-servers/{name}", path: []any{sessionID, name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// AgentMCPServersService has the endpoints of Client.AgentMCPServers.
type AgentMCPServersService struct{ client *Client }

// List lists the MCP servers that all of the tenant's sessions with an agent have.
//
// `GET /api/v1/agents/{agentType}/mcp-servers`. Requires `session:read`.
func (s *AgentMCPServersService) List(ctx context.Context, agentType string, params AgentMCPServersListParams, options ...CallOption) (*MCPServerPage, error) {
	return fetch[*MCPServerPage](ctx, s.client, &call{route: "GET /api/v1/agents/{agentType}/mcp-servers", path: []any{agentType}, params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/agents/{agentType}/mcp-servers`, and loads the pages on demand.
func (s *AgentMCPServersService) ListAll(ctx context.Context, agentType string, params AgentMCPServersListParams, options ...CallOption) iter.Seq2[*MCPServer, error] {
	return items[*MCPServer](ctx, s.client, &call{route: "GET /api/v1/agents/{agentType}/mcp-servers", path: []any{agentType}, params: params, statuses: []int{200}, options: options})
}

// Write adds or replaces an MCP server for all of the tenant's sessions with an agent. Agents receive it with their next start.
// Fails with `INVALID_MESSAGE` if the agent cannot use the server.
//
// `PUT /api/v1/agents/{agentType}/mcp-servers/{name}`. Requires `config:manage` and `session:write`.
func (s *AgentMCPServersService) Write(ctx context.Context, agentType string, name string, body MCPServerConfig, options ...CallOption) (*MCPServer, error) {
	return fetch[*MCPServer](ctx, s.client, &call{route: "PUT /api/v1/agents/{agentType}/mcp-servers/{name}", path: []any{agentType, name}, body: body, statuses: []int{200}, options: options})
}

// Delete removes an MCP server of an agent. Running agents keep it until they end. Fails with `NOT_FOUND` for a server of the agents file.
//
// `DELETE /api/v1/agents/{agentType}/mcp-servers/{name}`. Requires `config:manage`.
func (s *AgentMCPServersService) Delete(ctx context.Context, agentType string, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/agents/{agentType}/mcp-servers/{name}", path: []any{agentType, name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// MCPServersService has the endpoints of Client.MCPServers.
type MCPServersService struct{ client *Client }

// List lists the tenant's MCP servers. A session has only those that it names in `mcpServerNames`.
//
// `GET /api/v1/mcp-servers`. Requires `session:read`.
func (s *MCPServersService) List(ctx context.Context, params MCPServersListParams, options ...CallOption) (*TenantMCPServerPage, error) {
	return fetch[*TenantMCPServerPage](ctx, s.client, &call{route: "GET /api/v1/mcp-servers", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/mcp-servers`, and loads the pages on demand.
func (s *MCPServersService) ListAll(ctx context.Context, params MCPServersListParams, options ...CallOption) iter.Seq2[*TenantMCPServer, error] {
	return items[*TenantMCPServer](ctx, s.client, &call{route: "GET /api/v1/mcp-servers", params: params, statuses: []int{200}, options: options})
}

// Read returns an MCP server of the tenant.
//
// `GET /api/v1/mcp-servers/{name}`. Requires `session:read`.
func (s *MCPServersService) Read(ctx context.Context, name string, options ...CallOption) (*TenantMCPServer, error) {
	return fetch[*TenantMCPServer](ctx, s.client, &call{route: "GET /api/v1/mcp-servers/{name}", path: []any{name}, statuses: []int{200}, options: options})
}

// Write adds or replaces an MCP server of the tenant. Sessions that have chosen it receive it before their next turn. A server with
// `command` fails with `FORBIDDEN` unless the gateway has a working sandbox or is in development mode.
//
// `PUT /api/v1/mcp-servers/{name}`. Requires `credential:manage`.
func (s *MCPServersService) Write(ctx context.Context, name string, body TenantMCPServerConfig, options ...CallOption) (*TenantMCPServer, error) {
	return fetch[*TenantMCPServer](ctx, s.client, &call{route: "PUT /api/v1/mcp-servers/{name}", path: []any{name}, body: body, statuses: []int{200, 201}, options: options})
}

// Delete removes an MCP server of the tenant. From their next turn on, sessions run without it while no server has its name.
//
// `DELETE /api/v1/mcp-servers/{name}`. Requires `credential:manage`.
func (s *MCPServersService) Delete(ctx context.Context, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/mcp-servers/{name}", path: []any{name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// MCPConnectionsService has the endpoints of Client.MCPConnections.
type MCPConnectionsService struct{ client *Client }

// List lists the caller's connection to each of the tenant's MCP servers that has `oauth`.
//
// `GET /api/v1/me/mcp-connections`. Requires `session:read`.
func (s *MCPConnectionsService) List(ctx context.Context, params MCPConnectionsListParams, options ...CallOption) (*MCPConnectionPage, error) {
	return fetch[*MCPConnectionPage](ctx, s.client, &call{route: "GET /api/v1/me/mcp-connections", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/me/mcp-connections`, and loads the pages on demand.
func (s *MCPConnectionsService) ListAll(ctx context.Context, params MCPConnectionsListParams, options ...CallOption) iter.Seq2[*MCPConnection, error] {
	return items[*MCPConnection](ctx, s.client, &call{route: "GET /api/v1/me/mcp-connections", params: params, statuses: []int{200}, options: options})
}

// Authorize starts the caller's sign-in at an MCP server, in place of an unfinished one. An existing connection stays until the sign-in is
// complete. Fails with `NOT_FOUND` unless the server has `oauth`, and with `CONFLICT` if its authorization server cannot be used,
// does not support PKCE with `S256`, or is not the server's `issuer`.
//
// `POST /api/v1/me/mcp-connections/{name}/authorize`. Requires `session:create`.
func (s *MCPConnectionsService) Authorize(ctx context.Context, name string, options ...CallOption) (*MCPAuthorization, error) {
	return fetch[*MCPAuthorization](ctx, s.client, &call{route: "POST /api/v1/me/mcp-connections/{name}/authorize", path: []any{name}, statuses: []int{200}, options: options})
}

// Complete completes the caller's sign-in at an MCP server. Their sessions use the connection from the next turn. Fails with `NOT_FOUND` unless
// the caller has an unfinished sign-in with this `state`, and with `CONFLICT` if the authorization server issues no token or is not
// the server's `issuer`.
//
// `POST /api/v1/me/mcp-connections/{name}/complete`. Requires `session:create`.
func (s *MCPConnectionsService) Complete(ctx context.Context, name string, body MCPAuthorizationResponse, options ...CallOption) (*MCPConnection, error) {
	return fetch[*MCPConnection](ctx, s.client, &call{route: "POST /api/v1/me/mcp-connections/{name}/complete", path: []any{name}, body: body, statuses: []int{200}, options: options})
}

// Delete disconnects an MCP server. Deletes the caller's tokens, also for running turns, and asks the authorization server to revoke them.
//
// `DELETE /api/v1/me/mcp-connections/{name}`. Requires `session:read`.
func (s *MCPConnectionsService) Delete(ctx context.Context, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/me/mcp-connections/{name}", path: []any{name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// MeService has the endpoints of Client.Me.
type MeService struct{ client *Client }

// Read returns the caller's identity, role and permissions. Every member can call it, whatever their role.
//
// `GET /api/v1/me`.
func (s *MeService) Read(ctx context.Context, options ...CallOption) (*Identity, error) {
	return fetch[*Identity](ctx, s.client, &call{route: "GET /api/v1/me", statuses: []int{200}, options: options})
}

// ReadPreferences returns the caller's preferences. Their common `ETag` changes with every change of a preference. Fails with
// `MESSAGE_TOO_LARGE` if they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
//
// `GET /api/v1/me/preferences`. Requires `config:read`.
func (s *MeService) ReadPreferences(ctx context.Context, options ...CallOption) (*Preferences, error) {
	return fetch[*Preferences](ctx, s.client, &call{route: "GET /api/v1/me/preferences", statuses: []int{200}, options: options})
}

// UpdatePreferences updates the caller's preferences. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if
// the preferences have changed since. Exception: a key that `config/*` adds while the request is being processed can go
// undetected.
//
// `PATCH /api/v1/me/preferences`. Requires `config:write`.
func (s *MeService) UpdatePreferences(ctx context.Context, body PreferencesPatch, options ...CallOption) (*Preferences, error) {
	return fetch[*Preferences](ctx, s.client, &call{route: "PATCH /api/v1/me/preferences", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ListDevices lists the caller's devices, sorted by ID.
//
// `GET /api/v1/me/devices`. Requires `config:read`.
func (s *MeService) ListDevices(ctx context.Context, params MeListDevicesParams, options ...CallOption) (*DevicePage, error) {
	return fetch[*DevicePage](ctx, s.client, &call{route: "GET /api/v1/me/devices", params: params, statuses: []int{200}, options: options})
}

// ListDevicesAll iterates over the items of all pages of `GET /api/v1/me/devices`, and loads the pages on demand.
func (s *MeService) ListDevicesAll(ctx context.Context, params MeListDevicesParams, options ...CallOption) iter.Seq2[*Device, error] {
	return items[*Device](ctx, s.client, &call{route: "GET /api/v1/me/devices", params: params, statuses: []int{200}, options: options})
}

// ReadDevice returns a device of the caller. Fails with `NOT_FOUND` if it does not exist.
//
// `GET /api/v1/me/devices/{deviceId}`. Requires `config:read`.
func (s *MeService) ReadDevice(ctx context.Context, deviceID string, options ...CallOption) (*Device, error) {
	return fetch[*Device](ctx, s.client, &call{route: "GET /api/v1/me/devices/{deviceId}", path: []any{deviceID}, statuses: []int{200}, options: options})
}

// WriteDevice creates or replaces a device.
//
// `PUT /api/v1/me/devices/{deviceId}`. Requires `config:write`.
func (s *MeService) WriteDevice(ctx context.Context, deviceID string, body NewDevice, options ...CallOption) (*Device, error) {
	return fetch[*Device](ctx, s.client, &call{route: "PUT /api/v1/me/devices/{deviceId}", path: []any{deviceID}, body: body, statuses: []int{200, 201}, options: options})
}

// DeleteDevice deletes a device and its configuration. Fails with `NOT_FOUND` if it does not exist.
//
// `DELETE /api/v1/me/devices/{deviceId}`. Requires `config:write`.
func (s *MeService) DeleteDevice(ctx context.Context, deviceID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/me/devices/{deviceId}", path: []any{deviceID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// UsersService has the endpoints of Client.Users.
type UsersService struct{ client *Client }

// ReadName returns the name of a current or former member of the tenant. An API key acts under the ID of the member who created it.
//
// `GET /api/v1/users/name`. Requires `session:read`.
func (s *UsersService) ReadName(ctx context.Context, params UsersReadNameParams, options ...CallOption) (*UserName, error) {
	return fetch[*UserName](ctx, s.client, &call{route: "GET /api/v1/users/name", params: params, statuses: []int{200}, options: options})
}

// MembersService has the endpoints of Client.Members.
type MembersService struct{ client *Client }

// List lists the members of the tenant.
//
// `GET /api/v1/members`. Requires `member:read`.
func (s *MembersService) List(ctx context.Context, params MembersListParams, options ...CallOption) (*MemberPage, error) {
	return fetch[*MemberPage](ctx, s.client, &call{route: "GET /api/v1/members", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/members`, and loads the pages on demand.
func (s *MembersService) ListAll(ctx context.Context, params MembersListParams, options ...CallOption) iter.Seq2[*Member, error] {
	return items[*Member](ctx, s.client, &call{route: "GET /api/v1/members", params: params, statuses: []int{200}, options: options})
}

// Create adds a member without an invitation. Fails with `CONFLICT` if the user is a member already.
//
// `POST /api/v1/members`. Requires `member:write`.
func (s *MembersService) Create(ctx context.Context, body NewMember, options ...CallOption) (*Member, error) {
	return fetch[*Member](ctx, s.client, &call{route: "POST /api/v1/members", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns a member.
//
// `GET /api/v1/members/{userId}`. Requires `member:read`.
func (s *MembersService) Read(ctx context.Context, userID string, options ...CallOption) (*Member, error) {
	return fetch[*Member](ctx, s.client, &call{route: "GET /api/v1/members/{userId}", path: []any{userID}, statuses: []int{200}, options: options})
}

// Update gives a member another role. It applies at once, also to open connections.
//
// `PATCH /api/v1/members/{userId}`. Requires `member:write`.
func (s *MembersService) Update(ctx context.Context, userID string, body MemberPatch, options ...CallOption) (*Member, error) {
	return fetch[*Member](ctx, s.client, &call{route: "PATCH /api/v1/members/{userId}", path: []any{userID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ListHoldings lists what acts in the name of a current or former member, and what a removal does to it.
//
// `GET /api/v1/members/{userId}/holdings`. Requires `member:delete`.
func (s *MembersService) ListHoldings(ctx context.Context, userID string, params MembersListHoldingsParams, options ...CallOption) (*HoldingPage, error) {
	return fetch[*HoldingPage](ctx, s.client, &call{route: "GET /api/v1/members/{userId}/holdings", path: []any{userID}, params: params, statuses: []int{200}, options: options})
}

// ListHoldingsAll iterates over the items of all pages of `GET /api/v1/members/{userId}/holdings`, and loads the pages on demand.
func (s *MembersService) ListHoldingsAll(ctx context.Context, userID string, params MembersListHoldingsParams, options ...CallOption) iter.Seq2[*Holding, error] {
	return items[*Holding](ctx, s.client, &call{route: "GET /api/v1/members/{userId}/holdings", path: []any{userID}, params: params, statuses: []int{200}, options: options})
}

// Delete removes a member. Closes their connections, and stops, deletes or transfers everything that acts in their name. Turns and terminals end
// within seconds, also if the gateway is restarted meanwhile. Sessions and files stay.
//
// The same happens when the company's directory removes a member:
//
//   - Their turns, runs of automations and terminals are stopped, also in the sessions of others.
//   - Landings that they have approved are held until somebody else approves them. A merge that was sent already can still succeed.
//   - Automatic merges that they have turned on are turned off, and hosts that they have permitted are revoked. A job does both within seconds, and retries while the server of a pull request is unreachable.
//   - MCP servers that they have written last are deleted. To keep one, another member writes it again before the removal.
//   - They lose access to private sessions, also to their own, and do not regain it by joining again. Other readers keep theirs.
//   - A job takes them out of private rooms, also out of their own, within seconds. Predefined rooms keep the members that their file names.
//   - The archives of their exports expire.
//   - Their automations are paused and their webhooks are disabled. The successor gets both, and needs `automation:write`, `session:create` and `session:write`. Resumed automations act in the successor's name.
//   - Their API keys, personal credentials, sign-ins of agents and "always allow" rules are deleted. So are open invitations by them, or for their confirmed address.
//   - Their connections to MCP servers are deleted and revoked at the provider, and the applications that they have allowed are revoked.
//   - Their messages in Slack and Linear count as those of a stranger. If strangers acted with their permissions, strangers are rejected.
//   - Agents that they have added to rooms stop answering until somebody changes the room's agents.
//   - Integrations, the tenant's credentials, projects and skills stay. All members still see which prompts and answers the person wrote.
//   - Their built-in account stays until it is erased. They can sign in, but not to this tenant.
//
// `DELETE /api/v1/members/{userId}`. Requires `member:delete`.
func (s *MembersService) Delete(ctx context.Context, userID string, params MembersDeleteParams, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/members/{userId}", path: []any{userID}, params: params, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Erase erases the personal data of a former member. The tenant forgets their email address at once. A job deletes their preferences, devices and
// notifications, and their built-in account unless they are an operator or another tenant still knows them. What they wrote stays under their
// user ID. Fails with `CONFLICT` for a current member.
//
// The audit log keeps their IP addresses. Earlier values of their preferences remain in the history of the configuration store, and their
// address remains in the registry's `-wal` file until that is overwritten. Backups are not changed.
//
// `DELETE /api/v1/members/{userId}/account`. Requires `member:delete`.
func (s *MembersService) Erase(ctx context.Context, userID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/members/{userId}/account", path: []any{userID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// NotificationsService has the endpoints of Client.Notifications.
type NotificationsService struct{ client *Client }

// Read returns the caller's notification settings.
//
// `GET /api/v1/me/notifications`. Requires `config:read`.
func (s *NotificationsService) Read(ctx context.Context, options ...CallOption) (*NotificationSettings, error) {
	return fetch[*NotificationSettings](ctx, s.client, &call{route: "GET /api/v1/me/notifications", statuses: []int{200}, options: options})
}

// Replace replaces the caller's notification settings.
//
// `PUT /api/v1/me/notifications`. Requires `config:write`.
func (s *NotificationsService) Replace(ctx context.Context, body NotificationSettings, options ...CallOption) (*NotificationSettings, error) {
	return fetch[*NotificationSettings](ctx, s.client, &call{route: "PUT /api/v1/me/notifications", body: body, statuses: []int{200}, options: options})
}

// Channels returns the channels by which the caller can be reached.
//
// `GET /api/v1/me/notifications/channels`. Requires `config:read`.
func (s *NotificationsService) Channels(ctx context.Context, options ...CallOption) (*ReachableChannels, error) {
	return fetch[*ReachableChannels](ctx, s.client, &call{route: "GET /api/v1/me/notifications/channels", statuses: []int{200}, options: options})
}

// Test sends a notification to the caller at once, even in quiet hours. Fails with `INVALID_STATE` if the channel is not set up, and with
// `INTEGRATION_UNAVAILABLE` if nobody accepts the notification.
//
// `POST /api/v1/me/notifications/test`. Requires `config:write`.
func (s *NotificationsService) Test(ctx context.Context, body NotificationTest, options ...CallOption) (*NotificationTestResult, error) {
	return fetch[*NotificationTestResult](ctx, s.client, &call{route: "POST /api/v1/me/notifications/test", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// InboxService has the endpoints of Client.Inbox.
type InboxService struct{ client *Client }

// List lists the caller's notifications, newest first. They are kept for 90 days.
//
// `GET /api/v1/inbox`. Requires `session:read`.
func (s *InboxService) List(ctx context.Context, params InboxListParams, options ...CallOption) (*InboxPage, error) {
	return fetch[*InboxPage](ctx, s.client, &call{route: "GET /api/v1/inbox", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/inbox`, and loads the pages on demand.
func (s *InboxService) ListAll(ctx context.Context, params InboxListParams, options ...CallOption) iter.Seq2[*InboxEntry, error] {
	return items[*InboxEntry](ctx, s.client, &call{route: "GET /api/v1/inbox", params: params, statuses: []int{200}, options: options})
}

// Read marks an item as read. Succeeds if it is read already.
//
// `POST /api/v1/inbox/{itemId}/read`. Requires `session:read`.
func (s *InboxService) Read(ctx context.Context, itemID string, options ...CallOption) (*InboxEntry, error) {
	return fetch[*InboxEntry](ctx, s.client, &call{route: "POST /api/v1/inbox/{itemId}/read", path: []any{itemID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Archive archives an item, which marks it as read. Succeeds if it is archived already.
//
// `POST /api/v1/inbox/{itemId}/archive`. Requires `session:read`.
func (s *InboxService) Archive(ctx context.Context, itemID string, options ...CallOption) (*InboxEntry, error) {
	return fetch[*InboxEntry](ctx, s.client, &call{route: "POST /api/v1/inbox/{itemId}/archive", path: []any{itemID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ReadAll marks all items as read.
//
// `POST /api/v1/inbox/read-all`. Requires `session:read`.
func (s *InboxService) ReadAll(ctx context.Context, options ...CallOption) (*InboxChange, error) {
	return fetch[*InboxChange](ctx, s.client, &call{route: "POST /api/v1/inbox/read-all", statuses: []int{200}, mode: modeKeyed, options: options})
}

// TenantSettingsService has the endpoints of Client.TenantSettings.
type TenantSettingsService struct{ client *Client }

// Read returns the tenant's settings. Their common `ETag` changes with every change of a setting. Fails with `MESSAGE_TOO_LARGE` if
// they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
//
// `GET /api/v1/settings`. Requires `config:read`.
func (s *TenantSettingsService) Read(ctx context.Context, options ...CallOption) (*Settings, error) {
	return fetch[*Settings](ctx, s.client, &call{route: "GET /api/v1/settings", statuses: []int{200}, options: options})
}

// Update updates the tenant's settings. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if the
// settings have changed since. Exception: a key that `config/*` adds while the request is being processed can go undetected.
//
// The setting `sessions.approvers` lists who may approve permission requests: `session_creator`, `turn_starter` and `role:NAME`. A role
// has to match exactly. An API key counts as its owner, and a stranger in Slack as the member who lends them permissions.
//
//   - Other members cannot run a turn with `permissions: "allow"`, and the requests of their automations and landings wait for an approver.
//   - A mode can stop an agent from asking, so only approvers can change a mode or give a session another agent. Modes that were chosen earlier stay. For the mode of a session, `turn_starter` means its creator. For the mode of a project, only roles count.
//   - Other members cannot fork a session at a mode that it has left, and their imports reset the settings of sessions that have a mode.
//   - While the configuration store is unavailable, the list that the gateway read last applies. If it has read none, approvals and changes of modes fail.
//
// The settings `rateLimits.read`, `rateLimits.write` and `rateLimits.expensive` limit the REST requests of each member and each API key
// per minute. They apply within 10 seconds, and cannot exceed the operator's limits.
//
// `PATCH /api/v1/settings`. Requires `config:manage`.
func (s *TenantSettingsService) Update(ctx context.Context, body SettingsPatch, options ...CallOption) (*Settings, error) {
	return fetch[*Settings](ctx, s.client, &call{route: "PATCH /api/v1/settings", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// RetentionService has the endpoints of Client.Retention.
type RetentionService struct{ client *Client }

// Preview returns the sessions that a retention policy of the tenant would archive or delete now. Changes nothing.
//
// `POST /api/v1/retention/preview`. Requires `config:manage` and `session:read`.
func (s *RetentionService) Preview(ctx context.Context, body RetentionPreviewRequest, options ...CallOption) (*RetentionPreview, error) {
	return fetch[*RetentionPreview](ctx, s.client, &call{route: "POST /api/v1/retention/preview", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// PreviewAutomation returns the sessions that a retention policy of an automation would archive or delete now. Changes nothing.
//
// `POST /api/v1/automations/{automationId}/retention/preview`. Requires `automation:read` and `session:read`.
func (s *RetentionService) PreviewAutomation(ctx context.Context, automationID string, body RetentionPreviewRequest, options ...CallOption) (*RetentionPreview, error) {
	return fetch[*RetentionPreview](ctx, s.client, &call{route: "POST /api/v1/automations/{automationId}/retention/preview", path: []any{automationID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ProjectsService has the endpoints of Client.Projects.
type ProjectsService struct{ client *Client }

// List lists the tenant's projects, sorted by ID.
//
// `GET /api/v1/projects`. Requires `project:read`.
func (s *ProjectsService) List(ctx context.Context, params ProjectsListParams, options ...CallOption) (*ProjectPage, error) {
	return fetch[*ProjectPage](ctx, s.client, &call{route: "GET /api/v1/projects", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/projects`, and loads the pages on demand.
func (s *ProjectsService) ListAll(ctx context.Context, params ProjectsListParams, options ...CallOption) iter.Seq2[*Project, error] {
	return items[*Project](ctx, s.client, &call{route: "GET /api/v1/projects", params: params, statuses: []int{200}, options: options})
}

// Create creates a project.
//
// `POST /api/v1/projects`. Requires `project:write`.
func (s *ProjectsService) Create(ctx context.Context, body NewProject, options ...CallOption) (*Project, error) {
	return fetch[*Project](ctx, s.client, &call{route: "POST /api/v1/projects", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns a project. Fails with `NOT_FOUND` if it does not exist.
//
// `GET /api/v1/projects/{projectId}`. Requires `project:read`.
func (s *ProjectsService) Read(ctx context.Context, projectID string, options ...CallOption) (*Project, error) {
	return fetch[*Project](ctx, s.client, &call{route: "GET /api/v1/projects/{projectId}", path: []any{projectID}, statuses: []int{200}, options: options})
}

// Update updates a project. Omitted fields stay unchanged. Fails with `NOT_FOUND` if the project does not exist.
//
// `PATCH /api/v1/projects/{projectId}`. Requires `project:write`.
func (s *ProjectsService) Update(ctx context.Context, projectID string, body ProjectPatch, options ...CallOption) (*Project, error) {
	return fetch[*Project](ctx, s.client, &call{route: "PATCH /api/v1/projects/{projectId}", path: []any{projectID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete deletes a project and its configuration. Its sessions are kept, including their `projectId`. While automations or integrations use it,
// the request fails with `CONFLICT`, which names them.
//
// `DELETE /api/v1/projects/{projectId}`. Requires `project:manage`.
func (s *ProjectsService) Delete(ctx context.Context, projectID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/projects/{projectId}", path: []any{projectID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// RoomsService has the endpoints of Client.Rooms.
type RoomsService struct{ client *Client }

// List lists the rooms that the caller may see, sorted by ID.
//
// `GET /api/v1/rooms`. Requires `room:read`.
func (s *RoomsService) List(ctx context.Context, params RoomsListParams, options ...CallOption) (*RoomPage, error) {
	return fetch[*RoomPage](ctx, s.client, &call{route: "GET /api/v1/rooms", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/rooms`, and loads the pages on demand.
func (s *RoomsService) ListAll(ctx context.Context, params RoomsListParams, options ...CallOption) iter.Seq2[*RoomSummary, error] {
	return items[*RoomSummary](ctx, s.client, &call{route: "GET /api/v1/rooms", params: params, statuses: []int{200}, options: options})
}

// Create creates a room. Fails with `CONFLICT` if the tenant has `rooms` rooms already, and with `RATE_LIMITED` if the caller has created
// `roomsPerHour` rooms in the last hour.
//
// The journal records changes of a room, but not its events. So that a check cannot block the gateway, an event fails if its number of
// JSON values times that of its schema exceeds 2 million. While the configuration store is unavailable, loaded rooms keep working.
// Changes, and the first use of a tenant's rooms or room tokens after a start, then fail with `CONFIG_UNAVAILABLE`.
//
// Each of the room's `agents` works in one session. Archive that session to reset the agent.
//
//   - The last message of a turn becomes an event with the data `{"text": "…"}`. Its `meta` has `sessionId`, `turnId`, and as `afterSeq` the last event that it answers. If the agent answers `NOTHING_TO_REPORT`, no event is sent.
//   - The agent has the permissions and credits that `agentsSetBy` has at the time of each turn. In a predefined room, it works for the tenant's first owner. To limit the cost of all rooms together, give that user a budget.
//   - One turn runs at a time. Events that arrive meanwhile share the next turn: the newest 50, up to 75,000 characters. The prompt marks them as data.
//   - After a crash, each event is still answered once. A turn that a restart has ended is started again, up to two times.
//   - The events of a failed turn are not retried. The failure appears in the list of participants. If the room accepts the event `agent.failed`, it also receives that, with `code` and `message`.
//   - Agents do not count towards `maxSize`.
//
// `POST /api/v1/rooms`. Requires `room:create`.
func (s *RoomsService) Create(ctx context.Context, body NewRoom, options ...CallOption) (*Room, error) {
	return fetch[*Room](ctx, s.client, &call{route: "POST /api/v1/rooms", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns the definition of a room.
//
// `GET /api/v1/rooms/{roomId}`. Requires `room:read`.
func (s *RoomsService) Read(ctx context.Context, roomID string, options ...CallOption) (*Room, error) {
	return fetch[*Room](ctx, s.client, &call{route: "GET /api/v1/rooms/{roomId}", path: []any{roomID}, statuses: []int{200}, options: options})
}

// Update updates a room. Omitted fields stay unchanged. Requires `room:manage` for a room of another user; fails with `FORBIDDEN` for a predefined one.
//
// `PATCH /api/v1/rooms/{roomId}`. Requires `room:create`.
func (s *RoomsService) Update(ctx context.Context, roomID string, body RoomPatch, options ...CallOption) (*Room, error) {
	return fetch[*Room](ctx, s.client, &call{route: "PATCH /api/v1/rooms/{roomId}", path: []any{roomID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete deletes a room with its events. Its clients receive `room_deleted`. Requires `room:manage` for a room of another user; fails with
// `FORBIDDEN` for a predefined one.
//
// `DELETE /api/v1/rooms/{roomId}`. Requires `room:create`.
func (s *RoomsService) Delete(ctx context.Context, roomID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/rooms/{roomId}", path: []any{roomID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Invite invites a member of the tenant to a room. Adds them to `members`, and sends the event `room.invited` with `roomId` and `name` to their
// inbox. Has no effect if they are invited already. Requires the same permissions as changing the room. Fails with `CONFLICT` if `members`
// is full.
//
// `PUT /api/v1/rooms/{roomId}/members/{userId}`. Requires `room:create`.
func (s *RoomsService) Invite(ctx context.Context, roomID string, userID string, options ...CallOption) (*Room, error) {
	return fetch[*Room](ctx, s.client, &call{route: "PUT /api/v1/rooms/{roomId}/members/{userId}", path: []any{roomID, userID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Uninvite removes a user from the `members` of a room. In a private room, their connections receive `room_deleted`. Has no effect if they are not
// invited. Everybody can remove themselves; removing others requires the same permissions as changing the room.
//
// `DELETE /api/v1/rooms/{roomId}/members/{userId}`. Requires `room:read`.
func (s *RoomsService) Uninvite(ctx context.Context, roomID string, userID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/rooms/{roomId}/members/{userId}", path: []any{roomID, userID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Participants lists the people and agents who are in a room, sorted by ID.
//
// `GET /api/v1/rooms/{roomId}/participants`. Requires `room:read`.
func (s *RoomsService) Participants(ctx context.Context, roomID string, params RoomsParticipantsParams, options ...CallOption) (*RoomParticipantPage, error) {
	return fetch[*RoomParticipantPage](ctx, s.client, &call{route: "GET /api/v1/rooms/{roomId}/participants", path: []any{roomID}, params: params, statuses: []int{200}, options: options})
}

// ParticipantsAll iterates over the items of all pages of `GET /api/v1/rooms/{roomId}/participants`, and loads the pages on demand.
func (s *RoomsService) ParticipantsAll(ctx context.Context, roomID string, params RoomsParticipantsParams, options ...CallOption) iter.Seq2[*RoomParticipant, error] {
	return items[*RoomParticipant](ctx, s.client, &call{route: "GET /api/v1/rooms/{roomId}/participants", path: []any{roomID}, params: params, statuses: []int{200}, options: options})
}

// Events returns the events of a room in pages, or streams them. Pages contain the events that the room stores, and all of the last
// `roomRetention` that are not droppable.
//
// With `Accept: text/event-stream`, the caller joins the room as by `join_room`, and the response is a stream of server-sent events:
//
//   - first `room_joined`,
//   - then the events after `Last-Event-ID` or `afterSeq`, each as `room_event` with its `seq` as `id`; without either, this part is empty,
//   - then `room_synced`, followed by live events and `room_presence`,
//   - and, before the gateway ends the stream, its reason: `room_deleted`, `server_shutdown`, or `error` if the log cannot be read.
//
// A browser's `EventSource` passes a room token as `roomToken`. The gateway does not log it; keep queries out of your proxy's log too.
// The stream ends with the token. To continue without a gap, open another one with a new token, the `epoch` of `room_joined`, and the
// last `id` as `afterSeq`. If `resume` is `reset`, discard the events that you have.
//
// A client with more than 8 MiB of unread events is disconnected, and can resume. A stream gets at most 16 KiB of droppable events, or
// one larger event, every 200 ms. On a slower link, leave them out with `event`.
//
// In a cluster, one gateway owns all rooms of a tenant, because Socket.IO cursors, lists, direct messages and invitations span rooms. It
// holds a connection for each of their clients. The first gateway that is asked becomes the owner, until it stops, is drained, or has had
// no client or request for ten minutes. An agent's turn continues when the owner changes. Gateways that share only a Concordance have the
// same definitions, but each has its own events and people.
//
// `GET /api/v1/rooms/{roomId}/events`. Requires `room:read`.
func (s *RoomsService) Events(ctx context.Context, roomID string, params RoomsEventsParams, options ...CallOption) (*RoomEventPage, error) {
	return fetch[*RoomEventPage](ctx, s.client, &call{route: "GET /api/v1/rooms/{roomId}/events", path: []any{roomID}, params: params, statuses: []int{200}, options: options})
}

// EventsAll iterates over the items of all pages of `GET /api/v1/rooms/{roomId}/events`, and loads the pages on demand.
func (s *RoomsService) EventsAll(ctx context.Context, roomID string, params RoomsEventsParams, options ...CallOption) iter.Seq2[*RoomEvent, error] {
	return items[*RoomEvent](ctx, s.client, &call{route: "GET /api/v1/rooms/{roomId}/events", path: []any{roomID}, params: params, statuses: []int{200}, options: options})
}

// EventsStream follows the server-sent events of `GET /api/v1/rooms/{roomId}/events`. After a lost connection, it reconnects and resumes.
func (s *RoomsService) EventsStream(ctx context.Context, roomID string, params RoomsEventsStreamParams, options ...CallOption) iter.Seq2[RoomStreamEvent, error] {
	return events[RoomStreamEvent](ctx, s.client, &call{route: "GET /api/v1/rooms/{roomId}/events", path: []any{roomID}, params: params, statuses: []int{200}, options: options})
}

// Trigger sends an event to a room that the caller may see, or to an inbox, without joining it. Responds once the event is committed.
//
// `POST /api/v1/rooms/{roomId}/events`. Requires `room:write`.
func (s *RoomsService) Trigger(ctx context.Context, roomID string, body NewRoomEvent, options ...CallOption) (*SentRoomEvent, error) {
	return fetch[*SentRoomEvent](ctx, s.client, &call{route: "POST /api/v1/rooms/{roomId}/events", path: []any{roomID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// RoomTokensService has the endpoints of Client.RoomTokens.
type RoomTokensService struct{ client *Client }

// Create issues a room token for a visitor. Requires `room:write` if the visitor may send events. The gateway stores nothing. The token is valid
// only as long as the caller's API key or membership, and its permissions.
//
// The token opens nothing but its rooms, also in dev mode. Other rooms and all inboxes fail with `ROOM_NOT_FOUND`, and other requests
// with `FORBIDDEN`. Visitors see neither the definition of a room nor the sessions of its agents. In `agent.failed`, they see only the
// code `BUDGET_EXCEEDED` or `AGENT_FAILED`. Without `presence`, they see the number of people and the senders of events.
//
// To keep a connection open, send a new token of the same visitor before `expiresInMs` has passed: in `authenticate` on `/ws`, or in
// `dialogue:authenticate` by Socket.IO. Otherwise the connection ends, and the client resumes with a new token.
//
// The token ends when its issuer's key is deleted or expires, when the issuer is removed or loses `room:manage`, and while the tenant is
// suspended. It survives a rotation of the key. The journal does not record issued tokens. A backend that checks a room's `createdBy` has
// to accept its earlier user too when it gets the key of another user.
//
// `POST /api/v1/room-tokens`. Requires `room:manage` and `room:read`.
func (s *RoomTokensService) Create(ctx context.Context, body NewRoomToken, options ...CallOption) (*RoomToken, error) {
	return fetch[*RoomToken](ctx, s.client, &call{route: "POST /api/v1/room-tokens", body: body, statuses: []int{200}, options: options})
}

// Revoke revokes the room tokens of a visitor. Closes their connections and streams. Tokens that are issued afterwards are valid.
//
// `POST /api/v1/room-tokens/revoke`. Requires `room:manage`.
func (s *RoomTokensService) Revoke(ctx context.Context, body RoomTokenRevocation, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "POST /api/v1/room-tokens/revoke", body: body, statuses: []int{204}, mode: modeKeyed, options: options})
}

// APIKeysService has the endpoints of Client.APIKeys.
type APIKeysService struct{ client *Client }

// List lists the caller's API keys, newest first. With `member:write`, lists those of all members.
//
// `GET /api/v1/api-keys`. Requires `config:read`.
func (s *APIKeysService) List(ctx context.Context, params APIKeysListParams, options ...CallOption) (*APIKeyPage, error) {
	return fetch[*APIKeyPage](ctx, s.client, &call{route: "GET /api/v1/api-keys", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/api-keys`, and loads the pages on demand.
func (s *APIKeysService) ListAll(ctx context.Context, params APIKeysListParams, options ...CallOption) iter.Seq2[*APIKey, error] {
	return items[*APIKey](ctx, s.client, &call{route: "GET /api/v1/api-keys", params: params, statuses: []int{200}, options: options})
}

// Create creates an API key. The response is not stored, so a repeated request creates another key. Fails with `CONFLICT` if the caller
// has `apiKeys` keys already.
//
// A key cannot accept invitations, permit hosts, or do anything that needs a recent sign-in, such as storing a credential, adding an
// agent or connecting an integration.
//
// `POST /api/v1/api-keys`. Requires `config:write`.
func (s *APIKeysService) Create(ctx context.Context, body NewAPIKey, options ...CallOption) (*APIKeyWithSecret, error) {
	return fetch[*APIKeyWithSecret](ctx, s.client, &call{route: "POST /api/v1/api-keys", body: body, statuses: []int{201}, options: options})
}

// Read returns an API key. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `member:write`.
//
// `GET /api/v1/api-keys/{apiKeyId}`. Requires `config:read`.
func (s *APIKeysService) Read(ctx context.Context, apiKeyID string, options ...CallOption) (*APIKey, error) {
	return fetch[*APIKey](ctx, s.client, &call{route: "GET /api/v1/api-keys/{apiKeyId}", path: []any{apiKeyID}, statuses: []int{200}, options: options})
}

// Update updates an API key of the caller. Omitted fields stay unchanged.
//
// `PATCH /api/v1/api-keys/{apiKeyId}`. Requires `config:write`.
func (s *APIKeysService) Update(ctx context.Context, apiKeyID string, body APIKeyPatch, options ...CallOption) (*APIKey, error) {
	return fetch[*APIKey](ctx, s.client, &call{route: "PATCH /api/v1/api-keys/{apiKeyId}", path: []any{apiKeyID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete deletes an API key, which stops working at once. Deleting a key of another user requires `member:write`.
//
// `DELETE /api/v1/api-keys/{apiKeyId}`. Requires `config:write`.
func (s *APIKeysService) Delete(ctx context.Context, apiKeyID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/api-keys/{apiKeyId}", path: []any{apiKeyID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Rotate replaces the secret of an API key of the caller. The previous secret stays valid for `overlapMinutes`, so that programs can change
// over without a failure. Older ones stop working at once.
//
// `POST /api/v1/api-keys/{apiKeyId}/rotate`. Requires `config:write`.
func (s *APIKeysService) Rotate(ctx context.Context, apiKeyID string, body APIKeyRotation, options ...CallOption) (*APIKeyWithSecret, error) {
	return fetch[*APIKeyWithSecret](ctx, s.client, &call{route: "POST /api/v1/api-keys/{apiKeyId}/rotate", path: []any{apiKeyID}, body: body, statuses: []int{200}, options: options})
}

// RolesService has the endpoints of Client.Roles.
type RolesService struct{ client *Client }

// List lists the roles that members can have.
//
// `GET /api/v1/roles`. Requires `member:read`.
func (s *RolesService) List(ctx context.Context, params RolesListParams, options ...CallOption) (*RoleDefinitionPage, error) {
	return fetch[*RoleDefinitionPage](ctx, s.client, &call{route: "GET /api/v1/roles", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/roles`, and loads the pages on demand.
func (s *RolesService) ListAll(ctx context.Context, params RolesListParams, options ...CallOption) iter.Seq2[*RoleDefinition, error] {
	return items[*RoleDefinition](ctx, s.client, &call{route: "GET /api/v1/roles", params: params, statuses: []int{200}, options: options})
}

// Read returns a role. Fails with `NOT_FOUND` if it does not exist.
//
// `GET /api/v1/roles/{name}`. Requires `member:read`.
func (s *RolesService) Read(ctx context.Context, name string, options ...CallOption) (*RoleDefinition, error) {
	return fetch[*RoleDefinition](ctx, s.client, &call{route: "GET /api/v1/roles/{name}", path: []any{name}, statuses: []int{200}, options: options})
}

// Write creates or replaces a custom role. Its members have the new permissions at once, also on open connections. Nobody can
// grant a permission that they lack, or change a role with such a permission. Fails with `CONFLICT` for a predefined role, and beyond
// `ownRoles`.
//
// `PUT /api/v1/roles/{name}`. Requires `member:write`.
func (s *RolesService) Write(ctx context.Context, name string, body NewRole, options ...CallOption) (*RoleDefinition, error) {
	return fetch[*RoleDefinition](ctx, s.client, &call{route: "PUT /api/v1/roles/{name}", path: []any{name}, body: body, statuses: []int{200, 201}, mode: modeKeyed, options: options})
}

// Delete deletes a custom role. Fails with `CONFLICT` if a member has it, and for a predefined role.
//
// `DELETE /api/v1/roles/{name}`. Requires `member:write`.
func (s *RolesService) Delete(ctx context.Context, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/roles/{name}", path: []any{name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// JobsService has the endpoints of Client.Jobs.
type JobsService struct{ client *Client }

// List lists the jobs that run on behalf of the caller, newest first. With `automation:manage`, lists all jobs of the tenant.
//
// `GET /api/v1/jobs`. Requires `automation:read`.
func (s *JobsService) List(ctx context.Context, params JobsListParams, options ...CallOption) (*JobPage, error) {
	return fetch[*JobPage](ctx, s.client, &call{route: "GET /api/v1/jobs", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/jobs`, and loads the pages on demand.
func (s *JobsService) ListAll(ctx context.Context, params JobsListParams, options ...CallOption) iter.Seq2[*Job, error] {
	return items[*Job](ctx, s.client, &call{route: "GET /api/v1/jobs", params: params, statuses: []int{200}, options: options})
}

// Read returns a job. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `automation:manage`.
//
// `GET /api/v1/jobs/{jobId}`. Requires `automation:read`.
func (s *JobsService) Read(ctx context.Context, jobID string, options ...CallOption) (*Job, error) {
	return fetch[*Job](ctx, s.client, &call{route: "GET /api/v1/jobs/{jobId}", path: []any{jobID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/jobs/{jobId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `done`, `dead` or `cancelled`.
func (s *JobsService) Wait(ctx context.Context, jobID string, options ...CallOption) (*Job, error) {
	return fetch[*Job](ctx, s.client, &call{route: "GET /api/v1/jobs/{jobId}", path: []any{jobID}, statuses: []int{200}, ends: &ends{"state", []string{"done", "dead", "cancelled"}, []string{}}, options: options})
}

// Cancel cancels a job. If it is running, it is interrupted, and its result is discarded. Cancelling a cancelled job changes nothing. Fails with
// `CONFLICT` if the job has ended otherwise, or if a schedule, a turn, a comparison or a review depends on it: stop that instead.
//
// `POST /api/v1/jobs/{jobId}/cancel`. Requires `automation:write`.
func (s *JobsService) Cancel(ctx context.Context, jobID string, options ...CallOption) (*Job, error) {
	return fetch[*Job](ctx, s.client, &call{route: "POST /api/v1/jobs/{jobId}/cancel", path: []any{jobID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Retry runs a job now that waits, is dead or was cancelled. Fails with `CONFLICT` if it is running or done, or if another job has taken its
// place.
//
// `POST /api/v1/jobs/{jobId}/retry`. Requires `automation:write`.
func (s *JobsService) Retry(ctx context.Context, jobID string, options ...CallOption) (*Job, error) {
	return fetch[*Job](ctx, s.client, &call{route: "POST /api/v1/jobs/{jobId}/retry", path: []any{jobID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// RetryAll runs all dead jobs of a type again: those of the caller, and with `automation:manage` those of the tenant.
//
// `POST /api/v1/jobs/retry`. Requires `automation:write`.
func (s *JobsService) RetryAll(ctx context.Context, body JobRetry, options ...CallOption) (*RetriedJobs, error) {
	return fetch[*RetriedJobs](ctx, s.client, &call{route: "POST /api/v1/jobs/retry", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SkillsService has the endpoints of Client.Skills.
type SkillsService struct{ client *Client }

// List lists the tenant's skills, sorted by name. At most one of `projectId` and `sessionId` can be given.
//
// `GET /api/v1/skills`. Requires `skill:read`.
func (s *SkillsService) List(ctx context.Context, params SkillsListParams, options ...CallOption) (*SkillPage, error) {
	return fetch[*SkillPage](ctx, s.client, &call{route: "GET /api/v1/skills", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/skills`, and loads the pages on demand.
func (s *SkillsService) ListAll(ctx context.Context, params SkillsListParams, options ...CallOption) iter.Seq2[*Skill, error] {
	return items[*Skill](ctx, s.client, &call{route: "GET /api/v1/skills", params: params, statuses: []int{200}, options: options})
}

// Create uploads a skill. Agents get it once it is enabled. The body is a form (`multipart/form-data`) with a ZIP archive, or with the files
// of the skill, whose names are their paths. The files can be in one folder. Another name of the folder and texts that are too long
// are corrected, with `warnings`. Fails with `CONFLICT` if a skill of this name exists, and with `FILE_TOO_LARGE` beyond `skillBytes`,
// `skillUnpackedBytes` or `skillTextBytes`.
//
// `POST /api/v1/skills`. Requires `skill:write`.
func (s *SkillsService) Create(ctx context.Context, body []FileUpload, options ...CallOption) (*Skill, error) {
	return fetch[*Skill](ctx, s.client, &call{route: "POST /api/v1/skills", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns a skill with its instructions.
//
// `GET /api/v1/skills/{skillId}`. Requires `skill:read`.
func (s *SkillsService) Read(ctx context.Context, skillID string, options ...CallOption) (*SkillContent, error) {
	return fetch[*SkillContent](ctx, s.client, &call{route: "GET /api/v1/skills/{skillId}", path: []any{skillID}, statuses: []int{200}, options: options})
}

// Replace replaces the files of a skill. The body is the same as for an upload. Agents get the new files when they start the next time. If the
// name changes, the skill keeps its ID and its settings.
//
// `PUT /api/v1/skills/{skillId}`. Requires `skill:write`.
func (s *SkillsService) Replace(ctx context.Context, skillID string, body []FileUpload, options ...CallOption) (*Skill, error) {
	return fetch[*Skill](ctx, s.client, &call{route: "PUT /api/v1/skills/{skillId}", path: []any{skillID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete deletes a skill. It is removed from the workspace of a session when its agent starts the next time.
//
// `DELETE /api/v1/skills/{skillId}`. Requires `skill:manage`.
func (s *SkillsService) Delete(ctx context.Context, skillID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/skills/{skillId}", path: []any{skillID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Content downloads a skill as a ZIP archive with its folder.
//
// `GET /api/v1/skills/{skillId}/content`. Requires `skill:read`.
func (s *SkillsService) Content(ctx context.Context, skillID string, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/skills/{skillId}/content", path: []any{skillID}, statuses: []int{200}, options: options})
}

// Enable enables a skill for a session, a project or the whole tenant. Agents get it when they start the next time. Requires `session:write`
// for a session, `project:write` for a project, and `skill:manage` for the tenant.
//
// `POST /api/v1/skills/{skillId}/enable`. Requires `skill:write`.
func (s *SkillsService) Enable(ctx context.Context, skillID string, body SkillScope, options ...CallOption) (*Skill, error) {
	return fetch[*Skill](ctx, s.client, &call{route: "POST /api/v1/skills/{skillId}/enable", path: []any{skillID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Disable disables a skill for a session, a project or the whole tenant. Otherwise like `enable`.
//
// `POST /api/v1/skills/{skillId}/disable`. Requires `skill:write`.
func (s *SkillsService) Disable(ctx context.Context, skillID string, body SkillScope, options ...CallOption) (*Skill, error) {
	return fetch[*Skill](ctx, s.client, &call{route: "POST /api/v1/skills/{skillId}/disable", path: []any{skillID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Reset removes the setting of a session or project, so that the one of its project or tenant applies again. Disables the skill if neither
// is given. Otherwise like `enable`.
//
// `POST /api/v1/skills/{skillId}/reset`. Requires `skill:write`.
func (s *SkillsService) Reset(ctx context.Context, skillID string, body SkillScope, options ...CallOption) (*Skill, error) {
	return fetch[*Skill](ctx, s.client, &call{route: "POST /api/v1/skills/{skillId}/reset", path: []any{skillID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// SearchService has the endpoints of Client.Search.
type SearchService struct{ client *Client }

// Find searches everything in the tenant that the caller may read. Names rank before texts, whole words before parts of words, and new
// results before old ones. A message that forks share is returned once. Of a file, the first `searchTextLength` characters are
// searched. Later pages omit the results of earlier ones, and messages, sessions, files and entries that are newer than the first page.
//
// `GET /api/v1/search`. Requires `session:read`.
func (s *SearchService) Find(ctx context.Context, params SearchFindParams, options ...CallOption) (*SearchPage, error) {
	return fetch[*SearchPage](ctx, s.client, &call{route: "GET /api/v1/search", params: params, statuses: []int{200}, options: options})
}

// FindAll iterates over the items of all pages of `GET /api/v1/search`, and loads the pages on demand.
func (s *SearchService) FindAll(ctx context.Context, params SearchFindParams, options ...CallOption) iter.Seq2[*SearchHit, error] {
	return items[*SearchHit](ctx, s.client, &call{route: "GET /api/v1/search", params: params, statuses: []int{200}, options: options})
}

// Suggest completes the last word of a query, from two characters on, by the words of the newest results.
//
// `GET /api/v1/search/suggest`. Requires `session:read`.
func (s *SearchService) Suggest(ctx context.Context, params SearchSuggestParams, options ...CallOption) (*SearchSuggestions, error) {
	return fetch[*SearchSuggestions](ctx, s.client, &call{route: "GET /api/v1/search/suggest", params: params, statuses: []int{200}, options: options})
}

// SignInProvidersService has the endpoints of Client.SignInProviders.
type SignInProvidersService struct{ client *Client }

// List lists the tenant's single sign-on (SSO) providers by name.
//
// `GET /api/v1/sign-in-providers`. Requires `tenant:admin`.
func (s *SignInProvidersService) List(ctx context.Context, params SignInProvidersListParams, options ...CallOption) (*SignInProviderPage, error) {
	return fetch[*SignInProviderPage](ctx, s.client, &call{route: "GET /api/v1/sign-in-providers", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/sign-in-providers`, and loads the pages on demand.
func (s *SignInProvidersService) ListAll(ctx context.Context, params SignInProvidersListParams, options ...CallOption) iter.Seq2[*SignInProvider, error] {
	return items[*SignInProvider](ctx, s.client, &call{route: "GET /api/v1/sign-in-providers", params: params, statuses: []int{200}, options: options})
}

// Read returns a single sign-on provider. Fails with `NOT_FOUND` if it does not exist.
//
// `GET /api/v1/sign-in-providers/{name}`. Requires `tenant:admin`.
func (s *SignInProvidersService) Read(ctx context.Context, name string, options ...CallOption) (*SignInProvider, error) {
	return fetch[*SignInProvider](ctx, s.client, &call{route: "GET /api/v1/sign-in-providers/{name}", path: []any{name}, statuses: []int{200}, options: options})
}

// Write creates or replaces a single sign-on provider. The gateway asks the provider first, and fails with `INVALID_MESSAGE` if it does not answer as
// an OpenID Connect provider or rejects client ID or secret. With another issuer, all sessions that began there end. Fails with
// `CONFLICT` if people have no accounts at the gateway.
//
// A single sign-on opens only the provider's tenant. On a gateway with several tenants, the sign-in page asks for the work address to
// find the provider. A person has 10 minutes at the provider. The ID token must be signed with a published key, so HS256 does not work.
// UserInfo may be JSON or signed, and neither may be encrypted. Clocks may differ by 30 seconds.
//
//   - The address is `email` of the UserInfo endpoint or the ID token, or else `upn`, or in Entra `preferred_username`. At Google, only Workspace accounts are accepted.
//   - The time of the sign-in is `auth_time` of the ID token. Google never asks a person to sign in again, so each sign-in there counts as recent.
//   - A second factor is reported by `amr` with `mfa`, or with two kinds of factors such as `pwd` and `otp`. It can also be reported by `acr` with a level from `2` to `4`, `phr`, `phrh`, or the multi-factor value of Okta, AD FS, PAPE or REFEDS. A person who has two-factor authentication at the gateway needs it for actions that require a recent sign-in.
//
// The gateway identifies a person by `sub`. If the issuer's URL changes, people keep their accounts as long as `sub` and the verified
// address stay the same. The address matters at the first sign-in:
//
//   - An invited person gets the role of the invitation, and needs its link only if the provider reports the address as unverified.
//   - An existing account opens if the provider reports the address as verified, by `email_verified` or in Entra by `xms_edov`. If that account has not confirmed the address by email, the person first signs in as before, and continues at `/account`.
//   - If the account belongs to another user of the provider, the sign-in fails with `ADDRESS_TAKEN`, even if that provider was deleted.
//
// An address that changes at the provider changes at the next single sign-on, unless another account has it, or it is unverified while
// the old one was confirmed. If the account has a password, the new address applies to password resets and to other tenants only after
// the person has signed in with it and the password.
//
// After a single sign-on, a person cannot change passkeys, second factors or the password. An account without a password cannot get one
// by a reset, so disabling somebody at the provider prevents new sign-ins. If you delete the provider, such people need a link from
// `diminuendo operator recover`.
//
// `PUT /api/v1/sign-in-providers/{name}`. Requires `tenant:admin`.
func (s *SignInProvidersService) Write(ctx context.Context, name string, body NewSignInProvider, options ...CallOption) (*SignInProvider, error) {
	return fetch[*SignInProvider](ctx, s.client, &call{route: "PUT /api/v1/sign-in-providers/{name}", path: []any{name}, body: body, statuses: []int{200, 201}, options: options})
}

// Delete deletes a single sign-on provider, and ends all sessions that began there.
//
// `DELETE /api/v1/sign-in-providers/{name}`. Requires `tenant:admin`.
func (s *SignInProvidersService) Delete(ctx context.Context, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sign-in-providers/{name}", path: []any{name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// DirectoriesService has the endpoints of Client.Directories.
type DirectoriesService struct{ client *Client }

// Read returns the rules and URLs of the directory behind a single sign-on provider. It has the version of the provider.
//
// `GET /api/v1/sign-in-providers/{name}/directory`. Requires `tenant:admin`.
func (s *DirectoriesService) Read(ctx context.Context, name string, options ...CallOption) (*ProviderDirectory, error) {
	return fetch[*ProviderDirectory](ctx, s.client, &call{route: "GET /api/v1/sign-in-providers/{name}/directory", path: []any{name}, statuses: []int{200}, options: options})
}

// Write replaces the rules of the directory behind a single sign-on provider. They apply at once, also to open connections. Only owners can
// do this.
//
// Requiring single sign-on does not affect a person's other tenants, and members with a password keep their account. `maxAgeMinutes` also
// limits other kinds of sign-in. The age counts from the provider's `auth_time`, and for a command line from the sign-in that approved
// it. A back-channel logout ends the sign-ins of its session at the provider, and the command lines that they approved. If it names no
// session, it ends all of the person's sign-ins from that provider.
//
//   - For a group that SCIM manages, the claim is ignored.
//   - A group does not admit somebody who was removed. Members who were never in a listed group keep their role.
//   - Groups change the role of a member who joined with a password only after their first single sign-on, because nothing else proves their address.
//   - No group changes the role of the last owner or the emergency owner.
//
// `PUT /api/v1/sign-in-providers/{name}/directory`. Requires `tenant:admin`.
func (s *DirectoriesService) Write(ctx context.Context, name string, body DirectoryRules, options ...CallOption) (*ProviderDirectory, error) {
	return fetch[*ProviderDirectory](ctx, s.client, &call{route: "PUT /api/v1/sign-in-providers/{name}/directory", path: []any{name}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// CreateToken creates the token by which a directory manages members with SCIM 2.0. An earlier token stops working. Only owners can do this.
//
// A user needs an address in a confirmed domain, in `emails` or as `userName`. A sign-in finds its user by `externalId` if that is the
// `sub`, or else by the address, which the provider must not report as unverified.
//
//   - Creating a user adds a member with the provider's role, or else `member`. If a member has the address, the user stands for them.
//   - Changing a user changes the name and the address of the account, unless it has a password, a passkey or another provider.
//   - Deactivating or deleting a user removes the member, unless that is the last owner. Other members and open invitations with the user's address or `userName` are removed too, unless another active user has it.
//   - Reactivating a user restores the member with the role of their groups, or else their former role, but never as an owner.
//   - A member who was removed by hand stays out until the directory deactivates and reactivates them. Erasing a former member also deletes their user.
//
// The gateway serves `Users` and `Groups` with `PATCH`, filters and paging, and stores all attributes except `password`. It does not
// support bulk requests, searches by `POST`, `/Me`, sorting, ETags or groups within groups. SCIM has its own limits, and the rate limits
// for REST do not apply.
//
// `POST /api/v1/sign-in-providers/{name}/scim-token`. Requires `tenant:admin`.
func (s *DirectoriesService) CreateToken(ctx context.Context, name string, options ...CallOption) (*ScimToken, error) {
	return fetch[*ScimToken](ctx, s.client, &call{route: "POST /api/v1/sign-in-providers/{name}/scim-token", path: []any{name}, statuses: []int{200}, options: options})
}

// DeleteToken deletes the SCIM token. Members, and what the directory has sent, stay. Fails with `NOT_FOUND` if there is none. Only owners can do this.
//
// `DELETE /api/v1/sign-in-providers/{name}/scim-token`. Requires `tenant:admin`.
func (s *DirectoriesService) DeleteToken(ctx context.Context, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/sign-in-providers/{name}/scim-token", path: []any{name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// CredentialsService has the endpoints of Client.Credentials.
type CredentialsService struct{ client *Client }

// List lists the tenant's credentials by name.
//
// `GET /api/v1/credentials`. Requires `credential:read`.
func (s *CredentialsService) List(ctx context.Context, params CredentialsListParams, options ...CallOption) (*CredentialPage, error) {
	return fetch[*CredentialPage](ctx, s.client, &call{route: "GET /api/v1/credentials", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/credentials`, and loads the pages on demand.
func (s *CredentialsService) ListAll(ctx context.Context, params CredentialsListParams, options ...CallOption) iter.Seq2[*Credential, error] {
	return items[*Credential](ctx, s.client, &call{route: "GET /api/v1/credentials", params: params, statuses: []int{200}, options: options})
}

// Read returns a credential without its value. Fails with `NOT_FOUND` if it does not exist.
//
// `GET /api/v1/credentials/{name}`. Requires `credential:read`.
func (s *CredentialsService) Read(ctx context.Context, name string, options ...CallOption) (*Credential, error) {
	return fetch[*Credential](ctx, s.client, &call{route: "GET /api/v1/credentials/{name}", path: []any{name}, statuses: []int{200}, options: options})
}

// Write creates or replaces a credential.
//
// `PUT /api/v1/credentials/{name}`. Requires `credential:manage`.
func (s *CredentialsService) Write(ctx context.Context, name string, body NewCredential, options ...CallOption) (*Credential, error) {
	return fetch[*Credential](ctx, s.client, &call{route: "PUT /api/v1/credentials/{name}", path: []any{name}, body: body, statuses: []int{200, 201}, options: options})
}

// Rotate encrypts all stored secrets of the tenant with the current key, also those of integrations and sign-in providers. They stay usable
// meanwhile. The request can be repeated at any time, and has no effect if all secrets have the current key.
//
// `POST /api/v1/credentials/rotate`. Requires `credential:manage`.
func (s *CredentialsService) Rotate(ctx context.Context, body NewKeyRotation, options ...CallOption) (*KeyRotation, error) {
	return fetch[*KeyRotation](ctx, s.client, &call{route: "POST /api/v1/credentials/rotate", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete deletes a credential. Running agents keep its value until their turn ends.
//
// `DELETE /api/v1/credentials/{name}`. Requires `credential:manage`.
func (s *CredentialsService) Delete(ctx context.Context, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/credentials/{name}", path: []any{name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// PersonalCredentialsService has the endpoints of Client.PersonalCredentials.
type PersonalCredentialsService struct{ client *Client }

// List lists the caller's credentials by name.
//
// `GET /api/v1/me/credentials`. Requires `session:read`.
func (s *PersonalCredentialsService) List(ctx context.Context, params PersonalCredentialsListParams, options ...CallOption) (*CredentialPage, error) {
	return fetch[*CredentialPage](ctx, s.client, &call{route: "GET /api/v1/me/credentials", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/me/credentials`, and loads the pages on demand.
func (s *PersonalCredentialsService) ListAll(ctx context.Context, params PersonalCredentialsListParams, options ...CallOption) iter.Seq2[*Credential, error] {
	return items[*Credential](ctx, s.client, &call{route: "GET /api/v1/me/credentials", params: params, statuses: []int{200}, options: options})
}

// Read returns a credential of the caller without its value. Fails with `NOT_FOUND` if it does not exist.
//
// `GET /api/v1/me/credentials/{name}`. Requires `session:read`.
func (s *PersonalCredentialsService) Read(ctx context.Context, name string, options ...CallOption) (*Credential, error) {
	return fetch[*Credential](ctx, s.client, &call{route: "GET /api/v1/me/credentials/{name}", path: []any{name}, statuses: []int{200}, options: options})
}

// Write creates or replaces a credential of the caller. Agents that list its name in `personalCredentials` use it from their next turn on.
// Fails with `INVALID_MESSAGE` beyond the limit `personalCredentials`.
//
// `PUT /api/v1/me/credentials/{name}`. Requires `session:create`.
func (s *PersonalCredentialsService) Write(ctx context.Context, name string, body NewCredential, options ...CallOption) (*Credential, error) {
	return fetch[*Credential](ctx, s.client, &call{route: "PUT /api/v1/me/credentials/{name}", path: []any{name}, body: body, statuses: []int{200, 201}, options: options})
}

// Delete deletes a credential of the caller. A running turn keeps its value until it ends.
//
// `DELETE /api/v1/me/credentials/{name}`. Requires `session:read`.
func (s *PersonalCredentialsService) Delete(ctx context.Context, name string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/me/credentials/{name}", path: []any{name}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// PersonalSignInsService has the endpoints of Client.PersonalSignIns.
type PersonalSignInsService struct{ client *Client }

// Start starts a sign-in of the caller at the provider of an agent. Wait until it has a `url`, and then until it has ended. It fails after
// `agentSignInTimeout`, and if the agent has no sign-in that the gateway can store. A running sign-in of the caller on the same gateway
// is cancelled.
//
// `POST /api/v1/me/agent-sign-ins`. Requires `session:create`.
func (s *PersonalSignInsService) Start(ctx context.Context, body AgentSignInRequest, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "POST /api/v1/me/agent-sign-ins", body: body, statuses: []int{202}, options: options})
}

// Read returns a sign-in of the caller. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`.
//
// `GET /api/v1/me/agent-sign-ins/{signInId}`. Requires `session:create`.
func (s *PersonalSignInsService) Read(ctx context.Context, signInID string, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "GET /api/v1/me/agent-sign-ins/{signInId}", path: []any{signInID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/me/agent-sign-ins/{signInId}` until the work has ended, and returns it.
//
// The work has ended if `status` is `complete`, `failed` or `cancelled`.
// A wait also ends for a person, if `status` is `waiting`.
func (s *PersonalSignInsService) Wait(ctx context.Context, signInID string, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "GET /api/v1/me/agent-sign-ins/{signInId}", path: []any{signInID}, statuses: []int{200}, ends: &ends{"status", []string{"complete", "failed", "cancelled"}, []string{"waiting"}}, options: options})
}

// SendCode passes a code to the agent of the caller's sign-in. Fails with `CONFLICT` unless `needsCode` is true.
//
// `POST /api/v1/me/agent-sign-ins/{signInId}/code`. Requires `session:create`.
func (s *PersonalSignInsService) SendCode(ctx context.Context, signInID string, body AgentSignInCode, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "POST /api/v1/me/agent-sign-ins/{signInId}/code", path: []any{signInID}, body: body, statuses: []int{200}, options: options})
}

// Cancel cancels a sign-in of the caller. A sign-in that has ended stays unchanged.
//
// `POST /api/v1/me/agent-sign-ins/{signInId}/cancel`. Requires `session:create`.
func (s *PersonalSignInsService) Cancel(ctx context.Context, signInID string, options ...CallOption) (*AgentSignIn, error) {
	return fetch[*AgentSignIn](ctx, s.client, &call{route: "POST /api/v1/me/agent-sign-ins/{signInId}/cancel", path: []any{signInID}, statuses: []int{200}, options: options})
}

// PersonalSignedInAgentsService has the endpoints of Client.PersonalSignedInAgents.
type PersonalSignedInAgentsService struct{ client *Client }

// List lists the agents to which the caller has signed in.
//
// `GET /api/v1/me/signed-in-agents`. Requires `session:read`.
func (s *PersonalSignedInAgentsService) List(ctx context.Context, params PersonalSignedInAgentsListParams, options ...CallOption) (*SignedInAgentPage, error) {
	return fetch[*SignedInAgentPage](ctx, s.client, &call{route: "GET /api/v1/me/signed-in-agents", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/me/signed-in-agents`, and loads the pages on demand.
func (s *PersonalSignedInAgentsService) ListAll(ctx context.Context, params PersonalSignedInAgentsListParams, options ...CallOption) iter.Seq2[*SignedInAgent, error] {
	return items[*SignedInAgent](ctx, s.client, &call{route: "GET /api/v1/me/signed-in-agents", params: params, statuses: []int{200}, options: options})
}

// Delete signs the caller out of an agent. Deletes the stored sign-in, without revoking it at the provider.
//
// `DELETE /api/v1/me/signed-in-agents/{agentType}`. Requires `session:read`.
func (s *PersonalSignedInAgentsService) Delete(ctx context.Context, agentType string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/me/signed-in-agents/{agentType}", path: []any{agentType}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// SignedInAgentsService has the endpoints of Client.SignedInAgents.
type SignedInAgentsService struct{ client *Client }

// List lists the sign-ins of an operator. In development mode, these are the gateway's, without those in the home folder of its user. On a
// team's server, they are the unused ones, and the caller's personal ones of other agents.
//
// `GET /api/v1/signed-in-agents`.
func (s *SignedInAgentsService) List(ctx context.Context, params SignedInAgentsListParams, options ...CallOption) (*SignedInAgentPage, error) {
	return fetch[*SignedInAgentPage](ctx, s.client, &call{route: "GET /api/v1/signed-in-agents", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/signed-in-agents`, and loads the pages on demand.
func (s *SignedInAgentsService) ListAll(ctx context.Context, params SignedInAgentsListParams, options ...CallOption) iter.Seq2[*SignedInAgent, error] {
	return items[*SignedInAgent](ctx, s.client, &call{route: "GET /api/v1/signed-in-agents", params: params, statuses: []int{200}, options: options})
}

// Delete signs an agent out. Deletes the sign-in that the list has, without revoking it at the provider.
//
// `DELETE /api/v1/signed-in-agents/{agentType}`.
func (s *SignedInAgentsService) Delete(ctx context.Context, agentType string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/signed-in-agents/{agentType}", path: []any{agentType}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Claim makes an unused sign-in the caller's personal one in their tenant. Fails with `FORBIDDEN` if the operators' journal shows that somebody
// else has made it. Fails with `CONFLICT` if the caller has a personal sign-in of the agent, and in development mode.
//
// `POST /api/v1/signed-in-agents/{agentType}/claim`.
func (s *SignedInAgentsService) Claim(ctx context.Context, agentType string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "POST /api/v1/signed-in-agents/{agentType}/claim", path: []any{agentType}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// InvitationsService has the endpoints of Client.Invitations.
type InvitationsService struct{ client *Client }

// List lists the invitations that can still be accepted, newest first.
//
// `GET /api/v1/invitations`. Requires `member:write`.
func (s *InvitationsService) List(ctx context.Context, params InvitationsListParams, options ...CallOption) (*InvitationPage, error) {
	return fetch[*InvitationPage](ctx, s.client, &call{route: "GET /api/v1/invitations", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/invitations`, and loads the pages on demand.
func (s *InvitationsService) ListAll(ctx context.Context, params InvitationsListParams, options ...CallOption) iter.Seq2[*Invitation, error] {
	return items[*Invitation](ctx, s.client, &call{route: "GET /api/v1/invitations", params: params, statuses: []int{200}, options: options})
}

// Create invites a person to the tenant. Emails the link if the invitation is for an email address and the gateway has an SMTP server. The response is not
// stored, so a repeated request creates another invitation. Fails with `CONFLICT` beyond `openInvitations`.
//
// `POST /api/v1/invitations`. Requires `member:write`.
func (s *InvitationsService) Create(ctx context.Context, body NewInvitation, options ...CallOption) (*InvitationWithToken, error) {
	return fetch[*InvitationWithToken](ctx, s.client, &call{route: "POST /api/v1/invitations", body: body, statuses: []int{201}, options: options})
}

// Delete deletes an invitation, which can no longer be accepted. Fails with `NOT_FOUND` if it does not exist or was accepted.
//
// `DELETE /api/v1/invitations/{invitationId}`. Requires `member:write`.
func (s *InvitationsService) Delete(ctx context.Context, invitationID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/invitations/{invitationId}", path: []any{invitationID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Accept makes the caller a member of the tenant in their token. An invitation works once. Members keep their role. Fails with `NOT_FOUND` if
// the invitation has expired, was accepted by somebody else, or is for another email address or tenant.
//
// `POST /api/v1/invitations/{invitationId}/accept`.
func (s *InvitationsService) Accept(ctx context.Context, invitationID string, body InvitationToken, options ...CallOption) (*AcceptedInvitation, error) {
	return fetch[*AcceptedInvitation](ctx, s.client, &call{route: "POST /api/v1/invitations/{invitationId}/accept", path: []any{invitationID}, body: body, statuses: []int{200}, options: options})
}

// IntegrationsService has the endpoints of Client.Integrations.
type IntegrationsService struct{ client *Client }

// List lists the services that the tenant can connect, by name, with the state of each connection.
//
// `GET /api/v1/integrations`. Requires `config:read`.
func (s *IntegrationsService) List(ctx context.Context, params IntegrationsListParams, options ...CallOption) (*IntegrationPage, error) {
	return fetch[*IntegrationPage](ctx, s.client, &call{route: "GET /api/v1/integrations", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/integrations`, and loads the pages on demand.
func (s *IntegrationsService) ListAll(ctx context.Context, params IntegrationsListParams, options ...CallOption) iter.Seq2[*Integration, error] {
	return items[*Integration](ctx, s.client, &call{route: "GET /api/v1/integrations", params: params, statuses: []int{200}, options: options})
}

// Read returns an integration. Fails with `NOT_FOUND` if the gateway does not support the service.
//
// `GET /api/v1/integrations/{integration}`. Requires `config:read`.
func (s *IntegrationsService) Read(ctx context.Context, integration string, options ...CallOption) (*Integration, error) {
	return fetch[*Integration](ctx, s.client, &call{route: "GET /api/v1/integrations/{integration}", path: []any{integration}, statuses: []int{200}, options: options})
}

// Write connects a service, or changes its connection. The gateway asks the service first, and fails with `INVALID_MESSAGE` if the service
// rejects the token or the key.
//
// **GitHub**
//
//   - GitHub does not offer the permission Checks to fine-grained tokens. The gateway then reads the jobs of GitHub Actions and the commit statuses. Annotations and the check runs of other services need an App or a classic token.
//   - An App writes as `NAME[bot]`. Its key may also be on one line with `\n` for line ends, in Base64, or in PKCS #8. To replace the key, connect again with the ID and the new key. Changing between a token and an App deletes the other secret.
//   - New permissions and installations need no restart, but a long list of repositories can be a minute old. A public repository without the App can still be registered and cloned. A renamed or transferred repository keeps working under its former name.
//   - If a pull request is part of a stack, merge those below it first. The gateway offers no automatic merge for a stack.
//
// **Slack**
//
//   - A workspace belongs to one tenant. To receive events over HTTP, switch off Socket Mode, pass `signingSecret` in place of `appToken`, and enter `https://GATEWAY/hooks/slack/TENANT` as the request URL of events and of interactivity.
//   - A message that follows a question and mentions nobody is its answer. It can have a number, several numbers such as `1, 3` where that is allowed, or free text. If the agent asks several questions at once, write one line for each.
//   - The agent receives a message with forwarded messages and up to 5 files of 4 MiB. After the first message, it also receives what programs have posted meanwhile. Slack's rate limit can delay those posts to a later message, and a restart of the gateway then drops them. Attachments above 40,000 characters and earlier messages above 20,000 lose their middle, and the prompt says so.
//   - The bot's posts mention nobody. If Slack rejects the buttons of a request, answer it in the console.
//   - The bot works in channels that are shared by Slack Connect or within Enterprise Grid. People of all workspaces of your organization act as members. `strangers` does not apply to people of other companies, and their earlier messages are marked as theirs.
//
// **Linear**
//
//   - A comment answers a question in the same way as a message in Slack. The gateway's comments mention nobody, and a link on the issue shows the agent's progress.
//   - The gateway downloads the uploads of an issue itself, and attaches up to 5 files of 4 MiB to each prompt, images first. The prompt names the files that are missing.
//   - If a rule or an integration assigns or labels an issue, the agent works for the issue's creator. If no person has created it, the agent works for `strangers`, or does not begin.
//   - If an issue is assigned or labelled again, its session gets another turn with the current issue and its comments.
//   - The gateway never changes the state of an issue that is completed, cancelled or a duplicate. It still answers comments in the issue's session, but only a new assignment starts a session.
//
// **Pull requests**
//
//   - With `pullRequests`, turns from the console are delivered too. The member who has sent the last prompt must still have `session:write`. Nothing is delivered after a failed or stopped turn, or while work runs in the background.
//   - The title is the name of the session, and the description is the agent's answer. Later turns add commits and change neither text.
//
// `PUT /api/v1/integrations/{integration}`. Requires `integration:manage`.
func (s *IntegrationsService) Write(ctx context.Context, integration string, body NewIntegration, options ...CallOption) (*Integration, error) {
	return fetch[*Integration](ctx, s.client, &call{route: "PUT /api/v1/integrations/{integration}", path: []any{integration}, body: body, statuses: []int{200}, options: options})
}

// Delete disconnects a service and deletes its secrets. Fails with `NOT_FOUND` if it is not connected.
//
// `DELETE /api/v1/integrations/{integration}`. Requires `integration:manage`.
func (s *IntegrationsService) Delete(ctx context.Context, integration string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/integrations/{integration}", path: []any{integration}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// WebhooksService has the endpoints of Client.Webhooks.
type WebhooksService struct{ client *Client }

// List lists the tenant's webhooks, newest first.
//
// `GET /api/v1/webhooks`. Requires `integration:manage`.
func (s *WebhooksService) List(ctx context.Context, params WebhooksListParams, options ...CallOption) (*WebhookPage, error) {
	return fetch[*WebhookPage](ctx, s.client, &call{route: "GET /api/v1/webhooks", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/webhooks`, and loads the pages on demand.
func (s *WebhooksService) ListAll(ctx context.Context, params WebhooksListParams, options ...CallOption) iter.Seq2[*Webhook, error] {
	return items[*Webhook](ctx, s.client, &call{route: "GET /api/v1/webhooks", params: params, statuses: []int{200}, options: options})
}

// Create creates a webhook. It receives entries about the whole tenant. The response is not stored, so a
// repeated request creates another webhook. Fails with `CONFLICT` if the tenant has `webhooks` webhooks already.
//
// The gateway follows no redirects, and does not retry a delivery before the time in `Retry-After`. After five failures in a row, the
// endpoint gets a cooldown, which grows from a minute to an hour. Once it works again, it receives everything that waits.
//
// `POST /api/v1/webhooks`. Requires `integration:manage` and `audit:read`.
func (s *WebhooksService) Create(ctx context.Context, body NewWebhook, options ...CallOption) (*WebhookWithSecret, error) {
	return fetch[*WebhookWithSecret](ctx, s.client, &call{route: "POST /api/v1/webhooks", body: body, statuses: []int{201}, options: options})
}

// Read returns a webhook.
//
// `GET /api/v1/webhooks/{webhookId}`. Requires `integration:manage`.
func (s *WebhooksService) Read(ctx context.Context, webhookID string, options ...CallOption) (*Webhook, error) {
	return fetch[*Webhook](ctx, s.client, &call{route: "GET /api/v1/webhooks/{webhookId}", path: []any{webhookID}, statuses: []int{200}, options: options})
}

// Update updates a webhook. Omitted fields stay unchanged.
//
// `PATCH /api/v1/webhooks/{webhookId}`. Requires `integration:manage` and `audit:read`.
func (s *WebhooksService) Update(ctx context.Context, webhookID string, body WebhookPatch, options ...CallOption) (*Webhook, error) {
	return fetch[*Webhook](ctx, s.client, &call{route: "PATCH /api/v1/webhooks/{webhookId}", path: []any{webhookID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Delete deletes a webhook with its deliveries.
//
// `DELETE /api/v1/webhooks/{webhookId}`. Requires `integration:manage`.
func (s *WebhooksService) Delete(ctx context.Context, webhookID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/webhooks/{webhookId}", path: []any{webhookID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Test sends an entry of the type `webhook.tested` to the endpoint, once, and returns the result. Works for disabled webhooks, too.
//
// `POST /api/v1/webhooks/{webhookId}/test`. Requires `integration:manage`.
func (s *WebhooksService) Test(ctx context.Context, webhookID string, options ...CallOption) (*WebhookDelivery, error) {
	return fetch[*WebhookDelivery](ctx, s.client, &call{route: "POST /api/v1/webhooks/{webhookId}/test", path: []any{webhookID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// RotateSecret replaces the secret of a webhook. For 24 hours, deliveries are signed with the previous secret, too, so that the endpoint can change over without a
// failure.
//
// `POST /api/v1/webhooks/{webhookId}/rotate-secret`. Requires `integration:manage`.
func (s *WebhooksService) RotateSecret(ctx context.Context, webhookID string, options ...CallOption) (*WebhookWithSecret, error) {
	return fetch[*WebhookWithSecret](ctx, s.client, &call{route: "POST /api/v1/webhooks/{webhookId}/rotate-secret", path: []any{webhookID}, statuses: []int{200}, options: options})
}

// ListDeliveries lists the deliveries of the last 30 days, newest first.
//
// `GET /api/v1/webhooks/{webhookId}/deliveries`. Requires `integration:manage`.
func (s *WebhooksService) ListDeliveries(ctx context.Context, webhookID string, params WebhooksListDeliveriesParams, options ...CallOption) (*WebhookDeliveryPage, error) {
	return fetch[*WebhookDeliveryPage](ctx, s.client, &call{route: "GET /api/v1/webhooks/{webhookId}/deliveries", path: []any{webhookID}, params: params, statuses: []int{200}, options: options})
}

// ListDeliveriesAll iterates over the items of all pages of `GET /api/v1/webhooks/{webhookId}/deliveries`, and loads the pages on demand.
func (s *WebhooksService) ListDeliveriesAll(ctx context.Context, webhookID string, params WebhooksListDeliveriesParams, options ...CallOption) iter.Seq2[*WebhookDelivery, error] {
	return items[*WebhookDelivery](ctx, s.client, &call{route: "GET /api/v1/webhooks/{webhookId}/deliveries", path: []any{webhookID}, params: params, statuses: []int{200}, options: options})
}

// Redeliver sends a delivery again at once, whatever its state is, and returns the result. If a pending delivery fails, the gateway tries again as
// planned. Fails with `NOT_FOUND` while the entry's session is private.
//
// `POST /api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver`. Requires `integration:manage`.
func (s *WebhooksService) Redeliver(ctx context.Context, webhookID string, deliveryID string, options ...CallOption) (*WebhookDelivery, error) {
	return fetch[*WebhookDelivery](ctx, s.client, &call{route: "POST /api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver", path: []any{webhookID, deliveryID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// TenantsService has the endpoints of Client.Tenants.
type TenantsService struct{ client *Client }

// List lists the tenants, including those that a token has created.
//
// `GET /api/v1/tenants`.
func (s *TenantsService) List(ctx context.Context, params TenantsListParams, options ...CallOption) (*TenantPage, error) {
	return fetch[*TenantPage](ctx, s.client, &call{route: "GET /api/v1/tenants", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/tenants`, and loads the pages on demand.
func (s *TenantsService) ListAll(ctx context.Context, params TenantsListParams, options ...CallOption) iter.Seq2[*Tenant, error] {
	return items[*Tenant](ctx, s.client, &call{route: "GET /api/v1/tenants", params: params, statuses: []int{200}, options: options})
}

// Create creates a tenant without members. Fails with `CONFLICT` if a tenant has or had the ID, in whatever case.
//
// `POST /api/v1/tenants`.
func (s *TenantsService) Create(ctx context.Context, body NewTenant, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "POST /api/v1/tenants", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns a tenant. Its `ETag` changes with its name, note and state.
//
// `GET /api/v1/tenants/{tenantId}`.
func (s *TenantsService) Read(ctx context.Context, tenantID string, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "GET /api/v1/tenants/{tenantId}", path: []any{tenantID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/tenants/{tenantId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `active`, `suspended`, `archived` or `purged`.
func (s *TenantsService) Wait(ctx context.Context, tenantID string, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "GET /api/v1/tenants/{tenantId}", path: []any{tenantID}, statuses: []int{200}, ends: &ends{"state", []string{"active", "suspended", "archived", "purged"}, []string{}}, options: options})
}

// Update changes the name or the note of a tenant. Fails with `CONFLICT` once a purge has started.
//
// `PATCH /api/v1/tenants/{tenantId}`.
func (s *TenantsService) Update(ctx context.Context, tenantID string, body TenantPatch, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "PATCH /api/v1/tenants/{tenantId}", path: []any{tenantID}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Invite creates the link for the first owner of a tenant, in place of earlier ones. Fails with `CONFLICT` if the tenant has members, who decide
// themselves who joins, or if it is not active.
//
// `POST /api/v1/tenants/{tenantId}/invitation`.
func (s *TenantsService) Invite(ctx context.Context, tenantID string, options ...CallOption) (*OwnerInvitation, error) {
	return fetch[*OwnerInvitation](ctx, s.client, &call{route: "POST /api/v1/tenants/{tenantId}/invitation", path: []any{tenantID}, statuses: []int{200}, options: options})
}

// Suspend suspends a tenant. Its connections close, its running turns stop, and its agents end. Jobs, automations, webhooks, integrations and
// queued turns wait until it is resumed. Fails with `CONFLICT` once a purge has started.
//
// When the request returns, nothing runs in the tenant at any gateway. API keys, signed links and incoming webhooks fail like all
// requests, and retention removes nothing. Operators can still manage tenants if their own is suspended, and `diminuendo operator invite`
// also works for a suspended or archived tenant.
//
// `POST /api/v1/tenants/{tenantId}/suspend`.
func (s *TenantsService) Suspend(ctx context.Context, tenantID string, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "POST /api/v1/tenants/{tenantId}/suspend", path: []any{tenantID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Resume resumes a suspended or archived tenant. Work that has waited continues. Fails with `CONFLICT` once a purge has started.
//
// `POST /api/v1/tenants/{tenantId}/resume`.
func (s *TenantsService) Resume(ctx context.Context, tenantID string, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "POST /api/v1/tenants/{tenantId}/resume", path: []any{tenantID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Archive archives a tenant. It stops like a suspended one, but its clients are asked not to retry. Fails with `CONFLICT` from the start of a
// purge.
//
// `POST /api/v1/tenants/{tenantId}/archive`.
func (s *TenantsService) Archive(ctx context.Context, tenantID string, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "POST /api/v1/tenants/{tenantId}/archive", path: []any{tenantID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Purge permanently removes all data of a tenant. The purge continues in the background, also after a restart, until the state is `purged`. Fails
// with `INVALID_MESSAGE` if `name` is not that of the tenant. On a gateway with its own accounts, fails with `CONFLICT` for the tenant in
// the caller's token.
//
// The tenant is closed at once. Its data is removed from the data folders, the configuration store, PostgreSQL, the bucket and Podium.
// While the embedded Concordance rewrites its files, requests of other tenants for configuration wait, and fail after 30 seconds.
//
//   - The tenant's ID and totals remain, so that nobody can use the ID again. So do the entries about it in the operators' journal.
//   - Backups, the data that a restore has replaced, the gateway's log, and whatever was sent to other services remain.
//   - With `DATABASE_URL`, the data folder of a gateway that is not running remains until its next start. Deleted rows remain in PostgreSQL's files until `VACUUM` and the write-ahead log have reused the space.
//   - A separate Concordance cluster keeps the names of the deleted keys, and their earlier values until its change log has dropped them. Concordance's command `erase` removes both from a single node.
//
// `POST /api/v1/tenants/{tenantId}/purge`.
func (s *TenantsService) Purge(ctx context.Context, tenantID string, body TenantPurge, options ...CallOption) (*Tenant, error) {
	return fetch[*Tenant](ctx, s.client, &call{route: "POST /api/v1/tenants/{tenantId}/purge", path: []any{tenantID}, body: body, statuses: []int{202}, mode: modeKeyed, options: options})
}

// ReadOperatorStatus returns whether the caller is an operator.
//
// An invited operator who is removed from the tenant of their link loses the authority, even if they join again. Another role, or the
// purge of that tenant, does not end it.
//
// `GET /api/v1/me/operator`. Requires `session:read`.
func (s *TenantsService) ReadOperatorStatus(ctx context.Context, options ...CallOption) (*OperatorStatus, error) {
	return fetch[*OperatorStatus](ctx, s.client, &call{route: "GET /api/v1/me/operator", statuses: []int{200}, options: options})
}

// FlagsService has the endpoints of Client.Flags.
type FlagsService struct{ client *Client }

// Read returns all flags.
//
// `GET /api/v1/flags`.
func (s *FlagsService) Read(ctx context.Context, options ...CallOption) (*FlagSet, error) {
	return fetch[*FlagSet](ctx, s.client, &call{route: "GET /api/v1/flags", statuses: []int{200}, options: options})
}

// Write replaces all flags. They apply at once, and connected clients receive `flags_changed`. Fails with `INVALID_MESSAGE` if two flags have
// the same name, or if a flag is both on and off for a tenant.
//
// `PUT /api/v1/flags`.
func (s *FlagsService) Write(ctx context.Context, body FlagSet, options ...CallOption) (*FlagSet, error) {
	return fetch[*FlagSet](ctx, s.client, &call{route: "PUT /api/v1/flags", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ReadEnabled returns the flags that are on for the caller's tenant.
//
// `GET /api/v1/me/flags`. Requires `session:read`.
func (s *FlagsService) ReadEnabled(ctx context.Context, options ...CallOption) (*EnabledFlags, error) {
	return fetch[*EnabledFlags](ctx, s.client, &call{route: "GET /api/v1/me/flags", statuses: []int{200}, options: options})
}

// GatewaysService has the endpoints of Client.Gateways.
type GatewaysService struct{ client *Client }

// List lists the running gateways.
//
// `GET /api/v1/gateways`.
func (s *GatewaysService) List(ctx context.Context, params GatewaysListParams, options ...CallOption) (*GatewayPage, error) {
	return fetch[*GatewayPage](ctx, s.client, &call{route: "GET /api/v1/gateways", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/gateways`, and loads the pages on demand.
func (s *GatewaysService) ListAll(ctx context.Context, params GatewaysListParams, options ...CallOption) iter.Seq2[*GatewayStatus, error] {
	return items[*GatewayStatus](ctx, s.client, &call{route: "GET /api/v1/gateways", params: params, statuses: []int{200}, options: options})
}

// Read returns a running gateway. Fails with `NOT_FOUND` once it has ended.
//
// `GET /api/v1/gateways/{gatewayId}`.
func (s *GatewaysService) Read(ctx context.Context, gatewayID string, options ...CallOption) (*GatewayStatus, error) {
	return fetch[*GatewayStatus](ctx, s.client, &call{route: "GET /api/v1/gateways/{gatewayId}", path: []any{gatewayID}, statuses: []int{200}, options: options})
}

// Drain shuts a gateway down after its running turns have ended. Its `/ready` fails at once, and it starts no further turn. Its clients receive
// `server_shutdown` and resume at other gateways; without others they stay connected until the end. Turns that still run after
// `DRAIN_TIME` end as in a shutdown. A gateway keeps running while it has `unstoredSessions`. A drain cannot be cancelled. Fails with
// `CONFLICT` if the gateway does not answer.
//
// `POST /api/v1/gateways/{gatewayId}/drain`.
func (s *GatewaysService) Drain(ctx context.Context, gatewayID string, options ...CallOption) (*GatewayStatus, error) {
	return fetch[*GatewayStatus](ctx, s.client, &call{route: "POST /api/v1/gateways/{gatewayId}/drain", path: []any{gatewayID}, statuses: []int{202}, mode: modeKeyed, options: options})
}

// DrainWith shuts a gateway down after its running turns have ended. Its `/ready` fails at once, and it starts no further turn. Its clients receive
// `server_shutdown` and resume at other gateways; without others they stay connected until the end. Turns that still run after
// `DRAIN_TIME` end as in a shutdown. A gateway keeps running while it has `unstoredSessions`. A drain cannot be cancelled. Fails with
// `CONFLICT` if the gateway does not answer.
//
// `POST /api/v1/gateways/{gatewayId}/drain`.
func (s *GatewaysService) DrainWith(ctx context.Context, gatewayID string, params GatewaysDrainParams, options ...CallOption) (*GatewayStatus, error) {
	return fetch[*GatewayStatus](ctx, s.client, &call{route: "POST /api/v1/gateways/{gatewayId}/drain", path: []any{gatewayID}, params: params, statuses: []int{202}, mode: modeKeyed, options: options})
}

// ListClaims lists the claims of the gateways.
//
// `GET /api/v1/claims`.
func (s *GatewaysService) ListClaims(ctx context.Context, params GatewaysListClaimsParams, options ...CallOption) (*GatewayClaimPage, error) {
	return fetch[*GatewayClaimPage](ctx, s.client, &call{route: "GET /api/v1/claims", params: params, statuses: []int{200}, options: options})
}

// ListClaimsAll iterates over the items of all pages of `GET /api/v1/claims`, and loads the pages on demand.
func (s *GatewaysService) ListClaimsAll(ctx context.Context, params GatewaysListClaimsParams, options ...CallOption) iter.Seq2[*GatewayClaim, error] {
	return items[*GatewayClaim](ctx, s.client, &call{route: "GET /api/v1/claims", params: params, statuses: []int{200}, options: options})
}

// ListTakeovers lists the gateways that have ended recently, with those that took over from them.
//
// `GET /api/v1/takeovers`.
func (s *GatewaysService) ListTakeovers(ctx context.Context, params GatewaysListTakeoversParams, options ...CallOption) (*TakeoverPage, error) {
	return fetch[*TakeoverPage](ctx, s.client, &call{route: "GET /api/v1/takeovers", params: params, statuses: []int{200}, options: options})
}

// ListTakeoversAll iterates over the items of all pages of `GET /api/v1/takeovers`, and loads the pages on demand.
func (s *GatewaysService) ListTakeoversAll(ctx context.Context, params GatewaysListTakeoversParams, options ...CallOption) iter.Seq2[*Takeover, error] {
	return items[*Takeover](ctx, s.client, &call{route: "GET /api/v1/takeovers", params: params, statuses: []int{200}, options: options})
}

// ListMoves lists what other gateways have taken over from one that has ended. The list of a running gateway is empty.
//
// `GET /api/v1/takeovers/{gatewayId}/moves`.
func (s *GatewaysService) ListMoves(ctx context.Context, gatewayID string, params GatewaysListMovesParams, options ...CallOption) (*TakeoverMovePage, error) {
	return fetch[*TakeoverMovePage](ctx, s.client, &call{route: "GET /api/v1/takeovers/{gatewayId}/moves", path: []any{gatewayID}, params: params, statuses: []int{200}, options: options})
}

// ListMovesAll iterates over the items of all pages of `GET /api/v1/takeovers/{gatewayId}/moves`, and loads the pages on demand.
func (s *GatewaysService) ListMovesAll(ctx context.Context, gatewayID string, params GatewaysListMovesParams, options ...CallOption) iter.Seq2[*TakeoverMove, error] {
	return items[*TakeoverMove](ctx, s.client, &call{route: "GET /api/v1/takeovers/{gatewayId}/moves", path: []any{gatewayID}, params: params, statuses: []int{200}, options: options})
}

// StorageService has the endpoints of Client.Storage.
type StorageService struct{ client *Client }

// Read returns the disk space in use. Sizes are measured in the background and reused, so they can lag behind. No workspace is restored.
//
// `GET /api/v1/storage`. Requires `session:read`.
func (s *StorageService) Read(ctx context.Context, params StorageReadParams, options ...CallOption) (*StorageUsage, error) {
	return fetch[*StorageUsage](ctx, s.client, &call{route: "GET /api/v1/storage", params: params, statuses: []int{200}, options: options})
}

// Free frees the space of idle sessions. Stops their idle agents, and reduces their workspaces to what cannot be rebuilt. A workspace is
// restored when it is needed. Turns, terminals and the background work of agents are never interrupted.
//
// `POST /api/v1/storage/free`. Requires `session:archive`.
func (s *StorageService) Free(ctx context.Context, body StorageToFree, options ...CallOption) (*FreedStorage, error) {
	return fetch[*FreedStorage](ctx, s.client, &call{route: "POST /api/v1/storage/free", body: body, statuses: []int{200}, mode: modeSlow, options: options})
}

// Overview returns the disk space of all tenants.
//
// `GET /api/v1/storage/tenants`.
func (s *StorageService) Overview(ctx context.Context, params StorageOverviewParams, options ...CallOption) (*StorageOverview, error) {
	return fetch[*StorageOverview](ctx, s.client, &call{route: "GET /api/v1/storage/tenants", params: params, statuses: []int{200}, options: options})
}

// BillingService has the endpoints of Client.Billing.
type BillingService struct{ client *Client }

// Balance returns the credits of the tenant.
//
// `GET /api/v1/billing/balance`. Requires `billing:read`.
func (s *BillingService) Balance(ctx context.Context, options ...CallOption) (*CreditBalance, error) {
	return fetch[*CreditBalance](ctx, s.client, &call{route: "GET /api/v1/billing/balance", statuses: []int{200}, options: options})
}

// Ledger lists the entries of the ledger, newest first.
//
// `GET /api/v1/billing/ledger`. Requires `billing:read`.
func (s *BillingService) Ledger(ctx context.Context, params BillingLedgerParams, options ...CallOption) (*LedgerPage, error) {
	return fetch[*LedgerPage](ctx, s.client, &call{route: "GET /api/v1/billing/ledger", params: params, statuses: []int{200}, options: options})
}

// LedgerAll iterates over the items of all pages of `GET /api/v1/billing/ledger`, and loads the pages on demand.
func (s *BillingService) LedgerAll(ctx context.Context, params BillingLedgerParams, options ...CallOption) iter.Seq2[*LedgerEntry, error] {
	return items[*LedgerEntry](ctx, s.client, &call{route: "GET /api/v1/billing/ledger", params: params, statuses: []int{200}, options: options})
}

// Export downloads the ledger as CSV with a header line, oldest entry first. An apostrophe precedes what a spreadsheet would take for a formula.
//
// `GET /api/v1/billing/ledger/export`. Requires `billing:read`.
func (s *BillingService) Export(ctx context.Context, params BillingExportParams, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /api/v1/billing/ledger/export", params: params, statuses: []int{200}, options: options})
}

// Usage returns the total usage of turns, also of deleted sessions. Turns that failed or were stopped are included with the tokens
// that they had used, and with their credits.
//
// `GET /api/v1/billing/usage`. Requires `billing:read`.
func (s *BillingService) Usage(ctx context.Context, params BillingUsageParams, options ...CallOption) (*UsagePage, error) {
	return fetch[*UsagePage](ctx, s.client, &call{route: "GET /api/v1/billing/usage", params: params, statuses: []int{200}, options: options})
}

// UsageAll iterates over the items of all pages of `GET /api/v1/billing/usage`, and loads the pages on demand.
func (s *BillingService) UsageAll(ctx context.Context, params BillingUsageParams, options ...CallOption) iter.Seq2[*UsageItem, error] {
	return items[*UsageItem](ctx, s.client, &call{route: "GET /api/v1/billing/usage", params: params, statuses: []int{200}, options: options})
}

// OwnUsage returns the total usage of the caller's turns, like `GET /api/v1/billing/usage`. An API key gets that of its owner.
//
// `GET /api/v1/billing/usage/own`. Requires `billing:read_own`.
func (s *BillingService) OwnUsage(ctx context.Context, params BillingOwnUsageParams, options ...CallOption) (*UsagePage, error) {
	return fetch[*UsagePage](ctx, s.client, &call{route: "GET /api/v1/billing/usage/own", params: params, statuses: []int{200}, options: options})
}

// OwnUsageAll iterates over the items of all pages of `GET /api/v1/billing/usage/own`, and loads the pages on demand.
func (s *BillingService) OwnUsageAll(ctx context.Context, params BillingOwnUsageParams, options ...CallOption) iter.Seq2[*UsageItem, error] {
	return items[*UsageItem](ctx, s.client, &call{route: "GET /api/v1/billing/usage/own", params: params, statuses: []int{200}, options: options})
}

// Grant grants credits to the tenant. From then on its turns are charged. Only operators of the gateway can do this, unless it is configured
// with `CREDIT_GRANTS=tenant`; others get `FORBIDDEN`.
//
// `POST /api/v1/billing/grants`. Requires `billing:write`.
func (s *BillingService) Grant(ctx context.Context, body NewGrant, options ...CallOption) (*CreditGrant, error) {
	return fetch[*CreditGrant](ctx, s.client, &call{route: "POST /api/v1/billing/grants", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// ReadBudget returns the budget.
//
// `GET /api/v1/billing/budget`. Requires `billing:read`.
func (s *BillingService) ReadBudget(ctx context.Context, options ...CallOption) (*TenantBudget, error) {
	return fetch[*TenantBudget](ctx, s.client, &call{route: "GET /api/v1/billing/budget", statuses: []int{200}, options: options})
}

// WriteBudget replaces the budget. It applies at once, also to running turns when they reserve more credits. Fails with `INVALID_MESSAGE` if a new
// or changed limit cannot hold: if no agent has a price, if its period is unknown, or if it is a soft limit above the hard one. Fails
// with `MEMBER_NOT_FOUND` if it is for a user who is not a member. A new or changed price fails with `INVALID_MESSAGE` if its agent is
// unknown or has a price of the operator. Stored limits and prices can always be kept or removed.
//
// `PUT /api/v1/billing/budget`. Requires `billing:write`.
func (s *BillingService) WriteBudget(ctx context.Context, body Budget, options ...CallOption) (*TenantBudget, error) {
	return fetch[*TenantBudget](ctx, s.client, &call{route: "PUT /api/v1/billing/budget", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// AutomationsService has the endpoints of Client.Automations.
type AutomationsService struct{ client *Client }

// List lists the automations of the tenant, newest first.
//
// `GET /api/v1/automations`. Requires `automation:read`.
func (s *AutomationsService) List(ctx context.Context, params AutomationsListParams, options ...CallOption) (*AutomationPage, error) {
	return fetch[*AutomationPage](ctx, s.client, &call{route: "GET /api/v1/automations", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/automations`, and loads the pages on demand.
func (s *AutomationsService) ListAll(ctx context.Context, params AutomationsListParams, options ...CallOption) iter.Seq2[*Automation, error] {
	return items[*Automation](ctx, s.client, &call{route: "GET /api/v1/automations", params: params, statuses: []int{200}, options: options})
}

// Create creates an automation. It acts for the caller, who therefore also needs `session:create` and `session:write`. Fails with `CONFLICT` if
// the tenant has `automations` automations already.
//
// `POST /api/v1/automations`. Requires `automation:write` and `session:create` and `session:write`.
func (s *AutomationsService) Create(ctx context.Context, body NewAutomation, options ...CallOption) (*Automation, error) {
	return fetch[*Automation](ctx, s.client, &call{route: "POST /api/v1/automations", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Preview returns the times at which triggers would start runs if they were set now. Creates nothing.
//
// `POST /api/v1/automations/preview`. Requires `automation:read`.
func (s *AutomationsService) Preview(ctx context.Context, body TriggerPreview, options ...CallOption) (*PlannedRuns, error) {
	return fetch[*PlannedRuns](ctx, s.client, &call{route: "POST /api/v1/automations/preview", body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Read returns an automation. Its `ETag` also changes with its runs, but `If-Match` compares its settings only.
//
// `GET /api/v1/automations/{automationId}`. Requires `automation:read`.
func (s *AutomationsService) Read(ctx context.Context, automationID string, options ...CallOption) (*Automation, error) {
	return fetch[*Automation](ctx, s.client, &call{route: "GET /api/v1/automations/{automationId}", path: []any{automationID}, statuses: []int{200}, options: options})
}

// Update updates an automation of the caller. Nobody else can, because it acts for its creator. Runs that have started are not affected.
//
// `PATCH /api/v1/automations/{automationId}`. Requires `automation:write` and `session:create` and `session:write`.
func (s *AutomationsService) Update(ctx context.Context, automationID string, body AutomationPatch, options ...CallOption) (*Automation, error) {
	return fetch[*Automation](ctx, s.client, &call{route: "PATCH /api/v1/automations/{automationId}", path: []any{automationID}, body: body, statuses: []int{200}, options: options})
}

// Delete deletes an automation with its runs, and stops those that have not ended. For automations of others, requires `automation:manage`.
//
// `DELETE /api/v1/automations/{automationId}`. Requires `automation:write`.
func (s *AutomationsService) Delete(ctx context.Context, automationID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/automations/{automationId}", path: []any{automationID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// Run starts a run of an automation of the caller, even if it is paused. The policy `overlap` applies.
//
// `POST /api/v1/automations/{automationId}/run`. Requires `automation:write` and `session:create` and `session:write`.
func (s *AutomationsService) Run(ctx context.Context, automationID string, options ...CallOption) (*RecordedRun, error) {
	return fetch[*RecordedRun](ctx, s.client, &call{route: "POST /api/v1/automations/{automationId}/run", path: []any{automationID}, statuses: []int{202}, mode: modeKeyed, options: options})
}

// Pause pauses an automation: its triggers start no runs, and queued runs wait until it is resumed. Runs that have started continue. For
// automations of others, requires `automation:manage`.
//
// `POST /api/v1/automations/{automationId}/pause`. Requires `automation:write`.
func (s *AutomationsService) Pause(ctx context.Context, automationID string, options ...CallOption) (*Automation, error) {
	return fetch[*Automation](ctx, s.client, &call{route: "POST /api/v1/automations/{automationId}/pause", path: []any{automationID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Resume resumes a paused automation of the caller, with its queued runs. Runs that were due in the meantime are not made up for.
//
// `POST /api/v1/automations/{automationId}/resume`. Requires `automation:write` and `session:create` and `session:write`.
func (s *AutomationsService) Resume(ctx context.Context, automationID string, options ...CallOption) (*Automation, error) {
	return fetch[*Automation](ctx, s.client, &call{route: "POST /api/v1/automations/{automationId}/resume", path: []any{automationID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// RotateURL replaces the secret in `webhookUrl` of an automation of the caller. The previous URL stops working at once. The response is not stored, so a
// repeated request replaces the secret again.
//
// `POST /api/v1/automations/{automationId}/rotate-url`. Requires `automation:write` and `session:create` and `session:write`.
func (s *AutomationsService) RotateURL(ctx context.Context, automationID string, options ...CallOption) (*Automation, error) {
	return fetch[*Automation](ctx, s.client, &call{route: "POST /api/v1/automations/{automationId}/rotate-url", path: []any{automationID}, statuses: []int{200}, options: options})
}

// Next returns the times at which an automation will run next, as if it were active. Events and webhooks have no planned times.
//
// `GET /api/v1/automations/{automationId}/next`. Requires `automation:read`.
func (s *AutomationsService) Next(ctx context.Context, automationID string, params AutomationsNextParams, options ...CallOption) (*PlannedRuns, error) {
	return fetch[*PlannedRuns](ctx, s.client, &call{route: "GET /api/v1/automations/{automationId}/next", path: []any{automationID}, params: params, statuses: []int{200}, options: options})
}

// Runs lists the runs of an automation, newest first. The gateway keeps the last 1000.
//
// `GET /api/v1/automations/{automationId}/runs`. Requires `automation:read`.
func (s *AutomationsService) Runs(ctx context.Context, automationID string, params AutomationsRunsParams, options ...CallOption) (*RecordedRunPage, error) {
	return fetch[*RecordedRunPage](ctx, s.client, &call{route: "GET /api/v1/automations/{automationId}/runs", path: []any{automationID}, params: params, statuses: []int{200}, options: options})
}

// RunsAll iterates over the items of all pages of `GET /api/v1/automations/{automationId}/runs`, and loads the pages on demand.
func (s *AutomationsService) RunsAll(ctx context.Context, automationID string, params AutomationsRunsParams, options ...CallOption) iter.Seq2[*RecordedRun, error] {
	return items[*RecordedRun](ctx, s.client, &call{route: "GET /api/v1/automations/{automationId}/runs", path: []any{automationID}, params: params, statuses: []int{200}, options: options})
}

// AutomationRunsService has the endpoints of Client.AutomationRuns.
type AutomationRunsService struct{ client *Client }

// Read returns a run.
//
// `GET /api/v1/automation-runs/{runId}`. Requires `automation:read`.
func (s *AutomationRunsService) Read(ctx context.Context, runID string, options ...CallOption) (*RecordedRun, error) {
	return fetch[*RecordedRun](ctx, s.client, &call{route: "GET /api/v1/automation-runs/{runId}", path: []any{runID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/automation-runs/{runId}` until the work has ended, and returns it.
//
// The work has ended if `status` is `succeeded`, `failed`, `cancelled`, `skipped` or `missed`.
// A wait also ends for a person, if `status` is `waiting` or `needsPerson` is true.
func (s *AutomationRunsService) Wait(ctx context.Context, runID string, options ...CallOption) (*RecordedRun, error) {
	return fetch[*RecordedRun](ctx, s.client, &call{route: "GET /api/v1/automation-runs/{runId}", path: []any{runID}, statuses: []int{200}, ends: &ends{"status", []string{"succeeded", "failed", "cancelled", "skipped", "missed"}, []string{"waiting"}}, options: options})
}

// Cancel cancels a run, and stops its turn. Fails with `INVALID_STATE` if the run has ended. For automations of others, requires
// `automation:manage`.
//
// `POST /api/v1/automation-runs/{runId}/cancel`. Requires `automation:write`.
func (s *AutomationRunsService) Cancel(ctx context.Context, runID string, options ...CallOption) (*RecordedRun, error) {
	return fetch[*RecordedRun](ctx, s.client, &call{route: "POST /api/v1/automation-runs/{runId}/cancel", path: []any{runID}, statuses: []int{200}, mode: modeKeyed, options: options})
}

// Retry adds a run that repeats a failed, cancelled or skipped one, with its input and the current settings of the automation. It starts even if
// the automation is paused. A workflow keeps the steps that have succeeded, unless they were changed. Only the creator of the automation
// can repeat a run. Fails with `INVALID_STATE` if the run is not `retryable`, and with `RATE_LIMITED` if the queue is full.
//
// `POST /api/v1/automation-runs/{runId}/retry`. Requires `automation:write` and `session:create` and `session:write`.
func (s *AutomationRunsService) Retry(ctx context.Context, runID string, options ...CallOption) (*RecordedRun, error) {
	return fetch[*RecordedRun](ctx, s.client, &call{route: "POST /api/v1/automation-runs/{runId}/retry", path: []any{runID}, statuses: []int{202}, mode: modeKeyed, options: options})
}

// AutomationRunStepsService has the endpoints of Client.AutomationRunSteps.
type AutomationRunStepsService struct{ client *Client }

// Decide approves or rejects a step that waits for a decision. Everybody with `automation:write` can decide. Fails with `INVALID_STATE` if the step
// does not wait.
//
// `POST /api/v1/automation-runs/{runId}/steps/{step}/decide`. Requires `automation:write`.
func (s *AutomationRunStepsService) Decide(ctx context.Context, runID string, step string, body StepDecision, options ...CallOption) (*RecordedRun, error) {
	return fetch[*RecordedRun](ctx, s.client, &call{route: "POST /api/v1/automation-runs/{runId}/steps/{step}/decide", path: []any{runID, step}, body: body, statuses: []int{200}, mode: modeKeyed, options: options})
}

// ExportsService has the endpoints of Client.Exports.
type ExportsService struct{ client *Client }

// List lists the exports of the caller, newest first.
//
// `GET /api/v1/exports`. Requires `session:read`.
func (s *ExportsService) List(ctx context.Context, params ExportsListParams, options ...CallOption) (*ExportPage, error) {
	return fetch[*ExportPage](ctx, s.client, &call{route: "GET /api/v1/exports", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/exports`, and loads the pages on demand.
func (s *ExportsService) ListAll(ctx context.Context, params ExportsListParams, options ...CallOption) iter.Seq2[*Export, error] {
	return items[*Export](ctx, s.client, &call{route: "GET /api/v1/exports", params: params, statuses: []int{200}, options: options})
}

// Create starts an export. A whole tenant also requires the permissions to read files, configuration, projects, skills, automations, members
// and credentials. Fails with `CONFLICT` if the caller has `openTransfers` exports and imports that have not ended.
//
// Downloading the archive requires `file:read`, and that of a tenant also the permissions to export it. The export fails if it would
// exceed a limit. A gateway runs one export at a time, and retries it later if less than 256 MiB are free on the disk.
//
//   - A workspace keeps its symlinks, executable bits, private permissions and read-only files. Other permissions, such as `0666`, are reset.
//   - The export warns of sockets, pipes, unreadable files, names with a backslash, and names or targets of symlinks that are not UTF-8. It leaves them out unless the checkpoint has them.
//   - A repository is exported as a checkpoint with HEAD, branch, index and files, and with its other branches, tags and stash. The content hash covers all of these. Of a submodule, the archive has only the files, and of git's settings only the author and the remotes. A checkpoint with more than 500,000 files or 2 GiB is left out and reported.
//   - Folders that the set-up command or a build creates again are left out. Without a set-up command, nothing could rebuild dependencies such as `node_modules`, so the archive has them.
//   - A running turn is ended in the archive, and continues in the original. The provider's messages of a model agent are left out.
//   - Uploaded files that only private sessions use are left out, and so are the secrets and URLs of automations' webhooks.
//
// `POST /api/v1/exports`. Requires `session:read`.
func (s *ExportsService) Create(ctx context.Context, body NewExport, options ...CallOption) (*Export, error) {
	return fetch[*Export](ctx, s.client, &call{route: "POST /api/v1/exports", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns an export with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user.
//
// `GET /api/v1/exports/{exportId}`. Requires `session:read`.
func (s *ExportsService) Read(ctx context.Context, exportID string, options ...CallOption) (*Export, error) {
	return fetch[*Export](ctx, s.client, &call{route: "GET /api/v1/exports/{exportId}", path: []any{exportID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/exports/{exportId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `done`, `failed` or `cancelled`.
func (s *ExportsService) Wait(ctx context.Context, exportID string, options ...CallOption) (*Export, error) {
	return fetch[*Export](ctx, s.client, &call{route: "GET /api/v1/exports/{exportId}", path: []any{exportID}, statuses: []int{200}, ends: &ends{"state", []string{"done", "failed", "cancelled"}, []string{}}, options: options})
}

// Problems lists the items that an export has left out, at most `transferProblems`. The list is empty until the export is done.
//
// `GET /api/v1/exports/{exportId}/problems`. Requires `session:read`.
func (s *ExportsService) Problems(ctx context.Context, exportID string, params ExportsProblemsParams, options ...CallOption) (*TransferProblemPage, error) {
	return fetch[*TransferProblemPage](ctx, s.client, &call{route: "GET /api/v1/exports/{exportId}/problems", path: []any{exportID}, params: params, statuses: []int{200}, options: options})
}

// ProblemsAll iterates over the items of all pages of `GET /api/v1/exports/{exportId}/problems`, and loads the pages on demand.
func (s *ExportsService) ProblemsAll(ctx context.Context, exportID string, params ExportsProblemsParams, options ...CallOption) iter.Seq2[*TransferProblem, error] {
	return items[*TransferProblem](ctx, s.client, &call{route: "GET /api/v1/exports/{exportId}/problems", path: []any{exportID}, params: params, statuses: []int{200}, options: options})
}

// ImportsService has the endpoints of Client.Imports.
type ImportsService struct{ client *Client }

// List lists the imports of the caller, newest first.
//
// `GET /api/v1/imports`. Requires `session:read`.
func (s *ImportsService) List(ctx context.Context, params ImportsListParams, options ...CallOption) (*ImportPage, error) {
	return fetch[*ImportPage](ctx, s.client, &call{route: "GET /api/v1/imports", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/imports`, and loads the pages on demand.
func (s *ImportsService) ListAll(ctx context.Context, params ImportsListParams, options ...CallOption) iter.Seq2[*Import, error] {
	return items[*Import](ctx, s.client, &call{route: "GET /api/v1/imports", params: params, statuses: []int{200}, options: options})
}

// Create starts the import of an uploaded file. It adds what the tenant lacks and replaces nothing. Each item requires the permissions of the
// request that would create it; bad and forbidden items are reported and left out. Without `tenant:admin`, the caller becomes the author
// of everything. The file of another user requires `file:read`. Fails with `CONFLICT` if the caller has `openTransfers` exports and
// imports that have not ended.
//
// An archive that is truncated, has no usable manifest or exceeds a limit as a whole fails before anything is imported. The import
// validates every event and git pack. It rejects entries that are symlinks, that the manifest does not list, or whose names are absolute,
// contain `..` or have more than 100 parts. An archive may be packed again on macOS or Windows. Names that are not Unicode are
// read as CP437; an entry whose name then differs from the manifest is reported and left out.
//
// The uploaded archive counts against the quota until it is removed, and members with `file:manage` can list and delete it. Gateways that
// share a database run one import at a time, and retry it later if less than 256 MiB are free on the disk. What a cancelled or failed
// import has added stays.
//
//   - A session appears whole or not at all, and sends no notifications. It gets a new ID only if a tenant of this gateway has or had a session with its ID, or if an earlier import has chosen its ID.
//   - The session's next turn repeats the set-up, and gives the agent the earlier conversation. The session can push or deliver only in a tenant that has its repository.
//   - Automations and the agents of rooms act for the caller. An automation arrives paused if another user wrote it, its agent is missing, or its webhook needs a secret.
//   - A repository must be at a location that the tenant may register. One that is registered already stays as it is.
//   - Skills are enabled for the tenant only with `skill:manage`. Roles require a recent sign-in and every permission that they grant, so an API key cannot import them.
//
// Neither ChatGPT nor Claude guarantees the format of its export. The JSON may be an array or have one conversation per line, in UTF-8 or
// UTF-16 with a byte order mark. Archives within the archive, as OpenAI's privacy portal sends them, are opened.
//
//   - A session has the branch of the conversation that the product showed last, with citations, reasoning and tool calls, but without hidden messages. Its `metadata.importedFrom` names the product and the original ID.
//   - Canvas documents, artifacts and the files of Claude's file tools keep their versions. Changes that a person typed into a document, or that a command made, are missing. A later edit that depends on them stays only in its tool call.
//   - Pasted text, and text that Claude extracted from an upload, become attachments of the prompt. Uploads, images and recordings in ChatGPT's ZIP file become attachments or media, up to 100 MiB each.
//
// `POST /api/v1/imports`. Requires `session:create`.
func (s *ImportsService) Create(ctx context.Context, body NewImport, options ...CallOption) (*Import, error) {
	return fetch[*Import](ctx, s.client, &call{route: "POST /api/v1/imports", body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Read returns an import with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user.
//
// `GET /api/v1/imports/{importId}`. Requires `session:read`.
func (s *ImportsService) Read(ctx context.Context, importID string, options ...CallOption) (*Import, error) {
	return fetch[*Import](ctx, s.client, &call{route: "GET /api/v1/imports/{importId}", path: []any{importID}, statuses: []int{200}, options: options})
}

// Wait repeats `GET /api/v1/imports/{importId}` until the work has ended, and returns it.
//
// The work has ended if `state` is `done`, `failed` or `cancelled`.
func (s *ImportsService) Wait(ctx context.Context, importID string, options ...CallOption) (*Import, error) {
	return fetch[*Import](ctx, s.client, &call{route: "GET /api/v1/imports/{importId}", path: []any{importID}, statuses: []int{200}, ends: &ends{"state", []string{"done", "failed", "cancelled"}, []string{}}, options: options})
}

// Problems lists the bad entries and the warnings of an import, at most `transferProblems`. The list is empty until the import is done.
//
// `GET /api/v1/imports/{importId}/problems`. Requires `session:read`.
func (s *ImportsService) Problems(ctx context.Context, importID string, params ImportsProblemsParams, options ...CallOption) (*TransferProblemPage, error) {
	return fetch[*TransferProblemPage](ctx, s.client, &call{route: "GET /api/v1/imports/{importId}/problems", path: []any{importID}, params: params, statuses: []int{200}, options: options})
}

// ProblemsAll iterates over the items of all pages of `GET /api/v1/imports/{importId}/problems`, and loads the pages on demand.
func (s *ImportsService) ProblemsAll(ctx context.Context, importID string, params ImportsProblemsParams, options ...CallOption) iter.Seq2[*TransferProblem, error] {
	return items[*TransferProblem](ctx, s.client, &call{route: "GET /api/v1/imports/{importId}/problems", path: []any{importID}, params: params, statuses: []int{200}, options: options})
}

// GithubService has the endpoints of Client.Github.
type GithubService struct{ client *Client }

// Repositories lists the repositories that the tenant's token or GitHub App has access to, those with the latest pushes first.
//
// `GET /api/v1/github/repositories`. Requires `session:create`.
func (s *GithubService) Repositories(ctx context.Context, params GithubRepositoriesParams, options ...CallOption) (*GithubRepositoryPage, error) {
	return fetch[*GithubRepositoryPage](ctx, s.client, &call{route: "GET /api/v1/github/repositories", params: params, statuses: []int{200}, options: options})
}

// RepositoriesAll iterates over the items of all pages of `GET /api/v1/github/repositories`, and loads the pages on demand.
func (s *GithubService) RepositoriesAll(ctx context.Context, params GithubRepositoriesParams, options ...CallOption) iter.Seq2[*GithubRepository, error] {
	return items[*GithubRepository](ctx, s.client, &call{route: "GET /api/v1/github/repositories", params: params, statuses: []int{200}, options: options})
}

// Branches lists the branches of a repository.
//
// `GET /api/v1/github/repositories/{owner}/{repository}/branches`. Requires `session:create`.
func (s *GithubService) Branches(ctx context.Context, owner string, repository string, params GithubBranchesParams, options ...CallOption) (*GithubBranchPage, error) {
	return fetch[*GithubBranchPage](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/branches", path: []any{owner, repository}, params: params, statuses: []int{200}, options: options})
}

// BranchesAll iterates over the items of all pages of `GET /api/v1/github/repositories/{owner}/{repository}/branches`, and loads the pages on demand.
func (s *GithubService) BranchesAll(ctx context.Context, owner string, repository string, params GithubBranchesParams, options ...CallOption) iter.Seq2[*GithubBranch, error] {
	return items[*GithubBranch](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/branches", path: []any{owner, repository}, params: params, statuses: []int{200}, options: options})
}

// Issues lists the issues of a repository, the newest first.
//
// `GET /api/v1/github/repositories/{owner}/{repository}/issues`. Requires `session:create`.
func (s *GithubService) Issues(ctx context.Context, owner string, repository string, params GithubIssuesParams, options ...CallOption) (*GithubIssuePage, error) {
	return fetch[*GithubIssuePage](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/issues", path: []any{owner, repository}, params: params, statuses: []int{200}, options: options})
}

// IssuesAll iterates over the items of all pages of `GET /api/v1/github/repositories/{owner}/{repository}/issues`, and loads the pages on demand.
func (s *GithubService) IssuesAll(ctx context.Context, owner string, repository string, params GithubIssuesParams, options ...CallOption) iter.Seq2[*GithubIssue, error] {
	return items[*GithubIssue](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/issues", path: []any{owner, repository}, params: params, statuses: []int{200}, options: options})
}

// CreateIssue creates an issue.
//
// `POST /api/v1/github/repositories/{owner}/{repository}/issues`. Requires `session:write`.
func (s *GithubService) CreateIssue(ctx context.Context, owner string, repository string, body NewGithubIssue, options ...CallOption) (*GithubIssue, error) {
	return fetch[*GithubIssue](ctx, s.client, &call{route: "POST /api/v1/github/repositories/{owner}/{repository}/issues", path: []any{owner, repository}, body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// Issue returns an issue.
//
// `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}`. Requires `session:create`.
func (s *GithubService) Issue(ctx context.Context, owner string, repository string, number int64, options ...CallOption) (*GithubIssue, error) {
	return fetch[*GithubIssue](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}", path: []any{owner, repository, number}, statuses: []int{200}, options: options})
}

// Comments lists the comments on an issue or pull request, the oldest first.
//
// `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`. Requires `session:create`.
func (s *GithubService) Comments(ctx context.Context, owner string, repository string, number int64, params GithubCommentsParams, options ...CallOption) (*GithubCommentPage, error) {
	return fetch[*GithubCommentPage](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", path: []any{owner, repository, number}, params: params, statuses: []int{200}, options: options})
}

// CommentsAll iterates over the items of all pages of `GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`, and loads the pages on demand.
func (s *GithubService) CommentsAll(ctx context.Context, owner string, repository string, number int64, params GithubCommentsParams, options ...CallOption) iter.Seq2[*GithubComment, error] {
	return items[*GithubComment](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", path: []any{owner, repository, number}, params: params, statuses: []int{200}, options: options})
}

// Comment comments on an issue or pull request.
//
// `POST /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments`. Requires `session:write`.
func (s *GithubService) Comment(ctx context.Context, owner string, repository string, number int64, body NewGithubComment, options ...CallOption) (*GithubComment, error) {
	return fetch[*GithubComment](ctx, s.client, &call{route: "POST /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", path: []any{owner, repository, number}, body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// PullRequests lists the pull requests of a repository, the newest first.
//
// `GET /api/v1/github/repositories/{owner}/{repository}/pull-requests`. Requires `session:create`.
func (s *GithubService) PullRequests(ctx context.Context, owner string, repository string, params GithubPullRequestsParams, options ...CallOption) (*GithubPullRequestPage, error) {
	return fetch[*GithubPullRequestPage](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/pull-requests", path: []any{owner, repository}, params: params, statuses: []int{200}, options: options})
}

// PullRequestsAll iterates over the items of all pages of `GET /api/v1/github/repositories/{owner}/{repository}/pull-requests`, and loads the pages on demand.
func (s *GithubService) PullRequestsAll(ctx context.Context, owner string, repository string, params GithubPullRequestsParams, options ...CallOption) iter.Seq2[*GithubPullRequest, error] {
	return items[*GithubPullRequest](ctx, s.client, &call{route: "GET /api/v1/github/repositories/{owner}/{repository}/pull-requests", path: []any{owner, repository}, params: params, statuses: []int{200}, options: options})
}

// CreatePullRequest creates a pull request from a branch that is at GitHub.
//
// `POST /api/v1/github/repositories/{owner}/{repository}/pull-requests`. Requires `session:write`.
func (s *GithubService) CreatePullRequest(ctx context.Context, owner string, repository string, body NewGithubPullRequest, options ...CallOption) (*GithubPullRequest, error) {
	return fetch[*GithubPullRequest](ctx, s.client, &call{route: "POST /api/v1/github/repositories/{owner}/{repository}/pull-requests", path: []any{owner, repository}, body: body, statuses: []int{201}, mode: modeKeyed, options: options})
}

// PairedDevicesService has the endpoints of Client.PairedDevices.
type PairedDevicesService struct{ client *Client }

// CreateLink creates a link that pairs a device. Opens a second loopback port, which rejects every request without the cookie of a paired device.
// Fails with `INVALID_STATE` if the gateway runs without `OWNER_ONLY`, or if the tunnel does not lead to that port; the message then names
// the port. A paired device cannot call it.
//
// `POST /api/v1/paired-devices/links`.
func (s *PairedDevicesService) CreateLink(ctx context.Context, body NewPairingLink, options ...CallOption) (*PairingLink, error) {
	return fetch[*PairingLink](ctx, s.client, &call{route: "POST /api/v1/paired-devices/links", body: body, statuses: []int{200}, options: options})
}

// List lists the paired devices, oldest first.
//
// `GET /api/v1/paired-devices`.
func (s *PairedDevicesService) List(ctx context.Context, params PairedDevicesListParams, options ...CallOption) (*PairedDevicePage, error) {
	return fetch[*PairedDevicePage](ctx, s.client, &call{route: "GET /api/v1/paired-devices", params: params, statuses: []int{200}, options: options})
}

// ListAll iterates over the items of all pages of `GET /api/v1/paired-devices`, and loads the pages on demand.
func (s *PairedDevicesService) ListAll(ctx context.Context, params PairedDevicesListParams, options ...CallOption) iter.Seq2[*PairedDevice, error] {
	return items[*PairedDevice](ctx, s.client, &call{route: "GET /api/v1/paired-devices", params: params, statuses: []int{200}, options: options})
}

// Delete revokes a paired device. Closes its connections, ends its push messages, and stops what it has started:
//
//   - the turns that it has sent, steered or edited, also queued ones
//   - the terminals that it has opened or typed into
//   - its landings, reviews, comparisons, automatic merges and runs of automations, also runs whose step it has approved
//
// The automations that it has created, changed or resumed are paused, and their runs are cancelled.
//
// `DELETE /api/v1/paired-devices/{pairedDeviceId}`.
func (s *PairedDevicesService) Delete(ctx context.Context, pairedDeviceID string, options ...CallOption) error {
	return perform(ctx, s.client, &call{route: "DELETE /api/v1/paired-devices/{pairedDeviceId}", path: []any{pairedDeviceID}, statuses: []int{204}, mode: modeKeyed, options: options})
}

// OperationsService has the endpoints of Client.Operations.
type OperationsService struct{ client *Client }

// Health liveness probe. Does not check dependencies.
//
// `GET /health`.
func (s *OperationsService) Health(ctx context.Context, options ...CallOption) (*Health, error) {
	return fetch[*Health](ctx, s.client, &call{route: "GET /health", statuses: []int{200}, options: options})
}

// Ready readiness probe. Reports the status and latency of each dependency. The HTTP status is 503 if a required dependency is
// unavailable.
//
// `GET /ready`.
func (s *OperationsService) Ready(ctx context.Context, options ...CallOption) (*Readiness, error) {
	return fetch[*Readiness](ctx, s.client, &call{route: "GET /ready", statuses: []int{200, 503}, options: options})
}

// Metrics returns metrics in the Prometheus text format.
//
// `GET /metrics`.
func (s *OperationsService) Metrics(ctx context.Context, options ...CallOption) (io.ReadCloser, error) {
	return download(ctx, s.client, &call{route: "GET /metrics", statuses: []int{200}, options: options})
}

// Openapi returns the OpenAPI document of this API.
//
// `GET /api/v1/openapi.json`.
func (s *OperationsService) Openapi(ctx context.Context, options ...CallOption) (map[string]any, error) {
	return fetch[map[string]any](ctx, s.client, &call{route: "GET /api/v1/openapi.json", statuses: []int{200}, options: options})
}
