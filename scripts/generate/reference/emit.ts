import type { ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { ExampleSource } from "../openapi-details.ts";
import { corePage } from "./core-page.ts";
import { indexPage, type PageGroup } from "./index-page.ts";
import { heading, page } from "./markdown.ts";
import { eventsPage, messagesPage } from "./message-pages.ts";
import { framesPage, methodsPage } from "./method-pages.ts";
import { operationsPage } from "./operation-pages.ts";
import { type Page, pagePath } from "./page-links.ts";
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
    pagePerResource: true,
    schemas: "../../json-schema/",
  },
  concordance: {
    rpcSocket: "stream",
    frames: [{ socket: "raft", types: ["PeerMessage"] }],
    rpcTypes: (name) => name.startsWith("Stream"),
    pagePerResource: false,
    schemas: "../../json-schema/concordance/",
  },
};

/**
 * Generates the API reference as Markdown. Returns the files by path.
 *
 * @param examples examples by the name of the protocol
 * @param introductions Markdown that introduces the REST API, by the name of the protocol
 * @param documents paths of the machine-readable documents
 * @param further pages to list with the protocol in whose folder they are
 */
export function emitReference(
  { protocols }: ProtocolDocument,
  examples: ReadonlyMap<string, ExampleSource>,
  introductions: ReadonlyMap<string, string>,
  documents: readonly string[],
  further: readonly Page[] = [],
): Map<string, string> {
  const groups = protocols.map((protocol) => groupOf(protocol, examples, introductions.get(protocol.name)));
  for (const group of groups) group.pages = [...group.pages, ...further.filter(({ path }) => path.startsWith(`${group.protocol.name}/`))];
  const pages = [indexPage(groups, documents, FOLDER), ...groups.flatMap((group) => group.pages)];
  return new Map(pages.map(({ path, markdown }) => [`${FOLDER}/${path}.md`, `${BANNER}\n\n${markdown}\n`]));
}

function groupOf(protocol: ProtocolModel, examples: ReadonlyMap<string, ExampleSource>, introduction: string | undefined): PageGroup {
  const surfaces = SURFACES[protocol.name];
  const source = examples.get(protocol.name);
  if (surfaces === undefined || source === undefined) throw new Error(`The protocol "${protocol.name}" has no entry in SURFACES.`);
  return { protocol, pages: protocolPages(protocol, surfaces, source, introduction) };
}

/** Sockets of a protocol by what they carry, and the division of its other pages. */
interface Surfaces {
  /** Socket that carries the protocol's messages and events, if it has any. */
  messageSocket?: string;
  /** Socket that carries its JSON-RPC methods. */
  rpcSocket: string;
  /** Sockets that are described only by the types of their frames. */
  frames: { socket: string; types: readonly string[] }[];
  /** Returns true for published types that belong on the page of the methods. */
  rpcTypes: (name: string) => boolean;
  /** True if each REST resource has its own page. */
  pagePerResource: boolean;
  /** Path of the folder with its JSON Schemas, relative to its pages. */
  schemas: string;
}

/** Returns the pages of a protocol in display order. */
function protocolPages(
  protocol: ProtocolModel,
  surfaces: Surfaces,
  { full, minimal }: ExampleSource,
  introduction: string | undefined,
): Page[] {
  const socket = (name: string) => {
    const found = protocol.sockets.find((candidate) => candidate.name === name);
    if (found === undefined) throw new Error(`The protocol "${protocol.name}" has no socket "${name}".`);
    return found;
  };
  const { messageSocket, rpcSocket, frames, rpcTypes, schemas } = surfaces;
  return [
    ...(messageSocket === undefined
      ? []
      : [
          messagesPage(protocol, socket(messageSocket), full),
          eventsPage(protocol, socket(messageSocket), full),
          corePage(protocol, minimal),
        ]),
    ...(introduction === undefined ? [] : [introductionPage(protocol, introduction)]),
    ...operationPages(protocol, surfaces, full),
    methodsPage(protocol, socket(rpcSocket), protocol.accessTables, protocol.published.filter(rpcTypes), full),
    ...frames.map(({ socket: name, types }) => framesPage(protocol, socket(name), types, full)),
    ...tablePages(protocol, minimal),
    typesPage(protocol, schemas, full),
  ];
}

function introductionPage(protocol: ProtocolModel, introduction: string): Page {
  const title = "REST: introduction";
  return { path: pagePath(protocol, "rest"), title, markdown: page(heading(1, title), introduction.trim()) };
}

function operationPages(protocol: ProtocolModel, { pagePerResource }: Surfaces, full: ExampleSource["full"]): Page[] {
  if (!pagePerResource) return [operationsPage(protocol, protocol.operations, "rest", "REST", full)];
  return [...Map.groupBy(protocol.operations, ({ resource }) => resource)].map(([resource, operations]) => {
    const words = resource.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase();
    return operationsPage(protocol, operations, `rest-${words.replaceAll(" ", "-")}`, `REST: ${words}`, full);
  });
}
