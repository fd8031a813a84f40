import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Credentials } from "../credentials/credentials.ts";
import { AgentProgramsOperations } from "./agent-programs-operations.ts";
import { ModelListsOperations } from "./model-lists-operations.ts";

interface Needs {
  readonly credentials: { readonly store: Credentials };
}

/** Serves the choices for a new agent: agent programs, and the models of providers. */
export function setupModule({ config }: ModuleContext, { credentials }: Needs) {
  return {
    operations: {
      agentPrograms: new AgentProgramsOperations(),
      modelLists: new ModelListsOperations({ networks: config.integrationNetworks, credentials: credentials.store }),
    },
  } satisfies Module;
}
