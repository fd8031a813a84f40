import type { JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { docComment, importTypes, literal, lowerFirst, propertyName } from "../../../spec/protocol/src/emit/source-code.ts";
import { typeOf } from "../../../spec/protocol/src/emit/types.ts";
import { referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { referencesOf } from "../client-parts.ts";
import { operationError } from "../spec-error.ts";
import { permissionsText } from "./needed-permissions.ts";
import {
  EVENT_STREAM,
  finalResponses,
  isSlow,
  isTime,
  operationName,
  operationsOf,
  ownParameters,
  referencedTypes,
  resourcesOf,
} from "./operations.ts";
import { sourceFile } from "./source-file.ts";
import { waitOf } from "./waits.ts";

/** Body of a successful response. */
type Body = { readonly kind: "json"; readonly type: string } | { readonly kind: "bytes" } | { readonly kind: "none" };

/** Emits a class per resource with a method per endpoint, and the types of their parameters. */
export function emitRestClient(protocol: ProtocolModel): string {
  const { operations } = protocol;
  const resources = resourcesOf(protocol);
  const items = operations.filter(isPage).map((operation) => itemSchema(protocol, operation));
  return sourceFile(
    "spec/rest/*.tsp",
    'import type { Answer, RequestOptions, RestCaller, RestFiles, RestPages, WaitOptions } from "../rest/rest-caller.ts";',
    importTypes([...referencedTypes(operations), ...referencesOf(items)], "./types.ts"),
    ...operations.map((operation) => inputType(protocol, operation)),
    ...resources.map((resource) => resourceClass(protocol, resource)),
    `/** Endpoints that stream events. */
export const EVENT_STREAM_ROUTES = {
${eventStreams(protocol)
  .map((operation) => `  ${lowerFirst(operationName(operation))}: ${literal(routeOf(operation))},`)
  .join("\n")}
} as const;`,
    `/** All endpoints by resource. */
export class RestResources {
${resources.map((resource) => `  readonly ${lowerFirst(resource)}: ${resource}Rest;`).join("\n")}

  constructor(rest: RestCaller) {
${resources.map((resource) => `    this.${lowerFirst(resource)} = new ${resource}Rest(rest);`).join("\n")}
  }
}`,
  );
}

/** Returns the endpoints that stream events. */
function eventStreams({ operations }: ProtocolModel): OperationModel[] {
  return operations.filter(({ method: verb, responses }) => verb === "GET" && responses.some(({ content }) => EVENT_STREAM in content));
}

function inputType(protocol: ProtocolModel, operation: OperationModel): string {
  const fields = ownParameters(operation).map(
    ({ name, required, schema, doc }) =>
      `${docComment(doc, "  ")}  readonly ${propertyName(name)}${required ? "" : "?"}: ${typeOf(schema, "  ")}${isTime(schema) ? " | Date" : ""};\n`,
  );
  if (operation.body !== null) fields.push(`  readonly body: ${bodyType(protocol, operation.body)};\n`);
  if (operation.takesFiles)
    fields.push(
      "  /** The files, or a form that contains them. The name of a `Blob` is `blob`; use a `File` to name it. */\n  readonly body: RestFiles;\n",
    );
  if (operation.takesBytes) fields.push("  readonly body: Blob;\n");
  const name = inputName(operation);
  return fields.length === 0 ? `export type ${name} = Record<never, never>;` : `export interface ${name} {\n${fields.join("")}}`;
}

/** Returns the type of a body. Its times can also be a `Date`. */
function bodyType({ $defs }: ProtocolModel, body: JsonSchema): string {
  const { properties = {}, required = [] } = $defs[referencedName(body.$ref ?? "")] ?? body;
  const times = Object.entries(properties).filter(([, schema]) => isTime(schema));
  if (times.length === 0) return typeOf(body);
  const fields = times.map(
    ([name, schema]) =>
      `${docComment(schema.description, "    ")}    ${propertyName(name)}${required.includes(name) ? "" : "?"}: ${typeOf(schema)} | Date;\n`,
  );
  return `Omit<${typeOf(body)}, ${times.map(([name]) => literal(name)).join(" | ")}> & {\n${fields.join("")}  }`;
}

function resourceClass(protocol: ProtocolModel, resource: string): string {
  const methods = operationsOf(protocol, resource).map((operation) => method(protocol, operation));
  return `export class ${resource}Rest {
  readonly #rest: RestCaller;

  constructor(rest: RestCaller) {
    this.#rest = rest;
  }

${methods.join("\n")}}`;
}

function method(protocol: ProtocolModel, operation: OperationModel): string {
  const isOptional =
    operation.body === null && !operation.takesFiles && !operation.takesBytes && operation.parameters.every(({ required }) => !required);
  const input = `input: ${inputName(operation)}${isOptional ? " = {}" : ""}`;
  const head = `${docComment(methodDoc(operation), "  ")}  ${operation.name}(${input}, options?: RequestOptions)`;
  const route = literal(routeOf(operation));
  // The transport looks up the parameters of the path and the query by their names on the wire.
  const renamed = operation.parameters
    .filter((one) => one.in !== "header" && one.name !== one.wireName)
    .map(({ name, wireName }) => `${literal(wireName)}: input[${literal(name)}]`);
  const given = renamed.length === 0 ? "input" : `{ ...input, ${renamed.join(", ")} }`;
  const body = responseBodyOf(operation);
  if (isPage(operation)) {
    const page = pageOf(operation);
    const types = `${page}, ${typeOf(itemSchema(protocol, operation))}`;
    return `${head}: RestPages<${types}> {\n    return this.#rest.pages<${types}>(${route}, ${given}, options);\n  }\n`;
  }
  const type = body.kind === "json" ? body.type : body.kind === "bytes" ? "Response" : "null";
  const request = `${head}: Promise<Answer<${type}>> {\n    return this.#rest.request<${type}>(${route}, ${given}, options);\n  }\n`;
  const wait = waitOf(protocol, operation);
  if (wait === undefined) return request;
  const { name, doc, ...ends } = wait;
  return `${request}
${docComment(doc, "  ")}  ${name}(${input}, options?: WaitOptions<${type}>): Promise<Answer<${type}>> {
    return this.#rest.wait<${type}>(${route}, ${given}, ${literal(ends)}, options);
  }\n`;
}

function methodDoc(operation: OperationModel): string {
  const { doc, permission, method: verb, path } = operation;
  return `${doc}\n\n${permission === null ? "" : `Requires ${permissionsText(operation)}. `}\`${verb} ${path}\`.`.trimStart();
}

/** Returns the properties of an endpoint that the transport needs, without those that do not apply. */
function routeOf(operation: OperationModel): object {
  const query = operation.parameters.filter((parameter) => parameter.in === "query").map(({ wireName }) => wireName);
  const headers = operation.parameters.filter((parameter) => parameter.in === "header").map(({ name, wireName }) => [name, wireName]);
  // A method returns the resource, and status 304 has none.
  const statuses = finalResponses(operation)
    .map(({ status }) => status)
    .filter((status) => status !== 304);
  return {
    method: operation.method,
    path: operation.path,
    body: responseBodyOf(operation).kind,
    ...(operation.takesFiles ? { takesFiles: true } : {}),
    ...(operation.takesBytes ? { takesBytes: operation.takesBytes } : {}),
    ...(isSlow(operation) ? { isSlow: true } : {}),
    ...(query.length === 0 ? {} : { query }),
    ...(headers.length === 0 ? {} : { headers: Object.fromEntries(headers) }),
    ...(statuses.join() === "200" ? {} : { statuses }),
  };
}

export function responseBodyOf(operation: OperationModel): Body {
  const contents = finalResponses(operation)
    .flatMap(({ content }) => Object.entries(content))
    .filter(([mediaType]) => operation.method !== "GET" || mediaType !== EVENT_STREAM);
  if (contents.length === 0) return { kind: "none" };
  const types = contents.flatMap(([, schema]) => (schema === null ? [] : [typeOf(schema)]));
  return types.length === 0 ? { kind: "bytes" } : { kind: "json", type: [...new Set(types)].join(" | ") };
}

/** Returns true for paged lists. */
export function isPage({ parameters }: OperationModel): boolean {
  return parameters.some(({ name }) => name === "cursor");
}

function pageOf(operation: OperationModel): string {
  const body = responseBodyOf(operation);
  if (body.kind !== "json") throw operationError(operation, "has a cursor, but does not return a page.");
  return body.type;
}

/** Returns the schema of the items of a page. */
function itemSchema({ $defs }: ProtocolModel, operation: OperationModel): JsonSchema {
  const items = $defs[pageOf(operation)]?.properties?.["items"]?.items;
  if (items === undefined) throw operationError(operation, "has a cursor, but does not return a named model with items.");
  return items;
}

function inputName(operation: OperationModel): string {
  return `${operationName(operation)}Params`;
}
