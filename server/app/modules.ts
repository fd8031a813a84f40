import type { Handlers } from "../../generated/gateway/handlers.ts";
import type { Operations } from "../../generated/gateway/operations.ts";
import { type CatalogueHooks, Catalogues } from "../agents/catalogue.ts";
import { billingModule } from "../billing/billing-module.ts";
import type { BillingHooks } from "../billing/billing-operations.ts";
import type { GatewayConnections } from "../cluster/cluster-drain.ts";
import { jobsModule } from "../core/modules/jobs-module.ts";
import type { ModuleContext, NamedModule } from "../core/modules/module.ts";
import { agUiModule } from "../features/ag-ui/ag-ui-module.ts";
import { agentProgramsModule } from "../features/agent-programs/agent-programs-module.ts";
import { auditModule } from "../features/audit/audit-module.ts";
import { ConfigurationRecorder } from "../features/audit/configuration-recorder.ts";
import { automationsModule } from "../features/automations/automations-module.ts";
import { dailyCosts } from "../features/automations/limits/daily-costs.ts";
import { githubResultsModule } from "../features/automations/posts/github-results-module.ts";
import { credentialsModule } from "../features/credentials/credentials-module.ts";
import { diskUsageModule } from "../features/disk-usage/disk-usage-module.ts";
import { diskMonitorModule } from "../features/gateways/disk-monitor-module.ts";
import { gatewaysModule } from "../features/gateways/gateways-module.ts";
import { transfersModule } from "../features/import-export/transfers-module.ts";
import { conversationsModule } from "../features/integrations/conversations-module.ts";
import { integrationsModule } from "../features/integrations/integrations-module.ts";
import { notificationsModule } from "../features/notifications/notifications-module.ts";
import { deviceWorkModule } from "../features/pairing/device-work-module.ts";
import { pairingModule } from "../features/pairing/pairing-module.ts";
import { retentionModule } from "../features/retention/retention-module.ts";
import { roomsModule } from "../features/rooms/rooms-module.ts";
import { searchModule } from "../features/search/search-module.ts";
import { settingsModule } from "../features/settings/settings-module.ts";
import { readForAgent } from "../features/settings/values/agent-values.ts";
import { skillsModule } from "../features/skills/skills-module.ts";
import { tenantAgentsModule } from "../features/tenant-agents/tenant-agents-module.ts";
import { tenantsModule } from "../features/tenants/tenants-module.ts";
import { turnCallsModule } from "../features/turn-calls/turn-calls-module.ts";
import { webhooksModule } from "../features/webhooks/webhooks-module.ts";
import { type UploadsHooks, uploadsModule } from "../files/uploads/uploads-module.ts";
import { DEVELOPER } from "../identity/people/auth/authenticator.ts";
import { peopleModule } from "../identity/people/people-module.ts";
import { comparisonsModule } from "../repositories/comparisons/comparisons-module.ts";
import type { DraftHooks } from "../repositories/drafts/drafts-operations.ts";
import { githubRepositoriesModule } from "../repositories/github-repositories-module.ts";
import { landingsModule } from "../repositories/landings/landings-module.ts";
import { leaverGrantsModule } from "../repositories/leaver-grants-module.ts";
import { repositoriesModule } from "../repositories/repositories-module.ts";
import { reviewsModule } from "../repositories/reviews/reviews-module.ts";
import { testRunsModule } from "../repositories/test-runs/test-runs-module.ts";
import { EditorProjects } from "../sessions/editor-projects.ts";
import { leaversModule } from "../sessions/leavers-module.ts";
import { previewsModule } from "../sessions/previews/previews-module.ts";
import { processesModule } from "../sessions/processes/processes-module.ts";
import type { SessionCall } from "../sessions/session-call.ts";
import type { SessionHooks } from "../sessions/session-hooks.ts";
import { createSessionParts } from "../sessions/session-parts.ts";
import { sessionsModule } from "../sessions/sessions-module.ts";
import type { ClientCall } from "../transports/websocket/client-connection.ts";
import type { OperatorRequest } from "./commands/operator/commands.ts";
import type { Core } from "./core.ts";
import { healthModule } from "./health-module.ts";
import { hiddenPaths } from "./hidden-paths.ts";
import { openSandboxPolicy } from "./sandbox-setup.ts";

/** The modules of a gateway, with the services that the process and the transports use. */
export type Modules = Awaited<ReturnType<typeof createModules>>;

/** Handlers of the groups of the spec, except those that the transports have themselves. */
type AllOperations = Omit<Operations<SessionCall>, "mcp">;
type AllMessages = Omit<Handlers<ClientCall>, "connection">;

/**
 * Creates all modules. Each takes its context, and one object with the modules that it needs.
 *
 * @param port the public port of this gateway
 * @param connections returns the connections, which are created later
 */
export async function createModules(core: Core, port: number, connections: () => GatewayConnections) {
  const { storage, config, cluster, verifier, catalogue, podium = null, identity = null, predefinedRooms: predefined = {}, logger } = core;
  const shared = cluster && (await import("../cluster/module-parts.ts")).moduleParts(cluster, logger, connections);
  const sandboxPolicy = await openSandboxPolicy(core);
  const all: NamedModule[] = [];
  const contextOf = (name: string): ModuleContext => ({ ...core, modules: all, logger: logger.child({ module: name }) });

  // Calls to modules that are created after their callers. No module may call one while it is being created.
  const hooks: CatalogueHooks & BillingHooks & UploadsHooks & SessionHooks & DraftHooks = {
    pricesOf: async (tenantId) => (await billing.budgets.read(tenantId)).budget.prices ?? {},
    outdateAgents: (outdated) => parts.outdateAgents(outdated),
    remoteSessions: () => clusterSessions,
    isOperator: (membership) => people.operators.includes(membership),
    memberIds: async (tenantId) => (await people.members.list(tenantId)).map(({ user_id }) => user_id),
    permissionsOf: (signer) => people.apiKeys.permissionsOf(signer),
    roleOf: async (tenantId, userId) => (await people.members.current(tenantId, userId))?.grant.name,
    approversOf: (tenantId) => settings.approversOf(tenantId),
    quotaOf: (tenantId) => settings.quotaOf(tenantId),
    permitsProject: (tenantId, folder) => repositories.folders.permits(tenantId, folder),
    standingApprovals: () => repositories.permissionRules,
    agentsOf: (tenantId) => tenantAgents.tenantAgents.read(tenantId),
    async onTenantOpened(tenantId) {
      await sessions.attemptAccess.settle(tenantId);
      await sessions.settleFormerMembers(tenantId);
    },
    async onLoaded(tenantId, session) {
      await sessions.rewinds.repositories.resume(tenantId, session);
      await modules.processes.onLoaded(tenantId, session);
      // It may come from a gateway that could not clone.
      if (cluster !== null && !session.record.archived) repositories.repositories.continueClone(tenantId, session.record);
    },
    onHandOver: (sessionId) => repositories.repositories.end(sessionId),
    repositoryLabels: async (tenantId, id) => (await repositories.registry.store.read(tenantId, id))?.workerLabels ?? [],
    onTitle: (title, session, tenantId) => void sessions.sessions.takeTitle(title, session, tenantId),
    switchAgent: (...request) => void sessions.pauses.switchAgent(...request),
    onIntervention: (session, cause) => landings.service.interrupt(session, cause),
    hasLimitedLanding: (tenantId, sessionId) => landings.hasCostLimit(tenantId, sessionId),
    mcpToken: (...request) => sessions.mcpConnections.token(...request),
    readConfig: (...request) => readForAgent(settings.configStore, ...request),
    describeReviews: (call) => reviews.service.describe(call),
    onCommitted: (committed) => rooms.onCommitted(committed),
    onProcesses: (message) => modules.processes.onProcesses(message),
    startInBackground: (session, processId, command) => modules.processes.startInBackground(session, processId, command),
  };
  const catalogues = new Catalogues(catalogue, hooks);

  // Modules that others need.
  const billing = billingModule(contextOf("billing"), { catalogues, hooks });
  const files = uploadsModule(contextOf("files"), { hooks });
  const parts = createSessionParts(contextOf("sessions"), { catalogues, podium, sandboxPolicy, billing, files, cluster, hooks });
  const clusterSessions = shared?.sessions(parts) ?? null;
  const editorProjects = new EditorProjects({
    layout: storage.layout,
    catalogues,
    isPermitted: hooks.permitsProject,
    hiddenPaths: () => hiddenPaths(config),
  });
  parts.launchSettings.add(async () => ({ gatewayPort: port }));
  parts.launchSettings.add(editorProjects.provide);
  const jobs = jobsModule(contextOf("jobs"), { parts });
  const roomLogIds = (tenantId: string, roomIds: readonly string[]): Promise<(string | null)[]> => rooms.rooms.logIdsOf(tenantId, roomIds);
  const people = peopleModule(contextOf("people"), { parts, verifier, identity, roomLogIds });
  const recorder = new ConfigurationRecorder({ storage, logger });
  const integrations = integrationsModule(contextOf("integrations"));
  const github = githubRepositoriesModule(contextOf("githubRepositories"), { integrations });
  const githubRepositories = github.service;
  const clusterStore = shared?.configStore ?? null;
  const settings = settingsModule(contextOf("settings"), { parts, recorder, repositories: githubRepositories, clusterStore });
  const developerTenant = config.devMode ? DEVELOPER.tenantId : null;
  const credentials = credentialsModule(contextOf("credentials"), { parts, people, settings, developerTenant });
  // Before skills and credentials, whose launch settings add to the files of the repository.
  const repositories = repositoriesModule(contextOf("repositories"), {
    people,
    parts,
    integrations,
    githubRepositories,
    credentials,
    hooks,
  });
  const skills = skillsModule(contextOf("skills"), { parts, settings });
  parts.launchSettings.add(credentials.provide);
  const tenantAgents = tenantAgentsModule(contextOf("tenantAgents"), { parts, credentials, billing });
  const agentPrograms = agentProgramsModule(contextOf("agentPrograms"), { parts, credentials });
  const sessions = sessionsModule(contextOf("sessions"), {
    parts,
    people,
    settings,
    repositories,
    credentials,
    tenantAgents,
    agentPrograms,
    developerTenant,
  });
  const audit = auditModule(contextOf("audit"), { sessions, settings });
  const pairing = pairingModule(contextOf("pairing"), { parts });
  const notifications = notificationsModule(contextOf("notifications"), { sessions, people, settings, pairing });
  const testRuns = testRunsModule(contextOf("test-runs"), { sessions, repositories });
  const comparisons = comparisonsModule(contextOf("comparisons"), { sessions, files, people, settings, repositories, testRuns });
  const turnCalls = turnCallsModule(contextOf("turnCalls"), { sessions, people });
  const automationCosts = dailyCosts(core);
  const reviews = reviewsModule(contextOf("reviews"), { sessions, people, repositories, testRuns, turnCalls, automationCosts });
  const landings = landingsModule(contextOf("landings"), { sessions, people, repositories, testRuns, reviews, automationCosts });
  const automations = automationsModule(contextOf("automations"), { sessions, people, settings, repositories, reviews, landings });
  const rooms = roomsModule(contextOf("rooms"), {
    sessions,
    files,
    people,
    settings,
    automations,
    predefined,
    shared: shared?.rooms ?? null,
  });
  const lastStep = shared?.lastPurgeStep ?? null;
  const tenants = tenantsModule(contextOf("tenants"), { parts, people, jobs, identity, cluster, lastStep });
  const gateways = gatewaysModule(contextOf("gateways"), { parts, jobs, port, inCluster: shared?.gateway ?? null });
  const diskMonitor = diskMonitorModule(contextOf("diskMonitor"), { sessions, people });
  const previews = previewsModule(contextOf("previews"), { parts, people });

  // All modules by name, in the order in which they start, sweep and stop. Add a new one after `webhooks`.
  const modules = {
    people,
    sessions,
    tenantAgents,
    credentials,
    integrations,
    githubRepositories: github,
    repositories,
    conversations: conversationsModule(contextOf("conversations"), { sessions, people, settings, integrations, repositories }),
    billing,
    skills,
    audit,
    jobs,
    notifications,
    automations,
    previews,
    agUi: agUiModule(contextOf("agUi"), { sessions }),
    testRuns,
    comparisons,
    githubResults: githubResultsModule(contextOf("githubResults"), { people, integrations, automations, repositories }),
    leavers: leaversModule(contextOf("leavers"), { parts, sessions }),
    leaverGrants: leaverGrantsModule(contextOf("leaver-grants"), { parts, repositories }),
    processes: processesModule(contextOf("processes"), {
      parts,
      people,
      previews,
      ownTenant: cluster === null ? developerTenant : null,
      readVisit: async (...visit) => (await import("../features/import-export/terminal-turns.ts")).readVisit(...visit),
    }),
    search: searchModule(contextOf("search"), { parts, files, settings, sharedIndexes: shared?.searchIndexes ?? null }),
    agentPrograms,
    diskUsage: diskUsageModule(contextOf("diskUsage"), { sessions, diskMonitor }),
    turnCalls,
    webhooks: webhooksModule(contextOf("webhooks")),
    pairing,
    deviceWork: deviceWorkModule(contextOf("deviceWork"), {
      parts,
      people,
      pairing,
      automations,
      operations: (): AllOperations => handlers.operations,
    }),
    reviews,
    landings,
    rooms,
    retention: retentionModule(contextOf("retention"), { sessions, people, settings }),
    // The last one that sweeps, because moving files to a bucket can take long.
    files,
    imports: transfersModule(contextOf("imports"), {
      parts,
      files,
      people,
      settings,
      automations,
      rooms,
      skills,
      repositories,
      githubRepositories,
      sharedStore: shared?.sessionStore ?? null,
    }),
    settings,
    tenants,
    gateways,
    diskMonitor,
    leftFiles: shared?.leftFiles ?? {},
    health: healthModule(contextOf("health"), { parts, settings, verifier, identity }),
  };
  for (const [name, module] of Object.entries(modules)) all.push({ ...module, name });
  for (const job of all.flatMap((module) => module.jobs ?? [])) jobs.runner.defineJob(job);
  for (const reader of all.flatMap((module) => module.readers ?? [])) jobs.journalReaders.defineReader(reader);
  // The compiler names a group of the spec that no module serves. Add its module to `modules` above.
  const operations: EveryGroup<AllOperations> = merge(modules, "operations");
  const messages: EveryGroup<AllMessages> = merge(modules, "messages");

  if (cluster !== null && shared !== null) {
    const followers = { ...people, ...tenants, flags: tenants.operations.flags, budgets: billing.budgets, gate: core.gate, logger };
    await shared.joinTenants(cluster, followers);
    cluster.serve<OperatorRequest>("operator", async (request) =>
      (await import("./commands/operator/cluster-host.ts")).answerOperator(cluster, core.platform, request),
    );
  }
  const handlers: { operations: AllOperations; messages: AllMessages } = {
    operations: operations as AllOperations,
    messages: messages as AllMessages,
  };
  return { ...modules, ...handlers, all, editorProjects, clusterSessions, contextOf };
}

/** Requires each group, but not its methods. `satisfies Module` requires those, so that the compiler reports them in their module. */
type EveryGroup<Groups> = { [Name in keyof Groups]: Partial<Groups[Name]> & object };

/** The intersection of the handlers that a union of modules has under a key. */
type Merged<Each, Key extends string> = (Each extends Record<Key, infer Groups> ? (groups: Groups) => void : never) extends (
  groups: infer All,
) => void
  ? All
  : never;

function merge<All extends Record<string, object>, Key extends string>(modules: All, key: Key): Merged<All[keyof All], Key> {
  return Object.assign({}, ...Object.values(modules).map((module) => Reflect.get(module, key)));
}
