import type { FastifyInstance, FastifyRequest } from "fastify";
import { PATHS } from "../../../generated/gateway/paths.ts";
import type { Config } from "../../core/config/environment.ts";
import { AUTH_PATH } from "../../identity/provider/protocol.ts";
import type { OriginPolicy } from "../http/origin-policy.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import { unknownPathError } from "../http/send-problem.ts";
import type { McpIssuers } from "./mcp-discovery.ts";

const PATH = PATHS["Mcp.send"];

/** Adds what MCP demands of its endpoint, unlike REST: 403 for pages of other origins. */
export function addMcpRules(app: FastifyInstance, origins: Pick<OriginPolicy, "originError">): void {
  app.addHook("onRequest", (request, _reply, done) => {
    done(request.routeOptions.url === PATH ? (origins.originError(request.raw) ?? undefined) : undefined);
  });
}

/** Serves the metadata of the sign-in (RFC 9728, RFC 8414), and names it in the endpoint's 401. Call it before that route is added. */
export function addMcpDiscovery(app: FastifyInstance, issuers: McpIssuers, proxies: Pick<ReverseProxies, "urlFor">): void {
  const handler = async ({ raw, url }: FastifyRequest) => {
    const { discoveryDocuments } = await import("./mcp-discovery.ts");
    const gatewayUrl = proxies.urlFor(raw) ?? "";
    const document = URL.canParse(gatewayUrl) ? discoveryDocuments(gatewayUrl, issuers).get(url.replace(/\?.*/, "")) : undefined;
    if (document === undefined) throw unknownPathError();
    return document;
  };
  app.get("/.well-known/*", handler);
  if (issuers === "builtin") app.get(`${AUTH_PATH}/.well-known/openid-configuration`, handler);
  app.addHook("onRoute", (route) => {
    if (route.url !== PATH) return;
    route.onSend = ({ raw, headers }, reply, _payload, done) => {
      const url = reply.statusCode === 401 ? URL.parse(`${proxies.urlFor(raw)}/.well-known/oauth-protected-resource${PATH}`) : null;
      const error = headers.authorization === undefined ? "" : 'error="invalid_token", ';
      if (url !== null) reply.header("www-authenticate", `Bearer ${error}resource_metadata="${url.href}"`);
      done();
    };
  });
}

/** Returns the issuers of a gateway; null if it requires no token. */
export function issuersOf({ devMode, builtinIdentity, authUrl, authScope, namedIssuers }: Config): McpIssuers | null {
  if (builtinIdentity !== null) return "builtin";
  return devMode || authUrl === null ? null : { urls: [authUrl, ...namedIssuers.map((named) => named.authUrl)], scope: authScope };
}
