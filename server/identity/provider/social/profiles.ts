import { z } from "zod";
import type { SocialClient } from "../../../core/config/social-sign-in.ts";
import { isUnhostedAtGoogle, type ProviderClaims, readAddress, readName } from "../sso/sso-claims.ts";
import { readVerified } from "../sso/sso-links.ts";

/* Reads who a person is at GitHub, Google and Microsoft. Pure. */

/** An email address in lower case. */
export interface ReportedAddress {
  readonly email: string;
  /** Whether the person has had the address at some time. It may be somebody else's by now. */
  readonly isVerified: boolean;
  /** Whether the person has it now, which only the service that manages its domain knows. */
  readonly isCurrent: boolean;
}

/** A person at a service. */
export interface SocialProfile {
  /** Never changes, and is never given to somebody else. */
  readonly sub: string;
  readonly name: string;
  /** The preferred one first. */
  readonly addresses: readonly ReportedAddress[];
}

/** Directory of all personal Microsoft accounts, whose addresses Microsoft has verified. */
const PERSONAL = "9188040d-6c67-4c5b-b112-36a304b66dad";
const MICROSOFT_MAILBOX = /@(outlook|hotmail|live|msn)\.com$/;
const GOOGLE_ISSUERS = ["https://accounts.google.com", "accounts.google.com"];
/** Addresses that GitHub makes up for commits. They receive no email. */
const NO_REPLY = /@users\.noreply\.github\.com$/;

const gitHubUser = z.object({ id: z.number().int(), login: z.string(), name: z.string().nullish() });
const gitHubEmails = z.array(z.object({ email: z.string(), primary: z.boolean(), verified: z.boolean() }));
const idToken = z.object({ iss: z.string(), sub: z.string().min(1), aud: z.string(), exp: z.number() });
const microsoftUser = z.object({ tid: z.string().min(1), oid: z.string().min(1) });

/** Reads the answers to `GET /user` and `GET /user/emails`, which has the private addresses, too. @throws Error if they are malformed */
export function readGitHubProfile(user: unknown, emails: unknown): SocialProfile {
  const { id, login, name } = gitHubUser.parse(user);
  const addresses = gitHubEmails
    .parse(emails)
    .toSorted((a, b) => Number(b.verified) - Number(a.verified) || Number(b.primary) - Number(a.primary))
    .map(({ email, verified }) => ({ email: email.toLowerCase(), isVerified: verified, isCurrent: false }))
    .filter(({ email }) => !NO_REPLY.test(email));
  return { sub: String(id), name: name || login, addresses };
}

/**
 * Reads an ID token that the token endpoint of Google or Microsoft has returned, for which TLS replaces the signature (OpenID Connect
 * Core, 3.1.3.7). Returns null for an account of another directory than the client's.
 *
 * @param now Unix milliseconds
 * @throws Error if it is not a current token of the service for this client
 */
export function readIdTokenProfile(
  { service, clientId, directory }: SocialClient,
  claims: ProviderClaims,
  now: number,
): SocialProfile | null {
  const { iss, sub, aud, exp } = idToken.parse(claims);
  const user = service === "microsoft" ? microsoftUser.parse(claims) : null;
  const issuers = user === null ? GOOGLE_ISSUERS : [`https://login.microsoftonline.com/${user.tid}/v2.0`];
  if (!issuers.includes(iss) || aud !== clientId || exp * 1000 <= now)
    throw new Error("The ID token has a wrong issuer, audience or time.");
  if (user !== null && !isInDirectory(user.tid, directory)) return null;
  const email = readAddress(claims, {});
  const addresses = email === null ? [] : [user === null ? googleAddress(email, claims) : microsoftAddress(email, claims)];
  return { sub: user === null ? sub : `${user.tid}.${user.oid}`, name: readName(claims, {}), addresses };
}

function googleAddress(email: string, claims: ProviderClaims): ReportedAddress {
  const isVerified = readVerified(email, [claims]) === true;
  return { email, isVerified, isCurrent: isVerified && !isUnhostedAtGoogle(claims, email) };
}

function microsoftAddress(email: string, claims: ProviderClaims): ReportedAddress {
  const { tid, iss, idp = iss } = claims;
  // The administrator of any directory can give its people any address.
  const isVerified = readVerified(email, [claims]) ?? (tid === PERSONAL && claims["email"] !== undefined);
  // Guests have another `idp`, and get `xms_edov` for the address of a personal account, too.
  return { email, isVerified, isCurrent: isVerified && (tid === PERSONAL ? MICROSOFT_MAILBOX.test(email) : idp === iss) };
}

function isInDirectory(id: string, directory = "common"): boolean {
  return [id, "common", id === PERSONAL ? "consumers" : "organizations"].includes(directory);
}
