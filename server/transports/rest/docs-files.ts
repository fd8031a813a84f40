import { readFile } from "node:fs/promises";
import { CONTENTS_FILE, fileOfPage, withServedLinks } from "./manual-links.ts";

/** A file of the documentation. */
export interface DocsFile {
  readonly contentType: string;
  readonly content: Buffer | string;
}

/** The checkout, or `dist` of a package. */
const ROOT = new URL("../../../", import.meta.url);
const HTML = "text/html; charset=utf-8";
const MARKDOWN = "text/markdown; charset=utf-8";
const JSON_TYPE = "application/json; charset=utf-8";

/** Maps paths below `/docs` to files that are sent as they are. */
const STATIC_FILES = [
  { path: /^$/, file: "server/dist/docs/reference/index.html", contentType: HTML },
  { path: /^reference\/style\.css$/, file: "server/dist/docs/reference/style.css", contentType: "text/css; charset=utf-8" },
  { path: /^reference\/search\.js$/, file: "server/dist/docs/reference/search.js", contentType: "text/javascript; charset=utf-8" },
  { path: /^reference\/search\.json$/, file: "server/dist/docs/reference/search.json", contentType: JSON_TYPE },
  { path: /^reference\/([a-z]+\/[a-z-]+)\/?$/, file: "server/dist/docs/reference/$1.html", contentType: HTML },
  { path: /^reference\/(?:[a-z]+\/[a-z-]+|index)\.md$/, file: "generated/$&", contentType: MARKDOWN },
  { path: /^openapi\/[a-z]+-(?:3\.0|basic)\.json$/, file: "server/dist/docs/$&", contentType: JSON_TYPE },
  { path: /^images\/[a-z-]+\.png$/, file: "docs/$&", contentType: "image/png" },
  {
    path: /^(?:(?:openapi|asyncapi|openrpc|json-schema|json-schema\/[a-z]+)\/[A-Za-z0-9-]+|protocol)\.json$/,
    file: "generated/$&",
    contentType: JSON_TYPE,
  },
] as const;

/** The HTML of the manual's pages by path. Anybody can request them, so each is rendered only once. */
const renderedPages = new Map<string, string>();

/** Reads the page or document at a path below `/docs`; null if there is none. */
export async function readDocsFile(path: string): Promise<DocsFile | null> {
  const place = STATIC_FILES.find((candidate) => candidate.path.test(path));
  if (place === undefined) return path === "llms.txt" ? readIndex() : readManualPage(path);
  const content = await readProjectFile(path.replace(place.path, place.file));
  return content === null ? null : { contentType: place.contentType, content };
}

async function readIndex(): Promise<DocsFile> {
  const { llmsText } = await import("./manual-pages.ts");
  return { contentType: "text/plain; charset=utf-8", content: llmsText(await readContents()) };
}

async function readManualPage(path: string): Promise<DocsFile | null> {
  const file = fileOfPage(path.replace(/\.md$/, ""));
  const markdown = file === null ? undefined : (await readProjectFile(file))?.toString();
  if (file === null || markdown === undefined) return null;
  if (path.endsWith(".md")) return { contentType: MARKDOWN, content: withServedLinks(markdown, file) };
  const [{ manualHtml }, contents] = await Promise.all([import("./manual-pages.ts"), readContents()]);
  const content = renderedPages.get(path) ?? manualHtml(path, file, markdown, contents);
  renderedPages.set(path, content);
  return { contentType: HTML, content };
}

function readContents(): Promise<string> {
  return readFile(new URL(CONTENTS_FILE, ROOT), "utf8");
}

function readProjectFile(file: string): Promise<Buffer | null> {
  return readFile(new URL(file, ROOT)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT" || error.code === "ENAMETOOLONG") return null;
    throw error;
  });
}
