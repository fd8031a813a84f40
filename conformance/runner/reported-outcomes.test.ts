import { expect, test } from "vitest";
import { readSpec } from "../spec/spec.ts";
import type { Check, Outcome } from "./check.ts";
import { applyExpectedFailures, updatedExpectations } from "./expected-failures.ts";
import { jsonReport, junitReport, outcomeText, summaryText } from "./reports.ts";
import { mistakesIn, requireMatches, selectChecks } from "./select-checks.ts";
import { traceability, uncovered } from "./traceability.ts";

const spec = await readSpec();
const check = (id: string, ...covers: string[]): Check => ({ id, covers, about: "", needs: {}, run: async () => undefined });
const PING = check("gateway/connection/ping", "WS-PING-1");
const PASSED: Outcome = { check: PING, status: "passed", ms: 12 };
const FAILED: Outcome = {
  check: PING,
  status: "failed",
  ms: 12,
  rule: "WS-PING-1",
  what: "/clientTs is missing, not 17.",
  place: "gateway/connection/ping.ndjson:5",
  expected: { clientTs: 17 },
  received: { type: "pong" },
};
const KNOWN = [{ check: PING.id, rule: "WS-PING-1", reason: "not built yet" }];

test("a failure that is expected is borne, one on another rule is not, and one that does not come fails the run", () => {
  expect(applyExpectedFailures([FAILED], KNOWN)[0]?.isFailure).toBe(false);
  expect(applyExpectedFailures([{ ...FAILED, rule: "WS-REF-1" }], KNOWN)[0]?.isFailure).toBe(true);
  expect(applyExpectedFailures([PASSED], KNOWN)[0]).toMatchObject({
    isFailure: true,
    note: expect.stringContaining("Remove it from the list"),
  });
});

test.each([[[]], [KNOWN]])("a check that cannot run is skipped in every format, with the expected failures %j", (known) => {
  const results = applyExpectedFailures([{ check: PING, status: "missing", what: "A <token>.", ms: 0 }], known);
  expect(summaryText(spec, results)).toContain("0 passed, 0 failed, 1 skipped");
  expect(junitReport(spec, results)).toMatch(/failures="0" skipped="1".*<skipped message="A &lt;token&gt;."\/>/s);
  const checks = [{ status: "missing", skipped: true, isFailure: false }];
  expect(JSON.parse(jsonReport(spec, results))).toMatchObject({ passed: 0, failed: 0, skipped: 1, missing: 1, checks });
});

test("an entry that was written for a skip accepts no later failure", () => {
  const written = updatedExpectations([{ check: PING, status: "missing", what: "A token.", ms: 0 }], []);
  expect(written).toEqual([{ check: PING.id, rule: "skipped", reason: "A token." }]);
  expect(applyExpectedFailures([FAILED], written)).toMatchObject([{ isFailure: true, note: "Expected to be skipped." }]);
});

test.each<[string, Outcome[], unknown]>([
  ["did not run", [], KNOWN],
  ["failed as expected", [FAILED], KNOWN],
  ["was skipped", [{ ...PASSED, status: "missing" }], KNOWN],
  ["ended with an error", [{ ...PASSED, status: "broken" }], KNOWN],
  ["passed", [PASSED], []],
  ["violated another rule", [{ ...FAILED, rule: "WS-REF-1" }], [{ check: PING.id, rule: "WS-REF-1", reason: FAILED.what }]],
])("the list is updated for a check that %s", (_, outcomes, list) => {
  expect(updatedExpectations(outcomes, KNOWN)).toEqual(list);
});

test.each(["failed", "broken"] as const)("%s is a failure", (status) => {
  expect(applyExpectedFailures([{ ...FAILED, status }], [])[0]?.isFailure).toBe(true);
});

test("a report names the rule with its sentence, the line of the spec, the step, what was expected and what came", () => {
  const [result] = applyExpectedFailures([FAILED], []);
  if (result === undefined) throw new Error("There is no outcome.");
  const text = outcomeText(spec, result);
  expect(text).toContain("✗ gateway/connection/ping (12 ms)");
  expect(text).toContain(`WS-PING-1: ${spec.requirements.get("WS-PING-1")?.sentence}`);
  expect(text).toMatch(/spec\/requirements\/connection\.tsp:\d+/);
  expect(text).toContain("conformance/traces/gateway/connection/ping.ndjson:5");
  expect(text).toContain('expected  {"clientTs":17}');
  expect(text).toContain('received  {"type":"pong"}');
  expect(summaryText(spec, [result])).toContain("0 passed, 1 failed");
});

test("a requirement of which one check says nothing is not held because of another", () => {
  const other = { ...PASSED, check: check("gateway/other", "WS-PING-1") };
  expect(summaryText(spec, applyExpectedFailures([PASSED, other], []))).toMatch(/gateway: 1 of/);
  expect(summaryText(spec, applyExpectedFailures([PASSED, { ...other, status: "missing" }], []))).toMatch(/gateway: not checked/);
});

test("what a run left out is not checked, and is no departure", () => {
  const lines = summaryText(spec, applyExpectedFailures([PASSED], [])).split("\n");
  expect(lines).toContain(`gateway: 1 of 1 requirements held, ${spec.ofProfile("gateway").length - 1} not checked`);
  expect(lines).toContain("rest: not checked");
  const all = check("rest/all", ...spec.ofProfile("rest").map(({ id }) => id));
  expect(summaryText(spec, applyExpectedFailures([{ ...PASSED, check: all }], []))).toMatch(/^rest: (\d+) of \1 requirements held$/m);
});

test("JUnit's XML is escaped, whatever a server sends", () => {
  const xml = junitReport(spec, applyExpectedFailures([{ ...FAILED, received: 'a<b>&"\u0000\ud800' }], []));
  expect(xml).toContain('<testsuite name="gateway" tests="1" failures="1"');
  expect(xml).toContain("a&lt;b&gt;&amp;");
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the report must not contain these characters
  expect(xml).not.toMatch(/[\u0000\ud800-\udfff]/);
});

test("the JSON report counts, and says where the rule stands", () => {
  const report = JSON.parse(jsonReport(spec, applyExpectedFailures([PASSED, FAILED], []))) as {
    passed: number;
    failed: number;
    checks: { source?: string }[];
  };
  expect([report.passed, report.failed]).toEqual([1, 1]);
  expect(report.checks[1]?.source).toMatch(/^spec\/requirements\/connection\.tsp:\d+$/);
});

test("a requirement is covered by the checks that passed, and a MUST without one is named", () => {
  const traced = traceability(spec, [PASSED, { ...FAILED, check: check("gateway/a", "WS-REF-1") }]);
  expect(traced["gateway"]?.find(({ id }) => id === "WS-PING-1")?.checks).toEqual([PING.id]);
  expect(uncovered(traced)).toContain("WS-REF-1");
  expect(uncovered(traced)).not.toContain("WS-PING-1");
});

test("checks are chosen by profile, by a pattern of their id, by a folder, or by a requirement", () => {
  const all = [PING, check("gateway/turns/busy", "WS-TURN-4"), check("rest/me", "REST-ME-1")];
  const ids = (profiles: string[], ...only: string[]) => selectChecks(all, profiles, only).map(({ id }) => id);
  expect(ids(["gateway"])).toEqual([PING.id, "gateway/turns/busy"]);
  expect(ids(["gateway", "rest"], "**/busy")).toEqual(["gateway/turns/busy"]);
  expect(ids(["gateway"], "gateway/connection")).toEqual([PING.id]);
  expect(ids(["gateway", "rest"], "REST-ME-1", "WS-TURN-4")).toEqual(["gateway/turns/busy", "rest/me"]);
});

test.each([
  ["gateway-v1/turns/busy", ["gateway/turns/busy"]],
  ["gateway/turns/idle", ["gateway/turns/busy"]],
  ["gateway/conection", [PING.id, "gateway/turns/busy"]],
  ["gateway-v1", [PING.id, "gateway/turns/busy", "rest/me"]],
  ["WS-NONE-1", [PING.id, "gateway/turns/busy", "rest/me"]],
])("the pattern %s matches no check, and the error lists %j", (pattern, ids) => {
  const all = [PING, check("gateway/turns/busy", "WS-TURN-4"), check("rest/me", "REST-ME-1")];
  const list = ids.map((id) => `  ${id}\n`).join("");
  expect(() => requireMatches(all, ["rest", "WS-TURN-4", pattern])).toThrow(
    `ids:\n${list}The profiles are gateway, rest.\n\nNo check matches --only ${pattern}.`,
  );
});

test("a check that covers what the spec does not have, or what another profile is about, is a mistake", () => {
  expect(mistakesIn([PING, PING], spec)).toEqual([`Duplicate check id ${PING.id}.`]);
  expect(mistakesIn([check("gateway/a", "WS-NONE-1")], spec)).toHaveLength(1);
  expect(mistakesIn([check("rest/a", "WS-PING-1")], spec)).toHaveLength(1);
  expect(mistakesIn([check("gateway-v1/a", "WS-PING-1")], spec)).toEqual([
    expect.stringMatching(/in no profile\. The profiles are .*rest/),
  ]);
});
