import { readFile, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { loadTraces } from "../runner/load-traces.ts";
import { readSpec } from "../spec/spec.ts";
import { coverageOf, coverageSummary, coverageTable, gapsIn, readExceptions } from "./coverage.ts";

const TABLE = fileURLToPath(new URL("../coverage.md", import.meta.url));

/*
 * Reports which parts of the spec the traces exercise, and writes the table. With --check, writes nothing and fails if the table
 * is out of date.
 */
const { document } = await readSpec();
const exceptions = await readExceptions();
const covered = coverageOf(document, await loadTraces());
const table = coverageTable(covered, exceptions);
const gaps = gapsIn(covered, exceptions);
if (!process.argv.includes("--check")) await writeFile(TABLE, table);
else if ((await readFile(TABLE, "utf8")) !== table) gaps.push("conformance/coverage.md is out of date. Run npm run conformance:coverage.");
process.stdout.write(`${[coverageSummary(covered), "", ...gaps].join("\n")}\n`);
process.exitCode = gaps.length === 0 ? 0 : 1;
