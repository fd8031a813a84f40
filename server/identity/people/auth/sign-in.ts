import { setTimeout as delay } from "node:timers/promises";
import type { SignInIssuer, SignInMethods } from "../../../../generated/gateway/types.ts";
import type { IssuerConfig } from "../../../core/config/authentication.ts";
import type { IdentityConfig } from "../../../core/config/identity.ts";

/** Time after which the endpoints are looked for again if the issuer did not respond, in ms. */
const PAUSE_MS = 30_000;
/** Time for which a page waits for the endpoints of an issuer, in ms. Later pages have them. */
const TIMEOUT_MS = 1000;

/** Returns a function that finds out how people sign in; it returns null in dev mode. */
export function signInWith(
  config: Omit<IdentityConfig, "autoJoinRole"> & { devMode: boolean },
  now: () => number,
): () => Promise<SignInMethods | null> {
  const { devMode, authUrl, namedIssuers, builtinIdentity } = config;
  const searches = [
    ...(authUrl === null ? [] : [issuerSearch(new URL(authUrl).host, authUrl, config, now)]),
    ...namedIssuers.map((issuer) => issuerSearch(issuer.name, issuer.authUrl, issuer, now)),
  ];
  return async () => {
    if (devMode) return null;
    if (builtinIdentity !== null) {
      return { hasAccounts: true, canSendEmail: builtinIdentity.smtpUrl !== null, isOpen: builtinIdentity.isOpen };
    }
    // An issuer that is down must not hold up the users of the others.
    const issuers = await Promise.all(searches.map((search) => Promise.race([search(), delay(TIMEOUT_MS, null, { ref: false })])));
    return { issuers: issuers.filter((issuer) => issuer !== null) };
  };
}

/** Returns a function that finds an issuer's endpoints; it returns null if its users enter a token, and while it does not respond. */
function issuerSearch(
  name: string,
  url: string,
  { authClientId: clientId, authScope: scope, authAudience }: IssuerConfig,
  now: () => number,
): () => Promise<SignInIssuer | null> {
  if (clientId === null) return async () => null;
  let found: { readonly issuer: Promise<SignInIssuer | null>; readonly retryAt: number } | undefined;
  const search = async (): Promise<SignInIssuer | null> => {
    const { findEndpoints } = await import("./key-search.ts");
    const endpoints = await findEndpoints(url);
    if (endpoints === null) return null;
    if (found !== undefined) found = { ...found, retryAt: Number.POSITIVE_INFINITY };
    const audience = typeof authAudience === "object" && authAudience?.length === 1 ? authAudience[0] : undefined;
    return { name, clientId, scope, ...(audience === undefined ? {} : { audience }), ...endpoints };
  };
  return () => {
    if (found === undefined || now() >= found.retryAt) found = { issuer: search(), retryAt: now() + PAUSE_MS };
    return found.issuer;
  };
}
