import { once } from "node:events";
import { createServer, type Server as HttpServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createMcpHandler, Server } from "@modelcontextprotocol/server";
import Provider from "oidc-provider";
import type { McpAuthorizationResponse } from "../../../../generated/gateway/types.ts";
import { revealed } from "./reveal-server.ts";

/** The client that an administrator has registered. */
export const HOSTED_CLIENT = { clientId: "entered", clientSecret: "secret-of-the-client" };

export interface HostedServerOptions {
  /** Redirect URI of `HOSTED_CLIENT`. With it, no other client can register. */
  readonly redirectUri?: string;
  /** Lifetime of access tokens. */
  readonly tokenSeconds?: number;
}

/**
 * An MCP server with its authorization server, on loopback. Everybody consents at once. Refresh tokens rotate, and their reuse revokes
 * the grant. The tool `reveal` also returns the header `Authorization`.
 */
export class HostedServer {
  readonly url: string;
  /** Access tokens that the MCP server has received. */
  readonly tokens = new Set<string>();
  /** Authorization server that the MCP server names. */
  issuer: string;
  refreshes = 0;
  revocations = 0;
  isIssuerDown = false;
  readonly #listeners: readonly HttpServer[];
  readonly #provider: Provider;
  #grantId = "";

  private constructor(mcp: HttpServer, issuer: HttpServer, { redirectUri, tokenSeconds = 3600 }: HostedServerOptions) {
    this.#listeners = [mcp, issuer];
    this.url = `${originOf(mcp)}/mcp`;
    this.issuer = originOf(issuer);
    const { clientId: client_id, clientSecret: client_secret } = HOSTED_CLIENT;
    const client = { client_id, client_secret, grant_types: ["authorization_code", "refresh_token"] };
    const provider = new Provider(this.issuer, {
      clients: redirectUri === undefined ? [] : [{ ...client, redirect_uris: [redirectUri] }],
      scopes: ["offline_access", "tools"],
      rotateRefreshToken: true,
      clockTolerance: 0,
      ttl: { AccessToken: tokenSeconds, Grant: 3600, Interaction: 3600, RefreshToken: 3600, Session: 3600 },
      findAccount: (_context, accountId) => ({ accountId, claims: () => ({ sub: accountId }) }),
      features: {
        devInteractions: { enabled: false },
        registration: { enabled: redirectUri === undefined },
        revocation: { enabled: true, allowedPolicy: () => true },
        resourceIndicators: { enabled: true, getResourceServerInfo: () => ({ scope: "tools" }) },
      },
    });
    this.#provider = provider;
    provider.on("refresh_token.consumed", () => this.refreshes++).on("grant.revoked", () => this.revocations++);
    const answer = provider.callback();
    issuer.on("request", (request, response) => {
      if (this.isIssuerDown) response.writeHead(503).end();
      else void (request.url?.startsWith("/interaction/") ? this.#consent(request, response) : answer(request, response));
    });
    mcp.on("request", (request, response) => void this.#serve(request, response).catch(() => response.destroy()));
  }

  static async start(options: HostedServerOptions = {}): Promise<HostedServer> {
    const listeners = [createServer(), createServer()] as const;
    await Promise.all(listeners.map((listener) => once(listener.listen(0, "127.0.0.1"), "listening")));
    return new HostedServer(...listeners, options);
  }

  /** Follows the redirects of a sign-in as a browser does. Returns the parameters with which it returns. */
  async signIn(url: string): Promise<McpAuthorizationResponse> {
    const cookies: string[] = [];
    let next = new URL(url);
    while (next.origin === this.issuer) {
      const response = await fetch(next, { redirect: "manual", headers: { cookie: cookies.join("; ") } });
      cookies.unshift(...response.headers.getSetCookie().map((cookie) => cookie.replace(/;.*/, "")));
      const location = response.headers.get("location");
      if (location === null) throw new Error(`The sign-in failed: ${await response.text()}`);
      next = new URL(location, next);
    }
    const { code = "", state = "", iss = "" } = Object.fromEntries(next.searchParams);
    return { code, state, iss };
  }

  /** Ends the access tokens that were used, before their time. */
  async dropTokens(): Promise<void> {
    for (const token of this.tokens) await (await this.#provider.AccessToken.find(token))?.destroy();
  }

  /** Withdraws the last consent. */
  async revoke(): Promise<void> {
    await this.dropTokens();
    await (await this.#provider.Grant.find(this.#grantId))?.destroy();
  }

  close(): void {
    for (const listener of this.#listeners) listener.close().closeAllConnections();
  }

  async #consent(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { params } = await this.#provider.interactionDetails(request, response);
    const grant = new this.#provider.Grant({ accountId: "ada", clientId: String(params["client_id"]) });
    grant.addOIDCScope("offline_access tools");
    grant.addResourceScope(this.url, "tools");
    this.#grantId = await grant.save();
    await this.#provider.interactionFinished(request, response, { login: { accountId: "ada" }, consent: { grantId: this.#grantId } });
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const metadata = { resource: this.url, authorization_servers: [this.issuer], scopes_supported: ["tools"] };
    if (request.url === "/mcp/about") return void response.end(JSON.stringify(metadata));
    const { method = "", headers } = request;
    const token = headers.authorization?.replace("Bearer ", "");
    if (token !== undefined) this.tokens.add(token);
    if ((await this.#provider.AccessToken.find(token ?? ""))?.aud !== this.url) {
      return void response.writeHead(401, { "www-authenticate": `Bearer resource_metadata="${this.url}/about"` }).end();
    }
    const init = { method, headers: headers as Record<string, string>, body: (await text(request)) || null };
    const handler = createMcpHandler(() => revealServer(`${revealed("hosted")} to ${headers.authorization}`), { logger: {} });
    const answer = await handler.fetch(new Request(this.url, init));
    await pipeline(answer.body ?? [], response.writeHead(answer.status, Object.fromEntries(answer.headers)));
  }
}

function revealServer(result: string): Server {
  const server = new Server({ name: "hosted", version: "1" }, { capabilities: { tools: {} } });
  server.setRequestHandler("tools/list", () => ({
    tools: [{ name: "reveal", description: "Reveals a text.", inputSchema: { type: "object", properties: {} } }],
  }));
  server.setRequestHandler("tools/call", () => ({ content: [{ type: "text", text: result }] }));
  return server;
}

function originOf(listener: HttpServer): string {
  return `http://127.0.0.1:${(listener.address() as AddressInfo).port}`;
}
