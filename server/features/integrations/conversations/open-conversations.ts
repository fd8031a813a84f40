import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Catalogues } from "../../../agents/catalogue.ts";
import type { IntegrationSettings } from "../../../core/modules/integration.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import type { UnattendedProposals } from "../../../repositories/pull-requests/unattended-proposals.ts";
import type { BackgroundSessions } from "../../../sessions/api/background/background-sessions.ts";
import type { SessionsService } from "../../../sessions/api/sessions-service.ts";
import type { OwnerCalls } from "../../../sessions/directory/owner-calls.ts";
import type { Broadcaster } from "../../../sessions/log/broadcaster.ts";
import { deletedProject } from "../../settings/projects/project-checks.ts";
import type { Settings } from "../../settings/settings-module.ts";
import type { IntegrationsService } from "../integrations-service.ts";
import { type Channel, RejectedError } from "./channel.ts";
import { ConversationStore } from "./conversation-store.ts";
import { Conversations } from "./conversations.ts";
import { Participants } from "./participants.ts";
import { ThreadFollowers } from "./thread-followers.ts";

/** Parts of the gateway that conversations use. */
export interface ConversationParts
  extends Pick<ModuleContext, "storage" | "logger" | "now">,
    Pick<Settings, "defaultAgent" | "hasProject"> {
  readonly members: MemberDirectory;
  readonly owners: OwnerCalls;
  readonly broadcaster: Broadcaster;
  readonly sessions: SessionsService;
  readonly background: BackgroundSessions;
  readonly proposals: UnattendedProposals;
  readonly catalogues: Catalogues;
  /** Learns whether connections work. */
  readonly integrations: Pick<IntegrationsService, "failed" | "worked">;
  /** URL of the gateway; null if it is not known. */
  readonly publicUrl: string | null;
}

/** Connects the threads of a channel to the sessions of a tenant. @param name name of the integration */
export function openConversations(
  parts: ConversationParts,
  { tenantId, name, settings, channel }: { tenantId: string; name: string; settings: IntegrationSettings; channel: Channel },
): Conversations {
  const { storage, members, owners, broadcaster, sessions, background, catalogues, publicUrl, now } = parts;
  const logger = parts.logger.child({ tenantId, integration: name });
  const store = new ConversationStore(storage, tenantId, name);
  const participants = new Participants({ storage, members }, tenantId, settings.strangers ?? null);
  const followers = new ThreadFollowers({
    tenantId,
    channel,
    store,
    participants,
    owners,
    background,
    proposals: settings.pullRequests ? parts.proposals : null,
    broadcaster,
    events: storage.sessionEvents,
    publicUrl,
    isFromThread: (clientTurnId) => Conversations.isFromThread(name, clientTurnId),
    onCall: (error) => reportCall(parts, tenantId, name, error),
    logger,
  });
  const { agentType, projectId } = settings;
  const agentOf = async () => {
    if (projectId !== undefined && !(await parts.hasProject(tenantId, projectId))) throw deletedProject("integration");
    const ofProject = projectId === undefined ? undefined : await parts.defaultAgent(tenantId, projectId);
    return agentType ?? ofProject ?? (await catalogues.of(tenantId)).defaultType();
  };
  return new Conversations({
    ...{ tenantId, name, agentOf, projectId, channel, store, participants, followers, sessions, background, logger, now },
  });
}

/** Shows people whether a connection works, after a call to the service. @param error null if the call succeeded */
export function reportCall({ integrations, logger }: ConversationParts, tenantId: string, name: string, error: unknown): void {
  if (error === null) {
    void integrations.worked(tenantId, name);
  } else if (error instanceof RejectedError) {
    logger.warn({ tenantId, integration: name, error }, "a service has rejected a message");
  } else if (error instanceof StorageError) {
    // A fault of the gateway, about which the people of a tenant can do nothing.
    logger.warn({ tenantId, integration: name, error }, "storing the state of a conversation failed");
  } else {
    void integrations.failed(tenantId, name, error instanceof Error ? error.message : "The service does not answer.");
  }
}
