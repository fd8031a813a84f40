import type { Core } from "../../app/core.ts";
import type { Services } from "../../app/modules.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { projectDefaults } from "../settings/projects/project-defaults.ts";
import { SettingsCheck } from "./conversations/settings-check.ts";
import type { IntegrationsService } from "./integrations-service.ts";
import { LinearIntegration } from "./linear/linear-integration.ts";
import { SlackIntegration } from "./slack/slack-integration.ts";

/** Adds the services in which people talk to agents. */
export function addConversations(
  integrations: IntegrationsService,
  { storage, catalogue, config, log, now }: Core,
  { owners, broadcaster }: SessionParts,
  {
    members,
    sessions,
    background,
    platform,
    configStore,
  }: Pick<Services, "members" | "sessions" | "background" | "platform" | "configStore">,
): void {
  const { publicUrl, integrationNetworks } = config;
  const defaultAgent = async (tenantId: string, projectId: string) => (await projectDefaults(configStore, tenantId, projectId)).agentType;
  const parts = { defaultAgent, storage, members, owners, broadcaster, sessions, background, catalogue, integrations, publicUrl, log, now };
  const check = new SettingsCheck({ catalogue, members, platform, storage });
  integrations.add(new SlackIntegration(parts, check, integrationNetworks));
  integrations.add(new LinearIntegration(parts, check, integrationNetworks));
}
