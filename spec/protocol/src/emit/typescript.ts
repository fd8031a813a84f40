import type { ProtocolModel } from "../model.ts";
import { connectionSchemas, emitConnections } from "./connections.ts";
import { emitFrames } from "./frames.ts";
import { emitDispatch, emitEvents, emitHandlers } from "./messages.ts";
import { emitMethodCalls, emitMethodHandlers, emitMethods, emitNotifications } from "./methods.ts";
import { emitPeers } from "./peers.ts";
import { emitSerializers } from "./serializers.ts";
import { storedTypes } from "./stored.ts";
import { emitStoredTypes } from "./stored-types.ts";
import {
  emitAccessTables,
  emitCloseCodes,
  emitErrorCodes,
  emitLimits,
  emitPermissions,
  emitScalars,
  emitSockets,
  emitStateMachines,
  emitVersions,
  scalarRules,
} from "./tables.ts";
import { emitTypes } from "./types.ts";
import { emitValidators, emitValidatorTypes, schemasOf } from "./validators.ts";

/** Returns the modules for servers and clients of a protocol by file name. Omits files that would be empty. */
export function typescriptFiles(protocol: ProtocolModel): Map<string, string> {
  const { messages, events, methods, notifications, published, clientMethods = [], clientNotifications = [] } = protocol;
  /** The protocol from the client's side: methods that it implements, and notifications that it sends. */
  const ofClient: ProtocolModel = { ...protocol, methods: clientMethods, notifications: clientNotifications };
  const files = new Map<string, string>([
    ["types.ts", emitTypes(protocol)],
    ["versions.ts", emitVersions(protocol)],
  ]);
  const add = (name: string, wanted: boolean, write: () => string) => {
    if (wanted) files.set(name, write());
  };
  const has = (list: readonly unknown[]) => list.length > 0;
  const calls = [...methods, ...clientMethods];
  const allNotifications = [...notifications, ...clientNotifications];
  const written = [
    ...events.map(({ model }) => model),
    ...clientMethods.map(({ result }) => result),
    ...[...calls, ...allNotifications].map(({ params }) => params),
  ];
  add("stored-types.ts", storedTypes(protocol).size > 0, () => emitStoredTypes(protocol));
  add("serializers.ts", has(events) || has(calls) || has(allNotifications), () => emitSerializers(protocol, written));
  add("events.ts", has(messages) || has(events), () => emitEvents(protocol));
  add("handlers.ts", has(messages), () => emitHandlers(protocol));
  add("messages.ts", has(messages), () => emitDispatch(protocol));
  add("frames.ts", has(messages) || has(events), () => emitFrames(protocol));
  add("method-handlers.ts", has(methods), () => emitMethodHandlers(protocol));
  add("methods.ts", has(methods), () => emitMethods(protocol));
  add("method-calls.ts", has(methods), () => emitMethodCalls(protocol));
  add("notifications.ts", has(notifications), () => emitNotifications(protocol));
  add("client-method-handlers.ts", has(clientMethods), () => emitMethodHandlers(ofClient, "client"));
  add("client-methods.ts", has(clientMethods), () => emitMethods(ofClient, "client-"));
  add("peers.ts", has(calls) || has(allNotifications), () => emitPeers(protocol));
  addValidators("validators", [...messages.map(({ model }) => model), ...published]);
  addValidators(
    "method-validators",
    methods.map(({ params }) => params),
  );
  addValidators(
    "client-method-validators",
    clientMethods.map(({ params }) => params),
  );
  addValidators(
    "notification-validators",
    allNotifications.map(({ params }) => params),
  );
  addValidators(
    "event-validators",
    events.map(({ model }) => model),
  );
  add("error-codes.ts", has(protocol.errorCodes), () => emitErrorCodes(protocol, { rpc: has(methods) }));
  add("close-codes.ts", has(protocol.closeCodes), () => emitCloseCodes(protocol));
  add("limits.ts", has(protocol.limits), () => emitLimits(protocol));
  add("permissions.ts", has(protocol.roles), () => emitPermissions(protocol));
  add("access-tables.ts", has(protocol.accessTables), () => emitAccessTables(protocol));
  add("sockets.ts", has(protocol.sockets), () => emitSockets(protocol));
  if (protocol.sockets.some(({ parameters }) => parameters !== undefined)) {
    const schemas = connectionSchemas(protocol);
    files.set("connections.ts", emitConnections(protocol));
    files.set("connection-validators.js", emitValidators(protocol, schemas, { coerce: true, discriminate: true, unicode: true }));
    files.set("connection-validators.d.ts", emitValidatorTypes(schemas));
  }
  add("state-machines.ts", has(protocol.stateMachines), () => emitStateMachines(protocol));
  add("scalars.ts", has(scalarRules(protocol)), () => emitScalars(protocol));
  return files;

  function addValidators(name: string, types: string[]): void {
    const schemas = schemasOf(protocol, types);
    add(`${name}.js`, has(types), () => emitValidators(protocol, schemas, { discriminate: true, unicode: true }));
    add(`${name}.d.ts`, has(types), () => emitValidatorTypes(schemas));
  }
}
