import { ROLES } from "../../../generated/gateway/permissions.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { type AuthenticationConfig, readAuthentication } from "./authentication.ts";
import { readPrivateNetworks } from "./network.ts";
import { readSocialClients, type SocialClient } from "./social-sign-in.ts";
import { oneOf, type Variables, valueOrDefault } from "./variables.ts";

const IP_ADDRESS = /^(\d{1,3}(\.\d{1,3}){3}|\[.*\])$/;

/** Configuration of authentication and of new users. */
export interface IdentityConfig extends AuthenticationConfig {
  /** Role assigned to new users with a valid token; null to reject them. */
  autoJoinRole: string | null;
  /** The gateway's own identity provider; null if people sign in elsewhere, or not at all. */
  builtinIdentity: BuiltinIdentityConfig | null;
  /** Null if the gateway sends no email. */
  email: EmailConfig | null;
}

/** Reads `AUTH_*`, `JWKS_URL`, `AUTO_JOIN_ROLE`, the SMTP server, and the settings of the gateway's own identity provider. */
export function readIdentity(env: Variables, devMode: boolean, problems: string[]): IdentityConfig {
  const authentication = readAuthentication(env, problems);
  const email = readEmailConfig(env, problems);
  const builtinIdentity = readBuiltinIdentity(env, { devMode, authUrl: authentication.authUrl, email }, problems);
  if (!devMode && authentication.authUrl === null && builtinIdentity === null) {
    problems.push("AUTH_URL: is missing. Set it to the issuer of your tokens, for instance https://login.example.com.");
  }
  return { ...authentication, autoJoinRole: autoJoinRole(env, problems), builtinIdentity, email };
}

function autoJoinRole(env: Variables, problems: string[]): string | null {
  const text = valueOrDefault(env, "AUTO_JOIN_ROLE");
  if (text === "none") return null;
  const { pattern, maxLength } = SCALARS.RoleName;
  if (!new RegExp(pattern).test(text) || text.length < 2 || text.length > maxLength) {
    problems.push(`AUTO_JOIN_ROLE: must be ${ROLES.join(", ")}, a custom role with at least two characters, or none.`);
  }
  return text;
}

/** Configuration of the gateway's own identity provider. */
export interface BuiltinIdentityConfig {
  /** URL at which people reach the gateway, without a trailing slash. */
  readonly publicUrl: string;
  /** SMTP server; null to send no email. */
  readonly smtpUrl: string | null;
  /** Sender of email. */
  readonly mailFrom: string;
  /** Whether everybody may create an account, and joins the first tenant with a confirmed address. */
  readonly isOpen: boolean;
  /** Private addresses and ranges in which single sign-on providers may be. */
  readonly providerNetworks: readonly string[];
  /** Registrations at GitHub, Google and Microsoft; by default none. */
  readonly socialClients?: readonly SocialClient[];
}

/** Context of the variables: other settings that decide whether people can sign in at the gateway. */
interface BuiltinIdentityContext {
  readonly devMode: boolean;
  readonly authUrl: string | null;
  readonly email: EmailConfig | null;
}

/** Reads `IDENTITY`, `SIGN_UP` and `SIGN_IN_…`. Returns null if the gateway is not an identity provider. */
function readBuiltinIdentity(
  env: Variables,
  { devMode, authUrl, email }: BuiltinIdentityContext,
  problems: string[],
): BuiltinIdentityConfig | null {
  const fallback = env["NODE_ENV"] === "production" && !devMode && authUrl === null ? "builtin" : "off";
  const hasAccounts = oneOf(env, "IDENTITY", ["builtin", "off"], fallback, problems) === "builtin";
  const socialClients = readSocialClients(env, hasAccounts, problems);
  if (!hasAccounts) return null;
  if (devMode) problems.push("IDENTITY: must not be builtin in dev mode, which has no authentication. Set DEV_MODE=false as well.");
  if (authUrl !== null) problems.push("IDENTITY: must not be builtin together with AUTH_URL. Remove one of them.");
  const publicUrl = env["PUBLIC_URL"]?.trim().replace(/\/+$/, "") ?? "";
  const { hostname, protocol } = URL.parse(publicUrl) ?? { hostname: "", protocol: "" };
  if (publicUrl === "") {
    problems.push(
      "PUBLIC_URL: is missing. Set it to the URL at which people reach the gateway, for instance https://agents.example.com. If they sign in elsewhere, set AUTH_URL to the issuer of their tokens.",
    );
  } else if (IP_ADDRESS.test(hostname)) {
    problems.push("PUBLIC_URL: must have a host name instead of an IP address, because passkeys belong to a name.");
  } else if (protocol === "http:" && hostname !== "localhost") {
    problems.push("PUBLIC_URL: must begin with https://, because people send their passwords to it. Only localhost may use http.");
  }
  const providerNetworks = readPrivateNetworks(env, "SIGN_IN_PROVIDER_NETWORKS", devMode, problems);
  const isOpen = oneOf(env, "SIGN_UP", ["invited", "open"], "invited", problems) === "open";
  if (isOpen && !env["SMTP_URL"])
    problems.push("SIGN_UP: must not be open without SMTP_URL, because people join only after they have confirmed their address by email.");
  return { publicUrl, smtpUrl: email?.smtpUrl ?? null, mailFrom: email?.from ?? "", isOpen, providerNetworks, socialClients };
}

/** The SMTP server by which the gateway sends email. */
interface EmailConfig {
  readonly smtpUrl: string;
  /** Sender. */
  readonly from: string;
}

/** Reads `SMTP_URL` and `MAIL_FROM`. Returns null if the gateway sends no email. */
function readEmailConfig(env: Variables, problems: string[]): EmailConfig | null {
  const { SMTP_URL: smtpUrl, PUBLIC_URL: publicUrl = "", MAIL_FROM: from } = env;
  if (!smtpUrl) return null;
  if (!URL.canParse(smtpUrl) || !/^smtps?:$/.test(new URL(smtpUrl).protocol)) {
    problems.push("SMTP_URL: must be the URL of a mail server, like smtps://user:password@mail.example.com.");
  }
  const host = URL.parse(publicUrl)?.hostname ?? "localhost";
  return { smtpUrl, from: from || `Diminuendo <no-reply@${host}>` };
}
