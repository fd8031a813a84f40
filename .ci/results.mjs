// Reads the reports of a test run: JSON of Vitest, or JUnit XML of pytest.
//   node results.mjs failed REPORT                  prints the files with failures
//   node results.mjs count STEP FOLDER REPORT...    prints how many tests passed and failed
// A file counts as in the last report that has it. `count` adds its failures to FOLDER/failures, earlier failures of a file that then
// passed to FOLDER/repeated, and its duration to FOLDER/files. A skipped test is a failure.
import { appendFileSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

const LINES_SHOWN = 12;

const shorten = (text) =>
  (text ?? "")
    .split("\n")
    .filter((line) => !line.includes("node_modules"))
    .slice(0, LINES_SHOWN)
    .join("\n    ");

/** `Map.groupBy`, which the machine's own Node.js may lack. */
function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}

function fromVitest({ name, status, message, startTime, endTime, assertionResults }) {
  const path = relative(process.cwd(), name);
  const failed = assertionResults.filter((test) => test.status !== "passed");
  const failures = failed.map((test) => `${path} > ${test.fullName} (${test.status})\n    ${shorten(test.failureMessages?.[0])}`);
  // The file could not be loaded, or a hook failed.
  if (status === "failed" && failed.length === 0) failures.push(`${path}\n    ${shorten(message)}`);
  return { name, path, seconds: (endTime - startTime) / 1000, passed: assertionResults.length - failed.length, failures };
}

function fromPytest(xml) {
  const attribute = (text, name) => new RegExp(` ${name}="([^"]*)"`).exec(text)?.[1] ?? "";
  const files = groupBy(xml.split("<testcase").slice(1), (test) => attribute(test, "classname"));
  return [...files].map(([name, tests]) => {
    const failed = tests.filter((test) => /<(failure|error|skipped)\b/.test(test));
    const failures = failed.map((test) => `${name} > ${attribute(test, "name")}\n    ${attribute(test, "message").slice(0, 1000)}`);
    const seconds = tests.reduce((sum, test) => sum + Number(attribute(test, "time")), 0);
    return { name, path: name, seconds, passed: tests.length - failed.length, failures };
  });
}

function filesOf(report) {
  const text = readFileSync(report, "utf8");
  return report.endsWith(".xml") ? fromPytest(text) : JSON.parse(text).testResults.map(fromVitest);
}

function printFailed(report) {
  for (const { name, failures } of filesOf(report)) if (failures.length > 0) process.stdout.write(`${name}\n`);
}

function count(step, folder, ...reports) {
  const append = (list, line) => appendFileSync(join(folder, list), `${line}\n`);
  let [passed, failed] = [0, 0];
  for (const runs of groupBy(reports.flatMap(filesOf), ({ name }) => name).values()) {
    const [first, last] = [runs[0], runs.at(-1)];
    append("files", `${String(Math.round(first.seconds)).padStart(5)} s  ${first.path}`);
    if (last.failures.length > 0) for (const failure of last.failures) append("failures", `${step}: ${failure}`);
    else for (const failure of first.failures) append("repeated", `${step}: ${failure}`);
    passed += last.passed;
    failed += last.failures.length;
  }
  process.stdout.write(`${passed} ${failed}\n`);
}

const [command, ...args] = process.argv.slice(2);
({ failed: printFailed, count })[command](...args);
