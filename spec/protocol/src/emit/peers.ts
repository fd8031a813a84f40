import type { MethodModel, NotificationModel, ProtocolModel } from "../model.ts";
import { positionsOf } from "./methods.ts";
import { docComment, pascalCase, propertyName, sourceCode } from "./source-code.ts";

/** A side of a JSON-RPC connection: what it handles, and what it sends. */
interface Side {
  name: "server" | "client";
  other: "server" | "client";
  /** Methods that it implements. */
  methods: readonly MethodModel[];
  /** Notifications that it receives. */
  notifications: readonly NotificationModel[];
  /** Prefix of the modules with its methods. */
  prefix: string;
}

/** Emits both sides of the JSON-RPC connection, which can call each other and send notifications. */
export function emitPeers(protocol: ProtocolModel): string {
  const { clientMethods = [], clientNotifications = [] } = protocol;
  const server: Side = { name: "server", other: "client", methods: protocol.methods, notifications: clientNotifications, prefix: "" };
  const client: Side = {
    name: "client",
    other: "server",
    methods: clientMethods,
    notifications: protocol.notifications,
    prefix: "client-",
  };
  const sides = [server, client];
  const hasNotifications = sides.some(({ notifications }) => notifications.length > 0);
  return sourceCode(
    [
      'import * as peer from "../runtime/rpc-peer.ts";',
      ...sides.filter(({ methods }) => methods.length > 0).flatMap(importsOf),
      hasNotifications ? 'import * as validators from "./notification-validators.js";' : "",
      'import * as serializers from "./serializers.ts";',
      'import type * as types from "./types.ts";',
    ]
      .filter((line) => line !== "")
      .join("\n"),
    ...sides.flatMap((side) => received(protocol, side)),
    ...[
      [server, client],
      [client, server],
    ].map(([side, other]) => creator(side as Side, other as Side)),
  );
}

function importsOf({ name, prefix }: Side): string[] {
  return [
    `import type { StreamMethods as ${pascalCase(name)}Methods } from "./${prefix}method-handlers.ts";`,
    `import { methodNamed as ${name}Method } from "./${prefix}methods.ts";`,
  ];
}

/** Emits types and tables of what a side receives. */
function received(protocol: ProtocolModel, side: Side): string[] {
  const { name, other, methods, notifications } = side;
  const Name = pascalCase(name);
  const calls = methods.map(
    (method) =>
      `${docComment(method.doc, "  ")}  ${propertyName(method.name)}: { params: types.${method.params}; result: types.${method.result} };\n`,
  );
  const notificationLines = notifications.map(
    ({ name: key, doc, params }) => `${docComment(doc, "  ")}  ${propertyName(key)}: types.${params};\n`,
  );
  const outgoing = [...methods, ...notifications].map(
    (call) =>
      `  ${propertyName(call.name)}: { positions: ${positionsOf(protocol, call)}, serialize: serializers.serialize${call.params} },\n`,
  );
  const rows = notifications.map(
    (call) => `  ${propertyName(call.name)}: { validate: validators.${call.params}, positions: ${positionsOf(protocol, call)} },\n`,
  );
  return [
    `/** Methods of the ${name} with their parameters and results. */\nexport interface ${Name}Calls {\n${calls.join("")}}`,
    `/** Notifications that the ${name} receives, with their parameters. */\nexport interface ${Name}Notifications {\n${notificationLines.join("")}}`,
    `/** Calls and notifications that the ${other} sends. */\nconst TO_${name.toUpperCase()}: Readonly<Record<string, peer.Outgoing>> = {\n${outgoing.join("")}};`,
    notifications.length === 0
      ? ""
      : `const ${name.toUpperCase()}_NOTIFICATIONS: Readonly<Record<string, peer.NotificationRow>> = {\n${rows.join("")}};`,
  ];
}

/** Emits the function that creates a side, with the interface of its handlers. */
function creator(side: Side, { name: other }: Side): string {
  const { name, methods, notifications } = side;
  const [Name, Other] = [pascalCase(name), pascalCase(other)];
  const handler = `{ readonly [Name in keyof ${Name}Notifications]${name === "client" ? "?" : ""}: (params: ${Name}Notifications[Name], call: Call) => unknown }`;
  const fields = [
    methods.length > 0 ? `  readonly methods: ${Name}Methods<Call>;\n` : "",
    notifications.length > 0 ? `  readonly notifications: ${handler};\n` : "",
  ];
  const lookups = [
    methods.length > 0 ? `peer.incomingMethod(${name}Method(name), (row, params) => row.handle(handlers.methods, params, call))` : "",
    notifications.length > 0 ? `peer.incomingNotification(${name.toUpperCase()}_NOTIFICATIONS, name, handlers.notifications, call)` : "",
  ].filter((lookup) => lookup !== "");
  const parameters = lookups.length > 0 ? `handlers: ${Name}Handlers<Call>, call: Call, ` : "";
  return `${
    lookups.length > 0
      ? `/** Handlers of a ${name}. \`Call\` is the context of a connection. */\nexport interface ${Name}Handlers<Call> {\n${fields.join("")}}\n\n`
      : ""
  }/** The ${name}'s side of a connection. */
export type ${Name}Peer = peer.RpcPeer<${Other}Calls, ${Other}Notifications>;

/** Creates the ${name}'s side of a connection. Pass it the frames of the ${other}. */
export function create${Name}Peer${lookups.length > 0 ? "<Call>" : ""}(${parameters}options: peer.PeerOptions): ${Name}Peer {
  const incoming = ${lookups.length > 0 ? `(name: string) => ${lookups.join(" ?? ")}` : "() => undefined"};
  return new peer.RpcPeer({ incoming, outgoing: TO_${other.toUpperCase()} }, options);
}`;
}
