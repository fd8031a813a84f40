import { readdir, writeFile } from "node:fs/promises";
import { cpus, totalmem } from "node:os";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { bundled } from "../../concordance/startup/bundle.js";
import { bundleConcordance } from "../build/bundle.ts";
import type { RowResult } from "./result.ts";
import { runRow } from "./run-row.ts";
import { lines, table } from "./table.ts";

/*
 * npm run bench                     every row
 * npm run bench -- fan-out health   some rows
 * npm run bench -- --json FILE      the figures as JSON, too
 * npm run bench -- --minutes 20     another time limit for each row
 */

const ROWS = fileURLToPath(new URL("rows/", import.meta.url));

const options = { json: { type: "string" }, minutes: { type: "string", default: "10" } } as const;
const { positionals, values } = parseArgs({ allowPositionals: true, options });
const minutes = Number(values.minutes);
if (!(minutes > 0 && minutes <= 1440)) {
  console.error(`--minutes must be above 0 and at most 1440, not "${values.minutes}".`);
  process.exit(64);
}
const present = (await readdir(ROWS)).filter((name) => name.endsWith(".ts")).map((name) => name.slice(0, -3));
const unknown = positionals.filter((name) => !present.includes(name));
if (unknown.length > 0) {
  console.error(`Unknown row ${unknown.join(", ")}. Available rows: ${present.join(", ")}.`);
  process.exit(64);
}
// Measure what `npm ci` installs, even if the sources have changed since.
if (bundled("process") === null) await bundleConcordance(fileURLToPath(new URL("../../concordance/dist/", import.meta.url)));
const results: RowResult[] = [];
for (const name of positionals.length > 0 ? positionals : present) {
  console.error(`${name} …`);
  const result = await runRow(`${ROWS}${name}.ts`, AbortSignal.timeout(Math.ceil(minutes * 60_000))).catch((error: Error) => {
    process.exitCode = 1;
    return { row: name, figures: [{ name: "failed", value: null, unit: "", note: error.message }] };
  });
  results.push(result);
  console.error(lines(result).join("\n"));
}
const machine = {
  cpu: cpus()[0]?.model ?? "unknown",
  cores: cpus().length,
  memoryGiB: Math.round(totalmem() / 2 ** 30),
  node: process.version,
};
console.log(table(machine, results));
if (values.json !== undefined) await writeFile(values.json, `${JSON.stringify({ machine, results }, null, 2)}\n`);
