import type { Handlers } from "../../generated/gateway/handlers.ts";
import type { Operations } from "../../generated/gateway/operations.ts";
import { AgentsOperations } from "../agents/agents-operations.ts";
import { BillingOperations } from "../billing/billing-operations.ts";
import { costsCredits } from "../billing/credits.ts";
import { JobsOperations } from "../core/jobs/jobs-operations.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { AuditOperations, JournalOperations } from "../features/audit/journal-operations.ts";
import { JournalReader } from "../features/audit/journal-reader.ts";
import { JournalStreams } from "../features/audit/journal-streams.ts";
import { AutomationRunsOperations } from "../features/automations/automation-runs-operations.ts";
import { AutomationsOperations } from "../features/automations/automations-operations.ts";
import { AutomationRunStepsOperations } from "../features/automations/steps/automation-run-steps-operations.ts";
import { CredentialsOperations } from "../features/credentials/credentials-operations.ts";
import { TenantsRotation } from "../features/credentials/tenants-rotation.ts";
import type { GatewayParts } from "../features/gateways/gateways-module.ts";
import { CheckoutsOperations } from "../features/integrations/github/checkouts-operations.ts";
import { GithubJournal } from "../features/integrations/github/github-journal.ts";
import { GithubOperations } from "../features/integrations/github/github-operations.ts";
import { IntegrationsOperations } from "../features/integrations/integrations-operations.ts";
import { RoomsOperations } from "../features/rooms/rooms-operations.ts";
import { RoomsService } from "../features/rooms/rooms-service.ts";
import { SearchOperations } from "../features/search/search-operations.ts";
import { MeOperations } from "../features/settings/devices/me-operations.ts";
import { hasProject } from "../features/settings/project-checks.ts";
import { projectDefaults } from "../features/settings/projects/project-defaults.ts";
import { ProjectsOperations } from "../features/settings/projects/projects-operations.ts";
import { TenantSettingsOperations } from "../features/settings/values/settings-operations.ts";
import { SkillsOperations } from "../features/skills/skills-operations.ts";
import type { Tenants } from "../features/tenants/tenants-module.ts";
import { SessionFilesOperations } from "../files/workspace/session-files-operations.ts";
import { ApiKeysOperations } from "../identity/people/api-keys/api-keys-operations.ts";
import { invitationMailer } from "../identity/people/invitations/invitation-email.ts";
import { InvitationsOperations } from "../identity/people/invitations/invitations-operations.ts";
import { MembersService } from "../identity/people/members/members-service.ts";
import { SignInProvidersOperations } from "../identity/people/providers/sign-in-providers-operations.ts";
import { RolesOperations } from "../identity/people/roles/roles-operations.ts";
import { ActivityOperations } from "../sessions/activity-operations.ts";
import { ActivityService } from "../sessions/activity-service.ts";
import { AgentChecks } from "../sessions/agent/agent-checks.ts";
import type { AgentHosts } from "../sessions/hosting/agent-hosts.ts";
import { SessionQueueOperations } from "../sessions/queue-operations.ts";
import type { SessionCall } from "../sessions/session-call.ts";
import { SessionForker } from "../sessions/session-forker.ts";
import type { SessionParts } from "../sessions/session-parts.ts";
import { SessionsOperations } from "../sessions/sessions-operations.ts";
import { SessionSettingsOperations, SettingsService } from "../sessions/settings-service.ts";
import type { Admission } from "../transports/websocket/admission.ts";
import type { ClientCall } from "../transports/websocket/client-call.ts";
import { ConnectionService } from "../transports/websocket/connection-service.ts";
import type { Core } from "./core.ts";
import { type Dependency, HealthOperations } from "./health-operations.ts";
import type { Services } from "./modules.ts";

/** Creates the handler of each group of messages on `/ws`. */
export function createMessageHandlers(
  { storage, now }: Core,
  { broadcaster, activity }: SessionParts,
  services: Services,
  admission: Admission,
): Handlers<ClientCall> {
  const { apiKeys, authenticator, automations, members, memberships, memberChanges, roleChanges, roles } = services;
  const { sessions, turns, history, files, restoring } = services;
  return {
    connection: new ConnectionService({ authenticator, admission, broadcaster, events: storage.sessionEvents, now }),
    sessions,
    activity: new ActivityService(activity),
    turns,
    settings: new SettingsService(),
    history,
    files,
    restoring,
    rooms: new RoomsService(services.rooms, services.access),
    members: new MembersService({
      storage,
      members,
      index: memberships,
      roleChanges,
      changes: memberChanges,
      roles,
      endingsOf: async (...member) => [...(await apiKeys.store.deletionsOf(...member)), ...(await automations.endingsOf(...member))],
      onRemoved: (tenantId, userId) => void apiKeys.directory.forgetOwner(tenantId, userId),
      now,
    }),
  };
}

/** Creates the handler of each group of REST endpoints. */
export function createOperations(
  core: Core,
  { directory, records, eventLog, activity, uploads, budgets, provisions, hosts }: SessionParts,
  services: Services,
  tenants: Tenants,
  gateways: GatewayParts,
): Operations<SessionCall> {
  const { storage, catalogue, metrics, log, now } = core;
  const checks = new AgentChecks({ catalogue, provisions, layout: storage.layout, now });
  const journal = new JournalReader(storage);
  const githubJournal = new GithubJournal(storage);
  const journalStreams = new JournalStreams(journal, storage, services.streams);
  const { access, apiKeys, sessions, turns, history, streams, files, restoring, configStore: store } = services;
  const isProject = async (tenantId: string, projectId: string) => hasProject(await store.tenant(tenantId), tenantId, projectId);
  return {
    sessions: new SessionsOperations({
      sessions,
      turns,
      restoring,
      history,
      layout: storage.layout,
      streams,
      forker: new SessionForker({ storage, directory, sessions, history }),
    }),
    activity: new ActivityOperations({ feed: activity, streams }),
    sessionQueue: new SessionQueueOperations(turns),
    sessionSettings: new SessionSettingsOperations(),
    ...services.uploadedFiles.operations,
    sessionFiles: new SessionFilesOperations(files),
    agents: new AgentsOperations({
      catalogue,
      check: (agentType, caller) => checks.check(agentType, caller),
      // Without the configuration store, nothing is known to be missing.
      hasCredential: async (tenantId, name) => (await services.credentials.read(tenantId, name).catch(() => undefined)) !== null,
    }),
    me: new MeOperations({ store, now }),
    notifications: services.notifications.settings,
    inbox: services.notifications.inbox,
    apiKeys: new ApiKeysOperations({ ...apiKeys, access, changes: services.memberChanges, now }),
    jobs: new JobsOperations({ storage, runner: services.jobs, now }),
    invitations: new InvitationsOperations({
      invitations: services.invitations,
      roles: services.roles,
      mail: invitationMailer(core.config),
    }),
    roles: new RolesOperations({ store: services.roles, changes: services.memberChanges, roleChanges: services.roleChanges }),
    github: new GithubOperations(services.integrations.github, githubJournal),
    checkouts: new CheckoutsOperations(services.integrations.repositories, githubJournal),
    integrations: new IntegrationsOperations(services.integrations.service, services.integrations.store),
    webhooks: services.webhooks,
    tenants: tenants.operations,
    flags: tenants.flags,
    gateways: gateways.operations,
    ...services.transfers,
    signInProviders: new SignInProvidersOperations(
      {
        store: services.providers,
        roles: services.roles,
        domains: services.emailDomains,
        networks: core.config.builtinIdentity?.providerNetworks ?? null,
        onChange: (tenantId) => {
          services.companies.changed(tenantId);
          core.identity?.companiesChanged();
        },
      },
      core.gateways.queue("sign-in-providers"),
    ),
    credentials: new CredentialsOperations({
      credentials: services.credentials,
      usersOf: (name) => catalogue.usersOf(name).map((agentType) => `agents/${agentType}`),
      rotation: new TenantsRotation({
        rotation: services.keyRotation,
        storage,
        operators: services.operators,
        sessions: directory,
        gateways: core.gateways,
      }),
    }),
    tenantSettings: new TenantSettingsOperations(store),
    rooms: new RoomsOperations({ directory: services.rooms, agents: services.roomAgents, streams, access, catalogue }),
    projects: new ProjectsOperations({ store, catalogue, now }),
    billing: new BillingOperations({
      storage,
      budgets,
      changes: core.gateways.queue("budgets"),
      mayGrant: async (membership) => core.config.creditGrants === "tenant" || services.operators.includes(membership),
      hasPrices: () => catalogue.prices().some(costsCredits),
      memberIds: async (tenantId) => (await services.members.list(tenantId)).map(({ user_id }) => user_id),
      now,
    }),
    skills: new SkillsOperations({
      skills: services.skills,
      sessions: records,
      hasProject: isProject,
    }),
    search: new SearchOperations(services.search, storage),
    automations: new AutomationsOperations({
      ...services.automations.stores,
      checkAgent: (agentType) => void catalogue.check(agentType),
      catalogue,
      defaultAgent: async (tenantId, projectId) => (await projectDefaults(store, tenantId, projectId)).agentType,
      hasProject: isProject,
      now,
    }),
    automationRuns: new AutomationRunsOperations({ ...services.automations.stores, now }),
    automationRunSteps: new AutomationRunStepsOperations({ ...services.automations.stores, now }),
    journal: new JournalOperations(journal, journalStreams),
    audit: new AuditOperations(journal, journalStreams),
    operations: new HealthOperations({
      dependencies: () => [
        ...dependencies(core, hosts, () => storage.check(eventLog.stalled), services),
        ...(core.config.bucket === null ? [] : [{ name: "object store", required: false, check: () => uploads.objects.check() }]),
        ...gateways.dependencies(),
      ],
      metrics: () => metrics.text(),
      log,
    }),
  };
}

/**
 * Dependencies that `/ready` checks. Only storage is required: authenticated clients keep working without the token issuer, and
 * sessions without the configuration store.
 */
function dependencies(
  { verifier, catalogue, podium, cluster, identity }: Core,
  hosts: AgentHosts,
  checkStorage: () => Promise<void>,
  { configStore }: Services,
): Dependency[] {
  const own: Dependency[] = [
    { name: "storage", required: true, check: checkStorage },
    { name: "configuration store", required: false, check: () => configStore.check() },
    ...catalogue
      .modelEndpoints()
      .map(({ agentType, url, isAvailable }) => endpoint(`model of ${agentType}`, url, () => isAvailable() && !hosts.isUnavailable(url))),
  ];
  if (podium) {
    const { client } = podium;
    own.push(endpoint("podium", "PODIUM_URL", () => client.isAvailable && !hosts.isUnavailable(client.url)));
  }
  const checkIssuer = verifier.check?.bind(verifier);
  // A gateway that joins a cluster must get no clients before it can verify their tokens.
  const required = cluster !== null && identity?.hasStarted === false;
  return checkIssuer === undefined ? own : [...own, { name: "token issuer", required, check: checkIssuer }];
}

/** Returns the check of a service that agents use. */
function endpoint(name: string, address: string, isAvailable: () => boolean): Dependency {
  const check = async () => {
    if (!isAvailable()) throw new GatewayError("AGENT_UNAVAILABLE", `The last requests to ${address} have failed.`);
  };
  return { name, required: false, check };
}
