import type { AgentsFile, RoomsFile } from "../../generated/gateway/types.ts";
import { ASSISTANT, readOfferedAssistant } from "../agents/default-assistant.ts";
import { type AssistantSource, chooseAssistant } from "../core/config/assistant.ts";
import { type Config, ConfigError } from "../core/config/environment.ts";
import type { Logger } from "../core/observability/logger.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";

/**
 * Returns the agents of `AGENTS_FILE`.
 *
 * @param logger receives a warning for each unknown field
 */
export async function configuredAgents(config: Config, logger?: Pick<Logger, "warn">): Promise<AgentsFile> {
  const { agentsFile, podium } = config;
  if (agentsFile === null) return {};
  const { readAgentsFile } = await import("../agents/agents-file.ts");
  const agents = await readAgentsFile(agentsFile);
  if (ASSISTANT in agents && config.choosesAssistant && config.assistantSources.length > 0) {
    throw new ConfigError([`AGENTS_FILE: has an entry "${ASSISTANT}". Rename it, or remove ASSISTANT_PROVIDER and ASSISTANT_MODEL.`]);
  }
  const { unknownFieldsOf } = await import("../agents/unknown-fields.ts");
  for (const [agentType, entry] of Object.entries(agents)) {
    for (const field of unknownFieldsOf(entry)) logger?.warn({ agentType, ...field }, "unknown field in AGENTS_FILE is ignored");
  }
  const onPodium = Object.keys(agents).filter((agentType) => agents[agentType]?.runtime === "podium");
  if (podium !== null || onPodium.length === 0) return agents;
  throw new ConfigError([`PODIUM_URL: must be set, because agents of AGENTS_FILE run on Podium: ${onPodium.join(", ")}.`]);
}

/** Returns the assistant that a gateway would add to these agents; null for none. Changes nothing, and asks no provider. */
export async function configuredAssistant(config: Config, agents: AgentsFile): Promise<AssistantSource | null> {
  if (ASSISTANT in agents) return null;
  // Another check reports a data folder that cannot be read.
  const offered = await readOfferedAssistant(new Layout(config.cluster?.filesDir ?? config.dataDir)).catch(() => null);
  return chooseAssistant(config, offered?.provider ?? null);
}

/** Returns the rooms of `ROOMS_FILE`. */
export async function configuredRooms({ roomsFile }: Config): Promise<RoomsFile> {
  return roomsFile === null ? {} : (await import("../features/rooms/rooms-file.ts")).readRoomsFile(roomsFile);
}
