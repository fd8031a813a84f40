import { readFile } from "node:fs/promises";
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { ICON } from "../../../../packages/docs-page/icon.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import type { GatewayError } from "../../../core/request/gateway-error.ts";
import { requestIdOf } from "../../http/headers.ts";
import type { ReverseProxies } from "../../http/reverse-proxies.ts";
import { unknownPathError } from "../../http/send-problem.ts";
import { WITHOUT_SCHEMAS } from "../../http/without-schemas.ts";
import { BUILT_DOCS, warnIfOutdated } from "./built-files.ts";
import { CONTENTS_FILE, fileOfPage, withServedLinks } from "./manual-links.ts";

const PREFIX = "/docs";
/** Path of the interactive REST reference. */
const REST_PREFIX = `${PREFIX}/rest`;
/** Path of the OpenAPI document, relative to the interactive reference. */
const OPENAPI = "../../api/v1/openapi.json";
/** Start of links and other addresses within the documentation, in HTML or Markdown. */
const LINK = /(?<=(?:href|src)="|\]\()\/(?=docs)/g;
/** Address of the gateway in the examples of the start page. */
const EXAMPLE_ADDRESS = "http://127.0.0.1:8080";
/** Content security policy of the reference: text, styles, and a script that searches it. */
const REFERENCE_POLICY = policy({
  "script-src": "'self'",
  "style-src": "'self'",
  "img-src": "'self' data:",
  "connect-src": "'self'",
  "base-uri": "'none'",
  "form-action": "'none'",
});
/** Content security policy of the interactive reference: one script and its styles; requests go to this gateway only. */
const REST_POLICY = policy({
  "script-src": "'self' 'unsafe-inline'",
  "style-src": "'self' 'unsafe-inline'",
  "img-src": "'self' data:",
  "font-src": "'self' data:",
  "connect-src": "'self'",
  "base-uri": "'self'",
});

/** Header that links the interactive reference to the start page. The page's own style sheet needs its height. */
const REST_HEADER = `<style>
:root { --scalar-custom-header-height: 3rem; }
#start { position: sticky; top: 0; z-index: 10; display: flex; align-items: center; height: 3rem; padding: 0 1rem; background: var(--scalar-background-2); font: 600 1rem system-ui, sans-serif; }
#start a { color: var(--scalar-color-1); }
</style>
<header id="start"><a href="../../docs">Diminuendo: all documentation</a></header>`;

/** The checkout, or `dist` of a package. */
const ROOT = new URL("../../../../", import.meta.url);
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

/** Responds to a request with an error. */
type Reject = (error: FastifyError | GatewayError, request: FastifyRequest, reply: FastifyReply) => void;

export interface DocsOptions {
  readonly logger: Logger;
  readonly reject: Reject;
  readonly proxies: ReverseProxies;
}

/**
 * Serves the manual, the reference, the machine-readable documents, and the interactive REST reference. The latter is several megabytes large,
 * so it is loaded on the first request.
 */
export function addDocs(app: FastifyInstance, { logger, reject, proxies }: DocsOptions): void {
  let rest: Promise<FastifyInstance> | undefined;
  const tryRest = async (request: { raw: Parameters<FastifyInstance["routing"]>[0] }, reply: RestReply) => {
    rest ??= createRestPage(reject).catch((error: unknown) => {
      // Retry on the next request.
      rest = undefined;
      throw error;
    });
    const { routing } = await rest;
    reply.hijack();
    reply.raw.setHeader("content-security-policy", REST_POLICY);
    reply.raw.setHeader("x-content-type-options", "nosniff");
    routing(request.raw, reply.raw);
  };
  // Relative, so that it also works under a path prefix.
  app.get(REST_PREFIX, (_request, reply) => reply.redirect("rest/", 301));
  app.get(`${REST_PREFIX}/*`, tryRest);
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

interface RestReply {
  raw: Parameters<FastifyInstance["routing"]>[1];
  hijack(): void;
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
  return reply.send(address === "" ? page.replaceAll(EXAMPLE_ADDRESS, url ?? EXAMPLE_ADDRESS) : page);
}

async function createRestPage(reject: Reject): Promise<FastifyInstance> {
  const [{ default: Fastify }, { default: reference }] = await Promise.all([import("fastify"), import("@scalar/fastify-api-reference")]);
  const page = Fastify({
    logger: false,
    genReqId: (request) => requestIdOf(request),
    frameworkErrors: reject,
    schemaController: WITHOUT_SCHEMAS,
  });
  page.setErrorHandler((error, request, reply) => reject(error as FastifyError, request, reply));
  page.setNotFoundHandler((request, reply) => reject(unknownPathError(), request, reply));
  page.addHook("onSend", async (_request, reply, payload) => {
    const isPage = typeof payload === "string" && String(reply.getHeader("content-type")).startsWith("text/html");
    return isPage ? payload.replace("<body>", `<body>\n${REST_HEADER}`) : payload;
  });
  await page.register(reference, {
    routePrefix: REST_PREFIX,
    configuration: {
      url: OPENAPI,
      pageTitle: "Diminuendo",
      favicon: ICON,
      withDefaultFonts: false,
      telemetry: false,
      hideClientButton: true,
      showDeveloperTools: "never",
      agent: { disabled: true },
      mcp: { disabled: true },
    },
  });
  await page.ready();
  return page;
}

/** Returns a content security policy that allows only the given sources. */
function policy(allowed: Readonly<Record<string, string>>): string {
  const all = { "default-src": "'none'", ...allowed, "frame-ancestors": "'none'" };
  return Object.entries(all)
    .map(([directive, sources]) => `${directive} ${sources}`)
    .join("; ");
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
