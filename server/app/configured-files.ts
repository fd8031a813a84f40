import type { AgentsFile, RoomsFile } from "../../generated/gateway/types.ts";
import { ASSISTANT, assistant } from "../agents/default-assistant.ts";
import { type Config, ConfigError } from "../core/config/environment.ts";
import type { Logger } from "../core/observability/logger.ts";

/**
 * Returns the agents of `AGENTS_FILE`. Without it, a provider's key in the environment is sufficient for an agent.
 *
 * @param log receives a warning for each unknown field, and for an unused `OPENAI_BASE_URL`
 */
export async function configuredAgents(config: Config, log?: Pick<Logger, "warn">): Promise<AgentsFile> {
  const { agentsFile, podium, assistant: model, ignoresBaseUrl } = config;
  if (ignoresBaseUrl) log?.warn({}, "OPENAI_BASE_URL is ignored without ASSISTANT_PROVIDER=openai");
  if (agentsFile === null) return model === null ? {} : { [ASSISTANT]: assistant(model) };
  const { readAgentsFile } = await import("../agents/agents-file.ts");
  const agents = await readAgentsFile(agentsFile);
  const { unknownFieldsOf } = await import("../agents/unknown-fields.ts");
  for (const [agentType, entry] of Object.entries(agents)) {
    for (const field of unknownFieldsOf(entry)) log?.warn({ agentType, ...field }, "unknown field in AGENTS_FILE is ignored");
  }
  const onPodium = Object.keys(agents).filter((agentType) => agents[agentType]?.runtime === "podium");
  if (podium !== null || onPodium.length === 0) return agents;
  throw new ConfigError([`PODIUM_URL: must be set, because agents of AGENTS_FILE run on Podium: ${onPodium.join(", ")}.`]);
}

/** Returns the rooms of `ROOMS_FILE`. */
export async function configuredRooms({ roomsFile }: Config): Promise<RoomsFile> {
  return roomsFile === null ? {} : (await import("../features/rooms/rooms-file.ts")).readRoomsFile(roomsFile);
}
