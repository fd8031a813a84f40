import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { promisify } from "node:util";
import { brotliDecompress, gzip } from "node:zlib";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { CONSOLE_PATHS } from "../../../../generated/gateway/console-paths.ts";
import type { SignInMethods } from "../../../../generated/gateway/types.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { escapedHtml } from "../../../core/util/escaping.ts";
import { CONSENT_PAGE } from "../../../identity/provider/protocol.ts";
import type { ReverseProxies } from "../../http/reverse-proxies.ts";
import { unknownPathError } from "../../http/send-problem.ts";
import { ASSET_PACK, type AssetPack, type PackedAsset, unpackAssets } from "./asset-pack.ts";
import { BUILT_CONSOLE, warnIfOutdated } from "./built-files.ts";
import { sendWelcome } from "./welcome.ts";

/** Start of the addresses within the page. */
const PAGE_ADDRESS = /(?<=\s[\w-]+=")\/(?!\/)/g;
/** Script of each page. During a rolling upgrade, the page and its assets can come from gateways of different versions. */
const RETRY_SCRIPT = `addEventListener("error", ({ target }) => {
  if (!target.matches?.("script, [rel=stylesheet]")) return;
  addEventListener("load", () => {
    document.body.textContent = "The page was not loaded completely. The gateway may be upgrading. Trying again…";
    setTimeout(() => location.reload(), 2000);
  });
}, true);`;
const RETRY_HASH = createHash("sha256").update(RETRY_SCRIPT).digest("base64");

export interface ConsoleOptions {
  readonly logger: Logger;
  readonly proxies: ReverseProxies;
  /** Returns how people get a token; null if the gateway requires none. */
  readonly signIn: () => Promise<SignInMethods | null>;
  /** The gateway's own identity provider; null if people have their accounts elsewhere. */
  readonly identity: object | null;
  readonly previews: { readonly frameSource: string | null };
}

/** Page of the link of an invitation. */
const JOIN = "/join";
/** Pages for accounts at the gateway itself. */
const ACCOUNT_PAGES = [JOIN, CONSENT_PAGE, "/sign-in", "/account", "/device", "/reset-password", "/verify-email"];
const YEAR_S = 31_536_000;

/** Serves the web console, and its assets. `/` is the console for browsers, and describes the gateway to programs. */
export function addConsole(app: FastifyInstance, { logger, proxies, signIn, identity, previews }: ConsoleOptions): void {
  let loading: Promise<ConsoleFiles> | undefined;
  const files = () => {
    if (loading === undefined) warnIfOutdated(BUILT_CONSOLE, logger);
    loading ??= ConsoleFiles.load();
    return loading;
  };
  const sendPage = async (request: FastifyRequest, reply: FastifyReply, name: PageName = "index") => {
    const [console, signingIn] = await Promise.all([files(), signIn()]);
    const page = console.page(name, escapedHtml(proxies.rootFor(request.raw)));
    return reply
      .headers({
        "content-type": "text/html; charset=utf-8",
        "content-security-policy": policy(signingIn, previews.frameSource),
        "x-content-type-options": "nosniff",
        "referrer-policy": "no-referrer",
        "cache-control": "no-cache",
        vary: "Origin, Accept",
      })
      .send(signingIn === null ? page : page.replace("<html ", `<html data-sign-in="${escapedHtml(JSON.stringify(signingIn))}" `));
  };
  app.get("/", (request, reply) => (isBrowser(request) ? sendPage(request, reply) : sendWelcome(request, reply, proxies)));
  // People who sign in elsewhere have no account to create when they join.
  for (const path of identity === null ? [...CONSOLE_PATHS, JOIN] : CONSOLE_PATHS)
    app.get(path, (request, reply) => sendPage(request, reply));
  if (identity !== null) for (const path of ACCOUNT_PAGES) app.get(path, (request, reply) => sendPage(request, reply, "account"));
  // At the root, because a service worker serves only pages below its own path.
  app.get("/service-worker.js", async (_request, reply) =>
    reply
      .headers({
        "content-type": "text/javascript; charset=utf-8",
        // It loads nothing, and sends answers to the gateway.
        "content-security-policy": "default-src 'none'; connect-src 'self'",
        "x-content-type-options": "nosniff",
        "cache-control": "no-cache",
      })
      .send((await files()).serviceWorker),
  );
  app.get("/assets/*", async (request, reply) => {
    const asset = (await files()).asset((request.params as { "*": string })["*"]);
    // A page of another version reloads itself when this fails.
    if (asset === undefined) throw unknownPathError();
    const { encoding, content } = await encodeAsset(asset, String(request.headers["accept-encoding"] ?? ""));
    if (encoding !== null) reply.header("content-encoding", encoding);
    return reply
      .headers({
        "content-type": asset.contentType,
        "x-content-type-options": "nosniff",
        "cache-control": `public, max-age=${YEAR_S}, immutable`,
        vary: "Origin, Accept-Encoding",
      })
      .send(content);
  });
}

/** Whether a client asks for a page. Programs ask for JSON or for anything. */
function isBrowser({ headers }: FastifyRequest): boolean {
  return /\btext\/html\b/i.test(headers.accept ?? "");
}

/** Returns the content security policy. The page sends a sign-in code to the token issuer that sent it. */
function policy(signIn: SignInMethods | null, frameSource: string | null): string {
  const issuers = new Set(signIn?.issuers?.map(({ tokenEndpoint }) => new URL(tokenEndpoint).origin));
  return [
    "default-src 'none'",
    `script-src 'self' 'sha256-${RETRY_HASH}'`,
    // The terminal and formulas write styles. These can load nothing from elsewhere.
    "style-src 'self' 'unsafe-inline'",
    "font-src 'self'",
    "img-src 'self' data: blob:",
    ["connect-src 'self'", ...issuers].join(" "),
    ...(frameSource === null ? [] : [`frame-src ${frameSource}`]),
    "manifest-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types console",
  ].join("; ");
}

/** Pages of the console: the console itself, and the pages for accounts at the gateway. */
type PageName = "index" | "account";

/**
 * The files of the web console. They are small, so that all of them are kept in memory. `@fastify/static` and `@fastify/send` read the
 * disk for each request, so after a new build they would send other content under an address that browsers keep forever.
 */
class ConsoleFiles {
  readonly #pages: Readonly<Record<PageName, string>>;
  /** Script that shows the notifications of the page. */
  readonly serviceWorker: string;
  readonly #pack: AssetPack;

  private constructor(pages: Readonly<Record<PageName, string>>, serviceWorker: string, pack: AssetPack) {
    this.#pages = pages;
    this.serviceWorker = serviceWorker;
    this.#pack = pack;
  }

  static async load(): Promise<ConsoleFiles> {
    const contentOf = (name: string) => readFile(new URL(name, BUILT_CONSOLE), "utf8");
    const pack = unpackAssets(await readFile(new URL(ASSET_PACK, BUILT_CONSOLE)));
    const pages = { index: await contentOf("index.html"), account: await contentOf("account.html") };
    return new ConsoleFiles(pages, await contentOf("service-worker.js"), pack);
  }

  /** Returns a page. @param root prefix of links to the gateway's own paths; ends with a slash */
  page(name: PageName, root: string): string {
    return this.#pages[name]
      .replace("<title>", `<script>${RETRY_SCRIPT}</script>\n<title>`)
      .replaceAll(PAGE_ADDRESS, root)
      .replaceAll(`="${root}assets/`, `="${root}assets/${this.#pack.version}/`);
  }

  /** Returns an asset by its address below `/assets/`; undefined if there is none, or only one of another version. */
  asset(address: string): PackedAsset | undefined {
    const [version, name = ""] = address.split("/", 2);
    return version === this.#pack.version && address === `${version}/${name}` ? this.#pack.assets.get(name) : undefined;
  }
}

/** Other encodings of the assets, from their first use on. Browsers accept Brotli only over HTTPS and on `localhost`. */
const CONVERTED = { gzip: new WeakMap<Buffer, Promise<Buffer>>(), none: new WeakMap<Buffer, Promise<Buffer>>() };

/** Returns the content of an asset in the best encoding that a client accepts. */
async function encodeAsset({ brotli }: PackedAsset, accepted: string): Promise<{ encoding: string | null; content: Buffer }> {
  const encoding =
    (["br", "gzip"] as const).find((name) => new RegExp(`\\b${name}\\b(?!\\s*;\\s*q=0(?:\\.0*)?\\s*(?:,|$))`).test(accepted)) ?? null;
  if (encoding === "br") return { encoding, content: brotli };
  const converted = CONVERTED[encoding ?? "none"];
  const content = converted.get(brotli) ?? promisify(brotliDecompress)(brotli).then((plain) => (encoding ? promisify(gzip)(plain) : plain));
  converted.set(brotli, content);
  return { encoding, content: await content };
}
