import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { UnattendedProposals } from "../../repositories/pull-requests/unattended-proposals.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { Settings } from "../settings/settings-module.ts";
import { markPrivate, publicThreadOf } from "./conversations/conversation-store.ts";
import { SettingsCheck } from "./conversations/settings-check.ts";
import { isKnownPublic } from "./conversations/thread-privacy.ts";
import type { Integrations } from "./integrations-module.ts";
import { LinearIntegration } from "./linear/linear-integration.ts";
import { SlackIntegration } from "./slack/slack-integration.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
  readonly settings: Settings;
  readonly integrations: Integrations;
  readonly repositories: { readonly proposals: UnattendedProposals };
}

/** Adds the services in which people talk to agents. */
export function conversationsModule({ storage, platform, config, logger, now }: ModuleContext, needs: Needs): Module {
  const { catalogues, accessChanges } = needs.sessions;
  const { members } = needs.people;
  const { defaultAgent, hasProject } = needs.settings;
  const { service: integrations } = needs.integrations;
  const { proposals } = needs.repositories;
  const { publicUrl, integrationNetworks } = config;
  const parts = { ...needs.sessions, defaultAgent, hasProject, storage, members, integrations, proposals, publicUrl, logger, now };
  const check = new SettingsCheck({ catalogues, hasProject, members, platform, storage });
  const services = [new SlackIntegration(parts, check, integrationNetworks), new LinearIntegration(parts, check, integrationNetworks)];
  for (const service of services) integrations.add(service);
  /** Asks the service directly, because another gateway may hold the connection. */
  const isPublic = async (tenantId: string, integration: string, thread: string): Promise<boolean> => {
    const connection = await integrations.connection(tenantId, integration);
    const service = services.find(({ name }) => name === integration);
    return connection === null || service === undefined ? false : service.isPublic(connection, thread);
  };
  accessChanges.beforeRestriction(async ({ tenantId, sessionId }, isByGateway) => {
    const shown = await publicThreadOf(storage, tenantId, sessionId);
    if (shown === null) return [];
    const lookUp = () => isPublic(tenantId, shown.integration, shown.thread);
    if (isByGateway || !(await isKnownPublic(lookUp, logger.child({ tenantId })))) return [markPrivate(sessionId)];
    throw new GatewayError("INVALID_STATE", "A public thread in Slack or Linear shows this session. Fork it, and make the fork private.");
  });
  return {};
}
