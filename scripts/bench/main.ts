import { existsSync, statfsSync } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { constants, cpus, tmpdir, totalmem } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { orElse } from "../../server/agents/process/process-table.ts";
import { updateBundle } from "../build/bundle.ts";
import { PRODUCTS } from "../build/bundles.ts";
import { updateWebFolder, WEB_FOLDERS } from "../build/web/update.ts";
import { type Options, parseOptions } from "./options.ts";
import { hasFailed, type RowResult, secondsSince } from "./result.ts";
import { runRow } from "./run-row.ts";
import { baselineTable, lines, table, withResults } from "./table.ts";

/*
 * Runs rows of the benchmark, and prints their figures. docs/reference/benchmarks.md has the options and the method.
 */

const ROWS = fileURLToPath(new URL("rows/", import.meta.url));
const PAGE = new URL("../../docs/reference/benchmarks.md", import.meta.url);
/** Row that works in memory if there is room. A disk can take minutes to remove its 270,000 files, and is slower afterwards. */
const IN_MEMORY = { row: "large-repository", folder: "/dev/shm", bytes: 3 * 2 ** 30 };
/** Rows that work in another folder, because CloudCLI accepts no project below `/tmp`. */
const WITH_CLOUDCLI = { rows: ["start", "session"], folder: "/var/tmp" };

const { rows, baseline, json, minutes, tiny, write } = await readOptions().catch((error: Error) => exitWithUsage(error.message));
const missing = baseline && ["server/serve.js", "node_modules"].find((path) => !existsSync(join(baseline, path)));
if (missing) exitWithUsage(`--baseline must name an installed checkout, but "${baseline}" has no ${missing}.`);
// Measure what `npm ci` installs, even if the sources have changed since.
await Promise.all([...PRODUCTS.map(updateBundle), ...WEB_FOLDERS.map(updateWebFolder)]);
const notes = tiny ? ["With --tiny, the figures only show that the rows run."] : [];
const interruption = new AbortController();
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
  process.on(signal, () => {
    process.exitCode = 128 + constants.signals[signal];
    interruption.abort(new Error("The run was interrupted."));
  });
}
const results: RowResult[] = [];
for (const [index, name] of rows.entries()) {
  if (interruption.signal.aborted) break;
  console.error(`${name} (${index + 1} of ${rows.length}) …`);
  const began = performance.now();
  const result = await measure(name);
  results.push(result);
  if (hasFailed(result)) process.exitCode ??= 1;
  console.error([...lines(result), `${name} took ${secondsSince(began)} s, the run so far ${secondsSince(0)} s.`].join("\n"));
}
const machine = {
  cpu: cpus()[0]?.model ?? "unknown",
  cores: cpus().length,
  memoryGiB: Math.round(totalmem() / 2 ** 30),
  node: process.version,
};
console.log([table(machine, results), ...(baseline ? [baselineTable(results)] : []), ...notes].join("\n\n"));
if (json !== undefined) await writeFile(json, `${JSON.stringify({ machine, notes, results }, null, 2)}\n`);
if (write) await writePage();

async function writePage(): Promise<void> {
  const isComplete = process.exitCode === undefined && results.every(({ figures }) => figures.every(({ value }) => value !== null));
  if (isComplete) return writeFile(PAGE, withResults(await readFile(PAGE, "utf8"), table(machine, results)));
  console.error("The page is unchanged, because figures are missing.");
  process.exitCode ??= 1;
}

/** Runs a row. If it fails, its only figure has the reason. */
async function measure(row: string): Promise<RowResult> {
  const isInMemory = row === IN_MEMORY.row && orElse(() => freeBytesIn(IN_MEMORY.folder), 0) >= IN_MEMORY.bytes;
  if (isInMemory) notes.push(`The files of ${row} were in memory.`);
  const timeLimit = AbortSignal.timeout(Math.ceil(minutes * 60_000));
  const environment = { BENCH_BASELINE: baseline ? resolve(baseline) : "", BENCH_TINY: String(tiny) };
  const TMPDIR = isInMemory ? IN_MEMORY.folder : WITH_CLOUDCLI.rows.includes(row) ? WITH_CLOUDCLI.folder : tmpdir();
  return runRow(`${ROWS}${row}.ts`, AbortSignal.any([interruption.signal, timeLimit]), { ...environment, TMPDIR }).catch((error: Error) => {
    const note = timeLimit.aborted ? "The row exceeded its time limit; --minutes raises it." : error.message;
    return { row, figures: [{ name: "failed", value: null, unit: "", note }] };
  });
}

function freeBytesIn(folder: string): number {
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize;
}

async function readOptions(): Promise<Options> {
  const available = (await readdir(ROWS)).filter((name) => name.endsWith(".ts")).map((name) => name.slice(0, -3));
  return parseOptions(process.argv.slice(2), available);
}

function exitWithUsage(message: string): never {
  console.error(message);
  process.exit(64);
}
