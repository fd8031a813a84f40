import type { AgentSettings, SettingValues } from "#sdk";
import { remembered } from "../gateway/remembered.ts";
import { chosenProject } from "../gateway/repositories.ts";
import { isOffer } from "./main-settings.ts";

/** Mode, model and options of new tasks, by agent type. */
export const taskSettings = remembered("settings", (value): value is SettingValues => typeof value === "object" && value !== null);

/** Modes and options that agents have offered last, by agent type. Asking starts the agent, so the page is drawn from these. */
export const offers = remembered("offers", isOffer);

export function keepOffer(agentType: string, { modes, options }: AgentSettings): void {
  offers.set(agentType, { modes, options });
}

/** Asks the gateway what an agent offers. @throws GatewayError */
export async function loadOffer(agentType: string): Promise<void> {
  const { rest } = await import("../gateway/rest.ts");
  keepOffer(agentType, (await rest.agents.settings({ agentType })).body);
}

/** Returns the settings that the chosen project gives to an agent. */
export function projectDefaults(agentType: string): SettingValues | undefined {
  const project = chosenProject.value;
  return (project?.agentType ?? agentType) === agentType ? project?.settings : undefined;
}
