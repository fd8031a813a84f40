import { listOperationsIn, type Model, type Namespace, type Operation, type Program, type Type } from "@typespec/compiler";
import { getAuthenticationForOperation } from "@typespec/http";
import * as decorated from "../decorators.ts";
import { reportDiagnostic } from "../lib.ts";
import { protocolOf } from "../protocol-of.ts";
import { propertyOf } from "../tags.ts";

/*
 * A protocol can do without access rules. If it has any, each message, operation and method states who may call it, so that a forgotten
 * decorator does not open it to everybody. These diagnostics are warnings; `--warn-as-error` enforces them.
 */

/** Checks that everything that clients of a protocol can call states who may call it. */
export function checkAccess(program: Program, protocol: Namespace): void {
  const isOwn = (type: Type) => "namespace" in type && protocolOf(program, type as Model | Operation) === protocol;
  const marked = (...decorators: { keys(program: Program): Type[] }[]) => decorators.flatMap(({ keys }) => keys(program)).filter(isOwn);
  const operations = listOperationsIn(protocol).filter(isOwn);
  const hasLevels = marked(decorated.accessLevels).length > 0;
  if (marked(decorated.permissionEnums, decorated.requiredPermissions, decorated.conditionalPermissions).length > 0) {
    for (const message of marked(decorated.messages) as Model[]) checkMessage(program, message);
    for (const operation of operations) checkOperation(program, operation);
    for (const method of marked(decorated.rpcMethods) as Model[]) checkMethod(program, method, hasLevels);
  } else if (hasLevels) {
    for (const operation of operations) {
      const isOpen = isAnonymous(program, operation) || publicMarkerOf(program, operation) !== null;
      if (decorated.accessLevels.get(program, operation) === undefined && !isOpen) reportUndeclared(program, operation, "level");
    }
  }
}

function checkMessage(program: Program, message: Model): void {
  const condition = decorated.conditionalPermissions.get(program, message)?.[0];
  const hasPermission = decorated.requiredPermissions.get(program, message) !== undefined;
  const opening = decorated.unauthenticated.get(program, message) ? "@beforeAuthentication" : publicMarkerOf(program, message);
  if (!hasPermission && condition === undefined) {
    // `no-permission` reports those that refer to a session.
    if (opening === null && decorated.sessionProperties.get(program, message) === undefined) reportUndeclared(program, message, "default");
    return;
  }
  if (opening !== null) reportConflict(program, message, opening);
  const property = condition && propertyOf(message, condition.property);
  if (!hasPermission && property?.optional && property.defaultValue === undefined) reportUndeclared(program, message, "condition");
}

function checkOperation(program: Program, operation: Operation): void {
  const isRestricted = decorated.requiredPermissions.get(program, operation) ?? decorated.operatorsOnly.get(program, operation);
  const opening = isAnonymous(program, operation) ? "@useAuth(NoAuth)" : publicMarkerOf(program, operation);
  if (isRestricted && opening !== null) reportConflict(program, operation, opening);
  if (!isRestricted && opening === null) reportUndeclared(program, operation, "default");
}

/** @param hasLevels whether the protocol uses `@access`; `no-access` then reports methods without it */
function checkMethod(program: Program, method: Model, hasLevels: boolean): void {
  const isOfClients = decorated.senders.get(program, method)?.includes("client") ?? true;
  if (isOfClients && !hasLevels) reportUndeclared(program, method, "level");
}

function isAnonymous(program: Program, operation: Operation): boolean {
  const options = getAuthenticationForOperation(program, operation)?.options;
  return options?.every(({ schemes }) => schemes.every(({ type }) => type === "noAuth")) ?? false;
}

function publicMarkerOf(program: Program, target: Model | Operation): string | null {
  return decorated.publicAccesses.get(program, target) ? "@publicAccess" : null;
}

function reportUndeclared(program: Program, target: Model | Operation, messageId: "default" | "condition" | "level"): void {
  reportDiagnostic(program, { code: "undeclared-access", messageId, format: { name: qualifiedName(target) }, target });
}

function reportConflict(program: Program, target: Model | Operation, marker: string): void {
  reportDiagnostic(program, { code: "conflicting-access", format: { name: qualifiedName(target), marker }, target });
}

function qualifiedName(target: Model | Operation): string {
  return target.kind === "Operation" && target.interface !== undefined ? `${target.interface.name}.${target.name}` : target.name;
}
