import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { AgentProgramsOperations } from "./agent-programs-operations.ts";
import { ModelListsOperations, type ModelListsOptions } from "./model-lists-operations.ts";

/** Serves the choices for a new agent: agent programs, and the models of providers. */
export function setupModule({ config }: ModuleContext, { credential }: Pick<ModelListsOptions, "credential">) {
  return {
    operations: {
      agentPrograms: new AgentProgramsOperations(),
      modelLists: new ModelListsOperations({ networks: config.integrationNetworks, credential }),
    },
  } satisfies Module;
}
