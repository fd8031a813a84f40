import { readFile } from "node:fs/promises";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { CONTENTS_FILE, fileOfPage, withServedLinks } from "../../../../packages/docs-page/manual-links.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import type { ReverseProxies } from "../../http/reverse-proxies.ts";
import { unknownPathError } from "../../http/send-problem.ts";
import { BUILT_DOCS, warnIfOutdated } from "./built-files.ts";

const PREFIX = "/docs";
/** Start of links and other addresses within the documentation, in HTML or Markdown. */
const LINK = /(?<=(?:href|src)="|\]\()\/(?=docs)/g;
/** Address of the gateway in the examples. */
const EXAMPLE_ADDRESS = "http://127.0.0.1:8080";
/** Paths of the pages whose examples get the address of this gateway. */
const WITH_OWN_ADDRESS = /^$|^reference\/(?:index|gateway\/rest-)/;
/** Content security policy: the pages load only files of this gateway, and send requests only to it. */
const REFERENCE_POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/** The checkout, or `dist` of a package. */
const ROOT = new URL("../../../../", import.meta.url);
const HTML = "text/html; charset=utf-8";
const MARKDOWN = "text/markdown; charset=utf-8";
const JSON_TYPE = "application/json; charset=utf-8";

/** Maps paths below `/docs` to files that are sent as they are. */
const STATIC_FILES = [
  { path: /^$/, file: "server/dist/docs/reference/index.html", contentType: HTML },
  { path: /^reference\/style\.css$/, file: "server/dist/docs/reference/style.css", contentType: "text/css; charset=utf-8" },
  { path: /^reference\/[a-z]+\.js$/, file: "server/dist/docs/$&", contentType: "text/javascript; charset=utf-8" },
  { path: /^reference\/search\.json$/, file: "server/dist/docs/reference/search.json", contentType: JSON_TYPE },
  { path: /^reference\/([a-z]+\/[a-z-]+(?:\/[\w-]+)?)\/?$/, file: "server/dist/docs/reference/$1.html", contentType: HTML },
  { path: /^reference\/(?:[a-z]+\/[a-z-]+|index)\.md$/, file: "generated/$&", contentType: MARKDOWN },
  { path: /^openapi\/[a-z]+-(?:3\.0|basic)\.json$/, file: "server/dist/docs/$&", contentType: JSON_TYPE },
  { path: /^images\/[a-z-]+\.png$/, file: "docs/$&", contentType: "image/png" },
  {
    path: /^(?:(?:openapi|asyncapi|openrpc|json-schema|json-schema\/[a-z]+)\/[A-Za-z0-9-]+|protocol)\.json$/,
    file: "generated/$&",
    contentType: JSON_TYPE,
  },
] as const;

export interface DocsOptions {
  readonly logger: Logger;
  readonly proxies: ReverseProxies;
}

/** Serves the manual, the reference and the machine-readable documents. */
export function addDocs(app: FastifyInstance, { logger, proxies }: DocsOptions): void {
  let isChecked = false;
  const send = (address: string, request: FastifyRequest, reply: FastifyReply) => {
    if (!isChecked) warnIfOutdated(BUILT_DOCS, logger);
    isChecked = true;
    return sendFile(address, request, reply, proxies);
  };
  app.get("/llms.txt", (request, reply) => send("llms.txt", request, reply));
  app.get(PREFIX, (request, reply) => send("", request, reply));
  app.get(`${PREFIX}/*`, (request, reply) => send((request.params as { "*": string })["*"], request, reply));
}

/** @throws GatewayError NOT_FOUND */
async function sendFile(address: string, { raw }: FastifyRequest, reply: FastifyReply, proxies: ReverseProxies): Promise<FastifyReply> {
  const file = await readDocsFile(address);
  if (file === null) throw unknownPathError();
  const { contentType, content } = file;
  reply.headers({ "content-type": contentType, "content-security-policy": REFERENCE_POLICY, "x-content-type-options": "nosniff" });
  if (!/^text\/(?:html|markdown|plain)/.test(contentType)) return reply.send(content);
  const url = proxies.urlFor(raw);
  // A language model may get a text without its address.
  const root = url === null || contentType.startsWith("text/html") ? proxies.rootFor(raw) : `${url}/`;
  const page = content.toString().replaceAll(LINK, () => root);
  return reply.send(WITH_OWN_ADDRESS.test(address) ? page.replaceAll(EXAMPLE_ADDRESS, url ?? EXAMPLE_ADDRESS) : page);
}

/** A file of the documentation. */
interface DocsFile {
  readonly contentType: string;
  readonly content: Buffer | string;
}

/** The HTML of the manual's pages by path. Anybody can request them, so each is rendered only once. */
const renderedPages = new Map<string, string>();

/** Reads the page or document at a path below `/docs`; null if there is none. */
async function readDocsFile(path: string): Promise<DocsFile | null> {
  const place = STATIC_FILES.find((candidate) => candidate.path.test(path));
  if (place === undefined) return path === "llms.txt" ? readIndex() : readManualPage(path);
  const file = path.replace(place.path, place.file);
  const content = await readProjectFile(file);
  if (content === null) return null;
  return { contentType: place.contentType, content: place.contentType === MARKDOWN ? withServedLinks(content.toString(), file) : content };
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
