import type { Handlers } from "../../generated/gateway/handlers.ts";
import type { Operations } from "../../generated/gateway/operations.ts";
import { billingModule } from "../billing/billing-module.ts";
import type { GatewayConnections } from "../cluster/drain/cluster-drain.ts";
import { jobsModule } from "../core/modules/jobs-module.ts";
import type { Module, ModuleContext, NamedModule } from "../core/modules/module.ts";
import { createTenantAgents } from "../features/agents/create-tenant-agents.ts";
import { auditModule } from "../features/audit/audit-module.ts";
import { ConfigurationRecorder } from "../features/audit/configuration-recorder.ts";
import { automationsModule } from "../features/automations/automations-module.ts";
import { credentialsModule } from "../features/credentials/credentials-module.ts";
import { gatewaysModule } from "../features/gateways/gateways-module.ts";
import { transfersModule } from "../features/import-export/transfers-module.ts";
import { conversationsModule } from "../features/integrations/conversations-module.ts";
import { integrationsModule } from "../features/integrations/integrations-module.ts";
import { notificationsModule } from "../features/notifications/notifications-module.ts";
import { repositoriesModule } from "../features/repositories/repositories-module.ts";
import { roomsModule } from "../features/rooms/rooms-module.ts";
import { settingsModule } from "../features/settings/settings-module.ts";
import { skillsModule } from "../features/skills/skills-module.ts";
import { tenantsModule } from "../features/tenants/tenants-module.ts";
import { uploadsModule } from "../files/uploads/uploads-module.ts";
import { DEVELOPER } from "../identity/people/auth/authenticator.ts";
import { peopleModule } from "../identity/people/people-module.ts";
import { EditorProjects } from "../sessions/editor-projects.ts";
import { previewsModule } from "../sessions/previews/previews-module.ts";
import type { SessionCall } from "../sessions/session-call.ts";
import { createSessionParts } from "../sessions/session-parts.ts";
import { sessionsModule } from "../sessions/sessions-module.ts";
import type { ClientCall } from "../transports/websocket/client-call.ts";
import type { OperatorRequest } from "./commands/operator/operator-command.ts";
import type { Core } from "./core.ts";
import * as features from "./features.ts";
import { healthModule } from "./health-module.ts";
import { hiddenPaths } from "./hidden-paths.ts";
import { openSandboxPolicy } from "./sandbox-setup.ts";

/** The modules of a gateway, with the services that the process and the transports use. */
export type Modules = Awaited<ReturnType<typeof createModules>>;

/**
 * Creates all modules. A module takes the modules that it depends on as arguments.
 *
 * @param port the public port of this gateway
 * @param connections returns the connections, which are created later
 */
export async function createModules(core: Core, port: number, connections: () => GatewayConnections) {
  const { storage, cluster, verifier, catalogue, podium = null, identity = null, predefinedRooms: predefined = {}, log } = core;
  const shared = cluster && (await import("../cluster/module-parts.ts")).moduleParts(cluster, log, connections);
  const modules: NamedModule[] = [];
  const contextOf = (name: string): ModuleContext => ({ ...core, modules, log: log.child({ module: name }) });
  function use<Needs extends unknown[], Created extends Module>(
    name: string,
    create: (context: ModuleContext, ...needs: Needs) => Created,
    ...needs: Needs
  ): Created & { name: string } {
    return { ...create(contextOf(name), ...needs), name };
  }

  // Modules that others depend on.
  const sandboxPolicy = await openSandboxPolicy(core);
  const parts = createSessionParts(contextOf("sessions"), { catalogue, podium, sandboxPolicy }, cluster);
  parts.provisions.add(async () => ({ gatewayPort: port }));
  const permitsProject = (tenantId: string, folder: string): Promise<boolean> => repositories.folders.permits(tenantId, folder);
  parts.directory.permitProjects(permitsProject);
  const editorProjects = new EditorProjects({
    layout: storage.layout,
    catalogue,
    isPermitted: permitsProject,
    hiddenPaths: () => hiddenPaths(core.config),
  });
  parts.provisions.add(editorProjects.provide);
  const jobs = use("jobs", jobsModule, (tenantId) => parts.broadcaster.members(tenantId).size > 0);
  const people = use("people", peopleModule, parts, verifier, identity);
  const settings = use("settings", settingsModule, parts, new ConfigurationRecorder({ storage, log }), shared?.configStore ?? null);
  // Before skills and credentials, whose provisions add to the files of the repository.
  const integrations = use("integrations", integrationsModule);
  const credential = (tenantId: string, name: string): Promise<string | null> => credentials.store.find(tenantId, name);
  const repositories = use("repositories", repositoriesModule, parts, integrations, credential);
  const skills = use("skills", skillsModule, parts, settings);
  const credentials = use("credentials", credentialsModule, parts, people, settings);
  const billing = use("billing", billingModule, parts, people);
  const developerTenant = core.config.devMode ? DEVELOPER.tenantId : null;
  const sessions = use("sessions", sessionsModule, parts, {
    developerTenant,
    people,
    settings,
    integrations: repositories,
    credentials: credentials.store,
    agentWriter: createTenantAgents(contextOf("agents"), parts, credentials.store, billing.operations.billing.setPrice),
    personal: credentials.personal,
    signInKeeper: credentials.signIns,
  });
  const audit = use("audit", auditModule, sessions, settings);
  const notifications = use("notifications", notificationsModule, sessions, people, settings);
  const automations = use("automations", automationsModule, sessions, people, settings);
  const rooms = use("rooms", roomsModule, sessions, people, settings, automations, {
    predefined,
    shared: shared?.rooms ?? null,
    quota: parts.uploads.quota,
  });
  const tenants = use("tenants", tenantsModule, parts, people, jobs, { identity, cluster });
  const gateways = use("gateways", gatewaysModule, parts, jobs, { port, inCluster: shared?.gateway ?? null });
  const previews = use("previews", previewsModule, parts, people);
  const services = {
    people,
    sessions,
    settings,
    jobs,
    audit,
    integrations,
    notifications,
    automations,
    rooms,
    tenants,
    gateways,
    previews,
  };

  // All modules, in the order in which their hooks run. Add a new one to `features.ts`.
  const all = [
    people,
    sessions,
    credentials,
    integrations,
    repositories,
    use("conversations", conversationsModule, sessions, people, settings, integrations.service),
    billing,
    skills,
    audit,
    jobs,
    notifications,
    automations,
    previews,
    ...Object.entries(features).map(([name, create]) => ({
      ...create(contextOf(name), { ...services, parts, repositories, credential, sharedIndexes: shared?.searchIndexes ?? null }),
      name,
    })),
    rooms,
    // The last one that sweeps, because moving files to a bucket can take long.
    use("files", uploadsModule, parts.uploads, people.permissionsOf),
    use("imports", transfersModule, parts, people, settings, automations, rooms, skills, repositories, shared?.sessionStore ?? null),
    settings,
    tenants,
    gateways,
    use("health", healthModule, parts, settings, core),
  ] as const;
  modules.push(...all);
  for (const job of modules.flatMap((module) => module.jobs ?? [])) jobs.runner.defineJob(job);
  for (const reader of modules.flatMap((module) => module.readers ?? [])) jobs.journalReaders.defineReader(reader);
  // If no module serves a group of the spec, the compiler names it here.
  const operations: Omit<Operations<SessionCall>, "mcp"> = merge(all, "operations");
  const messages: Omit<Handlers<ClientCall>, "connection"> = merge(all, "messages");

  if (cluster !== null && shared !== null) {
    const followers = { ...people, ...tenants, flags: tenants.operations.flags, budgets: parts.budgets, gate: core.gate, log };
    tenants.lastSteps.push(await shared.joinTenants(cluster, followers));
    cluster.serve<OperatorRequest>("operator", async (request) =>
      (await import("./commands/operator/cluster-host.ts")).answerOperator(cluster, core.platform, request),
    );
  }
  return { ...services, editorProjects, all: modules, operations, messages, contextOf };
}

/** The intersection of the handlers that a union of modules has under a key. */
type Merged<Each, Key extends string> = (Each extends Record<Key, infer Groups> ? (groups: Groups) => void : never) extends (
  groups: infer All,
) => void
  ? All
  : never;

function merge<Each extends Module, Key extends "operations" | "messages">(list: readonly Each[], key: Key): Merged<Each, Key> {
  return Object.assign({}, ...list.map((module) => module[key]));
}
