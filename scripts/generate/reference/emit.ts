import { readFile } from "node:fs/promises";
import type { ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { StepRunner } from "../cache.ts";
import type { ExampleSource } from "../openapi-details.ts";
import { toHtml } from "./html.ts";
import { indexPage, type PageGroup } from "./index-page.ts";
import { searchIndex } from "./search-index.ts";
import { pagesOf, type Surfaces } from "./surfaces.ts";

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
 * Generates the API reference as Markdown and as HTML. Returns the files by path.
 *
 * @param examples examples by the name of the protocol
 * @param introductions Markdown that introduces the REST API, by the name of the protocol
 * @param documents paths of the machine-readable documents
 */
export async function emitReference(
  { protocols }: ProtocolDocument,
  examples: ReadonlyMap<string, ExampleSource>,
  introductions: ReadonlyMap<string, string>,
  documents: readonly string[],
  runStep: StepRunner,
): Promise<Map<string, string>> {
  const groups = protocols.map((protocol) => groupOf(protocol, examples, introductions.get(protocol.name)));
  const pages = [indexPage(groups, documents, FOLDER), ...groups.flatMap((group) => group.pages)];
  const files = new Map<string, string>();
  for (const page of pages) {
    files.set(`${FOLDER}/${page.path}.md`, `${BANNER}\n\n${page.markdown}\n`);
    files.set(`${FOLDER}/html/${page.path}.html`, `<!doctype html>\n${BANNER}\n${await toHtml(page, groups, FOLDER, runStep)}\n`);
  }
  files.set(`${FOLDER}/html/search.json`, searchIndex(groups));
  for (const name of ["style.css", "search.js"]) {
    const content = await readFile(new URL(name, import.meta.url), "utf8");
    const banner = `/* Generated from scripts/generate/reference/${name} by \`npm run generate\`. Do not edit. */`;
    files.set(`${FOLDER}/html/${name}`, `${banner}\n${content}`);
  }
  return files;
}

function groupOf(protocol: ProtocolModel, examples: ReadonlyMap<string, ExampleSource>, introduction: string | undefined): PageGroup {
  const surfaces = SURFACES[protocol.name];
  const source = examples.get(protocol.name);
  if (surfaces === undefined || source === undefined) throw new Error(`The protocol "${protocol.name}" has no entry in SURFACES.`);
  return { protocol, pages: pagesOf(protocol, surfaces, source, introduction) };
}
