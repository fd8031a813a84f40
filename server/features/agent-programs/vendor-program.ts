import { delimiter, isAbsolute } from "node:path";
import { text } from "node:stream/consumers";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { findProgram } from "../../agents/agent-problems.ts";
import type { Program } from "../../agents/agent-programs.ts";
import { type Environment, minimalEnvironment, userEnvironment } from "../../agents/process/process-environment.ts";
import { startBySpawner } from "../../agents/sandbox/runner/spawner.ts";
import { isOlder } from "../../core/util/versions.ts";

/** Time in which a program has to print its version, in ms. */
const VERSION_MS = 10_000;

/**
 * Returns the variable that makes an adapter run the user's own program; undefined if that is missing, too old or does not start.
 *
 * @param ofEntry variables of the agent's entry
 */
export async function findVendorProgram({ adapter, vendorCommand }: Program, ofEntry: Environment): Promise<Environment | undefined> {
  if (adapter === undefined) return undefined;
  const env = { ...(userEnvironment(process.env) ?? minimalEnvironment(process.env)), ...ofEntry };
  const name = ofEntry[adapter.variable] ?? process.env[adapter.variable] ?? vendorCommand;
  // A relative folder could be one of a repository.
  const folders = (env["PATH"] ?? "").split(delimiter).filter((folder) => isAbsolute(folder));
  const path = name === "" || folders.length === 0 ? null : await findProgram(name, folders.join(delimiter));
  if (path === null) return undefined;
  const version = await readVersion(path, env).catch(() => undefined);
  return version === undefined || isOlder(version, adapter.minVersion) ? undefined : { [adapter.variable]: path };
}

async function readVersion(command: string, env: Environment): Promise<string | undefined> {
  const program = await startBySpawner({ command, args: ["--version"], cwd: "/", env, shell: false });
  program.stdin.end();
  program.stderr.resume();
  const ended = Promise.all([program.ended, text(program.stdout)]);
  const [status, output = ""] = (await waitAtMost(ended, VERSION_MS).finally(() => program.kill())) ?? [];
  return status?.exitCode === 0 ? /^\d+\.\d+\.\d+/.exec(output)?.[0] : undefined;
}
