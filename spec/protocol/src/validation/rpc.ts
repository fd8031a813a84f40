import type { Enum, Model, Namespace, Operation, Program } from "@typespec/compiler";
import * as decorated from "../decorators.ts";
import { reportDiagnostic } from "../lib.ts";
import { claimName, type NamesByProtocol, protocolOf } from "../protocol-of.ts";
import { propertyOf } from "../tags.ts";
import { checkMethod } from "./completeness.ts";

/** Checks that a method has all required decorators, and that no other method or notification has its name. */
export function checkRpc(program: Program, model: Model, names: NamesByProtocol): void {
  const method = decorated.rpcMethods.get(program, model);
  const name = method ?? decorated.rpcNotifications.get(program, model);
  if (name === undefined) return;
  for (const claimed of claimedNames(program, model, name, method === undefined ? "server" : "client")) {
    const other = claimName(program, names, claimed, model);
    if (other !== undefined) reportDiagnostic(program, { code: "duplicate-method", format: { method: name, other }, target: model });
  }
  if (method === undefined) return;
  if (decorated.rpcResults.get(program, model) === undefined) {
    reportDiagnostic(program, { code: "no-result", format: { name: model.name }, target: model });
  }
  checkMethod(program, model);
}

/** Returns the names that a method or notification takes: what only the other side sends can have the same name. */
function claimedNames(program: Program, model: Model, name: string, usual: string): string[] {
  const senders = decorated.senders.get(program, model) ?? [usual];
  return senders.map((sender) => (sender === usual ? name : `${name} ${sender}`));
}

/** Checks that error codes have JSON-RPC numbers if the protocol has methods. */
export function checkRpcCodes(program: Program, type: Enum): void {
  if (!decorated.errorCodeEnums.get(program, type)) return;
  const protocol = protocolOf(program, type);
  if (!(decorated.rpcMethods.keys(program) as Model[]).some((method) => protocolOf(program, method) === protocol)) return;
  for (const member of type.members.values()) {
    if (decorated.rpcCodes.get(program, member) !== undefined) continue;
    reportDiagnostic(program, { code: "no-rpc-code", format: { name: member.name }, target: member });
  }
}

/** Checks that `@raises` lists only error codes. */
export function checkRaised(program: Program, target: Namespace | Model | Operation): void {
  for (const code of decorated.raisedErrors.get(program, target) ?? []) {
    if (decorated.errorCodeEnums.get(program, code.enum)) continue;
    reportDiagnostic(program, { code: "not-an-error-code", format: { code: code.name }, target });
  }
}

/** Checks that exclusive properties exist and are optional. Otherwise the rule would forbid all values, or none. */
export function checkExclusion(program: Program, model: Model): void {
  for (const property of decorated.exclusions.get(program, model) ?? []) {
    if (propertyOf(model, property)?.optional) continue;
    reportDiagnostic(program, { code: "unknown-property", format: { name: model.name, property }, target: model });
  }
}
