import { expect, inject, test } from "vitest";
import { outcomeText } from "../../../conformance/runner/reports.ts";
import { readSpec } from "../../../conformance/spec/spec.ts";
import { runOnCluster } from "./run-on-cluster.ts";

/** Checks that use several connections, and need no servers of their own. `npm run conformance:cluster` runs all checks. */
const SAMPLE = [
  "gateway/connection/authentication-attempts",
  "gateway/sessions/announced",
  "core/recorded/python",
  "core/recorded/typescript",
  "gateway/activity/current-state",
  "gateway/activity/other-tenant",
  "gateway/activity/watched",
  "rest/errors/bodies",
  "rest/files/versions",
  "rest/log/events",
  "rest/log/export",
  "rest/log/fork",
  "rest/log/stream",
  "rest/log/stream-live",
  "rest/log/stream-refused",
];

test("a sample of the conformance suite passes with each connection to another of three gateways", async () => {
  const spec = await readSpec();
  const results = await runOnCluster({ spec, postgresUrl: inject("postgresUrl"), only: SAMPLE });
  expect(results.filter(({ isFailure, status }) => isFailure || status === "missing").map((result) => outcomeText(spec, result))).toEqual(
    [],
  );
  expect(results.map(({ check }) => check.id).sort()).toEqual(SAMPLE.toSorted());
});
