import type { AgentDefinition } from "../../../generated/gateway/types.ts";
import { configOfProgram } from "../../agents/programs/agent-programs.ts";
import type { TenantAgent } from "../../agents/tenant-agent.ts";

/** Reason for rejecting what could read the operator's keys. */
export const NEEDS_SANDBOX =
  "A tenant's agent runs programs only in a sandbox or in development mode. The operator has to set up sandboxes.";

/**
 * Returns the catalogue entry of a valid definition on this gateway.
 *
 * @param mayRun whether the agent may run programs
 */
export async function resolveAgent(definition: AgentDefinition, mayRun: boolean): Promise<Pick<TenantAgent, "entry" | "problem">> {
  const { env: _env, defaultSettings: settings, programId, command = "", api, model, ...others } = definition;
  const fields = { ...others, ...(settings && { settings }) };
  if (api !== undefined && model !== undefined) {
    const limited = mayRun ? {} : { tools: (fields.tools ?? ["files" as const]).filter((tool) => tool === "files") };
    return { entry: { ...fields, ...limited, runtime: "ensemble", api, model }, problem: null };
  }
  const program = programId === undefined ? { command } : await configOfProgram(programId);
  const entry = { command, ...program, ...fields, runtime: "acp" } as const;
  if (program === null) return { entry, problem: "The gateway no longer lists the agent's program. Choose another one." };
  return { entry, problem: mayRun ? null : NEEDS_SANDBOX };
}
