import { isDeepStrictEqual } from "node:util";
import { ASSISTANT, assistant, type OfferedAssistant, readOfferedAssistant, recordOfferedAssistant } from "../agents/default-assistant.ts";
import { type AssistantModel, chooseAssistant } from "../core/config/assistant.ts";
import { AgentStore } from "../features/tenant-agents/agent-store.ts";
import { hasAgentType } from "../sessions/session-store.ts";
import type { Core } from "./core.ts";

const REMEDY = "Set ASSISTANT_PROVIDER to its provider, with that provider's key, or to none.";

/** Adds the assistant to the catalogue, and records its provider. Call it before the gateway serves or runs automations. */
export async function offerAssistant(core: Core, closing: AbortSignal): Promise<void> {
  const { config, catalogue, storage, logger } = core;
  let recorded = await readOfferedAssistant(storage.layout);
  const record = async (offered: OfferedAssistant): Promise<void> => {
    if (isDeepStrictEqual(offered, recorded)) return;
    recorded = offered;
    // A gateway also starts on a full disk. In a cluster, another one may write the same record at the same time.
    await recordOfferedAssistant(storage.layout, offered, storage.files.keys).catch(async (error: unknown) => {
      if (!isDeepStrictEqual(offered, await readOfferedAssistant(storage.layout))) logger.warn({ error }, "recording the assistant failed");
    });
  };
  if (catalogue.entries.has(ASSISTANT)) return record(recorded ?? { provider: null });
  const earlier = recorded ?? { provider: await unrecordedProvider(core) };
  const source = chooseAssistant(config, earlier.provider);
  if (source === null) {
    if (config.choosesAssistant) return record({ provider: null });
    if (earlier.provider !== null) logger.warn({ provider: earlier.provider, remedy: REMEDY }, "the agent assistant is no longer offered");
    return record(earlier);
  }
  const { provider } = source;
  if (source.ignoresBaseUrl) logger.warn({ variable: `${provider.toUpperCase()}_BASE_URL` }, "the agent assistant ignores a base URL");
  // The entries of a file come first in the choice of the default agent.
  const add = (model: AssistantModel): void => catalogue.add({ [ASSISTANT]: { ...assistant(model), default: config.agentsFile === null } });
  if ("model" in source) {
    add(source.model);
    return record({ provider });
  }
  // The last known model stands in until Ollama answers, so that the default agent does not depend on which starts first.
  const { ollamaUrl: url } = source;
  if (earlier.model !== undefined) add({ api: "ollama", url, model: earlier.model });
  const { findOllama } = await import("../agents/model/providers/ollama.ts");
  const offer = (found: AssistantModel): Promise<void> => {
    add(found);
    logger.info({ model: found.model }, "found a model of Ollama");
    return record({ provider, model: found.model });
  };
  // Only `closing` ends the search without a model.
  void findOllama(url, closing).then(offer, () => undefined);
}

/** Infers the provider for data of a version that has kept no record. Returns null if no session has used the assistant. */
async function unrecordedProvider({ config, storage }: Core): Promise<string | null> {
  if (config.agentsFile === null) return null;
  const agents = new AgentStore(storage);
  const hasUsed = async (tenantId: string): Promise<boolean> =>
    (await hasAgentType(storage, tenantId, ASSISTANT)) && !(await agents.list(tenantId)).some(({ agentType }) => agentType === ASSISTANT);
  for (const tenantId of await storage.registries()) {
    // A damaged registry does not prevent the start.
    if (!(await hasUsed(tenantId).catch(() => false))) continue;
    const [first] = config.assistantSources;
    // With `OPENAI_BASE_URL`, the conversations may have been meant for another server than OpenAI's.
    return first === undefined || (first.provider === "openai" && first.ignoresBaseUrl) ? "unknown" : first.provider;
  }
  return null;
}
