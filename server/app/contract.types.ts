import type * as messages from "../../generated/gateway/handlers.ts";
import type { StreamMethods } from "../../generated/gateway/method-handlers.ts";
import type * as rest from "../../generated/gateway/operations.ts";
import type { AgentsOperations } from "../agents/agents-operations.ts";
import type { BillingOperations } from "../billing/billing-operations.ts";
import type { JobsOperations } from "../core/jobs/jobs-operations.ts";
import type { AuditOperations, JournalOperations } from "../features/audit/journal-operations.ts";
import type { AutomationRunsOperations } from "../features/automations/automation-runs-operations.ts";
import type { AutomationsOperations } from "../features/automations/automations-operations.ts";
import type { AutomationRunStepsOperations } from "../features/automations/steps/automation-run-steps-operations.ts";
import type { CredentialsOperations } from "../features/credentials/credentials-operations.ts";
import type { GatewaysOperations } from "../features/gateways/gateways-operations.ts";
import type { ExportsOperations, ImportsOperations } from "../features/import-export/transfers-operations.ts";
import type { CheckoutsOperations } from "../features/integrations/github/checkouts-operations.ts";
import type { GithubOperations } from "../features/integrations/github/github-operations.ts";
import type { IntegrationsOperations } from "../features/integrations/integrations-operations.ts";
import type { InboxOperations } from "../features/notifications/inbox/inbox-operations.ts";
import type { NotificationsOperations } from "../features/notifications/notifications-operations.ts";
import type { RoomsOperations } from "../features/rooms/rooms-operations.ts";
import type { RoomsService } from "../features/rooms/rooms-service.ts";
import type { SearchOperations } from "../features/search/search-operations.ts";
import type { ConfigCaller } from "../features/settings/config-caller.ts";
import type { ConfigurationService } from "../features/settings/configuration-service.ts";
import type { MeOperations } from "../features/settings/devices/me-operations.ts";
import type { ProjectsOperations } from "../features/settings/projects/projects-operations.ts";
import type { TenantSettingsOperations } from "../features/settings/values/settings-operations.ts";
import type { SkillsOperations } from "../features/skills/skills-operations.ts";
import type { FlagsOperations } from "../features/tenants/flags-operations.ts";
import type { TenantsOperations } from "../features/tenants/tenants-operations.ts";
import type { WebhooksOperations } from "../features/webhooks/webhooks-operations.ts";
import type { FileLinks } from "../files/uploads/file-links.ts";
import type { FilesOperations } from "../files/uploads/files-operations.ts";
import type { UploadsOperations } from "../files/uploads/resumable-operations.ts";
import type { FilesService } from "../files/workspace/files-service.ts";
import type { SessionFilesOperations } from "../files/workspace/session-files-operations.ts";
import type { ApiKeysOperations } from "../identity/people/api-keys/api-keys-operations.ts";
import type { InvitationsOperations } from "../identity/people/invitations/invitations-operations.ts";
import type { MembersService } from "../identity/people/members/members-service.ts";
import type { SignInProvidersOperations } from "../identity/people/providers/sign-in-providers-operations.ts";
import type { RolesOperations } from "../identity/people/roles/roles-operations.ts";
import type { ActivityOperations } from "../sessions/activity-operations.ts";
import type { ActivityService } from "../sessions/activity-service.ts";
import type { HistoryService } from "../sessions/history/history-service.ts";
import type { SessionQueueOperations } from "../sessions/queue-operations.ts";
import type { RestoreService } from "../sessions/restoring/restore-service.ts";
import type { SessionCall } from "../sessions/session-call.ts";
import type { SessionsOperations } from "../sessions/sessions-operations.ts";
import type { SessionsService } from "../sessions/sessions-service.ts";
import type { SessionSettingsOperations, SettingsService } from "../sessions/settings-service.ts";
import type { TurnsService } from "../sessions/turns-service.ts";
import type { ClientCall } from "../transports/websocket/client-call.ts";
import type { ConnectionService } from "../transports/websocket/connection-service.ts";
import type { HealthOperations } from "./health-operations.ts";

/*
 * Compile-time checks that every group of messages, endpoints and methods of the spec has a service, and that each service
 * implements all of its group. Nothing imports this file.
 */

/** Compiles only if `Service` fits `Interface`. */
type Fits<Interface, Service extends Interface> = Service;

/** The service behind each group of messages. A group without one does not compile. */
export type MessageServices = Fits<
  { readonly [Group in keyof messages.Handlers<ClientCall>]: messages.Handlers<ClientCall>[Group] },
  {
    connection: ConnectionService;
    sessions: SessionsService;
    activity: ActivityService;
    turns: TurnsService;
    settings: SettingsService;
    history: HistoryService;
    files: FilesService;
    restoring: RestoreService;
    rooms: RoomsService;
    members: MembersService;
  }
>;

/** The service behind each group of endpoints. */
export type RestServices = Fits<
  { readonly [Group in keyof rest.Operations<SessionCall>]: rest.Operations<SessionCall>[Group] },
  {
    sessions: SessionsOperations;
    activity: ActivityOperations;
    sessionQueue: SessionQueueOperations;
    sessionSettings: SessionSettingsOperations;
    files: FilesOperations;
    fileLinks: FileLinks;
    uploads: UploadsOperations;
    sessionFiles: SessionFilesOperations;
    agents: AgentsOperations;
    me: MeOperations;
    notifications: NotificationsOperations;
    inbox: InboxOperations;
    apiKeys: ApiKeysOperations;
    jobs: JobsOperations;
    invitations: InvitationsOperations;
    roles: RolesOperations;
    github: GithubOperations;
    checkouts: CheckoutsOperations;
    integrations: IntegrationsOperations;
    webhooks: WebhooksOperations;
    tenants: TenantsOperations;
    flags: FlagsOperations;
    gateways: GatewaysOperations;
    exports: ExportsOperations;
    imports: ImportsOperations;
    signInProviders: SignInProvidersOperations;
    credentials: CredentialsOperations;
    tenantSettings: TenantSettingsOperations;
    projects: ProjectsOperations;
    rooms: RoomsOperations;
    billing: BillingOperations;
    skills: SkillsOperations;
    search: SearchOperations;
    automations: AutomationsOperations;
    automationRuns: AutomationRunsOperations;
    automationRunSteps: AutomationRunStepsOperations;
    journal: JournalOperations;
    audit: AuditOperations;
    operations: HealthOperations;
  }
>;

/** The service behind each group of methods of `/acp` that are the gateway's own. */
export type MethodServices = Fits<
  { readonly [Group in keyof StreamMethods<ConfigCaller>]: StreamMethods<ConfigCaller>[Group] },
  { config: ConfigurationService }
>;
