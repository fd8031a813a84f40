import type { Config } from "../../../core/config/environment.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { DEFAULT_LIMITS } from "../../../transports/rest/request-limits.ts";

/** Reports the limits of REST requests in production. */
export function checkRateLimits({ devMode, readLimit, writeLimit, expensiveLimit }: Config): Finding[] {
  if (devMode) return [];
  const { read, write, expensive } = DEFAULT_LIMITS;
  const counts = `${readLimit ?? read} reading, ${writeLimit ?? write} writing and ${expensiveLimit ?? expensive} expensive`;
  return [{ check: "rate limits", status: "ok", message: `Each caller can send ${counts} REST requests a minute.` }];
}
