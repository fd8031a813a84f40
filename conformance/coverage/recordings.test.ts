import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { assert, expect, test } from "vitest";
import { CORE_MESSAGES } from "../../spec/core/profile.ts";
import { findOperation, restViolations } from "../monitors/rest-shape.ts";
import { schemasOf } from "../runner/check-context.ts";
import { loadTraces } from "../runner/load-traces.ts";
import { jsonReport, junitReport, outcomeText } from "../runner/reports.ts";
import { traceCheck } from "../runner/run-trace.ts";
import { readSpec } from "../spec/spec.ts";
import { jsonOrText } from "../wire/body.ts";
import { endpointName, itemKey, nameIn } from "./items.ts";
import { RECORDINGS, type ServiceRecording } from "./service-recordings.ts";
import { exercisedItems } from "./touches.ts";

const spec = await readSpec();
const traces = await loadTraces();
const recordings = traces.filter(({ header }) => header.recordedWith !== undefined);
const recorded = new Set(recordings.flatMap((trace) => [...exercisedItems(spec.document, trace).keys()]));
const withServices = globSync("services/*.ndjson", { cwd: RECORDINGS }).map((id): ServiceRecording & { id: string } => {
  const lines = readFileSync(join(RECORDINGS, id), "utf8").trim().split("\n");
  const [header, ...exchanges] = lines.map((line) => JSON.parse(line));
  return { id, header, exchanges };
});

test("each message of the core and each method of Concordance has a recording", () => {
  const messages = Object.keys(CORE_MESSAGES).map((name) => itemKey({ protocol: "gateway", kind: "message", name }));
  const methods = spec.concordance.methods.map(({ name }) => itemKey({ protocol: "concordance", kind: "method", name }));
  expect([...messages, ...methods].filter((key) => !recorded.has(key))).toEqual([]);
});

test("each resource of Concordance is read and changed in a recording, if it has such endpoints", () => {
  const isRecorded = (operation: OperationModel) =>
    recorded.has(
      itemKey({ protocol: "concordance", kind: "endpoint", name: nameIn(spec.concordance, "endpoint", endpointName(operation)) }),
    );
  const groups = Map.groupBy(spec.concordance.operations, ({ resource, method }) => `${resource} ${method === "GET"}`);
  expect([...groups].filter(([, group]) => !group.some(isRecorded)).map(([name]) => name)).toEqual([]);
});

test.each(withServices)("$id names its service, and its requests and responses match the spec", ({ header, exchanges }) => {
  expect(header).toMatchObject({ recordedWith: expect.any(String), service: { name: expect.any(String), isMock: expect.any(Boolean) } });
  const schemas = schemasOf(spec).gateway;
  const rules = { shape: "REST-SHAPE-1", error: "REST-ERROR-1", errorMedia: "application/problem+json" };
  for (const { request, answer } of exchanges) {
    const name = `${request.method} ${request.path}`;
    const operation = findOperation(spec.gateway, request.method, request.path);
    assert(operation !== undefined, `The spec lacks ${name}.`);
    const { pathname, searchParams } = new URL(request.path, "http://gateway.invalid");
    const query = Object.fromEntries(searchParams);
    const segments = pathname.split("/").map(decodeURIComponent);
    const path = Object.fromEntries(operation.path.split("/").map((part, index) => [part.slice(1, -1), segments[index]]));
    expect(
      operation.parameters.map(({ wireName }) => wireName),
      name,
    ).toEqual(expect.arrayContaining(Object.keys(query)));
    for (const { in: place, wireName, required, schema } of operation.parameters) {
      const text = place === "header" ? request.headers[wireName.toLowerCase()] : (place === "path" ? path : query)[wireName];
      if (text === undefined && !required) continue;
      // Numbers and booleans are sent as text.
      const errors = [text, jsonOrText(Buffer.from(text ?? ""))].map((value) => schemas.errorsOfSchema(schema, value));
      expect(text && errors, `${wireName} of ${name}`).toContainEqual([]);
    }
    if (operation.body !== null) expect(schemas.errorsOfSchema(operation.body, request.body), name).toEqual([]);
    expect(answer.status, name).toBeLessThan(300);
    expect(restViolations(spec.gateway, schemas, rules, request, answer), name).toEqual([]);
  }
});

test("no recording has a path of a machine, a local port or a signed token", () => {
  const leak = /(["= ]\/|%2F)(tmp|home|root|Users|var)(\/|%2F)|(127\.0\.0\.1|localhost)(:|%3A)|eyJ[\w-]{16}/;
  expect([...recordings, ...withServices].filter((trace) => leak.test(JSON.stringify(trace))).map(({ id }) => id)).toEqual([]);
});

test.each([
  ["core/recorded/cli", "recorded trace"],
  ["gateway/turns/echo", "written trace"],
])("all reports call %s a %s", (id, kind) => {
  const checks = traces.filter((trace) => trace.id === id).map(traceCheck);
  const results = checks.map((check) => ({ check, status: "passed" as const, isFailure: false, ms: 1 }));
  expect(results.map((result) => outcomeText(spec, result))).toEqual([`✓ ${id} (1 ms, ${kind})`]);
  expect(JSON.parse(jsonReport(spec, results)).checks).toMatchObject([{ kind }]);
  expect(junitReport(spec, results)).toContain(`<property name="${id}" value="${kind}"/>`);
});
