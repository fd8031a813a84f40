import { signal } from "@preact/signals";
import { type Grant, hasAccounts, leaveToAccount, refreshed, sessionGrant } from "./authorization.ts";

/** Set while the page waits for a token. `reason` explains why the last one is not accepted any more. */
export const signInRequest = signal<{ readonly reason: string | null } | null>(null);

/** Whether the page completes a sign-in from which the person has returned. */
export const isEntering = signal(false);

/** Time before its expiry at which a token is replaced, in ms. */
const LEAD_MS = 60_000;

/** The token lives in memory alone: it is neither in an address nor in storage. */
let grant: Grant | null = null;
let waiting: PromiseWithResolvers<string> | null = null;
let renewing: Promise<Grant | null> | null = null;

/** Returns a valid token, after the person has signed in if necessary. @throws Error if the issuer cannot be reached to renew it */
export async function token(): Promise<string> {
  if (grant !== null && Date.now() < grant.expiresAt - LEAD_MS) return grant.token;
  const { refreshToken, issuer } = grant ?? {};
  const isRenewable = refreshToken !== undefined && issuer !== undefined;
  if (hasAccounts || isRenewable) {
    renewing ??= (isRenewable ? refreshed(refreshToken, issuer) : sessionGrant()).finally(() => {
      renewing = null;
    });
    try {
      const renewed = await renewing;
      if (renewed !== null) {
        grant = renewed;
        return renewed.token;
      }
    } catch (error) {
      // The refresh token is kept for the next try.
      if (grant === null || Date.now() >= grant.expiresAt) throw error;
    }
  }
  if (grant !== null && Date.now() < grant.expiresAt) return grant.token;
  grant = null;
  if (hasAccounts) leaveToAccount();
  else signInRequest.value ??= { reason: null };
  waiting ??= Promise.withResolvers();
  return waiting.promise;
}

/** Continues with a token that the person has got or entered. */
export function signedIn(given: Grant): void {
  grant = given;
  signInRequest.value = null;
  waiting?.resolve(given.token);
  waiting = null;
}

/** Discards a token that was rejected, and asks for another one. The next call of `token` gets one if the browser has a session. */
export function signInAgain(reason: string | null): void {
  grant = null;
  if (!hasAccounts) signInRequest.value = { reason };
}
