import { isAddressRange } from "../../../packages/network/address-ranges.ts";
import type { VariableName } from "./variable-definitions.ts";
import { list, type Variables, valueOrDefault } from "./variables.ts";

const DOMAIN_NAME = /^(?=.{1,200}$)(?:[a-z\d](?:[a-z\d-]*[a-z\d])?\.)*[a-z](?:[a-z\d-]*[a-z\d])?$/;

const LOOPBACK_RANGES = ["127.0.0.0/8", "::1"];

/** Network configuration. */
export interface NetworkConfig {
  port: number;
  host: string;
  /** Origins of web pages that are allowed to connect. */
  allowedOrigins: readonly string[];
  /** Addresses and ranges of the reverse proxies whose forwarding headers are trusted. */
  trustedProxies: readonly string[];
  /** URL at which users reach the gateway; null if it is the listening address. */
  publicUrl: string | null;
  /** Domain below which previews have their hosts; null if it is not configured. */
  previewDomain: string | null;
}

const LOOPBACK_HOST = /^(localhost|127(\.\d{1,3}){3}|::1)$/;

/** Reads `PORT`, `HOST`, `ALLOWED_ORIGINS`, `TRUSTED_PROXIES`, `PUBLIC_URL` and `PREVIEW_DOMAIN`. */
export function readNetwork(env: Variables, devMode: boolean, problems: string[]): NetworkConfig {
  // Accept an IPv6 address in brackets, as in a URL.
  const host = (env["HOST"] || (devMode ? "127.0.0.1" : "0.0.0.0")).replace(/^\[(.+)\]$/, "$1");
  if (devMode && !LOOPBACK_HOST.test(host)) {
    problems.push(
      "HOST: must be a loopback address in dev mode, which has no authentication. Use 127.0.0.1, or set DEV_MODE=false and AUTH_URL.",
    );
  }
  return {
    port: port(env, problems),
    host,
    allowedOrigins: origins(env, problems),
    trustedProxies: proxies(env, problems),
    publicUrl: publicUrl(env, problems),
    previewDomain: readPreviewDomain(env, [env["PUBLIC_URL"] ?? "", ...list(env, "ALLOWED_ORIGINS")], problems),
  };
}

function port(env: Variables, problems: string[]): number {
  const text = valueOrDefault(env, "PORT");
  const value = Number(text);
  if (!/^\d+$/.test(text) || value > 65535) problems.push("PORT: must be a number from 0 to 65535; 0 selects a free port.");
  return value;
}

function origins(env: Variables, problems: string[]): string[] {
  const listed = list(env, "ALLOWED_ORIGINS");
  for (const origin of listed) {
    if (!URL.canParse(origin) || new URL(origin).origin !== origin) {
      problems.push(`ALLOWED_ORIGINS: "${origin}" is not an origin. Write it like https://app.example.com.`);
    }
  }
  return listed;
}

function proxies(env: Variables, problems: string[]): string[] {
  const listed = list(env, "TRUSTED_PROXIES");
  for (const range of listed) {
    if (!isAddressRange(range)) {
      problems.push(`TRUSTED_PROXIES: "${range}" is not an address or a range of them. Write it like 10.0.0.7, 10.0.0.0/8 or fd00::/8.`);
    }
  }
  return listed;
}

function publicUrl(env: Variables, problems: string[]): string | null {
  const text = env["PUBLIC_URL"]?.trim();
  if (!text) return null;
  const url = URL.parse(text);
  const isPlain = url !== null && /^https?:$/.test(url.protocol) && /^[^?#@\\]*$/.test(text) && !url.pathname.startsWith("//");
  if (!isPlain) problems.push("PUBLIC_URL: must be an http or https URL with or without a path, like https://example.com/gateway.");
  return text;
}

/**
 * Reads `PREVIEW_DOMAIN`.
 *
 * @param ownUrls addresses of the gateway and of the pages that may use it
 */
function readPreviewDomain(env: Variables, ownUrls: readonly string[], problems: string[]): string | null {
  const domain = env["PREVIEW_DOMAIN"]?.trim().toLowerCase();
  if (!domain) return null;
  const isRelated = (host: string) => `.${host}`.endsWith(`.${domain}`) || domain.endsWith(`.${host}`);
  if (!DOMAIN_NAME.test(domain))
    problems.push("PREVIEW_DOMAIN: must be a domain name without a scheme or a port, like example-previews.net.");
  else if (domain !== "localhost" && ownUrls.some((url) => URL.canParse(url) && isRelated(new URL(url).hostname))) {
    problems.push("PREVIEW_DOMAIN: must be a separate domain, neither above nor below the hosts of PUBLIC_URL and ALLOWED_ORIGINS.");
  }
  return domain;
}

/** Reads the private addresses and ranges that the gateway may contact for one purpose. Dev mode adds loopback. */
export function readPrivateNetworks(env: Variables, name: VariableName, devMode: boolean, problems: string[]): readonly string[] {
  const networks = list(env, name);
  if (!networks.every(isAddressRange)) problems.push(`${name}: must be a comma-separated list of addresses and ranges, like 10.0.0.0/8.`);
  return devMode ? [...networks, ...LOOPBACK_RANGES] : networks;
}
