import { resolve } from "node:path";
import type { Readable } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { findProgram } from "../../agent-problems.ts";
import { OutputThrottle } from "../../process/output-flow.ts";
import type { Environment } from "../../process/process-environment.ts";
import type { RunningProcess } from "../../process/process-group.ts";
import type { Sandbox } from "../../process/sandbox.ts";
import { MissingProgramError } from "../../process/sandbox.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import { programFailureMessage } from "../agent-failure.ts";

/** Explanations for system errors when starting a program. */
const START_ERROR_REASONS: Readonly<Record<string, string>> = {
  ENOENT: "it was not found",
  EACCES: "it is not executable",
  ENOEXEC: "it is not a program for this system",
};

/** Maximum length of a line, in UTF-16 units. The rest is dropped. */
export const MAX_STDERR_LINE_UNITS = 4096;
/** Progress bars end their lines with a carriage return. */
const STDERR_LINE_END = /\r\n|\n|\r/;

/**
 * Starts the program of an entry in the catalogue.
 *
 * @param words see `AgentLaunchSettings.program`
 * @param searchPath the folders in which the program is found, if `env` has further ones
 * @throws AgentError if it cannot be started
 */
export async function startProgram(
  { command, args = [] }: AcpAgent,
  sandbox: Sandbox,
  cwd: string,
  env: Environment,
  words: readonly string[] = [],
  searchPath = env["PATH"],
): Promise<RunningProcess> {
  const [first = command, ...leading] = words;
  // Resolve a relative path against the gateway's working directory, never against the workspace, which users can write to.
  const program = first.includes("/") ? resolve(first) : first;
  try {
    const start = { command: program, args: [...leading, ...args], cwd, env, shell: false, isStreaming: true };
    if (searchPath === undefined || searchPath === env["PATH"] || first.includes("/")) return await sandbox.start(start);
    const found = await findProgram(program, searchPath);
    return await sandbox.start(found === null ? { ...start, env: { ...env, PATH: searchPath } } : { ...start, command: found });
  } catch (error) {
    if (error instanceof AgentError) throw error;
    const { code = "unknown error" } = error as NodeJS.ErrnoException;
    const ofSandbox = error instanceof MissingProgramError ? ` ${error.message}` : "";
    const advice = code === "ENOENT" && /\s/.test(command) ? " Set arguments in args, not in command." : ofSandbox;
    const message = programFailureMessage(
      first,
      `could not be started: ${START_ERROR_REASONS[code] ?? "system error"} (${code}).${advice}`,
    );
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
  }
}

/** Reads the lines that an agent writes to its standard error, without empty ones. Resolves when it is closed. */
export async function readStderr(stderr: Readable, take: (line: string) => void): Promise<void> {
  const decoder = new StringDecoder("utf8");
  const throttle = new OutputThrottle();
  let line = "";
  const takeLine = (text: string) => {
    if (text.trim() !== "") take(text.slice(0, MAX_STDERR_LINE_UNITS).trimEnd());
  };
  try {
    for await (const chunk of stderr) {
      const lines = (line + decoder.write(chunk as Buffer)).split(STDERR_LINE_END);
      line = (lines.pop() ?? "").slice(0, MAX_STDERR_LINE_UNITS);
      for (const text of lines) takeLine(text);
      await throttle.read((chunk as Buffer).length);
    }
  } catch {
    // The pipe was closed.
  }
  takeLine(line);
}
