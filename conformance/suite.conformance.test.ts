import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { useSample } from "../scripts/test/sample.ts";
import { loadChecks } from "./checks/load-checks.ts";
import { applyExpectedFailures, type ExpectedFailure } from "./runner/expected-failures.ts";
import { outcomeText } from "./runner/reports.ts";
import { runChecks } from "./runner/run-checks.ts";
import { mistakesIn } from "./runner/select-checks.ts";
import { traceability, uncovered } from "./runner/traceability.ts";
import { readSpec } from "./spec/spec.ts";
import { withOwnServers } from "./target/own-servers.ts";

/*
 * Runs the suite against this project's own servers. It runs once, before the tests that evaluate the outcomes.
 */

const read = async (name: string): Promise<unknown> => JSON.parse(await readFile(new URL(name, import.meta.url), "utf8"));
/** A rule that only moves within its file needs no new run. */
const withoutLines = (traced: unknown): unknown => JSON.parse(JSON.stringify(traced).replaceAll(/\.tsp:\d+/g, ".tsp"));
/** Timeout of the whole suite. */
const RUN_MS = 1_800_000;

const spec = await readSpec();
const all = await loadChecks();
/** They start their own servers, or stream 256 MiB. */
const costly = all.filter(({ id, needs }) => needs.nodes || needs.env || needs.restarts || id === "gateway-v1/limits/turn-bytes");
const deferred = new Set(costly).difference(new Set(useSample().oneIn(3, costly)));
const checks = all.filter((check) => !deferred.has(check));
const expected = (await read("./expected-failures.json")) as ExpectedFailure[];
const run = withOwnServers((target) => runChecks(spec, target, checks));

test("every check covers requirements of its profile, and has its own name", () => {
  expect(mistakesIn(all, spec)).toEqual([]);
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
  const ids = new Set(all.map(({ id }) => id));
  expect(expected.filter(({ check }) => !ids.has(check))).toEqual([]);
});

test(
  "every MUST has a check that passes, and traceability.json says which",
  async () => {
    const outcomes = await run;
    // A deferred check keeps its place in the file until its turn.
    const traced = traceability(
      spec,
      all.map((check) => outcomes[checks.indexOf(check)] ?? { check, status: "passed", ms: 0 }),
    );
    const borne = new Set(expected.map(({ rule }) => rule));
    expect(uncovered(traced).filter((id) => !borne.has(id))).toEqual([]);
    expect(withoutLines(await read("./traceability.json")), "Write it again: npm run conformance:all").toEqual(withoutLines(traced));
  },
  RUN_MS,
);
