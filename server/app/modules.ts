import { JobRunner } from "../core/jobs/job-runner.ts";
import { JournalReaders } from "../core/jobs/journal-readers.ts";
import { EmailDomains } from "../core/platform/email-domains.ts";
import { GatewayDatabase } from "../core/platform/gateway-database.ts";
import { MembershipIndex } from "../core/platform/membership-index.ts";
import { OperatorAuthority } from "../core/platform/operator-authority.ts";
import type { PlatformDatabase } from "../core/platform/platform-database.ts";
import type { RoleGrant } from "../core/request/role-grant.ts";
import { EncryptionKeys } from "../core/security/encryption-keys.ts";
import { SealedSecrets } from "../core/security/sealed-secrets.ts";
import type { Queue } from "../core/util/serial-queue.ts";
import { Denials } from "../features/audit/denials.ts";
import { Retention } from "../features/audit/retention.ts";
import { AgentTurns } from "../features/automations/agent-turns.ts";
import type { Automations } from "../features/automations/automations.ts";
import { createAutomations } from "../features/automations/automations-module.ts";
import { agentCredentials } from "../features/credentials/agent-credentials.ts";
import { Credentials } from "../features/credentials/credentials.ts";
import { KeyRotation } from "../features/credentials/key-rotation.ts";
import { SEALED_COLUMNS, sealedColumn } from "../features/credentials/sealed-column.ts";
import { createTransfers, type Transfers } from "../features/import-export/transfers-module.ts";
import { addConversations } from "../features/integrations/conversations-module.ts";
import { createIntegrations, type Integrations } from "../features/integrations/integrations-module.ts";
import { createNotifications, type Notifications } from "../features/notifications/notifications-module.ts";
import type { RoomAgents } from "../features/rooms/agents/room-agents.ts";
import type { RoomDirectory } from "../features/rooms/room-directory.ts";
import { createRooms } from "../features/rooms/rooms-module.ts";
import { SearchService } from "../features/search/search-service.ts";
import type { ConfigStore } from "../features/settings/config-store.ts";
import { ConfigurationService } from "../features/settings/configuration-service.ts";
import { projectDefaults } from "../features/settings/projects/project-defaults.ts";
import { skillsProvision } from "../features/skills/skills-provision.ts";
import { SkillsService } from "../features/skills/skills-service.ts";
import { createWebhooks } from "../features/webhooks/webhooks-module.ts";
import type { WebhooksOperations } from "../features/webhooks/webhooks-operations.ts";
import { createUploadedFiles, type UploadedFiles } from "../files/uploads/uploads-module.ts";
import { FilesService } from "../files/workspace/files-service.ts";
import { OpenAccess } from "../identity/people/access/open-access.ts";
import { ApiKeyDirectory } from "../identity/people/api-keys/api-key-directory.ts";
import { ApiKeyStore } from "../identity/people/api-keys/api-key-store.ts";
import { KeyFiles } from "../identity/people/api-keys/key-files.ts";
import { Authenticator, DEVELOPER } from "../identity/people/auth/authenticator.ts";
import { AutoJoin } from "../identity/people/invitations/auto-join.ts";
import { Invitations } from "../identity/people/invitations/invitations.ts";
import { MemberDirectory } from "../identity/people/members/member-directory.ts";
import { RoleChanges } from "../identity/people/members/role-changes.ts";
import { ProviderStore } from "../identity/people/providers/provider-store.ts";
import { SsoProviders } from "../identity/people/providers/sso-providers.ts";
import { RoleStore } from "../identity/people/roles/role-store.ts";
import { EventStreams } from "../sessions/event-streams.ts";
import { HistoryService } from "../sessions/history/history-service.ts";
import { type BackgroundSessions, backgroundSessions } from "../sessions/owners/background-sessions.ts";
import { RestoreService } from "../sessions/restoring/restore-service.ts";
import type { SessionParts } from "../sessions/session-parts.ts";
import { SessionsService } from "../sessions/sessions-service.ts";
import { TurnsService } from "../sessions/turns-service.ts";
import { createConfigStore } from "./config-store.ts";
import type { Core } from "./core.ts";
import { createRoomAgents } from "./room-agents.ts";

/** The services behind all surfaces. */
export interface Services {
  /** Define the kinds of jobs while the services are created. */
  jobs: JobRunner;
  /** Define the readers while the services are created. */
  readers: JournalReaders;
  access: OpenAccess;
  members: MemberDirectory;
  platform: PlatformDatabase;
  operators: OperatorAuthority;
  memberships: MembershipIndex;
  emailDomains: EmailDomains;
  invitations: Invitations;
  apiKeys: { directory: ApiKeyDirectory; store: ApiKeyStore; files: KeyFiles };
  roles: RoleStore;
  providers: ProviderStore;
  companies: SsoProviders;
  credentials: Credentials;
  keyRotation: KeyRotation;
  autoJoin: AutoJoin;
  /** Changes of the members and roles of each tenant, which run one after the other. */
  memberChanges: Queue;
  roleChanges: RoleChanges;
  /** Connections of tenants to other services. */
  integrations: Integrations;
  authenticator: Authenticator;
  configStore: ConfigStore;
  configuration: ConfigurationService;
  sessions: SessionsService;
  turns: TurnsService;
  background: BackgroundSessions;
  agentTurns: AgentTurns;
  streams: EventStreams;
  history: HistoryService;
  files: FilesService;
  uploadedFiles: UploadedFiles;
  restoring: RestoreService;
  skills: SkillsService;
  rooms: RoomDirectory;
  search: SearchService;
  roomAgents: RoomAgents;
  webhooks: WebhooksOperations;
  automations: Automations;
  transfers: Transfers;
  denials: Denials;
  retention: Retention;
  notifications: Notifications;
}

export function createServices(core: Core, parts: SessionParts): Services {
  const { broadcaster, activity, credits, directory, list, provisions } = parts;
  const { storage, gate, gateways, config, catalogue, verifier, observer, log, now } = core;
  const { warn } = observer;
  const isActive = (tenantId: string) => gate.isActive(tenantId);
  const jobs = new JobRunner({ storage, gateways, warn, now, isActive, onAttempt: observer.job });
  const hasClients = (tenantId: string) => broadcaster.members(tenantId).size > 0;
  const readers = new JournalReaders({ storage, gateways, warn, isActive, hasClients });
  const access = new OpenAccess(now, gate);
  const platform = new GatewayDatabase(storage);
  const operators = new OperatorAuthority({
    platform,
    userIds: config.operators ?? (config.devMode ? [DEVELOPER.userId] : []),
    hasAccounts: config.builtinIdentity !== null,
    isRemoved: async (tenantId, userId) =>
      (await directory.storedTenants()).includes(tenantId) && (await members.read(tenantId, userId))?.removed === 1,
    now,
    warn,
  });
  const memberships = new MembershipIndex({ database: platform, storage, tenants: () => directory.storedTenants(), warn });
  const members = new MemberDirectory({
    storage,
    sessions: directory,
    index: memberships,
    autoJoinRole: config.autoJoinRole,
    hasAccounts: config.builtinIdentity !== null,
    warn,
    now,
  });
  const apiKeyStore = new ApiKeyStore(storage);
  const keyFiles = new KeyFiles(storage.layout.apiKeys);
  const apiKeys = new ApiKeyDirectory({
    store: apiKeyStore,
    files: keyFiles,
    members,
    sessions: directory,
    gateways: core.gateways,
    now,
    warn,
  });
  const configStore = createConfigStore(core);
  const configuration = new ConfigurationService({ store: configStore, sessions: parts.records, warn });
  const encryptionKeys = new EncryptionKeys(config.encryptionKeys, storage.layout.encryptionKeys);
  const secrets = new SealedSecrets(encryptionKeys);
  // Before the other sources of provisions, which add to the files of the repository.
  const integrations = createIntegrations(core, parts, secrets, (...change) => sessions.changeRepository(...change));
  const sessions: SessionsService = new SessionsService({
    storage,
    sessions: directory,
    list,
    catalogue,
    broadcaster,
    activity,
    titleFor: (tenantId, agentType, turn, signal) =>
      catalogue.titleFor(agentType, turn, (name) => credentials.find(tenantId, name), signal),
    repositories: integrations.repositories,
    defaultsOf: (tenantId, projectId) => projectDefaults(configStore, tenantId, projectId),
    releaseCredits: (tenantId, sessionId) => credits.releaseSession(tenantId, sessionId),
    onDeleted: (tenantId, sessionId) => {
      void configuration.forgetSession(tenantId, sessionId);
      core.podium?.records.releaseSession(sessionId).catch((error: unknown) => {
        warn(tenantId, sessionId, "deleting the instance of a session on Podium failed", error);
      });
    },
    now,
    warn,
  });
  const { layout } = storage;
  const skills = new SkillsService({ store: configStore, changes: core.gateways.queue("skills"), layout, warn, now });
  provisions.add(skillsProvision({ skills, layout, folderOf: (agentType) => catalogue.skillsFolder(agentType), warn }));
  const search = new SearchService({
    storage,
    uploads: parts.uploads,
    store: configStore,
    gate: core.gate,
    embedding: config.embedding,
    onFault: observer.fault,
    warn,
  });
  core.gate.addPart(search);
  const turns = new TurnsService(sessions);
  const memberOf = (tenantId: string, userId: string) => members.current(tenantId, userId);
  const onBehalf = { owners: parts.owners, turns, broadcaster, memberOf, log };
  const background = backgroundSessions(onBehalf);
  const defaultAgent = async (tenantId: string, projectId: string) => (await projectDefaults(configStore, tenantId, projectId)).agentType;
  const agentTurns = new AgentTurns({ ...onBehalf, sessions, background, gateways, storage, catalogue, defaultAgent });
  addConversations(integrations.service, core, parts, { members, sessions, background, platform, configStore });
  const notifications = createNotifications(core, parts, { jobs, readers, members, platform, configStore, background }, encryptionKeys);
  const files = new FilesService(storage);
  const roles = new RoleStore(storage);
  const providers = new ProviderStore(storage, secrets);
  const credentials = new Credentials({ store: configStore, secrets, now, warn });
  provisions.add(agentCredentials(credentials, catalogue));
  const emailDomains = new EmailDomains(platform, now);
  const memberChanges = core.gateways.queue("members");
  const roleChanges = new RoleChanges({ members, broadcaster, access, operators });
  const onJoined = (tenantId: string, userId: string, role: RoleGrant) => roleChanges.apply(tenantId, userId, role);
  const autoJoin = new AutoJoin({
    storage,
    gateways: core.gateways,
    members,
    index: memberships,
    roles,
    changes: memberChanges,
    onJoined,
    now,
  });
  const rooms = createRooms(core, parts, { members, configStore });
  const automations = createAutomations(core, parts, { jobs, readers, members, background, agentTurns }, secrets);
  return {
    jobs,
    readers,
    access,
    members,
    platform,
    operators,
    memberships,
    invitations: new Invitations({ storage, sessions: directory, roles, index: memberships, changes: memberChanges, now, onJoined }),
    apiKeys: { directory: apiKeys, store: apiKeyStore, files: keyFiles },
    roles,
    emailDomains,
    providers,
    companies: new SsoProviders({ store: providers, sessions: directory, domains: emailDomains, autoJoin, warn }),
    credentials,
    keyRotation: new KeyRotation(secrets, [credentials.sealedRecords, ...SEALED_COLUMNS.map((column) => sealedColumn(storage, column))]),
    autoJoin,
    memberChanges,
    roleChanges,
    integrations,
    authenticator: new Authenticator(verifier, members, access, apiKeys, { gate, operators }),
    configStore,
    configuration,
    sessions,
    turns,
    background,
    agentTurns,
    streams: new EventStreams(broadcaster, storage.sessionEvents),
    history: new HistoryService(storage),
    files,
    uploadedFiles: createUploadedFiles(core, parts, { members, configStore }, apiKeyStore, encryptionKeys),
    restoring: new RestoreService({ storage, files, warn }),
    skills,
    search,
    rooms,
    roomAgents: createRoomAgents(core, parts, { rooms, jobs, members, agentTurns }),
    webhooks: createWebhooks(core, jobs, readers, secrets),
    automations,
    transfers: createTransfers(core, parts, { jobs, automations, configStore, members, roles, rooms, skills }),
    denials: new Denials({ storage, warn }),
    retention: new Retention({ storage, store: configStore, readers: () => readers.names, now, warn }),
    notifications,
  };
}
