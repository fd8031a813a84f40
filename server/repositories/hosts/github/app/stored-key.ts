import { createPrivateKey, type KeyObject } from "node:crypto";

/** The first body between armor lines, whose hyphens may have become dashes. */
const ARMORED = /BEGIN\s*(?:RSA\s*)?PRIVATE\s*KEY\s*\p{Pd}+([^\p{Pd}]*)/u;
/** Line ends as JSON, shells and URLs escape them. */
const ESCAPED_LINE_END = /(?<!\\)\\+[nrt]|%0[AD]/gi;

/**
 * Reads the stored key of a GitHub App. Releases up to 0.4.0 stored it as it was given: on one line, as their console always sent it,
 * quoted, without its armor, or encoded once more. It is converted here, because a migration of the database cannot decrypt it. Pure.
 */
export function storedPrivateKey(stored: string): KeyObject {
  const decoded = Buffer.from(stored, "base64").toString("latin1");
  const text = (decoded.includes("-----BEGIN") ? decoded : stored).replace(ESCAPED_LINE_END, "\n");
  const body = (ARMORED.exec(text)?.[1] ?? text).replace(/[^A-Za-z0-9+/]/g, "");
  // With this type, OpenSSL also reads PKCS #8.
  return createPrivateKey({ key: Buffer.from(body, "base64"), format: "der", type: "pkcs1" });
}
