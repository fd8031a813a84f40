import type { EventModel, MessageModel, ProtocolModel, SocketModel } from "@diminuendo/typespec-protocol/model";
import { permissionsSentence } from "../emit/needed-permissions.ts";
import type { Examples } from "../examples.ts";
import { fieldTable } from "./fields.ts";
import { code, heading, jsonBlock, list, page } from "./markdown.ts";
import { PAGES, type Page, pagePath, toEvent, toPermission } from "./page-links.ts";

/** Page with all messages that clients can send over a socket. */
export function messagesPage(protocol: ProtocolModel, { path, doc }: SocketModel, full: Examples): Page {
  const title = "WebSocket messages";
  const head = page(heading(1, title), `Messages that clients send to ${code(path)}. ${doc}`);
  return {
    path: pagePath(protocol, PAGES.messages),
    title,
    markdown: page(head, ...byChapter(protocol.messages, (message) => messageSection(protocol, message, full))),
  };
}

/** Page with all events that the server sends over a socket. */
export function eventsPage(protocol: ProtocolModel, { path }: SocketModel, full: Examples): Page {
  const title = "Server events";
  const head = page(
    heading(1, title),
    `Events that the server sends on ${code(path)}. Durable events are part of a session's log: they have a ${code("seq")} and can be replayed. Other events are sent once.`,
  );
  return {
    path: pagePath(protocol, PAGES.events),
    title,
    markdown: page(head, ...byChapter(protocol.events, (event) => eventSection(protocol, event, full))),
  };
}

/** Recipients of an announced event, by topic. */
const RECIPIENTS: Readonly<Record<string, string>> = {
  session: "the connections that have joined the session",
  tenant: "the tenant's other connections",
};

function messageSection(protocol: ProtocolModel, message: MessageModel, full: Examples): string {
  const { type, model, doc, reply, announces, permissionWhen, beforeAuthentication } = message;
  const facts = [
    `Reply: ${toEvent(reply)} or ${toEvent("error")}.`,
    ...announces.map(({ event, topic }) => `Also sent: ${toEvent(event)}, to ${RECIPIENTS[topic] ?? topic}.`),
    permissionsSentence(message, toPermission),
    permissionWhen === null
      ? ""
      : `Required permission, depending on ${code(permissionWhen.property)}: ${Object.entries(permissionWhen.byValue)
          .map(([value, needed]) => `${code(value)} ${toPermission(needed)}`)
          .join(", ")}.`,
    message.forVisitors ? "Also allowed with a room token." : "",
    beforeAuthentication ? "Allowed before the connection is authenticated." : "",
  ];
  return section(protocol, type, model, doc, facts, full);
}

function eventSection(protocol: ProtocolModel, { type, model, doc, durable }: EventModel, full: Examples): string {
  return section(protocol, type, model, doc, [durable ? "Durable." : ""], full);
}

function section(protocol: ProtocolModel, type: string, model: string, doc: string, facts: string[], full: Examples): string {
  return page(
    heading(3, code(type)),
    doc,
    list(facts.filter((fact) => fact !== "")),
    fieldTable(protocol.$defs[model] ?? {}, protocol.$defs),
    jsonBlock(full.get(model)),
  );
}

/** Groups sections under the headings of their chapters. */
export function byChapter<T extends { chapter: string }>(things: readonly T[], sectionOf: (thing: T) => string): string[] {
  return [...Map.groupBy(things, ({ chapter }) => chapter)].map(([chapter, members]) =>
    page(heading(2, chapter), ...members.map(sectionOf)),
  );
}
