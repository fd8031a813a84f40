import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { constants } from "node:os";
import { readText } from "../packages/text-files/decode-text.ts";
import { parseJsonWithComments } from "../packages/text-files/json-with-comments.ts";
import { loadChecks } from "./checks/load-checks.ts";
import { readOptions, type SuiteOptions, USAGE, UsageError } from "./options.ts";
import { record } from "./record/main.ts";
import {
  applyExpectedFailures,
  type ExpectedFailure,
  isExpected,
  type ReportedOutcome,
  updatedExpectations,
} from "./runner/expected-failures.ts";
import { jsonReport, junitReport, outcomeText, summaryText } from "./runner/reports.ts";
import { runChecks } from "./runner/run-checks.ts";
import { mistakesIn, requireMatches, selectChecks, UnknownCheck, unknownChecks } from "./runner/select-checks.ts";
import { traceability } from "./runner/traceability.ts";
import { readSpec, type Spec } from "./spec/spec.ts";
import { agentsFile } from "./target/agents-file.ts";
import { RemoteTarget } from "./target/remote-target.ts";
import { describeOffer, LACKS } from "./target/running/offer.ts";
import { probeGateway } from "./target/running/probe.ts";
import { StartedTarget } from "./target/started-target.ts";
import { type Target, UnusableTarget } from "./target/target.ts";

const EXIT_DEPARTS = 1;
const EXIT_USAGE = 2;
const EXIT_INCOMPLETE = 3;
/** Shells report an exit caused by a signal as this plus the signal number. */
const EXIT_SIGNAL = 128;

process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  // The reader of the report closed the pipe, for example `head`. An unfinished run must not count as passed.
  if (error.code === "EPIPE") process.exit(process.exitCode ?? EXIT_SIGNAL + constants.signals.SIGPIPE);
  throw error;
});

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError || error instanceof UnknownCheck || error instanceof UnusableTarget)) throw error;
  process.stderr.write(error instanceof UsageError ? `${error.message}\n\n${USAGE}` : `${error.message}\n`);
  process.exitCode = EXIT_USAGE;
}

/** Runs the command and returns its exit status. @throws UsageError, UnknownCheck, UnusableTarget */
async function main(args: readonly string[]): Promise<number> {
  if (args[0] === "record") return record(args.slice(1));
  if (args.length === 1 && args[0] === "agents") {
    process.stdout.write(`${JSON.stringify(agentsFile(null), null, 2)}\n`);
    return 0;
  }
  const options = readOptions(args);
  if (options.help) {
    process.stdout.write(USAGE);
    return 0;
  }
  const spec = await readSpec();
  const all = await loadChecks();
  const mistakes = mistakesIn(all, spec);
  if (mistakes.length > 0) {
    process.stderr.write(`${mistakes.join("\n")}\n`);
    return EXIT_USAGE;
  }
  const profiles = spec.profiles.filter((profile) => options.profiles.length === 0 || options.profiles.includes(profile));
  requireMatches(all, options.only);
  const checks = selectChecks(all, profiles, options.only);
  if (options.list) {
    process.stdout.write(checks.map(({ id, about, covers }) => `${id}\n    ${about}\n    ${covers.join(" ")}\n`).join(""));
    return 0;
  }
  if (checks.length === 0) throw new UsageError("No check matches --only.");
  const { expected: file, writeExpected } = options;
  const listed = file === null || (writeExpected && !existsSync(file)) ? [] : await expectedIn(file);
  const stale = listed.filter(({ check }) => !all.some(({ id }) => id === check));
  if (stale.length > 0 && !writeExpected) {
    const ids = stale.map(({ check }) => check);
    const remedy = "Correct their ids, or run again with --write-expected.";
    throw unknownChecks(all, ids, `--expected ${file} lists checks that do not exist: ${ids.join(", ")}.\n${remedy}`);
  }
  const expected = listed.filter((entry) => !stale.includes(entry));
  const isText = options.report === "text";
  let target: Target | undefined;
  const interruption = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    process.once(signal, async () => {
      interruption.abort();
      if (target instanceof RemoteTarget) await target.end();
      // Exit through `process.exit`, so that its handlers kill the started servers.
      process.exit(EXIT_SIGNAL + constants.signals[signal]);
    });
  }
  target = await targetOf(
    spec,
    options,
    checks.every(({ needs }) => needs.core),
  );
  try {
    if (target instanceof StartedTarget) await target.startShared(checks.some(({ id }) => !id.startsWith("concordance/")));
    let finished = 0;
    const outcomes = await runChecks(spec, target, checks, (outcome) => {
      // Checks fail when their sessions are deleted under them.
      if (interruption.signal.aborted) return;
      const [result] = applyExpectedFailures([outcome], expected);
      if (options.report === "junit" && result)
        process.stderr.write(`[${++finished}/${checks.length}] ${outcomeText(spec, result).split("\n")[0]}\n`);
      // The summary lists the checks that could not run, by what they lack.
      if (isText && result && result.status !== "missing") process.stdout.write(`${outcomeText(spec, result)}\n`);
    });
    if (interruption.signal.aborted) return EXIT_SIGNAL;
    const results = applyExpectedFailures(outcomes, expected);
    if (options.traceability !== null) {
      await writeFile(options.traceability, `${JSON.stringify(traceability(spec, outcomes), null, 2)}\n`);
    }
    if (isText) process.stdout.write(`${summaryText(spec, results, profiles)}\n`);
    else process.stdout.write(options.report === "json" ? jsonReport(spec, results) : junitReport(spec, results));
    if (options.report === "junit") {
      const failures = results.filter(({ isFailure }) => isFailure).map((result) => outcomeText(spec, result));
      process.stderr.write(`${[summaryText(spec, results, profiles), ...failures].join("\n")}\n`);
    }
    if (target instanceof RemoteTarget && target.leftBehind.length > 0) {
      process.stderr.write(`These sessions of the checks were not deleted: ${target.leftBehind.join(" ")}\n`);
    }
    const unlisted = results.filter(({ isUnlistedSkip }) => isUnlistedSkip);
    if (file !== null && writeExpected) await writeExpectations(file, results, expected, stale);
    else if (file !== null) for (const { check } of unlisted) process.stderr.write(`Skipped, but not listed in ${file}: ${check.id}\n`);
    if (results.some(({ isFailure }) => isFailure)) return EXIT_DEPARTS;
    return unlisted.length > 0 ? EXIT_INCOMPLETE : 0;
  } finally {
    await target.end();
  }
}

/** Reads the list of expected failures. @throws UsageError if the file is invalid */
async function expectedIn(file: string): Promise<ExpectedFailure[]> {
  let known: unknown;
  try {
    known = parseJsonWithComments(await readText(file), file);
  } catch (error) {
    throw new UsageError(`Cannot read --expected ${file}: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (!isExpected(known)) throw new UsageError(`--expected ${file} must contain a JSON array of {check, rule, reason}.`);
  return known;
}

/** Updates the list of expected failures, and names each stale entry and each newly accepted violation. @throws UsageError */
async function writeExpectations(
  file: string,
  results: readonly ReportedOutcome[],
  previous: readonly ExpectedFailure[],
  stale: readonly ExpectedFailure[],
): Promise<void> {
  await writeFile(file, `${JSON.stringify(updatedExpectations(results, previous), null, 2)}\n`).catch((error: Error) => {
    throw new UsageError(`Cannot write --expected ${file}: ${error.message}`);
  });
  process.stderr.write(`Wrote ${file}. It applies from the next run on.\n`);
  for (const { check, rule, reason } of stale) process.stderr.write(`Removed ${check}, which does not exist (${rule}: ${reason})\n`);
  for (const { check, rule } of results.filter(({ status, isFailure }) => status === "failed" && isFailure)) {
    process.stderr.write(`Warning: the file now accepts that ${check.id} violates ${rule}.\n`);
  }
}

/** @throws UnusableTarget */
async function targetOf(
  spec: Spec,
  { url, concordance, tokens, tenant, start, startConcordance, env, report }: SuiteOptions,
  isCoreOnly: boolean,
): Promise<Target> {
  if (start !== null || startConcordance !== null) return StartedTarget.start({ gateway: start, concordance: startConcordance, env });
  if (url === null) return new RemoteTarget({ gateway: null, concordance, tokens, tenant });
  const offer = await probeGateway(spec, url, tokens, isCoreOnly);
  const { tenantId } = offer.identities[0];
  if (tenant !== null && tenant !== tenantId) throw new UnusableTarget(`The owner's token is of tenant ${tenantId}, not of ${tenant}.`);
  if (report === "text") process.stdout.write(`${describeOffer(offer)}\n`);
  if (report === "text" && !isCoreOnly && !offer.hasRest) process.stdout.write(`Missing: ${LACKS.rest}\n\n`);
  return new RemoteTarget({ gateway: { url, protocol: spec.gateway, offer }, concordance, tokens, tenant });
}
