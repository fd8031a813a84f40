import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { exampleFolder, readExampleFiles } from "../../spec/example-loader.ts";
import { resolved, typeName } from "./schema.ts";

/** Valid values by type, each with all optional fields. */
export type Examples = ReadonlyMap<string, Record<string, unknown>>;

/** Returns the names of the types that clients send. */
export function sentTypes({ messages, methods, operations }: ProtocolModel): string[] {
  const bodies = operations.flatMap(({ body }) => (body?.$ref === undefined ? [] : [typeName(body.$ref)]));
  return [...new Set([...messages.map(({ model }) => model), ...methods.map(({ params }) => params), ...bodies])];
}

/** Reads the examples of the spec. @throws Error if one is missing */
export function readExamples(protocol: ProtocolModel): Examples {
  const types = readExampleFiles(exampleFolder(protocol.name));
  const entryOf = (type: string): [string, Record<string, unknown>] => {
    const example = types.get(type)?.["valid-full"];
    if (example === undefined) throw new Error(`There is no example valid-full in ${type}.json.`);
    return [type, example as Record<string, unknown>];
  };
  return new Map(sentTypes(protocol).map(entryOf));
}

/** Returns the required fields of the example of a body, or its first field if it requires none, so that a patch changes something. */
export function smallestBody(protocol: ProtocolModel, body: JsonSchema, examples: Examples): Record<string, unknown> {
  const { required = [] } = resolved(protocol, body);
  const fields = Object.entries(examples.get(typeName(body.$ref ?? "")) ?? {});
  return Object.fromEntries(required.length === 0 ? fields.slice(0, 1) : fields.filter(([name]) => required.includes(name)));
}
