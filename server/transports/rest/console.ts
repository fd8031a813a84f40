import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { CONSOLE_PATHS } from "../../../generated/gateway/console-paths.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { SignIn } from "../../identity/people/auth/sign-in.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import { unknownPathError } from "../http/send-problem.ts";
import { BUILT_CONSOLE, warnIfOutdated } from "./built-files.ts";
import { ConsoleFiles, encodeAsset, type PageName } from "./console-files.ts";
import { sendWelcome } from "./welcome.ts";

export interface ConsoleOptions {
  readonly log: Logger;
  readonly proxies: ReverseProxies;
  /** Returns how people get a token; null if the gateway requires none. */
  readonly signIn: () => Promise<SignIn | null>;
  /** The gateway's own identity provider; null if people have their accounts elsewhere. */
  readonly identity: object | null;
  readonly previews: { readonly frameSource: string | null };
}

/** Page of the link of an invitation. */
const JOIN = "/join";
/** Pages for accounts at the gateway itself. */
const ACCOUNT_PAGES = [JOIN, "/sign-in", "/account", "/device", "/reset-password", "/verify-email"];
const YEAR_S = 31_536_000;

/** Serves the web console, and its assets. `/` is the console for browsers, and describes the gateway to programs. */
export function addConsole(app: FastifyInstance, { log, proxies, signIn, identity, previews }: ConsoleOptions): void {
  let loading: Promise<ConsoleFiles> | undefined;
  const files = () => {
    if (loading === undefined) warnIfOutdated(BUILT_CONSOLE, log);
    loading ??= ConsoleFiles.load();
    return loading;
  };
  const sendPage = async (request: FastifyRequest, reply: FastifyReply, name: PageName = "index") => {
    const [console, signingIn] = await Promise.all([files(), signIn()]);
    const page = console.page(name, escaped(proxies.rootFor(request.raw)));
    return reply
      .headers({
        "content-type": "text/html; charset=utf-8",
        "content-security-policy": policy(signingIn, previews.frameSource),
        "x-content-type-options": "nosniff",
        "referrer-policy": "no-referrer",
        "cache-control": "no-cache",
        vary: "Origin, Accept",
      })
      .send(signingIn === null ? page : page.replace("<html ", `<html data-sign-in="${escaped(JSON.stringify(signingIn))}" `));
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
function policy(signIn: SignIn | null, frameSource: string | null): string {
  const issuers = new Set(signIn?.issuers?.map(({ tokenEndpoint }) => new URL(tokenEndpoint).origin));
  return [
    "default-src 'none'",
    "script-src 'self'",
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

function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;");
}
