import type { OperationModel, ParameterModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { selectLimits } from "../../client-parts.ts";
import { operationDoc } from "../needed-permissions.ts";
import { EVENT_STREAM, finalResponses, isSlow, operationName } from "../operations.ts";
import { isPage, responseBodyOf } from "../rest-client.ts";
import { type Wait, waitOf } from "../waits.ts";
import { elementOf, type Field, type ObjectType, type Type, TypeTable } from "./types.ts";

/* The part of the Go and Java SDKs that is the same in both: which methods and types exist. */

/** A method of a service. An operation has one, and further ones for the items of all its pages, for its stream and for its wait. */
export interface Method {
  readonly operation: OperationModel;
  readonly name: string;
  readonly doc: string;
  /** Parameters of the path, in its order. */
  readonly path: readonly Field[];
  /** The other parameters. */
  readonly params: ObjectType | null;
  readonly body: Type | null;
  readonly result: { readonly kind: "none" | "bytes" } | { readonly kind: "json" | "items" | "events"; readonly type: Type };
  /** Statuses of success. */
  readonly statuses: readonly number[];
  /** `keyed` takes an `Idempotency-Key`. So do `slow`, which responds with its progress, and `job`, which outlasts the gateway. */
  readonly mode: "plain" | "keyed" | "slow" | "job";
  /** Present if the method repeats its read until the work has ended. */
  readonly wait?: Wait;
}

export interface SdkModel {
  readonly types: TypeTable;
  readonly services: ReadonlyMap<string, readonly Method[]>;
  /** Names of the types that requests contain. */
  readonly inputs: ReadonlySet<string>;
  readonly retryableCodes: readonly string[];
  readonly heartbeatMs: number;
}

/** The arguments of a sample call. */
export interface SampleInput {
  /** Values by the `name` of the parameter. */
  readonly parameters: Readonly<Record<string, unknown>>;
  readonly body: unknown;
  /** The body, if the operation takes files or bytes. */
  readonly file: { readonly name: string; readonly content: string };
  /** Whether to follow the operation's stream instead of reading its pages. */
  readonly streams?: boolean;
}

/** Headers that are options of every call. */
const OPTIONS = ["idempotency-key", "if-match", "if-none-match", "prefer"];

const models = new WeakMap<ProtocolModel, SdkModel>();

export function sdkModel(protocol: ProtocolModel): SdkModel {
  const model = models.get(protocol) ?? buildModel(protocol);
  models.set(protocol, model);
  return model;
}

/** Returns the method that the sample of an operation calls. */
export function sampleMethod({ services }: SdkModel, { resource, name }: OperationModel, { streams }: SampleInput): Method {
  const method = services
    .get(resource)
    ?.findLast((one) => one.operation.name === name && !one.wait && (streams || one.result.kind !== "events"));
  if (method === undefined) throw new Error(`The SDKs have no method for ${resource}.${name}.`);
  return method;
}

function buildModel(protocol: ProtocolModel): SdkModel {
  const types = new TypeTable(protocol.$defs);
  for (const name of ["ProblemDetails", "RequestProgress"]) types.named(name);
  const methods = protocol.operations.flatMap((operation) => methodsOf(operation, types, waitOf(protocol, operation)));
  const inputs = new Set(methods.flatMap(({ params }) => params?.name ?? []));
  const visit = (type: Type | { readonly name: string }) => {
    if (!("name" in type) || inputs.has(type.name)) return;
    inputs.add(type.name);
    for (const field of types.objects.get(type.name)?.fields ?? []) visit(elementOf(field.type));
    for (const variant of types.unions.get(type.name)?.variants ?? []) visit(variant);
  };
  for (const { body } of methods) if (body !== null) visit(elementOf(body));
  return {
    types,
    inputs,
    services: Map.groupBy(methods, ({ operation }) => operation.resource),
    retryableCodes: protocol.errorCodes.filter(({ retryable }) => retryable).map(({ name }) => name),
    heartbeatMs: Number(selectLimits(protocol, ["heartbeatInterval"])[0]?.value),
  };
}

function methodsOf(operation: OperationModel, types: TypeTable, wait: Wait | undefined): Method[] {
  const { name, parameters, path } = operation;
  const owner = operationName(operation);
  const endpoint = `\`${operation.method} ${path}\``;
  const fieldOf = (parameter: ParameterModel): Field => ({
    ...types.fieldOf(owner, parameter.name, parameter.schema, parameter.required),
    parameter,
  });
  const paramsOf = (suffix: string, without: readonly string[]) => {
    const fields = parameters.filter((one) => one.in !== "path" && ![...OPTIONS, ...without].includes(one.wireName)).map(fieldOf);
    if (fields.length === 0) return null;
    const params = { name: owner + suffix, doc: `Parameters of ${endpoint}.`, fields };
    types.claim(params.name, { title: endpoint });
    types.objects.set(params.name, params);
    return params;
  };
  const takes = (header: string) => parameters.some(({ wireName }) => wireName === header);
  // A method returns the resource, and status 304 has none.
  const responses = finalResponses(operation).filter(({ status }) => status !== 304);
  const schemas = responses.flatMap(({ content }) => Object.values(content).filter((schema) => schema !== null));
  const anyOf = [...new Map(schemas.map((schema) => [JSON.stringify(schema), schema])).values()];
  const { kind } = responseBodyOf(operation);
  const method: Method = {
    operation,
    name,
    doc: operationDoc(operation),
    path: parameters
      .filter((one) => one.in === "path")
      .sort((one, other) => path.indexOf(`{${one.wireName}}`) - path.indexOf(`{${other.wireName}}`))
      .map(fieldOf),
    params: paramsOf("Params", ["last-event-id"]),
    body: operation.body && types.typeOf(operation.body, `${owner}Body`),
    result: kind === "json" ? { kind, type: types.typeOf({ anyOf }, `${owner}Result`) } : { kind },
    statuses: responses.map(({ status }) => status),
    mode: isSlow(operation) ? "slow" : takes("prefer") ? "job" : takes("idempotency-key") ? "keyed" : "plain",
  };
  const methods = [method, ...(wait ? [{ ...method, name: wait.name, doc: wait.doc, wait }] : [])];
  const page = "type" in method.result && "name" in method.result.type ? types.objects.get(method.result.type.name) : undefined;
  const items = page?.fields.find((field) => field.name === "items")?.type;
  if (isPage(operation) && items?.kind === "list") {
    const doc = `Iterates over the items of all pages of ${endpoint}, and loads the pages on demand.`;
    methods.push({ ...method, name: `${name}All`, doc, result: { kind: "items", type: items.item } });
  }
  // Callers decode the events of exports, and of responses to POST, themselves.
  for (const { events } of responses) if (events !== undefined) types.typeOf(events, `${owner}Event`);
  const events = responses.find(({ content }) => EVENT_STREAM in content)?.events;
  if (operation.method === "GET" && events !== undefined) {
    methods.push({
      ...method,
      name: `${name}Stream`,
      doc: `Follows the server-sent events of ${endpoint}. After a lost connection, it reconnects and resumes.`,
      params: paramsOf("StreamParams", ["limit", "cursor"]),
      result: { kind: "events", type: types.typeOf(events, `${owner}Event`) },
    });
  }
  return methods;
}
