import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { Ajv2020 } from "ajv/dist/2020.js";
import addFormats from "ajv-formats";
import { expect, test } from "vitest";
import { completedExamples } from "./complete-examples.ts";
import { SPECS, Spec } from "./specs.ts";

const [GATEWAY] = SPECS as [Spec];
const ref = (type: string) => ({ $ref: `#/$defs/${type}` });
const text = (rules: JsonSchema = {}) => ({ type: "string", ...rules });
const object = (properties: Record<string, JsonSchema>, required = Object.keys(properties)) => ({ type: "object", properties, required });

/** Returns the examples of a changed or new type. @param examples those that are written */
function completed(type: string, schema: JsonSchema, examples = GATEWAY.examples) {
  const protocol = { ...GATEWAY.protocol, $defs: { ...GATEWAY.protocol.$defs, [type]: schema } };
  const types = { sent: [type], written: [...GATEWAY.wire] };
  return completedExamples(new Spec(protocol, examples, types, { byType: [], bodies: {} }), type);
}

const KINDS: Record<string, JsonSchema> = {
  motto: text(),
  short: text({ maxLength: 2 }),
  long: text({ minLength: 40 }),
  code: text({ pattern: "^[A-Z]{3}-\\d{4}$" }),
  guarded: text({ pattern: "^(?!-)(?!.*\\.\\.)#[a-f.-]+$", minLength: 4 }),
  ...Object.fromEntries(["date-time", "date", "time", "duration", "uri"].map((format) => [format, text({ format })])),
  ...Object.fromEntries(["Instant", "Uuid", "UnixMillis", "SessionId", "Webhook", "DurableEvent"].map((type) => [type, ref(type)])),
  negative: { type: "integer", maximum: -2 },
  above: { type: "integer", exclusiveMinimum: 5 },
  share: { type: "number", exclusiveMinimum: 0, exclusiveMaximum: 1 },
  either: { anyOf: [object({ name: text() }), { type: "integer" }] },
  several: { type: "array", items: text({ pattern: "^v\\d$" }), minItems: 3 },
  pair: { type: "array", prefixItems: [text(), { type: "boolean" }] },
  record: { type: "object", additionalProperties: object({ at: ref("Instant") }) },
  exclusive: { ...object({ one: text(), other: text() }, []), not: { required: ["one", "other"] } },
  anything: {},
  next: { anyOf: [ref("Novelty"), { type: "null" }] },
  children: { type: "array", items: ref("Novelty") },
};

test("the examples of a new type are valid and have every kind of field", () => {
  const Novelty = object(KINDS);
  const examples = completed("Novelty", Novelty);
  const ajv = addFormats.default(new Ajv2020({ strict: false, allErrors: true, logger: false }));
  ajv.validate({ ...ref("Novelty"), $defs: { ...GATEWAY.protocol.$defs, Novelty } }, examples["valid-full"]);
  expect(ajv.errors).toBeNull();
  expect(examples["valid-minimal"]).toEqual(examples["valid-full"]);
  expect(examples["valid-full"]).toMatchObject({ motto: "Example motto", Webhook: GATEWAY.exampleObject("Webhook", "valid-full") });
});

test("fields that belong together come from one example", () => {
  const { content, encoding, hash, size } = completed("Novelty", GATEWAY.definition("FileContents"))["valid-full"] ?? {};
  const written = GATEWAY.examples.map((example) => JSON.parse(example.text));
  expect(written).toContainEqual(expect.objectContaining({ content, encoding, hash, size }));
});

test("the examples of a new durable event follow all others in the log", () => {
  const others = GATEWAY.examples.filter(({ type }) => type !== "FileSaved");
  const { "valid-full": full, "valid-minimal": minimal } = completed("FileSaved", GATEWAY.definition("FileSaved"), others);
  for (const name of ["seq", "ts"]) {
    const last = Math.max(...others.map((example) => Number(JSON.parse(example.text)?.[name]) || 0));
    expect(full?.[name]).toBeGreaterThan(last);
    expect(minimal?.[name]).toBeGreaterThan(Number(full?.[name]));
  }
});

test("a new field leaves the written values as they are", () => {
  const schema = GATEWAY.definition("NewWebhook");
  expect(completed("NewWebhook", { ...schema, properties: { ...schema.properties, weight: { type: "integer", minimum: 3 } } })).toEqual({
    ...Object.fromEntries(GATEWAY.examplesOf("NewWebhook").map(({ name, text }) => [name, JSON.parse(text)])),
    "valid-full": { ...GATEWAY.exampleObject("NewWebhook", "valid-full"), weight: 3 },
  });
});
