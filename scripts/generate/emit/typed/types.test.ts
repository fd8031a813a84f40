import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { comment, fieldType as goField, goName } from "../go/source.ts";
import { html, fieldType as javaField, javaName } from "../java/source.ts";
import { TypeTable } from "./types.ts";

const object = (properties: Record<string, JsonSchema>): JsonSchema => ({ type: "object", properties, required: Object.keys(properties) });
const nullable: JsonSchema = { anyOf: [{ type: "integer" }, { type: "null" }] };

test.each<[JsonSchema, boolean, string, string]>([
  [{ type: "integer" }, true, "int64", "long"],
  [{ type: "integer" }, false, "*int64", "Long"],
  [nullable, true, "*int64", "Long"],
  [nullable, false, "Nullable[int64]", "OrNull<Long>"],
  [{ type: "object", additionalProperties: nullable }, false, "map[string]*int64", "Map<String, Long>"],
  [{ anyOf: [object({ a: {} }), object({ a: {} })] }, true, "any", "Object"],
])("%j, required: %s, is %s in Go and %s in Java", (schema, isRequired, ...expected) => {
  const field = new TypeTable({}).fieldOf("Owner", "field", schema, isRequired);
  expect([goField(field), javaField(field)]).toEqual(expected);
});

test("a variant is recognized by a constant, or else by a field that only it has", () => {
  const types = new TypeTable({ Both: { anyOf: [object({ id: {}, kind: { const: "a" } }), object({ id: {}, url: {} })] } });
  types.named("Both");
  expect(types.unions.get("Both")?.variants.map(({ field, value }) => `${field}=${value}`)).toEqual(["kind=a", "url="]);
});

test("names and comments follow the rules of each language", () => {
  expect(["apiKeyIds", "NOT_FOUND"].map(goName)).toEqual(["APIKeyIDs", "NotFound"]);
  expect(["client_id", "default", "notify"].map(javaName)).toEqual(["clientId", "default_", "notify_"]);
  expect(comment("Kinds:\n- one\n  line")).toBe("// Kinds:\n//\n//   - one line\n");
  expect(html("`*/*` or \\u <b> `x`")).toBe("<code>*&#47;*</code> or &#92;u &#60;b&#62; {@code x}");
});
