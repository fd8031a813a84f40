import type { Attempt, Comparison, ComparisonEstimate, TestChange, TestRun, TurnUsage } from "#sdk";
import { describeTestChanges, describeTestRun, describeVerdict, type ResultText } from "#sdk/view/comparison-text";
import { columns } from "../../../../packages/strings/columns.ts";
import { creditText, usageCost } from "../../../shared/cost-text.ts";
import { formatPath, formatTotals } from "../../format/changed-files.ts";
import { shortId } from "../../session-reference.ts";
import { harmless, oneLine, type Style, TONE_STYLES } from "../../style.ts";
import { attemptLabel, attemptLetter, BASE } from "./references.ts";

const TEXT_LENGTH = 200;

/** Formats the credits and test runs that a comparison needs. Pure. */
export function formatEstimate({ attempts, reservedCredits, testRuns, testCommand }: ComparisonEstimate): string {
  const tests = testCommand === undefined ? "No test runs." : `Up to ${testRuns} test runs of: ${oneLine(testCommand, TEXT_LENGTH)}`;
  return `${attempts.length} attempts${reservedCredits === undefined ? "" : ` reserve ${creditText(reservedCredits)}`}. ${tests}`;
}

/** Formats the progress of a comparison as one line. Pure. */
export function formatProgress({ base, attempts }: Comparison): string {
  const runs = [base, ...attempts].flatMap(({ tests }) => tests);
  const ended = runs.filter(({ status }) => status !== "pending" && status !== "running");
  const states = attempts.map(({ state }, index) => `${attemptLetter(index)} ${state}`).join(", ");
  return runs.length === 0 ? states : `${states}; ${ended.length} of ${runs.length} test runs`;
}

/** Formats a comparison: the summary of each attempt, then the table of code and tests. Pure. */
export function formatComparison(comparison: Comparison, style: Style): string {
  const { id, name, state, round, attempts, base, keptSessionId } = comparison;
  const summaryOf = (attempt: Attempt, index: number) => {
    const { sessionId } = attempt;
    const heading = `${style("bold", attemptLabel(attempt, index))}: ${sessionId === keptSessionId ? "kept" : attempt.state}, session ${shortId(sessionId)}`;
    const rows = attemptFacts(attempt, style).flatMap(([label, value]) => (value ? [["", label, value]] : []));
    return `${heading}\n${columns(rows)}`.trimEnd();
  };
  return [
    `${style("bold", oneLine(name, TEXT_LENGTH))} (${shortId(id)}, ${state}${round > 1 ? `, round ${round}` : ""})`,
    ...attempts.map(summaryOf),
    ...(base.tests.length > 0 ? [formatMatrix(comparison, style)] : []),
  ].join("\n\n");
}

/** Formats the result of a test run, without its output. Pure. */
export function formatRun(run: TestRun): string {
  const { exitCode, durationMs, missingNames = [], message, outputTruncated } = run;
  const lines = [
    listed(describeTestRun(run).text, exitCode === undefined ? undefined : `exit code ${exitCode}`, durationText(durationMs)),
    missingNames.length > 0 && `The tests use names that this code does not have: ${missingNames.join(", ")}`,
    message,
    outputTruncated && "The output was too long to be stored completely.",
  ];
  return harmless(lines.filter(Boolean).join("\n"));
}

/** Returns advice on what to do next. Pure. */
export function adviceFor({ id, hint, state, testCommand, repositoryId, attempts }: Comparison): string[] {
  const reference = shortId(id);
  const lines = hint === undefined ? [] : [harmless(hint)];
  if (state !== "ready") return lines;
  if (testCommand === undefined && repositoryId !== undefined) {
    lines.push(
      `Add one with: diminuendo repositories update ${repositoryId} --test COMMAND`,
      `Then run: diminuendo compare retest ${reference}`,
    );
  }
  if (attempts.some(({ tests }) => tests.some(({ passed }) => !passed)))
    lines.push(`Open a cell with: diminuendo compare output ${reference} CODE TESTS`);
  return [...lines, `Keep an attempt with: diminuendo compare keep ${reference} LETTER`];
}

function attemptFacts({ error, verdict, testChanges, changes, durationMs, usage }: Attempt, style: Style): [string, string | undefined][] {
  const texts = verdict && describeVerdict(verdict);
  return [
    ["Error", error && style("red", oneLine(error, Number.POSITIVE_INFINITY))],
    ["Existing tests", texts && toned(texts.existingTests, style)],
    ["Own tests", texts && toned(texts.ownTests, style)],
    ["Others' tests", texts && toned(texts.othersTests, style)],
    ["Test changes", testChanges && toned(describeTestChanges(testChanges), style)],
    ...(testChanges ?? []).flatMap(testChangeLines).map((line): [string, string] => ["", line]),
    ["Size and cost", listed(changes && formatTotals(changes), durationText(durationMs), usage && costText(usage))],
  ];
}

function testChangeLines({ path, change, removedTests, skippedTests }: TestChange): string[] {
  const named = (verb: string) => (name: string) => `${verb} "${oneLine(name, TEXT_LENGTH)}" in ${formatPath(path)}`;
  const lines = [...removedTests.map(named("deleted")), ...skippedTests.map(named("skipped"))];
  return lines.length === 0 && (change === "modified" || change === "deleted") ? [`${change} ${formatPath(path)}`] : lines;
}

function formatMatrix({ base, attempts }: Comparison, style: Style): string {
  const sides = [
    { sessionId: BASE, label: BASE, ...base },
    ...attempts.map((attempt, index) => ({ ...attempt, label: attemptLabel(attempt, index) })),
  ];
  const rows = sides.map(({ sessionId: code, label, tests }) => [
    label,
    ...sides.map(({ sessionId }) => {
      const run = tests.find(({ of }) => of === sessionId);
      if (run === undefined) return "-";
      // New tests should fail on the base, so its row has no colours.
      return code === BASE ? describeTestRun(run).text : toned(describeTestRun(run), style);
    }),
  ]);
  return columns([["CODE", "BASE TESTS", ...attempts.map((_, index) => `${attemptLetter(index)}'S TESTS`)], ...rows]);
}

function toned({ text, tone }: ResultText, style: Style): string {
  return style(TONE_STYLES[tone], text);
}

function costText(usage: TurnUsage): string {
  const tokens = (usage.credits ?? usage.cost) === undefined ? usage.inputTokens + usage.outputTokens : 0;
  return listed(tokens === 0 ? undefined : `${tokens} tokens`, harmless(usageCost(usage, ", ")));
}

function durationText(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : `${(ms / 1000).toFixed(1)} s`;
}

function listed(...parts: (string | undefined)[]): string {
  return parts.filter(Boolean).join(", ");
}
