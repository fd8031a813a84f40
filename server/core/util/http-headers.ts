import type { IncomingHttpHeaders } from "node:http";
import { validateHeaderName, validateHeaderValue } from "node:http";

/** Prevents that a browser runs anything in a file, takes it for a page of the gateway, or passes a signed link on. */
export const SAFE_FILE_HEADERS = {
  "content-security-policy": "default-src 'none'; frame-ancestors 'none'; sandbox",
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
} as const;

/** Whether HTTP allows the name and the value of a header. */
export function isHeader(name: string, value: string): boolean {
  try {
    validateHeaderName(name);
    validateHeaderValue(name, value);
    return true;
  } catch {
    return false;
  }
}

/** Returns the time in a header `Retry-After`, which has seconds or a date, in Unix milliseconds; null if it is missing or invalid. */
export function retryTime(value: string | undefined, now: number): number | null {
  if (value === undefined) return null;
  const time = /^\d{1,9}(?:\.\d+)?$/.test(value) ? now + Math.ceil(Number(value) * 1000) : Date.parse(value);
  return Number.isNaN(time) ? null : time;
}

/** Returns the token in the header `Authorization`. */
export function bearerOf({ authorization = "" }: IncomingHttpHeaders): string | undefined {
  return /^Bearer +(.+)$/i.exec(authorization)?.[1];
}
