import type { MessageModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { camelCase, docComment, importTypes, literal, propertyName } from "../../../spec/protocol/src/emit/source-code.ts";
import { SpecError } from "../spec-error.ts";
import { messageDoc } from "./needed-permissions.ts";
import { sourceFile } from "./source-file.ts";

/** Emits a map of all events by `type`. */
export function emitEventMap(protocol: ProtocolModel): string {
  const row = ({ type, model }: { type: string; model: string }) => `  ${propertyName(type)}: ${model};`;
  return sourceFile(
    "spec/gateway/*-events.tsp",
    importTypes(
      protocol.events.map(({ model }) => model),
      "./types.ts",
    ),
    `/** All events of the gateway by \`type\`. */\nexport interface EventMap {\n${protocol.events.map(row).join("\n")}\n}`,
    "/** The `type` of an event. */\nexport type EventType = keyof EventMap;",
    "/** Any event sent by the gateway. */\nexport type ServerEvent = EventMap[EventType];",
    `/** Durable events, which form the log of a session, by \`type\`. */
export type DurableEventMap = Pick<
  EventMap,
${protocol.events
  .filter(({ durable }) => durable)
  .map(({ type }) => `  | ${literal(type)}`)
  .join("\n")}
>;`,
  );
}

/** Emits a map of all messages with their replies, and the messages that are safe to repeat. */
export function emitCalls(protocol: ProtocolModel): string {
  const rows = protocol.messages.map(
    (message) => `  ${propertyName(message.type)}: { message: ${message.model}; reply: ${replyOf(protocol, message)} };`,
  );
  const reads = protocol.messages.flatMap((message) => {
    const condition = readCondition(message);
    return condition === null ? [] : [`  ${propertyName(message.type)}: ${literal(condition)},`];
  });
  return sourceFile(
    "spec/gateway/client-messages.tsp",
    importTypes(
      protocol.messages.flatMap((message) => [message.model, replyOf(protocol, message)]),
      "./types.ts",
    ),
    `/** All client messages by \`type\`, with their replies. */\nexport interface Calls {\n${rows.join("\n")}\n}`,
    "/** The `type` of a message. */\nexport type MessageType = keyof Calls;",
    `/** Fields of a message, without \`type\` and \`ref\`. */
export type Fields<Type extends MessageType> = Omit<Calls[Type]["message"], "type" | "ref">;`,
    `/** Reply to a message. */\nexport type ReplyTo<Type extends MessageType> = Calls[Type]["reply"];`,
    `/**
 * Messages without side effects, which can be sent again if their reply was lost. If that depends on a property,
 * lists its name and the values for which it holds.
 */
export const READS: { readonly [type: string]: true | { readonly property: string; readonly values: readonly unknown[] } } = {
${reads.join("\n")}
};`,
    emitKeyedMessages(protocol),
  );
}

/** Returns the types of the messages that take an `idempotencyKey`. */
export function keyedMessages({ messages, $defs }: ProtocolModel): string[] {
  return messages.filter(({ model }) => $defs[model]?.properties?.["idempotencyKey"] !== undefined).map(({ type }) => type);
}

export function emitKeyedMessages(protocol: ProtocolModel): string {
  return `/** Messages that take an \`idempotencyKey\`, with which they can be sent again. */
export const KEYED_MESSAGES: readonly string[] = ${literal(keyedMessages(protocol))};`;
}

/** Emits a method for each message. */
export function emitClientMethods(protocol: ProtocolModel): string {
  const methods = protocol.messages.map((message) => {
    const { required = [] } = protocol.$defs[message.model] ?? {};
    const fallback = required.every((name) => name === "type") ? " = {}" : "";
    const type = literal(message.type);
    return `${docComment(messageDoc(message), "  ")}  ${camelCase(message.type)}(fields: Fields<${type}>${fallback}): Promise<ReplyTo<${type}>> {
    return this.request(${type}, fields);
  }\n`;
  });
  return sourceFile(
    "spec/gateway/client-messages.tsp",
    'import type { Fields, MessageType, ReplyTo } from "./calls.ts";',
    `/** Methods for all client messages. */
export abstract class GatewayMethods {
  /** Sends a message and resolves with its reply. */
  abstract request<Type extends MessageType>(type: Type, fields: Fields<Type>): Promise<ReplyTo<Type>>;

${methods.join("\n")}}`,
  );
}

/**
 * Returns the condition under which a message has no side effects: always, or for some values of a property. Returns null if it
 * always has some.
 */
export function readCondition(message: MessageModel): true | { property: string; values: string[] } | null {
  const { permission, permissionWhen, beforeAuthentication, announces } = message;
  if (beforeAuthentication) return null;
  if (permissionWhen) {
    const values = Object.entries(permissionWhen.byValue)
      .filter(([, name]) => isRead(name))
      .map(([value]) => value);
    return { property: permissionWhen.property, values };
  }
  return announces.length === 0 && (permission === null || isRead(permission)) ? true : null;
}

function isRead(permission: string): boolean {
  return permission.endsWith(":read");
}

/** Returns the name of the model of the reply to a message. */
export function replyOf(protocol: ProtocolModel, message: MessageModel): string {
  const event = protocol.events.find(({ type }) => type === message.reply);
  if (event === undefined) throw new SpecError(message.model, `The reply ${message.reply} of ${message.type} is not an event.`);
  return event.model;
}
