import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { completedExamples } from "./complete-examples.ts";
import { SPECS, Spec } from "./specs.ts";

const [GATEWAY] = SPECS as [Spec];

function completed(type: string, schema: JsonSchema): unknown {
  const protocol = { ...GATEWAY.protocol, $defs: { ...GATEWAY.protocol.$defs, [type]: schema } };
  return completedExamples(new Spec(protocol, GATEWAY.examples, { sent: [type], written: [] }, { byType: [], bodies: {} }), type);
}

test("a new type gets values from other examples and from its schema, but no made-up text", () => {
  const properties: Record<string, JsonSchema> = {
    url: { anyOf: [{ $ref: "#/$defs/WebhookUrl" }, { type: "null" }], description: "Another description." },
    hooks: { type: "array", items: { $ref: "#/$defs/Webhook" } },
    pace: { type: "string", enum: ["slow", "fast"] },
    motto: { type: "string" },
  };
  expect(completed("Novelty", { properties, required: ["pace", "motto"] })).toStrictEqual({
    "valid-full": { url: expect.stringMatching(/^https:/), hooks: [GATEWAY.exampleObject("Webhook", "valid-full")], pace: "slow" },
    "valid-minimal": { pace: "slow" },
  });
});

test("a new field leaves the written values as they are", () => {
  const schema = GATEWAY.definition("NewWebhook");
  expect(completed("NewWebhook", { ...schema, properties: { ...schema.properties, weight: { type: "integer", minimum: 3 } } })).toEqual({
    ...Object.fromEntries(GATEWAY.examplesOf("NewWebhook").map(({ name, text }) => [name, JSON.parse(text)])),
    "valid-full": { ...GATEWAY.exampleObject("NewWebhook", "valid-full"), weight: 3 },
  });
});
