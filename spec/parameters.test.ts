import type { JsonSchema, ParameterModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import * as storeParameters from "../generated/concordance/parameter-validators.js";
import * as parameters from "../generated/gateway/parameter-validators.js";
import type { Validator } from "../generated/runtime/validation.ts";
import { testAll } from "../scripts/test/test-all.ts";
import { SPECS, type Spec } from "./test/specs.ts";

/** A parameter of an endpoint, with the validator of all parameters that stand in the same place. */
interface Case {
  parameter: ParameterModel;
  /** Its schema, without references. */
  schema: JsonSchema;
  validate: Validator;
  /** The smallest valid parameters of that place. */
  others: Record<string, string>;
}

const VALUES: Record<string, string> = {
  sessionId: "3f2b8c1e-6d4a-4f0b-9a57-2c1d7e8f9a10",
  path: "README.md",
  roomId: "lobby",
  userId: "user-1",
  iteration: "3",
  namespace: "tenant:acme/settings",
  key: "plan",
  since: "128",
  q: "deploy",
  "upload-length": "1",
  "upload-offset": "0",
  owner: "acme",
  repository: "website",
  number: "412",
  agentType: "echo",
  name: "tickets",
  from: "4b825dc642cb6eb9a060e54bf8d69288fbee4904",
  to: "9c1185a5c5e9fc54612808977ee8f548b2258d31",
};
/** Values that differ for the endpoints of one resource. */
const VALUES_BY_RESOURCE: Record<string, Record<string, string>> = {
  Reviews: { reviewId: "7d3e9b14-52c6-4a8f-b0d1-6e2f4c8a9b35" },
  Comparisons: { comparisonId: "c41d7a52-90be-4e36-a1f8-5b7c2d9e0f13", runId: "1", from: "base", to: "base" },
};
const MODULES = { gateway: parameters, concordance: storeParameters } as unknown as Record<string, Record<string, Validator>>;

const CASES = SPECS.flatMap((spec) => casesOf(spec, MODULES[spec.name] ?? {}));

function casesOf(spec: Spec, validators: Record<string, Validator>): [string, Case][] {
  return spec.protocol.operations.flatMap(({ resource, name, parameters: all }) =>
    all.map((parameter): [string, Case] => {
      const exported = `${resource}${name}_${parameter.in}`.toLowerCase();
      const validator = Object.entries(validators).find(([key]) => key.toLowerCase() === exported)?.[1];
      if (validator === undefined) throw new Error(`There is no validator ${exported}.`);
      const required = all.filter((other) => other.in === parameter.in && other.required).map(({ wireName }) => wireName);
      const values = { ...VALUES, ...VALUES_BY_RESOURCE[resource] };
      const others = Object.fromEntries(required.map((wireName) => [wireName, values[wireName] ?? ""]));
      const title = `${spec.name} ${resource}.${name} ${parameter.in} ${parameter.wireName}`;
      return [title, { parameter, schema: spec.resolved(parameter.schema), validate: validator, others }];
    }),
  );
}

const ofType = (type: string) => CASES.filter(([, { schema }]) => schema.type === type);

/** Returns the parsed value of a parameter, or undefined if it is invalid. Parameters arrive as text. */
function received({ parameter, validate, others }: Case, text: string): { value: unknown } | undefined {
  const given: Record<string, unknown> = { ...others, [parameter.wireName]: text };
  return validate(given) ? { value: given[parameter.wireName] } : undefined;
}

test("every parameter has a validator", () => {
  for (const { name } of SPECS) expect(CASES.filter(([title]) => title.startsWith(name)).length).toBeGreaterThan(20);
});

testAll("an integer becomes a number within its limits", ofType("integer"), ([, parameter]) => {
  const { minimum = 0, maximum } = parameter.schema;
  expect(received(parameter, String(minimum))).toEqual({ value: minimum });
  expect(received(parameter, String(minimum + 1))).toEqual({ value: minimum + 1 });
  expect(received(parameter, String(minimum - 1))).toBeUndefined();
  if (maximum === undefined) return;
  expect(received(parameter, String(maximum))).toEqual({ value: maximum });
  expect(received(parameter, String(maximum + 1))).toBeUndefined();
});

testAll("an integer is no other text", ofType("integer"), ([, parameter]) => {
  const texts = ["", " ", "ten", "1.5", "1e400", "NaN", "Infinity", "1,000", "null", "true"];
  expect(texts.filter((text) => received(parameter, text) !== undefined)).toEqual([]);
});

testAll("a boolean is true or false, in these words", ofType("boolean"), ([, parameter]) => {
  expect(received(parameter, "true")).toEqual({ value: true });
  expect(received(parameter, "false")).toEqual({ value: false });
  for (const text of ["", "1", "yes", "TRUE", "null"]) expect(received(parameter, text)).toBeUndefined();
});

testAll(
  "a text keeps to its length",
  ofType("string").filter(([, { schema }]) => schema.maxLength !== undefined),
  ([, parameter]) => {
    const { minLength = 0, maxLength = 0, pattern, ...rest } = parameter.schema;
    const takesAny = rest["x-max-bytes"] === undefined && new RegExp(pattern ?? "").test("é");
    const letter = takesAny ? "é" : "e";
    expect(received(parameter, letter.repeat(maxLength))).toEqual({ value: letter.repeat(maxLength) });
    expect(received(parameter, letter.repeat(maxLength + 1))).toBeUndefined();
    const mayBeEmpty = minLength === 0 && new RegExp(pattern ?? "").test("");
    expect(received(parameter, "")).toEqual(mayBeEmpty ? { value: "" } : undefined);
  },
);

testAll(
  "a parameter with a list of words takes no other",
  CASES.filter(([, { schema }]) => schema.enum),
  ([, parameter]) => {
    expect(received(parameter, String(parameter.schema.enum?.[0]))).toBeDefined();
    expect(received(parameter, "non sense")).toBeUndefined();
  },
);

testAll("a text stays text when it looks like a number", ofType("string"), ([, parameter]) => {
  const { enum: words, pattern } = parameter.schema;
  const expected = words || (pattern && !new RegExp(pattern).test("42")) ? undefined : { value: "42" };
  expect(received(parameter, "42")).toEqual(expected);
});

testAll(
  "a parameter is missed when it is required, and has its default when it is not",
  CASES,
  ([, { parameter, schema, validate, others }]) => {
    const given: Record<string, unknown> = { ...others };
    delete given[parameter.wireName];
    expect(validate(given)).toBe(!parameter.required);
    if (!parameter.required) expect(given[parameter.wireName]).toEqual(schema.default);
  },
);

testAll(
  "a query parameter that is not a list is given once or not at all",
  CASES.filter(([, { parameter, schema }]) => parameter.in === "query" && schema.type !== "array"),
  ([, { parameter, validate, others }]) => {
    const text = VALUES[parameter.wireName] ?? "1";
    expect(validate({ ...others, [parameter.wireName]: [text, text] })).toBe(false);
  },
);

test("a number of all digits that a double holds is one, and the next one is none", () => {
  const [, cas] = CASES.find(([title]) => title === "concordance Kv.delete query cas") ?? [];
  expect(cas && received(cas, "9007199254740991")).toEqual({ value: Number.MAX_SAFE_INTEGER });
  for (const text of ["9007199254740992", "9007199254740993", "-1", "99999999999999999"])
    expect(cas && received(cas, text)).toBeUndefined();
});
