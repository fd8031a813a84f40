import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { UnattendedProposals } from "../../repositories/pull-requests/unattended-proposals.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { Settings } from "../settings/settings-module.ts";
import { isInSharedThread } from "./conversations/conversation-store.ts";
import { SettingsCheck } from "./conversations/settings-check.ts";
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
  const { configStore } = needs.settings;
  const { service: integrations } = needs.integrations;
  const { proposals } = needs.repositories;
  const { publicUrl, integrationNetworks } = config;
  const parts = { ...needs.sessions, configStore, storage, members, integrations, proposals, publicUrl, logger, now };
  const check = new SettingsCheck({ catalogues, members, platform, storage });
  integrations.add(new SlackIntegration(parts, check, integrationNetworks));
  integrations.add(new LinearIntegration(parts, check, integrationNetworks));
  accessChanges.beforeRestriction(async ({ tenantId, sessionId }) => {
    if (!(await isInSharedThread(storage, tenantId, sessionId))) return [];
    throw new GatewayError("INVALID_STATE", "A thread in Slack or Linear shows this session. Fork it, and make the fork private.");
  });
  return {};
}
