import { expect, inject, test } from "vitest";
import { outcomeText } from "../../../conformance/runner/reports.ts";
import { readSpec } from "../../../conformance/spec/spec.ts";
import { runOnCluster } from "./run-on-cluster.ts";

/** Checks that use several connections, and need no servers of their own. `npm run conformance:cluster` runs all checks. */
const SAMPLE = [
  "gateway-v1/connection/authentication-attempts",
  "gateway-v1/sessions/announced",
  "core-v1/recorded/python",
  "core-v1/recorded/typescript",
  "gateway-v2/activity/current-state",
  "gateway-v2/activity/other-tenant",
  "gateway-v2/activity/watched",
  "rest-v1/errors/bodies",
  "rest-v1/files/versions",
  "rest-v1/log/events",
  "rest-v1/log/export",
  "rest-v1/log/fork",
  "rest-v1/log/stream",
  "rest-v1/log/stream-live",
  "rest-v1/log/stream-refused",
];

test("a sample of the conformance suite passes with each connection to another of three gateways", async () => {
  const spec = await readSpec();
  const results = await runOnCluster({ takeoverTime: "600000", spec, postgresUrl: inject("postgresUrl"), only: SAMPLE });
  expect(results.filter(({ isFailure, status }) => isFailure || status === "missing").map((result) => outcomeText(spec, result))).toEqual(
    [],
  );
  expect(results.map(({ check }) => check.id).sort()).toEqual(SAMPLE.toSorted());
});
