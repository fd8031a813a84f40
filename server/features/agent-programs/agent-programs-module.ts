import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { Credentials } from "../credentials/credentials.ts";
import { AgentProgramsOperations } from "./agent-programs-operations.ts";
import { ManagedPrograms } from "./managed-programs.ts";
import { ModelListsOperations } from "./model-lists-operations.ts";

interface Needs {
  readonly parts: Pick<SessionParts, "catalogues" | "sandboxPolicy">;
  readonly credentials: { readonly store: Credentials };
}

/** Installs agent programs, and serves the choices for a new agent: these programs, and the models of providers. */
export function agentProgramsModule(context: ModuleContext, { parts, credentials }: Needs) {
  const { config, storage } = context;
  const programs = new ManagedPrograms({
    ...context,
    layout: storage.layout,
    files: storage.files.keys,
    otherDisks: storage.files.onOtherDisks(context.gateways),
    catalogue: parts.catalogues.operator,
    isSandboxed: (agentType) => parts.sandboxPolicy.isolationOf(agentType) !== undefined,
  });
  return {
    programs,
    operations: {
      agentPrograms: new AgentProgramsOperations({ ...context, programs }),
      modelLists: new ModelListsOperations({ networks: config.integrationNetworks, credentials: credentials.store }),
    },
    sweepFolder: () => programs.sweep(),
    close: () => programs.close(),
  } satisfies Module & { programs: ManagedPrograms };
}
