import type { EventModel, JsonSchema, MessageModel, MethodModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { asyncApi } from "../../spec/protocol/src/emit/asyncapi.ts";
import { resolved } from "../../spec/protocol/src/emit/discriminator.ts";
import type { DocumentHead } from "../../spec/protocol/src/emit/document.ts";
import { literal } from "../../spec/protocol/src/emit/source-code.ts";
import { emitTypes } from "../../spec/protocol/src/emit/types.ts";
import { referenceTo } from "../../spec/protocol/src/schema-parts.ts";
import { sourceFile } from "./emit/source-file.ts";

/* The spec describes Socket.IO's requests as methods, and its events as notifications: both have their name outside their payload. */

/** Emits the payloads for the rooms library. */
export function emitSocketIoTypes(protocol: ProtocolModel): string {
  const requests = protocol.methods.map(({ name }) => literal(name.replace(/^dialogue:/, "")));
  return sourceFile(
    "spec/socket-io/*.tsp",
    emitTypes(protocol),
    `/** Name of a request, without \`dialogue:\`. */\nexport type RequestName = ${requests.join(" | ")};`,
  );
}

/** Returns the AsyncAPI document, in which an acknowledgement is the reply to a message. @param head that of the gateway */
export function socketIoDocument(protocol: ProtocolModel, head: DocumentHead): object {
  const { methods, notifications, sockets } = protocol;
  const events = [
    ...notifications.map(({ name, params, doc, chapter }) => ({ type: name, model: params, doc, chapter, durable: false })),
    ...methods.map(acknowledgementOf),
  ];
  const acknowledgements = methods.map((method) => [
    acknowledgementOf(method).model,
    { anyOf: [...withOutcome(protocol, method.result, true), ...withOutcome(protocol, "Failure", false)] },
  ]);
  return asyncApi(
    { ...protocol, messages: methods.map(messageOf), events, $defs: { ...protocol.$defs, ...Object.fromEntries(acknowledgements) } },
    { socket: sockets[0], head: { ...head, info: { ...head.info, title: "Diminuendo rooms over Socket.IO" } } },
  );
}

function messageOf(request: MethodModel): MessageModel {
  const { name: type, params: model, doc, chapter } = request;
  const unrestricted = { permission: null, permissionWhen: null, sessionProperty: null, beforeAuthentication: false };
  return { type, model, doc, chapter, service: "rooms", reply: acknowledgementOf(request).type, announces: [], ...unrestricted };
}

function acknowledgementOf({ name, params }: MethodModel): EventModel {
  const doc = `Argument of the callback of \`${name}\`.`;
  return { type: `${name} acknowledgement`, model: `${params}Acknowledgement`, doc, chapter: "Acknowledgements", durable: false };
}

/** Returns the variants of a type, each with the field `ok`. */
function withOutcome(protocol: ProtocolModel, type: string, ok: boolean): JsonSchema[] {
  return (protocol.$defs[type]?.anyOf ?? [{ $ref: referenceTo(type) }]).map((variant) => {
    const { properties, required = [], ...rest } = resolved(protocol, variant);
    return { ...rest, properties: { ok: { type: "boolean", const: ok }, ...properties }, required: ["ok", ...required] };
  });
}
