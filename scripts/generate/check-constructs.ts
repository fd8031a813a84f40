import type { JsonSchema, OperationModel, ParameterModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved } from "../../spec/protocol/src/emit/discriminator.ts";
import { partsOf } from "../../spec/protocol/src/schema-parts.ts";
import { RESERVED_NAMES } from "../../spec/protocol/src/validation/generated-names.ts";
import { reachableDefinitions, referencesOf } from "./client-parts.ts";
import { isName } from "./emit/python/source.ts";
import { checkWait } from "./emit/waits.ts";
import { operationError, SpecError } from "./spec-error.ts";

const IDENTIFIER = /^(?=.*[A-Za-z])[\p{L}_][\p{L}\w]*$/u;
/** Go's struct tags take no other characters, and the name of the field needs an ASCII letter or digit. */
const FIELD_NAME = /^(?=.*[A-Za-z\d])[\p{L}\w!#$%&()*+./:;<=>?@[\]^{|}~ -]+$/u;
/** Names of parameters that the SDKs send without escaping. */
const PARAMETER_NAME = { path: /^\w+$/, query: /^[\p{L}\w$.:@[\]-]+$/u, header: /^[\w$.-]+$/ };

/** @throws SpecError for a construct that the server or one of the SDKs cannot express */
export function checkConstructs(protocol: ProtocolModel): void {
  for (const name of Object.keys(protocol.$defs)) {
    const isKeyword = /^[a-z]/.test(name) && RESERVED_NAMES.has(name);
    if (isKeyword || !isName(name) || !IDENTIFIER.test(name))
      throw new SpecError(name, `${name} cannot name a type in every SDK. Rename it.`);
  }
  for (const operation of protocol.operations) checkOperation(protocol, operation);
  const types = reachableDefinitions(protocol, referencesOf(protocol.operations));
  for (const [name, schema] of Object.entries(types)) checkSchema(protocol, name, schema);
}

function checkOperation(protocol: ProtocolModel, operation: OperationModel): void {
  const { resource, name, body, parameters, responses } = operation;
  if (![resource, name].every((one) => IDENTIFIER.test(one)))
    throw operationError(operation, "needs an interface, and both need identifiers as names.");
  if (operation.takesForm || operation.takesCookies) throw operationError(operation, "can take a form or cookies only with @customRoutes.");
  if (body !== null && resolved(protocol, body).properties === undefined)
    throw operationError(operation, "needs a model with fields as its body.");
  if (operation.takesOtherMedia !== undefined)
    throw operationError(operation, `cannot take ${operation.takesOtherMedia}. Declare its body as application/json.`);
  if (operation.hasOptionalBody) throw operationError(operation, "cannot have an optional body. Make the fields optional instead.");
  checkWait(protocol, operation);
  for (const parameter of parameters) {
    const problem = parameterProblem(protocol, parameter);
    if (problem !== null) throw operationError({ resource, name: `${name}.${parameter.name}` }, problem);
  }
  for (const schema of responses.flatMap(({ content }) => Object.values(content)).filter((one) => one !== null)) {
    const isObject = variantsOf(protocol, schema).every(({ type = "object" }) => type === "object");
    if (!isObject) throw operationError(operation, "must return an object. Wrap the value in a model.");
    checkSchema(protocol, `${resource}.${name}`, schema);
  }
}

/** Returns the variants of a union at any depth, or else the schema itself, without references. */
function variantsOf(protocol: ProtocolModel, schema: JsonSchema): JsonSchema[] {
  const own = resolved(protocol, schema);
  return own.anyOf?.flatMap((variant) => variantsOf(protocol, variant)) ?? [own];
}

function parameterProblem(
  protocol: ProtocolModel,
  { name, wireName, in: place, required, schema, explode }: ParameterModel,
): string | null {
  const isScalar = (part: JsonSchema) => /string|integer|number|boolean/.test(String(part.type)) || "const" in part || "enum" in part;
  const isUsable = (one: string) => one !== "body" && !(one in {}) && FIELD_NAME.test(one);
  if (![name, wireName].every(isUsable) || !PARAMETER_NAME[place].test(wireName)) return "cannot name a parameter in every SDK. Rename it.";
  if (place === "path" && !required) return "is in the path, and cannot be optional.";
  const items = place === "query" ? resolved(protocol, schema).items : undefined;
  if (items !== undefined && explode === false) return "is a list, which is sent as a repeated parameter. Remove `explode: false`.";
  if (variantsOf(protocol, items ?? schema).every(isScalar)) return null;
  return "must be a string, a number or a boolean, or in a query a list of these. It cannot be null.";
}

function checkSchema(protocol: ProtocolModel, declaration: string, schema: JsonSchema): void {
  const error = (problem: string, place = declaration) => new SpecError(place, `${place} ${problem}`);
  const { properties, ...rest } = schema;
  if (properties && schema.additionalProperties) throw error("has further fields, which Go and Java lose. Move the Record into a field.");
  // Iteration includes the schemas that are added during the loop.
  const contained = new Set([schema]);
  for (const outer of contained) {
    const inner = (outer.required ?? []).map((name) => resolved(protocol, outer.properties?.[name] ?? {}));
    if (inner.includes(schema)) throw error("always contains itself. Make a field optional.");
    for (const one of inner) contained.add(one);
  }
  for (const [name, field] of Object.entries(properties ?? {})) {
    const place = `${declaration}.${name}`;
    if (!FIELD_NAME.test(name) || name === "__proto__") throw error("cannot name a field in every SDK. Rename it.", place);
    if (/["`\\\p{Cc}]/u.test(String(field.const))) throw error("is a constant with a quote, a backslash or a control character.", place);
    checkSchema(protocol, place, field);
  }
  for (const part of partsOf(rest)) checkSchema(protocol, declaration, part);
}
