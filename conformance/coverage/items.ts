import type { OperationModel, ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";

/** Kinds of items, in the order of the table. */
export const KINDS = ["message", "event", "endpoint", "method", "notification", "ACP method", "error code", "close code", "limit"] as const;
export type Kind = (typeof KINDS)[number];

/** An item of the spec that a trace can exercise. */
export interface Item {
  /** Name of the protocol. */
  protocol: string;
  kind: Kind;
  /** Name in the table. It begins with the protocol if both protocols have items of this kind. */
  name: string;
  /** True if a trace must exercise it. */
  isNeeded: boolean;
}

const OPTIONAL: readonly Kind[] = ["limit", "close code"];
/** Items of the gateway whose tests are derived from the spec. Only their rules need traces. */
const WITH_DERIVED_TESTS: readonly Kind[] = ["message", "event", "endpoint"];

/** Access table that lists the methods of the Agent Client Protocol. */
const ACP_TABLE = "AcpMethod";

/** Returns a unique key of an item. */
export function itemKey({ protocol, kind, name }: Pick<Item, "protocol" | "kind" | "name">): string {
  return `${protocol}|${kind}|${name}`;
}

/** Lists all items that traces can exercise. */
export function specItems({ protocols }: ProtocolDocument): Item[] {
  // A protocol without requirements is not part of the suite.
  return protocols
    .filter(({ requirements }) => requirements.length > 0)
    .flatMap((protocol) => KINDS.flatMap((kind) => itemNames(protocol, kind).map((name) => itemOf(protocol, kind, name))));
}

/** Returns the methods of the Agent Client Protocol that a protocol supports. */
export function acpMethodsOf({ accessTables }: ProtocolModel): string[] {
  return accessTables.filter(({ name }) => name === ACP_TABLE).flatMap(({ rows }) => rows.map(({ name }) => name));
}

/** Returns the name of an endpoint in the table. */
export function endpointName({ method, path }: OperationModel): string {
  return `${method} ${path}`;
}

/** Adds the name of the protocol to kinds of items that both protocols have. */
export function nameIn(protocol: ProtocolModel, kind: Kind, name: string): string {
  return kind === "endpoint" || kind === "error code" || kind === "close code" || kind === "limit" ? `${protocol.name} ${name}` : name;
}

function itemOf(protocol: ProtocolModel, kind: Kind, name: string): Item {
  const isOptional = OPTIONAL.includes(kind) || (protocol.name === "gateway" && WITH_DERIVED_TESTS.includes(kind));
  return { protocol: protocol.name, kind, name: nameIn(protocol, kind, name), isNeeded: !isOptional };
}

function itemNames(protocol: ProtocolModel, kind: Kind): string[] {
  switch (kind) {
    case "message":
      return protocol.messages.map(({ type }) => type);
    case "event":
      return protocol.events.map(({ type }) => type);
    case "endpoint":
      return protocol.operations.map(endpointName);
    case "method":
      return protocol.methods.map(({ name }) => name);
    case "notification":
      return protocol.notifications.map(({ name }) => name);
    case "ACP method":
      return acpMethodsOf(protocol);
    case "error code":
      return protocol.errorCodes.map(({ name }) => name);
    case "close code":
      return protocol.closeCodes.map(({ code, name }) => `${code} ${name}`);
    case "limit":
      return protocol.limits.map(({ name }) => name);
  }
}
