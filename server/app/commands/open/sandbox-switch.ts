import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { AgentSandbox } from "../../../../generated/gateway/types.ts";
import { readText } from "../../../../packages/text-files/decode-text.ts";
import { testSandboxSupport } from "../../../agents/sandbox/policy/sandbox-support.ts";
import { readSandbox, type SandboxConfig } from "../../../core/config/sandbox.ts";
import type { Env } from "../../../core/config/variables.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { createFileOnce, replaceFile } from "../../../core/util/durable-files.ts";
import { namesIn, readIfExists } from "../../../core/util/files.ts";
import { CommandFailure } from "../command-failure.ts";

/** Name of the file in the data folder with the remembered value of `SANDBOX`. */
const FILE = "sandbox-switch";

/** Position of the switch, as a value of `SANDBOX`. */
export type SandboxSwitch = "auto" | "off";

/** Returns the remembered position. The first call decides it: off, unless the data folder has a tenant, which then had a sandbox. */
export async function readSwitch(dataDir: string): Promise<SandboxSwitch> {
  await mkdir(dataDir, { recursive: true, mode: 0o700 });
  const [path, layout] = [join(dataDir, FILE), new Layout(dataDir)];
  const isUsed = async () => (await namesIn(layout.tenants)).length > 0;
  if ((await readIfExists(path)) === null) await createFileOnce(path, (await isUsed()) ? "auto\n" : "off\n");
  // A damaged file turns the sandbox on.
  const text = await readText(path).catch(() => "");
  return text.trim() === "off" ? "off" : "auto";
}

export function rememberSwitch(dataDir: string, position: SandboxSwitch): Promise<void> {
  return replaceFile(join(dataDir, FILE), `${position}\n`);
}

/** Returns the settings of sandboxes. `SANDBOX` takes precedence over the switch. @throws CommandFailure if they are invalid */
export function sandboxSettingsOf(env: Env, position: SandboxSwitch): SandboxConfig {
  const problems: string[] = [];
  const config = readSandbox({ ...env, SANDBOX: env["SANDBOX"] || position }, true, problems);
  if (problems.length === 0) return config;
  const hint = !env["SANDBOX"] && position === "off" ? ["To turn the sandbox on, run: diminuendo --sandbox"] : [];
  throw new CommandFailure([...problems, ...hint].join("\n"));
}

/**
 * Whether a gateway with these settings would have sandboxes.
 *
 * @param isDemanded whether the user has just turned the switch on
 * @throws CommandFailure if it would have none, although they are demanded or required
 */
export async function wouldIsolate(config: SandboxConfig, env: Env, isDemanded: boolean): Promise<boolean> {
  const { launcher, failure } = await testSandboxSupport(config, { platform: process.platform, env });
  if (failure === null || !(isDemanded || config.mode === "required")) return launcher !== null;
  const { cause, remedy, detail } = failure;
  throw new CommandFailure(`The sandbox cannot be turned on. ${cause} ${remedy}${detail && ` The error is: ${detail}`}`);
}

/** Whether a gateway whose agents have these states starts sandboxes. Pure. */
export function isolates(states: readonly AgentSandbox[]): boolean {
  return states.some(({ state }) => state === "active" || state === "exempt");
}

/** Returns a line on the rights of agents. Pure. @param variable value of `SANDBOX` */
export function describeSandbox(states: readonly AgentSandbox[], variable: string | undefined): string {
  const rights = "Agents run without a sandbox, with your rights, home and network.";
  const unavailable = states.find(({ state }) => state === "unavailable");
  if (unavailable !== undefined) return `${rights} ${unavailable.cause} ${unavailable.remedy}`;
  const [fact, change] = isolates(states)
    ? ["Agents run in a sandbox.", "To give them your rights, home and network: diminuendo --no-sandbox"]
    : [rights, "To turn the sandbox on: diminuendo --sandbox"];
  return `${fact} ${variable ? `SANDBOX=${variable} takes precedence over --sandbox and --no-sandbox.` : change}`;
}
