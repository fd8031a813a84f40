import type { EventModel, MessageModel, Named, ProtocolModel, SocketModel } from "../model.ts";
import { mapValues } from "../schema-parts.ts";
import { cell, channelObject } from "./asyncapi-channel.ts";
import { asyncApiSchema } from "./asyncapi-schema.ts";
import type { DocumentHead, Examples } from "./document.ts";
import { repliesOf } from "./replies.ts";
import { directReferences, schemaReferences } from "./schema-references.ts";
import { camelCase, pascalCase } from "./source-code.ts";

/** Authentication scheme, in the format that OpenAPI and AsyncAPI share. */
export interface SecurityScheme {
  type: string;
  scheme?: string;
  in?: string;
  name?: string;
  description?: string;
  /** OAuth 2.0 flows by type. */
  flows?: Record<string, object>;
  openIdConnectUrl?: string;
}

/** Content of the document that the protocol model does not have. */
export interface AsyncApiOptions {
  /** Socket that transports the messages for which the spec lists none. */
  socket?: SocketModel | undefined;
  head: DocumentHead;
  /** Examples of messages and events. */
  examples?: Examples;
  /** `type` of the event that reports a failed message. */
  errorEvent?: string | undefined;
  /** Property that a reply and its message have in common. */
  correlation?: string | undefined;
  /** Schemes by name. Messages with `@beforeAuthentication` require none. */
  securitySchemes?: Readonly<Record<string, SecurityScheme>>;
}

/**
 * Returns the messages and events of a protocol as an AsyncAPI document from the server's perspective: it receives messages and
 * sends events.
 */
export function asyncApi(protocol: ProtocolModel, options: AsyncApiOptions): object {
  const { head, securitySchemes = {} } = options;
  const spoken: Named[] = [...protocol.messages, ...protocol.events];
  const channels = new Channels(protocol, options.socket);
  return {
    asyncapi: "3.1.0",
    info: {
      title: head.info.title,
      version: head.info.version,
      "x-protocol-version": protocol.version,
      description: protocol.doc,
      ...(head.info.contact ? { contact: head.info.contact } : {}),
      ...(head.info.license ? { license: { name: head.info.license.name } } : {}),
      tags: [...new Set(spoken.map(({ chapter }) => chapter))].filter((chapter) => chapter !== "").map((name) => ({ name })),
    },
    defaultContentType: "application/json",
    servers: servers(head),
    channels: Object.fromEntries(
      channels.used.map((socket) => [
        socket.name,
        channelObject(
          protocol,
          socket,
          spoken.filter((entry) => channels.of(entry).includes(socket)),
        ),
      ]),
    ),
    operations: {
      ...operations("receive", protocol.messages, channels, (message, socket) => received(protocol, message, socket, channels, options)),
      ...operations("send", protocol.events, channels, (event, socket) => sent(protocol, event, socket)),
    },
    components: {
      messages: Object.fromEntries(spoken.map((entry) => [entry.model, messageObject(protocol, entry, options)])),
      schemas: schemas(protocol, spoken, channels.used),
      ...(Object.keys(securitySchemes).length > 0 ? { securitySchemes: mapValues(securitySchemes, security) } : {}),
    },
    ...tables(protocol),
  };
}

function servers({ servers }: DocumentHead): object {
  return Object.fromEntries(
    servers.map(({ url, description, variables }, index) => {
      // Not parsed as a URL, because that would encode the braces of variables.
      const [, scheme = "http", host = "localhost", path = ""] = /^(?:(\w+):\/\/([^/?#]+))?([^?#]*)/.exec(url) ?? [];
      const isSecure = scheme === "https" || scheme === "wss";
      const pathname = path.replace(/\/$/, "");
      return [
        index === 0 ? "server" : `server${index + 1}`,
        {
          host: host.replace(isSecure ? /:443$/ : /:80$/, ""),
          protocol: isSecure ? "wss" : "ws",
          ...(pathname === "" ? {} : { pathname }),
          ...(description === undefined ? {} : { description }),
          ...(variables === undefined ? {} : { variables }),
        },
      ];
    }),
  );
}

/** Sockets of the messages and events. */
class Channels {
  readonly #protocol: ProtocolModel;
  readonly #usual: SocketModel | undefined;

  constructor(protocol: ProtocolModel, usual: SocketModel | undefined) {
    this.#protocol = protocol;
    this.#usual = usual;
  }

  of({ sockets }: Named): SocketModel[] {
    if (sockets === undefined) return this.#usual === undefined ? [] : [this.#usual];
    return this.#protocol.sockets.filter(({ name }) => sockets.includes(name));
  }

  get used(): SocketModel[] {
    return [...new Set([...this.#protocol.messages, ...this.#protocol.events].flatMap((entry) => this.of(entry)))];
  }
}

/** Returns an operation for each message and each of its sockets. */
function operations<Entry extends Named>(
  action: string,
  entries: readonly Entry[],
  channels: Channels,
  write: (entry: Entry, socket: SocketModel) => object,
): Record<string, object> {
  const names = operationNames(entries);
  const taken = new Set(names);
  return Object.fromEntries(
    entries.flatMap((entry, position) => {
      const name = names[position] ?? "";
      return channels.of(entry).map((socket, index) => {
        const own = index === 0 ? name : claimed(`${name}Over${pascalCase(socket.name)}`, taken);
        return [`${action}${own}`, write(entry, socket)];
      });
    }),
  );
}

function received(
  protocol: ProtocolModel,
  message: MessageModel,
  socket: SocketModel,
  channels: Channels,
  { errorEvent, securitySchemes = {} }: AsyncApiOptions,
): object {
  const schemes = Object.keys(securitySchemes);
  return {
    action: "receive",
    ...operation(socket, message),
    ...(message.beforeAuthentication || schemes.length === 0
      ? {}
      : { security: schemes.map((name) => ({ $ref: `#/components/securitySchemes/${name}` })) }),
    ...reply(protocol, message, socket, channels, errorEvent),
    ...needs(message),
    ...(message.announces.length > 0 ? { "x-announces": message.announces } : {}),
  };
}

/** Returns a name for each entry: its type, or where several have the same one, that of its model. */
function operationNames(entries: readonly Named[]): string[] {
  const types = entries.map(({ type }) => pascalCase(type));
  const isShared = (type: string) => types.indexOf(type) !== types.lastIndexOf(type);
  const taken = new Set(types.filter((type) => !isShared(type)));
  return entries.map(({ model }, position) => {
    const type = types[position] ?? "";
    return isShared(type) ? claimed(model, taken) : type;
  });
}

/** Returns a name that is not taken yet, and takes it. */
function claimed(name: string, taken: Set<string>): string {
  const free = taken.has(name) ? claimed(`${name}_`, taken) : name;
  taken.add(free);
  return free;
}

/** Returns the possible replies to a message. All have to use the same channel: that of the message if possible. */
function reply(protocol: ProtocolModel, message: MessageModel, socket: SocketModel, channels: Channels, errorEvent?: string): object {
  const successes = repliesOf(protocol, message);
  const failures = protocol.events.filter((event) => event.type === errorEvent && !successes.includes(event));
  const answers = [...successes, ...failures];
  const [first] = answers;
  if (first === undefined) return {};
  const sockets = channels.of(first);
  const over = sockets.includes(socket) ? socket : (sockets[0] ?? socket);
  return {
    reply: {
      channel: { $ref: `#/channels/${over.name}` },
      messages: answers.filter((answer) => channels.of(answer).includes(over)).map(({ model }) => referenceTo(over, model)),
    },
  };
}

/** Returns the required permissions. */
function needs({ permission, furtherPermissions, permissionWhen }: MessageModel): object {
  const further = furtherPermissions && { "x-further-permissions": furtherPermissions };
  if (permissionWhen !== null) return { "x-permission-when": permissionWhen, ...further };
  return permission === null ? {} : { "x-permission": permission, ...further };
}

function sent(protocol: ProtocolModel, event: EventModel, socket: SocketModel): object {
  const answered = protocol.messages.filter((message) => repliesOf(protocol, message).includes(event)).map(({ type }) => type);
  return {
    action: "send",
    ...operation(socket, event),
    "x-durable": event.durable,
    ...(answered.length > 0 ? { "x-answers": answered } : {}),
  };
}

function operation(socket: SocketModel, { type, doc, chapter, model }: Named): object {
  return {
    channel: { $ref: `#/channels/${socket.name}` },
    title: type,
    summary: firstSentence(doc),
    description: doc,
    tags: tagsOf(chapter),
    messages: [referenceTo(socket, model)],
  };
}

function referenceTo(socket: SocketModel, model: string): object {
  return { $ref: `#/channels/${socket.name}/messages/${model}` };
}

function messageObject(protocol: ProtocolModel, { type, model, doc, chapter }: Named, options: AsyncApiOptions): object {
  const { correlation, errorEvent, examples } = options;
  const correlated = correlation !== undefined && correlation in (protocol.$defs[model]?.properties ?? {});
  return {
    name: type,
    title: type,
    summary: firstSentence(doc),
    description: type === errorEvent ? [doc, errorCodes(protocol)].filter((part) => part !== "").join("\n\n") : doc,
    tags: tagsOf(chapter),
    ...(correlated ? { correlationId: { location: `$message.payload#/${correlation}` } } : {}),
    payload: { $ref: `#/components/schemas/${model}` },
    ...(examples?.has(model) ? { examples: [{ name: camelCase(type), payload: examples.get(model) }] } : {}),
  };
}

function errorCodes({ errorCodes }: ProtocolModel): string {
  if (errorCodes.length === 0) return "";
  const rows = errorCodes.map(({ name, doc, retryable }) => `| \`${name}\` | ${cell(doc)} | ${retryable ? "yes" : "no"} |`);
  return ["| code | meaning | retryable |", "| --- | --- | --- |", ...rows].join("\n");
}

/** Returns the types of messages, and of the connection parameters that have a schema. */
function schemas(protocol: ProtocolModel, spoken: readonly Named[], sockets: readonly SocketModel[]): object {
  const parameters = sockets.flatMap((socket) => socket.parameters ?? []).filter((parameter) => parameter.in !== "path");
  const names = schemaReferences(protocol, [
    ...spoken.map(({ model }) => model),
    ...parameters.flatMap(({ schema }) => directReferences(schema)),
  ]);
  return Object.fromEntries(names.map((name) => [name, asyncApiSchema(protocol.$defs[name] ?? {})]));
}

/** AsyncAPI requires the names of HTTP authentication schemes in lower case. */
function security(scheme: SecurityScheme): SecurityScheme {
  return scheme.scheme === undefined ? scheme : { ...scheme, scheme: scheme.scheme.toLowerCase() };
}

/** Returns tables that AsyncAPI has no standard field for. */
function tables({ errorCodes, closeCodes, limits, permissions, roles }: ProtocolModel): object {
  return {
    "x-error-codes": errorCodes.map(({ name, doc, retryable, outcomeUnknown }) => ({ name, description: doc, retryable, outcomeUnknown })),
    "x-close-codes": closeCodes.map(({ name, doc, code, reconnect }) => ({ name, description: doc, code, reconnect })),
    "x-limits": limits.map(({ name, doc, value, unit }) => ({ name, description: doc, value, unit })),
    "x-permissions": permissions.map(({ value, doc }) => ({ name: value, description: doc })),
    "x-roles": roles.map(({ name, permissions: granted }) => ({ name, permissions: granted })),
  };
}

function tagsOf(chapter: string): object[] {
  return chapter === "" ? [] : [{ name: chapter }];
}

function firstSentence(doc: string): string {
  return (/^[\s\S]*?[.!?](?=\s|$)/.exec(doc)?.[0] ?? doc).replace(/\s+/g, " ");
}
