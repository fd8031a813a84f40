import type { EmailConfig } from "./email.ts";
import { readPrivateNetworks } from "./private-networks.ts";
import { readSocialClients, type SocialClient } from "./social-sign-in.ts";
import { oneOf, type Variables } from "./variables.ts";

/** Configuration of the gateway's own identity provider. */
export interface BuiltinIdentityConfig {
  /** URL at which people reach the gateway, without a trailing slash. */
  readonly publicUrl: string;
  /** Mail server; null to send no email. */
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
export interface BuiltinIdentityContext {
  readonly devMode: boolean;
  readonly authUrl: string | null;
  readonly mail: EmailConfig | null;
}

const IP_ADDRESS = /^(\d{1,3}(\.\d{1,3}){3}|\[.*\])$/;

/** Reads `IDENTITY`, `SIGN_UP` and `SIGN_IN_…`. Returns null if the gateway is no identity provider. */
export function readBuiltinIdentity(
  env: Variables,
  { devMode, authUrl, mail }: BuiltinIdentityContext,
  problems: string[],
): BuiltinIdentityConfig | null {
  const fallback = env["NODE_ENV"] === "production" && !devMode && authUrl === null ? "builtin" : "off";
  const hasAccounts = oneOf(env, "IDENTITY", ["builtin", "off"], fallback, problems) === "builtin";
  const socialClients = readSocialClients(env, hasAccounts, problems);
  if (!hasAccounts) return null;
  if (devMode) problems.push("IDENTITY: must not be builtin in dev mode, which has no authentication. Set DEV_MODE=false as well.");
  if (authUrl !== null) problems.push("IDENTITY: must not be builtin together with AUTH_URL. Remove one of them.");
  const publicUrl = env["PUBLIC_URL"]?.trim().replace(/\/+$/, "") ?? "";
  const { hostname, protocol } = URL.canParse(publicUrl) ? new URL(publicUrl) : { hostname: "", protocol: "" };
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
  return { publicUrl, smtpUrl: mail?.smtpUrl ?? null, mailFrom: mail?.from ?? "", isOpen, providerNetworks, socialClients };
}
