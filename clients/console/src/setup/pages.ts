import { page } from "../page-declaration.ts";

export const setup = page({ paths: ["setup", "setup/:choice"] });

export const editAgent = page({ paths: ["settings/agents/:agentType"] });
