import type { Project, SessionVisibility } from "../../../generated/gateway/types.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { UploadsOptions } from "../../files/uploads/uploads.ts";
import type { ApproverSources } from "../../sessions/approvers.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { ConfigStore } from "./config-store.ts";
import { ConfigurationService } from "./configuration-service.ts";
import { eraseUser } from "./devices/erase-user.ts";
import { MeOperations } from "./devices/me-operations.ts";
import { hasProject } from "./projects/project-checks.ts";
import { projectAgent, projectDefaults } from "./projects/project-defaults.ts";
import { ProjectsOperations } from "./projects/projects-operations.ts";
import type { ProjectRepositories } from "./projects/stored-project.ts";
import type { ChangeRecorder, ConnectStore } from "./store-connection.ts";
import { SessionValuesOperations } from "./values/session-values-operations.ts";
import { approverLists, defaultVisibilities, fileQuotas } from "./values/setting-readers.ts";
import { TenantSettingsOperations } from "./values/settings-operations.ts";

/** Services of the configuration store that other modules use. */
export interface Settings extends Pick<ApproverSources, "approversOf">, Pick<UploadsOptions, "quotaOf"> {
  readonly configStore: ConfigStore;
  readonly configuration: ConfigurationService;
  /** Returns the defaults of a project for its sessions. @throws GatewayError CONFIG_UNAVAILABLE */
  readonly defaultsOf: (tenantId: string, projectId: string) => Promise<Pick<Project, "agentType" | "source" | "settings">>;
  /** Returns the audience of new sessions that name none. */
  readonly defaultVisibility: (tenantId: string) => Promise<SessionVisibility>;
  readonly defaultAgent: (tenantId: string, projectId: string) => Promise<string | undefined>;
  readonly hasProject: (tenantId: string, projectId: string) => Promise<boolean>;
}

interface Needs {
  readonly parts: SessionParts;
  readonly recorder: ChangeRecorder;
  readonly repositories: ProjectRepositories;
  /** Loads the store of the cluster; null without one. */
  readonly clusterStore: (() => Promise<ConnectStore>) | null;
}

/** The store is Concordance at `CONCORDANCE_URL`, the database of the cluster, or the embedded Concordance. */
export function settingsModule(context: ModuleContext, { parts, recorder, repositories, clusterStore }: Needs) {
  const { config, logger, modules, now } = context;
  const { records, catalogues, approvers, broadcaster } = parts;
  const store = new ConfigStore({ ...context, clusterStore, recorder });
  const configuration = new ConfigurationService({ store, sessions: records, logger });
  broadcaster.onRestriction((restriction) => configuration.restrict(restriction));
  const projects = new ProjectsOperations({ store, catalogues, approvers, repositories, modules, now });
  return {
    configStore: store,
    configuration,
    approversOf: approverLists(store),
    quotaOf: fileQuotas(store, config.maxFileQuota),
    defaultVisibility: defaultVisibilities(store),
    defaultsOf: (tenantId, projectId) => projectDefaults(store, tenantId, projectId, repositories),
    defaultAgent: (tenantId, projectId) => projectAgent(store, tenantId, projectId),
    hasProject: async (tenantId, projectId) => hasProject(await store.tenant(tenantId), tenantId, projectId),
    operations: {
      me: new MeOperations({ store, now }),
      tenantSettings: new TenantSettingsOperations(store),
      sessionValues: new SessionValuesOperations(store),
      projects,
    },
    dependents: (tenantId) => projects.dependents(tenantId),
    onMemberErasure: (tenantId, userId) => eraseUser(store, tenantId, userId).then(() => []),
    purge: { name: "configuration", run: (tenantId) => store.purge(tenantId) },
  } satisfies Module & Settings;
}
