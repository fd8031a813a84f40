import type { ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { ExampleSource } from "../openapi-details.ts";
import { indexPage, type PageGroup } from "./index-page.ts";
import { protocolPages, type Surfaces } from "./surfaces.ts";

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
 */
export function emitReference(
  { protocols }: ProtocolDocument,
  examples: ReadonlyMap<string, ExampleSource>,
  introductions: ReadonlyMap<string, string>,
  documents: readonly string[],
): Map<string, string> {
  const groups = protocols.map((protocol) => groupOf(protocol, examples, introductions.get(protocol.name)));
  const pages = [indexPage(groups, documents, FOLDER), ...groups.flatMap((group) => group.pages)];
  return new Map(pages.map(({ path, markdown }) => [`${FOLDER}/${path}.md`, `${BANNER}\n\n${markdown}\n`]));
}

function groupOf(protocol: ProtocolModel, examples: ReadonlyMap<string, ExampleSource>, introduction: string | undefined): PageGroup {
  const surfaces = SURFACES[protocol.name];
  const source = examples.get(protocol.name);
  if (surfaces === undefined || source === undefined) throw new Error(`The protocol "${protocol.name}" has no entry in SURFACES.`);
  return { protocol, pages: protocolPages(protocol, surfaces, source, introduction) };
}
