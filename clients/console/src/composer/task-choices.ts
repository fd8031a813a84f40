import type { Agent, AgentSettings, SettingValues } from "#sdk";
import { remembered } from "../gateway/remembered.ts";
import { chosenProject } from "../gateway/repositories.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { isOffer, type Offer } from "./main-settings.ts";

/** Age of an offer at which the start page asks the agent again, in ms. */
const MAX_OFFER_AGE_MS = 60 * 60_000;

/** Mode, model and options of new tasks, by agent type. */
export const taskSettings = remembered("settings", (value): value is SettingValues => typeof value === "object" && value !== null);

/** Modes, options and commands that agents have offered last, by agent type. Asking starts the agent, so the page is drawn from these. */
export const offers = remembered("offers", isOffer);

export function keepOffer(agentType: string, { modes, options, commands }: AgentSettings): void {
  offers.set(agentType, { modes, options, commands, receivedAt: Date.now() });
}

/** Asks the gateway what an agent offers. @throws GatewayError */
export async function loadOffer(agentType: string): Promise<void> {
  const { rest } = await import("../gateway/rest.ts");
  keepOffer(agentType, (await rest.agents.settings({ agentType })).body);
}

/** Returns the offer of an agent, and keeps it current. Failures are not shown, because opening a setting or sending a task reports them. */
export function useOffer(agent: Agent | undefined): { offer: Offer | undefined; isLoading: boolean } {
  const offer = agent && (offers.all.value.get(agent.agentType) ?? agent.settings);
  const { value: asked } = useLoaded(async () => {
    if (agent === undefined || agent.problem !== undefined) return agent?.agentType;
    // An edit can change the model of the built-in agent, which is cheap to ask.
    const isOld = agent.kind === "ensemble" || Date.now() - (offers.all.value.get(agent.agentType)?.receivedAt ?? 0) > MAX_OFFER_AGE_MS;
    if (agent.settings !== undefined) keepOffer(agent.agentType, agent.settings);
    // A mere visit must not create an instance at Podium.
    else if (isOld && agent.kind !== "podium") await loadOffer(agent.agentType).catch(() => undefined);
    return agent.agentType;
  }, [agent?.agentType, agent?.problem]);
  return { offer, isLoading: offer === undefined && asked !== agent?.agentType };
}

/** Returns the settings of a new task: those of the person, else those of the project. */
export function settingsOf({ agentType }: Agent): SettingValues {
  const [usual, chosen] = [projectDefaults(agentType), taskSettings.all.value.get(agentType)];
  return { ...usual, ...chosen, options: { ...usual?.options, ...chosen?.options } };
}

/** Returns the settings that the chosen project gives to an agent. */
export function projectDefaults(agentType: string): SettingValues | undefined {
  const project = chosenProject.value;
  return (project?.agentType ?? agentType) === agentType ? project?.settings : undefined;
}
