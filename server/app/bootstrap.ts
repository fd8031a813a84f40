import { writeProblemOf } from "../../packages/event-log/folder-access.ts";
import { type Config, ConfigError, readConfig } from "../core/config/environment.ts";
import { HttpListener } from "../transports/http/http-listener.ts";
import { findHeldSockets } from "./handover/held-sockets.ts";

/** Exit codes of sysexits.h. */
export const EXIT_FAILURE = 1;
export const EXIT_CONFIG = 78;

/** The gateway needs process groups, signals and Unix sockets. */
export const NEEDS_WSL =
  "On Windows, the gateway runs only in WSL 2. Run wsl --install, then install and start diminuendo in its terminal.";

/** Parts of the process that exist before the rest of the gateway is loaded. */
export interface Bootstrap {
  config: Config;
  listener: HttpListener;
}

/** Reads the environment and starts listening. Exits the process if either fails. */
export async function bootstrap(): Promise<Bootstrap> {
  if (process.platform === "win32") fail([NEEDS_WSL], EXIT_FAILURE);
  // The environment has keys, and somebody may send a diagnostic report on.
  process.report.excludeEnv = true;
  const config = await orExit(async () => readConfig(process.env));
  exitUnlessWritable("DATA_DIR", config.dataDir);
  if (config.cluster !== null) exitUnlessWritable("FILES_DIR", config.cluster.filesDir);
  const listener = await HttpListener.open(config, await findHeldSockets(config)).catch((error: NodeJS.ErrnoException) => {
    fail([`It cannot listen on ${config.host}, port ${config.port}: ${error.code ?? error.message}.`], EXIT_FAILURE);
  });
  return { config, listener };
}

/** Exits the process if it cannot write to the folder that a variable names. */
export function exitUnlessWritable(variable: string, folder: string): void {
  const problem = writeProblemOf(folder);
  // Not a configuration error, so that a supervisor tries again: the folder may be mounted later.
  if (problem !== null) fail([problem, folderRemedy(variable)], EXIT_FAILURE);
}

/** Says how to repair a folder that the gateway cannot write. @param variable the one that names the folder */
export function folderRemedy(variable: string): string {
  return `Let the gateway's user write there, or set ${variable} to another folder.`;
}

/** Reads configuration. Prints every problem and exits the process if it is invalid. */
export async function orExit<T>(read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    fail(error.problems, EXIT_CONFIG);
  }
}

function fail(problems: readonly string[], code: number): never {
  process.stderr.write(`Diminuendo cannot start:\n${problems.map((problem) => `  ${problem}\n`).join("")}`);
  process.exit(code);
}
