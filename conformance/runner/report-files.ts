import type { Spec } from "../spec/spec.ts";
import { profileOf } from "./check.ts";
import type { ReportedOutcome } from "./expected-failures.ts";

/** Formats the outcomes as JSON. */
export function jsonReport(spec: Spec, results: readonly ReportedOutcome[]): string {
  const checks = results.map(({ check, status, isFailure, ms, rule, what, place, expected, received, note }) => ({
    check: check.id,
    covers: check.covers,
    status,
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
  const failed = results.filter(({ isFailure }) => isFailure).length;
  const missing = results.filter(({ status }) => status === "missing").length;
  return `${JSON.stringify({ passed: results.length - failed, failed, missing, checks }, null, 2)}\n`;
}

/** Formats the outcomes as JUnit XML for CI systems. */
export function junitReport(spec: Spec, results: readonly ReportedOutcome[]): string {
  const suites = spec.profiles
    .map((profile) => ({ profile, own: results.filter(({ check }) => profileOf(check) === profile) }))
    .filter(({ own }) => own.length > 0)
    .map(({ profile, own }) => {
      const failures = own.filter(({ isFailure }) => isFailure).length;
      const time = own.reduce((sum, { ms }) => sum + ms, 0) / 1000;
      const head = `  <testsuite name="${escapeXml(profile)}" tests="${own.length}" failures="${failures}" time="${time.toFixed(3)}">`;
      return [head, ...own.map((result) => junitTestCase(spec, result)), "  </testsuite>"].join("\n");
    });
  return ['<?xml version="1.0" encoding="UTF-8"?>', "<testsuites>", ...suites, "</testsuites>", ""].join("\n");
}

function junitTestCase(spec: Spec, { check, ms, isFailure, rule, what, place, expected, received, note }: ReportedOutcome): string {
  const head = `    <testcase classname="${escapeXml(check.id.split("/").slice(0, -1).join("."))}" name="${escapeXml(check.id)}" time="${(ms / 1000).toFixed(3)}"`;
  if (!isFailure) return `${head}/>`;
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
