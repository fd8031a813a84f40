import { validateAuthorizationCode } from "better-auth/oauth2";
import { github, google, microsoft } from "better-auth/social-providers";
import { decodeJwt } from "jose";
import { ownOutgoingFetch } from "../../../../packages/network/fetch.ts";
import type { SocialClient, SocialService } from "../../../core/config/social-sign-in.ts";
import { readGitHubProfile, readIdTokenProfile, type SocialProfile } from "./profiles.ts";

/** The values that connect the two halves of a sign-in. */
interface Flow {
  readonly codeVerifier: string;
  readonly redirectURI: string;
}

/** Origins to which the library sends the codes. */
const TOKEN_ORIGINS: Readonly<Record<SocialService, string>> = {
  github: "https://github.com",
  google: "https://oauth2.googleapis.com",
  microsoft: "https://login.microsoftonline.com",
};
/** Time limit of a request, in ms. */
const REQUEST_MS = 8000;

/** Returns a `fetch` for the library. It reaches the services that the operator has named, and leaves all other URLs to `others`. */
export function reachingServices(clients: readonly SocialClient[], others: typeof fetch): typeof fetch {
  const origins = clients.map(({ service }) => TOKEN_ORIGINS[service]);
  return (input, init) => (input instanceof Request || !origins.includes(new URL(input).origin) ? others(input, init) : send(input, init));
}

/** Returns the page of the service at which a person signs in. */
export async function authorizationUrl(client: SocialClient, flow: Flow & { readonly state: string }): Promise<string> {
  return (await providerOf(client).createAuthorizationURL(flow)).href;
}

/**
 * Asks the service whose code it is. Its tokens are not kept. Returns an error code for an account that cannot sign in.
 *
 * @throws Error if the service rejects the code, or does not respond as documented
 */
export async function profileOf(
  client: SocialClient,
  flow: Flow & { readonly code: string },
): Promise<SocialProfile | "OTHER_DIRECTORY" | "UNVERIFIED"> {
  if (client.service !== "github") {
    const tokens = await providerOf(client).validateAuthorizationCode(flow);
    return readIdTokenProfile(client, decodeJwt(tokens?.idToken ?? ""), Date.now()) ?? "OTHER_DIRECTORY";
  }
  // GitHub reports errors with the status 200, and the library's client for it drops them.
  const tokenEndpoint = `${TOKEN_ORIGINS.github}/login/oauth/access_token`;
  const { accessToken, raw } = await validateAuthorizationCode({ ...flow, options: client, tokenEndpoint });
  if (raw?.["error"] === "unverified_user_email") return "UNVERIFIED";
  if (!accessToken) throw new Error(String(raw?.["error"] ?? "The answer has no token."));
  const [user, emails] = await Promise.all(["user", "user/emails?per_page=100"].map((path) => fromGitHub(path, accessToken)));
  return readGitHubProfile(user, emails);
}

function providerOf({ service, clientId, clientSecret, directory }: SocialClient) {
  // Without the prompt, a browser that is signed in there would pass without the person.
  const options = { clientId, clientSecret, disableDefaultScope: true, prompt: "select_account" } as const;
  if (service === "github") return github({ ...options, scope: ["user:email"] });
  const scope = ["openid", "email", "profile"];
  return service === "google" ? google({ ...options, scope }) : microsoft({ ...options, scope, tenantId: directory ?? "common" });
}

async function fromGitHub(path: string, token: string): Promise<unknown> {
  const headers = { accept: "application/vnd.github+json", authorization: `Bearer ${token}`, "user-agent": "diminuendo" };
  const response = await send(`https://api.github.com/${path}`, { headers });
  const text = await response.text();
  if (!response.ok) throw new Error(`GET /${path} was answered with ${response.status}.`);
  return JSON.parse(text);
}

function send(url: string | URL, init: RequestInit | undefined): Promise<Response> {
  return ownOutgoingFetch(url, { ...init, signal: AbortSignal.timeout(REQUEST_MS) });
}
