import { once } from "node:events";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { fileURLToPath } from "node:url";
import { isIsolated, isolationProblem, spawnIsolated } from "../../verify-agents/rig/isolation.ts";
import { programPath } from "../../verify-agents/rig/programs.ts";
import { startIdleProcesses } from "../processes.ts";
import { notMeasured, report } from "../result.ts";

/** The executable of Claude Code that the adapter starts, so that all sides run the same version. */
export const CLAUDE = programPath(`@anthropic-ai/claude-agent-sdk-linux-${process.arch}/claude`);
const INSTALL = "npm ci --ignore-scripts --prefix scripts/verify-agents/programs";

/**
 * Runs `programs/ROW-load.ts` without a network, with a temporary home folder and none of the user's variables. That program reports the
 * result of the row.
 *
 * @param download fetches what the program needs, and returns its argument
 */
export async function runIsolated(row: string, download: () => Promise<string>): Promise<void> {
  const problem = findProblem();
  if (problem !== null) return report({ row, figures: [notMeasured("all figures", problem)] });
  const program = fileURLToPath(new URL(`../programs/${row}-load.ts`, import.meta.url));
  const settings = Object.fromEntries(Object.entries(process.env).filter(([name]) => name.startsWith("BENCH_")));
  const child = spawnIsolated([process.execPath, program, await download()], { ...settings, HOME: tmpdir(), TMPDIR: tmpdir() });
  child.stdout.pipe(process.stdout);
  await once(child, "close");
}

/** Fills the namespace of a program that `runIsolated` has started with idle processes. @throws Error if this process has a network */
export async function enterIsolation(): Promise<void> {
  if (!isIsolated()) throw new Error("Real agents must run without a network. Use npm run bench.");
  // Standard input closes when the row is killed. Exiting ends all processes of the namespace.
  process.stdin.once("end", () => process.exit(1)).resume();
  await startIdleProcesses();
}

function findProblem(): string | null {
  if (!existsSync(CLAUDE)) return `Claude Code is not installed. Run \`${INSTALL}\``;
  const reason = isolationProblem();
  return reason === null ? null : `cannot run the agent without a network: ${reason.replaceAll("\n", " ")}`;
}
