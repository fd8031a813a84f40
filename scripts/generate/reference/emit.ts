import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { pascalCase } from "../../../spec/protocol/src/emit/source-code.ts";
import { socketOf } from "../client-parts.ts";
import { essentialsSection } from "../essentials.ts";
import type { OpenApi } from "../openapi.ts";
import type { ExampleSource } from "../openapi-details.ts";
import { corePage } from "./core-page.ts";
import { indexPage, type PageGroup } from "./index-page.ts";
import { anchor, code, heading, page, table } from "./markdown.ts";
import { eventsPage, messagesPage } from "./message-pages.ts";
import { framesPage, methodsPage } from "./method-pages.ts";
import { operationsPage } from "./operation-pages.ts";
import { type Page, pagePath, tagPageName } from "./page-links.ts";
import { tablePages } from "./table-pages.ts";
import { typesPage } from "./types-page.ts";

const FOLDER = "generated/reference";
const BANNER = "<!-- Generated from spec/ by `npm run generate`. Do not edit. -->";

const SURFACES: Readonly<Record<string, Surfaces>> = {
  gateway: {
    messageSocket: "ws",
    rpcSocket: "acp",
    frames: [],
    rpcTypes: (name) => name.startsWith("Acp"),
    schemas: "../../json-schema/",
  },
  concordance: {
    rpcSocket: "stream",
    frames: [{ socket: "raft", types: ["PeerMessage"] }],
    rpcTypes: (name) => name.startsWith("Stream"),
    schemas: "../../json-schema/concordance/",
  },
};

/** A protocol with the material for its pages. */
export interface ReferenceSource extends ExampleSource {
  protocol: ProtocolModel;
  openapi: OpenApi;
  /** Markdown that introduces the REST API. */
  introduction: string | undefined;
  /** Pages of sockets that another program of the spec describes. */
  furtherSockets: readonly Page[];
}

/**
 * Generates the API reference as Markdown. Returns the files by path.
 *
 * @param firstCalls Markdown for the start page, below the essential endpoints
 * @param documents paths of the machine-readable documents
 */
export function emitReference(sources: readonly ReferenceSource[], firstCalls: string, documents: readonly string[]): Map<string, string> {
  const groups = sources.flatMap(groupsOf);
  const opening = page(...sources.map(linkedEssentials), firstCalls);
  const pages = [indexPage(opening, groups, documents, FOLDER), ...groups.flatMap((group) => group.pages)];
  return new Map(pages.map(({ path, markdown }) => [`${FOLDER}/${path}.md`, `${BANNER}\n\n${markdown}\n`]));
}

function linkedEssentials({ protocol, openapi }: ReferenceSource): string {
  return essentialsSection(
    openapi,
    ({ name, operation }) => `${pagePath(protocol, tagPageName(operation.tags?.[0] ?? ""))}.md#${anchor(name)}`,
  );
}

/** Sockets of a protocol by what they carry, and the place of its schemas. */
interface Surfaces {
  /** Socket that carries the protocol's messages and events, if it has any. */
  messageSocket?: string;
  /** Socket that carries its JSON-RPC methods. */
  rpcSocket: string;
  /** Sockets that are described only by the types of their frames. */
  frames: { socket: string; types: readonly string[] }[];
  /** Returns true for published types that belong on the page of the methods. */
  rpcTypes: (name: string) => boolean;
  /** Path of the folder with its JSON Schemas, relative to its pages. */
  schemas: string;
}

/** Returns the pages of a protocol in display order. One that declares no tasks is a single group. */
function groupsOf(source: ReferenceSource): PageGroup[] {
  const { protocol, openapi, full, minimal, introduction } = source;
  const surfaces = SURFACES[protocol.name];
  if (surfaces === undefined) throw new Error(`The protocol "${protocol.name}" has no entry in SURFACES.`);
  const socket = (name: string) => socketOf(protocol, name);
  const { messageSocket, rpcSocket, frames, rpcTypes, schemas } = surfaces;
  const socketTable = table(
    ["path", "protocol"],
    protocol.sockets.map(({ path, doc }) => [code(path), doc.split("\n\n")[0] ?? ""]),
  );
  const socketPages = [
    ...(messageSocket === undefined
      ? []
      : [messagesPage(protocol, socket(messageSocket), full), eventsPage(protocol, socket(messageSocket), full)]),
    methodsPage(protocol, socket(rpcSocket), protocol.accessTables, protocol.published.filter(rpcTypes), full),
    ...frames.map(({ socket: name, types }) => framesPage(protocol, socket(name), types, full)),
  ];
  const lookUpPages = [
    ...(introduction === undefined ? [] : [introductionPage(protocol, introduction)]),
    ...tablePages(protocol, minimal),
    typesPage(protocol, schemas, full),
  ];
  const tasks = openapi["x-tagGroups"];
  if (tasks === undefined) {
    const title = pascalCase(protocol.name);
    return [{ title, about: page(protocol.doc, socketTable), pages: [operationsPage(source), ...socketPages, ...lookUpPages] }];
  }
  return [
    ...tasks.map(({ name, tags }) => ({ title: name, pages: tags.map((tag) => operationsPage(source, tag)) })),
    { title: "Connect over a socket", about: socketTable, pages: [...socketPages, ...source.furtherSockets, corePage(protocol, minimal)] },
    { title: "Look up", pages: lookUpPages },
  ];
}

function introductionPage(protocol: ProtocolModel, introduction: string): Page {
  const title = "REST conventions";
  return { path: pagePath(protocol, "rest"), title, markdown: page(heading(1, title), introduction.trim()) };
}
