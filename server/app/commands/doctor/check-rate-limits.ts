import { existsSync } from "node:fs";
import type { Config } from "../../../core/config/environment.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { defaultLimits, hasOwnLimits } from "../../../transports/rest/request-limits.ts";
import { readDataOrigin } from "../../data-origin.ts";

const check = "rate limits";
const remedy = "Set RATE_LIMIT_READ, RATE_LIMIT_WRITE and RATE_LIMIT_EXPENSIVE.";

/** Reports the limits of REST requests in production, unless the operator has chosen them. */
export async function checkRateLimits(config: Config): Promise<Finding[]> {
  if (config.devMode || hasOwnLimits(config)) return [];
  const layout = new Layout(config.cluster?.filesDir ?? config.dataDir);
  // Another check reports a data folder that cannot be read.
  const origin = await readDataOrigin(layout).catch(() => null);
  if (origin === null) return [];
  const limits = defaultLimits(config, origin.hasRateLimits);
  if (limits === null) {
    const message = "REST requests have no rate limit, because an earlier version has created this installation.";
    return [{ check, status: "warning", message, remedy }];
  }
  // Only a machine on which a gateway has run has the record of a cluster.
  const isKnown = config.cluster === null || existsSync(layout.sandboxDefaults);
  const exception = isKnown ? "" : " A cluster that an earlier version has created has no limit; run this beside a gateway to find out.";
  const message = `Each caller can send ${limits.read} reading, ${limits.write} writing and ${limits.expensive} expensive REST requests a minute.`;
  return [{ check, status: "ok", message: message + exception }];
}
