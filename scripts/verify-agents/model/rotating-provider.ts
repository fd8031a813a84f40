import { once } from "node:events";
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { companyCertificate } from "../../../server/test/fixtures/company-network.ts";
import { API_KEY } from "./model-api.ts";

/** Time that a refresh takes, in ms. */
const LATENCY_MS = 300;

/** Tokens of a subscription. `expiresAt` has Unix milliseconds. */
export interface Tokens {
  readonly access: string;
  readonly refresh: string;
  readonly expiresAt: number;
}

/** Returns an unsigned JWT with the claims that Codex reads. */
export function jwt(claims: object = {}): string {
  const account = {
    email: "ada@example.com",
    "https://api.openai.com/auth": { chatgpt_plan_type: "plus", chatgpt_account_id: "account", chatgpt_user_id: "ada" },
  };
  return [{ alg: "none" }, { ...claims, ...account }, {}].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
}

/**
 * A provider that accepts each refresh token once, in front of a scripted model. It is also an HTTPS proxy that answers all requests itself,
 * because Claude Code has a fixed address for tokens.
 */
export class RotatingProvider {
  refreshes = 0;
  /** Number of requests with a refresh token that was already used. */
  reuses = 0;
  /** Lifetime of the next tokens, in seconds. */
  lifetime = 3600;
  tokens = this.#issue(-60);
  url = "";
  /** File with the certificate of the proxy. */
  authority = "";
  readonly #valid = new Set<string>();

  static async start(modelUrl: string): Promise<RotatingProvider> {
    const provider = new RotatingProvider();
    const serve: RequestListener = (request, response) => void provider.#serve(request, response, modelUrl).catch(() => response.destroy());
    const { file, ...pair } = await companyCertificate(["platform.claude.com", "api.anthropic.com"]);
    const secure = createTlsServer(pair, serve);
    const server = createServer(serve).on("connect", (_, socket) => {
      socket.on("error", () => undefined).write("HTTP/1.1 200 OK\r\n\r\n");
      secure.emit("connection", socket);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => server.close().closeAllConnections());
    return Object.assign(provider, { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, authority: file });
  }

  /** Rejects the access tokens that were issued so far. */
  revokeAccess(): void {
    this.#valid.clear();
  }

  #issue(seconds: number): Tokens {
    const exp = Math.floor(Date.now() / 1000) + seconds;
    return { access: jwt({ number: this.refreshes, exp }), refresh: `refresh-token-${this.refreshes}`, expiresAt: exp * 1000 };
  }

  async #serve(request: IncomingMessage, response: ServerResponse, modelUrl: string): Promise<void> {
    const send = (status: number, body: object) =>
      void response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    const body = await text(request);
    if (request.url?.endsWith("/oauth/token")) {
      const isCurrent = body.includes(this.tokens.refresh);
      if (isCurrent) this.refreshes++;
      else this.reuses++;
      if (isCurrent) this.tokens = this.#issue(this.lifetime);
      const { access, refresh } = this.tokens;
      await delay(LATENCY_MS);
      if (!isCurrent && request.url.startsWith("/v1/")) return send(400, { error: "invalid_grant" });
      if (!isCurrent) return send(401, { error: { code: "refresh_token_reused" } });
      this.#valid.add(access);
      return send(200, {
        access_token: access,
        refresh_token: refresh,
        id_token: jwt(),
        expires_in: this.lifetime,
        scope: "user:inference",
      });
    }
    if (request.method !== "POST" || !/^\/v1\/(messages|responses)/.test(request.url ?? "")) return send(404, {});
    if (!this.#valid.has(request.headers.authorization?.replace("Bearer ", "") ?? "")) {
      return send(401, { type: "error", error: { type: "authentication_error", message: "OAuth token has expired." } });
    }
    const answer = await fetch(modelUrl + request.url, { method: "POST", headers: { authorization: `Bearer ${API_KEY}` }, body });
    response.writeHead(answer.status, { "content-type": answer.headers.get("content-type") ?? "" }).end(await answer.text());
  }
}
