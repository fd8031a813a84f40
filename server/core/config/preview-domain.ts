import type { Variables } from "./variables.ts";

const DOMAIN_NAME = /^(?=.{1,200}$)(?:[a-z\d](?:[a-z\d-]*[a-z\d])?\.)*[a-z](?:[a-z\d-]*[a-z\d])?$/;

/**
 * Reads `PREVIEW_DOMAIN`.
 *
 * @param ownUrls addresses of the gateway and of the pages that may use it
 */
export function readPreviewDomain(env: Variables, ownUrls: readonly string[], problems: string[]): string | null {
  const domain = env["PREVIEW_DOMAIN"]?.trim().toLowerCase();
  if (!domain) return null;
  const isRelated = (host: string) => `.${host}`.endsWith(`.${domain}`) || domain.endsWith(`.${host}`);
  if (!DOMAIN_NAME.test(domain))
    problems.push("PREVIEW_DOMAIN: must be a domain name without a scheme or a port, like example-previews.net.");
  else if (env["DATABASE_URL"]) problems.push("PREVIEW_DOMAIN: a cluster has no previews. Remove this variable or DATABASE_URL.");
  else if (domain !== "localhost" && ownUrls.some((url) => URL.canParse(url) && isRelated(new URL(url).hostname))) {
    problems.push("PREVIEW_DOMAIN: must be a separate domain, neither above nor below the hosts of PUBLIC_URL and ALLOWED_ORIGINS.");
  }
  return domain;
}
