import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Schemas } from "../spec/schemas.ts";
import type { Json } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";

const REFERENCE = /^#\/\$defs\/(.+)$/;

/** Types of `_meta` in frames that a client sends on `/acp`, by method. */
const SENT_META: Readonly<Record<string, string>> = {
  authenticate: "AcpAuthenticateMeta",
  "session/new": "AcpNewSessionMeta",
  "session/resume": "AcpResumeMeta",
  "session/prompt": "AcpPromptMeta",
};
/** Types of `_meta` in results, by method. */
const RESULT_META: Readonly<Record<string, string>> = {
  "session/new": "AcpSessionMeta",
  "session/load": "AcpSessionMeta",
  "session/resume": "AcpSessionMeta",
  "session/prompt": "AcpPromptResultMeta",
};

/** A schema that matches a value, with the name of its type in the spec. If types refer to each other, it is the last one. */
export interface Shape {
  schema: JsonSchema;
  type: string;
}

/** Finds the types of the parts of a value. */
export class Shapes {
  readonly protocol: ProtocolModel;
  readonly #schemas: Schemas;

  constructor(protocol: ProtocolModel, schemas: Schemas) {
    this.protocol = protocol;
    this.#schemas = schemas;
  }

  /** Follows references and selects the matching alternative of a union. */
  of(schema: JsonSchema | null | undefined, value: Json): Shape {
    let current = schema ?? {};
    let type = "";
    for (;;) {
      const name = REFERENCE.exec(current.$ref ?? "")?.[1];
      if (name !== undefined) {
        type = name;
        current = this.protocol.$defs[name] ?? {};
      } else if (current.anyOf !== undefined) {
        const fitting = current.anyOf.find((one) => this.#schemas.errorsOfSchema(one, value).length === 0);
        if (fitting === undefined) return { schema: {}, type };
        current = fitting;
      } else return { schema: current, type };
    }
  }

  /** Returns the schema of a property. */
  property({ schema }: Shape, name: string): JsonSchema | undefined {
    const { additionalProperties: others } = schema;
    return schema.properties?.[name] ?? (typeof others === "object" ? others : undefined);
  }
}

/** Returns a reference to a type of the spec. */
export function typeNamed(name: string): JsonSchema {
  return { $ref: `#/$defs/${name}` };
}

/** Returns the schema of a frame on `/ws`, or of an event in a stream. */
export function eventSchema({ events }: ProtocolModel, frame: Json): JsonSchema | undefined {
  const event = isObject(frame) ? events.find(({ type }) => type === frame["type"]) : undefined;
  return event === undefined ? undefined : typeNamed(event.model);
}

/** Returns the schema of a client message on `/ws`. */
export function messageSchema({ messages }: ProtocolModel, frame: Json): JsonSchema | undefined {
  const message = isObject(frame) ? messages.find(({ type }) => type === frame["type"]) : undefined;
  return message === undefined ? undefined : typeNamed(message.model);
}

/** Returns the schema of a JSON-RPC call or notification sent by a client. */
export function callSchema({ methods }: ProtocolModel, method: string): JsonSchema {
  const own = methods.find(({ name }) => name === method);
  if (own !== undefined) return { properties: { params: typeNamed(own.params) } };
  return { properties: { params: withMeta(SENT_META[method]) } };
}

/** Returns the schema of a JSON-RPC call or notification sent by the server. */
export function notificationSchema({ notifications }: ProtocolModel, method: string, isCall: boolean): JsonSchema {
  const own = notifications.find(({ name }) => name === method);
  if (own !== undefined) return { properties: { params: typeNamed(own.params) } };
  if (isCall) return { properties: { params: withMeta("AcpRequestMeta") } };
  return { properties: { params: { properties: { update: withMeta("AcpUpdateMeta") } } } };
}

/** Returns the schema of the response to a method. */
export function answerSchema({ name: protocol, methods }: ProtocolModel, method: string): JsonSchema {
  const own = methods.find(({ name }) => name === method);
  const error =
    protocol === "concordance"
      ? typeNamed("StreamError")
      : { properties: { message: typeNamed("ErrorMessage"), data: typeNamed("AcpErrorData") } };
  const result = own === undefined ? withMeta(RESULT_META[method]) : typeNamed(own.result);
  return { properties: { result, error } };
}

/** `agentInfo` occurs in the result of `initialize`. */
function withMeta(type: string | undefined): JsonSchema {
  return { properties: { agentInfo: typeNamed("ServerInfo"), ...(type === undefined ? {} : { _meta: typeNamed(type) }) } };
}
