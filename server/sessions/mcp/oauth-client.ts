import {
  type AuthorizationServerMetadata,
  checkResourceAllowed,
  discoverAuthorizationServerMetadata,
  discoverOAuthServerInfo,
  exchangeAuthorization,
  extractWWWAuthenticateParams,
  type OAuthClientInformationMixed,
  OAuthError,
  type OAuthTokens,
  RegistrationRejectedError,
  refreshAuthorization,
  registerClient,
  resolveClientMetadata,
  selectClientAuthMethod,
  startAuthorization,
} from "@modelcontextprotocol/client";
import type { McpAuthorizationResponse } from "../../../generated/gateway/types.ts";
import { isSecureUrl } from "../../agents/mcp/mcp-config.ts";
import { failureReason } from "../../agents/mcp/mcp-failure.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { restrictedFetch } from "../../core/security/restricted-fetch.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { newToken } from "../../core/security/tokens.ts";
import { bindingOf, type OAuthServer, type PendingSignIn, type Registration, type Tokens } from "./oauth-grant.ts";

/** The time is generous, because a response that is given up may contain the only valid refresh token. */
const BOUNDS = { timeoutMs: 20_000, maxBytes: 128 * 1024 };
const REVOKE_MS = 5_000;
const SIGN_IN_MS = 15 * 60_000;
/** Time before its expiry from which a token is renewed, in ms. At most half of its lifetime. */
const EARLY_MS = 60_000;
/** Errors of a refresh that will not succeed later. */
const ENDED_GRANT = /^(?:invalid_(?:grant|request|scope|target|token)|access_denied|\w*refresh_token\w*)$/;
const UNKNOWN_CLIENT = /^(?:invalid|unauthorized)_client$/;
const ENTER_CLIENT = "An owner or admin has to register the gateway there, and enter the client ID for the server.";

/** An MCP server names another authorization server than its own. The message is safe to show. */
class OtherIssuerError extends Error {
  override readonly name = "OtherIssuerError";
}

/**
 * The OAuth requests for one MCP server. It calls the steps of the library instead of its `auth`, which answers a failure of the network
 * during a refresh with a new sign-in.
 */
export class OAuthClient {
  readonly #server: OAuthServer;
  readonly #fetch: typeof fetch;
  readonly #now: () => number;

  /** @param networks private addresses and ranges that discovery may lead to */
  constructor(server: OAuthServer, networks: readonly string[], now: () => number) {
    this.#server = server;
    this.#fetch = restrictedFetch(networks, undefined, BOUNDS);
    this.#now = now;
  }

  /** Finds the authorization server, registers a client unless one is set, and returns the address of the sign-in. */
  async begin(redirectUri: string): Promise<{ url: string; pending: PendingSignIn }> {
    const { scope, ...found } = await this.#discover();
    const { clientId } = this.#server.oauth;
    const client = clientId === undefined ? await this.#register(found, redirectUri, scope) : { client_id: clientId };
    const registration = { ...found, client, binding: bindingOf(this.#server) };
    const state = newToken();
    const request = { ...this.#optionsFor(registration), redirectUrl: redirectUri, scope, state };
    const { authorizationUrl, codeVerifier } = await startAuthorization(found.issuer, request);
    if (!isSecureUrl(authorizationUrl.href)) throw new Error("Its sign-in page does not use HTTPS.");
    return { url: authorizationUrl.href, pending: { registration, state, codeVerifier, redirectUri, expiresAt: this.#now() + SIGN_IN_MS } };
  }

  async exchange({ registration, codeVerifier, redirectUri }: PendingSignIn, { code, iss }: McpAuthorizationResponse): Promise<Tokens> {
    const request = { ...this.#optionsFor(registration), authorizationCode: code, codeVerifier, redirectUri };
    return this.#tokensOf(await exchangeAuthorization(registration.issuer, iss === undefined ? request : { ...request, iss }));
  }

  /** Returns null if the member has to sign in again. @throws if a later attempt can succeed */
  async refresh(registration: Registration, refreshToken: string): Promise<Tokens | null> {
    try {
      return this.#tokensOf(await refreshAuthorization(registration.issuer, { ...this.#optionsFor(registration), refreshToken }));
    } catch (error) {
      const code = error instanceof OAuthError ? error.code : "";
      // An administrator can correct the secret of their client.
      if (ENDED_GRANT.test(code) || (UNKNOWN_CLIENT.test(code) && this.#server.oauth.clientId === undefined)) return null;
      throw error;
    }
  }

  /** Revokes a grant, if the authorization server has an endpoint for that (RFC 7009). @throws if the grant may still be valid */
  async revoke(registration: Registration, { access, refresh }: Tokens): Promise<void> {
    const { metadata } = registration;
    const url = "revocation_endpoint" in metadata ? String(metadata.revocation_endpoint) : "";
    if (!isSecureUrl(url)) return;
    const { clientInformation } = this.#optionsFor(registration);
    const { client_id, client_secret = "" } = clientInformation;
    const method = selectClientAuthMethod(clientInformation, metadata.token_endpoint_auth_methods_supported ?? []);
    const body = new URLSearchParams({ token: refresh ?? access, client_id, ...(method === "client_secret_post" && { client_secret }) });
    const headers = method === "client_secret_basic" ? { authorization: `Basic ${btoa(`${client_id}:${client_secret}`)}` } : {};
    const { ok, status } = await this.#fetch(url, { method: "POST", headers, body, signal: AbortSignal.timeout(REVOKE_MS) });
    if (!ok) throw new Error(`Its authorization server answers with HTTP ${status}.`);
  }

  /** Describes the failure of a method. Quotes no response, because that can contain a secret of the request. */
  explain(error: unknown): string {
    if (error instanceof OtherIssuerError) return error.message;
    if (error instanceof RegistrationRejectedError)
      return `Its authorization server rejects new clients (HTTP ${error.status}). ${ENTER_CLIENT}`;
    if (error instanceof OAuthError) {
      if (UNKNOWN_CLIENT.test(error.code)) return "Its authorization server rejects the client ID or secret.";
      return `Its authorization server answers with ${/^[a-z_]{1,40}$/.test(error.code) ? error.code : "an error"}.`;
    }
    if (error instanceof Error && /Syntax|Zod/.test(error.name)) return "An answer of its authorization server is not valid.";
    const { pathname, search } = new URL(this.#server.url);
    return safeMessage(new SecretValues([pathname + search, pathname]).remove(failureReason(error)));
  }

  async #discover(): Promise<Pick<Registration, "issuer" | "metadata" | "resource"> & { scope: string }> {
    const { url, oauth } = this.#server;
    const headers = { "content-type": "application/json", accept: "application/json, text/event-stream" };
    const unsigned = await this.#fetch(url, { method: "POST", headers, body: JSON.stringify({ jsonrpc: "2.0", id: 0, method: "ping" }) });
    const challenge = extractWWWAuthenticateParams(unsigned);
    let lastResponse = unsigned;
    const fetchFn: typeof fetch = async (...request) => {
      lastResponse = await this.#fetch(...request);
      return lastResponse.clone();
    };
    const found = await discoverOAuthServerInfo(url, { ...challenge, fetchFn });
    const { authorizationServerUrl: first, authorizationServerMetadata: ofFirst, resourceMetadata } = found;
    const issuer = resourceMetadata?.authorization_servers?.find((one) => one === oauth.issuer) ?? first;
    const metadata = issuer === first ? ofFirst : await discoverAuthorizationServerMetadata(issuer, { fetchFn });
    if (metadata === undefined) throw new Error("It announces no OAuth sign-in. Check its URL, or give it a token in a header.");
    const resource = resourceMetadata?.resource;
    // Otherwise a server could obtain a token for another one.
    if (resource !== undefined && !checkResourceAllowed({ requestedResource: url, configuredResource: resource })) {
      throw new Error("It asks for a token for another address. Check its URL.");
    }
    if (!isSecureUrl(metadata.issuer) || !/^[!-~]{1,2048}$/.test(metadata.issuer)) throw new Error("Its issuer is not a valid HTTPS URL.");
    this.#checkIssuer(metadata);
    // Some providers without self-registration support PKCE but list no methods. An administrator who enters a client vouches for them.
    const methods = metadata.code_challenge_methods_supported ?? (oauth.clientId === undefined ? [] : ["S256"]);
    if (!methods.includes("S256")) {
      throw new Error(
        "Its authorization server does not announce PKCE with S256, which MCP requires. Ask its provider to announce it, or enter a client.",
      );
    }
    // The library drops this field from the metadata of OpenID Connect.
    const { revocation_endpoint } = (await lastResponse.json()) as { revocation_endpoint?: unknown };
    if (typeof revocation_endpoint === "string") Object.assign(metadata, { revocation_endpoint });
    const scopes = new Set((oauth.scope ?? challenge.scope)?.split(" ") ?? resourceMetadata?.scopes_supported);
    if (scopes.size > 0 && metadata.scopes_supported?.includes("offline_access")) scopes.add("offline_access");
    return { issuer, metadata, ...(resource !== undefined && { resource }), scope: [...scopes].join(" ") };
  }

  #register(
    { issuer, metadata }: Pick<Registration, "issuer" | "metadata">,
    redirectUrl: string,
    scope: string,
  ): Promise<OAuthClientInformationMixed> {
    if (metadata.registration_endpoint === undefined)
      throw new Error(`Its authorization server does not register clients. ${ENTER_CLIENT}`);
    const supported = metadata.token_endpoint_auth_methods_supported ?? ["none"];
    const method = ["none", "client_secret_post"].find((one) => supported.includes(one)) ?? "client_secret_basic";
    const own = { client_name: "Diminuendo", redirect_uris: [redirectUrl], response_types: ["code"], token_endpoint_auth_method: method };
    const clientMetadata = resolveClientMetadata({ redirectUrl, clientMetadata: own });
    return registerClient(issuer, { metadata, clientMetadata, ...(scope !== "" && { scope }), fetchFn: this.#fetch });
  }

  /** @throws OtherIssuerError */
  #checkIssuer({ issuer }: AuthorizationServerMetadata): void {
    const pinned = this.#server.oauth.issuer ?? issuer;
    if (issuer === pinned) return;
    throw new OtherIssuerError(
      `It names the authorization server ${issuer} instead of ${pinned}. If its provider confirms the change, an owner or admin can ` +
        "enter the new issuer for the server under Settings, MCP servers (oauth.issuer in the API), and replace its client if it has one.",
    );
  }

  /** Returns the options of every request that has the client's credentials. @throws OtherIssuerError */
  #optionsFor({ metadata, resource, client }: Registration) {
    this.#checkIssuer(metadata);
    const { clientSecret } = this.#server.oauth;
    const clientInformation = clientSecret === undefined ? client : { ...client, client_secret: clientSecret };
    return { metadata, clientInformation, ...(resource !== undefined && { resource }), fetchFn: this.#fetch };
  }

  #tokensOf({ access_token: access, refresh_token: refresh, expires_in: seconds = 0 }: OAuthTokens): Tokens {
    if (!/^[!-~]+$/.test(access)) throw new Error("Its token is not valid in an HTTP header.");
    const lifeMs = seconds * 1000;
    return { access, refresh: refresh || null, renewAt: lifeMs > 0 ? this.#now() + Math.max(lifeMs - EARLY_MS, lifeMs / 2) : null };
  }
}
