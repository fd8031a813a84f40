import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { MCP_SCOPES } from "../../../../generated/gateway/mcp-tools.ts";
import { findClient, oauthError, redirectsTo } from "./clients.ts";

/** A valid request for an authorization code. */
export interface AuthorizationRequest {
  readonly clientId: string;
  readonly name: string;
  readonly redirectUri: string;
  readonly scopes: readonly string[];
  /** Challenge of PKCE. */
  readonly challenge: string;
  readonly state: string | null;
}

/** Scope that the MCP endpoint itself requires. */
export const BASIC_SCOPE = "session:read";
/** Scopes that clients request from any server. They mean nothing here. */
const IGNORED_SCOPES = ["", "openid", "profile", "email", "offline_access"];

/** Reads the query of the consent page. @throws APIError 400 */
export async function readAuthorization(query: string, resource: string, fetchDocument: typeof fetch): Promise<AuthorizationRequest> {
  const parameters = new URLSearchParams(query);
  const [clientId, challenge] = [parameters.get("client_id") ?? "", parameters.get("code_challenge") ?? ""];
  if (new Set(parameters.keys()).size < parameters.size) throw oauthError("invalid_request", "A parameter is repeated.");
  if (parameters.get("response_type") !== "code") throw oauthError("unsupported_response_type", "The response_type must be code.");
  if (parameters.get("code_challenge_method") !== "S256" || !/^[\w-]{43}$/.test(challenge)) {
    throw oauthError("invalid_request", "The application must send a code_challenge with the method S256.");
  }
  if (clientId.length > LIMITS.oauthClientIdLength) {
    throw oauthError("invalid_client", `The client_id exceeds the maximum length of ${LIMITS.oauthClientIdLength} characters.`);
  }
  checkResource(parameters.get("resource"), resource);
  const scopes = selectScopes(parameters.get("scope"), MCP_SCOPES);
  const client = await findClient(clientId, fetchDocument);
  const redirectUri = parameters.get("redirect_uri") ?? (client.redirectUris.length === 1 ? String(client.redirectUris[0]) : "");
  if (!redirectsTo(client, redirectUri)) throw oauthError("invalid_request", "The application has not registered this redirect_uri.");
  return { clientId, name: client.name, redirectUri, scopes, challenge, state: parameters.get("state") };
}

/** Returns the available scopes that a `scope` parameter names; all if it names nothing. @throws APIError 400 if it names only others */
export function selectScopes(scope: string | null | undefined, available: readonly string[]): readonly string[] {
  const named = (scope ?? "").split(" ").filter((one) => !IGNORED_SCOPES.includes(one));
  if (named.length === 0) return available;
  if (!named.some((one) => available.includes(one))) throw oauthError("invalid_scope", `The available scopes are: ${available.join(" ")}`);
  return available.filter((one) => one === BASIC_SCOPE || named.includes(one));
}

/** Checks a `resource` parameter (RFC 8707), which clients of early versions of MCP omit. @throws APIError 400 */
export function checkResource(given: string | null | undefined, resource: string): void {
  if (!given || URL.parse(given)?.href.replace(/\/$/, "") === resource) return;
  throw oauthError("invalid_target", `The resource must be ${resource}.`);
}

/** Returns the address at which the client receives the response to its request. */
export function answerUrl({ redirectUri, state }: AuthorizationRequest, answer: Readonly<Record<string, string>>): string {
  const url = new URL(redirectUri);
  for (const [name, value] of Object.entries({ ...answer, ...(state === null ? {} : { state }) })) url.searchParams.set(name, value);
  return url.href;
}
