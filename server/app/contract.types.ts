import type * as messages from "../../generated/gateway/handlers.ts";
import type { StreamMethods } from "../../generated/gateway/method-handlers.ts";
import type * as rest from "../../generated/gateway/operations.ts";
import type { AgentsOperations } from "../agents/agents-operations.ts";
import type { AutomationRunsOperations } from "../automations/automation-runs-operations.ts";
import type { AutomationsOperations } from "../automations/automations-operations.ts";
import type { AutomationRunStepsOperations } from "../automations/steps/automation-run-steps-operations.ts";
import type { BillingOperations } from "../billing/billing-operations.ts";
import type { ConfigCaller } from "../configuration/config-caller.ts";
import type { ConfigurationService } from "../configuration/configuration-service.ts";
import type { MeOperations } from "../configuration/devices/me-operations.ts";
import type { ProjectsOperations } from "../configuration/projects/projects-operations.ts";
import type { SettingsOperations } from "../configuration/settings/settings-operations.ts";
import type { CredentialsOperations } from "../credentials/credentials-operations.ts";
import type { GatewaysOperations } from "../gateways/gateways-operations.ts";
import type { CheckoutsOperations } from "../integrations/github/checkouts-operations.ts";
import type { GithubOperations } from "../integrations/github/github-operations.ts";
import type { IntegrationsOperations } from "../integrations/integrations-operations.ts";
import type { JobsOperations } from "../jobs/jobs-operations.ts";
import type { AuditOperations, JournalOperations } from "../journal/journal-operations.ts";
import type { InboxOperations } from "../notifications/inbox/inbox-operations.ts";
import type { NotificationsOperations } from "../notifications/notifications-operations.ts";
import type { ApiKeysOperations } from "../people/api-keys/api-keys-operations.ts";
import type { InvitationsOperations } from "../people/invitations/invitations-operations.ts";
import type { MembersService } from "../people/members/members-service.ts";
import type { SignInProvidersOperations } from "../people/providers/sign-in-providers-operations.ts";
import type { RolesOperations } from "../people/roles/roles-operations.ts";
import type { RoomsOperations } from "../rooms/rooms-operations.ts";
import type { RoomsService } from "../rooms/rooms-service.ts";
import type { SearchOperations } from "../search/search-operations.ts";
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
import type { SkillsOperations } from "../skills/skills-operations.ts";
import type { FlagsOperations } from "../tenants/flags-operations.ts";
import type { TenantsOperations } from "../tenants/tenants-operations.ts";
import type { ExportsOperations, ImportsOperations } from "../transfer/transfers-operations.ts";
import type { FileLinks } from "../uploads/file-links.ts";
import type { ResumableOperations } from "../uploads/resumable-operations.ts";
import type { UploadsOperations } from "../uploads/uploads-operations.ts";
import type { WebhooksOperations } from "../webhooks/webhooks-operations.ts";
import type { ClientCall } from "../websocket/client-call.ts";
import type { ConnectionService } from "../websocket/connection-service.ts";
import type { FilesOperations } from "../workspace/files-operations.ts";
import type { FilesService } from "../workspace/files-service.ts";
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
    files: UploadsOperations;
    fileLinks: FileLinks;
    uploads: ResumableOperations;
    sessionFiles: FilesOperations;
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
    tenantSettings: SettingsOperations;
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
