import { spawnSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { orElse } from "../../../server/agents/process/process-table.ts";
import { readTree } from "../../../server/agents/sandbox/limits/process-tree.ts";
import { onPath } from "../../test/find-programs.ts";
import { CHECKOUT, startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, notMeasured } from "../result.ts";
import type { Lineup } from "./compare.ts";
import { BASELINE } from "./settings.ts";

/** This checkout and that of the baseline. */
export const CHECKOUTS: Lineup<string> = [CHECKOUT, BASELINE];

/** Catalogue entry of `shell-agent.sh`. */
export const SHELL_AGENT = {
  command: onPath("bash") ?? "bash",
  args: [fileURLToPath(new URL("../programs/shell-agent.sh", import.meta.url))],
};

/** Environment variables of a gateway. */
type Environment = Record<string, string>;

/** A gateway under measurement. */
export interface MeasuredGateway {
  pid: number;
  port: number;
  dataDir: string;
}

/** Runs a measurement with a gateway that has an empty data folder, no sandbox, and otherwise the default settings. */
export function withGateway<T>(
  checkout: string,
  measure: (gateway: MeasuredGateway) => Promise<T>,
  environment: Environment = {},
): Promise<T> {
  return inTemporaryFolder(async (folder) => {
    const dataDir = join(folder, "data");
    const env = { HOME: folder, TMPDIR: tmpdir(), HOST: "127.0.0.1", SANDBOX: "off", LOG_LEVEL: "info", ...environment };
    const { child, port, end } = await startGateway(dataDir, 0, env, checkout);
    // Discard the log, which would fill the pipe.
    child.stdout?.resume();
    const pid = Number(child.pid);
    const stop = async () => {
      if (child.exitCode === null && child.signalCode === null) await stopTree(pid, () => end("SIGTERM"));
    };
    return measure({ pid, port, dataDir }).finally(stop);
  });
}

/** Stops a server with a function, and kills the processes that it leaves, such as the agent host. */
export async function stopTree(pid: number, stop: () => Promise<unknown>): Promise<void> {
  const [, ...descendants] = await readTree(pid, Number.POSITIVE_INFINITY);
  await stop();
  for (const descendant of descendants) orElse(() => process.kill(descendant.pid, "SIGKILL"), false);
}

/** Runs a measurement with a gateway of each of `CHECKOUTS`. Both run at the same time, so that their loads can alternate. */
export function withCheckouts<T>(measure: (gateways: Lineup<MeasuredGateway>) => Promise<T>, environment?: Environment): Promise<T> {
  const withBaseline = (ours: MeasuredGateway) =>
    BASELINE === undefined ? measure([ours, undefined]) : withGateway(BASELINE, (baseline) => measure([ours, baseline]), environment);
  return withGateway(CHECKOUT, withBaseline, environment);
}

/**
 * Runs a measurement with three gateways: those of `CHECKOUTS` without a sandbox, and that of this checkout with one. If this machine has
 * no sandboxes, the last is undefined, and a further figure reports the reason.
 *
 * @param entry the gateways' agent, whose type is `measured`
 */
export function withAndWithoutSandbox(
  entry: Omit<AcpAgent, "runtime">,
  measure: (gateways: Lineup<MeasuredGateway>) => Promise<Figure[]>,
  { environment = {}, skipsSandbox = false }: { environment?: Environment; skipsSandbox?: boolean } = {},
): Promise<Figure[]> {
  return inTemporaryFolder(async (folder) => {
    const env = { MAX_RUNNING_AGENTS: "10000", ...environment, AGENTS_FILE: join(folder, "agents.json") };
    await writeFile(env.AGENTS_FILE, JSON.stringify({ measured: { runtime: "acp", ...entry } }));
    if (skipsSandbox) return withCheckouts(measure, env);
    const problem = sandboxProblem();
    return withCheckouts(async (plain) => {
      if (problem !== null) return [...(await measure([...plain, undefined])), notMeasured("in a sandbox", problem)];
      return withGateway(CHECKOUT, (sandboxed) => measure([...plain, sandboxed]), { ...env, SANDBOX: "required" });
    }, env);
  });
}

function sandboxProblem(): string | null {
  const { status, error, stderr } = spawnSync("bwrap", ["--unshare-all", "--ro-bind", "/", "/", "true"], { encoding: "utf8" });
  if (error !== undefined) return "bubblewrap is not installed";
  return status === 0 ? null : stderr.trim().replaceAll("\n", " ");
}
