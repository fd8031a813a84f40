import type { Enum, EnumMember, Model, Namespace, Program } from "@typespec/compiler";
import * as decorated from "../decorators.ts";
import { reportDiagnostic } from "../lib.ts";
import { protocolOf } from "../protocol-of.ts";

/*
 * A protocol can do without handler groups, access levels, repetition rules and HTTP statuses. Where it declares one, all have to,
 * so that none is forgotten.
 */

/** Checks that a message has a handler group if others have. */
export function checkHandler(program: Program, message: Model): void {
  if (decorated.handlers.get(program, message) !== undefined || !isUsedBeside(program, decorated.handlers, message)) return;
  reportDiagnostic(program, { code: "no-handler", format: { name: message.name }, target: message });
}

/** Checks that a method has an access level and a repetition rule if others have. */
export function checkMethod(program: Program, method: Model): void {
  const format = { name: method.name };
  if (decorated.accessLevels.get(program, method) === undefined && isUsedBeside(program, decorated.accessLevels, method)) {
    reportDiagnostic(program, { code: "no-access", format, target: method });
  }
  if (decorated.repetitions.get(program, method) === undefined && isUsedBeside(program, decorated.repetitions, method)) {
    reportDiagnostic(program, { code: "no-repetition", format, target: method });
  }
}

/** Checks that error codes have an HTTP status if others have, or if the protocol has HTTP operations. */
export function checkStatus(program: Program, type: Enum): void {
  if (!decorated.errorCodeEnums.get(program, type)) return;
  const protocol = protocolOf(program, type);
  const withStatus = (decorated.httpStatuses.keys(program) as EnumMember[]).some((member) => protocolOf(program, member.enum) === protocol);
  if (!withStatus && !(protocol && hasOperations(protocol))) return;
  for (const member of type.members.values()) {
    if (decorated.httpStatuses.get(program, member) !== undefined) continue;
    reportDiagnostic(program, { code: "no-status", format: { name: member.name }, target: member });
  }
}

/** Returns true if another type of the same protocol has a decorator. */
function isUsedBeside(program: Program, decorator: typeof decorated.handlers, type: Model): boolean {
  const protocol = protocolOf(program, type);
  return decorator.keys(program).some((other) => other.kind === "Model" && protocolOf(program, other) === protocol);
}

function hasOperations(namespace: Namespace): boolean {
  const interfaces = [...namespace.interfaces.values()];
  return (
    namespace.operations.size > 0 ||
    interfaces.some(({ operations }) => operations.size > 0) ||
    [...namespace.namespaces.values()].some(hasOperations)
  );
}
