import { access, constants } from "node:fs/promises";
import { delimiter, resolve } from "node:path";
import type { AcpAgent, AgentConfig } from "../../generated/gateway/types.ts";
import { managedProgramOf } from "./agent-programs.ts";
import { secretNames } from "./entry-secrets.ts";

/** Place where an agent gets its keys and programs. */
export interface AgentEnvironment {
  /** Environment of the gateway. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Whether the tenant or the caller has stored a credential. */
  readonly hasCredential: (name: string) => Promise<boolean>;
  /** Whether the machine that runs the agent has its command. By default, that is this one. */
  readonly hasProgram?: (entry: AcpAgent) => Promise<boolean>;
}

/**
 * Returns what an agent lacks, as far as that is known without starting it. Null if nothing is missing.
 *
 * @param isOfTenant whether a tenant has added the agent, which then has no variables of the gateway
 */
export async function agentProblem(
  entry: AgentConfig,
  { env, hasCredential, hasProgram = ({ command }) => isProgram(command, env["PATH"] ?? "") }: AgentEnvironment,
  isOfTenant = false,
): Promise<string | null> {
  for (const name of entry.credentials ?? []) {
    if (!(await hasCredential(name))) return `The credential ${name} is missing. Store it.`;
  }
  switch (entry.runtime) {
    case "acp":
      if (managedProgramOf(entry) !== undefined) return null;
      return (await hasProgram(entry)) ? null : `There is no program ${entry.command} on the gateway's machine.`;
    case "ensemble":
      for (const name of secretNames(entry)) {
        if ((!isOfTenant && env[name]) || (await hasCredential(name))) continue;
        const what = name === entry.apiKey ? "The key" : "A secret header";
        if (isOfTenant) return `${what} of its model is missing. Store the credential ${name}.`;
        return `${what} of its model is missing. Store the credential ${name}, or set the variable ${name} of the gateway.`;
      }
      return null;
    default:
      return null;
  }
}

/** Whether a command is an executable program: a path, or a name in one of the folders of `PATH`. */
export async function isProgram(command: string, searchPath: string): Promise<boolean> {
  return (await findProgram(command, searchPath)) !== null;
}

/** Returns the absolute path of such a program; null if there is none. */
export async function findProgram(command: string, searchPath: string): Promise<string | null> {
  const places = /[/\\]/.test(command) ? [resolve(command)] : searchPath.split(delimiter).map((folder) => resolve(folder, command));
  for (const place of places) {
    try {
      await access(place, constants.X_OK);
      return place;
    } catch {
      // It may be in another folder.
    }
  }
  return null;
}
