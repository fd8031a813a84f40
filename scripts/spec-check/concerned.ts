import type { ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { endpointName, type Item, itemKey, nameIn } from "../../conformance/coverage/items.ts";

/** An endpoint, message, event, method or notification. */
export interface Part extends Pick<Item, "protocol" | "kind" | "name"> {
  /** Name in the titles of tests. For an endpoint, it is that of the resource. */
  readonly title: string;
  /** Declaration, as JSON without comments. */
  readonly text: string;
}

/** Returns the parts of the spec that are new, have changed, or contain a changed type at any depth. */
export function concernedParts(before: ProtocolDocument, after: ProtocolDocument): Part[] {
  const previous = new Map(before.protocols.flatMap(partsOf).map((part) => [itemKey(part), part.text]));
  return after.protocols.flatMap((protocol) => {
    const types = changedTypes(before, protocol);
    return partsOf(protocol).filter((part) => part.text !== previous.get(itemKey(part)) || types.some((type) => mentions(part.text, type)));
  });
}

function partsOf(protocol: ProtocolModel): Part[] {
  const part = (kind: Part["kind"], name: string, declaration: object, title = name): Part => {
    return { protocol: protocol.name, kind, name: nameIn(protocol, kind, name), title, text: textOf(declaration) };
  };
  return [
    ...protocol.operations.map((one) => part("endpoint", endpointName(one), one, one.resource)),
    ...protocol.messages.map((one) => part("message", one.type, one)),
    ...protocol.events.map((one) => part("event", one.type, one)),
    ...protocol.methods.map((one) => part("method", one.name, one)),
    ...protocol.notifications.map((one) => part("notification", one.name, one)),
  ];
}

/** Returns the types of a protocol that differ from an earlier spec, and those that contain them. */
export function changedTypes({ protocols }: ProtocolDocument, after: ProtocolModel): string[] {
  const before = protocols.find(({ name }) => name === after.name)?.$defs ?? {};
  // The unions of all events pass a new one on with generated code alone, so it does not concern their endpoints.
  const newEvents = after.events.filter(({ model }) => !(model in before)).map(({ model }) => `#/$defs/${model}`);
  const texts = Object.entries(after.$defs).map(([name, schema]) => {
    const options = schema.anyOf?.filter(({ $ref = "" }) => !newEvents.includes($ref));
    return { name, text: textOf({ ...schema, anyOf: options }) };
  });
  const changed = new Set(texts.filter(({ name, text }) => text !== textOf(before[name] ?? null)).map(({ name }) => name));
  // The loop also visits the types that it adds.
  for (const type of changed) for (const { name, text } of texts) if (mentions(text, type)) changed.add(name);
  return [...changed];
}

/** Returns a declaration as JSON, without its comments. */
function textOf(declaration: object | null): string {
  return JSON.stringify(declaration, (key, value) =>
    typeof value === "string" && /^(doc|description|summary)$/.test(key) ? undefined : value,
  );
}

/** Schemas refer to a type by `$ref`, messages and methods by its name. */
function mentions(text: string, type: string): boolean {
  return text.includes(`/$defs/${type}"`) || text.includes(`:"${type}"`);
}
