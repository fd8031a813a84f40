import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { CORE_MESSAGES } from "../../spec/core/profile.ts";
import { loadTraces } from "../runner/load-traces.ts";
import { jsonReport, junitReport, outcomeText } from "../runner/reports.ts";
import { traceCheck } from "../runner/run-trace.ts";
import { readSpec } from "../spec/spec.ts";
import { endpointName, itemKey, nameIn } from "./items.ts";
import { exercisedItems } from "./touches.ts";

/** Resources whose main flow has no recording, with the other party that it needs. A replay cannot start one. */
const UNRECORDED: Readonly<Record<string, string>> = {
  AgentPrograms: "a registry of npm",
  Checkouts: "GitHub",
  Directories: "an OpenID Connect provider",
  Github: "GitHub",
  Integrations: "the integrated service",
  McpConnections: "an authorization server",
  ModelLists: "a provider of models",
  PairedDevices: "an HTTPS tunnel",
  SessionPauses: "a provider of models that reports a usage limit",
  SessionPullRequests: "a git host",
  SignInProviders: "an OpenID Connect provider",
};

const spec = await readSpec();
const traces = await loadTraces();
const recordings = traces.filter(({ header }) => header.recordedWith !== undefined);
const recorded = new Set(recordings.flatMap((trace) => [...exercisedItems(spec.document, trace).keys()]));

test("each message of the core and each method of Concordance has a recording", () => {
  const messages = Object.keys(CORE_MESSAGES).map((name) => itemKey({ protocol: "gateway", kind: "message", name }));
  const methods = spec.concordance.methods.map(({ name }) => itemKey({ protocol: "concordance", kind: "method", name }));
  expect([...messages, ...methods].filter((key) => !recorded.has(key))).toEqual([]);
});

test("each REST resource is read and changed in a recording, if it has such endpoints", () => {
  const missing = [spec.gateway, spec.concordance].flatMap((protocol) => {
    const isRecorded = (operation: OperationModel) =>
      recorded.has(itemKey({ protocol: protocol.name, kind: "endpoint", name: nameIn(protocol, "endpoint", endpointName(operation)) }));
    const groups = Map.groupBy(protocol.operations, ({ resource, method }) => `${resource} ${method === "GET"}`);
    return [...groups.values()].flatMap((group) => (group.some(isRecorded) ? [] : group.map(({ resource }) => resource)));
  });
  const hint = "Add calls to scripts/record-traces/rest-flows.yaml, and record that flow with npm run conformance:record.";
  expect([...new Set(missing)].sort(), hint).toEqual(Object.keys(UNRECORDED));
});

test("no recording has a path of a machine, a local port or a signed token", () => {
  const leak = /(["= ]\/|%2F)(tmp|home|root|Users|var)(\/|%2F)|127\.0\.0\.1:|eyJ[\w-]{16}/;
  expect(recordings.filter((trace) => leak.test(JSON.stringify(trace))).map(({ id }) => id)).toEqual([]);
});

test.each([
  ["core-v1/recorded/cli", "recorded trace"],
  ["gateway-v1/turns/echo", "written trace"],
])("all reports call %s a %s", (id, kind) => {
  const checks = traces.filter((trace) => trace.id === id).map(traceCheck);
  const results = checks.map((check) => ({ check, status: "passed" as const, isFailure: false, ms: 1 }));
  expect(results.map((result) => outcomeText(spec, result))).toEqual([`✓ ${id} (1 ms, ${kind})`]);
  expect(JSON.parse(jsonReport(spec, results)).checks).toMatchObject([{ kind }]);
  expect(junitReport(spec, results)).toContain(`<property name="${id}" value="${kind}"/>`);
});
