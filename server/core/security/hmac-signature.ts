import { createHmac } from "node:crypto";
import { isSameSecret } from "./is-same-secret.ts";

/** Whether a signature is the HMAC-SHA256 of some data with a secret, as hexadecimal digits. */
export function isHmacOf(signature: string, secret: string, ...data: readonly (string | Buffer)[]): boolean {
  const hmac = createHmac("sha256", secret);
  for (const part of data) hmac.update(part);
  return isSameSecret(signature, hmac.digest("hex"));
}
