import type { Namespace, Program } from "@typespec/compiler";
import { partsOf } from "../emit/methods.ts";
import { RUNTIME } from "../emit/serializers.ts";
import { camelCase, lowerFirst, pascalCase } from "../emit/source-code.ts";
import { storedName, storedTypes } from "../emit/stored.ts";
import { reportDiagnostic } from "../lib.ts";
import type { ProtocolModel } from "../model.ts";

/** Names reserved by TypeScript, or for generated code. */
export const RESERVED_NAMES: ReadonlySet<string> = new Set([
  ...["await", "break", "case", "catch", "class", "const", "continue", "debugger", "default", "delete", "do", "else", "enum", "export"],
  ...["extends", "false", "finally", "for", "function", "if", "implements", "import", "in", "instanceof", "interface", "let", "new"],
  ...["package", "private", "protected", "public", "return", "static", "super", "switch", "this", "throw", "true", "try", "typeof"],
  ...["var", "while", "with", "yield", "as", "asserts", "bigint", "infer", "keyof", "object", "readonly", "symbol", "unique"],
  ...["Array", "Exclude", "Omit", "Promise", "Readonly", "ReadonlyMap", "ReadonlySet", "Record", "Set"],
  ...["LogBody", "ReplyBody", "ReplyFields", "Untyped", "Validator", "WithDefaults"],
  ...[
    "AnyClientMessage",
    "AnyServerEvent",
    "Call",
    "EventType",
    "Handlers",
    "MessageRow",
    "MessageType",
    "MethodName",
    "MethodRow",
    "StreamMethods",
  ],
  ...["any", "boolean", "never", "null", "number", "string", "undefined", "unknown", "void"],
]);

/** Names in the modules `method-calls` and `peers`. They are reserved only for types that these modules import. */
const CALL_NAMES = new Set([
  ...["METHOD_SAFETY", "ParamsOf", "ResultOf", "Safety", "StreamCalls", "StreamMethod", "StreamNotifications"],
  ...["Client", "Server"].flatMap((side) => ["Calls", "Handlers", "Methods", "Notifications", "Peer"].map((part) => side + part)),
  ...["CLIENT_NOTIFICATIONS", "SERVER_NOTIFICATIONS", "TO_CLIENT", "TO_SERVER"],
  ...["clientMethod", "createClientPeer", "createServerPeer", "peer", "serializers", "serverMethod", "validators"],
]);

/** Checks requirements specific to TypeScript: valid type names, and a separate handler for each message and method. */
export function checkNames(program: Program, target: Namespace, protocol: ProtocolModel): boolean {
  const taken = new Set([...RESERVED_NAMES, ...declaredNames(protocol)]);
  const wrong = Object.keys(protocol.$defs).filter((name) => !/^[A-Za-z_$][\w$]*$/.test(name) || taken.has(name));
  for (const name of wrong) reportDiagnostic(program, { code: "no-identifier", format: { name }, target });
  return reportNameClashes(program, target, protocol) === 0 && wrong.length === 0;
}

/** Returns the names that generated modules declare beside the types that they import. */
function declaredNames(protocol: ProtocolModel): string[] {
  const { $defs, messages, events, clientMethods = [], clientNotifications = [] } = protocol;
  const methods = [...protocol.methods, ...clientMethods];
  const notifications = [...protocol.notifications, ...clientNotifications];
  const types = Object.keys($defs);
  const spoken = [...messages, ...events].map(({ model }) => model);
  const called = [...methods.flatMap(({ params, result }) => [params, result]), ...notifications.map(({ params }) => params)];
  const parts = methods.map(partsOf);
  return [
    ...[...storedTypes(protocol)].map(storedName),
    ...types.flatMap((name) => [`serialize${name}`, `frame${name}`]),
    ...RUNTIME,
    ...(spoken.includes("DURABLE_EVENTS") ? ["DURABLE_EVENTS"] : []),
    ...messages.flatMap(({ model, service }) => [`${model}Received`, `${pascalCase(service)}Handlers`]),
    ...parts.flatMap(({ service, method }) => [`${service}Methods`, `${service}${pascalCase(method)}Received`]),
    ...called.filter((name) => CALL_NAMES.has(name)),
  ];
}

/** Reports messages, methods and handler interfaces with the same name in the generated code. Returns their number. */
function reportNameClashes(program: Program, target: Namespace, { messages, methods, clientMethods = [] }: ProtocolModel): number {
  const callable = [
    ...methods.map((method) => ({ method, kind: "method" })),
    ...clientMethods.map((method) => ({ method, kind: "client" })),
  ];
  const services = [...new Set(messages.map(({ service }) => service))];
  const handled = [
    ...services.map((name) => ({ name, handler: `${pascalCase(name)}Handlers`, kind: "service" })),
    ...messages.map(({ type, service }) => ({ name: type, handler: `${camelCase(service)}.${camelCase(type)}`, kind: "message" })),
    ...callable.map(({ method, kind }) => {
      const parts = partsOf(method);
      return { name: method.name, handler: `${lowerFirst(parts.service)}.${parts.method}`, kind };
    }),
  ];
  const claimed = new Map<string, string>();
  let count = 0;
  for (const { name, handler, kind } of handled) {
    const other = claimed.get(`${kind} ${handler}`);
    claimed.set(`${kind} ${handler}`, name);
    if (other === undefined) continue;
    reportDiagnostic(program, { code: "handler-clash", format: { name, other, handler }, target });
    count++;
  }
  return count;
}
