import { createTypeSpecLibrary, paramMessage } from "@typespec/compiler";
import { OPTIONS_SCHEMA } from "./options.ts";

/** Diagnostics for outputs that cannot be written. */
export const OUTPUT_DIAGNOSTICS = {
  "unknown-socket": {
    severity: "error",
    messages: { default: paramMessage`Protocol "${"protocol"}" has no socket "${"socket"}", which the option "${"option"}" names.` },
  },
  "no-socket": {
    severity: "error",
    messages: {
      default: paramMessage`Protocol "${"protocol"}" has several sockets. Select one with the option "${"option"}".`,
    },
  },
  "unknown-event": {
    severity: "error",
    messages: { default: paramMessage`Protocol "${"protocol"}" has no event "${"event"}", which the option "error-event" names.` },
  },
  "unknown-type": {
    severity: "error",
    messages: {
      default: paramMessage`Protocol "${"protocol"}" has no type "${"type"}", which the option "error-data" names. Make it @published.`,
    },
  },
  "handler-clash": {
    severity: "error",
    messages: { default: paramMessage`"${"name"}" and "${"other"}" would both be handled by ${"handler"}. Rename one of them.` },
  },
  "no-file-name": {
    severity: "error",
    messages: { default: paramMessage`The output "${"output"}" cannot have files with the name of the protocol "${"protocol"}".` },
  },
  "no-identifier": {
    severity: "error",
    messages: { default: paramMessage`"${"name"}" cannot be the name of a type in TypeScript.` },
  },
} as const;

/** The library with its options, diagnostics, and the keys for the values stored by decorators. */
export const $lib = createTypeSpecLibrary({
  name: "@diminuendo/typespec-protocol",
  emitter: { options: OPTIONS_SCHEMA },
  diagnostics: {
    ...OUTPUT_DIAGNOSTICS,
    "duplicate-protocol": {
      severity: "error",
      messages: { default: paramMessage`Two protocols are both called "${"name"}". Their names are those of the generated files.` },
    },
    "no-type-literal": {
      severity: "error",
      messages: {
        default: paramMessage`"${"name"}" requires a property "${"property"}" with a string literal, which is its name on the wire.`,
      },
    },
    "duplicate-type": {
      severity: "error",
      messages: {
        default: paramMessage`"${"type"}" already names ${"other"}. Messages must have different names; events with the same name must differ in a literal or a required property.`,
      },
    },
    "no-handler": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" has no @handledBy. Assign it to a handler interface.` },
    },
    "no-permission": {
      severity: "error",
      messages: {
        default: paramMessage`"${"name"}" is @sessionScoped but has neither @permission nor @permissionWhen. Declare the required permission.`,
      },
    },
    "undeclared-access": {
      severity: "warning",
      messages: {
        default: paramMessage`"${"name"}" has no permission. Add @permission, or @publicAccess if every authenticated caller may use it.`,
        condition: paramMessage`"${"name"}" has no permission if the property of its @permissionWhen is absent. Add @permission, or give the property a default.`,
        level: paramMessage`"${"name"}" has no @access, so it requires no permission. Write @access(Access.none) if anyone may call it.`,
      },
    },
    "conflicting-access": {
      severity: "warning",
      messages: {
        default: paramMessage`"${"name"}" is restricted by a permission or to operators, but ${"marker"} opens it to everybody. Remove one of them.`,
      },
    },
    "uncovered-value": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" has no permission for ${"property"} "${"value"}". Every value requires one.` },
    },
    "unknown-value": {
      severity: "error",
      messages: {
        default: paramMessage`"${"name"}" has a permission for ${"property"} "${"value"}", but the property has no such value. All of a message's @permissionWhen name the same property, a union of string literals.`,
      },
    },
    "not-an-event": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" is not an @event, so it cannot be a reply or an announcement.` },
    },
    "durable-fields": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" is @durable but has no "${"field"}". Durable events require sessionId, seq and ts.` },
    },
    "not-durable": {
      severity: "error",
      messages: { default: paramMessage`The union contains ${"name"}, which is not a durable event.` },
    },
    "no-number": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" requires a number, for example ${"name"}: 42.` },
    },
    "no-status": {
      severity: "error",
      messages: { default: paramMessage`Error code "${"name"}" has no @httpStatus.` },
    },
    "duplicate-method": {
      severity: "error",
      messages: { default: paramMessage`"${"method"}" already names ${"other"}. Names of methods and notifications must be unique.` },
    },
    "no-result": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" is an @rpcMethod without @returns. Write @returns(null) if it returns nothing.` },
    },
    "no-access": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" is an @rpcMethod without @access. Write @access(Access.none) if anyone may call it.` },
    },
    "no-repetition": {
      severity: "error",
      messages: {
        default: paramMessage`"${"name"}" is an @rpcMethod without @repeatable. Declare when a call can be repeated after its response was lost.`,
      },
    },
    "no-rpc-code": {
      severity: "error",
      messages: { default: paramMessage`Error code "${"name"}" has no @rpcCode, which is required in a protocol with methods.` },
    },
    "no-sentence": {
      severity: "error",
      messages: { default: paramMessage`Requirement "${"name"}" has no doc comment. The doc comment is the text of the requirement.` },
    },
    "duplicate-requirement": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" is already a requirement of ${"other"}. Ids are permanent and must be unique.` },
    },
    "no-path": {
      severity: "error",
      messages: { default: paramMessage`Socket "${"name"}" requires a path, for example ${"name"}: "/path".` },
    },
    "no-place": {
      severity: "error",
      messages: {
        default: paramMessage`Parameter "${"parameter"}" of socket "${"socket"}" requires @query, @header, or @path and its name in the path of the socket.`,
      },
    },
    "no-parameter": {
      severity: "error",
      messages: {
        default: paramMessage`The path of socket "${"socket"}" contains {${"parameter"}}, but its @parameters have no @path property "${"parameter"}".`,
      },
    },
    "not-an-error-code": {
      severity: "error",
      messages: { default: paramMessage`"${"code"}" is not a member of an @errorCodes enum.` },
    },
    "no-needs": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" is in an @accessTable but has no @needs. Write @needs() if anyone may use it.` },
    },
    "unknown-property": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" excludes "${"property"}" in @notTogether, but has no such optional property.` },
    },
    "no-session-property": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" is @sessionScoped but has no property "${"property"}".` },
    },
    "unsupported-type": {
      severity: "error",
      messages: { default: paramMessage`JSON Schema cannot describe this: ${"kind"}.` },
    },
    "unsupported-value": {
      severity: "error",
      messages: { default: paramMessage`"${"name"}" has a value without a JSON form: ${"reason"}` },
    },
    "invalid-pattern": {
      severity: "error",
      messages: { default: paramMessage`"${"pattern"}" is not a valid regular expression in JavaScript.` },
    },
    "name-clash": {
      severity: "error",
      messages: { default: paramMessage`Two types of this protocol are both called "${"name"}".` },
    },
  },
  state: {
    requirements: { description: "enums of rules, and the profile that they belong to" },
    level: { description: "how much a rule binds" },
    protocol: { description: "options of a protocol namespace" },
    message: { description: "client messages" },
    event: { description: "server events" },
    durable: { description: "durable events" },
    handledBy: { description: "handler interface of a message" },
    reply: { description: "reply event of a message" },
    announces: { description: "further events of a message" },
    chapter: { description: "chapter of the reference" },
    beforeAuthentication: { description: "messages allowed before authentication" },
    sessionScoped: { description: "session property of a message or operation" },
    everyDurable: { description: "unions of all durable events" },
    typeProperty: { description: "properties that name messages" },
    published: { description: "types that nothing else refers to" },
    maxJsonBytes: { description: "largest JSON size of a property" },
    maxBytes: { description: "largest size of a text" },
    jsonText: { description: "properties that a server holds as JSON text" },
    notTogether: { description: "properties that exclude each other" },
    sockets: { description: "WebSocket enums" },
    rpcMethod: { description: "JSON-RPC methods by their parameters" },
    returns: { description: "result of a JSON-RPC method" },
    rpcNotification: { description: "JSON-RPC notifications by their parameters" },
    parameters: { description: "parameters of a connection" },
    via: { description: "sockets of a message or event" },
    sentBy: { description: "sides that send a call or notification" },
    positional: { description: "calls with positional parameters" },
    repeatable: { description: "when a call may be repeated" },
    access: { description: "access that a method or operation needs" },
    permissions: { description: "permission enums" },
    roles: { description: "role enums" },
    grants: { description: "permissions of a role" },
    permission: { description: "permissions of a message or operation" },
    permissionWhen: { description: "permissions that depend on a property" },
    publicAccess: { description: "messages and operations that require no permission" },
    stepUp: { description: "operations that require a recent sign-in" },
    forVisitors: { description: "messages and operations that visitors can use" },
    namesMembers: { description: "fields of bodies that name members" },
    forOperators: { description: "operations that only operators can call" },
    expensive: { description: "operations with a rate limit of their own" },
    countsAsRead: { description: "operations with the rate limit of reads" },
    ignoresUnknown: { description: "parts of requests in which unknown names are ignored" },
    fixedFields: { description: "fields that operations accept only with their current value" },
    customRoutes: { description: "interfaces whose operations the server routes by itself" },
    longRunning: { description: "operations that read long-running work" },
    tool: { description: "operations that are tools of MCP" },
    accessTable: { description: "enums that say what their members need" },
    needs: { description: "permissions that a member of an access table needs" },
    errorCodes: { description: "error code enums" },
    httpStatus: { description: "HTTP status of an error code" },
    rpcCode: { description: "JSON-RPC code of an error code" },
    outcomeUnknown: { description: "error codes that leave open whether the request took effect" },
    raises: { description: "errors of a method, an operation, or all of a namespace" },
    retryable: { description: "error codes after which a retry may help" },
    closeCodes: { description: "close code enums" },
    reconnect: { description: "when to reconnect after a close code" },
    limits: { description: "limit enums" },
    unit: { description: "unit of a limit" },
    states: { description: "state enums" },
    moves: { description: "allowed moves of a state" },
    live: { description: "states that do not survive a restart" },
  },
} as const);

export const { reportDiagnostic, stateKeys } = $lib;
