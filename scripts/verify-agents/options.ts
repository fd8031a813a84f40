import { parseArgs } from "node:util";
import { ALL_CHECKS } from "./checks/all-checks.ts";
import { SHORT_SCENARIO } from "./checks/short-scenario.ts";
import { AGENT_NAMES, type AgentName } from "./rig/agents.ts";

export const USAGE = `Usage: npm run verify:agents -- [--short] [--only TEXT] [--keep] [AGENT…]

  AGENT        ${AGENT_NAMES.join(", ")}; all by default
  --short      run only the scenario that CI runs
  --only TEXT  run only the checks whose name contains TEXT
  --keep       keep each agent's folder, with the gateway's log and the agent's messages`;

export interface Options {
  readonly agents: readonly AgentName[];
  /** Names of the checks. */
  readonly checks: readonly string[];
  readonly keepsFolders: boolean;
  readonly showsHelp: boolean;
}

/** @throws Error if the arguments are invalid, or select no check */
export function parseOptions(args: readonly string[]): Options {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { short: { type: "boolean" }, only: { type: "string" }, keep: { type: "boolean" }, help: { type: "boolean", short: "h" } },
  });
  const { short = false, only = "", keep = false, help = false } = values;
  const unknown = positionals.filter((name) => !AGENT_NAMES.some((agent) => agent === name));
  if (unknown.length > 0) throw new Error(`Unknown agent: ${unknown.join(", ")}.`);
  const checks = Object.keys(short ? SHORT_SCENARIO : ALL_CHECKS).filter((name) => name.includes(only));
  if (checks.length === 0) throw new Error(`No check has "${only}" in its name.`);
  const agents = AGENT_NAMES.filter((agent) => positionals.length === 0 || positionals.includes(agent));
  return { agents, checks, keepsFolders: keep, showsHelp: help };
}
