import { randomUUID } from "node:crypto";
import type { Holding } from "../../generated/gateway/types.ts";
import { isProgram } from "../agents/agent-problems.ts";
import { AgentsOperations, type AgentWriter } from "../agents/agents-operations.ts";
import { knownAgentOf } from "../agents/known-agents.ts";
import { clusterStates } from "../agents/sandbox/policy/cluster-states.ts";
import { sandboxInstructions } from "../agents/sandbox/sandbox-instructions.ts";
import type { Module, ModuleContext } from "../core/modules/module.ts";
import type { Membership } from "../core/request/membership.ts";
import { askWorker, onWorker } from "../core/request/on-worker.ts";
import { type Actor, BY_GATEWAY } from "../core/storage/journal-entry.ts";
import { FilesService, SessionFilesOperations } from "../files/workspace/files-service.ts";
import { AgentChecks } from "./agent/agent-checks.ts";
import { OfferedSettings } from "./agent/settings/offered-settings.ts";
import { deleteLimitsOf } from "./agent/usage-limits.ts";
import { ActivityOperations, ActivityService } from "./api/activity-service.ts";
import { type BackgroundSessions, type BackgroundSessionsOptions, backgroundSessions } from "./api/background/background-sessions.ts";
import { SideQuestions } from "./api/background/side-questions.ts";
import { WorkspaceReducer } from "./api/background/workspace-reducer.ts";
import { ConversationsOperations, ConversationsService } from "./api/conversations-service.ts";
import { EventStreams } from "./api/event-streams.ts";
import { SessionForker, type SessionForkerOptions } from "./api/forking/session-forker.ts";
import { LimitChoicesOperations, limitFields, Pauses } from "./api/pauses.ts";
import { PreparedSessions } from "./api/prepared-sessions.ts";
import { SessionFoldersOperations } from "./api/session-folders-operations.ts";
import { SessionRemover, type SessionRemoverOptions } from "./api/session-remover.ts";
import { PreparedSessionOperations, SessionsOperations } from "./api/sessions-operations.ts";
import { SessionsService, type SessionsServiceOptions } from "./api/sessions-service.ts";
import { SessionSettingsOperations, SettingsService } from "./api/settings-service.ts";
import { AccessChanges } from "./api/sharing/access-changes.ts";
import { AttemptAccess } from "./api/sharing/attempt-access.ts";
import { FormerReaders, hideDeletedSessions } from "./api/sharing/former-readers.ts";
import { type MemberNames, PrivateSessionsOperations, SessionInvitationsOperations } from "./api/sharing/sharing-operations.ts";
import { SessionQueueOperations, TurnsService } from "./api/turns-service.ts";
import { initialScope, type PersonalLookup } from "./credential-scope.ts";
import { formerMembers } from "./former-members.ts";
import { versionBlobs } from "./git/checkpoint-files.ts";
import { HistoryService } from "./history/history-service.ts";
import { CopyRemover } from "./homes/copy-remover.ts";
import { OwnMachine } from "./homes/own-machine.ts";
import { SessionHomes } from "./homes/session-homes.ts";
import { AddedServers } from "./mcp/added-servers.ts";
import { McpConnections } from "./mcp/mcp-connections.ts";
import {
  AgentMcpServersOperations,
  McpConnectionsOperations,
  SessionMcpServersOperations,
  TenantMcpServersOperations,
} from "./mcp/mcp-operations.ts";
import { MCP_SECRETS } from "./mcp/mcp-server-store.ts";
import { McpServers } from "./mcp/mcp-servers.ts";
import type { OAuthSecrets } from "./mcp/oauth-grant.ts";
import { TenantMcpServers } from "./mcp/tenant-mcp-servers.ts";
import { FileSaver } from "./restoring/file-saver.ts";
import { RestoreService } from "./restoring/restore-service.ts";
import { RewindService, type RewindServiceOptions, RewindsOperations } from "./restoring/rewind-service.ts";
import type { SessionParts } from "./session-parts.ts";
import type { PreparedRepositories } from "./session-repositories.ts";
import { AgentSignIns, AgentSignInsOperations, type SignInKeeper } from "./sign-ins/agent-sign-ins.ts";
import { runSignIn, type SignInRunOptions } from "./sign-ins/run-sign-in.ts";

/** Services of sessions that other modules use. */
export interface Sessions extends SessionParts {
  readonly sessions: SessionsService;
  readonly turns: TurnsService;
  readonly history: HistoryService;
  readonly forker: SessionForker;
  readonly streams: EventStreams;
  readonly background: BackgroundSessions;
  readonly accessChanges: AccessChanges;
  readonly attemptAccess: AttemptAccess;
  readonly rewinds: RewindService;
  readonly reducer: WorkspaceReducer;
  readonly conversations: ConversationsService;
  readonly pauses: Pauses;
  readonly mcpConnections: McpConnections;
  /** Ends the access that former members still have, and deletes the MCP servers that they have added during their removal. */
  readonly settleFormerMembers: (tenantId: string) => Promise<void>;
}

/** The services that sessions need from modules of higher layers. */
interface Needs {
  readonly parts: SessionParts;
  /** See `SessionHomesOptions`. */
  readonly developerTenant: string | null;
  readonly people: { readonly members: MemberNames & BackgroundSessionsOptions["members"] };
  readonly settings: Pick<SessionsServiceOptions, "defaultsOf" | "defaultVisibility"> &
    Pick<SessionRemoverOptions & SessionForkerOptions, "configuration">;
  readonly repositories: Pick<SessionsServiceOptions, "repositories"> &
    Pick<RewindServiceOptions, "pullRequests"> & { readonly preparedClones: PreparedRepositories };
  readonly credentials: {
    readonly store: {
      find(tenantId: string, name: string): Promise<string | null>;
      /** Resolves with null if the tenant has no such credential. */
      read(tenantId: string, name: string): Promise<object | null>;
    };
    readonly personal: PersonalLookup;
    readonly mcp: OAuthSecrets;
    readonly signIns: SignInKeeper & { list(owner: null): Promise<{ readonly agentType: string; readonly folder: string }[]> };
  };
  readonly tenantAgents: { readonly tenantAgents: AgentWriter };
  readonly agentPrograms: Pick<SignInRunOptions, "programs">;
}

/** Serves sessions with their turns, history and files, and the list of agents. */
export function sessionsModule({ storage, platform, gateways, config, logger, now }: ModuleContext, needs: Needs) {
  const { parts, developerTenant, people, settings } = needs;
  const { repositories, preparedClones, pullRequests } = needs.repositories;
  const { store: credentials, personal, signIns: signInKeeper } = needs.credentials;
  const { catalogues, podium, broadcaster, activity, credits, directory, list, owners, launchSettings } = parts;
  const { layout } = storage;
  const catalogue = catalogues.operator;
  const checks = new AgentChecks({
    catalogues,
    launchSettings,
    ledger: credits,
    agentLimit: parts.agentLimit,
    layout,
    now,
    logger,
  });
  const homes = new SessionHomes({ layout, catalogue, developerTenant, env: process.env, now, logger });
  const copies = new CopyRemover({ storage, config, catalogues, owners, checks, homes, gateways, now, logger });
  const forMcp = { ...needs.credentials.mcp, store: parts.mcpStore, networks: config.webhookNetworks };
  const hasSandbox = onWorker(gateways, "sandbox.works", async () => parts.sandboxPolicy.support.launcher !== null);
  const tenantServers = new TenantMcpServers({
    ...forMcp,
    outdateAgents: parts.outdateAgents,
    credential: (tenantId, name) => credentials.find(tenantId, name),
    permitsCommands: async () => config.devMode || hasSandbox(null, { labels: [] }),
  });
  const mcpConnections = new McpConnections({ ...parts, ...forMcp, servers: tenantServers, storage, gateways, logger, now });
  const mcpServers = new McpServers({ ...forMcp, connections: mcpConnections, ofTenant: tenantServers, catalogues });
  launchSettings.add(mcpServers.provide);
  launchSettings.add(async ({ session }) => ({ placeholderFile: layout.keyPlaceholder(session.id) }));
  launchSettings.add(new OwnMachine({ homes, catalogue, developerTenant, env: process.env, logger }).provide);
  launchSettings.add(homes.provideProject);
  launchSettings.add(needs.agentPrograms.programs.provide);
  launchSettings.add(async ({ session }) => ({ instructions: session.instructions ?? "" }));
  launchSettings.addLast(async ({ session, tenantCatalogue = catalogue }, earlier) => {
    const entry = tenantCatalogue.entries.get(session.agentType);
    const isOwnProgram = entry !== undefined && knownAgentOf(entry) === undefined;
    return {
      instructions: sandboxInstructions(entry, earlier.isolation),
      instructionsCanWait: isOwnProgram && earlier.instructions === "",
    };
  });
  const scopeOf = initialScope(personal, catalogue);
  const summaryFor = async (caller: Pick<Membership, "tenantId" | "userId" | "key">, agentType: string) =>
    caller.key === null ? personal.summary(caller, agentType) : null;
  const accessChanges = new AccessChanges(broadcaster, activity);
  const queue = gateways.queue("session-access");
  const attemptAccess = new AttemptAccess({ storage, queue, directory, list, broadcaster, accessChanges, logger });
  const formerReaders = new FormerReaders(storage, accessChanges);
  const addedServers = new AddedServers({ storage, logger, store: parts.mcpStore, ofTenant: tenantServers, directory });
  const endingsOf = async (tenantId: string, userIds: readonly string[], actor: Actor, isRemoval: boolean) => [
    ...(await formerReaders.exclude(tenantId, userIds, actor)),
    ...(await addedServers.deletionsOf(tenantId, userIds, actor, isRemoval)),
  ];
  const { defaultVisibility } = settings;
  const { configuration } = settings;
  const remover = new SessionRemover({ storage, directory, repositories, credits, copies, configuration, podium, logger });
  const reducer = new WorkspaceReducer({ ...parts, storage, gateways, platform, logger, now });
  const prepared = new PreparedSessions({ ...parts, config, storage, gateways, clones: preparedClones, remover, now, logger });
  const sessions = new SessionsService({
    onArchived: (key) => reducer.soon(key, "archived"),
    storage,
    placement: parts.placement,
    sessions: directory,
    list,
    catalogues,
    broadcaster,
    activity,
    titleFor: async (tenantId, { id: sessionId, agentType, createdBy: userId, credentialScope }, turn, signal) => {
      const agents = await catalogues.of(tenantId, agentType);
      const isShared = credentialScope === "shared" || agents.tenantAgent(agentType) !== undefined;
      const ofCreator = async (name: string) => (isShared ? null : personal.find({ tenantId, userId }, name));
      const keyOf = async (name: string) => (await ofCreator(name)) ?? credentials.find(tenantId, name);
      const ids = { sessionId, userId, turnId: randomUUID() };
      // Without a cost, the usage is only counted.
      return agents.titleFor(agentType, turn, keyOf, (usage) => credits.chargeSideQuestion(tenantId, ids, usage), signal);
    },
    scopeOf,
    approvers: parts.approvers,
    repositories,
    mcpServers,
    defaultsOf: settings.defaultsOf,
    defaultVisibility,
    accessChanges,
    attemptAccess,
    remover,
    prepared,
    now,
    logger,
  });
  const turns = new TurnsService(sessions);
  const history = new HistoryService(storage);
  const streams = new EventStreams(broadcaster, storage.sessionEvents);
  const files = new FilesService(storage, (sessionId) => versionBlobs(storage.layout, sessionId));
  const rewinds = new RewindService({ storage, checkpoints: parts.git.checkpoints, pullRequests, copies, logger });
  const restoring = new RestoreService({ storage, files, rewinds, logger });
  const questions = new SideQuestions({ ...parts, storage, logger, now });
  const conversations = new ConversationsService({ ...parts, storage, copies, mcpServers, questions, defaultsOf: settings.defaultsOf });
  const pauses = new Pauses({ conversations, members: people.members, logger });
  const { approvers, git } = parts;
  const forker = new SessionForker({
    configuration,
    catalogues,
    defaultsOf: settings.defaultsOf,
    logger,
    storage,
    directory,
    sessions,
    history,
    mcpServers,
    scopeOf,
    approvers,
    defaultVisibility,
    attemptAccess,
    git,
    repositories,
  });
  const sharing = { storage, directory, records: parts.records, sessions, members: people.members };
  const forSignIns = {
    catalogue,
    sandboxPolicy: parts.sandboxPolicy,
    homes,
    programs: needs.agentPrograms.programs,
    checks,
    layout,
    logger,
  };
  const signIns = new AgentSignIns({ catalogue, run: (signIn) => runSignIn(forSignIns, signIn), keeper: signInKeeper, gateways, now });
  const hasProgram = askWorker(gateways, "agents.has-program", (command: string) => isProgram(command, process.env["PATH"] ?? ""));
  const prefersSignIn = askWorker(gateways, "agents.prefers-sign-in", async (agentType: string) => {
    const entry = catalogue.entries.get(agentType);
    const stored = config.devMode ? (await signInKeeper.list(null)).find((one) => one.agentType === agentType) : undefined;
    return entry !== undefined && homes.prefersSignIn(entry, config.sandbox.mode === "required", stored?.folder);
  });
  const offered = new OfferedSettings({
    gateways,
    catalogues,
    checks,
    summaryFor,
    podium,
    now,
  });
  return {
    ...parts,
    sessions,
    turns,
    history,
    streams,
    forker,
    accessChanges,
    attemptAccess,
    reducer,
    rewinds,
    conversations,
    pauses,
    mcpConnections,
    async settleFormerMembers(tenantId: string) {
      const former = await formerMembers(storage, tenantId);
      const statements = former.length === 0 ? [] : await endingsOf(tenantId, former, BY_GATEWAY, false);
      if (statements.length > 0)
        await storage.transact({ kind: "registry", tenantId }, [...statements, ...former.map(hideDeletedSessions)]);
    },
    background: backgroundSessions({ storage, now, owners, sessions, turns, broadcaster, members: people.members, reducer, logger }),
    operations: {
      sessions: new SessionsOperations({ sessions, turns, restoring, history, storage, streams, forker }),
      preparedSession: new PreparedSessionOperations(sessions, prepared),
      activity: new ActivityOperations({ feed: activity, streams }),
      sessionInvitations: new SessionInvitationsOperations(sharing),
      privateSessions: new PrivateSessionsOperations(sharing),
      sessionQueue: new SessionQueueOperations(turns),
      sessionPauses: pauses,
      limitChoices: new LimitChoicesOperations(parts),
      sessionSettings: new SessionSettingsOperations(storage, approvers),
      sessionMcpServers: new SessionMcpServersOperations(mcpServers),
      agentMcpServers: new AgentMcpServersOperations(mcpServers, catalogues),
      mcpServers: new TenantMcpServersOperations(tenantServers),
      mcpConnections: new McpConnectionsOperations(mcpConnections),
      sessionRewinds: new RewindsOperations(rewinds),
      sessionConversations: new ConversationsOperations(conversations),
      sessionFiles: new SessionFilesOperations(files, new FileSaver(layout)),
      sessionFolders: new SessionFoldersOperations(layout, config.devMode),
      agentSignIns: new AgentSignInsOperations(signIns, { isPersonal: !config.devMode }),
      personalSignIns: new AgentSignInsOperations(signIns, { isPersonal: true }),
      agents: new AgentsOperations({
        catalogues,
        writer: needs.tenantAgents.tenantAgents,
        offered,
        sandboxPolicy: parts.sandboxPolicy,
        sandboxes: clusterStates(gateways, parts.sandboxPolicy),
        personalKeys: summaryFor,
        limitFields: async (caller, agentType) =>
          limitFields(parts.usageLimits, caller, agentType, (await summaryFor(caller, agentType)) !== null),
        prefersSignIn: async (agentType, { workerLabels: labels = [] }) =>
          (await prefersSignIn(agentType, { labels, key: agentType })) ?? false,
        hasProgram: async ({ command, workerLabels: labels = [] }) => (await hasProgram(command, { labels, key: command })) ?? true,
        hasCredential: async (caller, agentType, name, isShared) =>
          (!isShared && (await summaryFor(caller, agentType))?.replaced.includes(name)) ||
          // Without the configuration store, nothing is known to be missing.
          (await credentials.read(caller.tenantId, name).catch(() => undefined)) !== null,
      }),
    },
    messages: {
      sessions,
      activity: new ActivityService(activity),
      turns,
      settings: new SettingsService(),
      history,
      files,
      restoring,
      conversations,
    },
    jobs: [copies.job, mcpConnections.revocationJob],
    sweepFolder(tenantIds) {
      // It can take hours, and other sweeps follow.
      void reducer.sweep();
      return homes.sweep(tenantIds);
    },
    stop: () => Promise.all([signIns.close(), prepared.discardAll(), questions.stop(), reducer.stop(), parts.agentLimit.close()]),
    stopTenant: (tenantId) => prepared.discardAll(tenantId),
    close: () => Promise.all([parts.git.sandboxes.releaseAll(), mcpConnections.close()]),
    holdingsOf: async (tenantId, userId) => [
      ...(await addedServers.holdingsOf(tenantId, userId)),
      ...(await formerReaders.privateSessionsOf(tenantId, userId)).map(
        (id): Holding => ({ kind: "privateSession", id, sessionId: id, outcome: "kept" }),
      ),
    ],
    onMemberRemoval: async (tenantId, userId, actor) => [
      deleteLimitsOf(userId),
      hideDeletedSessions(userId),
      ...(await endingsOf(tenantId, [userId], actor, true)),
    ],
    encryptedColumns: [MCP_SECRETS],
    auditNames: [{ prefix: "sessions/", table: "sessions", id: "id", name: "CASE visibility WHEN 'tenant' THEN name ELSE '' END" }],
  } satisfies Module & Sessions;
}
