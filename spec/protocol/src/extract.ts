import {
  type Enum,
  type EnumMember,
  getSourceLocation,
  isTemplateDeclaration,
  type Model,
  type Namespace,
  type Program,
  type Type,
} from "@typespec/compiler";
import { callsOf } from "./calls.ts";
import { socketParameters } from "./connections.ts";
import type { ProtocolOptions } from "./decorators.ts";
import * as decorated from "./decorators.ts";
import { wireName } from "./decorators.ts";
import { docOf } from "./docs.ts";
import { definitionName, SchemaWriter } from "./json-schema.ts";
import { eventModel, messageModel } from "./messages.ts";
import type { ProtocolModel, SocketModel, TableEntry } from "./model.ts";
import type { Existence } from "./newest-version.ts";
import { operationsOf } from "./operations.ts";
import { requirementsOf } from "./requirements.ts";

/** Extracts the model of a protocol from a compiled program, in source order. */
export function extractProtocol(
  program: Program,
  namespace: Namespace,
  options: decorated.ProtocolOptions,
  schemas: SchemaWriter,
): ProtocolModel {
  const models = inSourceOrder(program, modelsIn(namespace)).filter(schemas.exists);
  const enums = inSourceOrder(program, enumsIn(namespace)).filter(schemas.exists);
  const messages = models.filter((model) => decorated.messages.get(program, model)).map((model) => messageModel(program, schemas, model));
  const events = models.filter((model) => decorated.events.get(program, model)).map((model) => eventModel(program, schemas, model));
  const calls = callsOf(program, namespace, schemas, models);
  const operations = operationsOf(program, namespace, schemas);
  const published = decorated.publishedTypes.keys(program).filter((type) => isWithin(type, namespace));
  for (const type of published) schemas.schemaOf(type);
  const described = (member: EnumMember): TableEntry => ({ name: member.name, doc: docOf(program, member) });
  const membersOf = (marked: { get(program: Program, type: Enum): true | undefined }) =>
    enums.filter((type) => marked.get(program, type)).flatMap((type) => [...type.members.values()].filter(schemas.exists));
  const sockets = membersOf(decorated.socketEnums).map((member): SocketModel => {
    const parameters = socketParameters(program, schemas, member);
    return { ...described(member), path: wireName(member), ...(parameters ? { parameters } : {}) };
  });
  const { version = 1 } = options;
  return {
    name: options.name,
    version,
    supportedVersions: options.supportedVersions ?? [version],
    subprotocolPrefix: options.subprotocolPrefix ?? "",
    doc: docOf(program, namespace),
    messages,
    events,
    ...calls,
    sockets,
    errorCodes: membersOf(decorated.errorCodeEnums).map((member) => ({
      ...described(member),
      status: decorated.httpStatuses.get(program, member) ?? 500,
      rpcCode: decorated.rpcCodes.get(program, member) ?? null,
      retryable: decorated.retryables.get(program, member) ?? false,
      outcomeUnknown: decorated.unknownOutcomes.get(program, member) ?? false,
    })),
    closeCodes: membersOf(decorated.closeCodeEnums).map((member) => ({
      ...described(member),
      code: Number(member.value),
      reconnect: decorated.reconnects.get(program, member) ?? "never",
    })),
    permissions: membersOf(decorated.permissionEnums).map((member) => ({ ...described(member), value: wireName(member) })),
    roles: membersOf(decorated.roleEnums).map((member) => ({
      ...described(member),
      permissions: (decorated.roleGrants.get(program, member) ?? []).map(wireName),
    })),
    accessTables: enums
      .filter((type) => decorated.accessTables.get(program, type))
      .map((type) => ({
        name: type.name,
        doc: docOf(program, type),
        rows: [...type.members.values()].map((member) => ({
          ...described(member),
          name: wireName(member),
          permissions: (decorated.neededPermissions.get(program, member) ?? []).map(wireName),
        })),
      })),
    limits: membersOf(decorated.limitEnums).map((member) => ({
      ...described(member),
      value: Number(member.value),
      unit: decorated.units.get(program, member) ?? "count",
    })),
    stateMachines: enums
      .filter((type) => decorated.stateEnums.get(program, type))
      .map((type) => ({
        name: type.name,
        doc: docOf(program, type),
        states: [...type.members.values()].map((member) => ({
          ...described(member),
          name: wireName(member),
          live: decorated.liveStates.get(program, member) ?? false,
          moves: (decorated.stateMoves.get(program, member) ?? []).map(wireName),
        })),
      })),
    ...operations,
    requirements: enums.flatMap((type) => requirementsOf(program, type)),
    published: published.map((type) => definitionName(type) ?? "").sort(),
    $defs: Object.fromEntries([...schemas.definitions].sort(([left], [right]) => (left < right ? -1 : 1))),
  };
}

function modelsIn(namespace: Namespace): Model[] {
  return [
    ...[...namespace.models.values()].filter((model) => !isTemplateDeclaration(model)),
    ...[...namespace.namespaces.values()].flatMap(modelsIn),
  ];
}

function enumsIn(namespace: Namespace): Enum[] {
  return [...namespace.enums.values(), ...[...namespace.namespaces.values()].flatMap(enumsIn)];
}

/** Restores the source order, since the compiler lists types in the order of their first reference. */
function inSourceOrder<T extends Type>(program: Program, types: T[]): T[] {
  const files = new Map([...program.sourceFiles.keys()].map((path, index) => [path, index]));
  return types
    .map((type) => ({ type, ...getSourceLocation(type) }))
    .toSorted((left, right) => (files.get(left.file.path) ?? 0) - (files.get(right.file.path) ?? 0) || left.pos - right.pos)
    .map(({ type }) => type);
}

function isWithin(type: Type, namespace: Namespace): boolean {
  let container = "namespace" in type ? type.namespace : undefined;
  while (container !== undefined && container !== namespace) container = container.namespace;
  return container === namespace;
}

/**
 * Returns the model of a protocol. Types that clients send with other properties than the server get two definitions; which ones is
 * known only after the types have been converted.
 */
export function protocolModel(program: Program, namespace: Namespace, options: ProtocolOptions, exists: Existence): ProtocolModel {
  const twofold = new Set<Type>();
  for (;;) {
    const schemas = new SchemaWriter(program, { exists, twofold });
    const protocol = extractProtocol(program, namespace, options, schemas);
    if (schemas.missing.size === 0) {
      schemas.report();
      return protocol;
    }
    for (const type of schemas.missing) twofold.add(type);
  }
}
