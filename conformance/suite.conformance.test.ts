import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { loadChecks } from "./checks/load-checks.ts";
import { applyExpectedFailures, type ExpectedFailure } from "./runner/expected-failures.ts";
import { outcomeText } from "./runner/reports.ts";
import { runChecks } from "./runner/run-checks.ts";
import { mistakesIn } from "./runner/select-checks.ts";
import { traceability, uncovered } from "./runner/traceability.ts";
import { readSpec } from "./spec/spec.ts";
import { withOwnServers } from "./target/own-servers.ts";

/*
 * Runs the whole suite against this project's own servers. It runs once, before the tests that evaluate the outcomes.
 */

const read = async (name: string): Promise<unknown> => JSON.parse(await readFile(new URL(name, import.meta.url), "utf8"));
/** A rule that only moves within its file needs no new run. */
const withoutLines = (traced: unknown): unknown => JSON.parse(JSON.stringify(traced).replaceAll(/\.tsp:\d+/g, ".tsp"));
/** Timeout of the whole suite. */
const RUN_MS = 1_800_000;

const spec = await readSpec();
const checks = await loadChecks();
const expected = (await read("./expected-failures.json")) as ExpectedFailure[];
const run = withOwnServers((target) => runChecks(spec, target, checks));

test("every check covers requirements of its profile, and has its own name", () => {
  expect(mistakesIn(checks, spec)).toEqual([]);
});

test.each(checks.map((check, index) => ({ id: check.id, index })))(
  "$id",
  async ({ index }) => {
    const outcome = (await run)[index];
    if (outcome === undefined) throw new Error("The check did not run.");
    const [result] = applyExpectedFailures([outcome], expected);
    if (result?.isFailure || result?.status === "missing") throw new Error(`\n${outcomeText(spec, result)}`);
  },
  RUN_MS,
);

test("every failure that is expected is one of a check that there is", () => {
  const ids = new Set(checks.map(({ id }) => id));
  expect(expected.filter(({ check }) => !ids.has(check))).toEqual([]);
});

test(
  "every MUST has a check that passes, and traceability.json says which",
  async () => {
    const traced = traceability(spec, await run);
    const borne = new Set(expected.map(({ rule }) => rule));
    expect(uncovered(traced).filter((id) => !borne.has(id))).toEqual([]);
    expect(withoutLines(await read("./traceability.json")), "Write it again: npm run spec:check").toEqual(withoutLines(traced));
  },
  RUN_MS,
);
