import type { OperationModel, ParameterModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { exampleFolder, examplesNamed, readExampleFiles } from "../../spec/example-loader.ts";
import values from "../../spec/rest/example-values.json" with { type: "json" };
import { type Examples, sampleParameter, typeName } from "./examples.ts";

type Fields = Readonly<Record<string, unknown>>;

/** The request that all documents and languages show for an endpoint. */
export interface ExampleRequest {
  readonly parameters: readonly (ParameterModel & { readonly value: unknown })[];
  /** Null unless the endpoint takes fields. */
  readonly body: Fields | null;
  /** The body, if the endpoint takes files or bytes. */
  readonly file: { readonly name: string; readonly content: string };
  /** `program`; `browser` if it needs cookies; or `service` if another service defines and signs it, so that there is nothing to show. */
  readonly sender: string;
}

/** Values in place of derived ones, by endpoint or by resource. */
const VALUES: Readonly<Record<string, { parameters?: Fields; file?: ExampleRequest["file"]; sender?: string }>> = values;
const DEFAULT_FILE = { name: "notes.txt", content: "Hello" };

/**
 * Reads the examples that documents show. Servers reject most requests that have every field, so in `full` a request is its
 * `valid-request`. Without one, a method has its minimal parameters, and a body its required fields, or else its first.
 */
export function publishedExamples(protocol: ProtocolModel): { full: Examples; minimal: Examples } {
  const { operations, methods, $defs } = protocol;
  const types = readExampleFiles(exampleFolder(protocol.name));
  const full = examplesNamed(types, "valid-full");
  const minimal = examplesNamed(types, "valid-minimal");
  for (const type of operations.map(({ body }) => typeName(body)).filter((name) => full.has(name))) {
    const fields = Object.entries(full.get(type) as Fields);
    const required = fields.filter(([name]) => $defs[type]?.required?.includes(name));
    full.set(type, Object.fromEntries(required.length > 0 ? required : fields.slice(0, 1)));
  }
  for (const { params } of methods) full.set(params, minimal.get(params));
  return { full: new Map([...full, ...examplesNamed(types, "valid-request")]), minimal };
}

/** Returns the example request of an endpoint. @param full from `publishedExamples` */
export function exampleRequestOf(operation: OperationModel, protocol: ProtocolModel, full: Examples): ExampleRequest {
  const { resource, name, parameters, body } = operation;
  const { parameters: given = {}, file = DEFAULT_FILE, sender = "program" } = VALUES[`${resource}.${name}`] ?? VALUES[resource] ?? {};
  return {
    parameters: parameters
      .filter(({ required }) => required)
      .map((parameter) => ({ ...parameter, value: given[parameter.name] ?? sampleParameter(parameter, protocol, full) })),
    body: body === null ? null : ((full.get(typeName(body)) ?? {}) as Fields),
    file,
    sender,
  };
}

/** Returns the parameters of a request in one place, by their names on the wire. */
export function parametersIn({ parameters }: ExampleRequest, place: ParameterModel["in"]): Record<string, string> {
  return Object.fromEntries(parameters.filter((one) => one.in === place).map(({ wireName, value }) => [wireName, String(value)]));
}
