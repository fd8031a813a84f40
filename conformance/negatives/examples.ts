import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved, typeName } from "./schema.ts";

/** Valid values by type, each with all optional fields. */
export type Examples = ReadonlyMap<string, Record<string, unknown>>;

const FOLDERS: Readonly<Record<string, string>> = { gateway: "", concordance: "concordance/" };

/** Returns the names of the types that clients send. */
export function sentTypes({ messages, methods, operations }: ProtocolModel): string[] {
  const bodies = operations.flatMap(({ body }) => (body?.$ref === undefined ? [] : [typeName(body.$ref)]));
  return [...new Set([...messages.map(({ model }) => model), ...methods.map(({ params }) => params), ...bodies])];
}

/** Reads the examples of the spec. @throws Error if one is missing */
export async function readExamples(protocol: ProtocolModel): Promise<Examples> {
  const read = async (type: string): Promise<[string, Record<string, unknown>]> => {
    const path = new URL(`../../spec/examples/${FOLDERS[protocol.name] ?? ""}${type}/valid-full.json`, import.meta.url);
    return [type, JSON.parse(await readFile(fileURLToPath(path), "utf8")) as Record<string, unknown>];
  };
  return new Map(await Promise.all(sentTypes(protocol).map(read)));
}

/** Returns the required fields of the example of a body, or its first field if it requires none, so that a patch changes something. */
export function smallestBody(protocol: ProtocolModel, body: JsonSchema, examples: Examples): Record<string, unknown> {
  const { required = [] } = resolved(protocol, body);
  const fields = Object.entries(examples.get(typeName(body.$ref ?? "")) ?? {});
  return Object.fromEntries(required.length === 0 ? fields.slice(0, 1) : fields.filter(([name]) => required.includes(name)));
}
