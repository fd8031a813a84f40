import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { optionsOf } from "../../conformance/negatives/schema.ts";
import { sampleOf } from "../../conformance/negatives/value-fields.ts";
import { exampleFolder } from "../example-loader.ts";
import { parsed } from "./example-files.ts";
import { SPECS, type Spec } from "./specs.ts";

type Fields = Record<string, unknown>;

/** Each names a scope of configuration, and stands with that scope only. */
export const SCOPE_IDS = ["sessionId", "projectId", "deviceId"];

/** Adds what can be derived to the files of examples. Returns the paths of those that it has written. */
export function completeExampleFiles(): string[] {
  return SPECS.flatMap((spec) =>
    // The examples of `JournalData` are spread over the files of its parts.
    spec.wire
      .filter((type) => type !== "JournalData")
      .flatMap((type) => {
        const examples = completedExamples(spec, type);
        if (isDeepStrictEqual(examples, writtenExamples(spec, type))) return [];
        const path = join(exampleFolder(spec.name), `${type}.json`);
        writeFileSync(path, `${JSON.stringify(examples, null, 2)}\n`);
        return relative(".", path);
      }),
  );
}

/** Returns the examples of a type, with the missing fields of `valid-full` and `valid-minimal` for which a value is known. */
export function completedExamples(spec: Spec, type: string): Record<string, Fields> {
  const { properties, required = [] } = spec.definition(type);
  const examples = writtenExamples(spec, type);
  if (properties === undefined) return examples;
  const { "valid-full": written = {}, "valid-minimal": minimal = {} } = examples;
  const full = filled(written, fieldsOfFullExample(spec, type, written), (name) => knownValue(spec, name, properties[name] ?? {}));
  return { ...examples, "valid-full": full, "valid-minimal": filled(minimal, required, (name) => full[name]) };
}

function writtenExamples(spec: Spec, type: string): Record<string, Fields> {
  return Object.fromEntries(spec.examplesOf(type).map((example) => [example.name, parsed(example) as Fields]));
}

function filled(example: Fields, names: readonly string[], valueFor: (name: string) => unknown): Fields {
  const added = names.filter((name) => !(name in example)).map((name) => [name, valueFor(name)]);
  return { ...example, ...Object.fromEntries(added.filter(([, value]) => value !== undefined)) };
}

/** Finds a value for a field in other examples or in its schema. Never makes up a text, because the reference prints the examples. */
function knownValue(spec: Spec, name: string, schema: JsonSchema): unknown {
  const shapeOf = (one: JsonSchema) => optionsOf(spec.protocol, one).options.map(({ schema: { description: _, ...shape } }) => shape);
  const shape = shapeOf(schema);
  for (const example of spec.examples.filter((one) => one.name === "valid-full" && spec.wire.includes(one.type))) {
    if (schema.$ref?.endsWith(`/${example.type}`)) return parsed(example);
    const other = spec.definition(example.type).properties?.[name];
    const value = other && isDeepStrictEqual(shapeOf(other), shape) ? (parsed(example) as Fields)[name] : undefined;
    if (value !== undefined && value !== null) return value;
  }
  const [plain = {}] = shape;
  if (plain.items !== undefined) {
    const item = knownValue(spec, name, plain.items);
    return item === undefined ? undefined : [item];
  }
  const isFreeForm = !("const" in plain) && !["boolean", "integer", "number"].includes(String(plain.type));
  return plain.enum?.[0] ?? (isFreeForm ? undefined : sampleOf(spec.protocol, schema));
}

/** Returns the fields that the full example of a type must have. */
export function fieldsOfFullExample(spec: Spec, type: string, full: Fields): string[] {
  const { properties = {}, required = [], not } = spec.definition(type);
  // Of fields that exclude each other the full example has the first, of the ids of scopes that of its own scope.
  const [, ...excluded] = not?.required ?? [];
  const others = "scope" in properties ? SCOPE_IDS.filter((name) => name !== `${String(full["scope"])}Id`) : [];
  const fields = Object.keys(properties).filter((name) => !excluded.includes(name) && !others.includes(name));
  const missing = fields.filter((name) => !(name in full));
  const shownElsewhere = missing.length === 0 || spec.sent.includes(type) ? [] : spreadFields(spec, type);
  return fields.filter((name) => name in full || required.includes(name) || !shownElsewhere.includes(name));
}

/** The fields that a type has from smaller types, such as those of `Webhook` in `WebhookWithSecret`. */
function spreadFields(spec: Spec, type: string): string[] {
  const own = spec.definition(type).properties ?? {};
  return spec.wire.flatMap((other) => {
    const fields = Object.entries(spec.definition(other).properties ?? {});
    const isSpread = fields.length < Object.keys(own).length && fields.every(([name, schema]) => isDeepStrictEqual(own[name], schema));
    return isSpread ? fields.map(([name]) => name) : [];
  });
}
