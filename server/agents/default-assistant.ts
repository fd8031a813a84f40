import type { EnsembleAgent } from "../../generated/gateway/types.ts";
import type { AssistantModel } from "../core/config/assistant.ts";
import type { Layout } from "../core/storage/data-folder/layout.ts";
import { readIfExists } from "../core/util/files.ts";
import { parsedRecord } from "../core/util/json.ts";
import { ON_DISK, type SmallFiles } from "../core/util/small-files.ts";

/** Agent type of the model agent that needs no configuration but a key. */
export const ASSISTANT = "assistant";

/** The assistant that an installation has offered last. */
export interface OfferedAssistant {
  /** Null if it has offered none. */
  readonly provider: string | null;
  /** Model that was found at Ollama. */
  readonly model?: string;
}

/** Creates the catalogue entry of the assistant. */
export function assistant(model: AssistantModel): EnsembleAgent {
  return { runtime: "ensemble", title: "Assistant", description: `Uses the model ${model.model}.`, ...model };
}

/** Returns null if nothing is recorded. */
export async function readOfferedAssistant(layout: Layout): Promise<OfferedAssistant | null> {
  const { provider, model } = parsedRecord((await readIfExists(layout.offeredAssistant)) ?? "") ?? {};
  if (typeof provider !== "string" && provider !== null) return null;
  return { provider, ...(typeof model === "string" ? { model } : {}) };
}

export function recordOfferedAssistant(layout: Layout, offered: OfferedAssistant, files: SmallFiles = ON_DISK): Promise<void> {
  return files.write(layout.offeredAssistant, `${JSON.stringify(offered)}\n`);
}
