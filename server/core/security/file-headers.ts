/** Prevents that a browser runs anything in a file, takes it for a page of the gateway, or passes a signed link on. */
export const SAFE_FILE_HEADERS = {
  "content-security-policy": "default-src 'none'; frame-ancestors 'none'; sandbox",
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
} as const;
