import type { Enum, Model, Namespace, Operation, Program, Union } from "@typespec/compiler";
import { protocols } from "./decorators.ts";

/** Names in use by protocol. Two protocols of a program may use the same names. */
export type NamesByProtocol = Map<Namespace | undefined, Map<string, string>>;

/** Returns the protocol that a type belongs to. */
export function protocolOf(program: Program, type: Model | Union | Enum | Operation): Namespace | undefined {
  let namespace = (type.kind === "Operation" ? type.interface?.namespace : undefined) ?? type.namespace;
  while (namespace !== undefined && protocols.get(program, namespace) === undefined) namespace = namespace.namespace;
  return namespace;
}

/** Reserves a name for a model. Returns the model of the same protocol that already has the name, if any. */
export function claimName(program: Program, names: NamesByProtocol, name: string, model: Model): string | undefined {
  const protocol = protocolOf(program, model);
  const taken = names.get(protocol) ?? new Map<string, string>();
  names.set(protocol, taken);
  const other = taken.get(name);
  taken.set(name, model.name);
  return other;
}
