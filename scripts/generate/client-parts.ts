import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { schemaReferences } from "../../spec/protocol/src/emit/schema-references.ts";

/*
 * Selects the parts of a protocol that a client needs.
 */

/** Returns a protocol as documents describe it: its operations include the custom ones, for which no handlers and clients are generated. */
export function documented({ customOperations = [], ...protocol }: ProtocolModel): ProtocolModel {
  return { ...protocol, operations: [...protocol.operations, ...customOperations] };
}

/** Returns the given types and all types that they reference. */
export function reachableDefinitions(protocol: ProtocolModel, roots: string[]): ProtocolModel["$defs"] {
  const reached = new Set(schemaReferences(protocol, roots));
  return Object.fromEntries(Object.entries(protocol.$defs).filter(([name]) => reached.has(name)));
}

/**
 * Selects limits by name.
 *
 * @throws Error if the spec lacks one of them
 */
export function selectLimits({ limits }: ProtocolModel, names: readonly string[]): ProtocolModel["limits"] {
  return names.map((name) => {
    const limit = limits.find((candidate) => candidate.name === name);
    if (limit === undefined) throw new Error(`The spec lacks the limit "${name}", which a client requires.`);
    return limit;
  });
}
