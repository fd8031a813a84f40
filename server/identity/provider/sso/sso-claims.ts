import { LIMITS } from "../../../../generated/gateway/limits.ts";

import { isRecord } from "../../../core/util/objects.ts";

/* Reads what a single sign-on provider reports about a person and their sign-in. Pure. */

/** Claims of a verified ID token, or of the UserInfo endpoint. */
export type ProviderClaims = Readonly<Record<string, unknown>>;

/** A sign-in, as its provider reports it. */
export interface ReportedSignIn {
  /** Session at the provider. */
  readonly sid: string | null;
  /** Null if the provider does not report groups. */
  readonly groups: readonly string[] | null;
  /** Time at which the person last proved who they are, in Unix milliseconds; null if it is not reported. */
  readonly authTime: number | null;
  readonly hasSecondFactor: boolean;
}

/** Google never asks people to sign in again for an application, and ignores `max_age`. */
const GOOGLE = "https://accounts.google.com";
/** Values of `amr` or `acr` that stand for several factors: of RFC 8176, EAP, PAPE, REFEDS, Entra ID, AD FS and Okta. */
const SEVERAL_FACTORS = new Set([
  ...["mfa", "ngcmfa", "phr", "phrh", "urn:okta:loa:2fa:any"],
  "http://schemas.openid.net/pape/policies/2007/06/multi-factor",
  "http://schemas.openid.net/pape/policies/2007/06/multi-factor-physical",
  "http://schemas.microsoft.com/claims/multipleauthn",
  "https://refeds.org/profile/mfa",
]);
/** Values of `amr` by what they prove: knowledge, possession, a biometric feature. */
const FACTORS = [
  ["pwd", "pin", "kba"],
  ["otp", "sms", "tel", "hwk", "swk", "sc", "pop", "fido"],
  ["fpt", "face", "iris", "retina", "vbm"],
];
/** Levels of `acr` above that of a password, as Keycloak numbers them. */
const HIGHER_LEVEL = /^[2-4]$/;
const ADDRESS = /^\S{1,64}@[^\s@]{1,255}$/;

/** Returns the address of a person in lower case; null if there is none. Without `email`, Entra ID and AD FS have the sign-in name. */
export function readAddress(idToken: ProviderClaims, userInfo: ProviderClaims): string | null {
  // Elsewhere, people may choose their `preferred_username`.
  const signInName = idToken["tid"] === undefined ? undefined : idToken["preferred_username"];
  const candidates = [userInfo["email"], idToken["email"], idToken["upn"], signInName].flatMap(texts);
  return candidates.find((candidate) => ADDRESS.test(candidate))?.toLowerCase() ?? null;
}

/** Returns the name of a person; empty if there is none. */
export function readName(idToken: ProviderClaims, userInfo: ProviderClaims): string {
  return [userInfo["name"], idToken["name"]].flatMap(texts)[0] ?? "";
}

/** Reads how and when a person has signed in. Only the ID token counts for that. @param now Unix milliseconds */
export function readReportedSignIn(idToken: ProviderClaims, userInfo: ProviderClaims, now: number, groupsClaim = "groups"): ReportedSignIn {
  const { iss, sid, auth_time: seconds } = idToken;
  const groups = claimAt(idToken, groupsClaim) ?? claimAt(userInfo, groupsClaim) ?? null;
  const reported = typeof seconds === "number" && seconds > 0 ? Math.min(seconds * 1000, now) : null;
  return {
    sid: texts(sid)[0] ?? null,
    groups: groups === null ? null : texts(groups),
    authTime: iss === GOOGLE ? now : reported,
    hasSecondFactor: hasSecondFactor(texts(idToken["amr"]), texts(idToken["acr"])),
  };
}

/**
 * Whether a sign-in is within the maximum age of its provider. A browser can remove `max_age` from the request, and the provider then need
 * not report the time. So the time is required where a tenant has shortened the age.
 *
 * @param now Unix milliseconds
 */
export function isWithinAge({ authTime }: ReportedSignIn, now: number, maxAgeMs: number = LIMITS.singleSignOnAge): boolean {
  return authTime === null ? maxAgeMs >= LIMITS.singleSignOnAge : now - authTime < maxAgeMs;
}

/** Whether a token is of a personal Google account with an address elsewhere. It outlives the mailbox, and no company can disable it. */
export function isUnhostedAtGoogle({ iss, hd }: ProviderClaims, email: string): boolean {
  return (iss === GOOGLE || `https://${iss}` === GOOGLE) && !hd && !email.endsWith("@gmail.com");
}

function hasSecondFactor(methods: readonly string[], levels: readonly string[]): boolean {
  if ([...methods, ...levels].some((value) => SEVERAL_FACTORS.has(value))) return true;
  if (levels.some((level) => HIGHER_LEVEL.test(level))) return true;
  return FACTORS.filter((kind) => kind.some((method) => methods.includes(method))).length > 1;
}

/** Returns a claim by its name or path, such as `realm_access.roles`. Names may contain dots, as URLs and client IDs do. */
function claimAt(claims: ProviderClaims, path: string): unknown {
  if (Object.hasOwn(claims, path)) return claims[path];
  return Object.entries(claims)
    .map(([name, value]) => (isRecord(value) && path.startsWith(`${name}.`) ? claimAt(value, path.slice(name.length + 1)) : undefined))
    .find((value) => value !== undefined);
}

/** Returns the texts of a claim. Providers send a list of one as a text, and the reverse. */
function texts(claim: unknown): string[] {
  return [claim].flat().filter((value): value is string => typeof value === "string" && value !== "");
}
