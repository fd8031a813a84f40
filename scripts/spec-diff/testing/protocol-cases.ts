import { type Case, code, inChat, limit, message, method, one, set } from "./edits.ts";

/** Edits of the protocol as a whole, its messages, methods and tables. */
export const PROTOCOL_CASES: Case[] = [
  // The protocol as a whole.
  {
    name: "version raised",
    edit: inChat((chat) => chat.version++),
    told: [["version-raised", "version", false]],
    undo: [["version-lowered", "version", true]],
  },
  {
    name: "a version dropped",
    edit: inChat((chat) => chat.supportedVersions.shift()),
    told: [["version-dropped", "supportedVersions", true]],
    undo: [["version-supported", "supportedVersions", false]],
  },
  {
    name: "another subprotocol",
    edit: inChat((chat) => (chat.subprotocolPrefix = "talk.v")),
    told: [["subprotocol-changed", "subprotocolPrefix", true]],
  },
  {
    name: "a protocol gone",
    edit: ({ document }) => document.protocols.pop(),
    told: [["protocol-removed", "chat", true]],
    undo: [["protocol-added", "chat", false]],
  },
  // Messages and events.
  {
    name: "a message gone",
    edit: inChat((chat) => chat.messages.pop()),
    told: [["message-removed", "say", true]],
    undo: [["message-added", "say", false]],
  },
  { name: "another reply", edit: set(message, { reply: "typing" }), told: [["reply-changed", "say", true]] },
  {
    name: "no reply",
    edit: set(message, { reply: "", replies: [] }),
    told: [["reply-changed", "say", true]],
    undo: [["reply-changed", "say", true]],
  },
  {
    name: "one of two replies",
    edit: set(message, { replies: ["Said", "Typing"] }),
    told: [["reply-changed", "say", true]],
    undo: [["reply-changed", "say", false]],
  },
  {
    name: "a name elsewhere",
    edit: set(message, { typeProperty: "method" }),
    told: [["naming-changed", "say", true]],
    undo: [["naming-changed", "say", true]],
  },
  {
    name: "no announcement",
    edit: set(message, { announces: [] }),
    told: [["announcement-removed", "say", true]],
    undo: [["announcement-added", "say", false]],
  },
  {
    name: "no permission needed",
    edit: set(message, { permission: null }),
    told: [["permission-dropped", "say", false]],
    undo: [["permission-required", "say", true]],
  },
  { name: "another permission", edit: set(message, { permission: "room:admin" }), told: [["permission-changed", "say", true]] },
  {
    name: "another permission for a value",
    edit: set(message, { permissionWhen: { property: "mood", byValue: { loud: "room:admin" } } }),
    told: [["permission-changed", "say mood=loud", true]],
  },
  {
    name: "a permission for a value less",
    edit: set(message, { permissionWhen: null }),
    told: [["permission-dropped", "say mood=loud", false]],
    undo: [["permission-required", "say mood=loud", true]],
  },
  {
    name: "no session checked",
    edit: set(message, { sessionProperty: null }),
    told: [["session-check-changed", "say", false]],
    undo: [["session-check-changed", "say", true]],
  },
  {
    name: "authentication needed",
    edit: set(message, { beforeAuthentication: false }),
    told: [["authentication-changed", "say", true]],
    undo: [["authentication-changed", "say", false]],
  },
  {
    name: "an event gone",
    edit: inChat((chat) => chat.events.splice(1, 1)),
    told: [["event-removed", "typing", true]],
    undo: [["event-added", "typing", false]],
  },
  {
    name: "an event out of the log",
    edit: inChat(({ events }) => Object.assign(events[0] ?? {}, { durable: false })),
    told: [["durability-changed", "said", true]],
    undo: [["durability-changed", "said", true]],
  },
  // Methods and notifications.
  {
    name: "a method gone",
    edit: inChat((chat) => chat.methods.pop()),
    told: [["method-removed", "room/get", true]],
    undo: [["method-added", "room/get", false]],
  },
  {
    name: "another key needed",
    edit: set(method, { access: "write" }),
    told: [["access-changed", "room/get", true]],
    undo: [["access-changed", "room/get", false]],
  },
  { name: "no key needed", edit: set(method, { access: "none" }), told: [["access-changed", "room/get", false]] },
  {
    name: "a call not to be sent again",
    edit: set(method, { repeatable: "blind" }),
    told: [["repeatable-changed", "room/get", true]],
    undo: [["repeatable-changed", "room/get", false]],
  },
  {
    name: "a call does not end with a code",
    edit: set(method, { errors: [] }),
    told: [["error-not-raised", "room/get", false]],
    undo: [["error-raised", "room/get", false]],
  },
  {
    name: "a notification gone",
    edit: inChat((chat) => chat.notifications.pop()),
    told: [["notification-removed", "room/update", true]],
    undo: [["notification-added", "room/update", false]],
  },
  {
    name: "parameters by position",
    edit: set(method, { positional: true }),
    told: [["positions-changed", "room/get params", true]],
    undo: [["positions-changed", "room/get params", true]],
  },
  {
    name: "a further parameter at the end",
    edit: (after) => {
      Object.assign(method(after), { positional: true });
      Object.assign(after.chat.$defs["Ask"]?.properties ?? {}, { since: { type: "integer" } });
    },
    told: [
      ["positions-changed", "room/get params", true],
      ["field-added", "Ask/since", false],
    ],
  },
  {
    name: "a method less that the server calls",
    edit: inChat((chat) => chat.clientMethods?.pop()),
    told: [["client-method-removed", "host/ask", false]],
    undo: [["client-method-added", "host/ask", true]],
  },
  {
    name: "a notification less that clients send",
    edit: inChat((chat) => chat.clientNotifications?.pop()),
    told: [["client-notification-removed", "host/ready", true]],
    undo: [["client-notification-added", "host/ready", false]],
  },
  // Tables.
  {
    name: "a socket gone",
    edit: inChat((chat) => chat.sockets.pop()),
    told: [["socket-removed", "ws", true]],
    undo: [["socket-added", "ws", false]],
  },
  {
    name: "no parameter of connections",
    edit: inChat(({ sockets }) => one(sockets).parameters?.pop()),
    told: [["socket-parameter-removed", "ws query token", true]],
    undo: [["socket-parameter-added", "ws query token", false]],
  },
  {
    name: "a parameter of connections needed",
    edit: inChat(({ sockets }) => Object.assign(one(sockets).parameters?.[0] ?? {}, { required: true })),
    told: [["socket-parameter-required", "ws query token", true]],
    undo: [["socket-parameter-optional", "ws query token", false]],
  },
  { name: "a socket elsewhere", edit: inChat(({ sockets }) => (one(sockets).path = "/socket")), told: [["socket-moved", "ws", true]] },
  {
    name: "an error code gone",
    edit: inChat((chat) => chat.errorCodes.pop()),
    told: [["error-code-removed", "GONE", true]],
    undo: [["error-code-added", "GONE", false]],
  },
  { name: "another status", edit: set(code, { status: 410 }), told: [["error-status-changed", "GONE status", true]] },
  { name: "another number", edit: set(code, { rpcCode: -2 }), told: [["error-number-changed", "GONE rpcCode", true]] },
  {
    name: "no number",
    edit: set(code, { rpcCode: null }),
    told: [["error-number-changed", "GONE rpcCode", true]],
    undo: [["error-number-changed", "GONE rpcCode", false]],
  },
  {
    name: "trying again is in vain",
    edit: set(code, { retryable: false }),
    told: [["error-meaning-changed", "GONE retryable", true]],
    undo: [["error-meaning-changed", "GONE retryable", false]],
  },
  {
    name: "an outcome unknown",
    edit: set(code, { outcomeUnknown: true }),
    told: [["error-meaning-changed", "GONE outcomeUnknown", true]],
    undo: [["error-meaning-changed", "GONE outcomeUnknown", false]],
  },
  {
    name: "a close code gone",
    edit: inChat((chat) => chat.closeCodes.pop()),
    told: [["close-code-removed", "BYE", true]],
    undo: [["close-code-added", "BYE", false]],
  },
  {
    name: "another close code",
    edit: inChat(({ closeCodes }) => (one(closeCodes).code = 4001)),
    told: [["close-code-changed", "BYE", true]],
  },
  {
    name: "coming back otherwise",
    edit: inChat(({ closeCodes }) => (one(closeCodes).reconnect = "never")),
    told: [["reconnect-changed", "BYE", true]],
  },
  {
    name: "a permission gone",
    edit: inChat((chat) => chat.permissions.pop()),
    told: [["permission-removed", "write", true]],
    undo: [["permission-added", "write", false]],
  },
  {
    name: "a permission of another name",
    edit: inChat(({ permissions }) => (one(permissions).value = "room:put")),
    told: [["permission-renamed", "write", true]],
  },
  {
    name: "a role gone",
    edit: inChat((chat) => chat.roles.pop()),
    told: [["role-removed", "member", true]],
    undo: [["role-added", "member", false]],
  },
  {
    name: "a role loses a permission",
    edit: inChat(({ roles }) => (one(roles).permissions = [])),
    told: [["role-lost", "member", true]],
    undo: [["role-gained", "member", false]],
  },
  {
    name: "a row of access gone",
    edit: inChat(({ accessTables }) => one(accessTables).rows.pop()),
    told: [["access-row-removed", "Call room/new", true]],
    undo: [["access-row-added", "Call room/new", false]],
  },
  {
    name: "a row of access needs nothing",
    edit: inChat(({ accessTables }) => (one(one(accessTables).rows).permissions = [])),
    told: [["permission-dropped", "Call room/new", false]],
    undo: [["permission-required", "Call room/new", true]],
  },
  {
    name: "a limit gone",
    edit: inChat((chat) => chat.limits.pop()),
    told: [["limit-removed", "openDatabases", false]],
    undo: [["limit-added", "openDatabases", false]],
  },
  {
    name: "clients may less",
    edit: limit("frameBytes", 99),
    told: [["limit-lowered", "frameBytes", true]],
    undo: [["limit-raised", "frameBytes", false]],
  },
  {
    name: "servers take longer",
    edit: limit("heartbeatInterval", 101),
    told: [["limit-raised", "heartbeatInterval", true]],
    undo: [["limit-lowered", "heartbeatInterval", false]],
  },
  {
    name: "a limit that nobody sees",
    edit: limit("openDatabases", 99),
    told: [["limit-lowered", "openDatabases", false]],
    undo: [["limit-raised", "openDatabases", false]],
  },
  {
    name: "another unit",
    edit: inChat(({ limits }) => Object.assign(limits[0] ?? {}, { unit: "KiB" })),
    told: [["limit-unit-changed", "frameBytes", true]],
  },
  {
    name: "a state gone",
    edit: inChat(({ stateMachines }) => one(stateMachines).states.pop()),
    told: [["state-removed", "Room shut", true]],
    undo: [["state-added", "Room shut", true]],
  },
  {
    name: "a move gone",
    edit: inChat(({ stateMachines }) => Object.assign(one(stateMachines).states[0] ?? {}, { moves: [] })),
    told: [["move-removed", "Room open", false]],
    undo: [["move-added", "Room open", true]],
  },
  {
    name: "a state of another life",
    edit: inChat(({ stateMachines }) => Object.assign(one(stateMachines).states[0] ?? {}, { live: false })),
    told: [["state-life-changed", "Room open", true]],
  },
  {
    name: "a rule gone",
    edit: inChat((chat) => chat.requirements.pop()),
    told: [["requirement-removed", "order-1", true]],
    undo: [["requirement-added", "order-1", false]],
  },
  {
    name: "a rule weakened",
    edit: inChat(({ requirements }) => (one(requirements).level = "SHOULD")),
    told: [["requirement-weakened", "order-1", true]],
    undo: [["requirement-strengthened", "order-1", false]],
  },
  {
    name: "a rule in other words",
    edit: inChat(({ requirements }) => (one(requirements).sentence = "A single order.")),
    told: [["requirement-reworded", "order-1", false]],
  },
];
