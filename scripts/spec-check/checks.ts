import { globSync, writeFileSync } from "node:fs";
import { loadChecks } from "../../conformance/checks/load-checks.ts";
import { coverageOf } from "../../conformance/coverage/coverage.ts";
import { endpointName, itemKey, nameIn } from "../../conformance/coverage/items.ts";
import expected from "../../conformance/expected-failures.json" with { type: "json" };
import { applyExpectedFailures } from "../../conformance/runner/expected-failures.ts";
import { loadTraces } from "../../conformance/runner/load-traces.ts";
import { outcomeText } from "../../conformance/runner/reports.ts";
import { runChecks } from "../../conformance/runner/run-checks.ts";
import { mistakesIn, selectChecks } from "../../conformance/runner/select-checks.ts";
import { traceability, uncovered } from "../../conformance/runner/traceability.ts";
import { readSpec, Spec } from "../../conformance/spec/spec.ts";
import { withOwnServers } from "../../conformance/target/own-servers.ts";
import type { Part } from "./concerned.ts";
import type { TestSelection } from "./run-tests.ts";

const whole = (paths: readonly string[]): TestSelection => Object.fromEntries(paths.map((path) => [path, ""]));

/** Tests of the spec itself, which need no server. */
export const SPEC_TESTS: TestSelection = {
  ...whole(globSync("{spec/*,scripts/generate/{permissions,openapi-details,*-invariants}}.test.ts")),
  ...whole(["conformance/negatives/generate.test.ts", "conformance/options.test.ts", "conformance/coverage/recordings.test.ts"]),
  "spec/validators.long.test.ts": "gets the defaults",
};

/** Returns the tests of the implementation that a change concerns. @param changes paths of the changed files */
export function serverTests(parts: readonly Part[], changes: readonly string[]): TestSelection {
  const titles = new RegExp(`\\b(${parts.map(({ title }) => title).join("|")})\\b`);
  const hasChanged = (pattern: RegExp) => changes.some((path) => pattern.test(path));
  return {
    ...(parts.length > 0 && {
      "server/test/resource-rules.e2e.test.ts": titles,
      "server/test/ignored-fields.e2e.test.ts": titles,
      "server/test/isolation-resources.e2e.test.ts": titles,
      "server/test/permissions.long.test.ts": "",
      "server/transports/rest/endpoints.test.ts": "fixture|viewer",
    }),
    ...(parts.some(({ name }) => name.includes("{sessionId}")) && { "server/test/isolation.e2e.test.ts": "every endpoint" }),
    ...(hasChanged(/^server\/.*(store|migration|schema)/) && whole(["scripts/query-plans/query-plans.long.test.ts"])),
    ...whole(changes.filter((path) => /^server\/[^.]*\.test\.ts$/.test(path))),
  };
}

/** Writes `traceability.json` as a run in which all checks pass does. Returns what the rules lack. */
export async function traceRules(): Promise<string[]> {
  const [spec, checks] = [await readSpec(), await loadChecks()];
  const outcomes = checks.map((check) => ({ check, status: "passed" as const, ms: 0 }));
  const traced = traceability(spec, outcomes);
  writeFileSync("conformance/traceability.json", `${JSON.stringify(traced, null, 2)}\n`);
  return [...mistakesIn(checks, spec), ...uncovered(traced).map((id) => `No trace or check covers the rule ${id}.`)];
}

/** Returns patterns that select the changed traces, one trace of each concerned part, and the checks that are derived from the spec. */
export async function conformanceChecks(parts: readonly Part[], changes: readonly string[]): Promise<string[]> {
  const keys = new Set(parts.map(itemKey));
  const covered = coverageOf((await readSpec()).document, await loadTraces()).filter((item) => keys.has(itemKey(item)));
  const derived = parts.flatMap(({ protocol, kind }) => {
    if (protocol === "concordance") return "concordance/negatives";
    if (kind === "endpoint") return ["rest/negatives", "rest/access/*"];
    return kind === "method" ? "acp/negatives" : kind === "message" ? "gateway/negatives" : [];
  });
  const changed = changes.flatMap((path) => /^conformance\/traces\/(.*)\.ndjson$/.exec(path)?.[1] ?? []);
  return [...new Set([...changed, ...covered.flatMap(({ traces }) => traces.slice(0, 1)), ...derived])];
}

/** Runs the conformance checks that a change concerns. Returns their failures. */
export async function checkConformance(parts: readonly Part[], changes: readonly string[]): Promise<string[]> {
  const patterns = await conformanceChecks(parts, changes);
  if (patterns.length === 0) return [];
  // The derived checks try every endpoint and message of the spec that they get.
  const protocols = (await readSpec()).document.protocols.map((protocol) => ({
    ...protocol,
    messages: protocol.messages.filter(({ type }) => parts.some(({ name }) => name === nameIn(protocol, "message", type))),
    operations: protocol.operations.filter((one) => parts.some(({ name }) => name === nameIn(protocol, "endpoint", endpointName(one)))),
  }));
  const spec = new Spec({ protocols });
  const checks = selectChecks(await loadChecks(), spec.profiles, patterns);
  console.log(`... conformance checks: ${checks.length}`);
  const results = applyExpectedFailures(await withOwnServers((target) => runChecks(spec, target, checks)), expected);
  return results.filter(({ isFailure, isUnlistedSkip }) => isFailure || isUnlistedSkip).map((result) => outcomeText(spec, result));
}
