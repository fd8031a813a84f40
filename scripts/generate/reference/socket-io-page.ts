import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { fieldTable, typeText } from "./fields.ts";
import { code, heading, page, table } from "./markdown.ts";
import { PAGES, type Page, toType } from "./page-links.ts";

/** Page with the requests and events of rooms over Socket.IO. It has their types, because the gateway has others with the same names. */
export function socketIoPage({ doc, sockets, methods, notifications, $defs }: ProtocolModel): Page {
  const title = "Rooms over Socket.IO";
  const parameters = sockets.flatMap(({ parameters = [] }) => parameters);
  const markdown = page(
    heading(1, title),
    doc,
    ...sockets.map((socket) => `${code(socket.path)}: ${socket.doc}`),
    table(
      ["query parameter", "values", "meaning"],
      parameters.map((parameter) => [code(parameter.wireName), typeText(parameter.schema), parameter.doc]),
    ),
    heading(2, "Requests"),
    table(
      ["request", "payload", "reply", "meaning"],
      methods.map((request) => [code(request.name), toType(request.params), toType(request.result), request.doc]),
    ),
    heading(2, "Events"),
    table(
      ["event", "payload", "meaning"],
      notifications.map((event) => [code(event.name), toType(event.params), event.doc]),
    ),
    heading(2, "Types"),
    ...Object.entries($defs).map(([name, schema]) =>
      page(heading(3, name), schema.description ?? "", schema.properties ? fieldTable(schema, $defs) : `Type: ${typeText(schema)}.`),
    ),
  );
  return { path: "gateway/socket-io", title, markdown: markdown.replaceAll(`(${PAGES.types}.md#`, "(#") };
}
