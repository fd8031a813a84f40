import {
  type EnumMember,
  getTypeName,
  type Model,
  navigateProgram,
  type Program,
  type Type,
  walkPropertiesInherited,
} from "@typespec/compiler";
import { parameterLocation } from "../connections.ts";
import * as decorated from "../decorators.ts";
import { connectionParameters } from "../decorators.ts";
import { addDurableEvents } from "../durable-unions.ts";
import { reportDiagnostic } from "../lib.ts";
import { newestVersion } from "../newest-version.ts";
import type { NamesByProtocol } from "../protocol-of.ts";
import { checkRequirements } from "../requirements.ts";
import { propertyOf } from "../tags.ts";
import { checkAccess } from "./access.ts";
import { checkHandler, checkStatus } from "./completeness.ts";
import { checkEventType, checkMessageType } from "./message-types.ts";
import { checkExclusion, checkRaised, checkRpc, checkRpcCodes } from "./rpc.ts";

const DURABLE_FIELDS = ["sessionId", "seq", "ts"];

/** Checks rules that the type system cannot express: messages and events must be complete and consistent. */
export async function $onValidate(program: Program): Promise<void> {
  addDurableEvents(program);
  const exists = await newestVersion(program);
  const messageTypes: NamesByProtocol = new Map();
  const events: Model[] = [];
  const methodNames: NamesByProtocol = new Map();
  const requirementIds = new Map<string, string>();
  const protocolNames = new Set<string>();
  navigateProgram(program, {
    model(model) {
      if (decorated.messages.get(program, model)) {
        checkMessageType(program, model, messageTypes, exists);
        checkMessage(program, model);
      }
      if (decorated.events.get(program, model)) {
        checkEventType(program, model, events, exists);
        checkEvent(program, model);
      }
      checkRpc(program, model, methodNames);
      checkExclusion(program, model);
      checkRaised(program, model);
    },
    namespace(namespace) {
      const name = decorated.protocols.get(program, namespace)?.name;
      if (name !== undefined && protocolNames.has(name)) {
        reportDiagnostic(program, { code: "duplicate-protocol", format: { name }, target: namespace });
      }
      if (name !== undefined) {
        protocolNames.add(name);
        checkAccess(program, namespace);
      }
      checkRaised(program, namespace);
    },
    operation(operation) {
      checkRaised(program, operation);
      const property = decorated.sessionProperties.get(program, operation);
      if (property !== undefined && !operation.parameters.properties.has(property)) {
        reportDiagnostic(program, { code: "no-session-property", format: { name: operation.name, property }, target: operation });
      }
    },
    enum(type) {
      checkRequirements(program, type, requirementIds);
      checkRpcCodes(program, type);
      checkStatus(program, type);
      const numbered = decorated.limitEnums.get(program, type) || decorated.closeCodeEnums.get(program, type);
      for (const member of type.members.values()) {
        if (numbered && typeof member.value !== "number") {
          reportDiagnostic(program, { code: "no-number", format: { name: member.name }, target: member });
        }
        if (decorated.socketEnums.get(program, type) && !String(member.value).startsWith("/")) {
          reportDiagnostic(program, { code: "no-path", format: { name: member.name }, target: member });
        }
        if (decorated.accessTables.get(program, type) && decorated.neededPermissions.get(program, member) === undefined) {
          reportDiagnostic(program, { code: "no-needs", format: { name: member.name }, target: member });
        }
        checkConnection(program, member);
      }
    },
    union(union) {
      if (!decorated.durableUnions.get(program, union)) return;
      for (const { type: member } of union.variants.values()) {
        if (!decorated.durables.get(program, member)) {
          reportDiagnostic(program, { code: "not-durable", format: { name: getTypeName(member) }, target: union });
        }
      }
    },
  });
}

function checkMessage(program: Program, model: Model): void {
  const name = model.name;
  checkHandler(program, model);
  const caused = decorated.announcements.get(program, model) ?? [];
  for (const event of [...(decorated.replies.get(program, model) ?? []), ...caused.map((announcement) => announcement.event)]) {
    if (!decorated.events.get(program, event)) {
      reportDiagnostic(program, { code: "not-an-event", format: { name: event.name }, target: model });
    }
  }
  checkConditions(program, model);
  const property = decorated.sessionProperties.get(program, model);
  if (property === undefined) return;
  if (propertyOf(model, property) === undefined) {
    reportDiagnostic(program, { code: "no-session-property", format: { name, property }, target: model });
  }
  if (!decorated.requiredPermissions.get(program, model) && !decorated.conditionalPermissions.get(program, model)) {
    reportDiagnostic(program, { code: "no-permission", format: { name }, target: model });
  }
}

/** Checks that every value has a permission. Without one, everyone could use it. */
function checkConditions(program: Program, model: Model): void {
  const conditions = decorated.conditionalPermissions.get(program, model) ?? [];
  const property = conditions[0]?.property;
  if (property === undefined) return;
  const name = model.name;
  const values = literalsOf(propertyOf(model, property)?.type);
  for (const condition of conditions) {
    if (condition.property !== property || !values.includes(condition.value)) {
      const { property, value } = condition;
      reportDiagnostic(program, { code: "unknown-value", format: { name, property, value }, target: model });
    }
  }
  for (const value of values) {
    if (!conditions.some((condition) => condition.value === value)) {
      reportDiagnostic(program, { code: "uncovered-value", format: { name, property, value }, target: model });
    }
  }
}

/** Returns the values of a union of string literals; none for any other type. */
function literalsOf(type: Type | undefined): string[] {
  if (type?.kind === "String") return [type.value];
  if (type?.kind !== "Union") return [];
  const members = [...type.variants.values()].map((variant) => variant.type);
  return members.every((member) => member.kind === "String") ? members.map(({ value }) => value) : [];
}

function checkEvent(program: Program, model: Model): void {
  if (!decorated.durables.get(program, model)) return;
  for (const field of DURABLE_FIELDS) {
    if (propertyOf(model, field) === undefined) {
      reportDiagnostic(program, { code: "durable-fields", format: { name: model.name, field }, target: model });
    }
  }
}

/** Checks that the parameters of a connection have a place, and that those in the path are the ones of the socket's path. */
function checkConnection(program: Program, socket: EnumMember): void {
  const model = connectionParameters.get(program, socket);
  if (model === undefined) return;
  const inPath = new Set([...String(socket.value).matchAll(/\{([^}]+)\}/g)].map(([, name]) => name));
  for (const property of walkPropertiesInherited(model)) {
    const place = parameterLocation(program, property);
    if (place !== undefined && (place.in !== "path" || inPath.delete(place.wireName))) continue;
    reportDiagnostic(program, { code: "no-place", format: { socket: socket.name, parameter: property.name }, target: property });
  }
  for (const parameter of inPath) {
    reportDiagnostic(program, { code: "no-parameter", format: { socket: socket.name, parameter: parameter ?? "" }, target: socket });
  }
}
