import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { withoutSlash } from "../util/text.ts";
import { type Env, httpUrl, list, type Variables, valueOrDefault } from "./variables.ts";

export const MISSING_AUDIENCE =
  "AUTH_AUDIENCE: is missing. Set it to the audience of the tokens for the gateway, or to * to accept all tokens of the issuer.";

/** Configuration of an issuer's tokens. */
export interface IssuerConfig {
  /** URL of the issuer's key set; null to use discovery. */
  jwksUrl: string | null;
  /** Accepted audiences; `*` for any; null for those that an earlier release has stored. */
  authAudience: readonly string[] | "*" | null;
  /** Name of the claim with the tenant ID. */
  authTenantClaim: string;
  /** Name of the claim with the user's email address. */
  authEmailClaim: string;
  /** Tenant of all users; null to read it from the token. */
  authTenant: string | null;
  /** Tenants whose users the issuer may authenticate. */
  authTenants: readonly string[] | "*";
  /** Client ID of the web console at the issuer; null if its users enter a token there. */
  authClientId: string | null;
  /** Scopes that the web console requests. */
  authScope: string;
}

/** An issuer besides the first one. */
export interface NamedIssuer extends IssuerConfig {
  /** Prefix of its user IDs, so that equal ones of two issuers are two users. */
  name: string;
  authUrl: string;
}

/** Configuration of token verification. */
export interface AuthenticationConfig extends IssuerConfig {
  /** URL of the first token issuer; null in dev mode. */
  authUrl: string | null;
  namedIssuers: readonly NamedIssuer[];
}

const TENANT_ID = new RegExp(SCALARS.TenantId.pattern);
const TENANT_RULE = "1 to 64 letters, digits and '._-', and begin with a letter or digit";
/** A comma before another issuer. Others belong to the URL. */
const NEXT_ISSUER = /\s*,\s*(?=(?:[^,/=]*=)?\s*https?:\/\/)/i;
const NAMED_ISSUER = /^([a-z][a-z0-9-]{1,31})=(https?:\/\/.+)$/i;
/** Variables that each issuer has. Those of a named issuer end with its name. */
const ISSUER_VARIABLES = [
  "JWKS_URL",
  "AUTH_AUDIENCE",
  "AUTH_TENANT_CLAIM",
  "AUTH_EMAIL_CLAIM",
  "AUTH_TENANTS",
  "AUTH_TENANT",
  "AUTH_CLIENT_ID",
  "AUTH_SCOPE",
] as const;

/** Reads `AUTH_*` and `JWKS_URL`. Appends invalid values to `problems`. */
export function readAuthentication(env: Variables, problems: string[]): AuthenticationConfig {
  const [first, ...others] = (env["AUTH_URL"] ?? "").split(NEXT_ISSUER);
  const authUrl = httpUrl({ AUTH_URL: first }, "AUTH_URL", problems);
  const isOnlyOne = others.length === 0;
  return {
    authUrl,
    ...readIssuer(env, problems, isOnlyOne ? null : `the issuer ${authUrl}`),
    namedIssuers: readNamedIssuers(env, others, authUrl, problems),
  };
}

/** @param bound the issuer, for the error message, if its tenants have to be configured; null if it may authenticate users of all */
function readIssuer(env: Variables, problems: string[], bound: string | null): IssuerConfig {
  const authTenant = env["AUTH_TENANT"] || null;
  const tenants = list(env, "AUTH_TENANTS");
  if (authTenant !== null && !TENANT_ID.test(authTenant)) problems.push(`AUTH_TENANT: must be ${TENANT_RULE}.`);
  if (authTenant !== null && env["AUTH_TENANT_CLAIM"])
    problems.push(
      "AUTH_TENANT: must not be set together with AUTH_TENANT_CLAIM. It assigns all users to one tenant, whatever their token says.",
    );
  if (authTenant !== null && tenants.length > 0)
    problems.push("AUTH_TENANT: must not be set together with AUTH_TENANTS. It assigns all users to one tenant.");
  const isForAny = tenants.length === 1 && tenants[0] === "*";
  if (!isForAny && !tenants.every((tenant) => TENANT_ID.test(tenant)))
    problems.push(`AUTH_TENANTS: must be * or a comma-separated list of tenants. Each must be ${TENANT_RULE}.`);
  if (bound !== null && authTenant === null && tenants.length === 0)
    problems.push(
      `AUTH_TENANTS: is missing. Set it to the tenants whose users ${bound} authenticates, for instance acme,acme-lab, or to * for all. If all its users belong to one tenant, set AUTH_TENANT instead.`,
    );
  return {
    jwksUrl: httpUrl(env, "JWKS_URL", problems),
    authAudience: audience(env),
    authTenantClaim: valueOrDefault(env, "AUTH_TENANT_CLAIM"),
    authEmailClaim: valueOrDefault(env, "AUTH_EMAIL_CLAIM"),
    authTenant,
    authTenants: isForAny || tenants.length === 0 ? "*" : tenants,
    authClientId: env["AUTH_CLIENT_ID"] || null,
    authScope: valueOrDefault(env, "AUTH_SCOPE"),
  };
}

/** @param first URL of the first issuer */
function readNamedIssuers(env: Variables, entries: readonly string[], first: string | null, problems: string[]): NamedIssuer[] {
  const names = new Set<string>();
  const urls = new Set([withoutSlash(first ?? "")]);
  return entries.flatMap((entry) => {
    const [, given = "", authUrl = ""] = NAMED_ISSUER.exec(entry) ?? [];
    const name = given.toLowerCase();
    if (!URL.canParse(authUrl)) {
      problems.push(
        `AUTH_URL: must have a name of 2 to 32 letters, digits and '-' before each issuer but the first, like acme=https://login.acme.example. It has ${JSON.stringify(entry)}.`,
      );
      return [];
    }
    const suffix = name.toUpperCase().replaceAll("-", "_");
    if (suffix === "CLAIM" || names.has(suffix)) problems.push(`AUTH_URL: must not use the name ${name}. Choose another for ${authUrl}.`);
    if (urls.has(withoutSlash(authUrl))) problems.push(`AUTH_URL: must name each issuer only once. It names ${authUrl} twice.`);
    names.add(suffix);
    urls.add(withoutSlash(authUrl));
    const own: string[] = [];
    const variables = Object.fromEntries(ISSUER_VARIABLES.map((variable) => [variable, (env as Env)[`${variable}_${suffix}`]]));
    const issuer = readIssuer(variables, own, `the issuer ${authUrl}`);
    if (issuer.authAudience === null) own.push(MISSING_AUDIENCE);
    problems.push(...own.map((problem) => problem.replace(new RegExp(`\\b(${ISSUER_VARIABLES.join("|")})\\b`, "g"), `$1_${suffix}`)));
    return [{ name, authUrl, ...issuer }];
  });
}

/** Reads a comma-separated list of audiences. Also accepts the whole text as an audience, as one may contain a comma. */
function audience(env: Variables): IssuerConfig["authAudience"] {
  const text = env["AUTH_AUDIENCE"];
  if (!text) return null;
  return text.trim() === "*" ? "*" : [...new Set([text, ...list(env, "AUTH_AUDIENCE")])];
}
