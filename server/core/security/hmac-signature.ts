import { createHmac, timingSafeEqual } from "node:crypto";

/** Whether a signature is the HMAC-SHA256 of some data with a secret, as hexadecimal digits. */
export function isHmacOf(signature: string, secret: string, ...data: readonly (string | Buffer)[]): boolean {
  const hmac = createHmac("sha256", secret);
  for (const part of data) hmac.update(part);
  const expected = Buffer.from(hmac.digest("hex"));
  const given = Buffer.from(signature);
  return given.length === expected.length && timingSafeEqual(given, expected);
}
