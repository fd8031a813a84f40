import type { EnumMember, Model, Namespace, Operation, Program } from "@typespec/compiler";
import { raisedErrors } from "./decorators.ts";

/** Returns the codes that a method or operation can fail with, including those of the whole protocol, in the order of their table. */
export function raisedErrorCodes(program: Program, protocol: Namespace, target: Model | Operation): string[] {
  const raised = new Set([...(raisedErrors.get(program, protocol) ?? []), ...(raisedErrors.get(program, target) ?? [])]);
  return errorCodeTables(raised).flatMap((members) => members.filter((member) => raised.has(member)).map(({ name }) => name));
}

function errorCodeTables(members: Set<EnumMember>): EnumMember[][] {
  const tables = new Set([...members].map((member) => member.enum));
  return [...tables].map((table) => [...table.members.values()]);
}
