import type { JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { ROOT } from "../scripts/generate/files.ts";
import { describeFailure, SpecError } from "../scripts/generate/spec-error.ts";
import { CONCORDANCE } from "./test/concordance-model.ts";
import { GATEWAY } from "./test/gateway-model.ts";
import EXCEPTIONS from "./test/naming-exceptions.json" with { type: "json" };
import { type NamingProblem, namingProblems } from "./test/naming-rules.ts";

const PROBLEMS = [GATEWAY, CONCORDANCE].flatMap(namingProblems);
const LISTED = Object.entries(EXCEPTIONS).flatMap(([rule, places]) => places.map((place) => `${rule}: ${place}`));
const entryOf = ({ rule, place }: NamingProblem) => `${rule}: ${place}`;

test("new names follow the rules in docs/internals/contributing.md", async () => {
  const excepted = new Set(PROBLEMS.filter((problem) => LISTED.includes(entryOf(problem))).map(({ origin }) => origin));
  const errors = PROBLEMS.filter(({ origin }) => !excepted.has(origin)).map(
    ({ place, advice }) => new SpecError(place, `${place}: ${advice}`),
  );
  expect(await Promise.all(errors.map((error) => describeFailure(ROOT, error)))).toEqual([]);
});

test("naming-exceptions.json lists only names that still break a rule", () => {
  const found = new Set(PROBLEMS.map(entryOf));
  expect(LISTED.filter((entry) => !found.has(entry))).toEqual([]);
});

function adviceFor(parts: Partial<ProtocolModel>): string {
  const problems = namingProblems({ ...GATEWAY, $defs: {}, operations: [], customOperations: [], ...parts });
  return problems.map(({ advice }) => advice).join();
}

const INTEGER: JsonSchema = { type: "integer" };
const INSTANT: JsonSchema = { $ref: "#/$defs/Instant" };

test.each<[string, JsonSchema, string]>([
  ["state", { enum: ["queued", "done"] }, 'Write "succeeded", not "done".'],
  ["outcome", { anyOf: [{ type: "string" }, { const: "canceled" }] }, 'Write "cancelled", not "canceled".'],
  ["buildStatus", { enum: ["failed"] }, 'Write "state", not "status".'],
  ["kinds", { type: "array", items: { enum: ["pullRequest"] } }, 'Write "pullRequest" as "pull_request".'],
  ["user_id", { type: "string" }, "Write the name in camelCase."],
  ["created", { anyOf: [INSTANT, { type: "null" }] }, 'End the name of a time in "At".'],
  ["createdAt", { type: "string" }, "Give a time the type Instant, or Rfc3339Time in a request."],
  ["idleTimeout", INTEGER, 'Give a duration in milliseconds, and end its name in "Ms".'],
  ["maxSize", { ...INTEGER, description: "Limit in bytes." }, 'Give a size in bytes, and end its name in "Bytes".'],
  ["severity", { enum: ["error"] }, ""],
  ["status", INTEGER, ""],
  ["batchSize", INTEGER, ""],
  ["createdAt", INSTANT, ""],
])("the advice for a field or parameter %s of %j is %j", (name, schema, advice) => {
  expect(adviceFor({ $defs: { Pet: { properties: { [name]: schema } } } })).toBe(advice);
  const parameters = [{ wireName: name, in: "query", schema, doc: schema.description }];
  expect(adviceFor({ operations: [{ resource: "Pets", name: "list", parameters } as OperationModel] })).toBe(advice);
});

test.each([
  ["getToy", 'Name the endpoint "readToy".'],
  ["remove", 'Name the endpoint "delete".'],
  ["settings", ""],
])("the advice for an endpoint %s is %j", (name, advice) => {
  expect(adviceFor({ operations: [{ ...(GATEWAY.operations[0] as OperationModel), name, parameters: [] }] })).toBe(advice);
});
