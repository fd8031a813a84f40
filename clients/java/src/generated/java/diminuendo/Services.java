// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of the REST API, by resource. */
public abstract class Services {
  final Caller caller;

  Services(Caller caller) { this.caller = caller; }

  public ActivityService activity() { return new ActivityService(caller); }
  public AgUiService agUi() { return new AgUiService(caller); }
  public AgUiThreadsService agUiThreads() { return new AgUiThreadsService(caller); }
  public AgentMcpServersService agentMcpServers() { return new AgentMcpServersService(caller); }
  public AgentProgramsService agentPrograms() { return new AgentProgramsService(caller); }
  public AgentSignInsService agentSignIns() { return new AgentSignInsService(caller); }
  public AgentsService agents() { return new AgentsService(caller); }
  public ApiKeysService apiKeys() { return new ApiKeysService(caller); }
  public AuditService audit() { return new AuditService(caller); }
  public AutomationRunStepsService automationRunSteps() { return new AutomationRunStepsService(caller); }
  public AutomationRunsService automationRuns() { return new AutomationRunsService(caller); }
  public AutomationsService automations() { return new AutomationsService(caller); }
  public BillingService billing() { return new BillingService(caller); }
  public ComparisonsService comparisons() { return new ComparisonsService(caller); }
  public CredentialsService credentials() { return new CredentialsService(caller); }
  public DirectoriesService directories() { return new DirectoriesService(caller); }
  public ExportsService exports() { return new ExportsService(caller); }
  public FileLinksService fileLinks() { return new FileLinksService(caller); }
  public FilesService files() { return new FilesService(caller); }
  public FlagsService flags() { return new FlagsService(caller); }
  public FoldersService folders() { return new FoldersService(caller); }
  public GatewaysService gateways() { return new GatewaysService(caller); }
  public GithubService github() { return new GithubService(caller); }
  public HostGrantsService hostGrants() { return new HostGrantsService(caller); }
  public ImportsService imports() { return new ImportsService(caller); }
  public InboxService inbox() { return new InboxService(caller); }
  public IntegrationsService integrations() { return new IntegrationsService(caller); }
  public InvitationsService invitations() { return new InvitationsService(caller); }
  public JobsService jobs() { return new JobsService(caller); }
  public JournalService journal() { return new JournalService(caller); }
  public LandingsService landings() { return new LandingsService(caller); }
  public LimitChoicesService limitChoices() { return new LimitChoicesService(caller); }
  public McpService mcp() { return new McpService(caller); }
  public McpConnectionsService mcpConnections() { return new McpConnectionsService(caller); }
  public McpServersService mcpServers() { return new McpServersService(caller); }
  public MeService me() { return new MeService(caller); }
  public MembersService members() { return new MembersService(caller); }
  public ModelListsService modelLists() { return new ModelListsService(caller); }
  public NotificationsService notifications() { return new NotificationsService(caller); }
  public OperationsService operations() { return new OperationsService(caller); }
  public PairedDevicesService pairedDevices() { return new PairedDevicesService(caller); }
  public PermissionRulesService permissionRules() { return new PermissionRulesService(caller); }
  public PersonalCredentialsService personalCredentials() { return new PersonalCredentialsService(caller); }
  public PersonalSignInsService personalSignIns() { return new PersonalSignInsService(caller); }
  public PersonalSignedInAgentsService personalSignedInAgents() { return new PersonalSignedInAgentsService(caller); }
  public PreparedSessionService preparedSession() { return new PreparedSessionService(caller); }
  public PrivateSessionsService privateSessions() { return new PrivateSessionsService(caller); }
  public ProjectsService projects() { return new ProjectsService(caller); }
  public RepositoriesService repositories() { return new RepositoriesService(caller); }
  public RepositorySetupsService repositorySetups() { return new RepositorySetupsService(caller); }
  public RetentionService retention() { return new RetentionService(caller); }
  public ReviewsService reviews() { return new ReviewsService(caller); }
  public RolesService roles() { return new RolesService(caller); }
  public RoomTokensService roomTokens() { return new RoomTokensService(caller); }
  public RoomsService rooms() { return new RoomsService(caller); }
  public SearchService search() { return new SearchService(caller); }
  public SessionBranchService sessionBranch() { return new SessionBranchService(caller); }
  public SessionBranchNamesService sessionBranchNames() { return new SessionBranchNamesService(caller); }
  public SessionChangesService sessionChanges() { return new SessionChangesService(caller); }
  public SessionCommitsService sessionCommits() { return new SessionCommitsService(caller); }
  public SessionConversationsService sessionConversations() { return new SessionConversationsService(caller); }
  public SessionDeliveryWaysService sessionDeliveryWays() { return new SessionDeliveryWaysService(caller); }
  public SessionDiscardsService sessionDiscards() { return new SessionDiscardsService(caller); }
  public SessionDraftsService sessionDrafts() { return new SessionDraftsService(caller); }
  public SessionFilesService sessionFiles() { return new SessionFilesService(caller); }
  public SessionFoldersService sessionFolders() { return new SessionFoldersService(caller); }
  public SessionHostGrantsService sessionHostGrants() { return new SessionHostGrantsService(caller); }
  public SessionInvitationsService sessionInvitations() { return new SessionInvitationsService(caller); }
  public SessionMcpServersService sessionMcpServers() { return new SessionMcpServersService(caller); }
  public SessionPausesService sessionPauses() { return new SessionPausesService(caller); }
  public SessionPreviewsService sessionPreviews() { return new SessionPreviewsService(caller); }
  public SessionProcessesService sessionProcesses() { return new SessionProcessesService(caller); }
  public SessionPullRequestsService sessionPullRequests() { return new SessionPullRequestsService(caller); }
  public SessionQueueService sessionQueue() { return new SessionQueueService(caller); }
  public SessionRewindsService sessionRewinds() { return new SessionRewindsService(caller); }
  public SessionSettingsService sessionSettings() { return new SessionSettingsService(caller); }
  public SessionTestsService sessionTests() { return new SessionTestsService(caller); }
  public SessionValuesService sessionValues() { return new SessionValuesService(caller); }
  public SessionsService sessions() { return new SessionsService(caller); }
  public SignInProvidersService signInProviders() { return new SignInProvidersService(caller); }
  public SignedInAgentsService signedInAgents() { return new SignedInAgentsService(caller); }
  public SkillsService skills() { return new SkillsService(caller); }
  public StorageService storage() { return new StorageService(caller); }
  public TenantSettingsService tenantSettings() { return new TenantSettingsService(caller); }
  public TenantsService tenants() { return new TenantsService(caller); }
  public TurnsService turns() { return new TurnsService(caller); }
  public UploadsService uploads() { return new UploadsService(caller); }
  public UsersService users() { return new UsersService(caller); }
  public WebhooksService webhooks() { return new WebhooksService(caller); }
}
