import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { Settings } from "../settings/settings-module.ts";
import { SettingsCheck } from "./conversations/settings-check.ts";
import type { IntegrationsService } from "./integrations-service.ts";
import { LinearIntegration } from "./linear/linear-integration.ts";
import { SlackIntegration } from "./slack/slack-integration.ts";

/** Adds the services in which people talk to agents. */
export function conversationsModule(
  { storage, platform, config, log, now }: ModuleContext,
  { owners, broadcaster, catalogue, sessions, background }: Sessions,
  { members }: People,
  { defaultAgent }: Settings,
  integrations: IntegrationsService,
): Module {
  const { publicUrl, integrationNetworks } = config;
  const parts = { defaultAgent, storage, members, owners, broadcaster, sessions, background, catalogue, integrations, publicUrl, log, now };
  const check = new SettingsCheck({ catalogue, members, platform, storage });
  integrations.add(new SlackIntegration(parts, check, integrationNetworks));
  integrations.add(new LinearIntegration(parts, check, integrationNetworks));
  return {};
}
