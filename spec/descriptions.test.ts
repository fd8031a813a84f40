import { globSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { badOpenings } from "../scripts/check-doc-comments.ts";
import { refName } from "./test/protocol-model.ts";
import { SPECS } from "./test/specs.ts";

/* Descriptions are published: as hover texts, in the API reference and as error messages. Each is read alone. */

const FOLDER = fileURLToPath(new URL("./", import.meta.url));

/** `protocol/` is a library and no part of the spec. */
const EXCLUDED = /^protocol\//;
const SOURCES = globSync("**/*.tsp", { cwd: FOLDER, exclude: ["**/node_modules"] })
  .filter((path) => !EXCLUDED.test(path))
  .sort()
  .map((path) => ({ path, text: readFileSync(`${FOLDER}${path}`, "utf8") }));

/** Scalars that describe the format of a value, not its meaning: a field of such a type needs its own description. */
const FORMATS: ReadonlySet<string> = new Set(["Base64", "Count", "Decimal", "Duration", "Instant", "UnixMillis", "Uuid"]);

/** Returns `path:line` of a declaration of a protocol, or of one of its members. */
function placeOf(protocol: ProtocolModel, name: string, member?: string): string {
  for (const { path, text } of SOURCES) {
    const declared = new RegExp(`^(enum|interface|model|scalar|union) ${name}\\b`, "m").exec(text);
    if (declared === null || path.startsWith("concordance/") !== (protocol.name === "concordance")) continue;
    const body = text.slice(declared.index).split("\n}")[0] ?? "";
    const found = member === undefined ? -1 : body.search(new RegExp(`^ +(@\\w+(\\(.*?\\))? +)*${member}\\b`, "m"));
    return `spec/${path}:${text.slice(0, declared.index + Math.max(found, 0)).split("\n").length}`;
  }
  return "spec/";
}

/** Returns true if a value has a description, or a type whose description says what the value means. */
function isDescribed(schema: JsonSchema, $defs: ProtocolModel["$defs"]): boolean {
  if (schema.description || "const" in schema) return true;
  const type = schema.$ref === undefined ? "" : refName(schema.$ref);
  return !FORMATS.has(type) && Boolean($defs[type]?.description);
}

test("no description begins with a relative or interrogative pronoun", () => {
  const found = SOURCES.flatMap(({ path, text }) =>
    badOpenings(path, text).map(({ line, word, hint }) => `spec/${path}:${line}: "${word}": ${hint}`),
  );
  expect(found).toEqual([]);
});

test.each(SPECS)("every type and field of $name has a description", ({ protocol }) => {
  const { $defs } = protocol;
  const missing = Object.entries($defs).flatMap(([type, schema]) => [
    ...(schema.description ? [] : [`${placeOf(protocol, type)}: ${type}`]),
    ...Object.entries(schema.properties ?? {}).flatMap(([field, property]) =>
      isDescribed(property, $defs) ? [] : [`${placeOf(protocol, type, field)}: ${type}.${field}`],
    ),
  ]);
  expect(missing).toEqual([]);
});

test.each(SPECS)("every endpoint and parameter of $name has a description", ({ protocol }) => {
  const missing = protocol.operations.flatMap(({ resource, name, doc, parameters }) => [
    ...(doc === "" ? [`${placeOf(protocol, resource, name)}: ${resource}.${name}`] : []),
    ...parameters
      .filter((parameter) => parameter.doc === "" && !isDescribed(parameter.schema, protocol.$defs))
      .map(({ wireName }) => `${placeOf(protocol, resource, name)}: ${wireName} of ${resource}.${name}`),
  ]);
  expect(missing).toEqual([]);
});

test.each(SPECS)("every message, event, method and table entry of $name has a description", ({ protocol }) => {
  const declared = [
    ...[...protocol.messages, ...protocol.events].map(({ model, type, doc }) => ({ place: placeOf(protocol, model), name: type, doc })),
    ...[...protocol.methods, ...protocol.notifications].map(({ params, name, doc }) => ({ place: placeOf(protocol, params), name, doc })),
    ...Object.entries({
      ErrorCode: protocol.errorCodes,
      CloseCode: protocol.closeCodes,
      Permission: protocol.permissions,
      Role: protocol.roles,
      Limit: protocol.limits,
      Socket: protocol.sockets,
      ...Object.fromEntries(protocol.stateMachines.map(({ name, states }) => [name, states])),
    }).flatMap(([table, entries]) => entries.map(({ name, doc }) => ({ place: placeOf(protocol, table, name), name, doc }))),
  ];
  expect(declared.filter(({ doc }) => doc === "").map(({ place, name }) => `${place}: ${name}`)).toEqual([]);
});
