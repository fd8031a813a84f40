import { fileURLToPath } from "node:url";

/** Environment of a gateway with the agent `priced`, whose turns cost 2 credits. */
export const WITH_PRICED_AGENT = { AGENTS_FILE: fileURLToPath(new URL("priced-agents.json", import.meta.url)) };
