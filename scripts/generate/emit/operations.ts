import type { JsonSchema, OperationModel, ParameterModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { docComment, importTypes, literal, lowerFirst, pascalCase, propertyName } from "../../../spec/protocol/src/emit/source-code.ts";
import { storedName, storedTypes } from "../../../spec/protocol/src/emit/stored.ts";
import { asStored } from "../../../spec/protocol/src/emit/stored-types.ts";
import { receivedType, typeOf } from "../../../spec/protocol/src/emit/types.ts";
import type { NamedSchemas } from "../../../spec/protocol/src/emit/validators.ts";
import { referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { referencesOf } from "../client-parts.ts";
import { sourceFile, specFiles } from "./source-file.ts";

export const PLACES = ["path", "query", "header"] as const;
type ParameterLocation = (typeof PLACES)[number];

/** Returns the type name of an operation: `Sessions.runTurn` → `SessionsRunTurn`. */
export function operationName(operation: OperationModel): string {
  return `${operation.resource}${pascalCase(operation.name)}`;
}

/** Media type of event streams, which clients follow with GET. Other methods return them as bytes. */
export const EVENT_STREAM = "text/event-stream";

/** Media type of the response `InProgress`. */
const PROGRESS_TYPE = "application/vnd.diminuendo.progress+json";

/** Whether an operation responds with its progress while it runs. The pipeline and the SDKs' transports handle that. */
export function isSlow({ responses }: OperationModel): boolean {
  return responses.some(({ content }) => PROGRESS_TYPE in content);
}

/** Whether a value is a time that callers send, for which an SDK also accepts the type of its language. */
export function isTime({ $ref, anyOf = [] }: JsonSchema): boolean {
  return $ref === "#/$defs/Rfc3339Time" || anyOf.some(isTime);
}

/** Returns the responses with which an operation ends. */
export function finalResponses({ responses }: OperationModel): OperationModel["responses"] {
  return responses.flatMap((response) => {
    const { [PROGRESS_TYPE]: progress, ...content } = response.content;
    return progress !== undefined && Object.keys(content).length === 0 ? [] : { ...response, content };
  });
}

/** Returns the parameters of an operation, without the preference that only its transport uses. */
export function ownParameters(operation: OperationModel): OperationModel["parameters"] {
  return operation.parameters.filter(({ wireName }) => wireName !== "prefer" || !isSlow(operation));
}

/** Returns the schema of an operation's parameters in one location; undefined if there are none. */
export function parameterSchema(operation: OperationModel, place: ParameterLocation): JsonSchema | undefined {
  const parameters = operation.parameters.filter((parameter) => parameter.in === place);
  if (parameters.length === 0) return undefined;
  return {
    type: "object",
    properties: Object.fromEntries(parameters.map((parameter) => [parameter.wireName, parameter.schema])),
    required: parameters.filter(({ required }) => required).map(({ wireName }) => wireName),
  };
}

/** Returns the schemas for the parameters of all operations. */
export function parameterSchemas(protocol: ProtocolModel): NamedSchemas {
  return Object.fromEntries(
    protocol.operations.flatMap((operation) =>
      PLACES.flatMap((place) => {
        const schema = parameterSchema(operation, place);
        return schema ? [[`${operationName(operation)}_${place}`, schema]] : [];
      }),
    ),
  );
}

/** Returns the schemas for the bodies of all operations. */
export function bodySchemas(protocol: ProtocolModel): NamedSchemas {
  return Object.fromEntries(
    protocol.operations.flatMap((operation) => (operation.body ? [[`${operationName(operation)}_body`, operation.body]] : [])),
  );
}

/**
 * Emits an interface per resource with a function per endpoint. Functions are properties, like those of messages, so that their
 * parameters are checked strictly.
 */
export function emitOperationHandlers(protocol: ProtocolModel): string {
  const interfaces = resourcesOf(protocol).map(
    (resource) => `export interface ${resource}Operations<Call> {
${operationsOf(protocol, resource)
  .map(
    (operation) =>
      `${docComment(operation.doc, "  ")}  readonly ${operation.name}: (input: ${operationName(operation)}Input, call: Call) => Promise<${operationName(operation)}Result>;\n`,
  )
  .join("\n")}}`,
  );
  const stored = storedTypes(protocol);
  const server = protocol.name === "gateway" ? "gateway" : "server";
  const used = referencedTypes(protocol.operations);
  return sourceFile(
    specFiles(protocol, "spec/rest/*.tsp"),
    `import type { ${runtimeTypes(protocol).join(", ")} } from "../runtime/operation-types.ts";\nimport type { WithDefaults } from "../runtime/handler-types.ts";`,
    importTypes(used.filter((name) => stored.has(name)).map(storedName), "./stored-types.ts"),
    importTypes(
      used.filter((name) => !stored.has(name)),
      "./types.ts",
    ),
    ...protocol.operations.flatMap((operation) => [inputType(protocol, operation), resultType(operation, stored)]),
    ...interfaces,
    `/** Handlers for all endpoints, implemented by the ${server}. \`Call\` is the context of a request. */
export interface Operations<Call> {
${resourcesOf(protocol)
  .map((resource) => `  readonly ${lowerFirst(resource)}: ${resource}Operations<Call>;`)
  .join("\n")}
}`,
  );
}

/** Emits the paths of all endpoints. */
export function emitPaths(protocol: ProtocolModel): string {
  const rows = protocol.operations.map(({ resource, name, path }) => `  ${literal(`${resource}.${name}`)}: ${literal(path)},`);
  return sourceFile(
    specFiles(protocol, "spec/rest/*.tsp"),
    `/** Path of each endpoint. */\nexport const PATHS = {\n${rows.join("\n")}\n} as const;`,
  );
}

function runtimeTypes({ operations }: ProtocolModel): string[] {
  return [
    "ByteStream",
    ...(operations.some(({ takesBytes }) => takesBytes) ? ["ReceivedBytes"] : []),
    ...(operations.some(({ takesFiles }) => takesFiles) ? ["ReceivedFile"] : []),
  ];
}

export function resourcesOf(protocol: ProtocolModel): string[] {
  return [...new Set(protocol.operations.map(({ resource }) => resource))];
}

export function operationsOf(protocol: ProtocolModel, resource: string): OperationModel[] {
  return protocol.operations.filter((operation) => operation.resource === resource);
}

function inputType(protocol: ProtocolModel, operation: OperationModel): string {
  const fields = operation.parameters.map(
    (parameter) =>
      `${docComment(parameter.doc, "  ")}  ${propertyName(parameter.name)}${isThere(parameter) ? "" : "?"}: ${typeOf(parameter.schema, "  ")};\n`,
  );
  if (operation.body?.$ref) {
    const name = referencedName(operation.body.$ref);
    fields.push(`  body: ${receivedType(name, protocol.$defs[name] ?? {})};\n`);
  }
  if (operation.takesFiles) fields.push("  /** The files of the form. */\n  body: readonly ReceivedFile[];\n");
  if (operation.takesBytes) fields.push("  body: ReceivedBytes;\n");
  return fields.length === 0
    ? `export type ${operationName(operation)}Input = Record<string, never>;`
    : `export interface ${operationName(operation)}Input {\n${fields.join("")}}`;
}

function isThere(parameter: ParameterModel): boolean {
  return parameter.required || parameter.schema.default !== undefined;
}

function resultType(operation: OperationModel, stored: Set<string>): string {
  const variants = finalResponses(operation).flatMap(({ status, headers, content }) => {
    const headerFields = headers.map((name) => `${propertyName(name)}: string`);
    const headerType = headerFields.length > 0 ? `; headers: { ${headerFields.join("; ")} }` : "";
    const bodies = Object.entries(content);
    if (bodies.length === 0) return [`{ status: ${status}${headerType} }`];
    return bodies.map(([mediaType, schema]) =>
      schema === null
        ? `{ status: ${status}; contentType: ${mediaType === "*/*" ? "string" : literal(mediaType)}; body: ByteStream${headerType} }`
        : `{ status: ${status}; body: ${typeOf(asStored(schema, stored))}${headerType} }`,
    );
  });
  return `export type ${operationName(operation)}Result = ${variants.join(" | ")};`;
}

/** Returns the names of the types used by inputs and results. */
export function referencedTypes(operations: OperationModel[]): string[] {
  const schemas = operations.map((operation) => [
    operation.parameters,
    operation.body,
    finalResponses(operation).map(({ content }) => content),
  ]);
  return referencesOf(schemas);
}
