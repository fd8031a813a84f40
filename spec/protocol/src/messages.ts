import type { EnumMember, Model, Program } from "@typespec/compiler";
import * as decorated from "./decorators.ts";
import { wireName } from "./decorators.ts";
import { docOf } from "./docs.ts";
import type { SchemaWriter } from "./json-schema.ts";
import type { EventModel, MessageModel, Named } from "./model.ts";
import { protocolOf } from "./protocol-of.ts";
import { propertyOnWire, tagOf } from "./tags.ts";

/** Handler interface of messages without `@handledBy`. */
const DEFAULT_SERVICE = "messages";

export function messageModel(program: Program, schemas: SchemaWriter, model: Model): MessageModel {
  const conditional = decorated.conditionalPermissions.get(program, model);
  const [permission = null, ...further] = (decorated.requiredPermissions.get(program, model) ?? []).map(wireName);
  const sessionProperty = decorated.sessionProperties.get(program, model);
  return {
    ...named(program, schemas, model),
    service: decorated.handlers.get(program, model) ?? DEFAULT_SERVICE,
    ...replyNames(program, model),
    announces: (decorated.announcements.get(program, model) ?? []).map(({ event, topic }) => ({
      event: tagOf(program, event)?.value ?? "",
      topic,
    })),
    permission,
    ...(further.length > 0 ? { furtherPermissions: further } : {}),
    permissionWhen: conditional
      ? {
          property: propertyOnWire(program, model, conditional[0]?.property ?? ""),
          byValue: Object.fromEntries(conditional.map(({ value, permission }) => [value, wireName(permission)])),
        }
      : null,
    ...(decorated.publicAccesses.get(program, model) ? { publicAccess: true } : {}),
    ...(decorated.openToVisitors.get(program, model) ? { forVisitors: true } : {}),
    sessionProperty: sessionProperty === undefined ? null : propertyOnWire(program, model, sessionProperty),
    beforeAuthentication: decorated.unauthenticated.get(program, model) ?? false,
  };
}

export function eventModel(program: Program, schemas: SchemaWriter, model: Model): EventModel {
  return { ...named(program, schemas, model), durable: decorated.durables.get(program, model) ?? false };
}

function named(program: Program, schemas: SchemaWriter, model: Model): Named {
  schemas.schemaOf(model);
  const tag = tagOf(program, model);
  const sockets = decorated.transports.get(program, model);
  return {
    type: tag?.value ?? "",
    ...(tag === undefined || tag.property === "type" ? {} : { typeProperty: tag.property }),
    ...(sockets ? { sockets: sockets.map((socket: EnumMember) => socket.name) } : {}),
    model: model.name,
    doc: docOf(program, model),
    chapter: decorated.chapters.get(program, model) ?? "",
  };
}

/** Returns the `type` of the reply, and the names of all replies if it does not identify exactly one. */
function replyNames(program: Program, message: Model): Pick<MessageModel, "reply" | "replies"> {
  const replies = decorated.replies.get(program, message) ?? [];
  const [first] = replies;
  const type = first && tagOf(program, first)?.value;
  const namesakes = (decorated.events.keys(program) as Model[]).filter(
    (event) => protocolOf(program, event) === protocolOf(program, message) && tagOf(program, event)?.value === type,
  );
  const isClear = replies.length === 1 && namesakes.length <= 1;
  return { reply: type ?? "", ...(isClear ? {} : { replies: replies.map(({ name }) => name) }) };
}
