import { existsSync } from "node:fs";
import { readdir, writeFile } from "node:fs/promises";
import { cpus, totalmem } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { updateBundle } from "../build/bundle.ts";
import { CONCORDANCE, GATEWAY } from "../build/bundles.ts";
import { CHECKOUT } from "./gateway-process.ts";
import { type Options, parseOptions } from "./options.ts";
import type { RowResult } from "./result.ts";
import { runRow } from "./run-row.ts";
import { lines, table } from "./table.ts";
import { BASELINE_COMMIT, installCommit } from "./whole/baseline.ts";

/*
 * Runs rows of the benchmark, and prints their figures. docs/reference/benchmarks.md has the options and the method.
 */

const ROWS = fileURLToPath(new URL("rows/", import.meta.url));

const { rows, baseline, json, minutes, tiny } = await readOptions().catch((error: Error) => exitWithUsage(error.message));
const compared = await findBaseline();
const environment = { BENCH_BASELINE: compared.checkout ?? "", BENCH_TINY: String(tiny) };
// Measure what `npm ci` installs, even if the sources have changed since.
await Promise.all([GATEWAY, CONCORDANCE].map(updateBundle));
const results: RowResult[] = [];
for (const name of rows) {
  console.error(`${name} …`);
  const began = performance.now();
  const result = await runRow(`${ROWS}${name}.ts`, AbortSignal.timeout(Math.ceil(minutes * 60_000)), environment).catch((error: Error) => {
    process.exitCode = 1;
    return { row: name, figures: [{ name: "failed", value: null, unit: "", note: error.message }] };
  });
  results.push(result);
  console.error([...lines(result), `${name} took ${Math.round((performance.now() - began) / 1000)} s.`].join("\n"));
}
const machine = {
  cpu: cpus()[0]?.model ?? "unknown",
  cores: cpus().length,
  memoryGiB: Math.round(totalmem() / 2 ** 30),
  node: process.version,
};
const notes = [compared.note, ...(tiny ? ["With --tiny, the figures only show that the rows run."] : [])];
console.log([table(machine, results), ...notes].join("\n\n"));
if (json !== undefined) await writeFile(json, `${JSON.stringify({ machine, notes, results }, null, 2)}\n`);

async function readOptions(): Promise<Options> {
  const available = (await readdir(ROWS)).filter((name) => name.endsWith(".ts")).map((name) => name.slice(0, -3));
  return parseOptions(process.argv.slice(2), available);
}

async function findBaseline(): Promise<{ checkout?: string; note: string }> {
  const absent = "The baseline was not measured.";
  if (baseline === "none") return { note: absent };
  if (baseline === undefined) {
    return installCommit(CHECKOUT, BASELINE_COMMIT).then(
      (checkout) => ({ checkout, note: `The baseline is release 0.2.0, commit ${BASELINE_COMMIT.slice(0, 8)}.` }),
      (error: Error) => ({ note: `${absent} ${error.message}` }),
    );
  }
  const missing = ["server/serve.js", "node_modules"].find((path) => !existsSync(join(baseline, path)));
  if (missing !== undefined) exitWithUsage(`--baseline must name an installed checkout, but "${baseline}" has no ${missing}.`);
  return { checkout: resolve(baseline), note: `The baseline is the checkout ${baseline}.` };
}

function exitWithUsage(message: string): never {
  console.error(message);
  process.exit(64);
}
