import type { ProtocolDocument, ProtocolModel, SocketModel } from "@diminuendo/typespec-protocol/model";
import { schemaReferences } from "../../spec/protocol/src/emit/schema-references.ts";

/*
 * Selects the parts of a protocol that a client or a document needs.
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

/** @throws Error if the spec lacks the protocol */
export function protocolNamed(document: ProtocolDocument, name: string): ProtocolModel {
  const protocol = document.protocols.find((candidate) => candidate.name === name);
  if (protocol === undefined) throw new Error(`The spec declares no protocol "${name}".`);
  return protocol;
}

/** @throws Error if the protocol lacks the socket */
export function socketOf(protocol: ProtocolModel, name: string): SocketModel {
  const socket = protocol.sockets.find((candidate) => candidate.name === name);
  if (socket === undefined) throw new Error(`The spec declares no socket "${name}" in the protocol "${protocol.name}".`);
  return socket;
}

/** Returns the types referenced in a schema. */
export function referencesOf(value: unknown): string[] {
  return [...JSON.stringify(value).matchAll(/"#\/\$defs\/(\w+)"/g)].map((match) => match[1] ?? "");
}

/** Returns the types of the messages, events, methods and notifications of a protocol. */
export function socketTypes({ messages, events, methods, notifications }: ProtocolModel): string[] {
  return [
    ...[...messages, ...events].map(({ model }) => model),
    ...methods.flatMap(({ params, result }) => [params, result]),
    ...notifications.map(({ params }) => params),
  ];
}
