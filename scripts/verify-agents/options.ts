import { parseArgs } from "node:util";
import { INSTANT, type Pace, REALISTIC } from "./model/pace.ts";
import { checksOf, TARGETS, type Target } from "./targets.ts";

export const USAGE = `Usage: npm run verify:agents -- [--short] [--only TEXT] [--instant] [--no-sandbox] [--keep] [AGENT…]

  AGENT         ${TARGETS.join(", ")}; all by default
  --short       run only the scenario that CI runs
  --only TEXT   run only the checks whose name contains TEXT; may be repeated
  --instant     let the scripted model answer at once, instead of taking seconds
  --no-sandbox  run the agents with SANDBOX=off instead of required
  --keep        keep each agent's folder, with the gateway's log and the agent's messages

A complete run without unexpected results rewrites the table in docs/reference/agents.md.`;

export interface VerifyOptions {
  /** Names of the checks by target. */
  readonly checks: ReadonlyMap<Target, readonly string[]>;
  /** Whether all checks of all targets are selected, in a sandbox and at the realistic pace. */
  readonly isComplete: boolean;
  readonly isSandboxed: boolean;
  readonly pace: Pace;
  readonly keepsFolders: boolean;
  readonly showsHelp: boolean;
}

/** @throws Error if the arguments are invalid, or one `--only` selects no check */
export function parseOptions(args: readonly string[]): VerifyOptions {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      short: { type: "boolean" },
      only: { type: "string", multiple: true },
      instant: { type: "boolean" },
      "no-sandbox": { type: "boolean" },
      keep: { type: "boolean" },
      help: { type: "boolean", short: "h" },
    },
  });
  const { short = false, only = [""], instant = false, keep = false, help = false } = values;
  const unknown = positionals.filter((name) => !TARGETS.some((target) => target === name));
  if (unknown.length > 0) throw new Error(`Unknown agent: ${unknown.join(", ")}.`);
  const targets = TARGETS.filter((target) => positionals.length === 0 || positionals.includes(target));
  const selected = targets.map(
    (target) => [target, checksOf(target, short).filter((name) => only.some((text) => name.includes(text)))] as const,
  );
  const checks = new Map(selected.filter(([, names]) => names.length > 0));
  const unmatched = only.find((text) => !selected.some(([, names]) => names.some((name) => name.includes(text))));
  if (unmatched !== undefined) throw new Error(`No check has "${unmatched}" in its name.`);
  const isSandboxed = values["no-sandbox"] !== true;
  return {
    checks,
    isComplete: targets.length === TARGETS.length && !short && values.only === undefined && !instant && isSandboxed,
    isSandboxed,
    pace: instant ? INSTANT : REALISTIC,
    keepsFolders: keep,
    showsHelp: help,
  };
}
