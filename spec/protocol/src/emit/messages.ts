import type { EventModel, MessageModel, ProtocolModel } from "../model.ts";
import { repliesOf, replySerializer } from "./replies.ts";
import { camelCase, docComment, importTypes, literal, pascalCase, propertyName, sourceCode } from "./source-code.ts";
import { storedName, storedTypes } from "./stored.ts";
import { permissionType } from "./tables.ts";
import { receivedType } from "./types.ts";
import { declareWords, importWords } from "./words.ts";

/** Terms for generated comments that a project can replace. */
export interface Wording {
  /** Name of the server. */
  readonly server: string;
}

const PLAIN: Wording = { server: "server" };

/** Returns the handler interfaces that messages are assigned to, in spec order. */
export function servicesOf(protocol: ProtocolModel): string[] {
  return [...new Set(protocol.messages.map(({ service }) => service))];
}

/** Returns the name of a message's type after validation. */
function receivedName(message: MessageModel): string {
  return `${message.model}Received`;
}

/**
 * Emits an interface per service with a function per message. Functions are properties, because TypeScript checks the parameters
 * of methods less strictly and would accept a handler for a narrower type.
 */
export function emitHandlers(protocol: ProtocolModel, { server }: Wording = PLAIN): string {
  const models = new Set<string>();
  const storedReplies = new Set<string>();
  const received = protocol.messages.map((message) => {
    models.add(message.model);
    return `/** \`${message.type}\` after validation, with defaults filled in. */
export type ${receivedName(message)} = ${receivedType(message.model, protocol.$defs[message.model] ?? {})};`;
  });
  const stored = storedTypes(protocol);
  const replyName = ({ model }: EventModel): string => {
    const isStored = stored.has(model);
    const name = isStored ? storedName(model) : model;
    (isStored ? storedReplies : models).add(name);
    return name;
  };
  const interfaces = servicesOf(protocol).map((service) => {
    const functions = protocol.messages
      .filter((message) => message.service === service)
      .map((message) => {
        const reply = replyType(repliesOf(protocol, message), replyName);
        return `${docComment(message.doc, "  ")}  readonly ${camelCase(message.type)}: (message: ${receivedName(message)}, call: Call) => Promise<${reply}>;\n`;
      });
    return `export interface ${pascalCase(service)}Handlers<Call> {\n${functions.join("\n")}}`;
  });
  const helpers = ["ReplyBody", "WithDefaults"].filter((helper) =>
    [...received, ...interfaces].some((code) => code.includes(`${helper}<`)),
  );
  return sourceCode(
    helpers.length > 0 ? `import type { ${helpers.join(", ")} } from "../runtime/handler-types.ts";` : "",
    importTypes(storedReplies, "./stored-types.ts"),
    importTypes(models, "./types.ts"),
    ...received,
    ...interfaces,
    `/** Handlers for all messages, implemented by the ${server}. \`Call\` is the context of a request. */
export interface Handlers<Call> {
${servicesOf(protocol)
  .map((service) => `  readonly ${camelCase(service)}: ${pascalCase(service)}Handlers<Call>;`)
  .join("\n")}
}`,
  );
}

/** Returns the type that a handler resolves with. The server adds `type` to a single reply; one of several contains it. */
function replyType(replies: readonly EventModel[], nameOf: (reply: EventModel) => string): string {
  const [reply, ...others] = replies;
  if (reply === undefined) return "void";
  if (others.length > 0) return replies.map(nameOf).join(" | ");
  const { typeProperty } = reply;
  return typeof typeProperty === "string" ? `ReplyBody<Omit<${nameOf(reply)}, ${literal(typeProperty)}>>` : `ReplyBody<${nameOf(reply)}>`;
}

/** Emits a row per message: validator, permission, handler and reply serializer. */
export function emitDispatch(protocol: ProtocolModel): string {
  const permission = permissionType(protocol);
  const replies = new Set<string>();
  const isAnswered = protocol.messages.every((message) => repliesOf(protocol, message).length > 0);
  const rows = protocol.messages.map((message) => {
    const answers = repliesOf(protocol, message);
    for (const { model } of answers) replies.add(model);
    const conditional = message.permissionWhen
      ? `{ property: ${literal(message.permissionWhen.property)}, byValue: ${literal(message.permissionWhen.byValue)} }`
      : "null";
    const further = message.furtherPermissions?.map(literal).join(", ");
    return `  ${propertyName(message.type)}: {
    type: ${literal(message.type)},
    validate: validators.${message.model},
    permission: ${literal(message.permission)},${further ? `\n    furtherPermissions: [${further}],` : ""}
    permissionWhen: ${conditional},
    isPublic: ${message.publicAccess === true || message.beforeAuthentication},
    sessionScoped: ${message.sessionProperty !== null},
    beforeAuthentication: ${message.beforeAuthentication},${message.forVisitors ? "\n    forVisitors: true," : ""}
    reply: ${literal(answers.length > 0 ? message.reply : null)},
    serializeReply: ${serializer(protocol, answers)},
    handle: (handlers, message, call) => handlers.${camelCase(message.service)}.${camelCase(message.type)}(message as handler.${receivedName(message)}, call),
  },`;
  });
  const serializers = [...replies].sort().map((reply) => `  serialize${reply},\n`);
  return sourceCode(
    `import type { ReplyFields } from "../runtime/handler-types.ts";
${rows.some((row) => row.includes("serializeOneOf(")) ? 'import { serializeOneOf } from "../runtime/replies.ts";' : ""}
import type { Validator } from "../runtime/validation.ts";
import type * as handler from "./handlers.ts";
${serializers.length > 0 ? `import {\n${serializers.join("")}} from "./serializers.ts";` : ""}
${importWords(permission)}
import * as validators from "./validators.js";`.replace(/\n{2,}/g, "\n"),
    ...declareWords(permission),
    `/** The \`type\` of a client message. */
export type MessageType =
${protocol.messages.map(({ type }) => `  | ${literal(type)}`).join("\n")};`,
    `/** Description of a message for the request pipeline. */
export interface MessageRow {
  readonly type: MessageType;
  /** Validates a message and fills in its defaults. */
  readonly validate: Validator;
  readonly permission: ${permission.name} | null;
  /** Permissions that the sender needs in addition. */
  readonly furtherPermissions?: readonly ${permission.name}[];
  /** Permissions by the value of a property, if they depend on one. */
  readonly permissionWhen: { readonly property: string; readonly byValue: Readonly<Record<string, ${permission.name}>> } | null;
  /** True if the spec states that the message requires no permission. */
  readonly isPublic: boolean;
  /** True if \`sessionId\` must belong to the caller's tenant. */
  readonly sessionScoped: boolean;
  readonly beforeAuthentication: boolean;
  /** True if visitors can send it. */
  readonly forVisitors?: true;
  /** The \`type\` of the reply${isAnswered ? "" : "; null if the message is not answered"}. */
  readonly reply: string${isAnswered ? "" : " | null"};
  readonly serializeReply: ${isAnswered ? "(reply: never) => string" : "((reply: never) => string) | null"};
  readonly handle: <Call>(handlers: handler.Handlers<Call>, message: object, call: Call) => Promise<ReplyFields${isAnswered ? "" : " | void"}>;
}`,
    `/** All messages by \`type\`. */
export const MESSAGES: Readonly<Record<MessageType, MessageRow>> = {
${rows.join("\n")}
};`,
  );
}

/** Returns the code of a function that serializes the reply to a message. */
function serializer(protocol: ProtocolModel, replies: readonly EventModel[]): string {
  const [reply, ...others] = replies;
  if (reply === undefined) return "null";
  return others.length === 0 ? `serialize${reply.model}` : replySerializer(protocol, replies);
}

/** Emits the unions of all messages and events, and the set of durable events. */
export function emitEvents(protocol: ProtocolModel, { server }: Wording = PLAIN): string {
  const models = [...new Set([...protocol.messages, ...protocol.events].map(({ model }) => model))].sort();
  const isTyped = protocol.events.every(({ typeProperty }) => typeProperty === undefined);
  const types = [...new Set(protocol.events.map(({ type }) => literal(type)))].join(" | ") || "never";
  const union = (entries: { model: string }[]) => entries.map(({ model }) => `\n  | ${model}`).join("") || " never";
  return sourceCode(
    `import type {\n${models.map((name) => `  ${name},\n`).join("")}} from "./types.ts";`,
    `/** Any message sent by a client. */\nexport type AnyClientMessage =${union(protocol.messages)};`,
    `/** Any event sent by the ${server}. */\nexport type AnyServerEvent =${union(protocol.events)};`,
    `/** The \`type\` of an event. */\nexport type EventType = ${isTyped ? 'AnyServerEvent["type"]' : types};`,
    `/** Durable events, which form the log of a session. */
export const DURABLE_EVENTS: ReadonlySet<EventType> = new Set<EventType>([
${protocol.events
  .filter(({ durable }) => durable)
  .map(({ type }) => `  ${literal(type)},`)
  .join("\n")}
]);`,
  );
}
