import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { exampleFolder } from "../example-loader.ts";
import { pascalCase } from "../protocol/src/emit/source-code.ts";
import { parsed } from "./example-files.ts";
import { compatibleFields, exampleValue, type Fields, filled } from "./example-values.ts";
import { SPECS, type Spec } from "./specs.ts";

type Examples = Record<string, Fields>;

/** Adds the missing examples and fields to the files of examples. Returns the paths of those that it has written. */
export function completeExampleFiles(): string[] {
  const paths = SPECS.flatMap((spec) =>
    spec.wire.flatMap((type) => {
      const [written, examples] = [writtenExamples(spec, type), completedExamples(spec, type)];
      if (isDeepStrictEqual(examples, written)) return [];
      if (type !== "JournalData") return addTo(join(exampleFolder(spec.name), `${type}.json`), examples);
      // Its examples are spread over one file for each kind of resource.
      const added = Object.keys(examples["valid-full"] ?? {}).filter((entry) => written["valid-full"]?.[entry] === undefined);
      return added.map((entry) => {
        const path = join(exampleFolder(spec.name), type, `${pascalCase(entry.replace(/\..*/, ""))}Entries.json`);
        const part = { [entry]: examples["valid-full"]?.[entry] };
        return addTo(path, { "valid-full": part, "valid-minimal": part });
      });
    }),
  );
  return [...new Set(paths)];
}

function addTo(path: string, added: Examples): string {
  const examples: Examples = existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {};
  for (const [name, value] of Object.entries(added)) {
    if (!isDeepStrictEqual(examples[name], value)) examples[name] = name in examples ? { ...examples[name], ...value } : value;
  }
  writeFileSync(path, `${JSON.stringify(examples, null, 2)}\n`);
  return relative(".", path);
}

/** Returns the examples of a type, with `valid-full` and `valid-minimal` completed. */
export function completedExamples(spec: Spec, type: string): Examples {
  const schema = spec.definition(type);
  const examples = writtenExamples(spec, type);
  const { "valid-full": written = {}, "valid-minimal": minimal = {} } = examples;
  if (schema.properties === undefined) {
    const value = examples["valid-full"] ?? (exampleValue(spec, type, schema) as Fields);
    return { "valid-full": value, "valid-minimal": value, ...examples };
  }
  const full = filled(spec, schema, written, fieldsOfFullExample(spec, type, written));
  const missing = (schema.required ?? []).filter((name) => name in full && !(name in minimal));
  const least = { ...minimal, ...Object.fromEntries(missing.map((name) => [name, full[name]])) };
  return { ...examples, "valid-full": inLog(spec, type, written, full, 0), "valid-minimal": inLog(spec, type, minimal, least, 1) };
}

function writtenExamples(spec: Spec, type: string): Examples {
  return Object.fromEntries(spec.examplesOf(type).map((example) => [example.name, parsed(example) as Fields]));
}

/** Moves a completed event to a free position if its own is taken, because the examples of durable events form one log. */
function inLog(spec: Spec, type: string, before: Fields, after: Fields, offset: number): Fields {
  const durable = spec.protocol.events.filter((event) => event.durable).map(({ model }) => model);
  if (!durable.includes(type) || isDeepStrictEqual(before, after)) return after;
  const all = spec.examples.map(({ text }) => text).join();
  const used = (name: string) => [...all.matchAll(new RegExp(`(?<="${name}":)\\d+`, "g"))].map(Number);
  if (used("seq").filter((seq) => seq === before["seq"]).length === 1) return after;
  const later = (name: string) => Math.max(...used(name)) + 1 + 2 * durable.indexOf(type) + offset;
  return { ...after, sessionId: /"sessionId":"([^"]+)","seq":\d+,"ts"/.exec(all)?.[1], seq: later("seq"), ts: later("ts") };
}

/** Returns the fields that the full example of a type must have. */
export function fieldsOfFullExample(spec: Spec, type: string, full: Fields): string[] {
  const { required = [] } = spec.definition(type);
  const fields = compatibleFields(spec.definition(type), full);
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
