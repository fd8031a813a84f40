import { CORE_PROFILE } from "../../spec/core/profile.ts";
import type { Spec } from "../spec/spec.ts";
import { kindOf, profileOf } from "./check.ts";
import type { ReportedOutcome } from "./expected-failures.ts";

const MARKS = { passed: "✓", failed: "✗", missing: "-", broken: "!" } as const;
/** Maximum length of a value shown in the text report. */
const MAX_SHOWN_LENGTH = 1500;
/** Number of checks that are named for each thing that the target lacks. */
const NAMED_CHECKS = 3;

/** Formats the outcome of a check: one line, followed by the details of a failure. */
export function outcomeText(spec: Spec, result: ReportedOutcome): string {
  const { check, status, isFailure, ms, note } = result;
  const mark = isFailure && status === "passed" ? "✗" : isFailure || status === "missing" ? MARKS[status] : status === "passed" ? "✓" : "~";
  const head = `${mark} ${check.id} (${Math.round(ms)} ms${check.isTrace ? `, ${kindOf(check)}` : ""})`;
  if (status === "passed") return note === undefined ? head : `${head}\n    ${note}`;
  return [head, ...details(spec, result).map(([name, text]) => `    ${name.padEnd(10)}${text}`)].join("\n");
}

/** Formats the summary at the end of a run. */
export function summaryText(spec: Spec, results: readonly ReportedOutcome[], profiles = spec.profiles): string {
  const missing = results.filter(({ status }) => status === "missing");
  const { passed, failed, skipped } = countsOf(results);
  return [
    ...missingPrerequisiteLines(missing),
    "",
    ...profiles.toSorted().map((profile) => `${profile}: ${profileSummary(spec, profile, results)}`),
    "",
    `${passed} passed, ${failed} failed${skipped === 0 ? "" : `, ${skipped} skipped`}`,
  ].join("\n");
}

function countsOf(results: readonly ReportedOutcome[]): { passed: number; failed: number; skipped: number } {
  const failed = results.filter(({ isFailure }) => isFailure).length;
  const skipped = results.filter(({ status }) => status === "missing").length;
  return { passed: results.length - failed - skipped, failed, skipped };
}

function profileSummary(spec: Spec, profile: string, all: readonly ReportedOutcome[]): string {
  const own = all.filter(({ check }) => profileOf(check) === profile);
  // Other profiles demand more than the core of the rules that they share with it.
  const results = profile === CORE_PROFILE || own.length === 0 ? own : all;
  const violated = new Set(results.map(({ status, rule }) => (status === "failed" ? rule : undefined)));
  const covered = (...statuses: string[]) =>
    new Set(results.filter(({ status }) => statuses.includes(status)).flatMap(({ check }) => check.covers));
  // If one of the checks that cover a requirement did not reach its end, the requirement is not known to hold.
  const [passed, unknown] = [covered("passed"), covered("missing", "failed", "broken")];
  const rules = spec.ofProfile(profile).map(({ id }) => id);
  const broken = rules.filter((id) => violated.has(id));
  const checked = rules.filter((id) => violated.has(id) || (passed.has(id) && !unknown.has(id))).length;
  if (checked === 0) return "not checked";
  return [
    `${checked - broken.length} of ${checked} requirements held`,
    ...(checked === rules.length ? [] : [`${rules.length - checked} not checked`]),
    ...(broken.length === 0 ? [] : [`violated: ${broken.join(" ")}`]),
  ].join(", ");
}

/** Lists what the target lacks, with the checks that could not run for that reason, the most first. */
function missingPrerequisiteLines(missing: readonly ReportedOutcome[]): string[] {
  if (missing.length === 0) return [];
  const groups = [...Map.groupBy(missing, ({ what }) => what)].sort(([, a], [, b]) => b.length - a.length);
  const lines = groups.flatMap(([what, group]) => {
    const ids = group.slice(0, NAMED_CHECKS).map(({ check }) => check.id);
    return [`! ${what}`, `    ${ids.join(", ")}${group.length > ids.length ? ` and ${group.length - ids.length} more` : ""}`];
  });
  return ["", "Some checks were skipped, which violates no rule. They need:", ...lines];
}

function details(spec: Spec, { status, rule, what, place, expected, received, note }: ReportedOutcome): [string, string][] {
  const requirement = rule === undefined ? undefined : spec.requirements.get(rule);
  const names = { failed: "departs", missing: "lacks", broken: "error", passed: "" };
  return [
    ...(note === undefined ? [] : [["note", note] as [string, string]]),
    ...(rule === undefined ? [] : [["rule", `${rule}: ${requirement?.sentence ?? "(not a requirement of the spec)"}`] as [string, string]]),
    ...(requirement === undefined ? [] : [["spec", requirement.source] as [string, string]]),
    ...(place === undefined ? [] : [["step", `conformance/traces/${place}`] as [string, string]]),
    [names[status], what ?? ""],
    ...(expected === undefined ? [] : [["expected", truncatedJson(expected)] as [string, string]]),
    ...(received === undefined ? [] : [["received", truncatedJson(received)] as [string, string]]),
  ];
}

function truncatedJson(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)}… (${text.length} characters)` : text;
}

/** Formats the outcomes as JSON. */
export function jsonReport(spec: Spec, results: readonly ReportedOutcome[]): string {
  const checks = results.map(({ check, status, isFailure, ms, rule, what, place, expected, received, note }) => ({
    check: check.id,
    kind: kindOf(check),
    recordedWith: check.recordedWith,
    covers: check.covers,
    status,
    skipped: status === "missing",
    isFailure,
    ms: Math.round(ms),
    rule,
    sentence: rule === undefined ? undefined : spec.requirements.get(rule)?.sentence,
    source: rule === undefined ? undefined : spec.requirements.get(rule)?.source,
    what,
    place,
    expected,
    received,
    note,
  }));
  const counts = countsOf(results);
  return `${JSON.stringify({ ...counts, missing: counts.skipped, checks }, null, 2)}\n`;
}

/** Formats the outcomes as JUnit XML for CI systems. */
export function junitReport(spec: Spec, results: readonly ReportedOutcome[]): string {
  const suites = spec.profiles
    .map((profile) => ({ profile, own: results.filter(({ check }) => profileOf(check) === profile) }))
    .filter(({ own }) => own.length > 0)
    .map(({ profile, own }) => {
      const { failed, skipped } = countsOf(own);
      const time = own.reduce((sum, { ms }) => sum + ms, 0) / 1000;
      const head = `  <testsuite name="${escapeXml(profile)}" tests="${own.length}" failures="${failed}" skipped="${skipped}" time="${time.toFixed(3)}">`;
      const kinds = own.map(({ check }) => `      <property name="${escapeXml(check.id)}" value="${kindOf(check)}"/>`);
      return [
        head,
        "    <properties>",
        ...kinds,
        "    </properties>",
        ...own.map((result) => junitTestCase(spec, result)),
        "  </testsuite>",
      ].join("\n");
    });
  return ['<?xml version="1.0" encoding="UTF-8"?>', "<testsuites>", ...suites, "</testsuites>", ""].join("\n");
}

function junitTestCase(spec: Spec, { check, status, ms, isFailure, rule, what, place, expected, received, note }: ReportedOutcome): string {
  const head = `    <testcase classname="${escapeXml(check.id.split("/").slice(0, -1).join("."))}" name="${escapeXml(check.id)}" time="${(ms / 1000).toFixed(3)}"`;
  if (status === "missing") return `${head}>\n      <skipped message="${escapeXml(what ?? "")}"/>\n    </testcase>`;
  if (!isFailure) return note === undefined ? `${head}/>` : `${head}>\n      <system-out>${escapeXml(note)}</system-out>\n    </testcase>`;
  const requirement = rule === undefined ? undefined : spec.requirements.get(rule);
  const text = [
    ...(rule === undefined ? [] : [`${rule}: ${requirement?.sentence ?? ""}`, `spec: ${requirement?.source ?? ""}`]),
    ...(place === undefined ? [] : [`step: conformance/traces/${place}`]),
    ...(note === undefined ? [] : [note]),
    `expected: ${JSON.stringify(expected)}`,
    `received: ${JSON.stringify(received)}`,
  ].join("\n");
  return [`${head}>`, `      <failure message="${escapeXml(what ?? note ?? "")}">${escapeXml(text)}</failure>`, "    </testcase>"].join(
    "\n",
  );
}

/** Escapes text for XML, and replaces characters that XML does not allow. */
function escapeXml(text: string): string {
  return text
    .replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd]/g, "\ufffd")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}
