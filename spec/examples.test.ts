import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { onlyChanged } from "../scripts/test/only-changed.ts";
import { testAll } from "../scripts/test/test-all.ts";
import { exampleFolder } from "./example-loader.ts";
import { fieldsOfFullExample } from "./test/complete-examples.ts";
import { derivedExamples, isTooLarge } from "./test/derived-examples.ts";
import { type Example, parsed } from "./test/example-files.ts";
import { SCOPE_IDS } from "./test/example-values.ts";
import { modelValidator, officialValidator, type Validator } from "./test/reference-validators.ts";
import { brokenRules, rulesOf } from "./test/rules.ts";
import { everywhere, SPECS, type Spec } from "./test/specs.ts";

const casesOf = (types: (spec: Spec) => Iterable<string>) => onlyChanged(everywhere(types), ([, , type]) => type);
const WIRE = casesOf(({ wire }) => wire);
const SENT = casesOf(({ sent }) => sent);
const STANDALONE = casesOf(({ standalone }) => standalone.keys());
const WITH_FIELDS = everywhere(({ wire }) => wire).filter(([, spec, type]) => spec.definition(type).properties !== undefined);
const EXAMPLES = SPECS.flatMap(({ name: protocol, examples }) => examples.map((example) => ({ protocol, ...example })));
const FOLDER = exampleFolder("gateway");
const FILES = globSync("**/*.*", { cwd: FOLDER });
/** Maximum characters of an example. Larger limits are tested from code. */
const MAX_EXAMPLE_LENGTH = 8192;

/** Names of the examples that a validator accepts or rejects wrongly. */
function wronglyValidated(validator: Validator, examples: Example[]): string[] {
  return examples.filter((example) => validator(parsed(example)) !== example.valid).map(({ name }) => name);
}

/** Names of the derived examples that a validator accepts. Fails if there are none to try. */
function wronglyAccepted(validator: Validator, spec: Spec, type: string): string[] {
  const derived = derivedExamples(spec, type);
  expect(derived.length, "number of derived examples").toBeGreaterThan(0);
  return derived.flatMap(({ name, value }) => (validator(value) ? [name] : []));
}

test.each(SPECS)("$name: everything that crosses a wire has examples, and nothing else does", ({ examples, wire }) => {
  expect([...new Set(examples.map(({ type }) => type))]).toEqual(wire);
});

testAll("each type has a minimal and a full example", WIRE, ([, spec, type]) => {
  const names = spec.examplesOf(type).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(["valid-minimal", "valid-full"]));
});

testAll("a file is formatted, and its examples are small and named valid or invalid", FILES, (path) => {
  const text = readFileSync(join(FOLDER, path), "utf8");
  const format = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`;
  expect(path).toMatch(/^(concordance\/|JournalData\/)?\w+\.json$/);
  // This also finds a name that occurs twice, and a number that parsing would round.
  expect(text).toBe(format(JSON.parse(text)));
  for (const [name, value] of Object.entries(JSON.parse(text))) {
    expect(name).toMatch(/^(in)?valid(-[a-z0-9]+)+$/);
    expect(format(value).length, name).toBeLessThanOrEqual(MAX_EXAMPLE_LENGTH);
  }
});

test("no two examples of a type are the same value under two names", () => {
  const seen = new Map<string, string>();
  const twice: string[] = [];
  // A type without optional fields, or with one possible value, may have a full example that is its minimal one.
  for (const { protocol, type, name, text } of EXAMPLES.filter((example) => example.name !== "valid-full")) {
    const other = seen.get(protocol + type + text);
    if (other !== undefined) twice.push(`${protocol} ${type}: ${other} and ${name}`);
    seen.set(protocol + type + text, name);
  }
  expect(twice).toEqual([]);
});

testAll("a minimal example has the required fields only, a full one every field", WITH_FIELDS, ([, spec, type]) => {
  const { required = [] } = spec.definition(type);
  const full = spec.exampleObject(type, "valid-full");
  expect(Object.keys(spec.exampleObject(type, "valid-minimal")).sort(), `Edit valid-minimal in ${type}.json`).toEqual([...required].sort());
  expect(Object.keys(full).sort(), `Edit valid-full in ${type}.json`).toEqual(fieldsOfFullExample(spec, type, full).sort());
});

test("a valid example of configuration has the id of its scope, and no other, at any depth", () => {
  const places = EXAMPLES.filter(({ protocol, valid }) => protocol === "gateway" && valid).flatMap((example) => targetsIn(parsed(example)));
  expect(places.length).toBeGreaterThan(50);
  for (const place of places) expect(Object.keys(place).filter((name) => SCOPE_IDS.includes(name))).toEqual(idOf(String(place["scope"])));
});

/** The id that a scope is named by, if any. */
function idOf(scope: string): string[] {
  return SCOPE_IDS.filter((name) => name === `${scope}Id`);
}

/** Everything in a value that names a place of configuration. */
function targetsIn(value: unknown): Record<string, unknown>[] {
  if (typeof value !== "object" || value === null) return [];
  const own = "scope" in value && "key" in value ? [value as Record<string, unknown>] : [];
  return [...own, ...Object.values(value).flatMap(targetsIn)];
}

test("the type of a valid message or event is that of its file", () => {
  for (const { protocol, examples } of SPECS) {
    const literals = new Map([...protocol.messages, ...protocol.events].map(({ model, type }) => [model, type]));
    for (const example of examples.filter(({ type, valid }) => valid && literals.has(type))) {
      expect((parsed(example) as { type?: unknown }).type).toBe(literals.get(example.type));
    }
  }
});

test("every message, call, body and configuration file has a generated validator, and no other type", () => {
  const [gateway, concordance] = SPECS as [Spec, Spec];
  expect([...gateway.standalone.keys()].sort()).toEqual([...gateway.sent, ...gateway.protocol.published].sort());
  expect([...concordance.standalone.keys()].sort()).toEqual([...concordance.sent, "PeerMessage"].sort());
});

testAll("the generated validators accept the valid examples and reject the others", STANDALONE, ([, spec, type]) => {
  expect(wronglyValidated((value) => spec.accepts(type, value), spec.examplesOf(type))).toEqual([]);
  expect(wronglyAccepted((value) => spec.accepts(type, JSON.parse(JSON.stringify(value))), spec, type)).toEqual([]);
});

testAll("the model's schemas accept the valid examples and reject the others", WIRE, ([, spec, type]) => {
  expect(wronglyValidated(modelValidator(type, spec.name), spec.examplesOf(type))).toEqual([]);
});

testAll("the official emitter's schemas accept the valid examples and reject the others", WIRE, ([, spec, type]) => {
  expect(wronglyValidated(officialValidator(type, spec.name), spec.examplesOf(type))).toEqual([]);
  expect(wronglyAccepted(officialValidator(type, spec.name), spec, type)).toEqual([]);
});

testAll("the derived and the written examples of a type break every rule that a small value can break", SENT, ([, spec, type]) => {
  const written = spec.examplesOf(type).flatMap((example) => (example.valid ? [] : brokenRules(spec, type, parsed(example))));
  const broken = new Set([...written, ...derivedExamples(spec, type).flatMap(({ rules }) => rules)]);
  const rules = rulesOf(spec, type).filter(({ keyword, limit }) => !isTooLarge(keyword, limit));
  const unbroken = rules.map(({ name }) => name).filter((name) => !broken.has(name));
  expect(unbroken, `Add an invalid example to ${type}.json for each of these rules`).toEqual([]);
});

testAll("an invalid example breaks one field only", SENT, ([, spec, type]) => {
  const several = spec.examplesOf(type).filter((example) => !example.valid && brokenFields(spec, type, parsed(example)).size !== 1);
  expect(several.map(({ name }) => name)).toEqual([]);
});

/** The top-level fields in which a value breaks a rule. */
function brokenFields(spec: Spec, type: string, value: unknown): Set<string> {
  return new Set(brokenRules(spec, type, value).map((rule) => rule.split(/[/ ]/)[1] ?? ""));
}
