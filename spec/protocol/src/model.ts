/** A JSON Schema 2020-12 object. References to named types read `#/$defs/Name`. */
export interface JsonSchema {
  $ref?: string;
  $defs?: Record<string, JsonSchema>;
  title?: string;
  description?: string;
  type?: string | string[];
  const?: unknown;
  enum?: unknown[];
  anyOf?: JsonSchema[];
  not?: JsonSchema;
  properties?: Record<string, JsonSchema>;
  required?: string[];
  additionalProperties?: JsonSchema | boolean;
  items?: JsonSchema;
  /** Types of the elements of a tuple. */
  prefixItems?: JsonSchema[];
  minItems?: number;
  maxItems?: number;
  minLength?: number;
  maxLength?: number;
  minimum?: number;
  maximum?: number;
  exclusiveMinimum?: number;
  exclusiveMaximum?: number;
  pattern?: string;
  format?: string;
  contentEncoding?: string;
  deprecated?: boolean;
  default?: unknown;
  /** Maximum size of the value serialized as JSON, in bytes of UTF-8. Generated validators check it, others ignore it. */
  "x-max-json-bytes"?: number;
  /** Maximum size of a text in bytes of UTF-8. Generated validators check it, others ignore it. */
  "x-max-bytes"?: number;
  /** Description of the pattern for error messages. */
  "x-pattern-message"?: string;
  /** True if the server holds the value as JSON text. */
  "x-json-text"?: true;
}

/** Permissions that depend on the value of a property. */
export interface ConditionalPermissions {
  property: string;
  byValue: Record<string, string>;
}

/** Common properties of messages and events. */
export interface Named {
  /** Literal that names it on the wire, usually in the property `type`. */
  type: string;
  /** Property with the literal, if it is not `type`. If null, the message has none and is identified by its fields. */
  typeProperty?: string | null;
  /** Sockets that transport it, if the spec lists them. */
  sockets?: string[];
  /** Name of the message's type in `$defs`. */
  model: string;
  doc: string;
  chapter: string;
}

/** A message sent by clients. */
export interface MessageModel extends Named {
  /** Handler interface of the message. */
  service: string;
  /** `type` of the reply; empty if there is none, and the first if there are several. */
  reply: string;
  /** Types of the possible replies in `$defs`, if `reply` does not identify exactly one. */
  replies?: string[];
  announces: { event: string; topic: string }[];
  permission: string | null;
  /** Permissions that a caller needs in addition to `permission`. */
  furtherPermissions?: string[];
  permissionWhen: ConditionalPermissions | null;
  /** True if every authenticated caller can send it. */
  publicAccess?: true;
  /** Property with the id of a session in the caller's tenant. */
  sessionProperty: string | null;
  beforeAuthentication: boolean;
  /** True if visitors can send it. */
  forVisitors?: true;
}

/** An event sent by the server. */
export interface EventModel extends Named {
  durable: boolean;
}

/** A JSON-RPC method. */
export interface MethodModel {
  name: string;
  /** Names of the types of parameters and result in `$defs`. */
  params: string;
  /** True if the parameters are an array, in the order of the properties. */
  positional?: true;
  result: string;
  doc: string;
  chapter: string;
  access: string;
  /** Rule for repeating a call whose response was lost: `read`, `cas` or `blind`. */
  repeatable: string;
  /** Error codes that it can fail with, in the order of their table. */
  errors: string[];
}

/** A JSON-RPC notification. */
export interface NotificationModel {
  name: string;
  params: string;
  positional?: true;
  doc: string;
  chapter: string;
}

/** An entry in a table of the protocol. */
export interface TableEntry {
  name: string;
  doc: string;
}

export interface ErrorCodeModel extends TableEntry {
  status: number;
  /** JSON-RPC error number; null in a protocol without methods. */
  rpcCode: number | null;
  retryable: boolean;
  /** True if the request may have taken effect. */
  outcomeUnknown: boolean;
}

export interface CloseCodeModel extends TableEntry {
  code: number;
  reconnect: string;
}

export interface PermissionModel extends TableEntry {
  /** Name on the wire, for example `session:read`. */
  value: string;
}

export interface RoleModel extends TableEntry {
  permissions: string[];
}

/** Permissions required for a set of things, by their names on the wire. */
export interface AccessTableModel {
  name: string;
  doc: string;
  rows: (TableEntry & { permissions: string[] })[];
}

export interface LimitModel extends TableEntry {
  value: number;
  unit: string;
}

export interface SocketModel extends TableEntry {
  path: string;
  /** Parameters of a connection, if it has any. */
  parameters?: ParameterModel[];
}

export interface StateMachineModel {
  name: string;
  doc: string;
  states: (TableEntry & { live: boolean; moves: string[] })[];
}

/** A parameter of an HTTP operation. */
export interface ParameterModel {
  name: string;
  /** Name on the wire. Headers are in lower case. */
  wireName: string;
  in: "path" | "query" | "header";
  required: boolean;
  /** The option `explode` of `@query`, if the spec sets it. */
  explode?: boolean;
  schema: JsonSchema;
  doc: string;
}

export interface ResponseModel {
  status: number;
  doc: string;
  headers: string[];
  /** Schemas by media type; null for a stream of bytes. */
  content: Record<string, JsonSchema | null>;
  /** Type of each event or line, if the response can be a typed stream of server-sent events or of JSON Lines. A union has no nested unions. */
  events?: JsonSchema;
}

/** One HTTP endpoint. */
export interface OperationModel {
  /** Interface and name of the operation's handler. */
  resource: string;
  name: string;
  doc: string;
  method: string;
  path: string;
  permission: string | null;
  /** Permissions that a caller needs in addition to `permission`. */
  furtherPermissions?: string[];
  /** True if every authenticated caller can call it. */
  publicAccess?: true;
  /** True if only people can call it, and only after a recent sign-in. */
  stepUp?: true;
  /** True if only the operators of the server can call it. */
  forOperators?: true;
  /** True if visitors can call it. */
  forVisitors?: true;
  /** Fields of the body in which an email address may stand for the ID of a member. */
  memberFields?: string[];
  /** True if it has its own rate limit, because it takes much longer than others. */
  expensive?: true;
  /** True if it has the rate limit of reads, although its method is not GET. */
  countsAsRead?: true;
  /** Parts of the request in which the server ignores unknown names. */
  ignoresUnknown?: ("query" | "body")[];
  /** Fields that it cannot change, and accepts only with their current value. */
  fixedFields?: string[];
  /** Present if agents can call it as a tool of the Model Context Protocol. */
  tool?: { name: string; description?: string };
  /** Present if it reads long-running work. */
  longRunning?: WorkStates;
  /** Access level that the caller's key requires; null if the protocol uses permissions. */
  access: string | null;
  sessionParameter: string | null;
  authenticated: boolean;
  parameters: ParameterModel[];
  /** Schema of the JSON body; null if there is none. */
  body: JsonSchema | null;
  /** True if the body is a form with files (`multipart/form-data`). */
  takesFiles?: true;
  /** Media type of a body that is a stream of bytes. */
  takesBytes?: string;
  /** True if `body` is sent as `application/x-www-form-urlencoded`. */
  takesForm?: true;
  /** Media type of a body that is neither `application/json`, a form, files nor a stream of bytes. */
  takesOtherMedia?: string;
  /** True if a request may omit `body`. */
  hasOptionalBody?: true;
  /** True if it has parameters in cookies, which `parameters` omits. */
  takesCookies?: true;
  responses: ResponseModel[];
  /** Error codes that it can fail with, in the order of their table. Empty if the spec lists none. */
  errors: string[];
  /** Schema of all error responses. */
  error: JsonSchema | null;
}

/** The states of long-running work. */
export interface WorkStates {
  /** Property of the response that has the state. */
  property: string;
  running: string[];
  needsPerson: string[];
  final: string[];
}

/** A requirement for servers. */
export interface RequirementModel {
  /** Permanent id, never reused for another requirement. */
  id: string;
  /** Set of requirements that it belongs to, for example `gateway`. */
  profile: string;
  /** Enum that contains it. */
  group: string;
  /** `MUST` or `SHOULD`. */
  level: string;
  sentence: string;
  /** `path:line` in the spec, relative to the program's folder. */
  source: string;
}

/** Model of a protocol: all data that emitters need, independent of TypeSpec. */
export interface ProtocolModel {
  name: string;
  version: number;
  supportedVersions: number[];
  subprotocolPrefix: string;
  doc: string;
  messages: MessageModel[];
  events: EventModel[];
  /** Methods called by clients. */
  methods: MethodModel[];
  /** Notifications sent by the server. */
  notifications: NotificationModel[];
  /** Methods of clients, called by the server, if there are any. */
  clientMethods?: MethodModel[];
  /** Notifications sent by clients, if there are any. */
  clientNotifications?: NotificationModel[];
  sockets: SocketModel[];
  errorCodes: ErrorCodeModel[];
  closeCodes: CloseCodeModel[];
  permissions: PermissionModel[];
  roles: RoleModel[];
  accessTables: AccessTableModel[];
  limits: LimitModel[];
  stateMachines: StateMachineModel[];
  operations: OperationModel[];
  /** Descriptions of the interfaces that have one, by the `resource` of their operations. */
  resourceDocs?: Record<string, string>;
  /** Endpoints with `@customRoutes`, if there are any. */
  customOperations?: OperationModel[];
  requirements: RequirementModel[];
  /** Types that no message or operation references, such as those of configuration files. */
  published: string[];
  $defs: Record<string, JsonSchema>;
}

/** Content of `protocol.json`. */
export interface ProtocolDocument {
  protocols: ProtocolModel[];
}
