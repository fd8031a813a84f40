import { expect, onTestFinished, test } from "vitest";
import { checkOutput, compileSchema } from "./check-output.ts";
import { OutputChecker } from "./output-checker.ts";

const COUNT = { type: "object", properties: { count: { type: "integer" } } };
const check = (schema: object, message: string) => checkOutput(JSON.stringify(schema), message);

test.each([
  ['{"count":1}', { count: 1 }],
  ['For example:\n```json\n{"count":0}\n```\nThe answer:\n```\n{"count":1}\n```\nDone.', { count: 1 }],
  ['See [1] and {braces}: {"count":1,"note":"a } and a \\" and ```"} [2]', { count: 1, note: 'a } and a " and ```' }],
  ['```sh\nls\n```\nSo:\n```json\n{"count":1}\n```\nIn short: {"count":1,"unsure":true}', { count: 1 }],
  [`{"count":1} matches ${JSON.stringify(COUNT, null, 2)}`, { count: 1 }],
  ['<think>Maybe\n```json\n{"count":100}\n```\nNo.</think>{"count":1}', { count: 1 }],
  ['Maybe {"count":100}? No.\n</think>\n\n{"count":1}', { count: 1 }],
  ['So {"count":1,"tag":"</think>"}, again: { "count": 1, "tag": "</think>" }', { count: 1, tag: "</think>" }],
])("finds the JSON in %j", (message, output) => {
  expect(check(COUNT, message)).toEqual({ output });
});

test.each([
  ["", "no JSON"],
  [JSON.stringify(COUNT), "no JSON"],
  ['{"items":[{"count":1},{"count"', "JSON is invalid"],
  ["{'outer': {\"count\":1}}", "JSON is invalid"],
  ['{"count":9007199254740993}', "too large"],
  ['{"size":1e999}', "too large"],
  [`{"a":${"[".repeat(64)}${"]".repeat(64)}}`, "64 levels"],
  ['First I had {"count":100}, but it is {"count":1}', "several different"],
])("takes no part of %j for the answer", (message, problem) => {
  expect(check(COUNT, message)).toEqual({ problems: [expect.stringContaining(problem)] });
});

test.each([null, false, 0, "", []])("%j is an answer", (output) => {
  expect(check({}, JSON.stringify(output))).toEqual({ output });
});

test.each([
  ["19.99", 0.01, true],
  ["-12345678.91", 0.01, true],
  ["0", 1e-9, true],
  ["19.991", 0.01, false],
  ["10000000001", 1e10, false],
])("%s is a multiple of %d: %s", (message, multipleOf, isValid) => {
  const expected = isValid ? { output: Number(message) } : { problems: [`The value must be a multiple of ${multipleOf}`] };
  expect(check({ multipleOf }, message)).toEqual(expected);
});

test("schemas as Pydantic and Zod write them are enforced", () => {
  const node = {
    type: "object",
    properties: {
      id: { type: "string", pattern: "^\\w+\\-\\d$" },
      day: { type: "string", format: "date" },
      kind: { enum: ["a", "b"] },
      next: { anyOf: [{ $ref: "#/$defs/Node" }, { type: "null" }], default: null },
    },
    additionalProperties: false,
  };
  const schema = { $defs: { Node: node }, $ref: "#/$defs/Node" };
  expect(check(schema, '{"id":"a-1","next":{"day":"2030-01-02"}}')).toHaveProperty("output");
  expect(check(schema, '{"id":"a","day":"today","kind":"c","other":1}')).toEqual({
    problems: [
      'The value must NOT have additional properties: "other"',
      '/id must match pattern "^\\w+\\-\\d$"',
      '/day must match format "date"',
      '/kind must be equal to one of the allowed values: ["a","b"]',
    ],
  });
  const tuple = { $schema: "http://json-schema.org/draft-07/schema#", items: [{ type: "string" }] };
  expect(check(tuple, "[1]")).toEqual({ problems: ["/0 must be string"] });
  expect(check({ required: ["constructor"] }, "{}")).toHaveProperty("problems");
  expect(() => compileSchema('{"$schema":"http://json-schema.org/draft-04/schema#"}')).toThrow("draft-07");
  expect(() => compileSchema('{"$async":true}')).toThrow("$async");
});

test.each([
  [{ anyOf: [{ type: "integer" }, { type: "number" }], ge: 3 }, 3, 2],
  [{ minimum: 0, exclusiveMinimum: true }, 1, 0],
  [{ anyOf: [{ type: "string" }], nullable: true }, null, 0],
  [{ items: [{ type: "string" }], additionalItems: false }, ["a"], ["a", "b"]],
  [{ prefixItems: Array(2).fill({ $id: "Name", type: "string" }) }, ["a", "b"], ["a", 1]],
  [{ pattern: "(?i)\\A(?P<word>ab)\\\\z\\z" }, "AB\\z", "ab\\zz"],
  [{ format: "uuid4" }, "00000000-0000-4000-8000-000000000000", "00000000-0000-1000-8000-000000000000"],
  [{ properties: { ge: { const: { ge: 1 } } } }, { ge: { ge: 1 } }, { ge: { minimum: 1 } }],
])("the dialect of a library is enforced: %j", (schema, output, invalid) => {
  expect(check(schema, JSON.stringify(output))).toEqual({ output });
  expect(check(schema, JSON.stringify(invalid))).toHaveProperty("problems");
});

test("a schema that needs too much time or memory fails alone, while the event loop runs", async () => {
  const checker = new OutputChecker(300);
  onTestFinished(() => checker.close());
  const levels = Array.from({ length: 40 }, (_, level) => [level, { anyOf: Array(2).fill({ $ref: `#/$defs/${level + 1}` }) }]);
  const doubling = JSON.stringify({ $defs: { ...Object.fromEntries(levels), 40: { type: "string" } }, $ref: "#/$defs/0" });
  const outcomes = Promise.allSettled([
    checker.check("a", JSON.stringify({ pattern: "^(a+)+$" }), `"${"a".repeat(60)}!"`),
    checker.checkSchema("a", doubling),
  ]);
  const ofOther = checker.check("b", "{}", "1");
  expect(await Promise.race([ofOther, outcomes])).toEqual({ output: 1 });
  expect(await outcomes).toMatchObject([
    { reason: { code: "OUTPUT_INVALID", message: expect.stringContaining("takes longer than") } },
    { reason: { code: "INVALID_MESSAGE", message: expect.stringMatching(/memory|takes longer than/) } },
  ]);
  expect(await checker.check("a", "{}", "2")).toEqual({ output: 2 });
});
