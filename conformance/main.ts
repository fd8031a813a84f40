import { writeFile } from "node:fs/promises";
import { constants } from "node:os";
import { parseJsonWithComments } from "../packages/text-files/json-with-comments.ts";
import { readText } from "../packages/text-files/read-text.ts";
import { loadChecks } from "./checks/load-checks.ts";
import { type Options, readOptions, USAGE, UsageError } from "./command-line/options.ts";
import { record } from "./record/main.ts";
import { applyExpectedFailures, type ExpectedFailure, isExpected } from "./runner/expected-failures.ts";
import { jsonReport, junitReport } from "./runner/report-files.ts";
import { lineOf, summaryOf } from "./runner/report-text.ts";
import { runChecks } from "./runner/run-checks.ts";
import { mistakesIn, selectChecks } from "./runner/select-checks.ts";
import { traceability } from "./runner/traceability.ts";
import { readSpec } from "./spec/spec.ts";
import { RemoteTarget } from "./target/remote-target.ts";
import { StartedTarget } from "./target/started-target.ts";
import type { Target } from "./target/target.ts";

const EXIT_DEPARTS = 1;
const EXIT_USAGE = 2;
/** Shells report an exit caused by a signal as this plus the signal number. */
const EXIT_SIGNAL = 128;

process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  // The reader of the report closed the pipe, for example `head`.
  if (error.code === "EPIPE") process.exit();
  throw error;
});

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`${error.message}\n\n${USAGE}`);
  process.exitCode = EXIT_USAGE;
}

/** Runs the command and returns its exit status. @throws UsageError */
async function main(args: readonly string[]): Promise<number> {
  if (args[0] === "record") return record(args.slice(1));
  const options = readOptions(args);
  if (options.help) {
    process.stdout.write(USAGE);
    return 0;
  }
  const spec = await readSpec();
  const all = await loadChecks();
  const mistakes = mistakesIn(all, spec);
  if (mistakes.length > 0) throw new Error(mistakes.join("\n"));
  const checks = selectChecks(all, options.profiles.length === 0 ? spec.profiles : options.profiles, options.only);
  if (options.list) {
    process.stdout.write(checks.map(({ id, about, covers }) => `${id}\n    ${about}\n    ${covers.join(" ")}\n`).join(""));
    return 0;
  }
  if (checks.length === 0) throw new UsageError("No check matches --only.");
  const expected = options.expected === null ? [] : await expectedIn(options.expected);
  const isText = options.report === "text";
  // Exit through `process.exit`, so that its handlers kill the started servers.
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(EXIT_SIGNAL + constants.signals[signal]));
  const target = await targetOf(options);
  try {
    const outcomes = await runChecks(spec, target, checks, (outcome) => {
      const [result] = applyExpectedFailures([outcome], expected);
      if (isText && result) process.stdout.write(`${lineOf(spec, result)}\n`);
    });
    const results = applyExpectedFailures(outcomes, expected);
    if (options.traceability !== null) {
      await writeFile(options.traceability, `${JSON.stringify(traceability(spec, outcomes), null, 2)}\n`);
    }
    if (isText) process.stdout.write(`${summaryOf(spec, results)}\n`);
    else process.stdout.write(options.report === "json" ? jsonReport(spec, results) : junitReport(spec, results));
    return results.some(({ isFailure }) => isFailure) ? EXIT_DEPARTS : 0;
  } finally {
    await target.end();
  }
}

/** Reads the list of expected failures. @throws UsageError if the file is invalid */
async function expectedIn(file: string): Promise<ExpectedFailure[]> {
  let known: unknown;
  try {
    known = parseJsonWithComments(await readText(file));
  } catch (error) {
    throw new UsageError(`Cannot read --expected ${file}: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (!isExpected(known)) throw new UsageError(`--expected ${file} must contain a JSON array of {check, rule, reason}.`);
  return known;
}

async function targetOf({ url, concordance, tokens, tenant, start, startConcordance }: Options): Promise<Target> {
  if (start === null && startConcordance === null) return new RemoteTarget({ gateway: url, concordance, tokens, tenant });
  return StartedTarget.start({ gateway: start, concordance: startConcordance });
}
