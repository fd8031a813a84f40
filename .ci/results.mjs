// Reads the JSON reports of a test run.
//   node results.mjs failed REPORT                  prints the files with failures
//   node results.mjs count STEP FOLDER REPORT...    prints how many tests passed and failed
// A file counts as in the last report that has it. Its failures there are added to FOLDER/failures, earlier ones to FOLDER/unsteady.
import { appendFileSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

const LINES_SHOWN = 12;

const filesOf = (report) => JSON.parse(readFileSync(report, "utf8")).testResults;

const shorten = (text) =>
  (text ?? "")
    .split("\n")
    .filter((line) => !line.includes("node_modules"))
    .slice(0, LINES_SHOWN)
    .join("\n    ");

function failuresOf({ name, status, message, assertionResults }) {
  const file = relative(process.cwd(), name);
  const failed = assertionResults.filter((test) => test.status !== "passed");
  // A file that cannot be loaded is a failure, too.
  if (failed.length === 0) return status === "failed" ? [`${file}\n    ${shorten(message)}`] : [];
  return failed.map((test) => `${file} > ${test.fullName} (${test.status})\n    ${shorten(test.failureMessages?.[0])}`);
}

/** Returns the first failures of tests that passed when Vitest retried them. */
function retriesOf({ name, assertionResults }) {
  const retried = assertionResults.filter(({ status, failureMessages }) => status === "passed" && failureMessages?.length > 0);
  return retried.map((test) => `${relative(process.cwd(), name)} > ${test.fullName}\n    ${shorten(test.failureMessages[0])}`);
}

function printFailed(report) {
  for (const file of filesOf(report)) if (failuresOf(file).length > 0) process.stdout.write(`${file.name}\n`);
}

function count(step, folder, ...reports) {
  const list = (name, failures) => appendFileSync(join(folder, name), failures.map((failure) => `${step}: ${failure}\n`).join(""));
  const latest = new Map();
  for (const file of reports.flatMap(filesOf)) {
    if (latest.has(file.name) && failuresOf(file).length === 0) list("unsteady", failuresOf(latest.get(file.name)));
    list("unsteady", retriesOf(file));
    latest.set(file.name, file);
  }
  const files = [...latest.values()];
  const failures = files.flatMap(failuresOf);
  list("failures", failures);
  const passed = files.flatMap(({ assertionResults }) => assertionResults).filter(({ status }) => status === "passed");
  process.stdout.write(`${passed.length} ${failures.length}\n`);
}

const [command, ...args] = process.argv.slice(2);
({ failed: printFailed, count })[command](...args);
