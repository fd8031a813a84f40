import { once } from "node:events";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isolationProblem, spawnIsolated } from "../../verify-agents/rig/isolation.ts";
import { installedCommand } from "../../verify-agents/rig/programs.ts";
import { notMeasured, report } from "../result.ts";
import { createProject } from "../whole/project.ts";

/*
 * Runs `claude-code-load.ts` without a network, with a temporary home folder and none of the user's variables.
 */

const LOAD = fileURLToPath(new URL("../programs/claude-code-load.ts", import.meta.url));
const INSTALL = "npm ci --ignore-scripts --prefix scripts/verify-agents/programs";

const problem = findProblem();
if (problem === null) {
  const project = join(tmpdir(), "project");
  await createProject(project);
  const settings = Object.entries(process.env).filter(([name]) => name.startsWith("BENCH_"));
  const child = spawnIsolated([process.execPath, LOAD, project], { ...Object.fromEntries(settings), HOME: tmpdir(), TMPDIR: tmpdir() });
  child.stdout.pipe(process.stdout);
  await once(child, "close");
} else report({ row: "claude-code", figures: [notMeasured("Send to first text", problem)] });

function findProblem(): string | null {
  if (!existsSync(installedCommand("claude").command)) return `Claude Code is not installed. Run \`${INSTALL}\``;
  const reason = isolationProblem();
  return reason === null ? null : `cannot run the agent without a network: ${reason.replaceAll("\n", " ")}`;
}
