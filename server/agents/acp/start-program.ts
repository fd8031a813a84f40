import { resolve } from "node:path";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { MissingProgramError } from "../process/missing-program.ts";
import type { Environment } from "../process/process-environment.ts";
import type { RunningProcess } from "../process/process-group.ts";
import type { Sandbox } from "../process/sandbox.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import { programFailureMessage } from "./agent-failure.ts";

/** Explanations for system errors when starting a program. */
const START_ERROR_REASONS: Readonly<Record<string, string>> = {
  ENOENT: "it was not found",
  EACCES: "it is not executable",
  ENOEXEC: "it is not a program for this system",
};

/**
 * Starts the program of an entry in the catalogue.
 *
 * @throws AgentError if it cannot be started
 */
export async function startProgram(
  { command, args = [] }: AcpAgent,
  sandbox: Sandbox,
  cwd: string,
  env: Environment,
): Promise<RunningProcess> {
  // Resolve a relative path against the gateway's working directory, never against the workspace, which users can write to.
  const program = command.includes("/") ? resolve(command) : command;
  try {
    return await sandbox.start({ command: program, args, cwd, env, shell: false });
  } catch (error) {
    if (error instanceof AgentError) throw error;
    const { code = "unknown error" } = error as NodeJS.ErrnoException;
    const ofSandbox = error instanceof MissingProgramError ? ` ${error.message}` : "";
    const advice = code === "ENOENT" && /\s/.test(command) ? " Set arguments in args, not in command." : ofSandbox;
    const message = programFailureMessage(
      command,
      `could not be started: ${START_ERROR_REASONS[code] ?? "system error"} (${code}).${advice}`,
    );
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
  }
}
