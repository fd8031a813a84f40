import { dirname } from "node:path/posix";
import type { JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved } from "../../../spec/protocol/src/emit/discriminator.ts";
import { mapValues, referenceTo } from "../../../spec/protocol/src/schema-parts.ts";
import type { Shape } from "../runtime/shape.ts";
import { finalResponses } from "./operations.ts";
import { sourceFile } from "./source-file.ts";

type Protocol = Pick<ProtocolModel, "$defs" | "operations">;

/** Field that identifies a resource that was read, because nobody writes it by hand. */
const MARK = "createdAt";
/** Read-only fields that are accepted in any change, because nobody means them as a setting. */
const BOOKKEEPING = ["id", "updatedAt"];

const IMPORT = 'import type { Shape } from "../runtime/shape.ts";';

/** Emits the shapes of types, for the files that people write. */
export function emitFileShapes(protocol: Protocol, types: readonly string[]): string {
  const shapes = types.map((type) => `export const ${type}: Shape = ${JSON.stringify(shapeOf(protocol, { $ref: referenceTo(type) }))};`);
  return sourceFile("spec/main.tsp", IMPORT, ...shapes);
}

/** Emits the shapes of requests. */
export function emitRequestShapes(protocol: Protocol): string {
  const rows = protocol.operations.map((one) => `  "${one.resource}.${one.name}": ${JSON.stringify(requestShape(protocol, one))},\n`);
  return sourceFile(
    "spec/rest/*.tsp",
    IMPORT,
    `/** Shapes of \`{ query, body }\`, by operation. */\nexport const REQUEST_SHAPES: Readonly<Record<string, Shape>> = {\n${rows.join("")}};`,
  );
}

function requestShape(protocol: Protocol, operation: OperationModel): Shape {
  const { parameters, ignoresUnknown = [] } = operation;
  const query = { fields: freeFields(parameters.filter((one) => one.in === "query").map(({ wireName }) => wireName)) };
  const shapes = { query, body: bodyShape(protocol, operation) };
  return { fields: { ...shapes, ...freeFields(ignoresUnknown) } };
}

function bodyShape(protocol: Protocol, operation: OperationModel): Shape {
  const { body, method, fixedFields = [] } = operation;
  if (body === null) return { fields: {} };
  const shape = shapeOf(protocol, body, resourcesOf(protocol, operation));
  const readOnly = shape.resources?.flatMap(({ fields }) => fields) ?? [];
  const always = [...fixedFields, ...(method === "POST" ? [] : BOOKKEEPING.filter((name) => readOnly.includes(name)))];
  return always.length === 0
    ? shape
    : { ...shape, resources: [...(shape.resources ?? []), { marks: [], fields: always, isChecked: true }] };
}

/** Returns the types that can be sent back to an operation: its response, other forms of that, and the items of its list. */
function resourcesOf(protocol: Protocol, operation: OperationModel): JsonSchema[] {
  const responsesOf = (one: OperationModel) => finalResponses(one).flatMap(({ content }) => content["application/json"] ?? []);
  const namesOf = (schema: JsonSchema) => Object.keys(resolved(protocol, schema).properties ?? {});
  const own = responsesOf(operation).map(namesOf);
  // The response of an action is only a receipt.
  const resources = operation.method === "POST" ? own.filter((names) => names.includes(MARK)) : own;
  const related = protocol.operations.filter(({ resource }) => resource === operation.resource).flatMap(responsesOf);
  const forms = related.filter((schema) => resources.some((names) => names.every((name) => namesOf(schema).includes(name))));
  const lists = protocol.operations.filter(({ method, path }) => method === "GET" && path === dirname(operation.path));
  const fields = lists.flatMap(responsesOf).flatMap((list) => Object.values(resolved(protocol, list).properties ?? {}));
  return [...forms, ...(operation.method === "PATCH" ? fields.flatMap(({ items }) => items ?? []) : [])];
}

/**
 * Returns the shape of a type. A type that contains itself is free from there on.
 *
 * @param read types that responses have in its place
 */
function shapeOf(protocol: Protocol, schema: JsonSchema, read: readonly JsonSchema[] = [], outer: readonly JsonSchema[] = []): Shape {
  const membersOf = (one: JsonSchema): JsonSchema[] => resolved(protocol, one).anyOf?.flatMap(membersOf) ?? [resolved(protocol, one)];
  const readMembers = read.flatMap(membersOf);
  const members = membersOf(schema).filter((one) => one.type === "object" || one.type === "array" || Object.keys(one).length === 0);
  const shapes = members.map((member): Shape => {
    if (outer.includes(member)) return {};
    const part = (pick: (whole: JsonSchema) => JsonSchema | boolean | undefined): Shape => {
      const [own, ...others] = [member, ...readMembers].map(pick);
      const readParts = others.filter((one) => typeof one === "object");
      return typeof own === "object" ? shapeOf(protocol, own, readParts, [...outer, member]) : {};
    };
    const { properties, additionalProperties = false } = member;
    if (member.type === "array") return withParts({ items: part(({ items }) => items) });
    const values = additionalProperties === false ? {} : { values: part((whole) => whole.additionalProperties) };
    if (properties === undefined) return withParts(values);
    const fields = Object.fromEntries(Object.keys(properties).map((name) => [name, part((whole) => whole.properties?.[name])]));
    const resources = [...new Set(readMembers)].filter((one) => members.length === 1 || !members.includes(one));
    // Without marks, a read-only field within a request looks like a setting, such as the price of a model.
    const isUsable = ({ marks, fields: names }: { marks: string[]; fields: string[] }) => (outer.length > 0 ? marks : names).length > 0;
    const readOnly = resources.map((one) => readOnlyFields(one, properties)).filter(isUsable);
    return { fields, ...values, ...(readOnly.length > 0 && { resources: readOnly }) };
  });
  if (shapes.length < 2) return shapes[0] ?? {};
  return { variants: members.map((member, index) => ({ ...shapes[index], when: identifyingFields(protocol, member) })) };
}

/** Omits the parts of a shape that permit everything. */
function withParts(parts: Readonly<Record<string, Shape | undefined>>): Shape {
  return Object.fromEntries(Object.entries(parts).filter(([, part = {}]) => Object.keys(part).length > 0));
}

function freeFields(names: readonly string[]): Record<string, Shape> {
  return Object.fromEntries(names.map((name) => [name, {}]));
}

/** Returns the fields that a resource has beyond those of a request, and those of them that show that it was read. */
function readOnlyFields({ properties = {}, required = [] }: JsonSchema, written: object): { marks: string[]; fields: string[] } {
  const fields = Object.keys(properties).filter((name) => !Object.hasOwn(written, name));
  const certain = fields.filter((name) => required.includes(name));
  return { marks: certain.includes(MARK) ? [MARK] : certain, fields };
}

/** Returns the required literals of a member of a union, or else its required fields. */
function identifyingFields(protocol: Protocol, { properties = {}, required = [] }: JsonSchema): Record<string, unknown> {
  const literals = mapValues(properties, (property) => resolved(protocol, property).const ?? null);
  const tags = required.filter((name) => literals[name] !== null);
  return Object.fromEntries((tags.length > 0 ? tags : required).map((name) => [name, literals[name]]));
}
