import type { VariableName } from "./variable-definitions.ts";
import type { Variables } from "./variables.ts";

/** Maximum numbers of REST requests that a caller can send in a minute, by class. Null if a class has no limit. */
export interface RateLimitConfig {
  readLimit: number | null;
  writeLimit: number | null;
  expensiveLimit: number | null;
}

/** Reads `RATE_LIMIT_READ`, `RATE_LIMIT_WRITE` and `RATE_LIMIT_EXPENSIVE`. */
export function readRateLimits(env: Variables, problems: string[]): RateLimitConfig {
  return {
    readLimit: readRateLimit(env, "RATE_LIMIT_READ", problems),
    writeLimit: readRateLimit(env, "RATE_LIMIT_WRITE", problems),
    expensiveLimit: readRateLimit(env, "RATE_LIMIT_EXPENSIVE", problems),
  };
}

function readRateLimit(env: Variables, name: VariableName, problems: string[]): number | null {
  const text = env[name];
  if (!text) return null;
  if (!/^[1-9]\d{0,8}$/.test(text)) problems.push(`${name}: must be a number of requests per minute from 1 to 999999999.`);
  return Number(text);
}
