import { parseArgs } from "node:util";

/** Rows of a run without names, in the order of the table. */
const DEFAULT_ROWS = ["start", "session", "repository", "landing"];
const GROWTH_ROWS = ["growth-turns", "growth-sessions", "growth-tenants"];
/** Rows that support `--tiny`. */
const WHOLE_ROWS = [...DEFAULT_ROWS, "large-repository", "claude-code", "review", "stream", "turns", "fan-out", "sync", ...GROWTH_ROWS];

const OPTIONS = {
  all: { type: "boolean", default: false },
  baseline: { type: "string" },
  json: { type: "string" },
  minutes: { type: "string", default: "10" },
  tiny: { type: "boolean", default: false },
  write: { type: "boolean", default: false },
} as const;

/** Options of `npm run bench`. docs/reference/benchmarks.md describes them. */
export interface Options {
  rows: string[];
  /** Folder of an installed checkout to compare with. */
  baseline: string | undefined;
  json: string | undefined;
  minutes: number;
  tiny: boolean;
  /** Whether the table replaces that of docs/reference/benchmarks.md. */
  write: boolean;
}

/**
 * Parses the command line. Pure.
 *
 * @param available names of all rows
 * @throws Error if the arguments are invalid
 */
export function parseOptions(args: string[], available: readonly string[]): Options {
  const { positionals, values } = parseArgs({ args, allowPositionals: true, options: OPTIONS });
  const { all, baseline, json, tiny, write } = values;
  const minutes = Number(values.minutes);
  if (!(minutes > 0 && minutes <= 1440)) throw new Error(`--minutes must be above 0 and at most 1440, not "${values.minutes}".`);
  const named = positionals.flatMap((name) => (name === "growth" ? GROWTH_ROWS : [name]));
  const unknown = named.filter((name) => !available.includes(name));
  if (unknown.length > 0) throw new Error(`Unknown row ${unknown.join(", ")}. Available rows: ${available.join(", ")}.`);
  const selected = all ? [...new Set([...WHOLE_ROWS, ...available])] : named;
  const rows = selected.length > 0 ? selected : DEFAULT_ROWS;
  if (tiny && rows.some((row) => !WHOLE_ROWS.includes(row))) throw new Error(`--tiny applies only to ${WHOLE_ROWS.join(", ")}.`);
  if (write && (tiny || selected.length > 0)) throw new Error("--write applies only to the default rows at their full size.");
  return { rows, baseline, json, minutes, tiny, write };
}
