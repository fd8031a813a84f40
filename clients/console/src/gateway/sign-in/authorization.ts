import { expiryOf } from "#sdk/shared/token";
import type { AccessToken, AccessTokenRequest, SignInError, SignInIssuer } from "../../../../../generated/gateway/types.ts";
import { ROOT, SIGN_IN } from "../../page/root.ts";
import { chosenTenant } from "../../page/tenant.ts";
import { requestToken, TokenRejectedError } from "./token-endpoint.ts";

/** A token, and how long it is valid. */
export interface Grant {
  readonly token: string;
  /** Unix milliseconds; infinite if unknown. */
  readonly expiresAt: number;
  readonly refreshToken?: string;
  /** Issuer that renews it. */
  readonly issuer?: SignInIssuer;
}

/** A sign-in that has not returned from the issuer. */
interface Pending {
  readonly state: string;
  readonly verifier: string;
}

/** A sign-in for which the page was left. Kept in `sessionStorage`, as it holds no access token. */
interface LeftPage extends Pending {
  /** Path to return to, with query and fragment. */
  readonly path: string;
  /** Name of the issuer. */
  readonly issuer: string;
}

const KEY = "sign-in";

/** Issuers at which people sign in. Without one, they enter a token. */
export const issuers: readonly SignInIssuer[] = SIGN_IN?.issuers ?? [];

/** Whether people have their accounts at the gateway itself. The browser then has a cookie instead of a refresh token. */
export const hasAccounts = SIGN_IN?.hasAccounts === true;

/** Opens the sign-in page of the gateway, which returns to this one. */
export function leaveToAccount(): void {
  const page = location.pathname.slice(ROOT.pathname.length) + location.search;
  // The sign-in page decodes its fragment.
  location.assign(new URL(`sign-in#${page.replaceAll("%", "%25")}`, ROOT));
}

/** Returns a token for the tenant of this tab; null if the person has to sign in. @throws Error if the gateway cannot be reached */
export async function sessionGrant(): Promise<Grant | null> {
  const body = JSON.stringify({ tenantId: chosenTenant() ?? "" } satisfies AccessTokenRequest);
  const response = await fetch(new URL("auth/access-token", ROOT), {
    method: "POST",
    headers: { "content-type": "application/json" },
    body,
  });
  if (response.status === 401 || response.status === 403) return null;
  // Many people behind this address may be signed out.
  if (response.status === 429 && ((await response.json()) as SignInError).code === "NOT_SIGNED_IN") return null;
  if (!response.ok) throw new Error(`The gateway answered with status ${response.status}.`);
  const { accessToken } = (await response.json()) as AccessToken;
  return grantOf(accessToken);
}

/** Leaves the page to sign in at an issuer. */
export async function leaveToSignIn(issuer: SignInIssuer): Promise<void> {
  const pending = { state: randomText(), verifier: randomText() };
  const left: LeftPage = { ...pending, path: location.href.slice(location.origin.length), issuer: issuer.name };
  sessionStorage.setItem(KEY, JSON.stringify(left));
  location.assign(await authorizationUrl(issuer, pending));
}

/** Returns the address at which people sign in, by the authorization code flow with PKCE (RFC 7636). */
async function authorizationUrl(issuer: SignInIssuer, { state, verifier }: Pending): Promise<string> {
  const { authorizationEndpoint, clientId, scope, audience } = issuer;
  const challenge = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(verifier));
  const url = new URL(authorizationEndpoint);
  const parameters = {
    response_type: "code",
    client_id: clientId,
    redirect_uri: ROOT.href,
    scope,
    state,
    code_challenge: base64Url(new Uint8Array(challenge)),
    code_challenge_method: "S256",
    ...(audience === undefined ? {} : { audience }),
  };
  for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
  return url.href;
}

/**
 * Completes a sign-in when the issuer has sent the person back.
 *
 * @returns null if nobody was sent back
 * @throws Error if the issuer rejects
 */
export async function returnFromSignIn(): Promise<Grant | null> {
  const answer = new URLSearchParams(location.search);
  const stored = sessionStorage.getItem(KEY);
  if (stored === null || !answer.has("state")) return null;
  sessionStorage.removeItem(KEY);
  const { path, issuer: name, ...pending } = JSON.parse(stored) as LeftPage;
  history.replaceState(null, "", path);
  // The page shows the address that it was left from.
  dispatchEvent(new PopStateEvent("popstate"));
  const issuer = issuers.find((one) => one.name === name);
  if (issuer === undefined || answer.get("state") !== pending.state) throw new Error("The answer belongs to another sign-in.");
  return grantFrom(answer, issuer, pending);
}

/** Exchanges the response of an issuer for a token. @throws Error if the issuer rejects */
function grantFrom(answer: URLSearchParams, issuer: SignInIssuer, { verifier }: Pending): Promise<Grant> {
  const code = answer.get("code");
  if (code === null) throw new Error(answer.get("error_description") ?? answer.get("error") ?? "The issuer sent no code.");
  return requestGrant(issuer, { grant_type: "authorization_code", code, redirect_uri: ROOT.href, code_verifier: verifier });
}

/** Returns a new token; null if the person has to sign in again. @throws Error if the issuer cannot be reached */
export async function refreshed(refreshToken: string, issuer: SignInIssuer): Promise<Grant | null> {
  try {
    return { refreshToken, ...(await requestGrant(issuer, { grant_type: "refresh_token", refresh_token: refreshToken })) };
  } catch (error) {
    if (error instanceof TokenRejectedError) return null;
    throw error;
  }
}

/** Reads a token that a person has entered. */
export function grantOf(token: string): Grant {
  return { token, expiresAt: expiryOf(token) ?? Number.POSITIVE_INFINITY };
}

async function requestGrant(issuer: SignInIssuer, parameters: Readonly<Record<string, string>>): Promise<Grant> {
  const { token, ...rest } = await requestToken(issuer.tokenEndpoint, { ...parameters, client_id: issuer.clientId });
  return { ...grantOf(token), ...rest, issuer };
}

function randomText(): string {
  return base64Url(crypto.getRandomValues(new Uint8Array(32)));
}

function base64Url(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}
