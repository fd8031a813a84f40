import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import { FAVICON } from "./favicon.ts";
import { WELCOME_POLICY, welcomeDocument, welcomePage } from "./welcome-page.ts";

/** Describes the gateway to a program: as JSON if it asks for it, else as a page without scripts. */
export function sendWelcome({ raw, headers }: FastifyRequest, reply: FastifyReply, proxies: ReverseProxies): FastifyReply {
  const options = { root: proxies.rootFor(raw), url: proxies.urlFor(raw) };
  reply.headers({ "x-content-type-options": "nosniff", "cache-control": "no-cache", vary: "Origin, Accept" });
  if (/\bapplication\/json\b/i.test(headers.accept ?? "")) return reply.send(welcomeDocument(options));
  return reply
    .headers({ "content-type": "text/html; charset=utf-8", "content-security-policy": WELCOME_POLICY })
    .send(welcomePage(options));
}

export function addFavicon(app: FastifyInstance): void {
  app.get("/favicon.ico", (_request, reply) =>
    reply.headers({ "content-type": "image/x-icon", "cache-control": "public, max-age=86400" }).send(FAVICON),
  );
}
