import { createLocalJWKSet, type JSONWebKeySet } from "jose";
import { outgoingFetch } from "../../../../packages/network/fetch.ts";
import { OperatorProxyError } from "../../../../packages/network/operator-proxy.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { withoutSlash } from "../../../core/util/text.ts";

/** Public keys that verify tokens. */
export type KeySet = ReturnType<typeof createLocalJWKSet>;

/** The issuer's keys were not found. The message lists every URL that was tried and its result. */
export class KeySearchError extends Error {
  override readonly name = "KeySearchError";
}

/** A failed fetch of one URL. */
class FetchError extends Error {
  /** Whether the host did not respond, so that other URLs of it need not be tried. */
  readonly isSilent: boolean;

  constructor(address: string, answer: string, isSilent = false) {
    super(`${displayUrl(address)}: ${answer}`);
    this.isSilent = isSilent;
  }
}

const TIMEOUT_MS = 5000;

/**
 * Fetches the keys of an issuer: from `jwksUrl`, else from the URL in its metadata (OpenID Connect Discovery 1.0 section 4, RFC 8414
 * section 3), else from `/.well-known/jwks.json` below it.
 *
 * @throws KeySearchError
 */
export async function findKeys(issuer: string, jwksUrl: string | null): Promise<KeySet> {
  const attempts =
    jwksUrl === null
      ? [
          ...metadataAddresses(issuer).map((address) => () => keysByMetadata(address, issuer)),
          () => keysAt(`${withoutSlash(issuer)}/.well-known/jwks.json`),
        ]
      : [() => keysAt(jwksUrl)];
  const failures: string[] = [];
  for (const attempt of attempts) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof FetchError)) throw error;
      failures.push(error.message);
      if (error.isSilent) break;
    }
  }
  const variable = jwksUrl === null ? "AUTH_URL" : "JWKS_URL";
  throw new KeySearchError(`No keys were found for ${variable}. Tried ${failures.join("; ")}.`);
}

/** Addresses at which people sign in and get tokens. */
export interface Endpoints {
  readonly authorizationEndpoint: string;
  readonly tokenEndpoint: string;
}

/** Finds the endpoints of an issuer in its metadata; null if it publishes none. */
export async function findEndpoints(issuer: string): Promise<Endpoints | null> {
  for (const address of metadataAddresses(issuer)) {
    try {
      const { authorization_endpoint: authorization, token_endpoint: token } = await metadataAt(address, issuer);
      if (!isUsable(authorization, issuer) || !isUsable(token, issuer)) return null;
      return { authorizationEndpoint: authorization, tokenEndpoint: token };
    } catch (error) {
      if (!(error instanceof FetchError)) throw error;
      if (error.isSilent) return null;
    }
  }
  return null;
}

/** Compares issuers without their trailing slash, which some providers omit. */
export function isSameIssuer(one: string, other: string): boolean {
  return withoutSlash(one) === withoutSlash(other);
}

/** Returns the possible URLs of an issuer's metadata: below its path for OpenID Connect, before its path for OAuth 2.0. */
function metadataAddresses(issuer: string): string[] {
  const { origin, pathname } = new URL(issuer);
  const path = withoutSlash(pathname);
  return [`${origin}${path}/.well-known/openid-configuration`, `${origin}/.well-known/oauth-authorization-server${path}`];
}

/** Reads the metadata of an issuer, and checks that it is the issuer's own. */
async function metadataAt(address: string, issuer: string): Promise<Record<string, unknown>> {
  const metadata = await fetchObject(address);
  const { issuer: named } = metadata;
  if (typeof named !== "string" || !isSameIssuer(named, issuer)) {
    throw new FetchError(
      address,
      `is of the issuer ${typeof named === "string" ? displayUrl(named) : "nobody"}, not ${displayUrl(issuer)}`,
    );
  }
  return metadata;
}

async function keysByMetadata(address: string, issuer: string): Promise<KeySet> {
  const { jwks_uri: keys } = await metadataAt(address, issuer);
  if (typeof keys !== "string" || !URL.canParse(keys)) throw new FetchError(address, "no jwks_uri in the metadata");
  if (!isUsable(keys, issuer)) throw new FetchError(address, `names the jwks_uri ${displayUrl(keys)}, which is not https`);
  return keysAt(keys);
}

/** Whether a value is an HTTP URL, and one with TLS if that of the issuer is. */
function isUsable(url: unknown, issuer: string): url is string {
  if (typeof url !== "string" || !URL.canParse(url)) return false;
  const allowed = issuer.toLowerCase().startsWith("https:") ? ["https:"] : ["https:", "http:"];
  return allowed.includes(new URL(url).protocol);
}

async function keysAt(address: string): Promise<KeySet> {
  const found = (await fetchObject(address)) as unknown as JSONWebKeySet;
  if (!Array.isArray(found.keys) || found.keys.length === 0) throw new FetchError(address, "200, but no keys");
  try {
    return createLocalJWKSet(found);
  } catch {
    throw new FetchError(address, "200, but no valid key set");
  }
}

async function fetchObject(address: string): Promise<Record<string, unknown>> {
  let response: Response;
  let text: string;
  try {
    // Do not follow redirects: report the target, which is the URL to configure.
    response = await outgoingFetch(address, {
      headers: { accept: "application/json" },
      redirect: "manual",
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    text = await response.text();
  } catch (error) {
    throw new FetchError(address, failureReason(error as Error), true);
  }
  const target = response.headers.get("location");
  if (response.status !== 200) throw new FetchError(address, `${response.status}${target === null ? "" : ` to ${displayUrl(target)}`}`);
  const value = parsedJson(text);
  if (typeof value !== "object" || value === null) throw new FetchError(address, "200, but no JSON object");
  return value as Record<string, unknown>;
}

/** Returns the system's error code, which `fetch` wraps. */
function failureReason({ name, cause, message }: Error): string {
  if (name === "TimeoutError") return `no response within ${TIMEOUT_MS / 1000} s`;
  if (cause instanceof OperatorProxyError) return cause.message.replace(/^The/, "the").replace(/\.$/, "");
  return (cause as NodeJS.ErrnoException | undefined)?.code ?? message;
}

/** Removes user, password, query and fragment from a URL, so that it can be shown to anyone. */
export function displayUrl(address: string): string {
  if (!URL.canParse(address)) return JSON.stringify(address.slice(0, 100));
  const { protocol, host, pathname } = new URL(address);
  return `${protocol}//${host}${pathname}`;
}
